//! Records the answers of Apache Kafka, and compares those of any broker with them.
//!
//! A *script* has requests, each described by a sentence. It is played to a fresh cluster, and the answers are written
//! down without anything that differs between runs. Those of Apache Kafka are kept in `recorded/`; [`check`] plays the
//! scripts to a broker and compares. This crate has its own protocol schema, generated from Kafka's definitions, so it
//! also detects mistakes in the broker's codec.

mod archive;
mod census;
mod codec;
mod connection;
mod host;
mod nodes;
mod normal;
mod play;
pub mod portable;
mod recording;
mod records;
mod schema;
mod script;
mod session;
pub mod simulated;
mod suite;
mod value;

pub use nodes::{Cluster, Shape, System};
pub use play::{Answer, play};
pub use recording::{Recording, Verdict, judge, write};
pub use schema::generate;
pub use script::{Ask, Script, Step};
pub use suite::{DECIDES, EARLIER, NEWEST, OURS, check, folder, play_fresh, recording, scripts, store, summary};
pub use value::Value;

/// Sends one request on a new connection, and returns the response.
pub(crate) fn ask(address: &str, api: &str, version: i16, body: &Value) -> Result<Value, String> {
    connection::Connection::open(address, &Default::default(), connection::PATIENCE)
        .map_err(|e| e.to_string())?
        .ask(api, version, body)
}

/// The client software in an ApiVersions request.
pub(crate) fn software() -> Value {
    let text = |text: &str| Value::Text(text.into());
    Value::Map(vec![("clientSoftwareName".into(), text("answers")), ("clientSoftwareVersion".into(), text("1"))])
}

//! Apache Kafka's recorded responses, and their comparison with the responses of any broker.
//!
//! A *script* is a list of requests, each described by a sentence. It is played to a fresh cluster, and the responses
//! are normalised: values that differ between runs become placeholders. `recorded/` holds the responses of Apache
//! Kafka. [`simulated`] plays the scripts to our broker in a simulation, and [`portable`] plays the safe ones to
//! any cluster. The crate `bellwether-recorder` makes the recordings.
//!
//! This crate has its own protocol schema, generated from Kafka's definitions, so it also detects mistakes in the
//! broker's codec.

mod archive;
pub mod cluster;
mod codec;
mod connection;
mod host;
mod normal;
mod play;
pub mod portable;
mod recording;
mod records;
mod restarts;
mod schema;
mod script;
mod session;
pub mod simulated;
mod value;

#[doc(inline)]
pub use cluster::Topology;
pub use play::Response;
pub use play::play_on;
pub use recording::{Comparison, Recording, judge};
pub use recording::{parse_ranges, ranges};
pub use script::{RequestStep, Script, Step};
pub use value::Value;

/// The version of Apache Kafka that is the reference.
pub const REFERENCE: &str = "4.4.0";
/// An earlier version of Apache Kafka, whose responses someone else's cluster may give too. Its directory in
/// `recorded/` covers only the [`portable`] scripts, and only responses that differ from the reference.
pub const EARLIER: &str = "4.1.2";
/// The directory in `recorded/` with our responses to steps with a declared deviation.
pub const OURS: &str = "bellwether";

/// Sends one request on a new connection, and returns the response.
pub(crate) fn ask(address: &str, api: &str, version: i16, body: &Value) -> Result<Value, String> {
    connection::Connection::open(address, &Default::default(), connection::RESPONSE_TIMEOUT)
        .map_err(|e| e.to_string())?
        .ask(api, version, body)
}

/// The body of an ApiVersions request, which names the client software.
pub(crate) fn software() -> Value {
    let text = |text: &str| Value::Text(text.into());
    Value::Map(vec![("clientSoftwareName".into(), text("answers")), ("clientSoftwareVersion".into(), text("1"))])
}

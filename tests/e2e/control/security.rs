//! TLS, SASL, ACLs and quotas, and what their tests share. The recorded responses already cover each API's response.

mod acls;
mod logins;
mod provider;
mod quotas;
mod report;
mod tls;
mod tools;

use std::io;

use bellwether_client::ClientSecurity;
use bellwether_wire::messages::ApiVersionsRequest;

use super::client::{Client, by_partition, produce};
use super::{Controlled, TIMEOUT};

const STORES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/impl/security/tests/stores");

/// Starts a broker with these space-separated flags. Within a flag, `~` stands for a space.
fn broker(flags: &str) -> Controlled {
    let flags: Vec<_> = flags.split_whitespace().map(|flag| flag.replace('~', " ")).collect();
    Controlled::broker(&flags.iter().map(String::as_str).collect::<Vec<_>>())
}

/// Parses a client's space-separated `name=value` settings. Within a value, `~` stands for a space.
fn security(settings: &str) -> ClientSecurity {
    let pairs = settings.split_whitespace().map(|pair| pair.split_once('=').unwrap());
    ClientSecurity::new(&pairs.map(|(name, value)| (name, value.replace('~', " "))).collect()).unwrap()
}

/// The settings for a login without TLS.
fn login(mechanism: &str, user: &str, password: &str) -> String {
    format!("security.protocol=SASL_PLAINTEXT sasl.mechanism={mechanism} sasl.username={user} sasl.password={password}")
}

/// A connection on which the broker has responded to a request.
fn connect(bootstrap: &str, settings: &str) -> io::Result<Client> {
    let mut client = Client::secured(bootstrap, &security(settings))?;
    let response = client.stream.call(0, ApiVersionsRequest::default())?;
    response.map(|_| client).ok_or(io::ErrorKind::ConnectionAborted.into())
}

#[track_caller]
fn refusal(bootstrap: &str, settings: &str) -> String {
    connect(bootstrap, settings).err().expect("it was accepted").to_string()
}

/// The error code for a record to the topic "t".
fn write(client: &mut Client) -> i64 {
    by_partition(&client.call(9, produce(&[0])), "error_code")[0].1
}

/// A change reaches a broker's metadata a moment after the controller has responded.
#[track_caller]
fn eventually(mut holds: impl FnMut() -> bool) {
    let began = std::time::Instant::now();
    while !holds() {
        assert!(began.elapsed() < TIMEOUT, "it never held");
        std::thread::sleep(std::time::Duration::from_millis(10));
    }
}

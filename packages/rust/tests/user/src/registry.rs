//! The Schema Registry.

use std::io::{self, Write as _};
use std::net::TcpStream;
use std::time::Duration;

use bellwether_testing::{Broker, Error, Fault, NewRecord, Sweep};

/// Registers a schema, and returns the whole response if there is one.
fn post(kafka: &Broker) -> Option<String> {
    let mut stream = TcpStream::connect(kafka.schema_registry_url()?.strip_prefix("http://")?).ok()?;
    let head = "POST /subjects/orders-value/versions HTTP/1.0\r\nContent-Type: application/json";
    let body = r#"{"schema": "\"int\""}"#;
    write!(stream, "{head}\r\nContent-Length: {}\r\n\r\n{body}", body.len()).ok()?;
    io::read_to_string(stream).ok()
}

/// Returns the HTTP status, if there is a response.
fn register(kafka: &Broker) -> Option<u16> {
    post(kafka)?.split(' ').nth(1)?.parse().ok()
}

fn registered_id(kafka: &Broker) -> Option<i32> {
    post(kafka)?.split_once(r#""id":"#)?.1.split([',', '}']).next()?.parse().ok()
}

#[test]
fn the_registry_takes_faults_and_decodes_records() -> Result<(), Error> {
    assert_eq!(Broker::start()?.schema_registry_url(), None);
    let kafka = Broker::builder().topic("orders").schema_registry().start()?;
    kafka.fault(Fault::registry_error().subject("orders-value").code(503).times(1))?;
    assert_eq!([register(&kafka), register(&kafka)], [Some(503), Some(200)]);
    let id = registered_id(&kafka).unwrap();
    let framed = |data: u8| [&[0], &id.to_be_bytes()[..], &[data]].concat();
    kafka.produce("orders", [NewRecord::default().key(framed(128)).value(framed(14))])?;
    let record = kafka.records("orders", 1, Duration::from_secs(60))?.remove(0);
    let value = record.decoded_value.unwrap();
    assert_eq!((value.schema_id, value.schema_type.as_str(), value.text), (id, "AVRO", Ok("7".into())));
    assert!(record.decoded_key.unwrap().text.is_err());
    Ok(())
}

/// A sweep that injects no fault fails.
#[test]
fn a_sweep_reaches_the_registry() -> Result<(), Error> {
    Broker::builder().nodes(1).schema_registry().sweep(Sweep::default(), |kafka| {
        (0..2).any(|_| register(kafka) == Some(200)).then_some(()).ok_or("the retry failed")
    })
}

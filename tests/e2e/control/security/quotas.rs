//! Quotas take effect. The core's tests check their arithmetic.

use std::time::{Duration, Instant};

use bellwether_wire::messages::alter_client_quotas_request::{EntityData, EntryData, OpData};
use bellwether_wire::messages::create_topics_request::CreatableTopic;
use bellwether_wire::messages::{AlterClientQuotasRequest, CreateTopicsRequest};

use super::super::client::{Client, by_partition, fetch, metadata, name, produce};
use super::{broker, connect, eventually, login, write};

/// Sets the quota of a user or an address.
fn set(client: &mut Client, (kind, who): (&'static str, &'static str), key: &'static str, value: f64) {
    let entity = EntityData::default().with_entity_type(kind.into()).with_entity_name(Some(who.into()));
    let entry = EntryData::default()
        .with_entity(vec![entity])
        .with_ops(vec![OpData::default().with_key(key.into()).with_value(value)]);
    let response = client.call(1, AlterClientQuotasRequest::default().with_entries(vec![entry]));
    assert_eq!(response.structs("entries").next().unwrap().int("error_code"), Some(0));
}

#[test]
fn a_throttled_write_is_stored_and_mutes_its_connection_and_a_throttled_read_is_empty() {
    let broker = broker("--sasl PLAIN --user app:a --user bob:b --topic t");
    let [mut app, mut bob] = [("app", "a"), ("bob", "b")]
        .map(|(user, password)| connect(&broker.bootstrap, &login("PLAIN", user, password)).unwrap());
    set(&mut bob, ("user", "app"), "producer_byte_rate", 200.0);
    let (mut written, mut throttle, mut sent) = (0, 0, Instant::now());
    eventually(|| {
        (written, sent) = (written + 1, Instant::now());
        throttle = app.call(9, produce(&[0])).int("throttle_time_ms").unwrap();
        throttle > 0
    });
    assert_eq!(app.end(0), written);
    assert!(sent.elapsed() >= Duration::from_millis(throttle as u64 - 1));
    assert!((0..50).all(|_| bob.call(9, produce(&[0])).int("throttle_time_ms") == Some(0)));

    set(&mut bob, ("user", "bob"), "consumer_byte_rate", 1000.0);
    let id = bob.topic_id("t");
    eventually(|| {
        let response = bob.call(13, fetch(id, &[0]));
        let is_throttled = response.int("throttle_time_ms") > Some(0);
        assert_eq!(by_partition(&response, "error_code").is_empty(), is_throttled);
        is_throttled
    });
}

#[test]
fn mutations_time_and_connections_have_quotas_too() {
    let broker = broker("--topic t");
    let (mut admin, anybody) = (Client::connect(&broker.bootstrap), ("user", "ANONYMOUS"));
    set(&mut admin, anybody, "controller_mutation_rate", 0.5);
    let (mut creator, mut created) = (Client::connect(&broker.bootstrap), 0);
    eventually(|| {
        created += 1;
        let topic = CreatableTopic::default()
            .with_name(name(&format!("t{created}")))
            .with_num_partitions(10)
            .with_replication_factor(1);
        let response = creator.call(7, CreateTopicsRequest::default().with_timeout_ms(60_000).with_topics(vec![topic]));
        response.structs("topics").next().unwrap().int("error_code") == Some(89)
            && response.int("throttle_time_ms") > Some(0)
    });
    assert_eq!((created > 1, write(&mut admin)), (true, 0));
    set(&mut admin, ("ip", "127.0.0.1"), "connection_creation_rate", 1.0);
    eventually(|| connect(&broker.bootstrap, "").is_err());
    set(&mut admin, anybody, "request_percentage", 0.001);
    eventually(|| admin.call(12, metadata(&["t"])).int("throttle_time_ms") > Some(0));
}

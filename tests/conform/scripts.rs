//! The scripts of responses on clusters that are correct, and unlike the recorded one.

use std::collections::BTreeSet;
use std::sync::Mutex;

use bellwether_wire::{RequestKind, ResponseKind, batch};

use crate::anomalies::produced;
use crate::outside::connect;
use crate::support::launch_broker;
use crate::{check, judged, proxy};

#[test]
fn a_broker_may_close_the_connection_of_a_client_with_a_malformed_batch_or_an_invented_producer_id() {
    let issued = Mutex::new(BTreeSet::from([batch::NO_PRODUCER_ID]));
    let proxied = proxy::start(move |mut request, forward| {
        if let Some(bytes) = produced(&mut request) {
            // The checksum is the broker's to verify.
            let batches = batch::split(bytes, false).ok()?;
            batches.iter().all(|batch| issued.lock().unwrap().contains(&batch.header.producer_id)).then_some(())?;
        }
        let response = forward(request)?;
        if let ResponseKind::InitProducerId(new) = &response {
            issued.lock().unwrap().insert(new.producer_id.0);
        }
        Some(response)
    });
    judged(0, &["--bootstrap", &proxied.address, "--only", "responses.produce-sequences,responses.produce-times"]);
}

#[tokio::test]
async fn a_cluster_without_kip_890_is_checked_for_the_transactions_that_it_has() {
    let broker = launch_broker(&["--listen", "127.0.0.1:0"]);
    let client = connect(&broker).await;
    client.downgrade_feature("transaction.version", 1).await.unwrap();
    while client.features().await.unwrap()["transaction.version"] != 1 {}
    let older = ["responses.txn-older-end", "responses.txn-older-offsets", "responses.txn-older-read"];
    let report = judged(0, &["--bootstrap", broker.bootstrap(), "--only", &older.join(",")]);
    assert_eq!(older.map(|name| check(&report, name)["result"].clone()), ["passed"; 3]);
}

#[test]
fn the_older_transactions_show_a_broker_that_hides_its_aborts() {
    let proxied = proxy::start(|request: RequestKind, forward| {
        let mut response = forward(request)?;
        if let Some((partition, _)) = crate::anomalies::fetched(&mut response) {
            partition.aborted_transactions = None;
        }
        Some(response)
    });
    judged(1, &["--bootstrap", &proxied.address, "--only", "responses.txn-older-read"]);
}

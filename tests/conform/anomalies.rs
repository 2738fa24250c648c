//! The anomalies that Jepsen found in Redpanda and Bufstream, each caused by a proxy and caught from outside.

use std::sync::atomic::{AtomicUsize, Ordering};

use bellwether_wire::batch::{self, Batch};
use bellwether_wire::messages::fetch_response::PartitionData;
use bellwether_wire::{RequestKind, ResponseKind};
use bytes::Bytes;
use serde_json::Value;

use crate::proxy::{self, Forward};
use crate::{check, judged};

const RECORDS: &str = "histories.calm.records";
const TRANSACTIONS: &str = "histories.calm.transactions";

/// Runs these checks behind the proxy. The first check must show all these anomalies, each with a short history.
#[track_caller]
fn caught(
    checks: &[&str],
    anomalies: &[&str],
    tamper: impl Fn(RequestKind, Forward<'_>) -> Option<ResponseKind> + Send + Sync + 'static,
) -> Value {
    let proxied = proxy::start(tamper);
    let report =
        judged(1, &["--bootstrap", &proxied.address, "--seconds", "4", "--timeout", "8", "--only", &checks.join(",")]);
    let first = check(&report, checks[0]);
    for anomaly in anomalies {
        assert!(
            first["anomalies"][anomaly].as_u64() > Some(0) && report["anomalies"][anomaly].as_u64() > Some(0),
            "{first:#}"
        );
        let mut examples = first["examples"].as_array().unwrap().iter();
        let example = examples.find(|example| example["what"].as_str().unwrap().starts_with(anomaly)).unwrap();
        assert!((1..=30).contains(&example["history"].as_array().unwrap().len()), "{example:#}");
    }
    for id in checks {
        assert_eq!(check(&report, id)["result"], "failed", "{id}");
    }
    report
}

/// True for every n-th call.
fn every(n: usize) -> impl Fn() -> bool + Send + Sync {
    let calls = AtomicUsize::new(1);
    move || calls.fetch_add(1, Ordering::Relaxed).is_multiple_of(n)
}

/// The batch of a produce request.
pub fn produced(request: &mut RequestKind) -> Option<&mut Bytes> {
    let RequestKind::Produce(produce) = request else { return None };
    produce.topic_data.first_mut()?.partition_data.first_mut()?.records.as_mut()
}

/// The partition of a response to a fetch, and its batches.
pub fn fetched(response: &mut ResponseKind) -> Option<(&mut PartitionData, Vec<Batch>)> {
    let ResponseKind::Fetch(fetch) = response else { return None };
    let partition = fetch.responses.first_mut()?.partitions.first_mut()?;
    let batches = batch::split_fetched(partition.records.as_ref()?).unwrap();
    Some((partition, batches))
}

pub fn joined(batches: &[Batch]) -> Option<Bytes> {
    Some(batches.iter().flat_map(|batch| batch.bytes.iter().copied()).collect())
}

#[test]
fn a_broker_that_forgets_its_producers_writes_duplicates() {
    let report = caught(&[RECORDS, "guarantees.idempotence.duplicates"], &["duplicate"], |mut request, forward| {
        if let Some(bytes) = produced(&mut request) {
            let records = batch::records(&batch::split(bytes, true).unwrap()[0]).unwrap();
            let records: Vec<_> =
                records.into_iter().map(|record| (record.key, record.value, record.timestamp)).collect();
            *bytes = batch::build(&records, batch::NO_PRODUCER_ID, -1, -1);
        }
        forward(request)
    });
    let history = check(&report, RECORDS)["examples"][0]["history"].to_string();
    assert!(history.contains("producer 0 writes") && history.contains("checker reads"), "{history}");
}

#[test]
fn a_write_that_is_acknowledged_and_not_stored_is_lost() {
    let is_due = every(10);
    caught(&[RECORDS], &["lost-write"], move |mut request, forward| {
        // Count only writes with acks=all. Otherwise every tenth write could be one with acks=1, which may be lost.
        let is_acks_all = matches!(&request, RequestKind::Produce(produce) if produce.acks == -1);
        // Another value is stored in its place, so that the broker sends a real acknowledgement.
        if let Some(bytes) = produced(&mut request)
            .filter(|bytes| is_acks_all && !batch::parse_header(bytes).unwrap().is_idempotent() && is_due())
        {
            *bytes = batch::build(&[(None, Some("other".into()), -1)], batch::NO_PRODUCER_ID, -1, -1);
        }
        forward(request)
    });
}

#[test]
fn a_commit_that_is_confirmed_and_aborted_is_lost() {
    let is_due = every(2);
    caught(&[TRANSACTIONS], &["commit-lost"], move |mut request, forward| {
        if let RequestKind::EndTxn(end) = &mut request {
            end.committed = end.committed && !is_due();
        }
        forward(request)
    });
}

mod deep {
    use std::collections::BTreeSet;
    use std::sync::Mutex;
    use std::time::Duration;

    use bellwether_wire::ResponseError;

    use super::*;

    #[test]
    #[ignore = "slow: runs the load on a real cluster"]
    fn replicas_that_differ_show_different_values_at_one_offset() {
        let is_due = every(5);
        caught(&[RECORDS], &["inconsistent-offsets"], move |request, forward| {
            let mut response = forward(request)?;
            if let Some((partition, batches)) =
                fetched(&mut response).filter(|(_, batches)| batches.len() == 1 && is_due())
            {
                let (mut records, header) = (batch::records(&batches[0]).unwrap(), &batches[0].header);
                records.reverse();
                let records: Vec<_> =
                    records.into_iter().map(|record| (None, record.value, record.timestamp)).collect();
                let mut bytes = batch::build(&records, batch::NO_PRODUCER_ID, -1, -1).to_vec();
                bytes[..8].copy_from_slice(&header.base_offset.to_be_bytes());
                bytes[12..16].copy_from_slice(&header.leader_epoch.to_be_bytes());
                partition.records = Some(bytes.into());
            }
            Some(response)
        });
    }

    #[test]
    #[ignore = "slow: runs the load on a real cluster"]
    fn a_broker_that_ignores_the_isolation_level_shows_aborted_reads_and_cycles() {
        caught(
            &[TRANSACTIONS, "guarantees.transactions.read-committed"],
            &["G1a", "G1c", "precommitted-read"],
            |mut request, forward| {
                if let RequestKind::Fetch(fetch) = &mut request {
                    fetch.isolation_level = 0;
                    // Meanwhile the other transaction writes.
                    std::thread::sleep(Duration::from_millis(15));
                }
                forward(request)
            },
        );
    }

    #[test]
    #[ignore = "slow: runs the load on a real cluster"]
    fn a_stale_high_watermark_leaves_records_unseen() {
        const STALE: i64 = 20;
        caught(&[RECORDS], &["unseen"], |request, forward| {
            let mut response = forward(request)?;
            if let ResponseKind::ListOffsets(offsets) = &mut response {
                offsets
                    .topics
                    .iter_mut()
                    .flat_map(|topic| &mut topic.partitions)
                    .for_each(|p| p.offset = p.offset.min(STALE));
            } else if let Some((partition, mut batches)) = fetched(&mut response) {
                batches.retain(|batch| batch.header.base_offset < STALE);
                (partition.records, partition.high_watermark) = (joined(&batches), partition.high_watermark.min(STALE));
                std::thread::sleep(Duration::from_millis(5));
            }
            Some(response)
        });
    }

    #[test]
    #[ignore = "slow: runs the load on a real cluster"]
    fn a_broker_that_has_lost_its_lease_leaves_clients_stuck() {
        let writes = AtomicUsize::new(0);
        caught(&[RECORDS], &["stuck"], move |mut request, forward| {
            let count = writes.fetch_add(usize::from(produced(&mut request).is_some()), Ordering::Relaxed);
            if count > 100 && matches!(request, RequestKind::Produce(_) | RequestKind::Fetch(_)) {
                std::thread::sleep(Duration::from_secs(60));
                return None;
            }
            forward(request)
        });
    }

    #[test]
    #[ignore = "slow: runs the load on a real cluster"]
    fn an_error_without_its_offset_puts_records_at_offset_0() {
        let seen = Mutex::new(BTreeSet::new());
        caught(&[RECORDS, "guarantees.idempotence.duplicates"], &["misplaced"], move |mut request, forward| {
            let is_repeated = produced(&mut request).is_some_and(|bytes| !seen.lock().unwrap().insert(bytes.clone()));
            let mut response = forward(request)?;
            if let (true, ResponseKind::Produce(produce)) = (is_repeated, &mut response) {
                let partition = &mut produce.responses[0].partition_responses[0];
                (partition.error_code, partition.base_offset) = (ResponseError::DuplicateSequenceNumber.code(), 0);
            }
            Some(response)
        });
    }

    #[test]
    #[ignore = "slow: runs the load on a real cluster"]
    fn a_limit_that_drops_batches_makes_consumers_skip() {
        caught(&[RECORDS, "guarantees.records.small-fetches"], &["poll-skip"], |mut request, forward| {
            let RequestKind::Fetch(fetch) = &mut request else { return forward(request) };
            let limit = std::mem::replace(&mut fetch.topics[0].partitions[0].partition_max_bytes, 1 << 20) as usize;
            fetch.max_bytes = 1 << 20;
            // A slow consumer falls behind, and the limit begins to matter.
            std::thread::sleep(Duration::from_millis(if limit < 1_000 { 300 } else { 0 }));
            let mut response = forward(request)?;
            if let Some((partition, mut batches)) = fetched(&mut response) {
                while batches.len() > 1 && batches.iter().map(|batch| batch.bytes.len()).sum::<usize>() > limit {
                    batches.remove(0);
                }
                partition.records = joined(&batches);
            }
            Some(response)
        });
    }

    #[test]
    #[ignore = "slow: runs the load on a real cluster"]
    fn a_coordinator_that_forgets_commits_is_caught_in_both_protocols() {
        let groups = ["histories.calm.classic-group", "histories.calm.consumer-group", "guarantees.offsets.committed"];
        caught(&groups, &["wrong-offset"], |mut request, forward| {
            if let RequestKind::OffsetCommit(commit) = &mut request {
                commit.topics.iter_mut().flat_map(|topic| &mut topic.partitions).for_each(|p| p.committed_offset += 1);
            }
            forward(request)
        });
    }
}

#[test]
fn a_response_that_can_harm_fails_and_one_with_other_words_does_not() {
    let only = "responses.produce,responses.list-offsets";
    let proxied = proxy::start(|request, forward| {
        let mut response = forward(request)?;
        match &mut response {
            ResponseKind::Produce(produce) => produce.throttle_time_ms = 7,
            // Kafka returns offset 3 for one of the script's lookups by timestamp. Make that response wrong.
            ResponseKind::ListOffsets(offsets) => {
                offsets
                    .topics
                    .iter_mut()
                    .flat_map(|topic| &mut topic.partitions)
                    .filter(|p| p.offset == 3)
                    .for_each(|p| p.offset = 4);
            }
            _ => {}
        }
        Some(response)
    });
    let report = judged(1, &["--bootstrap", &proxied.address, "--only", only]);
    assert_eq!(crate::names(&report, "failed"), ["responses.list-offsets"]);
    let why = check(&report, "responses.list-offsets")["why"].as_str().unwrap();
    assert!(why.contains("topics.partitions.offset is 4, but Kafka ") && why.ends_with(" 3"), "{why}");
}

#[test]
fn a_coordinator_that_is_elsewhere_for_a_moment_is_no_failure() {
    let (moved, now_and_then) = (bellwether_wire::ResponseError::NotCoordinator.code(), every(3));
    let proxied = proxy::start(move |request, forward| {
        let mut response = forward(request)?;
        match &mut response {
            ResponseKind::AddPartitionsToTxn(added) if now_and_then() => {
                let partitions =
                    added.results_by_topic_v3_and_below.iter_mut().flat_map(|t| &mut t.results_by_partition);
                partitions.for_each(|partition| partition.partition_error_code = moved);
            }
            ResponseKind::Heartbeat(beat) if beat.error_code != 0 && !now_and_then() => beat.error_code = moved,
            _ => {}
        }
        Some(response)
    });
    let report = judged(0, &["--bootstrap", &proxied.address, "--only", "responses.txn-read,guarantees.groups.static"]);
    assert_eq!(
        ["responses.txn-read", "guarantees.groups.static"].map(|id| &check(&report, id)["result"]),
        ["passed"; 2]
    );
}

#[test]
fn what_a_cluster_lacks_is_not_offered_and_proves_nothing() {
    let proxied = proxy::start(|request, forward| {
        let mut response = forward(request)?;
        if let ResponseKind::ApiVersions(versions) = &mut response {
            versions.api_keys.retain(|api| api.api_key != bellwether_wire::ApiKey::EndTxn as i16);
        }
        Some(response)
    });
    let only = "guarantees.transactions.atomic,responses.txn-end,histories.calm.transactions";
    let report = judged(3, &["--bootstrap", &proxied.address, "--only", only]);
    assert_eq!(
        crate::names(&report, "not-offered"),
        ["responses.txn-end", "guarantees.transactions.atomic", TRANSACTIONS]
    );
    assert_eq!(check(&report, TRANSACTIONS)["why"], "it lacks EndTxn");
}

//! The report on a cluster that has several bugs: its order, its groups, and whom it blames.

use bellwether_wire::batch;
use bellwether_wire::{ApiKey, RequestKind, ResponseError, ResponseKind};
use serde_json::{Value, json};

use crate::anomalies::{fetched, produced};
use crate::proxy::{self, Forward, Proxied};
use crate::support::PROCESS_TIMEOUT;
use crate::{check, conform, judged, names};

const ATOMIC: &str = "guarantees.transactions.atomic";
const LATE_END: &str = "guarantees.transactions.late-end";
const DUPLICATES: &str = "guarantees.idempotence.duplicates";
const GROUPS: [&str; 3] = ["guarantees.groups.classic", "guarantees.groups.static", "guarantees.groups.session"];

/// Markers have a wrong checksum, a refused batch gets offset 0, and idempotent batches lose their producer id.
fn three_bugs(mut request: RequestKind, forward: Forward<'_>) -> Option<ResponseKind> {
    if let Some(bytes) = produced(&mut request)
        && let Ok([batch]) = batch::split(bytes, true).as_deref()
        && let Ok([record]) = batch::records(batch).as_deref()
        && batch.header.is_idempotent()
        && !batch.header.is_transactional()
        // The records of the scripts are from 1970. They must show only the next bug.
        && record.timestamp > 1000
    {
        *bytes = batch::build(&[(None, record.value.clone(), record.timestamp)], batch::NO_PRODUCER_ID, -1, -1);
    }
    let mut response = forward(request)?;
    if let ResponseKind::Produce(produce) = &mut response {
        let partitions = produce.responses.iter_mut().flat_map(|topic| &mut topic.partition_responses);
        partitions.filter(|partition| partition.error_code != 0).for_each(|partition| partition.base_offset = 0);
    } else if let Some((partition, batches)) = fetched(&mut response) {
        let damaged = |batch: &batch::Batch| {
            let mut bytes = batch.bytes.to_vec();
            bytes[17] ^= u8::from(batch.header.is_control());
            bytes
        };
        partition.records = Some(batches.iter().flat_map(damaged).collect());
    }
    Some(response)
}

/// A broker that never responds to these requests.
fn hanging(hangs: impl Fn(&RequestKind) -> bool + Send + Sync + 'static) -> Proxied {
    proxy::start(move |request, forward| {
        if hangs(&request) {
            std::thread::sleep(10 * PROCESS_TIMEOUT);
        }
        forward(request)
    })
}

/// The severity, the failed checks and the blocked checks of each problem.
fn groups_of(report: &Value) -> Value {
    let problems = report["problems"].as_array().into_iter().flatten();
    problems.map(|problem| json!([problem["severity"], problem["failed"], problem["blocked"]])).collect()
}

fn summary(report: &Value) -> &str {
    report["problems"][0]["summary"].as_str().unwrap_or_else(|| panic!("{report:#}"))
}

#[track_caller]
fn assert_in_order(text: &str, parts: &[&str]) {
    let places: Vec<Option<usize>> = parts.iter().map(|part| text.find(part)).collect();
    assert!(places[0].is_some() && places.is_sorted(), "{parts:?} are at {places:?} in\n{text}");
}

#[test]
fn each_format_has_the_worst_first_and_one_problem_for_each_cause() {
    let (proxied, dir) = (proxy::start(three_bugs), tempfile::tempdir().unwrap());
    let [xml, page] = ["report.xml", "report.html"].map(|name| dir.path().join(name).to_str().unwrap().to_owned());
    let scripts = ["responses.produce-batches", "responses.produce-times"];
    let only = [scripts[0], scripts[1], DUPLICATES, ATOMIC, LATE_END].join(",");
    let arguments = ["--bootstrap", &proxied.address, "--only", &only];

    let text = conform(&[&arguments[..], &["--junit", &xml, "--html", &page]].concat()).stdout;
    let text = String::from_utf8(text).unwrap();
    let expected = [
        "",
        "    1  lost or corrupt   the transaction marker at offset 1 of p8-topic-0 is corrupt: the batch does not match its \
         CRC (guarantees.transactions.atomic; 1 more could not run)",
        "    2  broken guarantee  batches of an idempotent producer that were sent again were stored again \
         (guarantees.idempotence.duplicates)",
        "    3  difference        Produce: baseOffset of a refused batch is 0, not -1 (2 checks)",
        "",
    ];
    assert_eq!(Vec::from_iter(text.lines().skip(1).take(5)), expected, "{text}");
    assert_in_order(&text, &[&format!("FAILED: {ATOMIC}"), LATE_END, &format!("FAILED: {DUPLICATES}"), scripts[0]]);

    let xml = std::fs::read_to_string(xml).unwrap();
    assert_in_order(&xml, &["transactions.atomic", "1. Lost or corrupt", "late-end", "duplicates", "produce-batches"]);
    let page = std::fs::read_to_string(page).unwrap();
    let headings = [ATOMIC, DUPLICATES, scripts[0]].map(|name| format!("{name} failed</h2>"));
    assert_in_order(
        &page,
        &["Lost or corrupt", "Broken guarantee", "Difference", &headings[0], &headings[1], &headings[2]],
    );

    let report = judged(1, &arguments);
    let expected = json!([
        ["lost-or-corrupt", [ATOMIC], [LATE_END]],
        ["broken-guarantee", [DUPLICATES], []],
        ["difference", scripts, []],
    ]);
    assert_eq!(groups_of(&report), expected);
}

#[test]
fn a_check_that_another_failure_stops_says_so_and_is_no_pass() {
    let (proxied, dir) = (proxy::start(three_bugs), tempfile::tempdir().unwrap());
    let (file, only) =
        (dir.path().join("expected.txt"), format!("{ATOMIC},{LATE_END},guarantees.transactions.offsets"));
    let arguments = ["--bootstrap", &proxied.address, "--only", &only, "--expected-failures", file.to_str().unwrap()];
    std::fs::write(&file, ATOMIC).unwrap();
    let report = judged(3, &arguments);
    let stopped = check(&report, LATE_END);
    assert_eq!([&stopped["result"], &stopped["blocked_by"]], ["not-run", ATOMIC]);
    assert!(stopped["why"].as_str().unwrap().contains(&format!("because {ATOMIC} failed")), "{stopped:#}");

    // A file that lists both checks keeps working.
    std::fs::write(&file, format!("{ATOMIC}\n{LATE_END}")).unwrap();
    assert_eq!(judged(0, &arguments)["now_passing"], json!([]));
}

#[test]
fn without_topics_each_check_names_the_one_that_failed() {
    let proxied = proxy::start(|request, forward| {
        let mut response = forward(request)?;
        if let ResponseKind::CreateTopics(created) = &mut response {
            created.topics[0].error_code = ResponseError::InvalidReplicationFactor.code();
        }
        Some(response)
    });
    let report = judged(1, &["--bootstrap", &proxied.address, "--only", ATOMIC]);
    assert_eq!(
        check(&report, ATOMIC)["why"],
        "it could not run, because cluster.topics failed: CreateTopics fails with INVALID_REPLICATION_FACTOR"
    );
}

#[test]
fn a_difference_shows_its_field_the_request_of_its_version_and_the_whole_response() {
    let proxied = proxy::start(|request, forward| {
        let mut response = forward(request)?;
        if let ResponseKind::OffsetFetch(fetch) = &mut response {
            fetch.topics.iter_mut().for_each(|topic| topic.partitions.retain(|one| one.partition_index != 1));
        }
        Some(response)
    });
    let output = conform(&["--bootstrap", &proxied.address, "--only", "responses.offset-fetch"]);
    let text = String::from_utf8(output.stdout).unwrap();
    assert!(text.contains("topics.partitions lacks the entry with partitionIndex 1"), "{text}");
    let line =
        |start: &str| text.lines().find(|line| line.trim().starts_with(start)).unwrap_or_else(|| panic!("{text}"));
    // The script also has `groups`, for version 8 and later.
    assert!(line("client sends OffsetFetch 1 {groupId: g, topics: [").ends_with("]}]}"), "{text}");
    assert!(line("broker responds").contains("committedOffset"), "{text}");
}

#[test]
fn fencing_blames_the_record_of_the_old_producer() {
    let proxied = proxy::start(|request, forward| {
        let mut response = forward(request)?;
        if let Some((partition, _)) = fetched(&mut response) {
            partition.aborted_transactions = None;
        }
        Some(response)
    });
    let report = judged(1, &["--bootstrap", &proxied.address, "--only", "guarantees.transactions.fencing"]);
    assert_eq!(
        check(&report, "guarantees.transactions.fencing")["why"],
        "a consumer gets 'abandoned', from the old producer's transaction, which the new one should have aborted"
    );
}

#[test]
fn a_record_that_a_guarantee_misses_counts_as_lost() {
    let proxied = proxy::start(|request, forward| {
        let mut response = forward(request)?;
        if let Some((partition, mut batches)) = fetched(&mut response) {
            batches.retain(|batch| batch.header.base_offset != 1);
            partition.records = crate::anomalies::joined(&batches);
        }
        Some(response)
    });
    let checks = ["guarantees.records.order", DUPLICATES, "guarantees.lookups.ends"];
    let report = judged(1, &["--bootstrap", &proxied.address, "--only", &checks.join(",")]);
    assert_eq!(groups_of(&report), json!([["lost-or-corrupt", checks, []]]));
    assert_eq!(summary(&report), "a consumer does not get the acknowledged record 'r0'");
}

#[test]
fn a_request_that_hangs_is_named_once_for_scripts_guarantees_and_histories() {
    let proxied = hanging(|request| request.api_key() == ApiKey::Produce);
    let checks = ["responses.produce", "guarantees.records.order", ATOMIC, "histories.calm.records"];
    let report =
        judged(1, &["--bootstrap", &proxied.address, "--seconds", "2", "--timeout", "4", "--only", &checks.join(",")]);
    assert_eq!(groups_of(&report), json!([["failed-request", checks[..1], checks[1..]]]));
    assert_in_order(summary(&report), &["Produce ", " to broker 1 gets no response in 4 s"]);
}

#[test]
fn a_broker_that_closes_the_connection_at_a_join_fails_one_check() {
    let proxied =
        proxy::start(|request, forward| (request.api_key() != ApiKey::JoinGroup).then(|| forward(request))?);
    let checks = [GROUPS[0], GROUPS[1], "histories.calm.classic-group"];
    let report =
        judged(1, &["--bootstrap", &proxied.address, "--seconds", "2", "--timeout", "4", "--only", &checks.join(",")]);
    assert_eq!(groups_of(&report), json!([["failed-request", checks[..1], checks[1..]]]));
    assert_eq!(summary(&report), "JoinGroup 9 to broker 1 gets no response: the broker closes the connection");
}

#[test]
fn a_group_that_takes_long_for_an_unknown_reason_fails_no_guarantee_and_passes_none() {
    let proxied = proxy::start(|request, forward| {
        if request.api_key() == ApiKey::JoinGroup {
            std::thread::sleep(10 * PROCESS_TIMEOUT);
        }
        let mut response = forward(request)?;
        if let ResponseKind::ApiVersions(versions) = &mut response {
            versions.api_keys.retain(|api| api.api_key != ApiKey::DescribeConfigs as i16);
        }
        Some(response)
    });
    let report = judged(3, &["--bootstrap", &proxied.address, "--timeout", "4", "--only", &GROUPS.join(",")]);
    assert_eq!(names(&report, "not-run"), GROUPS);
    assert!(check(&report, GROUPS[0])["why"].as_str().unwrap().starts_with("JoinGroup gets no response in time"));
}

mod deep {
    use std::collections::BTreeSet;
    use std::sync::Mutex;
    use std::sync::atomic::{AtomicBool, Ordering};
    use std::time::Duration;

    use super::*;

    #[test]
    #[ignore = "slow: waits for timeouts"]
    fn a_group_whose_joins_are_slow_passes() {
        let joined = Mutex::new(BTreeSet::new());
        let proxied = proxy::start(move |request, forward| {
            // A new member sends two joins. Each takes less than the timeout, and both together take more.
            if let RequestKind::JoinGroup(join) = &request
                && (join.member_id.is_empty() || joined.lock().unwrap().insert(join.member_id.to_string()))
            {
                std::thread::sleep(Duration::from_secs(5));
            }
            forward(request)
        });
        let report = judged(0, &["--bootstrap", &proxied.address, "--timeout", "8", "--only", GROUPS[0]]);
        assert_eq!(check(&report, GROUPS[0])["result"], "passed");
    }

    #[test]
    #[ignore = "slow: waits for timeouts"]
    fn a_broker_that_stops_responding_is_one_problem_whatever_the_requests_are() {
        // The broker stops when both checks have sent their first write.
        let seen = [ApiKey::Produce, ApiKey::OffsetCommit].map(|api| (api, AtomicBool::new(false)));
        let proxied = hanging(move |request| {
            let own = seen.iter().find(|(api, _)| *api == request.api_key());
            own.inspect(|(_, is_seen)| is_seen.store(true, Ordering::Relaxed)).is_some()
                || seen.iter().all(|(_, is_seen)| is_seen.load(Ordering::Relaxed))
        });
        let checks = ["guarantees.records.order", "guarantees.offsets.committed"];
        let report = judged(1, &["--bootstrap", &proxied.address, "--timeout", "4", "--only", &checks.join(",")]);
        assert_eq!(groups_of(&report)[0], json!(["failed-request", checks[..1], checks[1..]]));
        assert_eq!(summary(&report), "broker 1 has stopped responding, even on a new connection");
    }

    #[test]
    #[ignore = "slow: waits for timeouts"]
    fn a_zombies_commit_without_a_response_is_no_refusal() {
        let is_first = Mutex::new(None);
        // The zombie's commit is the first one, and its retries have the same epoch.
        let proxied = hanging(move |request| {
            matches!(request, RequestKind::EndTxn(end)
                if *is_first.lock().unwrap().get_or_insert(end.producer_epoch) == end.producer_epoch)
        });
        let only = "guarantees.transactions.fencing";
        let report = judged(1, &["--bootstrap", &proxied.address, "--timeout", "4", "--only", only]);
        assert_in_order(summary(&report), &["EndTxn 5 to broker 1 gets no response"]);
    }
}

//! The binaries for Linux on AArch64 and for Windows, under qemu and wine. `cargo xtask platforms` builds them, and
//! then runs this program.

mod commands;
#[path = "../e2e/common/mod.rs"]
#[allow(dead_code, unused_imports, reason = "only the Python client is needed here")]
mod common;
mod storage;
#[path = "../support/mod.rs"]
mod support;

use std::path::PathBuf;
use std::time::Duration;

use bellwether_client::{Client, ClientConfig};
use bellwether_recorder::{check, scripts, summary};
use bellwether_workload::cluster::{Cluster, ClusterSpec};

use crate::support::BELLWETHER;

/// An emulated program may take this long for what a native one does at once.
const TIMEOUT: Duration = Duration::from_secs(120);

/// A script that runs a platform's binary.
fn program(platform: &str) -> PathBuf {
    let folder = std::env::var_os("BELLWETHER_PLATFORMS").expect("run these tests with `cargo xtask platforms`");
    if platform == "native" { BELLWETHER.into() } else { PathBuf::from(folder).join(platform) }
}

async fn connect(bootstrap: &[String]) -> Client {
    let config = ClientConfig { request_timeout: TIMEOUT / 4, retry_timeout: TIMEOUT, ..ClientConfig::default() };
    Client::connect(bootstrap, config).await.unwrap()
}

fn the_recorded_responses_match(platform: &str) {
    let scripts = scripts(&[]).unwrap();
    let comparison = check(&program(platform), &scripts);
    // Kafka was recorded on a file system that tells case apart.
    let is_about_case = |wrong: &&String| wrong.starts_with("one/create_topics: 'A name in other letters");
    let expected = comparison.wrong.iter().filter(is_about_case).count();
    assert_eq!([comparison.wrong.len(), expected], [usize::from(platform == "windows"); 2], "{:#?}", comparison.wrong);
    println!("{platform}: {}; {expected} more for the case of a name", summary(&comparison, &scripts).unwrap());
}

#[tokio::main]
async fn confluent_kafka_writes_and_reads_through_a_kill_of_the_leader(platform: &str) {
    let (dir, records) = (tempfile::tempdir().unwrap(), common::records());
    let mut spec = ClusterSpec::new(program(platform), dir.path());
    (spec.ready_within, spec.stop_within) = (TIMEOUT, TIMEOUT);
    spec.config.push(("broker.session.timeout.ms".into(), "3000".into()));
    let mut cluster = Cluster::start(spec).await.unwrap();
    let mut writer = common::Client::start(&cluster.bootstrap().join(","), records, true, 10);
    writer.wait_for("half");

    let client = connect(&cluster.bootstrap()).await;
    let topic = client.wait_for_topic("e2e", TIMEOUT, |topic| topic.partitions[&0].isr.len() == 3).await.unwrap();
    let leader = topic.partitions[&0].leader.unwrap();
    cluster.kill(leader).unwrap();
    client
        .wait_for_topic("e2e", TIMEOUT, |topic| topic.partitions[&0].leader.is_some_and(|new| new != leader))
        .await
        .unwrap();
    cluster.restart(leader).await.unwrap();

    let (judgement, failed) = writer.finish();
    cluster.stop().await.unwrap();
    assert_eq!(judgement.anomalies, []);
    assert_eq!([judgement.acknowledged, judgement.log, failed], [records as u64, records as u64, 0]);
    let events = common::assert_valid(cluster.traces());
    println!("{platform}: {records} records kept through a kill of the leader; the model explains {events} events");
}

/// Runs each of these functions as a test of each platform.
macro_rules! on_each_platform {
    ($($test:ident $(in $module:ident)?,)*) => {
        mod aarch64 {
            $(#[test] fn $test() { crate::$($module::)?$test("aarch64") })*
        }
        mod windows {
            $(#[test] fn $test() { crate::$($module::)?$test("windows") })*
        }
    };
}

on_each_platform! {
    the_recorded_responses_match,
    confluent_kafka_writes_and_reads_through_a_kill_of_the_leader,
    check_lint_and_guarantees_print_what_they_print_natively in commands,
    faults_apply_to_a_broker_in_memory_and_behind_a_proxy in commands,
    a_sweep_finds_a_lost_record in commands,
    conform_passes_a_cluster_with_files in commands,
    topics_are_compacted_deleted_and_created_again in storage,
}

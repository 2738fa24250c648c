//! A user's program that calls the crates by their released names. `cargo xtask deep released` also checks the shape of
//! every released item.

#![allow(deprecated, reason = "it uses the released names on purpose")]

use std::path::{Path, PathBuf};

use bellwether_conformance::history::{History, Outcome, Promise};
use bellwether_conformance::oracle::{judge, validate_files};
use bellwether_conformance::reader::read_runs;
use bellwether_conformance::walk::Random;
use bellwether_wire::sample::SampleRng;

fn corpus(name: &str) -> [PathBuf; 1] {
    [Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../../../conformance/traces/{name}.ndjson"))]
}

#[test]
fn traces_are_read_and_judged_through_the_released_paths() {
    let good = validate_files(&corpus("good/broker-three-nodes")).unwrap();
    assert!(good[0].accepted && good[0].events() > 0);
    let bad = judge(&read_runs(&corpus("bad/acks.min-isr")).unwrap()[0]);
    assert_eq!(bad.rejected_at.unwrap().id.as_deref(), Some("acks.min-isr"));
}

#[test]
fn a_history_finds_a_lost_record_through_the_released_paths() {
    let mut history = History::default();
    let producer = history.producer(Promise::IDEMPOTENT);
    let sent = history.sent(producer, 0, "record".into()).unwrap();
    history.settled(sent, Outcome::Acknowledged(Some(0)));
    assert_eq!(history.check().anomalies.len(), 1);
    history.found(0, 0, "record".into());
    assert!(history.check().anomalies.is_empty());
}

#[test]
fn a_simulation_runs_under_the_released_names() {
    let simulation = bellwether_sim::Day::of(7, bellwether_sim::Size { lasts_ms: 1_000, full: false });
    let result: bellwether_sim::Outcome = bellwether_sim::run(&simulation, bellwether_core::Rules::all());
    assert_eq!(result.complaint(), None);
    assert!(String::from_utf8_lossy(&result.text()).contains("\"produce\""));
}

/// Stored traces, fuzz seeds and the seeds in users' reports depend on these sequences.
#[test]
fn the_released_random_number_generators_keep_their_sequences() {
    let mut random = Random(1_234_567);
    assert_eq!([random.number(), random.number()], [6_457_827_717_110_365_317, 3_203_168_211_198_807_973]);
    let mut sample = SampleRng::new(1);
    assert_eq!([sample.next(), sample.next()], [973_819_730_272_012_410, 6_108_091_081_255_984_487]);
}

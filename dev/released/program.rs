//! A user's program against the released crates. It compiles only while every public item of the commits f10a7ca and
//! 28c3ce1 is there, under its released path and with its released shape.
//!
//! An error in `crates/` means that a change breaks someone's code: restore the item. Those files are generated, and
//! only a release changes them. Document each release's library crates as JSON, in a checkout of its commit:
//!
//! ```sh
//! RUSTC_BOOTSTRAP=1 RUSTDOCFLAGS='-Zunstable-options --output-format json' \
//!     cargo doc --workspace --lib --no-deps --all-features
//! ```
//!
//! Then run `python3 -B dev/released/generate.py` with the `target/doc` folder of each release, oldest first. It reads
//! the JSON of Rust 1.95.
//!
//! A struct with a `Default` may gain fields, and the lists of rules, invariants, events, records and actions may gain
//! variants. Where 28c3ce1 added fields or variants to another type of f10a7ca, its shape is the one that counts.
//! Not checked: the values of constants, hidden items, and whether a returned future is `Send`.

#[macro_use]
mod shapes;

#[rustfmt::skip]
#[allow(warnings, clippy::all, deprecated, unused, unused_qualifications, reason = "generated, and never run")]
mod crates;

use std::path::{Path, PathBuf};

use bellwether_conformance::history::{History, Outcome, Promise};
use bellwether_conformance::oracle::{judge, validate_files};
use bellwether_conformance::reader::read_runs;
use bellwether_conformance::walk::Random;
use bellwether_wire::sample::SampleRng;

fn corpus(name: &str) -> [PathBuf; 1] {
    [Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("conformance/traces/{name}.ndjson"))]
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

/// Stored traces, fuzz seeds and the seeds in users' reports depend on them.
#[test]
fn random_number_generators_keep_their_sequences() {
    let mut random = Random(1_234_567);
    assert_eq!([random.number(), random.number()], [6_457_827_717_110_365_317, 3_203_168_211_198_807_973]);
    let mut sample = SampleRng::new(1);
    assert_eq!([sample.next(), sample.next()], [973_819_730_272_012_410, 6_108_091_081_255_984_487]);
}

//! The scenario tests of four protocols, and what they share.

mod groups;
mod quorum;
mod shares;
mod transactions;

use bellwether_oracle::Oracle;
use bellwether_trace::Line;

/// The id for which a trace is rejected, or the reason if it has none.
fn rejected(lines: &[Line]) -> Option<String> {
    let mut oracle = Oracle::default();
    let (at, rejection) = lines.iter().enumerate().find_map(|(at, line)| Some((at, oracle.step(0, line).err()?)))?;
    println!("line {at}, {:?}: {}", lines[at].event, rejection.why);
    Some(rejection.id.map_or(rejection.why, String::from))
}

/// To update the corpus, run `cargo xtask record traces`.
fn assert_in_corpus(name: &str, text: &[u8]) {
    let path = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../../conformance/traces/{name}.ndjson"));
    assert!(std::fs::read(path).unwrap() == text, "the corpus trace {name} is outdated");
}

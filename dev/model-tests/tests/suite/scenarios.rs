//! The scenario tests of four protocols, and what they share.

mod groups;
mod quorum;
mod shares;
mod transactions;

use bellwether_oracle::reader::{Ending, Run, TraceFile};
use bellwether_oracle::{Oracle, Rules, Verdict, judge};
use bellwether_trace::{Header, Line};

/// The id for which a trace is rejected, or the reason if it has none.
fn rejected(lines: &[Line]) -> Option<String> {
    let mut oracle = Oracle::default();
    let (at, rejection) = lines.iter().enumerate().find_map(|(at, line)| Some((at, oracle.step(0, line).err()?)))?;
    println!("line {at}, {:?}: {}", lines[at].event, rejection.why);
    Some(rejection.id.map_or(rejection.why, String::from))
}

/// The verdict on these events, if an earlier release had written them.
pub(crate) fn judged_in_format_1(lines: &[Line]) -> Verdict {
    let header = Header { format: 1, ..Header::new("old", Vec::new(), &[]) };
    let file = TraceFile { path: "old".into(), header, lines: lines.to_vec(), ending: Ending::Clean };
    let order = (0..lines.len()).map(|line| (0, line)).collect();
    judge(&Ok(Run { id: "old".into(), files: vec![file], order }), Rules::ALL)
}

/// To update the corpus, run `cargo xtask record traces`.
fn assert_in_corpus(name: &str, text: &[u8]) {
    let path = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../../conformance/traces/{name}.ndjson"));
    assert!(std::fs::read(path).unwrap() == text, "the corpus trace {name} is outdated");
}

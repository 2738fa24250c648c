//! Tests that the oracle detects every small mutation of a good trace, except for the kinds declared in
//! `conformance/oracle/deviations.md`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use bellwether_model_tests::model_based::replication::{self, Plan};
use bellwether_model_tests::mutate::{Edit, Mutant, apply, mutants, swap};
use bellwether_oracle::reader::runs_of;
use bellwether_oracle::{Oracle, Rules, judge};
use bellwether_trace::{Event, Header, Line, NodeId, write_header, write_line};

struct Good {
    name: String,
    header: Header,
    lines: Vec<Line>,
    /// The oracle's state before each line, and after the last one.
    snapshots: Vec<Oracle>,
}

impl Good {
    fn new(name: String, text: Vec<u8>) -> Good {
        let runs = runs_of(&[(PathBuf::from(&name), text)]);
        let run = runs[0].as_ref().unwrap_or_else(|bad| panic!("{name}: {:?}", bad.fault));
        let file = run.files[0].clone();
        let mut snapshots = vec![Oracle::default()];
        for line in &file.lines {
            let mut next = snapshots[snapshots.len() - 1].clone();
            next.step(0, line).unwrap_or_else(|why| panic!("{name}:{} {why:?}", line.s + 2));
            snapshots.push(next);
        }
        Good { name, header: file.header, lines: file.lines, snapshots }
    }

    /// The lines to mutate. In a trace of transactions or the quorum, these are only the events of that protocol: other
    /// traces cover the rest.
    fn places(&self) -> Vec<usize> {
        let all = 0..self.lines.len();
        let is_own = |name: &str| name.starts_with("txn-") || name.starts_with("quorum-");
        let own: Vec<usize> = all.clone().filter(|at| is_own(self.lines[*at].event.name())).collect();
        if own.is_empty() { all.collect() } else { own }
    }

    fn text(&self, lines: &[Line]) -> Vec<u8> {
        let mut out = Vec::new();
        write_header(&mut out, &self.header);
        for line in lines {
            write_line(&mut out, line.n, line.s, line.l, &line.event);
        }
        out
    }

    /// The index of the line at which a mutant is rejected; None if it is accepted. Checks the whole file, as
    /// `validate` does.
    fn judged_as_a_file(&self, mutant: &Mutant) -> Option<usize> {
        let text = self.text(&apply(&self.lines, mutant));
        let verdict = judge(&runs_of(&[("mutant".into(), text)])[0], Rules::ALL);
        verdict.rejected_at.map(|r| r.line as usize - 2)
    }

    /// Like [`Good::judged_as_a_file`], but starts from the snapshot before the mutated line, and stops as soon as the
    /// oracle is in the same state as without the mutation: from then on nothing can differ.
    fn judged(&self, mutant: &Mutant) -> Option<usize> {
        // Some mutations violate the file format, which is checked by the reader.
        let reader = |event: &Event| matches!(event, Event::Start { .. } | Event::End { .. });
        let replaced = matches!(&mutant.edit, Edit::Replace(line) if line.n != self.lines[mutant.at].n);
        if reader(&self.lines[mutant.at].event) || replaced {
            return self.judged_as_a_file(mutant);
        }
        let (line, at) = (&self.lines[mutant.at], mutant.at);
        let lie: Vec<&Line> = match &mutant.edit {
            Edit::Replace(other) => vec![other],
            Edit::Drop => vec![],
            Edit::Double => vec![line, line],
            Edit::Swap => vec![&self.lines[at + 1], line],
        };
        let after = if mutant.edit == Edit::Swap { at + 2 } else { at + 1 };
        let mut oracle = self.snapshots[at].clone();
        for (i, line) in (at..).zip(&lie) {
            if oracle.step(0, line).is_err() {
                return Some(i);
            }
        }
        for (i, line) in (at + lie.len()..).zip(&self.lines[after..]) {
            let index = line.s as usize;
            if oracle.explains_the_same(&self.snapshots[index]) {
                return None;
            }
            if oracle.step(0, line).is_err() {
                return Some(i);
            }
        }
        None
    }
}

fn corpus() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../conformance/traces/good")
}

fn goods() -> Vec<Good> {
    let mut out = Vec::new();
    let mut paths: Vec<PathBuf> = fs::read_dir(corpus()).unwrap().map(|e| e.unwrap().path()).collect();
    paths.sort();
    for path in paths {
        out.push(Good::new(path.file_name().unwrap().to_string_lossy().into(), fs::read(&path).unwrap()));
    }
    assert!(out.len() >= 4, "the corpus is gone");
    let plan = Plan { lossy: true, drivable: false, steps: 200, ..Plan::BASE };
    out.push(Good::new("fresh".into(), replication::Path::new(99, plan).one_file()));
    out
}

fn declared() -> BTreeSet<String> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../conformance/oracle/deviations.md");
    let text = fs::read_to_string(path).unwrap();
    let (_, list) = text.split_once("<!-- misses: begin -->").unwrap();
    list.split('`').filter_map(|span| span.strip_prefix("miss[")?.strip_suffix(']')).map(String::from).collect()
}

/// For each kind of mutation: how many were tried, how many were accepted, and where the first of those is.
type Tally = BTreeMap<String, (u64, u64, String)>;

/// Mutates every `nth` line of the good traces, and asserts that the oracle misses only declared kinds.
fn mutate_every(nth: usize) -> Tally {
    let mut tally = Tally::new();
    let mut compared = 0;
    for good in goods() {
        let nodes: &[NodeId] = &good.header.nodes;
        for at in good.places().into_iter().step_by(nth) {
            for (i, mutant) in mutants(&good.lines, at, nodes).into_iter().enumerate() {
                let rejected = good.judged(&mutant);
                if let Some(line) = rejected {
                    assert!(line >= at, "{} at {}: {} named", mutant.kind, at, line);
                }
                // Compare a sample with a check of the whole file.
                if (at * 31 + i).is_multiple_of(199) {
                    assert_eq!(rejected, good.judged_as_a_file(&mutant), "{} {}: {}", good.name, at + 2, mutant.kind);
                    compared += 1;
                }
                let entry = tally.entry(mutant.kind).or_default();
                entry.0 += 1;
                if rejected.is_none() {
                    entry.1 += 1;
                    if entry.2.is_empty() {
                        entry.2 = format!("{}:{}", good.name, at + 2);
                    }
                }
            }
        }
    }
    let all: u64 = tally.values().map(|t| t.0).sum();
    let missed: BTreeMap<_, _> = tally.iter().filter(|(_, t)| t.1 > 0).collect();
    let unseen: u64 = missed.values().map(|t| t.1).sum();
    println!(
        "{all} mutants of {} kinds, {unseen} accepted, of {} kinds; {compared} compared",
        tally.len(),
        missed.len()
    );
    for (kind, (of, n, first)) in &missed {
        println!("  {kind}: {n} of {of}, first {first}");
    }
    let declared = declared();
    let undeclared: Vec<_> = missed.keys().filter(|kind| !declared.contains(**kind)).collect();
    assert!(undeclared.is_empty(), "accepted, but not declared: {undeclared:#?}");
    tally
}

#[test]
#[ignore = "slow: validates each trace many times"]
fn a_sample_of_mutations_is_missed_only_as_declared() {
    assert!(mutate_every(13).len() > 100);
}

mod deep {
    use super::*;

    #[test]
    #[ignore = "slow: validates each trace many times"]
    fn exactly_the_declared_kinds_of_mutations_are_missed() {
        let tally = mutate_every(1);
        // These kinds of mutation occur only in the trace with advancing log starts. The oracle is declared to miss
        // some mutations of each kind, so check that it detects at least one.
        for kind in ["log-start.*:drop", "log-start.*:double", "log-start.log_start:+1", "start.logs.log_start:+1"] {
            assert!(tally.get(kind).is_some_and(|(of, accepted, _)| of > accepted), "{kind} is never detected");
        }
        let is_missed = |kind: &String| tally.get(kind).is_some_and(|(_, accepted, _)| *accepted > 0);
        let unfounded: Vec<_> = declared().into_iter().filter(|kind| !is_missed(kind)).collect();
        assert!(unfounded.is_empty(), "declared, but always detected: {unfounded:#?}");
    }
}

#[test]
fn swapped_lines_are_rejected_or_lead_to_the_same_state() {
    let (mut rejected, mut commute, mut later) = (0, 0, 0);
    let mut elsewhere = Vec::new();
    for good in goods() {
        for at in good.places() {
            let Some(mutant) = swap(&good.lines, at) else { continue };
            let lines = apply(&good.lines, &mutant);
            let involved = [&good.lines[at].event, &good.lines[at + 1].event];
            if involved.iter().any(|e| matches!(e, Event::Start { .. } | Event::End { .. })) {
                match good.judged_as_a_file(&mutant) {
                    Some(line) => assert!(line >= at),
                    None => commute += 1,
                }
                continue;
            }
            let mut oracle = good.snapshots[at].clone();
            if oracle.step(0, &lines[at]).and_then(|()| oracle.step(0, &lines[at + 1])).is_err() {
                rejected += 1;
            } else if oracle.explains_the_same_renumbered(&good.snapshots[at + 2]) {
                commute += 1;
            } else {
                // The leader had already received an identical request, and may respond to either one.
                let either = matches!(
                    involved,
                    [Event::Receive { follower: a, fetch_offset: x, .. }, Event::Respond { follower: b, fetch_offset: y, .. }]
                        if (a, x) == (b, y)
                );
                // The node could have sent a message in its previous role, but nobody has received one.
                let unheard = matches!(involved, [Event::QuorumProspect(_), Event::QuorumStore(_)]);
                // The oracle numbers share sessions and stored requests in their order.
                let renumbered = involved.iter().all(|e| matches!(e, Event::ShareOpen(_) | Event::ShareStore(_)));
                // Snapshots have no event, so the oracle accepts a share coordinator's append without a request.
                let unstored = matches!(involved, [Event::ShareStore(_), Event::Produce { .. }]);
                if !either && !unheard && !renumbered && !unstored && good.judged(&mutant).is_none() {
                    elsewhere.push(format!("{}:{}: {involved:?}", good.name, at + 2));
                }
                later += 1;
            }
        }
    }
    println!("{rejected} swaps rejected at once, {later} later, {commute} commute");
    assert!(elsewhere.is_empty(), "accepted, but with a different state: {elsewhere:#?}");
    assert!(rejected > 0 && commute > 0);
}

#[test]
fn a_file_truncated_anywhere_is_rejected() {
    for good in goods() {
        let text = good.text(&good.lines);
        let step = text.len() / 150 + 1;
        for len in (0..text.len()).step_by(step) {
            let verdict = judge(&runs_of(&[("cut".into(), text[..len].to_vec())])[0], Rules::ALL);
            assert!(!verdict.accepted, "{} cut at byte {len}", good.name);
        }
        for lines in [0, 1, good.lines.len() / 2, good.lines.len() - 1] {
            let verdict = judge(&runs_of(&[("cut".into(), good.text(&good.lines[..lines]))])[0], Rules::ALL);
            assert!(!verdict.accepted, "{} cut after {lines} events", good.name);
        }
    }
}

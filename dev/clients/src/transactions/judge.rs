//! Decides whether the output of a run holds each input exactly once, and whether the run had aborts.

use std::collections::{BTreeMap, BTreeSet};

use super::input::line;
use crate::PARTITIONS;
use crate::catalog::Processing;
use crate::report::Output;

/// The outputs that the inputs must produce.
pub(super) struct Expected {
    inputs: usize,
    /// For each value, its source and its position in that source: an input partition and the offset, or a word and
    /// the count. Outputs of one source keep their order within an output partition.
    outputs: BTreeMap<String, (String, i64)>,
}

/// What the three readers of the output got.
pub(super) struct Readings {
    /// With `read_committed`, while transactions were open and brokers were killed.
    pub(super) live: Vec<Output>,
    /// With `read_committed`, afterwards.
    pub(super) committed: Vec<Output>,
    /// With `read_uncommitted`, afterwards.
    pub(super) uncommitted: Vec<Output>,
}

/// The numbers of records in a run that passed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Counts {
    pub(super) inputs: usize,
    pub(super) committed: usize,
    pub(super) aborted: usize,
}

impl Expected {
    /// The outputs for `end` inputs in each partition.
    pub(super) fn new(processing: Processing, end: i64) -> Expected {
        let mut expected = Expected { inputs: 0, outputs: BTreeMap::new() };
        let mut counts = BTreeMap::new();
        for (partition, offset) in (0..PARTITIONS).flat_map(|p| (0..end).map(move |offset| (p, offset))) {
            expected.inputs += 1;
            let line = line(partition, offset);
            if processing == Processing::WordCount {
                for word in line.split(' ') {
                    let count = counts.entry(word.to_string()).and_modify(|count| *count += 1).or_insert(1);
                    expected.outputs.insert(format!("{word} {count}"), (word.to_string(), *count));
                }
            } else {
                expected.outputs.insert(line.to_uppercase(), (partition.to_string(), offset));
            }
        }
        expected
    }

    /// Number of outputs.
    pub(super) fn count(&self) -> usize {
        self.outputs.len()
    }

    fn check(&self, read: &[Output]) -> Result<(), String> {
        let mut seen = BTreeMap::new();
        let mut latest = BTreeMap::new();
        for output in read {
            let (source, position) =
                self.outputs.get(&output.value).ok_or_else(|| format!("no input explains {output}"))?;
            if let Some(first) = seen.insert(&output.value, output) {
                return Err(format!("{output} duplicates {first}"));
            }
            if latest.insert((output.partition, source), position) > Some(position) {
                return Err(format!("{output} is out of order"));
            }
        }
        match self.outputs.keys().find(|value| !seen.contains_key(value)) {
            Some(value) => Err(format!("'{value}' is missing: found {} of {} outputs", seen.len(), self.count())),
            None => Ok(()),
        }
    }
}

/// Returns the counts, or the first thing that is wrong.
pub(super) fn judge(expected: &Expected, readings: &Readings) -> Result<Counts, String> {
    expected.check(&readings.committed).map_err(|why| format!("read_committed after the run: {why}"))?;
    expected.check(&readings.live).map_err(|why| format!("read_committed during the run: {why}"))?;
    let committed: BTreeSet<&Output> = readings.committed.iter().collect();
    if let Some(output) = readings.live.iter().find(|output| !committed.contains(output)) {
        return Err(format!("{output} was read during the run, but is not committed"));
    }
    let all: BTreeSet<&Output> = readings.uncommitted.iter().collect();
    if let Some(output) = committed.difference(&all).next() {
        return Err(format!("read_uncommitted lacks {output}"));
    }
    match all.len() - committed.len() {
        0 => Err("no output was aborted, so the run does not count".into()),
        aborted => Ok(Counts { inputs: expected.inputs, committed: committed.len(), aborted }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks an output partition that holds an aborted copy of the first value, and then all these values, committed.
    /// `change` modifies the readings before the check.
    fn verdict(expected: &Expected, values: &[String], change: fn(&mut Readings)) -> Result<Counts, String> {
        let log = values[..1].iter().chain(values).cloned().zip(0..);
        let uncommitted: Vec<Output> = log.map(|(value, offset)| Output { partition: 0, offset, value }).collect();
        let committed = uncommitted[1..].to_vec();
        let mut readings = Readings { live: committed.clone(), committed, uncommitted };
        change(&mut readings);
        judge(expected, &readings)
    }

    fn copied(change: fn(&mut Readings)) -> Result<Counts, String> {
        let values: Vec<_> = (0..6).flat_map(|p| [0, 1].map(|o| format!("INPUT-{p}-{o} WORD-{o}"))).collect();
        verdict(&Expected::new(Processing::IdPerMember, 2), &values, change)
    }

    fn counted(counts: &[u32]) -> Result<Counts, String> {
        let shared = counts.iter().map(|count| format!("word-0 {count}"));
        let values: Vec<_> = shared.chain((0..6).map(|p| format!("input-{p}-0 1"))).collect();
        verdict(&Expected::new(Processing::WordCount, 1), &values, |_| {})
    }

    #[track_caller]
    fn fails(verdict: Result<Counts, String>, reason: &str) {
        let why = verdict.unwrap_err();
        assert!(why.contains(reason), "{why}");
    }

    #[test]
    fn each_input_once_and_an_abort_pass() {
        assert_eq!(copied(|_| {}), Ok(Counts { inputs: 12, committed: 12, aborted: 1 }));
    }

    #[test]
    fn duplicated_lost_and_invented_outputs_fail() {
        fails(copied(|r| r.committed = r.uncommitted.clone()), "at 0@1 duplicates 'INPUT-0-0 WORD-0' at 0@0");
        fails(copied(|r| r.committed.truncate(11)), "'INPUT-5-1 WORD-1' is missing: found 11 of 12");
        fails(copied(|r| r.committed[0].value = "other".into()), "no input explains 'other'");
    }

    #[test]
    fn only_outputs_of_one_input_partition_must_keep_their_order() {
        fails(copied(|r| r.committed.swap(0, 1)), "is out of order");
        assert!(copied(|r| r.committed.swap(1, 2)).is_ok());
    }

    #[test]
    fn reading_an_aborted_record_during_the_run_fails() {
        fails(copied(|r| r.live = r.uncommitted.clone()), "read_committed during the run");
        fails(copied(|r| r.live[0].offset = 0), "at 0@0 was read during the run, but is not committed");
    }

    #[test]
    fn read_uncommitted_must_show_all_committed_records_and_an_aborted_one() {
        fails(copied(|r| r.uncommitted.truncate(12)), "read_uncommitted lacks 'INPUT-5-1 WORD-1'");
        fails(copied(|r| r.uncommitted = r.committed.clone()), "does not count");
        fails(copied(|r| r.uncommitted[0].offset = 1), "does not count");
    }

    #[test]
    fn a_count_rises_by_one_for_each_occurrence_of_its_word() {
        assert_eq!(counted(&[1, 2, 3, 4, 5, 6]), Ok(Counts { inputs: 6, committed: 12, aborted: 1 }));
        fails(counted(&[1, 2, 3, 4, 5, 6, 7]), "no input explains 'word-0 7'");
        fails(counted(&[1, 2, 3, 3, 4, 5]), "duplicates 'word-0 3'");
        fails(counted(&[1, 2, 3, 4, 5]), "'word-0 6' is missing");
        fails(counted(&[1, 3, 2, 4, 5, 6]), "out of order");
    }
}

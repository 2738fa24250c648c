//! Histories of transactions: a correct one, and one for each anomaly.

use bytes::Bytes;

use crate::history::{Entry, TransactionHistory, TransactionIndex};

const COMMIT: Option<bool> = Some(true);
const ABORT: Option<bool> = Some(false);

/// A history of the transactional id "a", and the logs of two partitions.
#[derive(Default)]
struct Case {
    history: TransactionHistory,
    logs: [Vec<(i64, i64, Entry)>; 2],
    shares_epoch: bool,
}

impl Case {
    fn append(&mut self, partition: usize, producer: i64, entry: Entry) {
        let log = &mut self.logs[partition];
        log.push((log.len() as i64, producer, entry));
    }

    /// A transaction that writes the output of this input offset to each partition, followed by these markers.
    fn writes(&mut self, input: i64, markers: [Option<bool>; 2]) -> TransactionIndex {
        let index = self.history.begins("a", self.shares_epoch);
        for (partition, marker) in markers.into_iter().enumerate() {
            let value = self.history.output(index, (partition as i32, input));
            self.append(partition, 7, Entry::Record(value));
            if let Some(commits) = marker {
                self.append(partition, 7, Entry::Marker { commits });
            }
        }
        index
    }

    /// Like [`Case::writes`], and the producer is told the outcome.
    fn ends(mut self, input: i64, committed: bool, markers: [Option<bool>; 2]) -> Case {
        let index = self.writes(input, markers);
        self.history.ended(index, committed);
        self
    }

    fn commits(self, input: i64) -> Case {
        self.ends(input, true, [COMMIT; 2])
    }

    fn aborts(self, input: i64) -> Case {
        self.ends(input, false, [ABORT; 2])
    }

    /// A consumer passes all of partition 0, and gets the records at these offsets.
    fn reads(mut self, offsets: &[i64]) -> Case {
        let records = self.logs[0].iter().filter_map(|(offset, _, entry)| match entry {
            Entry::Record(value) if offsets.contains(offset) => Some((*offset, value.clone())),
            _ => None,
        });
        self.history.read(0, 0..self.logs[0].len() as i64, records.collect());
        self
    }

    fn consumed(mut self, offset: i64) -> Case {
        self.history.consumed("a", [(0, offset), (1, offset)].into());
        self
    }

    fn anomalies(&mut self) -> Vec<&'static str> {
        (0..).zip(&self.logs).for_each(|(partition, log)| self.history.found(partition, log.clone()));
        let mut kinds: Vec<_> = self.history.check().anomalies.iter().map(|anomaly| anomaly.kind.key()).collect();
        kinds.dedup();
        kinds
    }
}

#[test]
fn a_correct_history_is_counted() {
    let mut case = Case::default().commits(0).aborts(1).commits(1).reads(&[0, 4]).consumed(2);
    case.history.settled(0, 6, 6);
    assert!(case.anomalies().is_empty());
    let counts = case.history.check().counts;
    assert_eq!((counts.committed, counts.aborted, counts.exactly_once, counts.read), (2, 1, 4, 2));
    assert!(counts.are_evidence() && !case.history.check_without_log().counts.are_evidence());
}

#[test]
fn consumers_get_exactly_the_committed_records() {
    assert_eq!(Case::default().aborts(0).reads(&[0]).anomalies(), ["aborted-read"]);
    assert_eq!(Case::default().commits(0).reads(&[]).anomalies(), ["skipped"]);
    let mut case = Case::default();
    case.history.read(0, 0..1, [(0, Bytes::from("gone"))].into());
    assert_eq!(case.anomalies(), ["vanished"]);
}

#[test]
fn a_read_before_the_decision_is_found_even_if_a_commit_follows() {
    let mut case = Case::default();
    let index = case.writes(0, [COMMIT; 2]);
    case = case.reads(&[0]);
    case.history.ended(index, true);
    assert_eq!(case.anomalies(), ["undecided-read"]);
    assert_eq!(Case::default().ends(0, false, [None; 2]).reads(&[0]).anomalies(), ["hanging", "undecided-read"]);
}

#[test]
fn an_unanswered_commit_may_have_either_outcome_but_not_both() {
    for (markers, expected) in [([COMMIT; 2], &[][..]), ([ABORT; 2], &[]), ([COMMIT, ABORT], &["torn"])] {
        let mut case = Case::default();
        let index = case.writes(0, markers);
        case.history.commits(index);
        case.history.initialised("a");
        assert_eq!(case.anomalies(), expected);
    }
}

#[test]
fn a_confirmed_outcome_is_kept() {
    assert_eq!(Case::default().ends(0, true, [ABORT; 2]).anomalies(), ["commit-lost"]);
    assert_eq!(Case { logs: Default::default(), ..Case::default().commits(0) }.anomalies(), ["commit-lost"]);
    assert_eq!(Case::default().ends(0, false, [COMMIT; 2]).anomalies(), ["abort-committed"]);
}

#[test]
fn a_zombie_neither_commits_nor_is_told_so() {
    let wrong = &["zombie-committed"][..];
    for (successor, marker, told, expected) in
        [("a", COMMIT, false, wrong), ("a", ABORT, true, wrong), ("a", ABORT, false, &[]), ("b", COMMIT, true, &[])]
    {
        let mut case = Case::default();
        let index = case.writes(0, [marker; 2]);
        case.history.initialised(successor);
        case.history.commits(index);
        if told {
            case.history.ended(index, true);
        }
        assert_eq!(case.anomalies(), expected);
    }
}

#[test]
fn each_consumed_input_has_one_output() {
    assert_eq!(Case::default().commits(0).commits(0).consumed(1).anomalies(), ["input-duplicated"]);
    assert_eq!(Case::default().aborts(0).commits(1).consumed(2).anomalies(), ["input-skipped"]);
    assert_eq!(Case::default().commits(0).consumed(0).anomalies(), ["torn"]);
}

#[test]
fn a_fetched_offset_is_not_older_than_a_commit_that_was_confirmed_before_the_request() {
    let mut case = Case::default().commits(0);
    let concurrent = case.history.asks("a");
    case = case.commits(1).aborts(2);
    case.history.told(concurrent, &[(0, 1), (1, 1)].into());
    case.history.told(case.history.asks("a"), &[(0, 2), (1, 2)].into());
    assert!(case.anomalies().is_empty());
    case.history.told(case.history.asks("a"), &[(0, 2), (1, 1)].into());
    assert_eq!(case.anomalies(), ["wrong-offset"]);
}

#[test]
fn a_transaction_that_stays_open_is_found() {
    let mut case = Case::default();
    case.history.settled(0, 3, 4);
    assert_eq!(case.anomalies(), ["hanging"]);

    let mut case = Case::default().ends(0, false, [None, ABORT]);
    case.append(0, 8, Entry::Marker { commits: false });
    assert_eq!(case.anomalies(), ["hanging"], "the marker is another producer's");
}

#[test]
fn the_log_has_only_records_that_were_sent_and_each_once() {
    let mut case = Case::default().commits(0);
    case.append(0, 7, case.logs[0][0].2.clone());
    case.append(0, 7, Entry::Record("other".into()));
    assert_eq!(case.anomalies(), ["duplicated", "invented"]);
}

#[test]
fn a_shared_epoch_excuses_a_torn_transaction_but_not_an_aborted_read() {
    let mut case = Case { shares_epoch: true, ..Case::default() }.ends(0, true, [ABORT, COMMIT]).consumed(1);
    assert!(case.anomalies().is_empty());
    let counts = case.history.check().counts;
    assert_eq!((counts.torn_as_allowed, counts.committed, counts.exactly_once), (1, 0, 0));
    assert_eq!(case.reads(&[0]).anomalies(), ["aborted-read"]);
}

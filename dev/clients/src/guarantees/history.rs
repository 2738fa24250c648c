//! What one producer sent, what it was told, and what the log holds afterwards.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Anomaly {
    Lost,
    Repeated,
    Reordered,
}

impl Anomaly {
    pub(super) const ALL: [Anomaly; 3] = [Anomaly::Lost, Anomaly::Repeated, Anomaly::Reordered];

    /// The name of its question in the output of `bellwether guarantees`.
    pub(super) fn name(self) -> &'static str {
        ["lost", "repeated", "reordered"][self as usize]
    }
}

/// Records are numbered from 0, in the order in which the application sent them.
#[derive(Clone, Default, Debug)]
pub(super) struct History {
    /// The partition of each record.
    pub(super) sent: Vec<i32>,
    pub(super) acknowledged: BTreeSet<usize>,
    /// The records that the client gave up, each with its error.
    pub(super) failed: BTreeMap<usize, String>,
    /// The log of each partition.
    pub(super) stored: BTreeMap<i32, Vec<usize>>,
}

impl History {
    pub(super) fn is_settled(&self, number: usize) -> bool {
        self.acknowledged.contains(&number) || self.failed.contains_key(&number)
    }

    pub(super) fn shows(&self, anomaly: Anomaly) -> bool {
        self.sent.iter().collect::<BTreeSet<_>>().into_iter().any(|partition| self.shows_in(*partition, anomaly))
    }

    fn log(&self, partition: i32) -> &[usize] {
        self.stored.get(&partition).map_or(&[], Vec::as_slice)
    }

    fn shows_in(&self, partition: i32, anomaly: Anomaly) -> bool {
        let (log, mut seen) = (self.log(partition), BTreeSet::new());
        let mut acknowledged = self.acknowledged.iter().filter(|number| self.sent[**number] == partition);
        match anomaly {
            Anomaly::Lost => acknowledged.any(|number| !log.contains(number)),
            Anomaly::Repeated => !log.iter().all(|number| seen.insert(number)),
            // A second copy is a repeat, wherever it lands. A record that the client gave up may arrive at any time.
            Anomaly::Reordered => {
                !log.iter().filter(|number| self.acknowledged.contains(number) && seen.insert(*number)).is_sorted()
            }
        }
    }
}

/// One line for partition 0, which gets the fault, and one for each other partition that shows an anomaly.
impl fmt::Display for History {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for partition in self.sent.iter().copied().collect::<BTreeSet<_>>() {
            if partition == 0 || Anomaly::ALL.iter().any(|anomaly| self.shows_in(partition, *anomaly)) {
                let sent: Vec<_> = (0..self.sent.len()).filter(|number| self.sent[*number] == partition).collect();
                let acknowledged: Vec<_> = sent.iter().filter(|number| self.acknowledged.contains(number)).collect();
                let stored = self.log(partition);
                writeln!(
                    f,
                    "  partition {partition}: sent {sent:?}, acknowledged {acknowledged:?}, stored {stored:?}"
                )?;
            }
        }
        self.failed.iter().take(1).try_for_each(|(number, error)| writeln!(f, "  record {number} failed: {error}"))
    }
}

#[cfg(test)]
mod tests {
    use super::Anomaly::{Lost, Reordered, Repeated};
    use super::*;

    #[test]
    fn each_anomaly_is_told_from_the_others_and_from_a_failed_record() {
        let cases: [(&[usize], &[usize], &[Anomaly]); 8] = [
            (&[0, 1, 2], &[0, 1, 2], &[]),
            (&[0, 1, 2], &[0, 2], &[Lost]),
            (&[0], &[], &[Lost]),
            (&[0, 2], &[0, 2], &[]),
            (&[0, 1, 2], &[0, 1, 0, 1, 2], &[Repeated]),
            (&[0, 2], &[0, 1, 1, 2], &[Repeated]),
            (&[0, 1, 2], &[0, 2, 1], &[Reordered]),
            (&[0, 2], &[0, 2, 1], &[]),
        ];
        for (acknowledged, stored, anomalies) in cases {
            let history = History {
                sent: vec![1, 1, 1, 0],
                acknowledged: acknowledged.iter().copied().chain([3]).collect(),
                failed: BTreeMap::new(),
                stored: [(0, vec![3]), (1, stored.to_vec())].into(),
            };
            assert_eq!(Vec::from_iter(Anomaly::ALL.into_iter().filter(|a| history.shows(*a))), anomalies, "{history}");
        }
    }
}

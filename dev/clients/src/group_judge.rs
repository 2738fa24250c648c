//! Checks a group run: every record was processed, and no committed offset went back or was lost.

use std::collections::{BTreeMap, BTreeSet};

use crate::report::{Records, Report};

/// The committed offsets of a group, as polled from outside.
#[derive(Debug, Default)]
pub(crate) struct PolledOffsets {
    /// Number of polls.
    pub(crate) polls: u64,
    /// The committed offsets at the last poll.
    pub(crate) committed: BTreeMap<i32, i64>,
    /// The first error.
    pub(crate) wrong: Option<String>,
}

impl PolledOffsets {
    /// Adds the result of an OffsetFetch. The commits in `acknowledged` were acknowledged before the request.
    pub(crate) fn see(&mut self, acknowledged: &BTreeMap<i32, i64>, found: BTreeMap<i32, i64>) {
        self.polls += 1;
        for (who, due) in [("a member", acknowledged), ("somebody", &self.committed)] {
            for (partition, offset) in due {
                let now = found.get(partition).copied();
                if now.is_none_or(|now| now < *offset) {
                    let now = now.map_or_else(|| "nothing".to_string(), |now| now.to_string());
                    let why = format!("{who} had committed {partition}@{offset}, but OffsetFetch returned {now}");
                    self.wrong.get_or_insert(why);
                }
            }
        }
        self.committed = found;
    }
}

/// The report of a member, and whether it was killed.
pub(crate) struct MemberReport<'a> {
    pub(crate) name: &'a str,
    pub(crate) report: &'a Report,
    pub(crate) killed: bool,
}

/// Statistics of a successful run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Counts {
    /// Number of records processed, including repetitions.
    pub(crate) processed: u64,
    /// How many of them had been processed before.
    pub(crate) again: u64,
    /// Number of partition commits acknowledged to members.
    pub(crate) commits: u64,
}

/// Checks the members' reports against the log end offsets. The last poll in `polled` must be from after all members
/// have finished.
pub(crate) fn judge(
    records: &Records,
    ends: &BTreeMap<i32, i64>,
    members: &[MemberReport<'_>],
    polled: &PolledOffsets,
) -> Result<Counts, String> {
    if let Some(wrong) = &polled.wrong {
        return Err(wrong.clone());
    }
    let mut counts = Counts::default();
    let mut places: BTreeMap<(i32, i64), usize> = BTreeMap::new();
    for MemberReport { name, report, killed } in members {
        if let Some(wrong) = report.invalid_line.as_ref().or(report.went_back.as_ref()) {
            return Err(format!("{name}: {wrong}"));
        }
        counts.commits += report.commits;
        for read in &report.reads {
            let place = format!("{}@{}", read.partition, read.offset);
            let number =
                read.number.as_ref().map_err(|differs| format!("{name}: wrong record at {place}: {differs}"))?;
            counts.processed += 1;
            if let Some(other) = places.insert((read.partition, read.offset), *number) {
                counts.again += 1;
                if other != *number {
                    return Err(format!("{name}: record {number} is at {place}, but it was {other} before"));
                }
            }
        }
        if let Some((partition, offset)) = report.committed.iter().find(|(p, offset)| ends.get(p) < Some(offset)) {
            return Err(format!("{name} committed {partition}@{offset}, beyond the end"));
        }
        for (partition, end) in ends.iter().filter(|_| !killed) {
            match report.lags.get(partition) {
                Some(found) if *found == (*end, *end) => {}
                found => {
                    return Err(format!(
                        "{name} found committed offset and end {found:?} in partition {partition}, \
                         expected {end} for both"
                    ));
                }
            }
        }
    }
    for (partition, end) in ends {
        if let Some(offset) = (0..*end).find(|offset| !places.contains_key(&(*partition, *offset))) {
            return Err(format!("{partition}@{offset} was never processed"));
        }
    }
    let distinct: BTreeSet<usize> = places.values().copied().collect();
    if let Some(number) = (0..records.count()).find(|number| !distinct.contains(number)) {
        return Err(format!("record {number} was never processed"));
    }
    if polled.polls == 0 || polled.committed != *ends {
        return Err(format!("the last committed offsets are {:?}, but the log ends are {ends:?}", polled.committed));
    }
    Ok(counts)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::Read;

    /// Two group members that read four records in two partitions; the first one was killed.
    fn good() -> (Records, BTreeMap<i32, i64>, [Report; 2], PolledOffsets) {
        let records = Records::new(b"aaaabbbbccccdddd", 4, 2);
        let ends = BTreeMap::from([(0, 2), (1, 2)]);
        let read = |number: usize| Read {
            partition: records.partition(number),
            offset: (number / 2) as i64,
            number: Ok(number),
        };
        let killed = Report { reads: [0, 1].map(read).into(), commits: 1, ..Report::default() };
        let lags = BTreeMap::from([(0, (2, 2)), (1, (2, 2))]);
        let alive = Report { reads: [1, 2, 3].map(read).into(), commits: 2, lags, ..Report::default() };
        let polled = PolledOffsets { polls: 1, committed: ends.clone(), wrong: None };
        (records, ends, [killed, alive], polled)
    }

    fn after(harm: impl FnOnce(&mut [Report; 2], &mut PolledOffsets)) -> Result<Counts, String> {
        let (records, ends, mut reports, mut polled) = good();
        harm(&mut reports, &mut polled);
        let [killed, alive] = &reports;
        let members = [("a", killed, true), ("b", alive, false)];
        let members = members.map(|(name, report, killed)| MemberReport { name, report, killed });
        judge(&records, &ends, &members, &polled)
    }

    fn refused(needle: &str, harm: impl FnOnce(&mut [Report; 2], &mut PolledOffsets)) {
        let why = after(harm).unwrap_err();
        assert!(why.contains(needle), "{why}");
    }

    #[test]
    fn a_record_may_be_processed_twice() {
        assert_eq!(after(|_, _| ()), Ok(Counts { processed: 5, again: 1, commits: 3 }));
    }

    #[test]
    fn missing_and_wrong_member_events_are_detected() {
        refused("0@1 was never processed", |[_, alive], _| drop(alive.reads.remove(1)));
        refused("a: wrong record at 0@0: other", |[killed, _], _| killed.reads[0].number = Err("other".into()));
        refused("b: record 3 is at 1@0, but it was 1 before", |[_, alive], _| alive.reads[0].number = Ok(3));
        refused("record 3 was never", |[_, alive], _| alive.reads[2].number = Ok(0));
        refused("back", |[killed, _], _| killed.went_back = Some("back".into()));
        refused("nonsense", |[_, alive], _| alive.invalid_line = Some("nonsense".into()));
        refused("beyond the end", |[killed, _], _| killed.committed = [(1, 3)].into());
        refused("b found committed offset and end Some((1, 2)) in partition 1", |[_, alive], _| {
            alive.lags.extend([(1, (1, 2))])
        });
        refused("b found committed offset and end None in partition 0", |[_, alive], _| alive.lags.clear());
    }

    #[test]
    fn lost_and_decreasing_committed_offsets_are_detected() {
        refused("last committed", |_, polled| polled.committed = [(0, 2)].into());
        refused("last committed", |_, polled| polled.polls = 0);
        refused("wrong", |_, polled| polled.wrong = Some("wrong".into()));
        let see = |acknowledged: &[(i32, i64)], found: &[(i32, i64)]| {
            let map = |pairs: &[(i32, i64)]| pairs.iter().copied().collect();
            let mut polled = PolledOffsets { polls: 1, committed: map(&[(0, 2)]), wrong: None };
            polled.see(&map(acknowledged), map(found));
            polled.wrong
        };
        assert_eq!(see(&[(0, 3), (1, 1)], &[(0, 3), (1, 2)]), None);
        assert_eq!(see(&[], &[]).unwrap(), "somebody had committed 0@2, but OffsetFetch returned nothing");
        assert_eq!(see(&[], &[(0, 1)]).unwrap(), "somebody had committed 0@2, but OffsetFetch returned 1");
        assert_eq!(
            see(&[(1, 4)], &[(0, 2), (1, 3)]).unwrap(),
            "a member had committed 1@4, but OffsetFetch returned 3"
        );
    }
}

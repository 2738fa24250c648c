//! Decides whether the members of a share group got every record, and none again after its accept was confirmed.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Instant;

use crate::PARTITIONS;
use crate::report::Shared;
use crate::transactions::line;

/// What happened to the records below the group's start offsets.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Counts {
    pub(super) records: usize,
    pub(super) deliveries: usize,
    /// Records whose accept was confirmed to a member.
    pub(super) confirmed: usize,
}

/// Checks the members' reports. The group's start offset has reached `passed` in every partition.
pub(super) fn judge<'a>(members: impl Iterator<Item = &'a Shared> + Clone, passed: i64) -> Result<Counts, String> {
    let mut confirmed: BTreeMap<(i32, i64), Instant> = BTreeMap::new();
    for (position, at) in members.clone().flat_map(|member| &member.accepted) {
        confirmed.entry(*position).and_modify(|first| *first = (*first).min(*at)).or_insert(*at);
    }
    let (mut seen, mut deliveries) = (BTreeSet::new(), 0);
    for (record, fetched_after) in members.flat_map(|member| &member.delivered) {
        let position = (record.partition, record.offset);
        if record.value != line(record.partition, record.offset) {
            return Err(format!("{record} was never written"));
        }
        if confirmed.get(&position).is_some_and(|at| Some(*at) < *fetched_after) {
            return Err(format!("{record} was delivered again after its accept was confirmed"));
        }
        seen.insert(position);
        deliveries += usize::from(record.offset < passed);
    }
    let all: Vec<(i32, i64)> =
        (0..PARTITIONS).flat_map(|partition| (0..passed).map(move |at| (partition, at))).collect();
    if let Some((partition, offset)) = all.iter().find(|position| !seen.contains(position)) {
        return Err(format!("the group has passed {partition}@{offset}, which no member got"));
    }
    let confirmed = all.iter().filter(|position| confirmed.contains_key(position)).count();
    if confirmed == 0 {
        return Err("no accept was confirmed".into());
    }
    Ok(Counts { records: all.len(), deliveries, confirmed })
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::report::Output;

    #[test]
    fn skipped_invented_and_repeated_records_fail() {
        let at = {
            let now = Instant::now();
            move |ms| now + Duration::from_millis(ms)
        };
        let record = |partition| Output { partition, offset: 0, value: line(partition, 0) };
        let judged = |partitions: i32, again: (Output, u64)| {
            let delivered = (0..partitions).map(|partition| (record(partition), None)).collect();
            let first = Shared { delivered, accepted: vec![((0, 0), at(5))], ..Shared::default() };
            let second = Shared { delivered: vec![(again.0, Some(at(again.1)))], ..Shared::default() };
            judge([&first, &second].into_iter(), 1)
        };
        assert_eq!(judged(PARTITIONS, (record(0), 4)), Ok(Counts { records: 6, deliveries: 7, confirmed: 1 }));
        assert!(judged(PARTITIONS, (record(0), 6)).unwrap_err().contains("delivered again"));
        assert!(judged(PARTITIONS - 1, (record(1), 6)).unwrap_err().contains("5@0"));
        assert!(judged(PARTITIONS, (Output { offset: 1, ..record(1) }, 0)).unwrap_err().contains("never written"));
    }
}

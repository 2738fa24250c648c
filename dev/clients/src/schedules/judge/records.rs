//! Finds the records that are lost, skipped or repeated.
//!
//! A topic that is deleted and created again has several *lives*, counted from 0. Offsets begin again in each life, so
//! each is judged by itself. Record numbers go on, so a record's number tells its life. The exception is a record that
//! was in flight during a deletion: it may be in either life, or in both.

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Instant;

use super::Judge;
use crate::report::{Event, Read};
use crate::schedules::excuses::Excuse;
use crate::schedules::failure::{Failure, Kind};
use crate::schedules::history::Record;
use crate::schedules::schedule::Producer;

impl Judge<'_> {
    pub(super) fn records(&self) -> Vec<Failure> {
        let mut failures = Vec::from_iter([self.not_stored(), self.read_again(), self.aborted_but_read()]);
        for life in 0..=self.history.deletions.len() {
            let log = self.known_log(life);
            failures.extend([replaced(&log), stored_twice(&log), self.skipped(life, &log), self.came_back(life)]);
        }
        failures.into_iter().flatten().collect()
    }

    /// All that the run has shown of the log in one life: what we read, what the members read, and what the producer
    /// was told. It is sorted by partition and offset.
    fn known_log(&self, life: usize) -> Vec<Record> {
        let acknowledged = self.history.acknowledged().filter_map(|record| {
            Some(Record { partition: record.partition, offset: record.offset?, number: record.number })
        });
        let reported = acknowledged.chain(self.history.reads());
        let mut log = BTreeSet::from_iter(reported.filter(|record| self.history.life_of(record.number) == Some(life)));
        log.extend(self.history.stored(life).iter().flat_map(|stored| &stored.records));
        Vec::from_iter(log)
    }

    /// An acknowledged record must be in the log, when we read it before the deletion or at the end of the run.
    fn not_stored(&self) -> Option<Failure> {
        let all_stored = (0..=self.history.deletions.len()).filter_map(|life| self.history.stored(life));
        let stored = BTreeSet::from_iter(all_stored.flat_map(|stored| &stored.records).map(|record| record.number));
        let is_lost = |number: &usize| {
            let first_life = self.history.first_life_of(*number);
            let was_deleted = first_life < self.history.deletions.len();
            match self.history.stored(first_life) {
                Some(stored) if *number < stored.settled || !was_deleted => true,
                _ if was_deleted => !self.excuses.apply(Excuse::DeletedUnread),
                // The run has ended without reading the log, and reports that.
                _ => false,
            }
        };
        let acknowledged = self.history.acknowledged().map(|record| record.number);
        let number = acknowledged.filter(|number| !stored.contains(number)).find(is_lost)?;
        Some(Failure { kind: Kind::Lost, detail: format!("record {number} was acknowledged, and is not in the log") })
    }

    /// The group must have read every record below the last one that it has read in a partition.
    fn skipped(&self, life: usize, log: &[Record]) -> Option<Failure> {
        let read = BTreeSet::from_iter(self.history.reads());
        let ends_a_gap = |[before, after]: &[Record; 2]| {
            before.partition == after.partition && !read.contains(before) && read.contains(after)
        };
        let is_excused = |[skipped, next]: &[Record; 2]| {
            let is_the_cause = |earlier| {
                self.had_position_after(earlier, skipped)
                    && (self.last_commit(earlier, next.partition) <= next.offset
                        || self.epoch_starts_between(life, skipped, next))
                    && self.kept_its_position(earlier, skipped, next)
            };
            (0..life).any(is_the_cause) && self.excuses.apply(Excuse::OldPosition)
        };
        let neighbours = log.windows(2).map(|pair| [pair[0], pair[1]]);
        let [skipped, next] = neighbours.filter(ends_a_gap).find(|gap| !is_excused(gap))?;
        Some(Failure { kind: Kind::Skipped, detail: format!("the group read {next}, but not {skipped}") })
    }

    /// Whether the group's position at the end of this life can have been after `skipped`. That position was between
    /// the group's last commit and the end of the log.
    fn had_position_after(&self, life: usize, skipped: &Record) -> bool {
        skipped.offset < self.highest_possible_end(life, skipped.partition)
    }

    /// After a change of leader, a consumer whose position is beyond the end of the earlier leader epoch takes the log
    /// for truncated, and goes back to that end (KIP-320).
    fn epoch_starts_between(&self, life: usize, skipped: &Record, next: &Record) -> bool {
        let mut starts = self.history.stored(life).into_iter().flat_map(|stored| &stored.epoch_starts);
        starts
            .any(|(partition, start)| *partition == next.partition && skipped.offset < *start && *start <= next.offset)
    }

    /// Whether a member that ran during this life's deletion has afterwards read `next`, or committed an offset that leads
    /// to it. Otherwise the old position came from the broker, which should have forgotten it.
    fn kept_its_position(&self, life: usize, skipped: &Record, next: &Record) -> bool {
        let deletion = &self.history.deletions[life];
        let survivors = self.history.processes.iter().filter(|process| deletion.overlaps(process));
        let mut afterwards = survivors.flat_map(|process| &process.events).filter(|(at, _)| deletion.began <= *at);
        afterwards.any(|(_, event)| match event {
            Event::Read(read) => read.number == Ok(next.number),
            Event::Committed { partition, offset } => {
                *partition == next.partition && skipped.offset < *offset && *offset <= next.offset
            }
            Event::Lost(_) => false,
        })
    }

    /// The last offset that the group committed between the creation of this life's topic and its deletion, or 0.
    fn last_commit(&self, life: usize, of_partition: i32) -> i64 {
        let created = life.checked_sub(1).and_then(|earlier| self.history.deletions[earlier].ended);
        let deleted = self.history.deletions[life].began;
        let last = self.history.events().into_iter().rev().find_map(|(at, _, event)| match event {
            Event::Committed { partition, offset } if *partition == of_partition && at < deleted => Some((at, *offset)),
            _ => None,
        });
        last.filter(|(at, _)| created.is_none_or(|created| created <= *at)).map_or(0, |(_, offset)| offset)
    }

    /// No log end in this life is above this offset. The members do not report markers and aborted records.
    fn highest_possible_end(&self, life: usize, partition: i32) -> i64 {
        let deletions = &self.history.deletions;
        let first = life.checked_sub(1).map_or(0, |earlier| deletions[earlier].in_flight.start);
        let sent = self.history.sent.iter().take(deletions[life].in_flight.end).skip(first);
        let here = sent.filter(|sent| sent.acknowledged().is_none_or(|record| record.partition == partition));
        // A marker can follow each record of a transaction.
        let offsets_per_record = if self.schedule.producer == Producer::Transactional { 2 } else { 1 };
        here.count() as i64 * offsets_per_record
    }

    /// A deleted record must not be in a later life's log.
    fn came_back(&self, life: usize) -> Option<Failure> {
        let is_old = |record: &&Record| self.history.life_of(record.number).is_some_and(|its| its < life);
        let record = self.history.stored(life)?.records.iter().find(is_old)?;
        Some(Failure { kind: Kind::Repeated, detail: format!("{record} was deleted, and is in the new topic") })
    }

    /// A record may be read again until a commit of a later offset has been acknowledged.
    fn read_again(&self) -> Option<Failure> {
        let mut seen = BTreeSet::new();
        // A commit belongs to the life of the last record that its process has read in the partition.
        let mut life_of_last_read = BTreeMap::new();
        let mut committed = BTreeMap::new();
        for (at, position, event) in self.history.events() {
            match event {
                Event::Committed { partition, offset } => {
                    if let Some(Some(life)) = life_of_last_read.get(&(position, *partition)) {
                        committed.insert((*life, *partition), *offset);
                    }
                }
                Event::Read(Read { partition, offset, number: Ok(number) }) => {
                    let record = Record { partition: *partition, offset: *offset, number: *number };
                    let life = self.life_of_read(&record, at);
                    life_of_last_read.insert((position, record.partition), life);
                    if seen.insert(record) {
                        continue;
                    }
                    let commit = life.and_then(|life| committed.get(&(life, record.partition)));
                    let Some(commit) = commit.filter(|commit| record.offset < **commit) else { continue };
                    let is_removed = self.history.is_removed(&self.history.processes[position], at);
                    if !(is_removed && self.excuses.apply(Excuse::RemovedReader)) {
                        let detail = format!("the group read {record} again after committing offset {commit}");
                        return Some(Failure { kind: Kind::Repeated, detail });
                    }
                }
                Event::Read(_) | Event::Lost(_) => {}
            }
        }
        None
    }

    /// The life in which a member has read a record. One that was in flight can have the same offset in two lives, so
    /// only the time of the read tells them apart. None if that leaves it open.
    fn life_of_read(&self, record: &Record, at: Instant) -> Option<usize> {
        let stores_it = |life: &usize| self.history.stored(*life).is_some_and(|stored| stored.records.contains(record));
        self.history.life_of(record.number).or_else(|| self.history.life_at(at).filter(stores_it))
    }

    /// An application sends the records of an aborted transaction again, so reading them repeats them.
    fn aborted_but_read(&self) -> Option<Failure> {
        let all_stored = (0..=self.history.deletions.len()).filter_map(|life| self.history.stored(life));
        let mut all = self.history.reads().chain(all_stored.flat_map(|stored| stored.records.iter().copied()));
        let record = all.find(|record| self.history.sent.get(record.number).is_some_and(|sent| sent.is_aborted))?;
        Some(Failure { kind: Kind::Repeated, detail: format!("{record} was aborted, and was read") })
    }
}

/// Within one life, an offset has only one record.
fn replaced(log: &[Record]) -> Option<Failure> {
    let place = |record: &Record| (record.partition, record.offset);
    let pair = log.windows(2).find(|pair| place(&pair[0]) == place(&pair[1]))?;
    Some(Failure { kind: Kind::Lost, detail: format!("{} and {} have the same offset", pair[0], pair[1]) })
}

/// Within one life, a record has only one offset.
fn stored_twice(log: &[Record]) -> Option<Failure> {
    let mut by_number = BTreeMap::new();
    let (first, second) = log.iter().find_map(|record| Some((by_number.insert(record.number, record)?, record)))?;
    Some(Failure { kind: Kind::Repeated, detail: format!("the log has both {first} and {second}") })
}

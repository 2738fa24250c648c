//! Finds the failures in a history, apart from those that have an [excuse](super::excuses).

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::{Duration, Instant};

use super::excuses::Excuses;
use super::history::{History, Process, Role};
use super::schedule::{Membership, Schedule};
use super::timeouts::{rebalance, session};
use crate::report::{Event, Read};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Kind {
    ProducerFails,
    MemberFails,
    Expelled,
    StaticMemberDropped,
    ProducerStalls,
    GroupStalls,
    ReassignmentStalls,
    Repeated,
    Lost,
    /// Only our broker writes traces, so this failure is always ours.
    TraceRejected,
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Kind::ProducerFails => "the producer fails for good",
            Kind::MemberFails => "a member fails for good",
            Kind::Expelled => "a member is expelled or loses its partitions",
            Kind::StaticMemberDropped => "a static member is dropped within its session",
            Kind::ProducerStalls => "the producer stalls",
            Kind::GroupStalls => "the group stalls",
            Kind::ReassignmentStalls => "a reassignment stalls",
            Kind::Repeated => "a record is repeated",
            Kind::Lost => "a record is lost",
            Kind::TraceRejected => "the model rejects the trace",
        })
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Failure {
    pub(super) kind: Kind,
    pub(super) detail: String,
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.kind, self.detail)
    }
}

impl std::error::Error for Failure {}

/// The first failure of each kind. Stalls are not among them: the step that waits reports those.
pub(super) fn judge(schedule: &Schedule, history: &History) -> Vec<Failure> {
    let judge = Judge { schedule, history, excuses: Excuses { schedule, history } };
    let mut failures = Vec::new();
    for process in history.processes.iter().filter(|process| !judge.excuses.saw_the_topic_shrink(process)) {
        failures.extend(judge.exit(process));
        failures.extend(judge.removal(process));
        failures.extend(judge.lost_partitions(process));
    }
    failures.extend(judge.read_again());
    if let Some(stored) = &history.stored {
        failures.extend(judge.stored_twice(stored));
        failures.extend(judge.not_stored(stored));
        failures.extend(judge.skipped(stored));
    }
    failures.extend(judge.aborted_but_read());
    failures.sort_by_key(|failure| failure.kind);
    failures.dedup_by_key(|failure| failure.kind);
    failures
}

struct Judge<'a> {
    schedule: &'a Schedule,
    history: &'a History,
    excuses: Excuses<'a>,
}

impl Judge<'_> {
    fn exit(&self, process: &Process) -> Option<Failure> {
        let (error, ended) = process.error.as_ref().zip(process.ended)?;
        if self.excuses.may_exit(process, error, ended) {
            return None;
        }
        let kind = if process.role == Role::Producer { Kind::ProducerFails } else { Kind::MemberFails };
        Some(Failure { kind, detail: format!("{} exited: {error}", process.role) })
    }

    /// A member of a stable group keeps its member id while it runs. A static member also keeps it while it is away.
    fn removal(&self, process: &Process) -> Option<Failure> {
        let until = self.end_of_membership(process);
        let mut member_id = None;
        // Two descriptions must agree, because one may come from a coordinator that has just been deposed.
        for pair in self.history.descriptions.windows(2) {
            let (first, second) = (&pair[0], &pair[1]);
            if first.at < process.started || until.is_some_and(|until| first.at >= until) {
                continue;
            }
            // Only a stable group is stored, so a failover may undo a join that is not complete.
            if member_id.is_none() && first.is_stable {
                member_id = self.history.member_id(process, first);
            }
            if member_id.is_none_or(|id| first.lists(id) || second.lists(id)) {
                continue;
            }
            member_id = None;
            if self.excuses.may_be_removed(process, first.at, second.at) {
                continue;
            }
            let role = process.role;
            return Some(match process.ended.filter(|ended| *ended < first.at) {
                Some(ended) => Failure {
                    kind: Kind::StaticMemberDropped,
                    detail: format!(
                        "{role} was removed {} s into a session of {} s",
                        (first.at - ended).as_secs(),
                        session(self.schedule.members).as_secs()
                    ),
                },
                None => Failure { kind: Kind::Expelled, detail: format!("{role} was removed while it ran") },
            });
        }
        None
    }

    /// From when on the group may lack the process. None if it still runs.
    fn end_of_membership(&self, process: &Process) -> Option<Instant> {
        let ended = process.ended?;
        if self.schedule.members == Membership::Dynamic || process.error.is_some() {
            return Some(ended);
        }
        let same_instance = self.history.processes.iter().filter(|other| other.role == process.role);
        let successors = same_instance.map(|other| other.started).filter(|started| *started > process.started);
        // Kafka keeps an absent member while a rebalance waits for JoinGroup, but removes it if it then waits as long
        // for SyncGroup. That can be sooner than the end of the session.
        // The member may have joined a rebalance after the last description before its end, so the next one counts too.
        let around_its_end = self.history.descriptions.windows(2).rfind(|pair| pair[0].at < ended);
        let was_stable = around_its_end.is_some_and(|pair| pair.iter().all(|description| description.is_stable));
        let timeouts_left = if was_stable { 2 } else { 1 };
        successors.chain([ended + rebalance(self.schedule.members) * timeouts_left - Duration::from_secs(2)]).min()
    }

    fn lost_partitions(&self, process: &Process) -> Option<Failure> {
        let mut while_running = process.events.iter().filter(|(at, _)| process.ended.is_none_or(|ended| *at < ended));
        let is_excused = |at| self.excuses.may_lose_partitions(process, at);
        while_running.find_map(|(at, event)| match event {
            Event::Lost(partitions) if !partitions.is_empty() && !is_excused(*at) => Some(Failure {
                kind: Kind::Expelled,
                detail: format!("{} lost partitions {partitions:?}", process.role),
            }),
            _ => None,
        })
    }

    /// A record may be read again until a commit of a later offset has been acknowledged. A member that was removed and
    /// does not know it yet may read it later too: its removal is the failure.
    fn read_again(&self) -> Option<Failure> {
        let processes = self.history.processes.iter();
        let mut events: Vec<_> =
            processes.flat_map(|process| process.events.iter().map(move |(at, event)| (*at, process, event))).collect();
        events.sort_by_key(|(at, ..)| *at);
        let (mut seen, mut committed) = (BTreeSet::new(), BTreeMap::new());
        for (at, process, event) in events.into_iter().filter(|(at, ..)| !self.excuses.has_old_offsets(*at)) {
            match event {
                Event::Committed { partition, offset } => drop(committed.insert(*partition, *offset)),
                Event::Read(Read { partition, offset, .. }) => {
                    let is_new = seen.insert((*partition, *offset));
                    if let Some(commit) = committed.get(partition).filter(|commit| !is_new && *commit > offset)
                        && !self.history.is_outside_the_group(process, at)
                    {
                        let detail = format!("the group read {partition}@{offset} again after committing {commit}");
                        return Some(Failure { kind: Kind::Repeated, detail });
                    }
                }
                Event::Lost(_) => {}
            }
        }
        None
    }

    /// The group must have read every record below the last one that it has read in a partition.
    fn skipped(&self, stored: &[Read]) -> Option<Failure> {
        let reads = self.history.reads().filter(|(at, _)| !self.excuses.has_old_offsets(*at));
        let read: BTreeSet<(i32, i64)> = reads.map(|(_, read)| (read.partition, read.offset)).collect();
        let is_skipped = |record: &&Read| {
            let mut from_there = read.range((record.partition, record.offset)..=(record.partition, i64::MAX));
            from_there.next().is_some_and(|(_, offset)| *offset > record.offset)
        };
        let record = stored.iter().find(is_skipped).filter(|_| self.history.deletions.is_empty())?;
        Some(Failure { kind: Kind::Lost, detail: format!("the group skipped {}@{}", record.partition, record.offset) })
    }

    fn stored_twice(&self, stored: &[Read]) -> Option<Failure> {
        let mut numbers = BTreeSet::new();
        let number = stored.iter().filter_map(|record| record.number.clone().ok()).find(|n| !numbers.insert(*n))?;
        Some(Failure { kind: Kind::Repeated, detail: format!("record {number} is in the log twice") })
    }

    fn not_stored(&self, stored: &[Read]) -> Option<Failure> {
        let numbers: BTreeSet<usize> = stored.iter().filter_map(|record| record.number.clone().ok()).collect();
        let deleted = self.history.deletions.last().map_or(0, |deletion| deletion.sent_before);
        let mut kept = self.history.sent.iter().enumerate().skip(deleted);
        let (number, _) =
            kept.find(|(number, sent)| matches!(sent.result, Some(Ok(_))) && !numbers.contains(number))?;
        Some(Failure { kind: Kind::Lost, detail: format!("record {number} was acknowledged, and is not in the log") })
    }

    /// An application sends the records of an aborted transaction again, so reading them repeats them.
    fn aborted_but_read(&self) -> Option<Failure> {
        let all = self.history.reads().map(|(_, read)| read).chain(self.history.stored.iter().flatten());
        let is_aborted = |number: &usize| self.history.sent.get(*number).is_some_and(|sent| sent.is_aborted);
        let number = all.filter_map(|read| read.number.clone().ok()).find(is_aborted)?;
        Some(Failure { kind: Kind::Repeated, detail: format!("record {number} was aborted, and was read") })
    }
}

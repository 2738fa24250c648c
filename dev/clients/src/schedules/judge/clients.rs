//! Finds the clients that have exited, and the members that have lost their membership or their partitions.

#[cfg(test)]
mod tests;

use std::time::{Duration, Instant};

use super::Judge;
use crate::report::Event;
use crate::schedules::excuses::Excuse;
use crate::schedules::failure::{Failure, Kind};
use crate::schedules::history::{Deletion, Process, Role};
use crate::schedules::schedule::{Membership, Producer};
use crate::schedules::timeouts::{rebalance, session};

impl Judge<'_> {
    pub(super) fn clients(&self) -> Vec<Failure> {
        let failures_of = |process| [self.exit(process), self.removal(process), self.lost_partitions(process)];
        self.history.processes.iter().flat_map(failures_of).flatten().collect()
    }

    fn exit(&self, process: &Process) -> Option<Failure> {
        let error = process.error.as_ref()?;
        let is_producer = process.role == Role::Producer;
        let has_lost_its_id = is_producer
            && self.schedule.producer == Producer::Transactional
            && self.total_deletions().any(|deletion| deletion.overlaps(process));
        if has_lost_its_id && self.excuses.apply(Excuse::LostTransactionalId) {
            return None;
        }
        let kind = if is_producer { Kind::ProducerFails } else { Kind::MemberFails };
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
            if self.has_just_lost_the_group(second.at) && self.excuses.apply(Excuse::LostGroup) {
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
        let is_excused = |at| self.has_just_lost_the_group(at) && self.excuses.apply(Excuse::LostGroup);
        while_running.find_map(|(at, event)| match event {
            Event::Lost(partitions) if !partitions.is_empty() && !is_excused(*at) => Some(Failure {
                kind: Kind::PartitionsLost,
                detail: format!("{} lost partitions {partitions:?}", process.role),
            }),
            _ => None,
        })
    }

    /// Whether the cluster has lost the group in the session before `at`.
    fn has_just_lost_the_group(&self, at: Instant) -> bool {
        let session = session(self.schedule.members);
        self.total_deletions()
            .any(|deletion| deletion.began <= at && deletion.ended.is_none_or(|ended| at <= ended + session))
    }

    fn total_deletions(&self) -> impl Iterator<Item = &Deletion> {
        self.history.deletions.iter().filter(|deletion| deletion.is_total)
    }
}

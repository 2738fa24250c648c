//! Finds the failures in a history, apart from those that the schedule itself excuses.

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::{Duration, Instant};

use super::history::{Deletion, History, Process, Role};
use super::schedule::{Library, Membership, Producer, Protocol, Schedule, Step};
use super::timeouts::{LONG_OUTAGE, METADATA_AGE, rebalance, session};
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
    let judge = Judge { schedule, history };
    let mut failures = Vec::new();
    for process in history.processes.iter().filter(|process| !judge.saw_the_topic_shrink(process)) {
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
}

impl Judge<'_> {
    fn exit(&self, process: &Process) -> Option<Failure> {
        let (error, ended) = process.error.as_ref().zip(process.ended)?;
        let is_producer = process.role == Role::Producer;
        // A coordinator that has forgotten a transactional id refuses its producer.
        let is_forgotten = self.total_deletions().any(|deletion| overlaps(deletion, process));
        if is_producer && self.schedule.producer == Producer::Transactional && is_forgotten {
            return None;
        }
        // If its group is gone, a static member of librdkafka may rejoin and still commit with its old member id.
        if is_forgotten && error.contains("Static consumer fenced") {
            return None;
        }
        // With KIP-848, a heartbeat for a group that is gone is fatal, unless a new member has created the group again.
        let lacks_its_group = ["GroupIdNotFoundException", "group id does not exist"].iter().any(|e| error.contains(e));
        if is_forgotten && lacks_its_group {
            return None;
        }
        // KafkaJS does not retry EndTxn, for example at a coordinator that has moved.
        if self.schedule.client == Library::Kafkajs && error.contains("retriable error in EndTxn") {
            return None;
        }
        // Nor does it retry FindCoordinator if the request has failed at every broker.
        if error.contains("Failed to find group coordinator") && self.may_call_a_stopped_coordinator(ended) {
            return None;
        }
        // Closing a consumer of aiokafka raises this error while a failed fetch waits for its retry.
        if error.contains("asyncio.exceptions.CancelledError") && self.follows_a_broker_exit(ended) {
            return None;
        }
        if error.contains("UnreleasedInstanceIdException") && self.may_replace_a_member_that_could_not_leave(process) {
            return None;
        }
        let kind = if is_producer { Kind::ProducerFails } else { Kind::MemberFails };
        Some(Failure { kind, detail: format!("{} exited: {error}", process.role) })
    }

    /// Java's member closes without leaving if it has not found its coordinator again. With KIP-848, its instance id is
    /// then refused until the session ends, which begins again when the coordinator has loaded the group.
    fn may_replace_a_member_that_could_not_leave(&self, process: &Process) -> bool {
        let same_instance = self.history.processes.iter().filter(|other| other.role == process.role);
        let mut stops = same_instance.filter(|other| other.error.is_none()).filter_map(|other| other.ended);
        stops.any(|stop| {
            self.follows_a_broker_exit(stop) && (stop..stop + LONG_OUTAGE + self.session()).contains(&process.started)
        })
    }

    fn follows_a_broker_exit(&self, at: Instant) -> bool {
        self.history.broker_exits.iter().any(|exit| (*exit..*exit + LONG_OUTAGE).contains(&at))
    }

    /// A deleted topic may be created automatically, without the partitions that were added to it. A member of KafkaJS
    /// that has just been assigned one of those fails with a TypeError, and leaves its group before it exits.
    fn saw_the_topic_shrink(&self, process: &Process) -> bool {
        self.schedule.client == Library::Kafkajs
            && process.error.as_ref().is_some_and(|error| error.contains("Cannot read properties of undefined"))
            && self.schedule.steps.iter().any(|step| matches!(step, Step::AddPartitions(_)))
            && self.history.deletions.iter().any(|deletion| overlaps(deletion, process))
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
            if self.was_disrupted(second.at, LONG_OUTAGE)
                || self.may_call_a_stopped_coordinator(second.at)
                || self.may_miss_a_revocation(second.at)
                || self.may_leave_as_it_closes(process, first.at)
            {
                continue;
            }
            let role = process.role;
            return Some(match process.ended.filter(|ended| *ended < first.at) {
                Some(ended) => Failure {
                    kind: Kind::StaticMemberDropped,
                    detail: format!(
                        "{role} was removed {} s into a session of {} s",
                        (first.at - ended).as_secs(),
                        self.session().as_secs()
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
        // franz-go gives up its partitions as soon as it cannot reach the coordinator, and stays a member.
        let outage = if self.schedule.client == Library::FranzGo { Duration::from_secs(1) } else { LONG_OUTAGE };
        let mut while_running = process.events.iter().filter(|(at, _)| process.ended.is_none_or(|ended| *at < ended));
        let is_excused = |at: Instant| {
            self.was_disrupted(at, outage)
                || self.may_miss_its_new_epoch(at)
                || self.may_miss_a_revocation(at)
                || self.may_see_the_topic_missing(at)
                || self.may_use_a_lost_generation(at)
                || self.took_an_exit_for_a_missing_login(process, at)
        };
        while_running.find_map(|(at, event)| match event {
            Event::Lost(partitions) if !partitions.is_empty() && !is_excused(*at) => Some(Failure {
                kind: Kind::Expelled,
                detail: format!("{} lost partitions {partitions:?}", process.role),
            }),
            _ => None,
        })
    }

    /// Whether, in the session before `at`, the group was deleted or had no coordinator for longer than `outage`.
    fn was_disrupted(&self, at: Instant, outage: Duration) -> bool {
        let is_recent =
            |from: Instant, to: Option<Instant>| from <= at && to.is_none_or(|to| at <= to + self.session());
        let was_deleted = self.total_deletions().any(|deletion| is_recent(deletion.began, deletion.ended));
        let mut gaps = self.history.descriptions.windows(2).map(|pair| (pair[0].at, pair[1].at));
        was_deleted || gaps.any(|(from, to)| to - from > outage && is_recent(from, Some(to)))
    }

    /// A static member of franz-go leaves when it closes, if it has revoked partitions and has not rejoined since.
    fn may_leave_as_it_closes(&self, process: &Process, at: Instant) -> bool {
        (self.schedule.client, self.schedule.protocol) == (Library::FranzGo, Protocol::Cooperative)
            && process.ended.is_some_and(|ended| (ended..ended + Duration::from_secs(2)).contains(&at))
    }

    /// If a broker exits before it has answered the first request on a connection, franz-go suspects that SASL is missing
    /// and does not retry. If a heartbeat needed that request, the member gives up its partitions.
    fn took_an_exit_for_a_missing_login(&self, process: &Process, at: Instant) -> bool {
        process.log.contains("is SASL missing?") && self.follows_a_broker_exit(at)
    }

    /// KafkaJS retries its heartbeats at a broker that has exited, often for longer than its session.
    fn may_call_a_stopped_coordinator(&self, at: Instant) -> bool {
        // The session begins again when the next coordinator has loaded the group.
        let is_recent = |exit: &Instant| (*exit..*exit + LONG_OUTAGE + self.session()).contains(&at);
        self.schedule.client == Library::Kafkajs && self.history.broker_exits.iter().any(is_recent)
    }

    /// A member that has missed its new epoch is fenced when it sends the old one again.
    fn may_miss_its_new_epoch(&self, at: Instant) -> bool {
        self.may_miss_a_response(at, Duration::ZERO)
    }

    /// The coordinator sends a new assignment only once, and librdkafka does not ask again after a timeout. So the member
    /// revokes nothing, and is removed when its rebalance timeout ends. librdkafka's is never shorter than its session.
    fn may_miss_a_revocation(&self, at: Instant) -> bool {
        self.may_miss_a_response(at, rebalance(self.schedule.members).max(self.session()))
    }

    /// Whether a heartbeat may have timed out `delay` before `at`. With KIP-848, librdkafka waits for the response only
    /// for one heartbeat interval. While a dead broker is in the ISR, the coordinator's records take longer to commit.
    fn may_miss_a_response(&self, at: Instant, delay: Duration) -> bool {
        let is_the_cause = |exit: &Instant| (*exit + delay..*exit + delay + LONG_OUTAGE).contains(&at);
        (self.schedule.client, self.schedule.protocol) == (Library::ConfluentKafka, Protocol::Consumer)
            && self.history.broker_exits.iter().any(is_the_cause)
    }

    /// A cooperative member of librdkafka reports its partitions as lost if the metadata lacks their topic.
    fn may_see_the_topic_missing(&self, at: Instant) -> bool {
        let is_recent =
            |deletion: &Deletion| deletion.began <= at && deletion.ended.is_none_or(|ended| at <= ended + METADATA_AGE);
        (self.schedule.client, self.schedule.protocol) == (Library::ConfluentKafka, Protocol::Cooperative)
            && self.history.deletions.iter().any(is_recent)
    }

    /// A generation is stored only at SyncGroup. If the coordinator exits before that, a cooperative member of librdkafka
    /// still commits with the new generation, is refused, and reports its partitions as lost.
    fn may_use_a_lost_generation(&self, at: Instant) -> bool {
        let History { descriptions, processes, broker_exits, .. } = self.history;
        let interrupted_a_rebalance = |exit: &Instant| {
            let is_just_before = |time: Instant| (time..=time + Duration::from_secs(1)).contains(exit);
            // No description may have shown yet that a member has left.
            let mut members = processes.iter().filter(|process| process.role != Role::Producer);
            descriptions.iter().any(|description| !description.is_stable && is_just_before(description.at))
                || members.any(|member| member.ended.is_some_and(is_just_before))
        };
        let mut recent_exits = broker_exits.iter().filter(|exit| (**exit..**exit + LONG_OUTAGE).contains(&at));
        (self.schedule.client, self.schedule.protocol) == (Library::ConfluentKafka, Protocol::Cooperative)
            && recent_exits.any(interrupted_a_rebalance)
    }

    /// A record may be read again until a commit of a later offset has been acknowledged. A member that was removed and
    /// does not know it yet may read it later too: its removal is the failure.
    fn read_again(&self) -> Option<Failure> {
        let processes = self.history.processes.iter();
        let mut events: Vec<_> =
            processes.flat_map(|process| process.events.iter().map(move |(at, event)| (*at, process, event))).collect();
        events.sort_by_key(|(at, ..)| *at);
        let (mut seen, mut committed) = (BTreeSet::new(), BTreeMap::new());
        for (at, process, event) in events.into_iter().filter(|(at, ..)| !self.has_old_offsets(*at)) {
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
        let reads = self.history.reads().filter(|(at, _)| !self.has_old_offsets(*at));
        let read: BTreeSet<(i32, i64)> = reads.map(|(_, read)| (read.partition, read.offset)).collect();
        let is_skipped = |record: &&Read| {
            let mut from_there = read.range((record.partition, record.offset)..=(record.partition, i64::MAX));
            from_there.next().is_some_and(|(_, offset)| *offset > record.offset)
        };
        let record = stored.iter().find(is_skipped).filter(|_| self.history.deletions.is_empty())?;
        Some(Failure { kind: Kind::Lost, detail: format!("the group skipped {}@{}", record.partition, record.offset) })
    }

    /// After the topic was deleted, members may fetch and commit offsets of the old topic in the new one.
    fn has_old_offsets(&self, at: Instant) -> bool {
        self.history.deletions.first().is_some_and(|deletion| deletion.began <= at)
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

    fn total_deletions(&self) -> impl Iterator<Item = &Deletion> {
        self.history.deletions.iter().filter(|deletion| deletion.is_total)
    }

    fn session(&self) -> Duration {
        session(self.schedule.members)
    }
}

/// Whether the process ran during the deletion.
fn overlaps(deletion: &Deletion, process: &Process) -> bool {
    process.ended.is_none_or(|exited| deletion.began <= exited)
        && deletion.ended.is_none_or(|ended| ended >= process.started)
}

//! What clients are known to do wrong on any broker, and what a schedule itself makes them do.
//!
//! The judge reports no failure that has an excuse here. The excuses of [`workarounds`] apply during a run, which
//! restarts the client or expects less of it.

mod workarounds;

use std::time::{Duration, Instant};

use super::history::{Deletion, History, Process, Role};
use super::schedule::{Library, Producer, Protocol, Schedule, Step};
use super::timeouts::{LONG_OUTAGE, METADATA_AGE, rebalance, session};
pub(super) use workarounds::Restart;

/// The excuses of a schedule, given its history so far.
pub(super) struct Excuses<'a> {
    pub(super) schedule: &'a Schedule,
    pub(super) history: &'a History,
}

impl Excuses<'_> {
    /// Whether the process may have exited at `ended` with this error.
    pub(super) fn may_exit(&self, process: &Process, error: &str, ended: Instant) -> bool {
        let is_producer = process.role == Role::Producer;
        // A coordinator that has forgotten a transactional id refuses its producer.
        let is_forgotten = self.total_deletions().any(|deletion| overlaps(deletion, process));
        if is_producer && self.schedule.producer == Producer::Transactional && is_forgotten {
            return true;
        }
        // If its group is gone, a static member of librdkafka may rejoin and still commit with its old member id.
        if is_forgotten && error.contains("Static consumer fenced") {
            return true;
        }
        // With KIP-848, a heartbeat for a group that is gone is fatal, unless a new member has created the group again.
        let lacks_its_group = ["GroupIdNotFoundException", "group id does not exist"].iter().any(|e| error.contains(e));
        if is_forgotten && lacks_its_group {
            return true;
        }
        // KafkaJS does not retry EndTxn, for example at a coordinator that has moved.
        if self.schedule.client == Library::Kafkajs && error.contains("retriable error in EndTxn") {
            return true;
        }
        // Nor does it retry FindCoordinator if the request has failed at every broker.
        if error.contains("Failed to find group coordinator") && self.may_call_a_stopped_coordinator(ended) {
            return true;
        }
        // Closing a consumer of aiokafka raises this error while a failed fetch waits for its retry.
        if error.contains("asyncio.exceptions.CancelledError") && self.follows_a_broker_exit(ended) {
            return true;
        }
        error.contains("UnreleasedInstanceIdException") && self.may_replace_a_member_that_could_not_leave(process)
    }

    /// Whether the group may lack the process in two descriptions in a row, which were taken at these times.
    pub(super) fn may_be_removed(&self, process: &Process, first: Instant, second: Instant) -> bool {
        self.was_disrupted(second, LONG_OUTAGE)
            || self.may_call_a_stopped_coordinator(second)
            || self.may_miss_a_revocation(second)
            || self.may_leave_as_it_closes(process, first)
    }

    pub(super) fn may_lose_partitions(&self, process: &Process, at: Instant) -> bool {
        // franz-go gives up its partitions as soon as it cannot reach the coordinator, and stays a member.
        let outage = if self.schedule.client == Library::FranzGo { Duration::from_secs(1) } else { LONG_OUTAGE };
        self.was_disrupted(at, outage)
            || self.may_miss_its_new_epoch(at)
            || self.may_miss_a_revocation(at)
            || self.may_see_the_topic_missing(at)
            || self.may_use_a_lost_generation(at)
            || self.took_an_exit_for_a_missing_login(process, at)
    }

    /// After the topic was deleted, members may fetch and commit offsets of the old topic in the new one.
    pub(super) fn has_old_offsets(&self, at: Instant) -> bool {
        self.history.deletions.first().is_some_and(|deletion| deletion.began <= at)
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
    pub(super) fn saw_the_topic_shrink(&self, process: &Process) -> bool {
        self.schedule.client == Library::Kafkajs
            && process.error.as_ref().is_some_and(|error| error.contains("Cannot read properties of undefined"))
            && self.schedule.steps.iter().any(|step| matches!(step, Step::AddPartitions(_)))
            && self.history.deletions.iter().any(|deletion| overlaps(deletion, process))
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

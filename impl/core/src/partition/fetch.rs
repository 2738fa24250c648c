//! A leader's side of replication: followers' fetches, from arrival to response.

use bellwether_trace::{ErrorCode, Event, FetchResult, Rule};

use super::{IncomingFetch, Partition, ReplicaFetchResult};
use crate::{Effect, Effects, Millis};

impl Partition {
    /// Handles a follower's fetch: event `receive`. If the result is `Ok`, the shell must call [`Partition::respond`],
    /// immediately or when there is something to send. Any other result is the response itself. Earlier fetches from
    /// this follower are superseded.
    ///
    /// Checks in Kafka's order (Partition.fetchRecords, readFromLocalLog): leader epoch, leadership, broker epoch,
    /// divergence (KIP-595), offset. If a broker that is not a replica here fetches in the same leader epoch, its
    /// metadata is newer or older than this leader's: UNKNOWN_LEADER_EPOCH (`Partition.followerReplicaOrThrow`). A
    /// fetch that claims to come from this broker gets the same error, without an event.
    pub fn receive(&mut self, now: Millis, fetch: &IncomingFetch, fx: &mut Effects) -> FetchResult {
        if self.applied.is_some() && fetch.follower == self.node {
            return FetchResult::Error(ErrorCode::UnknownLeaderEpoch);
        }
        self.parked.retain(|parked| parked.follower != fetch.follower);
        let answer = self.check_fetch(fetch);
        // KAFKA-13141: a diverging fetch says nothing about how much of this log the follower has.
        let known = match answer {
            FetchResult::Ok => true,
            FetchResult::Diverging { .. } => !self.rules.on(Rule::FetchDivergingNoUpdate),
            FetchResult::Error(_) => false,
        };
        self.touch(now);
        if known && let Some(remote) = self.leading.as_mut().and_then(|l| l.remote_mut(fetch.follower)) {
            remote.fetched(now, fetch.fetch_offset, fetch.broker_epoch, self.log_end);
            if remote.log_start.replace(fetch.log_start) != Some(fetch.log_start) {
                fx.push(Effect::LowWatermarkMoved);
            }
        }
        if answer == FetchResult::Ok {
            self.parked.push(*fetch);
        }
        fx.trace(Event::Receive {
            tp: self.tp,
            follower: fetch.follower,
            leader_epoch: fetch.leader_epoch,
            fetch_offset: fetch.fetch_offset,
            last_fetched_epoch: fetch.last_fetched_epoch,
            broker_epoch: fetch.broker_epoch,
            answer,
        });
        answer
    }

    fn check_fetch(&self, fetch: &IncomingFetch) -> FetchResult {
        let error = FetchResult::Error;
        if self.applied.is_none() {
            return error(ErrorCode::NotLeaderOrFollower);
        }
        if !self.rules.holds(Rule::FetchLeaderEpoch, self.leader_epoch <= fetch.leader_epoch) {
            return error(ErrorCode::FencedLeaderEpoch);
        }
        if !self.rules.holds(Rule::FetchLeaderEpoch, self.leader_epoch >= fetch.leader_epoch) {
            return error(ErrorCode::UnknownLeaderEpoch);
        }
        if self.leading.is_none() {
            return error(ErrorCode::NotLeaderOrFollower);
        }
        if !self.replicas.contains(&fetch.follower) {
            return error(ErrorCode::UnknownLeaderEpoch);
        }
        // A fetch from before the follower's restart may report records that the crash has lost (KIP-903).
        let registered = self.brokers.get(&fetch.follower).map(|b| b.broker_epoch);
        if !self.rules.holds(Rule::FetchBrokerEpoch, registered.is_none_or(|epoch| fetch.broker_epoch >= epoch)) {
            return error(ErrorCode::NotLeaderOrFollower);
        }
        if self.rules.on(Rule::TruncateByEpoch) && fetch.last_fetched_epoch >= 0 {
            let Some((epoch, end)) = self.end_of_epoch(fetch.last_fetched_epoch) else {
                return error(ErrorCode::OffsetOutOfRange);
            };
            // An epoch has one leader, so two logs agree up to any offset at which they have the same epoch. They
            // diverge if this log lacks the follower's last epoch, or if that epoch ends here before the fetch offset.
            if epoch < fetch.last_fetched_epoch || end < fetch.fetch_offset {
                return FetchResult::Diverging { epoch, end };
            }
        }
        if !(self.log_start..=self.log_end).contains(&fetch.fetch_offset) {
            return error(ErrorCode::OffsetOutOfRange);
        }
        FetchResult::Ok
    }

    /// Responds to a valid fetch with the records up to `end` that were read for it: event `respond`. Leadership is
    /// checked again, since the fetch may have waited (DelayedFetch). `end` is the fetch offset if there is nothing to
    /// send.
    pub fn respond(&mut self, fetch: &IncomingFetch, end: i64, fx: &mut Effects) -> ReplicaFetchResult {
        let Some(place) = self.parked.iter().position(|parked| parked == fetch) else {
            return ReplicaFetchResult::Superseded;
        };
        let error = if self.leading.is_none() {
            ErrorCode::NotLeaderOrFollower
        } else if !self.rules.holds(Rule::FetchLeaderEpoch, self.leader_epoch == fetch.leader_epoch) {
            ErrorCode::FencedLeaderEpoch
        } else if fetch.fetch_offset > self.log_end {
            // Only the mutant without `fetch.leader-epoch` gets here: this log was truncated while the fetch waited.
            ErrorCode::OffsetOutOfRange
        } else if !(fetch.fetch_offset..=self.log_end).contains(&end) || fetch.fetch_offset < self.log_start {
            // The requested records were deleted in the meantime: the follower asks again, and gets the error.
            return ReplicaFetchResult::Superseded;
        } else {
            ErrorCode::None
        };
        self.parked.swap_remove(place);
        let ok = error == ErrorCode::None;
        fx.trace(Event::Respond {
            tp: self.tp,
            follower: fetch.follower,
            fetch_offset: fetch.fetch_offset,
            end: if ok { end } else { fetch.fetch_offset },
            high_watermark: if ok { self.high_watermark } else { -1 },
            error,
        });
        if ok {
            ReplicaFetchResult::Records { high_watermark: self.high_watermark }
        } else {
            ReplicaFetchResult::Error(error)
        }
    }

    /// Whether a waiting fetch must end immediately: the leadership that it was sent to is over, or the fetch has been
    /// superseded.
    pub fn is_over(&self, fetch: &IncomingFetch) -> bool {
        self.leading.is_none() || self.leader_epoch != fetch.leader_epoch || !self.parked.contains(fetch)
    }

    /// Whether a waiting fetch needs a response even without records: the high watermark is above the one that the
    /// follower knows, or the follower would join the ISR with its next fetch.
    pub fn has_update_for(&self, fetch: &IncomingFetch, known_high_watermark: i64) -> bool {
        self.high_watermark > known_high_watermark || self.would_join(fetch.follower)
    }

    /// Counts a follower as caught up for the time that its fetch has waited at the end of the log. The follower's last
    /// request arrived at `heard`, and waits until `deadline`. In a fetch session, an idle partition is not fetched
    /// again with each request, so the follower would otherwise seem to lag.
    pub fn waited(&mut self, fetch: &IncomingFetch, heard: Millis, deadline: Millis) {
        let at = self.leading.as_ref().map_or(heard, |leading| leading.now.min(deadline).max(heard));
        if !self.is_over(fetch)
            && let Some(remote) = self.leading.as_mut().and_then(|l| l.remote_mut(fetch.follower))
        {
            remote.caught_up = remote.caught_up.max(Some(at));
        }
    }
}

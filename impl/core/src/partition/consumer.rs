//! What consumers see: the log of a leader or follower, up to the high watermark (KIP-392). A consumer gets records
//! only if the log agrees with what it has already read (KIP-320).

use bellwether_trace::{Event, NodeId, Rule};
use bellwether_wire::ResponseError;

use super::Partition;
use super::role::Remote;
use crate::Effects;

/// A consumer's fetch of one partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ConsumerFetch {
    /// The consumer's leader epoch, -1 if unknown.
    pub leader_epoch: i32,
    /// Its position.
    pub offset: i64,
    /// The epoch of the last record that it has read, -1 if not given.
    pub last_fetched_epoch: i32,
    /// A follower may serve it too: true from Fetch 11 on, which names the consumer's rack
    /// (`FetchParams.fetchOnlyLeader`).
    pub any_replica: bool,
}

/// The outcome of a consumer's fetch before records are read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ConsumerFetchResult {
    /// Records from its position up to [`Partition::read_bound`]; none if the position is there or above.
    Records,
    /// The consumer has read records that are not in this log.
    Diverging {
        /// The largest epoch in this log that is at most the consumer's.
        epoch: i32,
        /// The end of that epoch.
        end: i64,
    },
}

impl Partition {
    /// The end of what consumers may see: this replica's own high watermark (`read.high-watermark`).
    pub fn read_bound(&self) -> i64 {
        if self.rules.on(Rule::ReadHighWatermark) { self.high_watermark } else { self.log_end }
    }

    /// Whether this replica serves the fetch. Checks in Kafka's order (Partition.fetchRecords, readRecords): the leader
    /// epoch (FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH), leadership (NOT_LEADER_OR_FOLLOWER), divergence if the
    /// consumer names its last epoch (Fetch 12), the offset (OFFSET_OUT_OF_RANGE outside the log). Unlike Kafka, a
    /// follower that has accepted no fetch response from the leader of this epoch returns NOT_LEADER_OR_FOLLOWER, because
    /// the leader may lack the end of the follower's log.
    pub fn check_consumer(&self, fetch: &ConsumerFetch) -> Result<ConsumerFetchResult, ResponseError> {
        self.check_role(fetch)?;
        if !self.is_in_step() {
            return Err(ResponseError::NotLeaderOrFollower);
        }
        self.check_position(fetch)
    }

    /// Whether this follower will serve the fetch once it has compared its log with the leader's. Until then the
    /// consumer should get no records, but no error either: KafkaJS would join its group again.
    pub fn serves_later(&self, fetch: &ConsumerFetch) -> bool {
        !self.is_in_step() && self.check_role(fetch).is_ok()
    }

    fn is_in_step(&self) -> bool {
        self.rules.holds(Rule::ReadFollowerInStep, self.leading.is_some() || self.in_step)
    }

    fn check_role(&self, fetch: &ConsumerFetch) -> Result<(), ResponseError> {
        if self.applied.is_none() {
            return Err(ResponseError::NotLeaderOrFollower);
        }
        let knows = fetch.leader_epoch >= 0;
        if !self.rules.holds(Rule::ReadLeaderEpoch, !knows || fetch.leader_epoch >= self.leader_epoch) {
            return Err(ResponseError::FencedLeaderEpoch);
        }
        if !self.rules.holds(Rule::ReadLeaderEpoch, fetch.leader_epoch <= self.leader_epoch) {
            return Err(ResponseError::UnknownLeaderEpoch);
        }
        if self.leading.is_none() && !fetch.any_replica {
            return Err(ResponseError::NotLeaderOrFollower);
        }
        Ok(())
    }

    fn check_position(&self, fetch: &ConsumerFetch) -> Result<ConsumerFetchResult, ResponseError> {
        if fetch.last_fetched_epoch >= 0 && self.rules.on(Rule::ConsumerValidatePosition) {
            let last = self.end_of_epoch(fetch.last_fetched_epoch);
            let (epoch, end) = last.ok_or(ResponseError::OffsetOutOfRange)?;
            // A log that is long enough is not sufficient. If it lacks the consumer's last epoch, it has other records
            // at those offsets.
            let same = self.rules.holds(Rule::ConsumerCommonEpoch, epoch == fetch.last_fetched_epoch);
            if !same || end < fetch.offset {
                return Ok(ConsumerFetchResult::Diverging { epoch, end });
            }
        }
        match (self.log_start..=self.log_end).contains(&fetch.offset) {
            true => Ok(ConsumerFetchResult::Records),
            false => Err(ResponseError::OffsetOutOfRange),
        }
    }

    /// Responds to a consumer's fetch with the records up to `end`: event `read`. Returns the high watermark to send
    /// with them.
    ///
    /// Errors are those of [`Partition::check_consumer`], and OFFSET_OUT_OF_RANGE if the logs diverge, or if `end` is
    /// below the consumer's position or beyond [`Partition::read_bound`].
    pub fn read(&mut self, fetch: &ConsumerFetch, end: i64, fx: &mut Effects) -> Result<i64, ResponseError> {
        let response = self.check_consumer(fetch)?;
        if response != ConsumerFetchResult::Records || !(fetch.offset..=self.read_bound()).contains(&end) {
            return Err(ResponseError::OffsetOutOfRange);
        }
        fx.trace(Event::Read {
            tp: self.tp,
            fetch_offset: fetch.offset,
            leader_epoch: fetch.leader_epoch,
            last_fetched_epoch: fetch.last_fetched_epoch,
            end,
            high_watermark: self.high_watermark,
        });
        Ok(self.high_watermark)
    }

    /// The follower that a consumer should read from instead, given the live brokers in the consumer's rack. `None` if
    /// the leader is in that rack. Only members of the ISR whose log has the consumer's position qualify; the one with
    /// the most records wins (ReplicaManager.findPreferredReadReplica, RackAwareReplicaSelector,
    /// ReplicaView.comparator).
    pub fn preferred_read_replica(&self, offset: i64, in_rack: &[NodeId]) -> Option<NodeId> {
        let leading = self.leading.as_ref()?;
        if in_rack.contains(&self.node) {
            return None;
        }
        let counts = |id: &NodeId| in_rack.contains(id) && self.isr.contains(id);
        let holds = |r: &&Remote| {
            r.log_start.is_some_and(|start| start <= offset) && r.log_end.is_some_and(|end| end >= offset)
        };
        let candidates = leading.remotes.iter().filter(|r| counts(&r.id)).filter(holds);
        candidates.max_by_key(|r| (r.log_end, r.caught_up, std::cmp::Reverse(r.id))).map(|r| r.id)
    }
}

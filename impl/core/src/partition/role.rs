//! Applying metadata: the leader, its epoch and the ISR.

use bellwether_state::{EpochCache, ProducerStates};
use bellwether_trace::{Event, NodeId, PartitionState, Rule};
use bellwether_wire::ResponseError;

use super::{Cleaning, Partition, VerificationGuards};
use crate::{Effect, Effects, Millis, PartitionDelta};

/// A leader's state.
#[derive(Clone, Debug)]
pub(super) struct LeaderState {
    /// The log end offset when this leader epoch began.
    pub epoch_start: i64,
    /// The other replicas.
    pub remotes: Vec<Remote>,
    /// The latest time passed to any step.
    pub now: Millis,
}

/// A follower, as its leader sees it (Kafka's `Replica`).
#[derive(Clone, Copy, Debug)]
pub(super) struct Remote {
    pub id: NodeId,
    /// The end of its log; unknown until it fetches in this leader epoch.
    pub log_end: Option<i64>,
    /// The start of its log, which is also unknown until that fetch.
    pub log_start: Option<i64>,
    /// The broker epoch of its last valid fetch.
    pub broker_epoch: Option<i64>,
    /// When it last had all of the leader's log, according to its fetches.
    pub caught_up: Option<Millis>,
    /// The time of its last valid fetch, and the leader's log end at that time.
    pub last_fetch: Option<(Millis, i64)>,
    /// The offset below which its log is clean, according to its last valid fetch.
    pub cleaned: i64,
}

impl Remote {
    fn new(id: NodeId, caught_up: Option<Millis>) -> Remote {
        Remote { id, log_end: None, log_start: None, broker_epoch: None, caught_up, last_fetch: None, cleaned: 0 }
    }

    /// Notes a valid fetch at `offset` (`Replica.updateFetchStateOrThrow`). A follower at the leader's log end is
    /// caught up now. One that has reached the log end as of its previous fetch was caught up at that time.
    pub fn fetched(&mut self, now: Millis, offset: i64, broker_epoch: i64, leader_end: i64) {
        if offset >= leader_end {
            self.caught_up = self.caught_up.max(Some(now));
        } else if let Some((when, end)) = self.last_fetch
            && offset >= end
        {
            self.caught_up = self.caught_up.max(Some(when));
        }
        self.last_fetch = Some((now, leader_end));
        self.log_end = Some(offset);
        self.broker_epoch = Some(broker_epoch);
    }

    /// Kafka's `ReplicaState.isCaughtUp`.
    pub fn is_caught_up(&self, now: Millis, leader_end: i64, lag: Millis) -> bool {
        self.log_end == Some(leader_end) || self.caught_up.is_some_and(|at| now.saturating_sub(at) <= lag)
    }
}

impl LeaderState {
    pub fn remote(&self, id: NodeId) -> Option<&Remote> {
        self.remotes.iter().find(|r| r.id == id)
    }

    pub fn remote_mut(&mut self, id: NodeId) -> Option<&mut Remote> {
        self.remotes.iter_mut().find(|r| r.id == id)
    }
}

impl Partition {
    /// Whether this replica leads, and has done so in every leader epoch from this one on.
    pub fn has_led_since(&self, epoch: i32) -> bool {
        self.leading.is_some() && (self.leads_since..=self.leader_epoch).contains(&epoch)
    }

    /// Applies metadata up to an offset in one step: event `apply`. Metadata that is not newer is ignored, without an
    /// event. Returns whether it was applied.
    ///
    /// A new leader epoch responds to all waiting requests with NOT_LEADER_OR_FOLLOWER, unless this replica has also
    /// led the epoch before. It forgets where the followers' logs ended, even if the leader stays the same
    /// (`leader.forgets-followers`; Kafka's `Partition.makeLeader` keeps them in that case).
    ///
    /// If the metadata assigns the partition to other brokers only, the log is deleted, and this is the last step, see
    /// [`Partition::is_removed`].
    pub fn apply(&mut self, now: Millis, delta: &PartitionDelta, fx: &mut Effects) -> bool {
        if self.applied.is_some_and(|applied| delta.metadata_offset <= applied) {
            return false;
        }
        self.applied = Some(delta.metadata_offset);
        let others = self.brokers != delta.brokers;
        self.brokers.clone_from(&delta.brokers);
        self.min_isr = delta.min_isr;
        let state = &delta.state;
        if self.replicas != state.replicas {
            self.replicas.clone_from(&state.replicas);
            self.assign_remotes();
        }
        self.removed = !self.replicas.contains(&self.node);
        // An AlterPartition response may have brought this partition epoch already, or a later one. The metadata must
        // not replace that ISR with an older one.
        let newer = state.partition_epoch > self.partition_epoch;
        let moved = newer && (self.leader != state.leader || self.leader_epoch != state.leader_epoch);
        // A reassignment starts a leader epoch under the same leader, whose log stays as it is.
        let leads_on = self.leading.is_some()
            && state.leader == Some(self.node)
            && Some(state.leader_epoch) == self.leader_epoch.checked_add(1);
        let mut epochs_changed = false;
        if newer {
            self.isr.clone_from(&state.isr);
            self.partition_epoch = state.partition_epoch;
        }
        // If the partition epoch has changed, the controller has either accepted the pending proposal or will refuse it.
        // Otherwise it may still accept it.
        let repeats_response =
            state.partition_epoch == self.partition_epoch && self.applied_epoch < self.partition_epoch;
        self.applied_epoch = state.partition_epoch;
        if newer || repeats_response && !self.rules.on(Rule::IsrKeepsProposal) {
            self.pending = None;
        }
        if self.removed {
            fx.push(Effect::Delete);
            (self.leader, self.leader_epoch) = (state.leader, state.leader_epoch);
            self.leading = None;
            (self.log_start, self.log_end, self.high_watermark) = (0, 0, 0);
            (self.epochs, self.producers) = (EpochCache::default(), ProducerStates::default());
            self.parked.clear();
            self.cleaning = Cleaning::default();
        } else if moved {
            epochs_changed = self.take_role(now, state, fx);
            if !leads_on {
                self.leads_since = state.leader_epoch;
            }
        }
        fx.trace(Event::Apply {
            tp: self.tp,
            metadata_offset: delta.metadata_offset,
            state: PartitionState {
                leader: self.leader,
                leader_epoch: self.leader_epoch,
                isr: self.isr.clone(),
                partition_epoch: self.partition_epoch,
                // A replica does not use these; the event reports the controller's decision.
                elr: state.elr.clone(),
                last_known_leader: state.last_known_leader,
                replicas: self.replicas.clone(),
                adding: state.adding.clone(),
                removing: state.removing.clone(),
            },
            log_end: self.log_end,
            high_watermark: self.high_watermark,
        });
        if epochs_changed {
            fx.push(Effect::WriteEpochs);
        }
        if moved || self.removed {
            if self.removed || !leads_on {
                // The next leader may or may not have these records. The producers retry there.
                for waiting in self.waiting.drain(..) {
                    fx.push(Effect::Produced { token: waiting.token, result: Err(ResponseError::NotLeaderOrFollower) });
                }
            }
            let follows = self.leader.filter(|leader| *leader != self.node && !self.removed);
            fx.push(Effect::Follow { leader: follows });
            // Responds to all parked fetches: the leadership that they were sent to is over.
            fx.push(Effect::LogGrew);
            fx.push(Effect::HighWatermarkMoved);
        }
        if moved || (others && self.leading.is_some()) {
            // Fenced brokers do not count for the low watermark.
            fx.push(Effect::LowWatermarkMoved);
        }
        true
    }

    /// Becomes the leader or a follower, as `state` says. Returns whether the epoch cache changed.
    fn take_role(&mut self, now: Millis, state: &PartitionState, fx: &mut Effects) -> bool {
        let new_epoch = self.leader_epoch != state.leader_epoch;
        // The same broker may lead again after an epoch that this replica has missed, and may have truncated in
        // between. So the logs are compared in every epoch. The mutant skips that, as Kafka did before KAFKA-7164.
        let compared = self.leader == state.leader && !self.rules.on(Rule::TruncateSameLeader);
        self.leader = state.leader;
        self.leader_epoch = state.leader_epoch;
        let before = self.leading.take();
        self.guards = VerificationGuards::default();
        self.in_step &= !new_epoch || compared;
        self.cleaning.begin_epoch((self.leader == Some(self.node)).then_some(self.log_end));
        if self.leader == Some(self.node) {
            // A re-elected leader forgets its followers' log ends: they may have followed another leader in between.
            let kept = before.filter(|_| !self.rules.on(Rule::LeaderForgetsFollowers));
            let mut leading = kept.unwrap_or_else(|| LeaderState { epoch_start: 0, remotes: Vec::new(), now });
            leading.epoch_start = self.log_end;
            leading.now = leading.now.max(now);
            self.leading = Some(leading);
            self.assign_remotes();
            if !self.rules.on(Rule::IdempotenceFollowerState) {
                self.producers = ProducerStates::default();
            }
            // An epoch without records has an entry too (KAFKA-7415).
            return self.epochs.assign(state.leader_epoch, self.log_end);
        }
        // A follower truncates only when the leader reports a divergence. The mutant truncates to its high watermark
        // here, as Kafka did before KIP-101, and so can lose committed records.
        if self.leader.is_some()
            && new_epoch
            && !self.rules.on(Rule::TruncateByEpoch)
            && self.high_watermark < self.log_end
        {
            return self.truncate(self.high_watermark, fx);
        }
        false
    }

    /// Gives the leader one entry for each other replica of the assignment. Existing entries keep their state.
    fn assign_remotes(&mut self) {
        let Some(leading) = &mut self.leading else { return };
        leading.remotes.retain(|r| self.replicas.contains(&r.id));
        for id in self.replicas.iter().copied().filter(|id| *id != self.node) {
            if leading.remote(id).is_none() {
                // A member of the ISR has replica.lag.time.max.ms from now to fetch.
                leading.remotes.push(Remote::new(id, self.isr.contains(&id).then_some(leading.now)));
            }
        }
    }

    /// Cuts the log and the state that depends on it. Returns whether the epoch cache changed.
    ///
    /// Below the log start there is nothing to cut: the log starts again at `to`, as after an unclean election
    /// (UnifiedLog.truncateTo).
    pub(super) fn truncate(&mut self, to: i64, fx: &mut Effects) -> bool {
        let to = to.clamp(0, self.log_end);
        if to < self.log_end {
            fx.push(Effect::Truncate { to });
            self.log_end = to;
            self.log_start = self.log_start.min(to);
            self.unreplicated.retain(|txn| txn.marker_offset < to);
            self.cleaning.truncate(to);
        }
        self.high_watermark = self.high_watermark.min(to);
        // Needed even if nothing is cut: the last epoch may have no records (LeaderEpochFileCache.truncateFromEnd).
        self.epochs.truncate_end(to)
    }
}

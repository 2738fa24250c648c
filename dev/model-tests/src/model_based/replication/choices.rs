//! Chooses the steps of a random walk.

use std::collections::BTreeMap;

use bellwether_env::sim::Rng;
use bellwether_model::replication::step::min_isr;
use bellwether_model::replication::{
    Acks, Action, Batch, BrokerId, BrokerSet, Config, EpochRuns, Log, State, advance, high_watermark_limit,
};
use bellwether_trace::{ErrorCode, NodeId};

use super::{Path, Plan};
use crate::model_based::walker::choose;

/// One in this many steps is a reassignment.
const REASSIGNS_ONE_IN: usize = 60;

/// One in this many steps is a rejected batch of an idempotent producer.
const REFUSES_ONE_IN: usize = 60;

impl Path {
    /// Takes a step in a random partition. The kind of step is chosen by its weight, and then one step of that kind.
    pub(super) fn random_step(&mut self) {
        let place = self.rng.index(self.partitions.len());
        if self.plan.operators && self.rng.index(REASSIGNS_ONE_IN) == 0 {
            return self.reassign(place);
        }
        if self.client_rng.index(REFUSES_ONE_IN) == 0 {
            self.reject_sequence_gap(place);
        }
        let mut by_kind: BTreeMap<&'static str, Vec<Action>> = BTreeMap::new();
        let state = &self.partitions[place].2;
        // Most candidates are refused, and leave this copy as it was.
        let mut copy = state.clone();
        for action in candidates(state, &self.config, &self.plan, &mut self.rng) {
            let unfit = self.splits_a_batch(place, &action) || self.overtakes(place, &action);
            if !unfit && self.try_step(&mut copy, place, &action) {
                copy.copy_from(state);
                by_kind.entry(action.name()).or_default().push(action);
            }
        }
        if let Some((_, actions)) = choose(&mut self.rng, Vec::from_iter(by_kind), |(name, _)| weight(name), Some) {
            let action = actions[self.rng.index(actions.len())];
            self.take(place, action);
        }
    }

    /// Reassigns a partition to randomly chosen replicas, or cancels its reassignment, if possible.
    fn reassign(&mut self, place: usize) {
        let nodes: Vec<NodeId> = (1..=self.plan.brokers).filter(|_| self.rng.index(3) > 0).collect();
        let target = Some(nodes).filter(|_| self.rng.index(4) > 0);
        // As in the oracle, a broker that was never a replica gets an index in the partition's model, but only if the
        // step is taken.
        let (_, names, state) = &self.partitions[place];
        let (mut names, mut state) = (names.clone(), state.clone());
        let wanted = target.as_deref().unwrap_or_default();
        let Ok(places) = self.nodes.assign(&mut names, &mut state, wanted) else { return };
        // A trace does not show that a broker is down until it restarts. So copy that fact from the broker's state in
        // the other partitions.
        for place in places {
            let node = names.node(place);
            let mut known = self.partitions.iter().filter_map(|(_, names, state)| state.broker(names.replica(node)?));
            if let Some(down) = known.find(|b| !b.alive) {
                let b = &mut state.brokers[usize::from(place)];
                (b.alive, b.clean) = (false, down.clean);
            }
        }
        let target = target.map(|nodes| names.among(&nodes).expect("each node has an index"));
        let leaders = std::iter::once(None).chain(state.ids().map(Some));
        let tries = leaders.map(|leader| Action::Reassign { target, leader });
        let possible = |a: &Action| advance(&mut state.clone(), a, &self.config).is_ok();
        if let Some(action) = tries.into_iter().find(possible) {
            (self.partitions[place].1, self.partitions[place].2) = (names, state);
            self.take(place, action);
        }
    }

    /// Whether a step would end inside a batch: brokers send, commit and show only whole batches.
    fn splits_a_batch(&self, place: usize, action: &Action) -> bool {
        let (b, offset) = match *action {
            Action::Duplicate { broker, end, .. } | Action::Read { broker, end } => (broker, end),
            Action::HighWatermark { broker, to } => (broker, to),
            Action::Respond { leader, end, .. } => (leader, end),
            _ => return false,
        };
        let log = &self.partitions[place].2.brokers[usize::from(b)].log;
        offset <= log.end() && !self.batches[place].end_at(log, offset)
    }

    /// Whether the core's state machines would never take this step, because they handle requests and checks in a fixed
    /// order.
    fn overtakes(&self, place: usize, action: &Action) -> bool {
        match *action {
            Action::Ack { broker, end, error } if self.plan.drivable && error != ErrorCode::RequestTimedOut => {
                self.partitions[place].2.brokers[usize::from(broker)].waiting.first() != Some(&end)
            }
            // The broker checks the size of the ISR before it looks for the batch.
            Action::Duplicate { broker, .. } if self.plan.drivable => {
                let state = &self.partitions[place].2;
                state.brokers[usize::from(broker)].isr.len() < min_isr(state, broker)
            }
            _ => false,
        }
    }

    pub(super) fn is_possible(&self, place: usize, action: &Action) -> bool {
        self.try_step(&mut self.partitions[place].2.clone(), place, action)
    }

    /// Takes a step in a copy of the partition's state, if it is possible.
    fn try_step(&self, copy: &mut State<EpochRuns>, place: usize, action: &Action) -> bool {
        let has_machine = !self.plan.drivable || self.has_machine(place, action);
        has_machine && advance(copy, action, &self.config).is_ok()
    }

    /// Whether the broker has a replica for this step: the model lets other brokers take steps without effect.
    fn has_machine(&self, place: usize, action: &Action) -> bool {
        let (_, names, state) = &self.partitions[place];
        // A spare broker gets its replica when it applies the assignment.
        let is_spare = |b: BrokerId| names.node(b) > self.plan.brokers - self.plan.spares;
        let gone = |b: BrokerId| state.view(b).map_or(is_spare(b), |v| !v.replicas.contains(b));
        match *action {
            Action::Apply { broker, index } => {
                let b = &state.brokers[usize::from(broker)];
                let stray = b.applied.is_none() && b.log.end() > 0;
                let given = state.metadata.get(index).is_some_and(|e| e.replicas.contains(broker));
                given || stray || state.is_assigned(broker)
            }
            Action::Receive { leader, .. } | Action::Respond { leader, .. } => !gone(leader),
            Action::Fetched { follower, .. } => !gone(follower),
            // A broker that leads nothing is fenced immediately.
            Action::ShutDown { broker, .. } => state.controller().leader == Some(broker),
            _ => true,
        }
    }
}

/// The relative frequency of each kind of step. Recovery is more frequent than faults.
fn weight(name: &str) -> usize {
    match name {
        "receive" | "respond" | "fetched" => 24,
        "fetch" => 16,
        "apply" | "restart" | "register" | "unfence" | "alter-partition" | "learn-isr" | "ack" => 12,
        "high-watermark" | "produce" | "propose-isr" => 8,
        "read" => 3,
        "fence" | "crash" | "stop" | "elect" | "reject" | "duplicate" | "shut-down" | "configure" => 1,
        _ => 0,
    }
}

/// Candidate steps, which may or may not be possible.
fn candidates(state: &State<EpochRuns>, config: &Config, plan: &Plan, rng: &mut Rng) -> Vec<Action> {
    let mut out = Vec::new();
    if plan.operators {
        let (min_isr, unclean) = (1 + rng.index(3) as u32, rng.index(4) == 0);
        out.push(Action::Configure { min_isr, unclean });
    }
    for broker in state.ids() {
        let b = &state.brokers[usize::from(broker)];
        for leader in std::iter::once(None).chain(state.ids().map(Some)) {
            out.extend([Action::Register { broker, leader, clean: b.clean }, Action::Fence { broker, leader }]);
            out.push(Action::AlterPartition { broker, leader });
            if plan.operators {
                out.push(Action::ShutDown { broker, leader });
            }
        }
        if plan.operators {
            out.push(Action::Elect { leader: broker, unclean: true });
        }
        out.extend([
            Action::Unfence { broker },
            Action::Elect { leader: broker, unclean: false },
            Action::Crash { broker, keep: b.log.end(), high_watermark: b.high_watermark },
            Action::Restart { broker },
            Action::Reject { broker },
            Action::LearnIsr { broker },
        ]);
        if plan.elr || state.controller().stopping.contains(broker) {
            out.push(Action::Stop { broker, high_watermark: b.high_watermark });
        }
        let first = b.applied.map_or(state.metadata.base, |a| a + 1);
        out.extend((first..=state.metadata.last_index()).map(|index| Action::Apply { broker, index }));
        let count = 1 + rng.index(5) as u32;
        let batch = Batch { producer: 0, first: state.used.records, count };
        out.extend([Acks::None, Acks::One, Acks::All].map(|acks| Action::Produce { broker, acks, batch }));
        if plan.steps > 0 && b.log.end() > 0 {
            for _ in 0..4 {
                let end = 1 + rng.index(b.log.end() as usize) as u32;
                out.push(Action::Duplicate { broker, batch: None, end });
            }
        }
        for error in [ErrorCode::None, ErrorCode::NotEnoughReplicasAfterAppend, ErrorCode::RequestTimedOut] {
            let often = error != ErrorCode::RequestTimedOut || rng.index(20) == 0;
            out.extend(b.waiting.iter().filter(|_| often).map(|end| Action::Ack { broker, end: *end, error }));
        }
        if state.leads(broker) {
            let limit = high_watermark_limit(state, broker, config);
            out.push(Action::HighWatermark { broker, to: limit });
            let all = BrokerSet::all(state.brokers.len());
            out.extend(all.minus(b.isr).iter().map(|m| Action::ProposeIsr { broker, isr: b.isr.with(m) }));
            if rng.index(6) == 0 {
                let others = b.isr.without(broker);
                out.extend(others.iter().map(|m| Action::ProposeIsr { broker, isr: b.isr.without(m) }));
            }
            for _ in 0..3 {
                out.push(Action::Read { broker, end: rng.index(b.high_watermark as usize + 1) as u32 });
            }
        }
        // The leader or a follower serves a read. This does not change the total frequency of reads.
        if state.ids().any(|b| state.leads(b)) {
            out.push(Action::Read { broker, end: b.high_watermark });
        }
        for other in state.ids() {
            let flying = b.fetch_to(other).is_some();
            if !flying || rng.index(20) == 0 {
                out.push(Action::Fetch { follower: broker, leader: other });
            }
            out.extend([
                Action::Receive { follower: other, leader: broker, nth: 0 },
                Action::Fetched { follower: broker, leader: other, nth: 0 },
            ]);
            if let Some(flight) = state.broker(other).and_then(|o| o.fetch_to(broker)) {
                let more = b.log.end().saturating_sub(flight.fetch_offset) as usize + 1;
                let ends: Vec<u32> = (0..3).map(|_| flight.fetch_offset + rng.index(more) as u32).collect();
                out.extend(ends.into_iter().chain([b.log.end().max(flight.fetch_offset)]).map(|end| Action::Respond {
                    follower: other,
                    leader: broker,
                    nth: 0,
                    end,
                }));
            }
        }
    }
    out
}

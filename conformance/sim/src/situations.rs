//! Finds the expected situations that the oracle's outcomes do not show, mostly because they span several events.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{Event, Line, NodeId, TopicPartition};

const DEPOSED_FETCH: &str = "an OffsetFetch at a deposed coordinator";
const EARLIER_COMMIT: &str = "a commit of several partitions in an earlier member epoch";
const DEPOSED_TRANSACTION: &str = "a request to a deposed transaction coordinator";
const BUMP: &str = "a producer that bumped its epoch";
const FENCED_WRITE: &str = "a write of share state by a leader that its successor had fenced";

/// The situations that a large batch with groups must contain.
pub(crate) const OF_GROUPS: [&str; 2] = [DEPOSED_FETCH, EARLIER_COMMIT];
/// The situations that a large batch with transactions must contain.
pub(crate) const OF_TRANSACTIONS: [&str; 2] = [DEPOSED_TRANSACTION, BUMP];
/// The situations that a large batch with a share group must contain.
pub(crate) const OF_SHARES: [&str; 1] = [FENCED_WRITE];

/// For each partition, the leader epoch in which each node has last loaded it as a coordinator.
#[derive(Default)]
struct Coordinators(BTreeMap<TopicPartition, BTreeMap<NodeId, i32>>);

impl Coordinators {
    fn load(&mut self, tp: TopicPartition, node: NodeId, leader_epoch: i32) {
        self.0.entry(tp).or_default().insert(node, leader_epoch);
    }

    /// Whether the coordinator that takes this step has a successor.
    fn is_deposed(&self, line: &Line) -> bool {
        let epochs = line.event.partition().and_then(|tp| self.0.get(&tp));
        epochs.is_some_and(|epochs| epochs.get(&line.n) < epochs.values().max())
    }
}

/// The situations in a trace.
pub(crate) fn find(lines: &[Line]) -> BTreeSet<&'static str> {
    let mut coordinators = Coordinators::default();
    let mut member_epochs = BTreeMap::new();
    // The leader epochs of share state: as each leader has loaded it, and as the coordinator has stored it.
    let (mut loaded_epochs, mut stored_epochs) = (BTreeMap::new(), BTreeMap::new());
    let mut found = BTreeSet::new();
    for line in lines {
        match &line.event {
            Event::GroupLoad(load) => coordinators.load(load.tp, line.n, load.leader_epoch),
            Event::TxnLoad(load) => coordinators.load(load.tp, line.n, load.leader_epoch),
            Event::GroupHeartbeat(beat) => {
                member_epochs.extend(beat.state.as_ref().map(|state| ((line.n, &beat.member), state.epoch)));
            }
            Event::OffsetCommit(commit) if commit.offsets.len() > 1 => {
                let is_earlier = member_epochs.get(&(line.n, &commit.member)).is_some_and(|now| commit.epoch < *now);
                found.extend(is_earlier.then_some(EARLIER_COMMIT));
            }
            Event::OffsetFetch(_) if coordinators.is_deposed(line) => _ = found.insert(DEPOSED_FETCH),
            Event::TxnInit(_) | Event::TxnAdd(_) | Event::TxnVerify(_) | Event::TxnEnd(_)
                if coordinators.is_deposed(line) =>
            {
                found.insert(DEPOSED_TRANSACTION);
            }
            Event::TxnInit(init) if init.producer.is_some() => _ = found.insert(BUMP),
            Event::ShareLoad(load) => _ = loaded_epochs.insert((line.n, &load.group, load.tp), load.state.leader_epoch),
            Event::ShareStore(store) => {
                stored_epochs.extend(store.state.as_ref().map(|state| ((&store.group, store.of), state.leader_epoch)));
            }
            Event::ShareStep(step) if step.write.is_some() => {
                let loaded = loaded_epochs.get(&(line.n, &step.group, step.tp));
                let is_fenced = loaded < stored_epochs.get(&(&step.group, step.tp));
                found.extend(is_fenced.then_some(FENCED_WRITE));
            }
            _ => {}
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use bellwether_broker::Rules;
    use bellwether_trace::ShareStore;

    use super::*;
    use crate::{Simulation, USUAL_MS, run};

    #[test]
    fn a_write_of_share_state_is_fenced_only_once_a_successor_has_read_the_state() {
        let mut traces = (1..=40).map(|seed| run(&Simulation::of_shares(seed, USUAL_MS), Rules::all()).trace.lines);
        let mut lines = traces.find(|lines| find(lines).contains(FENCED_WRITE)).expect("no leader was fenced");

        let is_of_successor = |store: &ShareStore| store.state.as_ref().is_some_and(|state| state.leader_epoch > 0);
        lines.retain(|line| !matches!(&line.event, Event::ShareStore(store) if is_of_successor(store)));
        assert!(!find(&lines).contains(FENCED_WRITE));
    }
}

//! Finds the expected situations that the oracle's outcomes do not show, mostly because they span several events.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{Event, Line, NodeId, TopicPartition};

const DEPOSED_FETCH: &str = "an OffsetFetch at a deposed coordinator";
const EARLIER_COMMIT: &str = "a commit of several partitions in an earlier member epoch";
const DEPOSED_TRANSACTION: &str = "a request to a deposed transaction coordinator";
const BUMP: &str = "a producer that bumped its epoch";

/// The situations that a large batch with groups must contain.
pub(crate) const OF_GROUPS: [&str; 2] = [DEPOSED_FETCH, EARLIER_COMMIT];
/// The situations that a large batch with transactions must contain.
pub(crate) const OF_TRANSACTIONS: [&str; 2] = [DEPOSED_TRANSACTION, BUMP];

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
            _ => {}
        }
    }
    found
}

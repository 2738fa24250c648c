//! What runs after some steps of a schedule, and so which steps are possible next.

use std::collections::BTreeSet;

use bellwether_trace::NodeId;

use super::schedule::{Cluster, End, Membership, Producer, Protocol, Schedule, Step};

/// The topic's partitions at the start.
pub(super) const PARTITIONS: i32 = 3;
/// The members that run at the start.
pub(super) const FIRST_MEMBERS: [i32; 2] = [1, 2];
/// Members have the numbers from 1 to this.
pub(super) const MOST_MEMBERS: i32 = 3;

#[derive(Clone, Debug)]
pub(super) struct State {
    pub(super) nodes: NodeId,
    /// At most one broker is down, so the controllers keep their majority and each partition has a replica.
    pub(super) down: Option<NodeId>,
    /// The members that run. There is always one.
    pub(super) members: BTreeSet<i32>,
    /// The members that have run, and do not run now.
    pub(super) away: BTreeSet<i32>,
    pub(super) partitions: i32,
    is_in_memory: bool,
    has_transactions: bool,
    /// With KIP-848, a static member that was killed cannot come back before its session ends.
    can_kill_members: bool,
}

impl State {
    /// The state before the first step.
    pub(super) fn new(schedule: &Schedule) -> State {
        State {
            nodes: schedule.cluster.nodes(),
            down: None,
            members: FIRST_MEMBERS.into(),
            away: BTreeSet::new(),
            partitions: PARTITIONS,
            is_in_memory: schedule.cluster == Cluster::OneNodeInMemory,
            has_transactions: schedule.producer == Producer::Transactional,
            can_kill_members: schedule.members == Membership::Dynamic || schedule.protocol != Protocol::Consumer,
        }
    }

    /// Takes the step if it is possible, and returns whether it was.
    pub(super) fn take(&mut self, step: &Step) -> bool {
        if !self.allows(step) {
            return false;
        }
        match *step {
            Step::StartMember(member) => {
                self.members.insert(member);
                self.away.remove(&member);
            }
            Step::EndMember(_, member) => {
                self.members.remove(&member);
                self.away.insert(member);
            }
            Step::StartBroker(_) => self.down = None,
            Step::EndBroker(_, node) => self.down = Some(node),
            Step::AddPartitions(count) => self.partitions += count,
            _ => {}
        }
        true
    }

    fn allows(&self, step: &Step) -> bool {
        let is_node = |node: &NodeId| (1..=self.nodes).contains(node);
        let has_replicas = |partition: &i32| self.nodes > 1 && (0..self.partitions).contains(partition);
        match step {
            Step::StartBroker(node) => self.down == Some(*node),
            _ if self.nodes == 1 && self.down.is_some() => false,
            Step::EndBroker(_, node) => self.down.is_none() && is_node(node),
            Step::StartMember(member) => (1..=MOST_MEMBERS).contains(member) && !self.members.contains(member),
            Step::EndMember(End::Kill, _) if !self.can_kill_members => false,
            Step::EndMember(_, member) => self.members.contains(member) && self.members.len() > 1,
            Step::Reset => self.is_in_memory,
            Step::AbortTransaction => self.has_transactions,
            Step::MoveGroupCoordinator => self.nodes > 1,
            Step::MoveTransactionCoordinator => self.nodes > 1 && self.has_transactions,
            Step::MoveLeader(partition) => has_replicas(partition),
            Step::Reassign(partition, replicas) => {
                let distinct: BTreeSet<&NodeId> = replicas.iter().filter(|node| is_node(node)).collect();
                has_replicas(partition) && replicas.len() > 1 && distinct.len() == replicas.len()
            }
            Step::AddPartitions(count) => (1..=10).contains(count),
            Step::Write | Step::WaitForGroup | Step::WriteTooLarge | Step::RestartProducer(_) | Step::RecreateTopic => {
                true
            }
        }
    }

    /// The steps that end every schedule: what is down comes back, and the group reads new records.
    pub(super) fn last_steps(&self, members: Membership) -> Vec<Step> {
        let mut steps = Vec::from_iter(self.down.map(Step::StartBroker));
        if members == Membership::Static {
            steps.extend(self.away.iter().copied().map(Step::StartMember));
        }
        steps.push(Step::WaitForGroup);
        steps
    }
}

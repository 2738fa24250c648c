//! Maps the names in a trace (nodes, broker epochs, metadata offsets) to those in the model (replicas, incarnations,
//! entries).

use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;

use bellwether_model::replication::{BrokerId, BrokerSet, Log, MAX_BROKERS, MetaEntry, Start, State};
use bellwether_trace::{Event, NodeId, PartitionState, TopicId, TopicPartition};

use super::format_1::Format1;

/// What the trace has said about nodes and the metadata log, shared by all partitions.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Nodes {
    nodes: BTreeMap<NodeId, Node>,
    /// The node that acts as controller, without a quorum.
    controller: Option<NodeId>,
    /// With a quorum, the offset after the last committed record.
    pub(super) committed: Option<i64>,
    /// Whether the nodes are Apache Kafka's. Their trace has neither the quorum's events nor every metadata record.
    pub(super) are_kafka: bool,
    /// The allowances for the event that is being checked.
    pub(super) format_1: Format1,
    /// The last metadata offset known from events.
    last_offset: Option<i64>,
    /// The last `create`, while more partitions of its batch may follow.
    creating: Option<TopicPartition>,
    /// Number of partitions of each topic.
    topics: BTreeMap<TopicId, i32>,
    /// Deleted topics.
    deleted: BTreeSet<TopicId>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Node {
    /// The broker epoch of each incarnation, -1 until it registers.
    epochs: Vec<i64>,
    /// Whether the node's last stop was clean and it has not registered since. Before that stop it must have been
    /// registered, or have had a proof already.
    clean: bool,
    /// Whether an earlier process could prove a clean stop, and no process has registered since. The earlier process's
    /// registration may still arrive.
    was_clean: bool,
    /// Whether the current process has been registered more than once. A late duplicate of its request may have given
    /// it a broker epoch that it does not know.
    repeated: bool,
    /// Whether the current process has registered with a proof of a clean stop, and has not been unfenced. If it has
    /// missed the response and stops, it keeps that proof.
    may_keep_proof: bool,
    /// Whether `repeated` or `may_keep_proof` was true before the last start. The clean shutdown file may then name an
    /// outdated broker epoch, which proves nothing.
    may_be_outdated: bool,
    unfenced: bool,
    /// Whether it is in controlled shutdown.
    stopping: bool,
}

impl Nodes {
    /// Whether this topic was deleted.
    pub(crate) fn is_deleted(&self, topic: TopicId) -> bool {
        self.deleted.contains(&topic)
    }

    /// Handles the start of a node.
    pub fn started(&mut self, node: NodeId, clean: bool) {
        let node = self.nodes.entry(node).or_default();
        node.was_clean = (node.clean || node.was_clean) && node.epochs.last().is_some_and(|e| *e < 0);
        // The first start may follow a stop from before the trace.
        node.clean = clean && (node.clean || node.epochs.last().is_none_or(|e| *e >= 0));
        let is_inherited = node.may_be_outdated && node.epochs.last().is_some_and(|e| *e < 0);
        node.may_be_outdated = is_inherited | take(&mut node.repeated) | take(&mut node.may_keep_proof);
        node.epochs.push(-1);
    }

    /// Whether a node can prove that its last stop was clean.
    pub(crate) fn clean(&self, node: NodeId) -> bool {
        self.nodes.get(&node).is_some_and(|n| n.clean)
    }

    /// Whether an earlier process could prove a clean stop, and its registration may still arrive.
    pub(crate) fn was_clean(&self, node: NodeId) -> bool {
        self.nodes.get(&node).is_some_and(|n| n.was_clean)
    }

    /// Whether the controller may refuse a node's proof of a clean stop, because the proof may name an outdated broker
    /// epoch.
    pub(crate) fn may_prove_nothing(&self, node: NodeId) -> bool {
        self.nodes.get(&node).is_some_and(|n| n.may_be_outdated)
    }

    /// Whether heartbeats from an earlier process of this node still count, because the current one has not registered.
    pub(crate) fn beats_on(&self, node: NodeId) -> bool {
        (1..self.incarnation(node)).contains(&self.registered(node))
    }

    /// Number of starts of a node, plus registrations repeated without a start.
    pub fn incarnation(&self, node: NodeId) -> u16 {
        self.nodes.get(&node).map_or(0, |n| u16::try_from(n.epochs.len()).unwrap_or(u16::MAX))
    }

    /// The broker epoch of a node's incarnation, or -1 if it has not registered.
    pub fn broker_epoch(&self, node: NodeId, incarnation: u16) -> i64 {
        let at = usize::from(incarnation).checked_sub(1);
        at.and_then(|at| self.nodes.get(&node)?.epochs.get(at).copied()).unwrap_or(-1)
    }

    /// The incarnation with this broker epoch, if it is a later registration of a process that had already registered.
    pub(crate) fn repeated_registration(&self, node: NodeId, broker_epoch: i64) -> Option<u16> {
        let node = self.nodes.get(&node).filter(|node| node.repeated && broker_epoch >= 0)?;
        let at = node.epochs.iter().rposition(|epoch| *epoch == broker_epoch)?;
        u16::try_from(at + 1).ok()
    }

    /// The last incarnation registered with the controller, or 0 if there is none.
    fn registered(&self, node: NodeId) -> u16 {
        let epochs = self.nodes.get(&node).map_or(&[][..], |n| &n.epochs);
        epochs.iter().rposition(|e| *e >= 0).map_or(0, |at| u16::try_from(at + 1).unwrap_or(u16::MAX))
    }

    /// The last metadata offset known from events, or -1 if there is none.
    pub fn metadata_end(&self) -> i64 {
        self.last_offset.unwrap_or(-1)
    }

    /// Checks that a broker can have applied the metadata log up to this offset.
    pub(crate) fn check_applied(&self, offset: i64) -> Result<(), String> {
        if offset > self.metadata_end() && !self.are_kafka && self.committed.is_none_or(|committed| offset >= committed)
        {
            return Err(format!("the metadata log ends at {}", self.metadata_end()));
        }
        Ok(())
    }

    /// Applies an event of the controller: checks that only one node acts as controller, adds its records to the
    /// metadata log, and updates the broker's state.
    pub fn decided(&mut self, node: NodeId, event: &Event) -> Result<(), String> {
        match self.controller {
            // The quorum's oracle knows who may decide. For Kafka, the first pass has left out a deposed controller.
            _ if self.committed.is_some() || self.are_kafka => {}
            Some(controller) if controller != node => return Err(format!("node {controller} is the controller")),
            _ => self.controller = Some(node),
        }
        let creating = self.creating.take();
        match event {
            Event::Create { tp, metadata_offset, .. } => {
                self.creating = Some(*tp);
                check(!self.deleted.contains(&tp.topic), || "the topic was deleted".into())?;
                let partitions = self.topics.entry(tp.topic).or_default();
                check(tp.partition == *partitions, || format!("the next partition of the topic is {partitions}"))?;
                *partitions += 1;
                let is_same_batch = creating.is_some() && self.last_offset == Some(*metadata_offset);
                if is_same_batch { Ok(()) } else { self.append(*metadata_offset) }
            }
            Event::DeleteTopic { topic, metadata_offset } => {
                check(self.topics.remove(topic).is_some(), || "the topic does not exist".into())?;
                self.deleted.insert(*topic);
                self.append(*metadata_offset)
            }
            Event::Register { broker, broker_epoch, metadata_offset, .. } => {
                let earliest = self.metadata_end().saturating_add(1);
                self.append(*metadata_offset)?;
                check((earliest..=*metadata_offset).contains(broker_epoch), || {
                    format!("the broker epoch must be one of this step's offsets, {earliest} to {metadata_offset}")
                })?;
                let node = self.nodes.entry(*broker).or_default();
                node.unfenced = false;
                node.stopping = false;
                node.may_keep_proof |= take(&mut node.clean);
                let last = node.epochs.last_mut().ok_or("the broker has never started")?;
                if *last < 0 {
                    *last = *broker_epoch;
                } else {
                    // A process may register again, if the controller has forgotten it.
                    node.epochs.push(*broker_epoch);
                    node.repeated = true;
                }
                Ok(())
            }
            Event::Fence { broker, metadata_offset, .. } | Event::Unfence { broker, metadata_offset, .. } => {
                self.append(*metadata_offset)?;
                let unfence = matches!(event, Event::Unfence { .. });
                let node = self.nodes.get_mut(broker).filter(|n| n.epochs.iter().any(|e| *e >= 0));
                let node = node.ok_or("the broker has never registered")?;
                check(node.unfenced != unfence, || {
                    format!("the broker is already {}fenced", if unfence { "un" } else { "" })
                })?;
                node.unfenced = unfence;
                node.may_keep_proof &= !unfence;
                Ok(())
            }
            Event::Unregister { broker, metadata_offset } => {
                self.append(*metadata_offset)?;
                let node = self.nodes.get(broker).filter(|n| n.epochs.iter().any(|e| *e >= 0));
                check(!node.ok_or("the broker has never registered")?.unfenced, || "the broker is not fenced".into())
            }
            Event::ShutDown { broker, metadata_offset, .. } => {
                self.append(*metadata_offset)?;
                let node = self.nodes.get_mut(broker).filter(|n| n.unfenced);
                let node = node.ok_or("the broker is not unfenced")?;
                check(!node.stopping, || "the broker is already shutting down".into())?;
                node.stopping = true;
                Ok(())
            }
            Event::Configure { topic, metadata_offset, .. } => {
                check(self.topics.contains_key(topic), || "the topic does not exist".into())?;
                // One of Kafka's records can configure all topics, and clear the ELRs of all their partitions.
                let is_same_record = self.are_kafka && *metadata_offset == self.metadata_end();
                if is_same_record { Ok(()) } else { self.append(*metadata_offset) }
            }
            Event::BumpEpoch(bump) => self.append(bump.metadata_offset),
            Event::Elect { metadata_offset, .. }
            | Event::Reassign { metadata_offset, .. }
            | Event::SwitchElr { metadata_offset, .. } => self.append(*metadata_offset),
            Event::AlterPartition { metadata_offset: Some(offset), .. } => self.append(*offset),
            _ => Ok(()),
        }
    }

    /// Adds a step's records to the metadata log. How many it takes is up to the controller.
    fn append(&mut self, last: i64) -> Result<(), String> {
        let end = self.metadata_end();
        check(last > end, || format!("the metadata log has already reached offset {end}"))?;
        self.last_offset = Some(last);
        Ok(())
    }

    /// The replicas of a newly created partition, and its first metadata entry.
    pub fn create(
        &self,
        state: &PartitionState,
        min_isr: u32,
        unclean: bool,
    ) -> Result<(Names, MetaEntry, Vec<Start>), String> {
        let replicas = &state.replicas;
        let names = Names { replicas: replicas.clone(), created: replicas.clone(), offsets: vec![self.metadata_end()] };
        check(!replicas.is_empty() && replicas.len() <= MAX_BROKERS, || {
            format!("the model supports 1 to {MAX_BROKERS} replicas")
        })?;
        let twice = replicas.iter().enumerate().any(|(i, r)| replicas.iter().skip(i + 1).any(|other| other == r));
        check(!twice, || "a broker can only have one replica".into())?;
        let node = |r: &NodeId| self.nodes.get(r).cloned().unwrap_or_default();
        let active = |r: &NodeId| node(r).unfenced && !node(r).stopping;
        let mut isr: Vec<NodeId> = replicas.iter().copied().filter(active).collect();
        let first = isr.first().copied();
        isr.sort_unstable();
        check(isr == state.isr, || format!("the ISR must be the active replicas, {isr:?}"))?;
        check(first == state.leader, || format!("the leader must be the first active replica, {first:?}"))?;
        check(state.partition_epoch == 0, || "the partition epoch must start at 0".into())?;
        // deviation[trace.first-leader-epoch]
        check(state.leader_epoch >= 0, || "the leader epoch must not be negative".into())?;
        check(state.elr.is_empty() && state.last_known_leader.is_none(), || {
            "a new partition has no ELR and no last known leader".into()
        })?;
        check(state.adding.is_empty() && state.removing.is_empty(), || "a new partition has no reassignment".into())?;
        let those = |of: &dyn Fn(&Node) -> bool| -> BrokerSet {
            names.replicas.iter().filter(|r| of(&node(r))).filter_map(|r| names.replica(*r)).collect()
        };
        let mut incarnations = [0; MAX_BROKERS];
        for (slot, r) in incarnations.iter_mut().zip(replicas) {
            *slot = self.registered(*r);
        }
        let entry = MetaEntry {
            leader: state.leader.and_then(|l| names.replica(l)),
            leader_epoch: state.leader_epoch.unsigned_abs(),
            isr: names.set(&state.isr).unwrap_or_default(),
            elr: BrokerSet::default(),
            last_known_leader: None,
            partition_epoch: 0,
            replicas: BrokerSet::all(replicas.len()),
            adding: BrokerSet::default(),
            removing: BrokerSet::default(),
            min_isr,
            unclean,
            fenced: those(&|n| !n.unfenced),
            stopping: those(&|n| n.stopping),
            incarnations,
        };
        Ok((names, entry, replicas.iter().map(|r| self.start(*r)).collect()))
    }

    fn start(&self, node: NodeId) -> Start {
        let incarnation = self.incarnation(node);
        Start { alive: incarnation > 0, incarnation, clean: self.clean(node) }
    }

    /// Gives a slot in the model's state to each of these nodes that has none, and returns the new slots. From here on
    /// the partition gets those nodes' events. If all slots are taken, a new node reuses the slot of a former replica
    /// that has no state left.
    pub fn assign<L: Log>(
        &self,
        names: &mut Names,
        state: &mut State<L>,
        nodes: &[NodeId],
    ) -> Result<Vec<BrokerId>, String> {
        let mut places = Vec::new();
        for node in nodes {
            if names.replica(*node).is_some() {
                continue;
            }
            let known = self.nodes.get(node).filter(|_| self.registered(*node) > 0);
            let known = known.ok_or_else(|| format!("broker {node} has never registered"))?;
            let mut at = names.replicas.len();
            state.join(self.start(*node));
            if at == MAX_BROKERS {
                let newcomer = state.brokers.pop();
                let free = free_places(state).filter(|b| !nodes.contains(&names.node(*b)));
                let first = free.min_by_key(|b| state.broker(*b).and_then(|r| r.applied));
                at = first.ok_or_else(|| format!("the model has at most {MAX_BROKERS} replicas at a time"))?.into();
                newcomer.into_iter().for_each(|newcomer| state.brokers[at] = newcomer);
                names.replicas.remove(at);
            }
            names.replicas.insert(at, *node);
            let b = BrokerId::try_from(at).map_err(|_| "too many replicas")?;
            // Drop fetches that still wait for a response from the previous broker.
            state.brokers.iter_mut().for_each(|other| other.fetches.retain(|f| f.leader != b));
            for entry in &mut state.metadata.entries {
                (entry.fenced, entry.stopping) = (entry.fenced.without(b), entry.stopping.without(b));
                entry.incarnations[at] = 0;
            }
            if let Some(now) = state.metadata.entries.last_mut() {
                now.incarnations[at] = self.registered(*node);
                now.fenced = if known.unfenced { now.fenced } else { now.fenced.with(b) };
                now.stopping = if known.stopping { now.stopping.with(b) } else { now.stopping };
            }
            places.push(b);
        }
        Ok(places)
    }
}

/// The slots of former replicas that have no state left.
fn free_places<L: Log>(state: &State<L>) -> impl Iterator<Item = BrokerId> {
    let counts = |b: BrokerId, e: &MetaEntry| e.replicas.contains(b) || e.last_known_leader == Some(b);
    let assigned = move |b: BrokerId| state.metadata.entries.iter().any(|e| counts(b, e));
    let empty = |b: BrokerId| state.broker(b).is_some_and(|r| r.alive && r.log.end() == 0);
    state.ids().filter(move |b| empty(*b) && !assigned(*b))
}

/// The names used by one partition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Names {
    /// The node of each current or former replica.
    pub replicas: Vec<NodeId>,
    /// The original assignment.
    created: Vec<NodeId>,
    /// The metadata offset of each entry, that is, of the last record of its batch.
    pub offsets: Vec<i64>,
}

impl Names {
    /// The replica on a node.
    pub fn replica(&self, node: NodeId) -> Option<BrokerId> {
        self.replicas.iter().position(|r| *r == node).and_then(|at| BrokerId::try_from(at).ok())
    }

    /// The node of a replica, or -1 if there is none.
    pub fn node(&self, replica: BrokerId) -> NodeId {
        self.replicas.get(usize::from(replica)).copied().unwrap_or(-1)
    }

    /// The original assignment.
    pub(crate) fn created(&self) -> &[NodeId] {
        &self.created
    }

    /// The replicas on these nodes, which may be listed in any order. None if a node has no replica or is listed twice.
    pub fn among(&self, nodes: &[NodeId]) -> Option<BrokerSet> {
        let mut ascending = nodes.to_vec();
        ascending.sort_unstable();
        self.set(&ascending)
    }

    /// The replicas on these nodes, which must be ascending. None if a node has no replica or is listed twice.
    pub fn set(&self, nodes: &[NodeId]) -> Option<BrokerSet> {
        let set: Option<BrokerSet> = nodes.iter().map(|n| self.replica(*n)).collect();
        set.filter(|_| nodes.windows(2).all(|w| w[0] < w[1]))
    }

    /// The nodes of these replicas, ascending.
    pub fn nodes(&self, replicas: BrokerSet) -> Vec<NodeId> {
        let mut nodes: Vec<NodeId> = replicas.iter().map(|b| self.node(b)).collect();
        nodes.sort_unstable();
        nodes
    }

    /// The last metadata entry at or below an offset.
    pub fn index(&self, offset: i64) -> Option<u32> {
        self.offsets.partition_point(|o| *o <= offset).checked_sub(1).and_then(|at| u32::try_from(at).ok())
    }

    /// The metadata offset of an entry, or -1 if there is none.
    pub fn offset(&self, index: u32) -> i64 {
        self.offsets.get(index as usize).copied().unwrap_or(-1)
    }
}

fn check(condition: bool, why: impl FnOnce() -> String) -> Result<(), String> {
    if condition { Ok(()) } else { Err(why()) }
}

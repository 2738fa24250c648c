//! Checks the events of replication. What concerns a node or a topic as a whole is checked here, and the oracle of each
//! affected partition then checks its part.

use std::collections::BTreeSet;

use bellwether_model::replication::{Log, Rules, guards};
use bellwether_trace::{Change, Event, Line, NodeId, RecoveredLog, TopicId, TopicPartition};

use super::coverage::Seen;
use super::groups::{Coordinators, OFFSETS_TOPIC};
use super::partition::PartitionOracle;
use super::projection::Projections;
use super::transactions::STATE_TOPIC;
use super::{Oracle, Rejection, unchecked};

/// The partitions whose oracles must see an event, or why the event is wrong as a whole.
type Affected = Result<Vec<TopicPartition>, Rejection>;

impl Oracle {
    /// Checks the next event of a replica, a broker or the active controller.
    pub(super) fn step_replication(&mut self, file: usize, line: &Line) -> Result<(), Rejection> {
        let (node, event) = (line.n, &line.event);
        let mut seen = Seen { mutant: self.rules != Rules::ALL || self.nodes.are_kafka, ..Seen::default() };
        let about = match event {
            // The `start` of the broker's `launch` has the recovered logs.
            Event::End { .. } | Event::Recover(_) => return Ok(()),
            Event::Launch(_) => return Err(Rejection::whole("no `recover` follows, so the broker's logs are unknown")),
            Event::Activate(_) => {
                self.nodes.are_kafka = true;
                return Ok(());
            }
            Event::Start { logs, clean } => self.start(node, logs, *clean, &mut seen)?,
            Event::Register { broker, changes, .. }
            | Event::Fence { broker, changes, .. }
            | Event::Unfence { broker, changes, .. }
            | Event::ShutDown { broker, changes, .. } => {
                if let Event::Register { clean, .. } = event {
                    self.check_clean_stop(*broker, *clean)?;
                }
                self.decided(node, event)?;
                self.change_broker(*broker, changes, matches!(event, Event::Register { .. }), &mut seen)?
            }
            Event::Unregister { broker, .. } => {
                self.decided(node, event)?;
                self.change_broker(*broker, &[], false, &mut seen)?
            }
            Event::Configure { topic, changes, .. } => {
                self.decided(node, event)?;
                self.configure(*topic, changes)?
            }
            Event::SwitchElr { elr, .. } => {
                self.decided(node, event)?;
                self.partitions.values_mut().for_each(|partition| partition.switch_elr(*elr));
                Vec::new()
            }
            Event::DeleteTopic { topic, .. } => {
                self.decided(node, event)?;
                self.delete_topic(*topic);
                self.coverage.count(node, event, seen);
                return Ok(());
            }
            Event::Reassign { target, change, .. } => {
                self.decided(node, event)?;
                self.reassign(change.tp, target.as_deref().unwrap_or_default(), &mut seen)?
            }
            Event::Create { tp, topic, state, .. } => {
                self.decided(node, event)?;
                self.create(*tp, topic, &state.replicas, event)?;
                self.coverage.count(node, event, seen);
                self.remember(file, line, &[*tp]);
                return Ok(());
            }
            Event::Elect { change, .. } => {
                self.decided(node, event)?;
                vec![change.tp]
            }
            Event::AlterPartition { .. } | Event::BumpEpoch(_) => {
                self.decided(node, event)?;
                event.partition().into_iter().collect()
            }
            // Ignore replicas of deleted topics.
            _ => event.partition().filter(|tp| !self.nodes.is_deleted(tp.topic)).into_iter().collect(),
        };
        let projections = Projections::of(event);
        for tp in &about {
            self.step_partition(*tp, node, &projections.on(*tp), &mut seen)?;
        }
        if !about.is_empty() || event.partition().is_none() {
            self.coverage.count(node, event, seen);
        }
        self.remember(file, line, &about);
        Ok(())
    }

    /// Checks one partition's part of an event, and shows it to the oracles of the protocols that use the partition.
    fn step_partition(
        &mut self,
        tp: TopicPartition,
        node: NodeId,
        event: &Event,
        seen: &mut Seen,
    ) -> Result<(), Rejection> {
        let partition = self.partitions.get_mut(&tp).ok_or_else(|| Rejection::never_created(tp))?;
        let here = partition.names.replica(node);
        let ends = |p: &PartitionOracle| here.and_then(|b| p.state.broker(b)).map(|b| b.log.end());
        let before = ends(partition);
        seen.follows = here.is_some_and(|b| !partition.state.leads(b));
        seen.isr = here.and_then(|b| partition.state.broker(b)).map_or(0, |b| b.isr.len() as usize);
        let rejection = |why| Rejection::of(tp, why);
        // An old log does harm only if the partition is compacted, so a broker may keep it otherwise, as Kafka does.
        if self.cleaners.contains_key(&tp) {
            partition.check_return(node, event).map_err(rejection)?;
        }
        partition.step(&self.nodes, node, event).map_err(rejection)?;
        partition.gaps.follow(node, event, before.map_or(0, i64::from));
        let entry = self.transactions.replicated(partition, node, event).map_err(rejection)?;
        self.shares.replicated(tp, partition, node, event);
        if let Some(cleaners) = self.cleaners.get_mut(&tp) {
            cleaners.replicated(partition, node, event, before.map_or(0, i64::from));
        }
        seen.shorter |= ends(partition) < before;
        if matches!(event, Event::Reassign { .. }) {
            // A node whose slot in the model's state was given to another broker gets no more events of this partition.
            let names = &partition.names;
            let lost = self.replicas.iter_mut().filter(|(node, _)| names.replica(**node).is_none());
            lost.for_each(|(_, assigned)| assigned.retain(|other| *other != tp));
        }
        if let Some(coordinators) = self.groups.get_mut(&tp) {
            coordinators.replicated(partition, node, event, entry).map_err(rejection)?;
        }
        Ok(())
    }

    /// Checks that a node may take a decision of the controller, and notes it.
    fn decided(&mut self, node: NodeId, event: &Event) -> Result<(), Rejection> {
        self.nodes.decided(node, event).map_err(Rejection::whole)
    }

    fn start(&mut self, node: NodeId, logs: &[RecoveredLog], clean: bool, seen: &mut Seen) -> Affected {
        let replicas = self.replicas.get(&node).cloned().unwrap_or_default();
        let (created, mut recovered) = (BTreeSet::from_iter(&replicas), BTreeSet::new());
        for log in logs {
            // A broker that was down may not know of a deletion yet. The recovered metadata log is checked in
            // `lost.rs`.
            if self.nodes.is_deleted(log.tp.topic) || log.tp == TopicPartition::METADATA {
                continue;
            }
            if !created.contains(&log.tp) {
                return Err(Rejection::whole(format!("{} was recovered, but was never created here", log.tp)));
            }
            if !recovered.insert(log.tp) {
                return Err(Rejection::whole(format!("{} was recovered twice", log.tp)));
            }
        }
        seen.first = self.nodes.incarnation(node) == 0;
        self.nodes.started(node, clean);
        self.groups.values_mut().for_each(|coordinators| coordinators.started(node));
        self.held.started(node);
        self.shares.started(node);
        Ok(replicas)
    }

    /// Checks whether a registration counts the broker's last stop as clean. If the broker has replicas, the oracles of
    /// their partitions check this instead.
    fn check_clean_stop(&self, broker: NodeId, clean: bool) -> Result<(), Rejection> {
        if self.replicas.get(&broker).is_some_and(|replicas| !replicas.is_empty()) {
            return Ok(());
        }
        let has_proof = self.nodes.clean(broker) || clean && self.nodes.was_clean(broker);
        guards::may_register(self.rules, clean, has_proof).map_err(|rule| Rejection {
            id: Some(rule.id()),
            ..Rejection::whole("the broker cannot prove that its last stop was clean")
        })?;
        if has_proof && !clean && !self.nodes.may_prove_nothing(broker) {
            return Err(Rejection::whole("the broker can prove that its last stop was clean"));
        }
        Ok(())
    }

    /// Checks which partitions change with a broker's status.
    fn change_broker(&self, broker: NodeId, changes: &[Change], registers: bool, seen: &mut Seen) -> Affected {
        let mut replicas = self.replicas.get(&broker).cloned().unwrap_or_default();
        if self.nodes.are_kafka {
            // Kafka may elect a leader for a partition that has no replica on the broker.
            let is_foreign = |tp: &_| self.partitions.get(tp).is_some_and(|p| p.names.replica(broker).is_none());
            replicas.extend(changes.iter().map(|change| change.tp).filter(is_foreign));
        }
        let mut unchanged = BTreeSet::from_iter(&replicas);
        let may_repeat = self.nodes.are_kafka && registers;
        for change in changes {
            if !(unchanged.remove(&change.tp) || may_repeat && replicas.contains(&change.tp)) {
                let why = format!("{} must change at most once, and have a replica on broker {broker}", change.tp);
                return Err(Rejection::whole(why));
            }
            if let Some(partition) = self.partitions.get(&change.tp) {
                let leader = partition.state.controller().leader.map(|leader| partition.names.node(leader));
                seen.orphan |= leader.is_none();
                seen.led |= leader != change.state.leader;
            }
        }
        Ok(replicas)
    }

    fn configure(&self, topic: TopicId, changes: &[Change]) -> Affected {
        let partitions: Vec<_> = self.partitions.keys().filter(|tp| tp.topic == topic).copied().collect();
        let mut unchanged = BTreeSet::from_iter(&partitions);
        match changes.iter().find(|change| !unchanged.remove(&change.tp)) {
            Some(Change { tp, .. }) => {
                Err(Rejection::whole(format!("{tp} must change at most once, and belong to the topic")))
            }
            None => Ok(partitions),
        }
    }

    /// Replicas that have not learned of the deletion continue for a while; their events are ignored.
    fn delete_topic(&mut self, topic: TopicId) {
        self.partitions.retain(|tp, _| tp.topic != topic);
        self.groups.retain(|tp, _| tp.topic != topic);
        self.cleaners.retain(|tp, _| tp.topic != topic);
        self.transactions.delete(topic);
        self.shares.delete(topic);
        self.replicas.values_mut().for_each(|tps| tps.retain(|tp| tp.topic != topic));
    }

    fn reassign(&mut self, tp: TopicPartition, target: &[NodeId], seen: &mut Seen) -> Affected {
        if self.nodes.is_deleted(tp.topic) {
            return Err(Rejection::whole("the topic was deleted"));
        }
        for node in target {
            let assigned = self.replicas.entry(*node).or_default();
            if !assigned.contains(&tp) {
                assigned.push(tp);
            }
        }
        seen.reassigning = self.partitions.get(&tp).is_some_and(|p| p.state.controller().is_reassigning());
        Ok(vec![tp])
    }

    fn create(&mut self, tp: TopicPartition, topic: &str, replicas: &[NodeId], event: &Event) -> Result<(), Rejection> {
        if self.partitions.contains_key(&tp) {
            return Err(Rejection::whole("the partition already exists"));
        }
        let created = PartitionOracle::created(&self.nodes, event, self.rules).map_err(|why| Rejection::of(tp, why))?;
        for node in replicas {
            self.replicas.entry(*node).or_default().push(tp);
        }
        self.partitions.insert(tp, created);
        // Apache Kafka's coordinators have no events.
        if !self.nodes.are_kafka {
            self.transactions.create(tp, topic);
            self.shares.create(tp, topic);
            if topic == OFFSETS_TOPIC {
                self.groups.insert(tp, Coordinators::new(self.rules));
            }
        } else if [OFFSETS_TOPIC, STATE_TOPIC].contains(&topic) {
            self.coverage.unchecked.insert(unchecked::KAFKA_COORDINATORS);
        }
        Ok(())
    }
}

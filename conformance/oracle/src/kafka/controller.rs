//! Decisions of Apache Kafka's controller that stand for several steps of the model.

use bellwether_model::replication::kafka::bump_partition_epoch;
use bellwether_model::replication::{Action, MetaEntry, electable};
use bellwether_trace::{Change, Event, NodeId};

use crate::events::decided;
use crate::names::Nodes;
use crate::partition::{PartitionOracle, Reason};

impl PartitionOracle {
    /// Handles such a decision; None for other events.
    pub(super) fn compound_decision(
        &mut self,
        nodes: &Nodes,
        node: NodeId,
        event: &Event,
    ) -> Option<Result<(), Reason>> {
        let now = self.state.controller();
        let awaits_unclean_election = now.leader.is_none() && now.unclean;
        let completes = |Change { state, .. }: &Change| {
            now.is_reassigning() && state.adding.is_empty() && state.removing.is_empty()
        };
        match event {
            Event::Register { clean: false, changes, .. } if changes.len() == 1 && completes(&changes[0]) => {
                Some(self.register_and_complete(nodes, node, event, &changes[0]))
            }
            Event::Unfence { changes, .. } if now.leader.is_none() && changes.len() == 1 && completes(&changes[0]) => {
                Some(self.complete_and_elect(nodes, node, event, &changes[0]))
            }
            Event::Elect { change, .. } if completes(change) => {
                Some(self.complete_and_elect(nodes, node, event, change))
            }
            Event::Unfence { .. } | Event::Fence { .. } | Event::Register { .. } if awaits_unclean_election => {
                self.elect_another_broker(nodes, node, event)
            }
            Event::Reassign { target: Some(_), .. } if awaits_unclean_election => {
                Some(self.without_unclean_election(|oracle| oracle.follow(nodes, node, event)))
            }
            Event::Configure { min_isr, unclean, changes, .. }
                if (i64::from(*min_isr), *unclean) == (now.min_isr.into(), now.unclean) =>
            {
                Some(self.clear_elr(nodes, changes))
            }
            _ => None,
        }
    }

    /// Completes the reassignment, as if an operator had asked for its target again. An election from outside the ISR
    /// can make that possible, and Kafka then does it with the partition's next change (`PartitionChangeBuilder.build`).
    fn complete_reassignment(&mut self, nodes: &Nodes) -> Result<(), Reason> {
        let now = self.state.controller();
        let again = Action::Reassign { target: Some(now.replicas.minus(now.removing)), leader: None };
        if self.without_unclean_election(|oracle| oracle.advance(&again)).is_err() || self.last_entry().is_reassigning()
        {
            return Err(Reason::new("the reassignment cannot complete with this ISR"));
        }
        self.names.offsets.push(nodes.metadata_end());
        Ok(())
    }

    /// One record takes a broker out of the ELR, and completes the reassignment.
    fn register_and_complete(
        &mut self,
        nodes: &Nodes,
        node: NodeId,
        event: &Event,
        change: &Change,
    ) -> Result<(), Reason> {
        let (mut alone, partition_epoch) = (event.clone(), self.state.controller().partition_epoch);
        if let Event::Register { broker, changes, .. } = &mut alone
            && self.names.replica(*broker).is_some()
        {
            let mut state = decided(&self.names, &self.state);
            changes.clear();
            if state.elr.contains(broker) {
                state.elr.retain(|eligible| eligible != broker);
                state.partition_epoch += 1;
                changes.push(Change { tp: self.tp, state });
            }
            self.take(nodes, node, &alone)?;
        }
        self.complete_reassignment(nodes)?;
        self.last_entry().partition_epoch = partition_epoch + 1;
        self.check_decided(change)
    }

    /// One record completes the reassignment, and may elect one of the remaining replicas.
    fn complete_and_elect(
        &mut self,
        nodes: &Nodes,
        node: NodeId,
        event: &Event,
        change: &Change,
    ) -> Result<(), Reason> {
        let before = *self.state.controller();
        self.complete_reassignment(nodes)?;
        if change.state.leader != before.leader.map(|leader| self.names.node(leader)) {
            // The election starts the new epochs.
            let entry = self.last_entry();
            (entry.leader_epoch, entry.partition_epoch) = (before.leader_epoch, before.partition_epoch);
            return self.take(nodes, node, event);
        }
        self.check_decided(change)?;
        match *event {
            Event::Unfence { broker, metadata_offset, .. } if self.names.replica(broker).is_some() => {
                self.take(nodes, node, &Event::Unfence { broker, metadata_offset, changes: Vec::new() })
            }
            _ => Ok(()),
        }
    }

    /// An unclean election that is due may come with a step of another broker.
    fn elect_another_broker(&mut self, nodes: &Nodes, node: NodeId, event: &Event) -> Option<Result<(), Reason>> {
        let (mut rest, now) = (event.clone(), self.state.controller());
        let (Event::Unfence { broker, metadata_offset, changes }
        | Event::Fence { broker, metadata_offset, changes }
        | Event::Register { broker, metadata_offset, changes, .. }) = &mut rest
        else {
            return None;
        };
        let [change] = <[Change; 1]>::try_from(std::mem::take(changes)).ok()?;
        change.state.leader.filter(|leader| leader != broker)?;
        let here = self.names.replica(*broker);
        // The broker's own step decides the election if that step can bring a better candidate.
        let decides = |b| match event {
            Event::Unfence { .. } => {
                let unfenced = MetaEntry { fenced: now.fenced.without(b), unclean: false, ..*now };
                !electable(&unfenced, &self.config).0.is_empty()
            }
            _ => now.elr.contains(b),
        };
        if here.is_some_and(decides) {
            return None;
        }
        let elected =
            self.follow(nodes, node, &Event::Elect { unclean: false, metadata_offset: *metadata_offset, change });
        Some(elected.and_then(|()| here.map_or(Ok(()), |_| self.take(nodes, node, &rest))))
    }

    /// A reassignment makes no unclean election, as if the setting were off for that step.
    fn without_unclean_election(&mut self, step: impl FnOnce(&mut Self) -> Result<(), Reason>) -> Result<(), Reason> {
        let last = self.state.metadata.entries.len() - 1;
        let unclean = std::mem::take(&mut self.last_entry().unclean);
        let result = step(self);
        self.state.metadata.entries[last..].iter_mut().for_each(|entry| entry.unclean = unclean);
        result
    }

    /// Any record of min.insync.replicas clears the ELR, as if the topic's value had changed and changed back.
    fn clear_elr(&mut self, nodes: &Nodes, changes: &[Change]) -> Result<(), Reason> {
        let now = *self.state.controller();
        let change = match (changes, now.elr.is_empty() && now.last_known_leader.is_none()) {
            ([], true) => return Ok(()),
            ([change], false) => change,
            _ => return Err(Reason::new("the configuration does not change, and no ELR is cleared")),
        };
        for min_isr in [now.min_isr + 1, now.min_isr] {
            self.advance(&Action::Configure { min_isr, unclean: now.unclean })?;
            self.names.offsets.push(nodes.metadata_end());
        }
        self.check_decided(change)
    }

    /// Adds an entry to the metadata log that differs from the last only in its partition epoch.
    pub(super) fn next_epoch(&mut self, nodes: &Nodes) -> &mut MetaEntry {
        bump_partition_epoch(&mut self.state, &self.config);
        self.names.offsets.push(nodes.metadata_end());
        self.last_entry()
    }

    fn last_entry(&mut self) -> &mut MetaEntry {
        let last = self.state.metadata.entries.len() - 1;
        &mut self.state.metadata.entries[last]
    }
}

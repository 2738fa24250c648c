//! Decisions of Apache Kafka's controller that stand for several steps of the model.

use bellwether_model::replication::kafka::bump_partition_epoch;
use bellwether_model::replication::{Action, MetaEntry, electable};
use bellwether_trace::{Change, Event, NodeId};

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
        match event {
            Event::Unfence { .. } | Event::Fence { .. } | Event::Register { .. } if awaits_unclean_election => {
                self.elect_another_broker(nodes, node, event)
            }
            Event::Reassign { target: Some(_), .. } if awaits_unclean_election => {
                Some(self.without_unclean_election(nodes, node, event))
            }
            Event::Configure { min_isr, unclean, changes, .. }
                if (i64::from(*min_isr), *unclean) == (now.min_isr.into(), now.unclean) =>
            {
                Some(self.clear_elr(nodes, changes))
            }
            _ => None,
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
    fn without_unclean_election(&mut self, nodes: &Nodes, node: NodeId, event: &Event) -> Result<(), Reason> {
        let last = self.state.metadata.entries.len() - 1;
        self.state.metadata.entries[last].unclean = false;
        let result = self.follow(nodes, node, event);
        self.state.metadata.entries[last..].iter_mut().for_each(|entry| entry.unclean = true);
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
        let last = self.state.metadata.entries.len() - 1;
        &mut self.state.metadata.entries[last]
    }
}

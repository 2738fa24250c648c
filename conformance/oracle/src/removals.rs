//! Brokers that miss their removal from a partition, because they are added again before they learn of it.
//!
//! The model of replication lets such a broker keep its log, as Apache Kafka does. Our broker deletes the log
//! (`compaction.discard-old-log`), and the oracle takes that for a step which the model has: see the deviation
//! `trace.missed-removal`.

use bellwether_model::compaction::guards;
use bellwether_model::replication::{Action, BrokerId, EpochRuns, Log};
use bellwether_trace::{Event, NodeId};

use super::partition::{PartitionOracle, Reason};

impl PartitionOracle {
    /// Updates the lists of the brokers that have no place in the ISR yet, and of the logs kept through a removal.
    pub(super) fn note_removals(&mut self) {
        let (entry, index) = (self.state.controller(), self.state.metadata.last_index());
        for (b, broker) in (0..).zip(&self.state.brokers) {
            if entry.isr.contains(b) || entry.elr.contains(b) {
                self.outsiders.remove(&b);
            } else if !entry.replicas.contains(b) || entry.adding.contains(b) {
                self.outsiders.insert(b);
            }
            // Only an unclean election takes such a log into the ISR, and it may be the last copy then.
            if broker.log.end() == 0 || entry.isr.contains(b) {
                self.removed_at.remove(&b);
            } else if !entry.replicas.contains(b) {
                self.removed_at.entry(b).or_insert(index);
            }
        }
    }

    /// Checks that an event does not make a broker a replica again with records from before its removal.
    pub(super) fn check_return(&self, node: NodeId, event: &Event) -> Result<(), Reason> {
        let Event::Apply { metadata_offset, state, log_end, .. } = event else { return Ok(()) };
        let Some(removal) = self.names.replica(node).and_then(|here| self.removed_at.get(&here)) else { return Ok(()) };
        let returns = state.replicas.contains(&node) && self.names.index(*metadata_offset) > Some(*removal);
        guards::may_return(self.config.rules, returns && *log_end > 0).map_err(|rule| {
            Reason::breaks(rule, "the broker was removed and added again, and has kept its log from before that")
        })
    }

    /// Handles a `discard-log` event.
    pub(super) fn discard_log(&mut self, here: BrokerId) -> Result<(), Reason> {
        let broker = self.state.broker(here).filter(|broker| broker.alive);
        let broker = broker.ok_or_else(|| Reason::new("the replica is not running"))?;
        match broker.applied {
            Some(applied) => self.apply_removal(here, applied),
            None => self.lose_recovered_log(here),
        }
    }

    /// A broker that has applied metadata since its start now applies the removal that it had skipped.
    fn apply_removal(&mut self, here: BrokerId, applied: u32) -> Result<(), Reason> {
        let metadata = &self.state.metadata;
        let mut later = (applied + 1..=metadata.last_index()).filter_map(|index| Some((index, metadata.get(index)?)));
        let (index, entry) = later
            .find(|(_, entry)| !entry.replicas.contains(here))
            .ok_or_else(|| Reason::new("the broker was not removed after the metadata that it has applied"))?;
        // The process applies the metadata log whether or not it knows of its latest registration.
        let at = usize::from(here);
        let incarnation = std::mem::replace(&mut self.state.brokers[at].incarnation, entry.incarnations[at]);
        self.advance(&Action::Apply { broker: here, index })?;
        self.state.brokers[at].incarnation = incarnation;
        Ok(())
    }

    /// A broker that has applied no metadata since its start is left as if it had started with an empty disk. It need
    /// not have been removed, because a power failure can erase the sign that a log is recent.
    fn lose_recovered_log(&mut self, here: BrokerId) -> Result<(), Reason> {
        let entry = self.state.controller();
        // An unclean election can choose the broker before the broker learns of it.
        if (entry.isr.contains(here) || entry.elr.contains(here)) && self.state.used.unclean == 0 {
            return Err(Reason::new("the broker is in the ISR or the ELR, so its log is needed"));
        }
        let broker = &mut self.state.brokers[usize::from(here)];
        (broker.log, broker.high_watermark) = (EpochRuns::default(), 0);
        Ok(())
    }
}

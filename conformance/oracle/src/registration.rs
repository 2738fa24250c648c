//! Registrations that arrive late or twice. In the model, a process registers once and knows its broker epoch. In a
//! trace, the registration of an earlier process may replace that of the current one, which continues with its old
//! epoch until the controller rejects a heartbeat.

use bellwether_model::replication::{Action, Broker, BrokerId, EpochRuns};
use bellwether_trace::{Event, NodeId};

use super::compared::as_compared;
use super::events::{difference, event_of};
use super::names::Nodes;
use super::partition::{PartitionOracle, Reason};

impl PartitionOracle {
    /// Moves a broker to the incarnation of a repeated registration, once an event of the broker or the controller uses
    /// that registration's broker epoch. Such an event shows that the process knows its new epoch.
    pub(super) fn learn_registration(&mut self, nodes: &Nodes, node: NodeId, event: &Event) {
        let (sender, epoch) = match event {
            Event::Fetch { broker_epoch, .. } => (node, Some(*broker_epoch)),
            Event::ProposeIsr { isr, .. } => {
                (node, isr.iter().find(|member| member.broker == node).map(|own| own.broker_epoch))
            }
            // The controller has accepted a heartbeat.
            Event::Unfence { broker, .. } | Event::ShutDown { broker, .. } => {
                (*broker, Some(nodes.broker_epoch(*broker, nodes.incarnation(*broker))))
            }
            _ => return,
        };
        let Some(incarnation) = epoch.and_then(|epoch| nodes.repeated_registration(sender, epoch)) else { return };
        let Some(b) = self.names.replica(sender).map(usize::from) else { return };
        let (Some(broker), Some(joined)) = (self.state.brokers.get_mut(b), self.joined.get_mut(b)) else { return };
        // This is still the same process, which may never have been assigned a replica.
        if *joined == broker.incarnation {
            *joined = incarnation.max(*joined);
        }
        broker.incarnation = broker.incarnation.max(incarnation);
    }

    /// Handles a registration. For the controller, a process that registers again is a new incarnation from here on.
    /// The broker's own state changes only when it learns its new epoch.
    pub(super) fn register(
        &mut self,
        nodes: &Nodes,
        node: NodeId,
        b: BrokerId,
        clean: bool,
        event: &Event,
    ) -> Option<Result<(), Reason>> {
        let (broker, b) = (self.names.node(b), usize::from(b));
        let registers = self.state.brokers.get_mut(b)?;
        let incarnation_before = std::mem::replace(&mut registers.incarnation, nodes.incarnation(broker));
        // An earlier process's proof of a clean stop still holds, because a process writes nothing before it is
        // registered.
        registers.clean |= clean && nodes.was_clean(broker);
        if registers.clean && !clean && nodes.may_prove_nothing(broker) {
            // A stop whose proof is outdated costs the broker its place in the ELR, so it counts as a crash.
            registers.clean = false;
            self.state.used.crashes += 1;
        }
        let result = self.follow(nodes, node, event);
        self.state.brokers.get_mut(b)?.incarnation = incarnation_before;
        Some(result)
    }

    /// Handles a broker that applies the metadata log up to an offset.
    pub(super) fn apply(
        &mut self,
        nodes: &Nodes,
        node: NodeId,
        here: BrokerId,
        metadata_offset: i64,
        event: &Event,
    ) -> Option<Result<(), Reason>> {
        let applied = self.applied.get_mut(usize::from(here))?;
        if metadata_offset <= *applied {
            return Some(Err(Reason::new(format!("the replica has already applied metadata offset {applied}"))));
        }
        if let Err(why) = nodes.check_applied(metadata_offset) {
            return Some(Err(Reason::new(why)));
        }
        *applied = metadata_offset;
        // The metadata log may have grown without changing this partition.
        let index = self.names.index(metadata_offset)?;
        let registered = self.state.metadata.get(index).map(|e| e.incarnations[usize::from(here)]);
        let b = self.state.brokers.get_mut(usize::from(here))?;
        if b.applied != Some(index) {
            // The process has caught up with its first registration. It applies the log whether or not it knows of a
            // later registration.
            let incarnation_before = b.incarnation;
            b.incarnation = incarnation_before.max(registered.filter(|r| *r == nodes.incarnation(node)).unwrap_or(0));
            let result = self.follow(nodes, node, event);
            self.state.brokers.get_mut(usize::from(here))?.incarnation = incarnation_before;
            return Some(result);
        }
        debug_assert!(b.alive);
        let apply = Action::Apply { broker: here, index };
        let due = event_of(self.tp, &self.names, nodes, &self.config, &self.state, &apply, &self.state)?;
        let is = as_compared(&self.names, &due, event);
        Some(difference(&due, &is).map_or(Ok(()), |why| Err(Reason::new(why))))
    }

    /// Whether a broker may have caught up with its registration without knowing of the partition. That includes a
    /// broker that is being added, and whose disk has refused to delete an old log or to create the new one.
    pub(super) fn is_unaware(&self, b: BrokerId) -> bool {
        let since = |broker: &Broker<EpochRuns>| self.joined.get(usize::from(b)) == Some(&broker.incarnation);
        self.state
            .broker(b)
            .is_some_and(|broker| broker.applied.is_none() && (since(broker) || self.outsiders.contains(&b)))
    }

    /// Unfences a broker that has caught up with its registration, but does not yet know of a partition that was
    /// created on it or assigned to it later.
    pub(super) fn unfence_unaware(
        &mut self,
        nodes: &Nodes,
        node: NodeId,
        b: BrokerId,
        event: &Event,
    ) -> Option<Result<(), Reason>> {
        if !self.is_unaware(b) {
            return None;
        }
        // For this step, treat the broker as if it had applied the oldest metadata entry and its own registration.
        let (oldest, entry) = (self.state.metadata.base, *self.state.metadata.entries.first()?);
        let registered = self.state.controller().incarnations[usize::from(b)];
        let broker = self.state.brokers.get_mut(usize::from(b))?;
        let known = (broker.applied, broker.isr, broker.partition_epoch, broker.incarnation);
        (broker.applied, broker.isr, broker.partition_epoch) = (Some(oldest), entry.isr, entry.partition_epoch);
        broker.incarnation = broker.incarnation.max(registered);
        let result = self.follow(nodes, node, event);
        let broker = self.state.brokers.get_mut(usize::from(b))?;
        (broker.applied, broker.isr, broker.partition_epoch, broker.incarnation) = known;
        Some(result)
    }
}

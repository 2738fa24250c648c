//! Recovery while brokers stay down: when a partition must go on without them, and what it must reach.

use super::disk_faults::down;
use super::{Log as _, Packed, Replication};

impl Replication {
    /// Whether writes must resume even if the brokers that are down never restart.
    ///
    /// That takes min.insync.replicas running replicas, and one that may lead. There must be such a candidate unless
    /// every replica can have had a fault, so a protocol that needlessly drops its candidates has no excuse.
    pub(super) fn does_without_dead_brokers(&self, state: &Packed) -> bool {
        let (now, used) = (state.controller(), &state.used);
        let running = now.replicas.minus(down(state));
        let last_resort = now.last_known_leader.filter(|_| now.isr.is_empty() && now.elr.is_empty());
        let candidates =
            if now.unclean { running } else { now.isr.union(now.elr).union(last_resort.into_iter().collect()) };
        let stops = used.unclean_stops() + used.stops + used.shutdowns + used.unregisters;
        let faults = stops + used.fences + used.shrinks + used.reassigns;
        running.len() >= now.min_isr() && (faults < self.bound.brokers || !running.both(candidates).is_empty())
    }

    /// Whether the running replicas have recovered, and the others need not restart. If none is down, this is the same
    /// as [`settled`](super::properties::settled).
    pub(super) fn has_recovered_without_dead_brokers(&self, state: &Packed) -> bool {
        let (now, down) = (state.controller(), down(state));
        let Some(leader) = now.leader.and_then(|id| state.broker(id)) else { return false };
        let is_in_step = |id| {
            let replica = &state.brokers[usize::from(id)];
            replica.applied == Some(state.metadata.last_index())
                && replica.log.end() == leader.log.end()
                && replica.log.common_prefix(&leader.log) == leader.log.end()
                && replica.high_watermark == leader.log.end()
                && replica.waiting.is_empty()
                && replica.pending.is_none()
        };
        // A reassignment may wait for a replica that is to stay. And as in Kafka, an election does not complete it: that
        // takes a change of the ISR, which does not come if the new leader is the only running replica.
        let may_wait = !now.replicas.minus(now.removing).both(down).is_empty() || now.isr.len() == 1;
        self.does_without_dead_brokers(state)
            && now.fenced == down
            && down.includes(now.stopping)
            && now.isr == now.replicas.minus(down)
            && (!now.is_reassigning() || may_wait)
            && now.isr.iter().all(is_in_step)
    }
}

#[cfg(test)]
mod tests;

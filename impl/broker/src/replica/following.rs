//! A replica as a follower: its fetches, and their responses.

use std::sync::Arc;

use bellwether_core::{CleanBound, CleanReport, LeaderResponse, Millis, OutgoingFetch};
use bellwether_trace::{FetchEffect, NodeId};
use bellwether_wire::{Batch, batch};

use super::{Replica, Throttle};

impl Replica {
    /// This replica's next fetch from `leader`, the high watermark that the replica knows, and its report if the topic
    /// is compacted. `None` if it does not follow that node.
    pub(crate) fn fetch(
        self: &Arc<Self>,
        leader: NodeId,
        broker_epoch: i64,
    ) -> Option<(OutgoingFetch, i64, Option<CleanReport>)> {
        let inner = &mut *self.lock();
        if inner.closed.is_some() || inner.partition.leader() != Some(leader) {
            return None;
        }
        let fetch = inner.partition.fetch(broker_epoch, &mut inner.fx);
        self.carry_out(inner, &[]).ok()?;
        let report = inner.compaction.compact.then(|| inner.partition.clean_report());
        Some((fetch?, inner.partition.known_high_watermark(), report))
    }

    /// Handles a fetch response. `None`: the partition is offline.
    pub(crate) fn fetched(
        self: &Arc<Self>,
        sent: &OutgoingFetch,
        from: NodeId,
        response: &LeaderResponse<'_>,
        told: Option<CleanBound>,
        batches: &[Batch],
    ) -> Option<FetchEffect> {
        let inner = &mut *self.lock();
        if inner.closed.is_some() {
            return None;
        }
        let effect = inner.partition.on_fetched(sent, from, response, &mut inner.fx);
        if effect == FetchEffect::Appended {
            inner.partition.on_clean_bound(sent.fetch_offset, response.high_watermark, told, &mut inner.fx);
        }
        self.carry_out(inner, batches).ok()?;
        for batch in batches.iter().filter(|_| effect == FetchEffect::Appended) {
            if let Some(marker) = batch::marker(batch) {
                inner.partition.note_coordinator(batch.header.producer_id, marker.coordinator_epoch);
            }
        }
        inner.caught_up = response.error == 0 && response.high_watermark <= inner.partition.log_end();
        Some(effect)
    }

    /// Whether the throttle pauses fetching by this replica (`AbstractFetcherThread.shouldFollowerThrottle`).
    pub(crate) fn must_pause(&self, now: Millis, throttle: &Throttle) -> bool {
        let inner = self.lock();
        inner.throttled.as_follower && !inner.caught_up && throttle.is_exceeded(now)
    }

    /// Whether the throttle counts the bytes that this replica fetches from its leader.
    pub(crate) fn is_throttled_follower(&self) -> bool {
        self.lock().throttled.as_follower
    }
}

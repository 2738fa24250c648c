//! Work that a replica hands to background tasks, since it must not be done under the replica's lock.

use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Weak};

use bellwether_core::Millis;
use bellwether_log::Leftovers;
use bellwether_trace::{IsrMember, NodeId, TopicPartition};
use parking_lot::Mutex;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};

use super::memory::Freed;
use super::{INTERNAL_TOPICS, Replica};

/// Requests to other nodes.
pub(crate) enum Outgoing {
    /// Start fetching this partition from this leader, or stop fetching it.
    Follow(Arc<Replica>, Option<NodeId>),
    /// Ask the controller to change the ISR.
    AlterPartition(Arc<Replica>, IsrRequest),
    /// Report to the controller that this partition's log has failed.
    Failed(TopicPartition),
}

/// An AlterPartition request for one partition.
#[derive(Clone, Debug)]
pub(crate) struct IsrRequest {
    pub(crate) leader_epoch: i32,
    pub(crate) partition_epoch: i32,
    pub(crate) isr: Vec<IsrMember>,
}

/// Disk work.
pub(crate) enum Maintenance {
    /// Flush the inactive segments.
    Flush(Arc<Replica>),
    /// Write the checkpoints, because their entries for a log are wrong.
    Checkpoint,
    /// Remove deleted files after this many ms (file.delete.delay.ms).
    Remove(Leftovers, Millis),
    /// Complete these requests to free memory, because the deleted data has been removed.
    Freed(Vec<Freed>),
}

/// The sending ends of the queues, for replicas.
pub(crate) struct Outbox {
    replication: UnboundedSender<Outgoing>,
    maintenance: UnboundedSender<Maintenance>,
    leadership: UnboundedSender<Arc<Replica>>,
    /// The leaders that need the next tick. Idle leaders do not.
    ticking: Mutex<Vec<Weak<Replica>>>,
    /// A replica may have changed since the checkpoints were written.
    pub(super) touched: AtomicBool,
    /// A replica has been given a flush.ms.
    pub(super) flushes_by_time: AtomicBool,
}

/// The receiving ends, one for each task.
pub(crate) struct Inboxes {
    pub(crate) replication: UnboundedReceiver<Outgoing>,
    pub(crate) maintenance: UnboundedReceiver<Maintenance>,
    /// Partitions of internal topics whose leadership may have changed.
    pub(crate) leadership: UnboundedReceiver<Arc<Replica>>,
}

impl Outbox {
    pub(crate) fn new() -> (Arc<Outbox>, Inboxes) {
        let (replication, replication_in) = unbounded_channel();
        let (maintenance, maintenance_in) = unbounded_channel();
        let (leadership, leadership_in) = unbounded_channel();
        let inboxes = Inboxes { replication: replication_in, maintenance: maintenance_in, leadership: leadership_in };
        let (ticking, touched, flushes_by_time) = (Mutex::default(), AtomicBool::new(true), AtomicBool::new(false));
        (Arc::new(Outbox { replication, maintenance, leadership, ticking, touched, flushes_by_time }), inboxes)
    }

    pub(super) fn ask_for_tick(&self, replica: &Arc<Replica>) {
        self.ticking.lock().push(Arc::downgrade(replica));
    }

    pub(super) fn take_ticking(&self) -> Vec<Arc<Replica>> {
        let ticking = std::mem::take(&mut *self.ticking.lock());
        ticking.iter().filter_map(Weak::upgrade).collect()
    }

    // Sending fails only when the broker stops, which is harmless.

    pub(super) fn replication(&self, outgoing: Outgoing) {
        let _ = self.replication.send(outgoing);
    }

    pub(super) fn maintenance(&self, maintenance: Maintenance) {
        let _ = self.maintenance.send(maintenance);
    }

    /// Reports a possible change of leadership. Only coordinators need to know, so only internal topics are reported.
    pub(super) fn leadership(&self, replica: &Arc<Replica>) {
        if INTERNAL_TOPICS.contains(&&*replica.topic) {
            let _ = self.leadership.send(replica.clone());
        }
    }
}

//! This broker's part in share groups: it leads some of their partitions, and runs some share coordinators.
//!
//! ```text
//! operations ─┐                        ┌─▶ a share coordinator on this broker
//!             ├──▶ states (retries) ───┤
//! queue ──────┘                        └─▶ messages ──▶ one on another broker
//! ```

mod dead_letters;
mod fetch;
mod messages;
mod operations;
mod prune;
mod queue;
mod states;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;

use bellwether_core::share::{ShareCoordinator, ShareCoordinatorConfig};
use parking_lot::Mutex;
use tokio::sync::Semaphore;

use super::{CoordinatorTopic, Groups, Host};
use crate::metadata::{BrokerLinks, Metadata};
use crate::replica::Replica;
pub(crate) use fetch::{ShareFetch, Taken, Wanted};
pub(crate) use queue::Queue;

pub(crate) struct Shares {
    metadata: Arc<Metadata>,
    groups: Arc<Groups>,
    host: Host<ShareCoordinator>,
    /// To other brokers.
    links: BrokerLinks,
    /// Limits how many batches of dead letters are in flight at once.
    reporting: Semaphore,
    /// The groups that have a share session here, by id. To avoid a deadlock, lock this map before any queue in it.
    queues: Mutex<BTreeMap<String, Arc<Queue>>>,
    /// The number of their sessions.
    sessions: AtomicUsize,
}

impl Shares {
    pub(crate) fn new(metadata: Arc<Metadata>, groups: Arc<Groups>) -> Arc<Shares> {
        let number = |name| metadata.runtime.config.number(name).unsigned_abs();
        let config = ShareCoordinatorConfig {
            updates_per_snapshot: number("share.coordinator.snapshot.update.records.per.snapshot") as u32,
            write_timeout: number("share.coordinator.write.timeout.ms"),
        };
        let rules = metadata.runtime.config.rules;
        let machine = move |tp, _| ShareCoordinator::new(config, rules, tp);
        let host = Host::new(metadata.clone(), CoordinatorTopic::Shares, machine);
        let (links, queues, sessions) = Default::default();
        Arc::new(Shares { metadata, groups, host, links, reporting: Semaphore::new(4), queues, sessions })
    }

    /// Starts or stops a partition's share coordinator if its leadership has changed.
    pub(super) fn update_leadership(&self, replica: &Arc<Replica>) {
        if let Some(started) = self.host.update_leadership(replica) {
            self.metadata.runtime.spawn(prune::regularly(Arc::downgrade(&started), self.metadata.runtime.clone()));
        }
    }

    /// Runs the timers that a jump in time has made due.
    pub(super) fn expire(self: &Arc<Self>) {
        self.host.shards().iter().for_each(|shard| shard.expire());
        let queues = Vec::from_iter(self.queues.lock().values().cloned());
        queues.iter().for_each(|queue| self.tick(queue));
    }
}

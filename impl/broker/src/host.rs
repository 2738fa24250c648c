//! Runs replicated state machines on the partitions of their topic that this broker leads.
//!
//! A machine is loaded when this broker becomes its partition's leader, and resigns when that leader epoch ends. Only a
//! group coordinator goes on if this broker leads the next epoch too. A task feeds the machine the high watermark and
//! the time, and confirms the leadership for responses from memory. Requests come from the connections.

mod confirm;
mod groups;
mod log;
mod shard;
mod shares;
#[cfg(test)]
mod tests;
mod topic;
mod transactions;
mod visible;

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_core::Machine;
use bellwether_trace::TopicPartition;
use parking_lot::RwLock;
use tokio::sync::Notify;
use tokio::sync::mpsc::UnboundedReceiver;

use crate::metadata::Metadata;
use crate::replica::Replica;
pub(crate) use groups::Groups;
use log::Led;
pub(crate) use log::MachineLog;
pub(crate) use shard::{Reply, Shard};
pub(crate) use shares::{Queue, ShareFetch, Shares, Taken, Wanted};
pub(crate) use topic::CoordinatorTopic;
pub(crate) use transactions::{Transactions, TxnProtocol, fenced_as};

/// Runs the coordinators and adds replicas to their topics, until the broker stops.
pub(crate) fn run(
    groups: Arc<Groups>,
    transactions: Arc<Transactions>,
    shares: Arc<Shares>,
    mut leadership: UnboundedReceiver<Arc<Replica>>,
) {
    let metadata = groups.host.metadata.clone();
    metadata.runtime.spawn(async move {
        while let Some(replica) = leadership.recv().await {
            groups.host.update_leadership(&replica);
            transactions.update_leadership(&replica);
            shares.update_leadership(&replica);
        }
    });
    metadata.runtime.spawn(topic::grow(metadata.clone()));
}

/// Runs the coordinators' timers that a jump in time has made due.
pub(crate) fn expire(groups: &Groups, transactions: &Transactions, shares: &Arc<Shares>) {
    shares.expire();
    transactions.host.shards().iter().for_each(|shard| shard.expire());
    groups.host.shards().iter().for_each(|shard| shard.expire());
}

/// Waits until this broker's coordinator for a key serves requests. That may never happen.
pub(crate) async fn until_loaded(groups: &Groups, transactions: &Transactions, topic: CoordinatorTopic, key: &str) {
    match topic {
        CoordinatorTopic::Offsets => groups.host.until_loaded(key).await,
        CoordinatorTopic::Transactions => transactions.host.until_loaded(key).await,
        // Only brokers call share coordinators, and they retry quickly.
        CoordinatorTopic::Shares => {}
    }
}

/// Creates a partition's machine for a leader epoch.
type New<M> = Box<dyn Fn(TopicPartition, i32) -> M + Send + Sync>;

/// The machines of one topic.
struct Host<M: Machine> {
    metadata: Arc<Metadata>,
    topic: CoordinatorTopic,
    machine: New<M>,
    /// By partition.
    shards: RwLock<BTreeMap<i32, Arc<Shard<M, Led>>>>,
    /// Notified when a machine has been started.
    started: Notify,
}

impl<M: Machine + Send + 'static> Host<M>
where
    M::Response: Send,
{
    fn new(
        metadata: Arc<Metadata>,
        topic: CoordinatorTopic,
        machine: impl Fn(TopicPartition, i32) -> M + Send + Sync + 'static,
    ) -> Host<M> {
        Host {
            metadata,
            topic,
            machine: Box::new(machine),
            shards: RwLock::new(BTreeMap::new()),
            started: Notify::new(),
        }
    }

    /// Starts or stops a partition's machine if its leadership has changed. Returns the machine that it has started, if
    /// any.
    fn update_leadership(&self, replica: &Arc<Replica>) -> Option<Arc<Shard<M, Led>>> {
        if *replica.topic != *self.topic.name() {
            return None;
        }
        let partition = replica.tp.partition;
        let mut shards = self.shards.write();
        if shards
            .get(&partition)
            .is_some_and(|shard| Arc::ptr_eq(&shard.log.replica, replica) && shard.log.leads(shard.epoch))
        {
            return None;
        }
        if let Some(shard) = shards.remove(&partition) {
            shard.resign();
        }
        let epoch = replica.leading()?;
        let machine = (self.machine)(replica.tp, epoch);
        let log = Led { metadata: self.metadata.clone(), replica: replica.clone(), topic: self.topic };
        let shard = Arc::new(Shard::new(self.metadata.runtime.clone(), log, epoch, machine));
        shards.insert(partition, shard.clone());
        self.started.notify_waiters();
        let running = shard.clone();
        self.metadata.runtime.spawn(async move {
            tokio::select! {
                biased;
                () = running.clone().run() => {}
                () = confirm::run_rounds(&running) => {}
                () = confirm::watch_takeover(&running.log, epoch) => {}
            }
        });
        Some(shard)
    }

    /// The machines that run on this broker.
    fn shards(&self) -> Vec<Arc<Shard<M, Led>>> {
        self.shards.read().values().cloned().collect()
    }

    /// The machine of a partition, if it runs here.
    fn shard(&self, partition: i32) -> Option<Arc<Shard<M, Led>>> {
        self.shards.read().get(&partition).cloned()
    }

    /// Waits until the machine for a key runs here, and has read its log. That may never happen.
    async fn until_loaded(&self, key: &str) {
        loop {
            let started = self.started.notified();
            match self.shard_for(key) {
                Some(shard) => return shard.until_loaded().await,
                None => started.await,
            }
        }
    }

    /// The machine for a key of its topic, if it runs here.
    fn shard_for(&self, key: &str) -> Option<Arc<Shard<M, Led>>> {
        self.shard(self.topic.partition_for(&self.metadata, key))
    }
}

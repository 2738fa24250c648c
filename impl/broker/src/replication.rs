//! Replication: fetches from leaders, serves followers, and keeps the ISR up to date with the controller.

mod failed_follower;
mod failed_log;
mod fetcher;
mod followers;
mod isr;
mod session;
mod tags;

use std::sync::Arc;

use bellwether_sync::Budget;
use tokio::sync::mpsc::{UnboundedReceiver, unbounded_channel};

use crate::metadata::Metadata;
use crate::replica::Outgoing;
pub(crate) use failed_follower::drop_failed_follower;
use fetcher::Fetchers;
use followers::Followers;
pub(crate) use followers::follow;

pub(crate) struct Replication {
    metadata: Arc<Metadata>,
    followers: Followers,
    /// Memory for records in responses that followers have not read yet: a quarter of bellwether.answers.max.bytes, so
    /// that slow consumers do not delay replication.
    response_budget: Arc<Budget>,
}

impl Replication {
    pub(crate) fn new(metadata: Arc<Metadata>) -> Replication {
        let response_budget = Budget::new(metadata.runtime.config.answers_max_bytes / 4, false);
        Replication { metadata, followers: Followers::default(), response_budget }
    }

    /// Sends the replicas' requests to other nodes, until the broker stops.
    pub(crate) fn run(&self, queue: UnboundedReceiver<Outgoing>) {
        self.metadata.runtime.spawn(carry_out(self.metadata.clone(), queue));
    }
}

async fn carry_out(metadata: Arc<Metadata>, mut queue: UnboundedReceiver<Outgoing>) {
    let mut fetchers = Fetchers::new(metadata.clone());
    let mut failures = failed_log::Reports::default();
    let (proposals, proposed) = unbounded_channel();
    metadata.runtime.spawn(isr::propose(metadata.clone(), proposed));
    let mut batch = Vec::new();
    while queue.recv_many(&mut batch, 1024).await > 0 {
        for outgoing in batch.drain(..) {
            match outgoing {
                Outgoing::Follow(replica, leader) => fetchers.follow(replica, leader),
                Outgoing::AlterPartition(replica, request) => {
                    // Sending fails only when the broker stops.
                    let _ =
                        proposals.send(isr::Proposal { replica, request, broker_epoch: metadata.registration.epoch() });
                }
                Outgoing::Failed(tp) => failures.start(&metadata, tp),
            }
        }
        fetchers.notify_changed();
    }
}

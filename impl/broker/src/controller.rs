//! A controller, with a listener of its own. It replays what the quorum commits, and while it leads the quorum it is
//! the active controller: a machine on the metadata log.

mod access;
mod admin;
mod brokers;
mod cluster;
mod describe;
mod log;
mod peers;
mod service;
mod standby;
#[cfg(test)]
mod tests;
mod topics;
mod users;
mod voters;

use std::sync::Arc;

use bellwether_core::{ControllerMachine, MetadataImage, Observers, Quorum};
use bellwether_env::time;
use bellwether_trace::NodeId;
use bellwether_wire::ResponseKind;
use parking_lot::{Mutex, RwLock};
use tokio::sync::watch;

use crate::error::StartError;
use crate::host::Shard;
use crate::quorum::{QuorumNode, Recovered};
use crate::replica::Store;
use crate::runtime::Runtime;
use log::ControllerLog;
use standby::Standby;

/// The active controller of one epoch.
type Active = Arc<Shard<ControllerMachine<Option<ResponseKind>>, ControllerLog>>;

pub(crate) struct ControllerNode {
    pub(crate) node: NodeId,
    pub(crate) runtime: Arc<Runtime>,
    store: Arc<Store>,
    pub(crate) quorum: Arc<QuorumNode>,
    /// The committed metadata.
    pub(crate) image: RwLock<MetadataImage>,
    /// The offset up to which the image has the log.
    replayed: watch::Sender<i64>,
    active: watch::Sender<Option<Active>>,
    /// The brokers that fetch from this node.
    observers: Mutex<Observers>,
}

impl ControllerNode {
    /// Joins the quorum. A node that is the only voter is active when this returns, unless its disk refuses writes.
    pub(crate) async fn start(
        runtime: Arc<Runtime>,
        store: Arc<Store>,
        mut recovered: Recovered,
    ) -> Result<Arc<ControllerNode>, StartError> {
        let mut bootstrap = recovered.bootstrap.take().unwrap_or_default();
        bootstrap.extend(runtime.config.release().initial_records());
        bootstrap.extend(runtime.security.logins.initial_records());
        let controller = Arc::new(ControllerNode {
            node: runtime.node(),
            quorum: QuorumNode::start(runtime.clone(), store.clone(), recovered),
            image: RwLock::new(MetadataImage::new(runtime.config.topic_defaults())),
            replayed: watch::Sender::new(0),
            active: watch::Sender::new(None),
            observers: Mutex::default(),
            runtime,
            store,
        });
        let mut standby = Standby::new(controller.clone(), bootstrap);
        if controller.quorum.look(|quorum| quorum.is_alone() && quorum.leading().is_some()) == Some(true) {
            controller.quorum.until(|quorum| (quorum.committed() >= 0).then_some(())).await;
        }
        standby.catch_up().await.inspect_err(|_| controller.abort())?;
        controller.runtime.spawn(standby.run());
        controller.runtime.spawn(controller.clone().warn_without_log());
        if controller.runtime.security.logins.has_tokens() {
            controller.runtime.spawn(controller.clone().remove_expired_tokens());
        }
        Ok(controller)
    }

    /// Tells the operator if a new controller finds no leader for several fetch timeouts.
    async fn warn_without_log(self: Arc<Self>) {
        let timeout = 5 * self.runtime.config.duration("controller.quorum.fetch.timeout.ms");
        let has_log = self.quorum.until(|quorum| (quorum.log().end().offset > 0).then_some(()));
        if time::timeout(timeout, has_log).await.is_ok() {
            return;
        }
        let reason = self.quorum.look(|quorum| match quorum.log().voters().key(self.node) {
            _ if !quorum.config().may_found => "its directory has been part of a cluster, so it founds no new one",
            None => "it is not a voter: a new cluster needs controller.quorum.voters, or voters from kafka-storage.sh",
            Some(_) => "a majority of the voters must be running",
        });
        tracing::warn!(node = self.node, reason, "this controller has no metadata log and finds no leader");
    }

    /// The active controller, if it is on this node. If this node has just been elected, waits until it has replayed
    /// its log.
    async fn active(&self) -> Option<Active> {
        let epoch = self.quorum.look(Quorum::leading)??;
        let mut active = self.active.subscribe();
        let activated = async { active.wait_for(|a| a.as_ref().is_some_and(|a| a.epoch >= epoch)).await.ok()?.clone() };
        tokio::select! {
            biased;
            active = activated => active,
            _ = self.quorum.until(|quorum| (quorum.leading() != Some(epoch)).then_some(())) => None,
        }
    }

    /// Waits until the image has every record that is committed now, or this node has left the quorum.
    async fn caught_up(&self) {
        let (goal, mut replayed) = (self.quorum.look(Quorum::replayable).unwrap_or(0), self.replayed.subscribe());
        tokio::select! {
            biased;
            _ = replayed.wait_for(|offset| *offset >= goal) => {}
            _ = self.quorum.until(|_| None::<()>) => {}
        }
    }

    /// Ends the active controller, and responds to its waiting requests.
    fn deactivate(&self) {
        if let Some(active) = self.active.send_replace(None) {
            active.resign();
        }
    }

    /// Closes the metadata log, for a clean stop.
    pub(crate) async fn close(&self) {
        self.deactivate();
        self.quorum.close();
        self.runtime.shut_down().await;
    }

    /// Stops without writing anything, as a crash would.
    pub(crate) fn abort(&self) {
        self.quorum.abort();
        self.runtime.abort();
    }
}

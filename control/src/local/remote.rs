//! The brokers of the cluster that run in other processes: where they are, and whether they run.
//!
//! A running node of this process knows both from its metadata. While no such node runs, we ask the brokers that were
//! last known.

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_broker::{ControlledCluster, HostPort};
use bellwether_security::ClientSecurity;
use bellwether_trace::NodeId;
use futures_util::future::select_ok;
use parking_lot::Mutex;
use tokio::sync::Semaphore;

use crate::error::Error;
use crate::requests::CONTROL_CLIENT;
use crate::target::{NodeState, NodeView};
use crate::upstream::Upstream;

pub(super) struct RemoteBrokers {
    known: Mutex<BTreeMap<NodeId, RemoteBroker>>,
    /// How the nodes of this process log in to other brokers.
    security: ClientSecurity,
    /// Allows one round of Metadata requests at a time.
    asking: Arc<Semaphore>,
}

struct RemoteBroker {
    for_clients: HostPort,
    fenced: bool,
    upstream: Arc<Upstream>,
}

impl RemoteBrokers {
    pub(super) fn new(security: ClientSecurity) -> Arc<RemoteBrokers> {
        Arc::new(RemoteBrokers { known: Mutex::default(), security, asking: Arc::new(Semaphore::new(1)) })
    }

    /// Updates the list from a running node of this process. If none runs, asks the remote brokers in the background.
    pub(super) fn refresh(self: &Arc<Self>, cluster: &ControlledCluster) {
        if let Some(brokers) = cluster.other_brokers() {
            self.known.lock().retain(|id, _| brokers.iter().any(|broker| broker.id == *id));
            for broker in brokers {
                self.note(broker.id, broker.for_nodes, Some(broker.for_clients), broker.fenced);
            }
        } else if !self.is_empty()
            && let Ok(turn) = self.asking.clone().try_acquire_owned()
            && let Ok(runtime) = tokio::runtime::Handle::try_current()
        {
            let (remote, own) = (self.clone(), cluster.nodes().iter().map(|node| node.id()).collect());
            runtime.spawn(async move {
                remote.ask_remote_brokers(own).await;
                drop(turn);
            });
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.known.lock().is_empty()
    }

    /// A broker counts as running until it is fenced, because fencing is the only sign that its process has ended.
    pub(super) fn views(&self) -> Vec<NodeView> {
        let view = |(id, other): (&NodeId, &RemoteBroker)| {
            let state = if other.fenced { NodeState::Down } else { NodeState::Running };
            NodeView { id: *id, address: other.for_clients.to_string(), rack: None, state }
        };
        self.known.lock().iter().map(view).collect()
    }

    pub(super) fn upstream(&self, id: NodeId) -> Option<Arc<Upstream>> {
        self.known.lock().get(&id).map(|other| other.upstream.clone())
    }

    async fn ask_remote_brokers(&self, own: Vec<NodeId>) {
        let upstreams: Vec<_> = self.known.lock().iter().map(|(id, other)| (*id, other.upstream.clone())).collect();
        let ask = |(id, upstream): (NodeId, Arc<Upstream>)| {
            Box::pin(async move {
                let live = upstream.brokers().await?;
                let is_current = live.iter().any(|(listed, _)| *listed == id);
                if is_current { Ok(live) } else { Err(Error::Unavailable(format!("node {id} is fenced"))) }
            })
        };
        if upstreams.is_empty() {
            return;
        }
        let Ok((live, _)) = select_ok(upstreams.into_iter().map(ask)).await else { return };
        for (id, other) in self.known.lock().iter_mut() {
            other.fenced = live.iter().all(|(listed, _)| listed != id);
        }
        for (id, for_nodes) in live.into_iter().filter(|(id, _)| !own.contains(id)) {
            self.note(id, for_nodes, None, false);
        }
    }

    fn note(&self, id: NodeId, for_nodes: HostPort, for_clients: Option<HostPort>, fenced: bool) {
        let mut known = self.known.lock();
        let other = known.entry(id).or_insert_with(|| {
            let upstream = Arc::new(Upstream::new(for_nodes.clone(), CONTROL_CLIENT, self.security.clone()));
            RemoteBroker { for_clients: for_nodes.clone(), fenced, upstream }
        });
        *other.upstream.address.lock() = for_nodes;
        other.fenced = fenced;
        if let Some(address) = for_clients {
            other.for_clients = address;
        }
    }
}

//! One node of a controlled cluster, across its restarts.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Weak};

use bellwether_env::hosted::{Host, Process};
use bellwether_env::task;
use bellwether_security::ClientSecurity;
use bellwether_trace::NodeId;
use bellwether_wire::{RequestKind, ResponseKind};
use parking_lot::Mutex;

use super::others::{OtherBroker, brokers_in};
use super::{ControlError, Observer};
use crate::config::{Config, HostPort, Voter};
use crate::continuity::Continuity;
use crate::error::StartError;
use crate::net::OpenListeners;
use crate::node::Node;
use crate::replica::erase_logs;
use crate::sink::TraceSink;

/// Whether a node runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NodeStatus {
    /// The node is running, but has not been ready yet.
    Starting,
    /// The node is running, and has been ready at least once since its start.
    Running,
    /// The node's connections stay open, but it does nothing.
    Paused,
    /// The node was stopped or killed.
    Down,
}

/// A node of a [`super::ControlledCluster`]. A slow disk does not delay its starts and stops, because other faults wait
/// for those.
pub struct ControlledNode {
    id: NodeId,
    host: Arc<Host>,
    observer: Arc<dyn Observer>,
    continuity: Option<Arc<Continuity>>,
    state: Mutex<State>,
}

struct State {
    /// The configuration as given. It lacks the voters of a cluster in one program, because their addresses are known
    /// only once they listen.
    config: Config,
    voters: Option<Vec<Voter>>,
    /// Known from the first start on.
    address: Option<HostPort>,
    running: Option<Running>,
}

struct Running {
    process: Process,
    /// Only the process's tasks own the node, so that its files are closed when those tasks end.
    node: Weak<Node>,
    sink: Arc<TraceSink>,
    was_ready: Arc<AtomicBool>,
}

impl ControlledNode {
    pub(super) fn new(
        host: Arc<Host>,
        config: Config,
        observer: Arc<dyn Observer>,
        continuity: Option<Arc<Continuity>>,
    ) -> ControlledNode {
        let id = config.node_id;
        ControlledNode {
            id,
            host,
            observer,
            continuity,
            state: Mutex::new(State { config, voters: None, address: None, running: None }),
        }
    }

    /// The node's id.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// Whether it has the role `broker`.
    pub fn is_broker(&self) -> bool {
        self.state.lock().config.broker
    }

    /// Its broker.rack.
    pub fn rack(&self) -> Option<String> {
        self.state.lock().config.rack.clone()
    }

    /// Its host, which has its disk.
    pub fn host(&self) -> &Host {
        &self.host
    }

    /// The address for clients. It stays the same across restarts.
    pub fn address(&self) -> String {
        self.state.lock().address.as_ref().map(HostPort::to_string).unwrap_or_default()
    }

    /// Its advertised address on a listener for clients, while it runs.
    pub fn address_of(&self, listener: &str) -> Option<HostPort> {
        let node = self.state.lock().running.as_ref()?.node.upgrade();
        node?.address_of(listener)
    }

    /// Whether it runs.
    pub fn status(&self) -> NodeStatus {
        match &self.state.lock().running {
            None => NodeStatus::Down,
            Some(running) if running.process.is_paused() => NodeStatus::Paused,
            Some(running) if running.was_ready.load(Ordering::Acquire) => NodeStatus::Running,
            Some(_) => NodeStatus::Starting,
        }
    }

    /// Starts the node if it is down. Does not wait until it is ready.
    pub async fn start(&self) -> Result<(), ControlError> {
        if self.status() != NodeStatus::Down {
            return Ok(());
        }
        let _quick = self.host.disk().without_delay();
        let (process, listeners) = self.listen().await?;
        self.run(process, listeners).await
    }

    /// Shuts the node down cleanly, even if it is paused.
    pub async fn stop(&self) {
        let _quick = self.host.disk().without_delay();
        self.resume();
        let _ = self.inside(|node| async move { node.hand_over().await }).await;
        self.close().await;
    }

    /// Kills the node at once. The result is ready when it can be started again.
    pub fn kill(&self) -> impl Future<Output = ()> + use<> {
        let ended = self.state.lock().running.take().map(|running| running.process.kill());
        async {
            if let Some(ended) = ended {
                let _ = ended.await;
            }
        }
    }

    /// Deletes the logs of the node's partitions. The node must be down.
    pub async fn lose_disk(&self) -> Result<(), ControlError> {
        let Some(dir) = self.state.lock().config.log_dir.clone() else { return Ok(()) };
        let _quick = self.host.disk().without_delay();
        // Only the host's processes can see a disk in memory.
        let process = Process::start(&self.host)?;
        let erased = process.spawn(async move { erase_logs(&dir) }).await;
        let _ = process.kill().await;
        Ok(erased.map_err(|_| ControlError::Down(self.id))??)
    }

    /// Pauses the node.
    pub fn pause(&self) -> Result<(), ControlError> {
        self.state.lock().running.as_ref().map(|running| running.process.pause()).ok_or(ControlError::Down(self.id))
    }

    /// Resumes the node if it is paused.
    pub fn resume(&self) {
        self.state.lock().running.iter().for_each(|running| running.process.resume());
    }

    /// Passes a request to the broker without a connection. `None` if the broker sends no response.
    pub async fn ask(&self, version: i16, request: RequestKind) -> Result<Option<ResponseKind>, ControlError> {
        // Ends the request if the caller gives up.
        let (_waits, gave_up) = tokio::sync::oneshot::channel::<()>();
        self.inside(move |node| async move {
            tokio::select! {
                biased;
                _ = gave_up => None,
                response = node.ask(version, request) => response,
            }
        })
        .await
    }

    /// Starts `act` as a task of the node's process.
    pub(super) fn inside<A, F>(&self, act: A) -> impl Future<Output = Result<F::Output, ControlError>> + use<A, F>
    where
        A: FnOnce(Arc<Node>) -> F + Send + 'static,
        F: Future<Output: Send + 'static> + Send + 'static,
    {
        let task = self.state.lock().running.as_ref().map(|running| {
            let node = running.node.clone();
            running.process.spawn(async move { Some(act(node.upgrade()?).await) })
        });
        let id = self.id;
        async move { task.ok_or(ControlError::Down(id))?.await.ok().flatten().ok_or(ControlError::Down(id)) }
    }

    /// How many brokers the node knows of.
    pub(super) fn brokers(&self) -> usize {
        // Under the lock, so that the node is not kept alive beyond a kill.
        let state = self.state.lock();
        state.running.as_ref().and_then(|running| running.node.upgrade()).map_or(0, |node| node.brokers())
    }

    /// The brokers in its metadata, if it runs and has any. Never waits for the node, which may be held up by its disk.
    pub(super) fn registered(&self) -> Option<Vec<OtherBroker>> {
        let state = self.state.lock();
        let is_current = |running: &&Running| !running.process.is_paused() && running.was_ready.load(Ordering::Acquire);
        let node = state.running.as_ref().filter(is_current)?.node.upgrade()?;
        let is_told = state.config.broker || state.config.given.contains_key("inter.broker.listener.name");
        let for_nodes = state.config.listeners().ok().filter(|_| is_told).map(|listeners| listeners.inter_broker);
        let brokers = brokers_in(&*node.image()?.try_read()?, node.listener(), for_nodes.as_deref());
        Some(brokers).filter(|brokers| !brokers.is_empty())
    }

    /// How the node logs in to other brokers, if it is a running broker.
    pub(super) fn client_security(&self) -> Option<ClientSecurity> {
        self.state.lock().running.as_ref()?.node.upgrade()?.client_security()
    }

    /// Records that the caller has seen the node ready. The node's own task may not have noticed that yet.
    pub(super) fn set_ready(&self) {
        self.state.lock().running.iter().for_each(|running| running.was_ready.store(true, Ordering::Release));
    }

    /// Tells the node the voters of a cluster in one program.
    pub(super) fn join(&self, voters: Option<&[Voter]>) {
        self.state.lock().voters = voters.map(<[Voter]>::to_vec);
    }

    /// Starts a process, and opens the node's listeners in it.
    pub(super) async fn listen(&self) -> Result<(Process, OpenListeners), ControlError> {
        let listeners = self.state.lock().config.listeners().map_err(StartError::from)?;
        let process = Process::start(&self.host)?;
        let opened = process.spawn(async move { OpenListeners::open(&listeners).await }).await;
        Ok((process, opened.map_err(|_| ControlError::Down(self.id))??))
    }

    /// Starts the node in the process from [`ControlledNode::listen`].
    pub(super) async fn run(&self, process: Process, listeners: OpenListeners) -> Result<(), ControlError> {
        let config = {
            let state = self.state.lock();
            let voters = state.voters.as_ref().unwrap_or(&state.config.voters).clone();
            Config { voters, quick_restart: true, ..state.config.clone() }
        };
        let (sink, was_ready) = (self.observer.sink(self.id), Arc::new(AtomicBool::new(false)));
        let tap = Some(self.observer.tap(self.id));
        let start = Node::start_on(listeners, config, sink.clone(), self.continuity.clone(), tap);
        let is_ready = was_ready.clone();
        let started = process.spawn(async move {
            let node = Arc::new(start.await?);
            let started = (Arc::downgrade(&node), node.address().clone());
            task::spawn(async move {
                node.ready(1).await;
                is_ready.store(true, Ordering::Release);
                std::future::pending::<()>().await;
            });
            Ok(started)
        });
        match started.await.unwrap_or(Err(ControlError::Down(self.id))) {
            Ok((node, address)) => {
                let state = &mut *self.state.lock();
                (state.address, state.running) = (Some(address), Some(Running { process, node, sink, was_ready }));
                Ok(())
            }
            Err(error) => {
                let _ = process.kill().await;
                Err(error)
            }
        }
    }

    /// Closes the node's logs, and ends its process and its trace.
    pub(super) async fn close(&self) {
        let Some(sink) = self.state.lock().running.as_ref().map(|running| running.sink.clone()) else { return };
        let _ = self.inside(|node| async move { node.close().await }).await;
        self.kill().await;
        sink.end(self.id);
    }
}

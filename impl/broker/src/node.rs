//! A node: its listeners, and a broker, a controller or both behind them.

use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{MetadataImage, clean_stop_proof};
use bellwether_env::task::{self, JoinHandle};
use bellwether_env::time;
use bellwether_security::ClientSecurity;
use bellwether_trace::{Event, NodeId};
use bellwether_wire::{RequestKind, ResponseKind, decode_response};
use bytes::Bytes;
use parking_lot::{Mutex, RwLock};
use tokio::sync::watch;

use crate::api::Api;
use crate::clock::Clock;
use crate::config::{Config, ConfigError, HostPort, Voter};
use crate::continuity::Continuity;
use crate::controller::ControllerNode;
use crate::error::StartError;
use crate::host::{self, Groups, Shares, Transactions};
use crate::metadata::{ControllerLink, Metadata, Registration, Signals};
use crate::net::tap::{Step, Tap};
use crate::net::{
    BoundListener, Limits, OpenListener, OpenListeners, RequestContext, Response, Service, follow_limits, serve,
};
use crate::quorum::Recovered;
use crate::replica::{Inboxes, Outbox, Replicas, Store};
use crate::replication::Replication;
use crate::runtime::Runtime;
use crate::security::{Callee, Security};
use crate::sink::TraceSink;

/// Timeout for the controller to complete a broker's controlled shutdown.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_millis(1500);

/// A running node.
pub struct Node {
    id: NodeId,
    address: HostPort,
    /// The name of the listener at `address`.
    listener: Arc<str>,
    voter: Option<Voter>,
    broker: Option<Arc<Api>>,
    controller: Option<Arc<ControllerNode>>,
    tasks: Mutex<Vec<JoinHandle<()>>>,
    store: Arc<Store>,
}

impl Node {
    /// Recovers the logs on disk, writes the `start` event, and runs the node. [`Node::ready`] waits until a broker is
    /// ready. Requires Tokio's multi-threaded runtime, because file operations block their thread.
    pub async fn start(config: Config, sink: Arc<TraceSink>) -> Result<Node, StartError> {
        config.check()?;
        if config.controller && config.voters.len() > 1 && config.log_dir.is_none() && config.metadata_dir().is_none() {
            tracing::warn!("this voter has no data directory: if it is restarted, the cluster may lose metadata");
        }
        let (listeners, continuity) = (OpenListeners::of_node(&config).await?, Continuity::of(&config, None));
        Node::start_on(listeners, config, sink, continuity, None).await
    }

    /// Starts a node on open listeners. The future is boxed, or each crate that starts a node would compile the whole
    /// server again.
    pub(crate) fn start_on(
        listeners: OpenListeners,
        config: Config,
        sink: Arc<TraceSink>,
        continuity: Option<Arc<Continuity>>,
        tap: Option<Arc<dyn Tap>>,
    ) -> Step<'static, Result<Node, StartError>> {
        Box::pin(Node::assemble(listeners, config, sink, continuity, tap))
    }

    async fn assemble(
        listeners: OpenListeners,
        config: Config,
        sink: Arc<TraceSink>,
        continuity: Option<Arc<Continuity>>,
        tap: Option<Arc<dyn Tap>>,
    ) -> Result<Node, StartError> {
        let id = config.node_id;
        let voter = listeners.voter(id);
        let mut reached = listeners
            .broker
            .iter()
            .chain(&listeners.controller)
            .filter_map(|open| Some((open.name.clone(), open.address.clone()?)));
        let (listener, address) = reached.next().ok_or_else(|| ConfigError("listeners: there is none".into()))?;
        let (clock, security) = (Clock::start(), Arc::new(Security::new(&config)?));
        let runtime = || Runtime::secured(config.clone(), sink.clone(), clock, security.clone(), continuity.clone());
        // Locks the data directory first, so that no other process uses it from here on.
        let store = Arc::new(Store::open(&config)?);
        let recover = || Recovered::open(&config, &store, listeners.controller_endpoints(&config));
        let mut recovered = config.controller.then(recover).transpose()?;
        let broker = match config.broker {
            true => Some(Broker::open(runtime(), &store, &listeners)?),
            false => None,
        };
        let logs = broker.as_ref().map_or_else(Vec::new, |broker| broker.api.replicas.recovered());
        let clean = broker.as_ref().is_some_and(|broker| broker.api.metadata.registration.previous_epoch >= 0);
        if let Some(recovered) = &mut recovered {
            recovered.take_part(&config, &store, clean || !logs.is_empty())?;
        }
        // `start` must be the node's first event, so record it before any part of the node runs.
        sink.record(id, [Event::Start { logs, clean }]);
        let controller = match recovered {
            Some(recovered) => Some(ControllerNode::start(runtime(), store.clone(), recovered).await?),
            None => None,
        };
        let mut tasks = Vec::new();
        if let Some(controller) = &controller {
            let bound = |OpenListener { name, socket, .. }| BoundListener {
                security: security.listener(&name),
                name,
                socket,
                protected: false,
            };
            // Separate limits, so that brokers can reach the controller whatever clients do.
            let bound_listeners = listeners.controller.into_iter().map(bound).collect();
            let limits = Arc::new(Limits::of(&config).await);
            tasks.push(task::spawn(serve(bound_listeners, controller.clone(), limits, sink.clone(), None)));
        }
        let broker = broker.map(Broker::run);
        if let Some(api) = &broker {
            let several = listeners.broker.len() > 1;
            let inter_broker = listeners.inter_broker;
            let bound = |OpenListener { name, socket, .. }| {
                let protected = several && name == inter_broker;
                BoundListener { security: security.listener(&name), name, socket, protected }
            };
            let mut bound_listeners = Vec::from_iter(listeners.broker.into_iter().map(bound));
            let limits = Arc::new(Limits::of(&config).await);
            tasks.push(task::spawn(follow_limits(limits.clone(), api.runtime.configured())));
            let api = api.clone();
            tasks.push(task::spawn(async move {
                crate::metadata::wait_until_accepting(&api.metadata.registration, &mut bound_listeners).await;
                serve(bound_listeners, api, limits, sink, tap).await;
            }));
        }
        Ok(Node { id, address, listener, voter, broker, controller, tasks: Mutex::new(tasks), store })
    }

    /// The node's id.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// The address for clients, on the first listener. For a pure controller, the controller's address.
    pub fn address(&self) -> &HostPort {
        &self.address
    }

    /// The advertised address on this client listener.
    pub fn address_of(&self, listener: &str) -> Option<HostPort> {
        Some(self.broker.as_ref()?.metadata.registration.endpoints.get(listener)?.clone().into())
    }

    /// This node's entry in `controller.quorum.voters`, if it is a controller.
    pub fn voter(&self) -> Option<&Voter> {
        self.voter.as_ref()
    }

    /// Waits until the controller considers this broker running, and the broker knows of `brokers` unfenced brokers. A
    /// pure controller is ready immediately.
    pub async fn ready(&self, brokers: usize) {
        let Some(api) = &self.broker else { return };
        let metadata = &api.metadata;
        // Cannot fail: the senders live as long as the broker.
        let _ = metadata.registration.running.subscribe().wait_for(|running| *running).await;
        let unfenced = |image: &MetadataImage| image.brokers().values().filter(|b| !b.fenced).count();
        metadata.until(|image| image.unfenced(self.id) && unfenced(image) >= brokers).await;
        metadata.registration.serving_clients().await;
    }

    /// Shuts down cleanly: the controller moves the broker's leaderships, if it responds in time, and the leader of the
    /// quorum hands over. Then the node stops serving, and closes its logs.
    pub async fn shutdown(self) {
        if !self.ends_whole_cluster_in_memory() {
            self.hand_over().await;
        }
        self.close().await;
    }

    /// Hands the leadership of its partitions and of the quorum to other nodes.
    pub(crate) async fn hand_over(&self) {
        self.leave().await;
        if let Some(controller) = &self.controller {
            controller.quorum.leave().await;
        }
    }

    /// How many brokers are registered.
    pub(crate) fn brokers(&self) -> usize {
        self.broker.as_ref().map_or(0, |api| api.metadata.image.read().brokers().len())
    }

    /// The committed metadata: the broker's image, or else the controller's.
    pub(crate) fn image(&self) -> Option<&RwLock<MetadataImage>> {
        let of_broker = self.broker.as_ref().map(|api| &api.metadata.image);
        of_broker.or(self.controller.as_ref().map(|controller| &controller.image))
    }

    /// How this node's broker logs in to other brokers.
    pub(crate) fn client_security(&self) -> Option<ClientSecurity> {
        Some(self.broker.as_ref()?.runtime.security.client(Callee::Broker))
    }

    /// The name of the listener at [`Node::address`].
    pub(crate) fn listener(&self) -> &str {
        &self.listener
    }

    /// Passes a request to the broker without a connection. Boxed for the same reason as [`Node::start_on`].
    pub(crate) fn ask(&self, version: i16, request: RequestKind) -> Step<'_, Option<ResponseKind>> {
        Box::pin(self.handle(version, request))
    }

    async fn handle(&self, version: i16, request: RequestKind) -> Option<ResponseKind> {
        let key = request.api_key();
        let context = RequestContext::local(self.listener.clone(), "bellwether-control", key, version);
        let pieces = match self.broker.as_ref()?.call(context, request).await {
            Response::Now(pieces) => pieces,
            Response::Later(pieces, _) => pieces.await?,
            Response::Nothing | Response::Close | Response::FromFiles(..) => return None,
        };
        let after_length = Bytes::from(pieces.concat()).slice(size_of::<i32>()..);
        decode_response(key, version, after_length).ok().map(|(.., response)| response)
    }

    /// Removes everything that has expired because a test advanced the clock.
    pub(crate) async fn expire(&self) {
        let Some(api) = self.broker.clone() else { return };
        host::expire(&api.groups, &api.transactions, &api.shares);
        let _ = task::spawn_blocking(move || api.replicas.expire()).await;
    }

    /// Requests a controlled shutdown from the controller. Without one, the broker leads until its session expires.
    pub(crate) async fn leave(&self) {
        if let Some(api) = &self.broker
            && api.runtime.config.text("controlled.shutdown.enable") == "true"
        {
            let registration = &api.metadata.registration;
            registration.leave();
            let mut stopped: watch::Receiver<bool> = registration.stopped.subscribe();
            let _ = time::timeout(SHUTDOWN_TIMEOUT, stopped.wait_for(|s| *s)).await;
        }
    }

    /// Whether the cluster ends with this process. Its nodes then have nothing to hand over, and must not show clients a
    /// leader epoch that the restart forgets. deviation[broker.records-in-memory]
    pub(crate) fn ends_whole_cluster_in_memory(&self) -> bool {
        let Some(api) = &self.broker else { return false };
        api.runtime.continuity.as_ref().is_some_and(|continuity| continuity.is_whole(&api.metadata.image.read()))
    }

    pub(crate) async fn close(&self) {
        let tasks = std::mem::take(&mut *self.tasks.lock());
        for task in tasks {
            task.abort();
            let _ = task.await;
        }
        if let Some(api) = &self.broker {
            api.replicas.stop_cleaning();
            api.runtime.shut_down().await;
            let registration = &api.metadata.registration;
            let proof = clean_stop_proof(api.runtime.config.rules, registration.epoch(), registration.previous_epoch);
            api.replicas.close(proof).await;
        }
        if let Some(controller) = &self.controller {
            controller.close().await;
        }
        // An aborted task may hold the store a moment longer, but a restart must find the directories free.
        self.store.unlock();
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        self.tasks.get_mut().iter().for_each(JoinHandle::abort);
        if let Some(api) = &self.broker {
            api.replicas.stop_cleaning();
            api.runtime.abort();
        }
        if let Some(controller) = &self.controller {
            controller.abort();
        }
    }
}

/// A broker with all its parts, whose tasks do not run yet.
pub(crate) struct Broker {
    pub(crate) api: Arc<Api>,
    pub(crate) replication: Arc<Replication>,
    pub(crate) groups: Arc<Groups>,
    transactions: Arc<Transactions>,
    pub(crate) inboxes: Inboxes,
    signals: Signals,
}

impl Broker {
    /// Recovers the logs on disk.
    pub(crate) fn open(
        runtime: Arc<Runtime>,
        store: &Arc<Store>,
        listeners: &OpenListeners,
    ) -> Result<Broker, StartError> {
        let (outbox, inboxes) = Outbox::new();
        let (replicas, previous_epoch) = Replicas::open(&runtime, store.clone(), outbox)?;
        let link = ControllerLink::new(runtime.clone(), listeners.voter(runtime.node()));
        let (registration, signals) =
            Registration::new(listeners.endpoints(&runtime.config), listeners.inter_broker.clone(), previous_epoch);
        let metadata = Metadata::new(replicas, store.clone(), link, registration);
        let replication = Arc::new(Replication::new(metadata.clone()));
        let groups = Groups::new(metadata.clone());
        let transactions = Transactions::new(metadata.clone(), groups.clone());
        let shares = Shares::new(metadata.clone(), groups.clone());
        let api = Api::new(metadata, replication.clone(), groups.clone(), transactions.clone(), shares);
        Ok(Broker { api, replication, groups, transactions, inboxes, signals })
    }

    /// Starts the broker's tasks.
    fn run(self) -> Arc<Api> {
        let Broker { api, replication, groups, transactions, inboxes, signals } = self;
        api.metadata.run(signals);
        replication.run(inboxes.replication);
        host::run(groups, transactions, api.shares.clone(), inboxes.leadership);
        api.replicas.run(inboxes.maintenance);
        api
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 1)]
    async fn a_shutdown_frees_the_directory_although_the_store_is_still_held() {
        let dir = tempfile::tempdir().unwrap();
        let mut config = Config { log_dir: Some(dir.path().to_owned()), ..Config::default() };
        config.set("listeners", "PLAINTEXT://127.0.0.1:0").unwrap();
        let node = Node::start(config.clone(), Arc::new(TraceSink::off())).await.unwrap();
        let _held = node.store.clone();
        assert!(Store::open(&config).is_err());
        node.shutdown().await;
        assert!(Store::open(&config).is_ok());
    }
}

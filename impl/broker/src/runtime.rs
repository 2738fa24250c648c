//! Shared by all parts of a broker: configuration, clock, trace and tasks.

use std::future::Future;
use std::sync::Arc;

use bellwether_core::Rules;
use bellwether_env::sim::World;
use bellwether_env::task::{self, JoinSet};
use bellwether_trace::{Event, NodeId};
use parking_lot::Mutex;
use tokio::sync::{Semaphore, watch};

use crate::clock::Clock;
use crate::config::Config;
use crate::continuity::Continuity;
use crate::security::Security;
use crate::sink::TraceSink;

pub(crate) struct Runtime {
    /// The initial configuration. Parts of it can change at run time: see [`Runtime::live`].
    pub(crate) config: Config,
    configured: watch::Sender<Arc<Config>>,
    pub(crate) clock: Clock,
    pub(crate) sink: Arc<TraceSink>,
    /// Shared by a node's broker and its controller.
    pub(crate) security: Arc<Security>,
    /// Set if the whole cluster is in this process, and in memory.
    pub(crate) continuity: Option<Arc<Continuity>>,
    /// Limits concurrent long-running work.
    long_running: Arc<Semaphore>,
    tasks: Mutex<JoinSet<()>>,
    /// Held while the stores are read, so that a reload with an earlier configuration cannot finish after a later one.
    reloading: Mutex<()>,
}

impl Runtime {
    #[cfg(test)]
    pub(crate) fn new(config: Config, sink: Arc<TraceSink>, clock: Clock) -> Arc<Runtime> {
        Runtime::secured(config, sink, clock, Arc::default(), None)
    }

    pub(crate) fn secured(
        config: Config,
        sink: Arc<TraceSink>,
        clock: Clock,
        security: Arc<Security>,
        continuity: Option<Arc<Continuity>>,
    ) -> Arc<Runtime> {
        Arc::new(Runtime {
            security,
            configured: watch::Sender::new(Arc::new(config.clone())),
            config,
            clock,
            sink,
            continuity,
            long_running: Arc::new(Semaphore::new(task::parallelism().div_ceil(2))),
            tasks: Mutex::new(JoinSet::new()),
            reloading: Mutex::new(()),
        })
    }

    /// This node's id.
    pub(crate) fn node(&self) -> NodeId {
        self.config.node_id
    }

    /// The configuration in effect.
    pub(crate) fn live(&self) -> Arc<Config> {
        self.configured.borrow().clone()
    }

    /// The configuration in effect, for tasks that follow its changes.
    pub(crate) fn configured(&self) -> watch::Receiver<Arc<Config>> {
        self.configured.subscribe()
    }

    /// Applies another configuration.
    pub(crate) fn configure(&self, config: Arc<Config>) {
        self.configured.send_replace(config);
    }

    /// Reads the key stores and trust stores again, with the configuration in effect.
    pub(crate) fn reload_stores(&self) {
        let _alone = self.reloading.lock();
        if let Err(error) = self.security.reload(&self.live(), false) {
            tracing::warn!("the listeners keep their certificates: {error}");
        }
    }

    /// Writes events of this node to the trace.
    pub(crate) fn record(&self, events: impl IntoIterator<Item = Event>) {
        self.sink.record(self.config.node_id, events);
    }

    /// Panics if `broken` names an invariant. Only debug builds and simulated nodes check, and only while every rule is
    /// on, because a mutant is meant to violate invariants.
    pub(crate) fn assert_invariants(&self, broken: impl FnOnce() -> Option<&'static str>) {
        if (cfg!(debug_assertions) || World::is_here()) && self.config.rules == Rules::all() {
            let broken = broken();
            assert!(broken.is_none(), "node {} broke an invariant: {}", self.node(), broken.unwrap_or_default());
        }
    }

    /// Runs a task until the broker stops.
    pub(crate) fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        let mut tasks = self.tasks.lock();
        while tasks.try_join_next().is_some() {}
        tasks.spawn(task);
    }

    /// Runs a client's long-running work on a blocking thread. Such work uses at most half of the processors, which
    /// leaves the rest to other clients. `None` if the node stops.
    pub(crate) async fn run_blocking<T: Send + 'static>(&self, work: impl FnOnce() -> T + Send + 'static) -> Option<T> {
        let permit = self.long_running.clone().acquire_owned().await.ok()?;
        let work = move || {
            // The work continues, and keeps its permit, even if the client disconnects.
            let _permit = permit;
            work()
        };
        task::spawn_blocking(work).await.ok()
    }

    /// Ends all tasks, and waits until they have ended.
    pub(crate) async fn shut_down(&self) {
        let mut tasks = std::mem::take(&mut *self.tasks.lock());
        tasks.shutdown().await;
    }

    /// Ends all tasks without waiting, as a crash would.
    pub(crate) fn abort(&self) {
        self.tasks.lock().abort_all();
    }
}

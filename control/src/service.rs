//! The control service: carries out faults, waits, topics and resets, and decides which calls may run together. It
//! knows nothing of HTTP.

mod inject;
mod records;
mod report;
mod start;
mod topics;
mod wait;

use std::sync::{Arc, OnceLock};

use bellwether_registry::{Decoder, Registry, Settings};
use parking_lot::Mutex;
use serde_json::{Value, json};
use tokio::sync::{RwLock, Semaphore, watch};

use crate::admin::{Admin, NewTopic, RegistryCluster};
use crate::application::Finding;
use crate::error::Error;
use crate::faults::{Faults, finish};
use crate::fields::Values;
use crate::requests::Requests;
use crate::seed::Seed;
use crate::target::{NodeState, Target};
use crate::verdict::Verdicts;

/// The most changes and waits in progress. Their sum stays below the server's limit on connections, so quick calls
/// always get through.
const MAX_CHANGES: usize = 64;
const MAX_WAITS: usize = 128;

/// Injects faults into one cluster, waits for its states, and resets it. [`ControlService::serve`] offers this over
/// HTTP.
///
/// ```
/// use bellwether_broker::Config;
/// use bellwether_control::{ControlService, Local, Recorder, Requests, Verdicts, control_token};
/// use tokio::net::TcpListener;
///
/// # #[tokio::main(flavor = "current_thread")]
/// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
/// let mut config = Config::default();
/// config.listen_on("127.0.0.1:0".parse()?);
/// let recorder = Recorder::new(false, None, None, Vec::new(), config.node_ids(1)?.collect())?;
/// let verdicts = Verdicts::new(Some(recorder.clone()));
/// let requests = Requests::new(verdicts.clone());
/// let cluster = Local::start(Some(1), &config, recorder, requests.clone()).await?;
/// cluster.ready().await?;
///
/// let service = ControlService::new(cluster.clone(), requests, verdicts, vec!["orders:6".parse()?]);
/// service.prepare().await?;
/// let listener = TcpListener::bind("127.0.0.1:0").await?;
/// let address = listener.local_addr()?.to_string();
/// tokio::spawn(service.clone().serve(listener, control_token()));
///
/// // Any HTTP client can inject a fault at this address.
/// let fault = serde_json::json!({"kind": "drop", "api": "Produce", "times": 1});
/// let post = move || ureq::post(format!("http://{address}/faults")).config().proxy(None).build().send(fault.to_string());
/// tokio::task::spawn_blocking(post).await??;
/// assert!(service.warnings()[0].contains("never applied"));
/// cluster.shutdown().await;
/// # Ok(())
/// # }
/// ```
pub struct ControlService {
    pub(crate) faults: Faults,
    pub(crate) admin: Admin,
    pub(crate) requests: Arc<Requests>,
    pub(crate) verdicts: Arc<Verdicts>,
    /// Without a URL it only reads, to decode records by the schemas of a registry in another process.
    pub(crate) registry: Registry,
    /// Set if this process serves the registry.
    pub(crate) registry_url: OnceLock<String>,
    /// What the registry held after the first run of the latest sweep.
    pub(crate) schemas_of_first_run: Mutex<Option<Decoder>>,
    seed: Seed,
    /// Shared by changes, exclusive for a reset.
    access: RwLock<()>,
    /// The number of resets that wait for `access`.
    resets_waiting: watch::Sender<usize>,
    changes: Semaphore,
    waits: Semaphore,
}

impl ControlService {
    /// A service for this cluster. [`ControlService::prepare`] and each reset give the cluster what `seed` holds.
    pub fn new(
        target: Arc<dyn Target>,
        requests: Arc<Requests>,
        verdicts: Arc<Verdicts>,
        seed: impl Into<Seed>,
    ) -> Arc<ControlService> {
        let seed = seed.into();
        requests.announce(seed.requested());
        let faults = Faults::new(target, requests.clone());
        let admin = Admin::new(Arc::new(faults.clone()));
        Arc::new(ControlService {
            registry: Registry::new(Arc::new(RegistryCluster(admin.clone())), Settings::default()),
            registry_url: OnceLock::new(),
            schemas_of_first_run: Mutex::default(),
            admin,
            faults,
            requests,
            verdicts,
            seed,
            access: RwLock::default(),
            resets_waiting: watch::Sender::new(0),
            changes: Semaphore::new(MAX_CHANGES),
            waits: Semaphore::new(MAX_WAITS),
        })
    }

    /// A sentence for each listed fault that has not been applied to any request.
    pub fn warnings(&self) -> Vec<String> {
        self.faults.warnings()
    }

    /// Runs a change to its end even if its client hangs up. Only a reset interrupts it, so that nothing begun by one
    /// test delays or disturbs the next.
    pub(crate) async fn change<F>(
        self: Arc<Self>,
        change: impl FnOnce(Arc<ControlService>) -> F,
    ) -> Result<Value, Error>
    where
        F: Future<Output = Result<Value, Error>> + Send + 'static,
    {
        let change = change(self.clone());
        finish(async move {
            let busy = |_| Error::Unavailable(format!("{MAX_CHANGES} changes are in progress already"));
            let _place = self.changes.try_acquire().map_err(busy)?;
            self.unless_reset(change).await?
        })
        .await
    }

    /// Runs a call once no reset is under way. The next reset interrupts it.
    pub(crate) async fn unless_reset<T>(&self, call: impl Future<Output = T>) -> Result<T, Error> {
        let _access = self.access.read().await;
        let mut resets = self.resets_waiting.subscribe();
        tokio::select! {
            biased;
            outcome = call => Ok(outcome),
            _ = resets.wait_for(|waiting| *waiting > 0) => Err(Error::Refused("a reset interrupted this call".into())),
        }
    }

    pub(crate) fn serves_registry(&self) -> bool {
        self.registry_url.get().is_some()
    }

    pub(crate) async fn create_topic(self: Arc<Self>, values: Values) -> Result<Value, Error> {
        let created = self.admin.create_topics(&[topics::from_fields(&values)?]).await?;
        Ok(json!(created.first()))
    }

    pub(crate) async fn reset(self: Arc<Self>, values: Values) -> Result<Value, Error> {
        let topics = self.topics_after_reset(&values)?;
        self.reset_to(topics).await
    }

    /// The topics that a reset with these fields creates.
    pub(crate) fn topics_after_reset(&self, values: &Values) -> Result<Vec<NewTopic>, Error> {
        let mut topics = topics::after_reset(values, self.seed.requested(), self.faults.brokers().len())?;
        if self.resets_to_seed_file() {
            self.seed.add_topics(&mut topics)?;
        }
        Ok(topics)
    }

    /// Empties the cluster, and creates these topics.
    pub(crate) async fn reset_to(self: Arc<Self>, mut topics: Vec<NewTopic>) -> Result<Value, Error> {
        finish(async move {
            self.resets_waiting.send_modify(|waiting| *waiting += 1);
            let _access = self.access.write().await;
            self.resets_waiting.send_modify(|waiting| *waiting -= 1);
            if self.serves_registry() {
                // Learn the ids that other registries have given out, before their records are deleted.
                self.registry.decoder().await;
            }
            let _held = self.requests.hold_clients();
            let warnings = self.faults.reset_and_warn().await?;
            if self.serves_registry() {
                self.registry.reset().await.map_err(Error::Unavailable)?;
            }
            topics::add_others(&mut topics, self.admin.startup_topics_of_others().await?, self.faults.brokers().len());
            let kept = self.faults.kept_topics();
            let created = self.admin.replace_topics(&topics, kept.as_deref()).await?;
            if self.resets_to_seed_file() {
                self.seed.write(&self.admin, &self.registry).await?;
            }
            Ok(json!({"topics": created, "kept": kept.unwrap_or_default(), "warnings": warnings}))
        })
        .await
    }

    /// The verdict on the broker, with the findings on the application.
    pub(crate) async fn verdict(&self) -> Result<Value, Error> {
        let mut verdict = self.verdicts.on_broker(&self.faults).await?;
        if let Some(fields) = verdict.as_object_mut() {
            fields.insert("warnings".into(), self.warnings().into());
            fields.insert("application".into(), json!(self.findings().await.unwrap_or_default()));
        }
        Ok(verdict)
    }

    /// The verdict on the application alone, which the proxy has too.
    pub(crate) async fn application(&self) -> Result<Value, Error> {
        let unwatched = || Error::Refused("a verdict needs a broker started with --verify".into());
        Ok(json!({"application": self.findings().await.ok_or_else(unwatched)?}))
    }

    /// What has gone wrong for the clients since the last reset. `None` unless their records are watched.
    pub(crate) async fn findings(&self) -> Option<Vec<Finding>> {
        self.verdicts.on_application(&self.admin).await
    }

    /// Fails if a node is down without a fault. A node that a fault has stopped counts as healthy, because a container
    /// must not be replaced in the middle of a test.
    pub(crate) fn health(&self) -> Result<Value, Error> {
        let nodes = self.faults.nodes();
        let changing = self.changes.available_permits() < MAX_CHANGES || self.access.try_read().is_err();
        match nodes.iter().find(|node| node.state == NodeState::Down) {
            Some(node) if !changing && !self.faults.any_on_nodes() => {
                Err(Error::Unavailable(format!("node {} is down, and no fault explains it", node.id)))
            }
            _ => Ok(json!({"ok": true, "nodes": nodes})),
        }
    }
}

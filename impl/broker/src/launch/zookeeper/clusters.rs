//! The clusters behind one ZooKeeper address: for each chroot a controller, its settings, and its brokers.

use std::collections::BTreeMap;
use std::io;
use std::path::PathBuf;
use std::sync::Arc;

use anyhow::{Context as _, ensure};
use bellwether_env::fs;
use bellwether_env::time::{self, Instant};
use bellwether_trace::NodeId;
use serde::{Deserialize, Serialize};

use super::users::{self, User};
use super::{REPORT_EVERY, Reply, Report, State};
use crate::config::{Config, HostPort, Voter, ZOOKEEPER_CONNECT};
use crate::node::Node;
use crate::replica::replace;
use crate::sink::TraceSink;

/// Far from the ids that people give to brokers.
const CONTROLLER_ID: NodeId = NodeId::MAX - 1;
/// The first id that Kafka generates.
const FIRST_ID: NodeId = 1001;
const MAX_CLUSTERS: usize = 64;
const MAX_BROKERS: usize = 1000;
const MAX_WAITING_USERS: usize = 1000;
const MIN_ISR: &str = "min.insync.replicas";
const FILE: &str = "clusters.json";
const LOST: &str = "ZooKeeper has lost the metadata of this broker's cluster. Delete the broker's data, or replace its \
    container; to keep a cluster, give ZooKeeper a volume too";
const SEPARATE: &str = "other brokers have the same zookeeper.connect, but this one runs alone. If ZooKeeper started \
    late, add `depends_on` for it, or raise KAFKA_ZOOKEEPER_CONNECTION_TIMEOUT_MS. Delete any data that this broker \
    has written alone, or replace its container, and start it again";

#[derive(Default)]
pub(super) struct Clusters {
    dir: Option<PathBuf>,
    stored: BTreeMap<String, Stored>,
    controllers: BTreeMap<String, Node>,
    /// The running brokers, by process.
    brokers: BTreeMap<String, Heard>,
    /// The users that wait for a controller, each with its chroot.
    users: Vec<(String, User)>,
}

/// What a restart keeps of a cluster, besides its metadata log.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Stored {
    /// Names the controller's folder.
    number: usize,
    settings: BTreeMap<String, String>,
    /// The listeners of each broker that has joined.
    brokers: BTreeMap<NodeId, String>,
}

struct Heard {
    report: Report,
    first: Instant,
    last: Instant,
}

impl Clusters {
    /// Starts the controllers of the clusters in this directory.
    pub(super) async fn open(dir: Option<PathBuf>) -> anyhow::Result<Clusters> {
        let mut clusters = Clusters { dir, ..Clusters::default() };
        let Some(file) = clusters.dir.as_ref().map(|dir| dir.join(FILE)) else { return Ok(clusters) };
        match fs::read(&file).and_then(|bytes| Ok(serde_json::from_slice(&bytes)?)) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            stored => clusters.stored = stored.with_context(|| format!("cannot read {}", file.display()))?,
        }
        for (chroot, cluster) in clusters.stored.clone() {
            clusters.start_controller(&chroot, &cluster).await?;
        }
        Ok(clusters)
    }

    pub(super) fn controller(&self, chroot: &str) -> Option<HostPort> {
        Some(self.controllers.get(chroot)?.address().clone())
    }

    /// A line for each running broker: its path in ZooKeeper, and its PLAINTEXT address if it has one.
    pub(super) fn dump(&mut self) -> String {
        self.forget_silent_brokers();
        let line = |Heard { report, .. }: &Heard| {
            let address = report.plaintext.as_ref().map(|address| format!(" {address}")).unwrap_or_default();
            Some(format!("\t{}/brokers/ids/{}{address}\n", report.chroot, report.id?))
        };
        self.brokers.values().filter_map(line).collect()
    }

    fn forget_silent_brokers(&mut self) {
        self.brokers.retain(|_, heard| heard.last.elapsed() < 10 * REPORT_EVERY);
    }

    /// Responds to a broker. One in this same container is told to run alone if it may, so that faults and verdicts
    /// cover its whole cluster.
    pub(super) async fn report(&mut self, mut report: Report, is_beside: bool) -> anyhow::Result<Reply> {
        self.forget_silent_brokers();
        let now = time::now();
        let first = self.brokers.remove(&report.process).map_or(now, |heard| heard.first);
        ensure!(self.brokers.len() < MAX_BROKERS, "ZooKeeper has {MAX_BROKERS} brokers already");
        // A process that has been silent since this one began may be its predecessor.
        let is_peer = |other: &Heard| other.report.chroot == report.chroot && other.last > first;
        let reply = match &report.state {
            State::Starting { may_be_alone: true, .. }
                if is_beside && self.users.is_empty() && self.stored.is_empty() =>
            {
                Reply::Alone
            }
            State::Starting { was_member: true, .. } | State::Member if !self.stored.contains_key(&report.chroot) => {
                Reply::Stop(LOST.to_owned())
            }
            State::Starting { settings, .. } => Reply::Member(self.admit(&report, settings).await?),
            State::Member => Reply::Member(report.id.context("a member needs an id")?),
            State::Alone if self.brokers.values().any(is_peer) => Reply::Stop(SEPARATE.to_owned()),
            State::Alone => Reply::Alone,
        };
        if let Reply::Member(id) = reply {
            report.id = Some(id);
        }
        self.brokers.insert(report.process.clone(), Heard { report, first, last: now });
        Ok(reply)
    }

    /// Gives a broker its id, and makes sure that its controller runs.
    async fn admit(&mut self, report: &Report, settings: &BTreeMap<String, String>) -> anyhow::Result<NodeId> {
        let Report { chroot, listeners, .. } = report;
        let new = || Stored { number: self.stored.len(), ..Stored::default() };
        let mut cluster = self.stored.get(chroot).cloned().unwrap_or_else(new);
        ensure!(cluster.number < MAX_CLUSTERS, "ZooKeeper has {MAX_CLUSTERS} chroots already");
        let replaced = cluster.brokers.iter().find(|(_, known)| *known == listeners).map(|(id, _)| *id);
        let free = || (FIRST_ID..CONTROLLER_ID).find(|id| !cluster.brokers.contains_key(id));
        let id = report.id.or(replaced).or_else(free).filter(|id| (0..CONTROLLER_ID).contains(id));
        let id = id.with_context(|| format!("broker.id must be at least 0, and less than {CONTROLLER_ID}"))?;
        let is_new = cluster.brokers.insert(id, listeners.clone()).is_none();
        ensure!(cluster.brokers.len() <= MAX_BROKERS, "this cluster has had {MAX_BROKERS} brokers already");

        // The lowest id decides, so the order in which brokers start does not. A controller in memory cannot restart.
        let decides = cluster.brokers.keys().next() == Some(&id) && self.dir.is_some();
        // The brokers enforce the cluster's value, whereas under ZooKeeper each would enforce its own.
        let (own, of_cluster) = (min_isr(settings), min_isr(&cluster.settings));
        let would_lower = if decides { is_new && own < of_cluster } else { own > of_cluster };
        ensure!(
            !would_lower || !self.controllers.contains_key(chroot),
            "this broker has {MIN_ISR}={own}, and its cluster has {of_cluster}: give all brokers the same value, and \
             start the one with the lowest id first"
        );
        if !self.controllers.contains_key(chroot) || decides && cluster.settings != *settings {
            cluster.settings.clone_from(settings);
            self.start_controller(chroot, &cluster).await?;
        } else if cluster.settings != *settings {
            tracing::warn!("broker {id} has other defaults for topics or groups than the cluster, which keeps its own");
        }
        self.stored.insert(chroot.clone(), cluster);
        if let Some(file) = self.dir.as_ref().map(|dir| dir.join(FILE)) {
            let text = serde_json::to_string(&self.stored)?;
            replace(&file, text.as_bytes()).with_context(|| format!("ZooKeeper cannot write {}", file.display()))?;
        }
        self.store_users(chroot).await?;
        Ok(id)
    }

    /// Takes a chroot, a name and credentials, separated by tabs. The script `kafka-configs` reads the response.
    pub(super) async fn add_user(&mut self, line: &str) -> anyhow::Result<&'static str> {
        let mut fields = line.trim_end().splitn(3, '\t');
        let [chroot, name, configs] = [(); 3].map(|()| fields.next().unwrap_or_default());
        self.forget_silent_brokers();
        if self
            .brokers
            .values()
            .any(|Heard { report, .. }| report.chroot == chroot && matches!(report.state, State::Alone))
        {
            return Ok("alone");
        }
        ensure!(self.users.len() < MAX_WAITING_USERS, "{MAX_WAITING_USERS} users wait for a broker already");
        let added = users::parse(name, configs).context("expected a name, and SCRAM-SHA-256=[password=PASSWORD]")?;
        self.users.extend(added.into_iter().map(|user| (chroot.to_owned(), user)));
        self.store_users(chroot).await.map(|()| "added")
    }

    async fn store_users(&mut self, chroot: &str) -> anyhow::Result<()> {
        let Some(controller) = self.controller(chroot) else { return Ok(()) };
        for (_, user) in self.users.extract_if(.., |(of, _)| of == chroot).collect::<Vec<_>>() {
            users::store(&controller, user).await?;
        }
        Ok(())
    }

    async fn start_controller(&mut self, chroot: &str, cluster: &Stored) -> anyhow::Result<()> {
        let mut config = Config { node_id: CONTROLLER_ID, broker: false, ..Config::default() };
        config.take_controller_settings(&cluster.settings)?;
        let address = HostPort { host: "127.0.0.1".to_owned(), port: 0 };
        config.listen_on(address.clone());
        config.voters = vec![Voter { id: CONTROLLER_ID, address }];
        config.log_dir = self.dir.as_ref().map(|dir| dir.join(format!("cluster-{}", cluster.number)));
        config.others.insert(ZOOKEEPER_CONNECT.to_owned(), chroot.to_owned());
        // Brokers authorize their clients. The controller only stores the ACLs.
        config.set("authorizer.class.name", "StandardAuthorizer")?;
        config.set("super.users", "User:ANONYMOUS")?;
        config.check()?;
        if let Some(previous) = self.controllers.remove(chroot) {
            previous.shutdown().await;
        }
        self.controllers.insert(chroot.to_owned(), Node::start(config, Arc::new(TraceSink::off())).await?);
        Ok(())
    }

    pub(super) async fn shutdown(&mut self) {
        while let Some((_, controller)) = self.controllers.pop_first() {
            controller.shutdown().await;
        }
    }
}

fn min_isr(settings: &BTreeMap<String, String>) -> i32 {
    settings.get(MIN_ISR).and_then(|value| value.parse().ok()).unwrap_or(1)
}

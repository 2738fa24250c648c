//! One partition on three brokers, for a program that chooses each step and waits for it in the traces.

use std::fs;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use bellwether_client::{Acks, Client, ClientConfig, ClientError};
use bellwether_trace::{Event, NodeId, PartitionState};
use bytes::Bytes;
use tokio::task::JoinHandle;

use crate::cluster::{BROKERS, Cluster, Plan, Setup, TIMEOUT};
use crate::network::Link;
use crate::traces;

pub const TOPIC: &str = "orders";

/// The partition begins with one committed record and all three replicas in sync, with min.insync.replicas=2.
pub struct Script {
    pub cluster: Cluster,
    /// The first leader.
    pub leader: NodeId,
    /// A follower that is the preferred leader.
    pub preferred: NodeId,
    /// The third replica. The controller elects it last.
    pub follower: NodeId,
    /// The Lamport time of the last event that was waited for.
    now: u64,
    /// Whether it prints its steps.
    verbose: bool,
}

impl Script {
    pub async fn start(setup: &Setup, plan: Plan<'_>, verbose: bool) -> anyhow::Result<Script> {
        let cluster = Cluster::start(setup, plan).await?;
        let client = cluster.client.clone();
        let topic = client.create_topic(TOPIC, 1, 2, &[("min.insync.replicas", "2")]).await?;
        let [leader, follower] = topic.partitions[&0].replicas[..] else { anyhow::bail!("not two replicas") };
        let preferred =
            BROKERS.into_iter().find(|node| ![leader, follower].contains(node)).context("a third broker")?;
        let mut script = Script { cluster, leader, preferred, follower, now: 0, verbose: false };
        script.reassign(&[preferred, leader, follower]).await?;
        script.applied("the third replica joins", leader, |state| state.isr == BROKERS).await?;
        script.send("first", Acks::All).await??;
        script.verbose = verbose;
        script
            .say(&format!("broker {leader} leads; the replicas are {preferred}, {leader} and {follower}, all in sync"));
        Ok(script)
    }

    pub fn say(&self, step: &str) {
        if self.verbose {
            println!("  {step}");
        }
    }

    /// The link from a follower to the first leader.
    pub fn fetches_of(&self, follower: NodeId) -> Link {
        Link::Replication { follower, leader: self.leader }
    }

    pub fn cut(&self, link: Link) {
        self.cluster.network.cut(link);
    }

    pub fn heal(&self, link: Link) {
        self.cluster.network.heal(link);
    }

    /// A client that knows only the first leader.
    fn leaders_client(&self) -> Client {
        let config = ClientConfig { request_timeout: TIMEOUT, ..self.cluster.client.config().clone() };
        let address = self.cluster.client.metadata().brokers.get(&self.leader).cloned();
        Client::unconnected(address.into_iter().collect(), config)
    }

    /// Sends a record to the first leader, once. The task returns its offset.
    pub fn send(&self, value: &'static str, acks: Acks) -> JoinHandle<Result<Option<i64>, ClientError>> {
        let (client, leader) = (self.leaders_client(), self.leader);
        let batch = bellwether_wire::batch::build(&[(None, Some(Bytes::from(value)), -1)], -1, -1, -1);
        tokio::spawn(async move {
            client.refresh(&[TOPIC]).await?;
            client.produce_batch_at(leader, TOPIC, 0, acks, batch).await
        })
    }

    pub async fn elect_preferred(&self) -> Result<(), ClientError> {
        self.cluster.client.elect_leader(TOPIC, 0, false).await
    }

    /// The request may go through any broker that the first leader lists. So this first waits until that leader has
    /// learned of the fencing of each broker that is cut off from the controller.
    pub async fn reassign(&self, replicas: &[NodeId]) -> anyhow::Result<()> {
        let deadline = Instant::now() + TIMEOUT;
        let is_cut_off = |broker: &NodeId| self.cluster.network.is_cut(Link::Controller(*broker));
        while self.leaders_client().refresh(&[]).await?.brokers.keys().any(is_cut_off) {
            ensure!(Instant::now() < deadline, "a broker that is cut off from the controller was not fenced");
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        Ok(self.leaders_client().reassign(TOPIC, 0, Some(replicas)).await?)
    }

    /// Cuts a broker off from the controller, and waits until it is fenced.
    pub async fn expire_session(&mut self, broker: NodeId) -> anyhow::Result<()> {
        self.cut(Link::Controller(broker));
        let is_fenced = |event: &Event| matches!(event, Event::Fence { broker: fenced, .. } if *fenced == broker);
        self.wait(&format!("the session of broker {broker} expires"), |_, event| is_fenced(event)).await
    }

    pub async fn set_min_isr(&self, value: u8) -> Result<(), ClientError> {
        self.cluster.client.alter_config(TOPIC, "min.insync.replicas", Some(&value.to_string())).await
    }

    /// The values that a consumer can read.
    pub async fn read(&self) -> anyhow::Result<Vec<Bytes>> {
        let records = self.cluster.client.read_all(TOPIC, 0).await?;
        Ok(records.into_iter().filter_map(|record| record.value).collect())
    }

    /// Waits for the next event of a node that `is_it`.
    pub async fn wait(&mut self, step: &str, is_it: impl Fn(NodeId, &Event) -> bool) -> anyhow::Result<()> {
        let folder = self.cluster.traces.clone();
        let found = self.cluster.while_alive(traces::wait_for(&folder, self.now, |line| is_it(line.n, &line.event)));
        self.now = found.await?.with_context(|| format!("waiting until {step}"))?;
        self.say(step);
        Ok(())
    }

    /// Waits until a broker has applied such metadata.
    pub async fn applied(
        &mut self,
        step: &str,
        broker: NodeId,
        is_it: impl Fn(&PartitionState) -> bool,
    ) -> anyhow::Result<()> {
        self.wait(step, |node, event| node == broker && matches!(event, Event::Apply { state, .. } if is_it(state)))
            .await
    }

    /// Waits until a broker knows that it leads. Others may learn that first, so the next wait still sees their events.
    pub async fn leads(&mut self, step: &str, broker: NodeId) -> anyhow::Result<()> {
        let before = self.now;
        self.applied(step, broker, |state| state.leader == Some(broker)).await?;
        self.now = before;
        Ok(())
    }

    /// Keeps metadata from the first leader. Its fetch of the metadata log has returned before this function does, so
    /// everything that the controller decides from now on reaches it in one update.
    pub async fn stall_metadata(&self) {
        self.cut(Link::Metadata(self.leader));
        tokio::time::sleep(Duration::from_millis(1_500)).await;
        self.say(&format!("broker {} gets no more metadata", self.leader));
    }

    /// Makes the agent hold the next thread that comes to a place. The cluster needs the change for that place.
    pub fn hold(&self, place: &str) -> anyhow::Result<()> {
        Ok(fs::write(self.cluster.traces.join(format!("hold-{place}")), "")?)
    }

    pub async fn wait_until_held(&self, place: &str, step: &str) -> anyhow::Result<()> {
        let deadline = Instant::now() + TIMEOUT;
        while !self.held(place).exists() {
            ensure!(Instant::now() < deadline, "no thread came to {place}");
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        self.say(step);
        Ok(())
    }

    pub fn release(&self, place: &str) -> anyhow::Result<()> {
        Ok(fs::remove_file(self.held(place))?)
    }

    fn held(&self, place: &str) -> PathBuf {
        self.cluster.traces.join(format!("held-{place}"))
    }

    /// Ends all faults, and waits until all replicas are in sync after an election.
    pub async fn recover(&mut self) -> anyhow::Result<()> {
        self.cluster.network.heal_all();
        let running: Vec<NodeId> = self.cluster.nodes.started().collect();
        for node in BROKERS.into_iter().filter(|node| !running.contains(node)) {
            self.cluster.nodes.start(node)?;
        }
        let is_in_sync = |state: &PartitionState| state.isr == BROKERS && state.leader_epoch > 0;
        self.applied("all brokers are back, and in sync", self.leader, is_in_sync).await
    }
}

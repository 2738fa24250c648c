//! Runs with our load and random faults. Each run has every kind of fault, in an order that its seed chooses.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use anyhow::{bail, ensure};
use bellwether_client::{Acks, Client, ResponseError};
use bellwether_env::sim::Rng;
use bellwether_model::kafka::Protocol;
use bellwether_oracle::Coverage;
use bellwether_trace::{NodeId, Rule};
use bellwether_workload::load::{ClientPlan, Command, CommandOutcome, Load, LoadConfig, SharedHistory, carry_out};
use tokio::task::JoinSet;

use crate::cluster::{BROKERS, Cluster, Plan, Setup, TIMEOUT, rack};
use crate::network::Link;
use crate::traces;

pub const SETTINGS: &str =
    "replica.lag.time.max.ms=2000\nreplica.socket.timeout.ms=3000\ncontroller.socket.timeout.ms=3000\n";

/// Has two partitions. Its min.insync.replicas changes between 2 and 3.
const ORDERS: &str = "orders";
/// Is reassigned among the brokers, and loses its oldest records.
const MOVED: &str = "moved";
/// Has two replicas, and allows unclean elections.
const RISKY: &str = "risky";
/// Gets batches that are out of order.
const GAP: &str = "gap";

#[derive(Clone, Copy, Debug)]
enum Fault {
    Kill,
    /// A kill after which a log lacks its last bytes.
    PowerLoss,
    /// A controlled shutdown.
    Stop,
    Pause,
    CutFollower,
    CutMetadata,
    CutController,
    Elect,
    Reassign,
    Cancel,
    Configure,
    DeleteRecords,
}

/// The faults of a run, and how often it has each.
const FAULTS: [(Fault, usize); 12] = [
    (Fault::Kill, 1),
    (Fault::PowerLoss, 1),
    (Fault::Stop, 1),
    (Fault::Pause, 2),
    (Fault::CutFollower, 5),
    (Fault::CutMetadata, 1),
    (Fault::CutController, 1),
    (Fault::Elect, 10),
    (Fault::Reassign, 6),
    (Fault::Cancel, 2),
    (Fault::Configure, 2),
    (Fault::DeleteRecords, 2),
];

/// What ends a fault.
#[derive(Clone, Copy, PartialEq, Debug)]
enum Recovery {
    Start(NodeId),
    /// Starts a node once it has stopped.
    Restart(NodeId),
    /// Waits until a node that is starting responds.
    Await(NodeId),
    Resume(NodeId),
    Heal(Link),
}

/// Returns whether the model of Kafka allows every step of every run.
pub async fn run(setup: &Setup, seeds: Range<u64>) -> anyhow::Result<bool> {
    let (mut coverage, mut broken, mut accepted, mut events) = (Coverage::default(), BTreeMap::new(), 0, 0);
    let mut lacking: BTreeMap<Rule, u64> = traces::lacking_rules().map(|rule| (rule, 0)).collect();
    let runs = seeds.end - seeds.start;
    for seed in seeds {
        let (folder, problems) = record(setup, seed).await?;
        let verdict = traces::validate(&folder, Protocol::Kafka44.rules())?;
        println!("seed {seed}: {}", traces::describe(&verdict));
        if let Some(first) = problems.first() {
            println!("    problems that the clients saw: {}. The first: {first}", problems.len());
        }
        for id in verdict.violations.iter().filter_map(|at| at.id.clone()).collect::<BTreeSet<_>>() {
            *broken.entry(id).or_insert(0) += 1;
        }
        if verdict.accepted {
            (accepted, events) = (accepted + 1, events + verdict.events());
            coverage.add(&verdict.coverage);
            traces::seen_lacking(&folder)?.into_iter().for_each(|rule| *lacking.entry(rule).or_default() += 1);
        }
    }
    println!("\n{accepted} of {runs} runs with {events} events accepted as kafka-4.4.");
    let list = |names: Vec<&str>| if names.is_empty() { "none".to_owned() } else { names.join(", ") };
    println!("Actions of the model that did not occur: {}.", list(coverage.missing_actions()));
    broken.iter().for_each(|(id, runs)| println!("Kafka followed its model and broke {id} in {runs} of the runs."));
    println!("The rules that Kafka lacks, each with the number of runs that it would reject:");
    lacking.iter().for_each(|(rule, runs)| println!("    {rule}: {runs}"));
    println!("For the details: bellwether validate --as kafka-4.4 {}", setup.out.join("faults-SEED").display());
    Ok(accepted == runs)
}

/// Returns the folder of the traces, and what was wrong in the eyes of the clients.
async fn record(setup: &Setup, seed: u64) -> anyhow::Result<(PathBuf, Vec<String>)> {
    let name = format!("faults-{seed}");
    let cluster = Cluster::start(setup, Plan { run: Some(&name), settings: SETTINGS, ..Plan::default() }).await?;
    let (client, history) = (cluster.client.clone(), SharedHistory::default());
    let mut run =
        Run { cluster, history, rng: Rng::new(seed), recoveries: Vec::new(), commands: JoinSet::new(), min_isr: 2 };
    run.create_topics().await?;
    let load = Load::start(&client, LoadConfig::default(), &clients(), &run.history, &mut run.rng);
    let mut faults: Vec<Fault> = FAULTS.iter().flat_map(|(fault, times)| std::iter::repeat_n(*fault, *times)).collect();
    while !faults.is_empty() {
        let fault = faults.swap_remove(run.rng.index(faults.len()));
        // Two nodes are down at most, and a controlled shutdown needs a quorum.
        let may_be_down = match fault {
            Fault::Kill | Fault::PowerLoss | Fault::Pause => 1,
            Fault::Stop => 0,
            _ => BROKERS.len(),
        };
        while run.up().len() + may_be_down < BROKERS.len() {
            run.recover_for(Duration::from_millis(200)).await?;
        }
        run.inject(fault)?;
        let pause = Duration::from_millis(run.rng.below(2_500));
        run.recover_for(pause).await?;
    }
    while !run.recoveries.is_empty() {
        run.recover_for(Duration::from_millis(200)).await?;
    }
    let Run { mut cluster, history, commands, .. } = run;
    commands.join_all().await;
    cluster.while_alive(client.wait_until_all_list(BROKERS.len())).await??;
    for topic in [ORDERS, MOVED, RISKY, GAP] {
        cluster.in_sync(topic).await?;
    }
    send_out_of_order(&client).await?;
    let mut problems = cluster.while_alive(load.finish()).await?;
    let judgement = history.lock().unwrap_or_else(std::sync::PoisonError::into_inner).check();
    problems.extend(judgement.of_topics().anomalies.iter().map(ToString::to_string));
    Ok((cluster.end()?, problems))
}

fn clients() -> Vec<ClientPlan> {
    let producer = |topic: &str, acks, every_ms| ClientPlan::Producer {
        topic: topic.into(),
        acks,
        idempotent: acks == -1,
        batch: 5,
        every_ms,
    };
    let reader = |topic: &str, partition, rack| ClientPlan::Reader { topic: topic.into(), partition, rack };
    vec![
        producer(ORDERS, -1, 30),
        producer(ORDERS, 1, 100),
        producer(MOVED, -1, 50),
        producer(RISKY, 0, 100),
        reader(ORDERS, 0, None),
        reader(ORDERS, 1, Some(rack(BROKERS[0]))),
        reader(MOVED, 0, None),
        reader(RISKY, 0, None),
    ]
}

/// No producer of the load skips a sequence number. Kafka accepts any number in an empty log (KAFKA-15591).
async fn send_out_of_order(client: &Client) -> anyhow::Result<()> {
    let (id, epoch) = client.init_producer_id().await?;
    let batch = |sequence| bellwether_wire::batch::build(&[(None, None, -1)], id, epoch, sequence);
    client.produce_batch(GAP, 0, Acks::One, batch(1)).await?;
    let error = client.produce_batch(GAP, 0, Acks::One, batch(3)).await.err().and_then(|error| error.broker_error());
    ensure!(error == Some(ResponseError::OutOfOrderSequenceNumber), "a batch after a gap got {error:?}");
    Ok(())
}

struct Run {
    cluster: Cluster,
    history: SharedHistory,
    rng: Rng,
    /// Each with the time at which it is due.
    recoveries: Vec<(Instant, Recovery)>,
    commands: JoinSet<()>,
    /// Of [`ORDERS`].
    min_isr: u8,
}

impl Run {
    async fn create_topics(&self) -> anyhow::Result<()> {
        let (safe, unclean) = (("min.insync.replicas", "2"), ("unclean.leader.election.enable", "true"));
        for (topic, partitions, replication, (name, value)) in
            [(ORDERS, 2, 3, safe), (MOVED, 1, 2, safe), (RISKY, 1, 2, unclean), (GAP, 1, 1, safe)]
        {
            let configs = [(name.to_owned(), value.to_owned())].into();
            let create = Command::CreateTopic { topic: topic.into(), partitions, replication, configs };
            let outcome = carry_out(&self.cluster.client, &self.history, &create).await;
            ensure!(outcome == CommandOutcome::Done, "cannot create {topic}: {outcome:?}");
        }
        Ok(())
    }

    /// The nodes that are neither down, stopping, starting nor paused.
    fn up(&self) -> Vec<NodeId> {
        let ends = |node| [Recovery::Start, Recovery::Restart, Recovery::Await, Recovery::Resume].map(|of| of(node));
        BROKERS.into_iter().filter(|node| !self.recoveries.iter().any(|(_, due)| ends(*node).contains(due))).collect()
    }

    fn any<T: Copy>(&mut self, of: &[T]) -> T {
        of[self.rng.index(of.len())]
    }

    fn shuffled_brokers(&mut self) -> Vec<NodeId> {
        let mut left = BROKERS.to_vec();
        BROKERS.map(|_| left.swap_remove(self.rng.index(left.len()))).into()
    }

    fn inject(&mut self, fault: Fault) -> anyhow::Result<()> {
        let node = self.any(&self.up());
        let (topic, partition) = self.any(&[(ORDERS, 0), (ORDERS, 1), (MOVED, 0), (RISKY, 0)]);
        match fault {
            Fault::Kill | Fault::PowerLoss => {
                self.cluster.nodes.kill(node)?;
                if matches!(fault, Fault::PowerLoss) {
                    self.cluster.cut_log(node, ORDERS, 1 + self.rng.below(5_000))?;
                }
                self.later(Recovery::Start(node));
            }
            Fault::Stop => {
                self.cluster.nodes.process(node)?.terminate()?;
                self.later(Recovery::Restart(node));
            }
            Fault::Pause => {
                self.cluster.nodes.process(node)?.pause()?;
                self.later(Recovery::Resume(node));
            }
            Fault::CutFollower => {
                let others: Vec<NodeId> = BROKERS.into_iter().filter(|other| *other != node).collect();
                let leader = self.any(&others);
                self.cut(Link::Replication { follower: node, leader });
            }
            Fault::CutMetadata => self.cut(Link::Metadata(node)),
            Fault::CutController => self.cut(Link::Controller(node)),
            Fault::Elect if topic == ORDERS => {
                let reorder =
                    Command::Reassign { topic: topic.into(), partition, replicas: Some(self.shuffled_brokers()) };
                self.commands([reorder, Command::Elect { topic: topic.into(), partition, unclean: false }]);
            }
            Fault::Elect => {
                let unclean = topic == RISKY && self.rng.below(2) == 0;
                self.command(Command::Elect { topic: topic.into(), partition, unclean });
            }
            Fault::Reassign => {
                let mut replicas = self.shuffled_brokers();
                replicas.truncate(self.any(&[2, 2, 3]));
                self.command(Command::Reassign { topic: MOVED.into(), partition: 0, replicas: Some(replicas) });
            }
            Fault::Cancel => self.command(Command::Reassign { topic: MOVED.into(), partition: 0, replicas: None }),
            Fault::Configure => {
                self.min_isr = if self.min_isr == 2 { 3 } else { 2 };
                let (name, value) = ("min.insync.replicas".into(), Some(self.min_isr.to_string()));
                self.command(Command::AlterConfig { topic: ORDERS.into(), name, value });
            }
            Fault::DeleteRecords => {
                self.command(Command::DeleteRecords { topic: MOVED.into(), partition: 0, keep: 20 })
            }
        }
        Ok(())
    }

    fn cut(&mut self, link: Link) {
        self.cluster.network.cut(link);
        self.later(Recovery::Heal(link));
    }

    /// Some faults end before a session expires or a follower leaves the ISR, and some afterwards.
    fn later(&mut self, recovery: Recovery) {
        self.recoveries.push((Instant::now() + Duration::from_millis(1_000 + self.rng.below(5_000)), recovery));
    }

    fn command(&mut self, command: Command) {
        self.commands([command]);
    }

    /// Starts commands that run in turn. A cluster with faults may refuse them, or not respond.
    fn commands<const N: usize>(&mut self, commands: [Command; N]) {
        let (client, history) = (self.cluster.client.with_retry_timeout(Duration::ZERO), self.history.clone());
        self.commands.spawn(async move {
            for command in commands {
                carry_out(&client, &history, &command).await;
            }
        });
    }

    /// Lets time pass, and ends the faults that are due.
    async fn recover_for(&mut self, time: Duration) -> anyhow::Result<()> {
        tokio::time::sleep(time).await;
        for (due, recovery) in std::mem::take(&mut self.recoveries) {
            let nodes = &mut self.cluster.nodes;
            match recovery {
                _ if due + TIMEOUT < Instant::now() => bail!("the cluster is stuck at {recovery:?}"),
                _ if due > Instant::now() => self.recoveries.push((due, recovery)),
                Recovery::Restart(node) if nodes.process(node)?.exited().is_none() => {
                    self.recoveries.push((due, recovery));
                }
                Recovery::Start(node) | Recovery::Restart(node) => {
                    nodes.start(node)?;
                    self.recoveries.push((due, Recovery::Await(node)));
                }
                Recovery::Await(node) => {
                    let process = nodes.process(node)?;
                    ensure!(process.exited().is_none(), "node {node} did not start:\n{}", process.tail());
                    if !self.cluster.responds(node).await {
                        self.recoveries.push((due, recovery));
                    }
                }
                Recovery::Resume(node) => nodes.process(node)?.resume()?,
                Recovery::Heal(link) => self.cluster.network.heal(link),
            }
        }
        Ok(())
    }
}

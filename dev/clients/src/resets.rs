//! `--resets`: a producer and a member of a group stay open while the broker is reset, and restarted in memory. That is
//! how test suites use them.
//!
//! After each reset or restart, the topic must have its requested shape. The producer must get a batch acknowledged, the
//! topic must hold that batch, and the member must read it. Neither client is ever restarted.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::ops::Range;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use bellwether_testing::{Broker, Builder, Fault, Until};
use bellwether_workload::ports::Ports;

use crate::PARTITIONS;
use crate::catalog::{CLIENTS, CLIENTS_GATE, Client, Protocol};
use crate::harness::print_result;
use crate::install::{Installed, Places, install_all};
use crate::parallel::run_parallel;
use crate::plan::Args;
use crate::program::Program;
use crate::report::Event;
use crate::run_files::RunFiles;
use crate::schedules::{SIZE, records};

const TOPIC: &str = "orders";
/// Enough records to reach most partitions.
const BATCH: usize = 20;
/// Every this many resets, the process is restarted too.
const RESETS_PER_RESTART: usize = 4;
/// The time that a client gets for a batch. Only a run that fails waits so long.
const STALL: Duration = Duration::from_secs(90);

/// Members of KIP-848 send heartbeats often, and no node is taken for dead on a busy machine.
const SETTINGS: [(&str, u32); 6] = [
    ("group.consumer.min.heartbeat.interval.ms", 500),
    ("group.consumer.heartbeat.interval.ms", 500),
    ("broker.session.timeout.ms", 60_000),
    ("replica.lag.time.max.ms", 60_000),
    ("controller.quorum.fetch.timeout.ms", 10_000),
    ("controller.quorum.request.timeout.ms", 10_000),
];

/// Runs each client with each group protocol that it has, on one node and on three. Returns whether all have passed.
pub(crate) fn check(args: &Args, resets: usize, program: &Path, places: &Places) -> anyhow::Result<bool> {
    let is_wanted = |client: &&Client| {
        CLIENTS_GATE.contains(&client.name)
            && (args.clients.is_empty() || args.clients.iter().any(|it| it == client.name))
    };
    let clients: Vec<_> = CLIENTS.iter().filter(is_wanted).collect();
    ensure!(!clients.is_empty(), "nothing to run: only these clients are tested over resets: {CLIENTS_GATE:?}");
    let installed = install_all(&clients, places)?;
    let files = RunFiles::new(args.keep.as_deref(), &places.build)?;
    let mut cases = Vec::new();
    for client in clients {
        for protocol in client.groups.iter().filter(|protocol| **protocol != Protocol::Changing) {
            cases.extend([1, 3].map(|nodes| (client.name, *protocol, nodes)));
        }
    }
    let passed = run_parallel(cases, 4, |(client, protocol, nodes)| {
        let (name, begun) = (format!("{client}-{}-{nodes}", protocol.name()), Instant::now());
        let dir = files.dir().join(&name);
        let broker = SETTINGS.iter().fold(Broker::builder().binary(program), |it, (name, ms)| it.config(name, ms));
        let broker = args.broker_arguments.iter().fold(broker, Builder::arg);
        let commits_without_epoch = client == "java" && protocol == Protocol::Consumer;
        // If a leader moves just before aiokafka resets an offset, it asks the former one until its metadata expires.
        let age = if client == "aiokafka" { " --metadata-age 10000" } else { "" };
        let member = format!("--mode member --group readers --session 10000 --protocol {}{age}", protocol.name());
        let run = Run::start(broker, nodes, &installed[client], &member, &dir);
        let outcome = run.and_then(|run| Run { commits_without_epoch, ..run }.go(resets));
        let faults = Vec::from_iter(outcome.err().map(|error| format!("{name}: {error:#}")));
        print_result(&name, faults.is_empty(), &faults, begun.elapsed().as_secs_f64());
        files.end_run(&dir, faults.is_empty());
        faults.is_empty()
    });
    let (good, restarts) = (passed.iter().filter(|passed| **passed).count(), resets / RESETS_PER_RESTART);
    println!("{good} of {} pairs of clients stayed open over {resets} resets and {restarts} restarts", passed.len());
    Ok(good == passed.len())
}

struct Run {
    builder: Builder,
    broker: Broker,
    nodes: u16,
    producer: Program,
    member: Program,
    /// The number of records that the producer has been given.
    sent: usize,
    /// Whether the member commits without an epoch once it is fenced. If it repeats such a commit to the next cluster,
    /// that looks like the commit of a consumer without a group. So each test waits for this member's commit.
    commits_without_epoch: bool,
    _ports: Ports,
}

impl Run {
    /// `member` has the options of the member's program.
    fn start(builder: Builder, nodes: u16, client: &Installed, member: &str, dir: &Path) -> anyhow::Result<Run> {
        fs::create_dir_all(dir)?;
        let ports = Ports::reserve(nodes.into())?;
        let builder = builder
            .nodes(nodes)
            .verify()
            .topic(&format!("{TOPIC}:{PARTITIONS}"))
            .arg(format!("--listen=127.0.0.1:{}", ports.numbers().start));
        let broker = builder.start()?;
        let common = format!("--bootstrap {} --topic {TOPIC} --partitions 0 --backoffs default", broker.address());
        let start = |role: &str, options: &str| {
            let line = format!("{common} --name {role} {options}");
            let arguments: Vec<String> = line.split(' ').map(str::to_owned).collect();
            Program::start(client, &arguments, &dir.join(format!("{role}.log")), &records(), false)
        };
        let producer = start("producer", "--mode write")?;
        let member = start("member", member)?;
        Ok(Run { builder, broker, nodes, producer, member, sent: 0, commits_without_epoch: false, _ports: ports })
    }

    fn go(mut self, resets: usize) -> anyhow::Result<()> {
        self.test().context("at the start")?;
        for number in 1..=resets {
            // Three and four have no common factor, so restarts too come both with and without higher leader epochs.
            if number % 3 == 1 {
                self.raise_leader_epochs()?;
                self.test().with_context(|| format!("after the elections before reset {number}"))?;
            }
            // This batch may reach either cluster, so it may be lost.
            let in_flight = (number % 2 == 0).then(|| self.send());
            self.broker.reset(&[]).with_context(|| format!("reset {number}"))?;
            if let Some(batch) = in_flight {
                self.results(batch).with_context(|| format!("during reset {number}"))?;
            }
            self.test().with_context(|| format!("after reset {number}"))?;
            if number % RESETS_PER_RESTART == 0 {
                self.broker.stop()?;
                self.broker = self.builder.start()?;
                self.test().with_context(|| format!("after restart {}", number / RESETS_PER_RESTART))?;
            }
        }
        Ok(self.broker.stop()?)
    }

    /// What a test of the application does that has used faults.
    fn raise_leader_epochs(&self) -> anyhow::Result<()> {
        if self.nodes == 1 {
            self.broker.fault(Fault::restart().node(1))?;
            return Ok(self.broker.wait(Until::leader(TOPIC))?);
        }
        for partition in 0..PARTITIONS {
            self.broker.fault(Fault::elect(TOPIC).partition(partition))?;
        }
        Ok(())
    }

    /// What each test of the application does.
    fn test(&mut self) -> anyhow::Result<()> {
        self.check_shape()?;
        let batch = self.send();
        if let Some((number, error)) = self.results(batch.clone())?.first_key_value() {
            bail!("record {number} has failed: {error}");
        }
        wait(&mut self.member, "the member does not read the records", |member| {
            let read: BTreeSet<_> = member.report().reads.iter().filter_map(|read| read.number.clone().ok()).collect();
            batch.clone().all(|number| read.contains(&number))
        })?;
        if self.commits_without_epoch {
            wait(&mut self.member, "the member does not commit", |member| {
                matches!(member.report().events.last(), Some((_, Event::Committed { .. })))
            })?;
        }
        let stored = self.broker.records(TOPIC, 0, Duration::from_secs(10))?;
        let keys: Vec<_> = stored.into_iter().filter_map(|record| record.key).collect();
        for number in batch {
            let copies = keys.iter().filter(|key| **key == format!("key-{number}").as_bytes()).count();
            ensure!(copies == 1, "record {number} was acknowledged, and the topic has it {copies} times");
        }
        Ok(())
    }

    fn check_shape(&self) -> anyhow::Result<()> {
        let state = self.broker.state()?;
        let topic = state["topics"].as_array().into_iter().flatten().find(|topic| topic["name"] == TOPIC);
        let partitions = topic.and_then(|topic| topic["partitions"].as_array()).context("the topic is missing")?;
        let replicas: Vec<_> = partitions.iter().map(|it| it["replicas"].as_array().map_or(0, Vec::len)).collect();
        let requested = vec![usize::from(self.nodes); PARTITIONS as usize];
        ensure!(replicas == requested, "the topic's partitions have {replicas:?} replicas instead of {requested:?}");
        Ok(())
    }

    fn send(&mut self) -> Range<usize> {
        let batch = self.sent..self.sent + BATCH;
        self.sent = batch.end;
        let numbers: Vec<String> = batch.clone().map(|number| number.to_string()).collect();
        self.producer.tell(&format!("send {SIZE} {}", numbers.join(" ")));
        batch
    }

    /// Waits for the result of each record. Returns the errors.
    fn results(&mut self, batch: Range<usize>) -> anyhow::Result<BTreeMap<usize, String>> {
        wait(&mut self.producer, "the producer gets no result", |producer| {
            let report = producer.report();
            report.acknowledged.len() + report.failed.len() == batch.end
        })?;
        Ok(self.producer.report().failed.iter().filter(|(number, _)| batch.contains(number)).cloned().collect())
    }
}

/// Waits for a client, which must keep running. `stalled` is the error if it takes too long.
fn wait(client: &mut Program, stalled: &str, is_done: impl Fn(&Program) -> bool) -> anyhow::Result<()> {
    let deadline = Instant::now() + STALL;
    while !is_done(client) {
        client.report().check_contract()?;
        if let Some(status) = client.ended() {
            bail!("{stalled}: it exited with {status}: {}", client.last_error());
        }
        ensure!(Instant::now() < deadline, "{stalled} within {} s: {}", STALL.as_secs(), client.last_error());
        std::thread::sleep(Duration::from_millis(10));
    }
    Ok(())
}

//! Runs a client as the members of a share group, while they and the brokers are killed.

mod judge;

use std::fmt::Write as _;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use bellwether_client::{Client as Admin, ClientConfig, LATEST, Topic};
use bellwether_workload::cluster::{Cluster, ClusterSpec};

use crate::PARTITIONS;
use crate::install::Installed;
use crate::page::Entry;
use crate::program::Program;
use crate::report::{Records, Report};
use crate::table::Summary;
use crate::traces::judge_traces;
use crate::transactions::{INPUT, Input, WAIT_TIMEOUT, leader};
use judge::{Counts, judge};

const GROUP: &str = "workers";
const STATE: &str = "__share_group_state";
/// A record that reaches the delivery limit goes to this topic. So if the topic stays empty, the group has accepted
/// every record below its start offsets.
const DEAD_LETTERS: &str = "dlq.workers";
const MEMBERS: usize = 3;

const BROKER_CONFIG: [(&str, &str); 6] = [
    ("min.insync.replicas", "2"),
    // One coordinator has all states, so killing it affects every partition.
    ("share.coordinator.state.topic.num.partitions", "1"),
    ("offsets.topic.num.partitions", "3"),
    ("group.share.session.timeout.ms", "3000"),
    ("group.share.record.lock.duration.ms", "3000"),
    ("group.share.delivery.count.limit", "10"),
];

/// The process that a step kills.
#[derive(Clone, Copy, Debug)]
enum Victim {
    Member,
    ShareCoordinator,
    Leader,
    GroupCoordinator,
}

/// The victims of one round, in order.
const ROUND: [Victim; 4] = [Victim::Member, Victim::ShareCoordinator, Victim::Leader, Victim::GroupCoordinator];

/// A run of one client.
pub(crate) struct Run<'a> {
    client: &'static str,
    program: &'a Installed,
    /// Directory for the programs' standard error.
    dir: PathBuf,
    members: Vec<Program>,
    /// The reports of all members so far.
    reports: Vec<Arc<Mutex<Report>>>,
    kills: usize,
    /// Members that exited with an error, and were replaced.
    exits: usize,
    /// The longest time from a kill until the group's start offset had passed a later record in every partition.
    longest_pause: Duration,
}

/// The results of a client.
pub(crate) struct Row {
    /// The client's line in the table.
    line: String,
    pub(crate) entry: Entry,
    pub(crate) summary: Summary,
}

impl<'a> Run<'a> {
    pub(crate) fn new(client: &'static str, program: &'a Installed, dir: PathBuf) -> Run<'a> {
        let (members, reports, longest_pause) = Default::default();
        Run { client, program, dir, members, reports, kills: 0, exits: 0, longest_pause }
    }

    /// Starts a cluster, kills this many processes, and checks what the members saw and the traces.
    pub(crate) async fn row(mut self, mut spec: ClusterSpec, kills: usize) -> anyhow::Result<Row> {
        let begun = Instant::now();
        std::fs::create_dir_all(&self.dir)?;
        spec.config = BROKER_CONFIG.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
        let mut cluster = Cluster::start(spec).await?;
        let outcome = self.run(&mut cluster, kills).await.map_err(|error| format!("{error:#}"));
        let versions = self.members.first().map(|member| member.report().versions.clone()).unwrap_or_default();
        self.members.clear();
        let stopped = cluster.stop().await.map_err(|error| error.to_string());
        let trace = Some(stopped.and_then(|()| judge_traces(cluster.traces())));
        let counts = match outcome {
            Ok(Counts { records, deliveries, confirmed }) => format!("ok | {records} | {deliveries} | {confirmed}"),
            Err(_) => "**FAILED** | – | – | –".into(),
        };
        let Run { client, kills, exits, longest_pause, .. } = self;
        let line = format!("| {client} | {kills} | {counts} | {exits} | {:.1} |", longest_pause.as_secs_f64());
        let (name, seconds) = (format!("{client}, share group"), begun.elapsed().as_secs_f64());
        let summary = Summary { name, versions, failure: outcome.err(), trace, seconds };
        Ok(Row { line, entry: Entry::judged(client, "", summary.good()), summary })
    }

    async fn run(&mut self, cluster: &mut Cluster, kills: usize) -> anyhow::Result<Counts> {
        let admin = Admin::connect(&cluster.bootstrap(), ClientConfig::default()).await?;
        let bootstrap = cluster.bootstrap().join(",");
        admin.create_topic(DEAD_LETTERS, 1, 3, &[("errors.deadletterqueue.group.enable", "true")]).await?;
        for (name, value) in
            [("share.auto.offset.reset", "earliest"), ("errors.deadletterqueue.topic.name", DEAD_LETTERS)]
        {
            admin.alter_group_config(GROUP, name, Some(value)).await?;
        }
        admin.create_topic(INPUT, PARTITIONS, 3, &[]).await?;
        self.members = (0..MEMBERS).map(|_| self.spawn(&bootstrap)).collect::<Result<_, _>>()?;
        let input = Input::start(&admin);
        let mut passed = 1;
        self.wait_for_start(&admin, &bootstrap, passed).await.context("before the first kill")?;
        for (step, victim) in ROUND.into_iter().cycle().take(kills).enumerate() {
            for topic in [INPUT, STATE, "__consumer_offsets"] {
                admin
                    .wait_for_topic(topic, WAIT_TIMEOUT, |t: &Topic| t.partitions.values().all(|p| p.isr.len() == 3))
                    .await?;
            }
            let round = step / ROUND.len();
            let broker = match victim {
                Victim::Member => None,
                Victim::ShareCoordinator => Some(leader(&admin, STATE, 0).await?),
                Victim::Leader => Some(leader(&admin, INPUT, round as i32 % PARTITIONS).await?),
                Victim::GroupCoordinator => Some(admin.coordinator(GROUP).await?),
            };
            let slot = self.wait_for_delivery().await?;
            // A member holds its records for 50 ms. Early rounds kill during that time, and later rounds at about the
            // time when the member accepts the records.
            tokio::time::sleep(Duration::from_millis(12) * (1 + round as u32 % 5)).await;
            match broker {
                Some(node) => cluster.kill(node)?,
                None => {
                    self.members[slot].kill()?;
                    self.members[slot] = self.spawn(&bootstrap)?;
                }
            }
            let killed = Instant::now();
            (self.kills, passed) = (self.kills + 1, input.end() + 1);
            let went_on = self.wait_for_start(&admin, &bootstrap, passed).await;
            input.check()?;
            went_on.with_context(|| format!("kill {} ({victim:?})", step + 1))?;
            self.longest_pause = self.longest_pause.max(killed.elapsed());
            if let Some(node) = broker {
                cluster.restart(node).await?;
            }
        }
        input.stop().await?;
        self.members.iter_mut().for_each(Program::release);
        for member in &mut self.members {
            member.finish(WAIT_TIMEOUT).await.context("a member, at the end")?;
        }
        let dead = admin.list_offset(DEAD_LETTERS, 0, LATEST).await?;
        ensure!(dead == 0, "{dead} records reached the delivery limit");
        let reports: Vec<_> =
            self.reports.iter().map(|report| report.lock().unwrap_or_else(PoisonError::into_inner)).collect();
        reports.iter().try_for_each(|report| report.check_contract())?;
        judge(reports.iter().map(|report| &report.shared), passed).map_err(anyhow::Error::msg)
    }

    /// Waits until a member has just got records, and returns its slot.
    async fn wait_for_delivery(&self) -> anyhow::Result<usize> {
        let began = Instant::now();
        loop {
            if let Some(slot) = self.members.iter().position(|member| member.report().opened > Some(began)) {
                return Ok(slot);
            }
            ensure!(began.elapsed() < WAIT_TIMEOUT, "no member has received records");
            tokio::time::sleep(Duration::from_millis(2)).await;
        }
    }

    /// Waits until the stored start offset of every partition has reached `offset`, and replaces members that exit.
    async fn wait_for_start(&mut self, admin: &Admin, bootstrap: &str, offset: i64) -> anyhow::Result<()> {
        let began = Instant::now();
        loop {
            let starts = admin.share_starts(GROUP, INPUT, PARTITIONS).await;
            if starts.as_ref().is_ok_and(|starts| (0..PARTITIONS).all(|p| starts.get(&p) >= Some(&offset))) {
                return Ok(());
            }
            for slot in 0..MEMBERS {
                let Some(status) = self.members[slot].ended() else { continue };
                let reason = format!("a member exited with {status}: {}", self.members[slot].stderr_tail());
                self.exits += 1;
                ensure!(self.exits <= self.kills, "{reason}");
                eprintln!("{}, after kill {}: {reason}", self.client, self.kills);
                self.members[slot] = self.spawn(bootstrap)?;
            }
            if began.elapsed() > WAIT_TIMEOUT {
                let tails: Vec<String> = self.members.iter().map(Program::stderr_tail).collect();
                bail!("the start offsets {starts:?} are below {offset}; {}", tails.join("; "));
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    fn spawn(&mut self, bootstrap: &str) -> anyhow::Result<Program> {
        let partitions = PARTITIONS.to_string();
        let named = [
            ("mode", "share"),
            ("bootstrap", bootstrap),
            ("topic", INPUT),
            ("partitions", &partitions),
            ("group", GROUP),
        ];
        let arguments: Vec<String> =
            named.iter().flat_map(|(name, value)| [format!("--{name}"), value.to_string()]).collect();
        let log = self.dir.join(format!("member-{}.log", self.reports.len() + 1));
        let member =
            Program::start(self.program, &arguments, &log, &Arc::new(Records::new(&[], 1, PARTITIONS)), false)?;
        self.reports.push(member.shared_report());
        Ok(member)
    }
}

/// The table of share groups, if there are any rows.
pub(crate) fn markdown(rows: &[Row]) -> String {
    if rows.is_empty() {
        return String::new();
    }
    let mut text = String::from(
        "## Share groups: members, leaders and coordinators are killed with SIGKILL; every record is accepted\n\n\
         Members release every tenth record once. *Confirmed* counts the records whose accept a member saw confirmed;\n\
         none of these was delivered again. *Exits* counts members that stopped with an error and were replaced. Last\n\
         column: the most seconds from a kill until the group had passed a later record in every partition.\n\
         [tests/clients](../tests/clients/README.md#share-groups) describes the run.\n\n\
         | client | kills | all accepted | records | deliveries | confirmed | exits | longest pause |\n\
         |---|---|---|---|---|---|---|---|\n",
    );
    for row in rows {
        let _ = writeln!(text, "{}", row.line);
    }
    text + "\n"
}

//! Runs a client as the members of a group: members join, one is killed, and then the coordinator, while records are
//! written.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use bellwether_client::{Client as Admin, ClientConfig, LATEST};
use bellwether_workload::cluster::Cluster;
use tokio::task::JoinHandle;

use crate::catalog::{Client, Protocol};
use crate::group_judge::{Counts, MemberReport, PolledOffsets, judge};
use crate::install::Installed;
use crate::program::Program;
use crate::report::{Records, Report};

/// The session timeout. Kafka's default is 45 s, and a killed member is only detected after that.
pub(crate) const SESSION: Duration = Duration::from_secs(3);

/// The steps of a run, in order.
pub(crate) const STEPS: &[&str] =
    &["two members share", "a third joins", "one is killed", "another joins", "the coordinator is killed"];

/// The parameters of a run.
pub(crate) struct Group<'a> {
    pub(crate) client: &'static Client,
    pub(crate) protocol: Protocol,
    pub(crate) member: &'a Installed,
    pub(crate) writer: &'a Installed,
    pub(crate) records: Arc<Records>,
    /// The file with the values, and the size of each.
    pub(crate) values: &'a Path,
    pub(crate) size: usize,
    /// Directory for the programs' standard error.
    pub(crate) logs: PathBuf,
    /// Duration in seconds for writing the first two thirds of the records. Those that remain are written at once, just
    /// before the coordinator is killed.
    pub(crate) before: f64,
    /// Duration in seconds for writing the last third.
    pub(crate) seconds: f64,
    /// Maximum time to wait for anything.
    pub(crate) timeout: Duration,
}

/// Results collected so far, useful even if the run ends early.
#[derive(Debug, Default)]
pub(crate) struct Progress {
    pub(crate) versions: String,
    /// For each of [`STEPS`], the time until the members reported that they share all partitions. For the last step, it
    /// is the time until every partition had a newer committed offset.
    pub(crate) took: Vec<Duration>,
}

const TOPIC: &str = "records";
const GROUP: &str = "readers";

impl Group<'_> {
    /// Runs all steps on this cluster.
    pub(crate) async fn run(&self, cluster: &mut Cluster, progress: &mut Progress) -> anyhow::Result<Counts> {
        let admin = Admin::connect(&cluster.bootstrap(), ClientConfig::default()).await?;
        let config = [("min.insync.replicas", "2")];
        admin.create_topic(TOPIC, self.records.partitions, 3, &config).await?;
        let whole = |t: &bellwether_client::Topic| t.partitions.values().all(|p| p.isr.len() == 3);
        admin.wait_for_topic(TOPIC, self.timeout, whole).await?;
        let mut members = Members {
            group: self,
            bootstrap: cluster.bootstrap().join(","),
            alive: Vec::new(),
            killed: None,
            watch: Watch::start(&cluster.bootstrap(), self.records.partitions).await?,
        };

        members.join()?;
        members.join()?;
        progress.took.push(members.shared().await?);
        // Start writing only now, since some clients take long to start.
        let mut writer = self.write(&members.bootstrap)?;
        progress.versions = members.alive.first().map(|(_, m)| m.report().versions.clone()).unwrap_or_default();
        members.check_protocol(&admin).await?;
        members.join()?;
        progress.took.push(members.shared().await?);
        members.kill_one().await?;
        progress.took.push(members.shared().await?);
        members.check_protocol(&admin).await?;
        members.join()?;
        progress.took.push(members.shared().await?);
        members.check_protocol(&admin).await?;

        writer.open_gate();
        let written = writer.report().acknowledged.len();
        let coordinator = admin.coordinator(GROUP).await?;
        let before = members.watch.see().committed.clone();
        cluster.kill(coordinator)?;
        ensure!(written < self.records.count(), "all was written before the coordinator was killed");
        // The second gate has kept some records for the next coordinator, however long the kill took.
        writer.open_gate();
        let on = |m: &mut Members<'_>| {
            let polled = m.watch.see();
            (0..m.group.records.partitions).all(|p| polled.committed.get(&p) > before.get(&p))
        };
        progress.took.push(members.wait("the next coordinator accepts no commits", on).await?);
        cluster.restart(coordinator).await?;

        writer.finish(self.timeout).await.context("the producer")?;
        ensure!(writer.report().failed.is_empty(), "the producer: {:?}", writer.report().failed);
        let mut ends = BTreeMap::new();
        for partition in 0..self.records.partitions {
            ends.insert(partition, admin.list_offset(TOPIC, partition, LATEST).await?);
        }
        let expected = ends.clone();
        members.wait("not all is committed", |m| m.watch.see().committed == expected).await?;
        members.finish(&admin, &ends).await
    }

    fn start(&self, installed: &Installed, name: &str, more: Vec<(&str, String)>, to: &str) -> anyhow::Result<Program> {
        let mut arguments = Vec::new();
        let common = [
            ("bootstrap", to.to_string()),
            ("topic", TOPIC.to_string()),
            ("partitions", self.records.partitions.to_string()),
        ];
        for (name, value) in common.into_iter().chain(more) {
            arguments.extend([format!("--{name}"), value]);
        }
        Program::start(installed, &arguments, &self.logs.join(format!("{name}.log")), &self.records, true)
    }

    /// Starts the writer, which is always the same client: the test is about the members.
    fn write(&self, bootstrap: &str) -> anyhow::Result<Program> {
        let count = self.records.count();
        let more = vec![
            ("mode", "produce".to_string()),
            ("records", count.to_string()),
            ("values", self.values.display().to_string()),
            ("size", self.size.to_string()),
            ("idempotence", "on".to_string()),
            ("gate", (count * 2 / 3).to_string()),
            ("second-gate", (count - count / 8).to_string()),
            ("seconds", self.seconds.to_string()),
            ("before", self.before.to_string()),
        ];
        self.start(self.writer, "writer", more, bootstrap)
    }
}

/// The member processes of a group.
struct Members<'a> {
    group: &'a Group<'a>,
    bootstrap: String,
    /// The running members, with their numbers.
    alive: Vec<(usize, Program)>,
    killed: Option<(usize, Program)>,
    watch: Watch,
}

impl Members<'_> {
    fn join(&mut self) -> anyhow::Result<()> {
        let number = 1 + self.alive.len() + usize::from(self.killed.is_some());
        let group = self.group;
        let more = vec![
            ("mode", "member".to_string()),
            ("group", GROUP.to_string()),
            ("protocol", group.protocol.of_member(number).name().to_string()),
            ("session", SESSION.as_millis().to_string()),
        ];
        let member = group.start(group.member, &format!("member-{number}"), more, &self.bootstrap)?;
        self.watch.listen_to(member.shared_report());
        self.alive.push((number, member));
        Ok(())
    }

    /// Checks the group's protocol: KIP-848 if any of its members uses that.
    async fn check_protocol(&self, admin: &Admin) -> anyhow::Result<()> {
        let newer = self.alive.iter().any(|(n, _)| self.group.protocol.of_member(*n) == Protocol::Consumer);
        let due = if newer { Protocol::Consumer } else { Protocol::Classic };
        let protocol = admin.group_type(GROUP).await?;
        let as_due = protocol.as_ref().is_some_and(|found| found.eq_ignore_ascii_case(due.name()));
        ensure!(as_due, "the group's protocol is {protocol:?}");
        Ok(())
    }

    /// Waits until each partition has one owner, and no member has more than its share.
    async fn shared(&mut self) -> anyhow::Result<Duration> {
        let shared = |m: &mut Members<'_>| {
            let partitions = m.group.records.partitions as usize;
            let most = partitions.div_ceil(m.alive.len());
            let mut owned: Vec<i32> = Vec::new();
            for (_, member) in &m.alive {
                let report = member.report();
                if report.assigned.len() > most {
                    return false;
                }
                owned.extend(&report.assigned);
            }
            owned.sort_unstable();
            owned.into_iter().eq(0..m.group.records.partitions)
        };
        let took = self.wait("the partitions are not shared", shared).await;
        took.with_context(|| {
            let has = |(number, member): &(usize, Program)| format!("{number}: {:?}", member.report().assigned);
            self.alive.iter().map(has).collect::<Vec<_>>().join(", ")
        })
    }

    /// Kills the first member while it is working: just after it has processed a record.
    async fn kill_one(&mut self) -> anyhow::Result<()> {
        let read = |m: &Members<'_>| m.alive.first().map_or(0, |(_, member)| member.report().reads.len());
        let before = read(self);
        self.wait("the member to be killed processes nothing", |m| read(m) > before).await?;
        let (number, mut member) = self.alive.remove(0);
        member.kill().with_context(|| format!("member {number}"))?;
        self.killed = Some((number, member));
        Ok(())
    }

    /// Waits for a condition. Fails if a member exits.
    async fn wait(&mut self, why: &str, mut reached: impl FnMut(&mut Self) -> bool) -> anyhow::Result<Duration> {
        let began = Instant::now();
        while !reached(self) {
            for (number, member) in &mut self.alive {
                if let Some(status) = member.ended() {
                    bail!("member {number} exited with {status}: {}", member.stderr_tail());
                }
            }
            if began.elapsed() > self.group.timeout {
                let tail = |(n, m): &(usize, Program)| format!("{n}: {}", m.stderr_tail());
                let tails: Vec<String> = self.alive.iter().map(tail).collect();
                bail!("{why} after {} s; {}", began.elapsed().as_secs(), tails.join("; "));
            }
            tokio::time::sleep(Duration::from_millis(2)).await;
        }
        Ok(began.elapsed())
    }

    /// Stops all members, and checks their reports.
    async fn finish(mut self, admin: &Admin, ends: &BTreeMap<i32, i64>) -> anyhow::Result<Counts> {
        for (_, member) in &mut self.alive {
            member.release();
        }
        for (number, member) in &mut self.alive {
            member.finish(self.group.timeout).await.with_context(|| format!("member {number}"))?;
        }
        self.watch.poll(admin, self.group.records.partitions).await?;
        let polled = self.watch.see();
        let all: Vec<(String, bool, MutexGuard<'_, Report>)> = (self.killed.iter().map(|member| (member, true)))
            .chain(self.alive.iter().map(|member| (member, false)))
            .map(|((number, member), killed)| (format!("member {number}"), killed, member.report()))
            .collect();
        let members: Vec<MemberReport<'_>> =
            all.iter().map(|(name, killed, report)| MemberReport { name, report, killed: *killed }).collect();
        let counts = judge(&self.group.records, ends, &members, &polled).map_err(anyhow::Error::msg)?;
        let tells = self.group.client.reports_commits;
        ensure!(tells == (counts.commits > 0), "unexpected number of reported commits: {}", counts.commits);
        Ok(counts)
    }
}

type Reports = Arc<Mutex<Vec<Arc<Mutex<Report>>>>>;

/// Polls the committed offsets continuously, from outside the group.
struct Watch {
    polled: Arc<Mutex<PolledOffsets>>,
    reports: Reports,
    task: JoinHandle<()>,
}

impl Drop for Watch {
    fn drop(&mut self) {
        self.task.abort();
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Watch {
    async fn start(bootstrap: &[String], partitions: i32) -> anyhow::Result<Watch> {
        let config = ClientConfig { retry_timeout: Duration::from_secs(1), ..ClientConfig::default() };
        let admin = Admin::connect(bootstrap, config).await?;
        let (polled, reports) = (Arc::new(Mutex::new(PolledOffsets::default())), Reports::default());
        let (into, of) = (polled.clone(), reports.clone());
        let task = tokio::spawn(async move {
            loop {
                // Retry while the coordinator is down or still loading.
                if let Err(why) = poll(&admin, partitions, &of, &into).await
                    && !why.is_retriable()
                {
                    lock(&into).wrong.get_or_insert(format!("{why}"));
                }
                tokio::time::sleep(Duration::from_millis(50)).await;
            }
        });
        Ok(Watch { polled, reports, task })
    }

    fn listen_to(&self, report: Arc<Mutex<Report>>) {
        lock(&self.reports).push(report);
    }

    fn see(&self) -> MutexGuard<'_, PolledOffsets> {
        lock(&self.polled)
    }

    /// Stops polling, and polls one last time.
    async fn poll(&self, admin: &Admin, partitions: i32) -> anyhow::Result<()> {
        self.task.abort();
        Ok(poll(admin, partitions, &self.reports, &self.polled).await?)
    }
}

async fn poll(
    admin: &Admin,
    partitions: i32,
    reports: &Reports,
    polled: &Mutex<PolledOffsets>,
) -> Result<(), bellwether_client::ClientError> {
    let mut acknowledged = BTreeMap::new();
    for report in lock(reports).iter() {
        for (partition, offset) in &lock(report).committed {
            let highest = acknowledged.entry(*partition).or_insert(*offset);
            *highest = (*highest).max(*offset);
        }
    }
    let found = admin.committed(GROUP, TOPIC, partitions).await?;
    lock(polled).see(&acknowledged, found);
    Ok(())
}

/// Short session timeouts, so that silent members are detected soon in both protocols. `--test-timeouts` removes the
/// initial rebalance delay.
pub(crate) fn group_config() -> Vec<(String, String)> {
    let session = SESSION.as_millis();
    let mut config = Vec::new();
    for (key, value) in [("session.timeout.ms", session), ("heartbeat.interval.ms", session / 10)] {
        // Set both the default and the minimum.
        config.push((format!("group.consumer.{key}"), value.to_string()));
        config.push((format!("group.consumer.min.{key}"), value.to_string()));
    }
    config
}

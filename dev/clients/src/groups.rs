//! Runs a client as the members of a group: members join, one is killed, and then the coordinator, while records are
//! written.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use bellwether_client::{Client as Looker, ClientConfig, LATEST};
use bellwether_workload::cluster::Cluster;
use tokio::task::JoinHandle;

use crate::catalog::{Client, Protocol};
use crate::group_judge::{Counts, Told, Watched, judge};
use crate::install::Installed;
use crate::program::Program;
use crate::story::{Records, Story};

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
    /// Duration in seconds for writing the first two thirds of the records. Whatever is left of them is written at once
    /// when the coordinator is about to be killed.
    pub(crate) before: f64,
    /// Duration in seconds for writing the last third.
    pub(crate) seconds: f64,
    /// Maximum time to wait for anything.
    pub(crate) patience: Duration,
}

/// Results collected so far, useful even if the run ends early.
#[derive(Debug, Default)]
pub(crate) struct Shown {
    pub(crate) versions: String,
    /// The time that each of [`STEPS`] took until the members reported that they share all partitions or, for the last
    /// one, until every partition had a newer committed offset.
    pub(crate) took: Vec<Duration>,
}

const TOPIC: &str = "records";
const GROUP: &str = "readers";

impl Group<'_> {
    /// Runs all steps on this cluster.
    pub(crate) async fn run(&self, cluster: &mut Cluster, shown: &mut Shown) -> anyhow::Result<Counts> {
        let looker = Looker::connect(&cluster.bootstrap(), ClientConfig::default()).await?;
        let config = [("min.insync.replicas", "2")];
        looker.create_topic(TOPIC, self.records.partitions, 3, &config).await?;
        let whole = |t: &bellwether_client::Topic| t.partitions.values().all(|p| p.isr.len() == 3);
        looker.wait_for_topic(TOPIC, self.patience, whole).await?;
        let mut members = Members {
            group: self,
            bootstrap: cluster.bootstrap().join(","),
            alive: Vec::new(),
            killed: None,
            watch: Watch::start(&cluster.bootstrap(), self.records.partitions).await?,
        };

        members.join()?;
        members.join()?;
        shown.took.push(members.shared().await?);
        // Start writing only now, since some clients take long to start.
        let mut writer = self.write(&members.bootstrap)?;
        shown.versions = members.alive.first().map(|(_, m)| m.story().versions.clone()).unwrap_or_default();
        members.check_protocol(&looker).await?;
        members.join()?;
        shown.took.push(members.shared().await?);
        members.kill_one().await?;
        shown.took.push(members.shared().await?);
        members.check_protocol(&looker).await?;
        members.join()?;
        shown.took.push(members.shared().await?);
        members.check_protocol(&looker).await?;

        writer.open_gate();
        let written = writer.story().acknowledged.len();
        let coordinator = looker.coordinator(GROUP).await?;
        let before = members.watch.see().committed.clone();
        cluster.kill(coordinator)?;
        ensure!(written < self.records.count(), "all was written before the coordinator was killed");
        let on = |m: &mut Members<'_>| {
            let watched = m.watch.see();
            (0..m.group.records.partitions).all(|p| watched.committed.get(&p) > before.get(&p))
        };
        shown.took.push(members.wait("the next coordinator accepts no commits", on).await?);
        cluster.restart(coordinator).await?;

        writer.finish(self.patience).await.context("the producer")?;
        ensure!(writer.story().failed.is_empty(), "the producer: {:?}", writer.story().failed);
        let mut ends = BTreeMap::new();
        for partition in 0..self.records.partitions {
            ends.insert(partition, looker.list_offset(TOPIC, partition, LATEST).await?);
        }
        let expected = ends.clone();
        members.wait("not all is committed", |m| m.watch.see().committed == expected).await?;
        members.finish(&looker, &ends).await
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
        self.watch.listen_to(member.told());
        self.alive.push((number, member));
        Ok(())
    }

    /// Checks the group's protocol: KIP-848 if any of its members uses that.
    async fn check_protocol(&self, looker: &Looker) -> anyhow::Result<()> {
        let newer = self.alive.iter().any(|(n, _)| self.group.protocol.of_member(*n) == Protocol::Consumer);
        let due = if newer { Protocol::Consumer } else { Protocol::Classic };
        let protocol = looker.group_type(GROUP).await?;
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
                let story = member.story();
                if story.assigned.len() > most {
                    return false;
                }
                owned.extend(&story.assigned);
            }
            owned.sort_unstable();
            owned.into_iter().eq(0..m.group.records.partitions)
        };
        let took = self.wait("the partitions are not shared", shared).await;
        took.with_context(|| {
            let has = |(number, member): &(usize, Program)| format!("{number}: {:?}", member.story().assigned);
            self.alive.iter().map(has).collect::<Vec<_>>().join(", ")
        })
    }

    /// Kills the first member while it is working: just after it has processed a record.
    async fn kill_one(&mut self) -> anyhow::Result<()> {
        let read = |m: &Members<'_>| m.alive.first().map_or(0, |(_, member)| member.story().reads.len());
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
            if began.elapsed() > self.group.patience {
                let said = |(n, m): &(usize, Program)| format!("{n}: {}", m.stderr_tail());
                let said: Vec<String> = self.alive.iter().map(said).collect();
                bail!("{why} after {} s; {}", began.elapsed().as_secs(), said.join("; "));
            }
            tokio::time::sleep(Duration::from_millis(2)).await;
        }
        Ok(began.elapsed())
    }

    /// Stops all members, and checks their stories.
    async fn finish(mut self, looker: &Looker, ends: &BTreeMap<i32, i64>) -> anyhow::Result<Counts> {
        for (_, member) in &mut self.alive {
            member.release();
        }
        for (number, member) in &mut self.alive {
            member.finish(self.group.patience).await.with_context(|| format!("member {number}"))?;
        }
        self.watch.look(looker, self.group.records.partitions).await?;
        let watched = self.watch.see();
        let all: Vec<(String, bool, MutexGuard<'_, Story>)> = (self.killed.iter().map(|member| (member, true)))
            .chain(self.alive.iter().map(|member| (member, false)))
            .map(|((number, member), killed)| (format!("member {number}"), killed, member.story()))
            .collect();
        let told: Vec<Told<'_>> =
            all.iter().map(|(name, killed, story)| Told { name, story, killed: *killed }).collect();
        let counts = judge(&self.group.records, ends, &told, &watched).map_err(anyhow::Error::msg)?;
        let tells = self.group.client.tells_commits;
        ensure!(tells == (counts.commits > 0), "unexpected number of reported commits: {}", counts.commits);
        Ok(counts)
    }
}

type Stories = Arc<Mutex<Vec<Arc<Mutex<Story>>>>>;

/// Polls the committed offsets continuously, from outside the group.
struct Watch {
    watched: Arc<Mutex<Watched>>,
    stories: Stories,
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
        let config = ClientConfig { patience: Duration::from_secs(1), ..ClientConfig::default() };
        let looker = Looker::connect(bootstrap, config).await?;
        let (watched, stories) = (Arc::new(Mutex::new(Watched::default())), Stories::default());
        let (into, of) = (watched.clone(), stories.clone());
        let task = tokio::spawn(async move {
            loop {
                // Retry while the coordinator is down or still loading.
                if let Err(why) = look(&looker, partitions, &of, &into).await
                    && !why.is_retriable()
                {
                    lock(&into).wrong.get_or_insert(format!("{why}"));
                }
                tokio::time::sleep(Duration::from_millis(50)).await;
            }
        });
        Ok(Watch { watched, stories, task })
    }

    fn listen_to(&self, story: Arc<Mutex<Story>>) {
        lock(&self.stories).push(story);
    }

    fn see(&self) -> MutexGuard<'_, Watched> {
        lock(&self.watched)
    }

    /// Stops polling, and polls one last time.
    async fn look(&self, looker: &Looker, partitions: i32) -> anyhow::Result<()> {
        self.task.abort();
        Ok(look(looker, partitions, &self.stories, &self.watched).await?)
    }
}

async fn look(
    looker: &Looker,
    partitions: i32,
    stories: &Stories,
    watched: &Mutex<Watched>,
) -> Result<(), bellwether_client::ClientError> {
    let mut acknowledged = BTreeMap::new();
    for story in lock(stories).iter() {
        for (partition, offset) in &lock(story).committed {
            let highest = acknowledged.entry(*partition).or_insert(*offset);
            *highest = (*highest).max(*offset);
        }
    }
    let found = looker.committed(GROUP, TOPIC, partitions).await?;
    lock(watched).see(&acknowledged, found);
    Ok(())
}

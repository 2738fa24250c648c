//! Plays a script to a fresh cluster, and collects the answers.

use std::time::Duration;

use anyhow::{Context as _, anyhow, bail, ensure};

use crate::connection::PATIENCE;
use crate::host;
use crate::nodes::{Cluster, Shape};
use crate::normal::Kept;
use crate::script::{Ask, Script, Step, WAIT};
use crate::session::{Link, Received, Request, Session, codes, fill, has_succeeded};
use crate::value::Value;

/// How long a step with `until` may repeat its request.
const UNTIL: Duration = Duration::from_secs(40);
/// How long to retry while a coordinator is not available yet.
const LOADING: Duration = Duration::from_secs(5);
/// The pause after a request whose answer is read later. Without it, the next step may overtake on another connection.
const HEAD_START: Duration = Duration::from_millis(50);

/// After these requests, a broker may answer the next one from outdated metadata.
const CHANGES: &[&str] = &[
    "CreateTopics",
    "DeleteTopics",
    "CreatePartitions",
    "AlterConfigs",
    "IncrementalAlterConfigs",
    "ElectLeaders",
    "AlterPartitionReassignments",
    "AlterClientQuotas",
    "UpdateFeatures",
    "AlterUserScramCredentials",
    "UnregisterBroker",
    "CreateAcls",
    "DeleteAcls",
    "CreateDelegationToken",
    "RenewDelegationToken",
    "ExpireDelegationToken",
];

/// These report a change of the metadata before the broker's partitions have applied it.
const REPORTS: &[&str] = &["Metadata", "DescribeTopicPartitions", "ListPartitionReassignments"];

/// The answer to a step, in one version.
#[derive(Clone, PartialEq, Debug)]
pub struct Answer {
    /// The step's sentence.
    pub sentence: String,
    /// The request's version.
    pub version: i16,
    /// The answer, or `closed`, or `nothing`.
    pub said: Value,
}

/// A fresh cluster, of real processes or of simulated ones. [`Cluster`] describes these functions.
pub(crate) trait Stage {
    fn given(&self) -> anyhow::Result<Kept>;
    fn address(&self, node: i32) -> String;
    fn running(&self) -> Vec<i32>;
    fn pause_after_changes(&self) -> Duration;
    fn act(&mut self, what: &str, node: i32) -> anyhow::Result<()>;
}

impl Stage for Cluster {
    fn given(&self) -> anyhow::Result<Kept> {
        self.given()
    }

    fn address(&self, node: i32) -> String {
        self.address(node)
    }

    fn running(&self) -> Vec<i32> {
        self.running()
    }

    fn pause_after_changes(&self) -> Duration {
        self.pause_after_changes()
    }

    fn act(&mut self, what: &str, node: i32) -> anyhow::Result<()> {
        self.act(what, node)
    }
}

struct Player<'a> {
    cluster: &'a mut dyn Stage,
    session: Session<'a>,
    answers: Vec<Option<Answer>>,
}

/// Plays all steps. An error means that the environment or the script is at fault, and includes the last answers.
pub fn play(script: &Script, cluster: &mut Cluster) -> anyhow::Result<Vec<Answer>> {
    play_on(script, cluster)
}

pub(crate) fn play_on(script: &Script, cluster: &mut dyn Stage) -> anyhow::Result<Vec<Answer>> {
    let mut player =
        Player { session: Session::new(cluster.given()?, Default::default(), PATIENCE), cluster, answers: Vec::new() };
    let played = player.play(script);
    let answers: Vec<_> = player.answers.into_iter().flatten().collect();
    played.with_context(|| {
        let last = answers.iter().rev().take(5).map(|a| format!("\n  '{}' {}: {}", a.sentence, a.version, a.said));
        format!("cannot play {}; the last answers, newest first:{}", script.name, last.collect::<String>())
    })?;
    Ok(answers)
}

impl<'a> Player<'a> {
    fn play(&mut self, script: &'a Script) -> anyhow::Result<()> {
        for step in &script.steps {
            match step {
                Step::Node(what, ms) if what == WAIT => host::sleep(Duration::from_millis(ms.unsigned_abs().into()))?,
                Step::Node(what, node) => {
                    self.cluster.act(what, *node)?;
                    // A broker lists itself before it leads its partitions. A controller alone has none.
                    if what == "start" && Shape::of(&script.name).is_some() {
                        self.learn()?;
                    }
                }
                Step::Collect(connection) => self.collect(Some(connection))?,
                Step::Ask(ask) => {
                    for version in &ask.versions {
                        self.ask(ask, *version).with_context(|| format!("'{}' in version {version}", ask.sentence))?;
                    }
                }
            }
        }
        self.collect(None)
    }

    fn ask(&mut self, ask: &'a Ask, version: i16) -> anyhow::Result<()> {
        let began = host::now();
        let place = self.answers.len();
        self.answers.push(None);
        loop {
            let filled = |value| fill(value, version, &self.session.kept);
            let connection = Value::Text(ask.connection.clone());
            let (link, body) = ((ask.node, filled(&connection)?.to_string()), filled(&ask.body)?);
            let request = Request { ask, version, sent_as: version, body, began, place };
            self.session.send(&link, &self.cluster.address(ask.node), request)?;
            if ask.later {
                return Ok(host::sleep(HEAD_START)?);
            }
            let Received { full: answer, is_awaited, .. } = self.read_all(&link)?.context("no answer was due")?;
            if CHANGES.contains(&ask.api.as_str()) && has_succeeded(&answer) {
                self.learn()?;
            }
            // COORDINATOR_LOAD_IN_PROGRESS and COORDINATOR_NOT_AVAILABLE; for a single node also NOT_COORDINATOR.
            let loading = if self.cluster.running().len() == 1 { 14..=16 } else { 14..=15 };
            if codes(&answer).iter().any(|(_, code)| loading.contains(code)) && host::now() - began < LOADING {
                host::sleep(Duration::from_millis(20))?;
                continue;
            }
            if is_awaited {
                if !ask.until.is_empty() && REPORTS.contains(&ask.api.as_str()) {
                    self.learn()?;
                }
                return Ok(());
            }
            if host::now() - began > UNTIL {
                bail!("expected an answer with {:?}, but the last one was {answer}", ask.until);
            }
            host::sleep(Duration::from_millis(20))?;
        }
    }

    /// Reads all pending answers on connections with this name, to any node; without a name, on all connections.
    fn collect(&mut self, connection: Option<&str>) -> anyhow::Result<()> {
        self.session.links(connection).iter().try_for_each(|link| self.read_all(link).map(drop))
    }

    /// Reads all pending answers of a connection, and returns the last one.
    fn read_all(&mut self, link: &Link) -> anyhow::Result<Option<Received<'a>>> {
        let mut last = None;
        while let Some(received) = self.session.receive(link, |_| {})? {
            if let Some(missing) = received.lacks {
                bail!(missing);
            }
            let Request { ask, version, place, .. } = received.request;
            self.answers[place] = Some(Answer { sentence: ask.sentence.clone(), version, said: received.said.clone() });
            last = Some(received);
        }
        Ok(last)
    }

    /// Waits until each running broker has applied the metadata that is committed.
    fn learn(&self) -> anyhow::Result<()> {
        let number = |node, api, version, body: &Value, path| {
            crate::ask(&self.cluster.address(node), api, version, body).ok()?.at(path)?.int()
        };
        let log = Value::parse("{topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}");
        let log = log.map_err(|why| anyhow!("{why}"))?;
        let (nodes, began) = (self.cluster.running(), host::now());
        let end = |node: &i32| number(*node, "DescribeQuorum", 0, &log, "topics.0.partitions.0.highWatermark");
        let committed = nodes.iter().find_map(end).unwrap_or(0) - 1;
        for node in nodes {
            let applied = || number(node, "ApiVersions", 3, &crate::software(), "finalizedFeaturesEpoch");
            while applied().is_some_and(|offset| offset < committed) {
                ensure!(host::now() - began < UNTIL, "broker {node} does not reach offset {committed} of the metadata");
                host::sleep(Duration::from_millis(2))?;
            }
        }
        // A broker still has to process the metadata that it has read.
        host::sleep(self.cluster.pause_after_changes())?;
        Ok(())
    }
}

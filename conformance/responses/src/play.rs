//! Plays a script to a fresh cluster, and collects the responses.

use std::time::Duration;

use anyhow::{Context as _, anyhow, bail, ensure};

use crate::cluster::{TestCluster, Topology};
use crate::connection::RESPONSE_TIMEOUT;
use crate::host;
use crate::script::{RequestStep, Script, Step, WAIT};
use crate::session::{Link, Received, Request, Session, codes, fill, has_succeeded};
use crate::value::Value;

/// How long a step with `until` may repeat its request.
const UNTIL: Duration = Duration::from_secs(40);
/// How long to retry while a coordinator is not available yet.
const LOADING: Duration = Duration::from_secs(5);
/// The pause after a request whose response is read later. Without it, the next step may overtake the request on
/// another connection.
const HEAD_START: Duration = Duration::from_millis(50);

/// After these requests, a broker may respond to the next request from outdated metadata.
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

/// These APIs report a change of the metadata before the broker's partitions have applied it.
const REPORTS: &[&str] = &["Metadata", "DescribeTopicPartitions", "ListPartitionReassignments"];

/// The response to a step, in one version.
#[derive(Clone, PartialEq, Debug)]
pub struct Response {
    /// The step's sentence.
    pub sentence: String,
    /// The request's version.
    pub version: i16,
    /// The normalised body of the response. It is `closed` if the broker closed the connection, and `nothing` if no
    /// response was due.
    pub body: Value,
}

struct Player<'a> {
    cluster: &'a mut dyn TestCluster,
    session: Session<'a>,
    responses: Vec<Option<Response>>,
}

/// Plays all steps. An error means that the environment or the script is at fault, and includes the last responses.
pub fn play_on(script: &Script, cluster: &mut dyn TestCluster) -> anyhow::Result<Vec<Response>> {
    let mut player = Player {
        session: Session::new(cluster.initial_values()?, Default::default(), RESPONSE_TIMEOUT),
        cluster,
        responses: Vec::new(),
    };
    let played = player.play(script);
    let responses: Vec<_> = player.responses.into_iter().flatten().collect();
    played.with_context(|| {
        let last = responses.iter().rev().take(5).map(|a| format!("\n  '{}' {}: {}", a.sentence, a.version, a.body));
        format!("cannot play {}; the last responses, newest first:{}", script.name, last.collect::<String>())
    })?;
    Ok(responses)
}

impl<'a> Player<'a> {
    fn play(&mut self, script: &'a Script) -> anyhow::Result<()> {
        for step in &script.steps {
            match step {
                Step::Node(what, ms) if what == WAIT => host::sleep(Duration::from_millis(ms.unsigned_abs().into()))?,
                Step::Node(what, node) => {
                    self.cluster.act(what, *node)?;
                    // Wine may leave a killed process's connection open, and a request on it would wait for ever.
                    if what == "kill" {
                        self.session.close_idle(*node);
                    }
                    // A broker lists itself before it leads its partitions. A controller without brokers has no
                    // partitions.
                    if what == "start" && Topology::of(&script.name).is_some() {
                        self.wait_for_metadata()?;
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

    fn ask(&mut self, ask: &'a RequestStep, version: i16) -> anyhow::Result<()> {
        let began = host::now();
        let place = self.responses.len();
        self.responses.push(None);
        loop {
            let filled = |value| fill(value, version, &self.session.kept);
            let connection = Value::Text(ask.connection.clone());
            let (link, body) = ((ask.node, filled(&connection)?.to_string()), filled(&ask.body)?);
            let request = Request { ask, version, sent_as: version, body, began, place };
            self.session.send(&link, &self.cluster.address(ask.node), request)?;
            if ask.later {
                return Ok(host::sleep(HEAD_START)?);
            }
            let Received { full: response, is_awaited, .. } = self.read_all(&link)?.context("no response was due")?;
            if CHANGES.contains(&ask.api.as_str()) && has_succeeded(&response) {
                self.wait_for_metadata()?;
            }
            // COORDINATOR_LOAD_IN_PROGRESS and COORDINATOR_NOT_AVAILABLE; for a single node also NOT_COORDINATOR.
            let loading = if self.cluster.running().len() == 1 { 14..=16 } else { 14..=15 };
            if codes(&response).iter().any(|(_, code)| loading.contains(code)) && host::now() - began < LOADING {
                host::sleep(Duration::from_millis(20))?;
                continue;
            }
            if is_awaited {
                if !ask.until.is_empty() && REPORTS.contains(&ask.api.as_str()) {
                    self.wait_for_metadata()?;
                }
                return Ok(());
            }
            if host::now() - began > UNTIL {
                bail!("expected a response with {:?}, but the last one was {response}", ask.until);
            }
            host::sleep(Duration::from_millis(20))?;
        }
    }

    /// Reads all pending responses on the connections with this name, whichever node they lead to. `None` selects all
    /// connections.
    fn collect(&mut self, connection: Option<&str>) -> anyhow::Result<()> {
        self.session.links(connection).iter().try_for_each(|link| self.read_all(link).map(drop))
    }

    /// Reads all pending responses of a connection, and returns the last one.
    fn read_all(&mut self, link: &Link) -> anyhow::Result<Option<Received<'a>>> {
        let mut last = None;
        while let Some(received) = self.session.receive(link, |_| {})? {
            if let Some(missing) = received.lacks {
                bail!(missing);
            }
            let Request { ask, version, place, .. } = received.request;
            self.responses[place] =
                Some(Response { sentence: ask.sentence.clone(), version, body: received.normalised.clone() });
            last = Some(received);
        }
        Ok(last)
    }

    /// Waits until each running broker has applied the metadata that is committed.
    fn wait_for_metadata(&self) -> anyhow::Result<()> {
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

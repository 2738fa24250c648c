//! Plays a script to a cluster, and collects the answers.

use std::collections::{BTreeMap, VecDeque};
use std::time::{Duration, Instant};

use anyhow::{Context as _, anyhow, bail, ensure};

use crate::codec::{bytes_of, decode, encode, text_of};
use crate::connection::Connection;
use crate::nodes::Cluster;
use crate::normal::{Kept, normal};
use crate::script::{Ask, Script, Step};
use crate::value::Value;

/// How long a step with `until` may repeat its request.
const UNTIL: Duration = Duration::from_secs(40);
/// How long to retry while a coordinator is not available yet.
const LOADING: Duration = Duration::from_secs(5);
/// If a request allows at least this much time, in ms, the answer states whether all of it was used.
const LONG_WAIT: i64 = 1_000;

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
];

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

/// A request whose answer has not been read yet.
struct Open<'a> {
    ask: &'a Ask,
    version: i16,
    id: i32,
    asked: Instant,
    /// The wait time allowed by the request.
    wait: Option<i64>,
    place: usize,
}

struct Player<'a> {
    cluster: &'a mut Cluster,
    connections: BTreeMap<(i32, String), (Connection, VecDeque<Open<'a>>)>,
    kept: Kept,
    answers: Vec<Option<Answer>>,
}

/// The error codes in an answer, each with its list depth.
fn codes(answer: &Value) -> Vec<(usize, i64)> {
    fn walk(value: &Value, depth: usize, found: &mut Vec<(usize, i64)>) {
        match value {
            Value::List(items) => items.iter().for_each(|item| walk(item, depth + 1, found)),
            Value::Map(fields) => {
                found.extend(value.get("errorCode").and_then(Value::int).map(|code| (depth, code)));
                fields.iter().for_each(|(_, value)| walk(value, depth, found));
            }
            _ => {}
        }
    }
    let mut found = Vec::new();
    walk(answer, 0, &mut found);
    found
}

/// Whether any part of an answer succeeded. Errors of single items take precedence over those of the whole request.
fn has_succeeded(answer: &Value) -> bool {
    let found = codes(answer);
    let deepest = found.iter().map(|(depth, _)| *depth).max();
    found.iter().any(|(depth, code)| Some(*depth) == deepest && *code == 0)
}

/// Plays all steps. An error means that the environment or the script is at fault, and includes the last answers.
pub fn play(script: &Script, cluster: &mut Cluster) -> anyhow::Result<Vec<Answer>> {
    let mut player = Player { kept: cluster.given()?, cluster, connections: BTreeMap::new(), answers: Vec::new() };
    let played = player.play(script);
    let answers: Vec<_> = player.answers.into_iter().flatten().collect();
    played.with_context(|| {
        let last = answers.iter().rev().take(5).map(|a| format!("\n  '{}' {}: {}", a.sentence, a.version, a.said));
        format!("cannot play {}; the last answers, newest first:{}", script.name, last.collect::<String>())
    })?;
    Ok(answers)
}

/// Compares two values, ignoring the order of plain lists: the order of an ISR means nothing. A missing value is null.
fn same(answered: Option<&Value>, wanted: &Value) -> bool {
    match (answered, wanted) {
        (Some(Value::List(a)), Value::List(b)) => a.len() == b.len() && b.iter().all(|item| a.contains(item)),
        (answered, wanted) => answered.unwrap_or(&Value::Null) == wanted,
    }
}

impl<'a> Player<'a> {
    fn play(&mut self, script: &'a Script) -> anyhow::Result<()> {
        for step in &script.steps {
            match step {
                Step::Node(what, node) => self.cluster.act(what, *node)?,
                Step::Collect(connection) => self.collect(connection)?,
                Step::Ask(ask) => {
                    for version in &ask.versions {
                        self.ask(ask, *version).with_context(|| format!("'{}' in version {version}", ask.sentence))?;
                    }
                }
            }
        }
        let left: Vec<_> = self.connections.keys().cloned().collect();
        left.into_iter().try_for_each(|(node, connection)| self.read_all(node, &connection).map(drop))
    }

    fn ask(&mut self, ask: &'a Ask, version: i16) -> anyhow::Result<()> {
        let began = Instant::now();
        let place = self.answers.len();
        self.answers.push(None);
        loop {
            let connection = self.fill(&Value::Text(ask.connection.clone()), version)?.to_string();
            self.send(ask, version, &connection, place)?;
            if ask.later {
                return Ok(());
            }
            let answer = self.read_all(ask.node, &connection)?.unwrap_or(Value::Null);
            if CHANGES.contains(&ask.api.as_str()) && has_succeeded(&answer) {
                self.learn()?;
            }
            // COORDINATOR_LOAD_IN_PROGRESS and COORDINATOR_NOT_AVAILABLE; for a single node also NOT_COORDINATOR.
            let loading = if self.cluster.running().len() == 1 { 14..=16 } else { 14..=15 };
            if codes(&answer).iter().any(|(_, code)| loading.contains(code)) && began.elapsed() < LOADING {
                std::thread::sleep(Duration::from_millis(20));
                continue;
            }
            if self.is_awaited(ask, version, &answer)? {
                return Ok(());
            }
            if began.elapsed() > UNTIL {
                bail!("expected an answer with {:?}, but the last one was {answer}", ask.until);
            }
            std::thread::sleep(Duration::from_millis(20));
        }
    }

    /// Whether an answer has the values of the step's `until`.
    fn is_awaited(&self, ask: &Ask, version: i16, answer: &Value) -> anyhow::Result<bool> {
        ask.until
            .iter()
            .try_fold(true, |all, (path, value)| Ok(all && same(answer.at(path), &self.fill(value, version)?)))
    }

    fn send(&mut self, ask: &'a Ask, version: i16, connection: &str, place: usize) -> anyhow::Result<()> {
        let body = self.fill(&ask.body, version)?;
        let (key, version, flexible, bytes) = match ask.request() {
            Some(message) => {
                let bytes = encode(message, version, &body).map_err(|why| anyhow!("{why}"))?;
                (message.key, version, message.flexible.contains(&version), bytes)
            }
            None => {
                let number = |name| body.get(name).and_then(Value::int).unwrap_or(0) as i16;
                let bytes = bytes_of(body.get("bytes").and_then(Value::text).unwrap_or_default());
                (number("key"), number("version"), false, bytes.map_err(|why| anyhow!("{why}"))?)
            }
        };
        let wait =
            ["maxWaitMs", "timeoutMs"].iter().find_map(|name| body.get(name)?.int()).filter(|wait| *wait >= LONG_WAIT);
        let at = (ask.node, connection.to_owned());
        if !self.connections.contains_key(&at) {
            let opened = Connection::open(&self.cluster.address(ask.node))?;
            self.connections.insert(at.clone(), (opened, VecDeque::new()));
        }
        let (open, waiting) = self.connections.get_mut(&at).context("the connection was just opened")?;
        let asked = Instant::now();
        let id = open.send(key, version, flexible, &bytes)?;
        waiting.push_back(Open { ask, version, id, asked, wait, place });
        Ok(())
    }

    /// Reads all pending answers on connections with this name, to any node.
    fn collect(&mut self, connection: &str) -> anyhow::Result<()> {
        let nodes: Vec<_> =
            self.connections.keys().filter(|(_, name)| name == connection).map(|(node, _)| *node).collect();
        nodes.into_iter().try_for_each(|node| self.read_all(node, connection).map(drop))
    }

    /// Reads all pending answers of a connection, and returns the last one with all fields.
    fn read_all(&mut self, node: i32, connection: &str) -> anyhow::Result<Option<Value>> {
        let at = (node, connection.to_owned());
        let mut last = None;
        while let Some((open, waiting)) = self.connections.get_mut(&at) {
            let Some(next) = waiting.pop_front() else { break };
            // A request with acks=0 has no answer; the next request shows whether the connection is still open.
            let silent = next.ask.api == "Produce" && next.ask.body.get("acks") == Some(&Value::Int(0));
            let id = if silent { open.send(18, 0, false, &[])? } else { next.id };
            let frame = match open.receive() {
                Err(error) if error.kind() == std::io::ErrorKind::WouldBlock => bail!("no answer in time"),
                frame => frame?,
            };
            let (full, said) = match frame {
                None => {
                    self.connections.remove(&at);
                    let closed = Value::Text("closed".into());
                    (closed.clone(), closed)
                }
                Some((answered, _)) if answered != id => {
                    bail!("expected the answer to request {id}, but got that to {answered}")
                }
                Some(_) if silent => (Value::Null, Value::Text("nothing".into())),
                Some((_, bytes)) => self.told(&next, &bytes)?,
            };
            self.answers[next.place] =
                Some(Answer { sentence: next.ask.sentence.clone(), version: next.version, said });
            last = Some(full);
        }
        Ok(last)
    }

    /// Decodes an answer. Returns it with all fields, and normalised for recording.
    fn told(&mut self, open: &Open<'_>, bytes: &[u8]) -> anyhow::Result<(Value, Value)> {
        let Some(message) = open.ask.response() else {
            let text = Value::Text(text_of(bytes));
            return Ok((text.clone(), text));
        };
        let waited = open.wait.is_some_and(|wait| open.asked.elapsed() >= Duration::from_millis(wait as u64 * 9 / 10));
        // The ApiVersions response header never has tagged fields (KIP-511), so that clients with unsupported versions
        // can read it.
        let tagged = message.flexible.contains(&open.version) && open.ask.api != "ApiVersions";
        let body = bytes.get(usize::from(tagged)..).unwrap_or_default();
        let decoded = match decode(message, open.version, body) {
            // An unsupported version is reported in version 0.
            Err(_) if open.ask.api == "ApiVersions" => decode(message, 0, body),
            decoded => decoded,
        };
        let full = decoded.map_err(|why| anyhow!("cannot decode the answer: {why}: {}", text_of(bytes)))?;
        // An answer that `until` does not accept may lack the values.
        let is_awaited = self.is_awaited(open.ask, open.version, &full)?;
        for (name, path) in open.ask.keep.iter().filter(|_| is_awaited) {
            let name = name.replace("$v", &open.version.to_string());
            let value = full.at(path).with_context(|| format!("no value at {path} in {full}"))?;
            let field = path.rsplit('.').next().unwrap_or_default().to_owned();
            self.kept.insert(name, (field, value.clone()));
        }
        let mut said = normal(&message.fields, &full, &self.kept);
        if let Value::Map(fields) = &mut said
            && waited
        {
            fields.insert(0, ("waited".into(), Value::Bool(true)));
        }
        Ok((full, said))
    }

    /// Replaces the names of kept values by the values, and `$v` by the version.
    fn fill(&self, value: &Value, version: i16) -> anyhow::Result<Value> {
        Ok(match value {
            Value::Text(text) if text.contains('$') => {
                let text = text.replace("$v", &version.to_string());
                if let Some((_, value)) = text.strip_prefix('$').and_then(|name| self.kept.get(name)) {
                    return Ok(value.clone());
                }
                // Try longer names first, since one may be a prefix of another.
                let mut names: Vec<_> = self.kept.keys().collect();
                names.sort_by_key(|name| std::cmp::Reverse(name.len()));
                let put = |text: String, name: &&String| match &self.kept[*name].1 {
                    Value::Text(value) => text.replace(&format!("${name}"), value),
                    value => text.replace(&format!("${name}"), &value.to_string()),
                };
                let text = names.iter().fold(text, put);
                if text.contains('$') {
                    bail!("no value was kept for '{text}'");
                }
                text.parse().map_or(Value::Text(text), Value::Int)
            }
            Value::List(items) => {
                Value::List(items.iter().map(|item| self.fill(item, version)).collect::<Result<_, _>>()?)
            }
            Value::Map(fields) => {
                let field = |(name, value): &(String, Value)| Ok((name.clone(), self.fill(value, version)?));
                Value::Map(fields.iter().map(field).collect::<anyhow::Result<_>>()?)
            }
            value => value.clone(),
        })
    }

    /// Waits until each running broker has applied the metadata that is committed.
    fn learn(&self) -> anyhow::Result<()> {
        let number = |node, api, version, body: &Value, path| {
            crate::ask(&self.cluster.address(node), api, version, body).ok()?.at(path)?.int()
        };
        let log = Value::parse("{topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}");
        let log = log.map_err(|why| anyhow!("{why}"))?;
        let (nodes, began) = (self.cluster.running(), Instant::now());
        let end = |node: &i32| number(*node, "DescribeQuorum", 0, &log, "topics.0.partitions.0.highWatermark");
        let committed = nodes.iter().find_map(end).unwrap_or(0) - 1;
        for node in nodes {
            let applied = || number(node, "ApiVersions", 3, &crate::software(), "finalizedFeaturesEpoch");
            while applied().is_some_and(|offset| offset < committed) {
                ensure!(began.elapsed() < UNTIL, "broker {node} does not reach offset {committed} of the metadata");
                std::thread::sleep(Duration::from_millis(2));
            }
        }
        // A broker still has to process the metadata that it has read.
        std::thread::sleep(self.cluster.pause_after_changes());
        Ok(())
    }
}

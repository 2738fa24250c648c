//! Finds the broker for each request. The scripts were recorded with one node, but the cluster may be larger.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use super::apis::{Api, Named, Receiver};
use super::{ClusterInfo, Halt, Unanswered};
use crate::connection::Connection;
use crate::schema::messages;
use crate::session::codes;
use crate::value::Value;

/// The pause between two attempts.
pub(super) const PAUSE: Duration = Duration::from_millis(20);

/// The names of a request's list of topics, and of a topic's list of partitions.
const TOPIC_LISTS: [&str; 2] = ["topics", "topicData"];
const PARTITION_LISTS: [&str; 3] = ["partitions", "partitionData", "partitionIndexes"];

/// A topic that the script has created.
struct Topic {
    id: Option<Value>,
    leaders: BTreeMap<i64, i32>,
}

/// A topic's name on the cluster, and the index of one of its partitions.
type Partition = (String, i64);

pub(super) struct Routes<'a> {
    cluster: &'a ClusterInfo,
    /// The broker for requests that any broker takes.
    pub home: i32,
    /// The leader that received the last request.
    leader: i32,
    /// The partitions with which the last fetch session began. Their leader has the session.
    session: BTreeSet<Partition>,
    topics: BTreeMap<String, Topic>,
    /// For groups and for transactional ids, the first name and its coordinator.
    coordinators: BTreeMap<Named, (String, i32)>,
    /// Whether all partitions are in leader epoch 0, as in the recording.
    pub in_first_epoch: bool,
    connections: BTreeMap<i32, Connection>,
    /// The request that got no response in time, if there was one.
    pub unanswered: Option<Unanswered>,
    /// The broker with which the script has talked last.
    pub last: Option<i32>,
}

/// Whether a read has failed because its time was up. Operating systems report that with different errors, and some a
/// little early.
pub(super) fn has_timed_out(began: Instant, timeout: Duration) -> bool {
    began.elapsed() >= timeout * 9 / 10
}

/// The versions of an API that both we and the cluster have.
pub(super) fn offered(cluster: &ClusterInfo, api: &str) -> Option<RangeInclusive<i16>> {
    let message = messages().get(&format!("{api}Request"))?;
    let (first, last) = cluster.versions.get(&message.key)?;
    Some(*first.max(message.versions.start())..=*last.min(message.versions.end())).filter(|both| !both.is_empty())
}

/// Whether a request belongs to a fetch session that an earlier one has begun.
pub(super) fn continues_session(body: &Value) -> bool {
    body.get("sessionId").is_some_and(|id| *id != Value::Int(0))
}

/// The index in an element of a list of partitions.
fn index_in(element: &Value) -> i64 {
    let field = ["index", "partition", "partitionIndex"].iter().find_map(|field| element.get(field));
    field.unwrap_or(element).int().unwrap_or(0)
}

/// Keeps only some elements in the lists with these names.
fn retain(map: &mut Value, lists: &[&str], keeps: &dyn Fn(&Value) -> bool) {
    let Value::Map(fields) = map else { return };
    for (_, list) in fields.iter_mut().filter(|(name, _)| lists.contains(&name.as_str())) {
        if let Value::List(elements) = list {
            elements.retain(keeps);
        }
    }
}

fn succeeded(response: &Value) -> bool {
    codes(response).iter().all(|(_, code)| *code == 0)
}

impl<'a> Routes<'a> {
    pub(super) fn new(cluster: &'a ClusterInfo, home: i32) -> Routes<'a> {
        let (topics, coordinators, connections) = Default::default();
        Routes {
            cluster,
            home,
            leader: home,
            session: BTreeSet::new(),
            topics,
            coordinators,
            in_first_epoch: true,
            connections,
            unanswered: None,
            last: None,
        }
    }

    pub(super) fn address(&self, node: i32) -> Result<&'a str, Halt> {
        let unknown = || Halt::Diverged(format!("broker {node} has joined the cluster during the run"));
        self.cluster.brokers.get(&node).map(String::as_str).ok_or_else(unknown)
    }

    /// The broker for a request. None if its partitions have different leaders, or might have in another run.
    pub(super) fn receiver(&mut self, api: &Api, body: &Value) -> Option<i32> {
        match api.receiver {
            Receiver::Any => Some(self.home),
            Receiver::Controller => Some(self.cluster.controller),
            Receiver::Coordinator(kind) => Some(self.coordinators.get(&kind).map_or(self.home, |(_, node)| *node)),
            Receiver::Leader => {
                let mut partitions = self.partitions(body);
                if continues_session(body) {
                    partitions.extend(self.session.iter().cloned());
                }
                let leaders = BTreeSet::from_iter(partitions.iter().filter_map(|partition| self.leader_of(partition)));
                // If the cluster chooses the leaders, a common one is luck, on which no verdict may depend.
                let chooses_leaders = self.cluster.brokers.len() > 1 && !self.cluster.assigns_replicas;
                if leaders.len() > 1 || chooses_leaders && partitions.len() > 1 {
                    return None;
                }
                if body.get("sessionEpoch") == Some(&Value::Int(0)) {
                    self.session = partitions;
                }
                self.leader = leaders.first().copied().unwrap_or(self.leader);
                Some(self.leader)
            }
        }
    }

    /// One request for each existing partition of this request.
    pub(super) fn split(&self, body: &Value) -> Vec<Value> {
        let only = |wanted: Partition| {
            let mut part = body.clone();
            retain(&mut part, &TOPIC_LISTS, &|topic| self.name_in(topic) == Some(&wanted.0));
            for list in TOPIC_LISTS {
                part.each_mut(list, &mut |topic| retain(topic, &PARTITION_LISTS, &|one| index_in(one) == wanted.1));
            }
            part
        };
        self.partitions(body).into_iter().map(only).collect()
    }

    /// The existing partitions that a request names.
    fn partitions(&self, body: &Value) -> BTreeSet<Partition> {
        let mut partitions = BTreeSet::new();
        for topic in TOPIC_LISTS.iter().flat_map(|list| body.list(list)) {
            let Some(name) = self.name_in(topic) else { continue };
            let named = PARTITION_LISTS.iter().flat_map(|list| topic.list(list));
            partitions.extend(named.map(|partition| (name.clone(), index_in(partition))));
        }
        partitions.retain(|partition| self.leader_of(partition).is_some());
        partitions
    }

    /// The name of the script's topic that an element of a request stands for.
    fn name_in(&self, element: &Value) -> Option<&String> {
        let name = element.get("name").or(element.get("topic")).and_then(Value::text);
        let has_id = |topic: &Topic| topic.id.is_some() && topic.id.as_ref() == element.get("topicId");
        let by_name = name.and_then(|name| self.topics.get_key_value(name));
        by_name.or_else(|| self.topics.iter().find(|(_, topic)| has_id(topic))).map(|(name, _)| name)
    }

    fn leader_of(&self, (topic, index): &Partition) -> Option<i32> {
        self.topics.get(topic)?.leaders.get(index).copied()
    }

    /// Gets the id of a new idempotent producer.
    pub(super) fn new_producer_id(&mut self) -> Result<i64, Halt> {
        let body = "{transactionalId: null, transactionTimeoutMs: 60000}";
        let response = self.until("a producer id", self.home, ("InitProducerId", 4), body, succeeded)?;
        Ok(response.get("producerId").and_then(Value::int).unwrap_or(-1))
    }

    /// The first of these names that has the same coordinator as the script's other names of this kind.
    pub(super) fn with_same_coordinator(
        &mut self,
        kind: Named,
        names: impl Iterator<Item = String>,
    ) -> Result<String, Halt> {
        for name in names {
            let node = self.find_coordinator(kind, &name)?;
            if self.coordinators.entry(kind).or_insert_with(|| (name.clone(), node)).1 == node {
                return Ok(name);
            }
        }
        Err(Halt::Diverged("its groups or transactional ids have different coordinators".into()))
    }

    fn find_coordinator(&mut self, kind: Named, name: &str) -> Result<i32, Halt> {
        let body = format!("{{key: {}, keyType: {}}}", Value::Text(name.into()), u8::from(kind != Named::Group));
        let response = self.until("a coordinator", self.home, ("FindCoordinator", 3), &body, succeeded)?;
        Ok(response.get("nodeId").and_then(Value::int).unwrap_or(-1) as i32)
    }

    /// Looks up leaders and coordinators again, after a response which says that they have moved.
    pub(super) fn refresh(&mut self) -> Result<(), Halt> {
        for (kind, (name, _)) in self.coordinators.clone() {
            let node = self.find_coordinator(kind, &name)?;
            self.coordinators.insert(kind, (name, node));
        }
        for name in self.topics.keys().cloned().collect::<Vec<_>>() {
            let response = self.ask(self.home, ("Metadata", 12), &metadata(&name))?;
            self.learn(&name, &response);
        }
        Ok(())
    }

    /// Waits until every broker knows a topic with this many partitions, and their leaders serve them.
    pub(super) fn wait_for(&mut self, name: &str, partitions: usize) -> Result<(), Halt> {
        let is_led = |partition: &Value| partition.get("leaderId").and_then(Value::int) >= Some(0);
        let is_there = |response: &Value| {
            let known = response.at("topics.0").map_or(&[][..], |topic| topic.list("partitions"));
            known.len() >= partitions && known.iter().all(is_led)
        };
        for node in self.cluster.brokers.keys() {
            let response =
                self.until("a new topic with its leaders", *node, ("Metadata", 12), &metadata(name), is_there)?;
            self.learn(name, &response);
        }
        for (partition, leader) in self.topics.get(name).map(|topic| topic.leaders.clone()).unwrap_or_default() {
            let name = Value::Text(name.into());
            let body = format!(
                "{{replicaId: -1, topics: [{{name: {name}, partitions: [{{partitionIndex: {partition}, timestamp: -1}}]}}]}}"
            );
            self.until("the end of a new partition", leader, ("ListOffsets", 7), &body, succeeded)?;
            self.leader = leader;
        }
        Ok(())
    }

    /// Waits until no broker knows a topic.
    pub(super) fn wait_until_gone(&mut self, name: &str) -> Result<(), Halt> {
        self.topics.remove(name);
        let is_gone = |response: &Value| response.at("topics.0.partitions.0").is_none();
        let mut nodes = self.cluster.brokers.keys();
        nodes.try_for_each(|node| self.until("a deletion", *node, ("Metadata", 12), &metadata(name), is_gone).map(drop))
    }

    /// The name of one of the script's topics.
    pub(super) fn name_of(&self, id: &Value) -> Option<String> {
        self.topics.iter().find(|(_, topic)| topic.id.as_ref() == Some(id)).map(|(name, _)| name.clone())
    }

    fn learn(&mut self, name: &str, metadata: &Value) {
        let Some(topic) = metadata.at("topics.0") else { return };
        let (mut leaders, number) = (BTreeMap::new(), |of: &Value, field| of.get(field).and_then(Value::int));
        for partition in topic.list("partitions") {
            self.in_first_epoch &= number(partition, "leaderEpoch") == Some(0);
            let leader = number(partition, "leaderId").filter(|leader| *leader >= 0);
            leaders.extend(number(partition, "partitionIndex").zip(leader.map(|leader| leader as i32)));
        }
        self.topics.insert(name.to_owned(), Topic { id: topic.get("topicId").cloned(), leaders });
    }

    fn until(
        &mut self,
        what: &str,
        node: i32,
        api: (&str, i16),
        body: &str,
        is_done: impl Fn(&Value) -> bool,
    ) -> Result<Value, Halt> {
        let began = Instant::now();
        loop {
            let response = self.ask(node, api, body)?;
            if is_done(&response) {
                return Ok(response);
            }
            if began.elapsed() > self.cluster.timeout {
                return Err(Halt::Broken(format!("broker {node} does not report {what}: {response}")));
            }
            std::thread::sleep(PAUSE);
        }
    }

    /// Sends a request of our own, in the latest version up to the given one.
    fn ask(&mut self, node: i32, (api, latest): (&str, i16), body: &str) -> Result<Value, Halt> {
        if self.cluster.stop.load(Ordering::Relaxed) {
            return Err(Halt::Stopped);
        }
        let version = offered(self.cluster, api).filter(|offered| *offered.start() <= latest);
        let version = version.ok_or_else(|| Halt::NotOffered(api.to_owned()))?;
        self.last = Some(node);
        let broken = |why: String| Halt::Broken(format!("{api} to broker {node}: {why}"));
        let mut connection = match self.connections.remove(&node) {
            Some(connection) => connection,
            None => Connection::open(self.address(node)?, &self.cluster.security, self.cluster.timeout)
                .map_err(|e| broken(e.to_string()))?,
        };
        let (version, began, waited) = (latest.min(*version.end()), Instant::now(), self.cluster.timeout);
        let response = connection.ask(api, version, &Value::parse(body).map_err(broken)?);
        if response.is_err() && has_timed_out(began, waited) {
            self.unanswered = Some(Unanswered { api: api.to_owned(), version, waited });
            return Err(broken("no response in time".into()));
        }
        self.connections.insert(node, connection);
        response.map_err(broken)
    }
}

fn metadata(topic: &str) -> String {
    format!("{{topics: [{{name: {}}}], allowAutoTopicCreation: false}}", Value::Text(topic.into()))
}

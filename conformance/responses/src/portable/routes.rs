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

/// A topic that the script has created.
struct Topic {
    id: Option<Value>,
    leaders: BTreeMap<i64, i32>,
}

pub(super) struct Routes<'a> {
    cluster: &'a ClusterInfo,
    /// The broker for requests that any broker takes.
    pub home: i32,
    /// The leader that received the last request. It has the script's fetch sessions.
    leader: i32,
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

    /// The broker for a request. None if its partitions have different leaders.
    pub(super) fn receiver(&mut self, api: &Api, body: &Value) -> Option<i32> {
        match api.receiver {
            Receiver::Any => Some(self.home),
            Receiver::Controller => Some(self.cluster.controller),
            Receiver::Coordinator(kind) => Some(self.coordinators.get(&kind).map_or(self.home, |(_, node)| *node)),
            Receiver::Leader => {
                let leaders = self.leaders(body);
                self.leader = leaders.first().copied().unwrap_or(self.leader);
                (leaders.len() <= 1).then_some(self.leader)
            }
        }
    }

    fn leaders(&self, body: &Value) -> BTreeSet<i32> {
        let mut leaders = BTreeSet::new();
        for named in body.list("topics").iter().chain(body.list("topicData")) {
            let by_name = named.get("name").or(named.get("topic")).and_then(|name| self.topics.get(name.text()?));
            let by_id =
                || self.topics.values().find(|topic| topic.id.is_some() && topic.id.as_ref() == named.get("topicId"));
            let Some(topic) = by_name.or_else(by_id) else { continue };
            for partition in
                ["partitions", "partitionData", "partitionIndexes"].iter().flat_map(|list| named.list(list))
            {
                let field = ["index", "partition", "partitionIndex"].iter().find_map(|field| partition.get(field));
                leaders.extend(topic.leaders.get(&field.unwrap_or(partition).int().unwrap_or(0)));
            }
        }
        leaders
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

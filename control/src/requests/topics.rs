//! Finds the topics that a request does not spell out: those given by id, and those of its fetch session (KIP-227).

use std::collections::{BTreeMap, HashMap};

use bellwether_broker::tap::TopicName;
use bellwether_trace::NodeId;
use bellwether_wire::tree::{Part, RequestTree, Struct};
use bellwether_wire::{ApiKey, Uuid};
use bytes::Bytes;

use crate::summary::{LONGEST_TOPIC, PartitionKey, key_in, key_of};

/// Topic names are cached in two generations of at most this many. When the newer generation is full, the older one is
/// dropped.
const NAMES: usize = 100_000;
/// The most fetch sessions that are tracked, and the most partitions in all of them. The least recently used sessions
/// are dropped.
const SESSIONS: usize = 10_000;
const SESSION_PARTITIONS: usize = 500_000;
/// A share session with a longer group or member id is not followed.
const LONGEST_ID: usize = 1024;

#[derive(Default)]
pub(super) struct Topics {
    names: HashMap<Uuid, Bytes>,
    older_names: HashMap<Uuid, Bytes>,
    sessions: HashMap<(NodeId, SessionId), Session>,
    /// The partitions of all sessions.
    partitions: usize,
    uses: u64,
}

#[derive(Clone, PartialEq, Eq, Hash)]
enum SessionId {
    Fetch(i64),
    /// A share group and its member.
    Share(String, String),
}

#[derive(Default)]
struct Session {
    parts: BTreeMap<PartitionKey, Part>,
    used: u64,
}

impl Topics {
    /// The parts of a request with the names of their topics. An incremental fetch has all parts of its session.
    pub(super) fn parts(&mut self, node: NodeId, request: &RequestTree, topic_name: TopicName<'_>) -> Vec<Part> {
        let mut parts = request.parts();
        if let Some((id, epoch)) = session_of(request) {
            let known = self.take(&(node, id.clone()));
            let session = if epoch == 0 && matches!(id, SessionId::Share(..)) {
                Some(Session::default())
            } else {
                known.filter(|_| epoch > 0)
            };
            if let Some(mut session) = session {
                session.update(&parts, &request.body);
                if !session.parts.is_empty() {
                    parts = session.parts.values().cloned().collect();
                }
                self.keep((node, id), session);
            }
        }
        for part in &mut parts {
            let Some(id) = part.topic_id().filter(|id| !id.is_nil()) else { continue };
            if let Some(name) = self.names.get(&id) {
                part.set_topic(name.clone());
            } else if let Some(name) = self.older_names.remove(&id).or_else(|| topic_name(id).map(Bytes::from)) {
                part.set_topic(name.clone());
                self.remember(id, name);
            }
        }
        parts
    }

    /// The name of a topic, if a request or a response has shown it.
    pub(super) fn name(&self, id: Uuid) -> Option<String> {
        let name = self.names.get(&id).or_else(|| self.older_names.get(&id))?;
        Some(String::from_utf8_lossy(name).into_owned())
    }

    /// Learns topic ids and new fetch sessions from the broker's response.
    pub(super) fn learn(&mut self, node: NodeId, request: &RequestTree, response: &Struct) {
        match request.exchange.api {
            ApiKey::Metadata | ApiKey::CreateTopics | ApiKey::DescribeTopicPartitions => {
                for topic in response.structs("topics") {
                    let name = topic.text("name").filter(|name| (1..=LONGEST_TOPIC).contains(&name.len()));
                    if let (Some(id), Some(name)) = (topic.id("topic_id"), name) {
                        self.remember(id, name.to_owned().into());
                    }
                }
            }
            ApiKey::Fetch if request.body.int("session_epoch") == Some(0) => {
                if let Some(id) = response.int("session_id").filter(|id| *id != 0) {
                    let mut session = Session::default();
                    session.update(&request.parts(), &request.body);
                    self.keep((node, SessionId::Fetch(id)), session);
                }
            }
            _ => {}
        }
    }

    fn remember(&mut self, id: Uuid, name: Bytes) {
        if self.names.len() >= NAMES {
            self.older_names = std::mem::take(&mut self.names);
        }
        self.names.insert(id, name);
    }

    fn take(&mut self, id: &(NodeId, SessionId)) -> Option<Session> {
        let session = self.sessions.remove(id)?;
        self.partitions -= session.parts.len();
        Some(session)
    }

    fn keep(&mut self, id: (NodeId, SessionId), session: Session) {
        self.take(&id);
        self.uses += 1;
        self.partitions += session.parts.len();
        self.sessions.insert(id, Session { used: self.uses, ..session });
        while self.sessions.len() > SESSIONS || self.partitions > SESSION_PARTITIONS {
            let Some((oldest, _)) = self.sessions.iter().min_by_key(|(_, session)| session.used) else { break };
            self.take(&oldest.clone());
        }
    }
}

impl Session {
    fn update(&mut self, listed: &[Part], request: &Struct) {
        self.parts.extend(listed.iter().filter_map(|part| Some((key_of(part)?, part.clone()))));
        for topic in request.structs("forgotten_topics_data") {
            for key in topic.ints("partitions").filter_map(|index| key_in(topic, index)) {
                self.parts.remove(&key);
            }
        }
    }
}

/// The session that a request refers to, and its epoch: 0 starts afresh, and -1 closes it.
fn session_of(request: &RequestTree) -> Option<(SessionId, i64)> {
    let body = &request.body;
    match request.exchange.api {
        ApiKey::Fetch => Some((SessionId::Fetch(body.int("session_id")?), body.int("session_epoch")?)),
        ApiKey::ShareFetch => {
            let short = |field| body.text(field).filter(|id| id.len() <= LONGEST_ID);
            Some((
                SessionId::Share(short("group_id")?.into(), short("member_id")?.into()),
                body.int("share_session_epoch")?,
            ))
        }
        _ => None,
    }
}

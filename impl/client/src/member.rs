//! A member of a consumer group, in the classic protocol or that of KIP-848. It subscribes to one topic.
//!
//! It does nothing on its own: its owner calls [`Member::beat`] when it is due, and stops reading partitions that it
//! loses. So tests can have members that are late or silent.

mod assignors;
mod classic;
mod consumer;
mod late;
mod topics;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bellwether_env::task::Boxed;
use bellwether_env::time::{self, Instant};
use bellwether_trace::{IntoMap as _, NodeId};
use bellwether_wire::coordinator::Partitions;
use bellwether_wire::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use bellwether_wire::{RequestKind, ResponseError, ResponseKind};
use serde::{Deserialize, Serialize};

use super::request::text;
use super::{ANY_VERSION, Client, ClientError, topic_name};
pub use assignors::Assignor;

/// The group protocol.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Protocol {
    /// A member assigns the partitions.
    Classic,
    /// The coordinator assigns the partitions (KIP-848).
    Consumer,
}

/// The configuration of a member.
#[derive(Clone, Debug)]
pub struct MemberConfig {
    /// `group.id`.
    pub group: String,
    /// The topic it subscribes to.
    pub topic: String,
    /// `group.protocol`.
    pub protocol: Protocol,
    /// `group.instance.id`, for a static member (KIP-345).
    pub instance: Option<String>,
    /// `session.timeout.ms`; classic protocol only.
    pub session_timeout: Duration,
    /// `max.poll.interval.ms`: how long a rebalance waits for this member.
    pub rebalance_timeout: Duration,
    /// `heartbeat.interval.ms`. In the protocol of KIP-848, the coordinator may ask for less.
    pub heartbeat: Duration,
}

/// The result of a heartbeat.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Change {
    /// No change.
    None,
    /// The member must read exactly these partitions. It may still commit for those that it gives up.
    Assigned(BTreeSet<i32>),
    /// The member is out of the group: it has no partitions and must not commit. The next heartbeat joins again.
    Lost,
}

/// A group member.
pub struct Member {
    client: Client,
    config: MemberConfig,
    /// Its subscription: the topic of the configuration, unless that was replaced.
    topics: BTreeSet<String>,
    assigned: Partitions,
    /// What it offers in the classic protocol, in the order of preference.
    assignors: Vec<Assignor>,
    /// If it leads a classic group: the topics of all members, each with its number of partitions in the assignment. A
    /// static leader that returns makes no assignment, and does not know the numbers yet (KIP-814).
    shared: BTreeMap<String, Option<usize>>,
    /// The member id; empty until the coordinator assigns one.
    id: String,
    /// The generation or the member epoch.
    epoch: i32,
    joined: bool,
    coordinator: Option<(NodeId, String)>,
    due: Instant,
    reported: consumer::Reported,
    /// Earlier requests to send again, if enabled.
    sent: Option<late::Sent>,
}

impl Member {
    /// A member that joins with its first heartbeat. It has its own connections, since the response to a join may take
    /// long.
    pub fn new(client: &Client, config: MemberConfig) -> Member {
        let id = match config.protocol {
            Protocol::Classic => String::new(),
            // The member chooses its own id (KIP-1082).
            Protocol::Consumer => bellwether_env::random::uuid().to_string(),
        };
        Member {
            client: client.with_retry_timeout(Duration::ZERO),
            topics: [config.topic.clone()].into(),
            assigned: Partitions::new(),
            assignors: vec![Assignor::Range],
            shared: BTreeMap::new(),
            config,
            id,
            epoch: 0,
            joined: false,
            coordinator: None,
            due: time::now(),
            reported: consumer::Reported::default(),
            sent: None,
        }
    }

    /// Makes the member resend requests of its previous generation or member epoch, as if they had been delayed.
    pub fn that_repeats(self) -> Member {
        Member { sent: Some(late::Sent::default()), ..self }
    }

    /// The member's identity in the group: its instance id or, without one, its member id.
    pub fn name(&self) -> &str {
        self.config.instance.as_deref().unwrap_or(&self.id)
    }

    /// Its generation or member epoch.
    pub fn epoch(&self) -> i32 {
        self.epoch
    }

    /// When the next heartbeat is due.
    pub fn due(&self) -> Instant {
        self.due
    }

    /// Sends a heartbeat, or joins the group if the member is not in it. After a retriable error the next heartbeat is
    /// due soon; any other error ends this member. The future may be dropped.
    pub async fn beat(&mut self) -> Result<Change, ClientError> {
        let outcome = match self.config.protocol {
            Protocol::Classic if self.joined => self.heartbeat().await,
            Protocol::Classic => self.join().await,
            Protocol::Consumer => self.consumer_heartbeat().await,
        };
        let pause = match &outcome {
            Ok(Change::None) if self.joined => self.config.heartbeat,
            // Acknowledge a change immediately.
            Ok(_) => Duration::ZERO,
            Err(_) => self.client.config().backoff,
        };
        self.due = time::now() + pause;
        outcome
    }

    /// Commits the next offsets to read, without retries. `epoch` is the generation or member epoch in which the request
    /// was made: usually [`Member::epoch`]. Returns the broker that responded, and the error of each partition, if any.
    pub async fn commit(
        &mut self,
        epoch: i32,
        offsets: &BTreeMap<i32, i64>,
    ) -> Result<(NodeId, BTreeMap<i32, Option<ResponseError>>), ClientError> {
        let row = |(partition, offset): (&i32, &i64)| {
            let row = OffsetCommitRequestPartition::default().with_partition_index(*partition);
            row.with_committed_offset(*offset).with_committed_leader_epoch(-1)
        };
        let topic = OffsetCommitRequestTopic::default()
            .with_name(topic_name(&self.config.topic))
            .with_partitions(offsets.iter().map(row).collect());
        let request = self.commit_request().with_generation_id_or_member_epoch(epoch).with_topics(vec![topic]);
        if let Some(sent) = &mut self.sent {
            (sent.commit, sent.is_stored) = (Some(request.clone()), false);
        }
        let timeout = self.client.config().request_timeout;
        let (node, response) = self.call(request.into(), timeout).await?;
        let ResponseKind::OffsetCommit(response) = response else {
            return Err(ClientError::Incomplete("OffsetCommit".into()));
        };
        let rows = response.topics.iter().flat_map(|topic| &topic.partitions);
        let errors: BTreeMap<_, _> =
            rows.map(|row| (row.partition_index, ResponseError::try_from_code(row.error_code))).into_map();
        if let Some(sent) = &mut self.sent {
            sent.is_stored = errors.values().all(Option::is_none);
        }
        for error in errors.values().flatten() {
            self.handle_coordinator_error(*error);
            if !error.is_retriable() {
                // The next heartbeat shows whether the member is still in the group.
                self.due = time::now();
            }
        }
        Ok((node, errors))
    }

    /// Leaves the group, and retries until `timeout` expires. If the request never succeeds, the group may have to wait
    /// for the member's session to expire. In the classic protocol static members do not leave: their place is kept
    /// until the session ends (KIP-345).
    pub async fn leave(mut self, timeout: Duration) -> Result<(), ClientError> {
        let tries = self.client.with_retry_timeout(timeout).tries();
        loop {
            if let Some(outcome) = tries.last(self.leave_once().await).await {
                return outcome;
            }
        }
    }

    fn leave_once(&mut self) -> Boxed<'_, Result<(), ClientError>> {
        Box::pin(async move {
            // A join may still be waiting for its response on the old connection.
            self.client = self.client.sibling();
            match self.config.protocol {
                Protocol::Classic if self.config.instance.is_some() || self.id.is_empty() => Ok(()),
                Protocol::Classic => self.leave_group().await,
                Protocol::Consumer => self.last_heartbeat().await,
            }
        })
    }

    /// Sends a request to the coordinator, looking it up first if it is unknown.
    fn call(
        &mut self,
        mut request: RequestKind,
        timeout: Duration,
    ) -> Boxed<'_, Result<(NodeId, ResponseKind), ClientError>> {
        Box::pin(async move {
            let (node, address) = match &self.coordinator {
                Some(known) => known.clone(),
                None => {
                    let found = self.client.find_coordinator(&self.config.group).await?;
                    self.coordinator.insert(found).clone()
                }
            };
            let response = match self.client.connection(&address).await {
                Ok(connection) => {
                    if let RequestKind::ConsumerGroupHeartbeat(heartbeat) = &mut request {
                        consumer::add_empty_pattern(heartbeat, connection.versions());
                    }
                    let without_instances = classic::version_without_instances(&mut request, connection.versions());
                    let version = match without_instances.filter(|_| self.config.instance.is_none()) {
                        Some(version) => Ok(version),
                        None => connection.negotiate(request.api_key(), ANY_VERSION),
                    };
                    let reply = version.and_then(|version| connection.send(version, request));
                    async { reply?.within(timeout).await }.await
                }
                Err(error) => Err(error),
            };
            if response.is_err() {
                self.coordinator = None;
            }
            response.map(|response| (node, response))
        })
    }

    /// Checks a response's error code. Some errors cause a new lookup of the coordinator.
    fn checked(&mut self, what: &str, code: i16) -> Result<(), ClientError> {
        let Some(error) = ResponseError::try_from_code(code) else { return Ok(()) };
        self.handle_coordinator_error(error);
        Err(ClientError::Broker { what: format!("{what} {}", self.config.group), error })
    }

    fn handle_coordinator_error(&mut self, error: ResponseError) {
        use ResponseError::{CoordinatorNotAvailable, NotCoordinator, RequestTimedOut};
        if [NotCoordinator, CoordinatorNotAvailable, RequestTimedOut].contains(&error) {
            self.coordinator = None;
        }
    }
}

fn milliseconds(duration: Duration) -> i32 {
    i32::try_from(duration.as_millis()).unwrap_or(i32::MAX)
}

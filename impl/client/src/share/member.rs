//! A member of a share group that reads one topic. Each call is one request, so that the caller decides what happens when.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::time::Duration;

use bellwether_env::task::Boxed;
use bellwether_env::time::{self, Instant};
use bellwether_trace::NodeId;
use bellwether_wire::batch::{self, Record};
use bellwether_wire::messages::share_fetch_response::AcquiredRecords;
use bellwether_wire::messages::{ShareAcknowledgeRequest, ShareFetchRequest, ShareGroupHeartbeatRequest};
use bellwether_wire::messages::{share_acknowledge_request as acknowledge, share_fetch_request as fetch};
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, StrBytes, Uuid};
use bytes::Bytes;

use crate::admin::outcome;
use crate::request::group_id;
use crate::{Client, ClientError, topic_name};

/// The epoch with which a member leaves its group, or closes a share session.
const LAST: i32 = -1;

/// How a member acknowledges a record, with Kafka's numbers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum AcknowledgeType {
    /// The offset has no record.
    Gap = 0,
    /// The record was processed.
    Accept = 1,
    /// The record should be delivered again.
    Release = 2,
    /// The record cannot be processed.
    Reject = 3,
    /// The member needs more time (KIP-1222).
    Renew = 4,
}

/// A partition, a range of offsets, and their acknowledge type. The ranges of one partition must be in ascending order.
pub type Acknowledgement = (i32, RangeInclusive<i64>, AcknowledgeType);

/// What a fetch acquired in one partition.
#[derive(Clone, Debug)]
pub struct Acquired {
    /// The partition.
    pub partition: i32,
    /// The offsets, and how often they have been delivered.
    pub ranges: Vec<AcquiredRecords>,
    /// The batches that contain these offsets. They may contain other records too.
    pub batches: Bytes,
}

impl Acquired {
    /// Each acquired offset, with its delivery count and its record. The record is `None` if the offset holds a marker
    /// or was compacted away.
    pub fn records(&self) -> Result<Vec<(i64, i16, Option<Record>)>, ClientError> {
        let mut records = BTreeMap::new();
        for batch in batch::split_fetched(&self.batches)?.iter().filter(|batch| !batch.header.is_control()) {
            records.extend(batch::records(batch)?.into_iter().map(|record| (record.offset, record)));
        }
        let offsets =
            self.ranges.iter().flat_map(|r| (r.first_offset..=r.last_offset).map(|at| (at, r.delivery_count)));
        Ok(offsets.map(|(offset, count)| (offset, count, records.remove(&offset))).collect())
    }
}

/// A leader's response to ShareFetch or ShareAcknowledge.
#[derive(Clone, Debug, Default)]
pub struct ShareResponse {
    /// The partitions whose acknowledgements were all confirmed.
    pub confirmed: Vec<i32>,
    /// The errors of partitions, for their acknowledgements or for the fetch.
    pub errors: Vec<(i32, ResponseError)>,
    /// What was acquired.
    pub acquired: Vec<Acquired>,
}

impl ShareResponse {
    fn acknowledged(&mut self, partition: i32, code: i16, sent: &[Acknowledgement]) {
        match ResponseError::try_from_code(code) {
            Some(error) => self.errors.push((partition, error)),
            None if sent.iter().any(|(of, ..)| *of == partition) => self.confirmed.push(partition),
            None => {}
        }
    }
}

/// A share session with one broker.
#[derive(Default)]
struct Session {
    /// The session epoch of the next request.
    epoch: i32,
    partitions: Vec<i32>,
}

/// A member of a share group.
pub struct ShareMember {
    client: Client,
    group: String,
    topic: String,
    id: StrBytes,
    epoch: i32,
    coordinator: Option<String>,
    heartbeat_due: Instant,
    topic_id: Uuid,
    assigned: Vec<i32>,
    sessions: BTreeMap<NodeId, Session>,
    /// The latest request to a leader.
    latest: Option<(NodeId, RequestKind)>,
    /// The maximum number of records that a fetch asks for.
    pub max_records: i32,
    /// Whether that limit may split a batch (`share.acquire.mode=record_limit`, KIP-1206).
    pub strict: bool,
    /// How long a fetch waits for records.
    pub max_wait: Duration,
}

impl ShareMember {
    /// A member with its own connections. `id` must not be zero, and no other member may have it.
    pub fn new(client: &Client, group: &str, topic: &str, id: u128) -> ShareMember {
        ShareMember {
            client: client.sibling(),
            group: group.to_owned(),
            topic: topic.to_owned(),
            // Kafka parses a member id as 22 characters of Base64.
            id: StrBytes::from_string(format!("{:021x}A", id % (1 << 84))),
            epoch: 0,
            coordinator: None,
            heartbeat_due: time::now(),
            topic_id: Uuid::nil(),
            assigned: Vec::new(),
            sessions: BTreeMap::new(),
            latest: None,
            max_records: 500,
            strict: false,
            max_wait: Duration::from_millis(100),
        }
    }

    /// The member's own client, whose metadata decides where it fetches.
    pub fn client(&self) -> &Client {
        &self.client
    }

    /// Sends a heartbeat if one is due, which joins the group if need be.
    pub async fn heartbeat(&mut self) -> Result<(), ClientError> {
        if time::now() < self.heartbeat_due { Ok(()) } else { self.heartbeat_in(self.epoch).await }
    }

    /// Leaves the group. Its sessions stay open.
    pub async fn leave(&mut self) -> Result<(), ClientError> {
        let left = self.heartbeat_in(LAST).await;
        (self.epoch, self.heartbeat_due) = (0, time::now());
        self.assigned.clear();
        left
    }

    fn heartbeat_in(&mut self, epoch: i32) -> Boxed<'_, Result<(), ClientError>> {
        Box::pin(async move {
            const WHAT: &str = "ShareGroupHeartbeat";
            let address = match self.coordinator.take() {
                Some(address) => address,
                None => self.client.find_coordinator(&self.group).await?.1,
            };
            let request = ShareGroupHeartbeatRequest::default()
                .with_group_id(group_id(&self.group))
                .with_member_id(self.id.clone())
                .with_member_epoch(epoch)
                .with_subscribed_topic_names(Some(vec![topic_name(&self.topic)]));
            let ResponseKind::ShareGroupHeartbeat(response) = self.client.call(&address, request.into()).await? else {
                return Err(ClientError::Incomplete(WHAT.into()));
            };
            let error = ResponseError::try_from_code(response.error_code);
            if matches!(error, Some(ResponseError::UnknownMemberId | ResponseError::FencedMemberEpoch)) {
                self.epoch = 0;
                self.assigned.clear();
                return Ok(());
            }
            outcome(WHAT, Some(response.error_code))?;
            (self.epoch, self.coordinator) = (response.member_epoch, Some(address));
            if let Some(assignment) = response.assignment {
                let topic = assignment.topic_partitions.into_iter().next().unwrap_or_default();
                self.topic_id = if topic.topic_id.is_nil() { self.topic_id } else { topic.topic_id };
                self.assigned = topic.partitions;
            }
            // The first assignment comes with a later heartbeat, when the share coordinator has its state.
            let interval = Duration::from_millis(response.heartbeat_interval_ms.unsigned_abs().into());
            self.heartbeat_due =
                time::now() + if self.assigned.is_empty() { interval.min(self.max_wait) } else { interval };
            Ok(())
        })
    }

    /// The leaders of its partitions.
    pub async fn leaders(&self) -> Vec<NodeId> {
        if self.assigned.iter().any(|partition| self.leader_of(*partition).is_none()) {
            // If the refresh fails, partitions with an unknown leader are left out until the next call.
            let _ = self.client.refresh(&[&self.topic]).await;
        }
        let mut leaders: Vec<NodeId> =
            self.assigned.iter().filter_map(|partition| self.leader_of(*partition)).collect();
        leaders.sort_unstable();
        leaders.dedup();
        leaders
    }

    fn leader_of(&self, partition: i32) -> Option<NodeId> {
        self.client.metadata().topics.get(&self.topic)?.partitions.get(&partition)?.leader
    }

    /// The brokers with which the member has a share session. It can acknowledge records only within a session.
    pub fn sessions(&self) -> Vec<NodeId> {
        self.sessions.keys().copied().collect()
    }

    /// Acknowledges records, and fetches from the member's partitions that `node` leads.
    pub async fn fetch(&mut self, node: NodeId, sent: &[Acknowledgement]) -> Result<ShareResponse, ClientError> {
        let before = self.sessions.remove(&node).unwrap_or_default();
        let led = self.assigned.iter().copied().filter(|partition| self.leader_of(*partition) == Some(node));
        let mut partitions: Vec<i32> = led.chain(sent.iter().map(|(partition, ..)| *partition)).collect();
        partitions.sort_unstable();
        partitions.dedup();
        let asked = |partition: &i32| {
            let batches = sent.iter().filter(|(of, ..)| of == partition).map(|(_, offsets, kind)| {
                fetch::AcknowledgementBatch::default()
                    .with_first_offset(*offsets.start())
                    .with_last_offset(*offsets.end())
                    .with_acknowledge_types(vec![*kind as i8])
            });
            fetch::FetchPartition::default()
                .with_partition_index(*partition)
                .with_acknowledgement_batches(batches.collect())
        };
        let asked = fetch::FetchTopic::default()
            .with_topic_id(self.topic_id)
            .with_partitions(partitions.iter().map(asked).collect());
        let gone: Vec<i32> = before.partitions.into_iter().filter(|old| !partitions.contains(old)).collect();
        let gone = (!gone.is_empty())
            .then(|| fetch::ForgottenTopic::default().with_topic_id(self.topic_id).with_partitions(gone));
        let request = ShareFetchRequest::default()
            .with_group_id(Some(group_id(&self.group)))
            .with_member_id(Some(self.id.clone()))
            .with_share_session_epoch(before.epoch)
            .with_max_wait_ms(i32::try_from(self.max_wait.as_millis()).unwrap_or(i32::MAX))
            .with_min_bytes(1)
            .with_max_bytes(50 << 20)
            .with_max_records(self.max_records)
            .with_batch_size(self.max_records)
            .with_share_acquire_mode(self.strict.into())
            .with_topics(vec![asked])
            .with_forgotten_topics_data(gone.into_iter().collect());
        let response = self.send(node, request.into(), sent).await?;
        self.sessions.insert(node, Session { epoch: before.epoch + 1, partitions });
        Ok(response)
    }

    /// Acknowledges records. With `closes` it also ends the session, which releases all other acquired records.
    pub async fn acknowledge(
        &mut self,
        node: NodeId,
        sent: &[Acknowledgement],
        closes: bool,
    ) -> Result<ShareResponse, ClientError> {
        let session = self.sessions.remove(&node).unwrap_or_default();
        let mut partitions: BTreeMap<i32, Vec<_>> = BTreeMap::new();
        for (partition, offsets, kind) in sent {
            let batch = acknowledge::AcknowledgementBatch::default()
                .with_first_offset(*offsets.start())
                .with_last_offset(*offsets.end());
            partitions.entry(*partition).or_default().push(batch.with_acknowledge_types(vec![*kind as i8]));
        }
        let partitions = partitions.into_iter().map(|(index, batches)| {
            acknowledge::AcknowledgePartition::default()
                .with_partition_index(index)
                .with_acknowledgement_batches(batches)
        });
        let topic =
            acknowledge::AcknowledgeTopic::default().with_topic_id(self.topic_id).with_partitions(partitions.collect());
        let request = ShareAcknowledgeRequest::default()
            .with_group_id(Some(group_id(&self.group)))
            .with_member_id(Some(self.id.clone()))
            .with_share_session_epoch(if closes { LAST } else { session.epoch })
            .with_is_renew_ack(sent.iter().any(|(.., kind)| *kind == AcknowledgeType::Renew))
            .with_topics(if sent.is_empty() { Vec::new() } else { vec![topic] });
        let response = self.send(node, request.into(), sent).await?;
        if !closes {
            self.sessions.insert(node, Session { epoch: session.epoch + 1, ..session });
        }
        Ok(response)
    }

    /// Resends the latest request that went to a leader, as if the network had delayed a copy of it.
    pub async fn repeat(&mut self) -> Result<ShareResponse, ClientError> {
        let (node, request) = self.latest.take().ok_or_else(|| ClientError::Incomplete("no request".into()))?;
        self.send(node, request, &[]).await
    }

    fn send<'a>(
        &'a mut self,
        node: NodeId,
        request: RequestKind,
        sent: &'a [Acknowledgement],
    ) -> Boxed<'a, Result<ShareResponse, ClientError>> {
        Box::pin(async move {
            self.latest = Some((node, request.clone()));
            let response = self.exchange(node, request, sent).await;
            if response.as_ref().map_or(true, |response| response.errors.iter().any(|(_, error)| error.is_retriable()))
            {
                // An error is ignored: the next request shows whether the refresh helped.
                let _ = self.client.refresh(&[&self.topic]).await;
            }
            response
        })
    }

    async fn exchange(
        &self,
        node: NodeId,
        request: RequestKind,
        sent: &[Acknowledgement],
    ) -> Result<ShareResponse, ClientError> {
        let metadata = self.client.metadata();
        let address = metadata.brokers.get(&node);
        let address = address.ok_or_else(|| ClientError::Incomplete(format!("Metadata: no broker {node}")))?;
        let timeout = self.client.config().request_timeout + self.max_wait;
        let mut merged = ShareResponse::default();
        match self.client.connection(address).await?.call(request, timeout).await? {
            ResponseKind::ShareFetch(response) => {
                outcome("ShareFetch", Some(response.error_code))?;
                for data in response.responses.into_iter().flat_map(|topic| topic.partitions) {
                    let (partition, ranges) = (data.partition_index, data.acquired_records);
                    merged.acknowledged(partition, data.acknowledge_error_code, sent);
                    merged.errors.extend(ResponseError::try_from_code(data.error_code).map(|error| (partition, error)));
                    if !ranges.is_empty() {
                        merged.acquired.push(Acquired { partition, ranges, batches: data.records.unwrap_or_default() });
                    }
                }
            }
            ResponseKind::ShareAcknowledge(response) => {
                outcome("ShareAcknowledge", Some(response.error_code))?;
                for data in response.responses.iter().flat_map(|topic| &topic.partitions) {
                    merged.acknowledged(data.partition_index, data.error_code, sent);
                }
            }
            _ => return Err(ClientError::Incomplete("a request of a share session".into())),
        }
        Ok(merged)
    }
}

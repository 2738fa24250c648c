//! The protocol of KIP-848, in which one heartbeat does everything. The coordinator names the partitions; the member
//! revokes all others and confirms that, before another member gets them.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bellwether_env::task::Boxed;
use bellwether_trace::IntoMap as _;
use bellwether_wire::messages::ConsumerGroupHeartbeatRequest;
use bellwether_wire::messages::consumer_group_heartbeat_request::TopicPartitions;
use bellwether_wire::{ApiKey, ResponseError, ResponseKind, Uuid};

use super::{Change, Member, milliseconds, text};
use crate::request::group_id;
use crate::{Client, ClientError, topic_name};

/// Member epochs for leaving for good, and for static members that will return.
const LEAVES: i32 = -1;
const LEAVES_FOR_A_WHILE: i32 = -2;

/// Partitions by topic id.
pub(super) type Partitions = BTreeMap<Uuid, BTreeSet<i32>>;

/// The state that a member and its coordinator have exchanged.
#[derive(Default)]
pub(super) struct Reported {
    /// The assignment from the coordinator.
    target: Partitions,
    /// The partitions that the member has.
    owned: Partitions,
    /// The partitions last reported to the coordinator. None after an error, so that the next heartbeat reports
    /// everything again.
    told: Option<Partitions>,
}

impl Reported {
    /// Makes the next heartbeat report everything.
    pub(super) fn forget(&mut self) {
        self.told = None;
    }
}

/// Partitions in the form of the heartbeat request.
pub(super) fn rows(owned: &Partitions) -> Vec<TopicPartitions> {
    let row = |(id, partitions): (&Uuid, &BTreeSet<i32>)| {
        TopicPartitions::default().with_topic_id(*id).with_partitions(partitions.iter().copied().collect())
    };
    owned.iter().map(row).collect()
}

/// Like librdkafka, sends an empty regular expression beside the topic names. librdkafka's mock cluster aborts if the
/// expression is missing.
pub(super) fn add_empty_pattern(request: &mut ConsumerGroupHeartbeatRequest, offered: &BTreeMap<i16, (i16, i16)>) {
    let has_patterns = Client::version_for(ApiKey::ConsumerGroupHeartbeat, offered).is_ok_and(|version| version >= 1);
    if has_patterns && request.subscribed_topic_names.is_some() {
        request.subscribed_topic_regex = Some(text(""));
    }
}

impl Member {
    pub(super) fn consumer_heartbeat(&mut self) -> Boxed<'_, Result<Change, ClientError>> {
        Box::pin(async move {
            let full = self.epoch == 0 || self.reported.told.is_none();
            let owned = self.reported.owned.clone();
            let mut request = self.consumer_request(self.epoch);
            if full {
                request.rebalance_timeout_ms = milliseconds(self.config.rebalance_timeout);
                request.subscribed_topic_names = Some(self.topics.iter().map(|topic| topic_name(topic)).collect());
            }
            if full || self.reported.told.as_ref() != Some(&owned) {
                request.topic_partitions = Some(rows(&owned));
            }
            // Until the response arrives, it is unknown whether the coordinator got this.
            self.reported.told = None;
            let timeout = self.client.config().request_timeout;
            let ResponseKind::ConsumerGroupHeartbeat(response) = self.call(request.into(), timeout).await?.1 else {
                return Err(ClientError::Incomplete("ConsumerGroupHeartbeat".into()));
            };
            match ResponseError::try_from_code(response.error_code) {
                Some(ResponseError::FencedMemberEpoch | ResponseError::UnknownMemberId) => {
                    (self.epoch, self.reported) = (0, Reported::default());
                    self.revoke();
                    return Ok(Change::Lost);
                }
                _ => self.checked("ConsumerGroupHeartbeat", response.error_code)?,
            }
            self.reported.told = Some(owned);
            self.joined = true;
            let before = std::mem::replace(&mut self.epoch, response.member_epoch);
            let asked = Duration::from_millis(response.heartbeat_interval_ms.max(1) as u64);
            self.config.heartbeat = self.config.heartbeat.min(asked);
            if let Some(assignment) = response.assignment {
                let row = |row: bellwether_wire::messages::consumer_group_heartbeat_response::TopicPartitions| {
                    (row.topic_id, row.partitions.into_iter().collect())
                };
                self.reported.target = assignment.topic_partitions.into_iter().map(row).into_map();
            }
            // The response is fully stored by now, so it is safe to drop the future at the awaits below.
            self.repeat_epoch(before).await;
            self.reconcile().await
        })
    }

    /// Adopts the coordinator's assignment, but only for the topic ids in the client's metadata. The metadata may be
    /// older than the assignment.
    async fn reconcile(&mut self) -> Result<Change, ClientError> {
        if self.reported.owned == self.reported.target {
            return Ok(Change::None);
        }
        let metadata = self.client.refresh(&Vec::from_iter(self.topics.iter().map(String::as_str))).await?;
        let names = self.topics.iter().filter_map(|name| Some((metadata.topics.get(name)?.id, name))).into_map();
        let known = self.reported.target.iter().filter(|(topic, _)| names.contains_key(topic));
        let known: Partitions = known.map(|(topic, partitions)| (*topic, partitions.clone())).into_map();
        if self.reported.owned == known {
            return Ok(Change::None);
        }
        let before = std::mem::replace(&mut self.reported.owned, known.clone());
        if let Some(sent) = &mut self.sent {
            sent.owned = Some(before);
        }
        self.assigned = known.into_iter().map(|(id, partitions)| (names[&id].clone(), partitions)).into_map();
        Ok(Change::Assigned(self.assigned.get(&self.config.topic).cloned().unwrap_or_default()))
    }

    pub(super) async fn last_heartbeat(&mut self) -> Result<(), ClientError> {
        let epoch = if self.config.instance.is_some() { LEAVES_FOR_A_WHILE } else { LEAVES };
        let (request, timeout) = (self.consumer_request(epoch), self.client.config().request_timeout);
        let ResponseKind::ConsumerGroupHeartbeat(response) = self.call(request.into(), timeout).await?.1 else {
            return Err(ClientError::Incomplete("ConsumerGroupHeartbeat".into()));
        };
        self.checked("ConsumerGroupHeartbeat", response.error_code)
    }

    pub(super) fn consumer_request(&self, epoch: i32) -> ConsumerGroupHeartbeatRequest {
        ConsumerGroupHeartbeatRequest::default()
            .with_group_id(group_id(&self.config.group))
            .with_member_id(text(&self.id))
            .with_member_epoch(epoch)
            .with_instance_id(self.config.instance.as_deref().map(text))
            .with_rebalance_timeout_ms(-1)
            .with_subscribed_topic_names(None)
            .with_topic_partitions(None)
    }
}

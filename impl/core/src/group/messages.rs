//! The requests, responses and configuration of a coordinator.

use std::collections::BTreeSet;

use bellwether_wire::messages::consumer_group_describe_response::DescribedGroup as ConsumerDescribed;
use bellwether_wire::messages::delete_groups_response::DeletableGroupResult;
use bellwether_wire::messages::describe_groups_response::DescribedGroup;
use bellwether_wire::messages::list_groups_response::ListedGroup;
use bellwether_wire::messages::offset_commit_response::{OffsetCommitResponsePartition, OffsetCommitResponseTopic};
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestGroup;
use bellwether_wire::messages::offset_fetch_response::OffsetFetchResponseGroup;
use bellwether_wire::messages::{
    ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse, HeartbeatRequest, HeartbeatResponse,
    JoinGroupRequest, JoinGroupResponse, LeaveGroupRequest, LeaveGroupResponse, OffsetCommitRequest,
    OffsetCommitResponse, OffsetDeleteRequest, OffsetDeleteResponse, SyncGroupRequest, SyncGroupResponse,
};
use bellwether_wire::{ResponseError, StrBytes, Uuid};

use super::assignor::{self, ASSIGNORS};
use super::classic::not_joined;
use crate::features::TRANSACTION;
use crate::host::coordinator_error;
use crate::{ConfigResource, HostEffect, MetadataImage, Millis};

/// A coordinator's configuration: times are in ms, and the fields have Kafka's names, most without the prefix `group.`.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "each field is the Kafka configuration that its name says")]
pub struct GroupConfig {
    pub min_session_timeout_ms: i32,
    pub max_session_timeout_ms: i32,
    pub initial_rebalance_delay_ms: Millis,
    pub max_size: usize,
    pub consumer_session_timeout_ms: Millis,
    pub consumer_heartbeat_interval_ms: i32,
    pub consumer_max_size: usize,
    pub consumer_assignors: Vec<String>,
    pub consumer_migration_policy: MigrationPolicy,
    /// Whether the creation of a consumer group is an epoch of its own, as it is since Kafka 4.3. A first member with
    /// topics then gets epoch 2. Kafka has no such setting. It is off by default.
    pub consumer_counts_creation: bool,
    /// Whether a member of a consumer group may join again with epoch 0, as it may since Kafka 4.2. Kafka has no such
    /// setting. It is on by default.
    pub consumer_allows_rejoin: bool,
    /// Whether a member may commit with an earlier epoch for partitions that it has had since then, as it may since
    /// Kafka 4.3 (KIP-1251). Kafka has no such setting. It is on by default.
    pub consumer_allows_earlier_commits: bool,
    pub share_session_timeout_ms: Millis,
    pub share_heartbeat_interval_ms: i32,
    /// A shorter interval for the member whose heartbeat starts the initialisation of partitions: it gets them only with
    /// its next heartbeat. Kafka has no such setting. It is off by default.
    pub share_initializing_interval_ms: Option<i32>,
    pub share_max_size: usize,
    pub share_initialize_retry_ms: Millis,
    pub offset_metadata_max_bytes: usize,
    pub offsets_retention_ms: i64,
    pub offsets_retention_check_ms: Millis,
    pub offsets_commit_timeout_ms: Millis,
}

impl Default for GroupConfig {
    /// Kafka's defaults (`GroupCoordinatorConfig`).
    fn default() -> GroupConfig {
        GroupConfig {
            min_session_timeout_ms: 6_000,
            max_session_timeout_ms: 1_800_000,
            initial_rebalance_delay_ms: 3_000,
            max_size: i32::MAX as usize,
            consumer_session_timeout_ms: 45_000,
            consumer_heartbeat_interval_ms: 5_000,
            consumer_max_size: i32::MAX as usize,
            consumer_assignors: ASSIGNORS.map(String::from).into(),
            consumer_migration_policy: MigrationPolicy::Bidirectional,
            consumer_counts_creation: false,
            consumer_allows_rejoin: true,
            consumer_allows_earlier_commits: true,
            share_session_timeout_ms: 45_000,
            share_heartbeat_interval_ms: 5_000,
            share_initializing_interval_ms: None,
            share_max_size: 200,
            share_initialize_retry_ms: 30_000,
            offset_metadata_max_bytes: 4_096,
            offsets_retention_ms: 7 * 24 * 60 * 60_000,
            offsets_retention_check_ms: 600_000,
            offsets_commit_timeout_ms: 5_000,
        }
    }
}

impl GroupConfig {
    /// Whether the coordinator has the assignor that this entry of group.consumer.assignors names.
    pub fn has_assignor(entry: &str) -> bool {
        assignor::named(entry).is_some()
    }

    /// The assignors that members may request, the default first. All of them, if the configuration names none that
    /// the coordinator has.
    pub(super) fn assignors(&self) -> Vec<&'static str> {
        let offered: Vec<_> = self.consumer_assignors.iter().filter_map(|entry| assignor::named(entry)).collect();
        if offered.is_empty() { ASSIGNORS.into() } else { offered }
    }

    /// How long a member of this consumer group may be silent: the group's own value, or the default.
    pub(super) fn session_timeout_ms(&self, at: &StepContext<'_>, group: &str) -> Millis {
        let own = at.topics.group_config(group, "consumer.session.timeout.ms");
        own.and_then(|ms| Millis::try_from(ms).ok()).unwrap_or(self.consumer_session_timeout_ms)
    }

    /// How often members of this consumer group must send a heartbeat.
    pub(super) fn heartbeat_interval_ms(&self, at: &StepContext<'_>, group: &str) -> i32 {
        let own = at.topics.group_config(group, "consumer.heartbeat.interval.ms");
        own.unwrap_or(self.consumer_heartbeat_interval_ms)
    }
}

/// Which groups may change their protocol while they have members (`group.consumer.migration.policy`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MigrationPolicy {
    /// No group may change its protocol.
    Disabled,
    /// Classic groups, when the first member of the newer protocol joins.
    Upgrade,
    /// KIP-848 groups, when the last member of that protocol leaves.
    Downgrade,
    /// Both upgrades and downgrades are allowed.
    Bidirectional,
}

impl MigrationPolicy {
    /// Parses Kafka's names, ignoring case.
    pub fn of(name: &str) -> MigrationPolicy {
        match name.to_ascii_lowercase().as_str() {
            "disabled" => MigrationPolicy::Disabled,
            "upgrade" => MigrationPolicy::Upgrade,
            "downgrade" => MigrationPolicy::Downgrade,
            _ => MigrationPolicy::Bidirectional,
        }
    }

    pub(super) fn upgrades(self) -> bool {
        matches!(self, MigrationPolicy::Upgrade | MigrationPolicy::Bidirectional)
    }

    pub(super) fn downgrades(self) -> bool {
        matches!(self, MigrationPolicy::Downgrade | MigrationPolicy::Bidirectional)
    }
}

/// A coordinator's view of the topics.
pub trait Topics {
    /// A topic's id and the number of its partitions.
    fn topic(&self, name: &str) -> Option<(Uuid, i32)>;
    /// The name of a topic.
    fn name(&self, id: Uuid) -> Option<String>;
    /// All names.
    fn names(&self) -> Vec<String>;
    /// The metadata offset of this view.
    fn offset(&self) -> i64;
    /// A configuration of one group, by Kafka's name (`GroupConfigManager`).
    fn group_config(&self, _group: &str, _name: &str) -> Option<i32> {
        None
    }
    /// The level of the feature transaction.version.
    fn transaction_version(&self) -> i16 {
        TRANSACTION.levels.1
    }
}

impl Topics for MetadataImage {
    fn topic(&self, name: &str) -> Option<(Uuid, i32)> {
        self.topic_named(name).map(|t| (Uuid::from_u128(t.id.0), t.partitions.len() as i32))
    }

    fn name(&self, id: Uuid) -> Option<String> {
        MetadataImage::topic(self, bellwether_trace::TopicId(id.as_u128())).map(|t| t.name.clone())
    }

    fn names(&self) -> Vec<String> {
        self.topics_by_name().map(|t| t.name.clone()).collect()
    }

    fn offset(&self) -> i64 {
        MetadataImage::offset(self)
    }

    fn group_config(&self, group: &str, name: &str) -> Option<i32> {
        self.configs(&ConfigResource::Group(group.to_owned()))?.get(name)?.parse().ok()
    }

    fn transaction_version(&self) -> i16 {
        self.level_of(&TRANSACTION)
    }
}

/// What a step of a replicated machine knows besides its input: the time, and the cluster's topics.
#[derive(Clone, Copy)]
pub struct StepContext<'a> {
    /// The monotonic clock, for timers.
    pub now: Millis,
    /// ms since 1970, for records.
    pub wall: i64,
    /// The topics.
    pub topics: &'a dyn Topics,
}

/// The sender of a request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Caller {
    /// `client.id`, empty for none.
    pub client_id: String,
    /// The address that it connected from, as Kafka shows it: `/127.0.0.1`.
    pub client_host: String,
    /// The version of the request.
    pub version: i16,
    /// A random id, for a member that has none.
    pub fresh: Uuid,
}

/// A request, or the part of it that concerns one coordinator's groups.
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs, reason = "they are the requests of these names")]
pub enum GroupRequest {
    Join(JoinGroupRequest),
    Sync(SyncGroupRequest),
    Heartbeat(HeartbeatRequest),
    Leave(LeaveGroupRequest),
    Commit(OffsetCommitRequest),
    Fetch(OffsetFetchRequestGroup),
    DeleteOffsets(OffsetDeleteRequest),
    List { states: Vec<String>, types: Vec<String> },
    Describe(Vec<String>),
    DeleteGroups(Vec<String>),
    ConsumerHeartbeat(ConsumerGroupHeartbeatRequest),
    ConsumerDescribe(Vec<String>),
}

/// The response to a [`GroupRequest`].
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs, reason = "they are the responses of these names")]
pub enum GroupResponse {
    Join(JoinGroupResponse),
    Sync(SyncGroupResponse),
    Heartbeat(HeartbeatResponse),
    Leave(LeaveGroupResponse),
    Commit(OffsetCommitResponse),
    Fetch(OffsetFetchResponseGroup),
    DeleteOffsets(OffsetDeleteResponse),
    List(Result<Vec<ListedGroup>, ResponseError>),
    Describe(Vec<DescribedGroup>),
    DeleteGroups(Vec<DeletableGroupResult>),
    ConsumerHeartbeat(ConsumerGroupHeartbeatResponse),
    ConsumerDescribe(Vec<ConsumerDescribed>),
}

/// The effects of a step.
pub type GroupEffect = HostEffect<GroupResponse>;

impl GroupRequest {
    /// The response that refuses the request with this error.
    pub fn refuse(&self, error: ResponseError) -> GroupResponse {
        let code = error.code();
        match self {
            GroupRequest::Join(request) => GroupResponse::Join(not_joined(&request.member_id, error)),
            GroupRequest::Sync(_) => GroupResponse::Sync(SyncGroupResponse::default().with_error_code(code)),
            // A coordinator that is still loading cannot check heartbeats, and accepts them
            // (GroupCoordinatorService.heartbeat).
            GroupRequest::Heartbeat(_) if error == ResponseError::CoordinatorLoadInProgress => {
                GroupResponse::Heartbeat(HeartbeatResponse::default())
            }
            GroupRequest::Heartbeat(_) => GroupResponse::Heartbeat(HeartbeatResponse::default().with_error_code(code)),
            GroupRequest::Leave(_) => GroupResponse::Leave(LeaveGroupResponse::default().with_error_code(code)),
            GroupRequest::Commit(request) => {
                let mut response = OffsetCommitResponse::default();
                for asked in &request.topics {
                    let mut topic = OffsetCommitResponseTopic::default();
                    (topic.name, topic.topic_id) = (asked.name.clone(), asked.topic_id);
                    for partition in &asked.partitions {
                        let mut row = OffsetCommitResponsePartition::default();
                        (row.partition_index, row.error_code) = (partition.partition_index, code);
                        topic.partitions.push(row);
                    }
                    response.topics.push(topic);
                }
                GroupResponse::Commit(response)
            }
            GroupRequest::Fetch(group) => {
                let mut response = OffsetFetchResponseGroup::default();
                (response.group_id, response.error_code) = (group.group_id.clone(), code);
                GroupResponse::Fetch(response)
            }
            GroupRequest::DeleteOffsets(_) => {
                GroupResponse::DeleteOffsets(OffsetDeleteResponse::default().with_error_code(code))
            }
            GroupRequest::List { .. } => GroupResponse::List(Err(error)),
            GroupRequest::Describe(groups) => {
                let refused = |id: &String| {
                    let mut group = DescribedGroup::default();
                    group.group_id = StrBytes::from(id.clone()).into();
                    (group.error_code, group.authorized_operations) = (code, i32::MIN);
                    group
                };
                GroupResponse::Describe(groups.iter().map(refused).collect())
            }
            GroupRequest::DeleteGroups(groups) => {
                let refused = |id: &String| deleted(id, Some(error));
                GroupResponse::DeleteGroups(groups.iter().map(refused).collect())
            }
            GroupRequest::ConsumerHeartbeat(_) => {
                GroupResponse::ConsumerHeartbeat(ConsumerGroupHeartbeatResponse::default().with_error_code(code))
            }
            GroupRequest::ConsumerDescribe(groups) => {
                let refused = |id: &String| {
                    let mut group = ConsumerDescribed::default();
                    group.group_id = StrBytes::from(id.clone()).into();
                    (group.error_code, group.authorized_operations) = (code, i32::MIN);
                    group
                };
                GroupResponse::ConsumerDescribe(groups.iter().map(refused).collect())
            }
        }
    }
}

impl GroupResponse {
    /// The response to send instead of this one after a failed write.
    pub(super) fn failed(self, error: ResponseError) -> GroupResponse {
        // Older consumers give up on any other retriable error of OffsetFetch
        // (GroupCoordinatorService.handleOffsetFetchException).
        let error = match (&self, coordinator_error(error)) {
            (GroupResponse::Fetch(_), ResponseError::CoordinatorNotAvailable) => ResponseError::NotCoordinator,
            (_, error) => error,
        };
        let code = error.code();
        match self {
            GroupResponse::Join(mut r) => {
                r.error_code = code;
                GroupResponse::Join(r)
            }
            GroupResponse::Sync(_) => GroupResponse::Sync(SyncGroupResponse::default().with_error_code(code)),
            GroupResponse::Heartbeat(_) => GroupResponse::Heartbeat(HeartbeatResponse::default().with_error_code(code)),
            GroupResponse::Leave(_) => GroupResponse::Leave(LeaveGroupResponse::default().with_error_code(code)),
            GroupResponse::Commit(mut r) => {
                r.topics.iter_mut().flat_map(|t| &mut t.partitions).for_each(|p| p.error_code = code);
                GroupResponse::Commit(r)
            }
            GroupResponse::Fetch(r) => {
                let mut response = OffsetFetchResponseGroup::default();
                (response.group_id, response.error_code) = (r.group_id, code);
                GroupResponse::Fetch(response)
            }
            GroupResponse::DeleteOffsets(_) => {
                GroupResponse::DeleteOffsets(OffsetDeleteResponse::default().with_error_code(code))
            }
            GroupResponse::List(_) => GroupResponse::List(Err(error)),
            GroupResponse::Describe(groups) => {
                let ids = groups.iter().map(|g| g.group_id.to_string()).collect();
                GroupRequest::Describe(ids).refuse(error)
            }
            GroupResponse::DeleteGroups(groups) => {
                let ids = groups.iter().map(|g| g.group_id.to_string()).collect();
                GroupRequest::DeleteGroups(ids).refuse(error)
            }
            GroupResponse::ConsumerHeartbeat(_) => {
                GroupResponse::ConsumerHeartbeat(ConsumerGroupHeartbeatResponse::default().with_error_code(code))
            }
            GroupResponse::ConsumerDescribe(groups) => {
                let ids = groups.iter().map(|g| g.group_id.to_string()).collect();
                GroupRequest::ConsumerDescribe(ids).refuse(error)
            }
        }
    }
}

pub(super) fn deleted(id: &str, error: Option<ResponseError>) -> DeletableGroupResult {
    DeletableGroupResult::default()
        .with_group_id(StrBytes::from(id.to_string()).into())
        .with_error_code(error.map_or(0, |e| e.code()))
}

/// Filter values in lower case: ListGroups ignores case.
pub(super) fn lower(filter: &[String]) -> BTreeSet<String> {
    filter.iter().map(|s| s.trim().to_lowercase()).collect()
}

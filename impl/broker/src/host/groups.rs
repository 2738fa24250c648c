//! Group coordinators, one for each partition of `__consumer_offsets`.

use std::sync::Arc;

use bellwether_core::{Caller, GroupConfig, GroupCoordinator, GroupRequest, GroupResponse, MigrationPolicy, Permit};
use bellwether_wire::ResponseError;
use bellwether_wire::messages::OffsetCommitRequest;
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestGroup;

use super::visible::Visible;
use super::{CoordinatorTopic, Host, Reply};
use crate::config::release::Release;
use crate::config::{Config, SHORT_HEARTBEAT_MS};
use crate::metadata::Metadata;
use crate::replica::Replica;
use bellwether_core::StepContext;
use bellwether_wire::messages::ConsumerGroupHeartbeatRequest;

/// About how long it takes to initialise a share group's partitions on an idle cluster.
const INITIALIZING_MS: i32 = 20;

pub(crate) struct Groups {
    pub(super) host: Host<GroupCoordinator>,
}

impl Groups {
    pub(crate) fn new(metadata: Arc<Metadata>) -> Arc<Groups> {
        let config = Arc::new(config_of(&metadata.runtime.config));
        let rules = metadata.runtime.config.rules;
        let machine = move |tp, epoch| GroupCoordinator::new(config.clone(), rules, tp, epoch);
        Arc::new(Groups { host: Host::new(metadata, CoordinatorTopic::Offsets, machine) })
    }

    /// The partition of a group's coordinator, if that runs here.
    pub(crate) fn replica_for(&self, group: &str) -> Option<Arc<Replica>> {
        self.host.shard_for(group).map(|shard| shard.log.replica.clone())
    }

    /// Sends a request to a group's coordinator.
    pub(crate) fn ask(&self, group: &str, caller: &Caller, request: GroupRequest) -> Reply<GroupResponse> {
        match self.host.shard_for(group) {
            Some(shard) => {
                // Refresh first: offsets are read at the high watermark, and a transaction may be complete before the
                // coordinator's task has seen its marker committed.
                if matches!(request, GroupRequest::Fetch(_)) {
                    shard.refresh();
                }
                shard.ask(caller, request)
            }
            None => elsewhere(request),
        }
    }

    /// ConsumerGroupHeartbeat of a member whose patterns match only the topics that it may see.
    pub(crate) fn heartbeat_seeing(
        &self,
        caller: &Caller,
        request: ConsumerGroupHeartbeatRequest,
        is_visible: &dyn Fn(&str) -> bool,
    ) -> Reply<GroupResponse> {
        let (shard, request) = (self.host.shard_for(&request.group_id), GroupRequest::ConsumerHeartbeat(request));
        let Some(shard) = shard else { return elsewhere(request) };
        let asked = shard.ask_with(None, request, |machine, at, token, request, fx| {
            machine.request(
                &StepContext { topics: &Visible(at.topics, is_visible), ..*at },
                token,
                caller,
                request,
                fx,
            );
        });
        asked.unwrap_or_else(elsewhere)
    }

    /// OffsetFetch with `require_stable`.
    pub(crate) fn fetch_stable(&self, caller: &Caller, group: OffsetFetchRequestGroup) -> Reply<GroupResponse> {
        let asked = match self.host.shard_for(&group.group_id) {
            Some(shard) => shard.ask_with(None, group, |machine, at, token, group, fx| {
                machine.fetch_stable(at, token, caller, group, fx)
            }),
            None => Err(group),
        };
        asked.unwrap_or_else(|group| elsewhere(GroupRequest::Fetch(group)))
    }

    /// Commits offsets in the transaction that the permit is for.
    pub(crate) fn commit_in_transaction(
        &self,
        caller: &Caller,
        permit: &Permit,
        commit: OffsetCommitRequest,
    ) -> Reply<GroupResponse> {
        let asked = match self.host.shard_for(&commit.group_id) {
            Some(shard) => shard.ask_with(Some(permit), commit, |machine, at, token, commit, fx| {
                machine.commit_in_transaction(at, token, caller, permit.producer().id, commit, fx);
            }),
            None => Err(commit),
        };
        asked.unwrap_or_else(|commit| elsewhere(GroupRequest::Commit(commit)))
    }

    /// Sends a request to all coordinators on this broker.
    pub(crate) fn ask_all(
        &self,
        caller: impl Fn() -> Caller,
        request: impl Fn() -> GroupRequest,
    ) -> Vec<Reply<GroupResponse>> {
        self.host.shards().iter().map(|shard| shard.ask(&caller(), request())).collect()
    }
}

/// The response if the group's coordinator does not run on this broker.
fn elsewhere(request: GroupRequest) -> Reply<GroupResponse> {
    Reply::Now(request.refuse(ResponseError::NotCoordinator))
}

fn config_of(config: &Config) -> GroupConfig {
    let number = |name: &str| config.number(name);
    let time = |name: &str| u64::try_from(number(name)).unwrap_or(0);
    let small = |name: &str| i32::try_from(number(name)).unwrap_or(i32::MAX);
    let size = |name: &str| usize::try_from(number(name)).unwrap_or(0);
    let share_interval = small("group.share.heartbeat.interval.ms");
    // A user who has set a longer interval gets exactly that.
    let is_shortened = config.short_waits && i64::from(share_interval) <= SHORT_HEARTBEAT_MS;
    GroupConfig {
        min_session_timeout_ms: small("group.min.session.timeout.ms"),
        max_session_timeout_ms: small("group.max.session.timeout.ms"),
        initial_rebalance_delay_ms: time("group.initial.rebalance.delay.ms"),
        max_size: size("group.max.size"),
        consumer_session_timeout_ms: time("group.consumer.session.timeout.ms"),
        consumer_heartbeat_interval_ms: small("group.consumer.heartbeat.interval.ms"),
        consumer_max_size: size("group.consumer.max.size"),
        consumer_assignors: config.list("group.consumer.assignors").map(String::from).collect(),
        consumer_migration_policy: MigrationPolicy::of(config.text("group.consumer.migration.policy")),
        consumer_counts_creation: config.release() >= Release::V4_3,
        consumer_allows_rejoin: config.release() >= Release::V4_2,
        consumer_allows_earlier_commits: config.release() >= Release::V4_3,
        share_session_timeout_ms: time("group.share.session.timeout.ms"),
        share_heartbeat_interval_ms: share_interval,
        share_initializing_interval_ms: is_shortened.then_some(share_interval.min(INITIALIZING_MS)),
        share_max_size: size("group.share.max.size"),
        share_initialize_retry_ms: time("group.share.initialize.retry.interval.ms"),
        offset_metadata_max_bytes: size("offset.metadata.max.bytes"),
        offsets_retention_ms: number("offsets.retention.minutes").saturating_mul(60_000),
        offsets_retention_check_ms: time("offsets.retention.check.interval.ms"),
        offsets_commit_timeout_ms: time("offsets.commit.timeout.ms"),
    }
}

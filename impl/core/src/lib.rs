//! The broker's protocol state machines: pure, no IO.
//!
//! Each machine is a value. Its methods take the time and an input, change the machine, and push effects onto
//! [`Effects`]; the shell (`bellwether-broker`) carries them out in order. Each method named after a trace event is one
//! atomic action of the model; the methods that a shell calls combine several.

// Input from sockets and files must not cause a panic.
#![cfg_attr(
    not(test),
    warn(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic, clippy::unreachable)
)]

mod access;
mod client_metrics;
mod compaction;
mod config_kind;
mod controller;
mod credentials;
mod effect;
mod features;
mod fetch_sessions;
mod group;
mod growth;
mod host;
mod image;
mod invariants;
mod java_double;
mod lifecycle;
mod metadata;
mod observers;
mod partition;
mod quorum;
mod quotas;
mod released;
mod retention;
mod rules;
#[doc(hidden)]
pub mod share;
mod telemetry;
#[cfg(test)]
mod tests;
mod throttle;
mod topic_pattern;
mod transaction;

#[doc(hidden)]
pub use access::{
    Acl, AclFilter, Acls, Authorizer, CLUSTER, Operation, Requester, ResourceKind, WILDCARD, is_session_valid,
};
pub use client_metrics::{CLIENT_METRICS_CONFIGS, ClientMetricsTable, is_pattern};
pub use compaction::{CompactionPolicy, Dirty};
pub use config_kind::{ConfigKind, ConfigType};
#[doc(hidden)]
pub use controller::TokenChange;
pub use controller::{
    AlterPartition, CONTROLLER_EPOCH, ConfigChange, ConfigTable, Controller, ControllerConfig, ControllerMachine,
    ControllerRequest, CreateTopic, CreatedTopic, Decision, Decisions, ElectionType, FeatureUpdate, Heartbeat,
    HeartbeatReply, MetadataFetch, MetadataFetchResult, MetadataLog, NoConfigs, PRODUCER_ID_BLOCK, ProducerIdBlock,
    Registration, SCRAM_MECHANISMS, ScramChange, TOPIC_CONFIGS, TopicConfig, TopicError, UpgradeType, changed_configs,
    check_bootstrap, check_topic_name,
};
#[doc(hidden)]
pub use credentials::{DelegationToken, ScramKeys};
pub use effect::{Action, Cut, Effect, Effects, Millis, Shell, Token};
pub use features::{FEATURES, Feature};
pub use fetch_sessions::{FetchSessions, SessionFetch, SessionPartition, SessionRequest, SessionTopic};
pub use group::{
    Caller, GroupConfig, GroupCoordinator, GroupEffect, GroupRequest, GroupResponse, MigrationPolicy, StepContext,
    Topics, partition_for,
};
#[doc(hidden)]
pub use group::{PendingOperation, ShareGroupReply, ShareGroupRequest, ShareRefusal, Timer as GroupTimer};
pub use growth::more_replicas;
pub use host::{Commits, HostEffect, Machine};
pub use image::{Broker, MetadataChanges, MetadataImage, ReplayError, Topic, TopicDefaults};
pub use lifecycle::{Lifecycle, LifecycleInput, LifecycleOutput, LifecycleState};
pub use metadata::{
    AcceptedIsr, BrokerStatus, ConfigResource, Endpoint, Endpoints, MalformedRecord, MetadataRecord, PartitionDelta,
};
pub use observers::{Observer, Observers};
pub use partition::{
    ConsumerFetch, ConsumerFetchResult, IncomingFetch, IsrProposalError, LeaderResponse, OutgoingFetch, Partition,
    Permit, Produced, ReadCommitted, Recovered, ReplicaFetchResult, Verification,
};
pub use quorum::{
    Leadership, LogFetch, Progress, Quorum, QuorumCall, QuorumConfig, QuorumEffect, QuorumLog, QuorumReply,
    QuorumRequest, QuorumResponse, Snapshot, SnapshotDownload, SnapshotFetch, VoterChange, VoterChangeError, Voters,
};
#[doc(hidden)]
pub use quotas::{ClientQuota, Meters, QuotaKind};
pub use quotas::{QuotaEntity, QuotaTable, is_mixed, is_quota_kind};
#[doc(hidden)]
pub use released::*;
pub use retention::{Expired, Retention};
pub use rules::Rules;
pub use telemetry::{Push, TELEMETRY_INTERVAL_MS, TELEMETRY_MAX_BYTES, TelemetryClients, subscription_of};
pub use throttle::ByteRate;
pub use transaction::{
    MarkerSource, Markers, TransactionConfig, TransactionCoordinator, TransactionFilter, TransactionMarker, TxnEffect,
    TxnReply, TxnRequest, TxnResponse, by_topic,
};

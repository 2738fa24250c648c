//! The broker's protocol state machines: pure, no IO.
//!
//! Each machine is a plain value that never reads a clock, a socket or a file. The **shell** (the crate
//! `bellwether-broker`) owns the machines and does all IO for them. So the same inputs always give the same results,
//! and a test can put a machine into any state without a cluster.
//!
//! # The shape of a step
//!
//! A **step** is one call of a machine's method.
//!
//! - **Input.** The arguments are everything that the step may know: the time, and a request, a response or metadata.
//! - **Effects.** The step changes the machine, and adds to `fx` what the shell must do: append these records, truncate
//!   the log, send this response. A request that has to wait is identified by a [`Token`], and a later step's effect
//!   responds to that token.
//! - **Events.** Some effects are trace events. Each event stands for one atomic action of the model, and the shell
//!   writes it before any result of the step leaves the node. `bellwether validate` checks the events against the
//!   model.
//! - **Rules.** Each guard of the protocol names its rule, as in `rules.holds(Rule::AckMinIsr, condition)`. The rules
//!   have permanent ids such as `acks.min-isr`, and `bellwether spec ID` explains each. With debug assertions or the
//!   feature `mutants`, a test can switch one off to see what breaks. Otherwise [`Rules`] is zero-sized and every rule holds.
//!
//! # Example
//!
//! Broker 1 leads a partition, and broker 2 follows. A write with acks=all gets its response in the step in which the
//! follower reports that it has the record.
//!
//! ```
//! use std::sync::Arc;
//!
//! use bellwether_core::{BatchSender, Effect, Effects, IncomingFetch, Partition, PartitionDelta, Recovered, Rules};
//! use bellwether_trace::{PartitionState, TopicId, TopicPartition};
//! use bellwether_wire::batch::BatchHeader;
//!
//! let tp = TopicPartition { topic: TopicId(7), partition: 0 };
//! let (epochs, producers) = Default::default();
//! let empty_log = Recovered { log_start: 0, log_end: 0, high_watermark: 0, epochs, producers };
//! let mut partition = Partition::new(tp, 1, empty_log, Rules::all());
//! let (now, token, acks_all, mut fx) = (0, 42, -1, Effects::default());
//!
//! // Step 1: metadata makes this replica the leader.
//! let state = PartitionState { leader: Some(1), replicas: vec![1, 2], isr: vec![1, 2], ..Default::default() };
//! let metadata = PartitionDelta { metadata_offset: 10, state, min_isr: 2, brokers: Arc::default() };
//! partition.on_metadata(now, &metadata, &mut fx);
//! assert!(partition.is_leader());
//! fx.drain();
//!
//! // Step 2: a producer sends one record. The machine sees only the header of the batch.
//! let batch = BatchHeader { record_count: 1, producer_id: -1, ..Default::default() };
//! partition.on_produce(now, token, acks_all, &batch, BatchSender::default(), &mut fx)?;
//! let effects: Vec<Effect> = fx.drain().collect();
//! assert!(matches!(&effects[0], Effect::Trace(event) if event.name() == "produce"));
//! // The shell is to append the batch and to wake the followers' fetches. The producer gets no response yet.
//! assert_eq!(effects[1..], [Effect::Append { index: 0, base_offset: 0, leader_epoch: 0 }, Effect::LogGrew]);
//!
//! // Step 3: the follower fetches at offset 1, so it has the record at offset 0.
//! let fetch = IncomingFetch {
//!     token: 43,
//!     follower: 2,
//!     leader_epoch: 0,
//!     fetch_offset: 1,
//!     last_fetched_epoch: 0,
//!     broker_epoch: 5,
//!     log_start: 0,
//! };
//! partition.on_replica_fetch(now, &fetch, &mut fx);
//! assert_eq!(partition.high_watermark(), 1);
//! assert_eq!(fx.drain().next_back(), Some(Effect::Produced { token, result: Ok(0) }));
//! # Ok::<(), bellwether_wire::ResponseError>(())
//! ```
//!
//! A real shell calls [`Effects::carry_out`] after each step, which runs the effects in a safe order. The other
//! machines have effect types of their own, and follow the same pattern.
//!
//! # The machines
//!
//! The source of each module opens with an overview of its protocol.
//!
//! | machine | module | decides |
//! |---|---|---|
//! | [`Partition`] | `partition` | what one replica appends, commits, truncates and serves |
//! | [`Quorum`] | `quorum` | which controller leads the metadata log, and what is committed there |
//! | [`Controller`] | `controller` | which brokers are alive, and each partition's leader and ISR |
//! | [`Lifecycle`] | `lifecycle` | when a broker registers, serves clients and stops |
//! | [`FailedLogReport`] | `failed_log` | whom a broker tells that one of its logs has failed, and for how long |
//! | [`MetadataImage`] | `image` | what the metadata log says at one offset |
//! | [`GroupCoordinator`] | `group` | the members and assignments of groups, and their committed offsets |
//! | [`TransactionCoordinator`] | `transaction` | whether a transaction commits, and which producer may write |
//! | `ShareLeader` | `share::leader` | which member of a share group gets which record |
//! | `ShareCoordinator` | `share::coordinator` | which states of a share group's records are stored |
//! | [`FetchSessions`] | `fetch_sessions` | what an incremental fetch reads and returns |
//!
//! The controller and the three coordinators keep their state in a replicated log. They share the interface
//! [`Machine`], and the part of the shell that runs one of them is called its **host**.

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
mod failed_log;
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
mod retention;
mod rules;
pub mod share;
mod telemetry;
#[cfg(test)]
mod tests;
mod throttle;
mod topic_pattern;
mod transaction;

pub use access::{
    Acl, AclFilter, Acls, Authorizer, CLUSTER, Operation, Requester, ResourceKind, WILDCARD, is_session_valid,
};
pub use client_metrics::{CLIENT_METRICS_CONFIGS, ClientMetricsTable, is_pattern};
pub use compaction::{CompactionPolicy, Dirty};
pub use config_kind::{ConfigKind, ConfigType};
pub use controller::TokenChange;
pub use controller::{
    AlterPartition, CONTROLLER_EPOCH, ConfigChange, ConfigTable, Controller, ControllerConfig, ControllerMachine,
    ControllerRequest, CreateTopic, CreatedTopic, Decision, Decisions, ElectionType, FeatureUpdate, Heartbeat,
    HeartbeatReply, MetadataFetch, MetadataFetchResult, MetadataLog, NoConfigs, PRODUCER_ID_BLOCK, ProducerIdBlock,
    Registration, SCRAM_MECHANISMS, ScramChange, TOPIC_CONFIGS, TopicConfig, TopicError, UpgradeType, changed_configs,
    check_bootstrap, check_topic_name,
};
pub use credentials::{DelegationToken, ScramKeys};
pub use effect::{Action, Cut, Effect, Effects, Millis, Shell, Token};
pub use failed_log::{FailedLogReport, FailedReplica, ReportRecipient};
pub use features::{FEATURES, Feature};
pub use fetch_sessions::{FetchSessions, SessionFetch, SessionPartition, SessionRequest, SessionTopic};
pub use group::{
    Caller, GroupConfig, GroupCoordinator, GroupEffect, GroupRequest, GroupResponse, MigrationPolicy, StepContext,
    Topics, partition_for,
};
pub use group::{PendingOperation, ShareGroupReply, ShareGroupRequest, ShareRefusal, Timer as GroupTimer};
pub use growth::more_replicas;
pub use host::{Commits, HostEffect, Machine};
pub use host::{Confirmation, ControllerLogEnd, HeldResponses, Round, RoundOutcome, driver};
pub use image::{Broker, MetadataChanges, MetadataImage, ReplayError, Topic, TopicDefaults};
pub use lifecycle::{
    ClientAdmission, Lifecycle, LifecycleInput, LifecycleOutput, LifecycleState, clean_stop_proof, proof_at_start,
};
pub use metadata::{
    AcceptedIsr, BrokerStatus, ConfigResource, Endpoint, Endpoints, MalformedRecord, MetadataRecord, PartitionDelta,
};
pub use observers::{Observer, Observers};
pub use partition::{BatchSender, RefusedFirstBatches, is_first_batch};
pub use partition::{
    CleanBound, CleanReport, ConsumerFetch, ConsumerFetchResult, IncomingFetch, IsrProposalError, LeaderResponse,
    LostEpochs, OutgoingFetch, Partition, Permit, Produced, ReadCommitted, Recovered, ReplicaFetchResult, Verification,
};
pub use quorum::{
    Leadership, LogFetch, Progress, Quorum, QuorumCall, QuorumConfig, QuorumEffect, QuorumLog, QuorumReply,
    QuorumRequest, QuorumResponse, Snapshot, SnapshotDownload, SnapshotFetch, VoterChange, VoterChangeError, Voters,
};
pub use quotas::{ClientQuota, Meters, QuotaKind};
pub use quotas::{QuotaEntity, QuotaTable, is_mixed, is_quota_kind};
pub use retention::{Expired, Retention};
pub use rules::Rules;
pub use telemetry::{Push, TELEMETRY_INTERVAL_MS, TELEMETRY_MAX_BYTES, TelemetryClients, subscription_of};
pub use throttle::ByteRate;
pub use transaction::{
    MarkerSource, Markers, TransactionConfig, TransactionCoordinator, TransactionFilter, TransactionMarker, TxnEffect,
    TxnReply, TxnRequest, TxnResponse, by_topic,
};

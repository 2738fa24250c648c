//! Released items of `bellwether_conformance`. Written by `generate.py`.

use bellwether_conformance::client::{Acks, Client, ClientConfig, ClientError, Metadata, Protocol, Quorum, Topic, TransactionProtocol};
use bellwether_conformance::cluster::{ClusterError, ClusterSpec};
use bellwether_conformance::coordinate::{World};
use bellwether_conformance::coordinate::quorum::{Controllers};
use bellwether_conformance::history::{CommitIndex, GroupJudgement, Judgement, Log, Moment, NotUnique, Place, ProducerIndex, Promise, ReaderIndex, SentIndex, TransactionAnomaly};
use bellwether_conformance::load::{ClientPlan, LoadConfig, SharedHistory, Work};
use bellwether_core::{Rules};
use bellwether_trace::{Event, Line, NodeId, ReplicaKey, Rule};
use bellwether_wire::{ResponseError, Uuid};
use bytes::{Bytes};
use serde::{Serialize};
use serde::de::{DeserializeOwned};
use std::collections::{BTreeMap};
use std::fmt::{Debug, Display};
use std::hash::{Hash};
use std::ops::{FnOnce};
use std::path::{PathBuf};
use std::sync::{Arc};
use std::time::{Duration};

const _: fn() = || { use bellwether_conformance::client as _; };
const _: fn() = || {
    type This = Acks;
    exhaustive!(This = This: Zero | One | All);
    units!(This: Zero, One, All);
    let _: fn(This) -> i16 = This::code;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::client::Change;
    exhaustive!(This = This: None | Assigned | Lost);
    units!(This: None, Lost);
    let _: fn(std::collections::BTreeSet<i32>) -> This = This::Assigned;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Client;
    { async fn f(a0: &This, a1: &str, a2: i32, a3: Option<&[NodeId]>) -> Result<(), ClientError> { This::reassign(a0, a1, a2, a3).await } }
    { async fn f(a0: &This, a1: &str, a2: i32, a3: bool) -> Result<(), ClientError> { This::elect_leader(a0, a1, a2, a3).await } }
    { async fn f(a0: &This, a1: &str) -> Result<(), ClientError> { This::delete_topic(a0, a1).await } }
    { async fn f(a0: &This, a1: &str, a2: i32, a3: i64) -> Result<i64, ClientError> { This::delete_records(a0, a1, a2, a3).await } }
    { async fn f(a0: &This, a1: &str, a2: &str, a3: Option<&str>) -> Result<(), ClientError> { This::alter_config(a0, a1, a2, a3).await } }
    { async fn f(a0: &This, a1: &str, a2: Option<&str>) -> Result<(), ClientError> { This::alter_brokers_config(a0, a1, a2).await } }
    { async fn f(a0: &This, a1: &str, a2: i32) -> Result<Vec<bellwether_wire::batch::Record>, ClientError> { This::read_all(a0, a1, a2).await } }
    { async fn f(a0: &This, a1: &str) -> Result<NodeId, ClientError> { This::coordinator(a0, a1).await } }
    { async fn f(a0: &This, a1: &str, a2: &str, a3: i32) -> Result<BTreeMap<i32, i64>, ClientError> { This::committed(a0, a1, a2, a3).await } }
    { async fn f(a0: &This, a1: &str) -> Result<Option<String>, ClientError> { This::group_type(a0, a1).await } }
    { async fn f(a0: &This, a1: &str, a2: i32, a3: Acks, a4: Bytes) -> Result<Option<i64>, ClientError> { This::produce_batch(a0, a1, a2, a3, a4).await } }
    { async fn f(a0: &This, a1: NodeId, a2: &str, a3: i32, a4: Acks, a5: Bytes) -> Result<Option<i64>, ClientError> { This::produce_batch_at(a0, a1, a2, a3, a4, a5).await } }
    { async fn f(a0: &[String], a1: ClientConfig) -> Result<This, ClientError> { This::connect(a0, a1).await } }
    let _: fn(&This) -> This = This::sibling;
    let _: fn(&This) -> &ClientConfig = This::config;
    let _: fn(&This) -> Arc<Metadata> = This::metadata;
    { async fn f(a0: &This, a1: &[&str]) -> Result<Arc<Metadata>, ClientError> { This::refresh(a0, a1).await } }
    { async fn f(a0: &This, a1: &str, a2: i32, a3: i16, a4: &[(&str, &str)]) -> Result<Topic, ClientError> { This::create_topic(a0, a1, a2, a3, a4).await } }
    { async fn f(a0: &This, a1: &str, a2: Duration, a3: impl std::ops::Fn(&Topic) -> bool) -> Result<Topic, ClientError> { This::wait_for_topic(a0, a1, a2, a3).await } }
    { async fn f(a0: &This, a1: &str, a2: i32, a3: i64) -> Result<i64, ClientError> { This::list_offset(a0, a1, a2, a3).await } }
    { async fn f(a0: &This) -> Result<(i64, i16), ClientError> { This::init_producer_id(a0).await } }
    implements!(This: Clone + Send + Sync);
    { async fn f(a0: &This, a1: &str, a2: i16) -> Result<(), ClientError> { This::downgrade_feature(a0, a1, a2).await } }
    { async fn f(a0: &This, a1: &str, a2: i16) -> Result<(), ClientError> { This::upgrade_feature(a0, a1, a2).await } }
    { async fn f(a0: &This, a1: &str) -> Result<NodeId, ClientError> { This::transaction_coordinator(a0, a1).await } }
    { async fn f(a0: &This, a1: &str, a2: &str, a3: i32) -> Result<(NodeId, BTreeMap<i32, i64>), ClientError> { This::committed_at(a0, a1, a2, a3).await } }
    { async fn f(a0: &This) -> Result<Quorum, ClientError> { This::describe_quorum(a0).await } }
    { async fn f(a0: &This, a1: impl std::ops::Fn(&Quorum) -> bool) -> Result<Quorum, ClientError> { This::wait_for_quorum(a0, a1).await } }
    { async fn f(a0: &This, a1: ReplicaKey, a2: &str, a3: u16) -> Result<(), ClientError> { This::add_voter(a0, a1, a2, a3).await } }
    { async fn f(a0: &This, a1: ReplicaKey) -> Result<(), ClientError> { This::remove_voter(a0, a1).await } }
    { async fn f(a0: &This, a1: &str, a2: i32, a3: i16, a4: &[(&str, &str)]) -> Result<(), ClientError> { This::request_topic(a0, a1, a2, a3, a4).await } }
    { async fn f(a0: &This, a1: usize) -> Result<(), ClientError> { This::wait_for_brokers(a0, a1).await } }
    { async fn f(a0: &This, a1: &[String]) -> Result<(), ClientError> { This::wait_until_known(a0, a1).await } }
    let _: fn(&This, Duration) -> This = This::with_patience;
    { async fn f(a0: &This, a1: &str, a2: i32) -> Result<i64, ClientError> { This::last_stable_offset(a0, a1, a2).await } }
};
const _: fn() = || {
    type This = ClientConfig;
    literal!(This = This { client_id: String, request_timeout: Duration, connect_timeout: Duration, patience: Duration, backoff: Duration }, ..);
    implements!(This: Clone + Debug + Default + Send + Sync);
};
const _: fn() = || {
    type This = ClientError;
    exhaustive!(This = This: Connection | Timeout | Broker | NoLeader | Version | Wire | Batch | Incomplete | Twice | Replaced | Abandoned);
    literal!(This = This::Connection { address: String, why: String });
    literal!(This = This::Timeout { what: String, after: Duration });
    literal!(This = This::Broker { what: String, error: ResponseError });
    literal!(This = This::NoLeader { topic: String, partition: i32 });
    literal!(This = This::Version { api: bellwether_wire::messages::ApiKey, ours: (i16, i16), theirs: Option<(i16, i16)> });
    let _: fn(bellwether_wire::WireError) -> This = This::Wire;
    let _: fn(bellwether_wire::BatchError) -> This = This::Batch;
    let _: fn(String) -> This = This::Incomplete;
    literal!(This = This::Twice { first: i64, second: i64 });
    let _: fn(String) -> This = This::Abandoned;
    let _: fn(&This) -> bool = This::is_retriable;
    let _: fn(&This) -> Option<ResponseError> = This::broker_error;
    implements!(This: From<bellwether_wire::BatchError> + Clone + Debug + Display + std::error::Error + PartialEq + Send + Sync + From<bellwether_wire::WireError>);
    let _: fn(String) -> This = This::Replaced;
};
const _: fn() = || {
    type This = bellwether_conformance::client::Consumer;
    let _: fn(&Client, &str, i32, i64, Duration) -> This = This::new;
    let _: fn(&This) -> i64 = This::position;
    { async fn f(a0: &mut This) -> Result<bellwether_conformance::client::Fetched, ClientError> { This::poll(a0).await } }
    implements!(This: Send + Sync);
    let _: fn(This) -> This = This::that_validates;
    let _: fn(This) -> This = This::read_committed;
    let _: fn(&mut This) -> Option<i64> = This::went_back;
    let _: fn(This, &str) -> This = This::in_rack;
    let _: fn(This, Uuid) -> This = This::of;
};
const _: fn() = || {
    type This = bellwether_conformance::client::Delivered;
    literal!(This = This { base_offset: Option<i64>, attempts: u32, topic_id: Uuid });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::client::Delivery;
    { async fn f(a0: This) -> Result<bellwether_conformance::client::Delivered, ClientError> { This::outcome(a0).await } }
    implements!(This: Debug + Send + Sync);
};
const _: fn() = || { let _: i64 = bellwether_conformance::client::EARLIEST; };
const _: fn() = || {
    type This = bellwether_conformance::client::Fetched;
    literal!(This = This { records: Vec<bellwether_wire::batch::Record>, high_watermark: i64, from_follower: bool });
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
};
const _: fn() = || { let _: i64 = bellwether_conformance::client::LATEST; };
const _: fn() = || {
    type This = bellwether_conformance::client::Member;
    let _: fn(&Client, bellwether_conformance::client::MemberConfig) -> This = This::new;
    let _: fn(This) -> This = This::that_repeats;
    let _: fn(&This) -> &str = This::name;
    let _: fn(&This) -> i32 = This::epoch;
    let _: fn(&This) -> tokio::time::Instant = This::due;
    { async fn f(a0: &mut This) -> Result<bellwether_conformance::client::Change, ClientError> { This::beat(a0).await } }
    { async fn f(a0: &mut This, a1: &BTreeMap<i32, i64>) -> Result<(NodeId, BTreeMap<i32, Option<ResponseError>>), ClientError> { This::commit(a0, a1).await } }
    { async fn f(a0: This) -> Result<(), ClientError> { This::leave(a0).await } }
    implements!(This: Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::client::MemberConfig;
    literal!(This = This { group: String, topic: String, protocol: Protocol, instance: Option<String>, session_timeout: Duration, rebalance_timeout: Duration, heartbeat: Duration });
    implements!(This: Clone + Debug + Send + Sync);
};
const _: fn() = || {
    type This = Metadata;
    literal!(This = This { brokers: BTreeMap<NodeId, String>, controller: Option<NodeId>, topics: BTreeMap<String, Topic> }, ..);
    let _: for<'s> fn(&'s This, &str, i32) -> Option<(&'s str, i32)> = This::leader;
    implements!(This: Clone + Debug + Default + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::client::Partition;
    literal!(This = This { leader: Option<NodeId>, leader_epoch: i32, replicas: Vec<NodeId>, isr: Vec<NodeId> });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::client::Producer;
    let _: fn(&Client, bellwether_conformance::client::ProducerConfig) -> This = This::new;
    { async fn f(a0: &mut This, a1: &str, a2: i32, a3: Vec<Bytes>) -> bellwether_conformance::client::Delivery { This::send(a0, a1, a2, a3).await } }
    implements!(This: Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::client::ProducerConfig;
    literal!(This = This { acks: Acks, idempotent: bool, in_flight: usize, request_timeout: Duration, delivery_timeout: Duration, retry_backoff: Duration, repeat_every: u32 });
    let _: fn() -> This = This::idempotent;
    let _: fn(Acks) -> This = This::plain;
    implements!(This: Clone + Debug + Send + Sync);
};
const _: fn() = || {
    type This = Protocol;
    exhaustive!(This = This: Classic | Consumer);
    units!(This: Classic, Consumer);
    implements!(This: Clone + Copy + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = Quorum;
    field!(This, leader: NodeId);
    field!(This, epoch: i32);
    field!(This, high_watermark: i64);
    field!(This, voters: BTreeMap<ReplicaKey, i64>);
    let _: fn(&This, usize) -> bool = This::is_in_sync;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { use bellwether_conformance::client::ResponseError as _; };
const _: fn() = || {
    type This = Topic;
    literal!(This = This { id: Uuid, partitions: BTreeMap<i32, bellwether_conformance::client::Partition> });
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = TransactionProtocol;
    units!(This: Older, Kip890);
    implements!(This: Clone + Copy + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::client::TransactionalProducer;
    let _: fn(&Client, &str, TransactionProtocol, Duration) -> This = This::new;
    { async fn f(a0: &mut This) -> Result<(), ClientError> { This::init(a0).await } }
    { async fn f(a0: &mut This, a1: &str, a2: i32, a3: Bytes) -> Result<(), ClientError> { This::write(a0, a1, a2, a3).await } }
    { async fn f(a0: &mut This, a1: bool) -> Result<(), ClientError> { This::end(a0, a1).await } }
    implements!(This: Send + Sync);
};
const _: fn() = || { use bellwether_conformance::cluster as _; };
const _: fn() = || { let _: NodeId = bellwether_conformance::cluster::CONTROLLER; };
const _: fn() = || {
    type This = bellwether_conformance::cluster::Cluster;
    { async fn f(a0: ClusterSpec) -> Result<This, ClusterError> { This::start(a0).await } }
    let _: fn(&This) -> Vec<String> = This::bootstrap;
    let _: fn(&mut This, NodeId) -> Result<(), ClusterError> = This::kill;
    let _: fn(&mut This, NodeId) -> Result<(), ClusterError> = This::pause;
    let _: fn(&mut This, NodeId) -> Result<(), ClusterError> = This::resume;
    { async fn f(a0: &mut This, a1: NodeId) -> Result<(), ClusterError> { This::terminate(a0, a1).await } }
    { async fn f(a0: &mut This, a1: NodeId) -> Result<(), ClusterError> { This::restart(a0, a1).await } }
    let _: fn(&This) -> Vec<NodeId> = This::down;
    let _: fn(&mut This) -> Result<(), ClusterError> = This::check_alive;
    { async fn f(a0: &mut This) -> Result<(), ClusterError> { This::stop(a0).await } }
    let _: fn(&This) -> &[PathBuf] = This::traces;
    let _: fn(&This) -> u32 = This::kills;
    implements!(This: Debug + Send + Sync);
    let _: fn(ClusterSpec, &[NodeId]) -> Result<This, ClusterError> = This::new;
    { async fn f(a0: &mut This) -> Result<(), ClusterError> { This::start_all(a0).await } }
    let _: fn(&mut This, NodeId) -> Result<(), ClusterError> = This::spawn;
    implements!(This: Debug + bellwether_conformance::processes::Processes + Send + Sync);
};
const _: fn() = || {
    type This = ClusterError;
    exhaustive!(This = This: Io | Ports | NotReady | Died | NotStopped | NoSuchNode);
    literal!(This = This::Io { what: String, source: std::io::Error });
    let _: fn(u16, u16) -> This = This::Ports;
    literal!(This = This::NotReady { node: NodeId, why: String, log: String });
    literal!(This = This::Died { node: NodeId, status: std::process::ExitStatus, log: String });
    literal!(This = This::NotStopped { node: NodeId, why: String, log: String });
    let _: fn(NodeId) -> This = This::NoSuchNode;
    implements!(This: Debug + Display + std::error::Error + Send + Sync);
};
const _: fn() = || {
    type This = ClusterSpec;
    literal!(This = This { program: PathBuf, dir: PathBuf, brokers: NodeId, config: Vec<(String, String)>, arguments: Vec<String>, run: String, ready_within: Duration, stop_within: Duration });
    { fn f(a0: impl Into<PathBuf>, a1: impl Into<PathBuf>) -> This { This::new(a0, a1) } }
    implements!(This: Clone + Debug + Send + Sync);
};
const _: fn() = || { use bellwether_conformance::coordinate as _; };
const _: fn() = || {
    type This = bellwether_conformance::coordinate::Catalogue;
    literal!(This = This { 0: BTreeMap<String, (Uuid, i32)> });
    implements!(This: Clone + Debug + Default + Send + Sync + bellwether_core::Topics);
};
const _: fn() = || { let _: bellwether_trace::TopicPartition = bellwether_conformance::coordinate::OFFSETS; };
const _: fn() = || {
    type This = World;
    field!(This, lines: Vec<Line>);
    field!(This, topics: bellwether_conformance::coordinate::Catalogue);
    field!(This, now: bellwether_core::Millis);
    field!(This, held: bool);
    field!(This, refuses: bool);
    field!(This, group: String);
    let _: fn(&mut This, &str, i32, Option<&str>, Option<&[i32]>) -> Option<bellwether_wire::messages::consumer_group_heartbeat_response::ConsumerGroupHeartbeatResponse> = This::beat;
    let _: fn(&mut This, &str, i32, i32, i64) = This::commit;
    let _: fn(&mut This, i32) -> Option<i64> = This::offset;
    let _: fn(&mut This, &str, Option<&str>) -> Option<bellwether_wire::messages::join_group_response::JoinGroupResponse> = This::join;
    let _: fn(&mut This) -> String = This::newcomer;
    let _: fn(&mut This) -> (String, String) = This::pair;
    let _: fn(&mut This, &str, i32, Option<&str>) = This::sync;
    let _: fn(&mut This, &str, i32) = This::live;
    let _: fn(&mut This, &str) = This::leave;
    let _: fn(bellwether_core::GroupConfig, Rules) -> This = This::new;
    { fn f(a0: &mut This, a1: impl FnOnce(&mut This)) { This::fail_over(a0, a1) } }
    let _: fn(&mut This) = This::replicate;
    let _: fn(&mut This, bool) = This::fetch;
    let _: fn(&mut This, i16, bellwether_core::GroupRequest) -> Option<bellwether_core::GroupResponse> = This::ask;
    let _: fn(&mut This, bellwether_core::Millis) = This::pass;
    let _: fn(This, &str, Vec<Rule>) -> Vec<u8> = This::file;
    implements!(This: Send + Sync);
};
const _: fn() = || { use bellwether_conformance::coordinate::quorum as _; };
const _: fn() = || {
    type This = Controllers;
    let _: fn(&mut This) -> bool = This::converges;
    { fn f(a0: Rules, a1: impl FnOnce(&mut This)) -> This { This::after(a0, a1) } }
    let _: fn(&This) -> &[Line] = This::lines;
    let _: fn(This, &str, Vec<Rule>) -> Vec<u8> = This::file;
    implements!(This: Default + Send + Sync);
};
const _: fn() = || { let _: &[(bellwether_trace::Invariant, bellwether_conformance::coordinate::quorum::Scene)] = bellwether_conformance::coordinate::quorum::DISASTERS; };
const _: fn() = || { let _: &[(Rule, bellwether_conformance::coordinate::quorum::Scene)] = bellwether_conformance::coordinate::quorum::SCENES; };
const _: fn() = || { let _: &[(Rule, bellwether_conformance::coordinate::quorum::Scene)] = bellwether_conformance::coordinate::quorum::STALLS; };
const _: fn() = || { same!(bellwether_conformance::coordinate::quorum::Scene, fn(&mut Controllers)); };
const _: fn() = || { let _: fn(&mut Controllers) = bellwether_conformance::coordinate::quorum::inheritance; };
const _: fn() = || { let _: fn(&mut Controllers) = bellwether_conformance::coordinate::quorum::life; };
const _: fn() = || { let _: fn(&mut Controllers) = bellwether_conformance::coordinate::quorum::lost_decisions; };
const _: fn() = || { let _: fn(&mut Controllers, u64) -> bool = bellwether_conformance::coordinate::quorum::storm; };
const _: fn() = || { let _: fn(&mut Controllers) = bellwether_conformance::coordinate::quorum::upgrade; };
const _: fn() = || { use bellwether_conformance::coordinate::scenes as _; };
const _: fn() = || { let _: &[(Rule, bellwether_conformance::coordinate::scenes::Scene)] = bellwether_conformance::coordinate::scenes::SCENES; };
const _: fn() = || { same!(bellwether_conformance::coordinate::scenes::Scene, fn(&mut World)); };
const _: fn() = || { let _: fn() -> bellwether_core::GroupConfig = bellwether_conformance::coordinate::scenes::config; };
const _: fn() = || { let _: fn(&mut World) = bellwether_conformance::coordinate::scenes::corners; };
const _: fn() = || { let _: fn(&mut World) = bellwether_conformance::coordinate::scenes::life; };
const _: fn() = || { use bellwether_conformance::coordinate::transactions as _; };
const _: fn() = || {
    type This = bellwether_conformance::coordinate::transactions::Cluster;
    { fn f(a0: Rules, a1: impl FnOnce(&mut This)) -> This { This::after(a0, a1) } }
    let _: fn(&This) -> &[Line] = This::lines;
    let _: fn(This, &str, Vec<Rule>) -> Vec<u8> = This::file;
    implements!(This: Send + Sync);
};
const _: fn() = || { let _: &[(Rule, bellwether_conformance::coordinate::transactions::Scene)] = bellwether_conformance::coordinate::transactions::SCENES; };
const _: fn() = || { same!(bellwether_conformance::coordinate::transactions::Scene, fn(&mut bellwether_conformance::coordinate::transactions::Cluster)); };
const _: fn() = || { let _: fn(&mut bellwether_conformance::coordinate::transactions::Cluster) = bellwether_conformance::coordinate::transactions::age; };
const _: fn() = || { let _: fn(&mut bellwether_conformance::coordinate::transactions::Cluster) = bellwether_conformance::coordinate::transactions::exhaustion; };
const _: fn() = || { let _: fn(&mut bellwether_conformance::coordinate::transactions::Cluster) = bellwether_conformance::coordinate::transactions::life; };
const _: fn() = || { let _: fn(&mut bellwether_conformance::coordinate::transactions::Cluster, &[[u8; 3]]) = bellwether_conformance::coordinate::transactions::wander; };
const _: fn() = || { use bellwether_conformance::disk as _; };
const _: fn() = || {
    type This = bellwether_conformance::disk::Found;
    literal!(This = This { segments: usize, batches: usize, offset_entries: usize, time_entries: usize, snapshots: usize }, ..);
    implements!(This: std::ops::AddAssign + Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { let _: fn(&std::path::Path, bool) -> Result<bellwether_conformance::disk::Found, String> = bellwether_conformance::disk::check_partition; };
const _: fn() = || { use bellwether_conformance::drive as _; };
const _: fn() = || {
    type This = bellwether_conformance::drive::DrivenCluster;
    let _: fn(Rules, bool) -> This = This::new;
    let _: fn(&mut This, NodeId, &Event) -> Result<Event, String> = This::pull;
    implements!(This: Debug + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::drive::Puppet;
    let _: fn(Rules, bool) -> This = This::new;
    let _: fn(&mut This, NodeId, &Event) -> Result<Event, String> = This::pull;
    implements!(This: Debug + Send + Sync);
    same!(bellwether_conformance::drive::Puppet, bellwether_conformance::drive::DrivenCluster);
};
const _: fn() = || { type This = bellwether_conformance::drive::Refused; literal!(This = This { at: usize, event: &'static str, why: String }); implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || { let _: fn(&[Line], Rules) -> Result<usize, bellwether_conformance::drive::Refused> = bellwether_conformance::drive::drive; };
const _: fn() = || { use bellwether_conformance::history as _; };
const _: fn() = || {
    type This = bellwether_conformance::history::Anomaly;
    exhaustive!(This = This: Lost | Misplaced | Duplicated | Reordered | OffsetReused | Vanished | Skipped | Invented);
    literal!(This = This::Lost { partition: i32, offset: Option<i64>, value: String });
    literal!(This = This::Misplaced { partition: i32, acknowledged: i64, found: Vec<i64>, value: String });
    literal!(This = This::Duplicated { partition: i32, offsets: Vec<i64>, value: String });
    literal!(This = This::Reordered { partition: i32, earlier: (String, i64), later: (String, i64) });
    literal!(This = This::OffsetReused { partition: i32, offset: i64, first: String, later: String });
    literal!(This = This::Vanished { partition: i32, offset: i64, value: String });
    literal!(This = This::Skipped { partition: i32, expected: i64, found: i64 });
    literal!(This = This::Invented { partition: i32, offset: i64, value: String });
    let _: fn(&This) -> &'static str = This::kind;
    implements!(This: Clone + Debug + Display + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::history::ClusterHistory;
    let _: fn(&mut This, Promise) -> ProducerIndex = This::producer;
    let _: fn(&mut This, ProducerIndex, &Place, Bytes) -> Result<SentIndex, NotUnique> = This::sent;
    let _: fn(&mut This, &[SentIndex], Uuid, Option<i64>) = This::acknowledged;
    let _: fn(&This, &Place) -> u64 = This::acknowledged_batches;
    let _: fn(&mut This, Log, Option<&str>, i64) -> ReaderIndex = This::reader;
    let _: fn(&mut This, ReaderIndex, i64) = This::reader_moves;
    let _: fn(&mut This, ReaderIndex, i64, Bytes) = This::read;
    let _: fn(&mut This, usize) = This::followers_served;
    let _: fn(&This, ReaderIndex) -> Option<i64> = This::position;
    let _: fn(&mut This, &Place, i64) = This::deletes_records;
    let _: fn(&mut This, &str) = This::deletes_topic;
    let _: fn(&This, &str) -> bool = This::may_be_gone;
    let _: fn(&mut This, &str) = This::may_lose;
    let _: fn(&This, &str) -> bool = This::is_at_risk;
    let _: for<'s> fn(&'s mut This, &str) -> &'s mut bellwether_conformance::history::GroupHistory = This::group;
    { fn f(a0: &This) -> impl Iterator<Item = &str> { This::groups(a0) } }
    let _: fn(&mut This, Log, Vec<(i64, Bytes)>) = This::found;
    let _: fn(&This) -> bellwether_conformance::history::ClusterJudgement = This::check;
    implements!(This: Default + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::history::ClusterJudgement;
    literal!(This = This { topics: BTreeMap<String, Vec<Judgement>>, groups: BTreeMap<String, GroupJudgement>, from_followers: u64 }, ..);
    let _: fn(&This) -> Vec<String> = This::anomalies;
    let _: fn(&This) -> BTreeMap<&'static str, u64> = This::kinds;
    let _: fn(&This) -> Judgement = This::of_topics;
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { type This = CommitIndex; implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_conformance::history::CommitOutcome;
    exhaustive!(This = This: Acknowledged | Refused | Unknown);
    units!(This: Refused, Unknown);
    let _: fn(NodeId) -> This = This::Acknowledged;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::history::GroupAnomaly;
    exhaustive!(This = This: WrongOffset | Undelivered | Shared | TakenAway);
    literal!(This = This::WrongOffset { place: Place, told: Option<i64>, committed: Option<i64> });
    literal!(This = This::Undelivered { place: Place, offset: i64, committed: i64 });
    literal!(This = This::Shared { place: Place, epoch: i32, members: [String; 2] });
    literal!(This = This::TakenAway { place: Place, by: (String, i32), owner: (String, i32) });
    let _: fn(&This) -> &'static str = This::kind;
    implements!(This: Clone + Debug + Display + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::history::GroupHistory;
    { fn f(a0: &mut This, a1: &str, a2: i32, a3: impl std::iter::IntoIterator<Item = Place>) { This::assigned(a0, a1, a2, a3) } }
    let _: fn(&mut This) = This::begins_anew;
    let _: fn(&mut This, &str, i32, Place, i64) -> CommitIndex = This::commits;
    let _: fn(&mut This, CommitIndex, bellwether_conformance::history::CommitOutcome) = This::committed;
    let _: fn(&mut This, &str) = This::forgets;
    let _: fn(&mut This) -> Moment = This::asks;
    let _: fn(&mut This, Moment, Option<NodeId>, Place, Option<i64>) = This::told;
    let _: fn(&mut This, &Place, i64) = This::delivered;
    let _: fn(&This, &BTreeMap<Place, Vec<i64>>) -> GroupJudgement = This::check;
    implements!(This: Default + Send + Sync);
};
const _: fn() = || {
    type This = GroupJudgement;
    literal!(This = This { assignments: u64, commits: u64, refused: u64, fetched: u64, delivered: u64, anomalies: Vec<bellwether_conformance::history::GroupAnomaly> }, ..);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::history::History;
    let _: fn(&mut This, Promise) -> ProducerIndex = This::producer;
    let _: fn(&mut This, ProducerIndex, i32, Bytes) -> Result<SentIndex, NotUnique> = This::sent;
    let _: fn(&mut This, SentIndex, bellwether_conformance::history::Outcome) = This::settled;
    let _: fn(&This) -> u64 = This::acknowledged;
    let _: fn(&mut This, u32, i32, i64) = This::reader_at;
    let _: fn(&This, u32, i32) -> Option<i64> = This::position;
    let _: fn(&mut This, u32, i32, i64, Bytes) = This::read;
    let _: fn(&mut This, i32, i64, Bytes) = This::found;
    let _: fn(&This) -> Judgement = This::check_reads_only;
    let _: fn(&This) -> Judgement = This::check;
    implements!(This: Default + Send + Sync);
    let _: fn(&mut This, i32, i64) = This::deletes;
    let _: fn(&mut This) = This::may_lose;
    let _: fn(&mut This, u32, i32, i64) = This::reader_moves;
};
const _: fn() = || {
    type This = Judgement;
    literal!(This = This { acknowledged: u64, found: u64, unknown: u64, deleted: u64, acknowledged_weakly: u64, found_weakly: u64, read: u64, log: u64, anomalies: Vec<bellwether_conformance::history::Anomaly> }, ..);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Log;
    literal!(This = This { place: Place, topic_id: Uuid });
    let _: fn(&str, Uuid, i32) -> This = This::new;
    implements!(This: Clone + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || { type This = Moment; implements!(This: Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync); };
const _: fn() = || { type This = NotUnique; literal!(This = This {  }); implements!(This: Clone + Copy + Debug + Display + Eq + std::error::Error + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_conformance::history::Outcome;
    exhaustive!(This = This: Acknowledged | Unknown);
    units!(This: Unknown);
    let _: fn(Option<i64>) -> This = This::Acknowledged;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Place;
    literal!(This = This { topic: String, partition: i32 });
    implements!(This: Clone + Debug + Display + Eq + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    type This = ProducerIndex;
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
    implements!(This: Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    type This = Promise;
    literal!(This = This { durable: bool, no_duplicates: bool, in_order: bool });
    let _: This = This::IDEMPOTENT;
    let _: This = This::AT_LEAST_ONCE;
    let _: This = This::NONE;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { type This = ReaderIndex; implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || { type This = SentIndex; implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = TransactionAnomaly;
    field!(This, kind: bellwether_conformance::history::TransactionAnomalyKind);
    field!(This, what: String);
    implements!(This: Clone + Debug + Display + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::history::TransactionAnomalyKind;
    units!(This: AbortedRead, UndecidedRead, Vanished, Skipped, Torn, CommitLost, AbortCommitted, ZombieCommitted, InputDuplicated, InputSkipped, Hanging, Duplicated, Invented);
    let _: fn(This) -> &'static str = This::key;
    let _: fn(This, String) -> TransactionAnomaly = This::with;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::history::TransactionCounts;
    field!(This, committed: u64);
    field!(This, aborted: u64);
    field!(This, torn_as_allowed: u64);
    field!(This, zombies: u64);
    field!(This, exactly_once: u64);
    field!(This, read: u64);
    let _: fn(&This) -> bool = This::are_evidence;
    implements!(This: std::ops::AddAssign + Clone + Copy + Debug + Default + Display + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::history::TransactionJudgement;
    field!(This, counts: bellwether_conformance::history::TransactionCounts);
    field!(This, anomalies: Vec<TransactionAnomaly>);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { use bellwether_conformance::load as _; };
const _: fn() = || {
    type This = ClientPlan;
    exhaustive!(This = This: Producer | Reader | Member);
    literal!(This = This::Producer { topic: String, acks: i16, idempotent: bool, batch: usize, every_ms: u64 });
    literal!(This = This::Reader { topic: String, partition: i32, rack: Option<String> });
    let _: fn(bellwether_conformance::load::MemberPlan) -> This = This::Member;
    let _: fn(&This) -> &str = This::topic;
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::load::Command;
    exhaustive!(This = This: CreateTopic | DeleteTopic | Reassign | Elect | AlterConfig | DeleteRecords | DeleteTooMany);
    literal!(This = This::CreateTopic { topic: String, partitions: i32, replication: i16, configs: BTreeMap<String, String> });
    literal!(This = This::DeleteTopic { topic: String });
    literal!(This = This::Reassign { topic: String, partition: i32, replicas: Option<Vec<NodeId>> });
    literal!(This = This::Elect { topic: String, partition: i32, unclean: bool });
    literal!(This = This::AlterConfig { topic: String, name: String, value: Option<String> });
    literal!(This = This::DeleteRecords { topic: String, partition: i32, keep: u64 });
    literal!(This = This::DeleteTooMany { topic: String, partition: i32, beyond: u64 });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::load::Happened;
    exhaustive!(This = This: Done | Refused | Unknown | Wrong);
    units!(This: Done, Unknown);
    let _: fn(ResponseError) -> This = This::Refused;
    let _: fn(String) -> This = This::Wrong;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::load::Load;
    let _: fn(&Client, LoadConfig, &[ClientPlan], &SharedHistory, &mut bellwether_env::sim::Chance) -> This = This::start;
    { fn f(a0: &Client, a1: LoadConfig, a2: &[ClientPlan], a3: &SharedHistory, a4: &mut bellwether_env::sim::Chance, a5: impl std::ops::FnMut(usize, Work) -> bellwether_env::task::JoinHandle<Vec<String>>) -> This { This::start_on(a0, a1, a2, a3, a4, a5) } }
    { async fn f(a0: This) -> Vec<String> { This::finish(a0).await } }
    implements!(This: Send + Sync);
};
const _: fn() = || {
    type This = LoadConfig;
    literal!(This = This { value_bytes: usize, fetch_wait: Duration, session_timeout: Duration, rebalance_timeout: Duration, heartbeat: Duration }, ..);
    implements!(This: Clone + Debug + Default + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::load::MemberPlan;
    literal!(This = This { group: String, topic: String, protocol: Protocol, static_id: Option<String>, joins_ms: u64, leaves_ms: Option<u64>, says_goodbye: bool, commit_every_ms: u64 });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::load::ProcessorPlan;
    field!(This, id: String);
    field!(This, protocol: TransactionProtocol);
    field!(This, restarts: bool);
    field!(This, timeout_ms: u64);
    field!(This, every_ms: u64);
    let _: fn(&str, TransactionProtocol, u64) -> This = This::new;
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || { same!(SharedHistory, Arc<std::sync::Mutex<bellwether_conformance::history::ClusterHistory>>); };
const _: fn() = || {
    type This = bellwether_conformance::load::TransactionLoad;
    let _: &str = This::OUTPUT;
    let _: i32 = This::PARTITIONS;
    let _: &[(&str, &str)] = This::BROKER_CONFIG;
    { async fn f(a0: &Client) -> Result<This, ClientError> { This::prepare(a0).await } }
    { fn f(a0: &mut This, a1: &bellwether_conformance::load::TransactionalPlan, a2: u64, a3: impl FnOnce(Work) -> bellwether_env::task::JoinHandle<Vec<String>>) { This::start(a0, a1, a2, a3) } }
    { async fn f(a0: This) -> (Vec<String>, bellwether_conformance::history::TransactionJudgement) { This::finish(a0).await } }
    implements!(This: Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::load::TransactionalPlan;
    let _: fn(bellwether_conformance::load::ProcessorPlan) -> This = This::Processor;
    literal!(This = This::Reader { partition: i32, rack: Option<String> });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Hash + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || { same!(Work, std::pin::Pin<Box<dyn std::future::Future<Output = Vec<String>> + Send>>); };
const _: fn() = || { { async fn f(a0: &Client, a1: &SharedHistory, a2: &bellwether_conformance::load::Command) -> bellwether_conformance::load::Happened { bellwether_conformance::load::carry_out(a0, a1, a2).await } } };
const _: fn() = || { use bellwether_conformance::mutate as _; };

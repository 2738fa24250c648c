//! Released items of `bellwether_core`. Written by `generate.py`.

use bellwether_core::{Broker, Caller, Commits, ConfigChange, ConfigResource, ConfigTable, Controller, ControllerMachine, Decision, Decisions, Effect, Endpoint, Endpoints, Feature, FetchedIn, GroupEffect, GroupRequest, GroupResponse, HostEffect, Machine, MetadataImage, MetadataLog, MetadataRecord, Millis, Moment, ReplayError, Rules, Token, Topic, TopicDefaults, TopicError, Touched};
use bellwether_trace::{Event, IsrMember, NodeId, PartitionState, TopicId, TopicPartition};
use bellwether_wire::{ResponseError};
use bytes::{Bytes};
use serde::{Serialize};
use serde::de::{DeserializeOwned};
use std::collections::{BTreeMap};
use std::fmt::{Debug};
use std::ops::{Fn, FnOnce};
use std::sync::{Arc};

const _: fn() = || {
    type This = bellwether_core::AcceptedIsr;
    literal!(This = This { isr: Vec<NodeId>, leader_epoch: i32, partition_epoch: i32 });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::Action;
    units!(This: WriteEpochs, LogGrew, HighWatermarkMoved, LowWatermarkMoved);
    literal!(This = This::Append { index: usize, base_offset: i64, leader_epoch: i32 });
    literal!(This = This::AdvanceStart { to: i64 });
    literal!(This = This::Produced { token: Token, result: Result<i64, ResponseError> });
    literal!(This = This::SendAlterPartition { tp: TopicPartition, leader_epoch: i32, partition_epoch: i32, isr: Vec<IsrMember> });
    literal!(This = This::Follow { leader: Option<NodeId> });
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::AlterPartition;
    literal!(This = This { broker: NodeId, broker_epoch: i64, tp: TopicPartition, leader_epoch: i32, partition_epoch: i32, isr: Vec<IsrMember> });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Broker;
    literal!(This = This { broker_epoch: i64, incarnation: u128, listeners: Endpoints, rack: Option<String>, fenced: bool, shutting_down: Option<i64> });
    let _: fn(&This) -> bool = This::active;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::BrokerStatus;
    literal!(This = This { broker_epoch: i64, fenced: bool, shutting_down: bool });
    let _: fn(&This) -> bool = This::active;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::ByteRate;
    let _: fn(usize, Millis) -> This = This::new;
    let _: fn(&mut This, Millis, u64) = This::record;
    let _: fn(&This, Millis, u64) -> bool = This::exceeds;
    implements!(This: Clone + Debug + Send + Sync);
};
const _: fn() = || { let _: &[(&str, bellwether_core::ConfigKind, &str, &str)] = bellwether_core::CLIENT_METRICS_CONFIGS; };
const _: fn() = || { let _: i32 = bellwether_core::CONTROLLER_EPOCH; };
const _: fn() = || {
    type This = Caller;
    literal!(This = This { client_id: String, client_host: String, version: i16, fresh: bellwether_wire::Uuid });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { same!(bellwether_core::ChangeRefused, (ResponseError, String)); };
const _: fn() = || { type This = bellwether_core::ClientMetricsTable; literal!(This = This {  }); implements!(This: ConfigTable + Send + Sync); };
const _: fn() = || {
    { fn f<R, T>(a0: &mut Commits<R, T>, a1: i64, a2: i64) { <Commits<R, T>>::loaded(a0, a1, a2) } }
    { fn f<R, T>(a0: &Commits<R, T>) -> i64 { <Commits<R, T>>::end(a0) } }
    { fn f<R, T>(a0: &mut Commits<R, T>, a1: i64) { <Commits<R, T>>::extend_to(a0, a1) } }
    { fn f<R, T>(a0: &Commits<R, T>) -> bool { <Commits<R, T>>::is_committed(a0) } }
    { fn f<R, T>(a0: &mut Commits<R, T>, a1: Vec<R>, a2: T) { <Commits<R, T>>::append(a0, a1, a2) } }
    { fn f<R, T>(a0: &mut Commits<R, T>, a1: T) -> Option<T> { <Commits<R, T>>::after_append(a0, a1) } }
    { fn f<R, T>(a0: &mut Commits<R, T>, a1: Option<i64>) -> Option<(Vec<R>, Vec<T>)> { <Commits<R, T>>::appended(a0, a1) } }
    { fn f<R, T>(a0: &mut Commits<R, T>, a1: Millis, a2: T) { <Commits<R, T>>::wait(a0, a1, a2) } }
    { fn f<R, T>(a0: &mut Commits<R, T>, a1: i64) { <Commits<R, T>>::commit(a0, a1) } }
    { fn f<R, T>(a0: &mut Commits<R, T>) -> Option<(T, i64)> { <Commits<R, T>>::next_committed(a0) } }
    { fn f<R, T>(a0: &Commits<R, T>) -> Option<Millis> { <Commits<R, T>>::deadline(a0) } }
    { fn f<R, T>(a0: &mut Commits<R, T>, a1: Millis) -> Option<T> { <Commits<R, T>>::next_late(a0, a1) } }
    { fn f<R, T>(a0: Commits<R, T>) -> impl Iterator<Item = T> { <Commits<R, T>>::give_up(a0) } }
    { fn f<R, T>(a: Commits<R, T>) -> impl Send where T: Send, R: Send { a } }
    { fn f<R, T>(a: Commits<R, T>) -> impl Sync where T: Sync, R: Sync { a } }
    { fn f<R: Debug, T: Debug>(a: Commits<R, T>) -> impl Debug { a } }
    { fn f<R, T>(a: Commits<R, T>) -> impl Default { a } }
};
const _: fn() = || {
    type This = bellwether_core::CompactionPolicy;
    literal!(This = This { compact: bool, min_lag_ms: i64, max_lag_ms: i64, min_dirty_ratio: f64, delete_retention_ms: i64 });
    { fn f<E>(a0: &This, a1: &[bellwether_log::SegmentInfo], a2: i64, a3: Option<i64>, a4: i64, a5: i64, a6: impl FnOnce(i64) -> Result<Vec<i64>, E>) -> Result<Option<bellwether_core::Dirty>, E> { This::dirty::<E>(a0, a1, a2, a3, a4, a5, a6) } }
    implements!(This: Clone + Copy + Debug + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = ConfigChange;
    exhaustive!(This = This: Set | Delete | Append | Subtract);
    units!(This: Delete);
    let _: fn(String) -> This = This::Set;
    let _: fn(String) -> This = This::Append;
    let _: fn(String) -> This = This::Subtract;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::ConfigKind;
    exhaustive!(This = This: Bool | Short | Int | Long | Double | GzipLevel | Text | NonEmpty | OneOf | OneOfAnyCase | List | ListOf | Throttled | Class | Password);
    units!(This: Bool, GzipLevel, Text, List, Throttled, Class, Password);
    let _: fn(i16, i16) -> This = This::Short;
    let _: fn(i32, i32) -> This = This::Int;
    let _: fn(i64, i64) -> This = This::Long;
    let _: fn(f64, f64) -> This = This::Double;
    let _: fn(&'static [&'static str]) -> This = This::OneOf;
    let _: fn(&'static [&'static str]) -> This = This::OneOfAnyCase;
    let _: fn(&'static [&'static str]) -> This = This::ListOf;
    let _: fn(&This) -> bellwether_core::ConfigType = This::config_type;
    let _: fn(&This, &str) -> Result<(), String> = This::check;
    let _: fn(&This, &str, &str) -> Result<String, String> = This::take;
    let _: fn(&This, &str) -> String = This::normal;
    implements!(This: Clone + Copy + Debug + PartialEq + Send + Sync);
    units!(This: Bool, GzipLevel, Text, NonEmpty, List, Throttled, Class, Password);
};
const _: fn() = || {
    type This = ConfigResource;
    exhaustive!(This = This: Group | Broker | Brokers | ClientMetrics | Quota | User);
    units!(This: Brokers);
    let _: fn(String) -> This = This::Group;
    let _: fn(NodeId) -> This = This::Broker;
    implements!(This: Clone + Debug + DeserializeOwned + Eq + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
    let _: fn(String) -> This = This::ClientMetrics;
    let _: fn(bellwether_core::QuotaEntity) -> This = This::Quota;
    let _: fn(String) -> This = This::User;
};
const _: fn() = || {
    { fn f<X: ConfigTable>(a0: &X, a1: &str) -> Option<String> { <X as ConfigTable>::list(a0, a1) } }
    { fn f<X: ConfigTable>(a0: &X, a1: BTreeMap<String, String>) -> Result<BTreeMap<String, String>, TopicError> { <X as ConfigTable>::check(a0, a1) } }
    { struct Own<X>(X); impl<X: ConfigTable> ConfigTable for Own<X> { fn list(self: &Self, _: &str) -> Option<String> { panic!() } fn check(self: &Self, _: BTreeMap<String, String>) -> Result<BTreeMap<String, String>, TopicError> { panic!() } } }
    let _: Option<&dyn ConfigTable>;
};
const _: fn() = || {
    type This = bellwether_core::ConfigType;
    exhaustive!(This = This: Boolean | String | Int | Short | Long | Double | List | Class | Password);
    units!(This: Boolean, String, Int, Short, Long, Double, List, Class, Password);
    let _: fn(This) -> i8 = This::id;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::ConsumerAnswer;
    exhaustive!(This = This: Records | Diverging);
    units!(This: Records);
    literal!(This = This::Diverging { epoch: i32, end: i64 });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::ConsumerFetch;
    literal!(This = This { leader_epoch: i32, offset: i64, last_fetched_epoch: i32, any_replica: bool });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Controller;
    let _: fn(&mut This, &str, &[(String, ConfigChange)], bool) -> Decision<Result<(), TopicError>> = This::alter_configs;
    let _: fn(&mut This, &str, &[(String, String)], bool) -> Decision<Result<(), TopicError>> = This::replace_configs;
    let _: fn(&mut This, &ConfigResource, &[(String, ConfigChange)], &dyn ConfigTable, bool) -> Decision<Result<(), TopicError>> = This::alter_resource;
    let _: fn(&mut This, &ConfigResource, &[(String, String)], &dyn ConfigTable, bool) -> Decision<Result<(), TopicError>> = This::replace_resource;
    let _: fn(&mut This, bellwether_core::AlterPartition) -> Decision<Result<bellwether_core::AcceptedIsr, bellwether_trace::ErrorCode>> = This::alter_partition;
    let _: fn(&mut This, Vec<bellwether_core::CreateTopic>, bool) -> Decision<Vec<Result<bellwether_core::CreatedTopic, TopicError>>> = This::create_topics;
    let _: fn(&mut This, TopicPartition, bellwether_core::ElectionType) -> Decision<Result<(), ResponseError>> = This::elect_leader;
    let _: fn(&mut This, TopicPartition, NodeId, bool) -> Decision<Result<(), ResponseError>> = This::elect;
    let _: fn(&mut This) -> Vec<Decision<()>> = This::elect_orphans;
    let _: fn(&mut This, NodeId, i64, TopicPartition) -> Decision<Result<(), ResponseError>> = This::log_failed;
    let _: fn(&mut This, TopicPartition, Option<Vec<NodeId>>, bool) -> Decision<Result<(), TopicError>> = This::reassign;
    let _: fn(&mut This, TopicId) -> Decision<Result<(), ResponseError>> = This::delete_topic;
    let _: fn(&mut This, &str, i32, Option<&[Vec<NodeId>]>, bool) -> Decision<Result<(), TopicError>> = This::create_partitions;
    let _: fn(NodeId, Rules, bellwether_core::ControllerConfig) -> This = This::new;
    let _: fn(&mut This, i64, &MetadataRecord) -> Result<(), ReplayError> = This::replay;
    let _: fn(&mut This, MetadataImage) = This::go_back_to;
    let _: fn(&This) -> NodeId = This::node;
    let _: fn(&This) -> &MetadataImage = This::image;
    let _: fn(&mut This, Option<NodeId>) = This::prefer;
    let _: fn(&mut This, String) -> Decision<()> = This::found;
    let _: fn(&mut This, Millis, bellwether_core::Registration) -> Decision<Result<i64, ResponseError>> = This::register;
    let _: fn(&mut This, Millis, bellwether_core::Heartbeat) -> Decision<Result<bellwether_core::HeartbeatReply, ResponseError>> = This::heartbeat;
    let _: fn(&mut This, Millis) -> Vec<Decision<()>> = This::tick;
    let _: fn(&This) -> Option<Millis> = This::next_tick;
    let _: fn(&mut This, NodeId) -> Decision<()> = This::fence;
    let _: fn(&mut This, NodeId, i64) -> Decision<Result<bellwether_core::ProducerIdBlock, ResponseError>> = This::allocate_producer_ids;
    implements!(This: Clone + Debug + Send + Sync);
    { fn f<T, E>(a0: &mut This, a1: Decision<Result<T, E>>) -> (Vec<Decision<()>>, Result<T, E>) { This::then_elect_orphans::<T, E>(a0, a1) } }
    let _: fn(&mut This, &[bellwether_core::FeatureUpdate], bool) -> Decision<Result<(), TopicError>> = This::update_features;
    let _: fn(&mut This, &[bellwether_core::ScramChange]) -> Decision<BTreeMap<String, Result<(), TopicError>>> = This::alter_scram;
    let _: fn(&mut This, NodeId) -> Result<Vec<Decision<()>>, TopicError> = This::unregister;
    let _: fn(&mut This) = This::share_process_with_broker;
};
const _: fn() = || {
    type This = bellwether_core::ControllerConfig;
    literal!(This = This { session_timeout_ms: u64, defaults: TopicDefaults, num_partitions: i32, replication_factor: i16, rebalance_ms: Option<u64> }, ..);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    { fn f<R>(a0: Controller, a1: String) -> ControllerMachine<R> { <ControllerMachine<R>>::new(a0, a1) } }
    { fn f<R>(a0: Controller, a1: MetadataImage, a2: String, a3: Vec<Bytes>) -> ControllerMachine<R> { <ControllerMachine<R>>::in_quorum(a0, a1, a2, a3) } }
    { fn f<R>(a0: &mut ControllerMachine<R>, a1: i64, a2: i16) { <ControllerMachine<R>>::skip_to(a0, a1, a2) } }
    { fn f<R>(a0: &ControllerMachine<R>) -> &MetadataImage { <ControllerMachine<R>>::image(a0) } }
    { fn f<R>(a: ControllerMachine<R>) -> impl Send where R: Send { a } }
    { fn f<R>(a: ControllerMachine<R>) -> impl Machine<Caller = (), Request = Box<dyn Fn(&mut Decisions<'_>) -> R + Send>, Response = Option<R>> { a } }
};
const _: fn() = || { { fn f<R>(_: bellwether_core::ControllerRequest<R>) { same!(bellwether_core::ControllerRequest<R>, Box<dyn Fn(&mut Decisions<'_>) -> R + Send>); } } };
const _: fn() = || {
    type This = bellwether_core::CreateTopic;
    literal!(This = This { name: String, id: TopicId, num_partitions: i32, replication_factor: i16, assignments: Vec<(i32, Vec<NodeId>)>, configs: Vec<(String, Option<String>)> });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::CreatedTopic;
    literal!(This = This { id: TopicId, num_partitions: i32, replication_factor: i16, configs: BTreeMap<String, String> });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::Cut;
    exhaustive!(This = This: Truncate | Reset | Delete);
    units!(This: Delete);
    literal!(This = This::Truncate { to: i64 });
    literal!(This = This::Reset { to: i64 });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    { fn f<R>(_: Decision<R>) { literal!(Decision<R> = Decision { first_offset: i64, records: Vec<MetadataRecord>, events: Vec<Event>, reply: R }); } }
    { fn f<R, S>(a0: Decision<R>, a1: impl FnOnce(R) -> S) -> Decision<S> { <Decision<R>>::map_reply::<S>(a0, a1) } }
    { fn f<R>(a: Decision<R>) -> impl Send where R: Send { a } }
    { fn f<R>(a: Decision<R>) -> impl Sync where R: Sync { a } }
    { fn f<R: Clone>(a: Decision<R>) -> impl Clone { a } }
    { fn f<R: PartialEq>(a: Decision<R>) -> impl PartialEq { a } }
    { fn f<R: Debug>(a: Decision<R>) -> impl Debug { a } }
};
const _: fn() = || {
    { fn f<'s>(a0: &'s Decisions<'_>) -> &'s MetadataImage { <Decisions<'_>>::image(a0) } }
    { fn f<R>(a0: &mut Decisions<'_>, a1: impl FnOnce(&mut Controller, Millis) -> Decision<R>) -> Result<R, ResponseError> { <Decisions<'_>>::decide::<R>(a0, a1) } }
    { fn f<R>(a0: &mut Decisions<'_>, a1: impl FnOnce(&mut Controller) -> (Vec<Decision<()>>, R)) -> Result<R, ResponseError> { <Decisions<'_>>::decide_all::<R>(a0, a1) } }
    { fn f<'a>(a: Decisions<'a>) -> impl Send { a } }
    { fn f<'a>(a: Decisions<'a>) -> impl Sync { a } }
};
const _: fn() = || { type This = bellwether_core::Dirty; literal!(This = This { from: i64, below: i64, ratio: f64 }); implements!(This: Clone + Copy + Debug + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = Effect;
    exhaustive!(This = This: Append | Truncate | AdvanceStart | Reset | Delete | WriteEpochs | Trace | LogGrew | HighWatermarkMoved | LowWatermarkMoved | Produced | SendAlterPartition | Follow);
    units!(This: Delete, WriteEpochs, LogGrew, HighWatermarkMoved, LowWatermarkMoved);
    literal!(This = This::Append { index: usize, base_offset: i64, leader_epoch: i32 });
    literal!(This = This::Truncate { to: i64 });
    literal!(This = This::AdvanceStart { to: i64 });
    literal!(This = This::Reset { to: i64 });
    let _: fn(Event) -> This = This::Trace;
    literal!(This = This::Produced { token: Token, result: Result<i64, ResponseError> });
    literal!(This = This::SendAlterPartition { tp: TopicPartition, leader_epoch: i32, partition_epoch: i32, isr: Vec<IsrMember> });
    literal!(This = This::Follow { leader: Option<NodeId> });
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::Effects;
    literal!(This = This { 0: Vec<Effect> });
    let _: fn(&mut This, Effect) = This::push;
    let _: fn(&mut This, Event) = This::trace;
    let _: fn(&mut This) -> std::vec::Drain<'_, Effect> = This::drain;
    implements!(This: Debug + Default + Send + Sync);
    { fn f<S: bellwether_core::Shell>(a0: &mut This, a1: &mut S) -> Result<(), S::Error> { This::carry_out::<S>(a0, a1) } }
};
const _: fn() = || { type This = bellwether_core::ElectionType; exhaustive!(This = This: Preferred | Unclean); units!(This: Preferred, Unclean); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = Endpoint;
    literal!(This = This { host: String, port: u16 });
    implements!(This: Clone + Debug + DeserializeOwned + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || { same!(Endpoints, BTreeMap<String, Endpoint>); };
const _: fn() = || { type This = bellwether_core::Expired; literal!(This = This { log_start: i64, roll: bool }); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || { let _: &[Feature] = bellwether_core::FEATURES; };
const _: fn() = || { type This = Feature; field!(This, name: &'static str); field!(This, levels: (i16, i16)); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_core::FeatureUpdate;
    literal!(This = This { name: String, level: i16, upgrade: Option<bellwether_core::UpgradeType> });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::FetchIn;
    literal!(This = This { token: Token, follower: NodeId, leader_epoch: i32, fetch_offset: i64, last_fetched_epoch: i32, broker_epoch: i64, log_start: i64 });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::FetchOut;
    literal!(This = This { leader: NodeId, leader_epoch: i32, fetch_offset: i64, last_fetched_epoch: i32, broker_epoch: i64, log_start: i64 });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::FetchSessions;
    let _: fn(usize) -> This = This::new;
    let _: fn(&This) -> (usize, usize) = This::size;
    let _: fn(&mut This, Millis, bellwether_core::SessionRequest, i32) -> Result<bellwether_core::SessionFetch, ResponseError> = This::open;
    let _: fn(&mut This, &bellwether_core::SessionFetch, &mut bellwether_wire::FetchReply) = This::answer;
    implements!(This: Clone + Debug + Send + Sync);
    { fn f(a0: &mut This, a1: i32, a2: impl Fn(u128) -> Option<Arc<str>>) { This::learn_names(a0, a1, a2) } }
    let _: fn(&This, i32, &bellwether_core::SessionPartition) -> Option<Arc<str>> = This::name;
};
const _: fn() = || {
    { fn f<'a>(_: FetchedIn<'a>) { literal!(FetchedIn<'a> = FetchedIn { error: i16, diverging: Option<(i32, i64)>, high_watermark: i64, log_start: i64, batches: &'a [bellwether_wire::BatchHeader] }); } }
    { fn f<'a>(a: FetchedIn<'a>) -> impl Send { a } }
    { fn f<'a>(a: FetchedIn<'a>) -> impl Sync { a } }
    { fn f<'a>(a: FetchedIn<'a>) -> impl Clone { a } }
    { fn f<'a>(a: FetchedIn<'a>) -> impl Copy { a } }
    { fn f<'a>(a: FetchedIn<'a>) -> impl Debug { a } }
};
const _: fn() = || {
    type This = bellwether_core::GroupConfig;
    literal!(This = This { min_session_timeout_ms: i32, max_session_timeout_ms: i32, initial_rebalance_delay_ms: Millis, max_size: usize, consumer_session_timeout_ms: Millis, consumer_heartbeat_interval_ms: i32, consumer_max_size: usize, consumer_migration_policy: bellwether_core::MigrationPolicy, offset_metadata_max_bytes: usize, offsets_retention_ms: i64, offsets_retention_check_ms: Millis, offsets_commit_timeout_ms: Millis }, ..);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::GroupCoordinator;
    let _: fn(&mut This, bellwether_wire::coordinator::GroupRecord) = This::load;
    let _: fn(Arc<bellwether_core::GroupConfig>, Rules, TopicPartition, i32) -> This = This::new;
    let _: fn(&mut This, &Moment<'_>, i64, i64, &mut Vec<GroupEffect>) = This::loaded;
    let _: fn(&mut This, &Moment<'_>, Token, &Caller, GroupRequest, &mut Vec<GroupEffect>) = This::request;
    let _: fn(&mut This, &Moment<'_>, Result<i64, ResponseError>, &mut Vec<GroupEffect>) = This::appended;
    let _: fn(&mut This, &Moment<'_>, i64, &mut Vec<GroupEffect>) = This::high_watermark;
    let _: fn(&This) -> Option<Millis> = This::next_timer;
    let _: fn(&mut This, &Moment<'_>, &mut Vec<GroupEffect>) = This::tick;
    let _: fn(This, &mut Vec<GroupEffect>) = This::resign;
    implements!(This: Debug + Send + Sync);
    let _: fn(&mut This, &Moment<'_>, Token, &Caller, i64, bellwether_wire::messages::offset_commit_request::OffsetCommitRequest, &mut Vec<GroupEffect>) = This::commit_in_transaction;
    let _: fn(&mut This, &Moment<'_>, Token, &Caller, bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestGroup, &mut Vec<GroupEffect>) = This::fetch_stable;
    { fn f(a0: &mut This, a1: i64, a2: bool, a3: impl FnOnce() -> Result<i64, ResponseError>) -> Result<(), ResponseError> { This::end_transaction(a0, a1, a2, a3) } }
    implements!(This: Debug + Machine<Caller = Caller, Request = GroupRequest, Response = GroupResponse> + Send + Sync);
};
const _: fn() = || {
    type This = GroupEffect;
    exhaustive!(This = This: Append | Trace | Reply);
    literal!(This = This::Append { records: Vec<(Bytes, Option<Bytes>)> });
    let _: fn(Event) -> This = This::Trace;
    literal!(This = This::Reply { token: Token, response: GroupResponse });
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
    same!(GroupEffect, HostEffect<GroupResponse>);
};
const _: fn() = || {
    type This = GroupRequest;
    exhaustive!(This = This: Join | Sync | Heartbeat | Leave | Commit | Fetch | DeleteOffsets | List | Describe | DeleteGroups | ConsumerHeartbeat | ConsumerDescribe);
    let _: fn(bellwether_wire::messages::join_group_request::JoinGroupRequest) -> This = This::Join;
    let _: fn(bellwether_wire::messages::sync_group_request::SyncGroupRequest) -> This = This::Sync;
    let _: fn(bellwether_wire::messages::heartbeat_request::HeartbeatRequest) -> This = This::Heartbeat;
    let _: fn(bellwether_wire::messages::leave_group_request::LeaveGroupRequest) -> This = This::Leave;
    let _: fn(bellwether_wire::messages::offset_commit_request::OffsetCommitRequest) -> This = This::Commit;
    let _: fn(bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestGroup) -> This = This::Fetch;
    let _: fn(bellwether_wire::messages::offset_delete_request::OffsetDeleteRequest) -> This = This::DeleteOffsets;
    literal!(This = This::List { states: Vec<String>, types: Vec<String> });
    let _: fn(Vec<String>) -> This = This::Describe;
    let _: fn(Vec<String>) -> This = This::DeleteGroups;
    let _: fn(bellwether_wire::messages::consumer_group_heartbeat_request::ConsumerGroupHeartbeatRequest) -> This = This::ConsumerHeartbeat;
    let _: fn(Vec<String>) -> This = This::ConsumerDescribe;
    let _: fn(&This, ResponseError) -> GroupResponse = This::refuse;
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = GroupResponse;
    exhaustive!(This = This: Join | Sync | Heartbeat | Leave | Commit | Fetch | DeleteOffsets | List | Describe | DeleteGroups | ConsumerHeartbeat | ConsumerDescribe);
    let _: fn(bellwether_wire::messages::join_group_response::JoinGroupResponse) -> This = This::Join;
    let _: fn(bellwether_wire::messages::sync_group_response::SyncGroupResponse) -> This = This::Sync;
    let _: fn(bellwether_wire::messages::heartbeat_response::HeartbeatResponse) -> This = This::Heartbeat;
    let _: fn(bellwether_wire::messages::leave_group_response::LeaveGroupResponse) -> This = This::Leave;
    let _: fn(bellwether_wire::messages::offset_commit_response::OffsetCommitResponse) -> This = This::Commit;
    let _: fn(bellwether_wire::messages::offset_fetch_response::OffsetFetchResponseGroup) -> This = This::Fetch;
    let _: fn(bellwether_wire::messages::offset_delete_response::OffsetDeleteResponse) -> This = This::DeleteOffsets;
    let _: fn(Result<Vec<bellwether_wire::messages::list_groups_response::ListedGroup>, ResponseError>) -> This = This::List;
    let _: fn(Vec<bellwether_wire::messages::describe_groups_response::DescribedGroup>) -> This = This::Describe;
    let _: fn(Vec<bellwether_wire::messages::delete_groups_response::DeletableGroupResult>) -> This = This::DeleteGroups;
    let _: fn(bellwether_wire::messages::consumer_group_heartbeat_response::ConsumerGroupHeartbeatResponse) -> This = This::ConsumerHeartbeat;
    let _: fn(Vec<bellwether_wire::messages::consumer_group_describe_response::DescribedGroup>) -> This = This::ConsumerDescribe;
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::Heartbeat;
    literal!(This = This { broker: NodeId, broker_epoch: i64, metadata_offset: i64, want_shut_down: bool });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::HeartbeatReply;
    literal!(This = This { is_caught_up: bool, is_fenced: bool, should_shut_down: bool });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    { fn f<R>(_: HostEffect<R>) { exhaustive!(HostEffect<R> = HostEffect: Append | Trace | Reply); } }
    { fn f<R>(_: HostEffect<R>) { literal!(HostEffect<R> = HostEffect::Append { records: Vec<(Bytes, Option<Bytes>)> }); } }
    { fn f<R>(_: HostEffect<R>) { let _: fn(Event) -> HostEffect<R> = HostEffect::Trace; } }
    { fn f<R>(_: HostEffect<R>) { literal!(HostEffect<R> = HostEffect::Reply { token: Token, response: R }); } }
    { fn f<R>(a: HostEffect<R>) -> impl Send where R: Send { a } }
    { fn f<R>(a: HostEffect<R>) -> impl Sync where R: Sync { a } }
    { fn f<R: Clone>(a: HostEffect<R>) -> impl Clone { a } }
    { fn f<R: PartialEq>(a: HostEffect<R>) -> impl PartialEq { a } }
    { fn f<R: Debug>(a: HostEffect<R>) -> impl Debug { a } }
};
const _: fn() = || {
    type This = bellwether_core::Leadership;
    literal!(This = This { epoch: i32, leader: Option<NodeId>, endpoint: Option<Endpoint> });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::Lifecycle;
    let _: fn(Rules, u64) -> This = This::new;
    let _: fn(&This) -> bellwether_core::LifecycleState = This::state;
    let _: fn(&This) -> Option<i64> = This::broker_epoch;
    let _: fn(&This) -> bool = This::serving;
    let _: fn(&This) -> Option<Millis> = This::next_tick;
    let _: fn(&mut This, Millis, bellwether_core::LifecycleInput) -> Vec<bellwether_core::LifecycleOutput> = This::step;
    implements!(This: Clone + Debug + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::LifecycleInput;
    exhaustive!(This = This: Tick | Registered | RegisterFailed | HeartbeatAnswered | HeartbeatFailed | MetadataOffset | ShutdownSeen | Shutdown);
    units!(This: Tick, RegisterFailed, Shutdown);
    literal!(This = This::Registered { broker_epoch: i64 });
    literal!(This = This::HeartbeatAnswered { is_fenced: bool, should_shut_down: bool });
    let _: fn(Option<ResponseError>) -> This = This::HeartbeatFailed;
    let _: fn(i64) -> This = This::MetadataOffset;
    let _: fn(i64) -> This = This::ShutdownSeen;
    implements!(This: Clone + Copy + Debug + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::LifecycleOutput;
    exhaustive!(This = This: SendRegister | SendHeartbeat | StartServing | Stop);
    units!(This: SendRegister, Stop);
    literal!(This = This::SendHeartbeat { broker_epoch: i64, metadata_offset: i64, want_shut_down: bool });
    literal!(This = This::StartServing { broker_epoch: i64 });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::LifecycleState;
    exhaustive!(This = This: Registering | CatchingUp | Fenced | Running | ShuttingDown | Stopped);
    units!(This: Registering, CatchingUp, Fenced, Running, ShuttingDown, Stopped);
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::LogFetch;
    literal!(This = This { replica: bellwether_trace::ReplicaKey, epoch: i32, log: bellwether_trace::LogEnd, high_watermark: i64 });
    let _: fn(&This) -> bool = This::is_brokers;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    { fn f<X: Machine>(a0: &X::Request, a1: ResponseError) -> X::Response { <X as Machine>::refuse(a0, a1) } }
    { fn f<X: Machine>(a0: &mut X, a1: &Bytes, a2: Option<&Bytes>) -> Result<(), String> { <X as Machine>::replay(a0, a1, a2) } }
    { fn f<X: Machine>(a0: &mut X, a1: i64, a2: &Bytes, a3: Option<&Bytes>) -> Result<(), String> { <X as Machine>::replay_in_transaction(a0, a1, a2, a3) } }
    { fn f<X: Machine>(a0: &mut X, a1: i64, a2: bool) { <X as Machine>::replay_marker(a0, a1, a2) } }
    { fn f<X: Machine>(a0: &mut X, a1: &Moment<'_>, a2: i64, a3: i64, a4: &mut Vec<HostEffect<X::Response>>) { <X as Machine>::loaded(a0, a1, a2, a3, a4) } }
    { fn f<X: Machine>(a0: &mut X, a1: &Moment<'_>, a2: Token, a3: &X::Caller, a4: X::Request, a5: &mut Vec<HostEffect<X::Response>>) { <X as Machine>::request(a0, a1, a2, a3, a4, a5) } }
    { fn f<X: Machine>(a0: &mut X, a1: &Moment<'_>, a2: Result<i64, ResponseError>, a3: &mut Vec<HostEffect<X::Response>>) { <X as Machine>::appended(a0, a1, a2, a3) } }
    { fn f<X: Machine>(a0: &mut X, a1: &Moment<'_>, a2: i64, a3: &mut Vec<HostEffect<X::Response>>) { <X as Machine>::high_watermark(a0, a1, a2, a3) } }
    { fn f<X: Machine>(a0: &X) -> Option<Millis> { <X as Machine>::next_timer(a0) } }
    { fn f<X: Machine>(a0: &mut X, a1: &Moment<'_>, a2: &mut Vec<HostEffect<X::Response>>) { <X as Machine>::tick(a0, a1, a2) } }
    { fn f<X: Machine>(a0: X, a1: &mut Vec<HostEffect<X::Response>>) { <X as Machine>::resign(a0, a1) } }
    { struct Own<X>(X); impl<X: Machine> Machine for Own<X> where Self: std::marker::Sized { type Caller = <X as Machine>::Caller; type Request = <X as Machine>::Request; type Response = <X as Machine>::Response; fn refuse(_: &Self::Request, _: ResponseError) -> Self::Response { panic!() } fn replay(self: &mut Self, _: &Bytes, _: Option<&Bytes>) -> Result<(), String> { panic!() } fn loaded(self: &mut Self, _: &Moment<'_>, _: i64, _: i64, _: &mut Vec<HostEffect<Self::Response>>) { panic!() } fn request(self: &mut Self, _: &Moment<'_>, _: Token, _: &Self::Caller, _: Self::Request, _: &mut Vec<HostEffect<Self::Response>>) { panic!() } fn appended(self: &mut Self, _: &Moment<'_>, _: Result<i64, ResponseError>, _: &mut Vec<HostEffect<Self::Response>>) { panic!() } fn high_watermark(self: &mut Self, _: &Moment<'_>, _: i64, _: &mut Vec<HostEffect<Self::Response>>) { panic!() } fn next_timer(self: &Self) -> Option<Millis> { panic!() } fn tick(self: &mut Self, _: &Moment<'_>, _: &mut Vec<HostEffect<Self::Response>>) { panic!() } fn resign(self: Self, _: &mut Vec<HostEffect<Self::Response>>) { panic!() } } }
};
const _: fn() = || { type This = bellwether_core::MalformedRecord; literal!(This = This { 0: String }); implements!(This: Clone + Debug + std::fmt::Display + Eq + std::error::Error + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_core::MarkerSource;
    exhaustive!(This = This: Coordinator | OlderProtocol | Administrator);
    units!(This: Coordinator, OlderProtocol, Administrator);
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::Markers;
    literal!(This = This { id: String, decision: u64, marker: bellwether_core::TransactionMarker, partitions: std::collections::BTreeSet<bellwether_trace::TxnPartition> });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::MetadataAnswer;
    exhaustive!(This = This: Records | NothingNew | Diverging | Refused);
    units!(This: Records, NothingNew);
    literal!(This = This::Diverging { epoch: i32, end: i64 });
    let _: fn(ResponseError) -> This = This::Refused;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::MetadataFetch;
    literal!(This = This { leader_epoch: i32, offset: i64, last_fetched_epoch: i32 });
    let _: fn(&This, &MetadataLog<'_>) -> bellwether_core::MetadataAnswer = This::answer;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = MetadataImage;
    let _: fn(TopicDefaults) -> This = This::new;
    let _: fn(&This) -> i64 = This::offset;
    let _: fn(&This) -> &str = This::cluster_id;
    let _: fn(&This) -> &BTreeMap<NodeId, Broker> = This::brokers;
    let _: fn(&This, NodeId) -> Option<&Broker> = This::broker;
    let _: for<'s> fn(&'s This, NodeId, &str) -> Option<&'s Endpoint> = This::endpoint;
    let _: fn(&This, NodeId) -> bool = This::unfenced;
    let _: fn(&This, NodeId) -> bool = This::active;
    let _: fn(&This) -> Arc<BTreeMap<NodeId, bellwether_core::BrokerStatus>> = This::statuses;
    let _: fn(&This, &str) -> Vec<NodeId> = This::unfenced_in_rack;
    { fn f(a0: &This) -> impl Iterator<Item = &Topic> { This::topics(a0) } }
    { fn f(a0: &This) -> impl Iterator<Item = &Topic> { This::topics_by_name(a0) } }
    let _: fn(&This, TopicId) -> Option<&Topic> = This::topic;
    let _: for<'s> fn(&'s This, &str) -> Option<&'s Topic> = This::topic_named;
    let _: for<'s> fn(&'s This, &str) -> Option<&'s str> = This::collision;
    let _: fn(&This, TopicId) -> bool = This::is_deleted;
    let _: fn(&This, TopicPartition) -> Option<&PartitionState> = This::partition;
    { fn f(a0: &This) -> impl Iterator<Item = (TopicPartition, &PartitionState)> { This::partitions(a0) } }
    { fn f(a0: &This, a1: NodeId) -> impl Iterator<Item = TopicPartition> { This::partitions_of(a0, a1) } }
    let _: fn(&This, TopicId) -> i32 = This::min_isr;
    let _: fn(&This, TopicId) -> bool = This::unclean;
    let _: fn(&This) -> bool = This::elr;
    let _: fn(&This) -> &TopicDefaults = This::defaults;
    let _: for<'s> fn(&'s This, &ConfigResource) -> Option<&'s BTreeMap<String, String>> = This::configs;
    let _: fn(&This) -> i64 = This::next_producer_id;
    let _: fn(&This, TopicPartition) -> Option<bellwether_core::PartitionDelta> = This::delta;
    let _: fn(&mut This, i64, &[MetadataRecord]) -> Result<Touched, ReplayError> = This::apply_batch;
    let _: fn(&mut This, i64, &MetadataRecord) -> Result<Touched, ReplayError> = This::apply;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync + bellwether_core::Topics);
    let _: fn(&This, &Feature) -> i16 = This::level_of;
    let _: fn(&This) -> bool = This::has_consumer_protocol;
    let _: fn(&mut This, &bellwether_wire::Batch) -> Result<Touched, String> = This::replay;
    let _: fn(&This) -> Vec<Bytes> = This::snapshot;
    let _: fn(TopicDefaults, i64, &[Bytes]) -> Result<This, String> = This::restore;
    let _: fn(&This, &This) -> Touched = This::changes_since;
    let _: fn(&This, NodeId) -> Option<i64> = This::last_epoch;
    let _: fn(&This) -> &BTreeMap<ConfigResource, BTreeMap<String, String>> = This::all_configs;
    let _: fn(&mut This, i16) = This::set_kraft_version;
};
const _: fn() = || {
    { fn f<'a>(_: MetadataLog<'a>) { literal!(MetadataLog<'a> = MetadataLog { start: i64, end: i64, committed: i64, epochs: &'a bellwether_log::EpochCache }); } }
    { fn f<'a>(a: MetadataLog<'a>) -> impl Send { a } }
    { fn f<'a>(a: MetadataLog<'a>) -> impl Sync { a } }
    { fn f<'a>(a: MetadataLog<'a>) -> impl Clone { a } }
    { fn f<'a>(a: MetadataLog<'a>) -> impl Copy { a } }
    { fn f<'a>(a: MetadataLog<'a>) -> impl Debug { a } }
};
const _: fn() = || {
    type This = MetadataRecord;
    literal!(This = This::Cluster { id: String });
    literal!(This = This::RegisterBroker { broker: NodeId, incarnation: u128, listeners: Endpoints, rack: Option<String> });
    literal!(This = This::FenceBroker { broker: NodeId });
    literal!(This = This::UnfenceBroker { broker: NodeId });
    literal!(This = This::ControlledShutdown { broker: NodeId });
    literal!(This = This::Topic { name: String, id: TopicId, configs: BTreeMap<String, String> });
    literal!(This = This::TopicConfigs { id: TopicId, configs: BTreeMap<String, Option<String>> });
    literal!(This = This::Configs { resource: ConfigResource, configs: BTreeMap<String, Option<String>> });
    literal!(This = This::RemoveTopic { id: TopicId });
    literal!(This = This::Partition { topic: TopicId, partition: i32, state: PartitionState });
    literal!(This = This::ProducerIds { next: i64 });
    let _: fn(&This) -> Bytes = This::encode;
    let _: fn(&[u8]) -> Result<This, bellwether_core::MalformedRecord> = This::decode;
    implements!(This: Clone + Debug + DeserializeOwned + Eq + PartialEq + Send + Serialize + Sync);
    literal!(This = This::UnregisterBroker { broker: NodeId });
    literal!(This = This::Feature { name: String, level: i16 });
};
const _: fn() = || {
    type This = bellwether_core::MigrationPolicy;
    exhaustive!(This = This: Disabled | Upgrade | Downgrade | Bidirectional);
    units!(This: Disabled, Upgrade, Downgrade, Bidirectional);
    let _: fn(&str) -> This = This::of;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { same!(Millis, u64); };
const _: fn() = || {
    { fn f<'a>(_: Moment<'a>) { literal!(Moment<'a> = Moment { now: Millis, wall: i64, topics: &'a dyn bellwether_core::Topics }); } }
    { fn f<'a>(a: Moment<'a>) -> impl Clone { a } }
    { fn f<'a>(a: Moment<'a>) -> impl Copy { a } }
};
const _: fn() = || { type This = bellwether_core::NoConfigs; literal!(This = This {  }); implements!(This: ConfigTable + Send + Sync); };
const _: fn() = || {
    type This = bellwether_core::Observer;
    field!(This, log_end: i64);
    field!(This, last_fetch: i64);
    field!(This, last_caught_up: i64);
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::Observers;
    let _: fn(&mut This, NodeId, i64, i64, i64) = This::fetched;
    { fn f(a0: &This, a1: i64) -> impl Iterator<Item = (NodeId, &bellwether_core::Observer)> { This::current(a0, a1) } }
    let _: fn(&mut This, NodeId) = This::forget;
    implements!(This: Clone + Debug + Default + Send + Sync);
};
const _: fn() = || { let _: i32 = bellwether_core::PRODUCER_ID_BLOCK; };

//! Released items of `bellwether_core`. Written by `generate.py`.

use bellwether_core::{ConsumerFetch, Effects, Endpoint, Endpoints, FetchIn, FetchOut, Leadership, LogFetch, Millis, PartitionDelta, Permit, Produced, Progress, QuorumCall, QuorumConfig, QuorumEffect, QuorumLog, QuorumRequest, QuorumResponse, ReadCommitted, Rules, SessionPartition, SessionTopic, Shell, Snapshot, SnapshotFetch, Token, TopicDefaults, TopicError, Topics, TransactionConfig, TxnReply, VoterChange, Voters};
use bellwether_log::{ProducerStates};
use bellwether_trace::{Election, ErrorCode, Event, LogEnd, NodeId, Producer, ReplicaKey, Rule, TopicId, TopicPartition, TxnPartition};
use bellwether_wire::{Batch, BatchHeader, ResponseError, Uuid};
use bytes::{Bytes};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{Debug};

const _: fn() = || {
    type This = bellwether_core::Partition;
    let _: fn(&This) -> i64 = This::read_bound;
    let _: fn(&This, &ConsumerFetch) -> Result<bellwether_core::ConsumerAnswer, ResponseError> = This::check_consumer;
    let _: fn(&mut This, &ConsumerFetch, i64, &mut Effects) -> Result<i64, ResponseError> = This::read;
    let _: fn(&This, i64, &[NodeId]) -> Option<NodeId> = This::preferred_read_replica;
    let _: fn(&mut This, &mut Effects) = This::on_deleted;
    let _: fn(&mut This, Millis, &FetchIn, &mut Effects) -> bellwether_trace::FetchAnswer = This::receive;
    let _: fn(&mut This, &FetchIn, i64, &mut Effects) -> bellwether_core::Responded = This::respond;
    let _: fn(&This, &FetchIn) -> bool = This::is_over;
    let _: fn(&mut This, i64, &mut Effects) -> Option<FetchOut> = This::fetch;
    let _: fn(&mut This, &FetchOut, NodeId, &bellwether_core::FetchedIn<'_>, &mut Effects) -> bellwether_trace::FetchEffect = This::fetched;
    { fn f(a0: &mut This, a1: impl Iterator<Item = BatchHeader>) { This::rebuild_producers(a0, a1) } }
    let _: fn(&mut This, ProducerStates) = This::restore_producers;
    let _: fn(&mut This, i64, &mut Effects) = This::expire_producers;
    let _: fn(&mut This, Millis, Vec<NodeId>, &mut Effects) -> Result<(), bellwether_core::Refusal> = This::propose_isr;
    let _: fn(&mut This, Millis, Result<bellwether_core::AcceptedIsr, ErrorCode>, &mut Effects) -> bool = This::learn_isr;
    let _: fn(&This) -> Vec<NodeId> = This::candidates_to_expand;
    let _: fn(&This, Millis, Millis) -> Vec<NodeId> = This::lagging;
    let _: fn(&mut This, Millis, Token, i16, &BatchHeader, &mut Effects) -> Result<Produced, ResponseError> = This::produce;
    let _: fn(&mut This, &mut Effects) -> bool = This::ack;
    let _: fn(&mut This, Token, &mut Effects) -> bool = This::expire;
    let _: fn(&mut This, &mut Effects) -> bool = This::advance_high_watermark;
    let _: fn(&This, i32) -> Result<(), ResponseError> = This::check_client;
    let _: fn(&This) -> Result<i64, ResponseError> = This::latest_offset;
    let _: fn(&mut This, Millis, &PartitionDelta, &mut Effects) -> bool = This::apply;
    let _: fn(&mut This, i64, &mut Effects) -> bool = This::advance_log_start;
    let _: fn(&mut This, i64, bool, &mut Effects) -> Result<i64, ResponseError> = This::delete_records;
    let _: fn(&This) -> Result<i64, ResponseError> = This::low_watermark;
    let _: fn(TopicPartition, NodeId, bellwether_core::Recovered, Rules) -> This = This::new;
    let _: fn(&This) -> TopicPartition = This::tp;
    let _: fn(&This) -> i64 = This::log_start;
    let _: fn(&This) -> i64 = This::log_end;
    let _: fn(&This) -> i64 = This::high_watermark;
    let _: fn(&This) -> Option<i64> = This::applied;
    let _: fn(&This) -> Option<NodeId> = This::leader;
    let _: fn(&This) -> i32 = This::leader_epoch;
    let _: fn(&This) -> bool = This::is_leader;
    let _: fn(&This) -> &[NodeId] = This::isr;
    let _: fn(&This) -> i32 = This::partition_epoch;
    let _: fn(&This) -> &[NodeId] = This::replicas;
    let _: fn(&This) -> bool = This::is_removed;
    let _: fn(&This) -> &bellwether_log::EpochCache = This::epochs;
    let _: fn(&This, i32) -> Option<(i32, i64)> = This::end_of_epoch;
    let _: fn(&This) -> &ProducerStates = This::producers;
    let _: fn(&This) -> usize = This::waiting;
    let _: fn(&This) -> bool = This::alter_in_flight;
    let _: fn(&mut This, Millis) = This::set_replica_lag;
    let _: fn(&mut This, Millis, &PartitionDelta, &mut Effects) -> bool = This::on_metadata;
    let _: fn(&mut This, Millis, Token, i16, &BatchHeader, &mut Effects) -> Result<Produced, ResponseError> = This::on_produce;
    let _: fn(&mut This, Millis, &FetchIn, &mut Effects) -> bellwether_trace::FetchAnswer = This::on_replica_fetch;
    let _: fn(&mut This, &FetchOut, NodeId, &bellwether_core::FetchedIn<'_>, &mut Effects) -> bellwether_trace::FetchEffect = This::on_fetched;
    let _: fn(&mut This, Millis, Result<bellwether_core::AcceptedIsr, ErrorCode>, &mut Effects) -> bool = This::on_isr_answer;
    let _: fn(&mut This, Millis, Millis, &mut Effects) = This::on_tick;
    let _: fn(&mut This, &mut Effects) = This::settle;
    implements!(This: Clone + Debug + Send + Sync);
    let _: fn(&This, i16) -> bool = This::has_enough_replicas;
    let _: fn(&This, i32) -> Result<(), ResponseError> = This::check_epoch;
    let _: fn(&This, Option<i64>) -> Result<bool, ResponseError> = This::is_visible;
    let _: fn(&This) -> i64 = This::last_stable_offset;
    let _: fn(&This) -> ReadCommitted = This::look;
    let _: fn(&This, &ReadCommitted) -> i64 = This::stable_bound;
    let _: fn(&mut This, &ConsumerFetch, &ReadCommitted, i64, &[bellwether_state::AbortedTransaction], bool, &mut Effects) -> Result<Vec<bellwether_trace::AbortedTxn>, ResponseError> = This::read_committed;
    let _: fn(&mut This, i64, Producer, Option<i32>, bellwether_core::Verification, &mut Effects) -> Result<Permit, ResponseError> = This::ask;
    let _: fn(&mut This, Millis, Token, i16, &BatchHeader, Option<&Permit>, &mut Effects) -> Result<Produced, ResponseError> = This::on_produce_with;
    let _: fn(&mut This, Millis, Token, &bellwether_core::TransactionMarker, &BatchHeader, &mut Effects) -> Result<Produced, ResponseError> = This::on_marker;
    let _: fn(&mut This, i64, i32) = This::note_coordinator;
};
const _: fn() = || {
    type This = PartitionDelta;
    literal!(This = This { metadata_offset: i64, state: bellwether_trace::PartitionState, min_isr: i32, brokers: std::sync::Arc<BTreeMap<NodeId, bellwether_core::BrokerStatus>> });
    implements!(This: Clone + Debug + Send + Sync);
};
const _: fn() = || {
    type This = Permit;
    let _: fn(&This) -> bool = This::needs_answer;
    let _: fn(&This) -> Producer = This::producer;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Produced;
    literal!(This = This { base_offset: i64, end: i64, duplicate: bool, timestamp: i64, waiting: bool });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { type This = bellwether_core::ProducerIdBlock; literal!(This = This { first: i64, len: i32 }); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = Progress;
    field!(This, replica: ReplicaKey);
    field!(This, log_end: i64);
    field!(This, last_fetch: Millis);
    field!(This, last_caught_up: Option<Millis>);
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { type This = bellwether_core::Push; literal!(This = This { subscription: i32, is_last: bool, codec: i8, size: usize }); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_core::Quorum;
    let _: fn(&mut This, Millis) -> Vec<QuorumCall> = This::calls;
    let _: fn(&This) -> Option<Millis> = This::next_timer;
    let _: fn(&mut This, Millis, &QuorumCall, Option<&QuorumResponse>, &mut Vec<QuorumEffect>) = This::answered;
    let _: fn(&mut This, Millis, &VoterChange, &mut Vec<QuorumEffect>) -> Result<(), bellwether_core::ChangeRefused> = This::change_voters;
    let _: fn(&mut This, Millis, bool, &mut Vec<QuorumEffect>) -> Result<(), bellwether_core::ChangeRefused> = This::make_dynamic;
    let _: fn(&This, i32, std::ops::RangeInclusive<i16>) -> Result<(), ResponseError> = This::check_update;
    let _: fn(&mut This, Millis, &mut Vec<QuorumEffect>) = This::tick;
    let _: fn(&mut This, Millis, &bellwether_trace::QuorumVote, &mut Vec<QuorumEffect>) -> QuorumResponse = This::vote;
    let _: fn(&mut This, Millis, &Leadership, ReplicaKey, &mut Vec<QuorumEffect>) -> QuorumResponse = This::begin_epoch;
    let _: fn(&mut This, Millis, &Leadership, &[ReplicaKey], &mut Vec<QuorumEffect>) -> QuorumResponse = This::end_epoch;
    let _: fn(&mut This, i64, &mut Vec<QuorumEffect>) -> Option<i32> = This::activate;
    let _: fn(&mut This, i32, Batch, &mut Vec<QuorumEffect>) -> Result<i64, ResponseError> = This::append;
    let _: fn(&mut This, Millis, &LogFetch, &mut Vec<QuorumEffect>) = This::receive_fetch;
    let _: fn(&This, &LogFetch) -> bool = This::has_news;
    { fn f(a0: &This, a1: &LogFetch, a2: impl std::ops::FnOnce(std::ops::Range<i64>) -> Result<Bytes, ResponseError>) -> QuorumResponse { This::answer_fetch(a0, a1, a2) } }
    let _: fn(&mut This, Millis, &SnapshotFetch) -> QuorumResponse = This::fetch_snapshot;
    let _: fn(&This, i32) -> Result<(), ResponseError> = This::check_leader;
    let _: fn(&This) -> i64 = This::committed;
    let _: fn(&This, i32, i64) -> Option<bool> = This::outcome;
    let _: fn(&This, ReplicaKey) -> Option<&Progress> = This::progress_of;
    { fn f(a0: &This, a1: Millis) -> impl Iterator<Item = &Progress> { This::observers(a0, a1) } }
    let _: fn(Millis, QuorumConfig, Rules, Election, QuorumLog, &mut Vec<QuorumEffect>) -> This = This::start;
    let _: fn(&This) -> &QuorumConfig = This::config;
    let _: fn(&This) -> bellwether_trace::QuorumRole = This::role;
    let _: fn(&This) -> Election = This::election;
    let _: fn(&This) -> &QuorumLog = This::log;
    let _: fn(&This) -> i64 = This::high_watermark;
    let _: fn(&This) -> Option<i32> = This::leading;
    let _: fn(&This) -> bool = This::is_alone;
    let _: fn(&This) -> Leadership = This::known;
    let _: fn(&This) -> Option<Election> = This::unstored;
    let _: fn(&mut This, Millis, &mut Vec<QuorumEffect>) = This::stored;
    let _: fn(&mut This, Millis, i64, &mut Vec<QuorumEffect>) = This::flushed;
    let _: fn(&mut This, Millis, i64, &mut Vec<QuorumEffect>) = This::refused;
    let _: fn(&This) -> i64 = This::replayable;
    let _: fn(&mut This, Snapshot, &mut Vec<QuorumEffect>) -> bool = This::snapshot_taken;
    let _: fn(&mut This, i64) = This::deleted_below;
    let _: fn(&mut This, Millis, &mut Vec<QuorumEffect>) = This::stop;
    implements!(This: Clone + Debug + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::QuorumAnswer;
    exhaustive!(This = This: Done | Vote | Records | Diverging | Snapshot | Chunk);
    units!(This: Done);
    let _: fn(bool) -> This = This::Vote;
    literal!(This = This::Records { records: Bytes, high_watermark: i64 });
    let _: fn(LogEnd) -> This = This::Diverging;
    let _: fn(LogEnd) -> This = This::Snapshot;
    literal!(This = This::Chunk { size: i64, bytes: Bytes });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { type This = QuorumCall; field!(This, to: Endpoint); field!(This, request: QuorumRequest); implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = QuorumConfig;
    field!(This, me: ReplicaKey);
    field!(This, endpoints: Endpoints);
    field!(This, listener: String);
    field!(This, configured: Voters);
    field!(This, bootstrap: Vec<Endpoint>);
    field!(This, fetch_timeout: Millis);
    field!(This, election_timeout: Millis);
    field!(This, election_backoff: Millis);
    field!(This, retry_backoff: Millis);
    field!(This, may_found: bool);
    field!(This, joins: bool);
    field!(This, started: i64);
    field!(This, seed: u64);
    let _: fn(ReplicaKey, Endpoints) -> This = This::new;
    implements!(This: Clone + Debug + Send + Sync);
};
const _: fn() = || {
    type This = QuorumEffect;
    exhaustive!(This = This: Trace | Append | Truncate | Install);
    let _: fn(Event) -> This = This::Trace;
    let _: fn(Vec<Batch>) -> This = This::Append;
    let _: fn(i64) -> This = This::Truncate;
    let _: fn(Snapshot) -> This = This::Install;
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = QuorumLog;
    let _: fn(Voters) -> This = This::new;
    let _: fn(Snapshot, &Voters) -> Result<This, String> = This::after;
    let _: fn(&mut This, &Batch) -> Result<(), String> = This::push;
    let _: fn(&This) -> LogEnd = This::end;
    let _: fn(&This) -> i64 = This::flushed;
    let _: fn(&This) -> Option<&Snapshot> = This::snapshot;
    let _: fn(&This) -> &Voters = This::voters;
    let _: fn(&This, i64) -> &Voters = This::voters_at;
    implements!(This: Clone + Debug + Send + Sync);
};
const _: fn() = || {
    type This = QuorumRequest;
    exhaustive!(This = This: Vote | Begin | End | Fetch | FetchSnapshot | Change);
    let _: fn(bellwether_trace::QuorumVote) -> This = This::Vote;
    let _: fn(Leadership, ReplicaKey) -> This = This::Begin;
    let _: fn(Leadership, Vec<ReplicaKey>) -> This = This::End;
    let _: fn(LogFetch) -> This = This::Fetch;
    let _: fn(SnapshotFetch) -> This = This::FetchSnapshot;
    let _: fn(VoterChange, i32) -> This = This::Change;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = QuorumResponse;
    literal!(This = This { known: Leadership, answer: Result<bellwether_core::QuorumAnswer, ResponseError> });
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
};
const _: fn() = || { same!(bellwether_core::QuotaEntity, BTreeMap<String, Option<String>>); };
const _: fn() = || { type This = bellwether_core::QuotaTable; let _: fn(&bellwether_core::QuotaEntity) -> Result<This, TopicError> = This::of; implements!(This: bellwether_core::ConfigTable + Send + Sync); };
const _: fn() = || { type This = ReadCommitted; implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_core::Recovered;
    literal!(This = This { log_start: i64, log_end: i64, high_watermark: i64, epochs: bellwether_log::EpochCache, producers: ProducerStates });
    implements!(This: Clone + Debug + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::Refusal;
    exhaustive!(This = This: NotLeader | InFlight | NotAChange | BelowHighWatermark | BelowEpochStart | Fenced | StaleBrokerEpoch);
    units!(This: NotLeader, InFlight, NotAChange, BelowHighWatermark, BelowEpochStart, Fenced, StaleBrokerEpoch);
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::Registration;
    literal!(This = This { cluster: String, broker: NodeId, incarnation: u128, listeners: Endpoints, rack: Option<String>, previous_broker_epoch: i64 });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::ReplayError;
    exhaustive!(This = This: Offset | UnknownBroker | UnknownTopic | DuplicateTopic);
    literal!(This = This::Offset { at: i64, got: i64 });
    let _: fn(NodeId) -> This = This::UnknownBroker;
    let _: fn(TopicId) -> This = This::UnknownTopic;
    let _: fn(String) -> This = This::DuplicateTopic;
    implements!(This: Clone + Debug + std::fmt::Display + Eq + std::error::Error + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::Responded;
    exhaustive!(This = This: Records | Error | Superseded);
    units!(This: Superseded);
    literal!(This = This::Records { high_watermark: i64 });
    let _: fn(ErrorCode) -> This = This::Error;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::Retention;
    literal!(This = This { delete: bool, ms: i64, bytes: i64 });
    let _: fn(&This, &[bellwether_log::SegmentInfo], i64, i64) -> Option<bellwether_core::Expired> = This::expired;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Rules;
    same!(This, bellwether_broker::Rules);
    let _: fn() -> This = This::all;
    #[cfg(feature = "mutants")] { let _: fn(Rule) -> This = This::without; }
    let _: fn(&This, Rule, bool) -> bool = This::holds;
    let _: fn(&This, Rule) -> bool = This::on;
    implements!(This: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { let _: &[(i8, &str, i32)] = bellwether_core::SCRAM_MECHANISMS; };
const _: fn() = || {
    type This = bellwether_core::ScramChange;
    literal!(This = This { user: String, mechanism: i8, iterations: Option<i32>, has_password: bool });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { type This = bellwether_core::SessionFetch; field!(This, id: i32); field!(This, partitions: Vec<SessionPartition>); implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = SessionPartition;
    literal!(This = This { topic: SessionTopic, index: i32, leader_epoch: i32, offset: i64, last_fetched_epoch: i32, max_bytes: i32 });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::SessionRequest;
    literal!(This = This { id: i32, epoch: i32, topic_ids: bool, partitions: Vec<SessionPartition>, forgotten: Vec<(SessionTopic, i32)> }, ..);
    let _: fn(This) -> Result<bellwether_core::SessionFetch, This> = This::without_session;
    let _: fn(&This) -> bool = This::begins;
    implements!(This: Clone + Debug + Default + Send + Sync);
    let _: fn(This) -> This = This::without_duplicates;
};
const _: fn() = || {
    type This = SessionTopic;
    exhaustive!(This = This: Id | Name);
    let _: fn(u128) -> This = This::Id;
    let _: fn(std::sync::Arc<str>) -> This = This::Name;
    implements!(This: Clone + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    { fn f<X: Shell>(a0: &mut X, a1: bellwether_core::Cut) -> Result<(), X::Error> { <X as Shell>::cut(a0, a1) } }
    { fn f<X: Shell>(a0: &mut X, a1: impl Iterator<Item = Event>) { <X as Shell>::record(a0, a1) } }
    { fn f<X: Shell>(a0: &mut X, a1: bellwether_core::Action) -> Result<(), X::Error> { <X as Shell>::act(a0, a1) } }
    { struct Own<X>(X); impl<X: Shell> Shell for Own<X> { type Error = <X as Shell>::Error; fn cut(self: &mut Self, _: bellwether_core::Cut) -> Result<(), Self::Error> { panic!() } fn record(self: &mut Self, _: impl Iterator<Item = Event>) { panic!() } fn act(self: &mut Self, _: bellwether_core::Action) -> Result<(), Self::Error> { panic!() } } }
};
const _: fn() = || { type This = Snapshot; literal!(This = This { end: LogEnd, bytes: Bytes }); implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_core::SnapshotDownload;
    let _: fn(LogEnd) -> This = This::new;
    let _: fn(&This, ReplicaKey, i32) -> QuorumRequest = This::request;
    let _: fn(&mut This, i64, &[u8]) -> Option<Snapshot> = This::add;
    implements!(This: Clone + Debug + Send + Sync);
};
const _: fn() = || {
    type This = SnapshotFetch;
    literal!(This = This { replica: ReplicaKey, epoch: i32, snapshot: LogEnd, position: i64, max_bytes: i32 });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { let _: i32 = bellwether_core::TELEMETRY_INTERVAL_MS; };
const _: fn() = || { let _: usize = bellwether_core::TELEMETRY_MAX_BYTES; };
const _: fn() = || { let _: &[bellwether_core::TopicConfig] = bellwether_core::TOPIC_CONFIGS; };
const _: fn() = || {
    type This = bellwether_core::TelemetryClients;
    let _: fn(&mut This, Millis, u128) -> Result<(), ResponseError> = This::ask;
    let _: fn(&mut This, Millis, u128, bellwether_core::Push) -> Result<(), ResponseError> = This::push;
    implements!(This: Debug + Default + Send + Sync);
};
const _: fn() = || { same!(Token, u64); };
const _: fn() = || {
    type This = bellwether_core::Topic;
    literal!(This = This { name: String, id: TopicId, configs: BTreeMap<String, String>, partitions: BTreeMap<i32, bellwether_trace::PartitionState> });
    let _: fn(&This, &TopicDefaults) -> i32 = This::min_isr;
    let _: fn(&This, &TopicDefaults) -> bool = This::unclean;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::TopicConfig;
    literal!(This = This { name: &'static str, kind: bellwether_core::ConfigKind, default: &'static str, synonyms: &'static [(&'static str, i64)], documentation: &'static str });
    let _: fn(&str) -> Option<&'static This> = This::named;
    implements!(This: Send + Sync);
};
const _: fn() = || {
    type This = TopicDefaults;
    literal!(This = This { min_isr: i32, unclean: bool, elr: bool }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { type This = TopicError; literal!(This = This { error: ResponseError, message: String }); implements!(This: Clone + Debug + PartialEq + Send + Sync); };
const _: fn() = || {
    { fn f<X: Topics>(a0: &X, a1: &str) -> Option<(Uuid, i32)> { <X as Topics>::topic(a0, a1) } }
    { fn f<X: Topics>(a0: &X, a1: Uuid) -> Option<String> { <X as Topics>::name(a0, a1) } }
    { fn f<X: Topics>(a0: &X) -> Vec<String> { <X as Topics>::names(a0) } }
    { fn f<X: Topics>(a0: &X) -> i64 { <X as Topics>::offset(a0) } }
    { fn f<X: Topics>(a0: &X, a1: &str, a2: &str) -> Option<i32> { <X as Topics>::group_config(a0, a1, a2) } }
    { struct Own<X>(X); impl<X: Topics> Topics for Own<X> { fn topic(self: &Self, _: &str) -> Option<(Uuid, i32)> { panic!() } fn name(self: &Self, _: Uuid) -> Option<String> { panic!() } fn names(self: &Self) -> Vec<String> { panic!() } fn offset(self: &Self) -> i64 { panic!() } } }
    let _: Option<&dyn Topics>;
    { fn f<X: Topics>(a0: &X) -> i16 { <X as Topics>::transaction_version(a0) } }
};
const _: fn() = || {
    type This = bellwether_core::Touched;
    literal!(This = This { partitions: BTreeSet<TopicPartition>, brokers: BTreeSet<NodeId>, topics: BTreeSet<TopicId>, resources: BTreeSet<bellwether_core::ConfigResource> }, ..);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = TransactionConfig;
    field!(This, max_timeout_ms: i64);
    field!(This, timeout_check_ms: Millis);
    field!(This, id_expiration_ms: i64);
    field!(This, expiration_check_ms: Millis);
    implements!(This: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::TransactionCoordinator;
    let _: fn(&This, &bellwether_core::TransactionFilter) -> Result<Vec<bellwether_wire::messages::list_transactions_response::TransactionState>, ResponseError> = This::list;
    let _: fn(&This, &str) -> Result<bellwether_wire::messages::describe_transactions_response::TransactionState, ResponseError> = This::describe;
    let _: fn(TransactionConfig, Rules, TopicPartition, i32) -> This = This::new;
    implements!(This: Debug + bellwether_core::Machine<Caller = Option<i64>, Request = bellwether_core::TxnRequest, Response = Result<TxnReply, ResponseError>> + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::TransactionFilter;
    let _: fn(&bellwether_wire::messages::list_transactions_request::ListTransactionsRequest, i64) -> Result<This, ResponseError> = This::new;
    let _: fn(&str) -> bool = This::is_state;
    implements!(This: Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::TransactionMarker;
    literal!(This = This { producer: Producer, coordinator_epoch: i32, commit: bool, source: bellwether_core::MarkerSource });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { same!(bellwether_core::TxnEffect, bellwether_core::HostEffect<bellwether_core::TxnResponse>); };
const _: fn() = || {
    type This = TxnReply;
    units!(This: NeedsProducerId, Noted);
    let _: fn(Producer) -> This = This::Done;
    let _: fn(BTreeSet<TxnPartition>) -> This = This::Missing;
    let _: fn(Vec<bellwether_core::Markers>) -> This = This::Markers;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_core::TxnRequest;
    units!(This: NextMarkers);
    literal!(This = This::Init { id: String, timeout_ms: i32, producer: Option<Producer> });
    literal!(This = This::Add { id: String, producer: Producer, partitions: BTreeSet<TxnPartition>, older: bool });
    literal!(This = This::Verify { id: String, producer: Producer, partitions: BTreeSet<TxnPartition> });
    literal!(This = This::End { id: String, producer: Producer, commit: bool, older: bool });
    literal!(This = This::Marked { id: String, decision: u64, partitions: Vec<TxnPartition> });
    let _: fn(&This) -> Option<&str> = This::id;
    let _: fn(&This, &TransactionConfig) -> Result<(), ResponseError> = This::check;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { same!(bellwether_core::TxnResponse, Result<TxnReply, ResponseError>); };
const _: fn() = || { type This = bellwether_core::UpgradeType; exhaustive!(This = This: Upgrade | Downgrade); units!(This: Upgrade, Downgrade); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || { type This = bellwether_core::Verification; exhaustive!(This = This: Add | Confirm | Off); units!(This: Add, Confirm, Off); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = VoterChange;
    exhaustive!(This = This: Add | Remove | Update);
    let _: fn(ReplicaKey, Endpoints) -> This = This::Add;
    let _: fn(ReplicaKey) -> This = This::Remove;
    let _: fn(ReplicaKey, Endpoints) -> This = This::Update;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Voters;
    { fn f(a0: &This) -> impl Iterator<Item = (ReplicaKey, &Endpoints)> { This::iter(a0) } }
    { fn f(a0: &This) -> impl Iterator<Item = ReplicaKey> { This::keys(a0) } }
    let _: fn(&This, NodeId) -> Option<ReplicaKey> = This::key;
    let _: fn(&This, NodeId) -> Option<&Endpoints> = This::endpoints;
    let _: fn(&This) -> bool = This::is_dynamic;
    let _: fn(&This) -> Vec<bellwether_wire::batch::VoterRecord> = This::records;
    implements!(This: Clone + Debug + Default + std::iter::FromIterator<(ReplicaKey, BTreeMap<String, Endpoint>)> + Eq + PartialEq + Send + Sync + From<Vec<bellwether_wire::batch::VoterRecord>>);
};
const _: fn() = || { { fn f<'a>(a0: impl std::iter::IntoIterator<Item = &'a TxnPartition>) -> Vec<(String, Vec<i32>)> { bellwether_core::by_topic(a0) } } };
const _: fn() = || { let _: fn(&BTreeMap<String, String>, &[(String, bellwether_core::ConfigChange)], &dyn bellwether_core::ConfigTable) -> Result<BTreeMap<String, String>, TopicError> = bellwether_core::changed_configs; };
const _: fn() = || { let _: fn(&[Bytes]) -> Result<(), String> = bellwether_core::check_bootstrap; };
const _: fn() = || { let _: fn(&str) -> Result<(), TopicError> = bellwether_core::check_topic_name; };
const _: fn() = || { { fn f<'a>(a0: impl Iterator<Item = &'a str>) -> bool { bellwether_core::is_mixed(a0) } } };
const _: fn() = || { let _: fn(&str) -> bool = bellwether_core::is_pattern; };
const _: fn() = || { let _: fn(&str) -> bool = bellwether_core::is_quota_kind; };
const _: fn() = || { let _: fn(&bellwether_core::MetadataImage, &bellwether_core::Topic, usize) -> BTreeMap<i32, Vec<NodeId>> = bellwether_core::more_replicas; };
const _: fn() = || { let _: fn(&str, i32) -> i32 = bellwether_core::partition_for; };
const _: fn() = || { let _: fn(u128) -> i32 = bellwether_core::subscription_of; };

//! Released items of `bellwether_broker`. Written by `generate.py`.

use bellwether_broker::{Config, ConfigError, ControlError, HostPort, Listener, Observer, PeerError, StartError, Tap, TraceSink, Voter};
use bellwether_broker::tap::{ConnectionTap, Reply, Step, Tapped, TopicName};
use bellwether_trace::{NodeId};
use bellwether_wire::{RequestKind, ResponseKind};
use bytes::{Bytes};
use std::collections::{BTreeMap};
use std::fmt::{Debug, Display};
use std::path::{PathBuf};
use std::str::{FromStr};
use std::sync::{Arc};

const _: fn() = || {
    type This = bellwether_broker::Cluster;
    { async fn f(a0: usize, a1: &Config, a2: Arc<TraceSink>) -> Result<This, StartError> { This::start(a0, a1, a2).await } }
    { async fn f(a0: &This) { This::ready(a0).await } }
    let _: fn(&This) -> &[bellwether_broker::Node] = This::nodes;
    let _: fn(&This) -> String = This::bootstrap;
    { async fn f(a0: This) { This::shutdown(a0).await } }
    implements!(This: Send + Sync);
    let _: fn(&Config, usize) -> NodeId = This::first_id;
};
const _: fn() = || {
    type This = Config;
    literal!(This = This { node_id: NodeId, broker: bool, controller: bool, listeners: Vec<Listener>, advertised: Vec<Listener>, rack: Option<String>, rack_aware_reads: bool, voters: Vec<Voter>, bootstrap_servers: Vec<HostPort>, log_dir: Option<PathBuf>, num_partitions: i32, replication_factor: i16, min_isr: i32, unclean_election: bool, elr: bool, auto_rebalance: bool, rebalance_secs: u64, auto_create: bool, delete_topics: bool, partition_limit: i32, fetch_sessions: usize, session_timeout_ms: u64, heartbeat_ms: u64, replica_lag_ms: u64, replica_fetch_wait_ms: u64, replica_fetch_backoff_ms: u64, replica_fetch_max_bytes: usize, replica_fetch_response_max_bytes: usize, fetch_max_bytes: usize, message_max_bytes: usize, segment_bytes: usize, flush_interval_messages: u64, checkpoint_ms: u64, retention_check_ms: u64, initial_task_delay_ms: u64, producer_expiration_ms: u64, producer_expiration_check_ms: u64, request_max_bytes: usize, queued_max_request_bytes: i64, max_connections: usize, max_connections_per_ip: usize, max_connections_per_ip_overrides: Vec<(String, usize)>, connections_max_idle_ms: i64, connection_stall_ms: u64, answers_max_bytes: usize, run_id: Option<String>, rules: bellwether_core::Rules, given: BTreeMap<&'static str, String>, others: BTreeMap<String, String>, origins: BTreeMap<&'static str, String> }, ..);
    let _: fn(&mut This, HostPort) = This::listen_on;
    let _: fn(&mut This) = This::test_timeouts;
    let _: fn(&mut This, &str, &str) -> Result<(), ConfigError> = This::set;
    let _: fn(&This, &BTreeMap<String, String>, &str) -> String = This::topic_value;
    let _: fn(&mut This, &str) -> Result<(), ConfigError> = This::set_pair;
    let _: fn(&mut This, &std::path::Path) -> Result<(), ConfigError> = This::read_file;
    let _: fn(&mut This, &str) -> Result<(), ConfigError> = This::read_text;
    let _: fn(&This) -> Result<(), ConfigError> = This::check;
    implements!(This: Clone + Debug + Default + Send + Sync);
    { fn f(a0: &This, a1: usize) -> Result<impl Iterator<Item = NodeId> + use<>, ConfigError> { This::node_ids(a0, a1) } }
    let _: fn(&mut This) = This::without_file;
};
const _: fn() = || {
    type This = ConfigError;
    literal!(This = This { 0: String });
    implements!(This: Clone + Debug + Display + Eq + std::error::Error + PartialEq + Send + Sync);
    implements!(StartError: From<This>);
};
const _: fn() = || {
    type This = ControlError;
    let _: fn(StartError) -> This = This::Start;
    let _: fn(std::io::Error) -> This = This::System;
    let _: fn(NodeId) -> This = This::Down;
    implements!(This: Debug + Display + std::error::Error + From<std::io::Error> + Send + From<StartError> + Sync);
};
const _: fn() = || {
    type This = bellwether_broker::ControlledCluster;
    { async fn f(a0: Option<usize>, a1: &Config, a2: Arc<dyn Observer>) -> Result<This, ControlError> { This::start(a0, a1, a2).await } }
    let _: fn(&This) -> &[Arc<bellwether_broker::ControlledNode>] = This::nodes;
    let _: fn(&This) -> &bellwether_env::hosted::Hosts = This::hosts;
    let _: fn(&This) -> bool = This::is_whole;
    { async fn f(a0: &This) -> Result<(), ControlError> { This::ready(a0).await } }
    { async fn f(a0: &This, a1: std::time::Duration) { This::jump(a0, a1).await } }
    { async fn f(a0: &This) { This::kill(a0).await } }
    { async fn f(a0: &This) -> Result<(), ControlError> { This::start_anew(a0).await } }
    { async fn f(a0: &This) { This::shutdown(a0).await } }
    implements!(This: Send + Sync);
};
const _: fn() = || {
    type This = bellwether_broker::ControlledNode;
    let _: fn(&This) -> NodeId = This::id;
    let _: fn(&This) -> &bellwether_env::hosted::Host = This::host;
    let _: fn(&This) -> String = This::address;
    let _: fn(&This) -> bellwether_broker::NodeStatus = This::status;
    { async fn f(a0: &This) -> Result<(), ControlError> { This::start(a0).await } }
    { async fn f(a0: &This) { This::stop(a0).await } }
    { fn f(a0: &This) -> impl std::future::Future<Output = ()> + use<> { This::kill(a0) } }
    let _: fn(&This) -> Result<(), ControlError> = This::pause;
    let _: fn(&This) = This::resume;
    { async fn f(a0: &This, a1: i16, a2: RequestKind) -> Result<Option<ResponseKind>, ControlError> { This::ask(a0, a1, a2).await } }
    implements!(This: Send + Sync);
};
const _: fn() = || {
    type This = HostPort;
    literal!(This = This { host: String, port: u16 });
    implements!(This: Clone + Debug + Display + Eq + std::hash::Hash + PartialEq + Send + FromStr<Err = String> + Sync);
    implements!(This: Clone + Debug + Display + From<bellwether_core::Endpoint> + Eq + std::hash::Hash + PartialEq + Send + FromStr<Err = String> + Sync);
    implements!(bellwether_core::Endpoint: From<This>);
};
const _: fn() = || {
    type This = Listener;
    literal!(This = This { name: String, address: HostPort });
    let _: fn(HostPort) -> This = This::plaintext;
    implements!(This: Clone + Debug + Display + Eq + PartialEq + Send + FromStr<Err = String> + Sync);
};
const _: fn() = || {
    type This = bellwether_broker::Node;
    { async fn f(a0: Config, a1: Arc<TraceSink>) -> Result<This, StartError> { This::start(a0, a1).await } }
    let _: fn(&This) -> NodeId = This::id;
    let _: fn(&This) -> &HostPort = This::address;
    let _: fn(&This, &str) -> Option<HostPort> = This::address_of;
    let _: fn(&This) -> Option<&Voter> = This::voter;
    { async fn f(a0: &This, a1: usize) { This::ready(a0, a1).await } }
    { async fn f(a0: This) { This::shutdown(a0).await } }
    implements!(This: Send + Sync);
};
const _: fn() = || {
    type This = bellwether_broker::NodeStatus;
    exhaustive!(This = This: Starting | Running | Paused | Down);
    units!(This: Starting, Running, Paused, Down);
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    { fn f<X: Observer>(a0: &X, a1: NodeId) -> Arc<TraceSink> { <X as Observer>::sink(a0, a1) } }
    { fn f<X: Observer>(a0: &X, a1: NodeId) -> Arc<dyn Tap> { <X as Observer>::tap(a0, a1) } }
    { struct Own<X>(X); impl<X: Observer> Observer for Own<X> where Self: Send + Sync + 'static { fn sink(self: &Self, _: NodeId) -> Arc<TraceSink> { panic!() } fn tap(self: &Self, _: NodeId) -> Arc<dyn Tap> { panic!() } } }
    let _: Option<&dyn Observer>;
};
const _: fn() = || {
    type This = bellwether_broker::Peer;
    { async fn f(a0: &HostPort, a1: &str, a2: Arc<TraceSink>, a3: usize) -> Result<This, PeerError> { This::connect(a0, a1, a2, a3).await } }
    let _: fn(&This) -> bool = This::is_broken;
    let _: fn(&This, i16, &RequestKind) -> Result<tokio::sync::oneshot::Receiver<Result<ResponseKind, PeerError>>, PeerError> = This::send;
    { async fn f(a0: &This, a1: i16, a2: &RequestKind) -> Result<ResponseKind, PeerError> { This::call(a0, a1, a2).await } }
    implements!(This: Send + Sync);
};
const _: fn() = || {
    type This = PeerError;
    exhaustive!(This = This: Unreachable | Lost | Malformed);
    units!(This: Lost);
    let _: fn(HostPort, std::io::Error) -> This = This::Unreachable;
    let _: fn(String) -> This = This::Malformed;
    implements!(This: Debug + Display + std::error::Error + Send + Sync);
};
const _: fn() = || {
    type This = StartError;
    exhaustive!(This = This: Config | Listen | DataDir | Contents | Log | Metadata | MetadataDamaged | Trace);
    let _: fn(ConfigError) -> This = This::Config;
    let _: fn(HostPort, std::io::Error) -> This = This::Listen;
    let _: fn(PathBuf, std::io::Error) -> This = This::DataDir;
    let _: fn(PathBuf, String) -> This = This::Contents;
    let _: fn(PathBuf, bellwether_log::LogError) -> This = This::Log;
    let _: fn(bellwether_log::LogError) -> This = This::Metadata;
    let _: fn(String) -> This = This::MetadataDamaged;
    let _: fn(PathBuf, std::io::Error) -> This = This::Trace;
    implements!(This: From<ConfigError> + Debug + Display + std::error::Error + Send + Sync);
    implements!(ControlError: From<This>);
};
const _: fn() = || {
    use bellwether_broker::tap::Tap as _;
    { fn f<X: Tap>(a0: &X) -> Box<dyn ConnectionTap> { <X as Tap>::connect(a0) } }
    { struct Own<X>(X); impl<X: Tap> Tap for Own<X> where Self: Send + Sync + 'static { fn connect(self: &Self) -> Box<dyn ConnectionTap> { panic!() } } }
    let _: Option<&dyn Tap>;
};
const _: fn() = || {
    type This = TraceSink;
    let _: fn() -> This = This::off;
    let _: fn() -> This = This::memory;
    let _: fn(&std::path::Path, &bellwether_trace::Header) -> std::io::Result<This> = This::file;
    let _: fn(&This) -> bool = This::is_on;
    let _: fn(&This, u64) = This::observe;
    let _: fn(&This) -> u64 = This::stamp;
    { fn f(a0: &This, a1: NodeId, a2: impl std::iter::IntoIterator<Item = bellwether_trace::Event>) { This::record(a0, a1, a2) } }
    let _: fn(&This, NodeId) = This::end;
    let _: fn(&This) -> Vec<bellwether_trace::Line> = This::take;
    implements!(This: Debug + Send + Sync);
    { fn f(a0: impl std::ops::FnMut(Vec<bellwether_trace::Line>) + Send + 'static) -> This { This::forward(a0) } }
    let _: fn(&This) -> Vec<(bellwether_trace::TopicPartition, bellwether_trace::LogEnd)> = This::unwritten;
};
const _: fn() = || {
    type This = Voter;
    literal!(This = This { id: NodeId, address: HostPort });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + FromStr<Err = String> + Sync);
};
const _: fn() = || { { fn f(a0: tracing::Level, a1: impl std::ops::Fn(tracing::Level) + Send + 'static) { bellwether_broker::install_root_logger(a0, a1) } } };
const _: fn() = || { let _: fn() = bellwether_broker::raise_descriptors; };
const _: fn() = || { let _: fn() -> String = bellwether_broker::random_id; };
const _: fn() = || { use bellwether_broker::tap as _; };
const _: fn() = || {
    { fn f<'a, X: ConnectionTap>(a0: &'a mut X, a1: Bytes, a2: TopicName<'a>) -> Step<'a, Tapped> { <X as ConnectionTap>::request(a0, a1, a2) } }
    { struct Own<X>(X); impl<X: ConnectionTap> ConnectionTap for Own<X> where Self: Send { fn request<'a>(self: &'a mut Self, _: Bytes, _: TopicName<'a>) -> Step<'a, Tapped> { panic!() } } }
    let _: Option<&dyn ConnectionTap>;
};
const _: fn() = || {
    type This = bellwether_broker::tap::Forward;
    exhaustive!(This = This: Unchanged | Changed | Nothing);
    units!(This: Unchanged, Nothing);
    let _: fn(Bytes) -> This = This::Changed;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_broker::tap::Next;
    exhaustive!(This = This: AsUsual | AfterReply | Never);
    units!(This: AsUsual, AfterReply, Never);
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Reply;
    exhaustive!(This = This: Frame | Nothing | Close);
    units!(This: Nothing, Close);
    let _: fn(Vec<Bytes>) -> This = This::Frame;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { { fn f<'a, T>(_: Step<'a, T>) { same!(Step<'a, T>, std::pin::Pin<Box<dyn std::future::Future<Output = T> + Send + 'a>>); } } };
const _: fn() = || {
    type This = Tapped;
    literal!(This = This { forward: bellwether_broker::tap::Forward, finish: Box<dyn std::ops::FnOnce(Reply) -> Step<'static, Reply> + Send>, next: bellwether_broker::tap::Next });
    implements!(This: Send);
};
const _: fn() = || { { fn f<'a>(_: TopicName<'a>) { same!(TopicName<'a>, &'a (dyn std::ops::Fn(bellwether_wire::Uuid) -> Option<String> + Sync)); } } };

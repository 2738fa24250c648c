//! Released items of `bellwether_control`. Written by `generate.py`.

use bellwether_broker::{ControlError};
use bellwether_control::{NewTopic, NodeFault, NodeState, NodeView, Party, Pending, Requests, Target};
use bellwether_control::admin::{Data, Key, TopicView};
use bellwether_control::fields::{Form};
use bellwether_control::requests::{Action, Selector, When};
use bellwether_trace::{NodeId};
use bellwether_wire::messages::{ApiKey};
use serde::{Serialize};
use serde_json::{Value};
use std::collections::{BTreeMap};
use std::fmt::{Debug};
use std::sync::{Arc};
use std::time::{Duration};

const _: fn() = || {
    type This = bellwether_control::Admin;
    same!(This, bellwether_control::admin::Admin);
    { async fn f(a0: &This, a1: &str, a2: i32, a3: Option<NodeId>, a4: bool) -> Result<NodeId, bellwether_control::Error> { This::elect(a0, a1, a2, a3, a4).await } }
    { async fn f(a0: &This, a1: &Key, a2: Option<NodeId>) -> Result<NodeId, bellwether_control::Error> { This::move_coordinator(a0, a1, a2).await } }
    { async fn f(a0: &This, a1: &Key) -> Result<NodeId, bellwether_control::Error> { This::coordinator(a0, a1).await } }
    { async fn f(a0: &This, a1: &str, a2: i32, a3: usize) -> Result<bellwether_control::admin::Records, bellwether_control::Error> { This::records(a0, a1, a2, a3).await } }
    { async fn f(a0: &This, a1: &str, a2: &bellwether_control::admin::Members) -> Result<Vec<String>, bellwether_control::Error> { This::end_sessions(a0, a1, a2).await } }
    { async fn f(a0: &This, a1: NodeId) -> Result<(), bellwether_control::Error> { This::end_broker_session(a0, a1).await } }
    { async fn f(a0: &This) -> bellwether_control::admin::State { This::state(a0).await } }
    { async fn f(a0: &This, a1: &str, a2: i32) -> Result<NodeId, bellwether_control::Error> { This::leader(a0, a1, a2).await } }
    { async fn f(a0: &This, a1: &[NewTopic]) -> Result<Vec<TopicView>, bellwether_control::Error> { This::create_topics(a0, a1).await } }
    { async fn f(a0: &This, a1: &[NewTopic]) -> Result<Vec<TopicView>, bellwether_control::Error> { This::ensure_topics(a0, a1).await } }
    { async fn f(a0: &This, a1: &bellwether_control::admin::Until, a2: Duration) -> Result<Value, bellwether_control::Error> { This::wait(a0, a1, a2).await } }
    let _: fn(Arc<dyn Target>) -> This = This::new;
    implements!(This: Clone + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_control::Door;
    let _: fn(Arc<dyn Target>, Arc<Requests>, Vec<NewTopic>) -> Arc<This> = This::new;
    { async fn f(a0: &This) -> Result<(), bellwether_control::Error> { This::prepare(a0).await } }
    { async fn f(a0: Arc<This>, a1: tokio::net::TcpListener) { This::serve(a0, a1).await } }
    implements!(This: Send + Sync);
};
const _: fn() = || {
    type This = bellwether_control::Error;
    let _: fn(String) -> This = This::Invalid;
    let _: fn(String) -> This = This::NotFound;
    let _: fn(String) -> This = This::Refused;
    let _: fn(String) -> This = This::Unavailable;
    let _: fn(String) -> This = This::TimedOut;
    implements!(This: Clone + From<ControlError> + Debug + std::fmt::Display + Eq + std::error::Error + axum::response::IntoResponse + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_control::Local;
    { async fn f(a0: Option<usize>, a1: &bellwether_broker::Config, a2: Arc<bellwether_control::Recorder>, a3: Arc<Requests>) -> Result<Arc<This>, ControlError> { This::start(a0, a1, a2, a3).await } }
    { async fn f(a0: &This) -> Result<(), ControlError> { This::ready(a0).await } }
    { async fn f(a0: &This) { This::shutdown(a0).await } }
    implements!(This: Send + Sync + Target);
};
const _: fn() = || {
    type This = NewTopic;
    same!(This, bellwether_control::admin::NewTopic);
    field!(This, name: String);
    field!(This, partitions: i32);
    field!(This, replicas: Option<i16>);
    field!(This, configs: BTreeMap<String, String>);
    { fn f(a0: impl Into<String>) -> This { This::new(a0) } }
    let _: fn(&This) -> Result<(), bellwether_control::Error> = This::check;
    implements!(This: Clone + Debug + Eq + std::str::FromStr<Err = bellwether_control::Error> + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = NodeFault;
    units!(This: Stop, Kill, PowerCut, Pause, DiskFull);
    let _: fn(Party) -> This = This::CutFrom;
    let _: fn(Party) -> This = This::CutTo;
    let _: fn(Duration) -> This = This::DiskSlow;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { type This = NodeState; units!(This: Starting, Running, Paused, Down); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Serialize + Sync); };
const _: fn() = || {
    type This = NodeView;
    field!(This, id: NodeId);
    field!(This, address: String);
    field!(This, state: NodeState);
    let _: fn(NodeId, String, NodeState) -> This = This::new;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = Party;
    exhaustive!(This = This: Clients | Node);
    units!(This: Clients);
    let _: fn(NodeId) -> This = This::Node;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { { fn f<'a, T>(_: Pending<'a, T>) { same!(Pending<'a, T>, std::pin::Pin<Box<dyn std::future::Future<Output = Result<T, bellwether_control::Error>> + Send + 'a>>); } } };
const _: fn() = || {
    type This = bellwether_control::Proxy;
    { async fn f(a0: &[bellwether_broker::HostPort], a1: &bellwether_broker::HostPort, a2: Option<&str>, a3: Arc<Requests>) -> Result<Arc<This>, bellwether_control::Error> { This::start(a0, a1, a2, a3).await } }
    implements!(This: Send + Sync + Target);
};
const _: fn() = || {
    type This = bellwether_control::Recorder;
    let _: fn(bool, Option<std::path::PathBuf>, Option<String>, Vec<bellwether_trace::Rule>, Vec<NodeId>) -> std::io::Result<Arc<This>> = This::new;
    let _: fn(&This, NodeId) -> Arc<bellwether_broker::TraceSink> = This::process;
    let _: fn(&This) = This::reset;
    let _: fn(&This) = This::finish;
    { async fn f(a0: &This, a1: &dyn Target) -> Result<Value, bellwether_control::Error> { This::verdict(a0, a1).await } }
    implements!(This: Send + Sync);
};
const _: fn() = || {
    type This = Requests;
    same!(This, bellwether_control::requests::Requests);
    let _: fn() -> Arc<This> = This::new;
    let _: fn(&Arc<This>, NodeId) -> Arc<dyn bellwether_broker::Tap> = This::tap;
    let _: fn(&This, u64, bellwether_control::requests::RequestFault) -> Result<Arc<bellwether_control::requests::Armed>, bellwether_control::Error> = This::add;
    let _: fn(&This, u64) = This::remove;
    let _: fn(&This) = This::reset;
    let _: fn(&This, u64) -> Vec<bellwether_control::requests::LoggedRequest> = This::log;
    let _: fn(&This) -> bellwether_control::requests::Counters = This::counters;
    implements!(This: Default + Send + Sync);
};
const _: fn() = || {
    { fn f<X: Target>(a0: &X) -> Vec<NodeView> { <X as Target>::nodes(a0) } }
    { fn f<X: Target>(a0: &X, a1: NodeId, a2: std::ops::RangeInclusive<i16>, a3: bellwether_wire::RequestKind) -> Pending<'_, bellwether_wire::ResponseKind> { <X as Target>::ask(a0, a1, a2, a3) } }
    { fn f<X: Target>(a0: &X, a1: NodeId, a2: NodeFault) -> Pending<'_, ()> { <X as Target>::apply(a0, a1, a2) } }
    { fn f<X: Target>(a0: &X, a1: NodeId, a2: NodeFault) -> Pending<'_, ()> { <X as Target>::heal(a0, a1, a2) } }
    { fn f<X: Target>(a0: &X, a1: Duration) -> Pending<'_, ()> { <X as Target>::jump(a0, a1) } }
    { fn f<X: Target>(a0: &X) -> Pending<'_, ()> { <X as Target>::reset(a0) } }
    { fn f<X: Target>(a0: &X) -> Pending<'_, Value> { <X as Target>::verdict(a0) } }
    { struct Own<X>(X); impl<X: Target> Target for Own<X> where Self: Send + Sync + 'static { fn nodes(self: &Self) -> Vec<NodeView> { panic!() } fn ask(self: &Self, _: NodeId, _: std::ops::RangeInclusive<i16>, _: bellwether_wire::RequestKind) -> Pending<'_, bellwether_wire::ResponseKind> { panic!() } fn apply(self: &Self, _: NodeId, _: NodeFault) -> Pending<'_, ()> { panic!() } fn heal(self: &Self, _: NodeId, _: NodeFault) -> Pending<'_, ()> { panic!() } fn jump(self: &Self, _: Duration) -> Pending<'_, ()> { panic!() } fn reset(self: &Self) -> Pending<'_, ()> { panic!() } fn verdict(self: &Self) -> Pending<'_, Value> { panic!() } } }
    let _: Option<&dyn Target>;
};
const _: fn() = || { use bellwether_control::admin as _; };
const _: fn() = || {
    type This = bellwether_control::admin::Assigned;
    field!(This, topic: String);
    field!(This, partitions: Vec<i32>);
    implements!(This: Clone + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_control::admin::BrokerView;
    field!(This, id: NodeId);
    field!(This, address: String);
    field!(This, state: NodeState);
    field!(This, answers: bool);
    field!(This, fenced: bool);
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = Data;
    field!(This, text: String);
    field!(This, binary: bool);
    field!(This, size: usize);
    field!(This, truncated: bool);
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_control::admin::GroupView;
    field!(This, id: String);
    field!(This, protocol: &'static str);
    field!(This, state: String);
    field!(This, coordinator: NodeId);
    field!(This, members: Vec<bellwether_control::admin::MemberView>);
    field!(This, offsets: Vec<bellwether_control::admin::OffsetView>);
    field!(This, lag: i64);
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_control::admin::HeaderView;
    field!(This, key: String);
    field!(This, value: Option<Data>);
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = Key;
    let _: fn(String) -> This = This::Group;
    let _: fn(String) -> This = This::Transaction;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { let _: usize = bellwether_control::admin::MAX_RECORDS; };
const _: fn() = || {
    type This = bellwether_control::admin::MemberView;
    field!(This, id: String);
    field!(This, instance_id: Option<String>);
    field!(This, client_id: String);
    field!(This, host: String);
    field!(This, assignment: Vec<bellwether_control::admin::Assigned>);
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_control::admin::Members;
    units!(This: All);
    let _: fn(String) -> This = This::Id;
    let _: fn(String) -> This = This::Client;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_control::admin::OffsetView;
    field!(This, topic: String);
    field!(This, partition: i32);
    field!(This, committed: Option<i64>);
    field!(This, lag: Option<i64>);
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_control::admin::PartitionView;
    field!(This, partition: i32);
    field!(This, leader: Option<NodeId>);
    field!(This, leader_epoch: i32);
    field!(This, replicas: Vec<NodeId>);
    field!(This, isr: Vec<NodeId>);
    field!(This, log_start: Option<i64>);
    field!(This, high_watermark: Option<i64>);
    field!(This, size: Option<i64>);
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_control::admin::RecordView;
    field!(This, offset: i64);
    field!(This, timestamp: i64);
    field!(This, key: Option<Data>);
    field!(This, value: Option<Data>);
    field!(This, headers: Vec<bellwether_control::admin::HeaderView>);
    field!(This, marker: Option<&'static str>);
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_control::admin::Records;
    field!(This, topic: String);
    field!(This, partition: i32);
    field!(This, log_start: i64);
    field!(This, high_watermark: i64);
    field!(This, records: Vec<bellwether_control::admin::RecordView>);
    field!(This, truncated: bool);
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_control::admin::State;
    field!(This, cluster_id: Option<String>);
    field!(This, controller: Option<NodeId>);
    field!(This, brokers: Vec<bellwether_control::admin::BrokerView>);
    field!(This, topics: Vec<TopicView>);
    field!(This, groups: Vec<bellwether_control::admin::GroupView>);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = TopicView;
    field!(This, name: String);
    field!(This, internal: bool);
    field!(This, partitions: Vec<bellwether_control::admin::PartitionView>);
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_control::admin::Until;
    literal!(This = This::Stable { group: String, members: Option<usize> });
    literal!(This = This::Topic { topic: String });
    literal!(This = This::InSync { topic: String, partition: Option<i32>, replicas: Option<usize> });
    literal!(This = This::Leader { topic: String, partition: Option<i32>, node: Option<NodeId> });
    literal!(This = This::Consumed { group: String, topic: String });
    literal!(This = This::Ready { node: Option<NodeId> });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { use bellwether_control::fields as _; };
const _: fn() = || {
    type This = bellwether_control::fields::Field;
    field!(This, name: &'static str);
    field!(This, about: &'static str);
    field!(This, takes: bellwether_control::fields::Type);
    field!(This, required: bool);
    let _: fn(&This, &str) -> Result<Value, bellwether_control::Error> = This::parse;
    implements!(This: Clone + Copy + Debug + Send + Sync);
};
const _: fn() = || {
    type This = Form;
    field!(This, name: &'static str);
    field!(This, about: &'static str);
    field!(This, example: &'static str);
    { fn f(a0: &This) -> impl Iterator<Item = &'static bellwether_control::fields::Field> + use<> { This::fields(a0) } }
    implements!(This: Debug + Send + Sync);
};
const _: fn() = || { let _: &Form = &bellwether_control::fields::RECORDS; };
const _: fn() = || { let _: &Form = &bellwether_control::fields::REQUESTS; };
const _: fn() = || { let _: &Form = &bellwether_control::fields::RESET; };
const _: fn() = || { let _: &Form = &bellwether_control::fields::TOPIC; };
const _: fn() = || {
    type This = bellwether_control::fields::Type;
    units!(This: Flag, Probability, Text, Api, ErrorCode, Parties, Configs, Topics);
    let _: fn(u64, u64) -> This = This::Number;
    let _: fn(u64, u64) -> This = This::Millis;
    let _: fn(&'static [&'static str]) -> This = This::Choice;
    implements!(This: Clone + Copy + Debug + std::fmt::Display + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { { fn f() -> impl Iterator<Item = &'static Form> { bellwether_control::fields::kinds() } } };
const _: fn() = || { { fn f() -> impl Iterator<Item = &'static Form> { bellwether_control::fields::waits() } } };
const _: fn() = || { use bellwether_control::requests as _; };
const _: fn() = || {
    type This = Action;
    units!(This: Count);
    let _: fn(i16, When) -> This = This::Error;
    let _: fn(Duration, When) -> This = This::Delay;
    let _: fn(Duration) -> This = This::Throttle;
    let _: fn(When) -> This = This::Drop;
    let _: fn(When) -> This = This::Hang;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { type This = bellwether_control::requests::Armed; let _: fn(&This) -> u64 = This::struck; let _: fn(&This) -> bool = This::is_active; { async fn f(a0: &This, a1: u64) -> bool { This::until_struck(a0, a1).await } } implements!(This: Debug + Send + Sync); };
const _: fn() = || {
    type This = bellwether_control::requests::Counters;
    field!(This, requests: BTreeMap<(NodeId, String, i16), bellwether_control::requests::RequestCounters>);
    field!(This, errors: BTreeMap<(NodeId, String, String), u64>);
    field!(This, topics: BTreeMap<(NodeId, String), bellwether_control::requests::TopicCounters>);
    implements!(This: Clone + Debug + Default + PartialEq + Send + Sync);
};
const _: fn() = || { let _: Duration = bellwether_control::requests::LONGEST_DELAY; };
const _: fn() = || {
    type This = bellwether_control::requests::LoggedRequest;
    field!(This, seq: u64);
    field!(This, time_ms: u64);
    field!(This, node: NodeId);
    field!(This, client_id: String);
    field!(This, api: String);
    field!(This, version: i16);
    field!(This, topics: Vec<String>);
    field!(This, group: Option<String>);
    field!(This, transactional_id: Option<String>);
    field!(This, duration_ms: f64);
    field!(This, errors: Vec<String>);
    field!(This, fault: Option<u64>);
    field!(This, outcome: bellwether_control::requests::Outcome);
    implements!(This: Clone + Debug + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || { type This = bellwether_control::requests::Outcome; units!(This: Answered, OneWay, Closed, Hung); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Serialize + Sync); };
const _: fn() = || { type This = bellwether_control::requests::RequestCounters; field!(This, count: u64); field!(This, total_ms: f64); implements!(This: Clone + Copy + Debug + Default + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_control::requests::RequestFault;
    field!(This, selector: Selector);
    field!(This, action: Action);
    field!(This, times: Option<u64>);
    field!(This, from_request: u64);
    field!(This, probability: f64);
    field!(This, seed: u64);
    let _: fn(Selector, Action) -> This = This::new;
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Selector;
    field!(This, api: Option<ApiKey>);
    field!(This, client_id: Option<String>);
    field!(This, topic: Option<String>);
    field!(This, partition: Option<i32>);
    field!(This, group: Option<String>);
    field!(This, transactional_id: Option<String>);
    field!(This, node: Option<NodeId>);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_control::requests::TopicCounters;
    field!(This, messages_in: u64);
    field!(This, bytes_in: u64);
    field!(This, bytes_out: u64);
    implements!(This: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = When;
    exhaustive!(This = This: Before | After);
    units!(This: Before, After);
    implements!(This: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { let _: fn(ApiKey) -> String = bellwether_control::requests::api_name; };
const _: fn() = || { { fn f() -> impl Iterator<Item = ApiKey> { bellwether_control::requests::apis() } } };
const _: fn() = || { { fn f() -> impl Iterator<Item = i16> { bellwether_control::requests::error_codes() } } };
const _: fn() = || { let _: fn(i16) -> String = bellwether_control::requests::error_name; };
const _: fn() = || { let _: fn(&str) -> Result<ApiKey, bellwether_control::Error> = bellwether_control::requests::parse_api; };
const _: fn() = || { let _: fn(&str) -> Result<i16, bellwether_control::Error> = bellwether_control::requests::parse_error; };

//! Released items of `bellwether_testing`. Written by `generate.py`.

use bellwether_testing::{Finding, Injected, Verdict};
use serde_json::{Value};
use std::fmt::{Debug};
use std::time::{Duration};

const _: fn() = || {
    type This = bellwether_testing::Broker;
    let _: fn() -> Result<This, bellwether_testing::Error> = This::start;
    let _: fn() -> bellwether_testing::Builder = This::builder;
    let _: fn(&This) -> &str = This::address;
    let _: fn(&This) -> &str = This::control;
    let _: fn(&This) -> u32 = This::pid;
    let _: fn(&This, bellwether_testing::Fault) -> Result<Injected, bellwether_testing::Error> = This::fault;
    let _: fn(&This) -> Result<Vec<Injected>, bellwether_testing::Error> = This::faults;
    let _: fn(&This, &Injected) -> Result<(), bellwether_testing::Error> = This::clear;
    let _: fn(&This) -> Result<(), bellwether_testing::Error> = This::clear_all;
    let _: fn(&This, bellwether_testing::Until) -> Result<(), bellwether_testing::Error> = This::wait;
    let _: fn(&This, bellwether_testing::Topic) -> Result<(), bellwether_testing::Error> = This::topic;
    let _: fn(&This) -> Result<Value, bellwether_testing::Error> = This::state;
    let _: fn(&This) -> Result<Verdict, bellwether_testing::Error> = This::verdict;
    let _: fn(&This) -> String = This::log;
    let _: fn(&This, &[&str]) -> Result<(), bellwether_testing::Error> = This::reset;
    let _: fn(This) -> Result<(), bellwether_testing::Error> = This::stop;
    implements!(This: Debug + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_testing::Builder;
    let _: fn(This, u16) -> This = This::nodes;
    let _: fn(This, &str) -> This = This::topic;
    { fn f(a0: This, a1: &str, a2: impl std::fmt::Display) -> This { This::config(a0, a1, a2) } }
    let _: fn(This) -> This = This::verify;
    let _: fn(This, &str) -> This = This::proxy;
    { fn f(a0: This, a1: impl Into<String>) -> This { This::arg(a0, a1) } }
    { fn f(a0: This, a1: impl Into<std::path::PathBuf>) -> This { This::binary(a0, a1) } }
    let _: fn(&This) -> Result<bellwether_testing::Broker, bellwether_testing::Error> = This::start;
    implements!(This: Clone + Debug + Default + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_testing::Error;
    let _: fn(String) -> This = This::Start;
    let _: fn(String) -> This = This::NoAnswer;
    literal!(This = This::Control { status: u16, message: String });
    let _: fn(Verdict) -> This = This::Verdict;
    implements!(This: Clone + Debug + std::fmt::Display + Eq + std::error::Error + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_testing::Fault;
    let _: fn() -> This = This::stop;
    let _: fn() -> This = This::kill;
    let _: fn() -> This = This::pause;
    let _: fn() -> This = This::cut;
    let _: fn() -> This = This::disk_full;
    let _: fn(Duration) -> This = This::disk_slow;
    let _: fn() -> This = This::restart;
    let _: fn() -> This = This::resume;
    let _: fn(&str) -> This = This::error;
    let _: fn(Duration) -> This = This::delay;
    let _: fn(Duration) -> This = This::throttle;
    let _: fn() -> This = This::drop;
    let _: fn() -> This = This::hang;
    let _: fn() -> This = This::count;
    let _: fn(&str) -> This = This::elect;
    let _: fn() -> This = This::move_coordinator;
    let _: fn() -> This = This::end_session;
    let _: fn(Duration) -> This = This::jump;
    let _: fn(&str) -> This = This::new;
    let _: fn(This, i32) -> This = This::node;
    let _: fn(This, &str) -> This = This::topic;
    let _: fn(This, i32) -> This = This::partition;
    let _: fn(This, &str) -> This = This::group;
    let _: fn(This, &str) -> This = This::transactional_id;
    let _: fn(This, &str) -> This = This::api;
    let _: fn(This, &str) -> This = This::client_id;
    let _: fn(This, &str) -> This = This::member;
    let _: fn(This, u32) -> This = This::times;
    let _: fn(This, u32) -> This = This::from_request;
    let _: fn(This, f64) -> This = This::probability;
    let _: fn(This, u64) -> This = This::seed;
    let _: fn(This, Duration) -> This = This::lasting;
    let _: fn(This) -> This = This::after;
    let _: fn(This) -> This = This::lose_unflushed;
    let _: fn(This, &str) -> This = This::from;
    let _: fn(This, &[i32]) -> This = This::from_nodes;
    let _: fn(This, &str) -> This = This::direction;
    let _: fn(This, i32) -> This = This::leader;
    let _: fn(This) -> This = This::unclean;
    let _: fn(This, i32) -> This = This::to;
    { fn f(a0: This, a1: &str, a2: impl Into<Value>) -> This { This::with(a0, a1, a2) } }
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Finding;
    field!(This, id: Option<String>);
    field!(This, topic: Option<String>);
    field!(This, why: String);
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Injected;
    field!(This, id: u64);
    field!(This, kind: String);
    field!(This, node: Option<i32>);
    field!(This, struck: u64);
    field!(This, active: bool);
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { type This = bellwether_testing::Loss; field!(This, topic: String); field!(This, partition: i32); field!(This, records: u64); implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_testing::Topic;
    let _: fn(&str, u32) -> This = This::new;
    let _: fn(This, u32) -> This = This::replicas;
    { fn f(a0: This, a1: &str, a2: impl std::string::ToString) -> This { This::config(a0, a1, a2) } }
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_testing::Until;
    let _: fn(&Injected, u32) -> This = This::struck;
    let _: fn(&str) -> This = This::stable;
    let _: fn(&str) -> This = This::topic;
    let _: fn(&str) -> This = This::in_sync;
    let _: fn(&str) -> This = This::leader;
    let _: fn(&str, &str) -> This = This::consumed;
    let _: fn() -> This = This::ready;
    let _: fn(&str) -> This = This::new;
    let _: fn(This, u32) -> This = This::members;
    let _: fn(This, i32) -> This = This::partition;
    let _: fn(This, u32) -> This = This::replicas;
    let _: fn(This, i32) -> This = This::node;
    let _: fn(This, Duration) -> This = This::within;
    { fn f(a0: This, a1: &str, a2: impl Into<Value>) -> This { This::with(a0, a1, a2) } }
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Verdict;
    field!(This, ok: bool);
    field!(This, complete: bool);
    field!(This, events: u64);
    field!(This, violations: Vec<Finding>);
    field!(This, not_promised: Vec<Finding>);
    field!(This, lost: Vec<bellwether_testing::Loss>);
    field!(This, summary: String);
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};

//! Released items of `bellwether_sim`. Written by `generate.py`.

use bellwether_conformance::history::{TransactionCounts};
use bellwether_conformance::oracle::{Coverage};
use bellwether_core::{Rules};
use bellwether_sim::{Day, Outcome, Scenario, Size};
use bellwether_trace::{NodeId};
use std::fmt::{Debug, Display};
use std::ops::{Fn};

const _: fn() = || { type This = bellwether_sim::Act; literal!(This = This { at_ms: u64, what: bellwether_sim::What }); implements!(This: Clone + Debug + Display + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = Day;
    literal!(This = This { seed: u64, lasts_ms: u64, clients: Vec<(usize, bellwether_conformance::load::ClientPlan)>, acts: Vec<(usize, bellwether_sim::Act)> });
    let _: fn(&This) -> Vec<usize> = This::parts;
    let _: fn(&This, &[usize]) -> This = This::only;
    let _: fn(u64, Size) -> This = This::of;
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
    implements!(Scenario: From<This>);
};
const _: fn() = || { let _: usize = bellwether_sim::ENOUGH; };
const _: fn() = || { let _: usize = bellwether_sim::ENOUGH_WITH_TRANSACTIONS; };
const _: fn() = || {
    type This = Outcome;
    literal!(This = This { verdict: bellwether_conformance::oracle::Verdict, trace: bellwether_conformance::reader::TraceFile, simulated: std::time::Duration, counts: bellwether_env::sim::Counts, findings: Vec<String>, anomalies: std::collections::BTreeMap<&'static str, u64> });
    let _: fn(&This) -> Option<String> = This::complaint;
    let _: fn(&This) -> Option<String> = This::kind;
    let _: fn(&This) -> Vec<u8> = This::text;
    implements!(This: Debug + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_sim::Quorum;
    field!(This, controllers: Vec<NodeId>);
    field!(This, snapshot_bytes: Option<u64>);
    field!(This, acts: Vec<(usize, bellwether_sim::QuorumAct)>);
    implements!(This: Clone + Debug + Default + Display + PartialEq + Send + Sync);
};
const _: fn() = || { type This = bellwether_sim::QuorumAct; implements!(This: Clone + Debug + Display + PartialEq + Send + Sync); };
const _: fn() = || { let _: &[(&str, &[&str])] = bellwether_sim::SITUATIONS; };
const _: fn() = || {
    type This = Scenario;
    field!(This, day: Day);
    field!(This, transactional: Vec<(usize, bellwether_conformance::load::TransactionalPlan)>);
    field!(This, transaction_version: i16);
    field!(This, quorum: bellwether_sim::Quorum);
    let _: fn(u64, Size) -> This = This::of;
    let _: fn(u64, u64) -> This = This::of_transactions;
    let _: fn(u64, u64) -> This = This::of_quorum;
    let _: fn(&This) -> Vec<usize> = This::parts;
    let _: fn(&This, &[usize]) -> This = This::only;
    implements!(This: Clone + From<Day> + Debug + PartialEq + Send + Sync);
};
const _: fn() = || { type This = Size; literal!(This = This { lasts_ms: u64, full: bool }); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || { let _: &[(bellwether_trace::Rule, &str)] = bellwether_sim::UNNOTICED; };
const _: fn() = || { let _: u64 = bellwether_sim::USUAL_MS; };
const _: fn() = || {
    type This = bellwether_sim::What;
    exhaustive!(This = This: Kill | PowerCut | ShutDown | Pause | Cut | SlowLink | Reset | Clock | SlowDisk | FullDisk | BrokenDisk | Command);
    literal!(This = This::Kill { node: NodeId, back_ms: u64 });
    literal!(This = This::PowerCut { node: NodeId, back_ms: u64 });
    literal!(This = This::ShutDown { node: NodeId, back_ms: u64 });
    literal!(This = This::Pause { node: NodeId, lasts_ms: u64 });
    literal!(This = This::Cut { from: NodeId, to: NodeId, lasts_ms: u64 });
    literal!(This = This::SlowLink { from: NodeId, to: NodeId, extra_ms: u64, lasts_ms: u64 });
    literal!(This = This::Reset { one: NodeId, other: NodeId });
    literal!(This = This::Clock { node: NodeId, off_by_ms: i64 });
    literal!(This = This::SlowDisk { node: NodeId, each_ms: u64, lasts_ms: u64 });
    literal!(This = This::FullDisk { node: NodeId, left: u64, lasts_ms: u64 });
    literal!(This = This::BrokenDisk { node: NodeId, lasts_ms: u64 });
    let _: fn(bellwether_conformance::load::Command) -> This = This::Command;
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
};
const _: fn() = || { let _: fn(&[bellwether_trace::Line], usize, Option<bellwether_trace::TopicPartition>, usize) -> String = bellwether_sim::diagram; };
const _: fn() = || { let _: fn(&Coverage) -> Vec<&'static str> = bellwether_sim::missing; };
const _: fn() = || { let _: fn(&Coverage) -> Vec<&'static str> = bellwether_sim::missing_in_quorum; };
const _: fn() = || { let _: fn(&TransactionCounts, &Coverage) -> Vec<&'static str> = bellwether_sim::missing_in_transactions; };
const _: fn() = || { let _: fn(&Day, Rules) -> Outcome = bellwether_sim::run; };
const _: fn() = || { { fn f(a0: &[u64], a1: Size, a2: Rules, a3: bool, a4: usize, a5: &std::sync::atomic::AtomicBool, a6: impl std::ops::FnMut(Day, Outcome) -> bool + Send) { bellwether_sim::run_all(a0, a1, a2, a3, a4, a5, a6) } } };
const _: fn() = || { let _: fn(&Scenario, Rules) -> (Outcome, TransactionCounts) = bellwether_sim::run_scenario; };
const _: fn() = || { { fn f(a0: &[u64], a1: impl Fn(u64) -> Scenario + Sync, a2: Rules, a3: bool, a4: usize, a5: &std::sync::atomic::AtomicBool, a6: impl std::ops::FnMut(Scenario, Outcome, TransactionCounts) -> bool + Send) { bellwether_sim::run_scenarios(a0, a1, a2, a3, a4, a5, a6) } } };
const _: fn() = || { { fn f(a0: &Day, a1: Outcome, a2: impl Fn(&Day) -> Outcome) -> (Day, Outcome) { bellwether_sim::shrink(a0, a1, a2) } } };
const _: fn() = || { { fn f(a0: &Scenario, a1: Outcome, a2: impl Fn(&Scenario) -> Outcome) -> (Scenario, Outcome) { bellwether_sim::shrink_scenario(a0, a1, a2) } } };
const _: fn() = || { let _: fn(u64, &bellwether_conformance::verify::Plan, Rules) -> Outcome = bellwether_sim::verify; };

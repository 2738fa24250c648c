//! Released items of `bellwether_conformance`. Written by `generate.py`.

use bellwether_conformance::cluster::{ClusterError, ClusterSpec};
use bellwether_conformance::history::{TransactionJudgement};
use bellwether_conformance::mutate::{Mutant};
use bellwether_conformance::oracle::{Coverage, Names, Nodes, RejectedAt, Verdict};
use bellwether_conformance::processes::{Processes};
use bellwether_conformance::reader::{BadRun, ReadError, Run};
use bellwether_conformance::verify::{ClusterReport, QuorumPlan, QuorumReport};
use bellwether_model::replication::{Action, BrokerId, Log, State};
use bellwether_trace::{Event, Line, NodeId, TopicPartition};
use std::collections::{BTreeMap};
use std::fmt::{Debug};
use std::ops::{Fn};
use std::path::{PathBuf};
use std::time::{Duration};

const _: fn() = || {
    type This = bellwether_conformance::mutate::Edit;
    exhaustive!(This = This: Replace | Drop | Double | Swap);
    units!(This: Drop, Double, Swap);
    let _: fn(Box<Line>) -> This = This::Replace;
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
};
const _: fn() = || { type This = Mutant; literal!(This = This { kind: String, at: usize, edit: bellwether_conformance::mutate::Edit }); implements!(This: Clone + Debug + PartialEq + Send + Sync); };
const _: fn() = || { let _: fn(&[Line], &Mutant) -> Vec<Line> = bellwether_conformance::mutate::apply; };
const _: fn() = || { let _: fn(&[Line], usize, &[NodeId]) -> Vec<Mutant> = bellwether_conformance::mutate::mutants; };
const _: fn() = || { let _: fn(&[Line], usize) -> Option<Mutant> = bellwether_conformance::mutate::swap; };
const _: fn() = || { use bellwether_conformance::oracle as _; };
const _: fn() = || { let _: &[&str] = bellwether_conformance::oracle::BESIDE; };
const _: fn() = || {
    type This = bellwether_conformance::oracle::Batches;
    let _: fn(usize) -> This = This::new;
    let _: fn(&This) -> usize = This::count;
    { fn f<L: Log>(a0: &This, a1: &L, a2: bellwether_model::replication::Offset) -> bool { This::end_at::<L>(a0, a1, a2) } }
    { fn f<L: Log>(a0: &This, a1: &L, a2: bellwether_model::replication::Offset) -> Option<bellwether_trace::ProducerBatch> { This::named::<L>(a0, a1, a2) } }
    let _: fn(&This, BrokerId, i64) -> Option<bellwether_trace::ProducerBatch> = This::last;
    { fn f<L: Log>(a0: &mut This, a1: &State<L>, a2: BrokerId, a3: &Event) { This::follow::<L>(a0, a1, a2, a3) } }
    { fn f<L: Log>(a0: &mut This, a1: &State<L>) { This::settle::<L>(a0, a1) } }
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Coverage;
    literal!(This = This { actions: BTreeMap<&'static str, u64>, outcomes: BTreeMap<&'static str, u64> }, ..);
    let _: fn(&This) -> Vec<&'static str> = This::missing_actions;
    let _: fn(&This) -> Vec<&'static str> = This::missing_outcomes;
    let _: fn(&mut This, &This) = This::add;
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::oracle::Interim;
    field!(This, rejected_at: Option<RejectedAt>);
    field!(This, partitions: Vec<bellwether_conformance::oracle::PartitionUsage>);
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::oracle::LiveOracle;
    let _: fn(&mut This, Line) = This::push;
    let _: fn(&This) -> usize = This::held;
    let _: fn(&This, &[(TopicPartition, bellwether_trace::LogEnd)]) -> bellwether_conformance::oracle::Interim = This::interim;
    implements!(This: Debug + Default + Send + Sync);
};
const _: fn() = || {
    type This = Names;
    field!(This, replicas: Vec<NodeId>);
    field!(This, offsets: Vec<i64>);
    let _: fn(&This, NodeId) -> Option<BrokerId> = This::replica;
    let _: fn(&This, BrokerId) -> NodeId = This::node;
    let _: fn(&This, &[NodeId]) -> Option<bellwether_model::groups::Set> = This::set;
    let _: fn(&This, bellwether_model::groups::Set) -> Vec<NodeId> = This::nodes;
    let _: fn(&This, i64) -> Option<u32> = This::index;
    let _: fn(&This, u32) -> i64 = This::offset;
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Nodes;
    let _: fn(&This, NodeId) -> u16 = This::incarnation;
    let _: fn(&This, NodeId, u16) -> i64 = This::broker_epoch;
    let _: fn(&This) -> i64 = This::metadata_end;
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { let _: &[&str] = bellwether_conformance::oracle::OF_GROUPS; };
const _: fn() = || { let _: &[&str] = bellwether_conformance::oracle::OF_QUORUM; };
const _: fn() = || { let _: &[&str] = bellwether_conformance::oracle::OF_TRANSACTIONS; };
const _: fn() = || { let _: &[&str] = bellwether_conformance::oracle::OUTCOMES; };
const _: fn() = || {
    type This = bellwether_conformance::oracle::Oracle;
    let _: fn(&mut This, usize, &Line) -> Result<(), bellwether_conformance::oracle::Rejection> = This::step;
    let _: fn(&This, &This) -> bool = This::explains_the_same;
    let _: fn(&This, &This) -> bool = This::explains_the_same_renumbered;
    let _: fn(&This) -> &Coverage = This::coverage;
    let _: fn(&This, TopicPartition) -> Option<&bellwether_conformance::oracle::PartitionOracle> = This::partition;
    let _: fn(&This) -> &Nodes = This::nodes;
    implements!(This: Clone + Debug + Default + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::oracle::PartitionOracle;
    let _: fn(&This) -> &State<bellwether_model::replication::EpochRuns> = This::state;
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::oracle::PartitionUsage;
    field!(This, topic: String);
    field!(This, partition: i32);
    field!(This, replicas: u32);
    field!(This, min_isr: u32);
    field!(This, elr: bool);
    field!(This, unclean_allowed: bool);
    field!(This, unclean_elected: bool);
    field!(This, durable: bool);
    field!(This, acks: std::collections::BTreeSet<i16>);
    field!(This, without_idempotence: bool);
    field!(This, lost: BTreeMap<i16, u64>);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = RejectedAt;
    literal!(This = This { file: PathBuf, line: u64, event: String, shown: String, id: Option<String>, why: String, partition: Option<TopicPartition>, nearest: Vec<String>, last_state: String, exchange: Vec<String> });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::oracle::Rejection;
    literal!(This = This { partition: Option<TopicPartition>, id: Option<&'static str>, why: String });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::oracle::Shown;
    literal!(This = This { file: usize, line: u64, node: NodeId, event: Event });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { let _: &[(bellwether_trace::Rule, &str)] = bellwether_conformance::oracle::UNTOLD; };
const _: fn() = || {
    type This = Verdict;
    literal!(This = This { run: String, files: Vec<(PathBuf, u64)>, accepted: bool, rejected_at: Option<RejectedAt>, coverage: Coverage, seconds: f64 });
    let _: fn(&This) -> u64 = This::events;
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
};
const _: fn() = || { { fn f<L: Log>(a0: &Names, a1: &State<L>, a2: NodeId, a3: &Event) -> Result<Vec<Action>, String> { bellwether_conformance::oracle::action_of::<L>(a0, a1, a2, a3) } } };
const _: fn() = || { { fn f<L: Log>(a0: TopicPartition, a1: &Names, a2: &Nodes, a3: &bellwether_model::replication::Config, a4: &State<L>, a5: &Action, a6: &State<L>) -> Option<Event> { bellwether_conformance::oracle::event_of::<L>(a0, a1, a2, a3, a4, a5, a6) } } };
const _: fn() = || { let _: fn(&Result<Run, BadRun>) -> Verdict = bellwether_conformance::oracle::judge; };
const _: fn() = || { let _: fn(bellwether_trace::Rule) -> Option<&'static str> = bellwether_conformance::oracle::untold; };
const _: fn() = || { let _: fn(&[PathBuf]) -> Result<Vec<Verdict>, ReadError> = bellwether_conformance::oracle::validate_files; };
const _: fn() = || { use bellwether_conformance::processes as _; };
const _: fn() = || {
    { fn f<X: Processes>(a0: &X) -> Vec<String> { <X as Processes>::bootstrap(a0) } }
    { fn f<X: Processes>(a0: &mut X, a1: NodeId) -> Result<(), ClusterError> { <X as Processes>::kill(a0, a1) } }
    { fn f<X: Processes>(a0: &mut X, a1: NodeId) -> Result<(), ClusterError> { <X as Processes>::pause(a0, a1) } }
    { fn f<X: Processes>(a0: &mut X, a1: NodeId) -> Result<(), ClusterError> { <X as Processes>::resume(a0, a1) } }
    { async fn f<X: Processes>(a0: &mut X, a1: NodeId) -> Result<(), ClusterError> { <X as Processes>::restart(a0, a1).await } }
    { fn f<X: Processes>(a0: &X) -> Vec<NodeId> { <X as Processes>::down(a0) } }
    { fn f<X: Processes>(a0: &mut X) -> Result<(), ClusterError> { <X as Processes>::check_alive(a0) } }
    { async fn f<X: Processes>(a0: &mut X) -> Result<(), ClusterError> { <X as Processes>::stop(a0).await } }
    { struct Own<X>(X); impl<X: Processes> Processes for Own<X> { fn bootstrap(self: &Self) -> Vec<String> { panic!() } fn kill(self: &mut Self, _: NodeId) -> Result<(), ClusterError> { panic!() } fn pause(self: &mut Self, _: NodeId) -> Result<(), ClusterError> { panic!() } fn resume(self: &mut Self, _: NodeId) -> Result<(), ClusterError> { panic!() } async fn restart(self: &mut Self, _: NodeId) -> Result<(), ClusterError> { panic!() } fn down(self: &Self) -> Vec<NodeId> { panic!() } fn check_alive(self: &mut Self) -> Result<(), ClusterError> { panic!() } async fn stop(self: &mut Self) -> Result<(), ClusterError> { panic!() } } }
};
const _: fn() = || { use bellwether_conformance::reader as _; };
const _: fn() = || {
    type This = BadRun;
    literal!(This = This { id: String, files: Vec<(PathBuf, u64)>, fault: bellwether_conformance::reader::Fault });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { type This = bellwether_conformance::reader::Ending; exhaustive!(This = This: Clean | Cut); units!(This: Clean, Cut); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_conformance::reader::Fault;
    literal!(This = This { file: PathBuf, line: u64, event: String, why: String });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = ReadError;
    exhaustive!(This = This: Io | Twice | None);
    units!(This: None);
    literal!(This = This::Io { path: PathBuf, source: std::io::Error });
    literal!(This = This::Twice { path: PathBuf });
    implements!(This: Debug + std::fmt::Display + std::error::Error + Send + Sync);
};
const _: fn() = || {
    type This = Run;
    literal!(This = This { id: String, files: Vec<bellwether_conformance::reader::TraceFile>, order: Vec<(usize, usize)> });
    { fn f(a0: &This) -> impl Iterator<Item = ((usize, usize), &Line)> { This::lines(a0) } }
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::reader::TraceFile;
    literal!(This = This { path: PathBuf, header: bellwether_trace::Header, lines: Vec<Line>, ending: bellwether_conformance::reader::Ending });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { let _: fn(&[PathBuf]) -> Result<Vec<Result<Run, BadRun>>, ReadError> = bellwether_conformance::reader::read_runs; };
const _: fn() = || { let _: fn(&[(PathBuf, Vec<u8>)]) -> Vec<Result<Run, BadRun>> = bellwether_conformance::reader::runs_of; };
const _: fn() = || { use bellwether_conformance::venv as _; };
const _: fn() = || {
    type This = bellwether_conformance::venv::VenvError;
    exhaustive!(This = This: Io | Failed);
    literal!(This = This::Io { path: PathBuf, source: std::io::Error });
    literal!(This = This::Failed { command: String, said: String });
    implements!(This: Debug + std::fmt::Display + std::error::Error + Send + Sync);
};
const _: fn() = || { let _: fn(&std::path::Path, &std::path::Path) -> Result<PathBuf, bellwether_conformance::venv::VenvError> = bellwether_conformance::venv::python; };
const _: fn() = || { use bellwether_conformance::verify as _; };
const _: fn() = || {
    type This = ClusterReport;
    literal!(This = This { judgement: bellwether_conformance::history::Judgement, findings: Vec<String>, kills: u32, complete: bool, failovers: Vec<Duration>, traces: Vec<PathBuf> }, ..);
    let _: fn(&This) -> bool = This::ok;
    implements!(This: Clone + Debug + Default + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_conformance::verify::Plan;
    literal!(This = This { kills: u32, starve: bool, partitions: i32, batch: usize, value_bytes: usize, pace: Duration, batches_between: u64, patience: Duration }, ..);
    implements!(This: Clone + Debug + Default + Send + Sync);
};
const _: fn() = || {
    type This = QuorumPlan;
    field!(This, controllers: Vec<NodeId>);
    field!(This, kills: u32);
    field!(This, groups: bool);
    let _: fn(&[NodeId], u32) -> This = This::new;
    implements!(This: Clone + Debug + Default + Send + Sync);
};
const _: fn() = || {
    type This = QuorumReport;
    field!(This, cluster: ClusterReport);
    field!(This, transactions: TransactionJudgement);
    field!(This, kills: u32);
    field!(This, failovers: Vec<Duration>);
    implements!(This: Clone + Debug + Default + Send + Sync);
};
const _: fn() = || { { async fn f(a0: &mut impl Processes, a1: &bellwether_conformance::verify::Plan, a2: impl Fn(&str)) -> ClusterReport { bellwether_conformance::verify::carry_out(a0, a1, a2).await } } };
const _: fn() = || { { async fn f(a0: &mut impl Processes, a1: &bellwether_conformance::verify::Plan, a2: &QuorumPlan, a3: impl Fn(&str)) -> QuorumReport { bellwether_conformance::verify::carry_out_with_quorum(a0, a1, a2, a3).await } } };
const _: fn() = || { { async fn f(a0: &mut impl Processes, a1: &bellwether_conformance::verify::Plan, a2: impl Fn(&str)) -> (ClusterReport, TransactionJudgement) { bellwether_conformance::verify::carry_out_with_transactions(a0, a1, a2).await } } };
const _: fn() = || { { async fn f(a0: ClusterSpec, a1: &bellwether_conformance::verify::Plan, a2: impl Fn(&str)) -> Result<ClusterReport, ClusterError> { bellwether_conformance::verify::run(a0, a1, a2).await } } };
const _: fn() = || { { async fn f(a0: ClusterSpec, a1: &bellwether_conformance::verify::Plan, a2: &QuorumPlan, a3: impl Fn(&str)) -> Result<QuorumReport, ClusterError> { bellwether_conformance::verify::run_with_quorum(a0, a1, a2, a3).await } } };
const _: fn() = || { { async fn f(a0: ClusterSpec, a1: &bellwether_conformance::verify::Plan, a2: impl Fn(&str)) -> Result<(ClusterReport, TransactionJudgement), ClusterError> { bellwether_conformance::verify::run_with_transactions(a0, a1, a2).await } } };
const _: fn() = || { use bellwether_conformance::walk as _; };
const _: fn() = || {
    type This = bellwether_conformance::walk::Plan;
    literal!(This = This { brokers: NodeId, combined: bool, partitions: i32, min_isr: u32, unclean: bool, elr: bool, lossy: bool, spares: NodeId, operators: bool, rules: bellwether_model::replication::Rules, drivable: bool, steps: usize });
    implements!(This: Clone + Debug + Send + Sync);
};
const _: fn() = || { type This = bellwether_conformance::walk::Random; literal!(This = This { 0: u64 }); let _: fn(&mut This) -> u64 = This::number; let _: fn(&mut This, usize) -> usize = This::below; implements!(This: Clone + Debug + Send + Sync); };
const _: fn() = || {
    type This = bellwether_conformance::walk::Walk;
    let _: fn(u64, bellwether_conformance::walk::Plan) -> This = This::new;
    let _: fn(&str, bellwether_conformance::walk::Plan) -> This = This::scripted;
    let _: fn(&mut This, Action, Option<u32>) -> bool = This::try_take;
    { fn f(a0: &mut This, a1: impl std::ops::FnOnce(&mut Event)) { This::amend(a0, a1) } }
    { fn f(a0: &mut This, a1: BrokerId, a2: impl std::ops::FnOnce(TopicPartition) -> Event) { This::say(a0, a1, a2) } }
    let _: fn(&mut This, usize) = This::truncate;
    let _: fn(&This) -> &State<bellwether_model::replication::EpochRuns> = This::state;
    let _: fn(&This) -> Vec<u8> = This::one_file;
    let _: fn(&This) -> Vec<Vec<u8>> = This::a_file_each;
    let _: fn(&This) -> &[Line] = This::lines;
    implements!(This: Clone + Debug + Send + Sync);
};
const _: fn() = || { let _: fn() -> [Vec<Action>; 3] = bellwether_conformance::walk::late_messages; };

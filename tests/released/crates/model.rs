//! Released items of `bellwether_model`. Written by `generate.py`.

use bellwether_model::bound::{Scope, Value};
use bellwether_model::engine::{Ask, Asked, Explore, Progress, Trail};
use bellwether_model::groups::{Client, Config, Group, Member, MemberId, Set, Target};
use bellwether_model::guarantees::{Exploration, Limits, Question, Reading, ReadingRow, Table, Witness};
use bellwether_model::replication::{Replication};
use bellwether_trace::{Invariant, Rule};
use serde::{Serialize};
use stateright::{Model};
use std::collections::{BTreeMap};
use std::fmt::{Debug};
use std::hash::{Hash};
use std::time::{Duration};

const _: fn() = || { use bellwether_model::bound as _; };
const _: fn() = || {
    type This = Scope;
    exhaustive!(This = This: Quick | Standard | Deep);
    units!(This: Quick, Standard, Deep);
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Value;
    exhaustive!(This = This: Count | Switch);
    let _: fn(u32) -> This = This::Count;
    let _: fn(bool) -> This = This::Switch;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || { let _: fn(&BTreeMap<&'static str, Value>) -> String = bellwether_model::bound::line; };
const _: fn() = || { use bellwether_model::check as _; };
const _: fn() = || { type This = bellwether_model::check::LevelReport; literal!(This = This { states: u64, generated: u64 }); implements!(This: Clone + Copy + Debug + From<(u64, u64)> + Send + Serialize + Sync); };
const _: fn() = || { let _: &[&str] = bellwether_model::check::MODELS; };
const _: fn() = || {
    type This = bellwether_model::check::ModelReport;
    literal!(This = This { model: &'static str, bound: BTreeMap<&'static str, Value>, complete: bool, cut: Option<&'static str>, distinct: Option<u64>, generated: Option<u64>, depth: Option<u32>, seconds: f64, peak_bytes: Option<u64>, symmetry: bool, collision_probability: Option<f64>, actions: BTreeMap<&'static str, u64>, levels: Vec<bellwether_model::check::LevelReport>, properties: Vec<bellwether_model::check::PropertyReport>, deadlock: Option<Vec<String>>, mutants: Vec<bellwether_model::check::MutantReport> });
    implements!(This: Clone + Debug + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_model::check::MutantReport;
    literal!(This = This { rule: &'static str, bound: BTreeMap<&'static str, Value>, caught_by: Option<&'static str>, explained: Option<String>, depth: u32, seconds: f64, distinct: u64, complete: bool, steps: Option<Vec<String>> });
    implements!(This: Clone + Debug + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_model::check::Mutants;
    exhaustive!(This = This: None | One | All);
    units!(This: None, All);
    let _: fn(Rule) -> This = This::One;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::check::Planned;
    literal!(This = This { rule: Rule, model: &'static str, bound: BTreeMap<&'static str, Value>, least: BTreeMap<&'static str, Value>, fate: bellwether_model::rules::Fate });
    implements!(This: Clone + Debug + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::check::PropertyReport;
    literal!(This = This { id: &'static str, kind: &'static str, result: bellwether_model::check::Verdict, depth: u32, steps: Option<Vec<String>> });
    implements!(This: Clone + Debug + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_model::check::Report;
    literal!(This = This { command: &'static str, ok: bool, models: Vec<bellwether_model::check::ModelReport> });
    let _: fn(&This) -> bool = This::violated;
    let _: fn(&This) -> bool = This::complete;
    implements!(This: Clone + Debug + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_model::check::Request;
    literal!(This = This { models: Vec<String>, scope: Scope, bound: Vec<(String, String)>, mutants: bellwether_model::check::Mutants, breaks: Option<Invariant>, threads: usize, max_memory: u64, max_time: Duration, symmetry: bool });
    implements!(This: Clone + Debug + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::check::Verdict;
    exhaustive!(This = This: Holds | Violated | Witnessed | Unknown);
    units!(This: Holds, Violated, Witnessed, Unknown);
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || { let _: fn(Rule) -> Option<bellwether_model::check::Planned> = bellwether_model::check::planned; };
const _: fn() = || { let _: fn(&bellwether_model::check::Request, Option<Progress<'_>>) -> Result<bellwether_model::check::Report, String> = bellwether_model::check::run; };
const _: fn() = || { use bellwether_model::engine as _; };
const _: fn() = || {
    { fn f<X: Ask<M>, M: Model>(a0: &X) -> Vec<stateright::Property<Asked<M, X>>> { <X as Ask<M>>::properties(a0) } }
    { struct Own<X>(X); impl<M: Model, X: Ask<M>> Ask<M> for Own<X> where Self: std::marker::Sized { fn properties(self: &Self) -> Vec<stateright::Property<Asked<M, Self>>> { panic!() } } }
};
const _: fn() = || {
    { fn f<M, Q>(_: Asked<M, Q>) { literal!(Asked<M, Q> = Asked { model: M, question: Q }); } }
    let _: fn(bellwether_model::replication::Bound, bellwether_model::replication::Noted, Question) -> Asked<Replication, Question> = <Asked<Replication, Question>>::new;
    let _: fn(&Asked<Replication, Question>, &bellwether_model::replication::Packed) -> bool = <Asked<Replication, Question>>::broken;
    { fn f<M, Q>(a: Asked<M, Q>) -> impl Send where M: Send, Q: Send { a } }
    { fn f<M, Q>(a: Asked<M, Q>) -> impl Sync where M: Sync, Q: Sync { a } }
    { fn f<M: Clone, Q: Clone>(a: Asked<M, Q>) -> impl Clone { a } }
    { fn f<M: Copy, Q: Copy>(a: Asked<M, Q>) -> impl Copy { a } }
    { fn f<M: Debug, Q: Debug>(a: Asked<M, Q>) -> impl Debug { a } }
    { fn f<M: Model, Q: Ask<M>>(a: Asked<M, Q>) -> impl Model<State = <M as Model>::State, Action = <M as Model>::Action> { a } }
    { fn f<M: Explore, Q: Ask<M>>(a: Asked<M, Q>) -> impl Explore { a } }
};
const _: fn() = || {
    type This = bellwether_model::engine::Cut;
    exhaustive!(This = This: States | Memory | Time | Found);
    units!(This: States, Memory, Time, Found);
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    { fn f<X: Explore>(a0: &X) -> &'static [&'static str] { <X as Explore>::action_names(a0) } }
    { fn f<X: Explore>(a0: &X, a1: &X::Action) -> usize { <X as Explore>::action_kind(a0, a1) } }
    { fn f<X: Explore>(a0: &X, a1: &X::State, a2: &mut Vec<u8>) { <X as Explore>::pack(a0, a1, a2) } }
    { fn f<X: Explore>(a0: &X, a1: &[u8]) -> X::State { <X as Explore>::unpack(a0, a1) } }
    { fn f<X: Explore>(a0: &X, a1: &X::State, a2: &mut Vec<u8>) { <X as Explore>::symmetric(a0, a1, a2) } }
    { fn f<X: Explore>(a0: &X, a1: &X::State) -> bool { <X as Explore>::settled(a0, a1) } }
    { fn f<X: Explore>(a0: &X, a1: &X::State) -> Option<X::Action> { <X as Explore>::heal(a0, a1) } }
    { fn f<X: Explore>(a0: &X, a1: &X::State, a2: &X::Action, a3: &X::State) -> String { <X as Explore>::describe(a0, a1, a2, a3) } }
    { struct Own<X>(X); impl<X: Explore> Explore for Own<X> where Self: Model { fn action_names(self: &Self) -> &'static [&'static str] { panic!() } fn action_kind(self: &Self, _: &Self::Action) -> usize { panic!() } fn pack(self: &Self, _: &Self::State, _: &mut Vec<u8>) { panic!() } fn unpack(self: &Self, _: &[u8]) -> Self::State { panic!() } fn symmetric(self: &Self, _: &Self::State, _: &mut Vec<u8>) { panic!() } fn settled(self: &Self, _: &Self::State) -> bool { panic!() } fn heal(self: &Self, _: &Self::State) -> Option<Self::Action> { panic!() } fn describe(self: &Self, _: &Self::State, _: &Self::Action, _: &Self::State) -> String { panic!() } } }
};
const _: fn() = || { type This = bellwether_model::engine::Level; literal!(This = This { states: u64, generated: u64 }); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = bellwether_model::engine::Options;
    literal!(This = This { threads: usize, symmetry: bool, convergence: bool, max_states: u64, max_memory: u64, max_time: Duration, stop_at: u64 }, ..);
    implements!(This: Clone + Copy + Debug + Default + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::engine::Outcome;
    literal!(This = This { cut: Option<bellwether_model::engine::Cut>, distinct: u64, generated: u64, depth: u32, levels: Vec<bellwether_model::engine::Level>, elapsed: Duration, peak_bytes: u64, actions: Vec<u64>, discoveries: Vec<Option<Trail>>, unhealed: Option<Trail>, deadlock: Option<Trail> });
    let _: fn(&This) -> bool = This::complete;
    let _: fn(&This) -> f64 = This::collision_probability;
    implements!(This: Clone + Debug + Send + Sync);
};
const _: fn() = || { { fn f<'a>(_: Progress<'a>) { same!(Progress<'a>, &'a (dyn std::ops::Fn(u32, u64, u64) + Sync)); } } };
const _: fn() = || {
    type This = Trail;
    literal!(This = This { depth: u32, steps: Vec<String>, choices: Vec<usize> });
    implements!(This: Clone + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { type This = bellwether_model::engine::Unjudged; literal!(This = This {  }); { fn f<M: Model>(a: This) -> impl Ask<M> { a } } implements!(This: Clone + Copy + Debug + Send + Sync); };
const _: fn() = || { { fn f<M>(a0: &M, a1: &bellwether_model::engine::Options, a2: Option<Progress<'_>>) -> bellwether_model::engine::Outcome where M: Explore + Sync { bellwether_model::engine::explore::<M>(a0, a1, a2) } } };
const _: fn() = || { use bellwether_model::groups as _; };
const _: fn() = || {
    type This = bellwether_model::groups::Action;
    same!(This, bellwether_model::groups::action::Action);
    units!(This: CompleteJoin, Replicate, Load, Retain);
    literal!(This = This::Enter { member: MemberId });
    literal!(This = This::Join { member: MemberId });
    literal!(This = This::Sync { member: MemberId, target: Option<Target> });
    literal!(This = This::Heartbeat { member: MemberId, target: Option<Target> });
    literal!(This = This::Receive { member: MemberId });
    literal!(This = This::Reconcile { member: MemberId });
    literal!(This = This::Leave { member: MemberId });
    literal!(This = This::Crash { member: MemberId });
    literal!(This = This::Expire { member: MemberId });
    literal!(This = This::Resume { member: MemberId, partition: u8 });
    literal!(This = This::Process { member: MemberId, partition: u8 });
    literal!(This = This::Commit { member: MemberId, partition: u8 });
    literal!(This = This::Delay { member: MemberId, call: bellwether_model::groups::Call });
    literal!(This = This::Arrive { member: MemberId, target: Option<Target> });
    literal!(This = This::Lose { member: MemberId });
    literal!(This = This::Failover { keep: u8 });
    let _: [&str; 20] = This::NAMES;
    let _: fn(&This) -> usize = This::kind;
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::groups::Batch;
    same!(This, bellwether_model::groups::state::Batch);
    literal!(This = This { group: Group, assigns: bool }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::groups::Bound;
    same!(This, bellwether_model::groups::bounds::Bound);
    literal!(This = This { consumer: bool, members: u32, instances: u32, partitions: u32, records: u32, commit_first: bool, orderly: bool, uncommitted: u32, joins: u32, leaves: u32, crashes: u32, expiries: u32, timeouts: u32, failovers: u32, lost: u32, late: u32, retention: u32 });
    let _: &[&str] = This::KEYS;
    let _: fn(&This) -> BTreeMap<&'static str, Value> = This::values;
    let _: fn(&mut This, &str, &str) -> Result<(), String> = This::set;
    let _: fn(&This) -> Config = This::config;
    let _: fn(&This) -> Result<(), String> = This::check;
    let _: fn(&This) -> Vec<Invariant> = This::properties;
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::groups::Call;
    same!(This, bellwether_model::groups::action::Call);
    exhaustive!(This = This: Heartbeat | Sync | Commit);
    units!(This: Heartbeat, Sync);
    let _: fn(u8) -> This = This::Commit;
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Client;
    same!(This, bellwether_model::groups::state::Client);
    literal!(This = This { stage: bellwether_model::groups::Stage, epoch: u8, owned: Set, given: Set, list: Set, resumed: Set, cleared: Set, positions: [u8; 2], reply: bellwether_model::groups::Reply, late: bellwether_model::groups::Letter }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::groups::Committed;
    same!(This, bellwether_model::groups::state::Committed);
    literal!(This = This { offset: u8, by: u8, epoch: u8 }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Config;
    same!(This, bellwether_model::groups::action::Config);
    literal!(This = This { consumer: bool, members: u32, instances: u32, partitions: u32, records: u32, commit_first: bool, orderly: bool, uncommitted: u32, rules: bellwether_model::replication::Rules });
    let _: fn(&This, MemberId) -> bool = This::is_static;
    { fn f(a0: &This) -> impl Iterator<Item = MemberId> + use<> { This::ids(a0) } }
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Group;
    same!(This, bellwether_model::groups::state::Group);
    literal!(This = This { phase: bellwether_model::groups::Phase, initial: bool, epoch: u8, target_epoch: u8, target: [u8; 2], leader: u8, members: [Member; 3], partition_epoch: [u8; 2], offsets: [bellwether_model::groups::Committed; 2] }, ..);
    let _: fn(&This) -> Set = This::present;
    let _: fn(&This, MemberId) -> Set = This::target_of;
    let _: fn(&This, MemberId) -> &Member = This::member;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::groups::Groups;
    literal!(This = This { bound: bellwether_model::groups::Bound, config: Config });
    let _: fn(bellwether_model::groups::Bound) -> This = This::new;
    let _: fn(bellwether_model::groups::Bound, Rule) -> This = This::mutant;
    implements!(This: Model<State = bellwether_model::groups::State, Action = bellwether_model::groups::Action> + Clone + Debug + Explore + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::groups::Late;
    same!(This, bellwether_model::groups::state::Late);
    exhaustive!(This = This: Nothing | Heartbeat | Sync | Commit);
    units!(This: Nothing, Heartbeat, Sync, Commit);
    let _: fn(u8) -> This = This::from_code;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::groups::Letter;
    same!(This, bellwether_model::groups::state::Letter);
    literal!(This = This { kind: bellwether_model::groups::Late, epoch: u8, set: Set, offset: u8 }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || { use bellwether_model::groups::state::MEMBERS as _; let _: usize = bellwether_model::groups::MEMBERS; };
const _: fn() = || {
    type This = Member;
    same!(This, bellwether_model::groups::state::Member);
    literal!(This = This { present: bool, epoch: u8, previous: u8, status: bellwether_model::groups::Status, assigned: Set, revoking: Set, away: bool, joined: bool, synced: bool }, ..);
    let _: fn(&This) -> Set = This::holds;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || { use bellwether_model::groups::state::MemberId as _; same!(MemberId, u8); };
const _: fn() = || { let _: &str = bellwether_model::groups::NAME; };
const _: fn() = || { use bellwether_model::groups::state::PARTITIONS as _; let _: usize = bellwether_model::groups::PARTITIONS; };
const _: fn() = || {
    type This = bellwether_model::groups::Phase;
    same!(This, bellwether_model::groups::state::Phase);
    exhaustive!(This = This: Empty | Preparing | Completing | Stable);
    units!(This: Empty, Preparing, Completing, Stable);
    let _: fn(u8) -> This = This::from_code;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::groups::Reply;
    same!(This, bellwether_model::groups::state::Reply);
    literal!(This = This { said: bellwether_model::groups::Said, wait: u8, epoch: u8, set: Set }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::groups::Said;
    same!(This, bellwether_model::groups::state::Said);
    exhaustive!(This = This: Nothing | Heartbeat | Joined | Synced | Committed | Rejoin | Fenced);
    units!(This: Nothing, Heartbeat, Joined, Synced, Committed, Rejoin, Fenced);
    let _: fn(u8) -> This = This::from_code;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    type This = Set;
    same!(This, bellwether_model::replication::BrokerSet);
    same!(This, bellwether_model::set::Set);
    same!(This, bellwether_model::groups::state::Set);
    same!(This, bellwether_model::replication::state::BrokerSet);
    literal!(This = This { 0: u8 });
    let _: fn(usize) -> This = This::all;
    let _: fn(u8) -> This = This::only;
    let _: fn(This, u8) -> bool = This::contains;
    let _: fn(This, u8) -> This = This::with;
    let _: fn(This, u8) -> This = This::without;
    let _: fn(This, This) -> This = This::union;
    let _: fn(This, This) -> This = This::both;
    let _: fn(This, This) -> This = This::minus;
    let _: fn(This) -> u32 = This::len;
    let _: fn(This) -> bool = This::is_empty;
    let _: fn(This, This) -> bool = This::includes;
    { fn f(a0: This) -> impl Iterator<Item = u8> + use<> { This::iter(a0) } }
    implements!(This: Clone + Copy + Debug + Default + std::fmt::Display + Eq + std::iter::FromIterator<u8> + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
    same!(This, bellwether_model::transactions::Set);
    same!(This, bellwether_model::transactions::state::Set);
};
const _: fn() = || {
    type This = bellwether_model::groups::Stage;
    same!(This, bellwether_model::groups::state::Stage);
    exhaustive!(This = This: Out | Joining | Syncing | In | Gone);
    units!(This: Out, Joining, Syncing, In, Gone);
    let _: fn(This) -> bool = This::wants;
    let _: fn(u8) -> This = This::from_code;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::groups::State;
    same!(This, bellwether_model::groups::state::State);
    literal!(This = This { loaded: bool, group: Group, committed: Group, pending: [bellwether_model::groups::Batch; 2], appended: u8, clients: [Client; 3], acked: [u8; 2], processed: [Set; 2], twice: bool, went_back: bool, stolen: bool, regressed: bool, used: bellwether_model::groups::Used }, ..);
    let _: fn(&This) -> &Group = This::last;
    let _: fn(&This, MemberId) -> &Client = This::client;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::groups::Status;
    same!(This, bellwether_model::groups::state::Status);
    exhaustive!(This = This: Stable | Unrevoked | Unreleased);
    units!(This: Stable, Unrevoked, Unreleased);
    let _: fn(u8) -> This = This::from_code;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || { use bellwether_model::groups::action::Target as _; same!(Target, [u8; 2]); };
const _: fn() = || {
    type This = bellwether_model::groups::Used;
    same!(This, bellwether_model::groups::state::Used);
    literal!(This = This { joins: u8, leaves: u8, crashes: u8, expiries: u8, timeouts: u8, failovers: u8, lost: u8, late: u8, retention: u8 }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || { use bellwether_model::groups::action as _; };
const _: fn() = || { use bellwether_model::groups::bounds as _; };
const _: fn() = || { let _: bellwether_model::groups::Bound = bellwether_model::groups::bounds::NOTHING; };
const _: fn() = || { use bellwether_model::groups::describe as _; };
const _: fn() = || { let _: fn(&bellwether_model::groups::State, &bellwether_model::groups::Action, &bellwether_model::groups::State, &Config) -> String = bellwether_model::groups::describe::describe; };
const _: fn() = || { use bellwether_model::groups::mutants as _; };
const _: fn() = || { same!(bellwether_model::groups::mutants::Mutant, bellwether_model::rules::Mutant<bellwether_model::groups::Bound>); };
const _: fn() = || { let _: fn(Rule) -> Option<bellwether_model::groups::mutants::Mutant> = bellwether_model::groups::mutants::mutant; };
const _: fn() = || { use bellwether_model::groups::properties as _; };
const _: fn() = || { let _: u8 = bellwether_model::groups::properties::MOST_EPOCHS; };
const _: fn() = || { let _: fn(Invariant, &bellwether_model::groups::State, &Config) -> bool = bellwether_model::groups::properties::holds; };
const _: fn() = || { let _: fn(Invariant, &bellwether_model::groups::State, &Config) -> bool = bellwether_model::groups::properties::promised; };
const _: fn() = || { let _: fn(&bellwether_model::groups::State, &Config) -> bool = bellwether_model::groups::properties::settled; };
const _: fn() = || { use bellwether_model::groups::scopes as _; };
const _: fn() = || { let _: bellwether_model::groups::Bound = bellwether_model::groups::scopes::BASE; };
const _: fn() = || { let _: fn(Scope) -> Vec<bellwether_model::groups::Bound> = bellwether_model::groups::scopes::bounds; };
const _: fn() = || { use bellwether_model::groups::state as _; };
const _: fn() = || {
    use bellwether_model::groups::step as _;
    use bellwether_model::groups::step::step as _;
    let _: fn(&bellwether_model::groups::State, &bellwether_model::groups::Action, &Config) -> Option<bellwether_model::groups::State> = bellwether_model::groups::step;
};
const _: fn() = || { let _: fn(&Group, MemberId, u8, &Config) -> bool = bellwether_model::groups::step::accepts; };
const _: fn() = || { let _: fn(&bellwether_model::groups::State, &bellwether_model::groups::Action, &Config) -> Vec<Target> = bellwether_model::groups::step::choices; };
const _: fn() = || { let _: fn(&Group, MemberId, &Config) -> Option<MemberId> = bellwether_model::groups::step::holder; };
const _: fn() = || { let _: fn(&bellwether_model::groups::State, MemberId, &Config) -> bool = bellwether_model::groups::step::is_silent; };
const _: fn() = || { let _: fn(&bellwether_model::groups::State, MemberId, &Config) -> bool = bellwether_model::groups::step::is_zombie; };
const _: fn() = || { let _: fn(Set, &Config) -> Vec<Target> = bellwether_model::groups::step::targets; };
const _: fn() = || { use bellwether_model::guarantees as _; };
const _: fn() = || {
    type This = bellwether_model::guarantees::Election;
    exhaustive!(This = This: Clean | CleanElr | Unclean | UncleanElr);
    units!(This: Clean, CleanElr, Unclean, UncleanElr);
    let _: fn(This) -> &'static str = This::words;
    let _: [This; 4] = This::ALL;
    let _: fn(This) -> bool = This::is_unclean;
    let _: fn(This) -> bool = This::has_elr;
    implements!(This: Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = Exploration;
    literal!(This = This { bound: BTreeMap<&'static str, Value>, distinct: u64, depth: u32, exhausted: bool });
    implements!(This: Clone + Debug + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_model::guarantees::Explored;
    literal!(This = This { lose: Vec<Exploration>, reread: Vec<Exploration>, duplicate: Vec<Exploration>, reorder: Vec<Exploration>, reorder_in_flight_1: Vec<Exploration> });
    implements!(This: Clone + Debug + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_model::guarantees::Fault;
    exhaustive!(This = This: RebalanceCareless | Rebalance | Failover | Crash | Zombie | Late | Retention);
    units!(This: RebalanceCareless, Rebalance, Failover, Crash, Zombie, Late, Retention);
    let _: [This; 7] = This::ALL;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || { type This = Limits; literal!(This = This { threads: usize, max_memory: u64, max_time: Duration }); implements!(This: Clone + Copy + Debug + Send + Sync); };
const _: fn() = || { same!(bellwether_model::guarantees::Promise, Asked<Replication, Question>); };
const _: fn() = || {
    type This = Question;
    exhaustive!(This = This: Lose | Reread | Duplicate | Reorder | ReorderInFlight1);
    units!(This: Lose, Reread, Duplicate, Reorder, ReorderInFlight1);
    let _: [This; 5] = This::ALL;
    let _: fn(This) -> (&'static str, &'static str) = This::words;
    let _: fn(This) -> bool = This::is_about_resends;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Ask<Replication> + Send + Sync);
};
const _: fn() = || {
    type This = Reading;
    literal!(This = This { protocol: &'static str, commit: &'static str, fault: bellwether_model::guarantees::Fault });
    let _: fn() -> Vec<This> = This::all;
    let _: fn(&This) -> (bool, bool) = This::promised;
    let _: fn(&This) -> bellwether_model::groups::Bound = This::bound;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = ReadingRow;
    literal!(This = This { config: Reading, skipped: Option<&'static str>, twice: Option<&'static str>, witness: BTreeMap<&'static str, Witness>, explored: Exploration, distinct: u64, complete: bool });
    let _: fn(&This) -> bool = This::broken;
    implements!(This: Clone + Debug + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_model::guarantees::Report;
    field!(This, table: Table);
    field!(This, transactions: Vec<bellwether_model::guarantees::transactions::Row>);
    let _: fn(Table, Vec<bellwether_model::guarantees::transactions::Row>) -> This = This::new;
    let _: fn(&This) -> bool = This::complete;
    let _: fn(&This) -> bool = This::broken;
    let _: fn(&This) -> String = This::lines;
    let _: fn(&This) -> String = This::page;
    implements!(This: Clone + Debug + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_model::guarantees::Row;
    literal!(This = This { config: bellwether_model::guarantees::Setting, lose: Option<&'static str>, reread: Option<&'static str>, duplicate: Option<&'static str>, reorder: Option<&'static str>, reorder_in_flight_1: Option<&'static str>, witness: Option<bellwether_model::guarantees::Witnesses>, distinct: u64, complete: bool, explored: bellwether_model::guarantees::Explored });
    let _: fn(&This, Question) -> Option<&'static str> = This::word;
    let _: fn(&This, Question) -> &[Exploration] = This::explored;
    implements!(This: Clone + Debug + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_model::guarantees::Setting;
    literal!(This = This { acks: bellwether_model::replication::Acks, min_insync_replicas: u32, election: bellwether_model::guarantees::Election, lossy_crashes: u32, idempotence: bool });
    let _: fn() -> Vec<This> = This::all;
    let _: fn(&This, Question) -> bool = This::promised;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = Table;
    literal!(This = This { command: &'static str, ok: bool, rows: Vec<bellwether_model::guarantees::Row>, consumers: Vec<ReadingRow> });
    let _: fn(This, Vec<ReadingRow>) -> This = This::with_consumers;
    let _: fn(&This) -> bool = This::complete;
    let _: fn(&This) -> bool = This::broken;
    implements!(This: Clone + Debug + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = Witness;
    literal!(This = This { bound: BTreeMap<&'static str, Value>, depth: u32, steps: Vec<String> });
    let _: fn(&This) -> String = This::numbered;
    implements!(This: Clone + Debug + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_model::guarantees::Witnesses;
    literal!(This = This { lose: Option<Witness>, reread: Option<Witness>, duplicate: Option<Witness>, reorder: Option<Witness>, reorder_in_flight_1: Option<Witness> });
    let _: fn(&This, Question) -> Option<&Witness> = This::of;
    implements!(This: Clone + Debug + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || { let _: fn(&bellwether_model::guarantees::Setting, Question, &Limits) -> (Option<&'static str>, Option<Witness>, Vec<Exploration>) = bellwether_model::guarantees::answer_of; };
const _: fn() = || { let _: fn(&[bellwether_model::guarantees::Setting], &Limits, &dyn std::ops::Fn(usize, &bellwether_model::guarantees::Setting), Option<Progress<'_>>) -> Table = bellwether_model::guarantees::derive; };
const _: fn() = || { let _: fn(&[Reading], &Limits, Option<Progress<'_>>) -> Vec<ReadingRow> = bellwether_model::guarantees::derive_readings; };
const _: fn() = || { let _: fn(&Table) -> String = bellwether_model::guarantees::lines; };
const _: fn() = || { let _: fn(&Table) -> String = bellwether_model::guarantees::page; };
const _: fn() = || { use bellwether_model::guarantees::transactions as _; };
const _: fn() = || {
    type This = bellwether_model::guarantees::transactions::Fault;
    units!(This: Failover, Abort, Crash, Zombie, Timeout, Late, LateAndAbort, LateAndCrash);
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_model::guarantees::transactions::Isolation;
    exhaustive!(This = This: ReadCommitted | ReadUncommitted);
    units!(This: ReadCommitted, ReadUncommitted);
    let _: [This; 2] = This::ALL;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_model::guarantees::transactions::OffsetCommit;
    units!(This: InTransaction, Before, After);
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_model::guarantees::transactions::Row;
    field!(This, config: bellwether_model::guarantees::transactions::Setting);
    field!(This, lost: Option<&'static str>);
    field!(This, duplicated: Option<&'static str>);
    field!(This, torn: Option<&'static str>);
    field!(This, witness: BTreeMap<&'static str, Witness>);
    field!(This, explored: Exploration);
    field!(This, distinct: u64);
    field!(This, complete: bool);
    let _: fn(&This) -> bool = This::broken;
    implements!(This: Clone + Debug + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || {
    type This = bellwether_model::guarantees::transactions::Setting;
    field!(This, transaction_version: u8);
    field!(This, commit: bellwether_model::guarantees::transactions::OffsetCommit);
    field!(This, isolation: bellwether_model::guarantees::transactions::Isolation);
    field!(This, fault: bellwether_model::guarantees::transactions::Fault);
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Serialize + Sync);
};
const _: fn() = || { let _: fn(&Limits, Option<Progress<'_>>) -> Vec<bellwether_model::guarantees::transactions::Row> = bellwether_model::guarantees::transactions::derive; };
const _: fn() = || { let _: fn(&[bellwether_model::guarantees::transactions::Row]) -> String = bellwether_model::guarantees::transactions::lines; };
const _: fn() = || { let _: fn(&[bellwether_model::guarantees::transactions::Row]) -> String = bellwether_model::guarantees::transactions::section; };
const _: fn() = || { use bellwether_model::quorum as _; };
const _: fn() = || {
    type This = bellwether_model::quorum::Action;
    same!(This, bellwether_model::quorum::action::Action);
    units!(This: Wait, Calm);
    literal!(This = This::Prospect { node: u8 });
    literal!(This = This::GiveUp { node: u8 });
    literal!(This = This::Vote { call: bellwether_model::quorum::Call });
    literal!(This = This::Announce { call: bellwether_model::quorum::Call });
    literal!(This = This::Fetch { call: bellwether_model::quorum::Call, withheld: u8 });
    literal!(This = This::Arrive { nth: u8 });
    literal!(This = This::Flush { node: u8 });
    literal!(This = This::Activate { node: u8 });
    literal!(This = This::Decide { node: u8 });
    literal!(This = This::Change { node: u8, voter: u8 });
    literal!(This = This::Snapshot { node: u8, offset: u8 });
    literal!(This = This::Resign { node: u8 });
    literal!(This = This::Retire { node: u8 });
    literal!(This = This::Crash { node: u8, lost: u8 });
    literal!(This = This::Wipe { node: u8 });
    literal!(This = This::Stop { node: u8 });
    literal!(This = This::Cut { from: u8, to: u8 });
    let _: [&str; 18] = This::NAMES;
    let _: fn(&This) -> usize = This::kind;
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::quorum::Bound;
    same!(This, bellwether_model::quorum::bounds::Bound);
    literal!(This = This { voters: u32, observers: u32, static_voters: bool, pre_vote: bool, fetches: bool, elections: u32, records: u32, changes: u32, snapshots: u32, resigns: u32, crashes: u32, wipe: bool, lost: u32, late: u32, stops: u32, cuts: u32 });
    let _: &[&str] = This::KEYS;
    let _: fn(&This) -> BTreeMap<&'static str, Value> = This::values;
    let _: fn(&mut This, &str, &str) -> Result<(), String> = This::set;
    let _: fn(&This) -> Result<(), String> = This::check;
    let _: fn(&This) -> Vec<Invariant> = This::properties;
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::quorum::Call;
    same!(This, bellwether_model::quorum::action::Call);
    literal!(This = This { from: u8, to: u8, delivery: bellwether_model::quorum::Delivery });
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::quorum::Delivery;
    same!(This, bellwether_model::quorum::action::Delivery);
    exhaustive!(This = This: Answered | Unanswered | LateRequest | LateAnswer | Interrupted);
    units!(This: Answered, Unanswered, LateRequest, LateAnswer, Interrupted);
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || { let _: &str = bellwether_model::quorum::NAME; };
const _: fn() = || {
    type This = bellwether_model::quorum::Quorum;
    literal!(This = This { bound: bellwether_model::quorum::Bound, rules: bellwether_model::replication::Rules });
    let _: fn(bellwether_model::quorum::Bound) -> This = This::new;
    let _: fn(bellwether_model::quorum::Bound, Rule) -> This = This::mutant;
    let _: fn(&This) -> std::ops::Range<u8> = This::nodes;
    implements!(This: Model<State = bellwether_model::quorum::State, Action = bellwether_model::quorum::Action> + Clone + Debug + Explore + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::quorum::State;
    same!(This, bellwether_model::quorum::state::State);
    literal!(This = This { nodes: [bellwether_model::quorum::state::Node; 5], late: [Option<bellwether_model::quorum::state::Message>; 2], history: bellwether_model::quorum::state::History, used: bellwether_model::quorum::state::Used, calm: bool }, ..);
    let _: fn(&This, u8) -> &bellwether_model::quorum::state::Node = This::node;
    let _: fn(&This, u8, u8) -> bool = This::reaches;
    let _: fn(&This, u8, u8) -> bool = This::talk;
    let _: fn(&This) -> bool = This::is_wiped;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || { use bellwether_model::quorum::action as _; };
const _: fn() = || { use bellwether_model::quorum::bounds as _; };
const _: fn() = || { let _: bellwether_model::quorum::Bound = bellwether_model::quorum::bounds::NOTHING; };
const _: fn() = || { use bellwether_model::quorum::guards as _; };
const _: fn() = || {
    type This = bellwether_model::quorum::guards::Support;
    literal!(This = This { voters: usize, followers: usize, leader_votes: bool });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};

//! Released items of `bellwether_model`. Written by `generate.py`.

use bellwether_model::groups::{Set};
use bellwether_model::quorum::{Quorum};
use bellwether_model::quorum::log::{Voters};
use bellwether_model::quorum::standing::{Standing};
use bellwether_model::replication::{Acks, Alter, Answer, Batch, Broker, BrokerId, Config, Consumer, Epoch, Flight, MetaEntry, Offset, PackedLog, Phase, Refusal, Rules, Sent, Start};
use bellwether_trace::{ErrorCode, Invariant, LogEnd, QuorumRole, Rule};
use smallvec::{SmallVec};
use std::fmt::{Debug};
use std::hash::{Hash};

const _: fn() = || { same!(bellwether_model::quorum::guards::Verdict, Result<(), Rule>); };
const _: fn() = || { let _: fn(i64, i64, i64) -> i64 = bellwether_model::quorum::guards::follower_high_watermark; };
const _: fn() = || { let _: fn(usize, usize) -> bool = bellwether_model::quorum::guards::is_majority; };
const _: fn() = || { let _: fn(Rules, LogEnd, LogEnd) -> bellwether_model::quorum::guards::Verdict = bellwether_model::quorum::guards::is_prefix; };
const _: fn() = || { let _: fn(Rules, bellwether_trace::ReplicaKey, bellwether_trace::ReplicaKey) -> bool = bellwether_model::quorum::guards::is_voter; };
const _: fn() = || { let _: fn(Rules, i64, i64, i64) -> bellwether_model::quorum::guards::Verdict = bellwether_model::quorum::guards::may_activate; };
const _: fn() = || { let _: fn(Rules, i64, i64, i64) -> bellwether_model::quorum::guards::Verdict = bellwether_model::quorum::guards::may_change_voters; };
const _: fn() = || { let _: fn(Rules, i64, i64, i64, bellwether_model::quorum::guards::Support) -> bellwether_model::quorum::guards::Verdict = bellwether_model::quorum::guards::may_commit; };
const _: fn() = || { let _: fn(Rules, bool, i64, i64) -> bellwether_model::quorum::guards::Verdict = bellwether_model::quorum::guards::may_fetch; };
const _: fn() = || { let _: fn(Rules, bellwether_model::quorum::guards::Support) -> bellwether_model::quorum::guards::Verdict = bellwether_model::quorum::guards::may_keep_leading; };
const _: fn() = || { let _: fn(Rules, usize, usize) -> bellwether_model::quorum::guards::Verdict = bellwether_model::quorum::guards::may_lead; };
const _: fn() = || { let _: fn(Rules, bool, bool) -> bool = bellwether_model::quorum::guards::may_prospect; };
const _: fn() = || { let _: fn(Rules, i64, i64) -> bellwether_model::quorum::guards::Verdict = bellwether_model::quorum::guards::may_send; };
const _: fn() = || { let _: fn(Rules, bool) -> bellwether_model::quorum::guards::Verdict = bellwether_model::quorum::guards::may_send_vote; };
const _: fn() = || { let _: fn(Rules, i64, i64) -> bellwether_model::quorum::guards::Verdict = bellwether_model::quorum::guards::may_snapshot; };
const _: fn() = || { let _: fn(Rules, usize, usize) -> bellwether_model::quorum::guards::Verdict = bellwether_model::quorum::guards::may_stand; };
const _: fn() = || { let _: fn(Rules, i64, i64) -> bellwether_model::quorum::guards::Verdict = bellwether_model::quorum::guards::may_truncate; };
const _: fn() = || { let _: fn(Rules, Rule, bool) -> bellwether_model::quorum::guards::Verdict = bellwether_model::quorum::guards::require; };
const _: fn() = || { let _: fn(LogEnd, LogEnd) -> i64 = bellwether_model::quorum::guards::truncation; };
const _: fn() = || { use bellwether_model::quorum::log as _; };
const _: fn() = || {
    type This = bellwether_model::quorum::log::Entry;
    exhaustive!(This = This: Start | Decision | Voters);
    units!(This: Start, Decision);
    let _: fn(Voters) -> This = This::Voters;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::quorum::log::Log;
    let _: fn(This, u8) -> This = This::prefix;
    let _: fn(&This, i32) -> LogEnd = This::epoch_end;
    let _: fn(&This) -> LogEnd = This::log_end;
    { fn f(a0: &This) -> impl Iterator<Item = (u8, Voters)> { This::changes(a0) } }
    let _: fn(&This, &This) -> u8 = This::common;
    let _: fn(&This, &This) -> bool = This::matches;
    implements!(This: Clone + Copy + Debug + Default + std::fmt::Display + Eq + Hash + PartialEq + std::ops::Deref<Target = [bellwether_model::quorum::log::Record]> + Send + Sync);
};
const _: fn() = || { let _: usize = bellwether_model::quorum::log::RECORDS; };
const _: fn() = || {
    type This = bellwether_model::quorum::log::Record;
    literal!(This = This { epoch: u8, entry: bellwether_model::quorum::log::Entry }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Voters;
    literal!(This = This { nodes: Set, new_disk: bool }, ..);
    let _: fn(This) -> usize = This::count;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || { use bellwether_model::quorum::mutants as _; };
const _: fn() = || { same!(bellwether_model::quorum::mutants::Mutant, bellwether_model::rules::Mutant<bellwether_model::quorum::Bound>); };
const _: fn() = || { let _: fn(Rule) -> Option<bellwether_model::quorum::mutants::Mutant> = bellwether_model::quorum::mutants::mutant; };
const _: fn() = || { use bellwether_model::quorum::properties as _; };
const _: fn() = || { let _: fn(Invariant, &bellwether_model::quorum::State, &Quorum) -> bool = bellwether_model::quorum::properties::holds; };
const _: fn() = || { let _: fn(Invariant, &bellwether_model::quorum::State, &Quorum) -> bool = bellwether_model::quorum::properties::promised; };
const _: fn() = || { use bellwether_model::quorum::scopes as _; };
const _: fn() = || { let _: bellwether_model::quorum::Bound = bellwether_model::quorum::scopes::BASE; };
const _: fn() = || { let _: bellwether_model::quorum::Bound = bellwether_model::quorum::scopes::DIRECT; };
const _: fn() = || { let _: fn(bellwether_model::bound::Scope) -> Vec<bellwether_model::quorum::Bound> = bellwether_model::quorum::scopes::bounds; };
const _: fn() = || { use bellwether_model::quorum::standing as _; };
const _: fn() = || {
    { fn f<N, K>(_: Standing<N, K>) { literal!(Standing<N, K> = Standing { epoch: i32, leader: Option<N>, voted: Option<K>, role: QuorumRole }, ..); } }
    let _: fn(bellwether_trace::Election, QuorumRole) -> Standing = <Standing>::new;
    let _: fn(Standing) -> bellwether_trace::Election = <Standing>::election;
    { fn f<N: Copy + Eq, K: Copy + Eq>(a0: Standing<N, K>, a1: Rules, a2: N, a3: LogEnd) -> Standing<N, K> { <Standing<N, K>>::restart(a0, a1, a2, a3) } }
    { fn f<N: Copy + Eq, K: Copy + Eq>(a0: Standing<N, K>, a1: i32, a2: Option<N>) -> Option<Standing<N, K>> { <Standing<N, K>>::learn(a0, a1, a2) } }
    { fn f<N: Copy + Eq, K: Copy + Eq>(a0: Standing<N, K>) -> Option<Standing<N, K>> { <Standing<N, K>>::prospect(a0) } }
    { fn f<N: Copy + Eq, K: Copy + Eq>(a0: Standing<N, K>) -> Option<Standing<N, K>> { <Standing<N, K>>::give_up(a0) } }
    { fn f<N: Copy + Eq, K: Copy + Eq>(a0: Standing<N, K>, a1: Rules, a2: bool, a3: LogEnd, a4: LogEnd) -> bellwether_model::quorum::guards::Verdict { <Standing<N, K>>::pre_vote(a0, a1, a2, a3, a4) } }
    { fn f<N: Copy + Eq, K: Copy + Eq>(a0: Standing<N, K>, a1: Rules, a2: K, a3: LogEnd, a4: LogEnd) -> Result<Standing<N, K>, Rule> { <Standing<N, K>>::vote(a0, a1, a2, a3, a4) } }
    { fn f<N: Copy + Eq, K: Copy + Eq>(a0: Standing<N, K>, a1: K) -> Option<Standing<N, K>> { <Standing<N, K>>::stand(a0, a1) } }
    { fn f<N: Copy + Eq, K: Copy + Eq>(a0: Standing<N, K>, a1: N) -> Option<Standing<N, K>> { <Standing<N, K>>::lead(a0, a1) } }
    { fn f<N: Copy + Eq, K: Copy + Eq>(a0: Standing<N, K>) -> Option<Standing<N, K>> { <Standing<N, K>>::resign(a0) } }
    { fn f<N: Copy + Eq, K: Copy + Eq>(a0: Standing<N, K>) -> Option<Standing<N, K>> { <Standing<N, K>>::retire(a0) } }
    { fn f<N: Copy + Eq, K: Copy + Eq>(a0: Standing<N, K>, a1: Rules, a2: i32, a3: bool) -> bellwether_model::quorum::guards::Verdict { <Standing<N, K>>::counts_vote(a0, a1, a2, a3) } }
    { fn f<N: Copy + Eq, K: Copy + Eq>(a0: Standing<N, K>, a1: Rules, a2: i32) -> bellwether_model::quorum::guards::Verdict { <Standing<N, K>>::serves_fetch(a0, a1, a2) } }
    { fn f<N: Copy + Eq, K: Copy + Eq>(a0: Standing<N, K>, a1: Rules, a2: i32) -> bellwether_model::quorum::guards::Verdict { <Standing<N, K>>::takes_answer(a0, a1, a2) } }
    { fn f<N, K>(a: Standing<N, K>) -> impl Send where N: Send, K: Send { a } }
    { fn f<N, K>(a: Standing<N, K>) -> impl Sync where N: Sync, K: Sync { a } }
    { fn f<N: Clone, K: Clone>(a: Standing<N, K>) -> impl Clone { a } }
    { fn f<N: Copy, K: Copy>(a: Standing<N, K>) -> impl Copy { a } }
    { fn f<N: PartialEq, K: PartialEq>(a: Standing<N, K>) -> impl PartialEq { a } }
    { fn f<N: Eq, K: Eq>(a: Standing<N, K>) -> impl Eq { a } }
    { fn f<N: Hash, K: Hash>(a: Standing<N, K>) -> impl Hash { a } }
    { fn f<N: Debug, K: Debug>(a: Standing<N, K>) -> impl Debug { a } }
    { fn f<N, K>(a: Standing<N, K>) -> impl Default { a } }
};
const _: fn() = || { use bellwether_model::quorum::state as _; };
const _: fn() = || {
    type This = bellwether_model::quorum::state::Body;
    exhaustive!(This = This: PreVote | Vote | Announce | Fetch | Plain | PreVoted | Voted | Records | Diverging | Snapshot);
    units!(This: PreVote, Vote, Announce, Fetch, Plain, PreVoted, Voted, Records, Diverging, Snapshot);
    let _: fn(u8) -> This = This::from_code;
    let _: fn(This) -> bool = This::is_request;
    let _: fn(This) -> bool = This::is_fetched;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || { let _: u8 = bellwether_model::quorum::state::GONE; };
const _: fn() = || {
    type This = bellwether_model::quorum::state::History;
    literal!(This = This { committed: bellwether_model::quorum::log::Log, committed_in: [u8; 12], committed_by: Voters, led: u16, writer: u8, incidents: Set }, ..);
    let _: fn(&This, bellwether_model::quorum::state::Incident) -> bool = This::has;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::quorum::state::Incident;
    exhaustive!(This = This: SecondLeader | SecondVote | Rewritten | StaleWrite | Disturbed | Installed);
    units!(This: SecondLeader, SecondVote, Rewritten, StaleWrite, Disturbed, Installed);
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { let _: i32 = bellwether_model::quorum::state::LAST_EPOCH; };
const _: fn() = || { let _: usize = bellwether_model::quorum::state::LATE; };
const _: fn() = || {
    type This = bellwether_model::quorum::state::Message;
    literal!(This = This { body: bellwether_model::quorum::state::Body, from: u8, to: u8, epoch: i32, leader: Option<u8>, end: LogEnd, new_disk: bool, log: bellwether_model::quorum::log::Log, high_watermark: u8 }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || { let _: usize = bellwether_model::quorum::state::NODES; };
const _: fn() = || {
    type This = bellwether_model::quorum::state::Node;
    literal!(This = This { standing: Standing<u8, u8>, log: bellwether_model::quorum::log::Log, flushed: u8, high_watermark: u8, snapshot: u8, fetched: bool, votes: Set, matched: [u8; 5], replayed: Option<u8>, new_disk: bool, stopped: bool, cut: Set, ballot: Option<(u8, u8)> }, ..);
    let _: fn(&This, QuorumRole) -> bool = This::is;
    let _: fn(&This) -> u8 = This::epoch;
    let _: fn(&This) -> i64 = This::epoch_start;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::quorum::state::Used;
    literal!(This = This { elections: u8, records: u8, changes: u8, snapshots: u8, resigns: u8, crashes: u8, lost: u8, late: u8 }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    use bellwether_model::quorum::step as _;
    use bellwether_model::quorum::step::step as _;
    let _: fn(&bellwether_model::quorum::State, &bellwether_model::quorum::Action, &Quorum) -> Option<bellwether_model::quorum::State> = bellwether_model::quorum::step;
};
const _: fn() = || { use bellwether_model::replication as _; };
const _: fn() = || {
    type This = Acks;
    same!(This, bellwether_model::replication::action::Acks);
    exhaustive!(This = This: None | One | All);
    units!(This: None, One, All);
    let _: fn(i16) -> Option<This> = This::from_code;
    let _: fn(This) -> &'static str = This::name;
    implements!(This: Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::replication::Action;
    same!(This, bellwether_model::replication::action::Action);
    literal!(This = This::Register { broker: BrokerId, leader: Option<BrokerId>, clean: bool });
    literal!(This = This::Fence { broker: BrokerId, leader: Option<BrokerId> });
    literal!(This = This::Unfence { broker: BrokerId });
    literal!(This = This::Elect { leader: BrokerId, unclean: bool });
    literal!(This = This::ShutDown { broker: BrokerId, leader: Option<BrokerId> });
    literal!(This = This::Reassign { target: Option<Set>, leader: Option<BrokerId> });
    literal!(This = This::Configure { min_isr: u32, unclean: bool });
    literal!(This = This::AlterPartition { broker: BrokerId, leader: Option<BrokerId> });
    literal!(This = This::Crash { broker: BrokerId, keep: Offset, high_watermark: Offset });
    literal!(This = This::Stop { broker: BrokerId, high_watermark: Offset });
    literal!(This = This::Restart { broker: BrokerId });
    literal!(This = This::Apply { broker: BrokerId, index: u32 });
    literal!(This = This::Produce { broker: BrokerId, acks: Acks, batch: Batch });
    literal!(This = This::OutOfOrder { broker: BrokerId, batch: Batch });
    literal!(This = This::Reject { broker: BrokerId });
    literal!(This = This::Duplicate { broker: BrokerId, batch: Option<Batch>, end: Offset });
    literal!(This = This::Ack { broker: BrokerId, end: Offset, error: ErrorCode });
    literal!(This = This::HighWatermark { broker: BrokerId, to: Offset });
    literal!(This = This::Read { broker: BrokerId, end: Offset });
    literal!(This = This::Delete { broker: BrokerId, end: Offset });
    literal!(This = This::Validate { broker: BrokerId });
    literal!(This = This::Fetch { follower: BrokerId, leader: BrokerId });
    literal!(This = This::Receive { follower: BrokerId, leader: BrokerId, nth: u8 });
    literal!(This = This::Respond { follower: BrokerId, leader: BrokerId, nth: u8, end: Offset });
    literal!(This = This::Fetched { follower: BrokerId, leader: BrokerId, nth: u8 });
    literal!(This = This::ProposeIsr { broker: BrokerId, isr: Set });
    literal!(This = This::LearnIsr { broker: BrokerId });
    let _: [&str; 27] = This::NAMES;
    let _: [&str; 2] = This::UNTRACED;
    let _: fn(&This) -> usize = This::kind;
    let _: fn(&This) -> &'static str = This::name;
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
    literal!(This = This::AlterAgain { broker: BrokerId, nth: u8, leader: Option<BrokerId> });
};
const _: fn() = || {
    type This = Alter;
    same!(This, bellwether_model::replication::state::Alter);
    literal!(This = This { isr: Set, incarnations: [u16; 8], leader_epoch: Epoch, partition_epoch: u32, incarnation: u16, status: bellwether_model::replication::AlterStatus });
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::replication::AlterStatus;
    same!(This, bellwether_model::replication::state::AlterStatus);
    exhaustive!(This = This: Sent | Decided);
    units!(This: Sent);
    literal!(This = This::Decided { error: ErrorCode, partition_epoch: u32 });
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    use bellwether_model::replication::state::Answer as _;
    { fn f<L>(_: Answer<L>) { exhaustive!(Answer<L> = Answer: Error | Diverging | Records); } }
    { fn f<L>(_: Answer<L>) { let _: fn(ErrorCode) -> Answer<L> = Answer::Error; } }
    { fn f<L>(_: Answer<L>) { literal!(Answer<L> = Answer::Diverging { epoch: Epoch, end: Offset }); } }
    { fn f<L>(_: Answer<L>) { literal!(Answer<L> = Answer::Records { records: L, high_watermark: Offset }); } }
    { fn f<L>(a: Answer<L>) -> impl Send where L: Send { a } }
    { fn f<L>(a: Answer<L>) -> impl Sync where L: Sync { a } }
    { fn f<L: Clone>(a: Answer<L>) -> impl Clone { a } }
    { fn f<L: PartialEq>(a: Answer<L>) -> impl PartialEq { a } }
    { fn f<L: Eq>(a: Answer<L>) -> impl Eq { a } }
    { fn f<L: Hash>(a: Answer<L>) -> impl Hash { a } }
    { fn f<L: Debug>(a: Answer<L>) -> impl Debug { a } }
};
const _: fn() = || {
    type This = Batch;
    same!(This, bellwether_model::replication::producers::Batch);
    literal!(This = This { producer: u8, first: u32, count: u32 });
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::replication::Bound;
    same!(This, bellwether_model::replication::bounds::Bound);
    literal!(This = This { brokers: u32, records: u32, batch: u32, acks0: bool, acks1: bool, acks_all: bool, reads: bool, min_isr: u32, unclean: bool, elr: bool, crashes: u32, lossy: u32, stops: u32, fences: u32, shrinks: u32, elections: u32, retries: u32, spares: u32, shutdowns: u32, reassigns: u32, configures: u32, forced: bool, producers: u32, idempotent: bool, in_flight: u32, resends: u32, flights: u32, loss: bool, consumers: u32, follower_reads: bool, stale: u32, beats: u32, orphans: u32, copies: u32, late_reads: bool, deletes: bool });
    let _: &[&str] = This::KEYS;
    let _: fn(&This) -> std::collections::BTreeMap<&'static str, bellwether_model::bound::Value> = This::values;
    let _: fn(&mut This, &str, &str) -> Result<(), String> = This::set;
    { fn f(a0: &This) -> impl Iterator<Item = Acks> + use<> { This::acks(a0) } }
    let _: fn(&This) -> Config = This::config;
    let _: fn(&This) -> Result<(), String> = This::check;
    let _: fn(&This) -> Vec<Invariant> = This::properties;
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    use bellwether_model::replication::state::Broker as _;
    { fn f<L>(_: Broker<L>) { literal!(Broker<L> = Broker { alive: bool, lossy: bool, clean: bool, incarnation: u16, applied: Option<u32>, log: L, high_watermark: Offset, isr: Set, partition_epoch: u32, pending: Option<Set>, alter: Option<Alter>, copies: Vec<Alter>, beats_on: bool, epoch_start: Offset, remote: [Option<bellwether_model::replication::Remote>; 8], remembered: L, waiting: SmallVec<[Offset; 4]>, in_step: bool, fetches: SmallVec<[Flight<L>; 1]>, stale: Vec<Flight<L>> }); } }
    { fn f<L: bellwether_model::replication::Log>(a0: &Broker<L>, a1: BrokerId) -> Option<&Flight<L>> { <Broker<L>>::fetch_to(a0, a1) } }
    { fn f<L: bellwether_model::replication::Log>(a0: &Broker<L>, a1: BrokerId, a2: u8) -> Option<&Flight<L>> { <Broker<L>>::flight(a0, a1, a2) } }
    { fn f<L: bellwether_model::replication::Log>(a0: &Broker<L>) -> impl Iterator<Item = (u8, &Flight<L>)> { <Broker<L>>::flights(a0) } }
    { fn f<L: bellwether_model::replication::Log>(a0: &Broker<L>) -> Set { <Broker<L>>::maximal_isr(a0) } }
    { fn f<L>(a: Broker<L>) -> impl Send where L: Send { a } }
    { fn f<L>(a: Broker<L>) -> impl Sync where L: Sync { a } }
    { fn f<L: Clone>(a: Broker<L>) -> impl Clone { a } }
    { fn f<L: PartialEq>(a: Broker<L>) -> impl PartialEq { a } }
    { fn f<L: Eq>(a: Broker<L>) -> impl Eq { a } }
    { fn f<L: Hash>(a: Broker<L>) -> impl Hash { a } }
    { fn f<L: Debug>(a: Broker<L>) -> impl Debug { a } }
};
const _: fn() = || { use bellwether_model::replication::state::BrokerId as _; same!(BrokerId, u8); };
const _: fn() = || {
    type This = bellwether_model::replication::Budget;
    same!(This, bellwether_model::replication::action::Budget);
    literal!(This = This { records: u32, batch: u32, crashes: u32, lossy: u32, stops: u32, fences: u32, shrinks: u32, elections: u32, retries: u32, shutdowns: u32, reassigns: u32, configures: u32, resends: u32, stale: u32, beats: u32, orphans: u32, copies: u32 });
    let _: This = This::UNLIMITED;
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Config;
    same!(This, bellwether_model::replication::action::Config);
    literal!(This = This { elr: bool, one_flight: bool, numbered: bool, idempotent: bool, in_flight: u32, follower_reads: bool, late_reads: bool, answers_orphans: bool, refused_epochs: bool, noted: bellwether_model::replication::Noted, rules: Rules, budget: bellwether_model::replication::Budget });
    let _: fn() -> This = This::oracle;
    let _: fn(This, bool) -> This = This::with_elr;
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    use bellwether_model::replication::state::Consumer as _;
    { fn f<L>(_: Consumer<L>) { literal!(Consumer<L> = Consumer { log: L, epoch: Epoch }); } }
    { fn f<L>(a: Consumer<L>) -> impl Send where L: Send { a } }
    { fn f<L>(a: Consumer<L>) -> impl Sync where L: Sync { a } }
    { fn f<L: Clone>(a: Consumer<L>) -> impl Clone { a } }
    { fn f<L: PartialEq>(a: Consumer<L>) -> impl PartialEq { a } }
    { fn f<L: Eq>(a: Consumer<L>) -> impl Eq { a } }
    { fn f<L: Hash>(a: Consumer<L>) -> impl Hash { a } }
    { fn f<L: Debug>(a: Consumer<L>) -> impl Debug { a } }
};
const _: fn() = || {
    type This = bellwether_model::replication::Departure;
    same!(This, bellwether_model::replication::step::Departure);
    exhaustive!(This = This: Whole | Stopping | Unclean);
    units!(This: Whole, Stopping, Unclean);
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || { use bellwether_model::replication::log::Epoch as _; same!(Epoch, u32); };
const _: fn() = || {
    type This = bellwether_model::replication::EpochRuns;
    same!(This, bellwether_model::replication::log::EpochRuns);
    { fn f(a0: This, a1: impl std::iter::IntoIterator<Item = (Epoch, Offset)>) -> This { This::with_epochs(a0, a1) } }
    let _: fn(This, Offset) -> This = This::started_at;
    let _: fn(This, Offset) -> This = This::recovered_at;
    implements!(This: Clone + Debug + Default + Eq + Hash + bellwether_model::replication::Log + PartialEq + Send + Sync);
};
const _: fn() = || {
    use bellwether_model::replication::state::Flight as _;
    { fn f<L>(_: Flight<L>) { literal!(Flight<L> = Flight { leader: BrokerId, leader_epoch: Epoch, fetch_offset: Offset, last_fetched_epoch: Option<Epoch>, incarnation: u16, phase: Phase<L> }); } }
    { fn f<L>(a: Flight<L>) -> impl Send where L: Send { a } }
    { fn f<L>(a: Flight<L>) -> impl Sync where L: Sync { a } }
    { fn f<L: Clone>(a: Flight<L>) -> impl Clone { a } }
    { fn f<L: PartialEq>(a: Flight<L>) -> impl PartialEq { a } }
    { fn f<L: Eq>(a: Flight<L>) -> impl Eq { a } }
    { fn f<L: Hash>(a: Flight<L>) -> impl Hash { a } }
    { fn f<L: Debug>(a: Flight<L>) -> impl Debug { a } }
};
const _: fn() = || {
    use bellwether_model::replication::log::Log as _;
    { fn f<X: bellwether_model::replication::Log>(a0: &X) -> Offset { <X as bellwether_model::replication::Log>::end(a0) } }
    { fn f<X: bellwether_model::replication::Log>(a0: &X, a1: Offset) -> Option<bellwether_model::replication::Record> { <X as bellwether_model::replication::Log>::record(a0, a1) } }
    { fn f<X: bellwether_model::replication::Log>(a0: &X) -> Vec<(Epoch, Offset)> { <X as bellwether_model::replication::Log>::epochs(a0) } }
    { fn f<X: bellwether_model::replication::Log>(a0: &X) -> Option<Epoch> { <X as bellwether_model::replication::Log>::latest_epoch(a0) } }
    { fn f<X: bellwether_model::replication::Log>(a0: &X, a1: Epoch) -> Option<(Epoch, Offset)> { <X as bellwether_model::replication::Log>::end_for(a0, a1) } }
    { fn f<X: bellwether_model::replication::Log>(a0: &mut X, a1: Epoch) { <X as bellwether_model::replication::Log>::begin_epoch(a0, a1) } }
    { fn f<X: bellwether_model::replication::Log>(a0: &mut X, a1: Epoch, a2: u32, a3: u32) { <X as bellwether_model::replication::Log>::append(a0, a1, a2, a3) } }
    { fn f<X: bellwether_model::replication::Log>(a0: &mut X, a1: &X) { <X as bellwether_model::replication::Log>::extend(a0, a1) } }
    { fn f<X: bellwether_model::replication::Log>(a0: &mut X, a1: Offset) { <X as bellwether_model::replication::Log>::truncate(a0, a1) } }
    { fn f<X: bellwether_model::replication::Log>(a0: &X, a1: Offset, a2: Offset) -> X { <X as bellwether_model::replication::Log>::slice(a0, a1, a2) } }
    { fn f<X: bellwether_model::replication::Log>(a0: &X, a1: &X) -> Offset { <X as bellwether_model::replication::Log>::common_prefix(a0, a1) } }
    { fn f<X: bellwether_model::replication::Log>(a0: &X, a1: &X) -> Option<Offset> { <X as bellwether_model::replication::Log>::last_same_epoch(a0, a1) } }
    { struct Own<X>(X); impl<X: bellwether_model::replication::Log> bellwether_model::replication::Log for Own<X> where Self: Clone + Default + PartialEq + Eq + Hash + Debug { fn end(self: &Self) -> Offset { panic!() } fn record(self: &Self, _: Offset) -> Option<bellwether_model::replication::Record> { panic!() } fn epochs(self: &Self) -> Vec<(Epoch, Offset)> { panic!() } fn latest_epoch(self: &Self) -> Option<Epoch> { panic!() } fn end_for(self: &Self, _: Epoch) -> Option<(Epoch, Offset)> { panic!() } fn begin_epoch(self: &mut Self, _: Epoch) { panic!() } fn append(self: &mut Self, _: Epoch, _: u32, _: u32) { panic!() } fn extend(self: &mut Self, _: &Self) { panic!() } fn truncate(self: &mut Self, _: Offset) { panic!() } fn slice(self: &Self, _: Offset, _: Offset) -> Self { panic!() } fn common_prefix(self: &Self, _: &Self) -> Offset { panic!() } fn last_same_epoch(self: &Self, _: &Self) -> Option<Offset> { panic!() } } }
};
const _: fn() = || { use bellwether_model::replication::state::MAX_BROKERS as _; let _: usize = bellwether_model::replication::MAX_BROKERS; };
const _: fn() = || {
    type This = MetaEntry;
    same!(This, bellwether_model::replication::state::MetaEntry);
    literal!(This = This { leader: Option<BrokerId>, leader_epoch: Epoch, isr: Set, elr: Set, last_known_leader: Option<BrokerId>, partition_epoch: u32, replicas: Set, adding: Set, removing: Set, min_isr: u32, unclean: bool, fenced: Set, stopping: Set, incarnations: [u16; 8] });
    let _: fn(&This) -> u32 = This::min_isr;
    let _: fn(&This) -> Set = This::active;
    let _: fn(&This) -> bool = This::is_reassigning;
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::replication::Metadata;
    same!(This, bellwether_model::replication::state::Metadata);
    literal!(This = This { base: u32, entries: SmallVec<[MetaEntry; 4]> });
    let _: fn(&This) -> &MetaEntry = This::last;
    let _: fn(&This) -> u32 = This::last_index;
    let _: fn(&This, u32) -> Option<&MetaEntry> = This::get;
    implements!(This: Clone + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || { let _: &str = bellwether_model::replication::NAME; };
const _: fn() = || {
    type This = bellwether_model::replication::Noted;
    same!(This, bellwether_model::replication::action::Noted);
    exhaustive!(This = This: Acknowledged | Sent | Nothing);
    units!(This: Acknowledged, Sent, Nothing);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || { use bellwether_model::replication::log::Offset as _; same!(Offset, u32); };
const _: fn() = || { same!(bellwether_model::replication::Packed, bellwether_model::replication::State<PackedLog>); };
const _: fn() = || {
    type This = PackedLog;
    same!(This, bellwether_model::replication::log::PackedLog);
    let _: u32 = This::RECORDS;
    let _: u32 = This::EPOCHS;
    let _: fn(&This) -> (u64, u64, u8) = This::raw;
    let _: fn(u64, u64, u8) -> This = This::from_raw;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + bellwether_model::replication::Log + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    use bellwether_model::replication::state::Phase as _;
    { fn f<L>(_: Phase<L>) { exhaustive!(Phase<L> = Phase: Requested | Received | Answered); } }
    { fn f<L>(_: Phase<L>) { units!(Phase<L>: Requested, Received); } }
    { fn f<L>(_: Phase<L>) { let _: fn(Answer<L>) -> Phase<L> = Phase::Answered; } }
    { fn f<L>(a: Phase<L>) -> impl Send where L: Send { a } }
    { fn f<L>(a: Phase<L>) -> impl Sync where L: Sync { a } }
    { fn f<L: Clone>(a: Phase<L>) -> impl Clone { a } }
    { fn f<L: PartialEq>(a: Phase<L>) -> impl PartialEq { a } }
    { fn f<L: Eq>(a: Phase<L>) -> impl Eq { a } }
    { fn f<L: Hash>(a: Phase<L>) -> impl Hash { a } }
    { fn f<L: Debug>(a: Phase<L>) -> impl Debug { a } }
};
const _: fn() = || {
    type This = bellwether_model::replication::Record;
    same!(This, bellwether_model::replication::log::Record);
    literal!(This = This { id: u32, epoch: Epoch });
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Refusal;
    same!(This, bellwether_model::replication::action::Refusal);
    literal!(This = This { rule: Option<Rule>, why: &'static str });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::replication::Remote;
    same!(This, bellwether_model::replication::state::Remote);
    literal!(This = This { end: Offset, incarnation: u16 });
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::replication::Replication;
    literal!(This = This { bound: bellwether_model::replication::Bound, config: Config });
    let _: fn(bellwether_model::replication::Bound) -> This = This::new;
    let _: fn(bellwether_model::replication::Bound, Rule) -> This = This::mutant;
    implements!(This: stateright::Model<State = bellwether_model::replication::State<PackedLog>, Action = bellwether_model::replication::Action> + Clone + Debug + bellwether_model::engine::Explore + Send + Sync);
    implements!(bellwether_model::guarantees::Question: bellwether_model::engine::Ask<This>);
};
const _: fn() = || {
    type This = Rules;
    same!(This, bellwether_model::rules::Rules);
    same!(This, bellwether_model::groups::action::Rules);
    same!(This, bellwether_model::replication::action::Rules);
    let _: This = This::ALL;
    let _: fn(This, Rule) -> This = This::without;
    let _: fn(This, Rule) -> bool = This::holds;
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
    same!(This, bellwether_model::transactions::action::Rules);
};
const _: fn() = || {
    type This = Sent;
    same!(This, bellwether_model::replication::producers::Sent);
    literal!(This = This { joined: u8, second: u8 }, ..);
    let _: fn(This, u32) -> bool = This::ends_batch;
    let _: fn(This, u32) -> u8 = This::producer;
    let _: fn(This, u32) -> u32 = This::sequence;
    let _: fn(This, u32, Batch) -> This = This::with;
    let _: fn(This, u8, u32, u32) -> SmallVec<[Batch; 2]> = This::in_flight;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Start;
    same!(This, bellwether_model::replication::state::Start);
    literal!(This = This { alive: bool, incarnation: u16, clean: bool });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    use bellwether_model::replication::state::State as _;
    { fn f<L>(_: bellwether_model::replication::State<L>) { literal!(bellwether_model::replication::State<L> = bellwether_model::replication::State { metadata: bellwether_model::replication::Metadata, brokers: SmallVec<[Broker<L>; 3]>, seen: L, consumer: Option<Consumer<L>>, acked_all: L, acked_one: L, sent: Sent, used: bellwether_model::replication::Used }); } }
    { fn f<L: bellwether_model::replication::Log>(a0: MetaEntry, a1: &[Start]) -> bellwether_model::replication::State<L> { <bellwether_model::replication::State<L>>::created(a0, a1) } }
    { fn f<L: bellwether_model::replication::Log>(a0: &mut bellwether_model::replication::State<L>, a1: Start) { <bellwether_model::replication::State<L>>::join(a0, a1) } }
    { fn f<L: bellwether_model::replication::Log>(a0: usize, a1: usize, a2: u32, a3: bool) -> bellwether_model::replication::State<L> { <bellwether_model::replication::State<L>>::initial(a0, a1, a2, a3) } }
    { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: &L, a2: Offset) -> bool { <bellwether_model::replication::State<L>>::ends_batch(a0, a1, a2) } }
    { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>) -> &MetaEntry { <bellwether_model::replication::State<L>>::controller(a0) } }
    { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: BrokerId) -> Option<&Broker<L>> { <bellwether_model::replication::State<L>>::broker(a0, a1) } }
    { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>) -> impl Iterator<Item = BrokerId> + use<L> { <bellwether_model::replication::State<L>>::ids(a0) } }
    { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: BrokerId) -> Option<&MetaEntry> { <bellwether_model::replication::State<L>>::view(a0, a1) } }
    { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: BrokerId) -> bool { <bellwether_model::replication::State<L>>::is_assigned(a0, a1) } }
    { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: BrokerId) -> bool { <bellwether_model::replication::State<L>>::leads(a0, a1) } }
    { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>) -> Option<BrokerId> { <bellwether_model::replication::State<L>>::current_leader(a0) } }
    { fn f<L: bellwether_model::replication::Log>(a0: &mut bellwether_model::replication::State<L>, a1: bool) { <bellwether_model::replication::State<L>>::trim(a0, a1) } }
    { fn f<L>(a: bellwether_model::replication::State<L>) -> impl Send where L: Send { a } }
    { fn f<L>(a: bellwether_model::replication::State<L>) -> impl Sync where L: Sync { a } }
    { fn f<L: Clone>(a: bellwether_model::replication::State<L>) -> impl Clone { a } }
    { fn f<L: PartialEq>(a: bellwether_model::replication::State<L>) -> impl PartialEq { a } }
    { fn f<L: Eq>(a: bellwether_model::replication::State<L>) -> impl Eq { a } }
    { fn f<L: Hash>(a: bellwether_model::replication::State<L>) -> impl Hash { a } }
    { fn f<L: Debug>(a: bellwether_model::replication::State<L>) -> impl Debug { a } }
};
const _: fn() = || {
    type This = bellwether_model::replication::Used;
    same!(This, bellwether_model::replication::state::Used);
    literal!(This = This { records: u32, crashes: u32, lossy: u32, stops: u32, fences: u32, shrinks: u32, elections: u32, retries: u32, shutdowns: u32, reassigns: u32, configures: u32, min_isr: u32, reverted: u32, resends: u32, misjudged: u32, stale: u32, beats: u32, orphans: u32, copies: u32, unclean: u32, standing: u32 }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::replication::Verdict;
    same!(This, bellwether_model::replication::producers::Verdict);
    exhaustive!(This = This: Append | Duplicate | OutOfOrder);
    units!(This: Append, OutOfOrder);
    literal!(This = This::Duplicate { end: Offset });
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || { use bellwether_model::replication::action as _; };
const _: fn() = || {
    use bellwether_model::replication::step::advance as _;
    { fn f<L: bellwether_model::replication::Log>(a0: &mut bellwether_model::replication::State<L>, a1: &bellwether_model::replication::Action, a2: &Config) -> Result<(), Refusal> { bellwether_model::replication::advance::<L>(a0, a1, a2) } }
};
const _: fn() = || {
    use bellwether_model::replication::step::alter_decision as _;
    { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: BrokerId, a2: &Config) -> Option<(ErrorCode, Option<Rule>)> { bellwether_model::replication::alter_decision::<L>(a0, a1, a2) } }
};
const _: fn() = || { use bellwether_model::replication::step::altered as _; let _: fn(&MetaEntry, Set, &Config) -> (MetaEntry, bool) = bellwether_model::replication::altered; };
const _: fn() = || { use bellwether_model::replication::bounds as _; };
const _: fn() = || { let _: usize = bellwether_model::replication::bounds::MAX_BROKERS; };
const _: fn() = || { let _: bellwether_model::replication::Bound = bellwether_model::replication::bounds::NOTHING; };
const _: fn() = || {
    use bellwether_model::replication::step::decision as _;
    let _: fn(&MetaEntry, BrokerId, &Alter, &Config) -> (ErrorCode, Option<Rule>) = bellwether_model::replication::decision;
};
const _: fn() = || {
    use bellwether_model::replication::step::departed as _;
    let _: fn(&MetaEntry, BrokerId, bellwether_model::replication::Departure, bool, &Config) -> (MetaEntry, bool) = bellwether_model::replication::departed;
};
const _: fn() = || { { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: &bellwether_model::replication::Action, a2: &bellwether_model::replication::State<L>, a3: &Config) -> String { bellwether_model::replication::describe::<L>(a0, a1, a2, a3) } } };
const _: fn() = || { use bellwether_model::replication::step::electable as _; let _: fn(&MetaEntry, &Config) -> (Set, bool) = bellwether_model::replication::electable; };
const _: fn() = || { let _: fn(ErrorCode) -> String = bellwether_model::replication::error_name; };
const _: fn() = || {
    use bellwether_model::replication::step::fetch_verdict as _;
    { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: BrokerId, a2: BrokerId, a3: u8, a4: &Config) -> Option<(bellwether_trace::FetchAnswer, Option<Rule>)> { bellwether_model::replication::fetch_verdict::<L>(a0, a1, a2, a3, a4) } }
};
const _: fn() = || {
    use bellwether_model::replication::step::fetched_outcome as _;
    { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: BrokerId, a2: BrokerId, a3: u8, a4: &Config) -> Option<(bellwether_trace::FetchEffect, Offset, Offset, Option<Rule>)> { bellwether_model::replication::fetched_outcome::<L>(a0, a1, a2, a3, a4) } }
};
const _: fn() = || {
    use bellwether_model::replication::step::high_watermark_limit as _;
    { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: BrokerId, a2: &Config) -> Offset { bellwether_model::replication::high_watermark_limit::<L>(a0, a1, a2) } }
};
const _: fn() = || {
    use bellwether_model::replication::properties::holds as _;
    { fn f<L: bellwether_model::replication::Log>(a0: Invariant, a1: &bellwether_model::replication::State<L>, a2: &Config) -> bool { bellwether_model::replication::holds::<L>(a0, a1, a2) } }
};
const _: fn() = || { use bellwether_model::replication::step::keeps_leader as _; let _: fn(&MetaEntry, &MetaEntry, &Config) -> bool = bellwether_model::replication::keeps_leader; };
const _: fn() = || { use bellwether_model::replication::log as _; };
const _: fn() = || { use bellwether_model::replication::mutants as _; };
const _: fn() = || { same!(bellwether_model::replication::mutants::Mutant, bellwether_model::rules::Mutant<bellwether_model::replication::Bound>); };
const _: fn() = || { let _: fn(Rule) -> Option<bellwether_model::replication::mutants::Mutant> = bellwether_model::replication::mutants::mutant; };
const _: fn() = || {
    use bellwether_model::replication::step::parked_answer as _;
    { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: BrokerId, a2: BrokerId, a3: u8, a4: Offset, a5: &Config) -> Result<Answer<L>, Refusal> { bellwether_model::replication::parked_answer::<L>(a0, a1, a2, a3, a4, a5) } }
};
const _: fn() = || { use bellwether_model::replication::producers as _; };
const _: fn() = || { let _: usize = bellwether_model::replication::producers::WINDOW; };
const _: fn() = || { { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: BrokerId, a2: Batch) -> bool { bellwether_model::replication::producers::has_batch::<L>(a0, a1, a2) } } };
const _: fn() = || { { fn f<L: bellwether_model::replication::Log>(a0: &L, a1: Sent) -> bool { bellwether_model::replication::producers::in_order::<L>(a0, a1) } } };
const _: fn() = || { { fn f<L: bellwether_model::replication::Log>(a0: &L) -> bool { bellwether_model::replication::producers::no_duplicate::<L>(a0) } } };
const _: fn() = || { { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: BrokerId, a2: Sent, a3: Batch, a4: &Config) -> bellwether_model::replication::Verdict { bellwether_model::replication::producers::verdict::<L>(a0, a1, a2, a3, a4) } } };
const _: fn() = || {
    use bellwether_model::replication::properties::promised as _;
    { fn f<L: bellwether_model::replication::Log>(a0: Invariant, a1: &bellwether_model::replication::State<L>, a2: &Config) -> bool { bellwether_model::replication::promised::<L>(a0, a1, a2) } }
};
const _: fn() = || { use bellwether_model::replication::properties as _; };
const _: fn() = || { { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>) -> bool { bellwether_model::replication::properties::settled::<L>(a0) } } };
const _: fn() = || {
    use bellwether_model::replication::step::reassigned as _;
    let _: fn(&MetaEntry, Option<Set>, &Config) -> Option<MetaEntry> = bellwether_model::replication::reassigned;
};
const _: fn() = || { use bellwether_model::replication::scopes as _; };
const _: fn() = || { let _: bellwether_model::replication::Bound = bellwether_model::replication::scopes::BASE; };
const _: fn() = || { let _: fn(bellwether_model::bound::Scope) -> Vec<bellwether_model::replication::Bound> = bellwether_model::replication::scopes::bounds; };
const _: fn() = || { use bellwether_model::replication::state as _; };
const _: fn() = || {
    use bellwether_model::replication::step as _;
    use bellwether_model::replication::step::step as _;
    { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: &bellwether_model::replication::Action, a2: &Config) -> Result<bellwether_model::replication::State<L>, Refusal> { bellwether_model::replication::step::<L>(a0, a1, a2) } }
};
const _: fn() = || { { fn f<L: bellwether_model::replication::Log>(a0: &Broker<L>, a1: &Config) -> Option<Epoch> { bellwether_model::replication::step::compared_epoch::<L>(a0, a1) } } };
const _: fn() = || { { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: BrokerId) -> u32 { bellwether_model::replication::step::min_isr::<L>(a0, a1) } } };
const _: fn() = || { { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: BrokerId, a2: BrokerId, a3: u8, a4: &Config) -> Option<(L, Offset)> { bellwether_model::replication::step::read_late::<L>(a0, a1, a2, a3, a4) } } };
const _: fn() = || { { fn f<L: bellwether_model::replication::Log>(a0: &Consumer<L>, a1: &L, a2: Rules) -> Option<Offset> { bellwether_model::replication::step::reset::<L>(a0, a1, a2) } } };
const _: fn() = || {
    use bellwether_model::replication::properties::violations as _;
    { fn f<L: bellwether_model::replication::Log>(a0: &bellwether_model::replication::State<L>, a1: &Config) -> Vec<Invariant> { bellwether_model::replication::violations::<L>(a0, a1) } }
};
const _: fn() = || { use bellwether_model::rules as _; };
const _: fn() = || {
    type This = bellwether_model::rules::Fate;
    same!(This, bellwether_model::replication::mutants::Fate);
    exhaustive!(This = This: Caught | Explained);
    let _: fn(Option<Invariant>) -> This = This::Caught;
    let _: fn(&'static str) -> This = This::Explained;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    { fn f<B>(_: bellwether_model::rules::Mutant<B>) { literal!(bellwether_model::rules::Mutant<B> = bellwether_model::rules::Mutant { rule: Rule, bound: B, fate: bellwether_model::rules::Fate }); } }
    { fn f<B>(a: bellwether_model::rules::Mutant<B>) -> impl Send where B: Send { a } }
    { fn f<B>(a: bellwether_model::rules::Mutant<B>) -> impl Sync where B: Sync { a } }
    { fn f<B: Clone>(a: bellwether_model::rules::Mutant<B>) -> impl Clone { a } }
    { fn f<B: Copy>(a: bellwether_model::rules::Mutant<B>) -> impl Copy { a } }
    { fn f<B: PartialEq>(a: bellwether_model::rules::Mutant<B>) -> impl PartialEq { a } }
    { fn f<B: Eq>(a: bellwether_model::rules::Mutant<B>) -> impl Eq { a } }
    { fn f<B: Debug>(a: bellwether_model::rules::Mutant<B>) -> impl Debug { a } }
};
const _: fn() = || { use bellwether_model::set as _; };
const _: fn() = || { use bellwether_model::transactions as _; };

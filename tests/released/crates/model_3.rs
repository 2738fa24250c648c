//! Released items of `bellwether_model`. Written by `generate.py`.

use bellwether_model::groups::{Set};
use bellwether_model::transactions::{Action, Bound, Config, State, Txn};
use bellwether_trace::{Invariant};
use std::fmt::{Debug};
use std::hash::{Hash};

const _: fn() = || { use bellwether_model::transactions::state::ATTEMPTS as _; let _: usize = bellwether_model::transactions::ATTEMPTS; };
const _: fn() = || {
    type This = Action;
    same!(This, bellwether_model::transactions::action::Action);
    units!(This: Complete, Timeout, Replicate, Failover, Look, Read);
    literal!(This = This::Start { producer: u8 });
    literal!(This = This::Init { producer: u8 });
    literal!(This = This::Begin { producer: u8 });
    literal!(This = This::Add { producer: u8, partition: u8 });
    literal!(This = This::Produce { producer: u8, partition: u8 });
    literal!(This = This::End { producer: u8, commit: bool });
    literal!(This = This::Crash { producer: u8 });
    literal!(This = This::Marker { partition: u8 });
    literal!(This = This::Delay { call: bellwether_model::transactions::Call });
    literal!(This = This::Arrive { nth: u8 });
    literal!(This = This::Forget { partition: u8 });
    let _: [&str; 17] = This::NAMES;
    let _: fn(&This) -> usize = This::kind;
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::transactions::Attempt;
    same!(This, bellwether_model::transactions::state::Attempt);
    literal!(This = This { used: bool, input: u8, records: [bellwether_model::transactions::Fate; 2], acked: Set, told: bellwether_model::transactions::Told }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    type This = Bound;
    same!(This, bellwether_model::transactions::bounds::Bound);
    literal!(This = This { older: bool, inputs: u32, overlaps: u32, crashes: u32, aborts: u32, timeouts: u32, failovers: u32, late: u32, expiries: u32, reads: bool });
    let _: &[&str] = This::KEYS;
    let _: fn(&This) -> std::collections::BTreeMap<&'static str, bellwether_model::bound::Value> = This::values;
    let _: fn(&mut This, &str, &str) -> Result<(), String> = This::set;
    let _: fn(&This) -> Config = This::config;
    let _: fn(&This) -> Result<(), String> = This::check;
    let _: fn(&This) -> Vec<Invariant> = This::properties;
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::transactions::Call;
    same!(This, bellwether_model::transactions::action::Call);
    exhaustive!(This = This: Init | Add | Produce | End | Marker | Complete);
    units!(This: Complete);
    let _: fn(u8) -> This = This::Init;
    let _: fn(u8, u8) -> This = This::Add;
    let _: fn(u8, u8) -> This = This::Produce;
    let _: fn(u8, bool) -> This = This::End;
    let _: fn(u8) -> This = This::Marker;
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = Config;
    same!(This, bellwether_model::transactions::action::Config);
    literal!(This = This { older: bool, inputs: u32, rules: bellwether_model::replication::Rules });
    implements!(This: Clone + Copy + Debug + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::transactions::Fate;
    same!(This, bellwether_model::transactions::state::Fate);
    exhaustive!(This = This: Missing | Open | Committed | Aborted);
    units!(This: Missing, Open, Committed, Aborted);
    let _: fn(u8) -> This = This::from_code;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::transactions::Guard;
    same!(This, bellwether_model::transactions::state::Guard);
    exhaustive!(This = This: Unneeded | Valid | Spent);
    units!(This: Unneeded, Valid, Spent);
    let _: fn(u8) -> This = This::from_code;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || { use bellwether_model::transactions::state::INPUTS as _; let _: usize = bellwether_model::transactions::INPUTS; };
const _: fn() = || { use bellwether_model::transactions::state::LATE as _; let _: usize = bellwether_model::transactions::LATE; };
const _: fn() = || {
    type This = bellwether_model::transactions::Late;
    same!(This, bellwether_model::transactions::state::Late);
    exhaustive!(This = This: Nothing | Init | Add | Produce | Asked | End | Marker | Complete);
    units!(This: Nothing, Init, Add, Produce, Asked, End, Marker, Complete);
    let _: fn(u8) -> This = This::from_code;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::transactions::Letter;
    same!(This, bellwether_model::transactions::state::Letter);
    literal!(This = This { kind: bellwether_model::transactions::Late, epoch: u8, partition: u8, attempt: u8, commit: bool, coordinator: u8, guard: bellwether_model::transactions::Guard }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || { let _: &str = bellwether_model::transactions::NAME; };
const _: fn() = || { use bellwether_model::transactions::state::OFFSETS as _; let _: u8 = bellwether_model::transactions::OFFSETS; };
const _: fn() = || { use bellwether_model::transactions::state::OUTPUT as _; let _: u8 = bellwether_model::transactions::OUTPUT; };
const _: fn() = || { use bellwether_model::transactions::state::PARTITIONS as _; let _: usize = bellwether_model::transactions::PARTITIONS; };
const _: fn() = || { use bellwether_model::transactions::state::PRODUCERS as _; let _: usize = bellwether_model::transactions::PRODUCERS; };
const _: fn() = || {
    type This = bellwether_model::transactions::Partition;
    same!(This, bellwether_model::transactions::state::Partition);
    literal!(This = This { epoch: u8, coordinator: u8, seen: u8 }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::transactions::Phase;
    same!(This, bellwether_model::transactions::state::Phase);
    exhaustive!(This = This: Empty | Ongoing | PrepareCommit | PrepareAbort | CompleteCommit | CompleteAbort);
    units!(This: Empty, Ongoing, PrepareCommit, PrepareAbort, CompleteCommit, CompleteAbort);
    let _: fn(u8) -> This = This::from_code;
    let _: fn(This) -> bool = This::is_prepared;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::transactions::Producer;
    same!(This, bellwether_model::transactions::state::Producer);
    literal!(This = This { stage: bellwether_model::transactions::Stage, epoch: u8, fresh: bool, position: u8, attempt: u8, added: Set }, ..);
    let _: fn(&This) -> bool = This::is_busy;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::transactions::Reader;
    same!(This, bellwether_model::transactions::state::Reader);
    literal!(This = This { waits: bool, open: bool, aborted: Set }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::transactions::Stage;
    same!(This, bellwether_model::transactions::state::Stage);
    exhaustive!(This = This: Out | Starting | Ready | Open | Committing | Aborting);
    units!(This: Out, Starting, Ready, Open, Committing, Aborting);
    let _: fn(u8) -> This = This::from_code;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    type This = State;
    same!(This, bellwether_model::transactions::state::State);
    literal!(This = This { txn: Txn, logged: Txn, unmarked: Set, coordinator: u8, producers: [bellwether_model::transactions::Producer; 2], partitions: [bellwether_model::transactions::Partition; 2], attempts: [bellwether_model::transactions::Attempt; 4], late: [bellwether_model::transactions::Letter; 2], reader: bellwether_model::transactions::Reader, offset: u8, outputs: [u8; 3], newest: u8, zombie: bool, dirty: bool, regressed: bool, used: bellwether_model::transactions::Used }, ..);
    let _: fn(&This, u8) -> bool = This::is_open;
    let _: fn(&This) -> usize = This::running;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::transactions::Told;
    same!(This, bellwether_model::transactions::state::Told);
    exhaustive!(This = This: Nothing | Committed | Aborted);
    units!(This: Nothing, Committed, Aborted);
    let _: fn(u8) -> This = This::from_code;
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::transactions::Transactions;
    literal!(This = This { bound: Bound, config: Config });
    let _: fn(Bound) -> This = This::new;
    let _: fn(Bound, bellwether_trace::Rule) -> This = This::mutant;
    implements!(This: stateright::Model<State = State, Action = Action> + Clone + Debug + bellwether_model::engine::Explore + Send + Sync);
};
const _: fn() = || {
    type This = Txn;
    same!(This, bellwether_model::transactions::state::Txn);
    literal!(This = This { phase: bellwether_model::transactions::Phase, epoch: u8, partitions: Set }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_model::transactions::Used;
    same!(This, bellwether_model::transactions::state::Used);
    literal!(This = This { overlaps: u8, crashes: u8, aborts: u8, timeouts: u8, failovers: u8, late: u8, expiries: u8 }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
};
const _: fn() = || { use bellwether_model::transactions::action as _; };
const _: fn() = || { use bellwether_model::transactions::bounds as _; };
const _: fn() = || { let _: Bound = bellwether_model::transactions::bounds::NOTHING; };
const _: fn() = || { use bellwether_model::transactions::describe as _; };
const _: fn() = || { let _: fn(&State, &Action, &State) -> String = bellwether_model::transactions::describe::describe; };
const _: fn() = || { use bellwether_model::transactions::mutants as _; };
const _: fn() = || { same!(bellwether_model::transactions::mutants::Mutant, bellwether_model::rules::Mutant<Bound>); };
const _: fn() = || { let _: fn(bellwether_trace::Rule) -> Option<bellwether_model::transactions::mutants::Mutant> = bellwether_model::transactions::mutants::mutant; };
const _: fn() = || { use bellwether_model::transactions::properties as _; };
const _: fn() = || { let _: u8 = bellwether_model::transactions::properties::MOST_EPOCHS; };
const _: fn() = || { let _: fn(Invariant, &State, &Config) -> bool = bellwether_model::transactions::properties::holds; };
const _: fn() = || { let _: fn(Invariant, &State, &Config) -> bool = bellwether_model::transactions::properties::promised; };
const _: fn() = || { let _: fn(&State, &Config) -> bool = bellwether_model::transactions::properties::settled; };
const _: fn() = || { use bellwether_model::transactions::scopes as _; };
const _: fn() = || { let _: Bound = bellwether_model::transactions::scopes::BASE; };
const _: fn() = || { let _: fn(bellwether_model::bound::Scope) -> Vec<Bound> = bellwether_model::transactions::scopes::bounds; };
const _: fn() = || { use bellwether_model::transactions::state as _; };
const _: fn() = || {
    use bellwether_model::transactions::step as _;
    use bellwether_model::transactions::step::step as _;
    let _: fn(&State, &Action, &Config) -> Option<State> = bellwether_model::transactions::step;
};

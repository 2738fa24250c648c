//! Model-based tests of groups with transactions.
//!
//! A path runs on the core's two coordinators and its partitions at once. Its trace is the one that the core writes.

mod replay;

use bellwether_core::Rules;
use bellwether_env::sim::Rng;
use bellwether_model::engine::Explore as _;
use bellwether_model::exactly_once::scopes::BASE;
use bellwether_model::exactly_once::state::{Call, State};
use bellwether_model::exactly_once::{Action, Bound, ExactlyOnce};
use bellwether_model::groups::{Action as GroupAction, Groups};
use bellwether_trace::{Line, Rule};
use stateright::Model as _;

use super::walker::{self, InFullModel, Protocol};
use super::{Mismatch, groups};
use crate::scenarios::trace_file;

/// A path of the model of exactly once.
pub type Path = walker::Path<ExactlyOnce>;
type Step = walker::Step<State, Action>;

/// The most steps of a random path.
const LENGTH: usize = 100;

impl Protocol for ExactlyOnce {
    fn after(&self, state: &State, action: Action) -> Option<State> {
        let mut next = *state;
        self.step_into(state, action, &mut next).then_some(next)
    }

    fn trace(path: &Path) -> Vec<Line> {
        replay::replay(path, Rules::all()).0
    }

    fn replay(path: &Path, rules: Rules) -> Result<(), Mismatch> {
        replay::replay(path, rules).1
    }
}

/// A random path in a random bound. The replay has two brokers and one clock, so it allows only one uncommitted batch,
/// one failover of the group's coordinator, and one transaction timeout.
pub fn random(seed: u64) -> Path {
    let mut rng = Rng::new(!seed);
    let mut below = |n| rng.index(n) as u32;
    let (consumer, members) = (below(2) == 0, 2 + below(2));
    let bound = Bound {
        consumer,
        members,
        instances: if below(4) == 0 { 2 } else { 0 },
        partitions: 1 + below(2),
        records: 2,
        joins: members + 1,
        leaves: 1,
        crashes: below(2),
        expiries: 2,
        timeouts: u32::from(!consumer),
        failovers: below(2),
        late: u32::from(consumer),
        older: below(3) == 0,
        aborts: below(4),
        txn_timeouts: below(2),
        txn_failovers: below(3),
        txn_late: below(4),
        no_metadata: below(6) == 0,
        no_listener: below(6) == 0,
        no_rewind: below(6) == 0,
        no_stable: below(6) == 0,
        offsets_twice: below(3) == 0,
        deposed: below(3),
        loads_uncommitted: below(2) == 0,
        bumps: below(3),
        ..BASE
    };
    Path::weighted_walk(ExactlyOnce::new(bound), seed, LENGTH, is_replayable, weight)
}

/// The replayable paths of the model without a rule that end with the first step that the rule forbids, shortest first.
pub fn forbidden(bound: Bound, rule: Rule) -> impl Iterator<Item = Path> {
    let (full, mut mutant) = (ExactlyOnce::new(bound), ExactlyOnce::new(bound));
    mutant.groups.config.rules = mutant.groups.config.rules.without(rule);
    Path::search(mutant, move |path, state, step| match full.next_state(state, step.action) {
        _ if !is_replayable(path, step) => InFullModel::Skipped,
        Some(next) if next == step.after => InFullModel::Allowed(next),
        _ => InFullModel::Forbidden,
    })
}

/// The trace file of a core with these rules, which lack `rule`, on a path.
pub fn bad_trace(path: &Path, rules: Rules, rule: Rule) -> Vec<u8> {
    trace_file(replay::replay(path, rules).0, rule.id(), vec![rule])
}

/// The step of the model of groups within a step. That model does not know the batches of transactions.
fn of_group(step: &Step) -> Option<groups::Step> {
    let Action::Group(action) = step.action else { return None };
    let commits_write = action == GroupAction::Replicate && step.before.writes[0].is_some();
    (!commits_write).then_some(groups::Step { before: step.before.group, action, after: step.after.group })
}

fn group_path(model: &ExactlyOnce, steps: &[Step]) -> groups::Path {
    groups::Path { model: Groups::new(model.bound.groups()), steps: steps.iter().filter_map(of_group).collect() }
}

fn is_replayable(path: &Path, step: &Step) -> bool {
    let is_timeout = |step: &Step| matches!(step.action, Action::Timeout { .. });
    match of_group(step) {
        // Earlier steps would matter only after a late SyncGroup, which these paths lack.
        Some(step) => groups::is_replayable(&group_path(&path.model, &[]), &step),
        None => !is_timeout(step) || !path.steps.iter().any(is_timeout),
    }
}

/// The relative frequency of a step. Transactions are slow, so that partitions move while they are open.
fn weight(step: &Step) -> usize {
    let is_open = step.before.txns.iter().any(|txn| !txn.open.is_empty());
    match step.action {
        Action::Group(GroupAction::Failover { .. }) if step.before.writes[0].is_some() => 40,
        Action::Group(GroupAction::Failover { .. } | GroupAction::Depose { .. })
            if step.before.group.loads_uncommitted =>
        {
            1
        }
        Action::Group(GroupAction::Expire { .. } | GroupAction::Failover { .. } | GroupAction::Depose { .. })
            if is_open =>
        {
            15
        }
        Action::Group(
            GroupAction::Expire { .. }
            | GroupAction::Failover { .. }
            | GroupAction::Depose { .. }
            | GroupAction::Leave { .. }
            | GroupAction::Crash { .. },
        ) => 1,
        Action::Group(GroupAction::Deposed(_)) => 4,
        Action::Group(_) | Action::Transform { .. } => 80,
        Action::Send { call: Call::Offsets, .. } => 40,
        Action::Send { call: Call::Commit, .. } | Action::Marker { .. } | Action::Init { .. } => 15,
        _ => 4,
    }
}

//! Tests paths of the model of groups: the oracle accepts them as traces, and the core's coordinator follows them.

use std::collections::BTreeSet;

use bellwether_model::groups::mutants::mutant;
use bellwether_model::groups::properties::holds;
use bellwether_model::groups::scopes::{BASE, cooperative};
use bellwether_model::groups::{Action, Bound, DeposedStep, Groups, MemberId};
use bellwether_model::rules::Rules as ModelRules;
use bellwether_model_tests::model_based::groups::Path;
use bellwether_model_tests::model_based::groups::choices::{bound, deposed_bound, forbidden, random, unrestricted};
use bellwether_trace::{Invariant, Rule};

use super::{accepted, accepted_and_replayed, check_each};

/// Asserts that each kind of action changes the state in one of these paths. A deposed coordinator has its own test.
fn assert_every_action(paths: &[Path]) {
    let steps = paths.iter().flat_map(|path| &path.steps).filter(|step| step.before != step.after);
    let taken = BTreeSet::from_iter(steps.map(|step| Action::NAMES[step.action.kind()]));
    assert_eq!(taken, Action::NAMES.iter().copied().filter(|name| *name != "deposed").collect());
}

#[test]
#[ignore = "slow: replays 1,000 paths"]
fn random_paths_are_accepted_and_replayed_and_together_take_every_action() {
    assert_every_action(&check_each(0..1_000, |seed| {
        let path = random(Groups::new(bound(seed)), seed);
        accepted_and_replayed(&path).map(|_| path)
    }));
}

#[test]
fn paths_with_choices_that_the_core_lacks_are_accepted() {
    assert_every_action(&check_each(1_000..1_300, |seed| {
        let path = unrestricted(Groups::new(bound(seed)), seed);
        accepted(&path, ModelRules::ALL).map(|_| path)
    }));
}

#[test]
fn paths_with_a_deposed_coordinator_are_accepted_and_replayed() {
    let paths = check_each(0..600, |seed| {
        let path = random(Groups::new(deposed_bound(seed)), seed);
        accepted_and_replayed(&path).map(|_| path)
    });
    let kinds = paths.iter().flat_map(|path| path.actions()).filter_map(|action| match action {
        Action::Deposed(step) => Some(Action::NAMES[step.action().kind()]),
        _ => None,
    });
    assert_eq!(BTreeSet::from_iter(kinds), ["heartbeat", "join", "sync", "expire", "complete-join"].into());
}

/// A classic client joins an empty group, and gets both partitions.
fn join_alone(member: MemberId) -> [Action; 8] {
    [
        Action::Enter { member },
        Action::Join { member },
        Action::CompleteJoin,
        Action::Replicate,
        Action::Receive { member },
        Action::Sync { member, target: Some([member + 1; 2]) },
        Action::Replicate,
        Action::Receive { member },
    ]
}

/// A path of the model without offsets.fetch-current. In its last step, a deposed coordinator returns an old offset.
fn stale_read() -> Path {
    let (member, partition) = (0, 0);
    let mut actions = Vec::from(join_alone(member));
    // The coordinator is deposed before any offset is committed.
    actions.extend([Action::Depose { keep: 0 }, Action::Load]);
    // The client commits offset 1 at the successor.
    actions.extend([
        Action::Resume { member, partition },
        Action::Process { member, partition },
        Action::Commit { member, partition },
        Action::Replicate,
    ]);
    // It leaves and returns, so it has to fetch the offset again. It asks the deposed coordinator.
    actions.extend([Action::Leave { member }, Action::Replicate]);
    actions.extend(join_alone(member));
    actions.push(Action::ResumeDeposed { member, partition });

    let mut model = Groups::new(Bound { consumer: false, records: 1, leaves: 1, failovers: 1, ..BASE });
    model.config.rules = ModelRules::ALL.without(Rule::OffsetsFetchCurrent);
    let path = Path::of(model, actions).unwrap();
    assert!(path.steps.last().unwrap().after.stale_read);
    path
}

#[test]
fn the_oracle_rejects_a_stale_read() {
    let broken_rule = super::verdict(&stale_read(), ModelRules::ALL).rejected_at.and_then(|at| at.id);
    assert_eq!(broken_rule.as_deref(), Some(Rule::OffsetsFetchCurrent.id()));
}

#[test]
fn the_core_does_not_send_the_response_of_a_stale_read() {
    assert_eq!(super::refused_at_last_step(&stale_read()), Ok(()));
}

/// The bound is too large for a search in a test.
#[test]
fn a_deposed_coordinator_that_completes_joins_gives_a_partition_two_owners() {
    let at_the_leaders = [
        // Generation 1 gives the partition to client 1, which does not ask for it yet.
        Action::Enter { member: 0 },
        Action::Enter { member: 1 },
        Action::Join { member: 0 },
        Action::Join { member: 1 },
        Action::CompleteJoin,
        Action::Receive { member: 0 },
        Action::Receive { member: 1 },
        Action::Sync { member: 0, target: Some([2, 0]) },
        Action::Replicate,
        Action::Receive { member: 0 },
        // The successor's generation 2 gives it to client 0.
        Action::Depose { keep: 0 },
        Action::Load,
        Action::Enter { member: 2 },
        Action::Join { member: 2 },
        Action::Heartbeat { member: 0, target: None },
        Action::Heartbeat { member: 1, target: None },
        Action::Join { member: 0 },
        Action::Join { member: 1 },
        Action::Lose { member: 1 },
        Action::Receive { member: 0 },
        Action::Sync { member: 0, target: Some([1, 0]) },
        Action::Replicate,
        Action::Receive { member: 0 },
    ];
    // Client 1 gets its old partition, and keeps it in the deposed coordinator's own generation 2.
    let at_the_deposed = [
        DeposedStep::Join(1),
        DeposedStep::Sync(1),
        DeposedStep::Expire(0),
        DeposedStep::Heartbeat(1),
        DeposedStep::Join(1),
    ];
    let bound = cooperative(Bound { members: 3, joins: 3, partitions: 1, lost: 1, ..BASE });
    let mut model = Groups::new(Bound { failovers: 1, deposed: 5, ..bound });
    model.config.rules = ModelRules::ALL.without(Rule::GroupStoreGeneration);
    let actions = at_the_leaders.into_iter().chain(at_the_deposed.map(Action::Deposed));
    let path = Path::of(model, actions).unwrap();
    assert!(!holds(Invariant::OneOwner, &path.steps.last().unwrap().after, &path.model.config));
    #[cfg(any(debug_assertions, feature = "mutants"))]
    assert_eq!(super::replayed(&path, bellwether_core::Rules::without(Rule::GroupStoreGeneration)), Ok(()));
}

/// Random paths rarely reach this situation.
#[test]
fn a_new_coordinator_may_show_committed_offsets_before_all_of_its_log_is_committed() {
    let (member, partition) = (0, 0);
    let actions = join_alone(member).into_iter().chain([
        Action::Resume { member, partition },
        Action::Process { member, partition },
        Action::Commit { member, partition },
        Action::Failover { keep: 1 },
        Action::Load,
        Action::Resume { member, partition: 1 },
    ]);
    let model = Groups::new(Bound { consumer: false, records: 1, failovers: 1, ..BASE });
    assert_eq!(accepted(&Path::of(model, actions).unwrap(), ModelRules::ALL).err(), None);
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn only_the_core_without_a_rule_follows_a_path_that_breaks_it() {
    let rules =
        Rule::ALL.iter().filter(|rule| rule.model() == "groups" && bellwether_oracle::undetectable(**rule).is_none());
    // Only scenarios break these two. The model's clients send no commit while a rebalance completes. And of
    // two partitions, the core's assignor never takes both from a member, so there is no second revocation.
    let only_in_scenarios = [Rule::OffsetsCommitCompleting, Rule::AssignmentNextEpoch];
    check_each(rules.copied().filter(|rule| !only_in_scenarios.contains(rule)), |rule| {
        let bound = mutant(rule).ok_or("the rule has no mutant")?.bound;
        for path in super::first(4, forbidden(bound, rule))? {
            super::refused_at_last_step(&path)?;
            super::replayed(&path, bellwether_core::Rules::without(rule))?;
            accepted(&path, ModelRules::ALL.without(rule))?;
        }
        Ok(())
    });
}

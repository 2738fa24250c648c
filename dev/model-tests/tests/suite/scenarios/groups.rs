//! Tests the oracle for groups with the core's coordinators: with all rules they follow the model; without a rule they
//! are rejected, by that rule's name.

use bellwether_core::Rules;
use bellwether_model_tests::scenarios::groups::{GroupCluster, SCENARIOS, config, edge_cases, lifecycle};
use bellwether_oracle::reader::runs_of;
use bellwether_oracle::{OF_GROUPS, RejectedAt, Rules as ModelRules, judge};
use bellwether_trace::{Judge, Rule};

fn rejected(cluster: GroupCluster) -> Option<RejectedAt> {
    let text = cluster.file("groups", vec![]);
    let verdict = judge(&runs_of(&[("groups".into(), text.clone())])[0], ModelRules::ALL);
    if let Some(r) = &verdict.rejected_at {
        let text = String::from_utf8(text).unwrap();
        let upto: Vec<&str> = text.lines().take(r.line as usize).collect();
        println!("{}\n{:?} {}\n{}", upto[upto.len().saturating_sub(12)..].join("\n"), r.id, r.why, r.last_state);
    }
    verdict.rejected_at
}

#[test]
fn coordinators_with_all_rules_are_accepted() {
    let mut cluster = GroupCluster::new(config(), Rules::all());
    lifecycle(&mut cluster);
    assert_eq!(rejected(cluster), None);
    let mut cluster = GroupCluster::new(config(), Rules::all());
    edge_cases(&mut cluster);
    assert_eq!(rejected(cluster), None);
    for (rule, scenario) in SCENARIOS {
        let mut cluster = GroupCluster::new(config(), Rules::all());
        scenario(&mut cluster);
        assert_eq!(rejected(cluster), None, "{rule}");
    }
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn a_coordinator_without_a_rule_is_rejected_for_that_rule() {
    let mut wrong = Vec::new();
    for (rule, scenario) in SCENARIOS {
        let mut cluster = GroupCluster::new(config(), Rules::without(*rule));
        scenario(&mut cluster);
        match rejected(cluster).and_then(|r| r.id) {
            Some(id) if id == rule.id() => {}
            other => wrong.push(format!("{rule}: {other:?}")),
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// The trace of a coordinator without a rule, in that rule's scenario.
#[cfg(any(debug_assertions, feature = "mutants"))]
fn without(rule: Rule) -> GroupCluster {
    let mut cluster = GroupCluster::new(config(), Rules::without(rule));
    SCENARIOS.iter().find(|(of, _)| *of == rule).unwrap().1(&mut cluster);
    cluster
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn the_model_without_a_rule_finds_the_invariants_that_a_trace_then_violates() {
    for (rule, expected) in [
        (Rule::AssignmentNextEpoch, &["offsets.by-owner", "offsets.forward"][..]),
        (Rule::GroupOneAssignment, &["assignment.one-owner", "offsets.by-owner"]),
        (Rule::AssignmentReleaseFirst, &["assignment.assigned-once"]),
        (Rule::MemberSubscriptionEpoch, &["assignment.subscribed"]),
        (Rule::AssignmentRevokeUnsubscribed, &["assignment.subscribed"]),
        (Rule::MemberEpoch, &["member.epoch-forward"]),
        (Rule::OffsetsCommitMember, &["offsets.by-owner"]),
        (Rule::OffsetsCommitEpoch, &["offsets.by-owner"]),
    ] {
        let runs = runs_of(&[("groups".into(), without(rule).file("groups", vec![]))]);
        let verdict = judge(&runs[0], ModelRules::ALL.without(rule));
        assert_eq!(verdict.rejected_at, None, "{rule}");
        assert_eq!(Vec::from_iter(verdict.violations.iter().flat_map(|at| &at.id)), expected, "{rule}");
    }
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn only_format_1_may_lack_the_assignments_and_the_rules_that_came_with_them() {
    use bellwether_trace::Event;

    for rule in [Rule::AssignmentNextEpoch, Rule::GroupOneAssignment, Rule::MemberStaticReturn] {
        let mut cluster = without(rule);
        cluster.lines.retain(|line| !matches!(line.event, Event::GroupOwners(_) | Event::GroupAssign(_)));
        cluster.lines.iter_mut().zip(0..).for_each(|(line, number)| (line.s, line.l) = (number, 1_000 + number));
        let mut run = runs_of(&[("groups".into(), cluster.file("groups", vec![]))]).remove(0);
        let rejection = judge(&run, ModelRules::ALL).rejected_at.expect("a rejection in the current format");
        assert_eq!(rejection.why, "No `group-owners` has followed `group-load`.", "{rule}");

        run.as_mut().unwrap().files[0].header.format = 1;
        assert_eq!(judge(&run, ModelRules::ALL).rejected_at, None, "{rule}");
    }
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn a_static_member_that_has_returned_must_not_commit_with_an_earlier_epoch() {
    let rule = Rule::MemberStaticReturn;
    for (rules, expected) in [(Rules::all(), None), (Rules::without(rule), Some(rule.id()))] {
        let mut c = GroupCluster::new(config(), rules);
        c.beat("a", 0, Some("i"), Some(&[]));
        c.beat("b", 0, None, Some(&[]));
        c.beat("a", -2, Some("i"), None);
        c.beat("a", 0, Some("i"), Some(&[]));
        c.commit("a", 1, 0, 5);
        assert_eq!(rejected(c).map(|at| at.id.unwrap_or_default()).as_deref(), expected);
    }
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn a_static_member_that_restarts_in_the_middle_of_a_handover_needs_a_rebalance() {
    let rule = Rule::GroupChangedReturn;
    for (rules, expected) in [(Rules::all(), None), (Rules::without(rule), Some(rule.id()))] {
        let mut c = GroupCluster::new(config(), rules);
        bellwether_model_tests::scenarios::groups::restart_while_revoking(&mut c);
        assert_eq!(rejected(c).map(|at| at.id.unwrap_or_default()).as_deref(), expected);
    }
}

#[test]
fn what_an_application_does_wrong_is_no_fault_of_the_coordinator() {
    let mut c = GroupCluster::new(config(), Rules::all());
    // The leader gives partition 1 to both members, and names a stranger. Then a member commits another's partition.
    let (a, b) = c.pair();
    c.join(&a, None);
    c.join(&b, None);
    c.assign(&a, 3, None, &[(&a, &[0, 1]), (&b, &[-1, 1, 2]), ("stranger", &[3])]);
    c.fail_over(|_| {});
    c.commit(&b, 3, 2, 10);
    c.commit(&a, 3, 2, 5);
    assert_eq!(c.offset(2), Some(5));
    c.group = "kip-848".into();
    c.share();
    c.commit("b", 2, 3, 10);
    c.commit("a", 2, 3, 5);
    assert_eq!(c.offset(3), Some(5));
    assert_eq!(rejected(c), None);
}

#[test]
fn after_a_failover_a_leader_may_leave_partitions_out() {
    let mut c = GroupCluster::new(config(), Rules::all());
    let member = c.newcomer();
    c.assign(&member, 1, None, &[(&member, &[0])]);
    c.fail_over(|_| {});
    c.join(&member, None);
    c.assign(&member, 2, None, &[(&member, &[0])]);
    c.commit(&member, 2, 0, 5);
    assert_eq!((c.offset(0), rejected(c)), (Some(5), None));
}

#[test]
fn a_coordinator_must_load_the_assignment_that_is_in_its_log() {
    let mut c = GroupCluster::new(config(), Rules::all());
    let (a, b) = c.pair();
    c.fail_over(|_| {});
    let text = String::from_utf8(c.file("groups", vec![])).unwrap();
    let line = text.lines().rfind(|line| line.contains("group-owners")).unwrap();
    let lie = text.replacen(line, &line.replace(&a, &b), 1);
    let rejection = judge(&runs_of(&[("groups".into(), lie.into_bytes())])[0], ModelRules::ALL).rejected_at.unwrap();
    assert!(rejection.why.starts_with("The assignment of g in the log is"), "{}", rejection.why);
}

#[test]
fn exactly_the_group_rules_of_the_broker_have_scenarios() {
    for rule in Rule::ALL.iter().filter(|rule| rule.model() == bellwether_model::groups::NAME) {
        let there = SCENARIOS.iter().any(|(of, _)| of == rule);
        assert_eq!(there, rule.judge() == Judge::Model, "{rule}");
    }
}

#[test]
fn the_good_group_trace_is_up_to_date() {
    let mut cluster = GroupCluster::new(config(), Rules::all());
    lifecycle(&mut cluster);
    super::assert_in_corpus("good/groups", &cluster.file("groups", vec![]));
}

#[test]
fn the_lifecycle_scenario_covers_all_group_outcomes() {
    let mut cluster = GroupCluster::new(config(), Rules::all());
    lifecycle(&mut cluster);
    let verdict = judge(&runs_of(&[("groups".into(), cluster.file("groups", vec![]))])[0], ModelRules::ALL);
    let missing: Vec<_> = OF_GROUPS.iter().filter(|name| !verdict.coverage.outcomes.contains_key(*name)).collect();
    assert!(missing.is_empty(), "{missing:?}");
}

#[test]
fn impossible_group_events_are_rejected() {
    let mut cluster = GroupCluster::new(config(), Rules::all());
    lifecycle(&mut cluster);
    let text = String::from_utf8(cluster.file("groups", vec![])).unwrap();
    for (event, from, to) in [
        // A heartbeat that changes nothing, and so must not be traced.
        ("group-heartbeat", r#""epoch":1,"error":"ILLEGAL_GENERATION""#, r#""epoch":2"#),
        // More records than a log has offsets.
        ("group-delete", r#""records":1"#, r#""records":9223372036854775807"#),
    ] {
        let of = |line: &&str| line.contains(&format!(r#""e":"{event}""#)) && line.contains(from);
        let line = text.lines().find(of).unwrap();
        let lie = text.replacen(line, &line.replace(from, to), 1);
        let verdict = judge(&runs_of(&[("groups".into(), lie.into_bytes())])[0], ModelRules::ALL);
        assert!(verdict.rejected_at.is_some(), "{event}");
    }
}

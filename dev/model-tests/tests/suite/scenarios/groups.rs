//! Tests the oracle for groups with the core's coordinators: with all rules they follow the model; without a rule they
//! are rejected, by that rule's name.

use bellwether_core::Rules;
use bellwether_model_tests::scenarios::groups::{GroupCluster, SCENARIOS, config, edge_cases, lifecycle};
use bellwether_oracle::reader::runs_of;
use bellwether_oracle::{OF_GROUPS, RejectedAt, judge};
use bellwether_trace::{Judge, Rule};

fn rejected(cluster: GroupCluster) -> Option<RejectedAt> {
    let text = cluster.file("groups", vec![]);
    let verdict = judge(&runs_of(&[("groups".into(), text.clone())])[0]);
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

#[cfg(feature = "mutants")]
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
    let verdict = judge(&runs_of(&[("groups".into(), cluster.file("groups", vec![]))])[0]);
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
        let verdict = judge(&runs_of(&[("groups".into(), lie.into_bytes())])[0]);
        assert!(verdict.rejected_at.is_some(), "{event}");
    }
}

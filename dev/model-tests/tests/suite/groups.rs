//! Tests the oracle for groups with the core's coordinators: with all rules they follow the model; without a rule they
//! are rejected, by that rule's name.

use bellwether_core::Rules;
use bellwether_model_tests::coordinate::World;
use bellwether_model_tests::coordinate::scenes::{SCENES, config, corners, life};
use bellwether_oracle::reader::runs_of;
use bellwether_oracle::{OF_GROUPS, RejectedAt, judge};
use bellwether_trace::{Judge, Rule};

fn rejected(world: World) -> Option<RejectedAt> {
    let text = world.file("groups", vec![]);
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
    let mut world = World::new(config(), Rules::all());
    life(&mut world);
    assert_eq!(rejected(world), None);
    let mut world = World::new(config(), Rules::all());
    corners(&mut world);
    assert_eq!(rejected(world), None);
    for (rule, scene) in SCENES {
        let mut world = World::new(config(), Rules::all());
        scene(&mut world);
        assert_eq!(rejected(world), None, "{rule}");
    }
}

#[cfg(feature = "mutants")]
#[test]
fn a_coordinator_without_a_rule_is_rejected_for_that_rule() {
    let mut wrong = Vec::new();
    for (rule, scene) in SCENES {
        let mut world = World::new(config(), Rules::without(*rule));
        scene(&mut world);
        match rejected(world).and_then(|r| r.id) {
            Some(id) if id == rule.id() => {}
            other => wrong.push(format!("{rule}: {other:?}")),
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn exactly_the_group_rules_of_the_broker_have_scenes() {
    for rule in Rule::ALL.iter().filter(|rule| rule.model() == bellwether_model::groups::NAME) {
        let there = SCENES.iter().any(|(of, _)| of == rule);
        assert_eq!(there, rule.judge() == Judge::Model, "{rule}");
    }
}

/// To update the corpus, run `cargo run -p bellwether-model-tests --features mutants --example coordinators`.
#[test]
fn the_good_group_trace_is_up_to_date() {
    let mut world = World::new(config(), Rules::all());
    life(&mut world);
    let path = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../conformance/traces/good/groups.ndjson");
    assert!(std::fs::read(path).unwrap() == world.file("groups", vec![]), "the corpus trace is outdated");
}

#[test]
fn the_life_scene_covers_all_group_outcomes() {
    let mut world = World::new(config(), Rules::all());
    life(&mut world);
    let verdict = judge(&runs_of(&[("groups".into(), world.file("groups", vec![]))])[0]);
    let missing: Vec<_> = OF_GROUPS.iter().filter(|name| !verdict.coverage.outcomes.contains_key(*name)).collect();
    assert!(missing.is_empty(), "{missing:?}");
}

#[test]
fn impossible_group_events_are_rejected() {
    let mut world = World::new(config(), Rules::all());
    life(&mut world);
    let text = String::from_utf8(world.file("groups", vec![])).unwrap();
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

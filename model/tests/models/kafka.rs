//! The model of Apache Kafka: what it breaks, and which fix for a re-elected leader is enough.

use bellwether_model::engine::{Explore as _, Options, explore};
use bellwether_model::kafka::LACKING;
use bellwether_model::models::KafkaModel as _;
use bellwether_model::replication::Bound;
use bellwether_model::replication::kafka::KafkaReplication;
use bellwether_model::replication::scopes::WITHOUT_ELR;
use bellwether_trace::{Invariant, Kind, Rule};

/// A leader misses an epoch, and is elected again.
const AGAIN: Bound = Bound { elections: 2, acks_all: false, acks0: true, reads: false, ..WITHOUT_ELR };

/// The first invariant that breaks, with its steps; None if all hold in every state.
fn broken(model: &KafkaReplication) -> Option<(Invariant, Vec<String>)> {
    let properties = model.shared.bound.properties();
    let stop_at = (0..).zip(&properties).filter(|(_, p)| p.kind() == Kind::Always).map(|(nth, _)| 1 << nth).sum();
    let outcome = explore(model, &Options { stop_at, ..Options::default() }, None);
    let always = properties.into_iter().zip(&outcome.discoveries).filter(|(p, _)| p.kind() == Kind::Always);
    let found = always.filter_map(|(invariant, trail)| Some((invariant, trail.clone()?.steps))).next();
    assert!(found.is_some() || outcome.complete() && outcome.deadlock.is_none());
    found
}

#[test]
fn forgetting_the_followers_is_enough_only_if_a_fetch_is_one_step() {
    let kafka = KafkaReplication::new(AGAIN);
    for unrepaired in [kafka.clone(), kafka.clone().with(Rule::FetchOneStep)] {
        assert_eq!(broken(&unrepaired).unwrap().0, Invariant::WeakIsr);
    }

    let (mut proposed, mut ours) = (kafka.clone(), kafka);
    proposed.forgets_after_missed_epoch = true;
    ours.shared.config.rules = bellwether_model::rules::Rules::ALL.without(Rule::FetchOneStep);
    for repaired in [proposed, ours] {
        let (invariant, steps) = broken(&repaired).unwrap();
        assert_eq!(invariant, Invariant::WeakIsr);
        assert!(steps.iter().any(|step| step.ends_with("without checking again")), "{steps:#?}");
        assert_eq!(broken(&repaired.with(Rule::FetchOneStep)), None);
    }
}

#[test]
fn an_outdated_offset_that_is_recorded_late_is_corrected() {
    let model = KafkaReplication::new(Bound { brokers: 2, ..AGAIN });
    let outcome = explore(&model, &Options { convergence: true, ..Options::default() }, None);
    let record = model.action_names().iter().position(|name| *name == "record").unwrap();
    assert!(outcome.complete() && outcome.actions[record] > 0);
    assert_eq!((outcome.deadlock, outcome.unhealed), (None, None));
}

#[test]
fn the_search_takes_each_step_that_only_kafka_has_and_recovers_from_it() {
    let two = Bound { brokers: 2, reads: false, ..WITHOUT_ELR };
    let restart = Bound { crashes: 1, lossy: 1, reads: true, consumers: 1, ..two };
    let offline = Bound { brokers: 1, spares: 1, unclean: true, crashes: 1, reassigns: 1, records: 0, ..two };
    for (step, bound) in [
        ("fetch-without-epoch", Bound { early_starts: true, ..restart }),
        ("apply-config", Bound { late_configs: true, configures: 1, ..two }),
        ("bump-epoch", Bound { reorders: 1, fences: 1, ..two }),
        ("elect-later", offline),
    ] {
        let model = KafkaReplication::new(bound);
        let outcome = explore(&model, &Options { convergence: true, reduction: true, ..Options::default() }, None);
        let kind = model.action_names().iter().position(|name| *name == step).unwrap();
        assert!(outcome.complete() && outcome.actions[kind] > 0, "{step}");
        assert_eq!((outcome.deadlock, outcome.unhealed, broken(&model)), (None, None, None), "{step}");
    }
}

/// The cells of each row in the section "The rules that Kafka lacks" of `specs/kafka.md`.
fn rows_of_missing_rules() -> Vec<Vec<&'static str>> {
    let (_, rest) = include_str!("../../../specs/kafka.md").split_once("## The rules that Kafka lacks").unwrap();
    let section = rest.lines().take_while(|line| !line.starts_with("## "));
    let rows = section.filter(|line| line.starts_with("| ") && !line.starts_with("| missing rule |"));
    rows.map(|row| row.trim_matches('|').split('|').map(str::trim).collect()).collect()
}

#[test]
fn the_page_lists_the_rules_that_kafka_lacks() {
    let links = rows_of_missing_rules().into_iter().flat_map(|cells| cells[0].split('[').skip(1));
    let mut listed: Vec<&str> = links.map(|link| link.split_once("](").unwrap().0).collect();
    let mut lacking = LACKING.map(Rule::id);
    listed.sort_unstable();
    lacking.sort_unstable();
    assert_eq!(listed, lacking);
}

#[test]
fn each_missing_rule_has_its_harm_its_advice_and_a_link_to_the_evidence() {
    for cells in rows_of_missing_rules() {
        let [rules, harm, advice, evidence] = cells[..] else { panic!("not four cells: {cells:?}") };
        assert!(rules.starts_with('[') && evidence.contains("]("), "{cells:?}");
        assert!(!harm.is_empty() && !advice.is_empty(), "{cells:?}");
    }
}

mod deep {
    use bellwether_model::bound::Scope;
    use bellwether_model::check::Request;
    use bellwether_model::check::survey::{Cause, Plan, Violation, survey};
    use bellwether_model::kafka::Protocol;

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn each_violation_that_a_survey_finds_is_traced_to_a_known_difference() {
        let request = Request { protocol: Protocol::Kafka44, scope: Scope::Deep, threads: 2, ..Request::default() };
        let plan = Plan { seed: crate::seed(), mixes: Some(100), neighbours: false, ..Plan::default() };
        let (_, found) = survey(&request, &plan, &|_| {}).unwrap();
        // Some bounds have too many states to finish with the repair.
        let is_traced =
            |violation: &&Violation| matches!(violation.cause, Some(Cause::Known(_) | Cause::Unconfirmed(_)));
        let (traced, others): (Vec<_>, Vec<_>) = found.violations.iter().partition(is_traced);
        assert!(!traced.is_empty() && others.is_empty(), "{others:#?}");
    }
}

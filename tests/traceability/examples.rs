//! The known examples of `check --breaks` are real, and the model of Kafka violates no invariant that lacks one.
//!
//! With `BELLWETHER_REWRITE=1`, the test `deep::searches_find_no_further_example` adds what it finds to the list.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_check::examples::{self, Cause, Example};
use bellwether_check::pairs;
use bellwether_model::bound::{Scope, Value, line};
use bellwether_model::check::probe::{Probe, bounds};
use bellwether_model::check::survey::{self, Plan};
use bellwether_model::check::{MODELS, Mutants, PropertyResult, Request, examine, planned};
use bellwether_model::counterexample::Counterexample;
use bellwether_model::kafka::{LACKING, Protocol};
use bellwether_model::rules::ExpectedResult;
use bellwether_trace::{Invariant, Kind, Rule};

use crate::{fail_with, rewrites, root};

/// For each invariant and cause, the number of steps of the shortest example, and its bound.
#[derive(Default)]
struct Found(BTreeMap<(Invariant, Cause), (u32, String)>);

impl Found {
    fn add(&mut self, invariant: Invariant, cause: Cause, steps: u32, bound: &str) {
        let best = self.0.entry((invariant, cause)).or_insert((steps, bound.to_owned()));
        if (steps, bound.len()) < (best.0, best.1.len()) {
            *best = (steps, bound.to_owned());
        }
    }

    fn probe(&mut self, model: &'static str, cause: Cause, bound: &str, max_states: u64) {
        let (protocol, mutant) = protocol_and_mutant(cause);
        // Checking recovery is costly. The table of mutants says which of them prevent it, and one example is enough for Kafka.
        let is_unlisted = |invariant: &Invariant| {
            (invariant.model(), invariant.kind()) == (model, Kind::Convergence)
                && examples::find(*invariant, cause).is_none()
        };
        let convergence = mutant.is_none() && Invariant::ALL.iter().any(is_unlisted);
        let probe = Probe { model, protocol, mutant, bound: pairs(bound).unwrap(), convergence, max_states };
        for (invariant, steps) in probe.violations().unwrap() {
            self.add(invariant, cause, steps, bound);
        }
    }

    /// The examples that the list lacks, the shortest first.
    fn unlisted(self) -> Vec<Example> {
        let mut found = Vec::from_iter(self.0);
        found.retain(|((invariant, cause), _)| examples::find(*invariant, *cause).is_none());
        found.sort_by_key(|(_, (steps, _))| *steps);
        found.into_iter().map(|((invariant, cause), (_, bound))| Example { invariant, cause, bound }).collect()
    }
}

fn protocol_and_mutant(cause: Cause) -> (Protocol, Option<Rule>) {
    match cause {
        Cause::Settings => (Protocol::Design, None),
        Cause::Kafka => (Protocol::Kafka44, None),
        Cause::Without(rule) => (Protocol::Design, Some(rule)),
    }
}

pub fn request(mutant: Option<Rule>) -> Request {
    Request {
        models: Vec::new(),
        scope: Scope::Quick,
        bound: Vec::new(),
        mutants: mutant.map_or(Mutants::None, Mutants::One),
        breaks: None,
        threads: 1,
        max_memory: u64::MAX,
        max_time: Duration::MAX,
        symmetry: true,
    }
}

/// Repeats the search of an example.
pub fn steps_of(example: &Example) -> Option<Counterexample> {
    let (protocol, mutant) = protocol_and_mutant(example.cause);
    let request = Request { bound: pairs(&example.bound).unwrap(), breaks: Some(example.invariant), ..request(mutant) };
    let is_violation = example.cause != Cause::Settings;
    let found = examine(&request, protocol, None).unwrap().counterexamples;
    found.into_iter().find(|found| found.invariant == Some(example.invariant.id()) && found.promised == is_violation)
}

pub fn listed() -> Vec<Example> {
    Invariant::ALL.iter().copied().flat_map(examples::of).collect()
}

fn not_real(examples: impl Iterator<Item = Example>) -> Vec<String> {
    examples.filter(|example| steps_of(example).is_none()).map(|example| format!("not found: {example}")).collect()
}

/// The bound of a rule's mutant, which is as small as it can be. In replication that often leaves no client to notice the
/// damage, so a second bound adds acks=all, a consumer and an election.
fn bounds_of_mutant(rule: Rule) -> Vec<String> {
    let Some(mutant) = planned(rule) else { return Vec::new() };
    let mut bounds = vec![line(&mutant.bound)];
    if let ("replication", Some(Value::Count(elections))) = (mutant.model, mutant.bound.get("elections")) {
        let records = if mutant.bound["records"].is_set() { mutant.bound["records"] } else { Value::Count(1) };
        let mut wider = mutant.bound.clone();
        wider.extend([("acks0", false), ("acks1", false), ("acks-all", true), ("reads", true)].map(switch));
        wider.extend([("elections", Value::Count(elections + 1)), ("records", records)]);
        bounds.push(line(&wider));
    }
    bounds
}

fn switch((key, is_on): (&'static str, bool)) -> (&'static str, Value) {
    (key, Value::Switch(is_on))
}

/// Searches the model of Kafka in the quick scope, and where the rules that it lacks matter.
fn search_kafka(found: &mut Found, max_states: u64) {
    for model in MODELS {
        let of_rules = LACKING.into_iter().filter(|rule| rule.model() == *model).flat_map(bounds_of_mutant);
        for bound in of_rules.chain(bounds(model, Protocol::Kafka44, Scope::Quick)) {
            found.probe(model, Cause::Kafka, &bound, max_states);
        }
    }
}

/// Searches the model of Kafka in bounds that the survey draws.
fn survey_kafka(found: &mut Found, mixes: usize, max_states: u64) {
    let mut plan = Plan::default();
    (plan.neighbours, plan.mixes) = (false, Some(mixes));
    for model in MODELS {
        for bound in survey::bounds(model, Protocol::Kafka44, &plan) {
            found.probe(model, Cause::Kafka, &bound, max_states);
        }
    }
}

#[test]
fn the_model_of_kafka_violates_only_invariants_that_are_known_for_it() {
    let mut found = Found::default();
    search_kafka(&mut found, 5_000);
    survey_kafka(&mut found, 10, 5_000);
    assert!(found.0.contains_key(&(Invariant::AckedAllIsDurable, Cause::Kafka)));
    fail_with(found.unlisted().iter().map(|example| format!("examples.txt lacks: {example}")).collect());
}

#[test]
fn every_possibility_and_every_caught_mutant_has_an_example() {
    let possibilities = Invariant::ALL.iter().filter(|invariant| invariant.kind() == Kind::Sometimes);
    let mut needed: Vec<_> = possibilities.map(|possibility| (*possibility, Cause::Settings)).collect();
    for mutant in Rule::ALL.iter().filter_map(|rule| planned(*rule)) {
        if let ExpectedResult::Caught(Some(invariant)) = mutant.expected {
            needed.push((invariant, Cause::Without(mutant.rule)));
        }
    }
    needed.retain(|(invariant, cause)| examples::find(*invariant, *cause).is_none());
    assert_eq!(needed, []);
}

#[test]
fn an_example_that_is_not_real_is_reported() {
    let example = Example { invariant: Invariant::AckedAllIsDurable, cause: Cause::Kafka, bound: "records=1".into() };
    assert_eq!(not_real([example].into_iter()).len(), 1);
}

#[test]
fn the_examples_that_the_pages_offer_are_real() {
    let offered = |invariant: &Invariant| {
        let own = examples::of(*invariant).find(|example| example.cause != Cause::Kafka);
        own.into_iter().chain(examples::find(*invariant, Cause::Kafka))
    };
    fail_with(not_real(Invariant::ALL.iter().flat_map(offered)));
}

mod deep {
    use super::*;

    /// What the quick scope reaches with every rule on.
    fn search_settings(found: &mut Found) {
        let scope = examine(&request(None), Protocol::Design, None).unwrap();
        for allowed in scope.counterexamples {
            let invariant = allowed.invariant.unwrap().parse().unwrap();
            found.add(invariant, Cause::Settings, allowed.steps.len() as u32, &line(&allowed.bound));
        }
        for search in scope.report.models {
            for reached in search.properties.iter().filter(|property| property.result == PropertyResult::Witnessed) {
                found.add(reached.id.parse().unwrap(), Cause::Settings, reached.depth, &line(&search.bound));
            }
        }
    }

    fn search_mutants(found: &mut Found) {
        for rule in Rule::ALL.iter().copied().filter(|rule| planned(*rule).is_some()) {
            for caught in examine(&request(Some(rule)), Protocol::Design, None).unwrap().counterexamples {
                let invariant = caught.invariant.unwrap().parse().unwrap();
                found.add(invariant, Cause::Without(rule), caught.steps.len() as u32, &line(&caught.bound));
            }
            for bound in bounds_of_mutant(rule) {
                found.probe(rule.model(), Cause::Without(rule), &bound, 100_000);
            }
        }
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn searches_find_no_further_example() {
        let mut found = Found::default();
        search_settings(&mut found);
        search_mutants(&mut found);
        search_kafka(&mut found, 500_000);
        survey_kafka(&mut found, 200, 50_000);
        let unlisted = found.unlisted();
        if !rewrites() {
            return fail_with(unlisted.iter().map(|example| format!("examples.txt lacks: {example}")).collect());
        }
        let mut all = [listed(), unlisted].concat();
        all.sort_by_key(|example| (example.invariant, matches!(example.cause, Cause::Without(_))));
        let lines: Vec<String> = all.iter().map(|example| format!("{example}\n")).collect();
        std::fs::write(root().join("model/check/src/examples.txt"), lines.concat()).unwrap();
    }

    #[test]
    #[ignore = "slow: hundreds of searches"]
    fn every_example_is_real() {
        fail_with(not_real(listed().into_iter()));
    }
}

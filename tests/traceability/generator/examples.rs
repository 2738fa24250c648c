//! Searches for the examples of `check --breaks`, and writes their list, `model/check/src/examples.txt`.

use std::collections::BTreeMap;

use bellwether_check::examples::{self, Cause, Example};
use bellwether_model::bound::{Scope, Value, line};
use bellwether_model::check::probe::{Probe, bounds};
use bellwether_model::check::survey::{self, Plan};
use bellwether_model::check::{MODELS, Mutants, PropertyResult, Request, planned, run};
use bellwether_model::counterexample::Counterexample;
use bellwether_model::kafka::{LACKING, Protocol};
use bellwether_model::keys::pairs;
use bellwether_trace::{Invariant, Kind, Rule};

use crate::files::root;

/// For each invariant and cause, the number of steps of the shortest example, and its bound.
#[derive(Default)]
pub struct Found(BTreeMap<(Invariant, Cause), (u32, String)>);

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

    pub fn has(&self, invariant: Invariant, cause: Cause) -> bool {
        self.0.contains_key(&(invariant, cause))
    }

    /// The examples that the list lacks, the shortest first.
    pub fn unlisted(self) -> Vec<Example> {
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

fn request(mutant: Option<Rule>) -> Request {
    Request { mutants: mutant.map_or(Mutants::None, Mutants::One), threads: 1, ..Request::default() }
}

/// What the search of a rule's mutant finds in its planned bound.
pub fn counterexamples_of(rule: Rule) -> Vec<Counterexample> {
    run(&request(Some(rule)), None).unwrap().counterexamples
}

/// Repeats the search of an example.
pub fn steps_of(example: &Example) -> Option<Counterexample> {
    let (protocol, mutant) = protocol_and_mutant(example.cause);
    let bound = pairs(&example.bound).unwrap();
    let request = Request { protocol, bound, breaks: Some(example.invariant), ..request(mutant) };
    let is_violation = example.cause != Cause::Settings;
    let found = run(&request, None).unwrap().counterexamples;
    found.into_iter().find(|found| found.invariant == Some(example.invariant.id()) && found.guaranteed == is_violation)
}

pub fn listed() -> Vec<Example> {
    Invariant::ALL.iter().copied().flat_map(examples::of).collect()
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
pub fn search_kafka(found: &mut Found, max_states: u64) {
    for model in MODELS {
        let of_rules = LACKING.into_iter().filter(|rule| rule.model() == *model).flat_map(bounds_of_mutant);
        for bound in of_rules.chain(bounds(model, Protocol::Kafka44, Scope::Quick)) {
            found.probe(model, Cause::Kafka, &bound, max_states);
        }
    }
}

/// Searches the model of Kafka in bounds that the survey draws.
pub fn survey_kafka(found: &mut Found, mixes: usize, max_states: u64) {
    let plan = Plan { neighbours: false, mixes: Some(mixes), ..Plan::default() };
    for model in MODELS {
        for bound in survey::bounds(model, Protocol::Kafka44, &plan) {
            found.probe(model, Cause::Kafka, &bound, max_states);
        }
    }
}

/// What the quick scope reaches with every rule on.
pub fn search_settings(found: &mut Found) {
    let scope = run(&request(None), None).unwrap();
    for allowed in scope.counterexamples {
        let invariant = allowed.invariant.unwrap().parse().unwrap();
        found.add(invariant, Cause::Settings, allowed.steps.len() as u32, &line(&allowed.bound));
    }
    for search in scope.models {
        for reached in search.properties.iter().filter(|property| property.result == PropertyResult::Witnessed) {
            found.add(reached.id.parse().unwrap(), Cause::Settings, reached.depth, &line(&search.bound));
        }
    }
}

pub fn search_mutants(found: &mut Found) {
    for rule in Rule::ALL.iter().copied().filter(|rule| planned(*rule).is_some()) {
        for caught in counterexamples_of(rule) {
            let invariant = caught.invariant.unwrap().parse().unwrap();
            found.add(invariant, Cause::Without(rule), caught.steps.len() as u32, &line(&caught.bound));
        }
        for bound in bounds_of_mutant(rule) {
            found.probe(rule.model(), Cause::Without(rule), &bound, 100_000);
        }
    }
}

pub fn add_to_list(unlisted: Vec<Example>) {
    let mut all = [listed(), unlisted].concat();
    all.sort_by_key(|example| (example.invariant, matches!(example.cause, Cause::Without(_))));
    let lines: Vec<String> = all.iter().map(|example| format!("{example}\n")).collect();
    std::fs::write(root().join("model/check/src/examples.txt"), lines.concat()).unwrap();
}

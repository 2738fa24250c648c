//! The known examples of `check --breaks` are real, and the model of Kafka violates no invariant that lacks one.
//!
//! With `BELLWETHER_REWRITE=1`, the test `deep::searches_find_no_further_example` adds what it finds to the list.

use bellwether_check::examples::{self, Cause, Example};
use bellwether_model::check::planned;
use bellwether_model::rules::ExpectedResult;
use bellwether_trace::{Invariant, Kind, Rule};

use crate::fail_with;
use crate::generator::examples::{Found, search_kafka, steps_of, survey_kafka};

fn not_real(examples: impl Iterator<Item = Example>) -> Vec<String> {
    examples.filter(|example| steps_of(example).is_none()).map(|example| format!("not found: {example}")).collect()
}

fn fail_with_unlisted(found: Found) {
    fail_with(found.unlisted().iter().map(|example| format!("examples.txt lacks: {example}")).collect());
}

#[test]
fn the_model_of_kafka_violates_only_invariants_that_are_known_for_it() {
    let mut found = Found::default();
    search_kafka(&mut found, 5_000);
    survey_kafka(&mut found, 10, 5_000);
    assert!(found.has(Invariant::AckedAllIsDurable, Cause::Kafka));
    fail_with_unlisted(found);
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
    use crate::files::rewrites;
    use crate::generator::examples::{add_to_list, listed, search_mutants, search_settings};

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn searches_find_no_further_example() {
        let mut found = Found::default();
        search_settings(&mut found);
        search_mutants(&mut found);
        search_kafka(&mut found, 500_000);
        survey_kafka(&mut found, 200, 50_000);
        if rewrites() {
            add_to_list(found.unlisted());
        } else {
            fail_with_unlisted(found);
        }
    }

    #[test]
    #[ignore = "slow: hundreds of searches"]
    fn every_example_is_real() {
        fail_with(not_real(listed().into_iter()));
    }
}

//! Tests that the oracle decides by the model's guards: a rule that is off in the model is off in the oracle.

use std::collections::BTreeMap;
use std::path::PathBuf;

use bellwether_model::rules::Rules;
use bellwether_model_tests::scenarios::quorum::LIVENESS_SCENARIOS;
use bellwether_oracle::reader::runs_of;
use bellwether_oracle::{UNDETECTABLE, judge, undetectable};
use bellwether_trace::Rule;

use crate::bad::{corpus, is_traced};

#[test]
fn a_bad_trace_is_rejected_for_its_rule_only_while_the_model_has_that_rule() {
    let mut corpus: BTreeMap<String, Vec<u8>> = corpus().into_iter().collect();
    let mut wrong = Vec::new();
    for rule in Rule::ALL.iter().copied().filter(|rule| is_traced(*rule) && undetectable(*rule).is_none()) {
        let Some(text) = corpus.remove(rule.id()) else {
            wrong.push(format!("{rule}: it has no bad trace"));
            continue;
        };
        let run = runs_of(&[(PathBuf::from(rule.id()), text)]).remove(0);
        let names_it = |rules| judge(&run, rules).rejected_at.filter(|at| at.id.as_deref() == Some(rule.id()));
        if names_it(Rules::ALL).is_none() {
            wrong.push(format!("{rule}: with the rule, its trace is not rejected for it"));
        }
        if let Some(at) = names_it(Rules::ALL.without(rule)) {
            wrong.push(format!("{rule}: without the rule, line {} is still rejected for it", at.line));
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

/// The search for a root cause must not re-enable a rule that the caller has disabled.
#[test]
fn a_root_cause_is_searched_among_the_given_rules() {
    let (cause, other) = (Rule::LeaderForgetsFollowers, Rule::RegistrationCleanProof);
    let (_, text) = corpus().into_iter().find(|(id, _)| id == cause.id()).unwrap();
    // The first registration is made to break the other rule.
    let text = String::from_utf8(text).unwrap().replacen(r#""e":"register""#, r#""e":"register","clean":true"#, 1);
    let run = runs_of(&[(PathBuf::from(cause.id()), text.into_bytes())]).remove(0);
    let named = |rules| judge(&run, rules).rejected_at.and_then(|at| at.id);
    assert_eq!(named(Rules::ALL).as_deref(), Some(other.id()));
    assert_eq!(named(Rules::ALL.without(other)).as_deref(), Some(cause.id()));
}

#[test]
fn the_rules_that_no_trace_shows_do_not_become_more() {
    // No trace can show that a step is omitted. Each such rule has a scenario that is stuck without it.
    let is_about_liveness = |rule: Rule| LIVENESS_SCENARIOS.iter().any(|(known, _)| *known == rule);
    // A client's mistake must not get a broker's trace rejected.
    let of_brokers = UNDETECTABLE.iter().filter(|(_, why)| !why.starts_with("This is a rule for clients"));
    let others = Vec::from_iter(of_brokers.filter(|(rule, _)| !is_about_liveness(*rule)));
    assert!(others.len() <= 6, "give the new rule a bad trace instead: {others:?}");
}

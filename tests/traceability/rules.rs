//! The model and the broker read every rule, and its mutant does what its section says.

use std::collections::BTreeMap;

use bellwether_model::bound::line;
use bellwether_model::check::{Planned, planned};
use bellwether_model::rules::ExpectedResult;
use bellwether_trace::{Judge, Rule};

use crate::fail_with;
use crate::sections::{Section, all_sections};
use crate::sources::{code_of, names, of_models, source, steps};

/// Rules that the code never reads, although the model or the broker should check them.
fn unread_rules(steps: &BTreeMap<&str, String>, broker: &str) -> Vec<String> {
    let mut unread = Vec::new();
    for rule in Rule::ALL {
        let name = format!("Rule::{rule:?}");
        if rule.judge() != Judge::Test && !names(&steps[rule.model()], &name) {
            unread.push(format!("{rule}: the model's steps never read {name}"));
        }
        // A guard calls `holds(Rule::X, condition)` or, if the rule is a way of doing something, `on(Rule::X)`.
        // `HeldResponses::respond` calls `holds` with the rule that it is given.
        let forms = [format!(".holds({name},"), format!(".on({name})"), format!(".respond({name},")];
        let guarded = forms.iter().any(|form| broker.contains(form));
        match (rule.judge(), guarded) {
            (Judge::ModelAlone | Judge::KafkaModel, true) => {
                unread.push(format!("{rule}: the broker has it, so it is Judge::Model"))
            }
            (Judge::Model | Judge::Test, false) => {
                unread.push(format!("{rule}: no guard of the broker's core reads {name}"));
            }
            _ => {}
        }
    }
    unread
}

#[test]
fn every_rule_is_read_by_a_model_step_and_by_a_guard_of_the_broker() {
    fail_with(unread_rules(&steps(), &source(&["impl/core/src"])));
}

#[test]
fn unread_rules_are_reported() {
    let of = |model| Rule::ALL.iter().filter(move |rule| rule.model() == model);
    let steps = of_models(|model| of(model).map(|rule| format!("guard(Rule::{rule:?},")).collect());
    let guarded = Rule::ALL.iter().filter(|rule| matches!(rule.judge(), Judge::Model | Judge::Test));
    let broker: String = guarded.map(|rule| format!("rules.on(Rule::{rule:?})")).collect();
    assert!(unread_rules(&steps, &broker).is_empty());
    if let Some(alone) = Rule::ALL.iter().find(|rule| rule.judge() == Judge::ModelAlone) {
        assert_eq!(unread_rules(&steps, &format!("{broker}rules.holds(Rule::{alone:?},x)")).len(), 1);
    }
    let longer = of_models(|model| steps[model].replace("AckMinIsr", "AckMinIsrs"));
    assert_eq!(unread_rules(&longer, &broker).len(), 1);
    // Give each model the code of another model, so that none of its own rules is found.
    let elsewhere = of_models(|model| steps[if model == "groups" { "replication" } else { "groups" }].clone());
    assert_eq!(unread_rules(&elsewhere, &broker).len(), Rule::ALL.iter().filter(|r| r.judge() != Judge::Test).count());
    assert_eq!(unread_rules(&steps, &broker.replace("on(Rule::AckMinIsr)", "say(Rule::AckMinIsr)")).len(), 1);
    assert_eq!(code_of("a\n#[cfg(test)]\nmod tests;\nb"), "ab");
    assert_eq!(code_of("a // Rule::X\n b\n#[cfg(test)]\nmod tests { Rule::Y }"), "ab");
}

/// Rules without a mutant, and mutants that do not match their rule or its section.
fn mismatched_mutants(sections: &[Section], mutant: impl Fn(Rule) -> Option<Planned>) -> Vec<String> {
    let mut mismatched = Vec::new();
    for rule in Rule::ALL.iter().copied() {
        let prose = sections.iter().find(|s| s.what == "rule" && s.id == rule.id());
        let says_alone = prose.is_some_and(|s| s.text.contains("*Alone.* "));
        match (rule.judge(), mutant(rule)) {
            (Judge::Model | Judge::ModelAlone, None) => {
                mismatched.push(format!("{rule}: the model has no mutant without it"))
            }
            (Judge::Test | Judge::KafkaModel, Some(_)) => {
                mismatched.push(format!("{rule}: has a mutant, so the model checks it"))
            }
            (Judge::Test | Judge::KafkaModel, None) => {}
            (Judge::Model | Judge::ModelAlone, Some(mutant)) => {
                if (mutant.rule, mutant.model) != (rule, rule.model()) {
                    mismatched.push(format!("{rule}: its mutant lacks {}, of the model {}", mutant.rule, mutant.model));
                }
                // If the protocol works without a rule, that is a finding. The section of the rule must say so, with
                // the reason and the bound.
                if matches!(mutant.expected, ExpectedResult::Explained(_)) != says_alone {
                    let expected = mutant.expected;
                    mismatched
                        .push(format!("{rule}: the mutant is {expected:?}, the section has *Alone.*: {says_alone}"));
                }
                let bound = format!("`{}`", line(&mutant.bound));
                if says_alone && !prose.is_some_and(|s| s.text.replace('\n', " ").contains(&bound)) {
                    mismatched.push(format!("{rule}: *Alone.* does not say that nothing breaks in {bound}"));
                }
            }
        }
    }
    mismatched
}

#[test]
fn every_rule_of_a_model_has_a_mutant_and_its_section_states_the_result() {
    fail_with(mismatched_mutants(&all_sections(), planned));
}

#[test]
fn missing_mutants_and_sections_with_a_wrong_result_are_reported() {
    let sections = all_sections();
    let none_for = |lacking: Rule| move |rule| planned(rule).filter(|_| rule != lacking);
    assert_eq!(mismatched_mutants(&sections, none_for(Rule::ReadHighWatermark)).len(), 1);
    let explained = |rule| {
        let harmless = ExpectedResult::Explained("only for this test");
        planned(rule).map(|m| if rule == Rule::ReadHighWatermark { Planned { expected: harmless, ..m } } else { m })
    };
    assert_eq!(mismatched_mutants(&sections, explained).len(), 1);
}

//! Every invariant has a predicate in its model, and a mutant that breaks it.

use std::collections::BTreeMap;

use bellwether_check::examples::{Cause, Example};
use bellwether_trace::{Invariant, Kind};

use crate::fail_with;
use crate::files::read;
use crate::generator::examples;
use crate::sections::{Section, all_sections};
use crate::sources::{code_of, folder_of, holds_in, names, of_models};

/// The predicates of the models: only the function `holds`, since the code around it may also name invariants.
fn predicates() -> BTreeMap<&'static str, String> {
    of_models(|model| {
        let text = read(&format!("{}/properties.rs", folder_of(model)));
        code_of(holds_in(&text).unwrap_or_else(|| panic!("{model} has no predicates")))
    })
}

/// Invariants without a predicate in the model, or without a mutant that breaks them unless their section explains why.
fn untested_invariants(sections: &[Section], predicates: &BTreeMap<&str, String>, mutants: &[Example]) -> Vec<String> {
    let mut untested = Vec::new();
    for invariant in Invariant::ALL.iter().copied() {
        if !names(&predicates[invariant.model()], &format!("Invariant::{invariant:?}")) {
            untested.push(format!("{invariant}: the model has no predicate for it"));
        }
        let broken = mutants.iter().any(|mutant| mutant.invariant == invariant);
        let prose = sections.iter().find(|s| s.what == "invariant" && s.id == invariant.id());
        let explained = prose.is_some_and(|s| s.text.contains("*No mutant.* "));
        if invariant.kind() != Kind::Sometimes && broken == explained {
            untested
                .push(format!("{invariant}: broken by a mutant: {broken}, the section has *No mutant.*: {explained}"));
        }
    }
    untested
}

fn examples_of_mutants() -> Vec<Example> {
    examples::listed().into_iter().filter(|example| matches!(example.cause, Cause::Without(_))).collect()
}

#[test]
fn every_invariant_has_a_predicate_and_a_mutant_or_an_explanation() {
    let mutants = examples_of_mutants();
    fail_with(untested_invariants(&all_sections(), &predicates(), &mutants));
}

#[test]
fn invariants_without_a_predicate_or_a_mutant_are_reported() {
    let sections = all_sections();
    let of = |model| Invariant::ALL.iter().filter(move |invariant| invariant.model() == model);
    let code = of_models(|model| of(model).map(|invariant| format!("Invariant::{invariant:?}=>")).collect());
    let mutants = examples_of_mutants();
    let without: Vec<Example> = mutants.iter().filter(|m| m.invariant != Invariant::StrongIsr).cloned().collect();
    assert_eq!(untested_invariants(&sections, &code, &mutants), [""; 0]);
    assert_eq!(untested_invariants(&sections, &code, &without).len(), 1);
    let lacking = of_models(|model| code[model].replace("Invariant::StrongIsr=>", ""));
    assert_eq!(untested_invariants(&sections, &lacking, &mutants).len(), 1);
    let elsewhere = of_models(|_| code["groups"].clone());
    let others = Invariant::ALL.iter().filter(|invariant| invariant.model() != "groups");
    assert_eq!(untested_invariants(&sections, &elsewhere, &mutants).len(), others.count());
    assert_eq!(holds_in("fn is_guaranteed() {\n A\n}\npub fn holds() {\n B\n}\nfn c() {\n C\n}\n"), Some("() {\n B"));
}

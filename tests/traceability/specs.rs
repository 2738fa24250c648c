//! The specs have one section for each rule and invariant of the registry, and the code that they name exists.

use std::collections::BTreeMap;

use bellwether_trace::{Invariant, Kind, Rule};

use crate::events::EVENTS;
use crate::fail_with;
use crate::sections::{Section, all_sections, sections};
use crate::sources::{names, source};

/// Sections that the specs lack, or that are unknown to the registry.
fn gaps_in_specs(sections: &[Section]) -> Vec<String> {
    let mut gaps = Vec::new();
    let mut seen: BTreeMap<&str, &str> = BTreeMap::new();
    for section in sections {
        let id = section.id.as_str();
        if let Some(before) = seen.insert(id, &section.file) {
            gaps.push(format!("{id} has a section in {before} and one in {}", section.file));
        }
        let known = match section.what.as_str() {
            "rule" => id.parse::<Rule>().is_ok(),
            "invariant" => id.parse::<Invariant>().is_ok(),
            "deviation" => section.file.ends_with("deviations.md") || section.file == "clients.md",
            _ => false,
        };
        if !known {
            gaps.push(format!("{}: the registry has no {}[{id}]", section.file, section.what));
        }
    }
    let find = |what: &str, id: &str| sections.iter().find(|s| s.what == what && s.id == id);
    let mut demand = |what: &str, id: &str, source: &str, parts: &[&str]| {
        let Some(section) = find(what, id) else { return gaps.push(format!("no section {what}[{id}]")) };
        for part in parts.iter().filter(|part| !section.text.contains(&format!("*{part}.* "))) {
            gaps.push(format!("{what}[{id}] has no paragraph *{part}.*"));
        }
        for reference in source.split([',', ' ']).filter(|word| word.starts_with("KIP-") || word.starts_with("KAFKA-"))
        {
            if !names(&section.text, reference) {
                gaps.push(format!("{what}[{id}] does not name its source {reference}"));
            }
        }
    };
    for rule in Rule::ALL {
        demand("rule", rule.id(), rule.source(), &["Why", "Without it", "Source", "Where"]);
    }
    for invariant in Invariant::ALL {
        // The oracle takes the steps of replication in the model's own state, and evaluates the model's predicates there.
        // That state lacks what producers and consumers remember.
        let is_of_clients = ["producer.", "consumer."].iter().any(|start| invariant.id().starts_with(start));
        let is_shared = invariant.model() == "replication" && invariant.kind() == Kind::Always && !is_of_clients;
        let parts = ["Why", "Source", "On traces"];
        let count = if is_shared || invariant.kind() == Kind::Sometimes { 2 } else { 3 };
        demand("invariant", invariant.id(), invariant.source(), &parts[..count]);
    }
    for section in sections.iter().filter(|s| s.what == "deviation") {
        demand("deviation", &section.id, "", &["Reason"]);
    }
    gaps
}

#[test]
fn every_rule_and_invariant_has_exactly_one_section_and_no_label_is_unknown() {
    fail_with(gaps_in_specs(&all_sections()));
}

#[test]
fn missing_duplicate_and_unknown_sections_are_reported() {
    let mut sections = all_sections();
    let removed = sections.iter().position(|s| s.id == "fetch.leader-epoch").unwrap();
    let section = sections.remove(removed);
    assert_eq!(gaps_in_specs(&sections), ["no section rule[fetch.leader-epoch]"]);

    sections.push(Section { text: section.text.replace("*Why.*", "Why").replace("KIP-320", "KIP-3200"), ..section });
    let gaps = gaps_in_specs(&sections);
    assert_eq!(gaps.len(), 2, "{gaps:?}");

    let mut sections = all_sections();
    sections.extend(self::sections("acks.md", "### rule[acks.min-isr]\n\n### rule[acks.nonsense]\n\n### lemma[x]\n"));
    let gaps = gaps_in_specs(&sections);
    assert_eq!(gaps.len(), 3, "{gaps:?}");
}

/// Names in *Where.* paragraphs that do not exist as actions of the model, events of the vocabulary, or methods of the
/// broker.
fn wrong_places(sections: &[Section], model: &str, broker: &str) -> Vec<String> {
    let mut wrong = Vec::new();
    for section in sections.iter().filter(|s| s.what == "rule") {
        let Some(paragraph) = section.text.split("\n\n").find_map(|p| p.trim_start().strip_prefix("*Where.* ")) else {
            continue;
        };
        for (party, text) in parties(paragraph) {
            for name in text.split('`').skip(1).step_by(2) {
                let there = match party {
                    "Model" => names(model, &format!("Action::{name}")),
                    "Oracle" => EVENTS.iter().any(|(_, wire)| *wire == name) || FIELDS.contains(&name),
                    _ => match name.split_once("::") {
                        Some((_, method)) => names(broker, &format!("fn{method}")),
                        None => names(broker, &format!("struct{name}")) || names(broker, &format!("enum{name}")),
                    },
                };
                if !there {
                    wrong.push(format!("rule[{}]: {party} has no `{name}`", section.id));
                }
            }
        }
    }
    wrong
}

/// Words in *Where.* paragraphs that are fields or values of events.
const FIELDS: &[&str] = &["changes", "truncated"];

/// Splits "Model: … Oracle: … Broker: …" into its parts.
fn parties(paragraph: &str) -> Vec<(&'static str, &str)> {
    let mut at: Vec<(usize, &'static str)> =
        ["Model", "Oracle", "Broker"].iter().filter_map(|p| Some((paragraph.find(&format!("{p}:"))?, *p))).collect();
    at.sort();
    let ends = at.iter().skip(1).map(|(start, _)| *start).chain([paragraph.len()]);
    at.iter().zip(ends).map(|((start, party), end)| (*party, &paragraph[*start..end])).collect()
}

#[test]
fn code_named_in_the_specs_exists() {
    fail_with(wrong_places(&all_sections(), &source(&["model/src"]), &source(&["impl/core/src", "impl/log/src"])));
}

#[test]
fn names_that_do_not_exist_are_reported() {
    let page =
        "### rule[a.b]\n\n*Where.* Model: `Receive`. Oracle: `receiv`. Broker: `Partition::receive_it`, `Wheel`.\n\nx";
    let wrong = wrong_places(&sections("a.md", page), "Action::Receive{", "fnreceive(");
    assert_eq!(wrong.len(), 3, "{wrong:?}");
}

//! Specs, registry, models, oracle and broker use the same rules, invariants and events. Any gap fails here.
//!
//! The sources are searched as text, without comments and test modules: the tests are about names, not logic, and the
//! names must be where a reader looks for them. Each check is a function from texts to what is missing, and the last
//! test of each part runs it on a text with a gap.

#[path = "traceability/events.rs"]
mod events;
#[path = "traceability/examples.rs"]
mod examples;
#[path = "traceability/generated.rs"]
mod generated;
#[path = "traceability/pictures.rs"]
mod pictures;
#[path = "traceability/predicates.rs"]
mod predicates;
#[path = "traceability/verdicts.rs"]
mod verdicts;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use bellwether_check::examples::{Cause, Example};
use bellwether_model::bound::line;
use bellwether_model::check::{MODELS, Planned, planned};
use bellwether_model::rules::ExpectedResult;
use bellwether_trace::{Invariant, Judge, Kind, Rule};
use events::EVENTS;

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// Whether to write the generated files, instead of comparing them.
fn rewrites() -> bool {
    std::env::var_os("BELLWETHER_REWRITE").is_some()
}

/// The code of all Rust files in these folders as one text, without comments, test modules and white space, so that
/// line breaks cannot hide a name.
fn source(folders: &[&str]) -> String {
    source_without(folders, &[])
}

/// Like [`source`], but skips files with these names.
fn source_without(folders: &[&str], left_out: &[&str]) -> String {
    let mut folders: Vec<PathBuf> = folders.iter().map(|folder| root().join(folder)).collect();
    let mut paths = Vec::new();
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).unwrap_or_else(|e| panic!("{}: {e}", folder.display())).map(Result::unwrap) {
            let path = entry.path();
            let name = entry.file_name().to_string_lossy().into_owned();
            if path.is_dir() {
                // Test modules may be folders.
                if name != "tests" {
                    folders.push(path);
                }
            } else if name.ends_with(".rs") && !name.ends_with("tests.rs") && !left_out.contains(&&*name) {
                paths.push(path);
            }
        }
    }
    paths.sort();
    paths.iter().map(|path| code_of(&fs::read_to_string(path).unwrap())).collect()
}

fn code_of(text: &str) -> String {
    let text = text.replace("#[cfg(test)]\nmod tests;", "");
    let before_tests = text.split("#[cfg(test)]\nmod ").next().unwrap_or("");
    let lines = before_tests.lines().map(|line| line.split("//").next().unwrap_or(""));
    lines.flat_map(str::chars).filter(|c| !c.is_whitespace()).collect()
}

fn folder_of(model: &str) -> String {
    format!("model/src/{}", model.replace('-', "_"))
}

/// One text per model.
fn of_models(text: impl Fn(&'static str) -> String) -> BTreeMap<&'static str, String> {
    MODELS.iter().map(|model| (*model, text(model))).collect()
}

/// The step functions of the models. This leaves out `model.rs`, which reads rules only to try fewer actions, and
/// `mutants.rs`, which lists all rules.
fn steps() -> BTreeMap<&'static str, String> {
    of_models(|model| source_without(&[&folder_of(model)], &["model.rs", "mutants.rs"]))
}

/// Whether this code contains the name itself, not only as part of a longer one.
fn names(code: &str, name: &str) -> bool {
    code.match_indices(name)
        .any(|(at, _)| code[at + name.len()..].chars().next().is_none_or(|c| !c.is_alphanumeric() && c != '_'))
}

fn fail_with(missing: Vec<String>) {
    assert!(missing.is_empty(), "\n{}", missing.join("\n"));
}

// The specs and the registry.

/// A labelled section: its kind (rule, invariant, deviation), id, file and text.
struct Section {
    what: String,
    id: String,
    file: String,
    text: String,
}

fn sections(file: &str, page: &str) -> Vec<Section> {
    let mut found: Vec<Section> = Vec::new();
    let mut open = false;
    for line in page.lines() {
        if line.starts_with('#') {
            let label = line.strip_prefix("### ").and_then(|l| l.strip_suffix(']')).and_then(|l| l.split_once('['));
            open = label.is_some();
            if let Some((what, id)) = label {
                found.push(Section { what: what.into(), id: id.into(), file: file.into(), text: String::new() });
            }
        } else if let Some(section) = found.last_mut().filter(|_| open) {
            section.text.push_str(line);
            section.text.push('\n');
        }
    }
    found
}

fn all_sections() -> Vec<Section> {
    let mut found = Vec::new();
    for entry in fs::read_dir(root().join("specs")).unwrap().map(Result::unwrap) {
        let file = entry.file_name().to_string_lossy().into_owned();
        if file.ends_with(".md") {
            found.extend(sections(&file, &fs::read_to_string(entry.path()).unwrap()));
        }
    }
    for file in ["model/deviations.md", "conformance/oracle/deviations.md"] {
        found.extend(sections(file, &fs::read_to_string(root().join(file)).unwrap()));
    }
    assert!(!found.is_empty());
    found
}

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

// Rules in model and broker.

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
            (Judge::ModelAlone, true) => unread.push(format!("{rule}: the broker has it, so it is Judge::Model")),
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
    let guarded = Rule::ALL.iter().filter(|rule| rule.judge() != Judge::ModelAlone);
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

// Mutants and invariants.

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
            (Judge::Test, Some(_)) => mismatched.push(format!("{rule}: has a mutant, so the model checks it")),
            (Judge::Test, None) => {}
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

/// The predicates of the models: only the function `holds`, since the code around it may also name invariants.
fn predicates() -> BTreeMap<&'static str, String> {
    of_models(|model| {
        let text = fs::read_to_string(root().join(folder_of(model)).join("properties.rs")).unwrap();
        code_of(holds_in(&text).unwrap_or_else(|| panic!("{model} has no predicates")))
    })
}

fn holds_in(properties: &str) -> Option<&str> {
    properties.split("pub fn holds").nth(1)?.split("\n}\n").next()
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
    assert_eq!(holds_in("fn promised() {\n A\n}\npub fn holds() {\n B\n}\nfn c() {\n C\n}\n"), Some("() {\n B"));
}

// The manual.

/// Differences between the manual's table of requests and the table of the wire crate.
fn wrong_versions(page: &str, wire: &str) -> Vec<String> {
    let mut wrong = Vec::new();
    let table = page.split("| request | versions |").nth(1).and_then(|rest| rest.split("\n\n").next()).unwrap_or("");
    let mut rows = 0;
    for row in table.lines().skip(2) {
        let cells: Vec<&str> = row.split('|').map(str::trim).collect();
        let range = cells.get(2).and_then(|versions| versions.split_once('–'));
        let (Some(name), Some((min, max))) = (cells.get(1), range) else {
            wrong.push(format!("docs/broker.md: not a row of requests: {row}"));
            continue;
        };
        rows += 1;
        let entries = [format!("ApiKey::{name},{min},{max}"), format!("ApiKey::{name},min:{min},max:{max}")];
        if !entries.iter().any(|entry| wire.contains(entry)) {
            wrong.push(format!("docs/broker.md: the broker does not serve {name} {min}–{max}"));
        }
    }
    let served = wire.split("SUPPORTED:").nth(1).and_then(|rest| rest.split("];").next()).unwrap_or("");
    let there = served.matches("ApiKey::").count();
    if rows != there {
        wrong.push(format!("docs/broker.md has {rows} requests, the broker serves {there}"));
    }
    wrong
}

#[test]
fn the_manual_lists_the_supported_requests() {
    let page = fs::read_to_string(root().join("docs/broker.md")).unwrap();
    fail_with(wrong_versions(&page, &source(&["impl/wire/src"])));
}

#[test]
fn wrong_versions_in_the_manual_are_reported() {
    let wire = "SUPPORTED:&[X]=&[range(ApiKey::Fetch,4,17),range(ApiKey::Produce,0,11),];INTERNAL";
    let page = "| request | versions | note |\n|---|---|---|\n| Fetch | 4–17 | |\n| Produce | 0–11 | |\n\nMore.";
    assert_eq!(wrong_versions(page, wire), [""; 0]);
    assert_eq!(wrong_versions(&page.replace("17", "18"), wire).len(), 1);
    assert_eq!(wrong_versions(&page.replace("| Produce | 0–11 | |\n", ""), wire).len(), 1);
}

// The TLA+ specifications.

/// Runs `compare.py --names`, which fails if the TLA+ specification lacks a rule or a key of the bound. It needs no
/// TLC, so the gate can run it.
fn compare_names(model: &str, script: &str) -> std::process::Output {
    std::process::Command::new("python3")
        .args([script, "--names", "--model", model, "--engine", env!("CARGO_BIN_EXE_bellwether")])
        .current_dir(root())
        .output()
        .expect("python3 starts")
}

#[test]
fn the_tla_specification_mentions_every_rule_and_bound() {
    let out = compare_names("replication", "specs/tla/compare.py");
    assert!(out.status.success(), "{}", String::from_utf8_lossy(&out.stderr));
}

#[test]
fn rules_and_bounds_missing_from_the_tla_specification_are_reported() {
    let (dir, folder) = (tempfile::tempdir().unwrap(), root().join("specs/tla"));
    // The script looks for its files in its own folder.
    for entry in fs::read_dir(&folder).unwrap().map(Result::unwrap) {
        fs::copy(entry.path(), dir.path().join(entry.file_name())).unwrap();
    }
    let script = dir.path().join("compare.py");
    let text = fs::read_to_string(&script).unwrap();
    for name in ["shutdown.leaves-isr", "spares"] {
        let line = format!("        \"{name}\":");
        let shorter: String =
            text.lines().filter(|l| !l.trim_start().starts_with(line.trim())).map(|l| format!("{l}\n")).collect();
        assert_ne!(shorter.lines().count(), text.lines().count(), "{name} is not a line of its own");
        fs::write(&script, shorter).unwrap();
        let out = compare_names("replication", script.to_str().unwrap());
        let stderr = String::from_utf8_lossy(&out.stderr).into_owned();
        assert!(out.status.code() == Some(2) && stderr.contains(name), "{stderr}");
    }
}

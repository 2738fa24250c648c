//! Gathers what is known about each invariant, and words it for the specs.

use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;

use bellwether_check::examples::{self, Cause};
use bellwether_check::report::{counted, listed};
use bellwether_model::check::MODELS;
use bellwether_model::kafka::LACKING;
use bellwether_proof::Theorem;
use bellwether_trace::{Invariant, Kind, Rule};
use serde_json::Value;

use super::markdown::{anchor, parts, wrapped};
use super::predicates::predicate;
use crate::files::{names_in, read, root};
use crate::sections::{Section, all_sections};

const TRACES: &str = "specs/findings/traces";

pub struct Evidence {
    sections: Vec<Section>,
    theorems: Vec<Theorem>,
    /// The searches of the recorded runs of the scope `deep`.
    searches: Vec<Value>,
    /// The recorded traces of Kafka that violate an invariant. Each is named after its finding.
    traces: BTreeMap<Invariant, BTreeSet<String>>,
    /// The links to the findings that name an invariant in their paragraph *Violates.*
    findings: BTreeMap<Invariant, BTreeSet<String>>,
}

impl Evidence {
    pub fn gather() -> Evidence {
        let searches_of = |model: &&str| {
            let run: Value = serde_json::from_str(&read(&format!("model/runs/{model}_scope-deep.json"))).unwrap();
            assert_eq!(run["ok"], true, "{model}");
            run["models"].as_array().unwrap().clone()
        };
        Evidence {
            sections: all_sections(),
            theorems: bellwether_proof::theorems(),
            searches: MODELS.iter().flat_map(searches_of).collect(),
            traces: violated_in_traces(),
            findings: violated_in_findings(),
        }
    }

    pub fn of_rule(&self, rule: Rule) -> Option<String> {
        LACKING.contains(&rule).then(|| {
            let page = read("specs/kafka.md");
            let (heading, _) = parts(&page).into_iter().find(|(_, text)| text.contains(&format!("[{rule}]("))).unwrap();
            format!("**Apache Kafka 4.4 [lacks this rule](kafka.md#{}).**", anchor(heading))
        })
    }

    pub fn of_invariant(&self, invariant: Invariant) -> String {
        let mut facts = Vec::new();
        if invariant.kind() != Kind::Sometimes {
            facts.push(("Our model", self.in_the_model(invariant)));
            facts.push(("Proof", self.proof(invariant)));
            facts.push(("Apache Kafka 4.4", self.on_kafka(invariant)));
            facts.push(("Protected by", self.protecting_rules(invariant)));
        }
        facts.extend(self.command(invariant).map(|command| ("Steps", format!("`bellwether {command}`"))));
        let items: Vec<_> =
            facts.iter().map(|(label, fact)| wrapped(&format!("- **{label}:** {fact}"), "  ")).collect();
        let source = predicate(invariant);
        format!("{}\n\n<details><summary>Predicate</summary>\n\n```rust\n{source}\n```\n\n</details>", items.join("\n"))
    }

    /// The verdicts of the model and the proof, as one cell of a table.
    pub fn in_our_protocol(&self, invariant: Invariant) -> &'static str {
        assert!(self.bounds_in_which_it_holds(invariant) > 0, "{invariant}");
        if self.theorem(invariant).is_some() { "holds, and is proved" } else { "holds" }
    }

    pub fn is_violated_on_kafka(&self, invariant: Invariant) -> bool {
        !self.seen_on_kafka(invariant).is_empty()
            || examples::find(invariant, Cause::Kafka).is_some()
            || self.has_known_exception(invariant)
    }

    fn address(&self, id: &str) -> String {
        let section = self.sections.iter().find(|section| section.id == id).unwrap();
        format!("{}#{}", section.file, anchor(&format!("{}[{id}]", section.what)))
    }

    fn bounds_in_which_it_holds(&self, invariant: Invariant) -> usize {
        self.searches.iter().filter(|search| search["properties"][invariant.id()] == "holds").count()
    }

    fn in_the_model(&self, invariant: Invariant) -> String {
        let bounds = self.bounds_in_which_it_holds(invariant);
        assert!(bounds > 0, "no recorded run has checked {invariant}");
        let section = self.sections.iter().find(|section| section.id == invariant.id()).unwrap();
        let has_conditions = section.text.contains("*Conditions.* ");
        let can_fail = examples::find(invariant, Cause::Settings).is_some();
        assert!(has_conditions || !can_fail, "{invariant} fails with some settings, and has no *Conditions.*");
        let conditions = if has_conditions { " on these conditions" } else { "" };
        format!("holds{conditions} ({} searched)", counted(bounds, "bound"))
    }

    fn theorem(&self, invariant: Invariant) -> Option<&Theorem> {
        self.theorems.iter().find(|theorem| theorem.invariants.contains(&invariant))
    }

    fn proof(&self, invariant: Invariant) -> String {
        match self.theorem(invariant) {
            Some(theorem) => format!("for our protocol, by [the theorem `{}`](../docs/proofs.md)", theorem.id),
            None => "none".to_owned(),
        }
    }

    /// The links to the findings in which Kafka has violated the invariant.
    fn seen_on_kafka(&self, invariant: Invariant) -> BTreeSet<String> {
        let traces = self.traces.get(&invariant).into_iter().flatten();
        let of_traces = traces.map(|name| format!("findings/{name}.md"));
        of_traces.chain(self.findings.get(&invariant).cloned().unwrap_or_default()).collect()
    }

    fn on_kafka(&self, invariant: Invariant) -> String {
        let findings = self.seen_on_kafka(invariant);
        let links: Vec<String> = (1..).zip(&findings).map(|(nth, address)| format!("[{nth}]({address})")).collect();
        let seen = match findings.first() {
            Some(only) if links.len() == 1 => Some(format!("[one finding]({only})")),
            Some(_) => Some(format!("these findings: {}", links.join(", "))),
            None => None,
        };
        match (seen, examples::find(invariant, Cause::Kafka)) {
            (Some(seen), Some(_)) => format!("**violated** in {seen}; also in our model of Kafka"),
            (Some(seen), None) => format!("**violated** in {seen}"),
            (None, Some(_)) => "**violated** in [our model of Kafka](kafka.md)".to_owned(),
            (None, None) if self.has_known_exception(invariant) => "the **known exception** above".to_owned(),
            (None, None) => "no violation known".to_owned(),
        }
    }

    /// Whether the invariant's section describes a violation for which there is neither a finding nor an example.
    fn has_known_exception(&self, invariant: Invariant) -> bool {
        self.sections.iter().any(|section| section.id == invariant.id() && section.text.contains("*Known exception.*"))
    }

    fn protecting_rules(&self, invariant: Invariant) -> String {
        let is_needed = |rule: &&Rule| examples::find(invariant, Cause::Without(**rule)).is_some();
        let link = |rule: &Rule| format!("[{rule}]({})", self.address(rule.id()));
        let links: Vec<String> = Rule::ALL.iter().filter(is_needed).map(link).collect();
        if links.is_empty() { "no single rule".to_owned() } else { listed(&links) }
    }

    /// A command that shows the invariant violated, on Kafka if possible.
    fn command(&self, invariant: Invariant) -> Option<String> {
        let trace = self.traces.get(&invariant).and_then(BTreeSet::first);
        match (examples::find(invariant, Cause::Kafka), trace) {
            (Some(_), _) => Some(format!("check --as kafka-4.4 --breaks {invariant}")),
            (None, Some(name)) => Some(format!("validate --as kafka-4.4 {TRACES}/{name}")),
            (None, None) => examples::of(invariant).next().map(|_| format!("check --breaks {invariant}")),
        }
    }
}

fn violated_in_traces() -> BTreeMap<Invariant, BTreeSet<String>> {
    let mut violated = BTreeMap::<_, BTreeSet<_>>::new();
    for name in names_in(TRACES, "") {
        let mut validate = Command::new(env!("CARGO_BIN_EXE_bellwether"));
        validate.args(["validate", "--as", "kafka-4.4", "--format", "json"]).arg(root().join(TRACES).join(&name));
        let report: Value = serde_json::from_slice(&validate.output().unwrap().stdout).unwrap();
        for file in report["traces"].as_array().unwrap() {
            assert_eq!(file["accepted"], true, "{name}");
            for violation in file["violations"].as_array().into_iter().flatten() {
                let invariant = violation["id"].as_str().unwrap().parse().unwrap();
                violated.entry(invariant).or_default().insert(name.clone());
            }
        }
    }
    assert!(violated.contains_key(&Invariant::AckedAllIsDurable), "the traces of the losses were not understood");
    violated
}

fn violated_in_findings() -> BTreeMap<Invariant, BTreeSet<String>> {
    let mut violated = BTreeMap::<_, BTreeSet<_>>::new();
    for name in names_in("specs/findings", ".md") {
        for (heading, text) in parts(&read(&format!("specs/findings/{name}"))) {
            let fragment = if heading.starts_with("##") { format!("#{}", anchor(heading)) } else { String::new() };
            let paragraphs = text.split("\n\n").filter(|paragraph| paragraph.starts_with("*Violates.*"));
            for id in paragraphs.flat_map(|paragraph| paragraph.split('`').skip(1).step_by(2)) {
                violated.entry(id.parse().unwrap()).or_default().insert(format!("findings/{name}{fragment}"));
            }
        }
    }
    violated
}

//! `bellwether spec`: lists rules and invariants, searches them, or explains one with the prose from `specs/`.

mod facts;
mod pages;
mod search;
mod site;

use std::fmt::Write as _;
use std::path::PathBuf;
use std::process::ExitCode;

use bellwether_check::Format;
use bellwether_model::bound;
use bellwether_model::check::{Planned, planned};
use bellwether_model::rules::ExpectedResult;
use bellwether_proof::Theorem;
use bellwether_trace::{Invariant, Judge, Kind, Rule};
pub(crate) use pages::introduction;
use serde_json::{Value, json};

use self::pages::PAGES;
use crate::prove::assumed_theorem;
use crate::report::{listed, print};

/// List the rules and invariants, search them, or explain one.
///
/// Exit codes: 0 something was found; 2 nothing was found, or wrong usage.
#[derive(clap::Args, Debug)]
#[command(after_help = "Examples:
  bellwether spec README.md
  bellwether spec acks.all-is-durable
  bellwether spec data loss
  bellwether spec kafka.md
  bellwether spec --html site")]
pub struct Args {
    /// Id of a rule, invariant or deviation, the file name of a page, or words to search for [default: list all]
    #[arg(value_name = "ID|WORDS")]
    words: Vec<String>,
    /// Write all specs to this directory as linked pages, each rule with the diagram of its mutant
    #[arg(long, value_name = "DIR", conflicts_with = "words")]
    html: Option<PathBuf>,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Human)]
    format: Format,
}

/// A labelled section of the prose: from its heading to the next one.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Section {
    what: &'static str,
    id: &'static str,
    file: &'static str,
    /// The hand-written prose.
    text: &'static str,
    /// What follows the prose: an invariant's verdicts and predicate, or that Kafka lacks a rule.
    generated: &'static str,
}

impl Section {
    /// What must be said wherever the statement is quoted without the rest of its section.
    fn warning(&self) -> String {
        let conditions = paragraph(self.text, "Conditions").map(|_| "on conditions");
        let remarks: Vec<&str> = conditions.into_iter().chain(facts::on_kafka(self.generated)).collect();
        if remarks.is_empty() { String::new() } else { format!(" [{}]", remarks.join("; ")) }
    }
}

/// Prints the list, one section or the results of a search, or writes the pages.
pub fn run(args: Args) -> anyhow::Result<ExitCode> {
    let (sections, asked) = (sections(), args.words.join(" "));
    let text = if let Some(directory) = &args.html {
        let (pages, index) = (site::write(directory, args.format == Format::Human)?, directory.join("index.html"));
        match args.format {
            Format::Human => format!("{pages} pages, starting at {}\n", index.display()),
            Format::Json => line(&json!({"command": "spec", "pages": pages, "index": index.to_string_lossy()})),
        }
    } else if args.words.is_empty() {
        list(&sections, args.format)
    } else if let Some(section) = sections.iter().find(|section| section.id == asked) {
        explain(section, args.format)
    } else if let Some((file, page)) = pages::find(&asked) {
        match args.format {
            Format::Human => page.to_owned(),
            Format::Json => line(&json!({"command": "spec", "file": file, "page": page})),
        }
    } else {
        let searched = [&sections[..], &passages()].concat();
        let found = search::search(&searched, &args.words);
        anyhow::ensure!(
            !found.is_empty(),
            "no rule, invariant or deviation is called '{asked}', and no page has these words; the closest ids are {}",
            closest(&asked, &sections)
        );
        matches(&found, args.format)
    };
    print(&text).map(|()| ExitCode::SUCCESS)
}

fn matches(found: &[&Section], format: Format) -> String {
    if format == Format::Json {
        let facts =
            |s: &&Section| json!({"id": s.id, "what": s.what, "statement": first_sentence(s.text), "file": s.file});
        return line(&json!({"command": "spec", "matches": found.iter().map(facts).collect::<Vec<_>>()}));
    }
    let entries = found.iter().map(|s| format!("{}[{}]\n  {}{}\n", s.what, s.id, first_sentence(s.text), s.warning()));
    entries.collect::<String>() + "\nThe best matches come first. Run `bellwether spec ID` for an explanation.\n"
}

fn sections() -> Vec<Section> {
    PAGES.iter().flat_map(|(file, page)| sections_of(file, page)).collect()
}

/// The rest of the book's pages, from one heading to the next. A passage has its page's name as its id, and its heading
/// as its first paragraph.
fn passages() -> Vec<Section> {
    let of_page = |(file, page): (&'static str, &'static str)| {
        let id = file.trim_start_matches("specs/");
        let texts = page.split("\n#").map(|text| text.trim_start_matches(['#', ' ']));
        let is_labelled = |text: &&str| text.lines().next().is_some_and(|heading| heading.ends_with(']'));
        texts.filter(move |text| !is_labelled(text)).map(move |text| Section {
            what: "page",
            id,
            file,
            text,
            generated: "",
        })
    };
    pages::of_the_book().flat_map(of_page).collect()
}

fn sections_of(file: &'static str, page: &'static str) -> Vec<Section> {
    let mut found = Vec::new();
    let mut rest = page;
    while let Some(at) = rest.find("\n### ") {
        rest = &rest[at + 1..];
        let (heading, body) = rest.split_once('\n').unwrap_or((rest, ""));
        let end = ["\n# ", "\n## ", "\n### "].iter().filter_map(|next| body.find(next)).min().unwrap_or(body.len());
        let label = heading["### ".len()..].strip_suffix(']');
        for what in ["rule", "invariant", "deviation"] {
            let id = label.and_then(|l| l.strip_prefix(what)).and_then(|l| l.strip_prefix('['));
            if let Some(id) = id {
                let (text, generated) = body[..end].split_once(facts::MARK).unwrap_or((&body[..end], ""));
                found.push(Section { what, id, file, text: text.trim(), generated: generated.trim() });
            }
        }
    }
    found
}

fn checked_by(rule: Rule) -> &'static str {
    match rule.judge() {
        Judge::Model | Judge::ModelAlone | Judge::KafkaModel => "model",
        Judge::Test => "test",
    }
}

fn kind(invariant: Invariant) -> &'static str {
    match invariant.kind() {
        Kind::Always => "always",
        Kind::Sometimes => "sometimes",
        Kind::Convergence => "convergence",
    }
}

fn list(sections: &[Section], format: Format) -> String {
    if format == Format::Json {
        let rules: Vec<_> = Rule::ALL.iter().map(|r| facts_of_rule(*r)).collect();
        let invariants: Vec<_> = Invariant::ALL.iter().map(|i| facts_of_invariant(*i)).collect();
        let deviations: Vec<_> = sections
            .iter()
            .filter(|s| s.what == "deviation")
            .map(|s| json!({"id": s.id, "statement": first_sentence(s.text), "file": s.file}))
            .collect();
        return line(&json!({"command": "spec", "rules": rules, "invariants": invariants, "deviations": deviations}));
    }
    let warning = |id: &str| sections.iter().find(|s| s.id == id).map(Section::warning).unwrap_or_default();
    let (possibilities, guarantees): (Vec<Invariant>, _) =
        Invariant::ALL.iter().partition(|invariant| invariant.kind() == Kind::Sometimes);
    let mut out = String::new();
    for (heading, invariants) in [
        ("Invariants: what Bellwether's protocol guarantees.", guarantees),
        ("\nWhat can happen: situations that the checker must be able to reach.", possibilities),
    ] {
        let _ = writeln!(out, "{heading}\n");
        for invariant in invariants {
            let id = invariant.id();
            let _ = writeln!(out, "  {id:<43}{:<13}{}{}", kind(invariant), invariant.statement(), warning(id));
        }
    }
    out.push_str("\nRules: the guards of the protocol, each checked by the model or by tests.\n\n");
    for rule in Rule::ALL {
        let _ = writeln!(out, "  {:<34}{:<11}{}{}", rule.id(), checked_by(*rule), rule.statement(), warning(rule.id()));
    }
    out.push_str("\nDeviations: deliberate differences between model, broker and Kafka.\n\n");
    for section in sections.iter().filter(|s| s.what == "deviation") {
        let _ = writeln!(out, "  {:<45}{}", section.id, first_sentence(section.text));
    }
    out.push_str("\nRun `bellwether spec ID` for an explanation, or `bellwether spec README.md` for an overview.\n");
    out
}

fn facts_of_rule(rule: Rule) -> Value {
    let name = format!("{rule:?}");
    json!({"id": rule.id(), "name": name, "statement": rule.statement(), "judge": checked_by(rule), "model": rule.model(),
        "broker": rule.judge() != Judge::ModelAlone, "source": rule.source()})
}

fn facts_of_invariant(invariant: Invariant) -> Value {
    let (name, kind) = (format!("{invariant:?}"), kind(invariant));
    json!({"id": invariant.id(), "name": name, "statement": invariant.statement(), "kind": kind, "model": invariant.model(), "source": invariant.source()})
}

fn explain(section: &Section, format: Format) -> String {
    let rule: Option<Rule> = section.id.parse().ok().filter(|_| section.what == "rule");
    let invariant: Option<Invariant> = section.id.parse().ok().filter(|_| section.what == "invariant");
    if format == Format::Json {
        let mut facts = match (rule, invariant) {
            (Some(rule), _) => facts_of_rule(rule),
            (_, Some(invariant)) => facts_of_invariant(invariant),
            _ => json!({"id": section.id, "statement": first_sentence(section.text)}),
        };
        if let Some(fields) = facts.as_object_mut() {
            fields.insert("command".into(), "spec".into());
            fields.insert("what".into(), section.what.into());
            fields.insert("file".into(), section.file.into());
            for part in ["Conditions", "Why", "Without it", "Where", "Reason"] {
                let key = part.to_lowercase().replace(' ', "_");
                fields.insert(key, paragraph(section.text, part).map_or(Value::Null, Value::from));
            }
            fields.insert("theorems".into(), theorems(rule, invariant).iter().map(|theorem| theorem.id).collect());
            if invariant.is_some() {
                fields.extend(facts::fields(section.generated).map(|(key, value)| (key.to_owned(), value)));
            }
            fields.insert("section".into(), section.text.into());
            fields.insert("mutant".into(), rule.and_then(planned).map_or(Value::Null, |m| facts_of_mutant(&m)));
        }
        return line(&facts);
    }
    let mut out = format!("{}[{}]", section.what, section.id);
    match (rule, invariant) {
        (Some(rule), _) => _ = write!(out, "  checked by: {}", checked_by(rule)),
        (_, Some(invariant)) => _ = write!(out, "  kind: {}", kind(invariant)),
        _ => {}
    }
    let prose: Vec<&str> = section.text.split("\n\n").filter(|paragraph| !paragraph.starts_with("![")).collect();
    let _ = writeln!(out, "  ({})\n\n{}", section.file, prose.join("\n\n"));
    if !section.generated.is_empty() {
        let _ = write!(out, "\n{}", facts::plain(section.generated));
    }
    out += &evidence(rule, invariant);
    if let Some(mutant) = rule.and_then(planned) {
        let _ = write!(out, "\nWithout this rule, in the model with the bound {}: ", bound::line(&mutant.bound));
        let _ = match mutant.expected {
            ExpectedResult::Caught(Some(invariant)) => writeln!(out, "{invariant} is violated."),
            ExpectedResult::Caught(None) => writeln!(out, "an invariant is violated."),
            ExpectedResult::Explained(why) => writeln!(out, "no invariant is violated. {why}"),
        };
        let _ = writeln!(out, "To reproduce: bellwether check --mutant {}", mutant.rule);
    }
    out
}

/// The theorems that rely on the rule, or that imply the invariant.
fn theorems(rule: Option<Rule>, invariant: Option<Invariant>) -> Vec<Theorem> {
    let mut all = bellwether_proof::theorems();
    all.retain(|theorem| {
        rule.is_some_and(|rule| theorem.rules.contains(&rule))
            || invariant.is_some_and(|i| theorem.invariants.contains(&i))
    });
    all
}

/// The limits of an invariant's proof, or which proofs rely on a rule.
fn evidence(rule: Option<Rule>, invariant: Option<Invariant>) -> String {
    match (&theorems(rule, invariant)[..], rule) {
        ([], ..) => String::new(),
        (all, Some(rule)) => {
            let ids: Vec<String> = all.iter().map(|theorem| theorem.id.to_owned()).collect();
            format!("\nThe proof of {} relies on this rule: bellwether prove --mutant {rule}\n", listed(&ids))
        }
        ([theorem, ..], ..) => {
            let assumed = theorem.assumes_theorems.iter().map(|id| format!("- {}\n", assumed_theorem(id)));
            let limits: String = assumed.chain(theorem.assumes.iter().map(|limit| format!("- {limit}\n"))).collect();
            format!(
                "\nIn Bellwether's protocol, this is proved for any size (bellwether prove {}), with these limits:\n{limits}",
                theorem.id
            )
        }
    }
}

fn facts_of_mutant(mutant: &Planned) -> Value {
    let (caught_by, explained) = match mutant.expected {
        ExpectedResult::Caught(invariant) => (invariant.map(Invariant::id), None),
        ExpectedResult::Explained(why) => (None, Some(why)),
    };
    json!({"bound": mutant.bound, "caught_by": caught_by, "explained": explained})
}

fn line(value: &Value) -> String {
    format!("{value}\n")
}

/// The first sentence, on one line.
fn first_sentence(text: &str) -> String {
    let flat = text.split("\n\n").next().unwrap_or("").split_whitespace().collect::<Vec<_>>().join(" ");
    match flat.find(". ") {
        Some(end) => flat[..=end].to_string(),
        None => flat,
    }
}

/// The paragraph that starts with `*title.*`, on one line and without its title.
fn paragraph(text: &str, title: &str) -> Option<String> {
    let head = format!("*{title}.*");
    let found = text.split("\n\n").find_map(|p| p.trim_start().strip_prefix(&head))?;
    Some(found.split_whitespace().collect::<Vec<_>>().join(" "))
}

/// Up to three ids: those that contain the typed text, then those with the smallest edit distance.
fn closest(typed: &str, sections: &[Section]) -> String {
    let mut ids: Vec<_> = sections.iter().map(|s| s.id).collect();
    ids.sort_by_key(|id| (!id.contains(typed), strsim::levenshtein(typed, id)));
    ids.truncate(3);
    ids.join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rule_and_invariant_has_a_section_with_an_explanation() {
        let sections = sections();
        for rule in Rule::ALL {
            let section = sections.iter().find(|s| s.what == "rule" && s.id == rule.id());
            let section = section.unwrap_or_else(|| panic!("no section for {rule}"));
            let json: Value = serde_json::from_str(&explain(section, Format::Json)).unwrap();
            for part in ["why", "without_it", "where"] {
                assert!(json[part].as_str().is_some_and(|text| text.len() > 10), "{rule} lacks {part}");
            }
            assert!(explain(section, Format::Human).contains("*Without it.*"), "{rule}");
        }
        for invariant in Invariant::ALL {
            let section = sections.iter().find(|s| s.what == "invariant" && s.id == invariant.id());
            let section = section.unwrap_or_else(|| panic!("no section for {invariant}"));
            assert!(paragraph(section.text, "Why").is_some(), "{invariant}");
        }
        for deviation in sections.iter().filter(|s| s.what == "deviation") {
            assert!(paragraph(deviation.text, "Reason").is_some(), "{}", deviation.id);
        }
    }

    #[test]
    fn an_invariant_is_never_shown_without_the_verdict_on_kafka() {
        let sections = sections();
        let durable = sections.iter().find(|s| s.id == "acks.all-is-durable").unwrap();
        let explained = explain(durable, Format::Human);
        assert!(explained.contains("\nApache Kafka 4.4: violated in "), "{explained}");
        assert!(explained.contains("findings/removed-replica.md") && !explained.contains("<details>"), "{explained}");
        for quoted in [matches(&[durable], Format::Human), list(&sections, Format::Human)] {
            assert!(quoted.contains("later epoch. [on conditions; Apache Kafka can violate it]"), "{quoted}");
        }

        for rule in Rule::ALL {
            let section = sections.iter().find(|s| s.id == rule.id()).unwrap();
            assert_eq!(section.warning().contains("lacks"), bellwether_model::kafka::LACKING.contains(rule), "{rule}");
        }

        let json: Value = serde_json::from_str(&explain(durable, Format::Json)).unwrap();
        assert!(json["verdicts"]["kafka"].as_str().unwrap().starts_with("violated"));
        assert!(json["protected_by"].as_array().unwrap().contains(&"acks.all-high-watermark".into()));
        assert!(json["predicate"].as_str().unwrap().contains("state.acked_all"));
        assert_eq!(json["steps_command"], "bellwether check --as kafka-4.4 --breaks acks.all-is-durable");
    }

    #[test]
    fn a_section_ends_at_the_next_heading() {
        let page = "# P\n\n### rule[a.b]\n\nOne. Two.\n\n*Why.* So\nit is.\n\n## Q\n\n### invariant[c.d]\n\nThree.\n";
        let found = sections_of("p.md", page);
        assert_eq!(found.len(), 2);
        assert_eq!((found[0].what, found[0].id, found[0].text), ("rule", "a.b", "One. Two.\n\n*Why.* So\nit is."));
        assert_eq!((found[1].what, found[1].id, found[1].text), ("invariant", "c.d", "Three."));
        assert_eq!(first_sentence(found[0].text), "One.");
        assert_eq!(paragraph(found[0].text, "Why").as_deref(), Some("So it is."));
    }

    #[test]
    fn a_mistyped_id_suggests_similar_ids() {
        let sections = sections();
        assert!(closest("fetch.leader-epok", &sections).starts_with("fetch.leader-epoch"));
        assert!(closest("epoch-start", &sections).starts_with("isr.expand-epoch-start"));
    }

    #[test]
    fn both_formats_list_every_rule_and_invariant() {
        let sections = sections();
        let json: Value = serde_json::from_str(&list(&sections, Format::Json)).unwrap();
        assert_eq!(json["rules"].as_array().map(Vec::len), Some(Rule::ALL.len()));
        assert_eq!(json["invariants"].as_array().map(Vec::len), Some(Invariant::ALL.len()));
        let human = list(&sections, Format::Human);
        assert!(sections.iter().all(|s| human.contains(s.id)));
    }
}

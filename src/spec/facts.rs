//! Reads the generated end of a section, which `tests/traceability/generator/verdicts.rs` writes, and shows Markdown on a terminal.

use pulldown_cmark::{Event, Parser, Tag, TagEnd};
use serde_json::{Value, json};

/// Separates the hand-written text of a section from the generated text.
pub(super) const MARK: &str = "<!-- generated -->";
/// The lines around a predicate, which a browser folds away.
pub(super) const FOLD: [&str; 2] = ["<details><summary>Predicate</summary>", "</details>"];

/// The generated facts of an invariant, as fields of JSON.
pub(super) fn fields(generated: &str) -> [(&'static str, Value); 4] {
    let lines = plain(generated);
    let fact = |label: &str| lines.lines().find_map(|line| line.strip_prefix(label)?.strip_prefix(": "));
    let rules = fact("Protected by").unwrap_or_default().split([',', ' ']).filter(|word| word.contains('.'));
    let predicate = generated.split("```").nth(1).and_then(|block| block.strip_prefix("rust\n"));
    [
        ("verdicts", json!({"model": fact("Our model"), "proof": fact("Proof"), "kafka": fact("Apache Kafka 4.4")})),
        ("protected_by", rules.collect()),
        ("steps_command", json!(fact("Steps"))),
        ("predicate", json!(predicate)),
    ]
}

/// In a few words, how Apache Kafka is known to fall short of the section's rule or invariant.
pub(super) fn on_kafka(generated: &str) -> Option<&'static str> {
    let remarks = [
        ("lacks this rule", "Apache Kafka lacks it"),
        ("](findings/", "Apache Kafka can violate it"),
        ("**violated**", "our model of Kafka violates it"),
    ];
    remarks.into_iter().find(|(words, _)| generated.contains(words)).map(|(_, remark)| remark)
}

/// The generated text without markup, with one line for each fact. A link to a finding becomes the finding's page, which
/// `bellwether spec` can print.
pub(super) fn plain(generated: &str) -> String {
    let (mut out, mut is_in_link_to_finding) = (String::new(), false);
    for event in Parser::new(generated) {
        match event {
            Event::Start(Tag::Link { dest_url, .. }) if dest_url.starts_with("findings/") => {
                out += &dest_url;
                is_in_link_to_finding = true;
            }
            Event::End(TagEnd::Link) => is_in_link_to_finding = false,
            Event::Text(text) | Event::Code(text) if !is_in_link_to_finding => out += &text,
            Event::SoftBreak => out.push(' '),
            Event::End(TagEnd::Item | TagEnd::Paragraph) => out.push('\n'),
            Event::Start(Tag::CodeBlock(_)) => out += "\nThe predicate:\n",
            _ => {}
        }
    }
    out
}

//! Brings a page of the specs up to date.
//!
//! The first paragraph of a rule or an invariant comes from the registry. Everything else that is generated stands at the
//! end of its section, after [`MARK`](super::markdown::MARK).

use bellwether_trace::{Invariant, Rule};

use super::markdown::{anchor, joined, parts, wrapped};
use super::verdicts::Evidence;

pub fn protocol_page(page: &str, evidence: &Evidence) -> String {
    let section = |(heading, text): (&str, &str)| {
        let id = heading.split(['[', ']']).nth(1).unwrap_or_default();
        let (statement, generated) = match (id.parse::<Rule>(), id.parse::<Invariant>()) {
            (Ok(rule), _) => (rule.statement(), evidence.of_rule(rule)),
            (_, Ok(invariant)) => (invariant.statement(), Some(evidence.of_invariant(invariant))),
            _ => return joined(heading, text, None),
        };
        let (_, explanation) = text.split_once("\n\n").unwrap();
        joined(heading, &format!("{}\n\n{explanation}", wrapped(statement, "")), generated)
    };
    parts(page).into_iter().map(section).collect::<Vec<_>>().join("\n")
}

/// Each `###` section of the overview is a guarantee, and names its invariant. The table of verdicts has a row for each.
pub fn overview(page: &str, evidence: &Evidence) -> String {
    let mut table = "| guarantee | our model | proof | Apache Kafka 4.4 |\n|---|---|---|---|".to_owned();
    for (heading, text) in parts(page) {
        let Some(title) = heading.strip_prefix("### ") else { continue };
        let (_, link) = text.split_once("**Invariant:** [").unwrap_or_else(|| panic!("{title} names no invariant"));
        let verdicts = evidence.in_brief(link.split(']').next().unwrap().parse().unwrap());
        table += &format!("\n| [{title}](#{}) | {} |", anchor(title), verdicts.join(" | "));
    }
    let section = |(heading, text)| joined(heading, text, (heading == "## The verdicts").then(|| table.clone()));
    parts(page).into_iter().map(section).collect::<Vec<_>>().join("\n")
}

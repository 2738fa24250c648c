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

/// How the likelihood of a violation begins, from the most likely to the least.
const LIKELIHOODS: [&str; 4] = ["high", "moderate", "low", "very low"];

/// Each `###` section of the overview is a guarantee, and names its invariant. The table of verdicts has a row for each.
pub fn overview(page: &str, evidence: &Evidence) -> String {
    let guarantees = parts(page).into_iter().filter_map(|(heading, text)| Some((heading.strip_prefix("### ")?, text)));
    let mut rows = Vec::from_iter(guarantees.map(|(title, text)| row(title, text, evidence)));
    rows.sort_by_key(|(rank, _)| *rank);
    let mut table = "| guarantee | Apache Kafka 4.4 | how likely | our model |\n|---|---|---|---|".to_owned();
    table.extend(rows.iter().map(|(_, row)| format!("\n{row}")));
    let section = |(heading, text)| joined(heading, text, (heading == "## The verdicts").then(|| table.clone()));
    parts(page).into_iter().map(section).collect::<Vec<_>>().join("\n")
}

/// A guarantee's row, and the rank of its likelihood. The section must say what a violation takes exactly if one is known.
fn row(title: &str, section: &str, evidence: &Evidence) -> (usize, String) {
    let item = |label: &str| {
        let text = section.split_once(&format!("- **{label}** "))?.1.split("\n- ").next()?;
        Some(Vec::from_iter(text.split_whitespace()).join(" ").trim_end_matches('.').to_owned())
    };
    let link = item("Invariant:").unwrap_or_else(|| panic!("{title} names no invariant"));
    let invariant: Invariant = link.split(['[', ']']).nth(1).unwrap().parse().unwrap();
    let violation = item("Kafka can still violate it if").zip(item("How likely:"));
    assert_eq!(violation.is_some(), evidence.is_violated_on_kafka(invariant), "does Kafka violate '{title}'?");
    let (rank, on_kafka) = match violation {
        Some((cause, likelihood)) => {
            let rank = LIKELIHOODS.iter().position(|word| likelihood.starts_with(word)).expect(title);
            let emphasis = if rank < 2 { "**" } else { "" };
            (rank, format!("can be violated if {cause} | {emphasis}{likelihood}{emphasis}"))
        }
        None => (LIKELIHOODS.len(), "no violation known | ".to_owned()),
    };
    (rank, format!("| [{title}](#{}) | {on_kafka} | {} |", anchor(title), evidence.in_our_protocol(invariant)))
}

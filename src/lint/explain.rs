//! `lint --explain`: why a finding matters, its shortest example, and the bounds in which its repair was checked.

use std::fmt::Write as _;

use bellwether_lint::checks::{Check, Finding};
use bellwether_model::guarantees::advice::{Advisor, Answer, never_departs};
use bellwether_model::kafka::Protocol;
use serde_json::json;

use super::bounds::in_words;
use crate::report::{answer, counterexample};

/// Explains `finding`, or else typical settings that get this kind of finding.
pub(super) fn explain(check: Check, finding: Option<&Finding>, as_json: bool) -> anyhow::Result<String> {
    let mut advisor = Advisor::with_all_records();
    let claim = finding.map_or_else(|| check.example(), |finding| finding.claim);
    let before = claim.map(|claim| claim.answer(&mut advisor, Protocol::Kafka44));
    // Kafka's own defects remain after any repair, so the repair is shown to hold without them.
    let repair = claim.zip(before.as_ref().and_then(|answer| answer.remedy.as_ref()));
    let after = repair.map(|(claim, changes)| {
        advisor.answer(&claim.setup.changed(changes), claim.anomaly, Protocol::Design, &never_departs)
    });
    let departure = claim
        .zip(before.as_ref())
        .and_then(|(claim, answer)| claim.departure(answer).or(claim.departure_after_remedy(answer)));
    if as_json {
        let all = json!({
            "command": "lint", "id": check.id(), "severity": check.severity().name(), "title": check.title(),
            "explanation": check.explanation(), "departure": departure.map(answer::departure_json),
            "example": before.as_ref().and_then(|answer| answer.example.as_ref()).map(answer::example_json),
            "explored": before.as_ref().map(|answer| &answer.explored),
            "explored_after_repair": after.as_ref().map(|answer| &answer.explored),
        });
        return Ok(format!("{all}\n"));
    }
    let mut out =
        format!("{}[{}]: {}\n\n{}\n", check.severity().name(), check.id(), check.title(), check.explanation());
    if let Some(finding) = finding {
        writeln!(out, "\n{}: {}", finding.place, finding.message)?;
    }
    if let Some(departure) = departure {
        writeln!(out, "\n{}", answer::departure(departure))?;
    }
    if let Some(answer @ Answer { example: Some(example), .. }) = &before {
        let bound = answer.explored.last().map(in_words).unwrap_or_default();
        let origin = format!("A shortest example in the model of Apache Kafka, with {bound}:");
        out.push('\n');
        counterexample::write(&mut out, "", example, &origin)?;
        answer.finding.iter().try_for_each(|finding| writeln!(out, "\nSee `{}`.", answer::reference(finding)))?;
    }
    if let Some(answer) = &after {
        let defects =
            if answer.on_kafka.is_some() { ", apart from Kafka's own defects (--explain kafka-defects)" } else { "" };
        writeln!(out, "\nAfter the repair, the model shows it in none of these bounds{defects}:")?;
        answer.explored.iter().try_for_each(|explored| writeln!(out, "  {}", in_words(explored)))?;
        writeln!(out, "{}", answer::faults(answer))?;
    }
    Ok(out)
}

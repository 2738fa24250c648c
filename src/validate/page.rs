//! The section of `validate --html` for one run.

use bellwether_model::counterexample::{Fact, Mark, MarkKind, Node, Step};
use bellwether_oracle::reader::Run;
use bellwether_oracle::{Moment, Verdict, last_moments};
use maud::{Markup, html};

use super::input::Topics;
use crate::report::page;

pub(super) fn section(verdict: &Verdict, run: Option<&Run>, topics: &Topics) -> Markup {
    html! { h2 { (super::heading(verdict)) } (named_rejection(verdict, run, topics)) }
}

/// The last events before a rejection, if there is one.
pub(crate) fn rejection(verdict: &Verdict, run: Option<&Run>) -> Markup {
    named_rejection(verdict, run, &run.map(Topics::of).unwrap_or_default())
}

fn named_rejection(verdict: &Verdict, run: Option<&Run>, topics: &Topics) -> Markup {
    let Some(rejected) = &verdict.rejected_at else { return html! {} };
    let step = |Moment { place, parties, event, state }| Step {
        text: topics.named(&format!("{place}: {event}")),
        parties,
        nodes: nodes(&topics.named(&state)),
    };
    let steps: Vec<Step> = run.map(last_moments).unwrap_or_default().into_iter().map(step).collect();
    // The oracle stops at the first event that the model does not allow, so that event is the last step.
    let marks = Vec::from_iter((!steps.is_empty()).then_some(Mark {
        step: steps.len(),
        kind: MarkKind::Violation,
        rule: None,
    }));
    html! {
        p.wrong { (topics.named(&super::reason(rejected))) }
        p {
            "The model does not allow line " (rejected.line) " of " (rejected.file.display()) ". "
            @if let Some(partition) = super::partition(rejected, topics) { "These are the last events of " (partition) "." }
        }
        (page::marked_steps(&[], &steps, &marks, true))
        @if !rejected.nearest.is_empty() {
            h3 { "The model would have allowed" }
            ul { @for event in &rejected.nearest { li { code { (topics.named(event)) } } } }
        }
    }
}

/// Parses the oracle's description of a state. Most of its lines begin with a node's name and a colon. Commas outside
/// brackets separate the facts.
fn nodes(state: &str) -> Vec<Node> {
    let node = |line: &str| {
        let (name, facts) = line.trim().split_once(": ").unwrap_or(("other", line));
        let mut depth = 0;
        let separates = |c: char| {
            depth += i32::from("[{(".contains(c)) - i32::from("]})".contains(c));
            c == ',' && depth == 0
        };
        let facts = facts.split(separates).map(|fact| ("", Fact::Text(fact.trim().to_owned())));
        Node { name: name.to_owned(), facts: facts.collect() }
    };
    state.lines().map(node).collect()
}

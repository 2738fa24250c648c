//! A run's part of the page of `validate --html`.

use bellwether_model::exchange::{Fact, Node, Step};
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
    html! {
        p {
            "The model does not explain line " (rejected.line) " of " (rejected.file.display()) ". "
            @if let Some(partition) = super::partition(rejected, topics) { "These are the last events of " (partition) "." }
        }
        (page::steps(&[], &steps, &topics.named(&super::reason(rejected)), true))
        @if !rejected.nearest.is_empty() {
            h3 { "The model would have allowed" }
            ul { @for event in &rejected.nearest { li { code { (topics.named(event)) } } } }
        }
    }
}

/// The oracle describes a state in lines, most of which begin with `node:`. Commas outside brackets separate facts.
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

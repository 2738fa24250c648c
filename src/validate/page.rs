//! The section of `validate --html` for one run.

use bellwether_model::counterexample::{Fact, Mark, MarkKind, Node, Step};
use bellwether_oracle::reader::{Run, RunEvents};
use bellwether_oracle::{Moment, RejectedAt, Rules, Verdict, moments_until};
use maud::{Markup, html};

use super::RunResult;
use super::input::Topics;
use crate::report::page;

/// With more events than this, the table of states is folded.
const MOST_UNFOLDED: usize = 12;

/// If the run `is_alone` on its page, the page's opening has already named its lost record.
pub(super) fn section(result: &RunResult, run: Option<&dyn RunEvents>, rules: Rules, is_alone: bool) -> Markup {
    let diagram = |last: &RejectedAt, is_allowed| {
        let moments = run.map(|run| moments_until(run, rules, last)).unwrap_or_default();
        diagram(last, is_allowed, moments, &result.topics)
    };
    html! {
        h2 { (super::heading(result)) }
        @if let Some(rejected) = &result.verdict.rejected_at { (diagram(rejected, false)) }
        @if let Some(lost) = result.lost().filter(|_| !is_alone) { p.wrong { (lost) } }
        @if let Some(steps) = result.story() {
            h3 { "The steps that led to the loss" }
            (page::marked_steps(&[], steps, &last_marked(steps), false))
        }
        @for (nth, violation) in result.shown_violations().enumerate() {
            details open[nth == 0 && result.story().is_none()] {
                summary { "The last events before the violation of " (violation.id.as_deref().unwrap_or_default()) }
                (diagram(violation, true))
            }
        }
        @if result.verdict.violations.len() > 1 {
            details {
                summary { "All " (result.verdict.violations.len()) " violations" }
                ul { @for at in result.worst_violations_first() {
                    li { (result.topics.named(&super::reason(at))) " (line " (at.line) " of " (at.file.display()) ")" }
                } }
            }
        }
    }
}

fn last_marked(steps: &[Step]) -> Vec<Mark> {
    Vec::from_iter((!steps.is_empty()).then_some(Mark { step: steps.len(), kind: MarkKind::Violation, rule: None }))
}

/// The last events before a rejection, if there is one.
pub(crate) fn rejection(verdict: &Verdict, run: Option<&Run>) -> Markup {
    let Some(rejected) = &verdict.rejected_at else { return html! {} };
    let moments = run.map(|run| moments_until(run, Rules::ALL, rejected)).unwrap_or_default();
    diagram(rejected, false, moments, &run.map(|run| Topics::of(run)).unwrap_or_default())
}

/// The events up to one that the model rejects, or that it allows although it breaks an invariant or a rule.
fn diagram(rejected: &RejectedAt, is_allowed: bool, moments: Vec<Moment>, topics: &Topics) -> Markup {
    let step = |Moment { place, parties, event, state }| Step {
        text: topics.named(&format!("{place}: {event}")),
        parties,
        nodes: nodes(&topics.named(&state)),
    };
    let steps: Vec<Step> = moments.into_iter().map(step).collect();
    html! {
        p.wrong { (topics.named(&super::reason(rejected))) }
        p {
            (if is_allowed { "The model allows line " } else { "The model does not allow line " }) (rejected.line) " of " (rejected.file.display()) ". "
            @if let Some(partition) = super::partition(rejected, topics) { "These are the last events of " (partition) "." }
        }
        (page::marked_steps(&[], &steps, &last_marked(&steps), steps.len() <= MOST_UNFOLDED))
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
        let mut node = Node::new(name, []);
        node.facts.extend(facts);
        node
    };
    state.lines().map(node).collect()
}

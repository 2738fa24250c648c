//! Finds the steps that cause a counterexample. Every mark comes from running the model, never from a step's text.

use bellwether_trace::Rule;
use serde::Serialize;

use super::Show;

/// Why a step is marked.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum MarkKind {
    /// The step is a fault, such as a crash, a forced election or a late message.
    Fault,
    /// The step would have had a different effect in the same state if the missing rule had been on.
    Changed,
    /// The path could not have taken this step if the missing rule had been on.
    Refused,
    /// The state after this step is the first one that is wrong.
    Violation,
}

/// A mark on a step of a counterexample.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Mark {
    /// The number of the step, from 1.
    pub step: usize,
    /// Why the step is marked.
    pub kind: MarkKind,
    /// The missing rule, for [`MarkKind::Changed`] and [`MarkKind::Refused`].
    pub rule: Option<Rule>,
}

/// A step of a path, as the model took it.
pub(super) struct Transition<M: Show> {
    /// The number of the step, from 1.
    pub(super) step: usize,
    pub(super) before: M::State,
    pub(super) action: M::Action,
    pub(super) after: M::State,
}

/// The marks of a path, in the order of its steps. `ends_in_violation` is true for a shortest path to a violation. Only
/// the last state of such a path violates the invariant.
pub(super) fn marks<M: Show>(model: &M, path: &[Transition<M>], ends_in_violation: bool) -> Vec<Mark> {
    let mark = |kind, taken: &Transition<M>| Mark { step: taken.step, kind, rule: None };
    let faults = path.iter().filter(|taken| model.is_fault(&taken.before, &taken.action, &taken.after));
    let mut marks: Vec<Mark> = faults.map(|taken| mark(MarkKind::Fault, taken)).collect();
    let missing: Vec<Rule> = Rule::ALL.iter().copied().filter(|rule| !model.rules().holds(*rule)).collect();
    for &rule in &missing {
        let repaired = model.with_rules(model.rules().with(rule));
        let (own, matters) = compare(model, &repaired, rule, path);
        // Apache Kafka lacks many rules, and most of them have nothing to do with a given counterexample.
        if matters || missing.len() == 1 {
            marks.extend(own);
        }
    }
    marks.extend(path.last().filter(|_| ends_in_violation).map(|taken| mark(MarkKind::Violation, taken)));
    marks.sort_by_key(|mark| (mark.step, mark.kind));
    marks
}

/// Replays a path in the `repaired` model, which also has `rule`, until that model refuses a step. Returns the marks,
/// and whether the rule matters: the replay is refused, its last step differs, or it leaves the nodes in a different state.
fn compare<M: Show>(model: &M, repaired: &M, rule: Rule, path: &[Transition<M>]) -> (Vec<Mark>, bool) {
    let (mut state, mut marks) = (repaired.init_states().swap_remove(0), Vec::new());
    for Transition { step, before, action, .. } in path {
        let mark = |kind| Mark { step: *step, kind, rule: Some(rule) };
        let Some(next) = repaired.next_state(&state, action.clone()) else {
            marks.push(mark(MarkKind::Refused));
            return (marks, true);
        };
        // Compare both models from `before`, not from `state`. Otherwise one difference would mark every later step.
        if repaired.effect(before, action) != model.effect(before, action) {
            marks.push(mark(MarkKind::Changed));
        }
        state = next;
    }
    let ends_differently = path.last().is_some_and(|last| {
        marks.last().is_some_and(|mark| mark.step == last.step) || model.nodes(&last.after) != model.nodes(&state)
    });
    (marks, ends_differently)
}

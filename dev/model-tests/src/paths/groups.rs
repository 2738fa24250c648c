//! Paths of the model of groups: written as traces for the oracle, and replayed in the core's coordinator.
//!
//! `script` says from the model's states alone what reaches a coordinator in each step, and what leaves it. A trace is
//! that script on a replicated log; [`replay`] gives its inputs to the core, and expects its outputs.

mod choices;
mod exchange;
mod messages;
mod names;
mod replay;
mod script;

use std::collections::{HashSet, VecDeque};

use bellwether_model::engine::Explore;
use bellwether_model::groups::mutants::mutant;
use bellwether_model::groups::{Action, Bound, Groups, State, step};
use bellwether_trace::Rule;

use crate::coordinate::replicas::Replicas;
use crate::walk::Random;
use choices::{is_drivable, next_steps, replaces_itself, weight};
use exchange::{Effect, Input};
use script::script;

pub use choices::bound;

/// A step of the model, or a request that leaves its state as it is.
#[derive(Clone, Copy, Debug)]
struct Step {
    before: State,
    action: Action,
    after: State,
}

/// A path from the model's initial state.
#[derive(Clone, Debug)]
pub struct Path {
    model: Groups,
    steps: Vec<Step>,
}

impl Path {
    /// A random path of at most `length` steps. With `drivable`, it takes only choices that the core has.
    pub fn random(seed: u64, bound: Bound, length: usize, drivable: bool) -> Path {
        let (mut path, mut random) = (Path { model: Groups::new(bound), steps: Vec::new() }, Random(seed));
        for _ in 0..length {
            let mut next = next_steps(&path.model, &path.end());
            next.retain(|step| !drivable || is_drivable(&path, step, &path.model.config));
            let mut left = random.below(next.iter().map(weight).sum());
            let chosen = next.into_iter().find(|step| left.checked_sub(weight(step)).map(|rest| left = rest).is_none());
            let Some(step) = chosen else { break };
            path.steps.push(step);
        }
        path
    }

    /// The path with these actions. None if the model does not allow one of them.
    pub fn of(bound: Bound, actions: &[Action]) -> Option<Path> {
        let mut path = Path { model: Groups::new(bound), steps: Vec::new() };
        for action in actions {
            let next = next_steps(&path.model, &path.end()).into_iter().find(|step| step.action == *action)?;
            path.steps.push(next);
        }
        Some(path)
    }

    /// The shortest drivable paths of the model without a rule that end with the first step which the rule forbids: at
    /// most `most`, within the bound of the rule's mutant.
    pub fn against(rule: Rule, most: usize) -> Vec<Path> {
        let Some(bound) = mutant(rule).map(|mutant| mutant.bound) else { return Vec::new() };
        let (start, full) = (Path { model: Groups::mutant(bound, rule), steps: Vec::new() }, bound.config());
        let (mut found, mut seen, mut queue) = (Vec::new(), HashSet::new(), VecDeque::from([(start.end(), start)]));
        // The first state is that of the full model after the same actions.
        while let Some((state, path)) = queue.pop_front().filter(|_| found.len() < most) {
            let config = &path.model.config;
            let drivable = |step: &Step| is_drivable(&path, step, config) && !replaces_itself(step, config);
            for next in next_steps(&path.model, &path.end()).into_iter().filter(drivable) {
                // A rule may change what a step takes from the budget, which no coordinator sees.
                let allowed = step(&state, &next.action, &full).map_or(state, |s| State { used: next.after.used, ..s });
                let answer = |state, config| step::request(state, &next.action, config).map(|(_, error)| error);
                // What a failover does shows only in the next request.
                let shows = state == next.before && !matches!(next.action, Action::Failover { .. });
                let longer = || Path { model: path.model.clone(), steps: [&path.steps[..], &[next]].concat() };
                if shows && allowed != next.after || answer(&state, &full) != answer(&next.before, config) {
                    found.push(longer());
                } else if (allowed == state) == (next.after == next.before) && seen.insert(next.after) {
                    queue.push_back((allowed, longer()));
                }
            }
        }
        found.truncate(most);
        found
    }

    fn end(&self) -> State {
        self.steps.last().map_or(State { loaded: true, ..State::default() }, |step| step.after)
    }

    /// The actions that change the state.
    pub fn actions(&self) -> impl Iterator<Item = Action> {
        self.steps.iter().filter(|step| step.before != step.after).map(|step| step.action)
    }

    /// The bound, and a line for each step.
    pub fn describe(&self) -> String {
        let line = |(nth, Step { before, action, after }): (usize, &Step)| match before == after {
            true => format!("{nth}: {action:?} changes nothing\n"),
            false => format!("{nth}: {}\n", self.model.describe(before, action, after)),
        };
        format!("{:?}\n{}", self.model.bound, String::from_iter(self.steps.iter().enumerate().map(line)))
    }

    /// The path as a trace file.
    pub fn trace(&self, run: &str) -> Vec<u8> {
        // Each failover goes to a broker that has only the committed records. One more such broker keeps the high
        // watermark where the path has it.
        let brokers = usize::from(self.end().used.failovers) + 2;
        let (mut replicas, mut lines) = Replicas::new(brokers);
        for exchange in script(self) {
            if let Input::Commit { high_watermark } = exchange.input {
                replicas.commit(&mut lines, high_watermark);
            }
            for effect in exchange.effects {
                match effect {
                    Effect::Trace(event) => replicas.trace(&mut lines, event),
                    Effect::Append { end } => {
                        _ = replicas.append(&mut lines, vec![(); (end - replicas.end()) as usize])
                    }
                }
            }
            if let Input::Failover { log_end } = exchange.input {
                replicas.hand_over(&mut lines, log_end);
            }
        }
        crate::coordinate::file(lines, run, Vec::new())
    }

    /// Replays a drivable path in a coordinator with these rules. Fails at the first step in which it does not do what
    /// the model did.
    pub fn replay(&self, rules: bellwether_core::Rules) -> Result<(), Mismatch> {
        replay::replay(&script(self), &self.model.config, rules)
    }

    /// The number of the last step.
    pub fn last_step(&self) -> usize {
        self.steps.len().saturating_sub(1)
    }
}

/// A step in which the core differs from the model.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Mismatch {
    /// The number of the step, from 0.
    pub step: usize,
    /// What each of them did.
    pub difference: String,
}

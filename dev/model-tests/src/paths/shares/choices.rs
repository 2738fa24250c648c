//! Chooses paths: at random, or up to a step in which a rule makes a visible difference.

use std::collections::{HashSet, VecDeque};

use bellwether_model::shares::state::{Role, State};
use bellwether_model::shares::{Acknowledgement, Action, Bound, Shares};
use bellwether_trace::Rule;
use stateright::Model;

use super::Path;
use super::view::View;
use crate::walk::Random;

/// A path ends after this many moves, unless it has nothing left to do before.
const MOVES: usize = 80;

/// The state after an action. `None` if paths do not take it. deviation[trace.share-paths]
fn take(model: &Shares, state: &State, action: Action) -> Option<State> {
    let is_loaded = |broker: u8| state.broker(broker).role == Role::Loaded;
    let may_do_nothing = match action {
        Action::Open { broker, .. } if is_loaded(broker) => {
            // The core learns here that it is fenced, while the model's former leader may go on.
            if state.broker(broker).leader_epoch < state.stored.leader_epoch {
                return None;
            }
            false
        }
        Action::Fetch { member, .. } => state.member(member).session.is_some_and(is_loaded) && !state.waits(member),
        Action::Load { broker } => state.broker(broker).role == Role::Unloaded && state.serves(broker),
        Action::Skip { broker } => is_loaded(broker) && state.serves(broker),
        _ => false,
    };
    model.next_state(state, action).or(may_do_nothing.then_some(*state))
}

fn moves(model: &Shares, state: &State) -> Vec<(Action, State)> {
    let mut actions = Vec::new();
    model.actions(state, &mut actions);
    actions.into_iter().filter_map(|action| Some((action, take(model, state, action)?))).collect()
}

/// How likely a move is. Accepts and faults are rare enough that records stay in flight for most of a path.
fn weight(before: &State, (action, after): &(Action, State)) -> usize {
    match action {
        _ if after == before => 1,
        Action::Elect | Action::Delete { .. } | Action::Reset { .. } | Action::InitializeAgain => 1,
        Action::Acknowledge { kind: Acknowledgement::Release, .. } | Action::Store { .. } | Action::Answer { .. } => 6,
        Action::Open { .. } | Action::Load { .. } | Action::Fetch { .. } | Action::Skip { .. } => 8,
        _ => 2,
    }
}

impl Path {
    /// A random path. The same seed gives the same one.
    pub fn random(bound: Bound, seed: u64) -> Path {
        Path::random_without(bound, None, seed)
    }

    /// The same in the model without a rule.
    pub fn random_without(bound: Bound, rule: Option<Rule>, seed: u64) -> Path {
        let (mut model, mut random) = (Shares::new(bound), Random(seed));
        model.config.rules = rule.map_or(model.config.rules, |rule| model.config.rules.without(rule));
        let (mut path, mut state) = (Path { bound, moves: Vec::new() }, State::new(&bound));
        while path.moves.len() < MOVES {
            let moves = moves(&model, &state);
            let tickets: Vec<_> =
                moves.iter().flat_map(|next| std::iter::repeat_n(next, weight(&state, next))).collect();
            let Some(chosen) = tickets.get(random.below(tickets.len())) else { break };
            state = chosen.1;
            path.moves.push(**chosen);
        }
        path
    }
}

/// The paths of the model without a rule whose last move, and no other, looks different in the full model. The
/// shortest come first.
///
/// Both models run side by side, because a missing rule can change hidden state several moves before it shows.
pub fn forbidden(bound: Bound, rule: Rule) -> impl Iterator<Item = Path> {
    let full = Shares::new(bound);
    let mut mutant = full.clone();
    mutant.config.rules = full.config.rules.without(rule);
    let start = (State::new(&bound), State::new(&bound));
    let (mut seen, mut queue) = (HashSet::from([start]), VecDeque::from([(start, Vec::new())]));
    let mut found = VecDeque::new();
    std::iter::from_fn(move || {
        while found.is_empty() {
            let ((without, with), actions): (_, Vec<Action>) = queue.pop_front()?;
            for (action, after) in moves(&mutant, &without) {
                let Some(allowed) = take(&full, &with, action) else { continue };
                let longer = || [&actions[..], &[action]].concat();
                if View::of(&after) != View::of(&allowed) {
                    found.push_back(longer());
                } else if seen.insert((after, allowed)) {
                    queue.push_back(((after, allowed), longer()));
                }
            }
        }
        let follow = |state: &mut State, action| {
            *state = take(&mutant, state, action)?;
            Some((action, *state))
        };
        Some(Path { bound, moves: found.pop_front()?.into_iter().scan(start.0, follow).collect() })
    })
}

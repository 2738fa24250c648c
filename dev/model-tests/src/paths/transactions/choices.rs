//! Chooses paths: at random, or up to a step that a rule forbids.

use std::collections::{HashSet, VecDeque};

use bellwether_model::transactions::facts::{Appended, Fact};
use bellwether_model::transactions::{Action, Bound, Call, Fate, Guard, Late, OFFSETS, State, Transactions};
use bellwether_trace::Rule;

use super::{Move, Path};
use crate::walk::Random;

/// A path ends after this many moves, unless it has nothing left to do before.
const MOVES: usize = 60;

/// Whether paths take a move. deviation[trace.transaction-paths]
fn is_drivable(model: &Transactions, before: &State, next: &Move) -> bool {
    // A record that has to wait leaves a question at its leader, which the model does not keep.
    if matches!(next.action, Action::Produce { .. }) && next.after == *before {
        return false;
    }
    let Some(Fact::Append { partition: OFFSETS, input, outcome: Ok(appended), .. }) = next.facts.last().copied() else {
        return true;
    };
    // In the older protocol, a late offset can join a later transaction. There Kafka takes it for a new one, and lets
    // the last offset count, while the model knows a copy, and lets the highest offset count. deviation[model.txn-late-offsets]
    let open = before.attempts.iter().filter(|attempt| attempt.records[usize::from(OFFSETS)] == Fate::Open);
    let highest = open.map(|attempt| attempt.input + 1).fold(before.offset, u8::max);
    !model.config.older || appended != Appended::Duplicate { open: false } && input + 1 >= highest
}

/// How likely a move is. Faults are rare enough to be spread over a path, and late messages stay late for a while.
fn weight(before: &State, next: &Move) -> usize {
    match next.action {
        _ if next.after == *before => 2,
        Action::Crash { .. } | Action::Failover | Action::Delay { call: Call::Init(_) | Call::Add(..) } => 1,
        Action::Start { .. } if before.running() > 0 => 1,
        Action::Timeout | Action::Look => 2,
        Action::Arrive { nth } => match before.late[usize::from(nth)] {
            letter if letter.kind == Late::Asked && letter.guard != Guard::Spent => 2,
            _ => 4,
        },
        Action::Delay { .. } | Action::Forget { .. } | Action::End { commit: false, .. } => 4,
        Action::Read | Action::Replicate => 6,
        _ => 20,
    }
}

impl Path {
    /// A random path. The same seed gives the same one.
    pub fn random(model: Transactions, seed: u64) -> Path {
        let (mut path, mut random) = (Path { model, moves: Vec::new() }, Random(seed));
        while path.moves.len() < MOVES {
            let state = path.state();
            let mut moves = Move::all(&path.model, &state);
            moves.retain(|next| is_drivable(&path.model, &state, next));
            let mut left = random.below(moves.iter().map(|next| weight(&state, next)).sum());
            let is_chosen = |next: &Move| match left.checked_sub(weight(&state, next)) {
                Some(rest) => {
                    left = rest;
                    false
                }
                None => true,
            };
            let Some(chosen) = moves.iter().position(is_chosen) else { break };
            path.moves.push(moves.swap_remove(chosen));
        }
        path
    }
}

/// Whether the core may tell this request to wait, so that the model's answer does not show.
fn may_wait(before: &State, next: &Move) -> bool {
    let is_request = matches!(next.facts.last(), Some(Fact::Add { .. } | Fact::End { .. }));
    is_request && before.txn.phase.is_prepared() && next.after.txn == before.txn
}

/// The paths of the model without a rule whose last move, and no other, differs from the full model's. The shortest
/// come first.
pub fn forbidden(bound: Bound, rule: Rule) -> impl Iterator<Item = Path> {
    let (full, mutant) = (Transactions::new(bound), Transactions::mutant(bound, rule));
    let start = Path { model: mutant.clone(), moves: Vec::new() }.state();
    let (mut seen, mut queue, mut found) = (HashSet::from([start]), VecDeque::from([(start, Vec::new())]), Vec::new());
    std::iter::from_fn(move || {
        while found.is_empty() {
            let (state, actions): (State, Vec<Action>) = queue.pop_front()?;
            for next in Move::all(&mutant, &state) {
                let longer = || [&actions[..], &[next.action]].concat();
                if Move::new(&full, &state, next.action).as_ref() != Some(&next) {
                    found.extend((!may_wait(&state, &next)).then(longer));
                } else if is_drivable(&mutant, &state, &next) && seen.insert(next.after) {
                    queue.push_back((next.after, longer()));
                }
            }
        }
        Path::of(mutant.clone(), found.pop()?)
    })
}

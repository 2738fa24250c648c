//! Random paths of the model of the quorum. The oracle must accept their traces, and the core must follow them.

mod events;
mod names;
mod replay;
mod steering;
mod step;

use bellwether_core::Rules;
use bellwether_model::quorum::log::RECORDS;
use bellwether_model::quorum::state::LAST_EPOCH;
use bellwether_model::quorum::{Action, Delivery, Quorum, State};
use stateright::Model;

use crate::walk::Random;
use replay::Replay;
use step::Step;

/// A behaviour of the model, from its initial state.
pub struct Path {
    model: Quorum,
    steps: Vec<Step>,
}

/// The step of a path at which the core did something else than the model.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Divergence {
    /// The index of the step.
    pub at: usize,
    /// What the core did, and the last steps.
    pub why: String,
}

impl Path {
    /// Takes up to so many random steps, and then one of the lasting faults.
    pub fn random(model: &Quorum, seed: u64, steps: usize) -> Path {
        let (mut path, mut random) = (Path { model: model.clone(), steps: Vec::new() }, Random(seed));
        while let Some(step) = path.choose(&mut random, steps, |_| true) {
            path.steps.push(step);
        }
        path
    }

    /// Like [`Path::random`], but with only the choices that the core has too. The core takes each step with the model.
    pub fn replayed(model: &Quorum, seed: u64, steps: usize) -> Result<Path, Divergence> {
        Path::steered(model, Rules::all(), seed, steps, |_| false)
    }

    /// A path of a mutant that a core with the same `rules` follows, and that ends with its first step that the full
    /// model does not have. None if this seed leads to no such path.
    pub fn to_forbidden_step(mutant: &Quorum, rules: Rules, seed: u64, steps: usize) -> Option<Path> {
        let full = Quorum::new(mutant.bound);
        let is_forbidden = |step: &Step| full.next_state(&step.before, step.action) != Some(step.after);
        let path = Path::steered(mutant, rules, seed, steps, is_forbidden).ok()?;
        path.steps.last().is_some_and(is_forbidden).then_some(path)
    }

    /// Replays the path in a core with these rules.
    pub fn replay(&self, rules: Rules) -> Result<(), Divergence> {
        let mut core = Replay::new(self.model.bound, rules);
        self.steps.iter().enumerate().try_for_each(|(at, step)| core.take(step).map_err(|why| self.diverges(at, &why)))
    }

    /// Its actions.
    pub fn actions(&self) -> impl ExactSizeIterator<Item = Action> {
        self.steps.iter().map(|step| step.action)
    }

    /// Its trace, as a single file.
    pub fn file(&self, run: &str) -> Vec<u8> {
        crate::coordinate::file(events::lines(self.model.bound, &self.steps), run, Vec::new())
    }

    fn steered(
        model: &Quorum,
        rules: Rules,
        seed: u64,
        steps: usize,
        is_last: impl Fn(&Step) -> bool,
    ) -> Result<Path, Divergence> {
        let (mut path, mut random) = (Path { model: model.clone(), steps: Vec::new() }, Random(seed));
        let mut core = Replay::new(model.bound, rules);
        while !path.steps.last().is_some_and(&is_last) {
            let at = path.steps.len();
            let next = match core.ahead() {
                Some(action) => {
                    let step = path.offers().contains(&action).then(|| Step::new(model, &path.state(), action));
                    let why = || path.diverges(at, &format!("the core takes {action:?}, which the model cannot"));
                    Some(step.flatten().ok_or_else(why)?)
                }
                None => path.choose(&mut random, steps, |step| core.has_choice(step)),
            };
            let Some(step) = next else { break };
            let taken = core.take(&step);
            path.steps.push(step);
            taken.map_err(|why| path.diverges(at, &why))?;
        }
        Ok(path)
    }

    fn state(&self) -> State {
        self.steps.last().map_or_else(|| self.model.init_states()[0], |step| step.after)
    }

    fn offers(&self) -> Vec<Action> {
        let mut actions = Vec::new();
        self.model.actions(&self.state(), &mut actions);
        actions
    }

    /// A random next step among those that `fit`. None if the path is over.
    fn choose(&self, random: &mut Random, steps: usize, fits: impl Fn(&Step) -> bool) -> Option<Step> {
        let is_end = |action: &Action| matches!(action, Action::Stop { .. } | Action::Cut { .. } | Action::Wait);
        if self.steps.last().is_some_and(|step| is_end(&step.action)) {
            return None;
        }
        let state = self.state();
        // The model needs room for the steps that the core takes by itself.
        let is_full = state.nodes.iter().any(|n| n.log.len() + 2 > RECORDS || n.standing.epoch + 3 > LAST_EPOCH);
        let mut actions = self.offers();
        actions.retain(|action| is_end(action) == (is_full || self.steps.len() >= steps));
        while !actions.is_empty() {
            let mut ticket = random.below(actions.iter().map(weight).sum());
            let nth = actions.iter().position(|a| ticket.checked_sub(weight(a)).map(|rest| ticket = rest).is_none())?;
            if let Some(step) = Step::new(&self.model, &state, actions.swap_remove(nth)).filter(&fits) {
                return Some(step);
            }
        }
        None
    }

    fn diverges(&self, at: usize, why: &str) -> Divergence {
        let last = self.steps.iter().take(at + 1).skip(at.saturating_sub(8));
        let last: String = last.map(|step| format!("\n  {}", step.describe(&self.model))).collect();
        Divergence { at, why: format!("{why}, after{last}") }
    }
}

/// The relative frequency of an action. Progress is more frequent than faults.
fn weight(action: &Action) -> usize {
    match action {
        Action::Vote { call } | Action::Announce { call } | Action::Fetch { call, withheld: 0 }
            if call.delivery == Delivery::Answered =>
        {
            40
        }
        Action::Flush { .. } | Action::Activate { .. } => 40,
        Action::Decide { .. } | Action::Retire { .. } | Action::Wait => 12,
        Action::Prospect { .. } | Action::Arrive { .. } | Action::Snapshot { .. } => 5,
        Action::Crash { lost: 0, .. } | Action::Wipe { .. } | Action::Cut { .. } => 1,
        _ => 3,
    }
}

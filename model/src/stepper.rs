//! Any model behind one interface, so that the Explorer can move through it one step at a time.

use bellwether_trace::{Kind, Rule};
use stateright::{Expectation, Model as _};

use crate::bound::line;
use crate::check::{GUARANTEES, MODELS, Watch, watched};
use crate::checked::{Checked, for_model};
use crate::counterexample::{Node, Show, Step, enabled};
use crate::engine::Asked;
use crate::kafka::Protocol;
use crate::keys;

/// A packed state, with the value of each property's condition in it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Position {
    packed: Box<[u8]>,
    /// One bit for each property.
    conditions: u64,
}

impl Position {
    /// Whether the condition of a property is true here.
    pub fn meets(&self, property: usize) -> bool {
        self.conditions & 1 << property != 0
    }
}

/// A model within a bound.
pub trait Stepper: Send + Sync {
    /// The bound, as [`line()`] prints it.
    fn bound(&self) -> String;
    /// The properties, by name.
    fn properties(&self) -> Vec<(Expectation, String)>;
    /// The initial state.
    fn start(&self) -> Position;
    /// The states that are one step away. Each comes with the index of its action among the state's actions.
    fn successors(&self, from: &Position) -> Vec<(usize, Position)>;
    /// Describes the action with this index.
    fn step(&self, from: &Position, nth: usize) -> Option<Step>;
    /// The nodes in a state.
    fn nodes(&self, at: &Position) -> Vec<Node>;
}

/// The model with this name. If `bound` is empty, the model gets the bound in which its mutant is tested or, without a
/// mutant, the default bound.
pub fn stepper(
    model: &str,
    protocol: Protocol,
    bound: &[(String, String)],
    mutant: Option<Rule>,
) -> Result<Box<dyn Stepper>, String> {
    if !MODELS.contains(&model) {
        return Err(format!("unknown model '{model}'; available are {}", MODELS.join(", ")));
    }
    for_model!(model, protocol, of(protocol, &keys::translated(bound)?, mutant))
}

fn of<M: Checked>(
    protocol: Protocol,
    bound: &[(String, String)],
    mutant: Option<Rule>,
) -> Result<Box<dyn Stepper>, String> {
    let planned = |rule| M::mutant_of(rule).ok_or_else(|| format!("the model {} has no rule {rule}", M::NAME));
    let usual = mutant.map(planned).transpose()?.map_or_else(M::base, |(bound, _)| bound);
    let bound = M::custom(bound)?.unwrap_or(usual);
    let own = M::properties_of(&bound);
    let harms =
        GUARANTEES.iter().map(|(harm, _)| *harm).filter(|harm| harm.kind() == Kind::Always && own.contains(harm));
    let asked = watched(
        M::with(bound, mutant.into_iter().fold(protocol.rules(), |all, off| all.without(off))),
        harms.collect(),
    );
    Ok(Box::new(Stepped { properties: asked.properties(), own: own.len(), asked, bound: line(&M::values(&bound)) }))
}

struct Stepped<M: Checked> {
    asked: Asked<M, Watch<M>>,
    properties: Vec<stateright::Property<Asked<M, Watch<M>>>>,
    /// The number of the model's own properties. The remaining properties are invariants in the states where they are
    /// not guaranteed.
    own: usize,
    bound: String,
}

impl<M: Checked> Stepped<M> {
    fn position(&self, state: &M::State) -> Position {
        let (mut packed, mut conditions) = (Vec::new(), 0);
        self.asked.model.pack(state, &mut packed);
        for (nth, property) in self.properties.iter().enumerate() {
            conditions |= u64::from((property.condition)(&self.asked, state) == (nth < self.own)) << nth;
        }
        Position { packed: packed.into(), conditions }
    }
}

impl<M: Checked> Stepper for Stepped<M> {
    fn bound(&self) -> String {
        self.bound.clone()
    }

    fn properties(&self) -> Vec<(Expectation, String)> {
        let (own, harms) = self.properties.split_at(self.own);
        let own = own.iter().map(|property| {
            let suffix = if property.expectation == Expectation::Always { ", where guaranteed" } else { "" };
            (property.expectation.clone(), format!("{}{suffix}", property.name))
        });
        let harms = harms.iter().map(|harm| (Expectation::Always, format!("{}, where not guaranteed", harm.name)));
        own.chain(harms).collect()
    }

    fn start(&self) -> Position {
        self.position(&self.asked.init_states().swap_remove(0))
    }

    fn successors(&self, from: &Position) -> Vec<(usize, Position)> {
        let model = &self.asked.model;
        let state = model.unpack(&from.packed);
        let next = |(nth, action)| Some((nth, self.position(&model.next_state(&state, action)?)));
        enabled(model, &state).into_iter().enumerate().filter_map(next).collect()
    }

    fn step(&self, from: &Position, nth: usize) -> Option<Step> {
        let model = &self.asked.model;
        let state = model.unpack(&from.packed);
        let action = || enabled(model, &state).into_iter().nth(nth);
        Some(model.step(&state, &action()?, &model.next_state(&state, action()?)?))
    }

    fn nodes(&self, at: &Position) -> Vec<Node> {
        Show::nodes(&self.asked.model, &self.asked.model.unpack(&at.packed))
    }
}

//! A model with guards and steps from another crate.

use std::fmt::Debug;

use stateright::{Model, Path, Property};

use super::{KafkaModel, WithProperties, with_nodes};

type Guard<M> = Box<dyn Fn(&<M as Model>::State, &<M as Model>::Action) -> bool + Send + Sync>;
type Next<M> = Box<dyn Fn(&<M as Model>::State) -> Vec<<M as Model>::State> + Send + Sync>;

/// A model with your guards, steps and properties. [`KafkaModel::with_guard`] and [`KafkaModel::with_step`] make one.
pub struct Changed<M: Model> {
    base: WithProperties<M>,
    guards: Vec<Guard<M>>,
    steps: Vec<(&'static str, Next<M>)>,
}

/// An action of a [`Changed`] model.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ChangedAction<A> {
    /// An action of the model that was changed.
    Own(A),
    /// One of your steps.
    Added {
        /// The index of the step, in the order in which the steps were added.
        step: usize,
        /// The index of the next state, among those that the step returns.
        outcome: usize,
    },
}

impl<M: KafkaModel> Changed<M> {
    pub(super) fn new(model: M) -> Self {
        Changed { base: WithProperties::new(model), guards: Vec::new(), steps: Vec::new() }
    }

    /// Adds another guard, as [`KafkaModel::with_guard`] does. Guards do not apply to your own steps.
    #[must_use]
    pub fn with_guard(mut self, allows: impl Fn(&M::State, &M::Action) -> bool + Send + Sync + 'static) -> Self {
        self.guards.push(Box::new(allows));
        self
    }

    /// Adds another step, as [`KafkaModel::with_step`] does.
    #[must_use]
    pub fn with_step(
        mut self,
        text: &'static str,
        next: impl Fn(&M::State) -> Vec<M::State> + Send + Sync + 'static,
    ) -> Self {
        self.steps.push((text, Box::new(next)));
        self
    }

    /// Adds a property, as [`WithProperties::with_property`] does.
    #[must_use]
    pub fn with_property(self, property: Property<M>) -> Self {
        Changed { base: self.base.with_property(property), ..self }
    }

    /// The steps of a path in words.
    pub fn describe(&self, path: Path<M::State, ChangedAction<M::Action>>) -> Vec<String> {
        let path = path.into_vec();
        let steps = path.iter().zip(path.iter().skip(1));
        steps.filter_map(|((before, action), (after, _))| Some(self.text(before, action.as_ref()?, after))).collect()
    }

    fn text(&self, before: &M::State, action: &ChangedAction<M::Action>, after: &M::State) -> String {
        match action {
            ChangedAction::Own(action) => self.base.model.describe(before, action, after),
            ChangedAction::Added { step, .. } => self.steps[*step].0.to_owned(),
        }
    }

    fn judge(&self, state: &M::State, nth: usize) -> bool {
        self.base.judge(state, nth)
    }
}

impl<M: KafkaModel<Action: Clone>> Model for Changed<M> {
    type State = M::State;
    type Action = ChangedAction<M::Action>;

    fn init_states(&self) -> Vec<M::State> {
        self.base.init_states()
    }

    fn actions(&self, state: &M::State, out: &mut Vec<Self::Action>) {
        let mut own = Vec::new();
        self.base.actions(state, &mut own);
        own.retain(|action| self.guards.iter().all(|allows| allows(state, action)));
        out.extend(own.into_iter().map(ChangedAction::Own));
        for (step, (_, next)) in self.steps.iter().enumerate() {
            out.extend((0..next(state).len()).map(|outcome| ChangedAction::Added { step, outcome }));
        }
    }

    fn next_state(&self, state: &M::State, action: Self::Action) -> Option<M::State> {
        match action {
            ChangedAction::Own(action) => self.base.next_state(state, action),
            ChangedAction::Added { step, outcome } => self.steps[step].1(state).into_iter().nth(outcome),
        }
    }

    fn within_boundary(&self, state: &M::State) -> bool {
        self.base.within_boundary(state)
    }

    fn format_step(&self, state: &M::State, action: Self::Action) -> Option<String>
    where
        M::State: Debug,
    {
        let after = self.next_state(state, action.clone())?;
        Some(with_nodes(&self.text(state, &action, &after), self.base.model.nodes(&after)))
    }

    fn properties(&self) -> Vec<Property<Self>> {
        self.base.properties_with(crate::numbered_conditions!(Self, Self::judge))
    }
}

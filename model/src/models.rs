//! The seven models, to use with Stateright's own checkers and its Explorer.
//!
//! Each type here implements Stateright's [`Model`] and this module's [`KafkaModel`], and is the one that
//! `bellwether check` explores.
//!
//! ```
//! use bellwether_model::models::{Groups, KafkaModel};
//! use bellwether_trace::Rule;
//! use stateright::{Checker, Model};
//!
//! let model = Groups::within("members=2 partitions=2 crashes=1")?;
//! model.clone().checker().spawn_bfs().join().assert_properties();
//!
//! // Give a partition to its new owner before the old owner has revoked it.
//! let mutant = model.without(Rule::AssignmentRevokeFirst).checker().spawn_bfs().join();
//! assert!(mutant.discovery("assignment.one-owner").is_some());
//! # Ok::<(), String>(())
//! ```
//!
//! The states of replication, groups, transactions and the quorum are documented in their modules. The fields of the
//! other states, and their actions, may change in any release: read them with [`KafkaModel::nodes`].

use std::fmt::Debug;

use bellwether_trace::Rule;
use stateright::{Model, Property};

use crate::checked::Checked;
#[doc(inline)]
pub use crate::compaction::Compaction;
use crate::counterexample::Show;
#[doc(inline)]
pub use crate::counterexample::{Fact, Node};
use crate::engine::Explore;
#[doc(inline)]
pub use crate::exactly_once::ExactlyOnce;
#[doc(no_inline)]
pub use crate::groups::Groups;
use crate::keys;
#[doc(no_inline)]
pub use crate::quorum::Quorum;
#[doc(no_inline)]
pub use crate::replication::Replication;
use crate::rules::Rules;
#[doc(inline)]
pub use crate::shares::Shares;
#[doc(no_inline)]
pub use crate::transactions::Transactions;

/// What all seven models offer. Only this crate implements it.
pub trait KafkaModel: Explore + sealed::Sealed {
    /// Bellwether's protocol within a bound, which is written as for `check --bound`, such as `brokers=2 acks=1`. Other
    /// keys keep their defaults. The error says what is wrong with the bound.
    ///
    /// An invariant's property fails wherever the invariant is false, also where `check` says "not guaranteed".
    fn within(bound: &str) -> Result<Self, String>;

    /// The same model without one rule.
    #[must_use]
    fn without(self, rule: Rule) -> Self;

    /// The servers and clients in a state, as a counterexample shows them.
    fn nodes(&self, state: &Self::State) -> Vec<Node>;

    /// The same model with one more property.
    fn with_property(self, property: Property<Self>) -> WithProperties<Self> {
        WithProperties { properties: self.properties(), model: self }.with_property(property)
    }
}

mod sealed {
    pub trait Sealed {}
}

macro_rules! kafka_models {
    ($($model:ty),*) => {$(
        impl sealed::Sealed for $model {}

        impl KafkaModel for $model {
            fn within(bound: &str) -> Result<Self, String> {
                let pairs = keys::pairs(bound)?;
                let bound = Self::custom(&keys::translated(&pairs)?)?.unwrap_or_else(Self::base);
                Ok(Self::with(bound, Rules::ALL.without_waivers()))
            }

            fn without(self, rule: Rule) -> Self {
                self.with_rules(Show::rules(&self).without(rule))
            }

            fn nodes(&self, state: &Self::State) -> Vec<Node> {
                Show::nodes(self, state)
            }
        }
    )*};
}

kafka_models!(Replication, Groups, Transactions, Quorum, Shares, Compaction, ExactlyOnce);

/// A model with its own properties, and with yours. In the Explorer, it describes each step in words.
pub struct WithProperties<M: Model> {
    model: M,
    properties: Vec<Property<M>>,
}

impl<M: Model> WithProperties<M> {
    /// Adds another property.
    ///
    /// # Panics
    ///
    /// If there would be more than 64, including the model's own, or if two would have the same name.
    #[must_use]
    pub fn with_property(mut self, property: Property<M>) -> Self {
        assert!(self.properties.len() < 64, "a model has at most 64 properties");
        assert!(self.properties.iter().all(|known| known.name != property.name), "{} is taken", property.name);
        self.properties.push(property);
        self
    }

    fn judge(&self, state: &M::State, nth: usize) -> bool {
        (self.properties[nth].condition)(&self.model, state)
    }
}

impl<M: KafkaModel<Action: Clone>> Model for WithProperties<M> {
    type State = M::State;
    type Action = M::Action;

    fn init_states(&self) -> Vec<M::State> {
        self.model.init_states()
    }

    fn actions(&self, state: &M::State, out: &mut Vec<M::Action>) {
        self.model.actions(state, out);
    }

    fn next_state(&self, state: &M::State, action: M::Action) -> Option<M::State> {
        self.model.next_state(state, action)
    }

    fn within_boundary(&self, state: &M::State) -> bool {
        self.model.within_boundary(state)
    }

    fn format_step(&self, state: &M::State, action: M::Action) -> Option<String>
    where
        M::State: Debug,
    {
        let after = self.next_state(state, action.clone())?;
        let nodes = self.model.nodes(&after).into_iter().map(|node| format!("\n{node}"));
        Some(format!("{}\n{}", self.model.describe(state, &action, &after), String::from_iter(nodes)))
    }

    fn properties(&self) -> Vec<Property<Self>> {
        let all = self.properties.iter().zip(crate::numbered_conditions!(Self, Self::judge));
        all.map(|(own, condition)| Property { expectation: own.expectation.clone(), name: own.name, condition })
            .collect()
    }
}

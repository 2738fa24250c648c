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

mod changed;

use std::fmt::Debug;

use bellwether_trace::Rule;
use stateright::{Model, Property};

pub use self::changed::{Changed, ChangedAction};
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
use crate::kafka::Protocol;
use crate::keys;
#[doc(no_inline)]
pub use crate::quorum::Quorum;
#[doc(no_inline)]
pub use crate::replication::Replication;
#[doc(inline)]
pub use crate::replication::kafka::{KafkaAction, KafkaReplication, KafkaState};
#[doc(inline)]
pub use crate::shares::Shares;
#[doc(no_inline)]
pub use crate::transactions::Transactions;

/// What all seven models offer. Only this crate implements it.
pub trait KafkaModel: Explore + sealed::Sealed {
    /// The model of the same protocol in Apache Kafka 4.4. Only that of replication has a type of its own.
    type OnKafka: KafkaModel;

    /// Bellwether's protocol within a bound, which is written as for `check --bound`, such as `brokers=2 acks=1`. Other
    /// keys keep their defaults. The error says what is wrong with the bound.
    ///
    /// An invariant's property fails wherever the invariant is false, also where `check` says "not guaranteed".
    fn within(bound: &str) -> Result<Self, String>;

    /// Like [`within`](Self::within), for Apache Kafka 4.4: the model of `check --as kafka-4.4`.
    fn kafka_within(bound: &str) -> Result<Self::OnKafka, String>;

    /// The same model with a rule that Kafka lacks.
    #[must_use]
    fn with(self, rule: Rule) -> Self;

    /// The same model without one rule.
    #[must_use]
    fn without(self, rule: Rule) -> Self;

    /// The servers and clients in a state, as a counterexample shows them.
    fn nodes(&self, state: &Self::State) -> Vec<Node>;

    /// The same model with one more property.
    fn with_property(self, property: Property<Self>) -> WithProperties<Self> {
        WithProperties::new(self).with_property(property)
    }

    /// The same model, which takes one of its steps only where `allows` returns true.
    fn with_guard(self, allows: impl Fn(&Self::State, &Self::Action) -> bool + Send + Sync + 'static) -> Changed<Self> {
        Changed::new(self).with_guard(allows)
    }

    /// The same model with one more step. `next` returns the states to which it can lead, and none where it is not
    /// possible. `text` describes the step in a path.
    fn with_step(
        self,
        text: &'static str,
        next: impl Fn(&Self::State) -> Vec<Self::State> + Send + Sync + 'static,
    ) -> Changed<Self> {
        Changed::new(self).with_step(text, next)
    }
}

mod sealed {
    pub trait Sealed {}
}

fn within<M: Checked>(bound: &str, protocol: Protocol) -> Result<M, String> {
    let bound = M::custom(&keys::translated(&keys::pairs(bound)?)?)?.unwrap_or_else(M::base);
    Ok(M::with(bound, protocol.rules().without_waivers()))
}

/// Implements [`KafkaModel`] for a type, whose `within` gives `$protocol`.
macro_rules! kafka_model {
    ($model:ty, $protocol:ident, $on_kafka:ty) => {
        impl sealed::Sealed for $model {}

        impl KafkaModel for $model {
            type OnKafka = $on_kafka;

            fn within(bound: &str) -> Result<Self, String> {
                within(bound, Protocol::$protocol)
            }

            fn kafka_within(bound: &str) -> Result<$on_kafka, String> {
                within(bound, Protocol::Kafka44)
            }

            fn with(self, rule: Rule) -> Self {
                self.with_rules(Show::rules(&self).with(rule))
            }

            fn without(self, rule: Rule) -> Self {
                self.with_rules(Show::rules(&self).without(rule))
            }

            fn nodes(&self, state: &Self::State) -> Vec<Node> {
                Show::nodes(self, state)
            }
        }
    };
}

kafka_model!(Replication, Design, KafkaReplication);
kafka_model!(KafkaReplication, Kafka44, Self);
kafka_model!(Groups, Design, Self);
kafka_model!(Transactions, Design, Self);
kafka_model!(Quorum, Design, Self);
kafka_model!(Shares, Design, Self);
kafka_model!(Compaction, Design, Self);
kafka_model!(ExactlyOnce, Design, Self);

/// A model with its own properties, and with yours. In the Explorer, it describes each step in words.
pub struct WithProperties<M: Model> {
    model: M,
    properties: Vec<Property<M>>,
}

impl<M: Model> WithProperties<M> {
    fn new(model: M) -> Self {
        WithProperties { properties: model.properties(), model }
    }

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

    /// The properties, for a model that evaluates each of them with the condition of the same index.
    fn properties_with<O: Model>(&self, conditions: [fn(&O, &O::State) -> bool; 64]) -> Vec<Property<O>> {
        let all = self.properties.iter().zip(conditions);
        all.map(|(own, condition)| Property { expectation: own.expectation.clone(), name: own.name, condition })
            .collect()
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
        Some(with_nodes(&self.model.describe(state, &action, &after), self.model.nodes(&after)))
    }

    fn properties(&self) -> Vec<Property<Self>> {
        self.properties_with(crate::numbered_conditions!(Self, Self::judge))
    }
}

/// A step for Stateright's Explorer: its text, and then a line for each node.
fn with_nodes(text: &str, nodes: Vec<Node>) -> String {
    format!("{text}\n{}", String::from_iter(nodes.into_iter().map(|node| format!("\n{node}"))))
}

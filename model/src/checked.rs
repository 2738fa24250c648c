//! The interface through which `check` and the Explorer use all models, and the choice of a model by its name.

use std::collections::BTreeMap;
use std::hash::Hash;

use bellwether_trace::{Invariant, Rule};

use crate::bound::{Declaration, Scope, Value, keys_of, unknown};
use crate::check::Harms;
use crate::compaction::{self, Compaction};
use crate::counterexample::Show;
use crate::engine::paths::Simulated;
use crate::exactly_once::{self, ExactlyOnce};
use crate::groups::{self, Groups};
use crate::kafka::Protocol;
use crate::quorum::{self, Quorum};
use crate::replication::kafka::KafkaReplication;
use crate::replication::{self, Replication};
use crate::rules::{ExpectedResult, Rules};
use crate::shares::{self, Shares};
use crate::transactions::{self, Transactions};

/// What a model must provide to be checked.
pub(crate) trait Checked:
    Simulated<State: Hash + Send + Sync> + Show + Harms + Clone + Send + Sync + 'static
{
    const NAME: &'static str;
    /// The convergence invariant.
    const CONVERGENCE: Invariant;
    /// The keys of the bound.
    const DECLARED: &'static [Declaration];
    /// What it means to have recovered, in words.
    const GOAL: &'static str;
    /// What liveness assumes, in words.
    const ASSUMES: &'static [&'static str];
    type Bound: Copy + Send + Sync;

    /// The defaults for a custom bound.
    fn base() -> Self::Bound;
    /// The minimal bound, `NOTHING`.
    fn least() -> Self::Bound;
    fn set(bound: &mut Self::Bound, key: &str, value: &str) -> Result<(), String>;
    fn fits(bound: &Self::Bound) -> Result<(), String>;
    /// The value of each key that this model has.
    fn values(bound: &Self::Bound) -> BTreeMap<&'static str, Value>;
    fn properties_of(bound: &Self::Bound) -> Vec<Invariant>;
    fn bounds(scope: Scope) -> Vec<Self::Bound>;
    /// Bounds whose whole graph fits in memory.
    fn liveness_bounds() -> Vec<Self::Bound>;
    /// The protocol with these rules.
    fn with(bound: Self::Bound, rules: Rules) -> Self;
    /// The bound in which to test a mutant, and the expected result.
    fn mutant_of(rule: Rule) -> Option<(Self::Bound, ExpectedResult)>;

    fn has_key(key: &str) -> bool {
        Self::DECLARED.iter().any(|known| known.key == key)
    }

    /// The default bound with these keys changed. None if `values` is empty.
    fn custom(values: &[(String, String)]) -> Result<Option<Self::Bound>, String> {
        if values.is_empty() {
            return Ok(None);
        }
        let mut bound = Self::base();
        for (key, value) in values {
            Self::set(&mut bound, key, value)?;
        }
        Self::fits(&bound)?;
        Ok(Some(bound))
    }
}

/// Implements [`Checked`] from the files of `$module`. The model takes the steps of the protocol `$steps`, keeps its rules
/// in the field `$rules`, and gets the bounds of a scope from the function `$bounds` in `scopes.rs`.
macro_rules! checked {
    ($model:ty, $convergence:ident, $module:ident, $steps:ident, $($rules:ident).+, $bounds:ident) => {
        impl Checked for $model {
            const NAME: &'static str = $module::NAME;
            const CONVERGENCE: Invariant = Invariant::$convergence;
            const DECLARED: &'static [Declaration] = keys_of(Protocol::$steps, $module::bounds::Bound::DECLARED);
            const GOAL: &'static str = $module::fairness::GOAL;
            const ASSUMES: &'static [&'static str] = $module::fairness::ASSUMES;
            type Bound = $module::bounds::Bound;

            fn base() -> Self::Bound {
                $module::scopes::BASE
            }
            fn least() -> Self::Bound {
                $module::bounds::NOTHING
            }
            fn set(bound: &mut Self::Bound, key: &str, value: &str) -> Result<(), String> {
                if Self::has_key(key) { bound.set(key, value) } else { Err(unknown(key, Self::DECLARED)) }
            }
            fn fits(bound: &Self::Bound) -> Result<(), String> {
                bound.check()
            }
            fn values(bound: &Self::Bound) -> BTreeMap<&'static str, Value> {
                let mut values = bound.values();
                values.retain(|key, _| Self::has_key(key));
                values
            }
            fn properties_of(bound: &Self::Bound) -> Vec<Invariant> {
                bound.properties()
            }
            fn bounds(scope: Scope) -> Vec<Self::Bound> {
                $module::scopes::$bounds(scope)
            }
            fn liveness_bounds() -> Vec<Self::Bound> {
                $module::fairness::BOUNDS.to_vec()
            }
            fn with(bound: Self::Bound, rules: Rules) -> Self {
                let mut model = Self::new(bound);
                model.$($rules).+ = rules;
                model
            }
            fn mutant_of(rule: Rule) -> Option<(Self::Bound, ExpectedResult)> {
                $module::mutants::mutant(rule).map(|mutant| (mutant.bound, mutant.expected))
            }
        }
    };
}

checked!(Replication, Convergence, replication, Design, config.rules, bounds);
checked!(KafkaReplication, Convergence, replication, Kafka44, shared.config.rules, kafka);
checked!(Groups, GroupsConvergence, groups, Design, config.rules, bounds);
checked!(Transactions, TxnConvergence, transactions, Design, config.rules, bounds);
checked!(Quorum, QuorumConvergence, quorum, Design, rules, bounds);
checked!(Shares, ShareConvergence, shares, Design, config.rules, bounds);
checked!(Compaction, CompactionConvergence, compaction, Design, config.rules, bounds);
checked!(ExactlyOnce, EosConvergence, exactly_once, Design, groups.config.rules, bounds);

/// Calls a generic function with the model of this name and protocol. The name must be a known one.
macro_rules! for_model {
    ($name:expr, $protocol:expr, $function:ident($($argument:expr),*)) => {
        match ($name, $protocol) {
            (crate::groups::NAME, _) => $function::<crate::groups::Groups>($($argument),*),
            (crate::transactions::NAME, _) => $function::<crate::transactions::Transactions>($($argument),*),
            (crate::quorum::NAME, _) => $function::<crate::quorum::Quorum>($($argument),*),
            (crate::shares::NAME, _) => $function::<crate::shares::Shares>($($argument),*),
            (crate::compaction::NAME, _) => $function::<crate::compaction::Compaction>($($argument),*),
            (crate::exactly_once::NAME, _) => $function::<crate::exactly_once::ExactlyOnce>($($argument),*),
            (_, crate::kafka::Protocol::Design) => $function::<crate::replication::Replication>($($argument),*),
            (_, crate::kafka::Protocol::Kafka44) => {
                $function::<crate::replication::kafka::KafkaReplication>($($argument),*)
            }
        }
    };
}
pub(crate) use for_model;

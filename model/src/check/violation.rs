//! A violation that a survey or a simulation has found, and the repairs that Kafka's model lacks.

use std::collections::BTreeMap;

use bellwether_trace::{Invariant, Rule};
use serde::{Serialize, Serializer};

use super::has_rule;
use crate::bound::Value;
use crate::kafka::LACKING;

/// A violation that one or more configurations have shown.
#[derive(Clone, Debug, Serialize)]
pub struct Violation {
    /// The model.
    pub model: &'static str,
    /// The invariant. A deadlock counts as a violation of the model's convergence.
    pub invariant: Invariant,
    /// The smallest bound in which it was seen.
    pub bound: BTreeMap<&'static str, Value>,
    /// How many configurations led to it.
    pub configurations: u64,
    /// In Kafka's model: what causes it.
    #[serde(flatten)]
    pub cause: Option<Cause>,
    /// Whether a random path has found it. The bound may then be too large to search completely.
    pub simulated: bool,
}

/// Why Kafka's model violates an invariant.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Cause {
    /// The violation remains with every known repair.
    New,
    /// The time of the survey ended, or the violation was not found again within the limit.
    Unknown,
    /// With these repairs the search of the shrunk bound found no violation, but did not finish. Without any one of
    /// them it found one.
    Unconfirmed(Vec<&'static str>),
    /// With these repairs the invariant holds in the shrunk bound, and none of them can be left out. Each is the id of
    /// a rule that Kafka lacks.
    ///
    /// For a simulated path, this says only that the path violates nothing with these repairs.
    Known(Vec<&'static str>),
}

impl Serialize for Cause {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        struct Fields<'a> {
            cause: &'static str,
            lacks: &'a [&'static str],
        }
        let (cause, lacks) = match self {
            Cause::New => ("new", &[][..]),
            Cause::Unknown => ("unknown", &[][..]),
            Cause::Unconfirmed(repairs) => ("unconfirmed", &repairs[..]),
            Cause::Known(repairs) => ("known", &repairs[..]),
        };
        Fields { cause, lacks }.serialize(serializer)
    }
}

/// The rules of a model that Kafka lacks.
pub(super) fn repairs(model: &str) -> Vec<Rule> {
    LACKING.into_iter().filter(|rule| has_rule(model, *rule)).collect()
}

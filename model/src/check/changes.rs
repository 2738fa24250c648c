//! The rules that a user adds to a protocol, or removes from it, to ask "what if?".

use bellwether_trace::{Judge, Rule};
use serde::Serialize;

use super::has_rule;
use crate::kafka::Protocol;
use crate::rules::Rules;

/// Changes to a protocol: `--with` and `--without`.
#[derive(Clone, Default, PartialEq, Eq, Debug, Serialize)]
pub struct Changes {
    /// Rules that the protocol lacks, and gets.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub with: Vec<Rule>,
    /// Rules that the protocol has, and loses.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub without: Vec<Rule>,
}

impl Changes {
    /// Whether the protocol stays as it is.
    pub fn is_empty(&self) -> bool {
        self.with.is_empty() && self.without.is_empty()
    }

    /// The rules of the changed protocol.
    pub fn applied_to(&self, protocol: Protocol) -> Rules {
        let added = self.with.iter().copied().fold(protocol.rules(), Rules::with);
        self.without.iter().copied().fold(added, Rules::without)
    }

    /// The rules that are added or removed.
    pub(super) fn rules(&self) -> impl Iterator<Item = Rule> {
        self.with.iter().chain(&self.without).copied()
    }

    /// Refuses a change that could have no effect on these models, because its result would seem to be about that change.
    pub fn check(&self, protocol: Protocol, models: &[&str]) -> Result<(), String> {
        if let Some(rule) = self.with.iter().find(|rule| protocol.rules().holds(**rule)) {
            return Err(match protocol {
                Protocol::Design => format!("Bellwether's protocol has every rule: add {rule} with --as kafka-4.4"),
                Protocol::Kafka44 => format!("Kafka 4.4 has {rule}; `bellwether spec kafka.md` lists what it lacks"),
            });
        }
        for &rule in &self.without {
            if !protocol.rules().holds(rule) {
                return Err(format!("Kafka 4.4 already lacks {rule}"));
            }
            check_removable(rule)?;
        }
        match self.rules().find(|rule| !models.iter().any(|model| has_rule(model, *rule))) {
            Some(rule) => Err(format!("{rule} belongs to the model {}", rule.model())),
            None => Ok(()),
        }
    }
}

/// Refuses a rule whose absence no model of Bellwether's protocol can show.
pub(crate) fn check_removable(rule: Rule) -> Result<(), String> {
    match rule.judge() {
        Judge::Model | Judge::ModelAlone => Ok(()),
        Judge::KafkaModel => Err(format!("{rule} forbids a step that only Kafka's model has: see --as kafka-4.4")),
        Judge::Test => Err(format!("{rule} is checked by tests of the broker: no model covers it")),
    }
}

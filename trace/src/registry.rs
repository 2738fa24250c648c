//! The registry of rules and invariants. Each permanent id is defined here and nowhere else.
//!
//! A **rule** is a guard of the protocol; disabling it creates a mutant. An **invariant** is a property that the rules
//! ensure. `specs/` explains each one, with the same id.

mod invariants;
mod rules;

pub use invariants::Invariant;
pub use rules::Rule;

/// How a broken rule is detected.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Judge {
    /// By the model: a mutant without the rule breaks an invariant.
    Model,
    /// Like `Model`, but only the model has the rule: the broker has no guard for it.
    ModelAlone,
    /// By the model of Apache Kafka: the rule forbids a step that only that model has. Bellwether's protocol and the
    /// broker have no such step, so they need no guard.
    KafkaModel,
    /// By tests of the broker: the model does not cover what the rule is about.
    Test,
}

/// How an invariant is checked over all reachable states.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// True in every state, in the configurations named by its spec.
    Always,
    /// Reached in some state: proves that something can happen.
    Sometimes,
    /// Reachable from every state once faults stop.
    Convergence,
}

macro_rules! registry {
    ($(#[$meta:meta])* $name:ident, $what:literal { $($(#[doc = $doc:literal])* $variant:ident = $id:literal, $extra:expr, $source:literal;)* } $extra_fn:ident: $extra_ty:ty) => {
        $(#[$meta])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum $name { $($(#[doc = $doc])* $variant,)* }

        impl $name {
            /// All entries, in the order of the registry.
            pub const ALL: &[$name] = &[$($name::$variant,)*];

            /// The permanent id.
            pub fn id(self) -> &'static str {
                match self { $($name::$variant => $id,)* }
            }

            /// The statement, in one sentence.
            pub fn statement(self) -> &'static str {
                match self { $($name::$variant => concat!($($doc,)*).trim_ascii(),)* }
            }

            /// Its source: a KIP, a JIRA issue or a Kafka source file.
            pub fn source(self) -> &'static str {
                match self { $($name::$variant => $source,)* }
            }

            #[allow(missing_docs, reason = "named by its type")]
            #[inline]
            pub fn $extra_fn(self) -> $extra_ty {
                match self { $($name::$variant => $extra,)* }
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(self.id())
            }
        }

        impl std::str::FromStr for $name {
            type Err = String;

            fn from_str(s: &str) -> Result<Self, String> {
                Self::ALL.iter().copied().find(|r| r.id() == s).ok_or_else(|| {
                    let all: Vec<_> = Self::ALL.iter().map(|r| r.id()).collect();
                    format!("no {} '{s}'; there are {}", $what, all.join(", "))
                })
            }
        }

        impl serde::Serialize for $name {
            fn serialize<S: serde::Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
                s.serialize_str(self.id())
            }
        }

        impl<'de> serde::Deserialize<'de> for $name {
            fn deserialize<D: serde::Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
                <String as serde::Deserialize>::deserialize(d)?.parse().map_err(serde::de::Error::custom)
            }
        }
    };
}
use registry;

/// The model that an id belongs to, according to its first word.
fn model_of(id: &str) -> &'static str {
    match id.split('.').next().unwrap_or(id) {
        "group" | "groups" | "member" | "assignment" | "offsets" | "coordinator" => "groups",
        "txn" => "transactions",
        "quorum" => "quorum",
        "share" => "shares",
        "compaction" => "compaction",
        "eos" => "exactly-once",
        "access" => "access",
        _ => "replication",
    }
}

impl Rule {
    /// The name of the model that has the rule, as in `bellwether check`. The rules of `access` have only tests.
    pub fn model(self) -> &'static str {
        model_of(self.id())
    }
}

impl Invariant {
    /// The name of the model that has the invariant, as in `bellwether check`.
    pub fn model(self) -> &'static str {
        model_of(self.id())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_are_unique_and_parse() {
        let mut seen = std::collections::BTreeSet::new();
        for rule in Rule::ALL {
            assert!(seen.insert(rule.id()), "{rule} twice");
            assert_eq!(rule.id().parse(), Ok(*rule));
            assert!(rule.statement().ends_with('.'), "{rule}");
        }
        for invariant in Invariant::ALL {
            assert!(seen.insert(invariant.id()), "{invariant} twice");
            assert_eq!(invariant.id().parse(), Ok(*invariant));
        }
        assert!("fetch.nonsense".parse::<Rule>().is_err());
    }
}

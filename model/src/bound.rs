//! Bounds: the limits that make a model finite, such as `brokers=3 crashes=1`.
//!
//! Each model has its own `Bound` struct, for example [`crate::replication::Bound`]. A field of the struct is a *key*
//! on the command line. A [`Scope`] is a list of bounds that are explored together.
//!
//! To add a key, add one entry to `declare_bound!` in the model's `bounds.rs`. The field, the parser, the printer and
//! the help text all come from that entry, and `check --survey` tries the key.

use std::collections::BTreeMap;

use crate::kafka::Protocol;

/// The value of a key: a number or a switch.
#[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize)]
#[serde(untagged)]
pub enum Value {
    /// A count.
    Count(u32),
    /// A switch.
    Switch(bool),
}

impl Value {
    /// Whether the value is neither zero nor false.
    pub fn is_set(self) -> bool {
        !matches!(self, Value::Count(0) | Value::Switch(false))
    }
}

impl std::fmt::Display for Value {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Value::Count(count) => count.fmt(f),
            Value::Switch(on) => on.fmt(f),
        }
    }
}

/// Prints a bound on one line, in the form that `check --bound` accepts. The keys are in alphabetical order. A key that
/// is zero or false is left out, unless its default is something else.
///
/// ```
/// use bellwether_model::bound::line;
/// use bellwether_model::replication::scopes::BASE;
///
/// let mut bound = BASE;
/// bound.set("crashes", "1")?;
/// bound.set("reads", "false")?;
/// assert_eq!(line(&bound.values()), "acks-all brokers=3 crashes=1 elr flights=1 min-isr=2 reads=false records=1");
/// # Ok::<(), String>(())
/// ```
pub fn line(values: &BTreeMap<&'static str, Value>) -> String {
    let defaults = crate::keys::defaults(values).unwrap_or_default();
    let words = values.iter().filter_map(|(key, value)| match value {
        _ if !value.is_set() && !defaults.get(key).is_some_and(|default| default.is_set()) => None,
        Value::Switch(false) => Some(format!("{key}=false")),
        Value::Count(1) if crate::keys::all_declared().any(|known| known.key == *key && known.omits_one) => None,
        Value::Count(n) => Some(format!("{key}={n}")),
        Value::Switch(true) => Some((*key).to_owned()),
    });
    words.collect::<Vec<_>>().join(" ")
}

/// How much to explore. Each scope includes the bounds of the smaller ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Scope {
    /// Over a million states in seconds.
    Quick,
    /// About a minute.
    Standard,
    /// The longest explorations: a few minutes, and half a gigabyte.
    Deep,
}

impl Scope {
    /// The bounds of this scope, from a table that gives each bound with the smallest scope that has it.
    pub(crate) fn select<B: Copy>(self, table: &[(Scope, B)]) -> Vec<B> {
        table.iter().filter(|(smallest, _)| *smallest <= self).map(|(_, bound)| *bound).collect()
    }
}

/// The largest count allowed. No bound that can be explored comes close, and sums of a few counts cannot overflow.
pub(crate) const MOST: u32 = 255;

/// A type that a field of a bound can have.
pub(crate) trait Field: Sized {
    /// Parses a value. The error says what is wrong with the text.
    fn read(text: &str) -> Result<Self, String>;

    fn value(self) -> Value;
}

impl Field for u32 {
    fn read(text: &str) -> Result<u32, String> {
        let digits = !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
        match text.parse() {
            Ok(n) if n <= MOST => Ok(n),
            // Digits that do not fit a u32 are also too large.
            _ if digits => {
                Err(format!("'{text}' is too large: no count may exceed {MOST}, and some have lower limits"))
            }
            _ => Err(format!("'{text}' is not a number")),
        }
    }

    fn value(self) -> Value {
        Value::Count(self)
    }
}

impl Field for bool {
    fn read(text: &str) -> Result<bool, String> {
        text.parse().map_err(|_| format!("'{text}' is neither true nor false"))
    }

    fn value(self) -> Value {
        Value::Switch(self)
    }
}

/// What [`declare_bound`] records about a key, apart from its field.
#[derive(Clone, Copy)]
pub(crate) struct Declaration {
    pub(crate) key: &'static str,
    /// The help text.
    pub(crate) meaning: &'static str,
    // Each remaining field is explained at the method that sets it.
    pub(crate) fault: Option<&'static str>,
    pub(crate) needs: Option<&'static str>,
    pub(crate) settings: &'static [&'static str],
    pub(crate) on: &'static [&'static str],
    pub(crate) off: &'static [&'static str],
    pub(crate) omits_one: bool,
    pub(crate) usual_size: Option<u32>,
    only_kafka: bool,
}

impl Declaration {
    pub(crate) const fn new(key: &'static str, meaning: &'static str) -> Self {
        Declaration {
            key,
            meaning,
            fault: None,
            needs: None,
            settings: &[],
            on: &[],
            off: &[],
            omits_one: false,
            usual_size: None,
            only_kafka: false,
        }
    }

    /// The key allows a fault. Reports use this name for the fault when they list what was not explored.
    pub(crate) const fn fault(self, name: &'static str) -> Self {
        Declaration { fault: Some(name), ..self }
    }

    /// The key's fault can happen only if this other key is set too.
    pub(crate) const fn needs(self, key: &'static str) -> Self {
        Declaration { needs: Some(key), ..self }
    }

    /// Kafka's settings that users may write instead of the key. The help text shows the first one.
    pub(crate) const fn settings(self, settings: &'static [&'static str]) -> Self {
        Declaration { settings, ..self }
    }

    /// The values of Kafka's setting that turn the switch on and off, if they are not `true` and `false`.
    pub(crate) const fn on_off(self, on: &'static [&'static str], off: &'static [&'static str]) -> Self {
        Declaration { on, off, ..self }
    }

    /// The key is the size of the cluster or group. Most mixes of a survey have this size, and a simulation has no less.
    pub(crate) const fn size(self, usual: u32) -> Self {
        Declaration { usual_size: Some(usual), ..self }
    }

    /// [`line()`] leaves the key out if its value is 1. This applies to every model that has a key of this name.
    pub(crate) const fn omits_one(self) -> Self {
        Declaration { omits_one: true, ..self }
    }

    /// The key allows a step that only Apache Kafka's model has. Such keys are declared last.
    pub(crate) const fn only_kafka(self) -> Self {
        Declaration { only_kafka: true, ..self }
    }
}

/// The keys that the model of this protocol has.
pub(crate) const fn keys_of(protocol: Protocol, mut declared: &[Declaration]) -> &[Declaration] {
    while let (Protocol::Design, [earlier @ .., Declaration { only_kafka: true, .. }]) = (protocol, declared) {
        declared = earlier;
    }
    declared
}

/// The error for a key that a model does not have.
pub(crate) fn unknown(key: &str, declared: &[Declaration]) -> String {
    let keys: Vec<&str> = declared.iter().map(|known| known.key).collect();
    format!("unknown bound '{key}'; available are {}", keys.join(", "))
}

/// Defines a model's `Bound`, its minimal value `NOTHING`, and the functions that get and set fields by key.
///
/// Each entry has the key, the field with its type and its value in `NOTHING`, the help text, and then any of the
/// methods of [`Declaration`]. The help text also begins the field's documentation, and a doc comment adds to it.
///
/// ```text
/// "min-isr" min_isr: u32 = 2, "fewest in-sync replicas …", settings(&["min.insync.replicas"]);
/// ```
macro_rules! declare_bound {
    (
        $(#[$bound_doc:meta])* pub struct Bound;
        $(#[$nothing_doc:meta])* pub const NOTHING;
        $(
            $(#[$doc:meta])*
            $key:literal $field:ident: $type:ty = $least:expr, $meaning:literal $(, $method:ident $arguments:tt)*;
        )*
    ) => {
        $(#[$bound_doc])*
        #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
        pub struct Bound {
            $(
                #[doc = concat!(" Key `", $key, "`: ", $meaning, ".")]
                $(#[$doc])*
                pub $field: $type,
            )*
        }

        $(#[$nothing_doc])*
        pub const NOTHING: Bound = Bound { $($field: $least),* };

        impl Bound {
            /// The keys, as options and reports spell them.
            pub const KEYS: &[&str] = &[$($key),*];

            pub(crate) const DECLARED: &[crate::bound::Declaration] =
                &[$(crate::bound::Declaration::new($key, $meaning)$(.$method $arguments)*),*];

            /// The value of each key.
            pub fn values(&self) -> std::collections::BTreeMap<&'static str, crate::bound::Value> {
                bellwether_trace::IntoMap::into_map([$(($key, crate::bound::Field::value(self.$field))),*])
            }

            /// Sets the field of a key. The error says what is wrong with the key or the value.
            pub fn set(&mut self, key: &str, value: &str) -> Result<(), String> {
                match key {
                    $($key => {
                        self.$field = crate::bound::Field::read(value).map_err(|wrong| format!("{key}: {wrong}"))?
                    })*
                    _ => return Err(crate::bound::unknown(key, Self::DECLARED)),
                }
                Ok(())
            }
        }
    };
}
pub(crate) use declare_bound;

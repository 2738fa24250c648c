//! Shared parts of all models' bounds: naming, parsing and formatting their values, and the scopes.

use std::collections::BTreeMap;

/// The value of a bound's field: a number or a switch.
#[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize)]
#[serde(untagged)]
pub enum Value {
    /// A count.
    Count(u32),
    /// A switch.
    Switch(bool),
}

impl Value {
    /// Whether it is neither zero nor false.
    #[doc(hidden)]
    pub fn is_set(self) -> bool {
        !matches!(self, Value::Count(0) | Value::Switch(false))
    }
}

/// A bound on one line, as `check --bound` takes it. Zero and false are left out where they are the default.
pub fn line(values: &BTreeMap<&'static str, Value>) -> String {
    let defaults = crate::keys::defaults(values).unwrap_or_default();
    let said = values.iter().filter_map(|(key, value)| match value {
        _ if !value.is_set() && !defaults.get(key).is_some_and(|default| default.is_set()) => None,
        Value::Switch(false) => Some(format!("{key}=false")),
        Value::Count(1) if ["batch", "producers", "in-flight", "uncommitted"].contains(key) => None,
        Value::Count(n) => Some(format!("{key}={n}")),
        Value::Switch(true) => Some((*key).to_owned()),
    });
    said.collect::<Vec<_>>().join(" ")
}

/// How much to explore.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Scope {
    /// Over a million states in seconds.
    Quick,
    /// About a minute.
    Standard,
    /// The longest explorations: a few minutes, and half a gigabyte.
    Deep,
}

/// The largest count allowed. No bound that can be explored comes close, and sums of a few counts cannot overflow.
pub(crate) const MOST: u32 = 255;

/// A type that a field of a bound can have.
pub(crate) trait Field: Sized {
    /// Parses a value. The error says what is wrong with the text.
    fn read(text: &str) -> Result<Self, String>;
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
}

impl Field for bool {
    fn read(text: &str) -> Result<bool, String> {
        text.parse().map_err(|_| format!("'{text}' is neither true nor false"))
    }
}

/// Defines the field names of a `Bound`, with functions to get and set fields by name.
macro_rules! fields {
    ($($key:literal $field:ident $variant:ident;)*) => {
        impl Bound {
            /// The names of the fields, for options and reports.
            pub const KEYS: &[&str] = &[$($key),*];

            /// All fields, by name.
            pub fn values(&self) -> std::collections::BTreeMap<&'static str, crate::bound::Value> {
                bellwether_trace::IntoMap::into_map([$(($key, crate::bound::Value::$variant(self.$field))),*])
            }

            /// Sets a field. The error says what is wrong.
            pub fn set(&mut self, key: &str, value: &str) -> Result<(), String> {
                match key {
                    $($key => {
                        self.$field = crate::bound::Field::read(value).map_err(|wrong| format!("{key}: {wrong}"))?
                    })*
                    _ => return Err(format!("unknown bound '{key}'; available are {}", Self::KEYS.join(", "))),
                }
                Ok(())
            }
        }
    };
}
pub(crate) use fields;

//! The types, equality, order and divisibility of JSON values.

use crate::json::{Json, Number};

/// A set of types, with one bit for each.
pub(super) type Types = u8;

pub(super) const NULL: Types = 1;
pub(super) const BOOLEAN: Types = 2;
pub(super) const INTEGER: Types = 4;
pub(super) const FRACTION: Types = 8;
pub(super) const STRING: Types = 16;
pub(super) const ARRAY: Types = 32;
pub(super) const OBJECT: Types = 64;
pub(super) const NUMBER: Types = INTEGER | FRACTION;
pub(super) const ANY: Types = 127;

pub(super) const TYPES: [(&str, Types); 7] = [
    ("null", NULL),
    ("boolean", BOOLEAN),
    ("number", NUMBER),
    ("integer", INTEGER),
    ("string", STRING),
    ("array", ARRAY),
    ("object", OBJECT),
];

/// A limit on a number, or on the size of a string, an array or an object.
#[derive(PartialEq)]
pub(super) struct Bound {
    pub(super) types: Types,
    pub(super) upper: bool,
    pub(super) exclusive: bool,
    pub(super) limit: Number,
}

impl Bound {
    pub(super) fn follows_from(&self, other: &Bound) -> bool {
        (self.types, self.upper) == (other.types, other.upper)
            && (self.allows(&other.limit) || other.exclusive && self.limit.value() == other.limit.value())
    }

    /// Whether no value is within both bounds.
    pub(super) fn contradicts(&self, other: &Bound) -> bool {
        self.types == other.types
            && self.upper != other.upper
            && !(self.allows(&other.limit) && other.allows(&self.limit))
    }

    pub(super) fn allows(&self, number: &Number) -> bool {
        let order = number.value().compare(&self.limit.value());
        if order.is_eq() { !self.exclusive } else { order.is_lt() == self.upper }
    }
}

/// The number that a [`Bound`] limits.
pub(super) fn measure(value: &Json) -> Number {
    match value {
        Json::Number(number) => number.clone(),
        Json::String(text) => (text.chars().count() as u64).into(),
        Json::Array(items) => (items.len() as u64).into(),
        Json::Object(members) => (members.len() as u64).into(),
        Json::Null | Json::Bool(_) => 0.into(),
    }
}

pub(super) fn type_of(value: &Json) -> Types {
    match value {
        Json::Null => NULL,
        Json::Bool(_) => BOOLEAN,
        Json::Number(number) if number.value().is_integer() => INTEGER,
        Json::Number(_) => FRACTION,
        Json::String(_) => STRING,
        Json::Array(_) => ARRAY,
        Json::Object(_) => OBJECT,
    }
}

pub(super) fn type_names(types: Types) -> String {
    let omitted = if types & FRACTION == 0 { NUMBER } else { INTEGER };
    let named = TYPES.iter().filter(|(_, bits)| types & bits != 0 && *bits != omitted);
    named.map(|(name, _)| *name).collect::<Vec<_>>().join(", ")
}

/// Writes 1.0 as 1, so that equal values with sorted members have the same text.
pub(super) fn canonical(value: &Json) -> Json {
    match value {
        Json::Number(number) => Json::Number(number.canonical()),
        Json::Array(items) => Json::Array(items.iter().map(canonical).collect()),
        Json::Object(members) => Json::Object(members.iter().map(|(name, v)| (name.clone(), canonical(v))).collect()),
        other => other.clone(),
    }
}

pub(super) fn is_multiple(number: &Number, divisor: &Number) -> bool {
    number.value().is_multiple_of(&divisor.value())
}

//! The wire format of the bodies of Kafka's APIs, version by version, with each field's size and default.
//!
//! `cargo xtask schemas` generates the tables from Kafka's message definitions. A test encodes each message that we
//! serve, in each version, with `kafka-protocol`, and checks that a scan by these tables ends exactly where the body
//! does.

mod tables;

use std::ops::RangeInclusive;

pub(crate) use tables::{of_request, of_response};

use crate::tree::Role;

/// The default of a field that is null unless it is set.
pub(crate) const NULL: i64 = i64::MIN;

/// The type of a field. Strings, bytes and arrays are compact from the message's first flexible version (KIP-482).
#[derive(Clone, Copy)]
pub(crate) enum Kind {
    /// This many bytes.
    Fixed(usize),
    /// A nullable string.
    Str,
    /// Nullable bytes, with a 32-bit length where a string has 16 bits.
    Bytes,
    /// A nullable array of elements.
    Array(&'static Kind),
    /// Fields in order, followed by tagged fields in flexible versions.
    Struct(&'static Schema),
    /// A byte and the fields of a struct, or a negative byte for null (KIP-893).
    NullableStruct(&'static Schema),
}

use Kind::*;

/// A field, in the versions that have it.
pub(crate) struct Field {
    /// Kafka's name for it, in snake case.
    pub name: &'static str,
    pub kind: Kind,
    pub first: i16,
    pub last: i16,
    /// What the field identifies, such as a topic or a group, if Kafka's definition says so.
    pub role: Option<Role>,
    /// A number or [`NULL`]. Zero also stands for empty.
    pub default: i64,
}

impl Field {
    pub fn is_in(&self, version: i16) -> bool {
        (self.first..=self.last).contains(&version)
    }

    const fn names(self, role: Role) -> Field {
        Field { role: Some(role), ..self }
    }

    const fn or(self, default: i64) -> Field {
        Field { default, ..self }
    }
}

/// The fields of a struct in order, and its tagged fields.
pub(crate) struct Schema {
    pub fields: &'static [Field],
    pub tagged: &'static [(u32, Field)],
}

/// A whole body.
pub(crate) struct Message {
    /// Its stable versions.
    pub versions: RangeInclusive<i16>,
    /// The first version with compact lengths and tagged fields.
    pub flexible: i16,
    pub body: &'static Schema,
}

const fn within(first: i16, last: i16, name: &'static str, kind: Kind) -> Field {
    Field { name, kind, first, last, role: None, default: 0 }
}

const fn since(first: i16, name: &'static str, kind: Kind) -> Field {
    within(first, i16::MAX, name, kind)
}

pub(crate) const fn all(name: &'static str, kind: Kind) -> Field {
    within(0, i16::MAX, name, kind)
}

const fn plain(fields: &'static [Field]) -> Schema {
    Schema { fields, tagged: &[] }
}

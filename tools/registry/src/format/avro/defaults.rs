//! Whether a field's default is a value of its type. If not, a reader fails on each record that lacks the field.

use super::{Field, Id, Kind, Schema};
use crate::json::Json;

/// The default of a record may leave out a field, whose own default then applies. That can go on forever.
const MAX_DEPTH: usize = 200;

pub(super) struct Defaults<'a> {
    pub(super) schema: &'a Schema,
    /// Unions of records can take exponentially many steps. When none are left, no value fits.
    pub(super) steps_left: usize,
}

impl Defaults<'_> {
    pub(super) fn fits(&mut self, type_id: Id, value: &Json, depth: usize) -> bool {
        if self.steps_left == 0 || depth > MAX_DEPTH {
            return false;
        }
        self.steps_left -= 1;
        match (&self.schema.get(type_id).kind, value) {
            (Kind::Primitive("null"), Json::Null)
            | (Kind::Primitive("boolean"), Json::Bool(_))
            | (Kind::Primitive("float" | "double"), Json::Number(_))
            | (Kind::Primitive("string" | "bytes") | Kind::Fixed(_), Json::String(_)) => true,
            (Kind::Primitive("float" | "double"), Json::String(text)) => is_special_float(text),
            (Kind::Primitive("int"), _) => value.as_i64().is_some_and(|number| i32::try_from(number).is_ok()),
            (Kind::Primitive("long"), _) => value.as_i64().is_some(),
            (Kind::Enum { symbols, .. }, Json::String(symbol)) => symbols.set.contains(symbol),
            (Kind::Array(inner), Json::Array(items)) => items.iter().all(|item| self.fits(*inner, item, depth + 1)),
            (Kind::Map(inner), Json::Object(entries)) => {
                entries.iter().all(|(_, value)| self.fits(*inner, value, depth + 1))
            }
            // Before Avro 1.12, only the first branch counted.
            (Kind::Union(branches), _) => branches.iter().any(|branch| self.fits(*branch, value, depth + 1)),
            (Kind::Record { fields, .. }, Json::Object(members)) => {
                fields.iter().all(|Field { name, type_id, default, .. }| {
                    self.steps_left = self.steps_left.saturating_sub(members.len() / 16);
                    value.get(name).or(default.as_ref()).is_some_and(|value| self.fits(*type_id, value, depth + 1))
                })
            }
            _ => false,
        }
    }
}

/// Whether a string stands for a float that JSON has no number for.
pub(super) fn is_special_float(text: &str) -> bool {
    ["NaN", "Infinity", "-Infinity"].contains(&text)
}

//! Follows the value of a setting: to a literal, a constant of the client, or an option of the program.

use super::options::with_default;
use super::{Flow, Outcome, Outcomes, Wanted};
use crate::code::{Form, Kind, Token};
use crate::readers::code::keys::is_of_library;

/// Calls that only change the type of their argument, or else of their receiver.
const CONVERSIONS: &[&str] = &[
    "int",
    "int16",
    "int32",
    "int64",
    "str",
    "Number",
    "String",
    "parseInt",
    "parseShort",
    "parseBoolean",
    "valueOf",
    "cast",
    "toString",
    "toInt",
    "toShort",
    "toBoolean",
    "shortValue",
    "of",
    "Atoi",
    "Itoa",
    "RequiredAcks",
];

impl<'a> Flow<'a> {
    pub(super) fn scalar_of(&mut self, form: Form<'a>, first: Token<'a>) -> Option<Outcomes<'a>> {
        let constant = |name: Token<'a>| Some(Outcome::Value(name.text().to_owned(), name).into());
        match form {
            Form::Null => Some(Outcome::Unset.into()),
            Form::Literal(text) => Some(Outcome::Value(text, first).into()),
            Form::Name(name) if name.is_any(&["MAX_VALUE", "MAX_SAFE_INTEGER", "MaxInt", "MaxInt32", "maxsize"]) => {
                Some(Outcome::Value(i32::MAX.to_string(), name).into())
            }
            Form::Name(name) if is_of_library(name) && name.owner().is_none() => constant(name),
            Form::Name(name) => self.variable(name, Wanted::Scalar).or_else(|| self.option(name.text(), name)),
            Form::Index(key) if key.first == key.last() && key.first.kind() == Kind::String => {
                self.option(key.first.text(), key.first)
            }
            Form::OrElse(first, default) => {
                let first = self.follow(first, Wanted::Scalar);
                Some(with_default(first, self.scalar(default)))
            }
            Form::Call { receiver, name, open } => match (&open.items()[..], receiver) {
                ([value, ..], _) if name.is_any(CONVERSIONS) => Some(self.follow(*value, Wanted::Scalar)),
                ([], Some(value)) if name.is_any(CONVERSIONS) => Some(self.follow(value, Wanted::Scalar)),
                ([], _) if name.path() == "Optional.empty" => Some(Outcome::Unset.into()),
                ([], _) if is_of_library(name) => constant(name),
                ([], _) => self.result(name, Wanted::Scalar).or_else(|| self.option(&field_of(name.text()), name)),
                (arguments, _) => self.lookup(name, arguments).or_else(|| self.result(name, Wanted::Scalar)),
            },
            _ => None,
        }
    }
}

/// `requiredAcks` for the getter `getRequiredAcks`.
fn field_of(getter: &str) -> String {
    match getter.strip_prefix("get").and_then(|name| name.split_at_checked(1)) {
        Some((first, rest)) => first.to_lowercase() + rest,
        None => getter.to_owned(),
    }
}

//! The values of Terraform's expressions. Each keeps the line on which its literal stands.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::str::FromStr;

use crate::place::Place;
use crate::values::Scalar;

/// A larger or deeper value counts as unknown. Values share their parts, so a few lines can describe a huge one.
pub(super) const MAX_SIZE: usize = if cfg!(test) { 25_000 } else { 250_000 };
const MAX_DEPTH: usize = 32;
/// A larger string is neither a number nor a boolean.
const MAX_SCALAR_SIZE: usize = 32;
/// So many bytes of text count as one value.
pub(super) const BYTES_PER_VALUE: usize = 16;

/// Cloning is cheap.
#[derive(Clone)]
pub(super) struct Value {
    pub(super) place: Place,
    /// The key on that line, as it is written.
    pub(super) key: Option<Rc<str>>,
    pub(super) kind: Kind,
    /// How many values this is, with all that it holds.
    pub(super) size: usize,
    depth: usize,
}

#[derive(Clone)]
pub(super) enum Kind {
    /// The files do not determine the value of this expression.
    Unknown(Rc<str>),
    /// Terraform rejects this expression, unless `try` catches the error.
    Error(Rc<str>),
    Null,
    /// A string, a number or a boolean. Terraform converts between them as needed.
    Text(Rc<str>),
    /// A string whose parts come from different lines, or are unknown.
    Joined(Rc<[Value]>),
    List(Rc<[Value]>),
    Set(Rc<[Value]>),
    Map(Rc<BTreeMap<String, Value>>),
    /// A resource, a call of a module or a nested block, by its number in the evaluator.
    Block(usize),
}

impl Value {
    pub(super) fn new(place: &Place, kind: Kind) -> Value {
        let (size, depth) = match &kind {
            Kind::Text(text) => (text.len() / BYTES_PER_VALUE, 0),
            Kind::Joined(items) | Kind::List(items) | Kind::Set(items) => match measure(items.iter()) {
                Ok(measures) => measures,
                Err(error) => return error.clone(),
            },
            Kind::Map(fields) => match measure(fields.values()) {
                Ok((size, depth)) => {
                    (size + fields.keys().map(|key| key.len() / BYTES_PER_VALUE).sum::<usize>(), depth)
                }
                Err(error) => return error.clone(),
            },
            _ => (0, 0),
        };
        if size > MAX_SIZE || depth > MAX_DEPTH {
            return Value::unknown(place);
        }
        Value { place: place.clone(), key: None, kind, size: size + 1, depth: depth + 1 }
    }

    pub(super) fn unknown(place: &Place) -> Value {
        Value::new(place, Kind::Unknown("…".into()))
    }

    pub(super) fn error(place: &Place) -> Value {
        Value::new(place, Kind::Error("…".into()))
    }

    pub(super) fn null(place: &Place) -> Value {
        Value::new(place, Kind::Null)
    }

    pub(super) fn of(place: &Place, text: impl ToString) -> Value {
        Value::new(place, Kind::Text(text.to_string().into()))
    }

    pub(super) fn list(place: &Place, items: impl IntoIterator<Item = Value>) -> Value {
        Value::new(place, Kind::List(items.into_iter().take(MAX_SIZE + 1).collect()))
    }

    pub(super) fn map(place: &Place, fields: impl IntoIterator<Item = (String, Value)>) -> Value {
        Value::new(place, Kind::Map(Rc::new(fields.into_iter().collect())))
    }

    /// A set of strings is sorted. Other sets keep the order and the repeats of `items`.
    pub(super) fn set(place: &Place, items: &[Value]) -> Value {
        let sorted: Option<BTreeMap<_, _>> = items.iter().map(|item| Some((item.text()?, item.clone()))).collect();
        Value::new(place, Kind::Set(sorted.map_or(items.into(), |sorted| sorted.into_values().collect())))
    }

    /// The concatenation of strings.
    pub(super) fn joined(place: &Place, strings: impl IntoIterator<Item = Value>) -> Value {
        let mut parts = Vec::new();
        for string in strings {
            match string.kind {
                Kind::Error(_) => return string,
                Kind::Null => return Value::error(place),
                Kind::Text(_) | Kind::Joined(_) | Kind::Unknown(_) if parts.len() <= MAX_SIZE => {
                    parts.extend_from_slice(string.parts());
                }
                _ => return Value::unknown(place),
            }
        }
        Value::new(place, Kind::Joined(parts.into()))
    }

    /// Gives the value this key, unless it was written elsewhere with a key of its own.
    pub(super) fn named(mut self, key: &str) -> Value {
        self.key.get_or_insert_with(|| key.into());
        self
    }

    pub(super) fn with_key_of(self, other: &Value) -> Value {
        Value { key: other.key.clone(), ..self }
    }

    pub(super) fn is_null(&self) -> bool {
        matches!(self.kind, Kind::Null)
    }

    pub(super) fn is_error(&self) -> bool {
        matches!(self.kind, Kind::Error(_))
    }

    pub(super) fn is_unknown(&self) -> bool {
        matches!(self.kind, Kind::Unknown(_) | Kind::Error(_))
    }

    /// The parts of a string.
    pub(super) fn parts(&self) -> &[Value] {
        if let Kind::Joined(parts) = &self.kind { parts } else { std::slice::from_ref(self) }
    }

    /// `None` unless this is a string that is known completely.
    pub(super) fn text(&self) -> Option<String> {
        self.parts().iter().map(|part| if let Kind::Text(text) = &part.kind { Some(&**text) } else { None }).collect()
    }

    /// The text, with `${…}` for what is unknown.
    pub(super) fn written(&self) -> String {
        let written = |part: &Value| match &part.kind {
            Kind::Text(text) => text.to_string(),
            Kind::Unknown(expression) | Kind::Error(expression) => Scalar::outside(expression).to_string(),
            _ => Scalar::outside("…").to_string(),
        };
        self.parts().iter().map(written).collect()
    }

    fn parsed<T: FromStr>(&self) -> Option<T> {
        Some(self).filter(|value| value.size <= MAX_SCALAR_SIZE)?.text()?.parse().ok()
    }

    pub(super) fn number(&self) -> Option<f64> {
        self.parsed().filter(|number: &f64| number.is_finite())
    }

    pub(super) fn count(&self) -> Option<usize> {
        self.parsed()
    }

    pub(super) fn truth(&self) -> Option<bool> {
        self.parsed()
    }

    pub(super) fn items(&self) -> Option<&[Value]> {
        if let Kind::List(items) | Kind::Set(items) = &self.kind { Some(items) } else { None }
    }

    pub(super) fn fields(&self) -> Option<&BTreeMap<String, Value>> {
        if let Kind::Map(fields) = &self.kind { Some(fields) } else { None }
    }

    /// The keys and values over which `for` goes.
    pub(super) fn pairs(&self) -> Option<Vec<(Value, Value)>> {
        Some(match &self.kind {
            Kind::List(items) => (0..).map(|nth: usize| Value::of(&self.place, nth)).zip(items.to_vec()).collect(),
            Kind::Set(items) => items.iter().map(|item| (item.clone(), item.clone())).collect(),
            Kind::Map(fields) => {
                fields.iter().map(|(key, value)| (Value::of(&value.place, key), value.clone())).collect()
            }
            _ => return None,
        })
    }

    /// `None` if that depends on something unknown.
    pub(super) fn equals(&self, other: &Value) -> Option<bool> {
        let all = |one: Vec<(Value, Value)>, other: Vec<(Value, Value)>| {
            let same = |(a, b): (&(Value, Value), &(Value, Value))| Some(a.0.text() == b.0.text() && a.1.equals(&b.1)?);
            one.iter().zip(&other).try_fold(one.len() == other.len(), |all, pair| Some(all && same(pair)?))
        };
        if self.is_unknown() || other.is_unknown() {
            None
        } else if self.is_null() || other.is_null() {
            Some(self.is_null() == other.is_null())
        } else if let Some((one, other)) = self.text().zip(other.text()) {
            Some(one == other)
        } else {
            all(self.pairs()?, other.pairs()?)
        }
    }
}

/// The size and depth of a collection with these items, or the first error among them.
fn measure<'a>(mut items: impl Iterator<Item = &'a Value>) -> Result<(usize, usize), &'a Value> {
    items.try_fold((0_usize, 0), |(size, depth), item| match item.kind {
        Kind::Error(_) => Err(item),
        _ => Ok((size.saturating_add(item.size), item.depth.max(depth))),
    })
}

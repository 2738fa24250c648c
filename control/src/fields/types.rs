//! The values that fields take, in JSON and as text.

use std::fmt;

use serde_json::{Map, Value, json};

use super::{Field, TOPIC};
use crate::admin::NewTopic;
use crate::error::Error;
use crate::names::{api_name, error_name, parse_api, parse_error};
use crate::spelling::{describe, quote, unknown};

/// Bytes of a name or an id.
const MAX_TEXT: usize = 1024;
/// Items of a list, or entries of an object.
const MAX_ITEMS: usize = 1000;
pub(super) const PARTIES: &[&str] = &["clients", "nodes", "all"];
const UNITS: [(&str, f64); 5] = [("ms", 1.0), ("s", 1e3), ("m", 60e3), ("h", 3_600e3), ("d", 86_400e3)];

/// The values that a field takes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Type {
    /// True or false.
    Flag,
    /// A whole number between these bounds, inclusive.
    Number(u64, u64),
    /// Milliseconds between these bounds, inclusive. As text they may have a unit.
    Millis(u64, u64),
    /// A number from 0 to 1.
    Probability,
    /// A name or an id.
    Text,
    /// One of these words.
    Choice(&'static [&'static str]),
    /// The name of one of Kafka's requests.
    Api,
    /// The name or code of one of Kafka's errors.
    ErrorCode,
    /// The other side of a cut.
    Parties,
    /// A topic's configurations. As text, one `KEY=VALUE`.
    Configs,
    /// A list of topics. As text, one `NAME[:PARTITIONS[:REPLICAS]]`.
    Topics,
}

impl fmt::Display for Type {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Type::Flag => write!(f, "true or false"),
            Type::Number(min, max) => write!(f, "a whole number from {min} to {max}"),
            Type::Millis(min, max) => write!(f, "a whole number of milliseconds from {min} to {max}"),
            Type::Probability => write!(f, "a number from 0 to 1"),
            Type::Text => write!(f, "a string of 1 to {MAX_TEXT} bytes"),
            Type::Choice(words) => write!(f, "one of {}", words.join(", ")),
            Type::Api => write!(f, "the name of a Kafka request, such as Produce"),
            Type::ErrorCode => write!(f, "the name or code of a Kafka error, such as NOT_ENOUGH_REPLICAS or 19"),
            Type::Parties => write!(f, "{} or a list of 1 to {MAX_ITEMS} node ids", PARTIES.join(", ")),
            Type::Configs => write!(f, "an object of up to {MAX_ITEMS} strings, numbers or booleans"),
            Type::Topics => write!(f, "a list of up to {MAX_ITEMS} topics, each a name or an object"),
        }
    }
}

impl Field {
    /// Reads and checks a value from the command line or a URL.
    pub fn parse(&self, text: &str) -> Result<Value, Error> {
        let literal = |text: &str| match serde_json::from_str(text) {
            Ok(value @ (Value::Number(_) | Value::Bool(_))) => value,
            _ => text.into(),
        };
        let expected = |what: &str| Error::Invalid(format!("expected {what}"));
        self.check(match self.takes {
            Type::Flag | Type::Number(..) | Type::Probability | Type::ErrorCode => literal(text),
            Type::Millis(..) => {
                millis(text).ok_or_else(|| expected("a duration such as 250ms, 1.5s, 10m, 2h or 8d"))?.into()
            }
            Type::Parties if text.starts_with(|c: char| c.is_ascii_digit()) => text.split(',').map(literal).collect(),
            Type::Text | Type::Choice(_) | Type::Api | Type::Parties => text.into(),
            Type::Configs => {
                let (key, value) = text.split_once('=').ok_or_else(|| expected("KEY=VALUE"))?;
                json!({key: value})
            }
            Type::Topics => json!([text]),
        })
    }

    /// Returns the value in its standard spelling.
    pub(super) fn check(&self, value: Value) -> Result<Value, Error> {
        let within = |value: &Value, min: u64, max: u64| value.as_u64().is_some_and(|n| (min..=max).contains(&n));
        match (self.takes, &value) {
            (Type::Flag, Value::Bool(_)) => Ok(value),
            (Type::Number(min, max) | Type::Millis(min, max), _) if within(&value, min, max) => Ok(value),
            (Type::Probability, _) if value.as_f64().is_some_and(|p| (0.0..=1.0).contains(&p)) => Ok(value),
            (Type::Text, Value::String(text)) if (1..=MAX_TEXT).contains(&text.len()) => Ok(value),
            (Type::Choice(words), Value::String(word)) => self.one_of(words, word),
            (Type::Api, Value::String(name)) => Ok(api_name(parse_api(name)?).into()),
            (Type::ErrorCode, Value::String(name)) => Ok(error_name(parse_error(name)?).into()),
            (Type::ErrorCode, Value::Number(code)) if code.is_i64() => self.check(code.to_string().into()),
            (Type::Parties, Value::String(word)) => self.one_of(PARTIES, word),
            (Type::Parties, Value::Array(ids)) if (1..=MAX_ITEMS).contains(&ids.len()) => {
                match ids.iter().find(|id| !within(id, 0, i32::MAX as u64)) {
                    Some(id) => Err(self.wrong_item(id)),
                    None => Ok(value),
                }
            }
            (Type::Configs, Value::Object(configs)) if configs.len() <= MAX_ITEMS => self.configs(configs),
            (Type::Topics, Value::Array(topics)) if topics.len() <= MAX_ITEMS => {
                topics.iter().map(|topic| self.topic(topic)).collect()
            }
            _ => Err(Error::Invalid(format!("'{}' must be {}, not {}", self.name, self.takes, describe(&value)))),
        }
    }

    fn wrong_item(&self, item: &Value) -> Error {
        Error::Invalid(format!("'{}' must be {}, but contains {}", self.name, self.takes, describe(item)))
    }

    fn one_of(&self, words: &[&str], word: &str) -> Result<Value, Error> {
        if !words.contains(&word) {
            return Err(Error::Invalid(unknown(&format!("value of '{}':", self.name), word, words.iter().copied())));
        }
        Ok(word.into())
    }

    fn configs(&self, configs: &Map<String, Value>) -> Result<Value, Error> {
        let as_text = configs.iter().map(|(key, value)| match value {
            Value::String(text) => Ok((key.clone(), text.clone())),
            Value::Number(_) | Value::Bool(_) => Ok((key.clone(), value.to_string())),
            _ => Err(Error::Invalid(format!("{} for {}", self.wrong_item(value), quote(key)))),
        });
        as_text.collect()
    }

    fn topic(&self, topic: &Value) -> Result<Value, Error> {
        match topic {
            Value::String(text) if text.len() <= MAX_TEXT => {
                let topic: NewTopic = text.parse()?;
                Ok(json!({"name": topic.name, "partitions": topic.partitions, "replicas": topic.replicas}))
            }
            Value::Object(fields) => Ok(TOPIC.check(fields.clone())?.0.into()),
            _ => Err(self.wrong_item(topic)),
        }
    }
}

/// A number with an optional unit, in milliseconds.
pub fn millis(text: &str) -> Option<u64> {
    let with_unit = UNITS.iter().find_map(|(unit, factor)| Some((text.strip_suffix(unit)?, *factor)));
    let Some((number, factor)) = with_unit else { return text.parse().ok() };
    let number: f64 = number.parse().ok()?;
    (number.is_finite() && number >= 0.0).then(|| (number * factor).round() as u64)
}

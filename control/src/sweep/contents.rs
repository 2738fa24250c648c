//! The records of a topic as a sweep compares them, and what `--expect` allows.

use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

use serde_json::Value;

use crate::admin::Data;
use crate::error::Error;
use crate::spelling::counted;
use crate::spelling::quote;

/// A key and a value as text, without the fields that the user ignores.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(super) struct Content {
    key: Option<String>,
    value: Option<String>,
}

/// A record that a consumer with `read_committed` gets.
#[derive(Clone, Debug)]
pub(super) struct Committed {
    pub partition: i32,
    pub offset: i64,
    pub content: Content,
}

impl Content {
    /// `ignored` has names of JSON fields, and `@key` or `@value` for a whole key or value.
    pub fn new(key: Option<Data>, value: Option<Data>, ignored: &[String]) -> Content {
        let text = |data: Option<Data>, whole: &str| {
            let data = data.filter(|_| !ignored.iter().any(|name| name == whole))?;
            Some(if data.binary { format!("0x{}", data.text) } else { without_fields(data.text, ignored) })
        };
        Content { key: text(key, "@key"), value: text(value, "@value") }
    }

    /// Replaces a binary key or value with the JSON that `decode` makes of it, if any.
    pub fn decode(&mut self, decode: &dyn Fn(&[u8]) -> Option<String>, ignored: &[String]) {
        for text in [&mut self.key, &mut self.value].into_iter().flatten() {
            let bytes = text.strip_prefix("0x").and_then(|digits| hex::decode(digits).ok());
            if let Some(json) = bytes.and_then(|bytes| decode(&bytes)) {
                *text = without_fields(json, ignored);
            }
        }
    }
}

impl fmt::Display for Content {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let shown =
            |text: &Option<String>| text.as_deref().map_or("null".to_owned(), |text| quote(text).replace("\\\"", "\""));
        write!(f, "record with key {} and value {}", shown(&self.key), shown(&self.value))
    }
}

fn without_fields(text: String, ignored: &[String]) -> String {
    fn remove(value: &mut Value, ignored: &[String]) {
        match value {
            Value::Object(fields) => {
                fields.retain(|name, _| !ignored.contains(name));
                fields.values_mut().for_each(|field| remove(field, ignored));
            }
            Value::Array(items) => items.iter_mut().for_each(|item| remove(item, ignored)),
            _ => {}
        }
    }
    // Text without such a field stays as it is, since parsing would round long numbers.
    let has_one = ignored.iter().any(|name| text.contains(&format!("\"{name}\"")));
    let Some(mut value) = has_one.then(|| serde_json::from_str(&text).ok()).flatten() else { return text };
    remove(&mut value, ignored);
    value.to_string()
}

/// How often each key and value occurs.
pub(super) fn counts(records: &[Committed]) -> BTreeMap<&Content, usize> {
    let mut counts = BTreeMap::new();
    records.iter().for_each(|record| *counts.entry(&record.content).or_default() += 1);
    counts
}

/// How the committed records of a topic compare with those of the run without faults, in any order.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Expectation {
    /// Each key and value occurs equally often.
    ExactlyOnce,
    /// Each occurs at least as often.
    AtLeastOnce,
}

impl FromStr for Expectation {
    type Err = Error;

    fn from_str(text: &str) -> Result<Expectation, Error> {
        match text.to_ascii_lowercase().replace('_', "-").as_str() {
            "exactly-once" => Ok(Expectation::ExactlyOnce),
            "at-least-once" => Ok(Expectation::AtLeastOnce),
            _ => Err(Error::Invalid(format!("a topic is exactly-once or at-least-once, not {}", quote(text)))),
        }
    }
}

impl Expectation {
    /// Describes the first difference between the two runs' records that this expectation does not allow.
    pub(super) fn difference(self, topic: &str, clean: &[Committed], found: &[Committed]) -> Option<String> {
        let (clean, found) = (counts(clean), counts(found));
        clean.keys().chain(found.keys()).find_map(|content| {
            let [expected, count] = [&clean, &found].map(|counts| counts.get(content).copied().unwrap_or(0));
            let is_wrong = count < expected || (count > expected && self == Expectation::ExactlyOnce);
            let (count, expected) = is_wrong.then(|| (counted(count, "time"), counted(expected, "time")))?;
            Some(format!("the {content} is in {topic} {count}, and {expected} without faults"))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::admin::data;

    #[test]
    fn ignored_fields_are_removed_at_any_depth() {
        let content = |key: &str, value: &str, ignored: &str| {
            let [key, value] = [key, value].map(|text| Some(data(text.as_bytes(), usize::MAX)));
            Content::new(key, value, &Vec::from_iter(ignored.split(' ').map(str::to_owned)))
        };
        let [early, late] = [1, 2].map(|at| format!(r#"{{"id": 7, "at": {at}, "lines": [{{"at": {at}}}]}}"#));
        assert_eq!(content("a", &early, "at"), content("a", &late, "at"));
        assert_ne!(content("a", &early, "id"), content("a", &late, "id"));
        assert_ne!(content("a", &early, "at"), content("b", &late, "at"));
        assert_eq!(content("a", &early, "at @key"), content("b", &late, "at @key"));
        assert_ne!(content("a", r#""at" 1"#, "at"), content("a", r#""at" 2"#, "at"));
    }
}

//! A JSON value that keeps the order of an object's members, which `serde_json::Value` sorts, and all digits of a number.
//!
//! Both matter: users get their schemas back as they wrote them, and compaction compares the bytes of keys.

mod number;

use std::collections::BTreeMap;
use std::fmt;

use serde::de::{DeserializeSeed, Deserializer, MapAccess, SeqAccess, Visitor};

pub(crate) use self::number::Number;

/// It prints without white space. Objects are equal only if their members have the same order: see [`Json::sorted`].
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Json {
    Null,
    Bool(bool),
    Number(Number),
    String(String),
    Array(Vec<Json>),
    Object(Vec<(String, Json)>),
}

impl Json {
    /// Refuses more than 127 levels of nesting, so a function may recurse into the result.
    pub(crate) fn parse(text: &str) -> Result<Json, String> {
        let mut parser = serde_json::Deserializer::from_str(text);
        let json = Builder { rest: text }.deserialize(&mut parser);
        json.and_then(|json| parser.end().map(|()| json))
            .map_err(|error| error.to_string().replace("recursion limit exceeded", "more than 127 levels of nesting"))
    }

    /// A member of an object. The search is linear.
    pub(crate) fn get(&self, name: &str) -> Option<&Json> {
        self.as_object()?.iter().find(|(own, _)| own == name).map(|(_, value)| value)
    }

    pub(crate) fn as_bool(&self) -> Option<bool> {
        if let Json::Bool(value) = self { Some(*value) } else { None }
    }

    pub(crate) fn as_i64(&self) -> Option<i64> {
        if let Json::Number(number) = self { number.as_i64() } else { None }
    }

    pub(crate) fn as_str(&self) -> Option<&str> {
        if let Json::String(text) = self { Some(text) } else { None }
    }

    pub(crate) fn as_array(&self) -> Option<&[Json]> {
        if let Json::Array(items) = self { Some(items) } else { None }
    }

    pub(crate) fn as_object(&self) -> Option<&[(String, Json)]> {
        if let Json::Object(members) = self { Some(members) } else { None }
    }

    /// A copy in which the members of all objects are sorted by name.
    pub(crate) fn sorted(&self) -> Json {
        match self {
            Json::Array(items) => Json::Array(items.iter().map(Json::sorted).collect()),
            Json::Object(members) => {
                let mut members: Vec<_> = members.iter().map(|(name, value)| (name.clone(), value.sorted())).collect();
                members.sort_unstable_by(|a, b| a.0.cmp(&b.0));
                Json::Object(members)
            }
            other => other.clone(),
        }
    }
}

impl From<&str> for Json {
    fn from(text: &str) -> Json {
        Json::String(text.to_owned())
    }
}

impl From<i64> for Json {
    fn from(number: i64) -> Json {
        Json::Number(number.into())
    }
}

impl fmt::Display for Json {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let quoted = |text: &str| serde_json::to_string(text).map_err(|_| fmt::Error);
        let comma = |nth| if nth == 0 { "" } else { "," };
        match self {
            Json::Null => f.write_str("null"),
            Json::Bool(value) => write!(f, "{value}"),
            Json::Number(number) => write!(f, "{number}"),
            Json::String(text) => f.write_str(&quoted(text)?),
            Json::Array(items) => {
                f.write_str("[")?;
                for (nth, item) in items.iter().enumerate() {
                    write!(f, "{}{item}", comma(nth))?;
                }
                f.write_str("]")
            }
            Json::Object(members) => {
                f.write_str("{")?;
                for (nth, (name, value)) in members.iter().enumerate() {
                    write!(f, "{}{}:{value}", comma(nth), quoted(name)?)?;
                }
                f.write_str("}")
            }
        }
    }
}

/// Builds a value from what the parser reports. The parser rounds long numbers, so this follows it through the text.
struct Builder<'a> {
    /// The text after the last number that the parser has reported.
    rest: &'a str,
}

impl<'a> Builder<'a> {
    /// The next number as it is written. The parser has checked the text up to there.
    fn next_literal(&mut self) -> &'a str {
        let (mut in_string, mut is_escaped) = (false, false);
        let starts_number = |c: char| {
            in_string ^= c == '"' && !is_escaped;
            is_escaped = c == '\\' && !is_escaped;
            !in_string && (c == '-' || c.is_ascii_digit())
        };
        let rest = self.rest.find(starts_number).and_then(|start| self.rest.get(start..)).unwrap_or_default();
        self.rest = rest.trim_start_matches(|c: char| c.is_ascii_digit() || "+-.eE".contains(c));
        rest.strip_suffix(self.rest).unwrap_or_default()
    }
}

impl<'de> DeserializeSeed<'de> for &mut Builder<'_> {
    type Value = Json;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Json, D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for &mut Builder<'_> {
    type Value = Json;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON value")
    }

    fn visit_unit<E>(self) -> Result<Json, E> {
        Ok(Json::Null)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Json, E> {
        Ok(Json::Bool(value))
    }

    fn visit_i64<E>(self, number: i64) -> Result<Json, E> {
        self.next_literal();
        Ok(number.into())
    }

    fn visit_u64<E>(self, number: u64) -> Result<Json, E> {
        self.next_literal();
        Ok(Json::Number(number.into()))
    }

    fn visit_f64<E>(self, number: f64) -> Result<Json, E> {
        Ok(Json::Number(Number::of_literal(self.next_literal(), number)))
    }

    fn visit_str<E>(self, text: &str) -> Result<Json, E> {
        Ok(text.into())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut input: A) -> Result<Json, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = input.next_element_seed(&mut *self)? {
            items.push(item);
        }
        Ok(Json::Array(items))
    }

    /// A repeated name keeps its first position and its last value, as in most parsers.
    fn visit_map<A: MapAccess<'de>>(self, mut input: A) -> Result<Json, A::Error> {
        let (mut members, mut positions) = (Vec::new(), BTreeMap::new());
        while let Some(name) = input.next_key::<String>()? {
            let value = input.next_value_seed(&mut *self)?;
            let position = *positions.entry(name.clone()).or_insert(members.len());
            match members.get_mut(position) {
                Some(member) => *member = (name, value),
                None => members.push((name, value)),
            }
        }
        Ok(Json::Object(members))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_keeps_all_its_digits() {
        let text =
            r#"{"1\"2\\":[-3,true,"4",99999999999999999999999999999999999999,0.10000000000000000000001,1e-400]}"#;
        assert_eq!(Json::parse(text).unwrap().to_string(), text);
    }

    #[test]
    fn a_number_that_a_float_holds_has_one_spelling() {
        assert_eq!(Json::parse("[1.50, 15E-1, 1.0]").unwrap().to_string(), "[1.5,1.5,1.0]");
    }
}

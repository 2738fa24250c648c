//! Kafka's message definitions: JSON with comments, in which each field names the versions that have it.

use std::collections::BTreeMap;

use serde_json::Value;

/// A range of versions, both ends included.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Versions {
    pub first: i16,
    pub last: i16,
}

impl Versions {
    /// Every version that a message has.
    pub const ALL: Versions = Versions { first: 0, last: i16::MAX };

    /// Kafka writes "none", "3", "0-4" or "2+".
    fn parse(text: &str) -> Result<Option<Versions>, String> {
        let number = |n: &str| n.parse::<i16>().map_err(|_| format!("'{text}' are no versions"));
        Ok(Some(match text.split_once('-') {
            _ if text == "none" => return Ok(None),
            Some((first, last)) => Versions { first: number(first)?, last: number(last)? },
            None => match text.strip_suffix('+') {
                Some(first) => Versions { first: number(first)?, last: i16::MAX },
                None => Versions { first: number(text)?, last: number(text)? },
            },
        }))
    }

    fn of(value: &Value, key: &str) -> Result<Option<Versions>, String> {
        value[key].as_str().map_or(Ok(None), Versions::parse)
    }

    /// The part of these versions that the message has. Limits that no version can reach are left out, which makes the
    /// generated code shorter.
    fn within(self, valid: Versions) -> Option<Versions> {
        let first = if self.first <= valid.first { 0 } else { self.first };
        let last = if self.last >= valid.last { i16::MAX } else { self.last };
        (self.first <= valid.last && self.last >= valid.first).then_some(Versions { first, last })
    }
}

/// One message, and the structs that it names.
#[derive(Clone)]
pub struct Message<'a> {
    pub valid: Versions,
    /// The first version with compact lengths and tagged fields, `i16::MAX` if there is none.
    pub flexible: i16,
    /// Its fields, for [`Message::fields`].
    pub body: &'a Value,
    structs: BTreeMap<&'a str, &'a Value>,
}

/// A field of a message.
pub struct Field<'a> {
    /// Kafka's name for it, in snake case.
    pub name: String,
    pub kind: &'a str,
    pub nullable: bool,
    /// The versions in which it is a regular, untagged field.
    pub plain: Option<Versions>,
    /// Its tag, and the versions that have it under that tag.
    pub tagged: Option<(u64, Versions)>,
    /// The field's JSON in Kafka's definition.
    pub definition: &'a Value,
}

impl<'a> Message<'a> {
    /// `None` if no version of the message is in use.
    pub fn of(definition: &'a Value) -> Result<Option<Message<'a>>, String> {
        let Some(valid) = Versions::of(definition, "validVersions")? else { return Ok(None) };
        let flexible = Versions::of(definition, "flexibleVersions")?.map_or(i16::MAX, |versions| versions.first);
        let common = definition["commonStructs"].as_array().into_iter().flatten();
        let structs = common.filter_map(|s| Some((s["name"].as_str()?, &s["fields"]))).collect();
        Ok(Some(Message { valid, flexible, body: &definition["fields"], structs }))
    }

    /// The first flexible version, as Rust.
    pub fn first_flexible(&self) -> String {
        if self.flexible == i16::MAX { "i16::MAX".to_owned() } else { self.flexible.to_string() }
    }

    /// The message in these versions only.
    pub fn only(&self, versions: Versions) -> Message<'a> {
        let valid = Versions { first: self.valid.first.max(versions.first), last: self.valid.last.min(versions.last) };
        Message { valid, ..self.clone() }
    }

    /// The fields of a struct in their order.
    pub fn fields(&self, fields: &'a Value) -> Result<Vec<Field<'a>>, String> {
        fields.as_array().into_iter().flatten().map(|field| self.field(field)).collect()
    }

    fn field(&self, definition: &'a Value) -> Result<Field<'a>, String> {
        let name = definition["name"].as_str().ok_or("a field without a name")?;
        let kind = definition["type"].as_str().ok_or_else(|| format!("{name} has no type"))?;
        let some = Versions::of(definition, "versions")?.ok_or_else(|| format!("{name} has no versions"))?;
        let under_a_tag = Versions::of(definition, "taggedVersions")?;
        let plain = match under_a_tag {
            Some(tagged) => (some.first < tagged.first).then(|| Versions { last: tagged.first - 1, ..some }),
            None => Some(some),
        };
        let tagged = match under_a_tag.and_then(|versions| versions.within(self.valid)) {
            Some(versions) => Some((definition["tag"].as_u64().ok_or_else(|| format!("{name} has no tag"))?, versions)),
            None => None,
        };
        Ok(Field {
            name: snake(name),
            kind,
            nullable: Versions::of(definition, "nullableVersions")?.is_some(),
            plain: plain.and_then(|versions| versions.within(self.valid)),
            tagged,
            definition,
        })
    }

    /// The fields of the struct that a field's type names. They are next to the type, or in a struct that several
    /// fields share.
    pub fn inner(&self, name: &str, definition: &'a Value) -> Result<&'a Value, String> {
        let shared = || self.structs.get(name).copied().ok_or_else(|| format!("nothing says what {name} is"));
        definition.get("fields").map_or_else(shared, Ok)
    }
}

/// `topicIdPartitions` as `topic_id_partitions`.
pub fn snake(name: &str) -> String {
    let mut snake = String::new();
    let mut before = '_';
    for letter in name.chars() {
        if letter.is_uppercase() && !before.is_uppercase() && before != '_' {
            snake.push('_');
        }
        snake.extend(letter.to_lowercase());
        before = letter;
    }
    snake
}

/// Reads a definition, without its comments.
pub fn parse(text: &str) -> Result<Value, String> {
    let mut json = String::new();
    for line in text.lines() {
        let in_text = |at: usize| line[..at].matches('"').count() % 2 == 1;
        let comment = line.match_indices("//").find(|(at, _)| !in_text(*at));
        json.push_str(comment.map_or(line, |(at, _)| &line[..at]));
        json.push('\n');
    }
    serde_json::from_str(&json).map_err(|e| e.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_written_in_snake_case() {
        assert_eq!(
            ["IsrNodes", "topicIDs", "HMAC", "KRaftVersion"].map(snake),
            ["isr_nodes", "topic_ids", "hmac", "kraft_version"]
        );
    }
}

//! What can be sent to the control address. One table drives the checks of requests, the command line and its help.

mod json;
#[cfg(test)]
mod packages;
mod table;
mod types;

use std::time::Duration;

use serde::de::DeserializeOwned;
use serde_json::{Map, Value, json};

use crate::error::Error;
use crate::names::{api_name, apis, error_codes, error_name};
use crate::spelling::{quote, unknown};

pub(crate) use json::object;
pub(crate) use table::{Condition, KINDS, Kind, MAX_PARTITIONS, OnAccess, OnCluster, OnNode, OnRequest, WAITS};
pub use table::{OFFSETS, POINT, RECORDS, REQUESTS, RESET, TIMELINE, TOPIC};
pub use types::{Type, millis};

/// A kind of fault, a condition to wait for, or another call with fields.
#[derive(Debug)]
pub struct Form {
    /// Its name in JSON and on the command line.
    pub name: &'static str,
    /// What it does.
    pub about: &'static str,
    /// Typical arguments on the command line.
    pub example: &'static str,
    fields: &'static [&'static [Field]],
}

/// A field of a [`Form`].
#[derive(Clone, Copy, Debug)]
pub struct Field {
    /// Its name in JSON.
    pub name: &'static str,
    /// What it means.
    pub about: &'static str,
    /// The values that it takes.
    pub takes: Type,
    /// Whether it must be given.
    pub required: bool,
}

/// Fields that have passed the checks of their [`Form`], in their standard spelling.
#[derive(Clone, Default, Debug)]
pub(crate) struct Values(pub(crate) Map<String, Value>);

/// The kinds of faults.
pub fn kinds() -> impl Iterator<Item = &'static Form> {
    KINDS.iter().map(|(_, form)| form)
}

/// The conditions to wait for.
pub fn waits() -> impl Iterator<Item = &'static Form> {
    WAITS.iter().map(|(_, form)| form)
}

/// The response to `GET /kinds`.
pub(crate) fn catalogue() -> Value {
    let field =
        |f: &Field| json!({"name": f.name, "about": f.about, "required": f.required, "takes": f.takes.to_string()});
    let form = |f: &Form| json!({"name": f.name, "about": f.about, "fields": f.fields().map(field).collect::<Value>()});
    json!({
        "kinds": kinds().map(form).collect::<Value>(),
        "waits": waits().map(form).collect::<Value>(),
        "apis": apis().map(api_name).collect::<Value>(),
        "errors": error_codes().map(error_name).collect::<Value>(),
    })
}

/// Reads a body whose fields are not in a table, because they nest.
pub(crate) fn parse<T: DeserializeOwned>(body: &[u8]) -> Result<T, Error> {
    let mut object = object(body)?;
    object.retain(|_, value| !value.is_null());
    T::deserialize(Value::Object(object)).map_err(wrong_body)
}

/// Like [`parse`], for a body that may be large, and whose objects must keep the order of their members.
pub(crate) fn parse_in_order<T: DeserializeOwned>(body: &[u8]) -> Result<T, Error> {
    let text =
        bellwether_java::text::decode_whole(body).ok_or_else(|| Error::Invalid("the body is not UTF-8".into()))?;
    if !text.trim_ascii_start().starts_with('{') {
        return Err(Error::Invalid("the body must be a JSON object".into()));
    }
    serde_json::from_str(&text).map_err(wrong_body)
}

fn wrong_body(error: serde_json::Error) -> Error {
    Error::Invalid(format!("the body is wrong: {:.300}", error.to_string()))
}

/// Checks a body against the row of `table` that its field `tag` names.
pub(crate) fn choose<T: Copy>(table: &[(T, Form)], tag: &str, body: &[u8]) -> Result<(T, Values), Error> {
    let mut object = object(body)?;
    let names = || table.iter().map(|(_, form)| form.name);
    let Some(Value::String(name)) = object.remove(tag) else {
        let names: Vec<&str> = names().collect();
        return Err(Error::Invalid(format!("the body needs '{tag}', one of these strings: {}", names.join(", "))));
    };
    let row = table.iter().find(|(_, form)| form.name == name);
    let (chosen, form) = row.ok_or_else(|| Error::Invalid(unknown(&format!("value of '{tag}':"), &name, names())))?;
    let mut values = form.check(object)?;
    values.set(tag, name);
    Ok((*chosen, values))
}

impl Form {
    /// Its fields.
    pub fn fields(&self) -> impl Iterator<Item = &'static Field> + use<> {
        self.fields.iter().copied().flatten()
    }

    /// Checks an object against the form. A field that is `null` counts as absent.
    pub(crate) fn check(&self, object: Map<String, Value>) -> Result<Values, Error> {
        let mut values = Values::default();
        for (name, value) in object {
            let field = self.field(&name)?;
            if !value.is_null() {
                values.set(&name, field.check(value)?);
            }
        }
        if let Some(missing) = self.fields().find(|field| field.required && !values.has(field.name)) {
            return Err(Error::Invalid(format!("{} needs '{}': {}", self.name, missing.name, missing.takes)));
        }
        Ok(values)
    }

    /// Checks the query of a URL. A parameter that is empty counts as absent.
    pub(crate) fn check_query(&self, query: &str) -> Result<Values, Error> {
        let mut object = Map::new();
        for (name, text) in form_urlencoded::parse(query.as_bytes()) {
            let value = if text.is_empty() { Value::Null } else { self.field(&name)?.parse(&text)? };
            if object.insert(name.to_string(), value).is_some() {
                return Err(Error::Invalid(format!("{} appears twice", quote(&name))));
            }
        }
        self.check(object)
    }

    fn field(&self, name: &str) -> Result<&'static Field, Error> {
        let found = self.fields().find(|field| field.name == name);
        let names = self.fields().map(|field| field.name);
        found.ok_or_else(|| Error::Invalid(unknown(&format!("field of {}:", self.name), name, names)))
    }
}

impl Values {
    pub(crate) fn has(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    /// The value of a field. `T` must be able to hold every value that the field takes, or a valid value reads as
    /// absent.
    pub(crate) fn get<T: DeserializeOwned>(&self, name: &str) -> Option<T> {
        T::deserialize(self.0.get(name)?).ok()
    }

    pub(crate) fn need<T: DeserializeOwned>(&self, name: &str) -> Result<T, Error> {
        self.get(name).ok_or_else(|| Error::Invalid(format!("'{name}' is missing")))
    }

    pub(crate) fn text(&self, name: &str) -> Option<&str> {
        self.0.get(name)?.as_str()
    }

    pub(crate) fn flag(&self, name: &str) -> bool {
        self.get(name).unwrap_or(false)
    }

    pub(crate) fn duration(&self, name: &str) -> Option<Duration> {
        self.get(name).map(Duration::from_millis)
    }

    pub(crate) fn set(&mut self, name: &str, value: impl Into<Value>) {
        self.0.insert(name.into(), value.into());
    }

    pub(crate) fn at_most_one_of(&self, names: &[&str]) -> Result<(), Error> {
        let mut given = names.iter().filter(|name| self.has(name));
        match (given.next(), given.next()) {
            (Some(first), Some(second)) => Err(Error::Invalid(format!("give '{first}' or '{second}', not both"))),
            _ => Ok(()),
        }
    }

    pub(crate) fn only_with(&self, name: &str, other: &str) -> Result<(), Error> {
        if self.has(name) && !self.has(other) {
            return Err(Error::Invalid(format!("'{name}' needs '{other}'")));
        }
        Ok(())
    }
}

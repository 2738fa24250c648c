//! A schema and a subject's version, as requests, responses and the topic have them.

use std::sync::OnceLock;

use bellwether_wire::Uuid;
use serde_json::{Map, Value, json};

use crate::error::{Code, Error};
use crate::format::Format;
use crate::subject::{DEFAULT_CONTEXT, Subject};

/// The version number that stands for a subject's latest version.
pub(crate) const LATEST: i32 = -1;

pub(crate) type Object = Map<String, Value>;

/// All that an id stands for.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Schema {
    pub(crate) format: Format,
    pub(crate) text: String,
    pub(crate) references: Vec<Reference>,
    /// An object, or null.
    pub(crate) metadata: Value,
    /// An object, or null. Clients run the rules.
    pub(crate) rule_set: Value,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Reference {
    pub(crate) name: String,
    /// A plain name is in the context of the schema that refers to it.
    pub(crate) subject: String,
    pub(crate) version: i32,
}

/// One version of a subject.
#[derive(Clone, Debug)]
pub(crate) struct Version {
    pub(crate) subject: Subject,
    pub(crate) number: i32,
    pub(crate) id: i32,
    pub(crate) guid: Uuid,
    pub(crate) schema: Schema,
    /// Soft-deleted.
    pub(crate) is_deleted: bool,
    /// Caches the schema as we print it. Another kind of registry may have stored it differently.
    pub(crate) printed: OnceLock<String>,
    /// Caches the same under the option `normalize`.
    pub(crate) normalized: OnceLock<String>,
}

impl Schema {
    pub(crate) fn from_json(object: &Object) -> Result<Schema, Error> {
        let member = |name: &str| object.get(name).unwrap_or(&Value::Null);
        let format = match member("schemaType") {
            Value::Null => Format::Avro,
            name => Format::ALL
                .into_iter()
                .find(|format| name == format.name())
                .ok_or_else(|| Error::invalid_schema(format!("the schemaType {name} is not AVRO, PROTOBUF or JSON")))?,
        };
        let text = match member("schema") {
            Value::Null => "",
            text => text.as_str().ok_or_else(|| Code::BadRequest.with("\"schema\" must be a string."))?,
        };
        let references = match member("references") {
            Value::Null => Some(Vec::new()),
            list => list.as_array().and_then(|list| list.iter().map(Reference::from_json).collect()),
        };
        let references =
            references.ok_or_else(|| Error::invalid_schema("each reference needs a name, a subject and a version"))?;
        let (metadata, rule_set) = (member("metadata").clone(), member("ruleSet").clone());
        Ok(Schema { format, text: text.to_owned(), references, metadata, rule_set })
    }

    pub(crate) fn to_json(&self) -> Object {
        let reference = |it: &Reference| json!({"name": it.name, "subject": it.subject, "version": it.version});
        let references: Vec<Value> = self.references.iter().map(reference).collect();
        object(vec![
            ("schemaType", self.format.name().into()),
            ("schema", self.text.as_str().into()),
            ("references", Some(references).filter(|list| !list.is_empty()).into()),
            ("metadata", self.metadata.clone()),
            ("ruleSet", self.rule_set.clone()),
        ])
    }

    /// A hash of the schema, which is also the GUID that we give it.
    pub(crate) fn fingerprint(&self) -> Uuid {
        let digest = ring::digest::digest(&ring::digest::SHA256, Value::from(self.to_json()).to_string().as_bytes());
        Uuid::from_bytes(digest.as_ref().first_chunk().copied().unwrap_or_default())
    }

    /// A property in the metadata.
    pub(crate) fn property(&self, name: &str) -> Option<&Value> {
        self.metadata.get("properties")?.get(name)
    }
}

impl Reference {
    fn from_json(value: &Value) -> Option<Reference> {
        let text = |name| Some(value.get(name)?.as_str()?.to_owned());
        Some(Reference { name: text("name")?, subject: text("subject")?, version: integer(value.get("version"))? })
    }
}

impl Version {
    pub(crate) fn new(subject: Subject, number: i32, id: i32, schema: Schema) -> Version {
        let (guid, (printed, normalized)) = (schema.fingerprint(), Default::default());
        Version { subject, number, id, guid, schema, is_deleted: false, printed, normalized }
    }

    pub(crate) fn from_json(object: &Object) -> Option<Version> {
        let subject = Subject::parse(object.get("subject")?.as_str()?, DEFAULT_CONTEXT);
        let (number, id) = (integer(object.get("version"))?, integer(object.get("id"))?);
        let version = Version::new(subject, number, id, Schema::from_json(object).ok()?);
        let guid = object.get("guid").and_then(|guid| guid.as_str()?.parse().ok()).unwrap_or(version.guid);
        Some(Version { guid, is_deleted: object.get("deleted") == Some(&Value::Bool(true)), ..version })
    }

    pub(crate) fn to_json(&self) -> Object {
        let mut members = self.schema.to_json();
        members.extend(object(vec![
            ("subject", self.subject.to_string().into()),
            ("version", self.number.into()),
            ("id", self.id.into()),
            ("guid", self.guid.to_string().into()),
            ("deleted", self.is_deleted.into()),
        ]));
        members
    }
}

/// An object with those of the members that are not null.
pub(crate) fn object(members: Vec<(&str, Value)>) -> Object {
    let mut object = Object::new();
    for (name, value) in members.into_iter().filter(|(_, value)| !value.is_null()) {
        object.insert(name.to_owned(), value);
    }
    object
}

/// An id or a version. Scripts also write them in quotes.
pub(crate) fn integer(value: Option<&Value>) -> Option<i32> {
    match value? {
        Value::String(text) => text.parse().ok(),
        number => number.as_i64()?.try_into().ok(),
    }
}

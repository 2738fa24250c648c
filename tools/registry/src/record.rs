//! The records of the topic `_schemas`, in the format that other registries use too.

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use serde_json::{Value, json};

use crate::schema::{Object, Version, integer};
use crate::subject::{DEFAULT_CONTEXT, Subject};

/// A record's key and value.
pub(crate) type Encoded = (Option<Bytes>, Option<Bytes>);

/// A change of the state. `None` is a tombstone.
#[derive(Clone, Debug)]
pub(crate) enum Record {
    Schema(Subject, i32, Option<Arc<Version>>),
    /// Soft-deletes the versions up to this one.
    DeleteSubject(Subject, Option<i32>),
    Config(Subject, Option<Object>),
    Mode(Subject, Option<String>),
    /// The highest id that each context has given out, which must outlast the schemas. This is our addition to the
    /// format: it is the value of a `NOOP` record, which otherwise has none.
    MaxIds(BTreeMap<String, i32>),
    /// A record of a feature that we lack.
    Other,
}

impl Record {
    pub(crate) fn of(version: Version) -> Record {
        Record::Schema(version.subject.clone(), version.number, Some(Arc::new(version)))
    }

    /// Compaction compares the bytes of keys, so their fields have a fixed order.
    pub(crate) fn encode(&self) -> Encoded {
        const NOOP: &str = r#"{"keytype":"NOOP","magic":0}"#;
        let name = |subject: &Subject| Value::from((!subject.is_root()).then(|| subject.to_string()));
        let key = |kind, subject| format!(r#"{{"keytype":"{kind}","subject":{},"magic":0}}"#, name(subject));
        let (key, value) = match self {
            Record::Schema(subject, number, version) => (
                format!(r#"{{"keytype":"SCHEMA","subject":{},"version":{number},"magic":1}}"#, name(subject)),
                version.as_ref().map(|version| version.to_json().into()),
            ),
            Record::DeleteSubject(subject, last) => {
                (key("DELETE_SUBJECT", subject), last.map(|last| json!({"subject": name(subject), "version": last})))
            }
            Record::Config(subject, config) => (key("CONFIG", subject), config.clone().map(Value::from)),
            Record::Mode(subject, mode) => (key("MODE", subject), mode.as_ref().map(|mode| json!({"mode": mode}))),
            Record::MaxIds(ids) => (NOOP.to_owned(), Some(json!({"maxIds": ids}))),
            Record::Other => (NOOP.to_owned(), None),
        };
        (Some(key.into()), value.map(|value| value.to_string().into()))
    }

    /// `None` if the record is malformed.
    pub(crate) fn decode(key: Option<&[u8]>, value: Option<&[u8]>) -> Option<Record> {
        let key: Value = serde_json::from_slice(key?).ok()?;
        let value = match value.filter(|value| !value.is_empty()).map(serde_json::from_slice).transpose().ok()? {
            None | Some(Value::Null) => None,
            Some(Value::Object(object)) => Some(object),
            Some(_) => return None,
        };
        let subject = Subject::parse(key.get("subject").and_then(Value::as_str).unwrap_or_default(), DEFAULT_CONTEXT);
        Some(match (key.get("keytype")?.as_str()?, value) {
            ("SCHEMA", Some(value)) => Record::of(Version::from_json(&value)?),
            ("SCHEMA", None) => Record::Schema(subject, integer(key.get("version"))?, None),
            ("DELETE_SUBJECT", Some(value)) => Record::DeleteSubject(subject, Some(integer(value.get("version"))?)),
            ("CONFIG", mut config) => {
                config.iter_mut().for_each(|config| config.retain(|name, value| name != "subject" && !value.is_null()));
                Record::Config(subject, config)
            }
            ("MODE", Some(value)) => Record::Mode(subject, Some(value.get("mode")?.as_str()?.to_owned())),
            ("MODE", None) => Record::Mode(subject, None),
            ("NOOP", Some(value)) => {
                let mut ids = BTreeMap::new();
                for (context, id) in value.get("maxIds").and_then(Value::as_object).into_iter().flatten() {
                    ids.insert(context.clone(), integer(Some(id))?);
                }
                Record::MaxIds(ids)
            }
            _ => Record::Other,
        })
    }
}

//! Decodes users' keys and values by the schemas that they name, and encodes JSON as Confluent's serializers do.

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_wire::Uuid;
use parking_lot::Mutex;

use crate::format::Parsed;
use crate::json::Json;
use crate::schema::{LATEST, Version};
use crate::state::{By, State};
use crate::subject::{DEFAULT_CONTEXT, Subject};

/// Decodes with the schemas that the registry had at one moment. It parses each schema once.
pub struct Decoder {
    state: Arc<State>,
    parsed: Mutex<BTreeMap<Uuid, Result<Parsed, String>>>,
}

/// A key or value that names a known schema.
#[derive(Clone, Debug)]
pub struct Decoded {
    /// The schema's id.
    pub id: i32,
    /// `AVRO`, `PROTOBUF` or `JSON`.
    pub schema_type: &'static str,
    /// The data as JSON, or why it cannot be decoded.
    pub json: Result<String, String>,
}

impl Decoder {
    pub(crate) fn new(state: Arc<State>) -> Decoder {
        Decoder { state, parsed: Mutex::default() }
    }

    /// `id_header` is the record's header `__key_schema_id` or `__value_schema_id`, which holds what would otherwise
    /// precede the data. Returns `None` if the record names no known schema.
    pub fn decode(&self, data: &[u8], id_header: Option<&[u8]>) -> Option<Decoded> {
        let joined = id_header.map(|header| [header, data].concat());
        let (by, data) = match joined.as_deref().unwrap_or(data).split_first()? {
            (0, rest) => rest.split_first_chunk().map(|(id, data)| (By::Id(i32::from_be_bytes(*id)), data))?,
            (1, rest) => rest.split_first_chunk().map(|(guid, data)| (By::Guid(Uuid::from_bytes(*guid)), data))?,
            _ => return None,
        };
        let version = self.state.find(by).next()?;
        let json = self.with_schema(version, |schema| schema.decode(data)).map(|json| json.to_string());
        Some(Decoded { id: version.id, schema_type: version.schema.format.name(), json })
    }

    /// Whether the subject has a schema.
    pub fn has_subject(&self, subject: &str) -> bool {
        self.state.version(&Subject::parse(subject, DEFAULT_CONTEXT), LATEST, false).is_ok()
    }

    /// Encodes JSON with a version of a subject, by default the latest, after a zero byte and the schema's id. `message`
    /// is the name of a Protobuf message, by default the first.
    pub fn encode(
        &self,
        json: &str,
        subject: &str,
        version: Option<i32>,
        message: Option<&str>,
    ) -> Result<Vec<u8>, String> {
        let version = self.state.version(&Subject::parse(subject, DEFAULT_CONTEXT), version.unwrap_or(LATEST), false);
        let (version, value) = (version.map_err(|error| error.message)?, Json::parse(json)?);
        let mut bytes = [&[0], &version.id.to_be_bytes()[..]].concat();
        self.with_schema(version, |schema| schema.encode(&value, message, &mut bytes))?;
        Ok(bytes)
    }

    fn with_schema<T>(&self, version: &Version, work: impl FnOnce(&Parsed) -> Result<T, String>) -> Result<T, String> {
        let parse = || self.state.parse_version(version).map_err(|error| error.message);
        self.parsed.lock().entry(version.guid).or_insert_with(parse).as_ref().map_err(String::clone).and_then(work)
    }
}

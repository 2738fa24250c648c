//! Decodes users' keys and values by the schemas that they name.

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_wire::Uuid;
use parking_lot::Mutex;

use crate::format::Parsed;
use crate::state::{By, State};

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
        let parse = || self.state.parse_version(version).map_err(|error| error.message);
        let json = match self.parsed.lock().entry(version.guid).or_insert_with(parse) {
            Ok(parsed) => parsed.decode(data).map(|json| json.to_string()),
            Err(error) => Err(error.clone()),
        };
        Some(Decoded { id: version.id, schema_type: version.schema.format.name(), json })
    }
}

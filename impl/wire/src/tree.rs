//! Any request or response as a tree of named fields, for code that treats all APIs alike.
//!
//! The schema tables drive it, so it also reads APIs that our broker does not serve. Record batches stay slices of the
//! frame that they came in.

mod errors;
mod parts;
mod read;
mod write;

use std::ops::RangeInclusive;

use bytes::Bytes;
use kafka_protocol::messages::ApiKey;
use uuid::Uuid;

use crate::WireError;
use crate::frame::{response_header, tagged_response_header};
use crate::schema::{self, Field, Kind, Message, NULL, Schema};
pub use parts::{Part, Role, can_name};
use read::Reader;

/// Maximum number of array elements and tagged fields in a request, and in a response.
const REQUEST_ELEMENTS: usize = 250_000;
const RESPONSE_ELEMENTS: usize = 5_000_000;

/// Stands for a tagged field that the tables do not have. Its value is its bytes.
static UNKNOWN_TAG: Field = schema::all("", Kind::Bytes);

/// The versions of an API that can be read.
pub fn versions(api: ApiKey) -> Option<RangeInclusive<i16>> {
    schema::of_request(api).map(|message| message.versions.clone())
}

/// What a request's header says about its response.
#[derive(Clone, Copy)]
pub struct Exchange {
    /// The API.
    pub api: ApiKey,
    /// Its version.
    pub version: i16,
    /// Copied into the response.
    pub correlation_id: i32,
    response: &'static Message,
}

/// A request.
pub struct RequestTree {
    /// Its API, version and correlation id.
    pub exchange: Exchange,
    /// `client.id`, or empty.
    pub client_id: String,
    /// Its fields.
    pub body: Struct,
    header: Bytes,
    flexible: bool,
}

/// A response.
pub struct ResponseTree {
    /// Its fields.
    pub body: Struct,
    exchange: Exchange,
    /// The response header, preceded by four bytes for the length prefix.
    header: Vec<u8>,
}

/// Fields, by Kafka's names in snake case. Only those of the message's version exist, and setting others does nothing.
#[derive(Clone)]
pub struct Struct(Vec<Slot>);

#[derive(Clone)]
struct Slot {
    field: &'static Field,
    tag: Option<u32>,
    value: Value,
}

#[derive(Clone)]
enum Value {
    Null,
    Int(i64),
    Id(Uuid),
    Text(Bytes),
    Bytes(Vec<Bytes>),
    Array(Vec<Value>),
    Struct(Struct),
}

impl RequestTree {
    /// Reads a frame, given without its length prefix.
    pub fn read(frame: &Bytes) -> Result<RequestTree, WireError> {
        let mut reader = Reader::new(std::slice::from_ref(frame), REQUEST_ELEMENTS);
        let mut number = |size| reader.int(size).ok_or(WireError::Header);
        let (key, version, correlation_id) = (number(2)? as i16, number(2)? as i16, number(4)? as i32);
        let tables = |api| Some((api, schema::of_request(api)?, schema::of_response(api)?));
        let known = ApiKey::try_from(key).ok().and_then(tables);
        let (api, request, response) = known.ok_or(WireError::UnknownApi { api_key: key, correlation_id })?;
        if !request.versions.contains(&version) {
            return Err(WireError::UnsupportedVersion { api_key: api, version, correlation_id });
        }
        let client_id = match reader.value(&Kind::Str).ok_or(WireError::Header)? {
            Value::Text(text) => String::from_utf8_lossy(&text).into_owned(),
            _ => String::new(),
        };
        let flexible = version >= request.flexible;
        reader.header_tags(flexible).ok_or(WireError::Header)?;
        let header = frame.slice(..frame.len() - reader.left());
        let body = reader.body(request, version).ok_or(WireError::Body { api_key: api, version })?;
        Ok(RequestTree {
            exchange: Exchange { api, version, correlation_id, response },
            client_id,
            body,
            header,
            flexible,
        })
    }

    /// The frame, without a length prefix. This copies its batches.
    pub fn write(&self) -> Bytes {
        write::pieces(self.header.to_vec(), &self.body, self.flexible).concat().into()
    }

    /// Whether the client expects a response: all requests but Produce with acks=0.
    pub fn expects_response(&self) -> bool {
        self.exchange.api != ApiKey::Produce || self.body.int("acks") != Some(0)
    }
}

impl ResponseTree {
    /// Reads a frame, given with its length prefix and in any number of pieces.
    pub fn read(exchange: Exchange, frame: &[Bytes]) -> Result<ResponseTree, WireError> {
        let Exchange { api, version, correlation_id, response } = exchange;
        let mut reader = Reader::new(frame, RESPONSE_ELEMENTS);
        let whole = reader.left();
        if reader.int(4).and_then(|_| reader.int(4)) != Some(correlation_id.into()) {
            return Err(WireError::Header);
        }
        reader.header_tags(tagged_response_header(api, version)).ok_or(WireError::Header)?;
        let header = frame.iter().flatten().take(whole - reader.left()).copied().collect();
        let exchange = exchange.with_error(reader.clone().int(2).unwrap_or(0) as i16);
        let body = reader.body(response, exchange.version).ok_or(WireError::Body { api_key: api, version })?;
        Ok(ResponseTree { body, exchange, header })
    }

    /// A response in which every field has its default.
    pub fn blank(exchange: Exchange) -> ResponseTree {
        let header = response_header(exchange.api, exchange.version, exchange.correlation_id, None);
        ResponseTree { body: Struct::blank(exchange.response.body, exchange.version), exchange, header }
    }

    /// The frame with its length prefix, in pieces. Batches are not copied.
    pub fn write(&self) -> Vec<Bytes> {
        let header = self.header.iter().skip(4).copied().collect();
        let mut pieces = write::pieces(header, &self.body, self.exchange.version >= self.exchange.response.flexible);
        let length = pieces.iter().map(Bytes::len).sum::<usize>() as u32;
        pieces.insert(0, Bytes::copy_from_slice(&length.to_be_bytes()));
        pieces
    }
}

impl Struct {
    /// A number or a boolean.
    pub fn int(&self, name: &str) -> Option<i64> {
        if let Value::Int(number) = self.get(name)? { Some(*number) } else { None }
    }

    /// A UUID.
    pub fn id(&self, name: &str) -> Option<Uuid> {
        if let Value::Id(id) = self.get(name)? { Some(*id) } else { None }
    }

    /// A string, unless it is null or not UTF-8.
    pub fn text(&self, name: &str) -> Option<&str> {
        if let Value::Text(text) = self.get(name)? { std::str::from_utf8(text).ok() } else { None }
    }

    /// Bytes or records, in pieces.
    pub fn bytes(&self, name: &str) -> &[Bytes] {
        if let Some(Value::Bytes(pieces)) = self.get(name) { pieces } else { &[] }
    }

    /// The elements of an array of numbers.
    pub fn ints<'a>(&'a self, name: &str) -> impl Iterator<Item = i64> + use<'a> {
        let elements = self.get(name).into_iter().flat_map(Value::elements);
        elements.filter_map(|value| if let Value::Int(number) = value { Some(*number) } else { None })
    }

    /// A field that is a single struct, unless it is null.
    pub fn child(&self, name: &str) -> Option<&Struct> {
        self.get(name)?.as_struct()
    }

    /// The elements of an array of structs.
    pub fn structs<'a>(&'a self, name: &str) -> impl Iterator<Item = &'a Struct> + use<'a> {
        self.get(name).into_iter().flat_map(Value::elements).filter_map(Value::as_struct)
    }

    /// Like [`Struct::structs`], but mutable.
    pub fn structs_mut<'a>(&'a mut self, name: &str) -> impl Iterator<Item = &'a mut Struct> + use<'a> {
        let elements = if let Some(Value::Array(elements)) = self.get_mut(name) { Some(elements) } else { None };
        elements.into_iter().flatten().filter_map(|value| if let Value::Struct(one) = value { Some(one) } else { None })
    }

    /// Removes the structs of an array that `keep` rejects.
    pub fn retain(&mut self, name: &str, mut keep: impl FnMut(&mut Struct) -> bool) {
        if let Some(Value::Array(elements)) = self.get_mut(name) {
            elements.retain_mut(|value| if let Value::Struct(one) = value { keep(one) } else { true });
        }
    }

    /// Sets a number.
    pub fn set_int(&mut self, name: &str, number: impl Into<i64>) {
        if let Some(Value::Int(place)) = self.get_mut(name) {
            *place = number.into();
        }
    }

    /// Sets a string field, unless it is null. The caller must keep `text` within [`crate::LONGEST_STRING`] bytes.
    pub fn set_text(&mut self, name: &str, text: &str) {
        if let Some(Value::Text(place)) = self.get_mut(name) {
            *place = Bytes::copy_from_slice(text.as_bytes());
        }
    }

    fn get(&self, name: &str) -> Option<&Value> {
        self.0.iter().find(|slot| slot.field.name == name).map(|slot| &slot.value)
    }

    fn get_mut(&mut self, name: &str) -> Option<&mut Value> {
        self.0.iter_mut().find(|slot| slot.field.name == name).map(|slot| &mut slot.value)
    }

    fn blank(schema: &'static Schema, version: i16) -> Struct {
        let slot = |field: &'static Field| {
            let value = match field.kind {
                _ if field.default == NULL => Value::Null,
                Kind::Fixed(16) => Value::Id(Uuid::nil()),
                Kind::Fixed(_) => Value::Int(field.default),
                Kind::Str => Value::Text(Bytes::new()),
                Kind::Bytes => Value::Bytes(Vec::new()),
                Kind::Array(_) => Value::Array(Vec::new()),
                Kind::Struct(inner) | Kind::NullableStruct(inner) => Value::Struct(Struct::blank(inner, version)),
            };
            Slot { field, tag: None, value }
        };
        Struct(schema.fields.iter().filter(|field| field.is_in(version)).map(slot).collect())
    }
}

impl Value {
    fn elements(&self) -> &[Value] {
        if let Value::Array(elements) = self { elements } else { &[] }
    }

    fn as_struct(&self) -> Option<&Struct> {
        if let Value::Struct(one) = self { Some(one) } else { None }
    }
}

//! A record as users write it down, in a seed file or for `POST /records`. What `GET /records` shows has this form too.

use std::fmt;
use std::marker::PhantomData;

use bellwether_registry::Decoder;
use bytes::Bytes;
use serde::Deserialize;
use serde::de::value::{MapAccessDeserializer, SeqAccessDeserializer};
use serde::de::{Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde_json::Value;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

use super::json_text::visit_numbers;
use crate::admin::NewRecord;

pub(super) const FORMS: &str = r#"a key or value is a string, {"hex": "00ff"}, {"json": …} or null"#;

/// `D` is [`Data`], perhaps with its place in a file.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, bound = "D: Deserialize<'de>")]
pub(crate) struct Record<D> {
    pub partition: Option<i32>,
    pub key: Option<D>,
    pub value: Option<D>,
    pub headers: Option<Headers<D>>,
    /// Milliseconds since 1970, or RFC 3339.
    pub timestamp: Option<Value>,
    /// The next three come from `GET /records`.
    #[serde(rename = "offset")]
    pub _offset: Option<IgnoredAny>,
    pub marker: Option<Marker>,
    pub aborted: Option<bool>,
}

#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Marker {
    Commit,
    Abort,
    Control,
}

/// A list of objects with `key` and `value`, or one object with a member for each header.
pub(crate) struct Headers<D>(Vec<Header<D>>);

#[derive(Deserialize)]
#[serde(deny_unknown_fields, bound = "D: Deserialize<'de>")]
struct Header<D> {
    key: String,
    value: Option<D>,
}

/// A key, a value, or the value of a header. `J` holds JSON as its document has it.
pub(crate) enum Data<J> {
    Text(String),
    /// A number or a boolean. Only its document knows how it was spelt.
    Unquoted,
    Described(Box<Description<J>>),
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Description<J> {
    hex: Option<String>,
    json: Option<J>,
    subject: Option<String>,
    version: Option<i32>,
    message: Option<String>,
    /// The rest comes from `GET /records`.
    text: Option<String>,
    binary: Option<bool>,
    truncated: Option<bool>,
    #[serde(rename = "size")]
    _size: Option<IgnoredAny>,
    #[serde(rename = "decoded")]
    _decoded: Option<IgnoredAny>,
}

impl<D> Record<D> {
    /// Whether a consumer would get it: it is neither a marker nor aborted.
    pub(crate) fn is_delivered(&self) -> bool {
        self.marker.is_none() && self.aborted != Some(true)
    }

    /// JSON is encoded with the subject `TOPIC-key` or `TOPIC-value`, if `schemas` has it. `data` and `json` supply what
    /// only the record's document knows.
    pub(crate) fn encode<J>(
        self,
        (topic, schemas): (&str, &Decoder),
        data: impl Fn(D) -> Data<J>,
        json: impl Fn(J) -> Result<String, String>,
    ) -> Result<NewRecord, String> {
        let bytes = |given: Option<D>, subject: Option<&str>| {
            given.map(|given| data(given).bytes(subject, schemas, &json)).transpose()
        };
        let part = |given, name| bytes(given, Some(&format!("{topic}-{name}"))).map_err(|why| format!("{name}: {why}"));
        let headers = self.headers.into_iter().flat_map(|Headers(headers)| headers);
        Ok(NewRecord {
            partition: self.partition,
            timestamp: self.timestamp.as_ref().map(milliseconds).transpose()?,
            key: part(self.key, "key")?,
            value: part(self.value, "value")?,
            headers: headers
                .map(|Header { key, value }| Ok((key.into(), bytes(value, None)?)))
                .collect::<Result<_, String>>()?,
        })
    }
}

fn milliseconds(timestamp: &Value) -> Result<i64, String> {
    let of_text = || {
        i64::try_from(OffsetDateTime::parse(timestamp.as_str()?, &Rfc3339).ok()?.unix_timestamp_nanos() / 1_000_000)
            .ok()
    };
    let why =
        || "a timestamp is a number of milliseconds since 1970, or a time such as 2024-05-01T12:00:00Z".to_owned();
    timestamp.as_i64().or_else(of_text).filter(|ms| *ms >= -1).ok_or_else(why)
}

impl<J> Data<J> {
    fn bytes(
        self,
        usual_subject: Option<&str>,
        schemas: &Decoder,
        print: impl Fn(J) -> Result<String, String>,
    ) -> Result<Bytes, String> {
        let described = match self {
            Data::Text(text) => return Ok(text.into()),
            Data::Unquoted => return Err(FORMS.into()),
            Data::Described(described) => *described,
        };
        let of_hex = |digits: String| hex::decode(digits).map(Bytes::from).map_err(|error| format!("{error}: {FORMS}"));
        let Description { hex, json, text, subject, version, message, binary, truncated, .. } = described;
        let chooses_schema = subject.is_some() || version.is_some() || message.is_some();
        match (hex, json.map(print).transpose()?, text) {
            _ if truncated == Some(true) => {
                Err("it is truncated: read the records with 'all' to get them whole".into())
            }
            (None, Some(json), None) => {
                match subject
                    .as_deref()
                    .or(usual_subject)
                    .filter(|subject| chooses_schema || schemas.has_subject(subject))
                {
                    None => Ok(json.into()),
                    Some(subject) => (schemas.encode(&json, subject, version, message.as_deref()).map(Bytes::from))
                        .map_err(|why| format!("it cannot be encoded with the subject '{subject}': {why}")),
                }
            }
            _ if chooses_schema => Err("'subject', 'version' and 'message' need 'json'".into()),
            (Some(digits), None, None) => of_hex(digits),
            (None, None, Some(digits)) if binary == Some(true) => of_hex(digits),
            (None, None, Some(text)) if binary == Some(false) => Ok(text.into()),
            _ => Err(FORMS.into()),
        }
    }
}

impl<'de, J: Deserialize<'de>> Deserialize<'de> for Data<J> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Data<J>, D::Error> {
        deserializer.deserialize_any(DataVisitor(PhantomData))
    }
}

struct DataVisitor<J>(PhantomData<J>);

impl<'de, J: Deserialize<'de>> Visitor<'de> for DataVisitor<J> {
    type Value = Data<J>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "something else: {FORMS}")
    }

    visit_numbers!(Data::Unquoted);

    fn visit_bool<E>(self, _: bool) -> Result<Data<J>, E> {
        Ok(Data::Unquoted)
    }

    fn visit_str<E>(self, text: &str) -> Result<Data<J>, E> {
        Ok(Data::Text(text.to_owned()))
    }

    fn visit_map<A: MapAccess<'de>>(self, object: A) -> Result<Data<J>, A::Error> {
        Deserialize::deserialize(MapAccessDeserializer::new(object)).map(Data::Described)
    }
}

impl<'de, D: Deserialize<'de>> Deserialize<'de> for Headers<D> {
    fn deserialize<De: Deserializer<'de>>(deserializer: De) -> Result<Headers<D>, De::Error> {
        deserializer.deserialize_any(HeadersVisitor(PhantomData))
    }
}

struct HeadersVisitor<D>(PhantomData<D>);

impl<'de, D: Deserialize<'de>> Visitor<'de> for HeadersVisitor<D> {
    type Value = Headers<D>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object, or a list of objects with 'key' and 'value'")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, list: A) -> Result<Headers<D>, A::Error> {
        Deserialize::deserialize(SeqAccessDeserializer::new(list)).map(Headers)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<Headers<D>, A::Error> {
        let mut headers = Vec::new();
        while let Some((key, value)) = object.next_entry()? {
            headers.push(Header { key, value });
        }
        Ok(Headers(headers))
    }
}

//! Writes and reads records without a Kafka client.

use std::time::Duration;

use serde_json::{Value, json};

use crate::{Broker, Error, responses};

/// A record of a topic.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Record {
    /// Its partition.
    pub partition: i32,
    /// Its offset.
    pub offset: i64,
    /// Its time, in milliseconds since 1970.
    pub timestamp: i64,
    /// Its key, unless that is null.
    pub key: Option<Vec<u8>>,
    /// Its value, unless that is null.
    pub value: Option<Vec<u8>>,
    /// Its headers.
    pub headers: Vec<(String, Option<Vec<u8>>)>,
    /// Its key, if that names a schema of the Schema Registry.
    pub decoded_key: Option<Decoded>,
    /// Its value, if that names a schema of the Schema Registry.
    pub decoded_value: Option<Decoded>,
}

/// A key or value as its schema describes it.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Decoded {
    /// The id of the schema.
    pub schema_id: i32,
    /// AVRO, PROTOBUF or JSON.
    pub schema_type: String,
    /// JSON, or why the bytes do not fit the schema.
    pub text: Result<String, String>,
}

/// A record to write. By default its key and value are null. Text converts into a record with that value.
#[derive(Clone, Default, Debug)]
#[must_use]
pub struct NewRecord(Value);

impl NewRecord {
    /// Sets the value.
    pub fn value(self, value: impl AsRef<[u8]>) -> Self {
        self.with("value", hex(value.as_ref()))
    }

    /// Sets the key.
    pub fn key(self, key: impl AsRef<[u8]>) -> Self {
        self.with("key", hex(key.as_ref()))
    }

    /// Sets the partition. The default is that of the key, or else 0.
    pub fn partition(self, partition: i32) -> Self {
        self.with("partition", partition.into())
    }

    /// Adds a header. A key may occur several times.
    pub fn header(mut self, key: &str, value: impl AsRef<[u8]>) -> Self {
        let header = json!({"key": key, "value": hex(value.as_ref())});
        match &mut self.0["headers"] {
            Value::Array(headers) => headers.push(header),
            none => *none = json!([header]),
        }
        self
    }

    fn with(mut self, name: &str, value: Value) -> Self {
        self.0[name] = value;
        self
    }
}

impl From<&str> for NewRecord {
    fn from(value: &str) -> NewRecord {
        NewRecord::default().value(value)
    }
}

/// Selects records for [`Broker::records_matching`]. The default selects all.
#[derive(Clone, Default, Debug)]
#[must_use]
pub struct Filter {
    key: Option<String>,
    contains: Option<String>,
}

impl Filter {
    /// Selects the records that have exactly this key.
    pub fn key(self, key: &str) -> Self {
        Self { key: Some(key.to_owned()), ..self }
    }

    /// Selects the records whose value, or its decoded JSON, contains this text.
    pub fn contains(self, text: &str) -> Self {
        Self { contains: Some(text.to_owned()), ..self }
    }
}

impl Broker {
    /// Writes records, and returns when all are acknowledged. It bypasses request faults.
    pub fn produce(&self, topic: &str, records: impl IntoIterator<Item = impl Into<NewRecord>>) -> Result<(), Error> {
        let object = |record: NewRecord| if record.0.is_null() { json!({}) } else { record.0 };
        let records: Value = records.into_iter().map(Into::into).map(object).collect();
        self.call("POST", "/records", Some(json!({"topic": topic, "records": records})), |_| Some(()))
    }

    /// The committed records of a topic, by partition and offset, once there are at least `count`.
    pub fn records(&self, topic: &str, count: usize, within: Duration) -> Result<Vec<Record>, Error> {
        self.records_matching(topic, Filter::default(), count, within)
    }

    /// Like [`Broker::records`], but counts and returns only the records that the filter selects.
    pub fn records_matching(
        &self,
        topic: &str,
        filter: Filter,
        count: usize,
        within: Duration,
    ) -> Result<Vec<Record>, Error> {
        let mut path = format!("/records?topic={}&all=true&count={count}", percent_encoded(topic));
        path.extend(filter.key.map(|key| format!("&key={}", percent_encoded(&key))));
        path.extend(filter.contains.map(|text| format!("&contains={}", percent_encoded(&text))));
        // The call reads its own time limit from the end of the path.
        path += &format!("&timeout_ms={}", within.as_millis());
        self.call("GET", &path, None, |json| responses::list(&json["records"], record))
    }
}

fn percent_encoded(text: &str) -> String {
    text.bytes().map(|byte| format!("%{byte:02X}")).collect()
}

fn hex(bytes: &[u8]) -> Value {
    json!({"hex": bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>()})
}

fn record(json: &Value) -> Option<Record> {
    let header = |header: &Value| Some((responses::text(&header["key"])?, bytes(&header["value"])));
    Some(Record {
        partition: json["partition"].as_i64()?.try_into().ok()?,
        offset: json["offset"].as_i64()?,
        timestamp: json["timestamp"].as_i64()?,
        key: bytes(&json["key"]),
        value: bytes(&json["value"]),
        headers: responses::list(&json["headers"], header)?,
        decoded_key: decoded(&json["key"]["decoded"]),
        decoded_value: decoded(&json["value"]["decoded"]),
    })
}

fn decoded(json: &Value) -> Option<Decoded> {
    Some(Decoded {
        schema_id: json["schema_id"].as_i64()?.try_into().ok()?,
        schema_type: responses::text(&json["schema_type"])?,
        text: responses::text(&json["text"]).map(Ok).or(responses::text(&json["error"]).map(Err))?,
    })
}

fn bytes(shown: &Value) -> Option<Vec<u8>> {
    let text = shown["text"].as_str()?;
    if shown["binary"] != true {
        return Some(text.into());
    }
    (0..text.len()).step_by(2).map(|at| u8::from_str_radix(text.get(at..at + 2)?, 16).ok()).collect()
}

//! `POST /records`, `GET /records` and `POST /offsets`: what a test would otherwise need a Kafka client for.

use std::time::Duration;

use bytes::Bytes;
use serde::Deserialize;
use serde_json::{Value, json};

use super::ControlService;
use crate::admin::{NewRecord, Position};
use crate::error::Error;
use crate::fields::{Values, parse};
use crate::spelling::quote;

const DEFAULT_RECORDS: usize = 20;
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(10);

/// Several records, or the fields of one.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Produce {
    topic: String,
    records: Option<Vec<Record>>,
    partition: Option<i32>,
    key: Option<Value>,
    value: Option<Value>,
    headers: Option<Vec<Header>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Record {
    partition: Option<i32>,
    key: Option<Value>,
    value: Option<Value>,
    headers: Option<Vec<Header>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Header {
    key: String,
    value: Option<Value>,
}

/// Text stands for its UTF-8, and `{"hex": "00ff"}` for any bytes. What `GET /records` has shown in full is accepted too.
fn bytes(data: Option<Value>) -> Result<Option<Bytes>, Error> {
    let of_hex = |digits: &str| hex::decode(digits).ok().map(Bytes::from);
    let wrong = || Error::Invalid(r#"a key or value is a string, {"hex": "00ff"} or null"#.into());
    data.map(|data| match data {
        Value::String(text) => Ok(text.into()),
        data if data.get("truncated") == Some(&Value::Bool(false)) => match (data.get("text"), data.get("binary")) {
            (Some(Value::String(hex)), Some(Value::Bool(true))) => of_hex(hex).ok_or_else(wrong),
            (Some(Value::String(text)), Some(Value::Bool(false))) => Ok(text.clone().into()),
            _ => Err(wrong()),
        },
        data => data.get("hex").and_then(Value::as_str).and_then(of_hex).ok_or_else(wrong),
    })
    .transpose()
}

impl ControlService {
    pub(crate) async fn produce(&self, body: &[u8]) -> Result<Value, Error> {
        let Produce { topic, records, partition, key, value, headers } = parse(body)?;
        if records.is_some() && (key.is_some() || value.is_some() || headers.is_some()) {
            return Err(Error::Invalid("give 'records', or 'key', 'value' and 'headers', not both".into()));
        }
        let header = |Header { key, value }| Ok((key.into(), bytes(value)?));
        let new = |record: Record| {
            Ok(NewRecord {
                partition: record.partition.or(partition),
                key: bytes(record.key)?,
                value: bytes(record.value)?,
                headers: record.headers.into_iter().flatten().map(header).collect::<Result<_, Error>>()?,
            })
        };
        let records = records.unwrap_or_else(|| vec![Record { partition, key, value, headers }]).into_iter().map(new);
        let places = self.admin.produce(&topic, records.collect::<Result<_, Error>>()?).await?;
        let places = places.into_iter().map(|(partition, offset)| json!({"partition": partition, "offset": offset}));
        Ok(json!({"topic": topic, "records": places.collect::<Value>()}))
    }

    pub(crate) async fn records(&self, values: &Values) -> Result<Value, Error> {
        let topic = values.need::<String>("topic")?;
        if !values.flag("all") {
            ["count", "timeout_ms"].into_iter().try_for_each(|field| values.only_with(field, "all"))?;
            let (partition, limit) =
                (values.get("partition").unwrap_or(0), values.get("limit").unwrap_or(DEFAULT_RECORDS));
            return Ok(json!(self.admin.last_records(&topic, partition, limit, Some(&self.registry)).await?));
        }
        ["partition", "limit"].into_iter().try_for_each(|field| values.at_most_one_of(&["all", field]))?;
        let _place = self.place_to_wait()?;
        let (count, limit) =
            (values.get("count").unwrap_or(0), values.duration("timeout_ms").unwrap_or(DEFAULT_TIMEOUT));
        let records = self.admin.committed_records(&topic, count, limit, Some(&self.registry)).await;
        Ok(json!({"records": records.map_err(|error| self.explained(error, values))?, "topic": topic}))
    }

    pub(crate) async fn reset_offsets(&self, values: &Values) -> Result<Value, Error> {
        let (group, topic, to) =
            (values.need::<String>("group")?, values.need::<String>("topic")?, values.need::<String>("to")?);
        let position = match (to.trim().to_ascii_lowercase().as_str(), to.trim().parse::<u64>()) {
            ("earliest", _) => Position::Earliest,
            ("latest", _) => Position::Latest,
            (_, Ok(offset)) => Position::Offset(offset.try_into().unwrap_or(i64::MAX)),
            _ => return Err(Error::Invalid(format!("'to' is earliest, latest or an offset, not {}", quote(&to)))),
        };
        let is_share = values.get("share").unwrap_or(false);
        let committed =
            self.admin.reset_offsets((&group, is_share), (&topic, values.get("partition")), position).await?;
        Ok(json!({"group": group, "topic": topic, "committed": committed}))
    }
}

//! `POST /records`, `GET /records` and `POST /offsets`: what a test would otherwise need a Kafka client for.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Value, json};

use super::ControlService;
use crate::admin::{NewRecord, Position, RecordView};
use crate::error::Error;
use crate::fields::{Values, parse_in_order};
use crate::seed::record::{self, Headers, Record};

const DEFAULT_RECORDS: usize = 20;
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(10);

type Data = record::Data<Box<RawValue>>;

/// Several records, or the fields of one.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Produce {
    topic: String,
    records: Option<Vec<Record<Data>>>,
    partition: Option<i32>,
    key: Option<Data>,
    value: Option<Data>,
    headers: Option<Headers<Data>>,
    timestamp: Option<Value>,
}

impl ControlService {
    pub(crate) async fn produce(&self, body: &[u8]) -> Result<Value, Error> {
        let Produce { topic, records, partition, key, value, headers, timestamp } = parse_in_order(body)?;
        if records.is_some() && (key.is_some() || value.is_some() || headers.is_some() || timestamp.is_some()) {
            return Err(Error::Invalid(
                "give 'records', or 'key', 'value', 'headers' and 'timestamp', not both".into(),
            ));
        }
        let only = Record { partition, key, value, headers, timestamp, _offset: None, marker: None, aborted: None };
        let given = records.unwrap_or_else(|| vec![only]).into_iter().filter(Record::is_delivered);
        let schemas = self.registry.decoder().await;
        let encode = |record: Record<Data>| {
            let record = record
                .encode((&topic, &schemas), |data| data, |json| Ok(json.get().to_owned()))
                .map_err(Error::Invalid)?;
            Ok(NewRecord { partition: record.partition.or(partition), ..record })
        };
        let records = given.map(encode).collect::<Result<Vec<_>, Error>>()?;
        let places = self.admin.produce(&topic, &records).await.map_err(|failure| failure.error)?;
        let firsts = BTreeMap::from_iter(places.iter().rev().copied());
        self.requests.with_activity(|activity| {
            firsts.into_iter().for_each(|(partition, offset)| activity.written_by_call(&topic, partition, offset));
        });
        let places = places.into_iter().map(|(partition, offset)| json!({"partition": partition, "offset": offset}));
        Ok(json!({"topic": topic, "records": places.collect::<Value>()}))
    }

    pub(crate) async fn records(&self, values: &Values) -> Result<Value, Error> {
        let topic = values.need::<String>("topic")?;
        self.requests.with_activity(|activity| activity.read_by_call(&topic));
        if !values.flag("all") {
            ["count", "timeout_ms", "key", "contains"]
                .into_iter()
                .try_for_each(|field| values.only_with(field, "all"))?;
            let (partition, limit) =
                (values.get("partition").unwrap_or(0), values.get("limit").unwrap_or(DEFAULT_RECORDS));
            return Ok(json!(self.admin.last_records(&topic, partition, limit, Some(&self.registry)).await?));
        }
        ["partition", "limit"].into_iter().try_for_each(|field| values.at_most_one_of(&["all", field]))?;
        let _place = self.place_to_wait()?;
        let (count, limit) =
            (values.get("count").unwrap_or(0), values.duration("timeout_ms").unwrap_or(DEFAULT_TIMEOUT));
        let (key, part) = (values.text("key"), values.text("contains"));
        let matches = |record: &RecordView| {
            key.is_none_or(|key| record.key.as_ref().is_some_and(|own| own.is(key)))
                && part.is_none_or(|part| record.value.as_ref().is_some_and(|value| value.contains(part)))
        };
        let records = self.admin.committed_records(&topic, (count, &matches), limit, Some(&self.registry)).await;
        let (records, partitions) = records.map_err(|error| self.explained(error, values))?;
        Ok(json!({"topic": topic, "partitions": partitions, "records": records}))
    }

    pub(crate) async fn reset_offsets(&self, values: &Values) -> Result<Value, Error> {
        let (group, topic, to) =
            (values.need::<String>("group")?, values.need::<String>("topic")?, values.need::<String>("to")?);
        let position = Position::parse("to", &to)?;
        let is_share = values.get("share").unwrap_or(false);
        let committed =
            self.admin.reset_offsets((&group, is_share), (&topic, values.get("partition")), position).await?;
        Ok(json!({"group": group, "topic": topic, "committed": committed}))
    }
}

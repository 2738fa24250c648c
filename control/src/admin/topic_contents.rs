//! Reads across the partitions of a topic: what a consumer would get, a window for the page, and its settings.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bellwether_client::LATEST;
use bellwether_registry::{Decoder, Registry};
use bellwether_wire::batch;
use bellwether_wire::messages::DescribeConfigsRequest;
use bellwether_wire::messages::describe_configs_request::DescribeConfigsResource;

use super::records::{BUDGET, data};
use super::registry::{ID_HEADERS, decoded, decoder_of};
use super::state::{Measure, list_offsets};
use super::{
    Admin, HeaderView, MAX_RECORDS, PartitionView, RecordView, TopicView, not_yet, require, retry, succeeded, text,
    topics,
};
use crate::error::Error;

/// The replica id that asks for the end of a log instead of its high watermark (`ListOffsetsRequest.DEBUGGING_REPLICA_ID`).
const DEBUGGING: i32 = -2;
/// A window has records of this many partitions at most.
const WINDOW_PARTITIONS: usize = 32;
/// `ConfigResource.Type.TOPIC`.
const TOPIC: i8 = 2;
/// `ConfigSource.TOPIC_CONFIG`: the setting was given to the topic, and is not a default.
const OWN_SETTING: i8 = 1;

/// Some records of each partition of a topic.
pub(crate) struct Window {
    pub records: Vec<RecordView>,
    /// Whether partitions or records are left out, because there are too many.
    pub is_partial: bool,
    /// The partitions without a leader that responds.
    pub unreadable: Vec<i32>,
}

impl Admin {
    pub(super) async fn measured(&self, topic: &str) -> Result<Vec<PartitionView>, Error> {
        topics::check_name(topic)?;
        let metadata = self.metadata(Some(&[topic])).await;
        let mut topics = [metadata.topic(topic)?];
        self.measure(&metadata, &mut topics, &[Measure::LogStart, Measure::HighWatermark]).await;
        let [TopicView { partitions, .. }] = topics;
        Ok(partitions)
    }

    /// The records that a consumer with `read_committed` gets and that match, by partition and offset, once there are at
    /// least `count`. Also returns the number of partitions.
    pub(crate) async fn committed_records(
        &self,
        topic: &str,
        (count, matches): (usize, &(dyn Fn(&RecordView) -> bool + Sync)),
        limit: Duration,
        registry: Option<&Registry>,
    ) -> Result<(Vec<RecordView>, usize), Error> {
        retry(limit, || async {
            let partitions =
                self.measured(topic).await.map_err(|error| if count > 0 { not_yet(error) } else { error })?;
            let (mut all, mut read, decoder) = (Vec::new(), (0, 0), decoder_of(registry).await);
            for partition in &partitions {
                self.read_whole(topic, partition, decoder.as_deref(), &mut all, &mut read).await?;
            }
            let total = all.len();
            all.retain(matches);
            require(all.len() >= count, || match total - all.len() {
                0 => format!("topic {topic:?} has {total} of {count} records"),
                others => {
                    format!("topic {topic:?} has {} of {count} records that match, and {others} that do not", all.len())
                }
            })?;
            Ok((all, partitions.len()))
        })
        .await
    }

    async fn read_whole(
        &self,
        topic: &str,
        p: &PartitionView,
        decoder: Option<&Decoder>,
        all: &mut Vec<RecordView>,
        (read, json_bytes): &mut (usize, usize),
    ) -> Result<(), Error> {
        /// The bytes that a record takes in the JSON response, besides its key, value and headers.
        const FRAME: usize = 100;
        let log = self.log(topic, p)?;
        let (mut from, mut fetched) = (log.offsets.start, 0);
        while from < log.offsets.end
            && let Some((batches, next)) = log.deliverable(from, &mut fetched).await?
        {
            for batch in batches {
                let records = batch::decompressed(batch, BUDGET)
                    .and_then(|batch| batch::records(&batch))
                    .map_err(|error| Error::Refused(format!("reading {topic:?} failed: {error}")))?;
                for record in records.into_iter().filter(|record| record.offset >= from) {
                    let [key_id, value_id] =
                        ID_HEADERS.map(|name| record.headers.iter().rfind(|(key, _)| key == name)?.1.as_deref());
                    let [key, value] = [(record.key, key_id), (record.value, value_id)].map(|(bytes, id)| {
                        // JSON can be far larger than its bytes, so it has a budget of its own.
                        let data = decoded(&bytes?, id, decoder.filter(|_| *json_bytes < BUDGET), usize::MAX);
                        *read += data.size;
                        *json_bytes += data.json().map_or(0, str::len);
                        Some(data)
                    });
                    let mut whole = |bytes: &[u8]| {
                        *read += bytes.len();
                        data(bytes, usize::MAX)
                    };
                    let headers = record.headers.into_iter();
                    let headers = headers
                        .map(|(key, value)| HeaderView { key: whole(&key).text, value: value.map(|v| whole(&v)) });
                    let (offset, timestamp, headers) = (record.offset, record.timestamp, headers.collect());
                    all.push(RecordView {
                        partition: p.partition,
                        offset,
                        timestamp,
                        key,
                        value,
                        headers,
                        marker: None,
                        aborted: false,
                    });
                    *read += FRAME;
                    if *read > BUDGET {
                        return Err(Error::Refused(format!(
                            "topic {topic:?} has more than 32 MiB: read it with a consumer"
                        )));
                    }
                }
            }
            from = next;
        }
        Ok(())
    }

    /// The last records of each partition, or the records from an offset on.
    pub(crate) async fn window(&self, topic: &str, from: Option<i64>, registry: &Registry) -> Result<Window, Error> {
        let (partitions, decoder) = (self.measured(topic).await?, decoder_of(Some(registry)).await);
        let filled = || partitions.iter().filter(|p| p.high_watermark > p.log_start.max(from));
        let (mut records, mut is_partial) = (Vec::new(), filled().count() > WINDOW_PARTITIONS);
        let mut unreadable =
            Vec::from_iter(partitions.iter().filter(|p| self.log(topic, p).is_err()).map(|p| p.partition));
        let each = (5 * MAX_RECORDS / filled().count().clamp(1, WINDOW_PARTITIONS)).min(MAX_RECORDS);
        for partition in filled().take(WINDOW_PARTITIONS) {
            let Ok(mut log) = self.log(topic, partition) else { continue };
            log.offsets.start = log.offsets.start.max(from.unwrap_or(0));
            is_partial |= log.offsets.end - log.offsets.start > each as i64;
            if from.is_some() {
                log.offsets.end = log.offsets.end.min(log.offsets.start + each as i64);
            }
            match log.last(each, decoder.clone()).await {
                Ok(read) => {
                    is_partial |= read.truncated;
                    records.extend(read.records);
                }
                Err(Error::Unavailable(_)) => unreadable.push(partition.partition),
                Err(error) => return Err(error),
            }
        }
        unreadable.sort_unstable();
        Ok(Window { records, is_partial, unreadable })
    }

    /// The name and value of each setting of a topic, and whether it is set on the topic itself. Such settings come
    /// first.
    pub(crate) async fn settings(&self, topic: &str) -> Result<Vec<(String, String, bool)>, Error> {
        let resource = DescribeConfigsResource::default().with_resource_type(TOPIC).with_resource_name(text(topic));
        let request = DescribeConfigsRequest::default().with_resources(vec![resource.with_configuration_keys(None)]);
        let result = self.ask(self.any_node().await?, request).await?.results.pop().unwrap_or_default();
        succeeded("describing the topic", result.error_code, None)?;
        let settings = result.configs.into_iter();
        let mut all: Vec<_> = settings
            .map(|one| {
                (one.name.to_string(), one.value.unwrap_or_default().to_string(), one.config_source == OWN_SETTING)
            })
            .collect();
        all.sort_by(|a, b| (!a.2, &a.0).cmp(&(!b.2, &b.0)));
        Ok(all)
    }

    /// The log end offsets of all partitions of these partitions' topics. A partition is missing if its leader does not
    /// respond.
    pub(crate) async fn log_ends(&self, places: impl Iterator<Item = &(String, i32)>) -> BTreeMap<(String, i32), i64> {
        let topics: BTreeSet<&str> = places.map(|(topic, _)| topic.as_str()).collect();
        let mut ends = BTreeMap::new();
        if topics.is_empty() {
            return ends;
        }
        let metadata = self.metadata(Some(&Vec::from_iter(topics.iter().copied()))).await;
        let topics = Vec::from_iter(topics.into_iter().filter_map(|topic| metadata.topic(topic).ok()));
        let leaders = BTreeSet::from_iter(topics.iter().flat_map(|topic| &topic.partitions).filter_map(|p| p.leader));
        for leader in leaders.into_iter().filter(|leader| self.running().contains(leader)) {
            let request = list_offsets(leader, &topics, LATEST).with_replica_id(DEBUGGING.into());
            for topic in self.ask(leader, request).await.map(|response| response.topics).unwrap_or_default() {
                let known = topic.partitions.iter().filter(|p| p.error_code == 0);
                ends.extend(known.map(|p| ((topic.name.to_string(), p.partition_index), p.offset)));
            }
        }
        ends
    }
}

//! Administrative requests about this broker's logs: DeleteRecords and DescribeLogDirs.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use bellwether_env::time;
use bellwether_sync::Notifier;
use bellwether_trace::IntoMap as _;
use bellwether_wire::messages::{
    self, DeleteRecordsRequest, DeleteRecordsResponse, DescribeLogDirsRequest, DescribeLogDirsResponse, TopicName,
};
use bellwether_wire::{ResponseError, StrBytes};
use messages::delete_records_response::{DeleteRecordsPartitionResult, DeleteRecordsTopicResult};
use messages::describe_log_dirs_request::DescribableLogDirTopic;
use messages::describe_log_dirs_response::{DescribeLogDirsPartition, DescribeLogDirsResult, DescribeLogDirsTopic};

use crate::metadata::Metadata;
use crate::replica::{INTERNAL_TOPICS, Replica, Replicas};
use crate::runtime::Runtime;

/// The low watermark in a response with an error.
const INVALID_LOW_WATERMARK: i64 = -1;
/// The log directory reported by a node without `log.dirs`.
const IN_MEMORY: &str = "memory";
/// Unknown (KIP-827).
const UNKNOWN_VOLUME_BYTES: i64 = -1;

/// A partition whose records are to be deleted.
struct Deletion<'a> {
    topic: &'a TopicName,
    index: i32,
    /// The initial or final low watermark, or an error.
    outcome: Option<Result<i64, ResponseError>>,
    /// The replica, and the low watermark that the deletion waits for.
    wanted: Option<(Arc<Replica>, i64)>,
}

/// The deletions of a request. They unregister their notifier when dropped, for instance when the connection closes
/// during the wait.
struct Deletions<'a> {
    all: Vec<Deletion<'a>>,
    notifier: Arc<Notifier>,
}

impl Drop for Deletions<'_> {
    fn drop(&mut self) {
        self.all
            .iter()
            .filter_map(|d| d.wanted.as_ref())
            .for_each(|(replica, _)| replica.forget_deletion(&self.notifier));
    }
}

impl Deletions<'_> {
    /// Updates the pending deletions. Returns true if none is still pending.
    fn update(&mut self) -> bool {
        for deletion in &mut self.all {
            let Some((replica, wanted)) = &deletion.wanted else { continue };
            match replica.low_watermark(*wanted, &self.notifier) {
                // As in Kafka, a request that times out reports the initial low watermark.
                Ok(low) if low < *wanted => {
                    deletion.outcome.get_or_insert(Ok(low));
                }
                outcome => (deletion.outcome, deletion.wanted) = (Some(outcome), None),
            }
        }
        self.all.iter().all(|d| d.wanted.is_none())
    }
}

/// DeleteRecords (KIP-107). Responds when every live replica has deleted the records too, or after the timeout.
/// INVALID_TOPIC_EXCEPTION for internal topics.
pub(crate) async fn delete_records(metadata: &Metadata, request: &DeleteRecordsRequest) -> DeleteRecordsResponse {
    let deadline = time::now() + Duration::from_millis(u64::try_from(request.timeout_ms).unwrap_or(0));
    let mut deletions = Deletions { all: Vec::new(), notifier: Arc::new(Notifier::new()) };
    // One result for each partition. If a request repeats a partition, the later offset counts.
    let named =
        request.topics.iter().flat_map(|t| t.partitions.iter().map(|p| ((&t.name, p.partition_index), p.offset)));
    for ((topic, index), offset) in named.into_map() {
        let found = match metadata.replica_by_name(topic, index) {
            Err(ResponseError::UnknownTopicOrPartition) => Err(ResponseError::UnknownTopicOrPartition),
            _ if INTERNAL_TOPICS.contains(&topic.as_str()) => Err(ResponseError::InvalidTopicException),
            found => found,
        };
        let begun = found.and_then(|replica| {
            let wanted = replica.delete_records(offset)?;
            Ok((replica, wanted))
        });
        let (outcome, wanted) = match begun {
            Ok(wanted) => (None, Some(wanted)),
            Err(error) => (Some(Err(error)), None),
        };
        deletions.all.push(Deletion { topic, index, outcome, wanted });
    }
    while !deletions.update() {
        if time::timeout_at(deadline, deletions.notifier.notified()).await.is_err() {
            break;
        }
    }
    let mut response = DeleteRecordsResponse::default();
    for deletion in &deletions.all {
        let mut result = DeleteRecordsPartitionResult::default();
        result.partition_index = deletion.index;
        match deletion.outcome.unwrap_or(Ok(INVALID_LOW_WATERMARK)) {
            Ok(low) => {
                result.low_watermark = low;
                result.error_code = deletion.wanted.as_ref().map_or(0, |_| ResponseError::RequestTimedOut.code());
            }
            Err(error) => (result.low_watermark, result.error_code) = (INVALID_LOW_WATERMARK, error.code()),
        }
        match response.topics.last_mut().filter(|topic| topic.name == *deletion.topic) {
            Some(topic) => topic.partitions.push(result),
            None => {
                let mut topic = DeleteRecordsTopicResult::default();
                (topic.name, topic.partitions) = (deletion.topic.clone(), vec![result]);
                response.topics.push(topic);
            }
        }
    }
    response
}

/// The data directory's name in DescribeLogDirs.
pub(crate) fn log_dir(runtime: &Runtime) -> StrBytes {
    let absolute = |dir: &PathBuf| std::path::absolute(dir).unwrap_or_else(|_| dir.clone()).display().to_string();
    runtime.config.log_dir.as_ref().map_or(StrBytes::from_static_str(IN_MEMORY), |dir| StrBytes::from(absolute(dir)))
}

/// DescribeLogDirs (KIP-113): the single data directory, with the requested partitions.
pub(crate) fn describe_log_dirs(replicas: &Replicas, request: &DescribeLogDirsRequest) -> DescribeLogDirsResponse {
    let named = |t: &DescribableLogDirTopic| t.partitions.iter().map(|p| (t.topic.to_string(), *p)).collect::<Vec<_>>();
    let asked: Option<BTreeSet<(String, i32)>> =
        request.topics.as_ref().map(|topics| topics.iter().flat_map(named).collect());
    let wanted = |replica: &Replica| {
        asked.as_ref().is_none_or(|asked| asked.contains(&(replica.topic.to_string(), replica.tp.partition)))
    };
    let mut topics: BTreeMap<Arc<str>, Vec<DescribeLogDirsPartition>> = BTreeMap::new();
    for replica in replicas.all().iter().filter(|r| wanted(r)) {
        let (size, lag) = replica.size_and_lag();
        let mut partition = DescribeLogDirsPartition::default();
        partition.partition_index = replica.tp.partition;
        (partition.partition_size, partition.offset_lag) = (i64::try_from(size).unwrap_or(i64::MAX), lag);
        topics.entry(replica.topic.clone()).or_default().push(partition);
    }
    let topic = |(name, mut partitions): (Arc<str>, Vec<DescribeLogDirsPartition>)| {
        partitions.sort_by_key(|p| p.partition_index);
        DescribeLogDirsTopic::default()
            .with_name(TopicName(StrBytes::from(name.to_string())))
            .with_partitions(partitions)
    };
    let mut result = DescribeLogDirsResult {
        topics: topics.into_iter().map(topic).collect(),
        total_bytes: UNKNOWN_VOLUME_BYTES,
        usable_bytes: UNKNOWN_VOLUME_BYTES,
        log_dir: log_dir(&replicas.runtime),
        ..Default::default()
    };
    if let Some(volume) = replicas.runtime.config.log_dir.as_ref().and_then(|dir| bellwether_env::fs::volume(dir).ok())
    {
        let bytes = |bytes| i64::try_from(bytes).unwrap_or(i64::MAX);
        (result.total_bytes, result.usable_bytes) = (bytes(volume.total), bytes(volume.available));
    }
    DescribeLogDirsResponse::default().with_results(vec![result])
}

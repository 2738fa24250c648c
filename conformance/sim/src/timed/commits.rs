//! A timed scenario for an offset commit while the coordinator's log has too few in-sync replicas.

use bellwether_client::ResponseError;
use bellwether_wire::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use bellwether_wire::messages::{GroupId, OffsetCommitRequest, TopicName};

use super::{TOPIC, TimedScenario};
use crate::expect::{Checked, call, expect, takes};

const GROUP: &str = "readers";
const OFFSETS_LOG: &str = "__consumer_offsets";

impl TimedScenario<'_> {
    /// As on Kafka, the commit fails after offsets.commit.timeout.ms, and takes effect once the replica is back.
    pub(super) async fn commit_with_too_few_replicas(&mut self) -> Checked {
        self.client.committed(GROUP, TOPIC, 1).await?;
        self.cluster.shut_down(3).await?;
        self.client.committed(GROUP, TOPIC, 1).await?;
        self.set(OFFSETS_LOG, "min.insync.replicas", Some("3")).await?;

        let partition = OffsetCommitRequestPartition::default().with_committed_offset(1);
        let topic =
            OffsetCommitRequestTopic::default().with_name(TopicName(TOPIC.into())).with_partitions(vec![partition]);
        let id = self.client.metadata().topics.get(TOPIC).map(|topic| topic.id).unwrap_or_default();
        let request = OffsetCommitRequest::default()
            .with_group_id(GroupId(GROUP.into()))
            .with_topics(vec![topic.with_topic_id(id)]);
        let patient = self.client_named("patient").await?;
        let coordinator = patient.coordinator(GROUP).await?;
        let commit = async { Checked::Ok(call!(patient, coordinator, OffsetCommit, request)) };
        let response = takes("a commit with too few replicas", 5_000..=5_200, commit).await?;
        let codes = response.topics.iter().flat_map(|topic| &topic.partitions).map(|partition| partition.error_code);
        expect("the commit's errors", codes.collect(), vec![ResponseError::CoordinatorNotAvailable.code()])?;

        self.cluster.start(3);
        self.until(OFFSETS_LOG, |partition| partition.isr.len() == 3).await?;
        let committed = self.client.committed(GROUP, TOPIC, 1).await?;
        expect("the committed offset", committed.get(&0), Some(&1))
    }
}

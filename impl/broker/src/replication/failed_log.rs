//! Sends the reports of a failed log, for as long as the core's [`FailedLogReport`] asks for them.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{FailedLogReport, FailedReplica, ReportRecipient};
use bellwether_env::time;
use bellwether_trace::{NodeId, TopicPartition};
use bellwether_wire::messages::assign_replicas_to_dirs_request::{DirectoryData, PartitionData, TopicData};
use bellwether_wire::messages::offset_for_leader_epoch_request::{OffsetForLeaderPartition, OffsetForLeaderTopic};
use bellwether_wire::messages::{AssignReplicasToDirsRequest, OffsetForLeaderEpochRequest};
use bellwether_wire::{ResponseKind, StrBytes, Uuid};
use bytes::Bytes;
use tokio::sync::oneshot;

use super::failed_follower::FAILED_TAG;
use crate::metadata::{LOST_DIRECTORY, Metadata};

/// For each partition whose log has failed, a sender whose drop ends the report.
#[derive(Default)]
pub(super) struct Reports(BTreeMap<TopicPartition, oneshot::Sender<()>>);

impl Reports {
    /// Reports this broker's failed log of a partition, in place of an earlier report that is still being repeated.
    pub(super) fn start(&mut self, metadata: &Arc<Metadata>, tp: TopicPartition) {
        let (sender, replaced) = oneshot::channel();
        self.0.insert(tp, sender);
        let own = metadata.clone();
        metadata.runtime.spawn(async move {
            let [first, second] = FailedLogReport::after_failure();
            let report = async { tokio::join!(repeat(&own, tp, first), repeat(&own, tp, second)) };
            tokio::select! {
                biased;
                _ = replaced => {}
                _ = report => {}
            }
        });
    }
}

async fn repeat(metadata: &Metadata, tp: TopicPartition, mut report: FailedLogReport) {
    while let Some(recipient) = next_recipient(metadata, tp, &report) {
        let is_acknowledged = match recipient {
            ReportRecipient::Controller => tell_controller(metadata, tp).await,
            ReportRecipient::Leader { leader, leader_epoch } => tell_leader(metadata, tp, leader, leader_epoch).await,
        };
        let Some(pause_ms) = report.attempted(is_acknowledged) else { return };
        time::sleep(Duration::from_millis(pause_ms)).await;
    }
}

fn next_recipient(metadata: &Metadata, tp: TopicPartition, report: &FailedLogReport) -> Option<ReportRecipient> {
    let has_working_log = metadata.replicas.get(tp).is_some_and(|replica| !replica.has_failed());
    let image = metadata.image.read();
    report.recipient(FailedReplica { node: metadata.runtime.node(), partition: image.partition(tp), has_working_log })
}

/// Assigns the replica to the lost directory (KIP-858). Returns whether the controller has acknowledged that.
async fn tell_controller(metadata: &Metadata, tp: TopicPartition) -> bool {
    let partition = PartitionData::default().with_partition_index(tp.partition);
    let topic = TopicData::default().with_topic_id(Uuid::from_u128(tp.topic.0)).with_partitions(vec![partition]);
    let directory = DirectoryData::default().with_id(Uuid::from_u128(LOST_DIRECTORY)).with_topics(vec![topic]);
    let request = AssignReplicasToDirsRequest::default()
        .with_broker_id(metadata.runtime.node().into())
        .with_broker_epoch(metadata.registration.epoch())
        .with_directories(vec![directory]);
    let response = metadata.controller.call(0, request).await;
    if let Err(error) = &response {
        tracing::warn!(%error, "AssignReplicasToDirs");
    }
    matches!(response, Ok(ResponseKind::AssignReplicasToDirs(response)) if response.error_code == 0)
}

/// Returns whether the leader has responded.
async fn tell_leader(metadata: &Metadata, tp: TopicPartition, leader: NodeId, leader_epoch: i32) -> bool {
    let Some(name) = metadata.image.read().topic(tp.topic).map(|topic| topic.name.clone()) else { return false };
    let partition =
        OffsetForLeaderPartition::default().with_partition(tp.partition).with_current_leader_epoch(leader_epoch);
    let topic =
        OffsetForLeaderTopic::default().with_topic(StrBytes::from(name).into()).with_partitions(vec![partition]);
    let node = metadata.runtime.node();
    let mut request = OffsetForLeaderEpochRequest::default().with_replica_id(node.into()).with_topics(vec![topic]);
    request.unknown_tagged_fields.insert(FAILED_TAG, Bytes::new());
    metadata.ask_broker(leader, request).await.is_some()
}

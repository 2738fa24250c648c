//! Reports a failed log: to the controller, which moves the leadership, and to the leader, which shrinks the ISR.
//!
//! deviation[broker.offline-partition]

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bellwether_env::time;
use bellwether_trace::{NodeId, TopicPartition};
use bellwether_wire::messages::assign_replicas_to_dirs_request::{DirectoryData, PartitionData, TopicData};
use bellwether_wire::messages::offset_for_leader_epoch_request::{OffsetForLeaderPartition, OffsetForLeaderTopic};
use bellwether_wire::messages::{AssignReplicasToDirsRequest, OffsetForLeaderEpochRequest};
use bellwether_wire::{ResponseKind, StrBytes, Uuid};
use bytes::Bytes;
use tokio::sync::oneshot;

use crate::metadata::{LOST_DIRECTORY, Metadata};

/// The tagged field of OffsetForLeaderEpoch with which a follower says that its logs of the partitions have failed.
const FAILED_TAG: i32 = 0x4c46;
/// The first pause between two attempts, which doubles up to the longest.
const FIRST_PAUSE: Duration = Duration::from_millis(10);
const LONGEST_PAUSE: Duration = Duration::from_secs(1);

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
            let report = async { tokio::join!(tell_controller(&own, tp), tell_leader(&own, tp)) };
            tokio::select! {
                biased;
                _ = replaced => {}
                _ = report => {}
            }
        });
    }
}

/// Repeats the report until the controller acknowledges it (AssignReplicasToDirs to the lost directory, KIP-858).
async fn tell_controller(metadata: &Metadata, tp: TopicPartition) {
    let partition = PartitionData::default().with_partition_index(tp.partition);
    let topic = TopicData::default().with_topic_id(Uuid::from_u128(tp.topic.0)).with_partitions(vec![partition]);
    let directory = DirectoryData::default().with_id(Uuid::from_u128(LOST_DIRECTORY)).with_topics(vec![topic]);
    let mut body = AssignReplicasToDirsRequest::default()
        .with_broker_id(metadata.runtime.node().into())
        .with_directories(vec![directory]);
    let mut pause = FIRST_PAUSE;
    loop {
        // If the broker registers again meanwhile, the next attempt uses its new epoch.
        body.broker_epoch = metadata.registration.epoch();
        match metadata.controller.call(0, body.clone()).await {
            Ok(ResponseKind::AssignReplicasToDirs(response)) if response.error_code == 0 => return,
            Ok(_) => {}
            Err(error) => tracing::warn!(%error, "AssignReplicasToDirs"),
        }
        time::sleep(pause).await;
        pause = (pause * 2).min(LONGEST_PAUSE);
    }
}

/// Repeats the report for as long as this broker is a follower in the ISR, and has no working log.
async fn tell_leader(metadata: &Metadata, tp: TopicPartition) {
    let mut pause = FIRST_PAUSE;
    while metadata.replicas.get(tp).is_none_or(|replica| replica.has_failed())
        && let Some((leader, request)) = report_to_leader(metadata, tp)
    {
        metadata.ask_broker(leader, request).await;
        time::sleep(pause).await;
        pause = (pause * 2).min(LONGEST_PAUSE);
    }
}

/// The leader and the request for it, if this broker is a follower in the ISR.
fn report_to_leader(metadata: &Metadata, tp: TopicPartition) -> Option<(NodeId, OffsetForLeaderEpochRequest)> {
    let (image, node) = (metadata.image.read(), metadata.runtime.node());
    let state = image.partition(tp).filter(|state| state.isr.contains(&node))?;
    let leader = state.leader.filter(|leader| *leader != node)?;
    let partition =
        OffsetForLeaderPartition::default().with_partition(tp.partition).with_current_leader_epoch(state.leader_epoch);
    let topic = OffsetForLeaderTopic::default()
        .with_topic(StrBytes::from(image.topic(tp.topic)?.name.clone()).into())
        .with_partitions(vec![partition]);
    let mut request = OffsetForLeaderEpochRequest::default().with_replica_id(node.into()).with_topics(vec![topic]);
    request.unknown_tagged_fields.insert(FAILED_TAG, Bytes::new());
    Some((leader, request))
}

/// Handles another node's request, if it is such a report.
pub(crate) fn drop_failed_follower(metadata: &Metadata, request: &OffsetForLeaderEpochRequest) {
    if !request.unknown_tagged_fields.contains_key(&FAILED_TAG) {
        return;
    }
    let now = metadata.runtime.clock.now();
    for topic in &request.topics {
        for partition in &topic.partitions {
            if let Ok(replica) = metadata.replica_by_name(&topic.topic, partition.partition) {
                replica.drop_failed_follower(now, partition.current_leader_epoch, request.replica_id.0);
            }
        }
    }
}

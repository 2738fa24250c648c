//! Tells a connection's [`LostEpochs`](bellwether_core::LostEpochs) when its client contradicts the metadata, and leaves
//! out of a Metadata response the leader epochs that the client must forget.

use bellwether_trace::{TopicId, TopicPartition};
use bellwether_wire::messages::MetadataResponse;
use bellwether_wire::{RequestKind, Uuid};

use crate::metadata::Metadata;
use crate::net::RequestContext;

/// What a request takes for granted about a partition's leader.
#[derive(Clone, Copy)]
pub(super) enum Belief {
    ThisBrokerLeads,
    /// The current leader epoch, or -1 if the client does not say.
    Epoch(i32),
}

/// Notes a client's belief if the metadata contradicts it. The topic is named by its id, or by name if there is no id.
pub(super) fn note(metadata: &Metadata, context: &RequestContext, topic: (&str, Uuid), partition: i32, belief: Belief) {
    if metadata.runtime.continuity.is_none() || context.is_from_node() {
        return;
    }
    let image = metadata.image.read();
    let (name, id) = topic;
    let topic = if id.is_nil() { image.topic_named(name) } else { image.topic(TopicId(id.as_u128())) };
    let Some((topic, state)) = topic.and_then(|topic| Some((topic.id, topic.partitions.get(&partition)?))) else {
        return;
    };
    let is_contradicted = match belief {
        Belief::ThisBrokerLeads => state.leader.is_some_and(|leader| leader != metadata.runtime.node()),
        Belief::Epoch(epoch) => epoch > state.leader_epoch,
    };
    if is_contradicted {
        context.session.lost_epochs.lock().contradicted(TopicPartition { topic, partition }, state.leader_epoch);
    }
}

/// Notes the leader epochs in a request for offsets. Produce and Fetch are frequent, so their handlers note only the
/// partitions that fail.
pub(super) fn note_lookup(metadata: &Metadata, context: &RequestContext, request: &RequestKind) {
    let note =
        |topic: &str, partition, epoch| note(metadata, context, (topic, Uuid::nil()), partition, Belief::Epoch(epoch));
    match request {
        RequestKind::ListOffsets(request) => {
            for topic in &request.topics {
                topic.partitions.iter().for_each(|p| note(&topic.name, p.partition_index, p.current_leader_epoch));
            }
        }
        RequestKind::OffsetForLeaderEpoch(request) => {
            for topic in &request.topics {
                topic.partitions.iter().for_each(|p| note(&topic.topic, p.partition, p.current_leader_epoch));
            }
        }
        _ => {}
    }
}

/// Removes the leader epochs that this connection's client keeps ignoring.
pub(super) fn leave_out(metadata: &Metadata, context: &RequestContext, response: &mut MetadataResponse) {
    let lost = &mut *context.session.lost_epochs.lock();
    let Some(continuity) = metadata.runtime.continuity.as_ref().filter(|_| !lost.is_empty()) else { return };
    for topic in &mut response.topics {
        for partition in &mut topic.partitions {
            let tp = TopicPartition { topic: TopicId(topic.topic_id.as_u128()), partition: partition.partition_index };
            let Some(highest_epoch) = continuity.highest_epoch(tp) else { continue };
            if lost.described(tp, partition.leader_epoch, highest_epoch) {
                partition.leader_epoch = -1;
            }
        }
    }
}

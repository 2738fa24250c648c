//! The events of one of Kafka's decisions, from its response and its records. The agent's `Decision.java` writes the
//! same events for a running Kafka.

use anyhow::Context as _;
use bellwether_core::MetadataImage;
use bellwether_trace::{Change, ErrorCode, Event, NodeId, PartitionState, TopicId, TopicPartition};
use bellwether_wire::metadata::KafkaRecord;
use bytes::Bytes;
use serde_json::{from_value, json};

use super::kafka::{Decided, Proposal, Request};

const ALTER_PARTITION_ERRORS: [ErrorCode; 8] = [
    ErrorCode::None,
    ErrorCode::StaleBrokerEpoch,
    ErrorCode::NotController,
    ErrorCode::FencedLeaderEpoch,
    ErrorCode::InvalidRequest,
    ErrorCode::InvalidUpdateVersion,
    ErrorCode::IneligibleReplica,
    ErrorCode::NewLeaderElected,
];

pub fn events(decided: &Decided, records: &[Bytes]) -> anyhow::Result<Vec<Event>> {
    let Decided { request, before, after, .. } = *decided;
    let (mut changes, mut offsets) = (Vec::new(), Vec::new());
    for (record, offset) in records.iter().zip(before.offset() + 1..) {
        if let KafkaRecord::PartitionChange(record) = KafkaRecord::decode(record)? {
            let tp = TopicPartition { topic: TopicId(record.topic_id.as_u128()), partition: record.partition_id };
            changes.push(Change { tp, state: partition(after, tp)? });
            offsets.push(offset);
        }
    }
    if let Some(event) = after.brokers().keys().find_map(|broker| of_broker(decided, *broker, &changes)) {
        return Ok(vec![event]);
    }
    match request {
        Request::AlterPartition(proposal) => Ok(vec![altered(decided, proposal, offsets.pop())?]),
        Request::Create { .. } => Ok(created(decided)),
        Request::Configure { .. } => Ok(after.topics().filter_map(|topic| configured(decided, topic.id)).collect()),
        _ => changes.into_iter().zip(offsets).map(|(change, offset)| of_partition(decided, change, offset)).collect(),
    }
}

pub fn is_reassigning(state: &PartitionState) -> bool {
    !state.adding.is_empty() || !state.removing.is_empty()
}

/// Kafka keeps these sets in any order.
pub fn sorted(state: &PartitionState) -> PartitionState {
    PartitionState { isr: ascending(&state.isr), elr: ascending(&state.elr), ..state.clone() }
}

pub fn ascending(brokers: &[NodeId]) -> Vec<NodeId> {
    let mut brokers = brokers.to_vec();
    brokers.sort_unstable();
    brokers
}

fn partition(image: &MetadataImage, tp: TopicPartition) -> anyhow::Result<PartitionState> {
    image.partition(tp).map(sorted).context("no such partition")
}

fn of_broker(decided: &Decided, broker: NodeId, changes: &[Change]) -> Option<Event> {
    let (is, metadata_offset, changes) = (decided.after.broker(broker)?, decided.after.offset(), || changes.to_vec());
    let Some(was) = decided.before.broker(broker).filter(|was| was.broker_epoch == is.broker_epoch) else {
        let (broker_epoch, clean) = (is.broker_epoch, decided.response.get(1) == Some(&1));
        return Some(Event::Register { broker, broker_epoch, clean, metadata_offset, changes: changes() });
    };
    match (was.fenced, is.fenced) {
        (false, true) => Some(Event::Fence { broker, metadata_offset, changes: changes() }),
        (true, false) => Some(Event::Unfence { broker, metadata_offset, changes: changes() }),
        _ if was.shutting_down.is_some() == is.shutting_down.is_some() => None,
        _ => Some(Event::ShutDown { broker, metadata_offset, changes: changes() }),
    }
}

fn of_partition(decided: &Decided, change: Change, metadata_offset: i64) -> anyhow::Result<Event> {
    let roles = |of: &PartitionState| (of.leader, [&of.replicas, &of.adding, &of.removing].map(|list| ascending(list)));
    if roles(&partition(decided.before, change.tp)?) == roles(&change.state) {
        return Ok(Event::BumpEpoch(from_value(json!({"metadata_offset": metadata_offset, "change": change}))?));
    }
    let unclean = matches!(decided.request, Request::Elect { unclean: true, .. } | Request::ElectUnclean);
    Ok(match decided.request {
        Request::Reassign { target, .. } => Event::Reassign { target: target.clone(), metadata_offset, change },
        _ => Event::Elect { unclean, metadata_offset, change },
    })
}

fn altered(decided: &Decided, proposal: &Proposal, metadata_offset: Option<i64>) -> anyhow::Result<Event> {
    let Proposal { tp, broker, broker_epoch, leader_epoch, partition_epoch, isr } = proposal.clone();
    let (was, is, code) = (partition(decided.before, tp)?, partition(decided.after, tp)?, decided.response[0]);
    let error = ALTER_PARTITION_ERRORS.into_iter().find(|error| i64::from(error.code()) == code);
    Ok(Event::AlterPartition {
        tp,
        broker,
        broker_epoch,
        leader_epoch,
        partition_epoch,
        isr,
        error: error.with_context(|| format!("AlterPartition has failed with the error {code}, which no event has"))?,
        elr: if metadata_offset.is_some() { is.elr.clone() } else { Vec::new() },
        metadata_offset,
        completed: (is_reassigning(&was) && !is_reassigning(&is)).then_some(is),
    })
}

fn created(&Decided { before, after, .. }: &Decided) -> Vec<Event> {
    let event = |(tp, state): (TopicPartition, _)| Event::Create {
        tp,
        topic: tp.topic.to_string(),
        min_isr: after.min_isr(tp.topic),
        unclean: after.unclean(tp.topic),
        elr: after.elr(),
        metadata_offset: after.offset(),
        state: sorted(state),
    };
    after.partitions().filter(|(tp, _)| before.partition(*tp).is_none()).map(event).collect()
}

fn configured(&Decided { before, after, .. }: &Decided, topic: TopicId) -> Option<Event> {
    let changed = after.partitions().filter(|(tp, state)| tp.topic == topic && before.partition(*tp) != Some(state));
    let changes: Vec<_> = changed.map(|(tp, state)| Change { tp, state: sorted(state) }).collect();
    let [was, (min_isr, unclean)] = [before, after].map(|image| (image.min_isr(topic), image.unclean(topic)));
    let has_effect = was != (min_isr, unclean) || !changes.is_empty();
    has_effect.then_some(Event::Configure { topic, min_isr, unclean, metadata_offset: after.offset(), changes })
}

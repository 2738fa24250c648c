//! Produce: appends each partition's batch to its leader replica, and responds when all partitions are done.

mod permits;

use std::collections::hash_map::Entry;
use std::hash::Hash;
use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{BatchSender, ResourceKind};
use bellwether_env::random::{HashMap, HashSet, Keys};
use bellwether_env::task;
use bellwether_env::time;
use bellwether_trace::TopicId;
use bellwether_wire::batch::{Admission, NotAdmitted};
use bellwether_wire::messages::produce_request::TopicProduceData;
use bellwether_wire::messages::produce_response::{
    BatchIndexAndErrorMessage, NodeEndpoint, PartitionProduceResponse, TopicProduceResponse,
};
use bellwether_wire::messages::{ProduceRequest, ProduceResponse};
use bellwether_wire::{Batch, BatchError, ResponseError, StrBytes, Uuid, batch};
use bytes::Bytes;

use super::Api;
use super::lost_epochs::{self, Belief};
use crate::clock::wall_ms;
use crate::metadata::{Leaders, Metadata};
use crate::net::{RequestContext, Response, Sequenced, kept};
use crate::replica::{
    INTERNAL_TOPICS, NOWHERE, Placed, ProduceCall, Refused, Replica, TopicSettings, WaitingProduce, plain,
};
use crate::warnings;
use permits::{Permits, permits};

/// Batches with more uncompressed bytes than this are decompressed on another thread, so that other connections do not
/// wait.
const MAX_PLAIN: usize = 1 << 20;
/// How long a request runs before it yields to other tasks. A request may have any number of batches.
const TURN: Duration = Duration::from_micros(200);

/// The parts of the response known from the request, in order: topic names, their ids (from version 13 on) and
/// partition indexes.
type Outline = Vec<(bellwether_wire::messages::TopicName, Uuid, Vec<i32>)>;

pub(super) async fn produce(api: &Arc<Api>, context: RequestContext, request: ProduceRequest) -> Response {
    let version = context.version;
    let waiting = WaitingProduce(Arc::new(ProduceCall::default()));
    let call = &waiting.0;
    let mut outline: Outline = Vec::with_capacity(request.topic_data.len());
    let mut turn = time::now();
    // The timeout starts immediately, not when earlier responses are written.
    let deadline = turn + Duration::from_millis(u64::try_from(request.timeout_ms).unwrap_or(0));
    let topics = if repeats(&request.topic_data) { merged(request.topic_data) } else { request.topic_data };
    let records = || topics.iter().flat_map(|t| &t.partition_data).filter_map(|p| p.records.as_ref());
    let all = records().map(Bytes::len).sum();
    let access = &context.access;
    let denial = |topic: &TopicProduceData| match version {
        13.. => api.metadata.denial_by_id(access, TopicId(topic.topic_id.as_u128())),
        _ => (!access.permits(ResourceKind::Topic, &topic.name)).then_some(ResponseError::TopicAuthorizationFailed),
    };
    let denials: Vec<_> = topics.iter().take_while(|_| access.is_judged()).map(denial).collect();
    // The connection's next request waits for this check too, because its batches must not overtake these.
    let checked = match &request.transactional_id {
        Some(id) if access.permits(ResourceKind::TransactionalId, id) => {
            Box::pin(permits(api, version, id, &topics, &denials)).await
        }
        _ => batch::check_request(version, records()).map(|()| Permits::new()),
    };
    let (spoiled, mut permits) = (checked.as_ref().err().copied(), checked.unwrap_or_default());
    let (now, wall, acks) = (api.runtime.clock.now(), wall_ms(), request.acks);
    let in_memory = api.runtime.config.log_dir.is_none();
    // Freeing memory visits every replica, so after one failed attempt the request does not try again.
    let mut stays_full = false;
    let first_batches = &context.session.first_batches;
    let last_deletion = || *api.metadata.last_deletion.lock();
    let mut slot = 0;
    for (place, topic) in topics.into_iter().enumerate() {
        let denied = denials.get(place).copied().flatten();
        let mut indexes = Vec::with_capacity(topic.partition_data.len());
        for partition in topic.partition_data {
            let found = match spoiled.or(denied) {
                Some(error) => Err(error),
                None => api.metadata.replica_of(version >= 13, &topic.name, topic.topic_id, partition.index),
            };
            let permit = permits.remove(&slot).transpose();
            let sequenced = Sequenced::of(&topic.name, topic.topic_id, partition.index, partition.records.as_ref());
            let retries_first_batch =
                sequenced.as_ref().is_some_and(|batch| first_batches.arrived(batch, last_deletion));
            let outcome = match (one_batch(found, &topic.name, version, acks, partition.records), permit) {
                (_, Err(refused)) => Some(Err(refused)),
                (Ok((replica, records)), Ok(permit)) => {
                    let records = if in_memory { kept(records, all) } else { records };
                    let settings = replica.settings();
                    let limit = settings.memory;
                    let batch = admitted(api, wall, settings, records).await;
                    if !stays_full && batch.is_ok() && replica.is_memory_full(limit) {
                        Box::pin(replica.free_memory(limit)).await;
                        stays_full = replica.is_memory_full(limit);
                    }
                    let sender = BatchSender { permit: permit.as_ref(), retries_first_batch };
                    let outcome = match batch.and_then(|batch| replica.check_memory(limit, batch)) {
                        Ok(batch) => {
                            replica.produce(now, acks, batch, sender, call, slot).map(|placed| placed.map_err(plain))
                        }
                        Err(refused) => Some(Err(refused)),
                    };
                    outcome.map(|outcome| outcome.map_err(|why| refused(&replica, acks, why)))
                }
                (Err(error), _) if spoiled.is_some() => Some(Err(failed_request(error))),
                (Err(error), _) => Some(Err(error.into())),
            };
            if let (Some(Err(refused)), Some(batch)) = (&outcome, &sequenced) {
                first_batches.refused(batch, refused.why.error);
            }
            if let Some(outcome) = outcome {
                call.set(slot, outcome);
            }
            indexes.push(partition.index);
            slot += 1;
            if turn.elapsed() > TURN {
                task::yield_now().await;
                turn = time::now();
            }
        }
        if !indexes.is_empty() {
            outline.push((topic.name, topic.topic_id, indexes));
        }
    }
    if acks == 0 {
        // There is no response, so the only way to report an error is to close the connection (Kafka's
        // KafkaApis.handleProduceRequest).
        let failed = (0..slot).any(|s| !matches!(call.take(s), Some(Ok(_))));
        return if failed { Response::Close } else { Response::Nothing };
    }
    let metadata = api.metadata.clone();
    let reply = move |call: &ProduceCall| context.encode(response(&metadata, &context, &outline, call));
    if call.is_complete() {
        return reply(call).into();
    }
    Response::later(async move {
        let call = &waiting.0;
        if time::timeout_at(deadline, call.complete()).await.is_err() {
            waiting.expire();
        }
        reply(call)
    })
}

/// Whether a request repeats a topic or a partition. None of Kafka's clients does.
fn repeats(topics: &[TopicProduceData]) -> bool {
    fn twice<T: Eq + Hash>(items: impl ExactSizeIterator<Item = T> + Clone) -> bool {
        // For a few items, comparing is faster than hashing.
        if items.len() <= 16 {
            return items.clone().enumerate().any(|(place, item)| items.clone().take(place).any(|other| other == item));
        }
        let mut seen = HashSet::with_capacity_and_hasher(items.len(), Keys::default());
        !items.into_iter().all(|item| seen.insert(item))
    }
    twice(topics.iter().map(|t| (&t.name, t.topic_id)))
        || topics.iter().any(|t| twice(t.partition_data.iter().map(|p| p.index)))
}

/// Removes repeated partitions. The last batch wins, as in Kafka, which keeps them in a map.
fn merged(topics: Vec<TopicProduceData>) -> Vec<TopicProduceData> {
    let mut merged: Vec<TopicProduceData> = Vec::new();
    let (mut places, mut partitions) = (HashMap::default(), HashMap::default());
    for mut topic in topics {
        let data = std::mem::take(&mut topic.partition_data);
        let place = *places.entry((topic.name.clone(), topic.topic_id)).or_insert(merged.len());
        if place == merged.len() {
            merged.push(topic);
        }
        let Some(topic) = merged.get_mut(place) else { continue };
        for partition in data {
            match partitions.entry((place, partition.index)) {
                Entry::Vacant(free) => {
                    free.insert(topic.partition_data.len());
                    topic.partition_data.push(partition);
                }
                Entry::Occupied(earlier) => {
                    if let Some(earlier) = topic.partition_data.get_mut(*earlier.get()) {
                        *earlier = partition;
                    }
                }
            }
        }
    }
    merged
}

/// A partition's replica and batch. Checks errors in Kafka's order: the partition must exist, the request must have one
/// batch for it (KIP-98), and only then does leadership matter.
fn one_batch(
    found: Result<Arc<Replica>, ResponseError>,
    topic: &str,
    version: i16,
    acks: i16,
    records: Option<Bytes>,
) -> Result<(Arc<Replica>, Bytes), ResponseError> {
    if let Err(error) = found
        && error != ResponseError::NotLeaderOrFollower
    {
        return Err(error);
    }
    let records = batch::only(records, version)?;
    if !(-1..=1).contains(&acks) {
        return Err(ResponseError::InvalidRequiredAcks);
    }
    // Only coordinators write to internal topics (ReplicaManager.appendRecords, internalTopicsAllowed). Requests with
    // topic ids have no names.
    let name = found.as_ref().map_or(topic, |replica| &replica.topic);
    if INTERNAL_TOPICS.contains(&name) {
        return Err(ResponseError::InvalidTopicException);
    }
    Ok((found?, records))
}

/// The outcome for every partition of a request that fails as a whole. Kafka sends a message for two errors only.
fn failed_request(error: ResponseError) -> Refused {
    let message = String::from(match error {
        ResponseError::CorruptMessage => "the request has a batch with an impossible length or format",
        ResponseError::InvalidProducerIdMapping => {
            "the request has transactional batches of several producers or epochs"
        }
        _ => "",
    });
    Refused { why: NotAdmitted { message, ..plain(error) }, placed: NOWHERE }
}

/// Rejects a batch because of `why`. If this broker does not lead or lacks in-sync replicas, that error takes
/// precedence.
fn refused(replica: &Replica, acks: i16, mut why: NotAdmitted) -> Refused {
    if !why.message.is_empty() {
        tracing::debug!(topic = &*replica.topic, tp = %replica.tp, error = ?why.error, "{}", why.message);
    }
    if why.records.is_empty() && why.error != ResponseError::PolicyViolation {
        // Kafka sends an error message only if it rejects individual records. The error for the memory limit, which
        // Kafka lacks, keeps its message.
        why.message.clear();
    }
    let leads = replica.ask(-1, true, |partition, _| Ok((partition.log_start(), partition.has_enough_replicas(acks))));
    let (log_start, why) = match leads {
        Ok((log_start, true)) => (log_start, why),
        Ok((log_start, false)) => (log_start, plain(ResponseError::NotEnoughReplicas)),
        Err(error) => return error.into(),
    };
    // Kafka expects these errors, and does not look up the log start for them (ReplicaManager.appendToLocalLog).
    let expected = matches!(
        why.error,
        ResponseError::MessageTooLarge | ResponseError::RecordListTooLarge | ResponseError::CorruptMessage
    );
    Refused { why, placed: if expected { NOWHERE } else { Placed { log_start, ..NOWHERE } } }
}

/// The batch as sent, or converted as the topic's configuration requires.
async fn admitted(api: &Api, now: i64, topic: Arc<TopicSettings>, records: Bytes) -> Result<Batch, NotAdmitted> {
    let batch = batch::sent(Some(records), topic.admission.max_bytes)?;
    let quick = Admission { max_plain: MAX_PLAIN, ..topic.admission };
    let admitted = match batch::admit(batch.clone(), &quick, now) {
        Err(refused) if refused.error == ResponseError::MessageTooLarge => {
            let admission = topic.admission;
            let admitted = api.runtime.run_blocking(move || batch::admit(batch, &admission, now)).await;
            admitted.unwrap_or_else(|| Err(plain(ResponseError::UnknownServerError))).inspect_err(|refused| {
                if *refused == BatchError::Expands.into() {
                    warnings::deviation("broker.compressed-batches", format_args!("{}", refused.message));
                }
            })?
        }
        admitted => admitted?,
    };
    if admitted.bytes.len() as u64 > topic.log.segment_bytes {
        let message =
            format!("the batch has {} bytes, and a segment {}", admitted.bytes.len(), topic.log.segment_bytes);
        return Err(NotAdmitted { message, ..plain(ResponseError::RecordListTooLarge) });
    }
    Ok(admitted)
}

fn record_error((index, message): (i32, String)) -> BatchIndexAndErrorMessage {
    let mut error = BatchIndexAndErrorMessage::default();
    error.batch_index = index;
    error.batch_index_error_message = Some(StrBytes::from(message));
    error
}

fn response(metadata: &Metadata, context: &RequestContext, outline: &Outline, call: &ProduceCall) -> ProduceResponse {
    let version = context.version;
    let mut body = ProduceResponse::default();
    let mut slot = 0;
    let mut leaders = Leaders::default();
    for (name, id, indexes) in outline {
        let mut topic = TopicProduceResponse::default();
        (topic.name, topic.topic_id) =
            if version >= 13 { (Default::default(), *id) } else { (name.clone(), Uuid::nil()) };
        for index in indexes {
            let mut partition = PartitionProduceResponse::default();
            partition.index = *index;
            let (placed, why) = match call.take(slot).unwrap_or_else(|| Err(ResponseError::RequestTimedOut.into())) {
                Ok(placed) => (placed, None),
                Err(Refused { why, placed }) => (placed, Some(why)),
            };
            (partition.base_offset, partition.log_start_offset) = (placed.base_offset, placed.log_start);
            partition.log_append_time_ms = placed.append_time;
            if let Some(NotAdmitted { error, message, records }) = why {
                partition.error_code = error.code();
                // From version 8 on (KIP-467). Older versions lack these fields.
                if version >= 8 {
                    partition.error_message = (!message.is_empty()).then(|| StrBytes::from(message));
                    partition.record_errors = records.into_iter().map(record_error).collect();
                }
                lost_epochs::note(metadata, context, (name, *id), *index, Belief::ThisBrokerLeads);
                let leader = leaders.of(metadata, version >= 10, error, name, *id, *index);
                if let Some((leader, epoch)) = leader {
                    partition.current_leader.leader_id = leader.into();
                    partition.current_leader.leader_epoch = epoch;
                }
            }
            slot += 1;
            topic.partition_responses.push(partition);
        }
        body.responses.push(topic);
    }
    for endpoint in leaders.endpoints(metadata, context.listener()) {
        let mut node = NodeEndpoint::default();
        (node.node_id, node.port) = (endpoint.node_id.into(), endpoint.port);
        (node.host, node.rack) = (StrBytes::from(endpoint.host), endpoint.rack.map(StrBytes::from));
        body.node_endpoints.push(node);
    }
    body
}

//! Fetch. Consumers read up to the high watermark or the last stable offset, and wait until there is enough data or
//! another reason to respond. [`crate::replication`] serves followers.

use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{
    CLUSTER, ClientQuota, ConsumerFetch, QuotaKind, ReadCommitted, ResourceKind, SessionFetch, SessionPartition,
    SessionRequest, SessionTopic,
};
use bellwether_env::{random, time};
use bellwether_sync::Notifier;
use bellwether_trace::{NodeId, TopicId};
use bellwether_wire::messages::FetchRequest;
use bellwether_wire::messages::fetch_request::FetchPartition as FetchedPartition;
use bellwether_wire::{FetchPartition, FetchReply, FetchTopic, ResponseError, Uuid};

use super::Api;
use super::fetch_wait::FetchWait;
use super::lost_epochs::{self, Belief};
use crate::metadata::Leaders;
use crate::net::{FetchResponse, RequestContext, Response, fail, topic_of};
use crate::replica::Replica;
use crate::replication;

/// Approximate memory for each partition of a waiting fetch: request, response and notifier. With a session, a fetch
/// waits for all partitions without naming any.
const HELD_WAITING: usize = 256;

/// The replica id of a consumer. Other negative ids are debugging tools.
const CONSUMER: i32 = -1;

/// A partition in a consumer's fetch.
struct Requested {
    replica: Result<Arc<Replica>, ResponseError>,
    fetch: ConsumerFetch,
    /// Set if the consumer reads only committed records.
    committed: Option<ReadCommitted>,
    /// What the request has asked for. Only the trace uses this.
    read_committed: bool,
    max_bytes: i32,
    /// A follower in the consumer's rack that it should read from instead (KIP-392).
    preferred: Option<NodeId>,
}

impl Requested {
    /// Whether the partition does not exist, or access to it is denied. The response has the error, but such a
    /// partition neither delays the fetch nor ends its wait (`KafkaApis.handleFetchRequest`).
    fn is_missing(&self) -> bool {
        use ResponseError::*;
        matches!(self.replica, Err(UnknownTopicId | UnknownTopicOrPartition | TopicAuthorizationFailed))
    }
}

/// How much a consumer's fetch may return.
struct Limit {
    max_bytes: i32,
    quota: Option<ClientQuota>,
    /// Whether the fetch names all its partitions, instead of continuing a session.
    is_full: bool,
}

/// Fetch.
pub(super) fn fetch(api: &Arc<Api>, context: RequestContext, request: FetchRequest) -> Response {
    let replica = if context.version >= 15 { request.replica_state.replica_id.0 } else { request.replica_id.0 };
    match replica {
        0.. if context.access.permits(ResourceKind::Cluster, CLUSTER) => {
            let deadline = time::now() + Duration::from_millis(u64::try_from(request.max_wait_ms).unwrap_or(0));
            replication::follow(&api.replication, context, replica, deadline, request)
        }
        _ => consume(api, context, replica, request),
    }
}

fn consume(api: &Arc<Api>, context: RequestContext, replica: i32, request: FetchRequest) -> Response {
    let wait = FetchWait::new(api, &context, request.max_wait_ms, request.min_bytes);
    let version = context.version;
    let mut response = FetchResponse::new(context);
    if !(0..=1).contains(&request.isolation_level) && !request.topics.is_empty() {
        return refuse(response, &request);
    }
    let max_bytes = request.max_bytes.min(i32::try_from(api.runtime.config.fetch_max_bytes).unwrap_or(i32::MAX));
    let quota = api.allowance(&response.context, QuotaKind::Fetch);
    let max_bytes = quota.as_ref().map_or(max_bytes, |quota| max_bytes.min(api.burst(quota)));
    let min_bytes = usize::try_from(request.min_bytes.min(max_bytes)).unwrap_or(0);
    let read_committed = replica == CONSUMER && request.isolation_level == 1;
    // From version 11 on, consumers send their rack, and any replica may serve them (KIP-392). The same goes for
    // debugging tools.
    let any_replica = version >= 11 || replica != CONSUMER;
    let in_rack = match version >= 11 && api.runtime.config.rack_aware_reads {
        true => api.metadata.image.read().unfenced_in_rack(&request.rack_id),
        false => Vec::new(),
    };
    let request = session_request(version, request).without_duplicates();
    let limit = Limit { max_bytes, quota, is_full: request.begins() };
    let opened: Result<_, ResponseError> = request.without_session().or_else(|request| {
        let now = api.runtime.clock.now();
        let fresh = if request.begins() { (random::uuid().as_u128() & 0x7fff_ffff) as i32 } else { 0 };
        let mut sessions = api.fetch_sessions.lock();
        let session = sessions.open(now, request, fresh)?;
        let name = |id| api.metadata.image.read().topic(TopicId(id)).map(|topic| topic.name.as_str().into());
        sessions.learn_names(session.id, name);
        api.runtime.assert_invariants(|| sessions.broken_invariant());
        Ok(session)
    });
    let mut session = match opened {
        Ok(session) => session,
        Err(error) => {
            response.reply.error_code = error.code();
            return response.into_response();
        }
    };
    let mut asked = Vec::with_capacity(session.partitions.len());
    let (access, mut judged) = (&response.context.access, None);
    for partition in &session.partitions {
        if access.is_judged() && judged.is_none_or(|(topic, _)| topic != &partition.topic) {
            let denial = match &partition.topic {
                // The sender claims to be a follower, but lacks the permission.
                _ if replica >= 0 => Some(ResponseError::TopicAuthorizationFailed),
                SessionTopic::Id(id) => api.metadata.denial_by_id(access, TopicId(*id)),
                SessionTopic::Name(name) => {
                    (!access.permits(ResourceKind::Topic, name)).then_some(ResponseError::TopicAuthorizationFailed)
                }
            };
            judged = Some((&partition.topic, denial));
        }
        let denied = judged.and_then(|(_, denial)| denial);
        let replica = denied
            .map_or_else(|| api.metadata.fetched_replica(&partition.topic, partition.index), Err)
            .map_err(|error| match error {
                ResponseError::UnknownTopicId => unknown_id(api, &session, partition),
                error => error,
            });
        let fetch = ConsumerFetch {
            leader_epoch: partition.leader_epoch,
            offset: partition.offset,
            last_fetched_epoch: partition.last_fetched_epoch,
            any_replica,
        };
        let preferred = replica.as_ref().ok().and_then(|r| r.preferred_read_replica(&fetch, &in_rack));
        let committed = replica.as_ref().ok().filter(|_| read_committed).map(|r| r.look());
        asked.push(Requested { replica, fetch, committed, read_committed, max_bytes: partition.max_bytes, preferred });
    }
    if asked.iter().any(Requested::is_missing) {
        // As in Kafka, missing partitions come last.
        let mut both: Vec<_> = std::mem::take(&mut session.partitions).into_iter().zip(asked).collect();
        both.sort_by_key(|(_, one)| one.is_missing());
        (session.partitions, asked) = both.into_iter().unzip();
    }
    let mut last = None;
    for partition in &session.partitions {
        if last != Some(&partition.topic) {
            let (name, id) = topic_of(&partition.topic);
            response.reply.topics.push(FetchTopic { name, id, partitions: Vec::new() });
            last = Some(&partition.topic);
        }
        if let Some(topic) = response.reply.topics.last_mut() {
            topic.partitions.push(FetchPartition { index: partition.index, ..FetchPartition::default() });
        }
    }
    let mut waiting = WaitingConsumer { asked, notifier: Arc::new(Notifier::new()), registered: 0 };
    if min_bytes == 0 || wait.is_over() || waiting.enough(min_bytes, true) {
        waiting.remove();
        read(api, &mut response, &session, &waiting.asked, &limit);
        return response.into_response();
    }
    let held = waiting.asked.len() * HELD_WAITING;
    let api = api.clone();
    // A fetch that had to wait finds few records, so `sendfile` is not worth it.
    response.context.takes_regions = false;
    let later = async move {
        while wait.notified(&waiting.notifier).await && !waiting.enough(min_bytes, false) {}
        waiting.remove();
        read(&api, &mut response, &session, &waiting.asked, &limit);
        response.encode()
    };
    Response::Later(Box::pin(later), held)
}

/// Rejects a request with an unknown isolation level (`FetchRequest.getErrorResponse`).
fn refuse(mut response: FetchResponse, request: &FetchRequest) -> Response {
    let error = ResponseError::UnknownServerError;
    (response.reply.error_code, response.reply.session_id) = (error.code(), request.session_id);
    // Later versions have a single top-level error.
    for asked in request.topics.iter().filter(|_| response.context.version < 13) {
        let place = |partition: &FetchedPartition| {
            let mut place = FetchPartition { index: partition.partition, ..FetchPartition::default() };
            fail(&mut place, error);
            place.aborted = Some(Vec::new());
            place
        };
        let partitions = asked.partitions.iter().map(place).collect();
        response.reply.topics.push(FetchTopic { name: asked.topic.to_string(), id: 0, partitions });
    }
    response.into_response()
}

/// The error for a topic id that is not in the metadata. A session remembers the topic's name, which may belong to
/// another topic by now (`ReplicaManager.readFromLog`).
fn unknown_id(api: &Api, session: &SessionFetch, partition: &SessionPartition) -> ResponseError {
    match api.fetch_sessions.lock().name(session.id, partition) {
        None => ResponseError::UnknownTopicId,
        Some(name) => match api.metadata.replica_by_name(&name, partition.index) {
            Err(ResponseError::UnknownTopicOrPartition) => ResponseError::UnknownTopicOrPartition,
            // Even if another broker has the other topic's partition. deviation[broker.recreated-elsewhere]
            _ => ResponseError::InconsistentTopicId,
        },
    }
}

/// The session part of the request.
fn session_request(version: i16, request: FetchRequest) -> SessionRequest {
    let topic_ids = version >= 13;
    let named = |name: &str, id: Uuid| match topic_ids {
        true => SessionTopic::Id(id.as_u128()),
        false => SessionTopic::Name(name.into()),
    };
    let mut session = SessionRequest {
        id: request.session_id,
        // Versions before 7 have no sessions.
        epoch: if version < 7 { -1 } else { request.session_epoch },
        topic_ids,
        ..SessionRequest::default()
    };
    for asked in request.topics {
        let topic = named(&asked.topic, asked.topic_id);
        session.partitions.extend(asked.partitions.into_iter().map(|p| SessionPartition {
            topic: topic.clone(),
            index: p.partition,
            leader_epoch: p.current_leader_epoch,
            offset: p.fetch_offset,
            last_fetched_epoch: p.last_fetched_epoch,
            max_bytes: p.partition_max_bytes,
        }));
    }
    for forgotten in request.forgotten_topics_data {
        let topic = named(&forgotten.topic, forgotten.topic_id);
        session.forgotten.extend(forgotten.partitions.into_iter().map(|index| (topic.clone(), index)));
    }
    session
}

/// A waiting consumer fetch. It unregisters its notifier when dropped, for instance when the connection closes during
/// the wait.
struct WaitingConsumer {
    asked: Vec<Requested>,
    notifier: Arc<Notifier>,
    /// The notifier is registered only with the first `registered` partitions.
    registered: usize,
}

impl Drop for WaitingConsumer {
    fn drop(&mut self) {
        self.remove();
    }
}

impl WaitingConsumer {
    fn remove(&mut self) {
        let registered = self.asked.iter().take(std::mem::take(&mut self.registered));
        registered.flat_map(|a| &a.replica).for_each(|replica| replica.forget_consumer(&self.notifier));
    }

    /// Whether there are `min_bytes`, or another reason to respond. If not, registers the notifier with every existing
    /// partition. As in Kafka, the first check counts what the response would hold, including the whole first batch.
    /// Later checks count at most each partition's limit.
    fn enough(&mut self, min_bytes: usize, at_first: bool) -> bool {
        let mut sum = 0;
        for (at, one) in self.asked.iter().enumerate().filter(|(_, one)| !one.is_missing()) {
            let Ok(replica) = &one.replica else { return true };
            if one.preferred.is_some() {
                return true;
            }
            self.registered = self.registered.max(at + 1);
            let (max_bytes, whole) = (usize::try_from(one.max_bytes).ok(), at_first && sum == 0);
            match replica.consumable(
                &one.fetch,
                one.committed.as_ref(),
                max_bytes,
                whole,
                min_bytes > 1,
                &self.notifier,
            ) {
                Some(bytes) => sum += bytes,
                None => return true,
            }
            if sum >= min_bytes {
                return true;
            }
        }
        // If the notifier is registered nowhere, there is nothing to wait for.
        self.registered == 0
    }
}

/// Reads all partitions, within the node's memory for unread responses. The first batch of the first partition with
/// data is sent whole, whatever its size; after that the limits apply (KIP-74). As in Kafka, `max_bytes` may be
/// negative.
fn read(api: &Api, response: &mut FetchResponse, session: &SessionFetch, asked: &[Requested], limit: &Limit) {
    let max_bytes = limit.max_bytes;
    let mut held = api.response_budget.grant(usize::try_from(max_bytes).unwrap_or(0));
    let mut left = max_bytes.min(i32::try_from(held.bytes()).unwrap_or(i32::MAX));
    let (mut none_yet, mut read, mut regions) = (true, 0, Vec::new());
    let mut leaders = Leaders::default();
    let (metadata, version) = (&*api.metadata, response.context.version);
    let hints = version >= 16;
    let places = response.reply.topics.iter_mut().flat_map(|t| {
        let (name, id) = (t.name.as_str(), t.id);
        t.partitions.iter_mut().map(move |place| (name, id, place))
    });
    for ((name, id, place), one) in places.zip(asked) {
        let (id, belief) = (Uuid::from_u128(id), Belief::Epoch(one.fetch.leader_epoch));
        let replica = match &one.replica {
            Ok(replica) => replica,
            Err(error) => {
                fail(place, error_for_version(version, *error));
                place.aborted = one.is_missing().then(Vec::new);
                place.current_leader = leaders.of(metadata, hints, *error, name, id, place.index);
                lost_epochs::note(metadata, &response.context, (name, id), place.index, belief);
                continue;
            }
        };
        if one.preferred.is_some() {
            // No records: the consumer must go to its preferred replica (ReplicaManager.readFromLog).
            place.preferred_read_replica = one.preferred;
            replica.bounds().report(place);
            continue;
        }
        let consumed = replica.consume(
            &one.fetch,
            one.committed.as_ref(),
            one.read_committed,
            usize::try_from(one.max_bytes.min(left)).ok(),
            none_yet,
            response.context.takes_regions,
        );
        left = left.saturating_sub(i32::try_from(consumed.bytes).unwrap_or(i32::MAX)).max(0);
        read += consumed.bytes;
        none_yet &= consumed.bytes == 0;
        let told_all = consumed.error.is_none() && consumed.diverging.is_none();
        place.aborted = (one.committed.is_some() && told_all).then_some(consumed.aborted);
        if let Some(error) = consumed.error {
            place.error_code = error_for_version(version, error).code();
            place.current_leader = leaders.of(metadata, hints, error, name, id, place.index);
            lost_epochs::note(metadata, &response.context, (name, id), place.index, belief);
        }
        place.diverging = consumed.diverging;
        consumed.bounds.report(place);
        place.records = consumed.records;
        regions.extend((consumed.bytes > 0 && response.context.takes_regions).then_some(consumed.region));
    }
    response.reply.node_endpoints = leaders.endpoints(metadata, response.context.listener());
    if let Some(quota) = &limit.quota {
        let size = read as f64;
        response.context.throttle(api.charge(quota, size));
        if response.context.is_throttled() {
            api.charge(quota, -size);
        }
    }
    if response.context.is_throttled() {
        // The response is empty, and begins no session (`FetchContext.getThrottledResponse`).
        response.reply = FetchReply { session_id: if limit.is_full { 0 } else { session.id }, ..FetchReply::default() };
        return;
    }
    if session.id != 0 {
        api.fetch_sessions.lock().respond(session, &mut response.reply);
    }
    held.set(read);
    (response.held, response.regions) = (Some(held), regions);
}

/// Converts an error for the consumer's version. Before version 6, consumers treat KAFKA_STORAGE_ERROR as fatal, and do
/// not look for another leader.
fn error_for_version(version: i16, error: ResponseError) -> ResponseError {
    match error {
        ResponseError::KafkaStorageError if version < 6 => ResponseError::NotLeaderOrFollower,
        error => error,
    }
}

//! ShareFetch: opens, continues or closes a share session, applies its acknowledgements, and waits for records.

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_core::share::{Acquired, FetchLimit};
use bellwether_core::{QuotaKind, ShareRefusal};
use bellwether_sync::Charge;
use bellwether_trace::TopicPartition;
use bellwether_wire::messages::share_fetch_response::{
    AcquiredRecords, NodeEndpoint, PartitionData, ShareFetchableTopicResponse,
};
use bellwether_wire::messages::{ShareFetchRequest, ShareFetchResponse};
use bellwether_wire::{ResponseError, Uuid};
use bytes::Bytes;

use super::acknowledge::{Acknowledged, CLOSES, OPENS, sender};
use super::{Api, partition, told};
use crate::api::fetch_wait::FetchWait;
use crate::host::{Queue, ShareFetch, Taken, Wanted};
use crate::metadata::Leaders;
use crate::net::{RequestContext, Response};

/// Approximate memory for each partition of a waiting fetch.
const HELD_WAITING: usize = 256;
/// The value of `ShareAcquireMode` with which a fetch never exceeds its number of records (KIP-1206).
const RECORD_LIMIT: i8 = 1;

type Found = BTreeMap<TopicPartition, Result<Taken, ResponseError>>;

pub(super) fn fetch(api: &Arc<Api>, mut context: RequestContext, request: &ShareFetchRequest) -> Response {
    let wait = FetchWait::new(api, &context, request.max_wait_ms, request.min_bytes);
    let entries = || {
        request.topics.iter().flat_map(|t| t.partitions.iter().map(|p| (partition(t.topic_id, p.partition_index), p)))
    };
    let acknowledges = entries().any(|(_, asked)| !asked.acknowledgement_batches.is_empty());
    let (queue, member) = match admit(api, &context, request, acknowledges) {
        Ok(admitted) => admitted,
        // Delay the error, or the member would retry at once.
        Err(error @ ResponseError::ShareSessionLimitReached) => {
            return Response::later(async move {
                wait.end().await;
                context.encode(refusal(error))
            });
        }
        Err(error) => return context.respond(refusal(error)),
    };
    let batches = entries().filter(|_| acknowledges).map(|(tp, asked)| {
        let batches = asked.acknowledgement_batches.iter();
        (tp, batches.map(|batch| (batch.first_offset, batch.last_offset, &batch.acknowledge_types[..])).collect())
    });
    let acknowledged = Acknowledged::apply(api, &context, (&queue, member), request.is_renew_ack, batches);
    let response = ShareFetchResponse::default().with_acquisition_lock_timeout_ms(queue.lock_duration_ms());
    let mut fetch = None;
    if request.share_session_epoch == CLOSES {
        api.shares.close(&queue, member);
    } else {
        let added = Vec::from_iter(entries().map(|(tp, _)| tp));
        let forgotten = request.forgotten_topics_data.iter().filter(|_| request.share_session_epoch != OPENS);
        let forgotten = Vec::from_iter(forgotten.flat_map(|t| t.partitions.iter().map(|p| partition(t.topic_id, *p))));
        let begun =
            ShareFetch::new(&api.shares, (queue, member), (&added, &forgotten), |tp| api.refusal_of(&context, tp));
        fetch = Some(begun).filter(|_| !request.is_renew_ack);
    }
    let held = fetch.as_ref().map_or(0, ShareFetch::partitions) * HELD_WAITING;
    let quota = api.allowance(&context, QuotaKind::Fetch);
    let wanted = wanted(api, request, quota.as_ref().map_or(i32::MAX, |quota| api.burst(quota)));
    let api = api.clone();
    let later = async move {
        let (found, charge) = match fetch {
            Some(fetch) => acquire(&api, fetch, wanted, &wait).await,
            None => (Some(Found::new()), None),
        };
        let outcomes = acknowledged.outcomes().await;
        let Some(found) = found.or_else(|| (!outcomes.is_empty()).then(Found::new)) else {
            return context.encode(refusal(ResponseError::ShareSessionNotFound));
        };
        if let Some((quota, charge)) = quota.zip(charge.as_ref()) {
            // The records are already locked, so send them, and throttle the member afterwards.
            context.throttle(api.charge(&quota, charge.bytes() as f64));
        }
        let (response, records) = respond(&api, &context, response, found, outcomes);
        context.encode_share_fetch(response, &records, charge)
    };
    Response::Later(Box::pin(later), held)
}

fn refusal(error: ResponseError) -> ShareFetchResponse {
    ShareFetchResponse::default().with_error_code(error.code())
}

fn admit<'a>(
    api: &Api,
    context: &RequestContext,
    request: &'a ShareFetchRequest,
    acknowledges: bool,
) -> Result<(Arc<Queue>, &'a str), ResponseError> {
    let (group, member) = sender(api, context, &request.group_id, &request.member_id)?;
    let fetches = [request.max_bytes, request.min_bytes, request.max_records, request.max_wait_ms] != [0; 4];
    let queue = match request.share_session_epoch {
        _ if request.is_renew_ack && fetches => Err(ResponseError::InvalidRequest),
        OPENS if acknowledges => Err(ResponseError::InvalidRequest),
        OPENS => api.shares.open(group, member, context.session.closed()),
        epoch => api.shares.admit(group, member, epoch),
    };
    Ok((queue?, member))
}

fn wanted(api: &Api, request: &ShareFetchRequest, burst: i32) -> Wanted {
    let max_bytes = usize::try_from(request.max_bytes.min(burst)).unwrap_or(0).min(api.runtime.config.fetch_max_bytes);
    let exact = request.share_acquire_mode == RECORD_LIMIT;
    let limit = FetchLimit { records: request.max_records.into(), exact, range: request.batch_size.into() };
    Wanted { limit, min_bytes: usize::try_from(request.min_bytes).unwrap_or(0).min(max_bytes), max_bytes }
}

/// Retries until there is something to return or the wait is over. Returns the result, and the memory charge for
/// its records.
async fn acquire(
    api: &Api,
    mut fetch: ShareFetch,
    wanted: Wanted,
    wait: &FetchWait,
) -> (Option<Found>, Option<Charge>) {
    let mut notifier = None;
    let mut has_waited = false;
    loop {
        let is_last = fetch.partitions() == 0 || has_waited || wait.is_over();
        let mut held = api.response_budget.grant(wanted.max_bytes);
        let min_bytes = if is_last { 0 } else { wanted.min_bytes };
        if fetch.attempt(Wanted { min_bytes, max_bytes: held.bytes(), ..wanted }) || is_last {
            let found = fetch.finish();
            let taken = found.iter().flat_map(Found::values).flatten();
            held.set(taken.flat_map(|taken| &taken.records).map(Bytes::len).sum());
            return (found, Some(held));
        }
        drop(held);
        // Create the notifier only now: a fetch that finds records at once needs none.
        if let Some(notifier) = notifier.replace(fetch.notifier()) {
            has_waited = !wait.notified(&notifier).await;
        }
    }
}

/// The response, and the records of each of its partitions.
fn respond(
    api: &Api,
    context: &RequestContext,
    mut response: ShareFetchResponse,
    found: Found,
    acknowledged: Vec<(TopicPartition, Option<ShareRefusal>)>,
) -> (ShareFetchResponse, Vec<Vec<Bytes>>) {
    let (mut rows, mut leaders) = (BTreeMap::new(), Leaders::default());
    for (tp, found) in found {
        let (row, records): &mut (PartitionData, _) = rows.entry(tp).or_default();
        match found {
            Ok(taken) => {
                let range = |acquired: &Acquired| {
                    let range = AcquiredRecords::default().with_first_offset(acquired.offsets.start);
                    range.with_last_offset(acquired.offsets.end - 1).with_delivery_count(acquired.deliveries)
                };
                (row.acquired_records, *records) = (taken.acquired.iter().map(range).collect(), taken.records);
            }
            Err(error) => {
                row.error_code = error.code();
                if let Some(leader) =
                    leaders.of(&api.metadata, true, error, "", Uuid::from_u128(tp.topic.0), tp.partition)
                {
                    (row.current_leader.leader_id, row.current_leader.leader_epoch) = leader;
                }
            }
        }
    }
    for (tp, refusal) in acknowledged {
        let (row, _) = rows.entry(tp).or_default();
        (row.acknowledge_error_code, row.acknowledge_error_message) = refusal.map(told).unwrap_or_default();
    }
    let mut all = Vec::with_capacity(rows.len());
    for (tp, (row, records)) in rows {
        let (id, row) = (Uuid::from_u128(tp.topic.0), row.with_partition_index(tp.partition));
        match response.responses.last_mut().filter(|topic| topic.topic_id == id) {
            Some(topic) => topic.partitions.push(row),
            None => response
                .responses
                .push(ShareFetchableTopicResponse::default().with_topic_id(id).with_partitions(vec![row])),
        }
        all.push(records);
    }
    for node in leaders.endpoints(&api.metadata, context.listener()) {
        let endpoint = NodeEndpoint::default().with_node_id(node.node_id.into()).with_host(node.host.into());
        response.node_endpoints.push(endpoint.with_port(node.port).with_rack(node.rack.map(Into::into)));
    }
    (response, all)
}

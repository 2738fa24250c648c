//! The five APIs of share coordinators on the wire. They have the same shape: a group, its topics, and their
//! partitions.

use bellwether_core::share::{ShareRequest, ShareResponse, ShareState, ShareWrite, StateRange, batch_of, range_of};
use bellwether_trace::{TopicId, TopicPartition};
use bellwether_wire::coordinator::StateBatch;
use bellwether_wire::messages::*;
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, StrBytes, Uuid};

use super::states::{CallResults, Calls};

/// The start offset, an epoch or a count that is not known.
const UNKNOWN: i32 = -1;

/// Fills a message's list of topics from pairs of a partition and a value. The block fills each partition's row.
macro_rules! nest {
    ($topics:expr, $pairs:expr, |$row:ident, $value:pat_param| $fill:expr) => {
        for chunk in $pairs.chunk_by(|a, b| a.0.topic == b.0.topic) {
            let topic = push_default(&mut $topics);
            for (tp, $value) in chunk {
                topic.topic_id = Uuid::from_u128(tp.topic.0);
                let $row = push_default(&mut topic.partitions);
                $row.partition = tp.partition;
                $fill;
            }
        }
    };
}

/// The reverse of `nest!`: turns a message's list of topics into pairs of a partition and a value.
macro_rules! flat {
    ($topics:expr, |$row:ident| $value:expr) => {
        Vec::from_iter($topics.iter().flat_map(|topic| {
            let id = TopicId(topic.topic_id.as_u128());
            topic.partitions.iter().map(move |$row| (TopicPartition { topic: id, partition: $row.partition }, $value))
        }))
    };
}

/// Fills a list of state batches.
macro_rules! put_ranges {
    ($batches:expr, $ranges:expr) => {
        for StateBatch { first, last, state, deliveries } in $ranges.iter().filter_map(batch_of) {
            let batch = push_default(&mut $batches);
            (batch.first_offset, batch.last_offset) = (first, last);
            (batch.delivery_state, batch.delivery_count) = (state, deliveries);
        }
    };
}

/// The reverse of `put_ranges!`: reads and checks a list of state batches.
macro_rules! ranges {
    ($batches:expr) => {
        checked($batches.iter().map(|b| StateBatch {
            first: b.first_offset,
            last: b.last_offset,
            state: b.delivery_state,
            deliveries: b.delivery_count,
        }))
    };
}

#[expect(clippy::indexing_slicing, reason = "the element has just been pushed")]
fn push_default<T: Default>(list: &mut Vec<T>) -> &mut T {
    let place = list.len();
    list.push(T::default());
    &mut list[place]
}

fn checked(batches: impl Iterator<Item = StateBatch>) -> Result<Vec<StateRange>, ResponseError> {
    batches.map(|batch| range_of(&batch).ok_or(ResponseError::InvalidRequest)).collect()
}

fn known(start: i64) -> Option<i64> {
    (start >= 0).then_some(start)
}

/// The request for calls of one kind, and its version.
pub(super) fn request_for(group: &str, calls: &Calls) -> Option<(i16, RequestKind)> {
    macro_rules! request {
        ($version:expr, $kind:ident, |$row:ident, $pattern:pat_param| $fill:expr) => {{
            let mut request = $kind::default().with_group_id(StrBytes::from(group.to_owned()));
            nest!(request.topics, calls, |$row, call| if let $pattern = call {
                $fill
            });
            Some(($version, request.into()))
        }};
    }
    match calls.first()?.1 {
        ShareRequest::Initialize { .. } => {
            request!(0, InitializeShareGroupStateRequest, |row, ShareRequest::Initialize { state_epoch, start }| {
                (row.state_epoch, row.start_offset) = (*state_epoch, start.unwrap_or(UNKNOWN.into()));
            })
        }
        ShareRequest::Read { .. } => {
            request!(0, ReadShareGroupStateRequest, |row, ShareRequest::Read { leader_epoch }| {
                row.leader_epoch = *leader_epoch;
            })
        }
        ShareRequest::Write(_) => request!(1, WriteShareGroupStateRequest, |row, ShareRequest::Write(write)| {
            (row.leader_epoch, row.state_epoch) = (write.leader_epoch, write.state_epoch);
            (row.start_offset, row.delivery_complete_count) = (write.start, write.finished);
            put_ranges!(row.state_batches, write.ranges);
        }),
        ShareRequest::Delete => request!(0, DeleteShareGroupStateRequest, |row, ShareRequest::Delete| {}),
        ShareRequest::Summary => request!(1, ReadShareGroupStateSummaryRequest, |row, ShareRequest::Summary| {}),
    }
}

/// Requests, or the errors of those that are invalid.
type Checked = Vec<(TopicPartition, Result<ShareRequest, ResponseError>)>;

/// The group and the calls in a request to a share coordinator. As in Kafka, there are none if the group is missing, or
/// if a topic has no partitions.
pub(super) fn calls_in(body: &RequestKind) -> Option<(String, Checked)> {
    macro_rules! calls {
        ($request:ident, |$row:ident| $call:expr) => {{
            let is_empty = $request.group_id.is_empty() || $request.topics.iter().any(|t| t.partitions.is_empty());
            ($request.group_id.to_string(), if is_empty { Vec::new() } else { flat!($request.topics, |$row| $call) })
        }};
    }
    Some(match body {
        RequestKind::InitializeShareGroupState(r) => {
            calls!(r, |row| Ok(ShareRequest::Initialize {
                state_epoch: row.state_epoch,
                start: known(row.start_offset)
            }))
        }
        RequestKind::ReadShareGroupState(r) => {
            calls!(r, |row| Ok(ShareRequest::Read { leader_epoch: row.leader_epoch }))
        }
        RequestKind::WriteShareGroupState(r) => calls!(r, |row| ranges!(row.state_batches).map(|ranges| {
            let (leader_epoch, state_epoch) = (row.leader_epoch, row.state_epoch);
            let (start, finished) = (row.start_offset, row.delivery_complete_count);
            ShareRequest::Write(ShareWrite { leader_epoch, state_epoch, start, finished, ranges })
        })),
        RequestKind::DeleteShareGroupState(r) => calls!(r, |row| Ok(ShareRequest::Delete)),
        RequestKind::ReadShareGroupStateSummary(r) => calls!(r, |row| Ok(ShareRequest::Summary)),
        _ => return None,
    })
}

/// The response of one of the five APIs.
pub(super) fn response_for(api: ApiKey, results: &CallResults) -> ResponseKind {
    macro_rules! response {
        ($kind:ident, |$row:ident, $state:pat_param| $fill:expr) => {{
            let mut response = $kind::default();
            nest!(response.results, results, |$row, reply| match reply {
                Ok($state) => $fill,
                Err(error) => ($row.error_code, $row.error_message) = (error.code(), Some(error.to_string().into())),
            });
            response.into()
        }};
    }
    let start = |state: &Option<ShareState>| state.as_ref().and_then(|state| state.start).unwrap_or(UNKNOWN.into());
    match api {
        ApiKey::InitializeShareGroupState => response!(InitializeShareGroupStateResponse, |row, _| {}),
        ApiKey::WriteShareGroupState => response!(WriteShareGroupStateResponse, |row, _| {}),
        ApiKey::DeleteShareGroupState => response!(DeleteShareGroupStateResponse, |row, _| {}),
        ApiKey::ReadShareGroupState => response!(ReadShareGroupStateResponse, |row, state| {
            row.start_offset = start(state);
            if let Some(state) = state {
                row.state_epoch = state.state_epoch;
                put_ranges!(row.state_batches, state.ranges);
            }
        }),
        _ => response!(ReadShareGroupStateSummaryResponse, |row, state| {
            row.start_offset = start(state);
            if let Some(state) = state {
                (row.state_epoch, row.leader_epoch) = (state.state_epoch, state.leader_epoch.max(0));
                row.delivery_complete_count = state.finished;
            }
        }),
    }
}

/// The result for each partition in a share coordinator's response.
pub(super) fn results_in(response: ResponseKind) -> CallResults {
    let outcome = |code, state: ShareResponse| ResponseError::try_from_code(code).map_or(state, Err);
    match response {
        ResponseKind::InitializeShareGroupState(r) => flat!(r.results, |row| outcome(row.error_code, Ok(None))),
        ResponseKind::WriteShareGroupState(r) => flat!(r.results, |row| outcome(row.error_code, Ok(None))),
        ResponseKind::DeleteShareGroupState(r) => flat!(r.results, |row| outcome(row.error_code, Ok(None))),
        ResponseKind::ReadShareGroupState(r) => flat!(r.results, |row| {
            let (state_epoch, start) = (row.state_epoch, known(row.start_offset));
            let state =
                |ranges| Some(ShareState { leader_epoch: UNKNOWN, state_epoch, start, finished: UNKNOWN, ranges });
            outcome(row.error_code, ranges!(row.state_batches).map(state))
        }),
        ResponseKind::ReadShareGroupStateSummary(r) => flat!(r.results, |row| {
            let (leader_epoch, state_epoch) = (row.leader_epoch, row.state_epoch);
            let (start, finished) = (known(row.start_offset), row.delivery_complete_count);
            outcome(
                row.error_code,
                Ok(Some(ShareState { leader_epoch, state_epoch, start, finished, ranges: Vec::new() })),
            )
        }),
        _ => Vec::new(),
    }
}

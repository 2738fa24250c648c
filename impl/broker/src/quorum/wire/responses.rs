//! The quorum's responses. Most of them name the leader that the responder knows, and its address.

use std::ops::Range;

use bellwether_core::{
    Endpoint, Leadership, QuorumReply, QuorumRequest, QuorumResponse, VoterChange, VoterChangeError,
};
use bellwether_trace::LogEnd;
use bellwether_wire::messages::{
    AddRaftVoterResponse, BeginQuorumEpochResponse, BrokerId, EndQuorumEpochResponse, FetchResponse,
    FetchSnapshotResponse, RemoveRaftVoterResponse, UpdateRaftVoterResponse, VoteResponse, begin_quorum_epoch_response,
    end_quorum_epoch_response, fetch_response, fetch_snapshot_response, vote_response,
};
use bellwether_wire::{RequestKind, ResponseError, ResponseKind};

use super::{TOPIC_ID, only, topic_name};

/// The leader's address as a list of a module's `NodeEndpoint`, if the version has that field.
macro_rules! node_endpoints {
    ($module:ident, $known:expr, $has_field:expr) => {{
        let node = $module::NodeEndpoint::default().with_node_id(leader_id($known));
        let at = $known.endpoint.clone().filter(|_| $has_field);
        at.map(|at| node.with_host(at.host.into()).with_port(at.port.into())).into_iter().collect()
    }};
}

/// A response about an election. The three APIs have the same fields.
macro_rules! election {
    ($body:ident, $module:ident, $version:expr, $response:expr $(, $field:ident = $value:expr)?) => {{
        let (mut partition, known) = ($module::PartitionData::default(), &$response.known);
        (partition.error_code, partition.leader_id, partition.leader_epoch) = (code($response), leader_id(known), known.epoch);
        $(partition.$field = $value;)?
        let topic = $module::TopicData::default().with_topic_name(topic_name()).with_partitions(vec![partition]);
        let body = $body::default().with_topics(vec![topic]);
        body.with_node_endpoints(node_endpoints!($module, known, $version >= 1)).into()
    }};
}

fn code(response: &QuorumResponse) -> i16 {
    response.answer.as_ref().err().map_or(0, ResponseError::code)
}

fn leader_id(known: &Leadership) -> BrokerId {
    known.leader.unwrap_or(-1).into()
}

/// The response to Vote, BeginQuorumEpoch, EndQuorumEpoch or FetchSnapshot.
pub(crate) fn encode_response(
    version: i16,
    request: &QuorumRequest,
    response: &QuorumResponse,
) -> Option<ResponseKind> {
    Some(match request {
        QuorumRequest::Vote(_) => {
            let granted = response.answer == Ok(QuorumReply::Vote(true));
            election!(VoteResponse, vote_response, version, response, vote_granted = granted)
        }
        QuorumRequest::Begin(..) => election!(BeginQuorumEpochResponse, begin_quorum_epoch_response, version, response),
        QuorumRequest::End(..) => election!(EndQuorumEpochResponse, end_quorum_epoch_response, version, response),
        QuorumRequest::FetchSnapshot(fetch) => {
            use fetch_snapshot_response::{PartitionSnapshot, TopicSnapshot};
            let (mut part, known) = (PartitionSnapshot::default().with_error_code(code(response)), &response.known);
            (part.current_leader.leader_id, part.current_leader.leader_epoch) = (leader_id(known), known.epoch);
            if let Ok(QuorumReply::Chunk { size, bytes }) = &response.answer {
                LogEnd { epoch: part.snapshot_id.epoch, offset: part.snapshot_id.end_offset } = fetch.snapshot;
                (part.size, part.position, part.unaligned_records) = (*size, fetch.position, bytes.clone());
            }
            let topic = TopicSnapshot::default().with_name(topic_name()).with_partitions(vec![part]);
            let body = FetchSnapshotResponse::default().with_topics(vec![topic]);
            body.with_node_endpoints(node_endpoints!(fetch_snapshot_response, known, version >= 1)).into()
        }
        QuorumRequest::Fetch(_) | QuorumRequest::Change(..) => return None,
    })
}

/// The response to a fetch.
pub(crate) fn encode_fetched(version: i16, response: QuorumResponse, committed: Range<i64>) -> ResponseKind {
    use fetch_response::{FetchableTopicResponse, PartitionData};
    let (mut part, known) = (PartitionData::default().with_error_code(code(&response)), &response.known);
    (part.current_leader.leader_id, part.current_leader.leader_epoch) = (leader_id(known), known.epoch);
    part.log_start_offset = committed.start;
    part.high_watermark = if response.answer.is_ok() { committed.end } else { -1 };
    match response.answer {
        Ok(QuorumReply::Records { records, high_watermark }) => {
            (part.records, part.high_watermark) = (Some(records), high_watermark);
        }
        Ok(QuorumReply::Diverging(end)) => {
            (part.diverging_epoch.epoch, part.diverging_epoch.end_offset) = (end.epoch, end.offset);
        }
        Ok(QuorumReply::Snapshot(end)) => {
            (part.snapshot_id.epoch, part.snapshot_id.end_offset) = (end.epoch, end.offset)
        }
        _ => {}
    }
    let topic = FetchableTopicResponse::default().with_topic_id(TOPIC_ID).with_partitions(vec![part]);
    let body = FetchResponse::default().with_responses(vec![topic]);
    body.with_node_endpoints(node_endpoints!(fetch_response, known, version >= 17)).into()
}

/// The response to a change of the voters.
pub(crate) fn encode_change(
    change: &VoterChange,
    known: &Leadership,
    outcome: Result<(), VoterChangeError>,
) -> ResponseKind {
    let (code, message) = outcome.err().map_or((0, None), |(error, message)| (error.code(), Some(message.into())));
    match change {
        VoterChange::Add(..) => {
            AddRaftVoterResponse::default().with_error_code(code).with_error_message(message).into()
        }
        VoterChange::Remove(_) => {
            RemoveRaftVoterResponse::default().with_error_code(code).with_error_message(message).into()
        }
        VoterChange::Update(..) => {
            let mut body = UpdateRaftVoterResponse::default().with_error_code(code);
            let leader = &mut body.current_leader;
            (leader.leader_id, leader.leader_epoch) = (leader_id(known), known.epoch);
            if let Some(at) = &known.endpoint {
                (leader.host, leader.port) = (at.host.clone().into(), at.port.into());
            }
            body.into()
        }
    }
}

/// An error for a whole request about the metadata log's partition.
pub(crate) fn encode_refusal(body: &RequestKind, error: ResponseError) -> Option<ResponseKind> {
    let code = error.code();
    Some(match body {
        RequestKind::Vote(_) => VoteResponse::default().with_error_code(code).into(),
        RequestKind::BeginQuorumEpoch(_) => BeginQuorumEpochResponse::default().with_error_code(code).into(),
        RequestKind::EndQuorumEpoch(_) => EndQuorumEpochResponse::default().with_error_code(code).into(),
        RequestKind::Fetch(_) => FetchResponse::default().with_error_code(code).into(),
        RequestKind::FetchSnapshot(_) => FetchSnapshotResponse::default().with_error_code(code).into(),
        _ => return None,
    })
}

/// Reads a response's only partition, bound to `$p`. `$leader` is the struct that names the leader, and `$answer` is
/// the result if there is no error.
macro_rules! decoded {
    ($body:expr, $topics:ident, |$p:ident| $leader:expr, $answer:expr) => {{
        let $p =
            only(&$body.$topics).and_then(|topic| only(&topic.partitions)).ok_or_else(|| refusal($body.error_code))?;
        let node = $body.node_endpoints.iter().find(|node| node.node_id == $leader.leader_id);
        let endpoint = node.and_then(|node| endpoint(&node.host, node.port));
        let leader = Some($leader.leader_id.0).filter(|id| *id >= 0);
        (Leadership { epoch: $leader.leader_epoch, leader, endpoint }, $p.error_code, $answer)
    }};
}

/// Reads a response. An error for the whole request, such as that of another cluster, is returned as text.
pub(crate) fn decode_response(body: ResponseKind) -> Result<QuorumResponse, String> {
    let nothing = Leadership { epoch: -1, leader: None, endpoint: None };
    let (known, code, answer) = match body {
        ResponseKind::Vote(r) => decoded!(r, topics, |p| p, QuorumReply::Vote(p.vote_granted)),
        ResponseKind::BeginQuorumEpoch(r) => decoded!(r, topics, |p| p, QuorumReply::Done),
        ResponseKind::EndQuorumEpoch(r) => decoded!(r, topics, |p| p, QuorumReply::Done),
        ResponseKind::Fetch(r) => decoded!(r, responses, |p| p.current_leader, fetched(p)),
        ResponseKind::FetchSnapshot(r) => {
            decoded!(
                r,
                topics,
                |p| p.current_leader,
                QuorumReply::Chunk { size: p.size, bytes: p.unaligned_records.clone() }
            )
        }
        ResponseKind::AddRaftVoter(r) => (nothing, r.error_code, QuorumReply::Done),
        ResponseKind::RemoveRaftVoter(r) => (nothing, r.error_code, QuorumReply::Done),
        ResponseKind::UpdateRaftVoter(r) => (nothing, r.error_code, QuorumReply::Done),
        other => return Err(format!("unexpected {:?} response", other.api_key())),
    };
    Ok(QuorumResponse { known, answer: ResponseError::try_from_code(code).map_or(Ok(answer), Err) })
}

fn refusal(code: i16) -> String {
    match ResponseError::try_from_code(code) {
        Some(ResponseError::InconsistentClusterId) => "the controller belongs to another cluster".to_owned(),
        Some(error) => error.to_string(),
        None => "a response without the metadata log's partition".to_owned(),
    }
}

fn endpoint(host: &str, port: impl TryInto<u16>) -> Option<Endpoint> {
    Some(Endpoint::new(host.to_owned(), port.try_into().ok()?))
}

fn fetched(partition: &fetch_response::PartitionData) -> QuorumReply {
    let (diverging, snapshot) = (&partition.diverging_epoch, &partition.snapshot_id);
    if diverging.epoch >= 0 {
        QuorumReply::Diverging(LogEnd { epoch: diverging.epoch, offset: diverging.end_offset })
    } else if snapshot.epoch >= 0 {
        QuorumReply::Snapshot(LogEnd { epoch: snapshot.epoch, offset: snapshot.end_offset })
    } else {
        let records = partition.records.clone().unwrap_or_default();
        QuorumReply::Records { records, high_watermark: partition.high_watermark }
    }
}

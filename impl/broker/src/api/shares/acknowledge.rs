//! ShareAcknowledge, and the acknowledgements that come with a ShareFetch.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use bellwether_core::share::Acknowledgement;
use bellwether_core::{ResourceKind, ShareRefusal};
use bellwether_trace::TopicPartition;
use bellwether_wire::messages::share_acknowledge_response::{
    NodeEndpoint, PartitionData, ShareAcknowledgeTopicResponse,
};
use bellwether_wire::messages::{GroupId, ShareAcknowledgeRequest, ShareAcknowledgeResponse};
use bellwether_wire::{ResponseError, StrBytes, Uuid};

use super::{Api, bare, check_member_id, partition, told};
use crate::host::{Queue, Reply};
use crate::metadata::Leaders;
use crate::net::{RequestContext, Response};

/// The share session epochs of the first and of the last request.
pub(super) const OPENS: i32 = 0;
pub(super) const CLOSES: i32 = -1;

/// The first offset, the last one, and either one type for all of them or one for each.
pub(super) type Batch<'a> = (i64, i64, &'a [i8]);

/// The acknowledgements of a request, which have been applied.
pub(super) struct Acknowledged(Vec<(TopicPartition, Applied)>);

/// The leader's reply, or the error that kept the acknowledgements from reaching it.
type Applied = Result<Reply<Result<(), ResponseError>>, ResponseError>;

impl Acknowledged {
    /// Applies a request's acknowledgements. If a partition is named twice, the last entry counts.
    pub(super) fn apply<'a>(
        api: &Api,
        context: &RequestContext,
        (queue, member): (&Arc<Queue>, &str),
        renews: bool,
        entries: impl Iterator<Item = (TopicPartition, Vec<Batch<'a>>)>,
    ) -> Acknowledged {
        let mut partitions = BTreeMap::new();
        partitions.extend(entries);
        let apply = |tp, batches: &[Batch<'_>]| match (api.refusal_of(context, tp), ranges(batches, renews)) {
            (Some(error @ ResponseError::UnknownTopicId), _) | (Some(error), Some(_)) => Err(error),
            (_, None) => Err(ResponseError::InvalidRequest),
            (None, Some(ranges)) if ranges.is_empty() => Ok(Reply::Now(Ok(()))),
            (None, Some(ranges)) => Ok(api.shares.acknowledge(queue, member, tp, &ranges)),
        };
        let mut applied = Vec::from_iter(partitions.into_iter().map(|(tp, batches)| (tp, apply(tp, &batches))));
        // As in Kafka, the response lists partitions without acknowledgements only if another partition has some.
        if applied.iter().all(|(_, applied)| matches!(applied, Err(_) | Ok(Reply::Now(Ok(()))))) {
            applied.retain(|(_, applied)| applied.is_err());
        }
        Acknowledged(applied)
    }

    /// Waits until each partition's acknowledgements are stored, or have failed.
    pub(super) async fn outcomes(self) -> Vec<(TopicPartition, Option<ShareRefusal>)> {
        let mut outcomes = Vec::with_capacity(self.0.len());
        for (tp, reply) in self.0 {
            let refusal = match reply {
                Ok(reply) => reply.get().await.unwrap_or(Err(ResponseError::NotLeaderOrFollower)).err().map(explain),
                Err(error) => Some(bare(error)),
            };
            outcomes.push((tp, refusal));
        }
        outcomes
    }
}

fn explain(error: ResponseError) -> ShareRefusal {
    let why = match error {
        ResponseError::InvalidRecordState => "The member does not hold all of these records, or may not renew them.",
        ResponseError::InvalidRequest => "Some of these records have not been delivered.",
        ResponseError::UnknownTopicOrPartition => "The broker has no state of this group for the partition.",
        _ => "The acknowledgements could not be stored.",
    };
    (error, why.to_owned())
}

/// The runs of equal acknowledgements. `None` if the batches are invalid (`KafkaApis.validateAcknowledgementBatches`).
fn ranges(batches: &[Batch<'_>], renews: bool) -> Option<Vec<(Range<i64>, Acknowledgement)>> {
    use Acknowledgement::*;
    let kind = |number: i8| [Gap, Accept, Release, Reject, Renew].get(usize::try_from(number).ok()?).copied();
    let kind = |number| kind(number).filter(|kind| *kind != Renew || renews);
    let mut ranges: Vec<(Range<i64>, _)> = Vec::new();
    for &(first, last, types) in batches {
        let end = last.checked_add(1).filter(|end| first < *end)?;
        ranges.last().is_none_or(|(before, _)| before.end <= first).then_some(())?;
        if let [only] = types {
            ranges.push((first..end, kind(*only)?));
            continue;
        }
        (end.checked_sub(first)? == types.len() as i64).then_some(())?;
        let mut next = first;
        for run in types.chunk_by(PartialEq::eq) {
            ranges.push((next..next + run.len() as i64, kind(*run.first()?)?));
            next += run.len() as i64;
        }
    }
    Some(ranges)
}

/// The group and the member of a request to a partition's leader, if they are valid and authorized.
pub(super) fn sender<'a>(
    api: &Api,
    context: &RequestContext,
    group: &'a Option<GroupId>,
    member: &'a Option<StrBytes>,
) -> Result<(&'a str, &'a str), ResponseError> {
    api.check_share_groups()?;
    let group = group.as_ref().ok_or(ResponseError::InvalidRequest)?;
    if !context.access.permits(ResourceKind::Group, group) {
        return Err(ResponseError::GroupAuthorizationFailed);
    }
    let member = member.as_deref().unwrap_or_default();
    check_member_id(member).map(|()| (group.as_str(), member))
}

/// ShareAcknowledge.
pub(super) fn acknowledge(api: &Arc<Api>, context: RequestContext, request: &ShareAcknowledgeRequest) -> Response {
    let admitted =
        sender(api, &context, &request.group_id, &request.member_id).and_then(|(group, member)| {
            match request.share_session_epoch {
                OPENS => Err(ResponseError::InvalidShareSessionEpoch),
                epoch => Ok((api.shares.admit(group, member, epoch)?, member)),
            }
        });
    let (queue, member) = match admitted {
        Ok(admitted) => admitted,
        Err(error) => return context.respond(ShareAcknowledgeResponse::default().with_error_code(error.code())),
    };
    let entries = request.topics.iter().flat_map(|topic| {
        topic.partitions.iter().map(|asked| {
            let batches = asked.acknowledgement_batches.iter();
            let batches = batches.map(|batch| (batch.first_offset, batch.last_offset, &batch.acknowledge_types[..]));
            (partition(topic.topic_id, asked.partition_index), batches.collect())
        })
    });
    let acknowledged = Acknowledged::apply(api, &context, (&queue, member), request.is_renew_ack, entries);
    if request.share_session_epoch == CLOSES {
        api.shares.close(&queue, member);
    }
    let mut response = ShareAcknowledgeResponse::default().with_acquisition_lock_timeout_ms(queue.lock_duration_ms());
    let api = api.clone();
    Response::later(async move {
        let mut leaders = Leaders::default();
        for (tp, refusal) in acknowledged.outcomes().await {
            let (id, mut row) =
                (Uuid::from_u128(tp.topic.0), PartitionData::default().with_partition_index(tp.partition));
            if let Some(refusal) = refusal {
                if let Some(leader) = leaders.of(&api.metadata, true, refusal.0, "", id, tp.partition) {
                    (row.current_leader.leader_id, row.current_leader.leader_epoch) = leader;
                }
                (row.error_code, row.error_message) = told(refusal);
            }
            match response.responses.last_mut().filter(|topic| topic.topic_id == id) {
                Some(topic) => topic.partitions.push(row),
                None => response
                    .responses
                    .push(ShareAcknowledgeTopicResponse::default().with_topic_id(id).with_partitions(vec![row])),
            }
        }
        for node in leaders.endpoints(&api.metadata, context.listener()) {
            let endpoint = NodeEndpoint::default().with_node_id(node.node_id.into()).with_host(node.host.into());
            response.node_endpoints.push(endpoint.with_port(node.port).with_rack(node.rack.map(Into::into)));
        }
        context.encode(response)
    })
}

#[cfg(test)]
mod tests {
    use Acknowledgement::*;

    use super::*;

    #[test]
    fn a_type_for_each_offset_becomes_runs() {
        let batches: [Batch<'_>; 2] = [(3, 7, &[1, 1, 0, 2, 2]), (8, i64::MAX - 1, &[3])];
        assert_eq!(
            ranges(&batches, false).unwrap(),
            [(3..5, Accept), (5..6, Gap), (6..8, Release), (8..i64::MAX, Reject)]
        );
    }

    #[test]
    fn invalid_batches_are_refused() {
        let wrong: [&[Batch<'_>]; 9] = [
            &[(1, 0, &[1])],
            &[(0, 1, &[])],
            &[(0, 2, &[1, 1])],
            &[(0, 0, &[5])],
            &[(0, 0, &[-1])],
            &[(0, 0, &[4])],
            &[(0, 1, &[1]), (1, 2, &[1])],
            &[(0, i64::MAX, &[1])],
            &[(i64::MIN, 5, &[1, 1])],
        ];
        wrong.iter().for_each(|batches| assert_eq!(ranges(batches, false), None, "{batches:?}"));
    }
}

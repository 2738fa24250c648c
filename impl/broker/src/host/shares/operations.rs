//! Requests to a share group's coordinator, and the calls to the share coordinators that they lead to.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bellwether_core::share::ShareRequest;
use bellwether_core::{
    Caller, GroupCoordinator, GroupResponse, PendingOperation, ShareGroupReply, ShareGroupRequest, ShareRefusal,
};
use bellwether_trace::{TopicId, TopicPartition};
use bellwether_wire::coordinator::Assignment;
use bellwether_wire::messages::share_group_describe_response::DescribedGroup;
use bellwether_wire::messages::{ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse};
use bellwether_wire::{ResponseError, Uuid};
use tokio::sync::oneshot;

use super::Shares;
use super::states::CallResults;
use crate::host::{Led, Shard};

/// The outcome for each partition, or the error of the whole request.
type Outcome = Result<CallResults, ShareRefusal>;

/// A share group at its coordinator. A pending operation reports back to the coordinator that began it, never to a
/// successor.
#[derive(Clone)]
struct Group {
    coordinator: Arc<Shard<GroupCoordinator, Led>>,
    id: String,
    caller: Caller,
}

fn bare(error: ResponseError) -> ShareRefusal {
    (error, String::new())
}

impl Group {
    /// Passes the request to the coordinator immediately. The response is valid only once the returned future succeeds.
    fn ask(
        &self,
        request: ShareGroupRequest,
    ) -> Result<(ShareGroupReply, impl Future<Output = Result<(), ShareRefusal>> + use<>), ShareRefusal> {
        let mut response = Err(bare(ResponseError::NotCoordinator));
        let reply = self.coordinator.ask_with(None, request, |machine, at, token, request, fx| {
            response = machine.share_request(at, token, &self.caller, (&self.id, request), fx);
        });
        let (response, reply) = (response?, reply.map_err(|_| bare(ResponseError::NotCoordinator))?);
        Ok((response, async {
            match reply.get().await {
                Some(GroupResponse::Heartbeat(r)) => {
                    ResponseError::try_from_code(r.error_code).map_or(Ok(()), |e| Err(bare(e)))
                }
                _ => Err(bare(ResponseError::NotCoordinator)),
            }
        }))
    }

    async fn report(&self, request: ShareGroupRequest) -> Result<(), ShareRefusal> {
        self.ask(request)?.1.await
    }
}

fn partitions_of(operation: &PendingOperation) -> impl Iterator<Item = TopicPartition> {
    operation.partitions.iter().flat_map(|(topic, partitions)| {
        partitions.iter().map(|partition| TopicPartition { topic: TopicId(topic.as_u128()), partition: *partition })
    })
}

fn assignment_of(partitions: impl Iterator<Item = TopicPartition>) -> Assignment {
    let mut assignment = Assignment::new();
    partitions.for_each(|tp| _ = assignment.entry(Uuid::from_u128(tp.topic.0)).or_default().insert(tp.partition));
    assignment
}

impl Shares {
    fn group(&self, id: &str, caller: &Caller) -> Result<Group, ShareRefusal> {
        let coordinator = self.groups.host.shard_for(id).ok_or(bare(ResponseError::NotCoordinator))?;
        Ok(Group { coordinator, id: id.to_owned(), caller: caller.clone() })
    }

    fn look<T>(
        &self,
        id: &str,
        look: impl FnOnce(&GroupCoordinator) -> Result<T, ShareRefusal>,
    ) -> Result<T, ShareRefusal> {
        let coordinator = self.groups.host.shard_for(id).ok_or(bare(ResponseError::NotCoordinator))?;
        coordinator.look(|machine| look(machine.ok_or(bare(ResponseError::NotCoordinator))?))
    }

    /// Whether a coordinator on this broker has a share group of this name.
    pub(crate) fn has_group(&self, id: &str) -> bool {
        self.look(id, |machine| Ok(machine.is_share_group(id))) == Ok(true)
    }

    /// ShareGroupDescribe.
    pub(crate) fn describe(&self, id: &str) -> Result<DescribedGroup, ShareRefusal> {
        self.look(id, |machine| machine.describe_share_group(&*self.metadata.image.read(), id))
    }

    /// The partitions for which a group has a state.
    pub(crate) fn partitions(&self, id: &str) -> Result<Assignment, ShareRefusal> {
        self.look(id, |machine| machine.share_partitions(id).map_err(bare))
    }

    /// ShareGroupHeartbeat. The member does not wait for the initialisation of its partitions.
    pub(crate) fn heartbeat(
        self: &Arc<Self>,
        caller: &Caller,
        request: ShareGroupHeartbeatRequest,
    ) -> impl Future<Output = Result<ShareGroupHeartbeatResponse, ShareRefusal>> + use<> {
        let asked = self.group(&request.group_id, caller).and_then(|group| {
            let (ShareGroupReply { heartbeat, operation }, committed) =
                group.ask(ShareGroupRequest::Heartbeat(request))?;
            let (sender, receiver) = oneshot::channel();
            let Some(operation) = operation else { return Ok((heartbeat, Some(committed), receiver)) };
            let shares = self.clone();
            self.metadata.runtime.spawn(async move {
                let committed = committed.await;
                let _ = sender.send(committed.clone());
                let _ = shares.initialize(&group, committed, &operation, &BTreeMap::new()).await;
            });
            Ok((heartbeat, None, receiver))
        });
        async move {
            match asked? {
                (heartbeat, Some(committed), _) => committed.await.map(|()| heartbeat),
                (heartbeat, None, receiver) => {
                    receiver.await.unwrap_or(Err(bare(ResponseError::NotCoordinator))).map(|()| heartbeat)
                }
            }
        }
    }

    /// AlterShareGroupOffsets.
    pub(crate) async fn reset(
        self: &Arc<Self>,
        id: &str,
        caller: &Caller,
        starts: BTreeMap<TopicPartition, i64>,
    ) -> Outcome {
        let (shares, group) = (self.clone(), self.group(id, caller)?);
        let (response, committed) = group.ask(ShareGroupRequest::Reset(assignment_of(starts.keys().copied())))?;
        let Some(operation) = response.operation else { return Ok(Vec::new()) };
        self.run_to_completion(async move { shares.initialize(&group, committed.await, &operation, &starts).await })
            .await
    }

    /// DeleteShareGroupOffsets for these topics, or DeleteGroups if `topics` is `None`.
    pub(crate) async fn delete(self: &Arc<Self>, id: &str, caller: &Caller, topics: Option<BTreeSet<Uuid>>) -> Outcome {
        let (shares, group, is_whole) = (self.clone(), self.group(id, caller)?, topics.is_none());
        let (response, committed) = group.ask(ShareGroupRequest::Forget(topics))?;
        let Some(operation) = response.operation else { return Ok(Vec::new()) };
        let work = async move {
            let committed = committed.await;
            let calls = partitions_of(&operation).filter(|_| committed.is_ok()).map(|tp| (tp, ShareRequest::Delete));
            let results = shares.call_all(&group.id, calls.collect()).await;
            let failed = assignment_of(results.iter().filter(|(_, response)| response.is_err()).map(|(tp, _)| *tp));
            let done =
                operation.partitions.into_keys().filter(|topic| committed.is_ok() && !failed.contains_key(topic));
            let report = match is_whole && committed.is_ok() && failed.is_empty() {
                true => ShareGroupRequest::Delete(operation.token),
                false => ShareGroupRequest::Forgotten(operation.token, done.collect()),
            };
            let reported = group.report(report).await;
            committed.and(reported).map(|()| results)
        };
        self.run_to_completion(work).await
    }

    /// Initialises the operation's partitions at the share coordinators if its records are `committed`, and reports the
    /// result to the group coordinator.
    async fn initialize(
        &self,
        group: &Group,
        committed: Result<(), ShareRefusal>,
        operation: &PendingOperation,
        starts: &BTreeMap<TopicPartition, i64>,
    ) -> Outcome {
        let start = |tp: TopicPartition| match operation.added.contains(&(Uuid::from_u128(tp.topic.0), tp.partition)) {
            true => Some(0),
            false => starts.get(&tp).copied().filter(|start| *start >= 0),
        };
        let call = |tp| (tp, ShareRequest::Initialize { state_epoch: operation.state_epoch, start: start(tp) });
        let results =
            self.call_all(&group.id, partitions_of(operation).filter(|_| committed.is_ok()).map(call).collect()).await;
        // Members only need some state to exist. A state with a later epoch is left over from a deleted group of the
        // same name.
        let done =
            results.iter().filter(|(_, response)| matches!(response, Ok(_) | Err(ResponseError::FencedStateEpoch)));
        let report = ShareGroupRequest::Initialized(operation.token, assignment_of(done.map(|(tp, _)| *tp)));
        let reported = group.report(report).await;
        committed.and(reported).map(|()| results)
    }

    /// Runs an operation to completion, even if its client disconnects.
    async fn run_to_completion(&self, operation: impl Future<Output = Outcome> + Send + 'static) -> Outcome {
        let (sender, receiver) = oneshot::channel();
        self.metadata.runtime.spawn(async move { drop(sender.send(operation.await)) });
        receiver.await.unwrap_or(Err(bare(ResponseError::NotCoordinator)))
    }
}

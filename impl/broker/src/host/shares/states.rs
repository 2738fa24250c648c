//! Calls to the share coordinators, wherever they run.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_core::MetadataImage;
use bellwether_core::share::{ShareRequest, ShareResponse};
use bellwether_env::time;
use bellwether_trace::{NodeId, TopicPartition};
use bellwether_wire::coordinator::ShareKey;
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, Uuid};

use super::{Shares, messages};
use crate::host::{CoordinatorTopic, Reply};

/// The first pause before a call is repeated, and the longest.
const PAUSES: (Duration, Duration) = (Duration::from_millis(5), Duration::from_millis(500));

/// Requests of one kind, about partitions of one group.
pub(super) type Calls = Vec<(TopicPartition, ShareRequest)>;
pub(super) type CallResults = Vec<(TopicPartition, ShareResponse)>;

/// The key by which a share partition's coordinator is found (`SharePartitionKey.asCoordinatorKey`).
fn key_of(group: &str, tp: TopicPartition) -> String {
    format!("{group}:{tp}")
}

impl Shares {
    /// Responds to the request of another broker, if it is for a share coordinator.
    pub(crate) fn serve(&self, body: &RequestKind) -> Option<impl Future<Output = ResponseKind> + Send + use<>> {
        let (api, (group, calls)) = (body.api_key(), messages::calls_in(body)?);
        let replies = self.ask_here(&group, calls);
        Some(async move { messages::response_for(api, &collect(replies).await) })
    }

    /// The stored states of these partitions, without their records.
    pub(crate) async fn summaries(&self, group: &str, partitions: impl Iterator<Item = TopicPartition>) -> CallResults {
        self.call_all(group, partitions.map(|tp| (tp, ShareRequest::Summary)).collect()).await
    }

    pub(super) async fn call(&self, group: &str, tp: TopicPartition, request: ShareRequest) -> ShareResponse {
        let reply = self.call_all(group, vec![(tp, request)]).await.pop();
        reply.map_or(Err(ResponseError::CoordinatorNotAvailable), |(_, response)| response)
    }

    /// Retries each call while its coordinator is moving, for at most two write timeouts. A call that fails may still
    /// take effect.
    pub(super) async fn call_all(&self, group: &str, mut calls: Calls) -> CallResults {
        let deadline = time::now() + 2 * self.metadata.runtime.config.duration("share.coordinator.write.timeout.ms");
        let (mut results, mut pause) = (BTreeMap::new(), PAUSES.0);
        let attempts = async {
            loop {
                results.extend(self.attempt(group, &calls).await);
                calls.retain(|(tp, _)| results.get(tp).is_none_or(|response| self.is_worth_repeating(*tp, response)));
                if calls.is_empty() {
                    break;
                }
                time::sleep(pause).await;
                pause = PAUSES.1.min(2 * pause);
            }
        };
        let _ = time::timeout_at(deadline, attempts).await;
        results.extend(calls.into_iter().map(|(tp, _)| (tp, Err(ResponseError::CoordinatorNotAvailable))));
        results.into_iter().collect()
    }

    fn is_worth_repeating(&self, tp: TopicPartition, response: &ShareResponse) -> bool {
        use ResponseError::*;
        match response {
            Err(NotCoordinator | CoordinatorLoadInProgress | CoordinatorNotAvailable) => true,
            // The coordinator's metadata is behind ours.
            Err(UnknownTopicOrPartition) => {
                self.metadata.image.read().topic(tp.topic).is_some_and(|t| t.partitions.contains_key(&tp.partition))
            }
            _ => false,
        }
    }

    /// Sends each call once. The result leaves out the calls that have no coordinator or get no response.
    async fn attempt(&self, group: &str, calls: &Calls) -> CallResults {
        let topic = CoordinatorTopic::Shares;
        if !calls.is_empty() && self.metadata.topic_id(topic.name()).is_none() {
            topic.create(&self.metadata).await;
        }
        let mut routes: BTreeMap<NodeId, Calls> = BTreeMap::new();
        for call in calls {
            if let Some(node) = topic.leader_for(&self.metadata.image.read(), &key_of(group, call.0)) {
                routes.entry(node).or_default().push(call.clone());
            }
        }
        let here = routes.remove(&self.metadata.runtime.node()).into_iter().flatten();
        let replies = self.ask_here(group, here.map(|(tp, request)| (tp, Ok(request))));
        let mut results = Vec::new();
        for (node, calls) in routes {
            let Some((version, request)) = messages::request_for(group, &calls) else { continue };
            let replaced = |image: &MetadataImage| {
                calls.iter().all(|(tp, _)| topic.leader_for(image, &key_of(group, *tp)) != Some(node))
            };
            let response = self.links.call(&self.metadata, node, version, request, replaced).await;
            results.extend(response.into_iter().flat_map(messages::results_in));
        }
        results.extend(collect(replies).await);
        results
    }

    fn ask_here(
        &self,
        group: &str,
        calls: impl IntoIterator<Item = (TopicPartition, Result<ShareRequest, ResponseError>)>,
    ) -> Vec<(TopicPartition, Reply<ShareResponse>)> {
        let ask = |tp: TopicPartition, request| {
            let shard = self.host.shard_for(&key_of(group, tp)).ok_or(ResponseError::NotCoordinator)?;
            let key = ShareKey { group: group.into(), topic: Uuid::from_u128(tp.topic.0), partition: tp.partition };
            Ok(shard.ask(&(), (key, request)))
        };
        let reply = |tp, request: Result<_, _>| request.and_then(|r| ask(tp, r)).unwrap_or_else(|e| Reply::Now(Err(e)));
        calls.into_iter().map(|(tp, request)| (tp, reply(tp, request))).collect()
    }
}

async fn collect(replies: Vec<(TopicPartition, Reply<ShareResponse>)>) -> CallResults {
    let mut results = Vec::with_capacity(replies.len());
    for (tp, reply) in replies {
        results.push((tp, reply.get().await.unwrap_or(Err(ResponseError::NotCoordinator))));
    }
    results
}

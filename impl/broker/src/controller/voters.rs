//! Administrative requests about the voters: describing them, changing them, and making them changeable.

use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{Endpoint, LogFetch, Millis, Progress, Quorum, VoterChange, VoterChangeError};
use bellwether_env::time;
use bellwether_trace::{NodeId, ReplicaKey};
use bellwether_wire::messages::describe_quorum_response::{Listener, Node, PartitionData, ReplicaState, TopicData};
use bellwether_wire::messages::{DescribeQuorumRequest, DescribeQuorumResponse};
use bellwether_wire::{RequestKind, ResponseError, StrBytes, Uuid};

use super::{Active, ControllerNode};
use crate::clock::wall_ms;
use crate::config::HostPort;
use crate::net::{RequestContext, Response};
use crate::quorum::{Effects, wire};
use crate::replica::METADATA_NAME;

const NOT_LEADER: &str = "This controller is not the leader of the quorum.";

/// The message is empty, as in Kafka.
fn not_leader() -> VoterChangeError {
    (ResponseError::NotLeaderOrFollower, String::new())
}

impl ControllerNode {
    /// AddRaftVoter, RemoveRaftVoter and UpdateRaftVoter (KIP-853). Responds once the change is committed, unless the
    /// request says otherwise. `mismatch` is the message for a request from another cluster.
    pub(super) fn change_voters(
        self: &Arc<Self>,
        context: RequestContext,
        body: &RequestKind,
        change: &VoterChange,
        mismatch: Option<String>,
    ) -> Response {
        let timeout = match body {
            RequestKind::AddRaftVoter(request) => Duration::from_millis(request.timeout_ms.try_into().unwrap_or(0)),
            _ => self.runtime.config.duration("controller.quorum.request.timeout.ms"),
        };
        let checked = match (mismatch, body) {
            (Some(message), _) => Err((ResponseError::InconsistentClusterId, message)),
            (None, RequestKind::UpdateRaftVoter(request)) => {
                let levels = &request.k_raft_version_feature;
                let levels = levels.min_supported_version..=levels.max_supported_version;
                let checked = self.quorum.look(|quorum| quorum.check_update(request.current_leader_epoch, levels));
                checked.unwrap_or(Ok(())).map_err(|error| (error, String::new()))
            }
            _ => Ok(()),
        };
        let is_impatient = matches!(body, RequestKind::AddRaftVoter(request) if !request.ack_when_committed);
        let (this, change) = (self.clone(), change.clone());
        Response::later(async move {
            let changed = async {
                checked?;
                let active = this.active().await.ok_or_else(not_leader)?;
                this.probe_new_voter(active.epoch, &change).await?;
                let end = this.reconfigure(&active, |quorum, now, fx| quorum.change_voters(now, &change, fx))?;
                if is_impatient {
                    return Ok(());
                }
                let committed = this.quorum.until(|quorum| quorum.outcome(active.epoch, end)).await;
                if committed == Some(true) { Ok(()) } else { Err(not_leader()) }
            };
            let late = |_| Err((ResponseError::RequestTimedOut, "The change is not committed yet.".to_owned()));
            let outcome = time::timeout(timeout, changed).await.unwrap_or_else(late);
            context.encode(wire::encode_change(&change, &this.quorum.look(Quorum::known)?, outcome))
        })
    }

    /// Refuses to add a voter that does not respond, or that does not support the quorum's `kraft.version`.
    async fn probe_new_voter(&self, epoch: i32, change: &VoterChange) -> Result<(), VoterChangeError> {
        let now = self.runtime.clock.now();
        let to = self.quorum.look(|quorum| quorum.voter_to_probe(now, change)).ok_or_else(not_leader)??;
        let Some(to) = to.map(HostPort::from) else { return Ok(()) };
        let silent =
            |error| (ResponseError::RequestTimedOut, format!("The new voter does not answer at {to}: {error}"));
        let levels = self.quorum.probe(&to).await.map_err(silent)?;
        match self.quorum.look(|quorum| quorum.check_update(epoch, levels)) {
            Some(Ok(())) => Ok(()),
            Some(Err(error @ ResponseError::InvalidRequest)) => {
                Err((error, format!("The new voter at {to} does not support the quorum's kraft.version")))
            }
            _ => Err(not_leader()),
        }
    }

    /// Lets the quorum append between two steps of the active controller. It must not append during a step, because the
    /// controller computes the offsets of its own records in advance. Returns the end of the log.
    pub(super) fn reconfigure(
        &self,
        active: &Active,
        change: impl FnOnce(&mut Quorum, Millis, &mut Effects) -> Result<(), VoterChangeError>,
    ) -> Result<i64, VoterChangeError> {
        let step = |quorum: &mut Quorum, now, fx: &mut Effects| {
            quorum.leading().filter(|epoch| *epoch == active.epoch).ok_or_else(not_leader)?;
            change(quorum, now, fx).map(|()| (quorum.log().end().offset, quorum.log().voters().is_dynamic()))
        };
        let changed = active.change(|machine| {
            let (end, is_dynamic) = self.quorum.step(step).ok_or_else(not_leader)??;
            machine.skip_to(end, is_dynamic.into());
            Ok(end)
        });
        changed.ok_or_else(not_leader)?
    }

    /// Records that a broker fetches the metadata log. Ignores unregistered ones, so that clients cannot invent
    /// observers.
    pub(super) fn observed(&self, fetch: &LogFetch) {
        let is_registered = self.image.read().broker(fetch.replica.id).is_some();
        if let Some(end) = self.quorum.look(Quorum::high_watermark).filter(|_| is_registered) {
            self.observers.lock().fetched(fetch.replica.id, fetch.log.offset, end, wall_ms());
        }
    }

    /// DescribeQuorum (KIP-595, KIP-836). Only the leader responds, and only for the metadata log.
    pub(super) fn describe_quorum(&self, version: i16, request: &DescribeQuorumRequest) -> DescribeQuorumResponse {
        let is_ours = matches!(request.topics.as_slice(), [topic] if topic.topic_name.as_str() == METADATA_NAME
            && matches!(topic.partitions.as_slice(), [p] if p.partition_index == 0));
        if !is_ours {
            let message = "This server does not host this topic-partition.";
            return refused(version, request, ResponseError::UnknownTopicOrPartition, message);
        }
        // A broker's last fetch can arrive while its unregistration is being committed.
        let registered = Vec::from_iter(self.image.read().brokers().keys().copied());
        let described = self.quorum.look(|quorum| self.described(version, quorum, &registered)).flatten();
        described.unwrap_or_else(|| refused(version, request, ResponseError::NotLeaderOrFollower, NOT_LEADER))
    }

    fn described(&self, version: i16, quorum: &Quorum, registered: &[NodeId]) -> Option<DescribeQuorumResponse> {
        let (epoch, voters, now, wall) =
            (quorum.leading()?, quorum.log().voters(), self.runtime.clock.now(), wall_ms());
        let state = |key: ReplicaKey, (log_end, fetched, caught_up): (i64, i64, i64)| {
            let mut state = ReplicaState::default().with_replica_id(key.id.into()).with_log_end_offset(log_end);
            (state.last_fetch_timestamp, state.last_caught_up_timestamp) = (fetched, caught_up);
            state.with_replica_directory_id(Uuid::from_u128(if version < 2 { 0 } else { key.directory }))
        };
        let wall_at = |at: Millis| wall.saturating_sub_unsigned(now.saturating_sub(at));
        let progress = |p: &Progress| (p.log_end, wall_at(p.last_fetch), p.last_caught_up.map_or(-1, wall_at));
        let voter = |key: ReplicaKey| match key.id == self.node {
            true => state(key, (quorum.log().flushed(), wall, wall)),
            false => state(key, quorum.progress_of(key).map_or((-1, -1, -1), progress)),
        };
        let mut observers: Vec<_> = quorum.observers(now).map(|p| state(p.replica, progress(p))).collect();
        for (id, broker) in self.observers.lock().current(wall).filter(|(id, _)| registered.contains(id)) {
            let key = ReplicaKey { id, directory: 0 };
            // A node with both roles is listed once.
            if voters.key(id).is_none() && quorum.progress_of(key).is_none() {
                observers.push(state(key, (broker.log_end, broker.last_fetch, broker.last_caught_up)));
            }
        }
        let partition = PartitionData::default()
            .with_leader_id(self.node.into())
            .with_leader_epoch(epoch)
            .with_high_watermark(quorum.committed())
            .with_current_voters(voters.keys().map(voter).collect())
            .with_observers(observers);
        let listener = |(name, at): (&String, &Endpoint)| {
            Listener::default().with_name(name.clone().into()).with_host(at.host.clone().into()).with_port(at.port)
        };
        let nodes = voters.iter().filter(|_| version >= 2).map(|(key, endpoints)| {
            Node::default().with_node_id(key.id.into()).with_listeners(endpoints.iter().map(listener).collect())
        });
        let topic = TopicData::default().with_topic_name(StrBytes::from_static_str(METADATA_NAME).into());
        let response = DescribeQuorumResponse::default().with_topics(vec![topic.with_partitions(vec![partition])]);
        Some(response.with_nodes(nodes.collect()))
    }
}

/// A response with the same error for each partition of the request.
fn refused(
    version: i16,
    request: &DescribeQuorumRequest,
    error: ResponseError,
    message: &'static str,
) -> DescribeQuorumResponse {
    let message = StrBytes::from_static_str(if version < 2 { "" } else { message });
    let topics = request.topics.iter().map(|topic| {
        let partition = |index| {
            let partition = PartitionData::default().with_partition_index(index).with_error_code(error.code());
            partition.with_error_message(Some(message.clone()))
        };
        let partitions = topic.partitions.iter().map(|p| partition(p.partition_index)).collect();
        TopicData::default().with_topic_name(topic.topic_name.clone()).with_partitions(partitions)
    });
    DescribeQuorumResponse::default().with_topics(topics.collect())
}

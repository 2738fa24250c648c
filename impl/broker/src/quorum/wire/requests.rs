//! The quorum's requests. We send the newest version of each, and read all of them.

use bellwether_core::{Endpoint, Endpoints, Leadership, LogFetch, QuorumRequest, SnapshotFetch, VoterChange};
use bellwether_trace::{IntoMap as _, LogEnd, NodeId, QuorumVote, ReplicaKey};
use bellwether_wire::messages::{
    AddRaftVoterRequest, BeginQuorumEpochRequest, BrokerId, EndQuorumEpochRequest, FetchRequest, FetchSnapshotRequest,
    RemoveRaftVoterRequest, UpdateRaftVoterRequest, VoteRequest, add_raft_voter_request, begin_quorum_epoch_request,
    end_quorum_epoch_request, fetch_request, fetch_snapshot_request, update_raft_voter_request, vote_request,
};
use bellwether_wire::{RequestKind, StrBytes, Uuid};

use super::{Sender, TOPIC_ID, only, topic_name};

/// The limit that a fetch names (`KafkaRaftClient.MAX_FETCH_SIZE_BYTES`).
const FETCH_BYTES: i32 = 8 << 20;

/// Named endpoints as a list of one of the listener structs, which differ only in their type.
macro_rules! listeners {
    ($listener:ty, $endpoints:expr) => {{
        let listener = |(name, at): (StrBytes, &Endpoint)| {
            <$listener>::default().with_name(name).with_host(at.host.clone().into()).with_port(at.port)
        };
        $endpoints.map(listener).collect()
    }};
}

/// The reverse of `listeners!`.
macro_rules! endpoints {
    ($listeners:expr) => {
        $listeners.iter().map(|l| (l.name.to_ascii_uppercase(), Endpoint::new(l.host.to_string(), l.port))).into_map()
    };
}

/// The partition of a request about an election, if that is the metadata log's and no other.
macro_rules! partition {
    ($request:expr) => {
        only(&$request.topics)
            .filter(|topic| topic.topic_name == topic_name())
            .and_then(|topic| only(&topic.partitions))
            .filter(|partition| partition.partition_index == 0)
    };
}

/// A request, and its version.
pub(crate) fn encode_request(sender: &Sender, request: &QuorumRequest) -> (i16, RequestKind) {
    let cluster = sender.cluster.clone();
    match request {
        QuorumRequest::Vote(request) => (2, vote(request).with_cluster_id(cluster).into()),
        QuorumRequest::Begin(of, voter) => (1, begin(sender, of, *voter).with_cluster_id(cluster).into()),
        QuorumRequest::End(of, successors) => (1, end(sender, of, successors).with_cluster_id(cluster).into()),
        QuorumRequest::Fetch(request) => (18, fetch(sender, request).with_cluster_id(cluster).into()),
        QuorumRequest::FetchSnapshot(request) => (1, fetch_snapshot(request).with_cluster_id(cluster).into()),
        QuorumRequest::Change(request, epoch) => (0, change(sender, request, *epoch)),
    }
}

fn parts(key: ReplicaKey) -> (BrokerId, Uuid) {
    (key.id.into(), Uuid::from_u128(key.directory))
}

fn key(id: BrokerId, directory: Uuid) -> ReplicaKey {
    ReplicaKey { id: id.0, directory: directory.as_u128() }
}

fn vote(vote: &QuorumVote) -> VoteRequest {
    use vote_request::{PartitionData, TopicData};
    let (mut request, mut partition) = (VoteRequest::default(), PartitionData::default());
    (partition.replica_id, partition.replica_directory_id) = parts(vote.candidate);
    (request.voter_id, partition.voter_directory_id) = parts(vote.voter);
    (partition.replica_epoch, partition.pre_vote) = (vote.epoch, vote.pre_vote);
    (partition.last_offset_epoch, partition.last_offset) = (vote.log.epoch, vote.log.offset);
    request.with_topics(vec![TopicData::default().with_topic_name(topic_name()).with_partitions(vec![partition])])
}

fn begin(sender: &Sender, of: &Leadership, voter: ReplicaKey) -> BeginQuorumEpochRequest {
    use begin_quorum_epoch_request::{LeaderEndpoint, PartitionData, TopicData};
    let (mut request, mut partition) = (BeginQuorumEpochRequest::default(), PartitionData::default());
    (request.voter_id, partition.voter_directory_id) = parts(voter);
    (partition.leader_id, partition.leader_epoch) = (of.leader.unwrap_or(-1).into(), of.epoch);
    request.leader_endpoints = listeners!(LeaderEndpoint, of.endpoint.iter().map(|at| (sender.listener.clone(), at)));
    request.with_topics(vec![TopicData::default().with_topic_name(topic_name()).with_partitions(vec![partition])])
}

fn end(sender: &Sender, of: &Leadership, successors: &[ReplicaKey]) -> EndQuorumEpochRequest {
    use end_quorum_epoch_request::{LeaderEndpoint, PartitionData, ReplicaInfo, TopicData};
    let (mut request, mut partition) = (EndQuorumEpochRequest::default(), PartitionData::default());
    let info = |(id, directory)| ReplicaInfo::default().with_candidate_id(id).with_candidate_directory_id(directory);
    partition.preferred_candidates = successors.iter().copied().map(parts).map(info).collect();
    (partition.leader_id, partition.leader_epoch) = (of.leader.unwrap_or(-1).into(), of.epoch);
    request.leader_endpoints = listeners!(LeaderEndpoint, of.endpoint.iter().map(|at| (sender.listener.clone(), at)));
    request.with_topics(vec![TopicData::default().with_topic_name(topic_name()).with_partitions(vec![partition])])
}

fn fetch(sender: &Sender, fetch: &LogFetch) -> FetchRequest {
    use fetch_request::{FetchPartition, FetchTopic};
    let (mut request, mut partition) = (FetchRequest::default(), FetchPartition::default());
    (request.replica_state.replica_id, partition.replica_directory_id) = parts(fetch.replica);
    (partition.current_leader_epoch, partition.high_watermark) = (fetch.epoch, fetch.high_watermark);
    (partition.last_fetched_epoch, partition.fetch_offset) = (fetch.log.epoch, fetch.log.offset);
    (request.max_wait_ms, request.max_bytes) = (sender.wait.as_millis() as i32, FETCH_BYTES);
    request.with_topics(vec![FetchTopic::default().with_topic_id(TOPIC_ID).with_partitions(vec![partition])])
}

fn fetch_snapshot(fetch: &SnapshotFetch) -> FetchSnapshotRequest {
    use fetch_snapshot_request::{PartitionSnapshot, TopicSnapshot};
    let (mut request, mut partition) = (FetchSnapshotRequest::default(), PartitionSnapshot::default());
    (request.replica_id, partition.replica_directory_id) = parts(fetch.replica);
    (partition.snapshot_id.epoch, partition.snapshot_id.end_offset) = (fetch.snapshot.epoch, fetch.snapshot.offset);
    (partition.current_leader_epoch, partition.position, request.max_bytes) =
        (fetch.epoch, fetch.position, fetch.max_bytes);
    request.with_topics(vec![TopicSnapshot::default().with_name(topic_name()).with_partitions(vec![partition])])
}

fn change(sender: &Sender, change: &VoterChange, epoch: i32) -> RequestKind {
    let cluster = sender.cluster.clone();
    let named = |(name, at): (&String, _)| (name.clone().into(), at);
    match change {
        VoterChange::Add(voter, endpoints) => {
            let mut request = AddRaftVoterRequest::default().with_cluster_id(cluster);
            (BrokerId(request.voter_id), request.voter_directory_id) = parts(*voter);
            request.listeners = listeners!(add_raft_voter_request::Listener, endpoints.iter().map(named));
            request.with_timeout_ms(sender.timeout.as_millis() as i32).into()
        }
        VoterChange::Remove(voter) => {
            let mut request = RemoveRaftVoterRequest::default().with_cluster_id(cluster);
            (BrokerId(request.voter_id), request.voter_directory_id) = parts(*voter);
            request.into()
        }
        VoterChange::Update(voter, endpoints) => {
            let mut request = UpdateRaftVoterRequest::default().with_cluster_id(cluster);
            (BrokerId(request.voter_id), request.voter_directory_id) = parts(*voter);
            request.listeners = listeners!(update_raft_voter_request::Listener, endpoints.iter().map(named));
            request.k_raft_version_feature.max_supported_version = 1;
            request.with_current_leader_epoch(epoch).into()
        }
    }
}

/// The cluster id in a request, and the decoded request unless it is about another partition. `None` for other APIs.
/// The request has reached node `me` on this listener.
pub(crate) fn decode_request<'a>(
    body: &'a RequestKind,
    me: NodeId,
    listener: &str,
) -> Option<(Option<&'a str>, Option<QuorumRequest>)> {
    // Version 0 names no addressee.
    let addressee = |id: BrokerId, directory| if id.0 < 0 { key(me.into(), Uuid::nil()) } else { key(id, directory) };
    let leadership = |leader: BrokerId, epoch, mut endpoints: Endpoints| Leadership {
        epoch,
        leader: Some(leader.0),
        endpoint: endpoints.remove(listener),
    };
    let (cluster, request) = match body {
        RequestKind::Vote(r) => {
            let vote = partition!(r).map(|p| QuorumVote {
                candidate: key(p.replica_id, p.replica_directory_id),
                voter: addressee(r.voter_id, p.voter_directory_id),
                epoch: p.replica_epoch,
                log: LogEnd { epoch: p.last_offset_epoch, offset: p.last_offset },
                pre_vote: p.pre_vote,
            });
            (&r.cluster_id, vote.map(QuorumRequest::Vote))
        }
        RequestKind::BeginQuorumEpoch(r) => {
            let begin = partition!(r).map(|p| {
                let of = leadership(p.leader_id, p.leader_epoch, endpoints!(r.leader_endpoints));
                QuorumRequest::Begin(of, addressee(r.voter_id, p.voter_directory_id))
            });
            (&r.cluster_id, begin)
        }
        RequestKind::EndQuorumEpoch(r) => {
            let end = partition!(r).map(|p| {
                let of = leadership(p.leader_id, p.leader_epoch, endpoints!(r.leader_endpoints));
                let older = p.preferred_successors.iter().map(|id| ReplicaKey { id: *id, directory: 0 });
                let newer = p.preferred_candidates.iter().map(|c| key(c.candidate_id, c.candidate_directory_id));
                QuorumRequest::End(of, older.chain(newer).collect())
            });
            (&r.cluster_id, end)
        }
        RequestKind::Fetch(r) => (&r.cluster_id, decode_fetch(r).map(QuorumRequest::Fetch)),
        RequestKind::FetchSnapshot(r) => (&r.cluster_id, decode_fetch_snapshot(r).map(QuorumRequest::FetchSnapshot)),
        RequestKind::AddRaftVoter(r) => {
            let change = VoterChange::Add(key(r.voter_id.into(), r.voter_directory_id), endpoints!(r.listeners));
            (&r.cluster_id, Some(QuorumRequest::Change(change, -1)))
        }
        RequestKind::RemoveRaftVoter(r) => {
            let change = VoterChange::Remove(key(r.voter_id.into(), r.voter_directory_id));
            (&r.cluster_id, Some(QuorumRequest::Change(change, -1)))
        }
        RequestKind::UpdateRaftVoter(r) => {
            let change = VoterChange::Update(key(r.voter_id.into(), r.voter_directory_id), endpoints!(r.listeners));
            (&r.cluster_id, Some(QuorumRequest::Change(change, r.current_leader_epoch)))
        }
        _ => return None,
    };
    Some((cluster.as_deref(), request))
}

fn decode_fetch(request: &FetchRequest) -> Option<LogFetch> {
    let topic = only(&request.topics).filter(|topic| topic.topic_id == TOPIC_ID)?;
    let partition = only(&topic.partitions).filter(|partition| partition.partition == 0)?;
    Some(LogFetch {
        // Each version has only one of the two replica id fields, and the other is -1.
        replica: key(request.replica_id.max(request.replica_state.replica_id), partition.replica_directory_id),
        epoch: partition.current_leader_epoch,
        log: LogEnd { epoch: partition.last_fetched_epoch, offset: partition.fetch_offset },
        high_watermark: partition.high_watermark,
    })
}

fn decode_fetch_snapshot(request: &FetchSnapshotRequest) -> Option<SnapshotFetch> {
    let topic = only(&request.topics).filter(|topic| topic.name == topic_name())?;
    let partition = only(&topic.partitions).filter(|partition| partition.partition == 0)?;
    Some(SnapshotFetch {
        replica: key(request.replica_id, partition.replica_directory_id),
        epoch: partition.current_leader_epoch,
        snapshot: LogEnd { epoch: partition.snapshot_id.epoch, offset: partition.snapshot_id.end_offset },
        position: partition.position,
        max_bytes: request.max_bytes,
    })
}

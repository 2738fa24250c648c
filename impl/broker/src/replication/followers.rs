//! Fetch requests from followers. They read up to the end of the log, and their offsets tell the leader what they have.

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_core::{FetchIn, SessionTopic};
use bellwether_env::time::{self, Instant};
use bellwether_sync::{Bell, Parked, Released};
use bellwether_trace::{ErrorCode, FetchAnswer, NodeId};
use bellwether_wire::messages::FetchRequest;
use bellwether_wire::{FetchPartition, FetchTopic, ResponseError, Uuid};
use parking_lot::Mutex;

use super::Replication;
use crate::metadata::Leaders;
use crate::net::{Answer, FetchResponse, RequestContext, fail, topic_of};
use crate::replica::{Replica, token};

/// A partition in a follower's fetch request.
struct Followed {
    replica: Arc<Replica>,
    fetch: FetchIn,
    max_bytes: usize,
}

/// Maximum number of tracked followers: more than any cluster has brokers.
const MAX_FOLLOWERS: usize = 10_000;

/// The leader's state of its followers.
#[derive(Default)]
pub(super) struct Followers(Mutex<BTreeMap<NodeId, Arc<Mutex<Follower>>>>);

/// Locked while one of this follower's fetches is processed or answered.
#[derive(Default)]
struct Follower {
    /// Requests with an earlier Lamport time came over a connection that the follower has abandoned.
    began: u64,
    /// The fetch that waits for new records.
    parked: Option<Arc<Parked>>,
}

impl Followers {
    /// `None` beyond the maximum: the client claims to be brokers that do not exist.
    fn get(&self, follower: NodeId) -> Option<Arc<Mutex<Follower>>> {
        let mut followers = self.0.lock();
        if followers.len() >= MAX_FOLLOWERS && !followers.contains_key(&follower) {
            return None;
        }
        Some(followers.entry(follower).or_default().clone())
    }
}

impl Follower {
    /// Handles an empty fetch. Session epoch 0 starts a new connection: it voids everything that the follower sent over
    /// earlier ones, and its response guarantees that none of that will be processed later. Otherwise the follower has
    /// more partitions to fetch, keeps to one request at a time, and wants the pending one answered.
    fn empty_fetch(&mut self, sent: Option<u64>, begins: bool) {
        let parked = self.parked.take();
        if begins {
            self.began = sent.unwrap_or(self.began);
        }
        if let Some(parked) = parked {
            parked.release(if begins { Released::Void } else { Released::Go });
        }
    }
}

/// Answers a follower's fetch.
pub(crate) fn follow(
    replication: &Arc<Replication>,
    context: RequestContext,
    follower: NodeId,
    deadline: Instant,
    request: FetchRequest,
) -> Answer {
    let metadata = &replication.metadata;
    let (runtime, throttle) = (&metadata.runtime, &metadata.replicas.throttles.leader);
    let version = context.version;
    let sent = context.lamport;
    let mut answer = FetchResponse::new(context);
    let Some(follower_lock) = replication.followers.get(follower) else { return Answer::Close };
    let mut state = follower_lock.lock();
    if sent.is_some_and(|sent| sent < state.began) {
        return Answer::Close;
    }
    if request.topics.is_empty() {
        state.empty_fetch(sent, request.session_epoch == 0);
        drop(state);
        return answer.answer();
    }
    let now = runtime.clock.now();
    let token = token();
    let max_bytes = usize::try_from(request.max_bytes).unwrap_or(0);
    let parked = Arc::new(Parked::default());
    state.parked = Some(parked.clone());
    let mut followed: Vec<Option<Followed>> = Vec::new();
    let mut ready = time::now() >= deadline;
    // Followers are told the leader's id, but not its endpoint.
    let mut leaders = Leaders::default();
    for topic in request.topics {
        let named = match version {
            13.. => SessionTopic::Id(topic.topic_id.as_u128()),
            _ => SessionTopic::Name(topic.topic.as_str().into()),
        };
        let (name, id) = topic_of(&named);
        let mut partitions = Vec::with_capacity(topic.partitions.len());
        for partition in topic.partitions {
            let mut place = FetchPartition { index: partition.partition, ..FetchPartition::default() };
            let fetch = FetchIn {
                token,
                follower,
                leader_epoch: partition.current_leader_epoch,
                fetch_offset: partition.fetch_offset,
                last_fetched_epoch: partition.last_fetched_epoch,
                broker_epoch: request.replica_state.replica_epoch,
                log_start: partition.log_start_offset,
            };
            let received = metadata.fetched_replica(&named, partition.partition).and_then(|replica| {
                if partition.current_leader_epoch < 0 {
                    // Not sent by our brokers: their followers always know their leader
                    // (`Partition.followerReplicaOrThrow`).
                    return Err(ResponseError::NotLeaderOrFollower);
                }
                let received = replica.receive(now, &fetch, throttle, parked.bell())?;
                Ok((replica, received))
            });
            let mut waits = None;
            match received {
                Err(error) => {
                    let told = if partition.current_leader_epoch < 0 { error } else { lost_response_error(error) };
                    fail(&mut place, told);
                    let missing =
                        matches!(told, ResponseError::UnknownTopicId | ResponseError::UnknownTopicOrPartition);
                    place.aborted = missing.then(Vec::new);
                    place.current_leader =
                        leaders.of(metadata, version >= 16, told, &name, Uuid::from_u128(id), place.index);
                    ready = true;
                }
                Ok((replica, received)) => {
                    ready |= received.ready;
                    match received.answer {
                        FetchAnswer::Ok => {
                            let max_bytes = usize::try_from(partition.partition_max_bytes).unwrap_or(0);
                            waits = Some(Followed { replica, fetch, max_bytes });
                        }
                        FetchAnswer::Diverging { epoch, end } => place.diverging = Some((epoch, end)),
                        FetchAnswer::Error(error) => {
                            fail(&mut place, ResponseError::UnknownServerError);
                            place.error_code = error.code();
                            if error == ErrorCode::OffsetOutOfRange {
                                // A follower whose log ends below this offset restarts from it.
                                place.log_start_offset = received.log_start;
                            }
                        }
                    }
                }
            }
            followed.push(waits);
            partitions.push(place);
        }
        answer.reply.topics.push(FetchTopic { name, id, partitions });
    }
    if ready {
        respond(replication, &mut answer, &followed, max_bytes, parked.bell());
        drop(state);
        return answer.answer();
    }
    drop(state);
    let waiting = WaitingFollower { followed, parked };
    let replication = replication.clone();
    Answer::later(async move {
        let WaitingFollower { followed, parked } = &waiting;
        let bell = parked.bell();
        let (clock, throttle) = (replication.metadata.runtime.clock, &replication.metadata.replicas.throttles.leader);
        let still_waits = |f: &Followed| f.replica.still_waits(clock.now(), &f.fetch, throttle, bell);
        let all_wait = || parked.released().is_none() && followed.iter().flatten().all(still_waits);
        while time::timeout_at(deadline, bell.heard()).await.is_ok() && all_wait() {}
        {
            // Either voided or answered, with nothing in between.
            let _state = follower_lock.lock();
            if parked.released() == Some(Released::Void) {
                return None;
            }
            respond(&replication, &mut answer, followed, max_bytes, bell);
        }
        answer.encode()
    })
}

/// Unregisters its bell when dropped, for instance when the connection ends during the wait.
struct WaitingFollower {
    followed: Vec<Option<Followed>>,
    parked: Arc<Parked>,
}

impl Drop for WaitingFollower {
    fn drop(&mut self) {
        self.followed.iter().flatten().for_each(|f| f.replica.forget_follower(self.parked.bell()));
    }
}

/// The error for a follower if the partition's state machine took no step, because it does not exist here yet or its
/// disk failed. It must differ from the state machine's own errors, since followers treat it as a lost response
/// (`fetcher::take`).
fn lost_response_error(error: ResponseError) -> ResponseError {
    match error {
        ResponseError::UnknownTopicId | ResponseError::KafkaStorageError => error,
        _ => ResponseError::UnknownTopicOrPartition,
    }
}

fn respond(
    replication: &Replication,
    answer: &mut FetchResponse,
    followed: &[Option<Followed>],
    max_bytes: usize,
    bell: &Arc<Bell>,
) {
    let metadata = &replication.metadata;
    let (now, throttle) = (metadata.runtime.clock.now(), &metadata.replicas.throttles.leader);
    let mut held = replication.answers.grant(max_bytes);
    let mut left = held.bytes();
    let (mut none_yet, mut read) = (true, 0);
    let places = answer.reply.topics.iter_mut().flat_map(|t| &mut t.partitions);
    for (place, one) in places.zip(followed) {
        let Some(Followed { replica, fetch, max_bytes }) = one else { continue };
        replica.forget_follower(bell);
        match replica.respond(now, fetch, throttle, (*max_bytes).min(left), none_yet) {
            Ok((records, bytes, bounds)) => {
                left = left.saturating_sub(bytes);
                read += bytes;
                none_yet &= bytes == 0;
                place.records = records;
                bounds.report(place);
            }
            Err(error) => {
                fail(place, ResponseError::UnknownTopicOrPartition);
                place.error_code = error.map_or(place.error_code, ErrorCode::code);
            }
        }
    }
    held.set(read);
    answer.held = Some(held);
}

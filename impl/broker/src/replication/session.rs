//! A follower's fetch session on its leader (KIP-227): the parked fetches, and the content of the next response.
//!
//! A request lists only the partitions whose last fetch got a response, and a response lists only the partitions with a
//! change. The other fetches stay parked across requests, and cost no work, bytes or events.
//! deviation[broker.follower-sessions]

use std::sync::Arc;

use bellwether_core::{IncomingFetch, SessionTopic};
use bellwether_env::random::HashMap;
use bellwether_trace::{ErrorCode, FetchResult, NodeId, TopicId, TopicPartition};
use bellwether_wire::messages::FetchRequest;
use bellwether_wire::{FetchPartition, FetchTopic, ResponseError, Uuid};

use super::{Replication, tags};
use crate::metadata::{Leaders, Metadata};
use crate::net::{FetchResponse, fail, topic_of};
use crate::replica::{Due, FollowerFetch, Replica, Responded, Watch, token};

/// The id of a session that lasts for one request, whose response has all partitions.
const NO_SESSION: i32 = 0;

#[derive(Default)]
pub(super) struct Session {
    pub(super) id: i32,
    /// The epoch of the next request.
    pub(super) epoch: i32,
    pub(super) watch: Arc<Watch>,
    waiting: HashMap<TopicPartition, Waiting>,
    /// The partitions of the next response, in the order in which they get its bytes.
    next: Vec<(SessionTopic, Place)>,
    /// The response is due now.
    ready: bool,
}

struct Waiting {
    replica: Arc<Replica>,
    asked: FollowerFetch,
    /// Whether the partition has a place in the next response.
    placed: bool,
}

enum Place {
    /// An error, or diverging logs.
    Refused(FetchPartition),
    /// A waiting fetch, whose records are read when the response is sent.
    Waiting(TopicPartition),
}

impl Session {
    pub(super) fn new(id: i32) -> Session {
        let mut session = Session::default();
        (session.id, session.epoch) = (id, 1);
        session
    }

    /// Processes the partitions of a request.
    pub(super) fn receive(&mut self, metadata: &Metadata, version: i16, follower: NodeId, request: FetchRequest) {
        let (now, token) = (metadata.runtime.clock.now(), token());
        self.watch.requested_at(now, u64::try_from(request.max_wait_ms).unwrap_or(0));
        self.epoch = self.epoch.checked_add(1).unwrap_or(1);
        for topic in &request.forgotten_topics_data {
            let id = TopicId(topic.topic_id.as_u128());
            topic.partitions.iter().for_each(|&partition| self.forget(TopicPartition { topic: id, partition }));
        }
        // The response has the leader's id for followers, but not its endpoint.
        let mut leaders = Leaders::default();
        for topic in request.topics {
            let named = match version {
                13.. => SessionTopic::Id(topic.topic_id.as_u128()),
                _ => SessionTopic::Name(topic.topic.as_str().into()),
            };
            for partition in topic.partitions {
                let index = partition.partition;
                self.forget(TopicPartition { topic: TopicId(topic.topic_id.as_u128()), partition: index });
                let fetch = IncomingFetch {
                    token,
                    follower,
                    leader_epoch: partition.current_leader_epoch,
                    fetch_offset: partition.fetch_offset,
                    last_fetched_epoch: partition.last_fetched_epoch,
                    broker_epoch: request.replica_state.replica_epoch,
                    log_start: partition.log_start_offset,
                };
                let max_bytes = usize::try_from(partition.partition_max_bytes).unwrap_or(0);
                let report = tags::report(&partition.unknown_tagged_fields);
                let asked = FollowerFetch { fetch, high_watermark: partition.high_watermark, report, max_bytes };
                let received = metadata.fetched_replica(&named, index).and_then(|replica| {
                    if fetch.leader_epoch < 0 {
                        // Our brokers never fetch without a leader epoch: their followers always know their leader
                        // (`Partition.followerReplicaOrThrow`).
                        return Err(ResponseError::NotLeaderOrFollower);
                    }
                    Ok((replica.receive(now, &asked, &metadata.replicas.throttles.leader, &self.watch)?, replica))
                });
                let mut place = FetchPartition { index, ..FetchPartition::default() };
                match received {
                    Ok((received, replica)) => match received.result {
                        FetchResult::Ok => {
                            self.wait(&named, replica, asked, received.due);
                            continue;
                        }
                        FetchResult::Diverging { epoch, end } => place.diverging = Some((epoch, end)),
                        FetchResult::Error(error) => {
                            fail(&mut place, ResponseError::UnknownServerError);
                            place.error_code = error.code();
                            if error == ErrorCode::OffsetOutOfRange {
                                // A follower whose log ends below this offset restarts from it.
                                place.log_start_offset = received.log_start;
                            }
                        }
                    },
                    Err(error) => {
                        let told = if fetch.leader_epoch < 0 { error } else { lost_response_error(error) };
                        fail(&mut place, told);
                        let missing =
                            matches!(told, ResponseError::UnknownTopicId | ResponseError::UnknownTopicOrPartition);
                        place.aborted = missing.then(Vec::new);
                        let (name, id) = topic_of(&named);
                        place.current_leader =
                            leaders.of(metadata, version >= 16, told, &name, Uuid::from_u128(id), index);
                    }
                }
                self.next.push((named.clone(), Place::Refused(place)));
                self.ready = true;
            }
        }
    }

    fn wait(&mut self, topic: &SessionTopic, replica: Arc<Replica>, asked: FollowerFetch, due: Due) {
        let (tp, placed) = (replica.tp, due != Due::NotYet || self.id == NO_SESSION);
        self.waiting.insert(tp, Waiting { replica, asked, placed });
        if placed {
            self.next.push((topic.clone(), Place::Waiting(tp)));
        }
        self.ready |= due == Due::Now;
    }

    fn forget(&mut self, tp: TopicPartition) {
        if let Some(waiting) = self.waiting.remove(&tp) {
            waiting.replica.forget_follower(&waiting.asked.fetch);
        }
    }

    /// Reviews the fetches whose partitions have changed. Returns whether the response is due now.
    pub(super) fn review(&mut self, metadata: &Metadata) -> bool {
        for tp in self.watch.take_changed() {
            let Some(waiting) = self.waiting.get_mut(&tp) else { continue };
            let (now, throttle) = (metadata.runtime.clock.now(), &metadata.replicas.throttles.leader);
            let due = waiting.replica.review(now, &waiting.asked, throttle);
            if due != Due::NotYet && !std::mem::replace(&mut waiting.placed, true) {
                self.next.push((SessionTopic::Id(tp.topic.0), Place::Waiting(tp)));
            }
            self.ready |= due == Due::Now;
        }
        self.ready
    }

    /// Fills in the response. The fetches that it covers leave the session.
    pub(super) fn respond(&mut self, replication: &Replication, response: &mut FetchResponse, max_bytes: usize) {
        let metadata = &replication.metadata;
        self.review(metadata);
        let (now, throttle) = (metadata.runtime.clock.now(), &metadata.replicas.throttles.leader);
        let mut held = replication.response_budget.grant(max_bytes);
        let (mut read, mut last_topic) = (0, None);
        for (topic, place) in self.next.drain(..) {
            let place = match place {
                Place::Refused(place) => place,
                Place::Waiting(tp) => {
                    let Some(Waiting { replica, asked, .. }) = self.waiting.remove(&tp) else { continue };
                    let mut place = FetchPartition { index: tp.partition, ..FetchPartition::default() };
                    let max = asked.max_bytes.min(held.bytes().saturating_sub(read));
                    match replica.respond(now, &asked.fetch, throttle, max, read == 0) {
                        Ok(Responded { records, bytes, bounds, cleaning }) => {
                            read += bytes;
                            place.records = records;
                            bounds.report(&mut place);
                            place.cleaning = asked.report.and(cleaning).map(|told| (told.bound, told.committed));
                        }
                        Err(error) => {
                            fail(&mut place, ResponseError::UnknownTopicOrPartition);
                            place.error_code = error.map_or(place.error_code, ErrorCode::code);
                        }
                    }
                    place
                }
            };
            match response.reply.topics.last_mut() {
                Some(same) if last_topic.as_ref() == Some(&topic) => same.partitions.push(place),
                _ => {
                    let (name, id) = topic_of(&topic);
                    response.reply.topics.push(FetchTopic { name, id, partitions: vec![place] });
                    last_topic = Some(topic);
                }
            }
        }
        self.ready = false;
        held.set(read);
        (response.reply.session_id, response.held) = (self.id, Some(held));
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        self.waiting.values().for_each(|waiting| waiting.replica.forget_follower(&waiting.asked.fetch));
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

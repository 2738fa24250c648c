//! Replica fetchers: one task for each leader node, with a single request in flight for all partitions followed there.

mod schedule;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{LeaderResponse, OutgoingFetch};
use bellwether_env::random::{HashMap, HashSet};
use bellwether_env::time::{self, Instant};
use bellwether_trace::{FetchEffect, NodeId, TopicId, TopicPartition};
use bellwether_wire::messages::fetch_request::{FetchPartition, FetchTopic, ForgottenTopic};
use bellwether_wire::messages::fetch_response::PartitionData;
use bellwether_wire::messages::{FetchRequest, FetchResponse};
use bellwether_wire::{BatchHeader, ResponseError, ResponseKind, Uuid, batch};
use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::Notify;

use super::followers::SESSION_VERSION;
use super::tags;
use crate::config::HostPort;
use crate::metadata::Metadata;
use crate::net::{Peer, PeerError, kept};
use crate::replica::Replica;
use crate::security::Callee;
use schedule::{FIRST_BACKOFF, Outcome, Schedule};

/// How long a request without partitions may wait: it only keeps the session's fetches alive.
const IDLE_WAIT_MS: u64 = 500;

/// The fetchers, and the leader that each replica follows.
pub(crate) struct Fetchers {
    metadata: Arc<Metadata>,
    leader_of: HashMap<TopicPartition, NodeId>,
    fetchers: HashMap<NodeId, Arc<Fetcher>>,
    changed: HashSet<NodeId>,
}

/// The state of one fetcher.
struct Fetcher {
    leader: NodeId,
    schedule: Mutex<Schedule<Arc<Replica>>>,
    changed: Notify,
}

/// A connection to the leader, and the fetch session that lasts as long as the connection.
struct Connection {
    address: HostPort,
    peer: Peer,
    /// 0 if the leader has no sessions for followers. It then responds for every partition of a request.
    session_id: i32,
    session_epoch: i32,
    /// This broker's epoch in the session's fetches.
    broker_epoch: i64,
    /// The fetches that wait at the leader.
    unanswered: BTreeMap<TopicPartition, (Arc<Replica>, OutgoingFetch)>,
}

impl Fetchers {
    pub(crate) fn new(metadata: Arc<Metadata>) -> Fetchers {
        Fetchers { metadata, leader_of: HashMap::default(), fetchers: HashMap::default(), changed: HashSet::default() }
    }

    /// Makes a replica send a new fetch to `leader`, or stops it from following.
    pub(crate) fn follow(&mut self, replica: Arc<Replica>, leader: Option<NodeId>) {
        let tp = replica.tp;
        if let Some(before) = self.leader_of.remove(&tp)
            && let Some(fetcher) = self.fetchers.get(&before)
        {
            fetcher.schedule.lock().remove(tp);
        }
        let Some(leader) = leader else { return };
        self.leader_of.insert(tp, leader);
        let fetcher = self.fetchers.entry(leader).or_insert_with(|| {
            let schedule = Mutex::new(Schedule::new(longest_backoff(&self.metadata)));
            let fetcher = Arc::new(Fetcher { leader, schedule, changed: Notify::new() });
            self.metadata.runtime.spawn(run(self.metadata.clone(), fetcher.clone()));
            fetcher
        });
        fetcher.schedule.lock().insert(tp, replica);
        self.metadata.runtime.assert_invariants(|| fetcher.schedule.lock().broken_invariant());
        self.changed.insert(leader);
    }

    /// Called after a batch of changes: makes the affected fetchers send new requests.
    pub(crate) fn notify_changed(&mut self) {
        for leader in self.changed.drain() {
            if let Some(fetcher) = self.fetchers.get(&leader) {
                fetcher.changed.notify_one();
            }
        }
    }
}

async fn run(metadata: Arc<Metadata>, fetcher: Arc<Fetcher>) {
    let mut connection: Option<Connection> = None;
    let mut backoff = FIRST_BACKOFF;
    loop {
        let Some(address) = fetcher.address(&metadata) else {
            // There is nothing to fetch, or the leader is unknown. Either change comes with new metadata.
            fetcher.wait(&metadata).await;
            continue;
        };
        let epoch = metadata.registration.epoch();
        let usable =
            connection.take().filter(|c| c.address == address && c.broker_epoch == epoch && !c.peer.is_broken());
        let round = async {
            let mut connection = match usable {
                Some(connection) => connection,
                None => fetcher.connect(&metadata, address, epoch).await?,
            };
            fetcher.fetch_once(&metadata, &mut connection).await?;
            Ok::<_, PeerError>(connection)
        };
        match round.await {
            Ok(kept) => (connection, backoff) = (Some(kept), FIRST_BACKOFF),
            Err(error) => {
                tracing::debug!(node = metadata.runtime.node(), leader = fetcher.leader, %error, "fetcher");
                fetcher.wait_until(Some(time::now() + backoff)).await;
                backoff = (backoff * 2).min(longest_backoff(&metadata));
            }
        }
    }
}

fn longest_backoff(metadata: &Metadata) -> Duration {
    Duration::from_millis(metadata.runtime.config.replica_fetch_backoff_ms)
}

/// The maximum wait of a fetch request without partitions. deviation[broker.follower-sessions]
fn idle_wait_ms(metadata: &Metadata) -> u64 {
    let config = &metadata.runtime.config;
    IDLE_WAIT_MS.min(config.replica_lag_ms / 2).max(config.replica_fetch_wait_ms)
}

/// Timeout for a leader's response. A leader that is stopped, not killed, keeps its connections.
fn response_timeout(metadata: &Metadata) -> Duration {
    Duration::from_millis(idle_wait_ms(metadata) + metadata.runtime.config.replica_lag_ms)
}

/// Processes the response for one partition. Returns true if the next fetch should be delayed.
fn take(leader: NodeId, replica: &Arc<Replica>, sent: &OutgoingFetch, reply: &PartitionData, records: &Bytes) -> bool {
    // The leader's partition took no step for this response, because the leader does not know the topic yet or its disk
    // has failed. So our partition takes no step either, and the fetch counts as lost.
    if matches!(
        ResponseError::try_from_code(reply.error_code),
        Some(ResponseError::UnknownTopicId | ResponseError::UnknownTopicOrPartition | ResponseError::KafkaStorageError)
    ) {
        return true;
    }
    let batches = match batch::split_fetched(records) {
        Ok(batches) => batches,
        Err(error) => {
            tracing::warn!(tp = %replica.tp, leader, %error, "the leader sent corrupt records");
            return true;
        }
    };
    let headers: Vec<BatchHeader> = batches.iter().map(|b| b.header).collect();
    let diverging = &reply.diverging_epoch;
    let response = LeaderResponse {
        error: reply.error_code,
        diverging: (diverging.end_offset >= 0).then_some((diverging.epoch, diverging.end_offset)),
        high_watermark: reply.high_watermark,
        log_start: reply.log_start_offset,
        batches: &headers,
    };
    match replica.fetched(sent, leader, &response, tags::bound(&reply.unknown_tagged_fields), &batches) {
        Some(FetchEffect::Appended | FetchEffect::Truncated | FetchEffect::BegunAnew) => false,
        Some(FetchEffect::Ignored) | None => true,
    }
}

/// A request without partitions and outside any session.
fn empty_request(metadata: &Metadata, broker_epoch: i64) -> FetchRequest {
    let mut request = FetchRequest::default();
    request.replica_state.replica_id = metadata.runtime.node().into();
    request.replica_state.replica_epoch = broker_epoch;
    request.max_wait_ms = metadata.runtime.config.replica_fetch_wait_ms as i32;
    request.min_bytes = 1;
    request.max_bytes = metadata.runtime.config.replica_fetch_response_max_bytes as i32;
    request
}

fn accepted(response: ResponseKind) -> Result<FetchResponse, PeerError> {
    match response {
        ResponseKind::Fetch(response) if response.error_code == 0 => Ok(response),
        ResponseKind::Fetch(response) => Err(PeerError::Malformed(format!("fetch error {}", response.error_code))),
        _ => Err(PeerError::Malformed("not a fetch response".into())),
    }
}

impl Fetcher {
    /// The leader's address, if there is something to fetch.
    fn address(&self, metadata: &Metadata) -> Option<HostPort> {
        if self.schedule.lock().is_empty() {
            return None;
        }
        metadata.address_of(self.leader)
    }

    /// Connects, and makes the leader discard everything sent over an earlier connection: an abandoned fetch must not
    /// be processed after its successor was sent.
    async fn connect(
        &self,
        metadata: &Metadata,
        address: HostPort,
        broker_epoch: i64,
    ) -> Result<Connection, PeerError> {
        let client_id = format!("broker-{}-fetcher-{}", metadata.runtime.node(), self.leader);
        let begin = async {
            let peer = Peer::dial(&metadata.runtime, Callee::Broker, &address, &client_id).await?;
            let request = empty_request(metadata, broker_epoch).with_session_epoch(0);
            Ok((accepted(peer.call(SESSION_VERSION, &request.into()).await?)?.session_id, peer))
        };
        let (session_id, peer) =
            time::timeout(response_timeout(metadata), begin).await.unwrap_or(Err(PeerError::Lost))?;
        self.schedule.lock().restart();
        Ok(Connection { address, peer, session_id, session_epoch: 0, broker_epoch, unanswered: BTreeMap::new() })
    }

    /// Sends a request and processes the response. If more partitions become due meanwhile, asks the leader to release
    /// the pending request: there is never a second one in flight.
    async fn fetch_once(&self, metadata: &Metadata, connection: &mut Connection) -> Result<(), PeerError> {
        let mut request = self.request(metadata, connection);
        let wake = self.schedule.lock().next_due();
        if connection.session_id != 0 {
            connection.session_epoch = connection.session_epoch.checked_add(1).unwrap_or(1);
            (request.session_id, request.session_epoch) = (connection.session_id, connection.session_epoch);
            if request.topics.is_empty() {
                request.max_wait_ms = idle_wait_ms(metadata) as i32;
            }
        } else if request.topics.is_empty() {
            self.wait_until(wake).await;
            return Ok(());
        }
        let response = connection.peer.send(SESSION_VERSION, &request.into())?;
        let mut response = std::pin::pin!(time::timeout(response_timeout(metadata), response));
        let response = tokio::select! {
            biased;
            response = &mut response => response,
            () = self.wait_until(wake) => {
                // An empty fetch makes the leader respond to the request that it has parked for this follower.
                connection.peer.send(SESSION_VERSION, &empty_request(metadata, connection.broker_epoch).into())?;
                response.await
            }
        };
        let response = accepted(response.map_err(|_| PeerError::Lost)?.unwrap_or(Err(PeerError::Lost))?)?;
        self.process(metadata, connection, &response);
        Ok(())
    }

    /// The next request: the partitions that are due, and those that this broker no longer follows here.
    fn request(&self, metadata: &Metadata, connection: &mut Connection) -> FetchRequest {
        let now = time::now();
        let (due, removed) = self.schedule.lock().take_due(now);
        let mut request = empty_request(metadata, connection.broker_epoch);
        for tp in removed.into_iter().filter(|tp| connection.unanswered.remove(tp).is_some()) {
            let topic = ForgottenTopic::default().with_topic_id(Uuid::from_u128(tp.topic.0));
            request.forgotten_topics_data.push(topic.with_partitions(vec![tp.partition]));
        }
        let (throttle, clock) = (&metadata.replicas.throttles.follower, metadata.runtime.clock.now());
        for replica in due {
            if replica.must_pause(clock, throttle) {
                self.schedule.lock().finish(now, replica.tp, Outcome::Throttled);
                continue;
            }
            // A replica that has stopped following this leader is about to be removed from the schedule.
            let Some((sent, high_watermark, report)) = replica.fetch(self.leader, connection.broker_epoch) else {
                continue;
            };
            let partition = FetchPartition::default()
                .with_partition(replica.tp.partition)
                .with_current_leader_epoch(sent.leader_epoch)
                .with_fetch_offset(sent.fetch_offset)
                .with_last_fetched_epoch(sent.last_fetched_epoch)
                .with_log_start_offset(sent.log_start)
                .with_high_watermark(high_watermark)
                .with_unknown_tagged_fields(tags::with_report(report))
                .with_partition_max_bytes(metadata.runtime.config.replica_fetch_max_bytes as i32);
            let id = Uuid::from_u128(replica.tp.topic.0);
            match request.topics.last_mut() {
                Some(topic) if topic.topic_id == id => topic.partitions.push(partition),
                _ => request.topics.push(FetchTopic::default().with_topic_id(id).with_partitions(vec![partition])),
            }
            connection.unanswered.insert(replica.tp, (replica, sent));
        }
        request
    }

    /// Passes each partition's response to its replica, and schedules the partition's next fetch.
    fn process(&self, metadata: &Metadata, connection: &mut Connection, response: &FetchResponse) {
        let responses = || response.responses.iter().flat_map(|t| t.partitions.iter().map(|p| (t.topic_id, p)));
        let all: usize = responses().filter_map(|(_, p)| p.records.as_ref()).map(Bytes::len).sum();
        // Use the same time for all partitions, so that those that failed together are retried together.
        let now = time::now();
        for (topic, reply) in responses() {
            let tp = TopicPartition { topic: TopicId(topic.as_u128()), partition: reply.partition_index };
            let Some((replica, sent)) = connection.unanswered.remove(&tp) else { continue };
            let mut records = reply.records.clone().unwrap_or_default();
            if metadata.runtime.config.log_dir.is_none() {
                records = kept(records, all);
            }
            if replica.is_throttled_follower() {
                metadata.replicas.throttles.follower.record(metadata.runtime.clock.now(), records.len());
            }
            let outcome = match take(self.leader, &replica, &sent, reply, &records) {
                true => Outcome::Failed,
                false if records.is_empty() => Outcome::Empty,
                false => Outcome::Records,
            };
            self.schedule.lock().finish(now, tp, outcome);
        }
    }

    async fn wait_until(&self, wake: Option<Instant>) {
        match wake {
            Some(at) => {
                let _ = time::timeout_at(at, self.changed.notified()).await;
            }
            None => self.changed.notified().await,
        }
    }

    /// Waits for a change of the partitions or of the image.
    async fn wait(&self, metadata: &Metadata) {
        let mut image = metadata.image_offset.subscribe();
        tokio::select! {
            biased;
            () = self.changed.notified() => {}
            _ = image.changed() => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::Config;
    use crate::testing::{TestBroker, one_batch};

    #[tokio::test(flavor = "multi_thread")]
    async fn corrupt_records_are_not_appended() {
        let mut broker = TestBroker::new(Config::default());
        let tp = broker.create("t", &[2, 1]);
        let replica = broker.replica(tp);
        // The batch as stored in the leader's log.
        let sent = one_batch("a");
        let records = Bytes::from([&batch::stamp(&sent.header, 0, 0), &sent.bytes[16..]].concat());
        let response = PartitionData::default().with_high_watermark(0).with_log_start_offset(0);
        let damaged = Bytes::from([&records[..records.len() - 1], &[0xff]].concat());
        for (records, end) in [(damaged, 0), (records, 1)] {
            let (sent, ..) = replica.fetch(2, 0).unwrap();
            assert_eq!(take(2, &replica, &sent, &response, &records), end == 0);
            assert_eq!(replica.ask(-1, false, |partition, _| Ok(partition.log_end())), Ok(end));
        }
    }
}

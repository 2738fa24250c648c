//! Replica fetchers: one task for each leader node, with a single request in flight for all partitions followed there.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use bellwether_core::{FetchOut, FetchedIn};
use bellwether_env::chance::{HashMap, HashSet};
use bellwether_env::time::{self, Instant};
use bellwether_trace::{FetchEffect, NodeId, TopicId, TopicPartition};
use bellwether_wire::messages::FetchRequest;
use bellwether_wire::messages::fetch_request::{FetchPartition, FetchTopic};
use bellwether_wire::messages::fetch_response::PartitionData;
use bellwether_wire::{BatchHeader, RequestKind, ResponseError, ResponseKind, Uuid, batch};
use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::Notify;

use crate::config::HostPort;
use crate::metadata::Metadata;
use crate::net::{MAX_RESPONSE, Peer, PeerError, kept};
use crate::replica::Replica;

/// With topic ids, leader epochs, the last fetched epoch and the broker epoch.
const FETCH_VERSION: i16 = 17;

/// Initial backoff of a partition after a failed fetch. Doubles up to replica.fetch.backoff.ms.
const FIRST_BACKOFF: Duration = Duration::from_millis(5);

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
    partitions: Mutex<BTreeMap<TopicPartition, Fetched>>,
    changed: Notify,
    /// Number of requests sent. Each starts with another partition, so that full responses starve none
    /// (replica.fetch.response.max.bytes).
    round: AtomicUsize,
}

struct Fetched {
    replica: Arc<Replica>,
    /// Earliest time of the next fetch, and the next backoff.
    not_before: Option<Instant>,
    backoff: Duration,
}

impl Fetchers {
    pub(crate) fn new(metadata: Arc<Metadata>) -> Fetchers {
        Fetchers { metadata, leader_of: HashMap::default(), fetchers: HashMap::default(), changed: HashSet::default() }
    }

    /// Makes a replica follow `leader`, or stops it from following.
    pub(crate) fn follow(&mut self, replica: Arc<Replica>, leader: Option<NodeId>) {
        let tp = replica.tp;
        if let Some(before) = self.leader_of.remove(&tp)
            && let Some(fetcher) = self.fetchers.get(&before)
        {
            fetcher.partitions.lock().remove(&tp);
        }
        let Some(leader) = leader else { return };
        self.leader_of.insert(tp, leader);
        let fetcher = self.fetchers.entry(leader).or_insert_with(|| {
            let fetcher = Arc::new(Fetcher {
                leader,
                partitions: Mutex::default(),
                changed: Notify::new(),
                round: AtomicUsize::new(0),
            });
            self.metadata.runtime.spawn(run(self.metadata.clone(), fetcher.clone()));
            fetcher
        });
        fetcher.partitions.lock().insert(tp, Fetched { replica, not_before: None, backoff: FIRST_BACKOFF });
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

type InFlight = Vec<(Arc<Replica>, FetchOut)>;

async fn run(metadata: Arc<Metadata>, fetcher: Arc<Fetcher>) {
    let mut connection: Option<(HostPort, Peer)> = None;
    let mut backoff = FIRST_BACKOFF;
    loop {
        let Some(address) = fetcher.address(&metadata) else {
            // There is nothing to fetch, or the leader is unknown. Either change comes with new metadata.
            fetcher.wait(&metadata).await;
            continue;
        };
        if connection.as_ref().is_none_or(|(at, peer)| *at != address || peer.is_broken()) {
            let client_id = format!("broker-{}-fetcher-{}", metadata.runtime.node(), fetcher.leader);
            match fetcher.connect(&metadata, &address, &client_id).await {
                Ok(peer) => connection = Some((address, peer)),
                Err(error) => {
                    tracing::debug!(node = metadata.runtime.node(), leader = fetcher.leader, %error, "fetcher");
                    fetcher.pause(backoff).await;
                    backoff =
                        (backoff * 2).min(Duration::from_millis(metadata.runtime.config.replica_fetch_backoff_ms));
                    continue;
                }
            }
        }
        let Some((_, peer)) = &connection else { continue };
        match fetch_once(&metadata, &fetcher, peer).await {
            Ok(()) => backoff = FIRST_BACKOFF,
            Err(error) => {
                tracing::debug!(node = metadata.runtime.node(), leader = fetcher.leader, %error, "fetcher");
                connection = None;
                fetcher.pause(backoff).await;
                backoff = (backoff * 2).min(Duration::from_millis(metadata.runtime.config.replica_fetch_backoff_ms));
            }
        }
    }
}

/// Sends a request and processes the response. If more partitions become due meanwhile, asks the leader to release the
/// pending request: there is never a second one in flight.
async fn fetch_once(metadata: &Arc<Metadata>, fetcher: &Fetcher, peer: &Peer) -> Result<(), PeerError> {
    let (request, in_flight, wake) = fetcher.request(metadata);
    if in_flight.is_empty() {
        fetcher.wait_until(wake).await;
        return Ok(());
    }
    let response = peer.send(FETCH_VERSION, &request)?;
    let mut response = std::pin::pin!(time::timeout(patience(metadata), response));
    let response = tokio::select! {
        biased;
        response = &mut response => response,
        () = fetcher.wait_until(wake) => {
            // An empty fetch makes the leader answer the fetch that it is holding for this follower.
            peer.send(FETCH_VERSION, &fetcher.empty_request(metadata).into())?;
            response.await
        }
    };
    let response = response.map_err(|_| PeerError::Lost)?.unwrap_or(Err(PeerError::Lost))?;
    let ResponseKind::Fetch(response) = response else {
        return Err(PeerError::Malformed("not a fetch response".into()));
    };
    if response.error_code != 0 {
        return Err(PeerError::Malformed(format!("fetch error {}", response.error_code)));
    }
    let answers: HashMap<TopicPartition, &PartitionData> = response
        .responses
        .iter()
        .flat_map(|t| {
            let topic = TopicId(t.topic_id.as_u128());
            t.partitions.iter().map(move |p| (TopicPartition { topic, partition: p.partition_index }, p))
        })
        .collect();
    let all: usize = answers.values().filter_map(|p| p.records.as_ref()).map(Bytes::len).sum();
    for (replica, sent) in in_flight {
        let failed = match answers.get(&replica.tp) {
            Some(answer) => {
                let mut records = answer.records.clone().unwrap_or_default();
                if metadata.runtime.config.log_dir.is_none() {
                    records = kept(records, all);
                }
                if replica.is_throttled_follower() {
                    metadata.replicas.throttles.follower.record(metadata.runtime.clock.now(), records.len());
                }
                take(fetcher.leader, &replica, &sent, answer, &records)
            }
            None => true,
        };
        fetcher.outcome(metadata, replica.tp, failed);
    }
    Ok(())
}

/// Timeout for a leader's response. A leader that is stopped, not killed, keeps its connections.
fn patience(metadata: &Metadata) -> Duration {
    Duration::from_millis(metadata.runtime.config.replica_fetch_wait_ms + metadata.runtime.config.replica_lag_ms)
}

/// Processes the response for one partition. Returns true if the next fetch should be delayed.
fn take(leader: NodeId, replica: &Arc<Replica>, sent: &FetchOut, answer: &PartitionData, records: &Bytes) -> bool {
    // The leader's partition took no step for this response (it does not know the topic yet, or its disk failed). So
    // ours takes none either, and the fetch counts as lost.
    if matches!(
        ResponseError::try_from_code(answer.error_code),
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
    let diverging = &answer.diverging_epoch;
    let response = FetchedIn {
        error: answer.error_code,
        diverging: (diverging.end_offset >= 0).then_some((diverging.epoch, diverging.end_offset)),
        high_watermark: answer.high_watermark,
        log_start: answer.log_start_offset,
        batches: &headers,
    };
    match replica.fetched(sent, leader, &response, &batches) {
        Some(FetchEffect::Appended | FetchEffect::Truncated | FetchEffect::BegunAnew) => false,
        Some(FetchEffect::Ignored) | None => true,
    }
}

impl Fetcher {
    /// The leader's address, if there is something to fetch.
    fn address(&self, metadata: &Metadata) -> Option<HostPort> {
        if self.partitions.lock().is_empty() {
            return None;
        }
        metadata.address_of(self.leader)
    }

    /// Connects, and makes the leader discard everything sent over an earlier connection: an abandoned fetch must not
    /// be processed after its successor was sent.
    async fn connect(&self, metadata: &Metadata, address: &HostPort, client_id: &str) -> Result<Peer, PeerError> {
        let begin = async {
            let peer = Peer::connect(address, client_id, metadata.runtime.sink.clone(), MAX_RESPONSE).await?;
            let request = self.empty_request(metadata).with_session_epoch(0);
            peer.call(FETCH_VERSION, &request.into()).await?;
            Ok(peer)
        };
        time::timeout(patience(metadata), begin).await.unwrap_or(Err(PeerError::Lost))
    }

    /// The next request, for all partitions that are due, and the time at which another one becomes due.
    fn request(&self, metadata: &Metadata) -> (RequestKind, InFlight, Option<Instant>) {
        let (now, mut wake) = (time::now(), None::<Instant>);
        let mut due = Vec::new();
        for fetched in self.partitions.lock().values() {
            match fetched.not_before {
                Some(at) if at > now => wake = Some(wake.map_or(at, |w| w.min(at))),
                _ => due.push(fetched.replica.clone()),
            }
        }
        let round = self.round.fetch_add(1, Ordering::Relaxed);
        let first = round.checked_rem(due.len()).unwrap_or(0);
        due.rotate_left(first);
        let (epoch, throttle, clock) =
            (metadata.registration.epoch(), &metadata.replicas.throttles.follower, metadata.runtime.clock.now());
        let mut topics: Vec<FetchTopic> = Vec::new();
        let mut in_flight = Vec::with_capacity(due.len());
        for replica in due {
            if replica.must_pause(clock, throttle) {
                let again = now + Duration::from_millis(metadata.runtime.config.replica_fetch_backoff_ms);
                wake = Some(wake.map_or(again, |w| w.min(again)));
                continue;
            }
            let Some(sent) = replica.fetch(self.leader, epoch) else { continue };
            let mut partition = FetchPartition::default();
            partition.partition = replica.tp.partition;
            partition.current_leader_epoch = sent.leader_epoch;
            partition.fetch_offset = sent.fetch_offset;
            partition.last_fetched_epoch = sent.last_fetched_epoch;
            partition.log_start_offset = sent.log_start;
            partition.partition_max_bytes = metadata.runtime.config.replica_fetch_max_bytes as i32;
            let id = Uuid::from_u128(replica.tp.topic.0);
            match topics.last_mut() {
                Some(topic) if topic.topic_id == id => topic.partitions.push(partition),
                _ => {
                    let mut topic = FetchTopic::default();
                    topic.topic_id = id;
                    topic.partitions.push(partition);
                    topics.push(topic);
                }
            }
            in_flight.push((replica, sent));
        }
        let mut request = self.empty_request(metadata);
        request.topics = topics;
        (request.into(), in_flight, wake)
    }

    fn empty_request(&self, metadata: &Metadata) -> FetchRequest {
        let mut request = FetchRequest::default();
        request.replica_state.replica_id = metadata.runtime.node().into();
        request.replica_state.replica_epoch = metadata.registration.epoch();
        request.max_wait_ms = metadata.runtime.config.replica_fetch_wait_ms as i32;
        request.min_bytes = 1;
        request.max_bytes = metadata.runtime.config.replica_fetch_response_max_bytes as i32;
        request
    }

    fn outcome(&self, metadata: &Metadata, tp: TopicPartition, failed: bool) {
        let mut partitions = self.partitions.lock();
        let Some(fetched) = partitions.get_mut(&tp) else { return };
        if failed {
            fetched.not_before = Some(time::now() + fetched.backoff);
            let longest = Duration::from_millis(metadata.runtime.config.replica_fetch_backoff_ms);
            fetched.backoff = (fetched.backoff * 2).min(longest);
        } else {
            (fetched.not_before, fetched.backoff) = (None, FIRST_BACKOFF);
        }
    }

    async fn pause(&self, pause: Duration) {
        let _ = time::timeout(pause, self.changed.notified()).await;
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
    async fn only_failed_partitions_back_off() {
        let mut broker = TestBroker::new(Config::default());
        let [a, b] = ["a", "b"].map(|topic| broker.create(topic, &[2, 1]));
        let metadata = broker.parts.api.metadata.clone();
        let mut fetchers = Fetchers::new(metadata.clone());
        [a, b].into_iter().for_each(|tp| fetchers.follow(broker.replica(tp), Some(2)));
        let fetcher = fetchers.fetchers[&2].clone();
        let asked = || {
            let (_, in_flight, wake) = fetcher.request(&metadata);
            (in_flight.iter().map(|(replica, _)| replica.tp).collect::<Vec<_>>(), wake.is_some())
        };
        assert_eq!(asked().0.len(), 2);
        fetcher.outcome(&metadata, a, true);
        fetcher.outcome(&metadata, b, false);
        assert_eq!(asked(), (vec![b], true));
        let backoff = || fetcher.partitions.lock()[&a].backoff;
        assert_eq!(backoff(), FIRST_BACKOFF * 2);
        (0..20).for_each(|_| fetcher.outcome(&metadata, a, true));
        assert_eq!(backoff(), Duration::from_millis(metadata.runtime.config.replica_fetch_backoff_ms));
        fetcher.outcome(&metadata, a, false);
        assert_eq!((asked().0.len(), backoff()), (2, FIRST_BACKOFF));
        metadata.runtime.shut_down().await;
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn corrupt_records_are_not_appended() {
        let mut broker = TestBroker::new(Config::default());
        let tp = broker.create("t", &[2, 1]);
        let replica = broker.replica(tp);
        // The batch as stored in the leader's log.
        let sent = one_batch("a");
        let records = Bytes::from([&batch::stamp(&sent.header, 0, 0), &sent.bytes[16..]].concat());
        let answer = PartitionData::default().with_high_watermark(0).with_log_start_offset(0);
        let damaged = Bytes::from([&records[..records.len() - 1], &[0xff]].concat());
        for (records, end) in [(damaged, 0), (records, 1)] {
            let sent = replica.fetch(2, 0).unwrap();
            assert_eq!(take(2, &replica, &sent, &answer, &records), end == 0);
            assert_eq!(replica.ask(-1, false, |partition, _| Ok(partition.log_end())), Ok(end));
        }
    }
}

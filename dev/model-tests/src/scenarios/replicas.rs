//! The replicas of one partition of a coordinator's topic. This is minimal replication with the usual events: appends,
//! fetches and leader changes.

use bellwether_trace::{
    Change, ErrorCode, Event, FetchEffect, FetchResult, Line, NodeId, PartitionState, TopicId, TopicPartition,
};

use super::{BROKER_EPOCHS, CONTROLLER, OFFSETS, record, two_brokers};

/// A broker's log and high watermark.
struct Log<R> {
    broker_epoch: i64,
    records: Vec<(i32, R)>,
    /// (epoch, start offset), ascending.
    epochs: Vec<(i32, i64)>,
    high_watermark: i64,
}

impl<R> Log<R> {
    fn end(&self) -> i64 {
        self.records.len() as i64
    }

    fn last_epoch(&self) -> i32 {
        self.epochs.last().map_or(-1, |(epoch, _)| *epoch)
    }

    fn begin(&mut self, epoch: i32) {
        if self.last_epoch() < epoch {
            self.epochs.retain(|(_, start)| *start < self.records.len() as i64);
            self.epochs.push((epoch, self.end()));
        }
    }
}

/// Brokers that are in sync unless they are cut off, with records of type `R`. Each method adds its events to a
/// trace.
pub struct Replicas<R> {
    logs: Vec<Log<R>>,
    leader: usize,
    state: PartitionState,
    /// The last offset of the metadata log.
    metadata: i64,
}

fn node(at: usize) -> NodeId {
    at as NodeId + 1
}

impl<R: Clone> Replicas<R> {
    /// Creates at least two brokers, of which the first leads. Also returns the trace of their start.
    pub fn new(brokers: usize) -> (Self, Vec<Line>) {
        Self::of_topic("__consumer_offsets", brokers)
    }

    /// Like [`Replicas::new`], for a topic with another name and the same id.
    pub fn of_topic(topic: &str, brokers: usize) -> (Self, Vec<Line>) {
        let (mut lines, mut metadata) = two_brokers();
        let mut epochs = BROKER_EPOCHS.to_vec();
        for broker in (epochs.len()..brokers).map(node) {
            let at = metadata + 1;
            let register =
                Event::Register { broker, broker_epoch: at, clean: false, metadata_offset: at, changes: vec![] };
            record(&mut lines, broker, Event::Start { logs: vec![], clean: false });
            record(&mut lines, CONTROLLER, register);
            metadata = at + 1;
            record(&mut lines, CONTROLLER, Event::Unfence { broker, metadata_offset: metadata, changes: vec![] });
            epochs.push(at);
        }
        let replicas: Vec<NodeId> = (0..epochs.len()).map(node).collect();
        let state = PartitionState { leader: Some(1), isr: replicas.clone(), replicas, ..PartitionState::default() };
        let log = |broker_epoch| Log { broker_epoch, records: Vec::new(), epochs: Vec::new(), high_watermark: 0 };
        let logs = epochs.into_iter().map(log).collect();
        let mut replicas = Replicas { logs, leader: 0, state: state.clone(), metadata: metadata + 2 };
        let (topic, metadata_offset) = (topic.into(), replicas.metadata);
        let created =
            Event::Create { tp: OFFSETS, topic, min_isr: 1, unclean: false, elr: false, metadata_offset, state };
        record(&mut lines, CONTROLLER, created);
        replicas.apply(&mut lines);
        (replicas, lines)
    }

    /// The current leader epoch.
    pub fn leader_epoch(&self) -> i32 {
        self.state.leader_epoch
    }

    /// Leaves offsets of the metadata log to records of other topics. Returns the last of them.
    pub fn reserve_metadata(&mut self, records: i64) -> i64 {
        self.metadata += records;
        self.metadata
    }

    /// The leader's records.
    pub fn records(&self) -> impl Iterator<Item = &R> {
        self.logs[self.leader].records.iter().map(|(_, record)| record)
    }

    /// The end of the leader's log.
    pub fn end(&self) -> i64 {
        self.logs[self.leader].end()
    }

    /// The leader's high watermark.
    pub fn high_watermark(&self) -> i64 {
        self.logs[self.leader].high_watermark
    }

    /// The broker that leads next.
    pub fn successor(&self) -> usize {
        (self.leader + 1) % self.logs.len()
    }

    /// Adds an event of the leader.
    pub fn trace(&self, lines: &mut Vec<Line>, event: Event) {
        record(lines, node(self.leader), event);
    }

    /// The leader appends a batch. Returns its end.
    pub fn append(&mut self, lines: &mut Vec<Line>, records: Vec<R>) -> i64 {
        let (leader_epoch, base_offset) = (self.state.leader_epoch, self.end());
        self.logs[self.leader].records.extend(records.into_iter().map(|record| (leader_epoch, record)));
        let log_end = self.end();
        self.trace(lines, Event::Produce { tp: OFFSETS, leader_epoch, base_offset, log_end, acks: 1, producer: None });
        log_end
    }

    /// Moves leadership to the successor, with its copy of the log.
    pub fn elect(&mut self, lines: &mut Vec<Line>) {
        self.choose_successor(lines);
        self.apply(lines);
    }

    /// Leadership goes round and returns to the leader. The brokers learn only of the last election.
    pub fn reelect(&mut self, lines: &mut Vec<Line>) {
        (0..self.logs.len()).for_each(|_| self.choose_successor(lines));
        self.apply(lines);
    }

    /// The controller fences the leader, which does not learn of that, and elects the successor. Returns the former.
    pub(crate) fn cut_off_leader(&mut self, lines: &mut Vec<Line>) -> NodeId {
        let broker = node(self.leader);
        self.state.isr.retain(|member| *member != broker);
        // One record fences the broker, and another changes the partition.
        self.metadata += 1;
        let changes = vec![self.next_leadership()];
        record(lines, CONTROLLER, Event::Fence { broker, metadata_offset: self.metadata, changes });
        self.apply(lines);
        broker
    }

    fn choose_successor(&mut self, lines: &mut Vec<Line>) {
        let change = self.next_leadership();
        record(lines, CONTROLLER, Event::Elect { unclean: false, metadata_offset: self.metadata, change });
    }

    fn next_leadership(&mut self) -> Change {
        self.leader = self.successor();
        self.state.leader = Some(node(self.leader));
        self.state.leader_epoch += 1;
        self.state.partition_epoch += 1;
        self.metadata += 1;
        Change { tp: OFFSETS, state: self.state.clone() }
    }

    /// The controller creates another topic, and deletes it.
    pub fn delete_topic(&mut self, lines: &mut Vec<Line>, topic: TopicId) {
        let (tp, name, metadata_offset) =
            (TopicPartition { topic, partition: 0 }, topic.to_string(), self.metadata + 2);
        let state = PartitionState { leader: Some(1), isr: vec![1], replicas: vec![1], ..PartitionState::default() };
        let created = Event::Create { tp, topic: name, min_isr: 1, unclean: false, elr: false, metadata_offset, state };
        record(lines, CONTROLLER, created);
        self.metadata += 3;
        record(lines, CONTROLLER, Event::DeleteTopic { topic, metadata_offset: self.metadata });
    }

    /// The successor copies the log up to `end`, learns the high watermark, and is elected.
    pub fn hand_over(&mut self, lines: &mut Vec<Line>, end: i64) {
        while self.fetch(lines, self.successor(), end, false).is_none() {}
        self.elect(lines);
    }

    /// The followers copy the log up to `end` and fetch again, and the leader commits up to `end`.
    pub fn commit(&mut self, lines: &mut Vec<Line>, end: i64) {
        let leader = self.leader;
        let isr = self.state.isr.clone();
        for follower in (0..self.logs.len()).filter(|at| *at != leader && isr.contains(&node(*at))) {
            while self.fetch(lines, follower, end, false).is_none_or(|offset| offset < end) {}
        }
        self.raise(lines, end);
    }

    /// The successor fetches until everything is committed. Returns the high watermark.
    pub(crate) fn catch_up(&mut self, lines: &mut Vec<Line>) -> i64 {
        // Three rounds: truncate diverging records, copy missing ones, then let the leader see the follower's new
        // position.
        for _ in 0..3 {
            self.fetch(lines, self.successor(), self.end(), true);
        }
        self.high_watermark()
    }

    fn raise(&mut self, lines: &mut Vec<Line>, high_watermark: i64) {
        self.logs[self.leader].high_watermark = high_watermark;
        self.trace(lines, Event::HighWatermark { tp: OFFSETS, high_watermark });
    }

    /// The brokers in the ISR apply the current leadership.
    fn apply(&mut self, lines: &mut Vec<Line>) {
        self.logs[self.leader].begin(self.state.leader_epoch);
        for (at, log) in self.logs.iter().enumerate().filter(|(at, _)| self.state.isr.contains(&node(*at))) {
            let (log_end, high_watermark) = (log.end(), log.high_watermark);
            let (metadata_offset, state) = (self.metadata, self.state.clone());
            record(lines, node(at), Event::Apply { tp: OFFSETS, metadata_offset, state, log_end, high_watermark });
        }
    }

    /// A follower fetches once, and gets only records below `limit`. With `commits`, the leader raises its high
    /// watermark to the fetch offset before it responds. Returns that offset, or None if the logs diverge.
    pub fn fetch(&mut self, lines: &mut Vec<Line>, f: usize, limit: i64, commits: bool) -> Option<i64> {
        let (l, tp) = (self.leader, OFFSETS);
        let (leader, follower, leader_epoch) = (node(l), node(f), self.state.leader_epoch);
        let (fetch_offset, last_fetched_epoch) = (self.logs[f].end(), self.logs[f].last_epoch());
        let broker_epoch = self.logs[f].broker_epoch;
        record(
            lines,
            follower,
            Event::Fetch { tp, leader, leader_epoch, fetch_offset, last_fetched_epoch, broker_epoch },
        );
        let epochs = &self.logs[l].epochs;
        let later = epochs.partition_point(|(epoch, _)| *epoch <= last_fetched_epoch);
        let epoch = epochs[..later].last().map_or(last_fetched_epoch, |(epoch, _)| *epoch);
        let end = epochs.get(later).map_or(self.end(), |(_, start)| *start);
        let diverges = last_fetched_epoch >= 0 && (epoch < last_fetched_epoch || end < fetch_offset);
        let answer = if diverges { FetchResult::Diverging { epoch, end } } else { FetchResult::Ok };
        let received =
            Event::Receive { tp, follower, leader_epoch, fetch_offset, last_fetched_epoch, broker_epoch, answer };
        record(lines, leader, received);
        let effect = if let FetchResult::Diverging { epoch, end } = answer {
            let log = &mut self.logs[f];
            // The epoch may end earlier in the follower's log.
            let end = log.epochs.iter().find(|(own, _)| *own > epoch).map_or(end, |(_, start)| end.min(*start));
            log.records.truncate(end as usize);
            log.epochs.retain(|(_, start)| *start < end);
            log.high_watermark = log.high_watermark.min(end);
            FetchEffect::Truncated
        } else {
            if commits && fetch_offset > self.high_watermark() {
                self.raise(lines, fetch_offset);
            }
            let (end, high_watermark, error) = (limit.max(fetch_offset), self.high_watermark(), ErrorCode::None);
            record(lines, leader, Event::Respond { tp, follower, fetch_offset, end, high_watermark, error });
            let missing = self.logs[l].records[fetch_offset as usize..end as usize].to_vec();
            let log = &mut self.logs[f];
            for (epoch, record) in missing {
                log.begin(epoch);
                log.records.push((epoch, record));
            }
            log.high_watermark = high_watermark.min(log.end());
            FetchEffect::Appended
        };
        let (log_end, high_watermark) = (self.logs[f].end(), self.logs[f].high_watermark);
        record(lines, follower, Event::Fetched { tp, leader, request: None, effect, log_end, high_watermark });
        (effect == FetchEffect::Appended).then_some(fetch_offset)
    }
}

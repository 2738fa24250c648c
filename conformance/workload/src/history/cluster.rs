//! What clients saw in a whole cluster, including deleted and recreated topics, and groups.
//!
//! A topic name may have several incarnations, each with its own topic id. Which incarnation has a record is only known
//! when the record is acknowledged. So all calls are stored, and the check builds a [`History`] for each incarnation.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_wire::Uuid;
use bytes::Bytes;

use super::{
    GroupHistory, GroupJudgement, Guarantee, History, Judgement, NotUnique, ProducerIndex, SendOutcome, SentIndex,
    TopicPartition,
};

/// The topic in which coordinators store groups and their offsets.
const OFFSETS: &str = "__consumer_offsets";

/// The log of a partition, in one incarnation of its topic.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Log {
    /// The topic and the partition.
    pub place: TopicPartition,
    /// The topic id; all zeros if the cluster does not report it.
    pub topic_id: Uuid,
}

impl Log {
    /// A partition of the topic with this id.
    pub fn new(topic: &str, topic_id: Uuid, partition: i32) -> Log {
        Log { place: TopicPartition { topic: topic.to_owned(), partition }, topic_id }
    }
}

/// A reader of one log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ReaderIndex(usize);

struct Sent {
    producer: ProducerIndex,
    place: TopicPartition,
    value: Bytes,
    /// The id of the topic in which the record was acknowledged, and the offset if known.
    acknowledged: Option<(Uuid, Option<i64>)>,
}

struct Reader {
    log: Log,
    group: Option<String>,
    position: i64,
}

enum Read {
    /// The reader continues at an offset other than the next.
    Moves(ReaderIndex, i64),
    Record(ReaderIndex, i64, Bytes),
}

/// The result of [`ClusterHistory::check`].
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ClusterJudgement {
    /// By topic name, one judgement for each incarnation that clients saw.
    pub topics: BTreeMap<String, Vec<Judgement>>,
    /// By group name.
    pub groups: BTreeMap<String, GroupJudgement>,
    /// Number of records served by followers.
    pub from_followers: u64,
}

impl ClusterJudgement {
    /// All anomalies, formatted for reports.
    pub fn anomalies(&self) -> Vec<String> {
        let topics = self
            .topics
            .iter()
            .flat_map(|(name, incarnations)| incarnations.iter().map(move |incarnation| (name, incarnation)));
        let topics = topics
            .flat_map(|(name, incarnation)| incarnation.anomalies.iter().map(move |wrong| format!("{name}: {wrong}")));
        let groups = self.groups.iter();
        let groups = groups.flat_map(|(name, group)| group.anomalies.iter().map(move |w| format!("{name}: {w}")));
        topics.chain(groups).collect()
    }

    /// Number of anomalies of each kind.
    pub fn kinds(&self) -> BTreeMap<&'static str, u64> {
        let topics = self
            .topics
            .values()
            .flatten()
            .flat_map(|incarnation| incarnation.anomalies.iter().map(|wrong| wrong.kind()));
        let groups = self.groups.values().flat_map(|group| group.anomalies.iter().map(|wrong| wrong.kind()));
        let mut kinds = BTreeMap::new();
        topics.chain(groups).for_each(|kind| *kinds.entry(kind).or_default() += 1);
        kinds
    }

    /// The sum of all topic judgements.
    pub fn of_topics(&self) -> Judgement {
        let mut all = Judgement::default();
        for one in self.topics.values().flatten() {
            all.acknowledged += one.acknowledged;
            all.found += one.found;
            all.deleted += one.deleted;
            all.unknown += one.unknown;
            all.acknowledged_weakly += one.acknowledged_weakly;
            all.found_weakly += one.found_weakly;
            all.read += one.read;
            all.log += one.log;
            all.anomalies.extend(one.anomalies.iter().cloned());
        }
        all
    }
}

/// Everything that clients saw in a cluster.
#[derive(Default)]
pub struct ClusterHistory {
    producers: Vec<Guarantee>,
    sent: Vec<Sent>,
    values: BTreeSet<Bytes>,
    readers: Vec<Reader>,
    reads: Vec<Read>,
    /// By partition, the offset below which an operator may have deleted records.
    deletions: BTreeMap<TopicPartition, i64>,
    /// Topics that an operator may have deleted.
    ended: BTreeSet<String>,
    may_lose: BTreeSet<String>,
    logs: BTreeMap<Log, Vec<(i64, Bytes)>>,
    groups: BTreeMap<String, GroupHistory>,
    from_followers: u64,
    /// Number of acknowledged batches of durable producers.
    batches: BTreeMap<TopicPartition, u64>,
}

impl ClusterHistory {
    /// Adds a producer, with the guarantees of its configuration.
    pub fn producer(&mut self, guarantee: Guarantee) -> ProducerIndex {
        self.producers.push(guarantee);
        ProducerIndex(self.producers.len() - 1)
    }

    /// Adds a record that is about to be sent. For each producer and partition, call this in sending order.
    pub fn sent(
        &mut self,
        producer: ProducerIndex,
        place: &TopicPartition,
        value: Bytes,
    ) -> Result<SentIndex, NotUnique> {
        if !self.values.insert(value.clone()) {
            return Err(NotUnique);
        }
        self.sent.push(Sent { producer, place: place.clone(), value, acknowledged: None });
        Ok(SentIndex(self.sent.len() - 1))
    }

    /// Notes that a batch was acknowledged in the topic with this id, with its offset if the broker returned one.
    /// Without this call the batch's outcome is unknown.
    pub fn acknowledged(&mut self, batch: &[SentIndex], topic_id: Uuid, offset: Option<i64>) {
        for (index, sent) in batch.iter().enumerate() {
            if let Some(record) = self.sent.get_mut(sent.0) {
                record.acknowledged = Some((topic_id, offset.map(|offset| offset + index as i64)));
            }
        }
        let first = batch.first().and_then(|sent| self.sent.get(sent.0));
        if let Some(record) = first.filter(|record| self.producers[record.producer.0].durable) {
            *self.batches.entry(record.place.clone()).or_default() += 1;
        }
    }

    /// Number of batches of durable producers acknowledged in a partition so far.
    pub fn acknowledged_batches(&self, place: &TopicPartition) -> u64 {
        self.batches.get(place).copied().unwrap_or_default()
    }

    /// A client starts reading a log at an offset, for a group or on its own.
    pub fn reader(&mut self, log: Log, group: Option<&str>, offset: i64) -> ReaderIndex {
        self.readers.push(Reader { log, group: group.map(str::to_owned), position: offset });
        let reader = ReaderIndex(self.readers.len() - 1);
        self.reads.push(Read::Moves(reader, offset));
        reader
    }

    /// A reader was told that its position is not in the log, and continues at another one.
    pub fn reader_moves(&mut self, reader: ReaderIndex, offset: i64) {
        self.reads.push(Read::Moves(reader, offset));
        if let Some(reader) = self.readers.get_mut(reader.0) {
            reader.position = offset;
        }
    }

    /// A reader got a record. Call this in reading order.
    pub fn read(&mut self, reader: ReaderIndex, offset: i64, value: Bytes) {
        self.reads.push(Read::Record(reader, offset, value));
        let Some(reader) = self.readers.get_mut(reader.0) else { return };
        reader.position = offset + 1;
        if let Some(group) = reader.group.as_ref().and_then(|group| self.groups.get_mut(group)) {
            group.delivered(&reader.log.place, offset);
        }
    }

    /// A follower served this many records (KIP-392).
    pub fn followers_served(&mut self, records: usize) {
        self.from_followers += records as u64;
    }

    /// The next offset expected by a reader.
    pub fn position(&self, reader: ReaderIndex) -> Option<i64> {
        self.readers.get(reader.0).map(|reader| reader.position)
    }

    /// An operator is about to delete the records of a partition below an offset.
    pub fn deletes_records(&mut self, place: &TopicPartition, below: i64) {
        let deleted = self.deletions.entry(place.clone()).or_default();
        *deleted = below.max(*deleted);
    }

    /// An operator is about to delete a topic.
    pub fn deletes_topic(&mut self, topic: &str) {
        self.ended.insert(topic.to_owned());
        self.groups.values_mut().for_each(|group| group.forgets(topic));
    }

    /// Whether an operator may have deleted a topic.
    pub fn may_be_gone(&self, topic: &str) -> bool {
        self.ended.contains(topic)
    }

    /// Allows a topic to lose records: see [`History::may_lose`]. For the offsets topic, groups are then not checked.
    pub fn may_lose(&mut self, topic: &str) {
        self.may_lose.insert(topic.to_owned());
    }

    /// Whether a topic may lose records.
    pub fn is_at_risk(&self, topic: &str) -> bool {
        self.may_lose.contains(topic)
    }

    /// The history of a group.
    pub fn group(&mut self, group: &str) -> &mut GroupHistory {
        self.groups.entry(group.to_owned()).or_default()
    }

    /// The names of all groups.
    pub fn groups(&self) -> impl Iterator<Item = &str> {
        self.groups.keys().map(String::as_str)
    }

    /// Adds a complete log, read back after all writes have ended.
    pub fn found(&mut self, log: Log, records: Vec<(i64, Bytes)>) {
        self.logs.insert(log, records);
    }

    /// Checks everything. If a topic's logs were not read back, only its reads are checked.
    pub fn check(&self) -> ClusterJudgement {
        let logs = self.readers.iter().map(|reader| &reader.log).chain(self.logs.keys());
        let mut partitions: BTreeMap<(&str, Uuid), BTreeSet<i32>> = BTreeMap::new();
        for log in logs {
            partitions.entry((&log.place.topic, log.topic_id)).or_default().insert(log.place.partition);
        }
        let mut judgement = ClusterJudgement { from_followers: self.from_followers, ..ClusterJudgement::default() };
        for ((topic, id), partitions) in partitions {
            let incarnation = self.incarnation(topic, id);
            let log = |partition| Log::new(topic, id, partition);
            let whole = partitions.iter().all(|partition| self.logs.contains_key(&log(*partition)));
            let judged = if whole { incarnation.check() } else { incarnation.check_reads_only() };
            judgement.topics.entry(topic.to_owned()).or_default().push(judged);
        }
        let due = self.due();
        for (name, group) in &self.groups {
            let mut judged = group.check(&due);
            if self.may_lose.contains(OFFSETS) {
                judged.anomalies.clear();
            }
            judgement.groups.insert(name.clone(), judged);
        }
        judgement
    }

    /// The history of one incarnation of a topic.
    fn incarnation(&self, topic: &str, id: Uuid) -> History {
        let mut history = History::default();
        for guarantee in &self.producers {
            history.producer(*guarantee);
        }
        if self.may_lose.contains(topic) {
            history.may_lose();
        }
        for (place, below) in self.deletions.iter().filter(|(place, _)| place.topic == topic) {
            history.deletes(place.partition, *below);
        }
        for sent in self.sent.iter().filter(|sent| sent.place.topic == topic) {
            let outcome = match sent.acknowledged {
                Some((incarnation, _)) if incarnation != id => continue,
                Some((_, offset)) => SendOutcome::Acknowledged(offset),
                None => SendOutcome::Unknown,
            };
            if let Ok(index) = history.sent(sent.producer, sent.place.partition, sent.value.clone()) {
                history.settled(index, outcome);
            }
        }
        for read in &self.reads {
            let (Read::Moves(index, offset) | Read::Record(index, offset, _)) = read;
            let log = &self.readers[index.0].log;
            if (log.topic_id, &*log.place.topic) != (id, topic) {
                continue;
            }
            match read {
                Read::Moves(..) => history.reader_moves(index.0 as u32, log.place.partition, *offset),
                Read::Record(_, _, value) => {
                    history.read(index.0 as u32, log.place.partition, *offset, value.clone());
                }
            }
        }
        for (log, records) in self.logs.iter().filter(|(log, _)| (log.topic_id, &*log.place.topic) == (id, topic)) {
            for (offset, value) in records {
                history.found(log.place.partition, *offset, value.clone());
            }
        }
        history
    }

    /// The records that groups must not miss: those that were acknowledged to durable producers and not deleted, in
    /// topics that were never deleted.
    fn due(&self) -> BTreeMap<TopicPartition, Vec<i64>> {
        let mut due: BTreeMap<TopicPartition, Vec<i64>> = BTreeMap::new();
        for sent in &self.sent {
            let Some((_, Some(offset))) = sent.acknowledged else { continue };
            let durable = self.producers[sent.producer.0].durable && !self.may_lose.contains(&sent.place.topic);
            let there = offset >= self.deletions.get(&sent.place).copied().unwrap_or_default();
            if durable && there && !self.ended.contains(&sent.place.topic) {
                due.entry(sent.place.clone()).or_default().push(offset);
            }
        }
        due
    }
}

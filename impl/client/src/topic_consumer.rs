//! A consumer of whole topics, like Kafka's: it follows the metadata, stays in its group, finds its positions, fetches
//! and commits.
//!
//! It works only inside [`TopicConsumer::next_records`], whose future may be dropped at any point. A position moves
//! forward only in [`TopicConsumer::advance`], so nothing is committed before its owner has handled it.

mod fetch;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::Duration;

use bellwether_env::time::{self, Instant};
use bellwether_wire::{BatchError, ResponseError, Uuid, batch};
use futures_util::StreamExt as _;
use futures_util::future::LocalBoxFuture;
use futures_util::stream::FuturesUnordered;

use crate::request::{self, TopicPartition};
use crate::retries::{commits_again, fetches_again, goes_on, waits_for_topic};
use crate::{
    Aborted, Assignor, Change, Client, ClientError, Consumed, LATEST, Member, MemberConfig, Metadata, Position, Warn,
};
use fetch::{Part, Wanted};

/// What a consumer reads.
pub enum Source {
    /// One topic, as a member of a group.
    Topic(String),
    /// The topics whose names pass this test, as a member of a group.
    Matching(Box<dyn Fn(&str) -> bool>),
    /// One partition without a group, from an offset or from `EARLIEST` or `LATEST`.
    Partition(TopicPartition, i64),
}

/// The settings of a [`TopicConsumer`].
pub struct TopicConsumerConfig {
    /// Its group. The topic in it is not used.
    pub member: MemberConfig,
    /// `partition.assignment.strategy`.
    pub assignors: Vec<Assignor>,
    /// `auto.offset.reset`, as a time in ms, or `EARLIEST` or `LATEST`. None forbids a reset.
    pub reset: Option<i64>,
    /// `allow.auto.create.topics`.
    pub creates_topics: bool,
    /// `exclude.internal.topics`.
    pub skips_internal: bool,
    /// `metadata.max.age.ms`.
    pub max_age: Duration,
    /// `auto.commit.interval.ms`. None if offsets are not committed.
    pub commit_interval: Option<Duration>,
    /// How long a commit is retried.
    pub commit_timeout: Duration,
    /// How it fetches.
    pub fetch: FetchConfig,
    /// Gets its warnings.
    pub warn: Warn,
}

/// The settings of a fetch.
#[derive(Clone, Copy, Debug)]
pub struct FetchConfig {
    /// `isolation.level=read_committed`.
    pub read_committed: bool,
    /// `fetch.max.wait.ms`.
    pub max_wait: Duration,
    /// `fetch.min.bytes`.
    pub min_bytes: i32,
    /// `fetch.max.bytes`.
    pub max_bytes: i32,
    /// `max.partition.fetch.bytes`.
    pub partition_bytes: i32,
}

/// Why a consumer cannot go on.
#[derive(Debug)]
pub enum ConsumeError {
    /// A request has failed.
    Client(ClientError),
    /// The broker has returned an error for this topic.
    Topic(String, ResponseError),
    /// These partitions have no committed offset, and a reset is forbidden.
    NoOffset(Vec<TopicPartition>),
    /// The leader's log differs from what was read from this offset on, and a reset is forbidden.
    Truncated(TopicPartition, i64),
    /// A batch cannot be decoded.
    Corrupt(TopicPartition, BatchError),
}

impl From<ClientError> for ConsumeError {
    fn from(error: ClientError) -> ConsumeError {
        ConsumeError::Client(error)
    }
}

/// The records of one partition in a response.
pub struct PartitionRecords {
    /// The partition.
    pub partition: TopicPartition,
    /// The records, in order.
    pub records: Vec<Consumed>,
    /// The position after them, and after any markers and aborted records that follow.
    end: Position,
}

/// What is known of the position in an assigned partition.
#[derive(Clone, Copy, PartialEq)]
enum Progress {
    /// It is at the group's offset, which is not known yet.
    OfGroup,
    /// It is at this time, or at `EARLIEST` or `LATEST`. None if a reset is forbidden.
    Reset(Option<i64>),
    At(Position),
}

/// A fetch in flight, which gives its broker's address and the result.
type Fetch = LocalBoxFuture<'static, (String, Result<Vec<Part>, ClientError>)>;

/// A consumer of whole topics, or of one partition.
pub struct TopicConsumer {
    client: Client,
    /// It has its own connections, because a fetch that waits delays all later requests.
    fetching: Client,
    source: Source,
    config: TopicConsumerConfig,
    /// None for a single partition.
    member: Option<Member>,
    subscribed: Option<BTreeSet<String>>,
    /// The ids of the topics that its positions belong to.
    topic_ids: BTreeMap<String, Uuid>,
    metadata_due: Instant,
    commit_due: Instant,
    /// The assigned partitions.
    progress: BTreeMap<TopicPartition, Progress>,
    /// Where the consumer was in partitions that it gave up. It goes on there if it gets one back without an offset.
    earlier: BTreeMap<TopicPartition, Position>,
    /// At most one fetch for each broker, and the addresses of those brokers.
    fetches: FuturesUnordered<Fetch>,
    busy: BTreeSet<String>,
    arrived: VecDeque<Part>,
}

impl TopicConsumer {
    /// A consumer that has sent no request yet.
    pub fn new(client: &Client, source: Source, config: TopicConsumerConfig) -> TopicConsumer {
        let mut progress = BTreeMap::new();
        if let Source::Partition(partition, offset) = &source {
            let start = if *offset < 0 { Progress::Reset(Some(*offset)) } else { Progress::At(Position::at(*offset)) };
            progress.insert(partition.clone(), start);
        }
        let member = || Member::new(client, config.member.clone()).offering(config.assignors.clone());
        TopicConsumer {
            client: client.clone(),
            fetching: client.sibling(),
            member: progress.is_empty().then(member),
            subscribed: None,
            topic_ids: BTreeMap::new(),
            metadata_due: time::now(),
            commit_due: time::now() + config.commit_interval.unwrap_or_default(),
            earlier: BTreeMap::new(),
            fetches: FuturesUnordered::new(),
            busy: BTreeSet::new(),
            arrived: VecDeque::new(),
            source,
            config,
            progress,
        }
    }

    /// Waits for records.
    pub async fn next_records(&mut self) -> Result<PartitionRecords, ConsumeError> {
        loop {
            match self.step().await {
                Ok(Some(fetched)) if fetched.records.is_empty() => self.advance(fetched, 0),
                Ok(Some(fetched)) => return Ok(fetched),
                Ok(None) => {}
                Err(ConsumeError::Client(error)) if goes_on(&error) => {
                    self.metadata_due = time::now();
                    self.client.back_off(&error, self.config.warn).await;
                }
                Err(error) => return Err(error),
            }
        }
    }

    /// Moves past the first `handled` of these records. The others are read again.
    pub fn advance(&mut self, fetched: PartitionRecords, handled: usize) {
        let position = match handled.checked_sub(1).and_then(|last| fetched.records.get(last)) {
            _ if handled >= fetched.records.len() => fetched.end,
            Some(last) => Position { offset: last.record.offset + 1, epoch: last.leader_epoch },
            None => return,
        };
        self.progress.insert(fetched.partition, Progress::At(position));
    }

    /// Commits, and leaves the group.
    pub async fn close(mut self) {
        self.commit().await;
        if let Some(member) = self.member.take().filter(|_| self.subscribed.is_some()) {
            // If this fails, the member's session expires.
            let _ = member.leave(Duration::ZERO).await;
        }
    }

    async fn step(&mut self) -> Result<Option<PartitionRecords>, ConsumeError> {
        if time::now() >= self.metadata_due {
            self.refresh().await?;
        }
        if let Some(member) = self.member.as_mut().filter(|member| member.due() <= time::now()) {
            match member.beat().await? {
                Change::None => {}
                Change::Lost => self.assign(Vec::new()),
                Change::Assigned(_) => {
                    let assigned = TopicPartition::all_in(member.assignment()).collect();
                    self.commit().await;
                    self.assign(assigned);
                    self.metadata_due = time::now();
                }
            }
            return Ok(None);
        }
        if let Some(interval) = self.config.commit_interval.filter(|_| time::now() >= self.commit_due) {
            self.commit().await;
            self.commit_due = time::now() + interval;
        }
        self.find_positions().await?;
        if let Some(part) = self.arrived.pop_front() {
            return self.open(part);
        }
        self.start_fetches();
        let timers = [self.member.as_ref().map(Member::due), self.config.commit_interval.map(|_| self.commit_due)];
        let due = timers.into_iter().flatten().fold(self.metadata_due, Instant::min);
        tokio::select! {
            biased;
            Some((address, parts)) = self.fetches.next() => {
                self.busy.remove(&address);
                self.arrived.extend(parts?);
            }
            () = time::sleep_until(due) => {}
        }
        Ok(None)
    }

    /// Learns the topics and their leaders, and joins the group again if the topics have changed.
    async fn refresh(&mut self) -> Result<(), ConsumeError> {
        let request = match &self.source {
            Source::Matching(_) => request::all_topics(),
            Source::Topic(topic) | Source::Partition(TopicPartition { topic, .. }, _) => {
                let of_group = self.member.iter().flat_map(Member::topics_of_group).filter(|other| other != topic);
                let topics = Vec::from_iter(of_group.chain([topic.as_str()]));
                request::metadata_of(&topics).with_allow_auto_topic_creation(self.config.creates_topics)
            }
        };
        // A topic enters the subscription only when it exists, so that the group's leader learns of it then.
        let (mut names, mut is_complete, mut has_grown) = (BTreeSet::new(), true, false);
        for topic in self.client.describe(request).await?.topics {
            let name = topic.name.map(|name| name.to_string()).unwrap_or_default();
            let error = ResponseError::try_from_code(topic.error_code);
            if let (Some(member), None) = (&mut self.member, error) {
                has_grown |= member.has_grown(&name, topic.partitions.len());
            }
            let is_wanted = match &self.source {
                Source::Matching(matches) => matches(&name) && !(topic.is_internal && self.config.skips_internal),
                Source::Topic(topic) | Source::Partition(TopicPartition { topic, .. }, _) => *topic == name,
            };
            match error {
                _ if !is_wanted => {}
                Some(error) if waits_for_topic(error) => is_complete = false,
                Some(error) => return Err(ConsumeError::Topic(name, error)),
                None => _ = names.insert(name),
            }
        }
        if self.subscribed.as_ref() != Some(&names) || has_grown {
            self.commit().await;
            if let Some(member) = &mut self.member {
                member.subscribe(names.clone());
                let assigned = TopicPartition::all_in(member.assignment()).collect();
                self.assign(assigned);
            }
            self.subscribed = Some(names);
        }
        let metadata = self.client.metadata();
        if positions(&self.progress).any(|(partition, position)| is_stale(&metadata, partition, position)) {
            self.client.turn_to_next_broker();
        }
        is_complete &= self.progress.keys().all(|it| metadata.leader(&it.topic, it.index).is_some());
        self.metadata_due = time::now() + if is_complete { self.config.max_age } else { self.client.config().backoff };
        Ok(())
    }

    fn assign(&mut self, partitions: Vec<TopicPartition>) {
        let mut before = std::mem::take(&mut self.progress);
        for partition in partitions {
            self.progress.insert(partition.clone(), before.remove(&partition).unwrap_or(Progress::OfGroup));
        }
        self.earlier.extend(positions(&before).map(|(partition, position)| (partition.clone(), position)));
    }

    async fn find_positions(&mut self) -> Result<(), ConsumeError> {
        let unknown = self.progress.iter().filter(|(_, progress)| **progress == Progress::OfGroup);
        let unknown = Vec::from_iter(unknown.map(|(partition, _)| partition.clone()));
        if !unknown.is_empty() {
            let committed = self.client.group_offsets(&self.config.member.group, Some(&unknown)).await?;
            for partition in unknown {
                let position = committed.get(&partition).or(self.earlier.get(&partition)).copied();
                self.progress.insert(partition, position.map_or(Progress::Reset(self.config.reset), Progress::At));
            }
        }
        let (metadata, mut by_time) = (self.client.metadata(), BTreeMap::<_, Vec<_>>::new());
        for (partition, progress) in &self.progress {
            if let Progress::Reset(time) = progress
                && metadata.leader(&partition.topic, partition.index).is_some()
            {
                by_time.entry(*time).or_default().push(partition.clone());
            }
        }
        let read_committed = self.config.fetch.read_committed;
        for (time, partitions) in by_time {
            let Some(time) = time else { return Err(ConsumeError::NoOffset(partitions)) };
            let mut offsets = self.client.offsets_at(&partitions, time, read_committed).await?;
            // No record is as late as the time.
            let later = Vec::from_iter(offsets.iter().filter(|(_, offset)| **offset < 0).map(|(it, _)| it.clone()));
            if !later.is_empty() {
                offsets.extend(self.client.offsets_at(&later, LATEST, read_committed).await?);
            }
            self.progress.extend(offsets.into_iter().map(|(it, offset)| (it, Progress::At(Position::at(offset)))));
        }
        Ok(())
    }

    /// A topic that is created again begins its leader epochs anew, so those of its positions mean nothing.
    fn forget_epochs_of_replaced_topics(&mut self) {
        for (name, topic) in &self.client.metadata().topics {
            if self.topic_ids.insert(name.clone(), topic.id).is_none_or(|before| before == topic.id) {
                continue;
            }
            self.earlier.retain(|partition, _| partition.topic != *name);
            for (_, progress) in self.progress.iter_mut().filter(|(partition, _)| partition.topic == *name) {
                if let Progress::At(position) = progress {
                    *position = Position::at(position.offset);
                }
            }
        }
    }

    fn start_fetches(&mut self) {
        self.forget_epochs_of_replaced_topics();
        let (metadata, mut by_leader) = (self.client.metadata(), BTreeMap::<&str, Wanted>::new());
        for (partition, position) in positions(&self.progress) {
            match metadata
                .leader(&partition.topic, partition.index)
                .filter(|_| !is_stale(&metadata, partition, position))
            {
                Some((leader, _)) if self.busy.contains(leader) => {}
                Some((leader, epoch)) => {
                    _ = by_leader.entry(leader).or_default().insert(partition.clone(), (position, epoch))
                }
                // Any request for metadata may have shown that the leader is gone.
                None => self.metadata_due = self.metadata_due.min(time::now() + self.client.config().backoff),
            }
        }
        for (leader, wanted) in by_leader {
            let (client, config, address) = (self.fetching.clone(), self.config.fetch, leader.to_owned());
            self.busy.insert(address.clone());
            self.fetches.push(Box::pin(async move {
                let parts = fetch::fetch(&client, config, &address, wanted).await;
                (address, parts)
            }));
        }
    }

    /// Decodes a part of a response, unless the partition was revoked or its position has moved since the request.
    fn open(&mut self, (partition, mut position, data): Part) -> Result<Option<PartitionRecords>, ConsumeError> {
        if self.progress.get(&partition) != Some(&Progress::At(position)) {
            return Ok(None);
        }
        let may_reset = self.config.reset.is_some();
        match ResponseError::try_from_code(data.error_code) {
            Some(ResponseError::OffsetOutOfRange) if may_reset => {
                self.progress.insert(partition, Progress::Reset(self.config.reset));
                return Ok(None);
            }
            Some(error) if fetches_again(error) => {
                let failure = ClientError::Broker { what: format!("Fetch {partition}"), error };
                if !error.is_retriable() {
                    (self.config.warn)(&failure.to_string());
                }
                return Err(failure.into());
            }
            Some(error) => return Err(ConsumeError::Topic(partition.topic, error)),
            None => {}
        }
        let asked = position.offset;
        if position.rewind(&data) && position.offset < asked {
            if !may_reset {
                return Err(ConsumeError::Truncated(partition, position.offset));
            }
            let to = position.offset;
            (self.config.warn)(&format!(
                "The log of {partition} was truncated: going back from offset {asked} to {to}"
            ));
        }
        let aborted = data.aborted_transactions.filter(|_| self.config.fetch.read_committed).unwrap_or_default();
        let batches = batch::split_fetched(&data.records.unwrap_or_default());
        match batches.and_then(|batches| position.read(&batches, Aborted::new(&aborted))) {
            Ok(records) => Ok(Some(PartitionRecords { partition, records, end: position })),
            Err(error) => Err(ConsumeError::Corrupt(partition, error)),
        }
    }

    /// Commits all known positions. Like Kafka's consumer, it only warns if that fails.
    async fn commit(&self) {
        let Some(member) = self.member.as_ref().filter(|_| self.config.commit_interval.is_some()) else { return };
        let (offsets, warn) = (Vec::from_iter(positions(&self.progress)), self.config.warn);
        let commit = async || self.client.commit_offsets(member.commit_request(), &offsets).await;
        match self.client.retry(self.config.commit_timeout, warn, commits_again, commit).await {
            Some(Ok(())) => {}
            Some(Err(error)) => warn(&format!("Auto-commit of offsets failed: {error}")),
            None => warn("Auto-commit of offsets failed: the group's coordinator is not available"),
        }
    }
}

/// Whether the metadata is from an earlier leader epoch than the last record that was read (KIP-320). The leader that it
/// names was deposed, and would make the consumer go back to its own, shorter log.
fn is_stale(metadata: &Metadata, partition: &TopicPartition, position: Position) -> bool {
    metadata.leader(&partition.topic, partition.index).is_some_and(|(_, epoch)| (0..position.epoch).contains(&epoch))
}

fn positions(progress: &BTreeMap<TopicPartition, Progress>) -> impl Iterator<Item = (&TopicPartition, Position)> {
    progress.iter().filter_map(|(partition, progress)| match progress {
        Progress::At(position) => Some((partition, *position)),
        _ => None,
    })
}

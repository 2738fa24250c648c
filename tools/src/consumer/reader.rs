//! The consumer behind the tool: follows the metadata, stays in its group, finds its positions, fetches and commits.
//!
//! It works only inside [`Reader::next`], whose future may be dropped at any point. A position moves only in
//! [`Reader::advance`], so nothing is committed before it is printed.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::Duration;

use bellwether_client::{Change, EARLIEST, LATEST, Member, MemberConfig, Protocol};
use bellwether_wire::ResponseError;
use futures_util::StreamExt as _;
use futures_util::future::LocalBoxFuture;
use futures_util::stream::FuturesUnordered;
use regex_automata::meta::Regex;
use tokio::time::{Instant, sleep_until};

use super::fetch::{Fetched, Fetcher, Part};
use crate::admin::{Admin, Committed, Node, To, Topic, TopicPartition, all_topics, metadata_of};
use crate::failure::{Exception, Outcome, check, unsupported};
use crate::java::{self, join};
use crate::properties::Properties;

pub enum Source {
    Topic(String),
    Matching(Regex),
    /// One partition, from an offset or from `EARLIEST` or `LATEST`.
    Partition(TopicPartition, i64),
}

#[derive(Clone, Copy, PartialEq)]
enum Position {
    /// At the group's offset, which is not known yet.
    OfGroup,
    /// At this time, or at `EARLIEST` or `LATEST`. None if the user has forbidden a reset.
    Reset(Option<i64>),
    At(Committed),
}

/// A fetch in flight, which gives its broker's id and the result.
type Fetch = LocalBoxFuture<'static, (i32, Result<Vec<Part>, Exception>)>;

pub struct Reader {
    admin: Admin,
    source: Source,
    group: String,
    /// None for a single partition.
    member: Option<Member>,
    subscribed: Option<BTreeSet<String>>,
    /// `auto.offset.reset`, as a time.
    reset: Option<i64>,
    read_committed: bool,
    creates_topics: bool,
    skips_internal: bool,
    max_age: Duration,
    /// None if offsets are not committed.
    commit_interval: Option<Duration>,
    metadata_due: Instant,
    commit_due: Instant,
    leaders: BTreeMap<TopicPartition, Node>,
    /// The assigned partitions.
    positions: BTreeMap<TopicPartition, Position>,
    /// Where the reader was in partitions that it gave up. It goes on there if it gets one back without an offset.
    earlier: BTreeMap<TopicPartition, Committed>,
    fetcher: Fetcher,
    /// At most one fetch for each broker, and those brokers.
    fetches: FuturesUnordered<Fetch>,
    busy: BTreeSet<i32>,
    arrived: VecDeque<Part>,
}

impl Reader {
    pub async fn new(servers: &str, source: Source, properties: &Properties) -> Outcome<Reader> {
        properties.refuse(&["interceptor.classes", "group.remote.assignor"])?;
        if properties.get("partition.assignment.strategy").is_some_and(|classes| !classes.contains(".RangeAssignor")) {
            return unsupported("a partition.assignment.strategy without RangeAssignor");
        }
        let reset = match properties.get("auto.offset.reset").unwrap_or_default() {
            "earliest" => Some(EARLIEST),
            "latest" => Some(LATEST),
            "none" => None,
            other => match other.strip_prefix("by_duration:").and_then(java::duration) {
                Some(duration @ 0..) => Some((java::now() - duration).max(0)),
                _ => {
                    let why = "The value must be either 'earliest', 'latest', 'none' or of the format \
                        'by_duration:<PnDTnHnMn.nS.>'.";
                    return properties.invalid(
                        "auto.offset.reset",
                        &format!("Invalid value `{other}` for configuration auto.offset.reset. {why}"),
                    );
                }
            },
        };
        let read_committed =
            properties.choice("isolation.level", "read_uncommitted", &["read_committed", "read_uncommitted"])? == 0;
        let protocol = match properties.get("group.protocol").unwrap_or("classic").to_ascii_lowercase().as_str() {
            "classic" => Protocol::Classic,
            "consumer" => Protocol::Consumer,
            _ => {
                return properties
                    .invalid("group.protocol", "String must be one of (case insensitive): CLASSIC, CONSUMER");
            }
        };
        let config = MemberConfig {
            group: properties.get("group.id").unwrap_or_default().to_owned(),
            topic: String::new(),
            protocol,
            instance: properties.get("group.instance.id").map(str::to_owned),
            session_timeout: properties.duration("session.timeout.ms", 45_000)?,
            rebalance_timeout: properties.duration("max.poll.interval.ms", 300_000)?,
            heartbeat: properties.duration("heartbeat.interval.ms", 3000)?,
        };
        let admin = Admin::new(servers, properties, ("console-consumer", "Failed to construct kafka consumer")).await?;
        let (group, mut positions) = (config.group.clone(), BTreeMap::new());
        if let Source::Partition(partition, offset) = &source {
            positions.insert(
                partition.clone(),
                if *offset < 0 { Position::Reset(Some(*offset)) } else { Position::At(Committed::at(*offset)) },
            );
        }
        let commit_interval = properties.duration("auto.commit.interval.ms", 5000)?;
        Ok(Reader {
            member: positions.is_empty().then(|| Member::new(&admin.client, config)),
            fetcher: Fetcher::new(&admin.client, properties, read_committed)?,
            creates_topics: properties.flag("allow.auto.create.topics", true)?,
            skips_internal: properties.flag("exclude.internal.topics", true)?,
            max_age: properties.duration("metadata.max.age.ms", 300_000)?.max(admin.client.config().backoff),
            commit_interval: properties
                .flag("enable.auto.commit", true)?
                .then_some(commit_interval.max(admin.client.config().backoff)),
            metadata_due: Instant::now(),
            commit_due: Instant::now() + commit_interval,
            subscribed: None,
            leaders: BTreeMap::new(),
            earlier: BTreeMap::new(),
            fetches: FuturesUnordered::new(),
            busy: BTreeSet::new(),
            arrived: VecDeque::new(),
            admin,
            source,
            group,
            reset,
            read_committed,
            positions,
        })
    }

    /// Waits for records.
    pub async fn next(&mut self) -> Result<Fetched, Exception> {
        loop {
            match self.step().await {
                Ok(Some(fetched)) if fetched.records.is_empty() => self.advance(fetched),
                Ok(Some(fetched)) => return Ok(fetched),
                Ok(None) => {}
                Err(error) if error.is_retriable() => {
                    self.metadata_due = Instant::now();
                    self.admin.back_off(&error).await;
                }
                Err(error) if error.is(ResponseError::GroupAuthorizationFailed) => {
                    return Err(error.saying(format!("Not authorized to access group: {}", self.group)));
                }
                Err(error) => return Err(error),
            }
        }
    }

    /// Moves past records that were printed.
    pub fn advance(&mut self, fetched: Fetched) {
        self.positions.insert(fetched.partition, Position::At(fetched.next));
    }

    /// Commits, and leaves the group.
    pub async fn close(mut self) {
        self.commit().await;
        if let Some(member) = self.member.take().filter(|_| self.subscribed.is_some()) {
            // If this fails, the member's session expires.
            let _ = member.leave().await;
        }
    }

    async fn step(&mut self) -> Result<Option<Fetched>, Exception> {
        if Instant::now() >= self.metadata_due {
            self.refresh().await?;
        }
        if let Some(member) = self.member.as_mut().filter(|member| member.due() <= Instant::now()) {
            match member.beat().await? {
                Change::None => {}
                Change::Lost => self.assign(Vec::new()),
                Change::Assigned(_) => {
                    let assigned = TopicPartition::all_in(member.assignment()).collect();
                    self.commit().await;
                    self.assign(assigned);
                    self.metadata_due = Instant::now();
                }
            }
            return Ok(None);
        }
        if let Some(interval) = self.commit_interval.filter(|_| Instant::now() >= self.commit_due) {
            self.commit().await;
            self.commit_due = Instant::now() + interval;
        }
        self.find_positions().await?;
        if let Some(part) = self.arrived.pop_front() {
            return self.open(part);
        }
        self.start_fetches();
        let beat = self.member.as_ref().map(Member::due);
        let due = [beat, self.commit_interval.map(|_| self.commit_due)]
            .into_iter()
            .flatten()
            .fold(self.metadata_due, Instant::min);
        tokio::select! {
            biased;
            Some((node, parts)) = self.fetches.next() => {
                self.busy.remove(&node);
                self.arrived.extend(parts?);
            }
            () = sleep_until(due) => {}
        }
        Ok(None)
    }

    /// Learns the topics and their leaders, and joins the group again if the topics have changed.
    async fn refresh(&mut self) -> Result<(), Exception> {
        let request = match &self.source {
            Source::Matching(_) => all_topics(),
            Source::Topic(topic) | Source::Partition(TopicPartition { topic, .. }, _) => {
                metadata_of([topic]).with_allow_auto_topic_creation(self.creates_topics)
            }
        };
        let mut topics = Topic::all_in(&self.admin.once(To::Any, request).await?);
        if let Source::Matching(pattern) = &self.source {
            topics.retain(|topic| pattern.is_match(&topic.name) && !(topic.is_internal && self.skips_internal));
        }
        topics
            .iter()
            .filter_map(|topic| topic.check().err())
            .find(|error| !error.is_retriable())
            .map_or(Ok(()), Err)?;
        self.leaders.clear();
        for topic in &topics {
            let leaders = TopicPartition::all_of(topic).zip(&topic.partitions);
            self.leaders.extend(leaders.filter_map(|(partition, it)| Some((partition, it.leader.clone()?))));
        }
        // A topic enters the subscription only when it exists, so that the group's leader learns of it then.
        let names =
            BTreeSet::from_iter(topics.iter().filter(|topic| topic.error.is_ok()).map(|topic| topic.name.clone()));
        let has_grown = |topic: &Topic| {
            self.member
                .as_ref()
                .and_then(|it| it.partitions_shared(&topic.name))
                .is_some_and(|count| count < topic.partitions.len())
        };
        if self.subscribed.as_ref() != Some(&names) || topics.iter().any(has_grown) {
            self.commit().await;
            if let Some(member) = &mut self.member {
                member.subscribe(names.clone());
                let assigned = TopicPartition::all_in(member.assignment()).collect();
                self.assign(assigned);
            }
            self.subscribed = Some(names);
        }
        let is_complete = topics.iter().all(|topic| topic.error.is_ok())
            && self.positions.keys().all(|it| self.leaders.contains_key(it));
        self.metadata_due =
            Instant::now() + if is_complete { self.max_age } else { self.admin.client.config().backoff };
        Ok(())
    }

    fn assign(&mut self, partitions: Vec<TopicPartition>) {
        let mut before = std::mem::take(&mut self.positions);
        for partition in partitions {
            self.positions.insert(partition.clone(), before.remove(&partition).unwrap_or(Position::OfGroup));
        }
        self.earlier.extend(known(&before).map(|(partition, position)| (partition.clone(), position)));
    }

    async fn find_positions(&mut self) -> Result<(), Exception> {
        let unknown =
            Vec::from_iter(self.positions.iter().filter(|(_, it)| **it == Position::OfGroup).map(|(it, _)| it.clone()));
        if !unknown.is_empty() {
            let committed = self.admin.committed(&self.group, Some(&unknown)).await?;
            for partition in unknown {
                let position = committed.get(&partition).or(self.earlier.get(&partition));
                self.positions.insert(partition, position.map_or(Position::Reset(self.reset), |it| Position::At(*it)));
            }
        }
        let mut by_time = BTreeMap::<_, Vec<_>>::new();
        for (partition, position) in self.positions.iter().filter(|(it, _)| self.leaders.contains_key(it)) {
            if let Position::Reset(time) = position {
                by_time.entry(*time).or_default().push(partition.clone());
            }
        }
        for (time, partitions) in by_time {
            let Some(time) = time else {
                let why = format!("Undefined offset with no reset policy for partitions: [{}]", join(partitions, ", "));
                return Err(Exception::new("org.apache.kafka.clients.consumer.NoOffsetForPartitionException", why));
            };
            let mut offsets = self.admin.list_offsets(&partitions, time, self.read_committed).await?;
            // No record is as late as the time.
            let later = Vec::from_iter(offsets.iter().filter(|(_, offset)| **offset < 0).map(|(it, _)| it.clone()));
            if !later.is_empty() {
                offsets.extend(self.admin.list_offsets(&later, LATEST, self.read_committed).await?);
            }
            self.positions.extend(
                offsets.into_iter().map(|(partition, offset)| (partition, Position::At(Committed::at(offset)))),
            );
        }
        Ok(())
    }

    fn start_fetches(&mut self) {
        let mut by_leader = BTreeMap::new();
        for (partition, position) in known(&self.positions) {
            if let Some(leader) = self.leaders.get(partition).filter(|leader| !self.busy.contains(&leader.id)) {
                by_leader
                    .entry((leader.id, leader.address()))
                    .or_insert(Vec::new())
                    .push((partition.clone(), position.offset));
            }
        }
        for ((node, address), offsets) in by_leader {
            let fetch = self.fetcher.clone().fetch(address, offsets);
            self.busy.insert(node);
            self.fetches.push(Box::pin(async move { (node, fetch.await) }));
        }
    }

    /// Decodes a part of a response, unless the partition was revoked or its position has moved since the request.
    fn open(&mut self, (partition, offset, data): Part) -> Result<Option<Fetched>, Exception> {
        let Some(&Position::At(position)) = self.positions.get(&partition) else { return Ok(None) };
        match check(data.error_code, &None) {
            _ if position.offset != offset => Ok(None),
            Ok(()) => Fetched::decode(partition, position, data, self.read_committed).map(Some),
            Err(error) if error.is(ResponseError::OffsetOutOfRange) && self.reset.is_some() => {
                self.positions.insert(partition, Position::Reset(self.reset));
                Ok(None)
            }
            Err(error) if error.is(ResponseError::TopicAuthorizationFailed) => {
                Err(error.saying(format!("Not authorized to access topics: [{}]", partition.topic)))
            }
            Err(error) => Err(error),
        }
    }

    /// Commits all known positions. Like Kafka's consumer, it only warns if that fails.
    async fn commit(&self) {
        let Some(member) = self.member.as_ref().filter(|_| self.commit_interval.is_some()) else { return };
        let commit = async || self.admin.commit(member.commit_request(), known(&self.positions)).await;
        if let Err(error) = self.admin.retry("offsetCommit", commit).await {
            self.admin.warn(&format!("Auto-commit of offsets failed: {error}"));
        }
    }
}

fn known(positions: &BTreeMap<TopicPartition, Position>) -> impl Iterator<Item = (&TopicPartition, Committed)> {
    positions
        .iter()
        .filter_map(|(partition, position)| if let Position::At(it) = position { Some((partition, *it)) } else { None })
}

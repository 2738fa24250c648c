//! A group member: reads its assigned partitions, and commits its positions.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_env::task::{self, JoinHandle};
use bellwether_env::time::{self, Instant};
use bellwether_trace::IntoMap as _;
use bellwether_wire::batch::Record;
use tokio::sync::mpsc;

use super::plan::MemberPlan;
use super::{Context, Stage, first_offset, is_expected_under_faults, lock};
use crate::history::{CommitIndex, CommitOutcome, Log, ReaderIndex, TopicPartition};
use crate::journal::{Entry, Kind, Operation};
use bellwether_client::{Change, Client, ClientError, Consumer, Member, MemberConfig, ResponseError};

/// Runs a member's plan.
pub(super) async fn run(mut context: Context, plan: MemberPlan) -> Vec<String> {
    let started = time::now();
    let after = |ms| started + Duration::from_millis(ms);
    if time::timeout_at(after(plan.joins_ms), context.reaches(Stage::Draining)).await.is_ok() {
        return Vec::new();
    }
    let leaves = plan.leaves_ms.map(after);
    let config = MemberConfig {
        group: plan.group.clone(),
        topic: plan.topic.clone(),
        protocol: plan.protocol,
        instance: plan.static_id.clone(),
        session_timeout: context.config.session_timeout,
        rebalance_timeout: context.config.rebalance_timeout,
        heartbeat: context.config.heartbeat,
    };
    let (events, inbox) = mpsc::channel(1);
    let commits = time::now() + Duration::from_millis(plan.commit_every_ms);
    let reading = BTreeMap::new();
    let member = Member::new(&context.client, config);
    let member = if context.repeats { member.that_repeats() } else { member };
    let mut reads = Reads { member, context, plan, events, inbox, reading, commits, last: 0 };
    match reads.until(leaves).await {
        Ok(()) => reads.go().await,
        Err(error) => vec![format!("a member of {} was rejected: {error}", reads.plan.group)],
    }
}

/// A partition assigned to the member.
struct Reading {
    /// The number of its reader; messages from earlier readers are ignored.
    number: u64,
    task: JoinHandle<()>,
    reader: Option<ReaderIndex>,
    /// The next offset to read, once known, and the committed offset.
    position: Option<i64>,
    committed: Option<i64>,
}

impl Drop for Reading {
    fn drop(&mut self) {
        self.task.abort();
    }
}

/// A message from the reader of a partition.
enum ReaderEvent {
    /// The reader starts at an offset of this log. The last field is the committed offset, if any.
    Begins(Log, i64, Option<i64>),
    /// The reader's position is not in the log, and it continues at this offset.
    Moves(i64),
    Records(Vec<Record>),
}

/// A member and its partitions.
struct Reads {
    context: Context,
    plan: MemberPlan,
    member: Member,
    events: mpsc::Sender<(i32, u64, ReaderEvent)>,
    inbox: mpsc::Receiver<(i32, u64, ReaderEvent)>,
    reading: BTreeMap<i32, Reading>,
    /// When the next commit is due.
    commits: Instant,
    last: u64,
}

impl Reads {
    /// Runs until the member must leave. An error ends the member.
    async fn until(&mut self, leaves: Option<Instant>) -> Result<(), ClientError> {
        let (mut context, mut last_error) = (self.context.clone(), None);
        loop {
            let draining = self.context.is(Stage::Draining);
            // Like a real client, the member waits for the response to each heartbeat. librdkafka's mock cluster repeats
            // an assignment only after a connection has broken.
            let is_due = self.member.due() <= time::now();
            let is_reading = !is_due && !self.reading.is_empty();
            tokio::select! {
                biased;
                () = context.reaches(Stage::Ending) => return Ok(()),
                () = at(leaves), if !draining => return Ok(()),
                () = time::sleep_until(self.member.due()), if !is_due => {}
                change = self.member.beat(), if is_due => match change {
                    Ok(change) => self.take(change).await,
                    Err(error) if may_come_again(&error) => {
                        // The heartbeat is retried every few milliseconds, so note each error only once.
                        if last_error.replace(error.clone()).as_ref() != Some(&error) {
                            self.note("sends a join or a heartbeat").end::<()>(&Err(error));
                        }
                    }
                    Err(error) if is_replaced(&error) => {
                        // Another client has taken this member's place, so it must not rejoin.
                        self.reading.clear();
                        return Ok(());
                    }
                    Err(error) => return Err(error),
                },
                () = time::sleep_until(self.commits), if is_reading => {
                    self.commit(|_| true).await;
                    self.commits = time::now() + Duration::from_millis(self.plan.commit_every_ms.max(1));
                }
                Some((partition, number, event)) = self.inbox.recv(), if is_reading => {
                    self.on_event(partition, number, event);
                }
            }
        }
    }

    /// Applies an assignment.
    async fn take(&mut self, change: Change) {
        let assigned = match change {
            Change::None => return,
            Change::Lost => {
                self.note("is out of its group, and joins again").end(&Ok(()));
                return self.reading.clear();
            }
            Change::Assigned(assigned) => assigned,
        };
        let goes = |partition: &i32| !assigned.contains(partition);
        if self.reading.keys().any(goes) {
            self.commit(goes).await;
            self.reading.retain(|partition, _| !goes(partition));
        }
        let places = assigned.iter().map(|partition| self.place(*partition));
        let mut history = lock(&self.context.history);
        history.group(&self.plan.group).assigned(self.member.name(), self.member.epoch(), places);
        drop(history);
        for partition in assigned.iter().filter(|partition| !self.reading.contains_key(partition)) {
            self.context.config.journal.note(|| self.operation(Kind::Assign, *partition));
        }
        for partition in assigned {
            if !self.reading.contains_key(&partition) {
                self.last += 1;
                let reader = Reader {
                    client: self.context.client.with_retry_timeout(Duration::ZERO),
                    context: self.context.clone(),
                    group: self.plan.group.clone(),
                    topic: self.plan.topic.clone(),
                    partition,
                    number: self.last,
                    events: self.events.clone(),
                };
                let task = task::spawn(reader.run());
                let (number, reader, position, committed) = (self.last, None, None, None);
                self.reading.insert(partition, Reading { number, task, reader, position, committed });
            }
        }
    }

    fn place(&self, partition: i32) -> TopicPartition {
        TopicPartition { topic: self.plan.topic.clone(), partition }
    }

    fn note(&self, what: &str) -> Entry {
        self.context
            .config
            .journal
            .begin(|| Operation::new(&self.context.name, Kind::Other).for_group(&self.plan.group).with(what))
    }

    fn operation(&self, kind: Kind, partition: i32) -> Operation {
        let operation = self.context.operation(kind, &self.plan.topic, partition);
        operation.for_group(&self.plan.group).with(&format!("epoch {}", self.member.epoch()))
    }

    fn on_event(&mut self, partition: i32, number: u64, event: ReaderEvent) {
        let Some(reading) = self.reading.get_mut(&partition).filter(|reading| reading.number == number) else { return };
        let mut history = lock(&self.context.history);
        match (event, reading.reader) {
            (ReaderEvent::Begins(log, position, committed), _) => {
                reading.reader = Some(history.reader(log, Some(&self.plan.group), position));
                (reading.position, reading.committed) = (Some(position), committed);
            }
            (ReaderEvent::Moves(position), Some(reader)) => {
                history.reader_moves(reader, position);
                reading.position = Some(position);
            }
            (ReaderEvent::Records(records), Some(reader)) => {
                self.context.config.journal.note(|| {
                    let offsets =
                        reading.position.unwrap_or_default()..records.last().map_or(0, |last| last.offset + 1);
                    let poll = self.context.operation(Kind::Poll, &self.plan.topic, partition);
                    poll.for_group(&self.plan.group).got(offsets, &records)
                });
                for record in records {
                    reading.position = Some(record.offset + 1);
                    history.read(reader, record.offset, record.value.unwrap_or_default());
                }
            }
            _ => {}
        }
    }

    /// Commits the positions of some of its partitions.
    async fn commit(&mut self, which: impl Fn(&i32) -> bool) {
        let due = self
            .reading
            .iter()
            .filter(|(partition, reading)| which(partition) && reading.position != reading.committed);
        let due: BTreeMap<i32, i64> =
            due.filter_map(|(partition, reading)| Some((*partition, reading.position?))).into_map();
        if due.is_empty() {
            return;
        }
        let begun: BTreeMap<i32, CommitIndex> = {
            let mut history = lock(&self.context.history);
            let group = history.group(&self.plan.group);
            let begin = |(partition, offset): (&i32, &i64)| {
                let index = group.commits(self.member.name(), self.member.epoch(), self.place(*partition), *offset);
                (*partition, index)
            };
            due.iter().map(begin).into_map()
        };
        let note = |(partition, offset): (&i32, &i64)| {
            (*partition, self.context.config.journal.begin(|| self.operation(Kind::Commit, *partition).at(*offset)))
        };
        let mut entries: BTreeMap<i32, Entry> = due.iter().map(note).into_map();
        // Without a response the outcome stays unknown.
        let Ok((node, errors)) = self.member.commit(&due).await else { return };
        let mut history = lock(&self.context.history);
        for (partition, error) in errors {
            let Some(index) = begun.get(&partition) else { continue };
            let outcome = match error {
                None => CommitOutcome::Acknowledged(node),
                Some(error) if is_refusal(error) => CommitOutcome::Refused,
                Some(_) => CommitOutcome::Unknown,
            };
            history.group(&self.plan.group).committed(*index, outcome);
            if let Some(entry) = entries.remove(&partition) {
                entry.end(
                    &error.map_or(Ok(()), |error| Err(ClientError::Broker { what: "OffsetCommit".into(), error })),
                );
            }
            if let (None, Some(reading)) = (error, self.reading.get_mut(&partition)) {
                reading.committed = due.get(&partition).copied();
            }
        }
    }

    async fn go(mut self) -> Vec<String> {
        if self.plan.says_goodbye {
            self.commit(|_| true).await;
            // If the request is lost, the group waits until the session times out.
            self.note("leaves").end(&self.member.leave_within(self.context.config.leaves_within).await);
        }
        Vec::new()
    }
}

async fn at(moment: Option<Instant>) {
    match moment {
        Some(moment) => time::sleep_until(moment).await,
        None => std::future::pending().await,
    }
}

/// Errors after which a client retries. UNRELEASED_INSTANCE_ID is one of them: the previous member's session has not
/// ended yet, and a supervisor would restart the client.
fn may_come_again(error: &ClientError) -> bool {
    is_expected_under_faults(error) || error.broker_error() == Some(ResponseError::UnreleasedInstanceId)
}

/// Another client has joined with the same instance id.
fn is_replaced(error: &ClientError) -> bool {
    error.broker_error() == Some(ResponseError::FencedInstanceId)
}

/// Errors with which a coordinator rejects the committing member without writing anything.
fn is_refusal(error: ResponseError) -> bool {
    let refusals = [
        ResponseError::UnknownMemberId,
        ResponseError::IllegalGeneration,
        ResponseError::StaleMemberEpoch,
        ResponseError::FencedMemberEpoch,
        ResponseError::FencedInstanceId,
        ResponseError::RebalanceInProgress,
    ];
    refusals.contains(&error)
}

/// Reads one partition for a member, from the group's committed offset.
struct Reader {
    context: Context,
    client: Client,
    group: String,
    topic: String,
    partition: i32,
    number: u64,
    events: mpsc::Sender<(i32, u64, ReaderEvent)>,
}

impl Reader {
    /// Runs until the task is aborted or the receiver is gone.
    async fn run(self) {
        while !self.events.is_closed() {
            // Errors are ignored: the reader starts again, and the group's progress is checked at the end.
            let _ = self.read_incarnation().await;
            self.context.pause().await;
        }
    }

    async fn tell(&self, event: ReaderEvent) {
        let _ = self.events.send((self.partition, self.number, event)).await;
    }

    async fn read_incarnation(&self) -> Result<(), ClientError> {
        let Some((topic_id, partitions)) = self.context.topic(&self.topic).await? else {
            return Err(ClientError::Incomplete(format!("Metadata: {}", self.topic)));
        };
        let committed = self.committed(partitions).await?;
        let start = match committed {
            Some(offset) => offset,
            None => first_offset(&self.client, &self.topic, self.partition).await?,
        };
        self.tell(ReaderEvent::Begins(Log::new(&self.topic, topic_id, self.partition), start, committed)).await;
        let wait = self.context.config.fetch_wait;
        let consumer = |at| Consumer::new(&self.client, &self.topic, self.partition, at, wait).of(topic_id);
        let mut reading = consumer(start);
        loop {
            match reading.poll().await {
                Ok(fetched) if fetched.records.is_empty() => {}
                Ok(fetched) => self.tell(ReaderEvent::Records(fetched.records)).await,
                Err(error) if error.broker_error() == Some(ResponseError::OffsetOutOfRange) => {
                    let start = first_offset(&self.client, &self.topic, self.partition).await?;
                    self.tell(ReaderEvent::Moves(start)).await;
                    reading = consumer(start);
                }
                Err(error @ ClientError::Replaced(_)) => return Err(error),
                Err(_) => self.context.pause().await,
            }
        }
    }

    /// Fetches the group's committed offset.
    async fn committed(&self, partitions: i32) -> Result<Option<i64>, ClientError> {
        let asked = lock(&self.context.history).group(&self.group).asks();
        let (node, offsets) = self.client.committed_at(&self.group, &self.topic, partitions).await?;
        let offset = offsets.get(&self.partition).copied();
        let place = TopicPartition { topic: self.topic.clone(), partition: self.partition };
        lock(&self.context.history).group(&self.group).told(asked, Some(node), place, offset);
        let fetch = || self.context.operation(Kind::FetchOffset, &self.topic, self.partition).told(&self.group, offset);
        self.context.config.journal.note(fetch);
        Ok(offset)
    }
}

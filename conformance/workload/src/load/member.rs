//! A group member: reads its assigned partitions, and commits its positions.

mod monitor;
mod reader;
mod subscription;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bellwether_env::sim::Rng;
use bellwether_env::task::{self, JoinHandle, JoinSet};
use bellwether_env::time::{self, Instant};
use bellwether_trace::IntoMap as _;
use tokio::sync::mpsc;

use super::plan::MemberPlan;
use super::{Context, Stage, is_expected_under_faults, lock};
use crate::history::{CommitIndex, CommitOutcome, ReaderIndex, TopicPartition};
use crate::journal::{Entry, Kind, Operation};
use bellwether_client::{Change, ClientError, Member, MemberConfig, Protocol, ResponseError};
use reader::{Reader, ReaderEvent};
use subscription::Subscription;

/// Runs a member's plan.
pub(super) async fn run(mut context: Context, plan: MemberPlan, rng: Rng) -> Vec<String> {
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
    let mut background = JoinSet::new();
    if context.repeats {
        background.spawn(monitor::run(context.clone(), plan.clone()));
    }
    let subscription = Subscription::new(plan.topic.clone(), context.config.other_topic.clone(), rng);
    let late = LateCommit::default();
    let mut reads = Reads { member, context, plan, subscription, late, events, inbox, reading, commits, last: 0 };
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

/// A commit that arrives only in the member's next epoch. It has all partitions that the member has read in its own
/// epoch, so it is valid only if the member has kept them all (KIP-1251).
#[derive(Default)]
struct LateCommit {
    epoch: i32,
    offsets: BTreeMap<i32, i64>,
}

/// A member and its partitions.
struct Reads {
    context: Context,
    plan: MemberPlan,
    member: Member,
    subscription: Subscription,
    late: LateCommit,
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
            let new_topics = if draining { self.subscription.restore() } else { self.subscription.change() };
            if let Some(topics) = new_topics {
                self.subscribe(topics).await;
            }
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
                    Ok(change) => {
                        let late = self.late_commit();
                        self.take(change).await;
                        if let Some(LateCommit { epoch, offsets }) = late {
                            self.commit_in(epoch, offsets).await;
                        }
                    }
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

    async fn subscribe(&mut self, topics: BTreeSet<String>) {
        self.note(&format!("subscribes to {topics:?}")).end(&Ok(()));
        if self.plan.protocol == Protocol::Classic {
            self.commit(|_| true).await;
            self.reading.clear();
        }
        self.member.subscribe(topics);
    }

    /// Notes the positions before a heartbeat's result is applied. Returns their commit if the member epoch has risen.
    fn late_commit(&mut self) -> Option<LateCommit> {
        if !self.context.repeats || self.plan.protocol == Protocol::Classic {
            return None;
        }
        let positions = self.reading.iter().filter_map(|(partition, reading)| Some((*partition, reading.position?)));
        self.late.offsets.extend(positions);
        let epoch = self.member.epoch();
        if epoch == self.late.epoch {
            return None;
        }
        let late = std::mem::replace(&mut self.late, LateCommit { epoch, offsets: BTreeMap::new() });
        (late.epoch < epoch).then_some(late)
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
            self.context.config.journal.note(|| self.operation(Kind::Assign, *partition, self.member.epoch()));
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

    fn operation(&self, kind: Kind, partition: i32, epoch: i32) -> Operation {
        let operation = self.context.operation(kind, &self.plan.topic, partition);
        operation.for_group(&self.plan.group).with(&format!("epoch {epoch}"))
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
        self.commit_in(self.member.epoch(), due).await;
    }

    /// Commits offsets in one request, which names this generation or member epoch.
    async fn commit_in(&mut self, epoch: i32, due: BTreeMap<i32, i64>) {
        if due.is_empty() {
            return;
        }
        let begun: BTreeMap<i32, CommitIndex> = {
            let mut history = lock(&self.context.history);
            let group = history.group(&self.plan.group);
            let begin = |(partition, offset): (&i32, &i64)| {
                let index = group.commits(self.member.name(), epoch, self.place(*partition), *offset);
                (*partition, index)
            };
            due.iter().map(begin).into_map()
        };
        let note = |(partition, offset): (&i32, &i64)| {
            (
                *partition,
                self.context.config.journal.begin(|| self.operation(Kind::Commit, *partition, epoch).at(*offset)),
            )
        };
        let mut entries: BTreeMap<i32, Entry> = due.iter().map(note).into_map();
        // Without a response the outcome stays unknown, and so does the committed offset.
        for (_, reading) in self.reading.iter_mut().filter(|(partition, _)| due.contains_key(partition)) {
            reading.committed = None;
        }
        let Ok((node, errors)) = self.member.commit(epoch, &due).await else { return };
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
            self.note("leaves").end(&self.member.leave(self.context.config.leaves_within).await);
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

//! Runs one schedule on our broker or on Apache Kafka.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::Write as _;
use std::ops::Range;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context as _, anyhow};
use bellwether_kafka::Software;
use bellwether_trace::NodeId;
use bellwether_wire::Uuid;
use tokio::time::sleep;

use super::TOPIC;
use super::admin::{Admin, OFFSETS, TRANSACTION_STATE, until};
use super::application::{Application, Batch};
use super::brokers::Brokers;
use super::excuses::{Excuse, Excuses};
use super::failure::{Failure, Kind, Outcome};
use super::group::Group;
use super::history::{Role, Stored};
use super::judge::judge;
use super::schedule::{Cluster, End, Library, Load, Membership, MetadataAge, Producer, Protocol, Schedule, Step};
use super::state::{FIRST_MEMBERS, PARTITIONS, State};
use super::timeouts::{STALL, session};
use crate::install::Installed;
use crate::report::Records;
use crate::traces::judge_traces;

/// A producer has failed for good if this many batches fail in a row, half a second apart.
const MOST_FAILED_BATCHES: u32 = 30;

/// What a run needs besides its schedule.
pub(super) struct Setup<'a> {
    pub(super) software: &'a Software,
    /// More arguments for our broker.
    pub(super) broker_arguments: &'a [String],
    pub(super) client: &'a Installed,
    pub(super) records: &'a Arc<Records>,
    pub(super) checks_traces: bool,
    /// The excuse that the run must do without.
    pub(super) denied: Option<Excuse>,
    /// The directory for all files of the run.
    pub(super) dir: &'a Path,
}

pub(super) async fn run(schedule: &Schedule, setup: &Setup<'_>) -> anyhow::Result<Outcome> {
    fs::create_dir_all(setup.dir)?;
    fs::write(setup.dir.join("schedule.txt"), schedule.to_string())?;
    let mut brokers = Brokers::new(schedule, setup.software, setup.broker_arguments, setup.dir)?;
    let addresses = brokers.addresses().to_vec();
    let application =
        RefCell::new(Application::new(schedule, setup.client, setup.records, addresses.join(","), setup.dir));
    let excuses = Excuses::without(setup.denied);
    let mut run = Run {
        schedule,
        state: State::new(schedule),
        brokers: &mut brokers,
        application: &application,
        excuses: &excuses,
        topic_id: Uuid::nil(),
        log: File::create(setup.dir.join("steps.log"))?,
    };
    let mut outcome = Outcome::default();
    let ended = tokio::select! {
        biased;
        ended = run.take_steps_and_read(&mut outcome) => ended,
        error = supervise(&application) => error,
        () = watch(Group::new(&addresses, schedule.protocol), &application) => Ok(()),
    };
    let history = application.into_inner().finish();
    fs::write(setup.dir.join("history.log"), history.to_string())?;
    outcome.note(brokers.check_alive());
    outcome.note(ended);
    outcome.add(judge(schedule, &history, &excuses));
    outcome.excuses = excuses.applied();
    if setup.checks_traces && outcome.error.is_none() {
        outcome.note(check_traces(&mut brokers).await);
    }
    Ok(outcome)
}

async fn check_traces(brokers: &mut Brokers) -> anyhow::Result<()> {
    judge_traces(brokers.finish_traces().await?).map_err(|detail| Failure { kind: Kind::TraceRejected, detail })?;
    Ok(())
}

/// Ends only with an error.
async fn supervise(application: &RefCell<Application<'_>>) -> anyhow::Result<()> {
    loop {
        application.borrow_mut().tick()?;
        sleep(Duration::from_millis(25)).await;
    }
}

/// Never ends. While the group has no coordinator, its descriptions have a gap.
async fn watch(mut group: Group, application: &RefCell<Application<'_>>) {
    loop {
        if let Ok(description) = group.describe().await {
            application.borrow_mut().history.descriptions.push(description);
        }
        sleep(Duration::from_millis(200)).await;
    }
}

struct Run<'a, 'b> {
    schedule: &'a Schedule,
    state: State,
    brokers: &'a mut Brokers,
    application: &'a RefCell<Application<'b>>,
    excuses: &'a Excuses,
    /// The id that the topic had when it was last created.
    topic_id: Uuid,
    /// Gets the time at which each step begins.
    log: File,
}

impl<'b> Run<'_, 'b> {
    /// Takes the steps, and reads the topic. A stall ends the steps, but the records until then must still be judged.
    async fn take_steps_and_read(&mut self, outcome: &mut Outcome) -> anyhow::Result<()> {
        if let Err(error) = self.all_steps().await {
            outcome.add([error.downcast::<Failure>()?]);
            // A second stall leaves the topic unread, so it must not count as a mere failure.
            self.recover().await.map_err(|error| anyhow!("after a stall: {error:#}"))?;
        }
        let stored = self.read_topic().await.map_err(|error| anyhow!("reading the topic: {error:#}"))?;
        self.application.borrow_mut().history.stored_at_the_end = Some(stored);
        Ok(())
    }

    /// Makes the topic readable after a stall.
    async fn recover(&mut self) -> anyhow::Result<()> {
        self.application.borrow_mut().has_load = false;
        let running = self.brokers.running();
        for node in (1..=self.state.nodes).filter(|node| !running.contains_key(node)) {
            self.start_broker(node).await?;
        }
        self.admin().grow_topic(self.state.partitions).await?;
        // A new producer aborts the open transaction of the old one.
        self.restart_client(Role::Producer, End::Kill).await
    }

    async fn read_topic(&self) -> anyhow::Result<Stored> {
        let settled = self.application.borrow().history.settled();
        self.admin().read_topic(self.state.partitions, settled).await
    }

    /// A step that stalls ends the steps, with its [`Failure`] as the error.
    async fn all_steps(&mut self) -> anyhow::Result<()> {
        let begun = Instant::now();
        self.begin().await.context("before the first step")?;
        let mut at_the_end = self.state.clone();
        self.schedule.steps.iter().for_each(|step| _ = at_the_end.take(step));
        for step in self.schedule.steps.iter().chain(&at_the_end.last_steps(self.schedule.members)) {
            writeln!(self.log, "{:5.1} s: {step}", begun.elapsed().as_secs_f64())?;
            self.state.take(step);
            self.take(step).await.with_context(|| format!("in the step '{step}'"))?;
        }
        writeln!(self.log, "{:5.1} s: end", begun.elapsed().as_secs_f64())?;
        self.application.borrow_mut().has_load = false;
        self.wait_for_producer().await?;
        self.admin().wait_for_reassignments().await
    }

    async fn begin(&mut self) -> anyhow::Result<()> {
        (1..=self.state.nodes).try_for_each(|node| self.brokers.start(node))?;
        let admin = self.admin();
        admin.wait_for_brokers(|| self.brokers.check_alive()).await?;
        admin.grow_topic(PARTITIONS).await?;
        self.topic_id = admin.topic_id().await?;
        if self.state.nodes > 1 {
            admin.place_coordinators().await?;
        }
        if self.schedule.client == Library::ConfluentKafka {
            // If a leader stops while librdkafka asks it for the earliest offset, the request stays in that broker's queue.
            // When the library drops the queue, it asks again and goes back to that offset, however far it has read.
            admin.commit_start(PARTITIONS).await?;
        }
        for role in [Role::Producer].into_iter().chain(FIRST_MEMBERS.map(Role::Member)) {
            self.application.borrow_mut().start(role)?;
        }
        self.wait_for_producer().await?;
        self.wait_until_stable().await?;
        self.application.borrow_mut().has_load = self.schedule.load == Load::Steady;
        Ok(())
    }

    async fn take(&mut self, step: &Step) -> anyhow::Result<()> {
        match step {
            Step::Write => self.write().await.map(drop),
            Step::WaitForGroup => self.wait_for_group().await,
            Step::WriteTooLarge => self.write_too_large().await,
            Step::AbortTransaction => self.send(Batch::ABORTED).await.map(drop),
            Step::RestartProducer(end) => self.restart_client(Role::Producer, *end).await,
            Step::StartMember(member) => self.start_client(Role::Member(*member)).await,
            Step::EndMember(end, member) => self.end_client(Role::Member(*member), *end).await,
            Step::StartBroker(node) => self.start_broker(*node).await,
            Step::EndBroker(end, node) => {
                self.admin().wait_for_replicas().await?;
                if self.schedule.cluster == Cluster::OneNodeInMemory {
                    self.begin_deletion(step).await?;
                }
                self.brokers.end(*node, *end).await
            }
            Step::MoveGroupCoordinator => self.admin().move_leader(OFFSETS, 0).await,
            Step::MoveTransactionCoordinator => self.admin().move_leader(TRANSACTION_STATE, 0).await,
            Step::MoveLeader(partition) => self.admin().move_leader(TOPIC, *partition).await,
            Step::Reassign(partition, replicas) => self.admin().reassign(TOPIC, *partition, replicas).await,
            Step::AddPartitions(_) => self.admin().grow_topic(self.state.partitions).await,
            Step::RecreateTopic => self.recreate_topic().await,
            Step::Reset => {
                self.begin_deletion(step).await?;
                self.brokers.reset().await?;
                self.admin().wait_for_brokers(|| self.brokers.check_alive()).await?;
                self.end_deletion().await
            }
        }
    }

    fn admin(&self) -> Admin {
        Admin::new(self.state.nodes, self.brokers.running())
    }

    async fn start_broker(&mut self, node: NodeId) -> anyhow::Result<()> {
        self.brokers.start(node)?;
        self.admin().wait_for_brokers(|| self.brokers.check_alive()).await?;
        if self.schedule.cluster == Cluster::OneNodeInMemory {
            self.end_deletion().await?;
        }
        Ok(())
    }

    async fn recreate_topic(&mut self) -> anyhow::Result<()> {
        let knows_higher_epochs =
            self.schedule.client == Library::ConfluentKafka && self.admin().has_changed_a_leader().await?;
        self.begin_deletion(&Step::RecreateTopic).await?;
        self.admin().delete_topic().await?;
        self.end_deletion().await?;
        if knows_higher_epochs && self.excuses.apply(Excuse::LowerLeaderEpoch) {
            self.restart_all_clients().await?;
        }
        Ok(())
    }

    /// Reads the topic for the last time, unless a broker is down: to wait for the failover would keep the deletion
    /// from ever overlapping one.
    async fn begin_deletion(&self, step: &Step) -> anyhow::Result<()> {
        let all_brokers_run = self.brokers.running().len() == self.state.nodes as usize;
        let stored = if all_brokers_run { Some(self.read_topic().await?) } else { None };
        let is_total = *step != Step::RecreateTopic;
        self.application.borrow_mut().history.begin_deletion(is_total, stored);
        Ok(())
    }

    /// Creates the topic again, with as many partitions as it had.
    async fn end_deletion(&mut self) -> anyhow::Result<()> {
        self.admin().grow_topic(self.state.partitions).await?;
        self.application.borrow_mut().history.end_deletion();
        let old_id = self.topic_id;
        self.topic_id = self.admin().topic_id().await?;
        let Schedule { client, producer, .. } = *self.schedule;
        let is_total = self.application.borrow().history.deletions.last().is_some_and(|deletion| deletion.is_total);
        if client == Library::FranzGo && self.topic_id != old_id && self.excuses.apply(Excuse::NewTopicId) {
            self.restart_all_clients().await?;
        } else if is_total && producer == Producer::Transactional && self.excuses.apply(Excuse::LostTransactionalId) {
            self.restart_client(Role::Producer, End::Kill).await?;
        }
        Ok(())
    }

    async fn write_too_large(&self) -> anyhow::Result<()> {
        let batch = self.send(Batch::TOO_LARGE).await?;
        let is_refused = matches!(self.application.borrow().history.sent[batch.start].result, Some(Err(_)));
        // A partition without an earlier record of the producer accepts any sequence number, except in a transaction.
        let sequence_is_checked = self.schedule.producer == Producer::Transactional
            || self.application.borrow().history.acknowledged().next().is_some();
        if self.schedule.client == Library::Aiokafka
            && is_refused
            && sequence_is_checked
            && self.excuses.apply(Excuse::RefusedSequence)
        {
            self.restart_client(Role::Producer, End::Kill).await?;
        }
        Ok(())
    }

    async fn restart_all_clients(&self) -> anyhow::Result<()> {
        self.restart_client(Role::Producer, End::Kill).await?;
        for member in &self.state.members {
            self.restart_client(Role::Member(*member), End::Stop).await?;
        }
        Ok(())
    }

    async fn restart_client(&self, role: Role, end: End) -> anyhow::Result<()> {
        self.end_client(role, end).await?;
        self.start_client(role).await
    }

    /// Waits until the client has reached the cluster: some clients exit if no broker is there when they start.
    async fn start_client(&self, role: Role) -> anyhow::Result<()> {
        if role == Role::Producer {
            self.application.borrow_mut().start(role)?;
            return self.wait_for_producer().await;
        }
        // Only a fresh description tells the member's id from that of its predecessor.
        let since = Instant::now();
        let is_described = |of: &Application<'_>| of.history.descriptions.last().is_some_and(|last| last.at > since);
        self.wait(Kind::GroupStalls, "it has no coordinator", is_described).await?;
        self.application.borrow_mut().start(role)?;
        let has_joined = |application: &Application<'_>| !application.history.not_joined().contains(&role);
        self.wait(Kind::GroupStalls, &format!("{role} does not join"), has_joined).await
    }

    async fn end_client(&self, role: Role, end: End) -> anyhow::Result<()> {
        self.application.borrow_mut().end(role, end)?;
        let kind = if role == Role::Producer { Kind::ProducerStalls } else { Kind::GroupStalls };
        self.wait(kind, &format!("{role} does not close"), |application| !application.runs(role)).await
    }

    /// Gives the producer a batch, and waits for the results. The records have none if the producer exits.
    async fn send(&self, batch: Batch) -> anyhow::Result<Range<usize>> {
        let had_load = std::mem::take(&mut self.application.borrow_mut().has_load);
        self.wait_for_producer().await?;
        let numbers = self.application.borrow_mut().send(batch).context("the producer is not idle")?;
        self.wait_for_producer().await?;
        self.application.borrow_mut().has_load = had_load;
        Ok(numbers)
    }

    async fn wait_for_producer(&self) -> anyhow::Result<()> {
        self.wait(Kind::ProducerStalls, "it takes no more records", Application::is_producer_idle).await
    }

    /// Writes batches until one is acknowledged completely, and returns that one.
    async fn write(&self) -> anyhow::Result<Range<usize>> {
        let begun = Instant::now();
        let mut failed_batches = 0;
        loop {
            let batch = self.send(Batch::WIDE).await?;
            let sent = self.application.borrow().history.sent[batch.clone()].to_vec();
            let no_result = || Err("the producer exited".to_owned());
            let Some(error) = sent.into_iter().find_map(|sent| sent.result.unwrap_or_else(no_result).err()) else {
                return Ok(batch);
            };
            failed_batches += 1;
            if failed_batches == MOST_FAILED_BATCHES || begun.elapsed() > STALL {
                let detail = format!("{failed_batches} batches in {} s fail: {error}", begun.elapsed().as_secs());
                return Err(Failure { kind: Kind::ProducerFails, detail }.into());
            }
            sleep(Duration::from_millis(500)).await;
        }
    }

    async fn wait_until_stable(&self) -> anyhow::Result<()> {
        let since = Instant::now();
        self.wait(Kind::GroupStalls, "it is not stable", |application| application.history.is_stable(since)).await
    }

    async fn wait_for_group(&self) -> anyhow::Result<()> {
        let batch = self.write().await?;
        self.wait_until_stable().await?;
        if self.schedule.members == Membership::Static && !self.state.away.is_empty() {
            // The partitions of a static member wait for its return.
            return Ok(());
        }
        let may_miss_added = self.may_miss_added_partitions();
        let misses_only_added =
            |unread: &BTreeSet<i32>| may_miss_added && unread.first().is_some_and(|lowest| *lowest >= PARTITIONS);
        let has_read = |application: &Application<'_>| {
            let unread = application.history.unread_partitions(&batch);
            unread.is_empty() || (misses_only_added(&unread) && self.excuses.apply(Excuse::UnseenPartitions))
        };
        // A member may have kept its position in a deleted topic, so the new one must grow beyond that.
        let had_load = std::mem::replace(&mut self.application.borrow_mut().has_load, true);
        self.wait(Kind::GroupStalls, "it does not read every partition", has_read).await?;
        self.application.borrow_mut().has_load = had_load;
        Ok(())
    }

    /// The leader of a classic group must see added partitions appear in its metadata. With the default age, that takes
    /// longer than a schedule. A static leader that has been restarted has them from the start, and sees no change.
    fn may_miss_added_partitions(&self) -> bool {
        let Schedule { protocol, members, metadata_age, .. } = *self.schedule;
        let has_returned = members == Membership::Static && self.application.borrow().history.has_restarted_a_member();
        protocol != Protocol::Consumer && (metadata_age == MetadataAge::Default || has_returned)
    }

    /// Waits for a condition of the clients. If that takes too long, they stall, and `what` says how.
    async fn wait(&self, kind: Kind, what: &str, holds: impl Fn(&Application<'b>) -> bool) -> anyhow::Result<()> {
        let of_producer = kind == Kind::ProducerStalls;
        // A group waits for a member that was killed until its session ends.
        let limit = if of_producer { STALL } else { STALL + session(self.schedule.members) };
        if until(limit, async || Ok(holds(&self.application.borrow()).then_some(()))).await.is_ok() {
            return Ok(());
        }
        let errors = self.application.borrow().last_errors(|role| (role == Role::Producer) == of_producer);
        Err(Failure { kind, detail: format!("{what} after {} s{errors}", limit.as_secs()) }.into())
    }
}

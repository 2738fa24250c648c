//! A load that exercises the whole cluster, described as data: producers, readers, group members, and operator
//! commands.
//!
//! A [`Load`] runs [`ClientPlan`]s as tasks and records what they see in a [`ClusterHistory`]. It does not know how the
//! cluster runs, and works the same in real and simulated time. Clients of a cluster in trouble get errors all the
//! time, so errors are not findings. Only the end must work: the cluster must be healthy before [`Load::finish`].

mod command;
mod member;
mod plan;
mod producer;
mod queue;
mod reader;
mod transactions;

use std::collections::{BTreeMap, BTreeSet};
use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use bellwether_env::sim::Rng;
use bellwether_env::task::{self, Boxed, JoinHandle};
use bellwether_env::time::{self, Instant};
use bellwether_trace::IntoMap as _;
use bellwether_wire::Uuid;
use bellwether_wire::batch::Record;
use tokio::sync::watch;

use crate::history::{ClusterHistory, Log};
use crate::journal::{Journal, Kind, Operation};
use bellwether_client::{Client, ClientError, EARLIEST, LATEST, ResponseError, Topic};
pub use command::{CommandOutcome, carry_out};
pub use plan::{ClientPlan, Command, MemberPlan};
pub use queue::{QueueLoad, QueuePlan};
pub use transactions::{ProcessorPlan, TransactionConfig, TransactionLoad, TransactionalPlan};

/// A history shared by several tasks.
pub type SharedHistory = Arc<Mutex<ClusterHistory>>;

pub(crate) fn lock(history: &Mutex<ClusterHistory>) -> MutexGuard<'_, ClusterHistory> {
    history.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Settings shared by all clients of a load.
#[derive(Clone, Debug)]
pub struct LoadConfig {
    /// Minimum number of bytes per record.
    pub value_bytes: usize,
    /// How long a fetch waits for records.
    pub fetch_wait: Duration,
    /// How long a coordinator waits for a silent member of the classic protocol.
    pub session_timeout: Duration,
    /// How long a rebalance waits for a member.
    pub rebalance_timeout: Duration,
    /// The longest pause between two heartbeats.
    pub heartbeat: Duration,
    /// The maximum number of bytes that a reader without a group asks for in one fetch.
    pub fetch_bytes: i32,
    /// How long a member retries to leave its group.
    pub leaves_within: Duration,
    /// Extra time, beyond the client's retry timeout, that a group may need at the end to expire a member that has
    /// gone.
    pub longest_session: Duration,
    /// Where clients note their operations.
    pub journal: Journal,
    /// If set, some group members subscribe to this topic now and then, beside their own or in its place. They do not
    /// read it, and it need not exist.
    pub other_topic: Option<String>,
}

impl Default for LoadConfig {
    fn default() -> LoadConfig {
        LoadConfig {
            value_bytes: 40,
            fetch_wait: Duration::from_millis(100),
            session_timeout: Duration::from_secs(2),
            rebalance_timeout: Duration::from_secs(3),
            heartbeat: Duration::from_millis(200),
            fetch_bytes: 1 << 20,
            leaves_within: Duration::ZERO,
            longest_session: Duration::ZERO,
            journal: Journal::default(),
            other_topic: None,
        }
    }
}

/// The phases of a load.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Stage {
    /// Clients follow their plans.
    Running,
    /// Producers write once more and stop; readers read to the end and stop; group members stay.
    Draining,
    /// All clients stop.
    Ending,
}

/// State shared with each client.
#[derive(Clone)]
struct Context {
    /// The client's name in the journal.
    name: String,
    client: Client,
    config: LoadConfig,
    history: SharedHistory,
    stage: watch::Receiver<Stage>,
    /// Whether group members send some requests late, and watch the committed offsets.
    repeats: bool,
}

impl Context {
    fn is(&self, stage: Stage) -> bool {
        *self.stage.borrow() >= stage
    }

    /// Waits until a stage is reached.
    async fn reaches(&mut self, stage: Stage) {
        // An error means that the load was dropped, and this task is about to be aborted.
        let _ = self.stage.wait_for(|now| *now >= stage).await;
    }

    /// An operation of this client on a partition.
    fn operation(&self, kind: Kind, topic: &str, partition: i32) -> Operation {
        Operation::new(&self.name, kind).on(topic, partition)
    }

    /// Pauses between two attempts.
    async fn pause(&self) {
        time::sleep(self.client.config().backoff).await;
    }

    /// The id and partition count of a topic, if it exists.
    async fn topic(&self, name: &str) -> Result<Option<(Uuid, i32)>, ClientError> {
        let metadata = self.client.refresh(&[name]).await?;
        let count = |topic: &Topic| i32::try_from(topic.partitions.len()).unwrap_or(i32::MAX);
        Ok(metadata.topics.get(name).map(|topic| (topic.id, count(topic))))
    }
}

/// A running client; its task returns the findings.
struct Running {
    plan: ClientPlan,
    task: JoinHandle<Vec<String>>,
}

/// The work of a client, which returns its findings.
pub type Work = Pin<Box<dyn Future<Output = Vec<String>> + Send>>;

/// A running load. Dropping it aborts all clients.
pub struct Load {
    context: Context,
    stage: watch::Sender<Stage>,
    clients: Vec<Running>,
    is_stuck: Option<IsStuck>,
}

/// Says whether a client is known to make no progress.
type IsStuck = Box<dyn Fn(&ClientPlan) -> bool + Send + Sync>;

impl Drop for Load {
    fn drop(&mut self) {
        self.clients.iter().for_each(|running| running.task.abort());
    }
}

impl Load {
    /// Starts these clients. Their random choices depend on `rng` and on each client's own plan, so removing one client
    /// does not change the others.
    pub fn start(
        client: &Client,
        config: LoadConfig,
        plans: &[ClientPlan],
        history: &SharedHistory,
        rng: &mut Rng,
    ) -> Load {
        Load::begin(client, config, plans, history, rng, false, &mut |_, client| task::spawn(client))
    }

    /// Like [`Load::start`], for harsher conditions. `spawn` gets each client's index and work, and may run it on a
    /// separate machine. Group members send some requests late, and watch the committed offsets.
    pub fn start_on(
        client: &Client,
        config: LoadConfig,
        plans: &[ClientPlan],
        history: &SharedHistory,
        rng: &mut Rng,
        mut spawn: impl FnMut(usize, Work) -> JoinHandle<Vec<String>>,
    ) -> Load {
        Load::begin(client, config, plans, history, rng, true, &mut spawn)
    }

    fn begin(
        client: &Client,
        config: LoadConfig,
        plans: &[ClientPlan],
        history: &SharedHistory,
        rng: &mut Rng,
        repeats: bool,
        spawn: &mut dyn FnMut(usize, Work) -> JoinHandle<Vec<String>>,
    ) -> Load {
        let (stage, receiver) = watch::channel(Stage::Running);
        let (name, history) = ("checker".to_owned(), history.clone());
        let context =
            Context { name, client: client.clone(), config, history: history.clone(), stage: receiver, repeats };
        let seed = rng.next();
        for group in plan::groups_of_both_protocols(plans) {
            lock(&history).group(group).begins_anew();
        }
        let start = |(nth, plan): (usize, &ClientPlan)| {
            let rng = Rng::new(seed ^ plan::hash(plan));
            // Each client has its own connections.
            let context =
                Context { name: format!("{} {nth}", plan.role()), client: client.sibling(), ..context.clone() };
            let work: Work = match plan.clone() {
                ClientPlan::Producer { topic, acks, idempotent, batch, every_ms } => {
                    let writer = producer::Writer::new(&context, topic, (acks, idempotent), (batch, every_ms), rng);
                    Box::pin(writer.run())
                }
                ClientPlan::Reader { topic, partition, rack } => Box::pin(reader::run(context, topic, partition, rack)),
                ClientPlan::Member(member) => Box::pin(member::run(context, member, rng)),
            };
            Running { plan: plan.clone(), task: spawn(nth, work) }
        };
        let clients = plans.iter().enumerate().map(start).collect();
        Load { context, stage, clients, is_stuck: None }
    }

    /// Makes [`Load::finish`] stop waiting for a client as soon as `is_stuck` says that it makes no progress. The caller
    /// must report that.
    pub fn give_up_when(&mut self, is_stuck: impl Fn(&ClientPlan) -> bool + Send + Sync + 'static) {
        self.is_stuck = Some(Box::new(is_stuck));
    }

    fn is_stuck(&self, plan: &ClientPlan) -> bool {
        self.is_stuck.as_ref().is_some_and(|is_stuck| is_stuck(plan))
    }

    /// Waits until the deadline, or until a client is known to be stuck.
    async fn gives_up(&self, plan: &ClientPlan, deadline: Instant) {
        while self.is_stuck.is_some() && time::now() < deadline {
            time::sleep(self.context.config.fetch_wait).await;
            if self.is_stuck(plan) {
                return;
            }
        }
        time::sleep_until(deadline).await;
    }

    /// Ends the load, once the cluster is healthy. Producers write once more to every partition and wait for all
    /// responses; each partition's log is read back; readers and groups reach the end; members leave. Returns
    /// everything that failed.
    pub async fn finish(mut self) -> Vec<String> {
        let timeout = self.context.client.config().retry_timeout;
        self.stage.send_replace(Stage::Draining);
        let mut findings =
            self.join("a producer hangs", 3 * timeout, |plan| matches!(plan, ClientPlan::Producer { .. })).await;
        let topics: BTreeSet<String> = self.clients.iter().map(|client| client.plan.topic().to_owned()).collect();
        let ends = self.read_back_all(&topics, &mut findings).await;
        let reads = |plan: &ClientPlan| matches!(plan, ClientPlan::Reader { .. });
        findings.extend(self.join("a reader does not reach the end", timeout, reads).await);
        findings.extend(self.catch_up(&ends, timeout + self.context.config.longest_session).await);
        let stuck = self.clients.iter().filter(|client| self.is_stuck(&client.plan));
        let stuck: Vec<String> = stuck.filter_map(|client| Some(client.plan.group()?.0.to_owned())).collect();
        self.stage.send_replace(Stage::Ending);
        let had_members = !self.clients.is_empty();
        findings.extend(self.join("a member does not leave", timeout, |_| true).await);
        if had_members {
            // With acks=0, a producer does not wait for its writes. Its last records may have arrived after the first
            // read-back, and members may have read them, so read the logs again.
            self.read_back_all(&topics, &mut findings).await;
        }
        findings.extend(self.last_offsets(&topics, &stuck).await);
        findings
    }

    /// Waits for the matching clients to finish, and removes them.
    async fn join(&mut self, late: &str, within: Duration, which: impl Fn(&ClientPlan) -> bool) -> Vec<String> {
        let mut findings = Vec::new();
        let deadline = time::now() + within;
        let (joined, others) = std::mem::take(&mut self.clients).into_iter().partition(|client| which(&client.plan));
        self.clients = others;
        let joined: Vec<Running> = joined;
        for Running { plan, mut task } in joined {
            tokio::select! {
                biased;
                ended = &mut task => match ended {
                    Ok(found) => findings.extend(found),
                    Err(_) => findings.push(format!("a client task panicked: {plan:?}")),
                },
                () = self.gives_up(&plan, deadline) => {
                    task.abort();
                    findings.push(format!("{late}: {plan:?}"));
                }
            }
        }
        findings
    }

    /// Adds the logs of these topics to the history. Returns their end offsets.
    fn read_back_all<'a>(
        &'a self,
        topics: &'a BTreeSet<String>,
        findings: &'a mut Vec<String>,
    ) -> Boxed<'a, BTreeMap<(String, i32), i64>> {
        Box::pin(async move {
            let mut ends = BTreeMap::new();
            for topic in topics {
                match self.read_back(topic).await {
                    Ok(of_topic) => {
                        ends.extend(of_topic.into_iter().map(|(partition, end)| ((topic.clone(), partition), end)))
                    }
                    Err(error) => findings.push(format!("cannot read back {topic}: {error}")),
                }
            }
            ends
        })
    }

    /// Adds the logs of a topic to the history. Returns their end offsets, or an empty map if the topic was deleted.
    async fn read_back(&self, topic: &str) -> Result<BTreeMap<i32, i64>, ClientError> {
        let client = &self.context.client;
        let mut known = self.context.topic(topic).await?;
        loop {
            let Some((id, partitions)) = known else {
                let ended = lock(&self.context.history).may_be_gone(topic);
                let error = ResponseError::UnknownTopicOrPartition;
                let unknown = || ClientError::Broker { what: "Metadata".into(), error };
                return if ended { Ok(BTreeMap::new()) } else { Err(unknown()) };
            };
            let (mut logs, mut ends) = (Vec::new(), BTreeMap::new());
            for partition in 0..partitions {
                let records = client.read_all(topic, partition).await?;
                let end = client.list_offset(topic, partition, LATEST).await?;
                ends.insert(partition, end);
                let operation = || self.context.operation(Kind::ReadBack, topic, partition).got(0..end, &records);
                self.context.config.journal.note(operation);
                let record = |record: Record| (record.offset, record.value.unwrap_or_default());
                logs.push((Log::new(topic, id, partition), records.into_iter().map(record).collect()));
            }
            // The topic may have been recreated meanwhile. The logs count only if its id is still the same.
            known = self.context.topic(topic).await?;
            if known.is_some_and(|(now, _)| now == id) {
                let mut history = lock(&self.context.history);
                logs.into_iter().for_each(|(log, records)| history.found(log, records));
                return Ok(ends);
            }
        }
    }

    /// Waits until each group with members has committed the end offsets of its partitions.
    fn catch_up<'a>(&'a self, ends: &'a BTreeMap<(String, i32), i64>, within: Duration) -> Boxed<'a, Vec<String>> {
        Box::pin(async move {
            let client = self.context.client.with_retry_timeout(Duration::ZERO);
            let deadline = time::now() + within;
            let mut findings = Vec::new();
            let members = || self.clients.iter().filter(|client| !client.task.is_finished());
            let groups: BTreeSet<(&str, &str)> = members().filter_map(|member| member.plan.group()).collect();
            for (group, topic) in groups {
                let ends: BTreeMap<i32, i64> = ends
                    .iter()
                    .filter(|((name, _), _)| name == topic)
                    .map(|((_, partition), end)| (*partition, *end))
                    .into_map();
                let plans = || {
                    self.clients.iter().map(|client| &client.plan).filter(|plan| plan.group() == Some((group, topic)))
                };
                loop {
                    let committed = client.committed_at(group, topic, ends.len() as i32).await;
                    let committed = committed.map(|(_, offsets)| offsets);
                    let is_behind = |(partition, end): &(&i32, &i64)| {
                        let committed = committed.as_ref().ok().and_then(|offsets| offsets.get(partition));
                        **end > committed.copied().unwrap_or_default()
                    };
                    let Some((partition, end)) = ends.iter().find(is_behind) else { break };
                    if !members().any(|member| member.plan.group() == Some((group, topic))) {
                        break;
                    }
                    if time::now() >= deadline || plans().any(|plan| self.is_stuck(plan)) {
                        let committed = match committed.map(|offsets| offsets.get(partition).copied()) {
                            Ok(Some(offset)) => format!("its committed offset is {offset}"),
                            Ok(None) => "it has committed no offset".to_owned(),
                            Err(error) => error.to_string(),
                        };
                        findings
                            .push(format!("{group} does not reach the end {end} of {topic}-{partition}: {committed}"));
                        break;
                    }
                    time::sleep(self.context.config.fetch_wait).await;
                }
            }
            findings
        })
    }

    /// Fetches the committed offsets of all groups but the `stuck` ones once more, after all commits have ended.
    async fn last_offsets(&self, topics: &BTreeSet<String>, stuck: &[String]) -> Vec<String> {
        let (client, history) = (&self.context.client, &self.context.history);
        let groups: Vec<String> =
            lock(history).groups().map(str::to_owned).filter(|group| !stuck.contains(group)).collect();
        let mut findings = Vec::new();
        for (group, topic) in groups.iter().flat_map(|group| topics.iter().map(move |topic| (group, topic))) {
            let Ok(Some((_, partitions))) = self.context.topic(topic).await else { continue };
            let asked = lock(history).group(group).asks();
            match client.committed(group, topic, partitions).await {
                Ok(offsets) => {
                    let mut history = lock(history);
                    for partition in 0..partitions {
                        let place = Log::new(topic, Uuid::nil(), partition).place;
                        let offset = offsets.get(&partition).copied();
                        history.group(group).told(asked, None, place, offset);
                        let operation =
                            || self.context.operation(Kind::FetchOffset, topic, partition).told(group, offset);
                        self.context.config.journal.note(operation);
                    }
                }
                Err(error) => findings.push(format!("cannot fetch the offsets of {group}: {error}")),
            }
        }
        findings
    }
}

/// Whether a correct client may get this error from a cluster that has faults.
fn is_expected_under_faults(error: &ClientError) -> bool {
    error.is_retriable() || matches!(error, ClientError::Incomplete(_) | ClientError::Replaced(_))
}

/// Where a reader starts, and where it continues after OFFSET_OUT_OF_RANGE (`auto.offset.reset=earliest`).
async fn first_offset(client: &Client, topic: &str, partition: i32) -> Result<i64, ClientError> {
    client.list_offset(topic, partition, EARLIEST).await
}

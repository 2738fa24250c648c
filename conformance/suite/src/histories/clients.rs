//! The clients of one history: starts them on topics of their own, and collects what they saw.

use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError};
use std::time::Duration;

use bellwether_client::{Client, Interference, Protocol, TransactionProtocol};
use bellwether_env::sim::Rng;
use bellwether_env::task::{self, JoinHandle};
use bellwether_env::{random, time};
use bellwether_wire::ApiKey;
use bellwether_workload::history::{ClusterJudgement, TopicPartition, TransactionJudgement};
use bellwether_workload::journal::{Journal, Kind, Operation};
use bellwether_workload::load::{
    ClientPlan, Load, LoadConfig, MemberPlan, ProcessorPlan, SharedHistory, TransactionConfig, TransactionLoad,
    TransactionalPlan,
};
use futures_util::future::LocalBoxFuture;

use super::anomalies::{FEWEST_COMMITS, FEWEST_RECORDS};
use crate::hangs::Watch;
use crate::report::{NotPassed, Timeline};
use crate::target::{PAUSE, Target};

const PARTITIONS: i32 = 3;
/// Readers ask for about five batches at a time, so that the limit matters whenever they are behind.
const FETCH_BYTES: i32 = 700;
/// The requests without which a topic cannot be read back.
const READING: [ApiKey; 4] = [ApiKey::ApiVersions, ApiKey::Metadata, ApiKey::ListOffsets, ApiKey::Fetch];

/// A kind of client, which has a check of its own.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Part {
    Records,
    Group(Protocol),
    Transactions,
}

impl Part {
    pub const ALL: [Part; 4] =
        [Part::Records, Part::Group(Protocol::Classic), Part::Group(Protocol::Consumer), Part::Transactions];

    pub fn name(self) -> &'static str {
        match self {
            Part::Records => "records",
            Part::Group(Protocol::Classic) => "classic-group",
            Part::Group(Protocol::Consumer) => "consumer-group",
            Part::Transactions => "transactions",
        }
    }

    pub fn who(self) -> &'static str {
        match self {
            Part::Records => "Producers and consumers see",
            Part::Group(Protocol::Classic) => "A group of the classic protocol sees",
            Part::Group(Protocol::Consumer) => "A group of the consumer protocol sees",
            Part::Transactions => "Transactions and their consumers see",
        }
    }

    pub fn sources(self) -> &'static [&'static str] {
        match self {
            Part::Records => {
                &["acks.all-is-durable", "producer.no-duplicate", "producer.in-order", "replication.consistent-read"]
            }
            Part::Group(_) => &["offsets.durable", "offsets.by-owner", "offsets.at-least-once"],
            Part::Transactions => &["txn.all-or-nothing", "txn.no-dirty-read", "txn.zombie-fenced", "txn.exactly-once"],
        }
    }

    /// Whether its clients get stuck if requests of this API get no response.
    pub fn needs(self, api: ApiKey) -> bool {
        use ApiKey::*;
        match (self, api) {
            (Part::Transactions, _) | (Part::Records, Produce | InitProducerId) => true,
            (Part::Group(_), FindCoordinator | OffsetCommit | OffsetFetch) => true,
            (Part::Group(Protocol::Classic), JoinGroup | SyncGroup | Heartbeat | LeaveGroup) => true,
            (Part::Group(Protocol::Consumer), ConsumerGroupHeartbeat) => true,
            _ => READING.contains(&api),
        }
    }

    pub fn is_offered(self, target: &Target) -> Result<(), NotPassed> {
        use ApiKey::{AddOffsetsToTxn, Heartbeat, JoinGroup, LeaveGroup, SyncGroup, TxnOffsetCommit};
        match self {
            Part::Records => Ok(()),
            Part::Group(Protocol::Classic) => {
                target.groups.clone().and(target.offers(&[JoinGroup, SyncGroup, Heartbeat, LeaveGroup]))
            }
            Part::Group(Protocol::Consumer) => target.consumer_protocol.clone(),
            Part::Transactions
                if Client::version_for(ApiKey::OffsetFetch, &target.versions).is_ok_and(|version| version < 7) =>
            {
                Err(NotPassed::not_offered("it lacks OffsetFetch 7, which waits for offsets in transactions (KIP-447)"))
            }
            Part::Transactions => target
                .transactions
                .clone()
                .and(target.groups.clone())
                .and(target.offers(&[AddOffsetsToTxn, TxnOffsetCommit])),
        }
    }
}

pub(super) struct Clients {
    target: Arc<Target>,
    /// The prefix of this history's topics, groups and transactional ids.
    pub prefix: String,
    pub journal: Journal,
    /// The topic of producers, readers and groups.
    pub topic: String,
    /// A group and a transactional id, if they are in use.
    pub group: Option<String>,
    pub transactional_id: Option<String>,
    history: SharedHistory,
    load: Load,
    transactions: Option<TransactionLoad>,
    watches: Watches,
    _leaders: Watcher,
}

/// The transactions have topics of their own, so a request of theirs that hangs says nothing about the other clients.
pub(super) struct Watches {
    load: Watch,
    transactions: Watch,
}

impl Watches {
    pub fn of(&self, part: Part) -> &Watch {
        if part == Part::Transactions { &self.transactions } else { &self.load }
    }
}

/// Notes the leaders of a topic in the journal, until it is dropped.
struct Watcher(JoinHandle<()>);

impl Drop for Watcher {
    fn drop(&mut self) {
        self.0.abort();
    }
}

/// What the clients of a history saw.
pub(super) struct Observed {
    pub prefix: String,
    pub topic: String,
    pub operations: Vec<Operation>,
    pub judgement: ClusterJudgement,
    /// The clients that got stuck, or did not reach the end.
    pub findings: Result<Vec<String>, NotPassed>,
    pub transactions: Result<(Vec<String>, TransactionJudgement), NotPassed>,
    pub watches: Watches,
}

impl Clients {
    pub fn start<'a>(
        target: &'a Arc<Target>,
        (client, watch): (Client, &'a Watch),
        name: &'a str,
        parts: &'a [Part],
        interference: Option<Arc<Interference>>,
    ) -> LocalBoxFuture<'a, Result<Clients, NotPassed>> {
        Box::pin(async move {
            let (prefix, seed) = (format!("{}{name}-", target.prefix), random::uuid().as_u64_pair().0);
            let journal = Journal::start();
            let watches = Watches { load: watch.clone(), transactions: target.watched().1 };
            let topic = target.topic(&client, &format!("{name}-records"), PARTITIONS, &[]).await?;
            // A client that has seen the topic knows its leaders from the start.
            let partitions = client.wait_for_topic(&topic, target.timeout(), |_| true).await?.partitions.len() as i32;
            let faulty =
                interference.map_or_else(|| client.sibling(), |interference| client.with_interference(interference));
            let (mut transactions, mut transactional_id) = (None, None);
            if parts.contains(&Part::Transactions) {
                let config = TransactionConfig {
                    prefix: prefix.clone(),
                    reads_output: true,
                    // Apache Kafka 4.1.2 has responded to an EndTxn with UNKNOWN_SERVER_ERROR. The history shows whether
                    // such an error does any harm.
                    survives_server_errors: true,
                    journal: journal.clone(),
                };
                for topic in config.topics() {
                    target.topic(&client, &topic[target.prefix.len()..], TransactionLoad::PARTITIONS, &[]).await?;
                }
                let load = transactions
                    .insert(TransactionLoad::on(faulty.with_monitor(&watches.transactions.monitor), config));
                for plan in transactional_plans(target.transactions.clone()?) {
                    if let TransactionalPlan::Processor(processor) = &plan {
                        target.group(&format!("{name}-{}", processor.id));
                        transactional_id = Some(target.transactional_id(&format!("{name}-{}", processor.id)));
                    }
                    load.start(&plan, seed, task::spawn);
                }
            }
            let (mut plans, mut group) = (plans(target, &topic, partitions), None);
            for part in parts {
                if let Part::Group(protocol) = part {
                    let name = group.insert(target.group(&format!("{name}-{}", part.name())));
                    plans.extend(members(name, &topic, *protocol, target.options.duration / 2));
                }
            }
            let config = LoadConfig {
                value_bytes: 20,
                session_timeout: target.shortest_session().max(Duration::from_secs(6)),
                rebalance_timeout: Duration::from_secs(5).min(target.timeout() / 2),
                fetch_bytes: FETCH_BYTES,
                leaves_within: target.timeout() / 2,
                longest_session: target
                    .interval("group.consumer.session.timeout.ms")
                    .unwrap_or(Duration::from_secs(45)),
                journal: journal.clone(),
                ..LoadConfig::default()
            };
            let history = SharedHistory::default();
            let load = Load::start(&faulty, config, &plans, &history, &mut Rng::new(seed));
            let _leaders = Watcher(task::spawn(watch_leaders(client, topic.clone(), journal.clone())));
            Ok(Clients {
                target: target.clone(),
                prefix,
                journal,
                topic,
                group,
                transactional_id,
                history,
                load,
                transactions,
                watches,
                _leaders,
            })
        })
    }

    /// Starts the timeout of each request again: while nodes fail, requests may get no response.
    pub fn faults_are_over(&mut self) {
        (self.watches.load.from, self.watches.transactions.from) = (time::now(), time::now());
    }

    /// Lets the clients work for this long. On a slow cluster, waits until they have done enough to check.
    pub async fn work(&self, duration: Duration) -> Result<(), NotPassed> {
        let place = TopicPartition { topic: self.topic.clone(), partition: 0 };
        let has_enough = || {
            let batches = self.history.lock().unwrap_or_else(PoisonError::into_inner).acknowledged_batches(&place);
            batches >= FEWEST_RECORDS / 2
                && self.transactions.as_ref().is_none_or(|load| load.confirmed().0 as u64 > FEWEST_COMMITS)
        };
        let (began, longest) = (time::now(), duration + self.target.timeout() / 2);
        let work = async {
            while began.elapsed() < duration || began.elapsed() < longest && !has_enough() {
                time::sleep(PAUSE).await;
            }
            Ok(())
        };
        self.target.options.within(2 * longest, work).await
    }

    /// Lets all clients finish, if the cluster is healthy again, and reads everything back. It does not wait for clients
    /// whose requests hang.
    pub fn finish(mut self, is_healthy: bool) -> LocalBoxFuture<'static, Observed> {
        Box::pin(async move {
            let (options, limit) = (&self.target.options, 8 * self.target.timeout() + Duration::from_secs(60));
            let unhealthy = || NotPassed::incomplete("the history did not run to its end");
            let (watches, watch) = (&self.watches, self.watches.load.clone());
            self.load.give_up_when(move |plan| {
                let hang = match plan {
                    ClientPlan::Member(member) => watch.hang(|api| Part::Group(member.protocol).needs(api)),
                    ClientPlan::Producer { .. } => watch.hang(|api| Part::Records.needs(api)),
                    ClientPlan::Reader { .. } => None,
                };
                hang.is_some()
            });
            let load = options.within(limit, async {
                tokio::select! {
                    biased;
                    () = async {}, if !is_healthy => Err(unhealthy()),
                    findings = self.load.finish() => Ok(findings),
                    hang = watches.load.until_hang(|api| READING.contains(&api)) => Err(hang),
                }
            });
            let transactions = options.within(limit, async {
                match self.transactions {
                    Some(load) if is_healthy => {
                        Ok(load.finish(async { drop(watches.transactions.until_hang(|_| true).await) }).await)
                    }
                    _ => Err(unhealthy()),
                }
            });
            let (findings, transactions) = tokio::join!(load, transactions);
            let judgement = self.history.lock().unwrap_or_else(PoisonError::into_inner).check();
            Observed {
                prefix: self.prefix,
                topic: self.topic,
                operations: self.journal.operations(),
                judgement,
                findings,
                transactions,
                watches: self.watches,
            }
        })
    }
}

impl Observed {
    pub fn into_timeline(self, id: &str, faults: BTreeMap<&'static str, u64>) -> Timeline {
        let records = self.judgement.of_topics();
        let acks_1 = (records.acknowledged_weakly, records.acknowledged_weakly - records.found_weakly);
        Timeline { id: id.to_owned(), faults, acks_1, operations: self.operations }
    }
}

/// Three producers with different guarantees, and a reader for each partition.
fn plans(target: &Target, topic: &str, partitions: i32) -> Vec<ClientPlan> {
    let producer = |acks, idempotent, every_ms| ClientPlan::Producer {
        topic: topic.to_owned(),
        acks,
        idempotent,
        batch: 3,
        every_ms,
    };
    let has_idempotence = target.offers(&[ApiKey::InitProducerId]).is_ok();
    let readers =
        (0..partitions).map(|partition| ClientPlan::Reader { topic: topic.to_owned(), partition, rack: None });
    [producer(-1, has_idempotence, 50), producer(-1, false, 150), producer(1, false, 40)]
        .into_iter()
        .chain(readers)
        .collect()
}

/// Two members that stay, and one that comes and goes.
fn members(group: &str, topic: &str, protocol: Protocol, lasts: Duration) -> impl Iterator<Item = ClientPlan> {
    let third = u64::try_from(lasts.as_millis() / 3).unwrap_or(u64::MAX);
    [(0, None), (1, None), (third, Some(2 * third))].into_iter().map(move |(joins_ms, leaves_ms)| {
        ClientPlan::Member(MemberPlan {
            group: group.to_owned(),
            topic: topic.to_owned(),
            protocol,
            static_id: None,
            joins_ms,
            leaves_ms,
            // A silent member of the consumer protocol keeps its partitions for 45 s.
            says_goodbye: true,
            commit_every_ms: 300,
        })
    })
}

/// Two processors and two readers. In the older protocol each transaction gets a new epoch, without which Kafka does
/// not guarantee exactly-once processing: `guarantees.transactions.late-end` shows why.
fn transactional_plans(newest: TransactionProtocol) -> Vec<TransactionalPlan> {
    let processors = [("billing", newest), ("shipping", TransactionProtocol::Older)].map(|(id, protocol)| {
        let restarts = protocol == TransactionProtocol::Older;
        TransactionalPlan::Processor(ProcessorPlan { restarts, ..ProcessorPlan::new(id, protocol, 30) })
    });
    let readers = (0..TransactionLoad::PARTITIONS).map(|partition| TransactionalPlan::Reader { partition, rack: None });
    processors.into_iter().chain(readers).collect()
}

async fn watch_leaders(client: Client, topic: String, journal: Journal) {
    let mut known = BTreeMap::new();
    loop {
        let metadata = client.metadata();
        for (index, partition) in metadata.topics.get(&topic).iter().flat_map(|topic| &topic.partitions) {
            if known.insert(*index, partition.leader) != Some(partition.leader) {
                let leader = partition.leader.map_or("no node".to_owned(), |node| format!("node {node}"));
                journal.note(|| Operation::new(&leader, Kind::Leader).on(&topic, *index));
            }
        }
        time::sleep(2 * PAUSE).await;
        // The next round tries again.
        let _ = client.refresh(&[&topic]).await;
    }
}

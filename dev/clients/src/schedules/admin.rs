//! The operator's part of a schedule: ordinary admin requests, each repeated until every broker shows its effect.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use anyhow::{Context as _, anyhow, bail};
use bellwether_client::request::{self, TopicPartition, group_id, topic_name};
use bellwether_client::{Client, ClientConfig, Consumer, Partition, Position, ResponseError, error_name};
use bellwether_trace::NodeId;
use bellwether_wire::Uuid;
use bellwether_wire::messages::create_partitions_request::{CreatePartitionsAssignment, CreatePartitionsTopic};
use bellwether_wire::messages::create_topics_request::{CreatableReplicaAssignment, CreatableTopic};
use bellwether_wire::messages::{
    BrokerId, CreatePartitionsRequest, CreateTopicsRequest, ListPartitionReassignmentsRequest, MetadataRequest,
    MetadataResponse, OffsetCommitRequest,
};

use super::failure::{Failure, Kind};
use super::history::{Record, Stored};
use super::timeouts::{OPERATION, STALL};
use super::{GROUP, TOPIC};

pub(super) const OFFSETS: &str = "__consumer_offsets";
pub(super) const TRANSACTION_STATE: &str = "__transaction_state";

/// Repeats an attempt until it has a value. After the limit, returns the error of the last attempt.
pub(super) async fn until<T>(
    limit: Duration,
    mut attempt: impl AsyncFnMut() -> anyhow::Result<Option<T>>,
) -> anyhow::Result<T> {
    let deadline = Instant::now() + limit;
    loop {
        let is_last = Instant::now() >= deadline;
        match attempt().await {
            Ok(Some(value)) => return Ok(value),
            Ok(None) if is_last => bail!("not done after {} s", limit.as_secs()),
            Err(error) if is_last => return Err(error),
            _ => tokio::time::sleep(Duration::from_millis(50)).await,
        }
    }
}

/// An admin client for the time in which the same brokers run.
pub(super) struct Admin {
    client: Client,
    /// The number of nodes, including one that is down.
    nodes: NodeId,
    /// The address of each broker that runs.
    running: BTreeMap<NodeId, String>,
}

impl Admin {
    pub(super) fn new(nodes: NodeId, running: BTreeMap<NodeId, String>) -> Admin {
        let client = Client::unconnected(running.values().cloned().collect(), ClientConfig::default());
        Admin { client, nodes, running }
    }

    /// Waits until each running broker lists all of them. Ends early if `check_alive` fails.
    pub(super) async fn wait_for_brokers(
        &self,
        mut check_alive: impl FnMut() -> anyhow::Result<()>,
    ) -> anyhow::Result<()> {
        let lists_all = |view: &MetadataResponse| {
            self.running.keys().all(|node| view.brokers.iter().any(|broker| broker.node_id.0 == *node))
        };
        let started = until(OPERATION, async || match check_alive() {
            Ok(()) => Ok(self.views(request::metadata_of(&[])).await?.iter().all(lists_all).then_some(Ok(()))),
            exited => Ok(Some(exited)),
        });
        started.await.context("the brokers do not start")?
    }

    /// Waits until every replica of every topic is in sync, as an operator does before stopping a broker.
    pub(super) async fn wait_for_replicas(&self) -> anyhow::Result<()> {
        self.wait_for_reassignments().await?;
        let in_sync = until(OPERATION, async || {
            let views = self.views(request::all_topics()).await?;
            let mut partitions = views.iter().flat_map(|view| &view.topics).flat_map(|topic| &topic.partitions);
            Ok(partitions.all(|partition| partition.isr_nodes.len() == partition.replica_nodes.len()).then_some(()))
        });
        in_sync.await.context("the replicas do not catch up")
    }

    /// Each running broker's response.
    async fn views(&self, request: MetadataRequest) -> anyhow::Result<Vec<MetadataResponse>> {
        let mut views = Vec::new();
        for address in self.running.values() {
            views.push(self.client.send(address, request.clone(), Duration::ZERO).await?);
        }
        Ok(views)
    }

    /// A topic's partitions, which are none if it does not exist. Fails unless all running brokers agree.
    async fn partitions(&self, topic: &str) -> anyhow::Result<BTreeMap<i32, Partition>> {
        let ids = |nodes: &[BrokerId]| nodes.iter().map(|node| node.0).collect();
        let partitions_in = |view: &MetadataResponse| {
            let listed = view.topics.iter().flat_map(|topic| &topic.partitions);
            BTreeMap::from_iter(listed.map(|listed| {
                let (replicas, isr) = (ids(&listed.replica_nodes), ids(&listed.isr_nodes));
                let leader = Some(listed.leader_id.0).filter(|node| *node >= 0);
                (listed.partition_index, Partition { leader, leader_epoch: listed.leader_epoch, replicas, isr })
            }))
        };
        let mut views: Vec<_> = self.views(request::metadata_of(&[topic])).await?.iter().map(partitions_in).collect();
        views.dedup();
        let [agreed] = views.try_into().map_err(|views| anyhow!("the brokers disagree on {topic}: {views:?}"))?;
        Ok(agreed)
    }

    async fn partition(&self, topic: &str, index: i32) -> anyhow::Result<Partition> {
        until(OPERATION, async || Ok(self.partitions(topic).await?.remove(&index))).await
    }

    /// Whether a partition of the topic is past its first leader epoch.
    pub(super) async fn has_changed_a_leader(&self) -> anyhow::Result<bool> {
        let partitions = until(OPERATION, async || Ok(Some(self.partitions(TOPIC).await?))).await?;
        Ok(partitions.values().any(|partition| partition.leader_epoch > 0))
    }

    /// Creates the topic unless it exists, and adds partitions until it has `count`.
    pub(super) async fn grow_topic(&self, count: i32) -> anyhow::Result<()> {
        // New partitions need as many replicas as one of the old ones, and the cluster chooses which one.
        let mut replica_counts = [2, 3].into_iter().cycle();
        let grown = until(OPERATION, async || {
            match self.partitions(TOPIC).await?.len() as i32 {
                0 => self.create_topic(count).await?,
                has if has < count => self.create_partitions(has, count, replica_counts.next().unwrap_or(2)).await?,
                _ => return Ok(Some(())),
            }
            Ok(None)
        });
        grown.await.with_context(|| format!("the topic does not get {count} partitions"))
    }

    /// The replicas of a new partition: consecutive brokers, from a different one for each partition.
    fn placement(&self, partition: i32, replicas: i32) -> Vec<BrokerId> {
        (0..replicas.min(self.nodes)).map(|replica| BrokerId(1 + (partition + replica) % self.nodes)).collect()
    }

    async fn create_topic(&self, count: i32) -> anyhow::Result<()> {
        let assignment = |partition| {
            let assignment = CreatableReplicaAssignment::default().with_partition_index(partition);
            assignment.with_broker_ids(self.placement(partition, 2))
        };
        let topic = CreatableTopic::default()
            .with_name(topic_name(TOPIC))
            .with_num_partitions(-1)
            .with_replication_factor(-1)
            .with_assignments((0..count).map(assignment).collect());
        let request = CreateTopicsRequest::default().with_topics(vec![topic]).with_timeout_ms(5_000);
        let response = self.client.send(self.any_address()?, request, Duration::ZERO).await?;
        response.topics.iter().try_for_each(|topic| check_code("CreateTopics", topic.error_code))
    }

    async fn create_partitions(&self, has: i32, count: i32, replicas: i32) -> anyhow::Result<()> {
        let assignment =
            |partition| CreatePartitionsAssignment::default().with_broker_ids(self.placement(partition, replicas));
        let topic = CreatePartitionsTopic::default()
            .with_name(topic_name(TOPIC))
            .with_count(count)
            .with_assignments(Some((has..count).map(assignment).collect()));
        let request = CreatePartitionsRequest::default().with_topics(vec![topic]).with_timeout_ms(5_000);
        let response = self.client.send(self.any_address()?, request, Duration::ZERO).await?;
        response.results.iter().try_for_each(|topic| check_code("CreatePartitions", topic.error_code))
    }

    fn any_address(&self) -> anyhow::Result<&str> {
        self.running.values().next().map(String::as_str).context("no broker runs")
    }

    /// The topic's id on each running broker.
    async fn topic_ids(&self) -> anyhow::Result<Vec<Uuid>> {
        let views = self.views(request::metadata_of(&[TOPIC])).await?;
        Ok(views.iter().flat_map(|view| &view.topics).map(|topic| topic.topic_id).collect())
    }

    pub(super) async fn topic_id(&self) -> anyhow::Result<Uuid> {
        until(OPERATION, async || Ok(self.topic_ids().await?.pop())).await
    }

    /// Deletes the topic, and waits until no broker has it. A client may create a new one at once.
    pub(super) async fn delete_topic(&self) -> anyhow::Result<()> {
        let old = self.topic_id().await?;
        let deleted = until(OPERATION, async || {
            let ids = self.topic_ids().await?;
            if ids.iter().all(|id| *id == old) {
                self.client.delete_topic(TOPIC).await?;
            }
            Ok((!ids.contains(&old)).then_some(()))
        });
        deleted.await.context("the topic is not deleted")
    }

    /// Creates the internal topics, and makes broker 1 the group coordinator and broker 2 the transaction coordinator.
    pub(super) async fn place_coordinators(&self) -> anyhow::Result<()> {
        until(OPERATION, async || Ok(Some(self.client.coordinator("any").await?))).await?;
        until(OPERATION, async || Ok(Some(self.client.transaction_coordinator("any").await?))).await?;
        self.elect(OFFSETS, 0, &[1, 2, 3]).await?;
        self.elect(TRANSACTION_STATE, 0, &[2, 3, 1]).await
    }

    /// Makes the next replica the leader. Does nothing if no other replica runs, or during a reassignment.
    pub(super) async fn move_leader(&self, topic: &str, index: i32) -> anyhow::Result<()> {
        if self.is_waiting_for_broker(topic, index).await? {
            return Ok(());
        }
        let Partition { leader, mut replicas, .. } = self.partition(topic, index).await?;
        let can_lead = |node: &NodeId| Some(*node) != leader && self.running.contains_key(node);
        let Some(next) = replicas.iter().position(can_lead) else { return Ok(()) };
        replicas.rotate_left(next);
        self.elect(topic, index, &replicas).await
    }

    /// Puts the replicas in this order, and elects the first.
    async fn elect(&self, topic: &str, index: i32, replicas: &[NodeId]) -> anyhow::Result<()> {
        self.reassign(topic, index, replicas).await?;
        let elected = until(OPERATION, async || {
            if self.partition(topic, index).await?.leader == replicas.first().copied() {
                return Ok(Some(()));
            }
            self.client.elect_leader(topic, index, false).await?;
            Ok(None)
        });
        elected.await.with_context(|| format!("{topic}-{index} does not get a new leader"))
    }

    /// Reassigns a partition, and waits until that is complete unless it needs the broker that is down.
    pub(super) async fn reassign(&self, topic: &str, index: i32, replicas: &[NodeId]) -> anyhow::Result<()> {
        let was_waiting = self.is_waiting_for_broker(topic, index).await?;
        let old = self.partition(topic, index).await?.replicas;
        until(OPERATION, async || Ok(Some(self.client.reassign(topic, index, Some(replicas)).await?))).await?;
        // A replica must catch up if it is new, or if the partition is to have fewer replicas.
        let must_catch_up = |node: &NodeId| was_waiting || !old.contains(node) || replicas.len() < old.len();
        if replicas.iter().any(|node| must_catch_up(node) && !self.running.contains_key(node)) {
            return Ok(());
        }
        let complete = until(STALL, async || {
            let is_listed = self.reassignments().await?.contains(&(topic.to_owned(), index));
            Ok(Some(!is_listed && self.partition(topic, index).await?.replicas == replicas).filter(|done| *done))
        });
        if complete.await.is_ok() {
            return Ok(());
        }
        let isr = self.partition(topic, index).await?.isr;
        let running = Vec::from_iter(self.running.keys());
        let detail = format!("{topic}-{index} from {old:?} to {replicas:?}, with ISR {isr:?} and brokers {running:?}");
        Err(Failure { kind: Kind::ReassignmentStalls, detail }.into())
    }

    /// Whether an earlier reassignment of the partition waits for the broker that is down.
    async fn is_waiting_for_broker(&self, topic: &str, index: i32) -> anyhow::Result<bool> {
        if self.running.len() == self.nodes as usize {
            return self.wait_for_reassignments().await.map(|()| false);
        }
        Ok(self.reassignments().await?.contains(&(topic.to_owned(), index)))
    }

    /// Waits until no reassignment is left. All brokers must run.
    pub(super) async fn wait_for_reassignments(&self) -> anyhow::Result<()> {
        let complete = until(STALL, async || Ok(self.reassignments().await?.is_empty().then_some(())));
        if complete.await.is_ok() {
            return Ok(());
        }
        let detail = format!("{:?}, although all brokers run", self.reassignments().await?);
        Err(Failure { kind: Kind::ReassignmentStalls, detail }.into())
    }

    /// The partitions that are being reassigned.
    async fn reassignments(&self) -> anyhow::Result<Vec<(String, i32)>> {
        let request = ListPartitionReassignmentsRequest::default().with_topics(None).with_timeout_ms(5_000);
        let listed = until(OPERATION, async || {
            let response = self.client.send(self.any_address()?, request.clone(), Duration::ZERO).await?;
            check_code("ListPartitionReassignments", response.error_code)?;
            Ok(Some(response.topics))
        });
        let mut partitions = Vec::new();
        for topic in listed.await? {
            partitions.extend(topic.partitions.iter().map(|listed| (topic.name.to_string(), listed.partition_index)));
        }
        Ok(partitions)
    }

    /// Commits offset 0 in each partition. The group must have no members.
    pub(super) async fn commit_start(&self, partitions: i32) -> anyhow::Result<()> {
        let partitions = Vec::from_iter((0..partitions).map(|index| TopicPartition::new(TOPIC, index)));
        let offsets = Vec::from_iter(partitions.iter().map(|partition| (partition, Position::at(0))));
        let request = OffsetCommitRequest::default().with_group_id(group_id(GROUP));
        until(OPERATION, async || Ok(Some(self.client.commit_offsets(request.clone(), &offsets).await?))).await
    }

    /// Reads the topic's committed records. Those below the number `settled` have their results.
    pub(super) async fn read_topic(&self, partitions: i32, settled: usize) -> anyhow::Result<Stored> {
        // A new client, because this one may know a topic that has since been deleted.
        let client = Client::connect(&Vec::from_iter(self.running.values().cloned()), ClientConfig::default()).await?;
        let mut stored = Stored { settled, records: Vec::new(), epoch_starts: Vec::new() };
        for partition in 0..partitions {
            // A transaction's markers reach the partitions after its commit was acknowledged.
            let end = client.list_offset(TOPIC, partition, bellwether_client::LATEST).await?;
            let mut consumer = Consumer::new(&client, TOPIC, partition, 0, Duration::from_millis(100)).read_committed();
            let deadline = Instant::now() + STALL;
            let mut epochs = BTreeSet::new();
            while consumer.position() < end {
                if Instant::now() > deadline {
                    let detail = format!("a transaction stays open at {partition}@{}", consumer.position());
                    return Err(Failure { kind: Kind::GroupStalls, detail }.into());
                }
                let fetched = consumer.poll().await?;
                for batch in &fetched.batches {
                    if epochs.insert(batch.header.leader_epoch) {
                        stored.epoch_starts.push((partition, batch.header.base_offset));
                    }
                }
                for record in fetched.records {
                    let value = String::from_utf8_lossy(record.value.as_deref().unwrap_or_default());
                    stored.records.push(Record { partition, offset: record.offset, number: value.parse()? });
                }
            }
        }
        Ok(stored)
    }
}

pub(super) fn check_code(api: &str, code: i16) -> anyhow::Result<()> {
    ResponseError::try_from_code(code).map_or(Ok(()), |error| bail!("{api}: {}", error_name(error)))
}

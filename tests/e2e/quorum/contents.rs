//! One example of everything that a cluster must keep: a topic, a deleted topic, records, transactions, a group and its
//! offset.

use std::time::{Duration, Instant};

use bellwether_client::{
    Change, Client, ClientError, Consumer, LATEST, Member, MemberConfig, Producer, ProducerConfig, Protocol,
    TransactionProtocol, TransactionalProducer,
};
use bellwether_trace::NodeId;

/// Longer than any test: no session and no transaction times out.
const LONG: Duration = Duration::from_secs(300);
const PAUSE: Duration = Duration::from_millis(20);

/// The configuration for a cluster of this many brokers.
pub fn config(brokers: NodeId) -> Vec<(String, String)> {
    let (replicas, min_isr) = (brokers.min(3), brokers.min(2));
    let config = [
        ("default.replication.factor", replicas),
        ("min.insync.replicas", min_isr),
        ("offsets.topic.num.partitions", 1),
        ("offsets.topic.replication.factor", replicas),
        ("transaction.state.log.num.partitions", 1),
        ("transaction.state.log.replication.factor", replicas),
        ("transaction.state.log.min.isr", min_isr),
        // Archived offsets must not expire.
        ("offsets.retention.minutes", i32::MAX),
        // With frequent snapshots, a starting node reads both a snapshot and the records after it.
        ("metadata.log.max.record.bytes.between.snapshots", 1_000),
    ];
    config.map(|(name, value)| (name.to_owned(), value.to_string())).into()
}

/// The name of the topic, of the group and of the transactional id.
pub struct Contents(pub &'static str);

/// A member of the group, and a producer with an open transaction.
pub struct Clients {
    member: Member,
    producer: TransactionalProducer,
}

impl Contents {
    pub async fn begin(&self, client: &Client) -> Clients {
        let name = self.0;
        for topic in [&self.deleted(), name] {
            client.create_topic(topic, 1, -1, &[("retention.ms", "-1")]).await.unwrap();
        }
        client.delete_topic(&self.deleted()).await.unwrap();
        write(client, name, 0, "plain").await;

        let mut producer = TransactionalProducer::new(client, name, TransactionProtocol::Kip890, LONG);
        producer.init().await.unwrap();
        for (value, commit) in [("committed", true), ("aborted", false)] {
            producer.write(name, 0, value.into()).await.unwrap();
            producer.end(commit).await.unwrap();
        }
        producer.write(name, 0, "committed later".into()).await.unwrap();

        let config = MemberConfig {
            group: name.into(),
            topic: name.into(),
            protocol: Protocol::Classic,
            instance: None,
            session_timeout: LONG,
            rebalance_timeout: LONG,
            heartbeat: PAUSE,
        };
        let mut member = Member::new(client, config);
        until("the member joins", async || Ok(matches!(member.beat().await?, Change::Assigned(_)))).await;
        until("it commits", async || Ok(member.commit(member.epoch(), &[(0, 1)].into()).await?.1[&0].is_none())).await;
        Clients { member, producer }
    }

    /// Checks that the cluster has everything, after [`Clients::finish`].
    pub async fn check(&self, client: &Client) {
        let name = self.0;
        assert_eq!(read(client, name, 0).await, ["plain", "committed", "committed later"]);
        assert_eq!(client.committed(name, name, 1).await.unwrap(), [(0, 1)].into());
        assert!(!client.refresh(&[&self.deleted()]).await.unwrap().topics.contains_key(&self.deleted()));
    }

    fn deleted(&self) -> String {
        format!("{}-deleted", self.0)
    }
}

impl Clients {
    /// Commits the open transaction. The member must still be in its group.
    pub async fn finish(mut self) {
        self.producer.end(true).await.unwrap();
        let heartbeat = async || {
            assert_eq!(self.member.beat().await?, Change::None);
            Ok(true)
        };
        until("the coordinator answers", heartbeat).await;
    }
}

/// Writes a record with acks=all.
pub async fn write(client: &Client, topic: &str, partition: i32, value: &'static str) {
    let mut producer = Producer::new(client, ProducerConfig::idempotent());
    producer.send(topic, partition, vec![value.into()]).await.outcome().await.unwrap();
}

/// The values of a partition, read with `read_committed`.
pub async fn read(client: &Client, topic: &str, partition: i32) -> Vec<String> {
    let end = client.list_offset(topic, partition, LATEST).await.unwrap();
    let (mut consumer, mut values) = (Consumer::new(client, topic, partition, 0, PAUSE).read_committed(), Vec::new());
    let poll = async || {
        values.extend(consumer.poll().await?.records.into_iter().filter_map(|record| record.value));
        Ok(consumer.position() >= end)
    };
    until("the consumer reaches the end", poll).await;
    values.iter().map(|value| String::from_utf8_lossy(value).into_owned()).collect()
}

/// Repeats an attempt until it returns true.
async fn until(what: &str, mut attempt: impl AsyncFnMut() -> Result<bool, ClientError>) {
    let deadline = Instant::now() + Duration::from_secs(30);
    loop {
        match attempt().await {
            Ok(true) => return,
            Err(error) if !error.is_retriable() => panic!("{what}: {error}"),
            outcome => assert!(Instant::now() < deadline, "{what}: still {outcome:?}"),
        }
        tokio::time::sleep(PAUSE).await;
    }
}

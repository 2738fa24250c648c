//! An application for the tests of the cluster and the verdict: it writes records, and runs group members.

use std::collections::BTreeMap;
use std::time::{Duration, Instant, SystemTime};

use bellwether_client::{
    Acks, Client, ClientConfig, ClientError, Member, MemberConfig, Protocol, TransactionProtocol, TransactionalProducer,
};
use bellwether_wire::batch::build;
use bytes::Bytes;
use tokio::runtime::{Builder, Runtime};
use tokio::sync::watch;

use super::{Controlled, TIMEOUT};

/// Starts nodes with quick groups and sessions of this length, and with more flags, separated by spaces.
pub fn cluster(nodes: usize, session_ms: u32, flags: &str) -> Controlled {
    let flags = format!(
        "--nodes {nodes} -c broker.session.timeout.ms={session_ms} -c broker.heartbeat.interval.ms=100 \
         -c group.initial.rebalance.delay.ms=0 -c offsets.topic.num.partitions=3 \
         -c group.consumer.min.heartbeat.interval.ms=50 -c group.consumer.heartbeat.interval.ms=50 \
         -c transaction.state.log.num.partitions=3 {flags}"
    );
    Controlled::broker(&flags.split_whitespace().collect::<Vec<_>>())
}

/// A session that does not end within a test.
pub const LONG: u32 = 120_000;
/// A session whose end a test waits for.
pub const SHORT: u32 = 3000;

pub struct Application {
    pub client: Client,
    pub runtime: Runtime,
}

impl Application {
    pub fn new(cluster: &Controlled, client_id: &str) -> Application {
        let runtime = Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
        let bootstrap: Vec<_> = cluster.bootstrap.split(',').map(String::from).collect();
        let config = ClientConfig { client_id: client_id.into(), request_timeout: TIMEOUT, ..ClientConfig::default() };
        Application { client: runtime.block_on(Client::connect(&bootstrap, config)).unwrap(), runtime }
    }

    /// Writes one batch of values to partition 0.
    pub fn write(&self, topic: &str, acks: Acks, values: &[&str]) {
        let records = values.iter().map(|value| (None, Some(value.as_bytes())));
        self.send(topic, acks, batch(records, -1));
    }

    /// Sends a batch to partition 0 until it is accepted.
    pub fn send(&self, topic: &str, acks: Acks, batch: Bytes) {
        let deadline = Instant::now() + TIMEOUT;
        while let Err(error) = self.runtime.block_on(attempt(&self.client, topic, 0, acks, batch.clone())) {
            assert!(error.is_retriable() && Instant::now() < deadline, "{error}");
        }
    }

    /// Writes a transaction with one record to partition 0, and returns when its marker is written.
    pub fn transact(&self, topic: &str, commit: bool) {
        let mut producer = TransactionalProducer::new(&self.client, "x", TransactionProtocol::Kip890, TIMEOUT);
        self.runtime.block_on(async {
            producer.init().await.unwrap();
            producer.write(topic, 0, "in a transaction".into()).await.unwrap();
            producer.end(commit).await.unwrap();
            producer.init().await.unwrap();
        });
    }

    /// Runs a member that subscribes to `t`. For partition 0, it keeps committing the latest offset that the test has
    /// put into the returned channel.
    pub fn join(&self, group: &str, protocol: Protocol, instance: Option<&str>) -> watch::Sender<Option<i64>> {
        let config = MemberConfig {
            group: group.into(),
            topic: "t".into(),
            protocol,
            instance: instance.map(String::from),
            session_timeout: TIMEOUT,
            rebalance_timeout: TIMEOUT,
            heartbeat: Duration::from_millis(50),
        };
        let mut member = Member::new(&self.client, config);
        let (sender, position) = watch::channel(None);
        self.runtime.spawn(async move {
            loop {
                let joined = member.beat().await.is_ok();
                let offset = position.borrow().filter(|_| joined);
                if let Some(offset) = offset {
                    let _ = member.commit(member.epoch(), &BTreeMap::from([(0, offset)])).await;
                }
                tokio::time::sleep_until(member.due()).await;
            }
        });
        sender
    }
}

/// Sends a batch once, to the current leader.
pub async fn attempt(
    client: &Client,
    topic: &str,
    partition: i32,
    acks: Acks,
    batch: Bytes,
) -> Result<(), ClientError> {
    client.refresh(&[topic]).await?;
    client.produce_batch(topic, partition, acks, batch).await.map(drop)
}

/// A batch of keys and values. It has the first sequence number of `producer`, or no idempotence if `producer` is -1.
pub fn batch<'a>(records: impl IntoIterator<Item = (Option<&'a [u8]>, Option<&'a [u8]>)>, producer: i64) -> Bytes {
    let now = SystemTime::UNIX_EPOCH.elapsed().unwrap().as_millis() as i64;
    let copy = |bytes: Option<&[u8]>| bytes.map(Bytes::copy_from_slice);
    let records: Vec<_> = records.into_iter().map(|(key, value)| (copy(key), copy(value), now)).collect();
    if producer < 0 { build(&records, -1, -1, -1) } else { build(&records, producer, 0, 0) }
}

/// One field of each object in a list.
pub fn each(list: &serde_json::Value, pointer: &str) -> serde_json::Value {
    list.as_array().unwrap().iter().map(|item| item.pointer(pointer).cloned().unwrap_or_default()).collect()
}

//! Timed scenarios for outdated knowledge: a coordinator that is deposed without knowing it, and a member's commit in
//! an earlier epoch.

use std::time::Duration;

use bellwether_client::request::TopicPartition;
use bellwether_client::{
    Client, Member, MemberConfig, Position, Protocol, ResponseError, Route, TransactionProtocol, TransactionalProducer,
};
use bellwether_env::time;

use super::{CONTROLLERS, TIMEOUT, TOPIC, TimedScenario};
use crate::expect::{Checked, PROMPT, expect, promptly, require};
use crate::workloads::{OFFSETS, STATE};

pub(super) const SETTINGS: [(&str, &str); 4] = [
    ("offsets.topic.num.partitions", "1"),
    ("transaction.state.log.num.partitions", "1"),
    ("broker.heartbeat.interval.ms", "500"),
    ("broker.session.timeout.ms", "2000"),
];
/// The group, and the transactional id.
pub(super) const ID: &str = "pipeline";
const CUT_SECONDS: u64 = 5;

impl TimedScenario<'_> {
    /// Node 1 is replaced as both coordinators, and its clients stay with it. They may have to wait for its successor,
    /// but must not be told what is outdated.
    pub(super) async fn cut_off_coordinator(&mut self) -> Checked {
        self.client.coordinator(ID).await?;
        self.client.transaction_coordinator(ID).await?;
        for topic in [OFFSETS, STATE] {
            self.client.reassign(topic, 0, Some(&[1, 2, 3])).await?;
        }
        tokio::try_join!(self.restore_leader(OFFSETS), self.restore_leader(STATE))?;
        let mut zombie = commit_as_new_producer(self.client.sibling(), 4).await?;
        let consumer = Route::new(self.client.sibling());
        promptly("an OffsetFetch", consumer.stable_offsets(ID, TOPIC, 1)).await?;
        promptly("a repeated EndTxn", zombie.end(true)).await?;

        let heals = time::now() + Duration::from_secs(CUT_SECONDS);
        self.cut(1, &[2, 3], CUT_SECONDS);
        self.cut(1, &CONTROLLERS, CUT_SECONDS);
        time::sleep(Duration::from_secs(3)).await;
        // The next producer starts from node 2, whose metadata does not list node 1 any more.
        let client = Client::unconnected(self.cluster.bootstrap()[1..].to_vec(), self.client.config().clone());
        promptly("a transaction at the successor", commit_as_new_producer(client, 8)).await?;

        let (offsets, repeated) = tokio::join!(consumer.stable_offsets(ID, TOPIC, 1), zombie.end(true));
        expect("the committed offset", offsets?.get(&0), Some(&8))?;
        let refusal = repeated.err().and_then(|error| error.broker_error());
        expect("the error of a replaced producer", refusal, Some(ResponseError::ProducerFenced))?;
        require(time::now() < heals + 3 * PROMPT, "clients find the successor soon after the links are back")?;
        let refusal = zombie.init().await.err().and_then(|error| error.broker_error());
        expect("the error of a replaced producer's bump", refusal, Some(ResponseError::ProducerFenced))?;
        self.until(STATE, |partition| partition.isr.len() == 3).await
    }

    /// A commit in an earlier member epoch is valid only if the member has kept all of its partitions (KIP-1251).
    pub(super) async fn commit_in_earlier_epoch(&mut self) -> Checked {
        const DROPPED: &str = "dropped";
        self.create_empty(DROPPED, 3, &[]).await?;
        // Unlike a heartbeat, this call waits while the coordinator is loading.
        self.client.committed(ID, TOPIC, 1).await?;
        let config = MemberConfig {
            group: ID.to_owned(),
            topic: TOPIC.to_owned(),
            protocol: Protocol::Consumer,
            instance: None,
            session_timeout: TIMEOUT,
            rebalance_timeout: TIMEOUT,
            heartbeat: Duration::from_millis(100),
        };
        let mut member = Member::new(&self.client, config);
        subscribe(&mut member, &[TOPIC, DROPPED]).await?;
        let earlier = member.commit_request();
        let commit = async |topics: &[&str]| {
            let partitions = Vec::from_iter(topics.iter().map(|topic| TopicPartition::new(topic, 0)));
            let offsets = Vec::from_iter(partitions.iter().map(|each| (each, Position { offset: 0, epoch: -1 })));
            self.client.commit_offsets(earlier.clone(), &offsets).await.map_err(|error| error.broker_error())
        };
        let stale = Err(Some(ResponseError::StaleMemberEpoch));

        subscribe(&mut member, &[TOPIC]).await?;
        expect("a commit of a kept partition", commit(&[TOPIC]).await, Ok(()))?;
        expect("a commit of a kept and a revoked partition", commit(&[TOPIC, DROPPED]).await, stale)?;
        subscribe(&mut member, &[TOPIC, DROPPED]).await?;
        expect("a commit of a kept and a regained partition", commit(&[TOPIC, DROPPED]).await, stale)
    }
}

/// Fences earlier producers, and commits an offset in a transaction.
pub(super) async fn commit_as_new_producer(client: Client, offset: i64) -> Checked<TransactionalProducer> {
    let mut producer = TransactionalProducer::new(&client, ID, TransactionProtocol::Older, TIMEOUT);
    producer.init().await?;
    producer.send_offsets(ID, TOPIC, &[(0, offset)].into()).await?;
    producer.end(true).await?;
    Ok(producer)
}

/// Changes the topics of a group's only member, and sends heartbeats until it has them in a new epoch.
async fn subscribe(member: &mut Member, topics: &[&str]) -> Checked {
    let before = member.epoch();
    let began = time::now();
    member.subscribe(topics.iter().map(|topic| (*topic).to_owned()).collect());
    while member.epoch() == before || member.assignment().len() != topics.len() {
        require(began.elapsed() < TIMEOUT, format_args!("a member gets {topics:?}"))?;
        time::sleep_until(member.due()).await;
        member.beat().await?;
    }
    Ok(())
}

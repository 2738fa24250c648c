//! Timed scenarios for a broker's limits: replication throttles (KIP-73), the size of fetch responses (KIP-74), and the
//! cache of fetch sessions (KIP-227).

use std::time::Duration;

use bellwether_client::{Acks, ResponseError};
use bellwether_env::time;
use bellwether_wire::ResponseKind;
use bellwether_wire::messages::FetchRequest;
use bellwether_wire::messages::fetch_request::{FetchPartition, FetchTopic};

use super::{TOPIC, TimedScenario};
use crate::cluster::host;
use crate::expect::{Checked, Failure, expect, promptly, takes};

/// A session's id and its next epoch.
type Session = (i32, i32);
const NO_SESSION: Session = (0, 0);

impl TimedScenario<'_> {
    /// Node 3 has 20 kB to copy, at 1 kB a second. The throttle applies only to the replicas that the topic lists.
    pub(super) async fn throttle_replicas(&mut self) -> Checked {
        self.create("unlisted").await?;
        for (side, listed, unlisted) in [("leader", "0:1", "0:2,1:1"), ("follower", "*", "0:2,1:3")] {
            let (rate, replicas) =
                (format!("{side}.replication.throttled.rate"), format!("{side}.replication.throttled.replicas"));
            self.client.alter_brokers_config(&rate, Some("1000")).await?;
            self.cluster.shut_down(3).await?;
            for (topic, list) in [(TOPIC, listed), ("unlisted", unlisted)] {
                self.client.alter_config(topic, &replicas, Some(list)).await?;
                // Node 2 is in sync, so it is not throttled.
                for _ in 0..20 {
                    promptly("a write", self.write(topic, Acks::All, 930)).await?;
                }
            }
            time::sleep(Duration::from_secs(15)).await;
            self.cluster.start(3);
            promptly("copying without a throttle", self.until("unlisted", |p| p.isr.contains(&3))).await?;
            takes(
                &format!("copying under the {side}'s throttle"),
                17_000..=22_000,
                self.until(TOPIC, |p| p.isr.contains(&3)),
            )
            .await?;
            self.client.alter_brokers_config(&rate, None).await?;
        }
        Ok(())
    }

    /// A follower lacks 30 batches of four topics. Each fetch response has room for two batches, and takes 100 ms. The
    /// topics must take turns, so the short topic is not left until last.
    pub(super) async fn catch_up(&mut self) -> Checked {
        let topics = [(TOPIC, 9), ("second", 9), ("third", 9), ("short", 3)];
        for (topic, _) in &topics[1..] {
            self.create(topic).await?;
        }
        self.cluster.shut_down(3).await?;
        for (topic, batches) in topics {
            for _ in 0..batches {
                self.write(topic, Acks::All, 900).await?;
            }
        }
        self.cluster.world.slow_down(host(1), host(3), Duration::from_millis(100), Duration::from_secs(10));
        self.cluster.start(3);
        takes("copying the short topic", 600..=1_000, self.until("short", |p| p.isr.contains(&3))).await?;
        let others = async {
            for (topic, _) in topics {
                self.until(topic, |p| p.isr.contains(&3)).await?;
            }
            Checked::Ok(())
        };
        takes("copying the others", 800..=1_200, others).await
    }

    /// Continues a fetch session, or asks for a new one with this many partitions. None if the broker has evicted the
    /// session, or has no room for it.
    async fn fetch_in(&self, (id, epoch): Session, partitions: i32) -> Checked<Option<Session>> {
        let topic = self.client.metadata().topics.get(TOPIC).map(|topic| topic.id).unwrap_or_default();
        let wanted = (0..partitions).map(|index| FetchPartition::default().with_partition(index)).collect();
        let topics = vec![FetchTopic::default().with_topic_id(topic).with_partitions(wanted)];
        let request = FetchRequest::default().with_session_id(id).with_session_epoch(epoch).with_topics(topics);
        match self.client.call_broker(1, request).await? {
            ResponseKind::Fetch(response) if response.error_code == ResponseError::FetchSessionIdNotFound.code() => {
                Ok(None)
            }
            ResponseKind::Fetch(response) if response.error_code == 0 => {
                Ok(Some((response.session_id, epoch + 1)).filter(|(id, _)| *id != 0))
            }
            other => Err(Failure(format!("a fetch in a session got {other:?}"))),
        }
    }

    async fn open_session(&self, what: &str, partitions: i32) -> Checked<Session> {
        self.fetch_in(NO_SESSION, partitions).await?.ok_or_else(|| Failure(format!("there was no room for {what}")))
    }

    async fn use_session(&self, session: &mut Session) -> Checked {
        *session = self.fetch_in(*session, 0).await?.ok_or_else(|| Failure("a session in use was evicted".into()))?;
        Ok(())
    }

    /// The cache has two slots. After two minutes, any new session can evict an idle session, and a larger new session
    /// can evict a busy one.
    pub(super) async fn evict_sessions(&mut self) -> Checked {
        let (mut busy, idle) =
            (self.open_session("a first session", 2).await?, self.open_session("a second", 3).await?);
        time::sleep(Duration::from_secs(115)).await;
        self.use_session(&mut busy).await?;
        expect("the session that a full cache gives", self.fetch_in(NO_SESSION, 4).await?, None)?;
        time::sleep(Duration::from_secs(10)).await;
        let mut young = self.open_session("the successor of an idle session", 1).await?;
        expect("the idle session", self.fetch_in(idle, 0).await?, None)?;
        self.use_session(&mut busy).await?;
        expect("the session that a smaller fetch gets", self.fetch_in(NO_SESSION, 1).await?, None)?;
        let larger = self.open_session("a larger session", 3).await?;
        expect("the smaller session", self.fetch_in(busy, 0).await?, None)?;
        self.use_session(&mut young).await?;
        // Epoch -1 closes a session.
        self.fetch_in((larger.0, -1), 1).await?;
        self.open_session("the successor of a closed session", 1).await.map(drop)
    }
}

//! Timed scenarios for brokers: their sessions (KIP-631), the ISR, and partition leaders.

use std::ops::RangeInclusive;
use std::time::Duration;

use bellwether_client::{Acks, Partition};
use bellwether_env::time;
use bellwether_trace::{Event, Line};

use super::{SPREAD, TOPIC, TimedScenario};
use crate::cluster::host;
use crate::expect::{Checked, expect, promptly, takes, within};

/// How many ms a follower may take to rejoin the ISR. It may first have to finish a waiting fetch, or back off after a
/// failed fetch.
const REJOINS: RangeInclusive<u128> = 0..=1_600;

fn is_whole(partition: &Partition) -> bool {
    partition.isr.len() == partition.replicas.len()
}

fn has_moved(partition: &Partition) -> bool {
    partition.leader.is_some_and(|leader| leader != 1)
}

fn is_fencing(event: &Event) -> bool {
    matches!(event, Event::Fence { .. })
}

impl TimedScenario<'_> {
    /// Neither a controlled shutdown nor a start waits for the next heartbeat.
    pub(super) async fn stop_broker(&mut self) -> Checked {
        for node in [1, 3] {
            promptly("the broker's stop", self.cluster.shut_down(node)).await?;
            let is_gone = |partition: &Partition| has_moved(partition) && !partition.isr.contains(&node);
            promptly("leaving the ISR", self.until(TOPIC, is_gone)).await?;
            promptly("a write", self.write(TOPIC, Acks::All, 1)).await?;
            self.idle(3).await?;
            self.cluster.start(node);
            takes("rejoining the ISR", REJOINS, self.until(TOPIC, is_whole)).await?;
        }
        Ok(())
    }

    /// A leader may stop only when the other brokers have reported that they know of its shutdown. Node 2 may learn of
    /// the second shutdown while its report of the first is on its way, and must then report again at once.
    pub(super) async fn stop_two_brokers(&mut self) -> Checked {
        self.client.reassign(TOPIC, 0, Some(&[1, 3, 2])).await?;
        for apart_ms in 1..=12 {
            self.cluster.stop(1);
            time::sleep(Duration::from_millis(apart_ms)).await;
            promptly("the second broker's stop", self.cluster.shut_down(3)).await?;
            promptly("the first broker's stop", self.cluster.shut_down(1)).await?;
            self.cluster.start_all();
            time::sleep(Duration::from_secs(2)).await;
            self.restore_leader(TOPIC).await?;
        }
        Ok(())
    }

    /// A follower's fetch waits at the leader until there is something new, so that a write costs no empty responses.
    pub(super) async fn count_fetches(&mut self) -> Checked {
        let (writes, before) = (100, self.cluster.world.counts().messages);
        for _ in 0..writes {
            self.write(TOPIC, Acks::All, 1).await?;
            time::sleep(Duration::from_millis(40)).await;
        }
        // The producer and both followers each send a request, and get a response. Heartbeats add a few.
        within("the number of messages for each write", (self.cluster.world.counts().messages - before) / writes, 6..=8)
    }

    /// A silent broker is fenced when its session expires. The session was last renewed up to one heartbeat interval
    /// ago.
    pub(super) async fn silence_broker(&mut self) -> Checked {
        self.cluster.world.pause(host(1));
        takes("the fencing", 7_000..=10_200, self.next("a fencing", is_fencing)).await?;
        self.idle(5).await?;
        self.cluster.world.resume(host(1));
        promptly("the unfencing", self.next("an unfencing", |event| matches!(event, Event::Unfence { .. }))).await?;
        takes("rejoining the ISR", REJOINS, self.until(TOPIC, |p| has_moved(p) && is_whole(p))).await
    }

    /// The followers of a killed leader back off between their fetches. The restarted broker can register only after
    /// the session of its previous process has expired.
    pub(super) async fn kill_broker(&mut self) -> Checked {
        self.cluster.kill(1);
        self.idle(4).await?;
        self.cluster.start(1);
        let registration = self.next("a registration", |event| matches!(event, Event::Register { .. }));
        takes("the registration", 3_000..=8_200, registration).await?;
        takes("rejoining the ISR", REJOINS, self.until(TOPIC, |p| has_moved(p) && is_whole(p))).await
    }

    /// A follower leaves the ISR after replica.lag.time.max.ms, which the leader checks twice in that time.
    pub(super) async fn delay_follower(&mut self) -> Checked {
        // The follower gets no records during this time, but its waiting fetch counts as being caught up.
        self.idle(40).await?;
        let began = time::now();
        self.cut(3, &[1], 50);
        self.write(TOPIC, Acks::One, 1).await?;
        takes("leaving the ISR", 29_000..=45_500, self.until(TOPIC, |partition| partition.isr.len() == 2)).await?;
        promptly("a write", self.write(TOPIC, Acks::All, 1)).await?;
        time::sleep_until(began + Duration::from_secs(50)).await;
        takes("rejoining the ISR", REJOINS, self.until(TOPIC, is_whole)).await
    }

    /// A follower on a slow link never reaches the end of a busy log. It must still stay in the ISR, and rejoin after a
    /// cut.
    pub(super) async fn keep_up_under_load(&mut self) -> Checked {
        for node in [2, 3] {
            self.cluster.world.slow_down(host(1), host(node), Duration::from_millis(150), Duration::from_secs(30));
        }
        for (cut_for, seconds, in_sync) in [(0, 8, 3), (6, 6, 2), (0, 3, 3)] {
            let (began, events) = (time::now(), self.cluster.trace.lines().len());
            self.cut(3, &[1], cut_for);
            while began.elapsed().as_secs() < seconds {
                self.write(TOPIC, Acks::One, 1).await?;
                time::sleep(Duration::from_millis(50)).await;
            }
            let is_proposal = |line: &&Line| matches!(line.event, Event::ProposeIsr { .. });
            let proposals = self.cluster.trace.lines()[events..].iter().filter(is_proposal).count();
            expect("the number of changes of the ISR", proposals, usize::from(seconds < 8))?;
            promptly("the change of the ISR", self.until(TOPIC, |partition| partition.isr.len() == in_sync)).await?;
        }
        Ok(())
    }

    /// An internal topic that was created while only one broker was up gets a replica on each broker that joins.
    pub(super) async fn grow_internal_topics(&mut self) -> Checked {
        for node in [2, 3] {
            self.cluster.shut_down(node).await?;
        }
        time::sleep(SPREAD).await;
        self.client.coordinator("group").await?;
        self.client.transaction_coordinator("id").await?;
        for replicas in [&[1][..], &[1, 2], &[1, 2, 3]] {
            if let [_, .., joining] = replicas {
                self.cluster.start(*joining);
            }
            for topic in ["__consumer_offsets", "__transaction_state"] {
                takes("a new replica", REJOINS, self.until(topic, |p| p.replicas == replicas && is_whole(p))).await?;
            }
            self.idle(3).await?;
        }
        Ok(())
    }

    /// The disk fails for one partition. Another broker takes over that partition, and the first broker keeps its other
    /// partitions.
    pub(super) async fn fail_disk(&mut self) -> Checked {
        self.create("healthy").await?;
        self.cluster.world.fail_disk(host(1), TOPIC, Duration::MAX);
        let refused = self.write(TOPIC, Acks::All, 1).await.is_err();
        expect("whether a log that cannot be written refuses a record", refused, true)?;
        promptly("the election", self.until(TOPIC, has_moved)).await?;
        self.idle(3).await?;
        promptly("a write to the new leader", self.write(TOPIC, Acks::One, 1)).await?;
        promptly("a write to another topic", self.write("healthy", Acks::All, 1)).await?;
        self.cluster.world.heal_disk(host(1));
        self.cluster.shut_down(1).await?;
        self.cluster.start(1);
        takes("rejoining the ISR", REJOINS, self.until(TOPIC, is_whole)).await
    }

    /// The preferred replica leads again at the next check for imbalance, and no sooner.
    pub(super) async fn await_preferred_leader(&mut self) -> Checked {
        self.cluster.shut_down(1).await?;
        self.cluster.start(1);
        self.until(TOPIC, |partition| has_moved(partition) && is_whole(partition)).await?;
        time::sleep(Duration::from_secs(280)).await;
        takes("the election", 10_000..=22_000, self.until(TOPIC, |partition| partition.leader == Some(1))).await
    }
}

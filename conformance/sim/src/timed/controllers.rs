//! Timed scenarios for the controller quorum (KIP-595, KIP-996).

use std::time::Duration;

use bellwether_client::{Acks, Quorum};
use bellwether_env::time;
use bellwether_trace::{Event, NodeId};

use super::{CONTROLLERS, TIMEOUT, TOPIC, TimedScenario};
use crate::cluster::host;
use crate::expect::{Checked, Failure, expect, promptly, require, takes, within};

pub(super) fn is_election(event: &Event) -> bool {
    matches!(event, Event::QuorumLead(_))
}

pub(super) fn other_than(leader: NodeId) -> impl Iterator<Item = NodeId> {
    CONTROLLERS.into_iter().filter(move |node| *node != leader)
}

impl TimedScenario<'_> {
    pub(super) async fn quorum(&self) -> Checked<Quorum> {
        Ok(self.client.wait_for_quorum(|quorum| quorum.is_in_sync(CONTROLLERS.len())).await?)
    }

    /// Waits for the next matching event in the trace. Polling with requests would add the time until a broker learns
    /// of the event.
    pub(super) async fn next(&self, what: &str, matches: impl Fn(&Event) -> bool) -> Checked {
        let (began, mut seen) = (time::now(), self.cluster.trace.lines().len());
        while began.elapsed() < TIMEOUT {
            time::sleep(Duration::from_millis(10)).await;
            let lines = self.cluster.trace.lines();
            if lines[std::mem::replace(&mut seen, lines.len())..].iter().any(|line| matches(&line.event)) {
                return Ok(());
            }
        }
        Err(Failure(format!("{what} did not happen")))
    }

    /// Checks how many elections there have been since this state.
    pub(super) async fn expect_elections(&self, before: &Quorum, count: i32) -> Checked {
        expect("the number of new epochs of the quorum", self.quorum().await?.epoch - before.epoch, count)
    }

    pub(super) async fn stay_idle(&mut self) -> Checked {
        let (before, events) = (self.quorum().await?, self.cluster.trace.lines().len());
        expect("the first leader, and its epoch", (before.leader, before.epoch), (CONTROLLERS[0], 1))?;
        self.idle(40).await?;
        let is_change = |event: &Event| matches!(event, Event::QuorumProspect(_) | Event::QuorumAppend(_));
        let change =
            self.cluster.trace.lines()[events..].iter().map(|line| &line.event).find(|e| is_change(e)).cloned();
        expect("the first change of an idle quorum", change, None)?;
        self.expect_elections(&before, 0).await
    }

    /// A leader that shuts down hands over at once, and becomes a follower when it returns.
    pub(super) async fn stop_controller(&mut self) -> Checked {
        for round in 0..3 {
            let before = self.quorum().await?;
            self.cluster.stop(before.leader);
            promptly("the handover", self.next("an election", is_election)).await?;
            promptly("the controller's stop", self.cluster.shut_down(before.leader)).await?;
            promptly("a new topic", self.client.create_topic(&format!("round-{round}"), 1, 3, &[])).await?;
            self.cluster.start(before.leader);
            promptly("the controller's return", self.expect_elections(&before, 1)).await?;
            time::sleep(Duration::from_secs(3)).await;
        }
        Ok(())
    }

    /// The followers of a silent leader start an election when their fetch timeout expires, counted from the leader's
    /// last response. They do not split the vote.
    pub(super) async fn silence_controller(&mut self) -> Checked {
        let before = self.quorum().await?;
        self.cluster.world.pause(host(before.leader));
        takes("the election", 1_400..=2_500, self.next("an election", is_election)).await?;
        // The brokers keep their sessions, although the new leader has had no heartbeat from them so far.
        self.idle(20).await?;
        self.cluster.world.resume(host(before.leader));
        self.expect_elections(&before, 1).await?;
        self.expect_no_fencing()
    }

    /// A leader without a majority resigns after one and a half fetch timeouts, and causes no election when it is back.
    pub(super) async fn cut_off_controller(&mut self) -> Checked {
        let before = self.quorum().await?;
        self.cut(before.leader, &CONTROLLERS, 15);
        let resignation = self.next("a resignation", |event| matches!(event, Event::QuorumResign(_)));
        takes("the resignation", 2_400..=3_100, resignation).await?;
        promptly("a new topic", self.client.create_topic("later", 1, 3, &[])).await?;
        self.idle(20).await?;
        self.expect_elections(&before, 1).await?;
        self.expect_no_fencing()
    }

    /// A voter that is cut off causes no election: the other voters refuse its pre-votes while they hear from their
    /// leader.
    pub(super) async fn cut_off_voter(&mut self) -> Checked {
        let before = self.quorum().await?;
        for (voter, from) in other_than(before.leader).zip([&CONTROLLERS[..], &[before.leader]]) {
            self.cut(voter, from, 10);
            promptly("a new topic", self.client.create_topic(&format!("without-{voter}"), 1, 3, &[])).await?;
            self.idle(10).await?;
            promptly("the voter's return", self.expect_elections(&before, 0)).await?;
        }
        Ok(())
    }

    /// Brokers serve without a controller, and the quorum has a leader soon after a majority is back.
    pub(super) async fn lose_majority(&mut self) -> Checked {
        let before = self.quorum().await?;
        other_than(before.leader).for_each(|voter| self.cluster.kill(voter));
        self.idle(20).await?;
        promptly("a write", self.write(TOPIC, Acks::All, 1)).await?;
        self.cluster.start_all();
        takes("the election", 0..=2_500, self.next("an election", is_election)).await?;
        promptly("a new topic", self.client.create_topic("later", 1, 3, &[])).await?;
        self.idle(12).await?;
        self.expect_no_fencing()
    }

    /// The metadata log has space in reserve, so that an operator can still delete topics. Once that is used up,
    /// each new leader has to resign, but the voters do not pass the leadership around in a busy loop.
    pub(super) async fn fill_controller_disks(&mut self) -> Checked {
        self.create("large").await?;
        CONTROLLERS.into_iter().for_each(|node| self.cluster.world.fill_disk(host(node), 0));
        promptly("the deletion of a topic", self.client.delete_topic("large")).await?;
        self.use_up_reserve().await?;
        let before = self.elections();
        time::sleep(Duration::from_secs(5)).await;
        within("the number of elections in five seconds", self.elections() - before, 0..=50)?;
        CONTROLLERS.into_iter().for_each(|node| self.cluster.world.free_disk(host(node)));
        takes("a new topic", 0..=5_000, self.client.create_topic("later", 1, 3, &[])).await.map(drop)
    }

    fn elections(&self) -> usize {
        self.cluster.trace.lines().iter().filter(|line| is_election(&line.event)).count()
    }

    /// A leader's log fails while the only controller can store nothing. The broker must repeat its report until it can.
    pub(super) async fn refuse_report_of_failed_log(&mut self) -> Checked {
        self.cluster.world.fill_disk(host(CONTROLLERS[0]), 0);
        self.use_up_reserve().await?;
        self.cluster.world.fail_disk(host(1), TOPIC, Duration::MAX);
        require(self.write(TOPIC, Acks::All, 1).await.is_err(), "a log that cannot be written refuses a record")?;
        self.idle(3).await?;
        let leader =
            self.client.refresh(&[TOPIC]).await?.topics.get(TOPIC).and_then(|topic| topic.partitions[&0].leader);
        require(leader.is_none_or(|leader| leader == 1), "the controller cannot store another leader")?;

        self.cluster.world.free_disk(host(CONTROLLERS[0]));
        let moved = self.until(TOPIC, |partition| partition.leader.is_some_and(|leader| leader != 1));
        takes("the election", 0..=1_500, moved).await?;
        // Meanwhile, node 1 leaves the ISR.
        self.idle(3).await?;
        self.cluster.world.heal_disk(host(1));
        self.cluster.shut_down(1).await?;
        self.cluster.start(1);
        self.until(TOPIC, |partition| partition.isr.len() == 3).await
    }

    /// Makes ever smaller changes of the metadata, until its log on a full disk has no room for the smallest.
    async fn use_up_reserve(&self) -> Checked {
        const THROTTLED: &str = "leader.replication.throttled.replicas";
        for partitions in [3_000, 100, 0] {
            for nth in 1_000.. {
                require(nth < 1_100, "the reserve of the metadata log gets used up")?;
                let replicas = Vec::from_iter((0..partitions).map(|partition| format!("{partition}:{nth}")));
                let (name, value) =
                    if partitions > 0 { (THROTTLED, replicas.join(",")) } else { ("flush.ms", nth.to_string()) };
                let change = self.client.alter_config(TOPIC, name, Some(&value));
                if !matches!(time::timeout(Duration::from_secs(1), change).await, Ok(Ok(()))) {
                    break;
                }
            }
        }
        Ok(())
    }

    pub(super) fn expect_no_fencing(&self) -> Checked {
        let fenced = self.cluster.trace.lines().iter().filter(|line| matches!(line.event, Event::Fence { .. })).count();
        expect("the number of fenced brokers", fenced, 0)
    }
}

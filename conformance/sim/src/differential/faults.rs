//! The faults of the differential test: new leaders, restarts, crashes, and a leader that is cut off. None of them may
//! lose a record.

use std::time::Duration;

use bellwether_client::{Acks, EARLIEST, LATEST, Topic};
use bellwether_env::time;
use bellwether_trace::{Event, NodeId};
use bellwether_wire::batch;

use super::{DifferentialTest, FOLDER, Storage, TIMERS_RUN, TOPIC};
use crate::cluster::{BROKERS, CONTROLLER, host};
use crate::expect::{Checked, PROMPT, expect, now_ms};
use crate::workloads::brokers_from;

/// A leader that is cut off for this long is replaced, and the next one has time to write.
const CUT_OFF: Duration = Duration::from_millis(4_500);

impl DifferentialTest<'_> {
    /// Cuts off the leader, and gives it records that no follower gets. When the leader returns, it must drop these
    /// records and all state that it derived from them.
    pub(super) async fn cut_off_leader(&mut self) -> Checked {
        let (old, began) = (self.leader(), time::now());
        for other in [1, 2, 3, CONTROLLER].into_iter().filter(|node| *node != old) {
            self.cluster.world.cut(host(old), host(other), CUT_OFF);
            self.cluster.world.cut(host(other), host(old), CUT_OFF);
        }
        for nth in 0..=self.rng.below(4) as i32 {
            // The timestamps are far enough apart to roll a segment each, and later than those of all surviving
            // records.
            let record = (Some("key 0".into()), Some("lost".into()), now_ms() + 60_000 + 1_100 * i64::from(nth));
            let lost = batch::build(&[record], self.producer.0, 0, self.producer.1 + nth);
            self.client.produce_batch_at(old, TOPIC, 0, Acks::One, lost).await?;
        }
        time::sleep_until(began + CUT_OFF + PROMPT).await;
        self.wait_until_stable().await?;
        if self.rng.below(2) == 0 {
            self.write(true).await?;
        }
        self.lead(old).await?;
        self.write(true).await
    }

    /// Each broker crashes after a different number of disk operations, while it compacts or deletes segments.
    pub(super) async fn crash_in_cleanup(&mut self) -> Checked {
        self.close_segment().await?;
        time::sleep(TIMERS_RUN).await;
        let compacts = self.rng.below(4) > 0;
        let (name, value) = if compacts { ("cleanup.policy", "compact") } else { ("retention.bytes", "1500") };
        if compacts {
            self.reference.allow_compaction();
        }
        self.client.alter_config(TOPIC, name, Some(value)).await?;
        for node in 1..=BROKERS {
            self.cluster.world.fail_after(host(node), self.rng.below(if compacts { 200 } else { 50 }));
        }
        time::sleep(TIMERS_RUN).await;
        let loses_power = self.storage != Storage::Files && self.rng.below(2) == 0;
        for node in 1..=BROKERS {
            if loses_power {
                self.cluster.cut_power(node)
            } else {
                self.cluster.kill(node)
            }
            self.cluster.world.heal_disk(host(node));
        }
        self.cluster.start_all();
        self.wait_until_stable().await?;
        self.check_replicas(!compacts).await?;
        self.client.alter_config(TOPIC, name, None).await?;
        time::sleep(PROMPT).await;
        self.await_checkpoint().await
    }

    /// Makes each replica the leader in turn, and checks it. Replicas may roll their segments at different offsets, so
    /// after retention the log starts at the highest start offset of any replica.
    pub(super) async fn check_replicas(&mut self, after_retention: bool) -> Checked {
        for _ in 1..=BROKERS {
            self.move_leader().await?;
            if after_retention {
                self.reference.start = self.client.list_offset(TOPIC, 0, EARLIEST).await?.max(self.reference.start);
            }
            self.check_all().await?;
        }
        Ok(())
    }

    /// As in Kafka, the deletion of a segment is not flushed. It survives a power cut once the next checkpoint is written.
    pub(super) async fn await_checkpoint(&mut self) -> Checked {
        self.write(false).await?;
        time::sleep(TIMERS_RUN).await;
        Ok(())
    }

    /// Removes a follower's replica and adds it again. The follower must copy the log with its gaps and its start
    /// offset.
    pub(super) async fn replace_replica(&mut self) -> Checked {
        let replicas = brokers_from(self.leader());
        self.client.reassign(TOPIC, 0, Some(&replicas[..2])).await?;
        time::sleep(TIMERS_RUN).await;
        self.client.reassign(TOPIC, 0, Some(&replicas)).await?;
        self.wait_until_stable().await?;
        self.lead(replicas[2]).await
    }

    /// Stops a follower. Meanwhile the leader compacts the log, or deletes records up to or beyond the follower's log
    /// end.
    pub(super) async fn leave_follower_behind(&mut self) -> Checked {
        self.close_segment().await?;
        let (follower, its_end) = (self.leader() % BROKERS + 1, self.reference.end());
        self.cluster.shut_down(follower).await?;
        time::sleep(PROMPT).await;
        for _ in 0..3 {
            self.write(true).await?;
        }
        match self.rng.below(3) {
            0 => self.compact().await?,
            1 => self.delete_below(its_end).await?,
            _ => self.delete_below(its_end + 1).await?,
        }
        self.cluster.start(follower);
        self.wait_until_stable().await?;
        self.lead(follower).await
    }

    /// Checks that each replica's files are consistent, end where the reference log ends, and are flushed as
    /// configured.
    async fn inspect(&self) -> Checked {
        if self.storage == Storage::FlushedByTime || self.awaits_checkpoint() {
            time::sleep(TIMERS_RUN).await;
        }
        for node in (1..=BROKERS).filter(|_| self.storage != Storage::Memory) {
            let (end, flushed) = self.cluster.disk(node).inspect_stable(FOLDER)?;
            expect(format_args!("the end of node {node}'s files"), end, self.reference.end())?;
            if self.storage == Storage::FlushedByTime {
                expect(format_args!("the recovery point of node {node}"), flushed, end)?;
            }
        }
        Ok(())
    }

    /// Whether a log start offset may not be checkpointed yet. Either it has just moved, or a replica that has just
    /// joined the ISR may have refilled its log, with a first batch that begins below the start.
    fn awaits_checkpoint(&self) -> bool {
        let (lines, since) = (self.cluster.trace.lines(), time::wall().saturating_sub(TIMERS_RUN).as_micros());
        let mut recent = lines.iter().rev().take_while(|line| u128::from(line.l) >= since);
        recent.any(|line| match line.event {
            Event::LogStart { .. } => true,
            Event::AlterPartition { .. } => self.reference.start > 0,
            _ => false,
        })
    }

    pub(super) async fn move_leader(&mut self) -> Checked {
        self.lead(self.leader() % BROKERS + 1).await
    }

    pub(super) async fn lead(&mut self, leader: NodeId) -> Checked {
        if leader == self.leader() {
            return Ok(());
        }
        let replicas = brokers_from(leader);
        self.client.reassign(TOPIC, 0, Some(&replicas)).await?;
        self.client.elect_leader(TOPIC, 0, false).await?;
        self.wait_until_stable().await
    }

    /// Restarts the leader or all nodes: by a shutdown, a kill, or a power cut if the storage can survive one.
    pub(super) async fn restart(&mut self) -> Checked {
        let nodes = if self.rng.below(3) == 0 { vec![self.leader()] } else { vec![1, 2, 3, CONTROLLER] };
        let how = self.rng.below(3);
        if how == 2 && self.storage == Storage::FlushedByTime {
            time::sleep(TIMERS_RUN).await;
        }
        for node in nodes.iter().copied() {
            match how {
                0 => {
                    self.cluster.shut_down(node).await?;
                    self.cluster.cut_power(node);
                }
                2 if self.storage != Storage::Files || nodes.len() == 1 => self.cluster.cut_power(node),
                _ => self.cluster.kill(node),
            }
        }
        time::sleep(Duration::from_millis(100)).await;
        self.cluster.start_all();
        self.wait_until_stable().await?;
        if let [restarted] = nodes[..] {
            self.lead(restarted).await?;
        }
        let names: Vec<&str> = self.configs.keys().copied().collect();
        let described =
            self.client.topic_configs(&[TOPIC], &names).await?.remove(TOPIC).transpose()?.unwrap_or_default();
        expect("the topic's settings", described.values().collect::<Vec<_>>(), self.configs.values().collect())
    }

    /// Waits until all replicas of all topics are in sync, and have stayed so for longer than a broker's session.
    pub(super) async fn wait_until_stable(&mut self) -> Checked {
        let is_whole =
            |topic: &Topic| topic.partitions.values().all(|p| p.leader.is_some() && p.isr.len() == p.replicas.len());
        for pause in [TIMERS_RUN, PROMPT] {
            time::sleep(pause).await;
            for name in [TOPIC, "__consumer_offsets", "__transaction_state"] {
                self.client.wait_for_topic(name, self.client.config().retry_timeout, is_whole).await?;
            }
        }
        self.client.list_offset(TOPIC, 0, LATEST).await?;
        self.reference.leader_epoch = self.client.metadata().leader(TOPIC, 0).map_or(-1, |(_, epoch)| epoch);
        self.inspect().await
    }
}

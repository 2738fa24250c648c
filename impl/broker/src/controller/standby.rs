//! Replays what the quorum commits, takes snapshots of it, and starts the active controller when this node leads.

use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{Controller, ControllerConfig, ControllerMachine, Quorum, Snapshot};
use bellwether_env::task;
use bellwether_env::time::{self, Instant};
use bellwether_trace::LogEnd;
use bellwether_wire::batch::{Batch, SnapshotFile};
use bytes::Bytes;

use super::{ControllerLog, ControllerNode};
use crate::continuity::random_first_producer_id;
use crate::error::StartError;
use crate::host::Shard;
use crate::quorum::{image_of, replay};

pub(super) struct Standby {
    controller: Arc<ControllerNode>,
    /// The first records of a new cluster.
    bootstrap: Vec<Bytes>,
    /// The end of the replayed part of the log, and the timestamp of its last batch.
    replayed: LogEnd,
    timestamp: i64,
    /// When the first batch after the latest snapshot was replayed, and the bytes since.
    unsaved: Option<(Instant, usize)>,
    /// The epoch that this node led at the last check.
    leading: Option<i32>,
}

impl Standby {
    pub(super) fn new(controller: Arc<ControllerNode>, bootstrap: Vec<Bytes>) -> Standby {
        Standby { controller, bootstrap, replayed: LogEnd::default(), timestamp: 0, unsaved: None, leading: None }
    }

    /// Runs until the node leaves the quorum.
    pub(super) async fn run(mut self) {
        let controller = self.controller.clone();
        loop {
            let (replayed, leading) = (self.replayed.offset, self.leading);
            let news = controller.quorum.until(|q| (q.replayable() > replayed || q.leading() != leading).then_some(()));
            let news = match self.snapshot_due() {
                Some(due) => time::timeout_at(due, news).await.unwrap_or(Some(())),
                None => news.await,
            };
            if news.is_none() {
                return controller.deactivate();
            }
            if let Err(error) = self.catch_up().await {
                controller.quorum.halt(&error.to_string());
            } else if self.snapshot_due().is_some_and(|due| due <= time::now())
                && let Err(error) = task::block_in_place(|| self.take_snapshot())
            {
                tracing::warn!(%error, "cannot write a snapshot of the metadata");
            }
        }
    }

    /// Replays everything that is committed, and follows changes of the leadership.
    pub(super) async fn catch_up(&mut self) -> Result<(), StartError> {
        let controller = self.controller.clone();
        let goal = controller.quorum.look(Quorum::replayable).unwrap_or(0);
        while self.replayed.offset < goal {
            let later = |q: &Quorum| q.log().snapshot().filter(|s| s.end.offset > self.replayed.offset).cloned();
            if let Some(snapshot) = controller.quorum.look(later).flatten() {
                let (image, _) = image_of(&controller.runtime.config, &snapshot).map_err(StartError::metadata)?;
                (*controller.image.write(), self.replayed, self.unsaved) = (image, snapshot.end, None);
            } else if let Some(batches) = controller.quorum.read(self.replayed.offset).map_err(StartError::metadata)? {
                self.replay(&batches).map_err(StartError::metadata)?;
            } else {
                time::sleep(Duration::from_millis(20)).await;
                break;
            }
        }
        controller.replayed.send_replace(self.replayed.offset);
        let cluster = controller.image.read().cluster_id().to_owned();
        if !cluster.is_empty() {
            match controller.store.join(&cluster) {
                Err(error @ StartError::DataDir(..)) => tracing::warn!(%error, "the cluster id will be saved later"),
                joined => joined?,
            }
        }
        self.follow_leadership();
        Ok(())
    }

    fn replay(&mut self, batches: &[Batch]) -> Result<(), String> {
        let last = batches.last().ok_or_else(|| format!("nothing to read at offset {}", self.replayed.offset))?.header;
        let mut image = self.controller.image.write();
        for batch in batches {
            replay(&mut image, batch)?;
            self.unsaved.get_or_insert((time::now(), 0)).1 += batch.bytes.len();
        }
        self.replayed = LogEnd { epoch: last.leader_epoch, offset: last.next_offset() };
        self.timestamp = last.max_timestamp;
        Ok(())
    }

    fn follow_leadership(&mut self) {
        let node = &self.controller;
        self.leading = node.quorum.look(Quorum::leading).flatten();
        if node.active.borrow().as_ref().map(|active| active.epoch) == self.leading {
            return;
        }
        node.deactivate();
        let Some(Some(epoch)) = node.quorum.step(|quorum, _, fx| quorum.activate(self.replayed.offset, fx)) else {
            return;
        };
        let config = &node.runtime.config;
        let controller_config = ControllerConfig {
            session_timeout_ms: config.session_timeout_ms,
            defaults: config.topic_defaults(),
            num_partitions: config.num_partitions,
            replication_factor: config.replication_factor,
            rebalance_ms: config.auto_rebalance.then_some(config.rebalance_secs.saturating_mul(1000)),
            files_ignore_case: node.store.ignores_case(),
            first_producer_id: if node.store.has_metadata_in_memory() { random_first_producer_id() } else { 0 },
            first_leader_epochs: node.runtime.continuity.as_ref().map(|it| it.first_epochs()).unwrap_or_default(),
        };
        let (mut controller, image) =
            (Controller::new(node.node, config.rules, controller_config), node.image.read().clone());
        if config.quick_restart && config.broker {
            controller.share_process_with_broker();
        }
        let machine =
            ControllerMachine::in_quorum(controller, image, node.store.cluster_or_new(), self.bootstrap.clone());
        let log = ControllerLog::new(node.quorum.clone(), self.replayed.offset);
        let active = Arc::new(Shard::new(node.runtime.clone(), log, epoch, machine));
        if active.activate().is_ok() {
            tracing::info!(node = node.node, epoch, "this controller is active");
            node.active.send_replace(Some(active.clone()));
            node.runtime.spawn(async move { active.follow().await });
        }
    }

    fn snapshot_due(&self) -> Option<Instant> {
        let ((since, bytes), config) = (self.unsaved?, &self.controller.runtime.config);
        if bytes as i64 >= config.number("metadata.log.max.record.bytes.between.snapshots") {
            return Some(since);
        }
        let interval = config.duration("metadata.log.max.snapshot.interval.ms");
        since.checked_add(interval).filter(|_| !interval.is_zero())
    }

    fn take_snapshot(&mut self) -> anyhow::Result<()> {
        let (end, quorum) = (self.replayed, &self.controller.quorum);
        self.unsaved = None;
        let Some(voters) = quorum.look(|quorum| quorum.log().voters_at(end.offset).clone()) else { return Ok(()) };
        let values = self.controller.image.read().snapshot();
        let file = SnapshotFile { voters: voters.is_dynamic().then(|| voters.records()), values };
        quorum.keep(&Snapshot { end, bytes: file.encode(end.epoch, self.timestamp)? })
    }
}

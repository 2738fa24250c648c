//! The set of replicas: recovers them from disk, creates and deletes them to match the metadata, and closes them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bellwether_core::{MetadataImage, Partition, Topic};
use bellwether_env::random::HashMap;
use bellwether_env::task::{self, JoinSet};
use bellwether_log::LogError;
use bellwether_trace::{IntoMap as _, RecoveredLog, TopicId, TopicPartition};
use parking_lot::{Mutex, RwLock};
use tokio::sync::Notify;

use super::cleaner::Cleaner;
use super::outbox::Outgoing;
use super::store::{Checkpoint, Found, Store};
use super::{Outbox, Replica, Throttles, TopicSettings};
use crate::error::StartError;
use crate::runtime::Runtime;

/// The number of logs that are closed in parallel. Each waits for several syncs, and a disk serves many syncs about as
/// fast as one.
const CLOSERS: usize = 16;

pub(crate) struct Replicas {
    pub(crate) runtime: Arc<Runtime>,
    store: Arc<Store>,
    by_partition: RwLock<HashMap<TopicPartition, Arc<Replica>>>,
    /// Partitions whose replica could not be created.
    missing: Mutex<BTreeSet<TopicPartition>>,
    /// The settings of each topic with a replica here.
    settings: Mutex<HashMap<TopicId, Known>>,
    /// Held while replicas follow a metadata change. Applying an older change after a newer one would recreate a
    /// removed replica.
    applying: Mutex<()>,
    /// The logs deleted since the checkpoints were written. Their entries must not apply to new logs with the same
    /// names. The lock is held while the checkpoints are collected and written.
    checkpointing: Mutex<BTreeSet<(Arc<str>, i32)>>,
    /// Notified when the checkpoints should be written early.
    pub(super) checkpoint_due: Notify,
    pub(super) cleaner: Cleaner,
    pub(crate) throttles: Throttles,
    pub(super) outbox: Arc<Outbox>,
}

/// A topic's own configurations, and the settings derived from them.
type Known = (BTreeMap<String, String>, Arc<TopicSettings>);

impl Replicas {
    /// Recovers the logs on disk. Also returns the previous run's broker epoch if that run ended cleanly, else -1.
    pub(crate) fn open(
        runtime: &Arc<Runtime>,
        store: Arc<Store>,
        outbox: Arc<Outbox>,
    ) -> Result<(Arc<Replicas>, i64), StartError> {
        let config = &runtime.config;
        let (found, clean_epoch) = store.recover()?;
        let must_lower_checkpoints = found.iter().any(|f| f.is_behind_checkpoints);
        let mut by_partition = HashMap::default();
        // Until the metadata provides the topics' own configurations.
        let settings = Arc::new(TopicSettings::of(config, &BTreeMap::new()));
        for Found { topic, tp, log, recovered, cleaned, .. } in found {
            let partition = Partition::new(tp, config.node_id, recovered, config.rules);
            let (settings, runtime, outbox) = (settings.clone(), runtime.clone(), outbox.clone());
            let replica = Replica::new(topic.into(), partition, (log, cleaned), settings, runtime, outbox);
            by_partition.insert(tp, replica);
        }
        let replicas = Replicas {
            store,
            by_partition: RwLock::new(by_partition),
            missing: Mutex::default(),
            settings: Mutex::default(),
            applying: Mutex::new(()),
            checkpointing: Mutex::default(),
            checkpoint_due: Notify::new(),
            cleaner: Cleaner::new(config),
            throttles: Throttles::new(runtime),
            runtime: runtime.clone(),
            outbox,
        };
        // Otherwise, after another crash, the old offsets would apply to records that are appended from now on.
        if must_lower_checkpoints {
            let dir = config.log_dir.clone().unwrap_or_default();
            replicas.try_checkpoint().map_err(|error| StartError::DataDir(dir, std::io::Error::other(error)))?;
        }
        Ok((Arc::new(replicas), clean_epoch.unwrap_or(-1)))
    }

    /// The recovered state, for the `start` event.
    pub(crate) fn recovered(&self) -> Vec<RecoveredLog> {
        let mut logs: Vec<_> = self.by_partition.read().values().map(|r| r.recovered()).collect();
        logs.sort_by_key(|log| log.tp);
        logs
    }

    pub(crate) fn get(&self, tp: TopicPartition) -> Option<Arc<Replica>> {
        self.by_partition.read().get(&tp).cloned()
    }

    pub(crate) fn all(&self) -> Vec<Arc<Replica>> {
        self.by_partition.read().values().cloned().collect()
    }

    /// Applies the metadata to the replicas of the partitions in `only`, or of all. Creates missing replicas, and
    /// removes those that have moved to other brokers.
    pub(crate) fn apply(&self, image: &RwLock<MetadataImage>, only: Option<&BTreeSet<TopicPartition>>) {
        let node = self.runtime.node();
        let _applying = self.applying.lock();
        let all: BTreeSet<TopicPartition>;
        let among = match only {
            Some(only) => only,
            None => {
                all = image.read().partitions_of(node).chain(self.by_partition.read().keys().copied()).collect();
                &all
            }
        };
        self.missing.lock().retain(|tp| !among.contains(tp));
        // Delete first, since a new topic may have the name of a deleted one, and needs its folders.
        self.delete(image, among);
        let deltas: BTreeMap<TopicPartition, _> = {
            let image = image.read();
            let delta = |tp: TopicPartition| {
                let delta = image.delta(tp)?;
                let topic = image.topic(tp.topic)?;
                let concerned = delta.state.replicas.contains(&node) || self.get(tp).is_some();
                let added_in = image.added_in(tp, node);
                concerned.then(|| (tp, (topic.name.clone(), self.settings_of(topic), added_in, delta)))
            };
            among.iter().copied().filter_map(delta).into_map()
        };
        let now = self.runtime.clock.now();
        for (tp, (topic, settings, added_in, delta)) in deltas {
            self.set_stray_aside(image, &topic, tp);
            if let Some(epoch) = added_in {
                self.discard_older_log(tp, epoch);
            }
            match self.get_or_create(&topic, tp, &settings, added_in) {
                Ok(replica) => {
                    replica.set_topic(&settings);
                    let removed = replica.apply(now, &delta);
                    replica.announce();
                    if removed {
                        self.remove(&replica);
                    }
                }
                Err(error) => {
                    tracing::error!(topic, %tp, %error, "the partition cannot be created");
                    self.missing.lock().insert(tp);
                    self.outbox.replication(Outgoing::Failed(tp));
                }
            }
        }
    }

    /// Partitions that should have a replica here but do not, for instance because the disk was full.
    pub(crate) fn missing(&self) -> BTreeSet<TopicPartition> {
        self.missing.lock().clone()
    }

    /// Removes the replicas in `among` whose topic was deleted. A log that the metadata log never mentions stays,
    /// because a deletion would have left a record.
    fn delete(&self, image: &RwLock<MetadataImage>, among: &BTreeSet<TopicPartition>) {
        let deleted: Vec<_> = {
            let (image, here) = (image.read(), self.by_partition.read());
            let deleted = among.iter().filter(|tp| image.is_deleted(tp.topic));
            deleted.filter_map(|tp| here.get(tp).cloned()).collect()
        };
        for replica in &deleted {
            if replica.delete() {
                self.remove(replica);
            }
            replica.announce();
            self.settings.lock().remove(&replica.tp.topic);
        }
    }

    /// Removes the replica of `tp`, unless its log was created for the reassignment that added this broker in the
    /// partition epoch `added_in`. An older log means that the broker has missed its removal.
    fn discard_older_log(&self, tp: TopicPartition, added_in: i32) {
        let Some(replica) = self.get(tp) else { return };
        let is_current =
            replica.added_in.get() == Some(&added_in) || self.store.was_added_in(&replica.topic, tp, added_in);
        if !is_current && replica.discard() {
            tracing::info!(topic = &*replica.topic, %tp, "deleted a log from before the replica was added");
            replica.announce();
            self.remove(&replica);
        }
    }

    /// Forgets a replica whose log was deleted. The checkpoints are written later, because writing them takes time for
    /// every other log.
    fn remove(&self, replica: &Replica) {
        self.by_partition.write().remove(&replica.tp);
        self.checkpointing.lock().insert((replica.topic.clone(), replica.tp.partition));
    }

    /// Applies a change of the broker's configuration. Topics follow when [`Replicas::configure_topics`] is called for
    /// them.
    pub(crate) fn reconfigure(self: &Arc<Self>) {
        self.settings.lock().clear();
        self.cleaner.configure(&self.runtime.live());
        super::cleaner::start(self);
    }

    /// Passes the configurations of these topics on to their replicas.
    pub(crate) fn configure_topics(&self, image: &RwLock<MetadataImage>, topics: &BTreeSet<TopicId>) {
        let _applying = self.applying.lock();
        let image = image.read();
        let mut changed = Vec::new();
        for topic in topics.iter().filter_map(|id| image.topic(*id)) {
            let here = topic
                .partitions
                .keys()
                .filter_map(|&partition| self.get(TopicPartition { topic: topic.id, partition }));
            let settings = self.settings_of(topic);
            changed.extend(here.map(|replica| (replica, settings.clone())));
        }
        drop(image);
        changed.iter().for_each(|(replica, settings)| replica.set_topic(settings));
    }

    fn settings_of(&self, topic: &Topic) -> Arc<TopicSettings> {
        let mut known = self.settings.lock();
        if let Some((_, settings)) = known.get(&topic.id).filter(|(configs, _)| *configs == topic.configs) {
            return settings.clone();
        }
        let settings = Arc::new(TopicSettings::of(&self.runtime.live(), &topic.configs));
        known.insert(topic.id, (topic.configs.clone(), settings.clone()));
        settings
    }

    /// Moves a stray log out of a new partition's folder, since the partition would otherwise stay offline. A log is
    /// stray if the metadata log never mentions it, for example after the controller has lost its data.
    fn set_stray_aside(&self, image: &RwLock<MetadataImage>, topic: &str, tp: TopicPartition) {
        let Some(other) = self.get(tp).is_none().then(|| self.store.occupant(topic, tp.partition)).flatten() else {
            return;
        };
        let is_known = |image: &MetadataImage| image.topic(other.topic).is_some() || image.is_deleted(other.topic);
        if is_known(&image.read()) {
            return;
        }
        let stray = self.by_partition.write().remove(&other);
        if let Some(stray) = stray {
            stray.close();
        }
        match self.store.set_aside(topic, other) {
            Ok(path) => tracing::warn!(topic, "the log of an unknown topic with this name is in {}", path.display()),
            Err(error) => tracing::error!(topic, %error, "the log of an unknown topic with this name cannot be moved"),
        }
    }

    fn get_or_create(
        &self,
        topic: &str,
        tp: TopicPartition,
        settings: &Arc<TopicSettings>,
        added_in: Option<i32>,
    ) -> Result<Arc<Replica>, LogError> {
        if let Some(replica) = self.get(tp) {
            return Ok(replica);
        }
        // The high watermark of an older log with this name must not apply to the new one.
        if self.store.is_outdated() || self.checkpointing.lock().contains(&(topic.into(), tp.partition)) {
            self.try_checkpoint()?;
        }
        // Only the holder of `applying` creates replicas, so the map need not be locked while the disk works.
        let (log, recovered) = self.store.create(topic, tp)?;
        let partition = Partition::new(tp, self.runtime.node(), recovered, self.runtime.config.rules);
        let (settings, runtime, outbox) = (settings.clone(), self.runtime.clone(), self.outbox.clone());
        let replica = Replica::new(topic.into(), partition, (log, None), settings, runtime, outbox);
        if let Some(epoch) = added_in {
            replica.added_in.get_or_init(|| epoch);
            if let Err(error) = self.store.mark_added(topic, tp, epoch) {
                tracing::warn!(topic, %tp, %error, "a restart before the replica is in sync will copy the log again");
            }
        }
        self.by_partition.write().insert(tp, replica.clone());
        Ok(replica)
    }

    /// Whether the last attempt to write the checkpoints has failed.
    pub(super) fn checkpoint_is_outdated(&self) -> bool {
        self.store.is_outdated()
    }

    pub(super) fn write_checkpoint(&self) {
        if let Err(error) = self.try_checkpoint() {
            tracing::error!(%error, "the checkpoints cannot be written");
        }
    }

    fn try_checkpoint(&self) -> Result<(), LogError> {
        // Collect and write under one lock, so that an older state is never written after a newer one.
        let mut deleted = self.checkpointing.lock();
        let replicas = self.all();
        let checkpoints: Vec<Checkpoint<'_>> = replicas.iter().map(|r| r.checkpoint()).collect();
        self.store.checkpoint(&checkpoints)?;
        deleted.clear();
        Ok(())
    }

    /// Tells the cleaner to stop, which it does between two steps.
    pub(crate) fn stop_cleaning(&self) {
        self.cleaner.stop();
    }

    /// Closes the logs for a clean stop, after all tasks have ended. Writes the checkpoints, and leaves a marker for
    /// the next start.
    pub(crate) async fn close(&self, broker_epoch: i64) {
        // A cleaner run can outlive its task, on a thread that keeps the directory locked.
        task::block_in_place(|| self.cleaner.wait_until_idle());
        let replicas = self.all();
        let mut closing = JoinSet::new();
        let closers = if task::disk_is_instant() { 1 } else { CLOSERS };
        for some in replicas.chunks(replicas.len().div_ceil(closers).max(1)) {
            let some = some.to_vec();
            closing.spawn_blocking(move || some.iter().filter(|r| r.close()).count());
        }
        let mut closed = 0;
        while let Some(count) = closing.join_next().await {
            closed += count.unwrap_or(0);
        }
        self.write_checkpoint();
        // The marker tells the controller that nothing was lost. So write it last, and only if every log was flushed
        // and closed. The checkpoints must list them all, or the next start could not tell that one is missing.
        if closed == replicas.len()
            && !self.checkpoint_is_outdated()
            && broker_epoch >= 0
            && let Err(error) = self.store.write_clean_epoch(broker_epoch)
        {
            tracing::warn!(node = self.runtime.node(), %error, "clean stop not recorded, next start assumes a crash");
        }
    }
}

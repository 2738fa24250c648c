//! The metadata log on the controller's disk. Its records are committed once they are synced, since a power failure
//! could undo them before that.

use std::ops::Deref;
use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{CONTROLLER_EPOCH, MetadataAnswer, MetadataFetch, MetadataImage, MetadataLog, Millis, Permit};
use bellwether_env::{task, time};
use bellwether_log::{EpochCache, Log, LogConfig, LogError};
use bellwether_sync::{Bell, Bells};
use bellwether_trace::{EpochStart, NodeId, RecoveredLog, TopicPartition};
use bellwether_wire::{Batch, FetchPartition, ResponseError, batch};
use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::Notify;

use crate::config::Config;
use crate::error::StartError;
use crate::host::MachineLog;
use crate::replica::METADATA_NAME;

/// Disk space reserved for the metadata log: when logs have filled the disk, leaders can still change, and topics can
/// be deleted.
const RESERVE: u64 = 1 << 20;
/// Read size while loading.
const LOAD: usize = 1 << 20;

pub(super) struct ControllerLog {
    node: NodeId,
    inner: Mutex<Inner>,
    /// Notified when there are writes to sync.
    unsynced: Notify,
    /// The end of the log when this node started.
    recovered: i64,
    /// Stands for the metadata of other machines: the controller has its own.
    nothing: MetadataImage,
}

struct Inner {
    log: Log,
    epochs: EpochCache,
    bells: Bells<NodeId>,
    /// Whether the last batch could not be written.
    full: bool,
    /// The node is stopping, or it is unknown how much of the log is on disk.
    closed: bool,
}

impl ControllerLog {
    pub(super) fn open(config: &Config) -> Result<ControllerLog, StartError> {
        let log_config = LogConfig { segment_bytes: config.segment_bytes as u64, ..LogConfig::default() };
        let mut log = match &config.log_dir {
            None => Log::memory(log_config),
            Some(dir) => {
                let dir = dir.join(format!("{METADATA_NAME}-0"));
                Log::open(&dir, log_config).map_err(|e| StartError::Log(dir, e))?.0
            }
        };
        let mut epochs = EpochCache::default();
        for header in log.headers(log.start_offset()) {
            let header = header.map_err(StartError::Metadata)?;
            epochs.assign(header.leader_epoch, header.base_offset);
        }
        if epochs.assign(CONTROLLER_EPOCH, log.end_offset()) {
            log.set_epochs(epochs.entries()).map_err(StartError::Metadata)?;
        }
        let recovered = log.end_offset();
        let inner = Inner { log, epochs, bells: Bells::default(), full: false, closed: false };
        let nothing = MetadataImage::new(Default::default());
        Ok(ControllerLog {
            node: config.node_id,
            inner: Mutex::new(inner),
            unsynced: Notify::new(),
            recovered,
            nothing,
        })
    }

    /// The recovered log, for the `start` event. Decisions beyond its end were lost before they were announced. `None`
    /// if the log was empty.
    pub(super) fn recovered(&self) -> Option<RecoveredLog> {
        let end = self.recovered;
        (end > 0).then(|| RecoveredLog {
            tp: TopicPartition::METADATA,
            log_start: 0,
            log_end: end,
            high_watermark: end,
            epochs: vec![EpochStart { epoch: CONTROLLER_EPOCH, start: 0 }],
        })
    }

    /// Syncs writes to disk. Each sync covers everything written during the previous one.
    pub(super) async fn sync(&self) {
        loop {
            let job = self.inner.lock().log.sync_job();
            let Some(job) = job else {
                self.unsynced.notified().await;
                continue;
            };
            let run = task::spawn_blocking(move || (job.run(), job));
            let Ok((outcome, job)) = run.await else { return };
            match outcome {
                Ok(()) => {
                    let inner = &mut *self.inner.lock();
                    inner.log.flushed(&job);
                    inner.bells.ring();
                }
                Err(error) if error.is_out_of_descriptors() => time::sleep(Duration::from_millis(10)).await,
                Err(error) => {
                    tracing::error!(%error, "cannot sync the metadata log, no more decisions");
                    let inner = &mut *self.inner.lock();
                    inner.closed = true;
                    inner.bells.ring();
                    return;
                }
            }
        }
    }

    /// The end of the log, and that of its committed part.
    pub(super) fn ends(&self) -> (i64, i64) {
        let inner = self.inner.lock();
        (inner.log.end_offset(), inner.log.recovery_point())
    }

    /// Answers a broker's fetch. If there is nothing new, returns `None` and registers the bell.
    pub(super) fn fetch(&self, fetch: &MetadataFetch, max: usize, bell: &Arc<Bell>) -> Option<FetchPartition> {
        let inner = &mut *self.inner.lock();
        let (start, end, committed) = (inner.log.start_offset(), inner.log.end_offset(), inner.log.recovery_point());
        let mut partition = FetchPartition {
            high_watermark: committed,
            last_stable_offset: committed,
            log_start_offset: start,
            current_leader: Some((self.node, CONTROLLER_EPOCH)),
            ..FetchPartition::default()
        };
        match fetch.answer(&MetadataLog { start, end, committed, epochs: &inner.epochs }) {
            MetadataAnswer::Refused(error) => partition.error_code = error.code(),
            MetadataAnswer::Diverging { epoch, end } => partition.diverging = Some((epoch, end)),
            MetadataAnswer::NothingNew => {
                inner.bells.add(-1, bell);
                return None;
            }
            MetadataAnswer::Records => match inner.log.read(fetch.offset, committed, max, true) {
                Ok(slice) => partition.records = slice.bytes,
                Err(error) => {
                    tracing::error!(%error, "the metadata log cannot be read");
                    partition.error_code = ResponseError::KafkaStorageError.code();
                }
            },
        }
        Some(partition)
    }

    /// Unregisters the bell of a fetch.
    pub(super) fn forget(&self, bell: &Arc<Bell>) {
        self.inner.lock().bells.remove(bell);
    }

    /// Closes the log, for a clean stop.
    pub(super) fn close(&self) {
        let inner = &mut *self.inner.lock();
        inner.closed = true;
        let log = std::mem::replace(&mut inner.log, Log::memory(LogConfig::default()));
        if let Err(error) = log.close() {
            tracing::error!(%error, "the metadata log cannot be closed");
        }
    }
}

impl MachineLog for ControllerLog {
    fn tp(&self) -> TopicPartition {
        TopicPartition::METADATA
    }

    fn leads(&self, epoch: i32) -> bool {
        epoch == CONTROLLER_EPOCH && !self.inner.lock().closed
    }

    fn watch(&self, epoch: i32, bell: Option<&Arc<Bell>>) -> Option<(i64, i64, i64)> {
        let inner = &mut *self.inner.lock();
        if inner.closed || epoch != CONTROLLER_EPOCH {
            return None;
        }
        if let Some(bell) = bell {
            inner.bells.add(-1, bell);
        }
        Some((inner.log.start_offset(), inner.log.end_offset(), inner.log.recovery_point()))
    }

    fn read(&self, from: i64, end: i64) -> Result<Option<Vec<Batch>>, String> {
        match self.inner.lock().log.read(from, end, LOAD, true) {
            Ok(slice) => {
                let bytes = Bytes::from(slice.bytes.concat());
                batch::split_fetched(&bytes).map(Some).map_err(|e| e.to_string())
            }
            Err(error) if error.is_out_of_descriptors() => Ok(None),
            Err(error) => Err(error.to_string()),
        }
    }

    /// A batch that cannot be written leaves the log as it was: the controller takes its decision back, and by the next
    /// request the disk may have room.
    fn append(&self, _now: Millis, epoch: i32, batch: Batch, _: Option<&Permit>) -> Result<(i64, i64), ResponseError> {
        let inner = &mut *self.inner.lock();
        if inner.closed {
            return Err(ResponseError::KafkaStorageError);
        }
        let log = &mut inner.log;
        let appended: Result<(), LogError> = log.append(&batch, log.end_offset(), epoch);
        if let Err(error) = appended {
            if !std::mem::replace(&mut inner.full, true) {
                tracing::error!(%error, "cannot write the metadata log, rejecting all changes until it works");
            }
            return Err(ResponseError::NotController);
        }
        log.reserve(RESERVE);
        let (end, committed) = (log.end_offset(), log.recovery_point());
        if std::mem::replace(&mut inner.full, false) {
            tracing::info!("the metadata log can be written again");
        }
        if committed < end {
            self.unsynced.notify_one();
        } else {
            inner.bells.ring();
        }
        Ok((end, committed))
    }

    fn image(&self) -> impl Deref<Target = MetadataImage> {
        &self.nothing
    }
}

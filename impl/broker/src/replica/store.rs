//! The data directory, in Kafka's layout: `meta.properties`, one folder for each partition, checkpoints.

mod directory;
mod foreign;
mod survey;
mod text;

use std::io;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};

use bellwether_core::{Recovered, Rules, proof_at_start};
use bellwether_env::{fs, random, spare};
use bellwether_log::{Checkpoints, EpochCache, Log, LogConfig, LogError, Recovery};
use bellwether_trace::{NodeId, TopicPartition};
use parking_lot::Mutex;

use crate::config::{CLUSTER_ID, Config, IN_MEMORY};
use crate::error::StartError;
use crate::net::{descriptor_advice, raise_descriptors};
use directory::Directory;
pub(crate) use directory::with_repair;
pub(crate) use foreign::{NODE_FOLDER, check_cluster_folder};
use survey::{LogFolder, Survey};
pub(crate) use text::replace;

/// The topic of the metadata log, whose folder belongs to the controller.
pub(crate) const METADATA_NAME: &str = "__cluster_metadata";

const META: &str = "meta.properties";
const PARTITION: &str = "partition.metadata";
/// The checkpoints of high watermarks, recovery points, log start offsets and the cleaner's progress.
const CHECKPOINTS: [&str; 4] = [
    "replication-offset-checkpoint",
    "recovery-point-offset-checkpoint",
    "log-start-offset-checkpoint",
    "cleaner-offset-checkpoint",
];
/// Kafka's marker of a clean stop (CleanShutdownFileHandler.java).
const CLEAN: &str = ".kafka_cleanshutdown";
/// With a partition epoch, the name of an empty file in the folder of a log that was created for a reassignment.
const ADDED_IN: &str = ".added-in-";

/// The broker's storage: a directory, locked while the broker runs, or memory.
pub(crate) struct Store {
    data: Directory,
    /// A controller's metadata.log.dir, if that is separate.
    metadata: Option<Directory>,
    /// bellwether.cluster.id.
    configured_cluster: Option<String>,
    /// The variable or line that sets the cluster id, for messages. It is kept until the node has joined a cluster.
    cluster_origin: Mutex<Option<String>>,
    log_config: LogConfig,
    rules: Rules,
    /// What the data directory held at the start, until its logs are recovered.
    survey: Mutex<Survey>,
    /// The checkpoints as last written, to skip writes that change nothing.
    written: Mutex<[String; 4]>,
    /// The checkpoints may describe deleted logs, and must not be applied to new ones with the same names.
    outdated: AtomicBool,
}

/// One partition's entries in the checkpoints.
pub(crate) struct Checkpoint<'a> {
    pub(crate) topic: &'a str,
    pub(crate) partition: i32,
    pub(crate) high_watermark: i64,
    /// Offset up to which the log is flushed.
    pub(crate) recovery_point: i64,
    /// Start of the log, if it is not the start of the first segment.
    pub(crate) log_start: Option<i64>,
    /// Offset up to which the log was cleaned, if ever.
    pub(crate) cleaned: Option<i64>,
}

/// A partition found in the data directory.
pub(crate) struct Found {
    pub(crate) topic: String,
    pub(crate) tp: TopicPartition,
    pub(crate) log: Log,
    pub(crate) recovered: Recovered,
    /// Offset up to which the log was cleaned, if ever.
    pub(crate) cleaned: Option<i64>,
    /// The log was closed, and has not changed since.
    pub(crate) clean: bool,
    /// A crash has cut the log back to before its checkpointed high watermark or recovery point.
    pub(crate) is_behind_checkpoints: bool,
}

/// The node that owns a data directory.
pub(crate) fn owner(dir: &Path) -> Option<NodeId> {
    text::node_of(&dir.join(META))
}

/// Deletes the partitions' logs in the data directory of a node that is down, as if its data disk were replaced. The
/// metadata log stays, as if it had a disk of its own, and so do files that are not the broker's.
pub fn erase_logs(dir: &Path) -> Result<(), StartError> {
    let logs = Survey::of(dir)?.logs;
    let erase = || {
        logs.iter().try_for_each(|log| fs::remove_dir_all(&log.path))?;
        for file in CHECKPOINTS.into_iter().chain([CLEAN]).map(|name| dir.join(name)) {
            if fs::exists(&file)? {
                fs::remove_file(&file)?;
            }
        }
        fs::File::open(dir)?.sync_all()
    };
    erase().map_err(|error| StartError::DataDir(dir.to_owned(), error))
}

/// A random id for a new cluster. Like Kafka's, it never starts like a command line option.
pub(crate) fn new_cluster_id() -> String {
    std::iter::repeat_with(|| text::base64(random::uuid())).find(|id| !id.starts_with('-')).unwrap_or_default()
}

impl Store {
    /// Fails if [`Store::open`] would refuse the node's directories. Writes nothing.
    pub(crate) fn check(config: &Config) -> Result<(), StartError> {
        Store::inspect(config).map(drop)
    }

    /// Locks the node's directories, and creates them if necessary. If it refuses one, it has written nothing.
    pub(crate) fn open(config: &Config) -> Result<Store, StartError> {
        raise_descriptors();
        let mut store = Store::inspect(config)?;
        store.metadata.iter_mut().chain([&mut store.data]).try_for_each(Directory::claim)?;
        Ok(store)
    }

    fn inspect(config: &Config) -> Result<Store, StartError> {
        let log_config = LogConfig { segment_bytes: config.segment_bytes as u64, ..LogConfig::default() };
        let data = Directory::inspect(config.log_dir.clone(), config)?;
        let metadata = Directory::for_metadata(config)?;
        let survey = data.path.as_deref().filter(|_| config.broker).map(Survey::of).transpose()?;
        if let Some((_, id)) = config.initial_controllers().iter().find(|(voter, _)| voter.id == config.node_id) {
            metadata.as_ref().unwrap_or(&data).propose_id(*id);
        }
        let configured_cluster = Some(config.text(CLUSTER_ID).to_owned()).filter(|id| !id.is_empty());
        Ok(Store {
            data,
            metadata,
            configured_cluster,
            cluster_origin: Mutex::new(config.origins.get(CLUSTER_ID).cloned()),
            log_config,
            rules: config.rules,
            survey: Mutex::new(survey.unwrap_or_default()),
            written: Mutex::default(),
            outdated: AtomicBool::new(false),
        })
    }

    /// The directory for the metadata log, unless that is in memory.
    pub(crate) fn metadata_dir(&self) -> Option<&Path> {
        self.metadata.as_ref().unwrap_or(&self.data).path.as_deref()
    }

    /// Whether the metadata log ends with this process.
    pub(crate) fn has_metadata_in_memory(&self) -> bool {
        self.metadata_dir().is_none_or(|dir| dir.as_os_str() == IN_MEMORY)
    }

    /// The id of the metadata log's directory. It is on disk once the node has joined a cluster.
    pub(crate) fn directory(&self) -> u128 {
        self.metadata.as_ref().unwrap_or(&self.data).id()
    }

    /// Whether a process has run on the data directory before.
    pub(crate) fn was_used(&self) -> bool {
        self.data.was_used
    }

    /// Whether the data directory's file system ignores case, as those of macOS and Windows do by default.
    pub(crate) fn ignores_case(&self) -> bool {
        self.data.ignores_case
    }

    /// Lets another node use the directories. Nothing may be written afterwards.
    pub(crate) fn unlock(&self) {
        self.metadata.iter().chain([&self.data]).for_each(Directory::unlock);
    }

    /// The cluster that this node has joined, if any.
    pub(crate) fn cluster(&self) -> Option<String> {
        self.metadata.iter().chain([&self.data]).find_map(Directory::cluster)
    }

    /// The id of the cluster that this node has joined, or else the id for a new cluster.
    pub(crate) fn cluster_or_new(&self) -> String {
        self.cluster().or_else(|| self.configured_cluster.clone()).unwrap_or_else(new_cluster_id)
    }

    /// Binds the node to this cluster permanently.
    pub(crate) fn join(&self, cluster: &str) -> Result<(), StartError> {
        if let (Some(origin), Some(configured)) = (self.cluster_origin.lock().take(), &self.configured_cluster)
            && configured != cluster
        {
            tracing::warn!("{origin}: the cluster already has the id {cluster}, so clients do not see {configured}");
        }
        self.metadata.iter().chain([&self.data]).try_for_each(|directory| directory.join(cluster))
    }

    /// Recovers every partition in the directory. Also returns the broker epoch of the previous run, if that ended
    /// cleanly, and has lost nothing since.
    pub(crate) fn recover(&self) -> Result<(Vec<Found>, Option<i64>), StartError> {
        let survey = std::mem::take(&mut *self.survey.lock());
        // Remove the marker before recovery, so that a crash during recovery does not count as a clean stop.
        let marked = self.take_clean_epoch()?;
        for path in &survey.leftovers {
            fs::remove_dir_all(path).map_err(|e| StartError::DataDir(path.clone(), e))?;
        }
        let found =
            survey.logs.iter().map(|folder| self.recover_log(folder, &survey)).collect::<Result<Vec<_>, _>>()?;
        let missing = survey.missing_logs();
        self.outdated.store(!missing.is_empty(), Ordering::Relaxed);
        if let Some((topic, partition)) = missing.first().filter(|_| marked.is_some()) {
            tracing::warn!("the log of {topic}-{partition} is missing, so the last stop does not count as clean");
        }
        let has_all_logs = survey.has_list_of_logs && missing.is_empty();
        let is_unchanged = found.iter().all(|log| log.clean && !log.is_behind_checkpoints);
        Ok((found, proof_at_start(self.rules, marked, has_all_logs && is_unchanged)))
    }

    fn recover_log(&self, LogFolder { path, topic, tp }: &LogFolder, survey: &Survey) -> Result<Found, StartError> {
        let key = (topic.clone(), tp.partition);
        let of = |offsets: &text::Offsets| offsets.get(&key).copied().unwrap_or(0);
        let (high_watermark, recovery_point) = (of(&survey.high_watermarks), of(&survey.recovery_points));
        let checkpoints = Checkpoints { recovery_point, log_start: of(&survey.log_starts) };
        let opened = Log::open_at(path, self.log_config, checkpoints);
        let (log, recovery) = opened.map_err(|e| StartError::Log(path.clone(), e))?;
        if let Some(reason) = recovery.reason {
            let (name, end, bytes) = (format!("{topic}-{}", tp.partition), log.end_offset(), recovery.truncated_bytes);
            tracing::warn!(log = name, end, bytes, %reason, "recovery cut the log's tail");
        }
        Ok(Found {
            topic: topic.clone(),
            tp: *tp,
            recovered: recovered(&log, &recovery, high_watermark),
            cleaned: survey.cleaned.get(&key).copied(),
            clean: recovery.clean,
            is_behind_checkpoints: log.end_offset() < high_watermark.max(recovery_point),
            log,
        })
    }

    /// The partition whose log is in the folder of this name, if there is one.
    pub(crate) fn occupant(&self, topic: &str, partition: i32) -> Option<TopicPartition> {
        let path = self.data.path.as_ref()?.join(format!("{topic}-{partition}")).join(PARTITION);
        Some(TopicPartition { topic: text::read_topic_id(&path).ok()?, partition })
    }

    /// Renames the folder of a closed log as Kafka does, so that no start reads it. Returns its new path.
    pub(crate) fn set_aside(&self, topic: &str, tp: TopicPartition) -> io::Result<PathBuf> {
        let dir = self.data.path.as_ref().ok_or(io::ErrorKind::NotFound)?;
        // A name has at most 255 bytes.
        let aside = dir.join(format!("{topic:.200}-{}.{:032x}-stray", tp.partition, tp.topic.0));
        self.outdated.store(true, Ordering::Relaxed);
        fs::rename(dir.join(format!("{topic}-{}", tp.partition)), &aside)?;
        Ok(aside)
    }

    /// Whether the checkpoints must be written before a log is created.
    pub(crate) fn is_outdated(&self) -> bool {
        self.outdated.load(Ordering::Relaxed)
    }

    /// Creates the log of a new partition. Not allowed while [`Store::is_outdated`].
    pub(crate) fn create(&self, topic: &str, tp: TopicPartition) -> Result<(Log, Recovered), LogError> {
        let Some(dir) = &self.data.path else {
            let log = Log::memory(self.log_config);
            let recovered = recovered(&log, &Recovery::default(), 0);
            return Ok((log, recovered));
        };
        let path = dir.join(format!("{topic}-{}", tp.partition));
        let io = |source| LogError::Io { path: path.clone(), source };
        if fs::exists(&path).map_err(io)? && fs::read_dir(&path).map_err(io)?.next().is_some() {
            // Recovery has not assigned the folder to this topic id, so it belongs to another topic.
            let hint = if self.ignores_case() { ", whose name may differ in case" } else { "" };
            return Err(io(io::Error::other(format!("the folder belongs to another topic{hint}"))));
        }
        spare::check_room().map_err(|error| io(io::Error::new(error.kind(), descriptor_advice())))?;
        // Write the topic id first. A crash in between then leaves an empty folder, a folder that the next start removes,
        // or an empty log of this topic.
        let made = fs::create_dir_all(&path)
            .and_then(|()| text::write_topic_id(&path.join(PARTITION), tp.topic))
            .map_err(io)
            .and_then(|()| Log::open(&path, self.log_config));
        match made {
            Ok((log, recovery)) => {
                let recovered = recovered(&log, &recovery, 0);
                Ok((log, recovered))
            }
            Err(error) => {
                // A partial log would block the next attempt.
                match bellwether_log::delete_folder(&path) {
                    Ok(half) => half.remove(),
                    Err(error) => tracing::error!(%error, "cannot remove a partially created log"),
                }
                Err(error)
            }
        }
    }

    /// Marks a new log as belonging to the reassignment that added its replica in this partition epoch. The mark is not
    /// flushed: if it is lost, the log is only copied again.
    pub(crate) fn mark_added(&self, topic: &str, tp: TopicPartition, epoch: i32) -> io::Result<()> {
        self.added_mark(topic, tp, epoch).map_or(Ok(()), |path| spare::with_spare_fd(|| fs::write(&path, "")))
    }

    /// Whether a log has the mark of [`Store::mark_added`] for this partition epoch.
    pub(crate) fn was_added_in(&self, topic: &str, tp: TopicPartition, epoch: i32) -> bool {
        self.added_mark(topic, tp, epoch).is_some_and(|path| fs::exists(path).unwrap_or(false))
    }

    fn added_mark(&self, topic: &str, tp: TopicPartition, epoch: i32) -> Option<PathBuf> {
        Some(self.data.path.as_ref()?.join(format!("{topic}-{}", tp.partition)).join(format!("{ADDED_IN}{epoch}")))
    }

    /// The broker epoch of the previous run, if that ended cleanly. Removes the marker, so that a later crash is not
    /// mistaken for a clean stop (KAFKA-10471).
    fn take_clean_epoch(&self) -> Result<Option<i64>, StartError> {
        let Some(dir) = &self.data.path else { return Ok(None) };
        let path = dir.join(CLEAN);
        let text = match fs::read_to_string(&path) {
            Ok(text) => text,
            Err(e) if e.kind() == io::ErrorKind::NotFound => return Ok(None),
            Err(e) => return Err(StartError::DataDir(path, e)),
        };
        fs::remove_file(&path).map_err(|e| StartError::DataDir(path, e))?;
        // An unreadable marker proves nothing.
        let marker: Option<serde_json::Value> = serde_json::from_str(&text).ok();
        let version = |m: &serde_json::Value| m.get("version").and_then(serde_json::Value::as_i64);
        let marker = marker.filter(|m| version(m) == Some(0));
        Ok(marker.and_then(|m| m.get("brokerEpoch")?.as_i64()).filter(|epoch| *epoch >= 0))
    }

    /// Writes the clean-shutdown marker, which states that everything is on disk.
    pub(crate) fn write_clean_epoch(&self, broker_epoch: i64) -> io::Result<()> {
        let Some(dir) = &self.data.path else { return Ok(()) };
        let text = format!("{{\"version\":0,\"brokerEpoch\":{broker_epoch}}}");
        replace(&dir.join(CLEAN), text.as_bytes())
    }

    /// Writes the checkpoints.
    pub(crate) fn checkpoint(&self, partitions: &[Checkpoint<'_>]) -> Result<(), LogError> {
        let Some(dir) = &self.data.path else { return Ok(()) };
        let all = |offset: fn(&Checkpoint<'_>) -> i64| {
            text::write_offsets(partitions.iter().map(|p| (p.topic, p.partition, offset(p))))
        };
        let some = |offset: fn(&Checkpoint<'_>) -> Option<i64>| {
            let known: Vec<_> = partitions.iter().filter_map(|p| Some((p.topic, p.partition, offset(p)?))).collect();
            text::write_offsets(known.into_iter())
        };
        let texts = [all(|p| p.high_watermark), all(|p| p.recovery_point), some(|p| p.log_start), some(|p| p.cleaned)];
        let (mut written, mut has_changed) = (self.written.lock(), false);
        self.outdated.store(true, Ordering::Relaxed);
        for (name, (text, written)) in CHECKPOINTS.iter().zip(texts.into_iter().zip(written.iter_mut())) {
            if text == *written {
                continue;
            }
            let path = dir.join(name);
            replace(&path, text.as_bytes()).map_err(|source| LogError::Io { path, source })?;
            (*written, has_changed) = (text, true);
        }
        if has_changed {
            // Otherwise a power failure could bring back the old files, and with them records that were deleted.
            let sync = || fs::File::open(dir)?.sync_all();
            spare::with_spare_fd(sync).map_err(|source| LogError::Io { path: dir.clone(), source })?;
        }
        self.outdated.store(false, Ordering::Relaxed);
        Ok(())
    }
}

fn recovered(log: &Log, recovery: &Recovery, high_watermark: i64) -> Recovered {
    Recovered {
        log_start: log.start_offset(),
        log_end: log.end_offset(),
        high_watermark,
        epochs: EpochCache::from_entries(recovery.epochs.iter().copied()),
        producers: recovery.producers.clone(),
    }
}

#[cfg(test)]
mod tests {
    use bellwether_trace::{NodeId, TopicId};

    use super::*;

    fn config(dir: &Path, node_id: NodeId) -> Config {
        Config { node_id, log_dir: Some(dir.to_path_buf()), ..Config::default() }
    }

    #[test]
    fn partitions_and_high_watermarks_survive_a_restart() {
        let dir = tempfile::tempdir().unwrap();
        let tp = TopicPartition { topic: TopicId(7), partition: 3 };
        let store = Store::open(&config(dir.path(), 1)).unwrap();
        store.create("a-b", tp).unwrap().0.close().unwrap();
        let checkpoint = Checkpoint {
            topic: "a-b",
            partition: 3,
            high_watermark: 0,
            recovery_point: 0,
            log_start: None,
            cleaned: Some(7),
        };
        store.checkpoint(&[checkpoint]).unwrap();
        drop(store);
        let found = Store::open(&config(dir.path(), 1)).unwrap().recover().unwrap().0;
        assert_eq!(
            found.iter().map(|f| (f.topic.as_str(), f.tp, f.cleaned)).collect::<Vec<_>>(),
            [("a-b", tp, Some(7))]
        );
        let read = |name: &str| fs::read_to_string(dir.path().join(name)).unwrap();
        assert_eq!(CHECKPOINTS.map(read), ["0\n1\na-b 3 0\n", "0\n1\na-b 3 0\n", "0\n0\n", "0\n1\na-b 3 7\n"]);
    }

    #[test]
    fn checkpoints_of_deleted_logs_are_outdated_until_rewritten() {
        let dir = tempfile::tempdir().unwrap();
        fs::write(dir.path().join(CHECKPOINTS[0]), "0\n1\na 0 7\n").unwrap();
        let store = Store::open(&config(dir.path(), 1)).unwrap();
        assert!(!store.is_outdated());
        assert_eq!(store.recover().unwrap().0.len(), 0);
        assert!(store.is_outdated());
        // A folder blocks the temporary file.
        let way = text::temporary_path(&dir.path().join(CHECKPOINTS[0]));
        fs::create_dir(&way).unwrap();
        assert!(store.checkpoint(&[]).is_err() && store.is_outdated());
        fs::remove_dir_all(&way).unwrap();
        store.checkpoint(&[]).unwrap();
        assert!(!store.is_outdated());
    }

    #[test]
    fn remains_of_a_deleted_log_are_removed_after_a_crash() {
        let dir = tempfile::tempdir().unwrap();
        let left = dir.path().join(".deleted-9f3b5c2e7a1d4086");
        fs::create_dir(&left).unwrap();
        fs::write(left.join("00000000000000000000.log"), "half").unwrap();
        let store = Store::open(&config(dir.path(), 1)).unwrap();
        assert_eq!(store.recover().unwrap().0.len(), 0);
        assert!(!left.exists());
    }

    #[test]
    fn only_partially_created_partitions_are_removed_after_a_crash() {
        let dir = tempfile::tempdir().unwrap();
        let folder = |name: &str| {
            let folder = dir.path().join(name);
            fs::create_dir(&folder).unwrap();
            folder
        };
        Store::open(&config(dir.path(), 1)).unwrap().join("c").unwrap();
        let unborn = ["a-0", "a-1"].map(folder);
        fs::write(unborn[0].join("00000000000000000000.log"), "").unwrap();
        fs::write(unborn[1].join("partition.metadata.tmp"), "version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAABw\n").unwrap();
        let store = Store::open(&config(dir.path(), 1)).unwrap();
        assert_eq!(store.recover().unwrap().0.len(), 0);
        assert!(!unborn.iter().any(|folder| folder.exists()));
        fs::write(folder("b-0").join("00000000000000000000.log"), "x").unwrap();
        drop(store);
        let error = Store::check(&config(dir.path(), 1)).unwrap_err().to_string();
        assert!(error.contains("partition.metadata"), "{error}");
    }

    #[test]
    fn a_partially_created_log_is_removed() {
        // Paths have at most 4095 bytes: room for a folder and its topic id file, but not for an index.
        let whose = "/t-0/partition.metadata.tmp".len();
        let root = tempfile::tempdir().unwrap();
        let mut dir = root.path().to_path_buf();
        while dir.as_os_str().len() + whose < 4095 {
            let left = 4095 - whose - dir.as_os_str().len() - 1;
            // Names have at most 255 bytes.
            dir.push("d".repeat(if left > 200 { 100 } else { left }));
        }
        // A broker would read the checkpoints, whose paths are too long as well.
        let store = Store::open(&Config { broker: false, ..config(&dir, 1) }).unwrap();
        let tp = TopicPartition { topic: TopicId(7), partition: 0 };
        for _ in 0..2 {
            let why = store.create("t", tp).map(|_| ()).unwrap_err().to_string();
            assert!(why.contains("File name too long"), "{why}");
            assert!(!dir.join("t-0").exists());
        }
    }

    #[test]
    fn the_clean_stop_marker_is_valid_for_one_start() {
        let dir = tempfile::tempdir().unwrap();
        let store = Store::open(&config(dir.path(), 1)).unwrap();
        assert_eq!(store.take_clean_epoch().unwrap(), None);
        store.write_clean_epoch(17).unwrap();
        let text = fs::read_to_string(dir.path().join(CLEAN)).unwrap();
        assert_eq!(text, r#"{"version":0,"brokerEpoch":17}"#, "as Kafka writes it");
        assert_eq!((store.take_clean_epoch().unwrap(), store.take_clean_epoch().unwrap()), (Some(17), None));
        for proves_nothing in ["", "{}", "17", r#"{"version":1,"brokerEpoch":17}"#, r#"{"version":0,"brokerEpoch":-1}"#]
        {
            fs::write(dir.path().join(CLEAN), proves_nothing).unwrap();
            assert_eq!(store.take_clean_epoch().unwrap(), None, "{proves_nothing}");
            assert!(!dir.path().join(CLEAN).exists());
        }
    }

    #[test]
    fn a_directory_in_use_or_of_another_node_is_rejected() {
        let dir = tempfile::tempdir().unwrap();
        let store = Store::open(&config(dir.path(), 1)).unwrap();
        assert_eq!(store.cluster(), None);
        store.join("c").unwrap();
        assert!(Store::open(&config(dir.path(), 1)).is_err(), "it is in use");
        drop(store);
        assert!(Store::open(&config(dir.path(), 2)).is_err(), "it belongs to node 1");
        let store = Store::open(&config(dir.path(), 1)).unwrap();
        assert_eq!(store.cluster_or_new(), "c");
        store.join("c").unwrap();
        let why = store.join("d").unwrap_err().to_string();
        assert!(why.ends_with("it belongs to cluster c, and the controller's is cluster d"), "{why}");
    }
}

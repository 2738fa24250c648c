//! Opens the metadata folder at a start: recovers it, converts a folder of format 1, and finds the first voters.

use std::io;
use std::path::{Path, PathBuf};

use bellwether_core::{Endpoints, MetadataImage, QuorumConfig, QuorumLog, Snapshot, Voters, check_bootstrap};
use bellwether_env::{fs, random};
use bellwether_log::{Checkpoints, Log, LogConfig};
use bellwether_trace::{Election, IntoMap as _, LogEnd, ReplicaKey};
use bellwether_wire::batch::{self, Batch, SnapshotFile};
use bytes::Bytes;

use super::folder::{self, Folder};
use super::{image_of, state_file};
use crate::clock::wall_ms;
use crate::config::{Config, Voter};
use crate::error::StartError;
use crate::replica::{METADATA_NAME, Store};

/// An empty marker file beside the folder. It shows that the node belonged to a cluster before it had the folder, so it
/// must never found a cluster.
const NO_FOUNDER: &str = ".no-founder";

/// What a controller has found on disk.
pub(crate) struct Recovered {
    pub(super) config: QuorumConfig,
    pub(super) election: Election,
    pub(super) log: QuorumLog,
    pub(super) folder: Folder,
    /// The first records of a new cluster, from `kafka-storage.sh format`.
    pub(crate) bootstrap: Option<Vec<Bytes>>,
}

impl Recovered {
    /// Reads the folder. The controller has these listeners.
    pub(crate) fn open(config: &Config, store: &Store, endpoints: Endpoints) -> Result<Recovered, StartError> {
        let quorum = quorum_config(config, ReplicaKey { id: config.node_id, directory: store.directory() }, endpoints);
        let log_config = LogConfig {
            segment_bytes: config.number("metadata.log.segment.bytes") as u64,
            segment_ms: config.number("metadata.log.segment.ms"),
            ..LogConfig::default()
        };
        let (log, folder) = (QuorumLog::new(quorum.configured.clone()), Folder::new(None, Log::memory(log_config)));
        let mut recovered = Recovered { config: quorum, election: Election::default(), log, folder, bootstrap: None };
        let Some(data) = store.metadata_dir() else { return Ok(recovered) };
        let dir = data.join(format!("{METADATA_NAME}-0"));
        let bootstrap = read_bootstrap(data, &dir);
        let marker = data.join(NO_FOUNDER);
        if fs::is_dir(&dir) {
            recovered.election = state_file::read(&dir)?;
            recovered.read_snapshot(&dir)?;
        } else if store.was_used() && store.cluster().is_some() {
            // A directory that was used without this folder was a broker's.
            let marked = fs::write(&marker, "").and_then(|()| fs::File::open(data)?.sync_all());
            marked.map_err(|error| StartError::DataDir(data.to_owned(), error))?;
        }
        recovered.config.may_found = read(&marker)?.is_none();
        // The segments before the snapshot are not read.
        let opened =
            Log::open_at(&dir, log_config, Checkpoints { recovery_point: recovered.log.end().offset, log_start: 0 });
        let (log, recovery) = opened.map_err(|error| StartError::Log(dir.clone(), error))?;
        if let Some(reason) = recovery.reason {
            let (end, bytes) = (log.end_offset(), recovery.truncated_bytes);
            tracing::warn!(end, bytes, %reason, "recovery cut the metadata log's tail");
        }
        recovered.folder = Folder::new(Some(dir), log);
        recovered.read_tail(config, store)?;
        recovered.bootstrap = match bootstrap {
            // Ignore an unreadable bootstrap file if the log has records: the cluster may not need the file at all.
            Err(_) if recovered.log.end().offset > 0 => None,
            other => other?,
        };
        Ok(recovered)
    }

    /// Decides whether this node may found a cluster. A node that has been a broker belongs to a cluster already.
    pub(crate) fn take_part(&mut self, config: &Config, store: &Store, was_broker: bool) -> Result<(), StartError> {
        let is_empty = self.log.end().offset == 0;
        self.config.may_found &= !was_broker;
        self.config.joins |= !self.config.may_found && is_empty;
        let has_followed = self.election.leader.is_some_and(|leader| leader != self.config.me.id);
        let is_unformatted = is_empty && self.bootstrap.is_none() && self.log.voters().keys().next().is_none();
        let initial = config.initial_controllers();
        if is_unformatted && !initial.is_empty() {
            // As after `kafka-storage.sh format --initial-controllers`. Any other controller joins the listed ones.
            let listener = &self.config.listener;
            let voter = |(Voter { id, address }, directory)| {
                (ReplicaKey { id, directory }, [(listener.clone(), address.into())].into_map())
            };
            let voters: Voters = initial.into_iter().map(voter).collect();
            self.config.joins |= voters.key(self.config.me.id) != Some(self.config.me);
            self.log = QuorumLog::new(voters);
        } else if is_unformatted && !self.config.joins && !has_followed {
            // As after `kafka-storage.sh format --standalone`.
            if self.config.bootstrap.len() > 1 && !config.given.contains_key("controller.quorum.auto.join.enable") {
                tracing::warn!(
                    "this controller is not formatted, so it starts a cluster of its own: to make it part of a quorum, \
                     set controller.quorum.voters or controller.quorum.auto.join.enable"
                );
            }
            store.join(&store.cluster_or_new())?;
            self.log = QuorumLog::new(self.only_voter());
        }
        // Saves a directory id that `meta.properties` lacked.
        store.cluster().map_or(Ok(()), |cluster| store.join(&cluster))
    }

    fn only_voter(&self) -> Voters {
        Voters::from_iter([(self.config.me, self.config.endpoints.clone())])
    }

    fn read_snapshot(&mut self, dir: &Path) -> Result<(), StartError> {
        let ends = folder::snapshots(dir).map_err(|error| StartError::DataDir(dir.to_owned(), error))?;
        let Some(end) = ends.into_iter().max_by_key(|end| end.offset) else { return Ok(()) };
        let path = folder::snapshot_path(dir, end);
        let snapshot = Snapshot { end, bytes: read(&path)?.unwrap_or_default() };
        let log = QuorumLog::after(snapshot, &self.config.configured).map_err(|why| StartError::Contents(path, why))?;
        // The snapshot from `kafka-storage.sh format` names the first voters. Its records are not part of the log.
        self.log = if end.offset == 0 { QuorumLog::new(log.voters().clone()) } else { log };
        Ok(())
    }

    /// Reads the records after the snapshot, and flushes them.
    fn read_tail(&mut self, config: &Config, store: &Store) -> Result<(), StartError> {
        let (snapshot, log) = (self.log.end(), &mut self.folder.log);
        let header_at = |log: &Log, offset| log.headers(offset).next().transpose().map_err(StartError::Metadata);
        if log.start_offset() > snapshot.offset {
            let start = log.start_offset();
            return Err(StartError::metadata(format!("it starts at offset {start}, and no snapshot reaches that far")));
        }
        if log.start_offset() < snapshot.offset {
            let last = if log.end_offset() < snapshot.offset { None } else { header_at(log, snapshot.offset - 1)? };
            // The node crashed after it stored its leader's snapshot, but before it deleted the log that the snapshot
            // replaces.
            if last.is_none_or(|last| LogEnd { epoch: last.leader_epoch, offset: last.next_offset() } != snapshot) {
                log.reset(snapshot.offset).map_err(StartError::Metadata)?;
            }
        }
        if let Some(job) = log.sync_job() {
            job.run().map_err(StartError::Metadata)?;
            log.flushed(&job);
        }
        // A quorum's log begins with the election of its first leader.
        if snapshot.offset == 0 && header_at(log, 0)?.is_some_and(|first| !first.is_control()) {
            return self.upgrade(config, store);
        }
        each_batch(&self.folder, snapshot.offset, |batch| self.log.push(batch))
    }

    /// Replaces the log of a single controller, whose records are JSON, with a snapshot that makes it the only voter.
    fn upgrade(&mut self, config: &Config, store: &Store) -> Result<(), StartError> {
        let mut image = MetadataImage::new(config.topic_defaults());
        each_batch(&self.folder, 0, |batch| image.replay(batch).and_then(|_| self.log.push(batch)))?;
        match image.cluster_id() {
            "" => store.join(&store.cluster_or_new())?,
            cluster => store.join(cluster)?,
        }
        let (end, file) =
            (self.log.end(), SnapshotFile { voters: Some(self.only_voter().records()), values: image.snapshot() });
        let snapshot = Snapshot { end, bytes: file.encode(end.epoch, wall_ms()).map_err(StartError::metadata)? };
        image.set_kraft_version(1);
        if image_of(config, &snapshot).map_err(StartError::metadata)?.0 != image {
            return Err(StartError::metadata("its records cannot be converted without loss; nothing was changed"));
        }
        let unwritten =
            |why| StartError::DataDir(store.metadata_dir().map(Into::into).unwrap_or_default(), io::Error::other(why));
        self.folder.install(&snapshot).map_err(unwritten)?;
        self.log = QuorumLog::after(snapshot, &self.config.configured).map_err(StartError::metadata)?;
        tracing::info!(offset = end.offset, "converted the metadata log: this controller is the only voter");
        Ok(())
    }
}

/// The records from `kafka-storage.sh format`. Kafka 4.4 puts them into the snapshot of the empty log (KIP-1170).
fn read_bootstrap(data: &Path, folder: &Path) -> Result<Option<Vec<Bytes>>, StartError> {
    let values = |path: PathBuf| {
        let checked = |bytes| SnapshotFile::decode(&bytes).and_then(|f| check_bootstrap(&f.values).map(|()| f.values));
        read(&path)?.map(checked).transpose().map_err(|why| StartError::Contents(path, why))
    };
    match values(folder::snapshot_path(folder, LogEnd::default()))? {
        Some(records) if !records.is_empty() => Ok(Some(records)),
        _ => values(data.join("bootstrap.checkpoint")),
    }
}

fn quorum_config(config: &Config, me: ReplicaKey, endpoints: Endpoints) -> QuorumConfig {
    let ms = |name| config.number(name) as u64;
    let mut quorum = QuorumConfig::new(me, endpoints);
    quorum.listener = config.controller_listener().unwrap_or(quorum.listener);
    let voter = |Voter { id, address }: &Voter| {
        (ReplicaKey { id: *id, directory: 0 }, [(quorum.listener.clone(), address.clone().into())].into_map())
    };
    quorum.configured = match config.voters.is_empty() && config.bootstrap_servers.is_empty() {
        true => Voters::from_iter([(ReplicaKey { directory: 0, ..me }, quorum.endpoints.clone())]),
        false => config.voters.iter().map(voter).collect(),
    };
    quorum.bootstrap = config.bootstrap_servers.iter().cloned().map(Into::into).collect();
    quorum.fetch_timeout = ms("controller.quorum.fetch.timeout.ms");
    quorum.election_timeout = ms("controller.quorum.election.timeout.ms");
    quorum.election_backoff = ms("controller.quorum.election.backoff.max.ms");
    quorum.retry_backoff = ms("controller.quorum.retry.backoff.ms");
    quorum.joins = !config.voters.is_empty() || config.text("controller.quorum.auto.join.enable") == "true";
    (quorum.started, quorum.seed) = (wall_ms(), random::uuid().as_u64_pair().0);
    quorum
}

fn each_batch(
    folder: &Folder,
    mut from: i64,
    mut take: impl FnMut(&Batch) -> Result<(), String>,
) -> Result<(), StartError> {
    let end = folder.log.end_offset();
    while from < end {
        let bytes = folder.read(from..end).map_err(StartError::Metadata)?;
        let batches = batch::split_fetched(&bytes).map_err(StartError::metadata)?;
        let last = batches.last().ok_or_else(|| StartError::metadata(format!("nothing to read at offset {from}")))?;
        batches.iter().try_for_each(&mut take).map_err(StartError::metadata)?;
        from = last.header.next_offset();
    }
    Ok(())
}

fn read(path: &Path) -> Result<Option<Bytes>, StartError> {
    match fs::read(path) {
        Ok(bytes) => Ok(Some(bytes.into())),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(StartError::Contents(path.to_owned(), error.to_string())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_records_come_from_the_first_snapshot_if_it_has_any() {
        let dir = tempfile::tempdir().unwrap();
        let write = |name, values: &[Bytes]| {
            let file = SnapshotFile { voters: None, values: values.to_vec() };
            fs::write(dir.path().join(name), file.encode(0, 0).unwrap()).unwrap();
            read_bootstrap(dir.path(), dir.path())
        };
        let snapshot = "00000000000000000000-0000000000.checkpoint";
        let [older, newer] = [98, 99].map(|kind| vec![Bytes::from(vec![1, kind, 0])]);
        assert_eq!(write(snapshot, &[]).unwrap(), None);
        assert_eq!(write("bootstrap.checkpoint", &older).unwrap(), Some(older));
        assert_eq!(write(snapshot, &newer).unwrap(), Some(newer));
        assert!(write(snapshot, &[Bytes::new()]).is_err());
    }
}

//! A directory that belongs to this node: its lock and its `meta.properties`.

use std::io;
use std::path::{Path, PathBuf};

use bellwether_env::fs::{self, File, OpenOptions, TryLockError};
use bellwether_env::{process, task};
use bellwether_wire::Uuid;
use parking_lot::Mutex;

use super::{META, METADATA_NAME, foreign, text};
use crate::config::Config;
use crate::error::StartError;

/// The file that a node locks. Kafka locks the same one.
pub(super) const LOCK: &str = ".lock";

pub(super) struct Directory {
    /// None for a node in memory.
    pub(super) path: Option<PathBuf>,
    meta: Mutex<text::Meta>,
    /// Held while the file is written. It is a separate lock because every request of the quorum reads `meta`, and must
    /// not wait for the disk.
    joining: Mutex<()>,
    /// Whether a process has run on the directory before.
    pub(super) was_used: bool,
    /// Whether its file system ignores case.
    pub(super) ignores_case: bool,
    lock: Mutex<Option<File>>,
}

impl Directory {
    /// Checks that the directory is free for this node, and writes nothing. [`Directory::claim`] comes next.
    pub(super) fn inspect(path: Option<PathBuf>, config: &Config) -> Result<Directory, StartError> {
        let (mut lock, mut meta) = (None, text::Meta::new(config.node_id));
        if let Some(dir) = &path {
            lock = lock_if_used(dir)?;
            foreign::check_node_folder(dir, config)?;
            meta = text::read_meta(&dir.join(META), config.node_id)?;
        }
        let (meta, joining, was_used) = (Mutex::new(meta), Mutex::default(), lock.is_some());
        Ok(Directory { path, meta, joining, was_used, ignores_case: false, lock: Mutex::new(lock) })
    }

    /// Creates and locks a directory that has not been used yet.
    pub(super) fn claim(&mut self) -> Result<(), StartError> {
        let Some(dir) = &self.path else { return Ok(()) };
        if !self.was_used {
            fs::create_dir_all(dir).map_err(unusable(dir))?;
            // If the file exists by now, another process has started since the directory was inspected.
            let file = OpenOptions::new().write(true).create_new(true).open(dir.join(LOCK));
            let file =
                file.map_err(|error| if error.kind() == io::ErrorKind::AlreadyExists { in_use() } else { error });
            *self.lock.get_mut() = Some(file.and_then(locked).map_err(unusable(dir))?);
        }
        self.ignores_case = fs::exists(dir.join(LOCK.to_ascii_uppercase())).map_err(unusable(dir))?;
        Ok(())
    }

    pub(super) fn unlock(&self) {
        self.lock.lock().take();
    }

    /// Inspects metadata.log.dir, unless the node has no metadata log or keeps it with its other data.
    pub(super) fn for_metadata(config: &Config) -> Result<Option<Directory>, StartError> {
        let Some(dir) = config.metadata_dir() else { return Ok(None) };
        // If Kafka has its metadata there, the other directory is Kafka's too.
        foreign::check_not_kafkas(&dir)?;
        if !config.controller {
            return Ok(None);
        }
        let folder = |dir: &Path| dir.join(format!("{METADATA_NAME}-0"));
        match &config.log_dir {
            None if config.broker => tracing::warn!("metadata.log.dir is ignored, because this broker is in memory"),
            Some(data) if std::path::absolute(data).ok() == std::path::absolute(&dir).ok() => {}
            Some(data) if fs::is_dir(folder(data)) => {
                let data = data.display();
                // A folder that is only formatted has no election state.
                if fs::metadata(folder(&dir).join("quorum-state")).is_ok() {
                    let why = format!("{data} has a metadata log too: remove the one that is not in use");
                    return Err(StartError::Contents(folder(&dir), why));
                }
                tracing::warn!("metadata.log.dir is ignored, because the metadata log is already in {data}");
            }
            _ => return Directory::inspect(Some(dir), config).map(Some),
        }
        Ok(None)
    }

    pub(super) fn id(&self) -> u128 {
        self.meta.lock().directory.as_u128()
    }

    /// Gives the directory this id, unless it has been formatted or has joined a cluster.
    pub(super) fn propose_id(&self, id: u128) {
        let meta = &mut *self.meta.lock();
        if meta.cluster.is_none() {
            meta.directory = Uuid::from_u128(id);
        }
    }

    pub(super) fn cluster(&self) -> Option<String> {
        self.meta.lock().cluster.clone()
    }

    /// Binds the directory to this cluster permanently.
    pub(super) fn join(&self, cluster: &str) -> Result<(), StartError> {
        let path = self.path.as_ref().map_or_else(|| PathBuf::from(META), |dir| dir.join(META));
        let _joining = self.joining.lock();
        let meta = self.meta.lock().clone();
        if let Some(other) = meta.cluster.as_ref().filter(|id| *id != cluster) {
            let why = format!("it belongs to cluster {other}, and the controller's is cluster {cluster}");
            return Err(StartError::Contents(path, why));
        }
        if !meta.is_written {
            if let Some(dir) = &self.path {
                // Sync the directory too, since a voter that loses its directory id loses its vote.
                let write = || text::write_meta(&path, &meta, cluster).and_then(|()| File::open(dir)?.sync_all());
                task::block_in_place(write).map_err(|e| StartError::DataDir(path.clone(), e))?;
            }
            let meta = &mut *self.meta.lock();
            (meta.cluster, meta.is_written) = (Some(cluster.to_owned()), true);
        }
        Ok(())
    }
}

/// Locks a directory that has a lock file.
pub(super) fn lock_if_used(dir: &Path) -> Result<Option<File>, StartError> {
    match OpenOptions::new().write(true).open(dir.join(LOCK)) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        file => file.and_then(locked).map(Some).map_err(unusable(dir)),
    }
}

fn locked(file: File) -> io::Result<File> {
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => Err(in_use()),
        Err(TryLockError::Error(error)) => Err(error),
    }
}

fn in_use() -> io::Error {
    io::Error::other("another process uses it, such as Apache Kafka or another broker")
}

fn unusable(dir: &Path) -> impl Fn(io::Error) -> StartError + '_ {
    |error| StartError::DataDir(dir.to_owned(), with_repair(error, dir))
}

/// Adds the repair to the error of a directory that cannot be written.
pub(crate) fn with_repair(error: io::Error, dir: &Path) -> io::Error {
    let repair = match (error.kind(), process::user_id()) {
        (io::ErrorKind::PermissionDenied, Some(user)) => format!(
            "User {user} must be able to write to it. Create it if it is missing, and run `chown -R {user} {}` as root; \
             for a container's bind mount, run that on the host's directory. Or run the broker as the directory's owner, \
             for example with `docker run --user`",
            dir.display()
        ),
        (io::ErrorKind::PermissionDenied, None) => "Allow your user to write to it, or choose another directory".into(),
        (io::ErrorKind::ReadOnlyFilesystem, _) => {
            "Choose another directory, or in a container mount a writable volume there".into()
        }
        _ => return error,
    };
    io::Error::new(error.kind(), format!("{error}. {repair}"))
}

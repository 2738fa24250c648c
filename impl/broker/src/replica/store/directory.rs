//! A directory that belongs to this node: its lock and its `meta.properties`.

use std::io;
use std::path::{Path, PathBuf};

use bellwether_env::fs::{self, File, TryLockError};
use bellwether_env::{process, task};
use bellwether_trace::NodeId;
use bellwether_wire::Uuid;
use parking_lot::Mutex;

use super::{META, METADATA_NAME, text};
use crate::config::Config;
use crate::error::StartError;

const LOCK: &str = ".lock";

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
    /// Locks the directory, and creates it if necessary.
    pub(super) fn open(path: Option<PathBuf>, node: NodeId) -> Result<Directory, StartError> {
        let Some(dir) = &path else {
            return Ok(Directory {
                path,
                meta: Mutex::new(text::Meta::new(node)),
                joining: Mutex::default(),
                was_used: false,
                ignores_case: false,
                lock: Mutex::default(),
            });
        };
        let io = |e| StartError::DataDir(dir.clone(), with_repair(e, dir));
        fs::create_dir_all(dir).map_err(io)?;
        let was_used = fs::exists(dir.join(LOCK)).map_err(io)?;
        if !was_used {
            // Check the node id first: a start with the wrong id must not make the directory look used.
            text::read_meta(&dir.join(META), node)?;
        }
        let lock = File::create(dir.join(LOCK)).map_err(io)?;
        lock.try_lock().map_err(|e| match e {
            TryLockError::WouldBlock => io(io::Error::other("another process uses it")),
            TryLockError::Error(e) => io(e),
        })?;
        let meta = Mutex::new(text::read_meta(&dir.join(META), node)?);
        let ignores_case = fs::exists(dir.join(LOCK.to_ascii_uppercase())).map_err(io)?;
        Ok(Directory { path, meta, joining: Mutex::default(), was_used, ignores_case, lock: Mutex::new(Some(lock)) })
    }

    pub(super) fn unlock(&self) {
        self.lock.lock().take();
    }

    /// Opens metadata.log.dir, unless the node has no metadata log or keeps it with its other data.
    pub(super) fn for_metadata(config: &Config) -> Result<Option<Directory>, StartError> {
        let Some(dir) = config.metadata_dir().filter(|_| config.controller) else { return Ok(None) };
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
            _ => return Directory::open(Some(dir), config.node_id).map(Some),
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

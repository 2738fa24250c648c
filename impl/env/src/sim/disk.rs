//! The disk of each host: a tree of files in memory, which outlives the processes that use it.
//!
//! A killed process loses nothing that it has written. Its locks and open files end with it, and file operations of its
//! tasks fail without effect while these are dropped. A power cut ([`World::cut_power`]) loses some or all of what was
//! not synced, as on ext4 and XFS. What is left depends on the world's random numbers:
//!
//! - **Names and truncations** (`set_len`, or opening with `truncate`) reach the disk in the order in which they were
//!   made, up to any point. Each is atomic: a name that a rename replaces is never missing. Only the last 256 of them
//!   can be lost, and data that was written after the first of these.
//! - **Data** reaches the disk in the order in which it was written, up to any point, but never before earlier names
//!   and truncations. These may be there without the data: a new file is then empty. A file that was written to both
//!   before and after that point can be in any state: its new part may end anywhere, or have zeros in place of some
//!   blocks of 512 bytes, and each synced block that was overwritten is old or new.
//! - **A sync** of a file saves its data, and a sync of a directory saves the names in it. Both save all names and
//!   truncations that are older than the last change of that file or directory, including the file's own name.
//! - After a failed sync, everything is as unsynced as before.

mod content;
mod faults;
mod folder;
mod journal;
mod opened;
mod page;
mod pages;

use std::ffi::OsString;
use std::io;
use std::path::Path;
use std::sync::{Arc, Weak};
use std::time::UNIX_EPOCH;

use parking_lot::{Mutex, MutexGuard};

use super::{HostId, Process, Rng, World, process};
use crate::fs::{Metadata, OpenOptions, Volume};
use crate::system::Errno;
use content::Content;
use faults::Faults;
pub(super) use faults::without_delay;
use folder::{Folder, Node};
use journal::Journal;
pub(crate) use opened::Opened;

/// Size of each disk.
const SIZE: u64 = 1 << 40;
/// The length of a directory on ext4.
const FOLDER_LEN: u64 = 4096;

#[derive(Debug)]
pub(super) struct Disk(Mutex<State>);

#[derive(Debug)]
struct State {
    root: Node,
    journal: Journal,
    /// The processes up to this number have ended.
    ended: u32,
    /// How many more bytes fit, if the disk is about to be full.
    left: Option<u64>,
    faults: Faults,
}

impl Default for Disk {
    fn default() -> Disk {
        let root = Node::Folder(Arc::default());
        Disk(Mutex::new(State { root, journal: Journal::default(), ended: 0, left: None, faults: Faults::default() }))
    }
}

/// The lock of a file or a directory: a token that is alive while the lock is held, and the process that holds it.
type Lock = (Weak<()>, u32);

/// A disk as a process sees it.
#[derive(Clone, Default, Debug)]
pub(crate) struct Mounted {
    disk: Arc<Disk>,
    incarnation: u32,
}

/// The disk of the current process, if it is in memory.
pub(crate) fn disk() -> Option<Mounted> {
    World::with(|world| {
        let Process { host, incarnation } = process();
        Mounted { disk: world.disk(host), incarnation }
    })
    .or_else(|| crate::hosted::with_process(|process| process.host.disk().mounted())?)
}

impl World {
    fn disk(&self, host: HostId) -> Arc<Disk> {
        self.disks.lock().entry(host).or_default().clone()
    }

    /// Whether a file has writes that a power cut could lose.
    pub fn is_unsynced(&self, host: HostId, path: &Path) -> bool {
        matches!(self.disk(host).0.lock().find(path), Ok(Node::File(file)) if file.lock().last_change() > 0)
    }

    /// Closes the open files of a process that has ended.
    pub(super) fn close_files(&self, process: Process) {
        self.disk(process.host).0.lock().ended = process.incarnation;
    }

    /// Loses some or all of what was not synced.
    pub(super) fn lose_unsynced(&self, host: HostId) {
        let mut rng = Rng::new(self.rng.lock().next());
        let disk = self.disk(host);
        let mut state = disk.0.lock();
        let reached = state.journal.lose_power(&mut rng);
        state.root.lose_power(&mut rng, reached);
    }
}

impl State {
    fn find(&self, path: &Path) -> io::Result<Node> {
        if path.as_os_str().is_empty() {
            return Err(Errno::NOENT.into());
        }
        self.root.find(path)
    }

    /// Splits a path into its parent directory and its last component. Only the parent has to exist.
    fn place(&self, path: &Path) -> io::Result<(Arc<Mutex<Folder>>, OsString)> {
        let parent = self.root.find(path.parent().unwrap_or(Path::new("")))?;
        let folder = parent.folder()?.clone();
        let name = path.file_name().ok_or(Errno::BUSY)?;
        Ok((folder, name.to_owned()))
    }

    fn set_len(&mut self, file: &Arc<Mutex<Content>>, len: usize) {
        let room = file.lock().room();
        self.journal.set_len(file, len);
        // Extending a file takes no space: the new part is a hole.
        self.give_back(room.saturating_sub(file.lock().room()));
    }

    fn give_back(&mut self, bytes: u64) {
        self.left = self.left.map(|left| left + bytes);
    }
}

impl Mounted {
    /// An empty disk for which no power cut is simulated, so that nothing that was removed has to be kept.
    pub(crate) fn without_journal() -> Mounted {
        let mounted = Mounted::default();
        mounted.disk.0.lock().journal.is_off = true;
        mounted
    }

    /// Begins an operation on this path.
    fn begin(&self, path: &Path) -> io::Result<MutexGuard<'_, State>> {
        let mut state = self.disk.0.lock();
        // The number 0 belongs to no process, so it never ends.
        if self.incarnation != 0 && self.incarnation <= state.ended {
            return Err(io::Error::other("the process has ended"));
        }
        state.faults.meet(path)?;
        Ok(state)
    }

    pub(crate) fn open(&self, path: &Path, how: &OpenOptions) -> io::Result<Opened> {
        let mut state = self.begin(path)?;
        let node = match state.find(path) {
            Ok(_) if how.create_new => return Err(Errno::EXIST.into()),
            Ok(Node::Folder(_)) if how.changes() || how.create => return Err(Errno::ISDIR.into()),
            Ok(Node::File(file)) => {
                if how.truncate {
                    state.set_len(&file, 0);
                }
                Node::File(file)
            }
            Ok(folder) => folder,
            Err(error) if error.kind() == io::ErrorKind::NotFound && (how.create || how.create_new) => {
                let (folder, name) = state.place(path)?;
                let node = Node::File(Arc::new(Mutex::new(Content::new())));
                state.journal.change([(folder, name, Some(node.clone()))]);
                node
            }
            Err(error) => return Err(error),
        };
        drop(state);
        Ok(Opened::new(self.clone(), path, node, how))
    }

    pub(crate) fn create_dir(&self, path: &Path) -> io::Result<()> {
        let mut state = self.begin(path)?;
        match state.find(path) {
            Ok(_) => return Err(Errno::EXIST.into()),
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            Err(_) => {}
        }
        let (folder, name) = state.place(path)?;
        state.journal.change([(folder, name, Some(Node::Folder(Arc::default())))]);
        Ok(())
    }

    pub(crate) fn rename(&self, from: &Path, to: &Path) -> io::Result<()> {
        drop(self.begin(from)?);
        let mut state = self.begin(to)?;
        let ((old_folder, old_name), (new_folder, new_name)) = (state.place(from)?, state.place(to)?);
        let node = old_folder.lock().get(&old_name)?.ok_or(Errno::NOENT)?;
        let replaced = new_folder.lock().get(&new_name)?;
        let lies_in = |path: &Path, folder: &Node| {
            let above = state.root.walk(path.parent().unwrap_or(Path::new("")));
            above.map(|above| above.iter().any(|above| above.is(folder)))
        };
        if lies_in(to, &node)? {
            return Err(Errno::INVAL.into());
        }
        if let Some(replaced) = &replaced {
            if lies_in(from, replaced)? {
                return Err(Errno::NOTEMPTY.into());
            }
            folder::can_replace(&node, replaced)?;
            if node.is(replaced) {
                return Ok(());
            }
            state.give_back(replaced.room());
        }
        state.journal.change([(old_folder, old_name, None), (new_folder, new_name, Some(node))]);
        Ok(())
    }

    pub(crate) fn remove_file(&self, path: &Path) -> io::Result<()> {
        let mut state = self.begin(path)?;
        match state.find(path)? {
            Node::Folder(_) => Err(Errno::ISDIR.into()),
            file @ Node::File(_) => {
                let (folder, name) = state.place(path)?;
                state.journal.change([(folder, name, None)]);
                state.give_back(file.room());
                Ok(())
            }
        }
    }

    pub(crate) fn remove_dir_all(&self, path: &Path) -> io::Result<()> {
        let mut state = self.begin(path)?;
        let node = state.find(path)?;
        let room = node.room();
        let (folder, name) = state.place(path)?;
        state.journal.clear(node.folder()?);
        state.journal.change([(folder, name, None)]);
        state.give_back(room);
        Ok(())
    }

    /// The names in a directory, sorted.
    pub(crate) fn read_dir(&self, path: &Path) -> io::Result<Vec<OsString>> {
        let node = self.begin(path)?.find(path)?;
        let nodes = node.folder()?.lock().nodes();
        Ok(nodes.into_iter().map(|(name, _)| name).collect())
    }

    pub(crate) fn metadata(&self, path: &Path) -> io::Result<Metadata> {
        Ok(metadata(&self.begin(path)?.find(path)?))
    }

    pub(crate) fn volume(&self, path: &Path) -> io::Result<Volume> {
        let state = self.begin(path)?;
        state.find(path)?;
        let used = state.root.room();
        let available = state.left.unwrap_or(SIZE.saturating_sub(used));
        Ok(Volume { total: SIZE, available })
    }
}

fn metadata(node: &Node) -> Metadata {
    let (len, is_dir, modified) = match node {
        Node::File(file) => {
            let content = file.lock();
            (content.len() as u64, false, content.modified)
        }
        Node::Folder(folder) => (FOLDER_LEN, true, folder.lock().modified),
    };
    Metadata { len, is_dir, is_file: !is_dir, modified: UNIX_EPOCH + modified }
}

//! The journal of name changes and truncations, which reach the disk in the order in which they were made.

use std::collections::VecDeque;
use std::ffi::OsString;
use std::sync::Arc;

use parking_lot::Mutex;

use super::content::{Content, Cut};
use super::folder::{Folder, Node};
use crate::sim::Rng;

/// How many changes a power cut can lose. Earlier changes have reached the disk, and so has the data written before
/// them.
pub(super) const MOST: usize = 256;

/// The changes that may not have reached the disk, oldest first.
#[derive(Default, Debug)]
pub(super) struct Journal {
    changes: VecDeque<(u64, Change)>,
    /// Number of operations so far, including writes to files.
    operations: u64,
    /// The number of the last change.
    pub(super) last: u64,
    /// Everything up to this operation has reached the disk, data included.
    pub(super) saved: u64,
    /// Every change reaches the disk immediately.
    pub(super) is_off: bool,
}

/// The last operations that have reached the disk when its power is cut.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reached {
    pub(super) journal: u64,
    /// The last write whose data is on disk: never later than the journal, which has the lengths of files.
    pub(super) data: u64,
}

/// A change reaches the disk atomically. It holds the old state, to undo it.
#[derive(Debug)]
enum Change {
    Names(Vec<Name>),
    Cut(Arc<Mutex<Content>>, Cut),
}

/// A name in a directory, and what it refers to.
pub(super) type Name = (Arc<Mutex<Folder>>, OsString, Option<Node>);

impl Change {
    fn undo(self) {
        match self {
            Change::Names(names) => names.into_iter().rev().for_each(|name| drop(set(name, 0))),
            Change::Cut(file, cut) => file.lock().undo(cut),
        }
    }
}

/// Points a name at a node, or removes the name if `node` is `None`. Returns the name with its previous node.
fn set((folder, name, node): Name, operation: u64) -> Name {
    let before = folder.lock().set(&name, node, operation);
    (folder, name, before)
}

impl Journal {
    fn push(&mut self, change: Change) {
        self.last = self.operations;
        if self.is_off {
            self.saved = self.operations;
            return;
        }
        if self.changes.len() == MOST {
            self.saved = self.changes.pop_front().map_or(self.saved, |(operation, _)| operation);
        }
        self.changes.push_back((self.operations, change));
    }

    /// Records that a file is about to be written to.
    pub(super) fn write(&mut self, content: &mut Content) {
        self.operations += 1;
        content.touch(self.operations, self);
    }

    /// Sets or removes several names in one atomic step.
    pub(super) fn change(&mut self, names: impl IntoIterator<Item = Name>) {
        self.operations += 1;
        let before = names.into_iter().map(|name| set(name, self.operations)).collect();
        self.push(Change::Names(before));
    }

    /// Truncates a file, or extends it with zeros.
    pub(super) fn set_len(&mut self, file: &Arc<Mutex<Content>>, len: usize) {
        let mut content = file.lock();
        if len >= content.len() {
            self.write(&mut content);
        }
        if let Some(cut) = content.set_len(len) {
            self.operations += 1;
            self.push(Change::Cut(file.clone(), cut));
            self.write(&mut content);
        }
    }

    /// Removes everything in a directory, one entry after another.
    pub(super) fn clear(&mut self, folder: &Arc<Mutex<Folder>>) {
        let nodes = folder.lock().nodes();
        for (name, node) in nodes {
            if let Node::Folder(folder) = &node {
                self.clear(folder);
            }
            self.change([(folder.clone(), name, None)]);
        }
    }

    /// Syncs a file or a directory: its changes reach the disk, and so do all changes before them.
    pub(super) fn sync(&mut self, node: &Node) {
        let last = match node {
            Node::File(file) => {
                let mut content = file.lock();
                let last = content.last_change();
                content.sync();
                last
            }
            Node::Folder(folder) => folder.lock().last_change,
        };
        let saved = self.changes.partition_point(|(operation, _)| *operation <= last);
        self.changes.drain(..saved);
    }

    /// Undoes the changes that have not reached the disk.
    pub(super) fn lose_power(&mut self, rng: &mut Rng) -> Reached {
        let kept = self.changes.len() - rng.part(self.changes.len());
        let journal = self.changes.get(kept).map_or(self.operations, |(operation, _)| operation - 1);
        self.changes.drain(kept..).rev().for_each(|(_, change)| change.undo());
        self.changes.clear();
        // Usually only a little is lost, however long the disk has been used.
        let magnitude = rng.below(u64::from(journal.checked_ilog2().unwrap_or(0)) + 2);
        let most = (journal - self.saved).min(1 << magnitude);
        Reached { journal, data: journal - rng.part(most as usize) as u64 }
    }
}

//! Directories, and the lookup of paths.

use std::collections::BTreeMap;
use std::ffi::{OsStr, OsString};
use std::io;
use std::path::{Component, Path};
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;

use super::Lock;
use super::content::Content;
use super::journal::Reached;
use crate::sim::Rng;
use crate::system::Errno;

/// Maximum length of a file name, in bytes.
const LONGEST_NAME: usize = 255;

/// A file or a directory. It outlives its name while it is open, or while a power cut could bring the name back.
#[derive(Clone, Debug)]
pub(super) enum Node {
    File(Arc<Mutex<Content>>),
    Folder(Arc<Mutex<Folder>>),
}

#[derive(Default, Debug)]
pub(super) struct Folder {
    names: BTreeMap<OsString, Node>,
    pub(super) modified: Duration,
    pub(super) lock: Lock,
    /// The number of the operation that last changed a name here.
    pub(super) last_change: u64,
}

impl Node {
    pub(super) fn folder(&self) -> io::Result<&Arc<Mutex<Folder>>> {
        match self {
            Node::Folder(folder) => Ok(folder),
            Node::File(_) => Err(Errno::NOTDIR.into()),
        }
    }

    pub(super) fn is(&self, other: &Node) -> bool {
        match (self, other) {
            (Node::File(one), Node::File(other)) => Arc::ptr_eq(one, other),
            (Node::Folder(one), Node::Folder(other)) => Arc::ptr_eq(one, other),
            _ => false,
        }
    }

    /// The disk space that it takes, in bytes.
    pub(super) fn room(&self) -> u64 {
        match self {
            Node::File(file) => file.lock().room(),
            Node::Folder(folder) => folder.lock().names.values().map(Node::room).sum(),
        }
    }

    /// Resolves a path relative to this directory. Returns the directories that lead to the target, then the target.
    pub(super) fn walk(&self, path: &Path) -> io::Result<Vec<Node>> {
        let mut found = vec![self.clone()];
        for part in path.components() {
            let Some(last) = found.last() else { break };
            let folder = last.folder()?;
            match part {
                Component::Normal(name) => {
                    let next = folder.lock().get(name)?.ok_or(Errno::NOENT)?;
                    found.push(next);
                }
                // The parent of the root is the root.
                Component::ParentDir if found.len() > 1 => drop(found.pop()),
                _ => {}
            }
        }
        Ok(found)
    }

    /// Resolves a path.
    pub(super) fn find(&self, path: &Path) -> io::Result<Node> {
        self.walk(path)?.pop().ok_or_else(|| Errno::NOENT.into())
    }

    /// Loses part of what was written to the files since they were synced.
    pub(super) fn lose_power(&self, rng: &mut Rng, reached: Reached) {
        match self {
            Node::File(file) => file.lock().lose_power(rng, reached),
            Node::Folder(folder) => folder.lock().names.values().for_each(|node| node.lose_power(rng, reached)),
        }
    }
}

impl Folder {
    pub(super) fn get(&self, name: &OsStr) -> io::Result<Option<Node>> {
        if name.len() > LONGEST_NAME {
            return Err(Errno::NAMETOOLONG.into());
        }
        Ok(self.names.get(name).cloned())
    }

    /// Points a name at a node, or removes the name if `node` is `None`. Returns the name's previous node.
    pub(super) fn set(&mut self, name: &OsStr, node: Option<Node>, operation: u64) -> Option<Node> {
        self.last_change = operation;
        self.modified = crate::time::wall();
        match node {
            Some(node) => self.names.insert(name.to_owned(), node),
            None => self.names.remove(name),
        }
    }

    pub(super) fn nodes(&self) -> Vec<(OsString, Node)> {
        self.names.iter().map(|(name, node)| (name.clone(), node.clone())).collect()
    }
}

/// Checks that `from` may replace `to`.
pub(super) fn can_replace(from: &Node, to: &Node) -> io::Result<()> {
    match (from, to) {
        _ if from.is(to) => Ok(()),
        (Node::File(_), Node::File(_)) => Ok(()),
        (Node::File(_), Node::Folder(_)) => Err(Errno::ISDIR.into()),
        (Node::Folder(_), Node::File(_)) => Err(Errno::NOTDIR.into()),
        (Node::Folder(_), Node::Folder(to)) if to.lock().names.is_empty() => Ok(()),
        (Node::Folder(_), Node::Folder(_)) => Err(Errno::NOTEMPTY.into()),
    }
}

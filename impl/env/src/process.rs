//! What a node's configuration may refer to outside the node: variables and the machine's paths.

use std::io;
use std::path::{Path, PathBuf};

use crate::sim::World;

/// A variable of this process. A simulation has none.
pub fn variable(name: &str) -> Option<String> {
    let value = std::env::var_os(name).filter(|_| !World::is_here())?;
    Some(value.to_string_lossy().into_owned())
}

/// An existing path of the machine, without links. A simulation has no links.
pub fn real_path(path: &Path) -> io::Result<PathBuf> {
    if World::is_here() { crate::fs::metadata(path).map(|_| path.to_owned()) } else { path.canonicalize() }
}

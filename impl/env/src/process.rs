//! What a node's configuration may refer to outside the node: environment variables, host name, user and paths.

use std::io;
use std::path::{Path, PathBuf};

use crate::sim::{self, World};

/// The value of an environment variable. A simulation has none.
pub fn variable(name: &str) -> Option<String> {
    let value = std::env::var_os(name).filter(|_| !World::is_here())?;
    Some(value.to_string_lossy().into_owned())
}

/// The names of this process's environment variables. A simulation has none.
pub fn variable_names() -> Vec<String> {
    if World::is_here() {
        return Vec::new();
    }
    std::env::vars_os().map(|(name, _)| name.to_string_lossy().into_owned()).collect()
}

/// The machine's name as `uname -n` prints it, without a DNS lookup.
pub fn host_name() -> String {
    if World::is_here() {
        return sim::process().host.name();
    }
    dns_lookup::get_hostname().unwrap_or_default()
}

/// The id of the user that this process runs as. Windows and a simulation have none.
pub fn user_id() -> Option<u32> {
    crate::system::user_id().filter(|_| !World::is_here())
}

/// Resolves the symbolic links in an existing path. A simulation has no links.
pub fn real_path(path: &Path) -> io::Result<PathBuf> {
    if World::is_here() { crate::fs::metadata(path).map(|_| path.to_owned()) } else { path.canonicalize() }
}

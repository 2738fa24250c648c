//! Where a container keeps its data. The image's start script finds the volume, and names it and the container's own
//! folder in variables.

use std::io;
use std::path::{Path, PathBuf};

use anyhow::anyhow;
use bellwether_env::{fs, random};

use super::variables::{is_on, value};
use crate::config::{CLUSTER_ID, Config};
use crate::error::StartError;
use crate::replica::with_repair;

/// Ends an error about a directory.
pub(in crate::launch) const IN_MEMORY_HINT: &str =
    "To keep the data in memory, and lose it at a restart, set BELLWETHER_IN_MEMORY=true";

/// The id of a cluster whose only controller is in memory.
const DEFAULT_CLUSTER_ID: &str = "YmVsbHdldGhlci1pbWFnZQ";

/// Whether the user has chosen memory over any directory.
pub(in crate::launch) fn is_in_memory() -> bool {
    is_on("BELLWETHER_IN_MEMORY")
}

/// Chooses the data directory: the configured one, the volume, or a folder in the container. Only a container that is
/// not `configured` like one of Kafka's, and that no other node depends on, does without the last.
pub(in crate::launch) fn choose_directory(config: &mut Config, is_configured: bool) -> anyhow::Result<()> {
    let has_quorum = !config.voters.is_empty() || !config.bootstrap_servers.is_empty();
    if is_in_memory() {
        config.log_dir = None;
        config.given.retain(|name, _| !["log.dirs", "log.dir", "metadata.log.dir"].contains(name));
    } else if config.log_dir.is_none() {
        let is_one_of_several = has_quorum || !config.broker || config.zookeeper().is_some();
        let own = value("BELLWETHER_NODE_DIR").filter(|_| is_configured || is_one_of_several);
        config.log_dir = value("BELLWETHER_VOLUME_DIR").or(own).map(PathBuf::from);
    }
    if let Some(dir) = &config.log_dir {
        let cannot =
            |error| anyhow!("cannot write to {}: {}. {IN_MEMORY_HINT}", dir.display(), with_repair(error, dir));
        // A folder with content may belong to another program. The node looks at that before it writes there.
        let has_content = fs::read_dir(dir).is_ok_and(|mut entries| entries.next().is_some());
        if !has_content {
            check_writable(dir).map_err(cannot)?;
        }
    } else if has_quorum {
        // Use a fixed cluster id. Other brokers keep the id on disk, and would refuse a new one after this node
        // restarts.
        config.given.entry(CLUSTER_ID).or_insert_with(|| DEFAULT_CLUSTER_ID.to_owned());
    }
    Ok(())
}

/// Names the variable for memory, if a container has not started because it cannot write to its data directory.
pub fn with_memory_hint(error: anyhow::Error) -> anyhow::Error {
    let kinds = [io::ErrorKind::PermissionDenied, io::ErrorKind::ReadOnlyFilesystem];
    match error.downcast_ref() {
        Some(StartError::DataDir(_, cause)) if kinds.contains(&cause.kind()) => anyhow!("{error:#}. {IN_MEMORY_HINT}"),
        _ => error,
    }
}

/// Creates a directory if necessary, and checks that this process may create files in it.
pub(in crate::launch) fn check_writable(dir: &Path) -> io::Result<()> {
    fs::create_dir_all(dir)?;
    let probe = dir.join(format!(".probe-{}", random::uuid()));
    fs::write(&probe, [])?;
    fs::remove_file(&probe)
}

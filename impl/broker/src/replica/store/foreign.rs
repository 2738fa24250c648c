//! Refuses a folder that holds other people's files. Nothing here writes.

use std::io;
use std::path::Path;

use bellwether_env::fs;

use super::directory::{LOCK, lock_if_used};
use super::{CHECKPOINTS, CLEAN, META, METADATA_NAME, PARTITION, survey};
use crate::config::Config;
use crate::error::StartError;

/// With a node id, the name of a node's folder in the data directory of a whole cluster.
pub(crate) const NODE_FOLDER: &str = "node-";
/// What a file system, Git or the Finder leaves in a folder that is otherwise empty.
const PLACEHOLDERS: [&str; 4] = ["lost+found", ".gitkeep", ".gitignore", ".DS_Store"];

/// Checks that a node's directory is a data directory of ours, or is free to become one.
pub(super) fn check_node_folder(dir: &Path, config: &Config) -> Result<(), StartError> {
    check_not_kafkas(dir)?;
    // A node writes `meta.properties` only when it has found its cluster, and operators delete it to change clusters.
    let is_ours = |name: &str| {
        let file = name.strip_suffix(".tmp").unwrap_or(name);
        let is_empty_lock = name == LOCK && fs::metadata(dir.join(LOCK)).is_ok_and(|lock| lock.len() == 0);
        is_empty_lock
            || [META, CLEAN, "bootstrap.checkpoint", ".no-founder"].contains(&file)
            || CHECKPOINTS.contains(&file)
            || name.strip_suffix("-0") == Some(METADATA_NAME)
            || exists(&dir.join(name).join(PARTITION))
            || survey::is_deleted_log(name)
    };
    if exists(&dir.join(META)) { Ok(()) } else { check_contents(dir, config, is_ours) }
}

/// Checks that a folder holds the directories of a whole cluster, or is free to get them.
pub(crate) fn check_cluster_folder(dir: &Path, config: &Config) -> Result<(), StartError> {
    lock_if_used(dir)?;
    check_not_kafkas(dir)?;
    let is_of_node = |name: &str| name.strip_prefix(NODE_FOLDER).is_some_and(|id| id.parse::<u32>().is_ok());
    if names_in(dir)?.iter().any(|name| is_of_node(name) && exists(&dir.join(name).join(META))) {
        return Ok(());
    }
    if exists(&dir.join(META)) {
        let why = "it belongs to a single node, and not to a cluster of several. Choose a new or empty folder";
        return Err(StartError::DataDir(dir.to_owned(), io::Error::other(why)));
    }
    check_contents(dir, config, is_of_node)
}

/// Refuses a directory on which Apache Kafka has run. One that it has only formatted is fine.
pub(super) fn check_not_kafkas(dir: &Path) -> Result<(), StartError> {
    // Kafka gives its metadata log a topic id, and we do not.
    let has_kafkas_metadata = exists(&dir.join(format!("{METADATA_NAME}-0")).join(PARTITION));
    // The metadata log may be elsewhere. Java begins a properties file with a comment, and Kafka deletes its lock file
    // when it stops.
    let is_formatted_by_kafka = || fs::read(dir.join(META)).is_ok_and(|meta| meta.starts_with(b"#"));
    let is_stopped_by_kafka = exists(&dir.join(CLEAN)) && !exists(&dir.join(LOCK)) && is_formatted_by_kafka();
    if has_kafkas_metadata || is_stopped_by_kafka {
        let why = "it has the data of Apache Kafka, which this broker does not open. Nothing was changed. Choose a new or \
                   empty folder with --data-dir or log.dirs";
        return Err(StartError::DataDir(dir.to_owned(), io::Error::other(why)));
    }
    Ok(())
}

fn check_contents(dir: &Path, config: &Config, is_ours: impl Fn(&str) -> bool) -> Result<(), StartError> {
    let metadata_dir = config.metadata_dir();
    let own_paths = config.own_paths.iter().chain(&config.log_dir).chain(&metadata_dir);
    let own_paths: Vec<_> = own_paths.filter_map(|path| std::path::absolute(path).ok()).collect();
    let leads_to_own_path = |name: &str| {
        std::path::absolute(dir.join(name)).is_ok_and(|entry| own_paths.iter().any(|own| own.starts_with(&entry)))
    };
    let is_foreign =
        |name: &String| !PLACEHOLDERS.contains(&name.as_str()) && !is_ours(name) && !leads_to_own_path(name);
    let Some(foreign) = names_in(dir)?.into_iter().filter(is_foreign).min() else { return Ok(()) };
    let why = format!(
        "it is not a data directory, and has other things in it, such as {foreign:?}. Nothing was changed. Choose a new or \
         empty folder, such as {}",
        dir.join("kafka-data").display()
    );
    Err(StartError::DataDir(dir.to_owned(), io::Error::other(why)))
}

/// The names in a folder. A folder that does not exist has none.
pub(super) fn names_in(dir: &Path) -> Result<Vec<String>, StartError> {
    let name = |entry: fs::DirEntry| entry.file_name().to_string_lossy().into_owned();
    match fs::read_dir(dir).and_then(|entries| entries.map(|entry| entry.map(name)).collect()) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Vec::new()),
        names => names.map_err(|error| StartError::DataDir(dir.to_owned(), super::with_repair(error, dir))),
    }
}

fn exists(path: &Path) -> bool {
    fs::metadata(path).is_ok()
}

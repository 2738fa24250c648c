//! A container's files: a mounted server.properties, the files that settings name, and the data directory. The image's
//! start script looks for the first and the last, and passes them on in variables.

use std::path::{Path, PathBuf};

use bellwether_broker::Config;

use super::CLUSTER_ID;
use super::variables::{MOUNTED_DIR, value};

/// Where Bitnami's image has its configuration.
pub(super) const BITNAMI_CONFIG: &str = "/opt/bitnami/kafka/config";

/// The id of a cluster whose only controller is in memory.
const DEFAULT_CLUSTER_ID: &str = "YmVsbHdldGhlci1pbWFnZQ";

/// Configurations that only several brokers can satisfy if they are above 1.
const REPLICAS: [&str; 3] =
    ["default.replication.factor", "offsets.topic.replication.factor", "transaction.state.log.replication.factor"];

/// A server.properties that the user has put into the container.
pub(crate) struct Mounted {
    pub(crate) path: PathBuf,
    /// Bitnami's image reads the file instead of the variables. In Apache's, the variables override it.
    pub(super) replaces_variables: bool,
}

impl Mounted {
    pub(crate) fn find() -> Option<Mounted> {
        let base = value("BELLWETHER_BASE_CONFIG").map(|path| Mounted { path: path.into(), replaces_variables: false });
        let Some(path) = value(MOUNTED_DIR).map(|dir| Path::new(&dir).join("server.properties")) else { return base };
        // A file that may exist but cannot be seen gets its warning when it is read.
        if !path.try_exists().unwrap_or(true) {
            if !["certs", "kafka_jaas.conf"].iter().any(|other| path.with_file_name(other).exists()) {
                tracing::warn!("{MOUNTED_DIR} is ignored: there is no {}", path.display());
            }
            return base;
        }
        if let Some(base) = base {
            tracing::warn!("{} is ignored: {} replaces it", base.path.display(), path.display());
        }
        Some(Mounted { path, replaces_variables: true })
    }
}

/// Finds a file below `BELLWETHER_DATA_ROOT`, or else as it is. Apache's and Bitnami's images copy a mounted folder over
/// their configuration, so a path in the latter is first looked up in the former.
pub(super) fn locate(path: &str) -> Option<String> {
    let copied = [
        ("/opt/kafka/config", Some("/mnt/shared/config".to_owned())),
        (BITNAMI_CONFIG, value(MOUNTED_DIR)),
        (BITNAMI_CONFIG, Some("/bitnami/kafka/config".to_owned())),
    ];
    let originals = copied
        .into_iter()
        .filter_map(|(to, from)| Some(format!("{}/{}", from?, path.strip_prefix(to)?.strip_prefix('/')?)));
    let root = value("BELLWETHER_DATA_ROOT").unwrap_or_default();
    let mut places = originals
        .chain([path.to_owned()])
        .flat_map(|path| [path.starts_with('/').then(|| format!("{}{path}", root.trim_end_matches('/'))), Some(path)])
        .flatten();
    // A file that may exist but cannot be seen gets its error when it is read.
    places.find(|path| Path::new(path).try_exists().unwrap_or(true))
}

/// Unless a directory is configured, uses the volume, or the container's own files for one node of several: the others
/// outlive its restart, and count on its votes and records.
pub(crate) fn choose_directory(config: &mut Config, is_whole: bool, has_peers: bool) {
    config.log_dir = config.log_dir.take().or_else(|| value("BELLWETHER_VOLUME_DIR").map(PathBuf::from));
    let Some(dir) = value("BELLWETHER_NODE_DIR").filter(|_| config.log_dir.is_none() && !is_whole) else { return };
    let has_quorum = !config.voters.is_empty() || !config.bootstrap_servers.is_empty();
    // Nothing else tells the only voter that brokers will join it.
    let is_above_one = |name| config.given.get(name).is_some_and(|count| count.parse().is_ok_and(|n: i32| n > 1));
    let expects_brokers = has_quorum && REPLICAS.into_iter().any(is_above_one);
    if !config.broker || !config.controller || config.voters.len() > 1 || has_peers || expects_brokers {
        match std::fs::create_dir_all(&dir).and_then(|()| tempfile::tempfile_in(&dir)) {
            Ok(_) => config.log_dir = Some(dir.into()),
            Err(error) => {
                tracing::warn!("cannot write to {dir}, so this node loses its data when it restarts: {error}")
            }
        }
    }
    if config.log_dir.is_none() && has_quorum {
        // Brokers that join all the same keep the id on disk, and would refuse another one after a restart.
        config.given.entry(CLUSTER_ID).or_insert_with(|| DEFAULT_CLUSTER_ID.to_owned());
    }
}

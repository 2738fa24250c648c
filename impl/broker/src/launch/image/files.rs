//! A container's files: a mounted server.properties, and the files that settings name. The image's start script finds
//! the server.properties, and passes it on in a variable.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};
use bellwether_env::fs;

use super::variables::{self, MOUNTED_DIR, value};
use crate::config::{Config, ConfigError};

/// Where Bitnami's image has its configuration.
pub(super) const BITNAMI_CONFIG: &str = "/opt/bitnami/kafka/config";

/// A server.properties that the user has put into the container.
pub(in crate::launch) struct Mounted {
    pub(super) path: PathBuf,
    /// Bitnami's image reads the file instead of the variables. In Apache's, the variables override it.
    pub(super) replaces_variables: bool,
    /// Apache's file, if there is Bitnami's too.
    pub(super) replaced: Option<PathBuf>,
}

impl Mounted {
    pub(in crate::launch) fn find() -> anyhow::Result<Option<Mounted>> {
        let base = value("BELLWETHER_BASE_CONFIG").map(PathBuf::from);
        if let Some(dir) = value(MOUNTED_DIR) {
            let mut entries = fs::read_dir(&dir).with_context(|| format!("{MOUNTED_DIR}: cannot read {dir}"))?;
            ensure!(entries.next().is_some(), "{MOUNTED_DIR}: {dir} is empty: mount your files there, or unset it");
            let path = Path::new(&dir).join("server.properties");
            // If the file's existence cannot be checked, assume that it exists. Reading it then gives the error.
            if fs::exists(&path).unwrap_or(true) {
                return Ok(Some(Mounted { path, replaces_variables: true, replaced: base }));
            }
            if !["certs", "kafka_jaas.conf"].iter().any(|other| fs::metadata(path.with_file_name(other)).is_ok()) {
                tracing::warn!("{MOUNTED_DIR} is ignored: there is no {}", path.display());
            }
        }
        Ok(base.map(|path| Mounted { path, replaces_variables: false, replaced: None }))
    }

    /// Applies the file.
    pub(in crate::launch) fn read(&self, config: &mut Config) -> Result<(), ConfigError> {
        let (used, _) = variables::without_leftovers(variables::all().filter(|(_, value)| !value.is_empty()).collect());
        let overridden: Vec<_> = used.iter().filter_map(|(name, _)| variables::key(name)).collect();
        config.read_base_file(&self.path, &|key| !self.replaces_variables && overridden.iter().any(|it| it == key))
    }
}

/// Finds a file below `BELLWETHER_DATA_ROOT`, or else at the path itself. Apache's and Bitnami's images copy a mounted
/// folder over their configuration folder, so a path in the configuration folder is first looked up in the mounted one.
pub(in crate::launch) fn locate(path: &str) -> Option<String> {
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
    // If a file's existence cannot be checked, assume that it exists. Reading it then gives the error.
    places.find(|path| fs::exists(path).unwrap_or(true))
}

//! Finds files that are not among the documents.

use std::path::{Path, PathBuf};

use ignore::gitignore::Gitignore;

use super::{IGNORE_FILE, normalised};

/// Resolves a path that starts at the root of a repository. The root is unknown, so each folder above `start` is tried.
pub(crate) fn find(start: &Path, path: &str) -> Option<PathBuf> {
    let root = start.ancestors().position(|folder| folder.join(".git").exists());
    let folders = start.ancestors().take(root.map_or(usize::MAX, |root| root + 1));
    folders.map(|folder| normalised(&folder.join(path.trim_start_matches('/')))).find(|path| path.exists())
}

/// Whether a `.bellwetherignore` excludes a file. The nearest one that mentions the file decides.
pub(crate) fn is_ignored(file: &Path) -> bool {
    let Ok(file) = file.canonicalize() else { return false };
    let decision = |folder: &Path| {
        let (patterns, _) = Gitignore::new(folder.join(IGNORE_FILE));
        let found = patterns.matched_path_or_any_parents(file.strip_prefix(folder).ok()?, false);
        (!found.is_none()).then(|| found.is_ignore())
    };
    file.ancestors().skip(1).find_map(decision).unwrap_or(false)
}

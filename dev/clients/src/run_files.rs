//! The directory in which runs put their data, logs and traces. What a failed run leaves there is kept.

use std::fs;
use std::path::{Path, PathBuf};

use tempfile::TempDir;

pub(crate) struct RunFiles {
    dir: PathBuf,
    /// Whether the files of runs that pass are kept too.
    keeps_all: bool,
}

impl RunFiles {
    /// Uses the directory of `--keep` if there is one, and otherwise a new one in `build`.
    pub(crate) fn new(keep: Option<&Path>, build: &Path) -> std::io::Result<RunFiles> {
        let dir = match keep {
            Some(dir) => std::path::absolute(dir)?,
            None => TempDir::with_prefix_in("runs-", build)?.keep(),
        };
        Ok(RunFiles { dir, keeps_all: keep.is_some() })
    }

    pub(crate) fn dir(&self) -> &Path {
        &self.dir
    }

    /// Deletes the directory of a run that has passed. Returns whether the directory is kept.
    pub(crate) fn end_run(&self, dir: &Path, has_passed: bool) -> bool {
        let is_kept = self.keeps_all || !has_passed;
        if !is_kept && let Err(error) = fs::remove_dir_all(dir) {
            eprintln!("cannot remove {}: {error}", dir.display());
        }
        is_kept
    }
}

impl Drop for RunFiles {
    fn drop(&mut self) {
        // Only an empty directory can be removed like this.
        if !self.keeps_all && fs::remove_dir(&self.dir).is_err() && self.dir.exists() {
            eprintln!("the logs of the runs that have failed are in {}", self.dir.display());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The names of the runs whose directories remain, or `None` if the whole directory is gone.
    fn left_by(keep: Option<&Path>, runs: &[(&str, bool)]) -> Option<Vec<String>> {
        let build = tempfile::tempdir().unwrap();
        let files = RunFiles::new(keep, build.path()).unwrap();
        let dir = files.dir().to_owned();
        for (name, has_passed) in runs {
            fs::create_dir_all(dir.join(name).join("logs")).unwrap();
            files.end_run(&dir.join(name), *has_passed);
        }
        drop(files);
        Some(fs::read_dir(dir).ok()?.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect())
    }

    #[test]
    fn only_failed_runs_keep_their_files() {
        assert_eq!(left_by(None, &[("good", true), ("bad", false)]).unwrap(), ["bad"]);
        assert_eq!(left_by(None, &[("good", true)]), None);
    }

    #[test]
    fn the_directory_of_keep_has_the_files_of_every_run() {
        let keep = tempfile::tempdir().unwrap();
        assert_eq!(left_by(Some(keep.path()), &[("good", true)]).unwrap(), ["good"]);
    }
}

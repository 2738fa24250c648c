//! The files that git tracks or would track.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::dist::at;
use crate::packages::Run as _;

/// Paths start at the root, and the root's own path is empty.
pub(super) struct Tree {
    pub(super) root: PathBuf,
    files: BTreeSet<String>,
}

impl Tree {
    /// An export has no `.git`. It gets an empty repository in `scratch`, so that its `.gitignore` files count all the same.
    pub(super) fn read(root: &Path, scratch: &Path) -> Result<Tree, String> {
        let mut git = Command::new("git");
        if !root.join(".git").exists() {
            let empty = scratch.join("empty.git");
            Command::new("git").args(["init", "--quiet", "--bare"]).arg(&empty).run()?;
            git.arg("--git-dir").arg(empty).arg("--work-tree").arg(root);
        }
        let listed =
            git.args(["ls-files", "-z", "--cached", "--others", "--exclude-standard"]).current_dir(root).printed()?;
        // Git also lists links, and deleted files until they are staged.
        let is_file = |path: &&str| fs::symlink_metadata(root.join(path)).is_ok_and(|found| found.is_file());
        Ok(Tree { root: root.to_owned(), files: listed.split('\0').filter(is_file).map(str::to_owned).collect() })
    }

    pub(super) fn files(&self) -> impl Iterator<Item = &str> {
        self.files.iter().map(String::as_str)
    }

    pub(super) fn has(&self, file: &str) -> bool {
        self.files.contains(file)
    }

    /// Enough of a file to tell a script, and text from binary data.
    pub(super) fn head(&self, file: &str) -> Result<Vec<u8>, String> {
        let (path, mut head) = (self.root.join(file), Vec::new());
        File::open(&path).and_then(|opened| opened.take(1024).read_to_end(&mut head)).map_err(at(&path))?;
        Ok(head)
    }

    pub(super) fn text(&self, file: &str) -> Result<String, String> {
        let path = self.root.join(file);
        Ok(String::from_utf8_lossy(&fs::read(&path).map_err(at(&path))?).into_owned())
    }

    /// The closest folder above `file` that has a file of this name.
    pub(super) fn nearest<'a>(&self, file: &'a str, name: &str) -> Option<&'a str> {
        let folders = Path::new(file).ancestors().skip(1);
        folders.filter(|folder| self.has(&folder.join(name).to_string_lossy())).find_map(Path::to_str)
    }

    /// Copies the chosen files of a folder to `to`, and removes whatever an earlier run has left there.
    pub(super) fn stage(&self, folder: &str, chosen: impl Fn(&str) -> bool, to: &Path) -> Result<(), String> {
        empty(to)?;
        for file in self.files().filter(|file| chosen(file)) {
            if let Ok(rest) = Path::new(file).strip_prefix(folder) {
                crate::packages::copy(&self.root.join(file), &to.join(rest))?;
            }
        }
        Ok(())
    }
}

pub(super) fn folder_of(file: &str) -> &str {
    file.rsplit_once('/').map_or("", |(folder, _)| folder)
}

/// The path as an argument for a program that runs in `folder`. It cannot be mistaken for an option.
pub(super) fn argument(path: &str, folder: &str) -> PathBuf {
    Path::new(".").join(Path::new(path).strip_prefix(folder).unwrap_or(Path::new(path)))
}

pub(super) fn group<'a, K: Ord>(files: &[&'a str], key: impl Fn(&'a str) -> K) -> BTreeMap<K, Vec<&'a str>> {
    let mut groups: BTreeMap<K, Vec<&str>> = BTreeMap::new();
    for file in files {
        groups.entry(key(file)).or_default().push(file);
    }
    groups
}

/// Creates the folder, or empties it.
pub(super) fn empty(folder: &Path) -> Result<(), String> {
    if folder.exists() {
        fs::remove_dir_all(folder).map_err(at(folder))?;
    }
    fs::create_dir_all(folder).map_err(at(folder))
}

/// A tree without `.git` in a temporary folder, which is removed with it.
#[cfg(test)]
pub(super) struct Sample(pub(super) Tree);

#[cfg(test)]
impl Sample {
    pub(super) fn new(name: &str, files: &[(&str, &str)]) -> Sample {
        let root = std::env::temp_dir().join(format!("bellwether-lint-{name}-{}", std::process::id()));
        empty(&root).unwrap();
        let root = root.canonicalize().unwrap();
        for (file, text) in [(".gitignore", "/target\n")].iter().chain(files) {
            fs::create_dir_all(root.join(folder_of(file))).unwrap();
            fs::write(root.join(file), text).unwrap();
        }
        Sample(Tree::read(&root, &root.join("target")).unwrap())
    }
}

#[cfg(test)]
impl Drop for Sample {
    fn drop(&mut self) {
        fs::remove_dir_all(&self.0.root).unwrap();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_export_has_the_files_that_git_would_track() {
        let files = [("a/.gitignore", "made.py"), ("a/made.py", ""), ("a/b c/ü.py", ""), ("target/x.py", "")];
        let Sample(tree) = &Sample::new("export", &files);
        assert_eq!(tree.files().collect::<Vec<_>>(), [".gitignore", "a/.gitignore", "a/b c/ü.py"]);
        assert_eq!(tree.nearest("a/b c/ü.py", ".gitignore"), Some("a"));
        assert_eq!(tree.nearest("z/new.py", ".gitignore"), Some(""));
        assert_eq!(tree.nearest("a/b c/ü.py", "go.mod"), None);
    }

    #[test]
    fn a_repository_has_its_untracked_files_but_not_its_deleted_ones() {
        let Sample(tree) = &Sample::new("repository", &[("kept.py", ""), ("deleted.py", ""), ("new.py", "")]);
        for arguments in [&["init", "--quiet"][..], &["add", "kept.py", "deleted.py"]] {
            Command::new("git").args(arguments).current_dir(&tree.root).run().unwrap();
        }
        fs::remove_file(tree.root.join("deleted.py")).unwrap();
        let tree = Tree::read(&tree.root, &tree.root.join("target")).unwrap();
        assert_eq!(tree.files().collect::<Vec<_>>(), [".gitignore", "kept.py", "new.py"]);
    }
}

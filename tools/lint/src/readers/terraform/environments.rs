//! Finds the files of variables with which a root module can be applied.

use std::path::{Path, PathBuf};

use super::module::{Module, is_in_module};
use crate::found::Found;
use crate::place::Place;
use crate::repository::paths::is_ignored;
use crate::repository::{Repository, files_in};
use crate::source::without_sample_ending;

/// How far below a module its files of variables may lie, as in `environments/prod/eu/kafka.tfvars`.
pub(super) const MAX_FOLDERS: usize = 3;
const MAX_ENVIRONMENTS: usize = 200;

/// The files of variables of a root module.
#[derive(Default)]
pub(super) struct Environments {
    /// The files that Terraform always loads, in order of precedence.
    automatic: Vec<Module>,
    /// The files for `-var-file`, with their paths from the module.
    chosen: Vec<(String, Module)>,
    /// Whether the module lacks a variable unless one of the latter files is chosen.
    must_choose: bool,
}

impl Environments {
    pub(super) fn of(repository: &Repository, root: &Module, found: &mut Found) -> Environments {
        let (mut all, mut paths) = (Environments::default(), Vec::new());
        list(&root.folder, 0, &mut paths);
        let name = |path: &Path| path.strip_prefix(&root.folder).unwrap_or(path).to_string_lossy().replace('\\', "/");
        let is_first = |name: &str| name.trim_end_matches(".json") == "terraform.tfvars";
        let is_automatic = |name: &str| {
            is_first(name) || !name.contains('/') && name.trim_end_matches(".json").ends_with(".auto.tfvars")
        };
        let is_named = |path: &Path| repository.named.iter().any(|place| Path::new(&*place.file) == path);
        let is_skipped = |path: &Path| is_ignored(path) || repository.is_left_out(path);
        paths.retain(|path| is_automatic(&name(path)) || !is_skipped(path) || is_named(path));
        paths.sort_by_key(|path| !is_first(&name(path)));
        if let Some(path) = paths.get(MAX_ENVIRONMENTS) {
            let why = format!("A module may have at most {MAX_ENVIRONMENTS} files of variables.");
            found.unread(&Place::of_file(&path.to_string_lossy()), why);
        }
        for path in paths.iter().take(MAX_ENVIRONMENTS) {
            let (name, file) = (name(path), Module::load(repository, path));
            // A sample often has blanks to fill in.
            if !is_sample(&name) {
                found.unread.extend(file.broken.iter().map(|(unread, _)| unread.clone()));
            }
            if is_automatic(&name) {
                all.automatic.push(file);
            } else if file.addresses().any(|address| root.get(address).is_some()) {
                all.chosen.push((name, file));
            }
        }
        let is_missing = |address: &str| {
            let declaration = root.get(address).and_then(|definition| definition.structure.as_block());
            declaration.is_some_and(|block| !block.body.has_attribute("default"))
                && all.automatic.iter().all(|file| file.get(address).is_none())
        };
        all.must_choose = all.chosen.iter().any(|(name, file)| !is_sample(name) && file.addresses().any(is_missing));
        all
    }

    /// The chosen file's name, and all files in order of precedence.
    pub(super) fn iter(&self) -> impl Iterator<Item = (Option<&str>, Vec<&Module>)> {
        let plain = (!self.must_choose).then(|| (None, self.automatic.iter().collect()));
        let chosen =
            self.chosen.iter().map(|(name, file)| (Some(&**name), self.automatic.iter().chain([file]).collect()));
        plain.into_iter().chain(chosen)
    }
}

fn is_sample(name: &str) -> bool {
    without_sample_ending(name) != name
}

/// Collects the files of variables in a folder, and in the folders below it that are not modules themselves.
fn list(folder: &Path, depth: usize, paths: &mut Vec<PathBuf>) {
    let files = files_in(folder);
    if depth > 0 && files.iter().any(|file| is_in_module(file)) {
        return;
    }
    for file in files {
        let name = file.file_name().unwrap_or_default().to_string_lossy();
        if without_sample_ending(&name).trim_end_matches(".json").ends_with(".tfvars") && file.is_file() {
            paths.push(file);
        } else if depth < MAX_FOLDERS
            && !name.starts_with('.')
            && name != "node_modules"
            && file.symlink_metadata().is_ok_and(|metadata| metadata.is_dir())
        {
            list(&file, depth + 1, paths);
        }
    }
}

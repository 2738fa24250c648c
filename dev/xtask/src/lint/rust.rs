//! Which Rust files the workspace's clippy sees, and clippy for the one crate that must stay outside the workspace.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use super::Findings;
use super::tools::{Tools, judge};
use super::tree::{Tree, folder_of};
use crate::dist::at;
use crate::packages::{Run as _, copy};

/// A user's project, which gets our crate as a dependency only when it is tested.
pub(super) const USER: &str = "packages/rust/tests/user";

pub(super) fn clippy(tools: &Tools, _: &[&str]) -> Findings {
    let project = tools.folder.join("rust-user");
    tools.tree.stage(USER, |_| true, &project)?;
    // With the workspace's lock file, the dependencies are those that are already downloaded.
    copy(&tools.tree.root.join("Cargo.lock"), &project.join("Cargo.lock"))?;
    let cargo = |arguments| {
        let mut cargo = tools.command(&project, "cargo", arguments);
        cargo.env("CARGO_TARGET_DIR", tools.folder.join("cargo")).env_remove("CARGO_PROFILE_DEV_OPT_LEVEL");
        cargo
    };
    cargo("clippy --version").run()?;
    cargo("fmt --version").run()?;
    cargo("add --path").arg(tools.tree.root.join("packages/rust")).run()?;
    let linters = ["fmt --check", "clippy --quiet --all-targets -- -D warnings"];
    linters.into_iter().filter_map(|linter| judge(&mut cargo(linter)).transpose()).collect()
}

/// The files that the targets of the workspace's members reach through their modules.
pub(super) struct Workspace(BTreeSet<PathBuf>);

impl Workspace {
    pub(super) fn read(tree: &Tree) -> Result<Workspace, String> {
        let mut cargo = Command::new("cargo");
        let printed =
            cargo.args(["metadata", "--no-deps", "--format-version", "1"]).current_dir(&tree.root).printed()?;
        let metadata: Value = serde_json::from_str(&printed).map_err(|e| format!("cargo metadata: {e}"))?;
        let root = tree.root.canonicalize().map_err(at(&tree.root))?;
        let items = |array: &Value| array.as_array().cloned().unwrap_or_default();
        let targets = items(&metadata["packages"]).into_iter().flat_map(|package| items(&package["targets"]));
        let mut queue: Vec<PathBuf> =
            targets.filter_map(|target| target["src_path"].as_str().map(PathBuf::from)).collect();
        let mut reached = BTreeSet::new();
        while let Some(path) = queue.pop() {
            let Ok(path) = path.canonicalize() else { continue };
            let Ok(file) = path.strip_prefix(&root) else { continue };
            if reached.insert(file.to_owned()) {
                let file = file.to_string_lossy();
                queue.extend(candidates(&file, &tree.text(&file)?).iter().map(|candidate| root.join(candidate)));
            }
        }
        Ok(Workspace(reached))
    }

    pub(super) fn covers(&self, file: &str) -> bool {
        self.0.contains(Path::new(file))
    }
}

/// Where the files that this one declares or includes may be. rustfmt has given each declaration a line of its own.
fn candidates(file: &str, text: &str) -> Vec<PathBuf> {
    let folder = Path::new(folder_of(file));
    // Modules are beside a crate's root, a `mod.rs` or a file named by `#[path]`, and below any other file.
    let bases = [folder.to_owned(), Path::new(file).with_extension("")];
    let mut found = Vec::new();
    // The enclosing `mod name { … }` blocks, with their indentation.
    let mut blocks: Vec<(usize, &str)> = Vec::new();
    for line in text.lines().filter(|line| !line.trim().is_empty() && !line.trim().starts_with("//")) {
        let depth = line.len() - line.trim_start().len();
        blocks.retain(|(outer, _)| *outer < depth);
        if line.contains("path = ") || line.contains("include!(") {
            found.extend(line.split('"').filter(|quoted| quoted.ends_with(".rs")).map(|name| folder.join(name)));
        }
        let mut words = line.split_whitespace().skip_while(|word| word.starts_with("pub") || word.starts_with("#["));
        let (Some("mod"), Some(name)) = (words.next(), words.next()) else { continue };
        let name = name.trim_start_matches("r#");
        match name.strip_suffix(';') {
            Some(name) => {
                let module: PathBuf = blocks.iter().map(|(_, outer)| *outer).chain([name]).collect();
                let places = bases.iter().map(|base| base.join(&module));
                found.extend(places.flat_map(|place| [place.with_extension("rs"), place.join("mod.rs")]));
            }
            None => blocks.push((depth, name)),
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lint::tree::Sample;

    #[test]
    fn the_workspace_covers_only_what_its_targets_reach() {
        let manifest = "[package]\nname = \"a\"\nedition = \"2024\"\n[workspace]\nexclude = [\"outside\"]\n";
        let library =
            "pub(crate) mod a;\n// mod unused;\nmod b {\n    mod c;\n}\n#[path = \"../far.rs\"]\nmod d;\nmod e;\n";
        let covered = ["src/a/deep.rs", "src/b/c.rs", "src/e/mod.rs", "far.rs", "build.rs", "tests/t.rs"];
        let stray = ["src/unused.rs", "scripts/tool.rs", "tests/clients/rust/client.rs", "outside/src/lib.rs"];
        let mut files = vec![("Cargo.toml", manifest), ("src/lib.rs", library), ("src/a.rs", "mod deep;")];
        files.extend(covered.iter().chain(&stray).map(|file| (*file, "")));
        let workspace = Workspace::read(&Sample::new("workspace", &files).0).unwrap();
        assert_eq!(covered.map(|file| workspace.covers(file)), [true; 6]);
        assert_eq!(stray.map(|file| workspace.covers(file)), [false; 4]);
    }
}

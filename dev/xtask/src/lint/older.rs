//! The files that no linter had covered when linting became the rule. They stay as they are, and their list only shrinks.

use std::process::Command;

use super::tree::Tree;
use crate::packages::Run as _;

const LIST: &str = "dev/xtask/src/lint/older.txt";
/// The length of the list. Never raise it.
const COUNT: usize = 58;
/// A commit from before the rule.
const BEFORE: &str = "e2e1865";

pub(super) fn listed() -> Vec<&'static str> {
    include_str!("older.txt").lines().filter(|line| !line.is_empty() && !line.starts_with('#')).collect()
}

pub(super) fn problems(tree: &Tree, listed: &[&str]) -> Vec<String> {
    // An export or a shallow clone lacks the commit, so only the count protects the list there.
    let mut git = Command::new("git");
    let before =
        git.args(["ls-tree", "-r", "-z", "--name-only", "--full-tree", BEFORE]).current_dir(&tree.root).printed();
    compare(listed, COUNT, |file| tree.has(file), before.ok().as_deref())
}

pub(super) fn needless(file: &str) -> String {
    format!("{file} needs no exception: remove it from {LIST}")
}

fn compare(listed: &[&str], count: usize, exists: impl Fn(&str) -> bool, before: Option<&str>) -> Vec<String> {
    let mut problems = Vec::new();
    for file in listed {
        if !exists(file) {
            problems.push(format!("{file} is gone: remove it from {LIST}, or correct its path if it has moved"));
        } else if before.is_some_and(|files| !files.split('\0').any(|old| name(old) == name(file))) {
            problems.push(format!("{file} is not an older file: remove it from {LIST}, and make it pass its linter"));
        }
    }
    if listed.len() > count {
        problems.push(format!("{LIST} has grown: remove the new entries, and make those files pass their linters"));
    } else if listed.len() < count {
        problems.push(format!("{LIST} has shrunk: set COUNT in older.rs to {}", listed.len()));
    }
    problems
}

/// An older file may move with its folder, so the history is searched for its name.
fn name(file: &str) -> &str {
    file.rsplit('/').next().unwrap_or(file)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_has_only_older_files_that_exist_and_cannot_grow() {
        let problems = |listed, before| compare(listed, 2, |file| file != "gone", before).join("\n");
        let history = Some("a\0b\0c\0gone\0");
        assert_eq!(problems(&["a", "b"], history), "");
        assert_eq!(problems(&["a", "b"], None), "");
        assert_eq!(problems(&["a", "moved/b"], history), "");
        assert!(problems(&["a", "gone"], None).starts_with("gone is gone"));
        assert!(problems(&["a", "new"], history).starts_with("new is not an older file"));
        assert!(problems(&["a", "b", "c"], None).contains("has grown"));
        assert!(problems(&["a"], history).ends_with("to 1"));
    }
}

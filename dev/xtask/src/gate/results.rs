//! The page with the last result of each step of `deep`. It is also the only place where the results are stored.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::Command;

use super::steps::Step;
use crate::dist::{at, output};

pub(super) const PAGE: &str = "dev/deep.md";
/// Selects the source tree without the page, for git.
pub(super) const WITHOUT_PAGE: [&str; 3] = ["--", ".", ":!dev/deep.md"];

const INTRODUCTION: &str = "\
# Results of the slow checks

`cargo xtask deep` runs [the checks that are too slow for the gate](../CONTRIBUTING.md#slow-checks), and writes each
step's last result here. A result speaks only of its commit, unless its row says that the step's inputs are the same at a
later one. `+ changes` means that the tree differed from the commit.

| step | result | commit | ended, UTC | seconds | seed |
|---|---|---|---|--:|--:|
";
const PASSED: &str = "passed";
const FAILED: &str = "FAILED";
/// Follows a result, and is followed by a revision.
const UNCHANGED: &str = "; inputs unchanged at ";
const CHANGES: &str = " + changes";

/// The last run of a step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct LastRun {
    pub(super) passed: bool,
    /// See [`revision`].
    pub(super) revision: String,
    /// Such as `2026-12-31 12:00:00`, so later times sort later.
    pub(super) ended: String,
    pub(super) seconds: u64,
    /// `None` for a step that takes no seed.
    pub(super) seed: Option<u32>,
    /// A later revision at which the step's inputs were found to be the same.
    pub(super) unchanged_at: Option<String>,
}

/// The last run of each step that has had one.
#[derive(PartialEq, Eq, Debug, Default)]
pub(super) struct Results(pub(super) BTreeMap<String, LastRun>);

impl Results {
    /// Reads a page. An unreadable row is an error, so that writing the page again loses nothing.
    pub(super) fn read(path: &Path) -> Result<Results, String> {
        Results::parse(&fs::read_to_string(path).map_err(at(path))?, path)
    }

    /// The page as it was last committed, which no run changes.
    pub(super) fn committed(root: &Path) -> Result<Results, String> {
        Results::parse(&git(root, &["show", &format!("HEAD:./{PAGE}")])?, Path::new(PAGE))
    }

    fn parse(text: &str, path: &Path) -> Result<Results, String> {
        let mut results = Results::default();
        for (nth, line) in text.lines().enumerate().filter(|(_, line)| line.starts_with("| `")) {
            let wrong = || format!("{}:{}: this is not a row of results", path.display(), nth + 1);
            match Vec::from_iter(line.split('|').map(str::trim))[..] {
                ["", _, "not run", "", "", "", "", ""] => {}
                ["", name, result, revision, ended, seconds, seed, ""] => {
                    let (passed, unchanged_at) = match result.split_once(UNCHANGED) {
                        Some((PASSED, later)) => (true, Some(later.to_owned())),
                        None if [PASSED, FAILED].contains(&result) => (result == PASSED, None),
                        _ => return Err(wrong()),
                    };
                    let (revision, ended, seconds) =
                        (revision.into(), ended.into(), seconds.parse().map_err(|_| wrong())?);
                    let seed = (!seed.is_empty()).then(|| seed.parse()).transpose().map_err(|_| wrong())?;
                    let run = LastRun { passed, revision, ended, seconds, seed, unchanged_at };
                    results.0.insert(name.trim_matches('`').to_owned(), run);
                }
                _ => return Err(wrong()),
            }
        }
        Ok(results)
    }

    /// Takes over the runs that ended later than those known here.
    pub(super) fn merge(&mut self, other: Results) {
        for (name, run) in other.0 {
            if self.0.get(&name).is_none_or(|known| known.ended < run.ended) {
                self.0.insert(name, run);
            }
        }
    }

    /// The text of the page, with a row for each of these steps.
    pub(super) fn page(&self, steps: &[Step]) -> String {
        let row = |step: &Step| match self.0.get(step.name) {
            None => format!("| `{}` | not run | | | | |\n", step.name),
            Some(LastRun { passed, revision, ended, seconds, seed, unchanged_at }) => {
                let result = if *passed { PASSED } else { FAILED };
                let remark = unchanged_at.as_ref().map_or(String::new(), |later| format!("{UNCHANGED}{later}"));
                let seed = seed.map_or(String::new(), |seed| format!("{seed} "));
                format!("| `{}` | {result}{remark} | {revision} | {ended} | {seconds} | {seed}|\n", step.name)
            }
        };
        let hours = |steps: &[&Step]| steps.iter().filter_map(|step| self.seconds(step)).sum::<u64>() as f64 / 3600.0;
        let (of_the_product, settled): (Vec<_>, Vec<_>) = steps.iter().partition(|step| step.inputs.is_empty());
        format!(
            "{INTRODUCTION}{}\nThe {} steps that any change can affect took {:.1} hours, and the other {} took {:.1}.\n",
            String::from_iter(steps.iter().map(row)),
            of_the_product.len(),
            hours(&of_the_product),
            settled.len(),
            hours(&settled),
        )
    }

    /// How long the last run of a step took.
    pub(super) fn seconds(&self, step: &Step) -> Option<u64> {
        self.0.get(step.name).map(|run| run.seconds)
    }

    /// Whether the last run of a step has passed, and nothing on which it depends has changed since.
    pub(super) fn has_passed_here(&self, root: &Path, step: &Step) -> bool {
        let Some(run) = self.0.get(step.name).filter(|run| run.passed) else { return false };
        // A revision with changes is no commit, so git refuses it, like one that this clone lacks.
        let Ok(changed) = changed_since(root, &run.revision) else { return false };
        if step.inputs.is_empty() { changed.is_empty() } else { !changed.iter().any(|file| step.has_input(file)) }
    }

    /// Whether a step is settled, and so need not run again.
    pub(super) fn still_stands(&self, root: &Path, step: &Step) -> bool {
        !step.inputs.is_empty() && self.has_passed_here(root, step)
    }

    /// Notes in the row of each settled step whether its inputs are the same in this tree.
    pub(super) fn mark_unchanged(&mut self, root: &Path, steps: &[Step]) {
        let present = revision(root);
        for step in steps {
            let still_stands = self.still_stands(root, step);
            if let Some(run) = self.0.get_mut(step.name) {
                run.unchanged_at = (still_stands && run.revision != present).then(|| present.clone());
            }
        }
    }
}

/// The commit that is checked out, with a remark if the tree differs from it.
pub(super) fn revision(root: &Path) -> String {
    match git(root, &["rev-parse", "--short=8", "HEAD"]) {
        Ok(commit) if changed_since(root, &commit).is_ok_and(|files| files.is_empty()) => commit,
        Ok(commit) => commit + CHANGES,
        Err(_) => "no commit".to_owned(),
    }
}

/// The present time, in the form of [`LastRun::ended`].
pub(super) fn now() -> Result<String, String> {
    printed(Command::new("date").args(["-u", "+%Y-%m-%d %H:%M:%S"]))
}

/// The files that differ from a commit, apart from the page. A renamed file has both its names here.
fn changed_since(root: &Path, commit: &str) -> Result<Vec<String>, String> {
    let list = |arguments: &[&str]| git(root, &[arguments, &WITHOUT_PAGE].concat());
    let changed = list(&["diff", "--name-only", "--no-renames", "-z", "--end-of-options", commit])?;
    let new = list(&["ls-files", "--others", "--exclude-standard", "-z"])?;
    Ok(changed.split_terminator('\0').chain(new.split_terminator('\0')).map(str::to_owned).collect())
}

fn git(root: &Path, arguments: &[&str]) -> Result<String, String> {
    printed(Command::new("git").args(arguments).current_dir(root))
}

fn printed(command: &mut Command) -> Result<String, String> {
    Ok(String::from_utf8_lossy(&output(command)?).trim().to_owned())
}

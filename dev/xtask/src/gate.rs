//! `cargo xtask ci` and `cargo xtask deep`: run a list of checks, and see that none of them changes the source tree.

mod deep;
mod results;
mod run;
mod steps;

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Instant;

use crate::dist::{at, output};
pub(crate) use deep::deep;
use run::{Ending, Outcome};
use steps::Step;

/// Runs the gate, or only the wanted steps of it.
pub(crate) fn ci(root: &Path, wanted: &[&str]) -> Result<bool, String> {
    let readme = root.join("README.md");
    let mut steps = steps::gate(&fs::read_to_string(&readme).map_err(at(&readme))?)?;
    if wanted.is_empty() {
        return watched(root, || run::side_by_side(root, &steps));
    }
    steps.extend(steps::on_request());
    let chosen = choose(steps, wanted)?;
    watched(root, || run::in_turn(root, &chosen))
}

/// The names of all steps, for the usage.
pub(crate) fn step_names(root: &Path) -> String {
    let readme = fs::read_to_string(root.join("README.md")).unwrap_or_default();
    format!(
        "Steps of deep: {}\nSteps of ci: {}; only if named: {}",
        names(&steps::deep()),
        steps::gate(&readme).map_or_else(|why| why, |steps| names(&steps)),
        names(&steps::on_request()),
    )
}

fn names(steps: &[Step]) -> String {
    steps.iter().map(|step| step.name).collect::<Vec<_>>().join(", ")
}

fn choose(mut steps: Vec<Step>, wanted: &[&str]) -> Result<Vec<Step>, String> {
    if let Some(unknown) = wanted.iter().find(|name| !steps.iter().any(|step| step.name == **name)) {
        return Err(format!("unknown step '{unknown}'; the steps are {}", names(&steps)));
    }
    steps.retain(|step| wanted.contains(&step.name));
    Ok(steps)
}

/// Runs the steps and prints the summary. False unless all pass and the source tree is as it was.
fn watched(root: &Path, run: impl FnOnce() -> Result<Vec<Outcome>, String>) -> Result<bool, String> {
    let before = tree_state(root);
    if let Err(why) = &before {
        println!("cannot check whether the steps change the source tree: {why}");
    }
    let start = Instant::now();
    let outcomes = run()?;
    let clean = before.is_err() || tree_state(root) == before;

    println!("\n── summary");
    for Outcome { name, ending, time } in &outcomes {
        println!("{name:<20} {:<7} {:>7.1} s", ending.word(), time.as_secs_f64());
    }
    println!("{:<20} {:<7} {:>7.1} s", "total", "", start.elapsed().as_secs_f64());
    if !clean {
        println!("FAILED: a step changed the source tree (see git status)");
    }
    Ok(clean && outcomes.iter().all(|outcome| outcome.ending == Ending::Passed))
}

/// The state of the source tree according to git, including the contents of changed files. Ignored files, such as
/// `target/`, do not count, and neither does the page that `deep` writes.
fn tree_state(root: &Path) -> Result<Vec<u8>, String> {
    let git = |arguments: [&str; 2]| {
        output(Command::new("git").args(arguments).args(results::WITHOUT_PAGE).current_dir(root))
    };
    Ok([git(["status", "--porcelain"])?, git(["diff", "HEAD"])?].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn named_steps_run_in_the_order_of_the_list_and_unknown_ones_are_refused() {
        assert_eq!(names(&choose(steps::deep(), &["page", "scope"]).unwrap()), "scope, page");
        assert!(choose(steps::deep(), &["scope", "fmt"]).is_err_and(|why| why.starts_with("unknown step 'fmt'")));
    }
}

//! Runs steps: one after another with their output on the terminal, or side by side.

use std::fs::{self, File};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::{OnceLock, mpsc};
use std::thread;
use std::time::{Duration, Instant};

use super::steps::{BUILD_STEP, Step};
use crate::build;
use crate::dist::at;

/// How many lines of a failed step's output are printed again, after all other steps.
const REPEATED_LINES: usize = 80;

/// How a step ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Ending {
    Passed,
    Failed,
    /// Not run, because the build failed.
    Skipped,
}

impl Ending {
    fn of(passed: bool) -> Ending {
        if passed { Ending::Passed } else { Ending::Failed }
    }

    pub(super) fn word(self) -> &'static str {
        match self {
            Ending::Passed => "ok",
            Ending::Failed => "FAILED",
            Ending::Skipped => "skipped",
        }
    }
}

/// A row of the summary.
#[derive(Clone, Copy)]
pub(super) struct Outcome {
    pub(super) name: &'static str,
    pub(super) ending: Ending,
    pub(super) time: Duration,
}

/// Runs the steps one after another, in the order of the list.
pub(super) fn in_turn(root: &Path, steps: &[Step]) -> Result<Vec<Outcome>, String> {
    steps.iter().map(|step| alone(root, step)).collect()
}

/// Runs one step, with its output on the terminal.
pub(super) fn alone(root: &Path, step: &Step) -> Result<Outcome, String> {
    println!("\n── {}: {}", step.name, step.command);
    let start = Instant::now();
    let ending = match !step.needs_build || build::programs()? {
        true => Ending::of(crate::passes(command(root, step)?)?),
        false => Ending::Skipped,
    };
    Ok(Outcome { name: step.name, ending, time: start.elapsed() })
}

/// Runs each step as soon as the steps that it waits for have ended, and prints its output when it ends. Until then,
/// the output is in `target/steps/`. Failures are repeated at the end, because a CI service may show only that.
pub(super) fn side_by_side(root: &Path, steps: &[Step]) -> Result<Vec<Outcome>, String> {
    let folder = root.join("target/steps");
    fs::create_dir_all(&folder).map_err(at(&folder))?;

    let ended: Vec<OnceLock<Outcome>> = steps.iter().map(|_| OnceLock::new()).collect();
    let mut waits = Vec::new();
    for (nth, step) in steps.iter().enumerate() {
        // Waiting only for earlier steps rules out a cycle.
        let earlier = |name| match steps[..nth].iter().position(|other| other.name == name) {
            Some(position) => Ok(&ended[position]),
            None => Err(format!("{} waits for {name}, which is not an earlier step", step.name)),
        };
        waits.push((step.after.map(earlier).transpose()?, step.needs_build.then(|| earlier(BUILD_STEP)).transpose()?));
    }
    let (failed, failures) = mpsc::channel();
    thread::scope(|scope| {
        for ((step, (after, build)), end) in steps.iter().zip(waits).zip(&ended) {
            let log = folder.join(format!("{}.log", step.name));
            let failed = &failed;
            scope.spawn(move || {
                after.map(OnceLock::wait);
                if build.is_some_and(|build| build.wait().ending != Ending::Passed) {
                    end.get_or_init(|| Outcome { name: step.name, ending: Ending::Skipped, time: Duration::ZERO });
                    return;
                }
                let start = Instant::now();
                let (passed, printed) = logged(root, step, &log).unwrap_or_else(|why| (false, why));
                let ending =
                    end.get_or_init(|| Outcome { name: step.name, ending: Ending::of(passed), time: start.elapsed() });
                print!("\n── {} {}: {}\n{printed}", step.name, ending.ending.word(), step.command);
                if !passed {
                    failed.send((step.name, printed)).ok();
                }
            });
        }
    });
    for (name, printed) in failures.try_iter() {
        let lines = Vec::from_iter(printed.lines());
        let last = &lines[lines.len().saturating_sub(REPEATED_LINES)..];
        println!("\n── {name} FAILED, and its output ended with:\n{}", last.join("\n"));
    }
    Ok(ended.iter().map(|end| *end.wait()).collect())
}

/// Runs a step with its output in a file. Returns whether it passed, and that output.
fn logged(root: &Path, step: &Step, log: &Path) -> Result<(bool, String), String> {
    let mut command = command(root, step)?;
    let file = File::create(log).map_err(at(log))?;
    command.stdin(Stdio::null()).stderr(file.try_clone().map_err(at(log))?).stdout(file);
    let passed = crate::passes(command)?;
    Ok((passed, String::from_utf8_lossy(&fs::read(log).map_err(at(log))?).into_owned()))
}

fn command(root: &Path, step: &Step) -> Result<Command, String> {
    let mut command = Command::new("nice");
    command.args(["-n", if step.background { "19" } else { "0" }]);
    // Run this program directly: `cargo xtask` would wait for the lock that a running build holds.
    let arguments = step.command.strip_prefix("cargo xtask ");
    if arguments.is_some() {
        command.arg(crate::this_program()?);
    }
    command.args(arguments.unwrap_or(&step.command).split_whitespace());
    command.envs(step.env.iter().copied()).current_dir(root);
    Ok(command)
}

#[cfg(test)]
mod tests {
    use super::Ending::{Failed, Passed, Skipped};
    use super::*;

    fn endings(outcomes: Result<Vec<Outcome>, String>) -> Vec<Ending> {
        outcomes.unwrap().iter().map(|outcome| outcome.ending).collect()
    }

    #[test]
    fn each_step_gets_its_own_result_wherever_it_runs() {
        let root = tempfile::tempdir().unwrap();
        let steps = [
            Step::new("a", "true"),
            Step::new("b", "false").background(),
            Step::new("c", "printenv SET_BY_STEP").with(&[("SET_BY_STEP", "1")]).background().after("b"),
            Step::new("d", "false"),
        ];
        for run in [in_turn, side_by_side] {
            assert_eq!(endings(run(root.path(), &steps)), [Passed, Failed, Passed, Failed]);
        }
    }

    #[test]
    fn a_step_starts_when_the_one_that_it_waits_for_has_ended() {
        let root = tempfile::tempdir().unwrap();
        let steps = [
            Step::new("slow", "sleep 0.2"),
            Step::new(BUILD_STEP, "touch built").after("slow"),
            Step::new("use", "mv built used").needs_build(),
            Step::new("remove", "rm used").after("use"),
        ];
        assert_eq!(endings(side_by_side(root.path(), &steps)), [Passed; 4]);
    }

    #[test]
    fn a_failed_build_skips_only_the_steps_that_need_it() {
        let root = tempfile::tempdir().unwrap();
        let steps = [
            Step::new(BUILD_STEP, "no-such-program-here"),
            Step::new("a", "true").needs_build(),
            Step::new("b", "true").after("a"),
        ];
        assert_eq!(endings(side_by_side(root.path(), &steps)), [Failed, Skipped, Passed]);
    }

    #[test]
    fn waiting_for_a_later_step_is_refused() {
        let root = tempfile::tempdir().unwrap();
        let steps = [Step::new("a", "true").after("b"), Step::new("b", "true").after("a")];
        assert!(side_by_side(root.path(), &steps).is_err_and(|why| why.contains("a waits for b")));
    }
}

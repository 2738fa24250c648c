//! `cargo xtask test`: `cargo test`, which goes on after a failure and ends with the failures and a total.

use std::io::{BufRead as _, BufReader};
use std::process::Stdio;
use std::time::Instant;

use crate::build;

/// Runs the tests. A filter that selects none is an error.
pub(crate) fn test(arguments: &[&str]) -> Result<bool, String> {
    let (start, failed_to_run) = (Instant::now(), |error| format!("cargo test: {error}"));
    let mut command = build::cargo("test --no-fail-fast");
    command.arg("--").args(selection(arguments)).stdout(Stdio::piped());
    let mut cargo = command.spawn().map_err(failed_to_run)?;
    let mut results = Results::default();
    for line in cargo.stdout.take().into_iter().flat_map(|output| BufReader::new(output).split(b'\n')) {
        let line = String::from_utf8_lossy(&line.map_err(failed_to_run)?).into_owned();
        println!("{line}");
        results.read(&line);
    }
    let Results { passed, failures, .. } = results;
    let all_passed = cargo.wait().map_err(failed_to_run)?.success();
    if all_passed && passed == 0 {
        return Err("no test was run".into());
    }
    let others = if all_passed { "none failed" } else { "and the targets above FAILED" };
    println!("{failures}{passed} tests passed, {others}, {} s", start.elapsed().as_secs());
    Ok(all_passed)
}

/// The arguments of each test program. A filter with `deep::` names slow tests, so it selects them too.
fn selection<'a>(arguments: &[&'a str]) -> Vec<&'a str> {
    let mut selection = Vec::from_iter(arguments.iter().map(|word| if *word == "--deep" { "--ignored" } else { word }));
    let names_slow_tests = selection.iter().any(|word| word.contains("deep::")) && !selection.contains(&"--skip");
    if names_slow_tests && !selection.iter().any(|word| word.ends_with("-ignored")) {
        selection.push("--include-ignored");
    }
    selection
}

/// What the test programs have reported so far.
#[derive(Default)]
struct Results {
    passed: usize,
    /// The output of the failed tests. The output of later programs would bury it.
    failures: String,
    is_in_failures: bool,
}

impl Results {
    fn read(&mut self, line: &str) {
        if let Some(passed) = number_passed(line) {
            self.passed += passed;
            self.is_in_failures = false;
        } else if self.is_in_failures || line == "failures:" {
            self.is_in_failures = true;
            self.failures.extend([line, "\n"]);
        }
    }
}

/// The number of tests that passed, if this is the last line of a test program.
fn number_passed(line: &str) -> Option<usize> {
    line.strip_prefix("test result: ")?.split(' ').nth(1)?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slow_tests_run_only_on_request() {
        assert_eq!(selection(&["quorum", "--skip", "deep::"]), ["quorum", "--skip", "deep::"]);
        assert_eq!(selection(&["--deep", "verify::deep::"]), ["--ignored", "verify::deep::"]);
        assert_eq!(selection(&["verify::deep::"]), ["verify::deep::", "--include-ignored"]);
    }

    #[test]
    fn the_results_of_all_programs_are_added_up() {
        let mut results = Results::default();
        for line in [
            "test a ... FAILED",
            "failures:",
            "thread 'a' panicked",
            "test result: FAILED. 3 passed; 1 failed",
            "test b ... ok",
            "test result: ok. 1 passed; 0 failed",
        ] {
            results.read(line);
        }
        assert_eq!(results.passed, 4);
        assert_eq!(results.failures, "failures:\nthread 'a' panicked\n");
    }
}

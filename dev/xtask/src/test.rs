//! `cargo xtask test`: `cargo test`, which goes on after a failure and ends with a total.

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
    let mut passed = 0;
    for line in cargo.stdout.take().into_iter().flat_map(|output| BufReader::new(output).split(b'\n')) {
        let line = String::from_utf8_lossy(&line.map_err(failed_to_run)?).into_owned();
        println!("{line}");
        passed += number_passed(&line).unwrap_or(0);
    }
    let all_passed = cargo.wait().map_err(failed_to_run)?.success();
    if all_passed && passed == 0 {
        return Err("no test was run".into());
    }
    let others = if all_passed { "none failed" } else { "and the targets above FAILED" };
    println!("{passed} tests passed, {others}, {} s", start.elapsed().as_secs());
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
    fn only_the_last_line_of_a_program_counts() {
        assert_eq!(number_passed("test result: FAILED. 3 passed; 1 failed"), Some(3));
        assert_eq!(number_passed("test a ... ok"), None);
    }
}

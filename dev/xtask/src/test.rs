//! `cargo xtask test`: the tests of `cargo test --workspace --features mutants`, with their programs side by side.
//! Cargo runs one program at a time, and many of ours mostly wait for brokers.

use std::num::NonZero;
use std::panic::resume_unwind;
use std::path::Path;
use std::process::Command;
use std::sync::{Mutex, PoisonError};
use std::thread;
use std::time::Instant;

use serde_json::Value;

use crate::build;
use crate::dist::printed_json;

/// Long tests are in modules of this name. They are left to `cargo xtask deep`.
const DEEP: &str = "deep::";

/// The test programs that mostly wait, each with the number of its tests that run at a time per core. These programs
/// start first, and leave the cores free for the other programs.
const WAITING: [(&str, usize); 4] = [("e2e", 3), ("api", 2), ("responses", 1), ("conform", 1)];

/// The folders of the tests that only compute. They get a low priority, so that they starve no broker of another test.
const COMPUTING: [&str; 6] = ["model", "model/proof", "impl/core", "impl/wire", "impl/log", "conformance/sim"];

/// A test program, ready to run.
struct Program {
    /// Its first source file.
    name: String,
    command: Command,
    waits: bool,
}

/// What a program printed, if it failed, and the number of its tests that passed.
struct Finished {
    failure: Option<String>,
    passed: usize,
}

/// Builds and runs the tests.
pub(crate) fn test(arguments: &[&str]) -> Result<bool, String> {
    let start = Instant::now();
    let cores = thread::available_parallelism().map_or(1, NonZero::get);
    let built = printed_json(build::cargo("test --tests --no-run --message-format json-render-diagnostics")?)?;
    let mut programs: Vec<Program> = built.iter().filter_map(|message| program(message, cores)).collect();
    let mut examples = build::cargo("test --doc")?;
    examples.arg("--");
    programs.push(Program { name: "examples in the documentation".into(), command: examples, waits: false });
    for program in &mut programs {
        program.command.args(selection(arguments));
    }

    let finished = run_all(programs, cores);
    let failures: Vec<&String> = finished.iter().filter_map(|program| program.failure.as_ref()).collect();
    failures.iter().for_each(|failure| println!("\n{failure}"));
    let passed: usize = finished.iter().map(|program| program.passed).sum();
    let (failed, all, seconds) = (failures.len(), finished.len(), start.elapsed().as_secs_f64());
    println!("\n{passed} tests passed, {failed} of {all} programs failed, {seconds:.0} s");
    if failures.is_empty() && passed == 0 {
        return Err("no test was run".into());
    }
    Ok(failures.is_empty())
}

/// The arguments of each program.
fn selection<'a>(arguments: &[&'a str]) -> Vec<&'a str> {
    let mut selection: Vec<_> = arguments.iter().map(|word| if *word == "--deep" { DEEP } else { word }).collect();
    if !selection.iter().any(|word| word.contains(DEEP)) {
        selection.extend(["--skip", DEEP]);
    }
    selection
}

/// The program that one of Cargo's messages announces, if it is a test.
fn program(message: &Value, cores: usize) -> Option<Program> {
    let executable = message["executable"].as_str().filter(|_| message["profile"]["test"] == true)?;
    let (package, target) = (Path::new(message["manifest_path"].as_str()?).parent()?, &message["target"]);
    let source = Path::new(target["src_path"].as_str()?);
    let threads = WAITING.iter().find(|(name, _)| target["name"] == *name).map(|(_, each)| each * cores);
    let computes = COMPUTING.iter().any(|folder| package.ends_with(folder));
    let mut command = Command::new("nice");
    command.args(["-n", if computes { "10" } else { "0" }, executable]);
    command.current_dir(package).env("CARGO_MANIFEST_DIR", package);
    if let Some(threads) = threads.filter(|_| std::env::var_os("RUST_TEST_THREADS").is_none()) {
        command.env("RUST_TEST_THREADS", threads.to_string());
    }
    let name = source.strip_prefix(crate::root()).unwrap_or(source).display().to_string();
    Some(Program { name, command, waits: threads.is_some() })
}

/// Starts all programs that mostly wait at the same time. Beside them, runs the other programs, one per core.
fn run_all(programs: Vec<Program>, cores: usize) -> Vec<Finished> {
    let (waiting, computing): (Vec<_>, Vec<_>) = programs.into_iter().partition(|program| program.waits);
    let queue = Mutex::new(computing.into_iter());
    let next = || queue.lock().unwrap_or_else(PoisonError::into_inner).next();
    thread::scope(|scope| {
        let mut threads: Vec<_> = waiting.into_iter().map(|program| scope.spawn(|| vec![run(program)])).collect();
        threads.extend((0..cores).map(|_| scope.spawn(|| std::iter::from_fn(next).map(run).collect())));
        threads.into_iter().flat_map(|thread| thread.join().unwrap_or_else(|panic| resume_unwind(panic))).collect()
    })
}

fn run(Program { name, mut command, .. }: Program) -> Finished {
    let start = Instant::now();
    let (ok, printed) = match command.output() {
        Ok(output) => {
            let printed = [output.stdout, output.stderr].concat();
            (output.status.success(), format!("{}{}", String::from_utf8_lossy(&printed), output.status))
        }
        Err(error) => (false, error.to_string()),
    };
    let counts = printed.lines().filter_map(|line| line.strip_prefix("test result: ")?.split(' ').nth(1));
    let passed = counts.filter_map(|count| count.parse::<usize>().ok()).sum();
    let word = if ok { "ok" } else { "FAILED" };
    println!("{word:<6} {passed:>4} passed {:>6.1} s  {name}", start.elapsed().as_secs_f64());
    let news = printed.lines().filter(|line| !line.ends_with(" ... ok")).collect::<Vec<_>>().join("\n");
    Finished { failure: (!ok).then(|| format!("── {name}{news}")), passed }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn script(text: &str, waits: bool) -> Program {
        let mut command = Command::new("sh");
        command.args(["-c", text]);
        Program { name: text.into(), command, waits }
    }

    #[test]
    fn every_program_runs_and_a_failure_keeps_its_output() {
        let programs = vec![
            script("echo 'test result: ok. 3 passed; 0 failed'; echo 'test result: ok. 4 passed; 0 failed'", false),
            script("echo 'test result: FAILED. 1 passed; 1 failed'; echo the' 'reason >&2; exit 101", true),
            script("kill -KILL $$", false),
            script("echo 'test result: ok. 20 passed; 0 failed'", false),
        ];
        let finished = run_all(programs, 2);
        assert_eq!(finished.iter().map(|program| program.passed).sum::<usize>(), 28);
        let failures: Vec<_> = finished.into_iter().filter_map(|program| program.failure).collect();
        assert!(matches!(&failures[..], [a, b] if a.contains("the reason") && b.contains("SIGKILL")), "{failures:?}");
    }

    #[test]
    fn long_tests_run_only_on_request() {
        assert_eq!(selection(&["quorum"]), ["quorum", "--skip", "deep::"]);
        assert_eq!(selection(&["--deep"]), ["deep::"]);
        assert_eq!(selection(&["verify::deep::"]), ["verify::deep::"]);
    }

    #[test]
    fn only_tests_are_run_each_in_its_package() {
        let message = |test| {
            let target = json!({"name": "e2e", "src_path": "p/tests/e2e.rs"});
            json!({"executable": "e", "manifest_path": "p/Cargo.toml", "profile": {"test": test}, "target": target})
        };
        assert!(program(&message(false), 2).is_none());
        let found = program(&message(true), 2).unwrap();
        assert!(found.waits && found.command.get_current_dir() == Some(Path::new("p")));
    }
}

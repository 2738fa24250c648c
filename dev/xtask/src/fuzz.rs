//! `cargo xtask fuzz`: builds the targets of `dev/fuzz/` with the coverage instrumentation that guides libFuzzer, and runs
//! them, one on each core.
//!
//! cargo-fuzz does the same with a nightly compiler and the address sanitizer. There is no unsafe code here for the
//! sanitizer to check, and without it the stable compiler is enough. Nothing is written outside of `target/`.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;
use std::time::Instant;

/// The targets, and their shares of all inputs in per mille. Slower targets get less: a log is opened from files, a
/// trace is checked by the oracle, and a configuration is a table of hundreds of keys.
const TARGETS: &[(&str, u64)] = &[
    ("request", 345),
    ("response", 270),
    ("batch", 250),
    ("compression", 50),
    ("security", 30),
    ("trace", 20),
    ("config", 5),
    ("log", 15),
    ("registry", 15),
];

/// What cargo-fuzz sets, without the sanitizer and without a single codegen unit, which takes twice the time to build.
const FLAGS: &str = "-Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=4 \
    -Cllvm-args=-sanitizer-coverage-inline-8bit-counters -Cllvm-args=-sanitizer-coverage-pc-table \
    -Cllvm-args=-sanitizer-coverage-trace-compares --cfg fuzzing";

/// Holds the build, new inputs and findings.
const FOLDER: &str = "target/fuzz";

/// How much to do.
#[derive(Clone, Copy)]
pub enum Amount {
    /// This many seconds for each target.
    Seconds(u64),
    /// This many inputs in total.
    Inputs(u64),
}

impl Amount {
    /// The build profile. A run of seconds is not worth minutes of optimising.
    fn profile(self) -> &'static str {
        match self {
            Amount::Seconds(_) => "quick",
            Amount::Inputs(_) => "release",
        }
    }

    /// `30s` or `10000000`.
    pub fn parse(text: &str) -> Option<Amount> {
        match text.strip_suffix('s') {
            Some(seconds) => seconds.parse().ok().map(Amount::Seconds),
            None => text.parse().ok().map(Amount::Inputs),
        }
    }
}

/// Builds all targets for a run of this length. False if they do not compile.
pub fn build(root: &Path, amount: Amount) -> Result<bool, String> {
    let build = Command::new("cargo")
        .args(["build", "--profile", amount.profile(), "--locked", "--manifest-path", "dev/fuzz/Cargo.toml"])
        .args(["--target", &host()?, "--target-dir", FOLDER])
        .env("RUSTFLAGS", FLAGS)
        .current_dir(root)
        .status();
    Ok(build.map_err(|e| format!("cargo build: {e}"))?.success())
}

/// Builds and runs all targets. False if one has a finding; its input is then in `target/fuzz/findings`.
pub fn fuzz(root: &Path, amount: Amount, seed: Option<u32>) -> Result<bool, String> {
    if !build(root, amount)? {
        return Err("the fuzz targets cannot be built".into());
    }
    let (triple, next) = (host()?, AtomicUsize::new(0));
    let run_remaining = || {
        let remaining = std::iter::from_fn(|| TARGETS.get(next.fetch_add(1, Ordering::Relaxed)));
        Vec::from_iter(remaining.map(|(name, share)| run(root, &triple, name, *share, amount, seed)))
    };
    let results: Vec<(u64, bool)> = thread::scope(|scope| {
        let cores = thread::available_parallelism().map_or(1, usize::from);
        let workers = Vec::from_iter((0..cores).map(|_| scope.spawn(run_remaining)));
        workers.into_iter().flat_map(|worker| worker.join().expect("a run does not panic")).collect::<Result<_, _>>()
    })?;
    let inputs: u64 = results.iter().map(|(executed, _)| executed).sum();
    println!("fuzz {:<12} {inputs:>9} inputs", "total");
    if inputs == 0 {
        return Err("nothing was executed".into());
    }
    Ok(results.iter().all(|(_, is_ok)| *is_ok))
}

/// Runs one target, and prints its result. Returns the number of inputs, and whether it ended without a finding.
fn run(
    root: &Path,
    triple: &str,
    name: &str,
    share: u64,
    amount: Amount,
    seed: Option<u32>,
) -> Result<(u64, bool), String> {
    let (target, start) = (root.join(FOLDER), Instant::now());
    let folder = |kind: &str| -> Result<PathBuf, String> {
        let path = target.join(kind).join(name);
        std::fs::create_dir_all(&path).map_err(|e| format!("{}: {e}", path.display()))?;
        Ok(path)
    };
    let findings = folder("findings")?;
    let limit = match amount {
        Amount::Seconds(seconds) => format!("-max_total_time={seconds}"),
        Amount::Inputs(inputs) => format!("-runs={}", inputs * share / 1000),
    };
    let output = Command::new(target.join(triple).join(amount.profile()).join(name))
        // New inputs go to the first directory, the second one is only read.
        .args([folder("corpus")?, root.join("dev/fuzz/corpus").join(name)])
        .args([&limit, "-max_len=4096", "-rss_limit_mb=1024", "-timeout=20", "-print_final_stats=1", "-verbosity=0"])
        .args(seed.map(|seed| format!("-seed={seed}")))
        .arg(format!("-artifact_prefix={}/", findings.display()))
        .output()
        .map_err(|e| format!("{name}: {e}"))?;
    let text = String::from_utf8_lossy(&output.stderr);
    if !output.status.success() {
        println!("{text}");
    }
    let executed = text.lines().find_map(|line| line.strip_prefix("stat::number_of_executed_units:"));
    let executed = executed.and_then(|n| n.trim().parse().ok()).unwrap_or(0);
    let result = if output.status.success() { "ok" } else { "FINDING, see target/fuzz/findings" };
    println!("fuzz {name:<12} {executed:>9} inputs {:>5} s {result}", start.elapsed().as_secs());
    Ok((executed, output.status.success()))
}

/// The machine that the compiler runs on.
fn host() -> Result<String, String> {
    let output = Command::new("rustc").arg("-vV").output().map_err(|e| format!("rustc: {e}"))?;
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    let host = text.lines().find_map(|line| line.strip_prefix("host: "));
    host.map(str::to_string).ok_or_else(|| "rustc does not report its host".into())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn every_target_is_run_and_has_a_corpus() {
        let root = crate::root();
        let files = std::fs::read_dir(root.join("dev/fuzz/fuzz_targets")).unwrap();
        let files = files.map(|f| f.unwrap().path().file_stem().unwrap().to_string_lossy().into_owned());
        let run: BTreeSet<String> = TARGETS.iter().map(|(name, _)| name.to_string()).collect();
        assert_eq!(files.collect::<BTreeSet<_>>(), run);
        assert_eq!(TARGETS.iter().map(|(_, share)| share).sum::<u64>(), 1000);
        for name in run {
            let corpus = std::fs::read_dir(root.join("dev/fuzz/corpus").join(&name));
            assert!(corpus.is_ok_and(|c| c.count() > 0), "{name} has no corpus");
        }
    }
}

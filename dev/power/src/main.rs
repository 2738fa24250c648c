//! `cargo xtask power`: puts mistakes into a copy of the broker, and counts those that the default `conform` catches.

mod copy;
mod mistakes;
mod results;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::{Command, ExitCode, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use clap::Parser;
use serde_json::Value;

use copy::Copy;
use mistakes::Mistake;
use results::{Detection, Results};

/// The beginnings of the paths that get mistakes.
const SOURCES: [&str; 5] =
    ["impl/core/src/", "impl/log/src/", "impl/state/src/", "impl/broker/src/replica", "impl/broker/src/api"];
/// The share of observable mistakes that must be caught, in percent.
const GOAL: usize = 85;
/// A run with a mistake may take this much memory, in KiB.
const MEMORY: u64 = 8 << 20;

/// Put mistakes into the broker, one at a time, and count those that the default run of `conform` catches.
///
/// Exit codes: 0 at least 85 % of the observable mistakes were caught; 1 fewer were; 2 the measurement failed.
#[derive(Parser)]
#[command(max_term_width = 120, after_help = "Example: cargo xtask power --seed 8")]
struct Args {
    /// The seed of the sample. The suite has been tuned to the samples of the seeds up to the default
    #[arg(long, value_name = "S", default_value_t = 7)]
    seed: u32,
    /// The number of mistakes
    #[arg(long, value_name = "N", default_value_t = 100, value_parser = clap::value_parser!(u16).range(1..=3_000))]
    mistakes: u16,
    /// Of these, try only the mistakes whose names contain one of these texts
    #[arg(long, value_name = "TEXT")]
    only: Vec<String>,
    /// Only print the sample, including mistakes that would not compile
    #[arg(long)]
    list: bool,
}

fn main() -> ExitCode {
    match run(&Args::parse()) {
        Ok(is_enough) => ExitCode::from(u8::from(!is_enough)),
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::from(2)
        }
    }
}

fn run(args: &Args) -> anyhow::Result<bool> {
    let own = Path::new(env!("CARGO_MANIFEST_DIR"));
    let root = own.ancestors().nth(2).context("no workspace")?;
    let (folder, count) = (root.join("target/power"), usize::from(args.mistakes));
    let copy = Copy::new(root, &folder)?;
    let mut sample = proposed(root, copy.files())?;
    let unobservable = unobservable(&fs::read_to_string(own.join("unobservable.txt"))?, &sample)?;
    println!("{} mistakes are possible", sample.len());
    sample.sort_by_cached_key(|mistake| twox_hash::XxHash32::oneshot(args.seed, mistake.name.as_bytes()));
    // Take more than `count`: some mistakes will not compile, and the next ones replace them.
    sample.truncate(copy::MOST.min(count + count / 4 + 5));
    if args.list {
        sample.iter().take(count).for_each(|mistake| println!("{}", mistake.name));
        return Ok(true);
    }
    let (program, left_out) = copy.build(&sample)?;
    let tried: Vec<_> =
        sample.iter().enumerate().filter(|(number, _)| !left_out.contains(number)).take(count).collect();
    ensure!(tried.len() == count, "only {} of the mistakes compile", tried.len());
    let (reached, duration) = without_mistakes(&program, &folder)?;
    println!("without a mistake, the run passes in {:.0} s", duration.as_secs_f64());

    let mut results = Results::of(&program, &folder)?;
    let (mut all, mut caught, mut excluded) = (0, 0, 0);
    let is_wanted =
        |mistake: &Mistake| args.only.is_empty() || args.only.iter().any(|text| mistake.name.contains(text));
    for (number, mistake) in tried.into_iter().filter(|(_, mistake)| is_wanted(mistake)) {
        // The run is the same each time, so a mistake in code that it never reaches cannot change it.
        let result = if reached.contains(&number) {
            results.find(number, || with_mistake(&program, &folder, number, duration))?
        } else {
            Detection::Unreached
        };
        let (word, detail) = match (&result, unobservable.get(&mistake.name)) {
            (Detection::Caught(how), _) => ("caught", how.as_str()),
            (_, Some(why)) => ("excluded", why.as_str()),
            (Detection::Survived, None) => ("SURVIVED", "its code ran"),
            (Detection::Unreached, None) => ("SURVIVED", "its code never ran"),
        };
        println!("{word:<9} {} (line {})\n          {detail}", mistake.name, mistake.line);
        (all, caught, excluded) =
            (all + 1, caught + usize::from(word == "caught"), excluded + usize::from(word == "excluded"));
    }
    let share = |of: usize| 100.0 * caught as f64 / of.max(1) as f64;
    println!("\nraw score: {caught} of {all} mistakes were caught, {:.0} %", share(all));
    println!(
        "without the {excluded} that no client can observe: {caught} of {}, {:.0} % (the goal is {GOAL} %)",
        all - excluded,
        share(all - excluded)
    );
    Ok(100 * caught >= GOAL * (all - excluded))
}

fn proposed(root: &Path, files: &[String]) -> anyhow::Result<Vec<Mistake>> {
    let is_left_out = |file: &str| ["tests", "invariants.rs"].iter().any(|part| file.contains(part));
    let is_run = |file: &str| SOURCES.iter().any(|start| file.starts_with(start));
    let mut all = Vec::new();
    for file in files.iter().filter(|file| is_run(file) && file.ends_with(".rs") && !is_left_out(file)) {
        all.extend(mistakes::propose(file, &fs::read_to_string(root.join(file))?).with_context(|| file.clone())?);
    }
    Ok(all)
}

/// Parses `unobservable.txt`: the reason for each excluded mistake is indented below the mistake's name.
fn unobservable(text: &str, possible: &[Mistake]) -> anyhow::Result<BTreeMap<String, String>> {
    let (mut lines, mut reasons) =
        (text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')), BTreeMap::new());
    while let Some(name) = lines.next() {
        ensure!(
            possible.iter().any(|mistake| mistake.name == name),
            "unobservable.txt: there is no such mistake: {name}"
        );
        let why = lines
            .next()
            .and_then(|line| line.strip_prefix("  "))
            .with_context(|| format!("unobservable.txt: no reason for {name}"))?;
        reasons.insert(name.to_owned(), why.to_owned());
    }
    Ok(reasons)
}

/// Runs the default `conform`, which must pass. Returns the mistakes whose code the run reaches, and its duration.
fn without_mistakes(program: &Path, folder: &Path) -> anyhow::Result<(BTreeSet<usize>, Duration)> {
    let (path, began) = (folder.join("reached.txt"), Instant::now());
    fs::write(&path, "")?;
    let output = Command::new(program).arg("conform").env(copy::REACHED, &path).output()?;
    ensure!(output.status.success(), "the run fails without a mistake:\n{}", String::from_utf8_lossy(&output.stdout));
    Ok((fs::read_to_string(&path)?.lines().map(str::parse).collect::<Result<_, _>>()?, began.elapsed()))
}

/// Runs `conform` with one mistake switched on. `usual` is how long the run takes without a mistake.
fn with_mistake(program: &Path, folder: &Path, number: usize, usual: Duration) -> anyhow::Result<Detection> {
    // On a busy machine a run takes longer, which must not count as catching the mistake. So a limit on processor time
    // detects an endless loop, and the much longer limit on real time is only for deadlocks.
    let seconds = 3 * (usual.as_secs() + 1) * std::thread::available_parallelism()?.get() as u64;
    let limit = 30 * usual;
    let (path, began) = (folder.join("report.json"), Instant::now());
    let mut command = Command::new("sh");
    command
        .arg("-c")
        .arg(format!(
            "ulimit -c 0; ulimit -v {MEMORY}; ulimit -t {seconds}; exec \"$0\" conform --fail-fast --format json"
        ))
        .arg(program);
    let mut child =
        command.env(copy::SWITCH, number.to_string()).stdout(fs::File::create(&path)?).stderr(Stdio::null()).spawn()?;
    let status = loop {
        match child.try_wait()? {
            Some(status) => break status,
            None if began.elapsed() < limit => std::thread::sleep(Duration::from_millis(50)),
            None => {
                child.kill().and_then(|()| child.wait())?;
                return Ok(Detection::Caught("the run does not end".into()));
            }
        }
    };
    if status.success() {
        return Ok(Detection::Survived);
    }
    let report: Value = serde_json::from_slice(&fs::read(&path)?).unwrap_or_default();
    let failed = report["checks"].as_array().into_iter().flatten().find(|check| check["result"] == "failed");
    let how = match (failed, &report["failures"][0], &report["coverage"]["missing"][0]) {
        (Some(check), ..) => {
            format!("{}: {}", check["name"].as_str().unwrap_or_default(), check["why"].as_str().unwrap_or_default())
        }
        (_, failure @ Value::Object(_), _) => {
            format!("simulations, seed {}: {}", failure["seed"], failure["why"].as_str().unwrap_or_default())
        }
        (.., Value::String(situation)) => format!("simulations: there was never {situation}"),
        _ => format!("the run ends with {status}"),
    };
    Ok(Detection::Caught(how.lines().next().unwrap_or_default().chars().take(150).collect()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_exclusion_names_a_mistake_that_is_possible_and_gives_a_reason() {
        let (text, root) =
            (include_str!("../unobservable.txt"), Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../..")));
        let files: BTreeSet<String> =
            text.lines().filter_map(|line| Some(line.split_once(".rs, ")?.0.to_owned() + ".rs")).collect();
        let possible = proposed(root, &Vec::from_iter(files)).unwrap();
        unobservable(text, &possible).unwrap();
        assert!(unobservable("impl/log/src/log.rs, nothing: return () at once\n  why", &possible).is_err());
    }
}

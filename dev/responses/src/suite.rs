//! Reads and writes the scripts and recordings in the source tree, and plays the scripts to fresh clusters.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use anyhow::{Context as _, anyhow};
use bellwether_kafka::Software;
use bellwether_responses::{Comparison, OURS, REFERENCE, Recording, Response, Script, Topology, judge, play_on};

use crate::cluster::Cluster;

/// Number of scripts to play in parallel. They wait more than they work.
const AT_ONCE: usize = 4;
/// The directory with the scripts, the recordings and `schemas.txt`.
pub fn folder() -> &'static Path {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../conformance/responses"))
}

/// All scripts, or those whose names contain one of these texts.
pub fn scripts(only: &[String]) -> anyhow::Result<Vec<Script>> {
    let mut scripts = Vec::new();
    for (name, path) in files("yaml")? {
        if only.is_empty() || only.iter().any(|word| name.contains(word)) {
            scripts.push(Script::parse(&name, &fs::read_to_string(&path)?).map_err(|why| anyhow!("{why}"))?);
        }
    }
    Ok(scripts)
}

/// The files in `scripts/` with this extension, by names such as `one/fetch`.
fn files(extension: &str) -> anyhow::Result<BTreeMap<String, PathBuf>> {
    let mut files = BTreeMap::new();
    for directory in ["controller", "one", "three"] {
        for entry in fs::read_dir(folder().join("scripts").join(directory))? {
            let path = entry?.path();
            if path.extension().is_some_and(|found| found == extension) {
                files.insert(format!("{directory}/{}", path.file_stem().unwrap_or_default().to_string_lossy()), path);
            }
        }
    }
    Ok(files)
}

/// Plays all steps of a script to a cluster. An error means that the environment or the script is at fault.
pub fn play(script: &Script, cluster: &mut Cluster) -> anyhow::Result<Vec<Response>> {
    play_on(script, cluster)
}

/// Plays a script to a fresh cluster. Each `.properties` file whose name is a prefix of the script's name configures
/// the cluster.
pub fn play_fresh(software: &Software, script: &Script) -> anyhow::Result<Vec<Response>> {
    let mut properties = Vec::new();
    for (name, path) in files("properties")? {
        if script.name.starts_with(&name) {
            properties.push(fs::read_to_string(path)?);
        }
    }
    let properties = properties.join("\n");
    if script.name.starts_with("controller/") {
        return play(script, &mut Cluster::start_controller(software, &properties)?);
    }
    let topology =
        Topology::of(&script.name).with_context(|| format!("{} is not in a known directory", script.name))?;
    play(script, &mut Cluster::start(software, topology, &properties)?)
}

fn path(of: &str, script: &str) -> PathBuf {
    folder().join("recorded").join(of).join(format!("{script}.yaml"))
}

/// The recording of a script in the directory `of`; empty if the file does not exist.
pub fn recording(of: &str, script: &str) -> anyhow::Result<Recording> {
    let path = path(of, script);
    if !path.exists() {
        return Ok(Recording::default());
    }
    Recording::parse(&fs::read_to_string(&path)?).map_err(|why| anyhow!("{}: {why}", path.display()))
}

/// Writes a recording. Without a text, deletes the file.
pub fn store(of: &str, script: &str, text: Option<&str>) -> anyhow::Result<()> {
    let path = path(of, script);
    match text {
        Some(text) => {
            fs::create_dir_all(path.parent().context("a folder")?)?;
            fs::write(&path, text)?;
        }
        None if path.exists() => fs::remove_file(&path)?,
        None => {}
    }
    Ok(())
}

/// Plays scripts to a broker program, several in parallel with a cluster each, and compares the responses. Scripts with
/// a `wait` step are left out: they are played to our broker only in simulated time.
pub fn check(program: &Path, scripts: &[Script]) -> Comparison {
    let scripts: Vec<&Script> = scripts.iter().filter(|script| !script.is_timed()).collect();
    let software = Software::Program(program.to_path_buf());
    let next = AtomicUsize::new(0);
    let comparisons = Mutex::new(BTreeMap::new());
    let work = || {
        while let Some((place, script)) =
            Some(next.fetch_add(1, Ordering::Relaxed)).and_then(|i| Some((i, scripts.get(i)?)))
        {
            let failed = |why| Comparison { wrong: vec![format!("{}: {why:?}", script.name)], ..Comparison::default() };
            let comparison = check_one(&software, script).unwrap_or_else(failed);
            comparisons.lock().unwrap_or_else(|e| e.into_inner()).insert(place, comparison);
        }
    };
    std::thread::scope(|scope| (0..AT_ONCE).for_each(|_| drop(scope.spawn(work))));
    let mut all = Comparison::default();
    comparisons
        .into_inner()
        .unwrap_or_else(|e| e.into_inner())
        .into_values()
        .for_each(|comparison| all.add(comparison));
    all
}

fn check_one(software: &Software, script: &Script) -> anyhow::Result<Comparison> {
    let responses = play_fresh(software, script)?;
    Ok(judge(script, &responses, &recording(REFERENCE, &script.name)?, &recording(OURS, &script.name)?))
}

/// The sentence for the README: how many steps have the same response as Apache Kafka.
pub fn summary(comparison: &Comparison, _scripts: &[Script]) -> anyhow::Result<String> {
    let Comparison { steps, equal, declared, .. } = comparison;
    Ok(format!(
        "{equal} of {steps} responses match Apache Kafka {REFERENCE}, and {declared} differ for a documented reason"
    ))
}

//! The files of the suite: scripts, Apache Kafka's answers, and our answers where a deviation is declared.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use anyhow::{Context as _, anyhow};

use crate::nodes::{Cluster, Shape, System};
use crate::play::{Answer, play};
use crate::recording::{Recording, Verdict, judge};
use crate::script::Script;

/// The version of Apache Kafka that is the reference.
pub const DECIDES: &str = "4.4.0";
/// The newest version that is recorded.
pub const NEWEST: &str = DECIDES;
/// An earlier version, whose answers someone else's cluster may give too. Its directory has only the scripts for such
/// clusters, and only answers that differ from the reference.
#[doc(hidden)]
pub const EARLIER: &str = "4.1.2";
/// Number of scripts to play in parallel. They wait more than they work.
const AT_ONCE: usize = 4;
/// The directory with our answers to steps with a declared deviation.
pub const OURS: &str = "bellwether";

/// The directory of this crate, which contains all files.
pub fn folder() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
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
    for shape in ["controller", "one", "three"] {
        for entry in fs::read_dir(folder().join("scripts").join(shape))? {
            let path = entry?.path();
            if path.extension().is_some_and(|found| found == extension) {
                files.insert(format!("{shape}/{}", path.file_stem().unwrap_or_default().to_string_lossy()), path);
            }
        }
    }
    Ok(files)
}

/// Plays a script to a fresh cluster, configured by each `.properties` file whose name begins the script's name.
pub fn play_fresh(system: &System, script: &Script) -> anyhow::Result<Vec<Answer>> {
    let mut properties = Vec::new();
    for (name, path) in files("properties")? {
        if script.name.starts_with(&name) {
            properties.push(fs::read_to_string(path)?);
        }
    }
    let properties = properties.join("\n");
    if script.name.starts_with("controller/") {
        return play(script, &mut Cluster::start_controller(system, &properties)?);
    }
    let shape = Shape::of(&script.name).with_context(|| format!("{} is not in a known directory", script.name))?;
    play(script, &mut Cluster::start_with(system, shape, &properties)?)
}

fn path(of: &str, script: &str) -> PathBuf {
    folder().join("recorded").join(of).join(format!("{script}.yaml"))
}

/// A system's recording of a script; empty if the file does not exist.
pub fn recording(of: &str, script: &str) -> anyhow::Result<Recording> {
    let path = path(of, script);
    if !path.exists() {
        return Ok(Recording::default());
    }
    Recording::parse(&fs::read_to_string(&path)?).map_err(|why| anyhow!("{}: {why}", path.display()))
}

/// Writes a recording, or deletes the file if there is none.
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

/// Plays scripts to a program, several in parallel with a cluster each, and compares the answers. Scripts that
/// wait are left out: our broker gets them in simulated time.
pub fn check(program: &Path, scripts: &[Script]) -> Verdict {
    let scripts: Vec<&Script> = scripts.iter().filter(|script| !script.is_timed()).collect();
    let system = System::Program(program.to_path_buf());
    let next = AtomicUsize::new(0);
    let verdicts = Mutex::new(BTreeMap::new());
    let work = || {
        while let Some((place, script)) =
            Some(next.fetch_add(1, Ordering::Relaxed)).and_then(|i| Some((i, scripts.get(i)?)))
        {
            let failed = |why| Verdict { wrong: vec![format!("{}: {why:?}", script.name)], ..Verdict::default() };
            let verdict = check_one(&system, script).unwrap_or_else(failed);
            verdicts.lock().unwrap_or_else(|e| e.into_inner()).insert(place, verdict);
        }
    };
    std::thread::scope(|scope| (0..AT_ONCE).for_each(|_| drop(scope.spawn(work))));
    let mut all = Verdict::default();
    verdicts.into_inner().unwrap_or_else(|e| e.into_inner()).into_values().for_each(|verdict| all.add(verdict));
    all
}

fn check_one(system: &System, script: &Script) -> anyhow::Result<Verdict> {
    let answers = play_fresh(system, script)?;
    Ok(judge(script, &answers, &recording(DECIDES, &script.name)?, &recording(OURS, &script.name)?))
}

/// The sentence for the README: how many steps have the same answer as Apache Kafka.
pub fn summary(verdict: &Verdict, _scripts: &[Script]) -> anyhow::Result<String> {
    let Verdict { steps, equal, declared, .. } = verdict;
    Ok(format!(
        "{equal} of {steps} answers match Apache Kafka {DECIDES}, and {declared} differ for a documented reason"
    ))
}

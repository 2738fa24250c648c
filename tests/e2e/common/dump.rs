//! Runs Kafka's `DumpLogSegments` on our files. It must read all of them without complaint.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use crate::support::skipped;

/// The tool, if it can run here.
pub struct Dump {
    class_path: Option<String>,
}

impl Dump {
    /// Gets the tool and its dependencies with Maven. Without a JDK or Maven it is skipped, and a message says so.
    pub fn find() -> Dump {
        static CLASS_PATH: LazyLock<Option<String>> = LazyLock::new(class_path);
        Dump { class_path: CLASS_PATH.clone() }
    }

    /// Makes the tool read every segment, index and snapshot in these directories.
    pub fn read(&self, folders: &[PathBuf]) {
        self.read_all(folders, false);
    }

    /// Does the same check for compacted logs, which have gaps.
    pub fn read_compacted(&self, folders: &[PathBuf]) {
        self.read_all(folders, true);
    }

    /// What the tool prints about the files with these extensions. `None` if it cannot run here.
    pub fn print(&self, folders: &[PathBuf], suffixes: &[&str], options: &[&str]) -> Option<String> {
        Some(run_tool(self.class_path.as_ref()?, &files(folders, suffixes), options, false))
    }

    fn read_all(&self, folders: &[PathBuf], gaps: bool) {
        let Some(class_path) = &self.class_path else { return };
        // A single argument is limited to 128 KiB, and the names of all files are longer.
        let run = |files: &[String], options: &[&str]| -> String {
            files.chunks(500).map(|some| run_tool(class_path, some, options, gaps)).collect()
        };
        let all = files(folders, &["log", "index", "timeindex", "txnindex", "snapshot"]);
        let output = run(&all, &["--deep-iteration", "--print-data-log"]);
        assert!(output.contains("baseOffset: ") && output.contains("timestamp: ") && output.contains("producerId: "));
        let indexes = files(folders, &["index", "timeindex"]);
        run(&indexes, &["--verify-index-only"]);
        let output = run(&indexes, &["--index-sanity-check"]);
        // The tool reports an empty offset index as empty, and an empty time index as passed.
        let good = output.matches("passed sanity check.").count() + output.matches(" is empty.").count();
        assert_eq!(good, indexes.len(), "not every index has passed");
        println!("Kafka's tool has read {} files, {} of them indexes", all.len(), indexes.len());
    }
}

fn class_path() -> Option<String> {
    let pom = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/kafka-dump/pom.xml");
    let out = Path::new(env!("CARGO_TARGET_TMPDIR")).join("kafka-dump.classpath");
    // The gate runs this program twice at the same time, and two Mavens would write the same files.
    let lock = std::fs::File::create(out.with_extension("lock")).expect("the lock file");
    lock.lock().expect("the lock");
    let mut maven = Command::new("mvn");
    maven.args(["-q", "-B", "-f"]).arg(pom).arg("dependency:build-classpath");
    maven.env("MAVEN_OPTS", format!("-XX:TieredStopAtLevel=1 {}", std::env::var("MAVEN_OPTS").unwrap_or_default()));
    maven.arg(format!("-Dmdep.outputFile={}", out.display()));
    let why = match (Command::new("java").arg("-version").output(), maven.output()) {
        (Ok(java), Ok(maven)) if java.status.success() && maven.status.success() => {
            return Some(std::fs::read_to_string(out).expect("the class path"));
        }
        (Ok(java), Ok(maven)) if java.status.success() => {
            format!("Maven could not fetch the tool: {}", String::from_utf8_lossy(&maven.stdout).trim())
        }
        _ => "that needs a JDK and Maven".to_owned(),
    };
    skipped("reading our files with Kafka's dump tool", &why);
    None
}

fn files(folders: &[PathBuf], suffixes: &[&str]) -> Vec<String> {
    let entries = folders.iter().flat_map(|folder| std::fs::read_dir(folder).unwrap());
    let paths = entries.map(|entry| entry.unwrap().path());
    let wanted = paths.filter(|path| path.extension().is_some_and(|e| suffixes.iter().any(|s| e == *s)));
    wanted.map(|path| path.to_string_lossy().into_owned()).collect()
}

/// Returns what the tool prints. It may only complain about gaps, and only if they are expected.
fn run_tool(class_path: &str, files: &[String], options: &[&str], gaps: bool) -> String {
    let mut tool = Command::new("java");
    // Options for a fast start; the heap size does not matter.
    tool.args(["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", class_path, "kafka.tools.DumpLogSegments"]);
    let run = tool.args(options).args(["--files", &files.join(",")]).output().expect("java");
    let (output, complained) =
        (String::from_utf8_lossy(&run.stdout).into_owned(), String::from_utf8_lossy(&run.stderr));
    // The tool has no logger here, and complains about that.
    let mut complaints: Vec<_> = complained.lines().filter(|line| !line.starts_with("SLF4J:")).collect();
    complaints
        .retain(|line| !gaps || !line.starts_with("Non-consecutive offsets in ") && !line.contains(" is followed by "));
    assert!(run.status.success() && complaints.is_empty(), "{options:?}: {}", complaints.join("\n"));
    for bad in ["invalid bytes at the end", "isvalid: false"] {
        let line = output.lines().find(|line| line.contains(bad));
        assert_eq!(line, None, "{options:?}");
    }
    assert_eq!(output.matches("Dumping ").count(), files.len(), "{options:?} read other files");
    output
}

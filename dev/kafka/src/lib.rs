//! Runs Apache Kafka for comparison. [`Kafka`] downloads the jars from Maven Central, and a `Launcher` configures,
//! formats, starts and stops nodes. Scripts in other languages use the program `bellwether-kafka`.
//!
//! Apache Kafka needs a JDK and Maven. Only benchmarks, recordings and comparisons run it; no ordinary test does.

mod launcher;

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use anyhow::{Context as _, ensure};

pub use launcher::{Launcher, Software};

/// The id with which every cluster is formatted. A cluster id is any 128 bits in base64.
pub const CLUSTER: &str = "YmVsbHdldGhlci1rYWZrYQ";

/// The jars of one version.
#[derive(Clone, Debug)]
pub struct Kafka {
    version: String,
    jars: PathBuf,
}

impl Kafka {
    /// Downloads the jars of a version on first use, and keeps them below `target`.
    pub fn get(version: &str, target: &Path) -> anyhow::Result<Kafka> {
        let kafka = Kafka { version: version.to_owned(), jars: target.join(format!("kafka-{version}")) };
        if kafka.jar("kafka_2.13").exists() {
            return Ok(kafka);
        }
        let mut command = Command::new("mvn");
        command.arg("-q").arg("-f").arg(Path::new(env!("CARGO_MANIFEST_DIR")).join("pom.xml"));
        command.args(["dependency:copy-dependencies", "-DincludeScope=runtime"]);
        command.arg(format!("-Dkafka.version={version}")).arg(format!("-DoutputDirectory={}", kafka.jars.display()));
        // Even a quiet Maven writes escape codes. Standard output belongs to the caller, which may print a ready line.
        let status = command.stdout(std::io::stderr()).status().context("mvn")?;
        ensure!(status.success(), "Maven could not get Apache Kafka {version}: {status}");
        Ok(kafka)
    }

    /// The Kafka version.
    pub fn version(&self) -> &str {
        &self.version
    }

    /// The folder with all jars.
    pub fn jars(&self) -> &Path {
        &self.jars
    }

    /// One of Kafka's own jars, such as `kafka-clients`.
    pub fn jar(&self, name: &str) -> PathBuf {
        self.jars.join(format!("{name}-{}.jar", self.version))
    }

    /// A JVM command with these flags and Kafka's class path.
    pub fn java(&self, flags: &[&str]) -> Command {
        let mut command = Command::new("java");
        command.args(flags).arg("-cp").arg(self.jars.join("*"));
        command
    }

    /// Starts to format the storage that a `server.properties` file names. Wait for the returned process to exit.
    /// `users` are SCRAM users such as `SCRAM-SHA-256=[name=app,password=secret]`.
    pub fn format(&self, flags: &[&str], properties: &Path, users: &[String]) -> anyhow::Result<Child> {
        let mut command = self.java(flags);
        command.args(["kafka.tools.StorageTool", "format", "-t", CLUSTER, "-c"]).arg(properties);
        command.args(users.iter().flat_map(|user| ["--add-scram", user.as_str()]));
        command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().context("java")
    }

    /// The command that starts a node.
    pub fn node(&self, flags: &[&str], properties: &Path) -> Command {
        let mut command = self.java(flags);
        command.arg("kafka.Kafka").arg(properties);
        command
    }
}

/// Builds our Java agent in the repository at `root`, and returns its jar.
pub fn build_agent(root: &Path) -> anyhow::Result<PathBuf> {
    let project = root.join("conformance/agent");
    let target = project.join("target");
    fs::create_dir_all(&target)?;
    let lock = File::create(target.join("build.lock"))?;
    lock.lock()?;
    let mut maven = Command::new("mvn");
    maven.args(["-q", "-B", "package", "-f"]).arg(project.join("pom.xml")).stdout(std::io::stderr());
    let status = maven.status().context("mvn")?;
    ensure!(status.success(), "Maven could not build the agent: {status}");
    // Maven rewrites its jar in place, which breaks a JVM of another run that has it open. A rename does not.
    let (next, used) = (target.join("next.jar"), target.join("in-use.jar"));
    fs::copy(target.join("bellwether-agent.jar"), &next)?;
    fs::rename(next, &used)?;
    Ok(used)
}

//! Compiles a coordinator's Java driver against Kafka's jars, runs it, and exchanges messages with it.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::io::{BufReader, Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};
use std::{env, fs, io};

use anyhow::{Context as _, ensure};
use bytes::Bytes;

const SOURCES: &str = "dev/kafka-search/java/src/main/java";
const MAIN: &str = "bellwether.search.Main";

/// A driver, compiled against one set of jars.
pub struct Program {
    jars: PathBuf,
    /// For the JVM.
    pub flags: Vec<String>,
    classes: PathBuf,
    driver: &'static str,
}

impl Program {
    /// Compiles only what this driver needs, so that jars which lack another coordinator still work.
    pub fn compile(driver: &'static str, jars: &Path, out: &Path) -> anyhow::Result<Program> {
        let sources = crate::root().join(SOURCES);
        let mut hasher = DefaultHasher::new();
        for folder in [&sources, jars] {
            hash_files(folder, &mut hasher).with_context(|| folder.display().to_string())?;
        }
        let (classes, inputs) = (out.join("classes"), hasher.finish().to_string());
        let stamp = classes.join("inputs");
        if fs::read_to_string(&stamp).ok().as_ref() != Some(&inputs) {
            if classes.exists() {
                fs::remove_dir_all(&classes)?;
            }
            let mut javac = Command::new("javac");
            javac.args(["-J-XX:TieredStopAtLevel=1", "-encoding", "UTF-8", "-proc:none", "-nowarn"]);
            javac.arg("-d").arg(&classes).arg("-cp").arg(jars.join("*")).arg("-sourcepath").arg(&sources);
            javac.args([MAIN, driver].map(|class| sources.join(class.replace('.', "/") + ".java")));
            ensure!(javac.status().context("javac")?.success(), "{driver} does not compile with {}", jars.display());
            fs::write(stamp, inputs)?;
        }
        Ok(Program { jars: jars.to_owned(), flags: Vec::new(), classes, driver })
    }

    /// Starts a JVM, with one of the agents if `agent` names its jar and options.
    pub fn start(&self, agent: Option<String>) -> anyhow::Result<Jvm> {
        let mut java = Command::new("java");
        // The kind of a failure may come from its stack trace, which the JVM leaves out of frequent exceptions.
        java.args(["-XX:+UseSerialGC", "-XX:-OmitStackTraceInFastThrow"]).args(&self.flags);
        // Little outlives a history, and a small young generation stays in the processor's cache.
        java.arg("-Xmn16m").args(cfg!(target_os = "linux").then_some("-XX:+UseTransparentHugePages"));
        // The JVM must not print between the replies.
        java.args(["-XX:+DisplayVMOutputToStderr", "-Xlog:disable", "-Xlog:all=warning:stderr"]);
        java.args(agent.map(|agent| format!("-javaagent:{agent}")));
        java.arg("-cp").arg(env::join_paths([&self.classes, &self.jars.join("*")])?).args([MAIN, self.driver]);
        let mut process = java.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().context("java")?;
        let (input, output) = process.stdin.take().zip(process.stdout.take()).context("the JVM has no pipes")?;
        Ok(Jvm { process, input, output: BufReader::with_capacity(1 << 16, output) })
    }
}

fn hash_files(folder: &Path, hasher: &mut DefaultHasher) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        let about = fs::metadata(&path)?;
        if about.is_dir() {
            hash_files(&path, hasher)?;
        } else {
            (path, about.len(), about.modified()?).hash(hasher);
        }
    }
    Ok(())
}

/// A running driver. It ends when its input is closed.
pub struct Jvm {
    process: Child,
    input: ChildStdin,
    output: BufReader<ChildStdout>,
}

impl Jvm {
    /// Sends a message, and waits for the reply.
    pub fn call(&mut self, message: &[u8]) -> anyhow::Result<Bytes> {
        self.exchange(message).context("the JVM has not replied")
    }

    fn exchange(&mut self, message: &[u8]) -> io::Result<Bytes> {
        self.input.write_all(&[&(message.len() as u32).to_be_bytes(), message].concat())?;
        let mut length = [0; 4];
        self.output.read_exact(&mut length)?;
        // No reply has 16 MiB, and any text reads as a greater length.
        if length[0] != 0 {
            return Err(io::Error::other("it has printed text to standard output, perhaps because of a flag"));
        }
        let mut reply = vec![0; u32::from_be_bytes(length) as usize];
        self.output.read_exact(&mut reply)?;
        Ok(reply.into())
    }

    /// Waits until the JVM has ended, and so has written its coverage.
    pub fn stop(mut self) -> anyhow::Result<()> {
        drop(self.input);
        let status = self.process.wait()?;
        ensure!(status.success(), "the JVM ended with {status}");
        Ok(())
    }
}

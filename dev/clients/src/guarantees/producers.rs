//! A client program in the mode `producers`. One process holds many producers, so that a run does not pay for the
//! start of an interpreter or a JVM.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{BufRead as _, BufReader, Write as _};
use std::path::Path;
use std::process::{Child, ChildStdin, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use serde_json::Value;

use super::history::History;
use crate::install::Installed;

/// The longest wait for anything. Only a run that fails waits this long.
pub(super) const TIMEOUT: Duration = Duration::from_secs(30);

/// Where the lines about each producer go. `None` once the program's output has ended.
type Routes = Mutex<Option<BTreeMap<String, Sender<Value>>>>;

/// The running program. Dropping it kills the process.
pub(super) struct Producers {
    child: Child,
    stdin: Mutex<ChildStdin>,
    routes: Arc<Routes>,
    pub(super) versions: String,
}

impl Drop for Producers {
    fn drop(&mut self) {
        // These two calls fail only if the process has already exited.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

impl Producers {
    /// Starts the program. Its standard error goes to the file `log`.
    pub(super) fn start(installed: &Installed, log: &Path) -> anyhow::Result<Producers> {
        let mut command = installed.command();
        command.args(["--mode", "producers"]).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(File::create(log)?);
        let mut child = command.spawn().with_context(|| format!("{command:?}"))?;
        let (stdin, stdout) = child.stdin.take().zip(child.stdout.take()).context("the program has no pipes")?;
        let lines = BufReader::new(stdout).lines().map_while(Result::ok);
        let mut lines = lines.map(|line| serde_json::from_str::<Value>(&line).unwrap_or_default());
        let routes = Arc::new(Mutex::new(Some(BTreeMap::new())));
        let mut producers = Producers { child, stdin: stdin.into(), routes: routes.clone(), versions: String::new() };
        let versions = lines.next().and_then(|line| line[1].as_str().map(str::to_owned));
        let errors = || std::fs::read_to_string(log).unwrap_or_default();
        producers.versions = versions.with_context(|| format!("{command:?} printed no versions: {}", errors()))?;
        std::thread::spawn(move || {
            for line in lines {
                let routes = routes.lock().unwrap_or_else(PoisonError::into_inner);
                if let Some(route) = line[1].as_str().and_then(|name| routes.as_ref()?.get(name)) {
                    // Fails only if the run is over.
                    let _ = route.send(line);
                }
            }
            *routes.lock().unwrap_or_else(PoisonError::into_inner) = None;
        });
        Ok(producers)
    }

    /// Chooses a name for a producer and its topic. The producer is not open yet.
    pub(super) fn add(&self) -> anyhow::Result<Producer<'_>> {
        static COUNT: AtomicUsize = AtomicUsize::new(0);
        let name = format!("run-{}", COUNT.fetch_add(1, Ordering::Relaxed));
        let (route, lines) = channel();
        let mut routes = self.routes.lock().unwrap_or_else(PoisonError::into_inner);
        routes.as_mut().context("the program has exited")?.insert(name.clone(), route);
        Ok(Producer { program: self, name, lines, is_open: false, history: History::default() })
    }
}

/// One producer of the program. Dropping it closes it.
pub(super) struct Producer<'a> {
    program: &'a Producers,
    pub(super) name: String,
    lines: Receiver<Value>,
    is_open: bool,
    pub(super) history: History,
}

impl Drop for Producer<'_> {
    fn drop(&mut self) {
        if self.is_open {
            // Fails only if the program has exited, which the next run reports.
            let _ = self.command("close", &[]);
        }
    }
}

impl Producer<'_> {
    /// Returns the client's error if it rejects the settings.
    pub(super) fn open(
        &mut self,
        bootstrap: &str,
        timeout: Duration,
        settings: Vec<String>,
    ) -> anyhow::Result<Option<String>> {
        self.command("open", &[vec![bootstrap.to_owned(), timeout.as_millis().to_string()], settings].concat())?;
        self.is_open = true;
        let line = self.next_line(Instant::now() + TIMEOUT).context("the producer did not open")?;
        Ok((line[0] != "opened").then(|| line[2].to_string()))
    }

    /// Sends a record to each of the first `partitions` partitions. Returns when the library has them all.
    pub(super) fn send(&mut self, partitions: i32) -> anyhow::Result<()> {
        let words: Vec<_> = (self.history.sent.len()..).zip(0..partitions).map(|(n, p)| format!("{n}:{p}")).collect();
        self.history.sent.extend(0..partitions);
        self.command("send", &words)?;
        let deadline = Instant::now() + TIMEOUT;
        while self.next_line(deadline).context("the client did not take a record")?[0] != "queued" {}
        Ok(())
    }

    /// Waits until the first `count` records are acknowledged or have failed.
    pub(super) fn settle(&mut self, count: usize) -> anyhow::Result<()> {
        let deadline = Instant::now() + TIMEOUT;
        while let Some(number) = (0..count).find(|number| !self.history.is_settled(*number)) {
            self.next_line(deadline).with_context(|| format!("record {number} got no result"))?;
        }
        Ok(())
    }

    pub(super) fn settle_all(&mut self) -> anyhow::Result<()> {
        self.settle(self.history.sent.len())
    }

    fn command(&self, command: &str, words: &[String]) -> anyhow::Result<()> {
        let line = [&[command.to_owned(), self.name.clone()], words].concat().join(" ") + "\n";
        let mut stdin = self.program.stdin.lock().unwrap_or_else(PoisonError::into_inner);
        stdin.write_all(line.as_bytes()).context("the program has exited")
    }

    /// Waits for a line, and adds it to the history if it is a record's result.
    fn next_line(&mut self, deadline: Instant) -> anyhow::Result<Value> {
        let line = self.lines.recv_timeout(deadline.saturating_duration_since(Instant::now()))?;
        if line[0] == "settled" {
            let number = line[2].as_u64().map(|number| number as usize);
            let Some(number) = number.filter(|n| *n < self.history.sent.len()) else { bail!("unexpected line {line}") };
            ensure!(!self.history.is_settled(number), "record {number} got a second result: {line}");
            match line[3].as_str() {
                Some(error) => drop(self.history.failed.insert(number, error.to_owned())),
                None => drop(self.history.acknowledged.insert(number)),
            }
        }
        Ok(line)
    }
}

//! A running client program. Its output is parsed into a [`Report`] as it arrives, and the process is killed when
//! dropped.

use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, ExitStatus, Stdio};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};

use crate::install::Installed;
use crate::report::{Records, Report};

/// A client process and its report so far.
#[derive(Debug)]
pub(crate) struct Program {
    child: Child,
    stdin: Option<ChildStdin>,
    report: Arc<Mutex<Report>>,
    reader: Option<JoinHandle<()>>,
    log: PathBuf,
}

impl Drop for Program {
    fn drop(&mut self) {
        // These two calls fail only if the process has already exited.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

impl Program {
    /// Starts the program with these arguments. Its standard error goes to the file `log`.
    pub(crate) fn start(
        installed: &Installed,
        arguments: &[String],
        log: &Path,
        records: &Arc<Records>,
        headers: bool,
    ) -> anyhow::Result<Program> {
        let mut command = installed.command();
        let stderr = fs::File::create(log).with_context(|| log.display().to_string())?;
        command.args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(stderr);
        let mut child = command.spawn().with_context(|| format!("{command:?}"))?;
        let (stdin, stdout) = (child.stdin.take(), child.stdout.take().context("cannot read its standard output")?);
        let report = Arc::new(Mutex::new(Report::default()));
        let (records, shared) = (records.clone(), report.clone());
        let reader = std::thread::spawn(move || {
            for line in BufReader::new(stdout).lines().map_while(Result::ok) {
                shared.lock().unwrap_or_else(PoisonError::into_inner).parse_line(&line, &records, headers);
            }
        });
        Ok(Program { child, stdin, report, reader: Some(reader), log: log.to_path_buf() })
    }

    /// The report so far.
    pub(crate) fn report(&self) -> MutexGuard<'_, Report> {
        self.report.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The report, for sharing with another task.
    pub(crate) fn shared_report(&self) -> Arc<Mutex<Report>> {
        self.report.clone()
    }

    /// Kills the process with SIGKILL, and reads the rest of its output.
    pub(crate) fn kill(&mut self) -> anyhow::Result<()> {
        ensure!(self.ended().is_none(), "it exited before it was killed: {}", self.stderr_tail());
        self.child.kill()?;
        self.child.wait()?;
        self.hear_all()
    }

    /// Reads the rest of the output of a process that has exited.
    pub(crate) fn hear_all(&mut self) -> anyhow::Result<()> {
        match self.reader.take().map(JoinHandle::join) {
            Some(Err(_)) => bail!("cannot read its output"),
            _ => Ok(()),
        }
    }

    /// Lets the program continue writing. It waits for this signal before each of the records that its options `--gate`
    /// and `--second-gate` name.
    pub(crate) fn open_gate(&mut self) {
        self.tell("go");
    }

    /// Writes a line to the program's standard input.
    pub(crate) fn tell(&mut self, line: &str) {
        if let Some(stdin) = &mut self.stdin {
            // Fails only if the process has exited, which is detected when waiting for it.
            let _ = stdin.write_all(format!("{line}\n").as_bytes()).and_then(|()| stdin.flush());
        }
    }

    /// Lets the program finish, after everything expected has been seen.
    pub(crate) fn release(&mut self) {
        self.stdin = None;
    }

    /// The exit status, if the process has exited.
    pub(crate) fn ended(&mut self) -> Option<ExitStatus> {
        self.child.try_wait().ok().flatten()
    }

    /// Waits for the process to exit and for the last of its output. Fails if the exit status is not success, or the
    /// `done` line is missing.
    pub(crate) async fn finish(&mut self, within: Duration) -> anyhow::Result<()> {
        let deadline = Instant::now() + within;
        let status = loop {
            match self.ended() {
                Some(status) => break status,
                None if Instant::now() >= deadline => bail!("it did not exit within {} s", within.as_secs()),
                None => tokio::time::sleep(Duration::from_millis(10)).await,
            }
        };
        self.hear_all()?;
        if !status.success() {
            bail!("it exited with {status}: {}", self.stderr_tail());
        }
        if !self.report().done {
            bail!("it exited before it was done: {}", self.stderr_tail());
        }
        Ok(())
    }

    /// The last line of its standard error that names an error or an exception, or else the last line.
    pub(crate) fn last_error(&self) -> String {
        let text = fs::read(&self.log).unwrap_or_default();
        let text = String::from_utf8_lossy(&text);
        // The lines of a stack trace are indented.
        let mut lines = text.lines().rev().filter(|line| line.starts_with(|c: char| !c.is_whitespace()));
        let names_error = |line: &&str| line.contains("Error") || line.contains("Exception");
        let line = lines.clone().take(5).find(names_error).or(lines.next());
        line.unwrap_or_default().chars().take(400).collect()
    }

    /// The end of its standard error, on one line.
    pub(crate) fn stderr_tail(&self) -> String {
        let text = fs::read(&self.log).unwrap_or_default();
        let text = String::from_utf8_lossy(&text);
        let lines: Vec<&str> = text.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
        let last = lines[lines.len().saturating_sub(3)..].join(" / ");
        last.chars().skip(last.chars().count().saturating_sub(400)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    async fn run(script: &str) -> (anyhow::Result<()>, usize) {
        let dir = tempfile::tempdir().unwrap();
        let records = Arc::new(Records::new(b"aaaabbbb", 4, 2));
        let installed = Installed::plain("/bin/sh", &["-c", script]);
        let mut program = Program::start(&installed, &[], &dir.path().join("log"), &records, true).unwrap();
        program.release();
        let outcome = program.finish(Duration::from_secs(20)).await;
        let acknowledged = program.report().acknowledged.len();
        (outcome, acknowledged)
    }

    #[tokio::test]
    async fn only_a_successful_exit_after_done_passes() {
        let acknowledge = r#"echo '["acknowledged",0,0,0]';"#;
        let (outcome, acknowledged) = run(&format!(r#"{acknowledge} read x; echo '["done"]'"#)).await;
        assert_eq!((outcome.is_ok(), acknowledged), (true, 1));
        let (outcome, acknowledged) = run(&format!("{acknowledge} exit 0")).await;
        assert_eq!((outcome.is_err(), acknowledged), (true, 1));
        let (outcome, _) = run(r#"echo '["done"]'; echo no luck >&2; exit 3"#).await;
        let why = outcome.unwrap_err().to_string();
        assert!(why.contains('3') && why.contains("no luck"), "{why}");
    }
}

//! Starts a process, waits for its ready line, keeps its output, signals it, and kills it when it is dropped.
//!
//! A [`Cluster`](crate::cluster::Cluster) starts its nodes this way, and so does every test. The process stays in the
//! process group of its parent, so that Ctrl-C at a terminal ends it too.

use std::fs::File;
use std::io::{self, BufRead, BufReader};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

/// The pause between two polls of a process.
pub(crate) const POLL: Duration = Duration::from_millis(2);
/// Number of lines in [`Process::tail`].
const TAIL: usize = 20;

/// A running process. Dropping it kills the process, even in a panic.
#[derive(Debug)]
pub struct Process {
    child: Child,
    /// The mutex only makes the type `Sync`.
    unread: Mutex<Receiver<String>>,
    stdout: Vec<String>,
    /// A file, not a pipe: a message can be read as soon as the process has written it.
    stderr: File,
    /// Whether `stderr` has no name, and so disappears with this value.
    stderr_is_temporary: bool,
}

impl Process {
    /// Starts a command and does not wait for it. Its standard input is left as the caller set it. If a panic drops the
    /// process, the end of its output is printed.
    pub fn spawn(command: &mut Command) -> io::Result<Process> {
        let mut process = Process::spawn_with_log(command, tempfile::tempfile()?)?;
        process.stderr_is_temporary = true;
        Ok(process)
    }

    /// Like [`Process::spawn`], with standard error in a file that is open for reading and writing.
    pub(crate) fn spawn_with_log(command: &mut Command, stderr: File) -> io::Result<Process> {
        let mut child = command.stdout(Stdio::piped()).stderr(stderr.try_clone()?).spawn()?;
        let (sender, unread) = mpsc::channel();
        if let Some(stdout) = child.stdout.take() {
            // Reads to the end, so that the process never blocks on a full pipe.
            let lines = BufReader::new(stdout).split(b'\n').map_while(Result::ok);
            let mut lines = lines.map(|line| String::from_utf8_lossy(&line).into_owned());
            std::thread::spawn(move || lines.try_for_each(|line| sender.send(line)));
        }
        Ok(Process { child, unread: Mutex::new(unread), stdout: Vec::new(), stderr, stderr_is_temporary: false })
    }

    /// The process id.
    pub fn id(&self) -> u32 {
        self.child.id()
    }

    /// Waits for the next line of standard output. Fails with `TimedOut` if none comes, and with another kind of error
    /// if the process exits first.
    pub fn next_line(&mut self, within: Duration) -> io::Result<&str> {
        let deadline = Instant::now() + within;
        match self.unread.get_mut().unwrap_or_else(PoisonError::into_inner).recv_timeout(within) {
            Ok(line) => self.stdout.push(line),
            Err(RecvTimeoutError::Timeout) => return Err(io::ErrorKind::TimedOut.into()),
            Err(RecvTimeoutError::Disconnected) => {
                let status = self.wait(deadline.saturating_duration_since(Instant::now()))?;
                return Err(io::Error::other(format!("it exited ({status})")));
            }
        }
        Ok(self.stdout.last().map_or("", String::as_str))
    }

    /// Waits for the line that starts with `ready`, unless it has come already. Fails like [`Process::next_line`].
    pub fn wait_ready(&mut self, within: Duration) -> io::Result<()> {
        let deadline = Instant::now() + within;
        let mut is_ready = self.ready_line().is_some();
        while !is_ready {
            is_ready = is_ready_line(self.next_line(deadline.saturating_duration_since(Instant::now()))?);
        }
        Ok(())
    }

    /// The ready line, once [`Process::wait_ready`] has seen it.
    pub fn ready_line(&self) -> Option<&str> {
        self.stdout.iter().map(String::as_str).find(|line| is_ready_line(line))
    }

    /// `host:port` of every node, separated by commas. Empty before the ready line.
    pub fn bootstrap(&self) -> &str {
        self.announced("bootstrap=").unwrap_or_default()
    }

    /// [`Process::bootstrap`] as a list.
    pub fn addresses(&self) -> Vec<String> {
        self.bootstrap().split_terminator(',').map(str::to_owned).collect()
    }

    /// `host:port` of the control address, if the ready line names one.
    pub fn control(&self) -> Option<&str> {
        self.announced("control=")
    }

    fn announced(&self, prefix: &str) -> Option<&str> {
        self.ready_line()?.split_whitespace().find_map(|word| word.strip_prefix(prefix))
    }

    /// The lines of standard output that were read so far.
    pub fn stdout(&self) -> &[String] {
        &self.stdout
    }

    /// All that the process has written to standard error so far.
    pub fn stderr(&self) -> String {
        match bellwether_process::read_output(&self.stderr) {
            Ok(bytes) => String::from_utf8_lossy(&bytes).into_owned(),
            Err(error) => format!("cannot read the standard error: {error}"),
        }
    }

    /// The end of the output, for an error message: standard output without the ready line, then standard error.
    pub fn tail(&mut self) -> String {
        self.stdout.extend(self.unread.get_mut().unwrap_or_else(PoisonError::into_inner).try_iter());
        let stderr = self.stderr();
        let stdout = self.stdout.iter().map(String::as_str).filter(|line| !is_ready_line(line));
        let lines: Vec<&str> = stdout.chain(stderr.lines()).collect();
        lines[lines.len().saturating_sub(TAIL)..].join("\n")
    }

    /// Closes standard input, if it is a pipe.
    pub fn close_stdin(&mut self) {
        self.child.stdin = None;
    }

    /// The exit status, if the process has exited.
    pub fn exited(&mut self) -> Option<ExitStatus> {
        self.child.try_wait().ok().flatten()
    }

    /// Waits until the process exits. Fails with `TimedOut` if it does not.
    pub fn wait(&mut self, within: Duration) -> io::Result<ExitStatus> {
        let deadline = Instant::now() + within;
        loop {
            match self.child.try_wait()? {
                Some(status) => return Ok(status),
                None if Instant::now() >= deadline => return Err(io::ErrorKind::TimedOut.into()),
                None => std::thread::sleep(POLL),
            }
        }
    }

    /// Sends SIGTERM and does not wait. On Windows, it closes standard input instead, which must be a pipe.
    pub fn terminate(&mut self) -> io::Result<()> {
        self.signal(bellwether_process::terminate)
    }

    /// Sends SIGTERM and waits like [`Process::wait`].
    pub fn stop(&mut self, within: Duration) -> io::Result<ExitStatus> {
        self.terminate()?;
        self.wait(within)
    }

    /// Sends SIGKILL and waits until the process is gone.
    pub fn kill(&mut self) {
        // Both fail only if the process has already exited.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }

    /// Sends SIGSTOP: the process stays alive but does nothing until [`Process::resume`]. Fails on Windows.
    pub fn pause(&mut self) -> io::Result<()> {
        self.signal(bellwether_process::pause)
    }

    /// Sends SIGCONT.
    pub fn resume(&mut self) -> io::Result<()> {
        self.signal(bellwether_process::resume)
    }

    fn signal(&mut self, send: fn(&mut Child) -> io::Result<()>) -> io::Result<()> {
        // Once its status has been collected, the id may belong to another process.
        if let Some(status) = self.child.try_wait()? {
            return Err(io::Error::other(format!("it exited ({status})")));
        }
        send(&mut self.child)
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill();
        if self.stderr_is_temporary && std::thread::panicking() {
            eprintln!("the end of the output of process {}:\n{}", self.id(), self.tail());
        }
    }
}

fn is_ready_line(line: &str) -> bool {
    line.starts_with("ready ")
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    const TIMEOUT: Duration = Duration::from_secs(60);

    fn shell(script: &str) -> Process {
        Process::spawn(Command::new("/bin/sh").args(["-c", script]).stdin(Stdio::piped())).unwrap()
    }

    #[test]
    fn the_ready_line_gives_the_addresses_and_all_output_is_kept() {
        let ready = "echo ready bootstrap=a:1,b:2 ms=3 control=c:4";
        let mut process = shell(&format!("echo one >&2; echo early; {ready}; read x; echo two >&2; exit 5"));
        assert_eq!((process.bootstrap(), process.addresses().len(), process.control()), ("", 0, None));
        process.wait_ready(TIMEOUT).unwrap();
        assert_eq!((process.addresses(), process.control()), (vec!["a:1".into(), "b:2".into()], Some("c:4")));
        assert_eq!(process.stderr(), "one\n");
        assert_eq!(process.wait(Duration::ZERO).unwrap_err().kind(), io::ErrorKind::TimedOut);
        process.close_stdin();
        assert_eq!(process.wait(TIMEOUT).unwrap().code(), Some(5));
        assert_eq!(process.tail(), "early\none\ntwo");
    }

    #[test]
    fn an_exit_is_told_apart_from_silence_and_gets_no_signal() {
        let mut silent = shell("read x");
        assert_eq!(silent.wait_ready(Duration::from_millis(10)).unwrap_err().kind(), io::ErrorKind::TimedOut);
        let mut gone = shell("exit 7");
        for error in [gone.wait_ready(TIMEOUT), gone.terminate(), gone.pause()] {
            assert_eq!(error.unwrap_err().to_string(), "it exited (exit status: 7)");
        }
    }
}

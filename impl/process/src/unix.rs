//! Processes on Linux and macOS.

mod ports;

use std::ffi::OsStr;
use std::fs::File;
use std::os::unix::fs::FileExt as _;
use std::os::unix::process::CommandExt as _;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::task::Poll;
use std::{env, io};

use rustix::process::{Pid, Signal, WaitId, WaitIdOptions, WaitIdStatus, kill_process, kill_process_group, waitid};
use tokio::signal::unix::{SignalKind, signal};

/// Whether a process can be paused.
pub const CAN_PAUSE: bool = true;

/// Runs the program's main function. The main thread has a stack of 8 MiB.
pub fn run_main<T: Send>(main: impl FnOnce() -> T + Send) -> T {
    main()
}

/// Starts this program again in the same process, with these variables added to its environment. Returns if it has
/// them all already, with whatever values, or if the program cannot be started.
pub fn restart_with(variables: &[(&str, &str)]) -> io::Result<()> {
    let missing = Vec::from_iter(variables.iter().copied().filter(|(name, _)| env::var_os(name).is_none()));
    if missing.is_empty() {
        return Ok(());
    }
    let mut arguments = env::args_os();
    let name = arguments.next().unwrap_or_default();
    Err(Command::new(env::current_exe()?).arg0(name).args(arguments).envs(missing).exec())
}

/// Whether a terminal interprets colour codes.
pub fn terminal_has_colours() -> bool {
    true
}

/// The command that runs a line in the system's shell.
pub fn shell(line: &str) -> Command {
    let mut command = Command::new("sh");
    command.arg("-c").arg(line);
    command
}

/// The command for a program that the user has named, found as the system's shell would find it.
pub fn program(name: impl AsRef<OsStr>) -> Command {
    Command::new(name)
}

/// Keeps Ctrl-C at the terminal from reaching the command.
pub fn detach(command: &mut Command) -> &mut Command {
    command.process_group(0)
}

/// Prepares `bellwether broker` for [`terminate`].
pub fn make_stoppable(broker: &mut Command) -> &mut Command {
    broker.stdin(Stdio::null())
}

/// Asks a process to stop.
pub fn terminate(child: &mut Child) -> io::Result<()> {
    Ok(kill_process(Pid::from_child(child), Signal::TERM)?)
}

/// Pauses a process, and returns when it has stopped.
pub fn pause(child: &mut Child) -> io::Result<()> {
    kill_process(Pid::from_child(child), Signal::STOP)?;
    // The process's threads keep running until one of them has taken the signal, so wait until it has stopped.
    let options = WaitIdOptions::STOPPED | WaitIdOptions::EXITED | WaitIdOptions::NOWAIT;
    waitid(WaitId::Pid(Pid::from_child(child)), options)?;
    Ok(())
}

/// Resumes a paused process.
pub fn resume(child: &mut Child) -> io::Result<()> {
    Ok(kill_process(Pid::from_child(child), Signal::CONT)?)
}

/// Reads the file that a process writes its output to. The process shares the file's position, which must not move.
pub fn read_output(file: &File) -> io::Result<Vec<u8>> {
    let mut bytes = vec![0; file.metadata()?.len() as usize];
    file.read_exact_at(&mut bytes, 0).map(|()| bytes)
}

/// The requests to stop this process. Once they are listened for, they do not end it by themselves.
#[derive(Debug)]
pub struct Interrupts(Vec<tokio::signal::unix::Signal>);

impl Interrupts {
    /// Listens for SIGINT and SIGTERM.
    pub fn listen() -> io::Result<Interrupts> {
        Ok(Interrupts(vec![signal(SignalKind::interrupt())?, signal(SignalKind::terminate())?]))
    }

    /// Also listens for the closing of the terminal, unless this process ignores SIGHUP, as it does under `nohup`.
    pub fn with_hang_up(mut self) -> io::Result<Interrupts> {
        if !ignores_hang_up() {
            self.0.push(signal(SignalKind::hangup())?);
        }
        Ok(self)
    }

    /// Waits for the next request.
    pub async fn next(&mut self) {
        std::future::poll_fn(|context| match self.0.iter_mut().any(|signal| signal.poll_recv(context).is_ready()) {
            true => Poll::Ready(()),
            false => Poll::Pending,
        })
        .await;
    }
}

/// Safe code cannot call `sigaction`. But a child inherits an ignored signal, so it survives its own SIGHUP only then.
fn ignores_hang_up() -> bool {
    let mut child = Command::new("/bin/sh");
    child.args(["-c", "kill -s HUP $$"]).output().is_ok_and(|output| output.status.success())
}

/// A process together with all processes that it starts. Dropping it kills them.
#[derive(Debug)]
pub struct Group(Child);

impl Group {
    /// Starts the command, without standard input.
    pub fn start(mut command: Command) -> io::Result<Group> {
        detach(&mut command).stdin(Stdio::null()).spawn().map(Group)
    }

    /// Whether the first process has ended.
    pub fn has_ended(&mut self) -> bool {
        !matches!(self.peek(), Ok(false))
    }

    /// Kills what is left of the group, and returns how its first process ended.
    pub fn end(mut self) -> io::Result<ExitStatus> {
        self.kill()
    }

    /// Pauses or resumes all its processes.
    pub fn set_paused(&mut self, is_paused: bool) -> io::Result<()> {
        self.peek()?;
        Ok(kill_process_group(Pid::from_child(&self.0), if is_paused { Signal::STOP } else { Signal::CONT })?)
    }

    /// The local ports of its processes' TCP sockets.
    pub fn ports(&self) -> io::Result<Vec<u16>> {
        if cfg!(target_os = "linux") { ports::in_proc(self.0.id()) } else { ports::by_lsof(self.0.id()) }
    }

    /// Whether the process has ended. It is not reaped, so the system cannot give its id to another group. Fails once
    /// it has been reaped.
    fn peek(&self) -> io::Result<bool> {
        let options = WaitIdOptions::EXITED | WaitIdOptions::NOHANG | WaitIdOptions::NOWAIT;
        Ok(waitid(WaitId::Pid(Pid::from_child(&self.0)), options)?.is_some_and(is_end))
    }

    fn kill(&mut self) -> io::Result<ExitStatus> {
        if self.peek().is_ok() {
            let _ = kill_process_group(Pid::from_child(&self.0), Signal::KILL);
        }
        self.0.wait()
    }
}

/// macOS also reports a stopped child to a `waitid` that asks only for ended ones (Go's `os/wait_waitid.go`).
fn is_end(status: WaitIdStatus) -> bool {
    status.exited() || status.killed() || status.dumped()
}

impl Drop for Group {
    fn drop(&mut self) {
        let _ = self.kill();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_paused_process_has_not_ended() {
        let mut group = Group::start(shell("exec sleep 600")).unwrap();
        let pid = Pid::from_child(&group.0);
        let status = |event| waitid(WaitId::Pid(pid), WaitIdOptions::NOWAIT | event).unwrap().unwrap();
        group.set_paused(true).unwrap();
        assert!(!is_end(status(WaitIdOptions::STOPPED)) && !group.has_ended());
        kill_process(pid, Signal::KILL).unwrap();
        assert!(is_end(status(WaitIdOptions::EXITED)) && group.has_ended());
    }
}

//! Processes on Windows.

use std::ffi::{OsStr, OsString};
use std::fs::File;
use std::os::windows::fs::FileExt as _;
use std::os::windows::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::{env, io, thread};

use process_wrap::std::{ChildWrapper, CommandWrap, JobObject, KillOnDrop};
use tokio::signal::windows::{CtrlBreak, CtrlC, CtrlClose, ctrl_break, ctrl_c, ctrl_close};

/// Whether a process can be paused.
pub const CAN_PAUSE: bool = false;

const CREATE_NEW_PROCESS_GROUP: u32 = 0x200;
/// The kinds of programs that [`Command`] can start.
const EXTENSIONS: [&str; 4] = [".com", ".exe", ".bat", ".cmd"];

/// Runs the program's main function with a stack of 8 MiB, which the limits on nested input assume. The main thread
/// has as little as 1 MiB.
pub fn run_main<T: Send>(main: impl FnOnce() -> T + Send) -> T {
    thread::scope(|scope| {
        let thread = thread::Builder::new().name("main".into()).stack_size(8 << 20).spawn_scoped(scope, main);
        thread.expect("a new process can start a thread").join().unwrap_or_else(|why| std::panic::resume_unwind(why))
    })
}

/// Always fails.
pub fn restart_with(_: &[(&str, &str)]) -> io::Result<()> {
    Err(unsupported("Windows cannot replace the program of a process"))
}

/// Whether a terminal interprets colour codes. Windows Terminal does, but the older console prints them.
pub fn terminal_has_colours() -> bool {
    env::var_os("WT_SESSION").is_some()
}

/// The command that runs a line in the system's shell.
pub fn shell(line: &str) -> Command {
    let mut command = Command::new(env::var_os("ComSpec").unwrap_or_else(|| "cmd.exe".into()));
    // With /S, cmd removes the outer quotes and leaves the rest as it is.
    command.raw_arg(format!("/D /S /C \"{line}\""));
    command
}

/// The command for a program that the user has named, found as the system's shell would find it. [`Command`] looks only
/// for `.exe`, but npm, Maven and Gradle are batch files.
pub fn program(name: impl AsRef<OsStr>) -> Command {
    let (name, path) = (Path::new(&name), env::var_os("PATH").unwrap_or_default());
    let is_bare = name.components().count() == 1;
    let folders = [PathBuf::from(".")].into_iter().chain(env::split_paths(&path).filter(|_| is_bare));
    let mut files = folders.flat_map(|folder| {
        let extensions = name.extension().map(|_| "").into_iter().chain(EXTENSIONS);
        extensions.map(move |extension| OsString::from_iter([folder.join(name).as_os_str(), extension.as_ref()]))
    });
    Command::new(files.find(|file| Path::new(file).is_file()).unwrap_or_else(|| name.into()))
}

/// Keeps Ctrl-C at the terminal from reaching the command.
pub fn detach(command: &mut Command) -> &mut Command {
    command.creation_flags(CREATE_NEW_PROCESS_GROUP)
}

/// Prepares `bellwether broker` for [`terminate`]. It then also ends with this process.
pub fn make_stoppable(broker: &mut Command) -> &mut Command {
    broker.arg("--until-stdin-closes").stdin(Stdio::piped())
}

/// Asks a process to stop.
pub fn terminate(child: &mut Child) -> io::Result<()> {
    child.stdin.take().map(drop).ok_or_else(|| unsupported("Windows has no SIGTERM"))
}

/// Always fails.
pub fn pause(_: &mut Child) -> io::Result<()> {
    Err(unsupported("Windows cannot pause a process"))
}

/// Always fails.
pub fn resume(child: &mut Child) -> io::Result<()> {
    pause(child)
}

fn unsupported(why: &str) -> io::Error {
    io::Error::new(io::ErrorKind::Unsupported, why)
}

/// Reads the file that a process writes its output to. The process shares the file's position, which a read moves. So
/// this makes one read that ends at the end of the file, even if the process has written more meanwhile.
pub fn read_output(file: &File) -> io::Result<Vec<u8>> {
    let mut bytes = vec![0; file.metadata()?.len() as usize + (1 << 20)];
    let read = file.seek_read(&mut bytes, 0)?;
    bytes.truncate(read);
    Ok(bytes)
}

/// The requests to stop this process. Once they are listened for, they do not end it by themselves.
#[derive(Debug)]
pub struct Interrupts(CtrlC, CtrlBreak, Option<CtrlClose>);

impl Interrupts {
    /// Listens for Ctrl-C and Ctrl-Break.
    pub fn listen() -> io::Result<Interrupts> {
        Ok(Interrupts(ctrl_c()?, ctrl_break()?, None))
    }

    /// Also listens for the closing of the terminal.
    pub fn with_hang_up(self) -> io::Result<Interrupts> {
        Ok(Interrupts(self.0, self.1, Some(ctrl_close()?)))
    }

    /// Waits for the next request.
    pub async fn next(&mut self) {
        let Interrupts(interrupt, stop, close) = self;
        tokio::select! {
            biased;
            _ = interrupt.recv() => {}
            _ = stop.recv() => {}
            Some(()) = async { close.as_mut()?.recv().await } => {}
        }
    }
}

/// A process together with all processes that it starts. Dropping it kills them, and so does the end of this process.
#[derive(Debug)]
pub struct Group(Box<dyn ChildWrapper>);

impl Group {
    /// Starts the command, without standard input.
    pub fn start(mut command: Command) -> io::Result<Group> {
        command.stdin(Stdio::null());
        CommandWrap::from(command).wrap(JobObject).wrap(KillOnDrop).spawn().map(Group)
    }

    /// Whether the first process has ended.
    pub fn has_ended(&mut self) -> bool {
        !matches!(self.first().try_wait(), Ok(None))
    }

    /// Kills what is left of the group, and returns how its first process ended.
    pub fn end(mut self) -> io::Result<ExitStatus> {
        self.kill()
    }

    /// Fails, because Windows cannot pause a process.
    pub fn set_paused(&mut self, _: bool) -> io::Result<()> {
        Err(io::ErrorKind::Unsupported.into())
    }

    /// Fails. The ports only serve to choose the process to pause.
    pub fn ports(&self) -> io::Result<Vec<u16>> {
        Err(io::ErrorKind::Unsupported.into())
    }

    fn first(&mut self) -> &mut dyn ChildWrapper {
        self.0.inner_mut().inner_mut()
    }

    fn kill(&mut self) -> io::Result<ExitStatus> {
        self.0.start_kill()?;
        self.0.wait()
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        let _ = self.kill();
    }
}

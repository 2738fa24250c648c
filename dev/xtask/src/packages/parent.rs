//! Measures how long a package takes to start a broker, and checks that the broker ends with its parent.

use std::io::{BufRead as _, BufReader};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

const LATER_STARTS: usize = 3;
const ENDS_WITHIN: Duration = Duration::from_secs(60);

/// The program starts a broker, prints its process id and the milliseconds to ready, and then reads its input.
pub(super) fn check(program: &mut Command) -> Result<String, String> {
    let first = start_and_kill(program)?;
    let later: Vec<_> = (0..LATER_STARTS).map(|_| start_and_kill(program)).collect::<Result<_, _>>()?;
    Ok(format!("ready after {first} ms the first time, then {} ms; ends when its parent is killed", later.join(", ")))
}

fn start_and_kill(program: &mut Command) -> Result<String, String> {
    let mut parent = program.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().map_err(|e| e.to_string())?;
    let line = parent.stdout.as_mut().and_then(|out| BufReader::new(out).lines().next()?.ok()).unwrap_or_default();
    let (pid, ms) = line.split_once(' ').unwrap_or_default();
    let was_running = running(pid);
    parent.kill().and_then(|()| parent.wait()).map_err(|e| format!("cannot kill the parent: {e}"))?;
    if !was_running? {
        return Err(format!("no broker was running; the parent printed '{line}'"));
    }
    let killed = Instant::now();
    while running(pid)? {
        if killed.elapsed() > ENDS_WITHIN {
            return Err(format!("the broker, process {pid}, outlived its parent"));
        }
        std::thread::sleep(Duration::from_millis(10));
    }
    Ok(ms.to_owned())
}

/// An orphan that has ended stays a zombie in a container without an init process.
fn running(pid: &str) -> Result<bool, String> {
    let state = Command::new("ps").args(["-o", "stat=", "-p", pid]).output().map_err(|e| format!("ps: {e}"))?;
    Ok(state.stdout.trim_ascii().first().is_some_and(|letter| *letter != b'Z'))
}

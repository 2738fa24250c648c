//! A process of the user's test or application, together with all processes that it starts.

use std::io;
use std::os::unix::process::CommandExt as _;
use std::process::{Child, Command, ExitStatus, Stdio};

use rustix::process::{Pid, Signal, WaitId, WaitIdOptions, kill_process_group, waitid};

/// A process in a group of its own. Dropping it kills the whole group.
pub(super) struct Group(Child);

impl Group {
    pub fn start(command: &mut Command) -> io::Result<Group> {
        command.stdin(Stdio::null()).process_group(0).spawn().map(Group)
    }

    /// Whether the process has ended. It is not reaped until [`Group::end`], so the system cannot give its id to
    /// another group.
    pub fn has_ended(&self) -> bool {
        let options = WaitIdOptions::EXITED | WaitIdOptions::NOHANG | WaitIdOptions::NOWAIT;
        !matches!(waitid(WaitId::Pid(Pid::from_child(&self.0)), options), Ok(None))
    }

    /// Kills what is left of the group, and returns how its first process ended.
    pub fn end(mut self) -> io::Result<ExitStatus> {
        self.kill()
    }

    fn kill(&mut self) -> io::Result<ExitStatus> {
        let (pid, options) =
            (Pid::from_child(&self.0), WaitIdOptions::EXITED | WaitIdOptions::NOHANG | WaitIdOptions::NOWAIT);
        // This fails once the process has been waited for.
        if waitid(WaitId::Pid(pid), options).is_ok() {
            let _ = kill_process_group(pid, Signal::KILL);
        }
        self.0.wait()
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        let _ = self.kill();
    }
}

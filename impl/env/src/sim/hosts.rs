//! Hosts, the processes that run on them one after another, and the faults that stop them.

use std::collections::BTreeMap;
use std::time::Duration;

use tokio::time::Instant;

use super::tasks::Task;
use super::{World, process};

/// The number of a simulated machine.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct HostId(pub u32);

/// A process: its machine, and its number among the processes of that machine, counted from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Process {
    /// The host that it runs on.
    pub host: HostId,
    pub(super) incarnation: u32,
}

impl Process {
    /// Everything outside of the simulated processes: the simulation itself and its clients. It is never killed.
    pub const OUTSIDE: Process = Process { host: HostId(0), incarnation: 0 };
}

#[derive(Default, Debug)]
pub(super) struct Hosts(BTreeMap<HostId, Host>);

#[derive(Default, Debug)]
struct Host {
    /// The current process, or the last one.
    incarnation: u32,
    runs: bool,
    /// While the process is paused: the tasks that are ready to run.
    paused: Option<Vec<Task>>,
    /// The process's only thread is blocked on the disk until this time.
    busy: Option<Instant>,
    /// How far its wall clock is off, in µs.
    skew: i64,
}

/// Whether a task may run.
pub(super) enum Gate {
    Open,
    Paused,
    Until(Instant),
    Gone,
}

impl Hosts {
    pub(super) fn gate(&mut self, process: Process, now: Instant) -> Gate {
        if process == Process::OUTSIDE {
            return Gate::Open;
        }
        match self.0.get(&process.host) {
            Some(host) if !host.runs || host.incarnation != process.incarnation => Gate::Gone,
            Some(Host { paused: Some(_), .. }) => Gate::Paused,
            Some(Host { busy: Some(until), .. }) if *until > now => Gate::Until(*until),
            Some(_) => Gate::Open,
            None => Gate::Gone,
        }
    }

    pub(super) fn park(&mut self, task: Task) {
        if let Some(Host { paused: Some(parked), .. }) = self.0.get_mut(&task.process.host) {
            parked.push(task);
        }
    }

    pub(super) fn runs(&self, process: Process) -> bool {
        let host = self.0.get(&process.host);
        process == Process::OUTSIDE || host.is_some_and(|host| host.runs && host.incarnation == process.incarnation)
    }

    pub(super) fn skew(&self, host: HostId) -> i64 {
        self.0.get(&host).map_or(0, |host| host.skew)
    }
}

/// Processes and clocks.
impl World {
    /// Starts a process on a host, after killing the host's previous process. `main` and the tasks that it spawns
    /// belong to the new process.
    pub fn start<F: Future<Output: Send + 'static> + Send + 'static>(
        &self,
        host: HostId,
        main: F,
    ) -> crate::task::JoinHandle<F::Output> {
        self.kill(host);
        let process = {
            let mut hosts = self.hosts.lock();
            let started = hosts.0.entry(host).or_default();
            started.incarnation += 1;
            started.runs = true;
            Process { host, incarnation: started.incarnation }
        };
        self.reset_old(process);
        crate::task::JoinHandle::simulated(self.tasks.spawn(process, main))
    }

    /// Runs `act` in the process on a host, between two of its tasks. If no process is running, `act` still runs, for
    /// example to use the host's disk.
    pub fn inside<T>(&self, host: HostId, act: impl FnOnce() -> T) -> T {
        let incarnation = self.hosts.lock().0.get(&host).filter(|host| host.runs).map_or(0, |host| host.incarnation);
        let before = super::PROCESS.replace(Process { host, incarnation });
        let done = act();
        super::PROCESS.set(before);
        done
    }

    /// Kills the process on a host (SIGKILL). The system closes its sockets; what it has written still arrives.
    pub fn kill(&self, host: HostId) {
        if let Some(process) = self.stop(host) {
            self.close_sockets(process);
        }
    }

    /// Cuts the power of a host. Data in transit is lost, and so is what its disk had not flushed. Other hosts do not
    /// notice until it is back.
    pub fn cut_power(&self, host: HostId) {
        if let Some(process) = self.stop(host) {
            self.silence_sockets(process);
        }
        self.lose_unsynced(host);
    }

    fn stop(&self, host: HostId) -> Option<Process> {
        let (process, parked) = {
            let mut hosts = self.hosts.lock();
            let stopped = hosts.0.get_mut(&host).filter(|host| host.runs)?;
            stopped.runs = false;
            stopped.busy = None;
            (Process { host, incarnation: stopped.incarnation }, stopped.paused.take())
        };
        self.close_files(process);
        self.end(process, parked.unwrap_or_default());
        self.end(process, self.tasks.of(process));
        Some(process)
    }

    /// Whether a process runs on this host.
    pub fn runs(&self, host: HostId) -> bool {
        self.hosts.lock().0.get(&host).is_some_and(|host| host.runs)
    }

    /// Whether the process on this host is paused.
    pub fn is_paused(&self, host: HostId) -> bool {
        self.hosts.lock().0.get(&host).is_some_and(|host| host.paused.is_some())
    }

    /// Pauses a process (SIGSTOP).
    pub fn pause(&self, host: HostId) {
        if let Some(host) = self.hosts.lock().0.get_mut(&host).filter(|host| host.runs) {
            host.paused.get_or_insert_default();
        }
    }

    /// Resumes a paused process (SIGCONT).
    pub fn resume(&self, host: HostId) {
        let parked = self.hosts.lock().0.get_mut(&host).and_then(|host| host.paused.take());
        parked.into_iter().flatten().for_each(|task| self.tasks.resume(task));
    }

    /// Sets the wall clock of a host off by this many µs. Its timers are not affected.
    pub fn set_clock(&self, host: HostId, off_by_us: i64) {
        self.hosts.lock().0.entry(host).or_default().skew = off_by_us;
    }

    /// Makes the current process, with all of its tasks, wait for its disk for this long.
    pub(crate) fn busy(&self, lasts: Duration) {
        let now = Instant::now();
        if let Some(host) = self.hosts.lock().0.get_mut(&process().host) {
            host.busy = Some(host.busy.unwrap_or(now).max(now) + lasts);
        }
    }
}

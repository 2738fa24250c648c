//! A process on a host: a runtime of its own, whose threads know which host they belong to.

use std::cell::OnceCell;
use std::future::poll_fn;
use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::task::Poll;

use parking_lot::{Condvar, Mutex, RwLock};
use tokio::runtime::{Builder, Handle, Runtime};

use super::Host;
use crate::memory;
use crate::task::{self, JoinHandle};

/// The address space that an idle process needs: a thread's stack, and its first pages of the allocator.
const IDLE: u64 = 4 << 20;
/// The same for a process that gets requests of all sizes. The allocator keeps a page of 4 MiB for each thread and each
/// of about ten sizes, so refusing records does not prevent this.
const BUSY: u64 = 48 << 20;

thread_local! {
    static PROCESS_STATE: OnceCell<Arc<ProcessState>> = const { OnceCell::new() };
}

/// Calls `ask` with the process of this thread, if it belongs to one.
pub(crate) fn with_process<T>(ask: impl FnOnce(&Arc<ProcessState>) -> T) -> Option<T> {
    PROCESS_STATE.with(|process| process.get().map(ask))
}

/// A running process. Dropping it kills it without waiting.
#[derive(Debug)]
pub struct Process {
    state: Arc<ProcessState>,
    handle: Handle,
    runtime: Mutex<Option<Runtime>>,
}

/// What the threads of a process share.
#[derive(Debug)]
pub(crate) struct ProcessState {
    pub(crate) host: Arc<Host>,
    /// How many free ports the process has asked for.
    pub(super) ports: AtomicUsize,
    paused: AtomicBool,
    killed: AtomicBool,
    /// Notified when `paused` or `killed` changes.
    changed: (Mutex<()>, Condvar),
    /// Locked for reading while a task is polled, so that a kill can wait for all polls. A task that has blocked
    /// continues outside the worker thread, where the runtime's shutdown would not wait for it.
    polling: RwLock<()>,
}

impl Process {
    /// Starts a process without tasks. The host's previous process must have been killed.
    pub fn start(host: &Arc<Host>) -> io::Result<Process> {
        // An allocation that fails would end all processes. The first time, there must be room for each.
        let hosts = host.hosts.count.load(Ordering::Relaxed);
        let needed = if host.hosts.has_run.swap(true, Ordering::Relaxed) { IDLE } else { BUSY * hosts };
        if memory::free_address_space().is_some_and(|free| free < needed) {
            let why = "too little address space is left for the nodes: raise `ulimit -v` or `ulimit -d`, or run fewer";
            return Err(io::Error::new(io::ErrorKind::OutOfMemory, why));
        }
        let (ports, paused, killed, changed, polling) = Default::default();
        let process = Arc::new(ProcessState { host: host.clone(), ports, paused, killed, changed, polling });
        let shared = process.clone();
        // With one worker, a task that blocks it pauses all tasks and timers.
        let runtime = Builder::new_multi_thread()
            .worker_threads(1)
            .max_blocking_threads(task::blocking_threads(hosts))
            .thread_name(host.id.name())
            .on_thread_start(move || PROCESS_STATE.with(|process| drop(process.set(shared.clone()))))
            .enable_all()
            .build()?;
        Ok(Process { state: process, handle: runtime.handle().clone(), runtime: Mutex::new(Some(runtime)) })
    }

    /// Starts a task in this process.
    pub fn spawn<F: Future<Output: Send + 'static> + Send + 'static>(&self, future: F) -> JoinHandle<F::Output> {
        JoinHandle::real(self.handle.spawn(self.state.clone().until_killed(Box::pin(future))))
    }

    /// Pauses the process (SIGSTOP). Its sockets stop sending and receiving. Disk operations that have begun still
    /// finish.
    pub fn pause(&self) {
        self.state.set(&self.state.paused, true);
        let process = self.state.clone();
        self.handle.spawn(async move {
            let (lock, changed) = &process.changed;
            changed.wait_while(&mut lock.lock(), |()| process.is_silent() && !process.is_killed());
        });
    }

    /// Resumes a paused process (SIGCONT).
    pub fn resume(&self) {
        self.state.set(&self.state.paused, false);
        self.state.host.hosts.network.wake();
    }

    /// Whether the process is paused.
    pub fn is_paused(&self) -> bool {
        self.state.paused.load(Ordering::Acquire)
    }

    /// Kills the process (SIGKILL). Its sockets stop sending and receiving at once. The result is ready when its
    /// threads have ended, and its sockets and files are closed.
    pub fn kill(&self) -> JoinHandle<()> {
        self.state.set(&self.state.killed, true);
        let (process, runtime) = (self.state.clone(), self.runtime.lock().take());
        task::spawn_blocking(move || {
            drop(process.polling.write());
            drop(runtime);
        })
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        if let Some(runtime) = self.runtime.get_mut().take() {
            self.state.set(&self.state.killed, true);
            runtime.shutdown_background();
        }
    }
}

impl ProcessState {
    fn set(&self, flag: &AtomicBool, on: bool) {
        let _lock = self.changed.0.lock();
        flag.store(on, Ordering::Release);
        self.changed.1.notify_all();
    }

    pub(super) fn is_killed(&self) -> bool {
        self.killed.load(Ordering::Acquire)
    }

    /// Whether the process must neither send nor receive.
    pub(super) fn is_silent(&self) -> bool {
        self.paused.load(Ordering::Acquire) || self.is_killed()
    }

    /// Runs a task of this process, which is never polled after a kill.
    pub(crate) fn until_killed<T>(
        self: Arc<Self>,
        mut task: Pin<Box<dyn Future<Output = T> + Send>>,
    ) -> impl Future<Output = T> + Send {
        poll_fn(move |context| {
            let _polling = self.polling.read();
            if self.is_killed() { Poll::Pending } else { task.as_mut().poll(context) }
        })
    }

    /// [`task::block_in_place`] for this process.
    pub(crate) fn block_in_place<T>(&self, work: impl FnOnce() -> T) -> T {
        if self.host.disk.is_instant() { work() } else { tokio::task::block_in_place(work) }
    }
}

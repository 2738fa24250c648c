//! Tasks and blocking work. A simulated task belongs to the process that started it, and ends with it.

use std::fmt;
use std::future::Future;
use std::pin::Pin;
use std::sync::{Arc, LazyLock};
use std::task::{Context, Poll};

use crate::hosted::with_process;
use crate::memory;
use crate::sim::{self, World};

/// Under a limit on the address space, there is one thread for this many bytes of it. A busy thread's stack and its
/// pages of the allocator take about an eighth of that.
const ADDRESS_SPACE_PER_THREAD: u64 = 64 << 20;
/// The same for a thread that runs blocking work, and needs little but its stack.
const ADDRESS_SPACE_PER_BLOCKING_THREAD: u64 = 16 << 20;
/// Tokio's default.
const MOST_BLOCKING_THREADS: usize = 512;

/// A future whose code is compiled once, in the crate that creates it. The body of an `async fn` is compiled again in
/// every crate that awaits it, together with all that it awaits.
pub type Boxed<'a, T> = Pin<Box<dyn Future<Output = T> + Send + 'a>>;

// Futures and closures are boxed before they reach a runtime. Otherwise each place that starts a task would compile its
// own copy of tokio's machinery and of the simulator's.
type Task<T> = Boxed<'static, T>;
type Work<T> = Box<dyn FnOnce() -> T + Send>;

/// A task ended without a result: it was aborted, it panicked, or its process is gone.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Ended;

impl fmt::Display for Ended {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the task ended without a result")
    }
}

impl std::error::Error for Ended {}

/// Waits for a task's result. Dropping it does not end the task.
#[derive(Debug)]
pub struct JoinHandle<T>(Handle<T>);

#[derive(Debug)]
enum Handle<T> {
    Real(tokio::task::JoinHandle<T>),
    Sim(sim::Joined<T>),
}

impl<T> JoinHandle<T> {
    pub(crate) fn real(task: tokio::task::JoinHandle<T>) -> JoinHandle<T> {
        JoinHandle(Handle::Real(task))
    }

    pub(crate) fn simulated(task: sim::Joined<T>) -> JoinHandle<T> {
        JoinHandle(Handle::Sim(task))
    }

    /// Ends the task the next time it waits.
    pub fn abort(&self) {
        match &self.0 {
            Handle::Real(task) => task.abort(),
            Handle::Sim(task) => task.abort(),
        }
    }

    /// The result, if the task has ended.
    pub fn now(self) -> Option<Result<T, Ended>> {
        let mut this = std::pin::pin!(self);
        match this.as_mut().poll(&mut Context::from_waker(std::task::Waker::noop())) {
            Poll::Ready(ended) => Some(ended),
            Poll::Pending => None,
        }
    }

    /// Whether the task has ended.
    pub fn is_finished(&self) -> bool {
        match &self.0 {
            Handle::Real(task) => task.is_finished(),
            Handle::Sim(task) => task.is_finished(),
        }
    }
}

impl<T> Future for JoinHandle<T> {
    type Output = Result<T, Ended>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        match &mut self.0 {
            Handle::Real(task) => Pin::new(task).poll(context).map(|ended| ended.map_err(|_| Ended)),
            Handle::Sim(task) => task.poll(context),
        }
    }
}

/// Starts a task.
pub fn spawn<F: Future<Output: Send + 'static> + Send + 'static>(future: F) -> JoinHandle<F::Output> {
    let future: Task<F::Output> = Box::pin(future);
    JoinHandle(match World::here() {
        Some(world) => Handle::Sim(world.spawn(future)),
        None => Handle::Real(match with_process(Arc::clone) {
            Some(process) => tokio::spawn(process.until_killed(future)),
            None => tokio::spawn(future),
        }),
    })
}

/// Runs blocking work on its own thread.
pub fn spawn_blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> JoinHandle<T> {
    let work: Work<T> = Box::new(work);
    JoinHandle(match World::here() {
        Some(world) => Handle::Sim(world.spawn(sim::block(work))),
        None => Handle::Real(tokio::task::spawn_blocking(work)),
    })
}

/// [`spawn_blocking`] for work that only waits for the disk. A disk in memory without a delay needs no thread.
pub async fn wait_for_disk<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> Result<T, Ended> {
    if disk_is_instant() { Ok(work()) } else { spawn_blocking(work).await }
}

/// Whether this process has a disk in memory without a delay, on which threads would only compete for a lock.
pub fn disk_is_instant() -> bool {
    with_process(|process| process.host.disk().is_instant()) == Some(true)
}

/// Runs blocking work on this thread, while its other tasks continue elsewhere.
pub fn block_in_place<T>(work: impl FnOnce() -> T) -> T {
    match with_process(Arc::clone) {
        Some(process) => process.block_in_place(work),
        None if World::is_here() => work(),
        None => tokio::task::block_in_place(work),
    }
}

/// How many threads can run in parallel, and have room in the address space.
pub fn parallelism() -> usize {
    // The query reads several files, and each node of a process needs the result.
    static REAL: LazyLock<usize> = LazyLock::new(|| {
        let processors = std::thread::available_parallelism().map_or(1, usize::from);
        room_for(ADDRESS_SPACE_PER_THREAD).clamp(1, processors)
    });
    if World::is_here() { 1 } else { *REAL }
}

/// The most threads for blocking work that each of this many runtimes may have. Further work waits for a thread. There
/// are at least two, because a task in [`block_in_place`] takes one, and may wait for work on another.
pub fn blocking_threads(runtimes: u64) -> usize {
    room_for(ADDRESS_SPACE_PER_BLOCKING_THREAD * runtimes.max(1)).clamp(2, MOST_BLOCKING_THREADS)
}

/// How many times the address space has this many bytes.
fn room_for(bytes: u64) -> usize {
    let limit = memory::capacity().and_then(|capacity| capacity.address_space);
    limit.and_then(|limit| usize::try_from(limit / bytes).ok()).unwrap_or(usize::MAX)
}

/// Lets other tasks run first.
pub async fn yield_now() {
    if !World::is_here() {
        return tokio::task::yield_now().await;
    }
    let mut yielded = false;
    std::future::poll_fn(|context| {
        if std::mem::replace(&mut yielded, true) {
            return Poll::Ready(());
        }
        context.waker().wake_by_ref();
        Poll::Pending
    })
    .await;
}

/// A set of tasks, which end when it is dropped.
#[derive(Debug)]
pub struct JoinSet<T>(Set<T>);

#[derive(Debug)]
enum Set<T> {
    Real(tokio::task::JoinSet<T>),
    Sim(Vec<sim::Joined<T>>),
}

impl<T: Send + 'static> Default for JoinSet<T> {
    fn default() -> JoinSet<T> {
        JoinSet::new()
    }
}

impl<T> Drop for JoinSet<T> {
    fn drop(&mut self) {
        if let Set::Sim(tasks) = &self.0 {
            tasks.iter().for_each(sim::Joined::abort);
        }
    }
}

impl<T: Send + 'static> JoinSet<T> {
    /// An empty set.
    pub fn new() -> JoinSet<T> {
        JoinSet(if World::is_here() { Set::Sim(Vec::new()) } else { Set::Real(tokio::task::JoinSet::new()) })
    }

    /// Number of tasks, including those that have ended but were not taken out.
    pub fn len(&self) -> usize {
        match &self.0 {
            Set::Real(tasks) => tasks.len(),
            Set::Sim(tasks) => tasks.len(),
        }
    }

    /// Whether the set is empty.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Starts a task in this set.
    pub fn spawn(&mut self, future: impl Future<Output = T> + Send + 'static) {
        let future: Task<T> = Box::pin(future);
        match &mut self.0 {
            Set::Real(tasks) => {
                match with_process(Arc::clone) {
                    Some(process) => tasks.spawn(process.until_killed(future)),
                    None => tasks.spawn(future),
                };
            }
            Set::Sim(tasks) => tasks.extend(World::here().map(|world| world.spawn(future))),
        }
    }

    /// Runs blocking work on its own thread, as a task in this set.
    pub fn spawn_blocking(&mut self, work: impl FnOnce() -> T + Send + 'static) {
        let work: Work<T> = Box::new(work);
        match &mut self.0 {
            Set::Real(tasks) => {
                tasks.spawn_blocking(work);
            }
            Set::Sim(_) => self.spawn(sim::block(work)),
        }
    }

    /// Waits for the next task to end, and takes it out. `None` if there is none left.
    pub async fn join_next(&mut self) -> Option<Result<T, Ended>> {
        match &mut self.0 {
            Set::Real(tasks) => tasks.join_next().await.map(|ended| ended.map_err(|_| Ended)),
            Set::Sim(tasks) => {
                std::future::poll_fn(|context| {
                    if tasks.is_empty() {
                        return Poll::Ready(None);
                    }
                    for at in 0..tasks.len() {
                        if let Some(task) = tasks.get_mut(at)
                            && let Poll::Ready(ended) = task.poll(context)
                        {
                            tasks.remove(at);
                            return Poll::Ready(Some(ended));
                        }
                    }
                    Poll::Pending
                })
                .await
            }
        }
    }

    /// Takes out a task that has ended, if there is one.
    pub fn try_join_next(&mut self) -> Option<Result<T, Ended>> {
        match &mut self.0 {
            Set::Real(tasks) => tasks.try_join_next().map(|ended| ended.map_err(|_| Ended)),
            Set::Sim(tasks) => {
                let at = tasks.iter().position(sim::Joined::is_finished)?;
                tasks.remove(at).take()
            }
        }
    }

    /// Waits for all tasks. Those without a result are left out.
    pub async fn join_all(mut self) -> Vec<T> {
        let mut results = Vec::with_capacity(self.len());
        while let Some(ended) = self.join_next().await {
            results.extend(ended);
        }
        results
    }

    /// Ends all tasks the next time they wait.
    pub fn abort_all(&mut self) {
        match &mut self.0 {
            Set::Real(tasks) => tasks.abort_all(),
            Set::Sim(tasks) => tasks.iter().for_each(sim::Joined::abort),
        }
    }

    /// Ends all tasks, and waits until they have.
    pub async fn shutdown(&mut self) {
        self.abort_all();
        while self.join_next().await.is_some() {}
    }
}

//! The tasks of all hosts, run one at a time in an order that the seed decides.

use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::fmt;
use std::future::Future;
use std::pin::Pin;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Weak};
use std::task::{Context, Poll, Wake, Waker};

use parking_lot::Mutex;
use tokio::time::Instant;

use super::{Process, mixed};
use crate::task::Ended;

type Work = Pin<Box<dyn Future<Output = ()> + Send>>;

/// The id of the main future, which is not a task.
const MAIN: u64 = 0;

/// The tasks of a world.
#[derive(Debug)]
pub(super) struct Tasks {
    ready: Arc<Ready>,
    main: Arc<Wakes>,
    /// By id.
    waiting: Mutex<Vec<Option<Task>>>,
    last: AtomicU64,
    polls: AtomicU64,
}

/// The tasks that can run. Their order depends on the seed and on how often each has run, never on the order of
/// wake-ups: some of tokio's channels wake waiting tasks in a random order.
#[derive(Debug)]
struct Ready {
    seed: u64,
    queue: Mutex<BinaryHeap<Reverse<(u64, u64)>>>,
    /// Wakes the tokio runtime that drives the world.
    runtime: Mutex<Option<Waker>>,
}

impl Ready {
    fn pop(&self) -> Option<u64> {
        let mut queue = self.queue.lock();
        let first @ Reverse((_, id)) = queue.pop()?;
        // A task that was resumed can be in the queue twice.
        while queue.peek() == Some(&first) {
            queue.pop();
        }
        Some(id)
    }
}

/// Makes a task ready.
#[derive(Debug)]
struct Wakes {
    task: u64,
    ready: Arc<Ready>,
    queued: AtomicBool,
    runs: AtomicU64,
    aborted: AtomicBool,
}

impl Wake for Wakes {
    fn wake(self: Arc<Self>) {
        self.wake_by_ref();
    }

    fn wake_by_ref(self: &Arc<Self>) {
        if self.queued.swap(true, Ordering::Relaxed) {
            return;
        }
        let order = mixed(self.ready.seed ^ mixed(self.task ^ (self.runs.load(Ordering::Relaxed) << 32)));
        self.ready.queue.lock().push(Reverse((order, self.task)));
        if let Some(runtime) = self.ready.runtime.lock().take() {
            runtime.wake();
        }
    }
}

/// A task and its process.
pub(super) struct Task {
    pub(super) process: Process,
    wakes: Arc<Wakes>,
    work: Work,
}

impl fmt::Debug for Task {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Task({}, {:?})", self.wakes.task, self.process)
    }
}

/// What runs next.
pub(super) enum Next {
    Main(Waker),
    Task(Task),
}

impl Tasks {
    pub(super) fn new(seed: u64) -> Tasks {
        let ready = Arc::new(Ready { seed, queue: Mutex::default(), runtime: Mutex::default() });
        let main = wakes(MAIN, &ready);
        main.wake_by_ref();
        Tasks { ready, main, waiting: Mutex::default(), last: AtomicU64::new(MAIN), polls: AtomicU64::new(0) }
    }

    /// Sets the waker of the runtime, which is woken if a task becomes ready while no task is running.
    pub(super) fn wakes(&self, runtime: &Waker) {
        *self.ready.runtime.lock() = Some(runtime.clone());
    }

    pub(super) fn polls(&self) -> u64 {
        self.polls.load(Ordering::Relaxed)
    }

    pub(super) fn spawn<F: Future<Output: Send + 'static> + Send + 'static>(
        &self,
        process: Process,
        future: F,
    ) -> Joined<F::Output> {
        let wakes = wakes(self.last.fetch_add(1, Ordering::Relaxed) + 1, &self.ready);
        let slot = Arc::new(Slot(Mutex::new(Outcome { ended: None, waiter: None })));
        let end = End(slot.clone());
        let work = Box::pin(async move {
            let result = future.await;
            end.0.settle(Ok(result));
        });
        let joined = Joined { slot, task: Arc::downgrade(&wakes) };
        wakes.wake_by_ref();
        self.put_back(Task { process, wakes, work });
        joined
    }

    /// Takes out the next task to run, if there is one.
    pub(super) fn next(&self) -> Option<Next> {
        loop {
            let id = self.ready.pop()?;
            if id == MAIN {
                ready_again(&self.main);
                return Some(Next::Main(self.main.clone().into()));
            }
            // A task that has ended may still be woken.
            if let Some(task) = self.waiting.lock().get_mut(id as usize).and_then(Option::take) {
                ready_again(&task.wakes);
                return Some(Next::Task(task));
            }
        }
    }

    /// Runs a task once.
    pub(super) fn poll(&self, mut task: Task) {
        if task.wakes.aborted.load(Ordering::Relaxed) {
            return;
        }
        self.polls.fetch_add(1, Ordering::Relaxed);
        let waker = Waker::from(task.wakes.clone());
        if task.work.as_mut().poll(&mut Context::from_waker(&waker)).is_pending() {
            self.put_back(task);
        }
    }

    /// Keeps a task until it is woken.
    fn put_back(&self, task: Task) {
        let (mut waiting, id) = (self.waiting.lock(), task.wakes.task as usize);
        if waiting.len() <= id {
            waiting.resize_with(id + 1, || None);
        }
        waiting[id] = Some(task);
    }

    /// Makes a task ready again.
    pub(super) fn resume(&self, task: Task) {
        let wakes = task.wakes.clone();
        self.put_back(task);
        // A wake-up during the pause found no task, and left this flag set. Clear it, or the next wake-up would be
        // ignored.
        wakes.queued.store(false, Ordering::Relaxed);
        wakes.wake();
    }

    /// Takes out all tasks of a process.
    pub(super) fn of(&self, process: Process) -> Vec<Task> {
        self.waiting.lock().iter_mut().filter_map(|task| task.take_if(|task| task.process == process)).collect()
    }

    /// Holds a ready task back until this time.
    pub(super) fn hold(&self, task: Task, until: Instant) {
        let wakes = task.wakes.clone();
        self.put_back(task);
        self.spawn(Process::OUTSIDE, async move {
            tokio::time::sleep_until(until).await;
            wakes.wake();
        });
    }

    /// Ends all tasks.
    pub(super) fn clear(&self) {
        // Dropping a task may start another.
        loop {
            let some = std::mem::take(&mut *self.waiting.lock());
            if some.is_empty() {
                return;
            }
            drop(some);
        }
    }
}

fn wakes(task: u64, ready: &Arc<Ready>) -> Arc<Wakes> {
    let (queued, runs, aborted) = (AtomicBool::new(false), AtomicU64::new(0), AtomicBool::new(false));
    Arc::new(Wakes { task, ready: ready.clone(), queued, runs, aborted })
}

fn ready_again(wakes: &Wakes) {
    wakes.queued.store(false, Ordering::Relaxed);
    wakes.runs.fetch_add(1, Ordering::Relaxed);
}

/// Where a task leaves its result.
struct Slot<T>(Mutex<Outcome<T>>);

struct Outcome<T> {
    ended: Option<Result<T, Ended>>,
    waiter: Option<Waker>,
}

impl<T> Slot<T> {
    fn settle(&self, result: Result<T, Ended>) {
        let waiter = {
            let mut outcome = self.0.lock();
            outcome.ended.get_or_insert(result);
            outcome.waiter.take()
        };
        if let Some(waiter) = waiter {
            waiter.wake();
        }
    }
}

/// Reports that a task has ended, even if it was dropped.
struct End<T>(Arc<Slot<T>>);

impl<T> Drop for End<T> {
    fn drop(&mut self) {
        self.0.settle(Err(Ended));
    }
}

/// Waits for a task.
pub(crate) struct Joined<T> {
    slot: Arc<Slot<T>>,
    task: Weak<Wakes>,
}

impl<T> fmt::Debug for Joined<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Joined")
    }
}

impl<T> Joined<T> {
    /// Aborts the task: it does not run again.
    pub(crate) fn abort(&self) {
        if let Some(task) = self.task.upgrade() {
            task.aborted.store(true, Ordering::Relaxed);
            // Drop the task only when its turn comes: the caller may hold a lock that the task's destructors need.
            task.wake();
        }
    }

    pub(crate) fn is_finished(&self) -> bool {
        self.slot.0.lock().ended.is_some()
    }

    pub(crate) fn take(&self) -> Option<Result<T, Ended>> {
        self.slot.0.lock().ended.take()
    }

    pub(crate) fn poll(&self, context: &Context<'_>) -> Poll<Result<T, Ended>> {
        let mut outcome = self.slot.0.lock();
        match outcome.ended.take() {
            Some(ended) => Poll::Ready(ended),
            None => {
                outcome.waiter = Some(context.waker().clone());
                Poll::Pending
            }
        }
    }
}

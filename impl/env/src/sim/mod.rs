//! A simulated world: hosts in one thread, whose clock, network, disks and random numbers all come from one seed.
//!
//! [`World::run`] creates one on this thread. From then on, the crate's other modules simulate everything, for the host
//! of the current task. The faults are methods of the [`World`]: they kill, pause and restart processes, cut the power
//! of machines, cut or slow down links, and make clocks jump and disks fail.

mod disk;
mod hosts;
mod link;
mod tasks;

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::future::{Future, poll_fn};
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::task::Poll;
use std::time::Duration;

use parking_lot::Mutex;
use tokio::time::Instant;

pub(crate) use disk::{Mounted, Opened, disk};
use hosts::{Gate, Hosts};
pub use hosts::{HostId, Process};
pub use link::Latency;
use link::Network;
pub(crate) use link::{Listener, Reader, Writer, look_up};
pub(crate) use tasks::Joined;
use tasks::Tasks;

/// The wall-clock time when a world begins: 2023-11-14.
const EPOCH: Duration = Duration::from_secs(1_700_000_000);
/// How many tasks may run while no time passes. More than that is an endless loop.
const MOST_AT_ONCE: u64 = 1_000_000;

thread_local! {
    static WORLD: RefCell<Option<Arc<World>>> = const { RefCell::new(None) };
    static PROCESS: Cell<Process> = const { Cell::new(Process::OUTSIDE) };
}

/// One simulated world.
#[derive(Debug)]
pub struct World {
    start: Instant,
    rng: Mutex<Rng>,
    hosts: Mutex<Hosts>,
    network: Mutex<Network>,
    disks: Mutex<BTreeMap<HostId, Arc<disk::Disk>>>,
    tasks: Tasks,
    /// The limit on the total number of task polls.
    most_polls: AtomicU64,
    pub(crate) held: Arc<AtomicU64>,
    pub(crate) shared: crate::memory::Shared,
}

/// What happened in a world, for reports.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Counts {
    /// How often a task ran.
    pub polls: u64,
    /// Writes to sockets.
    pub messages: u64,
}

impl World {
    /// Runs `main` in a new world, outside of all hosts, until it ends. All other tasks end with it.
    pub fn run<T, F: Future<Output = T>>(seed: u64, latency: Latency, main: impl FnOnce(Arc<World>) -> F) -> T {
        assert!(!World::is_here(), "a world inside of a world");
        let runtime = tokio::runtime::Builder::new_current_thread().enable_time().start_paused(true).build();
        #[expect(clippy::expect_used, reason = "a runtime without IO asks the system for nothing")]
        let runtime = runtime.expect("a runtime without IO");
        // Removes the world from this thread, however the run ends.
        let _leave = Leave;
        runtime.block_on(tokio::task::unconstrained(async {
            let mut rng = Rng(seed);
            let tasks = Tasks::new(rng.next());
            let world = Arc::new(World {
                start: Instant::now(),
                rng: Mutex::new(rng),
                hosts: Mutex::default(),
                network: Mutex::new(Network::new(latency)),
                disks: Mutex::default(),
                tasks,
                most_polls: AtomicU64::new(u64::MAX),
                held: Arc::default(),
                shared: Default::default(),
            });
            WORLD.set(Some(world.clone()));
            let ended = {
                let mut main = pin!(main(world.clone()));
                poll_fn(|context| world.turn(context, main.as_mut())).await
            };
            world.tasks.clear();
            ended
        }))
    }

    /// Runs all tasks that can run now.
    fn turn<T>(
        &self,
        context: &mut std::task::Context<'_>,
        mut main: std::pin::Pin<&mut impl Future<Output = T>>,
    ) -> Poll<T> {
        self.tasks.wakes(context.waker());
        // No time passes during a turn.
        let now = Instant::now();
        let most = self.most_polls.load(Ordering::Relaxed);
        assert!(
            self.polls() <= most,
            "over budget at {} ms: tasks have run more than {most} times",
            self.elapsed().as_millis()
        );
        for _ in 0..MOST_AT_ONCE {
            match self.tasks.next() {
                None => return Poll::Pending,
                Some(tasks::Next::Main(waker)) => {
                    if let Poll::Ready(ended) = main.as_mut().poll(&mut std::task::Context::from_waker(&waker)) {
                        return Poll::Ready(ended);
                    }
                }
                Some(tasks::Next::Task(task)) => {
                    let gate = self.hosts.lock().gate(task.process, now);
                    match gate {
                        Gate::Open => {
                            let before = PROCESS.replace(task.process);
                            self.tasks.poll(task);
                            PROCESS.set(before);
                        }
                        Gate::Paused => self.hosts.lock().park(task),
                        Gate::Until(then) => self.tasks.hold(task, then),
                        Gate::Gone => self.end(task.process, vec![task]),
                    }
                }
            }
        }
        panic!("endless loop at {} ms: tasks run, but no time passes", self.elapsed().as_millis());
    }

    /// The world of this thread.
    pub(crate) fn here() -> Option<Arc<World>> {
        WORLD.with_borrow(Clone::clone)
    }

    /// Calls `ask` with the world of this thread, if there is one.
    pub(crate) fn with<T>(ask: impl FnOnce(&World) -> T) -> Option<T> {
        WORLD.with_borrow(|world| world.as_deref().map(ask))
    }

    /// Whether this thread runs in a world.
    pub fn is_here() -> bool {
        WORLD.with_borrow(Option::is_some)
    }

    /// How much time has passed in this world.
    pub fn elapsed(&self) -> Duration {
        self.start.elapsed()
    }

    /// What has happened so far.
    pub fn counts(&self) -> Counts {
        Counts { polls: self.tasks.polls(), messages: self.network.lock().messages() }
    }

    /// The number of task polls so far. Another thread may call this while a task is stuck.
    pub fn polls(&self) -> u64 {
        self.tasks.polls()
    }

    /// Makes the run panic once tasks have run more often than this.
    pub fn limit_polls(&self, most: u64) {
        self.most_polls.store(most, Ordering::Relaxed);
    }

    /// A random number below `n`.
    pub fn below(&self, n: u64) -> u64 {
        self.rng.lock().below(n)
    }

    pub(crate) fn random(&self) -> u128 {
        let mut rng = self.rng.lock();
        (u128::from(rng.next()) << 64) | u128::from(rng.next())
    }

    pub(crate) fn true_wall(&self) -> Duration {
        EPOCH + self.start.elapsed()
    }

    pub(crate) fn wall(&self) -> Duration {
        let hosts = self.hosts.lock();
        let now = self.true_wall().as_micros() as i64;
        Duration::from_micros(now.saturating_add(hosts.skew(PROCESS.get().host)).max(0) as u64)
    }

    pub(crate) fn spawn<F: Future<Output: Send + 'static> + Send + 'static>(&self, future: F) -> Joined<F::Output> {
        self.tasks.spawn(PROCESS.get(), future)
    }

    /// Drops the tasks of a process that has ended. What they do while they are dropped has no effect.
    fn end(&self, process: Process, tasks: Vec<tasks::Task>) {
        let before = PROCESS.replace(process);
        drop(tasks);
        PROCESS.set(before);
    }
}

/// The process of the current task.
pub(crate) fn process() -> Process {
    PROCESS.get()
}

/// Runs blocking work as if on its own thread: a slow disk holds up only the tasks that wait for it.
pub(crate) async fn block<T>(work: impl FnOnce() -> T) -> T {
    let (done, takes) = disk::without_delay(work);
    if !takes.is_zero() {
        tokio::time::sleep(takes).await;
    }
    done
}

struct Leave;

impl Drop for Leave {
    fn drop(&mut self) {
        PROCESS.set(Process::OUTSIDE);
        let world = WORLD.take();
        drop(world);
    }
}

/// A pseudo-random number generator (splitmix64). The same seed always gives the same sequence.
#[derive(Clone, Debug)]
pub struct Rng(u64);

impl Rng {
    /// A generator with this seed.
    pub fn new(seed: u64) -> Rng {
        Rng(seed)
    }

    /// The next number.
    #[expect(clippy::should_implement_trait, reason = "it never ends")]
    pub fn next(&mut self) -> u64 {
        self.nth(1)
    }

    /// Advances by `n` numbers in constant time, and returns the last of them.
    pub fn nth(&mut self, n: u64) -> u64 {
        self.0 = self.0.wrapping_add(n.wrapping_mul(0x9e37_79b9_7f4a_7c15));
        mixed(self.0)
    }

    /// The seed of a generator that continues this one's sequence.
    pub fn state(&self) -> u64 {
        self.0
    }

    /// A number below `n`.
    pub fn below(&mut self, n: u64) -> u64 {
        self.next() % n.max(1)
    }

    /// [`Rng::below`] for indexes and lengths.
    pub fn index(&mut self, len: usize) -> usize {
        self.below(len as u64) as usize
    }

    /// A random part of `whole`, for how much data is lost or kept. It is often 0, and often all of it.
    fn part(&mut self, whole: usize) -> usize {
        match self.below(4) {
            0 => 0,
            1 => whole,
            _ => self.below(whole as u64 + 1) as usize,
        }
    }
}

/// Maps each number to a different one, without a pattern.
fn mixed(number: u64) -> u64 {
    let z = (number ^ (number >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

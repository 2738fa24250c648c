//! Divides work among threads.

use std::sync::{Mutex, OnceLock};

use rayon_core::{ThreadPool, ThreadPoolBuilder};

/// The most threads that a search uses.
pub(crate) const MOST_THREADS: usize = 256;

/// The thread pool of one search. Work is handed out every few milliseconds, which is too often to start new threads
/// each time.
pub(super) struct Threads {
    count: usize,
    /// The threads other than the caller's. A small search never starts them. If they cannot be started, the caller
    /// works alone.
    helpers: OnceLock<Option<ThreadPool>>,
}

impl Threads {
    pub(super) fn new(count: usize) -> Threads {
        Threads { count: count.clamp(1, MOST_THREADS), helpers: OnceLock::new() }
    }

    /// Does each job on one of up to `most` threads, and returns the results in the order of the jobs. Each
    /// thread has a worker of its own, which gets its jobs in ascending order.
    pub(super) fn map<J: Send, W, R: Send>(
        &self,
        most: usize,
        jobs: Vec<J>,
        worker: impl Fn() -> W + Sync,
        work: impl Fn(&mut W, J) -> R + Sync,
    ) -> Vec<R> {
        let threads = self.count.min(most).min(jobs.len());
        let mut results: Vec<Option<R>> = jobs.iter().map(|_| None).collect();
        let queue = Mutex::new(jobs.into_iter().zip(&mut results));
        self.run(threads, &|| {
            let mut worker = worker();
            for (job, result) in std::iter::from_fn(|| queue.lock().ok()?.next()) {
                *result = Some(work(&mut worker, job));
            }
        });
        results.into_iter().flatten().collect()
    }

    /// Not generic, so that it is compiled once for all models.
    fn run(&self, threads: usize, work: &(dyn Fn() + Sync)) {
        let start = || ThreadPoolBuilder::new().num_threads(self.count - 1).build().ok();
        match (threads > 1).then(|| self.helpers.get_or_init(start)) {
            Some(Some(helpers)) => helpers.in_place_scope(|scope| {
                (1..threads).for_each(|_| scope.spawn(|_| work()));
                work();
            }),
            _ => work(),
        }
    }
}

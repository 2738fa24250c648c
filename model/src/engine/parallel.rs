//! Divides work among threads.

use std::panic::resume_unwind;
use std::sync::Mutex;

/// Does each job on one of the threads, and returns the results in the order of the jobs. Each thread has a worker of
/// its own, which gets its jobs in ascending order.
pub(super) fn map<J: Send, W, R: Send>(
    threads: usize,
    jobs: Vec<J>,
    worker: impl Fn() -> W + Sync,
    work: impl Fn(&mut W, J) -> R + Sync,
) -> Vec<R> {
    let threads = threads.min(jobs.len());
    let mut results: Vec<Option<R>> = jobs.iter().map(|_| None).collect();
    let queue = Mutex::new(jobs.into_iter().zip(&mut results));
    run(threads, &|| {
        let mut worker = worker();
        for (job, result) in std::iter::from_fn(|| queue.lock().ok()?.next()) {
            *result = Some(work(&mut worker, job));
        }
    });
    results.into_iter().flatten().collect()
}

/// Not generic, so that it is compiled once for all models.
fn run(threads: usize, work: &(dyn Fn() + Sync)) {
    std::thread::scope(|scope| {
        let others: Vec<_> = (1..threads).map(|_| scope.spawn(work)).collect();
        work();
        others.into_iter().for_each(|other| other.join().unwrap_or_else(|panic| resume_unwind(panic)));
    });
}

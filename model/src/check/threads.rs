//! The threads of a survey or a simulation, which take their work from a shared queue.

use std::sync::{Mutex, MutexGuard, PoisonError};

use crate::engine::MOST_THREADS;

/// Calls `work` on this many threads at once, and waits for all of them.
pub(super) fn on_threads(threads: usize, work: &(dyn Fn() + Sync)) {
    std::thread::scope(|scope| {
        for _ in 1..threads.min(MOST_THREADS) {
            // If a thread cannot be started, the others do its work.
            let _ = std::thread::Builder::new().spawn_scoped(scope, work);
        }
        work();
    });
}

/// A panic in one thread ends the whole run with that panic, so a poisoned lock needs no handling of its own.
pub(super) fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

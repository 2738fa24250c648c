//! Threads for the runs, which are independent of each other.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

/// Processes all items, `at_a_time` in parallel. The results are in the order of the items.
pub(crate) fn run_parallel<T: Send, R: Send>(items: Vec<T>, at_a_time: usize, work: impl Fn(T) -> R + Sync) -> Vec<R> {
    let next = Mutex::new(items.into_iter().enumerate());
    let done = Mutex::new(BTreeMap::new());
    std::thread::scope(|scope| {
        for _ in 0..at_a_time {
            scope.spawn(|| {
                loop {
                    let item = next.lock().unwrap_or_else(PoisonError::into_inner).next();
                    let Some((i, item)) = item else { return };
                    let outcome = work(item);
                    done.lock().unwrap_or_else(PoisonError::into_inner).insert(i, outcome);
                }
            });
        }
    });
    done.into_inner().unwrap_or_else(PoisonError::into_inner).into_values().collect()
}

/// Runs a future on this thread, in a runtime of its own.
pub(crate) fn block_on<T>(run: impl Future<Output = anyhow::Result<T>>) -> anyhow::Result<T> {
    tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(run)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn parallel_work_keeps_the_order_of_results() {
        let slow_first = |i: u64| {
            std::thread::sleep(Duration::from_millis(20 - 4 * i));
            i * i
        };
        assert_eq!(run_parallel(vec![0, 1, 2, 3, 4], 2, slow_first), [0, 1, 4, 9, 16]);
    }
}

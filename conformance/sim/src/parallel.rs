//! Works through a list on several threads, and hands over the results in the order of the list.

use std::collections::BTreeMap;
use std::ops::ControlFlow;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};

/// Calls `work` for each item, and passes the item and its result to `take`. No further item is begun once `take`
/// breaks, or `stop` is true.
pub(crate) fn in_order<T: Copy + Send + Sync, R: Send>(
    items: &[T],
    threads: usize,
    stop: &AtomicBool,
    work: impl Fn(T) -> R + Sync,
    mut take: impl FnMut(T, R) -> ControlFlow<()> + Send,
) {
    let next = AtomicUsize::new(0);
    let ended = AtomicBool::new(false);
    // The index of the next result to pass on, and the results that wait for those of earlier items.
    let waiting = Mutex::new((0, BTreeMap::new(), &mut take));
    let worker = || {
        while !ended.load(Ordering::Relaxed) && !stop.load(Ordering::Relaxed) {
            let at = next.fetch_add(1, Ordering::Relaxed);
            let Some(item) = items.get(at).copied() else { return };
            let result = work(item);
            let (due, waiting, take) = &mut *waiting.lock().unwrap_or_else(PoisonError::into_inner);
            waiting.insert(at, (item, result));
            while let Some((item, result)) = waiting.remove(due) {
                *due += 1;
                if !ended.load(Ordering::Relaxed) && take(item, result).is_break() {
                    ended.store(true, Ordering::Relaxed);
                }
            }
        }
    };
    std::thread::scope(|scope| {
        for _ in 0..threads.clamp(1, items.len().max(1)) {
            scope.spawn(worker);
        }
    });
}

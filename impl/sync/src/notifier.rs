//! Wake-ups: a [`Notifier`] wakes one task, and [`Notifiers`] wake all tasks that wait for the same thing.

use std::fmt;
use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, Waker};

use crate::primitives::Mutex;

/// Wakes one task. A notification that comes before the task waits is not lost, and two notifications wake it once.
#[derive(Default)]
pub struct Notifier(Mutex<State>);

#[derive(Default)]
struct State {
    is_notified: bool,
    waker: Option<Waker>,
}

impl Notifier {
    /// A notifier without a pending notification.
    pub fn new() -> Self {
        Notifier(Mutex::new(State::default()))
    }

    /// Wakes the waiting task, or the next one to wait.
    pub fn notify(&self) {
        let waker = {
            let mut state = self.0.lock();
            state.is_notified = true;
            state.waker.take()
        };
        // Outside the lock: the task may run immediately, on another thread.
        if let Some(waker) = waker {
            waker.wake();
        }
    }

    /// Waits for a notification and consumes it. Only one task may wait at a time.
    pub fn notified(&self) -> Notified<'_> {
        Notified(self)
    }
}

impl fmt::Debug for Notifier {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Notifier")
    }
}

/// The future of [`Notifier::notified`].
#[derive(Debug)]
pub struct Notified<'a>(&'a Notifier);

impl Future for Notified<'_> {
    type Output = ();

    fn poll(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<()> {
        let mut state = self.0.0.lock();
        if std::mem::take(&mut state.is_notified) {
            return Poll::Ready(());
        }
        #[cfg(feature = "seeded")]
        {
            // Seeded bug: a notification between the check and setting the waker is lost.
            drop(state);
            state = self.0.0.lock();
            state.is_notified = false;
        }
        state.waker = Some(context.waker().clone());
        Poll::Pending
    }
}

/// The notifiers of all tasks that wait for the same thing, such as more data in a partition.
///
/// This list must be guarded by the same lock as the state that the tasks wait on. A task that finds nothing to do then
/// adds its notifier in the same critical section, so it cannot miss a change.
#[derive(Debug, Default)]
pub struct Notifiers(Vec<Arc<Notifier>>);

impl Notifiers {
    /// Adds a notifier, unless it is already there.
    pub fn add(&mut self, notifier: &Arc<Notifier>) {
        if !self.0.iter().any(|known| Arc::ptr_eq(known, notifier)) {
            self.0.push(notifier.clone());
        }
    }

    /// Removes a notifier, if it is there.
    pub fn remove(&mut self, notifier: &Arc<Notifier>) {
        self.0.retain(|known| !Arc::ptr_eq(known, notifier));
    }

    /// Notifies and removes all notifiers. Tasks that keep waiting must register again.
    pub fn notify(&mut self) {
        #[cfg(feature = "seeded")]
        {
            // Seeded bug: the last task is not notified.
            self.0.pop();
        }
        for notifier in self.0.drain(..) {
            notifier.notify();
        }
    }

    /// Number of notifiers.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether there are no notifiers.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

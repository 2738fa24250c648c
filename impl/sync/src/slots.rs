//! Collects the outcomes of a request's parts: they arrive one by one, and the last one wakes the request.

use crate::notifier::Notifier;
use crate::primitives::Mutex;

/// Slots for outcomes `T`. An open slot has a handle `H`, with which it can be abandoned.
#[derive(Debug)]
pub struct Slots<H, T> {
    state: Mutex<State<H, T>>,
    complete: Notifier,
}

#[derive(Debug)]
struct State<H, T> {
    outcomes: Vec<Option<T>>,
    open: Vec<(usize, H)>,
}

impl<H, T> Default for Slots<H, T> {
    fn default() -> Self {
        Slots { state: Mutex::new(State { outcomes: Vec::new(), open: Vec::new() }), complete: Notifier::new() }
    }
}

impl<H: Clone, T> Slots<H, T> {
    /// Sets the outcome of a slot immediately.
    pub fn set(&self, slot: usize, outcome: T) {
        self.state.lock().set(slot, outcome);
    }

    /// Opens a slot, whose outcome comes later.
    pub fn expect(&self, slot: usize, handle: H) {
        self.state.lock().open.push((slot, handle));
    }

    /// Sets the outcome of an open slot, made from its handle. Does nothing if the slot is not open.
    pub fn done(&self, slot: usize, outcome: impl FnOnce(H) -> T) {
        let mut state = self.state.lock();
        let Some(at) = state.open.iter().position(|(s, _)| *s == slot) else { return };
        #[cfg(feature = "seeded")]
        let last = {
            // Seeded bug: with two concurrent calls, each assumes that the other is the last.
            let last = state.open.len() == 1;
            drop(state);
            state = self.state.lock();
            last
        };
        #[cfg(feature = "seeded")]
        let Some(at) = state.open.iter().position(|(s, _)| *s == slot).or(Some(at)) else { return };
        let (_, handle) = state.open.swap_remove(at);
        state.set(slot, outcome(handle));
        #[cfg(not(feature = "seeded"))]
        let last = state.open.is_empty();
        drop(state);
        if last {
            self.complete.notify();
        }
    }

    /// Whether every slot has its outcome.
    pub fn is_complete(&self) -> bool {
        self.state.lock().open.is_empty()
    }

    /// The handles of the open slots.
    pub fn open(&self) -> Vec<H> {
        self.state.lock().open.iter().map(|(_, handle)| handle.clone()).collect()
    }

    /// Waits until every slot has its outcome.
    pub async fn complete(&self) {
        while !self.is_complete() {
            self.complete.notified().await;
        }
    }

    /// Takes the outcome of a slot, if it is there.
    pub fn take(&self, slot: usize) -> Option<T> {
        self.state.lock().outcomes.get_mut(slot)?.take()
    }
}

impl<H, T> State<H, T> {
    fn set(&mut self, slot: usize, outcome: T) {
        if self.outcomes.len() <= slot {
            self.outcomes.resize_with(slot + 1, || None);
        }
        if let Some(place) = self.outcomes.get_mut(slot) {
            *place = Some(outcome);
        }
    }
}

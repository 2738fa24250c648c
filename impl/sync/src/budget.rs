//! A shared budget of bytes. Tasks wait when it is used up, but one task at a time may overdraw it, so that all of them
//! finish.

use std::collections::VecDeque;
use std::sync::Arc;

use crate::notifier::Notifier;
use crate::primitives::Mutex;

/// A limit on the bytes in use. The limit is not strict: a task may continue while anything is left, so the total can
/// exceed it by what each task takes in one step.
#[derive(Debug)]
pub struct Budget {
    limit: usize,
    state: Mutex<State>,
}

#[derive(Debug)]
struct State {
    used: usize,
    /// Whether one charge is continuing although nothing is left. Without this overdraft, tasks that each hold a part
    /// of the budget and need more would wait for each other forever.
    overdrawn: bool,
    waiting: VecDeque<Arc<Notifier>>,
}

impl Budget {
    /// A budget of `limit` bytes. With `overdraft`, one charge at a time may continue when it is used up.
    pub fn new(limit: usize, overdraft: bool) -> Arc<Self> {
        let state = State { used: 0, overdrawn: !overdraft, waiting: VecDeque::new() };
        Arc::new(Budget { limit, state: Mutex::new(state) })
    }

    /// How many bytes are in use.
    pub fn used(&self) -> usize {
        self.state.lock().used
    }

    /// A charge of 0 bytes.
    pub fn charge(self: &Arc<Self>) -> Charge {
        Charge { budget: self.clone(), bytes: 0, overdraws: false }
    }

    /// Takes `wanted` bytes without waiting, but no more than a quarter of what is left, and perhaps none. So no task
    /// takes everything.
    pub fn grant(self: &Arc<Self>, wanted: usize) -> Charge {
        let mut state = self.state.lock();
        let bytes = wanted.min(self.limit.saturating_sub(state.used) / 4);
        state.used += bytes;
        drop(state);
        Charge { budget: self.clone(), bytes, overdraws: false }
    }

    /// Wakes all waiting tasks if one of them may continue. Waking only one is not enough, because that task may have
    /// been dropped in the meantime.
    fn wake(&self, mut state: impl std::ops::DerefMut<Target = State>) {
        if state.waiting.is_empty() || (state.used >= self.limit && state.overdrawn) {
            return;
        }
        let waiting = std::mem::take(&mut state.waiting);
        drop(state);
        waiting.iter().for_each(|notifier| notifier.notify());
    }
}

/// The bytes that a task has taken from a budget. Dropping it returns them.
#[derive(Debug)]
pub struct Charge {
    budget: Arc<Budget>,
    bytes: usize,
    overdraws: bool,
}

impl Charge {
    /// How many bytes it holds.
    pub fn bytes(&self) -> usize {
        self.bytes
    }

    /// Changes the charge to `bytes`, whether the budget has them or not.
    pub fn set(&mut self, bytes: usize) {
        if bytes == self.bytes {
            return;
        }
        let less = bytes < self.bytes;
        let mut state = self.budget.state.lock();
        state.used = state.used.saturating_sub(self.bytes).saturating_add(bytes);
        self.bytes = bytes;
        if less {
            self.budget.wake(state);
        }
    }

    /// Waits until some of the budget is left, or it is this charge's turn to overdraw it.
    pub async fn room(&mut self) {
        if self.has_room(None) {
            return;
        }
        let notifier = Arc::new(Notifier::new());
        while !self.has_room(Some(&notifier)) {
            notifier.notified().await;
        }
    }

    /// Whether this charge may continue. If not, registers the notifier in the same critical section, so that no
    /// wake-up is lost.
    fn has_room(&mut self, notifier: Option<&Arc<Notifier>>) -> bool {
        let mut state = self.budget.state.lock();
        if self.overdraws || state.used < self.budget.limit {
            return true;
        }
        if !state.overdrawn {
            (state.overdrawn, self.overdraws) = (true, true);
            return true;
        }
        if let Some(notifier) = notifier {
            #[cfg(feature = "seeded")]
            {
                // Seeded bug: bytes that are returned at this point wake nobody.
                drop(state);
                state = self.budget.state.lock();
            }
            state.waiting.push_back(notifier.clone());
        }
        false
    }
}

impl Drop for Charge {
    fn drop(&mut self) {
        if self.bytes == 0 && !self.overdraws {
            return;
        }
        let mut state = self.budget.state.lock();
        state.used = state.used.saturating_sub(self.bytes);
        // Seeded bug: the next charge never gets its turn.
        if self.overdraws && !cfg!(feature = "seeded") {
            state.overdrawn = false;
        }
        self.budget.wake(state);
    }
}

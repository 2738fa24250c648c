//! A parked request, which waits until it is released or becomes void.

use std::sync::Arc;

use crate::notifier::Notifier;
use crate::primitives::Mutex;

/// How a request was released.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Released {
    /// Respond now, with whatever there is.
    Go,
    /// No response is needed.
    Void,
}

/// A waiting request. Its notifier also fires for other reasons, so check [`Parked::released`] after each wake-up.
#[derive(Debug)]
pub struct Parked {
    released: Mutex<Option<Released>>,
    notifier: Arc<Notifier>,
}

impl Default for Parked {
    fn default() -> Self {
        Parked { released: Mutex::new(None), notifier: Arc::new(Notifier::new()) }
    }
}

impl Parked {
    /// The notifier to wait on. Register it with everything that the request waits for.
    pub fn notifier(&self) -> &Arc<Notifier> {
        &self.notifier
    }

    /// Releases the request. `Void` is final.
    pub fn release(&self, how: Released) {
        #[cfg(feature = "seeded")]
        self.notifier.notify();
        {
            let mut released = self.released.lock();
            *released = (*released).max(Some(how));
        }
        // Notify only after the state is set, or the woken task finds nothing and goes back to sleep.
        #[cfg(not(feature = "seeded"))]
        self.notifier.notify();
    }

    /// How the request was released, if it was.
    pub fn released(&self) -> Option<Released> {
        *self.released.lock()
    }
}

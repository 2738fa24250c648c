//! Faults on the client's side of its connections. They need no access to the cluster.
//!
//! A real network can cause each of these faults. A request is never duplicated without the client's knowledge: it
//! reaches the broker twice only if the client saw its connection break, and sent it again.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use bellwether_env::sim::Rng;
use bellwether_env::time::{self, Instant};

/// One in this many requests gets a fault.
const EVERY: u64 = 30;
/// The longest delay, in ms.
const LONGEST_MS: u64 = 400;
/// How long a socket stays open after its client has abandoned it. A broker may drop the requests of a closed
/// connection.
pub(super) const LINGER: Duration = Duration::from_millis(200);

/// What happens to a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Fault {
    /// The request is delayed, and so are all later requests on its connection.
    Delayed(Duration),
    /// The connection breaks in the middle of the request.
    Cut,
    /// The connection breaks for the client, and the request still arrives after this time.
    Orphaned(Duration),
}

/// Chooses the faults for the clients that share it, and counts them.
#[derive(Debug)]
pub struct Interference(Mutex<State>);

#[derive(Debug)]
struct State {
    /// None once the faults have ended.
    rng: Option<Rng>,
    counts: BTreeMap<&'static str, u64>,
    /// The time by which all delayed requests have arrived.
    quiet: Instant,
}

impl Interference {
    /// Faults begin with the first request.
    pub fn new(seed: u64) -> Interference {
        Interference(Mutex::new(State { rng: Some(Rng::new(seed)), counts: BTreeMap::new(), quiet: time::now() }))
    }

    /// Ends the faults, and waits until no request is held back. Returns how often each fault occurred.
    pub async fn end(&self) -> BTreeMap<&'static str, u64> {
        let (quiet, counts) = {
            let mut state = self.state();
            state.rng = None;
            (state.quiet, state.counts.clone())
        };
        time::sleep_until(quiet).await;
        counts
    }

    pub(super) fn next(&self) -> Option<Fault> {
        let mut state = self.state();
        let rng = state.rng.as_mut()?;
        let delay = Duration::from_millis(1 + rng.below(LONGEST_MS));
        let (name, fault) = match rng.below(4 * EVERY) {
            0 => ("delayed requests", Fault::Delayed(delay)),
            1 => ("cut requests", Fault::Cut),
            2 => ("lost responses", Fault::Orphaned(Duration::ZERO)),
            3 => ("requests that arrived after their connection broke", Fault::Orphaned(delay)),
            _ => return None,
        };
        *state.counts.entry(name).or_default() += 1;
        state.quiet = state.quiet.max(time::now() + delay + LINGER);
        Some(fault)
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

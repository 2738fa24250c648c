//! A request fault in effect: which matching requests it applies to, and how often it has been applied.

use std::sync::Arc;

use bellwether_env::sim::Rng;
use parking_lot::Mutex;
use tokio::sync::watch;
use tokio::time::{Instant, timeout_at};

use super::fault::{Action, RequestFault, Selector};

/// A request fault that was added. It keeps its count after it is removed.
#[derive(Debug)]
pub struct Armed {
    pub(super) id: u64,
    pub(super) fault: RequestFault,
    tally: Mutex<Tally>,
    struck: watch::Sender<u64>,
    ended: watch::Sender<bool>,
}

#[derive(Default, Debug)]
struct Tally {
    matched: u64,
    claimed: u64,
}

/// One of a fault's `times`, reserved for a request. It is given back if the connection ends before the fault is
/// applied.
pub(super) struct Claim {
    pub(super) armed: Arc<Armed>,
    used: bool,
}

impl Armed {
    pub(super) fn new(id: u64, fault: RequestFault) -> Armed {
        Armed { id, fault, tally: Mutex::default(), struck: watch::Sender::new(0), ended: watch::Sender::new(false) }
    }

    /// A mere counter, for a fault on permissions or credentials. Its owner matches the requests, and calls
    /// [`Armed::count`].
    pub(crate) fn counter(id: u64) -> Armed {
        let (action, selector) = (Action::Count, Selector::default());
        Armed::new(id, RequestFault { action, selector, times: None, from_request: 1, probability: 1.0, seed: 0 })
    }

    pub(crate) fn count(&self) {
        self.struck.send_modify(|struck| *struck += 1);
    }

    /// The number of requests that the fault has been applied to. With [`When::After`](super::When::After), a request
    /// counts once it has taken effect.
    pub fn struck(&self) -> u64 {
        *self.struck.borrow()
    }

    pub(crate) fn id(&self) -> u64 {
        self.id
    }

    /// The number of requests that matched its selector.
    pub(crate) fn matched(&self) -> u64 {
        self.tally.lock().matched
    }

    /// Whether the fault can still be applied.
    pub fn is_active(&self) -> bool {
        !*self.ended.borrow() && self.fault.times.is_none_or(|times| self.struck() < times)
    }

    /// Waits until the fault has been applied this often. Returns false as soon as the fault ends with a lower count.
    pub async fn until_struck(&self, times: u64) -> bool {
        let (mut struck, most) = (self.struck.subscribe(), self.fault.times.unwrap_or(u64::MAX));
        tokio::select! {
            biased;
            _ = struck.wait_for(|struck| *struck >= times.min(most)) => {}
            () = self.until_ended() => {}
        }
        self.struck() >= times
    }

    /// Counts a matching request, and decides whether the fault applies to it.
    pub(super) fn claim(self: &Arc<Self>) -> Option<Claim> {
        let RequestFault { times, from_request, probability, seed, .. } = self.fault;
        let mut tally = self.tally.lock();
        tally.matched += 1;
        let due = tally.matched >= from_request && times.is_none_or(|times| tally.claimed < times);
        (due && draw(seed, tally.matched) < probability).then(|| {
            tally.claimed += 1;
            Claim { armed: self.clone(), used: false }
        })
    }

    pub(crate) fn end(&self) {
        self.ended.send_replace(true);
    }

    pub(super) async fn until_ended(&self) {
        let _ = self.ended.subscribe().wait_for(|ended| *ended).await;
    }

    /// Waits until this time, or until the fault is removed.
    pub(super) async fn hold(&self, until: Instant) {
        let _ = timeout_at(until, self.until_ended()).await;
    }
}

impl Claim {
    /// Counts the fault as applied; further calls do not count again. Returns false if the fault was removed first.
    pub(super) fn apply(&mut self) -> bool {
        if !self.used && !*self.armed.ended.borrow() {
            self.used = true;
            self.armed.struck.send_modify(|struck| *struck += 1);
        }
        self.used
    }
}

impl Drop for Claim {
    fn drop(&mut self) {
        if !self.used {
            self.armed.tally.lock().claimed -= 1;
        }
    }
}

/// The `n`-th number of a seed's sequence, from 0 up to but excluding 1.
fn draw(seed: u64, n: u64) -> f64 {
    (Rng::new(seed).nth(n) >> 11) as f64 / (1u64 << 53) as f64
}

//! Limits what one simulation may use. A runaway broker must fail the check, and not exhaust the machine.
//!
//! Events and task polls are counted, so a seed exceeds these limits at the same point each time. Memory can also grow
//! within a single poll, so the watchdog observes it from another thread, through [`running`].

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bellwether_env::sim::World;

/// A simulation may emit `EVENTS` events, and `EVENTS_PER_MS` more for each ms of its duration. Both are far above what
/// any seed needs.
const EVENTS: u64 = 1_000_000;
const EVENTS_PER_MS: u64 = 50;
const POLLS_PER_EVENT: u64 = 50;
const BYTES_PER_EVENT: u64 = 1 << 10;

static RUNNING: Mutex<Vec<Running>> = Mutex::new(Vec::new());

#[derive(Clone, Copy, Debug)]
pub(crate) struct Budget {
    /// The maximum number of events in the trace.
    pub(crate) events: u64,
}

/// A simulation that is running.
#[derive(Clone, Debug)]
pub(crate) struct Running {
    /// The kind of simulation, and its seed.
    pub name: String,
    /// The memory that it may use.
    pub bytes: u64,
    world: Arc<World>,
}

/// Lists a simulation as running until it is dropped.
pub(crate) struct Listed(Arc<World>);

impl Budget {
    pub(crate) const USUAL: Budget = Budget { events: EVENTS };

    pub(crate) fn of_simulation(lasts_ms: u64) -> Budget {
        Budget { events: lasts_ms.saturating_mul(EVENTS_PER_MS).saturating_add(EVENTS) }
    }

    pub(crate) fn apply(self, world: &Arc<World>, name: String) -> Listed {
        world.limit_polls(self.events.saturating_mul(POLLS_PER_EVENT));
        list().push(Running { name, bytes: self.events.saturating_mul(BYTES_PER_EVENT), world: world.clone() });
        Listed(world.clone())
    }
}

impl Running {
    /// The number of task polls that have begun.
    pub fn steps(&self) -> u64 {
        self.world.polls()
    }
}

impl Drop for Listed {
    fn drop(&mut self) {
        list().retain(|running| !Arc::ptr_eq(&running.world, &self.0));
    }
}

/// Calls `look` with the running simulations of all threads.
pub(crate) fn running<T>(look: impl FnOnce(&[Running]) -> T) -> T {
    look(&list())
}

fn list() -> MutexGuard<'static, Vec<Running>> {
    RUNNING.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use bellwether_broker::Rules;
    use bellwether_env::time;

    use super::*;
    use crate::cluster::ClusterConfig;
    use crate::quorum::Quorum;
    use crate::run::{Observed, simulate};

    /// Runs an idle cluster with this budget, and returns its failure. With `is_busy`, a task beside it wakes every ms.
    fn complaint(events: u64, is_busy: bool) -> String {
        let setup = ClusterConfig { budget: Budget { events }, ..ClusterConfig::new(Quorum::default(), Rules::all()) };
        let outcome = simulate(("a test", 987_654), setup, async |cluster| {
            assert!(running(|all| all.iter().any(|one| one.name == "a test, seed 987654")));
            let _busy = is_busy.then(|| {
                cluster.world.start(crate::cluster::host(99), async {
                    loop {
                        time::sleep(Duration::from_millis(1)).await;
                    }
                })
            });
            time::sleep(Duration::from_secs(100)).await;
            Observed::default()
        });
        outcome.complaint().unwrap_or_default()
    }

    #[test]
    fn a_simulation_over_its_budget_fails() {
        assert_eq!(complaint(EVENTS, true), "");
        assert!(complaint(10, false).contains("the trace has more than 10 events"), "{}", complaint(10, false));
        assert!(complaint(1_000, true).contains("tasks have run more than 50000 times"), "{}", complaint(1_000, true));
        assert!(running(|all| all.iter().all(|one| !one.name.starts_with("a test"))));
    }
}

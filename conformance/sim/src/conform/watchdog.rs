//! Detects a simulation that exceeds its memory budget, or is stuck in one step. Its thread cannot be stopped, so the
//! caller must end the program.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_env::memory::resident;

use crate::budget::running;

const PAUSE: Duration = Duration::from_millis(100);
/// The number of samples in a minute. Counting samples instead of time keeps a suspended process from looking stuck.
const MAX_SAMPLES: u32 = 600;

/// A simulation's name, its budget in bytes, and its steps so far.
type Sample = (String, u64, u64);

#[derive(Default)]
struct Watchdog {
    /// The running simulations, by name.
    known: BTreeMap<String, Known>,
}

struct Known {
    /// The process's memory when the simulation was first seen.
    resident: u64,
    steps: u64,
    /// The number of samples since `steps` last changed.
    samples: u32,
}

/// Observes the simulations of all threads. Returns only when one has failed, with its name and the reason.
pub fn watch() -> String {
    let mut watchdog = Watchdog::default();
    loop {
        std::thread::sleep(PAUSE);
        let running = running(|all| Vec::from_iter(all.iter().map(|one| (one.name.clone(), one.bytes, one.steps()))));
        if let Some(failure) = watchdog.sample(resident().unwrap_or(0), running) {
            return failure;
        }
    }
}

impl Watchdog {
    fn sample(&mut self, resident: u64, running: Vec<Sample>) -> Option<String> {
        let budget = running.iter().map(|(_, bytes, _)| *bytes).fold(0, u64::saturating_add);
        let before = std::mem::take(&mut self.known);
        for (name, _, steps) in running {
            let known = before.get(&name);
            let samples = known.filter(|known| known.steps == steps).map_or(0, |known| known.samples + 1);
            self.known.insert(name, Known { resident: known.map_or(resident, |known| known.resident), steps, samples });
        }
        // Memory cannot be attributed to a thread. So blame the simulation that has been in one step for longest, or else
        // the one during which memory has grown most.
        let (name, worst) =
            self.known.iter().max_by_key(|(_, known)| (known.samples, resident.saturating_sub(known.resident)))?;
        if resident.saturating_sub(worst.resident) > budget {
            return Some(format!(
                "{name}: over budget: memory has grown by more than {} MiB while it ran",
                budget >> 20
            ));
        }
        (worst.samples >= MAX_SAMPLES).then(|| format!("{name}: one step has not ended within a minute"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIB: u64 = 1 << 20;

    fn two(steps_of_second: u64, sample: u64) -> Vec<Sample> {
        vec![("seed 1".into(), 10 * MIB, sample), ("seed 2".into(), 10 * MIB, steps_of_second)]
    }

    #[test]
    fn growth_beyond_all_budgets_is_blamed_on_the_simulation_that_is_stuck() {
        let mut watchdog = Watchdog::default();
        assert_eq!(watchdog.sample(900 * MIB, two(5, 0)), None, "what the process had before does not count");
        assert_eq!(watchdog.sample(920 * MIB, two(5, 1)), None);
        let failure = watchdog.sample(921 * MIB, two(5, 2));
        assert_eq!(failure.as_deref(), Some("seed 2: over budget: memory has grown by more than 20 MiB while it ran"));
        assert_eq!(watchdog.sample(5_000 * MIB, Vec::new()), None);
    }

    #[test]
    fn a_step_must_end() {
        let mut watchdog = Watchdog::default();
        assert!((0..2_000).all(|sample| watchdog.sample(0, two(sample / 500, sample)).is_none()));
        let failure = (0..2_000).find_map(|sample| watchdog.sample(0, two(9, sample)));
        assert_eq!(failure.as_deref(), Some("seed 2: one step has not ended within a minute"));
    }
}

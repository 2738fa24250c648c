//! Ends the program if a simulation outgrows its budget of memory, or is stuck in one step. Nothing else can stop its thread.

use std::collections::BTreeMap;
use std::time::Duration;

const PAUSE: Duration = Duration::from_millis(100);
/// A minute. Looks are counted, so that a suspended process is not taken for a stuck one.
const MOST_LOOKS: u32 = 600;

/// A simulation's name, its budget in bytes, and its steps so far.
type Seen = (String, u64, u64);

#[derive(Default)]
struct Watchdog {
    /// For each simulation: the process's memory when it was first seen, and for how many looks it has had the same steps.
    known: BTreeMap<String, Known>,
}

struct Known {
    resident: u64,
    steps: u64,
    looks: u32,
}

pub(super) fn start() {
    std::thread::spawn(|| {
        let mut watchdog = Watchdog::default();
        loop {
            std::thread::sleep(PAUSE);
            let running = bellwether_sim::running(|all| {
                Vec::from_iter(all.iter().map(|one| (one.name.clone(), one.bytes, one.steps())))
            });
            if let Some(failure) = watchdog.look(bellwether_sim::resident().unwrap_or(0), running) {
                eprintln!("\nfailed: {failure}");
                std::process::exit(1);
            }
        }
    });
}

impl Watchdog {
    fn look(&mut self, resident: u64, running: Vec<Seen>) -> Option<String> {
        let budget = running.iter().map(|(_, bytes, _)| *bytes).fold(0, u64::saturating_add);
        let before = std::mem::take(&mut self.known);
        for (name, _, steps) in running {
            let known = before.get(&name);
            let looks = known.filter(|known| known.steps == steps).map_or(0, |known| known.looks + 1);
            self.known.insert(name, Known { resident: known.map_or(resident, |known| known.resident), steps, looks });
        }
        // Threads share their memory. The likeliest culprit has been longest in one step, or else has run longest.
        let (name, worst) =
            self.known.iter().max_by_key(|(_, known)| (known.looks, resident.saturating_sub(known.resident)))?;
        if resident.saturating_sub(worst.resident) > budget {
            return Some(format!(
                "{name}: over budget: memory has grown by more than {} MiB while it ran",
                budget >> 20
            ));
        }
        (worst.looks >= MOST_LOOKS).then(|| format!("{name}: one step has not ended within a minute"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIB: u64 = 1 << 20;

    fn two(steps_of_second: u64, look: u64) -> Vec<Seen> {
        vec![("seed 1".into(), 10 * MIB, look), ("seed 2".into(), 10 * MIB, steps_of_second)]
    }

    #[test]
    fn growth_beyond_all_budgets_is_blamed_on_the_simulation_that_is_stuck() {
        let mut watchdog = Watchdog::default();
        assert_eq!(watchdog.look(900 * MIB, two(5, 0)), None, "what the process had before does not count");
        assert_eq!(watchdog.look(920 * MIB, two(5, 1)), None);
        let failure = watchdog.look(921 * MIB, two(5, 2));
        assert_eq!(failure.as_deref(), Some("seed 2: over budget: memory has grown by more than 20 MiB while it ran"));
        assert_eq!(watchdog.look(5_000 * MIB, Vec::new()), None);
    }

    #[test]
    fn a_step_must_end() {
        let mut watchdog = Watchdog::default();
        assert!((0..2_000).all(|look| watchdog.look(0, two(look / 500, look)).is_none()));
        let failure = (0..2_000).find_map(|look| watchdog.look(0, two(9, look)));
        assert_eq!(failure.as_deref(), Some("seed 2: one step has not ended within a minute"));
    }
}

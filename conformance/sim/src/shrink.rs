//! Shrinks a failing day: leaves out parts for as long as it still fails in the same way.

use crate::day::Day;
use crate::run::Outcome;
use crate::scenario::Scenario;

/// Maximum number of days to try.
const MOST_TRIES: usize = 400;

/// The smallest day found that fails in the same way, and its outcome.
pub fn shrink(day: &Day, outcome: Outcome, run_day: impl Fn(&Day) -> Outcome) -> (Day, Outcome) {
    let (smallest, outcome) = shrink_scenario(&day.clone().into(), outcome, |scenario| run_day(&scenario.day));
    (smallest.day, outcome)
}

/// Like [`shrink`], for a day that may have transactional clients.
pub fn shrink_scenario(
    scenario: &Scenario,
    outcome: Outcome,
    run_day: impl Fn(&Scenario) -> Outcome,
) -> (Scenario, Outcome) {
    let Some(kind) = outcome.kind() else { return (scenario.clone(), outcome) };
    let mut best = (scenario.clone(), outcome);
    let mut tries = 0;
    let mut fails = |candidate: Scenario, best: &mut (Scenario, Outcome)| {
        tries += 1;
        let outcome = run_day(&candidate);
        let same = outcome.kind().as_ref() == Some(&kind);
        if same {
            *best = (candidate, outcome);
        }
        (same, tries < MOST_TRIES)
    };
    // Leave out halves first, then quarters, and finally single parts.
    let mut size = best.0.parts().len().div_ceil(2);
    while size > 0 {
        let (mut at, mut smaller) = (0, false);
        loop {
            let parts = best.0.parts();
            let Some(rest) = parts.get(at..).filter(|rest| !rest.is_empty()) else { break };
            let dropped = &rest[..size.min(rest.len())];
            let kept: Vec<usize> = parts.iter().copied().filter(|part| !dropped.contains(part)).collect();
            let (same, more) = fails(best.0.only(&kept), &mut best);
            if !more {
                return best;
            }
            if same { smaller = true } else { at += size }
        }
        // A part that was needed before may be unnecessary after others are gone.
        if size > 1 || !smaller {
            size /= 2;
        }
    }
    // The day must last until its last act has started.
    let of_quorum = best.0.quorum.acts.iter().map(|(_, act)| act.at_ms + 1);
    let shortest = best.0.day.acts.iter().map(|(_, act)| act.at_ms + 1).chain(of_quorum).max().unwrap_or(1);
    let mut lasts_ms = best.0.day.lasts_ms;
    while lasts_ms > shortest {
        lasts_ms = (lasts_ms - lasts_ms.div_ceil(4)).max(shortest);
        let mut shorter = best.0.clone();
        shorter.day.lasts_ms = lasts_ms;
        if !fails(shorter, &mut best).0 {
            break;
        }
    }
    best
}

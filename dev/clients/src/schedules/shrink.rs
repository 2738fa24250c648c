//! Makes a failing schedule shorter and simpler, for as long as it still fails.

use super::schedule::{Cluster, Load, Membership, MetadataAge, Producer, Protocol, Schedule};
use super::state::State;

/// Tries each change once, because every try is a run with real processes.
pub(super) fn shrink(schedule: &Schedule, mut still_fails: impl FnMut(&Schedule) -> bool) -> Schedule {
    let mut smallest = schedule.clone();
    let mut try_change = |smallest: &mut Schedule, change: &dyn Fn(&mut Schedule)| {
        let mut changed = smallest.clone();
        change(&mut changed);
        let mut state = State::new(&changed);
        changed.steps.retain(|step| state.take(step));
        if changed != *smallest && still_fails(&changed) {
            *smallest = changed;
        }
    };
    // Many failures need only the first steps.
    while smallest.steps.len() > 4 {
        let half = smallest.steps.len() / 2;
        try_change(&mut smallest, &|schedule| schedule.steps.truncate(half));
        if smallest.steps.len() > half {
            break;
        }
    }
    // From the last step to the first, so that a removal does not move the steps that are still to be tried.
    for position in (0..smallest.steps.len()).rev() {
        try_change(&mut smallest, &|schedule| drop(schedule.steps.remove(position)));
    }
    let simpler_settings: [fn(&mut Schedule); 6] = [
        |schedule| {
            if schedule.cluster == Cluster::ThreeNodes {
                schedule.cluster = Cluster::OneNodeOnDisk;
            }
        },
        |schedule| schedule.protocol = Protocol::Eager,
        |schedule| schedule.members = Membership::Dynamic,
        |schedule| schedule.producer = Producer::Idempotent,
        |schedule| schedule.load = Load::None,
        |schedule| schedule.metadata_age = MetadataAge::Default,
    ];
    for change in simpler_settings {
        try_change(&mut smallest, &change);
    }
    smallest
}

#[cfg(test)]
mod tests {
    use super::super::schedule::Step;
    use super::super::schedule::tests::with_steps;
    use super::*;

    #[test]
    fn only_what_the_failure_needs_remains() {
        let schedule = with_steps(&["write", "move the group coordinator", "stop member 1", "add 2 partitions"]);
        let needed = [Step::MoveGroupCoordinator, Step::AddPartitions(2)];
        let shrunk = shrink(&schedule, |tried| needed.iter().all(|step| tried.steps.contains(step)));
        assert_eq!(shrunk, Schedule { load: Load::None, steps: needed.to_vec(), ..schedule });
    }

    #[test]
    fn a_step_is_removed_together_with_those_that_need_it() {
        let schedule = with_steps(&["stop broker 1", "start broker 1", "stop broker 2", "start broker 2"]);
        let shrunk = shrink(&schedule, |tried| {
            tried.check().unwrap();
            tried.steps.contains(&Step::StartBroker(2))
        });
        assert_eq!(shrunk.steps, schedule.steps[2..]);
    }

    #[test]
    fn a_long_schedule_loses_its_second_half_in_one_try() {
        let schedule = with_steps(&["add 2 partitions", "write", "write", "write", "write", "write"]);
        let mut lengths = Vec::new();
        let shrunk = shrink(&schedule, |tried| {
            lengths.push(tried.steps.len());
            tried.steps.contains(&Step::AddPartitions(2))
        });
        assert_eq!((lengths[0], shrunk.steps), (3, vec![Step::AddPartitions(2)]));
    }

    #[test]
    fn a_schedule_stays_as_it_is_if_no_smaller_one_fails() {
        let schedule = with_steps(&["write", "add 2 partitions"]);
        assert_eq!(shrink(&schedule, |_| false), schedule);
    }
}

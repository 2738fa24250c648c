//! The parts from which the judge's tests build small histories.

use std::collections::BTreeSet;
use std::sync::LazyLock;
use std::time::{Duration, Instant};

use super::judge;
use crate::schedules::excuses::{Excuse, Excuses};
use crate::schedules::failure::{Kind, Outcome};
use crate::schedules::history::{Deletion, Description, History, Listed, Process, Role};
use crate::schedules::schedule::Schedule;
use crate::schedules::schedule::tests::with_steps;

pub(super) const MEMBER: Role = Role::Member(1);

pub(super) fn second(number: u64) -> Instant {
    static START: LazyLock<Instant> = LazyLock::new(Instant::now);
    *START + Duration::from_secs(number)
}

pub(super) fn running(role: Role) -> Process {
    Process { role, started: second(0), ended: None, error: None, events: Vec::new() }
}

/// One description a second of a stable group, which lists the member until `removed`.
pub(super) fn removed_at(member: Process, removed: u64) -> History {
    let describe = |at| {
        let listed = (at < removed).then(|| Listed { client_id: MEMBER.to_string(), member_id: "id".into() });
        Description { at: second(at), is_stable: true, members: Vec::from_iter(listed) }
    };
    History { processes: vec![member], descriptions: (0..60).map(describe).collect(), ..History::default() }
}

pub(super) fn deletion_at(at: u64) -> Deletion {
    Deletion { began: second(at), ended: Some(second(at + 1)), is_total: false, in_flight: 0..0, stored: None }
}

pub(super) fn kinds_in(schedule: &Schedule, history: &History) -> Vec<Kind> {
    let mut outcome = Outcome::default();
    outcome.add(judge(schedule, history, &Excuses::default()));
    outcome.failures.iter().map(|failure| failure.kind).collect()
}

pub(super) fn kinds(history: &History) -> Vec<Kind> {
    kinds_in(&with_steps(&[]), history)
}

/// The excuses with which a history passes.
pub(super) fn passes_with(history: &History) -> BTreeSet<Excuse> {
    let excuses = Excuses::default();
    assert_eq!(judge(&with_steps(&[]), history, &excuses), []);
    excuses.applied()
}

//! Finds the failures in a history, apart from those that have an [excuse](super::excuses). Stalls are not among them:
//! the step that waits reports those.

mod clients;
#[cfg(test)]
mod examples;
mod records;

use super::excuses::Excuses;
use super::failure::Failure;
use super::history::History;
use super::schedule::Schedule;

pub(super) fn judge(schedule: &Schedule, history: &History, excuses: &Excuses) -> Vec<Failure> {
    let judge = Judge { schedule, history, excuses };
    [judge.records(), judge.clients()].concat()
}

struct Judge<'a> {
    schedule: &'a Schedule,
    history: &'a History,
    excuses: &'a Excuses,
}

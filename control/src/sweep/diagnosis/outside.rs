//! The evidence from outside Kafka: the writes that services have confirmed, and the points that the application declares.
//!
//! A service also weakens other evidence. It may make the application skip a record that comes again, and it may hold
//! work that the application takes up after the run has ended.

use std::collections::BTreeMap;

use super::{Case, Diagnosis};
use crate::spelling::counted;
use crate::spelling::quote;
use crate::sweep::cause::{self, FailureKind};
use crate::sweep::fault::SweepFault;
use crate::sweep::label::{Action, Statement};
use crate::sweep::schedule::Step;
use crate::sweep::writes::Tally;

const MAY_WAIT: &str = "The work may be lost, or wait for a lease or a backoff that is longer than the run. Shorten such \
    timers in the test, and sweep again.";

/// The most writes whose counts are listed.
const LISTED: usize = 5;

/// A statement, with its outcomes without faults and in the failed run.
pub(super) struct Write<'a> {
    pub service: &'a str,
    pub statement: &'a Statement,
    pub clean: Tally,
    pub found: Tally,
    /// Whether other statements have the same name, and are not counted here.
    shares_name: bool,
}

/// A write or a declared point that comes equally often for each record.
pub(super) struct Effect {
    pub subject: String,
    /// A sentence that compares the two numbers.
    pub words: String,
    pub clean: u64,
    pub found: u64,
    pub before_crash: u64,
    /// Whether the application was killed at this declared point.
    pub is_kill_point: bool,
}

impl Write<'_> {
    fn is_short(&self) -> bool {
        self.found.stored < self.clean.stored && self.found.in_doubt == 0
    }

    fn has_table_of(&self, other: &Write) -> bool {
        (self.service, &self.statement.object) == (other.service, &other.statement.object)
    }

    fn subject(&self) -> String {
        format!("{} to {}", self.statement.name().escape_debug(), self.service)
    }

    /// The start of a sentence on it.
    fn words(&self) -> String {
        format!("{} {}", if self.shares_name { "One of the statements named" } else { "The request" }, self.subject())
    }

    pub fn effect(&self) -> Effect {
        let (subject, clean, found) = (self.subject(), self.clean.stored, self.found.stored);
        let (verb, unit) = if self.statement.is_sql { ("committed", "row") } else { ("succeeded", "time") };
        let words = format!("{} {verb} {}, and {clean} without faults.", self.words(), counted(found as usize, unit));
        Effect { subject, words, clean, found, before_crash: self.found.stored_before_crash, is_kill_point: false }
    }
}

impl<'a> Case<'a> {
    pub(super) fn uses_a_service(&self) -> bool {
        self.both().flat_map(|run| &run.series).any(|seen| seen.series.step == Step::Request)
    }

    /// The statements of both runs. With `by_name`, those with the same name and action count as one.
    fn statements(&self, by_name: bool) -> Vec<Write<'a>> {
        let Some(clean) = self.clean.filter(|_| self.both().all(|run| !run.writes.has_overflowed)) else {
            return Vec::new();
        };
        let mut all = BTreeMap::new();
        for (run, is_clean) in [(clean, true), (self.run, false)] {
            for ((service, statement), tally) in &run.writes.tallies {
                let key = (service, statement.name(), statement.action, (!by_name).then_some(statement));
                let (clean, found) = Default::default();
                let write = all.entry(key).or_insert(Write { service, statement, clean, found, shares_name: false });
                if is_clean { &mut write.clean } else { &mut write.found }.add(tally);
            }
        }
        let mut all = Vec::from_iter(all.into_values());
        for same in all.chunk_by_mut(|a, b| a.subject() == b.subject()).filter(|same| same.len() > 1) {
            same.iter_mut().for_each(|write| write.shares_name = true);
        }
        all
    }

    /// The writes that store a result for each record. The numbers of others may depend on time or on batches.
    fn results(&self) -> impl Iterator<Item = Write<'a>> {
        let records = self.input().clean_total as u64;
        self.statements(true).into_iter().filter(move |write| match write.statement.action {
            _ if write.clean.stored == 0 || write.clean.in_doubt > 0 => false,
            Action::Add => write.clean.stored.is_multiple_of(records.max(1)),
            Action::Change => write.clean.stored == records,
            _ => false,
        })
    }

    pub(super) fn declared_points(&self) -> impl Iterator<Item = Effect> {
        let records = self.input().total as u64;
        let all = self.clean.into_iter().flat_map(|clean| &clean.series);
        all.filter(move |seen| seen.series.step == Step::Declared && seen.count >= records).map(|seen| {
            let own = self.run.series.iter().find(|own| own.series == seen.series);
            let (found, before_fault) = own.map_or((0, 0), |own| (own.count, own.before_fault));
            let is_kill_point =
                self.schedule.0.iter().any(|(at, fault)| at.series == seen.series && *fault == SweepFault::Kill);
            let (subject, clean) = (format!("the point {}", quote(&seen.series.subject)), seen.count);
            let times = counted(found as usize, "time");
            let words = format!("The application reached {subject} {times}, and {clean} without faults.");
            let before_crash = before_fault.saturating_sub(is_kill_point.into());
            Effect { subject, words, clean, found, before_crash, is_kill_point }
        })
    }

    /// A write or a declared point that came too seldom for the input that the test has written.
    pub(super) fn missing_effect(&self) -> Option<Effect> {
        let input = self.input();
        let (total, clean_total) = if input.clean_total == 0 { (1, 1) } else { (input.total, input.clean_total) };
        let writes = self.results().filter(Write::is_short).map(|write| write.effect());
        writes.chain(self.declared_points()).find(|effect| {
            effect.found < effect.clean.min(effect.clean.saturating_mul(total as u64) / clean_total as u64)
        })
    }

    /// A write that has added more than without faults. Rows that the application also removes may be locks.
    pub(super) fn extra_write(&self) -> Option<Write<'a>> {
        let all = self.statements(true);
        self.results().find(|write| {
            let is_removed = |other: &Write| other.statement.action == Action::Remove && other.has_table_of(write);
            write.statement.action == Action::Add
                && write.found.stored > write.clean.stored
                && !write.found.has_mixed_responses
                && !all.iter().any(is_removed)
        })
    }

    /// Sentences on the writes that took effect more often than without faults, which may be harmless.
    pub(super) fn surpluses(&self) -> impl Iterator<Item = String> {
        let has_more = |one: &Write| one.found.stored > one.clean.stored && one.clean.in_doubt == 0;
        self.statements(true).into_iter().filter(has_more).take(LISTED).map(|write| write.effect().words)
    }

    /// A sentence on a write that a service declined only in this run, as it does with a key that it knows.
    pub(super) fn declined_write(&self) -> Option<String> {
        let write = self
            .statements(true)
            .into_iter()
            .find(|one| one.clean.declined == 0 && one.found.declined > 0 && one.found.stored >= one.clean.stored)?;
        let times = counted(write.found.declined as usize, "time");
        Some(format!("{} failed or changed nothing {times}, and never without faults.", write.words()))
    }

    /// A sentence on a lease that the application has asked for again and again.
    pub(super) fn awaited_lease(&self) -> Option<String> {
        let is_awaited = |one: &Write| one.statement.has_timer && one.clean.declined == 0 && one.found.declined > 2;
        let write = self.statements(false).into_iter().find(is_awaited)?;
        Some(format!("{} depends on a timer, and was declined {} times.", write.words(), write.found.declined))
    }

    /// A missing result is lost only if nothing will make up for it. Makes it a stall if a service still has the work,
    /// and unknown if something may have it.
    pub(super) fn unless_it_waits(&self, loss: Diagnosis) -> Diagnosis {
        // The application takes these records for written, or has never seen them.
        if [cause::UNREPLICATED, cause::UNCLEAN, cause::OFFSET_RESET].contains(&loss.cause) {
            return loss;
        }
        if let Some(moved) = self.dead_letters() {
            let evidence = loss.evidence.into_iter().take(1).chain([moved]).collect();
            return Diagnosis { evidence, subject: loss.subject, ..Diagnosis::default() };
        }
        let (mut all, has_input) = (self.statements(false), self.input().total > 0);
        // A write is better evidence of a lease than a query, which may only collect metrics.
        all.sort_by_key(|one| !one.statement.writes());
        // The expiry of a key brings no work back. A query by time may, if the application writes to its table.
        let timers = Vec::from_iter(all.iter().filter(|one| {
            let is_written = || all.iter().any(|other| other.has_table_of(one) && other.found.stored > 0);
            one.statement.has_timer && (one.statement.is_sql || !one.statement.writes()) && is_written()
        }));
        // The write that marks work as done is missing, although the work came from the service or was put there.
        let unfinished = all.iter().find(|one| {
            let is_begun = |other: &Write| other.has_table_of(one) && other.found.stored > one.found.stored;
            let has_stages = || all.iter().any(is_begun) || one.clean.stored > self.input().total as u64;
            let is_heartbeat = || one.statement.has_timer && !all.iter().any(is_begun);
            matches!(one.statement.action, Action::Change | Action::Remove)
                && one.is_short()
                && !is_heartbeat()
                && (!has_input || (one.statement.is_sql && has_stages()))
        });
        let timer =
            unfinished.and_then(|write| all.iter().find(|one| one.statement.has_timer && one.has_table_of(write)));
        let parked = all.iter().find(|one| one.clean.stored == 0 && one.found.stored > 0);
        let by_time = |timer: &Write| format!("{} depends on a timer.", timer.words());
        let (kind, cause, why) = match (unfinished, timer) {
            (Some(write), _) if self.run.app_end.is_some() => {
                let (cause, why) = self.why_it_ended().unwrap_or_default();
                (FailureKind::Stalled, cause, [write.effect().words, why])
            }
            (Some(write), Some(timer)) => {
                let why = by_time(timer) + " So the work seems to wait for a lease or a backoff.";
                (FailureKind::Stalled, cause::LONG_TIMER, [write.effect().words, why])
            }
            (Some(write), None) if !has_input && parked.is_none() => {
                (FailureKind::Stalled, cause::UNKNOWN, [write.effect().words, cause::LONG_TIMER.remedy.into()])
            }
            _ => {
                let doubt = unfinished.or(parked).map(|write| write.effect().words);
                let doubt = doubt.or_else(|| timers.first().map(|timer| by_time(timer)));
                let Some(doubt) = doubt.or_else(|| self.unseen_store(&loss)) else { return loss };
                (FailureKind::Unknown, cause::UNKNOWN, [doubt, MAY_WAIT.into()])
            }
        };
        let mut evidence = Vec::from_iter(loss.evidence.into_iter().take(1).chain(why));
        evidence.dedup();
        Diagnosis { kind, cause, evidence, ..loss }
    }

    /// A sentence on a place that may still hold the work, and whose state the sweep cannot follow.
    fn unseen_store(&self, loss: &Diagnosis) -> Option<String> {
        let (writes, has_input) = (&self.run.writes, self.input().total > 0);
        let is_unread = |((_, statement), tally): (&(_, Statement), &Tally)| statement.writes() && tally.in_doubt > 0;
        // A declared point does not show that work was given up. While the test still waits, a lease may hold it.
        let has_points = self.declared_points().next().is_some() && !self.run.is_cut_short;
        let has_marks = writes.tallies.values().any(|tally| tally.stored > 0) || has_points;
        let is_running = self.run.app_end.is_none() && (self.run.is_cut_short || self.run.circumstances.can_kill);
        if writes.has_overflowed || writes.tallies.iter().any(is_unread) {
            Some("The sweep could not read what some requests to a service did.".into())
        } else if !has_input && !has_marks && is_running {
            Some("The application was still running, and the sweep cannot see where it keeps its work.".into())
        } else {
            let is_from_store = !has_input || loss.cause == cause::MARKED_EARLY;
            self.declared_points().find(|point| is_from_store && point.found < point.clean).map(|point| point.words)
        }
    }
}

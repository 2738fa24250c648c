//! The evidence for a loss: a result is missing although the application has moved past its input.

use std::collections::BTreeMap;
use std::time::Instant;

use bellwether_wire::ApiKey;

use super::outside::Effect;
use super::{Case, Diagnosis, INTERNAL, Output, distinct, outcome};
use crate::application::FindingKind;
use crate::sweep::cause::{self, Cause, FailureKind};
use crate::sweep::contents::counts;
use crate::sweep::fault::SweepFault;
use crate::sweep::history::{Attempt, Commit, Place, client_named};
use crate::sweep::schedule::Step;

/// Without one of these, a record that has left the log was compacted or deleted.
const NEW_LEADER: [SweepFault; 3] = [SweepFault::LeaderDies, SweepFault::LeaderMoves, SweepFault::UncleanElection];

impl<'a> Case<'a> {
    pub(super) fn lost(&self) -> Option<Diagnosis> {
        let loss = |(what, why)| Diagnosis::new(FailureKind::Lost, what, why);
        let record =
            || self.short_outputs().find_map(|output| Some(loss(self.lost_record(&output)?).about(output.topic)));
        let found = self.skipped().map(loss).or_else(record).or_else(|| self.lost_effect())?;
        Some(self.unless_it_waits(found))
    }

    /// A loss of invisible results: the application crashed after a commit, and repeats do not explain the failure.
    pub(super) fn lost_unseen(&self) -> Option<Diagnosis> {
        // A commit that was sent while the kill was under way arrives after it.
        let restart = self.redelivery_after_crash().or(self.crash())?;
        let commit = self.commit_before(restart).filter(|_| self.has_only_unseen_results())?;
        let why = match (self.run.history.redeliveries.is_empty(), self.survives_redelivery) {
            (true, _) => "Nothing came again after the restart.",
            // A declared point may lie between the work and the note that prevents its repeat.
            (false, Some(true)) if !self.is_at(Step::Declared) => {
                "Later records came again, but the test survives a crash after which all come again."
            }
            (false, _) => return None,
        };
        let what =
            format!("The group had {} when the application crashed, so those records never came again.", commit.what);
        let is_shared = self.run.history.committers.is_empty();
        let cause = if is_shared { cause::UNACCEPTED } else { cause::EARLY_COMMIT };
        Some(Diagnosis::new(FailureKind::Lost, what, (cause, why.into())))
    }

    /// When records first came again after the crash.
    fn redelivery_after_crash(&self) -> Option<Instant> {
        let crash = self.crash()?;
        self.run.history.redeliveries.iter().map(|again| again.at).find(|at| *at > crash)
    }

    /// A sentence on a topic to which the application may have moved the work that failed.
    pub(super) fn dead_letters(&self) -> Option<String> {
        let history = &self.run.history;
        let is_stored =
            |one: &Attempt| (one.offset.is_some() || one.acks == 0) && history.is_committed(one.transaction);
        let is_late = |one: &Attempt| is_stored(one) && self.run.fault_at.is_some_and(|fault| one.began >= fault);
        let (topic, _) = history.attempts.iter().find(|(topic, attempts)| {
            let is_new = match self.clean {
                Some(clean) => clean.history.is_whole() && !clean.history.attempts.contains_key(*topic),
                None => attempts.iter().all(is_late) && !self.options.is_input(topic),
            };
            is_new && attempts.iter().any(is_stored) && !INTERNAL.iter().any(|ending| topic.ends_with(ending))
        })?;
        let when = if self.clean.is_some() { "in this run" } else { "after the fault" };
        Some(format!(
            "Only {when}, the application wrote to {topic}. If that topic is for dead letters, let the test accept a \
             result or a dead letter. If it is for retries, shorten their delay."
        ))
    }

    /// A consumer that restarts or rejoins without a committed offset, and begins at the end.
    fn skipped(&self) -> Option<(String, (Cause, String))> {
        let history = &self.run.history;
        // A process that lives on may still have done the work of all records that it had got.
        let lacks_results = || self.short_outputs().next().is_some() || self.missing_effect().is_some();
        let rejoined =
            || history.last(ApiKey::OffsetFetch).filter(|at| Some(*at) > self.run.fault_at && lacks_results());
        let (start, what) = match self.crash() {
            Some(crash) => (crash, "After the restart, no record of the input came again."),
            None => {
                (rejoined()?, "After the fault, the consumer looked up its offset, and got no records from then on.")
            }
        };
        let starts_at_end = history.asked_for_end > Some(start) && history.last(ApiKey::Fetch) > history.asked_for_end;
        let has_skipped = |((topic, partition), reached): (&(String, i32), &i64)| {
            self.run
                .logs
                .get(topic)
                .into_iter()
                .flatten()
                .any(|record| record.partition == *partition && record.offset < *reached)
        };
        let is_skip = starts_at_end && history.last_delivery < Some(start) && history.read_to.iter().any(has_skipped);
        (is_skip && self.commits_to_kafka() && self.commit_before(start).is_none()).then(|| {
            let why = "The group had no committed offset, and the consumer began at the end of the partition.";
            (what.into(), (cause::OFFSET_RESET, why.into()))
        })
    }

    fn lost_record(&self, output: &Output<'a>) -> Option<(String, (Cause, String))> {
        let (missing, input, history) = (output.missing(), self.input(), &self.run.history);
        let first = *missing.first()?;
        let found = counts(output.found);
        let unwritten = |attempt: &&Attempt| !found.contains_key(&attempt.content);
        let content = output.expected.get(first).copied().filter(|_| output.is_comparable());
        let content = content.or_else(|| output.attempts.iter().find(unwritten).map(|attempt| &attempt.content));
        let last = content.and_then(|content| output.attempts_of(content).next_back());

        // With one result for each record, a result is due once its input is committed.
        let is_one_for_one = input.total == output.expected.len() && self.commits_to_kafka();
        let is_due = if input.partitions == 1 { first < input.done } else { input.total - input.done < missing.len() };
        let is_past = input.backlog.is_none() || (is_one_for_one && is_due);
        // A record that is still being retried, or that waits behind an open transaction, may yet arrive.
        let is_overtaken =
            missing.last().is_some_and(|last| first + missing.len() <= *last || last + 1 < output.expected.len());
        let is_retried = history.refusals.values().any(|refusal| refusal.api == ApiKey::Produce && refusal.times > 2);
        let is_held_back = self.run.findings.iter().any(|finding| {
            finding.kind == FindingKind::OpenTransaction && finding.topic.as_deref() == Some(output.topic)
        });
        let is_stored = last.is_some_and(|last| last.offset.is_some() && history.is_committed(last.transaction));
        // An application that hangs without committed offsets has not moved past a record that it never sent.
        let unsent =
            output.expected.len().saturating_sub(distinct(output.attempts.iter().map(|one| &one.content)).len());
        let hangs = self.run.is_cut_short && !self.commits_to_kafka() && unsent > 0 && missing.len() > 1;
        if !is_past || (is_held_back && is_stored) || (!is_overtaken && (is_retried || hangs)) {
            return None;
        }
        let mut what = output.shortfall(missing.len());
        what.extend(content.map(|content| format!(" The first that it lacks is the {content}.")));
        let is_done = |one: &&Attempt| Some(one.began) < self.crash() && found.contains_key(&one.content);
        let done = distinct(output.attempts.iter().filter(is_done).map(|one| &one.content)).len();
        let early = self.early_commit(done as u64, output.expected.len() as u64);
        Some((what, last.map_or_else(|| self.why_never_sent(early), |last| self.why_unwritten(last, early))))
    }

    /// The last commit before the crash, if the commits were ahead of the work: `done` of `all` results. Otherwise the
    /// record came again, and its commit is not to blame.
    fn early_commit(&self, done: u64, all: u64) -> Option<&'a Commit> {
        let (history, crash) = (&self.run.history, self.crash()?);
        let Some(again) = self.redelivery_after_crash() else {
            return self.commit_before(crash);
        };
        let before = history.commits.iter().filter(|one| one.began < again && history.is_committed(one.transaction));
        let mut offsets = BTreeMap::new();
        offsets.extend(before.filter_map(|commit| commit.offset.clone()));
        let below = |((topic, partition), offset): (Place, i64)| {
            let log = self.run.logs.get(&topic).map_or(&[][..], Vec::as_slice);
            let up_to = |offset| log.partition_point(|record| (record.partition, record.offset) < (partition, offset));
            (up_to(offset) - up_to(0)) as u64
        };
        let committed: u64 = offsets.into_iter().map(below).sum();
        let is_ahead = committed.saturating_mul(all) > done.saturating_mul(self.input().total as u64);
        self.commit_before(again).filter(|_| is_ahead)
    }

    /// Why the last attempt to write a record has left nothing in the topic.
    fn why_unwritten(&self, attempt: &Attempt, commit: Option<&Commit>) -> (Cause, String) {
        let (history, client) = (&self.run.history, client_named(&attempt.client));
        let has_failed = attempt.error != Some(0);
        let result = outcome(attempt.error);
        // A crash explains a write that was under way, but not one whose error the application had got.
        let was_under_way = attempt.error.is_none() || !history.is_committed(attempt.transaction) && !has_failed;
        let killed = self.crash().filter(|crash| was_under_way && *crash >= attempt.began && self.run.kills > 0);
        match attempt.transaction {
            None if attempt.acks == 0 => {
                (cause::UNREPLICATED, format!("It was sent with acks=0, so {client} could not learn of the loss."))
            }
            _ if killed.is_some() => {
                let before =
                    commit.map(|commit| format!(" By then the group had {}.", commit.what)).unwrap_or_default();
                let why = format!("The application was killed during its write, and never sent it again.{before}");
                let is_outside = attempt.transaction.is_some() && history.committers.values().any(|outside| *outside);
                let cause = match commit {
                    Some(_) => cause::EARLY_COMMIT,
                    None if self.has_own_store() => cause::MARKED_EARLY,
                    // The commit was sent while the kill was under way.
                    None if !history.commits.is_empty() && history.redeliveries.is_empty() => cause::EARLY_COMMIT,
                    None => cause::UNKNOWN,
                };
                (if is_outside { cause::OFFSETS_OUTSIDE } else { cause }, why)
            }
            Some(_) if !history.is_committed(attempt.transaction) => {
                (cause::ABORTED, "Its transaction was not committed, and it was never sent again.".into())
            }
            Some(_) if has_failed => {
                (cause::PARTIAL_TRANSACTION, format!("Its write {result}, but {client} committed the transaction."))
            }
            None if has_failed => (cause::FAILED_WRITE, format!("Its write {result}, and it was never sent again.")),
            None if attempt.acks == 1 && NEW_LEADER.iter().any(|fault| self.schedule.has(*fault)) => {
                (cause::UNREPLICATED, "With acks=1, the leader acknowledged it before any follower had it.".into())
            }
            _ => {
                let cause =
                    if self.schedule.has(SweepFault::UncleanElection) { cause::UNCLEAN } else { cause::UNKNOWN };
                (cause, "It was acknowledged, and is no longer in the log.".into())
            }
        }
    }

    /// Whether the application has written to a service or declares points, and so may keep records outside Kafka.
    fn has_own_store(&self) -> bool {
        self.run.writes.tallies.values().any(|tally| tally.stored_before_crash > 0)
            || self.run.series.iter().any(|seen| seen.series.step == Step::Declared)
    }

    /// Why the application left out some work.
    fn why_never_sent(&self, commit: Option<&Commit>) -> (Cause, String) {
        let history = &self.run.history;
        let unread = self.run.findings.iter().find(|finding| finding.kind == FindingKind::CommittedUnread);
        let refusal = history.refusals.values().find(|refusal| self.is_of_producer(refusal));
        if let Some(commit) = commit {
            (
                cause::EARLY_COMMIT,
                format!("The application crashed before that work, but the group had {}.", commit.what),
            )
        } else if let Some(finding) = unread {
            (cause::EARLY_COMMIT, finding.why.clone())
        } else if let Some(declined) = self.declined_write().filter(|_| refusal.is_none()) {
            (cause::MARKED_EARLY, format!("The application did not take that work up again. {declined}"))
        } else if self.crash().is_some() && self.keeps_own_offsets() && self.input().total > 0 {
            (
                cause::OFFSET_APART,
                "The application crashed before that work, and started again from a later offset.".into(),
            )
        } else if self.crash().is_some() {
            let cause = if self.has_own_store() && self.outputs().next().is_some() {
                cause::MARKED_EARLY
            } else {
                cause::UNKNOWN
            };
            (cause, "The application crashed before that work, and did not take it up again.".into())
        } else if self.is_at(Step::Request) && self.schedule.has(SweepFault::LostResponse) {
            (cause::FAILED_REQUEST, "A request got no reply, and the application went on with the next record.".into())
        } else if let Some(refusal) = refusal {
            let cause = match refusal.api {
                ApiKey::Produce => cause::FAILED_WRITE,
                _ if self.both().any(|run| !run.history.transactions.is_empty()) => cause::ABORTED,
                _ => cause::UNKNOWN,
            };
            (cause, format!("It was never sent. {}", refusal.words()))
        } else if self.is_at(Step::Registry) {
            (
                cause::REGISTRY_FAILURE,
                "A request to the Schema Registry failed, and the application left that work out.".into(),
            )
        } else {
            (cause::UNKNOWN, "The application never sent it.".into())
        }
    }

    /// A write to a service that came too seldom, or work that a kill at a declared point interrupted for good.
    fn lost_effect(&self) -> Option<Diagnosis> {
        let interrupted = || {
            let point = self.declared_points().find(|point| point.is_kill_point && point.found == point.clean)?;
            let words = format!("The work that was killed at {} was never repeated.", point.subject);
            (self.outputs().next().is_none() && !self.uses_a_service()).then_some(Effect { words, ..point })
        };
        let Effect { subject, words, clean, found, before_crash, .. } = self.missing_effect().or_else(interrupted)?;
        // Fewer writes are no loss while work is left, or if the application has stopped.
        let input = self.input();
        let is_far_behind = input.total == 0 || (found + 1 < clean && !self.commits_to_kafka());
        let has_stopped = self.run.app_end.is_some() || (self.run.is_cut_short && is_far_behind);
        (input.backlog.is_none() && !has_stopped).then(|| {
            let why = self.why_never_sent(self.early_commit(before_crash, clean));
            Diagnosis::new(FailureKind::Lost, words, why).about(&subject)
        })
    }
}

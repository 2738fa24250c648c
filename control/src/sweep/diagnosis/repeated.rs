//! The evidence for repeats and for a wrong order.

use std::collections::BTreeMap;

use super::{Case, Diagnosis, Output, outcome};
use crate::sweep::cause::{self, Cause, FailureKind};
use crate::sweep::contents::{Content, Expectation, counts};
use crate::sweep::fault::SweepFault;
use crate::sweep::history::{Attempt, client_named};
use crate::sweep::schedule::Step;

impl<'a> Case<'a> {
    /// A record whose write failed, and whose retry came after a later record of the same client.
    pub(super) fn reordered(&self) -> Option<Diagnosis> {
        self.outputs().find_map(|output| {
            let mut offsets = BTreeMap::new();
            for record in output.found.iter().rev() {
                offsets.insert((record.partition, &record.content), record.offset);
            }
            // For each client and partition: the failed write whose record has the highest offset.
            let mut late = BTreeMap::<_, (&Attempt, i64)>::new();
            for attempt in output.attempts {
                let Some(offset) = offsets.remove(&(attempt.partition, &attempt.content)) else { continue };
                let sender = (&attempt.client, attempt.partition);
                if let Some((failed, _)) = late.get(&sender).filter(|(_, own)| *own > offset) {
                    let what = format!(
                        "In {}, the {} comes after a record that was sent later.",
                        output.topic, failed.content
                    );
                    let why = format!("Its first write {}, and its retry was overtaken.", outcome(failed.error));
                    return Some(
                        Diagnosis::new(FailureKind::Reordered, what, (cause::LATE_RETRY, why)).about(output.topic),
                    );
                }
                if attempt.error != Some(0) && attempt.acks != 0 {
                    late.insert(sender, (attempt, offset));
                }
            }
            None
        })
    }

    fn expects(&self, topic: &str, expectation: Expectation) -> bool {
        self.options.expect.iter().any(|(own, expected)| own == topic && *expected == expectation)
    }

    /// A repeat that `--expect` forbids. It has failed the run, whereas a wrong order may not matter to the test.
    pub(super) fn forbidden_repeat(&self) -> Option<Diagnosis> {
        let mut outputs = self.outputs().filter(|output| self.expects(output.topic, Expectation::ExactlyOnce));
        outputs.find_map(|output| self.repeat_in(&output))
    }

    pub(super) fn repeated(&self) -> Option<Diagnosis> {
        let mut outputs = self.outputs().filter(|output| !self.expects(output.topic, Expectation::AtLeastOnce));
        let found = outputs.find_map(|output| self.repeat_in(&output));
        found.or_else(|| self.aborted_read()).or_else(|| self.repeated_write())
    }

    fn repeat_in(&self, output: &Output<'a>) -> Option<Diagnosis> {
        let (what, why) = self.repeated_record(output)?;
        Some(Diagnosis::new(FailureKind::Repeated, what, why).about(output.topic))
    }

    /// Repeats of invisible results: their input came twice, and nothing shows that the application can skip it.
    pub(super) fn repeated_unseen(&self) -> Option<Diagnosis> {
        let history = &self.run.history;
        let tolerates_repeats = self.crash().is_some() && self.survives_redelivery == Some(true);
        if tolerates_repeats || !self.has_only_unseen_results() {
            return None;
        }
        let (what, why) = match (history.redeliveries.first(), &history.failed_commit) {
            (Some(redelivery), _) => (redelivery.words.clone(), self.why_redelivered()),
            (None, Some(refusal)) if history.committers.is_empty() => {
                ("Records of a share group stayed available.".into(), (cause::UNACCEPTED, refusal.words()))
            }
            (None, _) => return None,
        };
        Some(Diagnosis::new(FailureKind::Repeated, what, why))
    }

    pub(super) fn repeated_record(&self, output: &Output<'a>) -> Option<(String, (Cause, String))> {
        let (expected, found, topic) = (output.expected_counts(), counts(output.found), output.topic);
        let is_extra = |content: &&Content| found.get(content) > expected.get(content).or(Some(&1));
        let Some(content) = output.found.iter().map(|record| &record.content).find(is_extra) else {
            let (count, clean) = (output.found.len(), output.expected.len());
            let what = format!("Topic {topic} has {count} records, and {clean} without faults.");
            // Further records may also be reports of the error.
            let is_explained = !self.run.history.redeliveries.is_empty();
            return (count > clean && is_explained).then(|| (what, self.why_redelivered()));
        };
        let times = found.get(content).copied().unwrap_or(0);
        let what = format!("The {content} is in {topic} {times} times.");
        let history = &self.run.history;
        let is_written = |attempt: &&Attempt| attempt.offset.is_some() || attempt.acks == 0 || attempt.error.is_none();
        let mut written =
            output.attempts_of(content).filter(is_written).filter(|one| history.is_committed(one.transaction));
        let (Some(first), Some(last)) = (written.next(), written.next_back()) else {
            return Some((what, Default::default()));
        };
        let client = client_named(&last.client);
        let has_crashed = history.crashes.iter().any(|crash| (first.began..last.began).contains(crash));
        let commits_in_transactions = self.both().any(|run| run.history.committers.values().any(|outside| !outside));
        let is_redelivered = history.redeliveries.iter().any(|again| again.at <= last.began);
        let why = if is_redelivered && first.transaction.is_none() && commits_in_transactions {
            (
                cause::WRITES_OUTSIDE,
                "Its input's offset is committed in a transaction, but it was written outside.".into(),
            )
        } else if is_redelivered || self.schedule.has(SweepFault::Pause) {
            self.why_redelivered()
        } else if has_crashed {
            (cause::RESENT_WRITE, "The application crashed after the first write, and sent the record again.".into())
        } else if first.error != Some(0) && !first.is_idempotent {
            let result = outcome(first.error);
            (cause::RETRIED_WRITE, format!("Its first write took effect but {result}, and {client} is not idempotent."))
        } else {
            (cause::RESENT_WRITE, format!("Its first write took effect, and {client} sent it again as a new record."))
        };
        Some((what, why))
    }

    fn aborted_read(&self) -> Option<Diagnosis> {
        let (((topic, partition), offset), client) =
            self.run.history.uncommitted_reads.iter().find(|(((topic, partition), offset), _)| {
                let is_missing = |log: &Vec<crate::sweep::contents::Committed>| {
                    log.binary_search_by_key(&(*partition, *offset), |record| (record.partition, record.offset))
                        .is_err()
                };
                self.run.logs.get(topic).is_some_and(is_missing)
            })?;
        let client = client_named(client);
        let what = format!(
            "Offset {offset} of {topic}-{partition} was sent to {client}, although its transaction was not committed."
        );
        let why = "It fetches with isolation.level=read_uncommitted.".into();
        Some(Diagnosis::new(FailureKind::Repeated, what, (cause::READ_UNCOMMITTED, why)).about(topic))
    }

    /// A service has stored too much. If it has declined another write, the surplus may only be a log of attempts.
    fn repeated_write(&self) -> Option<Diagnosis> {
        let write = self.extra_write().filter(|_| self.declined_write().is_none())?;
        let has_lost_reply = self.schedule.0.iter().any(|(at, fault)| {
            at.series.step == Step::Request
                && at.series.client == write.service
                && matches!(fault, SweepFault::LostResponse | SweepFault::KillAfter)
                && (at.series.subject == write.statement.name()
                    || ["COMMIT", "EXEC"].iter().any(|verb| at.series.subject.starts_with(verb)))
        });
        let why = if !self.run.history.redeliveries.is_empty() || self.schedule.has(SweepFault::Pause) {
            self.why_redelivered()
        } else if has_lost_reply {
            (cause::RETRIED_REQUEST, "A request took effect without a reply, and the application sent it again.".into())
        } else {
            // A longer run has more of the writes that come on a timer.
            return None;
        };
        let effect = write.effect();
        Some(Diagnosis::new(FailureKind::Repeated, effect.words, why).about(&effect.subject))
    }

    /// Why input that had been processed was processed again.
    fn why_redelivered(&self) -> (Cause, String) {
        let history = &self.run.history;
        let writes_in_transactions = history.attempts.values().flatten().any(|attempt| attempt.transaction.is_some());
        if self.schedule.has(SweepFault::Pause) {
            (
                cause::ZOMBIE,
                "The paused instance went on with its records after another one had taken them over.".into(),
            )
        } else if self.keeps_own_offsets() {
            (
                cause::OFFSET_APART,
                "The application commits no offsets to Kafka, and went back to work that it had done.".into(),
            )
        } else if writes_in_transactions && history.committers.values().any(|is_outside| *is_outside) {
            (
                cause::OFFSETS_OUTSIDE,
                "The results were committed in a transaction, but their input's offset was not.".into(),
            )
        } else if let Some(refusal) = history.failed_commit.as_ref().filter(|_| self.run.kills == 0) {
            (cause::REDELIVERY, refusal.words())
        } else if self.crash().is_some() {
            (cause::REDELIVERY, "The application crashed before it had committed all that it had processed.".into())
        } else if self.schedule.has(SweepFault::Rebalance) {
            (
                cause::NO_COMMIT_ON_REVOCATION,
                "No commit failed, but the member gave up its partitions without one.".into(),
            )
        } else {
            (cause::REDELIVERY, "The consumer went back to records that it had not committed.".into())
        }
    }
}

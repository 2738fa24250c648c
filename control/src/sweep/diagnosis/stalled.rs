//! The evidence for a stall: work is left, and the application does not do it.

use std::time::Duration;

use bellwether_wire::{ApiKey, ResponseError};

use super::{Case, Diagnosis, Output, outcome};
use crate::application::FindingKind;
use crate::names::{api_name, error_name};
use crate::sweep::cause::{self, Cause, FailureKind};
use crate::sweep::history::{Refusal, client_named};
use crate::sweep::schedule::Step;

/// A test that ends after so long without progress has waited in vain.
const SILENCE: Duration = Duration::from_secs(2);
/// A request repeats if it has come this often since the last progress.
const OFTEN: usize = 3;

/// After these errors, a producer cannot go on with the same epoch, sequence numbers or transaction.
const BREAK_A_PRODUCER: [ResponseError; 7] = [
    ResponseError::OutOfOrderSequenceNumber,
    ResponseError::UnknownProducerId,
    ResponseError::InvalidProducerEpoch,
    ResponseError::ProducerFenced,
    ResponseError::InvalidTxnState,
    ResponseError::InvalidProducerIdMapping,
    ResponseError::TransactionAbortable,
];

impl Refusal {
    pub(super) fn words(&self) -> String {
        let (api, client, result) = (api_name(self.api), client_named(&self.client), outcome(self.error));
        match self.times {
            1 => format!("{api} of {client} {result}."),
            times => format!("{api} of {client} {result}, the last of {times} failures in a row."),
        }
    }
}

impl Case<'_> {
    pub(super) fn stalled(&self) -> Option<Diagnosis> {
        let shortfall = |output: Output| (output.topic.to_owned(), output.shortfall(output.missing().len()));
        let missing = self.short_outputs().next().map(shortfall);
        let fewer = self.missing_effect().map(|effect| (effect.subject, effect.words));
        let run = self.run;
        let has_stopped =
            run.is_cut_short || run.pace.last.time >= SILENCE || run.has_no_consumers || run.app_end.is_some();
        // A test may check the results before the last commit, so a backlog alone shows no stall.
        let lacks_results = missing.is_some() || fewer.is_some();
        let backlog = self.input().backlog.filter(|_| has_stopped).map(|what| (String::new(), what));
        let (subject, what) = missing.or(fewer).or(backlog)?;
        let why = if has_stopped {
            self.why_stalled(lacks_results)
        } else if self.repeated().is_some() {
            // The test has more likely ended at the first repeat.
            return None;
        } else {
            (cause::PASSING_ERROR, "The test ended while the application was still working.".into())
        };
        let stall = Diagnosis::new(FailureKind::Stalled, what, why).about(&subject);
        // If Kafka has no work left, a service may show what the application waits for.
        let is_vague = [cause::UNKNOWN, cause::STOPPED, cause::PASSING_ERROR].contains(&stall.cause);
        let wait = (is_vague && self.input().backlog.is_none()).then(|| self.unless_it_waits(stall.clone()));
        let says_more = |wait: &Diagnosis| {
            wait.cause == cause::LONG_TIMER || (wait.kind == stall.kind && stall.evidence.len() == 1)
        };
        Some(self.with_repeats(wait.filter(says_more).unwrap_or(stall)))
    }

    /// A run that shows nothing wrong. A test that does not end may wait for a result that is lost, so that is a stall only
    /// if the application has ended, or has shown no sign of life since the fault.
    pub(super) fn unexplained(&self) -> Diagnosis {
        let (run, ended) = (self.run, self.why_it_ended());
        let what = if run.is_cut_short {
            "The test did not end, although the requests show no work that is left."
        } else {
            "The requests do not show why the test failed. Its output may say more."
        };
        let is_silent = run.pace.last.after.starts_with("the fault") && self.input().total == 0;
        if run.is_cut_short && (ended.is_some() || is_silent) {
            return self.with_repeats(Diagnosis::new(FailureKind::Stalled, what.into(), ended.unwrap_or_default()));
        }
        let mut diagnosis = Diagnosis::new(FailureKind::Unknown, what.into(), Default::default());
        let again = run.history.redeliveries.first();
        let again = again.map(|again| format!("{} The application may have repeated or skipped them.", again.words));
        let copies = self.outputs().find_map(|output| self.repeated_record(&output)).map(|(what, _)| what);
        let facts = [copies, again, self.declined_write(), self.clean.and_then(|_| self.dead_letters())];
        diagnosis.evidence.extend(facts.into_iter().flatten().chain(self.surpluses()));
        self.with_repeats(diagnosis)
    }

    /// Adds the requests that came most often after the last progress.
    fn with_repeats(&self, mut diagnosis: Diagnosis) -> Diagnosis {
        let mut repeats = Vec::from_iter(self.run.history.repeats.iter().filter(|(_, times)| **times >= OFTEN));
        repeats.sort_by_key(|((_, _, error), times)| (error.is_none(), std::cmp::Reverse(**times)));
        let each = repeats.into_iter().take(3).filter_map(|((_, api, error), times)| {
            let error = error.map(|code| format!(" with {}", error_name(code))).unwrap_or_default();
            Some(format!("{}{error} {times} times", api_name(ApiKey::try_from(*api).ok()?)))
        });
        let list = Vec::from_iter(each).join(", ");
        diagnosis
            .evidence
            .extend((!list.is_empty()).then(|| format!("Since the last progress, this repeats: {list}.")));
        diagnosis
    }

    pub(super) fn is_of_producer(&self, refusal: &Refusal) -> bool {
        use ApiKey::*;
        matches!(
            refusal.api,
            Produce | InitProducerId | AddPartitionsToTxn | AddOffsetsToTxn | TxnOffsetCommit | EndTxn
        )
    }

    /// Why the application is no longer there, if it is not.
    pub(super) fn why_it_ended(&self) -> Option<(Cause, String)> {
        let history = &self.run.history;
        let latest = history.refusals.values().max_by_key(|refusal| refusal.began);
        let before = latest.map(|refusal| refusal.words() + " ").unwrap_or_default();
        match self.run.app_end {
            Some(status) if !status.success() => {
                let why = format!(
                    "{before}The application failed at each restart, last with {status}. Its output may say why."
                );
                Some((cause::CRASH_LOOP, why))
            }
            Some(_) => Some((
                cause::STOPPED,
                format!("{before}Then the application ended with exit code 0, so nothing started it again."),
            )),
            None if self.run.has_no_consumers && latest.is_some_and(|last| last.api == ApiKey::OffsetCommit) => {
                Some((cause::FAILED_COMMIT, format!("{before}Then the consumer closed its connections.")))
            }
            None => None,
        }
    }

    fn why_stalled(&self, lacks_results: bool) -> (Cause, String) {
        let history = &self.run.history;
        // A request begins before its own fault, and a failed commit matters until another one succeeds.
        let matters = |one: &&Refusal| {
            Some(one.began) >= self.run.fault_at || one.error.is_none() || one.api == ApiKey::OffsetCommit
        };
        let mut refusals = Vec::from_iter(history.refusals.values().filter(matters));
        refusals.sort_by_key(|refusal| std::cmp::Reverse((refusal.times, refusal.began)));
        let is_broken = |refusal: &&&Refusal| {
            self.is_of_producer(refusal) && BREAK_A_PRODUCER.iter().any(|error| Some(error.code()) == refusal.error)
        };
        let commit = refusals.iter().find(|refusal| refusal.api == ApiKey::OffsetCommit);
        let open = self.run.findings.iter().find(|finding| finding.kind == FindingKind::OpenTransaction);
        let polls_after =
            |refusal: &Refusal| history.last(ApiKey::Fetch) > Some(refusal.began) && !self.run.has_no_consumers;
        // A client sends heartbeats by itself, so their number says nothing about what the application is stuck at.
        let is_heartbeat = |refusal: &Refusal| {
            matches!(refusal.api, ApiKey::Heartbeat | ApiKey::ConsumerGroupHeartbeat | ApiKey::ShareGroupHeartbeat)
        };
        let repeated = refusals.iter().filter(|refusal| refusal.times >= OFTEN);
        if let Some(why) = self.why_it_ended() {
            why
        } else if let Some(refusal) = refusals.iter().find(is_broken) {
            (cause::BROKEN_PRODUCER, refusal.words())
        } else if let Some(why) = self.awaited_lease() {
            (cause::LONG_TIMER, why)
        } else if let Some(refusal) = commit.filter(|one| one.times < OFTEN && !lacks_results && polls_after(one)) {
            (
                cause::UNREPEATED_COMMIT,
                format!("{} The consumer went on polling, but never committed again.", refusal.words()),
            )
        } else if let Some(refusal) = repeated.min_by_key(|refusal| is_heartbeat(refusal)) {
            let is_commit = refusal.api == ApiKey::OffsetCommit;
            (if is_commit { cause::FAILED_COMMIT } else { cause::UNKNOWN }, refusal.words())
        } else if let Some(refusal) = refusals.first() {
            (cause::STOPPED, format!("{} It was not sent again.", refusal.words()))
        } else if let Some(finding) = open {
            (cause::OPEN_TRANSACTION, finding.why.clone())
        } else if self.run.applied > 0 && self.run.pace.last.after.starts_with("the fault") && self.crash().is_none() {
            let why = match self.is_at(Step::Registry) {
                true => "A request to the Schema Registry failed, and the application did no more work.",
                false => "The application kept running after the fault, but did no more work.",
            };
            (cause::STOPPED, why.into())
        } else {
            Default::default()
        }
    }
}

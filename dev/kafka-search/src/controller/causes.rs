//! Names the oracle's failures after the known defect that came before them in the same partition. Without such a defect,
//! a failure keeps the name of its rule or invariant, and so is new.

use bellwether_oracle::RejectedAt;
use bellwether_trace::{ErrorCode, Invariant, TopicPartition};

use super::differences::{
    CLEARED, EARLY, FIRST_PARTITION, REMOVED, STOPPED, UNCLEAN_CANCEL, has_other_minimum, minimum, within,
};
use super::kafka::{Decided, Proposal, Request};
use super::replicas::Replicas;
use crate::outcome::Judge;

const DROPPED: &str = "any change drops a removed replica from the ELR";
const LAST_KNOWN: &str = "the last known leader is elected after the ELR was cleared";
const RAISED: &str = "a leader has a lower min.insync.replicas";
const TWICE: &str = "a refused ISR is accepted later";

#[derive(Default)]
pub struct Causes {
    /// Each cause, after the number of events before its decision. One without a partition concerns all.
    noted: Vec<(usize, Option<TopicPartition>, String)>,
    /// The number of events before the last decision.
    last: usize,
    /// The proposals that had an ineligible replica.
    refused: Vec<Proposal>,
}

impl Causes {
    /// Notes the causes in a decision that need not show as a difference. Its events must not be in the trace yet.
    pub fn look_at(&mut self, &Decided { request, response, before, after }: &Decided, replicas: &Replicas) {
        self.last = replicas.lines.len();
        let proposal = if let Request::AlterPartition(proposal) = request { Some(proposal) } else { None };
        for ((tp, was), (_, is)) in before.partitions().zip(after.partitions()).filter(|(was, is)| was != is) {
            let is_enough = was.isr.len() >= minimum(before, tp);
            let was_cleared = self.noted.iter().any(|(_, of, cause)| *of == Some(tp) && cause == CLEARED);
            let is_last_known = is.leader.is_some_and(|b| was.last_known_leader == Some(b) && !was.elr.contains(&b));
            let causes = [
                (LAST_KNOWN, was_cleared && is_last_known),
                (REMOVED, !within(&is.elr, &is.replicas)),
                (DROPPED, !within(&was.elr, &was.replicas) && is.elr.is_empty() && is_enough),
                (FIRST_PARTITION, has_other_minimum(before, tp)),
                (CLEARED, matches!(request, Request::Configure { .. })),
                (TWICE, proposal.is_some_and(|proposal| self.refused.contains(proposal))),
                (RAISED, proposal.is_some_and(|proposal| replicas.has_lower_minimum(tp, proposal.broker))),
            ];
            causes.into_iter().filter(|(_, holds)| *holds).for_each(|(cause, _)| self.note(Some(tp), cause.to_owned()));
        }
        self.refused.extend(proposal.filter(|_| response == [i64::from(ErrorCode::IneligibleReplica.code())]).cloned());
    }

    /// Notes a cause in the last decision.
    pub fn note(&mut self, tp: Option<TopicPartition>, cause: String) {
        self.noted.push((self.last, tp, cause));
    }

    pub fn name(&self, judge: Judge, at: &RejectedAt) -> Option<String> {
        // The first event is on line 2.
        let earlier = self.noted.iter().rev().filter(|(events, ..)| *events as u64 + 2 <= at.line);
        let mut causes = earlier.filter(|(_, tp, _)| tp.is_none() || *tp == at.partition);
        if matches!(judge, Judge::Rejected) {
            // A rejection ends a history, so only the last decision can explain it.
            let found = causes.find(|(events, _, cause)| *events == self.last && explains_rejection(cause, &at.why));
            return found.map(|(.., cause)| cause.clone());
        }
        let invariant = Invariant::ALL.iter().copied().find(|invariant| Some(invariant.id()) == at.id.as_deref())?;
        let (.., cause) = causes.find(|(.., cause)| causes_of(invariant).contains(&cause.as_str()))?;
        let is_loss = invariant == Invariant::AckedAllIsDurable;
        Some(if is_loss { format!("{}, because {cause}", invariant.id()) } else { cause.clone() })
    }
}

/// The decisions that the model of Kafka does not have.
fn explains_rejection(cause: &str, why: &str) -> bool {
    match cause {
        DROPPED | FIRST_PARTITION => why.contains("elr` is") || why.starts_with("`changes` is"),
        _ => [STOPPED, UNCLEAN_CANCEL].contains(&cause),
    }
}

fn causes_of(invariant: Invariant) -> &'static [&'static str] {
    match invariant {
        Invariant::IsrAssigned | Invariant::ElrOnlyBelow => &[REMOVED],
        Invariant::LastLeaderKnown => &[CLEARED],
        Invariant::AckedAllIsReplicated => &[EARLY, REMOVED, RAISED, TWICE],
        // A candidate for leader lacks committed records.
        Invariant::QuorumSuperset
        | Invariant::LeaderCandidateCompleteness
        | Invariant::StrongIsr
        | Invariant::WeakIsr
        | Invariant::LeaderCompleteness
        | Invariant::CommittedSurvives
        | Invariant::AckedAllIsDurable => &[REMOVED, RAISED, TWICE, LAST_KNOWN],
        _ => &[],
    }
}

//! The invariants, as predicates of a state.

use bellwether_trace::{Invariant, QuorumRole as Role};

use super::log::{Entry, Record};
use super::model::Quorum;
use super::recovery;
use super::state::{History, Incident, Node, State};

/// Whether the protocol guarantees an invariant in this state.
#[inline(always)]
pub fn is_guaranteed(invariant: Invariant, state: &State, model: &Quorum) -> bool {
    match invariant {
        Invariant::QuorumHighWatermarkKept => true,
        // Without directory ids, nobody notices that a voter has forgotten its votes and records.
        _ if model.bound.static_voters && state.is_wiped() => false,
        Invariant::QuorumConvergence => recovery::majority_talks(state, model),
        // A stop or a cut clears the history that the invariants read. It changes nothing else that they check, and
        // they were checked in the state before it.
        _ => !state.calm,
    }
}

/// Whether an invariant is true in a state or, for kind `sometimes`, whether the state is a witness. The invariants of
/// other models are always true.
#[inline(always)]
pub fn holds(invariant: Invariant, state: &State, model: &Quorum) -> bool {
    let (history, nodes) = (&state.history, || state.nodes.iter().take(model.nodes().len()));
    match invariant {
        Invariant::QuorumElectionSafety => !history.has(Incident::SecondLeader),
        Invariant::QuorumNoDoubleVote => !history.has(Incident::SecondVote),
        Invariant::QuorumLogMatching => {
            !history.has(Incident::Rewritten)
                && nodes().enumerate().all(|(n, a)| nodes().take(n).all(|b| a.log.matches(&b.log)))
        }
        Invariant::QuorumLeaderCompleteness => !nodes().any(|node| is_incomplete_leader(node, history)),
        Invariant::QuorumCommittedStays => nodes().all(|node| {
            node.log.common(&history.committed) >= node.high_watermark.max(node.snapshot.min(history.committed.end))
        }),
        Invariant::QuorumHighWatermarkKept => nodes().all(|node| node.high_watermark <= node.log.end),
        Invariant::QuorumCommittedDurable => is_durable(state),
        Invariant::QuorumOneWriter => !history.has(Incident::StaleWrite),
        Invariant::QuorumCompleteState => nodes().all(|node| {
            node.replayed.is_none_or(|replayed| !has_earlier_decision(&node.log[replayed.into()..], node.epoch()))
        }),
        Invariant::QuorumLeaderUndisturbed => !history.has(Incident::Disturbed),
        Invariant::QuorumConvergence => recovery::has_converged(state, model),
        Invariant::QuorumTwoControllers => nodes().filter(|node| node.replayed.is_some()).count() > 1,
        Invariant::QuorumDecisionLost => nodes().any(|node| {
            node.log.iter().zip(history.committed.iter()).any(|(own, kept)| own.entry == Entry::Decision && own != kept)
        }),
        Invariant::QuorumDecisionSurvives => has_earlier_decision(&history.committed, history.writer),
        Invariant::QuorumSnapshotInstalled => history.has(Incident::Installed),
        Invariant::QuorumNewVoterLeads => nodes().skip(model.bound.voters as usize).any(|node| node.is(Role::Leader)),
        Invariant::QuorumStaticLoses => nodes().any(|node| is_incomplete_leader(node, history)),
        _ => invariant.model() != super::NAME,
    }
}

fn has_earlier_decision(records: &[Record], epoch: u8) -> bool {
    records.iter().any(|record| record.entry == Entry::Decision && record.epoch < epoch)
}

/// Whether a node leads although it lacks a record that was committed in its epoch or an earlier one.
fn is_incomplete_leader(node: &Node, history: &History) -> bool {
    let missing = || node.log.common(&history.committed).into()..history.committed.len();
    node.is(Role::Leader) && history.committed_in[missing()].iter().any(|epoch| *epoch <= node.epoch())
}

/// Whether a majority of the voters that committed the last record has all committed records on disk. A voter that has
/// lost its disk still counts.
fn is_durable(state: &State) -> bool {
    let History { committed, committed_by: voters, .. } = &state.history;
    let stores = |node: &&Node| {
        node.log.common(committed).min(node.flushed) == committed.end || node.new_disk && !voters.new_disk
    };
    committed.is_empty() || 2 * voters.nodes.iter().map(|n| state.node(n)).filter(stores).count() > voters.count()
}

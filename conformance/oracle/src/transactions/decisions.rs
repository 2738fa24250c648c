//! The committed decisions of all coordinators, and the markers that partitions have appended for them.

use std::collections::BTreeMap;

use bellwether_model::rules::Rules;
use bellwether_model::transactions::guards;
use bellwether_trace::{Invariant, Producer, TxnMarker, TxnPartition, TxnState};

use super::super::ledger::{Content, Entry, Position};
use super::steps::decision;
use super::{Checked, guard, invariant, need};

/// The markers that were sent, by producer, coordinator epoch and whether they commit. No entry is ever dropped,
/// because a marker may arrive at any later time.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Decisions(BTreeMap<(Producer, i32, bool), Sent>);

/// A marker that was sent. Before KIP-890, several transactions of a producer can send identical markers.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Sent {
    /// Whether the marker may belong to KIP-890's protocol (`raised`), and whether to the older protocol (`older`).
    raised: bool,
    older: bool,
    /// The positions at which each partition has appended the marker since it was last sent there.
    appended: BTreeMap<TxnPartition, Vec<Position>>,
}

impl Decisions {
    /// Records the markers of a state that takes effect at a coordinator. `older` says whether they use the protocol
    /// before KIP-890, if a request determines that.
    pub(super) fn send(&mut self, coordinator_epoch: i32, state: &TxnState, older: Option<bool>) {
        let Some(commit) = decision(state) else { return };
        let sent = self.0.entry((state.producer, coordinator_epoch, commit)).or_default();
        sent.raised |= older != Some(true);
        sent.older |= older != Some(false);
        sent.appended.extend(state.partitions.iter().map(|partition| (partition.clone(), Vec::new())));
    }

    /// Checks that a coordinator has sent a marker to this partition.
    pub(super) fn check(&self, rules: Rules, partition: &TxnPartition, e: &TxnMarker) -> Checked {
        let sent = |commit| {
            self.0.get(&(e.producer, e.coordinator_epoch, commit)).filter(|sent| sent.appended.contains_key(partition))
        };
        let decided = [e.commit, !e.commit].into_iter().find_map(|commit| Some((commit, sent(commit)?)));
        let committed = decided.map(|(commit, _)| commit);
        invariant(
            Invariant::TxnAllOrNothing,
            committed != Some(!e.commit),
            "the coordinator has decided the opposite",
        )?;
        guard(guards::may_send_marker(rules, committed, e.commit), "no committed decision explains this marker")?;
        let fits = decided.is_none_or(|(_, sent)| if e.raised { sent.raised } else { sent.older });
        need(fits, "the decision is of the other protocol")
    }

    /// A leader has appended a batch.
    pub(super) fn note(&mut self, partition: &TxnPartition, position: Position, entry: Entry) {
        if let Content::Marker { commit, coordinator_epoch, .. } = entry.content
            && let Some(sent) = self.0.get_mut(&(entry.producer, coordinator_epoch, commit))
            && let Some(appended) = sent.appended.get_mut(partition)
        {
            appended.push(position);
        }
    }

    /// Where a partition has appended the marker of a decided transaction.
    pub(super) fn markers(&self, coordinator_epoch: i32, state: &TxnState, partition: &TxnPartition) -> &[Position] {
        let sent = decision(state).and_then(|commit| self.0.get(&(state.producer, coordinator_epoch, commit)));
        sent.and_then(|sent| sent.appended.get(partition)).map_or(&[], Vec::as_slice)
    }
}

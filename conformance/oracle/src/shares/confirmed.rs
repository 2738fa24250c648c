//! Evaluates `share.confirmed-final`. It is the one invariant of share groups that spans leaders, so no check of a single
//! step shows it.

use std::collections::BTreeMap;
use std::ops::Range;

use bellwether_trace::{Acknowledgement, Invariant, NodeId, RecordState, ShareAction, ShareStep};
use rangemap::RangeSet;

use super::{Checked, Reason};

/// The records of one group and partition whose accept or reject was confirmed since the last reset.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Confirmed {
    /// By state epoch. A former leader may confirm a write of an earlier one after a reset.
    offsets: BTreeMap<i32, RangeSet<i64>>,
    /// By node and write: the records whose member waits for that write.
    waiting: BTreeMap<(NodeId, u64), Vec<Range<i64>>>,
}

impl Confirmed {
    /// A node has loaded the state, and numbers its writes anew.
    pub(super) fn loaded(&mut self, node: NodeId) {
        self.waiting.retain(|(of, _), _| *of != node);
    }

    /// Takes a step that the model allows. A former leader may repeat records, so `is_current` says whether the node
    /// has loaded the state in the partition's latest leader epoch.
    pub(super) fn step(&mut self, node: NodeId, state_epoch: i32, is_current: bool, e: &ShareStep) -> Checked {
        match &e.step {
            ShareAction::Acknowledge { records, .. } => {
                let finished = records
                    .iter()
                    .filter(|(_, kind)| matches!(kind, Acknowledgement::Accept | Acknowledgement::Reject));
                let finished = Vec::from_iter(finished.map(|(offsets, _)| offsets.clone()));
                self.waiting.extend(e.write.map(|write| ((node, write), finished)));
            }
            ShareAction::Answer { of, stored } => {
                let finished = self.waiting.remove(&(node, *of)).filter(|_| *stored);
                self.offsets.entry(state_epoch).or_default().extend(finished.into_iter().flatten());
            }
            ShareAction::Fetch { .. } if is_current => {
                let delivered = e.changes.iter().filter(|change| change.state == RecordState::Acquired);
                let confirmed = self.offsets.get(&state_epoch);
                if let Some(again) =
                    delivered.into_iter().find(|new| confirmed.is_some_and(|old| old.overlaps(&new.offsets)))
                {
                    let why = format!("the accept or reject of a record in {:?} was confirmed before", again.offsets);
                    return Err(Reason::named(Invariant::ShareConfirmedFinal.id(), why));
                }
            }
            _ => {}
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use bellwether_trace::{StateRange, TopicPartition};

    use super::*;

    fn step(step: ShareAction, changes: Vec<StateRange>, write: Option<u64>) -> ShareStep {
        ShareStep { tp: TopicPartition::METADATA, group: "g".into(), step, limit: 5, changes, write, start: 0 }
    }

    /// Node 1 acknowledges offsets 3 and 4 in state epoch 7. Whether node 2 may then deliver offset 4.
    fn may_deliver(kind: Acknowledgement, stored: bool, state_epoch: i32, is_current: bool) -> bool {
        let (member, records) = (String::from("m"), vec![(3..5, kind)]);
        let acknowledge =
            ShareAction::Acknowledge { member: member.clone(), epoch: 1, records, lock: 0, confirmed: false };
        let fetch = ShareAction::Fetch { member, lock: 0, last_batch: 4, window: 9, stable: None, aborted: Vec::new() };
        let delivered = vec![StateRange { offsets: 4..6, state: RecordState::Acquired, deliveries: 1 }];
        let mut confirmed = Confirmed::default();
        assert!(confirmed.step(1, 7, true, &step(acknowledge, Vec::new(), Some(0))).is_ok());
        assert!(confirmed.step(1, 7, true, &step(ShareAction::Answer { of: 0, stored }, Vec::new(), None)).is_ok());
        confirmed.step(2, state_epoch, is_current, &step(fetch, delivered, None)).is_ok()
    }

    #[test]
    fn only_a_former_leader_or_a_reset_repeats_a_confirmed_record() {
        assert!(!may_deliver(Acknowledgement::Accept, true, 7, true));
        assert!(!may_deliver(Acknowledgement::Reject, true, 7, true));
        assert!(may_deliver(Acknowledgement::Release, true, 7, true));
        assert!(may_deliver(Acknowledgement::Accept, false, 7, true), "the write failed");
        assert!(may_deliver(Acknowledgement::Accept, true, 8, true), "after a reset");
        assert!(may_deliver(Acknowledgement::Accept, true, 7, false), "a former leader");
    }
}

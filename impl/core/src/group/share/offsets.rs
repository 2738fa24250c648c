//! Resets and deletions of a share group's start offsets, and the end of each pending operation.

use std::collections::BTreeSet;

use bellwether_trace::{Rule, ShareGroupChange};
use bellwether_wire::coordinator::{Assignment, GroupRecord};
use bellwether_wire::{ResponseError, Uuid};

use super::{PendingOperation, ShareGroup, ShareGroupReply, ShareRefusal, States, Step};
use crate::Token;
use crate::group::{GroupCoordinator, StepContext};

impl GroupCoordinator {
    pub(super) fn reset_states(
        &self,
        at: &StepContext<'_>,
        token: Token,
        id: &str,
        partitions: Assignment,
    ) -> Result<Step, ShareRefusal> {
        let new = ShareGroup::default();
        let group = self.share_group_or(id, &new)?;
        let mut states = group.states.clone();
        states.begin(&partitions);
        self.begin_reset(at, token, (id, group), &states, partitions)
    }

    pub(super) fn forget_states(
        &self,
        at: &StepContext<'_>,
        token: Token,
        id: &str,
        only: Option<BTreeSet<Uuid>>,
    ) -> Result<Step, ShareRefusal> {
        let group = self.share_group(id)?;
        let States { initializing, initialized, deleting } = &group.states;
        let (mut states, mut partitions) = (group.states.clone(), Assignment::new());
        let known = initializing.keys().chain(initialized.keys()).chain(deleting);
        for topic in known.filter(|topic| only.as_ref().is_none_or(|only| only.contains(topic))) {
            states.initializing.remove(topic);
            states.initialized.remove(topic);
            states.deleting.insert(*topic);
            // The share coordinators themselves remove the states of a deleted topic.
            if let Some((_, count)) = at.topics.name(*topic).and_then(|name| at.topics.topic(&name)) {
                partitions.insert(*topic, (0..count).collect());
            }
        }
        self.begin_reset(at, token, (id, group), &states, partitions)
    }

    /// The step that begins a reset or a deletion, after which the group has these states.
    fn begin_reset(
        &self,
        at: &StepContext<'_>,
        token: Token,
        (id, group): (&str, &ShareGroup),
        states: &States,
        partitions: Assignment,
    ) -> Result<Step, ShareRefusal> {
        // Partition leaders are not told of a reset, so they would go on serving the members from the old start offset.
        if !self.rules.holds(Rule::ShareResetEmpty, group.members.is_empty()) {
            return Err((ResponseError::NonEmptyGroup, "The share group has members.".into()));
        }
        if self.has_operation(at, id) {
            return Err((ResponseError::CoordinatorLoadInProgress, "The group's states are being changed.".into()));
        }
        // The new group epoch becomes the state epoch, which fences writes from before the reset (KAFKA-20910).
        let epoch = match self.shares.contains_key(id) {
            true => group.epoch + i32::from(self.rules.on(Rule::ShareResetNewEpoch)),
            false => group.epoch,
        };
        let mut records = vec![GroupRecord::ShareGroupMetadata { group: id.to_owned(), value: Some((epoch, 0)) }];
        records.extend(group.states_record(at, id, states));
        let operation = Some(PendingOperation { token, state_epoch: epoch, partitions, added: BTreeSet::new() });
        let reply = ShareGroupReply { operation, ..ShareGroupReply::default() };
        Ok(Step { records, change: ShareGroupChange::Reset, epoch, reply })
    }

    pub(super) fn initialized(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        operation: Token,
        done: &Assignment,
    ) -> Result<Step, ShareRefusal> {
        self.settle(at, id, operation, |states| {
            for (topic, partitions) in done {
                states.initialized.entry(*topic).or_default().extend(partitions);
                states.initializing.entry(*topic).or_default().retain(|waiting| !partitions.contains(waiting));
            }
            states.initializing.retain(|_, partitions| !partitions.is_empty());
        })
    }

    pub(super) fn forgotten(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        operation: Token,
        done: &BTreeSet<Uuid>,
    ) -> Result<Step, ShareRefusal> {
        self.settle(at, id, operation, |states| states.deleting.retain(|topic| !done.contains(topic)))
    }

    pub(super) fn delete_share_group(&mut self, id: &str, operation: Token) -> Result<Step, ShareRefusal> {
        let group = self.end_operation(id, operation)?;
        if !group.members.is_empty() {
            return Err((ResponseError::NonEmptyGroup, "A member has joined.".into()));
        }
        let records = vec![
            GroupRecord::ShareTargetEpoch { group: id.to_owned(), value: None },
            GroupRecord::SharePartitions { group: id.to_owned(), value: None },
            GroupRecord::ShareGroupMetadata { group: id.to_owned(), value: None },
        ];
        Ok(Step { records, change: ShareGroupChange::Delete, epoch: group.epoch, reply: ShareGroupReply::default() })
    }

    fn settle(
        &mut self,
        at: &StepContext<'_>,
        id: &str,
        operation: Token,
        change: impl FnOnce(&mut States),
    ) -> Result<Step, ShareRefusal> {
        let group = self.end_operation(id, operation)?;
        let mut states = group.states.clone();
        change(&mut states);
        let records = Vec::from_iter(group.states_record(at, id, &states));
        Ok(Step { records, change: ShareGroupChange::Settled, epoch: group.epoch, reply: ShareGroupReply::default() })
    }

    /// Ends a pending operation. Fails if it took so long that another one has started.
    fn end_operation(&mut self, id: &str, operation: Token) -> Result<&ShareGroup, ShareRefusal> {
        if self.operations.get(id).is_none_or(|(token, _)| *token != operation) {
            return Err((ResponseError::CoordinatorNotAvailable, "The share coordinators took too long.".into()));
        }
        self.operations.remove(id);
        self.share_group(id)
    }
}

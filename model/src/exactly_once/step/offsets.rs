//! The group coordinator's part in a transaction: it checks the offsets, and keeps them pending until the marker.

use bellwether_trace::ErrorCode;

use super::Response;
use super::log::is_committed;
use crate::exactly_once::state::{MEMBERS, Pending, Request, State, Write, partitions};
use crate::exactly_once::{ExactlyOnce, guards};
use crate::groups::MemberId;
use crate::groups::step::check_offset;
use crate::set::Set;
use crate::transactions::OFFSETS;

impl ExactlyOnce {
    /// Whether the group would refuse a process's offsets for the partitions that it reads.
    pub(crate) fn is_zombie(&self, state: &State, member: MemberId) -> bool {
        let client = state.group.client(member);
        self.check_offsets(state, member, client.epoch, client.owned).is_err()
    }

    fn check_offsets(&self, state: &State, member: MemberId, generation: u8, inputs: Set) -> Result<(), ErrorCode> {
        let check = |partition| check_offset(&state.group.group, member, generation, partition, &self.groups.config);
        guards::check_commit(self.rules(), !self.bound.no_metadata, inputs.iter().try_for_each(check))
    }

    /// Whether OffsetFetch returns the offset of a partition without waiting.
    pub(super) fn returns_offset(&self, state: &State, partition: u8) -> bool {
        self.bound.no_stable
            || is_committed(state) && guards::may_return(self.rules(), state.is_pending(partition)).is_ok()
    }

    /// TxnOffsetCommit. None if the request has to wait.
    pub(super) fn commit_offsets(
        &self,
        state: &mut State,
        member: MemberId,
        Request { age, generation, offsets, .. }: Request,
        is_late: bool,
    ) -> Option<Response> {
        state.group.loaded.then_some(())?;
        let response = self.verify(state, member, OFFSETS, age, is_late);
        if response != Response::Done {
            return Some(response);
        }
        if let Err(error) = self.check_offsets(state, member, generation, partitions(offsets)) {
            return Some(Response::Refused(error));
        }
        let write = Write { is_awaited: !is_late, ..Write::begin(state, member) };
        state.txns[usize::from(member)].append(OFFSETS, age);
        for (pending, offset) in state.pending.iter_mut().zip(offsets).filter(|(_, offset)| *offset > 0) {
            // The request has no sequence number, so even a late one replaces the transaction's offset.
            remove(pending, member);
            pending[pending.iter().flatten().count()] = Some(Pending { member, offset });
        }
        self.store(state, write)?;
        Some(Response::Done)
    }

    /// Applies a marker to the pending offsets.
    pub(super) fn end_offsets(&self, state: &mut State, member: MemberId, commit: bool) {
        if !commit && guards::may_be_pending(self.rules(), false).is_ok() {
            return;
        }
        for (p, pending) in state.pending.iter_mut().enumerate() {
            if let Some((place, offset @ 1..)) = remove(pending, member).filter(|_| commit) {
                // The order of the records decides which offset wins, not the order of the markers.
                pending[..place].iter_mut().flatten().for_each(|earlier| earlier.offset = 0);
                state.group.group.offsets[p].offset = offset;
            }
        }
    }
}

/// Removes a process's pending offset. Returns its place, and the offset.
fn remove(pending: &mut [Option<Pending>; MEMBERS], member: MemberId) -> Option<(usize, u8)> {
    let place = pending.iter().position(|entry| entry.is_some_and(|entry| entry.member == member))?;
    let removed = pending[place].take()?;
    pending[place..].rotate_left(1);
    Some((place, removed.offset))
}

//! Offsets and markers in the group coordinator's log: they are appended, and then committed or lost.

use crate::coordinator_log::Uncommitted;
use crate::exactly_once::ExactlyOnce;
use crate::exactly_once::state::{Stage, State, Write};
use crate::groups::guards::may_reply;
use crate::groups::step::store_offsets;
use crate::groups::{Action, MemberId};
use crate::transactions::OFFSETS;

/// Whether the coordinator has loaded its log, and all of the log is committed.
pub(super) fn is_committed(state: &State) -> bool {
    state.group.loaded && state.group.appended == 0
}

impl Write {
    /// Notes what a write for this process is about to change.
    pub(super) fn begin(state: &State, member: MemberId) -> Write {
        let txn = state.txn(member);
        let (was_open, age) = (txn.open.contains(OFFSETS), txn.ages[usize::from(OFFSETS)]);
        Write { member, is_marker: false, is_awaited: true, pending: state.pending, was_open, age }
    }

    fn undo(&self, state: &mut State) {
        let txn = &mut state.txns[usize::from(self.member)];
        txn.open = if self.was_open { txn.open.with(OFFSETS) } else { txn.open.without(OFFSETS) };
        txn.ages[usize::from(OFFSETS)] = self.age;
        state.pending = self.pending;
    }

    /// Tells the sender that the write has succeeded, if it still waits.
    fn acknowledge(&mut self, state: &mut State) {
        if !std::mem::take(&mut self.is_awaited) {
            return;
        }
        let m = usize::from(self.member);
        if self.is_marker {
            state.txns[m].marked(OFFSETS);
        } else if state.processes[m].stage == Stage::Sending {
            state.processes[m].stage = Stage::Sent;
        }
    }
}

impl ExactlyOnce {
    /// Appends a write that the coordinator has applied to its memory. None if the write has to wait.
    ///
    /// Without `loads-uncommitted`, it is committed in the same step, which saves states.
    pub(super) fn store(&self, state: &mut State, mut write: Write) -> Option<()> {
        if !self.bound.loads_uncommitted {
            is_committed(state).then_some(())?;
            state.group.committed.offsets = state.group.group.offsets;
            write.acknowledge(state);
            return Some(());
        }
        state.group.loaded.then_some(())?;
        let mut earlier = state.group.appended;
        store_offsets(&mut state.group, &self.groups.config)?;
        if may_reply(self.rules(), state.group.appended.into(), 0).is_ok() {
            write.acknowledge(state);
        }
        Uncommitted::new(&mut state.writes, &mut earlier).append(Some(write))
    }

    /// Does to the transactions' writes what a step of the group has done to its log.
    pub(super) fn follow_log(&self, before: &State, action: Action, state: &mut State) -> Option<()> {
        let mut appended = before.group.appended;
        let writes = Uncommitted::new(&mut state.writes, &mut appended);
        match action {
            Action::Replicate => {
                if let Some(mut write) = writes.commit()? {
                    write.acknowledge(state);
                }
            }
            Action::Failover { .. } | Action::Depose { .. } => {
                // No sender gets a response, so each tries again, whether its write has survived or not.
                let kept = state.group.appended;
                writes.fail_over(kept)?.iter_mut().flatten().for_each(|write| write.is_awaited = false);
                before.writes[usize::from(kept)..].iter().flatten().rev().for_each(|lost| lost.undo(state));
            }
            _ => {}
        }
        if let (Action::Depose { .. }, Some(memory)) = (action, &mut state.group.deposed_offsets.0) {
            // It commits nothing more, so a fetch that has to wait now waits forever.
            memory.unstable = (0..self.bound.partitions as u8).filter(|p| !self.returns_offset(before, *p)).collect();
        }
        Some(())
    }
}

//! How a leader gets a partition's state from the share coordinator.
//!
//! ```text
//! Read ──▶ loaded
//!   └─ no start offset yet ──▶ Choose ──▶ Write ──▶ Read
//! ```
//!
//! A leader that has already loaded the state reads it again when a session opens, to check whether the group was
//! reset.

use bellwether_trace::{Event, Rule, ShareLoad, TopicPartition};
use bellwether_wire::ResponseError;

use super::leader::{for_member, is_outdated};
use super::{CallId, ShareEffect, ShareLeader, SharePartition, ShareState, ShareWrite};

/// A partition that the broker leads.
#[derive(Debug)]
pub(super) struct LedPartition {
    pub(super) leader_epoch: i32,
    pub(super) state: Option<SharePartition>,
    /// The last read of the stored state that confirmed that `state` is current.
    pub(super) last_read: CallId,
    /// The call that loading waits for. The response to any other call is stale.
    awaited: Option<CallId>,
    /// The stored state, while the host chooses a start offset for it.
    unstarted: Option<ShareState>,
    /// The start offset that was chosen, with its state epoch. A retry must write the same offset, because a write that
    /// has failed can still arrive. If the retry chose another, the higher of the two could be stored after records
    /// from the lower one were delivered.
    first_start: Option<(i32, i64)>,
}

impl LedPartition {
    pub(super) fn new(leader_epoch: i32) -> LedPartition {
        LedPartition { leader_epoch, state: None, last_read: 0, awaited: None, unstarted: None, first_start: None }
    }

    /// Whether a write of a chosen start offset may be on its way.
    pub(super) fn is_choosing(&self) -> bool {
        self.first_start.is_some()
    }

    pub(super) fn unload(&mut self) {
        *self = LedPartition { first_start: self.first_start, ..LedPartition::new(self.leader_epoch) };
    }
}

impl ShareLeader {
    /// The outcome of [`ShareEffect::Read`].
    pub fn read(
        &mut self,
        tp: TopicPartition,
        call: CallId,
        outcome: Result<ShareState, ResponseError>,
        fx: &mut Vec<ShareEffect>,
    ) {
        let Some(led) = self.take_awaited(tp, call) else { return };
        let stored = match outcome {
            Ok(stored) => stored,
            Err(error) => {
                if is_outdated(error) {
                    self.drop_state(tp, fx);
                }
                return fx.push(ShareEffect::Wake { tp, error: Some(for_member(error)) });
            }
        };
        match (&led.state, stored.start) {
            (Some(state), Some(_)) if state.state_epoch() == stored.state_epoch => led.last_read = call,
            // The group was reset, or deleted and created again. The next fetch loads the new state.
            (Some(_), _) => self.drop_state(tp, fx),
            (None, Some(start)) => self.load(tp, call, start, &stored, fx),
            (None, None) => {
                led.unstarted = Some(stored);
                return self.call(tp, fx, |call, _| ShareEffect::Choose { tp, call });
            }
        }
        fx.push(ShareEffect::Wake { tp, error: None });
    }

    /// The outcome of [`ShareEffect::Choose`].
    pub fn chosen(
        &mut self,
        tp: TopicPartition,
        call: CallId,
        outcome: Result<i64, ResponseError>,
        fx: &mut Vec<ShareEffect>,
    ) {
        let rules = self.rules;
        let Some(led) = self.take_awaited(tp, call) else { return };
        let Some(stored) = led.unstarted.take() else { return };
        let state_epoch = stored.state_epoch;
        let earlier = led.first_start.filter(|(epoch, _)| *epoch == state_epoch);
        let start = match earlier.map_or(outcome, |(_, start)| Ok(start)) {
            Ok(start) => start,
            Err(error) => return fx.push(ShareEffect::Wake { tp, error: Some(error) }),
        };
        if !rules.on(Rule::ShareStartStored) {
            self.load(tp, call, start, &stored, fx);
            return fx.push(ShareEffect::Wake { tp, error: None });
        }
        // The start offset is stored before any delivery. Otherwise the next leader could choose a later one, and skip
        // records that were never acknowledged.
        led.first_start = Some((state_epoch, start));
        self.call(tp, fx, |call, leader_epoch| {
            let write = ShareWrite { leader_epoch, state_epoch, start, finished: 0, ranges: Vec::new() };
            ShareEffect::Write { tp, call, write }
        });
    }

    /// The outcome of the write of a chosen start offset.
    pub(super) fn start_written(
        &mut self,
        tp: TopicPartition,
        call: CallId,
        outcome: Result<(), ResponseError>,
        fx: &mut Vec<ShareEffect>,
    ) {
        let Some(led) = self.take_awaited(tp, call) else { return };
        match outcome {
            Ok(()) => {
                // The start offset is stored, and need not be remembered. If a later read finds no start offset, the
                // state belongs to a new group of the same name.
                led.first_start = None;
                self.start_reading(tp, fx);
            }
            Err(error) => fx.push(ShareEffect::Wake { tp, error: Some(for_member(error)) }),
        }
    }

    /// Reads the stored state, unless loading is under way.
    pub(super) fn start_reading(&mut self, tp: TopicPartition, fx: &mut Vec<ShareEffect>) {
        self.call(tp, fx, |call, leader_epoch| ShareEffect::Read { tp, call, leader_epoch });
    }

    fn load(&mut self, tp: TopicPartition, call: CallId, start: i64, stored: &ShareState, fx: &mut Vec<ShareEffect>) {
        let Some(led) = self.partitions.get_mut(&tp) else { return };
        let state = led.state.insert(SharePartition::load(self.rules, call, led.leader_epoch, start, stored)).traced();
        (led.last_read, led.first_start) = (call, None);
        fx.push(ShareEffect::Trace(Event::ShareLoad(ShareLoad { tp, group: self.group.clone(), state })));
    }

    fn call(&mut self, tp: TopicPartition, fx: &mut Vec<ShareEffect>, effect: impl FnOnce(CallId, i32) -> ShareEffect) {
        let call = self.next_call();
        if let Some(led) = self.partitions.get_mut(&tp).filter(|led| led.awaited.is_none()) {
            led.awaited = Some(call);
            fx.push(effect(call, led.leader_epoch));
        }
    }

    /// The partition, if it was waiting for this call.
    fn take_awaited(&mut self, tp: TopicPartition, call: CallId) -> Option<&mut LedPartition> {
        let led = self.partitions.get_mut(&tp)?;
        led.awaited.take_if(|awaited| *awaited == call)?;
        Some(led)
    }
}

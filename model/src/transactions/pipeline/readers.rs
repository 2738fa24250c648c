//! What a reader of the whole output gets at each isolation level, and what can be wrong with it.

use serde::Serialize;

use super::{Pipeline, PipelineState};
use crate::nibbles::Visit;
use crate::transactions::step::is_being_written;
use crate::transactions::{Attempt, INPUTS, OFFSETS, OUTPUT, PARTITIONS, RecordStatus, State};

/// isolation.level of the consumers that read the output.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Isolation {
    /// Consumers get the records of committed transactions.
    ReadCommitted,
    /// Consumers get every record in the log.
    ReadUncommitted,
}

impl Isolation {
    /// Both levels.
    pub const ALL: [Isolation; 2] = [Isolation::ReadCommitted, Isolation::ReadUncommitted];
}

/// What one reader has got.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct View {
    /// Number of outputs by partition and input, at most 2.
    copies: [[u8; INPUTS]; PARTITIONS],
    /// Whether one record of a transaction has taken effect, and the other one never will.
    pub(super) torn: bool,
}

impl View {
    pub(super) fn has_duplicate(&self) -> bool {
        self.copies.as_flattened().iter().any(|copies| *copies > 1)
    }

    pub(super) fn visit(&mut self, v: &mut impl Visit) {
        self.copies.as_flattened_mut().iter_mut().for_each(|copies| v.number(copies));
        v.flag(&mut self.torn);
    }
}

impl PipelineState {
    pub(super) fn view(&self, isolation: Isolation) -> &View {
        &self.views[isolation as usize]
    }
}

impl Pipeline {
    /// Updates the views after a step. The attempts must still be numbered as they were `before` it.
    pub(super) fn observe(&self, before: &State, state: &mut PipelineState) {
        let after = &state.protocol;
        for (isolation, view) in Isolation::ALL.into_iter().zip(&mut state.views) {
            for (at, (old, new)) in (0u8..).zip(before.attempts.iter().zip(&after.attempts)) {
                let counts = |partition| self.takes_effect(new, partition, isolation);
                for &partition in self.outputs() {
                    if counts(partition) && !self.takes_effect(old, partition, isolation) {
                        let copies = &mut view.copies[usize::from(partition)][usize::from(new.input)];
                        *copies = (*copies + 1).min(2);
                    }
                }
                let fails = |partition| !counts(partition) && !is_pending(after, at, partition);
                view.torn |= counts(OUTPUT) && fails(OFFSETS) || counts(OFFSETS) && fails(OUTPUT);
            }
        }
    }

    /// Whether an input below the committed offset has no output, and can no longer get one.
    pub(super) fn has_lost(&self, state: &PipelineState, isolation: Isolation) -> bool {
        let protocol = &state.protocol;
        let lacks = |input: u8, partition: u8| {
            let brings = |(at, attempt): (u8, &Attempt)| attempt.input == input && is_pending(protocol, at, partition);
            state.view(isolation).copies[usize::from(partition)][usize::from(input)] == 0
                && !(0u8..).zip(&protocol.attempts).any(brings)
        };
        // A process may be behind the committed offset, and a late commit may move that offset back.
        let positions = protocol.producers.iter().filter_map(|process| state.position(process));
        let late = Some(state.late_offset).filter(|offset| *offset != 0);
        let passed = positions.chain(late).fold(protocol.offset, u8::min);
        (0..passed).any(|input| self.outputs().iter().any(|partition| lacks(input, *partition)))
    }

    /// Whether an attempt's record takes effect: an output for the reader, or an offset for the group.
    fn takes_effect(&self, attempt: &Attempt, partition: u8, isolation: Isolation) -> bool {
        match attempt.records[usize::from(partition)] {
            RecordStatus::Missing => false,
            RecordStatus::Committed => true,
            RecordStatus::Open | RecordStatus::Aborted => {
                isolation == Isolation::ReadUncommitted && self.outputs().contains(&partition)
            }
        }
    }
}

/// Whether the status of an attempt's record can still change.
fn is_pending(state: &State, attempt: u8, partition: u8) -> bool {
    match state.attempts[usize::from(attempt)].records[usize::from(partition)] {
        RecordStatus::Missing => is_being_written(state, attempt),
        RecordStatus::Open => true,
        RecordStatus::Committed | RecordStatus::Aborted => false,
    }
}

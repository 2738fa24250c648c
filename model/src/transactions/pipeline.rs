//! The model of transactions as an application sees it: who commits the offset of an input, and what readers get.
//!
//! All protocol steps are those of [`Transactions`]. If the consumer commits the offsets instead of the producer, the
//! transaction's second partition gets a second output. The transaction then still spans two partitions, so a violation
//! of atomicity can show.

mod describe;
mod readers;

use serde::Serialize;
use stateright::{Model, Property};

use super::step::{apply, tidy};
use super::{Action, Call, OFFSETS, OUTPUT, PRODUCERS, Producer, Stage, State, Transactions, pack, properties};
use crate::engine::Explore;
use crate::nibbles::{self, Visit};

pub use readers::Isolation;
use readers::View;

/// An upper limit on the numbers in one state.
const NUMBERS: usize = 128;

/// Who commits the offset of an input, and when.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum OffsetCommit {
    /// The producer, as part of the transaction.
    InTransaction,
    /// The consumer, before the transaction writes anything.
    Before,
    /// The consumer, after the transaction was committed.
    After,
}

/// Processes that read, transform and write, and the readers of their output.
pub(crate) struct Pipeline {
    pub(crate) protocol: Transactions,
    pub(crate) commit: OffsetCommit,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct PipelineState {
    pub(crate) protocol: State,
    /// The offset that each process must commit before it continues; 0 for none.
    due: [u8; PRODUCERS],
    /// The offset in a consumer's late commit; 0 for none, or if the group will refuse it.
    late_offset: u8,
    /// What a reader gets, by isolation level.
    views: [View; 2],
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum PipelineAction {
    Protocol(Action),
    /// The consumer of this process commits its offset.
    Commit(u8),
    /// The consumer's commit is delayed. The consumer stops waiting for it, and sends it again.
    DelayCommit(u8),
    /// The late request arrives.
    CommitArrives,
}

impl Pipeline {
    /// The partitions that take output.
    fn outputs(&self) -> &'static [u8] {
        if self.commit == OffsetCommit::InTransaction { &[OUTPUT] } else { &[OUTPUT, OFFSETS] }
    }

    fn protocol_step(&self, state: &mut PipelineState, action: Action) -> Option<()> {
        if actor(action).is_some_and(|process| state.due[usize::from(process)] != 0) {
            return None;
        }
        let before = state.protocol;
        apply(&mut state.protocol, &action, &self.protocol.config, &mut |_| {})?;
        if self.commit != OffsetCommit::InTransaction {
            state.protocol.offset = before.offset;
        }
        if state.protocol.newest != before.newest {
            state.late_offset = 0;
        }
        match (action, self.commit) {
            (Action::Begin { producer }, OffsetCommit::Before) => {
                state.due[usize::from(producer)] = state.process(producer).position + 1;
            }
            (Action::End { producer, commit: true }, OffsetCommit::After)
                if state.process(producer).stage == Stage::Ready =>
            {
                state.due[usize::from(producer)] = state.process(producer).position;
            }
            (Action::Crash { producer }, _) => state.due[usize::from(producer)] = 0,
            _ => {}
        }
        Some(())
    }
}

/// The process that continues its transaction in this action, if any.
fn actor(action: Action) -> Option<u8> {
    match action {
        Action::Begin { producer }
        | Action::Add { producer, .. }
        | Action::Produce { producer, .. }
        | Action::End { producer, .. }
        | Action::Delay { call: Call::Add(producer, _) | Call::Produce(producer, _) | Call::End(producer, _) } => {
            Some(producer)
        }
        _ => None,
    }
}

impl PipelineState {
    fn process(&self, process: u8) -> &Producer {
        &self.protocol.producers[usize::from(process)]
    }

    /// Whether a newer process has taken over. The group then refuses the commits of this one.
    fn is_replaced(&self, process: u8) -> bool {
        self.process(process).epoch < self.protocol.newest
    }

    /// The input that a process works on, or reads next.
    fn position(&self, process: &Producer) -> Option<u8> {
        let position = if process.fresh { self.protocol.offset } else { process.position };
        (!matches!(process.stage, Stage::Out | Stage::Starting)).then_some(position)
    }

    /// Visits everything except the protocol's state.
    fn visit(&mut self, v: &mut impl Visit) {
        self.due.iter_mut().for_each(|offset| v.number(offset));
        v.number(&mut self.late_offset);
        self.views.iter_mut().for_each(|view| view.visit(v));
    }
}

impl Model for Pipeline {
    type State = PipelineState;
    type Action = PipelineAction;

    fn init_states(&self) -> Vec<PipelineState> {
        vec![PipelineState::default()]
    }

    fn actions(&self, state: &PipelineState, out: &mut Vec<PipelineAction>) {
        let mut actions = Vec::new();
        self.protocol.actions(&state.protocol, &mut actions);
        out.extend(actions.into_iter().map(PipelineAction::Protocol));
        let may_delay = u32::from(state.protocol.used.late) < self.protocol.bound.late && state.late_offset == 0;
        for process in (0..PRODUCERS as u8).filter(|process| state.due[usize::from(*process)] != 0) {
            out.push(PipelineAction::Commit(process));
            if may_delay && !state.is_replaced(process) {
                out.push(PipelineAction::DelayCommit(process));
            }
        }
        if state.late_offset != 0 {
            out.push(PipelineAction::CommitArrives);
        }
    }

    fn next_state(&self, state: &PipelineState, action: PipelineAction) -> Option<PipelineState> {
        let mut next = *state;
        match action {
            PipelineAction::Protocol(action) => self.protocol_step(&mut next, action)?,
            PipelineAction::Commit(process) => {
                let offset = std::mem::take(&mut next.due[usize::from(process)]);
                if state.is_replaced(process) {
                    next.protocol.producers[usize::from(process)] = Producer::default();
                } else {
                    next.protocol.offset = offset;
                }
            }
            PipelineAction::DelayCommit(process) => {
                next.late_offset = state.due[usize::from(process)];
                next.protocol.used.late += 1;
            }
            PipelineAction::CommitArrives => next.protocol.offset = std::mem::take(&mut next.late_offset),
        }
        // Update the readers first, because `tidy` drops and renumbers attempts.
        self.observe(&state.protocol, &mut next);
        tidy(&mut next.protocol);
        (next != *state).then_some(next)
    }

    fn within_boundary(&self, state: &PipelineState) -> bool {
        self.protocol.within_boundary(&state.protocol)
    }

    /// The first property checks that the states fit their packed form. Then come loss, duplicates and broken
    /// atomicity, for each level in [`Isolation::ALL`].
    fn properties(&self) -> Vec<Property<Self>> {
        use Isolation::{ReadCommitted, ReadUncommitted};
        let sometimes = Property::<Self>::sometimes;
        vec![
            Property::<Self>::always("epochs fit", |_, s| s.protocol.txn.epoch <= properties::MOST_EPOCHS),
            sometimes("lost", |m, s| m.has_lost(s, ReadCommitted)),
            sometimes("duplicated", |_, s| s.view(ReadCommitted).has_duplicate()),
            sometimes("torn", |_, s| s.view(ReadCommitted).torn),
            sometimes("lost, uncommitted", |m, s| m.has_lost(s, ReadUncommitted)),
            sometimes("duplicated, uncommitted", |_, s| s.view(ReadUncommitted).has_duplicate()),
            sometimes("torn, uncommitted", |_, s| s.view(ReadUncommitted).torn),
        ]
    }
}

impl Explore for Pipeline {
    fn action_names(&self) -> &'static [&'static str] {
        &["protocol", "offset-commit"]
    }

    fn action_kind(&self, action: &PipelineAction) -> usize {
        usize::from(!matches!(action, PipelineAction::Protocol(_)))
    }

    fn pack(&self, state: &PipelineState, out: &mut Vec<u8>) {
        let mut copy = *state;
        nibbles::write::<NUMBERS>(out, |write| {
            pack::visit(write, &mut copy.protocol, &self.protocol.config);
            copy.visit(write);
        });
    }

    fn unpack(&self, bytes: &[u8]) -> PipelineState {
        nibbles::read::<NUMBERS, PipelineState>(bytes, |read, state| {
            pack::visit(read, &mut state.protocol, &self.protocol.config);
            state.visit(read);
        })
    }

    fn symmetric(&self, state: &PipelineState, out: &mut Vec<u8>) {
        self.pack(state, out);
    }

    fn settled(&self, state: &PipelineState) -> bool {
        let is_done = |process: &Producer| {
            process.stage == Stage::Out || state.position(process).map(u32::from) == Some(self.protocol.bound.inputs)
        };
        let protocol = &state.protocol;
        protocol.producers.iter().all(is_done) && !protocol.is_open(OUTPUT) && !protocol.is_open(OFFSETS)
    }

    /// Convergence is checked on the protocol itself.
    fn heal(&self, _: &PipelineState) -> Option<PipelineAction> {
        None
    }

    fn describe(&self, before: &PipelineState, action: &PipelineAction, after: &PipelineState) -> String {
        self.words(before, *action, after)
    }
}

//! Describes each step in a few words, so that a whole counterexample fits into a table cell.

use super::{OffsetCommit, Pipeline, PipelineAction, PipelineState};
use crate::transactions::describe::{describe, outcome};
use crate::transactions::{Action, Call, Message, MessageKind, OUTPUT, Phase, Stage};

fn name(process: u8) -> char {
    char::from(b'A' + process)
}

impl Pipeline {
    pub(super) fn words(&self, before: &PipelineState, action: PipelineAction, after: &PipelineState) -> String {
        let due = |process: u8| before.due[usize::from(process)];
        match action {
            PipelineAction::Protocol(action) => self.protocol_words(before, action, after),
            PipelineAction::Commit(p) if before.is_replaced(p) => {
                format!("{} is refused by its group and stops", name(p))
            }
            PipelineAction::Commit(p) => format!("{} commits offset {}", name(p), due(p)),
            PipelineAction::DelayCommit(p) => format!("a commit of offset {} is delayed", due(p)),
            PipelineAction::CommitArrives => format!("the late commit of offset {} arrives", before.late_offset),
        }
    }

    fn protocol_words(&self, before: &PipelineState, action: Action, after: &PipelineState) -> String {
        let stage = |process| after.process(process).stage;
        let marker = outcome(before.protocol.txn.phase == Phase::PrepareCommit);
        match action {
            Action::Add { producer, .. } | Action::Produce { producer, .. } | Action::End { producer, .. }
                if stage(producer) == Stage::Out =>
            {
                format!("{} is refused and stops", name(producer))
            }
            Action::Start { producer } => format!("{} starts", name(producer)),
            Action::Init { producer } if stage(producer) == Stage::Ready => {
                format!("{} gets epoch {}", name(producer), after.process(producer).epoch)
            }
            Action::Init { producer } => format!("{}'s InitProducerId aborts the transaction", name(producer)),
            Action::Begin { producer } => {
                format!("{} reads input {}", name(producer), after.process(producer).position)
            }
            Action::Add { producer, partition } => format!("{} adds {}", name(producer), self.partition(partition)),
            Action::Produce { producer, partition } => {
                format!("{} writes to {}", name(producer), self.partition(partition))
            }
            Action::End { producer, commit } if stage(producer) == Stage::Ready => {
                format!("{} ends with {}", name(producer), outcome(commit))
            }
            Action::End { producer, commit } => format!("{} must retry its {}", name(producer), outcome(commit)),
            Action::Crash { producer } => format!("{} crashes", name(producer)),
            Action::Marker { partition } => format!("{marker} marker in {}", self.partition(partition)),
            Action::Complete => "complete".to_owned(),
            Action::Timeout => "timeout".to_owned(),
            Action::Failover => "the coordinator moves".to_owned(),
            Action::Delay { call } => {
                let places = before.protocol.late.iter().zip(&after.protocol.late);
                let sent: String =
                    places.filter(|(old, new)| old.kind != new.kind).map(|(_, new)| self.message(new)).collect();
                match call {
                    Call::Init(p) | Call::Add(p, _) | Call::Produce(p, _) | Call::End(p, _) => {
                        format!("{}'s {sent} is delayed", name(p))
                    }
                    Call::Marker(_) | Call::Complete => format!("the {sent} is delayed"),
                }
            }
            Action::Arrive { nth } => {
                let message = &before.protocol.late[usize::from(nth)];
                let verb = if message.kind == MessageKind::Asked { "is handled" } else { "arrives" };
                format!("the late {} {verb}", self.message(message))
            }
            _ => describe(&before.protocol, &action, &after.protocol, &self.protocol.config),
        }
    }

    fn partition(&self, partition: u8) -> &'static str {
        match (partition, self.commit) {
            (OUTPUT, _) => "X",
            (_, OffsetCommit::InTransaction) => "the offsets",
            _ => "Y",
        }
    }

    fn message(&self, message: &Message) -> String {
        let (to, outcome) = (self.partition(message.partition), outcome(message.commit));
        match message.kind {
            MessageKind::Nothing => String::new(),
            MessageKind::Init => "InitProducerId".to_owned(),
            MessageKind::Add => format!("AddPartitionsToTxn for {to}"),
            MessageKind::Produce | MessageKind::Asked => format!("record for {to}"),
            MessageKind::End => format!("EndTxn {outcome}"),
            MessageKind::Marker => format!("{outcome} marker for {to}"),
            MessageKind::Complete => "completion".to_owned(),
        }
    }
}

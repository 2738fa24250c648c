//! A guarantee as a model: the replication of one partition, with the single question whether the guarantee can be
//! violated.

use stateright::{Expectation, Property};

use super::Setting;
use crate::engine::{Ask, Asked};
use crate::replication::producers::{in_order, no_duplicate};
use crate::replication::{Acks, Bound, Log, Noted, Packed, PackedLog, Replication};

/// The question to answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Question {
    /// Can an acknowledged record be lost: does a leader of the latest leader epoch lack it?
    Lose,
    /// Can a record that a consumer has read change or vanish: does a leader have another record at that offset below
    /// its high watermark, or does a leader of the latest leader epoch lack it?
    Reread,
    /// Can a log contain a record twice?
    Duplicate,
    /// Can the first copy of a record come after a record that the same producer sent later?
    Reorder,
    /// The same for a producer with one request in flight.
    ReorderInFlight1,
}

impl Question {
    /// All questions, in the order of a row's answers.
    pub const ALL: [Question; 5] =
        [Question::Lose, Question::Reread, Question::Duplicate, Question::Reorder, Question::ReorderInFlight1];

    /// The words for "holds" and "fails".
    pub fn words(self) -> (&'static str, &'static str) {
        if self == Question::Reread { ("same", "may-change") } else { ("never", "may") }
    }

    /// Whether the question is about the effects of retries.
    pub fn is_about_resends(self) -> bool {
        !matches!(self, Question::Lose | Question::Reread)
    }
}

/// The replication of one partition, with one question.
pub type GuaranteeModel = Asked<Replication, Question>;

/// Which records the model has to remember to answer the question.
pub(super) fn noted(setting: &Setting, question: Question) -> Noted {
    match (question, setting.acks) {
        (Question::Lose, Acks::None) => Noted::Sent,
        (Question::Lose, _) => Noted::Acknowledged,
        _ => Noted::Nothing,
    }
}

impl GuaranteeModel {
    /// The full protocol within a bound.
    pub fn new(bound: Bound, noted: Noted, question: Question) -> Self {
        let mut model = Replication::new(bound);
        model.config.noted = noted;
        Asked { model, question }
    }

    /// Whether a log has a duplicate or reordered record.
    fn has_duplicates_or_reordering(&self, state: &Packed) -> bool {
        state.brokers.iter().any(|b| !no_duplicate(&b.log) || !in_order(&b.log, state.sent))
    }

    /// Whether a state violates the guarantee.
    pub fn broken(&self, state: &Packed) -> bool {
        let current = state.current_leader().map(|l| &state.brokers[usize::from(l)].log);
        let lacks = |record: &PackedLog| current.is_some_and(|log| log.common_prefix(record) < record.end());
        match self.question {
            Question::Lose => lacks(&state.acked_all) || lacks(&state.acked_one),
            Question::Reread => {
                let other = |b| {
                    let b = &state.brokers[usize::from(b)];
                    b.log.common_prefix(&state.seen) < b.high_watermark.min(state.seen.end())
                };
                lacks(&state.seen) || state.ids().any(|b| state.leads(b) && other(b))
            }
            Question::Duplicate => state.brokers.iter().any(|b| !no_duplicate(&b.log)),
            Question::Reorder | Question::ReorderInFlight1 => {
                state.brokers.iter().any(|b| !in_order(&b.log, state.sent))
            }
        }
    }
}

impl Ask<Replication> for Question {
    fn properties(&self) -> Vec<Property<GuaranteeModel>> {
        let sometimes = |name, condition| Property { expectation: Expectation::Sometimes, name, condition };
        let mut properties = vec![sometimes("broken", GuaranteeModel::broken)];
        if self.is_about_resends() {
            // If no log ever has a duplicate or a reordered record, this search also answers the other questions about
            // retries.
            properties.push(sometimes("has_duplicates_or_reordering", GuaranteeModel::has_duplicates_or_reordering));
        }
        properties
    }
}

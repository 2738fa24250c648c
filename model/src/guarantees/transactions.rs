//! Whether the output of a transactional process can be lost, duplicated or torn. The answers come from the model of
//! transactions, for each protocol version, way to commit offsets, isolation level and kind of fault.

mod text;

use std::collections::BTreeMap;

use bellwether_trace::IntoMap as _;
use serde::Serialize;

use super::{Exploration, Limits, Witness};
use crate::engine::{Progress, Trail, explore};
use crate::transactions::bounds::NOTHING;
use crate::transactions::pipeline::Pipeline;
use crate::transactions::{Bound, Transactions};

pub use crate::transactions::pipeline::{Isolation, OffsetCommit};
pub(super) use text::examples;
pub use text::{lines, section};

/// The bound has three inputs. With only two, a late offset commit and an abort cannot repeat a committed output.
const BASE: Bound = Bound { inputs: 3, ..NOTHING };

/// The questions of a row, in the order of the model's properties.
const QUESTIONS: [&str; 3] = ["lost", "duplicated", "torn"];

/// What goes wrong.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fault {
    /// The coordinator moves to another broker.
    Failover,
    /// The process aborts a transaction, and continues at the committed offset.
    Abort,
    /// The process stops without notice, and another one starts.
    Crash,
    /// A second process starts while the first one is running.
    Zombie,
    /// The coordinator aborts a transaction that takes too long.
    Timeout,
    /// A message arrives after its sender has given up on it.
    Late,
    /// A late message and an abort.
    LateAndAbort,
    /// A late message and a crash.
    LateAndCrash,
}

/// A configuration and a fault.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Setting {
    /// transaction.version: 2 with KIP-890, 1 before it.
    pub transaction_version: u8,
    /// Who commits the offsets.
    pub commit: OffsetCommit,
    /// How the output is read.
    pub isolation: Isolation,
    /// What goes wrong.
    pub fault: Fault,
}

/// The answers for one setting: each is `never`, `may`, or null if it is undecided.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Row {
    /// The setting.
    pub config: Setting,
    /// Can an input below the committed offset lack an output for good?
    pub lost: Option<&'static str>,
    /// Can a reader get the same output of an input twice?
    pub duplicated: Option<&'static str>,
    /// Can one record of a transaction take effect, while the other one never does?
    pub torn: Option<&'static str>,
    /// A shortest example for each `may`, under the names of these three fields.
    pub witness: BTreeMap<&'static str, Witness>,
    /// The exploration behind the answers. Both isolation levels share it.
    pub explored: Exploration,
    /// Number of distinct states within the bound.
    pub distinct: u64,
    /// Whether every answer is decided.
    pub complete: bool,
}

impl Fault {
    pub(super) const ALL: [Fault; 8] = [
        Fault::Failover,
        Fault::Abort,
        Fault::Crash,
        Fault::Zombie,
        Fault::Timeout,
        Fault::Late,
        Fault::LateAndAbort,
        Fault::LateAndCrash,
    ];

    pub(super) fn bound(self) -> Bound {
        match self {
            Fault::Failover => Bound { failovers: 1, ..BASE },
            Fault::Abort => Bound { aborts: 1, ..BASE },
            Fault::Crash => Bound { crashes: 1, ..BASE },
            Fault::Zombie => Bound { overlaps: 1, ..BASE },
            Fault::Timeout => Bound { timeouts: 1, ..BASE },
            Fault::Late => Bound { late: 1, ..BASE },
            Fault::LateAndAbort => Bound { late: 1, aborts: 1, ..BASE },
            Fault::LateAndCrash => Bound { late: 1, crashes: 1, ..BASE },
        }
    }
}

impl Setting {
    /// Whether Kafka guarantees `never` to each of [`QUESTIONS`]. Late messages are the known exception: for the protocol
    /// before KIP-890 (KAFKA-17754), and for a consumer's commits.
    fn guaranteed(&self) -> [bool; 3] {
        let late = self.fault.bound().late > 0;
        if late && self.transaction_version < 2 {
            return [false; 3];
        }
        let committed = self.isolation == Isolation::ReadCommitted;
        match self.commit {
            OffsetCommit::InTransaction => [true, committed, committed],
            OffsetCommit::Before => [false, !late, committed],
            OffsetCommit::After => [true, false, committed],
        }
    }
}

impl Row {
    fn new(config: Setting, explored: &Exploration, trails: &[Option<Trail>]) -> Row {
        let found = |(question, trail): (&'static str, &Option<Trail>)| {
            let Trail { depth, steps, .. } = trail.clone()?;
            Some((question, Witness { bound: explored.bound.clone(), depth, steps }))
        };
        let witness: BTreeMap<_, _> = QUESTIONS.into_iter().zip(trails).filter_map(found).into_map();
        let answers = QUESTIONS
            .map(|q| if witness.contains_key(q) { Some("may") } else { explored.exhausted.then_some("never") });
        let [lost, duplicated, torn] = answers;
        let complete = answers.iter().all(Option::is_some);
        Row {
            config,
            lost,
            duplicated,
            torn,
            witness,
            explored: explored.clone(),
            distinct: explored.distinct,
            complete,
        }
    }

    /// Whether something can happen that Kafka's documentation rules out.
    pub fn broken(&self) -> bool {
        self.config
            .guaranteed()
            .into_iter()
            .zip(self.answers())
            .any(|(guaranteed, answer)| guaranteed && answer == Some("may"))
    }

    fn answers(&self) -> [Option<&'static str>; 3] {
        [self.lost, self.duplicated, self.torn]
    }
}

/// Derives all rows.
pub fn derive(limits: &Limits, progress: Option<Progress<'_>>) -> Vec<Row> {
    let mut rows = Vec::new();
    for older in [false, true] {
        for commit in [OffsetCommit::InTransaction, OffsetCommit::Before, OffsetCommit::After] {
            for fault in Fault::ALL {
                let model = Pipeline { protocol: Transactions::new(Bound { older, ..fault.bound() }), commit };
                rows.extend(rows_of(&model, fault, limits, progress));
            }
        }
    }
    rows
}

/// Explores a model once, and returns a row for each isolation level.
fn rows_of(model: &Pipeline, fault: Fault, limits: &Limits, progress: Option<Progress<'_>>) -> Vec<Row> {
    let outcome = explore(model, &limits.options(), progress);
    let (overflow, trails) = (&outcome.discoveries[0], &outcome.discoveries[1..]);
    // A path that runs out of epochs or gets stuck could hide what happens after it.
    let exhausted = outcome.complete() && overflow.is_none() && outcome.deadlock.is_none();
    let bound = model.protocol.bound;
    let explored = Exploration { bound: bound.values(), distinct: outcome.distinct, depth: outcome.depth, exhausted };
    let transaction_version = if bound.older { 1 } else { 2 };
    let row = |(isolation, trails)| {
        Row::new(Setting { transaction_version, commit: model.commit, isolation, fault }, &explored, trails)
    };
    Isolation::ALL.into_iter().zip(trails.chunks(QUESTIONS.len())).map(row).collect()
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use bellwether_trace::Rule;

    use super::*;

    /// Derives the row for the settings that guarantee exactly-once, with one rule switched off.
    fn without(rule: Rule, fault: Fault) -> Row {
        let model =
            Pipeline { protocol: Transactions::mutant(fault.bound(), rule), commit: OffsetCommit::InTransaction };
        let limits = Limits { threads: 1, max_memory: u64::MAX, max_time: Duration::MAX };
        rows_of(&model, fault, &limits, None).remove(0)
    }

    #[test]
    fn each_answer_of_exactly_once_depends_on_the_rules() {
        for (rule, fault, question) in [
            (Rule::TxnOffsetsCommitted, Fault::Abort, "lost"),
            (Rule::TxnInitEpoch, Fault::Zombie, "duplicated"),
            (Rule::TxnMarkerNewer, Fault::LateAndAbort, "torn"),
        ] {
            let row = without(rule, fault);
            assert!(row.witness.contains_key(question) && row.broken(), "{rule:?}: {row:?}");
        }
    }

    #[test]
    fn a_protocol_that_gets_stuck_proves_nothing() {
        let row = without(Rule::TxnResumeMarkers, Fault::Failover);
        assert_eq!((row.answers(), row.complete), ([None; 3], false));
    }
}

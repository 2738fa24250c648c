//! Whether a share group can skip a record or deliver it again, in Bellwether's protocol and in Apache Kafka's.

use std::fmt::Write as _;

use bellwether_trace::Invariant;
use serde::Serialize;
use stateright::Model as _;

use super::{Exploration, Limits, Witness, markdown};
use crate::bound;
use crate::engine::{Options, Progress, explore};
use crate::kafka::Protocol;
use crate::shares::bounds::NOTHING;
use crate::shares::{Bound, Shares};

/// The model's name on the command line.
pub const NAME: &str = crate::shares::NAME;

const TWO: Bound = Bound { members: 2, records: 2, ..NOTHING };

/// The id of each row, what goes wrong in it, and its bound.
const FAULTS: [(&str, &str, Bound); 9] = [
    ("release", "a member releases a record", Bound { releases: 1, ..TWO }),
    ("expiry", "a lock expires", Bound { expiries: 1, ..TWO }),
    ("crash", "a member stops", Bound { closes: 1, ..TWO }),
    ("election", "the leader changes", Bound { elections: 1, ..TWO }),
    ("failed-write", "a write of the state fails", Bound { failures: 1, ..TWO }),
    ("latest", "the leader changes, and the group starts at latest", Bound { latest: true, elections: 1, ..NOTHING }),
    ("reset", "the start offset is reset", Bound { closes: 1, resets: 1, ..NOTHING }),
    (
        "failover",
        "locks expire, a write fails, and the leader changes",
        Bound { expiries: 2, failures: 1, elections: 1, ..NOTHING },
    ),
    (
        "late-initialize",
        "an initialisation comes late, and the leader changes",
        Bound { late_initialize: true, elections: 1, ..NOTHING },
    ),
];

/// The answers for one kind of fault.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Row {
    /// The id of the fault, such as `expiry`.
    pub fault: &'static str,
    #[serde(skip)]
    words: &'static str,
    /// With all rules.
    pub design: Answers,
    /// Without the rules that Apache Kafka 4.4 lacks.
    pub kafka: Answers,
}

/// The answers of one exploration. Each is `never`, `may`, or null: undecided.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Answers {
    /// Can the start offset pass a record that is not finished?
    pub skipped: Option<&'static str>,
    /// Can the current leader deliver a record after its accept was confirmed?
    pub again: Option<&'static str>,
    /// A shortest example for each answer that is `may`, in this order.
    pub witnesses: Vec<Witness>,
    /// The exploration behind the answers.
    pub explored: Exploration,
}

impl Answers {
    fn of(bound: Bound, protocol: Protocol, limits: &Limits, progress: Option<Progress<'_>>) -> Answers {
        let mut model = Shares::new(bound);
        model.config.rules = protocol.rules();
        // These bounds are so small that a second search would cost more than the reduction saves.
        let mut outcome = explore(&model, &Options { reduction: false, ..limits.options() }, progress);
        let (exhausted, mut witnesses) = (outcome.complete(), Vec::new());
        let [skipped, again] = [Invariant::ShareNothingSkipped, Invariant::ShareConfirmedFinal].map(|invariant| {
            let nth = model.properties().iter().position(|property| property.name == invariant.id())?;
            let Some(trail) = outcome.discoveries[nth].take() else { return exhausted.then_some("never") };
            witnesses.push(Witness { bound: bound.values(), depth: trail.depth, steps: trail.steps });
            Some("may")
        });
        let explored =
            Exploration { bound: bound.values(), distinct: outcome.distinct, depth: outcome.depth, exhausted };
        Answers { skipped, again, witnesses, explored }
    }
}

impl Row {
    fn answers(&self) -> [Option<&'static str>; 4] {
        [self.design.skipped, self.design.again, self.kafka.skipped, self.kafka.again]
    }

    /// Whether every answer is decided.
    pub fn complete(&self) -> bool {
        self.answers().iter().all(Option::is_some)
    }

    /// Whether Bellwether's protocol allows what KIP-932 rules out.
    pub fn broken(&self) -> bool {
        !self.design.witnesses.is_empty()
    }
}

/// Derives all rows.
pub fn derive(limits: &Limits, progress: Option<Progress<'_>>) -> Vec<Row> {
    let row = |(fault, words, bound)| {
        let [design, kafka] = [Protocol::Design, Protocol::Kafka44].map(|of| Answers::of(bound, of, limits, progress));
        Row { fault, words, design, kafka }
    };
    FAULTS.map(row).into()
}

/// The rows as text for a terminal.
pub(super) fn lines(rows: &[Row]) -> String {
    let line = |what: &str, [a, b, c, d]: [&str; 4]| format!("{what:<53} {a:<8} {b:<6} {c:<22} {d}\n");
    let head = line("in a share group, what goes wrong", ["skipped", "again", "on Kafka 4.4: skipped", "again"]);
    let lines = rows.iter().map(|row| line(row.words, row.answers().map(|answer| answer.unwrap_or("?"))));
    if rows.is_empty() { String::new() } else { format!("\n{head}{}", lines.collect::<String>()) }
}

/// The rows as a section of the page.
pub fn section(rows: &[Row]) -> String {
    let mut out = String::from(if rows.is_empty() { "" } else { include_str!("page/shares.md.in") });
    for row in rows {
        let [ours, kafka] = [&row.design, &row.kafka].map(|of| {
            markdown::anomalies([("skipped".to_owned(), of.skipped), ("delivered again".to_owned(), of.again)])
        });
        let (mut own, least) = (row.design.explored.bound.clone(), NOTHING.values());
        own.retain(|key, value| least.get(key) != Some(value) || ["members", "records"].contains(key));
        // Writing into a string cannot fail.
        let _ = writeln!(out, "| {} | {ours} | {kafka} | `{}` |", row.words, bound::line(&own));
    }
    out
}

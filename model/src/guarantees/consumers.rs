//! Whether a consumer group can skip a record or process it twice, depending on whether its members commit before or
//! after processing. The answers come from the group model, for each protocol and each kind of fault.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use bellwether_trace::Invariant;
use serde::Serialize;
use stateright::{Expectation, Property};

use super::examples::{Examples, Series};
use super::{Exploration, Limits, Witness, markdown};
use crate::engine::{Ask, Asked, Options, Progress, explore};
use crate::groups::bounds::NOTHING;
use crate::groups::state::Client;
use crate::groups::{Bound, Groups, State, properties};
use crate::set::Set;

/// What goes wrong.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fault {
    /// Only joins: no fault. Clients drop records they are processing when a partition is revoked.
    RebalanceCareless,
    /// Only joins, but clients finish their records before they give up a partition. They also do so with all faults
    /// below.
    Rebalance,
    /// The coordinator moves to another broker.
    Failover,
    /// A client crashes for good.
    Crash,
    /// A client's session expires, but it keeps reading.
    Zombie,
    /// A request arrives after its client has given up on it.
    Late,
    /// The group is empty for longer than its offsets are retained.
    Retention,
}

/// A consumer configuration and a fault.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct ConsumerSetting {
    /// group.protocol: `classic` or `consumer`.
    pub protocol: &'static str,
    /// Whether clients commit `after` processing a record, or `before`.
    pub commit: &'static str,
    /// What goes wrong.
    pub fault: Fault,
}

/// The answers for one consumer configuration.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct ConsumerRow {
    /// The configuration.
    pub config: ConsumerSetting,
    /// Can a record below the committed offset remain unprocessed for good? `never`, `may`, or null: undecided.
    pub skipped: Option<&'static str>,
    /// Can a record be processed twice?
    pub twice: Option<&'static str>,
    /// A shortest example for each `may`, under the key `skipped` or `twice`.
    pub witness: BTreeMap<&'static str, Witness>,
    /// The exploration behind the answers.
    pub explored: Exploration,
    /// Number of distinct states within the bound.
    pub distinct: u64,
    /// Whether every answer is decided.
    pub complete: bool,
}

impl Fault {
    /// All faults.
    pub const ALL: [Fault; 7] = [
        Fault::RebalanceCareless,
        Fault::Rebalance,
        Fault::Failover,
        Fault::Crash,
        Fault::Zombie,
        Fault::Late,
        Fault::Retention,
    ];

    fn words(self) -> &'static str {
        match self {
            Fault::RebalanceCareless => "a rebalance, careless",
            Fault::Rebalance => "a rebalance",
            Fault::Failover => "a coordinator failover",
            Fault::Crash => "a client stops",
            Fault::Zombie => "a live client is removed",
            Fault::Late => "a late request",
            Fault::Retention => "offsets expire",
        }
    }
}

impl ConsumerSetting {
    /// Every configuration in the table.
    pub fn all() -> Vec<ConsumerSetting> {
        let mut all = Vec::new();
        for commit in ["after", "before"] {
            for protocol in ["classic", "consumer"] {
                all.extend(Fault::ALL.map(|fault| ConsumerSetting { protocol, commit, fault }));
            }
        }
        all
    }

    /// Whether Kafka's documentation guarantees the answer `never`, for skipped and for repeated records. At least once
    /// means that nothing is skipped, and at most once that nothing is processed twice. Two faults are exempt from at
    /// most once: the documentation does not mention late requests, and it says that offsets expire.
    pub fn guaranteed(&self) -> (bool, bool) {
        let is_covered = !matches!(self.fault, Fault::Late | Fault::Retention);
        (self.commit == "after", self.commit == "before" && is_covered)
    }

    /// The bound to explore: one partition, two records, and two clients that join (for retention, one that joins
    /// twice).
    pub fn bound(&self) -> Bound {
        let fault = |of: Fault| u32::from(self.fault == of);
        let alone = self.fault == Fault::Retention;
        Bound {
            consumer: self.protocol == "consumer",
            members: if alone { 1 } else { 2 },
            partitions: 1,
            records: 2,
            commit_first: self.commit == "before",
            orderly: self.fault != Fault::RebalanceCareless,
            joins: 2,
            leaves: u32::from(alone),
            crashes: fault(Fault::Crash),
            expiries: fault(Fault::Zombie),
            failovers: fault(Fault::Failover),
            late: fault(Fault::Late),
            retention: fault(Fault::Retention),
            ..NOTHING
        }
    }
}

/// The questions for the group model: can a record be skipped, and can a record be processed twice? A third question
/// asks whether auto.offset.reset can matter after the group has begun to read.
pub(super) struct SkippedTwice;

/// Whether a client has found no offset, although the first record is processed and the second is not.
fn is_reset(state: &State) -> bool {
    let starts_over = |client: &Client| client.resumed.contains(0) && client.positions[0] == 0;
    state.processed[0] == Set::only(0) && state.clients.iter().any(starts_over)
}

impl Ask<Groups> for SkippedTwice {
    fn properties(&self) -> Vec<Property<Asked<Groups, Self>>> {
        type Condition = fn(&Asked<Groups, SkippedTwice>, &State) -> bool;
        let sometimes = |name, condition: Condition| Property { expectation: Expectation::Sometimes, name, condition };
        vec![
            sometimes("skipped", |m, s| properties::holds(Invariant::RecordSkipped, s, &m.model.config)),
            sometimes("twice", |m, s| properties::holds(Invariant::ProcessedTwice, s, &m.model.config)),
            sometimes("reset", |_, s| is_reset(s)),
        ]
    }
}

/// Derives the rows of some consumer configurations.
pub fn derive_consumers(
    settings: &[ConsumerSetting],
    limits: &Limits,
    progress: Option<Progress<'_>>,
) -> Vec<ConsumerRow> {
    settings.iter().map(|setting| row(*setting, limits, progress)).collect()
}

fn row(config: ConsumerSetting, limits: &Limits, progress: Option<Progress<'_>>) -> ConsumerRow {
    let bound = config.bound();
    // These bounds are small, so their answers need not rest on the reduction.
    let outcome = explore(
        &Asked { model: Groups::new(bound), question: SkippedTwice },
        &Options { reduction: false, ..limits.options() },
        progress,
    );
    let (distinct, depth, exhausted) = (outcome.distinct, outcome.depth, outcome.complete());
    let mut witness = BTreeMap::new();
    let mut answers = [None, None];
    for (i, (name, trail)) in ["skipped", "twice"].into_iter().zip(outcome.discoveries).enumerate() {
        answers[i] = if trail.is_some() { Some("may") } else { exhausted.then_some("never") };
        if let Some(t) = trail {
            witness.insert(name, Witness { bound: bound.values(), depth: t.depth, steps: t.steps });
        }
    }
    ConsumerRow {
        config,
        skipped: answers[0],
        twice: answers[1],
        witness,
        explored: Exploration { bound: bound.values(), distinct, depth, exhausted },
        distinct,
        complete: answers.iter().all(Option::is_some),
    }
}

impl ConsumerRow {
    /// Whether something can happen that Kafka's documentation rules out.
    pub fn broken(&self) -> bool {
        let (skipped, twice) = self.config.guaranteed();
        skipped && self.skipped == Some("may") || twice && self.twice == Some("may")
    }
}

/// The rows as text for a terminal.
pub(super) fn lines(rows: &[ConsumerRow]) -> String {
    let mut out = String::new();
    if rows.is_empty() {
        return out;
    }
    let head = ["commit", "protocol", "what goes wrong", "skipped", "twice", "states"];
    // Writing into a string cannot fail.
    let _ =
        writeln!(out, "\n{:<8} {:<9} {:<28} {:<8} {:<6} {:>9}", head[0], head[1], head[2], head[3], head[4], head[5]);
    for r in rows {
        let (skipped, twice) = (r.skipped.unwrap_or("?"), r.twice.unwrap_or("?"));
        let c = &r.config;
        let fault = c.fault.words();
        let _ =
            writeln!(out, "{:<8} {:<9} {fault:<28} {skipped:<8} {twice:<6} {:>9}", c.commit, c.protocol, r.distinct);
    }
    out
}

/// The examples of these rows.
pub(super) fn examples(rows: &[ConsumerRow]) -> Examples {
    let answers = rows.iter().flat_map(|row| {
        let ConsumerSetting { protocol, commit, fault } = row.config;
        let label = move |name| format!("{name}: commit {commit}, {protocol}, {}", fault.words());
        row.witness.iter().map(move |(name, witness)| (label(name), witness.clone()))
    });
    Examples::new(Series::Groups, answers)
}

/// The rows and their examples as sections of the page.
pub(super) fn section(rows: &[ConsumerRow]) -> String {
    if rows.is_empty() {
        return String::new();
    }
    let examples = examples(rows);
    let entry = |row: &ConsumerRow| {
        let ConsumerSetting { protocol, commit, fault } = row.config;
        let cell = examples.cell([("skipped", row.skipped), ("twice", row.twice)], &row.witness);
        [fault.words().to_owned(), format!("commit {commit}, `{protocol}`"), cell]
    };
    let table = markdown::by_fault(&rows.iter().map(entry).collect::<Vec<_>>());
    [include_str!("page/consumers.md.in"), &table, &examples.section("consumer groups")].concat()
}

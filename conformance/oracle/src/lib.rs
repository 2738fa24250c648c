//! Validates traces: decides whether what a cluster did is a behaviour of the models.
//!
//! The caller supplies trace files or events, and presents the result. The crate starts no broker and prints nothing.
//!
//! # How a trace is validated
//!
//! 1. [`reader`] parses the files of a run, one for each process, and merges their events by Lamport time. In that
//!    order, every cause comes before its effects.
//! 2. A first pass finds the controller's decisions that were never committed. No broker can know of them, so the
//!    second pass leaves them out. For Apache Kafka, it also finds the logs that each broker had when it started.
//! 3. The second pass hands each event to the oracle of its protocol: one for each partition's replication, one for
//!    the groups of each partition of `__consumer_offsets`, and one each for transactions, share groups and the quorum.
//!    The cleaners of each compacted partition have one too.
//! 4. Each event is one action of the model. The model must allow the action, and every field of the event must match
//!    the model's step. Afterwards, the invariants that Kafka guarantees for this configuration must hold.
//! 5. The first event that fails rejects the run. Unless a guard of the model names the violated rule, the oracle finds
//!    it by repeating the step with each rule switched off in turn.
//!
//! There is no search. Every choice that a model leaves open, such as the next leader, is a field of the event, so the
//! oracle follows a single state. For replication, that is a state of the model itself. The other models are bounded
//! far below a real cluster's size, so their oracles keep their own state, and call the model's guards for each
//! decision. The oracle never decides a rule itself. `conformance/oracle/deviations.md` lists where a trace may differ from the
//! model.
//!
//! # Main types
//!
//! - [`validate_files`] and [`judge()`] validate whole runs, and return a [`Verdict`] for each. [`RejectedAt`] explains a
//!   rejection, and [`Coverage`] counts the actions that occurred. It also lists what went [`Unchecked`].
//! - [`LiveOracle`] validates a cluster while it is running.
//! - [`Oracle`] takes one event at a time.
//!
//! # Example
//!
//! ```
//! use bellwether_oracle::{Rules, judge, reader::runs_of};
//!
//! let trace = r#"{"format":2,"run":"example","nodes":[1]}
//! {"n":1,"s":0,"l":1,"e":"start","logs":[],"clean":false}
//! {"n":1,"s":1,"l":2,"e":"register","broker":1,"broker_epoch":0,"clean":false,"metadata_offset":0,"changes":[]}
//! {"n":1,"s":2,"l":3,"e":"unfence","broker":1,"metadata_offset":1,"changes":[]}
//! {"n":1,"s":3,"l":4,"e":"end","events":3}
//! "#;
//! let validate = |text: &str| judge(&runs_of(&[("example.ndjson".into(), text.into())])[0], Rules::ALL);
//! assert!(validate(trace).accepted);
//!
//! // The controller must not accept a clean stop that the broker cannot prove.
//! let wrong = trace.replace(r#""clean":false,"metadata"#, r#""clean":true,"metadata"#);
//! let rejection = validate(&wrong).rejected_at.expect("a rejection");
//! assert_eq!((rejection.line, rejection.id.as_deref()), (3, Some("registration.clean-proof")));
//! ```

mod batches;
mod clients;
mod compaction;
mod compared;
mod coverage;
mod events;
mod explain;
mod format_1;
mod gaps;
mod groups;
mod hindsight;
mod judge;
mod kafka;
mod late;
mod ledger;
mod live;
mod lost;
mod moments;
mod names;
mod partition;
mod projection;
mod quorum;
pub mod reader;
mod registration;
mod removals;
mod replication;
mod responses;
mod shares;
mod snapshot;
mod starts;
mod transactions;
mod unchecked;
mod undetectable;
mod usage;

use std::collections::{BTreeMap, VecDeque};
use std::path::PathBuf;

use bellwether_trace::{Event, Line, NodeId, Rule, TopicPartition};

pub use batches::Batches;
pub use bellwether_model::rules::Rules;
pub use clients::records;
pub use compared::assignments;
pub use coverage::{
    Coverage, OF_COMPACTION, OF_EXACTLY_ONCE, OF_GROUPS, OF_QUORUM, OF_SHARES, OF_TRANSACTIONS, OUTCOMES, OUTSIDE_MODEL,
};
pub use events::{action_of, decided, event_of};
pub use explain::Shown;
pub use judge::{RejectedAt, Verdict, accepts, judge, validate_files};
pub use live::{Interim, LiveOracle};
pub use moments::{Moment, moments_until};
pub use names::{Names, Nodes};
pub use partition::PartitionOracle;
pub use unchecked::Unchecked;
pub use undetectable::{UNDETECTABLE, undetectable};
pub use usage::PartitionUsage;

use compaction::Cleaners;
use format_1::FilesInFormat1;
use groups::Coordinators;
use projection::Projections;
use quorum::Quorum;
use responses::Held;
use shares::Shares;
use transactions::Transactions;

/// Number of events shown with a rejection in the quorum: enough for an election.
const RECENT_OF_QUORUM: usize = 20;

/// The first rule, other than `except`, for which `explains` holds once that rule is switched off.
fn rule_to_blame(rules: Rules, except: Option<Rule>, explains: impl Fn(Rules) -> bool) -> Option<Rule> {
    Rule::ALL.iter().copied().find(|rule| Some(*rule) != except && explains(rules.without(*rule)))
}

/// Why an event was rejected, and for which partition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Rejection {
    /// The partition, if the event concerns one.
    pub partition: Option<TopicPartition>,
    /// The broken rule or invariant, if known.
    pub id: Option<&'static str>,
    /// The reason.
    pub why: String,
}

impl Rejection {
    fn of(tp: TopicPartition, why: partition::Reason) -> Self {
        Rejection { partition: Some(tp), id: why.id, why: why.why }
    }

    fn of_quorum(why: partition::Reason) -> Self {
        Rejection::of(TopicPartition::METADATA, why)
    }

    fn never_created(tp: TopicPartition) -> Self {
        Rejection::of(tp, partition::Reason::new("the partition was never created"))
    }

    /// A rejection that concerns no single partition.
    fn whole(why: impl Into<String>) -> Self {
        Rejection { partition: None, id: None, why: why.into() }
    }
}

/// The oracles of all partitions of a run.
#[derive(Clone, Debug)]
pub struct Oracle {
    rules: Rules,
    files_in_format_1: FilesInFormat1,
    nodes: Nodes,
    partitions: BTreeMap<TopicPartition, PartitionOracle>,
    /// The partitions with a replica on each node.
    replicas: BTreeMap<NodeId, Vec<TopicPartition>>,
    /// The group coordinators of each partition of the offsets topic.
    groups: BTreeMap<TopicPartition, Coordinators>,
    /// The log cleaners of each partition that has been cleaned.
    cleaners: BTreeMap<TopicPartition, Cleaners>,
    transactions: Transactions,
    held: Held,
    shares: Shares,
    quorum: Quorum,
    /// The last events of the quorum.
    recent: VecDeque<Shown>,
    coverage: Coverage,
}

impl Default for Oracle {
    fn default() -> Self {
        Oracle {
            rules: Rules::ALL,
            files_in_format_1: FilesInFormat1::default(),
            nodes: Nodes::default(),
            partitions: BTreeMap::new(),
            replicas: BTreeMap::new(),
            groups: BTreeMap::new(),
            cleaners: BTreeMap::new(),
            transactions: Transactions::default(),
            held: Held::default(),
            shares: Shares::default(),
            quorum: Quorum::default(),
            recent: VecDeque::new(),
            coverage: Coverage::default(),
        }
    }
}

impl Oracle {
    /// An oracle for events of the current format, and for the models with only these rules.
    pub fn with_rules(rules: Rules) -> Self {
        Oracle { rules, ..Oracle::default() }
    }

    /// An oracle for the events of this run, whose files may have an earlier format.
    fn for_run(run: &dyn reader::RunEvents, rules: Rules) -> Self {
        Oracle { rules, files_in_format_1: FilesInFormat1::of(run), ..Oracle::default() }
    }

    /// Checks the next event. Events must come in the order of (Lamport time, node, sequence number). After a
    /// rejection, no more events can be checked.
    ///
    /// This method treats every controller decision as committed. [`judge()`] sees the whole run, and leaves out the
    /// decisions that are never committed.
    pub fn step(&mut self, file: usize, line: &Line) -> Result<(), Rejection> {
        let (node, event) = (line.n, &line.event);
        self.nodes.format_1 = self.files_in_format_1.for_file(file);
        if quorum::handles(event) {
            return self.step_quorum(file, line);
        }
        self.quorum.observe(self.rules, node, event).map_err(Rejection::of_quorum)?;
        if let Event::CoordinatorHold(e) | Event::CoordinatorRelease(e) = event {
            return self.confirm(file, line, e.tp, e.response);
        }
        if let Some(tp) = event.coordinator() {
            return self.coordinate(file, line, tp);
        }
        if let Some(tp) = event.partition().filter(|_| transactions::handles(event)) {
            return self.transact(file, line, tp);
        }
        if shares::handles(event) {
            return self.share(file, line);
        }
        if let Some(tp) = event.partition().filter(|_| compaction::handles(event)) {
            return self.clean(file, line, tp);
        }
        self.step_replication(file, line)
    }

    /// Like [`Oracle::step`]. For a decision that is never committed (`lost`), it only checks that the node was allowed
    /// to decide.
    fn step_unless_lost(&mut self, file: usize, line: &Line, lost: bool) -> Result<(), Rejection> {
        if !lost {
            return self.step(file, line);
        }
        self.quorum.observe(self.rules, line.n, &line.event).map_err(Rejection::of_quorum)?;
        if self.nodes.committed.is_some() {
            self.coverage.outcome("decision", "lost");
        }
        Ok(())
    }

    /// Checks the next event of the quorum.
    fn step_quorum(&mut self, file: usize, line: &Line) -> Result<(), Rejection> {
        let outcome = self.quorum.step(self.rules, line.n, &line.event).map_err(Rejection::of_quorum)?;
        self.nodes.committed = self.quorum.committed();
        self.coverage.outcome(line.event.name(), outcome);
        self.coverage.unchecked.extend((outcome == "inherited").then_some(unchecked::INHERITED_METADATA));
        if self.recent.len() == RECENT_OF_QUORUM {
            self.recent.pop_front();
        }
        self.recent.push_back(Shown { file, line: line.s + 2, node: line.n, event: line.event.clone() });
        Ok(())
    }

    /// Checks the next event of a group coordinator.
    fn coordinate(&mut self, file: usize, line: &Line, tp: TopicPartition) -> Result<(), Rejection> {
        if self.nodes.is_deleted(tp.topic) {
            if !matches!(line.event, Event::GroupUnload { .. }) {
                self.coverage.unchecked.insert(unchecked::DELETED_COORDINATORS);
            }
            return Ok(());
        }
        let rejection = |why| Rejection::of(tp, why);
        let (Some(coordinators), Some(partition)) = (self.groups.get_mut(&tp), self.partitions.get(&tp)) else {
            return Err(rejection(partition::Reason::new("the offsets topic has no such partition")));
        };
        let deleted = |topic| self.nodes.is_deleted(topic);
        let judged = coordinators.step(partition, &self.nodes, line.n, &line.event, &mut self.coverage.unchecked);
        let judged = judged.map_err(rejection)?;
        let outdated = coordinators.outdated(line.n, &line.event, deleted);
        self.shares.coordinated(self.rules, partition, line.n, &line.event).map_err(rejection)?;
        self.coverage.unchecked.extend(self.shares.unchecked(&line.event));
        self.respond(tp, line, outdated).map_err(rejection)?;
        // With a rule switched off, the model has outcomes that the coverage does not list.
        if judged && self.rules == Rules::ALL {
            self.coverage.coordinated(&line.event);
        }
        self.remember(file, line, &[tp]);
        Ok(())
    }

    /// Checks the next event of transactions.
    fn transact(&mut self, file: usize, line: &Line, tp: TopicPartition) -> Result<(), Rejection> {
        if self.nodes.is_deleted(tp.topic) {
            return Ok(());
        }
        let format_1 = self.nodes.format_1;
        let checked = self.transactions.step(&self.partitions, tp, line, format_1, &mut self.coverage.unchecked);
        checked.map_err(|why| Rejection::of(tp, why))?;
        if transactions::is_of_coordinator(&line.event) {
            let outdated = self.transactions.outdated(self.rules, tp, line, format_1);
            self.respond(tp, line, outdated).map_err(|why| Rejection::of(tp, why))?;
        }
        // With a rule switched off, the model has outcomes that the coverage does not list.
        if self.rules == Rules::ALL {
            self.coverage.coordinated(&line.event);
        }
        self.remember(file, line, &[tp]);
        Ok(())
    }

    /// Checks the next event of a share group's leader, or of a share coordinator.
    fn share(&mut self, file: usize, line: &Line) -> Result<(), Rejection> {
        let (node, event, tp) = (line.n, &line.event, line.event.partition());
        let is_deleted = |tp: &TopicPartition| self.nodes.is_deleted(tp.topic);
        if tp.as_ref().is_some_and(is_deleted) || matches!(event, Event::ShareStore(e) if is_deleted(&e.of)) {
            return Ok(());
        }
        let partition = tp.and_then(|tp| self.partitions.get(&tp));
        let checked = self.shares.step(self.rules, partition, node, event);
        checked.map_err(|why| Rejection { partition: tp, id: why.id, why: why.why })?;
        self.coverage.unchecked.extend(self.shares.unchecked(event));
        self.coverage.coordinated(event);
        self.remember(file, line, tp.as_slice());
        Ok(())
    }

    /// Checks the next event of a log cleaner.
    fn clean(&mut self, file: usize, line: &Line, tp: TopicPartition) -> Result<(), Rejection> {
        if self.nodes.is_deleted(tp.topic) {
            return Ok(());
        }
        let partition = self.partitions.get_mut(&tp).ok_or_else(|| Rejection::never_created(tp))?;
        let checked = self.cleaners.entry(tp).or_default().step(partition, &self.nodes, line.n, &line.event);
        checked.map_err(|why| Rejection::of(tp, why))?;
        partition.gaps.follow(line.n, &line.event, 0);
        self.coverage.outcome(line.event.name(), "");
        self.remember(file, line, &[tp]);
        Ok(())
    }

    fn remember(&mut self, file: usize, line: &Line, about: &[TopicPartition]) {
        let projections = Projections::of(&line.event);
        for tp in about {
            if let Some(partition) = self.partitions.get_mut(tp) {
                let shown = Shown { file, line: line.s + 2, node: line.n, event: projections.on(*tp).into_owned() };
                partition.remember(&self.nodes, shown);
            }
        }
    }

    /// Builds the report of a rejection.
    fn report(&self, path: PathBuf, files: usize, file: usize, line: &Line, rejection: Rejection) -> RejectedAt {
        let Rejection { partition, id, why } = rejection;
        let oracle = partition.and_then(|tp| self.partitions.get(&tp));
        let shown = Shown { file, line: line.s + 2, node: line.n, event: line.event.clone() };
        let coordinators = line.event.coordinator().and_then(|tp| self.groups.get(&tp));
        let cleaners = partition.and_then(|tp| self.cleaners.get(&tp)).filter(|_| compaction::handles(&line.event));
        let is_others = coordinators.is_some()
            || cleaners.is_some()
            || matches!(line.event, Event::CoordinatorHold(_) | Event::CoordinatorRelease(_))
            || transactions::handles(&line.event)
            || shares::handles(&line.event);
        let replication = oracle.filter(|_| !is_others);
        // If the replication model accepts the event, another oracle has rejected it.
        let refused = replication.filter(|o| !o.explains(&self.nodes, line.n, &line.event));
        let id = id.or_else(|| refused?.broken_rule(&self.nodes, line.n, &line.event));
        let transaction = oracle.and_then(|o| self.transactions.describe(o, line.n, &line.event)).unwrap_or_default();
        let share = self.shares.describe(line.n, &line.event).or_else(|| cleaners.map(Cleaners::describe));
        let group = share.or_else(|| coordinators.map(|c| c.describe(line.n, &line.event))).unwrap_or_default();
        let (nearest, last_state, recent) = match oracle {
            None if partition == Some(TopicPartition::METADATA) => {
                (self.quorum.nearest(self.rules, line.n), self.quorum.describe(), Some(&self.recent))
            }
            _ => (
                replication.map(|o| o.nearest(&self.nodes, line.n, &line.event)).unwrap_or_default(),
                group + &transaction + &oracle.map(PartitionOracle::describe).unwrap_or_default(),
                oracle.map(|o| &o.recent),
            ),
        };
        RejectedAt {
            file: path,
            line: shown.line,
            event: line.event.name().into(),
            shown: explain::line(&line.event),
            id: id.map(String::from),
            why: sentence(&why),
            partition,
            nearest,
            last_state,
            exchange: explain::exchange(shown.after(recent), files, partition),
        }
    }

    /// Whether two oracles accept the same future events. Ignores coverage, and the data that is kept only for reports.
    pub fn explains_the_same(&self, other: &Oracle) -> bool {
        (&self.partitions, &self.nodes, &self.replicas, &self.groups)
            == (&other.partitions, &other.nodes, &other.replicas, &other.groups)
            && (&self.transactions, &self.shares, &self.quorum) == (&other.transactions, &other.shares, &other.quorum)
            && (&self.cleaners, &self.held) == (&other.cleaners, &other.held)
    }

    /// Like [`Oracle::explains_the_same`], but ignores which of two records from different leaders was written first.
    pub fn explains_the_same_renumbered(&self, other: &Oracle) -> bool {
        let renumbered = |o: &Oracle| o.partitions.values().map(PartitionOracle::renumbered).collect::<Vec<_>>();
        (&self.nodes, &self.replicas, &self.groups) == (&other.nodes, &other.replicas, &other.groups)
            && (&self.transactions, &self.shares, &self.quorum) == (&other.transactions, &other.shares, &other.quorum)
            && (&self.cleaners, &self.held) == (&other.cleaners, &other.held)
            && renumbered(self) == renumbered(other)
    }

    /// The coverage so far.
    pub fn coverage(&self) -> &Coverage {
        &self.coverage
    }

    /// The oracle of a partition.
    pub fn partition(&self, tp: TopicPartition) -> Option<&PartitionOracle> {
        self.partitions.get(&tp)
    }

    /// What the trace has said about nodes.
    pub fn nodes(&self) -> &Nodes {
        &self.nodes
    }
}

fn sentence(why: &str) -> String {
    let mut chars = why.chars();
    let first = chars.next().map(|c| if why.starts_with('`') { c.to_string() } else { c.to_uppercase().to_string() });
    let text = format!("{}{}", first.unwrap_or_default(), chars.as_str());
    if text.ends_with('.') { text } else { format!("{text}.") }
}

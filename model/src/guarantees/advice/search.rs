//! One search: explores a model in one bound until it finds one anomaly.

use std::collections::BTreeMap;

use bellwether_trace::Invariant;
use stateright::{Expectation, Property};

use super::{Explored, Finding, Possibility};
use crate::bound::{self, Value};
use crate::checked::Checked as _;
use crate::counterexample::{Counterexample, Show};
use crate::engine::{Ask, Asked, Explore, Options, Progress, explore};
use crate::exactly_once::{self, ExactlyOnce};
use crate::groups::{self, Groups};
use crate::guarantees::consumers::SkippedTwice;
use crate::guarantees::transactions::{Isolation, OffsetCommit};
use crate::guarantees::{GuaranteeModel, Limits, Question};
use crate::kafka::Protocol;
use crate::replication::kafka::{KafkaReplication, KafkaState};
use crate::replication::{self, Noted};
use crate::transactions::pipeline::Pipeline;
use crate::transactions::{self, Transactions};

/// The properties of [`SkippedTwice`], in its order.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum GroupAnomaly {
    Skipped,
    Twice,
    Reset,
}

/// What to look for, and where.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Goal {
    Log(Question, replication::Bound),
    Group(GroupAnomaly, groups::Bound),
    /// With `twice`, an output that readers get twice. Otherwise, an output that they never get.
    Pipeline {
        twice: bool,
        isolation: Isolation,
        bound: transactions::Bound,
    },
    /// An input of a group that has two committed outputs.
    SecondOutput(exactly_once::Bound),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Search {
    pub(super) goal: Goal,
    pub(super) protocol: Protocol,
    /// The finding that this bound was chosen to show.
    pub(super) finding: Option<Finding>,
    /// Whether the bound also has the steps that only Kafka's model of replication has.
    pub(super) own_steps: bool,
}

/// The result of a search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct SearchResult {
    pub(super) distinct: u64,
    pub(super) exhausted: bool,
    /// A shortest path to the anomaly, as in [`crate::engine::Trail::choices`].
    pub(super) choices: Option<Vec<usize>>,
    pub(super) recorded: bool,
}

impl SearchResult {
    pub(super) fn possibility(&self) -> Possibility {
        match self.choices {
            Some(_) => Possibility::May,
            None if self.exhausted => Possibility::Never,
            None => Possibility::Undecided,
        }
    }
}

impl Search {
    pub(super) fn new(goal: Goal) -> Search {
        Search { goal, protocol: Protocol::Design, finding: None, own_steps: false }
    }

    /// These searches have no reduction, so each gets one kind of step: early starts if a broker crashes, and otherwise
    /// a new partition epoch. No bound here changes min.insync.replicas.
    fn with_own_steps(&self, bound: replication::Bound) -> replication::Bound {
        match (self.own_steps, bound.crashes) {
            (false, _) => bound,
            (true, 0) => replication::Bound { reorders: 1, ..bound },
            (true, _) => replication::Bound { early_starts: true, ..bound },
        }
    }

    /// Identifies the search in `recorded.txt`. The key includes the `Debug` names of variants, so renaming one makes
    /// the file stale.
    pub(super) fn key(&self) -> String {
        let what = match self.goal {
            Goal::Log(question, _) => format!("{:?} {question:?}", self.protocol),
            Goal::Group(anomaly, _) => format!("{:?} {anomaly:?}", self.protocol),
            Goal::Pipeline { twice, isolation, .. } => format!("{:?} {isolation:?} twice={twice}", self.protocol),
            Goal::SecondOutput(_) => format!("{:?} SecondOutput", self.protocol),
        };
        format!("{what} {}", bound::line(&self.place().1))
    }

    fn place(&self) -> (&'static str, BTreeMap<&'static str, Value>) {
        match self.goal {
            Goal::Log(_, bound) if self.own_steps => (replication::NAME, self.with_own_steps(bound).values()),
            Goal::Log(_, bound) => (replication::NAME, replication::Replication::values(&bound)),
            Goal::Group(_, bound) => (groups::NAME, bound.values()),
            Goal::Pipeline { bound, .. } => (transactions::NAME, bound.values()),
            Goal::SecondOutput(bound) => (exactly_once::NAME, bound.values()),
        }
    }

    pub(super) fn explored(&self, found: &SearchResult) -> Explored {
        let (model, bound) = self.place();
        Explored { model, bound, distinct: found.distinct, recorded: found.recorded }
    }

    pub(super) fn run(&self, limits: &Limits, progress: Option<Progress<'_>>) -> SearchResult {
        // The other bounds are small, so their answers need not rest on a reduction.
        let options = Options { reduction: matches!(self.goal, Goal::Log(..)), ..limits.options() };
        match (self.goal, self.protocol) {
            (Goal::Log(question, bound), Protocol::Design) => find(&in_design(question, bound), 0, options, progress),
            (Goal::Log(question, bound), _) => {
                find(&on_kafka(question, self.with_own_steps(bound)), 0, options, progress)
            }
            (Goal::Group(anomaly, bound), _) => find(&self.group(bound), anomaly as usize, options, progress),
            (Goal::Pipeline { twice, isolation, bound }, _) => {
                find(&self.pipeline(bound), pipeline_property(twice, isolation), options, progress)
            }
            (Goal::SecondOutput(bound), _) => find(&self.exactly_once(bound), 0, options, progress),
        }
    }

    /// Replays a path. `None` if it does not lead to the anomaly.
    pub(super) fn example(&self, choices: &[usize]) -> Option<Counterexample> {
        match (self.goal, self.protocol) {
            (Goal::Log(question, bound), Protocol::Design) => {
                let asked = in_design(question, bound);
                self.replay(&asked.model, choices, |state| asked.broken(state))
            }
            (Goal::Log(question, bound), _) => {
                let asked = on_kafka(question, self.with_own_steps(bound));
                self.replay(&asked.model, choices, |state| broken_on_kafka(&asked, state))
            }
            (Goal::Group(anomaly, bound), _) => {
                let asked = self.group(bound);
                let is_reached = asked.question.properties()[anomaly as usize].condition;
                self.replay(&asked.model, choices, |state| is_reached(&asked, state))
            }
            (Goal::Pipeline { twice, isolation, bound }, _) => {
                let model = self.pipeline(bound);
                let is_reached = stateright::Model::properties(&model)[pipeline_property(twice, isolation)].condition;
                self.replay(&model, choices, |state| is_reached(&model, state))
            }
            (Goal::SecondOutput(bound), _) => {
                let asked = self.exactly_once(bound);
                self.replay(&asked.model, choices, |state| has_second_output(&asked, state))
            }
        }
    }

    fn replay<M: Show>(
        &self,
        model: &M,
        choices: &[usize],
        is_reached: impl Fn(&M::State) -> bool,
    ) -> Option<Counterexample> {
        let (name, bound) = self.place();
        let (mut example, end) = Counterexample::replayed((name, model), bound, choices)?;
        let describe = |invariant| model.wrong(invariant, &end);
        example.wrong = match self.goal {
            Goal::Log(Question::Lose, bound) if !bound.acks_all => describe(Invariant::AckedOneIsLost)?,
            Goal::Log(Question::Lose | Question::Reread, _) => describe(Invariant::AckedAllIsDurable)?,
            Goal::Log(Question::Duplicate, _) => describe(Invariant::ProducerDuplicates)?,
            Goal::Log(..) => describe(Invariant::ProducerReorders)?,
            Goal::Group(GroupAnomaly::Skipped, _) => describe(Invariant::RecordSkipped)?,
            Goal::Group(GroupAnomaly::Twice, _) => describe(Invariant::ProcessedTwice)?,
            Goal::Group(GroupAnomaly::Reset, _) => {
                "The group has no offset, so this client starts at the end of the log, and nobody processes record 1."
                    .to_owned()
            }
            Goal::SecondOutput(_) => describe(Invariant::EosOneOutput)?,
            Goal::Pipeline { twice: true, .. } => "A reader gets the output of one input twice.".to_owned(),
            Goal::Pipeline { .. } => "The committed offset has passed an input that has no output.".to_owned(),
        };
        is_reached(&end).then_some(example)
    }

    fn group(&self, bound: groups::Bound) -> Asked<Groups, SkippedTwice> {
        let mut model = Groups::new(bound);
        model.config.rules = self.protocol.rules();
        Asked { model, question: SkippedTwice }
    }

    fn pipeline(&self, bound: transactions::Bound) -> Pipeline {
        let protocol = Transactions::with(bound, self.protocol.rules());
        Pipeline { protocol, commit: OffsetCommit::InTransaction }
    }

    fn exactly_once(&self, bound: exactly_once::Bound) -> Asked<ExactlyOnce, SecondOutput> {
        Asked { model: ExactlyOnce::with(bound, self.protocol.rules()), question: SecondOutput }
    }
}

/// The question for the model of exactly once.
struct SecondOutput;

fn has_second_output(asked: &Asked<ExactlyOnce, SecondOutput>, state: &exactly_once::state::State) -> bool {
    exactly_once::properties::repeated(state, &asked.model.bound).is_some()
}

impl Ask<ExactlyOnce> for SecondOutput {
    fn properties(&self) -> Vec<Property<Asked<ExactlyOnce, SecondOutput>>> {
        vec![Property::sometimes("second output", has_second_output)]
    }
}

/// Explores until the property with this index is discovered.
fn find<M: Explore + Sync>(
    model: &M,
    property: usize,
    options: Options,
    progress: Option<Progress<'_>>,
) -> SearchResult {
    let mut outcome = explore(model, &Options { stop_at: 1 << property, ..options }, progress);
    // A violation or a deadlock may hide anomalies that lie beyond it.
    let always = |(property, _): &(Property<M>, _)| property.expectation == Expectation::Always;
    let violated = model.properties().into_iter().zip(&outcome.discoveries).filter(always).any(|(_, at)| at.is_some());
    let exhausted = outcome.complete() && !violated && outcome.deadlock.is_none();
    let choices = outcome.discoveries.swap_remove(property).map(|trail| trail.choices);
    SearchResult { distinct: outcome.distinct, exhausted, choices, recorded: false }
}

fn in_design(question: Question, bound: replication::Bound) -> GuaranteeModel {
    let noted = match question {
        Question::Lose if bound.acks0 => Noted::Sent,
        Question::Lose => Noted::Acknowledged,
        _ => Noted::Nothing,
    };
    GuaranteeModel::new(bound, noted, question)
}

fn on_kafka(question: Question, bound: replication::Bound) -> Asked<KafkaReplication, GuaranteeModel> {
    let (mut model, question) = (KafkaReplication::new(bound), in_design(question, bound));
    model.shared.config.noted = question.model.config.noted;
    Asked { model, question }
}

fn broken_on_kafka(asked: &Asked<KafkaReplication, GuaranteeModel>, state: &KafkaState) -> bool {
    let is_about_leader = !asked.question.question.is_about_resends();
    asked.question.broken(&state.shared)
        && !(is_about_leader && asked.model.suspends(Invariant::LeaderCompleteness, state))
}

impl Ask<KafkaReplication> for GuaranteeModel {
    fn properties(&self) -> Vec<Property<Asked<KafkaReplication, GuaranteeModel>>> {
        vec![Property::sometimes("broken", broken_on_kafka)]
    }
}

/// The index of a pipeline's property. Its one invariant comes first, followed by three questions for each isolation
/// level: lost, duplicated and torn.
fn pipeline_property(twice: bool, isolation: Isolation) -> usize {
    1 + 3 * isolation as usize + usize::from(twice)
}

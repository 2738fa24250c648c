//! One search: a model in a bound, until it finds one harm.

use std::collections::BTreeMap;

use bellwether_trace::Invariant;
use stateright::{Expectation, Property};

use super::{Explored, Finding, Possibility};
use crate::bound::{self, Value};
use crate::engine::{Ask, Asked, Explore, Options, Progress, explore};
use crate::exchange::{Exchange, Show};
use crate::groups::{self, Groups};
use crate::guarantees::consumers::SkippedTwice;
use crate::guarantees::transactions::{Isolation, OffsetCommit};
use crate::guarantees::{Limits, Promise, Question};
use crate::kafka::Protocol;
use crate::replication::kafka::{KafkaReplication, KafkaState};
use crate::replication::{self, Noted};
use crate::transactions::pipeline::Pipeline;
use crate::transactions::{self, Transactions};

/// The properties of [`SkippedTwice`], in its order.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum GroupHarm {
    Skipped,
    Twice,
    Reset,
}

/// What to look for, and where.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Goal {
    Log(Question, replication::Bound),
    Group(GroupHarm, groups::Bound),
    /// An output that readers get twice, or else one that they never get.
    Pipeline {
        twice: bool,
        isolation: Isolation,
        bound: transactions::Bound,
    },
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Search {
    pub(super) goal: Goal,
    pub(super) protocol: Protocol,
    /// The finding that this bound was made for.
    pub(super) finding: Option<Finding>,
}

/// The result of a search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Found {
    pub(super) distinct: u64,
    pub(super) exhausted: bool,
    /// A shortest path to the harm, as in [`crate::engine::Trail::choices`].
    pub(super) choices: Option<Vec<usize>>,
    pub(super) recorded: bool,
}

impl Found {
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
        Search { goal, protocol: Protocol::Design, finding: None }
    }

    /// Names the search on one line. The model of transactions is the same in both protocols.
    pub(super) fn key(&self) -> String {
        let what = match self.goal {
            Goal::Log(question, _) => format!("{:?} {question:?}", self.protocol),
            Goal::Group(harm, _) => format!("{:?} {harm:?}", self.protocol),
            Goal::Pipeline { twice, isolation, .. } => format!("{isolation:?} twice={twice}"),
        };
        format!("{what} {}", bound::line(&self.place().1))
    }

    fn place(&self) -> (&'static str, BTreeMap<&'static str, Value>) {
        match self.goal {
            Goal::Log(_, bound) => (replication::NAME, bound.values()),
            Goal::Group(_, bound) => (groups::NAME, bound.values()),
            Goal::Pipeline { bound, .. } => (transactions::NAME, bound.values()),
        }
    }

    pub(super) fn explored(&self, found: &Found) -> Explored {
        let (model, bound) = self.place();
        Explored { model, bound, distinct: found.distinct, recorded: found.recorded }
    }

    pub(super) fn run(&self, limits: &Limits, progress: Option<Progress<'_>>) -> Found {
        match (self.goal, self.protocol) {
            (Goal::Log(question, bound), Protocol::Design) => find(&promise(question, bound), 0, limits, progress),
            (Goal::Log(question, bound), _) => find(&on_kafka(question, bound), 0, limits, progress),
            (Goal::Group(harm, bound), _) => find(&self.group(bound), harm as usize, limits, progress),
            (Goal::Pipeline { twice, isolation, bound }, _) => {
                find(&pipeline(bound), pipeline_property(twice, isolation), limits, progress)
            }
        }
    }

    /// Takes the steps of a path. None if they do not lead to the harm.
    pub(super) fn example(&self, choices: &[usize]) -> Option<Exchange> {
        match (self.goal, self.protocol) {
            (Goal::Log(question, bound), Protocol::Design) => {
                let asked = promise(question, bound);
                self.replay(&asked.model, choices, |state| asked.broken(state))
            }
            (Goal::Log(question, bound), _) => {
                let asked = on_kafka(question, bound);
                self.replay(&asked.model, choices, |state| broken_on_kafka(&asked, state))
            }
            (Goal::Group(harm, bound), _) => {
                let asked = self.group(bound);
                let is_harmed = asked.question.properties()[harm as usize].condition;
                self.replay(&asked.model, choices, |state| is_harmed(&asked, state))
            }
            (Goal::Pipeline { twice, isolation, bound }, _) => {
                let model = pipeline(bound);
                let is_harmed = stateright::Model::properties(&model)[pipeline_property(twice, isolation)].condition;
                self.replay(&model, choices, |state| is_harmed(&model, state))
            }
        }
    }

    fn replay<M: Show>(&self, model: &M, choices: &[usize], is_harmed: impl Fn(&M::State) -> bool) -> Option<Exchange> {
        let (name, bound) = self.place();
        let (mut exchange, end) = Exchange::replayed((name, model), bound, choices)?;
        let told = |invariant| model.wrong(invariant, &end);
        exchange.wrong = match self.goal {
            Goal::Log(Question::Lose, bound) if !bound.acks_all => told(Invariant::AckedOneIsLost)?,
            Goal::Log(Question::Lose | Question::Reread, _) => told(Invariant::AckedAllIsDurable)?,
            Goal::Log(Question::Duplicate, _) => told(Invariant::ProducerDuplicates)?,
            Goal::Log(..) => told(Invariant::ProducerReorders)?,
            Goal::Group(GroupHarm::Skipped, _) => told(Invariant::RecordSkipped)?,
            Goal::Group(GroupHarm::Twice, _) => told(Invariant::ProcessedTwice)?,
            Goal::Group(GroupHarm::Reset, _) => {
                "The group has no offset, so this client starts at the end of the log, and nobody processes record 1."
                    .to_owned()
            }
            Goal::Pipeline { twice: true, .. } => "A reader gets the output of one input twice.".to_owned(),
            Goal::Pipeline { .. } => "The committed offset has passed an input that has no output.".to_owned(),
        };
        is_harmed(&end).then_some(exchange)
    }

    fn group(&self, bound: groups::Bound) -> Asked<Groups, SkippedTwice> {
        let mut model = Groups::new(bound);
        model.config.rules = self.protocol.rules();
        Asked { model, question: SkippedTwice }
    }
}

/// Explores until the property with this index is discovered.
fn find<M: Explore + Sync>(model: &M, property: usize, limits: &Limits, progress: Option<Progress<'_>>) -> Found {
    let mut outcome = explore(model, &Options { stop_at: 1 << property, ..limits.options() }, progress);
    // Past a violation or a deadlock, there could be harms that the search cannot reach.
    let always = |(property, _): &(Property<M>, _)| property.expectation == Expectation::Always;
    let violated = model.properties().into_iter().zip(&outcome.discoveries).filter(always).any(|(_, at)| at.is_some());
    let exhausted = outcome.complete() && !violated && outcome.deadlock.is_none();
    let choices = outcome.discoveries.swap_remove(property).map(|trail| trail.choices);
    Found { distinct: outcome.distinct, exhausted, choices, recorded: false }
}

fn promise(question: Question, bound: replication::Bound) -> Promise {
    let noted = match question {
        Question::Lose if bound.acks0 => Noted::Sent,
        Question::Lose => Noted::Acknowledged,
        _ => Noted::Nothing,
    };
    Promise::new(bound, noted, question)
}

fn on_kafka(question: Question, bound: replication::Bound) -> Asked<KafkaReplication, Promise> {
    let (mut model, question) = (KafkaReplication::new(bound), promise(question, bound));
    model.shared.config.noted = question.model.config.noted;
    Asked { model, question }
}

fn broken_on_kafka(asked: &Asked<KafkaReplication, Promise>, state: &KafkaState) -> bool {
    asked.question.broken(&state.shared)
}

impl Ask<KafkaReplication> for Promise {
    fn properties(&self) -> Vec<Property<Asked<KafkaReplication, Promise>>> {
        vec![Property::sometimes("broken", broken_on_kafka)]
    }
}

fn pipeline(bound: transactions::Bound) -> Pipeline {
    Pipeline { protocol: Transactions::new(bound), commit: OffsetCommit::InTransaction }
}

/// After its one invariant, a pipeline has three questions for each isolation level: lost, duplicated and torn.
fn pipeline_property(twice: bool, isolation: Isolation) -> usize {
    1 + 3 * isolation as usize + usize::from(twice)
}

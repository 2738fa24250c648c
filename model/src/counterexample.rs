//! Prepares a counterexample for readers: what went wrong, who sends what to whom, which steps cause the problem, and
//! the state of each node after each step.

mod compaction;
mod exactly_once;
mod groups;
mod marks;
mod quorum;
mod reduction;
mod replication;
mod shares;
mod transactions;

use std::collections::BTreeMap;
use std::fmt;

use bellwether_trace::{Invariant, Kind};
use serde::{Serialize, Serializer};

use crate::bound::Value;
use crate::check::GUARANTEES;
use crate::engine::{Explore, Trail};
use crate::replication::Record;
use crate::rules::Rules;
use crate::set::Set;
use marks::{Transition, marks};

pub use marks::{Mark, MarkKind};
pub use reduction::{ReducedSearch, reduced_searches};

/// The harmful possibilities that [`GUARANTEES`] lists under the invariant that they contradict.
const LOSSES: [Invariant; 4] =
    [Invariant::UncleanLoses, Invariant::LastReplicaStanding, Invariant::TxnLateTears, Invariant::QuorumStaticLoses];

/// One value in a node's state, such as its log or its epoch.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the variants are named after what they hold")]
#[non_exhaustive]
pub enum Fact {
    Number(Option<i64>),
    Numbers(Set),
    Text(String),
    Texts(Vec<String>),
    Log(Vec<Record>),
}

impl Fact {
    fn number(number: impl Into<i64>) -> Fact {
        Fact::Number(Some(number.into()))
    }

    /// The name of an enum's variant.
    fn name(variant: impl fmt::Debug) -> Fact {
        Fact::Text(format!("{variant:?}"))
    }
}

impl fmt::Display for Fact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Fact::Number(None) => f.write_str("none"),
            Fact::Number(Some(number)) => write!(f, "{number}"),
            Fact::Numbers(set) => write!(f, "{set}"),
            Fact::Text(text) => f.write_str(text),
            Fact::Texts(texts) => write!(f, "[{}]", texts.join(", ")),
            Fact::Log(records) => {
                let text = |Record { id, epoch }: &Record| format!("record {id} of epoch {epoch}");
                write!(f, "{}", Fact::Texts(records.iter().map(text).collect()))
            }
        }
    }
}

/// A server or a client. The names of its facts are the same in every state of a path.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Node {
    /// Its name in the steps.
    pub name: String,
    /// Its facts, by name.
    pub facts: Vec<(&'static str, Fact)>,
}

impl Node {
    /// A node with these facts.
    pub fn new<const N: usize>(name: impl Into<String>, facts: [(&'static str, Fact); N]) -> Node {
        Node { name: name.into(), facts: facts.into() }
    }
}

impl fmt::Display for Node {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let facts: Vec<String> = self.facts.iter().map(|(name, fact)| format!("{name} {fact}")).collect();
        write!(f, "{}: {}", self.name, facts.join(", "))
    }
}

/// A step, and the nodes after it. In JSON, a step is just its text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    /// The step in words.
    pub text: String,
    /// The node that takes the step, followed by the receiver if the step is a message. Empty for a remark.
    pub parties: Vec<String>,
    /// The nodes afterwards.
    pub nodes: Vec<Node>,
}

impl Serialize for Step {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.text)
    }
}

/// A path to a state in which something is wrong.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Counterexample {
    /// The model.
    pub model: &'static str,
    /// The bound.
    pub bound: BTreeMap<&'static str, Value>,
    /// The rule that is switched off, if the path comes from a mutant.
    pub mutant: Option<&'static str>,
    /// The invariant that the path is about. `None` for a deadlock.
    pub invariant: Option<&'static str>,
    /// Whether the settings guarantee that this cannot happen.
    pub guaranteed: bool,
    /// What is wrong in the end, in a sentence.
    pub wrong: String,
    /// The nodes before the first step.
    #[serde(skip)]
    pub start: Vec<Node>,
    /// The steps.
    pub steps: Vec<Step>,
    /// The steps that cause the problem.
    pub marks: Vec<Mark>,
    /// The index of each step among the actions of its state. The steps of a failed recovery are left out.
    #[serde(skip)]
    pub choices: Vec<usize>,
}

impl Counterexample {
    /// The nodes after the last step.
    pub fn end(&self) -> &[Node] {
        self.steps.last().map_or(&self.start, |step| &step.nodes)
    }

    /// Replays a path that the engine has found for an invariant, or for a deadlock.
    pub(crate) fn of<M: Show>(
        (name, model): (&'static str, &M),
        bound: BTreeMap<&'static str, Value>,
        invariant: Option<Invariant>,
        trail: &Trail,
    ) -> Counterexample {
        let mut state = model.init_states().swap_remove(0);
        let (start, mut steps, mut path) = (model.nodes(&state), Vec::new(), Vec::new());
        for (nth, text) in trail.steps.iter().enumerate() {
            // A path that fails to recover has more lines of text than choices: a remark, the steps of recovery, and
            // another remark follow the last choice. A remark is not a step of the model, so it matches the description
            // of no action.
            let listed = enabled(model, &state).into_iter();
            let candidates: Vec<M::Action> = match trail.choices.get(nth) {
                Some(choice) => listed.skip(*choice).take(1).collect(),
                None => model.heal(&state).into_iter().chain(listed).collect(),
            };
            let mut taken = candidates.into_iter().filter_map(|action| {
                let after = model.next_state(&state, action.clone())?;
                Some((model.step(&state, &action, &after), action, after))
            });
            match taken.find(|(step, ..)| step.text == *text) {
                Some((step, action, after)) => {
                    steps.push(step);
                    let before = std::mem::replace(&mut state, after.clone());
                    path.push(Transition { step: nth + 1, before, action, after });
                }
                None => steps.push(Step { text: text.clone(), parties: Vec::new(), nodes: model.nodes(&state) }),
            }
        }
        let wrong = match invariant {
            None => "The model deadlocks: work remains, but no step is possible.".to_owned(),
            Some(invariant) => what_is_wrong(model, invariant, &state),
        };
        let last_step_is_wrong = invariant.is_none_or(|invariant| match invariant.kind() {
            Kind::Always => true,
            // Many possibilities are harmless, such as a rebalance that ends.
            Kind::Sometimes => LOSSES.contains(&invariant) || GUARANTEES.iter().any(|(harm, _)| *harm == invariant),
            // A failure to recover is a property of the whole path.
            Kind::Convergence => false,
        });
        let marks = marks(model, &path, last_step_is_wrong);
        let (invariant, choices) = (invariant.map(Invariant::id), trail.choices.clone());
        Counterexample {
            model: name,
            bound,
            mutant: None,
            invariant,
            guaranteed: true,
            wrong,
            start,
            steps,
            marks,
            choices,
        }
    }

    /// Replays the choices of a shortest path, and also returns the last state. The caller fills in `wrong`.
    pub(crate) fn replayed<M: Show>(
        (name, model): (&'static str, &M),
        bound: BTreeMap<&'static str, Value>,
        choices: &[usize],
    ) -> Option<(Counterexample, M::State)> {
        let mut state = model.init_states().swap_remove(0);
        let (start, mut steps, mut path) = (model.nodes(&state), Vec::new(), Vec::new());
        for choice in choices {
            let action = enabled(model, &state).into_iter().nth(*choice)?;
            let after = model.next_state(&state, action.clone())?;
            steps.push(model.step(&state, &action, &after));
            let before = std::mem::replace(&mut state, after.clone());
            path.push(Transition { step: steps.len(), before, action, after });
        }
        let (wrong, marks) = (String::new(), marks(model, &path, true));
        let counterexample = Counterexample {
            model: name,
            bound,
            mutant: None,
            invariant: None,
            guaranteed: false,
            wrong,
            start,
            steps,
            marks,
            choices: choices.to_vec(),
        };
        Some((counterexample, state))
    }
}

/// Says in a sentence how a state violates an invariant, or is a witness of one.
pub(crate) fn what_is_wrong<M: Show>(model: &M, invariant: Invariant, state: &M::State) -> String {
    model.wrong(invariant, state).unwrap_or_else(|| match invariant.kind() {
        Kind::Sometimes => invariant.statement().to_owned(),
        Kind::Always => format!("The last state violates this invariant: \"{}\"", invariant.statement()),
        Kind::Convergence => {
            format!("The system never recovers, which violates this invariant: \"{}\"", invariant.statement())
        }
    })
}

/// The actions that the model tries in a state.
pub(crate) fn enabled<M: Explore>(model: &M, state: &M::State) -> Vec<M::Action> {
    let mut actions = Vec::new();
    model.actions(state, &mut actions);
    actions
}

/// What a model provides so that its paths can be shown.
pub(crate) trait Show: Explore<State: Clone + PartialEq, Action: Clone> {
    fn nodes(&self, state: &Self::State) -> Vec<Node>;

    /// The rules that are switched on.
    fn rules(&self) -> Rules;

    /// The same model and bound with other rules.
    fn with_rules(&self, rules: Rules) -> Self;

    /// Whether a step is a fault: it uses up a fault that the bound allows, or delivers a late message.
    fn is_fault(&self, before: &Self::State, action: &Self::Action, after: &Self::State) -> bool;

    /// The state after an action, for comparing what the action does under two sets of rules.
    fn effect(&self, state: &Self::State, action: &Self::Action) -> Option<Self::State> {
        self.next_state(state, action.clone())
    }

    /// Says what is wrong in a state, if the model can be more specific than the invariant's statement.
    fn wrong(&self, _invariant: Invariant, _state: &Self::State) -> Option<String> {
        None
    }

    /// The nodes that take part in a step. Most models begin its text with `sender → receiver:` or `node:`.
    fn parties(&self, _before: &Self::State, _action: &Self::Action, text: &str) -> Vec<String> {
        text.split_once(": ").map_or_else(Vec::new, |(head, _)| head.split(" → ").map(str::to_owned).collect())
    }

    fn step(&self, before: &Self::State, action: &Self::Action, after: &Self::State) -> Step {
        let text = self.describe(before, action, after);
        Step { parties: self.parties(before, action, &text), text, nodes: self.nodes(after) }
    }
}

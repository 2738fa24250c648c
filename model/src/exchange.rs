//! A path of a model for readers: who sends what to whom, the state of each node after each step, and what is wrong in
//! the end.

mod groups;
mod quorum;
mod replication;
mod shares;
mod transactions;

use std::collections::BTreeMap;
use std::fmt;

use bellwether_trace::{Invariant, Kind};
use serde::{Serialize, Serializer};

use crate::bound::Value;
use crate::engine::{Explore, Trail};
use crate::replication::Record;
use crate::set::Set;

/// One thing that is known of a node.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the variants are named after what they hold")]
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

/// A server or a client. It has the same facts in every state of a path.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Node {
    /// Its name in the steps.
    pub name: String,
    /// Its facts, by name.
    pub facts: Vec<(&'static str, Fact)>,
}

impl Node {
    fn new<const N: usize>(name: impl Into<String>, facts: [(&'static str, Fact); N]) -> Node {
        Node { name: name.into(), facts: facts.into() }
    }
}

impl fmt::Display for Node {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let facts: Vec<String> = self.facts.iter().map(|(name, fact)| format!("{name} {fact}")).collect();
        write!(f, "{}: {}", self.name, facts.join(", "))
    }
}

/// A step, and the nodes after it. Its JSON is its text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    /// The step in words.
    pub text: String,
    /// The node that takes it, then the receiver if it is a message. Empty for a remark.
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
#[non_exhaustive]
pub struct Exchange {
    /// The model.
    pub model: &'static str,
    /// The bound.
    pub bound: BTreeMap<&'static str, Value>,
    /// The rule that is switched off, if it is a mutant's.
    pub mutant: Option<&'static str>,
    /// The invariant that it is about; None for a deadlock.
    pub invariant: Option<&'static str>,
    /// False if the configuration allows what happens.
    pub promised: bool,
    /// What is wrong in the end, in a sentence.
    pub wrong: String,
    /// The nodes before the first step.
    #[serde(skip)]
    pub start: Vec<Node>,
    /// The steps.
    pub steps: Vec<Step>,
}

impl Exchange {
    /// The nodes in the end.
    pub fn end(&self) -> &[Node] {
        self.steps.last().map_or(&self.start, |step| &step.nodes)
    }

    /// Replays a trail that breaks a promised invariant, or ends in a deadlock.
    pub(crate) fn of<M: Show>(
        (name, model): (&'static str, &M),
        bound: BTreeMap<&'static str, Value>,
        invariant: Option<Invariant>,
        trail: &Trail,
    ) -> Exchange {
        let mut state = model.init_states().swap_remove(0);
        let (start, mut steps) = (model.nodes(&state), Vec::new());
        for (nth, text) in trail.steps.iter().enumerate() {
            // After its choices, a trail that does not recover has the steps of recovery, between two remarks.
            let action = || match trail.choices.get(nth) {
                Some(choice) => enabled(model, &state).into_iter().nth(*choice),
                None => model.heal(&state),
            };
            let next = action().and_then(|action| model.next_state(&state, action));
            let taken = action().zip(next).map(|(action, next)| (model.step(&state, &action, &next), next));
            match taken.filter(|(step, _)| step.text == *text) {
                Some((step, next)) => {
                    steps.push(step);
                    state = next;
                }
                None => steps.push(Step { text: text.clone(), parties: Vec::new(), nodes: model.nodes(&state) }),
            }
        }
        let wrong = match invariant {
            None => "No step is possible, but work remains.".to_owned(),
            Some(invariant) => model.wrong(invariant, &state).unwrap_or_else(|| match invariant.kind() {
                Kind::Sometimes => invariant.statement().to_owned(),
                _ => format!("This is false here: \"{}\"", invariant.statement()),
            }),
        };
        let invariant = invariant.map(Invariant::id);
        Exchange { model: name, bound, mutant: None, invariant, promised: true, wrong, start, steps }
    }

    /// Takes these choices, and also returns the state in which they end. The caller says what is wrong with it.
    pub(crate) fn replayed<M: Show>(
        (name, model): (&'static str, &M),
        bound: BTreeMap<&'static str, Value>,
        choices: &[usize],
    ) -> Option<(Exchange, M::State)> {
        let mut state = model.init_states().swap_remove(0);
        let (start, mut steps) = (model.nodes(&state), Vec::new());
        for choice in choices {
            let action = || enabled(model, &state).into_iter().nth(*choice);
            let next = model.next_state(&state, action()?)?;
            steps.push(model.step(&state, &action()?, &next));
            state = next;
        }
        let wrong = String::new();
        let exchange =
            Exchange { model: name, bound, mutant: None, invariant: None, promised: false, wrong, start, steps };
        Some((exchange, state))
    }
}

/// The actions of a state.
pub(crate) fn enabled<M: Explore>(model: &M, state: &M::State) -> Vec<M::Action> {
    let mut actions = Vec::new();
    model.actions(state, &mut actions);
    actions
}

/// How a model is shown.
pub(crate) trait Show: Explore {
    fn nodes(&self, state: &Self::State) -> Vec<Node>;

    /// What is wrong in a state, if more can be said than the invariant's statement.
    fn wrong(&self, _invariant: Invariant, _state: &Self::State) -> Option<String> {
        None
    }

    /// Most models begin the text of a step with `sender → receiver:` or `node:`.
    fn parties(&self, _before: &Self::State, _action: &Self::Action, text: &str) -> Vec<String> {
        text.split_once(": ").map_or_else(Vec::new, |(head, _)| head.split(" → ").map(str::to_owned).collect())
    }

    fn step(&self, before: &Self::State, action: &Self::Action, after: &Self::State) -> Step {
        let text = self.describe(before, action, after);
        Step { parties: self.parties(before, action, &text), text, nodes: self.nodes(after) }
    }
}

//! The tie: shows that, within a bound, the model does only what the specification allows.
//!
//! The search is breadth-first. Beside each state of the model it keeps a state of the specification. For each step of
//! the model it checks two things:
//!
//! 1. The actions that [`Tie::explain`] names are possible in the specification.
//! 2. They lead to the state that [`Tie::map`] gives for the model's next state, except that messages may be lost.
//!
//! It also evaluates the axioms and every invariant in each new state.
//!
//! The model has no history, so a state has the ghosts of the first path that reached it, as with TLC's `VIEW`. No guard
//! reads a ghost, so the two checks would give the same result on any other path.
//!
//! The model's own engine cannot run this search, because it stores only packed states of the model.

use std::collections::{HashSet, VecDeque};
use std::hash::BuildHasher as _;

use bellwether_model::rules::Rules;
use foldhash::quality::FixedState;

use crate::evaluate::{Compiled, CompiledAction, Compiler, Scratch, witnesses};
use crate::spec::{Expr, Formula, Kind, Spec};
use crate::structure::{Layout, Structure, Value, applied};

/// A model within a bound, and how it relates to a specification.
pub trait Tie {
    type State: Clone;
    type Action: Copy;

    /// The bound, as `bellwether check` prints it.
    fn bound(&self) -> String;

    /// The most elements that the sort with this name can have.
    fn capacity(&self, sort: &str) -> usize;

    /// The model's initial state, and the actions that lead to it from the initial state of the specification.
    fn start(&self, calls: &mut Calls) -> Self::State;

    /// Lists the steps that are possible in a state.
    fn steps(&self, state: &Self::State, out: &mut Vec<Step<Self>>);

    /// Names the actions of the specification that a step stands for. False if the theorem leaves the step out.
    fn explain(&self, before: &Self::State, action: Self::Action, after: &Self::State, calls: &mut Calls) -> bool;

    /// Writes the sizes of the sorts and all symbols but the ghosts into a structure that is in its initial state.
    fn map(&self, state: &Self::State, out: &mut Structure);

    /// The symbols that are not compared with the model. Either no step of this bound depends on them, or they hold the
    /// memory of all deposed coordinators, of which the model keeps at most one.
    fn unmapped(&self) -> Vec<usize> {
        Vec::new()
    }

    /// Writes the same bytes for states that the search need not tell apart.
    fn identify(&self, state: &Self::State, out: &mut Vec<u8>);

    fn describe(&self, before: &Self::State, action: Self::Action, after: &Self::State) -> String;
}

/// A step of the model.
pub struct Step<T: Tie + ?Sized> {
    pub action: T::Action,
    pub after: T::State,
    /// Whether the step starts where the previous one of the list has ended, instead of in the state that is expanded.
    pub continues: bool,
    /// Whether the search goes on from `after`. The step itself is checked in any case.
    pub explore: bool,
}

impl<T: Tie> Step<T> {
    pub fn new(action: T::Action, after: T::State) -> Self {
        Step { action, after, continues: false, explore: true }
    }
}

/// Actions of the specification, with their arguments.
#[derive(Default)]
pub struct Calls {
    /// Each action, and the end of its arguments.
    actions: Vec<(usize, usize)>,
    arguments: Vec<Value>,
}

impl Calls {
    pub fn push(&mut self, action: usize, arguments: &[Value]) {
        self.arguments.extend(arguments);
        self.actions.push((action, self.arguments.len()));
    }

    fn clear(&mut self) {
        self.actions.clear();
        self.arguments.clear();
    }

    fn iter(&self) -> impl Iterator<Item = (usize, &[Value])> {
        let mut start = 0;
        self.actions
            .iter()
            .map(move |&(action, end)| (action, &self.arguments[std::mem::replace(&mut start, end)..end]))
    }
}

/// Declares a struct with the index of each sort, symbol and action that a tie uses.
macro_rules! names {
    ($name:ident {
        sorts: $($sort:ident),+;
        symbols: $($symbol:ident),+;
        actions: $($action:ident),+;
    }) => {
        #[derive(Clone, Copy)]
        #[allow(non_snake_case, reason = "the names are those of the specification")]
        struct $name {
            $($sort: usize,)+
            $($symbol: usize,)+
            $($action: usize,)+
        }

        impl $name {
            fn of(spec: &crate::spec::Spec) -> Result<Self, String> {
                let missing = |name| format!("{}.spec lacks `{name}`, which its tie uses", spec.name);
                let sort = |name| spec.sorts.iter().position(|s| s.name.eq_ignore_ascii_case(name)).ok_or(missing(name));
                let symbol = |name| spec.symbols.iter().position(|s| s.name == name).ok_or(missing(name));
                let action = |name| spec.actions.iter().position(|a| a.name == name).ok_or(missing(name));
                Ok($name {
                    $($sort: sort(stringify!($sort))?,)+
                    $($symbol: symbol(stringify!($symbol))?,)+
                    $($action: action(stringify!($action))?,)+
                })
            }
        }
    };
}
pub(crate) use names;

/// The result of the tie in one bound.
#[derive(Clone, Debug, Default, serde::Serialize)]
pub struct Outcome {
    pub specification: String,
    pub bound: String,
    /// Whether every state was visited.
    pub complete: bool,
    pub states: u64,
    pub steps: u64,
    /// The steps that the theorems leave out, and that the search has not followed.
    pub left_out: u64,
    /// How often each action of the specification was taken.
    #[serde(skip)]
    pub taken: Vec<u64>,
    /// For each symbol, whether it has changed on the way to some state.
    #[serde(skip)]
    pub changed: Vec<bool>,
    pub failure: Option<Failure>,
}

#[derive(Clone, Debug, serde::Serialize)]
pub struct Failure {
    pub why: String,
    /// The model's steps, up to the one that fails.
    pub path: Vec<String>,
}

/// A [`Tie`] without its types.
pub trait Check: Send + Sync {
    /// Searches the bound. It stops after `max_states` states.
    fn check(&self, spec: &Spec, max_states: u64) -> Outcome;
}

impl<T: Tie + Send + Sync> Check for T {
    fn check(&self, spec: &Spec, max_states: u64) -> Outcome {
        let mut search = Search::new(self, spec);
        search.outcome.failure = search.run(max_states).err();
        search.outcome
    }
}

/// An axiom or an invariant, for all values of its lemma's parameters.
struct Claim<'a> {
    formula: &'a Formula,
    closed: Expr,
    compiled: Compiled,
    reads: Vec<usize>,
}

struct Search<'a, T: Tie> {
    tie: &'a T,
    spec: &'a Spec,
    actions: Vec<CompiledAction>,
    claims: Vec<Claim<'a>>,
    blank: Structure,
    mapped: Structure,
    unmapped: Vec<usize>,
    scratch: Scratch,
    calls: Calls,
    /// For each state but the first: its parent, and the place of its step in the parent's list.
    parents: Vec<(u32, u32)>,
    outcome: Outcome,
}

impl<'a, T: Tie> Search<'a, T> {
    fn new(tie: &'a T, spec: &'a Spec) -> Self {
        let layout = Layout::new(spec, spec.sorts.iter().map(|sort| tie.capacity(&sort.name).max(1)).collect());
        let compiler = Compiler { spec, layout: &layout, rules: Rules::ALL };
        let claim = |parameters: &[usize], formula: &'a Formula| {
            let closed = Expr::forall(parameters.to_vec(), formula.body.clone());
            let reads = (0..spec.symbols.len()).filter(|symbol| closed.reads(&|read| read == *symbol)).collect();
            Claim { formula, compiled: compiler.expr(&closed), closed, reads }
        };
        let invariants =
            spec.lemmas.iter().flat_map(|lemma| lemma.invariants.iter().map(|i| claim(&lemma.parameters, i)));
        let (specification, taken) = (spec.name.clone(), vec![0; spec.actions.len()]);
        let changed = vec![false; spec.symbols.len()];
        Search {
            tie,
            spec,
            actions: (0..spec.actions.len()).map(|action| compiler.action(action)).collect(),
            claims: spec.axioms.iter().map(|axiom| claim(&[], axiom)).chain(invariants).collect(),
            blank: Structure::new(&layout),
            mapped: Structure::new(&layout),
            unmapped: tie.unmapped(),
            scratch: Scratch::new(spec),
            calls: Calls::default(),
            parents: Vec::new(),
            outcome: Outcome { specification, bound: tie.bound(), taken, changed, ..Outcome::default() },
        }
    }

    fn run(&mut self, max_states: u64) -> Result<(), Failure> {
        let (mut visited, mut bytes) = (HashSet::with_hasher(foldhash::fast::FixedState::default()), Vec::new());
        let tie = self.tie;
        let mut is_new = |state: &T::State| {
            bytes.clear();
            tie.identify(state, &mut bytes);
            visited.insert(FixedState::default().hash_one(&bytes))
        };
        let (start, mut next) = (tie.start(&mut self.calls), self.blank.clone());
        next.sizes.fill(0);
        self.simulate(&start, &mut next)
            .and_then(|()| self.evaluate(None, &next))
            .map_err(|why| Failure { why, path: Vec::new() })?;
        is_new(&start);
        let (mut queue, mut steps) = (VecDeque::from([(start, next.clone())]), Vec::new());
        while let Some((state, structure)) = queue.pop_front() {
            if self.outcome.states == max_states {
                return Ok(());
            }
            let node = self.outcome.states as u32;
            self.outcome.states += 1;
            steps.clear();
            tie.steps(&state, &mut steps);
            let mut is_covered = true;
            for (nth, step) in steps.iter().enumerate() {
                let before = if step.continues { &steps[nth - 1].after } else { &state };
                if !step.continues {
                    next.copy_from(&structure);
                } else if !is_covered {
                    continue;
                }
                self.calls.clear();
                is_covered = tie.explain(before, step.action, &step.after, &mut self.calls);
                if !is_covered {
                    self.outcome.left_out += 1;
                    continue;
                }
                self.outcome.steps += 1;
                self.simulate(&step.after, &mut next).map_err(|why| self.failure(why, node, nth))?;
                if step.explore && is_new(&step.after) {
                    self.evaluate(Some(&structure), &next).map_err(|why| self.failure(why, node, nth))?;
                    self.parents.push((node, nth as u32));
                    queue.push_back((step.after.clone(), next.clone()));
                }
            }
        }
        self.outcome.complete = true;
        Ok(())
    }

    /// Takes the actions of `self.calls` in `structure`, and compares the result with the model's state.
    fn simulate(&mut self, after: &T::State, structure: &mut Structure) -> Result<(), String> {
        let (spec, mapped, layout) = (self.spec, &mut self.mapped, &self.blank.layout);
        mapped.copy_from(&self.blank);
        self.tie.map(after, mapped);
        if mapped.sizes != structure.sizes
            || mapped.values[layout.fixed.clone()] != structure.values[layout.fixed.clone()]
        {
            grow(spec, structure, mapped)?;
        }
        let call = |action: usize, arguments: &[Value]| {
            let action = &spec.actions[action];
            applied(spec, &action.name, action.parameters.iter().map(|v| spec.variables[*v].of), arguments)
        };
        for (action, arguments) in self.calls.iter() {
            assert_eq!(arguments.len(), spec.actions[action].parameters.len(), "{}", spec.actions[action].name);
            self.actions[action].take(arguments, structure, &mut self.scratch).map_err(|line| {
                format!(
                    "the specification does not allow {}: the guard in line {line} is false",
                    call(action, arguments)
                )
            })?;
            self.outcome.taken[action] += 1;
        }
        for range in self.unmapped.iter().map(|symbol| &layout.ranges[*symbol]) {
            mapped.values[range.clone()].copy_from_slice(&structure.values[range.clone()]);
        }
        structure.messages.retain(|message| mapped.messages.contains(message));
        if structure.values[layout.state.clone()] == mapped.values[layout.state.clone()]
            && structure.messages == mapped.messages
        {
            return Ok(());
        }
        let calls: Vec<String> = self.calls.iter().map(|(action, arguments)| call(action, arguments)).collect();
        let calls = if calls.is_empty() { "no action".to_owned() } else { calls.join(" and ") };
        let differences = structure.changes(spec, mapped, |symbol| spec.symbols[symbol].kind != Kind::Ghost).join(", ");
        Err(format!("after {calls}, the specification is in another state than the model, which has {differences}"))
    }

    /// Evaluates the axioms and invariants, except those that read nothing that differs from an evaluated state.
    fn evaluate(&mut self, known: Option<&Structure>, state: &Structure) -> Result<(), String> {
        let (spec, layout) = (self.spec, &state.layout);
        let differs = |known: &Structure, symbol: usize| match spec.symbols[symbol].kind {
            Kind::Message => known.messages != state.messages,
            _ => known.values[layout.ranges[symbol].clone()] != state.values[layout.ranges[symbol].clone()],
        };
        let mut changed: Vec<bool> =
            (0..spec.symbols.len()).map(|symbol| differs(known.unwrap_or(&self.blank), symbol)).collect();
        self.outcome.changed.iter_mut().zip(&changed).for_each(|(ever, now)| *ever |= now);
        if known.is_none_or(|known| known.sizes != state.sizes) {
            changed.fill(true);
        }
        for claim in self.claims.iter().filter(|claim| claim.reads.iter().any(|symbol| changed[*symbol])) {
            if (claim.compiled)(state, &mut self.scratch.variables) == 0 {
                let compiler = Compiler { spec, layout, rules: Rules::ALL };
                let values = witnesses(compiler, &claim.closed, state, &mut self.scratch).join(", ");
                let facts: Vec<String> = claim.reads.iter().flat_map(|symbol| state.facts(spec, *symbol)).collect();
                return Err(format!("`{}` is false for {values}, where {}", claim.formula.name, facts.join(", ")));
            }
        }
        Ok(())
    }

    /// Replays the path to a node, and then its step with this place.
    fn failure(&self, why: String, mut node: u32, nth: usize) -> Failure {
        let mut places = vec![nth];
        while let Some(index) = node.checked_sub(1) {
            let (parent, place) = self.parents[index as usize];
            places.push(place as usize);
            node = parent;
        }
        let (mut state, mut path) = (self.tie.start(&mut Calls::default()), Vec::new());
        for last in places.into_iter().rev() {
            let mut steps = Vec::new();
            self.tie.steps(&state, &mut steps);
            let first = steps[..=last].iter().rposition(|step| !step.continues).unwrap_or(0);
            for step in steps.drain(first..=last) {
                path.push(self.tie.describe(&state, step.action, &step.after));
                state = step.after;
            }
        }
        Failure { why, path }
    }
}

/// Adds the new elements of `mapped` to a structure. What is fixed must not change for the old elements.
fn grow(spec: &Spec, structure: &mut Structure, mapped: &Structure) -> Result<(), String> {
    if let Some(sort) = (0..spec.sorts.len()).find(|sort| mapped.sizes[*sort] < structure.sizes[*sort]) {
        return Err(format!("the sort {} has lost elements", spec.sorts[sort].name));
    }
    let is_first = structure.sizes.contains(&0);
    for (symbol, declared) in spec.symbols.iter().enumerate().filter(|(_, s)| s.kind == Kind::Fixed && !is_first) {
        if structure.places(spec, symbol).iter().any(|at| structure.get(symbol, at) != mapped.get(symbol, at)) {
            return Err(format!("`{}` is fixed, but has changed", declared.name));
        }
    }
    let fixed = mapped.layout.fixed.clone();
    structure.values[fixed.clone()].copy_from_slice(&mapped.values[fixed]);
    structure.sizes.copy_from_slice(&mapped.sizes);
    Ok(())
}

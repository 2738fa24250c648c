//! Tests the specifications by mutation. A mutant lacks one guard or update, or has a truth value in place of one
//! condition on which the meaning of a theorem depends.
//!
//! A mutant must break a proof, or allow a forbidden history. Otherwise the theorems do not need that part, or they say
//! less than their words do. `tests/prove/not-needed.txt` has a reason for each such mutant.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bellwether_model::rules::Rules;

use crate::counterexample::small_sizes;
use crate::smt::{self, Obligation};
use crate::solver::{Answer, Solver};
use crate::spec::{Condition, Expr, Kind, Spec, Statement};
use crate::theorems::{SOURCES, SPECS};
use crate::{forbidden, parse};

/// The solver's time for a question in the first round. A mutant often breaks several obligations, and a solver finds
/// some counterexamples much sooner than others.
const FIRST_ROUND: Duration = Duration::from_secs(2);

/// A specification with one change.
#[derive(Clone)]
pub struct Mutation<'a> {
    /// Such as `quorum.lead: require candidate(l)`. A part with the same text as an earlier one gets a number.
    pub name: String,
    spec: &'a Spec,
    forbidden: &'a str,
    edit: Edit<'a>,
}

#[derive(Clone, Copy)]
enum Edit<'a> {
    /// Removes one of [`Spec::parts`]. An `if` loses its condition, so that the first branch is always taken.
    Remove(usize),
    Replace(&'a Condition, bool),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MutationResult {
    /// Names an obligation that has a counterexample, or a forbidden history that the mutant allows.
    Refuted(String),
    /// The solver has confirmed every obligation that the mutation can change.
    Proved,
    /// No counterexample was found, and the solver has not decided this obligation.
    Undecided(String),
}

/// The mutations of all specifications.
pub fn mutations() -> Vec<Mutation<'static>> {
    SPECS.iter().zip(SOURCES).flat_map(|(spec, source)| mutations_of(spec, source.forbidden)).collect()
}

pub(crate) fn mutations_of<'a>(spec: &'a Spec, forbidden: &'a str) -> Vec<Mutation<'a>> {
    let mut parts = BTreeSet::new();
    spec.actions.iter().for_each(|action| collect_parts(&action.body, &mut parts));
    let removal = |part: usize| (format!("{}: {}", spec.parts[part].owner, spec.parts[part].text), Edit::Remove(part));
    let replacements = spec.conditions.iter().flat_map(|condition| {
        [false, true].map(|value| (format!("{} as {value}", condition.name), Edit::Replace(condition, value)))
    });
    let mut counts = BTreeMap::new();
    let mutation = |(name, edit): (String, _)| {
        let number = match *counts.entry(name.clone()).and_modify(|count| *count += 1).or_insert(1) {
            1 => String::new(),
            count => format!(" ({count})"),
        };
        Mutation { name: format!("{}.{name}{number}", spec.name), spec, forbidden, edit }
    };
    parts.into_iter().map(removal).chain(replacements).map(mutation).collect()
}

/// Collects the parts that have an effect while all rules hold. The others only describe the mutants of rules.
fn collect_parts(statements: &[Statement], parts: &mut BTreeSet<usize>) {
    for statement in statements {
        match statement {
            Statement::Part(part, body) => {
                if !matches!(&body[..], [Statement::If(condition, ..)] if constant(condition) == Some(true)) {
                    parts.insert(*part);
                }
                collect_parts(body, parts);
            }
            Statement::If(condition, yes, no) => {
                for (branch, value) in [(yes, true), (no, false)] {
                    if constant(condition) != Some(!value) {
                        collect_parts(branch, parts);
                    }
                }
            }
            _ => {}
        }
    }
}

/// The value of a condition, if the rules alone decide it.
fn constant(condition: &Expr) -> Option<bool> {
    let decided_by = |list: &[Expr], value| list.iter().any(|each| constant(each) == Some(value)).then_some(value);
    match condition {
        Expr::Rule(_) => Some(true),
        Expr::Not(inner) => constant(inner).map(|value| !value),
        Expr::And(all) => decided_by(all, false),
        Expr::Or(any) => decided_by(any, true),
        _ => None,
    }
}

/// What a mutation may change in the result of one action.
#[derive(Default)]
struct Changes {
    /// Whether the action may happen in more states, or may take another branch.
    is_general: bool,
    /// Otherwise, the symbols that may have other values afterwards.
    symbols: BTreeSet<usize>,
}

impl Changes {
    fn reach(&self, expr: &Expr) -> bool {
        self.is_general || expr.reads(&|symbol| self.symbols.contains(&symbol))
    }
}

impl Mutation<'_> {
    fn removes(&self, part: usize) -> bool {
        matches!(self.edit, Edit::Remove(removed) if removed == part)
    }

    /// Whether the mutation changes what a theorem says, and not only the protocol.
    fn changes_meaning(&self) -> bool {
        let is_ghost = |symbol: usize| self.spec.symbols[symbol].kind == Kind::Ghost;
        let is_removed_history = |statement: &Statement| match statement {
            Statement::Part(part, body) if self.removes(*part) => {
                matches!(body[..], [Statement::Assign { symbol, .. }] if is_ghost(symbol))
            }
            _ => false,
        };
        let mut statements = self.spec.actions.iter().flat_map(|action| &action.body);
        matches!(self.edit, Edit::Replace(..)) || statements.any(|each| each.contains(&is_removed_history))
    }

    /// Removes the part from these statements, and follows its effect through the statements after it.
    fn remove(&self, statements: &mut [Statement], changes: &mut Changes) {
        for statement in statements {
            match statement {
                Statement::Part(part, body) if self.removes(*part) => {
                    if let [Statement::If(condition, ..)] = &mut body[..] {
                        (*condition, changes.is_general) = (Expr::Bool(true), true);
                        continue;
                    }
                    let has = |test: &dyn Fn(&Statement) -> bool| body.iter().any(|each| each.contains(&test));
                    changes.is_general |= has(&|each| matches!(each, Statement::Require(..)));
                    let is_written = |s: &usize| has(&|e| matches!(e, Statement::Assign { symbol, .. } if symbol == s));
                    changes.symbols.extend((0..self.spec.symbols.len()).filter(is_written));
                    body.clear();
                }
                Statement::Part(_, body) => self.remove(body, changes),
                Statement::Require(expr, _) | Statement::Let(_, expr) => changes.is_general |= changes.reach(expr),
                Statement::If(condition, yes, no) => {
                    changes.is_general |= changes.reach(condition);
                    self.remove(yes, changes);
                    self.remove(no, changes);
                }
                Statement::Assign { symbol, arguments, value, .. } => {
                    if arguments.iter().chain([&*value]).any(|expr| changes.reach(expr)) {
                        changes.symbols.insert(*symbol);
                    }
                }
                Statement::Lose => {}
            }
        }
    }

    /// The mutated specification, and those of its obligations that the original's proof does not settle.
    pub(crate) fn mutant(&self) -> (Spec, Vec<Obligation>) {
        if let Edit::Replace(condition, value) = self.edit {
            return self.replaced(condition, value);
        }
        let (mut mutant, mut changes) = (self.spec.clone(), Vec::new());
        for action in &mut mutant.actions {
            let mut of_action = Changes::default();
            self.remove(&mut action.body, &mut of_action);
            changes.push(of_action);
        }
        let mut obligations = smt::obligations(&mutant, mutant.lemmas.len());
        obligations.retain(|each| each.action.is_some_and(|action| changes[action].reach(&each.goal(&mutant).body)));
        (mutant, obligations)
    }

    fn replaced(&self, condition: &Condition, value: bool) -> (Spec, Vec<Obligation>) {
        let original = self.spec;
        let mutant = parse::parse_mutant(&original.name, &original.text, Some((condition.tokens.clone(), value)))
            .expect("a truth value has the type of a condition");
        let has_new_goal = |each: &Obligation| each.goal(&mutant).body != each.goal(original).body;
        let has_new_action =
            |each: &Obligation| each.action.is_some_and(|nth| mutant.actions[nth].body != original.actions[nth].body);
        let mut obligations = smt::obligations(&mutant, mutant.lemmas.len());
        // From this lemma on, each obligation assumes an invariant that has changed.
        let first_changed = obligations.iter().copied().find(has_new_goal).map_or(usize::MAX, |each| each.lemma);
        obligations.retain(|each| each.lemma >= first_changed || has_new_action(each));
        // Those that are most likely to fail come first.
        obligations.sort_by_cached_key(|each| {
            (!each.goal(&mutant).is_corollary, !has_new_goal(each), !has_new_action(each), Reverse(each.lemma))
        });
        (mutant, obligations)
    }

    /// Asks the solver, one question at a time, until an obligation fails. The original must be proved, and must
    /// reject its forbidden histories.
    pub fn check(&self, solver: &Solver) -> MutationResult {
        let ((mutant, mut open), mut undecided) = (self.mutant(), None);
        if self.changes_meaning()
            && let Err(why) = forbidden::check(&mutant, self.forbidden)
        {
            return MutationResult::Refuted(why);
        }
        for solver in [&Solver { timeout: solver.timeout.min(FIRST_ROUND), ..solver.clone() }, solver] {
            undecided = None;
            for obligation in std::mem::take(&mut open) {
                let query = obligation.query(&mutant, Rules::ALL);
                match solver.ask(&query.text, &[]) {
                    Answer::Unsat => {}
                    Answer::Unknown(why) if small_sizes(&mutant, solver, &query).is_none() => {
                        undecided = Some(format!("{}: {why}", obligation.name(&mutant)));
                        open.push(obligation);
                    }
                    _ => return MutationResult::Refuted(obligation.name(&mutant)),
                }
            }
        }
        undecided.map_or(MutationResult::Proved, MutationResult::Undecided)
    }
}

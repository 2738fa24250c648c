//! The search for a proof that a reader accepts all that a writer does.
//!
//! A goal is one rule of the reader, and the [`Facts`] that the writer guarantees for the same value. It holds if the
//! writer has the same rule, if it follows by [`super::keywords`], or if it holds for every branch of one of the writer's
//! unions. Whatever is not proved is reported, so a gap in the search can only refuse too much.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::{discriminant, replace};
use std::rc::Rc;

use regex_automata::meta::Regex;

use super::rule::{ABSENT, Graph, Kind, ROOT, Rule};
use super::value::{ANY, Types};

const MAX_STEPS: usize = 10_000_000;
/// Nested goals. Without optimisation, each takes up to 6 KiB of a stack of 2 MiB.
const MAX_DEPTH: usize = 200;
const MAX_PROBLEMS: usize = 20;
/// The steps for each result that is remembered, so that the limit on steps bounds memory too.
const ENTRY_COST: usize = 16;

pub(super) fn compare(reader: &Graph, writer: &Graph) -> Vec<String> {
    let mut comparison = Comparison { reader, writer, state: State::default() };
    let root = |of_writer| Id { of_writer, index: ROOT };
    match comparison.inside(root(false), &[root(true)], ANY) {
        Ok(problems) => {
            problems.iter().map(|(id, text)| format!("{}: {text}", comparison.graph(*id).path(id.index))).collect()
        }
        Err(Limit::Steps) => vec![format!("#: the schemas are too complex to compare in {MAX_STEPS} steps")],
        Err(Limit::Depth) => {
            vec![format!("#: the schemas differ below more than {MAX_DEPTH} nested subschemas and keywords")]
        }
    }
}

/// A rule of either schema: under `not`, the two swap their roles.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Id {
    pub(super) of_writer: bool,
    index: usize,
}

impl Id {
    pub(super) fn is_absent(self) -> bool {
        self.index == ABSENT
    }
}

/// What is known about a value of the writer.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Facts<'a> {
    pub(super) rules: Rc<[Id]>,
    pub(super) types: Types,
    /// The canonical text of the value, while the values of an `enum` are tried one by one.
    pub(super) value: Option<&'a str>,
    /// Whether this is one branch of an `anyOf`, and the value may match others too.
    pub(super) is_overlapping: bool,
}

/// Ends the whole comparison.
pub(super) enum Limit {
    Steps,
    Depth,
}

/// Empty if the goal holds.
pub(super) type Problems = Vec<(Id, Rc<str>)>;
pub(super) type Outcome = Result<Problems, Limit>;

pub(super) struct Comparison<'a> {
    reader: &'a Graph,
    writer: &'a Graph,
    pub(super) state: State<'a>,
}

#[derive(Default)]
pub(super) struct State<'a> {
    steps: usize,
    depth: usize,
    /// How many objects and arrays enclose the value.
    level: usize,
    /// Set while only success or failure matters.
    is_trial: bool,
    goals: BTreeMap<(Id, Facts<'a>), Status>,
    /// The goals that hold, in the order of their proofs.
    proved: Vec<(Id, Facts<'a>)>,
    same: BTreeMap<(Id, Id), bool>,
    /// For each union of the reader, the branch that matched last.
    pub(super) last_match: BTreeMap<Id, usize>,
    /// For each union of the reader, its branches by their labels. `None` if several share a label.
    pub(super) labels: BTreeMap<Id, BTreeMap<Vec<&'a str>, Option<usize>>>,
    pub(super) patterns: BTreeMap<&'a str, Option<Regex>>,
}

enum Status {
    Open { level: usize, is_assumed: bool },
    Done(Problems),
}

pub(super) fn problem(rule: Id, text: &str) -> Outcome {
    Ok(vec![(rule, text.into())])
}

impl<'a> Comparison<'a> {
    pub(super) fn check(&mut self, rule: Id, facts: &Facts<'a>) -> Outcome {
        self.spend(1)?;
        if self.rule(rule).kind.restricts() & facts.types == 0 {
            return Ok(vec![]);
        }
        self.spend(ENTRY_COST + facts.rules.len() + facts.value.map_or(0, str::len) / 64)?;
        let goal = (rule, facts.clone());
        match self.state.goals.get_mut(&goal) {
            Some(Status::Done(problems)) => return Ok(problems.clone()),
            // Documents are finite, so by induction a goal may be assumed for a part of its own value.
            Some(Status::Open { level, is_assumed }) if *level < self.state.level => {
                *is_assumed = true;
                return Ok(vec![]);
            }
            Some(Status::Open { .. }) => {
                return problem(rule, "cannot compare a schema that applies itself to the same value");
            }
            None if self.state.depth == MAX_DEPTH => return Err(Limit::Depth),
            None => {}
        }
        self.state.goals.insert(goal.clone(), Status::Open { level: self.state.level, is_assumed: false });
        let proved_before = self.state.proved.len();
        self.state.depth += 1;
        let problems = self.prove(rule, facts)?;
        self.state.depth -= 1;
        let before = self.state.goals.insert(goal.clone(), Status::Done(problems.clone()));
        if problems.is_empty() {
            self.state.proved.push(goal);
        } else if matches!(before, Some(Status::Open { is_assumed: true, .. })) {
            // The later proofs may rest on the false assumption.
            for goal in self.state.proved.drain(proved_before..) {
                self.state.goals.remove(&goal);
            }
        }
        Ok(problems)
    }

    fn prove(&mut self, rule: Id, facts: &Facts<'a>) -> Outcome {
        for &fact in facts.rules.iter() {
            if self.same(rule, fact)? {
                return Ok(vec![]);
            }
        }
        let (unions, others): (Vec<Id>, Vec<Id>) =
            facts.rules.iter().partition(|fact| matches!(self.rule(**fact).kind, Kind::Union { .. }));
        let mut problems = Vec::new();
        // Two unions are compared branch by branch at once.
        if unions.len() != 1 || !matches!(self.rule(rule).kind, Kind::Union { .. }) {
            problems = self.keyword(rule, facts)?;
            if problems.is_empty() || self.rule(rule).kind == Kind::All {
                return Ok(problems);
            }
        }
        // Each union is split without the others, because their combinations are exponentially many.
        let others = Facts { rules: others.into(), ..*facts };
        for union in unions {
            let is_overlapping = facts.is_overlapping || self.may_overlap(union, &others)?;
            let others = Facts { is_overlapping, ..others.clone() };
            for branch in self.children(union) {
                let case = self.assume(&others, &[branch])?;
                problems = self.check(rule, &case)?;
                if !problems.is_empty() {
                    break;
                }
            }
            if problems.is_empty() {
                break;
            }
        }
        Ok(problems)
    }

    /// Like [`Self::check`], but stops at the first problem.
    pub(super) fn trial(&mut self, rule: Id, facts: &Facts<'a>) -> Outcome {
        let before = replace(&mut self.state.is_trial, true);
        let outcome = self.check(rule, facts);
        self.state.is_trial = before;
        outcome
    }

    /// Checks a property or an item, for which the writer has these schemas.
    pub(super) fn inside(&mut self, rule: Id, schemas: &[Id], types: Types) -> Outcome {
        self.spend(1)?;
        if rule.is_absent() || matches!(schemas, &[only] if self.same(rule, only)?) {
            return Ok(vec![]);
        }
        let facts = self.facts(schemas, types)?;
        self.state.level += 1;
        let outcome = self.check(rule, &facts);
        self.state.level -= 1;
        outcome
    }

    pub(super) fn facts(&mut self, schemas: &[Id], types: Types) -> Result<Facts<'a>, Limit> {
        self.assume(&Facts { rules: Rc::new([]), types, value: None, is_overlapping: false }, schemas)
    }

    /// The facts about a value that also satisfies these schemas.
    pub(super) fn assume(&mut self, facts: &Facts<'a>, schemas: &[Id]) -> Result<Facts<'a>, Limit> {
        let (mut pending, mut seen, mut types) = ([&facts.rules, schemas].concat(), BTreeSet::new(), facts.types);
        while let Some(id) = pending.pop() {
            self.spend(2)?;
            match (seen.insert(id), &self.rule(id).kind) {
                (true, Kind::All) => pending.extend(self.children(id)),
                (true, Kind::Type(allowed) | Kind::Values(allowed, _)) => types &= allowed,
                _ => {}
            }
        }
        let rules =
            seen.into_iter().filter(|id| !matches!(self.rule(*id).kind, Kind::Absent | Kind::All | Kind::Type(_)));
        Ok(Facts { rules: rules.collect(), types, ..*facts })
    }

    /// Whether two rules are equal, with all that they refer to. It does not recurse, so unchanged parts may be deep.
    pub(super) fn same(&mut self, a: Id, b: Id) -> Result<bool, Limit> {
        let (mut pending, mut different) = (vec![(a, b)], Vec::new());
        let mut parents = BTreeMap::<_, Vec<_>>::new();
        while let Some(pair) = pending.pop() {
            let (a, b) = (self.rule(pair.0), self.rule(pair.1));
            let outline = |rule: &Rule| (discriminant(&rule.kind), rule.cost, rule.children.len());
            let known = if outline(a) == outline(b) { self.state.same.get(&pair).copied() } else { Some(false) };
            self.spend(if known.is_none() { a.cost } else { 1 })?;
            if !known.unwrap_or_else(|| a.kind == b.kind) {
                if known.is_none() && a.cost > ENTRY_COST {
                    self.state.same.insert(pair, false);
                }
                different.push(pair);
            } else if known.is_none() {
                self.spend(ENTRY_COST + 4 * a.children.len())?;
                self.state.same.insert(pair, true);
                for children in self.children(pair.0).zip(self.children(pair.1)) {
                    parents.entry(children).or_default().push(pair);
                    pending.push(children);
                }
            }
        }
        let is_same = different.is_empty();
        while let Some(pair) = different.pop() {
            self.state.same.entry(pair).and_modify(|same| *same = false);
            different.extend(parents.remove(&pair).unwrap_or_default());
        }
        Ok(is_same)
    }

    /// Adds the problems that are new, and returns whether there are enough to stop.
    pub(super) fn collect(&self, problems: &mut Problems, more: Problems) -> bool {
        for problem in more {
            if problems.len() < MAX_PROBLEMS && !problems.contains(&problem) {
                problems.push(problem);
            }
        }
        problems.len() >= if self.state.is_trial { 1 } else { MAX_PROBLEMS }
    }

    pub(super) fn spend(&mut self, steps: usize) -> Result<(), Limit> {
        self.state.steps = self.state.steps.saturating_add(steps);
        if self.state.steps > MAX_STEPS { Err(Limit::Steps) } else { Ok(()) }
    }

    /// The writer's rules with their kinds.
    pub(super) fn kinds(&self, facts: &Facts) -> std::vec::IntoIter<(Id, &'a Kind)> {
        facts.rules.iter().map(|id| (*id, &self.rule(*id).kind)).collect::<Vec<_>>().into_iter()
    }

    pub(super) fn children(&self, id: Id) -> impl ExactSizeIterator<Item = Id> + use<'a> {
        self.rule(id).children.iter().map(move |&index| Id { index, ..id })
    }

    /// Past the end it gives the last child, which is the schema for all other properties or items.
    pub(super) fn child(&self, id: Id, position: usize) -> Id {
        let children = &self.rule(id).children;
        Id { index: *children.get(position).or(children.last()).unwrap_or(&ABSENT), ..id }
    }

    pub(super) fn rule(&self, id: Id) -> &'a Rule {
        self.graph(id).rule(id.index)
    }

    fn graph(&self, id: Id) -> &'a Graph {
        if id.of_writer { self.writer } else { self.reader }
    }
}

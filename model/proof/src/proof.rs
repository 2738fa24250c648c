//! Gives the obligations of the selected theorems to a solver, and makes sure that no proof is vacuous.

use std::sync::atomic::{AtomicUsize, Ordering};

use bellwether_model::bound::Scope;
use bellwether_model::rules::Rules;
use serde::Serialize;

use crate::counterexample::{self, Counterexample};
use crate::smt::{self, Obligation};
use crate::solver::{Answer, Solver};
use crate::spec::Spec;
use crate::theorems::{Models, SOURCES, SPECS, Selection, Source, Theorem};
use crate::{forbidden, parallel};

/// How many states of each bound are searched for an example of each action.
const EXAMPLE_STATES: u64 = 2_000;

/// The results are ordered from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Proved {
    Proved,
    Unknown,
    /// The invariant is not inductive. The theorem may still be true.
    Refuted,
}

#[derive(Clone, Debug, Serialize)]
pub struct Proof {
    #[serde(flatten)]
    pub theorem: Theorem,
    pub result: Proved,
    /// The number of its obligations, including those that it shares with other theorems.
    pub obligations: usize,
    /// Why it is not proved.
    pub why: Option<String>,
    pub counterexample: Option<Counterexample>,
}

impl Proof {
    /// The result for a theorem whose obligations were not given to a solver.
    pub fn unknown(theorem: &Theorem, why: String) -> Proof {
        Proof {
            theorem: theorem.clone(),
            result: Proved::Unknown,
            obligations: 0,
            why: Some(why),
            counterexample: None,
        }
    }
}

/// What keeps a lemma of a specification, and all lemmas after it, from being proved.
struct Gap {
    spec: usize,
    lemma: usize,
    result: Proved,
    why: String,
    counterexample: Option<Counterexample>,
}

/// The obligations, each with the place of its specification. Those that a mutant changes come first.
fn listed(selection: &Selection) -> Vec<(usize, Obligation)> {
    let of_part = |(nth, lemmas)| smt::obligations(&SPECS[nth], lemmas).into_iter().map(move |each| (nth, each));
    let mut all: Vec<_> = selection.parts().into_iter().flat_map(of_part).collect();
    all.sort_by_cached_key(|(nth, obligation)| {
        !selection
            .mutant
            .zip(obligation.action)
            .is_some_and(|(rule, action)| SPECS[*nth].actions[action].has_rule(rule))
    });
    all
}

/// The name and the SMT-LIB text of each obligation. The theorems are proved if each is `unsat`.
pub fn obligations(selection: &Selection) -> impl Iterator<Item = (String, String)> {
    let rules = selection.rules();
    listed(selection).into_iter().map(move |(nth, obligation)| {
        let spec = &SPECS[nth];
        let head = format!("; {}\n; The claim is true if the answer is unsat.\n", obligation.goal(spec).comment);
        (obligation.name(spec), head + &obligation.query(spec, rules).text + "(check-sat)\n")
    })
}

/// Proves the theorems. After each obligation, `done` gets the number of all obligations.
pub fn prove(selection: &Selection, solver: &Solver, done: &(dyn Fn(usize) + Sync)) -> Vec<Proof> {
    if let Err(why) = selection.parts().into_iter().try_for_each(|(nth, _)| check_solver(&SPECS[nth], solver)) {
        return selection.theorems.iter().map(|theorem| Proof::unknown(theorem, why.clone())).collect();
    }
    let (all, rules) = (listed(selection), selection.rules());
    // For each specification, the first obligation that has failed. Only earlier lemmas are still worth proving.
    let failed = SPECS.each_ref().map(|_| AtomicUsize::new(usize::MAX));
    let answers = parallel::map(&all, |place, (nth, obligation)| {
        let first = failed[*nth].load(Ordering::Relaxed);
        let theorem_after =
            |lemma: usize| SPECS[*nth].lemmas[lemma..].iter().position(|each| each.is_theorem).map(|n| lemma + n);
        if first < place && theorem_after(all[first].1.lemma) <= theorem_after(obligation.lemma) {
            return None;
        }
        let answer = solver.ask(&obligation.query(&SPECS[*nth], rules).text, &[]);
        if answer != Answer::Unsat {
            failed[*nth].fetch_min(place, Ordering::Relaxed);
        }
        done(all.len());
        Some(answer).filter(|answer| *answer != Answer::Unsat)
    });
    let mut gaps: Vec<Gap> = Vec::new();
    for (&(spec, obligation), answer) in all.iter().zip(answers) {
        if let Some(answer) = answer
            && !gaps.iter().any(|gap| gap.spec == spec && gap.lemma <= obligation.lemma)
        {
            gaps.push(gap(spec, obligation, answer, solver, rules));
        }
    }
    // A mutant allows more than the full protocol, so it needs no check of its own.
    let mut unchecked = selection.parts();
    unchecked.retain(|(nth, _)| selection.mutant.is_none() && gaps.iter().all(|gap| gap.spec != *nth));
    let vacuous = parallel::map(&unchecked, |_, &(spec, _)| {
        let why = forbidden::check(&SPECS[spec], SOURCES[spec].forbidden)
            .and_then(|()| check_actions(&SOURCES[spec], &SPECS[spec], solver))
            .err()?;
        Some(Gap { spec, lemma: 0, result: Proved::Unknown, why, counterexample: None })
    });
    gaps.extend(vacuous.into_iter().flatten());
    let proof = |theorem: &Theorem| {
        let needs = |spec: usize, lemma: usize| SPECS[spec].theorem(theorem.id).is_some_and(|own| lemma <= own);
        let worst = gaps.iter().rev().filter(|gap| needs(gap.spec, gap.lemma)).max_by_key(|gap| gap.result);
        Proof {
            theorem: theorem.clone(),
            result: worst.map_or(Proved::Proved, |gap| gap.result),
            obligations: all.iter().filter(|(spec, obligation)| needs(*spec, obligation.lemma)).count(),
            why: worst.map(|gap| gap.why.clone()),
            counterexample: worst.and_then(|gap| gap.counterexample.clone()),
        }
    };
    with_assumed_theorems(selection.theorems.iter().map(proof).collect())
}

/// Makes a proved theorem unknown if it assumes one that has failed in the same run.
pub(crate) fn with_assumed_theorems(mut proofs: Vec<Proof>) -> Vec<Proof> {
    let failed: Vec<&str> = proofs.iter().filter(|p| p.result != Proved::Proved).map(|p| p.theorem.id).collect();
    for proof in proofs.iter_mut().filter(|proof| proof.result == Proved::Proved) {
        if let Some(id) = proof.theorem.assumes_theorems.iter().find(|id| failed.contains(id)) {
            proof.result = Proved::Unknown;
            proof.why = Some(format!("it assumes the theorem {id}, which is not proved"));
        }
    }
    proofs
}

/// Asks two questions with known answers. A solver that always answers `unsat` would prove anything, and one that always
/// answers `sat` would refute anything.
fn check_solver(spec: &Spec, solver: &Solver) -> Result<(), String> {
    let (program, mut query) = (solver.name.program(), smt::initial_state(spec));
    let unanswered = |why| Err(format!("{program} did not answer a test question about {}.spec: {why}", spec.name));
    match solver.ask(&query.text, &[]) {
        Answer::Sat(_) => {}
        Answer::Unsat => {
            return Err(format!(
                "{program} cannot be trusted: it answered unsat to a test question that has a solution, the initial \
                 state of {}.spec",
                spec.name
            ));
        }
        Answer::Unknown(why) => return unanswered(why),
    }
    query.line("(assert false)");
    match solver.ask(&query.text, &[]) {
        Answer::Unsat => Ok(()),
        Answer::Sat(_) => Err(format!("{program} cannot be trusted: it answered sat to a contradiction")),
        Answer::Unknown(why) => unanswered(why),
    }
}

fn gap(spec: usize, obligation: Obligation, answer: Answer, solver: &Solver, rules: Rules) -> Gap {
    // A solver that gives up on the general question may still find a small counterexample.
    let counterexample = counterexample::find(&SPECS[spec], solver, rules, obligation);
    let name = obligation.name(&SPECS[spec]);
    let (result, why) = match answer {
        Answer::Unknown(why) if counterexample.is_none() => (Proved::Unknown, format!("{name} is undecided: {why}")),
        _ => (Proved::Refuted, format!("the obligation {name} has a counterexample")),
    };
    Gap { spec, lemma: obligation.lemma, result, why, counterexample }
}

/// Shows that the axioms and the invariants have a model, and that each action can happen under them. An execution of
/// the protocol's own model is the best evidence, so the solver is asked only about actions that a short search misses.
fn check_actions(source: &Source, spec: &Spec, solver: &Solver) -> Result<(), String> {
    // The last action, which loses messages, has no guard.
    let mut missing: Vec<usize> = (0..spec.actions.len() - 1).collect();
    for tie in (source.ties)(spec, Models::Scope(Scope::Quick))? {
        let outcome = tie.check(spec, EXAMPLE_STATES);
        if let Some(failure) = outcome.failure {
            return Err(format!("{}.spec does not describe the model: {}", spec.name, failure.why));
        }
        missing.retain(|action| outcome.taken[*action] == 0);
        if missing.is_empty() {
            break;
        }
    }
    let is_impossible =
        |action: &&_| counterexample::small_sizes(spec, solver, &smt::possibility(spec, action)).is_none();
    match missing.into_iter().map(|action| &spec.actions[action]).find(is_impossible) {
        Some(action) => Err(format!("no state was found in which {}.{} can happen", spec.name, action.name)),
        None => Ok(()),
    }
}

//! The model-based tests of the protocols, and the checks that they share.

mod exactly_once;
mod groups;
mod quorum;
mod replication;
mod shares;
mod transactions;

use bellwether_core::Rules;
use bellwether_model::rules::Rules as ModelRules;
use bellwether_model_tests::model_based::ModelPath;
use bellwether_model_tests::model_based::walker::{Path, Protocol};
use bellwether_oracle::reader::runs_of;
use bellwether_oracle::{Coverage, Verdict, judge};

/// The verdict of an oracle with these rules on the trace of a path.
fn verdict(path: &impl ModelPath, rules: ModelRules) -> Verdict {
    judge(&runs_of(&[("path".into(), path.trace())])[0], rules)
}

/// Fails unless an oracle with these rules accepts the trace of a path.
fn accepted(path: &impl ModelPath, rules: ModelRules) -> Result<Coverage, String> {
    let Verdict { rejected_at, coverage, .. } = verdict(path, rules);
    let Some(at) = rejected_at else { return Ok(coverage) };
    let steps = path.describe(usize::MAX);
    Err(format!("the oracle rejects {}: {:?} {}\n{}\nin {steps}", at.shown, at.id, at.why, at.last_state))
}

/// Fails unless a core with these rules follows a path.
fn replayed(path: &impl ModelPath, rules: Rules) -> Result<(), String> {
    path.replay(rules).map_err(|at| format!("step {}: {}\nin {}", at.step, at.difference, path.describe(at.step)))
}

/// Fails unless the oracle accepts a path of the full model, and the core follows it.
fn accepted_and_replayed(path: &impl ModelPath) -> Result<Coverage, String> {
    let coverage = accepted(path, ModelRules::ALL)?;
    replayed(path, Rules::all())?;
    Ok(coverage)
}

/// Fails unless the core with all rules follows a mutant's path up to its last step, and refuses that step.
fn refused_at_last_step<M: Protocol>(path: &Path<M>) -> Result<(), String> {
    match path.replay(Rules::all()) {
        Err(mismatch) if mismatch.step + 1 == path.steps.len() => Ok(()),
        other => Err(format!("the core with all rules gives {other:?} for {}", path.describe(usize::MAX))),
    }
}

/// Runs a check for each seed or rule, and asserts that all pass. Shows the first few that fail.
#[track_caller]
fn check_each<C: Copy + std::fmt::Display, T>(
    cases: impl IntoIterator<Item = C>,
    mut check: impl FnMut(C) -> Result<T, String>,
) -> Vec<T> {
    let (mut passed, mut failed) = (Vec::new(), Vec::new());
    for case in cases {
        match check(case) {
            Ok(result) => passed.push(result),
            Err(why) => failed.push(format!("{case}: {why}")),
        }
    }
    assert!(failed.is_empty(), "{} fail, among them:\n{}", failed.len(), failed[..failed.len().min(5)].join("\n\n"));
    passed
}

/// The coverage of several traces together.
fn total(coverages: &[Coverage]) -> Coverage {
    let mut total = Coverage::default();
    coverages.iter().for_each(|coverage| total.add(coverage));
    total
}

/// The first `count` of the paths that a rule forbids. There must be at least one.
fn first<P>(count: usize, paths: impl Iterator<Item = P>) -> Result<Vec<P>, String> {
    Some(Vec::from_iter(paths.take(count))).filter(|paths| !paths.is_empty()).ok_or("the rule forbids nothing".into())
}

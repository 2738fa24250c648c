//! `bellwether check --survey`: its progress and the top of its report.

use std::time::Duration;

use bellwether_model::bound;
use bellwether_model::check::survey::{Cause, Class, Counts, Plan, SIMULATED_PATHS, Survey, Violation, survey};
use bellwether_model::check::{MODELS, Mutants, Report, Request};
use indicatif::ProgressBar;

use super::progress::Progress;
use super::summary::{List, Summary, limits, with_time};
use super::violations;
use crate::report::{counted, thousands};

/// The last column of the table has the configurations with at least this many faults.
const MANY_FAULTS: u32 = 4;

pub(super) fn run(request: &Request, plan: &Plan, bar: &ProgressBar) -> Result<(Report, Survey), String> {
    let progress = Progress::new(bar);
    survey(request, plan, &|counts| progress.show(in_words(counts)))
}

fn in_words(counts: &Counts) -> String {
    let [finished, violated, unfinished] = [counts.finished, counts.violated, counts.unfinished].map(thousands);
    format!("{finished} finished, {violated} violated an invariant, {unfinished} did not finish")
}

pub(super) fn summary<'a>(
    found: &'a Report,
    survey: &Survey,
    mutants: Mutants,
    elapsed: Duration,
    verbose: bool,
) -> Summary<'a> {
    let of_model = |name: &&str| Some(format!("{name:<14}{}", in_words(survey.models.get(name)?)));
    let mut lists = vec![List { title: None, lines: MODELS.iter().filter_map(of_model).collect() }];
    lists.extend((!survey.classes.is_empty()).then(|| table(&survey.classes)));
    lists.extend(violations::list(&survey.violations, found, mutants));
    if verbose && !survey.simulated.is_empty() {
        let lines = survey.simulated.iter().map(|search| format!("{}: {}", search.model, bound::line(&search.bound)));
        lists.push(List { title: Some("Not finished, and only simulated:".to_owned()), lines: lines.collect() });
    }
    let mixes = survey.counts.tried() + survey.counts.excused - survey.neighbours;
    let mut notes = vec![format!(
        "Tried: {} of the scopes, and {} {} of seed {}.",
        counted(survey.neighbours, "neighbour"),
        thousands(mixes),
        if mixes == 1 { "mix" } else { "mixes" },
        survey.seed,
    )];
    if survey.counts.unfinished > 0 {
        notes.push(format!(
            "Nothing is claimed about the configurations that did not finish. The limit was {} (see --max-states).",
            counted(survey.max_states, "state")
        ));
        notes.push(format!("Each of them got {SIMULATED_PATHS} random paths instead, and --verbose names them."));
    }
    if survey.counts.excused > 0 {
        let excused = counted(survey.counts.excused, "configuration");
        notes.push(format!("Not counted: {excused} whose settings guarantee no safety invariant."));
    }
    if mutants == Mutants::None {
        notes.extend(limits(found));
    }
    let violations = Vec::from_iter(&found.counterexamples);
    Summary {
        result: with_time(&result(survey, mutants), elapsed),
        opening: violations.first().copied(),
        violations,
        allowed: Vec::new(),
        lists,
        notes,
    }
}

fn result(survey: &Survey, mutants: Mutants) -> String {
    let Counts { finished, violated, unfinished, states, .. } = survey.counts;
    let tried = counted(survey.counts.tried(), "configuration");
    let searched = format!("{} in {}", counted(states, "state"), counted(finished, "configuration"));
    let others =
        if unfinished > 0 { format!("; {} more did not finish", thousands(unfinished)) } else { String::new() };
    match (survey.violations.first(), mutants) {
        (Some(Violation { invariant, .. }), Mutants::One(rule)) => {
            format!("The mutant is caught: without the rule {rule}, {invariant} is violated, found among {tried}")
        }
        (Some(Violation { invariant, model, cause, .. }), _) => {
            let among = format!("VIOLATED in {} of {tried}", thousands(violated));
            match cause {
                None => format!("{among}: {invariant} does not hold in the model {model}"),
                Some(Cause::Known(_)) => format!("{among}, each for a known difference from Bellwether's protocol"),
                Some(Cause::New) => format!("{among}, and a violation of {invariant} is NEW"),
                Some(Cause::Unconfirmed(_)) => {
                    format!("{among}, and the cause of a violation of {invariant} is not confirmed")
                }
                Some(Cause::Unknown) => {
                    format!("{among}, and a violation of {invariant} could not be traced to its cause")
                }
            }
        }
        (None, _) if survey.neighbours_left > 0 => format!(
            "INCOMPLETE: the time ended with {} of the scopes still to try, after {searched} without a violation",
            counted(survey.neighbours_left, "neighbour")
        ),
        (None, _) if !survey.is_complete() => "INCOMPLETE: no configuration was searched to the end".to_owned(),
        (None, Mutants::One(rule)) => {
            format!("NOT CAUGHT: no invariant is violated without {rule} in {searched}{others}")
        }
        (None, _) => format!("{searched}: no invariant is violated{others}"),
    }
}

/// For each model and size, how many configurations finished of those that were tried, by their number of faults.
fn table(classes: &[Class]) -> List {
    let row = |classes: &[Class]| {
        let cell = |faults| {
            let counts =
                classes.iter().filter(|class| class.faults.min(MANY_FAULTS) == faults).map(|class| class.counts);
            match counts.fold((0, 0), |(finished, tried), counts| (finished + counts.finished, tried + counts.tried()))
            {
                (_, 0) => format!("{:>12}", "-"),
                (finished, tried) => format!("{:>12}", format!("{finished}/{tried}")),
            }
        };
        let Class { model, key, size, .. } = classes[0];
        let size = key.zip(size).map(|(key, size)| format!("{key}={size}")).unwrap_or_default();
        format!("{model:<14}{size:<10}{}", String::from_iter((0..=MANY_FAULTS).map(cell)))
    };
    let columns = String::from_iter((0..MANY_FAULTS).map(|faults| format!("{:>12}", counted(faults, "fault"))));
    let head = format!("{:<24}{columns}{:>12}", "", format!("{MANY_FAULTS} or more"));
    let rows = classes.chunk_by(|a, b| (a.model, a.size) == (b.model, b.size)).map(row);
    List { title: Some("Finished, of those tried:".to_owned()), lines: std::iter::once(head).chain(rows).collect() }
}

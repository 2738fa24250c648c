//! `bellwether check --simulate`: its progress and the top of its report.

use std::time::Duration;

use bellwether_model::check::simulate::{Coverage, Plan, SimulatedMutant, Simulation, simulate};
use bellwether_model::check::survey::{Cause, Violation};
use bellwether_model::check::{GUARANTEES, MODELS, Mutants, Report, Request};
use bellwether_trace::{Invariant, Kind};
use indicatif::ProgressBar;

use super::progress::Progress;
use super::summary::{List, Summary, guarantee_and_limit, limits, nothing_found, with_time};
use super::{breaks, violations};
use crate::report::{counted, thousands};

const NOT_EXHAUSTIVE: &str = "Random paths reach only a small part of their bounds, so a violation can go unnoticed.";

pub(super) fn run(request: &Request, plan: &Plan, bar: &ProgressBar) -> Result<(Report, Simulation), String> {
    let progress = Progress::new(bar);
    simulate(request, plan, &|paths| progress.show(counted(paths, "path")))
}

pub(super) fn summary<'a>(
    found: &'a Report,
    simulation: &Simulation,
    request: &Request,
    elapsed: Duration,
    verbose: bool,
) -> Summary<'a> {
    let models = Vec::from_iter(MODELS.iter().filter_map(|name| Some((*name, simulation.models.get(name)?))));
    let mut lists =
        vec![List { title: None, lines: models.iter().map(|(name, model)| figures(name, model)).collect() }];
    if request.mutants == Mutants::All {
        lists.push(List { title: None, lines: table_of_mutants(&simulation.mutants) });
    } else {
        lists.extend(violations::list(&simulation.violations, found, request.mutants));
    }
    let mut notes = Vec::new();
    if request.mutants == Mutants::None {
        let lines = Vec::from_iter(lacking_guarantees(simulation).map(guarantee_and_limit));
        let title = format!("Not guaranteed with {} settings, as some paths have shown:", which_settings(request));
        lists.extend((!lines.is_empty()).then_some(List { title: Some(title), lines }));
        let lines = Vec::from_iter(models.iter().filter_map(|(name, model)| not_reached(name, model)));
        lists.extend((!lines.is_empty()).then(|| List { title: Some("Not reached:".to_owned()), lines }));
        notes = limits(found);
        let has_only_recovery =
            |model: &Coverage| model.paths > 0 && model.invariants.iter().all(|id| id.kind() == Kind::Convergence);
        if request.breaks.is_none() && models.iter().any(|(_, model)| has_only_recovery(model)) {
            notes.insert(0, "These settings guarantee no safety invariant, so only recovery was checked.".to_owned());
        }
    }
    if verbose {
        lists.extend(models.iter().map(|(name, model)| reached(name, model)));
    }
    notes.push(format!("{NOT_EXHAUSTIVE} The seed was {}.", simulation.seed));
    let violations = Vec::from_iter(&found.counterexamples);
    Summary {
        result: with_time(&result(simulation, request), elapsed),
        opening: violations.first().copied().filter(|_| request.mutants != Mutants::All),
        violations,
        allowed: Vec::new(),
        lists,
        notes,
    }
}

fn result(simulation: &Simulation, request: &Request) -> String {
    let paths = counted(simulation.paths(), "random path");
    match (simulation.violations.first(), &simulation.mutants[..]) {
        (_, all) if request.mutants == Mutants::All => {
            let caught = all.iter().filter(|mutant| mutant.caught_by.is_some()).count();
            let prefix = if caught < all.len() { "INCOMPLETE: " } else { "" };
            format!("{prefix}{caught} of {} caught on {paths}", counted(all.len(), "mutant"))
        }
        (Some(Violation { invariant, .. }), [SimulatedMutant { rule, .. }]) => {
            format!("The mutant is caught: without the rule {rule}, {invariant} is violated, found among {paths}")
        }
        (None, [SimulatedMutant { rule, .. }]) => format!("INCOMPLETE: the mutant {rule} was not caught on {paths}"),
        (Some(Violation { invariant, model, cause, .. }), _) => match cause {
            None => format!("VIOLATED: {invariant} does not hold in the model {model}, found among {paths}"),
            Some(Cause::Known(_)) => {
                format!("VIOLATED among {paths}, each time for a known difference from Bellwether's protocol")
            }
            Some(_) => format!("VIOLATED among {paths}, and a violation of {invariant} is NEW"),
        },
        (None, _) => match (simulation.models.iter().find(|(_, model)| model.invariants.is_empty()), request.breaks) {
            (Some((_, model)), Some(id)) if model.paths > 0 => {
                format!("NOT CHECKED: {id} does not apply to the settings of these paths")
            }
            (Some((name, _)), _) => format!("INCOMPLETE: no path of the model {name} was followed"),
            (None, _) => format!("On {paths}, {}; this is not an exhaustive search", outcome(simulation, request)),
        },
    }
}

/// The result of paths that have violated no invariant. They may still have lost a record, if their settings allow it.
fn outcome(simulation: &Simulation, request: &Request) -> String {
    let nothing_found = nothing_found(request.breaks);
    match (request.breaks, lacking_guarantees(simulation).next()) {
        (Some(invariant), _) if has_shown(simulation, invariant) => breaks::allowed(invariant),
        (None, Some((_, worst))) => {
            format!("{nothing_found}, but {} settings do not guarantee {worst}", which_settings(request))
        }
        _ => nothing_found,
    }
}

fn which_settings(request: &Request) -> &'static str {
    if request.bound.is_empty() { "some" } else { "these" }
}

fn has_shown(simulation: &Simulation, harm: Invariant) -> bool {
    simulation.models.values().any(|model| model.not_guaranteed.contains(&harm))
}

/// The guarantees that some path has shown not to hold with its settings, the worst first.
fn lacking_guarantees(simulation: &Simulation) -> impl Iterator<Item = (Invariant, &'static str)> {
    GUARANTEES.into_iter().filter(|(harm, _)| has_shown(simulation, *harm))
}

fn figures(name: &str, model: &Coverage) -> String {
    let actions = model.actions.values().filter(|count| **count > 0).count();
    let possibilities = model.possibilities.values().filter(|is_reached| **is_reached).count();
    format!(
        "{name:<14}{} with {} in {}; reached {actions} of {} kinds of actions, and {possibilities} of {} possibilities",
        counted(model.paths, "path"),
        counted(model.steps, "step"),
        counted(model.configurations, "configuration"),
        model.actions.len(),
        model.possibilities.len(),
    )
}

fn not_reached(name: &str, model: &Coverage) -> Option<String> {
    let actions = model.actions.iter().filter(|(_, count)| **count == 0).map(|(action, _)| *action);
    let possibilities = model.possibilities.iter().filter(|(_, is_reached)| !**is_reached).map(|(id, _)| *id);
    let all = Vec::from_iter(actions.chain(possibilities));
    (!all.is_empty()).then(|| format!("{name}: {}", all.join(", ")))
}

fn reached(name: &str, model: &Coverage) -> List {
    let actions = model.actions.iter().filter(|(_, count)| **count > 0);
    let actions = actions.map(|(action, count)| format!("{action:<24}{:>14}", thousands(count)));
    let possibilities = model.possibilities.iter().filter(|(_, is_reached)| **is_reached);
    let lines = actions.chain(possibilities.map(|(id, _)| (*id).to_owned())).collect();
    List { title: Some(format!("Reached in {name}:")), lines }
}

fn table_of_mutants(mutants: &[SimulatedMutant]) -> Vec<String> {
    let row = |SimulatedMutant { rule, caught_by, paths, seconds, .. }: &SimulatedMutant| {
        let violates = caught_by.map_or("NOT CAUGHT", |invariant| invariant.id());
        format!("{rule:<34} {violates:<42} {paths:>9} {seconds:>7.2}")
    };
    let head = format!("{:<34} {:<42} {:>9} {:>7}", "without", "violates", "paths", "seconds");
    std::iter::once(head).chain(mutants.iter().map(row)).collect()
}

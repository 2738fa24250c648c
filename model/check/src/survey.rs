//! `bellwether check --survey`: its options, its progress and the top of its report.

use std::io::IsTerminal as _;
use std::num::NonZeroU64;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use bellwether_model::bound;
use bellwether_model::check::survey::{Cause, Counts, Plan, Survey, Violation, survey};
use bellwether_model::check::{Examination, MODELS, Mutants, Request};
use bellwether_model::kafka::Protocol;
use indicatif::ProgressBar;

use super::summary::{List, Summary, limits, with_time};
use crate::report::{counted, listed, shard, thousands};

#[derive(clap::Args, Debug)]
#[group(id = "survey-options")]
pub(super) struct Args {
    /// Explore configurations that nobody chose: the neighbours of the scope's bounds, which differ in one key, and then
    /// random mixes of several keys. Exits with 3 if the time ends before the neighbours are done
    #[arg(long, conflicts_with_all = ["bound", "breaks", "no_reduction", "no_symmetry"])]
    survey: bool,
    /// The seed of the mixes [default: 0]
    #[arg(long, value_name = "N", requires = "survey")]
    seed: Option<u64>,
    /// The number of mixes of each model [default: 1000; with --max-seconds, as many as time allows]
    #[arg(long, value_name = "N", requires = "survey")]
    mixes: Option<usize>,
    /// Try only mixes
    #[arg(long, requires = "survey")]
    no_neighbours: bool,
    /// Give up on a configuration that has more states than this [default: 100000]
    #[arg(long, value_name = "N", requires = "survey")]
    max_states: Option<NonZeroU64>,
    /// Try only every Nth configuration, beginning with the Ith
    #[arg(long, value_name = "I/N", value_parser = shard, requires = "survey")]
    shard: Option<(u32, u32)>,
}

impl Args {
    /// None without `--survey`.
    pub(super) fn plan(&self, has_time_limit: bool) -> Option<Plan> {
        let mut plan = Plan::default();
        plan.seed = self.seed.unwrap_or(plan.seed);
        plan.mixes = self.mixes.or(plan.mixes.filter(|_| !has_time_limit));
        plan.neighbours = !self.no_neighbours;
        plan.max_states = self.max_states.map_or(plan.max_states, NonZeroU64::get);
        plan.shard = self.shard.unwrap_or(plan.shard);
        self.survey.then_some(plan)
    }
}

/// Runs the survey. Without a terminal, a line each minute shows that it is alive.
pub(super) fn run(
    request: &Request,
    protocol: Protocol,
    plan: &Plan,
    bar: &ProgressBar,
) -> Result<(Examination, Survey), String> {
    let (start, reported, is_terminal) = (Instant::now(), AtomicU64::new(0), std::io::stderr().is_terminal());
    survey(request, protocol, plan, &|counts| {
        let minutes = start.elapsed().as_secs() / 60;
        if !is_terminal && reported.fetch_max(minutes, Ordering::Relaxed) < minutes {
            eprintln!("after {}: {}", counted(minutes, "minute"), in_words(counts));
        }
        bar.set_message(in_words(counts));
        bar.tick();
    })
}

fn in_words(counts: &Counts) -> String {
    let [finished, violated, unfinished] = [counts.finished, counts.violated, counts.unfinished].map(thousands);
    format!("{finished} finished, {violated} violated an invariant, {unfinished} did not finish")
}

pub(super) fn summary<'a>(found: &'a Examination, survey: &Survey, mutants: Mutants, elapsed: Duration) -> Summary<'a> {
    let of_model = |name: &&str| Some(format!("{name:<14}{}", in_words(survey.models.get(name)?)));
    let mut lists = vec![List { title: None, lines: MODELS.iter().filter_map(of_model).collect() }];
    if !survey.violations.is_empty() {
        let lines = survey.violations.iter().flat_map(|violation| describe(violation, found.protocol, mutants));
        lists.push(List {
            title: Some("Violations, each with a command that shows it:".into()),
            lines: lines.collect(),
        });
    }
    let mixes = survey.counts.tried() - survey.neighbours;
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
                Some(_) => format!("{among}, and a violation of {invariant} could not be traced to its cause"),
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

/// A violation with its cause, and then its command.
fn describe(violation: &Violation, protocol: Protocol, mutants: Mutants) -> [String; 2] {
    let Violation { model, invariant, bound, configurations, cause, .. } = violation;
    let cause = match cause {
        None => String::new(),
        Some(Cause::Known(lacks)) => {
            format!(", because Kafka lacks {}", listed(&Vec::from_iter(lacks.iter().map(ToString::to_string))))
        }
        Some(Cause::Unconfirmed(lacks)) => format!(
            ", NOT CONFIRMED: with {} the search found no violation, but did not finish",
            listed(&Vec::from_iter(lacks.iter().map(ToString::to_string)))
        ),
        Some(Cause::New) => ", NEW: it remains with every rule that Kafka lacks".to_owned(),
        Some(_) => ", NOT TRACED: a search with the rules that Kafka lacks did not finish".to_owned(),
    };
    let options = match (mutants, protocol) {
        (Mutants::One(rule), _) => format!(" --mutant {rule} --breaks {invariant}"),
        (_, Protocol::Design) => String::new(),
        _ => format!(" --as kafka-4.4 --breaks {invariant}"),
    };
    [
        format!("{invariant} in {}{cause}", counted(*configurations, "configuration")),
        format!("    bellwether check {model}{options} --bound {}", bound::line(bound)),
    ]
}

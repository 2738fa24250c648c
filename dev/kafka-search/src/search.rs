//! Runs the histories of a range of seeds, shrinks each kind of failure, and prints the results.

use std::collections::BTreeMap;
use std::fs;
use std::ops::Range;
use std::path::Path;
use std::time::Instant;

use anyhow::{Context as _, ensure};
use bellwether_model::kafka::LACKING;
use bellwether_model_tests::scenarios::trace_file;
use bellwether_trace::Rule;

use crate::coordinator::Coordinator;
use crate::jvm::{Jvm, Program};
use crate::outcome::{Judge, Outcome};
use crate::shrink::shrink;

/// The histories that fail in one way.
struct Failing {
    first_seed: u64,
    histories: u64,
}

/// Returns whether every failure is a known one. The others are shrunk, and with `shrink_known` all are.
pub fn search<C: Coordinator>(
    jvm: &mut Jvm,
    seeds: Range<u64>,
    shrink_known: bool,
    out: &Path,
) -> anyhow::Result<bool> {
    let (begun, histories) = (Instant::now(), seeds.end - seeds.start);
    let mut wanted: Vec<Rule> = LACKING.into_iter().filter(|rule| rule.model() == C::MODEL).collect();
    let (mut counts, mut kinds, mut lacking) = (BTreeMap::new(), BTreeMap::new(), Vec::new());
    for seed in seeds {
        let mut outcome = Outcome { wanted, counts, ..Outcome::default() };
        C::run(jvm, &C::history(seed), &mut outcome).with_context(|| format!("{}, seed {seed}", C::NAME))?;
        (wanted, counts) = (outcome.wanted, outcome.counts);
        wanted.retain(|rule| !outcome.lacking.contains(rule));
        lacking.extend(outcome.lacking.iter().map(|rule| format!("{rule} (seed {seed})")));
        for kind in outcome.failures.into_keys() {
            kinds.entry(kind).or_insert(Failing { first_seed: seed, histories: 0 }).histories += 1;
        }
    }
    let page = |kind: &str| C::KNOWN.iter().find(|known| known.kind == kind).map(|known| known.page);
    let new = kinds.keys().filter(|kind| page(kind).is_none()).count();
    let (known, rate) = (kinds.len() - new, histories as f64 / begun.elapsed().as_secs_f64());
    println!("{}: {histories} histories, {rate:.0} a second; kinds of failure: {new} new, {known} known", C::NAME);
    print_list("covered", counts.iter().map(|(what, count)| format!("{count} {what}")).collect());
    print_list("seen to lack", lacking);
    print_list("not seen to lack", wanted.iter().map(Rule::to_string).collect());
    for (nth, (kind, Failing { first_seed, histories })) in kinds.iter().enumerate() {
        println!("  {kind}\n    in {histories}, first with seed {first_seed}; {}", page(kind).unwrap_or("NEW"));
        if shrink_known || page(kind).is_none() {
            save_shrunk::<C>(jvm, *first_seed, kind, &out.join(format!("failure-{}.jsonl", nth + 1)))?;
        }
    }
    Ok(new == 0)
}

fn print_list(title: &str, items: Vec<String>) {
    if !items.is_empty() {
        println!("  {title}: {}", items.join(", "));
    }
}

fn run<C: Coordinator>(jvm: &mut Jvm, steps: &[C::Step]) -> anyhow::Result<Outcome> {
    let mut outcome = Outcome::default();
    C::run(jvm, steps, &mut outcome)?;
    Ok(outcome)
}

/// Writes the shrunk history with one step on each line, and its trace beside it.
fn save_shrunk<C: Coordinator>(jvm: &mut Jvm, seed: u64, kind: &str, file: &Path) -> anyhow::Result<()> {
    let steps = shrink(C::history(seed), |steps| Ok(run::<C>(jvm, steps)?.failures.contains_key(kind)))?;
    let outcome = run::<C>(jvm, &steps)?;
    let detail = outcome.failures.get(kind).with_context(|| format!("seed {seed} does not repeat '{kind}'"))?;
    let lines = steps.iter().map(serde_json::to_string).collect::<Result<Vec<_>, _>>()?;
    fs::write(file, lines.join("\n") + "\n")?;
    fs::write(file.with_extension("ndjson"), trace_file(outcome.trace, C::NAME, Vec::new()))?;
    println!("    {detail}\n    {} steps, in {}", steps.len(), file.display());
    Ok(())
}

/// Runs the history in a file. Returns whether it has no failure, not even a known one.
pub fn replay<C: Coordinator>(jvm: &mut Jvm, file: &Path) -> anyhow::Result<bool> {
    let name = || file.display().to_string();
    let text = fs::read_to_string(file).with_context(name)?;
    let steps = serde_json::Deserializer::from_str(text.trim_start_matches('\u{feff}')).into_iter();
    let steps = steps.collect::<Result<Vec<C::Step>, _>>().with_context(name)?;
    ensure!(!steps.is_empty(), "{} has no steps", name());
    let failures = run::<C>(jvm, &steps)?.failures;
    println!("{}: {} steps; kinds of failure: {}", C::NAME, steps.len(), failures.len());
    for (kind, detail) in &failures {
        println!("  {kind}\n    {detail}");
    }
    Ok(failures.is_empty())
}

/// Plants one mistake after the other. Returns whether the oracle names each, in a history that passes without it.
pub fn mistakes<C: Coordinator>(
    program: &Program,
    agent: &Path,
    seeds: Range<u64>,
    out: &Path,
) -> anyhow::Result<bool> {
    let (mut unchanged, mut all_found) = (program.start(None)?, true);
    for mistake in C::MISTAKES {
        let mut changed = program.start(Some(format!("{}=dir={},change={mistake}", agent.display(), out.display())))?;
        let kinds = [Judge::Rejected.kind(mistake), Judge::Violated.kind(mistake)];
        let names_it = |jvm: &mut Jvm, seed| {
            run::<C>(jvm, &C::history(seed)).map(|outcome| kinds.iter().any(|k| outcome.failures.contains_key(k)))
        };
        let mut found = None;
        for seed in seeds.clone() {
            if names_it(&mut changed, seed)? && !names_it(&mut unchanged, seed)? {
                found = Some(seed);
                break;
            }
        }
        changed.stop()?;
        all_found &= found.is_some();
        println!("{}: {mistake}: {}", C::NAME, found.map_or("NOT FOUND".into(), |seed| format!("found, seed {seed}")));
    }
    unchanged.stop()?;
    Ok(all_found)
}

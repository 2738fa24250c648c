//! Runs the histories of a range of seeds, shrinks each kind of failure, and prints the results.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::Write as _;
use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;
use std::time::Instant;

use anyhow::{Context as _, anyhow, ensure};
use bellwether_java::text;
use bellwether_model::kafka::LACKING;
use bellwether_model_tests::scenarios::trace_file;
use bellwether_trace::Rule;

use crate::coordinator::Coordinator;
use crate::jvm::{Jvm, Program};
use crate::outcome::{Judge, Outcome};
use crate::shrink::shrink;

/// The number of histories between two lines of progress.
const PROGRESS: u64 = 10_000;

/// The histories that fail in one way.
struct Failing {
    first_seed: u64,
    histories: u64,
}

/// Returns whether every failure is a known one. The others are shrunk, and with `shrink_known` all are.
///
/// A search that cannot go on still prints what it has found.
pub fn search<C: Coordinator>(
    jvm: &mut Jvm,
    seeds: impl IntoIterator<Item = u64>,
    shrink_known: bool,
    out: &Path,
) -> anyhow::Result<bool> {
    let page = |kind: &str| C::KNOWN.iter().find(|known| known.kind == kind).map(|known| known.page);
    let (begun, mut histories, mut wanted, mut result) = (Instant::now(), 0, lacking_rules::<C>(), Ok(()));
    let (mut counts, mut kinds, mut lacking) = (BTreeMap::<_, u64>::new(), BTreeMap::new(), Vec::new());
    let mut new_failures = File::create(out.join("new-failures.txt"))?;
    for seed in seeds {
        let run = catch_unwind(AssertUnwindSafe(|| run::<C>(jvm, &C::history(seed), &wanted)));
        let outcome = match run.unwrap_or_else(|_| Err(anyhow!("the search has panicked"))) {
            Ok(outcome) => outcome,
            Err(error) => {
                result = Err(error.context(format!("{}, seed {seed}", C::NAME)));
                break;
            }
        };
        outcome.counts.into_iter().for_each(|(what, more)| *counts.entry(what).or_default() += more);
        wanted.retain(|rule| outcome.wanted.contains(rule) && !outcome.lacking.contains(rule));
        lacking.extend(outcome.lacking.iter().map(|rule| (*rule, seed)));
        for kind in outcome.failures.into_keys() {
            if page(&kind).is_none() {
                writeln!(new_failures, "{seed} {kind}")?;
                if !kinds.contains_key(&kind) {
                    eprintln!("{}: seed {seed} has a new kind of failure: {kind}", C::NAME);
                }
            }
            kinds.entry(kind).or_insert(Failing { first_seed: seed, histories: 0 }).histories += 1;
        }
        histories += 1;
        if histories % PROGRESS == 0 {
            eprintln!("{}: at seed {seed} after {} seconds", C::NAME, begun.elapsed().as_secs());
        }
    }
    let new = kinds.keys().filter(|kind| page(kind).is_none()).count();
    let (known, rate) = (kinds.len() - new, histories as f64 / begun.elapsed().as_secs_f64());
    println!("{}: {histories} histories, {rate:.0} a second; kinds of failure: {new} new, {known} known", C::NAME);
    print_list("covered", counts.iter().map(|(what, count)| format!("{count} {what}")).collect());
    print_list("seen to lack", lacking.iter().map(|(rule, seed)| format!("{rule} (seed {seed})")).collect());
    print_list("not seen to lack", wanted.iter().map(Rule::to_string).collect());
    for (nth, (kind, Failing { first_seed, histories })) in kinds.iter().enumerate() {
        println!("  {kind}\n    in {histories}, first with seed {first_seed}; {}", page(kind).unwrap_or("NEW"));
        if result.is_ok() && (shrink_known || page(kind).is_none()) {
            let file = out.join(format!("failure-{}.jsonl", nth + 1));
            save_shrunk::<C>(jvm, *first_seed, &[], &file, |outcome| outcome.failures.get(kind).cloned())?;
        }
    }
    result?;
    for (rule, seed) in lacking.into_iter().filter(|_| shrink_known) {
        println!("  lacking: {rule}");
        let shows = |outcome: &Outcome| outcome.lacking.contains(&rule).then(|| format!("first with seed {seed}"));
        save_shrunk::<C>(jvm, seed, &[rule], &out.join(format!("lacks-{rule}.jsonl")), shows)?;
    }
    Ok(new == 0)
}

/// Reads the seed at the start of each line.
pub fn read_seeds(file: &Path) -> anyhow::Result<BTreeSet<u64>> {
    let name = || file.display().to_string();
    let bytes = fs::read(file).with_context(name)?;
    let text = text::decode(&bytes);
    let words = text.lines().filter_map(|line| line.split_whitespace().next());
    let seeds = words.map(|word| word.parse().with_context(|| format!("{}: '{word}' is no seed", name())));
    let seeds = seeds.collect::<anyhow::Result<BTreeSet<u64>>>()?;
    ensure!(!seeds.is_empty(), "{} has no seeds", name());
    Ok(seeds)
}

/// The rules of the coordinator's model that Kafka lacks, as far as a trace can show that.
fn lacking_rules<C: Coordinator>() -> Vec<Rule> {
    let shows = |rule: &Rule| !matches!(rule.judge(), bellwether_trace::Judge::ModelAlone);
    LACKING.into_iter().filter(|rule| rule.model() == C::MODEL).filter(shows).collect()
}

fn print_list(title: &str, items: Vec<String>) {
    if !items.is_empty() {
        println!("  {title}: {}", items.join(", "));
    }
}

fn run<C: Coordinator>(jvm: &mut Jvm, steps: &[C::Step], wanted: &[Rule]) -> anyhow::Result<Outcome> {
    let mut outcome = Outcome { wanted: wanted.to_vec(), ..Outcome::default() };
    C::run(jvm, steps, &mut outcome)?;
    Ok(outcome)
}

/// Writes the shrunk history with one step on each line, and its trace beside it. `shows` describes what must remain.
fn save_shrunk<C: Coordinator>(
    jvm: &mut Jvm,
    seed: u64,
    wanted: &[Rule],
    file: &Path,
    shows: impl Fn(&Outcome) -> Option<String>,
) -> anyhow::Result<()> {
    let steps = shrink(C::history(seed), |steps| Ok(shows(&run::<C>(jvm, steps, wanted)?).is_some()))?;
    let outcome = run::<C>(jvm, &steps, wanted)?;
    let detail = shows(&outcome).with_context(|| format!("seed {seed} does not repeat its result"))?;
    let lines = steps.iter().map(serde_json::to_string).collect::<Result<Vec<_>, _>>()?;
    fs::write(file, lines.join("\n") + "\n")?;
    fs::write(file.with_extension("ndjson"), trace_file(outcome.trace, C::NAME, Vec::new()))?;
    println!("    {detail}\n    {} steps, in {}", steps.len(), file.display());
    Ok(())
}

fn run_file<C: Coordinator>(jvm: &mut Jvm, file: &Path) -> anyhow::Result<Outcome> {
    let name = || file.display().to_string();
    let bytes = fs::read(file).with_context(name)?;
    let text = text::decode(&bytes);
    let steps = serde_json::Deserializer::from_str(&text).into_iter();
    let steps = steps.collect::<Result<Vec<C::Step>, _>>().with_context(name)?;
    ensure!(!steps.is_empty(), "{} has no steps", name());
    run::<C>(jvm, &steps, &lacking_rules::<C>()).with_context(name)
}

/// Runs the saved history of each finding. Returns whether each shows a known failure or a missing rule, and no new one.
pub fn findings<C: Coordinator>(jvm: &mut Jvm) -> anyhow::Result<bool> {
    let folder = crate::root().join("specs/findings/histories").join(C::NAME);
    let mut files = fs::read_dir(&folder)?.map(|entry| Ok(entry?.path())).collect::<anyhow::Result<BTreeSet<_>>>()?;
    // A folder has the histories of an older release.
    files.retain(|file| file.is_file());
    ensure!(!files.is_empty(), "{} has no histories", folder.display());
    let mut shown = 0;
    for file in &files {
        let Outcome { failures, lacking, .. } = run_file::<C>(jvm, file)?;
        match failures.keys().find(|kind| C::KNOWN.iter().all(|known| known.kind != *kind)) {
            Some(kind) => println!("{} has a new kind of failure: {kind}", file.display()),
            None if failures.is_empty() && lacking.is_empty() => println!("{} shows nothing", file.display()),
            None => shown += 1,
        }
    }
    println!("{}: {shown} of {} saved histories show a known failure or a missing rule", C::NAME, files.len());
    Ok(shown == files.len())
}

/// Runs the history in a file. Returns whether it has no failure, not even a known one.
pub fn replay<C: Coordinator>(jvm: &mut Jvm, file: &Path) -> anyhow::Result<bool> {
    let Outcome { failures, lacking, .. } = run_file::<C>(jvm, file)?;
    println!("{}: kinds of failure: {}", C::NAME, failures.len());
    print_list("seen to lack", lacking.iter().map(Rule::to_string).collect());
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
            run::<C>(jvm, &C::history(seed), &[]).map(|outcome| kinds.iter().any(|k| outcome.failures.contains_key(k)))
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

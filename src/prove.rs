//! `bellwether prove`: checks the theorems with a solver, and their tie to the models.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::{Context as _, anyhow};
use bellwether_check::{Format, Scope, progress_bar};
use bellwether_model::kafka::Protocol;
use bellwether_proof::{Models, Outcome, Proof, Proved, Selection, Solver, SolverName};
use bellwether_trace::Rule;
use clap::builder::{PossibleValuesParser, TypedValueParser as _};
use serde_json::json;

use crate::report::{counted, listed, print};

/// Prove that Bellwether's protocol is safe for any number of nodes, records and faults.
///
/// The theorems are durability, consistency, groups, quorum, idempotence and transactions. Each is proved by induction,
/// and is printed with what it leaves out and what it assumes about clients. This needs Z3 or cvc5 on the PATH:
/// `pip install z3-solver` installs Z3.
///
/// Exit codes: 0 everything is proved; 1 a proof has a counterexample, or a tie fails; 2 wrong usage, or no solver; 3 the
/// solver gave up or answered a test question wrongly, so a theorem is unknown.
#[derive(clap::Args, Debug)]
#[command(after_help = "Examples:
  bellwether prove
  bellwether prove durability --mutant leader.forgets-followers
  bellwether prove quorum --tie quick
  bellwether prove --smt obligations")]
pub struct Args {
    /// Theorems to prove [default: all]
    #[arg(value_name = "THEOREM")]
    theorems: Vec<String>,
    /// The solver [default: the first of these that is on the PATH]
    #[arg(long, value_parser = PossibleValuesParser::new(["z3", "cvc5"]).map(solver_name))]
    solver: Option<SolverName>,
    /// Disable one rule, and show a small counterexample to induction
    #[arg(long, value_name = "RULE")]
    mutant: Option<Rule>,
    /// Also write each obligation to this directory in SMT-LIB. This needs no solver
    #[arg(long, value_name = "DIR")]
    smt: Option<PathBuf>,
    /// Also check that the models follow the specifications in the bounds of a scope: quick, standard or deep. This
    /// takes many times as long as `check`. With --mutant, the model without the rule is checked in the mutant's bound instead
    #[arg(long, value_name = "SCOPE", hide_possible_values = true, value_enum)]
    tie: Option<Scope>,
    /// The solver's random seed
    #[arg(long, value_name = "N", default_value_t = 0)]
    seed: u32,
    /// Give up an obligation after this many seconds
    #[arg(long, value_name = "SECONDS", default_value_t = 120, value_parser = clap::value_parser!(u64).range(1..=86_400))]
    max_seconds: u64,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Human)]
    format: Format,
}

fn solver_name(name: String) -> SolverName {
    if name == "z3" { SolverName::Z3 } else { SolverName::Cvc5 }
}

/// Runs the proofs and prints the report.
pub fn run(args: Args) -> anyhow::Result<ExitCode> {
    let (start, selection) = (Instant::now(), Selection::new(&args.theorems, args.mutant).map_err(|why| anyhow!(why))?);
    let written = args.smt.as_deref().map(|directory| write_obligations(&selection, directory)).transpose()?;
    let names = args.solver.map_or(vec![SolverName::Z3, SolverName::Cvc5], |name| vec![name]);
    let solver = names.iter().find_map(|name| Solver::find(*name, args.seed, Duration::from_secs(args.max_seconds)));
    let bar = progress_bar(args.format == Format::Human);
    let plan = format!("Proving {}.", counted(selection.theorems.len(), "theorem"));
    crate::report::announce(&bar, args.format, &plan);
    let count = |what: &str, all: usize| {
        bar.inc(1);
        bar.set_message(format!("{} of {all} {what}", bar.position()));
    };
    let proofs = match &solver {
        Some(solver) => bellwether_proof::prove(&selection, solver, &|all| count("obligations", all)),
        None if written.is_some() => {
            selection.theorems.iter().map(|theorem| Proof::unknown(theorem, no_solver(&names))).collect()
        }
        None => anyhow::bail!(no_solver(&names)),
    };
    bar.set_position(0);
    let models = args.tie.map(|scope| args.mutant.map_or(Models::Scope(scope.into()), Models::Mutant));
    let ties = models.map(|models| bellwether_proof::check_ties(&selection, models, &|all| count("bounds", all)));
    bar.finish_and_clear();
    let ties = ties.transpose().map_err(|why| anyhow!(why))?;

    let is_untied = ties.iter().flatten().any(|outcome| outcome.failure.is_some());
    let code = match proofs.iter().map(|proof| proof.result).max() {
        _ if is_untied => 1,
        Some(Proved::Proved) => 0,
        Some(Proved::Refuted) => 1,
        _ => 3,
    };
    let seconds = start.elapsed().as_secs_f64();
    let summary = summary(&proofs, args.mutant, is_untied);
    print(&match args.format {
        Format::Json => {
            let solver =
                solver.map(|solver| json!({"name": solver.name, "version": solver.version, "seed": solver.seed}));
            let all = json!({
                "command": "prove", "ok": code == 0, "summary": summary, "theorems": proofs, "mutant": args.mutant,
                "solver": solver, "ties": ties, "seconds": seconds,
            });
            format!("{all}\n")
        }
        Format::Human => {
            let solver = solver.map(|solver| format!("{} {}, ", solver.name.program(), solver.version));
            let head = format!("{summary} ({}{seconds:.1} s).\n", solver.unwrap_or_default());
            head + &details(&proofs, ties.as_deref())? + &written.unwrap_or_default()
        }
    })?;
    Ok(ExitCode::from(code))
}

fn no_solver(names: &[SolverName]) -> String {
    let programs: Vec<&str> = names.iter().map(|name| name.program()).collect();
    let install = if names.contains(&SolverName::Z3) { "pip install z3-solver" } else { "apt-get install cvc5" };
    format!("found no {} on the PATH; install a solver, for example with `{install}`", programs.join(" or "))
}

/// Writes the files, and returns a sentence about them.
fn write_obligations(selection: &Selection, directory: &Path) -> anyhow::Result<String> {
    std::fs::create_dir_all(directory).with_context(|| directory.display().to_string())?;
    let mut count = 0;
    for (name, text) in bellwether_proof::obligations(selection) {
        let file = directory.join(format!("{name}.smt2"));
        std::fs::write(&file, text).with_context(|| file.display().to_string())?;
        count += 1;
    }
    Ok(format!(
        "\nWrote {} to {}. A solver must answer unsat to each.\n",
        counted(count, "obligation"),
        directory.display()
    ))
}

fn summary(proofs: &[Proof], mutant: Option<Rule>, is_untied: bool) -> String {
    let with = |result| {
        let ids: Vec<String> = proofs.iter().filter(|p| p.result == result).map(|p| p.theorem.id.to_owned()).collect();
        Some(listed(&ids)).filter(|ids| !ids.is_empty())
    };
    let without = mutant.map(|rule| format!("without the rule {rule}, ")).unwrap_or_default();
    match (with(Proved::Refuted), with(Proved::Unknown), with(Proved::Proved).unwrap_or_default()) {
        (Some(ids), ..) => format!("NOT PROVED: {without}the induction fails for {ids}"),
        _ if is_untied => format!("NOT TIED: {without}a model differs from its specification"),
        (_, Some(ids), _) => format!("UNKNOWN: {without}nothing is shown about {ids}"),
        (.., ids) => format!("Proved for any size, {without}within the limits below: {ids}"),
    }
}

/// The limit of a theorem that assumes the theorem with this id.
pub(crate) fn assumed_theorem(id: &str) -> String {
    format!("It assumes the theorem {id}, whose limits apply too.")
}

fn details(proofs: &[Proof], ties: Option<&[Outcome]>) -> Result<String, std::fmt::Error> {
    let mut out = String::new();
    if let Some(example) = proofs.iter().find_map(|proof| proof.counterexample.as_ref()) {
        writeln!(out, "\n{example}This is a counterexample to induction, so no execution needs to reach that state.")?;
    }
    if let Some((outcome, failure)) = ties.into_iter().flatten().find_map(|each| Some((each, each.failure.as_ref()?))) {
        writeln!(out, "\nThe model leaves {}.spec in the bound {}:", outcome.specification, outcome.bound)?;
        (1..).zip(&failure.path).try_for_each(|(nth, step)| writeln!(out, "  {nth:>3}. {step}"))?;
        writeln!(out, "At the last step, {}.", failure.why)?;
    }
    for (nth, Proof { theorem, result, obligations, why, .. }) in proofs.iter().enumerate() {
        let verdict = match (result, why) {
            (Proved::Refuted, Some(why)) => format!("NOT PROVED: {why}"),
            (_, Some(why)) => format!("UNKNOWN: {why}"),
            (_, None) => format!("proved, {}", counted(obligations, "obligation")),
        };
        writeln!(out, "\n{}: {verdict}\n  {}", theorem.id, theorem.statement)?;
        for id in &theorem.assumes_theorems {
            let is_checked = proofs.iter().any(|other| other.theorem.id == *id);
            let note = if is_checked { String::new() } else { format!(" This run did not check {id}.") };
            writeln!(out, "  - {}{note}", assumed_theorem(id))?;
        }
        match proofs[..nth].iter().find(|earlier| earlier.theorem.assumes == theorem.assumes) {
            Some(earlier) => writeln!(out, "  - The limits are those of {}.", earlier.theorem.id)?,
            None => theorem.assumes.iter().try_for_each(|limit| writeln!(out, "  - {limit}"))?,
        }
    }
    writeln!(out, "\nThe theorems are about Bellwether's protocol, and not about Apache Kafka.")?;
    let mut used = bellwether_proof::theorems();
    used.retain(|each| proofs.iter().any(|p| p.theorem.id == each.id || p.theorem.assumes_theorems.contains(&each.id)));
    let is_lacking = |rule: &&Rule| {
        !Protocol::Kafka44.rules().holds(**rule) && used.iter().any(|theorem| theorem.rules.contains(rule))
    };
    let lacking: Vec<String> = Rule::ALL.iter().filter(is_lacking).map(Rule::to_string).collect();
    if !lacking.is_empty() {
        writeln!(out, "They rely on rules that Kafka 4.4 lacks: {} (bellwether spec kafka.md).", listed(&lacking))?;
    }
    match ties {
        None => writeln!(out, "--tie checks, within bounds, that the models follow the specifications.")?,
        Some([]) => writeln!(out, "No tie was checked, because the theorems do not cover the mutant's bound.")?,
        Some(all) if all.iter().any(|outcome| outcome.failure.is_some()) => {}
        Some(all) => {
            let sum = |of: fn(&Outcome) -> u64| all.iter().map(of).sum::<u64>();
            let (steps, states) = (counted(sum(|o| o.steps), "step"), counted(sum(|o| o.states), "state"));
            let (bounds, left_out) = (counted(all.len(), "bound"), counted(sum(|o| o.left_out), "step"));
            writeln!(out, "The models follow the specifications in {bounds}: {steps} from {states}.")?;
            writeln!(out, "The search did not follow {left_out} that the theorems leave out.")?;
        }
    }
    Ok(out)
}

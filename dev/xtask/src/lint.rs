//! `cargo xtask lint`: runs the usual linter on each source file of the tree, whatever its language.
//!
//! Nobody registers a file: [`choice`] picks its linters from its name. Tools and their output go to `target/lint`, and
//! downloads to the package managers' usual caches. The gate runs clippy and rustfmt on the workspace as other steps.

mod choice;
mod go;
mod java;
mod native;
mod node;
mod older;
mod project;
mod python;
mod rust;
mod tools;
mod tree;

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Mutex;
use std::thread;
use std::time::Instant;

use choice::{Choice, Linter};
pub(crate) use tools::Tools;

const USAGE: &str = "\
usage: cargo xtask lint [LINTER…] [PATH…]

Runs these linters on these files and folders; the default is all. A PATH starts at the root of the repository.
Exit code 1 means findings, 2 that a tool is missing.
Linters:";

/// What a linter has printed about the files that it rejects. An error means that it could not run.
type Findings = Result<Vec<String>, String>;

pub(crate) fn lint(root: &Path, arguments: &[&str]) -> Result<bool, String> {
    let usage = Linter::ALL.iter().fold(USAGE.to_owned(), |usage, linter| format!("{usage} {}", linter.name()));
    if arguments.contains(&"--help") {
        println!("{usage}");
        return Ok(true);
    }
    let (mut linters, mut paths) = (Vec::new(), Vec::new());
    for argument in arguments {
        match Linter::ALL.iter().find(|linter| linter.name() == *argument) {
            Some(linter) => linters.push(*linter),
            None if argument.starts_with('-') => return Err(format!("unexpected '{argument}'\n{usage}")),
            None => paths.push(argument.trim_start_matches("./").trim_end_matches('/')),
        }
    }
    run(&Tools::new(root)?, if linters.is_empty() { &Linter::ALL } else { &linters }, &paths)
}

/// `cargo xtask packages --lint`. Unlike the gate, this command has time to build the newest staticcheck.
pub(crate) fn packages(root: &Path, names: &[&str]) -> Result<bool, String> {
    let mut paths: Vec<String> = names.iter().map(|name| format!("packages/{name}")).collect();
    paths.extend(names.contains(&"python").then(|| python::STAND_IN.to_owned()));
    let mut tools = Tools::new(root)?;
    tools.builds_staticcheck = true;
    run(&tools, &Linter::ALL, &paths.iter().map(String::as_str).collect::<Vec<_>>())
}

fn run(tools: &Tools, linters: &[Linter], paths: &[&str]) -> Result<bool, String> {
    let within = |file: &str, path: &str| path == "." || Path::new(file).starts_with(path);
    if let Some(path) = paths.iter().find(|path| !tools.tree.files().any(|file| within(file, path))) {
        return Err(format!("'{path}' is neither a linter nor a path that git would track; see --help"));
    }
    let older = older::listed();
    let workspace = rust::Workspace::read(&tools.tree)?;
    let mut problems = older::problems(&tools.tree, &older);
    let mut work: BTreeMap<Linter, Vec<&str>> = BTreeMap::new();
    let mut count = 0;
    for file in tools.tree.files().filter(|file| paths.is_empty() || paths.iter().any(|path| within(file, path))) {
        count += 1;
        match (choice::choose(file, &tools.tree.head(file)?, || workspace.covers(file)), older.contains(&file)) {
            (Choice::Nothing, true) => problems.push(older::needless(file)),
            (Choice::Nothing, false) | (_, true) => {}
            (Choice::Refused(advice), false) => problems.push(format!("{file}: {advice}")),
            (Choice::Run(chosen), false) => {
                for linter in chosen.into_iter().filter(|linter| linters.contains(linter)) {
                    work.entry(linter).or_default().push(file);
                }
            }
        }
    }

    let mut outcomes = vec![report("coverage", count, || Ok(problems))];
    let queue = Mutex::new(work.into_iter());
    let next = || queue.lock().ok()?.next();
    let worker = || -> Vec<_> {
        let each =
            |(linter, files): (Linter, Vec<&str>)| report(linter.name(), files.len(), || check(linter, tools, &files));
        std::iter::from_fn(next).map(each).collect()
    };
    thread::scope(|scope| {
        let cores = thread::available_parallelism().map_or(1, usize::from);
        let workers: Vec<_> = (0..cores).map(|_| scope.spawn(worker)).collect();
        for worker in workers {
            outcomes.extend(worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
        }
    });
    verdict(&outcomes)
}

fn check(linter: Linter, tools: &Tools, files: &[&str]) -> Findings {
    match linter {
        Linter::Staticcheck => go::staticcheck(tools, files),
        Linter::Tsc => node::tsc(tools, files),
        Linter::Mypy => python::mypy(tools, files),
        Linter::Clippy => rust::clippy(tools, files),
        Linter::Javac => java::javac(tools, files),
        Linter::Eslint => node::eslint(tools, files),
        Linter::GoVet => go::vet(tools, files),
        Linter::Ruff => python::ruff(tools, files),
        Linter::Shellcheck => native::shellcheck(tools, files),
        Linter::Cc => native::compiler(tools, files),
        Linter::CargoDeny => project::cargo_deny(tools),
        Linter::Actionlint => project::actionlint(tools, files),
        Linter::Mdbook => project::book(tools),
    }
}

/// Runs a check and prints its line, with its output if it fails. Returns whether it passed, or its name if it could not run.
fn report(name: &'static str, files: usize, check: impl FnOnce() -> Findings) -> Result<bool, &'static str> {
    let began = Instant::now();
    let findings = check();
    let (word, output) = match &findings {
        Ok(found) if found.is_empty() => ("ok", &[][..]),
        Ok(found) => ("FAILED", &found[..]),
        Err(why) => ("NOT RUN", std::slice::from_ref(why)),
    };
    let line = format!("{name:<11} {word:<7} {files:>4} files {:>6.1} s", began.elapsed().as_secs_f64());
    // One write, because other linters are reporting too.
    println!("{}", output.iter().fold(line, |text, part| text + "\n" + part.trim_end()));
    findings.map(|found| found.is_empty()).map_err(|_| name)
}

/// A linter that could not run outweighs the findings of the others: the list of findings is incomplete.
fn verdict(outcomes: &[Result<bool, &str>]) -> Result<bool, String> {
    let missing: Vec<&str> = outcomes.iter().filter_map(|outcome| outcome.err()).collect();
    match missing.is_empty() {
        true => Ok(outcomes.iter().all(|outcome| *outcome == Ok(true))),
        false => Err(format!("could not run: {}", missing.join(", "))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_tool_outweighs_findings() {
        assert_eq!(verdict(&[Ok(true), Ok(true)]), Ok(true));
        assert_eq!(verdict(&[Ok(true), Ok(false)]), Ok(false));
        assert_eq!(verdict(&[Ok(false), Err("tsc"), Err("cc")]), Err("could not run: tsc, cc".to_owned()));
    }
}

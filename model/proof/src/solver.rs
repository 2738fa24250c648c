//! Runs Z3 or cvc5 as a program, once for each question.

use std::io::Write as _;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Duration;

/// cvc5 decides these formulas by searching for finite models. Matching patterns as well finds the proofs much sooner.
const CVC5: &str = "--finite-model-find --e-matching";

/// An SMT solver.
#[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize)]
#[serde(rename_all = "lowercase")]
pub enum SolverName {
    Z3,
    Cvc5,
}

impl SolverName {
    pub fn program(self) -> &'static str {
        match self {
            SolverName::Z3 => "z3",
            SolverName::Cvc5 => "cvc5",
        }
    }
}

#[derive(Clone, Debug)]
pub struct Solver {
    pub name: SolverName,
    /// The program: its name, if it is on the PATH.
    pub program: PathBuf,
    pub version: String,
    pub seed: u32,
    /// The time for one question.
    pub timeout: Duration,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Answer {
    /// There is a model, with these values of the formulas that were asked for.
    Sat(Vec<bool>),
    Unsat,
    /// The solver gave up, or failed, for this reason.
    Unknown(String),
}

impl Solver {
    /// The solver on the PATH. None if it is not there, or does not start.
    pub fn find(name: SolverName, seed: u32, timeout: Duration) -> Option<Solver> {
        Solver::at(name.program().into(), name, seed, timeout)
    }

    /// Like [`Solver::find`], for this program.
    pub fn at(program: PathBuf, name: SolverName, seed: u32, timeout: Duration) -> Option<Solver> {
        let output = Command::new(&program).arg("--version").stdin(Stdio::null()).output().ok()?;
        let text = String::from_utf8_lossy(&output.stdout);
        let version = text.split_whitespace().find(|word| word.starts_with(|c: char| c.is_ascii_digit()))?.to_owned();
        output.status.success().then_some(Solver { name, program, version, seed, timeout })
    }

    fn arguments(&self) -> Vec<String> {
        let (seed, seconds) = (self.seed, self.timeout.as_secs().max(1));
        let line = match self.name {
            SolverName::Z3 => format!("-in -smt2 -T:{seconds} smt.random_seed={seed} sat.random_seed={seed}"),
            SolverName::Cvc5 => {
                format!("--lang=smt2 --tlimit={seconds}000 --seed={seed} --sat-random-seed={seed} {CVC5}")
            }
        };
        line.split(' ').map(str::to_owned).collect()
    }

    /// Asks whether the assertions have a model and, if so, which of the formulas are true in it.
    pub(crate) fn ask(&self, assertions: &str, formulas: &[String]) -> Answer {
        let values: String = formulas.iter().map(|formula| format!("(get-value ({formula}))\n")).collect();
        match self.run(&format!("{assertions}(check-sat)\n{values}")) {
            Ok(output) => read(&output, formulas.len()),
            Err(error) => Answer::Unknown(format!("{} failed: {error}", self.name.program())),
        }
    }

    fn run(&self, input: &str) -> std::io::Result<String> {
        let mut command = Command::new(&self.program);
        if matches!(self.name, SolverName::Z3) && input.contains(crate::smt::FINITE_LOGIC) {
            // Matching patterns would create new terms without end, although the types are finite.
            command.arg("smt.ematching=false");
        }
        command.args(self.arguments()).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn()?;
        let stdin = child.stdin.take();
        let output = std::thread::scope(|scope| {
            // A solver that stops reading says why in its output.
            scope.spawn(|| stdin.map(|mut stdin| stdin.write_all(input.as_bytes())));
            child.wait_with_output()
        })?;
        Ok(String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
    }
}

/// Only the first line counts as the answer. A solver that has skipped an assertion prints an error before it.
fn read(output: &str, formulas: usize) -> Answer {
    let first = output.lines().next().unwrap_or_default().trim();
    let ends = output.split_whitespace().filter_map(|word| word.strip_suffix("))")?.parse().ok());
    match first {
        "unsat" => Answer::Unsat,
        "sat" => match ends.collect::<Vec<bool>>() {
            values if values.len() == formulas => Answer::Sat(values),
            _ => Answer::Unknown("the solver's model could not be read".to_owned()),
        },
        "" => Answer::Unknown("the solver ended without an answer".to_owned()),
        _ => Answer::Unknown(format!("the solver answered: {first}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_plain_unsat_counts_as_a_proof() {
        assert_eq!(read("unsat\r\n", 0), Answer::Unsat);
        for output in ["unknown\n", "timeout\n", "", "(error \"line 3: unknown sort\")\nunsat\n", "unsatisfied"] {
            assert!(matches!(read(output, 0), Answer::Unknown(_)), "{output}");
        }
    }

    #[test]
    fn a_model_counts_only_with_all_its_values() {
        let output = "sat\n(((= a b) true))\n(((sent.0 a true) false))\n";
        assert_eq!(read(output, 2), Answer::Sat(vec![true, false]));
        assert!(matches!(read(output, 3), Answer::Unknown(_)));
    }
}

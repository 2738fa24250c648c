//! The searches that are known to violate each invariant, or to reach each possibility.
//!
//! `check --breaks ID` takes its bound from here, and the specs take their verdicts. `tests/traceability/examples.rs`
//! writes `examples.txt`, and repeats its searches.

use std::fmt;

use bellwether_trace::{Invariant, Rule};

/// What allows the steps of an example.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Cause {
    /// Bellwether's protocol with all its rules: the bound's settings and faults allow them.
    Settings,
    /// The model of Apache Kafka 4.4.
    Kafka,
    /// Bellwether's protocol without this rule.
    Without(Rule),
}

/// A search that finds steps for an invariant.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Example {
    /// The invariant that the steps violate, or the possibility that they reach.
    pub invariant: Invariant,
    /// Which model to search.
    pub cause: Cause,
    /// As `--bound` takes it.
    pub bound: String,
}

impl Example {
    fn parse(line: &str) -> Option<Example> {
        let (invariant, rest) = line.split_once(' ')?;
        let (cause, bound) = rest.split_once(' ')?;
        let cause = match cause {
            "settings" => Cause::Settings,
            "kafka-4.4" => Cause::Kafka,
            rule => Cause::Without(rule.parse().ok()?),
        };
        Some(Example { invariant: invariant.parse().ok()?, cause, bound: bound.to_owned() })
    }
}

/// The example's line in `examples.txt`.
impl fmt::Display for Example {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let cause = match self.cause {
            Cause::Settings => "settings",
            Cause::Kafka => "kafka-4.4",
            Cause::Without(rule) => rule.id(),
        };
        write!(f, "{} {cause} {}", self.invariant, self.bound)
    }
}

/// The examples of an invariant. One that needs no mutant comes first, and then the mutant with the fewest steps.
pub fn of(invariant: Invariant) -> impl Iterator<Item = Example> {
    let lines = include_str!("examples.txt").lines().filter(move |line| line.split(' ').next() == Some(invariant.id()));
    lines.map(|line| Example::parse(line).expect("a test reads every line of examples.txt"))
}

/// The example of an invariant that has this cause.
pub fn find(invariant: Invariant, cause: Cause) -> Option<Example> {
    of(invariant).find(|example| example.cause == cause)
}

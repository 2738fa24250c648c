//! Switches for the rules of the protocols. A *rule* is a guard with a permanent id, and a *mutant* is a model with one
//! rule switched off.

use bellwether_trace::{Invariant, Rule};

/// One bit for each rule.
const WORDS: usize = Rule::ALL.len().div_ceil(64);

/// The enabled rules: all of them, or all except those that a mutant lacks.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Rules {
    off: [u64; WORDS],
    kafka_steps: bool,
    earlier_reassignments: bool,
    waives_invariants: bool,
}

impl Rules {
    /// The full protocol.
    pub const ALL: Rules =
        Rules { off: [0; WORDS], kafka_steps: false, earlier_reassignments: false, waives_invariants: true };

    /// These rules without the given one.
    #[must_use]
    pub fn without(mut self, rule: Rule) -> Self {
        self.off[rule as usize / 64] |= 1 << (rule as usize % 64);
        self
    }

    /// These rules and the given one.
    #[must_use]
    pub fn with(mut self, rule: Rule) -> Self {
        self.off[rule as usize / 64] &= !(1 << (rule as usize % 64));
        self
    }

    /// The same rules, for the steps of Apache Kafka.
    #[must_use]
    pub(crate) fn with_kafka_steps(self) -> Self {
        Rules { kafka_steps: true, ..self }
    }

    /// The same rules, for the traces of releases up to 7521fc7. Their reassignments wait for every replica that stays,
    /// and a replica that is being added counts as such until it is in sync.
    #[must_use]
    pub fn with_earlier_reassignments(self) -> Self {
        Rules { earlier_reassignments: true, ..self }
    }

    pub(crate) fn has_earlier_reassignments(self) -> bool {
        self.earlier_reassignments
    }

    /// The same rules, for a model whose invariants also fail where its settings and faults do not guarantee them.
    #[must_use]
    pub(crate) fn without_waivers(self) -> Self {
        Rules { waives_invariants: false, ..self }
    }

    /// Whether an invariant's property counts as true where it is not guaranteed. `check` reports those states apart.
    pub(crate) fn waives_invariants(self) -> bool {
        self.waives_invariants
    }

    /// Whether steps take Apache Kafka's form where it differs from ours by more than a rule. `specs/kafka.md` lists
    /// these steps.
    pub(crate) fn has_kafka_steps(self) -> bool {
        self.kafka_steps
    }

    /// Whether a rule is enabled.
    pub fn holds(self, rule: Rule) -> bool {
        self.off[rule as usize / 64] & 1 << (rule as usize % 64) == 0
    }
}

/// The result of a guard: `Ok` if the step is allowed, and otherwise the rule that the step would break.
pub type GuardResult = Result<(), Rule>;

/// Fails with `rule` if the condition is false, unless the rule is switched off.
pub fn require(rules: Rules, rule: Rule, condition: bool) -> GuardResult {
    if condition || !rules.holds(rule) { Ok(()) } else { Err(rule) }
}

/// A rule, and the bound in which to test the protocol without it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Mutant<B> {
    /// The rule that the mutant lacks.
    pub rule: Rule,
    /// The bound.
    pub bound: B,
    /// The expected result.
    pub expected: ExpectedResult,
}

/// What exploring a mutant in its bound is expected to show.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExpectedResult {
    /// An invariant breaks. The search looks for the given invariant or, with None, for any.
    Caught(Option<Invariant>),
    /// Nothing breaks in the whole bound, for this reason.
    Explained(&'static str),
}

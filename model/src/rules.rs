//! The set of enabled protocol rules, and the mutants without one of them.

use bellwether_trace::{Invariant, Rule};

/// One bit for each rule.
const WORDS: usize = Rule::ALL.len().div_ceil(64);

/// The enabled rules: all of them, or all except those that a mutant lacks.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Rules {
    off: [u64; WORDS],
}

impl Rules {
    /// The full protocol.
    pub const ALL: Rules = Rules { off: [0; WORDS] };

    /// These rules without the given one.
    #[must_use]
    pub fn without(mut self, rule: Rule) -> Self {
        self.off[rule as usize / 64] |= 1 << (rule as usize % 64);
        self
    }

    /// Whether a rule is enabled.
    pub fn holds(self, rule: Rule) -> bool {
        self.off[rule as usize / 64] & 1 << (rule as usize % 64) == 0
    }
}

/// What a guard says: a step is allowed, or breaks this rule.
pub type Verdict = Result<(), Rule>;

/// Demands a condition, unless its rule is disabled.
pub fn require(rules: Rules, rule: Rule, condition: bool) -> Verdict {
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
    pub fate: Fate,
}

/// The result of a mutant in its bound.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fate {
    /// An invariant breaks. The search looks for the given one, or with None for any.
    Caught(Option<Invariant>),
    /// Nothing breaks in the whole bound, for this reason.
    Explained(&'static str),
}

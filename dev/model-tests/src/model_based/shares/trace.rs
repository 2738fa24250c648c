//! The traces that the core emits while it replays paths.

use bellwether_core::Rules;
use bellwether_trace::Line;

use super::Path;
use super::replay::replay;

/// The trace of a core with these rules along a path, up to the first step in which the core differs from the model.
pub fn core_trace(path: &Path, rules: Rules) -> Vec<Line> {
    replay(path, rules).0
}

/// A short trace of a core without this rule, up to the line that the oracle rejects for the rule. The candidates are
/// the shortest paths with a forbidden step, and random paths, since the missing rule may show only later.
#[cfg(any(debug_assertions, feature = "mutants"))]
pub fn bad_trace(rule: bellwether_trace::Rule) -> Option<Vec<Line>> {
    use super::choices::{bound, forbidden, random, without};
    let own = bellwether_model::shares::mutants::mutant(rule)?.bound;
    let random = (0..2_000).map(|seed| random(without(if seed % 2 == 0 { own } else { bound(seed) }, rule), seed));
    let rejected = forbidden(own, rule).take(3).chain(random).filter_map(|path| {
        let mut lines = core_trace(&path, Rules::without(rule));
        let mut oracle = bellwether_oracle::Oracle::default();
        let (at, why) = lines.iter().enumerate().find_map(|(at, line)| Some((at, oracle.step(0, line).err()?)))?;
        lines.truncate(at + 1);
        (why.id == Some(rule.id())).then_some(lines)
    });
    rejected.take(8).min_by_key(Vec::len)
}

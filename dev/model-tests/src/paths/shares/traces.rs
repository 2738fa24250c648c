//! The traces of paths, for the corpus.

use bellwether_model::shares::Bound;
use bellwether_trace::{Line, Rule};

/// Every fault at once, which no search could explore, with settings that vary by seed.
pub fn any_bound(seed: u64) -> Bound {
    let choice = |step: u64, choices: u64| (seed / step % choices) as u32;
    let transactional = choice(1, 5) == 0;
    Bound {
        members: 1 + u32::from(choice(1, 7) > 1),
        records: 4,
        batch: if transactional { 1 } else { 1 + choice(1, 3) },
        limit: 2 + choice(3, 3),
        window: 1 + choice(9, 4),
        writes: 4,
        latest: choice(36, 3) == 0,
        added: choice(36, 3) == 0 && choice(108, 2) == 0,
        transactional,
        releases: 6,
        rejects: 1,
        renews: 2,
        expiries: 5,
        closes: 4,
        elections: choice(1, 4),
        reloads: 2,
        failures: 4,
        late: 2,
        resets: 2,
        deletions: choice(4, 2),
        late_timers: true,
        late_releases: true,
        late_initialize: true,
    }
}

/// A trace as a single file.
pub fn file_of(lines: Vec<Line>, run: &str, rules_off: Vec<Rule>) -> Vec<u8> {
    crate::coordinate::file(lines, run, rules_off)
}

/// A short trace of a core without this rule, up to the line that the oracle rejects for it. It is taken from the
/// shortest paths with a forbidden step, and from random ones, since the step may show only later.
#[cfg(feature = "mutants")]
pub fn bad_trace(rule: Rule) -> Option<Vec<Line>> {
    use super::{Path, forbidden, replay};
    let bound = bellwether_model::shares::mutants::mutant(rule)?.bound;
    let random = (0..2_000)
        .map(|seed| Path::random_without(if seed % 2 == 0 { bound } else { any_bound(seed) }, Some(rule), seed));
    let rejected = forbidden(bound, rule).take(3).chain(random).filter_map(|path| {
        let mut lines = replay(&path, bellwether_core::Rules::without(rule)).unwrap_or_else(|mismatch| mismatch.lines);
        let mut oracle = bellwether_oracle::Oracle::default();
        let (at, why) = lines.iter().enumerate().find_map(|(at, line)| Some((at, oracle.step(0, line).err()?)))?;
        lines.truncate(at + 1);
        (why.id == Some(rule.id())).then_some(lines)
    });
    rejected.take(8).min_by_key(Vec::len)
}

//! Decides whether a client's exit or stall is our broker's fault, by comparing how often it happens on both brokers.
//!
//! Many such failures are races inside a client, which happen on any broker. So a schedule that has failed runs again
//! in *pairs*, once on each broker. Its first run does not count, because that run was chosen for having failed.

use std::collections::BTreeSet;
use std::fmt;

use super::failure::{Kind, Outcome};

/// A schedule gets no more pairs than this.
pub(super) const MOST_PAIRS: usize = 10;
/// With fewer pairs, one unlucky run of Kafka could hide a failure that we always have.
const FEWEST_PAIRS: usize = 3;
/// A difference is no accident if equal brokers would show it less often than this.
const SIGNIFICANCE: f64 = 0.01;

/// Two runs of one schedule.
#[derive(Clone, Debug)]
pub(super) struct Pair {
    pub(super) here: Outcome,
    pub(super) on_kafka: Outcome,
}

/// How often a kind of failure has happened in some pairs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct Rates {
    pub(super) pairs: usize,
    pub(super) here: usize,
    pub(super) on_kafka: usize,
}

impl Rates {
    /// Leaves out a pair if one of its runs has broken off, and so might have shown the failure later.
    pub(super) fn of<'a>(kind: Kind, pairs: impl IntoIterator<Item = &'a Pair>) -> Rates {
        let count = |run: &Outcome| match run.failure(kind) {
            Some(_) => Some(1),
            None => run.error.is_none().then_some(0),
        };
        let mut rates = Rates::default();
        for (here, on_kafka) in pairs.into_iter().filter_map(|pair| count(&pair.here).zip(count(&pair.on_kafka))) {
            rates.pairs += 1;
            rates.here += here;
            rates.on_kafka += on_kafka;
        }
        rates
    }

    /// Fisher's exact test: how likely is it that our runs get this many of the failures, or more, by chance?
    pub(super) fn is_worse_here(self) -> bool {
        let Rates { pairs, here, on_kafka } = self;
        let failures = here + on_kafka;
        let chance_of = |ours: usize| {
            (ln_choose(pairs, ours) + ln_choose(pairs, failures - ours) - ln_choose(2 * pairs, failures)).exp()
        };
        (here..=failures.min(pairs)).map(chance_of).sum::<f64>() < SIGNIFICANCE
    }
}

impl fmt::Display for Rates {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "in {} more runs on each broker, {} here and {} on Kafka", self.pairs, self.here, self.on_kafka)
    }
}

/// The logarithm of the number of ways to choose `k` of `n`.
fn ln_choose(n: usize, k: usize) -> f64 {
    (0..k).map(|taken| ((n - taken) as f64 / (k - taken) as f64).ln()).sum()
}

/// The kinds of failure in these runs whose rates are compared.
pub(super) fn compared_kinds<'a>(runs: impl IntoIterator<Item = &'a Outcome>) -> BTreeSet<Kind> {
    let kinds = runs.into_iter().flat_map(|run| &run.failures).map(|failure| failure.kind);
    kinds.filter(|kind| !kind.is_forbidden()).collect()
}

/// Whether a schedule needs another pair: it has too few, or a failure is ahead on our broker but not clearly so.
pub(super) fn is_undecided(first: &Outcome, pairs: &[Pair]) -> bool {
    let kinds = compared_kinds(pairs.iter().map(|pair| &pair.here).chain([first]));
    let all_rates = Vec::from_iter(kinds.into_iter().map(|kind| Rates::of(kind, pairs)));
    let is_open =
        |rates: &Rates| rates.pairs < FEWEST_PAIRS || (rates.here > rates.on_kafka && rates.pairs < MOST_PAIRS);
    !all_rates.iter().any(|rates| rates.is_worse_here()) && all_rates.iter().any(is_open)
}

#[cfg(test)]
pub(super) mod tests {
    use super::super::failure::Failure;
    use super::*;

    pub(in crate::schedules) fn failing(kind: Kind) -> Outcome {
        Outcome { failures: vec![Failure { kind, detail: "details".into() }], ..Outcome::default() }
    }

    pub(in crate::schedules) fn broken_off() -> Outcome {
        Outcome { error: Some("no ports".into()), ..Outcome::default() }
    }

    /// Pairs in which the group stalls as often as these rates say.
    pub(in crate::schedules) fn stalls(rates: Rates) -> Vec<Pair> {
        let run = |stalls| if stalls { failing(Kind::GroupStalls) } else { Outcome::default() };
        (0..rates.pairs).map(|nth| Pair { here: run(nth < rates.here), on_kafka: run(nth < rates.on_kafka) }).collect()
    }

    fn needs_another_pair(rates: Rates) -> bool {
        is_undecided(&failing(Kind::GroupStalls), &stalls(rates))
    }

    #[test]
    fn a_failure_that_only_we_have_takes_five_pairs() {
        assert!(!Rates { pairs: 4, here: 4, on_kafka: 0 }.is_worse_here());
        assert!(needs_another_pair(Rates { pairs: 4, here: 4, on_kafka: 0 }));
        assert!(Rates { pairs: 5, here: 5, on_kafka: 0 }.is_worse_here());
        assert!(!needs_another_pair(Rates { pairs: 5, here: 5, on_kafka: 0 }));
    }

    #[test]
    fn one_failure_of_kafka_does_not_excuse_many_of_ours() {
        assert!(needs_another_pair(Rates { pairs: 5, here: 5, on_kafka: 1 }));
        assert!(Rates { pairs: 6, here: 6, on_kafka: 1 }.is_worse_here());
    }

    #[test]
    fn a_failure_that_kafka_has_as_often_gets_three_pairs() {
        assert!(needs_another_pair(Rates { pairs: 1, here: 1, on_kafka: 1 }));
        assert!(!needs_another_pair(Rates { pairs: 3, here: 3, on_kafka: 3 }));
        assert!(!Rates { pairs: 600, here: 310, on_kafka: 300 }.is_worse_here());
        assert!(!Rates { pairs: 10, here: 0, on_kafka: 10 }.is_worse_here());
    }

    #[test]
    fn a_failure_that_does_not_come_again_gets_three_pairs() {
        assert!(needs_another_pair(Rates { pairs: 2, here: 0, on_kafka: 0 }));
        assert!(!needs_another_pair(Rates { pairs: 3, here: 0, on_kafka: 0 }));
    }

    #[test]
    fn a_pair_with_a_run_that_has_broken_off_does_not_count() {
        let pair = Pair { here: failing(Kind::GroupStalls), on_kafka: broken_off() };
        assert_eq!(Rates::of(Kind::GroupStalls, [&pair]), Rates::default());
    }

    #[test]
    fn a_lost_record_is_not_compared() {
        assert!(!is_undecided(&failing(Kind::Lost), &[]));
    }
}

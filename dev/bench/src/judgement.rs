//! Decides whether one binary is slower than another: from the ratios of neighbouring runs, and from how much such
//! ratios vary by chance.

use crate::report::median;
use crate::scenario::Better;

/// A median below this counts as slower, if it is not noise.
const SLOWER: f64 = 0.95;
/// The share of the noise that is ignored at each end: a single hiccup must not hide a difference.
const OUTLIERS: f64 = 0.1;

/// The binary of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Binary {
    Old,
    New,
}

/// The order of the runs: old, new, new, old in each round, and one more old run at the end. So a machine that becomes
/// slower or faster does so for both binaries. Each binary is also compared with itself, the new one within a round and
/// the old one between two rounds. That shows the noise.
pub(crate) fn order(rounds: usize) -> Vec<Binary> {
    let mut runs = [Binary::Old, Binary::New, Binary::New, Binary::Old].repeat(rounds);
    runs.push(Binary::Old);
    runs
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Change {
    Slower,
    Same,
    Faster,
}

/// How the new binary compares in one figure. Each ratio is a relative speed, whether the figure is a rate or a time:
/// 0.9 means slower, and 1.1 faster.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Judgement {
    /// The medians of the figure itself.
    pub(crate) old: f64,
    pub(crate) new: f64,
    /// The median of the paired ratios.
    pub(crate) ratio: f64,
    /// The range of the ratios between two runs of the same binary.
    pub(crate) noise: (f64, f64),
    pub(crate) verdict: Change,
}

/// Compares the binaries by the values of one figure, which were measured in [`order`]. `None` if a value is missing,
/// or cannot be used as a divisor.
pub(crate) fn judge(values: &[f64], better: Better) -> Option<Judgement> {
    let rounds = values.len().checked_sub(1)? / 4;
    if rounds == 0 || values.len() != order(rounds).len() || !values.iter().all(|v| v.is_finite() && *v > 0.0) {
        return None;
    }
    let speed = |new: f64, old: f64| if better == Better::Less { old / new } else { new / old };
    let (mut old, mut new, mut paired, mut noise) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    for round in values.windows(5).step_by(4) {
        let [first, second, third, fourth, next] = *round else { return None };
        old.extend([first, fourth]);
        new.extend([second, third]);
        paired.extend([speed(second, first), speed(third, fourth)]);
        // Two runs of the same binary have no order, so both ratios count.
        noise.extend([speed(next, fourth), speed(fourth, next), speed(third, second), speed(second, third)]);
    }
    let ratio = median(&mut paired);
    let noise = middle(&mut noise)?;
    let verdict = match ratio {
        r if r < SLOWER && r < noise.0 => Change::Slower,
        r if r > 1.0 / SLOWER && r > noise.1 => Change::Faster,
        _ => Change::Same,
    };
    Some(Judgement { old: median(&mut old), new: median(&mut new), ratio, noise, verdict })
}

/// The range of the values, without the outliers at both ends.
fn middle(values: &mut [f64]) -> Option<(f64, f64)> {
    values.sort_by(f64::total_cmp);
    let out = (values.len() as f64 * OUTLIERS) as usize;
    Some((*values.get(out)?, *values.get(values.len().checked_sub(out + 1)?)?))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Values for this many rounds. `noise` has a factor for each run, and repeats.
    fn measured(old: f64, new: f64, rounds: usize, noise: &[f64]) -> Vec<f64> {
        let of = |binary: Binary| if binary == Binary::Old { old } else { new };
        order(rounds).into_iter().zip(noise.iter().cycle()).map(|(binary, factor)| of(binary) * factor).collect()
    }

    fn verdict(old: f64, new: f64, noise: &[f64]) -> (Change, Change) {
        let of = |better| judge(&measured(old, new, 5, noise), better).expect("a judgement").verdict;
        (of(Better::More), of(Better::Less))
    }

    #[test]
    fn the_binaries_take_turns_and_each_is_compared_with_itself() {
        use Binary::{New, Old};
        assert_eq!(order(2), [Old, New, New, Old, Old, New, New, Old, Old]);
    }

    #[test]
    fn a_steady_difference_is_judged_by_which_value_is_better() {
        assert_eq!(verdict(100.0, 94.0, &[1.0]), (Change::Slower, Change::Faster));
        assert_eq!(verdict(100.0, 107.0, &[1.0]), (Change::Faster, Change::Slower));
        assert_eq!(verdict(100.0, 100.0, &[1.0]), (Change::Same, Change::Same));
    }

    #[test]
    fn a_difference_of_a_few_percent_is_ignored() {
        assert_eq!(verdict(100.0, 96.0, &[1.0]), (Change::Same, Change::Same));
    }

    #[test]
    fn a_difference_within_the_noise_is_ignored() {
        let noisy = [1.0, 1.3, 0.9, 1.2, 0.8, 1.1, 1.0];
        assert_eq!(verdict(100.0, 90.0, &noisy).0, Change::Same);
        assert_eq!(verdict(100.0, 50.0, &noisy).0, Change::Slower);
    }

    #[test]
    fn a_single_hiccup_neither_makes_a_difference_nor_hides_one() {
        for at in 0..order(5).len() {
            for (new, expected) in [(100.0, Change::Same), (80.0, Change::Slower)] {
                let mut values = measured(100.0, new, 5, &[1.0]);
                values[at] /= 10.0;
                let found = judge(&values, Better::More).expect("a judgement");
                assert_eq!(found.verdict, expected, "{new} with a hiccup in run {at}: {found:?}");
            }
        }
    }

    #[test]
    fn a_machine_that_becomes_slower_affects_both_binaries() {
        let mut values = measured(100.0, 100.0, 5, &[1.0]);
        values.iter_mut().enumerate().for_each(|(run, value)| *value *= 0.97f64.powi(run as i32));
        let found = judge(&values, Better::More).expect("a judgement");
        assert!(found.new < found.old * 1.01 && (found.ratio - 1.0).abs() < 0.001, "{found:?}");
        assert_eq!(found.verdict, Change::Same);
    }

    #[test]
    fn missing_values_are_not_judged() {
        let good = measured(1.0, 1.0, 2, &[1.0]);
        assert!(judge(&good, Better::More).is_some());
        assert!(judge(&good[..8], Better::More).is_none());
        assert!(judge(&good[..1], Better::More).is_none());
        assert!(judge(&[], Better::More).is_none());
        for bad in [0.0, -1.0, f64::NAN, f64::INFINITY] {
            let mut values = good.clone();
            values[3] = bad;
            assert!(judge(&values, Better::More).is_none(), "{bad}");
        }
    }
}

//! The rules in effect: all of them, unless a test switches one off. That needs a build with debug assertions,
//! as in Cargo's default profile, or the feature `mutants`.

use bellwether_trace::Rule;

/// The rules of this machine. In a release build without the feature `mutants`, it is zero-sized, and every rule holds.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Rules {
    #[cfg(any(debug_assertions, feature = "mutants"))]
    off: Option<Rule>,
}

// Rules cost nothing in a published build: otherwise this does not compile.
#[cfg(not(any(debug_assertions, feature = "mutants")))]
const _: () = assert!(size_of::<Rules>() == 0);

impl Rules {
    /// All rules hold.
    pub fn all() -> Rules {
        Rules::default()
    }

    /// All rules but one hold: a mutant.
    #[cfg(any(debug_assertions, feature = "mutants"))]
    pub fn without(rule: Rule) -> Rules {
        Rules { off: Some(rule) }
    }

    /// The guard of `rule`: passes if `condition` is true, or if the rule is switched off.
    #[inline(always)]
    pub fn holds(&self, rule: Rule, condition: bool) -> bool {
        condition || !self.on(rule)
    }

    /// Whether the rule is on. This is for rules that choose a behaviour instead of checking a condition.
    #[inline(always)]
    pub fn on(&self, rule: Rule) -> bool {
        #[cfg(any(debug_assertions, feature = "mutants"))]
        return self.off != Some(rule);
        #[cfg(not(any(debug_assertions, feature = "mutants")))]
        {
            let _ = rule;
            true
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rule_holds_by_default() {
        for rule in Rule::ALL {
            assert!(Rules::all().on(*rule) && !Rules::all().holds(*rule, false) && Rules::all().holds(*rule, true));
        }
    }

    #[cfg(any(debug_assertions, feature = "mutants"))]
    #[test]
    fn a_mutant_lacks_one_rule() {
        let rules = Rules::without(Rule::FetchLeaderEpoch);
        assert!(rules.holds(Rule::FetchLeaderEpoch, false) && !rules.holds(Rule::FetchBrokerEpoch, false));
    }
}

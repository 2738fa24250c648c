//! Shrinks the bound of a violation and, in Kafka's model, finds the rules of Bellwether's protocol that prevent it.

use std::collections::BTreeMap;
use std::sync::Mutex;

use bellwether_trace::{Invariant, Rule};

use crate::check::subject::{Configuration, Limits, Searched, Subject};
use crate::check::threads::locked;
use crate::check::violation::{Cause, repairs};
use crate::kafka::Protocol;
use crate::rules::Rules;

/// A violation in its shrunk bound.
pub(super) struct Diagnosis {
    pub(super) invariant: Invariant,
    pub(super) configuration: Configuration,
    /// The rules with which it occurs. A new violation of Kafka is shown with all known repairs.
    pub(super) rules: Rules,
    pub(super) cause: Option<Cause>,
}

/// A search for one invariant, which also identifies the model.
type Question = (Invariant, Configuration, Vec<Rule>);

pub(super) struct Diagnostician {
    protocol: Protocol,
    rules: Rules,
    limits: Limits,
    /// Many violations shrink to the same bounds, so the answers are kept.
    shrinking: Mutex<BTreeMap<Question, Searched>>,
    causes: Mutex<BTreeMap<(Invariant, Configuration), Cause>>,
}

impl Diagnostician {
    pub(super) fn new(protocol: Protocol, rules: Rules, limits: Limits) -> Self {
        Diagnostician { protocol, rules, limits, shrinking: Mutex::default(), causes: Mutex::default() }
    }

    pub(super) fn diagnose(&self, subject: &Subject, found_in: &Configuration, invariant: Invariant) -> Diagnosis {
        let shrunk = |invariant, repairs: &[Rule], cause| Diagnosis {
            invariant,
            configuration: self.shrink(subject, found_in, invariant, repairs),
            rules: self.with(repairs),
            cause,
        };
        if self.protocol == Protocol::Design {
            return shrunk(invariant, &[], None);
        }
        // A known violation must not hide a new one in the same bound.
        let all = repairs(subject.name);
        if let Searched::Violated(remaining) = subject.search(found_in, self.with(&all), None, self.limits) {
            return shrunk(remaining, &all, Some(Cause::New));
        }
        let diagnosis = shrunk(invariant, &[], None);
        let key = (invariant, diagnosis.configuration.clone());
        let known = locked(&self.causes).get(&key).cloned();
        let cause = known.unwrap_or_else(|| self.trace(subject, &diagnosis.configuration, invariant, all));
        locked(&self.causes).insert(key, cause.clone());
        Diagnosis { cause: Some(cause), ..diagnosis }
    }

    fn with(&self, repairs: &[Rule]) -> Rules {
        repairs.iter().copied().fold(self.rules, Rules::with)
    }

    /// Lowers one key after another, for as long as the invariant is still violated.
    fn shrink(&self, subject: &Subject, from: &Configuration, invariant: Invariant, repairs: &[Rule]) -> Configuration {
        let mut is_violated = |smaller: &Configuration| {
            let question = (invariant, smaller.clone(), repairs.to_vec());
            let known = locked(&self.shrinking).get(&question).copied();
            let searched =
                known.unwrap_or_else(|| subject.search(smaller, self.with(repairs), Some(invariant), self.limits));
            locked(&self.shrinking).insert(question, searched);
            matches!(searched, Searched::Violated(_))
        };
        subject.shrunk(from, &mut is_violated)
    }

    /// Finds a set of repairs with which the invariant holds, and from which none can be left out.
    ///
    /// It adds the candidates one by one until the violation is gone. The last of them is needed, and the next round
    /// looks among the earlier ones. So most searches end early at a violation, and few must visit every state.
    fn trace(
        &self,
        subject: &Subject,
        bound: &Configuration,
        invariant: Invariant,
        mut candidates: Vec<Rule>,
    ) -> Cause {
        let ids = |needed: Vec<Rule>| needed.into_iter().rev().map(Rule::id).collect();
        let mut needed = Vec::new();
        loop {
            let search = |count| {
                let rules = self.with(&[&needed[..], &candidates[..count]].concat());
                (count, subject.search(bound, rules, Some(invariant), self.limits.raised()))
            };
            match (0..=candidates.len()).map(search).find(|(_, result)| !matches!(result, Searched::Violated(_))) {
                None => return Cause::New,
                Some((0, Searched::Finished { .. })) => return Cause::Known(ids(needed)),
                Some(_) if self.limits.is_out_of_time() => return Cause::Unknown,
                Some((0, _)) if needed.is_empty() => return Cause::Unknown,
                Some((0, _)) => return Cause::Unconfirmed(ids(needed)),
                Some((count, _)) => {
                    needed.push(candidates[count - 1]);
                    candidates.truncate(count - 1);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::replication;

    const LIMITS: Limits = Limits { states: 100_000, memory: u64::MAX, end: None };

    fn with(subject: &Subject, bound: &[(&str, u32)]) -> Configuration {
        let key = |name| subject.keys.iter().position(|known| known.key == name).unwrap();
        bound.iter().fold(subject.base.clone(), |bound, (name, value)| bound.with(key(*name), *value))
    }

    fn cause(rules: Rules, limits: Limits, bound: &[(&str, u32)]) -> Option<Cause> {
        let subject = Subject::of(replication::NAME, Protocol::Kafka44);
        let bound = with(&subject, bound);
        let Searched::Violated(invariant) = subject.search(&bound, rules, None, LIMITS) else { panic!("no violation") };
        Diagnostician::new(Protocol::Kafka44, rules, limits).diagnose(&subject, &bound, invariant).cause
    }

    const TWO_ELECTIONS: &[(&str, u32)] = &[("elections", 2), ("reads", 0), ("acks-all", 0), ("acks0", 1)];

    #[test]
    fn a_violation_that_takes_two_repairs_is_traced_to_both() {
        let both = Cause::Known(vec!["leader.forgets-followers", "fetch.one-step"]);
        assert_eq!(cause(Protocol::Kafka44.rules(), LIMITS, TWO_ELECTIONS), Some(both));
    }

    #[test]
    fn a_reassignment_that_never_completes_is_traced_to_its_lists() {
        let there_and_back =
            [("brokers", 1), ("spares", 1), ("reassigns", 2), ("records", 0), ("reads", 0), ("elr", 0)];
        let lists = Cause::Known(vec!["reassignment.new-lists"]);
        assert_eq!(cause(Protocol::Kafka44.rules(), LIMITS, &there_and_back), Some(lists));
    }

    /// The repairs that a bound needs, if it is not shrunk first.
    fn traced(invariant: Invariant, bound: &[(&str, u32)], candidates: Vec<Rule>) -> Cause {
        let subject = Subject::of(replication::NAME, Protocol::Kafka44);
        let rules = Protocol::Kafka44.rules().with(Rule::IsrKeepsProposal);
        Diagnostician::new(Protocol::Kafka44, rules, LIMITS).trace(
            &subject,
            &with(&subject, bound),
            invariant,
            candidates,
        )
    }

    #[test]
    fn a_raised_min_isr_needs_a_second_repair_if_it_is_applied_late() {
        let bound =
            [("brokers", 2), ("min-isr", 1), ("elr", 1), ("shrinks", 1), ("configures", 1), ("late-configs", 1)];
        let repairs = vec![Rule::ConfigNewPartitionEpoch, Rule::ConfigWithMetadata];
        let both = Cause::Known(vec!["config.new-partition-epoch", "config.with-metadata"]);
        assert_eq!(traced(Invariant::LeaderCandidateCompleteness, &bound, repairs), both);
    }

    #[test]
    fn a_follower_that_starts_twice_is_traced_to_its_fetch_without_an_epoch() {
        let bound = [("brokers", 2), ("reads", 0), ("crashes", 2), ("lossy", 1), ("early-starts", 1)];
        let known = Cause::Known(vec!["fetch.known-broker-epoch"]);
        assert_eq!(traced(Invariant::StrongIsr, &bound, vec![Rule::FetchKnownBrokerEpoch]), known);
    }

    #[test]
    fn a_new_violation_is_not_hidden_by_a_known_one() {
        let worse = Protocol::Kafka44.rules().without(Rule::HighWatermarkReplicated);
        assert_eq!(cause(worse, LIMITS, TWO_ELECTIONS), Some(Cause::New));
    }

    #[test]
    fn a_cause_is_unconfirmed_if_only_the_search_with_its_repair_does_not_finish() {
        let subject = Subject::of(replication::NAME, Protocol::Kafka44);
        let key = |name| subject.keys.iter().position(|known| known.key == name).unwrap();
        let bound = subject.base.with(key("shrinks"), 1).with(key("records"), 2);
        let diagnostician =
            Diagnostician::new(Protocol::Kafka44, Protocol::Kafka44.rules(), Limits { states: 1000, ..LIMITS });
        let repair = Rule::IsrKeepsProposal;
        let cause = diagnostician.trace(&subject, &bound, Invariant::QuorumSuperset, vec![repair]);
        assert_eq!(cause, Cause::Unconfirmed(vec![repair.id()]));
    }

    #[test]
    fn a_search_that_does_not_finish_gives_no_cause() {
        let limits = Limits { states: 1, ..LIMITS };
        assert_eq!(cause(Protocol::Kafka44.rules(), limits, TWO_ELECTIONS), Some(Cause::Unknown));
    }
}

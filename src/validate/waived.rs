//! `validate --without`: judges a trace by a protocol that lacks the rules which its broker breaks on purpose.

use bellwether_model::check::{Changes, MODELS};
use bellwether_model::kafka::{LACKING_FOR_CLIENTS, Protocol};
use bellwether_model::replication;
use bellwether_oracle::reader::{BadRun, RunEvents, StoredRun};
use bellwether_oracle::{Rules, Unchecked, Verdict, accepts, judge};
use bellwether_trace::Rule;

use crate::report::listed;

const CONSEQUENCES: Unchecked = Unchecked::new(
    "what follows from the steps that break a rule of --without",
    "a trace cannot show whether the invariants behind that rule hold",
);

/// The protocol that judges the traces.
pub(super) struct Judging {
    pub(super) protocol: Protocol,
    pub(super) changes: Changes,
}

impl Judging {
    pub(super) fn new(protocol: Protocol, without: Vec<Rule>) -> Result<Judging, String> {
        let changes = Changes { with: Vec::new(), without };
        changes.check(protocol, MODELS)?;
        Ok(Judging { protocol, changes })
    }

    /// The rules that judge a run: the protocol's, without those of `--without` that the run breaks.
    ///
    /// A rule such as `truncate.by-epoch` says how something is done. The model without it does that in another way,
    /// and would reject a run that follows the rule.
    pub(super) fn rules_for(&self, run: Option<&dyn RunEvents>) -> Rules {
        let all = self.protocol.rules();
        let Some(run) = run.filter(|run| !self.changes.is_empty() && !accepts(*run, all)) else { return all };
        let put_back =
            |rules: Rules, rule: &Rule| Some(rules.with(*rule)).filter(|more| accepts(run, *more)).unwrap_or(rules);
        self.changes.without.iter().fold(self.changes.applied_to(self.protocol), put_back)
    }

    pub(super) fn verdict(&self, run: &Result<StoredRun, BadRun>, rules: Rules) -> Verdict {
        let without = &self.changes.without;
        let mut verdict = judge(run, rules);
        verdict.violations.retain(|at| without.iter().all(|rule| at.id.as_deref() != Some(rule.id())));
        if verdict.accepted && without.iter().any(|rule| !rules.holds(*rule) && !has_visible_invariants(*rule)) {
            verdict.coverage.unchecked.insert(CONSEQUENCES);
        }
        verdict
    }

    /// The sentence with which a report begins. Empty if no rule is left out.
    pub(super) fn opening(&self) -> String {
        let ids = Vec::from_iter(self.changes.without.iter().map(Rule::to_string));
        match ids.len() {
            0 => String::new(),
            1 => format!("Checked WITHOUT the rule {}. ", ids[0]),
            _ => format!("Checked WITHOUT the rules {}. ", listed(&ids)),
        }
    }
}

/// Whether the oracle can evaluate the invariants that a rule protects. It can for the logs of a partition, but it
/// knows neither what clients have seen, nor all that the other models keep.
fn has_visible_invariants(rule: Rule) -> bool {
    let is_for_clients = ["idempotence.", "consumer."].iter().any(|prefix| rule.id().starts_with(prefix));
    let is_for_clients = is_for_clients || rule == Rule::ReadLeaderEpoch || LACKING_FOR_CLIENTS.contains(&rule);
    rule.model() == replication::NAME && !is_for_clients
}

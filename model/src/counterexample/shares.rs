//! The nodes of a share group: the members, the two brokers, the share coordinator and the log.

use bellwether_trace::Invariant;

use super::{Fact, Node, Show};
use crate::rules::Rules;
use crate::shares::describe::{DEPOSED, entries};
use crate::shares::properties::{skipped, unfinished};
use crate::shares::state::{Role, State, Used};
use crate::shares::{Action, Shares};

impl Show for Shares {
    fn nodes(&self, state: &State) -> Vec<Node> {
        let optional = |number: Option<u8>| Fact::Number(number.map(i64::from));
        let mut nodes = Vec::new();
        for (id, member) in (0..self.config.bound.members).zip(&state.members) {
            let facts =
                [("session with broker", optional(member.session)), ("has records", Fact::Numbers(member.given))];
            nodes.push(Node::new(format!("member {id}"), facts));
        }
        for (id, broker) in state.brokers.iter().enumerate() {
            let facts = [
                ("is", Fact::name(broker.role)),
                ("leader epoch", optional((broker.role != Role::Follower).then_some(broker.leader_epoch))),
                ("start offset", optional((broker.role == Role::Loaded).then_some(broker.start))),
                ("records", Fact::Texts(entries(broker.records.map(|record| record.entry)))),
            ];
            nodes.push(Node::new(format!("broker {id}"), facts));
        }
        let stored = [
            ("leader epoch", Fact::number(state.stored.leader_epoch)),
            ("state epoch", Fact::number(state.stored.state_epoch)),
            ("start offset", optional(state.stored.start)),
            ("records", Fact::Texts(entries(state.stored.entries))),
        ];
        let log = [("start", Fact::number(state.log.start)), ("end", Fact::number(state.log.end))];
        nodes.extend([Node::new("share coordinator", stored), Node::new("log", log)]);
        if self.config.bound.failovers > 0 {
            let known = state.coordinator.deposed.0.unwrap_or_default().stored;
            let facts = [("start offset", optional(known.start)), ("records", Fact::Texts(entries(known.entries)))];
            nodes.push(Node::new(DEPOSED, facts));
        }
        nodes
    }

    fn rules(&self) -> Rules {
        self.config.rules
    }

    fn with_rules(&self, rules: Rules) -> Self {
        let mut model = self.clone();
        model.config.rules = rules;
        model
    }

    fn is_fault(&self, before: &State, action: &Action, after: &State) -> bool {
        let faults = |state: &State| Used { renews: 0, ..state.used };
        faults(before) != faults(after) || matches!(action, Action::Misfire { .. } | Action::ReleaseAgain { .. })
    }

    fn wrong(&self, invariant: Invariant, state: &State) -> Option<String> {
        match invariant {
            Invariant::ShareNothingSkipped => Some(format!(
                "The records at offsets {} are skipped, although no member has finished them.",
                skipped(state)
            )),
            Invariant::ShareConvergence => {
                Some(format!("The records at offsets {} are never finished.", unfinished(state)))
            }
            Invariant::ShareConfirmedFinal => {
                Some("The leader delivers a record again after it was confirmed as accepted or rejected.".to_owned())
            }
            _ => None,
        }
    }
}

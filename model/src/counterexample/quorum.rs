//! The nodes of the quorum, and which of them take part in a step.

use bellwether_trace::Invariant;

use super::{Fact, Node, Show};
use crate::quorum::{Action, Quorum, State};
use crate::rules::Rules;

impl Show for Quorum {
    fn nodes(&self, state: &State) -> Vec<Node> {
        let shown = |id| {
            let node = state.node(id);
            let role = match node.replayed {
                _ if node.stopped => "stopped".to_owned(),
                Some(_) => "the active controller".to_owned(),
                None => format!("{:?}", node.standing.role).to_lowercase(),
            };
            let facts = [
                ("is", Fact::Text(role)),
                ("epoch", Fact::number(node.epoch())),
                ("vote", Fact::Number(node.standing.voted.map(i64::from))),
                ("log", Fact::Text(node.log.to_string())),
                ("flushed", Fact::number(node.flushed)),
                ("high watermark", Fact::number(node.high_watermark)),
            ];
            Node::new(format!("node {id}"), facts)
        };
        Quorum::nodes(self).map(shown).collect()
    }

    fn rules(&self) -> Rules {
        self.rules
    }

    fn with_rules(&self, rules: Rules) -> Self {
        let mut model = self.clone();
        model.rules = rules;
        model
    }

    fn is_fault(&self, before: &State, action: &Action, after: &State) -> bool {
        let used = |State { used, .. }: &State| used.changes + used.resigns + used.crashes + used.lost + used.late;
        used(after) > used(before)
            || matches!(action, Action::Arrive { .. } | Action::Wipe { .. } | Action::Stop { .. } | Action::Cut { .. })
    }

    fn wrong(&self, invariant: Invariant, _: &State) -> Option<String> {
        let lacks_record = invariant == Invariant::QuorumLeaderCompleteness;
        lacks_record.then(|| "A leader of the quorum lacks a committed metadata record.".to_owned())
    }

    fn parties(&self, before: &State, action: &Action, text: &str) -> Vec<String> {
        let message = match *action {
            Action::Vote { call } | Action::Announce { call } | Action::Fetch { call, .. } => {
                Some([call.from, call.to])
            }
            Action::Arrive { nth } => before.late[usize::from(nth)].map(|message| [message.from, message.to]),
            _ => None,
        };
        let names = message.map_or_else(|| Quorum::nodes(self).collect(), Vec::from).into_iter();
        // The text of a step without a message begins with its node.
        names.map(|id| format!("node {id}")).filter(|name| message.is_some() || text.starts_with(name)).collect()
    }
}

//! The nodes of a group whose members use transactions: those of the group, the transaction coordinator, and the output.

use bellwether_trace::Invariant;
use stateright::Model as _;

use super::{Fact, Node, Show};
use crate::exactly_once::describe::COORDINATOR;
use crate::exactly_once::properties::{repeated, skipped, why_not_guaranteed};
use crate::exactly_once::state::{Outputs, State};
use crate::exactly_once::{Action, ExactlyOnce};
use crate::rules::Rules;

/// The input of each of these outputs.
fn results(outputs: &Outputs) -> Vec<String> {
    let counts = outputs.iter().enumerate().flat_map(|(p, all)| all.iter().enumerate().map(move |(at, n)| (p, at, *n)));
    counts.flat_map(|(p, at, count)| vec![format!("record {at} of p{p}"); count.into()]).collect()
}

impl Show for ExactlyOnce {
    fn nodes(&self, state: &State) -> Vec<Node> {
        // The group's coordinator, and the clients.
        let mut nodes = self.groups.nodes(&state.group);
        nodes.truncate(1 + self.bound.members as usize);
        let pending = state.pending.iter().enumerate().flat_map(|(p, all)| {
            all.iter().flatten().map(move |pending| format!("p{p}: {} of client {}", pending.offset, pending.member))
        });
        nodes[0].facts.push(("pending offsets", Fact::Texts(pending.collect())));
        for (node, process) in nodes[1..].iter_mut().zip(&state.processes) {
            node.facts.push(("producer", Fact::name(process.stage)));
        }
        let phases = self.groups.config.ids().map(|member| format!("client {member}: {:?}", state.txn(member).phase));
        nodes.push(Node::new(COORDINATOR, [("transactions", Fact::Texts(phases.collect()))]));
        let open = Fact::Texts(state.txns.iter().flat_map(|txn| results(&txn.outputs)).collect());
        nodes.push(Node::new("output", [("committed", Fact::Texts(results(&state.outputs))), ("open", open)]));
        nodes.extend(self.groups.deposed(&state.group));
        nodes
    }

    fn rules(&self) -> Rules {
        self.groups.rules()
    }

    fn with_rules(&self, rules: Rules) -> Self {
        ExactlyOnce { bound: self.bound, groups: self.groups.with_rules(rules) }
    }

    fn is_fault(&self, before: &State, action: &Action, after: &State) -> bool {
        match action {
            Action::Group(action) => self.groups.is_fault(&before.group, action, &after.group),
            _ => before.used != after.used || matches!(action, Action::Arrive { .. }),
        }
    }

    fn effect(&self, state: &State, action: &Action) -> Option<State> {
        self.next_state(state, action.without_memory())
    }

    fn wrong(&self, invariant: Invariant, state: &State) -> Option<String> {
        let ((p, at), what) = match repeated(state, &self.bound) {
            _ if invariant != Invariant::EosOneOutput => return None,
            Some(input) => (input, "has two committed outputs"),
            None => (skipped(state, &self.bound)?, "has no output, but the committed offset is past it"),
        };
        let why = why_not_guaranteed(state, &self.bound).map(|why| format!(" {why}"));
        Some(format!("Record {at} of p{p} {what}.{}", why.unwrap_or_default()))
    }
}

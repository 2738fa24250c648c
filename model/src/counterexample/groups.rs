//! The nodes of a group: its coordinator and its clients.

use bellwether_trace::Invariant;
use stateright::Model as _;

use super::{Fact, Node, Show};
use crate::groups::describe::DEPOSED;
use crate::groups::state::{Group, State, Used};
use crate::groups::step::deposed_can_act;
use crate::groups::{Action, Groups, Set, Stage};
use crate::rules::Rules;

impl Groups {
    /// A fact with one entry for each partition.
    fn by_partition(&self, text: impl Fn(usize) -> String) -> Fact {
        Fact::Texts((0..self.bound.partitions as usize).map(|nth| format!("p{nth}: {}", text(nth))).collect())
    }

    fn coordinator(&self, state: &State) -> Node {
        let offsets = |group: &Group| self.by_partition(|nth| group.offsets[nth].offset.to_string());
        let member = |id| {
            let member = state.group.member(id);
            let epoch = if self.bound.consumer { format!(" in epoch {}", member.epoch) } else { String::new() };
            format!("{id} with partitions {}{epoch}", member.holds())
        };
        let is = match (state.loaded, self.bound.consumer) {
            (false, _) => Fact::Text("loading".into()),
            (true, true) => Fact::Text("active".into()),
            (true, false) => Fact::name(state.group.phase),
        };
        let facts = [
            ("is", is),
            ("epoch", Fact::number(state.group.epoch)),
            ("committed epoch", Fact::number(state.committed.epoch)),
            ("members", Fact::Texts(state.group.present().iter().map(member).collect())),
        ];
        let mut node = Node::new("coordinator", facts);
        if self.bound.records > 0 {
            node.facts.extend([("offsets", offsets(&state.group)), ("committed offsets", offsets(&state.committed))]);
        }
        node
    }

    /// The node of a deposed coordinator. None if the bound and the rules give it no steps.
    pub(super) fn deposed(&self, state: &State) -> Option<Node> {
        let can_act = self.bound.deposed > 0 || deposed_can_act(state, &self.config);
        let mut node = (can_act && self.bound.failovers > 0).then(|| Node::new(DEPOSED, []))?;
        if self.bound.deposed > 0 {
            let members = state.deposed.0.map(|memory| memory.group.present());
            node.facts.push(("members", Fact::Numbers(members.unwrap_or_default())));
        }
        if self.bound.records > 0 {
            let offsets =
                state.deposed_offsets.0.map(|memory| self.by_partition(|nth| memory.offsets[nth].to_string()));
            node.facts.push(("returns offsets", offsets.unwrap_or(Fact::Texts(Vec::new()))));
        }
        Some(node)
    }
}

impl Show for Groups {
    fn nodes(&self, state: &State) -> Vec<Node> {
        let mut nodes = vec![self.coordinator(state)];
        for (id, client) in state.clients.iter().enumerate().take(self.bound.members as usize) {
            let is = match client.stage {
                Stage::Out => "outside the group",
                Stage::Joining => "joining",
                Stage::Syncing => "waiting for its assignment",
                Stage::In => "a member",
                Stage::Gone => "stopped",
            };
            let (epoch, owned) = (Fact::number(client.epoch), Fact::Numbers(client.owned));
            let facts = [("is", Fact::Text(is.into())), ("epoch", epoch), ("reads partitions", owned)];
            let mut node = Node::new(format!("client {id}"), facts);
            let positions = || ("positions", self.by_partition(|nth| client.positions[nth].to_string()));
            node.facts.extend((self.bound.records > 0).then(positions));
            let topics = Fact::Numbers(Set::all(self.bound.partitions as usize).minus(client.unsubscribed));
            node.facts.extend((self.bound.subscriptions > 0).then_some(("subscribes to", topics)));
            nodes.push(node);
        }
        if self.bound.records > 0 {
            let processed = self.by_partition(|nth| state.processed[nth].to_string());
            nodes.push(Node::new("all clients", [("have processed records", processed)]));
        }
        nodes.extend(self.deposed(state));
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
        let faults = |state: &State| Used { joins: 0, ..state.used };
        faults(before) != faults(after) || matches!(action, Action::Arrive { .. })
    }

    fn effect(&self, state: &State, action: &Action) -> Option<State> {
        self.next_state(state, action.without_memory())
    }

    fn wrong(&self, invariant: Invariant, state: &State) -> Option<String> {
        match invariant {
            Invariant::ProcessedTwice | Invariant::AtMostOnce => Some("A record has been processed twice.".to_owned()),
            Invariant::RecordSkipped => (0..self.bound.partitions as usize).find_map(|nth| {
                let offset = state.committed.offsets[nth].offset;
                let record = (0..offset).find(|record| !state.processed[nth].contains(*record))?;
                Some(format!("The committed offset of p{nth} is {offset}, but nobody has processed record {record}."))
            }),
            _ => None,
        }
    }
}

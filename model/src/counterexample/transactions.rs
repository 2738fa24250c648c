//! The nodes of a transaction: the processes, the coordinator and the two partitions.

use bellwether_trace::Invariant;

use super::{Fact, Node, Show, Step};
use crate::engine::Explore as _;
use crate::rules::Rules;
use crate::transactions::ids::Epochs;
use crate::transactions::pipeline::{Pipeline, PipelineAction, PipelineState};
use crate::transactions::{Action, OFFSETS, OUTPUT, RecordStatus, State, Transactions, step};

fn epoch(epochs: Epochs, number: u8) -> Fact {
    match epochs.max {
        0 => Fact::number(number),
        _ => Fact::Texts(Vec::from_iter((number > 0).then(|| epochs.name(number)))),
    }
}

fn partition(name: &str, state: &State, epochs: Epochs, partition: u8, committed: (&'static str, Fact)) -> Node {
    let nth = usize::from(partition);
    let present = state.attempts.iter().filter(|attempt| attempt.used && attempt.records[nth] != RecordStatus::Missing);
    let records = present.map(|attempt| format!("input {}: {:?}", attempt.input, attempt.records[nth]).to_lowercase());
    let epoch = epoch(epochs, state.latest_epoch(partition));
    Node::new(name, [("producer epoch", epoch), ("latest records", Fact::Texts(records.collect())), committed])
}

impl Show for Transactions {
    fn nodes(&self, state: &State) -> Vec<Node> {
        let epochs = self.config.epochs;
        let mut nodes = Vec::new();
        for (id, process) in state.producers.iter().enumerate() {
            let (epoch, next) = (epoch(epochs, process.epoch), Fact::number(process.position));
            let facts = [("is", Fact::name(process.stage)), ("epoch", epoch), ("next input", next)];
            nodes.push(Node::new(format!("process {id}"), facts));
        }
        let facts = [("transaction", Fact::name(state.txn.phase)), ("epoch", epoch(epochs, state.txn.epoch))];
        let outputs = state.outputs.iter().take(self.bound.inputs as usize).map(u8::to_string).collect();
        nodes.extend([
            Node::new("coordinator", facts),
            partition("the output", state, epochs, OUTPUT, ("committed outputs of each input", Fact::Texts(outputs))),
            partition("the offsets", state, epochs, OFFSETS, ("committed offset", Fact::number(state.offset))),
        ]);
        if self.bound.deposed > 0 {
            let memory = state.deposed.0.and_then(|memory| memory.txn);
            let phase = memory.map_or(Fact::Texts(Vec::new()), |txn| Fact::name(txn.phase));
            nodes.push(Node::new("deposed coordinator", [("transaction", phase)]));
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
        before.used != after.used || matches!(action, Action::Arrive { .. } | Action::Deposed { .. })
    }

    /// How much of a deposed coordinator's memory a state keeps depends on the rules, but is no effect of a rule.
    fn effect(&self, state: &State, action: &Action) -> Option<State> {
        Some(State { deposed: Default::default(), ..step(state, action, &self.config)? })
    }

    fn wrong(&self, invariant: Invariant, _: &State) -> Option<String> {
        let sentence = match invariant {
            Invariant::TxnAllOrNothing => "A transaction is committed in only some of its partitions.",
            Invariant::TxnExactlyOnce => {
                "An input has several committed outputs, or has none although it is below the committed offset."
            }
            Invariant::TxnNoFalseFencing => "A producer is fenced, although no other process has taken its place.",
            _ => return None,
        };
        Some(sentence.to_owned())
    }
}

impl Show for Pipeline {
    fn nodes(&self, state: &PipelineState) -> Vec<Node> {
        self.protocol.nodes(&state.protocol)
    }

    fn rules(&self) -> Rules {
        self.protocol.rules()
    }

    fn with_rules(&self, rules: Rules) -> Self {
        Pipeline { protocol: self.protocol.with_rules(rules), commit: self.commit }
    }

    fn is_fault(&self, before: &PipelineState, action: &PipelineAction, after: &PipelineState) -> bool {
        match action {
            PipelineAction::Protocol(action) => self.protocol.is_fault(&before.protocol, action, &after.protocol),
            PipelineAction::DelayCommit(_) | PipelineAction::CommitArrives => true,
            PipelineAction::Commit(_) => false,
        }
    }

    /// A pipeline abbreviates its steps to fit the table of guarantees, so this uses the protocol's full text.
    fn step(&self, before: &PipelineState, action: &PipelineAction, after: &PipelineState) -> Step {
        match action {
            PipelineAction::Protocol(action) => self.protocol.step(&before.protocol, action, &after.protocol),
            _ => Step { text: self.describe(before, action, after), parties: Vec::new(), nodes: self.nodes(after) },
        }
    }
}

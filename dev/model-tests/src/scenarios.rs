//! Scenario tests: scripted runs of the core's state machines, which the oracle checks.
//!
//! A scenario is a function that plays the clients, the network and the clock for a small cluster in memory. The tables
//! `SCENARIOS` pair rules with scenarios. With the rule, the oracle must accept the scenario's trace. Without the rule,
//! the oracle must reject the trace and name the rule; `conformance/traces/bad` holds these traces. Longer scenarios
//! cover the outcomes of the events.

pub mod groups;
pub mod quorum;
pub mod replicas;
pub mod shares;
pub mod transactions;

use std::collections::{BTreeMap, BTreeSet};

use bellwether_core::Topics;
use bellwether_trace::{Event, Header, Line, NodeId, Rule, TopicId, TopicPartition, write_header, write_line};
use bellwether_wire::Uuid;

/// The partition of the offsets topic.
pub const OFFSETS: TopicPartition = TopicPartition { topic: TopicId(9), partition: 0 };

/// Topics by name, with their ids and partition counts.
#[derive(Clone, Debug, Default)]
pub struct TopicTable(pub BTreeMap<String, (Uuid, i32)>);

impl Topics for TopicTable {
    fn topic(&self, name: &str) -> Option<(Uuid, i32)> {
        self.0.get(name).copied()
    }

    fn name(&self, id: Uuid) -> Option<String> {
        self.0.iter().find(|(_, (i, _))| *i == id).map(|(name, _)| name.clone())
    }

    fn names(&self) -> Vec<String> {
        self.0.keys().cloned().collect()
    }

    fn offset(&self) -> i64 {
        self.0.len() as i64
    }
}

/// The controller's node id.
const CONTROLLER: NodeId = 100;
/// The epochs of the two brokers: the offsets of their registrations.
const BROKER_EPOCHS: [i64; 2] = [0, 2];

/// Adds an event of node `n` to a trace.
pub fn record(lines: &mut Vec<Line>, n: NodeId, event: Event) {
    let s = lines.len() as u64;
    lines.push(Line { n, s, l: 1_000 + s, event });
}

/// The start of a trace, in which two brokers start and are unfenced. Also returns the last offset of the metadata log.
fn two_brokers() -> (Vec<Line>, i64) {
    let mut lines = Vec::new();
    for node in [1, 2, CONTROLLER] {
        record(&mut lines, node, Event::Start { logs: vec![], clean: false });
    }
    for (broker, at) in (1..).zip(BROKER_EPOCHS) {
        let register = Event::Register { broker, broker_epoch: at, clean: false, metadata_offset: at, changes: vec![] };
        record(&mut lines, CONTROLLER, register);
        record(&mut lines, CONTROLLER, Event::Unfence { broker, metadata_offset: at + 1, changes: vec![] });
    }
    (lines, BROKER_EPOCHS[1] + 1)
}

/// Writes events as the trace file of a single process.
pub fn trace_file(mut lines: Vec<Line>, run: &str, rules_off: Vec<Rule>) -> Vec<u8> {
    let nodes: Vec<NodeId> = lines.iter().map(|line| line.n).collect::<BTreeSet<_>>().into_iter().collect();
    let events = lines.len() as u64;
    record(&mut lines, nodes.last().copied().unwrap_or(CONTROLLER), Event::End { events });
    let mut out = Vec::new();
    write_header(&mut out, &Header::new(run, nodes, &rules_off));
    for line in &lines {
        write_line(&mut out, line.n, line.s, line.l, &line.event);
    }
    out
}

//! Collects the events of a path, and writes them as trace files.

use bellwether_trace::{Event, Header, Line, NodeId, Rule, write_header, write_line};

use super::Path;

impl Path {
    pub(super) fn emit(&mut self, n: NodeId, event: Event) {
        self.lamport += 1 + self.rng.next() % 50;
        let s = self.lines.len() as u64;
        self.lines.push(Line { n, s, l: self.lamport, event });
    }

    pub(super) fn decide(&mut self, event: Event) {
        let controller = self.controller();
        self.nodes.decided(controller, &event).expect("the oracle accepts the decision");
        self.emit(controller, event);
    }

    fn rules_off(&self) -> Vec<Rule> {
        Rule::ALL.iter().copied().filter(|rule| !self.config.rules.holds(*rule)).collect()
    }

    /// The trace of the whole cluster as one process, in one file.
    pub fn one_file(&self) -> Vec<u8> {
        let mut nodes: Vec<NodeId> = (1..=self.plan.brokers).collect();
        if !self.plan.combined {
            nodes.push(self.controller());
        }
        let mut out = Vec::new();
        write_header(&mut out, &Header::new(&self.run, nodes, &self.rules_off()));
        for line in &self.lines {
            write_line(&mut out, line.n, line.s, line.l, &line.event);
        }
        let (events, l) = (self.lines.len() as u64, self.lamport + 1);
        write_line(&mut out, 1, events, l, &Event::End { events });
        out
    }

    /// The trace with one process per start of a node; a killed one leaves a file without `end`.
    pub fn a_file_each(&self) -> Vec<Vec<u8>> {
        let mut lives: Vec<(NodeId, Vec<&Line>)> = Vec::new();
        for line in &self.lines {
            if matches!(line.event, Event::Start { .. }) {
                lives.push((line.n, Vec::new()));
            }
            if let Some((_, life)) = lives.iter_mut().rev().find(|(n, _)| *n == line.n) {
                life.push(line);
            }
        }
        let mut files = Vec::new();
        for (i, (node, life)) in lives.iter().enumerate() {
            let mut out = Vec::new();
            write_header(&mut out, &Header::new(&self.run, vec![*node], &[]));
            for (s, line) in life.iter().enumerate() {
                write_line(&mut out, line.n, s as u64, line.l, &line.event);
            }
            if lives.iter().skip(i + 1).all(|(n, _)| n != node) {
                let events = life.len() as u64;
                write_line(&mut out, *node, events, self.lamport + 1, &Event::End { events });
            }
            files.push(out);
        }
        files
    }
}

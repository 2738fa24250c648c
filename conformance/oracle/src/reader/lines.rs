//! Parses the events of one file, one at a time, and checks the format.

use std::collections::BTreeSet;
use std::io::{self, BufRead};

use bellwether_trace::{Event, Line, NodeId, parse_line};

use super::parts::{Part, text_of};
use super::{Fault, ReadError};

/// Why a file has no further events, although it has not ended.
pub(super) enum Problem {
    Unreadable(ReadError),
    Malformed(Fault),
}

pub(super) struct Lines<'a> {
    part: &'a Part,
    text: Box<dyn BufRead>,
    row: Vec<u8>,
    /// The bytes that are still to come.
    left: u64,
    /// The number of events so far.
    pub count: u64,
    last_time: Option<u64>,
    started: BTreeSet<NodeId>,
    has_ended: bool,
}

impl<'a> Lines<'a> {
    pub(super) fn open(part: &'a Part) -> Result<Lines<'a>, ReadError> {
        Ok(Lines {
            part,
            text: part.source.read(part.events.clone()).map_err(|error| unreadable(part, error))?,
            row: Vec::new(),
            left: part.events.end - part.events.start,
            count: 0,
            last_time: None,
            started: BTreeSet::new(),
            has_ended: false,
        })
    }

    /// The next event, or `None` after the last.
    pub(super) fn next(&mut self) -> Result<Option<Line>, Problem> {
        if self.count == 0 {
            self.check_header().map_err(Problem::Malformed)?;
        }
        if self.left == 0 {
            return self.check_ending().map(|()| None).map_err(Problem::Malformed);
        }
        self.row.clear();
        match self.text.read_until(b'\n', &mut self.row) {
            Ok(0) => return Err(Problem::Unreadable(ReadError::Changed { path: self.part.path.clone() })),
            Ok(length) => self.left -= length as u64,
            Err(error) => return Err(Problem::Unreadable(unreadable(self.part, error))),
        }
        let malformed =
            |error| self.fault(self.count + 2, "malformed line", format!("The line is not an event: {error}."));
        let line = parse_line(&text_of(&self.row)).map_err(malformed).map_err(Problem::Malformed)?;
        self.follow(&line).map_err(|why| Problem::Malformed(self.fault(self.count + 2, line.event.name(), why)))?;
        self.count += 1;
        Ok(Some(line))
    }

    fn check_header(&self) -> Result<(), Fault> {
        let nodes = &self.part.header.nodes;
        if nodes.is_empty() || BTreeSet::from_iter(nodes).len() != nodes.len() {
            return Err(self.fault(1, "header", "The header has no nodes, or a duplicate node.".into()));
        }
        Ok(())
    }

    /// Checks that this event may come next.
    fn follow(&mut self, line: &Line) -> Result<(), String> {
        let nodes = &self.part.header.nodes;
        if self.has_ended {
            return Err("The process has already written `end`.".into());
        }
        if line.s != self.count {
            return Err(format!("Its number is {}, but event {} of the file was expected.", line.s, self.count));
        }
        if let Some(before) = self.last_time.replace(line.l).filter(|before| *before >= line.l) {
            return Err(format!("Its Lamport time {} is not greater than the previous one, {before}.", line.l));
        }
        if !self.started.contains(&line.n) && !nodes.contains(&line.n) {
            return Err(format!("Node {} does not belong to this process, {nodes:?}.", line.n));
        }
        match line.event {
            _ if is_start(&line.event) => {
                self.started.insert(line.n);
            }
            Event::End { events } if events != line.s => {
                return Err(format!("It states {events} earlier events, but there are {}.", line.s));
            }
            Event::End { .. } => self.has_ended = true,
            _ if !self.started.contains(&line.n) => {
                return Err(format!("Node {} has not started in this process.", line.n));
            }
            _ => {}
        }
        Ok(())
    }

    fn check_ending(&self) -> Result<(), Fault> {
        if self.has_ended && self.part.has_partial_line {
            return Err(self.fault(self.count + 2, "malformed line", "The process has already written `end`.".into()));
        }
        if self.count == 0 || (self.has_ended && self.count == 1) {
            return Err(self.fault(2, "no event", "The trace has a header but no events.".into()));
        }
        Ok(())
    }

    fn fault(&self, line: u64, event: &str, why: String) -> Fault {
        Fault { file: self.part.path.clone(), line, event: event.into(), why }
    }
}

fn unreadable(part: &Part, source: io::Error) -> ReadError {
    ReadError::Io { path: part.path.clone(), source }
}

/// Whether an event can be the first of a node in a process. The controller of an Apache Kafka node can become active
/// before the broker of that node starts.
pub(super) fn is_start(event: &Event) -> bool {
    matches!(event, Event::Start { .. } | Event::Launch(_) | Event::Activate(_))
}

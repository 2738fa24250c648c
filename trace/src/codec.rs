//! The NDJSON format of traces: a header line, then one event per line.

use std::io::Write;

use serde::{Deserialize, Serialize};

use crate::{Event, NodeId, Rule};

/// The version of the trace format that this build writes. It also reads the earlier versions.
///
/// Increase it when the oracle begins to demand something that earlier brokers did not do or did not trace. The oracle
/// waives that demand only for files with an earlier version.
pub const FORMAT: u32 = 2;

/// The first line of a trace file. Each process writes its own file.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Header {
    /// The version of the format, from 1 on.
    pub format: u32,
    /// Files with the same run id are checked as one trace.
    pub run: String,
    /// The nodes of this process.
    pub nodes: Vec<NodeId>,
    /// The ids of the rules that were disabled. For information only: traces are always checked against the full
    /// model. They are text, so that a file still opens after a rule has been replaced.
    #[serde(default)]
    pub rules_off: Vec<String>,
}

impl Header {
    /// The header of a file that this build writes.
    pub fn new(run: &str, nodes: Vec<NodeId>, rules_off: &[Rule]) -> Header {
        let rules_off = rules_off.iter().map(|rule| rule.id().to_owned()).collect();
        Header { format: FORMAT, run: run.to_owned(), nodes, rules_off }
    }
}

/// One event with its position: `n` is the node, `s` the event's number in its file (from 0, without gaps), `l` its
/// Lamport time. Sorting all files of a run by (l, n, s) gives a valid order of events.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Line {
    /// The node that wrote it.
    pub n: NodeId,
    /// Its number in the file.
    pub s: u64,
    /// The Lamport time: max(previous time, latest received time, wall clock in µs) + 1.
    pub l: u64,
    /// The event.
    #[cfg_attr(test, schemars(flatten))]
    pub event: Event,
}

#[derive(Deserialize)]
struct Place {
    n: NodeId,
    s: u64,
    l: u64,
}

/// An invalid event line or header line.
#[derive(Debug, thiserror::Error)]
pub enum ParseError {
    /// Not JSON, or JSON with the wrong structure.
    #[error("not a trace line: {0}")]
    Malformed(#[from] serde_json::Error),
    /// The header has a format version that this build cannot read.
    #[error("trace format {0}, but this build reads formats 1 to {FORMAT}")]
    Format(u32),
}

/// Appends the header line to `out`.
pub fn write_header(out: &mut Vec<u8>, header: &Header) {
    serde_json::to_writer(&mut *out, header).expect("serialising plain data into a Vec cannot fail");
    out.push(b'\n');
}

/// Appends an event line to `out`. The event is serialised once, directly into the buffer.
pub fn write_line(out: &mut Vec<u8>, n: NodeId, s: u64, l: u64, event: &Event) {
    write!(out, "{{\"n\":{n},\"s\":{s},\"l\":{l},").expect("writing to a Vec cannot fail");
    let brace = out.len();
    serde_json::to_writer(&mut *out, event).expect("serialising plain data into a Vec cannot fail");
    // Merge the event's object into the line's object: remove its opening brace.
    out.remove(brace);
    out.push(b'\n');
}

/// Parses the first line of a file.
pub fn parse_header(line: &str) -> Result<Header, ParseError> {
    let header: Header = serde_json::from_str(line)?;
    if (1..=FORMAT).contains(&header.format) { Ok(header) } else { Err(ParseError::Format(header.format)) }
}

/// Parses any other line of a file.
pub fn parse_line(line: &str) -> Result<Line, ParseError> {
    let Place { n, s, l } = serde_json::from_str(line)?;
    Ok(Line { n, s, l, event: serde_json::from_str(line)? })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Change, PartitionState, TopicId, TopicPartition};

    #[test]
    fn a_line_parses_back_to_the_same_event() {
        let state =
            PartitionState { leader_epoch: 3, isr: vec![1, 2], partition_epoch: 7, ..PartitionState::default() };
        let orphan = PartitionState { isr: vec![], elr: vec![2, 3], last_known_leader: Some(3), ..state.clone() };
        let assignment =
            PartitionState { replicas: vec![3, 1, 2], adding: vec![3], removing: vec![2], ..state.clone() };
        let reassigning = Change { tp: TopicPartition::default(), state: assignment };
        let change = Change { tp: TopicPartition::default(), state };
        for event in [
            Event::End { events: 4 },
            Event::Elect { unclean: false, metadata_offset: 9, change: change.clone() },
            Event::Elect { unclean: true, metadata_offset: 9, change: change.clone() },
            Event::Fence { broker: 2, metadata_offset: 9, changes: vec![change.clone()] },
            Event::ShutDown { broker: 2, metadata_offset: 9, changes: vec![change.clone()] },
            Event::Reassign { target: None, metadata_offset: 9, change: change.clone() },
            Event::Reassign { target: Some(vec![3, 1]), metadata_offset: 9, change: reassigning },
            Event::Configure {
                topic: TopicId(5),
                min_isr: 2,
                unclean: true,
                metadata_offset: 9,
                changes: vec![change],
            },
            Event::DeleteTopic { topic: TopicId(5), metadata_offset: 9 },
            Event::Unregister { broker: 2, metadata_offset: 10 },
            Event::SwitchElr { elr: false, metadata_offset: 10 },
            Event::Start { logs: vec![], clean: true },
            Event::Register {
                broker: 2,
                broker_epoch: 9,
                clean: true,
                metadata_offset: 9,
                changes: vec![Change { tp: TopicPartition::default(), state: orphan }],
            },
        ] {
            let mut out = Vec::new();
            write_line(&mut out, 1, 2, 3, &event);
            let text = String::from_utf8(out).unwrap();
            assert!(text.starts_with(&format!("{{\"n\":1,\"s\":2,\"l\":3,\"e\":\"{}\",", event.name())), "{text}");
            assert_eq!(parse_line(text.trim_end()).unwrap(), Line { n: 1, s: 2, l: 3, event });
        }
    }

    #[test]
    fn empty_and_default_fields_are_omitted() {
        let change = Change { tp: TopicPartition::default(), state: PartitionState::default() };
        let event =
            Event::Register { broker: 2, broker_epoch: 9, clean: false, metadata_offset: 9, changes: vec![change] };
        let mut out = Vec::new();
        write_line(&mut out, 1, 2, 3, &event);
        let text = String::from_utf8(out).unwrap();
        assert!(["clean", "elr", "last_known_leader"].iter().all(|absent| !text.contains(absent)), "{text}");
    }

    #[test]
    fn an_unknown_format_version_is_rejected() {
        let mut out = Vec::new();
        let header = Header { format: FORMAT + 1, run: "r".into(), nodes: vec![1], rules_off: vec![] };
        write_header(&mut out, &header);
        assert!(matches!(parse_header(std::str::from_utf8(&out).unwrap()), Err(ParseError::Format(3))));
    }
}

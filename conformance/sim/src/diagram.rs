//! Draws the last steps of a partition as a sequence diagram, with a column per node and an arrow per message sent or
//! received.

use std::fmt::Write as _;

use bellwether_trace::{Event, Line, NodeId, TopicPartition};

use crate::trace::last_leader;

/// The distance between two columns.
const WIDTH: usize = 14;

/// Draws the last `most` steps up to the event at index `until`, for partition `tp` or, without one, for all
/// partitions. If that event belongs to the controller quorum, the diagram shows only the quorum's steps. Otherwise it
/// omits them.
pub fn diagram(lines: &[Line], until: usize, tp: Option<TopicPartition>, most: usize) -> String {
    let of_quorum = |line: &Line| line.event.name().starts_with("quorum-");
    let about_quorum = tp.is_none() && lines.get(until).is_some_and(of_quorum);
    let concerns = |line: &Line| {
        of_quorum(line) == about_quorum && tp.is_none_or(|tp| line.event.partition().is_none_or(|other| other == tp))
    };
    let steps = lines.iter().enumerate().take(until + 1).rev().filter(|(_, line)| concerns(line)).take(most);
    let mut shown: Vec<_> = steps.map(|(at, line)| (line, other_end(line, &lines[..at]))).collect();
    shown.reverse();
    let mut nodes: Vec<NodeId> = shown.iter().flat_map(|(line, other)| [Some(line.n), *other]).flatten().collect();
    nodes.sort_unstable();
    nodes.dedup();
    let name = |node: &NodeId| format!("node {node}");
    let mut out = format!("{:>8}  ", "ms");
    for node in &nodes {
        let _ = write!(out, "{:^WIDTH$}", name(node));
    }
    out.push('\n');
    let begun = lines.first().map_or(0, |line| line.l);
    for (line, other) in shown {
        let _ = write!(out, "{:>8}  {}", line.l.saturating_sub(begun) / 1000, rail(&nodes, line, other));
        let _ = writeln!(out, "  {}", label(&line.event));
    }
    out
}

/// The sender of a received message, or the receiver of a sent one.
fn other_end(line: &Line, before: &[Line]) -> Option<NodeId> {
    match &line.event {
        Event::Fetch { leader, .. } | Event::Fetched { leader, .. } => Some(*leader),
        Event::Receive { follower, .. } | Event::Respond { follower, .. } => Some(*follower),
        Event::ProposeIsr { .. } | Event::LearnIsr { .. } => last_leader(before),
        Event::QuorumVote(vote) => Some(vote.candidate.id),
        Event::QuorumFetch(fetch) => Some(fetch.replica.id),
        Event::AlterPartition { broker, .. } => Some(*broker),
        _ => None,
    }
}

fn leaves(event: &Event) -> bool {
    matches!(event, Event::Fetch { .. } | Event::Respond { .. } | Event::ProposeIsr { .. })
}

/// The lifelines of all nodes, with the arrow of this step.
fn rail(nodes: &[NodeId], line: &Line, other: Option<NodeId>) -> String {
    let column = |node: NodeId| nodes.iter().position(|other| *other == node).map(|at| at * WIDTH + WIDTH / 2);
    let mut rail = vec![' '; nodes.len() * WIDTH];
    let mut put = |at: usize, c: char| {
        if let Some(place) = rail.get_mut(at) {
            *place = c;
        }
    };
    nodes.iter().filter_map(|node| column(*node)).for_each(|at| put(at, '|'));
    let here = column(line.n).unwrap_or(0);
    if let Some(there) = other.and_then(column).filter(|there| *there != here) {
        // Draw only half of the way: the start of a sent message, or the end of a received one.
        let middle = here.midpoint(there);
        let (from, to) = if leaves(&line.event) { (here, middle) } else { (middle, here) };
        (from.min(to) + 1..from.max(to)).for_each(|at| put(at, '-'));
        put(if to > from { to - 1 } else { to + 1 }, if to > from { '>' } else { '<' });
    }
    put(here, '*');
    rail.into_iter().collect::<String>().trim_end().to_owned()
}

fn label(event: &Event) -> String {
    let mut out = event.name().to_owned();
    if let Ok(serde_json::Value::Object(fields)) = serde_json::to_value(event) {
        for (key, value) in
            fields.iter().filter(|(key, _)| !["e", "tp", "topic", "logs", "changes"].contains(&key.as_str()))
        {
            let _ = write!(out, " {key}={}", value.to_string().replace('"', ""));
        }
    }
    out
}

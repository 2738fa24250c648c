//! Describes steps for readers of counterexamples: what happened, and what changed.

use bellwether_trace::QuorumRole as Role;

use super::action::{Action, Call, Delivery};
use super::model::Quorum;
use super::state::{Body, GONE, Message, Node, State};

/// One line for a step.
pub(super) fn describe(before: &State, action: &Action, after: &State, model: &Quorum) -> String {
    let running = model.nodes().filter(|node| !after.node(*node).stopped);
    let changed = running.filter_map(|node| {
        let changes = changes(node, before.node(node), after.node(node));
        (!changes.is_empty()).then(|| format!("node {node}: {}", changes.join(", ")))
    });
    let (what, changed) = (event(before, action, model), changed.collect::<Vec<_>>());
    if changed.is_empty() { what } else { format!("{what} ⇒ {}", changed.join("; ")) }
}

fn event(state: &State, action: &Action, model: &Quorum) -> String {
    match *action {
        Action::Prospect { node } => format!("node {node} times out"),
        Action::GiveUp { node } => format!("node {node} gives up its round of pre-votes"),
        Action::Vote { call } if state.node(call.from).is(Role::Candidate) => request(call, "asks for the vote of"),
        Action::Vote { call } => request(call, "asks for the pre-vote of"),
        Action::Announce { call } if state.node(call.from).is(Role::Leader) => request(call, "announces its epoch to"),
        Action::Announce { call } => request(call, "announces its resignation to"),
        Action::Fetch { call, .. } => request(call, "fetches from"),
        Action::Arrive { nth } => state.late[usize::from(nth)].map(arrival).unwrap_or_default(),
        Action::Flush { node } => format!("node {node} flushes its log"),
        Action::Activate { node } => {
            format!(
                "node {node} replays its log below offset {} and becomes the active controller",
                state.node(node).high_watermark
            )
        }
        Action::Decide { node } => format!("node {node} makes a decision"),
        Action::Change { node, voter } if model.voters(state, node).nodes.contains(voter) => {
            format!("node {node} removes voter {voter}")
        }
        Action::Change { node, voter } => format!("node {node} adds voter {voter}"),
        Action::Snapshot { node, .. } => format!("node {node} takes a snapshot"),
        Action::Resign { node } => format!("node {node} resigns"),
        Action::Retire { node } => format!("node {node} leaves the epoch that it led"),
        Action::Crash { node, lost: 0 } => format!("node {node} crashes and restarts"),
        Action::Crash { node, lost } => {
            format!("node {node} crashes and restarts without {lost} of its unflushed records")
        }
        Action::Wipe { node } => format!("node {node} restarts with an empty disk"),
        Action::Stop { node } => format!("node {node} stops for good"),
        Action::Cut { from, to } => format!("messages from node {from} to node {to} are lost for good"),
        Action::Wait => "nothing happens".to_owned(),
        Action::Calm => "messages become faster than timeouts".to_owned(),
    }
}

fn request(Call { from, to, delivery }: Call, verb: &str) -> String {
    let suffix = match delivery {
        Delivery::Answered => "",
        Delivery::Unanswered => ", and the response is lost",
        Delivery::LateRequest => ", and the request is delayed",
        Delivery::LateAnswer => ", and the response is delayed",
        Delivery::Interrupted => ", which grants it but crashes before it is stored",
    };
    format!("node {from} {verb} node {to}{suffix}")
}

fn arrival(Message { body, from, to, epoch, .. }: Message) -> String {
    let what = match body {
        Body::PreVote => "request for a pre-vote",
        Body::Vote => "request for a vote",
        Body::Announce => "announcement",
        Body::Fetch => "fetch",
        Body::Plain | Body::Records => "response",
        Body::PreVoted => "pre-vote",
        Body::Voted => "vote",
        Body::Diverging => "point of divergence",
        Body::Snapshot => "snapshot",
    };
    format!("node {from}'s {what} of epoch {epoch} reaches node {to}")
}

fn role(node: &Node) -> String {
    match node.standing.leader.filter(|_| node.is(Role::Follower)) {
        Some(leader) => format!("follows node {leader} in epoch {}", node.epoch()),
        None => format!("{:?} in epoch {}", node.standing.role, node.epoch()).to_lowercase(),
    }
}

fn changes(me: u8, old: &Node, new: &Node) -> Vec<String> {
    let is_new = |candidate: &u8| {
        ![me, GONE].contains(candidate) && (old.epoch(), old.standing.voted) != (new.epoch(), Some(*candidate))
    };
    let unflushed =
        if new.flushed < new.log.end { format!(" ({} unflushed)", new.log.end - new.flushed) } else { String::new() };
    let offset = |name, old: u8, new: u8| (old != new).then(|| format!("{name} {old} → {new}"));
    let all = [
        Some(role(new)).filter(|new| *new != role(old)),
        new.standing.voted.filter(is_new).map(|candidate| format!("votes for node {candidate}")),
        (new.votes != old.votes && !new.votes.without(me).is_empty()).then(|| format!("supported by {}", new.votes)),
        (new.log != old.log).then(|| format!("log {}{unflushed}", new.log)),
        offset("snapshot", old.snapshot, new.snapshot),
        offset("high watermark", old.high_watermark, new.high_watermark),
    ];
    all.into_iter().flatten().collect()
}

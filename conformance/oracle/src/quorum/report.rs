//! Explains a rejection: the state of the quorum, and the steps that were possible.

use bellwether_trace::{Election, Event, LogEnd, NodeId, QuorumEpoch, QuorumPrefix, QuorumRole};

use super::{Member, Quorum, Rules};
use crate::explain;

impl Quorum {
    /// The state as text: one line for what is committed, then one for each node.
    pub fn describe(&self) -> String {
        let nodes: String = self.members.values().map(|member| self.describe_member(member) + "\n").collect();
        format!("metadata log: committed below offset {}\n{nodes}", self.committed().unwrap_or(0))
    }

    fn describe_member(&self, member: &Member) -> String {
        let Member { key, election_state, log, high_watermark, disk, .. } = member;
        let role = if member.running { format!("{:?}", election_state.role).to_lowercase() } else { "down".into() };
        let mut parts = vec![format!("node {key}: {role} in {}", election(election_state.election()))];
        if disk.election != election_state.election() {
            parts.push(format!("on disk {}", election(disk.election)));
        }
        parts.push(format!("log end {}, flushed {}, high watermark {high_watermark}", end(*log), disk.flushed.offset));
        let voters: Vec<String> = member.voters(&self.history.logs).iter().map(ToString::to_string).collect();
        parts.push(format!("voters [{}]", voters.join(" ")));
        if let Some(term) =
            self.history.terms.get(&election_state.epoch).filter(|_| election_state.role == QuorumRole::Leader)
        {
            let known: Vec<String> = term.progress.iter().map(|(replica, at)| format!("{replica}@{at}")).collect();
            parts.push(format!("elected at {}", end(self.history.logs.base(election_state.epoch))));
            parts.push(format!("followers known [{}]", known.join(" ")));
            parts.push(if member.is_active() { "active" } else { "not active" }.into());
        }
        parts.join(", ")
    }

    /// The steps that a node could take without receiving anything.
    pub fn nearest(&self, rules: Rules, node: NodeId) -> Vec<String> {
        let Some(Member { election_state, log, high_watermark, disk, .. }) = self.members.get(&node) else {
            return Vec::new();
        };
        let up_to = |offset| QuorumPrefix { log: self.history.logs.up_to(*log, offset) };
        let epoch = QuorumEpoch { epoch: election_state.epoch };
        let mut events = vec![
            Event::QuorumProspect(epoch.clone()),
            Event::QuorumGiveUp(epoch.clone()),
            Event::QuorumResign(epoch),
            Event::QuorumRetire(QuorumEpoch { epoch: election_state.epoch.saturating_add(1) }),
            Event::QuorumActivate(up_to(*high_watermark)),
        ];
        events.extend(
            (disk.election != election_state.election()).then(|| Event::QuorumStore(election_state.election())),
        );
        events.extend((disk.flushed != *log).then(|| Event::QuorumFlush(up_to(log.offset))));
        let known = self.history.terms.get(&election_state.epoch).into_iter().flat_map(|term| term.progress.values());
        events.extend(known.chain([&disk.flushed.offset]).map(|offset| Event::QuorumCommit(up_to(*offset))));
        let allowed = events.iter().filter(|event| self.clone().step(rules, node, event).is_ok());
        let mut lines: Vec<String> = allowed.map(explain::line).collect();
        lines.sort();
        lines.dedup();
        lines
    }
}

fn election(Election { epoch, leader, voted }: Election) -> String {
    let leader = leader.map_or("no leader".into(), |leader| format!("leader {leader}"));
    let vote = voted.map_or("no vote".into(), |candidate| format!("voted for {candidate}"));
    format!("epoch {epoch} ({leader}, {vote})")
}

fn end(log: LogEnd) -> String {
    format!("{} (epoch {})", log.offset, log.epoch)
}

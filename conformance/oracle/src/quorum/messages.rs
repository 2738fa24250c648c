//! The messages that nodes may have sent each other. Messages have no events, so after each step the oracle adds every
//! message that the node could send. Each may then arrive at any later time, and any number of times.

use std::collections::BTreeMap;

use bellwether_model::quorum::guards::GuardResult;
use bellwether_trace::{LogEnd, NodeId, ReplicaKey};

/// A message, or the part of it that matters to its receiver.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Message {
    /// Every message names its sender's epoch, and perhaps the leader.
    Epoch { epoch: i32, leader: Option<NodeId> },
    /// A request for votes or pre-votes.
    Ask { candidate: ReplicaKey, epoch: i32, log: LogEnd, pre_vote: bool },
    /// A granted vote or pre-vote. It is recorded twice: with the voter's directory id, and without it.
    Grant { candidate: NodeId, voter: ReplicaKey, epoch: i32, pre_vote: bool },
    /// A fetch.
    Fetch { replica: ReplicaKey, epoch: i32, log: LogEnd },
    /// A snapshot that a node has taken or installed.
    Snapshot { node: NodeId, offset: i64 },
}

/// The messages so far. If a rule forbade the sender to send a message yet, the message's entry names that rule.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Messages(BTreeMap<Message, GuardResult>);

impl Messages {
    pub fn add(&mut self, message: Message, may_leave: GuardResult) {
        let known = self.0.entry(message).or_insert(may_leave);
        *known = known.or(may_leave);
    }

    pub fn grant(&mut self, candidate: NodeId, voter: ReplicaKey, epoch: i32, pre_vote: bool, may_leave: GuardResult) {
        for voter in [voter, ReplicaKey { directory: 0, ..voter }] {
            self.add(Message::Grant { candidate, voter, epoch, pre_vote }, may_leave);
        }
    }

    /// Whether the sender was allowed to send a message. `None` if no node had a reason to send it.
    pub fn find(&self, message: Message) -> Option<GuardResult> {
        self.0.get(&message).copied()
    }

    /// The oldest log with which a node other than `receiver` has asked for pre-votes in this epoch. Only an observer
    /// that stands for election needs this, which is rare.
    pub fn oldest_pre_vote_request(&self, receiver: NodeId, in_epoch: i32) -> Option<LogEnd> {
        let log = |message: &Message| match *message {
            Message::Ask { candidate, epoch, log, pre_vote: true } if epoch == in_epoch && candidate.id != receiver => {
                Some(log)
            }
            _ => None,
        };
        self.0.keys().take_while(|message| !matches!(message, Message::Grant { .. })).filter_map(log).min()
    }

    /// The epoch in which a voter last granted a candidate anything, and whether that was a pre-vote.
    pub fn last_grant(&self, candidate: NodeId, voter: ReplicaKey) -> Option<(i32, bool)> {
        let grant = |epoch, pre_vote| Message::Grant { candidate, voter, epoch, pre_vote };
        match self.0.range(grant(i32::MIN, false)..=grant(i32::MAX, true)).next_back()? {
            (Message::Grant { epoch, pre_vote, .. }, _) => Some((*epoch, *pre_vote)),
            _ => None,
        }
    }
}

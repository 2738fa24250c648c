//! Share sessions: the order of a member's requests to one broker, and the partitions that it fetches there.

use std::collections::BTreeMap;

use bellwether_trace::{Event, Rule, ShareSession, TopicPartition};
use bellwether_wire::ResponseError;

use super::{CallId, ShareEffect, ShareLeader};

/// The epoch of the request that closes a session.
pub(super) const FINAL: i32 = -1;

#[derive(Debug)]
pub(super) struct Session {
    /// The epoch of its last request.
    pub(super) epoch: i32,
    /// The number of the leader's last call before the session was opened.
    pub(super) opened_after: CallId,
    /// The session's partitions. The flag says whether the next response must list the partition even without records.
    partitions: BTreeMap<TopicPartition, bool>,
}

impl ShareLeader {
    /// Whether a member has a session.
    pub fn has_session(&self, member: &str) -> bool {
        self.sessions.contains_key(member)
    }

    /// Opens a share session, in place of the member's last one. The member keeps its locks.
    pub fn open(&mut self, member: &str, fx: &mut Vec<ShareEffect>) {
        let session = Session { epoch: 0, opened_after: self.last_call, partitions: BTreeMap::new() };
        self.sessions.insert(member.to_owned(), session);
        fx.push(ShareEffect::Trace(Event::ShareOpen(self.session_event(member))));
    }

    /// Checks the epoch of the next request in a share session. After a request with epoch -1, the host must
    /// [close](Self::close) the session.
    pub fn admit(&mut self, member: &str, epoch: i32) -> Result<(), ResponseError> {
        let session = self.sessions.get_mut(member).ok_or(ResponseError::ShareSessionNotFound)?;
        // 0 opens a session and -1 closes it, so the epoch wraps to 1.
        let is_next = epoch == FINAL || epoch == session.epoch.checked_add(1).unwrap_or(1);
        if !self.rules.holds(Rule::ShareSessionEpoch, is_next) {
            return Err(ResponseError::InvalidShareSessionEpoch);
        }
        session.epoch = epoch;
        Ok(())
    }

    /// Changes the partitions of a session, and returns them. Their order rotates with each request, so that no
    /// partition starves.
    pub fn follow(
        &mut self,
        member: &str,
        added: &[TopicPartition],
        forgotten: &[TopicPartition],
    ) -> Vec<TopicPartition> {
        let Some(session) = self.sessions.get_mut(member) else { return Vec::new() };
        for tp in added {
            session.partitions.entry(*tp).or_insert(true);
        }
        for tp in forgotten {
            session.partitions.remove(tp);
        }
        let mut partitions = Vec::from_iter(session.partitions.keys().copied());
        let turn = usize::try_from(session.epoch).unwrap_or(0).checked_rem(partitions.len());
        partitions.rotate_left(turn.unwrap_or(0));
        partitions
    }

    /// Whether a response lists a partition that has no records. It does if the partition is new, has an error, or had
    /// an error in the previous response.
    pub fn lists(&mut self, member: &str, tp: TopicPartition, has_error: bool) -> bool {
        let is_due = self.sessions.get_mut(member).and_then(|session| session.partitions.get_mut(&tp));
        is_due.is_some_and(|is_due| std::mem::replace(is_due, has_error)) || has_error
    }

    pub(super) fn session_event(&self, member: &str) -> ShareSession {
        ShareSession { group: self.group.clone(), member: member.to_owned() }
    }
}

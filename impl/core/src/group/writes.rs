//! Appends a step's records, and continues the step's work once they are committed or have failed.

use std::collections::BTreeMap;

use bellwether_trace::{Event, GroupOffset, GroupReply, GroupStable, OffsetFetch, Rule};
use bellwether_wire::ResponseError;
use bellwether_wire::coordinator::GroupRecord;
use bytes::Bytes;

use super::classic::Waiter;
use super::generation::NewGeneration;
use super::heartbeat::Written;
use super::join::StaticRejoin;
use super::{Group, GroupCoordinator, GroupEffect, GroupResponse, StepContext, Timer};
use crate::Token;

/// What to do once an append is committed, or has failed.
#[derive(Debug)]
pub(super) enum Continuation {
    /// Nothing waits for the append.
    Nothing,
    /// There is more to expire than fits in one append.
    ExpireMore,
    /// Sends this response.
    Reply(Token, GroupResponse),
    /// Sends the response to a request that has written records, with the event `group-reply`.
    Stored(Token, GroupResponse),
    /// Sends the response to an OffsetFetch, which shows these offsets.
    Fetched { token: Token, response: GroupResponse, group: String, shown: Vec<GroupOffset> },
    /// A classic group was created; `before` is the group that it replaced.
    NewGroup { group: String, joining: Waiter, before: Option<Box<Group>> },
    /// Tells the members of a classic group their new generation.
    Generation(NewGeneration),
    /// Applies the leader's assignment; `start` is the group's `assigned_at`.
    Sync { group: String, generation: i32, start: i64, assignment: BTreeMap<String, Bytes> },
    /// Sends a member the assignment that was in the loaded log.
    Loaded { token: Token, response: GroupResponse, assignment: GroupStable },
    /// Completes the JoinGroup of a static member that has returned with a new member id.
    StaticRejoin(Box<StaticRejoin>),
}

impl GroupCoordinator {
    /// Responds to a request when the state that it writes or shows is committed, or immediately if it is refused.
    pub(super) fn reply(
        &mut self,
        at: &StepContext<'_>,
        token: Token,
        outcome: Result<Written, GroupResponse>,
        fx: &mut Vec<GroupEffect>,
    ) {
        match outcome {
            Ok((records, response)) => {
                let then = if records.is_empty() {
                    Continuation::Reply(token, response)
                } else {
                    Continuation::Stored(token, response)
                };
                self.write(at, records, true, then, fx);
            }
            Err(response) => fx.push(GroupEffect::Reply { token, response }),
        }
    }

    /// Requests an append of `records`, and runs `then` after their commit. Without records, `then` waits for the
    /// commit of all earlier ones. With `replay`, the records are applied to the state once they are in the log.
    /// Otherwise the caller has already changed the state.
    pub(super) fn write(
        &mut self,
        at: &StepContext<'_>,
        records: Vec<GroupRecord>,
        replay: bool,
        then: Continuation,
        fx: &mut Vec<GroupEffect>,
    ) {
        self.write_for(at, None, records, replay, then, fx);
    }

    /// [`GroupCoordinator::write`] for records that may belong to a producer's transaction.
    pub(super) fn write_for(
        &mut self,
        at: &StepContext<'_>,
        producer: Option<i64>,
        records: Vec<GroupRecord>,
        replay: bool,
        then: Continuation,
        fx: &mut Vec<GroupEffect>,
    ) {
        let Ok(encoded) = records.iter().map(GroupRecord::encode).collect::<Result<Vec<_>, _>>() else {
            return self.failed(at, then, ResponseError::UnknownServerError, fx);
        };
        if records.is_empty() {
            if let Some(then) = self.commits.after_append(then) {
                self.wait(at, then, fx);
            }
            return;
        }
        fx.push(GroupEffect::Append { records: encoded });
        if let Some(GroupRecord::GroupMetadata { group, value: Some(value) }) = records.last() {
            self.appending = Some((group.clone(), value.clone()));
        }
        let replay = if replay { records.into_iter().map(|record| (producer, record)).collect() } else { Vec::new() };
        self.commits.append(replay, then);
    }

    /// The outcome of the append that the last step requested: the offset after its last record, or the error.
    pub fn appended(&mut self, at: &StepContext<'_>, outcome: Result<i64, ResponseError>, fx: &mut Vec<GroupEffect>) {
        let Some((replay, then)) = self.commits.appended(outcome.ok()) else { return };
        let classic_record = self.appending.take();
        match outcome {
            Ok(_) => {
                // A downgrade needs the consumer group's members, so it is prepared before the records delete them.
                let turned = replay.iter().find_map(|(_, record)| self.turned_classic(at, record));
                replay.iter().for_each(|(_, record)| self.remember_member(record));
                replay.into_iter().for_each(|(producer, record)| self.load_from(producer, record));
                if let Some((id, group)) = turned {
                    self.finish_downgrade(at, &id, group, fx);
                }
                if let Some((id, value)) = classic_record
                    && let Some(Group::Classic(group)) = self.groups.get_mut(&id)
                {
                    group.stored = Some(Box::new(value));
                }
                then.into_iter().for_each(|then| self.wait(at, then, fx));
            }
            Err(error) => {
                self.trace(Event::GroupRefused { tp: self.tp }, fx);
                then.into_iter().for_each(|then| self.failed(at, then, error, fx));
            }
        }
    }

    /// Continues with `then` once everything written so far is committed.
    fn wait(&mut self, at: &StepContext<'_>, then: Continuation, fx: &mut Vec<GroupEffect>) {
        let committed = self.commits.is_committed();
        let goes_on = match then {
            Continuation::Fetched { .. } => self.rules.holds(Rule::OffsetsFetchCommitted, committed),
            Continuation::Loaded { .. } => self.rules.holds(Rule::GroupSyncCommitted, committed),
            _ => self.rules.holds(Rule::CoordinatorReplyCommitted, committed),
        };
        if goes_on {
            return self.committed(at, then, self.commits.end(), fx);
        }
        self.commits.wait(at.now + self.config.offsets_commit_timeout_ms, then);
    }

    /// The partition's high watermark.
    pub fn high_watermark(&mut self, at: &StepContext<'_>, high_watermark: i64, fx: &mut Vec<GroupEffect>) {
        self.commits.commit(high_watermark);
        self.uncommitted.commit(high_watermark);
        while let Some((then, until)) = self.commits.next_committed() {
            self.committed(at, then, until, fx);
        }
    }

    /// Runs a continuation whose records, up to the offset `end`, are committed.
    pub(super) fn committed(&mut self, at: &StepContext<'_>, then: Continuation, end: i64, fx: &mut Vec<GroupEffect>) {
        match then {
            Continuation::Nothing | Continuation::NewGroup { .. } => {}
            Continuation::ExpireMore => self.timers.set(Timer::Expiration, at.now),
            // A deposed coordinator may refuse an OffsetFetch only because it does not know the member's current epoch.
            Continuation::Reply(token, response @ GroupResponse::Fetch(_)) => {
                self.held.respond(Rule::OffsetsFetchCurrent, None, token, response, fx);
            }
            Continuation::Reply(token, response) => fx.push(GroupEffect::Reply { token, response }),
            Continuation::Stored(token, response) => {
                self.trace(Event::GroupReply(GroupReply { tp: self.tp, end }), fx);
                fx.push(GroupEffect::Reply { token, response });
            }
            Continuation::Fetched { token, response, group, shown: offsets } => {
                let event = Event::OffsetFetch(OffsetFetch { tp: self.tp, group, end, offsets });
                self.held.respond(Rule::OffsetsFetchCurrent, Some(event), token, response, fx);
            }
            Continuation::Generation(generation) => self.generation_stored(at, generation, end, fx),
            Continuation::Sync { group, generation, start, assignment } => {
                self.synced(at, &group, (generation, start), assignment, end, fx);
            }
            Continuation::Loaded { token, response, assignment } => {
                self.trace(Event::GroupStable(assignment), fx);
                fx.push(GroupEffect::Reply { token, response });
            }
            Continuation::StaticRejoin(rejoin) => self.static_rejoined(at, &rejoin, fx),
        }
    }

    /// Runs a continuation whose append has failed, or was not committed in time.
    pub(super) fn failed(
        &mut self,
        at: &StepContext<'_>,
        then: Continuation,
        error: ResponseError,
        fx: &mut Vec<GroupEffect>,
    ) {
        match then {
            Continuation::Nothing | Continuation::ExpireMore => {}
            Continuation::Reply(token, response)
            | Continuation::Stored(token, response)
            | Continuation::Fetched { token, response, .. }
            | Continuation::Loaded { token, response, .. } => {
                fx.push(GroupEffect::Reply { token, response: response.failed(error) });
            }
            Continuation::NewGroup { group, joining, before } => self.not_created(&group, &joining, before, error, fx),
            Continuation::Generation(generation) => self.generation_not_stored(at, generation, error, fx),
            Continuation::Sync { group, start, .. } => self.not_synced(at, &group, start, error, fx),
            Continuation::StaticRejoin(rejoin) => self.static_not_rejoined(at, *rejoin, error, fx),
        }
    }
}

//! What happened in one run of a schedule: what the clients reported, and what the cluster showed.

use std::collections::BTreeSet;
use std::fmt;
use std::ops::Range;
use std::time::Instant;

use crate::report::{Event, Read};

#[derive(Debug, Default)]
pub(super) struct History {
    /// Every client process, in the order of their starts.
    pub(super) processes: Vec<Process>,
    /// Every record that a producer was given, by its number.
    pub(super) sent: Vec<Sent>,
    /// The group, as its coordinator described it a few times a second.
    pub(super) descriptions: Vec<Description>,
    /// When each broker that was stopped or killed had exited.
    pub(super) broker_exits: Vec<Instant>,
    /// Each time from the deletion of the topic until it existed again.
    pub(super) deletions: Vec<Deletion>,
    /// The topic's committed records after the last step. None if the run has ended early.
    pub(super) stored: Option<Vec<Read>>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Role {
    Producer,
    Member(i32),
}

impl fmt::Display for Role {
    /// The client id, which is also the transactional id or the instance id.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Role::Producer => write!(f, "producer"),
            Role::Member(number) => write!(f, "member-{number}"),
        }
    }
}

#[derive(Debug)]
pub(super) struct Process {
    pub(super) role: Role,
    pub(super) started: Instant,
    /// When the process was told to close, was killed, or exited by itself.
    pub(super) ended: Option<Instant>,
    /// The error with which it has exited.
    pub(super) error: Option<String>,
    pub(super) events: Vec<(Instant, Event)>,
    /// Its standard error. Empty until the run has ended.
    pub(super) log: String,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Sent {
    /// Whether the producer was told to abort the record's transaction.
    pub(super) is_aborted: bool,
    /// The partition in the acknowledgement, or the error. None until the producer reports either.
    pub(super) result: Option<Result<i32, String>>,
}

#[derive(Debug)]
pub(super) struct Description {
    pub(super) at: Instant,
    pub(super) is_stable: bool,
    pub(super) members: Vec<Listed>,
}

/// A member in a description.
#[derive(Debug)]
pub(super) struct Listed {
    pub(super) client_id: String,
    pub(super) member_id: String,
}

#[derive(Debug)]
pub(super) struct Deletion {
    pub(super) began: Instant,
    /// None while the topic is missing.
    pub(super) ended: Option<Instant>,
    /// Whether the group and the transactions went too, because the broker had them in memory.
    pub(super) is_total: bool,
    /// The number of records that producers had been given when the topic existed again.
    pub(super) sent_before: usize,
}

impl Description {
    pub(super) fn lists(&self, member_id: &str) -> bool {
        self.members.iter().any(|member| member.member_id == member_id)
    }
}

impl History {
    /// Notes that the topic exists again.
    pub(super) fn end_deletion(&mut self) {
        if let Some(deletion) = self.deletions.last_mut() {
            deletion.ended = Some(Instant::now());
            deletion.sent_before = self.sent.len();
        }
    }

    /// The member id of a process in a description. Its predecessor may still be listed under the same client id.
    pub(super) fn member_id<'a>(&self, process: &Process, description: &'a Description) -> Option<&'a str> {
        let earlier = || self.descriptions.iter().take_while(|earlier| earlier.at < process.started);
        let client_id = process.role.to_string();
        let same_client = description.members.iter().filter(|member| member.client_id == client_id);
        same_client.map(|member| member.member_id.as_str()).find(|id| !earlier().any(|earlier| earlier.lists(id)))
    }

    /// Whether the process is missing in the descriptions just before and just after `at`.
    pub(super) fn is_outside_the_group(&self, process: &Process, at: Instant) -> bool {
        let around = self.descriptions.windows(2).find(|pair| pair[0].at <= at && at < pair[1].at);
        around.is_some_and(|pair| pair.iter().all(|description| self.member_id(process, description).is_none()))
    }

    /// Whether a member has been started for a second time.
    pub(super) fn has_restarted_a_member(&self) -> bool {
        let members = self.processes.iter().map(|process| process.role).filter(|role| *role != Role::Producer);
        members.clone().any(|role| members.clone().filter(|other| *other == role).count() > 1)
    }

    /// The members that run, but are missing in the latest description.
    pub(super) fn not_joined(&self) -> Vec<Role> {
        let running = self.processes.iter().filter(|process| process.role != Role::Producer && process.ended.is_none());
        let has_joined = |process| self.descriptions.last().and_then(|last| self.member_id(process, last)).is_some();
        running.filter(|process| !has_joined(process)).map(|process| process.role).collect()
    }

    /// Whether a description after `since` shows a stable group with all members that run.
    pub(super) fn is_stable(&self, since: Instant) -> bool {
        self.descriptions.last().is_some_and(|last| last.at > since && last.is_stable) && self.not_joined().is_empty()
    }

    /// Every record that a member has read, with the time.
    pub(super) fn reads(&self) -> impl Iterator<Item = (Instant, &Read)> {
        self.processes.iter().flat_map(|process| &process.events).filter_map(|(at, event)| match event {
            Event::Read(read) => Some((*at, read)),
            _ => None,
        })
    }

    /// The partitions of an acknowledged batch in which the group has read neither that batch nor a later one.
    pub(super) fn unread_partitions(&self, batch: &Range<usize>) -> BTreeSet<i32> {
        let mut unread: BTreeSet<i32> =
            self.sent[batch.clone()].iter().filter_map(|sent| sent.result.clone()?.ok()).collect();
        for (_, read) in self.reads() {
            if read.number.as_ref().is_ok_and(|number| *number >= batch.start) {
                unread.remove(&read.partition);
            }
        }
        unread
    }
}

//! What happened in one run of a schedule: what the clients reported, and what the cluster showed.

use std::collections::BTreeSet;
use std::fmt;
use std::ops::Range;
use std::time::Instant;

use crate::report::{Acknowledged, Event, Read};

#[derive(Debug, Default)]
pub(super) struct History {
    /// Every client process, in the order of their starts.
    pub(super) processes: Vec<Process>,
    /// Every record that a producer was given, by its number.
    pub(super) sent: Vec<Sent>,
    /// The number of the first record in the last batch.
    pub(super) last_batch: usize,
    /// The group, as its coordinator described it a few times a second.
    pub(super) descriptions: Vec<Description>,
    /// Each time from the deletion of the topic until it existed again.
    pub(super) deletions: Vec<Deletion>,
    /// The topic at the end of the run. None if it could not be read.
    pub(super) stored_at_the_end: Option<Stored>,
}

/// A record, and its place in the topic.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Record {
    pub(super) partition: i32,
    pub(super) offset: i64,
    pub(super) number: usize,
}

impl fmt::Display for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "record {} at {}@{}", self.number, self.partition, self.offset)
    }
}

/// The topic's committed records, as we have read them ourselves.
#[derive(Debug)]
pub(super) struct Stored {
    /// The records below this number had their results when we began to read.
    pub(super) settled: usize,
    pub(super) records: Vec<Record>,
    /// The partition and the first offset of each leader epoch.
    pub(super) epoch_starts: Vec<(i32, i64)>,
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
}

#[derive(Clone, Debug, Default)]
pub(super) struct Sent {
    /// Whether the producer was told to abort the record's transaction.
    pub(super) is_aborted: bool,
    /// The acknowledgement or the error. None until the producer reports either.
    pub(super) result: Option<Result<Acknowledged, String>>,
}

impl Sent {
    pub(super) fn acknowledged(&self) -> Option<&Acknowledged> {
        self.result.as_ref()?.as_ref().ok()
    }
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
    /// The records that may have reached the old topic, the new one, or both.
    pub(super) in_flight: Range<usize>,
    /// The topic just before. None if a broker was down.
    pub(super) stored: Option<Stored>,
}

impl Deletion {
    /// Whether the process ran during the deletion.
    pub(super) fn overlaps(&self, process: &Process) -> bool {
        process.ended.is_none_or(|exited| self.began <= exited)
            && self.ended.is_none_or(|ended| process.started <= ended)
    }
}

impl Description {
    pub(super) fn lists(&self, member_id: &str) -> bool {
        self.members.iter().any(|member| member.member_id == member_id)
    }
}

impl History {
    /// The number of the first record that may still be in flight. A producer has one batch at a time, so that record
    /// is in the last batch. The records of a producer that was killed never get a result.
    pub(super) fn settled(&self) -> usize {
        (self.last_batch..self.sent.len()).find(|number| self.sent[*number].result.is_none()).unwrap_or(self.sent.len())
    }

    pub(super) fn begin_deletion(&mut self, is_total: bool, stored: Option<Stored>) {
        let in_flight = self.settled()..usize::MAX;
        self.deletions.push(Deletion { began: Instant::now(), ended: None, is_total, in_flight, stored });
    }

    /// Notes that the topic exists again.
    pub(super) fn end_deletion(&mut self) {
        if let Some(deletion) = self.deletions.last_mut() {
            deletion.ended = Some(Instant::now());
            deletion.in_flight.end = self.sent.len();
        }
    }

    /// The first life of the topic that a record can have reached. Lives are counted from 0.
    pub(super) fn first_life_of(&self, number: usize) -> usize {
        self.deletions.iter().take_while(|deletion| deletion.in_flight.end <= number).count()
    }

    /// The only life of the topic that a record can have reached. None if it was in flight during a deletion.
    pub(super) fn life_of(&self, number: usize) -> Option<usize> {
        let was_in_flight = self.deletions.iter().any(|deletion| deletion.in_flight.contains(&number));
        (!was_in_flight).then(|| self.first_life_of(number))
    }

    /// The life of the topic at a time. None during a deletion.
    pub(super) fn life_at(&self, at: Instant) -> Option<usize> {
        let has_ended = |deletion: &&Deletion| deletion.ended.is_some_and(|ended| ended < at);
        let life = self.deletions.iter().take_while(has_ended).count();
        self.deletions.get(life).is_none_or(|next| at < next.began).then_some(life)
    }

    /// The topic at the end of one of its lives.
    pub(super) fn stored(&self, life: usize) -> Option<&Stored> {
        self.deletions.get(life).map_or(&self.stored_at_the_end, |deletion| &deletion.stored).as_ref()
    }

    /// The member id of a process in a description. Its predecessor may still be listed under the same client id.
    pub(super) fn member_id<'a>(&self, process: &Process, description: &'a Description) -> Option<&'a str> {
        let earlier = || self.descriptions.iter().take_while(|earlier| earlier.at < process.started);
        let client_id = process.role.to_string();
        let same_client = description.members.iter().filter(|member| member.client_id == client_id);
        same_client.map(|member| member.member_id.as_str()).find(|id| !earlier().any(|earlier| earlier.lists(id)))
    }

    /// Whether the group has removed the process before `at`, and has not been stable with it since. A member that has
    /// asked to join again goes on reading its old partitions until it gets new ones.
    pub(super) fn is_removed(&self, process: &Process, at: Instant) -> bool {
        let (mut was_listed, mut is_removed) = (false, false);
        for description in self.descriptions.iter().take_while(|description| description.at <= at) {
            if self.member_id(process, description).is_none() {
                is_removed = was_listed;
            } else {
                was_listed = true;
                is_removed &= !description.is_stable;
            }
        }
        is_removed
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

    /// What the members have reported, in order of time. Each event comes with the position of its process.
    pub(super) fn events(&self) -> Vec<(Instant, usize, &Event)> {
        let mut events = Vec::new();
        for (position, process) in self.processes.iter().enumerate() {
            events.extend(process.events.iter().map(|(at, event)| (*at, position, event)));
        }
        events.sort_by_key(|(at, ..)| *at);
        events
    }

    /// Every record that a member has read.
    pub(super) fn reads(&self) -> impl Iterator<Item = Record> {
        self.processes.iter().flat_map(|process| &process.events).filter_map(|(_, event)| match *event {
            Event::Read(Read { partition, offset, number: Ok(number) }) => Some(Record { partition, offset, number }),
            _ => None,
        })
    }

    pub(super) fn acknowledged(&self) -> impl Iterator<Item = &Acknowledged> {
        self.sent.iter().filter_map(Sent::acknowledged)
    }

    /// The partitions of an acknowledged batch in which the group has read neither that batch nor a later one.
    pub(super) fn unread_partitions(&self, batch: &Range<usize>) -> BTreeSet<i32> {
        let acknowledged = self.sent[batch.clone()].iter().filter_map(Sent::acknowledged);
        let mut unread: BTreeSet<i32> = acknowledged.map(|record| record.partition).collect();
        for record in self.reads().filter(|record| record.number >= batch.start) {
            unread.remove(&record.partition);
        }
        unread
    }
}

impl fmt::Display for History {
    /// A line for each thing that the judge sees, for whoever has to explain a failure.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut lines = Vec::new();
        for (position, process) in self.processes.iter().enumerate() {
            let name = format!("{position}-{}", process.role);
            lines.push((process.started, format!("{name} starts")));
            lines.extend(process.events.iter().map(|(at, event)| (*at, format!("{name}: {event:?}"))));
            lines.extend(process.ended.map(|at| (at, format!("{name} ends, with the error {:?}", process.error))));
        }
        for Description { at, is_stable, members } in &self.descriptions {
            let ids = Vec::from_iter(members.iter().map(|member| &member.member_id));
            lines.push((*at, format!("the group is {}: {ids:?}", if *is_stable { "stable" } else { "not stable" })));
        }
        for Deletion { began, ended, in_flight, stored, .. } in &self.deletions {
            lines.push((*began, format!("the topic is deleted, with records {in_flight:?} in flight: {stored:?}")));
            lines.extend(ended.map(|at| (at, "the topic exists again".to_owned())));
        }
        lines.sort_by_key(|(at, _)| *at);
        for (at, line) in &lines {
            writeln!(f, "{:7.3} s: {line}", (*at - lines[0].0).as_secs_f64())?;
        }
        (0..).zip(&self.sent).try_for_each(|(number, sent)| writeln!(f, "record {number}: {sent:?}"))?;
        writeln!(f, "at the end: {:?}", self.stored_at_the_end)
    }
}

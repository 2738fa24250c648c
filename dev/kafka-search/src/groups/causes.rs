//! Notes what Kafka has done that may explain a later failure. Only a failure with the matching symptom is explained.

use std::collections::BTreeMap;

use bellwether_wire::ResponseError;
use bellwether_wire::coordinator::GroupRecord;

use super::compare::{Difference, WRITE_TIMEOUT_MS};
use super::kafka::{Input, Turn};
use super::log::{Log, Record};
use super::messages::{Body, Request, Response};
use super::ours::{Described, member_id};
use super::step::Protocol::{Classic, Consumer, Share};
use super::view::View;
use super::world::Context;

#[derive(Default)]
pub struct Causes {
    /// When a timer first removed each member, while the followers did not fetch.
    expired: BTreeMap<String, u64>,
    /// An initialisation of a share group has overlapped with another change, or a record of it was refused.
    has_slow_initialisation: bool,
    /// The JoinGroup of a consumer group's member was committed in a later step, or its append has failed.
    has_slow_join: bool,
    /// A stable classic group has lost members, and has stayed stable.
    has_lost_members: bool,
    /// The end of the records that have last changed the type of the group, until they are committed.
    new_type_end: Option<usize>,
}

fn decoded(records: &[Record]) -> impl DoubleEndedIterator<Item = GroupRecord> {
    records.iter().filter_map(|record| GroupRecord::decode(&record.key, record.value.as_ref()).ok())
}

impl Causes {
    pub fn note(&mut self, at: &Context, input: Input, turn: &Turn, log: &Log) {
        let Turn { before, after, records, responses, .. } = turn;
        if at.is_held && !after.is(Classic) && matches!(input, Input::EndSession(_) | Input::Wait(_)) {
            for id in before.members_without(after) {
                self.expired.entry(id).or_insert(at.now);
            }
        }
        if after.is(Share) && !records.is_empty() {
            let initialises = |some| decoded(some).any(|record| matches!(record, GroupRecord::SharePartitions { .. }));
            let uncommitted = log.records.get(log.high_watermark..log.offset(at.step)).unwrap_or_default();
            self.has_slow_initialisation |= initialises(uncommitted) || at.refuses && initialises(records);
        }
        let new_type_end = (before.protocol != after.protocol).then(|| log.end());
        self.new_type_end = new_type_end.or(self.new_type_end).filter(|end| *end > log.high_watermark);
        let joins = responses.iter().any(|(token, _)| matches!(at.requests[*token].body, Body::Join { .. }));
        self.has_slow_join |= joins && after.is(Consumer) && (!at.has_sent || at.refuses);
        let is_stable = [before, after].iter().all(|view| view.is(Classic) && view.state == "Stable");
        self.has_lost_members = is_stable
            && (self.has_lost_members || after.members.len() < before.members.len() && !matches!(input, Input::Load));
    }

    /// Explains a difference between the two groups.
    pub fn of_groups(&self, at: &Context, kafka: &View, ours: &Described) -> Option<Difference> {
        let is_gone = |id: &String| !kafka.members.contains_key(id) && ours.members.contains_key(&member_id(id));
        if let Some((id, _)) =
            self.expired.iter().find(|(id, since)| is_gone(id) && at.now > **since + WRITE_TIMEOUT_MS)
        {
            return Some(Difference::Other(
                "a member that has returned is removed again".into(),
                format!("Kafka has removed {id}"),
            ));
        }
        (self.has_slow_join && !at.has_sent).then_some(Difference::Declared("comparisons ended by broker.group-timers"))
    }

    /// Explains a difference between two responses.
    pub fn of_responses(&self, request: &Request, both: [&Response; 2]) -> Option<Difference> {
        let is_accepted = both.iter().all(|response| response.error.is_none() || response.is_retriable());
        let has_no_group = both.map(|response| response.error)
            == [Some(ResponseError::GroupIdNotFound), Some(ResponseError::UnknownMemberId)];
        let why = match request.body {
            Body::Heartbeat { .. } if request.from.protocol != Classic && has_no_group => {
                "comparisons ended by broker.members-of-a-lost-group"
            }
            Body::Heartbeat { .. } if request.from.protocol == Share && is_accepted && self.has_slow_initialisation => {
                "comparisons ended by broker.share-timing"
            }
            Body::Fetch { stable: false, .. } if !is_accepted && self.new_type_end.is_some() => {
                "comparisons ended by broker.coordinator-reads-wait"
            }
            _ => return None,
        };
        Some(Difference::Declared(why))
    }

    /// The fields of a classic group that its whole log will not restore, and why.
    pub fn of_load(&self, view: &View, log: &Log, max_size: usize) -> Option<(&'static [&'static str], &'static str)> {
        let mut stored = decoded(&log.records).rev().filter_map(|record| match record {
            GroupRecord::GroupMetadata { value, .. } => Some(value.map(|group| {
                (group.generation, Vec::from_iter(group.members.into_iter().map(|member| member.member_id)))
            })),
            _ => None,
        });
        if !view.is(Classic) {
            None
        } else if view.members.len() > max_size {
            Some((&["state"], "a stable group has more members than group.max.size"))
        } else if self.has_lost_members {
            Some((&["leaderId", "members"], "a stable group has lost members without a rebalance"))
        } else {
            let last = stored.next()?;
            (stored.next()? == last).then_some((&["members"], "a generation has a second assignment"))
        }
    }
}

//! Describes a turn of Kafka as trace events: from the request, the records, and the group before and after it.

use bellwether_model_tests::scenarios::OFFSETS as TP;
use bellwether_trace::{
    self as trace, ErrorCode, Event, Joining, LoadedMember, ShareGroupChange, Target, TopicPartition,
};
use bellwether_wire::ResponseError;
use bellwether_wire::coordinator::GroupRecord;

use super::GROUP;
use super::messages::{Body, Request, Sender};
use super::step::Protocol::{Classic, Consumer, Share};
use super::subscriptions;
use super::topics::{self, Topics};
use super::view::View;

/// The errors that traces show.
const REFUSALS: [ErrorCode; 7] = [
    ErrorCode::IllegalGeneration,
    ErrorCode::UnknownMemberId,
    ErrorCode::RebalanceInProgress,
    ErrorCode::FencedInstanceId,
    ErrorCode::FencedMemberEpoch,
    ErrorCode::UnreleasedInstanceId,
    ErrorCode::StaleMemberEpoch,
];

pub struct Change<'a> {
    pub before: &'a View,
    pub after: &'a View,
    /// The request that has caused it, unless Kafka has refused that.
    pub request: Option<&'a Request>,
    pub records: &'a [GroupRecord],
    pub topics: &'a Topics,
}

pub fn name() -> trace::GroupName {
    trace::GroupName { tp: TP, group: GROUP.into() }
}

fn targets(view: &View) -> Vec<Target> {
    let owners = view.members.iter().filter(|(_, member)| !member.target.is_empty());
    owners.map(|(id, member)| Target { member: id.clone(), partitions: member.target.clone() }).collect()
}

fn generation(view: &View) -> trace::GroupGeneration {
    let (members, topics) = (view.members.keys().cloned().collect(), view.topics.clone());
    trace::GroupGeneration { tp: TP, group: GROUP.into(), generation: view.epoch, members, topics }
}

fn heartbeat(from: &Sender, owned: Option<Vec<TopicPartition>>, error: ErrorCode) -> trace::GroupHeartbeat {
    let (Sender { member, instance, epoch, .. }, group) = (from.clone(), GROUP.into());
    let (unsubscribed, about, group_epoch, target, state) = Default::default();
    trace::GroupHeartbeat {
        tp: TP,
        group,
        member,
        instance,
        epoch,
        owned,
        error,
        unsubscribed,
        about,
        group_epoch,
        target,
        state,
    }
}

fn sync(from: &Sender, error: ErrorCode) -> Event {
    let Sender { member, instance, epoch, .. } = from.clone();
    Event::GroupSync(trace::GroupSync { tp: TP, group: GROUP.into(), member, instance, generation: epoch, error })
}

fn commit(from: &Sender, producer: Option<i64>, error: ErrorCode, offsets: Vec<trace::GroupOffset>) -> Event {
    let Sender { member, instance, epoch, .. } = from.clone();
    let commit = trace::OffsetCommit { tp: TP, group: GROUP.into(), member, instance, epoch, error, offsets };
    match producer {
        Some(producer) => Event::TxnOffsetCommit(trace::TxnOffsetCommit { producer, commit }),
        None => Event::OffsetCommit(commit),
    }
}

fn removal(members: Vec<String>, group_epoch: Option<i32>) -> Option<Event> {
    (!members.is_empty())
        .then(|| Event::GroupRemove(trace::GroupRemove { tp: TP, group: GROUP.into(), members, group_epoch }))
}

pub fn loaded(view: &View, leader_epoch: i32, log_end: i64) -> [Event; 2] {
    let members = view.members.iter().map(|(id, m)| LoadedMember {
        member: id.clone(),
        instance: m.instance.clone(),
        state: m.progress.clone(),
    });
    let (consumer, epoch, offsets) = (view.is(Consumer), view.epoch, view.offsets.clone());
    let group = trace::LoadedGroup { group: GROUP.into(), consumer, epoch, members: members.collect(), offsets };
    let groups = Vec::from_iter((consumer || view.is(Classic)).then_some(group));
    let assignment = view.is(Classic).then(|| trace::GroupAssignment {
        group: GROUP.into(),
        generation: epoch,
        members: targets(view),
    });
    let owners =
        trace::GroupOwners { tp: TP, assignments: Vec::from_iter(assignment.filter(|a| !a.members.is_empty())) };
    [Event::GroupLoad(trace::GroupLoad { tp: TP, leader_epoch, log_end, groups }), Event::GroupOwners(owners)]
}

/// The event of a request that Kafka has refused, if traces have one.
pub fn refusal(view: &View, Request { from, body }: &Request, error: ResponseError) -> Option<Event> {
    let error = REFUSALS.into_iter().find(|known| known.code() == error.code())?;
    match body {
        Body::Commit { producer, .. } => Some(commit(from, *producer, error, Vec::new())),
        _ if !view.is(from.protocol) => None,
        Body::Sync(_) => Some(sync(from, error)),
        Body::ClassicHeartbeat if error != ErrorCode::RebalanceInProgress || from.epoch != view.epoch => {
            Some(Event::GroupHeartbeat(heartbeat(from, None, error)))
        }
        Body::Heartbeat { owned } if view.is(Consumer) => {
            Some(Event::GroupHeartbeat(heartbeat(from, owned.clone(), error)))
        }
        _ => None,
    }
}

impl Change<'_> {
    /// The events up to the append.
    pub fn events(&self) -> anyhow::Result<Vec<Event>> {
        let Change { before, after, records, .. } = *self;
        let (mut stored, mut deleted) = (Vec::new(), Vec::new());
        for record in records {
            if let GroupRecord::OffsetCommit { topic, partition, value, .. } = record {
                let partition = TopicPartition {
                    topic: self.topic_of_offset(topic, *partition, value.is_none()),
                    partition: *partition,
                };
                match value {
                    Some(value) => stored.push(trace::GroupOffset { partition, offset: value.offset }),
                    None => deleted.push(partition),
                }
            }
        }
        deleted.sort();
        let group = GROUP.into();
        Ok(match self.request {
            Some(Request { from, body: Body::Commit { producer, .. } }) => {
                vec![commit(from, *producer, ErrorCode::None, stored)]
            }
            _ if before.is(Share) || after.is(Share) => Vec::from_iter(self.share()),
            _ if after.protocol.is_none() && !records.is_empty() => {
                vec![Event::GroupDelete(trace::GroupDelete { tp: TP, group, records: records.len() as i64 })]
            }
            _ if !deleted.is_empty() => {
                vec![Event::OffsetDelete(trace::OffsetDelete { tp: TP, group, partitions: deleted })]
            }
            _ if after.is(Consumer) => self.consumer(),
            _ if after.is(Classic) && before.is(Classic) => self.classic(before)?,
            _ if after.is(Classic) && !before.members.is_empty() => vec![Event::GroupDowngrade(generation(after))],
            _ if after.is(Classic) && !records.is_empty() => {
                [vec![Event::GroupNew(name())], self.classic(&View::default())?].concat()
            }
            _ => Vec::new(),
        })
    }

    /// A key has only the topic's name, and a tombstone may be for a topic that is gone.
    fn topic_of_offset(&self, topic: &str, partition: i32, is_tombstone: bool) -> trace::TopicId {
        let mut known = self.before.offsets.iter().map(|offset| offset.partition);
        let old = known.find(|p| is_tombstone && topics::name(p.topic) == topic && p.partition == partition);
        old.map(|p| p.topic).or(self.topics.id(topic)).unwrap_or(topics::FIRST_U)
    }

    /// The id of the request's sender, which may be new.
    fn sender(&self, from: &Sender) -> Option<String> {
        if from.member.is_empty() { self.after.members_without(self.before).pop() } else { Some(from.member.clone()) }
    }

    fn classic(&self, before: &View) -> anyhow::Result<Vec<Event>> {
        let (after, mut events) = (self.after, Vec::new());
        let replaced = before.static_member().filter(|old| after.static_member().is_some_and(|new| new != *old));
        let join = |member: &String, joining| {
            let (instance, replaces) = (after.members[member].instance.clone(), replaced.cloned());
            Event::GroupJoin(trace::GroupJoin {
                tp: TP,
                group: GROUP.into(),
                member: member.clone(),
                instance,
                replaces,
                joining,
            })
        };
        match self.request {
            Some(Request { from, body: Body::Join { metadata, .. } }) => {
                let waits =
                    |id: &String| after.members.get(id).is_some_and(|m| m.is_joining || after.epoch != before.epoch);
                let joining = if after.state == "Stable" { Joining::Stored } else { Joining::Waits };
                if let Some(id) = self.sender(from)
                    && let Some(known) = before.members.get(replaced.unwrap_or(&id))
                    && let Some(mut change) = subscriptions::change(self.topics, &id, known, metadata)?
                {
                    change.interrupts &= replaced.is_some() && before.state == "Stable";
                    change.rebalances = waits(&id) && joining == Joining::Waits;
                    events.push(Event::GroupSubscribe(change));
                }
                events.extend(self.sender(from).filter(waits).map(|id| join(&id, joining)));
            }
            Some(Request { from, body: Body::Sync(sent) }) => {
                if let [GroupRecord::GroupMetadata { value: Some(value), .. }] = self.records {
                    // The record lacks the clients outside the group that the accepted assignment names.
                    let mut members =
                        Vec::from_iter(sent.iter().filter(|t| !after.members.contains_key(&t.member)).cloned());
                    for stored in &value.members {
                        members.push(Target {
                            member: stored.member_id.clone(),
                            partitions: self.topics.decode(&stored.assignment)?,
                        });
                    }
                    members.retain(|target| !target.partitions.is_empty());
                    members.sort_by(|a, b| a.member.cmp(&b.member));
                    let assignment =
                        trace::GroupAssignment { group: GROUP.into(), generation: value.generation, members };
                    let assign = trace::GroupAssign { tp: TP, assignment };
                    events.extend([sync(from, ErrorCode::None), Event::GroupAssign(assign)]);
                } else if from.epoch != after.epoch {
                    events.push(sync(from, ErrorCode::None));
                }
            }
            Some(Request { from, body: Body::ClassicHeartbeat }) if from.epoch != after.epoch => {
                events.push(Event::GroupHeartbeat(heartbeat(from, None, ErrorCode::None)));
            }
            _ => events.extend(replaced.and(after.static_member()).map(|id| join(id, Joining::Back))),
        }
        events.extend(removal(
            before.members_without(after).into_iter().filter(|id| Some(id) != replaced).collect(),
            None,
        ));
        if before.state != "PreparingRebalance" && (after.state == "PreparingRebalance" || after.epoch != before.epoch)
        {
            events.push(Event::GroupRebalance(name()));
        }
        events.extend((after.epoch != before.epoch).then(|| Event::GroupGeneration(generation(after))));
        Ok(events)
    }

    fn consumer(&self) -> Vec<Event> {
        let Change { before, after, records, .. } = *self;
        let upgrades = before.is(Classic) && !before.members.is_empty();
        let (epoch, target_epoch) = match upgrades {
            true => (before.epoch, before.epoch),
            false if before.is(Consumer) => (before.epoch, before.target_epoch),
            false => (0, 0),
        };
        let group_epoch = (after.epoch != epoch).then_some(after.epoch);
        let progress = |view: &View, id: &str| view.members.get(id).and_then(|member| member.progress.clone());
        let mut event = match self.request {
            Some(Request { from, body: Body::Heartbeat { owned } }) if from.epoch != -1 => {
                heartbeat(from, owned.clone(), ErrorCode::None)
            }
            Some(Request { from, body: Body::Join { .. } }) => {
                let member = self.sender(from).unwrap_or_default();
                let epoch = progress(before, &member).map_or(0, |known| known.epoch);
                heartbeat(&Sender { member, epoch, ..from.clone() }, Some(Vec::new()), ErrorCode::None)
            }
            _ => return Vec::from_iter(removal(before.members_without(after), group_epoch)),
        };
        (event.group_epoch, event.state) = (group_epoch, progress(after, &event.member));
        event.target = (after.target_epoch != target_epoch).then(|| targets(after));
        event.about = !records.is_empty()
            && group_epoch.is_none()
            && event.target.is_none()
            && event.state == progress(before, &event.member);
        upgrades.then(|| self.upgrade()).into_iter().chain([Event::GroupHeartbeat(event)]).collect()
    }

    /// The converted members are in their first records: the heartbeat may go on to replace one.
    fn upgrade(&self) -> Event {
        let converted = |id: &String| {
            self.records.iter().find_map(|record| match record {
                GroupRecord::CurrentAssignment { member, value: Some(value), .. } if member == id => {
                    Some(trace::GroupMember {
                        epoch: value.member_epoch,
                        previous: value.previous_member_epoch,
                        assigned: topics::flatten(value.assigned.iter().map(|(id, partitions)| (*id, partitions))),
                        classic: true,
                        ..trace::GroupMember::default()
                    })
                }
                _ => None,
            })
        };
        let members = self.before.members.iter().map(|(id, m)| LoadedMember {
            member: id.clone(),
            instance: m.instance.clone(),
            state: converted(id),
        });
        Event::GroupUpgrade(trace::GroupUpgrade {
            tp: TP,
            group: GROUP.into(),
            epoch: self.before.epoch,
            members: members.collect(),
        })
    }

    fn share(&self) -> Option<Event> {
        let (change, epoch) = match (self.before.members_without(self.after).pop(), self.request) {
            _ if self.records.is_empty() => return None,
            _ if self.after.protocol.is_none() => (ShareGroupChange::Delete, self.before.epoch),
            (Some(member), _) => (ShareGroupChange::Leave(member), self.after.epoch),
            (_, Some(Request { from, body: Body::Heartbeat { .. } })) => {
                (ShareGroupChange::Member(from.member.clone()), self.after.epoch)
            }
            _ => (ShareGroupChange::Settled, self.after.epoch),
        };
        Some(Event::ShareGroup(trace::ShareGroup { tp: TP, group: GROUP.into(), change, epoch }))
    }
}

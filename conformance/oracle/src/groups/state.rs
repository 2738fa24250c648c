//! A consumer group of any size, either as stored in the log or as held in its coordinator's memory. The names follow
//! those of the model `groups`.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use bellwether_model::groups::Phase;
use bellwether_model::groups::guards::{self, Holder, Round};
use bellwether_trace::{
    GroupMember, GroupOffset, GroupSubscribe, IntoMap as _, LoadedGroup, LoadedMember, Status, Target, TopicId,
    TopicPartition,
};

use super::pending::Pending;

/// The groups of one partition of the offsets topic, by name.
pub(super) type Groups = BTreeMap<String, Group>;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Member {
    pub instance: Option<String>,
    /// KIP-848.
    pub state: GroupMember,
    /// KIP-848: for each partition that the member owns or has yet to revoke, the member epoch in which it was
    /// assigned.
    pub since: BTreeMap<TopicPartition, i32>,
    /// KIP-848: the partitions that it has had ever since it took the place of a static member.
    pub inherited: BTreeSet<TopicPartition>,
    /// Classic: whether its JoinGroup is waiting for a response.
    pub joined: bool,
    /// Classic: its partitions in the last assignment that took effect, ascending, as far as the trace shows them.
    pub given: Vec<TopicPartition>,
    /// The partitions that it was given in its current epoch or generation, and no longer has. With all rules, there
    /// are none.
    pub lost_in_epoch: BTreeSet<TopicPartition>,
}

impl Member {
    /// Whether the partition is assigned to it, or it has yet to revoke the partition.
    pub(super) fn has(&self, partition: &TopicPartition) -> bool {
        [&self.given, &self.state.assigned, &self.state.revoking].iter().any(|of| of.binary_search(partition).is_ok())
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Committed {
    pub offset: i64,
    pub by: String,
    pub epoch: i32,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Group {
    /// Whether the group uses the KIP-848 protocol.
    pub consumer: bool,
    /// The group epoch, or the generation of a classic group.
    pub epoch: i32,
    /// KIP-848: the group epoch of the target assignment.
    pub target_epoch: i32,
    pub target: BTreeMap<String, Vec<TopicPartition>>,
    /// KIP-848: the owner of each partition, including owners that still have to revoke it.
    pub owners: BTreeMap<TopicPartition, String>,
    pub members: BTreeMap<String, Member>,
    /// The member with each `group.instance.id`.
    pub instances: BTreeMap<String, String>,
    /// KIP-848: the ids of the static members whose place another client has taken in this group epoch.
    pub replaced: BTreeSet<String>,
    /// Classic protocol only.
    pub phase: Phase,
    /// Classic: `Some` if a rebalance must begin in the same step. The flag is true if the cause is a static member's
    /// new id.
    pub owes_rebalance: Option<bool>,
    /// Classic: whether the coordinator has accepted an assignment for this generation.
    pub has_assignment: bool,
    /// Classic: the number of a generation after `epoch` that has begun without a stored assignment; 0 for none.
    pub latest_generation: i32,
    /// The change of subscription that the group's next event must carry out.
    pub subscribing: Option<GroupSubscribe>,
    /// The topics that members subscribe to, as far as known.
    pub topics: BTreeSet<TopicId>,
    pub offsets: BTreeMap<TopicPartition, Committed>,
    pub pending: Pending,
    /// The group has no record of its own: a transactional offset commit has created it.
    pub implied: bool,
}

/// A change made by log records.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Change {
    /// A classic group without members.
    New,
    /// A classic group as stored.
    Classic {
        generation: i32,
        latest_generation: i32,
        members: Vec<(String, Option<String>)>,
        assignment: Vec<Target>,
        topics: BTreeSet<TopicId>,
        /// The group was converted from KIP-848, so any coordinator that has it must begin a rebalance.
        unsettled: bool,
    },
    /// The number of a classic group's new generation. The record repeats the rest of the stored group.
    Generation(i32),
    /// A member of a KIP-848 group, possibly replacing another one.
    Member {
        member: String,
        instance: Option<String>,
        replaces: Option<String>,
        state: GroupMember,
    },
    /// A classic group converted to KIP-848.
    Upgraded {
        epoch: i32,
        members: Vec<LoadedMember>,
    },
    Epoch(i32),
    /// A change of a member's metadata, whose content the trace does not show.
    About,
    Target(Vec<Target>),
    Removed(Vec<String>),
    Offsets {
        by: String,
        epoch: i32,
        offsets: Vec<GroupOffset>,
        /// The producer id, if the offsets belong to a transaction.
        producer: Option<i64>,
    },
    /// The marker of a transaction with offsets of this group.
    Ended {
        producer: i64,
        commit: bool,
    },
    Forgotten(Vec<TopicPartition>),
    /// The group and its offsets are deleted, with this many records.
    Deleted(i64),
    /// Records of a share group, which has an oracle of its own.
    Share,
}

impl Change {
    /// The number of records, if known.
    pub(super) fn records(&self) -> Option<i64> {
        match self {
            Change::Offsets { offsets, .. } => i64::try_from(offsets.len()).ok(),
            Change::Forgotten(partitions) => i64::try_from(partitions.len()).ok(),
            Change::Deleted(records) => Some(*records),
            Change::Generation(_) => Some(1),
            _ => None,
        }
    }

    /// Whether a coordinator has the change in memory before it is stored.
    pub(super) fn is_known_before(&self) -> bool {
        matches!(self, Change::New | Change::Classic { .. } | Change::Generation(_) | Change::Upgraded { .. })
    }
}

/// Applies a change.
pub(super) fn apply(groups: &mut Groups, name: &str, change: &Change) {
    match change {
        Change::Deleted(_) => return drop(groups.remove(name)),
        Change::Share => return,
        _ => {}
    }
    if matches!(change, Change::Removed(_) | Change::Forgotten(_) | Change::About | Change::Ended { .. })
        && !groups.contains_key(name)
    {
        return;
    }
    let implied = matches!(change, Change::Offsets { producer: Some(_), .. });
    let group = groups.entry(name.to_owned()).or_insert_with(|| Group { implied, ..Group::default() });
    // Pending offsets survive a change of the group's protocol.
    let mut pending = std::mem::take(&mut group.pending);
    match change {
        Change::Share => {}
        Change::New => *group = Group { offsets: std::mem::take(&mut group.offsets), ..Group::default() },
        Change::Generation(number) => (group.latest_generation, group.implied) = (*number, false),
        Change::Classic { generation, latest_generation, members, assignment, topics, unsettled } => {
            let offsets = std::mem::take(&mut group.offsets);
            let phase = if members.is_empty() { Phase::Empty } else { Phase::Stable };
            let owes_rebalance = unsettled.then_some(false);
            *group = Group { epoch: *generation, phase, owes_rebalance, offsets, ..Group::default() };
            group.latest_generation = *latest_generation;
            group.topics.clone_from(topics);
            for (member, instance) in members {
                group.add(member, instance.clone());
            }
            group.assign(assignment);
        }
        Change::Upgraded { epoch, members } => {
            let (topics, offsets) = (std::mem::take(&mut group.topics), std::mem::take(&mut group.offsets));
            let (epoch, target_epoch) = (*epoch, *epoch);
            *group = Group { consumer: true, epoch, target_epoch, topics, offsets, ..Group::default() };
            for m in members {
                let state = m.state.clone().unwrap_or_default();
                group.target.insert(m.member.clone(), state.assigned.clone());
                group.put(&m.member, m.instance.as_ref(), &state);
            }
        }
        Change::Member { member, instance, replaces, state } => {
            if !group.consumer {
                let offsets = std::mem::take(&mut group.offsets);
                *group = Group { consumer: true, offsets, ..Group::default() };
            }
            let mut inherited = BTreeSet::new();
            if let Some(old) = replaces {
                inherited.extend(group.members.get(old).into_iter().flat_map(|m| &m.state.assigned));
                group.replaced.insert(old.clone());
                let target = group.target.remove(old);
                group.remove(old);
                group.target.extend(target.map(|target| (member.clone(), target)));
            }
            group.replaced.remove(member);
            group.members.entry(member.clone()).or_default().inherited.append(&mut inherited);
            group.put(member, instance.as_ref(), state);
        }
        Change::Epoch(epoch) => {
            group.epoch = *epoch;
            group.replaced.clear();
        }
        Change::Target(target) => {
            group.target_epoch = group.epoch;
            group.target = target.iter().map(|t| (t.member.clone(), t.partitions.clone())).into_map();
            group.topics = target.iter().flat_map(|t| &t.partitions).map(|p| p.topic).collect();
        }
        Change::Removed(members) => {
            members.iter().for_each(|m| group.remove(m));
            group.topics = group.target.values().flatten().map(|p| p.topic).collect();
        }
        Change::Offsets { by, epoch, offsets, producer } => {
            for GroupOffset { partition, offset } in offsets {
                let committed = Committed { offset: *offset, by: by.clone(), epoch: *epoch };
                if let Some(producer) = producer {
                    pending.push(*producer, *partition, committed);
                } else {
                    pending.overtake(*partition);
                    group.offsets.insert(*partition, committed);
                }
            }
        }
        Change::Forgotten(partitions) => partitions.iter().for_each(|p| {
            group.offsets.remove(p);
            pending.delete(*p);
        }),
        Change::Ended { producer, commit } => pending.end(*producer, *commit, &mut group.offsets),
        Change::About | Change::Deleted(_) => {}
    }
    group.pending = pending;
}

impl Group {
    pub(super) fn add(&mut self, member: &str, instance: Option<String>) {
        if let Some(instance) = &instance {
            self.instances.insert(instance.clone(), member.to_owned());
        }
        self.members.entry(member.to_owned()).or_default().instance = instance;
    }

    /// KIP-848: sets the state of a member, adding it if necessary.
    pub(super) fn put(&mut self, member: &str, instance: Option<&String>, state: &GroupMember) {
        let known = self.members.entry(member.to_owned()).or_default();
        let before = std::mem::replace(&mut known.state, state.clone());
        let is_given_back =
            |p: &TopicPartition| before.revoking.binary_search(p).is_ok() && state.revoking.binary_search(p).is_err();
        let since = |p: &TopicPartition| {
            (*p, guards::assignment_epoch(known.since.get(p).copied(), is_given_back(p), state.epoch))
        };
        known.since = state.assigned.iter().chain(&state.revoking).map(since).into_map();
        known.inherited.retain(|p| known.since.contains_key(p) && !is_given_back(p));
        if state.epoch == before.epoch && state.epoch > 0 {
            let lost = before.assigned.iter().chain(&before.revoking).filter(|p| !known.since.contains_key(p));
            known.lost_in_epoch.extend(lost);
        } else {
            known.lost_in_epoch.clear();
        }
        if instance.is_some() {
            known.instance = instance.cloned();
        }
        for p in before.assigned.iter().chain(&before.revoking) {
            if self.owners.get(p).is_some_and(|m| m == member) {
                self.owners.remove(p);
            }
        }
        for p in state.assigned.iter().chain(&state.revoking) {
            self.owners.insert(*p, member.to_owned());
        }
        if let Some(instance) = instance {
            self.instances.insert(instance.clone(), member.to_owned());
        }
    }

    pub(super) fn remove(&mut self, member: &str) {
        let Some(known) = self.members.remove(member) else { return };
        if let Some(instance) = &known.instance
            && self.instances.get(instance).is_some_and(|m| m == member)
        {
            self.instances.remove(instance);
        }
        for p in known.state.assigned.iter().chain(&known.state.revoking) {
            if self.owners.get(p).is_some_and(|m| m == member) {
                self.owners.remove(p);
            }
        }
        self.target.remove(member);
    }

    /// The id of the member that has this instance id. Without an instance id, `member` itself if it is in the group.
    pub(super) fn bearer<'a>(&'a self, member: &'a str, instance: Option<&str>) -> Option<&'a str> {
        match instance {
            Some(instance) => self.instances.get(instance).map(String::as_str),
            None => self.members.contains_key(member).then_some(member),
        }
    }

    /// Whether the sender of a request is the [`Group::bearer`] of its id.
    pub(super) fn holder(&self, member: &str, instance: Option<&str>) -> Holder {
        Holder::of(self.bearer(member, instance), member)
    }

    /// Classic: the group as the guards see it.
    pub(super) fn round(&self) -> Round {
        Round { phase: self.phase, generation: self.epoch }
    }

    /// The members that have partitions, with those that they have yet to revoke.
    pub(super) fn assignment(&self) -> Vec<Target> {
        let share = |(id, m): (&String, &Member)| {
            let mut partitions = [&m.given[..], &m.state.assigned, &m.state.revoking].concat();
            partitions.sort_unstable();
            Target { member: id.clone(), partitions }
        };
        self.members.iter().map(share).filter(|share| !share.partitions.is_empty()).collect()
    }

    /// Classic: replaces the partitions of all members.
    pub(super) fn assign(&mut self, assignment: &[Target]) {
        self.members.values_mut().for_each(|m| m.given.clear());
        for Target { member, partitions } in assignment {
            if let Some(known) = self.members.get_mut(member) {
                known.given.clone_from(partitions);
            }
        }
    }

    /// The record that stores a classic group with this assignment.
    pub(super) fn stored(&self, assignment: Vec<Target>) -> Change {
        Change::Classic {
            generation: self.epoch,
            latest_generation: self.latest_generation,
            members: self.members.iter().map(|(id, m)| (id.clone(), m.instance.clone())).collect(),
            assignment,
            topics: self.topics.clone(),
            unsettled: false,
        }
    }

    /// The group as loaded by a coordinator that reads the log.
    pub(super) fn loaded(&self, name: &str) -> LoadedGroup {
        let member = |(id, m): (&String, &Member)| LoadedMember {
            member: id.clone(),
            instance: m.instance.clone(),
            state: self.consumer.then(|| m.state.clone()),
        };
        let offset = |(p, c): (&TopicPartition, &Committed)| GroupOffset { partition: *p, offset: c.offset };
        LoadedGroup {
            group: name.to_owned(),
            consumer: self.consumer,
            epoch: self.epoch,
            members: self.members.iter().map(member).collect(),
            offsets: self.offsets.iter().map(offset).collect(),
        }
    }

    /// The group as text, for reports.
    pub(super) fn describe(&self, name: &str) -> String {
        let mut out = String::new();
        let _ = match self.consumer {
            true => writeln!(out, "group {name}: epoch {}, target assignment of {}", self.epoch, self.target_epoch),
            false => writeln!(out, "group {name}: classic, generation {}, {:?}", self.epoch, self.phase),
        };
        let list = |partitions: &[TopicPartition]| {
            let names: Vec<String> = partitions.iter().map(ToString::to_string).collect();
            names.join(" ")
        };
        for (id, m) in &self.members {
            let _ = write!(out, "  member {id}");
            if let Some(instance) = &m.instance {
                let _ = write!(out, ", instance {instance}");
            }
            if m.state.classic {
                out.push_str(", classic");
            }
            if self.consumer {
                let status = match m.state.status {
                    Status::Stable => "stable",
                    Status::Unrevoked => "must revoke",
                    Status::Unreleased => "waits for other members",
                };
                let (epoch, previous) = (m.state.epoch, m.state.previous);
                let _ = write!(out, ", epoch {epoch} after {previous}, {status}");
                let target = self.target.get(id).map(Vec::as_slice).unwrap_or_default();
                for (what, p) in [("has", &m.state.assigned[..]), ("revokes", &m.state.revoking), ("target", target)] {
                    let _ = write!(out, ", {what} [{}]", list(p));
                }
            } else if !m.given.is_empty() {
                let _ = write!(out, ", has [{}]", list(&m.given));
            }
            out.push_str(if m.joined { ", has joined\n" } else { "\n" });
        }
        for (p, c) in &self.offsets {
            let _ = writeln!(out, "  {p}: {} by '{}' in {}", c.offset, c.by, c.epoch);
        }
        out
    }
}

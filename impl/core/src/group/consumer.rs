//! A group of the newer protocol (KIP-848): exactly the state in its records (`ConsumerGroup`, `ConsumerGroupMember`).
//!
//! The coordinator computes a **target assignment**, and moves each member towards it through that member's heartbeats.
//! There is no barrier for the whole group: a member whose partitions stay the same never stops reading. Three epochs
//! show the progress:
//!
//! - The **group epoch** rises when the members, their subscriptions or their topics change.
//! - The **assignment epoch** is the group epoch for which the target was computed.
//! - A **member epoch** is the assignment epoch that this member has reached. It also fences the member's requests.
//!
//! # The states of a member
//!
//! | state | meaning | ends when |
//! |---|---|---|
//! | `Stable` | it has the target of its epoch | there is a new target |
//! | `UnrevokedPartitions` | it must give up partitions, and keeps its old epoch | its heartbeat omits them |
//! | `UnreleasedPartitions` | it has the new epoch, but others hold some of its target | they have given those up |
//!
//! # The normal path
//!
//! Member A has partitions 0 and 1 in epoch 1, and member B joins (`heartbeat.rs`, `reconcile.rs`).
//!
//! 1. B's first heartbeat starts group epoch 2, with the target A: 0, B: 1. B gets epoch 2 but no partition, because A
//!    has partition 1.
//! 2. The response to A's next heartbeat assigns it only partition 0. A stays in epoch 1.
//! 3. A commits its offset, stops reading partition 1, and reports that it owns only partition 0. It gets epoch 2.
//! 4. B's next heartbeat finds partition 1 free, and B gets it.
//!
//! A heartbeat works on a copy of the group and produces records. Only [`super::GroupCoordinator::load`] changes the
//! group itself, both for records that were read from the log and for those just written. So a failed append leaves the
//! group as it was.
//!
//! # What can go wrong
//!
//! - **Two members read one partition.** A partition is free only after its owner has reported giving it up, or has
//!   been removed (`assignment.revoke-first`, `member.removed-frees`), and only free partitions are assigned
//!   (`assignment.release-first`).
//! - **A former owner's commit arrives late.** A member leaves its epoch when it gives up a partition
//!   (`assignment.old-epoch`), even if it must give up more (`assignment.next-epoch`). A commit from an earlier epoch
//!   counts only for partitions that the member has had ever since (`offsets.commit-epoch`).
//! - **A response is lost.** The member then repeats its previous epoch. The heartbeat is accepted if the member owns
//!   nothing that was taken from it (`member.previous-owned`). Any other stale epoch is fenced (`member.epoch`).
//! - **A member never gives up a partition.** It is removed after its rebalance timeout.
//! - **Two processes have the same instance id.** Unlike in a classic group, the later one is refused until the earlier
//!   one has left (`member.instance-unreleased`). If the earlier one then returns with its old member id, it gets a new
//!   epoch, so that its late commits are refused (`member.static-return`).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bellwether_trace::Rule;
use bellwether_wire::coordinator::{Assignment, CurrentAssignmentValue, GroupRecord, MemberMetadataValue};
use bellwether_wire::{ResponseError, Uuid};

use super::messages::Topics;
use crate::Rules;

/// The epoch of a static member that has left and will return under its group.instance.id.
pub(super) const LEFT_STATIC: i32 = -2;
/// The epoch of a member that has left.
pub(super) const LEFT: i32 = -1;

/// The metadata hash of a group whose next heartbeat must start a new epoch, because a new pattern has been resolved.
pub(super) const OUTDATED: i64 = -1;

/// A member's progress towards its target.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) enum MemberState {
    #[default]
    Stable,
    /// It must first give up partitions, and keeps its epoch until then.
    UnrevokedPartitions,
    /// It is at the target's epoch, and waits for partitions that others have not given up.
    UnreleasedPartitions,
    /// Written by a version that knows more states.
    Unknown,
}

impl MemberState {
    pub(super) fn code(self) -> i8 {
        match self {
            MemberState::Stable => 0,
            MemberState::UnrevokedPartitions => 1,
            MemberState::UnreleasedPartitions => 2,
            MemberState::Unknown => 127,
        }
    }

    pub(super) fn of(code: i8) -> MemberState {
        match code {
            0 => MemberState::Stable,
            1 => MemberState::UnrevokedPartitions,
            2 => MemberState::UnreleasedPartitions,
            _ => MemberState::Unknown,
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct ConsumerMember {
    pub(super) id: String,
    /// What the member has reported about itself: its subscription, instance id, timeouts and client.
    pub(super) about: MemberMetadataValue,
    pub(super) epoch: i32,
    pub(super) previous_epoch: i32,
    pub(super) state: MemberState,
    pub(super) assigned: Assignment,
    pub(super) pending_revocation: Assignment,
    /// The member epoch in which the member got each of its partitions (KIP-1251). It is not stored, but derived while
    /// the member's records are replayed. deviation[broker.assignment-epochs]
    pub(super) assignment_epochs: BTreeMap<(Uuid, i32), i32>,
}

impl ConsumerMember {
    pub(super) fn new(id: &str) -> ConsumerMember {
        ConsumerMember { id: id.to_string(), ..ConsumerMember::default() }
    }

    /// The error for an offset request with an epoch other than the member's.
    pub(super) fn epoch_error(&self) -> ResponseError {
        match self.about.classic {
            Some(_) => ResponseError::IllegalGeneration,
            None => ResponseError::StaleMemberEpoch,
        }
    }

    /// Its partitions, with those that it has yet to give up.
    pub(super) fn held(&self) -> Assignment {
        let mut held = self.assigned.clone();
        for (topic, partitions) in &self.pending_revocation {
            held.entry(*topic).or_default().extend(partitions);
        }
        held
    }

    pub(super) fn is_reconciled_to(&self, epoch: i32) -> bool {
        self.state == MemberState::Stable && self.epoch == epoch
    }

    pub(super) fn current(&self, group: &str) -> GroupRecord {
        let value = CurrentAssignmentValue {
            member_epoch: self.epoch,
            previous_member_epoch: self.previous_epoch,
            state: self.state.code(),
            assigned: self.assigned.clone(),
            pending_revocation: self.pending_revocation.clone(),
        };
        GroupRecord::CurrentAssignment { group: group.to_string(), member: self.id.clone(), value: Some(value) }
    }

    pub(super) fn metadata(&self, group: &str) -> GroupRecord {
        let value = Some(self.about.clone());
        GroupRecord::MemberMetadata { group: group.to_string(), member: self.id.clone(), value }
    }

    /// Whether it has had this partition ever since this member epoch.
    pub(super) fn has_had_since(&self, topic: Uuid, partition: i32, epoch: i32) -> bool {
        self.assignment_epochs.get(&(topic, partition)).is_some_and(|since| (*since..=self.epoch).contains(&epoch))
    }

    pub(super) fn set_current(&mut self, value: CurrentAssignmentValue, rules: Rules) {
        // The known epochs carry over only if this record directly follows the last one. If compaction has removed
        // records in between, another member may have had a partition in that time.
        let follows = [value.member_epoch, value.previous_member_epoch].contains(&self.epoch);
        // A client that has taken a static member's place has the partitions only from its first epoch on.
        let follows = follows && rules.holds(Rule::MemberStaticReturn, self.epoch > 0);
        let kept = value.assigned.iter().map(|topic| (topic, Some(&self.assigned)));
        let revoked = value.pending_revocation.iter().map(|topic| (topic, None));
        let mut epochs = BTreeMap::new();
        for ((topic, partitions), before) in kept.chain(revoked) {
            for partition in partitions {
                // A partition that the member was to give up, and gets back, counts as newly assigned.
                let stays = before.is_none_or(|before| before.get(topic).is_some_and(|p| p.contains(partition)));
                let since = self.assignment_epochs.get(&(*topic, *partition)).filter(|_| follows && stays);
                epochs.insert((*topic, *partition), since.copied().unwrap_or(value.member_epoch));
            }
        }
        self.assignment_epochs = epochs;
        (self.epoch, self.previous_epoch) = (value.member_epoch, value.previous_member_epoch);
        self.state = MemberState::of(value.state);
        (self.assigned, self.pending_revocation) = (value.assigned, value.pending_revocation);
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct ConsumerGroup {
    /// Rises with every change of members, subscriptions or their topics.
    pub(super) epoch: i32,
    pub(super) metadata_hash: i64,
    /// The group epoch of the target assignment.
    pub(super) assignment_epoch: i32,
    /// The targets and the members are shared with the copy that a heartbeat works on, so that the copy is cheap.
    pub(super) target: Arc<BTreeMap<String, Assignment>>,
    pub(super) members: BTreeMap<String, Arc<ConsumerMember>>,
    /// Patterns and the topics that they matched: (topics, metadata offset, ms since 1970).
    pub(super) patterns: BTreeMap<String, (BTreeSet<String>, i64, i64)>,
}

impl ConsumerGroup {
    pub(super) fn state(&self) -> &'static str {
        if self.members.is_empty() {
            "Empty"
        } else if self.due_epoch() > self.assignment_epoch {
            "Assigning"
        } else if self.members.values().any(|m| !m.is_reconciled_to(self.assignment_epoch)) {
            "Reconciling"
        } else {
            "Stable"
        }
    }

    /// The group epoch that clients see. Kafka raises it when it has resolved a new pattern; here it is stored together
    /// with its target assignment, at the next heartbeat.
    pub(super) fn due_epoch(&self) -> i32 {
        self.epoch + i32::from(self.metadata_hash == OUTDATED)
    }

    /// The member with this group.instance.id.
    pub(super) fn static_member(&self, instance: &str) -> Option<&ConsumerMember> {
        self.members.values().map(Arc::as_ref).find(|m| m.about.instance_id.as_deref() == Some(instance))
    }

    /// Whether the sender of a request is already in the group, or the group has fewer than `max_size` members.
    pub(super) fn has_room(&self, max_size: usize, id: &str, instance: Option<&str>) -> bool {
        self.members.len() < max_size
            || self.members.contains_key(id)
            || instance.is_some_and(|instance| self.static_member(instance).is_some())
    }

    /// Finds a member by its member id, its instance id, or both, and returns its member id. Fails with
    /// UNKNOWN_MEMBER_ID or FENCED_INSTANCE_ID.
    pub(super) fn find(&self, id: &str, instance: Option<&str>) -> Result<&str, ResponseError> {
        match instance {
            None => self.members.get(id).map(|m| m.id.as_str()).ok_or(ResponseError::UnknownMemberId),
            Some(instance) => {
                let member = self.static_member(instance).ok_or(ResponseError::UnknownMemberId)?;
                match id.is_empty() || id == member.id {
                    true => Ok(&member.id),
                    false => Err(ResponseError::FencedInstanceId),
                }
            }
        }
    }

    /// Whether any member has this partition, or has not given it up yet.
    pub(super) fn is_owned(&self, topic: &Uuid, partition: i32) -> bool {
        let has = |assignment: &Assignment| assignment.get(topic).is_some_and(|p| p.contains(&partition));
        self.members.values().any(|m| has(&m.assigned) || has(&m.pending_revocation))
    }

    pub(super) fn member(&self, id: &str) -> Option<&ConsumerMember> {
        self.members.get(id).map(Arc::as_ref)
    }

    /// The topics that a member subscribes to, by name or by pattern. A topic may come twice.
    pub(super) fn topics_of<'a>(&'a self, member: &'a ConsumerMember) -> impl Iterator<Item = &'a String> {
        let resolved = member.about.subscribed_topic_regex.as_ref().and_then(|pattern| self.patterns.get(pattern));
        member.about.subscribed_topic_names.iter().chain(resolved.into_iter().flat_map(|(topics, ..)| topics))
    }

    pub(super) fn is_subscribed(&self, topic: &str) -> bool {
        self.members.values().any(|m| self.topics_of(m).any(|name| name == topic))
    }

    /// A hash of the ids and partition counts of the group's topics, to detect changes (FNV-1a; Kafka uses another
    /// hash, and only compares it with its own).
    pub(super) fn hash_of_topics(&self, topics: &dyn Topics) -> i64 {
        let mut names = BTreeSet::new();
        names.extend(self.members.values().flat_map(|m| self.topics_of(m)));
        hash_of(names.iter().filter_map(|name| topics.topic(name)))
    }

    /// The offered assignor that most members request; ties go to the first by name. The default is the first offered.
    pub(super) fn assignor(&self, offered: &[&'static str]) -> &str {
        let mut votes: BTreeMap<&str, usize> = BTreeMap::new();
        // A member may have joined under another configuration.
        let requested = self.members.values().filter_map(|m| m.about.server_assignor.as_deref());
        for name in requested.filter(|name| offered.contains(name)) {
            *votes.entry(name).or_default() += 1;
        }
        let most = votes.values().max().copied().unwrap_or(0);
        let preferred = votes.into_iter().find(|(_, count)| *count == most).map(|(name, _)| name);
        preferred.or(offered.first().copied()).unwrap_or_default()
    }

    /// The records that delete an empty group.
    pub(super) fn tombstones(&self, id: &str) -> Vec<GroupRecord> {
        let group = id.to_string();
        let patterns = self.patterns.keys();
        let pattern =
            |regex: &String| GroupRecord::RegularExpression { group: group.clone(), regex: regex.clone(), value: None };
        let mut records = vec![GroupRecord::TargetAssignmentEpoch { group: group.clone(), value: None }];
        records.extend(patterns.map(pattern));
        records.push(GroupRecord::ConsumerGroupMetadata { group: group.clone(), value: None });
        records
    }
}

/// Whether `of` contains all partitions of `owned`.
pub(super) fn is_subset(owned: &Assignment, of: &Assignment) -> bool {
    owned.iter().all(|(topic, partitions)| of.get(topic).is_some_and(|p| partitions.is_subset(p)))
}

/// The records that remove a member.
pub(super) fn member_tombstones(id: &str, member: &str) -> [GroupRecord; 3] {
    let (group, member) = (id.to_string(), member.to_string());
    [
        GroupRecord::CurrentAssignment { group: group.clone(), member: member.clone(), value: None },
        GroupRecord::TargetAssignment { group: group.clone(), member: member.clone(), value: None },
        GroupRecord::MemberMetadata { group, member, value: None },
    ]
}

/// A hash of pairs of a topic id and a number. It is 0 if there are no pairs.
pub(super) fn hash_of(topics: impl Iterator<Item = (Uuid, i32)>) -> i64 {
    let mut hash = None;
    for byte in topics.flat_map(|(id, number)| id.into_bytes().into_iter().chain(number.to_be_bytes())) {
        hash = Some((hash.unwrap_or(0xcbf2_9ce4_8422_2325_u64) ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3));
    }
    hash.unwrap_or(0) as i64
}

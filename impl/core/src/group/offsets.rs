//! Committed offsets: stored, looked up, deleted, expired (`OffsetMetadataManager`).

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{
    ErrorCode, Event, GroupDelete, GroupOffset, IntoMap as _, OffsetCommit, OffsetDelete, Rule, TopicPartition,
    TxnOffsetCommit,
};
use bellwether_wire::coordinator::{GroupRecord, OffsetValue};
use bellwether_wire::messages::offset_commit_request::OffsetCommitRequestTopic;
use bellwether_wire::messages::offset_commit_response::{OffsetCommitResponsePartition, OffsetCommitResponseTopic};
use bellwether_wire::messages::offset_delete_response::{OffsetDeleteResponsePartition, OffsetDeleteResponseTopic};
use bellwether_wire::messages::offset_fetch_request::{OffsetFetchRequestGroup, OffsetFetchRequestTopics};
use bellwether_wire::messages::offset_fetch_response::{
    OffsetFetchResponseGroup, OffsetFetchResponsePartitions, OffsetFetchResponseTopics,
};
use bellwether_wire::messages::{OffsetCommitRequest, OffsetCommitResponse, OffsetDeleteRequest, OffsetDeleteResponse};
use bellwether_wire::{ResponseError, StrBytes, Uuid};

use super::classic::{ClassicGroup, ClassicState};
use super::messages::{Caller, GroupEffect, GroupResponse, StepContext};
use super::timers::Timer;
use super::trace::{refusal, topic_partition};
use super::{Continuation, Group, GroupCoordinator, millis};
use crate::invariants::CHECKED;
use crate::{Rules, Token};

/// The first version of OffsetCommit and OffsetFetch for members of the newer protocol (KIP-848).
const KNOWS_MEMBER_EPOCHS: i16 = 9;
/// The first version of TxnOffsetCommit that has the errors of that protocol (KIP-1319).
const TXN_KNOWS_MEMBER_EPOCHS: i16 = 6;
/// The first version of OffsetFetch that names topics by their ids.
const FETCH_BY_ID: i16 = 10;
/// OffsetCommit's value for the broker's default retention.
const DEFAULT_RETENTION: i64 = -1;

/// The maximum size of the tombstones in one append, below any sensible max.message.bytes.
const EXPIRED_BYTES: usize = 256 << 10;
/// The maximum size of a tombstone without its names.
const TOMBSTONE_BYTES: usize = 32;

/// By group, topic and partition.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(super) struct Offsets(BTreeMap<String, BTreeMap<String, BTreeMap<i32, OffsetValue>>>);

impl Offsets {
    pub(super) fn get(&self, group: &str, topic: &str, partition: i32) -> Option<&OffsetValue> {
        self.0.get(group)?.get(topic)?.get(&partition)
    }

    pub(super) fn set(&mut self, group: String, topic: String, partition: i32, value: Option<OffsetValue>) {
        match value {
            Some(value) => _ = self.0.entry(group).or_default().entry(topic).or_default().insert(partition, value),
            None => self.remove(&group, &topic, partition),
        }
    }

    /// Whether offsets belong to groups that exist, and no empty map is kept for a group or a topic. Checks only the
    /// first few.
    pub(super) fn keeps_invariant(&self, exists: impl Fn(&String) -> bool) -> bool {
        self.0.iter().take(CHECKED).all(|(group, topics)| {
            exists(group)
                && !topics.is_empty()
                && topics.values().take(CHECKED).all(|partitions| !partitions.is_empty())
        })
    }

    /// A copy of one group's offsets.
    pub(super) fn only(&self, group: &str) -> Offsets {
        Offsets(self.0.get(group).map(|topics| (group.to_owned(), topics.clone())).into_iter().into_map())
    }

    fn remove(&mut self, group: &str, topic: &str, partition: i32) {
        let Some(topics) = self.0.get_mut(group) else { return };
        if let Some(partitions) = topics.get_mut(topic) {
            partitions.remove(&partition);
            if partitions.is_empty() {
                topics.remove(topic);
            }
        }
        if topics.is_empty() {
            self.0.remove(group);
        }
    }

    pub(super) fn of(&self, group: &str) -> impl Iterator<Item = (&str, i32, &OffsetValue)> {
        let topics = self.0.get(group).into_iter().flatten();
        topics.flat_map(|(topic, partitions)| partitions.iter().map(|(p, value)| (topic.as_str(), *p, value)))
    }

    /// Looks up missing topic ids by name. Kafka's record of a commit has no topic id if the commit sets its own
    /// retention time.
    pub(super) fn name_topics(&mut self, at: &StepContext<'_>) {
        for (topic, partitions) in self.0.values_mut().flatten() {
            let Some((id, _)) = at.topics.topic(topic) else { continue };
            partitions.values_mut().filter(|value| value.topic_id.is_nil()).for_each(|value| value.topic_id = id);
        }
    }
}

fn tombstone(group: &str, topic: &str, partition: i32) -> GroupRecord {
    GroupRecord::OffsetCommit { group: group.to_string(), topic: topic.to_string(), partition, value: None }
}

impl GroupCoordinator {
    /// Tombstones for all offsets of a group, including pending ones.
    pub(super) fn offset_tombstones(&self, group: &str) -> Vec<GroupRecord> {
        let stored = self.offsets.of(group).map(|(topic, partition, _)| (topic, partition));
        let all: BTreeSet<_> = stored.chain(self.pending.of(group)).collect();
        all.into_iter().map(|(topic, partition)| tombstone(group, topic, partition)).collect()
    }

    /// OffsetCommit, or with a `producer` TxnOffsetCommit: the records and the response, or why the whole request is
    /// refused.
    pub(super) fn commit(
        &mut self,
        at: &StepContext<'_>,
        caller: &Caller,
        request: &OffsetCommitRequest,
        producer: Option<i64>,
        fx: &mut Vec<GroupEffect>,
    ) -> Result<(Vec<GroupRecord>, GroupResponse), ResponseError> {
        let mut event = OffsetCommit {
            tp: self.tp,
            group: request.group_id.to_string(),
            member: request.member_id.to_string(),
            instance: request.group_instance_id.as_ref().map(|i| i.to_string()),
            epoch: request.generation_id_or_member_epoch,
            error: ErrorCode::None,
            offsets: Vec::new(),
        };
        let traced = |commit| match producer {
            Some(producer) => Event::TxnOffsetCommit(TxnOffsetCommit { producer, commit }),
            None => Event::OffsetCommit(commit),
        };
        // deviation[broker.members-of-a-lost-group]
        if self.is_without_group(&event.group) && self.orphans.contains(&event.group, &request.member_id, at.now) {
            return Err(ResponseError::UnknownMemberId);
        }
        self.check_commit(at, caller, request, producer.is_some()).inspect_err(|error| {
            if let Some(error) = refusal(*error).filter(|_| self.groups.contains_key(&event.group)) {
                fx.push(GroupEffect::Trace(traced(OffsetCommit { error, ..event.clone() })));
            }
        })?;
        let group = request.group_id.to_string();
        // A member's commit keeps its session alive.
        if producer.is_none()
            && let Some(classic) = self.classic(&group)
            && matches!(classic.state, ClassicState::Stable | ClassicState::PreparingRebalance)
            && let Some(member) = classic.members.get(&*request.member_id)
        {
            let session = Timer::session(&group, &member.id);
            let until = at.now + millis(member.session_timeout);
            self.timers.set(session, until);
        }
        let expires = match request.retention_time_ms {
            DEFAULT_RETENTION => -1,
            retention => at.wall.saturating_add(retention),
        };
        let mut records = Vec::new();
        let mut response = OffsetCommitResponse::default();
        for asked in &request.topics {
            let mut topic = OffsetCommitResponseTopic::default();
            (topic.name, topic.topic_id) = (asked.name.clone(), asked.topic_id);
            // The topic may have been created again since the broker looked up its name.
            let known = at.topics.topic(&asked.name).filter(|(id, _)| asked.topic_id.is_nil() || asked.topic_id == *id);
            for partition in &asked.partitions {
                let mut row = OffsetCommitResponsePartition::default();
                row.partition_index = partition.partition_index;
                let metadata = partition.committed_metadata.as_ref().map_or("", |m| m.as_str());
                // Java counts UTF-16 code units.
                let too_large = metadata.encode_utf16().count() > self.config.offset_metadata_max_bytes;
                match known {
                    Some((topic_id, partitions)) if (0..partitions).contains(&partition.partition_index) => {
                        if too_large {
                            row.error_code = ResponseError::OffsetMetadataTooLarge.code();
                        } else {
                            let value = OffsetValue {
                                offset: partition.committed_offset,
                                leader_epoch: partition.committed_leader_epoch,
                                metadata: metadata.to_string(),
                                commit_timestamp: at.wall,
                                expire_timestamp: expires,
                                topic_id,
                            };
                            let of = topic_partition(topic_id, partition.partition_index);
                            event.offsets.push(GroupOffset { partition: of, offset: partition.committed_offset });
                            records.push(GroupRecord::OffsetCommit {
                                group: group.clone(),
                                topic: asked.name.to_string(),
                                partition: partition.partition_index,
                                value: Some(value),
                            });
                        }
                    }
                    _ => row.error_code = ResponseError::UnknownTopicOrPartition.code(),
                }
                topic.partitions.push(row);
            }
            response.topics.push(topic);
        }
        if !records.is_empty() {
            // If a partition is named twice, the last offset counts, as in the log.
            event.offsets.sort_by_key(|o| o.partition);
            self.trace(traced(event), fx);
        }
        Ok((records, GroupResponse::Commit(response)))
    }

    /// Whether this member may commit for the group with its generation or epoch.
    fn check_commit(
        &self,
        at: &StepContext<'_>,
        caller: &Caller,
        request: &OffsetCommitRequest,
        transactional: bool,
    ) -> Result<(), ResponseError> {
        let epoch = request.generation_id_or_member_epoch;
        let member = request.member_id.as_str();
        let instance = request.group_instance_id.as_deref();
        // Before KIP-447, a transaction does not say which member it commits for.
        let anonymous = transactional && member.is_empty() && instance.is_none();
        let knows_epochs = caller.version >= if transactional { TXN_KNOWS_MEMBER_EPOCHS } else { KNOWS_MEMBER_EPOCHS };
        match self.groups.get(request.group_id.as_str()) {
            None if self.is_share_group(&request.group_id) => Err(ResponseError::GroupIdNotFound),
            // A consumer that only stores offsets needs no group: the first commit creates it.
            None if epoch < 0 => Ok(()),
            None if knows_epochs => Err(ResponseError::GroupIdNotFound),
            None => Err(ResponseError::IllegalGeneration),
            Some(_) if transactional && !self.rules.on(Rule::EosCommitFenced) => Ok(()),
            Some(Group::Classic(_)) if anonymous && epoch < 0 => Ok(()),
            Some(Group::Classic(group)) => match check_classic_commit(group, member, instance, epoch, self.rules) {
                // A transaction may commit during a rebalance, because the partition's next owner waits for pending
                // offsets (KIP-447).
                Err(ResponseError::RebalanceInProgress) if transactional => Ok(()),
                checked => checked,
            },
            Some(Group::Consumer(_)) if anonymous && epoch == -1 => Ok(()),
            Some(Group::Consumer(group)) => {
                if epoch < 0 && group.members.is_empty() {
                    return Ok(());
                }
                let known = group.members.get(member);
                if !self.rules.holds(Rule::OffsetsCommitMember, known.is_some()) {
                    return Err(ResponseError::UnknownMemberId);
                }
                let Some(known) = known else { return Ok(()) };
                if !transactional && !knows_epochs && known.about.classic.is_none() {
                    return Err(ResponseError::UnsupportedVersion);
                }
                // The member may have got a new epoch since it sent the commit. The commit is still safe if no other
                // member can have had its partitions in between (KIP-1251).
                let has_had = |topic: &OffsetCommitRequestTopic| {
                    let id = at.topics.topic(&topic.name).map_or(topic.topic_id, |(id, _)| id);
                    topic.partitions.iter().all(|partition| known.has_had_since(id, partition.partition_index, epoch))
                };
                let is_still_valid = || {
                    self.config.consumer_allows_earlier_commits
                        && epoch < known.epoch
                        && request.topics.iter().all(has_had)
                };
                match self.rules.holds(Rule::OffsetsCommitEpoch, known.epoch == epoch || is_still_valid()) {
                    true => Ok(()),
                    false if !knows_epochs => Err(ResponseError::IllegalGeneration),
                    false => Err(known.epoch_error()),
                }
            }
        }
    }

    /// Checks the member id and epoch of an OffsetFetch, if it has them (ConsumerGroup.validateOffsetFetch). They are
    /// compared with the group as of the high watermark, or with the latest state if `stable` is set.
    fn check_fetch(&self, asked: &OffsetFetchRequestGroup, stable: bool) -> Result<(), ResponseError> {
        let Some(group) = self.consumer(&asked.group_id) else { return Ok(()) };
        let member = match asked.member_id.as_deref() {
            None if asked.member_epoch < 0 => return Ok(()),
            // Kafka has no specific error for an epoch without a member id.
            None => return Err(ResponseError::UnknownServerError),
            Some(id) if stable => group.member(id),
            Some(id) => self.committed_member(&asked.group_id, id),
        };
        let member = member.ok_or(ResponseError::UnknownMemberId)?;
        if member.epoch == asked.member_epoch { Ok(()) } else { Err(member.epoch_error()) }
    }

    /// OffsetFetch for one group: builds the response from `offsets`. With `stable`, partitions with pending offsets
    /// get an error.
    pub(super) fn fetch(
        &self,
        at: &StepContext<'_>,
        caller: &Caller,
        token: Token,
        asked: OffsetFetchRequestGroup,
        offsets: &Offsets,
        stable: bool,
    ) -> Continuation {
        let mut response = OffsetFetchResponseGroup::default();
        response.group_id = asked.group_id.clone();
        let group = asked.group_id.as_str();
        if caller.version >= KNOWS_MEMBER_EPOCHS
            && let Err(error) = self.check_fetch(&asked, stable)
        {
            response.error_code = error.code();
            return Continuation::Reply(token, GroupResponse::Fetch(response));
        }
        let id = group.to_string();
        let mut shown = Vec::new();
        let mut show = |topic: Uuid, partition: i32, value: Option<&OffsetValue>| {
            let offset = value.map_or(-1, |v| v.offset);
            shown.push(GroupOffset { partition: topic_partition(topic, partition), offset });
        };
        let unstable = |topic: &str, partition: i32| {
            stable
                && self.rules.on(Rule::EosFetchStable)
                && self.pending.get(group, topic, partition).is_some_and(|value| !is_of_another_topic(at, topic, value))
        };
        let row_of = |topic: &str, partition: i32, mut value: Option<&OffsetValue>| {
            let mut row = OffsetFetchResponsePartitions::default();
            if unstable(topic, partition) {
                (row.error_code, value) = (ResponseError::UnstableOffsetCommit.code(), None);
            }
            row.partition_index = partition;
            row.committed_offset = value.map_or(-1, |v| v.offset);
            row.committed_leader_epoch = value.map_or(-1, |v| v.leader_epoch);
            row.metadata = Some(StrBytes::from(value.map_or(String::new(), |v| v.metadata.clone())));
            row
        };
        match asked.topics {
            Some(topics) => {
                let (mut seen, mut unknown) = (BTreeSet::new(), Vec::new());
                for mut asked in topics.into_iter().filter(|t| seen.insert((t.name.clone(), t.topic_id))) {
                    if caller.version >= FETCH_BY_ID {
                        let Some(name) = at.topics.name(asked.topic_id) else {
                            unknown.push(unknown_id(&asked));
                            continue;
                        };
                        asked.name = StrBytes::from(name).into();
                    }
                    let mut topic = OffsetFetchResponseTopics::default();
                    let current = |v: &&OffsetValue| !is_of_another_topic(at, &asked.name, v);
                    let value = |p: i32| offsets.get(group, &asked.name, p).filter(current);
                    // A partition that is named many times is listed once, because each entry may have 4 KiB of
                    // metadata.
                    let indexes: BTreeSet<i32> = asked.partition_indexes.iter().copied().collect();
                    if let Some((topic, _)) = at.topics.topic(&asked.name) {
                        indexes.iter().filter(|p| !unstable(&asked.name, **p)).for_each(|p| show(topic, *p, value(*p)));
                    }
                    topic.partitions = indexes.into_iter().map(|p| row_of(&asked.name, p, value(p))).collect();
                    (topic.name, topic.topic_id) = (asked.name, asked.topic_id);
                    response.topics.push(topic);
                }
                response.topics.append(&mut unknown);
            }
            None => {
                for (name, partition, value) in
                    offsets.of(group).filter(|(name, _, v)| !is_of_another_topic(at, name, v))
                {
                    if response.topics.last().is_none_or(|t| &*t.name.0 != name) {
                        let mut topic = OffsetFetchResponseTopics::default();
                        topic.name = StrBytes::from(name.to_string()).into();
                        topic.topic_id = at.topics.topic(name).map(|(id, _)| id).unwrap_or_default();
                        response.topics.push(topic);
                    }
                    if !unstable(name, partition) {
                        show(value.topic_id, partition, Some(value));
                    }
                    if let Some(topic) = response.topics.last_mut() {
                        topic.partitions.push(row_of(name, partition, Some(value)));
                    }
                }
            }
        }
        shown.sort_unstable();
        Continuation::Fetched { token, response: GroupResponse::Fetch(response), group: id, shown }
    }

    /// OffsetDelete (KIP-496): refused for topics that the group reads.
    pub(super) fn delete_offsets(
        &self,
        at: &StepContext<'_>,
        request: &OffsetDeleteRequest,
        fx: &mut Vec<GroupEffect>,
    ) -> Result<(Vec<GroupRecord>, GroupResponse), ResponseError> {
        if request.group_id.is_empty() {
            return Err(ResponseError::InvalidGroupId);
        }
        let Some(group) = self.groups.get(request.group_id.as_str()) else {
            return Err(ResponseError::GroupIdNotFound);
        };
        if let Group::Classic(classic) = group
            && classic.state != ClassicState::Empty
            && classic.protocol_type.as_deref() != Some(super::classic::CONSUMER)
        {
            return Err(ResponseError::NonEmptyGroup);
        }
        let mut records = Vec::new();
        let mut gone = BTreeSet::new();
        let mut response = OffsetDeleteResponse::default();
        for asked in &request.topics {
            let mut topic = OffsetDeleteResponseTopic::default();
            topic.name = asked.name.clone();
            let partitions = at.topics.topic(&asked.name).map_or(0, |(_, partitions)| partitions);
            let subscribed = match group {
                Group::Classic(group) => group.is_subscribed(&asked.name),
                Group::Consumer(group) => group.is_subscribed(&asked.name),
            };
            for partition in &asked.partitions {
                let mut row = OffsetDeleteResponsePartition::default();
                let index = partition.partition_index;
                row.partition_index = index;
                let stored = self.offsets.get(&request.group_id, &asked.name, index);
                if !(0..partitions).contains(&index) {
                    row.error_code = ResponseError::UnknownTopicOrPartition.code();
                } else if subscribed {
                    row.error_code = ResponseError::GroupSubscribedToTopic.code();
                } else if let Some(value) = stored.or_else(|| self.pending.get(&request.group_id, &asked.name, index))
                    && gone.insert(topic_partition(value.topic_id, index))
                {
                    records.push(tombstone(&request.group_id, &asked.name, index));
                }
                topic.partitions.push(row);
            }
            response.topics.push(topic);
        }
        self.offsets_gone(&request.group_id, gone, fx);
        Ok((records, GroupResponse::DeleteOffsets(response)))
    }

    /// Tombstones for offsets that are past their retention or belong to deleted topics, and for empty groups without
    /// offsets (GroupCoordinatorShard.cleanupGroupMetadata). Returns as many as fit in one append, and whether there
    /// may be more.
    pub(super) fn expired(&self, at: &StepContext<'_>, fx: &mut Vec<GroupEffect>) -> (Vec<GroupRecord>, bool) {
        let mut records = Vec::new();
        let mut bytes = 0;
        for (id, group) in &self.groups {
            if bytes >= EXPIRED_BYTES {
                return (records, true);
            }
            // When an offset's retention began. `None` while the offset cannot expire (KIP-211).
            let since = |value: &OffsetValue| match group {
                Group::Classic(g) if g.protocol_type.is_none() => Some(value.commit_timestamp),
                // An empty group keeps its offsets for the whole retention, however old they are (KAFKA-8069).
                Group::Classic(g) if g.state == ClassicState::Empty => Some(g.since.unwrap_or(value.commit_timestamp)),
                Group::Classic(g) if g.state == ClassicState::Stable && g.subscribed.is_some() => {
                    Some(value.commit_timestamp)
                }
                Group::Classic(_) => None,
                Group::Consumer(_) => Some(value.commit_timestamp),
            };
            let subscribed = |topic: &str| match group {
                Group::Classic(group) => group.is_subscribed(topic),
                Group::Consumer(group) => group.is_subscribed(topic),
            };
            let is_over = |topic: &str, value: &OffsetValue| match since(value) {
                // The topic was deleted or recreated.
                _ if is_of_another_topic(at, topic, value) => true,
                _ if !self.rules.holds(Rule::OffsetsExpireEmpty, !subscribed(topic)) => false,
                None => false,
                Some(_) if value.expire_timestamp >= 0 => at.wall >= value.expire_timestamp,
                Some(since) => at.wall.saturating_sub(since) >= self.config.offsets_retention_ms,
            };
            // A group with pending offsets is not deleted. Nor is an offset that a pending offset is about to replace.
            let mut none_left = self.pending.of(id).next().is_none();
            let mut gone = BTreeSet::new();
            for (topic, partition, value) in self.offsets.of(id) {
                if bytes >= EXPIRED_BYTES {
                    self.offsets_gone(id, gone, fx);
                    return (records, true);
                }
                match is_over(topic, value) && self.pending.get(id, topic, partition).is_none() {
                    true => {
                        gone.insert(topic_partition(value.topic_id, partition));
                        records.push(tombstone(id, topic, partition));
                        bytes += id.len() + topic.len() + TOMBSTONE_BYTES;
                    }
                    false => none_left = false,
                }
            }
            self.offsets_gone(id, gone, fx);
            if none_left {
                let mut rest = group.tombstones_if_empty(id);
                if !rest.is_empty() {
                    self.group_deleted(id, rest.len(), fx);
                }
                bytes += rest.len() * (id.len() + TOMBSTONE_BYTES);
                records.append(&mut rest);
            }
        }
        (records, false)
    }

    pub(super) fn group_deleted(&self, id: &str, records: usize, fx: &mut Vec<GroupEffect>) {
        let records = i64::try_from(records).unwrap_or(i64::MAX);
        self.trace(Event::GroupDelete(GroupDelete { tp: self.tp, group: id.to_string(), records }), fx);
    }

    fn offsets_gone(&self, id: &str, partitions: BTreeSet<TopicPartition>, fx: &mut Vec<GroupEffect>) {
        if !partitions.is_empty() {
            let partitions = partitions.into_iter().collect();
            self.trace(Event::OffsetDelete(OffsetDelete { tp: self.tp, group: id.to_string(), partitions }), fx);
        }
    }
}

/// The response to OffsetFetch for a topic whose id is unknown.
fn unknown_id(asked: &OffsetFetchRequestTopics) -> OffsetFetchResponseTopics {
    let refused = OffsetFetchResponsePartitions::default()
        .with_committed_offset(-1)
        .with_error_code(ResponseError::UnknownTopicId.code());
    let partitions = asked.partition_indexes.iter().map(|index| refused.clone().with_partition_index(*index));
    OffsetFetchResponseTopics::default().with_topic_id(asked.topic_id).with_partitions(partitions.collect())
}

/// Whether the offset's topic was deleted or recreated. The coordinator's metadata is recent enough to have every topic
/// with an offset, so a topic that it lacks was deleted.
fn is_of_another_topic(at: &StepContext<'_>, topic: &str, value: &OffsetValue) -> bool {
    let same = |(id, _): (Uuid, i32)| value.topic_id.is_nil() || value.topic_id == id;
    !at.topics.topic(topic).is_some_and(same)
}

fn check_classic_commit(
    group: &ClassicGroup,
    member: &str,
    instance: Option<&str>,
    generation: i32,
    rules: Rules,
) -> Result<(), ResponseError> {
    // An administrator, or a consumer that assigns its own partitions.
    if generation < 0 && group.state == ClassicState::Empty {
        return Ok(());
    }
    if generation >= 0 || !member.is_empty() || instance.is_some() {
        match group.check_member(member, instance, rules) {
            Err(ResponseError::UnknownMemberId) if !rules.on(Rule::OffsetsCommitMember) => {}
            checked => checked?,
        }
        if !rules.holds(Rule::OffsetsCommitGeneration, generation == group.generation) {
            return Err(ResponseError::IllegalGeneration);
        }
    } else if !rules.holds(Rule::OffsetsCommitMember, group.state == ClassicState::Empty) {
        return Err(ResponseError::UnknownMemberId);
    }
    // The generation has no assignment yet: the member reads nothing, and will learn of the rebalance.
    match rules.holds(Rule::OffsetsCommitCompleting, group.state != ClassicState::CompletingRebalance) {
        true => Ok(()),
        false => Err(ResponseError::RebalanceInProgress),
    }
}

impl Group {
    /// The records that delete an empty group; none for a group that has members.
    pub(super) fn tombstones_if_empty(&self, id: &str) -> Vec<GroupRecord> {
        match self {
            Group::Classic(group) if group.state == ClassicState::Empty => {
                vec![GroupRecord::GroupMetadata { group: id.to_string(), value: None }]
            }
            Group::Consumer(group) if group.members.is_empty() => group.tombstones(id),
            _ => Vec::new(),
        }
    }
}

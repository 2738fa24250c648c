//! Which member of a group has been sent each partition, and which commits and assignments go against that.

use std::collections::{BTreeSet, HashMap};

use bellwether_wire::coordinator::{ConsumerAssignment, Subscription};
use bellwether_wire::tree::Struct;
use bellwether_wire::{ApiKey, Uuid};

use super::{FOLLOWED, Finding, FindingKind, Findings, TopicPartition};
use crate::summary::RequestSummary;

/// The assignors whose members revoke everything before they join, whatever they list as owned.
const EAGER: [&str; 3] = ["range", "roundrobin", "sticky"];

#[derive(Default)]
pub(super) struct Owners {
    /// The classic groups whose members are consumers. Other groups, such as Connect's, assign other things.
    of_consumers: BTreeSet<String>,
    /// By group and member id.
    shares: HashMap<(String, String), Share>,
    /// By group and partition, the member to which it was last sent.
    latest: HashMap<(String, TopicPartition), String>,
    /// By group, what its leader was told, until the leader assigns.
    kept: HashMap<String, Kept>,
}

/// The partitions that the members keep during a cooperative rebalance (KIP-429).
struct Kept {
    generation: Option<i64>,
    owners: HashMap<TopicPartition, BTreeSet<String>>,
}

/// What a member has been sent.
#[derive(Default)]
struct Share {
    /// Its latest member epoch or generation.
    epoch: i64,
    /// Its latest assignment.
    assigned: BTreeSet<TopicPartition>,
    /// All partitions that it was sent in that epoch. A member of KIP-848 may commit those that it has yet to revoke.
    in_epoch: BTreeSet<TopicPartition>,
}

impl Owners {
    pub(super) fn handled(
        &mut self,
        summary: &RequestSummary,
        request: &Struct,
        response: &Struct,
        topic_name: impl Fn(Uuid) -> Option<String>,
        found: &mut Findings,
    ) {
        let Some(group) = &summary.group else { return };
        match (summary.api, summary.members.first()) {
            (ApiKey::OffsetCommit | ApiKey::TxnOffsetCommit, Some(member)) => {
                let fields = ["generation_id_or_member_epoch", "generation_id"];
                let epoch = fields.into_iter().find_map(|field| request.int(field));
                self.commit(summary, group, member, epoch, found);
            }
            _ if !summary.took_effect => {}
            (ApiKey::JoinGroup, _) if request.text("protocol_type") != Some("consumer") => {
                self.of_consumers.remove(group);
            }
            (ApiKey::JoinGroup, _) if self.of_consumers.len() < FOLLOWED => {
                self.of_consumers.insert(group.clone());
                self.kept.extend(Kept::of(response).map(|kept| (group.clone(), kept)));
            }
            (ApiKey::SyncGroup, Some(member)) if self.of_consumers.contains(group) => {
                find_shared(&summary.client, group, request, found);
                if let Some(kept) = request.structs("assignments").next().and_then(|_| self.kept.remove(group)) {
                    kept.find_unrevoked(&summary.client, group, request, found);
                }
                self.send(group, member, request.int("generation_id"), Some(decoded(response)));
            }
            (ApiKey::ConsumerGroupHeartbeat, Some(member)) => {
                let partitions = |topic: &Struct| {
                    let name = topic.id("topic_id").and_then(&topic_name);
                    Vec::from_iter(topic.ints("partitions").filter_map(|index| Some((name.clone()?, index as i32))))
                };
                // The response leaves out an assignment that has not changed.
                let assignment = response.child("assignment");
                let assigned = assignment.map(|of| of.structs("topic_partitions").flat_map(partitions).collect());
                self.send(group, member, response.int("member_epoch"), assigned);
            }
            _ => {}
        }
    }

    /// Notes that a member is sent an epoch, and perhaps an assignment.
    fn send(&mut self, group: &str, member: &str, epoch: Option<i64>, assigned: Option<BTreeSet<TopicPartition>>) {
        let key = (group.to_owned(), member.to_owned());
        let Some(epoch) = epoch.filter(|_| self.shares.len() < FOLLOWED || self.shares.contains_key(&key)) else {
            return;
        };
        let share = self.shares.entry(key).or_default();
        if share.epoch == epoch && assigned.is_none() {
            return;
        }
        if std::mem::replace(&mut share.epoch, epoch) != epoch {
            share.in_epoch.clear();
        }
        if let Some(assigned) = assigned {
            share.assigned = assigned;
        }
        share.in_epoch.extend(share.assigned.iter().cloned());
        for place in &share.assigned {
            let key = (group.to_owned(), place.clone());
            if self.latest.len() < FOLLOWED || self.latest.contains_key(&key) {
                self.latest.insert(key, member.to_owned());
            }
        }
    }

    /// Finds the accepted offsets of partitions that the member was not sent in the epoch that it names. If it was, and
    /// another member has the partition all the same, the fault is the broker's.
    fn commit(&self, summary: &RequestSummary, group: &str, member: &str, epoch: Option<i64>, found: &mut Findings) {
        let share = self.shares.get(&(group.to_owned(), member.to_owned()));
        let Some(share) = share.filter(|share| Some(share.epoch) == epoch) else { return };
        for (row, (offset, _)) in summary.rows.values().filter_map(|row| Some((row, row.stored?))) {
            let place = (row.topic.clone(), row.partition);
            let is_anothers = || self.latest.get(&(group.to_owned(), place.clone())).is_some_and(|to| to != member);
            if !share.in_epoch.contains(&place) && is_anothers() {
                found.add(FindingKind::CommittedUnassigned, &summary.client, &place, || {
                    let group = group.escape_debug();
                    let why = format!("committed a partition that the group '{group}' has assigned to another member");
                    Finding::new(FindingKind::CommittedUnassigned, &summary.client, &why).at(&place, Some(offset), None)
                });
            }
        }
    }
}

impl Kept {
    /// Reads a JoinGroup response. None unless it is for a leader that may be cooperative.
    fn of(response: &Struct) -> Option<Kept> {
        response.text("protocol_name").filter(|name| !EAGER.contains(name))?;
        let members = Vec::from_iter(response.structs("members").filter_map(|member| {
            Some((member.text("member_id")?, Subscription::decode(&member.bytes("metadata").concat().into()).ok()?))
        }));
        // An assignor may ignore what a member owned in an earlier generation.
        let latest = members.iter().map(|(_, sent)| sent.generation_id).max()?;
        let mut owners: HashMap<_, BTreeSet<_>> = HashMap::new();
        for (member, sent) in members.iter().filter(|(_, sent)| sent.generation_id == latest) {
            for (topic, indexes) in &sent.owned {
                for index in indexes.iter().take(FOLLOWED - owners.len()) {
                    owners.entry((topic.clone(), *index)).or_default().insert((*member).to_owned());
                }
            }
        }
        Some(Kept { generation: response.int("generation_id"), owners })
    }

    /// Finds the partitions that a leader's SyncGroup moves straight from one member to another.
    fn find_unrevoked(&self, client: &str, group: &str, request: &Struct, found: &mut Findings) {
        for share in request.structs("assignments").filter(|_| request.int("generation_id") == self.generation) {
            let member = share.text("member_id").unwrap_or_default();
            for place in decoded(share).iter().filter(|p| self.owners.get(*p).is_some_and(|of| !of.contains(member))) {
                found.add(FindingKind::AssignedUnrevoked, client, place, || {
                    let group = group.escape_debug();
                    let why = format!(
                        "moved a partition before its owner had revoked it, as the leader of the group '{group}'"
                    );
                    Finding::new(FindingKind::AssignedUnrevoked, client, &why).at(place, None, None)
                });
            }
        }
    }
}

/// Finds the partitions that a leader's SyncGroup gives to several members.
fn find_shared(client: &str, group: &str, request: &Struct, found: &mut Findings) {
    // If a member has several entries, the coordinator takes the last.
    let shares: HashMap<_, _> = request.structs("assignments").map(|share| (share.text("member_id"), share)).collect();
    let mut all = Vec::from_iter(shares.into_values().flat_map(decoded));
    all.sort_unstable();
    for place in all.chunk_by(PartialEq::eq).filter_map(|same| same.get(1)) {
        found.add(FindingKind::AssignedTwice, client, place, || {
            let why =
                format!("gave a partition to several members, as the leader of the group '{}'", group.escape_debug());
            Finding::new(FindingKind::AssignedTwice, client, &why).at(place, None, None)
        });
    }
}

/// The partitions in the field `assignment` of the classic protocol. There are none if it cannot be decoded.
fn decoded(share: &Struct) -> BTreeSet<TopicPartition> {
    let topics = ConsumerAssignment::decode(&share.bytes("assignment").concat().into()).unwrap_or_default().partitions;
    topics.iter().flat_map(|(topic, indexes)| indexes.iter().map(|index| (topic.clone(), *index))).collect()
}

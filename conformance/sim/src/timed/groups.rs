//! A timed scenario for the broker's assignors (KIP-848): members join, leave and change their subscriptions at random.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_wire::StrBytes;
use bellwether_wire::messages::consumer_group_heartbeat_request::TopicPartitions;
use bellwether_wire::messages::{ConsumerGroupHeartbeatRequest, GroupId, TopicName};

use super::TimedScenario;
use crate::expect::{Checked, call, expect, require};

pub(super) const SETTINGS: [(&str, &str); 1] = [("group.consumer.session.timeout.ms", "45000")];
/// The topics, each with its number of partitions.
const TOPICS: [(&str, i32); 3] = [("two", 2), ("five", 5), ("six", 6)];
/// The members of the group `EVEN` subscribe to all topics. Those of `BY_PATTERN` subscribe with a regular expression.
const EVEN: &str = "even";
const BY_PATTERN: &str = "patterns";
const MEMBERS: u64 = 6;
const STEPS: usize = 25;

/// Pairs of an index into [`TOPICS`] and a partition.
type Partitions = BTreeSet<(usize, i32)>;

#[derive(Clone, Default, PartialEq, Debug)]
struct Member {
    epoch: i32,
    topics: BTreeSet<usize>,
    owned: Partitions,
}

struct Group {
    id: &'static str,
    assignor: &'static str,
    members: BTreeMap<u64, Member>,
}

impl TimedScenario<'_> {
    pub(super) async fn assign_partitions(&mut self) -> Checked {
        for (topic, partitions) in &TOPICS[..2] {
            self.client.create_topic(topic, *partitions, 1, &[]).await?;
        }
        for (id, assignor) in [(BY_PATTERN, "uniform"), (EVEN, "uniform"), ("uneven", "uniform"), ("ranges", "range")] {
            // Unlike the raw heartbeats below, this call waits while the coordinator is loading.
            self.client.committed(id, TOPICS[0].0, 1).await?;
            let mut group = Group { id, assignor, members: BTreeMap::new() };
            for step in 0..STEPS {
                let before = group.members.clone();
                match (id, step) {
                    (BY_PATTERN, 12) => drop(self.client.create_topic(TOPICS[2].0, TOPICS[2].1, 1, &[]).await?),
                    (EVEN, _) => self.change(&mut group).await?,
                    // A second change may come while partitions are still moving between members.
                    _ => {
                        for _ in 0..=self.rng.below(2) {
                            self.beat_all(&mut group).await?;
                            self.change(&mut group).await?;
                        }
                    }
                }
                self.settle(&mut group).await?;
                group.check(&before, if (id, step < 12) == (BY_PATTERN, true) { 2 } else { 3 })?;
            }
        }
        Ok(())
    }

    async fn change(&mut self, group: &mut Group) -> Checked {
        let (number, wanted) = (self.rng.below(MEMBERS), if group.id == EVEN { 7 } else { 1 + self.rng.below(7) });
        if group.members.contains_key(&number) && (group.id == EVEN || self.rng.below(2) == 0) {
            group.members.remove(&number);
            return self.beat(group, number, Member { epoch: -1, ..Member::default() }).await.map(drop);
        }
        group.members.entry(number).or_default().topics = (0..3).filter(|topic| wanted >> topic & 1 == 1).collect();
        let member = self.beat(group, number, group.members[&number].clone()).await?;
        group.members.insert(number, member);
        Ok(())
    }

    /// Sends heartbeats until the group must be stable. The four rounds resolve patterns, revoke partitions, confirm
    /// the revocations, and assign the partitions.
    async fn settle(&self, group: &mut Group) -> Checked {
        for _ in 0..4 {
            self.beat_all(group).await?;
        }
        let before = group.members.clone();
        self.beat_all(group).await?;
        expect("a group after one more round of heartbeats", &group.members, &before)
    }

    async fn beat_all(&self, group: &mut Group) -> Checked {
        for (number, before) in group.members.clone() {
            let member = self.beat(group, number, before).await?;
            group.members.insert(number, member);
        }
        Ok(())
    }

    async fn beat(&self, group: &Group, number: u64, mut member: Member) -> Checked<Member> {
        let ids =
            TOPICS.map(|(name, _)| self.client.metadata().topics.get(name).map(|topic| topic.id).unwrap_or_default());
        let row = |(topic, index): &(usize, i32)| {
            TopicPartitions::default().with_topic_id(ids[*topic]).with_partitions(vec![*index])
        };
        let request = ConsumerGroupHeartbeatRequest::default()
            .with_group_id(GroupId(group.id.into()))
            .with_member_id(StrBytes::from_string(format!("member-{number}")))
            .with_member_epoch(member.epoch)
            .with_rebalance_timeout_ms(30_000)
            .with_server_assignor(Some(group.assignor.into()))
            .with_topic_partitions(Some(member.owned.iter().map(row).collect()));
        let names = member.topics.iter().map(|topic| TOPICS[*topic].0);
        let request = match group.id {
            BY_PATTERN => request.with_subscribed_topic_regex(Some(Vec::from_iter(names).join("|").into())),
            _ => request.with_subscribed_topic_names(Some(names.map(|name| TopicName(name.into())).collect())),
        };
        let response = call!(self.client, self.client.coordinator(group.id).await?, ConsumerGroupHeartbeat, request);
        expect("the error of a heartbeat", response.error_code, 0)?;
        (member.epoch, member.owned) = (response.member_epoch, Partitions::new());
        for row in response.assignment.into_iter().flat_map(|assignment| assignment.topic_partitions) {
            let topic = ids.iter().position(|id| *id == row.topic_id).unwrap_or(usize::MAX);
            member.owned.extend(row.partitions.into_iter().map(|index| (topic, index)));
        }
        Ok(member)
    }
}

impl Group {
    /// Checks that the assignment is complete, balanced and sticky. Only the first `existing` topics have been created.
    fn check(&self, before: &BTreeMap<u64, Member>, existing: usize) -> Checked {
        let (members, all) = (|| self.members.values(), &self.members);
        for (topic, (name, count)) in TOPICS.into_iter().enumerate().take(existing) {
            let readers = members().filter(|member| member.topics.contains(&topic));
            let of_topic =
                |member: &Member| member.owned.iter().filter(|p| p.0 == topic).map(|p| p.1).collect::<Vec<_>>();
            let shares: Vec<Vec<i32>> = readers.map(of_topic).collect();
            let mut given = shares.concat();
            if self.assignor == "range" {
                let (most, least) = (shares.first().map_or(0, Vec::len), shares.last().map_or(0, Vec::len));
                let is_even = shares.is_sorted_by(|one, next| one.len() >= next.len()) && most <= least + 1;
                require(is_even, format_args!("the ranges {shares:?} of '{name}' are even"))?;
            } else {
                given.sort_unstable();
            }
            let expected = (0..count).filter(|_| !shares.is_empty()).collect();
            expect(format_args!("what the subscribers of '{name}' have"), given, expected)?;
        }
        let is_subscribed = |member: &Member| member.owned.iter().all(|(topic, _)| member.topics.contains(topic));
        require(members().all(is_subscribed), format_args!("members get only their topics: {all:?}"))?;
        let could_give = |from: &Member, to: &Member| {
            from.owned.len() > to.owned.len() + 1 && from.owned.iter().any(|(topic, _)| to.topics.contains(topic))
        };
        let is_balanced = self.assignor == "range" || !members().any(|from| members().any(|to| could_give(from, to)));
        require(is_balanced, format_args!("the assignment is balanced: {all:?}"))?;
        // A remaining member only loses partitions when a member joins, and only gains partitions when a member leaves.
        let is_sticky = |(number, old): (&u64, &Member)| match all.get(number) {
            Some(new) if all.len() > before.len() => new.owned.is_subset(&old.owned),
            new => new.is_none_or(|new| old.owned.is_subset(&new.owned)),
        };
        require(
            self.id != EVEN || before.iter().all(is_sticky),
            format_args!("no partition moves without need: {all:?}"),
        )
    }
}

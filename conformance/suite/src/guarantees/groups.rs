//! Guarantees about consumer groups and their offsets.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use bellwether_client::{Change, ClientError, Member, MemberConfig, Protocol, ResponseError};
use bellwether_env::time::{self, Instant};
use bellwether_wire::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use bellwether_wire::messages::{GroupId, OffsetCommitRequest, TopicName};
use bellwether_wire::{ApiKey, ResponseKind};
use bellwether_workload::journal::{Kind, Operation};

use super::Checked;
use super::probe::{Probe, is_refused, require};
use crate::cause::Cause;
use crate::report::NotPassed;
use crate::target::{PAUSE, checked, text};

/// A session timeout that is longer than any check, and within the usual `group.max.session.timeout.ms`.
const LONG: Duration = Duration::from_secs(120);
/// A join or a heartbeat that takes this long shows that the cluster is slow.
const SLOW: Duration = Duration::from_secs(1);
/// The most slow responses that one member needs in a rebalance: for its id, and for two generations.
const ROUNDS: usize = 3;

/// A group with its topic, and what each member believes that it owns.
struct Group<'a> {
    probe: &'a Probe,
    protocol: Protocol,
    name: String,
    topic: String,
    partitions: usize,
    owned: Mutex<BTreeMap<&'static str, BTreeSet<i32>>>,
    /// Whether any member has had a partition.
    has_formed: AtomicBool,
}

/// A member, and its name in the journal.
type Named = (&'static str, Member);

impl<'a> Group<'a> {
    async fn new(probe: &'a Probe, protocol: Protocol) -> Result<Group<'a>, NotPassed> {
        probe.target.groups.clone()?;
        let topic = probe.topic(4, &[]).await?;
        let partitions = probe.client.wait_for_topic(&topic, probe.target.timeout(), |_| true).await?.partitions.len();
        Ok(Group {
            probe,
            protocol,
            name: probe.target.group(&probe.name("group")),
            topic,
            partitions,
            owned: Mutex::default(),
            has_formed: AtomicBool::default(),
        })
    }

    fn member(&self, name: &'static str, instance: Option<&str>, session_timeout: Duration) -> Named {
        let config = MemberConfig {
            group: self.name.clone(),
            topic: self.topic.clone(),
            protocol: self.protocol,
            instance: instance.map(str::to_owned),
            session_timeout,
            rebalance_timeout: self.probe.target.timeout(),
            heartbeat: 2 * PAUSE,
        };
        (name, Member::new(&self.probe.client, config))
    }

    fn owned(&self) -> MutexGuard<'_, BTreeMap<&'static str, BTreeSet<i32>>> {
        self.owned.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Sends a member's heartbeats until something goes wrong. `progress` is when a slow response last arrived.
    async fn follow(&self, member: Option<&mut Named>, progress: &Mutex<Option<Instant>>) -> NotPassed {
        let Some((name, member)) = member else { return std::future::pending().await };
        let (mut last_error, mut rounds) = (None, 0);
        loop {
            time::sleep_until(member.due()).await;
            let (began, change) = (time::now(), member.beat().await);
            if change.is_ok() && began.elapsed() >= SLOW && rounds < ROUNDS {
                rounds += 1;
                *progress.lock().unwrap_or_else(PoisonError::into_inner) = Some(time::now());
            }
            let partitions = match change {
                Ok(Change::Assigned(partitions)) => partitions,
                Ok(Change::Lost) => BTreeSet::new(),
                Ok(Change::None) => continue,
                Err(error) if error.is_retriable() => {
                    if last_error.replace(error.clone()).as_ref() != Some(&error) {
                        self.probe.note(name, &format!("tries to join or to stay: {error}"));
                    }
                    continue;
                }
                Err(error) => return error.into(),
            };
            self.probe.note(name, &format!("owns the partitions {partitions:?}"));
            self.has_formed.fetch_or(!partitions.is_empty(), Ordering::Relaxed);
            let mut owned = self.owned();
            if let Some((other, _)) = owned.iter().find(|(other, its)| *other != name && !its.is_disjoint(&partitions))
            {
                return NotPassed::anomaly(
                    "shared",
                    format!("{name} was assigned a partition that {other} still owns"),
                );
            }
            owned.insert(name, partitions);
        }
    }

    /// Sends the heartbeats of one or two members until together they own all partitions, and each owns at least one.
    /// The time starts again with each slow response, because a slow group breaks no guarantee.
    async fn settle(&self, one: &mut Named, other: Option<&mut Named>, within: Duration) -> Checked {
        let names: Vec<&str> = [one.0].into_iter().chain(other.as_ref().map(|(name, _)| *name)).collect();
        let is_settled = || {
            let owned = self.owned();
            let counts: Vec<usize> = names.iter().map(|name| owned.get(name).map_or(0, BTreeSet::len)).collect();
            !counts.contains(&0) && counts.iter().sum::<usize>() == self.partitions
        };
        let (began, progress) = (time::now(), Mutex::new(None));
        let settled = async {
            while !is_settled() {
                let progress = *progress.lock().unwrap_or_else(PoisonError::into_inner);
                if time::now() >= progress.unwrap_or(began) + within {
                    return Err(self.stuck(&names, began.elapsed()));
                } else if time::now() + SLOW >= self.probe.deadline() {
                    return Err(NotPassed::too_slow("the group is slow to form: it needs more --seconds"));
                }
                time::sleep(PAUSE).await;
            }
            Ok(())
        };
        tokio::select! {
            biased;
            not_passed = self.follow(Some(one), &progress) => Err(not_passed),
            not_passed = self.follow(other, &progress) => Err(not_passed),
            outcome = settled => outcome,
        }
    }

    fn stuck(&self, names: &[&str], waited: Duration) -> NotPassed {
        let why = format!("after {} s, not all partitions have gone to {}", waited.as_secs(), names.join(" and "));
        let stuck = NotPassed::anomaly("stuck", why);
        if self.has_formed.load(Ordering::Relaxed) { stuck } else { stuck.caused_by(Cause::no_group(self.protocol)) }
    }

    /// Commits an offset as the member with this id and epoch. Returns the error if the coordinator refuses it.
    async fn commit(
        &self,
        (who, id, epoch): (&str, &str, i32),
        partition: i32,
        offset: i64,
    ) -> Result<Option<ClientError>, NotPassed> {
        let row = OffsetCommitRequestPartition::default().with_partition_index(partition).with_committed_offset(offset);
        let topic =
            OffsetCommitRequestTopic::default().with_name(TopicName(text(&self.topic))).with_partitions(vec![row]);
        let request = OffsetCommitRequest::default().with_group_id(GroupId(text(&self.name))).with_topics(vec![topic]);
        let request = request.with_member_id(text(id)).with_generation_id_or_member_epoch(epoch);
        let detail = if epoch < 0 { String::new() } else { format!("epoch {epoch}") };
        let entry = self
            .probe
            .journal
            .begin(|| Operation::new(who, Kind::Commit).on(&self.topic, partition).at(offset).with(&detail));
        let client = &self.probe.client;
        let attempt = || async {
            match client.call_broker(client.coordinator(&self.name).await?, request.clone()).await? {
                ResponseKind::OffsetCommit(response) => response
                    .topics
                    .iter()
                    .flat_map(|topic| &topic.partitions)
                    .try_for_each(|row| checked("OffsetCommit", row.error_code)),
                _ => Err(ClientError::Incomplete("OffsetCommit".into())),
            }
        };
        match entry.ended(self.probe.target.retry(attempt).await) {
            Ok(()) => Ok(None),
            Err(error) if error.broker_error().is_some() && !error.is_retriable() => Ok(Some(error)),
            Err(error) => Err(error.into()),
        }
    }

    async fn fetch(&self, group: &str) -> Result<BTreeMap<i32, i64>, NotPassed> {
        let offsets = self.probe.client.committed(group, &self.topic, self.partitions as i32).await?;
        let whose = if group == self.name { "the group" } else { "another group" };
        self.probe.note("consumer", &format!("is told that {whose} has the offsets {offsets:?}"));
        Ok(offsets)
    }
}

pub(super) async fn committed(probe: Probe) -> Checked {
    let (group, mut expected) = (Group::new(&probe, Protocol::Classic).await?, BTreeMap::new());
    // An application may also commit a lower offset, to read again.
    for (partition, offset) in [(0, 5), (2, 7), (0, 3)] {
        group.commit(("consumer", "", -1), partition, offset).await?.map_or(Ok(()), Err)?;
        expected.insert(partition, offset);
        let told = group.fetch(&group.name).await?;
        require!(told == expected, "wrong-offset" => "the committed offsets are {expected:?}, but the response is {told:?}");
    }
    let other = group.fetch(&probe.target.group(&probe.name("other"))).await?;
    require!(other.is_empty(), "wrong-offset" => "a group that never committed has the offsets {other:?}");
    Ok(())
}

pub(super) async fn sharing(probe: Probe, protocol: Protocol) -> Checked {
    match protocol {
        Protocol::Classic => {
            probe.target.offers(&[ApiKey::JoinGroup, ApiKey::SyncGroup, ApiKey::Heartbeat, ApiKey::LeaveGroup])?
        }
        Protocol::Consumer => probe.target.consumer_protocol.clone()?,
    }
    let (group, timeout) = (Group::new(&probe, protocol).await?, probe.target.timeouts().forming());
    let (mut first, mut second) = (group.member("member 1", None, LONG), group.member("member 2", None, LONG));
    group.settle(&mut first, None, timeout).await?;
    let former = first.1.epoch();
    group.settle(&mut first, Some(&mut second), timeout).await?;
    require!(second.1.epoch() > former, "a partition has moved without a new epoch");
    let moved = group.owned().get(second.0).and_then(|partitions| partitions.first().copied()).unwrap_or(0);
    group.commit((second.0, second.1.name(), second.1.epoch()), moved, 7).await?.map_or(Ok(()), Err)?;
    let refusal = group.commit((first.0, first.1.name(), former), moved, 3).await?;
    require!(refusal.is_some(), "taken-away" => "the former owner of partition {moved} committed in its old epoch");
    let told = group.fetch(&group.name).await?;
    require!(told.get(&moved) == Some(&7), "wrong-offset" => "the owner committed offset 7, but the response is {told:?}");
    probe.note(second.0, "leaves");
    group.owned().remove(second.0);
    second.1.leave(timeout).await?;
    group.settle(&mut first, None, timeout).await?;
    Ok(first.1.leave(timeout).await?)
}

pub(super) async fn static_member(probe: Probe) -> Checked {
    probe.target.offers(&[ApiKey::JoinGroup, ApiKey::SyncGroup, ApiKey::Heartbeat])?;
    let (group, timeout) = (Group::new(&probe, Protocol::Classic).await?, probe.target.timeouts().forming());
    let [mut old, mut new] = ["old member", "new member"].map(|name| group.member(name, Some("instance"), LONG));
    group.settle(&mut old, None, timeout).await?;
    // The old member does not learn that it was replaced until its next heartbeat.
    group.owned().clear();
    probe.note(new.0, "joins with the same instance id");
    group.settle(&mut new, None, timeout).await?;
    let (mut response, deadline) = (old.1.beat().await, time::now() + probe.target.timeout());
    while response.as_ref().is_err_and(ClientError::is_retriable) && time::now() < deadline {
        time::sleep(PAUSE).await;
        response = old.1.beat().await;
    }
    probe.note(
        old.0,
        &format!(
            "sends a heartbeat: {}",
            response.as_ref().map_or_else(ToString::to_string, |_| "no error".to_owned())
        ),
    );
    let error = response.as_ref().err().and_then(ClientError::broker_error);
    let is_fenced = is_refused(response)? && error == Some(ResponseError::FencedInstanceId);
    require!(is_fenced, "the heartbeat of a replaced static member does not get FENCED_INSTANCE_ID");
    Ok(())
}

pub(super) async fn session(probe: Probe) -> Checked {
    probe.target.offers(&[ApiKey::JoinGroup, ApiKey::SyncGroup, ApiKey::Heartbeat, ApiKey::LeaveGroup])?;
    let session = probe.target.shortest_session().max(Duration::from_secs(2));
    probe.needs(Some(session), "the end of a session (group.min.session.timeout.ms)")?;
    let (group, timeout) = (Group::new(&probe, Protocol::Classic).await?, probe.target.timeouts().forming());
    let mut stays = group.member("member 1", None, LONG);
    let mut silent = group.member("member 2", None, session);
    group.settle(&mut stays, Some(&mut silent), timeout).await?;
    probe.note(silent.0, &format!("falls silent, with a session of {} s", session.as_secs()));
    group.owned().remove(silent.0);
    group.settle(&mut stays, None, session + timeout).await?;
    Ok(stays.1.leave(timeout).await?)
}

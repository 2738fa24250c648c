//! Compares each event of a group coordinator with what the model's guards decide for the group's current state.
//!
//! A check changes nothing, so it can be repeated with one rule switched off. If it then passes, the event violates
//! that rule.

use std::collections::BTreeSet;

use bellwether_model::exactly_once::guards::check_commit;
use bellwether_model::groups::Phase;
use bellwether_model::groups::guards::{self, AWAY, Admission, Heartbeat, Holder, Progress, Return};
use bellwether_model::rules::Rules;
use bellwether_trace::{
    ErrorCode, Event, GroupGeneration, GroupHeartbeat, GroupJoin, GroupMember, GroupOffset, GroupUpgrade, Invariant,
    Joining, LoadedMember, OffsetCommit, Target, TopicPartition,
};

use super::super::partition::Reason;
use super::owners::check_decoded;
use super::state::{Group, Member};
use super::subscriptions;

type Checked = Result<(), Reason>;

type Partitions = BTreeSet<TopicPartition>;

fn no(why: impl Into<String>) -> Checked {
    Err(Reason::new(why))
}

pub(super) fn need(condition: bool, why: impl FnOnce() -> String) -> Checked {
    if condition { Ok(()) } else { no(why()) }
}

pub(super) fn same_error(due: Result<(), ErrorCode>, error: ErrorCode) -> Checked {
    let due = due.err().unwrap_or(ErrorCode::None);
    need(due == error, || format!("the coordinator must respond with {due:?}"))
}

pub(super) fn ascending<T: Ord>(items: &[T]) -> bool {
    items.windows(2).all(|w| w[0] < w[1])
}

/// Checks that the event is allowed. `group` is `None` if no group has the event's name.
pub(super) fn check(group: Option<&Group>, event: &Event, rules: Rules) -> Checked {
    if let Some(group) = group
        && let Some(returned) = group.owes_rebalance
        && !matches!(event, Event::GroupRebalance(_))
        && !(returned && guards::static_return(rules, group.phase) == Return::Answered)
    {
        return no("a member has joined or left, so a rebalance must begin first");
    }
    if let Some(change) = group.and_then(|g| g.subscribing.as_ref()) {
        subscriptions::check_next(change, event)?;
    }
    match event {
        Event::GroupNew(_) => {
            need(group.is_none_or(|g| g.consumer && g.members.is_empty()), || "the group already exists".into())
        }
        Event::GroupUpgrade(e) => upgrade(group, e),
        Event::GroupHeartbeat(e) if e.state.is_some() || group.is_some_and(|g| g.consumer) => {
            consumer_heartbeat(group, e, rules)
        }
        Event::OffsetCommit(e) => commit(e, accepts(group, e, rules)),
        Event::TxnOffsetCommit(e) => commit_in_transaction(group, &e.commit, rules),
        _ => {
            let Some(group) = group else { return no("the group does not exist") };
            match event {
                Event::GroupRemove(e) if group.consumer => {
                    removable(group, &e.members)?;
                    new_epoch(group, e.group_epoch, true, rules)
                }
                Event::GroupDelete(_) => need(group.members.is_empty(), || "the group has members".into()),
                Event::OffsetDelete(e) => {
                    need(ascending(&e.partitions), || "partitions must be sorted and unique".into())?;
                    let read = |p: &&TopicPartition| {
                        guards::may_expire(rules, group.members.len(), group.topics.contains(&p.topic)).is_err()
                    };
                    e.partitions.iter().find(read).map_or(Ok(()), |p| no(format!("members are subscribed to {p}")))
                }
                Event::GroupSubscribe(e) => subscriptions::check(group, e, rules),
                Event::GroupDowngrade(e) => downgrade(group, e),
                _ if group.consumer => no("the group uses the KIP-848 protocol"),
                _ => classic(group, event, rules),
            }
        }
    }
}

fn removable(group: &Group, members: &[String]) -> Checked {
    need(ascending(members) && !members.is_empty(), || "members must be sorted and unique".into())?;
    match members.iter().find(|m| !group.members.contains_key(*m)) {
        Some(stranger) => no(format!("{stranger} is not a member")),
        None => Ok(()),
    }
}

/// Checks that an assignment lists only members, each with some partitions.
pub(super) fn check_shares(assignment: &[Target], is_member: impl Fn(&str) -> bool) -> Checked {
    let ids: Vec<&str> = assignment.iter().map(|t| t.member.as_str()).collect();
    need(ascending(&ids), || "members of the assignment must be sorted and unique".into())?;
    assignment.iter().try_for_each(|t| {
        need(is_member(&t.member), || format!("{} is not a member", t.member))?;
        need(ascending(&t.partitions) && !t.partitions.is_empty(), || {
            "partitions must be sorted and unique, and not empty".into()
        })
    })
}

/// Checks the new group epoch of an event, if it has one. `due` says that members have joined or left, which requires a
/// new epoch.
fn new_epoch(group: &Group, epoch: Option<i32>, due: bool, rules: Rules) -> Checked {
    match epoch {
        // Changes of topics also start an epoch, and the trace does not show them.
        Some(epoch) => need(guards::follows(group.epoch, epoch), || format!("the group epoch is {}", group.epoch)),
        None if due && guards::next_group_epoch(rules, group.epoch) != group.epoch => {
            no("members have joined or left without a new group epoch")
        }
        None => Ok(()),
    }
}

// Migration between the protocols.

fn upgrade(group: Option<&Group>, e: &GroupUpgrade) -> Checked {
    let group = group.filter(|g| !g.consumer && !g.members.is_empty());
    let Some(group) = group else { return no("no classic group with members exists") };
    need(e.epoch == group.epoch, || format!("the generation is {}", group.epoch))?;
    let same = |m: &LoadedMember, (id, known): (&String, &Member)| m.member == *id && m.instance == known.instance;
    let all = e.members.len() == group.members.len() && e.members.iter().zip(&group.members).all(|(m, k)| same(m, k));
    need(all, || format!("its members are {:?}", group.members.keys()))?;
    let mut given = BTreeSet::new();
    for m in &e.members {
        let assigned = m.state.as_ref().map(|s| s.assigned.clone()).unwrap_or_default();
        if let Some(twice) = assigned.iter().find(|p| !given.insert(**p)) {
            let why = format!("{twice} is assigned to two members");
            return Err(Reason { id: Some(Invariant::AssignedOnce.id()), why });
        }
        let due = GroupMember { epoch: e.epoch, previous: e.epoch, assigned, classic: true, ..GroupMember::default() };
        need(m.state.as_ref() == Some(&due), || format!("the new state of {} must be {due:?}", m.member))?;
    }
    let share = |m: &LoadedMember| Some(Target { member: m.member.clone(), partitions: m.state.clone()?.assigned });
    check_decoded(&e.group, group, &Vec::from_iter(e.members.iter().filter_map(share)))
}

fn downgrade(group: &Group, e: &GroupGeneration) -> Checked {
    need(group.consumer, || "the group uses the classic protocol".into())?;
    need(e.generation == group.epoch, || format!("the group epoch is {}", group.epoch))?;
    let stay: Vec<&String> = group.members.iter().filter(|(_, m)| m.state.classic).map(|(id, _)| id).collect();
    let left = !e.members.is_empty() && e.members.iter().all(|m| stay.binary_search(&m).is_ok());
    need(left && ascending(&e.members), || format!("its classic members are {stay:?}"))?;
    need(stay.len() < group.members.len(), || "no member of the other protocol has left".into())
}

// KIP-848.

fn progress(state: &GroupMember) -> Progress<Partitions> {
    let (assigned, revoking) = (state.assigned.iter().copied().collect(), state.revoking.iter().copied().collect());
    Progress { epoch: state.epoch, previous: state.previous, status: state.status.into(), assigned, revoking }
}

fn traced(progress: Progress<Partitions>, classic: bool) -> GroupMember {
    let Progress { epoch, previous, status, assigned, revoking } = progress;
    let (assigned, revoking) = (Vec::from_iter(assigned), Vec::from_iter(revoking));
    GroupMember { epoch, previous, status: status.into(), assigned, revoking, classic }
}

fn consumer_heartbeat(group: Option<&Group>, e: &GroupHeartbeat, rules: Rules) -> Checked {
    let empty = Group::default();
    let group = group.filter(|g| g.consumer || !g.members.is_empty()).unwrap_or(&empty);
    need(group.consumer || group.members.is_empty(), || "the group uses the classic protocol".into())?;
    let bearer = group.bearer(&e.member, e.instance.as_deref());
    let nobody = GroupMember::default();
    let stored = bearer.and_then(|id| group.members.get(id)).map_or(&nobody, |m| &m.state);
    let known = progress(stored);
    let heartbeat = Heartbeat {
        epoch: e.epoch,
        owned: e.owned.as_ref().map(|owned| owned.iter().copied().collect()),
        is_static: e.instance.is_some(),
        classic: stored.classic || e.state.as_ref().is_some_and(|state| state.classic),
    };
    let admitted = guards::admit(rules, &heartbeat, Holder::of(bearer, e.member.as_str()), &known);
    if e.error != ErrorCode::None {
        let may_fence = admitted.is_ok_and(|admission| guards::may_fence(&heartbeat, admission, &known));
        same_error(if may_fence { Err(ErrorCode::FencedMemberEpoch) } else { admitted.map(|_| ()) }, e.error)?;
        let nothing = e.state.is_none() && e.group_epoch.is_none() && e.target.is_none() && !e.unsubscribed && !e.about;
        return need(nothing, || "a rejected heartbeat must not change anything".into());
    }
    let admitted = match admitted {
        Ok(admitted) => admitted,
        Err(due) => return same_error(Err(due), e.error),
    };
    let Some(after) = &e.state else { return no("the member's state is missing") };
    let is_new = admitted == Admission::New;
    let (who, gone, before) = match admitted {
        Admission::New => (e.member.as_str(), None, Progress::default()),
        Admission::Replaces => (e.member.as_str(), bearer, guards::take_place(known)),
        Admission::Known => (bearer.unwrap_or(&e.member), None, known),
    };
    if e.epoch == AWAY {
        need(e.group_epoch.is_none() && e.target.is_none() && !is_new, || {
            "a temporary leave must not change the group".into()
        })?;
        let due = traced(guards::go_away(before), stored.classic);
        return need(*after == due, || format!("its new state must be {due:?}"));
    }
    need(is_new || !e.unsubscribed, || "it is already a member".into())?;
    new_epoch(group, e.group_epoch, is_new && !e.unsubscribed, rules)?;
    let was_replaced = gone.is_some() && group.replaced.contains(who);
    need(e.group_epoch.is_some() || !guards::return_needs_epoch(rules, was_replaced), || {
        "the member returns to the epoch in which another client took its place".into()
    })?;
    let epoch = e.group_epoch.unwrap_or(group.epoch);
    need(guards::needs_target(epoch, group.target_epoch) == e.target.is_some(), || {
        "a new target assignment is computed exactly once per group epoch".into()
    })?;
    if let Some(target) = &e.target {
        let mut given = BTreeSet::new();
        check_shares(target, |member| member == who || group.members.contains_key(member) && Some(member) != gone)?;
        if let Some(twice) = target.iter().flat_map(|t| &t.partitions).find(|p| !given.insert(**p)) {
            let why = format!("the target assignment gives {twice} to two members");
            return Err(Reason::named(Invariant::AssignedOnce.id(), why));
        }
    }
    let target: Partitions = match &e.target {
        Some(target) => target.iter().filter(|t| t.member == who).flat_map(|t| &t.partitions).copied().collect(),
        None => group.target.get(gone.unwrap_or(who)).into_iter().flatten().copied().collect(),
    };
    let target_epoch = if e.target.is_some() { epoch } else { group.target_epoch };
    let held = |wanted: &Partitions| wanted.iter().filter(|p| group.owners.contains_key(p)).copied().collect();
    let next = guards::advance(rules, &before, heartbeat.owned.as_ref(), (target_epoch, &target), held);
    let unsubscribed = || before.assigned.iter().filter(|p| group.is_unsubscribed(p)).copied().collect();
    let next = next.or_else(|| guards::revoke_unsubscribed(rules, &before, &unsubscribed()));
    let due = traced(next.unwrap_or(before), stored.classic);
    let changes = is_new || gone.is_some() || e.group_epoch.is_some() || e.target.is_some() || due != *stored;
    need(!e.about || !changes, || "more has changed than the member's own data".into())?;
    let due = GroupMember { classic: after.classic, ..due };
    need(*after == due, || format!("its new state must be {due:?}"))
}

// The classic protocol.

fn classic(group: &Group, event: &Event, rules: Rules) -> Checked {
    match event {
        Event::GroupHeartbeat(e) => {
            let holder = group.holder(&e.member, e.instance.as_deref());
            same_error(guards::check_heartbeat(rules, group.round(), holder, e.epoch), e.error)?;
            let silent = matches!(e.error, ErrorCode::None | ErrorCode::RebalanceInProgress);
            need(!silent || e.epoch != group.epoch, || "a heartbeat that changes nothing is not traced".into())?;
            let nothing = e.owned.is_none() && e.group_epoch.is_none() && e.target.is_none() && !e.unsubscribed;
            need(nothing, || "the group uses the classic protocol".into())
        }
        Event::GroupSync(e) => {
            let holder = group.holder(&e.member, e.instance.as_deref());
            same_error(guards::check_sync(rules, group.round(), holder, e.generation), e.error)?;
            let brings = group.phase == Phase::Completing || e.generation != group.epoch;
            need(e.error != ErrorCode::None || brings, || "no member is waiting for an assignment".into())?;
            let repeats = e.error == ErrorCode::None && group.phase == Phase::Completing && group.has_assignment;
            need(guards::may_store_assignment(rules, repeats).is_ok(), || {
                format!("an assignment of generation {} is already in the log", group.epoch)
            })
        }
        Event::GroupJoin(e) => joins(group, e, rules),
        Event::GroupRebalance(_) => {
            need(group.phase != Phase::Preparing, || "a rebalance is already in progress".into())
        }
        Event::GroupGeneration(e) => {
            need(group.phase == Phase::Preparing, || "no rebalance is in progress".into())?;
            let next = guards::next_generation(rules, group.epoch.max(group.latest_generation));
            need(e.generation == next, || format!("the next generation is {next}"))?;
            need(ascending(&e.topics), || "topics must be sorted and unique".into())?;
            let stays = group.members.iter().filter(|(_, m)| guards::stays(rules, m.joined, m.instance.is_some()));
            let due: Vec<&String> = stays.map(|(id, _)| id).collect();
            need(e.members.iter().eq(due.iter().copied()), || format!("the members that have joined are {due:?}"))
        }
        Event::GroupStable(e) => need(guards::may_stabilise(rules, group.round(), e.generation).is_ok(), || {
            format!("the group is {:?} in generation {}", group.phase, group.epoch)
        }),
        Event::GroupRemove(e) => {
            need(e.group_epoch.is_none(), || "a classic group has no epoch".into())?;
            removable(group, &e.members)
        }
        _ => no("this is not a step of a classic group"),
    }
}

fn joins(group: &Group, e: &GroupJoin, rules: Rules) -> Checked {
    let bearer = e.instance.as_ref().and_then(|i| group.instances.get(i));
    match &e.replaces {
        Some(old) => {
            need(bearer == Some(old) && *old != e.member, || format!("{old} does not have this instance id"))?;
            let stored = e.joining != Joining::Stored || guards::static_return(rules, group.phase) == Return::Stored;
            need(stored, || "it can only rejoin a stable group without a rebalance".into())
        }
        None => {
            need(e.joining == Joining::Waits, || "it does not replace a member".into())?;
            need(bearer.is_none_or(|b| *b == e.member), || "another member has its instance id".into())
        }
    }
}

// Offsets.

/// Checks a TxnOffsetCommit.
fn commit_in_transaction(group: Option<&Group>, e: &OffsetCommit, rules: Rules) -> Checked {
    let no_epoch = if group.is_some_and(|g| g.consumer) { e.epoch == -1 } else { e.epoch < 0 };
    let names_member = !no_epoch || !e.member.is_empty() || e.instance.is_some();
    let due = match check_commit(rules, names_member, accepts(group, e, rules)) {
        // Kafka's error before version 6 of the request. The trace does not show the version.
        Err(ErrorCode::StaleMemberEpoch) if e.error == ErrorCode::IllegalGeneration => {
            Err(ErrorCode::IllegalGeneration)
        }
        due => due,
    };
    commit(e, due)
}

fn commit(e: &OffsetCommit, due: Result<(), ErrorCode>) -> Checked {
    same_error(due, e.error)?;
    let accepted = e.error == ErrorCode::None;
    need(accepted != e.offsets.is_empty(), || "offsets must be stored exactly if the commit is accepted".into())?;
    need(e.offsets.windows(2).all(|w| w[0].partition <= w[1].partition), || {
        "offsets must be sorted by partition".into()
    })
}

/// The expected result of an offset commit. A group without members also accepts commits from consumers that assign
/// partitions themselves.
fn accepts(group: Option<&Group>, e: &OffsetCommit, rules: Rules) -> Result<(), ErrorCode> {
    let Some(group) = group else {
        return if e.epoch < 0 { Ok(()) } else { Err(ErrorCode::IllegalGeneration) };
    };
    if e.epoch < 0 && group.members.is_empty() && group.phase == Phase::Empty {
        return Ok(());
    }
    if group.consumer {
        let known = group.members.get(&e.member);
        // A refused commit has no offsets in the trace.
        let is_valid = |m: &Member| {
            let since = |p| {
                let own = *m.since.get(&p)?;
                Some(if m.inherited.contains(&p) { guards::inherited_since(rules, own) } else { own })
            };
            let valid = |o: &GroupOffset| guards::may_commit_late(m.state.epoch, since(o.partition), e.epoch);
            !e.offsets.is_empty() && e.offsets.iter().all(valid)
        };
        if known.is_some_and(is_valid) {
            return Ok(());
        }
        return match guards::check_consumer_commit(rules, known.map(|m| m.state.epoch), e.epoch) {
            Err(_) if known.is_some_and(|m| m.state.classic) => Err(ErrorCode::IllegalGeneration),
            response => response,
        };
    }
    let named = e.epoch >= 0 || !e.member.is_empty() || e.instance.is_some();
    let sender = named.then(|| (group.holder(&e.member, e.instance.as_deref()), e.epoch));
    guards::check_classic_commit(rules, group.round(), sender)
}

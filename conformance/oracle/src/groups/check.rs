//! The guards of the model's coordinator, with the names of its rules, for groups of any size.
//!
//! A check changes nothing, so it can be repeated without one rule: if it then passes, that rule is broken.

use std::collections::BTreeSet;

use bellwether_model::rules::Rules;
use bellwether_trace::{
    ErrorCode, Event, GroupGeneration, GroupHeartbeat, GroupJoin, GroupMember, GroupUpgrade, Invariant, Joining,
    LoadedMember, OffsetCommit, Rule, Status, TopicPartition,
};

use super::super::partition::Why;
use super::state::{Group, Member, Phase};

type Checked = Result<(), Why>;

/// The member epoch of a static member that has left temporarily.
const AWAY: i32 = -2;

fn no(why: impl Into<String>) -> Checked {
    Err(Why::new(why))
}

fn need(condition: bool, why: impl FnOnce() -> String) -> Checked {
    if condition { Ok(()) } else { no(why()) }
}

fn same_error(due: Result<(), ErrorCode>, error: ErrorCode) -> Checked {
    let due = due.err().unwrap_or(ErrorCode::None);
    need(due == error, || format!("the coordinator must answer {due:?}"))
}

fn ascending<T: Ord>(items: &[T]) -> bool {
    items.windows(2).all(|w| w[0] < w[1])
}

/// Whether the event is allowed for the group; None if no group has that name.
pub(super) fn check(group: Option<&Group>, event: &Event, rules: Rules) -> Checked {
    if let Some(is_static) = group.and_then(|g| g.owes_rebalance)
        && !matches!(event, Event::GroupRebalance(_))
        && (!is_static || rules.holds(Rule::GroupStaticJoinRebalances))
    {
        return no("a member has joined or left, so a rebalance must begin first");
    }
    match event {
        Event::GroupNew(_) => {
            need(group.is_none_or(|g| g.consumer && g.members.is_empty()), || "the group already exists".into())
        }
        Event::GroupUpgrade(e) => upgrade(group, e),
        Event::GroupHeartbeat(e) if e.state.is_some() || group.is_some_and(|g| g.consumer) => {
            consumer_heartbeat(group, e, rules)
        }
        Event::OffsetCommit(e) => commit(group, e, accepts(group, e, rules)),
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
                    let read = |p: &&TopicPartition| !group.members.is_empty() && group.topics.contains(&p.topic);
                    match e.partitions.iter().find(read) {
                        Some(p) if rules.holds(Rule::OffsetsExpireEmpty) => {
                            no(format!("members are subscribed to {p}"))
                        }
                        _ => Ok(()),
                    }
                }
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

/// Checks the group epoch after members have joined or left, or something else has changed.
fn new_epoch(group: &Group, epoch: Option<i32>, due: bool, rules: Rules) -> Checked {
    match epoch {
        Some(epoch) => {
            need(epoch.checked_sub(1) == Some(group.epoch), || format!("the group epoch is {}", group.epoch))
        }
        None if due && (group.epoch == 0 || rules.holds(Rule::MemberNewGroupEpoch)) => {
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
            return Err(Why { id: Some(Invariant::AssignedOnce.id()), why });
        }
        let due = GroupMember { epoch: e.epoch, previous: e.epoch, assigned, classic: true, ..GroupMember::default() };
        need(m.state.as_ref() == Some(&due), || format!("the new state of {} must be {due:?}", m.member))?;
    }
    Ok(())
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

/// The member that a heartbeat belongs to.
pub(super) enum Admitted<'a> {
    New,
    /// A new member that replaces this one.
    Replaces(&'a str),
    Known(&'a str),
}

/// Corresponds to `admit` in the model.
pub(super) fn admit<'a>(group: &'a Group, e: &'a GroupHeartbeat, rules: Rules) -> Result<Admitted<'a>, ErrorCode> {
    let joins = e.epoch == 0;
    let who = match group.bearer(&e.member, e.instance.as_deref()) {
        None if joins => return Ok(Admitted::New),
        None => return Err(ErrorCode::UnknownMemberId),
        Some(old) if joins && e.instance.is_some() => {
            // Members of the classic protocol do not announce that they leave temporarily.
            let classic = e.state.as_ref().is_some_and(|s| s.classic);
            let away = classic || group.members.get(old).is_some_and(|m| m.state.epoch == AWAY || m.state.classic);
            if !away && rules.holds(Rule::MemberInstanceUnreleased) {
                return Err(ErrorCode::UnreleasedInstanceId);
            }
            return Ok(Admitted::Replaces(old));
        }
        Some(other) if other != e.member && rules.holds(Rule::MemberInstanceFenced) => {
            return Err(ErrorCode::FencedInstanceId);
        }
        Some(who) => who,
    };
    let known = group.members.get(who).ok_or(ErrorCode::UnknownMemberId)?;
    if e.epoch == AWAY {
        return Ok(Admitted::Known(who));
    }
    let has_no_more = e.owned.as_ref().is_some_and(|owned| {
        let assigned: BTreeSet<_> = known.state.assigned.iter().collect();
        owned.iter().all(|p| assigned.contains(p))
    });
    let lags = e.epoch == known.state.previous
        && e.epoch < known.state.epoch
        && (has_no_more || !rules.holds(Rule::MemberPreviousOwned));
    if e.epoch != known.state.epoch && !lags && rules.holds(Rule::MemberEpoch) {
        return Err(ErrorCode::FencedMemberEpoch);
    }
    Ok(Admitted::Known(who))
}

fn consumer_heartbeat(group: Option<&Group>, e: &GroupHeartbeat, rules: Rules) -> Checked {
    let empty = Group::default();
    let group = group.filter(|g| g.consumer || !g.members.is_empty()).unwrap_or(&empty);
    need(group.consumer || group.members.is_empty(), || "the group uses the classic protocol".into())?;
    let admitted = admit(group, e, rules);
    if e.error != ErrorCode::None {
        same_error(admitted.map(|_| ()), e.error)?;
        let nothing = e.state.is_none() && e.group_epoch.is_none() && e.target.is_none() && !e.unsubscribed && !e.about;
        return need(nothing, || "a rejected heartbeat must not change anything".into());
    }
    let admitted = match admitted {
        Ok(admitted) => admitted,
        Err(due) => return same_error(Err(due), e.error),
    };
    let Some(after) = &e.state else { return no("the member's state is missing") };
    let is_new = matches!(admitted, Admitted::New);
    let nobody = GroupMember::default();
    let known = |id: &str| group.members.get(id).map_or(&nobody, |m| &m.state);
    let before = match admitted {
        Admitted::New => nobody.clone(),
        Admitted::Replaces(old) => GroupMember { epoch: 0, previous: 0, ..known(old).clone() },
        Admitted::Known(who) => known(who).clone(),
    };
    if e.epoch == AWAY {
        need(e.group_epoch.is_none() && e.target.is_none() && !is_new, || {
            "a temporary leave must not change the group".into()
        })?;
        let due = GroupMember { epoch: AWAY, revoking: Vec::new(), ..before };
        return need(*after == due, || format!("its new state must be {due:?}"));
    }
    need(is_new || !e.unsubscribed, || "it is already a member".into())?;
    new_epoch(group, e.group_epoch, is_new && !e.unsubscribed, rules)?;
    let epoch = e.group_epoch.unwrap_or(group.epoch);
    need((epoch > group.target_epoch) == e.target.is_some(), || {
        "a new target assignment is computed exactly once per group epoch".into()
    })?;
    let (who, gone) = match admitted {
        Admitted::New => (e.member.as_str(), None),
        Admitted::Replaces(old) => (e.member.as_str(), Some(old)),
        Admitted::Known(who) => (who, None),
    };
    if let Some(target) = &e.target {
        let mut given = BTreeSet::new();
        let ids: Vec<&str> = target.iter().map(|t| t.member.as_str()).collect();
        need(ascending(&ids), || "members of the target assignment must be sorted and unique".into())?;
        for t in target {
            let is_member = t.member == who || group.members.contains_key(&t.member) && Some(&*t.member) != gone;
            need(is_member, || format!("{} is not a member", t.member))?;
            need(ascending(&t.partitions) && !t.partitions.is_empty(), || {
                "partitions must be sorted and unique, and not empty".into()
            })?;
            if let Some(twice) = t.partitions.iter().find(|p| !given.insert(**p)) {
                return Err(Why {
                    id: Some(Invariant::AssignedOnce.id()),
                    why: format!("the target assignment gives {twice} to two members"),
                });
            }
        }
    }
    let target: BTreeSet<TopicPartition> = match &e.target {
        Some(target) => target.iter().filter(|t| t.member == who).flat_map(|t| &t.partitions).copied().collect(),
        None => group.target.get(gone.unwrap_or(who)).into_iter().flatten().copied().collect(),
    };
    let target_epoch = if e.target.is_some() { epoch } else { group.target_epoch };
    let taken = |p: &TopicPartition| group.owners.get(p).is_some_and(|o| o != who && Some(&**o) != gone);
    let due = match before.status == Status::Stable && before.epoch == target_epoch {
        true => before,
        false => advance(&before, target_epoch, &target, e.owned.as_deref(), taken, rules),
    };
    let changes = is_new || gone.is_some() || e.group_epoch.is_some() || e.target.is_some() || due != *known(who);
    need(!e.about || !changes, || "more has changed than the member's own data".into())?;
    let due = GroupMember { classic: after.classic, ..due };
    need(*after == due, || format!("its new state must be {due:?}"))
}

/// Corresponds to `advance` in the model: moves a member as close to its target assignment as possible.
fn advance(
    before: &GroupMember,
    target_epoch: i32,
    target: &BTreeSet<TopicPartition>,
    owned: Option<&[TopicPartition]>,
    taken: impl Fn(&TopicPartition) -> bool,
    rules: Rules,
) -> GroupMember {
    let owned: Option<BTreeSet<&TopicPartition>> = owned.map(|owned| owned.iter().collect());
    // A member that does not report its partitions still has all of them.
    let waits = |revoking: &[TopicPartition]| {
        let has = |p: &TopicPartition| owned.as_ref().is_none_or(|owned| owned.contains(p));
        revoking.iter().any(has) && rules.holds(Rule::AssignmentRevokeFirst)
    };
    // If the member already has to revoke partitions, it must report `owned`, even if there is nothing left to revoke.
    let unsaid = before.status == Status::Unrevoked && owned.is_none() && rules.holds(Rule::AssignmentRevokeFirst);
    if before.status == Status::Unrevoked && (unsaid || waits(&before.revoking)) {
        return before.clone();
    }
    let (mut kept, revoking): (Vec<TopicPartition>, Vec<TopicPartition>) =
        before.assigned.iter().partition(|p| target.contains(p));
    if !revoking.is_empty() && waits(&revoking) {
        let epoch = if rules.holds(Rule::AssignmentOldEpoch) { before.epoch } else { target_epoch };
        let (previous, classic) = (before.epoch, before.classic);
        return GroupMember { epoch, previous, status: Status::Unrevoked, assigned: kept, revoking, classic };
    }
    let has: BTreeSet<TopicPartition> = kept.iter().copied().collect();
    let wanted = target.iter().filter(|p| !has.contains(p));
    let (unreleased, free): (Vec<TopicPartition>, Vec<TopicPartition>) =
        wanted.partition(|p| taken(p) && rules.holds(Rule::AssignmentReleaseFirst));
    kept.extend(free);
    kept.sort_unstable();
    GroupMember {
        epoch: target_epoch,
        previous: before.epoch,
        status: if unreleased.is_empty() { Status::Stable } else { Status::Unreleased },
        assigned: kept,
        revoking: Vec::new(),
        classic: before.classic,
    }
}

// The classic protocol.

fn classic(group: &Group, event: &Event, rules: Rules) -> Checked {
    match event {
        Event::GroupHeartbeat(e) => {
            let due =
                generation(group, &e.member, e.instance.as_deref(), e.epoch, Rule::GroupHeartbeatGeneration, rules);
            same_error(due, e.error)?;
            let silent = matches!(e.error, ErrorCode::None | ErrorCode::RebalanceInProgress);
            need(!silent || e.epoch != group.epoch, || "a heartbeat that changes nothing is not traced".into())?;
            let nothing = e.owned.is_none() && e.group_epoch.is_none() && e.target.is_none() && !e.unsubscribed;
            need(nothing, || "the group uses the classic protocol".into())
        }
        Event::GroupSync(e) => {
            let due =
                generation(group, &e.member, e.instance.as_deref(), e.generation, Rule::GroupSyncGeneration, rules);
            same_error(due, e.error)?;
            let brings = group.phase == Phase::Completing || e.generation != group.epoch;
            need(e.error != ErrorCode::None || brings, || "no member is waiting for an assignment".into())
        }
        Event::GroupJoin(e) => joins(group, e),
        Event::GroupRebalance(_) => {
            need(group.phase != Phase::Preparing, || "a rebalance is already in progress".into())
        }
        Event::GroupGeneration(e) => {
            need(group.phase == Phase::Preparing, || "no rebalance is in progress".into())?;
            let next = match rules.holds(Rule::GroupNewGeneration) {
                true => group.epoch.checked_add(1).unwrap_or(0),
                false => group.epoch.max(1),
            };
            need(e.generation == next, || format!("the next generation is {next}"))?;
            need(ascending(&e.topics), || "topics must be sorted and unique".into())?;
            let drops = rules.holds(Rule::GroupJoinDropsAbsent);
            let stays = group.members.iter().filter(|(_, m)| m.joined || m.instance.is_some() || !drops);
            let due: Vec<&String> = stays.map(|(id, _)| id).collect();
            need(e.members.iter().eq(due.iter().copied()), || format!("the members that have joined are {due:?}"))
        }
        Event::GroupStable(e) => {
            let awaited = group.phase == Phase::Completing && group.epoch == e.generation;
            need(awaited || !rules.holds(Rule::GroupStableSameGeneration), || {
                format!("the group is {:?} in generation {}", group.phase, group.epoch)
            })
        }
        Event::GroupRemove(e) => {
            need(e.group_epoch.is_none(), || "a classic group has no epoch".into())?;
            removable(group, &e.members)
        }
        _ => no("this is not a step of a classic group"),
    }
}

/// Checks member and generation. Errors: FENCED_INSTANCE_ID, UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION,
/// REBALANCE_IN_PROGRESS.
fn generation(
    group: &Group,
    member: &str,
    instance: Option<&str>,
    generation: i32,
    rule: Rule,
    rules: Rules,
) -> Result<(), ErrorCode> {
    is_member(group, member, instance, rules)?;
    if generation != group.epoch && rules.holds(rule) {
        return Err(ErrorCode::IllegalGeneration);
    }
    match group.phase {
        Phase::Empty => Err(ErrorCode::UnknownMemberId),
        Phase::Preparing => Err(ErrorCode::RebalanceInProgress),
        Phase::Completing | Phase::Stable => Ok(()),
    }
}

fn is_member(group: &Group, member: &str, instance: Option<&str>, rules: Rules) -> Result<(), ErrorCode> {
    if let Some(instance) = instance {
        match group.instances.get(instance) {
            None => return Err(ErrorCode::UnknownMemberId),
            Some(other) if other == member => {}
            Some(_) if rules.holds(Rule::MemberInstanceFenced) => return Err(ErrorCode::FencedInstanceId),
            Some(_) => return Ok(()),
        }
    }
    if group.members.contains_key(member) { Ok(()) } else { Err(ErrorCode::UnknownMemberId) }
}

fn joins(group: &Group, e: &GroupJoin) -> Checked {
    let bearer = e.instance.as_ref().and_then(|i| group.instances.get(i));
    match &e.replaces {
        Some(old) => {
            need(bearer == Some(old) && *old != e.member, || format!("{old} does not have this instance id"))?;
            let stored = e.joining != Joining::Stored || group.phase == Phase::Stable;
            need(stored, || "it can only rejoin a stable group without a rebalance".into())
        }
        None => {
            need(e.joining == Joining::Waits, || "it does not replace a member".into())?;
            need(bearer.is_none_or(|b| *b == e.member), || "another member has its instance id".into())
        }
    }
}

// Offsets.

/// TxnOffsetCommit names its member only since KIP-447, and is accepted while a rebalance completes.
fn commit_in_transaction(group: Option<&Group>, e: &OffsetCommit, rules: Rules) -> Checked {
    let no_epoch = if group.is_some_and(|g| g.consumer) { e.epoch == -1 } else { e.epoch < 0 };
    if no_epoch && e.member.is_empty() && e.instance.is_none() {
        return commit(None, e, Ok(()));
    }
    let due = match accepts(group, e, rules.without(Rule::OffsetsCommitCompleting)) {
        Err(ErrorCode::StaleMemberEpoch) => Err(ErrorCode::IllegalGeneration),
        due => due,
    };
    commit(group, e, due)
}

fn commit(group: Option<&Group>, e: &OffsetCommit, due: Result<(), ErrorCode>) -> Checked {
    same_error(due, e.error)?;
    let accepted = e.error == ErrorCode::None;
    need(accepted != e.offsets.is_empty(), || "offsets must be stored exactly if the commit is accepted".into())?;
    need(e.offsets.windows(2).all(|w| w[0].partition <= w[1].partition), || {
        "offsets must be sorted by partition".into()
    })?;
    let Some(group) = group.filter(|g| g.consumer && !g.members.is_empty()) else { return Ok(()) };
    for o in &e.offsets {
        let Some(before) = group.offsets.get(&o.partition) else { continue };
        let own =
            (before.by == e.member && before.epoch == e.epoch) || group.owners.get(&o.partition) == Some(&e.member);
        if o.offset < before.offset && !own {
            let why = format!("{} goes back from {}, but {} does not own it", o.partition, before.offset, e.member);
            return Err(Why { id: Some(Invariant::OffsetsForward.id()), why });
        }
    }
    Ok(())
}

/// Corresponds to `accepts` in the model, and also covers commits by non-members.
fn accepts(group: Option<&Group>, e: &OffsetCommit, rules: Rules) -> Result<(), ErrorCode> {
    let Some(group) = group else {
        return if e.epoch < 0 { Ok(()) } else { Err(ErrorCode::IllegalGeneration) };
    };
    if e.epoch < 0 && group.members.is_empty() && group.phase == Phase::Empty {
        return Ok(());
    }
    if group.consumer {
        let known = group.members.get(&e.member);
        if known.is_none() && rules.holds(Rule::OffsetsCommitMember) {
            return Err(ErrorCode::UnknownMemberId);
        }
        return match known.filter(|m| m.state.epoch != e.epoch && rules.holds(Rule::OffsetsCommitEpoch)) {
            Some(m) if m.state.classic => Err(ErrorCode::IllegalGeneration),
            Some(_) => Err(ErrorCode::StaleMemberEpoch),
            None => Ok(()),
        };
    }
    if e.epoch >= 0 || !e.member.is_empty() || e.instance.is_some() {
        match is_member(group, &e.member, e.instance.as_deref(), rules) {
            Err(ErrorCode::UnknownMemberId) if !rules.holds(Rule::OffsetsCommitMember) => {}
            checked => checked?,
        }
        if e.epoch != group.epoch && rules.holds(Rule::OffsetsCommitGeneration) {
            return Err(ErrorCode::IllegalGeneration);
        }
    } else if group.phase != Phase::Empty && rules.holds(Rule::OffsetsCommitMember) {
        return Err(ErrorCode::UnknownMemberId);
    }
    match group.phase == Phase::Completing && rules.holds(Rule::OffsetsCommitCompleting) {
        true => Err(ErrorCode::RebalanceInProgress),
        false => Ok(()),
    }
}

//! The decisions of a group coordinator, as functions of plain values. The model's steps and the oracle both use them.
//!
//! A guard that only allows or forbids a step returns a [`GuardResult`]. The other functions return what the
//! coordinator must do: the error for the response, a member's next state, or the next epoch.

use std::collections::BTreeSet;

use bellwether_trace::{ErrorCode, Rule};

use super::state::{Phase, Status};
use crate::coordinator_log::may_respond;
use crate::rules::{GuardResult, Rules, require};
use crate::set::Set;

// Guards about the coordinator's log. The oracle passes real offsets. The model treats the high watermark as 0, and
// passes a number of uncommitted batches as the offset.

/// Whether a coordinator may handle requests.
pub fn may_serve(rules: Rules, loaded: bool) -> GuardResult {
    require(rules, Rule::CoordinatorLoadFirst, loaded)
}

/// Whether the coordinator may send a response, if its log ended at `end` after it handled the request. The coordinator
/// applies its records before they are committed, and a failover may still lose them.
pub fn may_reply(rules: Rules, end: i64, high_watermark: i64) -> GuardResult {
    require(rules, Rule::CoordinatorReplyCommitted, end <= high_watermark)
}

/// Whether OffsetFetch may show the offsets of the log up to `end`.
pub fn may_show_offsets(rules: Rules, end: i64, high_watermark: i64) -> GuardResult {
    require(rules, Rule::OffsetsFetchCommitted, end <= high_watermark)
}

/// Whether a stable classic group may send its assignment, if the coordinator has loaded the log up to `loaded_end`.
/// The assignment may come from an uncommitted tail of that log, which a second failover could lose. Kafka lacks this
/// rule.
pub fn may_hand_out(rules: Rules, loaded_end: i64, high_watermark: i64) -> GuardResult {
    require(rules, Rule::GroupSyncCommitted, loaded_end <= high_watermark)
}

// Members.

/// Which member has a request's instance id or, if the request has none, its member id.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Holder {
    /// No member has the id.
    Nobody,
    /// The sender of the request.
    Sender,
    /// A member with another member id.
    Other,
}

impl Holder {
    /// Compares the member id of the holder, if there is one, with that of the sender.
    pub fn of<T: PartialEq>(holder: Option<T>, sender: T) -> Holder {
        match holder {
            None => Holder::Nobody,
            Some(holder) if holder == sender => Holder::Sender,
            Some(_) => Holder::Other,
        }
    }
}

/// Checks that a request comes from a member. A client whose instance id has passed to another member is fenced
/// (KIP-345).
fn identify(rules: Rules, holder: Holder) -> Result<(), ErrorCode> {
    match holder {
        Holder::Nobody => Err(ErrorCode::UnknownMemberId),
        _ => refuse_unless(rules, Rule::MemberInstanceFenced, holder == Holder::Sender, ErrorCode::FencedInstanceId),
    }
}

fn refuse_unless(rules: Rules, rule: Rule, condition: bool, error: ErrorCode) -> Result<(), ErrorCode> {
    require(rules, rule, condition).map_err(|_| error)
}

// KIP-848.

/// The member epoch of a static member that has left temporarily.
pub const AWAY: i32 = -2;

/// A set of partitions: a few bits in the model, and of any size in the oracle.
pub trait Partitions: Clone + Default {
    /// Whether the set is empty.
    fn is_empty(&self) -> bool;
    /// The intersection.
    fn and(&self, other: &Self) -> Self;
    /// The union.
    fn or(&self, other: &Self) -> Self;
    /// The difference.
    fn except(&self, other: &Self) -> Self;
}

impl Partitions for Set {
    fn is_empty(&self) -> bool {
        Set::is_empty(*self)
    }

    fn and(&self, other: &Self) -> Self {
        self.both(*other)
    }

    fn or(&self, other: &Self) -> Self {
        self.union(*other)
    }

    fn except(&self, other: &Self) -> Self {
        self.minus(*other)
    }
}

impl<T: Ord + Clone> Partitions for BTreeSet<T> {
    fn is_empty(&self) -> bool {
        BTreeSet::is_empty(self)
    }

    fn and(&self, other: &Self) -> Self {
        self & other
    }

    fn or(&self, other: &Self) -> Self {
        self | other
    }

    fn except(&self, other: &Self) -> Self {
        self - other
    }
}

/// The reconciliation state of a KIP-848 member: how close it is to its target assignment. The default is the state of
/// a new member.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Progress<P> {
    /// Its member epoch, or [`AWAY`].
    pub epoch: i32,
    /// Its previous member epoch.
    pub previous: i32,
    /// What it waits for.
    pub status: Status,
    /// The partitions assigned to it.
    pub assigned: P,
    /// The partitions that it must revoke first.
    pub revoking: P,
}

impl<P: Partitions> Progress<P> {
    /// The partitions that no other member may have.
    fn holds(&self) -> P {
        self.assigned.or(&self.revoking)
    }
}

/// The fields of a ConsumerGroupHeartbeat request that the guards read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Heartbeat<P> {
    /// The member epoch: 0 to join, [`AWAY`] to leave temporarily.
    pub epoch: i32,
    /// The sender's partitions, if it reports them.
    pub owned: Option<P>,
    /// Whether it names an instance id.
    pub is_static: bool,
    /// Whether the sender or the holder of its id uses the classic protocol, which cannot announce a temporary leave.
    pub classic: bool,
}

/// How the coordinator treats the sender of an accepted heartbeat.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Admission {
    /// The sender joins as a new member.
    New,
    /// The sender replaces the static member that has its instance id.
    Replaces,
    /// The heartbeat counts for the existing member with the sender's id.
    Known,
}

/// Accepts or rejects a heartbeat. `known` is the state of the member that has the sender's id.
pub fn admit<P: Partitions>(
    rules: Rules,
    heartbeat: &Heartbeat<P>,
    holder: Holder,
    known: &Progress<P>,
) -> Result<Admission, ErrorCode> {
    let Heartbeat { epoch, owned, is_static, classic } = heartbeat;
    if *epoch == 0 && holder == Holder::Nobody {
        return Ok(Admission::New);
    }
    if *epoch == 0 && *is_static {
        let released = known.epoch == AWAY || *classic;
        refuse_unless(rules, Rule::MemberInstanceUnreleased, released, ErrorCode::UnreleasedInstanceId)?;
        return Ok(Admission::Replaces);
    }
    identify(rules, holder)?;
    // The previous epoch is accepted too, because the response with the new epoch may have been lost. That is safe only
    // if the sender reports no partition that was taken from it. Otherwise its commits for that partition would be
    // accepted again.
    let lags = || {
        let has_no_more = owned.as_ref().is_some_and(|owned| owned.except(&known.holds()).is_empty());
        *epoch == known.previous
            && *epoch < known.epoch
            && require(rules, Rule::MemberPreviousOwned, has_no_more).is_ok()
    };
    // A member that sends epoch 0 has given up its partitions, and joins again.
    let valid = [known.epoch, AWAY, 0].contains(epoch) || lags();
    refuse_unless(rules, Rule::MemberEpoch, valid, ErrorCode::FencedMemberEpoch)?;
    Ok(Admission::Known)
}

/// Whether a coordinator may also fence a member that [`admit`] accepts. Up to version 4.1, Kafka fences a known member
/// that joins again with epoch 0, and the oracle allows that.
pub fn may_fence<P>(heartbeat: &Heartbeat<P>, admission: Admission, known: &Progress<P>) -> bool {
    admission == Admission::Known && heartbeat.epoch == 0 && known.epoch > 0
}

/// The assignment epoch of a partition after a step: the member epoch in which the member got the partition (KIP-1251).
/// `before` is the value before the step, if the member had the partition. A partition that the member was told to
/// revoke, and then gets back, counts as newly assigned.
pub fn assignment_epoch(before: Option<i32>, is_given_back: bool, member_epoch: i32) -> i32 {
    before.filter(|_| !is_given_back).unwrap_or(member_epoch).min(member_epoch).max(0)
}

/// A static member leaves temporarily: it keeps its assignment, and has nothing left to revoke.
pub fn go_away<P: Partitions>(member: Progress<P>) -> Progress<P> {
    Progress { epoch: AWAY, revoking: P::default(), ..member }
}

/// A client takes the place of a static member: it inherits the assignment, but not the epochs.
pub fn take_place<P>(old: Progress<P>) -> Progress<P> {
    Progress { epoch: 0, previous: 0, ..old }
}

/// Whether a new group epoch begins as a client takes the place of a static member. `was_replaced` says that the client
/// has had the place before, with the same member id, and that another client took it in the current group epoch.
///
/// The client would otherwise be back in its old epoch, and its late commits would overwrite those of the other client.
pub fn return_needs_epoch(rules: Rules, was_replaced: bool) -> bool {
    require(rules, Rule::MemberStaticReturn, !was_replaced).is_err()
}

/// The [`assignment_epoch`] of the partitions that a client inherits from a static member, once it has got its first
/// epoch. Any earlier epoch is from a former membership, and others may have had the partitions since.
pub fn inherited_since(rules: Rules, first_epoch: i32) -> i32 {
    if rules.holds(Rule::MemberStaticReturn) { first_epoch } else { 0 }
}

/// The group epoch after members have joined or left.
pub fn next_group_epoch(rules: Rules, epoch: i32) -> i32 {
    if epoch == 0 || rules.holds(Rule::MemberNewGroupEpoch) { epoch.saturating_add(1) } else { epoch }
}

/// Whether the group epoch `next` may follow `epoch`. Since Kafka 4.3, a new group may count its own creation as epoch
/// 1, so that its first member starts epoch 2. No member ever has epoch 1 then, so the model's steps do not include
/// this case.
pub fn follows(epoch: i32, next: i32) -> bool {
    next == next_group_epoch(Rules::ALL, epoch) || (epoch, next) == (0, 2)
}

/// Whether a heartbeat computes a new target assignment, if the last one belongs to `target_epoch`.
pub fn needs_target(group_epoch: i32, target_epoch: i32) -> bool {
    group_epoch > target_epoch
}

/// Reconciles a member: moves it as close to its target assignment as is safe. None if the member does not change.
///
/// `owned` has the partitions that the member reports. `held` takes a set of partitions, and returns those that some
/// member is assigned or has yet to revoke.
pub fn advance<P: Partitions>(
    rules: Rules,
    member: &Progress<P>,
    owned: Option<&P>,
    (target_epoch, target): (i32, &P),
    held: impl FnOnce(&P) -> P,
) -> Option<Progress<P>> {
    // A partition counts as revoked only when the member reports a list without it. A member that sends no list may
    // still be reading the partition.
    let keeps = |revoking: &P| {
        let revoked = owned.is_some_and(|owned| owned.and(revoking).is_empty());
        require(rules, Rule::AssignmentRevokeFirst, revoked).is_err()
    };
    match member.status {
        Status::Stable if member.epoch == target_epoch => return None,
        Status::Unrevoked if keeps(&member.revoking) => return None,
        _ => {}
    }
    let (previous, kept, revoking) = (member.epoch, member.assigned.and(target), member.assigned.except(target));
    if !revoking.is_empty() && keeps(&revoking) {
        let epoch = revocation_epoch(rules, member, target_epoch);
        return Some(Progress { epoch, previous, status: Status::Unrevoked, assigned: kept, revoking });
    }
    // A partition that another member still holds is assigned later. But a partition that this member itself was
    // revoking is given back at once (KAFKA-19449).
    let unreleased = match rules.holds(Rule::AssignmentReleaseFirst) {
        true => held(&target.except(&kept)).except(&member.revoking),
        false => P::default(),
    };
    let status = if unreleased.is_empty() { Status::Stable } else { Status::Unreleased };
    let assigned = target.except(&unreleased);
    Some(Progress { epoch: target_epoch, previous, status, assigned, revoking: P::default() })
}

/// The member's epoch when a revocation begins.
///
/// Commits are checked by epoch, so a member must leave its epoch whenever partitions that it has revoked become free.
/// It therefore does not enter the target epoch before it has revoked. And if one revocation begins as another ends, it
/// moves to the next epoch. Each revocation has its own target assignment, so that is still below the target epoch.
fn revocation_epoch<P: Partitions>(rules: Rules, member: &Progress<P>, target_epoch: i32) -> i32 {
    // No client commits with epoch 0, which a static member has when it takes another's place.
    let frees = !member.revoking.is_empty() && member.epoch > 0;
    if !rules.holds(Rule::AssignmentOldEpoch) {
        target_epoch
    } else if frees && rules.holds(Rule::AssignmentNextEpoch) {
        member.epoch.saturating_add(1)
    } else {
        member.epoch
    }
}

// The classic protocol.

/// The phase and the generation of a classic group.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Round {
    /// Its phase.
    pub phase: Phase,
    /// Its generation.
    pub generation: i32,
}

/// The result of a classic heartbeat with this generation.
pub fn check_heartbeat(rules: Rules, group: Round, holder: Holder, generation: i32) -> Result<(), ErrorCode> {
    check_generation(rules, Rule::GroupHeartbeatGeneration, group, holder, generation)
}

/// Whether a SyncGroup with this generation is accepted.
pub fn check_sync(rules: Rules, group: Round, holder: Holder, generation: i32) -> Result<(), ErrorCode> {
    check_generation(rules, Rule::GroupSyncGeneration, group, holder, generation)
}

fn check_generation(rules: Rules, rule: Rule, group: Round, holder: Holder, generation: i32) -> Result<(), ErrorCode> {
    identify(rules, holder)?;
    refuse_unless(rules, rule, generation == group.generation, ErrorCode::IllegalGeneration)?;
    match group.phase {
        Phase::Empty => Err(ErrorCode::UnknownMemberId),
        Phase::Preparing => Err(ErrorCode::RebalanceInProgress),
        Phase::Completing | Phase::Stable => Ok(()),
    }
}

/// What happens when a static member returns with a new member id.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Return {
    /// The coordinator stores the new id, and the generation continues.
    Stored,
    /// The member is told the current generation at once. Only a mutant does this.
    Answered,
    /// The group rebalances, and the member waits for the next generation.
    Rebalances,
}

/// How a group in this phase takes back a static member whose subscription has not changed.
///
/// In `Completing`, the leader is assigning partitions to the old member id. Without another rebalance, nobody would
/// read those partitions (KAFKA-9801).
pub fn static_return(rules: Rules, phase: Phase) -> Return {
    match phase {
        Phase::Stable => Return::Stored,
        Phase::Completing if !rules.holds(Rule::GroupStaticJoinRebalances) => Return::Answered,
        _ => Return::Rebalances,
    }
}

/// Whether a member is in the next generation.
pub fn stays(rules: Rules, joined: bool, is_static: bool) -> bool {
    require(rules, Rule::GroupJoinDropsAbsent, joined || is_static).is_ok()
}

/// The generation that a rebalance begins. `latest` is the highest one that the coordinator knows to have begun.
pub fn next_generation(rules: Rules, latest: i32) -> i32 {
    if rules.holds(Rule::GroupNewGeneration) { latest.checked_add(1).unwrap_or(0) } else { latest.max(1) }
}

/// Whether the members may be told a new generation. `is_stored` says that its number is in the log. Otherwise the next
/// coordinator could use the number again, and take the requests of one generation for those of the other.
pub fn may_tell_generation(rules: Rules, is_stored: bool) -> GuardResult {
    require(rules, Rule::GroupStoreGeneration, is_stored)
}

/// Whether the coordinator may append the assignment in the leader's SyncGroup. `has_one` says that it has already
/// appended one for this generation. The members will get that one, so the next coordinator must not find another.
pub fn may_store_assignment(rules: Rules, has_one: bool) -> GuardResult {
    require(rules, Rule::GroupOneAssignment, !has_one)
}

/// Whether the committed assignment of this generation takes effect. Another rebalance may have begun while the
/// assignment was being replicated.
pub fn may_stabilise(rules: Rules, group: Round, generation: i32) -> GuardResult {
    require(rules, Rule::GroupStableSameGeneration, group == Round { phase: Phase::Completing, generation })
}

// Changes of subscription.

/// KIP-848: whether a member's new subscription may take effect. `has_new_epoch` says that a group epoch begins.
pub fn may_subscribe(rules: Rules, has_new_epoch: bool) -> GuardResult {
    require(rules, Rule::MemberSubscriptionEpoch, has_new_epoch)
}

/// KIP-848: the next state of a member that [`advance`] leaves as it is. `unsubscribed` has its assigned partitions of
/// the topics that it has just unsubscribed from. They join a revocation that is in progress.
pub fn revoke_unsubscribed<P: Partitions>(rules: Rules, member: &Progress<P>, unsubscribed: &P) -> Option<Progress<P>> {
    let is_due = member.status == Status::Unrevoked && !unsubscribed.is_empty();
    (is_due && rules.holds(Rule::AssignmentRevokeUnsubscribed)).then(|| Progress {
        previous: member.epoch,
        assigned: member.assigned.except(unsubscribed),
        revoking: member.revoking.or(unsubscribed),
        ..*member
    })
}

/// Classic: whether a member's JoinGroup needs a new generation. `has_changed` says that it has other topics or other
/// owned partitions than the last one.
pub fn join_rebalances(rules: Rules, has_changed: bool) -> bool {
    require(rules, Rule::GroupChangedJoin, !has_changed).is_err()
}

/// Classic: whether a client that replaces a static member needs a new generation. `interrupts` says that the member
/// had partitions to revoke: it would have asked for the rebalance that assigns them, and its successor will not.
pub fn return_rebalances(rules: Rules, has_other_topics: bool, interrupts: bool) -> bool {
    require(rules, Rule::GroupChangedReturn, !has_other_topics && !interrupts).is_err()
}

/// Classic: accepts or rejects the JoinGroup of a member that knows this generation. `owns_more` says that it
/// lists a partition that its last JoinGroup did not. A generation without the member may have given that to another.
pub fn check_join_claims(rules: Rules, group: Round, generation: i32, owns_more: bool) -> Result<(), ErrorCode> {
    let is_outdated = owns_more && generation < group.generation;
    refuse_unless(rules, Rule::GroupMissedGeneration, !is_outdated, ErrorCode::UnknownMemberId)
}

// Offsets.

/// Whether a KIP-848 group accepts a commit with this epoch. `member_epoch` is the sender's, if it is a member.
pub fn check_consumer_commit(rules: Rules, member_epoch: Option<i32>, epoch: i32) -> Result<(), ErrorCode> {
    refuse_unless(rules, Rule::OffsetsCommitMember, member_epoch.is_some(), ErrorCode::UnknownMemberId)?;
    let current = member_epoch.is_none_or(|known| known == epoch);
    refuse_unless(rules, Rule::OffsetsCommitEpoch, current, ErrorCode::StaleMemberEpoch)
}

/// Whether a member may commit an offset with an earlier epoch than its own (KIP-1251). That is safe if the member has
/// had the partition ever since that epoch. `since` is the partition's [`assignment_epoch`], if the member has the
/// partition. A coordinator may also reject such a commit, as Kafka does up to 4.2.
pub fn may_commit_late(member_epoch: i32, since: Option<i32>, epoch: i32) -> bool {
    since.is_some_and(|since| (since..member_epoch).contains(&epoch))
}

/// Whether a classic group accepts a commit. `sender` says which member has the request's id, and gives the request's
/// generation. It is None for a commit without a member id and a generation.
pub fn check_classic_commit(rules: Rules, group: Round, sender: Option<(Holder, i32)>) -> Result<(), ErrorCode> {
    let is_member = |condition| refuse_unless(rules, Rule::OffsetsCommitMember, condition, ErrorCode::UnknownMemberId);
    match sender {
        None => is_member(group.phase == Phase::Empty)?,
        Some((holder, generation)) => {
            if holder == Holder::Nobody { is_member(false) } else { identify(rules, holder) }?;
            let current = generation == group.generation;
            refuse_unless(rules, Rule::OffsetsCommitGeneration, current, ErrorCode::IllegalGeneration)?;
        }
    }
    let assigned = group.phase != Phase::Completing;
    refuse_unless(rules, Rule::OffsetsCommitCompleting, assigned, ErrorCode::RebalanceInProgress)
}

/// Whether an offset may expire in a group with this number of members. `subscribed` says that the group reads the
/// offset's topic.
pub fn may_expire(rules: Rules, members: usize, subscribed: bool) -> GuardResult {
    require(rules, Rule::OffsetsExpireEmpty, members == 0 || !subscribed)
}

/// The rules of the releases whose traces lack the event `group-owners`.
pub fn without_rules_of_owners(rules: Rules) -> Rules {
    let later = [Rule::MemberStaticReturn, Rule::AssignmentNextEpoch, Rule::GroupOneAssignment];
    later.into_iter().fold(rules, Rules::without)
}

/// The rules of groups, in the order in which to blame them for a step. The last rules of the registry say what an epoch
/// permits, and not only that the epoch is wrong. The rule on returning members is narrower still than those on commits.
pub fn most_specific_first() -> impl Iterator<Item = Rule> {
    let all = Rule::ALL.iter().rev().copied().filter(|rule| rule.model() == super::NAME);
    [Rule::MemberStaticReturn].into_iter().chain(all)
}

/// Whether a coordinator may send the offsets that it has read.
pub fn may_send_offsets(rules: Rules, had_successor: bool) -> GuardResult {
    may_respond(rules, Rule::OffsetsFetchCurrent, had_successor)
}

//! The decisions of a group coordinator, as functions of plain values. The model's steps and the oracle both use them.
//!
//! A guard returns a [`Verdict`] if a step is either allowed or not. Otherwise it returns what the coordinator must do:
//! the error to answer with, a member's next state, the next epoch.

use std::collections::BTreeSet;

use bellwether_trace::{ErrorCode, Rule};

use super::state::{Phase, Status};
use crate::rules::{Rules, Verdict, require};
use crate::set::Set;

// The log. The oracle counts records from its start; the model counts batches from the high watermark.

/// Whether a coordinator may handle requests.
pub fn may_serve(rules: Rules, loaded: bool) -> Verdict {
    require(rules, Rule::CoordinatorLoadFirst, loaded)
}

/// Whether the answer to a request may leave, if the log ended at `end` after it was handled.
pub fn may_reply(rules: Rules, end: i64, high_watermark: i64) -> Verdict {
    require(rules, Rule::CoordinatorReplyCommitted, end <= high_watermark)
}

/// Whether OffsetFetch may show the offsets of the log up to `end`.
pub fn may_show_offsets(rules: Rules, end: i64, high_watermark: i64) -> Verdict {
    require(rules, Rule::OffsetsFetchCommitted, end <= high_watermark)
}

/// Whether a stable group may hand out its assignment, if the coordinator has loaded the log up to `loaded_end`.
pub fn may_hand_out(rules: Rules, loaded_end: i64, high_watermark: i64) -> Verdict {
    require(rules, Rule::GroupSyncCommitted, loaded_end <= high_watermark)
}

// Members.

/// The member that has the instance id of a request or, if it names none, its member id.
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

/// Whether a request counts as a member's.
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

/// How far a member has come towards its target assignment. The default is that of a new member.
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

/// What a heartbeat says.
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

/// The member that a heartbeat counts for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Admission {
    /// The sender, which joins.
    New,
    /// The sender, which takes the place of the holder.
    Replaces,
    /// The holder.
    Known,
}

/// Whether a heartbeat is accepted. `known` is the progress of the holder.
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
    // The answer with the member's new epoch may have been lost.
    let lags = || {
        let has_no_more = owned.as_ref().is_some_and(|owned| owned.except(&known.assigned).is_empty());
        *epoch == known.previous
            && *epoch < known.epoch
            && require(rules, Rule::MemberPreviousOwned, has_no_more).is_ok()
    };
    // With epoch 0 it has given up its partitions, and joins again.
    let valid = [known.epoch, AWAY, 0].contains(epoch) || lags();
    refuse_unless(rules, Rule::MemberEpoch, valid, ErrorCode::FencedMemberEpoch)?;
    Ok(Admission::Known)
}

/// Whether a coordinator may fence a member that [`admit`] lets in. Up to Kafka 4.1, a member could not join again.
pub fn may_fence<P>(heartbeat: &Heartbeat<P>, admission: Admission, known: &Progress<P>) -> bool {
    admission == Admission::Known && heartbeat.epoch == 0 && known.epoch > 0
}

/// The member epoch in which a member got a partition that it has after a step (KIP-1251). `before` is that epoch
/// before the step, if it had the partition. One that it was to revoke, and gets back, begins anew.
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

/// The group epoch after members have joined or left.
pub fn next_group_epoch(rules: Rules, epoch: i32) -> i32 {
    if epoch == 0 || rules.holds(Rule::MemberNewGroupEpoch) { epoch.saturating_add(1) } else { epoch }
}

/// Whether `next` is the group epoch after this one. Since Kafka 4.3, a new group may count its creation as epoch 1. No
/// member has that epoch then, so the model's steps leave it out.
pub fn follows(epoch: i32, next: i32) -> bool {
    next == next_group_epoch(Rules::ALL, epoch) || (epoch, next) == (0, 2)
}

/// Whether a heartbeat computes a new target assignment, if the last one belongs to `target_epoch`.
pub fn needs_target(group_epoch: i32, target_epoch: i32) -> bool {
    group_epoch > target_epoch
}

/// Moves a member as close to its part of the target assignment as possible; None if it stays as it is. `owned` is what
/// it reports, and `held` selects the partitions that some member has, or has yet to revoke.
pub fn advance<P: Partitions>(
    rules: Rules,
    member: &Progress<P>,
    owned: Option<&P>,
    (target_epoch, target): (i32, &P),
    held: impl FnOnce(&P) -> P,
) -> Option<Progress<P>> {
    // A member that does not report its partitions may have any.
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
        let epoch = if rules.holds(Rule::AssignmentOldEpoch) { member.epoch } else { target_epoch };
        return Some(Progress { epoch, previous, status: Status::Unrevoked, assigned: kept, revoking });
    }
    // What the member itself was to revoke, it gets back at once (KAFKA-19449).
    let unreleased = match rules.holds(Rule::AssignmentReleaseFirst) {
        true => held(&target.except(&kept)).except(&member.revoking),
        false => P::default(),
    };
    let status = if unreleased.is_empty() { Status::Stable } else { Status::Unreleased };
    let assigned = target.except(&unreleased);
    Some(Progress { epoch: target_epoch, previous, status, assigned, revoking: P::default() })
}

// The classic protocol.

/// Where a classic group stands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Round {
    /// Its phase.
    pub phase: Phase,
    /// Its generation.
    pub generation: i32,
}

/// The answer to a heartbeat with this generation.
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
    /// The new id is stored, and the generation goes on.
    Stored,
    /// It is told the current generation at once.
    Answered,
    /// It waits for the next generation.
    Rebalances,
}

/// How a group in this phase takes back a static member whose subscription has not changed.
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

/// The generation that a rebalance begins.
pub fn next_generation(rules: Rules, generation: i32) -> i32 {
    if rules.holds(Rule::GroupNewGeneration) { generation.checked_add(1).unwrap_or(0) } else { generation.max(1) }
}

/// Whether the committed assignment of this generation takes effect.
pub fn may_stabilise(rules: Rules, group: Round, generation: i32) -> Verdict {
    require(rules, Rule::GroupStableSameGeneration, group == Round { phase: Phase::Completing, generation })
}

// Offsets.

/// Whether a KIP-848 group accepts a commit with this epoch. `member_epoch` is the sender's, if it is a member.
pub fn check_consumer_commit(rules: Rules, member_epoch: Option<i32>, epoch: i32) -> Result<(), ErrorCode> {
    refuse_unless(rules, Rule::OffsetsCommitMember, member_epoch.is_some(), ErrorCode::UnknownMemberId)?;
    let current = member_epoch.is_none_or(|known| known == epoch);
    refuse_unless(rules, Rule::OffsetsCommitEpoch, current, ErrorCode::StaleMemberEpoch)
}

/// Whether a member may commit for a partition with an earlier epoch than its own (KIP-1251). `since` is the
/// [`assignment_epoch`], if it has the partition. A coordinator may also refuse, as Kafka does up to 4.2.
pub fn may_commit_late(member_epoch: i32, since: Option<i32>, epoch: i32) -> bool {
    since.is_some_and(|since| (since..member_epoch).contains(&epoch))
}

/// Whether a classic group accepts a commit. `sender` is the holder of its id and its generation, or None if it names
/// neither.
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

/// Whether an offset may be removed from a group with so many members. `subscribed`: the group reads its topic.
pub fn may_expire(rules: Rules, members: usize, subscribed: bool) -> Verdict {
    require(rules, Rule::OffsetsExpireEmpty, members == 0 || !subscribed)
}

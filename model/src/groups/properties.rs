//! The registry's invariants, as predicates over a state.

use bellwether_trace::Invariant;

use super::action::Config;
use super::state::{Client, Group, MemberId, PARTITIONS, Phase, ReplyKind, Set, Stage, State, Status};
use super::step::{accepts, holder, is_zombie};

/// The largest epoch or generation that fits into a packed state.
pub const MOST_EPOCHS: u8 = 14;

/// Whether the protocol guarantees an `always` invariant, given the faults that have happened.
///
/// At-most-once processing has two exceptions. A commit has no sequence number, so a member's late commit can undo its
/// newer one in the same epoch. And the offsets of a group that was empty for too long expire.
#[inline(always)]
pub fn is_guaranteed(invariant: Invariant, state: &State, _config: &Config) -> bool {
    match invariant {
        Invariant::AtMostOnce => state.used.late == 0 && state.used.retention == 0,
        _ => true,
    }
}

/// Whether an invariant is true in a state or, for kind `sometimes`, whether the state is a witness.
#[inline(always)]
pub fn holds(invariant: Invariant, state: &State, config: &Config) -> bool {
    let group = &state.group;
    match invariant {
        Invariant::OneOwner => one_owner(state, config),
        Invariant::AssignedOnce => {
            let mut taken = Set::default();
            group.members.iter().all(|m| {
                let free = taken.both(m.holds()).is_empty();
                taken = taken.union(m.holds());
                free
            })
        }
        Invariant::PartitionEpochValid => (0..config.partitions as u8).all(|p| {
            let has = |m: &&super::state::Member| m.present && m.holds().contains(p);
            let epoch = group.members.iter().find(has).map_or(0, |m| m.epoch + 1);
            group.partition_epoch[usize::from(p)] == epoch
        }),
        Invariant::StableGroupValid => stable_is_valid(group, config),
        Invariant::EpochCommitted => {
            let knows = |c: &Client| c.stage != Stage::In || c.epoch <= state.committed.epoch;
            let ordered = |m: &super::state::Member| m.epoch <= group.target_epoch && m.previous <= group.epoch;
            let forward = state.committed.epoch <= state.last().epoch;
            let members = !config.consumer || group.members.iter().all(ordered) && group.target_epoch <= group.epoch;
            // An epoch is stored in four bits. A bound that reaches a larger epoch was not explored completely, so this
            // invariant fails instead of giving a false pass.
            let fits = group.epoch <= MOST_EPOCHS;
            state.clients.iter().all(knows) && members && forward && fits
        }
        Invariant::MemberEpochForward => !state.regressed,
        Invariant::OffsetsByOwner => !state.stolen,
        Invariant::OffsetsForward => !state.went_back,
        Invariant::OffsetsNoStaleRead => !state.stale_read,
        Invariant::OffsetsDurable => (0..PARTITIONS).all(|p| state.committed.offsets[p].offset >= state.acked[p]),
        Invariant::AtLeastOnce => (0..PARTITIONS).all(|p| {
            let committed = state.group.offsets[p].offset;
            (0..committed).all(|r| state.processed[p].contains(r))
        }),
        Invariant::AtMostOnce => !state.twice,
        Invariant::RebalanceEnds => {
            let shares = |m: &MemberId| is_current(state, *m, config) && !state.client(*m).owned.is_empty();
            let sharing = config.ids().filter(shares).count();
            sharing > 1 && settled(state, config)
        }
        Invariant::AssignedSubscribed => {
            let is_assigned = config.consumer || group.phase == Phase::Stable;
            !is_assigned || group.members.iter().all(|m| m.assigned.both(m.unsubscribed).is_empty())
        }
        Invariant::KeepsReading => config.ids().any(|m| {
            group.member(m).joined && !group.member(m).revoking.is_empty() && !state.client(m).owned.is_empty()
        }),
        Invariant::ZombieRefused => config.ids().any(|m| is_zombie(state, m, config)),
        Invariant::ProcessedTwice => state.twice,
        Invariant::RecordSkipped => (0..PARTITIONS as u8).any(|p| skipped(state, p)),
        // Not a predicate over a single state: the engine follows the recovery of each state.
        Invariant::GroupsConvergence => true,
        // Other models' invariants count as true. An invariant of this model that lacks a predicate is always false, so
        // the omission is noticed.
        _ => invariant.model() != super::NAME,
    }
}

/// Whether a client is a member with the current epoch or generation, so that the coordinator accepts its commits.
fn is_current(state: &State, member: MemberId, config: &Config) -> bool {
    let (client, known) = (state.client(member), state.group.member(member));
    let epoch = if config.consumer { known.epoch } else { state.group.epoch };
    client.stage == Stage::In && known.present && !known.away && client.epoch == epoch
}

fn one_owner(state: &State, config: &Config) -> bool {
    let mut taken = Set::default();
    // A cooperative client reads during a rebalance too.
    let keeps = |m| state.cooperative && state.group.member(m).present && state.client(m).epoch == state.group.epoch;
    config.ids().filter(|m| is_current(state, *m, config) || keeps(*m)).all(|m| {
        let owned = state.client(m).owned;
        let free = taken.both(owned).is_empty();
        taken = taken.union(owned);
        free
    })
}

fn stable_is_valid(group: &Group, config: &Config) -> bool {
    if config.consumer {
        return (0..config.members as MemberId).all(|i| {
            let m = group.member(i);
            let reached = m.present && m.status == Status::Stable && m.epoch == group.target_epoch && !m.away;
            !reached || m.assigned == group.target_of(i) && m.revoking.is_empty()
        });
    }
    let held = group.members.iter().fold(Set::default(), |all, m| all.union(m.holds()));
    group.phase != Phase::Stable || !group.present().is_empty() && held.includes(group.subscribed(config.partitions))
}

/// Whether a committed record was processed by nobody, and no member is about to process it.
fn skipped(state: &State, p: u8) -> bool {
    let i = usize::from(p);
    let pending = |c: &Client, r: u8| c.resumed.contains(p) && c.positions[i] <= r;
    (0..state.committed.offsets[i].offset)
        .any(|r| !state.processed[i].contains(r) && !state.clients.iter().any(|c| pending(c, r)))
}

/// Whether the group has fully recovered: every client that wants to be a member is one, knows it, and reads its
/// assignment; every partition of their topics is read; and no message is in flight.
pub fn settled(state: &State, config: &Config) -> bool {
    let group = &state.group;
    if !state.loaded || state.appended > 0 || state.clients.iter().any(|c| c.reply.said != ReplyKind::Nothing) {
        return false;
    }
    if state.clients.iter().any(|c| c.late != super::Request::default()) {
        return false;
    }
    let calm = config.consumer || matches!(group.phase, Phase::Stable | Phase::Empty);
    let current = |m: MemberId| is_current(state, m, config) && accepts(group, m, state.client(m).epoch, config);
    // A client that wants to join may stay outside the group only while another client with the same instance id is a
    // member.
    let shut_out = |m: MemberId| {
        let owner = holder(group, m, config);
        config.consumer && owner.is_some_and(|other| other != m && current(other))
    };
    let is_up_to_date = |m: MemberId| {
        let c = state.client(m);
        let agrees = (c.owned, c.unsubscribed) == (group.member(m).assigned, group.member(m).unsubscribed);
        let is_done = if config.consumer { c.owned == c.given } else { !c.resubscribes && c.revoking.is_empty() };
        current(m) && is_done && agrees
    };
    let wants = |m: &MemberId| state.client(*m).stage.wants();
    if !calm || !config.ids().filter(wants).all(|m| is_up_to_date(m) || shut_out(m)) {
        return false;
    }
    // Every member must belong to a client that still wants to be one.
    if group.present().iter().any(|m| !state.client(m).stage.wants()) {
        return false;
    }
    let read = config.ids().filter(|m| current(*m)).fold(Set::default(), |all, m| all.union(state.client(m).owned));
    read == group.subscribed(config.partitions)
}

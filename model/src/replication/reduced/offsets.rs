//! Which of the follower offsets that a leader has recorded can still have an effect.
//!
//! In Bellwether's protocol an offset matters only in its leader epoch, and only for the leader's own maximal ISR or
//! its next proposal. Kafka's leader keeps the offsets if it is elected again. It may also find members in its ISR that
//! it does not count now: another leader has added them, or the controller has accepted a dropped proposal.

use bellwether_trace::Rule;

use super::live_epochs::ahead;
use crate::replication::{AlterStatus, BrokerId, BrokerSet, Config, Offset, Packed};

/// What a leader may still do with the offsets that it has recorded.
#[derive(Clone, Copy)]
pub(super) struct Offsets<'a> {
    state: &'a Packed,
    leader: BrokerId,
    /// The brokers that the high watermark waits for, or may come to wait for without a further proposal.
    counted: BrokerSet,
    /// Whether the controller may still accept a proposal that rests on these offsets.
    may_propose: bool,
}

impl<'a> Offsets<'a> {
    /// The offsets of a broker that considers itself the leader.
    #[inline(always)]
    pub(super) fn of(state: &'a Packed, leader: BrokerId, config: &Config) -> Self {
        let l = &state.brokers[usize::from(leader)];
        let (counted, may_propose) = if config.rules.holds(Rule::LeaderForgetsFollowers) {
            (l.maximal_isr(), state.view(leader).is_some_and(|v| v.leader_epoch == state.controller().leader_epoch))
        } else if may_be_elected_again(state, leader, config) {
            (state.controller().replicas, true)
        } else {
            (present_and_coming_members(state, leader), state.controller().leader == Some(leader))
        };
        Offsets { state, leader, counted, may_propose }
    }

    /// Whether the follower's offset may let it join the ISR.
    #[inline(always)]
    pub(super) fn may_join(self, follower: BrokerId) -> bool {
        let remote = self.state.brokers[usize::from(self.leader)].remote[usize::from(follower)];
        let registered = self.state.controller().incarnations[usize::from(follower)];
        self.may_propose && remote.is_some_and(|r| r.incarnation == registered)
    }

    /// The follower's offset, or 0 if it can neither move the high watermark nor let the follower join the ISR.
    #[inline(always)]
    pub(super) fn useful_end(self, follower: BrokerId) -> Offset {
        let l = &self.state.brokers[usize::from(self.leader)];
        let end = l.remote[usize::from(follower)].map_or(0, |r| r.end);
        let counts = self.counted.contains(follower) && end > l.high_watermark;
        if counts || self.may_join(follower) { end } else { 0 }
    }
}

/// The members of a leader's maximal ISR, of its undecided request, and of each ISR that it may yet apply as leader.
fn present_and_coming_members(state: &Packed, leader: BrokerId) -> BrokerSet {
    let l = &state.brokers[usize::from(leader)];
    let requested = l.alter.filter(|alter| alter.status == AlterStatus::Sent).map(|alter| alter.isr);
    ahead(state, leader)
        .filter(|(_, entry)| entry.leader == Some(leader) && entry.partition_epoch > l.partition_epoch)
        .fold(l.maximal_isr().union(requested.unwrap_or_default()), |all, (_, entry)| all.union(entry.isr))
}

/// Whether the bound leaves room for a further election of this broker's running incarnation. The answer errs towards
/// true, and once it is false it stays false.
fn may_be_elected_again(state: &Packed, broker: BrokerId, config: &Config) -> bool {
    let (now, budget, used) = (state.controller(), &config.budget, &state.used);
    let (elections, fences) = (budget.elections - used.elections, budget.fences - used.fences);
    let stops = (budget.crashes - used.crashes) + (budget.stops - used.stops) + (budget.shutdowns - used.shutdowns);
    let lost_logs = (budget.empty_disks - used.empty_disks) + (budget.failed_dirs - used.failed_dirs);
    let outages = u32::from(config.racks > 0 && used.powered_off == 0);
    let departures = stops + lost_logs + outages + (budget.unregisters - used.unregisters);
    // Such a broker can lose the leadership without a further fault, and must restart before it leads again.
    let is_leaving = |m: BrokerId| {
        let b = &state.brokers[usize::from(m)];
        !b.alive || b.unregistered || b.incarnation != now.incarnations[usize::from(m)] || now.stopping.contains(m)
    };
    match now.leader {
        _ if is_leaving(broker) => false,
        // The broker must first lose the leadership without a restart. If it is fenced, its next heartbeat may bring it
        // back. After an election, something else must depose its successor.
        Some(leader) if leader == broker => {
            fences > 0 || elections > 0 && (elections + departures > 1 || state.ids().any(is_leaving))
        }
        Some(leader) => elections + fences + departures > 0 || is_leaving(leader),
        None => true,
    }
}

//! Which leader epochs are still live, and which metadata entries still matter to the brokers that have not applied
//! them.

use bellwether_trace::{ErrorCode, Rule};

use crate::replication::{
    AlterStatus, BrokerId, BrokerSet, Epoch, FetchResponse, Flight, MetaEntry, Packed, PackedLog, Phase, Rules,
};

/// The live leader epochs, as bits. An epoch is live while its leader acts in it, or may still come to do so. An epoch
/// that is over never becomes live again.
#[derive(Clone, Copy)]
pub(super) struct LiveEpochs(pub(super) u32);

impl LiveEpochs {
    pub(super) fn of(state: &Packed) -> LiveEpochs {
        let live =
            |(index, entry): (u32, &MetaEntry)| u32::from(awaits_leader(state, index, entry)) << entry.leader_epoch;
        LiveEpochs(entries(state).map(live).fold(0, |all, one| all | one))
    }

    pub(super) fn is_live(self, epoch: Epoch) -> bool {
        self.0 >> epoch & 1 == 1
    }

    /// The first live epoch from this one on. If there is none, a number above all epochs.
    pub(super) fn next_live(self, epoch: Epoch) -> Epoch {
        (self.0 >> epoch << epoch).trailing_zeros()
    }

    /// A follower's fetch in flight. None if neither the fetch nor its response can have any effect.
    pub(super) fn useful_fetch(self, state: &Packed, follower: BrokerId) -> Option<&Flight<PackedLog>> {
        state.brokers[usize::from(follower)].fetches.first().filter(|flight| {
            let is_awaited = || state.view(follower).is_some_and(|view| view.leader_epoch == flight.leader_epoch);
            match flight.phase {
                Phase::Requested => self.is_live(flight.leader_epoch),
                Phase::Received => self.is_live(flight.leader_epoch) && is_awaited(),
                Phase::Answered(FetchResponse::Error(_)) => false,
                Phase::Answered(_) => is_awaited(),
            }
        })
    }

    /// Whether a metadata entry lets a broker do something that the previous entry does not. For a follower, only a new
    /// leader epoch makes a difference.
    pub(super) fn is_news(self, state: &Packed, broker: BrokerId, index: u32, rules: Rules) -> bool {
        let before = index.checked_sub(1).and_then(|index| state.metadata.get(index));
        let (Some(before), Some(entry)) = (before, state.metadata.get(index)) else { return true };
        let differs = || {
            entry.leader == Some(broker)
                && leader_view(state, broker, entry, rules) != leader_view(state, broker, before, rules)
        };
        let is_first = entry.incarnations[usize::from(broker)] != before.incarnations[usize::from(broker)];
        is_first || self.is_live(entry.leader_epoch) && (entry.leader_epoch != before.leader_epoch || differs())
    }
}

/// The entries with their indices.
pub(super) fn entries(state: &Packed) -> impl Iterator<Item = (u32, &MetaEntry)> {
    (state.metadata.base..).zip(&state.metadata.entries)
}

/// The entry that a broker has applied, and the later entries that it may still apply.
pub(super) fn ahead(state: &Packed, broker: BrokerId) -> impl Iterator<Item = (u32, &MetaEntry)> {
    entries(state).filter(move |(index, entry)| is_ahead(state, broker, *index, entry))
}

fn is_ahead(state: &Packed, broker: BrokerId, index: u32, entry: &MetaEntry) -> bool {
    let b = &state.brokers[usize::from(broker)];
    b.alive && b.incarnation == entry.incarnations[usize::from(broker)] && b.applied <= Some(index)
}

/// Whether the broker that an entry names as leader has this entry as its current view, or may still apply it.
pub(super) fn awaits_leader(state: &Packed, index: u32, entry: &MetaEntry) -> bool {
    entry.leader.is_some_and(|leader| is_ahead(state, leader, index, entry))
}

/// Whether a leader has learned its ISR from a response, and will end any proposal when it applies the entry with that
/// ISR. This happens only without isr.keeps-proposal.
pub(super) fn may_drop_proposal(state: &Packed, leader: BrokerId, rules: Rules) -> bool {
    !rules.holds(Rule::IsrKeepsProposal)
        && state.view(leader).is_some_and(|v| v.partition_epoch < state.brokers[usize::from(leader)].partition_epoch)
}

/// The parts of a metadata entry that affect the steps of the leader that it names.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct LeaderView {
    pub(super) epoch: Epoch,
    pub(super) min_isr: u32,
    /// Whether applying the entry replaces the leader's ISR, and so ends a pending proposal.
    pub(super) ends_proposal: bool,
    /// Whether applying the entry leaves the ISR as it is, but ends a proposal that is pending or may yet be made.
    pub(super) drops_proposal: bool,
    /// Whether the leader has the controller's partition epoch, so that the controller may accept a proposal.
    pub(super) is_current: bool,
    pub(super) isr: BrokerSet,
    /// The replicas that the leader can successfully propose for the ISR, once they have caught up.
    pub(super) welcome: BrokerSet,
    /// The present and possible ISR members whose running incarnation the leader knows.
    pub(super) known: BrokerSet,
    /// The ISR members whose fetch in flight the leader would reject, because it comes from an earlier incarnation. If
    /// the leader keeps its offsets, any replica may become such a member.
    pub(super) refused: BrokerSet,
}

pub(super) fn leader_view(state: &Packed, leader: BrokerId, entry: &MetaEntry, rules: Rules) -> LeaderView {
    let (l, now) = (&state.brokers[usize::from(leader)], state.controller());
    let is_newer = l.applied.is_none() || entry.partition_epoch > l.partition_epoch;
    let (isr, members) = if is_newer { (entry.isr, entry.isr) } else { (l.isr, l.maximal_isr()) };
    let partition_epoch = match l.alter.map(|alter| alter.status) {
        _ if is_newer => entry.partition_epoch,
        Some(AlterStatus::Decided { error: ErrorCode::None, partition_epoch }) => partition_epoch,
        _ => l.partition_epoch,
    };
    let (mut registered, mut known, mut refused) = (0, 0, 0);
    for (m, (b, seen)) in state.brokers.iter().zip(entry.incarnations).enumerate() {
        registered |= u8::from(seen == now.incarnations[m]) << m;
        known |= u8::from(seen == b.incarnation) << m;
        if let Some(flight) = b.fetches.first().filter(|flight| flight.incarnation < seen) {
            refused |= u8::from(flight.leader_epoch == entry.leader_epoch && flight.phase == Phase::Requested) << m;
        }
    }
    // Kafka does not check the broker epoch of a fenced follower.
    let refused = if rules.has_kafka_steps() { BrokerSet(refused).minus(entry.fenced) } else { BrokerSet(refused) };
    let active = if rules.holds(Rule::IsrExpandUnfenced) { entry.active() } else { entry.replicas };
    let welcome = active.both(BrokerSet(registered));
    let only_if = |condition: bool, set| if condition { set } else { BrokerSet::default() };
    let is_current = partition_epoch == now.partition_epoch;
    let welcome = only_if(is_current, welcome);
    LeaderView {
        epoch: entry.leader_epoch,
        min_isr: entry.min_isr,
        ends_proposal: is_newer && l.pending.is_some(),
        drops_proposal: may_drop_proposal(state, leader, rules)
            && entry.partition_epoch == l.partition_epoch
            && (is_current || l.pending.is_some()),
        is_current,
        isr,
        welcome,
        known: only_if(entry.leader_epoch == now.leader_epoch, members.union(welcome).both(BrokerSet(known))),
        refused: if rules.holds(Rule::LeaderForgetsFollowers) { members.both(refused) } else { refused },
    }
}

//! What the metadata log still means to the brokers that lag behind it.

use bellwether_trace::{ErrorCode, Rule};

use crate::replication::{
    AlterStatus, Answer, BrokerId, BrokerSet, Epoch, Flight, MetaEntry, Packed, PackedLog, Phase, Rules,
};

/// The live leader epochs, as bits: those in which a broker leads, or may yet lead. An epoch that is over stays so.
#[derive(Clone, Copy)]
pub(super) struct Outlook(pub(super) u32);

impl Outlook {
    pub(super) fn of(state: &Packed) -> Outlook {
        let live =
            |(index, entry): (u32, &MetaEntry)| u32::from(awaits_leader(state, index, entry)) << entry.leader_epoch;
        Outlook(entries(state).map(live).fold(0, |all, one| all | one))
    }

    pub(super) fn is_live(self, epoch: Epoch) -> bool {
        self.0 >> epoch & 1 == 1
    }

    /// The first live epoch from this one on. If there is none, a number above all epochs.
    pub(super) fn next_live(self, epoch: Epoch) -> Epoch {
        (self.0 >> epoch << epoch).trailing_zeros()
    }

    /// A follower's fetch, unless nobody will take note of it or of its response.
    pub(super) fn useful_fetch(self, state: &Packed, follower: BrokerId) -> Option<&Flight<PackedLog>> {
        state.brokers[usize::from(follower)].fetches.first().filter(|flight| {
            let is_awaited = || state.view(follower).is_some_and(|view| view.leader_epoch == flight.leader_epoch);
            match flight.phase {
                Phase::Requested => self.is_live(flight.leader_epoch),
                Phase::Received => self.is_live(flight.leader_epoch) && is_awaited(),
                Phase::Answered(Answer::Error(_)) => false,
                Phase::Answered(_) => is_awaited(),
            }
        })
    }

    /// Whether this entry lets a broker do something that the one before it does not. A follower reads only the epoch.
    pub(super) fn is_news(self, state: &Packed, broker: BrokerId, index: u32, rules: Rules) -> bool {
        let before = index.checked_sub(1).and_then(|index| state.metadata.get(index));
        let (Some(before), Some(entry)) = (before, state.metadata.get(index)) else { return true };
        let differs =
            || entry.leader == Some(broker) && row(state, broker, entry, rules) != row(state, broker, before, rules);
        let is_first = entry.incarnations[usize::from(broker)] != before.incarnations[usize::from(broker)];
        is_first || self.is_live(entry.leader_epoch) && (entry.leader_epoch != before.leader_epoch || differs())
    }
}

/// The entries with their indices.
pub(super) fn entries(state: &Packed) -> impl Iterator<Item = (u32, &MetaEntry)> {
    (state.metadata.base..).zip(&state.metadata.entries)
}

/// A broker's view, and the entries that it may yet apply.
pub(super) fn ahead(state: &Packed, broker: BrokerId) -> impl Iterator<Item = (u32, &MetaEntry)> {
    entries(state).filter(move |(index, entry)| is_ahead(state, broker, *index, entry))
}

fn is_ahead(state: &Packed, broker: BrokerId, index: u32, entry: &MetaEntry) -> bool {
    let b = &state.brokers[usize::from(broker)];
    b.alive && b.incarnation == entry.incarnations[usize::from(broker)] && b.applied <= Some(index)
}

/// Whether an entry is its leader's view, or may become that.
pub(super) fn awaits_leader(state: &Packed, index: u32, entry: &MetaEntry) -> bool {
    entry.leader.is_some_and(|leader| is_ahead(state, leader, index, entry))
}

/// All that matters to a leader in one of its entries.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Row {
    pub(super) epoch: Epoch,
    pub(super) min_isr: u32,
    /// Whether the entry replaces the leader's ISR, and ends its proposal.
    pub(super) ends_proposal: bool,
    /// Whether the controller may accept a proposal.
    pub(super) is_current: bool,
    pub(super) isr: BrokerSet,
    /// The replicas that the leader may propose with success, once they have fetched enough.
    pub(super) welcome: BrokerSet,
    /// The members whose running incarnation it knows.
    pub(super) known: BrokerSet,
    /// The members whose fetch it would refuse, as one of a former incarnation.
    pub(super) refused: BrokerSet,
}

pub(super) fn row(state: &Packed, leader: BrokerId, entry: &MetaEntry, rules: Rules) -> Row {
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
    let active = if rules.holds(Rule::IsrExpandUnfenced) { entry.active() } else { entry.replicas };
    let welcome = active.both(BrokerSet(registered));
    let only_if = |condition: bool, set| if condition { set } else { BrokerSet::default() };
    let is_current = partition_epoch == now.partition_epoch;
    let welcome = only_if(is_current, welcome);
    Row {
        epoch: entry.leader_epoch,
        min_isr: entry.min_isr,
        ends_proposal: is_newer && l.pending.is_some(),
        is_current,
        isr,
        welcome,
        known: only_if(entry.leader_epoch == now.leader_epoch, members.union(welcome).both(BrokerSet(known))),
        refused: members.both(BrokerSet(refused)),
    }
}

//! The bytes by which the reduced search recognises a state. They leave out whatever no later step reads.
//!
//! Steps only compare epochs and incarnations, so only their order is written. No broker's number is written either: a
//! leader is identified by its epoch, and a set of brokers becomes one bit in the label of each broker. States that
//! differ only in the numbering of brokers therefore get the same bytes.

use bellwether_trace::ErrorCode;

use super::live_epochs::{LiveEpochs, ahead, awaits_leader, entries, leader_view};
use super::offsets::Offsets;
use crate::label::{Label, flags, memberships, sum, word};
use crate::replication::bounds::MAX_BROKERS;
use crate::replication::kafka::Checked;
use crate::replication::{
    AlterStatus, Broker, BrokerSet, Config, Epoch, FetchResponse, Log, Packed, PackedLog, Phase, pack,
};

fn add(label: &mut Label, word: u64) {
    *label = label.with(word, 0);
}

/// Adds to each broker's label which of these sets contain the broker.
#[inline(always)]
fn add_sets<const N: usize>(labels: &mut [Label], sets: [BrokerSet; N]) {
    labels.iter_mut().zip(memberships(sets)).for_each(|(label, roles)| add(label, roles));
}

/// The rank of each leader epoch, in four bits: the number of smaller epochs that still occur in the state.
#[derive(Clone, Copy)]
struct Ranks(u64);

/// The epochs in a log's cache, each with its start plus one.
fn starts(log: &PackedLog) -> impl Iterator<Item = (Epoch, u64)> {
    let mut left = log.raw().1;
    std::iter::from_fn(move || {
        let shift = (left != 0).then(|| left.trailing_zeros() & !3)?;
        let start = left >> shift & 15;
        left &= !(15 << shift);
        Some((shift / 4, start))
    })
}

impl Ranks {
    const ONES: u64 = 0x1111_1111_1111_1111;

    fn new(state: &Packed, live: LiveEpochs) -> Ranks {
        let one = |epoch: Epoch| 1u64 << (4 * epoch);
        let of_records =
            |log: &PackedLog| (0..log.end()).filter_map(|at| log.record(at)).fold(0, |all, r| all | one(r.epoch));
        let mut occur = of_records(&state.seen) | of_records(&state.acked_all) | of_records(&state.acked_one);
        occur |= state.consumer.as_ref().map_or(0, |c| one(c.epoch) | of_records(&c.log));
        for entry in &state.metadata.entries {
            occur |= u64::from(live.is_live(entry.leader_epoch)) << (4 * entry.leader_epoch);
        }
        for (m, b) in (0..).zip(&state.brokers) {
            occur |= b.log.raw().1 | of_records(&b.log) | of_records(&b.remembered);
            occur |= live.useful_fetch(state, m).map_or(0, |flight| match &flight.phase {
                Phase::Requested => flight.last_fetched_epoch.map_or(0, one),
                Phase::Answered(FetchResponse::Diverging { epoch, .. }) => one(*epoch),
                Phase::Answered(FetchResponse::Records { records, .. }) => of_records(records),
                _ => 0,
            });
        }
        // Reduce each group of four bits to 0 or 1. The multiplication then gives each group the sum of all lower
        // groups.
        Ranks(((occur | occur >> 1 | occur >> 2 | occur >> 3) & Self::ONES).wrapping_mul(Self::ONES << 4))
    }

    /// The rank of an epoch, or 16 for a number above all epochs.
    fn of(self, epoch: Epoch) -> u32 {
        self.0.checked_shr(4 * epoch).map_or(16, |ranks| ranks as u32 & 15)
    }

    /// A log's records, one byte each and with ranks instead of epochs. The remaining bytes are 255.
    fn records(self, log: &PackedLog) -> u64 {
        (0..log.end())
            .filter_map(|at| log.record(at))
            .fold(u64::MAX, |all, r| all << 8 | u64::from(self.of(r.epoch) << 4 | r.id))
    }
}

/// Writes the bytes of a state. `checked` is the split fetch of Kafka's model, if there is one.
pub(super) fn write(state: &Packed, checked: Option<Checked>, config: &Config, out: &mut Vec<u8>) {
    let (now, live) = (state.controller(), LiveEpochs::of(state));
    let ranks = Ranks::new(state, live);
    let labels = &mut [Label::EMPTY; MAX_BROKERS][..state.brokers.len()];
    for (m, label) in labels.iter_mut().enumerate() {
        add_broker(label, state, m, live, ranks);
    }
    let (leader, last_leader) = (now.leader.into_iter().collect(), now.last_known_leader.into_iter().collect());
    add_sets(labels, [leader, last_leader, now.isr, now.elr, now.fenced, now.stopping]);
    // Only the current leader can have an undecided AlterPartition request: the normal form drops all others.
    let request = now.leader.and_then(|l| state.brokers[usize::from(l)].alter.as_ref());
    if let Some(alter) = request.filter(|alter| alter.status == AlterStatus::Sent) {
        let is_gone = |m: &u8| ![0, now.incarnations[usize::from(*m)]].contains(&alter.incarnations[usize::from(*m)]);
        add_sets(labels, [alter.isr, alter.isr.iter().filter(is_gone).collect()]);
    }
    if let Some(checked) = checked {
        add(&mut labels[usize::from(checked.follower)], word([checked.offset, checked.is_overtaken(state).into()]));
        add_sets(labels, [BrokerSet::only(checked.leader), BrokerSet::only(checked.follower)]);
    }

    out.extend(pack::counters(state));
    out.extend([now.min_isr as u8, live.is_live(now.leader_epoch).into()]);
    for told in [&state.seen, &state.acked_all, &state.acked_one] {
        out.extend(ranks.records(told).to_le_bytes());
    }
    if let Some(consumer) = &state.consumer {
        out.extend(ranks.records(&consumer.log).to_le_bytes());
        out.push(ranks.of(consumer.epoch) as u8);
    }

    let mut last = None;
    for (index, entry) in entries(state).filter(|(index, entry)| awaits_leader(state, *index, entry)) {
        let Some(leader) = entry.leader else { continue };
        let (l, view) = (&state.brokers[usize::from(leader)], leader_view(state, leader, entry, config.rules));
        if last.replace(view) != Some(view) {
            out.extend([
                ranks.of(view.epoch) as u8,
                view.min_isr as u8,
                flags([view.drops_proposal, view.ends_proposal]) as u8,
                view.is_current.into(),
            ]);
            add_sets(labels, [BrokerSet::only(leader), view.isr, view.welcome, view.known, view.refused]);
        }
        if l.applied == Some(index) {
            add_followers(labels, l, Offsets::of(state, leader, config));
        }
    }
    out.extend(sum(labels.iter().copied()).to_le_bytes());
}

/// Adds the follower offsets that a leader has recorded, but only those that can still move the high watermark or let a
/// follower join the ISR.
fn add_followers(labels: &mut [Label], leader: &Broker<PackedLog>, offsets: Offsets<'_>) {
    for (m, label) in (0..).zip(labels) {
        let is_proposed = leader.pending.is_some_and(|isr| isr.contains(m));
        add(label, word([offsets.may_join(m).into(), offsets.useful_end(m), is_proposed.into()]));
    }
}

fn add_broker(label: &mut Label, state: &Packed, m: usize, live: LiveEpochs, ranks: Ranks) {
    let (b, registered) = (&state.brokers[m], state.controller().incarnations[m]);
    let flight = live.useful_fetch(state, m as u8);
    let epoch = state.view(m as u8).or_else(|| Some(ahead(state, m as u8).next()?.1)).map(|view| view.leader_epoch);
    let place = epoch.map_or(255, |epoch| ranks.of(live.next_live(epoch)) << 1 | u32::from(live.is_live(epoch)));
    let flags = flags([
        b.alive,
        b.lossy,
        b.clean,
        b.unregistered,
        b.beats_on,
        b.incarnation == registered,
        b.applied.is_some(),
        flight.is_some(),
    ]);
    let request = b.alter.as_ref().map_or(0, |alter| match alter.status {
        AlterStatus::Sent => 1,
        AlterStatus::Decided { error: ErrorCode::None, .. } => 2,
        AlterStatus::Decided { .. } => 3,
    });
    add(
        label,
        word([flags, place, b.high_watermark, b.epoch_start, request, b.waiting.len() as u32, b.remembered.end()]),
    );
    add(label, ranks.records(&b.log));
    add(label, starts(&b.log).fold(0, |all, (epoch, start)| all | start << (4 * ranks.of(epoch))));
    b.waiting.iter().for_each(|end| add(label, (*end).into()));
    if b.remembered.end() > 0 {
        add(label, ranks.records(&b.remembered));
    }
    // The fields of the request matter only until it arrives. Afterwards the fetch is kept only while the follower
    // would send the same request again.
    let Some(flight) = flight else { return };
    match &flight.phase {
        Phase::Requested => {
            let last = flight.last_fetched_epoch.map_or(255, |epoch| ranks.of(epoch));
            add(
                label,
                word([
                    ranks.of(flight.leader_epoch),
                    flight.fetch_offset,
                    last,
                    (flight.incarnation == registered).into(),
                    0,
                ]),
            );
        }
        Phase::Received | Phase::Answered(FetchResponse::Error(_)) => add(label, 1),
        Phase::Answered(FetchResponse::Diverging { epoch, end }) => add(label, word([ranks.of(*epoch), *end, 2])),
        Phase::Answered(FetchResponse::Records { records, high_watermark }) => {
            add(label, word([(*high_watermark).min(b.log.end() + records.end()), 3]));
            add(label, ranks.records(records));
        }
    }
}

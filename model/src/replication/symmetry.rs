//! Symmetry: the brokers are interchangeable. The patterns have no `..`, so that a new field cannot be forgotten.

use super::{Alter, AlterStatus, Broker, FetchResponse, Flight, Log, MetaEntry, Packed, PackedLog, Phase, State, pack};
use crate::label::{Label, Labels, flags, memberships, sum, word};

/// A hash of a state in normal form. States that differ only in the numbering of their brokers have the same hash.
/// `marks` is empty, or has further state of each broker.
pub(super) fn hash(state: &Packed, marks: &[u16]) -> u64 {
    let State { metadata, brokers, seen, consumer, acked_all, acked_one, sent: _, used: _ } = state;
    let [counters @ .., asked, changed, lost_logs, outage, resumed] = pack::counters(state);
    let further = word([asked, changed, lost_logs, outage, resumed].map(u32::from));
    let ends = further << 24 | word([seen.end(), acked_all.end(), acked_one.end()]);
    let mut whole = Label::EMPTY.with(u64::from_le_bytes(counters), ends).with(seen.raw().0, acked_all.raw().0);
    if let Some(consumer) = consumer {
        whole = whole.with(consumer.log.raw().0, word([consumer.epoch, consumer.log.end()]));
    }
    let mut labels = Labels::new(brokers.len());
    labels.all_mut().iter_mut().zip(brokers).for_each(|(label, broker)| *label = own(broker));
    labels.all_mut().iter_mut().zip(marks).for_each(|(label, mark)| *label = label.with((*mark).into(), 0));
    for entry in &metadata.entries {
        let MetaEntry {
            leader,
            leader_epoch,
            isr,
            elr,
            last_known_leader,
            partition_epoch,
            replicas,
            adding,
            removing,
            min_isr,
            unclean,
            fenced,
            stopping,
            incarnations,
        } = entry;
        let roles = memberships([
            leader.iter().copied().collect(),
            *isr,
            *elr,
            *replicas,
            *adding,
            *removing,
            *fenced,
            *stopping,
        ]);
        let numbers = word([*leader_epoch, *partition_epoch, *min_isr, (*unclean).into(), 0, 0]);
        for (m, (label, roles)) in labels.all_mut().iter_mut().zip(roles).enumerate() {
            *label = label
                .with(roles, numbers | word([incarnations[m].into(), (*last_known_leader == Some(m as u8)).into()]));
        }
    }
    let linked =
        labels.least(&|labels| sum(brokers.iter().zip(labels.all()).map(|(b, own)| with_links(*own, b, labels))));
    whole.with(acked_one.raw().0, linked).0
}

/// A hash of the broker's fields that name no other broker.
#[inline(always)]
fn own(broker: &Broker<PackedLog>) -> Label {
    let Broker {
        alive,
        lossy,
        clean,
        unregistered,
        incarnation,
        applied,
        log,
        high_watermark,
        partition_epoch,
        pending,
        beats_on,
        epoch_start,
        remembered,
        waiting,
        in_step,
        fetches,
        isr: _,
        alter: _,
        copies: _,
        remote: _,
        stale: _,
    } = broker;
    let flags = flags([*alive, *lossy, *clean, *unregistered, *beats_on, *in_step, pending.is_some()]);
    let numbers = [
        flags,
        (*incarnation).into(),
        applied.unwrap_or(255),
        *high_watermark,
        *partition_epoch,
        *epoch_start,
        log.end(),
        fetches.len() as u32,
    ];
    let mut label = Label::EMPTY.with(log.raw().0, log.raw().1);
    if remembered.end() > 0 {
        label = label.with(remembered.raw().0, remembered.end().into());
    }
    waiting.iter().fold(label.with(word(numbers), 0), |label, end| label.with((*end).into(), 0))
}

/// Adds the fields that name other brokers to a broker's own label.
#[inline(always)]
fn with_links(own: Label, b: &Broker<PackedLog>, labels: &Labels) -> Label {
    let known = labels
        .all()
        .iter()
        .zip(&b.remote)
        .filter_map(|(label, r)| r.map(|r| label.with(r.end.into(), r.incarnation.into())));
    let fetches = b.fetches.iter().map(|flight| fetch(flight, labels));
    let mut label = own.with(sum(known).wrapping_add(sum(fetches)), labels.of_set(b.isr));
    if b.pending.is_some() || b.alter.is_some() {
        label = label.with(
            labels.of_set(b.pending.unwrap_or_default()),
            sum(b.alter.iter().map(|alter| request(alter, labels))),
        );
    }
    if !b.copies.is_empty() || !b.stale.is_empty() {
        label = label.with(
            sum(b.copies.iter().map(|copy| request(copy, labels))),
            sum(b.stale.iter().map(|flight| fetch(flight, labels))),
        );
    }
    label
}

fn request(alter: &Alter, labels: &Labels) -> Label {
    let Alter { isr, incarnations, leader_epoch, partition_epoch, incarnation, status } = *alter;
    let (error, decided) = match status {
        AlterStatus::Sent => (255, 0),
        AlterStatus::Decided { error, partition_epoch } => (pack::place(error).into(), partition_epoch),
    };
    let members = labels.all().iter().zip(memberships([isr])).zip(incarnations);
    let members = sum(members.map(|((label, is_member), claimed)| label.with(is_member, claimed.into())));
    Label::EMPTY.with(word([leader_epoch, partition_epoch, incarnation.into(), error, decided]), members)
}

#[inline(always)]
fn fetch(flight: &Flight<PackedLog>, labels: &Labels) -> Label {
    let Flight { leader, leader_epoch, fetch_offset, last_fetched_epoch, incarnation, phase } = flight;
    let (phase, records) = match phase {
        Phase::Requested => ([0, 0, 0], 0),
        Phase::Received => ([1, 0, 0], 0),
        Phase::Answered(FetchResponse::Error(code)) => ([2, pack::place(*code).into(), 0], 0),
        Phase::Answered(FetchResponse::Diverging { epoch, end }) => ([3, *epoch, *end], 0),
        Phase::Answered(FetchResponse::Records { records, high_watermark }) => {
            ([4, *high_watermark, records.end()], records.raw().0)
        }
    };
    let asked = word([*leader_epoch, *fetch_offset, last_fetched_epoch.unwrap_or(255), (*incarnation).into()]);
    Label(labels.of(*leader)).with(asked << 24 | word(phase), records)
}

//! Copies a state over another one, which the search does before each step. `clone` takes several times as long,
//! because it builds each list anew and then moves it.

use std::ops::DerefMut;

use super::{Broker, Metadata, Packed, PackedLog, State};

pub(super) fn state(to: &mut Packed, from: &Packed) {
    let State { metadata: Metadata { base, entries }, brokers, seen, consumer, acked_all, acked_one, sent, used } =
        from;
    (to.metadata.base, to.sent, to.used) = (*base, *sent, *used);
    (to.seen, to.acked_all, to.acked_one) = (*seen, *acked_all, *acked_one);
    to.consumer.clone_from(consumer);
    list(&mut to.metadata.entries, entries);
    if to.brokers.len() == brokers.len() {
        to.brokers.iter_mut().zip(brokers).for_each(|(to, from)| broker(to, from));
    } else {
        to.brokers.clone_from(brokers);
    }
}

fn broker(to: &mut Broker<PackedLog>, from: &Broker<PackedLog>) {
    // The pattern has no `..`, so that a new field cannot be forgotten.
    macro_rules! copy {
        ($($plain:ident)*; $($list:ident)*) => {
            let Broker { $($plain,)* $($list,)* } = from;
            $(to.$plain = *$plain;)*
            $(list(&mut to.$list, $list);)*
        };
    }
    copy! {
        alive lossy clean incarnation applied log high_watermark isr partition_epoch pending alter
        beats_on epoch_start remote remembered in_step;
        copies waiting fetches stale
    }
}

#[inline(always)]
fn list<T: Clone, L: Clone + DerefMut<Target = [T]>>(to: &mut L, from: &L) {
    if to.len() != from.len() {
        to.clone_from(from);
    } else if !from.is_empty() {
        to.clone_from_slice(from);
    }
}

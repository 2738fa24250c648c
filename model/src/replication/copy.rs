//! Copies one state over another, reusing its memory. The search and the oracle do this before each step. `clone` takes
//! several times as long, because it builds each list anew and then moves it.

use std::ops::DerefMut;

use super::{Broker, Log, Metadata, State};

impl<L: Log> State<L> {
    /// Makes this state equal to another one.
    pub fn copy_from(&mut self, from: &State<L>) {
        let State { metadata: Metadata { base, entries }, brokers, seen, consumer, acked_all, acked_one, sent, used } =
            from;
        (self.metadata.base, self.sent, self.used) = (*base, *sent, *used);
        self.seen.clone_from(seen);
        self.acked_all.clone_from(acked_all);
        self.acked_one.clone_from(acked_one);
        self.consumer.clone_from(consumer);
        list(&mut self.metadata.entries, entries);
        if self.brokers.len() == brokers.len() {
            self.brokers.iter_mut().zip(brokers).for_each(|(to, from)| broker(to, from));
        } else {
            self.brokers.clone_from(brokers);
        }
    }
}

fn broker<L: Log>(to: &mut Broker<L>, from: &Broker<L>) {
    // The pattern has no `..`, so that a new field cannot be forgotten.
    macro_rules! copy {
        ($($plain:ident)*; $($log:ident)*; $($list:ident)*) => {
            let Broker { $($plain,)* $($log,)* $($list,)* } = from;
            $(to.$plain = *$plain;)*
            $(to.$log.clone_from($log);)*
            $(list(&mut to.$list, $list);)*
        };
    }
    copy! {
        alive lossy clean unregistered incarnation applied high_watermark isr partition_epoch pending alter
        beats_on epoch_start remote in_step;
        log remembered;
        copies waiting fetches stale
    }
}

#[inline(always)]
pub(super) fn list<T: Clone, L: Clone + DerefMut<Target = [T]>>(to: &mut L, from: &L) {
    if to.len() != from.len() {
        to.clone_from(from);
    } else if !from.is_empty() {
        to.clone_from_slice(from);
    }
}

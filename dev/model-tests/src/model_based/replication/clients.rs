//! The clients in a random walk: idempotent producers, and consumers that send their epochs.

use bellwether_model::replication::{BrokerId, Log};
use bellwether_trace::{Event, Line, ProducerBatch};

use super::Path;

/// The number of batches per producer. After its last batch a producer only resends, so any batch in a log may be
/// repeated.
const BATCHES: usize = 5;

impl Path {
    /// Adds details about the client to a broker's event. The log already has the appended batch, but `batches` does
    /// not.
    pub(super) fn add_client_fields(&mut self, place: usize, broker: BrokerId, event: &mut Event) {
        let ((_, _, state), batches) = (&self.partitions[place], &self.batches[place]);
        let log = &state.brokers[usize::from(broker)].log;
        match event {
            Event::Produce { base_offset, log_end, producer, .. } => {
                let id = (batches.count() / BATCHES) as i64;
                // Every other producer starts shortly before its sequence numbers wrap, which an empty log refuses.
                let first = if id % 2 == 0 || *base_offset == 0 { 0 } else { i32::MAX - 5 };
                let first = batches.last(broker, id).map_or(first, |last| after(last.last_sequence, 1));
                *producer = Some(batch(id, first, (*log_end - *base_offset) as i32));
            }
            Event::Duplicate { end, producer, .. } => {
                *producer = batches.named(log, *end as u32).expect("all producers are idempotent");
            }
            Event::Read { fetch_offset, leader_epoch, last_fetched_epoch, end, .. } => {
                let from = self.client_rng.index(*end as usize + 1) as u32;
                *fetch_offset = from.into();
                if self.client_rng.index(2) == 0 {
                    let last = from.checked_sub(1).and_then(|at| log.record(at));
                    *leader_epoch = state.view(broker).map_or(-1, |view| view.leader_epoch as i32);
                    *last_fetched_epoch = last.map_or(-1, |last| last.epoch as i32);
                }
            }
            _ => {}
        }
    }

    /// A leader rejects a batch because of a sequence gap.
    pub(super) fn reject_sequence_gap(&mut self, place: usize) {
        let ((tp, names, state), batches) = (&self.partitions[place], &self.batches[place]);
        let id = self.client_rng.index(batches.count() / BATCHES + 1) as i64;
        let known = |b: BrokerId| Some((b, batches.last(b, id).filter(|_| state.leads(b))?));
        let Some((broker, last)) = state.ids().find_map(known) else { return };
        let gap = 1 + self.client_rng.index(9) as i32;
        let event = Event::OutOfOrder { tp: *tp, producer: batch(id, after(last.last_sequence, 1 + gap), 2) };
        self.lamport += 1;
        self.lines.push(Line { n: names.node(broker), s: self.lines.len() as u64, l: self.lamport, event });
    }
}

/// The sequence number that comes `n` after this one.
fn after(sequence: i32, n: i32) -> i32 {
    ((i64::from(sequence) + i64::from(n)) & i64::from(i32::MAX)) as i32
}

fn batch(id: i64, base_sequence: i32, count: i32) -> ProducerBatch {
    ProducerBatch { id, epoch: 0, base_sequence, last_sequence: after(base_sequence, count - 1) }
}

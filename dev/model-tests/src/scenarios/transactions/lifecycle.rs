//! Longer scenarios without violations.

use bellwether_core::{MarkerSource, Markers, TransactionMarker, Verification};
use bellwether_trace::Producer;

use super::logs::Topic::{self, Data, Offsets, State};
use super::rules::{deposed, overtaken};
use super::{Cluster, EXPIRATION, TIMEOUT};

/// Every outcome of every event of transactions, in both protocols.
pub fn lifecycle(c: &mut Cluster) {
    // A transaction with records and an offset survives a failover of every partition.
    let first = c.begin();
    c.write(first);
    c.commit_in_transaction(first, -1, 5);
    c.commit_in_transaction(first, 3, 6);
    Topic::ALL.into_iter().for_each(|topic| c.fail_over(topic));
    let (second, late) = c.finish(first, true);
    c.fetch_offsets();

    // Requests that are repeated, late or wrong.
    c.end(first, true);
    c.end(first, false);
    c.write(second);
    c.mark(Data, late[0].marker);
    for wrong in [first, Producer { id: 99, ..second }] {
        c.add(wrong, Data);
        c.end(wrong, true);
    }
    c.read(0, |_| {});

    // The transaction times out, and its producer recovers. The first attempt cannot be stored.
    c.pass(2 * TIMEOUT);
    c.complete();
    c.init(Some(first));
    for refuses in [true, false] {
        c.refuses = refuses;
        c.init(Some(second));
    }
    overtaken(c);
    c.complete();
    deposed(c);

    // In the older protocol, a late marker ends the next transaction halfway.
    (c.id, c.older) = ("b", true);
    let producer = c.begin();
    let (_, late) = c.finish(producer, false);
    c.write(producer);
    c.mark(Data, late[0].marker);
    c.write(producer);
    c.finish(producer, true);

    // Without verification a transaction hangs, until an administrator aborts it.
    let permit = c.ask_for(producer, Data, Verification::Off);
    c.append(permit);
    c.read(0, |_| {});
    c.mark(Data, TransactionMarker { source: MarkerSource::Administrator, ..late[0].marker });
    c.read(5, |_| {});
    c.pass(2 * EXPIRATION);
    c.forget(1_000);
}

/// A zombie with KIP-890 aborts after its successor without KIP-890 has done so, and again after a failover.
pub fn older_successor(c: &mut Cluster) {
    let zombie = c.start();
    c.older = true;
    let successor = c.begin();
    c.finish(successor, false);
    c.older = false;
    c.end(zombie, false);
    c.fail_over(State);
    c.end(zombie, false);
}

/// A random scenario, with one step for each element of `choices`. It has two transactional ids and a zombie, late
/// records and markers, failovers that lose uncommitted records, expiry and retention.
pub fn random_steps(c: &mut Cluster, choices: &[[u8; 3]]) {
    let mut processes = ["a", "b", "b"].map(|id| {
        c.id = id;
        (id, c.start(), false)
    });
    let (mut permits, mut markers) = (Vec::new(), Vec::<Markers>::new());
    for [step, who, which] in choices.iter().map(|choice| choice.map(usize::from)) {
        let (id, producer, older) = &mut processes[who % 3];
        (c.id, c.older) = (id, *older);
        let (topic, either) = ([State, Offsets, Data][which % 3], which % 2 == 0);
        let data = c.logs.leader(Data);
        let offset = data.log_start().max(data.high_watermark() - which as i64 % 12);
        match step % 28 {
            0 | 1 => *producer = c.init((which % 4 == 0).then_some(*producer)).unwrap_or(*producer),
            2 => *older = either,
            3..=6 => c.write(*producer),
            7 => permits.extend(c.send(*producer, Data)),
            8 => c.append(permits.pop()),
            9 | 10 => c.commit_in_transaction(*producer, -1, which as i64),
            11 => c.commit_offset(which as i64),
            12 => c.fetch_offsets(),
            13..=15 => *producer = c.end(*producer, either),
            16..=18 => markers.extend(c.complete()),
            19 => {
                if let Some(late) = markers.iter().nth_back(which % 2).filter(|m| m.partitions.contains(&topic.name()))
                {
                    c.mark(topic, late.marker);
                }
            }
            20 | 21 => c.read(offset, |_| {}),
            22 => c.fail_over(topic),
            23 | 24 => {
                c.release();
                c.held = either.then_some(topic);
            }
            25 => c.pass(which as u64 * 300),
            26 => c.forget(1_000),
            _ => _ = c.logs.step(Data, |p, fx| p.advance_log_start(offset - 4, fx)),
        }
    }
}

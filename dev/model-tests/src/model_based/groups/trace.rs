//! Writes a path as a trace: the events of its script, and those of the replicated log under the coordinator.

use bellwether_trace::{Event, Line, NodeId};

use super::exchange::{Effect, Input};
use super::{Path, script};
use crate::scenarios::replicas::Replicas;
use crate::scenarios::{OFFSETS, record};

pub(super) fn lines(path: &Path) -> Vec<Line> {
    // Each failover goes to a broker that has only the committed records. One more such broker keeps the high watermark
    // from rising before the path says so.
    let brokers = usize::from(path.end().used.failovers) + 2;
    let (mut replicas, mut lines) = Replicas::new(brokers);
    let mut deposed: Option<Deposed> = None;
    for exchange in script(path) {
        if let Some(deposed) = deposed.as_mut().filter(|_| exchange.is_deposed) {
            exchange.effects.into_iter().for_each(|effect| deposed.carry_out(&mut lines, effect));
            continue;
        }
        if let Input::Commit { high_watermark } = exchange.input {
            replicas.commit(&mut lines, high_watermark);
        }
        for effect in exchange.effects {
            match effect {
                Effect::Trace(event) => replicas.trace(&mut lines, event),
                Effect::Append { end } => _ = replicas.append(&mut lines, vec![(); (end - replicas.end()) as usize]),
            }
        }
        if let Input::Failover { log_end } = exchange.input {
            replicas.hand_over(&mut lines, log_end);
        }
        if let Input::Depose { log_end } = exchange.input {
            while replicas.fetch(&mut lines, replicas.successor(), log_end, false).is_none() {}
            let (leader_epoch, log_end) = (replicas.leader_epoch(), replicas.end());
            deposed = Some(Deposed { node: replicas.cut_off_leader(&mut lines), leader_epoch, log_end });
        }
    }
    lines
}

/// A leader that is cut off.
struct Deposed {
    node: NodeId,
    leader_epoch: i32,
    log_end: i64,
}

impl Deposed {
    fn carry_out(&mut self, lines: &mut Vec<Line>, effect: Effect) {
        let event = match effect {
            Effect::Trace(event) => event,
            Effect::Append { end } => Event::Produce {
                tp: OFFSETS,
                leader_epoch: self.leader_epoch,
                base_offset: std::mem::replace(&mut self.log_end, end),
                log_end: end,
                acks: 1,
                producer: None,
            },
        };
        record(lines, self.node, event);
    }
}

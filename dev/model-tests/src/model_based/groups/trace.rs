//! Writes a path as a trace: the events of its script, and those of the replicated log under the coordinator.

use bellwether_trace::Line;

use super::exchange::{Effect, Input};
use super::{ExtendedPath, script};
use crate::scenarios::replicas::Replicas;

pub(super) fn lines(path: &ExtendedPath) -> Vec<Line> {
    // Each failover goes to a broker that has only the committed records. One more such broker keeps the high watermark
    // from rising before the path says so.
    let brokers = usize::from(path.end().used.failovers) + 2;
    let (mut replicas, mut lines) = Replicas::new(brokers);
    for exchange in script(path) {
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
    }
    lines
}

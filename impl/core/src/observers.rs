//! The observers that follow the metadata log, and their progress (`LeaderState.ReplicaState`). Only for
//! DescribeQuorum: no decision depends on them.

use std::collections::BTreeMap;

use bellwether_trace::NodeId;

/// Observers that are silent for this long, in ms, are dropped.
const SESSION: i64 = 300_000;

/// A node that fetches the metadata log. Times are wall-clock times, in ms.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Observer {
    /// The end of its log: the offset of its last fetch.
    pub log_end: i64,
    /// The time of its last fetch.
    pub last_fetch: i64,
    /// When it last had the whole log, judging by its fetches; -1 for never.
    pub last_caught_up: i64,
    /// The end of the controller's log when this observer last fetched.
    end_then: i64,
}

/// The observers by node.
#[derive(Clone, Default, Debug)]
pub struct Observers(BTreeMap<NodeId, Observer>);

impl Observers {
    /// A node fetches from `offset`, while the log ends at `end`.
    pub fn fetched(&mut self, node: NodeId, offset: i64, end: i64, now: i64) {
        let new = Observer { log_end: offset, last_fetch: now, last_caught_up: -1, end_then: 0 };
        let known = self.0.entry(node).or_insert(new);
        if offset >= end {
            known.last_caught_up = known.last_caught_up.max(now);
        } else if known.end_then > 0 && offset >= known.end_then {
            // The observer now has everything that the log had at its previous fetch, so it was caught up at that time.
            known.last_caught_up = known.last_caught_up.max(known.last_fetch);
        }
        (known.log_end, known.last_fetch, known.end_then) = (offset, known.last_fetch.max(now), end);
    }

    /// The observers that have fetched recently.
    pub fn current(&self, now: i64) -> impl Iterator<Item = (NodeId, &Observer)> {
        let silent = move |observer: &Observer| now.saturating_sub(observer.last_fetch) >= SESSION;
        self.0.iter().filter(move |(_, observer)| !silent(observer)).map(|(node, observer)| (*node, observer))
    }

    /// Forgets a node.
    pub fn forget(&mut self, node: NodeId) {
        self.0.remove(&node);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_observer_is_caught_up_when_it_has_the_whole_log() {
        let mut observers = Observers::default();
        let state = |observers: &Observers, now| {
            observers
                .current(now)
                .map(|(node, o)| (node, o.log_end, o.last_fetch, o.last_caught_up))
                .collect::<Vec<_>>()
        };
        observers.fetched(2, 0, 10, 1000);
        assert_eq!(state(&observers, 1000), [(2, 0, 1000, -1)]);
        // Five more records were written while it applied these ten.
        observers.fetched(2, 10, 15, 2000);
        assert_eq!(state(&observers, 2000), [(2, 10, 2000, 1000)]);
        observers.fetched(2, 15, 15, 3000);
        assert_eq!(state(&observers, 3000), [(2, 15, 3000, 3000)]);
        assert_eq!(state(&observers, 3000 + SESSION), []);
        observers.forget(2);
        assert_eq!(state(&observers, 3000), []);
    }
}

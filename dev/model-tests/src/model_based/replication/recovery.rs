//! Ends a random walk with a recovery of the cluster.

use bellwether_model::replication::{Action, BrokerId, EpochRuns, Log, State, high_watermark_limit};
use bellwether_trace::{ErrorCode, Event, FetchEffect, Line};

use super::Path;

impl Path {
    /// Lets the cluster recover until all replicas are up to date, so that errors in earlier steps become visible.
    pub(super) fn heal(&mut self) {
        for _ in 0..100 {
            let before = self.lines.len();
            for place in 0..self.partitions.len() {
                let replicas: Vec<BrokerId> = self.partitions[place].2.ids().collect();
                for b in replicas {
                    self.heal_replica(place, b);
                }
            }
            // Stop when the last round had only fetches, and all logs are equal.
            let wrote = self.lines.get(before..).unwrap_or_default();
            let idle = |line: &Line| {
                matches!(line.event, Event::Fetch { .. } | Event::Receive { .. } | Event::Respond { .. })
                    || matches!(line.event, Event::Fetched { effect: FetchEffect::Appended, .. })
            };
            if wrote.iter().all(idle) && before > 0 && self.are_logs_equal() {
                return;
            }
        }
    }

    /// Whether all replicas of each partition have the same log.
    fn are_logs_equal(&self) -> bool {
        let level = |s: &State<EpochRuns>| {
            let mut logs = s.controller().replicas.iter().filter_map(|b| s.broker(b)).map(|b| &b.log);
            let Some(log) = logs.next() else { return true };
            logs.all(|other| other.end() == log.end() && other.common_prefix(log) == log.end())
        };
        self.partitions.iter().all(|(_, _, state)| level(state))
    }

    fn heal_replica(&mut self, place: usize, b: BrokerId) {
        for _ in 0..20 {
            let state = &self.partitions[place].2;
            let last = state.metadata.last_index();
            let leader = state.view(b).and_then(|v| v.leader).unwrap_or(b);
            let end = state.brokers[usize::from(leader)].log.end();
            let mut tries = vec![
                Action::Restart { broker: b },
                Action::Apply { broker: b, index: last },
                Action::Unfence { broker: b },
                Action::LearnIsr { broker: b },
                Action::HighWatermark { broker: b, to: high_watermark_limit(state, b, &self.config) },
            ];
            for leader in std::iter::once(None).chain(state.ids().map(Some)) {
                let clean = state.brokers[usize::from(b)].clean;
                tries.push(Action::Register { broker: b, leader, clean });
                tries.push(Action::AlterPartition { broker: b, leader });
            }
            if state.controller().stopping.contains(b) {
                tries.push(Action::Stop { broker: b, high_watermark: state.brokers[usize::from(b)].high_watermark });
            }
            for end in &state.brokers[usize::from(b)].waiting {
                for error in [ErrorCode::None, ErrorCode::NotEnoughReplicasAfterAppend] {
                    tries.push(Action::Ack { broker: b, end: *end, error });
                }
            }
            let isr = state.brokers[usize::from(b)].isr;
            tries.extend(state.ids().map(|m| Action::ProposeIsr { broker: b, isr: isr.with(m) }));
            let possible = |a: &Action| self.is_possible(place, a);
            match tries.into_iter().find(possible) {
                Some(action) => {
                    let before = self.lines.len();
                    self.take(place, action);
                    if self.lines.len() == before {
                        break;
                    }
                }
                None => {
                    for action in [
                        Action::Fetch { follower: b, leader },
                        Action::Receive { follower: b, leader, nth: 0 },
                        Action::Respond { follower: b, leader, nth: 0, end },
                        Action::Fetched { follower: b, leader, nth: 0 },
                    ] {
                        if self.is_possible(place, &action) {
                            self.take(place, action);
                        }
                    }
                    break;
                }
            }
        }
    }
}

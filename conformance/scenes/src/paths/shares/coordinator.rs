//! Runs the core's share coordinator on a log in memory that commits every append at once.

use bellwether_core::share::{ShareCoordinator, ShareCoordinatorConfig, ShareRequest, ShareResponse};
use bellwether_core::{HostEffect, Machine, Moment, Rules, Topics};
use bellwether_wire::Uuid;
use bellwether_wire::coordinator::ShareKey;
use bytes::Bytes;

/// Few updates for each snapshot, so that a short path has both kinds of records.
const CONFIG: ShareCoordinatorConfig = ShareCoordinatorConfig { updates_per_snapshot: 3, write_timeout: 5_000 };

/// Another coordinator takes over after this many records. It must find the same state in the log.
const FAILOVER_EVERY: usize = 5;

/// A cluster in which every topic has one partition.
struct AnyTopic;

impl Topics for AnyTopic {
    fn topic(&self, _: &str) -> Option<(Uuid, i32)> {
        Some((Uuid::nil(), 1))
    }

    fn name(&self, _: Uuid) -> Option<String> {
        Some("queue".into())
    }

    fn names(&self) -> Vec<String> {
        vec!["queue".into()]
    }

    fn offset(&self) -> i64 {
        0
    }
}

const AT: Moment<'static> = Moment { now: 0, wall: 0, topics: &AnyTopic };

pub(super) struct Coordinator {
    machine: ShareCoordinator,
    rules: Rules,
    log: Vec<(Bytes, Option<Bytes>)>,
}

impl Coordinator {
    pub(super) fn new(rules: Rules) -> Coordinator {
        Coordinator { machine: load(rules, &[]), rules, log: Vec::new() }
    }

    pub(super) fn ask(&mut self, request: ShareRequest) -> ShareResponse {
        let key = ShareKey { group: "workers".into(), topic: Uuid::nil(), partition: 0 };
        let mut fx = Vec::new();
        self.machine.request(&AT, 0, &(), (key, request), &mut fx);
        if let Some(HostEffect::Append { records }) = fx.first() {
            self.log.extend_from_slice(records);
            self.machine.appended(&AT, Ok(self.log.len() as i64), &mut fx);
            self.machine.high_watermark(&AT, self.log.len() as i64, &mut fx);
            if self.log.len().is_multiple_of(FAILOVER_EVERY) {
                self.machine = load(self.rules, &self.log);
            }
        }
        match fx.pop() {
            Some(HostEffect::Reply { response, .. }) => response,
            other => panic!("the share coordinator ends with {other:?} instead of an answer"),
        }
    }
}

fn load(rules: Rules, log: &[(Bytes, Option<Bytes>)]) -> ShareCoordinator {
    let mut machine = ShareCoordinator::new(CONFIG, rules);
    for (key, value) in log {
        machine.replay(key, value.as_ref()).expect("a coordinator reads its own records");
    }
    machine.loaded(&AT, log.len() as i64, log.len() as i64, &mut Vec::new());
    machine
}

//! Runs the core's share coordinator on two replicas that commit every append at once.

use bellwether_core::share::{ShareCoordinator, ShareCoordinatorConfig, ShareRequest, ShareResponse};
use bellwether_core::{HostEffect, Machine, Rules, StepContext, Topics};
use bellwether_trace::Line;
use bellwether_wire::Uuid;
use bellwether_wire::coordinator::ShareKey;
use bytes::Bytes;

use crate::scenarios::OFFSETS;
use crate::scenarios::replicas::Replicas;

/// Few updates for each snapshot, so that a short path has both kinds of records.
const CONFIG: ShareCoordinatorConfig = ShareCoordinatorConfig { updates_per_snapshot: 3, write_timeout: 5_000 };

/// Another coordinator takes over after this many records, and must find the same state in the log.
const FAILOVER_EVERY: i64 = 5;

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

const AT: StepContext<'static> = StepContext { now: 0, wall: 0, topics: &AnyTopic };

pub(super) const GROUP: &str = "workers";

pub(super) struct Coordinator {
    machine: ShareCoordinator,
    rules: Rules,
    log: Replicas<(Bytes, Option<Bytes>)>,
    /// The trace of the whole replay.
    pub(super) lines: Vec<Line>,
}

impl Coordinator {
    pub(super) fn new(rules: Rules) -> Coordinator {
        let (log, lines) = Replicas::of_topic("__share_group_state", 2);
        let mut coordinator = Coordinator { machine: ShareCoordinator::new(CONFIG, rules, OFFSETS), rules, log, lines };
        coordinator.load();
        coordinator
    }

    pub(super) fn ask(&mut self, request: ShareRequest) -> ShareResponse {
        let key = ShareKey { group: GROUP.into(), topic: Uuid::nil(), partition: 0 };
        let (mut fx, before) = (Vec::new(), self.log.end());
        self.machine.request(&AT, 0, &(), (key, request), &mut fx);
        let response = self.carry_out(fx).expect("the share coordinator responds");
        if self.log.end() > before && self.log.end() % FAILOVER_EVERY == 0 {
            self.log.hand_over(&mut self.lines, self.log.end());
            self.machine = ShareCoordinator::new(CONFIG, self.rules, OFFSETS);
            self.load();
        }
        response
    }

    fn load(&mut self) {
        for (key, value) in self.log.records() {
            self.machine.replay(key, value.as_ref()).expect("a coordinator reads its own records");
        }
        let mut fx = Vec::new();
        self.machine.loaded(&AT, self.log.end(), self.log.end(), &mut fx);
        self.carry_out(fx);
    }

    /// Returns the reply among the effects.
    fn carry_out(&mut self, effects: Vec<HostEffect<ShareResponse>>) -> Option<ShareResponse> {
        let mut reply = None;
        for effect in effects {
            match effect {
                HostEffect::Trace(event) => self.log.trace(&mut self.lines, event),
                HostEffect::Reply { response, .. } => reply = Some(response),
                HostEffect::Append { records } => {
                    let (end, mut fx) = (self.log.append(&mut self.lines, records), Vec::new());
                    self.log.commit(&mut self.lines, end);
                    self.machine.appended(&AT, Ok(end), &mut fx);
                    self.machine.high_watermark(&AT, end, &mut fx);
                    reply = self.carry_out(fx);
                }
            }
        }
        reply
    }
}

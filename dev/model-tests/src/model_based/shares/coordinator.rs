//! Runs the core's share coordinator on a replicated log, beside the coordinator that it has replaced.

use bellwether_core::share::{ShareCoordinator, ShareCoordinatorConfig, ShareRequest, ShareResponse, ShareState};
use bellwether_core::{HostEffect, Machine, Rules, StepContext, Topics};
use bellwether_trace::{Line, NodeId};
use bellwether_wire::coordinator::ShareKey;
use bellwether_wire::{ResponseError, Uuid};
use bytes::Bytes;

use crate::scenarios::replicas::Replicas;
use crate::scenarios::{OFFSETS, record};

/// Few updates for each snapshot, so that a short path has both kinds of records.
const CONFIG: ShareCoordinatorConfig = ShareCoordinatorConfig { updates_per_snapshot: 3, write_timeout: 5_000 };

/// In a bound without failovers, another coordinator takes over after this many records. It must find the same state.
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

type Effects = Vec<HostEffect<ShareResponse>>;

pub(super) struct Coordinator {
    machine: ShareCoordinator,
    node: NodeId,
    deposed: Option<(NodeId, ShareCoordinator)>,
    /// Whether [`Coordinator::ask`] goes to the deposed coordinator.
    pub(super) asks_deposed: bool,
    rules: Rules,
    /// How many failovers the path may have.
    failovers: u32,
    log: Replicas<(Bytes, Option<Bytes>)>,
    /// The trace of the whole replay.
    pub(super) lines: Vec<Line>,
}

impl Coordinator {
    pub(super) fn new(rules: Rules, failovers: u32) -> Coordinator {
        // Each failover elects a replica that has never led, and so can lack any uncommitted batch.
        let (log, lines) = Replicas::of_topic("__share_group_state", 1 + failovers.max(1) as usize);
        let machine = ShareCoordinator::new(CONFIG, rules, OFFSETS);
        let mut coordinator =
            Coordinator { machine, node: 1, deposed: None, asks_deposed: false, rules, failovers, log, lines };
        coordinator.take_over();
        coordinator
    }

    /// Sends a request, and commits its record at once.
    pub(super) fn ask(&mut self, request: ShareRequest) -> ShareResponse {
        if self.asks_deposed {
            return self.ask_deposed(request).unwrap_or(Err(ResponseError::CoordinatorNotAvailable));
        }
        let effects = send(&mut self.machine, request);
        if let Some(response) = self.carry_out(effects) {
            return response;
        }
        let response = self.commit().expect("the share coordinator responds");
        if self.failovers == 0 && self.log.end() % FAILOVER_EVERY == 0 {
            self.fail_over(0);
        }
        response
    }

    /// Sends a request whose record stays uncommitted.
    pub(super) fn append(&mut self, request: ShareRequest) -> Result<(), String> {
        let effects = send(&mut self.machine, request);
        self.carry_out(effects).map_or(Ok(()), |response| Err(format!("the core responds at once with {response:?}")))
    }

    /// Commits one record. Returns the response that has waited for it.
    pub(super) fn commit(&mut self) -> Option<ShareResponse> {
        let (end, mut fx) = (self.log.high_watermark() + 1, Vec::new());
        self.log.commit(&mut self.lines, end);
        self.machine.high_watermark(&AT, end, &mut fx);
        self.carry_out(fx)
    }

    /// Elects a successor that has `keep` of the uncommitted records.
    pub(super) fn fail_over(&mut self, keep: u8) {
        let former = std::mem::replace(&mut self.node, self.log.successor() as NodeId + 1);
        self.log.hand_over(&mut self.lines, self.log.high_watermark() + i64::from(keep));
        self.deposed = Some((former, self.take_over()));
    }

    /// The committed state.
    pub(super) fn committed(&mut self) -> Option<ShareState> {
        // The coordinator itself shows nothing while it has uncommitted records.
        let committed = self.log.high_watermark();
        let mut reader = (committed < self.log.end()).then(|| self.load(committed).0);
        let effects = send(reader.as_mut().unwrap_or(&mut self.machine), ShareRequest::Summary);
        self.carry_out(effects).expect("the share coordinator responds").expect("a summary is never refused")
    }

    /// Starts a coordinator on the leader's log, and returns the former one.
    fn take_over(&mut self) -> ShareCoordinator {
        let (machine, effects) = self.load(self.log.end());
        let former = std::mem::replace(&mut self.machine, machine);
        self.carry_out(effects);
        former
    }

    fn load(&self, end: i64) -> (ShareCoordinator, Effects) {
        let (mut machine, mut fx) = (ShareCoordinator::new(CONFIG, self.rules, OFFSETS), Vec::new());
        for (key, value) in self.log.records().take(end as usize) {
            machine.replay(key, value.as_ref()).expect("a coordinator reads its own records");
        }
        machine.loaded(&AT, end, self.log.high_watermark(), &mut fx);
        (machine, fx)
    }

    /// The deposed coordinator's response, if it gives one. Its appends fail.
    fn ask_deposed(&mut self, request: ShareRequest) -> Option<ShareResponse> {
        let (node, machine) = self.deposed.as_mut()?;
        let mut effects = send(machine, request);
        if matches!(effects.last(), Some(HostEffect::Append { .. })) {
            machine.appended(&AT, Err(ResponseError::NotLeaderOrFollower), &mut effects);
        }
        let mut reply = None;
        for effect in effects {
            match effect {
                HostEffect::Trace(event) => record(&mut self.lines, *node, event),
                HostEffect::Reply { response, .. } => reply = Some(response),
                HostEffect::Append { .. } => {}
            }
        }
        reply
    }

    /// Returns the reply among the effects.
    fn carry_out(&mut self, effects: Effects) -> Option<ShareResponse> {
        let mut reply = None;
        for effect in effects {
            match effect {
                HostEffect::Trace(event) => self.log.trace(&mut self.lines, event),
                HostEffect::Reply { response, .. } => reply = Some(response),
                HostEffect::Append { records } => {
                    let (end, mut fx) = (self.log.append(&mut self.lines, records), Vec::new());
                    self.machine.appended(&AT, Ok(end), &mut fx);
                    reply = self.carry_out(fx);
                }
            }
        }
        reply
    }
}

fn send(machine: &mut ShareCoordinator, request: ShareRequest) -> Effects {
    let (key, mut fx) = (ShareKey { group: GROUP.into(), topic: Uuid::nil(), partition: 0 }, Vec::new());
    machine.request(&AT, 0, &(), (key, request), &mut fx);
    fx
}

//! Sends each request to Kafka's share coordinator and to ours, and has both load their logs.

use bellwether_core::share::{ShareCoordinator, ShareCoordinatorConfig, ShareRequest, ShareResponse, ShareState};
use bellwether_core::{HostEffect, Machine as _, Rules, StepContext};
use bellwether_model_tests::scenarios::replicas::Replicas;
use bellwether_model_tests::scenarios::{OFFSETS, TopicTable};
use bellwether_trace::{Event, Line, RecordState, ShareCall, ShareStore, ShareView, StateRange};
use bellwether_wire::coordinator::ShareKey;
use bellwether_wire::{ResponseError, Uuid};
use bytes::Bytes;

use super::kafka::{Kafka, singly};
use super::{GROUPS, PARTITION};
use crate::outcome::{Judge, Outcome};

const TOPIC: Uuid = Uuid::from_u128(PARTITION.topic.0);

type States = [Option<ShareState>; GROUPS.len()];

pub struct Store {
    /// The trace of the whole history.
    pub lines: Vec<Line>,
    /// Kafka's.
    pub states: States,
    replicas: Replicas<()>,
    ours: Ours,
    /// By group: whether our state has come to differ from Kafka's.
    differs: [bool; GROUPS.len()],
}

impl Store {
    pub fn new(updates_per_snapshot: u32) -> Store {
        let (replicas, mut lines) = Replicas::of_topic("__share_group_state", 2);
        replicas.trace(&mut lines, Event::ShareCoordinate { tp: OFFSETS });
        let ours = Ours::new(ShareCoordinatorConfig { updates_per_snapshot, write_timeout: 5_000 });
        Store { lines, states: States::default(), replicas, ours, differs: Default::default() }
    }

    pub fn ask(
        &mut self,
        kafka: &mut Kafka<'_>,
        group: usize,
        request: &ShareRequest,
        refused: bool,
    ) -> anyhow::Result<ShareResponse> {
        let reply = kafka.request(group, request, refused)?;
        let refused = refused && reply.appended;
        let error = if refused { Some(ResponseError::CoordinatorNotAvailable) } else { reply.error };
        let response = error.map_or(Ok(reply.found), Err);
        let before = std::mem::replace(&mut self.states, reply.stored);
        if response.as_ref().is_ok_and(|found| reply.appended || found.is_some()) {
            self.trace(group, request, reply.appended);
        }
        let ours = self.ours.ask(group, request.clone(), refused);
        self.compare(kafka.outcome, group, request, before[group].as_ref(), [&response, &ours]);
        Ok(response)
    }

    fn trace(&mut self, group: usize, request: &ShareRequest, appended: bool) {
        let (request, named) = match *request {
            ShareRequest::Initialize { state_epoch, start } => {
                (ShareCall::Initialize { state_epoch, start: start.unwrap_or(-1) }, &[][..])
            }
            ShareRequest::Read { leader_epoch } => (ShareCall::Read { leader_epoch }, &[][..]),
            ShareRequest::Write(ref write) => {
                let (leader_epoch, state_epoch, ranges) = (write.leader_epoch, write.state_epoch, write.ranges.clone());
                (
                    ShareCall::Write(ShareView { leader_epoch, state_epoch, start: write.start, ranges }),
                    &write.ranges[..],
                )
            }
            ShareRequest::Delete | ShareRequest::Summary => (ShareCall::Delete, &[][..]),
        };
        let is_named = |record: &StateRange| named.iter().any(|range| range.offsets.contains(&record.offsets.start));
        let state = self.states[group].as_ref().map(|state| ShareView {
            leader_epoch: state.leader_epoch,
            state_epoch: state.state_epoch,
            start: state.start.unwrap_or(-1),
            ranges: singly(&state.ranges).filter(is_named).collect(),
        });
        let event = ShareStore { tp: OFFSETS, group: GROUPS[group].into(), of: PARTITION, request, state };
        self.replicas.trace(&mut self.lines, Event::ShareStore(event));
        if appended {
            self.replicas.append(&mut self.lines, vec![()]);
        } else {
            // Kafka appends nothing for a read in the stored leader epoch.
            self.replicas.trace(&mut self.lines, Event::ShareRefused { tp: OFFSETS });
        }
    }

    /// Adds the events that commit the log. They are many, so they wait until a step depends on them.
    pub fn commit(&mut self) {
        if self.replicas.high_watermark() < self.replicas.end() {
            self.replicas.commit(&mut self.lines, self.replicas.end());
        }
    }

    fn compare(
        &mut self,
        outcome: &mut Outcome,
        group: usize,
        request: &ShareRequest,
        before: Option<&ShareState>,
        responses: [&ShareResponse; 2],
    ) {
        let (kafkas, ours) = (&self.states[group], &self.ours.state(group));
        if std::mem::replace(&mut self.differs[group], kafkas != ours) {
            return outcome.count("requests not compared after a difference", 1);
        }
        outcome.count("requests to the coordinator compared", 1);
        // Kafka's response to a read has no count of finished records.
        let responses =
            responses.map(|response| response.clone().map(|found| Some(ShareState { finished: -1, ..found? })));
        let what = match (difference(kafkas, ours), request) {
            (None, _) if responses[0] == responses[1] => return,
            (None, _) => "the coordinator's response",
            (_, ShareRequest::Initialize { state_epoch, .. })
                if ours.as_ref() == before && before.is_some_and(|state| state.state_epoch == *state_epoch) =>
            {
                "we ignore a second initialisation"
            }
            (Some(what), _) => what,
        };
        outcome.fail(Judge::Differs, what, || format!("{request:?}: {responses:?}; Kafka has {kafkas:?}, we {ours:?}"));
    }

    pub fn prune(&mut self, kafka: &mut Kafka<'_>) -> anyhow::Result<()> {
        self.ours.prune();
        kafka.coordinator("prune", &[]).map(drop)
    }

    /// Returns whether Kafka has loaded the state that wrote its log.
    pub fn fail_over(&mut self, kafka: &mut Kafka<'_>, unpruned: u8) -> anyhow::Result<bool> {
        let loaded = kafka.coordinator("load", &[unpruned.into()])?.stored;
        let written: States = std::array::from_fn(|group| self.ours.state(group));
        if let Err(why) = self.ours.load(unpruned.into()) {
            kafka.outcome.fail(Judge::OurLoad, "a record cannot be read", || why);
        }
        let ours = std::array::from_fn(|group| self.ours.state(group));
        for (judge, written, loaded) in [(Judge::Load, &self.states, &loaded), (Judge::OurLoad, &written, &ours)] {
            for (written, loaded) in written.iter().zip(loaded) {
                if let Some(what) = difference(loaded, written) {
                    kafka.outcome.fail(judge, what, || format!("{written:?} loads as {loaded:?}"));
                }
            }
        }
        kafka.outcome.count("loads of each log", 1);
        self.replicas.hand_over(&mut self.lines, self.replicas.end());
        self.replicas.trace(&mut self.lines, Event::ShareCoordinate { tp: OFFSETS });
        Ok(loaded == self.states)
    }
}

/// How a state differs from the expected one.
fn difference(found: &Option<ShareState>, expected: &Option<ShareState>) -> Option<&'static str> {
    let (Some(found), Some(expected)) = (found, expected) else {
        return (found != expected).then_some("whether a state is stored");
    };
    let is_reopened = |(found, expected): (StateRange, StateRange)| {
        let outranks = found.offsets == expected.offsets && found.deliveries > expected.deliveries;
        found == expected || outranks && found.state == RecordState::Available && expected.state != found.state
    };
    if found == expected {
        None
    } else if *found == (ShareState { leader_epoch: -1, ..expected.clone() }) {
        Some("the leader epoch is forgotten")
    } else if *found == (ShareState { ranges: found.ranges.clone(), ..expected.clone() })
        && singly(&found.ranges).count() == singly(&expected.ranges).count()
        && singly(&found.ranges).zip(singly(&expected.ranges)).all(is_reopened)
    {
        Some("a higher delivery count replaces a final state")
    } else {
        Some("the stored state")
    }
}

/// Our share coordinator, with a log of its own.
struct Ours {
    config: ShareCoordinatorConfig,
    machine: ShareCoordinator,
    topics: TopicTable,
    log: Vec<(Bytes, Option<Bytes>)>,
    log_start: usize,
}

type Effects = Vec<HostEffect<ShareResponse>>;

impl Ours {
    fn new(config: ShareCoordinatorConfig) -> Ours {
        let (machine, topics) = (ShareCoordinator::new(config, Rules::all(), OFFSETS), [("queue".into(), (TOPIC, 1))]);
        let mut ours = Ours { config, machine, topics: TopicTable(topics.into()), log: Vec::new(), log_start: 0 };
        ours.step(false, |machine, at, fx| machine.loaded(at, 0, 0, fx));
        ours
    }

    fn ask(&mut self, group: usize, request: ShareRequest, refused: bool) -> ShareResponse {
        let key = ShareKey { group: GROUPS[group].into(), topic: TOPIC, partition: 0 };
        let response = self.step(refused, |machine, at, fx| machine.request(at, 0, &(), (key, request), fx));
        response.unwrap_or(Err(ResponseError::RequestTimedOut))
    }

    fn state(&mut self, group: usize) -> Option<ShareState> {
        self.ask(group, ShareRequest::Summary, false).ok().flatten()
    }

    fn prune(&mut self) {
        self.log_start = self.log.len();
        self.step(false, |machine, at, fx| drop(machine.snapshots(at, 0, None, fx)));
    }

    fn load(&mut self, unpruned: usize) -> Result<(), String> {
        self.machine = ShareCoordinator::new(self.config, Rules::all(), OFFSETS);
        for (key, value) in &self.log[self.log_start.saturating_sub(unpruned)..] {
            self.machine.replay(key, value.as_ref())?;
        }
        let end = self.log.len() as i64;
        self.step(false, |machine, at, fx| machine.loaded(at, end, end, fx));
        Ok(())
    }

    fn step(
        &mut self,
        refused: bool,
        step: impl FnOnce(&mut ShareCoordinator, &StepContext<'_>, &mut Effects),
    ) -> Option<ShareResponse> {
        let (at, mut fx) = (StepContext { now: 0, wall: 0, topics: &self.topics }, Vec::new());
        step(&mut self.machine, &at, &mut fx);
        loop {
            match fx.pop()? {
                HostEffect::Reply { response, .. } => return Some(response),
                HostEffect::Trace(_) => {}
                HostEffect::Append { .. } if refused => {
                    self.machine.appended(&at, Err(ResponseError::NotEnoughReplicas), &mut fx)
                }
                HostEffect::Append { records } => {
                    self.log.extend(records);
                    self.machine.appended(&at, Ok(self.log.len() as i64), &mut fx);
                    self.machine.high_watermark(&at, self.log.len() as i64, &mut fx);
                }
            }
        }
    }
}

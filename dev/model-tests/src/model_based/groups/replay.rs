//! Gives the inputs of a script to the core's coordinator, and compares its events, appends and responses with the model's.

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_core::driver::{Driver, KeyValue, TestLog};
use bellwether_core::{Caller, GroupConfig, GroupCoordinator, GroupRequest, GroupTimer, Rules, StepContext, Token};
use bellwether_model::groups::{Config, MemberId};
use bellwether_trace::Event;
use bellwether_wire::ResponseError;

use super::exchange::{Effect, Exchange, Input, Request, Response};
use super::messages;
use super::names::{CLIENT, GROUP, SPARE, fresh, id, topic, topic_id};
use crate::model_based::Mismatch;
use crate::scenarios::{OFFSETS, TopicTable};

pub(super) fn replay(script: &[Exchange], config: &Config, rules: Rules) -> Result<(), Mismatch> {
    let topics = TopicTable((0..=SPARE).map(|p| (topic(p), (topic_id(p), 1))).collect());
    // The clock stands still: a timer fires when the path says so, and then every offset is old enough to expire.
    let at = StepContext { now: 1, wall: 1, topics: &topics };
    let settings = Arc::new(GroupConfig { offsets_retention_ms: 0, ..GroupConfig::default() });
    let mut replay = Replay {
        at,
        driver: Driver::new(GroupCoordinator::new(settings.clone(), rules, OFFSETS, 0)),
        settings,
        rules,
        leader_epoch: 0,
        log: ScriptedLog::default(),
        awaited: BTreeMap::new(),
        deposed: None,
    };
    for exchange in script {
        let receiver = if exchange.is_deposed { replay.deposed() } else { &mut replay };
        receiver.log.expected = &exchange.effects;
        receiver.give(exchange.input, config);
        let effects = std::mem::take(&mut receiver.log.effects);
        let responses = receiver.responses(exchange);
        if (&effects, &responses) != (&exchange.effects, &exchange.responses) {
            let Exchange { step, input, .. } = exchange;
            let model = (&exchange.effects, &exchange.responses);
            let difference = format!("after {input:?}\nthe model: {model:?}\nthe core:  {:?}", (effects, responses));
            return Err(Mismatch { step: *step, difference });
        }
    }
    Ok(())
}

/// A coordinator's log, whose offsets are those of the script.
#[derive(Default)]
struct ScriptedLog<'a> {
    /// The records that the coordinators have appended, each with the end offset of its batch.
    records: Vec<(i64, KeyValue)>,
    /// The model's effects in this exchange.
    expected: &'a [Effect],
    /// The core's effects in this exchange.
    effects: Vec<Effect>,
}

impl TestLog for ScriptedLog<'_> {
    fn append(&mut self, records: Vec<KeyValue>) -> Result<i64, ResponseError> {
        // The model does not say how many records a batch has, so it ends where the script's does.
        let end = match self.expected.get(self.effects.len()) {
            Some(Effect::Append { end }) => *end,
            _ => i64::MAX,
        };
        self.records.extend(records.into_iter().map(|record| (end, record)));
        self.effects.push(Effect::Append { end });
        Ok(end)
    }

    fn trace(&mut self, event: Event) {
        self.effects.push(Effect::Trace(event));
    }
}

/// A coordinator of the core, with its log and its clients.
struct Replay<'a> {
    at: StepContext<'a>,
    driver: Driver<GroupCoordinator>,
    settings: Arc<GroupConfig>,
    rules: Rules,
    leader_epoch: i32,
    log: ScriptedLog<'a>,
    /// The requests whose responses clients wait for.
    awaited: BTreeMap<Token, (MemberId, Request)>,
    /// The deposed coordinator, with its own log and clients.
    deposed: Option<Box<Replay<'a>>>,
}

impl Replay<'_> {
    fn give(&mut self, input: Input, config: &Config) {
        match input {
            Input::Request { member, request, awaited } => {
                let token = self.ask(member, messages::request(member, request, config));
                self.awaited.extend(awaited.then_some((token, (member, request))));
            }
            Input::Pin => _ = self.ask(0, messages::pin()),
            Input::Forget { member } => self.awaited.retain(|_, (client, _)| *client != member),
            Input::SessionEnds { member } => self.fire(GroupTimer::Session { group: GROUP.into(), member: id(member) }),
            Input::RebalanceEnds => self.fire(GroupTimer::Join { group: GROUP.into() }),
            Input::RetentionEnds => self.fire(GroupTimer::Expiration),
            Input::Commit { high_watermark } => self.driver.on(&mut self.log, self.at).commit(high_watermark),
            Input::Failover { log_end } => {
                let successor = self.elect(log_end);
                self.driver.on(&mut self.log, self.at).resign(successor);
            }
            Input::Depose { log_end } => {
                let successor = self.elect(log_end);
                self.deposed = Some(Box::new(Replay {
                    driver: self.driver.depose(successor),
                    settings: self.settings.clone(),
                    log: ScriptedLog::default(),
                    awaited: std::mem::take(&mut self.awaited),
                    deposed: None,
                    ..*self
                }));
            }
            Input::Load { log_end, high_watermark } => {
                let records = Vec::from_iter(self.log.records.iter().map(|(_, record)| record.clone()));
                let loaded = self.driver.on(&mut self.log, self.at).load(&records, log_end, high_watermark);
                loaded.expect("a coordinator reads its own records");
            }
        }
    }

    /// Returns the coordinator of the next leader, whose log ends here.
    fn elect(&mut self, log_end: i64) -> GroupCoordinator {
        self.leader_epoch += 1;
        self.log.records.retain(|(end, _)| *end <= log_end);
        GroupCoordinator::new(self.settings.clone(), self.rules, OFFSETS, self.leader_epoch)
    }

    /// The deposed coordinator. Its clients have given up on their earlier requests.
    fn deposed(&mut self) -> &mut Self {
        let deposed = self.deposed.as_deref_mut().expect("a coordinator has been deposed");
        deposed.awaited.clear();
        deposed
    }

    fn ask(&mut self, member: MemberId, (version, request): (i16, GroupRequest)) -> Token {
        let caller =
            Caller { client_id: CLIENT.into(), client_host: "/127.0.0.1".into(), version, fresh: fresh(member) };
        self.driver.on(&mut self.log, self.at).request(&caller, request)
    }

    fn fire(&mut self, timer: GroupTimer) {
        self.driver.machine.make_due(timer);
        self.driver.on(&mut self.log, self.at).step(|coordinator, at, fx| coordinator.tick(at, fx));
    }

    /// Takes the responses that clients wait for, in the model's terms.
    fn responses(&mut self, expected: &Exchange) -> Vec<(MemberId, Response)> {
        let mut responses = Vec::new();
        for (token, response) in self.driver.take_responses() {
            let Some((member, request)) = self.awaited.remove(&token) else { continue };
            responses.push((member, completed(messages::response(&response), request, member, expected)));
        }
        responses.sort_by_key(|(member, _)| *member);
        responses
    }
}

/// Adds the assignment that a real response may omit. Every response of the model has the member's assignment. The core
/// may leave it out if the heartbeat left out the member's partitions; the events still show the assignment.
fn completed(response: Response, request: Request, member: MemberId, expected: &Exchange) -> Response {
    let expected = expected.responses.iter().find(|(client, _)| *client == member).map(|(_, response)| *response);
    match (request, response, expected) {
        (
            Request::ConsumerHeartbeat { owned: None, .. },
            Response::Epoch { epoch, assigned: None },
            Some(Response::Epoch { assigned, .. }),
        ) => Response::Epoch { epoch, assigned },
        _ => response,
    }
}

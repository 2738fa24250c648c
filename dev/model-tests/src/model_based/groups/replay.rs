//! Gives the inputs of a script to the core's coordinator, and compares its events, appends and responses with the model's.

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_core::{
    Caller, GroupConfig, GroupCoordinator, GroupEffect, GroupRequest, GroupTimer, Machine, Rules, StepContext, Token,
};
use bellwether_model::groups::{Config, MemberId};
use bellwether_wire::coordinator::GroupRecord;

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
        coordinator: GroupCoordinator::new(settings.clone(), rules, OFFSETS, 0),
        settings,
        rules,
        leader_epoch: 0,
        log: Vec::new(),
        token: 0,
        awaited: BTreeMap::new(),
        deposed: None,
    };
    for exchange in script {
        let receiver = if exchange.is_deposed { replay.deposed() } else { &mut replay };
        let fx = receiver.give(exchange.input, config);
        let (effects, responses) = receiver.carry_out(fx, exchange);
        if (&effects, &responses) != (&exchange.effects, &exchange.responses) {
            let Exchange { step, input, .. } = exchange;
            let model = (&exchange.effects, &exchange.responses);
            let difference = format!("after {input:?}\nthe model: {model:?}\nthe core:  {:?}", (effects, responses));
            return Err(Mismatch { step: *step, difference });
        }
    }
    Ok(())
}

/// A coordinator of the core, with its log and its clients.
struct Replay<'a> {
    at: StepContext<'a>,
    coordinator: GroupCoordinator,
    settings: Arc<GroupConfig>,
    rules: Rules,
    leader_epoch: i32,
    /// The records that the coordinators have appended, each with the end offset that its batch has in the script.
    log: Vec<(i64, GroupRecord)>,
    token: Token,
    /// The requests whose responses clients wait for.
    awaited: BTreeMap<Token, (MemberId, Request)>,
    /// The deposed coordinator, with its own log and clients.
    deposed: Option<Box<Replay<'a>>>,
}

impl Replay<'_> {
    fn give(&mut self, input: Input, config: &Config) -> Vec<GroupEffect> {
        let mut fx = Vec::new();
        match input {
            Input::Request { member, request, awaited } => {
                self.ask(member, messages::request(member, request, config), &mut fx);
                self.awaited.extend(awaited.then_some((self.token, (member, request))));
            }
            Input::Pin => self.ask(0, messages::pin(), &mut fx),
            Input::Forget { member } => self.awaited.retain(|_, (client, _)| *client != member),
            Input::SessionEnds { member } => {
                self.fire(GroupTimer::Session { group: GROUP.into(), member: id(member) }, &mut fx);
            }
            Input::RebalanceEnds => self.fire(GroupTimer::Join { group: GROUP.into() }, &mut fx),
            Input::RetentionEnds => self.fire(GroupTimer::Expiration, &mut fx),
            Input::Commit { high_watermark } => self.coordinator.high_watermark(&self.at, high_watermark, &mut fx),
            Input::Failover { log_end } => self.elect(log_end).resign(&mut fx),
            Input::Depose { log_end } => {
                let mut coordinator = self.elect(log_end);
                // It can never confirm its leadership, so nothing that it holds is released.
                coordinator.held().expect("a group coordinator holds responses").require_confirmation(true);
                let (settings, awaited) = (self.settings.clone(), std::mem::take(&mut self.awaited));
                self.deposed =
                    Some(Box::new(Replay { coordinator, settings, log: Vec::new(), awaited, deposed: None, ..*self }));
            }
            Input::Load { log_end, high_watermark } => {
                self.log.iter().for_each(|(_, record)| self.coordinator.load(record.clone()));
                self.coordinator.loaded(&self.at, log_end, high_watermark, &mut fx);
            }
        }
        fx
    }

    /// Starts a coordinator whose log ends here, and returns the previous one.
    fn elect(&mut self, log_end: i64) -> GroupCoordinator {
        self.leader_epoch += 1;
        self.log.retain(|(end, _)| *end <= log_end);
        let next = GroupCoordinator::new(self.settings.clone(), self.rules, OFFSETS, self.leader_epoch);
        std::mem::replace(&mut self.coordinator, next)
    }

    /// The deposed coordinator. Its clients have given up on their earlier requests.
    fn deposed(&mut self) -> &mut Self {
        let deposed = self.deposed.as_deref_mut().expect("a coordinator has been deposed");
        deposed.awaited.clear();
        deposed
    }

    fn ask(&mut self, member: MemberId, (version, request): (i16, GroupRequest), fx: &mut Vec<GroupEffect>) {
        let caller =
            Caller { client_id: CLIENT.into(), client_host: "/127.0.0.1".into(), version, fresh: fresh(member) };
        self.token += 1;
        self.coordinator.request(&self.at, self.token, &caller, request, fx);
    }

    fn fire(&mut self, timer: GroupTimer, fx: &mut Vec<GroupEffect>) {
        self.coordinator.make_due(timer);
        self.coordinator.tick(&self.at, fx);
    }

    /// Carries out the coordinator's effects, and returns them with its responses in the model's terms.
    fn carry_out(&mut self, mut fx: Vec<GroupEffect>, expected: &Exchange) -> (Vec<Effect>, Vec<(MemberId, Response)>) {
        let (mut effects, mut responses) = (Vec::new(), Vec::new());
        while !fx.is_empty() {
            match fx.remove(0) {
                GroupEffect::Trace(event) => effects.push(Effect::Trace(event)),
                GroupEffect::Append { records } => {
                    // The model does not say how many records a batch has, so it ends where the script's does.
                    let end = match expected.effects.get(effects.len()) {
                        Some(Effect::Append { end }) => *end,
                        _ => i64::MAX,
                    };
                    for (key, value) in &records {
                        self.log.push((end, GroupRecord::decode(key, value.as_ref()).expect("a record of ours")));
                    }
                    effects.push(Effect::Append { end });
                    self.coordinator.appended(&self.at, Ok(end), &mut fx);
                }
                GroupEffect::Reply { token, response } => {
                    let Some((member, request)) = self.awaited.remove(&token) else { continue };
                    responses.push((member, completed(messages::response(&response), request, member, expected)));
                }
            }
        }
        responses.sort_by_key(|(member, _)| *member);
        (effects, responses)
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

//! Gives the inputs of a script to the core's coordinator, and compares its events, appends and answers with the model's.

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_core::{
    Caller, GroupConfig, GroupCoordinator, GroupEffect, GroupRequest, GroupTimer, Moment, Rules, Token,
};
use bellwether_model::groups::{Config, MemberId};
use bellwether_wire::coordinator::GroupRecord;

use super::exchange::{Answer, Effect, Exchange, Input, Request};
use super::names::{CLIENT, GROUP, SPARE, fresh, id, topic, topic_id};
use super::{Mismatch, messages};
use crate::coordinate::{Catalogue, OFFSETS};

pub(super) fn replay(script: &[Exchange], config: &Config, rules: Rules) -> Result<(), Mismatch> {
    let topics = Catalogue((0..=SPARE).map(|p| (topic(p), (topic_id(p), 1))).collect());
    // The clock stands still: a timer fires when the path says so, and then every offset is old enough to expire.
    let at = Moment { now: 1, wall: 1, topics: &topics };
    let settings = Arc::new(GroupConfig { offsets_retention_ms: 0, ..GroupConfig::default() });
    let mut host = Host {
        at,
        coordinator: GroupCoordinator::new(settings.clone(), rules, OFFSETS, 0),
        settings,
        rules,
        leader_epoch: 0,
        log: Vec::new(),
        token: 0,
        heard: BTreeMap::new(),
    };
    for exchange in script {
        let fx = host.give(exchange.input, config);
        let (effects, answers) = host.carry_out(fx, exchange);
        if (&effects, &answers) != (&exchange.effects, &exchange.answers) {
            let Exchange { step, input, .. } = exchange;
            let model = (&exchange.effects, &exchange.answers);
            let difference = format!("after {input:?}\nthe model: {model:?}\nthe core:  {:?}", (effects, answers));
            return Err(Mismatch { step: *step, difference });
        }
    }
    Ok(())
}

/// What surrounds a coordinator.
struct Host<'a> {
    at: Moment<'a>,
    coordinator: GroupCoordinator,
    settings: Arc<GroupConfig>,
    rules: Rules,
    leader_epoch: i32,
    /// The coordinators' records, each with the end offset that its batch has in the script.
    log: Vec<(i64, GroupRecord)>,
    token: Token,
    /// The requests whose answers clients wait for.
    heard: BTreeMap<Token, (MemberId, Request)>,
}

impl Host<'_> {
    fn give(&mut self, input: Input, config: &Config) -> Vec<GroupEffect> {
        let mut fx = Vec::new();
        match input {
            Input::Request { member, request, heard } => {
                self.ask(member, messages::request(member, request, config), &mut fx);
                self.heard.extend(heard.then_some((self.token, (member, request))));
            }
            Input::Pin => self.ask(0, messages::pin(), &mut fx),
            Input::Forget { member } => self.heard.retain(|_, (client, _)| *client != member),
            Input::SessionEnds { member } => {
                self.fire(GroupTimer::Session { group: GROUP.into(), member: id(member) }, &mut fx);
            }
            Input::RebalanceEnds => self.fire(GroupTimer::Join { group: GROUP.into() }, &mut fx),
            Input::RetentionEnds => self.fire(GroupTimer::Expiration, &mut fx),
            Input::Commit { high_watermark } => self.coordinator.high_watermark(&self.at, high_watermark, &mut fx),
            Input::Failover { log_end } => {
                self.leader_epoch += 1;
                self.log.retain(|(end, _)| *end <= log_end);
                let next = GroupCoordinator::new(self.settings.clone(), self.rules, OFFSETS, self.leader_epoch);
                std::mem::replace(&mut self.coordinator, next).resign(&mut fx);
            }
            Input::Load { log_end, high_watermark } => {
                self.log.iter().for_each(|(_, record)| self.coordinator.load(record.clone()));
                self.coordinator.loaded(&self.at, log_end, high_watermark, &mut fx);
            }
        }
        fx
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

    /// Carries out the effects of a step, and returns what they show.
    fn carry_out(&mut self, mut fx: Vec<GroupEffect>, due: &Exchange) -> (Vec<Effect>, Vec<(MemberId, Answer)>) {
        let (mut effects, mut answers) = (Vec::new(), Vec::new());
        while !fx.is_empty() {
            match fx.remove(0) {
                GroupEffect::Trace(event) => effects.push(Effect::Trace(event)),
                GroupEffect::Append { records } => {
                    // The model does not say how many records a batch has, so it ends where the script's does.
                    let end = match due.effects.get(effects.len()) {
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
                    let Some((member, request)) = self.heard.remove(&token) else { continue };
                    answers.push((member, completed(messages::answer(&response), request, member, due)));
                }
            }
        }
        answers.sort_by_key(|(member, _)| *member);
        (effects, answers)
    }
}

/// Every answer of the model has the member's assignment. A real one may leave it out if the heartbeat left out the
/// member's partitions; the events still show it.
fn completed(answer: Answer, request: Request, member: MemberId, due: &Exchange) -> Answer {
    let due = due.answers.iter().find(|(client, _)| *client == member).map(|(_, answer)| *answer);
    match (request, answer, due) {
        (
            Request::ConsumerHeartbeat { owned: None, .. },
            Answer::Epoch { epoch, assigned: None },
            Some(Answer::Epoch { assigned, .. }),
        ) => Answer::Epoch { epoch, assigned },
        _ => answer,
    }
}

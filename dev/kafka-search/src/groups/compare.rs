//! The third judge: our core responds as Kafka does, and has the same group after each step.
//!
//! The clients follow Kafka, so the comparison of a history ends at the first difference in the group.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_model::kafka::LACKING;
use bellwether_trace::{Line, Status};
use bellwether_wire::ResponseError;

use super::causes::Causes;
use super::kafka::{Input, Turn};
use super::log::Log;
use super::messages::{Body, Request, Response};
use super::ours::{Described, member_id};
use super::step::Protocol;
use super::view::{Member, View};
use super::world::Context;
use crate::outcome::{Judge, Outcome};

pub const WRITE_TIMEOUT_MS: u64 = 5_000;

#[derive(Default)]
pub struct Comparison {
    pub has_ended: bool,
    pub causes: Causes,
    /// The tokens of the requests whose two responses have not been compared.
    pub open: BTreeSet<usize>,
}

pub enum Difference {
    /// One that a page of deviations declares, as it is counted.
    Declared(&'static str),
    /// Its kind and its details.
    Other(String, String),
}

impl Comparison {
    pub fn end(&mut self, outcome: &mut Outcome, why: &'static str) {
        if !std::mem::replace(&mut self.has_ended, true) {
            outcome.count(why, 1);
        }
    }

    /// Each pair has Kafka's side first.
    pub fn step(
        &mut self,
        outcome: &mut Outcome,
        at: &Context,
        responses: [&BTreeMap<usize, Response>; 2],
        groups: Option<(&View, Described)>,
        trace: &[Line],
    ) {
        let is_assigning = groups.as_ref().is_some_and(|(kafka, _)| kafka.state == "Assigning");
        let is_preparing = groups.as_ref().is_some_and(|(kafka, _)| kafka.state == "PreparingRebalance");
        let mut found = groups.and_then(|(kafka, ours)| match of_groups(at, kafka, &ours)? {
            other @ Difference::Other(..) => self.causes.of_groups(at, kafka, &ours).or(Some(other)),
            declared => Some(declared),
        });
        self.open.retain(|token| {
            let (kafka, ours) = match (responses.map(|all| all.get(token)), &at.requests[*token].body) {
                ([Some(_), None], Body::Fetch { stable: false, .. }) if at.is_held => {
                    outcome.count("responses skipped by broker.coordinator-reads-wait", 1);
                    return false;
                }
                ([_, Some(ours)], _) if is_assigning && ours.error == Some(ResponseError::RebalanceInProgress) => {
                    found.get_or_insert(Difference::Declared("comparisons ended by broker.assigns-at-once"));
                    return false;
                }
                // Only a static member that has returned leads without a list of the members.
                ([None, Some(ours)], Body::Join { .. })
                    if is_preparing
                        && ours.error.is_none()
                        && ours.leader == ours.member
                        && ours.members.is_empty() =>
                {
                    found.get_or_insert(Difference::Declared("comparisons ended by broker.group-timers"));
                    return false;
                }
                ([Some(kafka), Some(ours)], _) => (kafka, ours),
                _ => return true,
            };
            // One of the two may wait for a commit where the other does not, and then fail.
            if kafka.is_retriable() != ours.is_retriable() && *token + 1 < at.requests.len() + usize::from(!at.has_sent)
            {
                outcome.count("responses that only one coordinator waited with", 1);
            } else if found.is_none() {
                outcome.count("compared responses", 1);
                let request = &at.requests[*token];
                found = of_responses(request, kafka, ours)
                    .map(|other| self.causes.of_responses(request, [kafka, ours]).unwrap_or(other));
            }
            false
        });
        match found {
            Some(Difference::Declared(why)) => self.end(outcome, why),
            Some(Difference::Other(..)) if lacks_rule(trace) => {
                self.end(outcome, "comparisons ended by broker.group-owners")
            }
            Some(Difference::Other(kind, detail)) => {
                outcome.fail(Judge::Differs, kind, || format!("step {}: {detail}", at.step));
                self.has_ended = true;
            }
            None => {}
        }
    }
}

/// Whether the two coordinators part in this turn, by a deviation whose effect may show much later.
pub fn parting(
    at: &Context,
    input: Input,
    Turn { before, appending, after, responses, .. }: &Turn,
    log: &Log,
) -> Option<&'static str> {
    let states = || after.members.values().flat_map(|member| &member.progress);
    let has_classic = states().any(|state| state.classic);
    let lags = at.is_held && log.high_watermark < log.end();
    let status = |member: &Member| member.progress.as_ref().map(|progress| progress.status);
    let is_restored = |(id, member): (&String, &Member)| appending.members.get(id).map(status) != Some(status(member));
    let has_transaction =
        || log.records.iter().flat_map(|record| record.producer).any(|id| log.has_open_transaction(id));
    let has_other_timers = match input {
        Input::Load if states().any(|state| state.epoch == -2 && state.status == Status::Unrevoked) => true,
        Input::Load => has_classic || after.is(Protocol::Share) && at.is_held,
        // The end of a pending member may cut an initial delay short.
        Input::EndSession(id) if !before.members.contains_key(id) && after.epoch != before.epoch => true,
        Input::EndSession(_) if has_classic && lags => true,
        Input::Request(token) if matches!(at.requests[token].body, Body::DeleteGroup) => lags,
        Input::Wait(until) if until > at.now + WRITE_TIMEOUT_MS && lags => true,
        _ => at.refuses && !after.is(Protocol::Classic) && after.members.iter().any(is_restored),
    };
    let is_heartbeat = matches!(input, Input::Request(token) if at.requests[token].from.epoch >= 0);
    // Nobody has joined or left, so Kafka has waited for the SyncGroup of an id that was replaced.
    let misses_replaced = before.state == "Stable"
        && after.state == "PreparingRebalance"
        && before.is(Protocol::Classic)
        && responses.is_empty()
        && after.static_member().is_some()
        && before.members.len() == after.members.len()
        && after.members.values().all(|member| !member.is_joining);
    if has_other_timers || misses_replaced {
        Some("comparisons ended by broker.group-timers")
    } else if begins_generation(before, after) && (at.is_held || at.refuses) {
        // Only our members wait for a write.
        Some("comparisons ended by broker.lost-generation")
    } else if matches!(input, Input::Topic(_, 0)) && (at.refuses || at.is_held || has_transaction()) {
        Some("comparisons ended by broker.offsets-of-deleted-topics")
    } else if before.state.ends_with("Rebalance") && after.is(Protocol::Consumer) {
        Some("comparisons ended by broker.upgrade-in-a-rebalance")
    } else if after.state == "Stable" && before.static_member() != appending.static_member() && has_other_topics(at) {
        Some("comparisons ended by broker.static-changes")
    } else if is_heartbeat && after.is(Protocol::Share) && after.target_epoch < after.epoch {
        Some("comparisons ended by broker.assigns-at-once")
    } else {
        None
    }
}

/// Whether a classic group has begun a generation with members.
pub fn begins_generation(before: &View, after: &View) -> bool {
    before.is(Protocol::Classic) && after.state == "CompletingRebalance" && after.epoch != before.epoch
}

/// Whether the last request is a static member's JoinGroup, with other topics than an earlier one.
fn has_other_topics(at: &Context) -> bool {
    let topics = |Request { from, body }: &Request| {
        (from.instance.is_some() && matches!(body, Body::Join { .. })).then(|| from.subscription.topics())
    };
    at.requests.last().and_then(topics).is_some_and(|last| at.requests.iter().filter_map(topics).any(|t| t != last))
}

/// Whether Kafka has taken a step that one of our core's further rules forbids.
pub fn lacks_rule(trace: &[Line]) -> bool {
    let mut outcome =
        Outcome { wanted: LACKING.into_iter().filter(|rule| rule.model() == "groups").collect(), ..Outcome::default() };
    outcome.validate(trace.to_vec());
    !outcome.lacking.is_empty()
}

fn of_groups(at: &Context, kafka: &View, ours: &Described) -> Option<Difference> {
    let kind = match kafka.protocol {
        Some(Protocol::Classic) if kafka.state != "Empty" => "classic",
        Some(Protocol::Consumer) => "consumer",
        Some(Protocol::Share) => "share",
        _ => "none",
    };
    let exists = |partition: &_| kind == "consumer" && at.topics.partitions().any(|p| p == *partition);
    let members = BTreeMap::from_iter(
        kafka.members.iter().map(|(id, m)| (member_id(id), Vec::from_iter(m.target.iter().copied().filter(exists)))),
    );
    let what = if kind != ours.kind {
        format!("the type is {kind}, and ours {}", ours.kind)
    } else if !members.keys().eq(ours.members.keys()) {
        format!("the members of a {kind} group")
    } else if members != ours.members {
        let [kafkas, own] = [&members, &ours.members].map(|all| BTreeSet::from_iter(all.values().flatten()));
        if kafkas == own {
            return Some(Difference::Declared("comparisons ended by the assignor's choice"));
        }
        "the partitions in the target assignment".into()
    } else if kind != "none" && kafka.state != ours.state {
        format!("a {kind} group is {}, and ours {}", kafka.state, ours.state)
    } else {
        return None;
    };
    Some(Difference::Other(what, format!("Kafka has the members {members:?}, and we have {:?}", ours.members)))
}

fn of_responses(request: &Request, kafka: &Response, ours: &Response) -> Option<Difference> {
    let members = kafka.members.iter().map(|(id, topics)| (member_id(id), topics.clone())).collect();
    let kafka =
        &Response { member: member_id(&kafka.member), leader: member_id(&kafka.leader), members, ..kafka.clone() };
    let error = |response: &Response| response.error.map_or("no error".into(), |error| format!("{error:?}"));
    let what = if kafka == ours {
        return None;
    } else if kafka.error != ours.error {
        format!("{}, and from us {}", error(kafka), error(ours))
    } else if kafka.epoch != ours.epoch {
        "another epoch".into()
    } else if kafka.leader != ours.leader {
        return Some(Difference::Declared("comparisons ended by the choice of a leader"));
    } else {
        "another content".into()
    };
    let name = String::from_iter(format!("{:?}", request.body).chars().take_while(char::is_ascii_alphabetic));
    let kind = format!("{name} of a {:?} client gets {what}", request.from.protocol);
    Some(Difference::Other(kind, format!("{kafka:?}, and from us {ours:?}, for {request:?}")))
}

//! The calls of `GroupDriver.java`, and its reports.

use std::rc::Rc;

use anyhow::{Context as _, bail};
use bellwether_trace::TopicId;
use bellwether_wire::ApiKey;
use bellwether_wire::frame::{decode_response, encode_request};
use bytes::{Buf as _, BufMut as _, Bytes};

use super::loads::Fields;
use super::log::{Log, Record};
use super::messages::{Response, fresh};
use super::step::{Protocol, Setting};
use super::topics::name;
use super::view::View;
use super::world::Context;
use super::{GROUP, RETENTION_CHECK_MS};
use crate::fields;
use crate::jvm::Jvm;

/// What reaches a coordinator. Places in the log are numbers of steps.
#[derive(Clone, Copy, Debug)]
pub enum Input<'a> {
    Begin(&'a [Setting]),
    /// The next leader has the log before this step.
    Elect(usize),
    Load,
    /// With its token.
    Request(usize),
    Marker {
        producer: i64,
        commit: bool,
    },
    /// The log is committed before this step.
    Commit(usize),
    /// Timers run up to this time, or until one of them appends.
    Wait(u64),
    EndSession(&'a str),
    EndRebalance,
    /// A topic has this number of partitions, or is deleted if that is 0.
    Topic(TopicId, i32),
}

/// What Kafka has done in one event of its runtime.
#[derive(Default, Debug)]
pub struct Turn {
    pub before: Rc<View>,
    /// At the append, or else at the end. It differs from `after` if the append has failed.
    pub appending: Rc<View>,
    pub after: Rc<View>,
    pub records: Vec<Record>,
    /// With their tokens.
    pub responses: Vec<(usize, Response)>,
    pub thrown: Option<String>,
}

pub struct Kafka<'a> {
    jvm: &'a mut Jvm,
    pub log: Log,
    pub view: Rc<View>,
    /// The time at which the last wait has ended early.
    pub woke: Option<u64>,
    /// By token.
    apis: Vec<(ApiKey, i16)>,
}

fn properties(settings: &[Setting]) -> String {
    let interval = if settings.contains(&Setting::AssignmentInterval) { 1_000 } else { 0 };
    let mut all = format!(
        "group.coordinator.append.linger.ms=0 group.initial.rebalance.delay.ms=500 offsets.retention.minutes=1 \
        offsets.retention.check.interval.ms={RETENTION_CHECK_MS} group.streams.initial.rebalance.delay.ms=1000 \
        group.streams.num.standby.replicas=1"
    );
    all.extend(["consumer", "share", "streams"].map(|kind| format!(" group.{kind}.assignment.interval.ms={interval}")));
    let optional = [
        (Setting::RangeAssignor, " group.consumer.assignors=range"),
        (Setting::NoDowngrade, " group.consumer.migration.policy=upgrade"),
        (Setting::TwoMembersAtMost, " group.max.size=2 group.consumer.max.size=2"),
    ];
    all.extend(optional.into_iter().filter(|(setting, _)| settings.contains(setting)).map(|(_, text)| text));
    all
}

impl<'a> Kafka<'a> {
    pub fn new(jvm: &'a mut Jvm) -> Self {
        Kafka { jvm, log: Log::default(), view: Rc::default(), woke: None, apis: Vec::new() }
    }

    pub fn give(&mut self, at: &Context, input: Input) -> anyhow::Result<Vec<Turn>> {
        let mut body = Vec::new();
        let command = match input {
            Input::Begin(settings) => {
                fields::put(&mut body, properties(settings));
                0
            }
            Input::Elect(step) => {
                self.log.records.truncate(self.log.offset(step));
                1
            }
            Input::Load => {
                body.put_u32(self.log.end() as u32);
                body.put_u64(self.log.high_watermark as u64);
                2
            }
            Input::Request(token) => {
                let (version, message) = at.requests[token].encode()?;
                let client = if at.requests[token].from.protocol == Protocol::Streams { "streams" } else { "c" };
                self.apis.push((message.api_key(), version));
                body.put_u128(fresh(token).as_u128());
                body.put(encode_request(message.api_key(), version, token as i32, Some(client), None, &message)?);
                3
            }
            Input::Marker { producer, commit } => {
                body.put_i64(producer);
                body.put_u8(commit.into());
                4
            }
            Input::Commit(step) if self.log.offset(step) == self.log.high_watermark => {
                return self.give(at, Input::Wait(0));
            }
            Input::Commit(step) => {
                self.log.high_watermark = self.log.offset(step);
                body.put_u64(self.log.high_watermark as u64);
                5
            }
            Input::Wait(until) => {
                body.put_u64(until);
                6
            }
            Input::EndSession(member) => {
                let timer = if self.view.is(Protocol::Classic) { "heartbeat" } else { "session-timeout" };
                fields::put(&mut body, format!("{timer}-{GROUP}-{member}"));
                7
            }
            Input::EndRebalance => {
                fields::put(&mut body, format!("join-{GROUP}"));
                7
            }
            Input::Topic(id, partitions) => {
                fields::put(&mut body, name(id));
                body.put_u64(id.0 as u64);
                body.put_i32(partitions);
                8
            }
        };
        let mut reply = self.call(at, command, &body)?;
        let mut turns = Vec::new();
        while reply.has_remaining() {
            turns.push(self.turn(at, &mut reply)?);
        }
        Ok(turns)
    }

    /// The state of another coordinator that has loaded these records, or without any that of the running one.
    pub fn fields(&mut self, at: &Context, offsets: Option<&[usize]>) -> anyhow::Result<Fields> {
        let body = Vec::from_iter(offsets.into_iter().flatten().flat_map(|offset| (*offset as u32).to_be_bytes()));
        let mut reply = self.call(at, if offsets.is_some() { 10 } else { 9 }, &body)?;
        let mut all = Vec::new();
        while reply.has_remaining() {
            all.push((fields::text(&mut reply)?, fields::text(&mut reply)?));
        }
        Ok(all)
    }

    /// `command` is an ordinal of `GroupDriver.Command`.
    fn call(&mut self, at: &Context, command: u8, body: &[u8]) -> anyhow::Result<Bytes> {
        self.jvm.call(&[&at.now.to_be_bytes()[..], &[at.refuses.into(), command], body].concat())
    }

    /// Each report begins with an ordinal of `GroupDriver.Report`.
    fn turn(&mut self, at: &Context, reply: &mut Bytes) -> anyhow::Result<Turn> {
        let mut turn = Turn { before: self.view.clone(), ..Turn::default() };
        while reply.has_remaining() {
            match reply.get_u8() {
                0 => {
                    if let Some(mut changed) = fields::nullable(reply)? {
                        self.view = Rc::new(View::read(&mut changed, &at.topics)?);
                    }
                }
                1 => {
                    let (producer, is_marker) =
                        (Some(reply.try_get_i64()?).filter(|id| *id >= 0), reply.try_get_u8()? != 0);
                    for _ in 0..reply.try_get_i32()? {
                        let (key, value) = (fields::bytes(reply)?, fields::nullable(reply)?);
                        let marker = is_marker.then(|| key.ends_with(&[1]));
                        turn.records.push(Record { step: at.step, producer, marker, key, value });
                    }
                    turn.appending = self.view.clone();
                }
                2 => {
                    let token = reply.try_get_u32()? as usize;
                    let (api, version) = *self.apis.get(token).context("a response has no request")?;
                    let (.., message) = decode_response(api, version, fields::bytes(reply)?)?;
                    turn.responses.push((token, Response::read(message, &at.requests[token], &at.topics)?));
                }
                3 => turn.thrown = Some(fields::text(reply)?),
                4 => break,
                5 => self.woke = Some(reply.try_get_u64()?),
                other => bail!("the driver has sent the report {other}"),
            }
        }
        turn.after = self.view.clone();
        if turn.records.is_empty() {
            turn.appending = self.view.clone();
        } else if !at.refuses {
            self.log.records.extend_from_slice(&turn.records);
        }
        Ok(turn)
    }
}

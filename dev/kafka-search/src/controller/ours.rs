//! Our controller decides each request in the state that Kafka's log gives. So one difference does not hide the next.

use std::collections::BTreeMap;

use anyhow::Context as _;
use bellwether_core::{
    AlterPartition, ConfigChange, ConfigResource, ConfigTable, Controller, ControllerConfig, ControllerMachine,
    ControllerRequest, CreateTopic, Decision, ElectionType, Heartbeat, HostEffect, Machine as _, MetadataImage,
    Registration, Rules, StepContext, TopicDefaults, TopicError,
};
use bellwether_trace::{Event, NodeId};

use super::kafka::{Decided, Proposal, Request, replayed};
use crate::outcome::{Judge, Outcome};

/// Returns the response and the state after it, and checks that our records load into that state. `reported` has the
/// metadata offset in each broker's last heartbeat to this controller.
pub fn decide(
    kafka: &Decided,
    reported: &BTreeMap<NodeId, i64>,
    outcome: &mut Outcome,
) -> anyhow::Result<(Vec<i64>, MetadataImage)> {
    let Decided { request, before, after, .. } = *kafka;
    // Kafka says when a session has ended. Our controller does not ask that of the broker in its own process.
    let expired = before.brokers().keys().copied().find(|id| before.unfenced(*id) && !after.unfenced(*id));
    let config = ControllerConfig { rebalance_ms: Some(0), ..ControllerConfig::default() };
    let mut controller = Controller::new(expired.unwrap_or(-1), Rules::all(), config);
    controller.share_process_with_broker();
    let (asked, reported) = (request.clone(), reported.clone());
    let asked: ControllerRequest<_> = Box::new(move |decisions| {
        decisions.decide_all(|controller| {
            hear(controller, &reported);
            handle(controller, asked.clone(), expired)
        })
    });

    let mut machine = ControllerMachine::in_quorum(controller, before.clone(), String::new(), Vec::new());
    let (at, start) = (StepContext { now: 0, wall: 0, topics: before }, before.offset() + 1);
    let (mut effects, mut log, mut response) = (Vec::new(), Vec::new(), None);
    machine.loaded(&at, start, start, &mut effects);
    machine.request(&at, 0, &(), asked, &mut effects);
    while let Some(effect) = effects.pop() {
        match effect {
            HostEffect::Append { records } => {
                log.extend(records.into_iter().filter_map(|(_, value)| value));
                let end = start + log.len() as i64;
                machine.appended(&at, Ok(end), &mut effects);
                machine.high_watermark(&at, end, &mut effects);
            }
            HostEffect::Reply { response: given, .. } => response = given.and_then(Result::ok),
            _ => {}
        }
    }
    if !log.is_empty() {
        check_load("the log", replayed(before, &log).map_err(|why| why.to_string()), machine.image(), outcome);
    }
    Ok((response.context("our controller has not responded")?, machine.image().clone()))
}

pub fn check_snapshot(image: &MetadataImage, defaults: TopicDefaults, outcome: &mut Outcome) {
    check_load("a snapshot", MetadataImage::restore(defaults, image.offset() + 1, &image.snapshot()), image, outcome);
}

fn check_load(what: &str, loaded: Result<MetadataImage, String>, written: &MetadataImage, outcome: &mut Outcome) {
    outcome.count("loads of our records", 1);
    if loaded.as_ref() != Ok(written) {
        outcome.fail(Judge::OurLoad, what, || format!("written: {written:?}; loaded: {loaded:?}"));
    }
}

/// Repeats the last heartbeats of the active brokers, which decide nothing.
fn hear(controller: &mut Controller, reported: &BTreeMap<NodeId, i64>) {
    for (&broker, &metadata_offset) in reported {
        if let Some(broker_epoch) = controller.image().broker(broker).filter(|b| b.active()).map(|b| b.broker_epoch) {
            _ = controller.heartbeat(0, Heartbeat { broker, broker_epoch, metadata_offset, want_shut_down: false });
        }
    }
}

type Handled = (Vec<Decision<()>>, Vec<i64>);

fn handle(controller: &mut Controller, request: Request, expired: Option<NodeId>) -> Handled {
    let plain = |reply: Result<(), TopicError>| reply.map(|()| Vec::new()).map_err(|why| why.error.code());
    match request {
        Request::Register { broker, incarnation, previous_epoch } => {
            let registration = Registration {
                cluster: String::new(),
                broker,
                incarnation: incarnation.into(),
                listeners: Default::default(),
                rack: None,
                previous_broker_epoch: previous_epoch,
            };
            let decision = controller.register(0, registration);
            let clean = matches!(decision.events[..], [Event::Register { clean: true, .. }]);
            respond(decision, |reply| Ok(vec![clean.into(), reply.map_err(|why| why.code())?]))
        }
        Request::Heartbeat { broker, broker_epoch, metadata_offset, want_shut_down, .. } => {
            let heartbeat = Heartbeat { broker, broker_epoch, metadata_offset, want_shut_down };
            respond(controller.heartbeat(0, heartbeat), |reply| {
                let reply = reply.map_err(|why| why.code())?;
                Ok([reply.is_caught_up, reply.is_fenced, reply.should_shut_down].map(i64::from).into())
            })
        }
        Request::AlterPartition(Proposal { tp, broker, broker_epoch, leader_epoch, partition_epoch, isr }) => {
            let request = AlterPartition { broker, broker_epoch, tp, leader_epoch, partition_epoch, isr };
            respond(controller.alter_partition(request), |reply| {
                let reply = reply.map_err(|why| why.code())?;
                Ok([reply.leader_epoch, reply.partition_epoch].into_iter().chain(reply.isr).map(i64::from).collect())
            })
        }
        Request::Create { topic: id, replicas, configs } => {
            let (name, assignments) = (id.to_string(), (0..).zip(replicas).collect());
            let topic = CreateTopic { name, id, num_partitions: -1, replication_factor: -1, assignments, configs };
            respond(controller.create_topics(vec![topic], false), |mut reply| plain(reply.remove(0).map(drop)))
        }
        Request::Elect { tp, unclean } => {
            let election = if unclean { ElectionType::Unclean } else { ElectionType::Preferred };
            respond(controller.elect_leader(tp, election), |reply| reply.map(|()| Vec::new()).map_err(|why| why.code()))
        }
        Request::Reassign { tp, target, same_factor } => respond(controller.reassign(tp, target, !same_factor), plain),
        Request::Configure { topic, key, value } => {
            let changes = [(key.to_owned(), value.map_or(ConfigChange::Delete, ConfigChange::Set))];
            let decision = match topic {
                Some(topic) => controller.alter_configs(&topic.to_string(), &changes, false),
                None => controller.alter_resource(&ConfigResource::Brokers, &changes, &AnyConfigs, false),
            };
            respond(decision, plain)
        }
        Request::Fence => (Vec::from_iter(expired.map(|broker| controller.fence(broker))), vec![0]),
        Request::Balance => (controller.tick(0), vec![0]),
        Request::ElectUnclean => (controller.elect_orphans(), vec![0]),
        Request::Format { .. } | Request::Snapshot | Request::FailOver | Request::Silence { .. } => {
            unreachable!("{request:?} is no decision")
        }
    }
}

fn respond<R>(decision: Decision<R>, fields: impl FnOnce(R) -> Result<Vec<i64>, i16>) -> Handled {
    let Decision { first_offset, records, events, reply } = decision;
    let response = fields(reply).map_or_else(|code| vec![code.into()], |fields| [vec![0], fields].concat());
    (vec![Decision { first_offset, records, events, reply: () }], response)
}

/// The broker checks the values of its settings, and not the core.
struct AnyConfigs;

impl ConfigTable for AnyConfigs {
    fn list(&self, _: &str) -> Option<String> {
        None
    }

    fn check(&self, all: BTreeMap<String, String>) -> Result<BTreeMap<String, String>, TopicError> {
        Ok(all)
    }
}

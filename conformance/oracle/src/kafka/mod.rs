//! The events that the Java agent writes for Apache Kafka, where they differ from those of our broker.
//!
//! The events say how Kafka divides its work into steps. Which rules those steps must follow is a separate choice: such a
//! trace can be validated against either protocol. It has only the events of replication.

mod controller;
mod fetches;
mod lifecycle;

use bellwether_model::replication::kafka::{advance_with_min_isr, reader_of_min_isr};
use bellwether_model::replication::{Action, BrokerId, BrokerSet, MAX_BROKERS, Refusal, advance};
use bellwether_trace::{ApplyConfig, Change, ErrorCode, Event, NodeId};

use self::fetches::Fetches;
pub(crate) use self::fetches::as_whole_steps;
pub(crate) use self::lifecycle::{lost_decisions, starts};
use crate::compared::as_compared;
use crate::events::{decided, difference};
use crate::names::Nodes;
use crate::partition::{PartitionOracle, Reason};

/// The broker epoch in the requests of a broker that has not registered yet.
const NO_EPOCH: i64 = -1;

/// What the oracle of a partition keeps for Apache Kafka, beside the model's state.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct KafkaPartition {
    fetches: Fetches,
    /// The min.insync.replicas that each replica uses, once it has said so.
    min_isr: [Option<u32>; MAX_BROKERS],
    /// The metadata entry that each replica had applied when it last stopped.
    resumes_at: [u32; MAX_BROKERS],
    /// The brokers whose session has ended since they registered. They had a session, so they know their broker epoch.
    know_epoch: BrokerSet,
}

impl KafkaPartition {
    /// Clears a slot for another broker.
    pub(crate) fn assign(&mut self, broker: BrokerId) {
        self.fetches.forget(broker);
        self.min_isr[usize::from(broker)] = None;
        self.resumes_at[usize::from(broker)] = 0;
        self.know_epoch = self.know_epoch.without(broker);
    }
}

/// A starting broker that takes itself for the leader may propose an ISR before it knows its broker epoch. Returns such
/// a proposal with the epoch that the model names.
fn with_proposers_epoch(nodes: &Nodes, node: NodeId, event: &Event) -> Option<Event> {
    let (proposer, epoch) = match *event {
        Event::ProposeIsr { .. } => (node, nodes.broker_epoch(node, nodes.incarnation(node))),
        Event::AlterPartition { broker, broker_epoch, .. } => (broker, broker_epoch),
        _ => return None,
    };
    let mut named = event.clone();
    let (Event::ProposeIsr { isr, .. } | Event::AlterPartition { isr, .. }) = &mut named else { return None };
    isr.iter_mut().find(|member| (member.broker, member.broker_epoch) == (proposer, NO_EPOCH))?.broker_epoch = epoch;
    (epoch != NO_EPOCH).then_some(named)
}

impl PartitionOracle {
    /// Handles the events that need more than an action of the model in a trace of Apache Kafka; None for the others.
    pub(crate) fn kafka_step(&mut self, nodes: &Nodes, node: NodeId, event: &Event) -> Option<Result<(), Reason>> {
        if let Event::Fence { broker, .. } | Event::Register { broker, .. } = *event
            && let Some(broker) = self.names.replica(broker)
        {
            let known = self.kafka.know_epoch.without(broker);
            self.kafka.know_epoch = if matches!(event, Event::Fence { .. }) { known.with(broker) } else { known };
        }
        match event {
            Event::BumpEpoch(bump) => {
                self.next_epoch(nodes);
                return Some(self.check_decided(&bump.change));
            }
            Event::Register { changes, .. } if changes.len() > 1 => {
                return Some(self.register_with_repeats(nodes, node, event));
            }
            // The broker sends this request again once it has registered, so the model's request stays in flight.
            Event::AlterPartition {
                broker_epoch: NO_EPOCH,
                error: ErrorCode::StaleBrokerEpoch,
                metadata_offset: None,
                ..
            } => return Some(Ok(())),
            _ => {}
        }
        if let Some(result) = self.compound_decision(nodes, node, event) {
            return Some(result);
        }
        if let Some(named) = with_proposers_epoch(nodes, node, event) {
            return Some(self.take(nodes, node, &named));
        }
        let here = self.names.replica(node)?;
        Some(match event {
            Event::Start { logs, .. } => {
                return self.restart(nodes, node, here, logs.first().map(|log| log.log_end), event);
            }
            Event::Apply { metadata_offset, .. } => {
                return self.check_resumes(here, *metadata_offset).and(self.check_configured(here)).err().map(Err);
            }
            Event::ApplyConfig(config) => self.apply_config(here, config),
            Event::Fetch { .. } => self.send_fetch(nodes, node, here, event),
            Event::CheckFetch(check) => self.check_fetch(nodes, node, here, check),
            Event::RecordFetch(record) => self.record_fetch(here, record),
            Event::Fetched { .. } => self.process_response(nodes, node, here, event),
            _ => return None,
        })
    }

    /// Takes a step of the model. A leader goes by the min.insync.replicas that it has said it uses.
    pub(crate) fn advance_as_configured(&mut self, action: &Action) -> Result<(), Refusal> {
        if let Some(broker) = reader_of_min_isr(action)
            && let Some(&Some(min_isr)) = self.kafka.min_isr.get(usize::from(broker))
        {
            return advance_with_min_isr(&mut self.state, broker, min_isr, action, &self.config);
        }
        advance(&mut self.state, action, &self.config)
    }

    fn restart(
        &mut self,
        nodes: &Nodes,
        node: NodeId,
        here: BrokerId,
        log_end: Option<i64>,
        event: &Event,
    ) -> Option<Result<(), Reason>> {
        if let Some(applied) = self.state.broker(here)?.applied {
            self.kafka.resumes_at[usize::from(here)] = applied;
        }
        self.finish_append(here, log_end.unwrap_or(0));
        self.state.brokers.get_mut(usize::from(here))?.incarnation = nodes.incarnation(node).saturating_sub(1);
        Some(self.follow(nodes, node, event).map(|()| {
            self.kafka.fetches.restarted(here);
            self.kafka.min_isr[usize::from(here)] = None;
        }))
    }

    /// Compares a change with the last entry of the metadata log.
    fn check_decided(&self, change: &Change) -> Result<(), Reason> {
        // An `elect` has the same fields.
        let shown = |change| Event::Elect { unclean: false, metadata_offset: 0, change };
        let due = shown(Change { tp: self.tp, state: decided(&self.names, &self.state) });
        let is = as_compared(&self.names, &due, &shown(change.clone()));
        difference(&due, &is).map_or(Ok(()), |why| Err(Reason::new(why)))
    }

    /// Kafka may write a partition's change more than once. Each copy starts a partition epoch.
    /// They are all in one batch, so nobody sees the states between them.
    fn register_with_repeats(&mut self, nodes: &Nodes, node: NodeId, event: &Event) -> Result<(), Reason> {
        let mut once = event.clone();
        if let Event::Register { changes, .. } = &mut once {
            let copies = changes.len();
            changes.dedup();
            if changes.len() > 1 {
                return Err(Reason::new("a registration must not make two different changes to a partition"));
            }
            // Each copy that elects a leader or removes a replica starts a leader epoch too.
            let before = decided(&self.names, &self.state);
            let starts_leader_epoch = changes.iter().any(|Change { state, .. }| {
                state.leader != before.leader || state.replicas.len() < before.replicas.len()
            });
            for _ in 1..copies {
                self.next_epoch(nodes).leader_epoch += u32::from(starts_leader_epoch);
            }
        }
        self.take(nodes, node, &once)
    }

    fn apply_config(&mut self, here: BrokerId, config: &ApplyConfig) -> Result<(), Reason> {
        self.check_min_isr(here, config.min_isr)?;
        self.kafka.min_isr[usize::from(here)] = Some(config.min_isr);
        Ok(())
    }

    /// Checks that a broker does not go back behind what its previous incarnation has applied.
    fn check_resumes(&self, here: BrokerId, metadata_offset: i64) -> Result<(), Reason> {
        match self.names.index(metadata_offset) {
            Some(index) if index < self.kafka.resumes_at[usize::from(here)] => {
                Err(Reason::new("the broker had applied later metadata before it stopped"))
            }
            _ => Ok(()),
        }
    }

    /// Checks that a leader has applied the configuration of its last metadata, before it applies more.
    fn check_configured(&self, here: BrokerId) -> Result<(), Reason> {
        self.kafka.min_isr[usize::from(here)].map_or(Ok(()), |min_isr| self.check_min_isr(here, min_isr))
    }

    fn check_min_isr(&self, here: BrokerId, min_isr: u32) -> Result<(), Reason> {
        match self.state.view(here).filter(|view| view.leader == Some(here) && view.min_isr != min_isr) {
            Some(view) => Err(Reason::new(format!(
                "the leader uses min.insync.replicas={min_isr}, but its metadata says {}",
                view.min_isr
            ))),
            None => Ok(()),
        }
    }
}

//! The trace so far, and the replicas. An oracle follows the trace, and a replica takes a step if the model of Kafka
//! allows it in the oracle's state.
//!
//! The replicas avoid the known defects of Kafka's brokers, so a lost record is the controller's fault.

use bellwether_model::kafka::Protocol;
use bellwether_model::replication::{
    Acks, Action, Batch, BrokerId, EpochRuns, Log as _, State, high_watermark_limit, step,
};
use bellwether_model_tests::scenarios::record;
use bellwether_oracle::{Oracle, PartitionOracle, event_of};
use bellwether_trace::{ErrorCode, Event, FetchRequest, FetchResult, Line, NodeId, TopicPartition};
use serde_json::{from_value, json};

use super::kafka::Proposal;

pub struct Replicas {
    oracle: Oracle,
    pub lines: Vec<Line>,
    /// Whether the oracle has rejected the last line. No step can follow it.
    pub rejected: bool,
}

/// A method that returns `None` has found a step impossible, and has left out the steps after it.
impl Replicas {
    pub fn new() -> Self {
        Replicas { oracle: Oracle::with_rules(Protocol::Kafka44.rules()), lines: Vec::new(), rejected: false }
    }

    pub fn emit(&mut self, node: NodeId, event: Event) {
        if !self.rejected {
            record(&mut self.lines, node, event);
            self.rejected = self.lines.last().is_some_and(|line| self.oracle.step(0, line).is_err());
        }
    }

    /// The partition's state, and the node's place in it.
    fn replica(&self, tp: TopicPartition, node: NodeId) -> Option<(&State<EpochRuns>, BrokerId)> {
        let partition = self.oracle.partition(tp)?;
        Some((partition.state(), partition.names_and_config().0.replica(node)?))
    }

    fn leader(&self, tp: TopicPartition, node: NodeId) -> Option<(&State<EpochRuns>, BrokerId)> {
        self.replica(tp, node).filter(|(state, broker)| state.leads(*broker))
    }

    /// The events that these actions would have, one after the other. An impossible action has none.
    fn events(&self, tp: TopicPartition, actions: &[Action]) -> Vec<Event> {
        let Some(partition) = self.oracle.partition(tp) else { return Vec::new() };
        let ((names, config), mut last, mut events) = (partition.names_and_config(), None, Vec::new());
        for action in actions {
            let before = last.as_ref().unwrap_or(partition.state());
            if let Ok(after) = step(before, action, config) {
                events.extend(event_of(tp, names, self.oracle.nodes(), config, before, action, &after));
                last = Some(after);
            }
        }
        events
    }

    fn take(&mut self, tp: TopicPartition, node: NodeId, action: Action) -> Option<&Event> {
        self.emit(node, self.events(tp, &[action]).pop()?);
        self.lines.last().map(|line| &line.event)
    }

    pub fn restart(&mut self, partitions: &[TopicPartition], node: NodeId, clean: bool, lost: u32) {
        let recovered = |tp: &TopicPartition| {
            let (state, broker) = self.replica(*tp, node)?;
            let replica = state.broker(broker)?;
            let keep = replica.log.end().saturating_sub(if clean { 0 } else { lost });
            let crash = Action::Crash { broker, keep, high_watermark: replica.high_watermark.min(keep) };
            match self.events(*tp, &[crash, Action::Restart { broker }]).pop()? {
                Event::Start { mut logs, .. } => logs.pop(),
                _ => None,
            }
        };
        self.emit(node, Event::Start { logs: partitions.iter().filter_map(recovered).collect(), clean });
    }

    /// A leader skips no leader epoch: see `specs/findings/reelected-leader.md`.
    pub fn apply(&mut self, tp: TopicPartition, node: NodeId) -> Option<()> {
        while !self.rejected {
            let (state, broker) = self.replica(tp, node)?;
            let (names, last) = (self.oracle.partition(tp)?.names_and_config().0, state.metadata.last_index());
            if state.broker(broker)?.applied == Some(last) {
                break;
            }
            let led = state.view(broker).filter(|_| state.leads(broker)).map_or(u32::MAX, |view| view.leader_epoch);
            let next = (state.metadata.base..).zip(&state.metadata.entries).find(|(_, entry)| entry.leader_epoch > led);
            // Several entries may come from one batch.
            let index = names.index(names.offset(next.map_or(last, |(index, _)| index)))?;
            self.take(tp, node, Action::Apply { broker, index })?;
        }
        Some(())
    }

    pub fn produce(&mut self, tp: TopicPartition, node: NodeId) -> Option<()> {
        let (state, broker) = self.leader(tp, node)?;
        let batch = Batch { producer: 0, first: state.used.records, count: 1 };
        self.take(tp, node, Action::Produce { broker, acks: Acks::All, batch }).map(drop)
    }

    pub fn commit(&mut self, tp: TopicPartition, node: NodeId) -> Option<()> {
        let (state, broker) = self.leader(tp, node)?;
        let (_, config) = self.oracle.partition(tp).map(PartitionOracle::names_and_config)?;
        let (to, waiting) = (high_watermark_limit(state, broker, config), state.broker(broker)?.waiting.clone());
        self.take(tp, node, Action::HighWatermark { broker, to })?;
        let mut acks = waiting.into_iter().map(|end| Action::Ack { broker, end, error: ErrorCode::None });
        acks.try_for_each(|ack| self.take(tp, node, ack).map(drop))
    }

    /// The model's events for a whole fetch, unless the leader knows that the follower has everything.
    fn whole_fetch(&self, tp: TopicPartition, node: NodeId) -> Option<Vec<Event>> {
        let (state, follower) = self.replica(tp, node).filter(|(state, broker)| state.is_assigned(*broker))?;
        let leader = state.view(follower)?.leader.filter(|leader| *leader != follower && state.leads(*leader))?;
        let (own, other) = (state.broker(follower)?, state.broker(leader)?);
        let (end, known) = (other.log.end(), other.remote[usize::from(follower)]);
        let is_idle = known.is_some_and(|known| (known.end, known.incarnation) == (end, own.incarnation));
        let actions = [
            Action::Fetch { follower, leader },
            Action::Receive { follower, leader, nth: 0 },
            Action::Respond { follower, leader, nth: 0, end },
            Action::Fetched { follower, leader, nth: 0 },
        ];
        (!is_idle).then(|| self.events(tp, &actions))
    }

    /// In a trace of Kafka, the leader's part of a fetch has other events than in the model.
    pub fn fetch(&mut self, tp: TopicPartition, node: NodeId) -> anyhow::Result<()> {
        let events = self.whole_fetch(tp, node).unwrap_or_default();
        let [fetch, Event::Receive { answer, .. }, respond @ .., fetched] = &events[..] else { return Ok(()) };
        let Event::Fetch { leader, leader_epoch, fetch_offset, last_fetched_epoch, broker_epoch, .. } = *fetch else {
            return Ok(());
        };
        let (end, high_watermark) = match (answer, respond) {
            (FetchResult::Error(_), _) => return Ok(()),
            (_, [Event::Respond { end, high_watermark, .. }]) => (*end, *high_watermark),
            _ => (fetch_offset, -1),
        };
        let request = FetchRequest { leader_epoch, fetch_offset, last_fetched_epoch };
        let fields = json!({
            "tp": tp, "follower": node, "request": request, "broker_epoch": broker_epoch,
            "waited": false, "answer": answer, "end": end, "high_watermark": high_watermark, "recorded": true,
        });
        self.emit(node, fetch.clone());
        self.emit(leader, Event::CheckFetch(serde::Deserialize::deserialize(&fields)?));
        if *answer == FetchResult::Ok {
            self.emit(leader, Event::RecordFetch(from_value(fields)?));
        }
        self.emit(node, fetched.clone());
        Ok(())
    }

    /// A leader first applies the metadata of its last change: see `specs/findings/dropped-proposal.md`.
    pub fn propose(&mut self, tp: TopicPartition, node: NodeId, follower: NodeId, add: bool) -> Option<Proposal> {
        let ((state, broker), (_, follower)) = (self.leader(tp, node)?, self.replica(tp, follower)?);
        let (own, view) = (state.broker(broker)?, state.view(broker)?);
        if own.isr.contains(follower) == add || own.partition_epoch != view.partition_epoch {
            return None;
        }
        let isr = if add { own.isr.with(follower) } else { own.isr.without(follower) };
        let broker_epoch = self.oracle.nodes().broker_epoch(node, own.incarnation);
        match self.take(tp, node, Action::ProposeIsr { broker, isr })?.clone() {
            Event::ProposeIsr { leader_epoch, partition_epoch, isr, .. } => {
                Some(Proposal { tp, broker: node, broker_epoch, leader_epoch, partition_epoch, isr })
            }
            _ => None,
        }
    }

    pub fn learn(&mut self, tp: TopicPartition, node: NodeId) -> Option<()> {
        let (state, broker) = self.replica(tp, node)?;
        state.broker(broker)?.alter?;
        self.take(tp, node, Action::LearnIsr { broker }).map(drop)
    }

    /// Whether a leader goes by a lower min.insync.replicas than the controller.
    pub fn has_lower_minimum(&self, tp: TopicPartition, node: NodeId) -> bool {
        self.leader(tp, node).is_some_and(|(state, broker)| step::min_isr(state, broker) < state.controller().min_isr())
    }
}

//! The coordinators of one partition of `__transaction_state`: what they have stored, and what is in effect.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_model::replication::EpochRuns;
use bellwether_model::rules::Rules;
use bellwether_model::transactions::epochs::Entry;
use bellwether_model::transactions::guards;
use bellwether_trace::{
    Event, IntoMap as _, Invariant, NodeId, Producer, TxnEnd, TxnError, TxnLoad, TxnOutcome, TxnState,
};

use super::super::format_1::Format1;
use super::super::ledger::Position;
use super::super::partition::{PartitionOracle, Reason};
use super::super::unchecked::{ADOPTED_TRANSACTIONS, LATE_LOAD, Skipped};
use super::steps::{Before, decision, describe, entry, is_same_transaction};
use super::{Checked, guard, need, transactional_id};

/// All coordinators of one partition.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Coordinators {
    /// The records that any leader has appended for each transactional id. None is a tombstone.
    records: BTreeMap<String, Vec<(Position, Option<TxnState>)>>,
    /// The last batch that a leader has committed.
    committed: Position,
    nodes: BTreeMap<NodeId, Coordinator>,
    /// The high watermark of each leader, by node and leader epoch.
    led: BTreeMap<(NodeId, i64), i64>,
    /// The latest of the coordinators that have stopped.
    stopped: Option<Coordinator>,
    /// A coordinator has loaded a log that lacks committed records.
    pub lost: bool,
}

/// The coordinator on one node.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Coordinator {
    leader_epoch: i32,
    states: BTreeMap<String, TxnState>,
    retry_epochs: BTreeMap<String, i16>,
    /// For each id, the sender of the last EndTxn that has taken effect here.
    ended: BTreeMap<String, Producer>,
    /// The step whose `produce` must follow.
    due: Option<(String, Event)>,
    /// Steps that are appended, but have not taken effect yet.
    pending: BTreeMap<String, (Position, Event)>,
}

/// The state that a step stores, unless it deletes the id.
pub(super) fn stored_by(event: &Event) -> Option<&TxnState> {
    let outcome = match event {
        Event::TxnInit(e) => &e.outcome,
        Event::TxnAdd(e) => &e.outcome,
        Event::TxnEnd(e) => &e.outcome,
        Event::TxnTimeout(e) | Event::TxnComplete(e) => return Some(&e.state),
        _ => return None,
    };
    if let TxnOutcome::Stores(state) = outcome { Some(state) } else { None }
}

impl Coordinators {
    /// The epoch of a node's coordinator, and its state of a transactional id.
    pub(super) fn state(&self, node: NodeId, id: &str) -> Option<(i32, &TxnState)> {
        let coordinator = self.nodes.get(&node)?;
        Some((coordinator.leader_epoch, coordinator.states.get(id)?))
    }

    /// The coordinator with the highest epoch so far.
    fn latest(&self) -> Option<&Coordinator> {
        self.stopped.iter().chain(self.nodes.values()).max_by_key(|coordinator| coordinator.leader_epoch)
    }

    /// The state of a transactional id at the latest coordinator.
    pub(super) fn current(&self, id: &str) -> Option<&TxnState> {
        self.latest()?.states.get(id)
    }

    /// Whether a later coordinator than this node's has begun to serve.
    pub(super) fn has_successor(&self, node: NodeId) -> bool {
        self.nodes.get(&node).zip(self.latest()).is_some_and(|(own, latest)| own.leader_epoch < latest.leader_epoch)
    }

    /// Whether the latest coordinator has another state than this node's, which does not allow the event's response.
    pub(super) fn contradicts(
        &self,
        rules: Rules,
        node: NodeId,
        event: &Event,
        own_id: bool,
        format_1: Format1,
    ) -> bool {
        let Some((latest, id)) = self.latest().zip(transactional_id(event)) else { return false };
        let (state, retry_epoch) = (latest.states.get(id), latest.retry_epochs.get(id).copied());
        state != self.state(node, id).map(|(_, own)| own)
            && !matches!(event, Event::TxnEnd(e) if latest.fences_zombie(e))
            && Before { state, pending: false, retry_epoch, own_id, rules, format_1 }.judge(event).is_err()
    }

    fn stop(&mut self, node: NodeId) {
        let stopped = self.stopped.take().into_iter().chain(self.nodes.remove(&node));
        self.stopped = stopped.max_by_key(|coordinator| coordinator.leader_epoch);
    }

    /// The coordinator that takes a step on a node, in this leader epoch if the event names one.
    fn serving(&mut self, rules: Rules, node: NodeId, leader_epoch: Option<i32>) -> Result<&mut Coordinator, Reason> {
        let loaded = self.nodes.get(&node).map(|coordinator| coordinator.leader_epoch);
        // No leader has the epoch -1.
        let due = leader_epoch.or(loaded).unwrap_or(-1);
        guard(guards::may_serve(rules, loaded, Some(due)), "no coordinator has loaded this partition here")?;
        Ok(self.nodes.entry(node).or_default())
    }

    /// Handles the events of the partition's replicas.
    pub(super) fn replicated(&mut self, partition: &PartitionOracle, node: NodeId, event: &Event) -> Checked {
        match *event {
            Event::Start { .. } => {
                self.stop(node);
                self.led.retain(|(leader, _), _| *leader != node);
            }
            Event::Apply { high_watermark, .. } | Event::HighWatermark { high_watermark, .. } => {
                self.led.extend(partition.leads_in(node).map(|epoch| ((node, epoch.into()), high_watermark)));
            }
            Event::Produce { leader_epoch, base_offset, log_end, .. } => {
                let coordinator = self.serving(partition.config.rules, node, Some(leader_epoch))?;
                let due = coordinator.due.take().filter(|_| log_end - base_offset == 1);
                let (id, step) = due.ok_or_else(|| Reason::new("no step of the coordinator explains these records"))?;
                let position = Position { end: log_end, leader_epoch };
                let record = (position, stored_by(&step).cloned());
                coordinator.pending.insert(id.clone(), (position, step));
                self.records.entry(id).or_default().push(record);
            }
            _ => {}
        }
        Ok(())
    }

    /// Checks an event of a coordinator. For `txn-stored`, returns the step that takes effect. `own_id` is
    /// [`Before::own_id`].
    pub(super) fn step(
        &mut self,
        partition: &PartitionOracle,
        node: NodeId,
        event: &Event,
        own_id: bool,
        format_1: Format1,
        skipped: &mut Skipped,
    ) -> Result<Option<Event>, Reason> {
        if let Event::TxnLoad(load) = event {
            return self.load(partition, node, load, skipped).map(|()| None);
        }
        let rules = partition.config.rules;
        let coordinator = self.serving(rules, node, None)?;
        match event {
            Event::TxnUnload { .. } => self.stop(node),
            Event::TxnRefused { .. } => need(coordinator.due.take().is_some(), "no append was pending")?,
            _ if coordinator.due.is_some() => return Err(Reason::new("the previous change is not in the log yet")),
            Event::TxnEnd(e) if coordinator.fences_zombie(e) => {}
            Event::TxnStored(e) => {
                let pending = coordinator.pending.remove(&e.id);
                let (position, step) = pending.ok_or_else(|| Reason::new("no change of this id is pending"))?;
                let high_watermark = self.led.get(&(node, position.leader_epoch.into())).copied().unwrap_or(0);
                let committed = guards::may_act(rules, position.end, high_watermark);
                guard(committed, "the change is not below the high watermark")?;
                self.committed = self.committed.max(position);
                self.nodes.entry(node).or_default().apply(&e.id, &step);
                return Ok(Some(step));
            }
            _ => {
                let id = transactional_id(event).unwrap_or_default();
                let (state, pending) = (coordinator.states.get(id), coordinator.pending.contains_key(id));
                let retry_epoch = coordinator.retry_epochs.get(id).copied();
                Before { state, pending, retry_epoch, own_id, rules, format_1 }.judge(event)?;
                if stored_by(event).is_some() || matches!(event, Event::TxnExpire(_)) {
                    coordinator.due = Some((id.to_owned(), event.clone()));
                }
            }
        }
        Ok(None)
    }

    fn load(&mut self, partition: &PartitionOracle, node: NodeId, load: &TxnLoad, skipped: &mut Skipped) -> Checked {
        let (rules, leader_epoch) = (partition.config.rules, load.leader_epoch);
        need(!self.nodes.contains_key(&node), "the previous coordinator has not unloaded the partition")?;
        let Some(&high_watermark) = self.led.get(&(node, leader_epoch.into())) else {
            return Err(Reason::new(format!("the node is not the leader in epoch {leader_epoch}")));
        };
        guard(guards::may_act_on_loaded(rules, load.log_end, high_watermark), "what it has read is not all committed")?;
        need(load.transactions.is_sorted_by(|a, b| a.id < b.id), "transactional ids must be sorted and unique")?;
        let states = load.transactions.iter().map(|txn| (txn.id.clone(), txn.state.clone())).into_map();
        // If the node has lost leadership in the meantime, its log may have changed since the coordinator read it.
        if partition.leads_in(node).map(i64::from) == Some(leader_epoch.into())
            && let Some(broker) = partition.names.replica(node).and_then(|b| partition.state.broker(b))
        {
            let last = Position::last_of(&broker.log);
            guard(guards::may_serve(rules, load.log_end, last.end), "it has not read the log to its end")?;
            self.lost |= self.committed.leader_epoch < leader_epoch && !self.committed.is_in(&broker.log);
            if last.end <= high_watermark {
                self.committed = self.committed.max(last);
            }
            let has_gaps = partition.gaps.uncertain_below(node, self.lost) > 0;
            if !self.compare(rules, &broker.log, has_gaps, &states)? {
                self.lost = true;
                skipped.insert(ADOPTED_TRANSACTIONS);
            }
        } else if !self.records.is_empty() || !states.is_empty() {
            skipped.insert(LATE_LOAD);
        }
        for txn in &load.transactions {
            let resumed = guards::may_take_over(rules, txn.state.phase.into(), txn.resumes);
            guard(resumed, "exactly the decided transactions must get their markers again")?;
        }
        self.stopped.take_if(|stopped| stopped.leader_epoch <= leader_epoch);
        self.nodes.insert(node, Coordinator { leader_epoch, states, ..Coordinator::default() });
        Ok(())
    }

    /// Checks that a new coordinator has found what is in its log. If the log `has_gaps`, another transaction than
    /// the last record's is taken as given, and the result is false.
    fn compare(
        &self,
        rules: Rules,
        log: &EpochRuns,
        has_gaps: bool,
        found: &BTreeMap<String, TxnState>,
    ) -> Result<bool, Reason> {
        let mut is_exact = true;
        for id in self.records.keys().chain(found.keys()).collect::<BTreeSet<_>>() {
            let last = self.records.get(id).and_then(|records| records.iter().rfind(|(at, _)| at.is_in(log)));
            let (due, found) = (last.and_then(|(_, state)| state.as_ref()), found.get(id));
            if let Some((due, found)) = due.zip(found).filter(|(due, found)| is_same_transaction(due, found)) {
                check_loaded(rules, id, entry(due), entry(found))?;
            } else if has_gaps {
                is_exact &= found == due;
            } else if let Err(rule) = guards::may_serve(rules, found, due) {
                let why = format!("for {id}, the log has {}", due.map_or("nothing".into(), describe));
                let decided = due.and_then(decision).is_some();
                return Err(Reason::named(if decided { Invariant::TxnOutcomeKept.id() } else { rule.id() }, why));
            }
        }
        Ok(is_exact)
    }
}

/// Checks that a new coordinator has the producer ids and the previous epoch of a record.
fn check_loaded(rules: Rules, id: &str, logged: Entry, found: Entry) -> Checked {
    // With transaction.version 0, records have no field for the previous epoch, nor for the next producer id.
    let shortened = Entry { next_id: logged.previous_epoch.and(logged.next_id), ..logged };
    let is_right = |rules| [logged, shortened, logged.loaded(rules)].contains(&found);
    if is_right(rules) {
        return Ok(());
    }
    let verdict = guards::broken_rule(rules, is_right).map_or(guards::may_serve(rules, found, logged), Err);
    guard(verdict, format!("for {id}, the log has another previous epoch, or other producer ids"))
}

impl Coordinator {
    /// Whether a request is fenced that has the epoch of a retry, although nothing else shows it to be one. The model's
    /// producers all use one protocol, so there the epoch is enough. deviation[broker.txn-zombie-retry]
    fn fences_zombie(&self, e: &TxnEnd) -> bool {
        let next = e.producer.epoch.checked_add(1).map(|epoch| Producer { epoch, ..e.producer });
        let is_of_successor = |s: &TxnState| Some(s.producer) == next && s.previous_epoch != Some(e.producer.epoch);
        e.outcome == TxnOutcome::Refuses(TxnError::ProducerFenced)
            && self.states.get(&e.id).is_some_and(is_of_successor)
            && self.ended.get(&e.id) != Some(&e.producer)
    }

    /// A committed step takes effect.
    fn apply(&mut self, id: &str, step: &Event) {
        if let Event::TxnEnd(e) = step {
            self.ended.insert(id.to_owned(), e.producer);
        }
        let (before, retry_epoch) = (self.states.remove(id), self.retry_epochs.remove(id));
        let retry_epoch = before.as_ref().and_then(|before| before.previous_epoch).or(retry_epoch);
        let Some(state) = stored_by(step) else { return };
        let retry_epoch = match (step, decision(state)) {
            (Event::TxnInit(e), None) => e.producer.map(|claimed| claimed.epoch),
            (_, Some(_)) => before.map(|b| b.producer.epoch).filter(|was| *was != state.producer.epoch).or(retry_epoch),
            _ => retry_epoch,
        };
        self.retry_epochs.extend(retry_epoch.map(|epoch| (id.to_owned(), epoch)));
        self.states.insert(id.to_owned(), state.clone());
    }
}

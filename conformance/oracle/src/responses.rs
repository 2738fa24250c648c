//! Follows the responses that group and transaction coordinators give from memory, until clients are told.
//!
//! A response is judged at its event, where it is decided. The result counts only when the response is sent: at once,
//! or at the `coordinator-release` of a response that was held.
//!
//! An outdated response is rejected if its event comes after the successor's in the merged trace. That does not rely
//! on clocks. A confirmation is a chain of messages from the decision to every later coordinator, so a confirmed
//! response comes first in every order that Lamport times allow.

use std::collections::BTreeMap;

use bellwether_trace::{Event, Line, NodeId, TopicPartition, TxnAdd, TxnEnd, TxnInit, TxnOutcome};

use crate::partition::Reason;
use crate::{Oracle, Rejection, unchecked};

/// The responses that coordinators hold, by their node and partition.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Held {
    /// The number of a response whose event comes next.
    announced: BTreeMap<(NodeId, TopicPartition), u64>,
    /// Each response by its number, with the reason why it must not be sent, if there is one.
    waiting: BTreeMap<(NodeId, TopicPartition, u64), (Event, Option<Reason>)>,
}

impl Held {
    /// A node has lost its memory.
    pub(super) fn started(&mut self, node: NodeId) {
        self.announced.retain(|(holder, _), _| *holder != node);
        self.waiting.retain(|(holder, ..), _| *holder != node);
    }
}

/// Whether the event stands for a response that no append backs.
pub(super) fn is_from_memory(event: &Event) -> bool {
    match event {
        Event::OffsetFetch(_) | Event::TxnVerify(_) => true,
        Event::TxnInit(TxnInit { outcome, .. })
        | Event::TxnAdd(TxnAdd { outcome, .. })
        | Event::TxnEnd(TxnEnd { outcome, .. }) => !matches!(outcome, TxnOutcome::Stores(_)),
        _ => false,
    }
}

impl Oracle {
    /// Checks a `coordinator-hold` or a `coordinator-release` of the response with this number.
    pub(super) fn confirm(
        &mut self,
        file: usize,
        line: &Line,
        tp: TopicPartition,
        number: u64,
    ) -> Result<(), Rejection> {
        if self.nodes.is_deleted(tp.topic) {
            return Ok(());
        }
        let node = line.n;
        let has_coordinators = self.groups.contains_key(&tp) || self.transactions.is_state_partition(tp);
        let checked = match (&line.event, self.held.waiting.remove(&(node, tp, number))) {
            _ if !has_coordinators => Err(Reason::new("the partition has no coordinators")),
            _ if self.held.announced.contains_key(&(node, tp)) => Err(Reason::new(NO_RESPONSE)),
            (Event::CoordinatorHold(_), None) => {
                self.held.announced.insert((node, tp), number);
                Ok(())
            }
            (Event::CoordinatorHold(_), Some(_)) => Err(Reason::new("another held response has this number")),
            (_, Some((response, outdated))) => self.tell(tp, &response, outdated),
            (_, None) => Err(Reason::new("the coordinator holds no response with this number")),
        };
        checked.map_err(|why| Rejection::of(tp, why))?;
        self.coverage.outcome(line.event.name(), "");
        self.remember(file, line, &[tp]);
        Ok(())
    }

    /// Takes any accepted step of a coordinator. `outdated` says why the step's response must not be sent.
    pub(super) fn respond(&mut self, tp: TopicPartition, line: &Line, outdated: Option<Reason>) -> Result<(), Reason> {
        let (node, event) = (line.n, &line.event);
        if matches!(event, Event::GroupUnload { .. } | Event::TxnUnload { .. }) {
            self.held.waiting.retain(|(holder, of, _), _| (*holder, *of) != (node, tp));
        }
        match (self.held.announced.remove(&(node, tp)), is_from_memory(event)) {
            (Some(number), true) => _ = self.held.waiting.insert((node, tp, number), (event.clone(), outdated)),
            (Some(_), false) => return Err(Reason::new(NO_RESPONSE)),
            (None, true) => return self.tell(tp, event, outdated),
            (None, false) => {}
        }
        Ok(())
    }

    /// A response leaves its coordinator.
    fn tell(&mut self, tp: TopicPartition, response: &Event, outdated: Option<Reason>) -> Result<(), Reason> {
        if let Some(why) = outdated {
            // An unclean election may choose a replica that the coordinator had no reason to ask.
            if !self.partitions.get(&tp).is_some_and(|log| log.had_unclean_election()) {
                return Err(why);
            }
            self.coverage.unchecked.insert(unchecked::UNCLEAN_SUCCESSOR);
        }
        self.transactions.told(response);
        Ok(())
    }
}

const NO_RESPONSE: &str = "a response from memory must follow `coordinator-hold`";

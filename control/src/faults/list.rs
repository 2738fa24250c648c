//! The list of faults, and what follows when several apply to one node.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bellwether_trace::NodeId;
use serde_json::Value;
use tokio::task::AbortHandle;

use crate::error::Error;
use crate::fields::Values;
use crate::requests::Armed;
use crate::target::{NodeFault, Party};

const MAX_FAULTS: usize = 1000;

#[derive(Default)]
pub(super) struct List {
    /// Ids are never reused, so one test cannot clear the next test's fault.
    last_id: u64,
    pub(super) entries: BTreeMap<u64, Entry>,
}

pub(super) struct Entry {
    pub(super) values: Values,
    pub(super) effect: Effect,
    /// Ends the fault after `for_ms`.
    pub(super) timer: Option<AbortHandle>,
}

#[derive(Clone)]
pub(super) enum Effect {
    /// The parts that are still in effect, each with its node. A cut has one for each party and direction.
    Nodes(Vec<(NodeId, NodeFault)>),
    Requests(Arc<Armed>),
}

impl Drop for Entry {
    fn drop(&mut self) {
        if let Some(timer) = &self.timer {
            timer.abort();
        }
    }
}

impl Entry {
    fn is_active(&self) -> bool {
        match &self.effect {
            Effect::Nodes(parts) => !parts.is_empty(),
            Effect::Requests(armed) => armed.is_active(),
        }
    }

    pub(super) fn takes_down(&self) -> bool {
        matches!(&self.effect, Effect::Nodes(parts) if parts.iter().any(|(_, part)| is_down(*part)))
    }

    pub(super) fn show(&self, id: u64) -> Value {
        let struck = if let Effect::Requests(armed) = &self.effect { armed.struck() } else { 0 };
        show(id, self.values.clone(), struck, self.is_active())
    }
}

pub(super) fn show(id: u64, mut values: Values, struck: u64, active: bool) -> Value {
    values.set("id", id);
    values.set("struck", struck);
    values.set("active", active);
    values.0.into()
}

impl List {
    pub(super) fn next_id(&self) -> u64 {
        self.last_id + 1
    }

    pub(super) fn take_id(&mut self) -> u64 {
        self.last_id += 1;
        self.last_id
    }

    pub(super) fn has_issued(&self, id: u64) -> bool {
        (1..=self.last_id).contains(&id)
    }

    pub(super) fn get(&self, id: u64) -> Result<&Entry, Error> {
        self.entries.get(&id).ok_or_else(|| match self.has_issued(id) {
            true => Error::NotFound(format!("fault {id} is not listed: it was cleared, or happened only once")),
            false => Error::NotFound(format!("there is no fault {id}")),
        })
    }

    pub(super) fn check_room(&self) -> Result<(), Error> {
        if self.entries.len() >= MAX_FAULTS && self.entries.values().all(Entry::is_active) {
            return Err(Error::Refused(format!("{MAX_FAULTS} faults are active; clear some first")));
        }
        Ok(())
    }

    /// Removes the oldest fault that has ended, if the list is full.
    pub(super) fn make_room(&mut self) -> Option<u64> {
        if self.entries.len() < MAX_FAULTS {
            return None;
        }
        let id = *self.entries.iter().find(|(_, entry)| !entry.is_active())?.0;
        self.entries.remove(&id).map(|_| id)
    }

    /// The strongest listed part with the same effect as `part`, ignoring the fault with the id `except`.
    pub(super) fn cover(&self, node: NodeId, part: NodeFault, except: Option<u64>) -> Option<NodeFault> {
        let others = self.entries.iter().filter(|(id, _)| Some(**id) != except);
        let covers = others.filter_map(|(_, entry)| match &entry.effect {
            Effect::Nodes(parts) => parts.iter().find(|(of, other)| subject(*of, *other) == subject(node, part)),
            Effect::Requests(_) => None,
        });
        covers.map(|(_, cover)| *cover).reduce(stronger)
    }

    /// Records that this effect on a node has ended, for all faults that include the effect.
    pub(super) fn healed(&mut self, node: NodeId, healed: NodeFault) {
        for entry in self.entries.values_mut() {
            if let Effect::Nodes(parts) = &mut entry.effect {
                parts.retain(|(of, part)| subject(*of, *part) != subject(node, healed));
            }
        }
    }
}

pub(super) fn is_down(fault: NodeFault) -> bool {
    matches!(fault, NodeFault::Stop | NodeFault::Kill | NodeFault::PowerCut | NodeFault::LostDisk)
}

/// What a part acts on. Parts with the same subject overlap: healing one would heal the other.
fn subject(node: NodeId, part: NodeFault) -> (NodeId, NodeFault) {
    match part {
        NodeFault::Kill | NodeFault::PowerCut | NodeFault::LostDisk => (node, NodeFault::Stop),
        NodeFault::DiskSlow(_) => (node, NodeFault::DiskSlow(Duration::ZERO)),
        NodeFault::CutFrom(Party::Node(sender)) => (sender, NodeFault::CutTo(Party::Node(node))),
        _ => (node, part),
    }
}

/// Which of two overlapping parts takes effect: the slower disk, or else the newer part.
pub(super) fn stronger(older: NodeFault, newer: NodeFault) -> NodeFault {
    match (older, newer) {
        (NodeFault::DiskSlow(a), NodeFault::DiskSlow(b)) => NodeFault::DiskSlow(a.max(b)),
        _ => newer,
    }
}

//! The responses of share coordinators to one leader's reads. The leader must serve from one of them, and not from an
//! outdated one.

use std::collections::VecDeque;

use bellwether_model::rules::Rules;
use bellwether_model::shares::guards::may_send_state;
use bellwether_trace::NodeId;

use super::stored::Stored;
use super::{Checked, guard};

/// How many different responses are kept. The leader loads the response to its last read, but duplicates of earlier
/// reads can reach the coordinator after that.
const KEPT: usize = 16;

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Read {
    /// The value of [`super::Shares::steps`] at the read.
    pub(super) at: u64,
    pub(super) found: Stored,
    /// The coordinator, if a successor had committed another state by then.
    pub(super) outdated_on: Option<NodeId>,
}

/// The reads since the leader last dropped its state, the latest first.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Reads(VecDeque<Read>);

impl Reads {
    pub(super) fn add(&mut self, read: Read) {
        self.0.retain(|earlier| (&earlier.found, earlier.outdated_on) != (&read.found, read.outdated_on));
        self.0.truncate(KEPT - 1);
        self.0.push_front(read);
    }

    pub(super) fn latest(&self) -> Option<&Stored> {
        self.0.front().map(|read| &read.found)
    }

    /// A coordinator has committed a read, and so has followed the rule. After an unclean election, even a deposed one
    /// can do that.
    pub(super) fn committed(&mut self, node: NodeId) {
        self.0.iter_mut().filter(|read| read.outdated_on == Some(node)).for_each(|read| read.outdated_on = None);
    }

    /// Whether the leader may have got a response that `fits` what it does. `None` if no read fits.
    pub(super) fn check(&self, rules: Rules, fits: impl Fn(&Read) -> bool) -> Option<Checked> {
        let is_outdated = self.0.iter().filter(|read| fits(read)).map(|read| read.outdated_on.is_some()).min()?;
        let why = "the leader has this state from a deposed share coordinator, whose successor had stored another";
        Some(guard(may_send_state(rules, is_outdated), why))
    }
}

//! The actions of the model. A request that is not late is sent, handled and responded to in one step.

use super::state::Call;
use crate::groups::{self, MemberId};

/// An action. A process has the number of its consumer in the group.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Action {
    /// A step of the model of groups, other than processing a record or committing an offset.
    Group(groups::Action),
    /// A process reads the next input of a partition, and writes its output in a transaction.
    Transform { member: MemberId, partition: u8 },
    /// A producer sends a request.
    Send { member: MemberId, call: Call },
    /// A producer's request is delayed in the network. The producer will send it again.
    Delay { member: MemberId, call: Call },
    /// The delayed request arrives. Nobody receives the response.
    Arrive { member: MemberId },
    /// A process whose producer was fenced starts another one (InitProducerId).
    Init { member: MemberId },
    /// The output or the offsets get the marker of a process's transaction. The last marker completes the transaction.
    Marker { member: MemberId, log: u8 },
    /// The transaction coordinator aborts a transaction that has been open for too long.
    Timeout { member: MemberId },
    /// Another broker becomes the transaction coordinator.
    Failover,
}

impl Action {
    /// The names of all kinds of actions, in the order of [`Action::kind`].
    pub const NAMES: &[&str] = &[
        "group",
        "fetch-offset",
        "transform",
        "send-offsets",
        "commit",
        "abort",
        "delay",
        "arrive",
        "init",
        "marker",
        "timeout",
        "failover",
        "bump",
    ];

    /// See [`groups::Action::without_memory`].
    pub(crate) fn without_memory(self) -> Action {
        if let Action::Group(action) = self { Action::Group(action.without_memory()) } else { self }
    }

    /// The index of its kind in [`Action::NAMES`].
    pub fn kind(&self) -> usize {
        match self {
            Action::Group(groups::Action::Resume { .. } | groups::Action::ResumeDeposed { .. }) => 1,
            Action::Group(_) => 0,
            Action::Transform { .. } => 2,
            Action::Send { call: Call::Bump, .. } => 12,
            Action::Send { call, .. } => 3 + *call as usize,
            Action::Delay { .. } => 6,
            Action::Arrive { .. } => 7,
            Action::Init { .. } => 8,
            Action::Marker { .. } => 9,
            Action::Timeout { .. } => 10,
            Action::Failover => 11,
        }
    }
}

//! For the actions of each model: which are faults, and whose delay would hold them back.

use crate::compaction::{self, Compaction};
use crate::engine::liveness::{Fairness, Live as _};
use crate::engine::paths::{Role, Simulated};
use crate::exactly_once::state::{Call, Stage};
use crate::exactly_once::{self, ExactlyOnce};
use crate::groups::{self, Groups};
use crate::quorum::{self, Quorum};
use crate::replication::kafka::{KafkaAction, KafkaReplication, OwnStep};
use crate::replication::{self, Replication};
use crate::shares::{self, Shares};
use crate::transactions::{self, Transactions};

// The numbers of brokers, voters and clients are lower than these.
/// The controller, or a coordinator.
const SERVER: u8 = 8;
/// The producers of a model that does not number them.
const PRODUCER: u8 = 9;
/// Added to the number of a message that is late, or of its sender.
const LATE: u8 = 16;

fn step(node: u8) -> Role {
    Role { node, is_fault: false }
}

fn fault(node: u8) -> Role {
    Role { node, is_fault: true }
}

/// A step that is a fault unless recovery needs it, as a timeout is.
fn fault_unless(fairness: Fairness, node: u8) -> Role {
    Role { node, is_fault: !matches!(fairness, Fairness::Fair(_)) }
}

impl Simulated for Replication {
    fn role(&self, state: &replication::Packed, action: &replication::Action) -> Role {
        use replication::Action::*;
        match *action {
            Elect { .. } | Reassign { .. } | Configure { .. } | Unregister { .. } | CutPower { .. } => fault(SERVER),
            Crash { broker, .. } | ShutDown { broker, .. } | LoseLog { broker, .. } | Resume { broker, .. } => {
                fault(broker)
            }
            Fence { broker, .. }
            | Stop { broker, .. }
            | Unfence { broker }
            | ProposeIsr { broker, .. }
            | Fetch { follower: broker, .. } => fault_unless(self.fairness(state, action), broker),
            // Writes are spread over the path like faults. Otherwise all of them would come first.
            Produce { .. } | Duplicate { .. } | OutOfOrder { .. } | Reject { .. } => fault(PRODUCER),
            AlterAgain { broker, .. } => fault(LATE + broker),
            Receive { follower, nth, .. } | Respond { follower, nth, .. } | Fetched { follower, nth, .. } => {
                if nth == 0 { step(follower) } else { fault(LATE + follower) }
            }
            Register { broker, .. }
            | AlterPartition { broker, .. }
            | LearnIsr { broker }
            | Restart { broker }
            | Apply { broker, .. }
            | Ack { broker, .. }
            | HighWatermark { broker, .. }
            | Read { broker, .. }
            | Delete { broker, .. }
            | Validate { broker } => step(broker),
        }
    }
}

impl Simulated for KafkaReplication {
    fn role(&self, state: &Self::State, action: &KafkaAction) -> Role {
        match *action {
            KafkaAction::Shared(action) => self.shared.role(&state.shared, &action),
            KafkaAction::Own(OwnStep::BumpEpoch | OwnStep::ReassignOnly { .. }) => fault(SERVER),
            KafkaAction::Own(
                OwnStep::FetchWithoutEpoch { follower: node, .. } | OwnStep::ApplyConfig { broker: node },
            ) => step(node),
            KafkaAction::Check(_) | KafkaAction::Record(_) | KafkaAction::Own(OwnStep::ElectLater { .. }) => {
                step(SERVER)
            }
        }
    }
}

impl Simulated for Quorum {
    fn role(&self, state: &quorum::State, action: &quorum::Action) -> Role {
        use quorum::Action::*;
        match *action {
            Vote { call } | Announce { call } | Fetch { call, .. } => match call.delivery {
                quorum::Delivery::Answered => step(call.from.max(call.to) * 8 + call.from.min(call.to)),
                _ => fault(call.from),
            },
            Arrive { nth } => fault(LATE + nth),
            // Once a node stands for election, another one's timeout would mostly spoil the election.
            Prospect { node } => Role { node, is_fault: self.nodes().any(|any| state.node(any).epoch() > 0) },
            Flush { node } | Activate { node } | Retire { node } => step(node),
            Decide { node } | GiveUp { node } | Snapshot { node, .. } | Change { node, .. } => fault(node),
            Resign { node } | Crash { node, .. } | Wipe { node } => fault(node),
            Stop { .. } | Cut { .. } | Wait | Calm => fault(SERVER),
        }
    }
}

impl Simulated for Groups {
    fn role(&self, state: &Self::State, action: &groups::Action) -> Role {
        use groups::Action::*;
        match *action {
            Replicate | Load => step(SERVER),
            Failover { .. } | Depose { .. } | Retain | Deposed(_) => fault(SERVER),
            CompleteJoin => fault_unless(self.fairness(state, action), SERVER),
            Expire { member } => fault_unless(self.fairness(state, action), member),
            Arrive { member, .. } => fault(LATE + member),
            Enter { member }
            | Leave { member }
            | Crash { member }
            | Lose { member }
            | Subscribe { member, .. }
            | Delay { member, .. }
            | DelaySync { member, .. } => fault(member),
            Join { member }
            | Sync { member, .. }
            | Heartbeat { member, .. }
            | Receive { member }
            | Reconcile { member }
            | Resume { member, .. }
            | ResumeDeposed { member, .. }
            | Process { member, .. }
            | Commit { member, .. } => step(member),
        }
    }

    fn may_enter(&self, state: &Self::State) -> bool {
        state.group.epoch <= groups::properties::MOST_EPOCHS
    }
}

impl Simulated for Transactions {
    fn role(&self, state: &transactions::State, action: &transactions::Action) -> Role {
        use transactions::Action::*;
        match *action {
            Complete | Replicate | Look | Read => step(SERVER),
            Marker { partition } => step(SERVER + partition),
            Init { producer } | Begin { producer } | Add { producer, .. } | Produce { producer, .. } => step(producer),
            Start { producer } | End { producer, .. } => fault_unless(self.fairness(state, action), producer),
            Timeout => fault_unless(self.fairness(state, action), SERVER),
            Crash { producer } | Bump { producer } => fault(producer),
            Arrive { nth } => fault(LATE + nth),
            Delay { .. } | Forget { .. } | Failover | Interrupt { .. } | Elect { .. } | Restore | Depose { .. } => {
                fault(SERVER)
            }
            Deposed { .. } => step(LATE),
        }
    }

    fn may_enter(&self, state: &transactions::State) -> bool {
        state.txn.epoch <= transactions::properties::MOST_EPOCHS
    }
}

impl Simulated for Shares {
    fn role(&self, state: &Self::State, action: &shares::Action) -> Role {
        use shares::Action::*;
        match *action {
            Produce | EndTransaction { .. } => step(PRODUCER),
            Commit | InitializeAdded | AppendRead { .. } | LoadFromDeposed { .. } => step(SERVER),
            Store { nth } | Answer { nth } | Append { nth } => step(LATE + nth),
            Open { member, .. } | Fetch { member, .. } => step(member),
            Load { broker } | Skip { broker } | Resign { broker } => step(SERVER + broker),
            Acknowledge { member, .. } | Close { member } => fault_unless(self.fairness(state, action), member),
            Expire { broker, .. } => fault_unless(self.fairness(state, action), SERVER + broker),
            ReleaseAgain { .. } | Misfire { .. } | Unload { .. } | Fail { .. } | Repeat { .. } => fault(SERVER),
            Delete { .. } | Elect | Reset { .. } | InitializeAgain | FailOver { .. } => fault(SERVER),
        }
    }
}

impl Simulated for Compaction {
    fn role(&self, _: &Self::State, action: &compaction::Action) -> Role {
        use compaction::Action::*;
        match *action {
            Produce { .. } => step(PRODUCER),
            Fetch { broker } | Clean { broker, .. } | Expire { broker, .. } => step(broker),
            Interrupt { broker, .. }
            | Shrink { broker }
            | Elect { broker }
            | Crash { broker, .. }
            | Wipe { broker }
            | Remove { broker }
            | Add { broker, .. }
            | Delete { broker, .. } => fault(broker),
        }
    }
}

impl Simulated for ExactlyOnce {
    fn role(&self, state: &Self::State, action: &exactly_once::Action) -> Role {
        use exactly_once::Action::*;
        match *action {
            Group(action) => self.groups.role(&state.group, &action),
            Transform { member, .. } | Init { member } => step(member),
            Send { member, call: Call::Bump } if state.process(member).stage != Stage::Bumping => fault(member),
            Send { member, .. } | Timeout { member } => fault_unless(self.fairness(state, action), member),
            Marker { log, .. } => step(SERVER + log),
            Arrive { member } => fault(LATE + member),
            Delay { .. } | Failover => fault(SERVER),
        }
    }

    fn may_enter(&self, state: &Self::State) -> bool {
        self.groups.may_enter(&state.group)
    }
}

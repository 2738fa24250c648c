//! The actions of the model.

/// What the network does to a request and its response. A lost request changes nothing, so it needs no step.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Delivery {
    /// The request is handled and its response is received, all in this step.
    Answered,
    /// The request is handled, and the response is lost.
    Unanswered,
    /// The request is delayed. Its sender stops waiting, and may repeat it. When it arrives, nobody receives the
    /// response.
    LateRequest,
    /// The request is handled, and the response is delayed.
    LateAnswer,
    /// The receiver grants a vote, and crashes before the vote is on disk.
    Interrupted,
}

/// A request from one node to another.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Call {
    /// The sender.
    pub from: u8,
    /// The receiver.
    pub to: u8,
    /// What the network does to the request.
    pub delivery: Delivery,
}

/// One step.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs, reason = "the variants explain their fields")]
pub enum Action {
    /// A node starts a round of pre-votes.
    Prospect { node: u8 },
    /// A node ends its round of pre-votes without a majority.
    GiveUp { node: u8 },
    /// A node asks a voter for its pre-vote or vote. With a majority of pre-votes the node becomes a candidate, and
    /// with a majority of votes the leader.
    Vote { call: Call },
    /// A leader sends BeginQuorumEpoch to a voter or, after it has resigned, EndQuorumEpoch.
    Announce { call: Call },
    /// A replica fetches, and the leader commits what it can. The response leaves out the last `withheld` records.
    Fetch { call: Call, withheld: u8 },
    /// A late message arrives.
    Arrive { nth: u8 },
    /// A node flushes its log. A leader commits what it can.
    Flush { node: u8 },
    /// A leader replays its committed records and becomes the active controller.
    Activate { node: u8 },
    /// An active controller appends a metadata record, which the model calls a decision.
    Decide { node: u8 },
    /// A leader adds the node `voter` to the voters, or removes it if it already is a voter.
    Change { node: u8, voter: u8 },
    /// A node replaces the records below `offset` with a snapshot.
    Snapshot { node: u8, offset: u8 },
    /// A leader stops leading.
    Resign { node: u8 },
    /// A resigned leader moves to the next epoch.
    Retire { node: u8 },
    /// A node crashes, loses the last `lost` of its unflushed records, and starts again.
    Crash { node: u8, lost: u8 },
    /// A node starts again with an empty disk.
    Wipe { node: u8 },
    /// A node stops for good.
    Stop { node: u8 },
    /// Messages in one direction are lost for good.
    Cut { from: u8, to: u8 },
    /// Nothing happens. This action keeps a state whose next step the bound forbids from counting as a deadlock. The
    /// convergence check decides whether such a state is stuck.
    Wait,
    /// Faults stop, and recovery begins. Only the convergence check takes this step.
    Calm,
}

impl Action {
    /// The names of the kinds of actions that are explored.
    pub const NAMES: [&str; 18] = [
        "prospect", "give-up", "vote", "announce", "fetch", "arrive", "flush", "activate", "decide", "change",
        "snapshot", "resign", "retire", "crash", "wipe", "stop", "cut", "wait",
    ];

    /// The index of its kind in [`Action::NAMES`].
    pub fn kind(&self) -> usize {
        match self {
            Action::Prospect { .. } => 0,
            Action::GiveUp { .. } => 1,
            Action::Vote { .. } => 2,
            Action::Announce { .. } => 3,
            Action::Fetch { .. } => 4,
            Action::Arrive { .. } => 5,
            Action::Flush { .. } => 6,
            Action::Activate { .. } => 7,
            Action::Decide { .. } => 8,
            Action::Change { .. } => 9,
            Action::Snapshot { .. } => 10,
            Action::Resign { .. } => 11,
            Action::Retire { .. } => 12,
            Action::Crash { .. } => 13,
            Action::Wipe { .. } => 14,
            Action::Stop { .. } => 15,
            Action::Cut { .. } => 16,
            Action::Wait | Action::Calm => 17,
        }
    }
}

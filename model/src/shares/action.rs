//! The actions of the model, each an atomic step.
//!
//! A member's request is sent and handled in one step. A leader's write to the share coordinator takes three steps: the
//! leader sends it together with the change, the coordinator stores it, and the leader receives the response.

/// How a member acknowledges a record.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Acknowledgement {
    Accept,
    Release,
    Reject,
    Renew,
}

/// An action. `nth` is an index into the writes in flight.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Action {
    /// A batch is appended to the log.
    Produce,
    /// The open transaction ends.
    EndTransaction { commit: bool },
    /// The log loses its records below an offset.
    Delete { below: u8 },
    /// A member joins the group, and opens a share session with a broker that believes it leads.
    Open { member: u8, broker: u8 },
    /// A member fetches. The leader reads its log from the next fetch offset up to the end of some batch.
    Fetch { member: u8, until: u8 },
    /// A member acknowledges a record that it was given.
    Acknowledge { member: u8, offset: u8, kind: Acknowledgement },
    /// A copy of a member's earlier release arrives.
    ReleaseAgain { member: u8, offset: u8 },
    /// A member leaves or crashes, which ends its share session.
    Close { member: u8 },
    /// A leader reads the stored state (ReadShareGroupState).
    Load { broker: u8 },
    /// A leader without share sessions drops its state.
    Unload { broker: u8 },
    /// A leader finds that its next fetch offset is below the start of the log.
    Skip { broker: u8 },
    /// A lock expires.
    Expire { broker: u8, offset: u8 },
    /// A timer runs although it was cancelled.
    Misfire { broker: u8, offset: u8 },
    /// The other broker becomes the leader. The former one does not know yet.
    Elect,
    /// A former leader learns of the election, or crashes.
    Resign { broker: u8 },
    /// The share coordinator handles a write (WriteShareGroupState).
    Store { nth: u8 },
    /// The leader receives the share coordinator's response.
    Answer { nth: u8 },
    /// The leader gets an error instead, before or after the write was stored.
    Fail { nth: u8 },
    /// The leader sends a write again. The first copy can arrive at any later time.
    Repeat { nth: u8 },
    /// An administrator sets the start offset (AlterShareGroupOffsets).
    Reset { to: u8 },
    /// A copy of the last InitializeShareGroupState arrives.
    InitializeAgain,
    /// The group coordinator finds a partition that was added to the topic, and has its state initialised.
    InitializeAdded,
    /// The share coordinator appends a write, but does not commit it yet.
    Append { nth: u8 },
    /// The share coordinator appends the epoch of a leader that reads, but does not commit it yet.
    AppendRead { broker: u8 },
    /// The share coordinator's oldest uncommitted batch is committed.
    Commit,
    /// Another share coordinator takes over, with `keep` of the uncommitted batches. The former one does not know.
    FailOver { keep: u8 },
    /// A leader reads the state from the deposed share coordinator.
    LoadFromDeposed { broker: u8 },
}

impl Action {
    /// The names of all kinds of actions, in the order of [`Action::kind`].
    pub const NAMES: [&str; 29] = [
        "produce",
        "end-transaction",
        "delete",
        "open",
        "fetch",
        "accept",
        "release",
        "reject",
        "renew",
        "release-again",
        "close",
        "load",
        "unload",
        "skip",
        "expire",
        "misfire",
        "elect",
        "resign",
        "store",
        "answer",
        "fail",
        "repeat",
        "reset",
        "initialize-again",
        "initialize-added",
        "append",
        "append-read",
        "commit",
        "fail-over",
    ];

    /// The index of its kind in [`Action::NAMES`].
    pub fn kind(&self) -> usize {
        match self {
            Action::Produce => 0,
            Action::EndTransaction { .. } => 1,
            Action::Delete { .. } => 2,
            Action::Open { .. } => 3,
            Action::Fetch { .. } => 4,
            Action::Acknowledge { kind, .. } => 5 + *kind as usize,
            Action::ReleaseAgain { .. } => 9,
            Action::Close { .. } => 10,
            Action::Load { .. } | Action::LoadFromDeposed { .. } => 11,
            Action::Unload { .. } => 12,
            Action::Skip { .. } => 13,
            Action::Expire { .. } => 14,
            Action::Misfire { .. } => 15,
            Action::Elect => 16,
            Action::Resign { .. } => 17,
            Action::Store { .. } => 18,
            Action::Answer { .. } => 19,
            Action::Fail { .. } => 20,
            Action::Repeat { .. } => 21,
            Action::Reset { .. } => 22,
            Action::InitializeAgain => 23,
            Action::InitializeAdded => 24,
            Action::Append { .. } => 25,
            Action::AppendRead { .. } => 26,
            Action::Commit => 27,
            Action::FailOver { .. } => 28,
        }
    }
}

//! The actions of the model, each an atomic step.

use super::state::Record;

/// An action.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Action {
    /// The leader appends a producer's record, or the marker of the open transaction.
    Produce { record: Record },
    /// A follower copies the leader's next record. If it has caught up, it joins the ISR.
    Fetch { broker: u8 },
    /// A replica cleans its log below an offset.
    Clean { broker: u8, below: u8 },
    /// Like `Clean`, but the cleaner stops when it has rewritten the log up to `until`.
    Interrupt { broker: u8, below: u8, until: u8 },
    /// A replica removes a tombstone or a marker, because delete.retention.ms has passed.
    Expire { broker: u8, offset: u8 },
    /// A follower leaves the ISR. It is away for as long as it does not fetch.
    Shrink { broker: u8 },
    /// Another member of the ISR becomes the leader, and all replicas truncate to its log.
    Elect { broker: u8 },
    /// A broker restarts, with the records below `end`.
    Crash { broker: u8, end: u8 },
    /// A follower restarts with an empty disk.
    Wipe { broker: u8 },
    /// A follower is reassigned away.
    Remove { broker: u8 },
    /// A broker becomes a replica. With `keeps`, it has missed its removal, and does not delete its old log.
    Add { broker: u8, keeps: bool },
    /// Retention or DeleteRecords moves the start of a replica's log.
    Delete { broker: u8, below: u8 },
}

impl Action {
    /// The names of all kinds of actions, in the order of [`Action::kind`].
    pub const NAMES: [&str; 12] = [
        "produce",
        "fetch",
        "clean",
        "interrupt",
        "expire",
        "shrink",
        "elect",
        "crash",
        "wipe",
        "remove",
        "add",
        "delete",
    ];

    /// The index of its kind in [`Action::NAMES`].
    pub fn kind(&self) -> usize {
        match self {
            Action::Produce { .. } => 0,
            Action::Fetch { .. } => 1,
            Action::Clean { .. } => 2,
            Action::Interrupt { .. } => 3,
            Action::Expire { .. } => 4,
            Action::Shrink { .. } => 5,
            Action::Elect { .. } => 6,
            Action::Crash { .. } => 7,
            Action::Wipe { .. } => 8,
            Action::Remove { .. } => 9,
            Action::Add { .. } => 10,
            Action::Delete { .. } => 11,
        }
    }
}

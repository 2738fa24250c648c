//! The messages inside a step. Model-based tests need them to write a path as a trace. States alone do not show them
//! all: a rejected request changes nothing, and nobody receives the response to a late message.

use bellwether_trace::TxnError;

use super::guards::{Marker, Reply};

/// One message of a step, and what its receiver does with it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the fields are named as those of a late message are")]
pub enum Fact {
    /// InitProducerId. The epoch is 0 unless a producer bumps its own.
    Init { epoch: u8, reply: Reply },
    /// AddPartitionsToTxn, from a producer or a leader.
    Add { epoch: u8, partition: u8, reply: Reply },
    /// Before KIP-890: a partition's leader verifies that the partition is in the transaction.
    Verify { epoch: u8, partition: u8, reply: Reply },
    /// EndTxn.
    End { epoch: u8, commit: bool, reply: Reply },
    /// A record reaches its leader. `asks` is the error if the leader rejects the record, and otherwise whether the
    /// leader asks the coordinator first.
    Ask { epoch: u8, partition: u8, asks: Result<bool, TxnError> },
    /// The leader appends the record, recognises it as a duplicate, or rejects it.
    Append { epoch: u8, partition: u8, input: u8, outcome: Result<Appended, TxnError> },
    /// A marker reaches its leader.
    Marker { partition: u8, marker: Marker, commit: bool, outcome: Result<(), TxnError> },
    /// A new coordinator takes over. `loaded` says whether it reads its log before it serves requests.
    Serve { loaded: bool },
    /// A fetch returns. The flags say whether it has records above the last stable offset, and aborted records that the
    /// response does not list as aborted.
    Read { unstable: bool, unlisted: bool },
}

impl Fact {
    /// The coordinator's reply, if the message is a request to it.
    pub fn reply(&self) -> Option<Reply> {
        match *self {
            Fact::Init { reply, .. }
            | Fact::Add { reply, .. }
            | Fact::Verify { reply, .. }
            | Fact::End { reply, .. } => Some(reply),
            _ => None,
        }
    }
}

/// What becomes of a record that is not refused.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Appended {
    /// The record opens a transaction in the partition.
    Opens,
    /// The record joins the open transaction.
    Joins,
    /// The partition already has the record.
    Duplicate {
        /// Its transaction is still open there.
        open: bool,
    },
}

//! What happens inside a step. States do not show it all: a refusal changes nothing, and nobody hears the answer to a
//! late message. Tests need it to write a path as a trace.

use bellwether_trace::TxnError;

use super::guards::{Marker, Reply};

/// One message of a step, and what its receiver does with it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the fields are named as those of a late message are")]
pub enum Fact {
    /// InitProducerId.
    Init { reply: Reply },
    /// AddPartitionsToTxn, from a producer or a leader.
    Add { epoch: u8, partition: u8, reply: Reply },
    /// A leader's question in the older protocol.
    Verify { epoch: u8, partition: u8, reply: Reply },
    /// EndTxn.
    End { epoch: u8, commit: bool, reply: Reply },
    /// A record reaches its leader, which refuses it, or says whether it asks the coordinator.
    Ask { epoch: u8, partition: u8, asks: Result<bool, TxnError> },
    /// The leader goes on with the record.
    Append { epoch: u8, partition: u8, input: u8, outcome: Result<Appended, TxnError> },
    /// A marker reaches its leader.
    Marker { partition: u8, marker: Marker, commit: bool, outcome: Result<(), TxnError> },
    /// A new coordinator begins to answer, with or without what is in its log.
    Serve { loaded: bool },
    /// A fetch is answered. It may return records that are not stable, or aborted ones that it does not list.
    Read { unstable: bool, unlisted: bool },
}

/// What becomes of a record that is not refused.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Appended {
    /// It opens a transaction in the partition.
    Opens,
    /// It joins the open one.
    Joins,
    /// The partition has it already.
    Duplicate {
        /// Its transaction is still open there.
        open: bool,
    },
}

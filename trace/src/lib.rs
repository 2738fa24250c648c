//! Trace events, rule ids and invariant ids: the names shared by the model, the broker and the oracle.
//!
//! This crate is the leaf of the workspace. The model and the broker both depend on it, and neither depends on the
//! other. It has no protocol logic and does no IO: the caller writes the lines to a file, and `bellwether-oracle`
//! decides whether they are valid.
//!
//! - An [`Event`] is one atomic step of the protocol, and a [`Line`] is an event with its node and its Lamport time.
//! - A trace file is a [`Header`] and then one line for each event, in NDJSON. [`write_header`] and [`write_line`]
//!   produce it, and [`parse_header`] and [`parse_line`] read it.
//! - [`Rule`] and [`Invariant`] list the protocol's guards and properties, each with a permanent id.
//!
//! ```
//! use bellwether_trace::{Event, TopicId, TopicPartition, parse_line, write_line};
//!
//! let tp = TopicPartition { topic: TopicId(7), partition: 0 };
//! let event = Event::HighWatermark { tp, high_watermark: 42 };
//!
//! // Node 1 writes the first event of its file, at Lamport time 1000.
//! let mut out = Vec::new();
//! write_line(&mut out, 1, 0, 1000, &event);
//! let text = String::from_utf8(out)?;
//! assert!(text.starts_with(r#"{"n":1,"s":0,"l":1000,"e":"high-watermark""#));
//!
//! let line = parse_line(&text)?;
//! assert_eq!((line.n, line.event), (1, event));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod codec;
mod compaction;
mod coordinator;
mod event;
mod group;
mod ids;
mod into_map;
mod kafka;
mod quorum;
mod registry;
mod request;
#[cfg(test)]
mod schema;
mod share;
mod transaction;

pub use codec::{FORMAT, Header, Line, ParseError, parse_header, parse_line, write_header, write_line};
pub use compaction::{Clean, CleanOffset, DiscardLog};
pub use coordinator::HeldResponse;
pub use event::{Change, EpochStart, ErrorCode, Event, IsrMember, PartitionState, RecoveredLog};
pub use group::{
    GroupAssign, GroupAssignment, GroupDelete, GroupGeneration, GroupHeartbeat, GroupJoin, GroupJoined, GroupLoad,
    GroupMember, GroupName, GroupOffset, GroupOwners, GroupRemove, GroupReply, GroupStable, GroupSubscribe, GroupSync,
    GroupUpgrade, Joining, LoadedGroup, LoadedMember, OffsetCommit, OffsetDelete, OffsetFetch, StableFetch, Status,
    Subscribed, Target,
};
pub use ids::{NodeId, TopicId, TopicPartition};
pub use into_map::IntoMap;
pub use kafka::{Activate, ApplyConfig, BumpEpoch, CheckFetch, Launch, RecordFetch, Recover};
pub use quorum::{
    Election, LogEnd, QuorumAppend, QuorumEpoch, QuorumFetch, QuorumFetched, QuorumLearn, QuorumPrefix, QuorumRole,
    QuorumStart, QuorumVote, QuorumVoters, QuorumWin, ReplicaKey,
};
pub use registry::{Invariant, Judge, Kind, Rule};
pub use request::{FetchEffect, FetchRequest, FetchResult, ProducerBatch};
pub use share::{
    Acknowledgement, RecordState, ShareAction, ShareCall, ShareGroup, ShareGroupChange, ShareLoad, ShareSession,
    ShareStep, ShareStore, ShareView, StateRange,
};
pub use transaction::{
    AbortedTxn, LoadedTxn, MarkerOutcome, Producer, TxnAdd, TxnAppend, TxnAsk, TxnChange, TxnEnd, TxnError, TxnForget,
    TxnInit, TxnLoad, TxnMarker, TxnName, TxnOffsetCommit, TxnOutcome, TxnPartition, TxnPhase, TxnRead, TxnState,
    TxnVerify,
};

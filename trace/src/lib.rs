//! Trace events, rule ids and invariant ids: the names shared by the model, the broker and the oracle.
//!
//! This crate is the leaf of the workspace. It has names and a codec, but no protocol logic. The model and the broker
//! both depend on it, and neither depends on the other.

mod codec;
mod event;
mod group;
mod ids;
mod into_map;
mod quorum;
mod registry;
mod request;
mod share;
mod transaction;

pub use codec::{FORMAT, Header, Line, ParseError, parse_header, parse_line, write_header, write_line};
pub use event::{Change, EpochStart, ErrorCode, Event, IsrMember, PartitionState, RecoveredLog};
pub use group::{
    GroupDelete, GroupGeneration, GroupHeartbeat, GroupJoin, GroupLoad, GroupMember, GroupName, GroupOffset,
    GroupRemove, GroupReply, GroupStable, GroupSync, GroupUpgrade, Joining, LoadedGroup, LoadedMember, OffsetCommit,
    OffsetDelete, OffsetFetch, Status, Target,
};
pub use ids::{NodeId, TopicId, TopicPartition};
#[doc(hidden)]
pub use into_map::IntoMap;
pub use quorum::{
    Election, LogEnd, QuorumAppend, QuorumEpoch, QuorumFetch, QuorumFetched, QuorumLearn, QuorumPrefix, QuorumRole,
    QuorumStart, QuorumVote, QuorumVoters, QuorumWin, ReplicaKey,
};
pub use registry::{Invariant, Judge, Kind, Rule};
pub use request::{FetchAnswer, FetchEffect, FetchRequest, ProducerBatch};
pub use share::{
    Acknowledgement, RecordState, ShareAction, ShareCall, ShareGroup, ShareGroupChange, ShareLoad, ShareSession,
    ShareStep, ShareStore, ShareView, StateRange,
};
pub use transaction::{
    AbortedTxn, LoadedTxn, MarkerOutcome, Producer, TxnAdd, TxnAppend, TxnAsk, TxnChange, TxnEnd, TxnError, TxnForget,
    TxnInit, TxnLoad, TxnMarker, TxnName, TxnOffsetCommit, TxnOutcome, TxnPartition, TxnPhase, TxnRead, TxnState,
    TxnVerify,
};

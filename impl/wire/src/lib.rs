//! Kafka's wire protocol: frames, versions, message bodies and record batches.
//!
//! This is the only crate that uses `kafka-protocol`, and only for message *bodies*: frame headers, the version table,
//! record batches, the fetch response and the bodies that are newer than that crate are our own. Nothing from a socket
//! reaches a decoder before [`mod@bound`] has checked that every length and count lies inside the frame.

// Input from a socket or a file must never cause a panic.
#![cfg_attr(
    not(test),
    warn(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic, clippy::unreachable)
)]

pub mod api;
pub mod batch;
pub mod bound;
mod codec;
pub mod compression;
pub mod coordinator;
pub mod fetch;
pub mod frame;
pub mod messages;
pub mod metadata;
#[cfg(any(test, feature = "sample"))]
pub mod sample;
mod schema;
#[cfg(test)]
mod tests;
pub mod tree;
pub mod varint;

pub use api::{INTERNAL, RequestKind, ResponseKind, SUPPORTED, VersionRange, served};
pub use batch::{Batch, BatchError, BatchHeader};
pub use bound::LONGEST_STRING;
pub use fetch::{AbortedTransaction, FetchPartition, FetchReply, FetchTopic, NodeEndpoint, encode_fetch};
#[doc(hidden)]
pub use fetch::{encode_fetch_with_gaps, encode_share_fetch};
pub use frame::{
    LAMPORT_TAG, MAX_FRAME, Request, WireError, decode_request, decode_response, encode_request, encode_response,
    frame_len,
};
pub use kafka_protocol::error::ResponseError;
pub use kafka_protocol::messages::ApiKey;
pub use kafka_protocol::protocol::StrBytes;
pub use uuid::Uuid;

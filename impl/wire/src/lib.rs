//! Kafka's wire protocol: frames, versions, message bodies and record batches.
//!
//! The crate converts between bytes and values. It does no IO: the caller reads and writes the sockets, and matches
//! responses to requests.
//!
//! - [`encode_request`], [`decode_request`], [`encode_response`] and [`decode_response`] handle whole frames.
//! - [`RequestKind`] and [`ResponseKind`] hold the bodies in [`messages`]. [`SUPPORTED`] lists their versions.
//! - [`batch`] builds, checks and reads record batches, and [`compression`] has their codecs.
//! - [`coordinator`] and [`metadata`] have the records of Kafka's internal topics.
//! - [`tree`] reads and changes any message by its schema.
//!
//! This is the only crate that uses `kafka-protocol`, and only for message *bodies*: frame headers, the version table,
//! record batches, the fetch response and the bodies that are newer than that crate are our own. Nothing from a socket
//! reaches a decoder before [`mod@bound`] has checked that every length and count lies inside the frame.
//!
//! A request, from the client to the broker:
//!
//! ```
//! use bellwether_wire::messages::MetadataRequest;
//! use bellwether_wire::{ApiKey, RequestKind, decode_request, encode_request};
//!
//! let body = RequestKind::from(MetadataRequest::default());
//! let frame = encode_request(ApiKey::Metadata, 12, 7, Some("example"), None, &body)?;
//!
//! // The receiver reads the length prefix first, and decodes what follows it.
//! let request = decode_request(frame.slice(4..))?;
//! assert_eq!((request.correlation_id, request.client_id.as_deref()), (7, Some("example")));
//! assert!(matches!(request.body, RequestKind::Metadata(_)));
//! # Ok::<(), bellwether_wire::WireError>(())
//! ```
//!
//! A record batch, as a producer without idempotence sends it:
//!
//! ```
//! use bellwether_wire::batch;
//!
//! let bytes = batch::build(&[(Some("key".into()), Some("value".into()), 1_000)], -1, -1, -1);
//! let batches = batch::split(&bytes, true)?;
//! assert_eq!(batch::records(&batches[0])?[0].value, Some("value".into()));
//! # Ok::<(), bellwether_wire::BatchError>(())
//! ```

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
pub mod produce;
pub mod sample;
mod schema;
#[cfg(test)]
mod tests;
pub mod tree;
pub mod varint;

pub use api::{INTERNAL, RequestKind, ResponseKind, SUPPORTED, VersionRange, served};
pub use batch::{Batch, BatchError, BatchHeader};
pub use bound::LONGEST_STRING;
pub use fetch::{
    AbortedTransaction, FetchPartition, FetchReply, FetchTopic, NodeEndpoint, encode_fetch, encode_share_fetch,
};
pub use frame::{
    LAMPORT_TAG, MAX_FRAME, Request, WireError, decode_request, decode_response, encode_request, encode_response,
    frame_len,
};
pub use kafka_protocol::error::ResponseError;
pub use kafka_protocol::messages::ApiKey;
pub use kafka_protocol::protocol::StrBytes;
pub use uuid::Uuid;

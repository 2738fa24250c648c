//! A Schema Registry with the HTTP API of Confluent's, for Avro, Protobuf and JSON Schema.
//!
//! A *subject* is a list of versions, and each version names a schema by an id, which records carry. The registry is a
//! client of Kafka: all its state is one compacted topic. It opens no socket. Its caller serves HTTP, and passes each
//! request to `Registry::respond`, which does three things:
//!
//! 1. It reads what is new in the topic.
//! 2. It calls the request's route: a pure function from the state to a response and the records to write.
//! 3. It appends those records, unless another registry has written first. In that case it starts again.
//!
//! | module | holds |
//! |---|---|
//! | `json`, `format` | how each format is parsed, printed, compared and decoded |
//! | `error`, `subject`, `schema`, `settings` | the values that the API speaks of |
//! | `record`, `state` | the records of the topic, and what they add up to |
//! | `routes`, `decoder` | the API; users' records as JSON |
//! | `cluster`, `topic`, `registry` | the requests to Kafka, and the three steps |
//!
//! Users run it through the binary (`docs/schema-registry.md`).
// Input from sockets must never cause a panic.
#![cfg_attr(
    not(test),
    warn(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic, clippy::unreachable)
)]

mod cluster;
mod decoder;
mod draft;
mod error;
mod format;
mod json;
mod record;
mod registry;
mod routes;
mod schema;
mod settings;
mod state;
mod subject;
mod topic;

pub use {
    cluster::Cluster,
    decoder::{Decoded, Decoder},
    draft::Draft,
    registry::{CONTENT_TYPE, MAX_BODY, Registry, Response},
    settings::Settings,
};

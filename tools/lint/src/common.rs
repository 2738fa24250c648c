//! What several readers need.

pub(crate) mod application_files;
pub(crate) mod brokers;
pub(crate) mod client_defaults;
pub(crate) mod data;
pub(crate) mod gaps;
pub(crate) mod prefixed;
pub(crate) mod profile_layers;
pub(crate) mod streams;
pub(crate) mod trees;
pub(crate) mod unknown_tool;

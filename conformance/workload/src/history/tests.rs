//! Tests with hand-written histories, with and without an anomaly.

mod cluster;
mod groups;
mod topic;
mod transactions;

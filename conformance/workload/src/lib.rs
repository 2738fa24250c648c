//! Runs clients against a cluster that fails, and looks for anomalies in what they saw.

pub mod cluster;
pub mod history;
pub mod load;
pub mod processes;
pub mod verify;

//! Runs clients against a cluster that fails, and looks for anomalies in what they saw.

pub mod cluster;
pub mod commands;
pub mod history;
pub mod journal;
pub mod launcher;
pub mod load;
pub mod ports;
pub mod processes;
pub mod verify;

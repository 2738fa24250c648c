//! One module for each crate, or several for a large one. Written by `generate.py`.

mod answers;
mod broker;
mod conformance;
mod conformance_2;
mod control;
mod core;
mod core_2;
mod env;
mod kafka;
mod log;
mod model;
mod model_2;
mod model_3;
mod sim;
mod state;
mod sync;
mod testing;
mod trace;
mod wire;
mod wire_2;

//! End-to-end tests: real broker processes, and clients as people use them. They form one program, which is linked only
//! once and runs other tests while one is waiting.

mod admin;
mod common;
mod compaction;
mod confluent;
mod console;
mod control;
mod disk;
mod foreign_files;
mod log_start;
mod mutants;
mod quorum;
mod sigkill;
mod sigterm;
mod statements;
#[path = "../support/mod.rs"]
mod support;
mod tools;
mod transaction_files;
mod verify;

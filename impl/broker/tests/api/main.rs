//! Tests of brokers in this process, through their sockets. They form one program, which is linked only once and runs
//! other tests while one is waiting.
#![allow(clippy::disallowed_methods, clippy::disallowed_types, reason = "tests run in the real world")]

#[path = "../common/mod.rs"]
mod common;

mod acls;
mod admin;
mod compaction;
mod configs;
mod confirmation;
mod disk;
mod fetch;
mod follower_reads;
mod groups;
mod growth;
mod life;
mod limits;
mod listeners;
mod logs;
mod messages;
mod offsets_topic;
mod order;
mod produce_fetch;
mod quorum;
mod throttles;
mod tools;
mod topics;
mod versions;

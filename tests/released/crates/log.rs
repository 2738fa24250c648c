//! Released items of `bellwether_log`. Written by `generate.py`.

use bellwether_log::{ActiveProducer, CleanError, Cleaned, Cleaning, Compaction, CompactionRun, FlushJob, Leftovers, LogConfig, LogError, ProducerStates, Recovery, Slice, Step, TimestampOffset};
use bellwether_wire::{BatchError, BatchHeader};
use std::fmt::{Debug, Display};
use std::hash::{Hash};
use std::path::{Path};

const _: fn() = || {
    type This = ActiveProducer;
    literal!(This = This { producer_id: i64, epoch: i16, last_sequence: i32, last_timestamp: i64, coordinator_epoch: i32, txn_first_offset: i64 });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    same!(This, bellwether_state::ActiveProducer);
};
const _: fn() = || {
    type This = bellwether_log::Checkpoints;
    literal!(This = This { recovery_point: i64, log_start: i64 }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = CleanError;
    exhaustive!(This = This: Stopped | Log | TooManyKeys | TooLarge);
    units!(This: Stopped);
    let _: fn(LogError) -> This = This::Log;
    let _: fn(i64) -> This = This::TooManyKeys;
    let _: fn(i64) -> This = This::TooLarge;
    implements!(This: Debug + Display + std::error::Error + From<LogError> + Send + Sync);
};
const _: fn() = || { type This = Cleaned; implements!(This: Debug + Send + Sync); };
const _: fn() = || {
    type This = Cleaning;
    let _: fn(&mut This, Step<'_>) -> Result<(), CleanError> = This::read_keys;
    let _: fn(&This) -> i64 = This::end;
    let _: fn(&mut This, Step<'_>) -> Result<Option<Cleaned>, CleanError> = This::next;
    implements!(This: Send + Sync);
    same!(Cleaning, CompactionRun);
};
const _: fn() = || { type This = Compaction; literal!(This = This { now: i64, delete_retention_ms: i64, key_bytes: u64 }); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || {
    type This = CompactionRun;
    let _: fn(&mut This, Step<'_>) -> Result<(), CleanError> = This::read_keys;
    let _: fn(&This) -> i64 = This::end;
    let _: fn(&mut This, Step<'_>) -> Result<Option<Cleaned>, CleanError> = This::next;
    implements!(This: Send + Sync);
};
const _: fn() = || { let _: &str = bellwether_log::DELETED; };
const _: fn() = || {
    type This = bellwether_log::EpochCache;
    { fn f(a0: impl std::iter::IntoIterator<Item = (i32, i64)>) -> This { This::from_entries(a0) } }
    let _: fn(&mut This, i32, i64) -> bool = This::assign;
    let _: fn(&This) -> Option<i32> = This::latest;
    let _: fn(&This, i32, i64) -> Option<(i32, i64)> = This::end_for;
    let _: fn(&This, i64) -> Option<i32> = This::epoch_at;
    let _: fn(&mut This, i64) -> bool = This::truncate_end;
    let _: fn(&mut This, i64) -> bool = This::truncate_start;
    let _: fn(&mut This) = This::clear;
    let _: fn(&This) -> &[(i32, i64)] = This::entries;
    implements!(This: Clone + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
    same!(This, bellwether_state::EpochCache);
};
const _: fn() = || { type This = FlushJob; let _: fn(&This) -> Result<(), LogError> = This::run; implements!(This: Debug + Send + Sync); };
const _: fn() = || { type This = Leftovers; let _: fn(This) = This::remove; let _: fn(&This) -> bool = This::is_empty; implements!(This: Debug + Default + Send + Sync); };
const _: fn() = || {
    type This = bellwether_log::Log;
    let _: fn(LogConfig) -> This = This::memory;
    let _: fn(&Path, LogConfig) -> Result<(This, Recovery), LogError> = This::open;
    let _: fn(&Path, LogConfig, bellwether_log::Checkpoints) -> Result<(This, Recovery), LogError> = This::open_at;
    let _: fn(&mut This, LogConfig) = This::set_config;
    let _: fn(&This) -> LogConfig = This::config;
    let _: fn(&This) -> i64 = This::start_offset;
    let _: fn(&This) -> i64 = This::end_offset;
    let _: fn(&This) -> i64 = This::recovery_point;
    let _: fn(&This) -> u64 = This::size;
    let _: fn(&This) -> Vec<bellwether_log::SegmentInfo> = This::segments;
    let _: fn(&mut This, &bellwether_wire::Batch, i64, i32) -> Result<(), LogError> = This::append;
    let _: fn(&mut This, u64) = This::reserve;
    let _: fn(&mut This) -> Result<(), LogError> = This::roll;
    let _: fn(&mut This, i64) -> Result<i64, LogError> = This::truncate;
    let _: fn(&mut This, i64, i32) -> Result<(), LogError> = This::fill_to;
    let _: fn(&mut This, i64) -> Result<(), LogError> = This::reset;
    let _: fn(&mut This, i64) -> Result<bool, LogError> = This::advance_start;
    let _: fn(&This, i64, i64, usize, bool) -> Result<Slice, LogError> = This::read;
    let _: fn(&This, i64, i64) -> Result<u64, LogError> = This::bytes_between;
    { fn f(a0: &This, a1: i64) -> impl Iterator<Item = Result<BatchHeader, LogError>> + '_ { This::headers(a0, a1) } }
    let _: fn(&This, i64) -> Result<Option<TimestampOffset>, LogError> = This::offset_for_timestamp;
    let _: fn(&This) -> Result<Option<TimestampOffset>, LogError> = This::max_timestamp;
    let _: fn(&mut This) -> Result<ProducerStates, LogError> = This::producers;
    let _: fn(&mut This, i64) = This::expire_producers;
    let _: fn(&This, i64, i64, Compaction, &ProducerStates) -> Option<Cleaning> = This::cleaning;
    let _: fn(&mut This, Cleaned) -> Result<Option<Leftovers>, LogError> = This::swap;
    let _: fn(&This, &Cleaning) -> bool = This::has;
    let _: fn(&This, i64) -> Result<Vec<i64>, LogError> = This::first_timestamps;
    let _: fn(&mut This, &[(i32, i64)]) -> Result<(), LogError> = This::set_epochs;
    let _: fn(&mut This) -> Result<(), LogError> = This::flush;
    let _: fn(&This) -> bool = This::has_unflushed_segments;
    let _: fn(&This, bool) -> Option<FlushJob> = This::flush_job;
    let _: fn(&This) -> Option<FlushJob> = This::sync_job;
    let _: fn(&mut This, &FlushJob) = This::flushed;
    let _: fn(This) -> Result<(), LogError> = This::close;
    let _: fn(&mut This) -> Result<(), LogError> = This::delete;
    let _: fn(&mut This) -> Leftovers = This::take_leftovers;
    implements!(This: Debug + Send + Sync);
    let _: fn(&mut This, i64, i32) -> Result<(), LogError> = This::extend_to;
    let _: fn(&This, i64, i64, usize, bool) -> Result<Slice, LogError> = This::read_bytes;
    let _: fn(&This, i64, i64) -> bool = This::is_segment_between;
    let _: fn(&This, i64, i64) -> Result<Vec<bellwether_state::AbortedTransaction>, LogError> = This::aborted;
    let _: fn(&This, i64, i64, Compaction, &ProducerStates) -> Option<CompactionRun> = This::cleaning;
    let _: fn(&This, &CompactionRun) -> bool = This::has;
};
const _: fn() = || {
    type This = LogConfig;
    literal!(This = This { segment_bytes: u64, segment_ms: i64, index_interval_bytes: u64 }, ..);
    implements!(This: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = LogError;
    exhaustive!(This = This: Io | Failed | OutOfRange | Order | Corrupt);
    units!(This: Failed);
    literal!(This = This::Io { path: std::path::PathBuf, source: std::io::Error });
    literal!(This = This::OutOfRange { from: i64, start: i64, end: i64 });
    literal!(This = This::Order { expected: i64, found: i64 });
    literal!(This = This::Corrupt { offset: i64, why: BatchError });
    let _: fn(&This) -> bool = This::is_shortage;
    implements!(This: Debug + Display + std::error::Error + Send + Sync);
    implements!(CleanError: From<This>);
    let _: fn(&This) -> bool = This::is_out_of_descriptors;
};
const _: fn() = || {
    type This = bellwether_log::ProducerCheck;
    exhaustive!(This = This: Append | Duplicate | Error);
    units!(This: Append);
    literal!(This = This::Duplicate { base_offset: i64, timestamp: i64, end: i64, newest: bool });
    let _: fn(bellwether_log::ProducerError) -> This = This::Error;
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    same!(This, bellwether_state::ProducerCheck);
};
const _: fn() = || {
    type This = bellwether_log::ProducerError;
    exhaustive!(This = This: InvalidProducerEpoch | OutOfOrderSequence);
    units!(This: InvalidProducerEpoch, OutOfOrderSequence);
    implements!(This: Clone + Copy + Debug + Display + Eq + std::error::Error + PartialEq + Send + Sync);
    same!(This, bellwether_state::ProducerError);
};
const _: fn() = || {
    type This = ProducerStates;
    let _: fn(&This, &BatchHeader) -> bellwether_log::ProducerCheck = This::check;
    let _: fn(&mut This, &BatchHeader) = This::append;
    { fn f(a0: &This) -> impl Iterator<Item = ActiveProducer> + '_ { This::active(a0) } }
    { fn f(a0: impl std::iter::IntoIterator<Item = BatchHeader>) -> This { This::rebuild(a0) } }
    let _: fn(&mut This, i64) -> Vec<i64> = This::expire;
    let _: fn(&This) -> usize = This::len;
    let _: fn(&This) -> bool = This::is_empty;
    implements!(This: Clone + Debug + Default + Eq + Hash + PartialEq + Send + Sync);
    same!(This, bellwether_state::ProducerStates);
    let _: fn(&This, i64) -> Option<ActiveProducer> = This::producer;
    let _: fn(&This) -> Option<i64> = This::first_open_offset;
    let _: fn(&mut This, i64, i32) = This::set_coordinator_epoch;
    let _: fn(&This, &BatchHeader) -> Option<bellwether_state::AbortedTransaction> = This::aborted_by;
    { fn f(a0: &This) -> impl Iterator<Item = bellwether_state::SnapshotEntry> + '_ { This::snapshot(a0) } }
    let _: fn(&mut This, &This) = This::add_earlier_batches;
    implements!(This: Clone + Debug + Default + Eq + Hash + PartialEq + Send + std::iter::FromIterator<bellwether_state::SnapshotEntry> + Sync);
};
const _: fn() = || {
    type This = Recovery;
    literal!(This = This { clean: bool, scanned: usize, truncated_bytes: u64, reason: Option<bellwether_log::TailError>, epochs: Vec<(i32, i64)>, producers: ProducerStates }, ..);
    implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync);
};
const _: fn() = || {
    type This = bellwether_log::SegmentInfo;
    literal!(This = This { base_offset: i64, end_offset: i64, size: u64, max_timestamp: i64 });
    implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync);
    same!(This, bellwether_state::SegmentInfo);
};
const _: fn() = || { type This = Slice; literal!(This = This { bytes: Vec<bytes::Bytes>, len: usize, end: i64 }, ..); implements!(This: Clone + Debug + Default + Eq + PartialEq + Send + Sync); };
const _: fn() = || { { fn f<'a>(_: Step<'a>) { same!(Step<'a>, &'a mut dyn std::ops::FnMut(u64) -> bool); } } };
const _: fn() = || {
    type This = bellwether_log::TailError;
    exhaustive!(This = This: Batch | Order);
    let _: fn(BatchError) -> This = This::Batch;
    literal!(This = This::Order { expected: i64, found: i64 });
    implements!(This: From<BatchError> + Clone + Copy + Debug + Display + Eq + std::error::Error + PartialEq + Send + Sync);
};
const _: fn() = || { type This = TimestampOffset; literal!(This = This { offset: i64, timestamp: i64, leader_epoch: i32 }); implements!(This: Clone + Copy + Debug + Eq + PartialEq + Send + Sync); };
const _: fn() = || { let _: usize = bellwether_log::WINDOW; use bellwether_state::WINDOW as _; };
const _: fn() = || { let _: fn(&Path) -> Result<Leftovers, LogError> = bellwether_log::delete_folder; };

//! Cuts the power of a log's simulated disk at any moment, even during an operation: what was flushed survives, in
//! whole batches.

use std::path::Path;
use std::sync::{Arc, Mutex};

use bellwether_env::sim::{HostId, Latency, Rng, World};
use bellwether_log::{Checkpoints, EpochCache, Log, LogConfig, LogError};
use bellwether_wire::batch;
use bytes::Bytes;

const HOST: HostId = HostId(1);
const DIR: &str = "/data/t-0";
const SEEDS: u64 = 200;
/// How often the power is cut for each seed.
const CUTS: usize = 6;

#[derive(Clone, Debug)]
struct Kept {
    next: i64,
    epoch: i32,
    bytes: Vec<u8>,
}

/// What the log may hold.
#[derive(Debug)]
struct Reference {
    rng: Rng,
    batches: Vec<Kept>,
    /// The leader epoch of the next batch. An offset is never used twice in the same epoch.
    epoch: i32,
    /// How many of the batches are on disk.
    flushed: usize,
    /// Contents before truncations that may not have reached the disk.
    before: Vec<Vec<Kept>>,
    /// The recovery point in the checkpoint.
    recovery_point: i64,
    /// How often part of the log was lost.
    losses: usize,
}

fn small() -> LogConfig {
    LogConfig { segment_bytes: 4000, index_interval_bytes: 300, ..LogConfig::default() }
}

fn end(batches: &[Kept]) -> i64 {
    batches.last().map_or(0, |last| last.next)
}

fn epochs(batches: &[Kept]) -> EpochCache {
    let mut epochs = EpochCache::default();
    for (i, batch) in batches.iter().enumerate() {
        epochs.assign(batch.epoch, end(&batches[..i]));
    }
    epochs
}

impl Reference {
    fn new(seed: u64) -> Reference {
        let rng = Rng::new(seed);
        Reference { rng, batches: vec![], epoch: 0, flushed: 0, before: vec![], recovery_point: 0, losses: 0 }
    }

    /// Opens the log, and checks what is in it.
    fn open(&mut self) -> Result<Log, LogError> {
        let checkpoints = Checkpoints { recovery_point: self.recovery_point, log_start: 0 };
        let (log, recovery) = Log::open_at(Path::new(DIR), small(), checkpoints)?;
        let found = log.read(0, log.end_offset(), usize::MAX, true)?.bytes.concat();
        let Some(batches) = self.matches(&found) else {
            let headers: Vec<_> = log.headers(0).map(|h| h.map(|h| (h.base_offset, h.next_offset()))).collect();
            let flushed = end(&self.batches[..self.flushed]);
            panic!("everything up to {flushed} was flushed, and the log has {headers:?}");
        };
        assert_eq!(log.end_offset(), end(&batches));
        assert_eq!(recovery.epochs, epochs(&batches).entries());
        self.losses += usize::from(batches.len() < self.batches.len());
        (self.flushed, self.batches, self.before) = (batches.len(), batches, vec![]);
        self.epoch += 1;
        Ok(log)
    }

    /// Parses these bytes into batches, if the log may contain them.
    fn matches(&self, found: &[u8]) -> Option<Vec<Kept>> {
        let timelines = self.before.iter().chain([&self.batches]);
        let mut all = timelines.flat_map(|batches| (self.flushed..=batches.len()).map(|n| &batches[..n]));
        all.find(|batches| batches.iter().flat_map(|batch| &batch.bytes).eq(found)).map(<[Kept]>::to_vec)
    }

    /// Uses the log until the disk fails.
    fn live(&mut self) -> Result<(), LogError> {
        let mut log = self.open()?;
        loop {
            match self.rng.below(20) {
                0 => {
                    log.flush()?;
                    self.saved(&log);
                }
                1 => {
                    if let Some(job) = log.flush_job(true) {
                        job.run()?;
                        log.flushed(&job);
                        self.saved(&log);
                    }
                }
                2 => {
                    if let Some(job) = log.flush_job(false) {
                        job.run()?;
                        log.flushed(&job);
                        let point = log.recovery_point();
                        self.flushed =
                            self.batches.iter().take_while(|batch| batch.next <= point).count().max(self.flushed);
                        self.recovery_point = point;
                    }
                }
                3 => {
                    if let Some(job) = log.sync_job() {
                        job.run()?;
                        log.flushed(&job);
                        // Only the batches are on disk, so no checkpoint is written.
                        (self.flushed, self.before) = (self.batches.len(), vec![]);
                    }
                }
                4 => log.roll()?,
                5 => {
                    let to = self.rng.below(end(&self.batches) as u64 + 1) as i64;
                    self.before.push(self.batches.clone());
                    self.batches.retain(|batch| batch.next <= to);
                    self.flushed = self.flushed.min(self.batches.len());
                    self.recovery_point = self.recovery_point.min(end(&self.batches));
                    self.epoch += 1;
                    log.truncate(to)?;
                    // The truncation is on disk.
                    self.before = vec![];
                    log.set_epochs(epochs(&self.batches).entries())?;
                }
                6 => {
                    log.close()?;
                    (self.flushed, self.before) = (self.batches.len(), vec![]);
                    log = self.open()?;
                }
                _ => self.append(&mut log)?,
            }
        }
    }

    fn saved(&mut self, log: &Log) {
        (self.flushed, self.before, self.recovery_point) = (self.batches.len(), vec![], log.recovery_point());
    }

    fn append(&mut self, log: &mut Log) -> Result<(), LogError> {
        // Some batches are longer than a disk block, so that a power cut can lose more than their headers.
        let longest = if self.rng.below(4) == 0 { 1500 } else { 100 };
        let (count, fill) = (1 + self.rng.below(3), self.rng.below(longest) as usize);
        let value = Bytes::from(vec![self.rng.next() as u8; fill]);
        let records: Vec<_> = (0..count).map(|i| (None, Some(value.clone()), 1_000 + i as i64)).collect();
        let one = batch::split(&batch::build(&records, -1, -1, -1), true).expect("a batch").remove(0);
        let (base, last) = (end(&self.batches), self.batches.last().map(|batch| batch.epoch));
        self.epoch += i32::from(self.rng.below(8) == 0);
        let epoch = self.epoch;
        let bytes = [&batch::stamp(&one.header, base, epoch)[..], &one.bytes[16..]].concat();
        self.batches.push(Kept { next: base + count as i64, epoch, bytes });
        if last != Some(epoch) {
            log.set_epochs(epochs(&self.batches).entries())?;
        }
        log.append(&one, base, epoch)
    }
}

#[test]
fn what_was_flushed_survives_a_power_cut_and_no_batch_is_torn() {
    let mut losses = 0;
    for seed in 0..SEEDS {
        let reference = Arc::new(Mutex::new(Reference::new(seed)));
        let shared = reference.clone();
        World::run(seed, Latency { at_once: 1000, most_ms: 0 }, |world| async move {
            for _ in 0..CUTS {
                world.fail_after(HOST, world.below(1000));
                let reference = shared.clone();
                let life = async move { reference.lock().expect("no panic").live() };
                world.start(HOST, life).await.expect("no panic").expect_err("the disk fails");
                world.cut_power(HOST);
                world.heal_disk(HOST);
            }
        });
        losses += reference.lock().expect("no panic").losses;
    }
    assert!(losses > SEEDS as usize, "only {losses} power cuts lost data");
}

#[test]
fn a_power_cut_after_a_truncation_leaves_no_hole() {
    let write = || {
        let one = batch::split(&batch::build(&[(None, None, 1)], -1, -1, -1), true).expect("a batch").remove(0);
        let (mut log, _) = Log::open(Path::new(DIR), small())?;
        log.append(&one, 0, 0)?;
        log.flush()?;
        log.append(&one, 1, 0)?;
        log.roll()?;
        (2..4).try_for_each(|offset| log.append(&one, offset, 0))?;
        log.truncate(3)
    };
    let count = || Log::open(Path::new(DIR), small()).map(|(log, _)| log.headers(0).count());
    for seed in 0..SEEDS {
        World::run(seed, Latency { at_once: 1000, most_ms: 0 }, |world| async move {
            world.start(HOST, async move { write() }).await.expect("no panic").expect("writes");
            world.cut_power(HOST);
            assert_eq!(world.start(HOST, async move { count() }).await.expect("no panic").expect("opens"), 3);
        });
    }
}

#[test]
fn a_segment_that_ends_at_the_recovery_point_is_on_disk_after_a_failed_append() {
    let one = || batch::split(&batch::build(&[(None, None, 1)], -1, -1, -1), true).expect("a batch").remove(0);
    World::run(0, Latency { at_once: 1000, most_ms: 0 }, |world| async move {
        let disk = world.clone();
        let write = async move {
            let (mut log, _) = Log::open(Path::new(DIR), small())?;
            log.append(&one(), 0, 0)?;
            log.flush()?;
            disk.fill_disk(HOST, 10);
            log.append(&one(), 1, 0).expect_err("the disk is full");
            disk.free_disk(HOST);
            log.roll()?;
            log.append(&one(), 1, 0)?;
            // The process is killed, and the next one stops cleanly.
            drop(log);
            Log::open_at(Path::new(DIR), small(), Checkpoints { recovery_point: 1, log_start: 0 })?.0.close()
        };
        world.start(HOST, write).await.expect("no panic").expect("writes");
        assert!(!world.is_unsynced(HOST, &Path::new(DIR).join("00000000000000000000.log")));
    });
}

#[test]
fn the_rebuilt_index_of_a_segment_that_ends_at_the_recovery_point_is_on_disk() {
    let one = || batch::split(&batch::build(&[(None, None, 1)], -1, -1, -1), true).expect("a batch").remove(0);
    World::run(0, Latency { at_once: 1000, most_ms: 0 }, |world| async move {
        let write = async move {
            let (mut log, _) = Log::open(Path::new(DIR), small())?;
            (0..10).try_for_each(|offset| log.append(&one(), offset, 0).map(drop))?;
            log.flush()?;
            drop(log);
            // After a kill, recovery writes the indexes of the active segment again.
            let reopen = || Log::open_at(Path::new(DIR), small(), Checkpoints { recovery_point: 10, log_start: 0 });
            let (mut log, _) = reopen()?;
            log.roll()?;
            log.append(&one(), 10, 0)?;
            drop(log);
            reopen()?.0.close()
        };
        world.start(HOST, write).await.expect("no panic").expect("writes");
        assert!(!world.is_unsynced(HOST, &Path::new(DIR).join("00000000000000000000.index")));
    });
}

/// The checkpoint lacks the last epoch, as after a power cut. It is still the only source for the epochs of the gap.
#[test]
fn an_outdated_checkpoint_still_gives_the_epochs_of_a_gap_at_the_start() {
    let one = batch::split(&batch::build(&[(None, None, 1)], -1, -1, -1), true).expect("a batch").remove(0);
    let dir = tempfile::tempdir().expect("a folder");
    let (mut log, _) = Log::open(dir.path(), small()).expect("opens");
    log.append(&one, 4, 5).and_then(|()| log.append(&one, 5, 6)).expect("appends");
    log.set_epochs(&[(3, 2), (5, 4)]).expect("writes");
    drop(log);
    let (_, recovery) =
        Log::open_at(dir.path(), small(), Checkpoints { recovery_point: 0, log_start: 2 }).expect("opens");
    assert_eq!(recovery.epochs, [(3, 2), (5, 4), (6, 5)]);
}

/// No batch is left of the epoch 3, so only the checkpoint knows it.
#[test]
fn a_log_that_begins_in_a_gap_keeps_its_oldest_epoch() {
    const EPOCHS: [(i32, i64); 2] = [(3, 2), (5, 4)];
    let write = || {
        let one = batch::split(&batch::build(&[(None, None, 1)], -1, -1, -1), true).expect("a batch").remove(0);
        let (mut log, _) = Log::open(Path::new(DIR), small())?;
        log.append(&one, 4, 5)?;
        log.set_epochs(&[(3, 0), (5, 4)])?;
        log.flush()?;
        log.advance_start(2)?;
        log.set_epochs(&EPOCHS)
    };
    let reopen = || Log::open_at(Path::new(DIR), small(), Checkpoints { recovery_point: 5, log_start: 2 });
    for seed in 0..SEEDS {
        World::run(seed, Latency { at_once: 1000, most_ms: 0 }, |world| async move {
            world.start(HOST, async move { write() }).await.expect("no panic").expect("writes");
            world.cut_power(HOST);
            let epochs = world.start(HOST, async move { reopen().map(|(_, recovery)| recovery.epochs) }).await;
            assert_eq!(epochs.expect("no panic").expect("opens"), EPOCHS);
        });
    }
}

//! Random transactions in a log that is cleaned, truncated, reopened and cut off from power, with a reader that must
//! see exactly the committed records. The same reader catches cleaners that have one of Kafka's old bugs.

use std::sync::{Arc, Mutex};

use bellwether_env::sim::{HostId, Latency, Rng, World};
use bellwether_wire::batch::Marker;

use super::reader::{History, Stop, Written};
use super::*;

const HOST: HostId = HostId(1);
const SEEDS: u64 = 60;
const PRODUCERS: i64 = 3;

#[derive(Clone, Copy, PartialEq, Debug)]
enum Bug {
    /// KAFKA-14055.
    KeysSupersedeMarkers,
    /// KAFKA-13727.
    IndexEndsWithTheKeys,
    /// KAFKA-8351.
    GroupsForgetTransactions,
}

struct Simulation {
    rng: Rng,
    bug: Option<Bug>,
    /// Whether compaction and retention run. Without them, the index and the producer state must be exact.
    removes: bool,
    history: History,
    flushed: i64,
    /// The log is never truncated below this offset.
    high_watermark: i64,
    /// Where the next cleaner run begins, and how far any has read keys.
    dirty: i64,
    cleaned: i64,
    now: i64,
}

impl Simulation {
    fn new(seed: u64, bug: Option<Bug>) -> Simulation {
        let (rng, removes, history) = (Rng::new(seed), !seed.is_multiple_of(3), History::default());
        Simulation { rng, bug, removes, history, flushed: 0, high_watermark: 0, dirty: 0, cleaned: 0, now: 0 }
    }

    fn below(&mut self, bound: i64) -> i64 {
        self.rng.below(bound as u64) as i64
    }

    fn in_memory(mut self) -> Result<(), Stop> {
        let mut log = Log::memory(SMALL);
        (0..150).try_for_each(|_| self.step(&mut log))
    }

    /// Uses the log until the disk fails.
    fn on_disk(&mut self) -> Result<(), Stop> {
        loop {
            let recovery_point = if self.below(4) == 0 { 0 } else { self.flushed };
            let checkpoints = Checkpoints { recovery_point, log_start: 0 };
            let (mut log, _) = Log::open_at(Path::new("/data/t-0"), SMALL, checkpoints)?;
            assert!((self.flushed..=self.history.end()).contains(&log.end_offset()));
            if log.end_offset() < self.history.end() {
                // A kill may have interrupted a truncation, which a power cut could still undo.
                log.flush()?;
            }
            self.history.0.truncate(log.end_offset() as usize);
            self.check(&mut log)?;
            (0..self.below(80)).try_for_each(|_| self.step(&mut log))?;
            log.close()?;
            self.flushed = self.history.end();
        }
    }

    fn step(&mut self, log: &mut Log) -> Result<(), Stop> {
        let (producer, key) = (self.below(PRODUCERS), self.below(6) as i32);
        let marker = Marker { commit: self.below(2) == 0, coordinator_epoch: self.history.end() as i32 };
        match self.below(40) {
            0 => {
                log.roll()?;
                log.set_config(LogConfig { segment_bytes: 200 << self.below(4), ..SMALL });
            }
            1 => self.flush(log)?,
            2 | 3 => {
                let to = self.high_watermark.max(log.end_offset() - self.below(10));
                self.flushed = self.flushed.min(to);
                log.truncate(to)?;
                self.history.0.truncate(to as usize);
                self.check(log)?;
            }
            4 if self.removes => {
                self.commit(log)?;
                log.advance_start(log.start_offset() + self.below(15))?;
                log.take_leftovers().remove();
                self.check(log)?;
            }
            5..8 if self.removes => {
                self.commit(log)?;
                self.clean(log)?;
                self.check(log)?;
            }
            8..12 => self.history.append(log, Written::Plain(key))?,
            12..24 => self.history.append(log, Written::End(producer, marker))?,
            _ => self.history.append(log, Written::Data(producer, key))?,
        }
        Ok(())
    }

    fn flush(&mut self, log: &mut Log) -> Result<(), LogError> {
        match log.flush_job(true).filter(|_| self.below(2) == 0) {
            Some(job) => job.run().map(|()| log.flushed(&job))?,
            None => log.flush()?,
        }
        self.flushed = log.recovery_point();
        Ok(())
    }

    fn commit(&mut self, log: &mut Log) -> Result<(), LogError> {
        self.flush(log).map(|()| self.high_watermark = self.flushed)
    }

    fn clean(&mut self, log: &mut Log) -> Result<(), Stop> {
        self.now += self.below(2 * RETENTION);
        let how = Compaction { key_bytes: 48 * (2 + self.rng.below(6)), ..at(self.now) };
        let producers = log.producers()?;
        let Some(mut run) = log.cleaning(self.dirty, i64::MAX, how, &producers) else { return Ok(()) };
        run.read_keys(&mut |_| true)?;
        self.cleaned = self.cleaned.max(run.end());
        if self.bug == Some(Bug::IndexEndsWithTheKeys) {
            run.transactions = Transactions::new(log.aborted(0, run.end())?);
        }
        while let Some(mut cleaned) = run.next(&mut |_| true)? {
            match (self.bug, &mut cleaned.output) {
                (Some(Bug::GroupsForgetTransactions), _) => run.transactions.awaiting_marker.clear(),
                (Some(Bug::KeysSupersedeMarkers), Output::Memory(batches)) => batches.retain(|(pieces, header)| {
                    let marker = batch::marker(&Batch { header: *header, bytes: pieces.concat().into() });
                    marker.is_none_or(|m| !run.keys.supersedes(&i32::from(m.commit).to_be_bytes(), header.base_offset))
                }),
                _ => {}
            }
            log.swap(cleaned)?.expect("the log has not changed").remove();
        }
        self.dirty = run.end();
        Ok(())
    }

    fn check(&mut self, log: &mut Log) -> Result<(), Stop> {
        self.history.check(log, self.rng.below(1000) as usize, self.cleaned)?;
        if self.bug.is_some() {
            // With a seeded bug, the reader's check alone must catch it.
            return Ok(());
        }
        let ((open, mut aborted), producers) = (self.history.transactions(), log.producers()?);
        let found = producers.active().map(|p| (p.txn_first_offset, p.producer_id)).filter(|(first, _)| *first >= 0);
        assert_eq!(found.collect::<BTreeSet<_>>(), open.into_iter().collect());
        if !self.removes {
            let from = self.below(log.end_offset() + 1);
            let below = from + self.below(40);
            aborted.retain(|a| a.last_offset >= from && a.first_offset < below);
            assert_eq!(log.aborted(from, below)?, aborted);
            for id in 0..PRODUCERS {
                let epoch = self.history.markers(id, 0).last().map_or(-1, |(_, marker)| marker.coordinator_epoch);
                assert_eq!(producers.producer(id).map_or(-1, |p| p.coordinator_epoch), epoch);
            }
        }
        Ok(())
    }
}

#[test]
fn only_committed_records_are_read_from_memory() {
    for seed in 0..SEEDS {
        Simulation::new(seed, None).in_memory().unwrap_or_else(|stop| panic!("seed {seed}: {stop}"));
    }
}

#[test]
fn only_committed_records_are_read_after_kills_and_power_cuts() {
    for seed in 0..SEEDS {
        println!("seed {seed}");
        let life = Arc::new(Mutex::new(Simulation::new(seed, None)));
        World::run(seed, Latency { at_once: 1000, most_ms: 0 }, |world| async move {
            for _ in 0..10 {
                world.fail_after(HOST, world.below(1200));
                let life = life.clone();
                let lived = world.start(HOST, async move { life.lock().expect("no panic").on_disk() });
                match lived.await.expect("no panic").expect_err("the disk fails") {
                    Stop::Disk(LogError::Failed) => {}
                    Stop::Disk(LogError::Io { source, .. })
                    | Stop::Cleaner(CleanError::Log(LogError::Io { source, .. })) => {
                        // EIO, or EEXIST if the disk fails while the log checks that its directory is one.
                        let is_injected = source.raw_os_error() == Some(if cfg!(windows) { 1117 } else { 5 });
                        assert!(is_injected || source.kind() == io::ErrorKind::AlreadyExists, "{source}");
                    }
                    stop => panic!("{stop}"),
                }
                if world.below(3) == 0 {
                    world.kill(HOST)
                } else {
                    world.cut_power(HOST)
                }
                world.heal_disk(HOST);
            }
        });
    }
}

/// What the reader finds wrong with a cleaner that has this bug.
fn findings(bug: Bug) -> impl Iterator<Item = Stop> {
    (0..SEEDS).filter_map(move |seed| Simulation::new(seed, Some(bug)).in_memory().err())
}

#[test]
fn kafka_14055_is_found_again() {
    assert!(findings(Bug::KeysSupersedeMarkers).any(|stop| matches!(stop, Stop::MarkerLost(_))));
}

#[test]
fn kafka_13727_is_found_again() {
    assert!(findings(Bug::IndexEndsWithTheKeys).any(|stop| matches!(stop, Stop::AbortedRead(_))));
}

#[test]
fn kafka_8351_is_found_again() {
    assert!(findings(Bug::GroupsForgetTransactions).any(|stop| matches!(stop, Stop::MarkerLost(_))));
}

//! The log cleaner: compacts the dirtiest log first, and sleeps when none is dirty enough (LogCleaner.CleanerThread).

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use bellwether_env::task;
use bellwether_env::time::{self, Instant};
use parking_lot::{Mutex, RwLock};
use tokio::sync::watch;

use super::Replicas;
use super::compact::CompactionPass;
use crate::clock::clients_ms;
use crate::config::Config;

/// Minimum memory for keys, for each thread.
const MIN_KEY_BYTES: u64 = 1 << 20;
/// Maximum number of threads.
const MAX_THREADS: i64 = 64;
/// Longest sleep between two checks whether the broker stops.
const MAX_SLEEP: Duration = Duration::from_millis(50);

pub(super) struct Cleaner {
    settings: watch::Sender<Settings>,
    /// Number of threads that clean, or wait for something to clean.
    running: Mutex<u64>,
    stopped: AtomicBool,
    pace: Mutex<Pace>,
    /// Held for reading while a thread cleans.
    busy: RwLock<()>,
}

/// The cleaner's configuration. It can change while the broker runs.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Settings {
    threads: u64,
    backoff: Duration,
    key_bytes: u64,
    bytes_per_second: f64,
}

/// The number of bytes read since a point in time.
#[derive(Clone, Copy)]
struct Pace {
    since: Instant,
    bytes: u64,
}

impl Settings {
    fn of(config: &Config) -> Settings {
        let unsigned = |name: &str| u64::try_from(config.number(name)).unwrap_or(0);
        let enabled = config.text("log.cleaner.enable") == "true";
        let threads =
            if enabled { config.number("log.cleaner.threads").clamp(0, MAX_THREADS).unsigned_abs() } else { 0 };
        Settings {
            threads,
            backoff: Duration::from_millis(unsigned("log.cleaner.backoff.ms").max(1)),
            key_bytes: (unsigned("log.cleaner.dedupe.buffer.size") / threads.max(1)).max(MIN_KEY_BYTES),
            bytes_per_second: config.text("log.cleaner.io.max.bytes.per.second").parse().unwrap_or(f64::MAX),
        }
    }
}

impl Cleaner {
    pub(super) fn new(config: &Config) -> Cleaner {
        Cleaner {
            settings: watch::Sender::new(Settings::of(config)),
            running: Mutex::default(),
            stopped: AtomicBool::default(),
            pace: Mutex::new(Pace { since: time::now(), bytes: 0 }),
            busy: RwLock::default(),
        }
    }

    /// Applies another configuration, except for the number of threads: see [`start`].
    pub(super) fn configure(&self, config: &Config) {
        self.settings.send_replace(Settings::of(config));
    }

    fn settings(&self) -> Settings {
        *self.settings.borrow()
    }

    /// Whether the calling thread exceeds the configured number, and must end.
    fn end_if_surplus(&self) -> bool {
        let mut running = self.running.lock();
        let ends = *running > self.settings().threads;
        *running -= u64::from(ends);
        ends
    }

    /// Tells the threads to stop. They check this between steps.
    pub(super) fn stop(&self) {
        self.stopped.store(true, Ordering::Release);
    }

    /// Waits until no thread is cleaning.
    pub(super) fn wait_until_idle(&self) {
        drop(self.busy.write());
    }

    /// Cleans the logs that are dirty enough, unless the cleaner is disabled.
    pub(super) fn catch_up(&self, replicas: &Replicas, now: i64) {
        // Bounded, because producers may keep logs dirty.
        for _ in replicas.all() {
            if self.settings().threads == 0 || !self.clean(replicas, now) {
                break;
            }
        }
    }

    /// Cleans the dirtiest log, then applies retention to all `compact,delete` logs. False if no log is dirty enough.
    fn clean(&self, replicas: &Replicas, now: i64) -> bool {
        let _busy = self.busy.read();
        let replicas = replicas.all();
        let dirty = replicas.iter().filter_map(|r| Some((r.dirtiness()?, r)));
        let mut pace = |bytes| self.pace(bytes);
        let cleaned = dirty.max_by(|(a, _), (b, _)| a.total_cmp(b)).is_some_and(|(_, replica)| {
            replica.compact(CompactionPass { now, key_bytes: self.settings().key_bytes, pace: &mut pace })
        });
        for replica in replicas.iter().take_while(|_| !self.stopped.load(Ordering::Acquire)) {
            replica.clean(now, true);
        }
        cleaned
    }

    /// Sleeps until the rate limit allows these bytes. Returns false if the broker stops.
    fn pace(&self, bytes: u64) -> bool {
        // Read on every use: the limit may change during the sleep.
        let rate = || self.settings().bytes_per_second;
        let read = {
            let pace = &mut *self.pace.lock();
            if time::now().duration_since(pace.since) > Duration::from_secs(1) && pace.due(rate()) < time::now() {
                *pace = Pace { since: time::now(), bytes: 0 };
            }
            pace.bytes = pace.bytes.saturating_add(bytes);
            *pace
        };
        while !self.stopped.load(Ordering::Acquire) {
            let left = read.due(rate()).saturating_duration_since(time::now());
            if left.is_zero() {
                return true;
            }
            if !time::block(left.min(MAX_SLEEP)) {
                return true;
            }
        }
        false
    }
}

impl Pace {
    /// The time by which these bytes may have been read at this rate.
    fn due(&self, bytes_per_second: f64) -> Instant {
        let seconds = self.bytes as f64 / bytes_per_second.max(1.0);
        self.since + Duration::try_from_secs_f64(seconds).unwrap_or_default().min(Duration::from_secs(3600))
    }
}

/// Starts threads up to the configured number. They clean until the broker stops; surplus threads end by themselves.
pub(super) fn start(replicas: &Arc<Replicas>) {
    let wanted = replicas.cleaner.settings().threads;
    let mut running = replicas.cleaner.running.lock();
    while *running < wanted {
        *running += 1;
        replicas.runtime.spawn(run(replicas.clone()));
    }
}

async fn run(replicas: Arc<Replicas>) {
    let mut settings = replicas.cleaner.settings.subscribe();
    loop {
        if replicas.cleaner.end_if_surplus() {
            return;
        }
        // A new broker has no logs, and starts faster without a cleaner thread.
        let cleaned = !replicas.all().is_empty() && {
            let replicas = replicas.clone();
            task::spawn_blocking(move || replicas.cleaner.clean(&replicas, clients_ms())).await.unwrap_or(false)
        };
        if !cleaned {
            let backoff = settings.borrow_and_update().backoff;
            let _ = time::timeout(backoff, settings.changed()).await;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cleaner(set: &[(&str, &str)]) -> Cleaner {
        let mut config = Config::default();
        set.iter().for_each(|(key, value)| config.set(key, value).expect("a configuration"));
        Cleaner::new(&config)
    }

    #[test]
    fn settings_follow_the_configuration() {
        let default = cleaner(&[]).settings();
        assert_eq!((default.threads, default.backoff, default.key_bytes), (1, Duration::from_secs(15), 128 << 20));
        let two = cleaner(&[("log.cleaner.threads", "2"), ("log.cleaner.dedupe.buffer.size", "8388608")]).settings();
        assert_eq!((two.threads, two.key_bytes), (2, 4 << 20));
        assert_eq!(cleaner(&[("log.cleaner.dedupe.buffer.size", "-1")]).settings().key_bytes, MIN_KEY_BYTES);
        assert_eq!(cleaner(&[("log.cleaner.enable", "false")]).settings().threads, 0);
        assert_eq!(cleaner(&[("log.cleaner.threads", "0")]).settings().threads, 0);
    }

    #[test]
    fn reads_are_rate_limited_and_stopping_interrupts_the_sleep() {
        let slow = cleaner(&[("log.cleaner.io.max.bytes.per.second", "1000")]);
        let began = time::now();
        assert!((0..5).all(|_| slow.pace(20)));
        assert!(began.elapsed() >= Duration::from_millis(100), "{:?}", began.elapsed());
        slow.stop();
        assert!(!slow.pace(1_000_000));
        assert!(began.elapsed() < Duration::from_secs(30));
        let fast = cleaner(&[]);
        assert!(fast.pace(u64::MAX));
    }
}

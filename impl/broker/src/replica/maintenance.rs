//! Periodic work on replicas: retention, flushes, checkpoints, and ISR checks.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use bellwether_env::{memory, task, time};
use tokio::sync::mpsc::UnboundedReceiver;

use super::memory::{Claims, Freed, MemoryLimit};
use super::outbox::Maintenance;
use super::{Replicas, TopicSettings, cleaner};
use crate::clock::{clients_ms, wall_ms};

impl Replicas {
    /// Starts the background tasks, which run until the broker stops.
    pub(crate) fn run(self: &Arc<Self>, queue: UnboundedReceiver<Maintenance>) {
        let runtime = &self.runtime;
        runtime.spawn(carry_out(self.clone(), queue));
        runtime.spawn(shrink_isrs(self.clone()));
        runtime.spawn(checkpoint(self.clone()));
        runtime.spawn(apply_retention(self.clone()));
        runtime.spawn(expire_producers(self.clone()));
        cleaner::start(self);
        if runtime.config.log_dir.is_some() {
            runtime.spawn(flush(self.clone()));
        }
        if MemoryLimit::of(&runtime.config).is_some() {
            runtime.spawn(free_memory(self.clone(), memory::shared::<Claims>().requests()));
        }
    }

    /// Applies retention, compacts logs and forgets idle producers, after a jump in time. Blocks.
    pub(crate) fn expire(&self) {
        let now = wall_ms();
        let jumped_ms = i64::try_from(time::skipped().as_millis()).unwrap_or(i64::MAX);
        self.apply_retention(now);
        self.all().iter().for_each(|r| r.age(jumped_ms));
        self.cleaner.catch_up(self, now);
        self.expire_producers(now);
    }

    fn apply_retention(&self, now: i64) {
        self.all().iter().for_each(|r| r.clean(now, false));
    }

    fn expire_producers(&self, now: i64) {
        let idle = i64::try_from(self.runtime.live().producer_expiration_ms).unwrap_or(i64::MAX);
        let before = now.saturating_sub(idle);
        self.all().iter().for_each(|r| r.expire_producers(before));
    }
}

async fn carry_out(replicas: Arc<Replicas>, mut queue: UnboundedReceiver<Maintenance>) {
    let is_limited = MemoryLimit::of(&replicas.runtime.config).is_some();
    while let Some(maintenance) = queue.recv().await {
        match maintenance {
            Maintenance::Flush(replica) => {
                task::spawn_blocking(move || replica.flush(false));
            }
            Maintenance::Checkpoint => replicas.checkpoint_due.notify_one(),
            Maintenance::Remove(leftovers, 0) if is_limited => {
                _ = task::spawn_blocking(move || leftovers.remove()).await
            }
            Maintenance::Freed(requests) => drop(requests),
            Maintenance::Remove(leftovers, after) => replicas.runtime.spawn(async move {
                time::sleep(Duration::from_millis(after)).await;
                let _ = task::spawn_blocking(move || leftovers.remove()).await;
            }),
        }
    }
}

fn every(ms: u64) -> time::Interval {
    let mut interval = time::interval(Duration::from_millis(ms.max(1)));
    interval.set_missed_tick_behavior(time::MissedTickBehavior::Delay);
    interval
}

/// Lets leaders remove lagging replicas from the ISR, as often as Kafka does.
async fn shrink_isrs(replicas: Arc<Replicas>) {
    let lag = replicas.runtime.config.replica_lag_ms;
    let mut interval = every(lag / 2);
    loop {
        interval.tick().await;
        let now = replicas.runtime.clock.now();
        replicas.outbox.take_ticking().iter().for_each(|r| r.tick(now, lag));
    }
}

/// Deletes expired segments every log.retention.check.interval.ms (`LogManager.cleanupLogs`). The cleaner does this for
/// compacted logs.
async fn apply_retention(replicas: Arc<Replicas>) {
    let config = &replicas.runtime.config;
    time::sleep(Duration::from_millis(config.initial_task_delay_ms)).await;
    let mut interval = every(config.retention_check_ms);
    loop {
        interval.tick().await;
        let replicas = replicas.clone();
        // Deletes files, so it gets a thread of its own.
        let _ = task::spawn_blocking(move || replicas.apply_retention(clients_ms())).await;
    }
}

/// Applies retention and compacts logs whenever a producer reaches the memory limit.
async fn free_memory(replicas: Arc<Replicas>, mut requests: UnboundedReceiver<Freed>) {
    let mut waiting = Vec::new();
    while requests.recv_many(&mut waiting, usize::MAX).await > 0 {
        let own = replicas.clone();
        let free = move || {
            let now = clients_ms();
            own.apply_retention(now);
            own.cleaner.catch_up(&own, now);
        };
        let _ = task::spawn_blocking(free).await;
        replicas.outbox.maintenance(Maintenance::Freed(std::mem::take(&mut waiting)));
    }
}

/// Forgets producers that have been idle for producer.id.expiration.ms.
async fn expire_producers(replicas: Arc<Replicas>) {
    let mut interval = every(replicas.runtime.config.producer_expiration_check_ms);
    interval.tick().await;
    loop {
        interval.tick().await;
        replicas.expire_producers(clients_ms());
    }
}

/// Flushes logs whose flush.ms has passed, at most a second late. Kafka checks every log.flush.scheduler.interval.ms,
/// which means never by default.
async fn flush(replicas: Arc<Replicas>) {
    loop {
        let default = TopicSettings::of(&replicas.runtime.live(), &BTreeMap::new()).flush.ms;
        time::sleep(Duration::from_millis(default.clamp(1, 1_000))).await;
        if !replicas.outbox.flushes_by_time.load(Ordering::Relaxed) {
            continue;
        }
        let now = replicas.runtime.clock.now();
        let mut due = replicas.all();
        due.retain(|r| r.flush_is_due(now));
        if !due.is_empty() {
            // One after another: there is one disk.
            let _ = task::spawn_blocking(move || due.iter().for_each(|replica| replica.flush(true))).await;
        }
    }
}

async fn checkpoint(replicas: Arc<Replicas>) {
    let mut interval = time::interval(Duration::from_millis(replicas.runtime.config.checkpoint_ms));
    interval.tick().await;
    loop {
        tokio::select! {
            biased;
            _ = interval.tick() => {}
            () = replicas.checkpoint_due.notified() => {}
        }
        if !replicas.outbox.touched.swap(false, Ordering::SeqCst) && !replicas.checkpoint_is_outdated() {
            continue;
        }
        let replicas = replicas.clone();
        let _ = task::spawn_blocking(move || replicas.write_checkpoint()).await;
    }
}

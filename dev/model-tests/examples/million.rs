//! Checks that the oracle judges a million events in 20 s and 1 GiB, and larger traces in proportion. Idempotent
//! producers write to one partition, which is replicated and read, without faults. `cargo run --release -p
//! bellwether-model-tests --example million [EVENTS]`; the trace goes to a temporary file, so that reading it is
//! included.

use std::time::Instant;

use bellwether_model::replication::{Acks, Action, Batch, Rules};
use bellwether_model_tests::walk::{Plan, Walk};
use bellwether_oracle::validate_files;
use bellwether_trace::{ErrorCode, Event, ProducerBatch};

/// Limit for a million events, or fewer.
const SECONDS: f64 = 20.0;
const GIB: f64 = 1.0;

/// The producers take turns.
const PRODUCERS: u32 = 100;

const PLAN: Plan = Plan {
    brokers: 3,
    combined: false,
    partitions: 1,
    min_isr: 2,
    unclean: false,
    elr: true,
    lossy: false,
    spares: 0,
    operators: false,
    rules: Rules::ALL,
    drivable: true,
    steps: 0,
};

fn main() -> std::io::Result<()> {
    let wanted: usize = std::env::args().nth(1).map_or(Ok(1_000_000), |n| n.parse()).map_err(std::io::Error::other)?;
    let mut walk = Walk::scripted("million", PLAN);
    let take = |walk: &mut Walk, action| assert!(walk.try_take(action, None), "{action:?} is not possible");
    for follower in [1, 2] {
        take(&mut walk, Action::Fetch { follower, leader: 0 });
        take(&mut walk, Action::Receive { follower, leader: 0, nth: 0 });
    }
    // Each round has twelve events.
    for end in 1..=wanted.div_ceil(12) as u32 {
        let batch = Batch { producer: 0, first: end - 1, count: 1 };
        take(&mut walk, Action::Produce { broker: 0, acks: Acks::All, batch });
        let (id, sequence) = (i64::from((end - 1) % PRODUCERS), ((end - 1) / PRODUCERS) as i32);
        let batch = ProducerBatch { id, epoch: 0, base_sequence: sequence, last_sequence: sequence };
        walk.amend(|event| {
            if let Event::Produce { producer, .. } = event {
                *producer = Some(batch)
            }
        });
        for follower in [1, 2] {
            take(&mut walk, Action::Respond { follower, leader: 0, nth: 0, end });
            take(&mut walk, Action::Fetched { follower, leader: 0, nth: 0 });
            take(&mut walk, Action::Fetch { follower, leader: 0 });
            take(&mut walk, Action::Receive { follower, leader: 0, nth: 0 });
        }
        take(&mut walk, Action::HighWatermark { broker: 0, to: end });
        take(&mut walk, Action::Ack { broker: 0, end, error: ErrorCode::None });
        take(&mut walk, Action::Read { broker: 0, end });
    }
    let path = std::env::temp_dir().join(format!("million-{}.ndjson", std::process::id()));
    std::fs::write(&path, walk.one_file())?;
    drop(walk);
    // Reset the peak memory (proc(5)). Without this file, only the time is checked.
    let _ = std::fs::write("/proc/self/clear_refs", "5");
    let begun = Instant::now();
    let verdicts = validate_files(std::slice::from_ref(&path)).map_err(std::io::Error::other)?;
    let seconds = begun.elapsed().as_secs_f64();
    let gib = peak_gib();
    let bytes = std::fs::metadata(&path)?.len();
    std::fs::remove_file(&path)?;
    let [verdict] = &verdicts[..] else { return Err(std::io::Error::other("expected one verdict for one run")) };
    let (events, judged) = (verdict.events(), verdict.seconds);
    println!("{events} events, {bytes} bytes; {seconds:.1} s, {judged:.1} of them judging; {gib:.2} GiB");
    assert!(verdict.accepted, "the oracle rejects a trace of the model: {:?}", verdict.rejected_at);
    let share = (events as f64 / 1e6).max(1.0);
    assert!(seconds < SECONDS * share, "too slow: at most {} s", SECONDS * share);
    assert!(gib < GIB * share, "too much memory: at most {} GiB", GIB * share);
    Ok(())
}

fn peak_gib() -> f64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")?.split_whitespace().next()?.parse().ok());
    peak.map_or(0.0, |kib: f64| kib / f64::from(1 << 20))
}

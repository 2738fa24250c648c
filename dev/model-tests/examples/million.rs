//! Checks that the oracle judges a million events in 20 s and 1 GiB, and larger traces in proportion. Idempotent
//! producers write to one partition, which is replicated and read, without faults. `cargo run --release -p
//! bellwether-model-tests --example million [EVENTS]`; the trace goes to a temporary file, so that reading it is
//! included.

use std::time::Instant;

use bellwether_model::replication::{Acks, Action, Batch};
use bellwether_model_tests::model_based::replication::{Path, Plan};
use bellwether_oracle::validate_files;
use bellwether_trace::{ErrorCode, Event, ProducerBatch};

/// Limit for a million events, or fewer.
const SECONDS: f64 = 20.0;
const GIB: f64 = 1.0;

/// The producers take turns.
const PRODUCERS: u32 = 100;

const PLAN: Plan = Plan { elr: true, ..Plan::BASE };

fn main() -> std::io::Result<()> {
    let wanted: usize = std::env::args().nth(1).map_or(Ok(1_000_000), |n| n.parse()).map_err(std::io::Error::other)?;
    let mut path = Path::scripted("million", PLAN);
    let take = |path: &mut Path, action| assert!(path.try_take(action, None), "{action:?} is not possible");
    for follower in [1, 2] {
        take(&mut path, Action::Fetch { follower, leader: 0 });
        take(&mut path, Action::Receive { follower, leader: 0, nth: 0 });
    }
    // Each round has twelve events.
    for end in 1..=wanted.div_ceil(12) as u32 {
        let batch = Batch { producer: 0, first: end - 1, count: 1 };
        take(&mut path, Action::Produce { broker: 0, acks: Acks::All, batch });
        let (id, sequence) = (i64::from((end - 1) % PRODUCERS), ((end - 1) / PRODUCERS) as i32);
        let batch = ProducerBatch { id, epoch: 0, base_sequence: sequence, last_sequence: sequence };
        path.amend(|event| {
            if let Event::Produce { producer, .. } = event {
                *producer = Some(batch)
            }
        });
        for follower in [1, 2] {
            take(&mut path, Action::Respond { follower, leader: 0, nth: 0, end });
            take(&mut path, Action::Fetched { follower, leader: 0, nth: 0 });
            take(&mut path, Action::Fetch { follower, leader: 0 });
            take(&mut path, Action::Receive { follower, leader: 0, nth: 0 });
        }
        take(&mut path, Action::HighWatermark { broker: 0, to: end });
        take(&mut path, Action::Ack { broker: 0, end, error: ErrorCode::None });
        take(&mut path, Action::Read { broker: 0, end });
    }
    let file = std::env::temp_dir().join(format!("million-{}.ndjson", std::process::id()));
    std::fs::write(&file, path.one_file())?;
    drop(path);
    // Reset the peak memory (proc(5)). Without this file, only the time is checked.
    let _ = std::fs::write("/proc/self/clear_refs", "5");
    let begun = Instant::now();
    let verdicts = validate_files(std::slice::from_ref(&file)).map_err(std::io::Error::other)?;
    let seconds = begun.elapsed().as_secs_f64();
    let gib = peak_gib();
    let bytes = std::fs::metadata(&file)?.len();
    std::fs::remove_file(&file)?;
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

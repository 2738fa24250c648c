//! A timed scenario for the log cleaner, with more keys than fit into its memory and more records than fit into a
//! segment.

use std::time::Duration;

use bellwether_client::Acks;
use bellwether_env::time;
use bellwether_wire::batch;

use super::TimedScenario;
use crate::expect::{Checked, expect, now_ms, require};
use crate::inspect::{bases, names};

/// Background tasks run every second, and the cleaner has memory for about 23,000 keys.
pub(super) const SETTINGS: [(&str, &str); 4] = [
    ("log.cleaner.backoff.ms", "1000"),
    ("log.cleaner.dedupe.buffer.size", "1100000"),
    ("log.initial.task.delay.ms", "0"),
    ("log.retention.check.interval.ms", "1000"),
];
const TOPIC: &str = "keyed";
const BATCHES: i64 = 24;
const RECORDS: i64 = 1_000;

impl TimedScenario<'_> {
    /// The cleaner needs several passes. It merges small segments, but only up to segment.bytes.
    pub(super) async fn compact_many_keys(&mut self) -> Checked {
        let configs = [("segment.ms", "50"), ("segment.bytes", "1048576"), ("min.cleanable.dirty.ratio", "0")];
        self.create_empty(TOPIC, 1, &configs).await?;
        // The keys of the first and the last batch are written twice. One more batch stays in the active segment.
        let firsts = (0..BATCHES).chain([0, BATCHES - 1, 1]);
        for first in firsts.map(|nth| nth * RECORDS) {
            let record = |key: i64| (Some(key.to_string().into()), Some(vec![0; 50].into()), now_ms());
            let records: Vec<_> = (first..first + RECORDS).map(record).collect();
            self.client.produce_batch(TOPIC, 0, Acks::One, batch::build(&records, -1, -1, -1)).await?;
            time::sleep(Duration::from_millis(100)).await;
        }
        self.client.alter_config(TOPIC, "cleanup.policy", Some("compact")).await?;
        self.idle(2).await?;
        let left = self.client.read_all(TOPIC, 0).await?;
        let firsts: Vec<i64> = left.iter().step_by(RECORDS as usize).map(|record| record.offset / RECORDS).collect();
        let expected = (1..BATCHES + 3).filter(|nth| *nth != BATCHES - 1).collect();
        expect("the list of batches that are left", firsts, expected)?;

        let leader = self.client.metadata().topics.get(TOPIC).and_then(|topic| topic.partitions[&0].leader);
        let disk = self.cluster.disk(leader.unwrap_or(1));
        let segments = bases(&disk.world.inside(disk.host, || names(&disk.dir.join("keyed-0")))?, "log");
        require(segments.len() == 3, format_args!("1.6 MB are in two full segments: they begin at {segments:?}"))
    }
}

//! Timed scenarios for a broker's disk: when the broker flushes and deletes files, and what it does when that fails.

use std::path::Path;
use std::time::Duration;

use bellwether_client::{Acks, EARLIEST, LATEST, ResponseError};
use bellwether_wire::batch;

use super::{TOPIC, TimedScenario};
use crate::cluster::host;
use crate::expect::{Checked, expect, now_ms, promptly, takes};
use crate::inspect::{bases, names};

const FOLDER: &str = "drilled-0";

/// Whether a folder has a file whose name contains this text.
fn has(folder: &Path, text: &str) -> bool {
    names(folder).is_ok_and(|names| names.iter().any(|name| name.contains(text)))
}

impl TimedScenario<'_> {
    fn is_flushed(&self, base: i64) -> bool {
        let path = self.cluster.disk(1).dir.join(FOLDER).join(format!("{base:020}.log"));
        !self.cluster.world.is_unsynced(host(1), &path)
    }

    /// A log is flushed after flush.messages, after flush.ms and when a segment is full, and not otherwise.
    pub(super) async fn flush_as_set(&mut self) -> Checked {
        self.idle(10).await?;
        self.set(TOPIC, "flush.messages", Some("3")).await?;
        for records in 2..=6 {
            self.write(TOPIC, Acks::All, 1).await?;
            expect(format_args!("whether {records} records are flushed"), self.is_flushed(0), records % 3 == 0)?;
        }
        self.set(TOPIC, "flush.messages", None).await?;
        self.set(TOPIC, "flush.ms", Some("5000")).await?;
        for idle in [7, 2] {
            self.idle(idle).await?;
            self.write(TOPIC, Acks::All, 1).await?;
            takes("a flush", 3_900..=5_100, self.until_on_disk("the log is flushed", |_| self.is_flushed(0))).await?;
        }
        self.set(TOPIC, "flush.ms", None).await?;
        self.set(TOPIC, "segment.ms", Some("1000")).await?;
        for (full, active) in [(0, 8), (8, 10)] {
            self.idle(2).await?;
            self.write(TOPIC, Acks::All, 1).await?;
            self.write(TOPIC, Acks::All, 1).await?;
            expect(
                "whether the full and the active segment are flushed",
                [full, active].map(|base| self.is_flushed(base)),
                [true, false],
            )?;
        }
        Ok(())
    }

    /// Retention runs 30 s after the start and then every five minutes. Deleted files stay for one more minute.
    pub(super) async fn delete_files(&mut self) -> Checked {
        self.set(TOPIC, "retention.ms", Some("1000")).await?;
        let is_renamed = |dir: &Path| has(&dir.join(FOLDER), ".deleted");
        takes("retention", 26_000..=30_000, self.until_on_disk("a segment is deleted", is_renamed)).await?;
        expect("the earliest offset", self.client.list_offset(TOPIC, 0, EARLIEST).await?, 1)?;
        takes(
            "the removal of its files",
            59_000..=60_100,
            self.until_on_disk("the files are removed", |dir| !is_renamed(dir)),
        )
        .await?;
        self.write(TOPIC, Acks::All, 1).await?;
        self.idle(200).await?;
        takes("the next retention", 39_000..=41_000, self.until_on_disk("a segment is deleted", is_renamed)).await?;

        self.client.delete_topic(TOPIC).await?;
        promptly("the deletion of a folder", self.until_on_disk("the folder is renamed", |dir| !has(dir, FOLDER)))
            .await?;
        takes(
            "the removal of the folder",
            59_000..=60_100,
            self.until_on_disk("the folder is removed", |dir| !has(dir, ".deleted")),
        )
        .await
    }

    /// Fails the disk during compaction, retention, a flush and a read. Each time, another broker must take over the
    /// partition, and a waiting consumer must get a response at once.
    pub(super) async fn fail_disk_in_cleanup(&mut self) -> Checked {
        let compacts = ("cleanup.policy", "compact");
        for (topic, files, (name, value)) in [
            ("cleaned", ".cleaned", compacts),
            ("swapped", ".swap", compacts),
            ("expired", ".deleted", ("retention.ms", "1")),
            ("flushed", "flushed-0", ("flush.ms", "1")),
        ] {
            self.create(topic).await?;
            self.write(topic, Acks::All, 1).await?;
            self.set(topic, "segment.ms", Some("1000")).await?;
            self.idle(2).await?;
            self.write(topic, Acks::All, 1).await?;
            self.cluster.world.fail_disk(host(1), files, Duration::MAX);
            self.set(topic, name, Some(value)).await?;
            let told = self.fetch(&self.client, topic, 3, 4_000);
            takes(&format!("the response to a consumer of '{topic}'"), 0..=2_500, told).await?;
            promptly("the election", self.until(topic, |p| p.leader.is_some_and(|leader| leader != 1))).await?;
            self.cluster.world.heal_disk(host(1));
        }
        self.cluster.world.fail_disk(host(1), FOLDER, Duration::MAX);
        let error = self.fetch(&self.client, TOPIC, 0, 0).await?.map(|response| response.error_code);
        expect("the error of a log that cannot be read", error, Some(ResponseError::KafkaStorageError.code()))?;
        promptly("the election", self.until(TOPIC, |p| p.leader.is_some_and(|leader| leader != 1))).await?;

        // The broker must also report a replica that it cannot create. The topic has three partitions, so that node 1
        // is chosen to lead one of them.
        self.cluster.world.fail_disk(host(1), "unborn", Duration::MAX);
        self.client.request_topic("unborn", 3, 3, &[]).await?;
        promptly("the election", self.until("unborn", |p| p.leader.is_some_and(|leader| leader != 1))).await?;
        self.cluster.world.heal_disk(host(1));
        self.cluster.shut_down(1).await?;
        self.cluster.start(1);
        for topic in ["cleaned", "swapped", "expired", "flushed", "unborn", TOPIC] {
            self.until(topic, |partition| partition.isr.len() == 3).await?;
        }
        Ok(())
    }

    /// Segments roll at segment.bytes. After a shutdown or a kill, the broker still recognises a producer's last five
    /// batches, although they are spread over several segments.
    pub(super) async fn restart_with_large_batches(&mut self) -> Checked {
        let (id, value) = (self.client.init_producer_id().await?.0, vec![7; 800_000]);
        let batches = (0..8).map(|nth| batch::build(&[(None, Some(value.clone().into()), now_ms())], id, 0, nth));
        let batches: Vec<_> = batches.collect();
        self.set(TOPIC, "segment.bytes", Some(&(2 * batches[0].len()).to_string())).await?;
        for batch in &batches {
            self.client.produce_batch(TOPIC, 0, Acks::All, batch.clone()).await?;
        }
        let disk = self.cluster.disk(1);
        let files = disk.world.inside(disk.host, || names(&disk.dir.join(FOLDER)))?;
        expect("the list of segments", bases(&files, "log"), vec![0, 2, 4, 6, 8])?;
        for is_killed in [true, false] {
            if !is_killed {
                self.cluster.shut_down(1).await?;
            }
            self.cluster.kill(1);
            self.cluster.start(1);
            self.until(TOPIC, |partition| partition.leader.is_some_and(|leader| leader != 1)).await?;
            self.restore_leader(TOPIC).await?;
            for (batch, offset) in batches.iter().zip(1..).skip(3) {
                let response = self.client.produce_batch(TOPIC, 0, Acks::All, batch.clone()).await?;
                expect("the offset of a duplicate", response, Some(offset))?;
            }
        }
        expect("the latest offset", self.client.list_offset(TOPIC, 0, LATEST).await?, 9)
    }
}

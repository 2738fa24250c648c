//! Timed scenarios for what a broker finds in its data directory when it starts.

use std::path::Path;
use std::time::Duration;

use bellwether_client::{Acks, EARLIEST, LATEST};
use bellwether_env::{fs, time};

use super::{TOPIC, TimedScenario};
use crate::cluster::{BROKERS, host};
use crate::expect::{Checked, expect, require};
use crate::inspect::{names, write};

const META: &str = "meta.properties";
const PARTITION: &str = "drilled-0/partition.metadata";
const COMMITTED: &str = "replication-offset-checkpoint";

/// Each entry has a file, contents that must keep the broker from starting, and a text that the error must contain.
const REFUSED: [(&str, &str, &str); 13] = [
    (META, "cluster.id=c\nnode.id=2\nversion=1\n", "line 2: it belongs to node 2"),
    (META, "cluster.id=c\nnode.id=one\nversion=1\n", "line 2: node.id 'one'"),
    (META, "# A comment\n\nnode.id=1\nversion=0\n", "line 4: version 0"),
    (META, "version=1\nnode.id\n", "line 2 is not key=value"),
    (META, "version=1\nnode.id=1\n", "no cluster.id"),
    (META, "version=1\nnode.id=1\ncluster.id=c\ndirectory.id=x\n", "line 4: directory.id"),
    (PARTITION, "version: 1\n", "line 1: version 1"),
    (PARTITION, "version: 0\n", "no topic_id"),
    (PARTITION, "version: 0\ntopic_id: x\n", "line 2: topic_id"),
    (COMMITTED, "1\n0\n", "line 1: version '1'"),
    (COMMITTED, "0\nmany\n", "line 2: 'many'"),
    (COMMITTED, "0\n1\ndrilled 0\n", "line 3 is not"),
    (COMMITTED, "0\n2\ndrilled 0 1\n", "says 2 entries, and there are 1"),
];

impl TimedScenario<'_> {
    fn on_disk<T>(&self, act: impl FnOnce(&Path) -> Checked<T>) -> Checked<T> {
        self.cluster.world.inside(host(1), || act(self.cluster.disk(1).dir))
    }

    /// A broker refuses to start with files that it cannot trust, and says why. It removes what a crash has left
    /// behind, and keeps folders that are not its own.
    pub(super) async fn damage_directory(&mut self) -> Checked {
        let is_locked = self.on_disk(|dir| Ok(fs::File::open(dir.join(".lock"))?.try_lock().is_err()))?;
        require(is_locked, "a running broker locks its directory")?;
        self.cluster.shut_down(1).await?;
        for (file, content, expected) in REFUSED {
            let replace = |content: &[u8], dir: &Path| {
                let before = fs::read(dir.join(file))?;
                write(dir.join(file), content)?;
                Ok(before)
            };
            let good = self.on_disk(|dir| replace(content.as_bytes(), dir))?;
            self.expect_refusal(file, expected).await?;
            self.on_disk(|dir| replace(&good, dir))?;
        }

        // A crash never leaves records without a topic id, so the broker must refuse to start instead of deleting them.
        self.on_disk(|dir| Ok(fs::rename(dir.join(PARTITION), dir.join("aside"))?))?;
        self.expect_refusal(PARTITION, "no such file").await?;
        self.on_disk(|dir| Ok(fs::rename(dir.join("aside"), dir.join(PARTITION))?))?;

        self.on_disk(|dir| {
            for folder in ["lost+found", "notes-old", ".deleted-9f3b5c2e7a1d4086", "half-0"] {
                fs::create_dir(dir.join(folder))?;
            }
            write(dir.join("half-0/partition.metadata.tmp"), "vers")?;
            write(dir.join("log-start-offset-checkpoint"), "unreadable")?;
            write(dir.join(META), [b"! A comment\n", &fs::read(dir.join(META))?[..]].concat())
        })?;
        self.cluster.start(1);
        self.restore_leader(TOPIC).await?;
        expect("the latest offset", self.client.list_offset(TOPIC, 0, LATEST).await?, 1)?;
        let names = self.on_disk(names)?;
        let has = |end| names.iter().any(|name| name.ends_with(end));
        let found = ["lost+found", "notes-old", ".deleted-9f3b5c2e7a1d4086", "half-0"].map(has);
        expect("whether foreign folders stay and those of a crash go", found, [true, true, false, false])
    }

    async fn expect_refusal(&mut self, file: &str, expected: &str) -> Checked {
        self.cluster.start(1);
        time::sleep(Duration::from_millis(100)).await;
        let text = self.cluster.stopped(1).and_then(Result::err).unwrap_or_default();
        require(text.contains(file) && text.contains(expected), format_args!("'{text}' says {file}: {expected}"))
    }

    /// The checkpoints of a deleted topic must not apply to a new topic with the same name, whenever the brokers are
    /// killed.
    pub(super) async fn create_topic_again(&mut self) -> Checked {
        for is_killed_between in [false, true] {
            for _ in 0..4 {
                self.write(TOPIC, Acks::All, 1).await?;
            }
            self.client.delete_records(TOPIC, 0, 2).await?;
            self.idle(1).await?;
            self.client.delete_topic(TOPIC).await?;
            if is_killed_between {
                self.kill_brokers().await?;
            }
            self.create(TOPIC).await?;
            self.write(TOPIC, Acks::All, 1).await?;
            self.write(TOPIC, Acks::All, 1).await?;
            self.kill_brokers().await?;
            self.restore_leader(TOPIC).await?;
            expect("the earliest offset", self.client.list_offset(TOPIC, 0, EARLIEST).await?, 0)?;
        }
        Ok(())
    }

    async fn kill_brokers(&mut self) -> Checked {
        time::sleep(Duration::from_millis(100)).await;
        (1..=BROKERS).for_each(|node| self.cluster.kill(node));
        self.cluster.start_all();
        time::sleep(Duration::from_secs(15)).await;
        Ok(self.client.wait_for_brokers(BROKERS as usize).await?)
    }
}

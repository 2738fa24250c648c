//! Reads a broker's data directory as Kafka's tools would, and checks that its files are consistent.
//!
//! The inspection shares no code with the broker's log. So it detects a file that is written wrongly, never flushed or
//! never removed, even if the broker would not read that file again for a long time.

mod segment;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use bellwether_env::fs;
use bellwether_env::sim::{HostId, World};
use bellwether_wire::Batch;

use crate::expect::{Checked, Failure, expect, require, within};
use segment::{Segment, Transactions};

const EPOCHS: &str = "leader-epoch-checkpoint";
const HIGH_WATERMARKS: &str = "replication-offset-checkpoint";
const RECOVERY_POINTS: &str = "recovery-point-offset-checkpoint";
const LOG_STARTS: &str = "log-start-offset-checkpoint";
const CLEAN_STOP: &str = ".kafka_cleanshutdown";
const CLEAN_LOG: &str = ".clean-shutdown";

/// The data directory of one host.
pub(crate) struct Disk<'a> {
    pub world: &'a World,
    pub host: HostId,
    pub dir: &'a Path,
}

/// The offsets of a checkpoint, by the name of the partition's folder.
type Offsets = BTreeMap<String, i64>;

/// The names in a folder.
pub(crate) fn names(folder: &Path) -> Checked<BTreeSet<String>> {
    fs::read_dir(folder)?.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned())).collect()
}

/// Writes a file for a test. It is flushed, so that an inspection does not blame the broker for unflushed data.
pub(crate) fn write(path: impl AsRef<Path>, content: impl AsRef<[u8]>) -> Checked {
    fs::write(&path, content)?;
    Ok(fs::File::open(path)?.sync_all()?)
}

/// The base offsets of a partition's files with this extension.
pub(crate) fn bases(names: &BTreeSet<String>, extension: &str) -> Vec<i64> {
    let numbered = names.iter().filter_map(|name| name.split_once('.')).filter(|(_, own)| *own == extension);
    numbered.filter_map(|(digits, _)| digits.parse().ok()).collect()
}

/// The entries of a checkpoint file, each split into words. A file that is missing, or empty after a power cut, has no
/// entries.
fn entries(path: &Path) -> Checked<Vec<Vec<String>>> {
    let text = if fs::exists(path)? { fs::read_to_string(path)? } else { String::new() };
    if text.is_empty() {
        return Ok(Vec::new());
    }
    let lines: Vec<&str> = text.lines().collect();
    let (head, entries) = lines.split_at(lines.len().min(2));
    expect(format_args!("the head of {}", path.display()), head, &["0", &entries.len().to_string()])?;
    Ok(entries.iter().map(|entry| entry.split(' ').map(str::to_owned).collect()).collect())
}

fn number(word: Option<&String>) -> Checked<i64> {
    word.and_then(|word| word.parse().ok()).ok_or_else(|| Failure(format!("a checkpoint has {word:?} for a number")))
}

impl Disk<'_> {
    /// Checks all partitions of a broker that has stopped cleanly. Everything must be flushed.
    pub(crate) fn inspect_stopped(&self) -> Checked {
        self.look(|| {
            let all = names(self.dir)?;
            let is_other =
                |name: &str| name.starts_with(".deleted-") || name.ends_with("-stray") || name.ends_with(".tmp");
            let is_log = |name: &&String| !is_other(name) && !name.starts_with("__cluster_metadata");
            let mut ends = Offsets::new();
            for name in all.iter().filter(is_log) {
                let path = self.dir.join(name);
                if !fs::is_dir(&path) {
                    self.expect_flushed(&path)?;
                } else if fs::exists(path.join("partition.metadata"))? {
                    require(fs::exists(path.join(CLEAN_LOG))?, format_args!("{name} is marked as closed"))?;
                    ends.insert(name.clone(), self.inspect_log(name, i64::MAX)?);
                }
            }
            expect("the checkpoint of recovery points", &self.offsets(RECOVERY_POINTS)?, &ends)?;
            let committed = self.offsets(HIGH_WATERMARKS)?;
            let fits = committed.keys().eq(ends.keys()) && committed.values().zip(ends.values()).all(|(c, e)| c <= e);
            require(fits, "each log has a high watermark within it")?;
            require(all.contains(CLEAN_STOP), "the stop is marked as clean")
        })
    }

    /// Checks one partition of a broker whose periodic tasks have all run since its last change. Returns the end of the
    /// log, and the recovery point.
    pub(crate) fn inspect_stable(&self, partition: &str) -> Checked<(i64, i64)> {
        self.look(|| {
            let names = names(&self.dir.join(partition))?;
            let left = names.iter().find(|name| name.ends_with(".deleted") || *name == CLEAN_LOG);
            expect("a file that should be gone", left, None)?;
            let flushed = self.offsets(RECOVERY_POINTS)?.get(partition).copied().unwrap_or(0);
            Ok((self.inspect_log(partition, flushed)?, flushed))
        })
    }

    /// The batches in the files of a partition.
    pub(crate) fn batches(&self, partition: &str) -> Checked<Vec<Batch>> {
        self.look(|| {
            let (folder, mut batches) = (self.dir.join(partition), Vec::new());
            for base in bases(&names(&folder)?, "log") {
                batches.extend(Segment::read(&folder, base)?.into_batches());
            }
            Ok(batches)
        })
    }

    fn look<T>(&self, look: impl FnOnce() -> Checked<T>) -> Checked<T> {
        let looked = self.world.inside(self.host, look);
        looked.map_err(|Failure(why)| Failure(format!("on the disk of node {}: {why}", self.host.0)))
    }

    fn offsets(&self, checkpoint: &str) -> Checked<Offsets> {
        let entry = |words: &Vec<String>| Ok((words[..words.len() - 1].join("-"), number(words.last())?));
        entries(&self.dir.join(checkpoint))?.iter().map(entry).collect()
    }

    fn expect_flushed(&self, path: &Path) -> Checked {
        require(!self.world.is_unsynced(self.host, path), format_args!("{} is flushed", path.display()))
    }

    /// Checks one partition, and returns its log end offset. The records below `flushed` must be on disk.
    fn inspect_log(&self, partition: &str, flushed: i64) -> Checked<i64> {
        let folder = self.dir.join(partition);
        let names = names(&folder)?;
        let bases = bases(&names, "log");
        let first = *bases.first().ok_or_else(|| Failure(format!("{partition} has no segment")))?;
        let (mut segments, mut transactions, mut end) = (Vec::new(), Transactions::from_offset(first), first);
        for (base, is_active) in bases.iter().map(|base| (*base, Some(base) == bases.last())) {
            let read = Segment::read(&folder, base).and_then(|segment| {
                require(base >= end, "it begins after the previous one")?;
                segment.check(is_active, !is_active || flushed == i64::MAX, &mut transactions)?;
                Ok(segment)
            });
            let segment = read.map_err(|Failure(why)| Failure(format!("segment {base} of {partition}: {why}")))?;
            end = segment.end();
            // The offset index may be flushed only together with the next segment. The time index need not be flushed,
            // because recovery repairs it.
            let kinds = if end < flushed { &["log", "txnindex", "index"][..] } else { &["log", "txnindex"] };
            for kind in kinds.iter().filter(|_| end <= flushed) {
                self.expect_flushed(&segment.path(kind))?;
            }
            segments.push(segment);
        }
        expect(format_args!("a stray file of {partition}"), stray(&names, &bases, end), None)?;
        let start = self.offsets(LOG_STARTS)?.get(partition).map_or(first, |start| first.max(*start));
        within(format_args!("the start of {partition}"), start, first..=end)?;
        if flushed == i64::MAX {
            self.expect_flushed(&folder.join(EPOCHS))?;
            require(names.contains(&format!("{end:020}.snapshot")), format_args!("{partition} ends with a snapshot"))?;
        }
        check_epochs(&folder, &segments, start, end)?;
        Ok(end)
    }
}

/// A numbered file that belongs to no segment.
fn stray<'a>(names: &'a BTreeSet<String>, segments: &[i64], end: i64) -> Option<&'a String> {
    names.iter().find(|name| match name.split_once('.').map(|(digits, extension)| (digits.parse::<i64>(), extension)) {
        Some((Ok(base), "log" | "index" | "timeindex" | "txnindex")) => !segments.contains(&base),
        // Old producer snapshots may remain. The snapshot of a clean stop stays until the next start, and any other
        // stays until its segment is deleted.
        Some((Ok(offset), "snapshot")) => offset > end,
        Some((Ok(_), extension)) => !extension.ends_with(".deleted"),
        _ => false,
    })
}

/// Checks that the leader epoch checkpoint agrees with the epoch of every batch.
fn check_epochs(folder: &Path, segments: &[Segment], start: i64, end: i64) -> Checked {
    let path = folder.join(EPOCHS);
    // If the log is empty, a restart does not rewrite a checkpoint that a power cut has torn.
    if start == end && (entries(&path).is_err() || fs::read(&path).is_ok_and(|text| !text.ends_with(b"\n"))) {
        return Ok(());
    }
    let entry = |words: &Vec<String>| Ok((number(words.first())?, number(words.last())?));
    let epochs: Vec<(i64, i64)> = entries(&path)?.iter().map(entry).collect::<Checked<_>>()?;
    let is_in_order = epochs.is_sorted_by(|one, next| one.0 < next.0 && one.1 < next.1)
        && epochs.iter().all(|(_, begins)| (start..=end).contains(begins));
    require(is_in_order, format_args!("the epochs {epochs:?} of {} rise from {start} to {end}", folder.display()))?;
    for header in segments.iter().flat_map(Segment::headers).filter(|header| header.last_offset() >= start) {
        let checkpointed =
            epochs.iter().rfind(|(_, begins)| *begins <= header.base_offset.max(start)).map(|(epoch, _)| *epoch);
        let what = format_args!("the checkpointed epoch of offset {} in {}", header.base_offset, folder.display());
        expect(what, checkpointed, Some(header.leader_epoch.into()))?;
    }
    Ok(())
}

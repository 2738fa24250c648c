//! An independent check of a partition directory in Kafka's format: segments, indexes and producer snapshots.
//!
//! It shares no code with the writer of these files; the layouts are those of `DefaultRecordBatch`, `OffsetIndex`,
//! `TimeIndex` and `ProducerStateManager`. The directory may belong to a running broker, and the newest data may then
//! be partly written.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// Kafka's default `index.interval.bytes`, which our tests leave unchanged.
const INTERVAL: u64 = 4096;

/// What a valid directory contains.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Found {
    /// Number of segments.
    pub segments: usize,
    /// Number of batches in them.
    pub batches: usize,
    /// Number of offset index entries.
    pub offset_entries: usize,
    /// Number of time index entries.
    pub time_entries: usize,
    /// Number of producer snapshots.
    pub snapshots: usize,
}

impl std::ops::AddAssign for Found {
    fn add_assign(&mut self, more: Found) {
        self.segments += more.segments;
        self.batches += more.batches;
        self.offset_entries += more.offset_entries;
        self.time_entries += more.time_entries;
        self.snapshots += more.snapshots;
    }
}

/// A batch, decoded from its bytes.
#[derive(Clone, Copy, Debug)]
struct Batch {
    position: u64,
    base: i64,
    last: i64,
    leader_epoch: i32,
    max_timestamp: i64,
    producer: i64,
    epoch: i16,
    base_sequence: i32,
    delta: i32,
}

/// (epoch, last sequence, last offset, offset delta, timestamp) of a producer's last batch.
type Last = (i16, i32, i64, i32, i64);

/// Checks a partition directory. Set `growing` if its broker is running: the last segment, its indexes and the last
/// snapshot may then be partly written, and files deleted during the check are ignored. An error names the file and the
/// problem.
pub fn check_partition(dir: &Path, growing: bool) -> Result<Found, String> {
    let mut found = Found::default();
    // Read the files in reverse of the order in which they are written.
    let snapshots = read_all(dir, "snapshot")?;
    let (offsets, times) = (read_all(dir, "index")?, read_all(dir, "timeindex")?);
    let logs = read_all(dir, "log")?;
    let last = logs.keys().next_back().copied().ok_or_else(|| format!("{}: no segment", dir.display()))?;
    // A growing log may have indexes without a segment: retention deletes the log file first, and a new segment gets
    // its indexes first.
    for base in offsets.keys().chain(times.keys()).filter(|base| !logs.contains_key(base)) {
        if !growing {
            return Err(format!("{}: indexes of {base} without their segment", dir.display()));
        }
    }
    let mut producers = BTreeMap::new();
    let mut batches = Vec::new();
    let mut end = None;
    for (base, bytes) in &logs {
        let grows = growing && *base == last;
        let name = |suffix: &str| format!("{}", dir.join(format!("{base:020}.{suffix}")).display());
        let of = |index: &BTreeMap<i64, Vec<u8>>, suffix: &str| match index.get(base) {
            Some(bytes) => Ok(bytes.clone()),
            None if growing => Ok(Vec::new()),
            None => Err(format!("{}: missing", name(suffix))),
        };
        let here = parse(bytes, *base, end, grows).map_err(|why| format!("{}: {why}", name("log")))?;
        let (index, timeindex) = (of(&offsets, "index")?, of(&times, "timeindex")?);
        // An index may have been read before it was complete; unless it is the active segment's, it is complete by now.
        let (index, timeindex) = match growing && *base != last {
            true => (reread(dir, *base, "index", index), reread(dir, *base, "timeindex", timeindex)),
            false => (index, timeindex),
        };
        found.offset_entries +=
            check_offsets(&index, *base, &here, grows).map_err(|why| format!("{}: {why}", name("index")))?;
        found.time_entries +=
            check_times(&timeindex, *base, &here, grows).map_err(|why| format!("{}: {why}", name("timeindex")))?;
        end = here.last().map(|b| b.last + 1).or(end);
        found.segments += 1;
        found.batches += here.len();
        batches.extend(here);
    }
    let newest = snapshots.keys().next_back().copied();
    let mut rest = batches.iter().peekable();
    for (offset, bytes) in &snapshots {
        while let Some(batch) = rest.next_if(|b| b.last < *offset) {
            if batch.producer >= 0 {
                let sequence = ((i64::from(batch.base_sequence) + i64::from(batch.delta)) & 0x7fff_ffff) as i32;
                let last = (batch.epoch, sequence, batch.last, batch.delta, batch.max_timestamp);
                producers.insert(batch.producer, last);
            }
        }
        let name = dir.join(format!("{offset:020}.snapshot"));
        match check_snapshot(bytes, *offset, &producers) {
            Err(_) if growing && newest == Some(*offset) => {}
            outcome => outcome.map_err(|why| format!("{}: {why}", name.display()))?,
        }
        found.snapshots += 1;
    }
    Ok(found)
}

/// The files with this extension, keyed by the offset in their names.
fn read_all(dir: &Path, suffix: &str) -> Result<BTreeMap<i64, Vec<u8>>, String> {
    let mut files = BTreeMap::new();
    for entry in fs::read_dir(dir).map_err(|e| format!("{}: {e}", dir.display()))? {
        let entry = entry.map_err(|e| format!("{}: {e}", dir.display()))?;
        let name = entry.file_name().to_string_lossy().into_owned();
        let Some(digits) = name.strip_suffix(suffix).and_then(|n| n.strip_suffix('.')) else { continue };
        let base = digits.parse().map_err(|_| format!("{name}: not named after an offset"))?;
        match fs::read(entry.path()) {
            Ok(bytes) => files.insert(base, bytes),
            // Deleted since the directory was listed.
            Err(e) if e.kind() == std::io::ErrorKind::NotFound => None,
            Err(e) => return Err(format!("{name}: {e}")),
        };
    }
    Ok(files)
}

fn reread(dir: &Path, base: i64, suffix: &str, before: Vec<u8>) -> Vec<u8> {
    fs::read(dir.join(format!("{base:020}.{suffix}"))).unwrap_or(before)
}

fn number<const N: usize>(bytes: &[u8], at: usize) -> Option<[u8; N]> {
    bytes.get(at..at + N)?.try_into().ok()
}

/// Parses a segment that begins at `base`, where the log so far ends at `end`.
fn parse(bytes: &[u8], base: i64, end: Option<i64>, grows: bool) -> Result<Vec<Batch>, String> {
    let mut batches: Vec<Batch> = Vec::new();
    let mut at = 0;
    while at < bytes.len() {
        let rest = &bytes[at..];
        let batch = (|| {
            let size = 12 + usize::try_from(i32::from_be_bytes(number(rest, 8)?)).ok()?;
            let whole = rest.get(..size).filter(|w| w.len() >= 61)?;
            let first = i64::from_be_bytes(number(whole, 0)?);
            let delta = i32::from_be_bytes(number(whole, 23)?);
            let crc = u32::from_be_bytes(number(whole, 17)?);
            let batch = Batch {
                position: at as u64,
                base: first,
                last: first.checked_add(i64::from(delta))?,
                leader_epoch: i32::from_be_bytes(number(whole, 12)?),
                max_timestamp: i64::from_be_bytes(number(whole, 35)?),
                producer: i64::from_be_bytes(number(whole, 43)?),
                epoch: i16::from_be_bytes(number(whole, 51)?),
                base_sequence: i32::from_be_bytes(number(whole, 53)?),
                delta,
            };
            Some((batch, size, crc == crc32c::crc32c(&whole[21..]) && whole[16] == 2))
        })();
        match batch {
            None if grows => break,
            None => return Err(format!("incomplete batch at {at}")),
            Some((batch, _, false)) => return Err(format!("the batch of {} at {at} is damaged", batch.base)),
            Some((batch, size, true)) => {
                let expected = batches.last().map_or(end.unwrap_or(base).max(base), |b| b.last + 1);
                if batch.base < expected || batch.delta < 0 {
                    return Err(format!("the batch at {at} begins at {}, below {expected}", batch.base));
                }
                // The leader epoch is not covered by the CRC.
                if batches.last().is_some_and(|b| b.leader_epoch > batch.leader_epoch) {
                    return Err(format!(
                        "the batch at {at} is of leader epoch {}, below that of the previous batch",
                        batch.leader_epoch
                    ));
                }
                batches.push(batch);
                at += size;
            }
        }
    }
    if end.is_some_and(|end| base < end) {
        return Err(format!("begins below {}, the end of the previous segment", end.unwrap_or(-1)));
    }
    Ok(batches)
}

/// Checks that an offset index has exactly the expected entries; for a growing segment the last ones may be missing.
fn check_offsets(bytes: &[u8], base: i64, batches: &[Batch], grows: bool) -> Result<usize, String> {
    let whole = bytes.len() - bytes.len() % 8;
    if whole != bytes.len() && !grows {
        return Err(format!("{} bytes", bytes.len()));
    }
    let entries: Vec<(i64, u64)> = bytes[..whole]
        .chunks_exact(8)
        .map(|e| {
            let relative = i32::from_be_bytes([e[0], e[1], e[2], e[3]]);
            let position = i32::from_be_bytes([e[4], e[5], e[6], e[7]]);
            (base + i64::from(relative), position as u64)
        })
        .collect();
    let (mut due, mut indexed) = (Vec::new(), 0);
    for batch in batches {
        if batch.position - indexed > INTERVAL {
            due.push((batch.last, batch.position));
            indexed = batch.position;
        }
    }
    let known = if grows { due.len().min(entries.len()) } else { due.len() };
    // The log was read after the index, so it has every batch that the index refers to.
    if entries != due[..known] {
        let at = entries.iter().zip(&due).position(|(a, b)| a != b).unwrap_or(entries.len().min(due.len()));
        return Err(format!("entry {at} is {:?} and should be {:?}", entries.get(at), due.get(at)));
    }
    Ok(entries.len())
}

/// Checks a time index. Each entry points to the first batch with the largest timestamp so far, and timestamps
/// increase. The last entry of a complete segment has the segment's largest timestamp.
fn check_times(bytes: &[u8], base: i64, batches: &[Batch], grows: bool) -> Result<usize, String> {
    let whole = bytes.len() - bytes.len() % 12;
    if whole != bytes.len() && !grows {
        return Err(format!("{} bytes", bytes.len()));
    }
    let (mut records, mut max) = (BTreeMap::new(), -1);
    for batch in batches {
        if batch.max_timestamp > max {
            max = batch.max_timestamp;
            records.insert(max, batch.last);
        }
    }
    let mut before = -1;
    for (i, e) in bytes[..whole].chunks_exact(12).enumerate() {
        let timestamp = i64::from_be_bytes([e[0], e[1], e[2], e[3], e[4], e[5], e[6], e[7]]);
        let offset = base + i64::from(i32::from_be_bytes([e[8], e[9], e[10], e[11]]));
        if timestamp <= before {
            return Err(format!("entry {i} has time {timestamp} after {before}"));
        }
        if records.get(&timestamp) != Some(&offset) {
            let should = records.get(&timestamp);
            return Err(format!(
                "entry {i} has time {timestamp} at {offset}, but in the log it first occurs at {should:?}"
            ));
        }
        before = timestamp;
    }
    if !grows && before != max {
        return Err(format!("the last time is {before}, but the largest in the log is {max}"));
    }
    Ok(whole / 12)
}

/// Checks that the snapshot at `offset` is complete, and that its entry for each producer in `known` matches the log.
fn check_snapshot(bytes: &[u8], offset: i64, known: &BTreeMap<i64, Last>) -> Result<(), String> {
    let short = || format!("{} bytes", bytes.len());
    let version = i16::from_be_bytes(number(bytes, 0).ok_or_else(short)?);
    let crc = u32::from_be_bytes(number(bytes, 2).ok_or_else(short)?);
    let count = i32::from_be_bytes(number(bytes, 6).ok_or_else(short)?) as usize;
    if version != 1 || crc != crc32c::crc32c(&bytes[6..]) || bytes.len() != 10 + 46 * count {
        return Err("damaged".into());
    }
    let mut in_snapshot = BTreeMap::new();
    for e in bytes[10..].chunks_exact(46) {
        let field = || {
            let last = (
                i16::from_be_bytes(number(e, 8)?),
                i32::from_be_bytes(number(e, 10)?),
                i64::from_be_bytes(number(e, 14)?),
                i32::from_be_bytes(number(e, 22)?),
                i64::from_be_bytes(number(e, 26)?),
            );
            Some((i64::from_be_bytes(number(e, 0)?), last))
        };
        let (producer, last) = field().ok_or_else(short)?;
        if last.2 >= offset {
            return Err(format!("producer {producer} has offset {}, beyond the snapshot", last.2));
        }
        in_snapshot.insert(producer, last);
    }
    for (producer, last) in known {
        if in_snapshot.get(producer) != Some(last) {
            return Err(format!("producer {producer}: {:?}, but the log has {last:?}", in_snapshot.get(producer)));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    use bellwether_log::{Log, LogConfig};
    use bellwether_wire::{Batch, batch};
    use bytes::Bytes;

    /// A closed log of several segments, with two producers.
    fn folder() -> tempfile::TempDir {
        let dir = tempfile::tempdir().expect("a folder");
        let config = LogConfig { segment_bytes: 20_000, ..LogConfig::default() };
        let (mut log, _) = Log::open(dir.path(), config).expect("opens");
        for i in 0..60 {
            // Timestamps go back and forth.
            let time = 1_000 + i * 7 % 50;
            let bytes = batch::build(&[(None, Some(Bytes::from(vec![7; 900])), time)], i % 3 - 1, 0, (i / 3) as i32);
            let header = batch::validate(&bytes).expect("valid");
            log.append(&Batch { header, bytes }, i, 0).expect("appends");
        }
        log.close().expect("closes");
        dir
    }

    #[test]
    fn a_closed_log_has_valid_indexes_and_snapshots() {
        let dir = folder();
        let found = check_partition(dir.path(), false).expect("as it should be");
        assert!(found.segments == 3 && found.batches == 60 && found.snapshots == 3, "{found:?}");
        assert!(found.offset_entries >= 9 && found.time_entries >= 3, "{found:?}");
    }

    #[test]
    fn a_changed_byte_in_any_file_is_detected() {
        let dir = folder();
        let mut unnoticed = Vec::new();
        for entry in fs::read_dir(dir.path()).expect("a list").map(|e| e.expect("an entry").path()) {
            let suffix = entry.extension().unwrap_or_default().to_string_lossy().into_owned();
            if !["log", "index", "timeindex", "snapshot"].contains(&suffix.as_str()) {
                continue;
            }
            let good = fs::read(&entry).expect("read");
            for at in (0..good.len()).step_by(good.len() / 40 + 1) {
                let mut bad = good.clone();
                bad[at] ^= 0x40;
                fs::write(&entry, bad).expect("written");
                if check_partition(dir.path(), false).is_ok() {
                    unnoticed.push((entry.clone(), at));
                }
            }
            fs::write(&entry, &good).expect("written");
            if !good.is_empty() {
                fs::write(&entry, &good[..good.len() - 1]).expect("written");
                assert!(check_partition(dir.path(), false).is_err(), "{entry:?} cut");
                fs::write(&entry, &good).expect("written");
            }
        }
        assert_eq!(unnoticed, []);
        assert!(check_partition(dir.path(), false).is_ok());
    }
}

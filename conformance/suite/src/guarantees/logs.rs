//! Guarantees about offsets in a log, and about what is removed from it.

use std::time::Duration;

use bellwether_client::{EARLIEST, LATEST, ResponseError};
use bellwether_env::time;
use bellwether_wire::ApiKey;
use bytes::Bytes;

use super::Checked;
use super::probe::{Probe, is_refused, now, record, require, same_records, values};
use crate::report::NotPassed;

const HOUR_MS: i64 = 3_600_000;

pub(super) async fn ends(probe: Probe) -> Checked {
    let topic = probe.topic(1, &[]).await?;
    let mut first = None;
    for batch in [&["a"][..], &["b", "c"], &["d"]] {
        let offset = probe.write(&topic, batch).await?;
        let (next, latest) = (offset + batch.len() as i64, probe.lookup(&topic, LATEST, "the latest offset").await?);
        require!(latest >= next, "unseen" => "the latest offset is {latest}, although offset {} was acknowledged", next - 1);
        first.get_or_insert(offset);
    }
    let earliest = probe.lookup(&topic, EARLIEST, "the earliest offset").await?;
    require!((0..=first.unwrap_or(0)).contains(&earliest), "the earliest offset is {earliest}, after the first record");
    let read = values(&probe.read(&topic, 0).await?);
    same_records(&read, &["a", "b", "c", "d"], "lost-write", &[])
}

pub(super) async fn by_time(probe: Probe) -> Checked {
    let (topic, start) = (probe.topic(1, &[]).await?, now() - 60_000);
    // Each value names the record's timestamp, relative to `start`.
    let batch =
        |times: &[i64]| times.iter().map(|time| record(&format!("time {time}"), start + time)).collect::<Vec<_>>();
    let first = probe.write_records(&topic, &batch(&[100, 200, 150])).await?;
    let second = probe.write_records(&topic, &batch(&[400])).await?;
    probe.write_records(&topic, &batch(&[300])).await?;
    for (time, expected) in [(0, first), (100, first), (150, first + 1), (201, second), (300, second), (401, -1)] {
        let found = probe.lookup(&topic, start + time, &format!("the offset of time {time}")).await?;
        require!(found == expected, "the lookup of time {time} gives offset {found}, not {expected}");
    }
    Ok(())
}

pub(super) async fn deleted(probe: Probe) -> Checked {
    probe.target.offers(&[ApiKey::DeleteRecords])?;
    let topic = probe.topic(1, &[]).await?;
    let first = probe.write(&topic, &["a"]).await?;
    let kept = probe.write(&topic, &["b", "c"]).await? + 1;
    probe.note("operator", &format!("deletes the records below {kept}"));
    probe.client.delete_records(&topic, 0, kept).await?;
    let earliest = probe.lookup(&topic, EARLIEST, "the earliest offset").await?;
    require!(earliest <= kept, "lost-write" => "after a deletion below {kept}, the earliest offset is {earliest}");
    require!(earliest == kept, "the earliest offset is {earliest}, not {kept}");
    let below = probe.consumer(&topic, 0, first).poll().await;
    let error = below.as_ref().err().and_then(|error| error.broker_error());
    require!(
        is_refused(below)? && error == Some(ResponseError::OffsetOutOfRange),
        "a fetch of the deleted offset {first} does not get OFFSET_OUT_OF_RANGE"
    );
    probe.note("operator", "deletes records beyond the end");
    require!(
        is_refused(probe.client.delete_records(&topic, 0, kept + 100).await)?,
        "records beyond the end were deleted"
    );
    let read = values(&probe.read(&topic, 0).await?);
    require!(read.iter().any(|value| value == "c"), "lost-write" => "the record after the deleted ones is gone too");
    require!(read == ["c"], "the log has {read:?}, not only the last record");
    Ok(())
}

pub(super) async fn retention(probe: Probe) -> Checked {
    let timer = probe.target.interval("log.retention.check.interval.ms");
    probe.needs(timer, "retention (log.retention.check.interval.ms)")?;
    // The timestamps of the two records are so far apart that the second record rolls a new segment.
    let topic = probe.topic(1, &[("retention.ms", &HOUR_MS.to_string()), ("segment.ms", "600000")]).await?;
    probe.write_records(&topic, &[record("two hours old", now() - 2 * HOUR_MS)]).await?;
    let new = probe.write(&topic, &["new"]).await?;
    let is_deleted = || async { Ok(probe.client.list_offset(&topic, 0, EARLIEST).await? >= new) };
    probe.wait_for_timer(timer, "the deletion of an expired record", is_deleted).await?;
    let read = values(&probe.read(&topic, 0).await?);
    require!(read == ["new"], "lost-write" => "after retention the log has {read:?}, not the new record");
    Ok(())
}

pub(super) async fn compaction(probe: Probe) -> Checked {
    if probe.target.settings.get("log.cleaner.enable").is_some_and(|value| value == "false") {
        return Err(NotPassed::not_offered("log.cleaner.enable is false"));
    }
    let timer = probe.target.interval("log.cleaner.backoff.ms");
    probe.needs(timer, "compaction (log.cleaner.backoff.ms)")?;
    let configs = [("cleanup.policy", "compact"), ("segment.ms", "1000"), ("min.cleanable.dirty.ratio", "0.01")];
    let (topic, start) = (probe.topic(1, &configs).await?, now());
    let mut latest = Vec::new();
    for (key, value) in [("a", "a=1"), ("b", "b=1"), ("a", "a=2"), ("c", "c=1"), ("a", "a=3"), ("end", "end=1")] {
        // The active segment is never compacted, so the last record rolls a new one.
        let time = if key == "end" {
            time::sleep(Duration::from_millis(1_100)).await;
            now()
        } else {
            start
        };
        let offset = probe.write_records(&topic, &[(Some(Bytes::from(key)), Some(Bytes::from(value)), time)]).await?;
        latest.retain(|(other, _, _)| *other != key);
        latest.push((key, offset, value));
    }
    let is_compacted =
        || async { Ok(!values(&probe.client.read_all(&topic, 0).await?).iter().any(|value| value == "a=1")) };
    probe.wait_for_timer(timer, "the removal of an older value", is_compacted).await?;
    let records = probe.read(&topic, 0).await?;
    for (_, offset, value) in latest {
        let is_kept =
            records.iter().any(|record| record.offset == offset && record.value.as_deref() == Some(value.as_bytes()));
        require!(is_kept, "lost-write" => "after compaction, {value} is not at its offset {offset}");
    }
    Ok(())
}

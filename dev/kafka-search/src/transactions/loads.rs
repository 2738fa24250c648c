//! The first judge: a log loads, compacted or not, into the state that wrote it.

use bellwether_model_tests::scenarios::replicas::Replicas;

use super::Run;
use super::host::Host;
use super::kafka::{Broker, Input, Record};
use crate::compaction::{Compaction, Entry};
use crate::outcome::Judge;

/// The records that a load reads, with their offsets.
pub fn read(replicas: &Replicas<usize>, records: &[Record], compaction: Option<Compaction>) -> Vec<(usize, Record)> {
    let log: Vec<&Record> = replicas.records().map(|index| &records[*index]).collect();
    let entry = |(offset, record): (i64, &&Record)| match record.value {
        // The cleaner stops at the high watermark.
        _ if offset >= replicas.high_watermark() => Entry::Open,
        Some(_) => Entry::Value(record.id),
        None => Entry::Tombstone(record.id),
    };
    let entries: Vec<_> = (0..).zip(&log).map(entry).collect();
    let kept = compaction.unwrap_or(Compaction::Before { end: 0 }).kept(&entries);
    kept.into_iter().map(|offset| (offset, log[offset].clone())).collect()
}

pub fn compare(run: &mut Run, host: &Host, compaction: Option<Compaction>) -> anyhow::Result<()> {
    if host.loads > 0 || !host.waiting.is_empty() || run.has_thrown {
        run.outcome.count("loads skipped for a load or write or exception", 1);
        return Ok(());
    }
    run.outcome.count("loads compared", 1);
    let how = compaction.map_or("not compacted", Compaction::name);
    let records = read(&host.replicas, &host.records, compaction);
    Broker::Spare.call(run, Input::Version(host.version))?;
    Broker::Spare.call(run, Input::Elect(0))?;
    let loaded = Broker::Spare.call(run, Input::Load { end: host.replicas.end(), records: &records })?.cache;
    for (id, (live, mut loaded)) in host.cache.iter().zip(loaded).enumerate() {
        // An id whose first write has failed has no epoch yet, and no producer knows of it.
        let live = live.as_ref().filter(|txn| txn.state.producer.epoch != -1);
        let fields: Vec<_> = match (live, &mut loaded) {
            (None, None) => continue,
            (Some(live), Some(loaded)) => {
                // Only the memory says which partitions have their marker.
                loaded.state.partitions.retain(|one| !live.is_prepared() || live.state.partitions.contains(one));
                live.differences(loaded).collect()
            }
            _ => vec!["whether an id exists"],
        };
        let last = records.iter().rfind(|(_, record)| record.id == id).and_then(|(_, record)| record.value.as_ref());
        for field in fields {
            let kind = match field {
                _ if host.timed_out[id] => "the record of a write that has timed out",
                "producerEpoch" if host.is_fencing(id) => "producerEpoch, after the write of a fence has failed",
                "prevProducerId" if last.is_some_and(|value| value[..2] == [0, 0]) => "prevProducerId, in version 0",
                "lastProducerEpoch" if loaded.as_ref().is_some_and(|txn| txn.last_epoch == -1) => {
                    "lastProducerEpoch is lost"
                }
                field => field,
            };
            run.outcome.fail(Judge::Load, kind, || format!("{how}: {live:?} loads as {loaded:?}"));
        }
    }
    if let Some(ours) = &host.ours {
        run.outcome.count("loads of ours compared", 1);
        if let Err(detail) = ours.check_load(&read(&host.replicas, &ours.records, compaction)) {
            run.outcome.fail(Judge::OurLoad, how, || detail);
        }
    }
    Ok(())
}

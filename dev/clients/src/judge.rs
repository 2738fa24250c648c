//! Compares the records that a client wrote with those that were read: equal, complete, in order.

use std::collections::BTreeMap;

use bellwether_workload::history::{Guarantee, History, SendOutcome};

use crate::report::{Records, Report};

/// The guarantees for a topic.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Expected {
    /// Whether duplicates are forbidden.
    pub(crate) once: bool,
    /// Whether the reader started after all records had been written, so that it must report complete offset ranges.
    pub(crate) read_after: bool,
}

/// Returns the number of duplicate records, if they are allowed, or the first error.
pub(crate) fn judge(records: &Records, written: &Report, read: &Report, expected: Expected) -> Result<u64, String> {
    for (who, report) in [("the producer", written), ("the consumer", read)] {
        if let Some(invalid_line) = &report.invalid_line {
            return Err(format!("{who} wrote an invalid line: {invalid_line}"));
        }
    }
    written.none_failed()?;
    let mut settled = vec![None; records.count()];
    for ack in &written.acknowledged {
        if ack.partition != records.partition(ack.number) {
            return Err(format!("record {} went to partition {}", ack.number, ack.partition));
        }
        if settled[ack.number].replace(ack.offset).is_some() {
            return Err(format!("record {} was acknowledged twice", ack.number));
        }
    }
    if let Some(number) = settled.iter().position(Option::is_none) {
        return Err(format!("record {number} was never acknowledged"));
    }
    check_ranges(records, read, expected)?;

    let guarantee = Guarantee { durable: true, no_duplicates: expected.once, in_order: true };
    let mut history = History::default();
    let producer = history.producer(guarantee);
    for (number, offset) in settled.into_iter().enumerate() {
        let value = number.to_string().into();
        let sent = history.sent(producer, records.partition(number), value).map_err(|e| e.to_string())?;
        history.settled(sent, SendOutcome::Acknowledged(offset.flatten()));
    }
    let mut due: BTreeMap<i32, i64> = BTreeMap::new();
    for record in &read.reads {
        let place = format!("{}@{}", record.partition, record.offset);
        let due = due.entry(record.partition).or_default();
        if record.offset != *due {
            return Err(format!("{place} was read, but offset {due} was expected"));
        }
        *due += 1;
        match &record.number {
            Ok(number) => history.found(record.partition, record.offset, number.to_string().into()),
            Err(differs) => return Err(format!("wrong record at {place}: {differs}")),
        }
    }
    let judgement = history.check();
    if let Some(anomaly) = judgement.anomalies.first() {
        return Err(format!("{} anomalies, the first: {anomaly}", judgement.anomalies.len()));
    }
    let count = records.count() as u64;
    let again = judgement.log.checked_sub(count).ok_or("fewer records than were written")?;
    match (judgement.found == count, expected.once && again > 0) {
        (true, false) => Ok(again),
        _ => Err(format!("{} of {count} records were found in a log of {}", judgement.found, judgement.log)),
    }
}

/// Checks the offset ranges that the client got from ListOffsets.
fn check_ranges(records: &Records, read: &Report, expected: Expected) -> Result<(), String> {
    for partition in 0..records.partitions {
        let Some((beginning, end)) = read.ranges.get(&partition).copied() else {
            return Err(format!("the consumer reported no offset range for partition {partition}"));
        };
        let all = records.in_partition(partition);
        if beginning != 0 || (expected.read_after && end != all) {
            return Err(format!("the reported range of partition {partition} is {beginning} to {end}, not 0 to {all}"));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::{Acknowledged, Read};

    const ONCE: Expected = Expected { once: true, read_after: true };
    const AT_LEAST_ONCE: Expected = Expected { once: false, read_after: true };

    fn good() -> (Records, Report, Report) {
        let records = Records::new(b"aaaabbbbccccddddeeeeffff", 4, 2);
        let (mut written, mut read) = (Report::default(), Report::default());
        for number in 0..records.count() {
            let (partition, offset) = (records.partition(number), (number / 2) as i64);
            written.acknowledged.push(Acknowledged { number, partition, offset: Some(offset) });
            read.reads.push(Read { partition, offset, number: Ok(number) });
        }
        read.ranges = [(0, (0, 3)), (1, (0, 3))].into();
        (records, written, read)
    }

    /// The result of checking a good run after `harm` has modified it.
    fn after(expected: Expected, harm: impl FnOnce(&mut Report, &mut Report)) -> Result<u64, String> {
        let (records, mut written, mut read) = good();
        harm(&mut written, &mut read);
        judge(&records, &written, &read, expected)
    }

    fn refused(needle: &str, harm: impl FnOnce(&mut Report, &mut Report)) {
        let why = after(ONCE, harm).unwrap_err();
        assert!(why.contains(needle), "{why}");
    }

    #[test]
    fn records_written_and_read_in_order_pass() {
        assert_eq!(after(ONCE, |_, _| ()), Ok(0));
        // Not every client reports offsets.
        assert_eq!(after(ONCE, |written, _| written.acknowledged.iter_mut().for_each(|a| a.offset = None)), Ok(0));
    }

    #[test]
    fn missing_and_wrong_producer_events_are_detected() {
        refused("was never acknowledged", |written, _| written.acknowledged.truncate(5));
        refused("acknowledged twice", |written, _| written.acknowledged.push(written.acknowledged[0]));
        refused("went to partition 0", |written, _| written.acknowledged[1].partition = 0);
        refused("records failed", |written, _| written.failed.push((1, "no".into())));
        refused("the producer wrote an invalid line", |written, _| written.invalid_line = Some("x".into()));
        refused("misplaced", |written, _| written.acknowledged[0].offset = Some(2));
    }

    #[test]
    fn missing_and_wrong_consumer_events_are_detected() {
        refused("lost", |_, read| drop(read.reads.pop()));
        refused("was expected", |_, read| drop(read.reads.remove(0)));
        refused("wrong record at 0@0: other", |_, read| read.reads[0].number = Err("other".into()));
        refused("reported no offset range", |_, read| read.ranges.retain(|partition, _| *partition == 0));
        refused("0 to 2, not 0 to 3", |_, read| read.ranges.extend([(1, (0, 2))]));
        refused("the consumer wrote an invalid line", |_, read| read.invalid_line = Some("x".into()));
        // Records 0 and 2 are swapped, and were acknowledged that way.
        refused("reordered", |written, read| {
            (read.reads[0].number, read.reads[2].number) = (Ok(2), Ok(0));
            (written.acknowledged[0].offset, written.acknowledged[2].offset) = (Some(1), Some(0));
        });
        // A record from the other partition.
        refused("invented", |_, read| read.reads[1].number = Ok(0));
    }

    #[test]
    fn duplicates_are_allowed_only_without_idempotence() {
        let again = |_: &mut Report, read: &mut Report| {
            read.reads.push(Read { partition: 0, offset: 3, number: Ok(4) });
            read.ranges.insert(0, (0, 4));
        };
        let within = |expected: Expected| Expected { read_after: false, ..expected };
        assert!(after(within(ONCE), again).unwrap_err().contains("duplicated"));
        assert_eq!(after(within(AT_LEAST_ONCE), again), Ok(1));
        assert!(after(within(AT_LEAST_ONCE), |_, read| drop(read.reads.pop())).is_err());
    }
}

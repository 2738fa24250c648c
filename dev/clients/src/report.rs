//! What a client program reports on its standard output. Each record that it has read is compared with the one written.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::Instant;

use serde_json::Value;

/// The records written to a topic, by number.
#[derive(Debug)]
pub(crate) struct Records {
    /// CRC-32 of each value, by number.
    crcs: Vec<u32>,
    /// Size of each value in bytes.
    size: usize,
    /// Number of partitions; record i goes to partition i modulo this.
    pub(crate) partitions: i32,
}

impl Records {
    /// The records with these concatenated values.
    pub(crate) fn new(values: &[u8], size: usize, partitions: i32) -> Records {
        Records { crcs: values.chunks_exact(size).map(crc32fast::hash).collect(), size, partitions }
    }

    /// Number of records.
    pub(crate) fn count(&self) -> usize {
        self.crcs.len()
    }

    /// The partition of a record.
    pub(crate) fn partition(&self, number: usize) -> i32 {
        (number % self.partitions as usize) as i32
    }

    /// Number of records in this partition.
    pub(crate) fn in_partition(&self, partition: i32) -> i64 {
        (0..self.count()).filter(|number| self.partition(*number) == partition).count() as i64
    }

    /// The number of the record with this key, value and headers, or a description of the difference.
    fn number_of(&self, read: &Line<'_>, headers: bool) -> Result<usize, String> {
        let key = read.text(3).ok_or("no key")?;
        let number: usize = key.strip_prefix("key-").and_then(|n| n.parse().ok()).ok_or(format!("the key '{key}'"))?;
        let crc = *self.crcs.get(number).ok_or(format!("the key '{key}'"))?;
        let size = read.int(5)?;
        if read.int(4)? != i64::from(crc) || size != self.size as i64 {
            return Err(format!("another value under {key}, of {size} bytes"));
        }
        let number_text = number.to_string();
        let wanted: &[(&str, &str)] = match headers {
            true => &[("number", &number_text), ("twice", "first"), ("twice", "second")],
            false => &[],
        };
        let found = read.0.get(6).and_then(Value::as_array).ok_or("no list of headers")?;
        let same = |(pair, wanted): (&Value, &(&str, &str))| pair[0] == wanted.0 && pair[1] == wanted.1;
        if found.len() != wanted.len() || !found.iter().zip(wanted).all(same) {
            return Err(format!("other headers under {key}: {}", Value::from(found.clone())));
        }
        Ok(number)
    }
}

/// An output line: an array whose first element is a word.
struct Line<'a>(&'a [Value]);

impl Line<'_> {
    fn int(&self, at: usize) -> Result<i64, String> {
        self.0.get(at).and_then(Value::as_i64).ok_or_else(|| format!("no number at {at}"))
    }

    fn text(&self, at: usize) -> Option<&str> {
        self.0.get(at).and_then(Value::as_str)
    }

    fn partition(&self, at: usize) -> Result<i32, String> {
        i32::try_from(self.int(at)?).map_err(|e| e.to_string())
    }

    fn partitions<List: FromIterator<i32>>(&self, at: usize) -> Result<List, String> {
        let list = self.0.get(at).and_then(Value::as_array).ok_or("no list of partitions")?;
        (0..list.len()).map(|at| Line(list).partition(at)).collect()
    }
}

/// A record that was read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Read {
    pub(crate) partition: i32,
    pub(crate) offset: i64,
    /// The record's number, or how it differs from all records written.
    pub(crate) number: Result<usize, String>,
}

/// An acknowledged record. The offset is None if the client does not report it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Acknowledged {
    pub(crate) number: usize,
    pub(crate) partition: i32,
    pub(crate) offset: Option<i64>,
}

/// A record in the output of transactional processors, or one that a share group delivered.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Output {
    pub(crate) partition: i32,
    pub(crate) offset: i64,
    pub(crate) value: String,
}

impl fmt::Display for Output {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "'{}' at {}@{}", self.value, self.partition, self.offset)
    }
}

/// The error that a client gave its application.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Refusal {
    /// The error's type or code.
    pub(crate) kind: String,
    pub(crate) message: String,
}

/// What a member of a share group has reported.
#[derive(Debug, Default)]
pub(crate) struct Shared {
    /// When the member's previous poll and its latest poll began.
    pub(crate) polls: [Option<Instant>; 2],
    /// Each delivered record, with the earliest time at which it may have been fetched. Client libraries prefetch, so
    /// that time is the start of the poll before the poll that returned the record.
    pub(crate) delivered: Vec<(Output, Option<Instant>)>,
    /// A partition and an offset, and when the accept was confirmed.
    pub(crate) accepted: Vec<((i32, i64), Instant)>,
}

/// Something that a member of a group has reported.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Event {
    Read(Read),
    /// A commit was acknowledged.
    Committed {
        partition: i32,
        offset: i64,
    },
    /// The member has lost these partitions without a rebalance.
    Lost(Vec<i32>),
}

/// Everything that a program has reported so far.
#[derive(Debug, Default)]
pub(crate) struct Report {
    /// The client's version, and other relevant versions.
    pub(crate) versions: String,
    pub(crate) acknowledged: Vec<Acknowledged>,
    /// Records that the client gave up, each with the reason.
    pub(crate) failed: Vec<(usize, String)>,
    /// The first and the end offset of each partition, as returned to the client before it started reading.
    pub(crate) ranges: BTreeMap<i32, (i64, i64)>,
    pub(crate) reads: Vec<Read>,
    /// For each partition, the offset after the last record read, or the last end that was reached.
    pub(crate) read_to: BTreeMap<i32, i64>,
    /// The last reported assignment of a group member.
    pub(crate) assigned: BTreeSet<i32>,
    /// The last offset committed by a member, for each partition.
    pub(crate) committed: BTreeMap<i32, i64>,
    /// Number of acknowledged partition commits.
    pub(crate) commits: u64,
    /// The first commit of a member that was below an earlier one of its own.
    pub(crate) went_back: Option<String>,
    /// For each partition, the committed offset and the end offset found by a member before it left.
    pub(crate) lags: BTreeMap<i32, (i64, i64)>,
    /// A member's reads, commits and losses, each with the time at which its line arrived.
    pub(crate) events: Vec<(Instant, Event)>,
    /// Whether a producer of the mode `write` can take records.
    pub(crate) ready: bool,
    /// When a processor last reported an open transaction, or a member of a share group last reported that it holds
    /// records.
    pub(crate) opened: Option<Instant>,
    pub(crate) outputs: Vec<Output>,
    pub(crate) shared: Shared,
    /// Why an attempt to write has failed.
    pub(crate) refusal: Option<Refusal>,
    /// Whether the program has reported that it is done.
    pub(crate) done: bool,
    /// The first line that violates the contract.
    pub(crate) invalid_line: Option<String>,
}

impl Report {
    /// Parses the next line.
    pub(crate) fn parse_line(&mut self, line: &str, records: &Records, headers: bool) {
        if let Err(why) = self.take(line, records, headers) {
            self.invalid_line.get_or_insert_with(|| format!("'{line}': {why}"));
        }
    }

    /// Fails if the program has given up on a record.
    pub(crate) fn none_failed(&self) -> Result<(), String> {
        match self.failed.first() {
            Some((number, why)) => Err(format!("{} records failed, the first is {number}: {why}", self.failed.len())),
            None => Ok(()),
        }
    }

    /// Fails if a line violated the contract.
    pub(crate) fn check_contract(&self) -> anyhow::Result<()> {
        self.invalid_line.as_ref().map_or(Ok(()), |line| anyhow::bail!("unexpected line {line}"))
    }

    fn take(&mut self, line: &str, records: &Records, headers: bool) -> Result<(), String> {
        let value: Value = serde_json::from_str(line).map_err(|e| e.to_string())?;
        let line = Line(value.as_array().ok_or("not an array")?);
        match line.text(0).ok_or("no word")? {
            "versions" => self.versions = line.text(1).ok_or("no text")?.to_string(),
            "acknowledged" => {
                let number = usize::try_from(line.int(1)?).map_err(|e| e.to_string())?;
                if number >= records.count() {
                    return Err("no such record".into());
                }
                let offset = line.int(3).ok().filter(|offset| *offset >= 0);
                self.acknowledged.push(Acknowledged { number, partition: line.partition(2)?, offset });
            }
            "failed" => {
                let number = usize::try_from(line.int(1)?).map_err(|e| e.to_string())?;
                self.failed.push((number, line.text(2).unwrap_or("no reason").to_string()));
            }
            "range" => {
                self.ranges.insert(line.partition(1)?, (line.int(2)?, line.int(3)?));
            }
            "read" => {
                let (partition, offset) = (line.partition(1)?, line.int(2)?);
                let read = Read { partition, offset, number: records.number_of(&line, headers) };
                self.events.push((Instant::now(), Event::Read(read.clone())));
                self.reads.push(read);
                self.read_to.insert(partition, offset + 1);
            }
            "assigned" => self.assigned = line.partitions(1)?,
            "lost" => self.events.push((Instant::now(), Event::Lost(line.partitions(1)?))),
            "ready" => self.ready = true,
            "committed" => {
                let (partition, offset) = (line.partition(1)?, line.int(2)?);
                self.commits += 1;
                self.events.push((Instant::now(), Event::Committed { partition, offset }));
                let before = self.committed.insert(partition, offset);
                if let Some(before) = before.filter(|before| *before > offset) {
                    let why = format!("it committed {partition}@{before}, and then {partition}@{offset}");
                    self.went_back.get_or_insert(why);
                }
            }
            "lag" => {
                self.lags.insert(line.partition(1)?, (line.int(2)?, line.int(3)?));
            }
            "open" => self.opened = Some(Instant::now()),
            "output" => {
                let value = line.text(3).ok_or("no value")?.to_string();
                self.outputs.push(Output { partition: line.partition(1)?, offset: line.int(2)?, value });
            }
            "poll" => self.shared.polls = [self.shared.polls[1], Some(Instant::now())],
            "delivered" => {
                let value = line.text(3).ok_or("no value")?.to_string();
                let record = Output { partition: line.partition(1)?, offset: line.int(2)?, value };
                self.shared.delivered.push((record, self.shared.polls[0]));
            }
            "accepted" => self.shared.accepted.push(((line.partition(1)?, line.int(2)?), Instant::now())),
            "end" => {
                self.read_to.insert(line.partition(1)?, line.int(2)?);
            }
            "refused" => {
                let (kind, message) = line.text(1).zip(line.text(2)).ok_or("no type and message")?;
                self.refusal = Some(Refusal { kind: kind.into(), message: message.into() });
            }
            "done" => self.done = true,
            word => return Err(format!("the word '{word}'")),
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(lines: &[&str]) -> Report {
        let records = Records::new(b"aaaabbbb", 4, 2);
        let mut report = Report::default();
        for line in lines {
            report.parse_line(line, &records, true);
        }
        report
    }

    fn read(key: &str, value: &str, headers: &str) -> Result<usize, String> {
        let crc = crc32fast::hash(value.as_bytes());
        let line = format!("[\"read\",1,0,\"{key}\",{crc},{},{headers}]", value.len());
        let report = parsed(&[&line]);
        assert_eq!(report.invalid_line, None);
        assert_eq!((report.reads.len(), report.read_to[&1]), (1, 1));
        report.reads[0].number.clone()
    }

    #[test]
    fn a_record_matches_only_with_its_own_value_and_headers() {
        let headers = r#"[["number","1"],["twice","first"],["twice","second"]]"#;
        assert_eq!(read("key-1", "bbbb", headers), Ok(1));
        assert!(read("key-0", "bbbb", headers).is_err());
        assert!(read("key-1", "bbbc", headers).is_err());
        assert!(read("key-1", "bbb", headers).is_err());
        assert!(read("key-2", "bbbb", headers).is_err());
        assert!(read("1", "bbbb", headers).is_err());
        assert!(read("key-1", "bbbb", r#"[["number","1"],["twice","second"]]"#).is_err());
        assert!(read("key-1", "bbbb", r#"[["number","1"],["twice","second"],["twice","first"]]"#).is_err());
    }

    #[test]
    fn the_first_invalid_line_is_kept() {
        assert!(parsed(&["hello"]).invalid_line.is_some());
        assert!(parsed(&[r#"["acknowledged",2,0,0]"#]).invalid_line.is_some());
        assert!(parsed(&[r#"["read",0]"#]).invalid_line.is_some());
        let report =
            parsed(&[r#"["versions","x 1"]"#, r#"["acknowledged",1,1,-1]"#, r#"["range",0,0,1]"#, r#"["done"]"#]);
        assert_eq!((report.versions.as_str(), report.done, report.invalid_line), ("x 1", true, None));
        assert_eq!(report.acknowledged, [Acknowledged { number: 1, partition: 1, offset: None }]);
        assert_eq!(report.ranges[&0], (0, 1));
    }

    #[test]
    fn a_member_keeps_its_last_assignment_and_decreasing_commits_are_reported() {
        let mut lines = vec![r#"["assigned",[0,1]]"#, r#"["assigned",[1]]"#, r#"["committed",0,5]"#];
        lines.extend([r#"["committed",1,3]"#, r#"["committed",0,5]"#, r#"["lag",0,5,7]"#]);
        let report = parsed(&lines);
        assert_eq!((report.assigned, report.lags, report.invalid_line), ([1].into(), [(0, (5, 7))].into(), None));
        assert_eq!((report.committed, report.commits, report.went_back), ([(0, 5), (1, 3)].into(), 3, None));
        lines.push(r#"["committed",0,4]"#);
        assert_eq!(parsed(&lines).went_back.as_deref(), Some("it committed 0@5, and then 0@4"));
        assert!(parsed(&[r#"["assigned",["a"]]"#]).invalid_line.is_some());
    }
}

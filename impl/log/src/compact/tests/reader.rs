//! A list of all batches ever written, and a `read_committed` consumer that compares a log with it.

use std::collections::BTreeSet;

use bellwether_state::AbortedTransaction;
use bellwether_wire::Batch;
use bellwether_wire::batch::{self, Marker};
use bytes::Bytes;

use crate::{CleanError, Log, LogError};

/// A batch of one record.
#[derive(Clone, Copy, Debug)]
pub enum Written {
    /// A record outside transactions, with its key.
    Plain(i32),
    /// A producer's record in a transaction, with its key.
    Data(i64, i32),
    /// A producer's marker.
    End(i64, Marker),
}

/// Why a test of a log has stopped.
#[derive(Debug, thiserror::Error)]
pub enum Stop {
    #[error(transparent)]
    Disk(#[from] LogError),
    #[error(transparent)]
    Cleaner(#[from] CleanError),
    #[error("the aborted record at {0} was read")]
    AbortedRead(i64),
    #[error("the committed record at {0} was not read")]
    Lost(i64),
    #[error("the batch at {0} has lost its marker")]
    MarkerLost(i64),
}

/// The batches, by offset.
#[derive(Default)]
pub struct History(pub Vec<Written>);

impl History {
    pub fn end(&self) -> i64 {
        self.0.len() as i64
    }

    fn since(&self, from: i64) -> impl Iterator<Item = (i64, Written)> {
        (from..).zip(self.0[from as usize..].iter().copied())
    }

    /// The markers of a producer from this offset on.
    pub fn markers(&self, producer: i64, from: i64) -> impl Iterator<Item = (i64, Marker)> {
        self.since(from).filter_map(move |(offset, written)| match written {
            Written::End(id, marker) if id == producer => Some((offset, marker)),
            _ => None,
        })
    }

    /// Appends a batch to the history and to the log. Producers with an even id get a new epoch with each marker
    /// (KIP-890). The record keys 0 and 1 have the same bytes as the keys of markers.
    pub fn append(&mut self, log: &mut Log, written: Written) -> Result<(), LogError> {
        let offset = self.end();
        self.0.push(written);
        let epoch = |id| if id % 2 == 0 { self.markers(id, 0).count() as i16 } else { 0 };
        let record = |key: i32| [(Some(Bytes::copy_from_slice(&key.to_be_bytes())), Some(Bytes::new()), 1)];
        let bytes = match written {
            Written::Plain(key) => batch::build(&record(key), -1, -1, -1),
            Written::Data(id, key) => batch::build_transactional(&record(key), id, epoch(id), offset as i32),
            Written::End(id, marker) => batch::build_marker(id, epoch(id), marker, 1),
        };
        log.append(&Batch { header: batch::validate(&bytes).expect("valid"), bytes }, offset, 0)
    }

    /// The transactions that are open at the end, oldest first, as (first offset, producer); and the aborted ones.
    pub fn transactions(&self) -> (Vec<(i64, i64)>, Vec<AbortedTransaction>) {
        let (mut open, mut aborted) = (Vec::<(i64, i64)>::new(), Vec::new());
        for (offset, written) in self.since(0) {
            match written {
                Written::Data(id, _) if open.iter().all(|(_, other)| *other != id) => open.push((offset, id)),
                Written::End(id, marker) => {
                    let Some(at) = open.iter().position(|(_, other)| *other == id) else { continue };
                    let (first_offset, producer_id) = open.remove(at);
                    let last_stable_offset = open.first().map_or(offset + 1, |(first, _)| *first);
                    let ended =
                        AbortedTransaction { producer_id, first_offset, last_offset: offset, last_stable_offset };
                    aborted.extend((!marker.commit).then_some(ended));
                }
                _ => {}
            }
        }
        (open, aborted)
    }

    /// The key of the record at this offset, if it is committed or outside transactions.
    pub fn committed_key(&self, offset: i64) -> Option<i32> {
        match self.0[offset as usize] {
            Written::Plain(key) => Some(key),
            Written::Data(id, key) => self.markers(id, offset).next()?.1.commit.then_some(key),
            Written::End(..) => None,
        }
    }

    /// Checks what a consumer reads in fetches of this size. A record may be missing if a later one below `cleaned` has
    /// its key. Also checks that a replica that copies the log would find each batch's marker.
    pub fn check(&self, log: &Log, fetch_bytes: usize, cleaned: i64) -> Result<(), Stop> {
        let stable = self.transactions().0.first().map_or(self.end(), |(first, _)| *first);
        let read = read_committed(log, stable, fetch_bytes)?;
        for offset in log.start_offset()..stable {
            let superseded = |key| (offset + 1..cleaned).any(|later| self.committed_key(later) == Some(key));
            match (self.committed_key(offset), read.contains(&offset)) {
                (None, true) => return Err(Stop::AbortedRead(offset)),
                (Some(key), false) if !superseded(key) => return Err(Stop::Lost(offset)),
                _ => {}
            }
        }
        let headers = log.headers(log.start_offset()).collect::<Result<Vec<_>, _>>()?;
        let with_records: BTreeSet<_> = headers.iter().filter(|h| h.record_count > 0).map(|h| h.base_offset).collect();
        for data in headers.iter().filter(|h| h.is_transactional() && !h.is_control()) {
            let marker = self.markers(data.producer_id, data.base_offset).next();
            if marker.is_some_and(|(offset, _)| !with_records.contains(&offset)) {
                return Err(Stop::MarkerLost(data.base_offset));
            }
        }
        Ok(())
    }
}

/// The offsets of the records that a client returns. It learns of aborted transactions anew from each response, and
/// skips a producer's batches from the first offset of such a transaction until it meets an abort marker.
fn read_committed(log: &Log, stable: i64, fetch_bytes: usize) -> Result<BTreeSet<i64>, LogError> {
    let (mut from, mut read) = (log.start_offset(), BTreeSet::new());
    loop {
        let slice = log.read(from, stable, fetch_bytes, true)?;
        if slice.len == 0 {
            return Ok(read);
        }
        let (mut listed, mut skipped) = (log.aborted(from, slice.end)?, BTreeSet::new());
        for one in batch::split_fetched(&slice.bytes.concat().into()).expect("batches") {
            let header = one.header;
            skipped.extend(listed.extract_if(.., |a| a.first_offset <= header.last_offset()).map(|a| a.producer_id));
            if batch::marker(&one).is_some_and(|marker| !marker.commit) {
                skipped.remove(&header.producer_id);
            } else if !header.is_control() && !skipped.contains(&header.producer_id) {
                read.extend(batch::records(&one).expect("records").iter().map(|record| record.offset));
            }
        }
        from = slice.end;
    }
}

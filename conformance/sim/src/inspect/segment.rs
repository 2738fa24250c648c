//! One segment on disk: its batches, and the three indexes that must agree with them.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use bellwether_env::fs;
use bellwether_wire::{Batch, BatchHeader, batch};
use bytes::{Buf as _, Bytes};

use crate::expect::{Checked, Failure, expect, require};

pub(super) struct Segment {
    folder: PathBuf,
    base: i64,
    /// Each batch with its position in the file.
    batches: Vec<(usize, Batch)>,
}

/// The transactions of the segments so far.
pub(super) struct Transactions {
    /// By producer id, the first offset of its open transaction.
    open: BTreeMap<i64, i64>,
    /// The next expected offset. None once a gap shows that records were deleted or compacted away.
    whole_to: Option<i64>,
}

impl Transactions {
    pub fn from_offset(first: i64) -> Transactions {
        Transactions { open: BTreeMap::new(), whole_to: (first == 0).then_some(0) }
    }
}

/// A batch without records has no time.
fn time_of(header: &BatchHeader) -> i64 {
    if header.record_count == 0 { -1 } else { header.max_timestamp }
}

impl Segment {
    pub fn read(folder: &Path, base: i64) -> Checked<Segment> {
        let mut segment = Segment { folder: folder.to_owned(), base, batches: Vec::new() };
        let (bytes, mut position) = (Bytes::from(fs::read(segment.path("log"))?), 0);
        for batch in batch::split_fetched(&bytes).map_err(|error| Failure(error.to_string()))? {
            require(batch.header.base_offset >= segment.end(), "its offsets rise")?;
            let length = batch.bytes.len();
            segment.batches.push((position, batch));
            position += length;
        }
        expect("the length of its whole batches", position, bytes.len())?;
        Ok(segment)
    }

    pub fn path(&self, extension: &str) -> PathBuf {
        self.folder.join(format!("{:020}.{extension}", self.base))
    }

    pub fn headers(&self) -> impl Iterator<Item = &BatchHeader> {
        self.batches.iter().map(|(_, batch)| &batch.header)
    }

    pub fn into_batches(self) -> impl Iterator<Item = Batch> {
        self.batches.into_iter().map(|(_, batch)| batch)
    }

    pub fn end(&self) -> i64 {
        self.batches.last().map_or(self.base, |(_, last)| last.header.next_offset())
    }

    /// Checks the three indexes. If `is_closed`, nothing is being appended, so the time index must end with the largest
    /// timestamp.
    pub fn check(&self, is_active: bool, is_closed: bool, transactions: &mut Transactions) -> Checked {
        require(is_active || !self.batches.is_empty(), "it has a batch")?;
        let offsets = self.index("index", 8, |entry| (self.base + i64::from(entry.get_i32()), entry.get_u32()))?;
        let places = self.batches.iter().map(|(position, batch)| (batch.header.last_offset(), *position as u32));
        require(is_among(&offsets, places), format_args!("the index {offsets:?} points to its batches"))?;

        let times = self.index("timeindex", 12, |entry| (entry.get_i64(), self.base + i64::from(entry.get_i32())))?;
        let mut latest = vec![];
        for header in self.headers() {
            if time_of(header) > latest.last().map_or(-1, |(time, _)| *time) {
                latest.push((time_of(header), header.last_offset()));
            }
        }
        require(is_among(&times, latest.iter().copied()), format_args!("the time index {times:?} fits its batches"))?;
        if is_closed {
            expect("the last entry of its time index", times.last(), latest.last())?;
        }
        self.check_aborted(transactions)
    }

    fn index<T>(&self, extension: &str, size: usize, entry: impl Fn(&mut &[u8]) -> T) -> Checked<Vec<T>> {
        let bytes = fs::read(self.path(extension)).map_err(|error| Failure(format!("its {extension}: {error}")))?;
        require(bytes.len().is_multiple_of(size), format_args!("its {extension} has whole entries"))?;
        Ok(bytes.chunks(size).map(|mut bytes| entry(&mut bytes)).collect())
    }

    /// The transaction index must list exactly the aborted transactions whose markers are in this segment.
    fn check_aborted(&self, transactions: &mut Transactions) -> Checked {
        let entry = |entry: &mut &[u8]| (entry.get_i16(), [(); 4].map(|()| entry.get_i64()));
        let listed = if fs::exists(self.path("txnindex"))? { self.index("txnindex", 34, entry)? } else { Vec::new() };
        let mut listed = listed.into_iter().peekable();
        let Transactions { open, whole_to } = transactions;
        for (_, batch) in &self.batches {
            let (header, producer) = (&batch.header, batch.header.producer_id);
            let is_whole = *whole_to == Some(header.base_offset) && header.record_count == header.last_offset_delta + 1;
            *whole_to = is_whole.then(|| header.next_offset());
            if !header.is_control() {
                if header.is_transactional() && header.is_idempotent() && header.record_count > 0 {
                    open.entry(producer).or_insert(header.base_offset);
                }
                continue;
            }
            let (first, aborts) = (open.remove(&producer), batch::marker(batch).is_some_and(|marker| !marker.commit));
            let stable = open.values().copied().min().unwrap_or(header.next_offset());
            let expected = first.filter(|_| aborts).map(|first| (0, [producer, first, header.last_offset(), stable]));
            let found = listed.next_if(|(_, [.., last, _])| *last == header.last_offset());
            // If records are gone, the entry may have a lower first offset and last stable offset than the remaining
            // ones show.
            let fits = match (found, expected) {
                _ if is_whole => found == expected,
                (Some((_, [id, begins, _, bound])), _) => {
                    aborts && id == producer && begins <= first.unwrap_or(header.base_offset) && bound <= stable
                }
                (None, _) => expected.is_none(),
            };
            require(fits, format_args!("its transaction index has {expected:?}: it has {found:?}"))?;
        }
        expect("an aborted transaction without a marker", listed.next(), None)
    }
}

/// Whether all of `some` occur in `all`, in the same order.
fn is_among<T: PartialEq>(some: &[T], mut all: impl Iterator<Item = T>) -> bool {
    some.iter().all(|one| all.any(|other| other == *one))
}

//! A log in memory. Each batch is two pieces: the 16 bytes that the log assigned (its stamp), and a slice of the
//! request frame with the rest.

mod invariants;

use std::io::Read;
use std::ops::Range;

use bellwether_env::memory::Held;
use bellwether_state::{AbortedTransaction, ProducerStates, SnapshotEntry};
use bellwether_wire::batch::{HEADER_LEN, marker, parse_header};
use bellwether_wire::{Batch, BatchError, BatchHeader};
use bytes::{Bytes, BytesMut};

use crate::aborted::{self, Search};
use crate::compact::{Cleaned, Content, Source};
use crate::index::{TimeEntry, time_of};
use crate::log::{Extent, Limit};

/// Stamps are allocated together, in blocks of this many bytes.
const STAMPS: usize = 4096;

/// Neighbouring batches of up to this many bytes each are copied into one piece when they are read: the copy costs less
/// than counting, carrying and writing a thousand slices of a few hundred bytes.
const SMALL: usize = 2048;

/// The approximate overhead of a batch in bytes: its entries in vectors that grow by doubling, and its allocation.
const OVERHEAD: u64 = 256;

/// What lookups need from a batch's header.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Entry {
    next_offset: i64,
    max_timestamp: i64,
    size: u32,
    /// Whether the batch has a producer id. Batches without one do not change the producer state.
    has_producer: bool,
}

impl Entry {
    fn of(header: &BatchHeader, size: usize) -> Entry {
        let (next_offset, max_timestamp) = (header.next_offset(), time_of(header));
        Entry { next_offset, max_timestamp, size: size as u32, has_producer: header.is_idempotent() }
    }
}

/// The storage of a log in memory, batch by batch. Segments are only boundaries between batches. They exist so that
/// retention deletes the same batches as in a log in files.
#[derive(Debug)]
pub(crate) struct Memory {
    entries: Vec<Entry>,
    pieces: Vec<[Bytes; 2]>,
    stamps: BytesMut,
    /// The segments, each with the index of its first batch. There is always at least one.
    segments: Vec<(usize, Extent)>,
    /// The producer state before the first batch.
    snapshot: ProducerStates,
    /// The open transactions at the end of the log. Batches outside transactions do not update it.
    transactions: ProducerStates,
    /// In the order of their markers.
    aborted: Vec<AbortedTransaction>,
    held: Held,
}

impl Memory {
    pub fn new(base_offset: i64) -> Self {
        Memory {
            entries: Vec::new(),
            pieces: Vec::new(),
            stamps: BytesMut::new(),
            segments: vec![(0, Extent::empty(base_offset))],
            snapshot: ProducerStates::default(),
            transactions: ProducerStates::default(),
            aborted: Vec::new(),
            held: Held::default(),
        }
    }

    /// Recounts the memory after batches were removed.
    fn count(&mut self) {
        let bytes: u64 = self.extents().map(|extent| extent.size).sum();
        self.held.set(bytes + OVERHEAD * self.entries.len() as u64);
    }

    pub fn push(&mut self, stamp: &[u8; 16], batch: &Batch, header: &BatchHeader) {
        if self.stamps.capacity() < stamp.len() {
            self.stamps = BytesMut::with_capacity(STAMPS);
        }
        self.stamps.extend_from_slice(stamp);
        self.pieces.push([self.stamps.split().freeze(), batch.bytes.slice(stamp.len().min(batch.bytes.len())..)]);
        let entry = Entry::of(header, batch.bytes.len());
        self.entries.push(entry);
        self.held.add(u64::from(entry.size) + OVERHEAD);
        if let Some((_, active)) = self.segments.last_mut() {
            // As in a file, a batch without records counts too.
            active.first_timestamp.get_or_insert(header.max_timestamp);
            active.note(&entry);
        }
        if aborted::affects_transactions(header) {
            self.aborted.extend(aborted::entry_for(&self.transactions, header, marker(batch)));
            self.transactions.append(header);
        }
    }

    pub fn roll(&mut self, base_offset: i64) {
        self.segments.push((self.entries.len(), Extent::empty(base_offset)));
    }

    /// Moves the last segment, which is empty, to this base offset.
    pub fn rename(&mut self, base_offset: i64) {
        if let Some((_, last)) = self.segments.last_mut() {
            *last = Extent::empty(base_offset);
        }
    }

    /// The segments, oldest first.
    pub fn extents(&self) -> impl DoubleEndedIterator<Item = Extent> + '_ {
        self.segments.iter().map(|(_, extent)| *extent)
    }

    /// The index of the first batch that ends above `offset`.
    fn find(&self, offset: i64) -> usize {
        self.entries.partition_point(|e| e.next_offset <= offset)
    }

    /// Keeps the batches that end at `to` or below, and returns where the last one ends.
    pub fn truncate(&mut self, to: i64) -> Option<i64> {
        let kept = self.find(to);
        self.entries.truncate(kept);
        self.pieces.truncate(kept);
        self.aborted.truncate(self.aborted_below(to));
        self.transactions = self.producers();
        while let [_, .., (first, _)] = &self.segments[..]
            && *first >= kept
        {
            self.segments.pop();
        }
        if let Some((first, active)) = self.segments.last_mut() {
            *active = Extent::empty(active.base_offset);
            self.entries.iter().skip(*first).for_each(|e| active.note(e));
        }
        self.count();
        self.entries.last().map(|e| e.next_offset)
    }

    /// Drops the segments that end at `to` or below, except the last one.
    pub fn advance_start(&mut self, to: i64) {
        let gone = self.segments.iter().skip(1).take_while(|(_, next)| next.base_offset <= to).count();
        let Some(&(first, kept)) = self.segments.get(gone) else { return };
        self.aborted.drain(..self.aborted_below(kept.base_offset));
        self.segments.drain(..gone);
        replay(&mut self.snapshot, self.entries.drain(..first).as_slice(), self.pieces.drain(..first).as_slice());
        self.segments.iter_mut().for_each(|(n, _)| *n -= first);
        self.count();
    }

    /// Reads batches, starting with the one that holds `from`. Returns their bytes, the number of bytes, and the offset
    /// after the last whole batch.
    pub fn read(&self, from: i64, below: i64, limit: Limit<'_>) -> (Vec<Bytes>, usize, i64) {
        let first = self.find(from);
        let next_segment = self.segments.get(self.segments.partition_point(|(n, _)| *n <= first));
        let stop = next_segment.filter(|_| limit.exact).map_or(self.entries.len(), |(n, _)| *n);
        let entries = self.entries.get(first..stop).unwrap_or_default();
        let (mut last, mut len, mut end) = (first, 0, from);
        let mut cut = None;
        for entry in entries.iter().take_while(|entry| entry.next_offset <= below) {
            let size = entry.size as usize;
            let header = || self.pieces.get(last).and_then(|pieces| header_of(pieces).ok());
            if size == HEADER_LEN && header().is_some_and(|header| limit.hides(&header)) {
                break;
            }
            if len + size > limit.max_bytes && !(limit.at_least_one && len == 0) {
                cut = self.pieces.get(last).filter(|_| limit.exact && len > 0);
                break;
            }
            len += size;
            end = entry.next_offset;
            last += 1;
        }
        let mut pieces = self.pieces(first..last);
        for piece in cut.into_iter().flatten() {
            let part = piece.slice(..piece.len().min(limit.max_bytes.saturating_sub(len)));
            len += part.len();
            pieces.push(part);
        }
        (pieces, len, end)
    }

    /// The one-based number of the segment that holds this offset.
    pub fn segment_of(&self, offset: i64) -> usize {
        self.segments.partition_point(|(_, segment)| segment.base_offset <= offset)
    }

    pub fn bytes_between(&self, from: i64, below: i64) -> u64 {
        let between = self.entries.get(self.find(from)..self.find(below)).unwrap_or_default();
        between.iter().map(|entry| u64::from(entry.size)).sum()
    }

    /// The segments at the front that end at `below` or before it, as input for the cleaner. Never the active one.
    pub fn sources(&self, below: i64) -> Vec<Source> {
        let pairs = self.segments.iter().zip(self.segments.iter().skip(1));
        let source = |((first, segment), (after, next)): (&(usize, Extent), &(usize, Extent))| Source {
            base: segment.base_offset,
            next: next.base_offset,
            size: segment.size,
            content: Content::Memory(self.pieces.get(*first..*after).unwrap_or_default().to_vec()),
        };
        let ends = pairs.take_while(|(_, (_, next))| next.base_offset <= below);
        ends.map(source).collect()
    }

    /// Replaces the original segments of `cleaned` with these batches. Returns false if the originals are gone.
    pub fn swap(&mut self, cleaned: &Cleaned, batches: &[([Bytes; 2], BatchHeader)]) -> bool {
        let replaces = &cleaned.replaces;
        let looks = |(_, extent): &(usize, Extent)| (extent.base_offset, extent.size);
        let found = self.segments.iter().position(|s| Some(looks(s)) == replaces.first().copied());
        let range = found.map_or(0..0, |found| found..found + replaces.len());
        let there = self.segments.get(range.clone()).unwrap_or_default();
        let (Some((first, old)), Some((after, next))) = (there.first().copied(), self.segments.get(range.end).copied())
        else {
            return false;
        };
        if !there.iter().map(looks).eq(replaces.iter().copied()) {
            return false;
        }
        let listed = self.aborted_below(old.base_offset)..self.aborted_below(next.base_offset);
        self.aborted.splice(listed, cleaned.aborted.iter().copied());
        if cleaned.removes_markers {
            // Without its marker, a transaction that is open in the snapshot would never end.
            let closed = self.snapshot.snapshot().map(|entry| SnapshotEntry { txn_first_offset: -1, ..entry });
            self.snapshot = closed.collect();
        }
        let mut fresh = Extent::empty(old.base_offset);
        let entry =
            |(pieces, header): &([Bytes; 2], BatchHeader)| Entry::of(header, pieces.iter().map(Bytes::len).sum());
        let entries: Vec<_> = batches.iter().map(entry).collect();
        entries.iter().for_each(|e| fresh.note(e));
        self.entries.splice(first..after, entries);
        self.pieces.splice(first..after, batches.iter().map(|(pieces, _)| pieces.clone()));
        self.segments.splice(range.clone(), [(first, fresh)]);
        let end = first + batches.len();
        self.segments.iter_mut().skip(range.start + 1).for_each(|(n, _)| *n = *n - after + end);
        self.count();
        true
    }

    /// The largest timestamp of each segment's first batch, starting with the segment that holds `from`, without the
    /// active one.
    pub fn first_timestamps(&self, from: i64) -> Vec<i64> {
        let grown = self.segments.len().saturating_sub(1);
        let begin = self.segments.partition_point(|(_, s)| s.base_offset <= from).saturating_sub(1);
        let segments = self.segments.iter().take(grown).skip(begin);
        segments.map(|(first, _)| self.entries.get(*first).map_or(-1, |e| e.max_timestamp)).collect()
    }

    /// The bytes of these batches, in order. Large batches, and a single one, are not copied.
    fn pieces(&self, batches: Range<usize>) -> Vec<Bytes> {
        let batches = self.pieces.get(batches).unwrap_or_default();
        if let [one] = batches {
            return one.to_vec();
        }
        let small = |batch: &[Bytes; 2]| batch.iter().map(Bytes::len).sum::<usize>() <= SMALL;
        let mut out = Vec::new();
        for run in batches.chunk_by(|a, b| small(a) && small(b)) {
            match run {
                [one] => out.extend_from_slice(one),
                run => out.push(run.as_flattened().concat().into()),
            }
        }
        out
    }

    /// The batch headers, starting with the batch that holds `from`.
    pub fn headers(&self, from: i64) -> impl Iterator<Item = Result<BatchHeader, BatchError>> + '_ {
        self.pieces.iter().skip(self.find(from)).map(header_of)
    }

    /// The producer state at the end of the log.
    pub fn producers(&self) -> ProducerStates {
        let mut producers = self.snapshot.clone();
        replay(&mut producers, &self.entries, &self.pieces);
        producers
    }

    pub fn expire_producers(&mut self, before: i64) {
        self.snapshot.expire(before);
        self.transactions.expire(before);
    }

    pub fn find_aborted(&self, search: &mut Search) {
        let _ = self.aborted.iter().skip(self.aborted_below(search.from)).try_for_each(|a| search.visit(*a));
    }

    /// The number of aborted transactions whose marker is below `offset`.
    fn aborted_below(&self, offset: i64) -> usize {
        self.aborted.partition_point(|aborted| aborted.last_offset < offset)
    }

    /// The last offset of the first batch with this timestamp or a later one.
    pub fn offset_before(&self, timestamp: i64) -> Option<i64> {
        let batch = self.entries.iter().find(|e| e.max_timestamp >= timestamp)?;
        Some(batch.next_offset - 1)
    }
}

fn header_of([stamp, rest]: &[Bytes; 2]) -> Result<BatchHeader, BatchError> {
    let mut head = [0; HEADER_LEN];
    Read::chain(&stamp[..], &rest[..]).read_exact(&mut head).map_err(|_| BatchError::Truncated)?;
    parse_header(&head)
}

/// Updates the producer state with these batches.
fn replay(producers: &mut ProducerStates, entries: &[Entry], batches: &[[Bytes; 2]]) {
    // Skip batches without a producer: reading an old batch's header is a cache miss, and producers wait in the
    // meantime.
    for (_, pieces) in entries.iter().zip(batches).filter(|(entry, _)| entry.has_producer) {
        let Ok(header) = header_of(pieces) else { continue };
        let control = header.is_control().then(|| Batch { header, bytes: pieces.concat().into() });
        aborted::apply(producers, &header, control.as_ref().and_then(marker));
    }
}

impl Extent {
    fn note(&mut self, entry: &Entry) {
        self.size += u64::from(entry.size);
        self.first_timestamp.get_or_insert(entry.max_timestamp);
        if entry.max_timestamp > self.max.timestamp {
            self.max = TimeEntry { timestamp: entry.max_timestamp, offset: entry.next_offset - 1 };
        }
    }
}

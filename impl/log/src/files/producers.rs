//! Loads the producer state of a log from a snapshot and the batches after it.

use std::io;
use std::path::Path;

use bellwether_state::ProducerStates;

use super::Files;
use crate::error::LogError;
use crate::segment::Segment;
use crate::{aborted, snapshot};

impl Files {
    /// Loads the producer state at the end of the log, after the log was opened or truncated. Deletes snapshots above
    /// the end. Batches below the log start count too if they are still in the files, because a producer whose last
    /// batch is among them continues with the next sequence number.
    pub fn load_producers(&mut self, end: i64) -> Result<(), LogError> {
        let start = self.start_offset();
        snapshot::invalidate(&self.dir, end.saturating_add(1)..).map_err(LogError::io(&self.dir))?;
        let (mut states, from) = newest_snapshot(&self.dir, start, end)?;
        if !states.is_empty() {
            // A snapshot has only a producer's last batch. For recent writers, the log has more.
            let before = self.headers(start.max(self.window_start(from)?)).take_while(|h| match h {
                Ok(header) => header.base_offset < from,
                Err(_) => true,
            });
            let window = before.collect::<Result<Vec<_>, _>>()?;
            states.add_earlier_batches(&ProducerStates::rebuild(window));
        }
        replay(&mut states, &self.segments, from)?;
        self.producers = states;
        Ok(())
    }

    /// Prepares the deletion of the first `gone` segments. If an open transaction began in these segments, only the
    /// snapshot at their end will still know of it. This writes that snapshot again, because it was never flushed and a
    /// power failure may have destroyed it.
    pub(super) fn save_open_transactions(&self, gone: usize) -> Result<(), LogError> {
        let Some((deleted @ [_, ..], [kept, ..])) = self.segments.split_at_checked(gone) else { return Ok(()) };
        if self.producers.first_open_offset().is_none_or(|open| open >= kept.base_offset) {
            return Ok(());
        }
        let states = producers_after(&self.dir, deleted, kept.base_offset)?;
        let written = snapshot::write(&self.dir, kept.base_offset, &states, true);
        written.and_then(|()| self.sync_dir()).map_err(LogError::io(&self.dir))
    }

    /// Where to start reading to get about [`snapshot::WINDOW_BYTES`] before `offset`, if the log has that much.
    fn window_start(&self, offset: i64) -> Result<i64, LogError> {
        let mut wanted = snapshot::WINDOW_BYTES;
        let below = self.segments.partition_point(|s| s.base_offset < offset);
        for segment in self.segments.iter().take(below).rev() {
            let io = || LogError::io(&segment.path);
            let position = segment.position_of(offset).map_err(io())?;
            if position > wanted {
                return segment.offset_before_position(position - wanted).map_err(io());
            }
            wanted -= position;
        }
        Ok(self.start_offset())
    }
}

/// The producer state after these segments, which end at `end`. The state has each producer's last batch, but may lack
/// the earlier ones.
pub(crate) fn producers_after(dir: &Path, segments: &[Segment], end: i64) -> Result<ProducerStates, LogError> {
    let (mut states, from) = newest_snapshot(dir, segments.first().map_or(end, |first| first.base_offset), end)?;
    replay(&mut states, segments, from)?;
    Ok(states)
}

/// The state to replay from, and its offset. A snapshot below `start` is of no use: the markers of its open
/// transactions may have been deleted.
fn newest_snapshot(dir: &Path, start: i64, end: i64) -> Result<(ProducerStates, i64), LogError> {
    let found = snapshot::newest(dir, start..=end).map_err(LogError::io(dir))?;
    Ok(found.unwrap_or((ProducerStates::default(), start)))
}

/// Applies the batches from `from` on.
fn replay(states: &mut ProducerStates, segments: &[Segment], from: i64) -> Result<(), LogError> {
    let mut replay_one = |segment: &Segment| {
        let mut walk = segment.walk_from(from)?;
        while let Some(batch) = walk.next(false)? {
            let (position, header) = batch.map_err(io::Error::other)?;
            if header.next_offset() > from {
                aborted::apply(states, &header, walk.marker(position, &header)?);
            }
        }
        Ok(())
    };
    let first = segments.partition_point(|s| s.base_offset <= from).saturating_sub(1);
    segments.iter().skip(first).try_for_each(|segment| replay_one(segment).map_err(LogError::io(&segment.path)))
}

//! A run whose events stay in their files, so that its size is not limited by the memory.

use std::borrow::Cow;
use std::cell::Cell;
use std::path::PathBuf;
use std::sync::Arc;

use bellwether_trace::Line;

use super::ahead::ReadAhead;
use super::merge;
use super::parts::{self, Parts, Source};
use super::{BadRun, FileSummary, ReadError, RunEvents};
use crate::hindsight;

/// A well-formed run. Each pass over its events parses them again, so call [`StoredRun::check_reads`] before you trust
/// what the passes have found.
pub struct StoredRun {
    parts: Arc<Parts>,
    /// The number of events in each file.
    counts: Vec<u64>,
    outline: Vec<(usize, Line)>,
    /// What has ended a pass early.
    error: Cell<Option<ReadError>>,
}

/// Checks the format of these files, and groups them by run id, in the order in which the runs first appear.
pub fn open_runs(sources: Vec<(PathBuf, Source)>) -> Result<Vec<Result<StoredRun, BadRun>>, ReadError> {
    parts::by_run(sources)?.into_iter().map(|run| run.map_or_else(|bad| Ok(Err(bad)), StoredRun::open)).collect()
}

impl StoredRun {
    fn open(parts: Parts) -> Result<Result<StoredRun, BadRun>, ReadError> {
        let (mut outline, mut position) = (Vec::new(), 0);
        let checked = merge::check(&parts, |_, line| {
            if hindsight::needs(&line.event) {
                outline.push((position, line));
            }
            position += 1;
        })?;
        Ok(checked.map(|counts| StoredRun { parts: Arc::new(parts), counts, outline, error: Cell::new(None) }))
    }

    /// Fails if a pass over the events has ended early, because a file could not be read again.
    pub fn check_reads(&self) -> Result<(), ReadError> {
        self.error.take().map_or(Ok(()), Err)
    }
}

impl RunEvents for StoredRun {
    fn id(&self) -> &str {
        &self.parts.run
    }

    fn files(&self) -> Vec<FileSummary<'_>> {
        let files = self.parts.files.iter().zip(&self.counts);
        files.map(|(part, &events)| FileSummary { path: &part.path, header: &part.header, events }).collect()
    }

    fn events(&self) -> Box<dyn Iterator<Item = (usize, Cow<'_, Line>)> + '_> {
        let events = ReadAhead::start(self.parts.clone());
        let events = events.map_while(|chunk| chunk.map_err(|error| self.error.set(Some(error))).ok()).flatten();
        Box::new(events.map(|(file, line)| (file, Cow::Owned(line))))
    }

    fn outline(&self) -> Box<dyn Iterator<Item = (usize, &Line)> + '_> {
        Box::new(self.outline.iter().map(|(position, line)| (*position, line)))
    }
}

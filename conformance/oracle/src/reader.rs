//! Reads trace files: checks their format, and sorts the events of all files of a run.
//!
//! The format is that of `bellwether_trace`: a header, then one event per line, so the event with number `s` is on line
//! `s + 2`. A file that violates the format is *rejected* at a line ([`Fault`]). A file that cannot be read at all says
//! nothing about the broker, so it is an error instead ([`ReadError`]).
//!
//! [`read_runs`] puts whole runs into memory. [`open_runs`] leaves the events in their files, and reads them again for
//! each pass.

mod ahead;
mod lines;
mod merge;
mod parts;
mod stored;

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use bellwether_trace::{Header, Line};

use crate::hindsight;
use parts::Parts;
pub use parts::Source;
pub use stored::{StoredRun, open_runs};

/// A trace could not be read. The cause is the environment or the caller.
#[derive(Debug, thiserror::Error)]
pub enum ReadError {
    /// An I/O error.
    #[error("cannot read {path}: {source}", path = path.display())]
    Io {
        /// The file.
        path: PathBuf,
        /// The operating system's error.
        source: std::io::Error,
    },
    /// The same file was given twice: its events would be checked twice.
    #[error("{path} is given twice", path = path.display())]
    Twice {
        /// The file.
        path: PathBuf,
    },
    /// A file differed when it was read again.
    #[error("{path} has changed while it was checked", path = path.display())]
    Changed {
        /// The file.
        path: PathBuf,
    },
    /// No files were given.
    #[error("no trace given")]
    None,
}

/// What is wrong with a trace, and where.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fault {
    /// The file.
    pub file: PathBuf,
    /// The line number, from 1.
    pub line: u64,
    /// The name of the event on that line, or a description of what is there instead.
    pub event: String,
    /// The reason for the rejection, in one sentence.
    pub why: String,
}

/// The `event` of a fault in a file that does not begin with a header.
const NO_HEADER: &str = "no header";

impl Fault {
    /// Whether the file is no trace at all, or has a format that this build cannot read.
    pub fn is_no_trace(&self) -> bool {
        self.event == NO_HEADER
    }
}

/// How a file ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Ending {
    /// With an `end` event and the right event count.
    Clean,
    /// Without an `end` event, possibly in the middle of a line. Only allowed for a process that was killed and
    /// restarted.
    Cut,
}

/// One trace file: the events of one process.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TraceFile {
    /// The path of the file.
    pub path: PathBuf,
    /// The header.
    pub header: Header,
    /// The events; the one at index `i` is on line `i + 2`.
    pub lines: Vec<Line>,
    /// How the file ends.
    pub ending: Ending,
}

/// The files of one run, and the order in which their events are checked.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Run {
    /// The run id.
    pub id: String,
    /// The files, sorted by path.
    pub files: Vec<TraceFile>,
    /// The (file, line index) of each event, sorted by Lamport time, node and sequence number.
    pub order: Vec<(usize, usize)>,
}

impl Run {
    /// The events in order, each with its (file, line index).
    pub fn lines(&self) -> impl Iterator<Item = ((usize, usize), &Line)> {
        self.order.iter().filter_map(|&(file, index)| Some(((file, index), self.files.get(file)?.lines.get(index)?)))
    }
}

/// The events of a run, wherever they are kept.
pub trait RunEvents {
    /// The run id.
    fn id(&self) -> &str;

    /// The files, sorted by path.
    fn files(&self) -> Vec<FileSummary<'_>>;

    /// All events in order, each with the index of its file.
    fn events(&self) -> Box<dyn Iterator<Item = (usize, Cow<'_, Line>)> + '_>;

    /// The events of the controllers, the starts of nodes and their changes of metadata, each with its position among
    /// all events. They are few, and always in memory.
    fn outline(&self) -> Box<dyn Iterator<Item = (usize, &Line)> + '_>;
}

/// One file of a run, without its events.
pub struct FileSummary<'a> {
    /// The path of the file.
    pub path: &'a Path,
    /// The header.
    pub header: &'a Header,
    /// The number of its events.
    pub events: u64,
}

impl RunEvents for Run {
    fn id(&self) -> &str {
        &self.id
    }

    fn files(&self) -> Vec<FileSummary<'_>> {
        let files = self.files.iter();
        files
            .map(|TraceFile { path, header, lines, .. }| FileSummary { path, header, events: lines.len() as u64 })
            .collect()
    }

    fn events(&self) -> Box<dyn Iterator<Item = (usize, Cow<'_, Line>)> + '_> {
        Box::new(self.lines().map(|((file, _), line)| (file, Cow::Borrowed(line))))
    }

    fn outline(&self) -> Box<dyn Iterator<Item = (usize, &Line)> + '_> {
        Box::new(self.lines().map(|(_, line)| line).enumerate().filter(|(_, line)| hindsight::needs(&line.event)))
    }
}

/// A run that could not be read completely: its files, and the first fault.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BadRun {
    /// The run id, or the file's name if its header could not be read.
    pub id: String,
    /// Its files, each with the number of events that could be read.
    pub files: Vec<(PathBuf, u64)>,
    /// The first fault.
    pub fault: Fault,
}

/// Reads files and groups them by run id, in the order in which the runs first appear.
pub fn read_runs(paths: &[PathBuf]) -> Result<Vec<Result<Run, BadRun>>, ReadError> {
    check_paths(paths)?;
    load(paths.iter().map(|path| (path.clone(), Source::Disk(path.clone()))).collect())
}

/// Like [`read_runs`], for files in memory.
pub fn runs_of(texts: &[(PathBuf, Vec<u8>)]) -> Vec<Result<Run, BadRun>> {
    let sources = texts.iter().map(|(path, text)| (path.clone(), Source::Memory(text.as_slice().into())));
    load(sources.collect()).expect("reading from memory cannot fail")
}

/// Fails unless there are paths, and each is that of another file.
pub fn check_paths(paths: &[PathBuf]) -> Result<(), ReadError> {
    if paths.is_empty() {
        return Err(ReadError::None);
    }
    let mut seen = BTreeSet::new();
    for path in paths {
        // A pipe has no canonical path. A file that is missing fails when it is read.
        let canonical = fs::canonicalize(path).unwrap_or_else(|_| path.clone());
        if !seen.insert(canonical) {
            return Err(ReadError::Twice { path: path.clone() });
        }
    }
    Ok(())
}

fn load(sources: Vec<(PathBuf, Source)>) -> Result<Vec<Result<Run, BadRun>>, ReadError> {
    let load_one = |parts: Parts| {
        let empty = |part: &parts::Part| TraceFile {
            path: part.path.clone(),
            header: part.header.clone(),
            lines: Vec::new(),
            ending: part.ending,
        };
        let (mut files, mut order) = (Vec::from_iter(parts.files.iter().map(empty)), Vec::new());
        let checked = merge::check(&parts, |file, line| {
            order.push((file, files[file].lines.len()));
            files[file].lines.push(line);
        })?;
        Ok(checked.map(|_| Run { id: parts.run, files, order }))
    };
    parts::by_run(sources)?.into_iter().map(|run| run.map_or_else(|bad| Ok(Err(bad)), load_one)).collect()
}

#[cfg(test)]
mod tests;

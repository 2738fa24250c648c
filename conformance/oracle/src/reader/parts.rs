//! Finds the parts of trace files, and their headers, without parsing the events.
//!
//! A file has a further part wherever a header follows an `end`, as after a reset. Each part counts as a file: `FILE`,
//! `FILE#2`, …

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Cursor, Read, Seek, SeekFrom};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use bellwether_trace::{Event, Header, parse_header, parse_line};

use super::{BadRun, Ending, Fault, NO_HEADER, ReadError};

/// Where a file's bytes are. They can be read any number of times.
#[derive(Clone, Debug)]
pub enum Source {
    /// In a regular file.
    Disk(PathBuf),
    /// In memory.
    Memory(Arc<[u8]>),
}

impl Source {
    pub(super) fn read(&self, bytes: Range<u64>) -> io::Result<Box<dyn BufRead>> {
        let length = bytes.end - bytes.start;
        match self {
            Source::Disk(path) => {
                let mut file = File::open(path)?;
                file.seek(SeekFrom::Start(bytes.start))?;
                Ok(Box::new(BufReader::with_capacity(64 << 10, file.take(length))))
            }
            Source::Memory(text) => {
                let mut text = Cursor::new(text.clone());
                text.set_position(bytes.start);
                Ok(Box::new(text.take(length)))
            }
        }
    }
}

/// The events of one process.
pub(super) struct Part {
    pub path: PathBuf,
    pub header: Header,
    pub source: Source,
    /// The lines after the header, without blank lines at the end and without a line that was cut off.
    pub events: Range<u64>,
    pub has_partial_line: bool,
    pub ending: Ending,
}

/// The files of one run, sorted by path.
pub(super) struct Parts {
    pub run: String,
    pub files: Vec<Part>,
}

/// Groups the parts by run id, in the order in which the runs first appear. A part without a header is a run of its own.
pub(super) fn by_run(sources: Vec<(PathBuf, Source)>) -> Result<Vec<Result<Parts, BadRun>>, ReadError> {
    let mut runs: Vec<Result<Parts, BadRun>> = Vec::new();
    let mut places = BTreeMap::new();
    for (path, source) in sources {
        for part in split(&path, &source).map_err(|source| ReadError::Io { path, source })? {
            let part = match part {
                Ok(part) => part,
                Err(fault) => {
                    let (id, files) = (fault.file.display().to_string(), vec![(fault.file.clone(), 0)]);
                    runs.push(Err(BadRun { id, files, fault }));
                    continue;
                }
            };
            let place = *places.entry(part.header.run.clone()).or_insert(runs.len());
            match runs.get_mut(place) {
                Some(Ok(run)) => run.files.push(part),
                _ => runs.push(Ok(Parts { run: part.header.run.clone(), files: vec![part] })),
            }
        }
    }
    runs.iter_mut().flatten().for_each(|run| run.files.sort_by(|a, b| a.path.cmp(&b.path)));
    Ok(runs)
}

fn split(path: &Path, source: &Source) -> io::Result<Vec<Result<Part, Fault>>> {
    let (mut text, mut parts) = (source.read(0..u64::MAX)?, Vec::new());
    let (mut scan, mut row) = (Scan::default(), Vec::new());
    loop {
        row.clear();
        let is_at_end = text.read_until(b'\n', &mut row)? == 0;
        if is_at_end || (row.starts_with(br#"{"format":"#) && scan.has_just_ended()) {
            let name = match parts.len() {
                0 => path.to_path_buf(),
                earlier => format!("{}#{}", path.display(), earlier + 1).into(),
            };
            parts.push(scan.part(name, source));
            scan = Scan { position: scan.position, ..Scan::default() };
        }
        if is_at_end {
            return Ok(parts);
        }
        scan.add(&row);
    }
}

/// What has been read of a part.
#[derive(Default)]
struct Scan {
    /// The offset in the file.
    position: u64,
    /// The first line, and the offset after it.
    first: Option<(Vec<u8>, u64)>,
    /// The last complete line that is not blank, and the offset after it.
    last: Vec<u8>,
    last_end: u64,
    has_partial_line: bool,
}

impl Scan {
    fn add(&mut self, row: &[u8]) {
        self.position += row.len() as u64;
        self.first.get_or_insert_with(|| (row.to_vec(), self.position));
        if row.trim_ascii().is_empty() {
            return;
        }
        // A file without a final line feed was cut off in its last line, unless that line is a whole `end`.
        if row.ends_with(b"\n") || is_end(row) {
            row.clone_into(&mut self.last);
            self.last_end = self.position;
        } else {
            self.has_partial_line = true;
        }
    }

    fn has_just_ended(&self) -> bool {
        self.last_end == self.position && is_end(&self.last)
    }

    fn part(&self, path: PathBuf, source: &Source) -> Result<Part, Fault> {
        let fault = |why: String| Fault { file: path.clone(), line: 1, event: NO_HEADER.into(), why };
        let Some((first, events_start)) = &self.first else {
            return Err(fault("The file is empty; a trace starts with a header.".into()));
        };
        if self.last.is_empty() {
            return Err(fault("The file has no complete line; a trace starts with a header.".into()));
        }
        let header = parse_header(&text_of(first))
            .map_err(|error| fault(format!("The first line is not a trace header: {error}.")))?;
        Ok(Part {
            path,
            header,
            source: source.clone(),
            events: *events_start..self.last_end,
            has_partial_line: self.has_partial_line,
            ending: if is_end(&self.last) { Ending::Clean } else { Ending::Cut },
        })
    }
}

/// A line without its line feed.
pub(super) fn text_of(row: &[u8]) -> std::borrow::Cow<'_, str> {
    String::from_utf8_lossy(row.strip_suffix(b"\n").unwrap_or(row))
}

fn is_end(row: &[u8]) -> bool {
    parse_line(&text_of(row)).is_ok_and(|line| matches!(line.event, Event::End { .. }))
}

//! Reads trace files: checks their format, and sorts the events of all files of a run.
//!
//! The format is that of `bellwether_trace`: a header, then one event per line, so the event with number `s` is on line
//! `s + 2`. A file that violates the format is *rejected* at a line ([`Fault`]). A file that cannot be read at all says
//! nothing about the broker, so it is an error instead ([`ReadError`]).

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use bellwether_trace::{Event, Header, Line, NodeId, parse_header, parse_line};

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

/// A parsed file, or the path, number of events and fault of a malformed one.
type Parsed = Result<TraceFile, (PathBuf, u64, Fault)>;

/// Reads files and groups them by run id, in the order in which the runs first appear.
pub fn read_runs(paths: &[PathBuf]) -> Result<Vec<Result<Run, BadRun>>, ReadError> {
    Ok(runs_of(&read_files(paths)?))
}

/// Each file with its bytes.
pub fn read_files(paths: &[PathBuf]) -> Result<Vec<(PathBuf, Vec<u8>)>, ReadError> {
    if paths.is_empty() {
        return Err(ReadError::None);
    }
    let mut texts = Vec::new();
    let mut seen = BTreeSet::new();
    for path in paths {
        let io = |source| ReadError::Io { path: path.clone(), source };
        if !seen.insert(fs::canonicalize(path).map_err(io)?) {
            return Err(ReadError::Twice { path: path.clone() });
        }
        texts.push((path.clone(), fs::read(path).map_err(io)?));
    }
    Ok(texts)
}

/// Like [`read_runs`], for files in memory.
pub fn runs_of(texts: &[(PathBuf, Vec<u8>)]) -> Vec<Result<Run, BadRun>> {
    let mut ids: Vec<String> = Vec::new();
    let mut runs: BTreeMap<String, Vec<Parsed>> = BTreeMap::new();
    for (path, text) in texts.iter().flat_map(|(path, text)| parts(path, text)) {
        let (id, file) = parse_file(&path, text);
        if !runs.contains_key(&id) {
            ids.push(id.clone());
        }
        runs.entry(id).or_default().push(file);
    }
    let mut out = Vec::new();
    for id in ids {
        let mut files = Vec::new();
        let (mut counts, mut fault) = (Vec::new(), None);
        for file in runs.remove(&id).unwrap_or_default() {
            match file {
                Ok(file) => {
                    counts.push((file.path.clone(), file.lines.len() as u64));
                    files.push(file);
                }
                Err((path, events, f)) => {
                    counts.push((path, events));
                    fault = fault.or(Some(f));
                }
            }
        }
        out.push(match fault {
            Some(fault) => Err(BadRun { id, files: counts, fault }),
            None => merge(id.clone(), files).map_err(|fault| BadRun { id, files: counts, fault }),
        });
    }
    out
}

fn is_end(row: &[u8]) -> bool {
    parse_line(&String::from_utf8_lossy(row)).is_ok_and(|line| matches!(line.event, Event::End { .. }))
}

/// Splits a file where a header follows an `end`, as after a reset. Each part counts as a file: `FILE`, `FILE#2`, …
fn parts<'a>(path: &Path, text: &'a [u8]) -> Vec<(PathBuf, &'a [u8])> {
    let (mut parts, mut name) = (Vec::new(), path.to_path_buf());
    let (mut start, mut at, mut previous) = (0, 0, &text[..0]);
    for row in text.split_inclusive(|b| *b == b'\n') {
        if row.starts_with(br#"{"format":"#) && is_end(previous) {
            parts.push((name, &text[start..at]));
            (name, start) = (format!("{}#{}", path.display(), parts.len() + 1).into(), at);
        }
        (at, previous) = (at + row.len(), row);
    }
    parts.push((name, &text[start..]));
    parts
}

/// Parses one file. Always returns a run id, so that a malformed file only affects its own run.
fn parse_file(path: &Path, text: &[u8]) -> (String, Parsed) {
    let fault = |line: u64, event: &str, why: String| Fault { file: path.into(), line, event: event.into(), why };
    let nameless = |fault| (path.display().to_string(), Err((path.to_path_buf(), 0, fault)));
    if text.is_empty() {
        return nameless(fault(1, NO_HEADER, "The file is empty; a trace starts with a header.".into()));
    }
    // A file without a final line feed was cut off in its last line, unless that line is a whole `end`.
    let mut rows: Vec<&[u8]> = text.split(|b| *b == b'\n').collect();
    let partial = rows.pop_if(|tail| !is_end(tail)).is_some_and(|tail| !tail.trim_ascii().is_empty());
    while rows.pop_if(|row| row.trim_ascii().is_empty()).is_some() {}
    let Some((first, rest)) = rows.split_first() else {
        return nameless(fault(1, NO_HEADER, "The file has no complete line; a trace starts with a header.".into()));
    };
    let header = match std::str::from_utf8(first)
        .map_err(|e| e.to_string())
        .and_then(|t| parse_header(t).map_err(|e| e.to_string()))
    {
        Ok(header) => header,
        Err(e) => return nameless(fault(1, NO_HEADER, format!("The first line is not a trace header: {e}."))),
    };
    let id = header.run.clone();
    let mut lines: Vec<Line> = Vec::with_capacity(rest.len());
    match parse_lines(path, &header, rest, partial, &mut lines) {
        Ok(ending) => (id, Ok(TraceFile { path: path.into(), header, lines, ending })),
        Err(fault) => (id, Err((path.into(), lines.len() as u64, fault))),
    }
}

fn parse_lines(
    path: &Path,
    header: &Header,
    rows: &[&[u8]],
    partial: bool,
    lines: &mut Vec<Line>,
) -> Result<Ending, Fault> {
    let fault = |line: u64, event: &str, why: String| Fault { file: path.into(), line, event: event.into(), why };
    let nodes: BTreeSet<NodeId> = header.nodes.iter().copied().collect();
    if nodes.is_empty() || nodes.len() != header.nodes.len() {
        return Err(fault(1, "header", "The header has no nodes, or a duplicate node.".into()));
    }
    let mut ended = false;
    let mut started = BTreeSet::new();
    for (i, row) in rows.iter().enumerate() {
        let at = i as u64 + 2;
        let line = std::str::from_utf8(row)
            .map_err(|e| e.to_string())
            .and_then(|t| parse_line(t).map_err(|e| e.to_string()))
            .map_err(|e| fault(at, "malformed line", format!("The line is not an event: {e}.")))?;
        let name = line.event.name();
        if ended {
            return Err(fault(at, name, "The process has already written `end`.".into()));
        }
        if line.s != i as u64 {
            return Err(fault(at, name, format!("Its number is {}, but event {i} of the file was expected.", line.s)));
        }
        if let Some(before) = lines.last().filter(|before| before.l >= line.l) {
            return Err(fault(
                at,
                name,
                format!("Its Lamport time {} is not greater than the previous one, {}.", line.l, before.l),
            ));
        }
        if !nodes.contains(&line.n) {
            return Err(fault(
                at,
                name,
                format!("Node {} does not belong to this process, {:?}.", line.n, header.nodes),
            ));
        }
        match line.event {
            _ if is_start(&line.event) => {
                started.insert(line.n);
            }
            Event::End { events } if events != line.s => {
                return Err(fault(at, name, format!("It states {events} earlier events, but there are {}.", line.s)));
            }
            Event::End { .. } => ended = true,
            _ if !started.contains(&line.n) => {
                return Err(fault(at, name, format!("Node {} has not started in this process.", line.n)));
            }
            _ => {}
        }
        lines.push(line);
    }
    let next = lines.len() as u64 + 2;
    if ended && partial {
        return Err(fault(next, "malformed line", "The process has already written `end`.".into()));
    }
    if lines.is_empty() || (ended && lines.len() == 1) {
        return Err(fault(2, "no event", "The trace has a header but no events.".into()));
    }
    Ok(if ended { Ending::Clean } else { Ending::Cut })
}

/// Whether an event can be the first of a node in a process. The controller of an Apache Kafka node can become active
/// before the broker of that node starts.
fn is_start(event: &Event) -> bool {
    matches!(event, Event::Start { .. } | Event::Launch(_) | Event::Activate(_))
}

/// Merges the files of a run by Lamport time, node and sequence number. Checks that a node runs in one process at a
/// time, and that only killed processes have cut-off files.
fn merge(id: String, mut files: Vec<TraceFile>) -> Result<Run, Fault> {
    files.sort_by(|a, b| a.path.cmp(&b.path));
    let mut order: Vec<(usize, usize)> = Vec::with_capacity(files.iter().map(|f| f.lines.len()).sum());
    for (f, file) in files.iter().enumerate() {
        order.extend((0..file.lines.len()).map(|i| (f, i)));
    }
    let line = |&(f, i): &(usize, usize)| -> Option<&Line> { files.get(f)?.lines.get(i) };
    order.sort_by_key(|at| line(at).map(|line| (line.l, line.n, line.s, at.0)));

    // The process in which each node last started, and the processes that have ended.
    let mut home: BTreeMap<NodeId, usize> = BTreeMap::new();
    let mut ended = BTreeSet::new();
    for at in &order {
        let (Some(line), Some(file)) = (line(at), files.get(at.0)) else { continue };
        let fault = |why| Fault { file: file.path.clone(), line: line.s + 2, event: line.event.name().into(), why };
        let other =
            home.get(&line.n).filter(|other| **other != at.0).and_then(|other| Some((*other, files.get(*other)?)));
        match (&line.event, other) {
            (event, Some((f, old))) if is_start(event) && old.ending == Ending::Clean && !ended.contains(&f) => {
                let why = format!("Node {} runs in two processes: {} has not ended yet.", line.n, old.path.display());
                return Err(fault(why));
            }
            (event, _) if is_start(event) => {
                home.insert(line.n, at.0);
            }
            (Event::End { .. }, _) => {
                ended.insert(at.0);
            }
            (_, Some((_, new))) => {
                let why = format!("Node {} runs in two processes: it was restarted in {}.", line.n, new.path.display());
                return Err(fault(why));
            }
            (_, None) => {}
        }
    }
    // A killed node restarts in another file. If it does not, somebody has truncated the file.
    for (f, file) in files.iter().enumerate().filter(|(_, file)| file.ending == Ending::Cut) {
        if let Some(node) = file.header.nodes.iter().find(|n| home.get(*n).is_none_or(|last| *last == f)) {
            let why = format!(
                "The file has no `end`, and node {node} did not restart in another file, as it would after a kill."
            );
            return Err(Fault { file: file.path.clone(), line: file.lines.len() as u64 + 2, event: "cut".into(), why });
        }
    }
    Ok(Run { id, files, order })
}

#[cfg(test)]
mod tests;

//! Merges the files of a run by Lamport time, node and sequence number, and checks that their processes fit together.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, BinaryHeap};

use bellwether_trace::{Event, Line, NodeId};

use super::lines::{Lines, Problem, is_start};
use super::parts::{Part, Parts};
use super::{BadRun, Ending, Fault, ReadError};

/// The events of several files in order, each with the index of its file. A file with a problem ends there.
pub(super) struct Merge<'a> {
    /// Each file with its next event.
    files: Vec<(Lines<'a>, Option<Line>)>,
    /// The Lamport time, node, sequence number and file of each of these events.
    queue: BinaryHeap<Reverse<(u64, NodeId, u64, usize)>>,
    /// By file.
    pub problems: BTreeMap<usize, Problem>,
}

impl<'a> Merge<'a> {
    pub(super) fn open(parts: &'a [Part]) -> Result<Merge<'a>, ReadError> {
        let files = parts.iter().map(|part| Ok((Lines::open(part)?, None))).collect::<Result<_, ReadError>>()?;
        let mut merge = Merge { files, queue: BinaryHeap::new(), problems: BTreeMap::new() };
        (0..parts.len()).for_each(|file| merge.read_ahead(file));
        Ok(merge)
    }

    fn read_ahead(&mut self, file: usize) {
        let (lines, next) = &mut self.files[file];
        match lines.next() {
            Ok(line) => {
                self.queue.extend(line.as_ref().map(|line| Reverse((line.l, line.n, line.s, file))));
                *next = line;
            }
            Err(problem) => drop(self.problems.insert(file, problem)),
        }
    }
}

impl Iterator for Merge<'_> {
    type Item = (usize, Line);

    fn next(&mut self) -> Option<(usize, Line)> {
        let Reverse((.., file)) = self.queue.pop()?;
        let line = self.files[file].1.take()?;
        self.read_ahead(file);
        Some((file, line))
    }
}

/// Reads a run once, and passes each event to `keep`. Returns the number of events in each file.
pub(super) fn check(parts: &Parts, mut keep: impl FnMut(usize, Line)) -> Result<Result<Vec<u64>, BadRun>, ReadError> {
    let mut merge = Merge::open(&parts.files)?;
    let mut processes = Processes { files: &parts.files, home: BTreeMap::new(), ended: BTreeSet::new() };
    let mut overlap = None;
    for (file, line) in &mut merge {
        overlap = overlap.or_else(|| processes.follow(file, &line).err());
        keep(file, line);
    }
    let counts = Vec::from_iter(merge.files.iter().map(|(lines, _)| lines.count));
    let fault = match merge.problems.pop_first() {
        Some((_, Problem::Unreadable(error))) => return Err(error),
        Some((_, Problem::Malformed(fault))) => Some(fault),
        None => overlap.or_else(|| processes.truncated_file(&counts)),
    };
    let Some(fault) = fault else { return Ok(Ok(counts)) };
    let files = parts.files.iter().map(|part| part.path.clone()).zip(counts).collect();
    Ok(Err(BadRun { id: parts.run.clone(), files, fault }))
}

/// Checks that a node runs in one process at a time, and that only killed processes have cut-off files.
struct Processes<'a> {
    files: &'a [Part],
    /// The file in which each node last started.
    home: BTreeMap<NodeId, usize>,
    /// The files that have had their `end`.
    ended: BTreeSet<usize>,
}

impl Processes<'_> {
    fn follow(&mut self, file: usize, line: &Line) -> Result<(), Fault> {
        let fault = |detail: String| Fault {
            file: self.files[file].path.clone(),
            line: line.s + 2,
            event: line.event.name().into(),
            why: format!("Node {} runs in two processes: {detail}.", line.n),
        };
        let other = self.home.get(&line.n).filter(|other| **other != file).map(|other| (*other, &self.files[*other]));
        match (&line.event, other) {
            (event, Some((at, old))) if is_start(event) && old.ending == Ending::Clean && !self.ended.contains(&at) => {
                return Err(fault(format!("{} has not ended yet", old.path.display())));
            }
            (event, _) if is_start(event) => {
                self.home.insert(line.n, file);
            }
            (Event::End { .. }, _) => {
                self.ended.insert(file);
            }
            (_, Some((_, new))) => return Err(fault(format!("it was restarted in {}", new.path.display()))),
            (_, None) => {}
        }
        Ok(())
    }

    /// A killed node restarts in another file. If it does not, somebody has truncated the file.
    fn truncated_file(&self, counts: &[u64]) -> Option<Fault> {
        self.files.iter().enumerate().filter(|(_, part)| part.ending == Ending::Cut).find_map(|(file, part)| {
            let node = part.header.nodes.iter().find(|node| self.home.get(*node).is_none_or(|last| *last == file))?;
            let why = format!(
                "The file has no `end`, and node {node} did not restart in another file, as it would after a kill."
            );
            Some(Fault { file: part.path.clone(), line: counts[file] + 2, event: "cut".into(), why })
        })
    }
}

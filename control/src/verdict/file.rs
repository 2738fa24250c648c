//! A trace file with one run after another, each with its own header and `end`.

use std::fs::File;
use std::io::{self, Write};
use std::path::Path;

use bellwether_trace::{Event, Header, Line, write_header, write_line};

pub(super) struct TraceFile {
    /// `None` after a failed write. The file then has no `end`, which shows that it is incomplete.
    file: Option<File>,
    header: Header,
    /// The number of the current run, from 1.
    run: u64,
    /// The line that would end this run, once it has an event.
    end: Option<Line>,
}

impl TraceFile {
    pub(super) fn create(path: &Path, header: Header) -> io::Result<TraceFile> {
        Ok(TraceFile { file: Some(File::create(path)?), header, run: 1, end: None })
    }

    pub(super) fn run(&self) -> u64 {
        self.run
    }

    /// Passes events to the operating system, unless their run has ended.
    pub(super) fn write(&mut self, run: u64, lines: &[Line]) {
        let Some(last) = lines.last().filter(|_| run == self.run) else { return };
        let mut text = Vec::new();
        if self.end.is_none() {
            let id = if run == 1 { self.header.run.clone() } else { format!("{}#{run}", self.header.run) };
            write_header(&mut text, &Header { run: id, ..self.header.clone() });
        }
        lines.iter().for_each(|line| write_line(&mut text, line.n, line.s, line.l, &line.event));
        let events = last.s + 1;
        self.end = Some(Line { n: last.n, s: events, l: last.l.saturating_add(1), event: Event::End { events } });
        if let Some(Err(error)) = self.file.as_mut().map(|file| file.write_all(&text)) {
            tracing::error!(%error, "the trace cannot be written");
            self.file = None;
        }
    }

    pub(super) fn end_run(&mut self) {
        self.write(self.run, self.end.clone().as_slice());
        (self.run, self.end) = (self.run + 1, None);
    }
}

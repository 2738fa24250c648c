//! The destination of trace events, and the Lamport clock that orders them across processes.

use std::io::{self, Write};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};

use bellwether_env::fs::File;
use bellwether_env::time;
use bellwether_sync::Lamport;
use bellwether_trace::{Event, Header, Line, LogEnd, NodeId, TopicPartition, write_header, write_line};
use parking_lot::Mutex;

/// The trace of one process, shared by its nodes: off, in memory (for tests), an NDJSON file, or a function.
///
/// Events are passed to the operating system (not synced) before [`TraceSink::record`] returns. So even after SIGKILL,
/// the trace has the events of every step whose messages anyone has seen.
#[derive(Debug)]
pub struct TraceSink {
    clock: Lamport,
    failed: AtomicBool,
    out: Option<Mutex<Out>>,
}

#[derive(Debug)]
struct Out {
    /// Number of the next event.
    next: u64,
    buffer: Vec<u8>,
    to: To,
    unwritten: Vec<(TopicPartition, LogEnd)>,
}

#[derive(Debug)]
enum To {
    Memory(Vec<Line>),
    File(File),
    Forward(Receiver),
}

struct Receiver(Box<dyn FnMut(Vec<Line>) + Send>);

impl std::fmt::Debug for Receiver {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Receiver")
    }
}

impl TraceSink {
    /// No trace. The Lamport clock still runs, for other processes that are traced.
    pub fn off() -> TraceSink {
        TraceSink { clock: Lamport::new(wall_us()), failed: AtomicBool::new(false), out: None }
    }

    /// A trace in memory, returned by [`TraceSink::take`].
    pub fn memory() -> TraceSink {
        TraceSink::to(To::Memory(Vec::new()))
    }

    /// A trace file that starts with `header`.
    pub fn file(path: &Path, header: &Header) -> io::Result<TraceSink> {
        let mut file = File::create(path)?;
        let mut line = Vec::new();
        write_header(&mut line, header);
        file.write_all(&line)?;
        Ok(TraceSink::to(To::File(file)))
    }

    /// A trace that is passed to `receive` step by step, in order. Nodes wait while it runs.
    pub fn forward(receive: impl FnMut(Vec<Line>) + Send + 'static) -> TraceSink {
        TraceSink::to(To::Forward(Receiver(Box::new(receive))))
    }

    fn to(to: To) -> TraceSink {
        let out = Out { next: 0, buffer: Vec::new(), to, unwritten: Vec::new() };
        TraceSink { clock: Lamport::new(wall_us()), failed: AtomicBool::new(false), out: Some(Mutex::new(out)) }
    }

    /// Whether events are traced.
    pub fn is_on(&self) -> bool {
        self.out.is_some()
    }

    /// Updates the clock with the Lamport time of another node's message.
    pub fn observe(&self, received: u64) {
        self.clock.observe(received);
    }

    /// The Lamport time for an outgoing message. Advances the clock, so that no two messages of a process have the same
    /// time.
    pub fn stamp(&self) -> u64 {
        self.clock.stamp()
    }

    /// Writes the events of one step of node `n`, in order.
    pub fn record(&self, n: NodeId, events: impl IntoIterator<Item = Event>) {
        let Some(out) = &self.out else { return };
        let mut out = out.lock();
        let Out { next, buffer, to, .. } = &mut *out;
        let mut step = Vec::new();
        for event in events {
            // The clock advances under the lock, so that it grows with the event numbers within a file.
            let (s, l) = (*next, self.clock.tick(wall_us()));
            *next += 1;
            match to {
                To::Memory(lines) => lines.push(Line { n, s, l, event }),
                To::File(_) => write_line(buffer, n, s, l, &event),
                To::Forward(_) => step.push(Line { n, s, l, event }),
            }
        }
        if let To::Forward(Receiver(receive)) = to
            && !step.is_empty()
        {
            receive(step);
        }
        self.write_out(buffer, to);
    }

    /// Notes that a leader's disk refused the batch at this epoch and offset. Its events are recorded already, and may
    /// include an acknowledgement that is never sent.
    pub(crate) fn note_unwritten(&self, tp: TopicPartition, from: LogEnd) {
        if let Some(out) = &self.out {
            out.lock().unwritten.push((tp, from));
        }
    }

    /// Where leaders have failed to append. The producers got an error, whatever the events say.
    pub fn unwritten(&self) -> Vec<(TopicPartition, LogEnd)> {
        self.out.as_ref().map(|out| out.lock().unwritten.clone()).unwrap_or_default()
    }

    /// Records the last event of a clean stop.
    pub fn end(&self, n: NodeId) {
        let events = match &self.out {
            Some(out) => out.lock().next,
            None => return,
        };
        self.record(n, [Event::End { events }]);
    }

    fn write_out(&self, buffer: &mut Vec<u8>, to: &mut To) {
        if let To::File(file) = to
            && !buffer.is_empty()
        {
            if let Err(error) = file.write_all(buffer)
                && !self.failed.swap(true, Ordering::Relaxed)
            {
                // The file has no `end` event, which shows that it is incomplete.
                tracing::error!(%error, "the trace cannot be written");
            }
            buffer.clear();
        }
    }

    /// Removes and returns the events of a trace in memory.
    pub fn take(&self) -> Vec<Line> {
        match self.out.as_ref().map(|out| out.lock()) {
            Some(mut out) => match &mut out.to {
                To::Memory(lines) => std::mem::take(lines),
                To::File(_) | To::Forward(_) => Vec::new(),
            },
            None => Vec::new(),
        }
    }
}

fn wall_us() -> u64 {
    time::stamp().as_micros() as u64
}

#[cfg(test)]
mod tests {
    use super::*;
    use bellwether_trace::{FORMAT, parse_header, parse_line};

    #[test]
    fn files_have_a_header_consecutive_numbers_and_a_growing_clock() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("t.ndjson");
        let header = Header { format: FORMAT, run: "r".into(), nodes: vec![1, 2], rules_off: vec![] };
        let sink = TraceSink::file(&path, &header).unwrap();
        sink.record(1, [Event::Start { logs: vec![], clean: false }]);
        let far = sink.stamp() + 1_000_000_000;
        sink.observe(far);
        sink.record(2, [Event::Start { logs: vec![], clean: false }]);
        sink.end(1);
        let text = std::fs::read_to_string(&path).unwrap();
        let mut lines = text.lines();
        assert_eq!(parse_header(lines.next().unwrap()).unwrap(), header);
        let lines: Vec<Line> = lines.map(|l| parse_line(l).unwrap()).collect();
        assert_eq!(lines.iter().map(|l| (l.n, l.s)).collect::<Vec<_>>(), [(1, 0), (2, 1), (1, 2)]);
        assert!(lines[0].l < far && lines[1].l == far + 1 && lines[2].l == far + 2);
        assert_eq!(lines[2].event, Event::End { events: 2 });
    }
}

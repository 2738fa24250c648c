//! Parses a run's events on a thread of its own, ahead of their reader. Parsing takes about as long as the oracle.

use std::panic::resume_unwind;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread::{self, JoinHandle};

use bellwether_trace::Line;

use super::ReadError;
use super::lines::Problem;
use super::merge::Merge;
use super::parts::Parts;

/// The number of events that are handed over at once.
const CHUNK: usize = 256;
/// The most chunks that wait for the reader.
const WAITING: usize = 4;

/// Consecutive events, each with the index of its file.
type Chunk = Vec<(usize, Line)>;

/// The events of a well-formed run in chunks. An error is the last item. The thread ends when this is dropped.
pub(super) struct ReadAhead {
    chunks: Receiver<Chunk>,
    /// `None` once it has ended.
    thread: Option<JoinHandle<Result<(), ReadError>>>,
}

impl ReadAhead {
    pub(super) fn start(parts: Arc<Parts>) -> ReadAhead {
        let (sender, chunks) = sync_channel(WAITING);
        ReadAhead { chunks, thread: Some(thread::spawn(move || send_chunks(&parts, &sender))) }
    }
}

impl Iterator for ReadAhead {
    type Item = Result<Chunk, ReadError>;

    fn next(&mut self) -> Option<Self::Item> {
        if let Ok(chunk) = self.chunks.recv() {
            return Some(Ok(chunk));
        }
        // A thread that has failed must not look like the end of the run.
        let outcome = self.thread.take()?.join().unwrap_or_else(|panic| resume_unwind(panic));
        outcome.err().map(Err)
    }
}

fn send_chunks(parts: &Parts, chunks: &SyncSender<Chunk>) -> Result<(), ReadError> {
    let mut merge = Merge::open(&parts.files)?;
    while merge.problems.is_empty() {
        let chunk = Vec::from_iter(merge.by_ref().take(CHUNK));
        // A send fails if the reader needs no more events.
        if chunk.is_empty() || chunks.send(chunk).is_err() {
            break;
        }
    }
    match merge.problems.pop_first() {
        None => Ok(()),
        Some((_, Problem::Unreadable(error))) => Err(error),
        // The file was well formed when it was opened.
        Some((_, Problem::Malformed(fault))) => Err(ReadError::Changed { path: fault.file }),
    }
}

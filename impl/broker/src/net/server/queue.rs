//! The queue between the reading and the writing half of a connection. Also decides which requests may run
//! concurrently.

use std::collections::VecDeque;
use std::future::{Future, poll_fn};
use std::pin::Pin;
use std::task::Poll;

use bellwether_sync::Charge;
use bellwether_wire::Request;
use bellwether_wire::messages::ApiKey;
use parking_lot::Mutex;

use super::Response;

/// Maximum number of unwritten responses of a connection. Further requests wait.
const PIPELINE: usize = 256;

/// Which requests of a connection may run concurrently. Kafka runs one at a time
/// (`SocketServer.processCompletedReceives`), and clients rely on it: a fetch does not see records produced after it.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum Overlap {
    /// Runs alone.
    #[default]
    None,
    /// Several produce requests. Clients see no difference: each is in the log before the next one starts.
    Produces,
    /// Any requests of another node of the cluster, which sends independent requests over one connection and knows
    /// their order.
    Peers,
}

impl Overlap {
    pub(super) fn of(request: &Request) -> Overlap {
        match request {
            // Only nodes send a Lamport time.
            Request { lamport: Some(_), .. } => Overlap::Peers,
            Request { api_key: ApiKey::Produce, .. } => Overlap::Produces,
            _ => Overlap::None,
        }
    }
}

/// A response on its way to the writer, with the memory charged for its request and for itself.
pub(super) struct Queued {
    pub(super) reply: Response,
    pub(super) held: (Charge, Charge),
}

/// The queue between the two halves of a connection. Both run in one task, which polls them in turn. A channel would
/// wake that running task again, and with it another runtime thread that finds nothing to do.
#[derive(Default)]
pub(super) struct ResponseQueue(Mutex<State>);

#[derive(Default)]
struct State {
    waiting: VecDeque<Queued>,
    /// Number of responses that are not ready, and what may run concurrently with their requests.
    open: usize,
    overlap: Overlap,
    /// How often a response was queued, became ready or was taken. A change means that one half has made progress.
    moves: usize,
    /// There are no more requests.
    ended: bool,
}

impl ResponseQueue {
    pub(super) fn is_empty(&self) -> bool {
        self.0.lock().waiting.is_empty()
    }

    pub(super) fn end(&self) {
        self.0.lock().ended = true;
    }

    pub(super) fn may_start(&self, overlap: Overlap) -> bool {
        let line = self.0.lock();
        line.open == 0 || (overlap != Overlap::None && overlap == line.overlap)
    }

    /// Waits until a request may start.
    pub(super) async fn turn(&self, overlap: Overlap) {
        poll_fn(|_| if self.may_start(overlap) { Poll::Ready(()) } else { Poll::Pending }).await
    }

    /// Marks a delayed response as ready.
    pub(super) fn ready(&self) {
        let mut line = self.0.lock();
        line.open -= 1;
        line.moves += 1;
    }

    pub(super) async fn put(&self, queued: Queued, overlap: Overlap) {
        // A client may send any number of small requests at once: let other connections run.
        tokio::task::coop::consume_budget().await;
        poll_fn(|_| if self.0.lock().waiting.len() < PIPELINE { Poll::Ready(()) } else { Poll::Pending }).await;
        let mut line = self.0.lock();
        if let Response::Later(..) = queued.reply {
            line.open += 1;
            line.overlap = overlap;
        }
        line.waiting.push_back(queued);
        line.moves += 1;
    }

    /// Lets the writing half run once.
    pub(super) async fn let_writer_run(&self) {
        self.0.lock().moves += 1;
        let mut is_first = true;
        poll_fn(|_| if std::mem::take(&mut is_first) { Poll::Pending } else { Poll::Ready(()) }).await
    }

    pub(super) fn take_now(&self) -> Option<Queued> {
        let mut line = self.0.lock();
        let next = line.waiting.pop_front()?;
        line.moves += 1;
        Some(next)
    }

    /// The next response, or `None` after the last one.
    pub(super) async fn take(&self) -> Option<Queued> {
        poll_fn(|_| match self.take_now() {
            None if !self.0.lock().ended => Poll::Pending,
            next => Poll::Ready(next),
        })
        .await
    }

    /// Polls both halves until neither makes progress, since each may wait for the other.
    pub(super) async fn between<R, W>(
        &self,
        mut reading: Pin<&mut impl Future<Output = R>>,
        mut writing: Pin<&mut impl Future<Output = W>>,
    ) -> Result<R, W> {
        poll_fn(|context| {
            loop {
                let before = self.0.lock().moves;
                if let Poll::Ready(read) = reading.as_mut().poll(context) {
                    return Poll::Ready(Ok(read));
                }
                if let Poll::Ready(written) = writing.as_mut().poll(context) {
                    return Poll::Ready(Err(written));
                }
                if self.0.lock().moves == before {
                    return Poll::Pending;
                }
            }
        })
        .await
    }
}

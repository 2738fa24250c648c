//! Connections. Each is one task with two halves: one reads requests, the other writes responses. Requests run in
//! order.

mod queue;
#[cfg(test)]
mod tests;

use std::future::{Future, poll_fn};
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::pin::Pin;
use std::sync::Arc;
use std::task::Poll;
use std::time::Duration;

use bellwether_env::net::{TcpListener, TcpStream};
use bellwether_env::task::JoinSet;
use bellwether_env::{spare, time};
use bellwether_sync::{Budget, Charge};
use bellwether_wire::messages::ApiKey;
use bellwether_wire::{RequestKind, Uuid, WireError, decode_request};
use bytes::Bytes;
use tokio::io::{AsyncRead, AsyncWrite};

use super::admission::Admission;
use super::frames::{Active, FrameReader, Pace, write_all};
use super::limits::{Connections, Limits};
use super::session::{Principal, RequestContext, Session};
use super::tap::{self, ConnectionTap, Next, Tap};
use super::versions;
use crate::sink::TraceSink;
use queue::{Answers, Overlap, Queued};

/// A response in preparation. `None` closes the connection.
pub(crate) type Later = Pin<Box<dyn Future<Output = Option<Vec<Bytes>>> + Send>>;

/// The outcome of a request.
pub(crate) enum Answer {
    /// The response frame, in pieces.
    Now(Vec<Bytes>),
    /// The response frame when it is ready, polled once all earlier responses are written. The number is the memory
    /// that it holds until then, beyond its request's.
    Later(Later, usize),
    /// No response (acks=0).
    Nothing,
    /// Close the connection, as Kafka does when it cannot report an error.
    Close,
}

impl Answer {
    /// A delayed response that holds no memory beyond its request's.
    pub(crate) fn later(answer: impl Future<Output = Option<Vec<Bytes>>> + Send + 'static) -> Answer {
        Answer::Later(Box::pin(answer), 0)
    }
}

impl From<Option<Vec<Bytes>>> for Answer {
    /// A response that cannot be encoded closes the connection.
    fn from(frame: Option<Vec<Bytes>>) -> Answer {
        frame.map_or(Answer::Close, Answer::Now)
    }
}

/// Handles requests. Called in order of arrival on a connection, one at a time unless [`Overlap`] allows more.
pub(crate) trait Service: Send + Sync + 'static {
    fn call(self: &Arc<Self>, context: RequestContext, body: RequestKind) -> impl Future<Output = Answer> + Send;

    /// The name of the topic with this id, for a [`Tap`].
    fn topic_name(&self, _id: Uuid) -> Option<String> {
        None
    }
}

/// Ready responses are written together, up to about this many bytes.
const GATHER: usize = 256 << 10;
/// A client's next request waits while this many bytes of responses are unread.
const UNTAKEN: usize = 1 << 20;
/// Time for a client that has closed its side to read the remaining responses. Kafka closes immediately.
const LINGER: Duration = Duration::from_secs(1);

/// An open listener.
pub(crate) struct BoundListener {
    pub(crate) name: Arc<str>,
    pub(crate) socket: TcpListener,
    /// The other brokers use this listener, and clients have another one: max.connections does not apply (KIP-402).
    pub(crate) protected: bool,
}

/// Accepts connections until it is dropped or its task is aborted, which also closes them. All listeners share the
/// limits.
pub(crate) async fn serve<S: Service>(
    listeners: Vec<BoundListener>,
    service: Arc<S>,
    limits: Arc<Limits>,
    sink: Arc<TraceSink>,
    tap: Option<Arc<dyn Tap>>,
) {
    let mut quota = limits.quota.subscribe();
    let mut counted = Connections::new();
    let mut connections = JoinSet::new();
    let (mut turn, mut admission) = (0, Admission::default());
    loop {
        let full = connections.len() >= limits.quota.borrow().all;
        let has_room = |bound: &BoundListener| {
            (!full || bound.protected) && admission.has_room(&bound.name, &limits.quota.borrow().listeners)
        };
        tokio::select! {
            // Ended connections come first, so that a flood of new ones cannot block their places.
            biased;
            Ok(()) = quota.changed() => {}
            Some(_) = connections.join_next(), if !connections.is_empty() => {}
            // As in Kafka, a new connection beyond max.connections waits until another one ends (SocketServer,
            // ConnectionQuotas).
            (accepted, listener) = accept(&listeners, has_room, &mut turn) => match accepted {
                Ok((stream, peer)) => match counted.admit(peer.ip(), &limits) {
                    Some(place) => {
                        let BoundListener { name, protected, .. } = listener;
                        let ticket = admission.admit(name, *protected, &limits.quota.borrow().listeners, time::now());
                        let (service, limits) = (service.clone(), limits.clone());
                        let session = Session {
                            listener: name.clone(),
                            principal: Principal::anonymous(),
                            peer: peer.ip().to_canonical(),
                            sink: sink.clone(),
                        };
                        let tap = tap.as_ref().map(|tap| tap.connect());
                        connections.spawn(async move {
                            let _place = place;
                            ticket.turn().await;
                            connection(stream, Arc::new(session), service, &limits, tap).await;
                        });
                    }
                    None => tracing::info!(%peer, "too many connections"),
                },
                Err(error) if spare::is_exhausted(&error) => {
                    counted.warn_of_descriptors();
                    // If the spare descriptor is gone too, the connection still waits, and this would be a busy loop.
                    time::sleep(Duration::from_millis(1)).await;
                }
                Err(error) => {
                    tracing::warn!(%error, "cannot accept a connection");
                    time::sleep(Duration::from_millis(20)).await;
                }
            },
        }
    }
}

/// The next connection on any listener that has room. Polls the listeners round robin, so that a flood on one does
/// not starve the others.
async fn accept<'a>(
    listeners: &'a [BoundListener],
    has_room: impl Fn(&BoundListener) -> bool,
    turn: &mut usize,
) -> (io::Result<(TcpStream, SocketAddr)>, &'a BoundListener) {
    *turn = turn.wrapping_add(1);
    let (first, second) = listeners.split_at(turn.checked_rem(listeners.len()).unwrap_or(0));
    poll_fn(|context| {
        for bound in second.iter().chain(first).filter(|bound| has_room(bound)) {
            if let Poll::Ready(accepted) = bound.socket.poll_accept(context) {
                return Poll::Ready((accepted, bound));
            }
        }
        Poll::Pending
    })
    .await
}

async fn connection<S: Service>(
    stream: TcpStream,
    session: Arc<Session>,
    service: Arc<S>,
    limits: &Limits,
    tap: Option<Box<dyn ConnectionTap>>,
) {
    let peer = session.peer;
    if let Err(error) = stream.set_nodelay(true) {
        tracing::debug!(%peer, %error, "set_nodelay");
    }
    let (read, write) = stream.into_split();
    if let Err(error) = serve_connection(read, write, session, service, limits, tap).await {
        tracing::debug!(%peer, %error, "connection closed");
    }
}

/// Reads requests and writes responses until the client closes its side, or an error occurs.
async fn serve_connection<S: Service>(
    read: impl AsyncRead + Unpin,
    mut write: impl AsyncWrite + Unpin,
    session: Arc<Session>,
    service: Arc<S>,
    limits: &Limits,
    tap: Option<Box<dyn ConnectionTap>>,
) -> io::Result<()> {
    let (answers, active) = (Answers::default(), Arc::new(Active::new()));
    let reading = std::pin::pin!(read_requests(read, &session, &service, &answers, limits, &active, tap));
    let mut writing = std::pin::pin!(write_answers(&mut write, &answers, limits, &active));
    tokio::select! {
        biased;
        ended = answers.between(reading, writing.as_mut()) => match ended {
            // The client sends no more requests, but may still wait for responses.
            Ok(Ok(())) => {
                answers.end();
                time::timeout(LINGER, writing).await.unwrap_or(Ok(()))
            }
            Ok(Err(error)) => Err(error),
            Err(written) => written,
        },
        () = active.idle(limits.idle) => Err(io::Error::other("idle for too long")),
    }
}

async fn read_requests<S: Service>(
    read: impl AsyncRead + Unpin,
    session: &Arc<Session>,
    service: &Arc<S>,
    answers: &Answers,
    limits: &Limits,
    active: &Arc<Active>,
    mut tap: Option<Box<dyn ConnectionTap>>,
) -> io::Result<()> {
    let mut frames = FrameReader::new(read, limits.max_frame).paced(limits.pace, active.clone());
    let untaken = Budget::new(UNTAKEN, false);
    loop {
        let mut request_held = limits.requests.charge();
        let frame = match frames.next_charged(Some(&mut request_held)).await {
            Ok(Some(frame)) => Ok(frame),
            Ok(None) => return Ok(()),
            Err(error) if error.kind() == io::ErrorKind::InvalidData => Err(error),
            Err(error) => return Err(error),
        };
        // A connection's first request always proceeds, so that other clients' requests cannot lock this client out.
        if !answers.is_empty() {
            request_held.room().await;
        }
        let mut taken = frame.as_ref().map_or(0, Bytes::len);
        let mut answer_held = untaken.charge();
        let mut overlap = Overlap::None;
        let mut next = Next::AsUsual;
        let tapped = tap.as_deref_mut().and_then(|tap| Some((tap, frame.as_ref().ok()?.clone())));
        let answer = match frame.map(decode_request) {
            Ok(Ok(request)) => {
                taken += request.memory;
                request_held.set(taken);
                answer_held.room().await;
                overlap = Overlap::of(&request);
                answers.turn(overlap).await;
                match tapped.filter(|_| overlap != Overlap::Peers) {
                    None => {
                        let (context, body) = RequestContext::new(request, session.clone());
                        service.call(context, body).await
                    }
                    Some((tap, frame)) => {
                        let answer;
                        // Boxed, so that connections without a tap need no memory for it.
                        (answer, next) = Box::pin(tap::call(tap, frame, request, session, service)).await;
                        if next != Next::AsUsual {
                            overlap = Overlap::None;
                        }
                        answer
                    }
                }
            }
            Ok(Err(WireError::UnsupportedVersion { api_key: ApiKey::ApiVersions, correlation_id, .. })) => {
                versions::unsupported(correlation_id)
            }
            Ok(Err(error)) => refuse(session.peer, &error),
            Err(error) => refuse(session.peer, &error),
        };
        match &answer {
            Answer::Nothing if next != Next::Never => continue,
            Answer::Nothing | Answer::Close => {}
            Answer::Now(pieces) => answer_held.set(pieces.iter().map(Bytes::len).sum()),
            Answer::Later(_, held) => request_held.set(taken + held),
        }
        let closes = matches!(answer, Answer::Close);
        answers.put(Queued { answer, held: (request_held, answer_held) }, overlap).await;
        if closes {
            // The writing half first sends the pending responses, and then ends the connection.
            return std::future::pending().await;
        }
        if next == Next::Never {
            // Keep reading, to notice when the client gives up.
            while frames.next_charged(Some(&mut limits.requests.charge())).await?.is_some() {}
            return Ok(());
        }
    }
}

/// An invalid request closes the connection.
fn refuse(peer: IpAddr, error: &dyn std::error::Error) -> Answer {
    tracing::debug!(%peer, %error, "invalid request");
    Answer::Close
}

async fn write_answers<W: AsyncWrite + Unpin>(
    write: &mut W,
    answers: &Answers,
    limits: &Limits,
    active: &Active,
) -> io::Result<()> {
    let mut ready = Ready { write, pieces: Vec::new(), held: Vec::new(), size: 0, pace: limits.pace, active };
    while let Some(mut next) = answers.take().await {
        loop {
            let Queued { answer, held } = next;
            let pieces = match answer {
                Answer::Now(pieces) => Some(pieces),
                Answer::Later(later, _) => {
                    // Responses that are ready must not wait for one that is not.
                    ready.write().await?;
                    let pieces = later.await;
                    answers.ready();
                    pieces
                }
                Answer::Nothing => Some(Vec::new()),
                Answer::Close => {
                    ready.write().await?;
                    None
                }
            };
            let Some(pieces) = pieces else { return Err(io::Error::other("closed on purpose")) };
            ready.push(pieces, held);
            let Some(more) = answers.take_now() else { break };
            if ready.size >= GATHER {
                ready.write().await?;
            }
            next = more;
        }
        ready.write().await?;
    }
    Ok(())
}

/// Responses to be written together.
struct Ready<'a, W> {
    write: &'a mut W,
    pieces: Vec<Bytes>,
    held: Vec<(Charge, Charge)>,
    size: usize,
    pace: Pace,
    active: &'a Active,
}

impl<W: AsyncWrite + Unpin> Ready<'_, W> {
    fn push(&mut self, pieces: Vec<Bytes>, held: (Charge, Charge)) {
        self.size += pieces.iter().map(Bytes::len).sum::<usize>();
        self.pieces.extend(pieces);
        self.held.push(held);
    }

    async fn write(&mut self) -> io::Result<()> {
        if !self.pieces.is_empty() {
            write_all(self.write, &self.pieces, Some((self.pace, self.active))).await?;
        }
        self.pieces.clear();
        self.held.clear();
        self.size = 0;
        Ok(())
    }
}

//! Serves connections. Each is one task with two halves: one reads and handles requests, and the other writes
//! responses.
//!
//! The reading half handles requests in the order of their arrival, and queues a response or a future for each. The
//! writing half takes them in the same order, so responses are never reordered, as Kafka's protocol requires.

mod queue;
#[cfg(test)]
mod tests;
mod writing;

use std::future::{Future, poll_fn};
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::pin::Pin;
use std::sync::Arc;
use std::task::Poll;
use std::time::Duration;

use bellwether_core::MetadataImage;
use bellwether_env::fs::Region;
use bellwether_env::net::{TcpListener, TcpStream};
use bellwether_env::task::JoinSet;
use bellwether_env::{spare, time};
use bellwether_security::tls::Accepted;
use bellwether_security::transport;
use bellwether_sync::Budget;
use bellwether_wire::bound::BoundError;
use bellwether_wire::messages::ApiKey;
use bellwether_wire::{RequestKind, Uuid, WireError};
use bytes::Bytes;
use parking_lot::RwLock;
use tokio::io::AsyncRead;

use super::admission::Admission;
use super::frames::{Active, FrameReader};
use super::limits::{Connections, Limits};
use super::login::{self, Handled, Login};
use super::session::{RequestContext, Session};
use super::tap::{self, ConnectionTap, Next, Tap};
use super::versions;
use crate::access::{Principal, Proof};
use crate::config::release::Release;
use crate::security::ListenerSecurity;
use crate::sink::TraceSink;
use crate::warnings;
use queue::{Overlap, Queued, ResponseQueue};
use writing::{Outlet, write_responses};

/// A response in preparation. `None` closes the connection.
pub(crate) type Later = Pin<Box<dyn Future<Output = Option<Vec<Bytes>>> + Send>>;

/// The outcome of a request.
pub(crate) enum Response {
    /// The response frame, in pieces.
    Now(Vec<Bytes>),
    /// Like `Now`, with the next region of a file in place of each empty piece.
    FromFiles(Vec<Bytes>, Vec<Region>),
    /// A future for the response frame, which is polled once all earlier responses are written. The number is the
    /// memory that it holds until then, in addition to its request's.
    Later(Later, usize),
    /// No response (acks=0).
    Nothing,
    /// Close the connection, as Kafka does when it cannot report an error.
    Close,
}

impl Response {
    /// A delayed response that holds no memory beyond its request's.
    pub(crate) fn later(reply: impl Future<Output = Option<Vec<Bytes>>> + Send + 'static) -> Response {
        Response::Later(Box::pin(reply), 0)
    }
}

impl From<Option<Vec<Bytes>>> for Response {
    /// A response that cannot be encoded closes the connection.
    fn from(frame: Option<Vec<Bytes>>) -> Response {
        frame.map_or(Response::Close, Response::Now)
    }
}

/// Handles requests. Called in order of arrival on a connection, one at a time unless [`Overlap`] allows more.
pub(crate) trait Service: Send + Sync + 'static {
    fn call(self: &Arc<Self>, context: RequestContext, body: RequestKind) -> impl Future<Output = Response> + Send;

    /// The release of Kafka whose versions are offered.
    fn release(&self) -> Release {
        Release::V4_4
    }

    /// The name of the topic with this id, for a [`Tap`].
    fn topic_name(&self, _id: Uuid) -> Option<String> {
        None
    }

    /// The metadata for logins, once it is available.
    fn metadata(&self) -> impl Future<Output = Option<&RwLock<MetadataImage>>> + Send {
        std::future::ready(None)
    }

    /// If a quota refuses a new connection from this address: how long it is held before it is closed.
    fn refuse_connection(&self, _address: IpAddr) -> Option<Duration> {
        None
    }
}

/// After this many bytes of requests, their responses are written even if more requests have arrived. A client with
/// only a few requests in flight can then send the next ones while we work. A write costs about as much as receiving 50
/// KiB.
const BURST: usize = 256 << 10;
/// A client's next request waits while this many bytes of responses are unread.
const UNTAKEN: usize = 1 << 20;
/// Time for a client that has closed its side to read the remaining responses. Kafka closes immediately.
const LINGER: Duration = Duration::from_secs(1);

/// An open listener.
pub(crate) struct BoundListener {
    pub(crate) name: Arc<str>,
    pub(crate) socket: TcpListener,
    /// Whether the other brokers use this listener, and clients have another one. Then max.connections does not apply
    /// (KIP-402).
    pub(crate) protected: bool,
    /// `None` for PLAINTEXT.
    pub(crate) security: Option<Arc<ListenerSecurity>>,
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
            // Handle closed connections first, so that a flood of new ones cannot keep their slots occupied.
            biased;
            Ok(()) = quota.changed() => {}
            Some(_) = connections.join_next(), if !connections.is_empty() => {}
            // As in Kafka, a new connection beyond max.connections waits until another one ends (SocketServer,
            // ConnectionQuotas).
            (accepted, listener) = accept(&listeners, has_room, &mut turn) => match accepted {
                Ok((stream, peer)) => match counted.admit(peer.ip(), &limits) {
                    Some(place) => {
                        let BoundListener { name, protected, security, .. } = listener;
                        let admitted = admission.admit(name, *protected, &limits.quota.borrow().listeners, time::now());
                        let (service, limits, security) = (service.clone(), limits.clone(), security.clone());
                        let watcher = tap.as_ref().and_then(|tap| tap.watcher());
                        let session = Session::new(name.clone(), peer.ip().to_canonical(), sink.clone(), watcher);
                        let tap = tap.as_ref().map(|tap| tap.connect(peer.port()));
                        connections.spawn(async move {
                            let _place = place;
                            admitted.turn().await;
                            connection(stream, session, security, service, &limits, tap).await;
                        });
                    }
                    None => tracing::info!(%peer, "too many connections"),
                },
                Err(error) if spare::is_exhausted(&error) => {
                    counted.warn_of_descriptors();
                    // If the spare descriptor is gone too, the connection stays in the backlog. Pause to avoid a busy
                    // loop.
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
    mut session: Session,
    security: Option<Arc<ListenerSecurity>>,
    service: Arc<S>,
    limits: &Limits,
    tap: Option<Box<dyn ConnectionTap>>,
) {
    let peer = session.peer;
    if let Some(delay) = service.refuse_connection(peer) {
        return time::sleep(delay).await;
    }
    if let Err(error) = stream.set_nodelay(true) {
        tracing::debug!(%peer, %error, "set_nodelay");
    }
    let (read, write) = match security.as_ref().and_then(|security| security.tls()) {
        None => transport::plain(stream),
        Some(tls) => {
            match time::timeout(login::TIMEOUT, Box::pin(tls.accept(stream)))
                .await
                .unwrap_or_else(|late| Err(late.into()))
            {
                Ok(Accepted { halves, user }) => {
                    if let Some(user) = user {
                        session = session.of(Principal::user(&user, peer, Proof::Credential));
                    }
                    halves
                }
                Err(error) => {
                    let listener = &*session.listener;
                    if let Some(what) = bellwether_security::tls::what_client_did(&error) {
                        session.report_refusal(what);
                    }
                    return match bellwether_security::tls::certificate_problem(&error) {
                        Some(problem) => tracing::warn!(%peer, listener, "a TLS handshake has failed: {problem}"),
                        None => tracing::info!(%peer, listener, "a TLS handshake has failed: {error}"),
                    };
                }
            }
        }
    };
    let login = security.filter(|security| security.protocol.sasl).map(|security| Box::new(Login::new(security)));
    if let Err(error) = serve_connection(read, write, (Arc::new(session), login), service, limits, tap).await {
        tracing::debug!(%peer, %error, "connection closed");
    }
}

/// Reads requests and writes responses until the client closes its side, or an error occurs.
async fn serve_connection<S: Service>(
    read: impl AsyncRead + Unpin,
    mut write: impl Outlet,
    client: (Arc<Session>, Option<Box<Login>>),
    service: Arc<S>,
    limits: &Limits,
    tap: Option<Box<dyn ConnectionTap>>,
) -> io::Result<()> {
    let (responses, active) = (ResponseQueue::default(), Arc::new(Active::new()));
    let is_plain = write.socket().is_some();
    let reading = std::pin::pin!(read_requests((read, is_plain), client, &service, &responses, limits, &active, tap));
    let mut writing = std::pin::pin!(write_responses(&mut write, &responses, limits, &active));
    tokio::select! {
        biased;
        ended = responses.between(reading, writing.as_mut()) => match ended {
            // The client sends no more requests, but may still wait for responses.
            Ok(Ok(())) => {
                responses.end();
                time::timeout(LINGER, writing).await.unwrap_or(Ok(()))
            }
            Ok(Err(error)) => Err(error),
            Err(written) => written,
        },
        () = active.idle(limits.idle) => Err(io::Error::other("idle for too long")),
    }
}

async fn read_requests<S: Service>(
    (read, is_plain): (impl AsyncRead + Unpin, bool),
    (mut session, mut login): (Arc<Session>, Option<Box<Login>>),
    service: &Arc<S>,
    responses: &ResponseQueue,
    limits: &Limits,
    active: &Arc<Active>,
    mut tap: Option<Box<dyn ConnectionTap>>,
) -> io::Result<()> {
    let mut frames = FrameReader::new(read, limits.max_frame).paced(limits.pace, active.clone());
    let (untaken, release) = (Budget::new(UNTAKEN, false), service.release());
    let mut burst = 0;
    loop {
        let mut request_held = limits.requests.charge();
        let unauthenticated = login.as_ref().and_then(|login| login.limits());
        frames.set_max(unauthenticated.map_or(limits.max_frame, |(_, max)| max.min(limits.max_frame)));
        let frame = match unauthenticated {
            // Unauthenticated clients must not use up the memory budget of clients that have logged in.
            Some((deadline, _)) => Box::pin(time::timeout_at(deadline, frames.next())).await?,
            None => frames.next_charged(Some(&mut request_held)).await,
        };
        let frame = match frame {
            Ok(Some(frame)) => Ok(frame),
            Ok(None) => return Ok(()),
            Err(error) => Err(error.downcast::<WireError>()?),
        };
        if let (Some(login), Ok(frame)) = (&mut login, &frame)
            && login.takes(frame, &session)
        {
            responses.turn(Overlap::None).await;
            let Handled { reply, is_last } = Box::pin(login.handle(frame.clone(), &mut session, service)).await;
            for reply in [reply].into_iter().chain(is_last.then_some(Response::Close)) {
                responses
                    .put(Queued { reply, held: (limits.requests.charge(), untaken.charge()) }, Overlap::None)
                    .await;
            }
            if is_last {
                return std::future::pending().await;
            }
            continue;
        }
        // A request with no earlier response pending always proceeds, so that other clients' requests cannot lock this
        // client out.
        if !responses.is_empty() {
            request_held.room().await;
        }
        let mut taken = frame.as_ref().map_or(0, Bytes::len);
        let mut response_held = untaken.charge();
        let mut overlap = Overlap::None;
        let mut next = Next::AsUsual;
        let reply = match frame.map(|frame| Ok((versions::decode(frame.clone(), release)?, frame))) {
            Ok(Ok((request, frame))) => {
                taken += request.memory;
                request_held.set(taken);
                response_held.room().await;
                overlap = Overlap::of(&request);
                if !responses.may_start(overlap) {
                    session.holds_up_request.send_replace(!may_wait_for_records(&request.body));
                    responses.turn(overlap).await;
                    session.holds_up_request.send_replace(false);
                }
                if let Some(until) = session.muted_until() {
                    Box::pin(time::sleep_until(until)).await;
                }
                let mut tap = tap.as_deref_mut().filter(|_| overlap != Overlap::Peers);
                let onlooker = tap.as_mut().and_then(|tap| tap.let_pass(&request, &frame));
                match tap.filter(|_| onlooker.is_none()) {
                    // There is no tap, or it only looks on.
                    None => {
                        let (mut context, body) = RequestContext::new(request, Some(frame), session.clone());
                        context.takes_regions = is_plain && onlooker.is_none();
                        let response = service.call(context, body).await;
                        match onlooker {
                            Some(onlooker) => tap::shown(response, onlooker),
                            None => response,
                        }
                    }
                    Some(tap) => {
                        let reply;
                        // Boxed, so that connections without a tap need no memory for it.
                        (reply, next) = Box::pin(tap::call(tap, frame, request, &session, service)).await;
                        if next != Next::AsUsual {
                            overlap = Overlap::None;
                        }
                        reply
                    }
                }
            }
            Ok(Err(WireError::UnsupportedVersion { api_key: ApiKey::ApiVersions, correlation_id, .. })) => {
                versions::unsupported(correlation_id, release)
            }
            Ok(Err(error @ WireError::UnsupportedVersion { api_key, version, .. })) => {
                warnings::removed_version(api_key, version);
                refuse(&session, &error)
            }
            Ok(Err(error @ WireError::Bound { why: BoundError::Memory(_), .. })) => {
                warnings::deviation("broker.memory-has-limits", format_args!("a connection is closed: {error}"));
                refuse(&session, &error)
            }
            Ok(Err(error)) => refuse(&session, &error),
            Err(error) => refuse(&session, &error),
        };
        match &reply {
            Response::Nothing if next != Next::Never => continue,
            Response::Nothing | Response::Close => {}
            Response::Now(pieces) => response_held.set(pieces.iter().map(Bytes::len).sum()),
            Response::FromFiles(pieces, regions) => {
                response_held.set(pieces.iter().map(Bytes::len).chain(regions.iter().map(Region::left)).sum())
            }
            Response::Later(_, held) => request_held.set(taken + held),
        }
        burst = if responses.is_empty() { taken } else { burst + taken };
        let closes = matches!(reply, Response::Close);
        responses.put(Queued { reply, held: (request_held, response_held) }, overlap).await;
        if burst >= BURST {
            responses.let_writer_run().await;
        }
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

/// Whether this is a fetch, other than one that closes its session. Such a request must not end the wait of an earlier
/// fetch, or two idle consumers on one connection would wake each other without end.
fn may_wait_for_records(request: &RequestKind) -> bool {
    const FINAL_EPOCH: i32 = -1;
    match request {
        RequestKind::Fetch(fetch) => fetch.session_id == 0 || fetch.session_epoch != FINAL_EPOCH,
        RequestKind::ShareFetch(fetch) => fetch.share_session_epoch != FINAL_EPOCH,
        _ => false,
    }
}

/// An invalid request closes the connection.
fn refuse(session: &Session, error: &WireError) -> Response {
    tracing::debug!(peer = %session.peer, %error, "invalid request");
    // The first four bytes of another protocol are read as a frame's length.
    match error {
        WireError::FrameSize(size) => match &(*size as i32).to_be_bytes() {
            [0x16, 0x03, ..] => session.report_refusal("began a TLS handshake, but the listener is plain text"),
            b"GET " | b"POST" | b"PUT " | b"HEAD" => session.report_refusal("sent HTTP, not Kafka's protocol"),
            _ => {
                session.report_refusal(format_args!("sent a request that is too large ({size} bytes), or not Kafka's"))
            }
        },
        _ => session.report_refusal(format_args!("sent a request that cannot be served: {error}")),
    }
    Response::Close
}

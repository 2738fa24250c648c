//! Connections to other nodes: sends requests and receives responses, both with the Lamport clock.

use std::collections::VecDeque;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use bellwether_env::task;
use bellwether_env::task::JoinHandle;
use bellwether_env::time::{self, Instant};
use bellwether_security::transport::Reader;
use bellwether_security::{ClientSecurity, Connected};
use bellwether_wire::messages::ApiKey;
use bellwether_wire::{RequestKind, ResponseKind, decode_response, encode_request};
use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::{mpsc, oneshot};

use super::frames::{FrameReader, write_all};
use crate::config::HostPort;
use crate::runtime::Runtime;
use crate::security::Callee;
use crate::sink::TraceSink;

/// Maximum size of a response from another node.
const MAX_RESPONSE: usize = 1 << 30;

/// Why a request has no response.
#[derive(Debug, thiserror::Error)]
pub enum PeerError {
    /// The request was not sent, because the peer is unreachable.
    #[error("cannot reach {0}: {1}")]
    Unreachable(HostPort, io::Error),
    /// The connection ended before the response. The request may have been processed.
    #[error("the connection ended before the response")]
    Lost,
    /// The request cannot be encoded, or the response does not match it.
    #[error("{0}")]
    Malformed(String),
}

struct Pending {
    correlation_id: i32,
    api_key: ApiKey,
    version: i16,
    done: oneshot::Sender<Result<ResponseKind, PeerError>>,
}

/// A connection to a node of the cluster. Several requests may be in flight; responses arrive in order. Dropping it
/// closes the connection.
pub struct Peer {
    out: mpsc::UnboundedSender<Bytes>,
    shared: Arc<Shared>,
    client_id: String,
    tasks: [JoinHandle<()>; 2],
    /// When its session is about to expire.
    renew: Option<Instant>,
}

struct Shared {
    pending: Mutex<(i32, VecDeque<Pending>)>,
    broken: AtomicBool,
    clock: Arc<TraceSink>,
}

impl Peer {
    /// Connects to a node's PLAINTEXT listener.
    pub async fn connect(
        address: &HostPort,
        client_id: &str,
        clock: Arc<TraceSink>,
        max_frame: usize,
    ) -> Result<Peer, PeerError> {
        Peer::open(&ClientSecurity::default(), address, client_id, clock, max_frame).await
    }

    /// Connects and logs in as this node.
    pub(crate) async fn dial(
        runtime: &Runtime,
        callee: Callee,
        address: &HostPort,
        client_id: &str,
    ) -> Result<Peer, PeerError> {
        let security = &runtime.security;
        let peer = Peer::open(&security.client(callee), address, client_id, runtime.sink.clone(), MAX_RESPONSE).await;
        if let Err(error @ PeerError::Unreachable(_, cause)) = &peer
            && matches!(
                cause.kind(),
                io::ErrorKind::PermissionDenied | io::ErrorKind::InvalidData | io::ErrorKind::Other
            )
        {
            security.warn_of_peer(format_args!("node {} {error}", runtime.node()));
        }
        peer
    }

    async fn open(
        security: &ClientSecurity,
        address: &HostPort,
        client_id: &str,
        clock: Arc<TraceSink>,
        max_frame: usize,
    ) -> Result<Peer, PeerError> {
        let connected = security.connect((address.host.as_str(), address.port), client_id).await;
        let Connected { halves: (read, mut write), renew } =
            connected.map_err(|e| PeerError::Unreachable(address.clone(), e))?;
        let shared =
            Arc::new(Shared { pending: Mutex::new((0, VecDeque::new())), broken: AtomicBool::new(false), clock });
        let (out, mut queue) = mpsc::unbounded_channel::<Bytes>();
        let reader = task::spawn(read_responses(FrameReader::new(read, max_frame), shared.clone()));
        let on_error = shared.clone();
        let writer = task::spawn(async move {
            while let Some(frame) = queue.recv().await {
                if write_all(&mut write, &[frame], None).await.is_err() {
                    on_error.fail();
                }
            }
        });
        Ok(Peer { out, shared, client_id: client_id.to_string(), tasks: [reader, writer], renew })
    }

    /// Whether the connection has ended, or its session is about to.
    pub fn is_broken(&self) -> bool {
        self.shared.broken.load(Ordering::Acquire) || self.renew.is_some_and(|renew| time::now() >= renew)
    }

    /// Closes the connection. Pending requests get no response.
    pub(crate) fn give_up(&self) {
        self.tasks.iter().for_each(JoinHandle::abort);
        self.shared.fail();
    }

    /// Sends a request. The receiver delivers the response; dropping it discards the response, not the request.
    pub fn send(
        &self,
        version: i16,
        body: &RequestKind,
    ) -> Result<oneshot::Receiver<Result<ResponseKind, PeerError>>, PeerError> {
        let api_key = body.api_key();
        let (done, response) = oneshot::channel();
        let mut pending = self.shared.pending.lock();
        if self.shared.broken.load(Ordering::Acquire) {
            return Err(PeerError::Lost);
        }
        let correlation_id = pending.0;
        let lamport = Some(self.shared.clock.stamp());
        let frame = encode_request(api_key, version, correlation_id, Some(&self.client_id), lamport, body)
            .map_err(|e| PeerError::Malformed(e.to_string()))?;
        pending.0 = correlation_id.wrapping_add(1);
        pending.1.push_back(Pending { correlation_id, api_key, version, done });
        // Under the lock, so that requests are sent in the order of the queue.
        self.out.send(frame).map_err(|_| PeerError::Lost)?;
        Ok(response)
    }

    /// Sends a request and waits for the response.
    pub async fn call(&self, version: i16, body: &RequestKind) -> Result<ResponseKind, PeerError> {
        self.send(version, body)?.await.unwrap_or(Err(PeerError::Lost))
    }
}

impl Drop for Peer {
    fn drop(&mut self) {
        self.give_up();
    }
}

impl Shared {
    fn fail(&self) {
        let mut pending = self.pending.lock();
        self.broken.store(true, Ordering::Release);
        for lost in pending.1.drain(..) {
            let _ = lost.done.send(Err(PeerError::Lost));
        }
    }
}

async fn read_responses(mut frames: FrameReader<Reader>, shared: Arc<Shared>) {
    while let Ok(Some(frame)) = frames.next().await {
        let Some(pending) = shared.pending.lock().1.pop_front() else { break };
        let outcome = match decode_response(pending.api_key, pending.version, frame) {
            Ok((id, lamport, body)) if id == pending.correlation_id => {
                if let Some(lamport) = lamport {
                    shared.clock.observe(lamport);
                }
                Ok(body)
            }
            Ok((id, ..)) => Err(PeerError::Malformed(format!("response {id} to request {}", pending.correlation_id))),
            Err(error) => Err(PeerError::Malformed(error.to_string())),
        };
        let malformed = matches!(outcome, Err(PeerError::Malformed(_)));
        let _ = pending.done.send(outcome);
        if malformed {
            break;
        }
    }
    shared.fail();
}

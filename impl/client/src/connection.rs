//! One connection: requests are sent in call order, and responses are matched by correlation id.

use std::collections::BTreeMap;
use std::io;
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use bellwether_env::random::HashMap;
use bellwether_env::task::{self, JoinHandle};
use bellwether_env::time::{self, Instant};
use bellwether_security::Connected;
use bellwether_security::tls::is_about_certificates;
use bellwether_security::transport::{Reader, Writer};
use bellwether_trace::IntoMap as _;
use bellwether_wire::messages::ApiVersionsRequest;
use bellwether_wire::{ApiKey, RequestKind, ResponseError, ResponseKind, decode_response, encode_request, frame_len};
use bytes::Bytes;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::sync::{mpsc, oneshot};

use super::interference::{Fault, Interference, LINGER};
use super::monitor::{Monitor, allowed_wait};
use super::{ANY_VERSION, ClientConfig, ClientError, negotiated};

/// Maximum size of a response in bytes. Fetches request far less.
const MAX_RESPONSE: usize = 256 << 20;
/// The prefix of an error's cause if a certificate or a credential was refused.
pub(super) const REFUSED: &str = "authentication has failed: ";
/// The cause of an error if the broker has closed the connection.
pub const CLOSED: &str = "closed by the broker";

/// An open connection. Dropping it closes it.
pub(super) struct Connection {
    address: String,
    client_id: String,
    versions: BTreeMap<i16, (i16, i16)>,
    /// The writer takes whole frames, so that a cancelled caller cannot leave half a frame behind.
    frames: mpsc::UnboundedSender<Bytes>,
    waiting: Arc<Mutex<Waiting>>,
    tasks: [JoinHandle<()>; 2],
    /// When the connection must be replaced, because its SASL session is about to expire.
    renew: Option<Instant>,
}

/// A pending response.
pub(super) struct Reply {
    sent: Instant,
    receiver: oneshot::Receiver<Result<ResponseKind, ClientError>>,
    api: ApiKey,
    address: String,
    waiting: Arc<Mutex<Waiting>>,
}

/// Receives a response.
type ResponseSender = oneshot::Sender<Result<ResponseKind, ClientError>>;

#[derive(Default)]
struct Waiting {
    next: i32,
    closed: Option<String>,
    requests: HashMap<i32, (ApiKey, i16, ResponseSender)>,
    monitor: Option<Monitor>,
}

impl Waiting {
    /// Marks the connection as closed by the client, and fails all pending requests with the reason.
    fn close(&mut self, address: &str, why: &str) {
        self.end(address, why, None);
    }

    /// Like [`Waiting::close`], if the broker has closed the connection or has sent nonsense.
    fn broken(&mut self, address: &str, why: &str) {
        self.end(address, why, Some(why.to_owned()));
    }

    fn end(&mut self, address: &str, why: &str, error: Option<String>) {
        if self.closed.is_none() {
            self.closed = Some(why.to_owned());
            // Responses come in order, so only the oldest request is to blame.
            let oldest = self.requests.iter().min_by_key(|(id, _)| **id).map(|(_, (api, ..))| *api);
            if let Some((monitor, oldest)) = self.monitor.as_ref().zip(oldest) {
                let others = self.requests.values().filter(|(api, ..)| *api != oldest);
                others.for_each(|(api, ..)| monitor.forget(*api));
                monitor.failed(oldest, error);
            }
        }
        for (_, (_, _, sender)) in self.requests.drain() {
            let _ = sender.send(Err(ClientError::Connection { address: address.to_owned(), why: why.to_owned() }));
        }
    }
}

fn lock(waiting: &Mutex<Waiting>) -> std::sync::MutexGuard<'_, Waiting> {
    waiting.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Drop for Connection {
    fn drop(&mut self) {
        for task in &self.tasks {
            task.abort();
        }
        lock(&self.waiting).close(&self.address, "closed by the client");
    }
}

impl Connection {
    /// Connects and negotiates API versions.
    pub(super) async fn open(
        address: &str,
        config: &ClientConfig,
        interference: Option<Arc<Interference>>,
        monitor: Option<Monitor>,
    ) -> Result<Connection, ClientError> {
        let failed = |error| ClientError::Connection { address: address.to_owned(), why: cause(error) };
        let connected = config.security.connect(host_and_port(address)?, &config.client_id).await;
        let Connected { halves: (read, write), renew } = connected.map_err(failed)?;
        let waiting = Arc::new(Mutex::new(Waiting { monitor, ..Waiting::default() }));
        let (frames, queue) = mpsc::unbounded_channel();
        let tasks = [
            task::spawn(write_frames(write, queue, waiting.clone(), address.to_owned(), interference)),
            task::spawn(read_frames(read, waiting.clone(), address.to_owned())),
        ];
        let versions = [(ApiKey::ApiVersions as i16, (0, 0))].into_map();
        let client_id = config.client_id.clone();
        let mut connection =
            Connection { address: address.to_owned(), client_id, versions, frames, waiting, tasks, renew };
        // Every broker supports version 0, which has all that is needed here.
        let response = connection.call(ApiVersionsRequest::default().into(), config.request_timeout).await?;
        let ResponseKind::ApiVersions(response) = response else {
            return Err(ClientError::Incomplete("ApiVersions".into()));
        };
        if let Some(error) = ResponseError::try_from_code(response.error_code) {
            return Err(ClientError::Broker { what: "ApiVersions".into(), error });
        }
        connection.versions =
            response.api_keys.iter().map(|api| (api.api_key, (api.min_version, api.max_version))).into_map();
        Ok(connection)
    }

    /// `host:port` of the broker.
    pub(super) fn address(&self) -> &str {
        &self.address
    }

    /// The first and last version of each API that the broker offers.
    pub(super) fn versions(&self) -> &BTreeMap<i16, (i16, i16)> {
        &self.versions
    }

    /// Whether the connection was closed, by the broker or by an error, or must be replaced for a new session.
    pub(super) fn is_closed(&self) -> bool {
        lock(&self.waiting).closed.is_some() || self.renew.is_some_and(|renew| time::now() >= renew)
    }

    /// The highest of these versions of an API that the client's own calls and the broker both have.
    pub(super) fn negotiate(&self, api: ApiKey, versions: RangeInclusive<i16>) -> Result<i16, ClientError> {
        negotiated(api, versions, &self.versions)
    }

    /// Queues a request and returns immediately. Requests arrive in the order of these calls.
    pub(super) fn send(&self, version: i16, body: RequestKind) -> Result<Reply, ClientError> {
        let (sender, receiver) = oneshot::channel();
        let (api, allowed) = (body.api_key(), allowed_wait(&body));
        // Hold the lock, so that frames are queued in the order of their correlation ids.
        let mut waiting = lock(&self.waiting);
        let frame = self.frame(&mut waiting, version, body)?;
        let id = waiting.next;
        waiting.requests.insert(id, (api, version, sender));
        self.queue(&mut waiting, frame)?;
        if let Some(monitor) = &waiting.monitor {
            monitor.sent(api, version, &self.address, allowed);
        }
        Ok(Reply { sent: time::now(), receiver, api, address: self.address.clone(), waiting: self.waiting.clone() })
    }

    /// Queues a request that has no response: a produce with acks=0.
    pub(super) fn send_without_response(&self, version: i16, body: RequestKind) -> Result<(), ClientError> {
        let mut waiting = lock(&self.waiting);
        let frame = self.frame(&mut waiting, version, body)?;
        self.queue(&mut waiting, frame)
    }

    /// Sends a request and waits for its response.
    pub(super) async fn call(&self, body: RequestKind, timeout: Duration) -> Result<ResponseKind, ClientError> {
        let version = self.negotiate(body.api_key(), ANY_VERSION)?;
        let mut reply = self.send(version, body)?;
        reply.within(timeout).await
    }

    fn frame(&self, waiting: &mut Waiting, version: i16, body: RequestKind) -> Result<Bytes, ClientError> {
        waiting.next = waiting.next.wrapping_add(1);
        Ok(encode_request(body.api_key(), version, waiting.next, Some(&self.client_id), None, &body)?)
    }

    fn queue(&self, waiting: &mut Waiting, frame: Bytes) -> Result<(), ClientError> {
        let why = match &waiting.closed {
            Some(why) => why.clone(),
            None if self.frames.send(frame).is_ok() => return Ok(()),
            None => "closed".to_owned(),
        };
        waiting.close(&self.address, &why);
        Err(ClientError::Connection { address: self.address.clone(), why })
    }
}

impl Reply {
    /// Waits for the response, which can be taken only once. If it does not arrive within `timeout` of sending the
    /// request, the connection is closed, so that a late response cannot arrive. It is safe to drop the future and call
    /// this method again.
    pub(super) async fn within(&mut self, timeout: Duration) -> Result<ResponseKind, ClientError> {
        match time::timeout_at(self.sent + timeout, &mut self.receiver).await {
            Ok(Ok(response)) => response,
            Ok(Err(_)) => Err(ClientError::Connection { address: self.address.clone(), why: "closed".into() }),
            Err(_) => {
                lock(&self.waiting).close(&self.address, "a response timed out");
                Err(ClientError::Timeout { what: format!("{:?}", self.api), after: timeout })
            }
        }
    }
}

/// Splits `host:port`, and removes the brackets around an IPv6 address.
pub fn host_and_port(address: &str) -> Result<(&str, u16), ClientError> {
    let parts = address.rsplit_once(':').and_then(|(host, port)| Some((host, port.parse().ok()?)));
    let (host, port) = parts.ok_or_else(|| ClientError::Connection {
        address: address.to_owned(),
        why: "the address is not host:port".to_owned(),
    })?;
    Ok((host.strip_prefix('[').and_then(|host| host.strip_suffix(']')).unwrap_or(host), port))
}

/// Describes an error, and marks it if it is a refusal. With TLS 1.3, a client learns only from its first read that its
/// certificate was refused.
fn cause(error: io::Error) -> String {
    let is_refusal = error.kind() == io::ErrorKind::PermissionDenied && error.raw_os_error().is_none();
    if is_refusal || is_about_certificates(&error) { format!("{REFUSED}{error}") } else { error.to_string() }
}

/// Like [`cause`], for an open connection. The same close can look like an end of file or like a reset.
fn cause_of_end(error: io::Error) -> String {
    use io::ErrorKind::{BrokenPipe, ConnectionReset, UnexpectedEof};
    if matches!(error.kind(), BrokenPipe | ConnectionReset | UnexpectedEof) { CLOSED.into() } else { cause(error) }
}

async fn send(write: &mut Writer, bytes: &[u8]) -> io::Result<()> {
    write.write_all(bytes).await?;
    write.flush().await
}

async fn write_frames(
    mut write: Writer,
    mut queue: mpsc::UnboundedReceiver<Bytes>,
    waiting: Arc<Mutex<Waiting>>,
    address: String,
    interference: Option<Arc<Interference>>,
) {
    while let Some(frame) = queue.recv().await {
        match interference.as_ref().and_then(|interference| interference.next()) {
            None => {}
            Some(Fault::Delayed(delay)) => time::sleep(delay).await,
            Some(Fault::Cut) => {
                let _ = send(&mut write, &frame[..frame.len() / 2]).await;
                return lock(&waiting).close(&address, "cut on purpose");
            }
            Some(Fault::Orphaned(delay)) => {
                // The writer task ends with the connection, so a new task delivers the request.
                task::spawn(async move {
                    time::sleep(delay).await;
                    let _ = send(&mut write, &frame).await;
                    time::sleep(LINGER).await;
                });
                return lock(&waiting).close(&address, "cut on purpose");
            }
        }
        if let Err(error) = send(&mut write, &frame).await {
            lock(&waiting).broken(&address, &cause_of_end(error));
            return;
        }
    }
}

async fn read_frames(mut read: Reader, waiting: Arc<Mutex<Waiting>>, address: String) {
    let why = loop {
        match read_frame(&mut read).await {
            Ok(frame) => {
                if let Err(why) = deliver(&waiting, frame) {
                    break why;
                }
            }
            Err(why) => break why,
        }
    };
    lock(&waiting).broken(&address, &why);
}

async fn read_frame(read: &mut Reader) -> Result<Bytes, String> {
    let mut prefix = [0; 4];
    read.read_exact(&mut prefix).await.map_err(cause_of_end)?;
    if let [21 | 22, 3, ..] = prefix {
        return Err(format!("{REFUSED}the listener uses TLS, so security.protocol must be SSL or SASL_SSL"));
    }
    let size = frame_len(prefix, MAX_RESPONSE).map_err(|e| e.to_string())?;
    // Allocate for the bytes that arrive, not for the size that the prefix claims.
    let mut frame = Vec::with_capacity(size.min(1 << 20));
    let got = read.take(size as u64).read_to_end(&mut frame).await.map_err(|e| e.to_string())?;
    if got == size { Ok(frame.into()) } else { Err("closed in the middle of a response".into()) }
}

fn deliver(waiting: &Mutex<Waiting>, frame: Bytes) -> Result<(), String> {
    let id = frame.first_chunk::<4>().map(|id| i32::from_be_bytes(*id)).ok_or("a response without a header")?;
    let Some((api, version, sender)) = lock(waiting).requests.remove(&id) else {
        return Err(format!("a response with unknown correlation id {id}"));
    };
    let response = decode_response(api, version, frame).map(|(_, _, body)| body).map_err(ClientError::from);
    match (&lock(waiting).monitor, &response) {
        (Some(monitor), Ok(_)) => monitor.forget(api),
        (Some(monitor), Err(error)) => monitor.failed(api, Some(error.to_string())),
        (None, _) => {}
    }
    // The caller may have been cancelled.
    let _ = sender.send(response);
    Ok(())
}

//! Connections to the control address or the Schema Registry, and their limits.

use std::future::poll_fn;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::{Body, Bytes, HttpBody as _};
use axum::http::{HeaderValue, Method, Request, StatusCode, header};
use axum::response::Response;
use bellwether_env::net::poll_accept;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::{Service as _, service_fn};
use hyper_util::rt::TokioIo;
use hyper_util::service::TowerToHyperService;
use parking_lot::Mutex;
use tokio::io::AsyncWriteExt as _;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep, timeout};

use super::failure;
use super::guards::{Guards, TOKEN_VARIABLE, protect};

const MAX_CONNECTIONS: usize = 256;
/// Bytes of a request's first line and headers. Browsers send the cookies of every server on localhost.
const MAX_HEAD: usize = 64 * 1024;
/// Time for a client to read a response and send its whole next request.
const MAX_IDLE: Duration = Duration::from_secs(60);
/// How long input is discarded before closing. Closing with unread input could destroy the last response.
const LINGER: Duration = Duration::from_secs(2);
/// Pause after a failed accept, as when file descriptors have run out.
const ACCEPT_BACKOFF: Duration = Duration::from_millis(50);

/// Since when a connection has waited for its client. `None` while we work on a request.
type IdleSince = Arc<Mutex<Option<Instant>>>;

/// An open connection, closed when dropped.
struct Connection {
    task: JoinHandle<()>,
    idle_since: IdleSince,
}

impl Drop for Connection {
    fn drop(&mut self) {
        self.task.abort();
    }
}

/// The port at the client's end of a request's connection.
#[derive(Clone, Copy)]
pub(super) struct ClientPort(pub u16);

/// Marks a response that is not sent. The connection closes instead.
#[derive(Clone, Copy, Debug, thiserror::Error)]
#[error("a fault closes the connection")]
pub(super) struct HangUp;

/// What the server must know of the API that it serves.
pub(super) struct Api {
    /// The most bytes in the body of a request with this path.
    pub max_body: fn(&str) -> usize,
    /// Writes a refusal in the API's format for errors.
    pub failure: fn(StatusCode, &str) -> Response,
}

pub(super) const CONTROL: Api =
    Api { max_body: |path| if path == "/records" { 256 << 20 } else { 256 << 10 }, failure };

struct Server {
    api: Api,
    routes: TowerToHyperService<Router>,
    guards: Guards,
}

/// Serves until the future is dropped.
pub(super) async fn serve(listener: TcpListener, routes: Router, guards: Guards, api: Api) {
    let server = Arc::new(Server { api, routes: TowerToHyperService::new(routes), guards });
    let mut open: Vec<Connection> = Vec::new();
    loop {
        let stream = match poll_fn(|context| poll_accept(&listener, context)).await {
            Ok((stream, _)) => stream,
            Err(error) => {
                tracing::warn!("cannot accept an HTTP connection: {error}");
                sleep(ACCEPT_BACKOFF).await;
                continue;
            }
        };
        open.retain(|connection| !connection.task.is_finished());
        if open.len() >= MAX_CONNECTIONS {
            // Make room for the new client by closing the connection that has been idle longest, such as that of a slow
            // client or a forgotten connection pool.
            let idle = open.iter().enumerate().filter_map(|(at, c)| c.idle_since.lock().map(|since| (since, at)));
            let Some((_, longest)) = idle.min() else { continue };
            open.swap_remove(longest);
        }
        let idle_since = Arc::new(Mutex::new(Some(Instant::now())));
        open.push(Connection {
            task: tokio::spawn(server.clone().serve_connection(stream, idle_since.clone())),
            idle_since,
        });
    }
}

impl Server {
    /// An error only ends the connection. Hyper itself responds to input that is not HTTP.
    async fn serve_connection(self: Arc<Self>, mut stream: TcpStream, idle_since: IdleSince) {
        let _ = stream.set_nodelay(true);
        let (watched, port) = (idle_since.clone(), ClientPort(stream.peer_addr().map_or(0, |peer| peer.port())));
        let service = service_fn(move |mut request: Request<Incoming>| {
            request.extensions_mut().insert(port);
            self.clone().respond(request, idle_since.clone())
        });
        let http = http1::Builder::new().max_buf_size(MAX_HEAD).serve_connection(TokioIo::new(&mut stream), service);
        tokio::select! {
            _ = http => {}
            () = idle_too_long(watched) => return,
        }
        let _ = stream.shutdown().await;
        let _ = timeout(LINGER, tokio::io::copy(&mut stream, &mut tokio::io::sink())).await;
    }

    async fn respond(self: Arc<Self>, request: Request<Incoming>, idle_since: IdleSince) -> Result<Response, HangUp> {
        let cors = self.guards.cross_origin(&request);
        let mut response = match self.receive(request).await {
            // A browser's preflight request needs only the headers.
            Ok(request) if cors.is_some() && request.method() == Method::OPTIONS => Response::default(),
            Ok(request) => {
                *idle_since.lock() = None;
                let Ok(response) = self.routes.call(request).await;
                response
            }
            Err((status, reason)) => {
                let mut refusal = (self.api.failure)(status, &reason);
                refusal.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
                if status == StatusCode::UNAUTHORIZED {
                    let challenge = HeaderValue::from_static("Basic realm=\"Bellwether\"");
                    refusal.headers_mut().insert(header::WWW_AUTHENTICATE, challenge);
                }
                refusal
            }
        };
        response.headers_mut().extend(cors.unwrap_or_default());
        protect(response.headers_mut());
        *idle_since.lock() = Some(Instant::now());
        response.extensions_mut().remove::<HangUp>().map_or(Ok(response), Err)
    }

    /// Reads the body of a request that passes the guards.
    async fn receive(&self, request: Request<Incoming>) -> Result<Request<Body>, (StatusCode, String)> {
        self.guards.admit(&request).map_err(|reason| (StatusCode::FORBIDDEN, reason))?;
        if !self.guards.is_authenticated(&request) {
            return Err((
                StatusCode::UNAUTHORIZED,
                format!("this control address needs its token, the value of {TOKEN_VARIABLE}"),
            ));
        }
        let (head, mut body) = request.into_parts();
        let (mut read, max_body) = (Vec::new(), (self.api.max_body)(head.uri.path()));
        while body.size_hint().lower().saturating_add(read.len() as u64) <= max_body as u64 {
            match poll_fn(|context| std::pin::Pin::new(&mut body).poll_frame(context)).await {
                Some(Ok(frame)) => read.extend_from_slice(frame.data_ref().unwrap_or(&Bytes::new())),
                Some(Err(_)) => return Err((StatusCode::BAD_REQUEST, "the body is cut short or badly chunked".into())),
                None => return Ok(Request::from_parts(head, read.into())),
            }
        }
        Err((StatusCode::PAYLOAD_TOO_LARGE, format!("the body is larger than {} KiB", max_body / 1024)))
    }
}

async fn idle_too_long(idle_since: IdleSince) {
    loop {
        let idle = idle_since.lock().map_or(Duration::ZERO, |since| since.elapsed());
        let Some(left) = MAX_IDLE.checked_sub(idle) else { return };
        sleep(left).await;
    }
}

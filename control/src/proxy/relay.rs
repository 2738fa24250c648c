//! One client's connection through the proxy, with its own connection to the broker. Requests stay in order.

use std::io;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use bellwether_broker::tap::{ConnectionTap, Forward, Next, Reply, Step, Tapped};
use bellwether_security::transport::{self, Reader, Writer};
use bellwether_wire::tree::{Exchange, RequestTree};
use bellwether_wire::{ApiKey, MAX_FRAME, WireError};
use bytes::Bytes;
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::net::TcpStream;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};
use tokio::time::timeout;

use super::broker::Broker;
use super::cluster::Cluster;
use super::rewrite;
use crate::target::{NodeFault, Party};
use crate::upstream::frames::{self, MAX_RESPONSE, invalid};

/// The most requests of a connection that may await their responses.
const PIPELINE: usize = 256;
/// The most bytes that these requests may have together. A larger request is sent alone.
const WINDOW: usize = 16 << 20;
/// Time for a client that sends no more requests to get the remaining responses.
const LINGER: Duration = Duration::from_secs(1);
/// Time for a client's TLS handshake.
const HANDSHAKE: Duration = Duration::from_secs(30);

/// What the broker will send back for a frame.
enum Due {
    Nothing,
    Response(Exchange),
    /// A SASL token without a response around it.
    Token,
}

/// A request whose reply is due.
struct Awaited {
    due: Due,
    finish: Box<dyn FnOnce(Reply) -> Step<'static, Reply> + Send>,
    _room: OwnedSemaphorePermit,
}

/// Relays until either side closes the connection.
pub(super) async fn relay(cluster: &Arc<Cluster>, broker: &Broker, client: TcpStream) {
    let _ = client.set_nodelay(true);
    let tap = cluster.requests.tap(broker.id).connect(client.peer_addr().map_or(0, |peer| peer.port()));
    let (from_client, to_client) = match &cluster.security.for_clients {
        None => transport::plain(client.into()),
        Some(tls) => {
            match timeout(HANDSHAKE, tls.accept(client.into())).await.unwrap_or_else(|late| Err(late.into())) {
                Ok(accepted) => accepted.halves,
                Err(error) => return tracing::warn!(node = broker.id, %error, "a client's TLS handshake has failed"),
            }
        }
    };
    let (from_broker, to_broker) = match broker.upstream.connect(&cluster.relayed).await {
        Ok(real) => real.halves,
        Err(error) => return tracing::warn!(node = broker.id, %error, "closing a client's connection"),
    };
    let (queue, awaited) = mpsc::channel(PIPELINE);
    let mut responding = pin!(pass_responses(cluster, broker, from_broker, to_client, awaited));
    let (side, outcome) = tokio::select! {
        biased;
        outcome = pass_requests(tap, broker, from_client, to_broker, queue) => {
            let _ = timeout(LINGER, responding).await;
            ("client", outcome)
        }
        outcome = &mut responding => ("broker", outcome),
    };
    match outcome {
        Err(error) if error.kind() == io::ErrorKind::InvalidData => {
            tracing::warn!(node = broker.id, %error, "closing a connection because of the {side}");
        }
        outcome => tracing::debug!(node = broker.id, ?outcome, "connection closed"),
    }
}

async fn pass_requests(
    mut tap: Box<dyn ConnectionTap>,
    broker: &Broker,
    from: Reader,
    mut to: Writer,
    queue: mpsc::Sender<Awaited>,
) -> io::Result<()> {
    let mut from = BufReader::new(from);
    let window = Arc::new(Semaphore::new(WINDOW));
    let room = |bytes: usize| window.clone().acquire_many_owned(bytes.min(WINDOW) as u32);
    // After version 0 of SaslHandshake, the client sends bare SASL tokens, until a frame parses as a request again.
    let mut expects_tokens = false;
    loop {
        let whole = frames::read(&mut from, MAX_FRAME).await?;
        let (Ok(_room), Ok(place)) = (room(whole.len()).await, queue.reserve().await) else { return Ok(()) };
        let frame = whole.slice(4..);
        broker.passable(NodeFault::CutFrom(Party::Clients)).await;
        let exchange = match RequestTree::read(&frame) {
            Ok(request) => {
                expects_tokens = (request.exchange.api, request.exchange.version) == (ApiKey::SaslHandshake, 0);
                request.expects_response().then_some(request.exchange)
            }
            Err(WireError::UnsupportedVersion { api_key: ApiKey::ApiVersions, correlation_id, .. }) => {
                let reply = Reply::Frame(rewrite::unsupported_version(correlation_id).map_err(invalid)?);
                place.send(Awaited { due: Due::Nothing, finish: Box::new(|_| Box::pin(async { reply })), _room });
                continue;
            }
            Err(_) if expects_tokens => {
                frames::write(&mut to, &[whole]).await?;
                place.send(Awaited { due: Due::Token, finish: Box::new(|reply| Box::pin(async { reply })), _room });
                continue;
            }
            Err(error) => return Err(invalid(error)),
        };
        let Tapped { forward, finish, next } = tap.request(frame, &|_| None).await;
        let pieces = match forward {
            Forward::Unchanged => vec![whole],
            Forward::Changed(frame) => vec![Bytes::copy_from_slice(&(frame.len() as u32).to_be_bytes()), frame],
            Forward::Nothing => Vec::new(),
        };
        // A pause may have begun during a delay.
        broker.passable(NodeFault::Pause).await;
        frames::write(&mut to, &pieces).await?;
        place.send(Awaited {
            due: exchange.filter(|_| !pieces.is_empty()).map_or(Due::Nothing, Due::Response),
            finish,
            _room,
        });
        match next {
            Next::AsUsual => {}
            Next::AfterReply => {
                // Hold the next request until all responses are sent. First wait for that request to begin arriving, so
                // that we notice if the client disconnects.
                if !from.fill_buf().await?.is_empty() {
                    drop(room(WINDOW).await);
                }
            }
            Next::Never => return tokio::io::copy_buf(&mut from, &mut tokio::io::sink()).await.map(drop),
        }
    }
}

async fn pass_responses(
    cluster: &Arc<Cluster>,
    broker: &Broker,
    from: Reader,
    mut to: Writer,
    mut queue: mpsc::Receiver<Awaited>,
) -> io::Result<()> {
    let mut from = BufReader::new(from);
    loop {
        let next = tokio::select! {
            biased;
            next = queue.recv() => next,
            // The broker may close the connection while no response is due.
            input = from.fill_buf() => if input?.is_empty() { None } else { queue.recv().await },
        };
        let Some(Awaited { due, finish, _room }) = next else { return Ok(()) };
        let reply = match due {
            Due::Response(exchange) => {
                Reply::Frame(rewrite::response(cluster, exchange, frames::read(&mut from, MAX_RESPONSE).await?)?)
            }
            Due::Token => Reply::Frame(vec![frames::read(&mut from, MAX_RESPONSE).await?]),
            Due::Nothing => Reply::Nothing,
        };
        match finish(reply).await {
            Reply::Frame(pieces) => {
                broker.passable(NodeFault::CutTo(Party::Clients)).await;
                frames::write(&mut to, &pieces).await?;
            }
            Reply::Nothing => {}
            Reply::Close => return Ok(()),
        }
    }
}

//! A hook between clients and the request handlers, which may watch, hold back or change each frame.

use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, Waker};

use bellwether_wire::{Request, RequestKind, Uuid, decode_request};
use bytes::Bytes;

use super::first_batches::Sequenced;
use super::server::{Response, Service};
use super::session::{RequestContext, Session};
use crate::access::Watcher;

/// Sees the requests of a node's clients. It does not see their logins, nor the requests of other nodes, which carry a
/// Lamport time.
pub trait Tap: Send + Sync + 'static {
    /// Called for each new connection, with the client's port.
    fn connect(&self, port: u16) -> Box<dyn ConnectionTap>;

    /// The observer of the permissions that these requests need.
    fn watcher(&self) -> Option<Arc<dyn Watcher>> {
        None
    }
}

/// Sees the requests of one connection, in order.
pub trait ConnectionTap: Send {
    /// A cheaper way than [`ConnectionTap::request`] for a request that the tap neither changes nor holds back. If this
    /// returns an onlooker, the broker handles the request as without a tap. `request` was decoded from `frame`.
    fn let_pass(&mut self, request: &Request, frame: &Bytes) -> Option<Onlooker>;

    /// Decides what happens to a request frame, given without its length prefix. Later requests wait for the decision.
    fn request<'a>(&'a mut self, frame: Bytes, topic_name: TopicName<'a>) -> Step<'a, Tapped>;
}

/// Is shown the reply to a request before the client gets it. Dropped if the connection ends first.
pub type Onlooker = Box<dyn FnOnce(&Reply) + Send>;

/// Work that may take time.
pub type Step<'a, T> = Pin<Box<dyn Future<Output = T> + Send + 'a>>;

/// Looks up the name of a topic by its id.
pub type TopicName<'a> = &'a (dyn Fn(Uuid) -> Option<String> + Sync);

/// A tap's decision about a request.
pub struct Tapped {
    /// What the broker gets.
    pub forward: Forward,
    /// Turns the broker's reply into the one for the client. Dropped if the connection ends first.
    pub finish: Box<dyn FnOnce(Reply) -> Step<'static, Reply> + Send>,
    /// When the connection's next request may start.
    pub next: Next,
}

/// What the broker gets of a request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Forward {
    /// The unchanged request.
    Unchanged,
    /// This frame instead, without a length prefix.
    Changed(Bytes),
    /// The broker does not get the request, and its reply counts as [`Reply::Nothing`].
    Nothing,
}

/// When a connection's next request may start.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Next {
    /// As without a tap.
    AsUsual,
    /// Once the reply to this request is finished.
    AfterReply,
    /// Never: further requests are discarded.
    Never,
}

/// The outcome of a request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reply {
    /// A response frame with its length prefix, in pieces.
    Frame(Vec<Bytes>),
    /// No response (acks=0).
    Nothing,
    /// The connection is closed.
    Close,
}

/// Handles a request through a tap. `request` was decoded from `frame`.
pub(super) async fn call<S: Service>(
    tap: &mut dyn ConnectionTap,
    frame: Bytes,
    request: Request,
    session: &Arc<Session>,
    service: &Arc<S>,
) -> (Response, Next) {
    let tapped = tap.request(frame.clone(), &|id| service.topic_name(id)).await;
    let Tapped { forward, finish, next } = noting_first_batches(tapped, &request, session);
    let request = match forward {
        Forward::Unchanged => Ok((request, frame)),
        Forward::Changed(frame) => {
            decode_request(frame.clone()).map(|request| (request, frame)).map_err(|_| Response::Close)
        }
        Forward::Nothing => Err(Response::Nothing),
    };
    let response = match request {
        Ok((request, frame)) => {
            let (context, body) = RequestContext::new(request, Some(frame), session.clone());
            service.call(context, body).await
        }
        Err(response) => response,
    };
    let mut finishing = match response {
        Response::Now(pieces) => finish(Reply::Frame(pieces)),
        Response::Nothing => finish(Reply::Nothing),
        Response::Close | Response::FromFiles(..) => finish(Reply::Close),
        Response::Later(later, held) => {
            let finishing = async move { pieces_of(finish(later.await.map_or(Reply::Close, Reply::Frame)).await) };
            return (Response::Later(Box::pin(finishing), held), next);
        }
    };
    // A response that the tap does not hold back stays ready, so that it can be written together with others.
    let response = match finishing.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(reply) => response_of(reply),
        Poll::Pending => Response::later(async move { pieces_of(finishing.await) }),
    };
    (response, next)
}

/// The same response, which the onlooker sees as soon as it is ready.
pub(super) fn shown(response: Response, onlooker: Onlooker) -> Response {
    let show = |reply| {
        onlooker(&reply);
        reply
    };
    match response {
        Response::Now(pieces) => response_of(show(Reply::Frame(pieces))),
        Response::Nothing => response_of(show(Reply::Nothing)),
        Response::Close | Response::FromFiles(..) => response_of(show(Reply::Close)),
        Response::Later(later, held) => {
            let shown = async move { pieces_of(show(later.await.map_or(Reply::Close, Reply::Frame))) };
            Response::Later(Box::pin(shown), held)
        }
    }
}

/// If a tap refuses a producer's first batch, the handler never sees that batch. So the connection learns of the refusal
/// from the reply, and its next request waits for that reply.
fn noting_first_batches(tapped: Tapped, request: &Request, session: &Arc<Session>) -> Tapped {
    let batches = match &request.body {
        RequestKind::Produce(body) if tapped.forward != Forward::Unchanged => Sequenced::first_of(body),
        _ => Vec::new(),
    };
    if batches.is_empty() || tapped.next == Next::Never {
        return tapped;
    }
    let (session, version, finish) = (session.clone(), request.version, tapped.finish);
    let finish = move |reply| -> Step<'static, Reply> {
        Box::pin(async move {
            let reply = finish(reply).await;
            if let Reply::Frame(frame) = &reply {
                session.first_batches.refused_in(&batches, version, frame);
            }
            reply
        })
    };
    Tapped { forward: tapped.forward, finish: Box::new(finish), next: Next::AfterReply }
}

fn response_of(reply: Reply) -> Response {
    match reply {
        Reply::Nothing => Response::Nothing,
        reply => pieces_of(reply).into(),
    }
}

fn pieces_of(reply: Reply) -> Option<Vec<Bytes>> {
    match reply {
        Reply::Frame(pieces) => Some(pieces),
        Reply::Nothing => Some(Vec::new()),
        Reply::Close => None,
    }
}

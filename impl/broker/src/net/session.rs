//! The sender of a request, what it may do, and the framing of the response.

use std::fmt::Display;
use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{LostEpochs, MetadataImage, Millis};
use bellwether_env::time::{self, Instant};
use bellwether_wire::messages::ApiKey;
use bellwether_wire::tree::{Exchange, ResponseTree};
use bellwether_wire::{Request, RequestKind, ResponseKind, encode_response};
use bytes::Bytes;
use parking_lot::{Mutex, RwLock};
use tokio::sync::watch;

use super::first_batches::FirstBatches;
use super::server::Response;
use crate::access::{Access, Limit, Principal, Proof, Refusals, Screened, Watcher};
use crate::security::Security;
use crate::sink::TraceSink;

/// A connection, as seen by request handlers.
pub(crate) struct Session {
    /// Name of the listener that accepted the connection.
    pub(crate) listener: Arc<str>,
    pub(crate) principal: Arc<Principal>,
    /// The client's address.
    pub(crate) peer: IpAddr,
    pub(crate) first_batches: FirstBatches,
    pub(crate) lost_epochs: Mutex<LostEpochs>,
    /// Supplies the Lamport time for responses to other nodes.
    sink: Arc<TraceSink>,
    watcher: Option<Arc<dyn Watcher>>,
    /// A quota holds back the connection's next request until then (KIP-219).
    muted: Mutex<Option<Instant>>,
    /// Whether a request has arrived that must wait for the response to an earlier one.
    pub(super) holds_up_request: watch::Sender<bool>,
    /// Dropped with the connection.
    open: watch::Sender<()>,
}

impl Session {
    /// A connection that has not logged in.
    pub(super) fn new(
        listener: Arc<str>,
        peer: IpAddr,
        sink: Arc<TraceSink>,
        watcher: Option<Arc<dyn Watcher>>,
    ) -> Session {
        Session {
            listener,
            principal: Arc::new(Principal::anonymous(peer)),
            peer,
            first_batches: FirstBatches::new(),
            lost_epochs: Mutex::default(),
            sink,
            watcher,
            muted: Mutex::default(),
            holds_up_request: watch::Sender::new(false),
            open: watch::Sender::new(()),
        }
    }

    /// The same connection after a login.
    pub(super) fn of(&self, principal: Principal) -> Session {
        let session = Session::new(self.listener.clone(), self.peer, self.sink.clone(), self.watcher.clone());
        let (muted, open) = (Mutex::new(*self.muted.lock()), self.open.clone());
        Session { principal: Arc::new(principal), muted, open, ..session }
    }

    /// Completes when the connection has ended.
    pub(crate) fn closed(&self) -> impl Future<Output = ()> + Send + use<> {
        let mut open = self.open.subscribe();
        async move { drop(open.changed().await) }
    }

    /// Completes when a further request on this connection waits for the present one.
    pub(crate) async fn next_request_is_held_up(&self) {
        // Cannot fail: the sender lives as long as `self`.
        let _ = self.holds_up_request.subscribe().wait_for(|is_held_up| *is_held_up).await;
    }

    /// Whether a test has made this user's credential expire.
    pub(super) fn has_expired(&self, user: &str) -> bool {
        self.watcher.as_ref().is_some_and(|watcher| watcher.has_expired(user))
    }

    /// Tells a test why this connection is closed. `what` is what the client did.
    pub(super) fn report_refusal(&self, what: impl Display) {
        if let Some(watcher) = &self.watcher {
            watcher.refused(&format!("a client of the listener {} {what}", self.listener));
        }
    }

    /// When the next request may begin, if it must wait.
    pub(super) fn muted_until(&self) -> Option<Instant> {
        self.muted.lock().take()
    }
}

/// A request without its body.
pub(crate) struct RequestContext {
    pub(crate) session: Arc<Session>,
    pub(crate) api_key: ApiKey,
    pub(crate) version: i16,
    correlation_id: i32,
    /// `client.id`, or empty.
    pub(crate) client_id: String,
    /// The sender's Lamport clock, if it is a node of this cluster.
    pub(crate) lamport: Option<u64>,
    /// What the sender may do. [`RequestContext::authorize`] sets it.
    pub(crate) access: Access,
    /// Whether the response may be [`Response::FromFiles`], because neither TLS nor a tap has to see its bytes.
    pub(crate) takes_regions: bool,
    /// The request's frame, until it has been screened.
    frame: Option<Bytes>,
    refusals: Refusals,
    throttle_ms: i32,
}

impl RequestContext {
    pub(super) fn new(request: Request, frame: Option<Bytes>, session: Arc<Session>) -> (RequestContext, RequestKind) {
        let Request { api_key, version, correlation_id, client_id, lamport, body, .. } = request;
        if let Some(lamport) = lamport {
            session.sink.observe(lamport);
        }
        let context = RequestContext::on(session, api_key, version);
        (RequestContext { correlation_id, client_id: client_id.unwrap_or_default(), lamport, frame, ..context }, body)
    }

    /// Whether the request came over a connection, and not from a node. Call it before the request is screened.
    pub(crate) fn is_from_client(&self) -> bool {
        self.frame.is_some() && self.lamport.is_none()
    }

    fn on(session: Arc<Session>, api_key: ApiKey, version: i16) -> RequestContext {
        let (client_id, lamport, access, frame, refusals) = Default::default();
        RequestContext {
            session,
            api_key,
            version,
            correlation_id: 0,
            client_id,
            lamport,
            access,
            frame,
            refusals,
            takes_regions: false,
            throttle_ms: 0,
        }
    }

    #[cfg(test)]
    pub(crate) fn of(api_key: ApiKey, version: i16) -> RequestContext {
        RequestContext::local("PLAINTEXT".into(), "test", api_key, version)
    }

    /// A request without a connection, which may do everything.
    pub(crate) fn local(listener: Arc<str>, client_id: &str, api_key: ApiKey, version: i16) -> RequestContext {
        let session = Session::new(listener, Ipv4Addr::LOCALHOST.into(), Arc::new(TraceSink::off()), None);
        let session = session.of(Principal::user("ANONYMOUS", session.peer, Proof::OwnProcess));
        RequestContext { client_id: client_id.to_owned(), ..RequestContext::on(Arc::new(session), api_key, version) }
    }

    /// Tells a test that this request creates a topic automatically.
    pub(crate) fn report_new_topic(&self, topic: &str) {
        if let Some(watcher) = &self.session.watcher {
            watcher.creates_topic(topic, &self.client_id);
        }
    }

    /// Name of the listener that received the request.
    pub(crate) fn listener(&self) -> &Arc<str> {
        &self.session.listener
    }

    /// The bytes of the request, until it has been screened.
    pub(crate) fn size(&self) -> usize {
        self.frame.as_ref().map_or(0, Bytes::len)
    }

    /// Finds out what the sender may do under the current ACLs.
    pub(crate) fn authorize(&mut self, security: &Security, image: &RwLock<MetadataImage>, on_controller: bool) {
        let authorizer = security.authorizer.clone().map(|authorizer| (authorizer, image.read().acls().clone()));
        let watcher = self.session.watcher.as_ref().filter(|_| self.lamport.is_none()).cloned();
        self.access =
            Access::new(&self.session.principal, (self.api_key, self.version, on_controller), authorizer, watcher);
        if self.lamport.is_some() && !self.access.is_node() {
            security.warn_of_peer(format_args!(
                "a node is denied {:?} on listener {}: add {:?} to super.users, or allow it ClusterAction",
                self.api_key, self.session.listener, self.session.principal.text
            ));
        }
    }

    /// Whether the sender is a node, which has already authorized the requests that it forwards. Call this only after
    /// [`RequestContext::authorize`].
    pub(crate) fn is_from_node(&self) -> bool {
        self.lamport.is_some() && self.access.is_node()
    }

    /// Removes the parts that are denied, or that `limit` refuses, from the body. The response will have their errors.
    /// Returns the response if the handler has nothing left to do.
    pub(crate) fn screen(
        &mut self,
        body: &mut RequestKind,
        image: &RwLock<MetadataImage>,
        limit: Option<Limit<'_>>,
    ) -> Option<Response> {
        let frame = self.frame.take().filter(|_| self.access.is_judged() || limit.is_some())?;
        match self.access.screen(&frame, image, limit) {
            Screened::Whole => {}
            Screened::Partly(rest, refusals) => (*body, self.refusals) = (*rest, refusals),
            Screened::Denied(response) => return Some(response.map(|response| self.amended(response)).into()),
        }
        None
    }

    /// Tells the client to wait, and holds back its next request. Of two delays, the longer applies.
    pub(crate) fn throttle(&mut self, delay: Millis) {
        self.throttle_ms = self.throttle_ms.max(i32::try_from(delay).unwrap_or(i32::MAX));
        self.mute();
    }

    /// The throttle time for the response, which is about to be sent. The client counts it from now.
    pub(super) fn mute(&self) -> i32 {
        if self.throttle_ms > 0 {
            let mut muted = self.session.muted.lock();
            *muted = (*muted).max(Some(time::now() + Duration::from_millis(self.throttle_ms.unsigned_abs().into())));
        }
        self.throttle_ms
    }

    /// Whether the response has a throttle time.
    pub(crate) fn is_throttled(&self) -> bool {
        self.throttle_ms > 0
    }

    /// The correlation id, and a Lamport time if the request had one.
    pub(super) fn stamp(&self) -> (i32, Option<u64>) {
        (self.correlation_id, self.lamport.map(|_| self.session.sink.stamp()))
    }

    /// Encodes the response frame.
    pub(crate) fn encode(&self, body: impl Into<ResponseKind>) -> Option<Vec<Bytes>> {
        self.encode_kind(body.into())
    }

    fn encode_kind(&self, mut body: ResponseKind) -> Option<Vec<Bytes>> {
        self.access.redact(&mut body);
        let (correlation_id, lamport) = self.stamp();
        let frame = encode_response(self.api_key, self.version, correlation_id, lamport, &body);
        let frame = vec![frame.inspect_err(|error| tracing::error!(%error, "a response cannot be encoded")).ok()?];
        if self.refusals.is_empty() && self.throttle_ms == 0 {
            return Some(frame);
        }
        Some(self.amended(ResponseTree::read(Exchange::new(self.api_key, self.version, correlation_id)?, &frame).ok()?))
    }

    fn amended(&self, mut response: ResponseTree) -> Vec<Bytes> {
        self.refusals.add_to(self.api_key, self.version, &mut response);
        response.body.set_int("throttle_time_ms", self.mute());
        response.write()
    }

    /// Encodes a body as an immediate response.
    pub(crate) fn respond(&self, body: impl Into<ResponseKind>) -> Response {
        self.encode(body).into()
    }
}

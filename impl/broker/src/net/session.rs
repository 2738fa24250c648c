//! The sender of a request, and the framing of the response.

use std::net::IpAddr;
use std::sync::Arc;

use bellwether_wire::messages::ApiKey;
use bellwether_wire::{Request, RequestKind, ResponseKind, StrBytes, encode_response};
use bytes::Bytes;

use super::server::Answer;
use crate::sink::TraceSink;

/// A client's identity.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Principal {
    pub(crate) kind: StrBytes,
    pub(crate) name: StrBytes,
}

impl Principal {
    /// `KafkaPrincipal.ANONYMOUS`: any client of a listener without authentication.
    pub(crate) fn anonymous() -> Principal {
        Principal { kind: StrBytes::from_static_str("User"), name: StrBytes::from_static_str("ANONYMOUS") }
    }
}

/// A connection, as seen by request handlers.
pub(crate) struct Session {
    /// Name of the listener that accepted the connection.
    pub(crate) listener: Arc<str>,
    pub(crate) principal: Principal,
    /// The client's address.
    pub(crate) peer: IpAddr,
    /// Supplies the Lamport time for responses to other nodes.
    pub(super) sink: Arc<TraceSink>,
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
}

impl RequestContext {
    pub(super) fn new(request: Request, session: Arc<Session>) -> (RequestContext, RequestKind) {
        let Request { api_key, version, correlation_id, client_id, lamport, body, .. } = request;
        if let Some(lamport) = lamport {
            session.sink.observe(lamport);
        }
        let client_id = client_id.unwrap_or_default();
        (RequestContext { session, api_key, version, correlation_id, client_id, lamport }, body)
    }

    #[cfg(test)]
    pub(crate) fn of(api_key: ApiKey, version: i16) -> RequestContext {
        RequestContext::local("PLAINTEXT".into(), "test", api_key, version)
    }

    /// A request without a connection.
    pub(crate) fn local(listener: Arc<str>, client_id: &str, api_key: ApiKey, version: i16) -> RequestContext {
        let session = Session {
            listener,
            principal: Principal::anonymous(),
            peer: std::net::Ipv4Addr::LOCALHOST.into(),
            sink: Arc::new(TraceSink::off()),
        };
        let (client_id, lamport) = (client_id.to_owned(), None);
        RequestContext { session: Arc::new(session), api_key, version, correlation_id: 0, client_id, lamport }
    }

    /// Name of the listener that received the request.
    pub(crate) fn listener(&self) -> &Arc<str> {
        &self.session.listener
    }

    /// The correlation id, and a Lamport time if the request had one.
    pub(super) fn stamp(&self) -> (i32, Option<u64>) {
        (self.correlation_id, self.lamport.map(|_| self.session.sink.stamp()))
    }

    /// Encodes the response frame.
    pub(crate) fn encode(&self, body: impl Into<ResponseKind>) -> Option<Vec<Bytes>> {
        let (correlation_id, lamport) = self.stamp();
        match encode_response(self.api_key, self.version, correlation_id, lamport, &body.into()) {
            Ok(frame) => Some(vec![frame]),
            Err(error) => {
                tracing::error!(%error, "a response cannot be encoded");
                None
            }
        }
    }

    /// Encodes the response as an answer.
    pub(crate) fn answer(&self, body: impl Into<ResponseKind>) -> Answer {
        self.encode(body).into()
    }
}

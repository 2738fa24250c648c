//! A connection's SASL login, and the later ones that extend its session (`SaslServerAuthenticator`, KIP-368).
//!
//! Until it has logged in, a client can send only ApiVersions, SaslHandshake and SaslAuthenticate.

use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{Millis, is_session_valid};
use bellwether_env::time::{self, Instant};
use bellwether_security::sasl::{Exchange, Reply, Server, User};
use bellwether_wire::messages::{SaslAuthenticateResponse, SaslHandshakeResponse};
use bellwether_wire::tree::RequestTree;
use bellwether_wire::{ApiKey, Request, RequestKind, ResponseError, ResponseKind, StrBytes, WireError, decode_request};
use bytes::Bytes;

use super::server::{Response, Service};
use super::session::{RequestContext, Session};
use super::versions;
use crate::access::{Principal, Proof};
use crate::clock::{Clock, wall_ms};
use crate::security::ListenerSecurity;

/// The time for a TLS handshake, and for a login.
pub(super) const TIMEOUT: Duration = Duration::from_secs(30);
/// A connection may begin a new login this often.
const RENEW_EVERY: Millis = 1_000;
/// A larger request in the middle of a login gets no error response, because the response would grow with the request.
const MAX_REFUSED: usize = 16 << 10;

pub(super) struct Login {
    listener: Arc<ListenerSecurity>,
    state: State,
    clock: Clock,
    /// When the current login began.
    began: Millis,
    /// The mechanism and the user of the last login.
    last: Option<(usize, User)>,
    /// When the session expires.
    ends: Option<Millis>,
}

enum State {
    /// Before the handshake. The client may send one successful ApiVersions request.
    Begun {
        has_versions: bool,
    },
    /// After version 0 of the handshake, tokens come as bare frames, not in requests.
    Exchanging {
        mechanism: usize,
        exchange: Exchange,
        is_bare: bool,
    },
    Done,
    Failed,
}

/// What becomes of a frame.
pub(super) struct Handled {
    pub(super) reply: Response,
    /// The connection is closed after the response.
    pub(super) is_last: bool,
}

const CLOSE: Handled = Handled { reply: Response::Close, is_last: true };

fn api_of(frame: &[u8]) -> Option<ApiKey> {
    ApiKey::try_from(i16::from_be_bytes(*frame.first_chunk()?)).ok()
}

impl Login {
    pub(super) fn new(listener: Arc<ListenerSecurity>) -> Login {
        Login {
            listener,
            state: State::Begun { has_versions: false },
            clock: Clock::start(),
            began: 0,
            last: None,
            ends: None,
        }
    }

    /// While a login is under way: when it must be complete, and the size limit of its frames.
    pub(super) fn limits(&self) -> Option<(Instant, usize)> {
        let deadline = self.clock.instant(self.began) + TIMEOUT;
        (!matches!(self.state, State::Done)).then_some((deadline, self.listener.max_frame))
    }

    /// Whether this frame is for [`Login::handle`], not for the broker.
    pub(super) fn takes(&mut self, frame: &[u8], session: &Session) -> bool {
        if !matches!(self.state, State::Done) {
            return true;
        }
        let (now, is_first) = (self.clock.now(), self.began == 0);
        if self.ends.is_some()
            && api_of(frame) == Some(ApiKey::SaslHandshake)
            && (is_first || now >= self.began + RENEW_EVERY)
        {
            (self.state, self.began) = (State::Begun { has_versions: true }, now.max(1));
        } else if !is_session_valid(self.listener.rules, now, self.ends)
            || session.has_expired(session.principal.name())
        {
            tracing::info!(peer = %session.peer, "the session of {:?} has expired", session.principal.text);
            self.state = State::Failed;
        }
        !matches!(self.state, State::Done)
    }

    /// Responds to a frame. A successful login replaces the session.
    pub(super) async fn handle<S: Service>(
        &mut self,
        frame: Bytes,
        session: &mut Arc<Session>,
        service: &Arc<S>,
    ) -> Handled {
        let api = api_of(&frame);
        match std::mem::replace(&mut self.state, State::Failed) {
            State::Begun { has_versions: false } if api == Some(ApiKey::ApiVersions) => {
                let (reply, has_versions) = match versions::decode(frame, service.release()) {
                    Ok(request) => {
                        let (context, body) = unauthenticated(request, session);
                        (service.call(context, body).await, true)
                    }
                    Err(WireError::UnsupportedVersion { correlation_id, .. }) => {
                        (versions::unsupported(correlation_id, service.release()), false)
                    }
                    Err(_) => return CLOSE,
                };
                self.state = State::Begun { has_versions };
                Handled { reply, is_last: false }
            }
            State::Begun { .. } if api == Some(ApiKey::SaslHandshake) => match decode(frame, session) {
                Ok((context, RequestKind::SaslHandshake(request))) => self.handshake(&context, &request.mechanism),
                _ => CLOSE,
            },
            State::Exchanging { mechanism, exchange, is_bare: true } => {
                match self.step(mechanism, exchange, true, &frame, session, service).await {
                    Ok((token, _)) => {
                        let length = Bytes::copy_from_slice(&(token.len() as u32).to_be_bytes());
                        Handled { reply: Response::Now(vec![length, token.into()]), is_last: false }
                    }
                    Err(_) => self.fail(None),
                }
            }
            State::Exchanging { mechanism, exchange, .. } if api == Some(ApiKey::SaslAuthenticate) => {
                let Ok((context, RequestKind::SaslAuthenticate(request))) = decode(frame, session) else {
                    return CLOSE;
                };
                let response = SaslAuthenticateResponse::default();
                match self.step(mechanism, exchange, false, &request.auth_bytes, session, service).await {
                    Ok((token, lifetime)) => {
                        let lifetime =
                            if context.version == 0 { 0 } else { i64::try_from(lifetime).unwrap_or(i64::MAX) };
                        let reply =
                            context.respond(response.with_auth_bytes(token.into()).with_session_lifetime_ms(lifetime));
                        Handled { reply, is_last: false }
                    }
                    Err(why) => {
                        let response = response.with_error_code(ResponseError::SaslAuthenticationFailed.code());
                        self.fail(context.encode(response.with_error_message(Some(why.into()))))
                    }
                }
            }
            State::Exchanging { .. } if frame.len() <= MAX_REFUSED => {
                let refusal = |request: RequestTree| request.refusal(ResponseError::IllegalSaslState.code()).write();
                self.fail(RequestTree::read(&frame).ok().filter(RequestTree::expects_response).map(refusal))
            }
            State::Begun { .. } => {
                session.report_refusal("did not log in: its security.protocol lacks SASL");
                CLOSE
            }
            _ => CLOSE,
        }
    }

    fn handshake(&mut self, context: &RequestContext, wanted: &str) -> Handled {
        let names = self.listener.mechanisms.iter().map(|(server, _)| server.mechanism().name());
        let response =
            SaslHandshakeResponse::default().with_mechanisms(names.clone().map(StrBytes::from_static_str).collect());
        let Some(mechanism) = names.clone().position(|name| name == wanted) else {
            let enabled = Vec::from_iter(names).join(", ");
            context.session.report_refusal(format_args!("chose the SASL mechanism {wanted:.20}, not one of {enabled}"));
            tracing::info!(peer = %context.session.peer, "a client asks for a SASL mechanism that is not enabled");
            return self.fail(context.encode(response.with_error_code(ResponseError::UnsupportedSaslMechanism.code())));
        };
        // As in Kafka, a change of mechanism gets a response, and the next request closes the connection.
        if self.last.as_ref().is_none_or(|(last, _)| *last == mechanism) {
            self.state = State::Exchanging { mechanism, exchange: Exchange::default(), is_bare: context.version == 0 };
        }
        Handled { reply: context.respond(response), is_last: false }
    }

    /// Returns the next token and the session's lifetime in ms, or the message for a client that is refused.
    async fn step<S: Service>(
        &mut self,
        mechanism: usize,
        mut exchange: Exchange,
        is_bare: bool,
        token: &[u8],
        session: &mut Arc<Session>,
        service: &Arc<S>,
    ) -> Result<(Vec<u8>, Millis), String> {
        let listener = self.listener.clone();
        let ((server, longest), image) = listener.mechanisms.get(mechanism).zip(service.metadata().await).ok_or("")?;
        let reply = server.step(&mut exchange, token, &listener.logins.directory(image), wall_ms()).await;
        let why = match reply {
            Reply::Challenge(token) => {
                self.state = State::Exchanging { mechanism, exchange, is_bare };
                return Ok((token, 0));
            }
            Reply::Done(_, user) if self.last.as_ref().is_some_and(|(_, last)| last.name != user.name) => {
                format!(
                    "Cannot change principals during re-authentication from {} to User:{}",
                    session.principal.text, user.name
                )
            }
            // The test knows of this refusal, because it has asked for it.
            Reply::Done(_, user) if session.has_expired(&user.name) => return Err(self.invalid_credentials(server)),
            Reply::Done(token, user) => return Ok((token, self.complete(mechanism, user, *longest, session))),
            Reply::Refused(why) => why.unwrap_or_else(|| self.invalid_credentials(server)),
        };
        tracing::info!(peer = %session.peer, listener = &*session.listener, "a login has failed: {why:?}");
        session.report_refusal(format_args!("failed to log in: {why}"));
        Err(why)
    }

    /// The error message for a failed login. It has Kafka's wording, because clients' tests look for that text.
    fn invalid_credentials(&self, server: &Server) -> String {
        let during = if self.last.is_some() { "re-authentication" } else { "authentication" };
        format!(
            "Authentication failed during {during} due to invalid credentials with SASL mechanism {}",
            server.mechanism()
        )
    }

    /// Returns the session's lifetime, or 0 if it has no end.
    fn complete(
        &mut self,
        mechanism: usize,
        user: User,
        longest: Option<Millis>,
        session: &mut Arc<Session>,
    ) -> Millis {
        let left = user.expires.map(|expires| Millis::try_from(expires.saturating_sub(wall_ms())).unwrap_or(0));
        let lifetime = left.into_iter().chain(longest).min();
        let proof = match user.by_token {
            _ if self.listener.is_private => Proof::OwnProcess,
            true => Proof::DelegationToken,
            false => Proof::Credential,
        };
        *session = Arc::new(session.of(Principal::user(&user.name, session.peer, proof)));
        self.ends = lifetime.map(|lifetime| self.clock.now().saturating_add(lifetime));
        (self.state, self.last) = (State::Done, Some((mechanism, user)));
        lifetime.unwrap_or(0)
    }

    /// Fails a login: sends the response, if any, and closes the connection. Both come after a delay, which slows down
    /// password guessing.
    fn fail(&self, response: Option<Vec<Bytes>>) -> Handled {
        let due = time::now() + self.listener.failure_delay;
        let reply = Response::later(async move {
            time::sleep_until(due).await;
            response
        });
        Handled { reply, is_last: true }
    }
}

/// The response to SaslHandshake or SaslAuthenticate while no login is possible.
pub(crate) fn no_login(api: ApiKey) -> ResponseKind {
    let (code, message) =
        (ResponseError::IllegalSaslState.code(), "SaslAuthenticate request received after successful authentication");
    match api {
        ApiKey::SaslHandshake => SaslHandshakeResponse::default().with_error_code(code).into(),
        _ => SaslAuthenticateResponse::default()
            .with_error_code(code)
            .with_error_message(Some(StrBytes::from_static_str(message)))
            .into(),
    }
}

fn decode(frame: Bytes, session: &Arc<Session>) -> Result<(RequestContext, RequestKind), WireError> {
    decode_request(frame).map(|request| unauthenticated(request, session))
}

/// The context for a request of an unauthenticated client. Its Lamport time is dropped, so that it cannot affect the
/// trace.
fn unauthenticated(request: Request, session: &Arc<Session>) -> (RequestContext, RequestKind) {
    RequestContext::new(Request { lamport: None, ..request }, None, session.clone())
}

//! A client's SASL login: SaslHandshake, and then SaslAuthenticate for each token.

use std::io;
use std::time::Duration;

use bellwether_env::random;
use bellwether_wire::messages::{SaslAuthenticateRequest, SaslHandshakeRequest};
use bellwether_wire::{RequestKind, ResponseKind, StrBytes, decode_response, encode_request, frame_len};
use bytes::Bytes;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};

use super::token::TokenSource;
use crate::jaas::LoginModule;
use crate::sasl::{Mechanism, scram};
use crate::settings::{Result, Secret, Settings, wrong};
use crate::transport::{Reader, Writer};
use crate::unsupported::{self, OF_LOGINS};

/// Every Kafka since 2.2 has this version of both requests.
const VERSION: i16 = 1;
const MAX_RESPONSE: usize = 64 << 10;

pub(super) struct Login {
    mechanism: Mechanism,
    credential: Credential,
}

enum Credential {
    Password { name: String, password: Secret, by_token: bool },
    Bearer(TokenSource),
}

impl Login {
    pub(super) fn new(mechanism: Mechanism, settings: &Settings, modules: &[LoginModule]) -> Result<Login> {
        unsupported::refuse(settings, OF_LOGINS)?;
        let module = modules.iter().find(|module| module.class.ends_with(mechanism.module())).or(modules.first());
        let options = module.map(|module| module.options.clone()).unwrap_or_default();
        if mechanism == Mechanism::OAuthBearer {
            return Ok(Login { mechanism, credential: Credential::Bearer(TokenSource::new(settings, &options)?) });
        }
        let name = options.get("username").or(settings.get("sasl.username"));
        let password =
            module.and_then(|module| module.password.clone()).or(settings.get("sasl.password").map(Secret::new));
        let missing =
            || wrong("sasl.jaas.config", format_args!("a login with {mechanism} needs a username and a password"));
        let (name, password) = name.map(String::from).zip(password).ok_or_else(missing)?;
        let by_token = options.get("tokenauth").is_some_and(|value| value.eq_ignore_ascii_case("true"));
        Ok(Login { mechanism, credential: Credential::Password { name, password, by_token } })
    }

    /// A login as a user who does not exist, so that no real account counts a failed attempt.
    pub(super) fn with_unknown_user(&self) -> Login {
        let random = || format!("bellwether-{}", random::uuid().simple());
        let credential = match self.credential {
            Credential::Password { .. } => {
                Credential::Password { name: random(), password: Secret::new(random()), by_token: false }
            }
            Credential::Bearer(_) => Credential::Bearer(TokenSource::fixed(random())),
        };
        Login { mechanism: self.mechanism, credential }
    }

    /// Logs in. Returns the lifetime of the session, or `None` if it is unlimited.
    pub(super) async fn run(&self, halves: &mut (Reader, Writer), client_id: &str) -> io::Result<Option<Duration>> {
        let mut link = Link { halves, client_id, lifetime_ms: 0 };
        link.handshake(self.mechanism).await?;
        match (&self.credential, self.mechanism) {
            (Credential::Password { name, password, by_token }, Mechanism::Scram(hash)) => {
                let (request, first) = scram::Request::new(hash, name, *by_token);
                let answered = request.respond(&link.token(first.into_bytes()).await?, password);
                let (last, expected) = answered.ok_or_else(|| refused("the server's SCRAM challenge is invalid"))?;
                if !expected.matches(&link.token(last.into_bytes()).await?) {
                    return Err(refused("the server does not know the password"));
                }
            }
            (Credential::Password { name, password, .. }, _) => {
                link.token([b"\0", name.as_bytes(), b"\0", password.expose()].concat()).await?;
            }
            (Credential::Bearer(source), _) => {
                let message = source.message().await.map_err(io::Error::other)?;
                if !link.token(message.into_bytes()).await?.is_empty() {
                    link.token(vec![1]).await?;
                    return Err(refused("the token is invalid"));
                }
            }
        }
        Ok(u64::try_from(link.lifetime_ms).ok().filter(|ms| *ms > 0).map(Duration::from_millis))
    }
}

fn refused(why: impl std::fmt::Display) -> io::Error {
    io::Error::new(io::ErrorKind::PermissionDenied, format!("SASL: {why}"))
}

struct Link<'a> {
    halves: &'a mut (Reader, Writer),
    client_id: &'a str,
    lifetime_ms: i64,
}

impl Link<'_> {
    async fn handshake(&mut self, mechanism: Mechanism) -> io::Result<()> {
        let request = SaslHandshakeRequest::default().with_mechanism(StrBytes::from_static_str(mechanism.name()));
        match self.call(request.into()).await? {
            ResponseKind::SaslHandshake(response) if response.error_code == 0 => Ok(()),
            ResponseKind::SaslHandshake(response) if !response.mechanisms.is_empty() => {
                let offered: Vec<_> = response.mechanisms.iter().map(|name| name.escape_debug().to_string()).collect();
                Err(refused(format_args!("the listener offers {}, not {mechanism}", offered.join(", "))))
            }
            _ => Err(refused("the listener does not use it")),
        }
    }

    async fn token(&mut self, token: Vec<u8>) -> io::Result<Bytes> {
        let request = SaslAuthenticateRequest::default().with_auth_bytes(token.into());
        let ResponseKind::SaslAuthenticate(response) = self.call(request.into()).await? else {
            return Err(io::ErrorKind::InvalidData.into());
        };
        self.lifetime_ms = response.session_lifetime_ms;
        match response.error_code {
            0 => Ok(response.auth_bytes),
            _ => Err(refused(response.error_message.unwrap_or_default().replace(char::is_control, " "))),
        }
    }

    async fn call(&mut self, request: RequestKind) -> io::Result<ResponseKind> {
        let ((read, write), api) = (&mut *self.halves, request.api_key());
        let frame = encode_request(api, VERSION, 0, Some(self.client_id), None, &request).map_err(io::Error::other)?;
        write.write_all(&frame).await?;
        write.flush().await?;
        let mut prefix = [0; 4];
        read.read_exact(&mut prefix).await?;
        let garbled = |_| io::Error::other("the response is not Kafka's protocol: does the listener use TLS?");
        let mut frame = vec![0; frame_len(prefix, MAX_RESPONSE).map_err(garbled)?];
        read.read_exact(&mut frame).await?;
        Ok(decode_response(api, VERSION, frame.into()).map_err(io::Error::other)?.2)
    }
}

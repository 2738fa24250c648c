//! The server's side of SASL: which mechanisms a listener has, and one client's exchange of tokens. The broker wraps
//! the tokens in Kafka's requests.

pub mod bearer;
mod jwks;
pub mod scram;

use std::collections::BTreeMap;
use std::fmt;
use std::pin::Pin;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;

use crate::jaas::LoginModule;
use crate::settings::{Result, Secret, Settings};
use crate::unsupported::{self, OF_SERVERS};
use bearer::Validator;
use scram::{Challenge, Credential, Hash};

/// A mechanism that is supported.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Mechanism {
    /// RFC 4616.
    Plain,
    /// RFC 5802.
    Scram(Hash),
    /// RFC 7628.
    OAuthBearer,
}

impl Mechanism {
    /// All of them.
    pub const ALL: [Mechanism; 4] =
        [Mechanism::Plain, Mechanism::Scram(Hash::Sha256), Mechanism::Scram(Hash::Sha512), Mechanism::OAuthBearer];

    /// Its name in the protocol.
    pub fn name(self) -> &'static str {
        match self {
            Mechanism::Plain => "PLAIN",
            Mechanism::Scram(Hash::Sha256) => "SCRAM-SHA-256",
            Mechanism::Scram(Hash::Sha512) => "SCRAM-SHA-512",
            Mechanism::OAuthBearer => "OAUTHBEARER",
        }
    }

    /// The class of its login module, without the package.
    pub fn module(self) -> &'static str {
        match self {
            Mechanism::Plain => "PlainLoginModule",
            Mechanism::Scram(_) => "ScramLoginModule",
            Mechanism::OAuthBearer => "OAuthBearerLoginModule",
        }
    }
}

impl std::str::FromStr for Mechanism {
    type Err = String;

    fn from_str(name: &str) -> Result<Mechanism, String> {
        let found = Mechanism::ALL.into_iter().find(|known| known.name().eq_ignore_ascii_case(name));
        let what = if name.eq_ignore_ascii_case("GSSAPI") { "GSSAPI (Kerberos)".into() } else { format!("{name:?}") };
        found.ok_or_else(|| format!("{what} is not supported: use PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER"))
    }
}

impl fmt::Display for Mechanism {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// The credentials that the cluster stores.
pub trait Directory: Sync {
    /// A user's SCRAM credential.
    fn credential(&self, hash: Hash, user: &str) -> Option<Credential>;

    /// The owner of a delegation token that has not expired, and its password.
    fn token(&self, id: &str) -> Option<(User, Secret)>;
}

/// The password that goes with the secret of a delegation token.
pub fn token_password(hmac: &[u8]) -> Secret {
    Secret::new(BASE64_STANDARD.encode(hmac))
}

/// An authenticated user.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct User {
    /// The name, without `User:`.
    pub name: String,
    /// When the credential expires, in ms since 1970.
    pub expires: Option<i64>,
    /// The credential is a delegation token.
    pub by_token: bool,
}

impl User {
    fn named(name: &str) -> User {
        User { name: name.to_owned(), expires: None, by_token: false }
    }
}

/// The server's response to a client's token.
#[derive(PartialEq, Eq, Debug)]
pub enum Reply {
    /// A challenge, to which the client must respond.
    Challenge(Vec<u8>),
    /// The server's last token, and the authenticated user.
    Done(Vec<u8>, User),
    /// The login has failed. The message, if there is one, tells the client more than that its credentials are invalid.
    Refused(Option<String>),
}

const OTHER_ID: &str = "Authentication failed: Client requested an authorization id that is different from username";

/// A mechanism on one listener.
pub struct Server {
    mechanism: Mechanism,
    passwords: BTreeMap<String, Secret>,
    credentials: BTreeMap<String, Credential>,
    validator: Option<Validator>,
}

/// The state of one client's login.
#[derive(Default)]
pub enum Exchange {
    /// The client has sent no token yet.
    #[default]
    Begun,
    /// The client has been sent SCRAM's challenge.
    Challenged(Box<Challenge>),
    /// The client has been told that its bearer token is invalid, and must acknowledge that.
    Told(String),
}

impl Server {
    /// `modules` is the listener's JAAS configuration. `users` may log in too, in addition to the users in that
    /// configuration.
    pub fn new(
        mechanism: Mechanism,
        settings: &Settings,
        modules: &[LoginModule],
        users: &[(String, Secret)],
    ) -> Result<Server> {
        unsupported::refuse(settings, OF_SERVERS)?;
        let mut own = modules.iter().filter(|module| module.class.ends_with(mechanism.module()));
        let mut server =
            Server { mechanism, passwords: BTreeMap::new(), credentials: BTreeMap::new(), validator: None };
        match mechanism {
            // If several JAAS entries list the same user, the first entry wins.
            Mechanism::Plain => {
                server.passwords.extend(own.rev().flat_map(|module| &module.users).chain(users).cloned())
            }
            Mechanism::Scram(hash) => {
                let credential = |(name, password): &(String, Secret)| (name.clone(), Credential::new(hash, password));
                server.credentials.extend(users.iter().map(credential));
            }
            Mechanism::OAuthBearer => {
                let is_signed = settings.get(bearer::HANDLER).is_some_and(bearer::checks_signatures);
                let options = own.next().map(|module| module.options.clone()).unwrap_or_default();
                server.validator = Some(Validator::new(is_signed, settings, &options)?);
            }
        }
        Ok(server)
    }

    /// Fails if signed tokens of any audience or issuer would be accepted, unless the settings allow that.
    pub fn check_expected_claims(&self, settings: &Settings) -> Result<()> {
        self.validator.as_ref().map_or(Ok(()), |validator| validator.check_expected_claims(settings))
    }

    /// The mechanism.
    pub fn mechanism(&self) -> Mechanism {
        self.mechanism
    }

    /// Responds to a client's token. `now` is in ms since 1970.
    pub fn step<'a>(
        &'a self,
        exchange: &'a mut Exchange,
        token: &'a [u8],
        directory: &'a dyn Directory,
        now: i64,
    ) -> Pin<Box<dyn Future<Output = Reply> + Send + 'a>> {
        Box::pin(async move {
            let Ok(text) = std::str::from_utf8(token) else { return Reply::Refused(None) };
            match (std::mem::take(exchange), self.mechanism, &self.validator) {
                (Exchange::Told(why), ..) if text == "\u{1}" => Reply::Refused(Some(why)),
                (Exchange::Challenged(challenge), ..) => challenge.finish(text).unwrap_or(Reply::Refused(None)),
                (_, _, Some(validator)) => validator.respond(text, now, exchange).await,
                (_, Mechanism::Scram(hash), _) => {
                    let credential =
                        |name: &str| directory.credential(hash, name).or_else(|| self.credentials.get(name).cloned());
                    Challenge::begin(hash, text, &credential, directory, exchange).unwrap_or(Reply::Refused(None))
                }
                _ => {
                    self.plain(text).map_or_else(|why| Reply::Refused(Some(why)), |user| Reply::Done(Vec::new(), user))
                }
            }
        })
    }

    /// The messages are those of `PlainSaslServer`, which clients show and tests look for.
    fn plain(&self, text: &str) -> Result<User, String> {
        let parts: Vec<_> = text.splitn(4, '\0').collect();
        let [acts_as, name, password] = parts[..] else {
            return Err(format!("Invalid SASL/PLAIN response: expected 3 tokens, got {}", parts.len()));
        };
        // The check takes as long for an unknown user as for a known one.
        let (known, nobody) = (self.passwords.get(name), Secret::new(""));
        let why = match known.unwrap_or(&nobody).matches(password.as_bytes()) {
            _ if name.is_empty() => "Authentication failed: username not specified",
            _ if password.is_empty() => "Authentication failed: password not specified",
            false => "Authentication failed: Invalid username or password",
            true if !acts_as.is_empty() && acts_as != name => OTHER_ID,
            true => return Ok(User::named(name)),
        };
        Err(why.to_owned())
    }
}

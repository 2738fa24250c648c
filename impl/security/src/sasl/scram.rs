//! SCRAM (RFC 5802) as Kafka has it: without channel binding and SASLprep, and with an extension for delegation tokens.

use std::num::NonZeroU32;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use bellwether_env::random;
use ring::{digest, hmac, pbkdf2};

use super::{Directory, Exchange, OTHER_ID, Reply, User};
use crate::Secret;

/// The minimum number of iterations that Kafka allows. The credentials that we create use it too.
const ITERATIONS: u32 = 4096;
/// The maximum that a client accepts, so that a server cannot keep it busy.
const MAX_ITERATIONS: u32 = 1 << 20;

/// A hash function. The number is its mechanism's code in Kafka's requests.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Hash {
    /// SCRAM-SHA-256.
    Sha256 = 1,
    /// SCRAM-SHA-512.
    Sha512 = 2,
}

impl Hash {
    /// The hash function with this code.
    pub fn of(code: i8) -> Option<Hash> {
        [Hash::Sha256, Hash::Sha512].into_iter().find(|hash| *hash as i8 == code)
    }

    fn algorithm(self) -> hmac::Algorithm {
        if self == Hash::Sha256 { hmac::HMAC_SHA256 } else { hmac::HMAC_SHA512 }
    }

    /// The HMAC of a message.
    pub fn sign(self, key: &[u8], message: &[u8]) -> Vec<u8> {
        hmac::sign(&hmac::Key::new(self.algorithm(), key), message).as_ref().to_vec()
    }

    fn digest(self, bytes: &[u8]) -> Vec<u8> {
        digest::digest(self.algorithm().digest_algorithm(), bytes).as_ref().to_vec()
    }

    /// The salted password, which AlterUserScramCredentials carries.
    pub fn salted(self, password: &[u8], salt: &[u8], iterations: u32) -> Vec<u8> {
        let algorithm = if self == Hash::Sha256 { pbkdf2::PBKDF2_HMAC_SHA256 } else { pbkdf2::PBKDF2_HMAC_SHA512 };
        let mut out = vec![0; self.algorithm().digest_algorithm().output_len()];
        pbkdf2::derive(algorithm, NonZeroU32::new(iterations).unwrap_or(NonZeroU32::MIN), salt, password, &mut out);
        out
    }
}

/// What a server keeps of a password.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the names are those of the RFC")]
pub struct Credential {
    pub salt: Vec<u8>,
    pub iterations: u32,
    pub stored_key: Secret,
    pub server_key: Secret,
}

impl Credential {
    /// A credential with a new salt.
    pub fn new(hash: Hash, password: &Secret) -> Credential {
        let salt = nonce().into_bytes();
        Credential::of_salted(hash, &hash.salted(password.expose(), &salt, ITERATIONS), salt, ITERATIONS)
    }

    /// The credential for the options of `kafka-storage.sh format --add-scram`. The salt and the salted password are in
    /// base64.
    pub fn of_options(
        hash: Hash,
        iterations: u32,
        salt: Option<&str>,
        salted: Option<&str>,
        password: Option<&str>,
    ) -> Option<Credential> {
        let given = salt.map(|salt| BASE64_STANDARD.decode(salt)).transpose().ok()?;
        let (salted, salt) = match (salted, password, given) {
            (Some(salted), _, Some(salt)) => (BASE64_STANDARD.decode(salted).ok()?, salt),
            (None, Some(password), given) => {
                let salt = given.unwrap_or_else(|| nonce().into_bytes());
                (hash.salted(password.as_bytes(), &salt, iterations), salt)
            }
            _ => return None,
        };
        Some(Credential::of_salted(hash, &salted, salt, iterations))
    }

    /// The credential for a salted password.
    pub fn of_salted(hash: Hash, salted: &[u8], salt: Vec<u8>, iterations: u32) -> Credential {
        let stored_key = Secret::new(hash.digest(&hash.sign(salted, b"Client Key")));
        Credential { salt, iterations, stored_key, server_key: Secret::new(hash.sign(salted, b"Server Key")) }
    }
}

fn nonce() -> String {
    random::uuid().simple().to_string()
}

fn xor(one: &[u8], other: &[u8]) -> Vec<u8> {
    one.iter().zip(other).map(|(a, b)| a ^ b).collect()
}

/// A name in a message, where `=2C` is a comma and `=3D` an equals sign.
fn unescaped(name: &str) -> Option<String> {
    let is_valid =
        !name.is_empty() && name.split('=').skip(1).all(|rest| rest.starts_with("2C") || rest.starts_with("3D"));
    is_valid.then(|| name.replace("=2C", ",").replace("=3D", "="))
}

/// A server that waits for a client's proof.
pub struct Challenge {
    hash: Hash,
    user: User,
    credential: Credential,
    nonce: String,
    /// The messages so far, as both sides sign them.
    transcript: String,
}

impl Challenge {
    /// Responds to the client's first message. `None` if that is malformed, or its user is unknown.
    pub(super) fn begin(
        hash: Hash,
        message: &str,
        credential: &dyn Fn(&str) -> Option<Credential>,
        directory: &dyn Directory,
        exchange: &mut Exchange,
    ) -> Option<Reply> {
        let (acts_as, bare) = message.strip_prefix("n,")?.split_once(',')?;
        let mut fields = bare.split(',');
        let name = unescaped(fields.next()?.strip_prefix("n=")?)?;
        let theirs = fields.next()?.strip_prefix("r=").filter(|nonce| !nonce.is_empty())?;
        let (user, credential) = match fields.any(|extension| extension.eq_ignore_ascii_case("tokenauth=true")) {
            true => directory.token(&name).map(|(owner, password)| (owner, Credential::new(hash, &password)))?,
            false => (User::named(&name), credential(&name)?),
        };
        if !acts_as.is_empty() && unescaped(acts_as.strip_prefix("a=")?)? != name {
            return Some(Reply::Refused(Some(OTHER_ID.to_owned())));
        }
        let nonce = format!("{theirs}{}", nonce());
        let response = format!("r={nonce},s={},i={}", BASE64_STANDARD.encode(&credential.salt), credential.iterations);
        let transcript = format!("{bare},{response}");
        *exchange = Exchange::Challenged(Box::new(Challenge { hash, user, credential, nonce, transcript }));
        Some(Reply::Challenge(response.into_bytes()))
    }

    /// Responds to the client's last message. `None` unless the client proves that it knows the password.
    pub(super) fn finish(self, message: &str) -> Option<Reply> {
        let Challenge { hash, user, credential, nonce, transcript } = self;
        let (signed, proof) = message.rsplit_once(",p=")?;
        let repeated = signed.strip_prefix("c=")?.split(',').nth(1)?.strip_prefix("r=")?;
        // Without this check, a recorded login could be replayed (CVE-2024-56128).
        if repeated != nonce {
            return None;
        }
        let (transcript, proof) = (format!("{transcript},{signed}"), BASE64_STANDARD.decode(proof).ok()?);
        let signature = hash.sign(credential.stored_key.expose(), transcript.as_bytes());
        if proof.len() != signature.len() || !credential.stored_key.matches(&hash.digest(&xor(&proof, &signature))) {
            return None;
        }
        let own = hash.sign(credential.server_key.expose(), transcript.as_bytes());
        Some(Reply::Done(format!("v={}", BASE64_STANDARD.encode(own)).into_bytes(), user))
    }
}

/// A client that waits for a server's challenge.
pub struct Request {
    hash: Hash,
    nonce: String,
    bare: String,
}

impl Request {
    /// Begins a login. Also returns the first message.
    pub fn new(hash: Hash, name: &str, by_token: bool) -> (Request, String) {
        let (name, nonce) = (name.replace('=', "=3D").replace(',', "=2C"), nonce());
        let bare = format!("n={name},r={nonce}{}", if by_token { ",tokenauth=true" } else { "" });
        let message = format!("n,,{bare}");
        (Request { hash, nonce, bare }, message)
    }

    /// The response to the challenge, and the message with which the server must prove itself. `None` if the challenge
    /// is malformed.
    pub fn respond(self, challenge: &[u8], password: &Secret) -> Option<(String, Secret)> {
        let Request { hash, nonce, bare } = self;
        let challenge = std::str::from_utf8(challenge).ok()?;
        let mut fields = challenge.split(',');
        let mut field = |name| fields.next()?.strip_prefix(name);
        let (both, salt) =
            (field("r=").filter(|both| both.starts_with(&nonce))?, BASE64_STANDARD.decode(field("s=")?).ok()?);
        let iterations = field("i=")?.parse().ok().filter(|count| (ITERATIONS..=MAX_ITERATIONS).contains(count))?;
        let (salted, signed) = (hash.salted(password.expose(), &salt, iterations), format!("c=biws,r={both}"));
        let transcript = format!("{bare},{challenge},{signed}");
        let key = hash.sign(&salted, b"Client Key");
        let proof = xor(&key, &hash.sign(&hash.digest(&key), transcript.as_bytes()));
        let theirs = BASE64_STANDARD.encode(hash.sign(&hash.sign(&salted, b"Server Key"), transcript.as_bytes()));
        Some((format!("{signed},p={}", BASE64_STANDARD.encode(proof)), Secret::new(format!("v={theirs}"))))
    }
}

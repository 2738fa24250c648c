//! An identity provider's public keys (RFC 7517), and the signatures that they verify.

use std::sync::Arc;
use std::time::Duration;

use bellwether_env::time::{self, Instant};
use bellwether_java::text;
use ring::signature::{self, RsaPublicKeyComponents, UnparsedPublicKey};
use serde_json::Value;
use tokio::sync::Mutex;

use super::bearer::decode;
use crate::http::Url;
use crate::settings::{Result, wrong};

/// The minimum time between two requests to the provider, so that tokens with unknown keys cannot flood it.
const PAUSE: Duration = Duration::from_secs(1);

/// The keys at a URL. They are read again after `refresh`, and when a token names an unknown key.
pub(super) struct KeySet {
    url: Url,
    refresh: Duration,
    /// The lock is held while the keys are being fetched.
    known: Mutex<Known>,
}

#[derive(Default)]
struct Known {
    keys: Arc<[Value]>,
    read: Option<Instant>,
    tried: Option<Instant>,
}

impl KeySet {
    /// A key file must be valid at startup. A server is not contacted yet, so it may come up later.
    pub(super) fn new(url: Url, refresh_ms: i64) -> Result<KeySet> {
        url.read_file().map(|bytes| parse(&url, &bytes?)).transpose()?;
        let refresh = Duration::from_millis(refresh_ms.try_into().unwrap_or(0));
        Ok(KeySet { url, refresh, known: Mutex::default() })
    }

    pub(super) async fn verify(
        &self,
        id: Option<&str>,
        algorithm: &str,
        message: &[u8],
        signature: &[u8],
    ) -> Result<(), &'static str> {
        let fits = |key: &&Value| {
            let has = |name, wanted| text(key, name).is_none_or(|value| value == wanted);
            id.is_none_or(|id| text(key, "kid") == Some(id)) && has("use", "sig") && has("alg", algorithm)
        };
        let keys = {
            let mut known = self.known.lock().await;
            let is_stale = known.read.is_none_or(|read| read.elapsed() >= self.refresh);
            if (is_stale || !known.keys.iter().any(|key| fits(&key)))
                && known.tried.is_none_or(|at| at.elapsed() >= PAUSE)
            {
                match self.url.fetch(None).await.and_then(|bytes| parse(&self.url, &bytes)) {
                    Ok(keys) => (known.keys, known.read) = (keys, Some(time::now())),
                    Err(error) => tracing::warn!("{error}"),
                }
                known.tried = Some(time::now());
            }
            known.keys.clone()
        };
        let is_valid = keys.iter().filter(fits).any(|key| verify(key, algorithm, message, signature).is_some());
        if is_valid { Ok(()) } else { Err("no key of the provider has signed it") }
    }
}

fn parse(url: &Url, bytes: &[u8]) -> Result<Arc<[Value]>> {
    let set: Value = serde_json::from_str(&text::decode(bytes)).unwrap_or_default();
    let keys = set.get("keys").and_then(Value::as_array);
    keys.map(|keys| keys.as_slice().into()).ok_or_else(|| wrong(url.setting, "it has no JSON object with \"keys\""))
}

fn text<'a>(key: &'a Value, name: &str) -> Option<&'a str> {
    key.get(name)?.as_str()
}

/// Only algorithms with public keys are listed, so a token cannot choose `none` or an HMAC.
fn verify(key: &Value, algorithm: &str, message: &[u8], signature: &[u8]) -> Option<()> {
    let number = |name| decode(text(key, name)?);
    let rsa = |parameters| {
        let [n, e] = [number("n")?, number("e")?]
            .map(|bytes| bytes.into_iter().skip_while(|byte| *byte == 0).collect::<Vec<_>>());
        RsaPublicKeyComponents { n, e }.verify(parameters, message, signature).ok()
    };
    let curve = |algorithm: &'static signature::EcdsaVerificationAlgorithm| {
        UnparsedPublicKey::new(algorithm, [vec![4], number("x")?, number("y")?].concat())
            .verify(message, signature)
            .ok()
    };
    match (text(key, "kty")?, algorithm) {
        ("RSA", "RS256") => rsa(&signature::RSA_PKCS1_2048_8192_SHA256),
        ("RSA", "RS384") => rsa(&signature::RSA_PKCS1_2048_8192_SHA384),
        ("RSA", "RS512") => rsa(&signature::RSA_PKCS1_2048_8192_SHA512),
        ("RSA", "PS256") => rsa(&signature::RSA_PSS_2048_8192_SHA256),
        ("RSA", "PS384") => rsa(&signature::RSA_PSS_2048_8192_SHA384),
        ("RSA", "PS512") => rsa(&signature::RSA_PSS_2048_8192_SHA512),
        ("EC", "ES256") => curve(&signature::ECDSA_P256_SHA256_FIXED),
        ("EC", "ES384") => curve(&signature::ECDSA_P384_SHA384_FIXED),
        ("OKP", "EdDSA") => UnparsedPublicKey::new(&signature::ED25519, number("x")?).verify(message, signature).ok(),
        _ => None,
    }
}

//! Settings by name, the secrets among them, and what can be wrong with them.

use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;

use bellwether_env::fs;
use ring::digest::{SHA256, digest};
use subtle::ConstantTimeEq as _;

/// The largest store, JAAS file or token that is read.
const MAX_FILE: u64 = 16 << 20;

/// Settings that cannot work, explained in one sentence.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{0}")]
pub struct SecurityError(pub(crate) String);

pub(crate) type Result<T, E = SecurityError> = std::result::Result<T, E>;

/// An error about a setting.
pub(crate) fn wrong(name: &str, why: impl fmt::Display) -> SecurityError {
    SecurityError(format!("{name}: {why}"))
}

/// Settings under the names of Kafka's Java client or of librdkafka. If a name occurs twice, the later value wins.
#[derive(Clone, Default)]
pub struct Settings(BTreeMap<String, String>);

impl<K: Into<String>, V: Into<String>> FromIterator<(K, V)> for Settings {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(pairs: I) -> Settings {
        Settings(pairs.into_iter().map(|(name, value)| (name.into(), value.into())).collect())
    }
}

impl fmt::Debug for Settings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.0.keys()).finish()
    }
}

impl Settings {
    /// Whether a client's setting is one for TLS or SASL.
    pub fn is_for_security(name: &str) -> bool {
        ["security.", "ssl.", "sasl.", "https.", "enable.ssl."].iter().any(|start| name.starts_with(start))
    }

    /// A value, which may be empty.
    pub fn given(&self, name: &str) -> Option<&str> {
        self.0.get(name).map(|value| value.trim())
    }

    /// A value that is not empty.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.given(name).filter(|value| !value.is_empty())
    }

    /// The first of these settings that has a value, with its name.
    pub fn first<'a>(&self, names: &[&'a str]) -> Option<(&'a str, &str)> {
        names.iter().find_map(|name| Some((*name, self.get(name)?)))
    }

    /// The settings whose names begin like this, each with the rest of its name.
    pub fn with_prefix<'a>(&'a self, prefix: &'a str) -> impl Iterator<Item = (&'a str, &'a str)> {
        self.0.iter().filter_map(move |(name, value)| Some((name.strip_prefix(prefix)?, value.as_str())))
    }

    /// The items of a list.
    pub fn list(&self, name: &str) -> impl Iterator<Item = &str> {
        self.get(name).unwrap_or_default().split(',').map(str::trim).filter(|item| !item.is_empty())
    }

    /// A whole number.
    pub fn number(&self, name: &str, default: i64) -> Result<i64> {
        self.get(name).map_or(Ok(default), |value| value.parse().map_err(|_| wrong(name, "it is not a number")))
    }
}

/// The contents of the file that a setting names.
pub(crate) fn read_file(name: &str, path: impl AsRef<Path>) -> Result<Vec<u8>> {
    let path = path.as_ref();
    let failed = |why: &dyn fmt::Display| wrong(name, format_args!("cannot read {}: {why}", path.display()));
    let bytes = fs::read_configuration(path, MAX_FILE + 1).map_err(|error| failed(&error))?;
    if bytes.len() as u64 > MAX_FILE { Err(failed(&"it is larger than 16 MiB")) } else { Ok(bytes) }
}

/// A password or a key. It is never printed, and is compared in constant time.
#[derive(Clone)]
pub struct Secret(Vec<u8>);

impl Secret {
    /// Wraps the bytes.
    pub fn new(bytes: impl Into<Vec<u8>>) -> Secret {
        Secret(bytes.into())
    }

    /// The bytes, for the code that needs them.
    pub fn expose(&self) -> &[u8] {
        &self.0
    }

    /// Compares digests, so that timing does not reveal the secret's length either.
    pub fn matches(&self, other: &[u8]) -> bool {
        digest(&SHA256, &self.0).as_ref().ct_eq(digest(&SHA256, other).as_ref()).into()
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("[hidden]")
    }
}

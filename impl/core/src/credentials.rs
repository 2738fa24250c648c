//! What the metadata log holds for logins: SCRAM keys (KIP-554) and delegation tokens (KIP-48).

use std::fmt;

use serde::{Deserialize, Serialize};

/// What a server keeps of a user's password.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "the names are those of RFC 5802")]
pub struct ScramKeys {
    pub iterations: i32,
    pub salt: Vec<u8>,
    pub stored_key: Vec<u8>,
    pub server_key: Vec<u8>,
}

impl fmt::Debug for ScramKeys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ScramKeys").field("iterations", &self.iterations).finish_non_exhaustive()
    }
}

/// A delegation token. Its password is not stored: every node derives it from the id and the cluster's secret key.
/// Principals are written like `User:alice`, and times are in ms since 1970.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct DelegationToken {
    /// The name to log in with.
    pub id: String,
    /// The principal that it logs in as.
    pub owner: String,
    /// Who created it.
    pub requester: String,
    /// Who may renew or end it, besides the owner.
    pub renewers: Vec<String>,
    /// When it was created.
    pub issued: i64,
    /// When it expires, unless it is renewed.
    pub expires: i64,
    /// The latest time to which a renewal can extend the token.
    pub latest: i64,
}

impl DelegationToken {
    /// Whether it is too late to use or renew it.
    pub fn has_expired(&self, now: i64) -> bool {
        self.expires.min(self.latest) < now
    }

    /// Whether the principal may see it without an ACL (`TokenInformation.ownerOrRenewer`).
    pub fn concerns(&self, principal: &str) -> bool {
        self.requester == principal || self.may_renew(principal)
    }

    pub(crate) fn may_renew(&self, principal: &str) -> bool {
        self.owner == principal || self.renewers.iter().any(|renewer| renewer == principal)
    }
}

//! Changes of ACLs and delegation tokens (`AclControlManager`, `DelegationTokenControlManager`).

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::IntoMap as _;
use bellwether_wire::ResponseError;

use super::{Controller, Decision};
use crate::{Acl, AclFilter, DelegationToken, MetadataRecord};

/// A request may write at most this many records (`QuorumController.MAX_RECORDS_PER_USER_OP`).
const MAX_RECORDS: usize = 10_000;

/// What a request does to a token's expiry.
#[derive(Clone, Copy, Debug)]
pub enum TokenChange {
    /// The token expires this many ms from now, but not after its maximum lifetime.
    ExpireIn(i64),
    /// It is deleted.
    Remove,
}

impl Controller {
    /// Creates the given ACLs, each with its random id, unless they exist. The caller has validated them.
    pub fn create_acls(&mut self, acls: &[(u128, Acl)]) -> Decision<Result<(), ResponseError>> {
        let mut seen = BTreeSet::new();
        let new = acls.iter().filter(|(_, acl)| !self.image.acls().contains(acl) && seen.insert(acl));
        let records: Vec<_> = new.map(|(id, acl)| MetadataRecord::Acl { id: *id, acl: acl.clone() }).collect();
        if records.len() > MAX_RECORDS {
            self.reply(Err(ResponseError::PolicyViolation))
        } else {
            self.write_all(records, Ok(()))
        }
    }

    /// Deletes ACLs, and returns the ACLs that each filter selected. INVALID_REQUEST if the filters select too many.
    pub fn delete_acls(&mut self, filters: &[AclFilter<'_>]) -> Decision<Result<Vec<Vec<Acl>>, ResponseError>> {
        let (mut doomed, mut selected, mut count) = (BTreeSet::new(), Vec::new(), 0);
        for filter in filters {
            let found: BTreeMap<_, _> = self.image.acls().iter().filter(|(_, acl)| filter.selects(acl)).into_map();
            // Repeated filters count too: a small request must not cause a huge response.
            count += found.len();
            if count > MAX_RECORDS {
                return self.reply(Err(ResponseError::InvalidRequest));
            }
            doomed.extend(found.keys().copied());
            selected.push(found.into_values().cloned().collect());
        }
        self.write_all(doomed.into_iter().map(|id| MetadataRecord::RemoveAcl { id }).collect(), Ok(selected))
    }

    /// Stores a new token.
    pub fn create_token(&mut self, token: DelegationToken) -> Decision<()> {
        self.write_all(vec![MetadataRecord::Token { token }], ())
    }

    /// Renews or ends a token for a principal, and returns when it expires. `now` is in ms since 1970.
    pub fn change_token(
        &mut self,
        id: &str,
        principal: &str,
        change: TokenChange,
        now: i64,
    ) -> Decision<Result<i64, ResponseError>> {
        let Some(token) = self.image.tokens().get(id).cloned() else {
            return self.reply(Err(ResponseError::DelegationTokenNotFound));
        };
        match change {
            _ if !token.may_renew(principal) => self.reply(Err(ResponseError::DelegationTokenOwnerMismatch)),
            TokenChange::Remove => self.write_all(vec![MetadataRecord::RemoveToken { id: token.id }], Ok(now)),
            TokenChange::ExpireIn(_) if token.has_expired(now) => {
                self.reply(Err(ResponseError::DelegationTokenExpired))
            }
            TokenChange::ExpireIn(ms) => {
                let expires = token.latest.min(now.saturating_add(ms));
                self.write_all(vec![MetadataRecord::Token { token: DelegationToken { expires, ..token } }], Ok(expires))
            }
        }
    }

    /// Deletes the tokens that have expired.
    pub fn remove_expired_tokens(&mut self, now: i64) -> Decision<()> {
        let expired = self.image.tokens().values().filter(|token| token.has_expired(now)).take(MAX_RECORDS);
        let records = expired.map(|token| MetadataRecord::RemoveToken { id: token.id.clone() }).collect();
        self.write_all(records, ())
    }

    /// A decision with these records, which may be none.
    pub(super) fn write_all<R>(&mut self, records: Vec<MetadataRecord>, reply: R) -> Decision<R> {
        if records.is_empty() { self.reply(reply) } else { self.commit(records, |_| (Vec::new(), reply)) }
    }
}

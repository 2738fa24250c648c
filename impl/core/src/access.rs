//! Who may do what: ACLs, and the decision of Kafka's `StandardAuthorizer` (KIP-11, KIP-290, KIP-801).

mod acl;
mod filter;
mod network;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;

use bellwether_trace::Rule;

use crate::{Millis, Rules};
pub use acl::{Acl, CLUSTER, Operation, ResourceKind, WILDCARD};
pub use filter::AclFilter;
use network::Network;

/// A principal that stands for every user.
const EVERYONE: &str = "User:*";

/// A node's settings for authorization.
#[derive(Clone, Debug, Default)]
pub struct Authorizer {
    /// `super.users`.
    pub super_users: BTreeSet<String>,
    /// `allow.everyone.if.no.acl.found`.
    pub allows_without_acls: bool,
    /// The rules in effect.
    pub rules: Rules,
}

/// The sender of a request.
#[derive(Clone, Copy, Debug)]
pub struct Requester<'a> {
    /// Such as `User:alice`.
    pub principal: &'a str,
    /// Its address, as Java writes it.
    pub host: &'a str,
}

/// ACLs by the name of their resource, and then by id.
type ByName = BTreeMap<String, BTreeMap<u128, Acl>>;

/// The ACLs of a cluster.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Acls {
    by_id: BTreeMap<u128, Acl>,
    /// By the kind of resource, and by whether the name is a prefix.
    by_resource: BTreeMap<(ResourceKind, bool), ByName>,
    /// The same ACLs, to find a duplicate.
    distinct: BTreeSet<Acl>,
}

impl Acls {
    /// All ACLs with their ids.
    pub fn iter(&self) -> impl Iterator<Item = (u128, &Acl)> {
        self.by_id.iter().map(|(id, acl)| (*id, acl))
    }

    /// Whether this ACL exists.
    pub fn contains(&self, acl: &Acl) -> bool {
        self.distinct.contains(acl)
    }

    pub(crate) fn insert(&mut self, id: u128, acl: &Acl) {
        self.remove(id);
        let names = self.by_resource.entry((acl.kind, acl.prefixed)).or_default();
        names.entry(acl.name.clone()).or_default().insert(id, acl.clone());
        self.distinct.insert(acl.clone());
        self.by_id.insert(id, acl.clone());
    }

    pub(crate) fn remove(&mut self, id: u128) {
        let Some(acl) = self.by_id.remove(&id) else { return };
        self.distinct.remove(&acl);
        let names = self.by_resource.entry((acl.kind, acl.prefixed)).or_default();
        if names.get_mut(&acl.name).is_some_and(|same| same.remove(&id).is_some() && same.is_empty()) {
            names.remove(&acl.name);
        }
        self.by_resource.retain(|_, names| !names.is_empty());
    }

    fn named(&self, kind: ResourceKind, prefixed: bool, name: &str) -> impl Iterator<Item = &Acl> + use<'_> {
        self.by_resource.get(&(kind, prefixed)).and_then(|names| names.get(name)).into_iter().flat_map(BTreeMap::values)
    }

    /// The ACLs whose names are prefixes of `name`. Each iteration finds one, or shortens `name` to the part that it
    /// shares with the nearest other name. So the cost does not grow with the number of ACLs.
    fn prefixes<'a>(&'a self, kind: ResourceKind, prefixed: bool, name: &'a str) -> impl Iterator<Item = &'a Acl> {
        let (names, mut rest) = (self.by_resource.get(&(kind, prefixed)), Bound::Included(name));
        let steps = std::iter::from_fn(move || {
            let (nearest, acls) = names?.range::<str, _>((Bound::Unbounded, rest)).next_back()?;
            if name.starts_with(nearest.as_str()) {
                rest = Bound::Excluded(nearest);
                return Some(Some(acls));
            }
            let shared = name.chars().zip(nearest.chars()).take_while(|(a, b)| a == b).map(|(c, _)| c.len_utf8()).sum();
            rest = Bound::Included(name.get(..shared)?);
            Some(None)
        });
        steps.flatten().flat_map(BTreeMap::values)
    }

    /// The ACLs that cover a resource, whatever their principal.
    fn covering<'a>(&'a self, rules: Rules, kind: ResourceKind, name: &'a str) -> impl Iterator<Item = &'a Acl> {
        let mistaken = (!rules.on(Rule::AccessPrefix)).then(|| self.prefixes(kind, false, name)).into_iter().flatten();
        let literal = self.named(kind, false, name).chain(self.named(kind, false, WILDCARD));
        literal.chain(self.prefixes(kind, true, name)).chain(mistaken)
    }
}

impl Requester<'_> {
    fn is_in(&self, acl: &Acl) -> bool {
        (acl.principal == self.principal || acl.principal == EVERYONE)
            && (acl.host == self.host
                || acl.host == WILDCARD
                || Network::parse(&acl.host).is_some_and(|network| network.contains(self.host)))
    }
}

impl Authorizer {
    /// Whether the requester may perform this operation on a resource.
    pub fn allows(
        &self,
        acls: &Acls,
        requester: Requester<'_>,
        operation: Operation,
        kind: ResourceKind,
        name: &str,
    ) -> bool {
        if self.super_users.contains(requester.principal) {
            return true;
        }
        let (mut has_acls, mut has_own, mut allowed, mut denied) = (false, false, false, false);
        for acl in acls.covering(self.rules, kind, name) {
            has_acls = true;
            if requester.is_in(acl) {
                has_own = true;
                let is_named = acl.operation == operation || acl.operation == Operation::All;
                let is_implied = acl.operation.implies(operation) && self.rules.holds(Rule::AccessImplied, acl.allows);
                if is_named || is_implied {
                    *(if acl.allows { &mut allowed } else { &mut denied }) = true;
                }
            }
        }
        let by_default = self.allows_without_acls && !has_own && self.rules.holds(Rule::AccessDefault, !has_acls);
        (allowed || by_default) && self.rules.holds(Rule::AccessDenyWins, !denied)
    }

    /// Whether the requester may perform this operation on at least one resource of a kind. That resource need not
    /// exist (KIP-679, `Authorizer.authorizeByResourceType`).
    pub fn allows_some(&self, acls: &Acls, requester: Requester<'_>, operation: Operation, kind: ResourceKind) -> bool {
        // Kafka first checks this made-up resource name, which covers super users and the default for resources without
        // ACLs.
        if self.allows(acls, requester, operation, kind, "hardcode") {
            return true;
        }
        let applies = |acl: &&Acl| requester.is_in(acl) && [operation, Operation::All].contains(&acl.operation);
        let is_denied = |allow: &Acl| {
            let same = acls.named(kind, false, &allow.name).filter(|_| !allow.prefixed);
            let wider = acls.prefixes(kind, true, &allow.name).filter(|_| allow.prefixed || allow.name != WILDCARD);
            same.chain(wider).chain(acls.named(kind, false, WILDCARD)).filter(applies).any(|acl| !acl.allows)
        };
        acls.by_id.values().filter(|acl| acl.kind == kind && acl.allows).filter(applies).any(|acl| !is_denied(acl))
    }
}

/// Whether a connection may send a request other than a new login (KIP-368).
pub fn is_session_valid(rules: Rules, now: Millis, ends: Option<Millis>) -> bool {
    rules.holds(Rule::AccessSessionExpiry, ends.is_none_or(|ends| now <= ends))
}

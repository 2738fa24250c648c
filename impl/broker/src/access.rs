//! Authorization of requests. [`table`] says what each API needs. [`screen`] takes out of a request what is denied,
//! before its handler runs, and [`censor`] takes out of the response what the client may not see.

pub(crate) mod acls;
mod censor;
mod screen;
mod table;

use std::net::IpAddr;
use std::sync::Arc;

use bellwether_core::{Acls, Asker, Authorizer, CLUSTER, Operation, ResourceKind};
use bellwether_wire::ApiKey;

pub(crate) use screen::{Limit, Refusals, Screened};
use table::Check;

/// Who has opened a connection.
#[derive(Clone, Debug)]
pub(crate) struct Principal {
    /// Such as `User:alice`.
    pub(crate) text: String,
    /// Its address, as ACLs have it.
    host: String,
    pub(crate) proof: Proof,
}

/// How a principal has shown who it is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Proof {
    None,
    /// A certificate, a password or a bearer token.
    Credential,
    DelegationToken,
    /// It is part of this process, and may do everything.
    OwnProcess,
}

impl Principal {
    /// Any client that has not logged in.
    pub(crate) fn anonymous(address: IpAddr) -> Principal {
        Principal::user("ANONYMOUS", address, Proof::None)
    }

    pub(crate) fn user(name: &str, address: IpAddr, proof: Proof) -> Principal {
        let host = match address {
            IpAddr::V4(address) => address.to_string(),
            // Java does not shorten it.
            IpAddr::V6(address) => address.segments().map(|part| format!("{part:x}")).join(":"),
        };
        Principal { text: format!("User:{name}"), host, proof }
    }

    /// Its name without the type.
    pub(crate) fn name(&self) -> &str {
        self.text.strip_prefix("User:").unwrap_or(&self.text)
    }
}

/// A permission that a request asks for.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Need<'a> {
    /// Such as `User:alice`.
    pub principal: &'a str,
    /// The API of the request.
    pub api: ApiKey,
    /// What it wants to do.
    pub operation: Operation,
    /// The kind of the resource.
    pub kind: ResourceKind,
    /// Its name.
    pub name: &'a str,
    /// Without it, the request fails. Otherwise its answer only shows less, or another permission will do.
    pub is_required: bool,
}

/// Sees what a node's clients need, whether or not it has an authorizer, and can take it away.
pub trait Watcher: Send + Sync {
    /// Returns whether the permission is granted, given whether the node would grant it.
    fn decide(&self, need: &Need<'_>, is_allowed: bool) -> bool;

    /// Whether this user's SASL sessions end, and its logins fail.
    fn has_expired(&self, user: &str) -> bool;
}

/// What one request may do. The default allows everything, and costs nothing.
#[derive(Clone, Default)]
pub(crate) struct Access(Option<Judge>);

#[derive(Clone)]
struct Judge {
    principal: Arc<Principal>,
    api: ApiKey,
    /// `None` denies everything.
    row: Option<&'static [Check]>,
    authorizer: Option<(Arc<Authorizer>, Arc<Acls>)>,
    watcher: Option<Arc<dyn Watcher>>,
}

impl Access {
    /// For a request on a broker's listener, or on a controller's.
    pub(crate) fn new(
        principal: &Arc<Principal>,
        (api, version, on_controller): (ApiKey, i16, bool),
        authorizer: Option<(Arc<Authorizer>, Arc<Acls>)>,
        watcher: Option<Arc<dyn Watcher>>,
    ) -> Access {
        let is_judged = principal.proof != Proof::OwnProcess && (authorizer.is_some() || watcher.is_some());
        let row = || table::row(api, version, on_controller);
        Access(is_judged.then(|| Judge { principal: principal.clone(), api, row: row(), authorizer, watcher }))
    }

    /// Whether anything can be denied.
    pub(crate) fn is_judged(&self) -> bool {
        self.0.is_some()
    }

    /// Whether the request may go on with a resource. The operation is the one in its row of the table.
    pub(crate) fn permits(&self, kind: ResourceKind, name: &str) -> bool {
        let Some(judge) = &self.0 else { return true };
        let mut checks = judge.row.into_iter().flatten();
        let operation = checks.find_map(|check| {
            if let Check::Within(operation, of) = check { (*of == kind).then_some(*operation) } else { None }
        });
        operation.is_some_and(|operation| judge.decide(operation, kind, name, true))
    }

    /// Whether it has a permission that it needs.
    pub(crate) fn requires(&self, operation: Operation, kind: ResourceKind, name: &str) -> bool {
        self.0.as_ref().is_none_or(|judge| judge.decide(operation, kind, name, true))
    }

    /// Whether it has a permission that it can do without.
    pub(crate) fn has(&self, operation: Operation, kind: ResourceKind, name: &str) -> bool {
        self.0.as_ref().is_none_or(|judge| judge.decide(operation, kind, name, false))
    }

    /// Whether an ACL on the cluster makes those on single resources unnecessary. Without an authorizer there is no
    /// such ACL, so a watcher learns the narrower need.
    pub(crate) fn has_for_all(&self, operation: Operation) -> bool {
        self.0.as_ref().is_none_or(|judge| {
            judge.authorizer.is_some() && judge.decide(operation, ResourceKind::Cluster, CLUSTER, false)
        })
    }

    /// Whether it may act as a node.
    pub(crate) fn is_node(&self) -> bool {
        self.has(Operation::ClusterAction, ResourceKind::Cluster, CLUSTER)
    }
}

impl Judge {
    fn decide(&self, operation: Operation, kind: ResourceKind, name: &str, is_required: bool) -> bool {
        let allows = |(authorizer, acls): &(Arc<Authorizer>, Arc<Acls>)| {
            authorizer.allows(acls, self.asker(), operation, kind, name)
        };
        self.conclude(operation, kind, name, is_required, self.authorizer.as_ref().is_none_or(allows))
    }

    fn asker(&self) -> Asker<'_> {
        Asker { principal: &self.principal.text, host: &self.principal.host }
    }

    /// Gives the watcher the last word, and logs a denial.
    fn conclude(
        &self,
        operation: Operation,
        kind: ResourceKind,
        name: &str,
        is_required: bool,
        is_allowed: bool,
    ) -> bool {
        let need = Need { principal: &self.principal.text, api: self.api, operation, kind, name, is_required };
        let is_allowed = self.watcher.as_ref().map_or(is_allowed, |watcher| watcher.decide(&need, is_allowed));
        if is_required && !is_allowed {
            let Principal { text, host, .. } = &*self.principal;
            tracing::info!("{text:?} from {host} is denied {operation} on {kind} {name:?} for {:?}", self.api);
        }
        is_allowed
    }
}

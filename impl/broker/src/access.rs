//! Authorization of requests. [`table`] lists the permissions that each API needs. [`screen`] removes the denied parts
//! of a request before its handler runs, and [`redact`] removes from the response what the client may not see.

pub(crate) mod acls;
mod redact;
mod screen;
mod table;

use std::net::IpAddr;
use std::sync::Arc;

use bellwether_core::{Acls, Authorizer, CLUSTER, Operation, Requester, ResourceKind};
use bellwether_wire::ApiKey;

pub(crate) use screen::{Limit, Refusals, Screened};
use table::Check;

/// The identity of the client that opened a connection.
#[derive(Clone, Debug)]
pub(crate) struct Principal {
    /// Such as `User:alice`.
    pub(crate) text: String,
    /// The client's address, in the form that ACLs use.
    host: String,
    pub(crate) proof: Proof,
}

/// How a principal was authenticated.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Proof {
    None,
    /// A certificate, a password or a bearer token.
    Credential,
    DelegationToken,
    /// The caller is part of this process, and may do everything.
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
            // Java writes all eight groups, without `::`.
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
pub struct Need<'a> {
    /// Such as `User:alice`.
    pub principal: &'a str,
    /// The API of the request.
    pub api: ApiKey,
    /// The requested operation.
    pub operation: Operation,
    /// The kind of the resource.
    pub kind: ResourceKind,
    /// The name of the resource.
    pub name: &'a str,
    /// Whether the request fails without the permission. If false, a denial only hides part of the response, or another
    /// permission can take this one's place.
    pub is_required: bool,
}

/// Observes the permissions that a node's clients need, whether or not the node has an authorizer, and can deny them. It
/// also learns what their requests and responses do not show.
pub trait Watcher: Send + Sync {
    /// Returns whether the permission is granted, given whether the node would grant it.
    fn decide(&self, need: &Need<'_>, is_allowed: bool) -> bool;

    /// Whether this user's credentials have expired, so that the user's SASL sessions end and logins fail.
    fn has_expired(&self, user: &str) -> bool;

    /// The node closes a connection before it serves a request, as after a failed login. `why` is a clause that begins
    /// with "a client".
    fn refused(&self, why: &str);

    /// The node begins to create a topic, because this client has asked for its metadata.
    fn creates_topic(&self, topic: &str, client_id: &str);
}

/// What one request may do. The default allows everything, and costs nothing.
#[derive(Clone, Default)]
pub(crate) struct Access(Option<Checker>);

#[derive(Clone)]
struct Checker {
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
        Access(is_judged.then(|| Checker { principal: principal.clone(), api, row: row(), authorizer, watcher }))
    }

    /// Whether anything can be denied.
    pub(crate) fn is_judged(&self) -> bool {
        self.0.is_some()
    }

    /// Whether the request may use a resource. The operation comes from the API's row in the table.
    pub(crate) fn permits(&self, kind: ResourceKind, name: &str) -> bool {
        let Some(checker) = &self.0 else { return true };
        let mut checks = checker.row.into_iter().flatten();
        let operation = checks.find_map(|check| {
            if let Check::Within(operation, of) = check { (*of == kind).then_some(*operation) } else { None }
        });
        operation.is_some_and(|operation| checker.decide(operation, kind, name, true))
    }

    /// Checks a permission without which the request fails.
    pub(crate) fn requires(&self, operation: Operation, kind: ResourceKind, name: &str) -> bool {
        self.0.as_ref().is_none_or(|checker| checker.decide(operation, kind, name, true))
    }

    /// Checks an optional permission.
    pub(crate) fn has(&self, operation: Operation, kind: ResourceKind, name: &str) -> bool {
        self.0.as_ref().is_none_or(|checker| checker.decide(operation, kind, name, false))
    }

    /// Whether an ACL on the cluster makes ACLs on single resources unnecessary. Without an authorizer there is no such
    /// ACL, so a watcher sees the permissions for the single resources.
    pub(crate) fn has_for_all(&self, operation: Operation) -> bool {
        self.0.as_ref().is_none_or(|checker| {
            checker.authorizer.is_some() && checker.decide(operation, ResourceKind::Cluster, CLUSTER, false)
        })
    }

    /// Whether the principal may act as a node of the cluster.
    pub(crate) fn is_node(&self) -> bool {
        self.has(Operation::ClusterAction, ResourceKind::Cluster, CLUSTER)
    }
}

impl Checker {
    fn decide(&self, operation: Operation, kind: ResourceKind, name: &str, is_required: bool) -> bool {
        let allows = |(authorizer, acls): &(Arc<Authorizer>, Arc<Acls>)| {
            authorizer.allows(acls, self.asker(), operation, kind, name)
        };
        self.conclude(operation, kind, name, is_required, self.authorizer.as_ref().is_none_or(allows))
    }

    fn asker(&self) -> Requester<'_> {
        Requester { principal: &self.principal.text, host: &self.principal.host }
    }

    /// Lets the watcher override the decision, and logs it.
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
        let Principal { text, host, .. } = &*self.principal;
        if is_allowed {
            tracing::debug!("{text:?} from {host} is allowed {operation} on {kind} {name:?} for {:?}", self.api);
        } else if is_required {
            tracing::info!("{text:?} from {host} is denied {operation} on {kind} {name:?} for {:?}", self.api);
        }
        is_allowed
    }
}

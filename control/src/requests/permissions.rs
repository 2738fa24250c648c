//! The permissions that clients have needed, and the faults that take permissions and credentials away.

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_broker::Need;
use bellwether_core::{Operation, ResourceKind};
use parking_lot::Mutex;
use serde::Serialize;

use super::Armed;
use crate::error::Error;
use crate::names::api_name;

/// The most permissions that are remembered.
const MAX_NEEDED: usize = 10_000;
/// A longer name of a principal or a resource is not remembered.
const MAX_NAME: usize = 1024;

/// What a fault takes away, from one user or from all.
pub(crate) struct Withdrawal {
    pub(crate) user: Option<String>,
    pub(crate) what: Withdrawn,
}

pub(crate) enum Withdrawn {
    Credential,
    /// `None` stands for every resource, and for every operation.
    Permission(Option<(ResourceKind, String)>, Option<Operation>),
}

/// An ACL that a principal has needed.
#[derive(Serialize)]
pub(crate) struct NeededAcl {
    pub(crate) principal: String,
    pub(crate) resource_type: ResourceKind,
    pub(crate) name: String,
    pub(crate) operation: Operation,
    /// The API of the last request that was denied, or else of the first request that needed the ACL.
    pub(crate) api: String,
    /// How often it was denied.
    pub(crate) denied: u64,
    /// The options of `kafka-acls.sh` that add it.
    pub(crate) options: String,
}

/// Needs by principal, by the name of the resource, and then by its kind and the operation.
type Needed = BTreeMap<String, BTreeMap<String, BTreeMap<(ResourceKind, Operation), (bellwether_wire::ApiKey, u64)>>>;

#[derive(Default)]
pub(crate) struct Permissions(Mutex<State>);

#[derive(Default)]
struct State {
    needed: Needed,
    count: usize,
    has_overflowed: bool,
    faults: Vec<(Withdrawal, Arc<Armed>)>,
    /// Set behind the proxy, which sees neither who a client is nor what the broker decides.
    is_hidden: bool,
}

impl Permissions {
    pub(crate) fn hide(&self) {
        self.0.lock().is_hidden = true;
    }

    fn check_visible(&self) -> Result<(), Error> {
        let why = "the proxy does not see credentials and permissions: use `bellwether broker` for this";
        if self.0.lock().is_hidden { Err(Error::Refused(why.into())) } else { Ok(()) }
    }

    /// Puts a fault into effect. The result counts the requests that the fault is applied to.
    pub(crate) fn withdraw(&self, id: u64, withdrawal: Withdrawal) -> Result<Arc<Armed>, Error> {
        self.check_visible()?;
        let armed = Arc::new(Armed::counter(id));
        self.0.lock().faults.push((withdrawal, armed.clone()));
        Ok(armed)
    }

    pub(crate) fn restore(&self, id: u64) {
        self.0.lock().faults.extract_if(.., |(_, armed)| armed.id() == id).for_each(|(_, armed)| armed.end());
    }

    pub(crate) fn reset(&self) {
        let mut state = self.0.lock();
        state.faults.iter().for_each(|(_, armed)| armed.end());
        *state = State { is_hidden: state.is_hidden, ..State::default() };
    }

    /// The minimal ACLs for the requests so far, and whether the list is complete. An ACL that another one implies is
    /// left out, unless it was denied and `with_denied` is set.
    pub(crate) fn least(&self, with_denied: bool) -> Result<(Vec<NeededAcl>, bool), Error> {
        self.check_visible()?;
        let (state, mut acls) = (self.0.lock(), Vec::new());
        for (principal, name, needs) in
            state.needed.iter().flat_map(|(who, all)| all.iter().map(move |(name, needs)| (who, name, needs)))
        {
            for (&(kind, operation), &(api, denied)) in needs {
                if (with_denied && denied > 0)
                    || !needs.keys().any(|(of, other)| *of == kind && other.implies(operation))
                {
                    let (options, api) = (options(principal, kind, name, operation), api_name(api).to_string());
                    let (principal, name) = (principal.clone(), name.clone());
                    acls.push(NeededAcl { principal, resource_type: kind, name, operation, api, denied, options });
                }
            }
        }
        Ok((acls, !state.has_overflowed))
    }
}

impl State {
    fn remember(&mut self, need: &Need<'_>, is_allowed: bool) {
        let key = (need.kind, need.operation);
        match self.needed.get_mut(need.principal).and_then(|all| all.get_mut(need.name)?.get_mut(&key)) {
            Some(_) if is_allowed => {}
            Some(seen) => *seen = (need.api, seen.1 + 1),
            None if self.count >= MAX_NEEDED || need.principal.len().max(need.name.len()) > MAX_NAME => {
                self.has_overflowed = true
            }
            None => {
                let needs = self.needed.entry(need.principal.to_owned()).or_default().entry(need.name.to_owned());
                needs.or_default().insert(key, (need.api, u64::from(!is_allowed)));
                self.count += 1;
            }
        }
    }

    /// The first fault on this user for which `applies` holds.
    fn fault(&self, user: &str, applies: impl Fn(&Withdrawn) -> bool) -> Option<&Arc<Armed>> {
        let matches = |fault: &Withdrawal| fault.user.as_ref().is_none_or(|only| only == user) && applies(&fault.what);
        self.faults.iter().find(|(fault, _)| matches(fault)).map(|(_, armed)| armed)
    }
}

impl Permissions {
    /// Returns whether a permission is granted, given whether the node would grant it.
    pub(super) fn decide(&self, need: &Need<'_>, is_allowed: bool) -> bool {
        let mut state = self.0.lock();
        let fault = state.fault(need.principal.strip_prefix("User:").unwrap_or(need.principal), |what| match what {
            Withdrawn::Permission(resource, operation) => {
                resource.as_ref().is_none_or(|(kind, name)| *kind == need.kind && name == need.name)
                    && operation.is_none_or(|operation| operation == need.operation)
            }
            Withdrawn::Credential => false,
        });
        if let Some(armed) = fault.filter(|_| is_allowed && need.is_required) {
            armed.count();
        }
        let is_allowed = is_allowed && fault.is_none();
        if need.is_required {
            state.remember(need, is_allowed);
        }
        is_allowed
    }

    pub(super) fn has_expired(&self, user: &str) -> bool {
        self.0.lock().fault(user, |what| matches!(what, Withdrawn::Credential)).inspect(|armed| armed.count()).is_some()
    }
}

fn options(principal: &str, kind: ResourceKind, name: &str, operation: Operation) -> String {
    let resource = match kind {
        ResourceKind::Cluster => "--cluster".to_owned(),
        ResourceKind::Topic => format!("--topic {}", word(name)),
        ResourceKind::Group => format!("--group {}", word(name)),
        ResourceKind::TransactionalId => format!("--transactional-id {}", word(name)),
        ResourceKind::DelegationToken => format!("--delegation-token {}", word(name)),
        _ => format!("--user-principal {}", word(name)),
    };
    format!("--add --allow-principal {} --operation {operation} {resource}", word(principal))
}

/// Quotes a name for a shell, if necessary.
fn word(name: &str) -> String {
    match !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._:=,@".contains(&byte)) {
        true => name.to_owned(),
        false => format!("'{}'", name.replace('\'', "'\\''")),
    }
}

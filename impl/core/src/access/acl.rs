//! One ACL, and Kafka's numbers for its parts.

use std::fmt;

use bellwether_wire::ResponseError;
use serde::{Deserialize, Serialize};

use super::Network;

/// The name that matches every resource, and the address that matches every host.
pub const WILDCARD: &str = "*";
/// The name of the cluster as a resource.
pub const CLUSTER: &str = "kafka-cluster";

/// `PatternType`.
pub(super) const LITERAL: i8 = 3;
pub(super) const PREFIXED: i8 = 4;
/// `AclPermissionType`.
const DENY: i8 = 2;
const ALLOW: i8 = 3;

macro_rules! numbered {
    ($(#[$meta:meta])* $name:ident { $($variant:ident = $code:literal),* }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
        #[allow(missing_docs, reason = "the names are Kafka's")]
        pub enum $name { $($variant = $code),* }

        impl $name {
            /// All of them, by number.
            pub const ALL: &[$name] = &[$($name::$variant),*];

            /// The variant that has this number in Kafka.
            pub fn of(code: i8) -> Option<$name> {
                $name::ALL.iter().copied().find(|one| *one as i8 == code)
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Debug::fmt(self, f)
            }
        }
    };
}

numbered! {
    /// What an ACL is about (`ResourceType`).
    ResourceKind { Topic = 2, Group = 3, Cluster = 4, TransactionalId = 5, DelegationToken = 6, User = 7 }
}

numbered! {
    /// What an ACL allows or denies (`AclOperation`).
    Operation {
        All = 2, Read = 3, Write = 4, Create = 5, Delete = 6, Alter = 7, Describe = 8, ClusterAction = 9,
        DescribeConfigs = 10, AlterConfigs = 11, IdempotentWrite = 12, CreateTokens = 13, DescribeTokens = 14,
        TwoPhaseCommit = 15
    }
}

impl Operation {
    /// Whether an ACL that allows this operation also allows `other`.
    pub fn implies(self, other: Operation) -> bool {
        use Operation::*;
        matches!((self, other), (Read | Write | Delete | Alter, Describe) | (AlterConfigs, DescribeConfigs))
    }
}

impl ResourceKind {
    /// The error for a denied request.
    pub fn denial(self) -> ResponseError {
        match self {
            ResourceKind::Topic => ResponseError::TopicAuthorizationFailed,
            ResourceKind::Group => ResponseError::GroupAuthorizationFailed,
            ResourceKind::Cluster => ResponseError::ClusterAuthorizationFailed,
            ResourceKind::TransactionalId => ResponseError::TransactionalIdAuthorizationFailed,
            ResourceKind::DelegationToken | ResourceKind::User => ResponseError::DelegationTokenAuthorizationFailed,
        }
    }

    /// The operations that apply to this kind of resource (`AclEntry.supportedOperations`).
    pub fn operations(self) -> &'static [Operation] {
        use Operation::*;
        match self {
            ResourceKind::Topic => &[Read, Write, Create, Delete, Alter, Describe, DescribeConfigs, AlterConfigs],
            ResourceKind::Group => &[Read, Delete, Describe, DescribeConfigs, AlterConfigs],
            ResourceKind::Cluster => {
                &[Create, Alter, Describe, ClusterAction, DescribeConfigs, AlterConfigs, IdempotentWrite]
            }
            ResourceKind::TransactionalId => &[Write, Describe, TwoPhaseCommit],
            ResourceKind::DelegationToken => &[Describe],
            ResourceKind::User => &[CreateTokens, DescribeTokens],
        }
    }
}

/// Allows or denies a principal an operation on resources.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub struct Acl {
    /// The kind of the resources.
    pub kind: ResourceKind,
    /// Their name, or [`WILDCARD`].
    pub name: String,
    /// The name is a prefix.
    pub prefixed: bool,
    /// Such as `User:alice`, or `User:*`.
    pub principal: String,
    /// An IP address, a network such as `192.0.2.0/24`, or [`WILDCARD`].
    pub host: String,
    /// The operation.
    pub operation: Operation,
    /// Whether it allows or denies.
    pub allows: bool,
}

impl Acl {
    /// The ACL with these numbers for its resource type, pattern type, operation and permission type, and with this
    /// name, principal and host. `None` if a number is unknown, or is only for filters.
    pub fn new([kind, pattern, operation, permission]: [i8; 4], [name, principal, host]: [&str; 3]) -> Option<Acl> {
        let either = |code, no, yes| [no, yes].contains(&code).then_some(code == yes);
        Some(Acl {
            kind: ResourceKind::of(kind)?,
            name: name.to_owned(),
            prefixed: either(pattern, LITERAL, PREFIXED)?,
            principal: principal.to_owned(),
            host: host.to_owned(),
            operation: Operation::of(operation)?,
            allows: either(permission, DENY, ALLOW)?,
        })
    }

    /// The numbers that [`Acl::new`] takes.
    pub fn codes(&self) -> [i8; 4] {
        let (pattern, permission) =
            (if self.prefixed { PREFIXED } else { LITERAL }, if self.allows { ALLOW } else { DENY });
        [self.kind as i8, pattern, self.operation as i8, permission]
    }

    /// Why this ACL cannot be created, if it is invalid (`AclApis`, `AclControlManager.validateNewAcl`).
    pub fn flaw(&self) -> Option<&'static str> {
        if self.kind == ResourceKind::Cluster && self.name != CLUSTER {
            Some("The only valid name for the CLUSTER resource is kafka-cluster")
        } else if self.name.is_empty() {
            Some("Invalid empty resource name")
        } else if !self.principal.contains(':') {
            Some("A principal needs a type and a name, as in User:alice")
        } else if self.host.is_empty() {
            Some("The host must not be empty")
        } else if self.host.contains('/') && Network::parse(&self.host).is_none() {
            Some("A network needs an address and the length of its prefix, as in 192.0.2.0/24")
        } else {
            None
        }
    }
}

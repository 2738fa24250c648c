//! The messages about ACLs, which brokers and controllers share (`AclApis`).

use std::collections::BTreeMap;

use bellwether_core::{Acl, AclFilter, Acls, Operation, ResourceKind};
use bellwether_wire::messages::create_acls_request::AclCreation;
use bellwether_wire::messages::create_acls_response::AclCreationResult;
use bellwether_wire::messages::delete_acls_request::DeleteAclsFilter;
use bellwether_wire::messages::delete_acls_response::{DeleteAclsFilterResult, DeleteAclsMatchingAcl};
use bellwether_wire::messages::describe_acls_response::{AclDescription, DescribeAclsResource};
use bellwether_wire::messages::{CreateAclsResponse, DeleteAclsResponse, DescribeAclsRequest, DescribeAclsResponse};
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, StrBytes};

/// Whether Kafka cannot parse a request, and closes the connection. That happens if an enum in it has the code 0,
/// UNKNOWN.
pub(crate) fn is_malformed(request: &RequestKind) -> bool {
    match request {
        RequestKind::DescribeAcls(request) => described(request).codes.contains(&0),
        RequestKind::CreateAcls(request) => request.creations.iter().any(|creation| codes(creation).contains(&0)),
        RequestKind::DeleteAcls(request) => request.filters.iter().any(|one| filter(one).codes.contains(&0)),
        _ => false,
    }
}

/// The response of a node without an authorizer, which tells tools that there are no ACLs.
pub(crate) fn disabled(request: &RequestKind) -> Option<ResponseKind> {
    refusal(request, ResponseError::SecurityDisabled, Some("No Authorizer is configured."))
}

/// The response that fails a whole request.
pub(crate) fn refusal(
    request: &RequestKind,
    error: ResponseError,
    message: Option<&'static str>,
) -> Option<ResponseKind> {
    let (code, message) = (error.code(), message.map(StrBytes::from_static_str));
    Some(match request {
        RequestKind::DescribeAcls(_) => {
            DescribeAclsResponse::default().with_error_code(code).with_error_message(message).into()
        }
        RequestKind::CreateAcls(request) => {
            let refused = AclCreationResult::default().with_error_code(code).with_error_message(message);
            CreateAclsResponse::default().with_results(vec![refused; request.creations.len()]).into()
        }
        RequestKind::DeleteAcls(request) => {
            let refused = DeleteAclsFilterResult::default().with_error_code(code).with_error_message(message);
            DeleteAclsResponse::default().with_filter_results(vec![refused; request.filters.len()]).into()
        }
        _ => return None,
    })
}

/// DescribeAcls.
pub(crate) fn describe(acls: &Acls, request: &DescribeAclsRequest) -> DescribeAclsResponse {
    let (filter, mut resources) = (described(request), BTreeMap::<_, Vec<_>>::new());
    for (_, acl) in acls.iter().filter(|(_, acl)| filter.selects(acl)) {
        let [kind, pattern, operation, permission] = acl.codes();
        let entry = AclDescription::default().with_principal(text(&acl.principal)).with_host(text(&acl.host));
        resources
            .entry((kind, pattern, &acl.name))
            .or_default()
            .push(entry.with_operation(operation).with_permission_type(permission));
    }
    let resource = |((kind, pattern, name), acls): ((i8, i8, &String), _)| {
        DescribeAclsResource::default()
            .with_resource_type(kind)
            .with_pattern_type(pattern)
            .with_resource_name(text(name))
            .with_acls(acls)
    };
    DescribeAclsResponse::default().with_resources(resources.into_iter().map(resource).collect())
}

/// The ACL that an entry of CreateAcls asks for. `None` if the entry has an unknown code, or a code that only filters
/// may have.
pub(crate) fn created(creation: &AclCreation) -> Option<Acl> {
    Acl::new(codes(creation), [&creation.resource_name, &creation.principal, &creation.host])
}

/// A filter of DeleteAcls.
pub(crate) fn filter(one: &DeleteAclsFilter) -> AclFilter<'_> {
    AclFilter {
        codes: [one.resource_type_filter, one.pattern_type_filter, one.operation, one.permission_type],
        texts: [&one.resource_name_filter, &one.principal_filter, &one.host_filter].map(Option::as_deref),
    }
}

/// Whether Kafka knows every code in a filter.
pub(crate) fn is_known(filter: &AclFilter<'_>) -> bool {
    let [kind, pattern, operation, permission] = filter.codes;
    (kind == 1 || ResourceKind::of(kind).is_some())
        && (operation == 1 || Operation::of(operation).is_some())
        && (1..=4).contains(&pattern)
        && (1..=3).contains(&permission)
}

/// An ACL in the response to DeleteAcls.
pub(crate) fn deleted(acl: &Acl) -> DeleteAclsMatchingAcl {
    let mut row = DeleteAclsMatchingAcl::default().with_error_message(None);
    [row.resource_type, row.pattern_type, row.operation, row.permission_type] = acl.codes();
    [row.resource_name, row.principal, row.host] = [&acl.name, &acl.principal, &acl.host].map(|one| text(one));
    row
}

/// The reverse of [`deleted`].
pub(crate) fn of_deleted(row: &DeleteAclsMatchingAcl) -> Option<Acl> {
    let codes = [row.resource_type, row.pattern_type, row.operation, row.permission_type];
    Acl::new(codes, [&row.resource_name, &row.principal, &row.host])
}

fn codes(creation: &AclCreation) -> [i8; 4] {
    [creation.resource_type, creation.resource_pattern_type, creation.operation, creation.permission_type]
}

fn described(request: &DescribeAclsRequest) -> AclFilter<'_> {
    AclFilter {
        codes: [request.resource_type_filter, request.pattern_type_filter, request.operation, request.permission_type],
        texts: [&request.resource_name_filter, &request.principal_filter, &request.host_filter].map(Option::as_deref),
    }
}

fn text(of: &str) -> StrBytes {
    StrBytes::from(of.to_owned())
}

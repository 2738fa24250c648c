//! Requests about delegation tokens (KIP-48, KIP-373), as far as brokers and controllers share them.

use bellwether_core::{DelegationToken, MetadataImage, Operation, ResourceKind};
use bellwether_wire::messages::describe_delegation_token_response::{
    DescribedDelegationToken, DescribedDelegationTokenRenewer,
};
use bellwether_wire::messages::{
    CreateDelegationTokenRequest, CreateDelegationTokenResponse, DescribeDelegationTokenRequest,
    DescribeDelegationTokenResponse, ExpireDelegationTokenResponse, RenewDelegationTokenResponse,
};
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, StrBytes};

use crate::access::Proof;
use crate::net::RequestContext;
use crate::security::Logins;

/// The tagged field in which a broker tells the controller who sent the request. Kafka uses an Envelope request for
/// that.
const REQUESTER_TAG: i32 = 0x4c50;
/// No timestamp (`DelegationTokenManager.ERROR_TIMESTAMP`).
const NO_TIME: i64 = -1;

/// The type and the name of a principal.
pub(crate) fn split(principal: &str) -> (StrBytes, StrBytes) {
    let (kind, name) = principal.split_once(':').unwrap_or_default();
    (kind.to_owned().into(), name.to_owned().into())
}

/// The owner of a new token: the one in the request, or else the requester. `None` for an owner without a type.
pub(crate) fn owner(request: &CreateDelegationTokenRequest, requester: &str) -> Option<String> {
    match request.owner_principal_name.as_deref().filter(|name| !name.is_empty()) {
        Some(name) => Some(format!("{}:{name}", request.owner_principal_type.as_deref()?)),
        None => Some(requester.to_owned()),
    }
}

/// Why a client may not send this request to create, renew or expire a token (`KafkaApis.allowTokenRequests`).
pub(crate) fn objection(context: &RequestContext, body: &RequestKind) -> Option<ResponseError> {
    let principal = &context.session.principal;
    let not_allowed = (principal.proof != Proof::Credential).then_some(ResponseError::DelegationTokenRequestNotAllowed);
    let RequestKind::CreateDelegationToken(request) = body else { return not_allowed };
    let Some(owner) = owner(request, &principal.text) else { return Some(ResponseError::UnknownServerError) };
    not_allowed.or_else(|| {
        if owner != principal.text && !context.access.permits(ResourceKind::User, &owner) {
            return Some(ResponseError::DelegationTokenAuthorizationFailed);
        }
        request.renewers.iter().any(|one| &*one.principal_type != "User").then_some(ResponseError::InvalidPrincipalType)
    })
}

/// The response that refuses a request to create, renew or expire a token.
pub(crate) fn refusal(body: &RequestKind, requester: &str, error: ResponseError) -> Option<ResponseKind> {
    let code = error.code();
    Some(match body {
        RequestKind::CreateDelegationToken(request) => {
            let mut response = naming(owner(request, requester).as_deref().unwrap_or(requester), requester);
            [response.issue_timestamp_ms, response.expiry_timestamp_ms, response.max_timestamp_ms] = [NO_TIME; 3];
            response.with_error_code(code).into()
        }
        RequestKind::RenewDelegationToken(_) => {
            RenewDelegationTokenResponse::default().with_error_code(code).with_expiry_timestamp_ms(NO_TIME).into()
        }
        RequestKind::ExpireDelegationToken(_) => {
            ExpireDelegationTokenResponse::default().with_error_code(code).with_expiry_timestamp_ms(NO_TIME).into()
        }
        _ => return None,
    })
}

/// A response to CreateDelegationToken with its two principals.
pub(crate) fn naming(owner: &str, requester: &str) -> CreateDelegationTokenResponse {
    let mut response = CreateDelegationTokenResponse::default();
    (response.principal_type, response.principal_name) = split(owner);
    (response.token_requester_principal_type, response.token_requester_principal_name) = split(requester);
    response
}

/// Removes the requester, which versions before 3 cannot have.
pub(crate) fn in_version(version: i16, mut response: ResponseKind) -> ResponseKind {
    if let ResponseKind::CreateDelegationToken(response) = &mut response
        && version < 3
    {
        (response.token_requester_principal_type, response.token_requester_principal_name) = Default::default();
    }
    response
}

/// Adds the requester to a request for the controller. Returns the version to send it in.
pub(crate) fn name_requester(body: &mut RequestKind, requester: &str) -> Option<i16> {
    let (tags, version) = match body {
        RequestKind::CreateDelegationToken(request) => (&mut request.unknown_tagged_fields, 3),
        RequestKind::RenewDelegationToken(request) => (&mut request.unknown_tagged_fields, 2),
        RequestKind::ExpireDelegationToken(request) => (&mut request.unknown_tagged_fields, 2),
        _ => return None,
    };
    tags.insert(REQUESTER_TAG, requester.to_owned().into());
    Some(version)
}

/// The requester that a broker has added with [`name_requester`].
pub(crate) fn named_requester(body: &RequestKind) -> Option<&str> {
    let tags = match body {
        RequestKind::CreateDelegationToken(request) => &request.unknown_tagged_fields,
        RequestKind::RenewDelegationToken(request) => &request.unknown_tagged_fields,
        RequestKind::ExpireDelegationToken(request) => &request.unknown_tagged_fields,
        _ => return None,
    };
    std::str::from_utf8(tags.get(&REQUESTER_TAG)?).ok()
}

/// DescribeDelegationToken: the tokens of the named owners that the client may see, with their secrets.
pub(crate) fn describe(
    context: &RequestContext,
    logins: &Logins,
    image: &MetadataImage,
    request: &DescribeDelegationTokenRequest,
) -> DescribeDelegationTokenResponse {
    let (response, principal, access) =
        (DescribeDelegationTokenResponse::default(), &context.session.principal, &context.access);
    if principal.proof != Proof::Credential {
        return response.with_error_code(ResponseError::DelegationTokenRequestNotAllowed.code());
    }
    if !logins.has_tokens() {
        return response.with_error_code(ResponseError::DelegationTokenAuthDisabled.code());
    }
    let owners: Option<Vec<_>> = request
        .owners
        .as_ref()
        .map(|all| all.iter().map(|one| format!("{}:{}", &*one.principal_type, &*one.principal_name)).collect());
    let is_shown = |token: &&DelegationToken| {
        owners.as_ref().is_none_or(|owners| owners.iter().any(|owner| token.concerns(owner)))
            && (token.concerns(&principal.text)
                || access.has(Operation::Describe, ResourceKind::DelegationToken, &token.id)
                || access.has(Operation::DescribeTokens, ResourceKind::User, &token.owner))
    };
    let row = |token: &DelegationToken| {
        let mut row = DescribedDelegationToken::default().with_token_id(token.id.clone().into());
        (row.principal_type, row.principal_name) = split(&token.owner);
        if context.version >= 3 {
            (row.token_requester_principal_type, row.token_requester_principal_name) = split(&token.requester);
        }
        (row.issue_timestamp, row.expiry_timestamp, row.max_timestamp) = (token.issued, token.expires, token.latest);
        let renewer = |(kind, name)| {
            DescribedDelegationTokenRenewer::default().with_principal_type(kind).with_principal_name(name)
        };
        row.renewers = token.renewers.iter().map(|one| renewer(split(one))).collect();
        Some(row.with_hmac(logins.hmac(&token.id)?.expose().to_vec().into()))
    };
    response.with_tokens(image.tokens().values().filter(is_shown).filter_map(row).collect())
}

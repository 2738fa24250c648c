//! Requests that change ACLs and delegation tokens.

use std::sync::Arc;

use bellwether_core::{Decisions, DelegationToken, TokenChange};
use bellwether_env::{random, time};
use bellwether_trace::TopicId;
use bellwether_wire::messages::create_acls_response::AclCreationResult;
use bellwether_wire::messages::delete_acls_response::DeleteAclsFilterResult;
use bellwether_wire::messages::{
    CreateAclsRequest, CreateAclsResponse, CreateDelegationTokenRequest, CreateDelegationTokenResponse,
    DeleteAclsRequest, DeleteAclsResponse, ExpireDelegationTokenResponse, RenewDelegationTokenResponse,
};
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, StrBytes};

use super::ControllerNode;
use crate::access::acls;
use crate::clock::wall_ms;
use crate::metadata::tokens;
use crate::net::RequestContext;

impl ControllerNode {
    /// CreateAcls and DeleteAcls.
    pub(super) fn change_acls(&self, decisions: &mut Decisions<'_>, body: &RequestKind) -> Option<ResponseKind> {
        let outcome = match body {
            _ if acls::is_malformed(body) => return None,
            _ if self.runtime.security.authorizer.is_none() => return acls::disabled(body),
            RequestKind::CreateAcls(request) => create_acls(decisions, request).map(Into::into),
            RequestKind::DeleteAcls(request) => delete_acls(decisions, request).map(Into::into),
            _ => return None,
        };
        outcome.map_or_else(|error| acls::refusal(body, error, None), Some)
    }

    /// Creates, renews or expires a token.
    pub(super) fn change_token(
        &self,
        decisions: &mut Decisions<'_>,
        context: &RequestContext,
        body: &RequestKind,
    ) -> Option<ResponseKind> {
        let forwarded = tokens::named_requester(body).filter(|_| context.is_from_node());
        let requester = forwarded.unwrap_or(&context.session.principal.text);
        if let Some(error) = forwarded.is_none().then(|| tokens::objection(context, body)).flatten() {
            return Some(tokens::in_version(context.version, tokens::refusal(body, requester, error)?));
        }
        let longest = self.runtime.config.number("delegation.token.expiry.time.ms");
        let fields = |outcome: Result<i64, ResponseError>| {
            outcome.map_or_else(|error| (error.code(), 0), |expires| (0, expires))
        };
        Some(match body {
            RequestKind::CreateDelegationToken(request) => {
                tokens::in_version(context.version, self.create_token(decisions, request, requester, longest)?.into())
            }
            RequestKind::RenewDelegationToken(request) => {
                let change = TokenChange::ExpireIn(at_most(request.renew_period_ms, longest));
                let (code, expires) = fields(self.move_expiry(decisions, &request.hmac, requester, change));
                RenewDelegationTokenResponse::default().with_error_code(code).with_expiry_timestamp_ms(expires).into()
            }
            RequestKind::ExpireDelegationToken(request) => {
                let period = request.expiry_time_period_ms;
                let change = if period < 0 { TokenChange::Remove } else { TokenChange::ExpireIn(period) };
                let (code, expires) = fields(self.move_expiry(decisions, &request.hmac, requester, change));
                ExpireDelegationTokenResponse::default().with_error_code(code).with_expiry_timestamp_ms(expires).into()
            }
            _ => return None,
        })
    }

    fn create_token(
        &self,
        decisions: &mut Decisions<'_>,
        request: &CreateDelegationTokenRequest,
        requester: &str,
        first_period: i64,
    ) -> Option<CreateDelegationTokenResponse> {
        let (id, owner, issued) =
            (TopicId(random::uuid().as_u128()).to_string(), tokens::owner(request, requester)?, wall_ms());
        let mut response = tokens::naming(&owner, requester);
        let Some(hmac) = self.runtime.security.logins.hmac(&id) else {
            return Some(response.with_error_code(ResponseError::DelegationTokenAuthDisabled.code()));
        };
        let longest = self.runtime.config.number("delegation.token.max.lifetime.ms");
        let latest = issued.saturating_add(at_most(request.max_lifetime_ms, longest));
        let expires = latest.min(issued.saturating_add(first_period));
        let renewers = request.renewers.iter().map(|one| format!("User:{}", &*one.principal_name)).collect();
        let token = DelegationToken {
            id: id.clone(),
            owner,
            requester: requester.to_owned(),
            renewers,
            issued,
            expires,
            latest,
        };
        if let Err(error) = decisions.decide(|controller, _| controller.create_token(token)) {
            return Some(response.with_error_code(error.code()));
        }
        (response.issue_timestamp_ms, response.expiry_timestamp_ms, response.max_timestamp_ms) =
            (issued, expires, latest);
        Some(response.with_token_id(id.into()).with_hmac(hmac.expose().to_vec().into()))
    }

    fn move_expiry(
        &self,
        decisions: &mut Decisions<'_>,
        hmac: &[u8],
        requester: &str,
        change: TokenChange,
    ) -> Result<i64, ResponseError> {
        let logins = &self.runtime.security.logins;
        if !logins.has_tokens() {
            return Err(ResponseError::DelegationTokenAuthDisabled);
        }
        let id =
            decisions.image().tokens().keys().find(|id| logins.hmac(id).is_some_and(|own| own.matches(hmac))).cloned();
        let id = id.ok_or(ResponseError::DelegationTokenNotFound)?;
        decisions.decide(|controller, _| controller.change_token(&id, requester, change, wall_ms()))?
    }

    /// Deletes expired tokens regularly, while this controller is the active one.
    pub(super) async fn remove_expired_tokens(self: Arc<Self>) {
        loop {
            time::sleep(self.runtime.config.duration("delegation.token.expiry.check.interval.ms")).await;
            let remove = |decisions: &mut Decisions<'_>| {
                // If this fails, the next round removes the tokens.
                let _ = decisions.decide(|controller, _| controller.remove_expired_tokens(wall_ms()));
                None
            };
            if let Some(active) = self.active().await {
                active.ask(&(), Box::new(remove)).get().await;
            }
        }
    }
}

/// Limits a period from a request to `longest`. A period that is not positive asks for the longest.
fn at_most(asked: i64, longest: i64) -> i64 {
    if asked > 0 { asked.min(longest) } else { longest }
}

fn create_acls(
    decisions: &mut Decisions<'_>,
    request: &CreateAclsRequest,
) -> Result<CreateAclsResponse, ResponseError> {
    let (mut valid, mut results) = (Vec::new(), Vec::new());
    for creation in &request.creations {
        // Kafka cannot even represent an ACL for any resource, operation or permission.
        let [kind, pattern] = [creation.resource_type, creation.resource_pattern_type];
        if [kind, pattern, creation.operation, creation.permission_type].contains(&1) || pattern == 2 {
            return Err(ResponseError::UnknownServerError);
        }
        let acl = acls::created(creation).ok_or("The ACL has an unknown type or operation");
        let result = AclCreationResult::default();
        results.push(match acl.and_then(|acl| acl.flaw().map_or(Ok(acl), Err)) {
            Ok(acl) => {
                valid.push((random::uuid().as_u128(), acl));
                result
            }
            Err(why) => result
                .with_error_code(ResponseError::InvalidRequest.code())
                .with_error_message(Some(StrBytes::from_static_str(why))),
        });
    }
    decisions.decide(|controller, _| controller.create_acls(&valid))??;
    Ok(CreateAclsResponse::default().with_results(results))
}

fn delete_acls(
    decisions: &mut Decisions<'_>,
    request: &DeleteAclsRequest,
) -> Result<DeleteAclsResponse, ResponseError> {
    let filters: Vec<_> = request.filters.iter().map(acls::filter).collect();
    let deleted = decisions.decide(|controller, _| controller.delete_acls(&filters))??;
    let result = |(filter, deleted): (_, Vec<_>)| match (DeleteAclsFilterResult::default(), acls::is_known(filter)) {
        (result, true) => {
            result.with_error_message(None).with_matching_acls(deleted.iter().map(acls::deleted).collect())
        }
        (result, false) => result
            .with_error_code(ResponseError::InvalidRequest.code())
            .with_error_message(Some(StrBytes::from_static_str("The filter has an unknown type or operation"))),
    };
    Ok(DeleteAclsResponse::default().with_filter_results(filters.iter().zip(deleted).map(result).collect()))
}

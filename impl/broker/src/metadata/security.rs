//! Changes ACLs, SCRAM credentials and delegation tokens for clients: the controller decides, and this broker learns
//! the outcome before it responds, so that the client's next request or login finds it.

use bellwether_core::{ControllerLogEnd, MetadataImage};
use bellwether_env::time;
use bellwether_security::sasl::Mechanism;
use bellwether_security::sasl::scram::Hash;
use bellwether_wire::messages::DescribeClusterRequest;
use bellwether_wire::{RequestKind, ResponseError, ResponseKind};

use super::{EndpointType, KNOWN_WITHIN, LOG_END_TAG, Metadata, for_controller, not_controller, tokens};
use crate::access::acls;
use crate::net::RequestContext;

/// Whether a request is for [`Metadata::change_security`].
pub(crate) fn changes_security(body: &RequestKind) -> bool {
    use RequestKind::*;
    matches!(body, CreateAcls(_) | DeleteAcls(_) | AlterUserScramCredentials(_))
        || matches!(body, CreateDelegationToken(_) | RenewDelegationToken(_) | ExpireDelegationToken(_))
}

/// Whether Kafka's brokers forward this request, so that the controller authorizes it.
pub(crate) fn is_forwarded(version: i16, body: &RequestKind) -> bool {
    use RequestKind::{CreatePartitions, CreateTopics, DeleteTopics};
    matches!(body, CreateTopics(_) | DeleteTopics(_) | CreatePartitions(_))
        || changes_security(body)
        || for_controller(version, body).is_some()
}

impl Metadata {
    /// Waits until this broker has the ACLs that the controller has now, but only briefly. A client may have just
    /// changed them through another broker. deviation[security.broker-authorizes]
    pub(crate) async fn learn_acls(&self) {
        let catch_up = async {
            let request = DescribeClusterRequest::default().with_endpoint_type(EndpointType::Controller as i8);
            let ResponseKind::DescribeCluster(response) = self.controller.call(1, request).await.ok()? else {
                return None;
            };
            let end = ControllerLogEnd::decode(response.unknown_tagged_fields.get(&LOG_END_TAG)?)?.offset();
            self.followed.subscribe().wait_for(|followed| followed.end >= end).await.ok().map(drop)
        };
        let _ = time::timeout(KNOWN_WITHIN, catch_up).await;
    }

    /// `None` closes the connection.
    pub(crate) async fn change_security(
        &self,
        context: &RequestContext,
        mut body: RequestKind,
    ) -> Option<ResponseKind> {
        let requester = &context.session.principal.text;
        let version = match body {
            RequestKind::CreateAcls(_) | RequestKind::DeleteAcls(_) => 3,
            RequestKind::AlterUserScramCredentials(_) => 0,
            _ => match tokens::objection(context, &body) {
                Some(error) => {
                    return Some(tokens::in_version(context.version, tokens::refusal(&body, requester, error)?));
                }
                None => tokens::name_requester(&mut body, requester)?,
            },
        };
        let response = match self.controller.call(version, body.clone()).await {
            Ok(response) if response.api_key() == body.api_key() => response,
            _ => tokens::refusal(&body, requester, ResponseError::NotController).or_else(|| not_controller(&body))?,
        };
        self.known(|image| self.shows(image, &body, &response)).await;
        Some(tokens::in_version(context.version, response))
    }

    /// Whether the image already has the changes that the response reports.
    fn shows(&self, image: &MetadataImage, request: &RequestKind, response: &ResponseKind) -> bool {
        use {RequestKind as Asked, ResponseKind as Answered};
        let expiry = |hmac: &[u8]| {
            let is_it = |id: &str| self.runtime.security.logins.hmac(id).is_some_and(|own| own.matches(hmac));
            image.tokens().values().find(|token| is_it(&token.id)).map(|token| token.expires)
        };
        match (request, response) {
            (Asked::CreateAcls(asked), Answered::CreateAcls(answered)) => {
                let created =
                    asked.creations.iter().zip(&answered.results).filter(|(_, result)| result.error_code == 0);
                created.filter_map(|(creation, _)| acls::created(creation)).all(|acl| image.acls().contains(&acl))
            }
            (_, Answered::DeleteAcls(answered)) => {
                let deleted = answered.filter_results.iter().flat_map(|result| &result.matching_acls);
                deleted.filter_map(acls::of_deleted).all(|acl| !image.acls().contains(&acl))
            }
            (Asked::AlterUserScramCredentials(asked), Answered::AlterUserScramCredentials(answered)) => {
                let salt = |user: &str, code| {
                    Some(&image.scram_keys(user, Mechanism::Scram(Hash::of(code)?).name())?.salt[..])
                };
                let failed: std::collections::BTreeSet<_> =
                    answered.results.iter().filter(|one| one.error_code != 0).map(|one| &one.user).collect();
                asked.deletions.iter().all(|one| failed.contains(&one.name) || salt(&one.name, one.mechanism).is_none())
                    && asked
                        .upsertions
                        .iter()
                        .all(|one| failed.contains(&one.name) || salt(&one.name, one.mechanism) == Some(&one.salt))
            }
            (_, Answered::CreateDelegationToken(answered)) => {
                answered.error_code != 0 || image.tokens().contains_key(&*answered.token_id)
            }
            (Asked::RenewDelegationToken(asked), Answered::RenewDelegationToken(answered)) => {
                answered.error_code != 0
                    || expiry(&asked.hmac).is_none_or(|expires| expires == answered.expiry_timestamp_ms)
            }
            (Asked::ExpireDelegationToken(asked), Answered::ExpireDelegationToken(answered)) => {
                answered.error_code != 0
                    || expiry(&asked.hmac).is_none_or(|expires| expires == answered.expiry_timestamp_ms)
            }
            _ => true,
        }
    }
}

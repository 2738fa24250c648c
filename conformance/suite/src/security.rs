//! The part that checks authentication and authorization. It exists only for a client with TLS or SASL.

use std::time::Duration;

use bellwether_client::{Acks, Client, ClientConfig, ClientError, ClientSecurity, LATEST, ResponseError};
use bellwether_env::time;
use bellwether_wire::messages::create_acls_request::AclCreation;
use bellwether_wire::messages::delete_acls_request::DeleteAclsFilter;
use bellwether_wire::messages::metadata_request::MetadataRequestTopic;
use bellwether_wire::messages::{CreateAclsRequest, DeleteAclsRequest, MetadataRequest, TopicName};
use bellwether_wire::{ResponseKind, batch};
use futures_util::future::LocalBoxFuture;

use crate::Options;
use crate::report::{Check, NotPassed};
use crate::target::{PAUSE, Target, checked, text};

const NO_TLS: &str = "security.without-tls";
const NO_LOGIN: &str = "security.without-login";
const WRONG_LOGIN: &str = "security.wrong-credential";
const DENIAL: &str = "security.deny-wins";

/// Kafka's numbers for the parts of an ACL.
const ANY: i8 = 1;
const TOPIC: i8 = 2;
const LITERAL: i8 = 3;
const ALL: i8 = 2;
const WRITE: i8 = 4;
const DENY: i8 = 2;
const ALLOW: i8 = 3;

pub(crate) fn checks() -> Vec<Check> {
    vec![
        Check::new(NO_TLS, "No broker gives its metadata to a client without TLS.", &[]),
        Check::new(NO_LOGIN, "No broker gives its metadata to a client that has not logged in.", &["KIP-43"]),
        Check::new(WRONG_LOGIN, "Each broker refuses an unknown user, and says so.", &["KIP-152"]),
        Check::new(
            DENIAL,
            "A write that one ACL allows and another denies is refused, and is not stored.",
            &["access.deny-wins"],
        ),
    ]
}

/// What a client with these options lacks for a check, if anything. For example, `security.without-tls` needs TLS.
pub(crate) fn lacking(id: &str, options: &Options) -> Option<&'static str> {
    let protocol = options.client.security.protocol();
    match id {
        NO_TLS if !protocol.tls => Some("TLS"),
        NO_LOGIN | WRONG_LOGIN if !protocol.sasl => Some("SASL"),
        DENIAL if !protocol.tls && !protocol.sasl => Some("TLS or SASL"),
        _ => None,
    }
}

pub(crate) fn run(target: &Target) -> LocalBoxFuture<'_, Vec<Check>> {
    Box::pin(async move {
        let (options, mut done) = (&target.options, Vec::new());
        let own = &options.client.security;
        let is_due = |check: &Check| lacking(&check.id, options).is_none() && options.selects(&check.id);
        for check in checks().into_iter().filter(is_due) {
            let began = time::now();
            let outcome = match check.id.as_str() {
                _ if options.is_stopped() => Err(NotPassed::stopped()),
                NO_TLS => refuses(target, ClientSecurity::default(), false).await,
                NO_LOGIN => refuses(target, own.without_login(), false).await,
                WRONG_LOGIN => refuses(target, own.with_wrong_credential().unwrap_or_default(), true).await,
                _ => denial(target).await,
            };
            done.push(Check { duration: began.elapsed(), ..check.with(outcome.map(|()| None)) });
        }
        done
    })
}

/// Checks that each broker refuses a client with this `security`. The real client must reach the same broker, or the
/// refusal proves nothing.
async fn refuses(target: &Target, security: ClientSecurity, must_say_why: bool) -> Result<(), NotPassed> {
    let config = ClientConfig { security, retry_timeout: Duration::ZERO, ..target.options.client.clone() };
    for (node, address) in &target.brokers {
        match Client::connect(std::slice::from_ref(address), config.clone()).await {
            Ok(_) => return Err(NotPassed::failed(format!("broker {node} has returned its metadata"))),
            Err(error) if must_say_why && !error.is_refusal() => {
                return Err(NotPassed::failed(format!(
                    "broker {node} does not say that the login has failed: {error}"
                )));
            }
            Err(_) => {}
        }
        let request = MetadataRequest::default().with_topics(Some(Vec::new()));
        let responded = target.client.sibling().call_broker(*node, request).await;
        responded
            .map_err(|error| NotPassed::incomplete(format!("broker {node} does not respond to any client: {error}")))?;
    }
    Ok(())
}

/// Checks that a DENY wins over an ALLOW. The ACLs cover only a topic of this run, and are removed afterwards.
async fn denial(target: &Target) -> Result<(), NotPassed> {
    let topic = target.topic(&target.client, "denied", 1, &[]).await?;
    let acl = |operation, permission| {
        let acl = AclCreation::default()
            .with_resource_type(TOPIC)
            .with_resource_name(text(&topic))
            .with_resource_pattern_type(LITERAL);
        acl.with_principal(text("User:*"))
            .with_host(text("*"))
            .with_operation(operation)
            .with_permission_type(permission)
    };
    let request = CreateAclsRequest::default().with_creations(vec![acl(ALL, ALLOW), acl(WRITE, DENY)]);
    let created = match target.client.call_broker(target.controller(), request).await {
        Ok(ResponseKind::CreateAcls(response)) => {
            response.results.iter().try_for_each(|one| checked("CreateAcls", one.error_code))
        }
        Ok(_) => Err(ClientError::Incomplete("CreateAcls".into())),
        Err(error @ ClientError::Version { .. }) => return Err(error.into()),
        // The ACLs may exist although the response is lost, so they are removed below.
        Err(error) => Err(error),
    };
    let outcome = match created.as_ref().map_err(ClientError::broker_error) {
        Err(Some(ResponseError::SecurityDisabled)) => return Err(NotPassed::not_offered("it has no authorizer")),
        Err(Some(ResponseError::ClusterAuthorizationFailed)) => {
            return Err(NotPassed::not_run("this client may not create ACLs"));
        }
        _ => {
            target
                .options
                .within(2 * target.timeout(), async {
                    created?;
                    write_is_refused(target, &topic).await
                })
                .await
        }
    };
    let removed = remove_acls(target, &topic).await;
    removed.map_err(|error| NotPassed::failed(format!("the ACLs of {topic} may be left: {error}"))).and(outcome)
}

async fn write_is_refused(target: &Target, topic: &str) -> Result<(), NotPassed> {
    let deadline = time::now() + target.timeout().min(Duration::from_secs(5));
    for node in target.brokers.keys() {
        while claims_to_allow_writes(target, *node, topic).await? {
            if time::now() >= deadline {
                return Err(NotPassed::not_run(format!(
                    "broker {node} says that this client may still write: is it a super user?"
                )));
            }
            time::sleep(PAUSE).await;
        }
    }
    let client = target.client.sibling();
    client.refresh(&[topic]).await?;
    let records = batch::build(&[(None, Some("denied".into()), -1)], batch::NO_PRODUCER_ID, -1, -1);
    match client.produce_batch(topic, 0, Acks::All, records).await {
        Err(error) if error.broker_error() == Some(ResponseError::TopicAuthorizationFailed) => {}
        Err(error) => return Err(NotPassed::failed(format!("the error is not TOPIC_AUTHORIZATION_FAILED: {error}"))),
        Ok(_) => return Err(NotPassed::failed("the write was acknowledged")),
    }
    match client.list_offset(topic, 0, LATEST).await? {
        0 => Ok(()),
        _ => Err(NotPassed::failed("the write was refused, but is in the log")),
    }
}

async fn claims_to_allow_writes(target: &Target, node: i32, topic: &str) -> Result<bool, NotPassed> {
    let topics = vec![MetadataRequestTopic::default().with_name(Some(TopicName(text(topic))))];
    let request = MetadataRequest::default().with_topics(Some(topics)).with_include_topic_authorized_operations(true);
    let ResponseKind::Metadata(response) = target.client.call_broker(node, request).await? else {
        return Err(ClientError::Incomplete("Metadata".into()).into());
    };
    match response.topics.first().map(|topic| topic.topic_authorized_operations) {
        None | Some(i32::MIN) => Err(NotPassed::not_offered("it does not tell a topic's authorized operations")),
        Some(operations) => Ok(operations & (1 << WRITE) != 0),
    }
}

async fn remove_acls(target: &Target, topic: &str) -> Result<(), ClientError> {
    let filter =
        DeleteAclsFilter::default().with_resource_type_filter(TOPIC).with_resource_name_filter(Some(text(topic)));
    let filter = filter.with_pattern_type_filter(LITERAL).with_principal_filter(None).with_host_filter(None);
    let request = DeleteAclsRequest::default().with_filters(vec![filter.with_operation(ANY).with_permission_type(ANY)]);
    match target.retry(|| target.client.call_broker(target.controller(), request.clone())).await? {
        ResponseKind::DeleteAcls(response) => {
            response.filter_results.iter().try_for_each(|one| checked("DeleteAcls", one.error_code))
        }
        _ => Err(ClientError::Incomplete("DeleteAcls".into())),
    }
}

//! Removes what a run has created: open transactions first, then groups, then topics.
//!
//! Every name comes from [`ours`], so nothing without the run's prefix can be touched.

use std::collections::BTreeSet;
use std::time::Duration;

use bellwether_client::{ClientError, ResponseError, TransactionProtocol, TransactionalProducer};
use bellwether_env::time;
use bellwether_trace::NodeId;
use bellwether_wire::messages::leave_group_request::MemberIdentity;
use bellwether_wire::messages::{
    ConsumerGroupDescribeRequest, ConsumerGroupHeartbeatRequest, DeleteGroupsRequest, DeleteTopicsRequest,
    DescribeGroupsRequest, GroupId, LeaveGroupRequest, ListGroupsRequest, ListTransactionsRequest, MetadataRequest,
    ShareGroupDescribeRequest, ShareGroupHeartbeatRequest, TopicName,
};
use bellwether_wire::{ApiKey, ResponseKind};
use futures_util::future::LocalBoxFuture;

use crate::report::{Check, CheckStatus, NotPassed};
use crate::target::{PAUSE, Target, checked, text};

/// The states of a transaction that has not ended.
const OPEN: [&str; 3] = ["Ongoing", "PrepareCommit", "PrepareAbort"];
/// Long enough for a healthy cluster to show that a deletion has taken effect.
const MOMENT: Duration = Duration::from_secs(3);

pub(crate) fn check() -> Check {
    Check::new("cluster.cleanup", "The topics, groups and open transactions of this run can be removed.", &[])
}

pub(crate) fn run(target: &Target) -> LocalBoxFuture<'_, Check> {
    Box::pin(async move {
        let began = time::now();
        // After one step has used up the timeout, the later ones try only for a moment.
        let mut timeout = target.timeout();
        let outcomes = [
            until_gone(target, &mut timeout, "open transactions", async || transactions(target).await).await,
            until_gone(target, &mut timeout, "groups", async || groups(target).await).await,
            until_gone(target, &mut timeout, "topics", async || topics(target).await).await,
        ];
        let not_passed: Vec<NotPassed> = outcomes.into_iter().filter_map(Result::err).collect();
        let why = not_passed.iter().map(|not_passed| not_passed.why.as_str()).collect::<Vec<_>>().join("; ");
        let result = match not_passed.iter().max_by_key(|not_passed| not_passed.outcome == CheckStatus::Failed).cloned()
        {
            Some(mut worst) => {
                worst.why = format!("{why}. Their names begin with {}", target.prefix);
                // The user needs the prefix, so this failure never joins that of another check.
                worst.cause = None;
                Err(worst)
            }
            None => Ok(None),
        };
        Check { duration: began.elapsed(), ..check().with(result) }
    })
}

/// Repeats `round` until nothing is left. A round removes what it finds, and returns how many things it found.
async fn until_gone(
    target: &Target,
    timeout: &mut Duration,
    what: &str,
    round: impl AsyncFn() -> Result<usize, ClientError>,
) -> Result<(), NotPassed> {
    let deadline = time::now() + *timeout;
    loop {
        let mut not_passed = match time::timeout(*timeout + 2 * target.options.client.request_timeout, round()).await {
            Ok(Ok(0)) => return Ok(()),
            Ok(Ok(count)) => NotPassed::failed(format!("{count} are still there")),
            Ok(Err(error)) => error.into(),
            Err(_) => NotPassed::failed("the cluster does not respond"),
        };
        if not_passed.outcome != CheckStatus::Failed || time::now() >= deadline {
            if not_passed.outcome == CheckStatus::Failed {
                *timeout = MOMENT.min(*timeout);
            }
            not_passed.why = format!("{what} may be left: {}", not_passed.why);
            return Err(not_passed);
        }
        time::sleep(PAUSE).await;
        let _ = target.client.refresh(&[]).await;
    }
}

fn ours<'a>(target: &Target, names: impl IntoIterator<Item = &'a str>) -> BTreeSet<String> {
    names.into_iter().filter(|name| name.starts_with(&target.prefix)).map(str::to_owned).collect()
}

fn live_brokers(target: &Target) -> Vec<NodeId> {
    target.client.metadata().brokers.keys().copied().collect()
}

fn incomplete(api: &str) -> ClientError {
    ClientError::Incomplete(api.to_owned())
}

/// Aborts the run's open transactions, by getting a new epoch for each of their transactional ids.
async fn transactions(target: &Target) -> Result<usize, ClientError> {
    let used = target.created().transactional_ids.clone();
    let (mut ongoing, mut ending) = (BTreeSet::new(), 0);
    if target.transactions.is_err() {
        return Ok(0);
    } else if target.offers(&[ApiKey::ListTransactions]).is_err() {
        ongoing = ours(target, used.iter().map(String::as_str));
    } else {
        for node in live_brokers(target) {
            let request = ListTransactionsRequest::default().with_state_filters(OPEN.map(text).into());
            let ResponseKind::ListTransactions(response) = target.client.call_broker(node, request).await? else {
                return Err(incomplete("ListTransactions"));
            };
            checked("ListTransactions", response.error_code)?;
            let in_state = |states: &[&str]| {
                let listed = response
                    .transaction_states
                    .iter()
                    .filter(|listed| states.contains(&listed.transaction_state.as_str()));
                ours(target, listed.map(|listed| listed.transactional_id.as_str()))
            };
            ongoing.extend(in_state(&OPEN[..1]));
            ending += in_state(&OPEN).len();
        }
    }
    for id in ongoing {
        let timeout = Duration::from_secs(10);
        TransactionalProducer::new(&target.client, &id, TransactionProtocol::Older, timeout).init().await?;
    }
    Ok(ending)
}

async fn groups(target: &Target) -> Result<usize, ClientError> {
    if target.groups.is_err() || target.created().groups.len() < 2 {
        return Ok(0);
    }
    let mut count = 0;
    for node in live_brokers(target) {
        let ResponseKind::ListGroups(response) = target.client.call_broker(node, ListGroupsRequest::default()).await?
        else {
            return Err(incomplete("ListGroups"));
        };
        checked("ListGroups", response.error_code)?;
        let groups = ours(target, response.groups.iter().map(|group| group.group_id.as_str()));
        if groups.is_empty() {
            continue;
        }
        count += groups.len();
        let request =
            DeleteGroupsRequest::default().with_groups_names(groups.iter().map(|name| GroupId(text(name))).collect());
        let ResponseKind::DeleteGroups(response) = target.client.call_broker(node, request).await? else {
            return Err(incomplete("DeleteGroups"));
        };
        let busy = response.results.iter().filter(|result| result.error_code == ResponseError::NonEmptyGroup.code());
        for group in ours(target, busy.map(|result| result.group_id.as_str())) {
            remove_members(target, node, GroupId(text(&group))).await?;
        }
    }
    Ok(count)
}

/// Empties a group, by sending a leave request on behalf of each member.
async fn remove_members(target: &Target, node: NodeId, group: GroupId) -> Result<(), ClientError> {
    let client = &target.client;
    if target.consumer_protocol.is_ok() && target.offers(&[ApiKey::ConsumerGroupDescribe]).is_ok() {
        let request = ConsumerGroupDescribeRequest::default().with_group_ids(vec![group.clone()]);
        if let ResponseKind::ConsumerGroupDescribe(response) = client.call_broker(node, request).await? {
            for member in response.groups.into_iter().flat_map(|described| described.members) {
                let leave = ConsumerGroupHeartbeatRequest::default().with_group_id(group.clone()).with_member_epoch(-1);
                client
                    .call_broker(node, leave.with_member_id(member.member_id).with_instance_id(member.instance_id))
                    .await?;
            }
        }
    }
    if target.offers(&[ApiKey::ShareGroupDescribe]).is_ok() {
        let request = ShareGroupDescribeRequest::default().with_group_ids(vec![group.clone()]);
        if let ResponseKind::ShareGroupDescribe(response) = client.call_broker(node, request).await? {
            for member in response.groups.into_iter().flat_map(|described| described.members) {
                let leave = ShareGroupHeartbeatRequest::default().with_group_id(group.clone()).with_member_epoch(-1);
                client.call_broker(node, leave.with_member_id(member.member_id)).await?;
            }
        }
    }
    let request = DescribeGroupsRequest::default().with_groups(vec![group.clone()]);
    let ResponseKind::DescribeGroups(response) = client.call_broker(node, request).await? else {
        return Err(incomplete("DescribeGroups"));
    };
    let members = response.groups.into_iter().flat_map(|described| described.members);
    let members: Vec<_> = members.map(|member| MemberIdentity::default().with_member_id(member.member_id)).collect();
    if !members.is_empty() {
        client.call_broker(node, LeaveGroupRequest::default().with_group_id(group).with_members(members)).await?;
    }
    Ok(())
}

async fn topics(target: &Target) -> Result<usize, ClientError> {
    let mut topics = BTreeSet::new();
    for node in live_brokers(target) {
        let request = MetadataRequest::default().with_topics(None).with_allow_auto_topic_creation(false);
        let ResponseKind::Metadata(response) = target.client.call_broker(node, request).await? else {
            return Err(incomplete("Metadata"));
        };
        topics.extend(ours(target, response.topics.iter().filter_map(|topic| Some(topic.name.as_ref()?.as_str()))));
    }
    if topics.is_empty() {
        return Ok(0);
    }
    let names = topics.iter().map(|name| TopicName(text(name))).collect();
    let timeout = i32::try_from(target.options.client.request_timeout.as_millis()).unwrap_or(i32::MAX);
    let request = DeleteTopicsRequest::default().with_topic_names(names).with_timeout_ms(timeout);
    let ResponseKind::DeleteTopics(response) = target.client.call_broker(target.controller(), request).await? else {
        return Err(incomplete("DeleteTopics"));
    };
    // A broker may still list a topic that an earlier round has deleted.
    let mut refused =
        response.responses.iter().filter(|topic| topic.error_code != ResponseError::UnknownTopicOrPartition.code());
    refused.try_for_each(|topic| checked("DeleteTopics", topic.error_code))?;
    Ok(topics.len())
}

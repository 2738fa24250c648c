//! The classic protocol: join, let the leader assign partitions, send heartbeats, and rejoin for each rebalance (eager
//! protocol).

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bellwether_env::task::Boxed;
use bellwether_trace::IntoMap as _;
use bellwether_wire::coordinator::{ConsumerAssignment, Partitions, Subscription};
use bellwether_wire::messages::join_group_request::JoinGroupRequestProtocol;
use bellwether_wire::messages::leave_group_request::MemberIdentity;
use bellwether_wire::messages::sync_group_request::SyncGroupRequestAssignment;
use bellwether_wire::messages::{
    HeartbeatRequest, JoinGroupRequest, JoinGroupResponse, LeaveGroupRequest, SyncGroupRequest,
};
use bellwether_wire::{RequestKind, ResponseError, ResponseKind};
use bytes::{BufMut, Bytes, BytesMut};

use super::assignors::{Counts, Subscriptions};
use super::{Assignor, Change, Member, milliseconds, text};
use crate::ClientError;
use crate::request::group_id;

/// `ConsumerProtocol.PROTOCOL_TYPE`.
pub(super) const CONSUMER: &str = "consumer";
/// Extra time to wait for a join, beyond the rebalance timeout (`AbstractCoordinator.JOIN_GROUP_TIMEOUT_LAPSE`).
const LAPSE: Duration = Duration::from_secs(5);

impl Member {
    pub(super) fn heartbeat(&mut self) -> Boxed<'_, Result<Change, ClientError>> {
        Box::pin(async move {
            let request = HeartbeatRequest::default()
                .with_group_id(group_id(&self.config.group))
                .with_generation_id(self.epoch)
                .with_member_id(text(&self.id))
                .with_group_instance_id(self.config.instance.as_deref().map(text));
            let ResponseKind::Heartbeat(response) =
                self.call(request.into(), self.client.config().request_timeout).await?.1
            else {
                return Err(ClientError::Incomplete("Heartbeat".into()));
            };
            match ResponseError::try_from_code(response.error_code) {
                // Give up all partitions and rejoin.
                Some(ResponseError::RebalanceInProgress) => {
                    self.revoke();
                    Ok(Change::Assigned(BTreeSet::new()))
                }
                Some(error) if self.is_out(error) => Ok(Change::Lost),
                _ => self.checked("Heartbeat", response.error_code).map(|()| Change::None),
            }
        })
    }

    /// Tries once to join the next generation.
    pub(super) fn join(&mut self) -> Boxed<'_, Result<Change, ClientError>> {
        Box::pin(async move {
            let protocol = |assignor: &Assignor| {
                JoinGroupRequestProtocol::default()
                    .with_name(text(assignor.name()))
                    .with_metadata(subscription(&self.topics, *assignor))
            };
            let request = JoinGroupRequest::default()
                .with_group_id(group_id(&self.config.group))
                .with_session_timeout_ms(milliseconds(self.config.session_timeout))
                .with_rebalance_timeout_ms(milliseconds(self.config.rebalance_timeout))
                .with_member_id(text(&self.id))
                .with_group_instance_id(self.config.instance.as_deref().map(text))
                .with_protocol_type(text(CONSUMER))
                .with_protocols(self.assignors.iter().map(protocol).collect());
            let timeout = self.client.config().request_timeout.max(self.config.rebalance_timeout + LAPSE);
            let ResponseKind::JoinGroup(response) = self.call(request.into(), timeout).await?.1 else {
                return Err(ClientError::Incomplete("JoinGroup".into()));
            };
            match ResponseError::try_from_code(response.error_code) {
                Some(ResponseError::MemberIdRequired) => {
                    self.id = response.member_id.to_string();
                    Ok(Change::None)
                }
                Some(error) if self.is_out(error) => Ok(Change::None),
                Some(_) => self.checked("JoinGroup", response.error_code).map(|()| Change::None),
                None => {
                    self.id = response.member_id.to_string();
                    let before = std::mem::replace(&mut self.epoch, response.generation_id);
                    // No member has an assignment until the leader sends it.
                    self.repeat_generation(before, response.leader == response.member_id && !response.skip_assignment)
                        .await;
                    self.sync(response).await
                }
            }
        })
    }

    /// Sends the assignment if this member is the leader, and receives its own part.
    async fn sync(&mut self, joined: JoinGroupResponse) -> Result<Change, ClientError> {
        let members = subscriptions(&joined);
        self.shared = members.values().flat_map(|member| &member.topics).map(|topic| (topic.clone(), None)).into_map();
        let leads = joined.leader == joined.member_id && !joined.skip_assignment;
        let chosen = self.assignors.iter().find(|assignor| joined.protocol_name.as_deref() == Some(assignor.name()));
        let assignor = chosen.copied().unwrap_or(Assignor::Range);
        let assignments = match leads {
            true => assignments(&joined, assignor.assign(&members, &self.count_partitions().await?))?,
            false => Vec::new(),
        };
        let request = SyncGroupRequest::default()
            .with_group_id(group_id(&self.config.group))
            .with_generation_id(self.epoch)
            .with_member_id(text(&self.id))
            .with_group_instance_id(self.config.instance.as_deref().map(text))
            .with_protocol_type(Some(text(CONSUMER)))
            .with_protocol_name(Some(text(assignor.name())))
            .with_assignments(assignments);
        let timeout = self.client.config().request_timeout.max(self.config.rebalance_timeout + LAPSE);
        let ResponseKind::SyncGroup(response) = self.call(request.into(), timeout).await?.1 else {
            return Err(ClientError::Incomplete("SyncGroup".into()));
        };
        match ResponseError::try_from_code(response.error_code) {
            Some(error) if self.is_out(error) => return Ok(Change::None),
            _ => self.checked("SyncGroup", response.error_code)?,
        }
        let assigned = ConsumerAssignment::decode(&response.assignment);
        self.assigned = assigned.map_err(|_| ClientError::Incomplete("SyncGroup: the assignment".into()))?.partitions;
        self.joined = true;
        Ok(Change::Assigned(self.assigned.get(&self.config.topic).cloned().unwrap_or_default()))
    }

    /// Looks up how many partitions each topic of the group has.
    async fn count_partitions(&mut self) -> Result<Counts, ClientError> {
        let metadata = self.client.refresh(&Vec::from_iter(self.shared.keys().map(String::as_str))).await?;
        let count = |topic| metadata.topics.get(topic).map_or(0, |topic| topic.partitions.len());
        Ok(self.shared.iter_mut().map(|(topic, known)| (topic.clone(), *known.insert(count(topic)))).into_map())
    }

    /// Whether an error means that the member must rejoin. The member keeps its id, unless the error is
    /// UNKNOWN_MEMBER_ID.
    fn is_out(&mut self, error: ResponseError) -> bool {
        let out =
            [ResponseError::UnknownMemberId, ResponseError::IllegalGeneration, ResponseError::RebalanceInProgress];
        if !out.contains(&error) {
            return false;
        }
        self.revoke();
        if error == ResponseError::UnknownMemberId {
            self.id.clear();
        }
        true
    }

    pub(super) async fn leave_group(&mut self) -> Result<(), ClientError> {
        let member = MemberIdentity::default().with_member_id(text(&self.id));
        let request =
            LeaveGroupRequest::default().with_group_id(group_id(&self.config.group)).with_members(vec![member]);
        let timeout = self.client.config().request_timeout;
        let ResponseKind::LeaveGroup(response) = self.call(request.into(), timeout).await?.1 else {
            return Err(ClientError::Incomplete("LeaveGroup".into()));
        };
        self.checked("LeaveGroup", response.error_code)
    }
}

/// `ConsumerProtocolSubscription`: the topics, and no user data. The cooperative protocol needs version 1, which lists the
/// partitions that a member owns (KIP-429): without that list, a leader that uses librdkafka crashes. Ours is empty,
/// because this member gives up all partitions before it joins.
fn subscription(topics: &BTreeSet<String>, assignor: Assignor) -> Bytes {
    let lists_owned = assignor == Assignor::CooperativeSticky;
    let mut bytes = BytesMut::new();
    bytes.put_i16(lists_owned.into());
    bytes.put_i32(topics.len() as i32);
    for topic in topics {
        bytes.put_i16(topic.len() as i16);
        bytes.put_slice(topic.as_bytes());
    }
    bytes.put_i32(-1);
    if lists_owned {
        bytes.put_i32(0);
    }
    bytes.freeze()
}

/// The version for a broker before Kafka 2.4, which may have no static members (KIP-345). None for any other broker.
pub(super) fn version_without_instances(request: &mut RequestKind, offered: &BTreeMap<i16, (i16, i16)>) -> Option<i16> {
    let first_with_instances = match request {
        RequestKind::JoinGroup(_) => 5,
        RequestKind::SyncGroup(_) | RequestKind::Heartbeat(_) | RequestKind::LeaveGroup(_) => 3,
        _ => return None,
    };
    let version =
        offered.get(&(request.api_key() as i16)).map(|(_, last)| *last).filter(|last| *last < first_with_instances)?;
    if let RequestKind::LeaveGroup(leave) = request {
        leave.member_id = leave.members.pop().unwrap_or_default().member_id;
    }
    Some(version)
}

/// What each member subscribes to. Only the leader is told.
fn subscriptions(joined: &JoinGroupResponse) -> Subscriptions {
    let mut members = Subscriptions::new();
    for member in &joined.members {
        let only_topics = |_| Subscription {
            topics: Subscription::topics(&member.metadata).unwrap_or_default(),
            ..Default::default()
        };
        members
            .insert(member.member_id.to_string(), Subscription::decode(&member.metadata).unwrap_or_else(only_topics));
    }
    members
}

/// The leader's assignment for each member of a generation.
fn assignments(
    joined: &JoinGroupResponse,
    mut assigned: BTreeMap<String, Partitions>,
) -> Result<Vec<SyncGroupRequestAssignment>, ClientError> {
    let row = |member: &bellwether_wire::messages::join_group_response::JoinGroupResponseMember| {
        let partitions = assigned.remove(member.member_id.as_str()).unwrap_or_default();
        let assignment = ConsumerAssignment { partitions, user_data: Bytes::new() }.encode(&member.metadata);
        let assignment = assignment.map_err(|_| ClientError::Incomplete("JoinGroup: a subscription".into()))?;
        Ok(SyncGroupRequestAssignment::default().with_member_id(member.member_id.clone()).with_assignment(assignment))
    };
    joined.members.iter().map(row).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_coordinator_can_decode_a_subscription() {
        let read = Subscription::decode(&subscription(&["orders".to_owned()].into(), Assignor::Range)).unwrap();
        assert_eq!(read, Subscription { topics: ["orders".to_owned()].into(), ..Subscription::default() });
    }

    #[test]
    fn a_member_leaves_a_broker_of_kafka_2_1_by_its_id() {
        let member = MemberIdentity::default().with_member_id(text("m"));
        let mut request = RequestKind::from(LeaveGroupRequest::default().with_members(vec![member]));
        let up_to = |last| BTreeMap::from([(bellwether_wire::ApiKey::LeaveGroup as i16, (0, last))]);
        assert_eq!(version_without_instances(&mut request, &up_to(3)), None);
        assert_eq!(version_without_instances(&mut request, &up_to(2)), Some(2));
        assert_eq!(request, LeaveGroupRequest::default().with_member_id(text("m")).into());
    }

    #[test]
    fn a_cooperative_subscription_lists_the_owned_partitions() {
        let bytes = subscription(&["t".to_owned()].into(), Assignor::CooperativeSticky);
        assert_eq!(bytes, &b"\0\x01\0\0\0\x01\0\x01t\xff\xff\xff\xff\0\0\0\0"[..]);
    }
}

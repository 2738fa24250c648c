//! The classic protocol: join, let the leader assign partitions, send heartbeats, and rejoin for each rebalance (eager
//! protocol).

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bellwether_wire::coordinator::{ConsumerAssignment, Partitions, Subscription};
use bellwether_wire::messages::join_group_request::JoinGroupRequestProtocol;
use bellwether_wire::messages::leave_group_request::MemberIdentity;
use bellwether_wire::messages::sync_group_request::SyncGroupRequestAssignment;
use bellwether_wire::messages::{
    HeartbeatRequest, JoinGroupRequest, JoinGroupResponse, LeaveGroupRequest, SyncGroupRequest,
};
use bellwether_wire::{ResponseError, ResponseKind};
use bytes::{BufMut, Bytes, BytesMut};

use super::{Change, Member, milliseconds, text};
use crate::groups::group_id;
use crate::{Client, ClientError};

/// `ConsumerProtocol.PROTOCOL_TYPE`, and the name of `RangeAssignor`.
pub(super) const CONSUMER: &str = "consumer";
pub(super) const RANGE: &str = "range";
/// Extra time to wait for a join, beyond the rebalance timeout (`AbstractCoordinator.JOIN_GROUP_TIMEOUT_LAPSE`).
const LAPSE: Duration = Duration::from_secs(5);

impl Member {
    pub(super) async fn heartbeat(&mut self) -> Result<Change, ClientError> {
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
    }

    /// Tries once to join the next generation.
    pub(super) async fn join(&mut self) -> Result<Change, ClientError> {
        let protocol =
            JoinGroupRequestProtocol::default().with_name(text(RANGE)).with_metadata(subscription(&self.topics));
        let request = JoinGroupRequest::default()
            .with_group_id(group_id(&self.config.group))
            .with_session_timeout_ms(milliseconds(self.config.session_timeout))
            .with_rebalance_timeout_ms(milliseconds(self.config.rebalance_timeout))
            .with_member_id(text(&self.id))
            .with_group_instance_id(self.config.instance.as_deref().map(text))
            .with_protocol_type(text(CONSUMER))
            .with_protocols(vec![protocol]);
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
    }

    /// Sends the assignment if this member is the leader, and receives its own part.
    async fn sync(&mut self, joined: JoinGroupResponse) -> Result<Change, ClientError> {
        let leads = joined.leader == joined.member_id && !joined.skip_assignment;
        let assignments = if leads { assignments(&self.client, &joined, &mut self.shared).await? } else { Vec::new() };
        let request = SyncGroupRequest::default()
            .with_group_id(group_id(&self.config.group))
            .with_generation_id(self.epoch)
            .with_member_id(text(&self.id))
            .with_group_instance_id(self.config.instance.as_deref().map(text))
            .with_protocol_type(Some(text(CONSUMER)))
            .with_protocol_name(Some(text(RANGE)))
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

/// `ConsumerProtocolSubscription`, version 0: the topics, and no user data.
fn subscription(topics: &BTreeSet<String>) -> Bytes {
    let mut bytes = BytesMut::new();
    bytes.put_i16(0);
    bytes.put_i32(topics.len() as i32);
    for topic in topics {
        bytes.put_i16(topic.len() as i16);
        bytes.put_slice(topic.as_bytes());
    }
    bytes.put_i32(-1);
    bytes.freeze()
}

/// The leader's assignment for each member of a generation. Notes in `shared` how many partitions each topic has.
async fn assignments(
    client: &Client,
    joined: &JoinGroupResponse,
    shared: &mut BTreeMap<String, usize>,
) -> Result<Vec<SyncGroupRequestAssignment>, ClientError> {
    let mut subscribed: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for member in &joined.members {
        for topic in Subscription::topics(&member.metadata).unwrap_or_default() {
            subscribed.entry(topic).or_default().push(member.member_id.to_string());
        }
    }
    let topics: Vec<&str> = subscribed.keys().map(String::as_str).collect();
    let metadata = client.refresh(&topics).await?;
    let counts = |topic: &String| metadata.topics.get(topic).map_or(0, |topic| topic.partitions.len());
    let mut assigned: BTreeMap<String, Partitions> = BTreeMap::new();
    for (topic, members) in &mut subscribed {
        members.sort();
        shared.insert(topic.clone(), counts(topic));
        for (member, partitions) in range(counts(topic), members) {
            assigned.entry(member.clone()).or_default().insert(topic.clone(), partitions);
        }
    }
    let row = |member: &bellwether_wire::messages::join_group_response::JoinGroupResponseMember| {
        let partitions = assigned.remove(member.member_id.as_str()).unwrap_or_default();
        let assignment = ConsumerAssignment { partitions, user_data: Bytes::new() }.encode(&member.metadata);
        let assignment = assignment.map_err(|_| ClientError::Incomplete("JoinGroup: a subscription".into()))?;
        Ok(SyncGroupRequestAssignment::default().with_member_id(member.member_id.clone()).with_assignment(assignment))
    };
    joined.members.iter().map(row).collect()
}

/// Assigns consecutive partitions to each member; the first members get one more if they do not divide evenly
/// (`RangeAssignor`).
fn range(partitions: usize, members: &[String]) -> impl Iterator<Item = (&String, BTreeSet<i32>)> {
    let (each, more) = (partitions / members.len().max(1), partitions % members.len().max(1));
    let start = move |index: usize| index * each + index.min(more);
    members.iter().enumerate().map(move |(index, member)| {
        (member, (start(index)..start(index + 1)).filter_map(|partition| i32::try_from(partition).ok()).collect())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_partition_is_assigned_to_one_member() {
        let members = ["a", "b", "c"].map(str::to_owned);
        let parts: Vec<Vec<i32>> = range(5, &members).map(|(_, part)| part.into_iter().collect()).collect();
        assert_eq!(parts, [vec![0, 1], vec![2, 3], vec![4]]);
        assert_eq!(range(1, &members).filter(|(_, part)| part.is_empty()).count(), 2);
    }

    #[test]
    fn a_coordinator_can_decode_a_subscription() {
        let read = Subscription::decode(&subscription(&["orders".to_owned()].into())).unwrap();
        assert_eq!(read, Subscription { topics: ["orders".to_owned()].into(), ..Subscription::default() });
    }
}

//! Ends the sessions of group members and of brokers.

use bellwether_trace::NodeId;
use bellwether_wire::ResponseError;
use bellwether_wire::messages::LeaveGroupRequest;
use bellwether_wire::messages::leave_group_request::MemberIdentity;
use futures_util::future::try_join_all;

use super::shares::SHARE;
use super::{Admin, MemberView, STEP, require, retry, succeeded, text};
use crate::error::Error;
use crate::target::NodeFault;

/// A choice among the members of a group.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Members {
    /// All members.
    All,
    /// The member with this member id or group.instance.id.
    Id(String),
    /// The members with this client.id.
    Client(String),
}

impl Members {
    fn include(&self, member: &MemberView) -> bool {
        match self {
            Members::All => true,
            Members::Id(id) => member.id == *id || member.instance_id.as_ref() == Some(id),
            Members::Client(id) => member.client_id == *id,
        }
    }
}

impl Admin {
    /// Removes members from a group of any protocol, as the end of their sessions would. Returns their ids.
    pub async fn end_sessions(&self, group: &str, which: &Members) -> Result<Vec<String>, Error> {
        self.any_node().await?;
        let mut members = retry(STEP, || self.group(group)).await?.members;
        members.retain(|member| which.include(member));
        if members.is_empty() {
            return Err(Error::NotFound(match which {
                Members::All => format!("group {group:?} has no members"),
                Members::Id(id) => format!("group {group:?} has no member {id:?}"),
                Members::Client(id) => format!("group {group:?} has no member with the client id {id:?}"),
            }));
        }
        let request = LeaveGroupRequest::default()
            .with_group_id(text(group))
            .with_members(members.iter().map(identity).collect());
        retry(STEP, || async {
            let group = self.group(group).await?;
            if group.protocol == SHARE {
                return try_join_all(members.iter().map(|member| self.leave_share_group(&group, &member.id)))
                    .await
                    .map(drop);
            }
            let response = self.ask(group.coordinator, request.clone()).await?;
            let gone = [ResponseError::UnknownMemberId.code(), ResponseError::FencedInstanceId.code()];
            let codes = response.members.iter().map(|member| member.error_code).chain([response.error_code]);
            codes.filter(|code| !gone.contains(code)).try_for_each(|code| succeeded("removing a member", code, None))
        })
        .await?;
        Ok(members.into_iter().map(|member| member.id).collect())
    }

    /// Pauses a broker until the controller has fenced it, then resumes it. Do not cancel the call, or the broker may
    /// stay paused.
    pub async fn end_broker_session(&self, node: NodeId) -> Result<(), Error> {
        self.check_node(node)?;
        self.check_own_nodes("ending a broker's session", &[node]).await?;
        let mut idle = self.idle();
        if idle.contains(&node) {
            return Err(Error::Refused(format!("node {node} is not running")));
        }
        idle.push(node);
        self.check_controller().await?;
        if self.running().len() == 1 || !retry(STEP, || self.quorum()).await?.survives(&idle) {
            return Err(Error::Refused(format!("without node {node}, too few nodes are running to end its session")));
        }
        self.target.apply(node, NodeFault::Pause).await?;
        let fenced = retry(STEP, || async {
            let metadata = self.metadata(Some(&[])).await;
            let known = metadata.fenced(node) && metadata.current().all(|(_, known)| !known.brokers.contains(&node));
            require(known, || format!("node {node} is not fenced; broker.session.timeout.ms may be too long"))
        })
        .await;
        fenced.and(self.target.heal(node, NodeFault::Pause).await)
    }
}

fn identity(member: &MemberView) -> MemberIdentity {
    let instance = member.instance_id.as_deref().map(text);
    MemberIdentity::default().with_member_id(text(&member.id)).with_group_instance_id(instance)
}

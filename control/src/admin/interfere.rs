//! Ways in which another client can interfere with a group member or a producer. A sweep uses them as faults.

use std::time::Duration;

use bellwether_wire::ResponseError;
use bellwether_wire::messages::join_group_request::JoinGroupRequestProtocol;
use bellwether_wire::messages::leave_group_request::MemberIdentity;
use bellwether_wire::messages::{
    DescribeGroupsRequest, DescribeTransactionsRequest, InitProducerIdRequest, JoinGroupRequest, LeaveGroupRequest,
};

use super::{Admin, Key, QUICK, SLOW, require, retry, succeeded, text};
use crate::error::Error;

/// The instance id of the member that causes a rebalance.
const TEMPORARY_MEMBER: &str = "bellwether-visitor";
/// The session and rebalance timeout of the temporary member, and the transaction timeout of the fencing producer.
const TIMEOUT_MS: i32 = 10_000;

impl Admin {
    /// Removes a member as the end of its session would. This also works for a member that has been given an id but has
    /// not finished joining.
    pub(crate) async fn remove_member(&self, group: &str, member: &str) -> Result<(), Error> {
        retry(SLOW, || async {
            match self.share_group(group).await? {
                Some(group) => self.leave_share_group(&group, member).await,
                None => self.leave(group, MemberIdentity::default().with_member_id(text(member))).await,
            }
        })
        .await
    }

    async fn leave(&self, group: &str, member: MemberIdentity) -> Result<(), Error> {
        let request = LeaveGroupRequest::default().with_group_id(text(group)).with_members(vec![member]);
        let response = self.ask(self.coordinator(&Key::Group(group.into())).await?, request).await?;
        let mut codes = response.members.iter().map(|member| member.error_code).chain([response.error_code]);
        codes.try_for_each(|code| succeeded("removing a member", code, None))
    }

    /// Makes a stable group of the classic protocol rebalance: one more member joins it, and leaves at once.
    pub(crate) async fn rebalance(&self, group: &str) -> Result<(), Error> {
        let node = self.coordinator(&Key::Group(group.into())).await?;
        let described = self.ask(node, DescribeGroupsRequest::default().with_groups(vec![text(group)])).await?;
        let stable = described.groups.into_iter().find(|group| group.group_state.as_str() == "Stable");
        let stable = stable.ok_or_else(|| Error::Refused(format!("group {group:?} is not stable")))?;
        let metadata = stable.members.first().map(|member| member.member_metadata.clone()).unwrap_or_default();
        let join = JoinGroupRequest::default()
            .with_group_id(text(group))
            .with_group_instance_id(Some(text(TEMPORARY_MEMBER)))
            .with_session_timeout_ms(TIMEOUT_MS)
            .with_rebalance_timeout_ms(TIMEOUT_MS)
            .with_protocol_type(stable.protocol_type)
            .with_protocols(vec![
                JoinGroupRequestProtocol::default().with_name(stable.protocol_data).with_metadata(metadata),
            ]);
        let temporary = MemberIdentity::default().with_group_instance_id(Some(text(TEMPORARY_MEMBER)));
        let leave = retry(QUICK, || async {
            self.leave(group, temporary.clone()).await.map_err(|error| Error::Unavailable(error.to_string()))
        });
        tokio::join!(self.ask(node, join), leave).1
    }

    /// Waits until the coordinator has aborted a transaction that is open.
    pub(crate) async fn until_aborted(&self, id: &str, limit: Duration) -> Result<(), Error> {
        let request = DescribeTransactionsRequest::default().with_transactional_ids(vec![text(id)]);
        retry(limit, || async {
            let response = self.ask(self.coordinator(&Key::Transaction(id.into())).await?, request.clone()).await?;
            let state = response.transaction_states.first().map_or("", |found| found.transaction_state.as_str());
            require(state == "CompleteAbort", || format!("transaction {id:?} is in the state {state:?}"))
        })
        .await
    }

    /// Initialises a second producer with this transactional id, which fences the current producer and aborts its
    /// transaction.
    pub(crate) async fn fence(&self, id: &str) -> Result<(), Error> {
        let request = InitProducerIdRequest::default().with_transactional_id(Some(text(id)));
        let request = request.with_transaction_timeout_ms(TIMEOUT_MS);
        retry(SLOW, || async {
            let code =
                self.ask(self.coordinator(&Key::Transaction(id.into())).await?, request.clone()).await?.error_code;
            require(code != ResponseError::ConcurrentTransactions.code(), || {
                format!("transaction {id:?} is not over")
            })?;
            succeeded("fencing the producer", code, None)
        })
        .await
    }
}

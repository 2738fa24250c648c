//! Group requests from non-members: the coordinator, committed offsets, the group's protocol.

use std::collections::BTreeMap;

use bellwether_env::task::Boxed;
use bellwether_trace::NodeId;
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestTopic;
use bellwether_wire::messages::{ApiKey, ListGroupsRequest, OffsetFetchRequest};
use bellwether_wire::{ResponseError, ResponseKind};

use super::request::{self, GROUP, TRANSACTION, group_id, topic_name};
use super::{Client, ClientError};

impl Client {
    /// The broker that coordinates a group.
    pub async fn coordinator(&self, group: &str) -> Result<NodeId, ClientError> {
        self.coordinator_of(GROUP, group).await
    }

    /// The broker that coordinates a transactional id.
    pub async fn transaction_coordinator(&self, id: &str) -> Result<NodeId, ClientError> {
        self.coordinator_of(TRANSACTION, id).await
    }

    async fn coordinator_of(&self, key_type: i8, key: &str) -> Result<NodeId, ClientError> {
        let tries = self.tries();
        loop {
            let tried = self.find_coordinator_of(key_type, key).await;
            if let Some(outcome) = tries.last(tried).await {
                return outcome.map(|(node, _)| node);
            }
        }
    }

    /// A group's committed offsets in a topic, without partitions that have none. An unknown group has none.
    pub async fn committed(
        &self,
        group: &str,
        topic: &str,
        partitions: i32,
    ) -> Result<BTreeMap<i32, i64>, ClientError> {
        let tries = self.tries();
        loop {
            let tried = self.committed_at(group, topic, partitions).await;
            if let Some(outcome) = tries.last(tried).await {
                return outcome.map(|(_, offsets)| offsets);
            }
        }
    }

    /// The group's protocol according to ListGroups (KIP-848): `Classic` or `Consumer`. None if its coordinator has no
    /// such group.
    pub async fn group_type(&self, group: &str) -> Result<Option<String>, ClientError> {
        let tries = self.tries();
        loop {
            let tried = self.group_type_once(group).await;
            if let Some(outcome) = tries.last(tried).await {
                return outcome;
            }
        }
    }

    pub(super) async fn find_coordinator(&self, group: &str) -> Result<(NodeId, String), ClientError> {
        self.find_coordinator_of(GROUP, group).await
    }

    pub(super) fn find_coordinator_of<'a>(
        &'a self,
        key_type: i8,
        name: &'a str,
    ) -> Boxed<'a, Result<(NodeId, String), ClientError>> {
        Box::pin(async move {
            let request = request::find_coordinator(key_type, name);
            let ResponseKind::FindCoordinator(response) = self.ask(request.into()).await? else {
                return Err(ClientError::Incomplete("FindCoordinator".into()));
            };
            match ResponseError::try_from_code(response.error_code) {
                None => Ok((response.node_id.0, format!("{}:{}", response.host.as_str(), response.port))),
                Some(error) => Err(ClientError::Broker { what: format!("FindCoordinator {name}"), error }),
            }
        })
    }

    /// Like [`Client::committed`], but tried only once; also returns the broker that responded.
    pub async fn committed_at(
        &self,
        group: &str,
        topic: &str,
        partitions: i32,
    ) -> Result<(NodeId, BTreeMap<i32, i64>), ClientError> {
        let what = || format!("OffsetFetch {group}");
        let asked = OffsetFetchRequestTopic::default()
            .with_name(topic_name(topic))
            .with_partition_indexes((0..partitions).collect());
        let request = OffsetFetchRequest::default().with_group_id(group_id(group)).with_topics(Some(vec![asked]));
        let (node, address) = self.find_coordinator(group).await?;
        let ResponseKind::OffsetFetch(response) = self.call(&address, request.into()).await? else {
            return Err(ClientError::Incomplete(what()));
        };
        let mut found = BTreeMap::new();
        let rows = response.topics.iter().flat_map(|topic| &topic.partitions);
        let codes = std::iter::once(response.error_code).chain(rows.clone().map(|row| row.error_code));
        // Some systems return GROUP_ID_NOT_FOUND for an unknown group. That means no offsets.
        let mut errors = codes.filter_map(ResponseError::try_from_code);
        if let Some(error) = errors.find(|error| *error != ResponseError::GroupIdNotFound) {
            return Err(ClientError::Broker { what: what(), error });
        }
        for row in rows.filter(|row| row.committed_offset >= 0) {
            found.insert(row.partition_index, row.committed_offset);
        }
        Ok((node, found))
    }

    async fn group_type_once(&self, group: &str) -> Result<Option<String>, ClientError> {
        let (_, address) = self.find_coordinator(group).await?;
        let connection = self.connection(&address).await?;
        let version = connection.negotiate(ApiKey::ListGroups, 5..=5)?;
        let mut reply = connection.send(version, ListGroupsRequest::default().into())?;
        let ResponseKind::ListGroups(response) = reply.within(self.config().request_timeout).await? else {
            return Err(ClientError::Incomplete("ListGroups".into()));
        };
        if let Some(error) = ResponseError::try_from_code(response.error_code) {
            return Err(ClientError::Broker { what: format!("ListGroups for {group}"), error });
        }
        let found = response.groups.iter().find(|listed| listed.group_id == group_id(group));
        Ok(found.map(|listed| listed.group_type.as_str().to_owned()))
    }
}

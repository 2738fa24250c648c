//! Asks the coordinator to describe the group of a schedule.

use std::time::{Duration, Instant};

use anyhow::Context as _;
use bellwether_client::request::{self, group_id};
use bellwether_client::{Client, ClientConfig, ResponseError};
use bellwether_wire::StrBytes;
use bellwether_wire::messages::{ConsumerGroupDescribeRequest, DescribeGroupsRequest};

use super::GROUP;
use super::admin::check_code;
use super::history::{Description, Listed};
use super::schedule::Protocol;

pub(super) struct Group {
    client: Client,
    protocol: Protocol,
    /// The brokers, in the order in which they are asked for the coordinator.
    brokers: Vec<String>,
    /// The address of the coordinator, until a request fails.
    coordinator: Option<String>,
}

impl Group {
    pub(super) fn new(brokers: &[String], protocol: Protocol) -> Group {
        let client = Client::unconnected(brokers.to_vec(), ClientConfig::default());
        Group { client, protocol, brokers: brokers.to_vec(), coordinator: None }
    }

    /// Tries once. A group that does not exist has no members.
    pub(super) async fn describe(&mut self) -> anyhow::Result<Description> {
        let coordinator = match self.coordinator.take() {
            Some(known) => known,
            None => self.find_coordinator().await?,
        };
        let listed = |client_id: &StrBytes, member_id: &StrBytes| Listed {
            client_id: client_id.to_string(),
            member_id: member_id.to_string(),
        };
        let (error_code, state, members) = if self.protocol == Protocol::Consumer {
            let request = ConsumerGroupDescribeRequest::default().with_group_ids(vec![group_id(GROUP)]);
            let mut response = self.client.send(&coordinator, request, Duration::ZERO).await?;
            let group = response.groups.pop().context("no group")?;
            let members = group.members.iter().map(|member| listed(&member.client_id, &member.member_id));
            (group.error_code, group.group_state, members.collect())
        } else {
            let request = DescribeGroupsRequest::default().with_groups(vec![group_id(GROUP)]);
            let mut response = self.client.send(&coordinator, request, Duration::ZERO).await?;
            let group = response.groups.pop().context("no group")?;
            let members = group.members.iter().map(|member| listed(&member.client_id, &member.member_id));
            (group.error_code, group.group_state, members.collect())
        };
        if error_code != ResponseError::GroupIdNotFound.code() {
            check_code("describing the group", error_code)?;
        }
        self.coordinator = Some(coordinator);
        Ok(Description { at: Instant::now(), is_stable: state.as_str() == "Stable", members })
    }

    async fn find_coordinator(&mut self) -> anyhow::Result<String> {
        self.brokers.rotate_left(1);
        let request = request::find_coordinator(request::GROUP, GROUP);
        let found = self.client.send(&self.brokers[0], request, Duration::ZERO).await?;
        check_code("FindCoordinator", found.error_code)?;
        Ok(format!("{}:{}", found.host.as_str(), found.port))
    }
}

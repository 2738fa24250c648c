//! Administrator requests about the controller quorum: its state (KIP-595), and changes of its voters (KIP-853).

use std::collections::BTreeMap;

use bellwether_env::time;
use bellwether_trace::{IntoMap as _, NodeId, ReplicaKey};
use bellwether_wire::messages::add_raft_voter_request::Listener;
use bellwether_wire::messages::describe_quorum_request::{PartitionData, TopicData};
use bellwether_wire::messages::{AddRaftVoterRequest, DescribeQuorumRequest, RemoveRaftVoterRequest};
use bellwether_wire::{ResponseKind, StrBytes, Uuid};

use super::admin::outcome;
use super::{Client, ClientError, topic_name};

/// The quorum as its leader sees it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Quorum {
    /// The active controller.
    pub leader: NodeId,
    /// Its epoch.
    pub epoch: i32,
    /// The end of the committed records; -1 before the leader's first commit.
    pub high_watermark: i64,
    /// The end of each voter's log; -1 if it has not fetched from this leader.
    pub voters: BTreeMap<ReplicaKey, i64>,
}

impl Quorum {
    /// Whether there are this many voters, and each has all committed records.
    pub fn is_in_sync(&self, voters: usize) -> bool {
        let caught_up = self.voters.values().all(|end| *end >= self.high_watermark);
        self.voters.len() == voters && self.high_watermark > 0 && caught_up
    }
}

impl Client {
    /// Describes the quorum, without retries.
    pub async fn describe_quorum(&self) -> Result<Quorum, ClientError> {
        const WHAT: &str = "DescribeQuorum";
        let topic = TopicData::default()
            .with_topic_name(topic_name("__cluster_metadata"))
            .with_partitions(vec![PartitionData::default()]);
        let request = DescribeQuorumRequest::default().with_topics(vec![topic]);
        let ResponseKind::DescribeQuorum(response) = self.ask(request.into()).await? else {
            return Err(ClientError::Incomplete(WHAT.into()));
        };
        outcome(WHAT, Some(response.error_code))?;
        let log = response.topics.first().and_then(|topic| topic.partitions.first());
        let log = log.ok_or_else(|| ClientError::Incomplete(WHAT.into()))?;
        outcome(WHAT, Some(log.error_code))?;
        let voters = log.current_voters.iter().map(|voter| {
            let key = ReplicaKey { id: voter.replica_id.0, directory: voter.replica_directory_id.as_u128() };
            (key, voter.log_end_offset)
        });
        let voters = voters.into_map();
        Ok(Quorum { leader: log.leader_id.0, epoch: log.leader_epoch, high_watermark: log.high_watermark, voters })
    }

    /// Polls the quorum until it has a leader and `condition` holds, or the retry timeout expires.
    pub async fn wait_for_quorum(&self, condition: impl Fn(&Quorum) -> bool) -> Result<Quorum, ClientError> {
        let (begun, after) = (time::now(), self.config().retry_timeout);
        loop {
            match self.describe_quorum().await {
                Ok(quorum) if condition(&quorum) => return Ok(quorum),
                _ if begun.elapsed() < after => time::sleep(self.config().backoff).await,
                Ok(last) => return Err(ClientError::Timeout { what: format!("DescribeQuorum but {last:?}"), after }),
                Err(error) => return Err(error),
            }
        }
    }

    /// Makes a controller a voter, without retries. Its listener `CONTROLLER` has this address.
    pub async fn add_voter(&self, voter: ReplicaKey, host: &str, port: u16) -> Result<(), ClientError> {
        let listener = Listener::default()
            .with_name(StrBytes::from_static_str("CONTROLLER"))
            .with_host(StrBytes::from_string(host.to_owned()))
            .with_port(port);
        let request = AddRaftVoterRequest::default()
            .with_cluster_id(None)
            .with_timeout_ms(self.timeout_ms())
            .with_voter_id(voter.id)
            .with_voter_directory_id(Uuid::from_u128(voter.directory))
            .with_listeners(vec![listener]);
        let ResponseKind::AddRaftVoter(response) = self.ask(request.into()).await? else {
            return Err(ClientError::Incomplete("AddRaftVoter".into()));
        };
        outcome("AddRaftVoter", Some(response.error_code))
    }

    /// Removes a voter, without retries.
    pub async fn remove_voter(&self, voter: ReplicaKey) -> Result<(), ClientError> {
        let request = RemoveRaftVoterRequest::default()
            .with_cluster_id(None)
            .with_voter_id(voter.id)
            .with_voter_directory_id(Uuid::from_u128(voter.directory));
        let ResponseKind::RemoveRaftVoter(response) = self.ask(request.into()).await? else {
            return Err(ClientError::Incomplete("RemoveRaftVoter".into()));
        };
        outcome("RemoveRaftVoter", Some(response.error_code))
    }
}

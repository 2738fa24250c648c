//! A timed scenario for DescribeQuorum (KIP-836): the log end offset, last fetch and lag of each voter and each broker.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_trace::NodeId;
use bellwether_wire::messages::describe_quorum_request::TopicData;
use bellwether_wire::messages::describe_quorum_response::ReplicaState;
use bellwether_wire::messages::{DescribeQuorumRequest, TopicName, UnregisterBrokerRequest};

use super::TimedScenario;
use super::controllers::other_than;
use crate::cluster::host;
use crate::expect::{Checked, call, expect, now_ms, within};

impl TimedScenario<'_> {
    /// The high watermark, and the voters and observers.
    async fn followers(&self) -> Checked<(i64, BTreeMap<NodeId, ReplicaState>)> {
        let asked = TopicData::default().with_topic_name(TopicName("__cluster_metadata".into()));
        let request =
            DescribeQuorumRequest::default().with_topics(vec![asked.with_partitions(vec![Default::default()])]);
        let response = call!(self.client, 1, DescribeQuorum, request);
        let quorum = response.topics.into_iter().flat_map(|topic| topic.partitions).next().unwrap_or_default();
        let nodes = quorum.current_voters.into_iter().chain(quorum.observers);
        Ok((quorum.high_watermark, nodes.map(|node| (node.replica_id.0, node)).collect()))
    }

    /// A silent broker stays in the list of observers for five minutes. An unregistered broker is removed at once.
    pub(super) async fn describe_observers(&mut self) -> Checked {
        let leader = self.quorum().await?.leader;
        let behind = [3, other_than(leader).next().unwrap_or_default()];
        self.describe_slow_followers(leader, behind).await?;

        let (paused_at, end) = (now_ms(), self.quorum().await?.high_watermark);
        behind.into_iter().for_each(|node| self.cluster.world.pause(host(node)));
        for (seconds, listed) in [(12, 6), (280, 6), (10, 5)] {
            self.idle(seconds).await?;
            let (committed, nodes) = self.followers().await?;
            expect("the number of voters and observers", nodes.len(), listed)?;
            for (id, node) in nodes {
                let (end, at) = if behind.contains(&id) { (end, paused_at) } else { (committed, now_ms()) };
                let (fetched, caught_up) = (node.last_fetch_timestamp, node.last_caught_up_timestamp);
                expect(format_args!("the end of node {id}'s metadata log"), node.log_end_offset, end)?;
                within(format_args!("the age of node {id}'s last fetch"), at - fetched, -50..=1_100)?;
                expect(format_args!("when node {id} was caught up"), caught_up, fetched)?;
            }
        }
        behind.into_iter().for_each(|node| self.cluster.world.resume(host(node)));
        self.idle(3).await?;
        self.cluster.shut_down(3).await?;
        self.client.call_broker(1, UnregisterBrokerRequest::default().with_broker_id(3.into())).await?;
        expect("whether an unregistered broker is listed", self.followers().await?.1.contains_key(&3), false)
    }

    /// A slow follower never reaches the end of a growing log. It counts as caught up at the time of its previous
    /// fetch.
    async fn describe_slow_followers(&self, leader: NodeId, slow: [NodeId; 2]) -> Checked {
        for node in slow {
            self.cluster.world.slow_down(host(leader), host(node), Duration::from_millis(200), Duration::from_secs(2));
        }
        for rate in 1..=12 {
            self.set_quota(("client-id", Some("any")), "producer_byte_rate", rate.into()).await?;
        }
        let (_, nodes) = self.followers().await?;
        for (id, node) in nodes.into_iter().filter(|(id, _)| slow.contains(id)) {
            let lag = node.last_fetch_timestamp - node.last_caught_up_timestamp;
            within(format_args!("the time from when node {id} was caught up to its last fetch"), lag, 200..=250)?;
        }
        self.idle(3).await
    }
}

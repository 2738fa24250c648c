//! The part of `verify` that kills the active controller.

use std::time::Duration;

use bellwether_env::time;
use bellwether_trace::NodeId;
use bellwether_wire::ResponseError;

use super::{ClusterReport, Run, Stopped, TOPIC};
use crate::cluster::CONTROLLER;
use crate::history::{QueueJudgement, TransactionJudgement};
use crate::load::{ClientPlan, MemberPlan};
use crate::processes::Processes;
use bellwether_client::{Client, Protocol};

/// The controllers of a run, and what happens to them.
#[derive(Clone, Debug)]
pub struct QuorumPlan {
    /// The voters. A voter with the id of a broker shares that broker's process.
    pub controllers: Vec<NodeId>,
    /// How often the active controller is killed.
    pub kills: u32,
    /// Whether a consumer group of each protocol reads beside the other clients.
    pub groups: bool,
    /// Whether a share group reads a topic of its own. [`super::run_with_quorum`] configures the brokers for it.
    pub shares: bool,
}

impl QuorumPlan {
    /// A plan without groups.
    pub fn new(controllers: &[NodeId], kills: u32) -> QuorumPlan {
        QuorumPlan { controllers: controllers.to_vec(), kills, groups: false, shares: false }
    }

    /// One controller that is never killed.
    pub(super) fn single() -> QuorumPlan {
        QuorumPlan::new(&[CONTROLLER], 0)
    }

    /// The brokers' configuration for the groups. A member that misses two responses to its join is fenced until its
    /// session expires, so sessions must be short.
    pub(super) fn config(&self) -> &'static [(&'static str, &'static str)] {
        if self.groups {
            &[("group.consumer.session.timeout.ms", "2000"), ("group.consumer.heartbeat.interval.ms", "200")]
        } else {
            &[]
        }
    }

    /// Two members for each group.
    pub(super) fn members(&self) -> Vec<ClientPlan> {
        let groups = [("classic", Protocol::Classic), ("consumer", Protocol::Consumer)];
        let members = groups.into_iter().filter(|_| self.groups).flat_map(|(group, protocol)| {
            [0, 500].map(|joins_ms| MemberPlan {
                group: group.into(),
                topic: TOPIC.into(),
                protocol,
                static_id: None,
                joins_ms,
                leaves_ms: None,
                says_goodbye: true,
                commit_every_ms: 300,
            })
        });
        members.map(ClientPlan::Member).collect()
    }
}

/// Three controllers in processes of their own, and one kill.
impl Default for QuorumPlan {
    fn default() -> QuorumPlan {
        QuorumPlan::new(&[CONTROLLER, CONTROLLER + 1, CONTROLLER + 2], 1)
    }
}

/// The results of a run with a quorum.
#[derive(Clone, Debug, Default)]
pub struct QuorumReport {
    /// What clients without transactions saw. Its kills do not include those of the active controller.
    pub cluster: ClusterReport,
    /// What transactional clients saw.
    pub transactions: TransactionJudgement,
    /// What the members of the share group saw.
    pub shares: QueueJudgement,
    /// How often the active controller was killed.
    pub kills: u32,
    /// Time from each of these kills until the cluster has acknowledged a new topic.
    pub failovers: Vec<Duration>,
}

impl<C: Processes> Run<'_, C> {
    /// Kills the active controller, creates a topic without it, and restarts it.
    pub(super) async fn kill_controller(&mut self, client: &Client) -> Result<(), Stopped> {
        let victim = self.voters_in_sync(client).await?;
        self.cluster.kill(victim)?;
        let killed = time::now();
        self.report.kills += 1;
        match client.request_topic(&topic_after(self.report.kills), 1, 2, &[]).await {
            // A broker that loses the controller's response repeats the request, and then finds that the topic exists.
            Err(e) if e.broker_error() == Some(ResponseError::TopicAlreadyExists) => {}
            created => created
                .map_err(|e| Stopped(format!("no topic is created after controller {victim} was killed: {e}")))?,
        }
        self.report.failovers.push(killed.elapsed());
        self.cluster.restart(victim).await?;
        self.in_sync(client).await?;
        Ok(())
    }

    /// Checks that all voters have caught up, and that every broker knows the topics created after the kills.
    pub(super) async fn check_quorum(&self, client: &Client) -> Result<(), Stopped> {
        self.voters_in_sync(client).await?;
        let topics: Vec<String> = (1..=self.report.kills).map(topic_after).collect();
        client.wait_until_known(&topics).await.map_err(|e| Stopped(format!("an acknowledged topic is missing: {e}")))
    }

    /// Waits until all voters have caught up, and returns the leader.
    async fn voters_in_sync(&self, client: &Client) -> Result<NodeId, Stopped> {
        let seen = client.wait_for_quorum(|quorum| quorum.is_in_sync(self.quorum.controllers.len())).await;
        seen.map(|quorum| quorum.leader).map_err(|e| Stopped(format!("the voters did not get in sync: {e}")))
    }
}

fn topic_after(kill: u32) -> String {
    format!("after-kill-{kill}")
}

//! Makes an out-of-sync replica the leader, by steps that could happen to any cluster.
//!
//! A controller elects such a replica only when no member of the ISR or the ELR is left. The nodes that must go down
//! may also be the controllers, and the replica must not catch up on the way. So the order matters:
//!
//! 1. The in-sync followers stop. A controlled shutdown leaves the ISR while the node still votes.
//! 2. The leader is killed. From here on no replica can catch up.
//! 3. If the quorum needs the followers, they return after a crash, which removes them from the ELR.
//! 4. The chosen replica returns, and is elected when the leader's session has ended.
//! 5. The others return, and truncate their logs.

use bellwether_trace::NodeId;

use super::elect::Election;
use super::{PartitionView, STEP, require, retry};
use crate::error::Error;
use crate::target::{NodeFault, Party};

impl Election<'_> {
    pub(super) async fn unclean(&self) -> Result<(), Error> {
        let admin = self.admin;
        if self.before.leader.is_some() {
            let nodes = [&self.before.isr[..], &[self.winner]].concat();
            admin.check_own_nodes("an unclean election for a partition that has a leader", &nodes).await?;
        }
        let running = admin.running();
        if !self.before.isr.iter().any(|node| running.contains(node)) {
            return self.take_over().await;
        }
        admin.check_controller().await?;
        let (leader, followers) = retry(STEP, || self.settled()).await?;
        let followers_vote = self.needs_votes(leader, &followers).await?;
        // Reorder the replicas first. If the topic allows unclean elections, the controller holds one as soon as the
        // leader is fenced.
        self.prefer_winner().await?;

        let mut outcome = self.take_down_isr(leader, &followers, followers_vote).await;
        if outcome.is_ok() {
            outcome = self.take_over().await;
        }
        let taken_down = [followers, vec![leader]].concat();
        for node in &taken_down {
            for fault in [NodeFault::Stop, NodeFault::Kill] {
                outcome = outcome.and(admin.target.heal(*node, fault).await);
            }
        }
        let back = retry(STEP, || admin.ready(&taken_down)).await;
        if outcome.is_err()
            && let Err(error) = self.reorder(&self.before.replicas).await
        {
            tracing::warn!(%error, "a failed election has changed the preferred leader");
        }
        outcome.and(back)
    }

    async fn partition(&self) -> Result<PartitionView, Error> {
        self.admin.metadata(Some(&[self.topic])).await.partition(self.topic, self.before.partition)
    }

    /// The leader and its in-sync followers, once the winner and all nodes that do not run have left the ISR.
    async fn settled(&self) -> Result<(NodeId, Vec<NodeId>), Error> {
        let partition = self.partition().await?;
        let (leader, running) = (partition.led(self.topic)?, self.admin.running());
        for node in &partition.isr {
            let stays = *node != self.winner && running.contains(node);
            require(stays, || format!("node {node} is still in the ISR of {}", self.name()))?;
        }
        Ok((leader, partition.isr.into_iter().filter(|node| *node != leader).collect()))
    }

    /// Whether the election needs the followers as controllers. Refuses if some step would have no majority.
    async fn needs_votes(&self, leader: NodeId, followers: &[NodeId]) -> Result<bool, Error> {
        let quorum = retry(STEP, || self.admin.quorum()).await?;
        let mut idle = self.admin.idle();
        idle.retain(|node| *node != self.winner);
        let without = |one: NodeId, more: &[NodeId]| quorum.survives(&[&idle, &[one][..], more].concat());
        let last_can_stop = followers.split_last().is_none_or(|(_, stopped)| without(self.winner, stopped));
        if !last_can_stop || !without(leader, &[]) {
            let (name, voters) = (self.name(), &quorum.voters);
            return Err(Error::Refused(format!(
                "an unclean election takes the ISR of {name} down, and the controllers {voters:?} would have no majority"
            )));
        }
        Ok(!without(leader, followers))
    }

    async fn take_down_isr(&self, leader: NodeId, followers: &[NodeId], followers_vote: bool) -> Result<(), Error> {
        let target = &self.admin.target;
        for node in followers {
            target.apply(*node, NodeFault::Stop).await?;
        }
        target.apply(leader, NodeFault::Kill).await?;
        if followers_vote {
            // Each follower starts and crashes while the others are down. The quorum then has no majority, so the
            // follower cannot register its clean shutdown.
            for node in followers {
                target.heal(*node, NodeFault::Stop).await?;
                target.apply(*node, NodeFault::Kill).await?;
            }
            for node in followers {
                target.heal(*node, NodeFault::Kill).await?;
            }
        }
        Ok(())
    }

    /// Brings the winner back, and elects it when the partition has no leader.
    async fn take_over(&self) -> Result<(), Error> {
        let (admin, winner) = (self.admin, self.winner);
        let mut faults = Vec::new();
        for other in admin.ids().into_iter().filter(|node| *node != winner).map(Party::Node) {
            faults.extend([NodeFault::CutFrom(other), NodeFault::CutTo(other)]);
        }
        faults.extend([NodeFault::Pause, NodeFault::Stop, NodeFault::Kill, NodeFault::PowerCut]);
        for fault in faults {
            match admin.target.heal(winner, fault).await {
                // The proxy refuses to heal faults that it cannot inject. The node then does not have that fault.
                Err(Error::Refused(_)) if admin.running().contains(&winner) => {}
                healed => healed?,
            }
        }
        admin.check_controller().await?;
        retry(STEP, || admin.ready(std::slice::from_ref(&winner))).await?;
        self.prefer_winner().await?;
        retry(STEP, || async {
            if self.partition().await?.leader.is_none() {
                admin.ready(&[winner]).await?;
                self.call(true).await?;
            }
            let leader = self.partition().await?.led(self.topic)?;
            if leader != winner && admin.running().contains(&leader) {
                return Err(Error::Refused(format!("node {leader} became the leader of {} first", self.name())));
            }
            require(leader == winner, || format!("the session of node {leader} has not ended"))
        })
        .await
    }
}

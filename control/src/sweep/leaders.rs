//! The two faults of a sweep that lose a record: each has a step before the write, and one after it.

use std::time::Duration;

use bellwether_trace::NodeId;

use crate::admin::{require, retry};
use crate::{Door, Error, NodeFault, Party, Target as _};

/// How long the cluster may take to elect a leader, or to serve a topic.
pub(super) const RECOVERS: Duration = Duration::from_secs(30);

/// A topic and a partition.
type Partition = (String, i32);

/// What keeps a node's records from its followers.
fn cuts(door: &Door, node: NodeId) -> Vec<NodeFault> {
    let others = door.faults.brokers().into_iter().filter(|other| other.id != node);
    others.map(|other| NodeFault::CutTo(Party::Node(other.id))).collect()
}

/// A follower that is in sync.
async fn follower(door: &Door, leader: NodeId, (topic, partition): &Partition) -> Result<NodeId, Error> {
    let other = door.admin.in_sync_replicas(topic, *partition).await?.into_iter().find(|node| *node != leader);
    other.ok_or_else(|| Error::Refused(format!("{topic}-{partition} has no other replica in sync")))
}

pub(super) async fn cut_off(door: &Door, leader: NodeId, partition: &Partition) -> Result<(), Error> {
    follower(door, leader, partition).await?;
    for fault in cuts(door, leader) {
        door.faults.apply(leader, fault).await?;
    }
    Ok(())
}

/// Kills a leader that is cut off, and starts it again once another one leads.
pub(super) async fn replace(door: &Door, leader: NodeId, (topic, partition): &Partition) -> Result<(), Error> {
    door.faults.apply(leader, NodeFault::Kill).await?;
    door.requests.note(format!("node {leader} dies"));
    let elected = retry(RECOVERS, || async {
        require(door.admin.leader(topic, *partition).await? != leader, || format!("node {leader} still leads"))
    });
    let elected = elected.await;
    for fault in cuts(door, leader).into_iter().chain([NodeFault::Kill]) {
        door.faults.heal(leader, fault).await?;
    }
    elected
}

/// Returns when the follower has left the ISR, so that a write with acks=all succeeds without it.
pub(super) async fn stop_follower(door: &Door, leader: NodeId, partition: &Partition) -> Result<(), Error> {
    let (node, (topic, index)) = (follower(door, leader, partition).await?, partition);
    door.faults.apply(node, NodeFault::Stop).await?;
    retry(RECOVERS, || async {
        require(!door.admin.in_sync_replicas(topic, *index).await?.contains(&node), || {
            format!("node {node} is in sync")
        })
    })
    .await
}

pub(super) async fn elect_stopped(door: &Door, (topic, partition): &Partition) -> Result<(), Error> {
    let node = door.admin.elect(topic, *partition, None, true).await?;
    door.requests.note(format!("node {node} is elected uncleanly"));
    Ok(())
}

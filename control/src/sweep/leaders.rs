//! The two faults of a sweep that lose a record: each has a step before the write, and one after it.

use std::time::Duration;

use bellwether_trace::NodeId;

use crate::admin::{require, retry};
use crate::error::Error;
use crate::service::ControlService;
use crate::target::{NodeFault, Party, Target as _};

/// How long the cluster may take to elect a leader, or to serve a topic.
pub(super) const RECOVERS: Duration = Duration::from_secs(30);

/// A topic and a partition.
type Partition = (String, i32);

/// The cuts that keep a leader's records from reaching its followers.
fn cuts(service: &ControlService, node: NodeId) -> Vec<NodeFault> {
    let others = service.faults.brokers().into_iter().filter(|other| other.id != node);
    others.map(|other| NodeFault::CutTo(Party::Node(other.id))).collect()
}

/// A follower that is in sync.
async fn follower(service: &ControlService, leader: NodeId, (topic, partition): &Partition) -> Result<NodeId, Error> {
    let other = service.admin.in_sync_replicas(topic, *partition).await?.into_iter().find(|node| *node != leader);
    other.ok_or_else(|| Error::Refused(format!("{topic}-{partition} has no other replica in sync")))
}

/// Cuts a leader off from its followers. Refuses if no follower could take over.
pub(super) async fn cut_off(service: &ControlService, leader: NodeId, partition: &Partition) -> Result<(), Error> {
    follower(service, leader, partition).await?;
    for fault in cuts(service, leader) {
        service.faults.apply(leader, fault).await?;
    }
    Ok(())
}

/// Kills a leader that is cut off, and starts it again once another one leads.
pub(super) async fn replace(
    service: &ControlService,
    leader: NodeId,
    (topic, partition): &Partition,
) -> Result<(), Error> {
    service.faults.apply(leader, NodeFault::Kill).await?;
    service.requests.note(format!("node {leader} dies"));
    let elected = retry(RECOVERS, || async {
        require(service.admin.leader(topic, *partition).await? != leader, || format!("node {leader} still leads"))
    });
    let elected = elected.await;
    for fault in cuts(service, leader).into_iter().chain([NodeFault::Kill]) {
        service.faults.heal(leader, fault).await?;
    }
    elected
}

/// Stops a follower, and returns when it has left the ISR, so that a write with acks=all succeeds without it.
pub(super) async fn stop_follower(
    service: &ControlService,
    leader: NodeId,
    partition: &Partition,
) -> Result<(), Error> {
    let (node, (topic, index)) = (follower(service, leader, partition).await?, partition);
    service.faults.apply(node, NodeFault::Stop).await?;
    retry(RECOVERS, || async {
        require(!service.admin.in_sync_replicas(topic, *index).await?.contains(&node), || {
            format!("node {node} is in sync")
        })
    })
    .await
}

pub(super) async fn elect_stopped(service: &ControlService, (topic, partition): &Partition) -> Result<(), Error> {
    let node = service.admin.elect(topic, *partition, None, true).await?;
    service.requests.note(format!("node {node} is elected uncleanly"));
    Ok(())
}

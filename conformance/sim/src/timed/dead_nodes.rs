//! A timed scenario for nodes that never return.

use std::time::Duration;

use bellwether_client::{Acks, Client, Partition, Route};
use bellwether_env::time;
use bellwether_trace::NodeId;

use super::coordinators::{ID, commit_as_new_producer};
use super::{CONTROLLERS, SPREAD, TOPIC, TimedScenario};
use crate::cluster::BROKERS;
use crate::expect::{Checked, expect, promptly, takes};
use crate::workloads::{OFFSETS, STATE};

pub(super) const SETTINGS: [(&str, &str); 2] =
    [("offsets.topic.num.partitions", "1"), ("transaction.state.log.num.partitions", "1")];

impl TimedScenario<'_> {
    /// A broker and a controller die for good, in either order. Writes, commits and changes of metadata must resume
    /// within an election of the quorum and a broker's session.
    pub(super) async fn lose_nodes_for_good(&mut self) -> Checked {
        self.set(TOPIC, "min.insync.replicas", Some("2")).await?;
        commit_as_new_producer(self.client.sibling(), 1).await?;
        self.client.coordinator(ID).await?;
        for topic in [OFFSETS, STATE] {
            self.until(topic, |partition| partition.isr.len() == 3).await?;
        }

        let broker = 1 + self.rng.index(BROKERS as usize) as NodeId;
        let mut victims = [broker, CONTROLLERS[self.rng.index(CONTROLLERS.len())]];
        victims.rotate_left(self.rng.index(2));
        self.cluster.kill(victims[0]);
        time::sleep(Duration::from_millis(self.rng.index(10_000) as u64)).await;
        self.cluster.cut_power(victims[1]);

        let does_without =
            |partition: &Partition| partition.leader.is_some_and(|leader| leader != broker) && partition.isr.len() == 2;
        takes("the failover", 0..=14_000, self.until(TOPIC, does_without)).await?;
        time::sleep(SPREAD).await;
        promptly("a write", self.write(TOPIC, Acks::All, 1)).await?;
        // If the controller has died after the failover, the quorum's election is still to come.
        takes("a new topic", 0..=5_000, self.client.create_topic("later", 1, 2, &[])).await?;
        let client = Client::unconnected(self.cluster.bootstrap(), self.client.config().clone());
        takes("a transaction", 0..=2_000, commit_as_new_producer(client.sibling(), 2)).await?;
        let offsets = promptly("an OffsetFetch", Route::new(client).stable_offsets(ID, TOPIC, 1)).await?;
        expect("the committed offset", offsets.get(&0), Some(&2))
    }
}

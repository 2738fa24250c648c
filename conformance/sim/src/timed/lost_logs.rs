//! Timed scenarios in which a broker returns without its log, while the other copy of a record is offline.

use std::time::Duration;

use bellwether_client::LATEST;
use bellwether_env::{fs, time};
use bellwether_wire::messages::UnregisterBrokerRequest;

use super::{TOPIC, TimedScenario};
use crate::cluster::host;
use crate::expect::{Checked, call, expect};

impl TimedScenario<'_> {
    /// Node 2 stops cleanly, and so stays eligible. Its log is then deleted, so it must not be elected.
    pub(super) async fn delete_log_of_stopped_broker(&mut self) -> Checked {
        for node in [3, 2, 1] {
            self.cluster.shut_down(node).await?;
        }
        let folder = self.cluster.disk(2).dir.join(format!("{TOPIC}-0"));
        self.cluster.world.inside(host(2), || fs::remove_dir_all(&folder))?;
        self.cluster.start(2);
        self.expect_record_to_survive().await
    }

    /// Node 2 stops cleanly, and is unregistered. It must stay eligible, or node 1 is elected with an empty disk.
    pub(super) async fn unregister_eligible_broker(&mut self) -> Checked {
        for node in [3, 2] {
            self.cluster.shut_down(node).await?;
        }
        let request = UnregisterBrokerRequest::default().with_broker_id(2.into());
        expect("the error of UnregisterBroker", call!(self.client, 1, UnregisterBroker, request).error_code, 0)?;
        self.cluster.lose_disk(1);
        self.cluster.start(1);
        self.expect_record_to_survive().await
    }

    /// The one running broker lacks the topic's record. It must wait for a broker that has the record.
    async fn expect_record_to_survive(&mut self) -> Checked {
        time::sleep(Duration::from_secs(20)).await;
        self.until(TOPIC, |partition| partition.leader.is_none()).await?;
        self.cluster.start_all();
        self.restore_leader(TOPIC).await?;
        expect("the latest offset", self.client.list_offset(TOPIC, 0, LATEST).await?, 1)
    }
}

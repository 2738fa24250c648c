//! The part of `verify` that kills the active controller.

use bellwether_env::time;
use bellwether_trace::NodeId;
use bellwether_wire::ResponseError;

use super::{Run, Stopped};
use crate::processes::Processes;
use bellwether_client::Client;

impl<C: Processes> Run<'_, C> {
    /// Kills the active controller, creates a topic without it, and restarts it.
    pub(super) async fn kill_controller(&mut self, client: &Client) -> Result<(), Stopped> {
        let victim = self.voters_in_sync(client).await?;
        self.cluster.kill(victim)?;
        let killed = time::now();
        self.report.controller_kills += 1;
        match client.request_topic(&topic_after(self.report.controller_kills), 1, 2, &[]).await {
            // A broker that loses the controller's response repeats the request, and then finds that the topic exists.
            Err(e) if e.broker_error() == Some(ResponseError::TopicAlreadyExists) => {}
            created => created
                .map_err(|e| Stopped(format!("no topic is created after controller {victim} was killed: {e}")))?,
        }
        self.report.controller_failovers.push(killed.elapsed());
        self.cluster.restart(victim).await?;
        self.in_sync(client).await?;
        Ok(())
    }

    /// Checks that all voters have caught up, and that every broker knows the topics created after the kills.
    pub(super) async fn check_quorum(&self, client: &Client) -> Result<(), Stopped> {
        self.voters_in_sync(client).await?;
        let topics: Vec<String> = (1..=self.report.controller_kills).map(topic_after).collect();
        client.wait_until_known(&topics).await.map_err(|e| Stopped(format!("an acknowledged topic is missing: {e}")))
    }

    /// Waits until all voters have caught up, and returns the leader.
    async fn voters_in_sync(&self, client: &Client) -> Result<NodeId, Stopped> {
        let seen = client.wait_for_quorum(|quorum| quorum.is_in_sync(self.plan.controllers.len())).await;
        seen.map(|quorum| quorum.leader).map_err(|e| Stopped(format!("the voters did not get in sync: {e}")))
    }
}

fn topic_after(kill: u32) -> String {
    format!("after-kill-{kill}")
}

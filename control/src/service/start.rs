//! Gives a cluster its requested topics and its seed at the start.

use super::ControlService;
use crate::admin::NewTopic;
use crate::error::Error;
use crate::target::Target as _;

/// This topic exists only while a seed file is being applied. If it is there at the start, that was interrupted.
const UNFINISHED: &str = "__bellwether_unfinished_seed";

impl ControlService {
    /// Creates the requested topics, unless they exist, and applies the seed file if the cluster has no topics at all. In a
    /// cluster of several processes, first waits for the brokers that the topics need.
    pub async fn prepare(&self) -> Result<(), Error> {
        if !self.seed.has_file() || !self.is_empty().await? {
            return self.ensure(self.seed.requested()).await;
        }
        self.seed.check_replicas(self.faults.brokers().len())?;
        let mut topics = self.seed.requested().to_vec();
        self.seed.add_topics(&mut topics)?;
        let applied = async {
            self.ensure(&[NewTopic::new(UNFINISHED)]).await?;
            self.ensure(&topics).await.map_err(|error| self.seed.locate(error))?;
            self.seed.write(&self.admin, &self.registry).await?;
            self.admin.delete_topic(UNFINISHED).await
        };
        let Err(error) = applied.await else { return Ok(()) };
        // A data directory with half of the seed would never get the rest.
        self.faults.reset_and_warn().await?;
        Err(error)
    }

    /// Whether a reset applies the seed file. It does not if it leaves the data of an earlier run.
    pub(super) fn resets_to_seed_file(&self) -> bool {
        self.faults.kept_topics().is_none_or(|kept| kept.is_empty())
    }

    async fn is_empty(&self) -> Result<bool, Error> {
        if self.faults.processes().is_some_and(|processes| !processes.may_be_alone) {
            return Err(Error::Refused(
                "a seed file needs all nodes in one process: start the broker with --nodes".into(),
            ));
        }
        let present = self.admin.topic_names().await?;
        if present.iter().any(|name| name == UNFINISHED) {
            let why = "an earlier start was interrupted while it applied the seed file: empty the data directory";
            return Err(Error::Refused(why.into()));
        }
        Ok(present.is_empty())
    }

    async fn ensure(&self, topics: &[NewTopic]) -> Result<(), Error> {
        match self.faults.processes().filter(|_| !topics.is_empty()) {
            Some(processes) => self.admin.ensure_when_joined(topics, processes).await,
            None => self.admin.ensure_topics(topics).await.map(drop),
        }
    }
}

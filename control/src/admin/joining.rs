//! A cluster of several processes, which start in any order: who is still missing, and when topics can be created.
//!
//! No configuration lists the brokers. The voters and the replication factors only hint at how many there will be.
//! A node expects more brokers in these cases:
//!
//! - One voter is a broker, and another voter has not joined. That voter is probably a broker too.
//! - Fewer brokers run than a replication factor or `min.insync.replicas` in this node's configuration asks for.
//! - A broker has joined in the last 2 s. This does not apply if the node is a broker and the only voter.

use std::time::Duration;

use bellwether_trace::NodeId;
use tokio::time::{Instant, sleep};

use super::metadata::Quorum;
use super::topics::REPLICAS;
use super::{Admin, NewTopic, STEP, StartupTopics, not_yet, require, retry};
use crate::error::Error;
use crate::target::Processes;

/// If nodes are started together, the next one is expected to register within this time.
const SETTLE: Duration = Duration::from_secs(2);
/// A voter that has not registered as a broker within this time counts as a controller only.
const REGISTER: Duration = Duration::from_secs(5);
const LOOK_EVERY: Duration = Duration::from_millis(25);
/// The time between two lines in the log that say what the topics wait for.
const REMIND: Duration = Duration::from_secs(10);

impl Admin {
    /// Creates the topics of a process that is one node of several, once enough brokers run.
    pub(crate) async fn ensure_when_joined(&self, topics: &[NewTopic], processes: Processes) -> Result<(), Error> {
        super::topics::check_all(topics)?;
        let began = Instant::now();
        let (mut most_brokers, mut grew, mut reminded) = (0, began, began);
        loop {
            let running = self.running().len();
            if running > most_brokers {
                (most_brokers, grew) = (running, Instant::now());
            }
            let is_late = grew.elapsed() >= STEP;
            let why = match self.create_missing(topics, processes, grew.elapsed()).await {
                Ok(()) => break,
                // This node is a broker and the only voter, so no other broker may ever join. Give up.
                Err(Error::Unavailable(why)) if is_late && processes.may_be_alone => return Err(Error::Refused(why)),
                Err(Error::Unavailable(why) | Error::TimedOut(why)) => why,
                Err(error) => return Err(error),
            };
            if reminded.elapsed() >= REMIND {
                tracing::warn!("the topics of --topic are not created yet: {why}");
                reminded = Instant::now();
            }
            sleep(LOOK_EVERY).await;
        }
        // After a restart the topics may need nodes that are down. That must not keep this node from serving.
        let names: Vec<_> = topics.iter().map(|topic| topic.name.as_str()).collect();
        if let Err(error) = retry(STEP, || self.all_served(&names, None)).await {
            tracing::warn!("the topics of --topic exist, but are not usable yet: {error}");
        }
        Ok(())
    }

    /// `quiet` is the time since the number of running brokers last grew.
    async fn create_missing(&self, topics: &[NewTopic], processes: Processes, quiet: Duration) -> Result<(), Error> {
        let names: Vec<_> = topics.iter().map(|topic| topic.name.as_str()).collect();
        let metadata = self.metadata(Some(&names)).await;
        require(!metadata.responses.is_empty(), || "no broker responds".into())?;
        let missing: Vec<_> = topics.iter().filter(|topic| metadata.topic(&topic.name).is_err()).cloned().collect();
        // A broker that is down can get replicas too, but no leaderships.
        let brokers = if quiet < STEP { self.running().len() } else { self.ids().len() };
        for NewTopic { name, replicas, .. } in &missing {
            let replicas = replicas.unwrap_or(1) as usize;
            require(replicas <= brokers, || {
                format!("topic {name:?} needs {replicas} brokers, and there are {brokers}")
            })?;
        }
        if brokers < REPLICAS && missing.iter().any(|topic| topic.replicas.is_none()) {
            match self.no_broker_is_expected(processes, quiet).await {
                Err(why) if quiet >= STEP => tracing::warn!("the topics of --topic get {brokers} replica(s): {why}"),
                complete => complete?,
            }
        }
        if missing.is_empty() { Ok(()) } else { self.request_topics(&missing).await.map(drop) }
    }

    async fn no_broker_is_expected(&self, processes: Processes, quiet: Duration) -> Result<(), Error> {
        if !processes.may_be_alone {
            require(quiet >= SETTLE, || "more brokers may be starting".into())?;
            self.voters_have_joined(STEP).await?;
        }
        let (running, expected) = (self.running().len(), processes.brokers.max(self.ids().len()).min(REPLICAS));
        require(running >= expected, || format!("{running} of {expected} expected brokers are running"))
    }

    /// Fails unless every voter that is probably also a broker has joined the quorum. Then waits briefly, for at most
    /// `limit`, until these voters have registered as brokers.
    pub(super) async fn voters_have_joined(&self, limit: Duration) -> Result<(), Error> {
        let quorum = self.quorum().await?;
        let mut absent = self.voters_that_may_register(&quorum);
        absent.retain(|voter| quorum.unheard.contains(voter));
        require(absent.is_empty(), || format!("nodes {absent:?} have not joined the cluster"))?;
        let until = Instant::now() + limit.min(REGISTER);
        while !self.voters_that_may_register(&quorum).is_empty() && Instant::now() < until {
            sleep(LOOK_EVERY).await;
        }
        Ok(())
    }

    /// The voters of other processes that may still register as brokers. If one voter is a broker, the others usually
    /// are too.
    fn voters_that_may_register(&self, quorum: &Quorum) -> Vec<NodeId> {
        let (brokers, own) = (self.ids(), self.target.nodes());
        let (both, mut rest): (Vec<NodeId>, Vec<NodeId>) =
            quorum.voters.iter().partition(|voter| brokers.contains(voter));
        rest.retain(|voter| !both.is_empty() && own.iter().all(|node| node.id != *voter));
        rest
    }

    /// The topics that the running brokers in other processes were started with.
    pub(crate) async fn startup_topics_of_others(&self) -> Result<Vec<NewTopic>, Error> {
        retry(STEP, || async {
            let mut topics = Vec::new();
            for node in self.running().into_iter().filter(|node| !self.is_own(*node)) {
                let request = StartupTopics::request(node);
                topics.extend(StartupTopics::from_response(&self.ask(node, request).await.map_err(not_yet)?));
            }
            Ok(topics)
        })
        .await
    }
}

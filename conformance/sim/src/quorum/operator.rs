//! The operator of the quorum: changes its voters, creates topics, and checks both at the end of the simulation.

use std::time::Duration;

use bellwether_client::{Client, ClientError, ResponseError, Tries};
use bellwether_env::task::JoinSet;
use bellwether_env::time;
use bellwether_trace::ReplicaKey;

use super::{Quorum, Step};
use crate::cluster::{Cluster, controller_address};

/// Valid reasons to refuse a command, besides retriable errors. An earlier attempt may have succeeded, the upgrade may
/// not have happened or not be possible yet, and all brokers may be fenced.
const REASONS: [ResponseError; 6] = [
    ResponseError::DuplicateVoter,
    ResponseError::VoterNotFound,
    ResponseError::TopicAlreadyExists,
    ResponseError::UnsupportedVersion,
    ResponseError::InvalidUpdateVersion,
    ResponseError::InvalidReplicationFactor,
];
/// Pause between two attempts at a command.
const BACKOFF: Duration = Duration::from_millis(50);

/// Runs commands concurrently, each on its own connections.
pub(crate) struct Operator {
    client: Client,
    /// Each command returns the topic that it has created, if any.
    commands: JoinSet<Result<Option<String>, ClientError>>,
    topics: usize,
    removed_voters: bool,
}

impl Operator {
    pub(crate) fn new(client: &Client) -> Operator {
        Operator { client: client.clone(), commands: JoinSet::new(), topics: 0, removed_voters: false }
    }

    pub(crate) fn create_topic(&mut self) {
        self.topics += 1;
        let (client, topic) = (self.client.sibling(), format!("kept-{}", self.topics));
        self.commands.spawn(async move { client.request_topic(&topic, 1, 1, &[]).await.map(|()| Some(topic)) });
    }

    pub(crate) fn upgrade(&mut self) {
        let client = self.client.sibling();
        self.commands.spawn(async move { upgrade(&client).await.map(|()| None) });
    }

    pub(crate) fn remove_voter(&mut self, voter: ReplicaKey, back: Duration) {
        self.removed_voters = true;
        let client = self.client.sibling();
        self.commands.spawn(async move {
            retry(&client, || client.remove_voter(voter)).await?;
            time::sleep(back).await;
            add_voter(&client, voter).await.map(|()| None)
        });
    }

    /// Call this after all faults. There must be a leader that creates a topic, every controller must be a voter again
    /// and catch up, and every broker must know all acknowledged topics.
    pub(crate) async fn finish(self, cluster: &Cluster, client: &Client) -> Result<(), String> {
        let mut topics = vec!["kept-last".to_owned()];
        for outcome in self.commands.join_all().await {
            match outcome {
                Ok(topic) => topics.extend(topic),
                Err(error) if error.is_retriable() || error.broker_error().is_some_and(|e| REASONS.contains(&e)) => {}
                Err(error) => return Err(format!("a command to the quorum got a wrong response: {error}")),
            }
        }
        let begun = time::now();
        // A late copy of a command may remove a voter again.
        loop {
            let quorum = client.wait_for_quorum(|_| true).await.map_err(|e| format!("no active controller: {e}"))?;
            let votes = |key: &ReplicaKey| {
                [*key, ReplicaKey { directory: 0, ..*key }].iter().any(|key| quorum.voters.contains_key(key))
            };
            match cluster.controllers().iter().map(|node| cluster.trace.replica(*node)).find(|key| !votes(key)) {
                None if quorum.is_in_sync(cluster.controllers().len()) => break,
                _ if begun.elapsed() > client.config().retry_timeout => {
                    return Err(format!("the voters did not get back in sync: {quorum:?}"));
                }
                // The next round shows whether adding the voter worked. A controller with a new disk is not added: it
                // must join by itself.
                Some(absent) if self.removed_voters => drop(add_voter(&self.client, absent).await),
                _ => {}
            }
            time::sleep(BACKOFF).await;
        }
        match retry(client, || client.request_topic(&topics[0], 1, 1, &[])).await {
            // A broker that loses the controller's response repeats the request, and then finds that the topic exists.
            Err(e) if e.broker_error() == Some(ResponseError::TopicAlreadyExists) => {}
            created => created.map_err(|e| format!("a healthy cluster creates no topic: {e}"))?,
        }
        client.wait_until_known(&topics).await.map_err(|e| format!("an acknowledged topic is missing: {e}"))
    }
}

/// If a controller is going to lose its disk, upgrades to `kraft.version` 1 before any fault. Losing a disk is safe
/// only if the voters know each other's directory ids.
pub(crate) async fn prepare(quorum: &Quorum, client: &Client) -> Result<(), ClientError> {
    if quorum.faults.iter().any(|(_, fault)| matches!(fault.step, Step::ReplaceDisk { .. })) {
        upgrade(client).await?;
        // The metadata log is ordered, so once this topic is committed, the upgrade is committed too.
        client.request_topic("upgraded", 1, 1, &[]).await?;
        client.wait_for_quorum(|now| now.is_in_sync(quorum.controllers.len())).await?;
    }
    Ok(())
}

async fn upgrade(client: &Client) -> Result<(), ClientError> {
    retry(client, || client.upgrade_feature("kraft.version", 1)).await
}

async fn add_voter(client: &Client, voter: ReplicaKey) -> Result<(), ClientError> {
    let address = controller_address(voter.id);
    retry(client, || client.add_voter(voter, &address.host, address.port)).await
}

/// Repeats a command while its error may be temporary, until the client's retry timeout expires.
async fn retry<F>(client: &Client, command: impl Fn() -> F) -> Result<(), ClientError>
where
    F: Future<Output = Result<(), ClientError>>,
{
    use ResponseError::{InvalidReplicationFactor, InvalidUpdateVersion};
    let may_pass = |error: &ClientError| {
        error.is_retriable() || matches!(error.broker_error(), Some(InvalidUpdateVersion | InvalidReplicationFactor))
    };
    Tries::new(client.config().retry_timeout, BACKOFF).repeat(may_pass, command).await
}

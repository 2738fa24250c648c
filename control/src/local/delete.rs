//! Empties a cluster that cannot simply start anew, because it has files or nodes in other processes.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bellwether_client::request;
use bellwether_trace::NodeId;
use bellwether_wire::ResponseError;
use bellwether_wire::messages::DeleteTopicsRequest;
use tokio::time::{sleep, timeout};

use super::{Local, TIMEOUT};
use crate::admin::{ask, require, retry};
use crate::error::Error;
use crate::target::{NodeState, Target as _};

impl Local {
    /// Protects the topics that exist now from every reset. Call it once the nodes are ready.
    pub async fn keep_present_topics(&self) -> Result<(), Error> {
        let mut present = BTreeMap::new();
        for node in self.cluster.nodes().iter().filter(|node| node.is_broker()) {
            let topics = retry(TIMEOUT, || ask(self, node.id(), request::all_topics())).await?.topics;
            present.extend(topics.into_iter().filter_map(|topic| Some((topic.topic_id, topic.name?.to_string()))));
        }
        self.kept.get_or_init(|| present);
        Ok(())
    }

    /// Deletes all topics that are not kept, including those that hold groups and transactions, until no running broker
    /// knows any.
    pub(super) async fn delete_topics(&self) -> Result<(), Error> {
        // `retry` does not limit its first attempt, so the whole loop gets a timeout below.
        let deleted = retry(TIMEOUT, || async {
            let brokers = self.brokers();
            let running: Vec<_> = brokers.iter().filter(|broker| broker.state == NodeState::Running).collect();
            require(brokers.is_empty() || !running.is_empty(), || "no broker is running".into())?;
            for broker in running {
                self.delete_topics_of(broker.id).await?;
            }
            Ok(())
        });
        let late = |_| Error::TimedOut("a broker still lists the deleted topics".into());
        timeout(2 * TIMEOUT, deleted).await.map_err(late)?
    }

    async fn delete_topics_of(&self, node: NodeId) -> Result<(), Error> {
        let all = || ask(self, node, request::all_topics());
        let mut before = all().await?.topics;
        before.retain(|topic| self.kept.get().is_none_or(|kept| !kept.contains_key(&topic.topic_id)));
        if before.is_empty() {
            return Ok(());
        }
        let names = before.iter().filter_map(|topic| topic.name.clone()).collect();
        let deleted = ask(self, node, DeleteTopicsRequest::default().with_topic_names(names).with_timeout_ms(10_000));
        for result in deleted.await?.responses {
            match ResponseError::try_from_code(result.error_code) {
                None | Some(ResponseError::UnknownTopicOrPartition) => {}
                Some(error) => {
                    let why = format!("the topics cannot be deleted: {error}");
                    return Err(if error.is_retriable() { Error::Unavailable(why) } else { Error::Refused(why) });
                }
            }
        }
        let old: BTreeSet<_> = before.iter().map(|topic| topic.topic_id).collect();
        while all().await?.topics.iter().any(|topic| old.contains(&topic.topic_id)) {
            sleep(Duration::from_millis(1)).await;
        }
        Ok(())
    }
}

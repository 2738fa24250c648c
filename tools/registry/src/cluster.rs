//! How the registry reaches Kafka.

use std::ops::RangeInclusive;
use std::time::Duration;

use bellwether_client::Client;
use bellwether_env::task::Boxed;
use bellwether_trace::NodeId;
use bellwether_wire::{RequestKind, ResponseKind};

/// The brokers that hold the registry's topic.
pub trait Cluster: Send + Sync {
    /// Sends a request once, in the highest of these versions that the broker offers. Without a node, it goes to any
    /// broker that responds. The registry drops the future if it takes too long.
    fn ask(
        &self,
        node: Option<NodeId>,
        versions: RangeInclusive<i16>,
        request: RequestKind,
    ) -> Boxed<'_, Result<ResponseKind, String>>;
}

impl Cluster for Client {
    fn ask(
        &self,
        node: Option<NodeId>,
        versions: RangeInclusive<i16>,
        request: RequestKind,
    ) -> Boxed<'_, Result<ResponseKind, String>> {
        Box::pin(async move {
            // After a failure the registry asks any broker for the leader, so the addresses stay current.
            let metadata = match node {
                Some(_) => self.metadata(),
                None => self.refresh(&[]).await.map_err(|error| error.to_string())?,
            };
            let mut error = "the cluster does not list the broker".to_owned();
            for (_, address) in metadata.brokers.iter().filter(|(id, _)| node.is_none_or(|node| node == **id)) {
                match self.call_in(address, versions.clone(), request.clone(), Duration::ZERO).await {
                    Ok(response) => return Ok(response),
                    Err(failure) => error = failure.to_string(),
                }
            }
            Err(error)
        })
    }
}

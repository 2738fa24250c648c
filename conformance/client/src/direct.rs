//! Sends any request to one broker, for checks that examine the response themselves.

use std::collections::BTreeMap;

use bellwether_trace::NodeId;
use bellwether_wire::{ApiKey, RequestKind, ResponseKind};

use super::{ANY_VERSION, Client, ClientError, negotiated};

#[doc(hidden)]
impl Client {
    /// Sends a request to a broker of the cached metadata, without retries.
    pub async fn call_broker(
        &self,
        node: NodeId,
        request: impl Into<RequestKind>,
    ) -> Result<ResponseKind, ClientError> {
        self.call(&self.address_of(node)?, request.into()).await
    }

    /// The first and last version of each API that a broker offers, by key.
    pub async fn versions(&self, node: NodeId) -> Result<BTreeMap<i16, (i16, i16)>, ClientError> {
        Ok(self.connection(&self.address_of(node)?).await?.versions().clone())
    }

    /// The version of an API that this client would use with a broker that supports the `offered` versions.
    pub fn version_for(api: ApiKey, offered: &BTreeMap<i16, (i16, i16)>) -> Result<i16, ClientError> {
        negotiated(api, ANY_VERSION, offered)
    }

    fn address_of(&self, node: NodeId) -> Result<String, ClientError> {
        let unknown = || ClientError::Incomplete(format!("Metadata: no broker {node}"));
        self.metadata().brokers.get(&node).cloned().ok_or_else(unknown)
    }
}

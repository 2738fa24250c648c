//! Sends any request to one broker, for checks and tools that examine the response themselves.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::time::Duration;

use bellwether_env::task::Boxed;
use bellwether_trace::NodeId;
use bellwether_wire::{ApiKey, RequestKind, ResponseKind};

use super::{ANY_VERSION, Client, ClientError, highest_common, negotiated};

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
        self.versions_at(&self.address_of(node)?).await
    }

    /// Like [`Client::versions`], for the node at an address.
    pub async fn versions_at(&self, address: &str) -> Result<BTreeMap<i16, (i16, i16)>, ClientError> {
        Ok(self.connection(address).await?.versions().clone())
    }

    /// Whether the node at an address has this version of an API, or a later one.
    pub(super) async fn offers(&self, address: &str, api: ApiKey, version: i16) -> Result<bool, ClientError> {
        Ok(self.connection(address).await?.versions().get(&(api as i16)).is_some_and(|(_, last)| *last >= version))
    }

    /// Sends a request of any API to an address, without retries, in the highest of these versions that the node offers.
    /// The node may hold the request for `wait` before the request timeout begins.
    pub fn call_in<'a>(
        &'a self,
        address: &'a str,
        versions: RangeInclusive<i16>,
        request: RequestKind,
        wait: Duration,
    ) -> Boxed<'a, Result<ResponseKind, ClientError>> {
        Box::pin(async move {
            let connection = self.connection(address).await?;
            let version = highest_common(request.api_key(), versions.into_inner(), connection.versions())?;
            connection.send(version, request)?.within(self.config().request_timeout + wait).await
        })
    }

    /// Like [`Client::call_in`], for a request that has no response: a produce with acks=0.
    pub async fn send_in(
        &self,
        address: &str,
        versions: RangeInclusive<i16>,
        request: RequestKind,
    ) -> Result<(), ClientError> {
        let connection = self.connection(address).await?;
        let version = highest_common(request.api_key(), versions.into_inner(), connection.versions())?;
        connection.send_without_response(version, request)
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

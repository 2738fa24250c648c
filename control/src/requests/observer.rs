//! The hook through which a higher layer follows the requests of clients.

use bellwether_wire::Uuid;
use bellwether_wire::tree::Struct;

use crate::summary::RequestSummary;

/// Follows the requests of clients. It is called while they wait, so it must be quick.
pub trait RequestObserver: Send + Sync {
    /// A request has arrived.
    fn begin(&self, summary: &RequestSummary);

    /// The broker has responded to a request that assigns partitions or commits offsets, and no client has seen the
    /// response yet. `topic_name` names a topic id.
    fn handled(
        &self,
        summary: &RequestSummary,
        request: &Struct,
        response: &Struct,
        topic_name: &dyn Fn(Uuid) -> Option<String>,
    );

    /// A request has ended, with or without a response.
    fn end(&self, summary: &RequestSummary);

    /// The cluster has been reset. The requests that began before are not reported any more.
    fn reset(&self);
}

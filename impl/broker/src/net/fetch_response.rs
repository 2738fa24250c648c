//! The response to a fetch. Its records count against a memory budget until they are written.

use bellwether_core::SessionTopic;
use bellwether_env::fs::Region;
use bellwether_sync::Charge;
use bellwether_wire::messages::ShareFetchResponse;
use bellwether_wire::{FetchPartition, FetchReply, ResponseError, WireError, encode_fetch, encode_share_fetch};
use bytes::Bytes;

use super::server::Response;
use super::session::RequestContext;

/// A fetch response under construction.
pub(crate) struct FetchResponse {
    pub(crate) context: RequestContext,
    pub(crate) reply: FetchReply,
    /// The memory charged for its records.
    pub(crate) held: Option<Charge>,
    /// For each partition with records, the part that is still in its file. Only [`Self::into_response`] can send
    /// these.
    pub(crate) regions: Vec<Option<Region>>,
}

/// Bytes that hold a charge until they are dropped.
struct Held {
    bytes: Bytes,
    _charge: Charge,
}

impl AsRef<[u8]> for Held {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

impl FetchResponse {
    pub(crate) fn new(context: RequestContext) -> FetchResponse {
        FetchResponse { context, reply: FetchReply::default(), held: None, regions: Vec::new() }
    }

    pub(crate) fn encode(mut self) -> Option<Vec<Bytes>> {
        self.pieces()
    }

    fn pieces(&mut self) -> Option<Vec<Bytes>> {
        let gaps: Vec<usize> = self.regions.iter().map(|region| region.as_ref().map_or(0, Region::left)).collect();
        self.reply.throttle_ms = self.context.mute();
        let (correlation_id, lamport) = self.context.stamp();
        holding(encode_fetch(self.context.version, correlation_id, lamport, &self.reply, &gaps), self.held.take())
    }

    pub(crate) fn into_response(mut self) -> Response {
        match (self.pieces(), Vec::from_iter(self.regions.into_iter().flatten())) {
            (Some(pieces), regions) if !regions.is_empty() => Response::FromFiles(pieces, regions),
            (pieces, _) => pieces.into(),
        }
    }
}

impl RequestContext {
    /// Encodes the response to a share fetch, with the records of each of its partitions.
    pub(crate) fn encode_share_fetch(
        &self,
        mut body: ShareFetchResponse,
        records: &[Vec<Bytes>],
        held: Option<Charge>,
    ) -> Option<Vec<Bytes>> {
        body.throttle_time_ms = self.mute();
        holding(encode_share_fetch(self.version, self.stamp().0, &body, records), held)
    }
}

/// The charge travels with the response, and is released when that is written or dropped.
fn holding(rope: Result<Vec<Bytes>, WireError>, held: Option<Charge>) -> Option<Vec<Bytes>> {
    let mut rope = rope.inspect_err(|error| tracing::error!(%error, "a fetch response cannot be encoded")).ok()?;
    if let Some((held, first)) = held.zip(rope.first_mut()) {
        *first = Bytes::from_owner(Held { bytes: std::mem::take(first), _charge: held });
    }
    Some(rope)
}

/// Marks a partition as failed.
pub(crate) fn fail(place: &mut FetchPartition, error: ResponseError) {
    place.error_code = error.code();
    (place.high_watermark, place.last_stable_offset, place.log_start_offset) = (-1, -1, -1);
}

/// A topic's name and id. A request has only one of them.
pub(crate) fn topic_of(topic: &SessionTopic) -> (String, u128) {
    match topic {
        SessionTopic::Id(id) => (String::new(), *id),
        SessionTopic::Name(name) => (name.to_string(), 0),
    }
}

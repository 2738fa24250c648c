//! Released names of items that have been renamed. They keep working, and the documentation does not show them.

use std::ops::Range;

use bellwether_trace::ErrorCode;
use bellwether_wire::{FetchReply, ResponseError};
use bytes::Bytes;

use crate::{
    AcceptedIsr, Effects, FetchSessions, LogFetch, MetadataFetch, MetadataFetchResult, MetadataLog, Millis, Partition,
    Permit, Quorum, QuorumCall, QuorumEffect, QuorumResponse, SessionFetch,
};

#[doc(hidden)]
#[deprecated = "renamed to `ConsumerFetchResult`"]
pub use crate::ConsumerFetchResult as ConsumerAnswer;
#[doc(hidden)]
#[deprecated = "renamed to `IncomingFetch`"]
pub use crate::IncomingFetch as FetchIn;
#[doc(hidden)]
#[deprecated = "renamed to `IsrProposalError`"]
pub use crate::IsrProposalError as Refusal;
#[doc(hidden)]
#[deprecated = "renamed to `LeaderResponse`"]
pub use crate::LeaderResponse as FetchedIn;
#[doc(hidden)]
#[deprecated = "renamed to `MetadataChanges`"]
pub use crate::MetadataChanges as Touched;
#[doc(hidden)]
#[deprecated = "renamed to `MetadataFetchResult`"]
pub use crate::MetadataFetchResult as MetadataAnswer;
#[doc(hidden)]
#[deprecated = "renamed to `OutgoingFetch`"]
pub use crate::OutgoingFetch as FetchOut;
#[doc(hidden)]
#[deprecated = "renamed to `QuorumReply`"]
pub use crate::QuorumReply as QuorumAnswer;
#[doc(hidden)]
#[deprecated = "renamed to `ReplicaFetchResult`"]
pub use crate::ReplicaFetchResult as Responded;
#[doc(hidden)]
#[deprecated = "renamed to `StepContext`"]
pub use crate::StepContext as Moment;
#[doc(hidden)]
#[deprecated = "renamed to `VoterChangeError`"]
pub use crate::VoterChangeError as ChangeRefused;

impl FetchSessions {
    #[doc(hidden)]
    #[deprecated = "renamed to `respond`"]
    pub fn answer(&mut self, fetch: &SessionFetch, reply: &mut FetchReply) {
        self.respond(fetch, reply);
    }
}

impl MetadataFetch {
    #[doc(hidden)]
    #[deprecated = "renamed to `respond`"]
    pub fn answer(&self, log: &MetadataLog<'_>) -> MetadataFetchResult {
        self.respond(log)
    }
}

impl Partition {
    #[doc(hidden)]
    #[deprecated = "renamed to `on_isr_response`"]
    pub fn on_isr_answer(&mut self, now: Millis, response: Result<AcceptedIsr, ErrorCode>, fx: &mut Effects) -> bool {
        self.on_isr_response(now, response, fx)
    }
}

impl Permit {
    #[doc(hidden)]
    #[deprecated = "renamed to `needs_verification`"]
    pub fn needs_answer(&self) -> bool {
        self.needs_verification()
    }
}

impl Quorum {
    #[doc(hidden)]
    #[deprecated = "renamed to `respond_to_fetch`"]
    pub fn answer_fetch(
        &self,
        fetch: &LogFetch,
        read: impl FnOnce(Range<i64>) -> Result<Bytes, ResponseError>,
    ) -> QuorumResponse {
        self.respond_to_fetch(fetch, read)
    }

    #[doc(hidden)]
    #[deprecated = "renamed to `on_response`"]
    pub fn answered(
        &mut self,
        now: Millis,
        call: &QuorumCall,
        response: Option<&QuorumResponse>,
        fx: &mut Vec<QuorumEffect>,
    ) {
        self.on_response(now, call, response, fx);
    }
}

impl Partition {
    #[doc(hidden)]
    #[deprecated = "has no effect: every producer may continue its sequence in an empty log"]
    #[must_use]
    pub fn with_first_producer_id(self, _first_producer_id: i64) -> Partition {
        self
    }
}

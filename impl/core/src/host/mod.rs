//! A host for replicated machines: state machines whose state is a partition's log.
//!
//! The partition's leader runs the machine, and the part of the shell that does so is the machine's *host*. The machine
//! first reads the log, then handles requests: it appends its decisions, and responds once they are committed. A later
//! leader reads the same log and reaches the same state. [`Machine`] is the interface between host and machine;
//! [`Commits`] is shared by machines, and tracks appends and what waits for their commit.
//!
//! A leader can be deposed without knowing it. So a coordinator keeps responses that come from its memory alone in
//! [`HeldResponses`], until a [`Confirmation`] has shown that it had no successor.

mod commits;
mod confirmation;
pub mod driver;
mod held;

pub use commits::Commits;
pub use confirmation::{Confirmation, ControllerLogEnd, RoundOutcome};
pub use held::{HeldResponses, Round};

use bellwether_trace::Event;
use bellwether_wire::ResponseError;
use bytes::Bytes;

use crate::{Millis, Partition, StepContext, Token};

/// How soon a timer's work is retried if its records cannot be appended (`CoordinatorTimerImpl`).
pub(crate) const TRY_AGAIN: Millis = 500;

/// The effects of a machine's step, in the order in which they must be carried out.
#[derive(Clone, PartialEq, Debug)]
#[allow(clippy::large_enum_variant, reason = "a step has few effects, and they live for that step")]
pub enum HostEffect<R> {
    /// Append these keys and values in one batch, and call [`Machine::appended`].
    Append {
        /// The records in order. An empty key is written as none, and a value of `None` is a tombstone.
        records: Vec<(Bytes, Option<Bytes>)>,
    },
    /// The step's event: written before any later effect is carried out or leaves the node.
    Trace(Event),
    /// Respond to a request.
    Reply {
        /// The request.
        token: Token,
        /// The response.
        response: R,
    },
}

/// A state machine whose state is a partition's log.
///
/// A step requests at most one append, and the host reports its outcome before it calls anything else.
pub trait Machine: Sized {
    /// The sender of a request.
    type Caller;
    /// A request.
    type Request;
    /// A response.
    type Response;

    /// The response that refuses a request with this error, for when no machine is there to handle it.
    fn refuse(request: &Self::Request, error: ResponseError) -> Self::Response;

    /// The acks with which the machine appends to this partition.
    fn acks(_: &Partition) -> i16 {
        -1
    }

    /// Applies a record of the log. The last one for each key counts; without a key, the key is empty.
    fn replay(&mut self, key: &Bytes, value: Option<&Bytes>) -> Result<(), String>;

    /// Applies a record that belongs to a producer's transaction. By default it counts like any other.
    fn replay_in_transaction(&mut self, _producer_id: i64, key: &Bytes, value: Option<&Bytes>) -> Result<(), String> {
        self.replay(key, value)
    }

    /// Applies the marker that ends a producer's transaction.
    fn replay_marker(&mut self, _producer_id: i64, _commit: bool) {}

    /// The log has been read up to its end.
    fn loaded(
        &mut self,
        at: &StepContext<'_>,
        log_end: i64,
        high_watermark: i64,
        fx: &mut Vec<HostEffect<Self::Response>>,
    );

    /// Handles a request. It gets exactly one response, in this step or in a later one.
    fn request(
        &mut self,
        at: &StepContext<'_>,
        token: Token,
        caller: &Self::Caller,
        request: Self::Request,
        fx: &mut Vec<HostEffect<Self::Response>>,
    );

    /// The outcome of an append: the offset after its last record, or the error.
    fn appended(
        &mut self,
        at: &StepContext<'_>,
        outcome: Result<i64, ResponseError>,
        fx: &mut Vec<HostEffect<Self::Response>>,
    );

    /// Everything below `high_watermark` is committed.
    fn high_watermark(&mut self, at: &StepContext<'_>, high_watermark: i64, fx: &mut Vec<HostEffect<Self::Response>>);

    /// The responses that wait until the host has confirmed its leadership. `None` if the machine never holds any.
    fn held(&mut self) -> Option<&mut HeldResponses<Self::Response>> {
        None
    }

    /// The first of the machine's invariants that does not hold, if any. Tests and simulations call this after each
    /// step. `unanswered` is the number of requests that still wait for their response.
    fn broken_invariant(&self, _unanswered: usize) -> Option<&'static str> {
        None
    }

    /// When [`Machine::tick`] is due.
    fn next_timer(&self) -> Option<Millis>;

    /// Does one piece of work that is due.
    fn tick(&mut self, at: &StepContext<'_>, fx: &mut Vec<HostEffect<Self::Response>>);

    /// The partition has another leader: responds to everything that waits.
    fn resign(self, fx: &mut Vec<HostEffect<Self::Response>>);
}

/// The error that clients get when the coordinator's own append fails. It is retriable, and NOT_COORDINATOR makes
/// clients look up the coordinator again (`CoordinatorOperationExceptionHelper`,
/// `appendGroupMetadataErrorToResponseError`).
pub(crate) fn coordinator_error(error: ResponseError) -> ResponseError {
    use ResponseError::*;
    match error {
        UnknownTopicOrPartition | NotEnoughReplicas | NotEnoughReplicasAfterAppend | RequestTimedOut => {
            CoordinatorNotAvailable
        }
        NotLeaderOrFollower | KafkaStorageError => NotCoordinator,
        MessageTooLarge | RecordListTooLarge | InvalidFetchSize => UnknownServerError,
        error => error,
    }
}

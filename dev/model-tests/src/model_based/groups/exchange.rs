//! What reaches a group coordinator and what leaves it, in the model's terms.

use bellwether_model::groups::{MemberId, Set, Target};
use bellwether_trace::Event;

/// A request, in the model's terms.
#[derive(Clone, Copy, Debug)]
pub(super) enum Request {
    ConsumerHeartbeat {
        epoch: i32,
        owned: Option<Set>,
        unsubscribed: Set,
    },
    /// `known`: the group has the sender's member id.
    Join {
        known: bool,
        unsubscribed: Set,
        owned: Set,
        generation: Option<i32>,
    },
    /// `members`: those that the leader's assignment names.
    Sync {
        generation: i32,
        members: Set,
        target: Option<Target>,
    },
    Heartbeat {
        generation: i32,
    },
    Leave,
    Commit {
        epoch: i32,
        partition: u8,
        offset: i64,
    },
    Fetch {
        epoch: i32,
        partition: u8,
    },
}

/// What reaches a coordinator.
#[derive(Clone, Copy, Debug)]
pub(super) enum Input {
    /// A request. `awaited`: its client waits for the response.
    Request {
        member: MemberId,
        request: Request,
        awaited: bool,
    },
    /// Somebody commits an offset of [`super::names::UNREAD`] that never expires.
    Pin,
    /// A client stops waiting for responses.
    Forget {
        member: MemberId,
    },
    SessionEnds {
        member: MemberId,
    },
    RebalanceEnds,
    RetentionEnds,
    Commit {
        high_watermark: i64,
    },
    /// Another broker leads, with the log up to `log_end`.
    Failover {
        log_end: i64,
    },
    /// The same, but the old coordinator does not learn of it.
    Depose {
        log_end: i64,
    },
    Load {
        log_end: i64,
        high_watermark: i64,
    },
}

#[derive(Clone, PartialEq, Debug)]
#[expect(clippy::large_enum_variant, reason = "most effects are events")]
pub(super) enum Effect {
    Trace(Event),
    Append { end: i64 },
}

/// A response, as far as the model has it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Response {
    /// An error code, or 0 for a success without content.
    Code(i16),
    Epoch {
        epoch: i32,
        assigned: Option<Set>,
    },
    Joined {
        generation: i32,
        members: Set,
    },
    Synced {
        assigned: Set,
    },
    Offset(i64),
}

/// An input of the coordinator, with all its effects and responses.
#[derive(Clone, Debug)]
pub(super) struct Exchange {
    /// The index of the step that the input belongs to.
    pub step: usize,
    /// Whether the input reaches the deposed coordinator.
    pub is_deposed: bool,
    pub input: Input,
    pub effects: Vec<Effect>,
    /// Sorted by member.
    pub responses: Vec<(MemberId, Response)>,
}

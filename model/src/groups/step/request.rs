//! The request behind an action, and its error code. Model-based tests need both, and a state shows only how the client
//! reacted.

use bellwether_trace::ErrorCode;

use super::{classic, client, consumer, holder_of, offsets};
use crate::groups::action::{Action, Call, Config};
use crate::groups::guards;
use crate::groups::state::{ReplyKind, Request, RequestKind, Stage, State};

/// The heartbeat, SyncGroup or OffsetCommit that the coordinator handles in this action, and the error code of the
/// response. None for other actions, and if the request cannot be sent or handled.
pub fn request(state: &State, action: &Action, config: &Config) -> Option<(Request, ErrorCode)> {
    guards::may_serve(config.rules, state.loaded).ok()?;
    let (member, request) = match *action {
        Action::Heartbeat { member, .. } if !config.consumer => {
            let client = state.client(member);
            let sends = matches!(client.stage, Stage::In | Stage::Syncing) && client.reply.said == ReplyKind::Nothing;
            (
                member,
                sends.then(|| Request { kind: RequestKind::Heartbeat, epoch: client.epoch, ..Request::default() })?,
            )
        }
        Action::Heartbeat { member, .. } => (member, client::next_request(state, member, Call::Heartbeat, config)?),
        Action::Sync { member, .. } => (member, client::next_request(state, member, Call::Sync, config)?),
        Action::Commit { member, partition } => {
            let request = client::next_request(state, member, Call::Commit(partition), config)?;
            (member, Request { offset: request.offset + u8::from(config.commit_first), ..request })
        }
        Action::Arrive { member, .. } => (member, state.client(member).late),
        _ => return None,
    };
    let (group, holder) = (&state.group, holder_of(&state.group, member, config));
    let error = match request.kind {
        RequestKind::Nothing => return None,
        RequestKind::Heartbeat if config.consumer => consumer::admit(group, member, request, config).err(),
        RequestKind::Heartbeat => {
            guards::check_heartbeat(config.rules, group.round(), holder, request.epoch.into()).err()
        }
        RequestKind::Sync => classic::check_sync(state, member, request.epoch, config).err(),
        RequestKind::Commit => {
            offsets::check_offset(group, member, request.epoch, request.set.iter().next()?, config).err()
        }
    };
    Some((request, error.unwrap_or(ErrorCode::None)))
}

//! The request that an action stands for, and its error code: states show only what a client makes of that.

use bellwether_trace::ErrorCode;

use super::{client, consumer, holder_of, offsets};
use crate::groups::action::{Action, Call, Config};
use crate::groups::guards;
use crate::groups::state::{Late, Letter, Said, Stage, State};

/// The heartbeat, SyncGroup or commit that the coordinator handles in this action, and NONE or the reason to refuse it.
/// None for other actions, and if the request cannot be sent or handled.
pub fn request(state: &State, action: &Action, config: &Config) -> Option<(Letter, ErrorCode)> {
    guards::may_serve(config.rules, state.loaded).ok()?;
    let (member, letter) = match *action {
        Action::Heartbeat { member, .. } if !config.consumer => {
            let client = state.client(member);
            let sends = matches!(client.stage, Stage::In | Stage::Syncing) && client.reply.said == Said::Nothing;
            (member, sends.then(|| Letter { kind: Late::Heartbeat, epoch: client.epoch, ..Letter::default() })?)
        }
        Action::Heartbeat { member, .. } => (member, client::letter(state, member, Call::Heartbeat, config)?),
        Action::Sync { member, .. } => (member, client::letter(state, member, Call::Sync, config)?),
        Action::Commit { member, partition } => {
            let letter = client::letter(state, member, Call::Commit(partition), config)?;
            (member, Letter { offset: letter.offset + u8::from(config.commit_first), ..letter })
        }
        Action::Arrive { member, .. } => (member, state.client(member).late),
        _ => return None,
    };
    let (group, holder) = (&state.group, holder_of(&state.group, member, config));
    let error = match letter.kind {
        Late::Nothing => return None,
        Late::Heartbeat if config.consumer => consumer::admit(group, member, letter.epoch, letter.set, config).err(),
        Late::Heartbeat => guards::check_heartbeat(config.rules, group.round(), holder, letter.epoch.into()).err(),
        Late::Sync => guards::check_sync(config.rules, group.round(), holder, letter.epoch.into()).err(),
        Late::Commit => offsets::check_offset(group, member, letter.epoch, letter.set.iter().next()?, config).err(),
    };
    Some((letter, error.unwrap_or(ErrorCode::None)))
}

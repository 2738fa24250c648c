//! A consumer of the output with `read_committed`. Its fetch has two halves, because it may wait for records in between.

use super::super::guards;
use super::super::state::{OUTPUT, Reader, RecordStatus, Set, State};
use super::{Config, Fact};

pub(super) fn look(state: &mut State) -> Option<()> {
    if state.reader.waits {
        return None;
    }
    let aborted = |at: &u8| state.attempts[usize::from(*at)].records[usize::from(OUTPUT)] == RecordStatus::Aborted;
    let aborted = (0..state.attempts.len() as u8).filter(aborted).fold(Set::default(), Set::with);
    state.reader = Reader { waits: true, open: state.is_open(OUTPUT), aborted };
    Some(())
}

/// Returns the records below the last stable offset, without the aborted ones.
pub(super) fn read(state: &mut State, config: &Config, see: &mut impl FnMut(Fact)) -> Option<()> {
    let reader = std::mem::take(&mut state.reader);
    if !reader.waits {
        return None;
    }
    let (mut unstable, mut unlisted) = (false, false);
    for (at, attempt) in (0u8..).zip(&state.attempts) {
        match attempt.records[usize::from(OUTPUT)] {
            // The offsets 1 and 0 stand for a record of an open transaction, which ends above the last stable offset.
            RecordStatus::Open => unstable |= guards::may_read(config.rules, 1, 0, reader.open).is_ok(),
            // The transaction was aborted while the fetch waited, so it is missing from a list of aborted transactions
            // that was made when the fetch began.
            RecordStatus::Aborted if !reader.aborted.contains(at) => {
                unlisted |= guards::may_list(config.rules, RecordStatus::Aborted, false).is_ok();
            }
            RecordStatus::Missing | RecordStatus::Committed | RecordStatus::Aborted => {}
        }
    }
    see(Fact::Read { unstable, unlisted });
    state.dirty |= unstable || unlisted;
    Some(())
}

//! A partition: it accepts records of the open transaction, and the markers that end it.

use bellwether_trace::TxnError;

use super::super::facts::Appended;
use super::super::guards::{self, Known, Marker};
use super::super::ids::IDS;
use super::super::state::{Guard, Message, MessageKind, OFFSETS, OUTPUT, Partition, RecordStatus, State};
use super::{Config, Fact, Response, coordinator};

/// What a partition knows about the producer id of this epoch. It keeps all producer ids apart.
fn known(state: &State, partition: u8, epoch: u8, config: &Config) -> Known {
    let id = config.epochs.id(epoch);
    let Partition { epoch, coordinator, .. } = state.known(partition, id);
    Known {
        epoch: epoch.into(),
        coordinator: coordinator.into(),
        open: state.open_ids(partition).any(|open| open == id),
    }
}

/// The leader gets a verification guard for a record. Unless the record's transaction is already open in the partition,
/// the leader asks the coordinator.
pub(super) fn ask(
    state: &mut State,
    epoch: u8,
    partition: u8,
    config: &Config,
    see: &mut impl FnMut(Fact),
) -> Result<Guard, Response> {
    let (rules, known) = (config.rules, known(state, partition, epoch, config));
    let asks = match guards::may_write(rules, known, epoch.into()) {
        Ok(()) => Ok(guards::may_skip_question(rules, known, epoch.into()).is_err()),
        Err(_) => Err(TxnError::InvalidProducerEpoch),
    };
    see(Fact::Ask { epoch, partition, asks });
    let response = match asks {
        Err(_) => Response::Fenced,
        Ok(false) if guards::is_ongoing(rules, known, epoch.into()) => return Ok(Guard::Unneeded),
        Ok(false) => Response::Done(epoch),
        Ok(true) if config.older => coordinator::verify(state, epoch, partition, config, see),
        Ok(true) => coordinator::add(state, epoch, partition, config, see),
    };
    match response {
        Response::Done(_) => Ok(Guard::Valid),
        refused => Err(refused),
    }
}

/// Whether a partition appends every copy of a record. Offset commits have no sequence numbers.
fn appends_copies(partition: u8, config: &Config) -> bool {
    partition == OFFSETS && config.offset_commits > 0
}

/// What the leader does with a record. `record` is the status of an earlier copy of the same record.
fn admit(
    state: &State,
    record: RecordStatus,
    epoch: u8,
    partition: u8,
    guard: Guard,
    config: &Config,
) -> Result<Appended, TxnError> {
    let (rules, known, epoch) = (config.rules, known(state, partition, epoch, config), i32::from(epoch));
    guards::may_write(rules, known, epoch).map_err(|_| TxnError::InvalidProducerEpoch)?;
    if record != RecordStatus::Missing && known.epoch == epoch && !appends_copies(partition, config) {
        return Ok(Appended::Duplicate { open: record == RecordStatus::Open });
    }
    if guards::is_ongoing(rules, known, epoch) {
        return Ok(Appended::Joins);
    }
    let asking =
        |l: &Message| l.kind == MessageKind::Produce || l.kind == MessageKind::Asked && l.guard == Guard::Valid;
    let another = state.late.iter().any(|message| message.partition == partition && asking(message));
    guards::may_open(rules, guard, another).map(|()| Appended::Opens).map_err(|_| TxnError::InvalidTxnState)
}

/// Appends a record, unless it is already there.
pub(super) fn append(state: &mut State, message: &Message, config: &Config, see: &mut impl FnMut(Fact)) -> Response {
    let Message { attempt, epoch, partition, guard, .. } = *message;
    let (attempt, at) = (usize::from(attempt), usize::from(partition));
    let input = state.attempts[attempt].input;
    let outcome = admit(state, state.attempts[attempt].records[at], epoch, partition, guard, config);
    see(Fact::Append { epoch, partition, input, outcome });
    match outcome {
        Err(TxnError::InvalidProducerEpoch) => return Response::Fenced,
        Err(_) => return Response::Invalid,
        Ok(Appended::Duplicate { .. }) => return Response::Done(epoch),
        Ok(Appended::Opens | Appended::Joins) => {}
    }
    if appends_copies(partition, config) {
        let is_first = message.kind == MessageKind::Asked && config.delays_first_commit(partition);
        state.pending_offset = if is_first { input } else { input + 1 };
    }
    set_status(state, attempt, partition, RecordStatus::Open, config);
    state.zombie |= epoch < state.newest;
    learn(state, epoch, partition, config);
    spend_guards(state, partition, epoch, config, |_| false);
    Response::Done(epoch)
}

/// Sets the status of an attempt's record, and updates the count of outputs and the committed offset.
fn set_status(state: &mut State, attempt: usize, partition: u8, status: RecordStatus, config: &Config) {
    let attempt = &mut state.attempts[attempt];
    attempt.records[usize::from(partition)] = status;
    if partition == OUTPUT && status == RecordStatus::Committed {
        let outputs = &mut state.outputs[usize::from(attempt.input)];
        *outputs = (*outputs + 1).min(2);
    }
    if partition == OFFSETS && guards::may_count_offset(config.rules, status).is_ok() {
        let highest = state.offset.max(attempt.input + 1);
        state.offset = if appends_copies(partition, config) { state.pending_offset } else { highest };
    }
}

/// Invalidates the verification guards of delayed records for a partition and the producer id of `epoch`, except for
/// the epochs for which `stays` is true.
fn spend_guards(state: &mut State, partition: u8, epoch: u8, config: &Config, stays: impl Fn(u8) -> bool) {
    let epochs = config.epochs;
    for message in state.late.iter_mut().filter(|l| l.kind == MessageKind::Asked && l.partition == partition) {
        if message.guard == Guard::Valid && epochs.id(message.epoch) == epochs.id(epoch) && !stays(message.epoch) {
            message.guard = Guard::Spent;
        }
    }
}

/// The partition stores the producer epoch of a record or a marker.
fn learn(state: &mut State, epoch: u8, partition: u8, config: &Config) {
    let id = config.epochs.id(epoch);
    state.regressed |= epoch < state.known(partition, id).seen;
    let known = state.known_mut(partition, id);
    known.epoch = epoch;
    known.seen = known.seen.max(epoch);
}

/// A marker ends the open transaction. Returns whether the partition accepts it.
pub(super) fn mark(state: &mut State, message: &Message, config: &Config, see: &mut impl FnMut(Fact)) -> bool {
    let Message { partition, epoch, coordinator, commit, .. } = *message;
    let (at, id, known) = (usize::from(partition), config.epochs.id(epoch), known(state, partition, epoch, config));
    let marker = Marker { epoch: epoch.into(), coordinator: coordinator.into(), raised: config.raises() };
    let outcome = guards::objection(config.rules, known, marker).map_or(Ok(()), |(error, _)| Err(error));
    see(Fact::Marker { partition, marker, commit, outcome });
    if outcome.is_err() {
        return false;
    }
    if commit && known.open {
        state.zombie |= known.epoch < state.newest.into();
    }
    for attempt in 0..state.attempts.len() {
        if state.attempts[attempt].records[at] == RecordStatus::Open && state.attempts[attempt].id == id {
            set_status(
                state,
                attempt,
                partition,
                if commit { RecordStatus::Committed } else { RecordStatus::Aborted },
                config,
            );
        }
    }
    if partition == OFFSETS && known.open {
        state.pending_offset = 0;
    }
    if guards::may_have_epoch(config.rules, known.epoch, marker).is_err() {
        learn(state, epoch, partition, config);
    }
    state.known_mut(partition, id).coordinator = coordinator;
    spend_guards(state, partition, epoch, config, |asked| {
        guards::outlives_marker(marker.raised, asked.into(), marker.epoch)
    });
    true
}

/// Forgets a producer that was silent for longer than any message takes.
pub(super) fn forget(state: &mut State, partition: u8, config: &Config) -> Option<()> {
    if state.latest_epoch(partition) == 0 || state.is_open(partition) {
        return None;
    }
    // The model has no clock, so it gives every marker the time 0. Time 0 counts as long enough ago once no delayed
    // message is left.
    let since = state.late.iter().all(|message| message.kind == MessageKind::Nothing).then_some(0);
    guards::may_forget(config.rules, 0, since).ok()?;
    // In that time, a deposed coordinator has learned of its successor too.
    state.deposed.0 = None;
    for id in 0..IDS as u8 {
        let known = state.known_mut(partition, id);
        *known = Partition { seen: known.seen, ..Partition::default() };
    }
    state.used.expiries += 1;
    Some(())
}

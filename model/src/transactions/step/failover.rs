//! Failovers: what a successor finds in the coordinator's log, and what a deposed coordinator can still do.

use bellwether_trace::Rule;

use super::super::action::{Action, Call, Trigger};
use super::super::guards;
use super::super::state::{Memory, Message, MessageKind, Set, State, Txn};
use super::{Config, Fact, apply, coordinator, deliver, partition, producer};
use crate::coordinator_log::{Deposed, may_respond};

/// Another broker becomes the coordinator. It has the committed records, and the first `keep` of the others.
pub(super) fn elect(state: &mut State, keep: u8, config: &Config, see: &mut impl FnMut(Fact)) -> Option<()> {
    state.lost = state.uncommitted().first().copied().filter(|_| keep == 0).or(state.lost);
    let epochs = config.epochs;
    let load = |txn: &mut Txn| *txn = epochs.txn(epochs.entry(*txn).loaded(config.rules), txn.partitions);
    state.log().fail_over(keep)?.iter_mut().for_each(load);
    state.coordinator += 1;
    state.used.failovers += 1;
    let loaded = guards::may_serve(config.rules, None, Some(state.logged)).is_err();
    see(Fact::Serve { loaded });
    if !loaded {
        state.logged = Txn::default();
    }
    load(&mut state.logged);
    // The offsets count from the high watermark.
    let acts_before_commit = guards::may_act_on_loaded(config.rules, keep.into(), 0).is_ok();
    take_over(state, if acts_before_commit { state.last_record() } else { state.logged }, config);
    // A delayed completion is work inside the old coordinator, so it is lost in the failover.
    state
        .late
        .iter_mut()
        .filter(|message| message.kind == MessageKind::Complete)
        .for_each(|message| *message = Message::default());
    Some(())
}

/// The log does not say which partitions have their marker, so a decided transaction gets all its markers again.
fn take_over(state: &mut State, txn: Txn, config: &Config) {
    let resumes = guards::may_take_over(config.rules, txn.phase, false).is_err();
    state.txn = txn;
    state.unmarked = if resumes { txn.partitions } else { Set::default() };
}

/// The coordinator appends a record, and is replaced before the record is committed. That is one step, because a
/// coordinator changes nothing else while it waits for a commit.
pub(super) fn interrupt(
    state: &mut State,
    trigger: Trigger,
    keep: u8,
    config: &Config,
    see: &mut impl FnMut(Fact),
) -> Option<()> {
    let (before, mut facts) = (*state, Vec::new());
    let note = &mut |fact| facts.push(fact);
    match trigger {
        Trigger::Timeout => coordinator::time_out(state, config)?,
        Trigger::Call(Call::Complete) => coordinator::complete(state, config)?,
        Trigger::Call(call) => {
            let message = producer::next_message(state, call, config)?;
            deliver(state, message, config, note);
        }
        Trigger::Late(nth) => {
            let message = std::mem::take(state.late.get_mut(usize::from(nth))?);
            deliver(state, message, config, note);
        }
    }
    let record = state.txn;
    if record == before.txn {
        return None;
    }
    // The handlers commit what they store. Take that back.
    let State { logged, appended, appended_len, lost, .. } = before;
    *state = State { logged, appended, appended_len, lost, ..*state };
    state.log().append(record)?;
    elect(state, keep, config, note)?;
    facts.into_iter().for_each(see);
    Some(())
}

/// A replica that still has a lost record becomes the coordinator.
pub(super) fn restore(state: &mut State, config: &Config, see: &mut impl FnMut(Fact)) -> Option<()> {
    let record = state.lost?;
    let is_unfenced = |marker: &Message| {
        let known = state.known(marker.partition, config.epochs.id(marker.epoch));
        marker.kind == MessageKind::Marker && marker.coordinator >= known.coordinator
    };
    let leaves_marker = state.deposed.0.is_some_and(|memory| memory.markers.iter().any(is_unfenced));
    state.has_late_marker |= config.older && leaves_marker;
    state.lost = state.uncommitted().first().copied();
    state.log().fail_over(0)?;
    state.log().append(record)?;
    elect(state, 1, config, see)
}

/// The oldest uncommitted record is committed. A coordinator that has waited for that begins to serve.
pub(super) fn replicate(state: &mut State, config: &Config) -> Option<()> {
    let was_loading = state.is_loading();
    state.logged = match state.log().commit() {
        Some(loaded_record) => loaded_record,
        // Only without txn.decision-committed can the coordinator's own decision be ahead of the committed log.
        None if state.txn != state.logged => state.txn,
        None => return None,
    };
    // After a commit, no replica that could be elected has a record that this coordinator lacks.
    state.lost = None;
    if was_loading {
        take_over(state, state.logged, config);
    }
    Some(())
}

/// Like [`elect`], but the old coordinator goes on running. The state keeps only what a later step can use.
pub(super) fn depose(state: &mut State, keep: u8, config: &Config, see: &mut impl FnMut(Fact)) -> Option<()> {
    let is_off = |rule| may_respond(config.rules, rule, true).is_ok();
    let responds = !state.is_loading() && (is_off(Rule::TxnReplyCurrent) || is_off(Rule::TxnVerifyCurrent));
    let markers = std::array::from_fn(|to| coordinator::marker(state, to as u8, config).unwrap_or_default());
    let memory = Memory { txn: responds.then_some(state.txn), markers };
    state.deposed = Deposed(memory.if_useful().or(state.deposed.0));
    elect(state, keep, config, see)
}

/// The deposed coordinator sends a marker, or responds to a request.
pub(super) fn act_deposed(
    state: &mut State,
    trigger: Trigger,
    config: &Config,
    see: &mut impl FnMut(Fact),
) -> Option<()> {
    let Trigger::Call(Call::Marker(to)) = trigger else {
        respond(state, trigger, config)?.into_iter().for_each(see);
        return Some(());
    };
    let mut memory = state.deposed.0?;
    let marker = memory.markers.get_mut(usize::from(to)).filter(|marker| marker.kind == MessageKind::Marker)?;
    partition::mark(state, &std::mem::take(marker), config, see);
    state.deposed = Deposed(memory.if_useful());
    Some(())
}

/// Takes the request's usual step with the deposed coordinator's memory. None unless the sender gets a final response:
/// that coordinator can commit no new record.
fn respond(state: &mut State, trigger: Trigger, config: &Config) -> Option<Vec<Fact>> {
    let rule = match trigger {
        Trigger::Call(Call::Init(_) | Call::Add(..) | Call::End(..)) => Rule::TxnReplyCurrent,
        Trigger::Call(Call::Produce(..)) => Rule::TxnVerifyCurrent,
        Trigger::Late(nth) if state.late.get(usize::from(nth))?.kind == MessageKind::Produce => Rule::TxnVerifyCurrent,
        _ => return None,
    };
    let txn = state.deposed.responds_without(config.rules, rule)?.txn?;
    let (mut after, mut facts) = (State { txn, appended_len: 0, ..*state }, Vec::new());
    apply(&mut after, &Action::from(trigger), config, &mut |fact| facts.push(fact))?;
    facts.iter().find_map(Fact::reply).filter(|reply| reply.is_from_memory())?;
    // It stops at most one process. Each restart takes a new epoch, so the search would otherwise never end.
    if after.running() < state.running() {
        after.deposed = Deposed(after.deposed.0.and_then(|memory| Memory { txn: None, ..memory }.if_useful()));
    }
    *state = State { txn: state.txn, appended_len: state.appended_len, ..after };
    Some(facts)
}

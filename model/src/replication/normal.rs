//! The normal form of a state. States that no future step can tell apart get the same form, so the search visits only
//! one of them. Each simplification says why it loses no behaviour.

use bellwether_trace::{ErrorCode, Rule};

use super::action::{Action, Config};
use super::log::PackedLog;
use super::pack;
use super::state::{Alter, AlterStatus, Broker, BrokerId, BrokerSet, FetchResponse, Flight, MetaEntry, Phase, State};

/// Brings a state into its normal form.
pub fn normalise(state: &mut State<PackedLog>, config: &Config) {
    normalise_keeping(state, state.metadata.last_index(), config);
}

/// Like [`normalise`], but keeps the metadata from the index `needed` on.
pub(super) fn normalise_keeping(state: &mut State<PackedLog>, needed: u32, config: &Config) {
    drop_messages(state, config);
    clear_unused_fields(state, config);
    state.trim_before(needed, config.rules);
    rebase(state);
}

/// Drops the messages that can no longer have an effect.
#[inline(always)]
pub(super) fn drop_messages(state: &mut State<PackedLog>, config: &Config) {
    for follower in state.ids() {
        drop_ineffective_fetches(state, follower, config);
    }
    drop_settled_alters(state, config);
}

/// A faster [`normalise`] for a state that was in normal form before this action. Fetches and produce requests change
/// neither the metadata nor an ISR, so most of the work can be skipped for them.
pub(super) fn restore(state: &mut State<PackedLog>, action: &Action, config: &Config) {
    match *action {
        Action::Produce { broker, .. } | Action::Ack { broker, .. } | Action::HighWatermark { broker, .. } => {
            clear_progress(&mut state.brokers[usize::from(broker)], config);
        }
        Action::Fetch { follower, .. }
        | Action::Receive { follower, .. }
        | Action::Respond { follower, .. }
        | Action::Fetched { follower, .. } => {
            drop_ineffective_fetches(state, follower, config);
            clear_progress(&mut state.brokers[usize::from(follower)], config);
            rebase_incarnation(state, follower.into());
        }
        Action::Apply { broker, .. } => restore_after_apply(state, broker, config),
        _ => normalise(state, config),
    }
}

/// Restores the normal form after a broker has applied metadata. This step is frequent, and changes only one broker.
fn restore_after_apply(state: &mut State<PackedLog>, broker: BrokerId, config: &Config) {
    for follower in state.ids() {
        let b = &state.brokers[usize::from(follower)];
        if follower == broker || b.fetches.iter().chain(&b.stale).any(|flight| flight.leader == broker) {
            drop_ineffective_fetches(state, follower, config);
        }
    }
    let b = &state.brokers[usize::from(broker)];
    if b.alter.is_some() {
        drop_settled_alters(state, config);
    }
    let view = state.view(broker).copied();
    clear_by_view(&mut state.brokers[usize::from(broker)], broker, view.as_ref(), config);
    state.trim(config.rules);
    rebase(state);
}

/// Drops the fetches that can only be rejected or ignored. No behaviour is lost, because the follower may fetch again
/// at any time.
#[inline(always)]
fn drop_ineffective_fetches(state: &mut State<PackedLog>, f: BrokerId, config: &Config) {
    let rules = config.rules;
    // The leader epoch in a broker's view never decreases, and a leader that is down returns only with a later epoch.
    let fenced = rules.holds(Rule::FetchLeaderEpoch);
    let returns_in_new_epoch = fenced && rules.holds(Rule::ElectionNewEpoch) && rules.holds(Rule::RegistrationCatchUp);
    let is_dead = |state: &State<PackedLog>, flight: &Flight<PackedLog>| {
        let theirs = state.view(flight.leader).map(|v| v.leader_epoch);
        let down = !state.brokers[usize::from(flight.leader)].alive;
        match &flight.phase {
            Phase::Requested | Phase::Received => {
                fenced && theirs.is_some_and(|e| e > flight.leader_epoch) || returns_in_new_epoch && down
            }
            Phase::Answered(FetchResponse::Error(_)) => true,
            Phase::Answered(_) => {
                let view = state.view(f).map(|v| (v.leader, v.leader_epoch));
                rules.holds(Rule::FetchResponseEpoch) && view != Some((Some(flight.leader), flight.leader_epoch))
                    || !state.is_assigned(f)
            }
        }
    };
    let b = &state.brokers[usize::from(f)];
    if b.stale.is_empty() && !b.fetches.iter().any(|flight| is_dead(state, flight)) {
        return;
    }
    let b = &mut state.brokers[usize::from(f)];
    let (mut fetches, mut stale) = (std::mem::take(&mut b.fetches), std::mem::take(&mut b.stale));
    fetches.retain(|flight| !is_dead(state, flight));
    stale.retain(|flight| !is_dead(state, flight));
    // Superseded fetches can arrive in any order, so the order in which they were sent does not matter.
    if stale.len() > 1 {
        stale.sort_by_cached_key(pack::flight);
    }
    let b = &mut state.brokers[usize::from(f)];
    (b.fetches, b.stale) = (fetches, stale);
}

/// Drops each AlterPartition request whose result is certain, and whose only effect is that the sender may propose
/// again. No behaviour is lost: handling such a request and receiving its response are always possible, and commute
/// with all other steps.
fn drop_settled_alters(state: &mut State<PackedLog>, config: &Config) {
    let (now, used) = (state.metadata.last(), &state.used);
    let compares = config.rules.holds(Rule::AlterPartitionEpoch) && config.rules.holds(Rule::AlterPartitionLeaderEpoch);
    for (i, b) in state.brokers.iter_mut().enumerate() {
        let refused = |alter: &Alter| {
            let older = alter.leader_epoch < now.leader_epoch || alter.partition_epoch < now.partition_epoch;
            alter.incarnation < now.incarnations[i] || compares && older
        };
        if !b.copies.is_empty() {
            b.copies.retain(|copy| !refused(copy) && used.copies < config.budget.copies);
            b.copies.sort_by_cached_key(pack::alter);
        }
        let Some(alter) = b.alter else { continue };
        let settled = match alter.status {
            AlterStatus::Sent => refused(&alter),
            AlterStatus::Decided { error, partition_epoch } => {
                !matches!(error, ErrorCode::None | ErrorCode::IneligibleReplica)
                    || error == ErrorCode::None && partition_epoch == 0
                    || b.pending != Some(alter.isr)
                    || b.partition_epoch != alter.partition_epoch
            }
        };
        if settled {
            b.alter = None;
        }
    }
}

/// Clears fields that will never be read.
fn clear_unused_fields(state: &mut State<PackedLog>, config: &Config) {
    // Only the controller reads these fields, and only in the last entry.
    let last = state.metadata.entries.len() - 1;
    let unclean = state.metadata.entries[last].unclean;
    for e in &mut state.metadata.entries[..last] {
        e.elr = BrokerSet::default();
        e.last_known_leader = None;
        e.adding = BrokerSet::default();
        e.removing = BrokerSet::default();
        e.unclean = unclean;
    }
    let now = state.metadata.last();
    for (i, b) in state.brokers.iter_mut().enumerate() {
        let view = b.applied.and_then(|index| state.metadata.get(index));
        b.clean &= config.elr;
        // Heartbeats of the previous incarnation are rejected once the broker has registered again.
        let known = b.alive && b.incarnation == now.incarnations[i];
        let refused = known && config.rules.holds(Rule::HeartbeatBrokerEpoch);
        b.beats_on &= state.used.beats < config.budget.beats && !refused;
        clear_by_view(b, i as BrokerId, view, config);
    }
}

/// Clears the fields that a broker with this view of the metadata will never read.
#[inline(always)]
fn clear_by_view(b: &mut Broker<PackedLog>, id: BrokerId, view: Option<&MetaEntry>, config: &Config) {
    // Only a leader uses the ISR, and every entry that makes a broker the leader has a later partition epoch.
    if let Some(view) = view.filter(|view| view.leader != Some(id)) {
        b.isr = view.isr;
        b.partition_epoch = view.partition_epoch;
    }
    clear_progress(b, config);
}

/// Clears the fields about replication progress that a broker will never read.
fn clear_progress(b: &mut Broker<PackedLog>, config: &Config) {
    b.in_step &= config.follower_reads || !config.rules.holds(Rule::TruncateSameLeader);
    // A follower must reach both the high watermark and the start of the epoch to join the ISR. Once the high watermark
    // is the larger offset, the start of the epoch no longer matters.
    if b.high_watermark >= b.epoch_start && config.rules.holds(Rule::IsrExpandHighWatermark) {
        b.epoch_start = 0;
    }
}

/// Renumbers metadata indices, partition epochs and incarnations from the smallest value in use. Steps only compare
/// these numbers, so their absolute values do not matter.
fn rebase(state: &mut State<PackedLog>) {
    if state.metadata.base > 0 || state.metadata.entries[0].partition_epoch > 0 {
        rebase_metadata(state);
    }
    for i in 0..state.brokers.len() {
        rebase_incarnation(state, i);
    }
}

fn rebase_metadata(state: &mut State<PackedLog>) {
    let base = state.metadata.base;
    state.metadata.base = 0;
    let mut epoch = state.metadata.entries.iter().map(|e| e.partition_epoch).min().unwrap_or(0);
    for b in &state.brokers {
        if b.applied.is_some() {
            epoch = epoch.min(b.partition_epoch);
        }
        epoch = b.alter.iter().chain(&b.copies).fold(epoch, |epoch, a| epoch.min(a.partition_epoch));
    }
    for e in &mut state.metadata.entries {
        e.partition_epoch -= epoch;
    }
    for b in &mut state.brokers {
        if let Some(applied) = &mut b.applied {
            *applied -= base;
            b.partition_epoch -= epoch;
        }
        b.copies.iter_mut().for_each(|copy| copy.partition_epoch -= epoch);
        if let Some(alter) = &mut b.alter {
            alter.partition_epoch -= epoch;
            if let AlterStatus::Decided { error: ErrorCode::None, partition_epoch } = &mut alter.status {
                *partition_epoch = partition_epoch.saturating_sub(epoch);
            }
        }
    }
}

#[inline(always)]
fn rebase_incarnation(state: &mut State<PackedLog>, i: usize) {
    if state.brokers[i].incarnation != 1 && state.metadata.entries[0].incarnations[i] != 1 {
        count_from_least(state, i);
    }
}

fn count_from_least(state: &mut State<PackedLog>, i: usize) {
    let mut least = u16::MAX;
    each_incarnation(state, i, &mut |n| least = least.min(*n));
    if least > 1 {
        each_incarnation(state, i, &mut |n| *n -= least - 1);
    }
}

/// Visits every occurrence of an incarnation of one broker. 0 means none.
fn each_incarnation(state: &mut State<PackedLog>, i: usize, visit: &mut impl FnMut(&mut u16)) {
    let mut visit = |n: &mut u16| {
        if *n > 0 {
            visit(n);
        }
    };
    state.metadata.entries.iter_mut().for_each(|e| visit(&mut e.incarnations[i]));
    for (j, b) in state.brokers.iter_mut().enumerate() {
        if i == j {
            visit(&mut b.incarnation);
            b.fetches.iter_mut().chain(&mut b.stale).for_each(|f| visit(&mut f.incarnation));
        }
        if let Some(remote) = &mut b.remote[i] {
            visit(&mut remote.incarnation);
        }
        for alter in b.alter.iter_mut().chain(&mut b.copies) {
            visit(&mut alter.incarnations[i]);
            if i == j {
                visit(&mut alter.incarnation);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use stateright::Model;

    use super::*;
    use crate::bound::Scope;
    use crate::engine::Explore;
    use crate::random_paths;
    use crate::replication::{Replication, mutants, scopes};

    #[test]
    fn restoring_the_normal_form_after_a_step_misses_nothing() {
        let mutants =
            Rule::ALL.iter().filter_map(|rule| Some(Replication::mutant(mutants::mutant(*rule)?.bound, *rule)));
        for model in scopes::bounds(Scope::Deep).into_iter().map(Replication::new).chain(mutants) {
            random_paths::each_action(&model, |state, action| {
                let mut next = state.clone();
                let restored = model.step_into(state, action, &mut next).then_some(next);
                assert_eq!(restored, model.next_state(state, action), "{action:?} in {state:?}");
            });
        }
    }
}

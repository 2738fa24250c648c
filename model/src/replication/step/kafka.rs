//! The steps that only Apache Kafka has. They are no [`Action`]s, because Bellwether's protocol never takes them.

use bellwether_trace::Rule;

use super::controller::{ElectionCost, commit};
use super::fetch::is_from_earlier_incarnation;
use super::{advance, guard, leading, me, me_mut, require};
use crate::replication::action::{Action, Config, Refusal};
use crate::replication::log::Log;
use crate::replication::state::{BrokerId, FetchResponse, Flight, MetaEntry, Phase, Remote, State};
use crate::rules::Rules;

/// The incarnation in a fetch that names no broker epoch.
pub(in crate::replication) const NO_BROKER_EPOCH: u16 = 0;

/// Whether a broker has applied only metadata from before its own registration. Kafka applies what the log has at its
/// start, and so may take its previous incarnation's role. (`BrokerServer.startup`)
pub(in crate::replication) fn is_starting<L: Log>(state: &State<L>, broker: BrokerId) -> bool {
    state.view(broker).is_some_and(|view| view.incarnations[usize::from(broker)] < me(state, broker).incarnation)
}

/// Kafka's form of registration.catch-up: a broker opens its listeners only when it has been unfenced.
pub(in crate::replication) fn may_serve<L: Log>(
    state: &State<L>,
    action: &Action,
    config: &Config,
) -> Result<(), Refusal> {
    let (Action::Produce { broker, .. }
    | Action::Duplicate { broker, .. }
    | Action::OutOfOrder { broker, .. }
    | Action::Reject { broker }
    | Action::Read { broker, .. }
    | Action::Validate { broker }
    | Action::Resume { broker, .. }
    | Action::Receive { leader: broker, .. }) = *action
    else {
        return Ok(());
    };
    guard(
        config,
        Rule::RegistrationCatchUp,
        !is_starting(state, broker),
        "the broker has not applied its own registration",
    )
}

/// The rules by which a leader checks a fetch in its first half. It compares the broker epoch only in the second.
pub fn rules_of_first_half(rules: Rules) -> Rules {
    rules.without(Rule::FetchBrokerEpoch)
}

/// The second half of a fetch: the leader records the follower's offset. `checked` is the fetch in the phase that the
/// first half left it in, with the incarnation 0 if it names no broker epoch. Returns false if the leader refuses the
/// fetch instead. (`Partition.updateFollowerFetchState`, `Replica.updateFetchStateOrThrow`)
pub fn record_fetch<L: Log>(
    state: &mut State<L>,
    follower: BrokerId,
    checked: &Flight<L>,
    config: &Config,
) -> Result<bool, Refusal> {
    let view = leading(state, checked.leader)?;
    require(view.replicas.contains(follower), "the follower is not a replica")?;
    match checked.phase {
        Phase::Received => {}
        Phase::Answered(FetchResponse::Diverging { .. }) => {
            guard(config, Rule::FetchDivergingNoUpdate, false, "the follower's log diverges from the leader's")?;
        }
        _ => require(false, "the leader has not found this fetch valid")?,
    }
    // Kafka does not check the epoch again: see `specs/findings/split-fetch.md`.
    let current = view.leader_epoch == checked.leader_epoch || config.rules.has_kafka_steps();
    guard(config, Rule::FetchLeaderEpoch, current, "a new leader epoch has begun since the fetch was checked")?;
    if is_from_earlier_incarnation(&view, follower, checked.incarnation, config) {
        return Ok(false);
    }
    let remote = Remote { end: checked.fetch_offset, incarnation: checked.incarnation };
    me_mut(state, checked.leader).remote[usize::from(follower)] = Some(remote);
    Ok(true)
}

/// The controller starts a new partition epoch, and changes nothing else that the model knows.
pub fn bump_partition_epoch<L: Log>(state: &mut State<L>, config: &Config) {
    let now = *state.controller();
    commit(state, MetaEntry { partition_epoch: now.partition_epoch + 1, ..now }, ElectionCost::default(), config);
}

/// Takes a step of a broker whose log is still configured with this min.insync.replicas, whatever its metadata says.
/// The step must not change the metadata log.
pub fn advance_with_min_isr<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    min_isr: u32,
    action: &Action,
    config: &Config,
) -> Result<(), Refusal> {
    let in_metadata = set_min_isr(state, broker, min_isr);
    let result = advance(state, action, config);
    set_min_isr(state, broker, in_metadata.unwrap_or(min_isr));
    result
}

/// Overwrites min.insync.replicas in the entry that a broker has applied, if there is one. Returns the old value.
pub(in crate::replication) fn set_min_isr<L: Log>(state: &mut State<L>, broker: BrokerId, min_isr: u32) -> Option<u32> {
    let at = state.broker(broker)?.applied?.checked_sub(state.metadata.base)?;
    Some(std::mem::replace(&mut state.metadata.entries[at as usize].min_isr, min_isr))
}

/// The broker whose min.insync.replicas an action depends on.
pub fn reader_of_min_isr(action: &Action) -> Option<BrokerId> {
    match *action {
        Action::Produce { broker, .. }
        | Action::Reject { broker }
        | Action::Ack { broker, .. }
        | Action::HighWatermark { broker, .. } => Some(broker),
        _ => None,
    }
}

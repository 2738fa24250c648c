//! The controller: registrations, fencing, elections.

use bellwether_trace::Rule;

use super::{allowed, guard, in_budget, me, me_mut, require};
use crate::replication::action::{Config, Refusal};
use crate::replication::guards;
use crate::replication::log::Log;
use crate::replication::state::{Broker, BrokerId, BrokerSet, MetaEntry, State};

/// The possible leaders, and whether electing one of them is clean (`PartitionChangeBuilder.electAnyLeader`).
///
/// Only active replicas can lead. Members of the ISR come first. If the ISR is empty, members of the ELR can lead, and
/// if both are empty, the last known leader. If that leaves no candidate, unclean.leader.election.enable allows any
/// active replica.
pub fn electable(entry: &MetaEntry, config: &Config) -> (BrokerSet, bool) {
    let rules = config.rules;
    let active = entry.replicas.both(entry.active());
    if !rules.holds(Rule::ElectionInSync) {
        return (active, true);
    }
    let mut clean = active.both(entry.isr);
    if config.elr && (entry.isr.is_empty() || !rules.holds(Rule::ElectionElrWhenIsrEmpty)) {
        clean = clean.union(active.both(entry.elr));
    }
    // Every copy may have lost records. The last leader had the longest log, so it is the best choice, but only while
    // it is unfenced (KAFKA-19522).
    if config.elr && entry.isr.is_empty() && entry.elr.is_empty() {
        let last = if rules.holds(Rule::ElectionLastKnownLeader) {
            active.both(entry.last_known_leader.into_iter().collect())
        } else {
            active
        };
        if !last.is_empty() {
            return (last, false);
        }
    }
    if clean.is_empty() && entry.unclean { (active, false) } else { (clean, true) }
}

/// Switches eligible leader replicas on or off for a partition, after the cluster has switched. This works only in a
/// state that exists under both sets of rules: the partition has a leader, and its ELR is empty. In any other state the
/// partition keeps its old rules, and so its candidates for leader.
pub fn switch_elr<L: Log>(state: &mut State<L>, config: &mut Config, elr: bool) {
    let entry = state.controller();
    if config.elr != elr && entry.leader.is_some() && entry.elr.is_empty() {
        config.elr = elr;
        // The controller did not track the replicas that left the ISR while the ELR was off. So this partition loses
        // the guarantee that it survives fewer crashes than min.insync.replicas.
        state.used.crashes = state.used.crashes.max(state.used.min_isr);
    }
}

/// The guarantees that an election gave up.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) struct ElectionCost {
    /// The leader was in neither ISR nor ELR, which the configuration allows.
    unclean: bool,
    /// The last known leader was elected, which may have lost records.
    last_known: bool,
}

/// Sets the leader, possibly to none, and starts a new leader epoch.
fn lead(entry: &mut MetaEntry, leader: Option<BrokerId>, config: &Config) -> ElectionCost {
    entry.leader = leader;
    if config.rules.holds(Rule::ElectionNewEpoch) {
        entry.leader_epoch += 1;
    }
    let Some(l) = leader.filter(|l| !entry.isr.contains(*l)) else { return ElectionCost::default() };
    // A leader from outside the ISR becomes the whole ISR. All other replicas must fetch from it before they count
    // again.
    let nobody = entry.isr.is_empty() && entry.elr.is_empty();
    entry.isr = BrokerSet::only(l);
    if entry.elr.contains(l) {
        entry.elr = entry.elr.without(l);
        // min.insync.replicas may have been lowered while there was no leader.
        if entry.isr.len() >= entry.min_isr() && config.rules.holds(Rule::ElrBelowMinIsr) {
            // In Kafka the ELR can only have removed replicas here, and they stay.
            entry.elr =
                if config.rules.has_kafka_steps() { entry.elr.minus(entry.replicas) } else { BrokerSet::default() };
        }
        return ElectionCost::default();
    }
    entry.elr = BrokerSet::default();
    let last = entry.last_known_leader == leader || !config.rules.holds(Rule::ElectionLastKnownLeader);
    let last_known = config.elr && nobody && last;
    ElectionCost { unclean: !last_known && config.rules.holds(Rule::ElectionInSync), last_known }
}

/// Updates the ELR for a new ISR (`PartitionChangeBuilder.maybePopulateTargetElr`).
///
/// The ELR is empty while the ISR has at least min.insync.replicas members. With fewer members the high watermark does
/// not advance, so a replica that leaves the ISR still has every committed record, and stays eligible. `unclean` is a
/// broker that has registered after a crash: it may have lost records, so it is not eligible.
pub(super) fn populate_elr(entry: &mut MetaEntry, old: &MetaEntry, unclean: Option<BrokerId>, config: &Config) {
    if !config.elr {
        return;
    }
    let rules = config.rules;
    let unclean = unclean.filter(|_| rules.holds(Rule::ElrUncleanLeaves)).map_or(BrokerSet::default(), BrokerSet::only);
    // Kafka limits min.insync.replicas by the number of replicas before the change.
    let replicas = if rules.has_kafka_steps() { old.replicas } else { entry.replicas };
    entry.elr = if entry.isr.len() < entry.min_isr.min(replicas.len()) {
        let from = if rules.holds(Rule::ElrFromIsr) { entry.elr.union(old.isr) } else { entry.replicas };
        from.minus(entry.isr).minus(unclean)
    } else if rules.holds(Rule::ElrBelowMinIsr) {
        BrokerSet::default()
    } else {
        // Without the rule nothing is removed from the ELR, not even members that have rejoined the ISR.
        entry.elr.union(old.isr.minus(entry.isr)).minus(unclean)
    };
    if rules.holds(Rule::ElrAssigned) {
        entry.elr = entry.elr.both(entry.replicas);
    }
}

/// Appends an entry to the metadata log. The partition epoch grows if anything about the partition has changed.
pub(super) fn commit<L: Log>(state: &mut State<L>, mut entry: MetaEntry, costs: ElectionCost, config: &Config) {
    let last = state.controller();
    if config.elr {
        if entry.leader.is_some() {
            entry.last_known_leader = None;
        } else if entry.isr.is_empty() && !last.isr.is_empty() {
            entry.last_known_leader = last.leader;
        }
    }
    if entry.partition_epoch == last.partition_epoch && partition(&entry) != partition(last) {
        entry.partition_epoch += 1;
    }
    state.used.min_isr = state.used.min_isr.min(entry.min_isr());
    state.metadata.entries.push(entry);
    if costs.unclean {
        state.used.unclean = 1;
    }
    // The last known leader has every committed record, unless a fault has lost records.
    if costs.last_known && state.used.lost_copies(config) > 0 {
        state.used.standing = 1;
    }
}

/// The part of an entry that describes the partition.
fn partition(e: &MetaEntry) -> impl PartialEq {
    (e.leader, e.leader_epoch, e.isr, e.elr, e.last_known_leader, e.replicas, e.adding, e.removing)
}

/// Elects `leader`, if it is one of the candidates. None is allowed only if there is no candidate.
pub(super) fn choose(
    entry: &mut MetaEntry,
    leader: Option<BrokerId>,
    config: &Config,
) -> Result<ElectionCost, Refusal> {
    let (candidates, _) = electable(entry, config);
    match leader {
        Some(l) => {
            let nobody = config.elr && entry.isr.is_empty() && entry.elr.is_empty() && !entry.unclean;
            let elr = config.elr && entry.elr.contains(l) && !entry.isr.is_empty();
            let (rule, why) = if nobody {
                (Rule::ElectionLastKnownLeader, "ISR and ELR are empty, and this is not the unfenced last known leader")
            } else if elr {
                (Rule::ElectionElrWhenIsrEmpty, "this broker is in the ELR, but the ISR is not empty")
            } else {
                (Rule::ElectionInSync, "this broker is not an unfenced member of the ISR")
            };
            guard(config, rule, candidates.contains(l), why)?;
        }
        None => require(candidates.is_empty(), "there is a replica that can lead")?,
    }
    if let Some(l) = leader {
        require(entry.active().contains(l), "a broker that is fenced or shutting down cannot lead")?;
        require(entry.replicas.contains(l), "only a replica can lead")?;
    }
    Ok(lead(entry, leader, config))
}

/// How a broker leaves.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Departure {
    /// Its session has expired, or it has shut down cleanly. In both cases it still has its whole log.
    Whole,
    /// It is in controlled shutdown.
    Stopping,
    /// It has crashed, and may have lost records.
    Unclean,
}

/// The partition after a broker has lost its session or begun to shut down, and whether an election must follow. The
/// broker leaves the ISR. Without eligible leader replicas the last member stays, because an empty ISR would forget
/// which broker has the data.
pub fn departed(
    entry: &MetaEntry,
    broker: BrokerId,
    departure: Departure,
    leaves_isr: bool,
    config: &Config,
) -> (MetaEntry, bool) {
    let mut next = *entry;
    match departure {
        Departure::Stopping => next.stopping = next.stopping.with(broker),
        Departure::Whole | Departure::Unclean => next.fenced = next.fenced.with(broker),
    }
    let unclean = departure == Departure::Unclean;
    let touched = entry.isr.contains(broker) || unclean && entry.elr.contains(broker);
    if leaves_isr && (entry.isr.len() > 1 || config.elr) {
        next.isr = next.isr.without(broker);
    }
    if touched && leaves_isr {
        populate_elr(&mut next, entry, unclean.then_some(broker), config);
    }
    let orphan = config.elr && touched && entry.leader.is_none() && !electable(&next, config).0.is_empty();
    (next, entry.leader == Some(broker) || orphan)
}

/// A broker has lost its session, or is shutting down.
fn depart(
    entry: &mut MetaEntry,
    broker: BrokerId,
    leader: Option<BrokerId>,
    departure: Departure,
    leaves_isr: bool,
    config: &Config,
) -> Result<ElectionCost, Refusal> {
    let (next, elects) = departed(entry, broker, departure, leaves_isr, config);
    *entry = next;
    if elects {
        choose(entry, leader, config)
    } else {
        require(leader.is_none(), "the broker did not lead, so there is no election")?;
        Ok(ElectionCost::default())
    }
}

/// Whether the controller accepts the broker's proof of a clean stop. The proof is a broker epoch, and Kafka forgets
/// that epoch when the broker is unregistered.
pub fn proves_clean_stop<L>(broker: &Broker<L>, config: &Config) -> bool {
    broker.clean && (!broker.unregistered || config.rules.holds(Rule::RegistrationAfterUnregister))
}

pub(super) fn register<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    leader: Option<BrokerId>,
    clean: bool,
    config: &Config,
) -> Result<(), Refusal> {
    let b = me(state, broker);
    let lost = b.lossy && state.used.lost_copies(config) > 0;
    let is_proven = proves_clean_stop(b, config);
    let mut entry = *state.controller();
    require(b.alive, "the broker is down")?;
    require(b.incarnation > entry.incarnations[usize::from(broker)], "this incarnation has already registered")?;
    allowed(guards::may_register(config.rules, clean, is_proven), "the broker cannot prove a clean shutdown")?;
    require(clean || !is_proven, "the broker proves a clean shutdown")?;
    entry.incarnations[usize::from(broker)] = b.incarnation;
    entry.stopping = entry.stopping.without(broker);
    // The broker may have restarted before its session expired, so that it was never fenced. It may also have lost
    // unflushed records, so it leaves the ISR and rejoins by fetching, like any follower (KIP-903).
    let leaves = config.rules.holds(Rule::RegistrationLeavesIsr);
    let departure = if clean { Departure::Whole } else { Departure::Unclean };
    let costs = depart(&mut entry, broker, leader, departure, leaves, config)?;
    // The only member of the ISR returns without some of its records, and those records may exist on no other replica.
    // The same goes for the only eligible replica, if it has lost its log but kept its proof of a clean stop.
    let is_last_in_sync = !config.elr && entry.isr == BrokerSet::only(broker);
    let is_last_eligible = clean && entry.isr.is_empty() && entry.elr == BrokerSet::only(broker);
    if lost && (is_last_in_sync || is_last_eligible) {
        state.used.standing = 1;
    }
    let b = me_mut(state, broker);
    b.lossy = false;
    b.clean = false;
    b.unregistered = false;
    commit(state, entry, costs, config);
    Ok(())
}

pub(super) fn fence<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    leader: Option<BrokerId>,
    config: &Config,
) -> Result<(), Refusal> {
    let entry = state.controller();
    require(!entry.fenced.contains(broker), "the broker is already fenced")?;
    // The second step of a controlled shutdown is not a fault.
    let alive = me(state, broker).alive && !entry.stopping.contains(broker);
    if alive {
        in_budget(state.used.fences, 1, config.budget.fences)?;
    }
    end_session(state, broker, leader, config)?;
    state.used.fences += u32::from(alive);
    Ok(())
}

/// UnregisterBroker. For the partition, this is the same as fencing. (`ReplicationControlManager.unregisterBroker`)
pub(super) fn unregister<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    leader: Option<BrokerId>,
    config: &Config,
) -> Result<(), Refusal> {
    require(!me(state, broker).unregistered, "the broker is not registered")?;
    in_budget(state.used.unregisters, 1, config.budget.unregisters)?;
    if state.controller().fenced.contains(broker) {
        require(leader.is_none(), "the broker did not lead, so there is no election")?;
    } else {
        end_session(state, broker, leader, config)?;
    }
    state.used.unregisters += 1;
    let b = me_mut(state, broker);
    b.unregistered = true;
    b.beats_on = false;
    Ok(())
}

fn end_session<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    leader: Option<BrokerId>,
    config: &Config,
) -> Result<(), Refusal> {
    let mut entry = *state.controller();
    let costs = if config.rules.holds(Rule::FencingLeavesIsr) {
        depart(&mut entry, broker, leader, Departure::Whole, true, config)?
    } else {
        require(leader.is_none(), "without the rule, fencing triggers no election")?;
        entry.fenced = entry.fenced.with(broker);
        ElectionCost::default()
    };
    commit(state, entry, costs, config);
    Ok(())
}

/// The broker, if it can send a heartbeat with the broker epoch that the controller knows.
fn heartbeat<'a, L: Log>(b: &'a Broker<L>, now: &MetaEntry, broker: BrokerId) -> Result<&'a Broker<L>, Refusal> {
    require(b.alive, "the broker is down")?;
    require(b.incarnation == now.incarnations[usize::from(broker)], "this incarnation has not registered")?;
    require(!b.unregistered, "the broker was unregistered")?;
    Ok(b)
}

/// Checks that the broker can send the heartbeat that a step requires. `present` is the result of that check for the
/// running incarnation. If the check failed, a late heartbeat of the previous incarnation may allow the step instead:
/// the controller accepts the old broker epoch until the broker registers again
/// (`ClusterControlManager.checkBrokerEpoch`).
fn late_heartbeat<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    present: Result<(), Refusal>,
    config: &Config,
) -> Result<(), Refusal> {
    let b = me(state, broker);
    if present.is_ok() || !b.beats_on {
        return present;
    }
    let unknown = heartbeat(b, state.controller(), broker).is_err();
    guard(
        config,
        Rule::HeartbeatBrokerEpoch,
        unknown,
        "the broker has registered again since that heartbeat was sent",
    )?;
    in_budget(state.used.beats, 1, config.budget.beats)?;
    state.used.beats += 1;
    Ok(())
}

pub(super) fn unfence<L: Log>(state: &mut State<L>, broker: BrokerId, config: &Config) -> Result<(), Refusal> {
    let mut entry = *state.controller();
    require(entry.fenced.contains(broker), "the broker is not fenced")?;
    require(!entry.stopping.contains(broker), "the broker is shutting down")?;
    let late = heartbeat(me(state, broker), &entry, broker).and_then(|b| {
        // A broker need not know of a partition if it has no replica of it.
        let caught_up = b.applied.is_some() || !entry.replicas.contains(broker);
        require(caught_up, "the broker has not caught up with the metadata log")
    });
    late_heartbeat(state, broker, late, config)?;
    entry.fenced = entry.fenced.without(broker);
    let mut costs = ElectionCost::default();
    // If the partition has no leader and this broker is a candidate, it is elected at once.
    if entry.leader.is_none() && electable(&entry, config).0.contains(broker) {
        costs = lead(&mut entry, Some(broker), config);
    }
    commit(state, entry, costs, config);
    Ok(())
}

pub(super) fn elect<L: Log>(
    state: &mut State<L>,
    leader: BrokerId,
    unclean: bool,
    config: &Config,
) -> Result<(), Refusal> {
    let now = *state.controller();
    require(now.leader != Some(leader), "it is already the leader")?;
    require(!unclean || now.leader.is_none(), "there is a leader, so no unclean election is needed")?;
    in_budget(state.used.elections, 1, config.budget.elections)?;
    let mut entry = MetaEntry { unclean: unclean || now.unclean, ..now };
    let costs = choose(&mut entry, Some(leader), config)?;
    entry.unclean = now.unclean;
    commit(state, entry, costs, config);
    state.used.elections += 1;
    Ok(())
}

/// The first step of a controlled shutdown: the broker loses all leaderships and leaves every ISR. The second step is
/// to fence it (`BrokerHeartbeatManager.calculateNextBrokerState`).
pub(super) fn shut_down<L: Log>(
    state: &mut State<L>,
    broker: BrokerId,
    leader: Option<BrokerId>,
    config: &Config,
) -> Result<(), Refusal> {
    let mut entry = *state.controller();
    require(entry.active().contains(broker), "the broker is fenced or already shutting down")?;
    in_budget(state.used.shutdowns, 1, config.budget.shutdowns)?;
    let present = heartbeat(me(state, broker), &entry, broker).map(|_| ());
    late_heartbeat(state, broker, present, config)?;
    state.used.shutdowns += 1;
    let costs = if config.rules.holds(Rule::ShutdownLeavesIsr) {
        depart(&mut entry, broker, leader, Departure::Stopping, true, config)?
    } else {
        require(leader.is_none(), "the broker keeps its leaderships, so there is no election")?;
        entry.stopping = entry.stopping.with(broker);
        ElectionCost::default()
    };
    commit(state, entry, costs, config);
    Ok(())
}

//! The registry's invariants, as predicates over a state, shared by the checker and the oracle.

use std::sync::LazyLock;

use bellwether_trace::{Invariant, Kind};

use super::action::Config;
use super::log::Log;
use super::producers::{in_order, keeps_first, no_duplicate};
use super::state::{BrokerId, FetchResponse, MetaEntry, Phase, State};
use super::step::kafka::is_starting;
use super::step::{fetched_outcome, min_isr, reset};

/// The `always` invariants that are guaranteed in this state, but false.
pub fn violations<L: Log>(state: &State<L>, config: &Config) -> Vec<Invariant> {
    // The list is cached: finding an invariant's model means examining its id, and this function is called for every
    // event of a trace.
    static ALWAYS: LazyLock<Vec<Invariant>> = LazyLock::new(|| {
        let of_the_model = |i: &Invariant| i.kind() == Kind::Always && i.model() == super::NAME;
        Invariant::ALL.iter().copied().filter(of_the_model).collect()
    });
    let is_broken = |i: &Invariant| is_guaranteed(*i, state, config) && !holds(*i, state, config);
    ALWAYS.iter().copied().filter(|i| is_broken(i) && !is_suspended(*i, state, config)).collect()
}

/// A broker of Apache Kafka may consider itself the leader while it starts, and may have lost records. It serves nobody
/// until it has learned better, so the invariants about leaders do not apply meanwhile.
pub(super) fn is_suspended<L: Log>(invariant: Invariant, state: &State<L>, config: &Config) -> bool {
    config.rules.has_kafka_steps()
        && OF_LEADERS.contains(&invariant)
        && state.ids().any(|b| state.leads(b) && is_starting(state, b))
}

/// The invariants about a leader's own state.
const OF_LEADERS: [Invariant; 6] = [
    Invariant::ConsumerOneHistory,
    Invariant::LeaderCompleteness,
    Invariant::WeakIsr,
    Invariant::ConsistentRead,
    Invariant::QuorumSuperset,
    Invariant::AckedAllIsDurable,
];

/// Whether the protocol guarantees an `always` invariant, given the faults that have happened.
///
/// After an unclean election, nothing is guaranteed about committed records.
///
/// A crash that loses unflushed records usually loses nothing committed, because the broker leaves the ISR when it
/// registers again. The exception is the only member of the ISR, whose lost records may be gone for good (last replica
/// standing).
///
/// With eligible leader replicas even the last member leaves the ISR. As long as there were fewer crashes than
/// min.insync.replicas, one candidate has every record (KIP-966). After more crashes the last known leader may be
/// elected, and the records that it lost are gone for good.
///
/// A lost log counts as a crash that loses all records, and a rack without power as one crash of each of its brokers.
/// With flush.messages=1, only a lost log can lose a committed record, but every crash still costs a place in the ELR.
///
/// Any fault that loses such records ends the two guarantees about the number of copies.
///
/// If committed records may be gone, a consumer that resumes needs the leader epoch of its commit to notice that. Even
/// then it skips older records that were never committed, and that have come back with their writer.
#[inline(always)]
pub fn is_guaranteed<L: Log>(invariant: Invariant, state: &State<L>, config: &Config) -> bool {
    let used = &state.used;
    let survives = config.elr && used.unclean_stops() < used.min_isr;
    let lost_copies = used.lost_copies(config);
    // A reassignment or its cancellation may remove copies that min.insync.replicas counted on.
    let copies_kept = used.reverted == 0 || lost_copies == 0;
    let keeps_committed = used.unclean == 0 && copies_kept && (used.standing == 0 || survives);
    match invariant {
        Invariant::LeaderCompleteness
        | Invariant::StrongIsr
        | Invariant::LeaderCandidateCompleteness
        | Invariant::WeakIsr
        | Invariant::ConsistentRead
        | Invariant::AckedAllIsDurable => keeps_committed,
        Invariant::ConsumerSkipsNothing => keeps_committed || config.commits_epoch && used.skipped_older == 0,
        // Each crash that loses records may destroy another copy, even on a broker that is not elected afterwards.
        Invariant::CommittedSurvives => keeps_committed && lost_copies < used.min_isr,
        Invariant::ProducerNoDuplicate
        | Invariant::ProducerInOrder
        | Invariant::ProducerJudgedByLog
        | Invariant::ProducerKeepsFirst => config.idempotent,
        Invariant::AckedAllIsReplicated | Invariant::CommittedIsReplicated => {
            used.unclean == 0 && lost_copies == 0 && used.reverted == 0
        }
        _ => true,
    }
}

/// Whether an invariant is true in a state or, for kind `sometimes`, whether the state is a witness.
#[inline(always)]
pub fn holds<L: Log>(invariant: Invariant, state: &State<L>, config: &Config) -> bool {
    match invariant {
        Invariant::LogMatching => log_matching(state),
        Invariant::LeaderCompleteness => state.current_leader().is_none_or(|l| has_committed(state, l)),
        Invariant::StrongIsr => {
            state.controller().isr.iter().all(|b| excused(state, state.controller(), b) || has_committed(state, b))
        }
        Invariant::LeaderCandidateCompleteness => {
            let c = state.controller();
            let ready = |b: &BrokerId| state.broker(*b).is_some_and(|b| b.alive) && !excused(state, c, *b);
            c.isr.union(c.elr).iter().filter(ready).all(|b| has_committed(state, b))
        }
        Invariant::ElrDisjoint => {
            let c = state.controller();
            c.isr.minus(c.elr) == c.isr && (config.elr || c.elr.is_empty())
        }
        Invariant::WeakIsr => weak_isr(state),
        Invariant::ConsistentRead => state.ids().filter(|b| state.leads(*b)).all(|b| {
            let broker = &state.brokers[usize::from(b)];
            broker.log.common_prefix(&state.seen) >= broker.high_watermark.min(state.seen.end())
        }),
        Invariant::QuorumSuperset => state.current_leader().is_none_or(|l| {
            let (c, b) = (state.controller(), &state.brokers[usize::from(l)]);
            // A leader whose own ISR is too small commits nothing, so it need not include the ELR.
            let commits = b.isr.len() >= min_isr(state, l);
            b.maximal_isr().includes(if commits { c.isr.union(c.elr) } else { c.isr })
        }),
        Invariant::MetadataMatching => state.ids().filter(|b| state.view(*b).is_some()).all(|b| {
            let b = &state.brokers[usize::from(b)];
            let mut same = state.metadata.entries.iter().filter(|e| e.partition_epoch == b.partition_epoch);
            same.all(|e| e.isr == b.isr)
        }),
        Invariant::CommittedSurvives => state.ids().any(|b| has_committed(state, b)),
        Invariant::LastLeaderKnown => {
            let c = state.controller();
            !config.elr || !c.isr.is_empty() || !c.elr.is_empty() || c.last_known_leader.is_some()
        }
        Invariant::ElrOnlyBelow => {
            let c = state.controller();
            c.elr.is_empty() || c.isr.len() < c.min_isr()
        }
        Invariant::HighWatermarkInLog => state.brokers.iter().all(|b| b.high_watermark <= b.log.end()),
        Invariant::IsrAssigned => {
            let c = state.controller();
            c.replicas.includes(c.isr.union(c.elr))
        }
        Invariant::LeaderInIsr => state.controller().leader.is_none_or(|l| state.controller().isr.contains(l)),
        Invariant::OneLeaderPerEpoch => one_leader_per_epoch(state),
        Invariant::NoFencedInIsr => {
            let c = state.controller();
            let last = c.isr.len() == 1 && !config.elr;
            c.leader.is_none_or(|l| c.active().contains(l)) && (c.active().includes(c.isr) || last)
        }
        Invariant::AckedAllIsDurable => state.current_leader().is_none_or(|l| has(state, l, &state.acked_all)),
        Invariant::AckedAllIsReplicated => copies(state, &state.acked_all) >= state.used.min_isr,
        Invariant::CommittedIsReplicated => copies(state, &state.seen) >= state.used.min_isr,
        Invariant::ConsumerOneHistory => state.consumer.as_ref().is_none_or(|c| {
            let leads =
                |b: &BrokerId| state.view(*b).is_some_and(|v| v.leader == Some(*b) && v.leader_epoch == c.epoch);
            state.ids().filter(leads).all(|b| has(state, b, &c.log))
        }),
        Invariant::ConsumerSkipsNothing => state.used.skipped == 0,
        Invariant::ConsumerIsTold => state.consumer.as_ref().is_some_and(|c| {
            let newer = |b: &BrokerId| state.view(*b).is_some_and(|v| v.leader == Some(*b) && v.leader_epoch > c.epoch);
            let told = |b: BrokerId| reset(c, &state.brokers[usize::from(b)].log, config.rules).is_some();
            state.ids().filter(newer).any(told)
        }),
        // Not a predicate over a single state: the engine follows the recovery of each state.
        Invariant::Convergence => true,
        Invariant::AckedOneIsLost => state.current_leader().is_some_and(|l| !has(state, l, &state.acked_one)),
        Invariant::LastReplicaStanding => state.used.unclean == 0 && state.used.standing > 0 && acked_all_lost(state),
        Invariant::UncleanLoses => {
            state.used.unclean > 0 && state.used.lost_copies(config) == 0 && acked_all_lost(state)
        }
        Invariant::AckedAllHappens => state.acked_all.end() > 0,
        Invariant::ProducerNoDuplicate => state.brokers.iter().all(|b| no_duplicate(&b.log)),
        Invariant::ProducerInOrder => state.brokers.iter().all(|b| in_order(&b.log, state.sent)),
        Invariant::ProducerJudgedByLog => state.used.misjudged == 0,
        Invariant::ProducerKeepsFirst => state.brokers.iter().all(|b| keeps_first(&b.log, state.sent)),
        Invariant::ProducerDuplicates => state.brokers.iter().any(|b| !no_duplicate(&b.log)),
        Invariant::ProducerReorders => state.brokers.iter().any(|b| !in_order(&b.log, state.sent)),
        Invariant::TruncationHappens => truncation_happens(state, config),
        // Other models' invariants count as true. An invariant of this model that lacks a predicate is always false, so
        // the omission is noticed.
        _ => invariant.model() != super::NAME,
    }
}

/// Whether the partition has fully recovered: it has a leader, all replicas have the latest metadata and the same log
/// and are in the ISR, and no produce request is waiting.
pub fn settled<L: Log>(state: &State<L>) -> bool {
    let now = state.controller();
    let Some(leader) = now.leader.and_then(|l| state.broker(l)) else { return false };
    let in_step = |b: &super::Broker<L>| {
        b.alive
            && b.applied == Some(state.metadata.last_index())
            && b.log.end() == leader.log.end()
            && b.log.common_prefix(&leader.log) == leader.log.end()
            && b.high_watermark == leader.log.end()
            && b.waiting.is_empty()
            && b.pending.is_none()
    };
    let whole = now.isr == now.replicas && !now.is_reassigning();
    let up = now.fenced.is_empty() && now.stopping.is_empty();
    up && whole && now.replicas.iter().filter_map(|b| state.broker(b)).all(in_step)
}

fn copies<L: Log>(state: &State<L>, prefix: &L) -> u32 {
    state.controller().replicas.iter().filter(|b| has(state, *b, prefix)).count() as u32
}

fn has<L: Log>(state: &State<L>, b: BrokerId, prefix: &L) -> bool {
    state.brokers[usize::from(b)].log.common_prefix(prefix) == prefix.end()
}

fn has_committed<L: Log>(state: &State<L>, b: BrokerId) -> bool {
    has(state, b, &state.seen) && has(state, b, &state.acked_all)
}

fn acked_all_lost<L: Log>(state: &State<L>) -> bool {
    state.current_leader().is_some_and(|l| !has(state, l, &state.acked_all))
}

/// Whether an ISR member has lost records or restarted, and `view` does not show that yet. The invariants make an
/// exception for such a member, because it leaves the ISR before it can lead or be counted again.
pub(crate) fn excused<L: Log>(state: &State<L>, view: &MetaEntry, b: BrokerId) -> bool {
    let broker = &state.brokers[usize::from(b)];
    broker.lossy || broker.incarnation != view.incarnations[usize::from(b)]
}

fn log_matching<L: Log>(state: &State<L>) -> bool {
    let brokers = &state.brokers;
    (0..brokers.len()).all(|i| {
        brokers[i + 1..].iter().all(|other| {
            let log = &brokers[i].log;
            log.last_same_epoch(&other.log).is_none_or(|at| log.common_prefix(&other.log) > at)
        })
    })
}

fn weak_isr<L: Log>(state: &State<L>) -> bool {
    let Some((l, view)) = state.current_leader().and_then(|l| Some((l, state.view(l)?))) else { return true };
    let leader = &state.brokers[usize::from(l)];
    let has = |b: BrokerId| leader.log.common_prefix(&state.brokers[usize::from(b)].log) >= leader.high_watermark;
    // Proposed members are not checked, because the controller may still reject them.
    leader.isr.iter().all(|b| excused(state, view, b) || has(b))
}

fn one_leader_per_epoch<L: Log>(state: &State<L>) -> bool {
    let epoch = |b: BrokerId| state.view(b).filter(|v| v.leader == Some(b)).map(|v| v.leader_epoch);
    state.ids().all(|a| (0..a).all(|b| epoch(a).is_none() || epoch(a) != epoch(b)))
}

fn truncation_happens<L: Log>(state: &State<L>, config: &Config) -> bool {
    state.ids().any(|f| {
        let broker = &state.brokers[usize::from(f)];
        broker.flights().any(|(nth, flight)| {
            matches!(flight.phase, Phase::Answered(FetchResponse::Diverging { .. }))
                && fetched_outcome(state, f, flight.leader, nth, config)
                    .is_some_and(|(_, end, _, _)| end < broker.log.end())
        })
    })
}

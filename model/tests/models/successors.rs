//! What replication shows about a leader and its successors, on which the coordinators and their models rely.
//!
//! These properties depend on the past, so each search keeps a small history beside the model's state.

use std::collections::{HashSet, VecDeque};
use std::hash::Hash;

use bellwether_model::engine::Explore;
use bellwether_model::replication::bounds::NOTHING;
use bellwether_model::replication::{
    Bound, BrokerId, BrokerSet, Epoch, Log, MetaEntry, Packed, Replication, switch_elr, violations,
};
use bellwether_trace::Rule;
use stateright::Model;

const ELR: Bound = Bound { elr: true, ..NOTHING };
const WRITES: Bound = Bound { brokers: 2, records: 2, acks0: true, elections: 2, ..NOTHING };

/// Searches breadth first from these states. `remember` updates the history in each state, and must ignore how the
/// brokers are numbered.
fn reaches_from<H: Copy + Default + Eq + Hash>(
    model: &Replication,
    starts: Vec<Packed>,
    remember: impl Fn(H, &Packed) -> H,
    mut is_goal: impl FnMut(H, &Packed) -> bool,
) -> bool {
    let mut visited = HashSet::new();
    let mut frontier = VecDeque::from_iter(starts.into_iter().map(|state| (remember(H::default(), &state), state)));
    while let Some((history, state)) = frontier.pop_front() {
        if is_goal(history, &state) {
            return true;
        }
        for next in model.next_states(&state) {
            let history = remember(history, &next);
            let mut identity = Vec::new();
            model.symmetric(&next, &mut identity);
            if visited.insert((history, identity)) {
                frontier.push_back((history, next));
            }
        }
    }
    false
}

fn reaches<H: Copy + Default + Eq + Hash>(
    bound: Bound,
    remember: impl Fn(H, &Packed) -> H,
    is_goal: impl FnMut(H, &Packed) -> bool,
) -> bool {
    bound.check().unwrap();
    let model = Replication::new(bound);
    reaches_from(&model, model.init_states(), remember, is_goal)
}

/// The brokers that consider themselves the leader, each with its metadata.
fn leaders(state: &Packed) -> impl Iterator<Item = (BrokerId, &MetaEntry)> {
    state.ids().filter(|b| state.leads(*b)).filter_map(|b| Some((b, state.view(b)?)))
}

/// How a leader confirms that it has no successor: as the broker does, or with one mistake.
#[derive(Clone, Copy, PartialEq)]
enum Confirmation {
    AsTheBroker,
    IgnoresProposal,
    IgnoresMinIsr,
    CountsProposalTowardsMinIsr,
    IgnoresUncleanSetting,
    TrustsStartingReplica,
}

impl Confirmation {
    fn asked(self, state: &Packed, leader: BrokerId, view: &MetaEntry) -> BrokerSet {
        let broker = state.broker(leader).unwrap();
        let counted = if self == Self::CountsProposalTowardsMinIsr { broker.maximal_isr() } else { broker.isr };
        let is_below_min_isr = counted.len() < view.min_isr() && self != Self::IgnoresMinIsr;
        let is_unclean = view.unclean && self != Self::IgnoresUncleanSetting;
        let isr = if self == Self::IgnoresProposal { broker.isr } else { broker.maximal_isr() };
        let electable = if is_below_min_isr || is_unclean { view.replicas } else { isr };
        electable.without(leader)
    }

    /// Whether a replica can report, now or later, that it knows no epoch after this one. The replicas need not respond
    /// at the same moment, so every entry counts that it can still apply.
    fn may_agree(self, state: &Packed, replica: BrokerId, epoch: Epoch) -> bool {
        let broker = state.broker(replica).unwrap();
        if broker.applied.is_none() && self == Self::TrustsStartingReplica {
            return true;
        }
        let indices = broker.applied.unwrap_or(state.metadata.base)..=state.metadata.last_index();
        indices.filter_map(|index| state.metadata.get(index)).any(|entry| {
            let is_registered = broker.alive && entry.incarnations[usize::from(replica)] == broker.incarnation;
            is_registered && entry.replicas.contains(replica) && entry.leader_epoch <= epoch
        })
    }

    /// Whether a round can succeed although a successor had begun to lead before it.
    fn misses_a_successor(self, bound: Bound) -> bool {
        let latest_led = |led, state: &Packed| leaders(state).map(|(_, view)| view.leader_epoch).fold(led, Epoch::max);
        let mut was_deposed = false;
        let misses = reaches(bound, latest_led, |led, state| {
            leaders(state).filter(|(_, view)| view.leader_epoch < led).any(|(leader, view)| {
                was_deposed = true;
                self.asked(state, leader, view).iter().all(|replica| self.may_agree(state, replica, view.leader_epoch))
            })
        });
        assert!(was_deposed, "no leader is deposed in {bound:?}");
        misses
    }
}

#[test]
fn the_replicas_never_confirm_a_leader_that_has_a_successor() {
    for bound in [
        Bound { elections: 2, shrinks: 1, ..NOTHING },
        Bound { brokers: 2, fences: 1, crashes: 1, ..ELR },
        Bound { brokers: 2, fences: 1, shrinks: 1, configures: 1, ..ELR },
        Bound { brokers: 2, min_isr: 1, fences: 1, shrinks: 1, configures: 1, copies: 1, ..ELR },
        Bound { brokers: 2, spares: 1, reassigns: 1, fences: 1, ..ELR },
        Bound { brokers: 1, spares: 1, reassigns: 2, fences: 1, ..ELR },
        Bound { brokers: 2, min_isr: 1, unclean: true, shrinks: 1, fences: 1, ..ELR },
    ] {
        assert!(!Confirmation::AsTheBroker.misses_a_successor(bound), "{bound:?}");
    }
}

#[test]
fn every_part_of_the_confirmation_is_needed() {
    let alone = Bound { brokers: 2, shrinks: 1, fences: 1, ..ELR };
    assert!(Confirmation::IgnoresMinIsr.misses_a_successor(alone));
    assert!(Confirmation::IgnoresProposal.misses_a_successor(Bound { min_isr: 1, ..alone }));
    assert!(Confirmation::IgnoresUncleanSetting.misses_a_successor(Bound { min_isr: 1, unclean: true, ..alone }));
    assert!(Confirmation::TrustsStartingReplica.misses_a_successor(Bound { crashes: 1, ..alone }));
    assert!(Confirmation::CountsProposalTowardsMinIsr.misses_a_successor(Bound { brokers: 3, shrinks: 2, ..alone }));
}

#[test]
fn an_unclean_election_on_request_escapes_the_confirmation() {
    let bound = Bound { brokers: 2, min_isr: 1, shrinks: 1, fences: 1, elections: 1, forced: true, ..ELR };
    assert!(Confirmation::AsTheBroker.misses_a_successor(bound));
}

/// Whether the first leader's high watermark can pass an offset, which is chosen when a successor begins to lead.
fn deposed_leader_commits_beyond(offset: impl Fn(&Packed, BrokerId) -> u32) -> bool {
    let first = |state: &Packed| leaders(state).find(|(_, view)| view.leader_epoch == 0).map(|(leader, _)| leader);
    let remember = |chosen: Option<u32>, state: &Packed| {
        let has_successor = leaders(state).any(|(_, view)| view.leader_epoch > 0);
        chosen.or(first(state).filter(|_| has_successor).map(|leader| offset(state, leader)))
    };
    reaches(Bound { min_isr: 1, elections: 1, shrinks: 1, ..WRITES }, remember, |chosen, state| {
        chosen.zip(first(state)).is_some_and(|(offset, leader)| state.broker(leader).unwrap().high_watermark > offset)
    })
}

#[test]
fn a_deposed_leader_can_commit_only_what_it_has_appended_before() {
    assert!(deposed_leader_commits_beyond(|state, leader| state.broker(leader).unwrap().high_watermark));
    assert!(!deposed_leader_commits_beyond(|state, leader| state.broker(leader).unwrap().log.end()));
}

/// Whether a leader can have a record of epoch 0 after a predecessor with this high watermark has lacked it.
fn record_returns_after(high_watermark: u32) -> bool {
    let has_record = |state: &Packed, b| state.broker(b).unwrap().log.record(0).is_some_and(|first| first.epoch == 0);
    let remember = |was_lost: bool, state: &Packed| {
        let lacks = |b| !has_record(state, b) && state.broker(b).unwrap().high_watermark >= high_watermark;
        was_lost || state.controller().leader_epoch > 0 && state.current_leader().is_some_and(lacks)
    };
    reaches(WRITES, remember, |was_lost, state| {
        was_lost && state.current_leader().is_some_and(|leader| has_record(state, leader))
    })
}

/// deviation[model.lost-stays-lost]
#[test]
fn a_lost_record_can_return_until_a_successor_commits_one_of_its_own() {
    assert!(record_returns_after(0));
    assert!(!record_returns_after(1));
}

/// deviation[model.elr-switch]
#[test]
fn successors_have_the_committed_records_after_the_elr_is_switched() {
    for elr in [false, true] {
        let bound = Bound { elr, brokers: 2, records: 1, acks_all: true, crashes: 1, lossy: 1, ..NOTHING };
        let mut switched = Vec::new();
        reaches(
            bound,
            |(), _| (),
            |(), state| {
                let (mut state, mut config) = (state.clone(), bound.config());
                switch_elr(&mut state, &mut config, !elr);
                switched.extend((config.elr != elr).then_some(state));
                false
            },
        );
        let is_unsafe = |model: Replication| {
            reaches_from(&model, switched.clone(), |(), _| (), |(), state| !violations(state, &model.config).is_empty())
        };
        // The switch counts as min.insync.replicas crashes, so this leaves one more.
        let after = Bound { elr: !elr, crashes: bound.min_isr + 1, ..bound };
        assert!(!is_unsafe(Replication::new(after)));
        assert!(is_unsafe(Replication::mutant(after, Rule::RegistrationLeavesIsr)));
    }
}

mod deep {
    use super::*;

    #[test]
    #[ignore = "searches 1.6 million states"]
    fn the_replicas_never_confirm_a_leader_that_has_a_successor_after_more_faults() {
        for bound in [
            Bound { shrinks: 2, fences: 1, ..ELR },
            Bound { fences: 1, crashes: 1, ..ELR },
            Bound { shrinks: 1, fences: 1, configures: 1, ..ELR },
            Bound { brokers: 2, spares: 1, reassigns: 2, fences: 1, ..ELR },
        ] {
            assert!(!Confirmation::AsTheBroker.misses_a_successor(bound), "{bound:?}");
        }
    }
}

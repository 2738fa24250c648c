//! The model of replication: the invariants hold, possible events are witnessed, and every mutant is caught or
//! explained.

use std::collections::BTreeMap;

use bellwether_model::check::{Mutants, PropertyResult, Request, run};
use bellwether_model::engine::{Explore, Options, explore};
use bellwether_model::replication::bounds::{Bound, NOTHING};
use bellwether_model::replication::mutants::mutant;
use bellwether_model::replication::scopes::WITHOUT_ELR;
use bellwether_model::replication::{
    Acks, Action, Batch, FetchResponse, Log, Packed, Phase, Replication, Rules, advance, holds, step, violations,
};
use bellwether_model::rules::ExpectedResult;
use bellwether_trace::{Invariant, Judge, Kind, Rule};
use proptest::prelude::*;
use stateright::Model;

use crate::quick_check;
use crate::recorded::assert_as_recorded;

fn request(bound: &[(&str, &str)], mutants: Mutants) -> Request {
    let bound = bound.iter().map(|(k, v)| (k.to_string(), v.to_string())).collect();
    Request { bound, ..quick_check("replication", mutants) }
}

#[test]
fn every_mutant_breaks_the_expected_invariant_or_is_explained() {
    let report = run(&request(&[], Mutants::All), None).unwrap();
    let all = &report.models[0].mutants;
    assert_as_recorded(include_str!("../../runs/replication_mutants.json"), all);
    let judged = Rule::ALL.iter().filter(|r| r.model() == "replication" && r.judge() == Judge::Model).count();
    assert_eq!(all.len(), judged);
    for m in all {
        match mutant(m.rule.parse().unwrap()).unwrap().expected {
            ExpectedResult::Caught(Some(wanted)) => assert_eq!(m.caught_by, Some(wanted.id()), "{}", m.rule),
            ExpectedResult::Caught(None) => assert!(m.caught_by.is_some(), "{}", m.rule),
            ExpectedResult::Explained(_) => assert!(m.caught_by.is_none() && m.explained.is_some(), "{}", m.rule),
        }
    }
    assert!(report.ok);
    assert!(all.iter().filter(|m| m.caught_by.is_some()).count() >= 22);
}

/// The guarantee of KIP-966: with fewer crashes than min.insync.replicas, nothing is lost that was acknowledged with
/// acks=all. `is_guaranteed` allows no exceptions here, and the loss that the same bound witnesses without an ELR must
/// not occur.
#[test]
fn with_an_elr_fewer_crashes_than_min_isr_lose_nothing() {
    let bound = Bound { brokers: 2, crashes: 1, lossy: 1, shrinks: 1, reads: false, ..WITHOUT_ELR };
    let twice = Bound { crashes: 2, shrinks: 0, ..bound };
    for (bound, lost) in [
        (bound, true),
        (Bound { elr: true, ..bound }, false),
        (Bound { elr: true, shrinks: 0, fences: 1, ..bound }, false),
        (Bound { elr: true, shrinks: 0, stops: 1, ..bound }, false),
        // As many crashes as min.insync.replicas, and one of them loses records.
        (Bound { elr: true, ..twice }, true),
        (Bound { elr: true, lossy: 0, ..twice }, false),
    ] {
        let model = Replication::new(bound);
        let mut witness = model.clone();
        witness.bound.shrinks = 9;
        witness.bound.crashes = 9;
        witness.bound.lossy = 9;
        // Check the properties of a wider bound in the states of this bound. That includes the properties that this
        // bound is not expected to witness.
        let out = explore(&witness, &Options::default(), None);
        let found = witness.bound.properties().iter().zip(&out.discoveries).any(|(i, t)| {
            assert!(i.kind() != Kind::Always || t.is_none(), "{i} in {bound:?}: {t:#?}");
            *i == Invariant::LastReplicaStanding && t.is_some()
        });
        assert!(witness.bound.properties().contains(&Invariant::LastReplicaStanding));
        assert!(out.complete() && out.unhealed.is_none());
        assert_eq!(found, lost, "{bound:?}");
    }
}

/// Checks the explanation for alter-partition.leader-epoch: another rule rejects the same requests. Only without both
/// does an invariant break.
#[test]
fn either_epoch_check_of_alter_partition_is_enough() {
    let bound = Bound { records: 0, elections: 2, shrinks: 1, ..WITHOUT_ELR };
    let at = bound.properties().iter().position(|i| *i == Invariant::QuorumSuperset).unwrap();
    let (leader, partition) = (Rule::AlterPartitionLeaderEpoch, Rule::AlterPartitionEpoch);
    for (rules, breaks) in [(&[leader][..], false), (&[partition], false), (&[leader, partition], true)] {
        let mut model = Replication::new(bound);
        model.config.rules = rules.iter().fold(Rules::ALL, |all, rule| all.without(*rule));
        let out = explore(&model, &Options { stop_at: 1 << at, ..Options::default() }, None);
        assert_eq!(out.discoveries[at].is_some(), breaks, "{rules:?}");
        assert!(out.complete() || breaks);
    }
}

/// Two rules only save a leader a useless AlterPartition request: without them, the controller rejects the proposal. If
/// the leader's rule and the controller's rule are both off, the invariant breaks at least as early as if only the
/// controller's rule is off.
#[test]
fn the_controller_also_rejects_what_a_leader_must_not_propose() {
    let refused = [
        (Rule::IsrExpandUnfenced, Rule::AlterPartitionUnfenced, Invariant::NoFencedInIsr),
        (Rule::IsrExpandBrokerEpoch, Rule::AlterPartitionBrokerEpoch, Invariant::StrongIsr),
    ];
    for ((leaders, controllers, broken), depths) in refused.into_iter().zip(PAIR_DEPTHS) {
        let bound = mutant(controllers).unwrap().bound;
        let at = bound.properties().iter().position(|i| *i == broken).unwrap();
        let found = [&[leaders][..], &[controllers], &[leaders, controllers]].map(|rules| {
            let mut model = Replication::new(bound);
            model.config.rules = rules.iter().fold(Rules::ALL, |all, rule| all.without(*rule));
            let out = explore(&model, &Options { stop_at: 1 << at, ..Options::default() }, None);
            assert!(out.complete() || out.discoveries[at].is_some());
            out.discoveries[at].as_ref().map(|trail| trail.depth)
        });
        assert_eq!(found, depths, "{leaders} and {controllers}");
    }
}

/// The lengths of the counterexamples without the leader's rule, without the controller's rule, and without both rules.
const PAIR_DEPTHS: [[Option<u32>; 3]; 2] = [[None, Some(8), Some(6)], [None, Some(19), Some(17)]];

/// Checks the explanation for acks.min-isr: high-watermark.min-isr has the same effect. Broker 1 leaves the ISR before
/// anything is sent, and no fault brings it back. Only without both rules is a record committed with one copy.
#[test]
fn an_isr_that_is_too_small_commits_only_without_both_rules() {
    let bound = Bound { shrinks: 0, ..mutant(Rule::AckMinIsr).unwrap().bound };
    let (sent, committed) = (Rule::AckMinIsr, Rule::HighWatermarkMinIsr);
    for (rules, breaks) in [(&[][..], false), (&[sent], false), (&[committed], false), (&[sent, committed], true)] {
        let mut model = Replication::new(bound);
        model.config.rules = rules.iter().fold(Rules::ALL, |all, rule| all.without(*rule));
        let fenced = Action::Fence { broker: 1, leader: None };
        let told = Action::Apply { broker: 0, index: 1 };
        let start = model.next_state(&model.init_states()[0], fenced).unwrap();
        let start = model.next_state(&start, told).unwrap();
        let mut broken = false;
        let judge = |state: &Packed| broken |= !holds(Invariant::CommittedIsReplicated, state, &model.config);
        let states = reachable_from(&model, vec![start], |_| true, judge);
        assert!(states > 100);
        assert_eq!(broken, breaks, "without {rules:?}");
    }
}

#[test]
fn a_search_continues_until_the_requested_invariant_breaks() {
    let bound = [("brokers", "2"), ("records", "2"), ("acks0", "true"), ("elections", "1")];
    let ask = |mutants, breaks| run(&Request { breaks: Some(breaks), ..request(&bound, mutants) }, None);
    let without = Mutants::One(Rule::ReadHighWatermark);
    let (first, later) = (Invariant::StrongIsr, Invariant::ConsistentRead);
    let depths = [first, later].map(|invariant| {
        let mutant = ask(without, invariant).unwrap().models.remove(0).mutants.remove(0);
        assert_eq!(mutant.caught_by, Some(invariant.id()));
        mutant.depth
    });
    assert!(depths[0] < depths[1], "{depths:?}");
    // `LeaderInIsr` holds even without the rule. Other invariants break, but the request does not ask for them.
    let other = ask(without, Invariant::LeaderInIsr).unwrap().models.remove(0).mutants.remove(0);
    assert!(other.caught_by.is_none() && other.complete);
    assert!(ask(Mutants::None, first).unwrap().ok && ask(Mutants::All, first).is_err());
    assert!(ask(without, Invariant::AckedAllHappens).is_err() && ask(without, Invariant::OneOwner).is_err());
}

#[test]
fn a_search_cut_short_reports_unknown_and_never_holds() {
    let mut cut = request(&[("elections", "1"), ("shrinks", "1"), ("crashes", "1")], Mutants::None);
    cut.max_memory = 1 << 20;
    let report = run(&cut, None).unwrap();
    let model = &report.models[0];
    assert!(!report.ok && !report.complete() && !report.violated() && !model.complete);
    assert_eq!(model.cut, Some("memory"));
    assert!(model.properties.iter().all(|p| p.result != PropertyResult::Holds));
    assert!(model.properties.iter().any(|p| p.result == PropertyResult::Unknown));
}

#[test]
fn a_broken_invariant_is_reported_with_its_exchange() {
    let request = request(&[("elections", "1")], Mutants::One(Rule::TruncateByEpoch));
    let report = run(&request, None).unwrap();
    let m = &report.models[0].mutants[0];
    assert_eq!(m.caught_by, Some("replication.strong-isr"));
    let steps = m.steps.as_ref().unwrap();
    assert_eq!(steps.len(), m.depth as usize);
    assert!(steps[0].contains("producer → broker 0: produce") || steps[0].contains("controller: elects"), "{steps:#?}");
    assert!(steps.iter().all(|s| !s.contains("{ ") && s.contains(':')), "{steps:#?}");
}

#[test]
fn invalid_bounds_are_rejected_and_unknown_models_list_the_valid_ones() {
    for (key, value) in
        [("nonsense", "1"), ("records", "many"), ("records", "9"), ("brokers", "0"), ("elections", "16")]
    {
        assert!(run(&request(&[(key, value)], Mutants::None), None).is_err(), "{key}={value}");
    }
    let unknown = Request { models: vec!["raft".into()], ..request(&[], Mutants::None) };
    assert!(run(&unknown, None).unwrap_err().contains("replication"));
}

/// Visits every state that is reachable with these actions only, and returns their number.
fn reachable(model: &Replication, allowed: impl Fn(&Action) -> bool, visit: impl FnMut(&Packed)) -> usize {
    reachable_from(model, model.init_states(), allowed, visit)
}

fn reachable_from(
    model: &Replication,
    mut queue: Vec<Packed>,
    allowed: impl Fn(&Action) -> bool,
    mut visit: impl FnMut(&Packed),
) -> usize {
    let mut known = std::collections::HashSet::new();
    let mut actions = Vec::new();
    while let Some(state) = queue.pop() {
        let mut bytes = Vec::new();
        model.pack(&state, &mut bytes);
        if known.insert(bytes) {
            visit(&state);
            actions.clear();
            model.actions(&state, &mut actions);
            let next = actions.iter().filter(|a| allowed(a)).filter_map(|a| model.next_state(&state, *a));
            queue.extend(next);
        }
    }
    known.len()
}

/// Batches are only ever handled as a whole, so a batch of two behaves like one record that takes up two offsets.
#[test]
fn batches_of_two_records_behave_like_batches_of_one() {
    let one = Bound { brokers: 2, records: 2, reads: false, ..WITHOUT_ELR };
    for one in
        [Bound { crashes: 1, lossy: 1, ..one }, Bound { elections: 1, shrinks: 1, retries: 1, min_isr: 1, ..one }]
    {
        let two = Replication::new(Bound { records: 2 * one.records, batch: 2, ..one });
        let whole = |state: &Packed| {
            for b in &state.brokers {
                let flying = b.fetches.iter().filter_map(|f| match &f.phase {
                    Phase::Answered(FetchResponse::Records { records, .. }) => Some(records.end()),
                    _ => None,
                });
                let remote = b.remote.iter().flatten().map(|r| r.end);
                let ends = [b.log.end(), b.high_watermark, b.epoch_start].into_iter();
                assert!(ends.chain(flying).chain(remote).chain(b.waiting.clone()).all(|end| end % 2 == 0), "{state:?}");
            }
        };
        let pairs = |a: &Action| !matches!(a, Action::Produce { batch: Batch { count: 1, .. }, .. });
        let singles = reachable(&Replication::new(one), |_| true, |_| ());
        assert!(singles > 1000);
        assert_eq!(reachable(&two, pairs, whole), singles, "{one:?}");
    }
}

#[test]
fn every_log_ends_at_a_batch_boundary_even_if_batch_sizes_differ() {
    let bound = Bound { brokers: 2, records: 3, batch: 2, acks0: true, crashes: 1, lossy: 1, ..NOTHING };
    let mut single = 0;
    reachable(
        &Replication::new(bound),
        |_| true,
        |state| {
            for b in &state.brokers {
                assert!(
                    state.ends_batch(&b.log, b.log.end()) && state.ends_batch(&b.log, b.high_watermark),
                    "{state:?}"
                );
                single += usize::from(b.log.end() == 1 && state.sent.joined != 0);
            }
        },
    );
    // Batches of one and two records both occur.
    assert!(single > 0);
}

/// Takes a random walk, and visits each state on the way.
fn walk(model: &Replication, choices: &[u16], mut visit: impl FnMut(&Packed)) {
    let mut state = model.init_states().remove(0);
    for choice in choices {
        let mut actions = Vec::new();
        model.actions(&state, &mut actions);
        let Some(action) = actions.get(usize::from(*choice) % actions.len().max(1)) else { return };
        state = model.next_state(&state, *action).expect("every offered action is possible");
        visit(&state);
    }
}

fn rough() -> Bound {
    Bound {
        elr: true,
        stops: 1,
        records: 4,
        acks1: true,
        acks0: true,
        crashes: 2,
        lossy: 1,
        fences: 1,
        shrinks: 2,
        elections: 2,
        retries: 1,
        flights: 2,
        loss: true,
        stale: 2,
        batch: 2,
        producers: 2,
        in_flight: 2,
        resends: 2,
        ..WITHOUT_ELR
    }
}

proptest! {
    #[test]
    fn packed_states_round_trip(choices in prop::collection::vec(any::<u16>(), 1..200), idempotent: bool) {
        let mut model = Replication::new(Bound { idempotent, ..rough() });
        // Without idempotence.truncation, a broker also keeps the field `remembered`, which must be packed too.
        model.config.rules = model.config.rules.without(Rule::IdempotenceTruncation);
        walk(&model, &choices, |state| {
            let mut bytes = Vec::new();
            model.pack(state, &mut bytes);
            assert_eq!(&model.unpack(&bytes), state);
        });
    }

    #[test]
    fn invariants_hold_on_long_walks_with_every_fault(choices in prop::collection::vec(any::<u16>(), 1..300), elr: bool, idempotent: bool) {
        let model = Replication::new(Bound { elr, idempotent, ..rough() });
        walk(&model, &choices, |state| {
            let broken = violations(state, &model.config);
            assert!(broken.is_empty(), "{broken:?} in {state:?}");
        });
    }

    #[test]
    fn a_refused_action_leaves_the_state_unchanged(choices in prop::collection::vec(any::<u16>(), 1..60), idempotent in any::<bool>(), picks in any::<[[u8; 3]; 60]>()) {
        let model = Replication::new(Bound { idempotent, ..rough() });
        let mut picks = picks.into_iter();
        walk(&model, &choices, |state| {
            let [a, b, n] = picks.next().expect("one for each choice").map(|pick| pick % 4);
            let n = u32::from(n);
            for action in [
                Action::Register { broker: a, leader: (n > 0).then_some(b), clean: n > 1 },
                Action::Stop { broker: a, high_watermark: n },
                Action::Fence { broker: a, leader: (n > 0).then_some(b) },
                Action::Elect { leader: a, unclean: false },
                Action::Apply { broker: a, index: n },
                Action::Crash { broker: a, keep: n, high_watermark: n },
                Action::Produce { broker: a, acks: Acks::All, batch: Batch { producer: b % 2, first: n, count: 1 + n % 2 } },
                Action::OutOfOrder { broker: a, batch: Batch { producer: 0, first: n, count: 1 } },
                Action::Duplicate { broker: a, batch: Some(Batch { producer: 0, first: n, count: 1 }), end: n },
                Action::HighWatermark { broker: a, to: n },
                Action::Respond { follower: a, leader: b, nth: 0, end: n },
                Action::Respond { follower: a, leader: b, nth: 1, end: n },
                Action::Fetched { follower: a, leader: b, nth: 0 },
                Action::Fetched { follower: a, leader: b, nth: 1 },
                Action::LearnIsr { broker: a },
            ] {
                let mut after = state.clone();
                match advance(&mut after, &action, &model.config) {
                    Err(refusal) => {
                        assert!(!refusal.why.is_empty());
                        assert_eq!(&after, state, "{action:?}");
                    }
                    Ok(()) => assert_eq!(Ok(after), step(state, &action, &model.config)),
                }
            }
        });
    }

    #[test]
    fn renumbered_states_have_the_same_symmetric_form(choices in prop::collection::vec(any::<u16>(), 1..120)) {
        let model = Replication::new(rough());
        walk(&model, &choices, |state| {
            let mut form = Vec::new();
            model.symmetric(state, &mut form);
            for order in [[0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
                let mut mirrored = Vec::new();
                model.symmetric(&renumbered(state, order), &mut mirrored);
                assert_eq!(form, mirrored, "{order:?} {state:?}");
            }
        });
    }
}

#[test]
fn only_renumbered_states_have_the_same_symmetric_form() {
    let model = Replication::new(Bound { elections: 1, ..WITHOUT_ELR });
    let mut known: std::collections::HashSet<Packed> = model.init_states().into_iter().collect();
    let mut queue: Vec<Packed> = known.iter().cloned().collect();
    let mut forms: BTreeMap<Vec<u8>, Packed> = BTreeMap::new();
    while let Some(state) = queue.pop() {
        let mut form = Vec::new();
        model.symmetric(&state, &mut form);
        let first = forms.entry(form).or_insert_with(|| state.clone());
        let orders = [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]];
        assert!(orders.iter().any(|o| renumbered(&state, *o) == *first), "{state:#?} {first:#?}");
        for next in model.next_states(&state) {
            if known.insert(next.clone()) {
                queue.push(next);
            }
        }
    }
    let out = explore(&model, &Options::default(), None);
    assert_eq!(forms.len() as u64, out.distinct);
}

/// The state with its brokers renumbered: `old` has the old number at each new position. Independent of the model's own
/// code.
fn renumbered(state: &Packed, old: [u8; 3]) -> Packed {
    let new = |b: u8| old.iter().position(|o| *o == b).unwrap() as u8;
    let set = |s: bellwether_model::replication::BrokerSet| s.iter().map(new).collect();
    let per_broker =
        |row: [u16; 8]| -> [u16; 8] { std::array::from_fn(|i| if i < 3 { row[usize::from(old[i])] } else { row[i] }) };
    let mut out = state.clone();
    for e in &mut out.metadata.entries {
        e.leader = e.leader.map(new);
        e.isr = set(e.isr);
        e.fenced = set(e.fenced);
        e.elr = set(e.elr);
        e.last_known_leader = e.last_known_leader.map(new);
        e.incarnations = per_broker(e.incarnations);
    }
    for (i, b) in out.brokers.iter_mut().enumerate() {
        *b = state.brokers[usize::from(old[i])].clone();
        b.isr = set(b.isr);
        b.pending = b.pending.map(set);
        let remote = b.remote;
        b.remote = std::array::from_fn(|i| if i < 3 { remote[usize::from(old[i])] } else { None });
        if let Some(alter) = &mut b.alter {
            alter.isr = set(alter.isr);
            alter.incarnations = per_broker(alter.incarnations);
        }
        b.fetches.iter_mut().chain(&mut b.stale).for_each(|f| f.leader = new(f.leader));
        b.fetches.sort_by_key(|f| f.leader);
    }
    out
}

/// These tests are slow: with no violation to stop at, each takes half a minute.
mod deep {
    use super::*;

    /// In CI, `verify` explores this scope.
    #[test]
    #[ignore = "slow: explores millions of states"]
    fn the_quick_scope_holds_and_witnesses_every_property() {
        let report = run(&request(&[], Mutants::None), None).unwrap();
        for m in &report.models {
            assert!(m.complete && m.deadlock.is_none(), "{:?}", m.bound);
            for p in m.properties.iter().filter(|p| p.kind != "sometimes") {
                assert_eq!(p.result, PropertyResult::Holds, "{} in {:?}: {:#?}", p.id, m.bound, p.steps);
            }
            for p in m.properties.iter().filter(|p| p.kind == "sometimes") {
                assert_eq!(p.result, PropertyResult::Witnessed, "{} in {:?}", p.id, m.bound);
            }
        }
        assert!(report.ok);

        let mut seen: BTreeMap<&str, u64> = BTreeMap::new();
        report.models.iter().flat_map(|m| &m.actions).for_each(|(name, n)| *seen.entry(name).or_default() += n);
        for name in Action::NAMES {
            assert!(seen.get(name).is_some_and(|n| *n > 0), "no {name} in the whole scope");
        }
        for invariant in Invariant::ALL.iter().filter(|i| i.model() == "replication" && i.kind() == Kind::Sometimes) {
            let found = |m: &bellwether_model::check::ModelReport| m.properties.iter().any(|p| p.id == invariant.id());
            assert!(report.models.iter().any(found), "no bound of the scope is about {invariant}");
        }
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn the_full_protocol_holds_in_the_bound_of_every_mutant() {
        let bounds: std::collections::HashSet<Bound> =
            Rule::ALL.iter().filter_map(|r| Some(mutant(*r)?.bound)).collect();
        for bound in bounds {
            let out = explore(&Replication::new(bound), &Options { convergence: true, ..Options::default() }, None);
            let kinds = bound.properties();
            let broken = kinds.iter().zip(&out.discoveries).find(|(i, t)| i.kind() == Kind::Always && t.is_some());
            assert!(out.complete() && broken.is_none() && out.unhealed.is_none(), "{bound:?} {broken:?}");
        }
    }
}

/// A record is acknowledged by the leader and a new replica. That replica leaves the ISR, and then loses its copy
/// because the reassignment is cancelled. It lowers the replication factor, so it had waited for the fenced broker 1.
/// A search of this bound is too large for the gate.
#[test]
fn cancelling_a_reassignment_also_removes_copies_outside_the_isr() {
    let path = "Fence{broker:1 Fence{broker:2 Reassign{target:Some({0,1}) Reassign{target:Some({1,3}) Apply{broker:0 \
        Apply{broker:3 Fetch{follower:3 Receive ProposeIsr AlterPartition LearnIsr Produce Respond Fetched \
        Fetch{follower:3 Receive HighWatermark Ack Fence{broker:3 Reassign{target:None Apply{broker:3";
    for elr in [true, false] {
        let model = Replication::new(Bound { spares: 1, elr, fences: 3, reassigns: 3, ..WITHOUT_ELR });
        let mut state = model.init_states().remove(0);
        for wanted in path.split(' ') {
            let mut actions = Vec::new();
            model.actions(&state, &mut actions);
            actions.retain(|action| format!("{action:?}").replace(' ', "").starts_with(wanted));
            state = actions.iter().rev().find_map(|action| model.whole_step(&state, *action)).expect(wanted);
            assert_eq!(violations(&state, &model.config), [], "after {wanted}");
        }
        assert_eq!(Vec::from_iter(state.brokers.iter().map(|broker| broker.log.end())), [1, 0, 0, 0]);
    }
}

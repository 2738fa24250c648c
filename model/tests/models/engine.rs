//! Compares the engine with Stateright's own checkers, on toy models and on replication, the quorum and share groups.

use std::fmt::Debug;
use std::hash::Hash;
use std::time::Duration;

use bellwether_model::engine::{Asked, Cut, Explore, Options, Outcome, Unjudged, explore};
use bellwether_model::replication::Replication;
use bellwether_model::replication::bounds::{Bound, NOTHING};
use bellwether_model::replication::scopes::WITHOUT_ELR;
use bellwether_trace::Rule;
use stateright::{Checker, Model, Property};

/// Two counters that count up to a limit, and can drop from there to zero if `down` is set.
#[derive(Clone)]
struct Counters {
    limit: u8,
    down: bool,
    /// Whether the state with both counters at the limit is a valid end state.
    done: bool,
    /// The boundary: larger sums are not explored.
    most: u8,
}

impl Model for Counters {
    type State = (u8, u8);
    type Action = (bool, i8);

    fn init_states(&self) -> Vec<(u8, u8)> {
        vec![(0, 0)]
    }

    fn actions(&self, (a, b): &(u8, u8), out: &mut Vec<(bool, i8)>) {
        for (which, n) in [(false, *a), (true, *b)] {
            if n < self.limit {
                out.push((which, 1));
            }
            if self.down && n == self.limit {
                out.push((which, -1));
            }
        }
    }

    fn next_state(&self, (a, b): &(u8, u8), (which, by): (bool, i8)) -> Option<(u8, u8)> {
        let moved = |n: u8| if by > 0 { n + 1 } else { 0 };
        Some(if which { (*a, moved(*b)) } else { (moved(*a), *b) })
    }

    fn within_boundary(&self, (a, b): &(u8, u8)) -> bool {
        a + b <= self.most
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always("the sum is below five", |_, (a, b)| a + b < 5),
            Property::sometimes("they are equal and not zero", |_, (a, b)| a == b && *a > 0),
            Property::always("none is above the limit", |m, (a, b)| *a <= m.limit && *b <= m.limit),
        ]
    }
}

impl Explore for Counters {
    fn action_names(&self) -> &'static [&'static str] {
        &["up", "down"]
    }

    fn action_kind(&self, (_, by): &(bool, i8)) -> usize {
        usize::from(*by < 0)
    }

    fn pack(&self, (a, b): &(u8, u8), out: &mut Vec<u8>) {
        out.extend([*a, *b]);
    }

    fn unpack(&self, bytes: &[u8]) -> (u8, u8) {
        (bytes[0], bytes[1])
    }

    fn symmetric(&self, (a, b): &(u8, u8), out: &mut Vec<u8>) {
        out.extend([a.min(b), a.max(b)]);
    }

    fn heal(&self, (a, b): &(u8, u8)) -> Option<(bool, i8)> {
        // Counts forever if `down` is set, and otherwise ends at the limit.
        let mut actions = Vec::new();
        self.actions(&(*a, *b), &mut actions);
        actions.first().copied()
    }

    fn settled(&self, (a, b): &(u8, u8)) -> bool {
        self.done && *a == self.limit && *b == self.limit
    }

    fn describe(&self, before: &(u8, u8), _: &(bool, i8), after: &(u8, u8)) -> String {
        format!("{before:?} → {after:?}")
    }
}

const TOY: Counters = Counters { limit: 6, down: false, done: true, most: u8::MAX };

fn plain() -> Options {
    Options { threads: 1, symmetry: false, ..Options::default() }
}

#[test]
fn the_toy_model_has_the_same_number_of_states_as_in_stateright() {
    let ours = explore(&TOY, &plain(), None);
    assert_eq!((ours.distinct, ours.depth, ours.cut), (49, 12, None));
    // Stateright stops once every property has a counterexample or a witness, so give it a property that never gets
    // either.
    let bare = Asked { model: TOY, question: Unjudged };
    let bfs = bare.clone().checker().spawn_bfs().join();
    let dfs = bare.checker().spawn_dfs().join();
    assert_eq!((bfs.unique_state_count(), dfs.unique_state_count()), (49, 49));
    assert_eq!(bfs.state_count() as u64, ours.generated);
}

#[test]
fn questions_do_not_change_the_exploration() {
    for most in [3, u8::MAX] {
        for toy in [Counters { most, ..TOY }, Counters { most, done: false, down: true, ..TOY }] {
            let figures = |out: Outcome| (out.levels, out.actions, out.deadlock, out.unhealed);
            for options in [plain(), Options { convergence: true, ..Options::default() }] {
                let asked = explore(&Asked { model: toy.clone(), question: Unjudged }, &options, None);
                assert!(asked.discoveries == [None] && (most > 3 || asked.distinct <= 10));
                assert_eq!(figures(asked), figures(explore(&toy, &options, None)));
            }
        }
    }
}

#[test]
fn counterexamples_are_shortest_paths_with_all_steps() {
    let out = explore(&TOY, &plain(), None);
    let broken = out.discoveries[0].as_ref().unwrap();
    assert_eq!((broken.depth, broken.steps.len()), (5, 5));
    assert!(broken.steps[0].starts_with("(0, 0) →"), "{:?}", broken.steps);
    let witness = out.discoveries[1].as_ref().unwrap();
    assert_eq!(witness.steps.last().unwrap(), "(1, 0) → (1, 1)");
    assert_eq!(out.discoveries[2], None);
    assert_eq!(out.actions, [84, 0]);
}

#[test]
fn symmetry_halves_the_toy_model_without_changing_a_verdict() {
    let out = explore(&TOY, &Options { symmetry: true, ..plain() }, None);
    assert_eq!(out.distinct, 28);
    let full = explore(&TOY, &plain(), None);
    assert_eq!(out.depth, full.depth);
    for (a, b) in out.discoveries.iter().zip(&full.discoveries) {
        assert_eq!(a.as_ref().map(|t| t.depth), b.as_ref().map(|t| t.depth));
    }
}

#[test]
fn deadlocks_are_reported_and_valid_end_states_are_not() {
    assert_eq!(explore(&TOY, &plain(), None).deadlock, None);
    let stuck = explore(&Counters { done: false, ..TOY }, &plain(), None);
    assert_eq!(stuck.deadlock.unwrap().depth, 12);
}

#[test]
fn recovery_that_loops_or_gets_stuck_is_reported() {
    let options = Options { convergence: true, ..plain() };
    assert_eq!(explore(&TOY, &options, None).unhealed, None);
    let circle = explore(&Counters { down: true, ..TOY }, &options, None).unhealed.unwrap();
    assert_eq!(circle.depth, 0);
    assert_eq!(circle.steps.last().unwrap(), "and so on, forever");
    let dead_end = explore(&Counters { done: false, ..TOY }, &options, None).unhealed.unwrap();
    assert_eq!(dead_end.steps.last().unwrap(), "no recovery step is left");
}

#[test]
fn hitting_a_limit_gives_an_incomplete_outcome_that_names_the_limit() {
    let model = Replication::new(Bound { elections: 1, shrinks: 1, ..WITHOUT_ELR });
    let cut = |options: Options| explore(&model, &options, None);
    let states = cut(Options { max_states: 20_000, ..Options::default() });
    assert_eq!(states.cut, Some(Cut::States));
    assert!(!states.complete() && states.distinct < 167_094);
    assert_eq!(cut(Options { max_memory: 1 << 20, ..Options::default() }).cut, Some(Cut::Memory));
    assert_eq!(cut(Options { max_time: Duration::from_millis(20), ..Options::default() }).cut, Some(Cut::Time));
}

fn small() -> [Bound; 3] {
    [
        Bound { elections: 1, ..WITHOUT_ELR },
        Bound { brokers: 2, records: 2, acks1: true, elections: 2, ..NOTHING },
        Bound { brokers: 2, shrinks: 1, crashes: 1, lossy: 1, ..WITHOUT_ELR },
    ]
}

fn assert_same_counts_as_stateright<M>(model: M)
where
    M: Explore<State: Clone + Hash + PartialEq + Send + Sync, Action: Clone + PartialEq>,
    M: Clone + Debug + Send + Sync + 'static,
{
    let ours = explore(&model, &plain(), None);
    let bare = Asked { model: model.clone(), question: Unjudged };
    let bfs = bare.clone().checker().spawn_bfs().join();
    let dfs = bare.checker().spawn_dfs().join();
    assert!(ours.distinct > 500, "{model:?}");
    assert_eq!(ours.distinct, bfs.unique_state_count() as u64, "{model:?}");
    assert_eq!(ours.distinct, dfs.unique_state_count() as u64, "{model:?}");
    assert_eq!(ours.depth as usize + 1, bfs.max_depth(), "{model:?}");
}

#[test]
fn the_replication_model_has_the_same_number_of_states_as_in_stateright() {
    small().into_iter().map(Replication::new).for_each(assert_same_counts_as_stateright);
}

#[test]
fn the_quorum_has_the_same_number_of_states_as_in_stateright() {
    use bellwether_model::quorum::scopes::BASE;
    use bellwether_model::quorum::{Bound, Quorum};
    for bound in [
        BASE,
        Bound { voters: 1, observers: 1, changes: 2, crashes: 1, ..BASE },
        Bound { voters: 2, elections: 1, records: 1, snapshots: 1, late: 1, stops: 1, ..BASE },
    ] {
        assert_same_counts_as_stateright(Quorum::new(bound));
    }
}

#[test]
fn share_groups_have_the_same_number_of_states_as_in_stateright() {
    use bellwether_model::shares::scopes::BASE;
    use bellwether_model::shares::{Bound, Shares};
    let least = Bound { members: 1, records: 1, ..BASE };
    for bound in [
        Bound { batch: 2, elections: 1, late: 1, ..BASE },
        Bound { expiries: 2, failures: 1, elections: 1, ..least },
        Bound { closes: 2, resets: 1, releases: 1, late_initialize: true, ..least },
    ] {
        assert_same_counts_as_stateright(Shares::new(bound));
    }
}

fn depths(out: &Outcome) -> Vec<Option<u32>> {
    out.discoveries.iter().map(|t| t.as_ref().map(|t| t.depth)).collect()
}

#[test]
fn symmetry_changes_neither_verdicts_nor_depths() {
    compare_with_and_without_symmetry(&small()[..2]);
}

fn compare_with_and_without_symmetry(bounds: &[Bound]) {
    for &bound in bounds {
        for model in [
            Replication::new(bound),
            Replication::mutant(bound, Rule::TruncateByEpoch),
            Replication::mutant(bound, Rule::IsrExpandEpochStart),
            Replication::mutant(bound, Rule::HighWatermarkReplicated),
        ] {
            let with = explore(&model, &Options { convergence: true, ..Options::default() }, None);
            let without = explore(&model, &Options { symmetry: false, convergence: true, ..Options::default() }, None);
            assert!(with.distinct < without.distinct || bound.brokers == 2);
            assert_eq!(depths(&with), depths(&without), "{bound:?}");
            // A renumbered variant of a state may be nearer to the initial state.
            assert!(with.depth <= without.depth);
            assert_eq!(with.deadlock.is_some(), without.deadlock.is_some());
            assert_eq!(with.unhealed.map(|t| t.depth), without.unhealed.map(|t| t.depth));
        }
    }
}

fn compare_one_and_two_threads(max_states: u64) {
    let bound = Bound { records: 2, elections: 2, ..WITHOUT_ELR };
    let model = Replication::mutant(bound, Rule::FetchDivergingNoUpdate);
    let run =
        |threads| explore(&model, &Options { threads, max_states, convergence: true, ..Options::default() }, None);
    let (one, two) = (run(1), run(2));
    assert!(one.discoveries.iter().any(Option::is_some));
    assert_eq!(one.discoveries, two.discoveries);
    assert_eq!((one.distinct, one.generated, one.depth), (two.distinct, two.generated, two.depth));
    assert_eq!((one.levels, one.actions, one.unhealed), (two.levels, two.actions, two.unhealed));
}

#[test]
fn one_and_two_threads_find_the_same_up_to_a_limit() {
    compare_one_and_two_threads(30_000);
}

mod deep {
    #[test]
    #[ignore = "slow: explores millions of states"]
    fn symmetry_changes_neither_verdicts_nor_depths_with_a_crash() {
        super::compare_with_and_without_symmetry(&super::small()[2..]);
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn one_and_two_threads_find_the_same() {
        super::compare_one_and_two_threads(u64::MAX);
    }
}

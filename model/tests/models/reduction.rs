//! The reduced search of replication, compared with the full one: in Bellwether's protocol, and in Kafka's.
//! The submodules have the comparisons, and the other models.

mod compare;
mod groups;
mod quorum;
mod shares;
mod transactions;

use std::fmt::Debug;

use bellwether_model::bound::{Scope, line};
use bellwether_model::engine::{Ask, Asked, Explore, Options, explore};
use bellwether_model::kafka::Protocol;
use bellwether_model::replication::kafka::{KafkaReplication, KafkaState};
use bellwether_model::replication::scopes::{WITHOUT_ELR, bounds};
use bellwether_model::replication::{Bound, Log, Packed, Replication, holds, mutants};
use bellwether_trace::{Invariant, Kind, Rule};
use stateright::{Model, Property};

use self::compare::*;

/// A model of replication: Bellwether's or Kafka's.
trait Replicates: Explore<State: Clone + Debug> + Sync {
    const PROTOCOL: Protocol;

    /// The bound and the rules.
    fn shared(&self) -> &Replication;

    /// The part of a state that the invariants read.
    fn partition(state: &Self::State) -> &Packed;
}

impl Replicates for Replication {
    const PROTOCOL: Protocol = Protocol::Design;

    fn shared(&self) -> &Replication {
        self
    }

    fn partition(state: &Packed) -> &Packed {
        state
    }
}

impl Replicates for KafkaReplication {
    const PROTOCOL: Protocol = Protocol::Kafka44;

    fn shared(&self) -> &Replication {
        &self.shared
    }

    fn partition(state: &KafkaState) -> &Packed {
        state.shared()
    }
}

/// A summary of a state: the logs, the high watermarks, the controller's state, and the faults on which guarantees
/// depend.
type Situation = (Vec<(Vec<u32>, u32, [bool; 7])>, [u32; 5]);

fn situation(state: &Packed) -> Situation {
    let (now, used) = (state.controller(), &state.used);
    let broker = |id| {
        let b = state.broker(id).unwrap();
        let [isr, elr, fenced, stopping] = [now.isr, now.elr, now.fenced, now.stopping].map(|set| set.contains(id));
        let roles = [isr, elr, fenced, stopping, b.lossy, now.leader == Some(id), state.current_leader() == Some(id)];
        ((0..b.log.end()).map(|at| b.log.record(at).unwrap().id).collect(), b.high_watermark, roles)
    };
    let mut brokers: Vec<_> = state.ids().map(broker).collect();
    brokers.sort();
    (brokers, [used.crashes, used.lossy, used.unclean, used.standing, used.min_isr])
}

impl<M: Replicates> Compared for M {
    /// A situation: alone, with an invariant that is false in it, whether guaranteed or not, or with a property that it
    /// witnesses.
    type Fact = (Situation, Option<Invariant>);

    fn facts(&self) -> impl Fn(&M::State) -> Vec<Self::Fact> {
        let (properties, config) = (self.shared().bound.properties(), &self.shared().config);
        move |state| {
            let (state, situation) = (M::partition(state), situation(M::partition(state)));
            let found = properties.iter().filter(|i| holds(**i, state, config) != (i.kind() == Kind::Always));
            found.copied().map(Some).chain([None]).map(|finding| (situation.clone(), finding)).collect()
        }
    }

    fn name(&self) -> String {
        format!(
            "{:?} in {} without {:?}",
            M::PROTOCOL,
            line(&self.shared().bound.values()),
            Rule::ALL
                .iter()
                .find(|rule| M::PROTOCOL.rules().holds(**rule) && !self.shared().config.rules.holds(**rule))
        )
    }
}

fn with(base: Bound, words: &str) -> Bound {
    let mut bound = base;
    words
        .split_whitespace()
        .filter_map(|word| word.split_once('='))
        .for_each(|(key, value)| bound.set(key, value).unwrap());
    bound
}

fn kafka(words: &str) -> KafkaReplication {
    KafkaReplication::new(with(WITHOUT_ELR, words))
}

/// Three bounds for each pair of faults. The bounds cycle through the settings.
fn pairs_of_faults() -> Vec<Bound> {
    let faults = [
        "crashes=1",
        "crashes=1 lossy=1",
        "crashes=1 beats=1",
        "stops=1",
        "fences=1",
        "shrinks=1",
        "elections=1 forced=true",
        "shutdowns=1",
        "configures=1",
        "empty-disks=1",
        "failed-dirs=1",
        "missing-logs=1 stops=1",
        "unregisters=1",
        "racks=2 rack-outage=true",
    ];
    let settings = [
        "brokers=2",
        "brokers=2 elr=true retries=1",
        "brokers=2 min-isr=1 unclean=true records=2 acks-all=false acks1=true consumers=1",
        "brokers=3 elr=true reads=false",
        "brokers=2 elr=true min-isr=1 loss=true deletes=true",
        "brokers=2 records=2 reads=false",
        "brokers=2 resends=1 idempotent=true",
        "brokers=2 elr=true flush=true",
        "brokers=2 min-isr=1 unclean=true consumers=1 resumes=1 no-commit-epoch=true",
        "brokers=2 min-isr=1 elr=true consumers=1 resumes=1",
    ];
    let pairs =
        faults.iter().enumerate().flat_map(|(nth, a)| faults[..nth].iter().map(move |b| with(with(WITHOUT_ELR, a), b)));
    let thrice = pairs.flat_map(|bound| [bound; 3]);
    thrice.zip(settings.iter().cycle()).map(|(bound, words)| with(bound, words)).collect()
}

/// The mutants that have a reduction. The others are explored in full anyway.
fn reducible_mutants() -> Vec<Replication> {
    let all = Rule::ALL.iter().filter_map(|rule| Some(Replication::mutant(mutants::mutant(*rule)?.bound, *rule)));
    all.filter(|model| model.reduction().is_some()).collect()
}

#[test]
fn nothing_is_lost_in_the_smallest_bounds() {
    let own = ["records=2", "brokers=2 crashes=1 lossy=1", "elections=1", "brokers=2 min-isr=1 fences=1"]
        .map(|words| with(WITHOUT_ELR, words));
    assert!(compare_up_to(20_000, bounds(Scope::Quick).into_iter().chain(own).map(Replication::new)) >= 10);
}

#[test]
fn every_mutant_has_the_same_verdicts_and_paths() {
    let mutants = reducible_mutants();
    assert!(mutants.len() >= 25, "{}", mutants.len());
    for model in mutants {
        let always = model.bound.properties().into_iter().enumerate().filter(|(_, i)| i.kind() == Kind::Always);
        let stop_at = always.map(|(nth, _)| 1 << nth).sum();
        for convergence in [false, true] {
            assert_same_verdicts_and_paths(&model, Options { stop_at, convergence, ..Options::default() });
        }
    }
}

#[test]
fn two_crashes_among_three_brokers_need_few_states_on_any_number_of_threads() {
    let model = Replication::new(with(WITHOUT_ELR, "elr=true crashes=2 lossy=1"));
    let options = Options { reduction: true, convergence: true, max_states: 30_000, ..Options::default() };
    let [one, three] = [1, 3].map(|threads| explore(&model, &Options { threads, ..options }, None));
    assert!(one.complete());
    assert_eq!((one.levels, one.actions, one.discoveries), (three.levels, three.actions, three.discoveries));
}

/// In the model, the high watermark always rises as far as it can. The reduced search also tries smaller steps, and so
/// finds a shorter path, which the model cannot replay.
#[test]
fn a_path_that_the_model_does_not_have_is_replaced() {
    struct Halfway;
    impl Ask<Replication> for Halfway {
        fn properties(&self) -> Vec<Property<Asked<Replication, Self>>> {
            let is_halfway =
                |_: &_, state: &Packed| (state.brokers[0].high_watermark, state.brokers[0].log.end()) == (1, 2);
            vec![Property::sometimes("halfway", is_halfway)]
        }
    }
    let model =
        Asked { model: Replication::new(with(WITHOUT_ELR, "brokers=1 min-isr=1 records=2")), question: Halfway };
    let [full, reduced] =
        [false, true].map(|reduction| explore(&model, &Options { reduction, ..Options::default() }, None));
    assert_eq!((reduced.distinct, reduced.discoveries), (full.distinct, full.discoveries));
}

#[test]
fn nothing_is_lost_when_kafka_elects_a_leader_again() {
    for words in ["brokers=2 elections=3", "brokers=2 min-isr=1 fences=1"] {
        compare(&kafka(words));
    }
}

/// With the proposed fix, only a split fetch can leave a leader with a wrong offset.
#[test]
fn nothing_is_lost_when_kafka_splits_a_fetch() {
    let mut model = kafka("elections=2 acks-all=false acks0=true reads=false");
    model.forgets_after_missed_epoch = true;
    compare(&model);
}

#[test]
fn nothing_is_lost_when_kafka_drops_a_proposal() {
    for words in ["brokers=2 min-isr=1 shrinks=2", "brokers=2 min-isr=1 shrinks=1 elections=1"] {
        compare(&kafka(words));
    }
}

#[test]
fn a_crash_and_a_fenced_broker_need_few_states_in_kafka() {
    let options = Options { reduction: true, convergence: true, max_states: 30_000, ..Options::default() };
    let outcome = explore(&kafka("brokers=2 crashes=1 lossy=1 fences=1 reads=false"), &options, None);
    assert!(outcome.complete());
}

/// The full search takes its steps in place, and a path is replayed with `next_state`.
#[test]
fn both_ways_to_take_a_step_agree_in_kafka() {
    for model in ["brokers=2 elections=2", "brokers=2 min-isr=1 shrinks=1"].map(kafka) {
        walk(&model, None, None, |state, _| {
            let (mut actions, mut next) = (Vec::new(), state.clone());
            model.actions(state, &mut actions);
            for action in actions {
                let in_place = model.step_into(state, action, &mut next).then_some(&next);
                assert_eq!(in_place, model.next_state(state, action).as_ref(), "{action:?} in {state:?}");
            }
        });
    }
}

mod deep {
    use super::*;

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn nothing_is_lost_in_small_bounds() {
        assert!(compare_up_to(300_000, bounds(Scope::Quick).into_iter().map(Replication::new)) >= 15);
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn nothing_is_lost_with_two_faults() {
        compare_sample(20, 200_000, pairs_of_faults().into_iter().map(Replication::new));
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn nothing_is_lost_without_a_rule() {
        assert!(compare_up_to(300_000, reducible_mutants()) >= 25);
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn nothing_is_lost_in_small_bounds_of_kafka() {
        let own = [
            "elections=2 reads=false",
            "brokers=2 elections=4 reads=false",
            "brokers=2 elections=2 records=2 reads=false",
            "brokers=2 elections=2 crashes=1 lossy=1 reads=false",
            "brokers=2 min-isr=1 elections=2 shrinks=1",
            "brokers=2 min-isr=1 fences=2 unclean=true",
            "brokers=2 min-isr=1 shrinks=1 configures=1 elr=true",
        ];
        own.map(kafka).iter().for_each(compare);
        assert!(compare_up_to(300_000, bounds(Scope::Quick).into_iter().map(KafkaReplication::new)) >= 15);
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn nothing_is_lost_with_two_faults_in_kafka() {
        compare_sample(20, 200_000, pairs_of_faults().into_iter().map(KafkaReplication::new));
    }

    /// A kept offset counts for a member that another leader has added only if there are three brokers.
    #[test]
    #[ignore = "slow: explores millions of states"]
    fn merged_states_have_one_future_among_three_brokers_of_kafka() {
        let bounds = [
            "elections=2 crashes=1 shrinks=1 records=0",
            "elections=2 shrinks=1 reads=false",
            "elections=2 records=2 acks-all=false acks0=true reads=false",
            "elections=2 crashes=1 lossy=1 acks-all=false acks0=true reads=false",
            "fences=1 crashes=1 lossy=1 reads=false",
        ];
        bounds.map(kafka).iter().for_each(assert_merged_states_have_one_future);
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn nothing_is_lost_without_a_further_rule_in_kafka() {
        let rules = Protocol::Kafka44.rules();
        let mutant = |rule: &Rule| {
            let mut model = KafkaReplication::new(mutants::mutant(*rule)?.bound);
            model.shared.config.rules = rules.without(*rule);
            Some(model)
        };
        assert!(compare_up_to(100_000, Rule::ALL.iter().filter_map(mutant)) >= 25);
    }
}

//! The results of all searches that an answer can need, kept so that nobody waits for them. A line has the search's key,
//! its number of states, and `never` or the choices that lead to the anomaly.

use std::collections::BTreeMap;

use bellwether_trace::IntoMap as _;

use super::search::{Search, SearchResult};
use super::{Advisor, Anomaly, Consumer, Idempotence, Log, MAX_CRASHES_WITH_DATA_LOSS, Producer, Setup, Topic, plan};
use crate::guarantees::{Question, Setting};
use crate::kafka::Protocol;
use crate::replication::Acks;

/// What [`record`] returned for the current models.
pub const RECORDED: &str = include_str!("recorded.txt");

/// Searches with fewer states take a fraction of a second.
pub(super) const LONG: u64 = 10_000;

pub(super) fn read(text: &str) -> BTreeMap<String, SearchResult> {
    let entry = |line: &str| {
        let [key, distinct, result] = line.split(" | ").collect::<Vec<_>>()[..] else { return None };
        let choices = match result {
            "never" => None,
            _ => Some(result.split(' ').map(|choice| choice.parse().ok()).collect::<Option<_>>()?),
        };
        let exhausted = choices.is_none();
        Some((key.to_owned(), SearchResult { distinct: distinct.parse().ok()?, exhausted, choices, recorded: true }))
    };
    text.lines().filter_map(entry).into_map()
}

/// Runs every search that an answer can need, and those for the table's notes on Apache Kafka. Returns the results in
/// the format of [`RECORDED`].
pub fn record(mut advisor: Advisor<'_>) -> String {
    for (setup, anomaly) in questions() {
        advisor.evidence(&setup, anomaly, Protocol::Kafka44);
    }
    for setting in Setting::all() {
        for search in Question::ALL.into_iter().filter_map(|question| plan::reelection(&setting, question)) {
            advisor.found(&Search { protocol: Protocol::Kafka44, ..search });
        }
    }
    let line = |(key, found): (&String, &SearchResult)| {
        let result = match &found.choices {
            Some(choices) => choices.iter().map(usize::to_string).collect::<Vec<_>>().join(" "),
            None if found.exhausted => "never".to_owned(),
            None => "undecided".to_owned(),
        };
        format!("{key} | {} | {result}\n", found.distinct)
    };
    advisor.known.iter().map(line).collect()
}

/// Every question that leads to searches of its own.
fn questions() -> Vec<(Setup, Anomaly)> {
    let of_logs = setups();
    let mut all = Vec::new();
    for setup in &of_logs {
        all.extend([Anomaly::Lost(Log::Topic), Anomaly::Repeated, Anomaly::Reordered].map(|anomaly| (*setup, anomaly)));
    }
    // The models of groups and transactions know six switches.
    for switches in 0..1 << 6 {
        let [commits_first, resets_to_latest, new_protocol, read_committed, transactional, kip_890] =
            std::array::from_fn(|nth| switches >> nth & 1 == 1);
        let setup = Setup {
            consumer: Consumer { commits_first, resets_to_latest, new_protocol, read_committed },
            producer: Producer { transactional, ..of_logs[0].producer },
            kip_890,
            ..of_logs[0]
        };
        // Some searches are only for coordinators that have other replicas.
        let replicated = Topic { replicas: 3, ..setup.topic };
        for setup in [setup, Setup { offsets: replicated, transactions: replicated, ..setup }] {
            all.extend([Anomaly::Missed, Anomaly::Twice].map(|anomaly| (setup, anomaly)));
        }
    }
    all
}

/// Every combination of the settings that the replication model knows.
fn setups() -> Vec<Setup> {
    let producer = |acks, idempotence, in_flight| Producer {
        acks,
        idempotence,
        retries: true,
        in_flight,
        idempotent_in_flight: 5,
        transactional: false,
    };
    let mut producers = vec![producer(Acks::All, Idempotence::On, 5)];
    for acks in [Acks::None, Acks::One, Acks::All] {
        producers.extend([1, 5].map(|in_flight| producer(acks, Idempotence::Off, in_flight)));
    }
    let consumer =
        Consumer { commits_first: false, resets_to_latest: false, new_protocol: false, read_committed: false };
    let mut all = Vec::new();
    for (replicas, min_isr) in [(1, 1), (2, 1), (2, 2), (3, 1), (3, 2), (3, 3)] {
        for (unclean, elr) in [(false, false), (false, true), (true, false), (true, true)] {
            let topic = Topic { replicas, min_isr, unclean };
            for crashes_with_data_loss in 0..=MAX_CRASHES_WITH_DATA_LOSS {
                let (offsets, transactions, kip_890) = (topic, topic, true);
                let with = |&producer| Setup {
                    topic,
                    offsets,
                    transactions,
                    elr,
                    kip_890,
                    crashes_with_data_loss,
                    producer,
                    consumer,
                };
                all.extend(producers.iter().map(with));
            }
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::guarantees::Limits;
    use crate::guarantees::advice::never_departs;
    use crate::guarantees::advice::search::Goal;
    use crate::guarantees::advice::{DEPOSED, Possibility, UNCOMMITTED_LOAD};

    const UNLIMITED: Limits = Limits { threads: 2, max_memory: u64::MAX, max_time: Duration::MAX };

    /// With BELLWETHER_REWRITE=1, writes the file instead.
    fn assert_recorded(text: &str) {
        if std::env::var_os("BELLWETHER_REWRITE").is_some() {
            let path = concat!(env!("CARGO_MANIFEST_DIR"), "/src/guarantees/advice/recorded.txt");
            return std::fs::write(path, text).unwrap();
        }
        assert_eq!(text, RECORDED, "run `cargo xtask record`");
    }

    /// The recorded searches, by key.
    fn searches() -> BTreeMap<String, Search> {
        let mut all: Vec<Search> =
            questions().iter().flat_map(|(setup, anomaly)| plan::searches(setup, *anomaly)).collect();
        for setting in Setting::all() {
            all.extend(Question::ALL.into_iter().filter_map(|question| plan::reelection(&setting, question)));
        }
        all.extend(plan::with_own_steps(&all));
        let both = |search| [Protocol::Design, Protocol::Kafka44].map(|protocol| Search { protocol, ..search });
        all.into_iter().flat_map(both).map(|search| (search.key(), search)).collect()
    }

    #[test]
    fn every_recorded_example_leads_to_its_anomaly() {
        let (searches, records) = (searches(), read(RECORDED));
        assert_eq!(records.len(), RECORDED.lines().count());
        for (key, found) in records {
            let search = searches.get(&key).unwrap_or_else(|| panic!("no answer needs {key}"));
            let Some(choices) = found.choices else { continue };
            assert!(search.example(&choices).is_some(), "{key}");
            assert_eq!(search.example(&choices[..choices.len() - 1]), None, "{key}");
        }
    }

    #[test]
    fn the_records_of_coordinators_are_current() {
        let (searches, mut advisor) = (searches(), Advisor::with_all_records());
        advisor.known.retain(|key, _| searches.get(key).is_some_and(|search| matches!(search.goal, Goal::Log(..))));
        assert_recorded(&record(advisor));
    }

    #[test]
    fn replicated_coordinators_keep_exactly_once_in_our_protocol_but_not_on_kafka() {
        let is_safe = |setup: &Setup| setup.topic.min_isr == 2 && setup.topic.replicas == 3 && setup.elr;
        let mut setup = setups().into_iter().find(is_safe).unwrap();
        (setup.producer.transactional, setup.consumer.read_committed) = (true, true);
        for (anomaly, finding) in [(Anomaly::Twice, DEPOSED), (Anomaly::Missed, UNCOMMITTED_LOAD)] {
            let ours = Advisor::with_all_records().answer(&setup, anomaly, Protocol::Design, &never_departs);
            assert_eq!((ours.possibility, ours.on_kafka), (Possibility::Never, Some(finding)));
        }
    }

    /// Almost any change to a model's steps changes the number of states in one of these searches. The test in `deep`
    /// checks all recorded searches.
    #[test]
    fn the_smallest_long_records_of_replication_are_current() {
        let (searches, records) = (searches(), read(RECORDED));
        let mut chosen = Vec::new();
        for protocol in ["Design", "Kafka44"] {
            let own_steps = ["early-starts", "reorders"].into_iter().filter(|_| protocol != "Design");
            for kind in ["crashes", "resends", "unclean"].into_iter().chain(own_steps) {
                let of_kind = records.iter().filter(|(key, _)| key.starts_with(protocol) && key.contains(kind));
                let long = of_kind.filter(|(_, found)| found.distinct >= LONG);
                chosen.push(long.min_by_key(|(_, found)| found.distinct).expect("a record of each kind"));
            }
        }
        for (key, known) in chosen {
            let found = searches[key].run(&UNLIMITED, None);
            assert_eq!((found.distinct, found.possibility()), (known.distinct, known.possibility()), "{key}");
        }
    }

    #[test]
    fn no_question_needs_a_search_that_is_not_recorded() {
        let mut advisor = Advisor::with_all_records();
        advisor.limits.max_time = Duration::ZERO;
        for (setup, anomaly) in questions() {
            let evidence = advisor.evidence(&setup, anomaly, Protocol::Kafka44);
            assert_ne!(evidence.possibility, Possibility::Undecided, "{anomaly:?} {setup:?}");
        }
    }

    #[test]
    fn a_search_that_is_stopped_is_undecided_and_is_not_read_back() {
        let search = searches().into_values().next().unwrap();
        let found = search.run(&Limits { max_time: Duration::ZERO, ..UNLIMITED }, None);
        assert_eq!(found.possibility(), Possibility::Undecided);
        assert!(read(&format!("{} | 1 | undecided", search.key())).is_empty());
    }

    mod deep {
        use super::*;

        #[test]
        #[ignore = "slow: explores millions of states"]
        fn all_records_are_current() {
            assert_recorded(&record(Advisor::without_records(UNLIMITED)));
        }
    }
}

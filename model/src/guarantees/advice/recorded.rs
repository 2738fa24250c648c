//! The results of long searches, kept so that an answer takes seconds. A line has the search's key, its number of
//! states, and `never` or the choices that lead to the anomaly.

use std::collections::BTreeMap;

use bellwether_trace::IntoMap as _;

use super::search::{Search, SearchResult};
use super::{Advisor, Anomaly, Consumer, Idempotence, Log, MAX_CRASHES_WITH_DATA_LOSS, Producer, Setup, Topic, plan};
use crate::guarantees::{Question, Setting};
use crate::kafka::Protocol;
use crate::replication::Acks;

/// What [`record`] returned for the current models.
pub const RECORDED: &str = include_str!("recorded.txt");

/// Searches with fewer states take a fraction of a second, and are run each time.
const MIN_STATES: u64 = 10_000;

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

/// Runs every search of the replication model that an answer or the table can need. Returns the results of the long
/// searches, in the format of [`RECORDED`].
pub fn record(mut advisor: Advisor<'_>) -> String {
    for setup in setups() {
        for anomaly in [Anomaly::Lost(Log::Topic), Anomaly::Repeated, Anomaly::Reordered] {
            advisor.evidence(&setup, anomaly, Protocol::Kafka44);
        }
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
    advisor.known.iter().filter(|(_, found)| found.distinct >= MIN_STATES || !found.is_decided()).map(line).collect()
}

impl SearchResult {
    fn is_decided(&self) -> bool {
        self.exhausted || self.choices.is_some()
    }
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
    use crate::guarantees::advice::Possibility;

    const UNLIMITED: Limits = Limits { threads: 2, max_memory: u64::MAX, max_time: Duration::MAX };

    /// The recorded searches, by key.
    fn searches() -> BTreeMap<String, Search> {
        let anomalies = [Anomaly::Lost(Log::Topic), Anomaly::Repeated, Anomaly::Reordered];
        let mut all: Vec<Search> = Vec::new();
        for setup in setups() {
            all.extend(anomalies.iter().flat_map(|anomaly| plan::searches(&setup, *anomaly)));
        }
        for setting in Setting::all() {
            all.extend(Question::ALL.into_iter().filter_map(|question| plan::reelection(&setting, question)));
        }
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

    /// Almost any change to the model's steps changes the number of states in one of these searches. The test in `deep`
    /// checks all recorded searches.
    #[test]
    fn the_smallest_records_of_three_kinds_are_current() {
        let (searches, records) = (searches(), read(RECORDED));
        let kinds = ["crashes", "resends", "unclean"];
        for (protocol, kind) in
            ["Design", "Kafka44"].into_iter().flat_map(|protocol| kinds.map(|kind| (protocol, kind)))
        {
            let of_kind = records.iter().filter(|(key, _)| key.starts_with(protocol) && key.contains(kind));
            let (key, known) = of_kind.min_by_key(|(_, found)| found.distinct).expect("a record of each kind");
            let found = searches[key].run(&UNLIMITED, None);
            assert_eq!((found.distinct, found.possibility()), (known.distinct, known.possibility()), "{key}");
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

        /// With BELLWETHER_REWRITE=1, writes the file instead.
        #[test]
        fn all_records_are_current() {
            let text = record(Advisor::without_records(UNLIMITED));
            if std::env::var_os("BELLWETHER_REWRITE").is_some() {
                let path = concat!(env!("CARGO_MANIFEST_DIR"), "/src/guarantees/advice/recorded.txt");
                return std::fs::write(path, text).unwrap();
            }
            assert_eq!(text, RECORDED, "run this test with BELLWETHER_REWRITE=1");
        }
    }
}

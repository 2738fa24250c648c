//! Checks the judge itself: it must catch broken brokers, and Apache Kafka must need each of its excuses.

use std::path::Path;

use bellwether_kafka::Software;
use bellwether_trace::Rule;
use clap::ValueEnum as _;

use super::excuses::Excuse;
use super::failure::{Kind, Outcome};
use super::read_file;
use super::runner::Runner;
use super::schedule::{Schedule, word};
use crate::parallel::run_parallel;

/// Brokers that each lack one rule, and what the clients must then show.
const MUTANTS: [(Rule, Kind); 3] = [
    (Rule::TxnReadStable, Kind::Repeated),
    (Rule::ElectionInSync, Kind::Lost),
    (Rule::FencingLeavesIsr, Kind::ProducerStalls),
];

/// Some excuses are for races, so Kafka gets this many runs to need one.
const RUNS_FOR_AN_EXCUSE: usize = 10;

/// Whether the schedules catch each mutant. The search for a mutant ends soon after the first schedule that does.
pub(super) fn catch_mutants(runner: &Runner<'_>, schedules: &[(String, Schedule)], kafka: &Software) -> bool {
    let is_caught = |(rule, kind): (Rule, Kind)| {
        // The oracle would reject every such trace, which says nothing about the judge.
        let mutant =
            Runner { broker_arguments: vec![format!("--mutant={rule}")], checks_traces: false, ..runner.clone() };
        let cases = schedules.chunks(2 * runner.jobs).flat_map(|chunk| mutant.first_runs(chunk.to_vec()));
        let caught = cases.filter(|case| case.first.failure(kind).is_some()).find_map(|mut case| {
            mutant.compare(std::slice::from_mut(&mut case), kafka);
            Some((case.ours()?.clone(), case.name))
        });
        match caught {
            Some((failure, name)) => {
                println!("caught {rule} with {name}: {failure}");
                true
            }
            None => {
                println!("FAILED: without {rule}, none of {} schedules shows that {kind}", schedules.len());
                false
            }
        }
    };
    !MUTANTS.map(is_caught).contains(&false)
}

/// The schedule that shows why an excuse is needed, for each excuse.
pub(super) fn schedules_of_excuses(folder: &Path) -> anyhow::Result<Vec<(Excuse, Schedule)>> {
    let read = |excuse: &Excuse| Ok((*excuse, read_file(&folder.join(format!("{}.txt", word(*excuse))))?));
    Excuse::value_variants().iter().map(read).collect()
}

/// Whether the schedule of each excuse fails on Apache Kafka without that excuse.
pub(super) fn are_needed(runner: &Runner<'_>, excuses: Vec<(Excuse, Schedule)>, kafka: &Software) -> bool {
    let needed = run_parallel(excuses, runner.kafka_jobs(), |(excuse, schedule)| {
        let (id, strict) = (word(excuse), Runner { denied: Some(excuse), ..runner.clone() });
        let shows_its_failure = |outcome: &Outcome| {
            let failure = failures_without(excuse).iter().find_map(|kind| outcome.failure(*kind));
            failure.filter(|_| outcome.excuses.contains(&excuse)).cloned()
        };
        let failure = (0..RUNS_FOR_AN_EXCUSE).find_map(|_| shows_its_failure(&strict.run(&id, &schedule, kafka)));
        match &failure {
            Some(failure) => println!("Apache Kafka needs {id}: {failure}"),
            None => println!("FAILED: Apache Kafka did not need {id} in {RUNS_FOR_AN_EXCUSE} runs"),
        }
        failure.is_some()
    });
    !needed.contains(&false)
}

/// The kinds of failure that an excuse keeps out of a run.
fn failures_without(excuse: Excuse) -> &'static [Kind] {
    match excuse {
        Excuse::DeletedUnread => &[Kind::Lost],
        Excuse::OldPosition => &[Kind::Skipped],
        Excuse::RemovedReader => &[Kind::Repeated],
        Excuse::LostGroup => &[Kind::Expelled, Kind::PartitionsLost],
        Excuse::UnseenPartitions => &[Kind::GroupStalls],
        Excuse::RefusedSequence => &[Kind::ProducerFails],
        Excuse::LostTransactionalId => &[Kind::ProducerFails, Kind::ProducerStalls],
        Excuse::NewTopicId | Excuse::LowerLeaderEpoch => {
            &[Kind::ProducerFails, Kind::ProducerStalls, Kind::GroupStalls]
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_excuse_has_a_schedule() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/clients/excuses");
        assert_eq!(schedules_of_excuses(&folder).unwrap().len(), Excuse::value_variants().len());
    }
}

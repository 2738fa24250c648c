//! Chooses the searches for each answer: the table's basic bounds, adapted to the user's settings.

use super::search::{Goal, GroupAnomaly, Search};
use super::{Anomaly, DEPOSED, DROPPED_PROPOSAL, Log, REELECTED, Setup, UNCOMMITTED_LOAD, WITHOUT_EPOCH};
use crate::exactly_once;
use crate::guarantees::transactions::{self, Isolation};
use crate::guarantees::{ConsumerSetting, Election, Fault, Question, Setting, bounds};
use crate::replication::bounds::NOTHING;
use crate::replication::{Acks, Bound};

/// A crash comes first, because it makes the plainest example.
const GROUP_FAULTS: [Fault; 7] = [
    Fault::Crash,
    Fault::Rebalance,
    Fault::RebalanceCareless,
    Fault::Failover,
    Fault::Zombie,
    Fault::Late,
    Fault::Retention,
];

/// The searches for an anomaly in Bellwether's protocol, in order.
pub(super) fn searches(setup: &Setup, anomaly: Anomaly) -> Vec<Search> {
    let transactional = setup.producer.transactional;
    let all = match anomaly {
        Anomaly::Lost(log) => lost(setup, log),
        Anomaly::Repeated => resent(setup, Question::Duplicate),
        Anomaly::Reordered => resent(setup, Question::Reorder),
        Anomaly::Missed if transactional => [in_transactions(setup, false), reset(setup)].concat(),
        Anomaly::Missed => [in_group(setup, &GROUP_FAULTS, GroupAnomaly::Skipped), reset(setup)].concat(),
        // The model of transactions assumes that a committed offset is never lost, so also search for a loss in
        // `__consumer_offsets`.
        Anomaly::Twice if transactional => {
            [in_transactions(setup, true), rewind(setup), lost(setup, Log::Offsets)].concat()
        }
        Anomaly::Twice => in_group(setup, &GROUP_FAULTS, GroupAnomaly::Twice),
    };
    // With few replicas, some bounds become equal.
    all.iter().enumerate().filter(|(nth, search)| !all[..*nth].contains(search)).map(|(_, search)| *search).collect()
}

/// The further searches for Apache Kafka, with the steps that only it has. They have no reduction, so they repeat only
/// the bounds with at most two faults.
pub(super) fn with_own_steps(searches: &[Search]) -> Vec<Search> {
    let mut all = Vec::new();
    for search in searches {
        let Goal::Log(question, bound) = search.goal else { continue };
        let faults = bound.crashes + bound.fences + bound.shrinks + bound.elections;
        let search = Search { own_steps: true, finding: None, ..*search };
        all.extend((faults <= 2).then_some(search));
        if question == Question::Lose && (bound.brokers, bound.records, bound.lossy, faults) == (2, 1, 1, 1) {
            // The follower starts twice, and is elected.
            let goal = Goal::Log(question, Bound { stops: 1, elections: 1, ..bound });
            all.insert(0, Search { goal, finding: Some(WITHOUT_EPOCH), ..search });
        }
    }
    all
}

fn election(unclean: bool, elr: bool) -> Election {
    match (unclean, elr) {
        (false, false) => Election::Clean,
        (false, true) => Election::CleanElr,
        (true, false) => Election::Unclean,
        (true, true) => Election::UncleanElr,
    }
}

fn lost(setup: &Setup, log: Log) -> Vec<Search> {
    let topic = setup.log(log).explored(setup.elr);
    let setting = Setting {
        acks: setup.acks(log),
        min_insync_replicas: topic.min_isr,
        election: election(topic.unclean, setup.elr),
        lossy_crashes: setup.crashes_with_data_loss,
        idempotence: false,
    };
    let mut bounds = bounds::basic(&setting, Question::Lose);
    if topic.min_isr > 2 {
        // Drop the bounds with two brokers, which cannot hold three copies. Also drop those that combine a crash with
        // an ISR shrink, which have too many states with three brokers.
        bounds.retain(|bound| bound.brokers > 2 && (bound.crashes == 0 || bound.shrinks == 0));
    }
    bounds.iter_mut().for_each(|bound| bound.brokers = bound.brokers.min(topic.replicas));
    let search = |bound| Search::new(Goal::Log(Question::Lose, bound));
    let mut searches: Vec<Search> = bounds.iter().copied().map(search).collect();
    match (setting.acks, topic.replicas) {
        (Acks::All, 2) => {
            let bound = Bound { crashes: 0, lossy: 0, fences: 1, copies: 1, ..bounds[0] };
            searches.push(Search { finding: Some(DROPPED_PROPOSAL), ..search(bound) });
        }
        (Acks::All, 3) => searches.extend(reelection(&setting, Question::Lose)),
        _ => {}
    }
    searches
}

/// The search for the finding about a re-elected leader: three elections among three replicas. `None` if that finding
/// cannot affect the question. Every replica stays in sync, so the kind of election makes no difference.
pub(super) fn reelection(setting: &Setting, question: Question) -> Option<Search> {
    let base = Bound { records: 1, elections: 3, min_isr: setting.min_insync_replicas, ..NOTHING };
    let bound = match question {
        Question::Lose if setting.acks == Acks::All => Bound { acks_all: true, ..base },
        Question::Reread => Bound { acks0: true, reads: true, ..base },
        _ => return None,
    };
    Some(Search { finding: Some(REELECTED), ..Search::new(Goal::Log(question, bound)) })
}

/// The searches for duplicates or reordering. They use min.insync.replicas=1, with which a leader accepts the most.
fn resent(setup: &Setup, question: Question) -> Vec<Search> {
    let producer = &setup.producer;
    let setting = Setting {
        // A producer that never retries writes the same logs as a producer with acks=0.
        acks: if producer.retries { producer.acks } else { Acks::None },
        min_insync_replicas: 1,
        election: election(setup.topic.unclean, false),
        lossy_crashes: setup.crashes_with_data_loss,
        idempotence: producer.is_idempotent(),
    };
    let one_in_flight = question == Question::Reorder && producer.in_flight == 1;
    let bounds = bounds::basic(&setting, if one_in_flight { Question::ReorderInFlight1 } else { question });
    let search = |bound: Bound| {
        let brokers = bound.brokers.min(setup.topic.replicas);
        Search::new(Goal::Log(question, Bound { brokers, ..bound }))
    };
    bounds.into_iter().map(search).collect()
}

fn in_group(setup: &Setup, faults: &[Fault], anomaly: GroupAnomaly) -> Vec<Search> {
    let protocol = if setup.consumer.new_protocol { "consumer" } else { "classic" };
    let commit = if setup.consumer.commits_first && !setup.producer.transactional { "before" } else { "after" };
    let search = |&fault| Search::new(Goal::Group(anomaly, ConsumerSetting { protocol, commit, fault }.bound()));
    faults.iter().map(search).collect()
}

/// A group that has begun to read can lack an offset after a crash before its first commit, or after offsets expire.
fn reset(setup: &Setup) -> Vec<Search> {
    let faults: &[Fault] = if setup.consumer.resets_to_latest { &[Fault::Crash, Fault::Retention] } else { &[] };
    in_group(setup, faults, GroupAnomaly::Reset)
}

fn in_transactions(setup: &Setup, twice: bool) -> Vec<Search> {
    let isolation = if setup.consumer.read_committed { Isolation::ReadCommitted } else { Isolation::ReadUncommitted };
    let search = |bound| {
        let bound = crate::transactions::Bound { older: !setup.kip_890, ..bound };
        Search::new(Goal::Pipeline { twice, isolation, bound })
    };
    let mut all = Vec::from(transactions::Fault::ALL.map(|fault| search(fault.bound())));
    // A lost decision can commit an offset and abort its output. The second election needs a third replica.
    if !twice && setup.consumer.read_committed && setup.transactions.replicas > 2 {
        let bound = crate::transactions::Bound { failovers: 2, ..transactions::Fault::Timeout.bound() };
        all.push(Search { finding: Some(UNCOMMITTED_LOAD), ..search(bound) });
    }
    all
}

/// The search for a process that aborts and rewinds after its group's coordinator has moved to another replica.
fn rewind(setup: &Setup) -> Vec<Search> {
    let (consumer, older, nothing) = (setup.consumer.new_protocol, !setup.kip_890, exactly_once::bounds::NOTHING);
    let bound =
        exactly_once::Bound { consumer, older, members: 1, joins: 1, records: 2, failovers: 1, aborts: 1, ..nothing };
    let search = Search { finding: Some(DEPOSED), ..Search::new(Goal::SecondOutput(bound)) };
    Vec::from_iter((setup.offsets.replicas > 1).then_some(search))
}

//! The kinds of findings, each with a permanent id.

use bellwether_model::guarantees::advice::{Anomaly, Change, Consumer, Idempotence, Log, Producer, Setup};
use bellwether_model::replication::Acks;

use crate::claim::Claim;
use crate::clients::Client;
use crate::place::Place;
use crate::server::SAFE_TOPIC;

/// Settings with which the models find no anomaly that a setting could remove, except that a record may be processed
/// twice. Whatever the files do not describe is assumed to be like this.
pub(crate) const SAFE: Setup = Setup {
    topic: SAFE_TOPIC,
    offsets: SAFE_TOPIC,
    transactions: SAFE_TOPIC,
    elr: true,
    kip_890: true,
    crashes_with_data_loss: 1,
    producer: Producer {
        acks: Acks::All,
        idempotence: Idempotence::IfPossible,
        retries: true,
        in_flight: 5,
        idempotent_in_flight: 5,
        transactional: false,
    },
    consumer: Consumer { commits_first: false, resets_to_latest: false, new_protocol: false, read_committed: true },
};

/// How serious a finding is. The most serious comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Severity {
    /// Acknowledged records can be lost, or a required guarantee does not hold.
    Error,
    /// Something else can go wrong, such as duplicates, or a setting has no effect.
    Warning,
    /// Information about what was judged.
    Note,
}

impl Severity {
    /// The word for it in a report.
    pub fn name(self) -> &'static str {
        match self {
            Severity::Error => "error",
            Severity::Warning => "warning",
            Severity::Note => "note",
        }
    }
}

/// A kind of finding. Its id is its name on the command line.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, clap::ValueEnum)]
#[expect(missing_docs, reason = "`Check::title` describes each variant, and clap would put comments into the help")]
pub enum Check {
    Acks,
    ReplicationFactor,
    MinInsyncReplicas,
    UncleanElection,
    OffsetsReplicationFactor,
    OffsetsCleanup,
    ClientLoss,
    ClientDefect,
    EphemeralStorage,
    EligibleLeaderReplicas,
    TransactionVersion,
    TransactionLog,
    Duplicates,
    Reordering,
    EarlyCommit,
    OffsetReset,
    ProcessedTwice,
    Retention,
    DeleteRetention,
    RemovedReplica,
    InvalidProducer,
    IgnoredSetting,
    RackLoss,
    SingleBroker,
    NotModelled,
    KafkaDefects,
}

/// A problem at one place, with its repair.
#[derive(Clone, Debug)]
pub struct Finding {
    /// The kind of problem.
    pub check: Check,
    /// That of the check, unless `--require` or the kind of file changes it.
    pub severity: Severity,
    /// The line that the repair changes, or where it adds one.
    pub place: Place,
    /// One sentence.
    pub message: String,
    /// The change that removes the problem, such as `set acks=all`.
    pub fix: Option<String>,
    /// What the models were asked.
    pub claim: Option<Claim>,
    /// Each cluster, topic or client that allows the anomaly, with its setting at fault. A baseline lists these.
    pub(crate) causes: Vec<(String, String)>,
}

impl Check {
    /// Every check, with the most severe first.
    pub fn all() -> &'static [Check] {
        <Check as clap::ValueEnum>::value_variants()
    }

    /// The name of the check in reports, baselines and comments, such as `min-insync-replicas`.
    pub fn id(self) -> String {
        clap::ValueEnum::to_possible_value(&self).map(|value| value.get_name().to_owned()).unwrap_or_default()
    }

    /// The severity without `--require`.
    pub fn severity(self) -> Severity {
        match self {
            _ if self <= Check::ClientLoss => Severity::Error,
            _ if self <= Check::IgnoredSetting => Severity::Warning,
            _ => Severity::Note,
        }
    }

    /// The check that reports a change which rules out this anomaly.
    pub(crate) fn of(anomaly: Anomaly, change: Change) -> Check {
        match (anomaly, change) {
            (_, Change::Elr) => Check::EligibleLeaderReplicas,
            (_, Change::Kip890) => Check::TransactionVersion,
            (_, Change::CommitAfter) => Check::EarlyCommit,
            (Anomaly::Lost(Log::Transactions), _) => Check::TransactionLog,
            (_, Change::Replicas(Log::Offsets, _)) => Check::OffsetsReplicationFactor,
            (_, Change::Replicas(..)) => Check::ReplicationFactor,
            (_, Change::MinIsr(..)) => Check::MinInsyncReplicas,
            (_, Change::CleanElections(_)) => Check::UncleanElection,
            (Anomaly::Lost(_), _) => Check::Acks,
            (Anomaly::Repeated, _) => Check::Duplicates,
            (Anomaly::Reordered, _) => Check::Reordering,
            (Anomaly::Missed, _) => Check::OffsetReset,
            (Anomaly::Twice, _) => Check::ProcessedTwice,
        }
    }

    /// What the check reports, in one sentence.
    pub fn title(self) -> &'static str {
        self.text().0
    }

    /// Why it matters, and what to do.
    pub fn explanation(self) -> &'static str {
        self.text().1
    }

    fn text(self) -> (&'static str, &'static str) {
        match self {
            Check::Acks => (
                "A producer does not wait for the in-sync replicas.",
                "With acks=1, the leader acknowledges a record before any follower has it, so a change of leader can \
                 lose it. With acks=0, the producer does not even learn whether the record has arrived.",
            ),
            Check::ReplicationFactor => (
                "A topic has only one replica.",
                "Kafka acknowledges a record before it is flushed to disk, and relies on other replicas. A cluster's \
                 default.replication.factor applies to each topic that is created without a number of replicas. \
                 Changing it does not change existing topics.",
            ),
            Check::MinInsyncReplicas => (
                "One in-sync replica is enough to acknowledge a record.",
                "acks=all waits only for the replicas that are in sync. With min.insync.replicas=1, that can be the \
                 leader alone. A cluster's value also applies to __consumer_offsets.",
            ),
            Check::UncleanElection => (
                "A replica that is not in sync may become leader.",
                "The other replicas then delete every record that the new leader lacks, even if it was acknowledged.",
            ),
            Check::OffsetsReplicationFactor => (
                "The topic __consumer_offsets has only one replica.",
                "A group that loses its committed offsets reads records again, or skips records, as auto.offset.reset \
                 says. The setting applies only when the topic is created; afterwards, reassign its partitions.",
            ),
            Check::OffsetsCleanup => (
                "Retention deletes records of __consumer_offsets.",
                "The topic must be compacted, and nothing else. With cleanup.policy=delete, the last commit of a quiet \
                 partition is deleted, and the group's next coordinator knows no offset.",
            ),
            Check::EphemeralStorage => (
                "The brokers' logs end with their pods.",
                "A pod that is replaced returns with an empty disk. Replication repairs that for one broker at a time, \
                 but nothing is left if the pods are replaced together, as when their nodes are.",
            ),
            Check::Retention => (
                "Retention is shorter than Kafka's default, or limited by size.",
                "Retention deletes records whether or not a group has read them, and it counts from each record's own \
                 timestamp. This is reported only with --require at-least-once or exactly-once.",
            ),
            Check::RackLoss => (
                "One rack has as many replicas of a partition as min.insync.replicas.",
                "Kafka acknowledges a record once that many replicas have it in memory, in whichever racks they are. If \
                 they share a rack, a power cut there can lose the record. Add a rack, or flush each record. \
                 `bellwether spec disks.md` compares the layouts.",
            ),
            Check::ClientLoss => (
                "A client library loses records with these settings.",
                "The protocol loses nothing here, but we have seen the client do so when a request fails.",
            ),
            Check::ClientDefect => (
                "A client library can lose records with these settings, in special cases.",
                "We have seen the loss, but it also takes certain calls in the application, or a defect of Kafka. The \
                 setting that prevents it has a price, so read the reproduction before you change it.",
            ),
            Check::EligibleLeaderReplicas => (
                "A cluster has no eligible leader replicas (KIP-966).",
                "Without them, the last in-sync replica becomes leader again after a crash, even if it has lost \
                 unflushed records that another replica still has. They need Kafka 4.0 and KRaft, and are on in \
                 clusters that were created with 4.1 or later.",
            ),
            Check::TransactionVersion => (
                "Transactions run with a transaction.version below 2 (KIP-890).",
                "A request that arrives late can then become part of the producer's next transaction. Version 2 needs \
                 Kafka 4.0, and clients that support it.",
            ),
            Check::TransactionLog => (
                "The topic __transaction_state can lose records.",
                "This matters only if producers use transactions. The coordinator can then forget how a transaction \
                 has ended.",
            ),
            Check::Duplicates => (
                "A producer retries without idempotence.",
                "If a response is lost, the producer sends the batch again, and the broker cannot tell that it has \
                 the batch already.",
            ),
            Check::Reordering => (
                "A producer's retries can reorder records.",
                "If one request fails while the next succeeds, the retried batch is written after the later one.",
            ),
            Check::EarlyCommit => (
                "A consumer can commit an offset before its record is processed.",
                "The client commits in the background whatever it has handed to the application. If the application \
                 then crashes, nobody processes those records.",
            ),
            Check::OffsetReset => (
                "A group without a committed offset starts at the end of the log.",
                "That also happens to a group that is already running: after a crash before its first commit, or \
                 once its offsets have expired. It then skips the records in between.",
            ),
            Check::ProcessedTwice => (
                "A record can be processed twice.",
                "A consumer that crashes between processing and committing gets the record again. Only a transaction \
                 commits output and offset together, and only readers with read_committed skip aborted output. This \
                 is reported for applications with transactions, and for all with --require exactly-once.",
            ),
            Check::DeleteRetention => (
                "A compacted topic with several replicas keeps its tombstones for less than a day.",
                "Kafka removes a tombstone or a transaction marker after delete.retention.ms, even if a replica has \
                 not copied it yet. When that replica leads, a deleted key is back, or an aborted record is \
                 committed. No value rules that out: choose one above the longest time that a broker can be down. \
                 `bellwether spec findings/compaction.md` has the steps.",
            ),
            Check::RemovedReplica => (
                "A topic has two replicas and min.insync.replicas=2, on a Kafka with eligible leader replicas.",
                "A replica that is reassigned away while the other one is down deletes its log, but stays eligible. If \
                 it is added again and the leader then fails, it is elected, and the whole partition is lost. That \
                 needs no rare timing, but it needs the Admin API: kafka-reassign-partitions refuses both moves. With \
                 three replicas, two brokers must be down. `bellwether spec findings/removed-replica.md` has the steps.",
            ),
            Check::InvalidProducer => (
                "A producer has settings with which its client refuses to start.",
                "Idempotence needs acks=all, retries, and few requests in flight. Transactions need idempotence.",
            ),
            Check::IgnoredSetting => (
                "A setting probably has no effect.",
                "Its key is misspelt, or it stands where the program does not look for it.",
            ),
            Check::SingleBroker => (
                "A cluster has one broker, and is taken for development.",
                "One broker can always lose unflushed records, so the replication of its topics is not checked. Its \
                 clients are checked, because they usually run against other clusters too.",
            ),
            Check::NotModelled => (
                "The models lack something that these settings use.",
                "The models describe Kafka 4.4 with KRaft, and consumer groups that read from leaders. Older versions \
                 are modelled only by their feature levels. The other findings assume that nothing else differs.",
            ),
            Check::KafkaDefects => (
                "Apache Kafka has defects that no sensible setting removes.",
                "Most need rare timing. One needs only reassignments while too few replicas are in sync (--explain \
                 removed-replica). The one below needs a third replica, but that is no reason to keep two: writes \
                 then stop whenever one broker is down. `bellwether spec findings/README.md` lists them all.",
            ),
        }
    }

    /// Settings that are safe except for what this check reports. `None` if the check is not about an [`Anomaly`].
    pub fn example(self) -> Option<Claim> {
        let (mut setup, mut client, lost) = (SAFE, Client::Java, Anomaly::Lost(Log::Topic));
        let anomaly = match self {
            Check::OffsetsReplicationFactor => Anomaly::Lost(Log::Offsets),
            Check::TransactionLog => Anomaly::Lost(Log::Transactions),
            Check::Duplicates => Anomaly::Repeated,
            Check::Reordering => Anomaly::Reordered,
            Check::EarlyCommit | Check::OffsetReset => Anomaly::Missed,
            Check::ProcessedTwice | Check::TransactionVersion => Anomaly::Twice,
            Check::OffsetsCleanup
            | Check::EphemeralStorage
            | Check::Retention
            | Check::RackLoss
            | Check::DeleteRetention
            | Check::RemovedReplica
            | Check::InvalidProducer
            | Check::IgnoredSetting
            | Check::NotModelled => {
                return None;
            }
            _ => lost,
        };
        match self {
            Check::Acks => setup.producer.acks = Acks::One,
            Check::ReplicationFactor | Check::SingleBroker => setup.topic.replicas = 1,
            Check::MinInsyncReplicas => setup.topic.min_isr = 1,
            Check::UncleanElection => setup.topic.unclean = true,
            Check::OffsetsReplicationFactor => setup.offsets.replicas = 1,
            Check::ClientLoss => client = Client::Kafkajs,
            Check::ClientDefect => client = Client::Librdkafka,
            Check::EligibleLeaderReplicas => setup.elr = false,
            Check::TransactionVersion => (setup.kip_890, setup.producer.transactional) = (false, true),
            Check::TransactionLog => setup.transactions.min_isr = 1,
            Check::Duplicates | Check::Reordering => setup.producer.idempotence = Idempotence::Off,
            Check::EarlyCommit => setup.consumer.commits_first = true,
            Check::OffsetReset => setup.consumer.resets_to_latest = true,
            _ => {}
        }
        Some(Claim { client, setup, anomaly })
    }
}

#[cfg(test)]
mod tests {
    use bellwether_model::guarantees::advice::{Advisor, Possibility};
    use bellwether_model::kafka::Protocol;

    use super::*;

    #[test]
    fn the_example_of_each_check_shows_what_the_check_reports() {
        let mut advisor = Advisor::with_all_records();
        for (check, claim) in Check::all().iter().filter_map(|check| Some((*check, check.example()?))) {
            let answer = claim.answer(&mut advisor, Protocol::Kafka44);
            assert_eq!(answer.possibility, Possibility::May, "{check:?}");
            match check {
                Check::ClientLoss | Check::ClientDefect => {
                    assert_eq!(claim.departure(&answer).unwrap().needs_more, check == Check::ClientDefect);
                }
                Check::KafkaDefects => assert!(answer.finding.is_some() && answer.remedy.is_none()),
                Check::SingleBroker => assert!(answer.example.is_some()),
                _ => assert_eq!(Check::of(claim.anomaly, answer.remedy.unwrap()[0]), check),
            }
        }
    }
}

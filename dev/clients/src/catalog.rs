//! The catalogue of clients: how each is installed and started, and what it supports.

/// How a client's program is installed and run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Kind {
    /// A Python program in `folder`, in its own environment with `requirements`.
    Python { folder: &'static str, requirements: &'static str },
    /// A JavaScript program in `folder`, next to its package.json and lock file.
    Node { folder: &'static str },
    /// A package of the module in tests/clients/go.
    Go { package: &'static str },
    /// The Maven project in tests/clients/java.
    Java,
    /// The same project, with Kafka Streams.
    Streams,
    /// The command kcat, called by a Python program.
    Kcat,
}

/// The guarantee for records sent while a leader is killed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Sends {
    /// Idempotent producer: each record exactly once, in order.
    Idempotent,
    /// No idempotent producer: each acknowledged record at least once; in order, because only one request is in flight.
    AtLeastOnce,
}

/// The protocol used by the members of a group.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Protocol {
    /// JoinGroup and SyncGroup: a member assigns the partitions.
    Classic,
    /// ConsumerGroupHeartbeat: the coordinator assigns them (KIP-848).
    Consumer,
    /// Members of both, so that the group changes its protocol while it is running.
    Changing,
}

impl Protocol {
    /// The name in `group.protocol`, and in ListGroups except for its case.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Protocol::Classic => "classic",
            Protocol::Consumer => "consumer",
            Protocol::Changing => "changing",
        }
    }

    /// The protocol of the n-th member, counted from 1. The first member is the one that is killed. Until the fourth
    /// joins, it is the only member with the newer protocol.
    pub(crate) fn of_member(self, number: usize) -> Protocol {
        match (self, number) {
            (Protocol::Changing, 2 | 3) => Protocol::Classic,
            (Protocol::Changing, _) => Protocol::Consumer,
            (protocol, _) => protocol,
        }
    }
}

/// How a client reads, transforms and writes in transactions.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Processing {
    /// Each member of a group has a transactional id, and the group fences a partition's former owner (KIP-447).
    IdPerMember,
    /// Each input partition has a transactional id, which is initialised before the committed offset is read.
    IdPerPartition,
    /// Kafka Streams counts words with `exactly_once_v2`.
    WordCount,
}

/// A client in the table.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Client {
    /// The client's name, also used for its row.
    pub(crate) name: &'static str,
    pub(crate) kind: Kind,
    /// Compression types that it can write. Empty if it only runs in transactions.
    pub(crate) compressions: &'static [&'static str],
    pub(crate) sends: Sends,
    /// Whether it can send headers.
    pub(crate) headers: bool,
    /// The client that reads its records back, if it cannot read without a group.
    pub(crate) read_by: Option<&'static str>,
    /// The group protocols that it supports.
    pub(crate) groups: &'static [Protocol],
    /// Whether it reports acknowledged commits.
    pub(crate) reports_commits: bool,
    /// How it is tested with transactions, if it is.
    pub(crate) transactions: Option<Processing>,
    /// Whether it repeats its own nonce in SCRAM's last message, as old versions of librdkafka do. Kafka refuses that.
    pub(crate) repeats_nonce: bool,
}

/// The client that writes the records for all groups, and reads the output of all transactions.
pub(crate) const WRITER: &str = "confluent-kafka";

/// The clients of the gate: librdkafka, and one written in each of Java, Python, Go and JavaScript.
pub(crate) const CLIENTS_GATE: [&str; 5] = ["confluent-kafka", "java", "aiokafka", "franz-go", "kafkajs"];

/// The groups that CI runs. It has no time for all, so these cover each protocol, and a client in each language.
pub(crate) const GATE: &[(&str, Protocol)] = &[
    ("confluent-kafka", Protocol::Changing),
    ("aiokafka", Protocol::Classic),
    ("java", Protocol::Consumer),
    ("franz-go", Protocol::Consumer),
    ("kafkajs", Protocol::Classic),
];

/// The client whose transactions CI tests. It starts quickly, and uses the protocol of KIP-890.
pub(crate) const TRANSACTIONS_GATE: &str = "franz-go";

/// The clients that have share consumers.
pub(crate) const SHARING: [&str; 3] = ["confluent-kafka", "java", "franz-go"];

/// The client whose logins CI tests. It starts quickly, which matters because it is started 18 times.
pub(crate) const SECURITY_GATE: &str = "franz-go";

/// All compression types, in column order.
pub(crate) const COMPRESSIONS: &[&str] = &["none", "gzip", "snappy", "lz4", "zstd"];

const CLASSIC: &[Protocol] = &[Protocol::Classic];
const BOTH: &[Protocol] = &[Protocol::Classic, Protocol::Consumer];
const ALL: &[Protocol] = &[Protocol::Classic, Protocol::Consumer, Protocol::Changing];
const PER_MEMBER: Option<Processing> = Some(Processing::IdPerMember);
const PER_PARTITION: Option<Processing> = Some(Processing::IdPerPartition);

const fn client(name: &'static str, kind: Kind) -> Client {
    Client {
        name,
        kind,
        compressions: COMPRESSIONS,
        sends: Sends::Idempotent,
        headers: true,
        read_by: None,
        groups: CLASSIC,
        reports_commits: true,
        transactions: None,
        repeats_nonce: false,
    }
}

const fn python(folder: &'static str, requirements: &'static str) -> Kind {
    Kind::Python { folder, requirements }
}

/// All clients, in row order.
pub(crate) const CLIENTS: &[Client] = &[
    Client {
        groups: ALL,
        transactions: PER_MEMBER,
        ..client("confluent-kafka", python("confluent", "requirements.txt"))
    },
    Client { repeats_nonce: true, ..client("confluent-kafka-2.0.2", python("confluent", "requirements-2.0.2.txt")) },
    Client { transactions: PER_MEMBER, ..client("kafka-python", python("kafka_python", "requirements.txt")) },
    // It has no idempotent producer.
    Client {
        sends: Sends::AtLeastOnce,
        ..client("kafka-python-2.0.2", python("kafka_python", "requirements-2.0.2.txt"))
    },
    Client { transactions: PER_PARTITION, ..client("aiokafka", python("aiokafka", "requirements.txt")) },
    Client { groups: ALL, transactions: PER_MEMBER, ..client("java", Kind::Java) },
    Client {
        compressions: &[],
        groups: &[],
        transactions: Some(Processing::WordCount),
        ..client("kafka-streams", Kind::Streams)
    },
    Client { groups: ALL, transactions: PER_MEMBER, ..client("franz-go", Kind::Go { package: "franz" }) },
    Client { reports_commits: false, transactions: PER_MEMBER, ..client("sarama", Kind::Go { package: "sarama" }) },
    // Its lz4 and zstd plugins need Node.js headers that their installers download.
    Client {
        compressions: &["none", "gzip", "snappy"],
        read_by: Some("confluent-kafka"),
        ..client("kafkajs", Kind::Node { folder: "kafkajs" })
    },
    // Its classic members send their member id but no generation in OffsetFetch. In a group with members of the newer
    // protocol, Kafka's coordinator rejects that (`ConsumerGroup.validateOffsetFetch`), and so does ours.
    Client {
        groups: BOTH,
        transactions: PER_PARTITION,
        ..client("platformatic", Kind::Node { folder: "platformatic" })
    },
    Client { headers: false, groups: &[], repeats_nonce: true, ..client("kcat", Kind::Kcat) },
];

/// The client with this name.
pub(crate) fn named(name: &str) -> Option<&'static Client> {
    CLIENTS.iter().find(|client| client.name == name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_unique_and_readers_can_read_their_own_records() {
        assert!(named(WRITER).is_some());
        assert!(named(TRANSACTIONS_GATE).is_some_and(|client| client.transactions.is_some()));
        assert!(GATE.iter().all(|(name, protocol)| named(name).is_some_and(|c| c.groups.contains(protocol))));
        for client in CLIENTS {
            assert_eq!(CLIENTS.iter().filter(|other| other.name == client.name).count(), 1, "{}", client.name);
            assert!(client.compressions.iter().all(|c| COMPRESSIONS.contains(c)), "{}", client.name);
            if let Some(reader) = client.read_by {
                assert!(named(reader).is_some_and(|reader| reader.read_by.is_none()), "{}", client.name);
            }
        }
    }
}

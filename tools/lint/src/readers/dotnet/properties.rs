//! The properties of Confluent.Kafka's `ProducerConfig` and `ConsumerConfig`, from `Config_gen.cs`.
//!
//! Without its dots, a key of librdkafka is the name of its property. So one list serves dictionaries too.

use std::collections::BTreeMap;

use crate::clients::{
    self, ACKS, AUTO_COMMIT, AUTO_STORE, IDEMPOTENCE, IN_FLIGHT, ISOLATION, PROTOCOL, RESET, RETRIES, TRANSACTIONAL_ID,
};
use crate::found::Spelling;
use crate::settings::Entry;

/// A member of an enum: its name, its number, and Java's value.
type Member = (&'static str, &'static str, &'static str);

/// The properties that are judged, each with Java's name and the members of its enum.
const JUDGED: [(&str, &str, &[Member]); 10] = [
    ("Acks", ACKS, &[("None", "0", "0"), ("Leader", "1", "1"), ("All", "-1", "all")]),
    ("EnableIdempotence", IDEMPOTENCE, &[]),
    ("MessageSendMaxRetries", RETRIES, &[]),
    ("MaxInFlight", IN_FLIGHT, &[]),
    ("TransactionalId", TRANSACTIONAL_ID, &[]),
    ("EnableAutoCommit", AUTO_COMMIT, &[]),
    ("EnableAutoOffsetStore", AUTO_STORE, &[]),
    ("AutoOffsetReset", RESET, &[("Latest", "0", "latest"), ("Earliest", "1", "earliest"), ("Error", "2", "none")]),
    (
        "IsolationLevel",
        ISOLATION,
        &[("ReadUncommitted", "0", "read_uncommitted"), ("ReadCommitted", "1", "read_committed")],
    ),
    ("GroupProtocol", PROTOCOL, &[("Classic", "0", "classic"), ("Consumer", "1", "consumer")]),
];
/// librdkafka's other keys for these settings, which only a dictionary can have.
const ALIASES: [(&str, &str); 3] = [("request.required.acks", ACKS), (RETRIES, RETRIES), (IN_FLIGHT, IN_FLIGHT)];

const OF_PRODUCERS: &str = "EnableBackgroundPoll EnableDeliveryReports DeliveryReportFields MessageTimeoutMs \
    Partitioner CompressionLevel CompressionType TransactionTimeoutMs EnableGaplessGuarantee \
    QueueBufferingMaxMessages QueueBufferingMaxKbytes QueueBufferingBackpressureThreshold \
    LingerMs BatchNumMessages StickyPartitioningLingerMs";
const OF_CONSUMERS: &str = "GroupId GroupInstanceId GroupProtocolType GroupRemoteAssignor ConsumeResultFields \
    PartitionAssignmentStrategy SessionTimeoutMs HeartbeatIntervalMs CoordinatorQueryIntervalMs MaxPollIntervalMs \
    AutoCommitIntervalMs QueuedMinMessages QueuedMaxMessagesKbytes FetchWaitMaxMs FetchQueueBackoffMs FetchMaxBytes \
    MaxPartitionFetchBytes FetchMinBytes FetchErrorBackoffMs EnablePartitionEof CheckCrcs";
/// Properties of all clients, and those whose names applications also use for other things.
const OF_ANY: &str = "BootstrapServers ClientId ClientRack ClientDnsLookup SecurityProtocol Debug MessageMaxBytes \
    MessageCopyMaxBytes ReceiveMessageMaxBytes StatisticsIntervalMs ConnectionsMaxIdleMs AllowAutoCreateTopics \
    RetryBackoffMs RetryBackoffMaxMs LogQueue LogThreadName LogConnectionClose EnableMetricsPush \
    EnableSslCertificateVerification CancellationDelayMaxMs RequestTimeoutMs BatchSize";
const PREFIXES_OF_ANY: [&str; 8] =
    ["sasl", "ssl", "socket", "metadata", "topicmetadata", "reconnectbackoff", "apiversion", "brokeraddress"];

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Role {
    Producer,
    Consumer,
}

impl Role {
    pub(super) const BOTH: [Role; 2] = [Role::Producer, Role::Consumer];

    pub(super) fn name(self) -> &'static str {
        if self == Role::Producer { "producer" } else { "consumer" }
    }

    fn of(java: &str) -> Role {
        if clients::is_of_consumers(java) { Role::Consumer } else { Role::Producer }
    }
}

pub(super) struct Property {
    /// The client that it is a sign of.
    pub(super) role: Option<Role>,
    /// Whether only Kafka's clients have a setting with this name.
    pub(super) is_unique: bool,
}

impl Property {
    /// `name` is in lower case.
    pub(super) fn of(name: &str) -> Option<Property> {
        if let Some((java, _)) = judged(name) {
            let is_unique = [IDEMPOTENCE, AUTO_COMMIT, AUTO_STORE, RESET].contains(&java);
            let role = (java != IN_FLIGHT && name != RETRIES).then(|| Role::of(java));
            return Some(Property { role, is_unique });
        }
        let plain = name.replace('.', "");
        let has = |list: &str| list.split(' ').any(|own| own.eq_ignore_ascii_case(&plain));
        let is_of_any = || has(OF_ANY) || PREFIXES_OF_ANY.iter().any(|prefix| name.starts_with(prefix));
        let role = [(OF_PRODUCERS, Role::Producer), (OF_CONSUMERS, Role::Consumer)].into_iter().find(|row| has(row.0));
        (role.is_some() || is_of_any()).then_some(Property { role: role.map(|row| row.1), is_unique: false })
    }
}

/// Java's name for a property that is judged, and the members of its enum.
pub(super) fn judged(name: &str) -> Option<(&'static str, &'static [Member])> {
    let plain = name.replace('.', "");
    let property = JUDGED.iter().find(|(own, ..)| own.eq_ignore_ascii_case(&plain));
    let alias = || ALIASES.iter().find(|(own, _)| *own == name).map(|(_, java)| (*java, &[][..]));
    property.map(|(_, java, members)| (*java, *members)).or_else(alias)
}

/// The entry under Java's name and with Java's value. `None` if it is not judged, or if it is empty: the binder then
/// sets the property to null, which leaves the default in force.
pub(super) fn translated(entry: &Entry) -> Option<(Role, Entry)> {
    let ((java, members), value) = (judged(&entry.key)?, entry.value.trim());
    let is_member = |(name, number, _): &&Member| name.eq_ignore_ascii_case(value) || *number == value;
    let value = members.iter().find(is_member).filter(|_| !entry.key.contains('.')).map_or(value, |member| member.2);
    (!value.is_empty()).then(|| (Role::of(java), entry.renamed(java).with_value(value)))
}

/// How a section with these values writes a setting.
pub(super) fn spelling(prefix: &str, values: &BTreeMap<String, Entry>) -> Spelling {
    if values.keys().any(|name| name.contains('.') && Property::of(name).is_some()) {
        return Spelling::prefixed(prefix);
    }
    // Where a number stands, the application's own class may take only numbers.
    let numbers = values.values().filter(|entry| entry.value.parse::<i32>().is_ok());
    let numbers: Vec<&str> = numbers.filter_map(|entry| Some(judged(&entry.key)?.0)).collect();
    let prefix = prefix.to_owned();
    Spelling::new(move |key, value| {
        let (name, members) = JUDGED.iter().find(|row| row.1 == key).map_or((key, &[][..]), |row| (row.0, row.2));
        let member = members.iter().find(|member| member.2 == value);
        let value = member.map_or(value, |member| if numbers.contains(&key) { member.1 } else { member.0 });
        (format!("{prefix}{name}"), value.to_owned())
    })
}

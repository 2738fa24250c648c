//! Where a real client does what the model's client never does. `specs/clients.md` has the reproductions, and
//! `cargo xtask clients --guarantees` fails if this table lacks a departure that it sees, or has one that it does not.

use bellwether_model::guarantees::advice::{Anomaly, Log, Producer};
use bellwether_model::replication::Acks;

use super::{ACKS, Client, IDEMPOTENCE, IN_FLIGHT, RETRIES};

/// A behaviour of a real client that causes an anomaly which the models rule out.
pub struct Departure {
    /// Its section in specs/clients.md, for `bellwether spec ID`.
    pub id: &'static str,
    /// The library that behaves like this.
    pub client: Client,
    /// What the behaviour can cause.
    pub anomalies: &'static [Anomaly],
    /// What the client does, as a clause that follows "because".
    pub cause: &'static str,
    /// The setting that switches the behaviour on, by Java's name.
    pub setting: &'static str,
    /// Settings with which the check saw no such anomaly, for when no change of the model's list helps.
    repair: &'static [(&'static str, &'static str)],
    /// Whether the settings alone are not enough: it also takes certain calls in the application, or a defect of Kafka.
    pub needs_more: bool,
    applies: fn(&Producer) -> bool,
}

impl Departure {
    /// The settings that avoid the departure. A producer with transactions could not start with any of them.
    pub(crate) fn repair(&self, producer: &Producer) -> &'static [(&'static str, &'static str)] {
        if producer.transactional { &[] } else { self.repair }
    }
}

const LOST: Anomaly = Anomaly::Lost(Log::Topic);

/// `rd_kafka_handle_Produce_error` counts no attempt after an error that makes it refresh its metadata.
const UNCOUNTED_RETRY: Departure = Departure {
    id: "client.librdkafka-no-retries",
    client: Client::Librdkafka,
    anomalies: &[Anomaly::Reordered],
    cause: "librdkafka retries after a change of leader even with retries=0",
    setting: RETRIES,
    repair: &[],
    needs_more: false,
    applies: |producer| !producer.retries && producer.acks != Acks::None,
};

/// If two departures cause the same anomaly with the same settings, the first is reported.
pub const ALL: &[Departure] = &[
    // KafkaJS's three are all in src/producer/sendMessages.js.
    Departure {
        id: "client.kafkajs-idempotence",
        client: Client::Kafkajs,
        anomalies: &[LOST, Anomaly::Repeated, Anomaly::Reordered],
        cause: "KafkaJS gives the sequence number of a failed request to another record",
        setting: IDEMPOTENCE,
        repair: &[(IDEMPOTENCE, "false"), (RETRIES, "0")],
        needs_more: false,
        applies: Producer::is_idempotent,
    },
    Departure {
        id: "client.kafkajs-several-partitions",
        client: Client::Kafkajs,
        anomalies: &[LOST],
        cause: "KafkaJS can skip a partition whose leader has moved when it retries a send() to several partitions",
        setting: RETRIES,
        repair: &[(ACKS, "all"), (RETRIES, "0")],
        needs_more: true,
        applies: |producer| producer.retries,
    },
    Departure {
        id: "client.kafkajs-concurrent-sends",
        client: Client::Kafkajs,
        anomalies: &[Anomaly::Reordered],
        cause: "KafkaJS lets a later send() overtake one that waits for its retry",
        setting: RETRIES,
        repair: &[(RETRIES, "0")],
        needs_more: false,
        applies: |producer| producer.retries,
    },
    // Only an idempotent producer takes its queued request back (`rd_kafka_toppar_producer_serve`).
    Departure {
        id: "client.librdkafka-one-in-flight",
        client: Client::Librdkafka,
        anomalies: &[Anomaly::Reordered],
        cause: "librdkafka has already queued the next request when the one in flight fails",
        setting: IN_FLIGHT,
        repair: &[],
        needs_more: false,
        applies: |producer| {
            producer.retries && producer.acks != Acks::None && !producer.is_idempotent() && producer.in_flight == 1
        },
    },
    UNCOUNTED_RETRY,
    // Only a request with acks=all can get NOT_LEADER_OR_FOLLOWER after its append.
    Departure {
        anomalies: &[Anomaly::Repeated],
        applies: |producer| !producer.retries && producer.acks == Acks::All,
        ..UNCOUNTED_RETRY
    },
    // In a transaction, a new epoch aborts the transaction instead (`rd_kafka_idemp_drain_epoch_bump0`).
    Departure {
        id: "client.librdkafka-new-epoch",
        client: Client::Librdkafka,
        anomalies: &[Anomaly::Repeated],
        cause: "librdkafka starts a new epoch after some errors, and resends batches that a broker may already have",
        setting: IDEMPOTENCE,
        repair: &[],
        needs_more: false,
        applies: |producer| producer.is_idempotent() && !producer.transactional,
    },
    // In a transaction, Kafka refuses a batch that overtakes the first (`ProducerAppendInfo.checkSequence`).
    Departure {
        id: "client.librdkafka-first-batch",
        client: Client::Librdkafka,
        anomalies: &[LOST],
        cause: "librdkafka reports a partition's first batch as delivered if a broker refuses it and takes the second",
        setting: IDEMPOTENCE,
        repair: &[(IN_FLIGHT, "1")],
        needs_more: true,
        applies: |producer| producer.is_idempotent() && !producer.transactional && producer.in_flight > 1,
    },
];

/// The departure that lets this client cause the anomaly with these settings, if there is one.
pub fn find(client: Client, producer: &Producer, anomaly: Anomaly) -> Option<&'static Departure> {
    // A transaction's output appears twice if its producer repeats a record.
    let anomaly = if anomaly == Anomaly::Twice && producer.transactional { Anomaly::Repeated } else { anomaly };
    ALL.iter().find(|one| one.client == client && one.anomalies.contains(&anomaly) && (one.applies)(producer))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use bellwether_model::guarantees::advice::Idempotence;

    use super::*;

    /// A producer with acks=all, retries and five requests in flight, after these settings.
    fn producer<'a>(settings: impl IntoIterator<Item = &'a (&'a str, &'a str)>) -> Producer {
        let mut producer = Client::Librdkafka.default_producer();
        for setting in settings {
            match *setting {
                (ACKS, "all") => producer.acks = Acks::All,
                (ACKS, "1") => producer.acks = Acks::One,
                (ACKS, "0") => producer.acks = Acks::None,
                (IDEMPOTENCE, "true") => producer.idempotence = Idempotence::On,
                (IDEMPOTENCE, "false") => producer.idempotence = Idempotence::Off,
                (RETRIES, "0") => producer.retries = false,
                (IN_FLIGHT, "1") => producer.in_flight = 1,
                ("transactional.id", _) => producer.transactional = true,
                other => panic!("{other:?}"),
            }
        }
        producer
    }

    #[test]
    fn each_departure_applies_to_its_settings_and_its_repair_escapes_all_departures() {
        const ON: (&str, &str) = (IDEMPOTENCE, "true");
        // The settings, and the departure for a lost, a repeated and a reordered record.
        let cases: [(Client, &[_], &str); 13] = [
            (Client::Kafkajs, &[], "several-partitions - concurrent-sends"),
            (Client::Kafkajs, &[(ACKS, "0"), (IN_FLIGHT, "1")], "several-partitions - concurrent-sends"),
            (Client::Kafkajs, &[ON], "idempotence idempotence idempotence"),
            (Client::Kafkajs, &[(RETRIES, "0")], "- - -"),
            (Client::Librdkafka, &[], "- - -"),
            (Client::Librdkafka, &[(IN_FLIGHT, "1")], "- - one-in-flight"),
            (Client::Librdkafka, &[(IN_FLIGHT, "1"), (ACKS, "0")], "- - -"),
            (Client::Librdkafka, &[(RETRIES, "0")], "- no-retries no-retries"),
            (Client::Librdkafka, &[(RETRIES, "0"), (ACKS, "1")], "- - no-retries"),
            (Client::Librdkafka, &[ON], "first-batch new-epoch -"),
            (Client::Librdkafka, &[ON, (IN_FLIGHT, "1")], "- new-epoch -"),
            (Client::Librdkafka, &[ON, ("transactional.id", "a")], "- - -"),
            (Client::Java, &[ON], "- - -"),
        ];
        for (client, settings, expected) in cases {
            let names = [LOST, Anomaly::Repeated, Anomaly::Reordered].map(|anomaly| {
                let Some(Departure { id, repair, .. }) = find(client, &producer(settings), anomaly) else { return "-" };
                let repaired = producer(settings.iter().chain(*repair));
                assert!(repair.is_empty() || find(client, &repaired, anomaly).is_none(), "{id}");
                id.split_once('-').unwrap().1
            });
            assert_eq!(names.join(" "), expected, "{client:?} {settings:?}");
        }
    }

    #[test]
    fn the_page_has_a_section_for_each_departure_and_no_other() {
        let page = include_str!("../../../../specs/clients.md");
        let sections = page.lines().filter_map(|line| line.strip_prefix("### deviation[")?.strip_suffix(']'));
        assert_eq!(BTreeSet::from_iter(sections), ALL.iter().map(|departure| departure.id).collect());
    }
}

//! Where a real client does what the model's client never does. `specs/clients.md` has the reproductions.

use bellwether_model::guarantees::advice::{Anomaly, Log, Producer};

use super::{Client, IDEMPOTENCE, IN_FLIGHT};

pub struct Departure {
    /// Its section in specs/clients.md, for `bellwether spec ID`.
    pub id: &'static str,
    pub client: Client,
    pub anomalies: &'static [Anomaly],
    /// What the client does, as a clause that follows "because".
    pub cause: &'static str,
    /// The setting that switches the behaviour on, by Java's name.
    pub setting: &'static str,
    /// Settings with which the check saw no such anomaly, for when no change of the model's list helps.
    pub repair: &'static [(&'static str, &'static str)],
    applies: fn(&Producer) -> bool,
}

pub const ALL: &[Departure] = &[
    Departure {
        id: "client.kafkajs-idempotence",
        client: Client::Kafkajs,
        anomalies: &[Anomaly::Lost(Log::Topic), Anomaly::Repeated, Anomaly::Reordered],
        cause: "KafkaJS gives the sequence number of a failed request to another record",
        setting: IDEMPOTENCE,
        repair: &[(IDEMPOTENCE, "false")],
        applies: Producer::is_idempotent,
    },
    Departure {
        id: "client.librdkafka-one-in-flight",
        client: Client::Librdkafka,
        anomalies: &[Anomaly::Reordered],
        cause: "librdkafka has already queued the next request when the one in flight fails",
        setting: IN_FLIGHT,
        repair: &[],
        applies: |producer| producer.retries && !producer.is_idempotent() && producer.in_flight == 1,
    },
];

pub fn find(client: Client, producer: &Producer, anomaly: Anomaly) -> Option<&'static Departure> {
    ALL.iter().find(|one| one.client == client && one.anomalies.contains(&anomaly) && (one.applies)(producer))
}

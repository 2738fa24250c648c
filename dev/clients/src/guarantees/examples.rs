//! One reproduction for each section of specs/clients.md.

use super::history::Anomaly::{self, Lost, Reordered, Repeated};

#[derive(Debug)]
pub(crate) struct Example {
    /// The section's id. A section with several anomalies has an example for each.
    pub(crate) id: &'static str,
    pub(super) library: &'static str,
    /// In the client's own words.
    pub(super) settings: &'static str,
    pub(super) scenario: &'static str,
    pub(super) anomaly: Anomaly,
    /// Whether the cause is that Kafka lets an unknown producer begin with any sequence number. The answers of
    /// `bellwether guarantees` leave that defect out, and say so in their details.
    pub(super) needs_unknown_producer: bool,
}

const fn example(
    id: &'static str,
    library: &'static str,
    settings: &'static str,
    scenario: &'static str,
    anomaly: Anomaly,
) -> Example {
    Example { id, library, settings, scenario, anomaly, needs_unknown_producer: false }
}

pub(crate) const EXAMPLES: &[Example] = &[
    example(
        "x",
        "librdkafka",
        "enable.idempotence=true max.in.flight=1",
        "response-lost-and-invalid-record-elsewhere/six-partitions",
        Repeated,
    ),
    example("x", "java", "", "response-lost-and-invalid-record-elsewhere/six-partitions", Repeated),
    example("x", "franz-go", "", "response-lost-and-invalid-record-elsewhere/six-partitions", Repeated),
    example("x", "kafka-python", "", "response-lost-and-invalid-record-elsewhere/six-partitions", Repeated),
    example(
        "x",
        "sarama",
        "Producer.RequiredAcks=WaitForAll Producer.Idempotent=true Net.MaxOpenRequests=1",
        "response-lost-and-invalid-record-elsewhere/six-partitions",
        Repeated,
    ),
    example("x", "kafkajs", "acks=0 retry.retries=10", "leader-killed-after-append/once", Reordered),
];

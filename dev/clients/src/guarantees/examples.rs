//! The reproductions of the departures in specs/clients.md: one for each anomaly that a departure causes.

use super::history::Anomaly::{self, Lost, Reordered, Repeated};

#[derive(Debug)]
pub(crate) struct Example {
    /// The departure's id, which is `client.`, the client's name, a hyphen and more words.
    pub(crate) id: &'static str,
    /// In the client's own words, and in the order of `settings::Key`.
    pub(super) settings: &'static str,
    pub(super) scenario: &'static str,
    pub(super) anomaly: Anomaly,
}

const fn example(id: &'static str, settings: &'static str, scenario: &'static str, anomaly: Anomaly) -> Example {
    Example { id, settings, scenario, anomaly }
}

pub(crate) const EXAMPLES: &[Example] = &[
    example("client.kafkajs-idempotence", "idempotent=true", "response-lost/once", Lost),
    example("client.kafkajs-idempotence", "idempotent=true", "timed-out/once", Repeated),
    example("client.kafkajs-idempotence", "idempotent=true", "not-enough-replicas/once", Reordered),
    example("client.kafkajs-several-partitions", "", "leader-changes/six-partitions", Lost),
    example("client.kafkajs-concurrent-sends", "maxInFlightRequests=1", "not-enough-replicas/once", Reordered),
    example("client.librdkafka-one-in-flight", "max.in.flight=1", "not-enough-replicas/once", Reordered),
    example("client.librdkafka-no-retries", "retries=0", "leader-changes-after-append/once", Repeated),
    example("client.librdkafka-no-retries", "retries=0", "not-leader/once", Reordered),
    example(
        "client.librdkafka-new-epoch",
        "enable.idempotence=true",
        "response-lost-and-error-elsewhere/six-partitions",
        Repeated,
    ),
    example(
        "client.librdkafka-new-epoch",
        "enable.idempotence=true max.in.flight=1",
        "response-lost-and-invalid-record-elsewhere/six-partitions",
        Repeated,
    ),
    example(
        "client.librdkafka-first-batch",
        "enable.idempotence=true",
        "not-enough-replicas/first-batch-in-used-log",
        Lost,
    ),
];

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn the_page_has_a_section_for_each_example_and_no_other() {
        let page = include_str!("../../../../specs/clients.md");
        let sections = page.lines().filter_map(|line| line.strip_prefix("### deviation[")?.strip_suffix(']'));
        assert_eq!(BTreeSet::from_iter(sections), EXAMPLES.iter().map(|example| example.id).collect());
    }
}

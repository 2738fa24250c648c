//! Recognises requests that no correct client sends. No response to such a request is a failure.

use crate::value::Value;

/// Kafka's responses to a request that breaks the protocol.
pub(super) const MALFORMED: &[&str] =
    &["closed", "INVALID_REQUEST", "UNKNOWN_SERVER_ERROR", "UNSUPPORTED_VERSION", "INVALID_REQUIRED_ACKS"];
/// The keys with which a script describes an ordinary batch. `damage` happens on the network, after a correct client
/// has sent the batch.
const ORDINARY: &[&str] = &["records", "codec", "time", "producer", "attributes", "damage"];
/// The attributes of a transactional batch.
const TRANSACTIONAL: i64 = 16;

/// Whether a request may come from a correct client, as far as its batches and Kafka's response show.
pub(super) fn is_correct(request: &Value, recorded: &Value) -> bool {
    let has_transactional_id = request.get("transactionalId").and_then(Value::text).is_some();
    let partitions = request.list("topicData").iter().flat_map(|topic| topic.list("partitionData"));
    let mut batches = partitions.filter_map(|partition| partition.get("records"));
    batches.all(|batch| is_ordinary(batch, has_transactional_id)) && !calls_it_malformed(recorded)
}

fn is_ordinary(batch: &Value, has_transactional_id: bool) -> bool {
    let Value::Map(fields) = batch else { return false };
    let producer = batch.list("producer");
    let has_right_attributes = match batch.get("attributes") {
        None => !has_transactional_id,
        Some(attributes) => attributes.int() == Some(TRANSACTIONAL) && has_transactional_id && !producer.is_empty(),
    };
    fields.iter().all(|(key, _)| ORDINARY.contains(&key.as_str()))
        && has_right_attributes
        && !batch.list("records").is_empty()
        && producer.iter().filter_map(Value::int).all(|number| number >= 0)
}

fn calls_it_malformed(response: &Value) -> bool {
    let mut found = false;
    response.clone().walk_mut("", &mut |field, value| {
        let is_error = field.is_empty() || field.ends_with("rrorCode");
        found |= is_error && value.text().is_some_and(|error| MALFORMED.contains(&error));
    });
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_correct_batch(batch: &str) -> bool {
        let request = format!("{{topicData: [{{partitionData: [{{records: {batch}}}]}}]}}");
        is_correct(&Value::parse(&request).unwrap(), &Value::parse("{}").unwrap())
    }

    #[test]
    fn a_batch_that_is_damaged_on_the_way_comes_from_a_correct_client() {
        assert!(is_correct_batch("{records: [a], producer: [1, 0, 0], codec: lz4, damage: {17: '00'}}"));
    }

    #[test]
    fn no_correct_client_builds_these_batches() {
        for batch in [
            "{records: [a], count: 2}",
            "{records: []}",
            "{records: [a], producer: [1, -1, 0]}",
            "{records: [a], producer: [1, 0, 0], attributes: 16}",
            "[{records: [a]}, {records: [b]}]",
        ] {
            assert!(!is_correct_batch(batch), "{batch}");
        }
    }

    #[test]
    fn a_request_that_kafka_calls_invalid_in_any_part_is_incorrect() {
        let [request, recorded] = ["{}", "{responses: [{name: a}, {name: b, errorCode: INVALID_REQUEST}]}"]
            .map(|text| Value::parse(text).unwrap());
        assert!(!is_correct(&request, &recorded));
    }
}

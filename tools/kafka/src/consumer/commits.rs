//! Prints the commits in `__consumer_offsets` as Kafka's `OffsetsMessageFormatter` does.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use bellwether_wire::batch::Record;
use bellwether_wire::coordinator::{GroupRecord, OffsetValue};
use bytes::Bytes;
use serde_json::Value;

use crate::failure::{Exception, RUNTIME};

/// One JSON object for a commit or its tombstone, and nothing for any other record. As in Kafka, no line end follows.
pub fn json(record: &Record) -> Result<String, Exception> {
    let Some(key_bytes) = &record.key else { return Ok(String::new()) };
    let decoded = GroupRecord::decode(key_bytes, record.value.as_ref()).map_err(|why| {
        Exception::new(RUNTIME, format!("Could not read record at offset {} due to: {why}", record.offset))
    })?;
    let GroupRecord::OffsetCommit { group, topic, partition, value } = decoded else { return Ok(String::new()) };
    let (kind, group, topic) = (leading_number(key_bytes), Value::from(group), Value::from(topic));
    let key = format!(r#"{{"type":{kind},"data":{{"group":{group},"topic":{topic},"partition":{partition}}}}}"#);
    let value = value.zip(record.value.as_ref()).map(|(value, bytes)| commit(value, leading_number(bytes)));
    Ok(format!(r#"{{"key":{key},"value":{}}}"#, value.as_deref().unwrap_or("null")))
}

/// The type of a key, or the version of a value.
fn leading_number(bytes: &Bytes) -> i16 {
    bytes.first_chunk().map_or(0, |number| i16::from_be_bytes(*number))
}

/// The fields that a version has.
fn commit(value: OffsetValue, version: i16) -> String {
    let fields: [(&str, Value, bool); 6] = [
        ("offset", value.offset.into(), true),
        ("leaderEpoch", value.leader_epoch.into(), version >= 3),
        ("metadata", value.metadata.into(), true),
        ("commitTimestamp", value.commit_timestamp.into(), true),
        ("expireTimestamp", value.expire_timestamp.into(), version == 1),
        ("topicId", URL_SAFE_NO_PAD.encode(value.topic_id.as_bytes()).into(), !value.topic_id.is_nil()),
    ];
    let shown = fields.iter().filter(|(.., is_shown)| *is_shown).map(|(name, value, _)| format!(r#""{name}":{value}"#));
    format!(r#"{{"version":{version},"data":{{{}}}}}"#, Vec::from_iter(shown).join(","))
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: &str = "0001 0003 67c3a9 0003 74220a 00000002";

    fn printed(key: Option<&str>, value: Option<&str>) -> Result<String, Exception> {
        let bytes = |hex: &str| {
            let hex = hex.replace(' ', "");
            Bytes::from_iter((0..hex.len()).step_by(2).map(|at| u8::from_str_radix(&hex[at..at + 2], 16).unwrap()))
        };
        json(&Record { offset: 5, timestamp: 0, key: key.map(bytes), value: value.map(bytes), headers: Vec::new() })
    }

    /// The expected texts are those of Kafka 4.4.0's formatter for the same bytes.
    #[test]
    fn each_version_of_a_commit_is_printed_as_in_kafka() {
        let key = r#"{"type":1,"data":{"group":"gé","topic":"t\"\n","partition":2}}"#;
        for (value, expected) in [
            (None, "null"),
            (
                Some("0001 0000000000000007 00016d 0000000000000009 000000000000000a"),
                r#"{"version":1,"data":{"offset":7,"metadata":"m","commitTimestamp":9,"expireTimestamp":10}}"#,
            ),
            (
                Some("0002 0000000000000007 00016d 0000000000000009"),
                r#"{"version":2,"data":{"offset":7,"metadata":"m","commitTimestamp":9}}"#,
            ),
            (
                Some("0003 0000000000000007 00000003 00016d 0000000000000009"),
                r#"{"version":3,"data":{"offset":7,"leaderEpoch":3,"metadata":"m","commitTimestamp":9}}"#,
            ),
            (
                Some("0004 0000000000000007 ffffffff 01 0000000000000009 01 00 10 0000000000000000000000000000ffff"),
                concat!(
                    r#"{"version":4,"data":{"offset":7,"leaderEpoch":-1,"metadata":"","commitTimestamp":9,"#,
                    r#""topicId":"AAAAAAAAAAAAAAAAAAD__w"}}"#
                ),
            ),
        ] {
            assert_eq!(printed(Some(KEY), value).unwrap(), format!(r#"{{"key":{key},"value":{expected}}}"#));
        }
    }

    #[test]
    fn other_records_are_skipped_and_damaged_ones_are_errors() {
        for key in [None, Some("0002 000167"), Some("7fff")] {
            assert_eq!(printed(key, None).unwrap(), "");
        }
        for (key, value) in [("01", None), ("0001ff", None), (KEY, Some("0009")), (KEY, Some("0003"))] {
            assert!(printed(Some(key), value).unwrap_err().message.starts_with("Could not read record at offset 5"));
        }
    }
}

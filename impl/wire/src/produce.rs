//! Reads the offset from the response to a write, for callers that cannot afford to decode the whole response.

use bytes::Buf;
use kafka_protocol::messages::ApiKey;

use crate::api::flexible;
use crate::varint::take_u32;

/// From this version on, Produce names a topic by its id (KIP-516).
const TOPIC_IDS: i16 = 13;

/// The offset of the first record, if this Produce response acknowledges a write to exactly one partition. `frame`
/// begins with the length prefix.
pub fn acknowledged_offset(version: i16, frame: &[u8]) -> Option<i64> {
    const LENGTH_AND_CORRELATION_ID: usize = 8;
    let is_flexible = flexible(ApiKey::Produce, version);
    let count = |rest: &mut &[u8]| match is_flexible {
        true => take_u32(rest)?.checked_sub(1),
        false => rest.try_get_u32().ok(),
    };
    let mut rest = frame.get(LENGTH_AND_CORRELATION_ID..)?;
    let header_tags = if is_flexible { take_u32(&mut rest)? } else { 0 };
    let topics = count(&mut rest)?;
    let name_size = match version {
        TOPIC_IDS.. => 16,
        _ if is_flexible => count(&mut rest)?,
        _ => rest.try_get_u16().ok()?.into(),
    };
    rest = rest.get(name_size as usize..)?;
    let partitions = count(&mut rest)?;
    let _index = rest.try_get_i32().ok()?;
    let error_code = rest.try_get_i16().ok()?;
    let offset = rest.try_get_i64().ok()?;
    (header_tags == 0 && topics == 1 && partitions == 1 && error_code == 0 && offset >= 0).then_some(offset)
}

#[cfg(test)]
mod tests {
    use kafka_protocol::messages::ProduceResponse;
    use kafka_protocol::messages::produce_response::{PartitionProduceResponse, TopicProduceResponse};

    use super::*;
    use crate::{StrBytes, Uuid, encode_response, served};

    fn versions() -> impl Iterator<Item = i16> {
        (3..100).filter(|version| served(ApiKey::Produce, *version))
    }

    /// A response with offset 42, and with one partition for each of these error codes.
    fn response(version: i16, error_codes: &[i16]) -> Vec<u8> {
        let partition = |code: &i16| PartitionProduceResponse::default().with_base_offset(42).with_error_code(*code);
        let topic =
            TopicProduceResponse::default().with_partition_responses(error_codes.iter().map(partition).collect());
        let topic = match version {
            TOPIC_IDS.. => topic.with_topic_id(Uuid::from_u128(7)),
            _ => topic.with_name(StrBytes::from("orders").into()),
        };
        let body = ProduceResponse::default().with_responses(vec![topic]).into();
        encode_response(ApiKey::Produce, version, 1, None, &body).unwrap().to_vec()
    }

    #[test]
    fn the_offset_is_found_in_every_version() {
        assert!(versions().any(|version| version >= TOPIC_IDS));
        for version in versions() {
            assert_eq!(acknowledged_offset(version, &response(version, &[0])), Some(42), "version {version}");
        }
    }

    #[test]
    fn an_error_or_a_second_partition_gives_no_offset() {
        for version in versions() {
            assert_eq!(acknowledged_offset(version, &response(version, &[6])), None, "version {version}");
            assert_eq!(acknowledged_offset(version, &response(version, &[0, 6])), None, "version {version}");
        }
    }
}

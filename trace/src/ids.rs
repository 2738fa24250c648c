//! The ids in events: nodes, topics, partitions.

use std::fmt;
use std::str::FromStr;

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error as _};

/// A node's id, as in `node.id`, for brokers and controllers.
pub type NodeId = i32;

/// A topic's id (KIP-516), in Kafka's format: 22 characters of URL-safe base64.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct TopicId(pub u128);

/// The length of a topic id as text.
const TEXT_LENGTH: usize = 22;

impl fmt::Display for TopicId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text = [0; TEXT_LENGTH];
        BASE64_URL_SAFE_NO_PAD.encode_slice(self.0.to_be_bytes(), &mut text).map_err(|_| fmt::Error)?;
        f.write_str(str::from_utf8(&text).map_err(|_| fmt::Error)?)
    }
}

impl fmt::Debug for TopicId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl FromStr for TopicId {
    type Err = String;

    fn from_str(s: &str) -> Result<Self, String> {
        let mut bytes = [0; 16];
        match BASE64_URL_SAFE_NO_PAD.decode_slice(s, &mut bytes) {
            Ok(16) => Ok(TopicId(u128::from_be_bytes(bytes))),
            _ => Err(format!("'{s}' is not a topic id (22 characters of URL-safe base64)")),
        }
    }
}

/// A partition of a topic, written `<topic id>:<partition>`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct TopicPartition {
    /// The topic's id.
    pub topic: TopicId,
    /// The partition's index, from 0.
    pub partition: i32,
}

impl TopicPartition {
    /// The metadata log, with the topic id that Kafka uses. It only occurs in a controller's `start`.
    pub const METADATA: TopicPartition = TopicPartition { topic: TopicId(1), partition: 0 };
}

impl fmt::Display for TopicPartition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.topic, self.partition)
    }
}

impl FromStr for TopicPartition {
    type Err = String;

    fn from_str(s: &str) -> Result<Self, String> {
        let (topic, partition) = s.rsplit_once(':').ok_or_else(|| format!("'{s}' is not <topic id>:<partition>"))?;
        Ok(TopicPartition {
            topic: topic.parse()?,
            partition: partition.parse().map_err(|_| format!("'{partition}' is not a partition index"))?,
        })
    }
}

macro_rules! written_as_text {
    ($($id:ty),*) => {$(
        impl Serialize for $id {
            fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
                s.collect_str(self)
            }
        }

        impl<'de> Deserialize<'de> for $id {
            fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
                String::deserialize(d)?.parse().map_err(D::Error::custom)
            }
        }
    )*};
}

written_as_text!(TopicId, TopicPartition);

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn a_partition_parses_back_to_the_same_value(topic: u128, partition in 0i32..) {
            let tp = TopicPartition { topic: TopicId(topic), partition };
            prop_assert_eq!(tp.to_string().parse::<TopicPartition>(), Ok(tp));
        }
    }

    #[test]
    fn topic_ids_are_written_as_in_kafka() {
        assert_eq!(TopicId(1).to_string(), "AAAAAAAAAAAAAAAAAAAAAQ");
        assert_eq!(TopicId(u128::MAX).to_string(), "_____________________w");
    }

    #[test]
    fn a_topic_id_has_22_characters_and_no_padding() {
        for bad in
            ["AAAAAAAAAAAAAAAAAAAA", "AAAAAAAAAAAAAAAAAAAAAAA", "AAAAAAAAAAAAAAAAAAAAAQ==", "/AAAAAAAAAAAAAAAAAAAAQ"]
        {
            assert!(bad.parse::<TopicId>().is_err(), "{bad}");
        }
    }

    #[test]
    fn malformed_ids_are_rejected() {
        for bad in ["", "AAAAAAAAAAAAAAAAAAAAAA", "AAAAAAAAAAAAAAAAAAAAAA:x", "AAAAAAAAAAAAAAAAAAAAAB:0", "A:0"] {
            assert!(bad.parse::<TopicPartition>().is_err(), "{bad}");
        }
    }
}

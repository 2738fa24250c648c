//! Finds Kafka's settings in a document whose tool is unknown.
//!
//! `outline` and `text` list the keys of any document, and `signs` decides which of them are Kafka's.

pub(crate) mod keys;
pub(crate) mod outline;
pub(crate) mod part;
pub(crate) mod signs;
pub(crate) mod text;
pub(crate) mod values;

use self::keys::has_word;
use self::part::Part;
use self::signs::About;
use crate::clients::ACKS;
use crate::settings::Entry;

/// Whether a client's setting with a name that other systems have too is Kafka's. `entry` has Java's name and value.
pub(crate) fn is_of_kafka(part: &Part<'_>, prefix: &str, entry: &Entry, is_of_producer: bool) -> bool {
    let is_of_client = is_of_producer || has_word(prefix, "producer") || has_word(prefix, "consumer");
    let is_acks = entry.key == ACKS && ["0", "1", "-1", "all"].contains(&&*entry.word());
    part.signs.nearby(prefix, About::Client).unwrap_or_else(|| match part.signs.anywhere(About::Client) {
        Some(true) => is_of_client || is_acks,
        Some(false) => is_acks && is_of_client,
        None => is_acks && (is_of_client || part.signs.address(prefix).is_some()),
    })
}

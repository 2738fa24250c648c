//! The tagged fields in which followers and leaders agree on what the cleaner may remove.
//!
//! Only the follower of a compacted topic sends one, and only such a fetch gets one in its response. Kafka, and our own
//! earlier releases, skip tags that they do not know.

use std::collections::BTreeMap;

use bellwether_core::{CleanBound, CleanReport};
use bellwether_wire::fetch::CLEANING_TAG;
use bytes::Bytes;

type Tags = BTreeMap<i32, Bytes>;

/// The tagged fields of a partition in a fetch.
pub(super) fn with_report(report: Option<CleanReport>) -> Tags {
    let mut tags = Tags::new();
    if let Some(CleanReport { cleaned, bound }) = report {
        tags.insert(CLEANING_TAG, [cleaned.to_be_bytes(), bound.to_be_bytes()].concat().into());
    }
    tags
}

pub(super) fn report(tags: &Tags) -> Option<CleanReport> {
    offsets(tags).map(|(cleaned, bound)| CleanReport { cleaned, bound })
}

pub(super) fn bound(tags: &Tags) -> Option<CleanBound> {
    offsets(tags).map(|(bound, committed)| CleanBound { bound, committed })
}

/// The two offsets in the tag. A later release may append more.
fn offsets(tags: &Tags) -> Option<(i64, i64)> {
    let (first, rest) = tags.get(&CLEANING_TAG)?.split_first_chunk()?;
    Some((i64::from_be_bytes(*first), i64::from_be_bytes(*rest.first_chunk()?)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_report_survives_its_encoding_and_a_short_tag_is_ignored() {
        let sent = Some(CleanReport { cleaned: 1 << 40, bound: -1 });
        assert_eq!(report(&with_report(sent)), sent);
        assert_eq!(report(&with_report(None)), None);
        assert_eq!(report(&Tags::from([(CLEANING_TAG, Bytes::from_static(&[0; 15]))])), None);
    }
}

//! What a coordinator reads from a log that the cleaner has compacted, before the load or during it.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// A record, as the cleaner sees it.
pub enum Entry<Key> {
    Value(Key),
    Tombstone(Key),
    /// A record of an aborted transaction. It is removed, and replaces nothing.
    Aborted,
    /// A record of an open transaction. The cleaner stops before it.
    Open,
    /// A transaction marker. It stays.
    Marker,
}

/// One pass of the cleaner. Positions are indexes of records, and should be those at which a batch begins.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Compaction {
    /// The records before `end` were cleaned before the load began.
    Before { end: usize },
    /// The same, and so long ago that their tombstones are gone too.
    Expired { end: usize },
    /// The records before `end` were cleaned when the load had read those before `read`.
    During { read: usize, end: usize },
}

impl Compaction {
    /// For the kind of a failure.
    pub fn name(self) -> &'static str {
        match self {
            Compaction::Before { .. } => "compacted",
            Compaction::Expired { .. } => "compacted without tombstones",
            Compaction::During { .. } => "compacted during the load",
        }
    }

    /// The indexes of the records that the load reads.
    pub fn kept<Key: Ord>(self, log: &[Entry<Key>]) -> Vec<usize> {
        let (read, end) = match self {
            Compaction::Before { end } | Compaction::Expired { end } => (0, end),
            Compaction::During { read, end } => (read, end),
        };
        let end = log.iter().take(end).take_while(|entry| !matches!(entry, Entry::Open)).count();
        let mut latest = BTreeMap::new();
        for (index, entry) in log[..end].iter().enumerate() {
            if let Entry::Value(key) | Entry::Tombstone(key) = entry {
                latest.insert(key, index);
            }
        }
        let stays = |index: usize| match &log[index] {
            Entry::Tombstone(_) if matches!(self, Compaction::Expired { .. }) => false,
            Entry::Value(key) | Entry::Tombstone(key) => latest[key] == index,
            Entry::Aborted => false,
            Entry::Open | Entry::Marker => true,
        };
        (0..log.len()).filter(|index| !(read..end).contains(index) || stays(*index)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::Compaction::{Before, During, Expired};
    use super::Entry::{Aborted, Marker, Open, Tombstone, Value};

    #[test]
    fn a_load_reads_the_latest_record_of_each_key_and_all_that_the_cleaner_has_not_reached() {
        let log = [Value('a'), Value('b'), Aborted, Marker, Tombstone('a'), Value('b'), Open, Value('b')];
        assert_eq!(Before { end: 5 }.kept(&log), [1, 3, 4, 5, 6, 7]);
        assert_eq!(Expired { end: 99 }.kept(&log), [3, 5, 6, 7]);
        assert_eq!(During { read: 1, end: 8 }.kept(&log), [0, 3, 4, 5, 6, 7]);
    }
}

//! The last offset of each key, in bounded memory (Kafka's `SkimpyOffsetMap`).
#![expect(clippy::disallowed_types, reason = "the order does not matter, since the map is never iterated")]

use std::collections::HashMap;
use std::hash::{BuildHasher, RandomState};

/// Bytes per entry, counted twice because the old and the new table coexist while the map grows.
const ENTRY: u64 = 48;

/// Keys are identified by a 128-bit hash. It is seeded randomly for each process, so that nobody can construct a
/// collision, which would lose a record. (Kafka uses MD5.)
pub(crate) struct KeyMap {
    hashers: [RandomState; 2],
    offsets: HashMap<[u64; 2], i64>,
    most: usize,
    /// The map has every key up to this offset.
    pub latest: i64,
}

impl KeyMap {
    /// An empty map that takes at most about this many bytes. `latest` is the offset before the first one to be added.
    pub fn new(bytes: u64, latest: i64) -> Self {
        let most = usize::try_from(bytes / ENTRY).unwrap_or(usize::MAX);
        KeyMap { hashers: [RandomState::new(), RandomState::new()], offsets: HashMap::new(), most, latest }
    }

    fn hash(&self, key: &[u8]) -> [u64; 2] {
        [0, 1].map(|i: usize| self.hashers.get(i).map_or(0, |hasher| hasher.hash_one(key)))
    }

    /// Adds a record of this key. False if there is no room left.
    pub fn put(&mut self, key: &[u8], offset: i64) -> bool {
        let hash = self.hash(key);
        if let Some(known) = self.offsets.get_mut(&hash) {
            *known = offset;
            return true;
        }
        let room = self.offsets.len() < self.most;
        if room {
            self.offsets.insert(hash, offset);
        }
        room
    }

    /// Whether this key has a later record than the one at `offset`.
    pub fn supersedes(&self, key: &[u8], offset: i64) -> bool {
        self.offsets.get(&self.hash(key)).is_some_and(|latest| offset < *latest)
    }
}

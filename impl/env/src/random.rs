//! Random numbers, and maps whose order depends on them.

use std::collections::hash_map::DefaultHasher;
use std::hash::{BuildHasher, RandomState};

use uuid::Uuid;

use crate::sim::World;

/// A random UUID (version 4).
pub fn uuid() -> Uuid {
    match World::with(World::random) {
        Some(bits) => uuid::Builder::from_random_bytes(bits.to_be_bytes()).into_uuid(),
        None => Uuid::new_v4(),
    }
}

/// A random secret of this process. It does not come from a simulation's seed, because it never affects a run.
pub fn process_secret() -> Uuid {
    static SECRET: std::sync::LazyLock<Uuid> = std::sync::LazyLock::new(Uuid::new_v4);
    *SECRET
}

/// The keys for the hashes of a map. They are random, so that nobody can choose names that collide. In a simulation
/// they are fixed, and so is the order of the map.
#[derive(Clone, Debug)]
pub struct Keys(Option<RandomState>);

impl Default for Keys {
    fn default() -> Keys {
        Keys((!World::is_here()).then(RandomState::new))
    }
}

impl BuildHasher for Keys {
    type Hasher = DefaultHasher;

    fn build_hasher(&self) -> DefaultHasher {
        match &self.0 {
            Some(random) => random.build_hasher(),
            None => DefaultHasher::new(),
        }
    }
}

/// A hash map that a simulation iterates in the same order each time.
pub type HashMap<K, V> = std::collections::HashMap<K, V, Keys>;
/// A hash set that a simulation iterates in the same order each time.
pub type HashSet<K> = std::collections::HashSet<K, Keys>;

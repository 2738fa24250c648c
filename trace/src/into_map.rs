//! Collects pairs into an ordered map, with little code.

use std::collections::BTreeMap;

/// Like `collect`, but inserts the pairs one by one. `collect` sorts them first, and each call site compiles its own
/// copy of the sort, which costs build time and space in the binary.
pub trait IntoMap<K: Ord, V>: IntoIterator<Item = (K, V)> + Sized {
    /// If a key repeats, its last value stays.
    fn into_map(self) -> BTreeMap<K, V> {
        let mut map = BTreeMap::new();
        for (key, value) in self {
            map.insert(key, value);
        }
        map
    }
}

impl<K: Ord, V, I: IntoIterator<Item = (K, V)>> IntoMap<K, V> for I {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_value_of_a_key_stays_as_with_collect() {
        let pairs = [(2, 'a'), (1, 'b'), (2, 'c')];
        assert_eq!(pairs.into_map(), BTreeMap::from(pairs));
    }
}

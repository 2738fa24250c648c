//! The values of the records that clients write.

use bellwether_env::sim::Rng;

/// Size of a value in bytes.
pub(crate) const SIZE: usize = 1024;

/// Concatenated unique values. Half of each value compresses well, and the other half does not. The values have only
/// letters, digits and `-`, since kcat reads lines.
pub(crate) fn values_of(count: usize, size: usize) -> Vec<u8> {
    const LETTERS: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789--";
    let mut bytes = Vec::with_capacity(count * size);
    let mut rng = Rng::new(0);
    for number in 0..count {
        let mut value = format!("record-{number:010}-").into_bytes();
        while value.len() < size {
            let random = rng.next();
            match value.len() < size / 2 {
                true => value.extend(std::iter::repeat_n(LETTERS[number % LETTERS.len()], 8)),
                false => value.extend((0..8).map(|i| LETTERS[(random >> (8 * i)) as usize % LETTERS.len()])),
            }
        }
        bytes.extend_from_slice(&value[..size]);
    }
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_unique_have_the_right_size_and_no_line_breaks() {
        let bytes = values_of(100, 64);
        let values: std::collections::BTreeSet<&[u8]> = bytes.chunks(64).collect();
        assert_eq!((bytes.len(), values.len()), (6_400, 100));
        assert!(bytes.iter().all(|b| b.is_ascii_alphanumeric() || *b == b'-'));
    }
}

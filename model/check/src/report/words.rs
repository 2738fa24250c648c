//! Numbers and lists as a sentence has them.

/// Formats 1234567 as 1,234,567.
pub fn thousands(count: impl ToString) -> String {
    let mut digits = count.to_string();
    for at in (1..digits.len()).rev().skip(2).step_by(3) {
        digits.insert(at, ',');
    }
    digits
}

/// A number with its noun, such as "1 state" or "2,048 states".
pub fn counted(count: impl ToString, noun: &str) -> String {
    let digits = thousands(count);
    format!("{digits} {noun}{}", if digits == "1" { "" } else { "s" })
}

/// The items as a sentence lists them, such as "a, b and c".
pub fn listed(items: &[String]) -> String {
    match items {
        [rest @ .., last] if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
        _ => items.concat(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_have_separators_and_plurals() {
        let all = [1, 999, 1_000, 2_208_786].map(|count| counted(count, "state"));
        assert_eq!(all, ["1 state", "999 states", "1,000 states", "2,208,786 states"]);
    }
}

//! Quotes users' words in error messages, and finds the name that they probably meant.

use serde_json::Value;

/// Messages repeat at most this many characters of a word.
const MAX_QUOTED: usize = 60;

/// A word in quotes, shortened, with control characters escaped.
pub(crate) fn quote(word: &str) -> String {
    let start: String = word.chars().take(MAX_QUOTED).collect();
    format!("'{}{}'", start.escape_debug(), if start.len() < word.len() { "…" } else { "" })
}

/// A text that cannot move a terminal's cursor or begin a new line.
pub(crate) fn printable(text: &str) -> String {
    text.chars().map(|c| if c.is_control() { char::REPLACEMENT_CHARACTER } else { c }).collect()
}

/// As in "1 record" and "2 records".
pub(crate) fn counted(count: impl TryInto<u64>, noun: &str) -> String {
    match count.try_into().unwrap_or(0) {
        1 => format!("1 {noun}"),
        count => format!("{count} {noun}s"),
    }
}

/// A value, as the end of "must be …, not …".
pub(crate) fn describe(value: &Value) -> String {
    match value {
        Value::String(text) if text.is_empty() => "an empty string".into(),
        Value::String(text) => format!("the string {}", quote(text)),
        Value::Array(items) if items.is_empty() => "an empty list".into(),
        Value::Array(items) => format!("a list of {}", items.len()),
        Value::Object(_) => "an object".into(),
        _ => value.to_string(),
    }
}

/// A name without letter case and separators.
fn fold(name: &str) -> String {
    name.chars().filter(|c| !"_-. /".contains(*c)).take(MAX_QUOTED).map(|c| c.to_ascii_lowercase()).collect()
}

/// The error message for a word that is not a known `what`. It suggests a similar name, or lists the known names.
pub(crate) fn unknown<'a>(what: &str, typed: &str, known: impl IntoIterator<Item = &'a str>) -> String {
    let known: Vec<&str> = known.into_iter().collect();
    let advice = match (nearest(typed, &known), known.len()) {
        (Some(name), _) => format!("did you mean '{name}'?"),
        (None, 0) => "none is expected".into(),
        (None, _) => format!("use one of {}", known.join(", ")),
    };
    format!("unknown {what} {}; {advice}", quote(typed))
}

/// The known name that is most like this one, if any is close.
pub(crate) fn nearest<'a>(typed: &str, known: &[&'a str]) -> Option<&'a str> {
    let typed = fold(typed);
    let similar = known.iter().filter_map(|&name| {
        let folded = fold(name);
        let score = strsim::normalized_damerau_levenshtein(&typed, &folded);
        // A prefix or a suffix counts as close: `delay_ms` suggests `ms`, `node_id` suggests `node`, and `for` suggests
        // `for_ms`.
        let extends = |long: &str, short: &str| {
            (short.len() > 2 && long.starts_with(short)) || (short.len() > 1 && long.ends_with(short))
        };
        (score >= 0.6 || extends(&typed, &folded) || extends(&folded, &typed)).then_some((score, name))
    });
    similar.max_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, name)| name)
}

/// Whether one name looks like a typing mistake for the other. Names that differ only in a number, such as `orders-1`
/// and `orders-2`, or in a last letter that counts, such as `topicA` and `topicB`, do not.
pub(crate) fn is_near_miss(one: &str, other: &str) -> bool {
    let without_counter = |name: &str| {
        let counts = matches!(
            name.as_bytes(),
            [.., b'_' | b'-' | b'.', b'a'..=b'z'] | [.., b'a'..=b'z' | b'_' | b'-' | b'.', b'A'..=b'Z']
        );
        let mut letters = name.replace(|c: char| c.is_ascii_digit(), "");
        letters.truncate(letters.len() - usize::from(counts));
        letters
    };
    let without_separators = |name: &str| name.replace(['_', '-', '.', ' '], "").to_lowercase();
    let (a, b) = (without_separators(one), without_separators(other));
    let allowed = match a.len().min(b.len()) {
        0..=3 => 0,
        4..=8 => 1,
        _ => 2,
    };
    without_counter(one) != without_counter(other)
        && a.len().abs_diff(b.len()) <= allowed
        && strsim::osa_distance(&a, &b) <= allowed
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_near_miss_is_a_slip_of_the_keyboard_and_not_another_number() {
        for (one, other) in [("order", "orders"), ("odrers", "orders"), ("user_events", "User-Events"), ("a.b", "a-b")]
        {
            assert!(is_near_miss(one, other), "{one} {other}");
        }
        for (one, other) in [
            ("orders", "orders"),
            ("t-1", "t-22"),
            ("topicA", "topicB"),
            ("topic-a", "topic-b"),
            ("in", "on"),
            ("orders", "offers"),
            ("input", "output"),
        ] {
            assert!(!is_near_miss(one, other), "{one} {other}");
        }
    }
}

//! Quotes users' words in error messages, and finds the name that they probably meant.

use serde_json::Value;

/// Messages repeat at most this many characters of a word.
const MAX_QUOTED: usize = 60;

/// A word in quotes, shortened, with control characters escaped.
pub(crate) fn quote(word: &str) -> String {
    let start: String = word.chars().take(MAX_QUOTED).collect();
    format!("'{}{}'", start.escape_debug(), if start.len() < word.len() { "…" } else { "" })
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

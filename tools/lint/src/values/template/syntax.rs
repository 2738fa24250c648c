//! Recognises and writes the small pieces of YAML that masking needs.

/// These keys say what a thing is. They stay readable in a branch, so that readers still find the thing.
pub(super) const IDENTIFYING: [&str; 4] = ["apiVersion", "kind", "name", "key"];
/// Added indentation stops here, so that the output cannot grow faster than the input.
const MAX_INDENT: usize = 128;

pub(super) fn spaces(count: usize) -> String {
    " ".repeat(count.min(MAX_INDENT))
}

pub(super) fn indent_of(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

/// The text as it is written between two of these quotes.
pub(super) fn escaped(text: &str, quote: char) -> String {
    if quote == '"' { text.replace('\\', "\\\\").replace('"', "\\\"") } else { text.replace('\'', "''") }
}

/// Double quotes suit both YAML and JSON.
pub(super) fn quoted(text: &str) -> String {
    format!("\"{}\"", escaped(text, '"'))
}

/// The entry that marks a mapping as incomplete.
pub(super) fn marker(action: &str) -> String {
    format!("{0}: {0}", quoted(&super::actions::shortened(action)))
}

pub(super) fn opening_quote(text: &str) -> Option<char> {
    text.chars().next().filter(|first| ['"', '\''].contains(first))
}

/// The position of the quote that ends a string. `text` starts inside the string.
pub(super) fn closing_quote(text: &str, quote: char) -> Option<usize> {
    let mut chars = text.char_indices();
    while let Some((at, c)) = chars.next() {
        if quote == '"' && c == '\\' || quote == '\'' && text[at..].starts_with("''") {
            chars.next();
        } else if c == quote {
            return Some(at);
        }
    }
    None
}

/// For text that is not in quotes.
pub(super) fn without_comment(text: &str) -> &str {
    if text.starts_with('#') { "" } else { text.split(" #").next().unwrap_or_default().trim_end() }
}

/// What follows the dash of a list's item.
pub(super) fn after_dash(text: &str) -> Option<&str> {
    let rest = text.strip_prefix('-').filter(|rest| rest.is_empty() || rest.starts_with(' '))?;
    Some(rest.trim_start_matches(' '))
}

/// The key at the start of a text, and what follows its colon.
pub(super) fn key_and_value(text: &str) -> Option<(&str, &str)> {
    let (start, searched) = match opening_quote(text) {
        Some(quote) => (closing_quote(&text[1..], quote)? + 2, text),
        None if text.starts_with(['[', '{']) => return None,
        None => (0, without_comment(text)),
    };
    let ends_key = |at: &usize| text[at + 1..].chars().next().is_none_or(char::is_whitespace);
    let colon = searched[start..].match_indices(':').map(|(at, _)| start + at).find(ends_key)?;
    (start == 0 || text[start..colon].trim().is_empty()).then(|| (text[..colon].trim_end(), text[colon + 1..].trim()))
}

pub(super) fn unquoted(key: &str) -> &str {
    key.trim_matches(['"', '\''])
}

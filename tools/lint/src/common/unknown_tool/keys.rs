//! Takes keys apart, whatever their spelling: `kafka.topics[0].replication-factor`, `KAFKA_ACKS` or `requiredAcks`.
//!
//! What stands before a setting's name is its scope. The settings of one topic or one client have the same scope.

/// Keys that only wrap the settings of the scope above them.
const WRAPPERS: &str = "config configs configuration cfg properties props options params parameters settings entries \
                        spec for.provider metadata meta image";
/// How many scopes above a key are searched for its neighbours.
const MAX_ANCESTORS: usize = 24;

/// Whether a list with spaces between its items has this one.
pub(crate) fn listed(list: &str, item: &str) -> bool {
    list.as_bytes().split(|byte| *byte == b' ').any(|own| own == item.as_bytes())
}

/// What stands before `name`, if the key ends with it. Punctuation or a capital letter starts a word.
pub(crate) fn before<'a>(key: &'a str, name: &str) -> Option<&'a str> {
    let (bytes, mut start) = (key.as_bytes(), key.len());
    for wanted in name.bytes().rev().filter(u8::is_ascii_alphanumeric) {
        start = last_letter(&bytes[..start]).filter(|at| bytes[*at].eq_ignore_ascii_case(&wanted))?;
    }
    let (prefix, rest) = key.split_at(start);
    let is_capital = rest.starts_with(char::is_uppercase) && !prefix.ends_with(char::is_uppercase);
    (is_capital || !prefix.ends_with(char::is_alphanumeric)).then_some(prefix)
}

/// Like [`before`], for the first name of a list that fits.
pub(crate) fn before_any<'a>(key: &'a str, names: &str) -> Option<&'a str> {
    // This runs for every key of every file. The last letter rules out most names.
    let (last, bytes) = (key.as_bytes()[last_letter(key.as_bytes())?], names.as_bytes());
    let mut start = 0;
    for end in 1..=bytes.len() {
        if end == bytes.len() || bytes[end] == b' ' {
            if bytes[end - 1].eq_ignore_ascii_case(&last)
                && let Some(prefix) = before(key, &names[start..end])
            {
                return Some(prefix);
            }
            start = end + 1;
        }
    }
    None
}

/// The position of the last byte that is not punctuation.
fn last_letter(text: &[u8]) -> Option<usize> {
    text.iter().rposition(|byte| byte.is_ascii_alphanumeric() || !byte.is_ascii())
}

/// `topics[0]` for the prefix `topics[0].config.`.
pub(crate) fn scope(prefix: &str) -> &str {
    let unwrapped = std::iter::successors(Some(prefix), |prefix| before_any(prefix, WRAPPERS));
    trimmed(unwrapped.take(4).last().unwrap_or(prefix))
}

fn trimmed(prefix: &str) -> &str {
    prefix.trim_end_matches(|c: char| !c.is_alphanumeric() && c != ']')
}

/// The scope, and then those above it. The last one is empty.
pub(crate) fn ancestors(scope: &str) -> impl Iterator<Item = &str> {
    let above = scope.rmatch_indices(['.', '[', '_', '-', ':']).map(|(at, _)| trimmed(&scope[..at]));
    [scope].into_iter().chain(above.take(MAX_ANCESTORS)).chain([""])
}

/// The path of the mapping that has this key, and the key's last part. An item of a list counts as the list.
pub(crate) fn split_last(key: &str) -> (&str, &str) {
    let key = key.strip_suffix(']').and_then(|key| key.rsplit_once('[')).map_or(key, |(list, _)| list);
    key.rsplit_once('.').unwrap_or(("", key))
}

pub(crate) fn joined(path: &str, key: &str) -> String {
    if path.is_empty() { key.to_owned() } else { format!("{path}.{key}") }
}

/// The words of a key or a value, in lower case and without digits.
pub(crate) fn words_of(text: &str) -> Vec<String> {
    written_words(text).map(str::to_ascii_lowercase).collect()
}

/// The same words in their own case, without copying them.
fn written_words(mut rest: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let (text, mut previous) = (&rest[rest.find(char::is_alphabetic)?..], ' ');
        let ends =
            |c: char| std::mem::replace(&mut previous, c).is_lowercase() && c.is_uppercase() || !c.is_alphabetic();
        let (word, after) = text.split_at(text.find(ends).unwrap_or(text.len()));
        rest = after;
        Some(word)
    })
}

/// Whether a word of the text starts with `stem`.
pub(crate) fn has_word(text: &str, stem: &str) -> bool {
    written_words(text).any(|word| word.get(..stem.len()).is_some_and(|start| start.eq_ignore_ascii_case(stem)))
}

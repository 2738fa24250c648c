//! Parses Java's properties files like `java.util.Properties.load`.
//!
//! Java reads every file as Latin-1. We read the encodings that editors save: see [`text`].

use std::collections::BTreeMap;
use std::iter::Peekable;
use std::str::Chars;

use crate::text::{self, Malformed};

/// One key of a file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Entry {
    /// The line on which it starts, counted from 1.
    pub line: usize,
    /// Its unescaped name.
    pub key: String,
    /// Its unescaped value, including trailing blanks.
    pub value: String,
}

impl Entry {
    /// Fails if the value had invalid bytes. The error names the line and the key, but not the value.
    pub fn check_text(&self) -> Result<(), String> {
        text::check_value(&self.value).map_err(|why| format!("line {}: {}: {why}", self.line, self.key))
    }
}

/// Decodes and parses a file. Call [`Entry::check_text`] for each entry that is used.
pub fn read(bytes: &[u8]) -> Result<Vec<Entry>, Malformed> {
    let text = text::decode(bytes);
    text::check_file(&text)?;
    parse(&text)
}

/// Returns each key of a decoded file once, with its last value, in order of lines.
pub fn parse(text: &str) -> Result<Vec<Entry>, Malformed> {
    let mut last = BTreeMap::new();
    for (line, content) in logical_lines(text) {
        let (key, value) = split(&content).map_err(|why| (line, why))?;
        last.insert(key, (line, value));
    }
    let mut entries: Vec<_> = last.into_iter().map(|(key, (line, value))| Entry { line, key, value }).collect();
    entries.sort_by_key(|entry| entry.line);
    Ok(entries)
}

/// Unescapes a value as Java does with the text after `key=`. In Java, the value ends at the first line without a
/// trailing backslash. Here the following lines belong to the value too, so that a certificate can be pasted.
pub fn unescape_value(value: &str) -> Result<String, String> {
    let (mut joined, mut continues) = (String::new(), false);
    for line in value.split_inclusive('\n') {
        let line = if continues { line.trim_start_matches(is_blank) } else { line };
        let continued = without_continuation(line.trim_end_matches(['\r', '\n']));
        continues = continued.is_some();
        joined.push_str(continued.unwrap_or(line));
    }
    unescape(&joined)
}

/// A line without its last backslash, if that is not escaped.
fn without_continuation(line: &str) -> Option<&str> {
    let backslashes = line.chars().rev().take_while(|c| *c == '\\').count();
    line.strip_suffix('\\').filter(|_| backslashes % 2 == 1)
}

fn is_blank(c: char) -> bool {
    matches!(c, ' ' | '\t' | '\x0c')
}

/// The logical lines with their numbers, without comments. A backslash continues a line.
fn logical_lines(text: &str) -> Vec<(usize, String)> {
    let text = text.replace("\r\n", "\n");
    let mut lines = Vec::new();
    let mut open: Option<(usize, String)> = None;
    for (number, natural) in (1..).zip(text.split_terminator(['\n', '\r'])) {
        let content = natural.trim_start_matches(is_blank);
        let begins = open.as_ref().is_none_or(|(_, before)| before.is_empty());
        if begins && content.starts_with(['#', '!']) {
            open = None;
            continue;
        }
        let (first, mut line) = open.take().unwrap_or((number, String::new()));
        if let Some(continued) = without_continuation(content) {
            line.push_str(continued);
            open = Some((first, line));
        } else {
            line.push_str(content);
            if !line.is_empty() {
                lines.push((first, line));
            }
        }
    }
    lines.extend(open.filter(|(_, line)| !line.is_empty()));
    lines
}

/// Splits a line at the first unescaped `=`, `:` or blank. Blanks around the separator are dropped.
fn split(line: &str) -> Result<(String, String), String> {
    let mut escaped = false;
    let end = line.find(|c: char| {
        let ends = !escaped && (is_blank(c) || matches!(c, '=' | ':'));
        escaped = c == '\\' && !escaped;
        ends
    });
    let (key, rest) = line.split_at(end.unwrap_or(line.len()));
    let rest = rest.trim_start_matches(is_blank);
    let value = rest.strip_prefix(['=', ':']).unwrap_or(rest).trim_start_matches(is_blank);
    Ok((unescape(key)?, unescape(value)?))
}

fn unescape(text: &str) -> Result<String, String> {
    let mut units = Vec::with_capacity(text.len());
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        let c = match c {
            '\\' => match chars.next() {
                Some('u') => {
                    units.push(
                        hex(&mut chars).ok_or("a \\u needs four hexadecimal digits, and a path two backslashes")?,
                    );
                    continue;
                }
                Some('t') => '\t',
                Some('n') => '\n',
                Some('r') => '\r',
                Some('f') => '\x0c',
                Some(other) => other,
                None => break,
            },
            c => c,
        };
        units.extend_from_slice(c.encode_utf16(&mut [0; 2]));
    }
    // Two units can form one character.
    Ok(String::from_utf16_lossy(&units))
}

fn hex(chars: &mut Peekable<Chars<'_>>) -> Option<u16> {
    (0..4).try_fold(0, |unit, _| Some(unit << 4 | u16::try_from(chars.next()?.to_digit(16)?).ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(serde::Deserialize)]
    struct Case {
        /// The file's bytes, as one character each.
        file: String,
        /// `None` if Java rejects the file.
        java: Option<BTreeMap<String, String>>,
    }

    #[test]
    fn files_are_parsed_like_in_java() {
        let cases: Vec<Case> = serde_json::from_str(include_str!("properties/java.json")).expect("recorded cases");
        assert!(cases.len() > 300);
        for Case { file, java } in cases {
            let bytes: Vec<u8> = file.chars().map(|c| u8::try_from(c).expect("a byte")).collect();
            let ours = read(&bytes).ok().map(|entries| entries.into_iter().map(|e| (e.key, e.value)).collect());
            // Ignore empty keys. Java returns one for some files that end with a lone backslash, but not for others.
            let [ours, java] = [ours, java].map(|read: Option<BTreeMap<String, String>>| {
                read.map(|all| all.into_iter().filter(|(key, _)| !key.is_empty()).collect())
            });
            assert_eq!(ours, java as Option<Vec<_>>, "{file:?}");
        }
    }

    #[test]
    fn entries_and_errors_have_line_numbers() {
        let lines = |text: &str| parse(text).map(|entries| entries.iter().map(|e| e.line).collect::<Vec<_>>());
        assert_eq!(lines("# x\r\na=1\r\n\r\nb=\\\r\n  2\r\nc=3\na=4"), Ok(vec![4, 6, 7]));
        assert_eq!(lines("a=1\nb=C:\\users\n").unwrap_err().0, 2);
    }

    #[test]
    fn latin_1_spoils_only_the_value_that_has_it() {
        let entries = read(b"# f\xfcr alle\na=\\u00fc\npassword=gr\xfcn\n").unwrap();
        assert_eq!((entries[0].value.as_str(), entries[0].check_text()), ("ü", Ok(())));
        let why = "line 3: password: the value is not valid UTF-8: save the file as UTF-8, or write the character as a \\u escape";
        assert_eq!(entries[1].check_text().unwrap_err(), why);
    }

    #[test]
    fn utf_16_without_a_byte_order_mark_is_rejected() {
        let bytes: Vec<u8> = "a=1\nb=2\n".bytes().flat_map(|b| [b, 0]).collect();
        let (line, why) = read(&bytes).unwrap_err();
        assert!(line == 1 && why.contains("byte-order mark"), "{why}");
    }
}

//! Finds keys and values in text of unknown format: TOML, INI, HOCON, HCL, Logstash, Fluentd, or a shell script.
//!
//! Each key gets a path from the sections, brackets, tags and indented blocks around it. A command is a scope too, so
//! that its options stay together.

use std::collections::HashSet;

use super::keys::{joined, listed};
use crate::values::{expression_length, scanner};

/// Keys whose values are prose, queries or patterns.
pub(crate) const PROSE: &str = "description help summary title doc docs documentation about comment note notes hint \
                                tooltip label msg message text expr expression query pattern regex legendformat";
/// The key under which a command's other words are listed.
pub(crate) const COMMAND: &str = "command";
/// Longer values are cut, and longer paths stop growing. This keeps the cost of a line in proportion to its length.
const MAX_LENGTH: usize = 256;
const QUOTES: [char; 3] = ['"', '\'', '\\'];

pub(crate) struct Pair<'a> {
    pub(crate) path: String,
    pub(crate) key: &'a str,
    pub(crate) value: &'a str,
    /// A position in the text after the key, on the same line.
    pub(crate) end: usize,
}

/// What ends a scope.
#[derive(Clone, Copy, PartialEq)]
enum End {
    /// The next section.
    Section,
    /// A closing bracket or tag.
    Bracket,
    /// A line that is indented by this much at most. An item of a list counts as indented by one more.
    Indent(usize),
}

#[derive(Default)]
struct Scanner<'a> {
    path: String,
    /// The open scopes, each with the length of the path before it.
    open: Vec<(End, usize)>,
    used_paths: HashSet<String>,
    /// Numbers the scopes that have no name of their own.
    count: usize,
    /// The number of the current command.
    command: Option<usize>,
    is_continued: bool,
    /// What ends the current comment, if it has several lines.
    comment_end: Option<&'static str>,
    pairs: Vec<Pair<'a>>,
}

/// The pairs of a text that stands at `path`. A value is searched too, because it may hold more pairs.
pub(crate) fn scan<'a>(text: &'a str, path: &str) -> Vec<Pair<'a>> {
    let (mut scanner, mut offset) = (Scanner { path: tail(path).to_owned(), ..Scanner::default() }, 0);
    for line in text.split('\n') {
        let indent = line.len() - line.trim_start().len();
        if let Some(content) = scanner.without_comment(line.trim()) {
            scanner.line(content, indent, offset + indent);
        }
        offset += line.len() + 1;
    }
    scanner.pairs
}

impl<'a> Scanner<'a> {
    fn without_comment(&mut self, line: &'a str) -> Option<&'a str> {
        let opened =
            [("/*", "*/"), ("<!--", "-->")].into_iter().find_map(|(start, end)| line.starts_with(start).then_some(end));
        if let Some(end) = self.comment_end.or(opened).or_else(|| scanner::comment_end(line)) {
            self.comment_end = (!line.contains(end)).then_some(end);
            return None;
        }
        let (mut quotes, mut previous) = (0, ' ');
        let end = line.char_indices().find(|&(at, c)| {
            quotes += usize::from(c == '"');
            let follows_space = std::mem::replace(&mut previous, c).is_whitespace();
            follows_space && quotes % 2 == 0 && (c == '#' || line[at..].starts_with("//"))
        });
        let line = line[..end.map_or(line.len(), |(at, _)| at)].trim_end();
        (!line.is_empty() && !line.starts_with([';', '!']) && !line.starts_with("-- ")).then_some(line)
    }

    fn line(&mut self, whole: &'a str, indent: usize, offset: usize) {
        let line = whole.strip_prefix("- ").map_or(whole, str::trim_start);
        let (skipped, is_item) = (whole.len() - line.len(), whole.len() > line.len());
        let indent = indent + usize::from(is_item);
        while self.open.last().is_some_and(|(end, _)| matches!(end, End::Indent(most) if indent <= *most)) {
            self.close();
        }
        if is_item {
            self.enter("", End::Indent(indent));
        }
        let continues = std::mem::replace(&mut self.is_continued, line.ends_with('\\')) || line.starts_with("--");
        if !continues {
            self.command = None;
            if self.structure(line, indent + skipped / 2, offset + skipped) {
                return;
            }
        }
        let is_command = self.is_continued || [" --", "\"--", " -X "].iter().any(|option| line.contains(option));
        let mut offset = offset + skipped;
        for (nth, part) in line.split("&&").enumerate() {
            let mut start = offset;
            for (mth, statement) in part.split(';').enumerate() {
                if is_command && (nth + mth > 0 || !continues) {
                    self.count += 1;
                    self.command = Some(self.count);
                }
                let is_message =
                    statement.split_whitespace().take(4).any(|word| listed("echo printf", word.trim_matches(QUOTES)));
                if !is_message || statement.contains(['>', '|']) || statement.contains(" --") {
                    self.statement(statement, start);
                }
                start += statement.len() + 1;
            }
            offset += part.len() + 2;
        }
    }

    /// Handles a line that opens or closes a scope, or that is a key and a value with only space between them.
    fn structure(&mut self, line: &'a str, indent: usize, offset: usize) -> bool {
        let section = line.strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
        let section = section.map(|name| name.trim_matches(['[', ']'])).filter(|name| {
            name.starts_with(char::is_alphabetic) && self.open.iter().take(2).all(|(end, _)| *end == End::Section)
        });
        let tag = line.strip_prefix('<').filter(|tag| tag.ends_with('>') && !tag.contains(['<', '=', '%']));
        let mut words = line.split_whitespace().skip_while(|word| ["ENV", "ARG"].contains(word));
        if let Some(name) = section {
            self.close();
            self.enter(name, End::Section);
        } else if let Some(tag) = tag.filter(|tag| !tag.ends_with("/>")) {
            if tag.starts_with('/') { self.close_bracket() } else { self.enter(&tag[..tag.len() - 1], End::Bracket) }
        } else if let Some(name) = line.strip_suffix(':').filter(|name| key_length(name) == name.len()) {
            self.enter(name, End::Indent(indent));
        } else if let (Some(key), Some(value), None) = (words.next(), words.next(), words.next()) {
            let is_pair = key_length(key) == key.len() && !value.contains(['=', '[', '\\']) && !value.ends_with('{');
            if is_pair {
                self.emit(key, value.trim_matches(QUOTES), offset + line.len() - value.len());
            }
            return is_pair;
        } else {
            return false;
        }
        true
    }

    fn statement(&mut self, text: &'a str, offset: usize) {
        // The words since the last bracket or comma, which name the scope of the next bracket.
        let (mut at, mut names) = (0, Vec::new());
        while let Some(first) = text[at..].chars().next() {
            let (rest, word) = (&text[at..], &text[at..at + key_length(&text[at..])]);
            let mut length = expression_length(head(rest)).unwrap_or(word.len());
            if length == 0 {
                length = if rest.starts_with("\\n") { 2 } else { first.len_utf8() };
                match first {
                    '{' | '[' => self.enter(&names[names.len().saturating_sub(6)..].join("."), End::Bracket),
                    '}' | ']' => self.close_bracket(),
                    _ => {}
                }
                if "{[]},".contains(first) {
                    names.clear();
                }
            } else if !word.is_empty() {
                // In a sentence, a colon does not set anything.
                let allows_colon = names.is_empty() || text[..at].ends_with(QUOTES);
                match after_separator(word, &rest[length..], allows_colon) {
                    Some(value) if listed(PROSE, &word.to_ascii_lowercase()) && !value.starts_with(['{', '[']) => {
                        let end = value.strip_prefix('"').and_then(|inside| inside.find('"'));
                        length = rest.len() - end.map_or(0, |end| value.len() - end - 2);
                    }
                    Some(value) => {
                        self.emit(word, first_value(value), offset + at + length);
                        // A name holds no pairs, even if it has a colon.
                        if listed("name key", word) && value.starts_with(QUOTES) {
                            length = rest.len()
                                - value
                                    .trim_start_matches(QUOTES)
                                    .strip_prefix(first_value(value))
                                    .unwrap_or(value)
                                    .len();
                        }
                    }
                    None if self.command.is_some() => self.emit(COMMAND, word, offset + at + length),
                    None => {}
                }
                names.push(word);
            }
            at += length;
        }
    }

    fn emit(&mut self, key: &'a str, value: &'a str, end: usize) {
        let key = key.strip_prefix("-D").unwrap_or(key);
        let command = self.command.map(|number| format!("[{number}]")).unwrap_or_default();
        self.pairs.push(Pair { path: joined(&(self.path.clone() + &command), key), key, value, end });
    }

    fn enter(&mut self, name: &str, end: End) {
        self.open.push((end, self.path.len()));
        if self.path.len() > MAX_LENGTH {
            return;
        }
        if !name.is_empty() {
            self.path = joined(&self.path, tail(name));
        }
        if name.is_empty() || !self.used_paths.insert(self.path.clone()) {
            self.count += 1;
            self.path += &format!("[{}]", self.count);
        }
    }

    fn close(&mut self) {
        let length = self.open.pop().map_or(self.path.len(), |(_, length)| length);
        self.path.truncate(length);
    }

    fn close_bracket(&mut self) {
        if self.open.last().is_some_and(|(end, _)| *end == End::Bracket) {
            self.close();
        }
    }
}

fn head(text: &str) -> &str {
    (0..=MAX_LENGTH.min(text.len())).rev().find_map(|end| text.get(..end)).unwrap_or_default()
}

fn tail(name: &str) -> &str {
    (name.len().saturating_sub(MAX_LENGTH / 2)..).find_map(|start| name.get(start..)).unwrap_or_default()
}

/// The length of the key with which the text starts. It may have indexes, as in `topics[0].name`.
fn key_length(text: &str) -> usize {
    let mut rest = text;
    loop {
        rest = rest.trim_start_matches(|c: char| c.is_alphanumeric() || "._-/".contains(c));
        let index = rest.strip_prefix('[').map(|index| index.trim_start_matches(|c: char| c.is_ascii_digit()));
        match index.and_then(|index| index.strip_prefix(']')).filter(|_| rest.len() < text.len()) {
            Some(after) => rest = after,
            None => return text.len() - rest.len(),
        }
    }
}

/// What follows the separator, if one follows this word.
fn after_separator<'a>(word: &str, after: &'a str, allows_colon: bool) -> Option<&'a str> {
    let after = after.trim_start_matches(QUOTES);
    let spaced = after.trim_start();
    let value = match spaced.split_at_checked(1)? {
        ("=", rest) if rest.starts_with(['=', '~']) => return None,
        // In a shell, `A= B=1` leaves A empty.
        ("=", rest) if spaced.len() == after.len() && first_value(rest.trim_start()).contains('=') => {
            return Some(rest);
        }
        ("=", rest) => rest.strip_prefix('>').unwrap_or(rest),
        (":", rest) if allows_colon && !rest.starts_with("//") => rest,
        (",", rest) if word.starts_with("--") => rest,
        _ if word.starts_with("--") && spaced.len() < after.len() => spaced,
        _ => return None,
    };
    Some(value.trim_start()).filter(|value| !value.trim_start_matches(QUOTES).starts_with("--"))
}

/// The value with which the text starts, without quotes. Of a list, this is the first item.
fn first_value(text: &str) -> &str {
    let text = head(text).trim_start_matches(['[', '\\']);
    if let Some(inside) = text.strip_prefix(['"', '\'']) {
        return &inside[..expression_length(inside).or(inside.find(QUOTES)).unwrap_or(inside.len())];
    }
    let ends = |c: char| c.is_whitespace() || ",;&){}]".contains(c) || QUOTES.contains(&c);
    &text[..expression_length(text).or(text.find(ends)).unwrap_or(text.len())]
}

//! Finds the `kafka` blocks in the `output` sections of a Logstash pipeline.

use super::{LOGSTASH, Output};
use crate::clients::ACKS;
use crate::settings::Entry;
use crate::source::Document;
use crate::values::scanner::{self, Token};
use crate::values::{Scalar, is_known};

/// A word, a string or a brace, and its line.
type Word<'a> = (&'a str, usize);

pub(super) fn outputs(document: &Document) -> Vec<Output> {
    // The words before the open braces, and the words directly inside the open `kafka` block.
    let (mut all, mut open, mut inside, mut last) = (Vec::new(), Vec::new(), Vec::new(), ("", 0));
    for word in words(&document.text) {
        let block = if let [("output", _), .., ("kafka", line)] = open[..] { Some(line) } else { None };
        inside.extend(block.map(|_| word));
        if word.0 == "{" {
            open.push(last);
        } else if word.0 == "}" {
            open.pop();
            all.extend(block.and_then(|line| output(document, line, &std::mem::take(&mut inside))));
        }
        last = word;
    }
    all
}

fn output(document: &Document, line: usize, mut words: &[Word<'_>]) -> Option<Output> {
    let (mut entries, mut gaps) = (Vec::new(), Vec::new());
    while let [(word, line), rest @ ..] = words {
        words = rest;
        if let [("=>", _), (value, _), rest @ ..] = rest {
            let [key, value] = [word, value].map(|text| text.trim_matches(['"', '\'']));
            entries.push(Entry::at(&document.place_of(*line), key, value));
            words = rest;
        } else if !is_known(word) {
            gaps.push(entries.len());
        }
    }
    // Between two unknown parts, a setting may be in a branch.
    if let (Some(first), Some(last)) = (gaps.first(), gaps.last()) {
        for entry in entries[*first..*last].iter_mut().filter(|entry| entry.key == ACKS) {
            entry.value = Scalar::unknown(&entry.value);
        }
    }
    let (name, place) = ("the Kafka output".to_owned(), document.place_of(line));
    // HOCON has the same braces, but no `=>`.
    (!entries.is_empty()).then_some(Output {
        tool: &LOGSTASH,
        name,
        place,
        prefix: "",
        entries,
        is_complete: gaps.is_empty(),
    })
}

/// Leaves out comments. What a template writes is one word.
fn words(text: &str) -> Vec<Word<'_>> {
    let mut actions = std::collections::HashMap::new();
    scanner::tokens(text).fold(0, |at, token| match token {
        Token::Text(text) => at + text.len(),
        Token::Action(_, action) => at + *actions.entry(at).or_insert(action.len()),
    });
    let (mut all, mut at, mut line) = (Vec::<Word<'_>>::new(), 0, 1);
    while let Some(first) = text[at..].chars().next() {
        let rest = &text[at..];
        let is_pattern = first == '/' && all.last().is_some_and(|(word, _)| *word == "~");
        let is_in_word = |c: char| c.is_alphanumeric() || "_-.".contains(c);
        let length = match first {
            _ if actions.contains_key(&at) => actions.get(&at).copied(),
            '#' => rest.find('\n'),
            '=' if rest.starts_with("=>") => Some(2),
            _ if is_pattern || "\"'".contains(first) => {
                rest.match_indices(first).skip(1).find(|(end, _)| !rest[..*end].ends_with('\\')).map(|(end, _)| end + 1)
            }
            _ if is_in_word(first) => rest.find(|c| !is_in_word(c)),
            _ => Some(first.len_utf8()),
        };
        let word = &rest[..length.unwrap_or(rest.len())];
        if first != '#' && !first.is_whitespace() {
            all.push((word, line));
        }
        (at, line) = (at + word.len(), line + word.matches('\n').count());
    }
    all
}

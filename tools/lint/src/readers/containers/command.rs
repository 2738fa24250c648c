//! Splits commands and shell scripts into words, and finds the variables and options among them.
//!
//! A word is an entry without a key. This is no shell: it follows neither conditions nor loops.

use std::collections::HashSet;

use super::variables::{Variables, interpolate, is_name};
use super::{Container, Source};
use crate::place::Place;
use crate::settings::Entry;
use crate::source::{Document, Node};
use crate::values::Scalar;

/// The word that stands for the end of a command.
pub(super) const END: &str = ";";
/// How far the next word is searched in the file.
const MAX_DISTANCE: usize = 1 << 10;

/// The words of a command, which is one text or a list.
pub(super) fn of_node(source: &Source, node: &Node) -> Vec<Entry> {
    let texts = node.items().iter().chain([node]).filter_map(|node| Some((&node.place, node.text()?)));
    texts.flat_map(|(place, text)| of_text(source, place, text)).collect()
}

/// The words of a text that starts at `place`. YAML often joins lines, so each word is looked up in the file.
pub(super) fn of_text(source: &Source, place: &Place, text: &str) -> Vec<Entry> {
    let (mut cursor, mut place, mut misses) = (source.start(place), place.clone(), 0);
    split(text, |_, token| {
        if let Some(at) = cursor.filter(|_| misses < 16) {
            let ahead = source.text.as_bytes()[at..].windows(token.len()).take(MAX_DISTANCE);
            match ahead.into_iter().position(|text| text == token.as_bytes()) {
                Some(distance) => {
                    cursor = Some(at + distance + token.len());
                    place = place.with_line(source.starts.line_at(at + distance));
                }
                None => misses += 1,
            }
        }
        place.clone()
    })
}

pub(super) fn of_script(script: &Document) -> Vec<Entry> {
    split(&script.text, |line, _| script.place_of(line + 1))
}

/// The words of a quoted argument.
pub(super) fn of_word(word: &Entry) -> Vec<Entry> {
    word.place().map(|place| split(&word.value, |_, _| place.clone())).unwrap_or_default()
}

/// `place` gets each token in turn, with the number of its line in the text.
fn split(text: &str, mut place: impl FnMut(usize, &str) -> Place) -> Vec<Entry> {
    let mut words = Vec::new();
    for (nth, line) in text.split_inclusive('\n').enumerate() {
        let (mut is_comment, mut last) = (false, None);
        // `\n` separates the lines that `printf` writes.
        for token in line.split_whitespace().flat_map(|token| token.split("\\n")).filter(|token| !token.is_empty()) {
            let place = last.insert(place(nth, token));
            is_comment |= token.starts_with('#');
            let word = token.replace(['"', '\'', '\\'], "");
            let is_end = word.ends_with(END) || ["&&", "||", "|", "&"].contains(&&*word);
            let word = word.trim_end_matches([';', '&', '|']);
            let both = [Some(word).filter(|word| !word.is_empty()), is_end.then_some(END)];
            words.extend(both.into_iter().flatten().filter(|_| !is_comment).map(|word| Entry::at(place, "", word)));
        }
        let is_end = line.ends_with('\n') && !line.trim_end().ends_with('\\');
        words.extend(last.filter(|_| is_end).map(|place| Entry::at(&place, "", END)));
    }
    words
}

/// Resolves each word. A variable may stand for several words.
pub(super) fn resolved(words: Vec<Entry>, resolve: impl Fn(&Entry) -> Entry) -> Vec<Entry> {
    let pieces = |word: Entry| word.value.split_whitespace().map(|piece| word.with_value(piece)).collect::<Vec<_>>();
    words.iter().map(resolve).flat_map(pieces).collect()
}

/// `KEY=VALUE` as an entry at the word's line.
pub(super) fn assignment(word: &Entry, text: &str) -> Option<Entry> {
    let (key, value) = text.split_once('=')?;
    Some(Entry::at(word.place()?, key, value))
}

/// The name of the program that a word runs, without its folder and `.sh`.
pub(super) fn program(word: &Entry) -> &str {
    word.value.rsplit('/').next().unwrap_or_default().trim_end_matches(".sh")
}

/// The variables after a script has assigned to them.
pub(super) fn exported(words: &[Entry], variables: &Variables) -> Variables {
    let (mut all, mut assigned) = (variables.clone(), HashSet::new());
    for entry in words.iter().filter_map(|word| assignment(word, &word.value)).filter(|entry| is_name(&entry.key)) {
        let mut resolved = interpolate(&entry, &|name| all.get(name));
        // Two assignments are probably the branches of a condition.
        if !assigned.insert(entry.key.clone()) && all.get(&entry.key).is_some_and(|old| old.value != resolved.value) {
            resolved = entry.with_value(&Scalar::outside(&entry.key));
        }
        all.set(&entry, resolved);
    }
    all
}

/// The options `-Dkey=value` and `--key=value` of a container, in the order in which they override each other.
pub(super) fn options(container: &Container) -> Vec<Entry> {
    let mut lists: Vec<&Entry> = container.variables.iter().filter(|variable| holds_options(&variable.key)).collect();
    // The JVM reads this variable before its command line.
    lists.sort_by_key(|variable| variable.key != "JAVA_TOOL_OPTIONS");
    let of_variable = |variable: &Entry| Some(of_text(&container.source, variable.place()?, &variable.value));
    let words: Vec<Entry> = lists.into_iter().filter_map(of_variable).flatten().collect();
    let with = |prefix: &'static str| {
        words.iter().chain(&container.words).filter_map(move |word| {
            // A script may start a list of options in an assignment.
            let assigned = word.value.split_once('=').filter(|(name, _)| holds_options(name) && is_name(name));
            let option = assignment(word, assigned.map_or(&*word.value, |(_, rest)| rest).strip_prefix(prefix)?)?;
            let resolved = interpolate(&option, &|name| container.variables.get(name));
            let is_setting = prefix == "-D" || option.key.contains(['.', ':']);
            is_setting.then(|| option.with_value(&resolved.value))
        })
    };
    with("-D").chain(with("--")).collect()
}

fn holds_options(name: &str) -> bool {
    ["_OPTS", "_OPTIONS", "_ARGS", "_OPTS_APPEND"].iter().any(|ending| name.ends_with(ending))
}

//! Lists the keys and values of a document whose tool is unknown, including those inside scripts and other values.

use std::collections::HashSet;

use regex_automata::meta::Regex;

use super::keys::{joined, listed, split_last};
use super::text::{self, COMMAND, PROSE};
use crate::common::data::{is_description, is_report_or_form, may_be_translation};
use crate::place::{LineStarts, Place};
use crate::repository::Repository;
use crate::settings::Entry;
use crate::source::{Document, Format, Node, Value, without_sample_ending};
use crate::values::{Scalar, placeholders, starts_unknown};

/// How far the next word of a value may be from the last one in the file.
const MAX_GAP: usize = 1 << 10;

/// Lists the entries of each document.
pub(crate) struct Outliner<'a> {
    /// A text without any of these words is skipped.
    words: &'a Regex,
    /// Where a file inside another file starts. It is a document of its own.
    embedded: HashSet<&'a Place>,
    /// The names of containers' variables, by file. They are in documents of their own too, with resolved values.
    variables: HashSet<(&'a str, &'a str)>,
    /// The places and values of these variables.
    values: HashSet<(&'a Place, &'a str)>,
}

impl<'a> Outliner<'a> {
    pub(crate) fn of(repository: &'a Repository, words: &'a Regex) -> Self {
        let (mut embedded, mut variables, mut values) = (HashSet::new(), HashSet::new(), HashSet::new());
        for document in repository.documents().filter(|document| document.owner.is_some()) {
            if document.text.is_empty() {
                for (name, node) in document.parts.iter().flat_map(Node::fields) {
                    variables.insert((&*document.place.file, name.as_str()));
                    values.extend(node.text().map(|value| (&node.place, value)));
                }
            } else {
                embedded.insert(&document.place);
            }
        }
        Outliner { words, embedded, variables, values }
    }

    /// The entries of each part of the document. Each has its whole path as its key.
    pub(crate) fn parts(&self, document: &Document) -> Vec<Vec<Entry>> {
        if !document.text.is_empty() && !self.words.is_match(&*document.text) || is_prose(document) {
            return Vec::new();
        }
        let starts = LineStarts::of(&document.text);
        let references =
            document.text.split("!Ref ").skip(1).filter_map(|rest| rest.split([' ', ',', '}', '\n']).next());
        let mut walk = Walk { outliner: self, document, starts, references: references.collect(), entries: Vec::new() };
        if is_text(document) {
            for pair in text::scan(&document.text, "") {
                let place = document.place_of(walk.starts.line_at(pair.end));
                walk.entries.push(Entry::at(&place, pair.key, pair.value).renamed(&pair.path));
            }
            return vec![walk.finish()];
        }
        let of_part = |part| {
            walk.node(part, "");
            walk.finish()
        };
        document.parts.iter().filter(|part| !is_description(part)).map(of_part).collect()
    }

    /// Whether the entry is a container's variable, as it is written in the file that describes the container.
    pub(crate) fn is_repeated(&self, document: &Document, entry: &Entry) -> bool {
        let has_name = self.variables.contains(&(&*document.place.file, split_last(&entry.key).1));
        let has_value = entry.place().is_some_and(|place| self.values.contains(&(place, &entry.value)));
        !document.text.is_empty() && (has_name || has_value)
    }
}

/// Names such as `.conf` and `.ini` stand for many formats, which Java's parser would misread.
fn is_text(document: &Document) -> bool {
    match document.format {
        Format::Properties => !without_sample_ending(&document.name).ends_with(".properties"),
        format => matches!(format, Format::Text | Format::Hcl),
    }
}

/// Whether the document holds notes or a log.
fn is_prose(document: &Document) -> bool {
    let is_setting = |line: &str| {
        let key = line.split_once('=').map(|(key, _)| key.trim_end());
        line.trim().is_empty() || line.starts_with('#') || key.is_some_and(|key| !key.contains(char::is_whitespace))
    };
    let name = without_sample_ending(&document.name).to_ascii_lowercase();
    [".txt", ".out", ".log"].iter().any(|ending| name.ends_with(ending)) && !document.text.lines().all(is_setting)
}

struct Walk<'a> {
    outliner: &'a Outliner<'a>,
    document: &'a Document,
    starts: LineStarts,
    /// The names that follow CloudFormation's `!Ref`. The parser drops that tag.
    references: HashSet<&'a str>,
    entries: Vec<Entry>,
}

impl Walk<'_> {
    fn node(&mut self, node: &Node, path: &str) {
        if is_report_or_form(node) {
            return;
        }
        for (key, child) in node.fields() {
            self.node(child, &joined(path, key));
        }
        let is_option = |item: &Node| item.text().is_some_and(|text| text.starts_with("--") && !text.contains(' '));
        let (items, is_command) = (node.items(), node.items().iter().any(is_option));
        for (nth, item) in items.iter().enumerate() {
            let Some(word) = item
                .text()
                .filter(|text| !text.contains(char::is_whitespace) || item.is_template() && starts_unknown(text))
            else {
                self.node(item, &format!("{path}[{nth}]"));
                continue;
            };
            let option = items[..nth].last().filter(|previous| is_option(previous) && !is_option(item));
            match option.and_then(Node::text).filter(|option| !option.contains('=')) {
                Some(option) => self.entries.push(Entry::at(&item.place, option, word).renamed(&joined(path, option))),
                None if is_command => self.entries.push(Entry::at(&item.place, &joined(path, COMMAND), word)),
                None => self.entries.push(Entry::at(&item.place, &format!("{path}[{nth}]"), word)),
            }
            // Options and variables belong to the list as a whole.
            if word.contains('=') {
                self.inside(item, word, path);
            }
        }
        let Some(text) = node.text() else { return };
        let has_lines = matches!(node.value, Value::Block(_)) || text.contains('\n');
        let is_file = has_lines && self.document.owner.is_none() && self.outliner.embedded.contains(&node.place);
        let is_variable = !self.document.text.is_empty() && self.outliner.values.contains(&(&node.place, text));
        if is_file || is_variable && self.outliner.words.is_match(text) {
            return;
        }
        // In a file that is one list, such as a playbook, the numbers of the items only make a key hard to read.
        let written = path.rsplit_once("].").filter(|_| path.starts_with('[')).map_or(path, |(_, rest)| rest);
        let value = if self.references.contains(text) { Scalar::outside(text) } else { Scalar::of(text) };
        self.entries.push(Entry::of(&node.place, written, value).renamed(path));
        let key = split_last(path).1.to_ascii_lowercase();
        if self.outliner.words.is_match(text)
            && key != "name"
            && !listed(PROSE, &key)
            && !key.ends_with("applied-configuration")
        {
            let is_list = starts_unknown(text) && text.contains([';', ',']);
            let resolved = is_list.then(|| placeholders::resolve(text, &|_| None));
            self.inside(node, resolved.as_deref().unwrap_or(text), path);
        }
    }

    /// Adds the pairs inside a value.
    fn inside(&mut self, node: &Node, value: &str, path: &str) {
        // The parser has folded the value's lines, so its words are followed through the file.
        let first = node.place.line.zip(self.document.place.line.or(Some(1))).filter(|_| self.holds(&node.place));
        let mut cursor = first.and_then(|(line, start)| self.starts.offset_of(line.checked_sub(start)? + 1));
        let (mut place, mut done, file) = (node.place.clone(), 0, self.document.text.as_bytes());
        for pair in text::scan(value, path) {
            for word in value[done..pair.end].split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()) {
                let Some(from) = cursor else { break };
                let gap = file[from..].windows(word.len()).take(MAX_GAP).position(|own| own == word.as_bytes());
                cursor = gap.map(|gap| from + gap + word.len());
            }
            done = pair.end;
            if let Some(cursor) = cursor {
                place = self.document.place_of(self.starts.line_at(cursor));
            }
            self.entries.push(Entry::at(&place, pair.key, pair.value).renamed(&pair.path));
        }
    }

    fn holds(&self, place: &Place) -> bool {
        !self.document.text.is_empty() && place.file == self.document.place.file
    }

    /// Takes the entries, with one more for each `name: KEY` that has a `value: VALUE` next to it.
    fn finish(&mut self) -> Vec<Entry> {
        let named = |name: &Entry, value: &Entry| {
            let ((item, first), (other, second)) = (split_last(&name.key), split_last(&value.key));
            let is_name = ["name", "key"].iter().any(|word| first.eq_ignore_ascii_case(word));
            let path = item.strip_suffix(']').and_then(|item| item.rsplit_once('[')).map_or(item, |(list, _)| list);
            let place = value.place().filter(|_| item == other && is_name && second.eq_ignore_ascii_case("value"))?;
            Some(Entry::at(place, &name.value, &value.value).renamed(&joined(path, &name.value)))
        };
        let (mut pairs, mut rest) = (Vec::new(), &self.entries[..]);
        while let [one, other, ..] = rest {
            let pair = named(one, other).or_else(|| named(other, one));
            rest = &rest[1 + usize::from(pair.is_some())..];
            pairs.extend(pair);
        }
        let has_labels = may_be_translation(self.document);
        let is_label = |value: &str| has_labels && value.starts_with(char::is_uppercase);
        self.entries.drain(..).chain(pairs).filter(|entry| !is_label(&entry.value)).collect()
    }
}

//! Visits the parts of documents that have a setting which no reader has understood.

use std::cell::LazyCell;
use std::collections::HashSet;

use regex_automata::meta::Regex;

use super::keys::before_any;
use super::outline::Outliner;
use super::signs::{Background, Signs};
use super::values::{Resolver, Surroundings, is_value};
use crate::place::Place;
use crate::repository::Repository;
use crate::settings::Entry;
use crate::source::Document;

/// Words that make a key a limit, a count or a metric, if they stand before the name of a setting.
const LIMITS: &str = "min max minimum maximum avg average under at below expected allowed supported";
/// Counts of acknowledgements. These are whole names, because a topic can be called `pending`.
const COUNTS: &str = "num.acks pending.acks delayed.acks total.acks tcp.acks";

/// One part of a document, and what is known about its keys.
pub(crate) struct Part<'a> {
    pub(crate) document: &'a Document,
    pub(crate) entries: &'a [Entry],
    pub(crate) signs: Signs<'a>,
    pub(crate) resolver: Resolver<'a>,
}

/// A setting that no reader has understood.
pub(crate) struct Hit<'a, T> {
    pub(crate) entry: &'a Entry,
    /// What stands before the setting's name in the key.
    pub(crate) prefix: &'a str,
    pub(crate) kind: T,
}

impl Part<'_> {
    /// The cluster that the nearest neighbour of a key names.
    pub(crate) fn cluster(&self, prefix: &str) -> Option<String> {
        self.signs.address(prefix).map(|entry| self.resolver.resolved(entry, "").value.to_string())
    }
}

/// What a sentence calls the document.
pub(crate) fn title(document: &Document) -> &str {
    document.owner.as_deref().filter(|_| document.name.is_empty()).unwrap_or(&document.name)
}

/// Calls `report` for each part with the entries that `classify` recognises, except for those on `understood` lines.
/// `classify` returns the prefix of a key, and what the key is. A text without any of the `words` is skipped.
pub(crate) fn visit<T>(
    repository: &Repository,
    words: &Regex,
    understood: &HashSet<Place>,
    classify: impl Fn(&str) -> Option<(&str, T)>,
    mut report: impl FnMut(&Part<'_>, Vec<Hit<'_, T>>),
) {
    let outliner = Outliner::of(repository, words);
    for document in repository.documents() {
        let shared = LazyCell::new(|| (Background::of(document), Surroundings::of(repository, document)));
        for entries in &outliner.parts(document) {
            let hit = |entry| {
                let entry: &Entry = entry;
                let (prefix, kind) = classify(&entry.key)?;
                let is_new = !understood.contains(entry.place()?);
                let is_count = !prefix.ends_with('.') && before_any(&entry.key, COUNTS).is_some();
                let is_setting = is_value(entry) && !is_count && before_any(prefix, LIMITS).is_none();
                (is_new && is_setting && !outliner.is_repeated(document, entry)).then_some(Hit { entry, prefix, kind })
            };
            let hits: Vec<_> = entries.iter().filter_map(hit).collect();
            if !hits.is_empty() {
                let (signs, resolver) = (Signs::new(&shared.0, entries), Resolver::new(&shared.1, entries));
                report(&Part { document, entries, signs, resolver }, hits);
            }
        }
    }
}

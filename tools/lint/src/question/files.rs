//! Reads the files that `guarantees` is given, with the readers of `lint`.
//!
//! A file that no reader recognises is a plain list of settings, for the role that its option names.

use std::collections::HashSet;
use std::path::Path;

use crate::clients::{ACKS, Client};
use crate::found::{Application, Cluster, Config, Found, Topic};
use crate::place::{Place, abbreviated};
use crate::readers;
use crate::repository::Repository;
use crate::server::is_of_brokers;
use crate::settings::{Entry, Kind, Note, Notes, Origin, same_name};
use crate::source::{Document, Format};
use crate::values::placeholders;

/// Extensions of files that hold prose or code. Java's properties parser would accept each of their lines as a key.
const OTHER_EXTENSIONS: [&str; 15] =
    ["adoc", "cs", "go", "html", "java", "js", "kt", "markdown", "md", "py", "rs", "rst", "tf", "ts", "xml"];
/// The keys of frameworks whose clients have defaults of their own.
const FRAMEWORKS: [&str; 2] = ["mp.messaging.", "spring.cloud.stream."];

pub(super) const PARTIAL: &str = "The file shows only some of the settings.";

/// What one file holds.
#[derive(Default)]
pub(super) struct File {
    pub(super) clusters: Vec<Cluster>,
    pub(super) topics: Vec<Topic>,
    pub(super) applications: Vec<Application>,
    /// The entries of a plain list of settings. Of an application's file, only a broker's keys.
    pub(super) plain: Vec<Entry>,
    /// The client that the keys of a plain list show.
    pub(super) client: Option<Client>,
    /// The whole file, unless it is a plain list.
    pub(super) recognised: Option<Place>,
    /// The lines with a placeholder that has a default.
    pub(super) placeholders: HashSet<Origin>,
    pub(super) notes: Vec<Note>,
}

impl File {
    pub(super) fn read(path: Option<&Path>) -> anyhow::Result<File> {
        let Some(path) = path else { return Ok(File::default()) };
        let (mut repository, document) = Repository::of_file(path)?;
        let mut found = readers::read_tools(&mut repository);
        // A Compose file or a manifest may hold plain lists, but is not one itself.
        let is_plain =
            found.configs().next().is_none() && found.unread.is_empty() && repository.documents().count() == 1;
        readers::read_the_rest(&repository, &mut found);
        let Found { clusters, topics, applications, unread, ignored, .. } = found;
        let hidden = readers::key_hidden_by_mark(&document);
        let (document, mut file) = (document.as_list(), File::default());
        for entry in document.entries() {
            let value = placeholders::resolve(&entry.value, &|_| None);
            file.placeholders.extend((value != *entry.value).then(|| entry.origin.clone()));
            file.plain.push(entry.with_value(&value));
        }
        if is_plain {
            file.notes.extend(doubt(&document, &file.plain));
            file.notes.extend(hidden.map(|hidden| note(Kind::Unread, &hidden.place, hidden.why)));
            // A client's own name for a setting may be a mistake in a Java client's file. It gets a note instead.
            let has_own_name = |client: &Client| {
                client.own_names().any(|(own, java)| !same_name(own, java) && file.plain.iter().any(|one| one.is(own)))
            };
            file.client = applications.first().map(|application| application.client).filter(|one| !has_own_name(one));
            if file.plain.iter().any(|entry| entry.key.starts_with("spring.")) {
                // Other libraries also have keys such as `retries`.
                let is_own =
                    |entry: &Entry| !entry.key.starts_with("spring.") && entry.key.to_lowercase().contains("kafka");
                file.plain.retain(|entry| is_own(entry) || entry.resembles(ACKS) || is_of_brokers(entry));
            }
            return Ok(file);
        }
        file.plain.retain(|entry| is_of_brokers(entry) && topics.is_empty() && !applications.is_empty());
        let unread =
            unread.into_iter().chain(repository.unread).map(|unread| note(Kind::Unread, &unread.place, unread.why));
        file.notes.extend(unread.chain(ignored.into_iter().map(|(place, text)| note(Kind::Ignored, &place, text))));
        Ok(File { clusters, topics, applications, recognised: Some(document.place.clone()), ..file })
    }
}

pub(super) fn note(kind: Kind, place: &Place, text: impl Into<String>) -> Note {
    Note { kind, origin: Some(Origin::Line(place.clone(), String::new())), text: text.into() }
}

/// Why a file may not be a plain list of settings.
fn doubt(document: &Document, entries: &[Entry]) -> Option<Note> {
    let extension = document.name.rsplit_once('.').unwrap_or_default().1.to_ascii_lowercase();
    let is_other = OTHER_EXTENSIONS.contains(&&*extension) || document.error.is_some();
    let is_framework = entries.iter().any(|entry| FRAMEWORKS.iter().any(|prefix| entry.key.contains(prefix)));
    if is_other && !document.text.trim().is_empty() || is_framework {
        return Some(note(Kind::Unread, &document.place, "No settings of Kafka were recognised in this file."));
    }
    let lines: Vec<&str> = document.text.lines().collect();
    let is_no_setting = |entry: &&Entry| match document.format {
        Format::Properties => {
            let line = entry.place().and_then(|place| lines.get(place.line? - 1));
            line.is_some_and(|line| is_prose_or_code(line))
        }
        _ => entry.key.is_empty() && !entry.value.is_empty(),
    };
    let place = entries.iter().find(is_no_setting)?.place()?;
    Some(note(Kind::Unread, place, "This line does not have the form KEY=VALUE."))
}

/// Java also accepts a space as the separator, so it would parse a sentence as a key with a value.
fn is_prose_or_code(line: &str) -> bool {
    let key = line.split(['=', ':']).next().unwrap_or_default();
    let words: Vec<&str> = key.split_whitespace().collect();
    let is_go_option = key.trim_start().starts_with("kgo.");
    !is_go_option
        && (key.contains(['<', ';'])
            || key.contains("(\"")
            || words.len() > 2 && words.iter().take(1).all(|word| !word.contains('.')))
}

/// A cluster, a producer or a consumer that a file describes, and what its settings mean to the models.
pub(super) struct Candidate<'a, T> {
    pub(super) name: &'a str,
    pub(super) config: &'a Config,
    /// Whether the answers may depend on settings that the file does not show.
    pub(super) is_partial: bool,
    pub(super) meaning: T,
    pub(super) notes: Notes,
}

/// The weakest of the candidates, by `strength`. If they differ in meaning, a note says that the others were not used.
pub(super) fn weakest<T: PartialEq, S: Ord>(
    mut candidates: Vec<Candidate<'_, T>>,
    strength: impl Fn(&T) -> S,
    notes: &mut Notes,
) -> Option<T> {
    candidates.sort_by_key(|candidate| strength(&candidate.meaning));
    let mut candidates = candidates.into_iter();
    let mut chosen = candidates.next()?;
    let mut is_partial = chosen.is_partial;
    let mut others = Vec::new();
    for other in candidates {
        is_partial |= other.is_partial;
        others.extend((other.meaning != chosen.meaning).then(|| other.name.to_owned()));
    }
    let (name, place) = (abbreviated(&[chosen.name.to_owned()]), &chosen.config.place);
    if !others.is_empty() {
        let text = format!("The answers are for {name}, and not for {}. Choose with --select.", abbreviated(&others));
        notes.all.push(note(Kind::Unread, place, text));
    }
    if is_partial {
        notes.all.push(note(Kind::Unread, place, PARTIAL));
    }
    notes.all.append(&mut chosen.notes.all);
    notes.used.append(&mut chosen.notes.used);
    Some(chosen.meaning)
}

/// The items that these words of `--select` name. If they name none of them, all of them.
pub(super) fn selected<'a, T>(words: &[String], all: impl Iterator<Item = &'a T>, name: fn(&T) -> &str) -> Vec<&'a T> {
    let parts = |item: &'a T| name(item).split_once(" with profile").unwrap_or((name(item), ""));
    let count = |text: &str| words.iter().filter(|word| is_called(text, word)).count();
    let best = |mut all: Vec<&'a T>, matches: &dyn Fn(&'a T) -> usize| {
        let most = all.iter().map(|item| matches(item)).max();
        all.retain(|item| Some(matches(item)) == most);
        all
    };
    let whole = best(all.collect(), &|item| usize::from(words.iter().any(|word| word == name(item))));
    let subjects = best(whole, &|item| count(parts(item).0));
    let mut chosen = best(subjects.clone(), &|item| count(parts(item).1));
    // Readers list a channel under a profile only if that profile changes it. The others run in the profile too.
    let changed: HashSet<&str> = chosen.iter().map(|item| parts(item).0).collect();
    chosen.extend(subjects.into_iter().filter(|item| parts(item).1.is_empty() && !changed.contains(name(item))));
    chosen
}

/// Whether `word` is the name, or one of its words.
pub(super) fn is_called(name: &str, word: &str) -> bool {
    name == word || name.split([' ', '(', ')', ',']).any(|own| own == word && !own.is_empty())
}

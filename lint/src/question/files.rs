//! Reads the files that `guarantees` is given, with the readers of `lint`.
//!
//! A file that no reader recognises is a plain list of settings, for the role that its option names.

use std::path::Path;

use crate::found::{Application, Cluster, Config, Found, Topic};
use crate::repository::Repository;
use crate::settings::{Entry, Kind, Note, Notes, Origin, abbreviated};
use crate::source::{Document, Format, Place};
use crate::{placeholders, readers};

/// Extensions of files that hold prose or code. Java's properties parser would accept each of their lines as a key.
const OTHER_EXTENSIONS: [&str; 14] =
    ["adoc", "cs", "go", "html", "java", "js", "kt", "markdown", "md", "py", "rs", "rst", "ts", "xml"];

/// What one file holds.
#[derive(Default)]
pub(super) struct File {
    pub(super) clusters: Vec<Cluster>,
    pub(super) topics: Vec<Topic>,
    pub(super) applications: Vec<Application>,
    /// The entries of a plain list of settings.
    pub(super) plain: Vec<Entry>,
}

impl File {
    pub(super) fn read(path: Option<&Path>, notes: &mut Notes) -> anyhow::Result<File> {
        let Some(path) = path else { return Ok(File::default()) };
        let (mut repository, document) = Repository::of_file(path)?;
        let mut found = readers::read_tools(&mut repository);
        // A Compose file or a manifest may hold plain lists, but is not one itself.
        if found.configs().next().is_none() && found.unread.is_empty() && repository.documents().count() == 1 {
            return Ok(File { plain: plain(&document, notes), ..File::default() });
        }
        readers::read_the_rest(&repository, &mut found);
        let Found { clusters, topics, applications, unread, ignored, .. } = found;
        let unread =
            unread.into_iter().chain(repository.unread).map(|unread| note(Kind::Unread, &unread.place, unread.why));
        notes.all.extend(unread.chain(ignored.into_iter().map(|(place, text)| note(Kind::Ignored, &place, text))));
        Ok(File { clusters, topics, applications, plain: Vec::new() })
    }
}

fn note(kind: Kind, place: &Place, text: String) -> Note {
    Note { kind, origin: Some(Origin::Line(place.clone(), String::new())), text }
}

fn plain(document: &Document, notes: &mut Notes) -> Vec<Entry> {
    let as_properties;
    let document = match document.format {
        Format::Text => {
            as_properties = Document::of_file(Path::new(&*document.place.file), Format::Properties, &document.text);
            &as_properties
        }
        _ => document,
    };
    let (entries, lines): (_, Vec<&str>) = (document.entries(), document.text.lines().collect());
    let extension = document.name.rsplit('.').next().unwrap_or_default().to_ascii_lowercase();
    let is_no_setting = |entry: &&Entry| match document.format {
        Format::Properties => {
            let line = entry.place().and_then(|place| lines.get(place.line? - 1));
            line.is_some_and(|line| is_prose_or_code(line))
        }
        _ => entry.key.is_empty() && !entry.value.is_empty(),
    };
    let is_other =
        document.name.contains('.') && OTHER_EXTENSIONS.contains(&&*extension) || document.format == Format::Hcl;
    if (is_other || document.error.is_some()) && !document.text.trim().is_empty() {
        notes.all.push(note(Kind::Unread, &document.place, "No settings were recognised in this file.".to_owned()));
    } else if let Some(place) = entries.iter().find(is_no_setting).and_then(Entry::place) {
        notes.all.push(note(Kind::Unread, place, "This line does not have the form KEY=VALUE.".to_owned()));
    }
    let with_default = |entry: &Entry| entry.with_value(&placeholders::resolve(&entry.value, &|_| None));
    entries.iter().map(with_default).collect()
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
    let mut is_partial = chosen.config.is_partial;
    let mut others = Vec::new();
    for other in candidates {
        is_partial |= other.config.is_partial;
        others.extend((other.meaning != chosen.meaning).then(|| other.name.to_owned()));
    }
    let (name, place) = (abbreviated(&[chosen.name.to_owned()]), &chosen.config.place);
    if !others.is_empty() {
        let text = format!("The answers are for {name}, and not for {}. Choose with --select.", abbreviated(&others));
        notes.all.push(note(Kind::Unread, place, text));
    }
    if is_partial {
        notes.all.push(note(Kind::Unread, place, "The file shows only some of the settings.".to_owned()));
    }
    notes.all.append(&mut chosen.notes.all);
    notes.used.append(&mut chosen.notes.used);
    Some(chosen.meaning)
}

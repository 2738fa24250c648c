//! Looks up settings by name, and reports entries that seem to matter but were not understood.

use std::fmt;

use bellwether_java::text;

use crate::place::{Place, printable};
use crate::values::{Gap, Scalar};

/// Where a setting comes from.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Origin {
    /// A line of a file, and the key as it is written there.
    Line(Place, String),
    /// A default of this program, such as `SmallRye` or `Apache Kafka 3.9`.
    Default(String),
    /// An option, or a part of a running cluster, such as `--topic-config` or `broker 1`.
    Other(String),
}

impl fmt::Display for Origin {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Origin::Line(place, _) => write!(out, "{place}"),
            Origin::Default(owner) => write!(out, "the default of {owner}"),
            Origin::Other(source) => write!(out, "{source}"),
        }
    }
}

/// A setting, and where it comes from.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Entry {
    /// The line, default or option that gives the value.
    pub origin: Origin,
    /// Kafka's name for the setting if a reader has translated it, and otherwise the name in the file.
    pub key: String,
    /// The value, which a template or a placeholder may leave unknown.
    pub value: Scalar,
}

/// A value that its setting cannot have.
#[derive(Debug)]
pub(crate) struct Invalid {
    pub(crate) entry: Entry,
    /// Kafka's name for the setting.
    pub(crate) name: &'static str,
    pub(crate) expected: String,
}

impl fmt::Display for Invalid {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Invalid { entry, expected, .. } = self;
        if let Some(note) = entry.note_of_invalid_bytes() {
            return write!(out, "{note}");
        }
        write!(out, "{}", entry.note(&format!("is '{}', but must be {expected}", printable(entry.value.trim()))))
    }
}

impl std::error::Error for Invalid {}

/// The result of looking up settings.
pub(crate) type Checked<T> = Result<T, Box<Invalid>>;

impl Entry {
    pub(crate) fn at(place: &Place, key: &str, value: &str) -> Entry {
        Entry::of(place, key, Scalar::of(value))
    }

    pub(crate) fn of(place: &Place, key: &str, value: Scalar) -> Entry {
        Entry { origin: Origin::Line(place.clone(), key.to_owned()), key: key.to_owned(), value }
    }

    /// A default of a framework, an image, a chart or a service. A sentence calls it "the default of `owner`".
    pub(crate) fn default_of(owner: &str, key: &str, value: &str) -> Entry {
        Entry { origin: Origin::Default(owner.to_owned()), key: key.to_owned(), value: value.into() }
    }

    /// What a template may add here, if it decides the key.
    pub(crate) fn gap(&self) -> Option<Gap<'_>> {
        Gap::in_key(&self.key)
    }

    /// A setting that code decides, and that only warnings depend on. It is unread only if a guarantee is required.
    pub(crate) fn undecided(key: &str) -> Entry {
        Entry { origin: Origin::Other("code".to_owned()), key: key.to_owned(), value: Scalar::unknown("computed") }
    }

    /// The same entry under Kafka's name. Messages keep the key that the user wrote.
    pub(crate) fn renamed(&self, key: &str) -> Entry {
        Entry { key: key.to_owned(), ..self.clone() }
    }

    pub(crate) fn with_value(&self, value: &str) -> Entry {
        Entry { value: value.into(), ..self.clone() }
    }

    pub(crate) fn place(&self) -> Option<&Place> {
        if let Origin::Line(place, _) = &self.origin { Some(place) } else { None }
    }

    /// The key as the user wrote it.
    pub(crate) fn written_key(&self) -> &str {
        if let Origin::Line(_, key) = &self.origin { key } else { &self.key }
    }

    /// Whether the key is `name`, apart from letter case and punctuation.
    pub(crate) fn is(&self, name: &str) -> bool {
        same_name(&self.key, name)
    }

    /// Whether the key looks like `name`: misspelt, with a prefix, as a Java constant, or as a function call.
    pub(crate) fn resembles(&self, name: &str) -> bool {
        let key = self.key.split('(').next().unwrap_or_default().trim_end_matches("_CONFIG");
        let [all, name] = [key, name].map(|text| letters(text).collect::<String>());
        // No other Kafka setting contains the word "acks", so a match anywhere in the key counts.
        let word_ends = || key.match_indices(|c: char| !c.is_lowercase()).map(|(at, _)| at);
        let has_acks = || name == "acks" && word_ends().any(|end| ends_with_word(&key[..end], &name));
        is_typo(&all, &name) || ends_with_word(key, &name) || has_acks()
    }

    /// Whether the value refers to the setting `name`. A ConfigMap can hold a whole properties file in one value, and a
    /// container lists the names of its variables as values.
    pub(crate) fn mentions(&self, name: &str) -> bool {
        let name: String = letters(name).collect();
        let is_variable =
            self.key.contains("env[") && self.key.ends_with(".name") && ends_with_word(&self.value, &name);
        let mut keys = self.value.split_inclusive(['=', ':']).filter(|key| key.ends_with(['=', ':']));
        is_variable || keys.any(|key| ends_with_word(key, &name))
    }

    /// The value without quotes, in lower case.
    pub(crate) fn word(&self) -> String {
        self.value.trim().trim_matches(['"', '\'']).to_lowercase()
    }

    /// A message about this entry. It leaves out the value, which may be a secret.
    pub(crate) fn note(&self, rest: &str) -> Note {
        let text = format!("{} {rest}", printable(self.written_key()));
        Note { kind: Kind::Remark, origin: Some(self.origin.clone()), text }
    }

    /// The message for a value that is not valid text, with the remedy.
    pub(crate) fn note_of_invalid_bytes(&self) -> Option<Note> {
        let why = text::check_value(&self.value).err()?;
        Some(self.note(&format!("cannot be read, because {why}")))
    }
}

impl AsRef<str> for Entry {
    fn as_ref(&self) -> &str {
        &self.value
    }
}

fn letters(text: &str) -> impl Iterator<Item = char> {
    text.chars().filter(|c| c.is_alphanumeric()).map(|c| c.to_ascii_lowercase())
}

/// Whether two names differ only in letter case and punctuation.
pub(crate) fn same_name(one: &str, other: &str) -> bool {
    letters(one).eq(letters(other))
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Kind {
    Remark,
    /// The setting matters, but the models lack it.
    NotModelled,
    /// The setting probably has no effect where it stands, or in this spelling.
    Ignored,
    /// The key looks like a misspelling of a setting that matters.
    Misspelt,
    /// The entry was not read, and may change the answers.
    Unread,
}

/// A message for the user about how a setting was read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Note {
    pub(crate) kind: Kind,
    pub(crate) origin: Option<Origin>,
    pub(crate) text: String,
}

impl Note {
    pub(crate) fn of_kind(self, kind: Kind) -> Note {
        Note { kind, ..self }
    }

    pub(crate) fn may_change_answers(&self) -> bool {
        matches!(self.kind, Kind::Misspelt | Kind::Unread)
    }
}

impl fmt::Display for Note {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.origin {
            Some(Origin::Line(Place { file, line: Some(line) }, _)) => {
                write!(out, "{}: line {line}: ", printable(file))
            }
            Some(origin) => write!(out, "{origin}: "),
            None => Ok(()),
        }?;
        write!(out, "{}", self.text)
    }
}

/// How the settings were read.
#[derive(Default, Debug)]
pub(crate) struct Notes {
    pub(crate) all: Vec<Note>,
    /// The settings that the answers depend on, under Kafka's names. The list includes defaults.
    pub(crate) used: Vec<Entry>,
}

impl Notes {
    pub(crate) fn push(&mut self, text: String) {
        self.all.push(Note { kind: Kind::Remark, origin: None, text });
    }

    /// The entry in effect for a setting.
    pub(crate) fn source(&self, name: &str) -> Option<&Entry> {
        self.used.iter().rfind(|entry| entry.key == name)
    }
}

/// The entries of one source. If a name occurs several times, the last entry wins.
pub(crate) struct Settings {
    unread: Vec<Entry>,
    asked: Vec<&'static str>,
    notes: Notes,
    /// Whether a key is the name of a setting.
    is_name: fn(&str, &str) -> bool,
}

impl Settings {
    pub(crate) fn new(entries: Vec<Entry>) -> Settings {
        Settings { unread: entries, asked: Vec::new(), notes: Notes::default(), is_name: same_name }
    }

    /// For brokers and topics. Unlike clients they have one spelling, so `min.in.sync.replicas` is a misspelling.
    pub(crate) fn with_exact_names(entries: Vec<Entry>) -> Settings {
        Settings { is_name: |key, name| key == name, ..Settings::new(entries) }
    }

    fn take(&mut self, name: &'static str) -> Option<Entry> {
        self.asked.push(name);
        let entry = self.unread.extract_if(.., |entry| (self.is_name)(&entry.key, name)).last()?;
        if entry.key != name {
            let note = entry.note(&format!("is read as {name}. Check that it takes effect in this spelling."));
            self.notes.all.push(note.of_kind(Kind::Ignored));
        }
        Some(entry)
    }

    pub(crate) fn get(&mut self, name: &'static str) -> Option<Entry> {
        let entry = self.take(name)?;
        self.notes.used.push(entry.renamed(name));
        Some(entry)
    }

    /// Like [`Settings::get`], but leaves the setting unread unless its value begins with `prefix`.
    pub(crate) fn get_with_prefix(&mut self, name: &'static str, prefix: &str) -> Option<Entry> {
        let last = self.unread.iter().rfind(|entry| (self.is_name)(&entry.key, name))?;
        if last.word().starts_with(prefix) { self.get(name) } else { None }
    }

    pub(crate) fn choice<T: Copy>(&mut self, name: &'static str, choices: &[(&str, T)]) -> Checked<Option<T>> {
        let Some(entry) = self.get(name) else { return Ok(None) };
        let chosen = choices
            .iter()
            .find(|(word, _)| entry.value.is_known() && *word == entry.word())
            .map(|(_, meaning)| Some(*meaning));
        let words: Vec<&str> = choices.iter().map(|(word, _)| *word).collect();
        chosen.ok_or_else(|| Box::new(Invalid { entry, name, expected: format!("one of {}", words.join(", ")) }))
    }

    pub(crate) fn switch(&mut self, name: &'static str) -> Checked<Option<bool>> {
        self.choice(name, &[("true", true), ("false", false)])
    }

    pub(crate) fn number(&mut self, name: &'static str, least: u32) -> Checked<Option<u32>> {
        let Some(entry) = self.get(name) else { return Ok(None) };
        let number = match entry.word().as_str() {
            "inf" | "infinity" => Some(u32::MAX),
            word => word.parse::<u64>().ok().map(|number| u32::try_from(number).unwrap_or(u32::MAX)),
        };
        let number = number.filter(|number| entry.value.is_known() && *number >= least).map(Some);
        number.ok_or_else(|| Box::new(Invalid { entry, name, expected: format!("a number of at least {least}") }))
    }

    /// Records that a setting has this default of `owner`, unless it was found among the entries.
    pub(crate) fn assume(&mut self, owner: &str, name: &str, value: &str) {
        if self.notes.source(name).is_none() {
            self.notes.used.push(Entry::default_of(owner, name, value));
        }
    }

    /// Adds the note `why` if the setting `name`, which the models do not cover, has a value for which `matters` is
    /// true.
    pub(crate) fn warn(&mut self, name: &'static str, matters: fn(&str) -> bool, kind: Kind, why: &str) {
        let entry = self.take(name).filter(|entry| matters(&entry.word()));
        self.notes.all.extend(entry.iter().map(|entry| entry.note(why).of_kind(kind)));
    }

    /// Moves the collected notes to `notes`, and adds a note for each unused entry that looks like a mistake.
    ///
    /// `foreign` lists settings that belong to something else, each with its owner and the kind of its note. Those of
    /// the kind `Unread` are other clients' names for the settings that were looked up.
    pub(crate) fn finish(mut self, foreign: &[(&str, String, Kind)], notes: &mut Notes) {
        notes.all.append(&mut self.notes.all);
        notes.used.append(&mut self.notes.used);
        let spellings = foreign.iter().filter(|(.., kind)| *kind == Kind::Unread).map(|(name, ..)| *name);
        let names: Vec<&str> = self.asked.iter().copied().chain(spellings).collect();
        for entry in &self.unread {
            let (text, kind) = if let Some((_, owner, kind)) = foreign.iter().find(|(name, ..)| entry.is(name)) {
                (format!("was not used: it is a setting of {owner}."), *kind)
            } else if let Some(name) = names.iter().find(|name| entry.resembles(name)) {
                let [key, known] = [&entry.key, *name].map(|text| letters(text).collect::<String>());
                let kind = if is_typo(&key, &known) { Kind::Misspelt } else { Kind::Unread };
                (format!("was not understood. Do you mean {name}?"), kind)
            } else if let Some(name) = names.iter().find(|name| entry.mentions(name)) {
                (format!("was not understood: its value seems to set {name}."), Kind::Unread)
            } else {
                continue;
            };
            notes.all.push(entry.note(&text).of_kind(kind));
        }
    }
}

fn is_typo(key: &str, known: &str) -> bool {
    let most = if known.len() > 8 { 2 } else { 1 };
    key.len().abs_diff(known.len()) <= most && strsim::osa_distance(key, known) <= most
}

/// Whether `text` ends with `word` as a separate word, as `KAFKA_ACKS` and `producerAcks` end with `acks`. Punctuation
/// or a capital letter starts a word.
fn ends_with_word(text: &str, word: &str) -> bool {
    let mut backwards = text.char_indices().rev().filter(|(_, c)| c.is_alphanumeric());
    let mut start = text.len();
    for wanted in word.chars().rev() {
        match backwards.next() {
            Some((at, c)) if c.to_ascii_lowercase() == wanted => start = at,
            _ => return false,
        }
    }
    let (before, word) = text.split_at(start);
    !before.ends_with(char::is_alphanumeric)
        || before.ends_with(char::is_lowercase) && word.starts_with(char::is_uppercase)
}

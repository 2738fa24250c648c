//! Looks up settings by name, and reports entries that seem to matter but were not understood.

pub mod client;
pub mod file;

use anyhow::anyhow;

/// A message quotes at most this many characters of a user's text.
const MAX_QUOTED: usize = 250;

/// A setting as a user gave it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Entry {
    /// Where the setting comes from, such as `server.properties: line 3`.
    pub place: String,
    pub key: String,
    pub value: String,
}

impl Entry {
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
        let is_variable = self.key.ends_with("env.name") && ends_with_word(&self.value, &name);
        let mut keys = self.value.split_inclusive(['=', ':']).filter(|key| key.ends_with(['=', ':']));
        is_variable || keys.any(|key| ends_with_word(key, &name))
    }

    /// The value without quotes, in lower case.
    pub(crate) fn word(&self) -> String {
        self.value.trim().trim_matches(['"', '\'']).to_lowercase()
    }

    /// A message that begins with the place and the key. It leaves out the value, which may be a secret.
    pub(crate) fn note(&self, rest: &str) -> String {
        format!("{}: {} {rest}", self.place, printable(&self.key))
    }

    pub(crate) fn invalid(&self, expected: &str) -> anyhow::Error {
        anyhow!(self.note(&format!("is '{}', but must be {expected}", printable(self.value.trim()))))
    }
}

fn letters(text: &str) -> impl Iterator<Item = char> {
    text.chars().filter(|c| c.is_alphanumeric()).map(|c| c.to_ascii_lowercase())
}

/// Whether two names differ only in letter case and punctuation.
pub(crate) fn same_name(one: &str, other: &str) -> bool {
    letters(one).eq(letters(other))
}

/// The default of one of Spring's placeholders, such as `${ACKS:all}`.
fn placeholder_default(value: &str) -> Option<&str> {
    let (_, default) = value.trim().strip_prefix("${")?.strip_suffix('}')?.split_once(':')?;
    Some(default)
}

/// Makes a user's text safe for a terminal: shortens it, and escapes control characters.
pub fn printable(text: &str) -> String {
    let shown = |c: char| if c.is_control() { c.escape_default().to_string() } else { c.to_string() };
    let more = if text.chars().nth(MAX_QUOTED).is_some() { "…" } else { "" };
    text.chars().take(MAX_QUOTED).map(shown).collect::<String>() + more
}

/// The first few names, and how many more there are.
pub fn abbreviated(names: &[String]) -> String {
    let first: Vec<String> = names.iter().take(5).map(|name| printable(name)).collect();
    match names.len() - first.len() {
        0 => first.join(", "),
        more => format!("{} and {more} more", first.join(", ")),
    }
}

/// Messages for the user about how the settings were read.
#[derive(Default, Debug)]
pub(crate) struct Notes {
    pub(crate) all: Vec<String>,
    /// The notes about settings that were not read and may change the answers.
    pub(crate) unread: Vec<String>,
}

impl Notes {
    pub(crate) fn push(&mut self, note: String) {
        self.all.push(note);
    }

    pub(crate) fn push_unread(&mut self, note: String) {
        self.all.push(note.clone());
        self.unread.push(note);
    }
}

/// The entries of one source. If a name occurs several times, the last entry wins.
pub(crate) struct Settings {
    unread: Vec<Entry>,
    asked: Vec<&'static str>,
    notes: Vec<String>,
}

impl Settings {
    pub(crate) fn new(entries: Vec<Entry>) -> Settings {
        Settings { unread: entries, asked: Vec::new(), notes: Vec::new() }
    }

    pub(crate) fn get(&mut self, name: &'static str) -> Option<Entry> {
        self.asked.push(name);
        let mut entry = self.unread.extract_if(.., |entry| entry.is(name)).last()?;
        if let Some(default) = placeholder_default(&entry.value).map(str::to_owned) {
            self.notes.push(entry.note("is a placeholder, whose default was used."));
            entry.value = default;
        }
        if entry.key != name {
            self.notes.push(entry.note(&format!("is read as {name}. Check that it takes effect in this spelling.")));
        }
        Some(entry)
    }

    pub(crate) fn choice<T: Copy>(&mut self, name: &'static str, choices: &[(&str, T)]) -> anyhow::Result<Option<T>> {
        let Some(entry) = self.get(name) else { return Ok(None) };
        let chosen = choices.iter().find(|(word, _)| *word == entry.word()).map(|(_, meaning)| Some(*meaning));
        let words: Vec<&str> = choices.iter().map(|(word, _)| *word).collect();
        chosen.ok_or_else(|| entry.invalid(&format!("one of {}", words.join(", "))))
    }

    pub(crate) fn switch(&mut self, name: &'static str) -> anyhow::Result<Option<bool>> {
        self.choice(name, &[("true", true), ("false", false)])
    }

    pub(crate) fn number(&mut self, name: &'static str, least: u32) -> anyhow::Result<Option<u32>> {
        let Some(entry) = self.get(name) else { return Ok(None) };
        let number = match entry.word().as_str() {
            "inf" | "infinity" => Some(u32::MAX),
            word => word.parse::<u64>().ok().map(|number| u32::try_from(number).unwrap_or(u32::MAX)),
        };
        let number = number.filter(|number| *number >= least).map(Some);
        number.ok_or_else(|| entry.invalid(&format!("a number of at least {least}")))
    }

    /// Adds the note `why` if the setting `name`, which the models do not cover, has a value for which `matters` is
    /// true. Returns whether the note was added.
    pub(crate) fn warn(&mut self, name: &'static str, matters: fn(&str) -> bool, why: &str) -> bool {
        let entry = self.get(name).filter(|entry| matters(&entry.word()));
        self.notes.extend(entry.iter().map(|entry| entry.note(why)));
        entry.is_some()
    }

    /// Moves the collected notes to `notes`, and adds a note for each unused entry that looks like a mistake.
    ///
    /// `misplaced` lists settings that belong in another file. `spellings` lists other clients' names for the settings
    /// that were looked up. Each name comes with a description of the component or client that the setting belongs to.
    pub(crate) fn finish(self, misplaced: &[(&str, String)], spellings: &[(&str, String)], notes: &mut Notes) {
        notes.all.extend(self.notes);
        let owner = |of: &[(&str, String)], entry: &Entry| {
            let (_, owner) = of.iter().find(|(name, _)| entry.is(name))?;
            Some(entry.note(&format!("was not used: it is a setting of {owner}.")))
        };
        let names = || self.asked.iter().copied().chain(spellings.iter().map(|(name, _)| *name));
        for entry in &self.unread {
            if let Some(note) = owner(misplaced, entry) {
                notes.push(note);
            } else if let Some(note) = owner(spellings, entry) {
                notes.push_unread(note);
            } else if let Some(name) = names().find(|name| entry.resembles(name)) {
                notes.push_unread(entry.note(&format!("was not understood. Do you mean {name}?")));
            } else if let Some(name) = names().find(|name| entry.mentions(name)) {
                notes.push_unread(entry.note(&format!("was not understood: its value seems to set {name}.")));
            }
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

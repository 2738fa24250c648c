//! Looks up the settings that a command depends on, and names those that seem to matter but were not understood.

pub(crate) mod client;
pub(crate) mod file;

use std::collections::HashMap;

use anyhow::anyhow;

/// The most characters of a user's text that a message repeats.
const MOST_SHOWN: usize = 250;

/// A setting as a user gave it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Entry {
    /// Where it stands: `server.properties: line 3`.
    pub(crate) place: String,
    pub(crate) key: String,
    pub(crate) value: String,
}

impl Entry {
    pub(crate) fn is(&self, name: &str) -> bool {
        same_name(&self.key, name)
    }

    /// Its value without quotes, in lower case.
    pub(crate) fn word(&self) -> String {
        self.value.trim().trim_matches(['"', '\'']).to_lowercase()
    }

    /// A sentence about it, which begins with its key. It never has the value, which may be a secret.
    pub(crate) fn note(&self, rest: &str) -> String {
        format!("{}: {} {rest}", self.place, printable(&self.key))
    }

    pub(crate) fn wrong(&self, expected: &str) -> anyhow::Error {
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

/// A user's text for a terminal: short, and without control characters.
pub(crate) fn printable(text: &str) -> String {
    let shown = |c: char| if c.is_control() { c.escape_default().to_string() } else { c.to_string() };
    let more = if text.chars().nth(MOST_SHOWN).is_some() { "…" } else { "" };
    text.chars().take(MOST_SHOWN).map(shown).collect::<String>() + more
}

/// The entries of one source. Of several with the same name, the last counts.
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
        chosen.ok_or_else(|| entry.wrong(&format!("one of {}", words.join(", "))))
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
        number.ok_or_else(|| entry.wrong(&format!("a number of at least {least}")))
    }

    /// Notes a setting that the models do not know, if it has a value that matters. Returns whether it has.
    pub(crate) fn warn(&mut self, name: &'static str, matters: fn(&str) -> bool, why: &str) -> bool {
        let entry = self.get(name).filter(|entry| matters(&entry.word()));
        self.notes.extend(entry.iter().map(|entry| entry.note(why)));
        entry.is_some()
    }

    /// Returns the notes. `misplaced` has names that belong elsewhere, each with its owner.
    pub(crate) fn finish(mut self, misplaced: &[(&str, String)]) -> Vec<String> {
        let asked: Vec<(&str, String)> = self.asked.iter().map(|name| (*name, letters(name).collect())).collect();
        let owners: HashMap<String, &String> =
            misplaced.iter().rev().map(|(name, owner)| (letters(name).collect(), owner)).collect();
        for entry in &self.unread {
            let key: String = letters(&entry.key).collect();
            let is_near = |known: &str| is_typo(&key, known) || key.ends_with(known) && has_prefix(&entry.key, known);
            if let Some(owner) = owners.get(&key) {
                self.notes.push(entry.note(&format!("was not used: it is a setting of {owner}.")));
            } else if let Some((name, _)) = asked.iter().find(|(_, known)| is_near(known)) {
                self.notes.push(entry.note(&format!("was not understood. Do you mean {name}?")));
            }
        }
        self.notes
    }
}

fn is_typo(key: &str, known: &str) -> bool {
    let most = if known.len() > 8 { 2 } else { 1 };
    key.len().abs_diff(known.len()) <= most && strsim::osa_distance(key, known) <= most
}

/// Whether punctuation precedes the last letters of a key, as in the names of environment variables and frameworks.
fn has_prefix(key: &str, last_letters: &str) -> bool {
    let start = key.char_indices().rev().filter(|(_, c)| c.is_alphanumeric()).nth(last_letters.len() - 1);
    start.is_some_and(|(start, _)| key[..start].ends_with(|c: char| !c.is_alphanumeric()))
}

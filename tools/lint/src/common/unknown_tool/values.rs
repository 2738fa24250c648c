//! Resolves and translates values in a document whose tool is unknown.

use std::collections::HashMap;
use std::sync::Arc;

use super::keys::{listed, split_last, words_of};
use crate::clients::{ACKS, RESET};
use crate::repository::Repository;
use crate::settings::{Entry, same_name};
use crate::source::{Document, Format, Node};
use crate::values::placeholders;

/// How many references are followed. This stops cycles.
const MAX_STEPS: usize = 8;
/// Words that declare a setting or leave it unset.
const NO_VALUES: &str = "null nil string str int integer number long short bool boolean optional any list map object";

type Values = &'static [&'static str];

/// Each setting's values in the Java client, and the words that other programs have for them.
const VOCABULARIES: [(&str, Values, &[Values]); 2] = [
    (
        ACKS,
        &["0", "1", "all"],
        &[
            &["none", "leader", "all"],
            &["none", "one", "all"],
            &["none", "local", "all"],
            &["zero", "one", "all"],
            &["NoResponse", "WaitForLocal", "WaitForAll"],
            &["no_response", "wait_for_local", "wait_for_all"],
            &["NoAck", "LeaderAck", "AllISRAcks"],
            &["RequireNone", "RequireOne", "RequireAll"],
        ],
    ),
    (
        RESET,
        &["earliest", "latest", "none"],
        &[
            &["earliest", "latest", "error"],
            &["smallest", "largest", "error"],
            &["beginning", "end", "error"],
            &["oldest", "newest", "none"],
        ],
    ),
];

/// Whether the value can set something, unlike prose, the name of a type or the name of a variable.
pub(crate) fn is_value(entry: &Entry) -> bool {
    // In a properties file, a comment after a value is part of the value. The judge reports that.
    let value = entry.value.split(" #").next().unwrap_or_default().trim().trim_matches(['"', '\'']);
    let words = words_of(value);
    let names_setting =
        ["ack", "replica", "offset", "idempoten", "commit", "isolation", "retries", "flight", "unclean"]
            .iter()
            .any(|stem| words.iter().any(|word| word.starts_with(stem) && word != "committed"));
    let is_word = !value.is_empty() && value.bytes().all(|byte| byte.is_ascii_graphic());
    let is_name = names_setting && !value.contains(['.', '(']) && vocabulary(ACKS, value).is_none();
    !placeholders::is_optional(value)
        && (!entry.value.is_known()
            || is_word && !is_name && !words.first().is_some_and(|word| listed(NO_VALUES, word)))
}

/// The pairs of Java's value and the user's value in the vocabulary that has `value`, and Java's value for it.
fn vocabulary(name: &str, value: &str) -> Option<(Vec<(&'static str, String)>, &'static str)> {
    let (_, java, rows) = VOCABULARIES.iter().find(|(own, ..)| *own == name)?;
    // Go and C# put a package or a type before the word, and Ruby a colon.
    let value = value.trim_end_matches("()").rsplit(['.', ':']).next().unwrap_or_default();
    let find = |same: fn(&str, &str) -> bool| {
        rows.iter().find_map(|row| Some((*row, row.iter().position(|word| same(word, value))?)))
    };
    let (row, nth) = find(|one, other| one == other).or_else(|| find(same_name))?;
    let cased = |word: &str| match value.chars().filter(char::is_ascii_uppercase).count() {
        0 => word.to_ascii_lowercase(),
        _ if !value.contains(char::is_lowercase) => word.to_ascii_uppercase(),
        _ => word[..1].to_ascii_uppercase() + &word[1..],
    };
    Some((java.iter().copied().zip(row.iter().map(|word| cased(word))).collect(), java[nth]))
}

/// The entry with Java's value, if its meaning is certain. Also how the same program writes Java's other values.
pub(crate) fn translated(entry: &Entry) -> (Entry, Vec<(&'static str, String)>) {
    match vocabulary(&entry.key, entry.value.trim().trim_matches(['"', '\''])).filter(|_| entry.value.is_known()) {
        Some((pairs, value)) => (entry.with_value(value), pairs),
        // Programs that call the setting `required_acks` mostly take only numbers.
        None if entry.key == ACKS && entry.written_key().to_ascii_lowercase().contains("required") => {
            (entry.clone(), vec![("all", "-1".to_owned())])
        }
        None => (entry.clone(), Vec::new()),
    }
}

/// Resolves values that are one placeholder: `${NAME:DEFAULT}`, `${NAME:-DEFAULT}`, `$NAME` or `{{ NAME }}`.
pub(crate) struct Resolver<'a> {
    /// `None` if a name has several values.
    names: HashMap<&'a str, Option<&'a Entry>>,
    /// The variables with which Compose fills its file.
    compose: HashMap<String, Entry>,
    /// Whether `${NAME:-1}` means 1, as in a shell, or -1, as in Spring. `None` if the document does not show it.
    is_shell: Option<bool>,
}

/// What a document's placeholders depend on, besides its entries.
pub(crate) struct Surroundings {
    env_file: Option<Arc<Document>>,
    is_shell: Option<bool>,
}

impl Surroundings {
    pub(crate) fn of(repository: &Repository, document: &Document) -> Surroundings {
        let has_image = |(_, service): &(String, Node)| service.get("image").or(service.get("build")).is_some();
        let services = document.parts.first().and_then(|part| part.get("services"));
        let is_compose = services.is_some_and(|services| services.fields().iter().any(has_image));
        let env_file = is_compose.then(|| repository.load(&document.folder.join(".env"), Format::Variables));
        let is_shell = is_compose
            || document.format == Format::Variables
            || document.name.to_ascii_lowercase().contains("dockerfile");
        let shown =
            placeholders::is_of_shell(&document.text).or(document.name.starts_with("application").then_some(false));
        Surroundings { env_file: env_file.and_then(Result::ok).flatten(), is_shell: is_shell.then_some(true).or(shown) }
    }
}

impl<'a> Resolver<'a> {
    pub(crate) fn new(surroundings: &Surroundings, entries: &'a [Entry]) -> Self {
        let mut names: HashMap<&str, Option<&Entry>> = HashMap::new();
        for entry in entries {
            let variable = Some(split_last(&entry.key).1).filter(|last| !last.contains(char::is_lowercase));
            for name in [entry.key.as_str()].into_iter().chain(variable) {
                let known = names.entry(name).or_insert(Some(entry));
                *known = known.filter(|known| known.value == entry.value);
            }
        }
        let variables = surroundings.env_file.iter().flat_map(|file| file.entries());
        let compose = variables.map(|entry| (entry.key.clone(), entry)).collect();
        Resolver { names, compose, is_shell: surroundings.is_shell }
    }

    /// The entry under the key `name`, at the line that holds its value.
    pub(crate) fn resolved(&self, entry: &Entry, name: &str) -> Entry {
        let next = |entry: &Entry| self.step(entry);
        let last = std::iter::successors(Some(entry.clone()), next).take(MAX_STEPS).last();
        last.as_ref().unwrap_or(entry).renamed(name)
    }

    fn step(&self, entry: &Entry) -> Option<Entry> {
        let (name, default) = placeholders::reference(entry.value.trim().trim_matches(['"', '\'']))?;
        let outside = self.compose.get(name).filter(|_| !placeholders::is_escaped(&entry.value));
        let known = outside.map(Some).or(self.names.get(name).copied());
        if let Some(known) = known.filter(|known| known.is_none_or(|known| known.origin != entry.origin)) {
            return known.cloned();
        }
        let is_shell = entry.written_key().starts_with("--").then_some(true).or(self.is_shell);
        Some(entry.with_value(placeholders::default_value(default?, is_shell)?))
    }
}

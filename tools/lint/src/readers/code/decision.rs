//! Decides the value of a setting: it is known only if each of its sources was read, and all of them agree.

use std::cell::OnceCell;
use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};

use super::flow::{Outcome, Outcomes};
use super::keys::Key;
use super::mentions;
use super::stages::Stages;
use crate::clients::{ACKS, IDEMPOTENCE};
use crate::common::unknown_tool::keys::before;
use crate::place::{Place, printable};
use crate::repository::Repository;
use crate::settings::{Entry, same_name};

/// More different values than this decide nothing that fewer would not.
const MAX_VALUES: usize = 8;
/// The most options that are looked up in the files. Any other has an unknown value.
const MAX_OPTIONS: usize = 256;

/// The values that a setting may have.
#[derive(Clone, Default)]
pub(super) struct Candidates {
    /// Each value once, with Java's name and the first line that has it.
    pub(super) values: Vec<Entry>,
    pub(super) may_be_unset: bool,
    /// Whether all of the values are from code that may belong to another client. Such a line is not blamed.
    pub(super) are_of_others: bool,
    /// A line whose value is not known.
    pub(super) unknown: Option<Place>,
    /// The end of a sentence about a source that was not read, and that may give any value.
    pub(super) unread: Option<String>,
}

impl Candidates {
    fn push(&mut self, entry: Entry) {
        let word = |entry: &Entry| {
            Some(entry.word()).filter(|word| entry.key != ACKS || word != "-1").unwrap_or("all".to_owned())
        };
        if !entry.value.is_known() {
            self.unknown = self.unknown.take().or(entry.place().cloned());
        } else if self.values.len() < MAX_VALUES && self.values.iter().all(|other| word(other) != word(&entry)) {
            self.values.push(entry);
        }
    }

    /// Adds the values of a line that may or may not apply.
    pub(super) fn add(&mut self, other: &Candidates) {
        other.values.iter().for_each(|entry| self.push(entry.clone()));
        self.unknown = self.unknown.take().or(other.unknown.clone());
        self.unread = self.unread.take().or(other.unread.clone());
    }

    /// For acks: whether a line may set anything but `all`.
    pub(super) fn may_be_below_all(&self) -> bool {
        let is_all = |entry: &Entry| ["all", "-1"].contains(&&*entry.word());
        self.unknown.is_some() || self.unread.is_some() || !self.values.iter().all(is_all)
    }

    /// Whether every path sets it to this value.
    pub(super) fn is_always(&self, word: &str) -> bool {
        let is_read = self.unknown.is_none() && self.unread.is_none() && !self.may_be_unset;
        is_read && matches!(&self.values[..], [only] if only.word() == word)
    }

    /// Why neither a pass nor the default is certain. A line that sets a weak acks is to blame whatever else there is.
    pub(super) fn unread_source(&self) -> Option<&str> {
        let is_weak = |entry: &Entry| entry.key == ACKS && ["0", "1"].contains(&&*entry.word());
        let has_weak_line = !self.may_be_unset && self.values.iter().any(is_weak);
        self.unread.as_deref().filter(|_| !has_weak_line)
    }

    /// For acks: each value below `all`, and `unset` if the default may apply.
    pub(super) fn weak_values(&self) -> Vec<String> {
        let weak = self.values.iter().map(Entry::word).filter(|word| word == "0" || word == "1");
        weak.chain(self.may_be_unset.then(|| "unset".to_owned())).collect()
    }

    /// The line that gives the value, or `None` for the default. The error ends a sentence that stands at `at`.
    pub(super) fn decide(
        mut self,
        default: impl FnOnce() -> Option<Entry>,
        at: &Place,
    ) -> Result<Option<Entry>, String> {
        if let Some(why) = self.unread_source() {
            return Err(why.to_owned());
        }
        if let Some(place) = self.unknown {
            let source = if place == *at { String::new() } else { format!(": it comes from {place}") };
            return Err(format!("cannot be resolved from the files{source}"));
        }
        if self.values.is_empty() {
            return Ok(None);
        }
        let default = self.may_be_unset.then(default).flatten();
        let lacks_default = self.may_be_unset && default.is_none();
        if let Some(default) = default {
            self.push(default);
        }
        if self.values.len() == 1 && !lacks_default {
            return Ok(self.values.pop().filter(|_| !(self.may_be_unset && self.are_of_others)));
        }
        let all = self.values.iter().map(|entry| format!("{} ({})", printable(&entry.value), entry.origin));
        let all: Vec<String> = all.chain(lacks_default.then(|| "unset".to_owned())).collect();
        Err(format!("may be {}", all.join(" or ")))
    }
}

/// The values that the files give to one option.
#[derive(Default)]
pub(super) struct InFiles {
    pub(super) all: Candidates,
    /// The values in each service's own files, by its folder.
    by_service: HashMap<PathBuf, Candidates>,
}

impl InFiles {
    /// The values for the code in these files: those in the folders above it. `None` if only other services set any.
    pub(super) fn of_service(&self, code: &[&Path]) -> Option<Candidates> {
        let mut own = code.iter().flat_map(|file| file.ancestors()).filter_map(|folder| self.by_service.get(folder));
        let mut all = own.next()?.clone();
        own.for_each(|more| all.add(more));
        Some(all)
    }
}

/// What the files of settings say about the options of a program.
pub(super) struct Options<'a> {
    repository: &'a Repository,
    /// The folders with a project or a producer in or below them. A file belongs to the nearest one above it.
    services: HashSet<PathBuf>,
    by_setting: HashMap<&'static str, Vec<Entry>>,
    by_option: HashMap<(&'static str, String), InFiles>,
    stages: OnceCell<Stages<'a>>,
}

impl<'a> Options<'a> {
    pub(super) fn of(repository: &'a Repository, services: HashSet<PathBuf>) -> Self {
        Options { repository, services, by_setting: HashMap::new(), by_option: HashMap::new(), stages: OnceCell::new() }
    }

    /// The values of the keys that are named after a setting and end like `option`, which may be empty.
    pub(super) fn values(&mut self, key: &Key, option: &str) -> &InFiles {
        let all = self.by_setting.entry(key.name).or_insert_with(|| mentions::in_files(self.repository, key));
        self.by_option.entry((key.name, option.to_owned())).or_insert_with(|| {
            // Brokers and Connect have such keys for their internal topics.
            let is_internal = |start: &str| {
                ["offsets.topic", "state.log", "storage", "state.topic", "default"]
                    .iter()
                    .any(|end| before(start, end).is_some())
            };
            let fits = |entry: &&Entry| {
                option.is_empty()
                    || same_name(&entry.key, option)
                    || before(&entry.key, option).is_some_and(|start| key.name == ACKS || !is_internal(start))
            };
            let mut in_files = InFiles::default();
            let has_other_name = key.has_options() && !option.is_empty() && !key.is_named_in(option);
            let all = if has_other_name { &mentions::of_option(self.repository, key, option) } else { &*all };
            for entry in all.iter().filter(fits) {
                let file = Path::new(entry.place().map_or("", |place| &*place.file));
                let service = file.ancestors().find(|folder| self.services.contains(*folder));
                let of_service = in_files.by_service.entry(service.unwrap_or(Path::new("")).to_owned()).or_default();
                of_service.push(entry.renamed(key.name));
                in_files.all.push(entry.renamed(key.name));
            }
            in_files
        })
    }

    /// The values of these outcomes for the client in `file`, apart from what an open source may add.
    pub(super) fn candidates(&mut self, key: &Key, outcomes: &Outcomes<'_>, file: &Path) -> Candidates {
        let mut all = Candidates::default();
        let has_fallback = outcomes.0.iter().any(|outcome| matches!(outcome, Outcome::Unset | Outcome::Value(..)));
        for outcome in &outcomes.0 {
            match outcome {
                Outcome::Unset => all.may_be_unset = true,
                Outcome::Elsewhere(_) | Outcome::Framework | Outcome::File(_) => {}
                Outcome::Unknown(token) => all.unknown = all.unknown.or(Some(token.place())),
                Outcome::Value(text, token) => {
                    let entry = Entry::at(&token.place(), key.own_name().unwrap_or(key.name), text);
                    all.push(key.client.translate(entry).renamed(key.name));
                }
                Outcome::Option { token, .. } if self.by_option.len() >= MAX_OPTIONS => {
                    all.unknown = all.unknown.or(Some(token.place()))
                }
                Outcome::Option { name, token, has_default } => {
                    let in_files = self.values(key, name);
                    // Another service's value is only a guess. It can cast doubt on a default, but decides nothing.
                    let code = [file, token.file.path()];
                    let own = in_files.of_service(&code);
                    all.add(own.as_ref().unwrap_or(&in_files.all));
                    let is_of_producer = [ACKS, IDEMPOTENCE].contains(&key.name);
                    if *has_default && (has_fallback || !is_of_producer) {
                        continue;
                    }
                    if own.is_none_or(|own| own.values.is_empty()) {
                        all.unknown = all.unknown.or(Some(token.place()));
                    } else if is_of_producer && all.unread.is_none() {
                        let stages = self.stages.get_or_init(|| Stages::of(self.repository, &self.services));
                        all.unread = stages.gap(name, &code);
                    }
                }
            }
        }
        all
    }
}

//! A container's variables, and the references to variables that Compose, Kubernetes and the shell resolve.

use std::collections::{HashMap, HashSet};

use crate::place::Place;
use crate::settings::{Entry, Origin};
use crate::source::{Node, Value};
use crate::values::Scalar;
pub(super) use crate::values::placeholders::is_name;
use crate::values::placeholders::{self, KUBERNETES, Lookup};

/// The size limit of one container's variables. Linux allows a process less than this.
const MAX_SIZE: usize = 4 << 20;

/// The key of an entry is the variable's name. Its origin is the line that holds the value, with that line's key.
#[derive(Clone, Default)]
pub(super) struct Variables {
    /// Each variable, and the line that has its name.
    entries: Vec<(Entry, Option<Place>)>,
    positions: HashMap<String, usize>,
    replaced: Vec<Place>,
    size: usize,
}

impl Variables {
    /// The variables of a file, in which a value may refer to `outer` and to earlier lines.
    pub(super) fn of_file(entries: Vec<Entry>, outer: &Variables) -> Variables {
        let mut all = Variables::default();
        for entry in entries {
            let resolved = interpolate(&entry, &|name| outer.get(name).or(all.get(name)));
            all.set(&entry, resolved);
        }
        all
    }

    /// Adds or replaces a variable. `written` is its own line, and `resolved` has its value.
    pub(super) fn set(&mut self, written: &Entry, resolved: Entry) {
        self.size += size(&resolved);
        if self.is_full() {
            return;
        }
        let variable = (resolved.renamed(&written.key), written.place().cloned());
        match self.positions.get(&written.key) {
            Some(nth) => {
                let (old, place) = std::mem::replace(&mut self.entries[*nth], variable);
                // The same line may be set again, by a service that extends another.
                let new = &self.entries[*nth];
                let is_gone = |place: &Place| Some(place) != new.0.place() && Some(place) != new.1.as_ref();
                self.replaced.extend(old.place().cloned().into_iter().chain(place).filter(is_gone));
            }
            None => {
                self.positions.insert(written.key.clone(), self.entries.len());
                self.entries.push(variable);
            }
        }
    }

    /// Adds all variables of a file or a ConfigMap.
    pub(super) fn import<'a>(&mut self, prefix: &str, entries: impl IntoIterator<Item = &'a Entry>) {
        for entry in entries {
            if self.is_full() {
                break;
            }
            self.set(&entry.renamed(&format!("{prefix}{}", entry.key)), entry.clone());
        }
    }

    pub(super) fn get(&self, name: &str) -> Option<&Entry> {
        self.positions.get(name).map(|nth| &self.entries[*nth].0)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Entry> {
        self.entries.iter().map(|(entry, _)| entry)
    }

    /// Each variable, with the lines that hold its name and its value.
    pub(super) fn with_lines(&self) -> impl Iterator<Item = (&Entry, impl Iterator<Item = &Place>)> {
        self.entries.iter().map(|(entry, own)| (entry, own.iter().chain(entry.place())))
    }

    /// The variables for a document, which has only one key for each value. A value that stands under another key is
    /// therefore moved to the line with the variable's name, until `Found::move_to_holders` moves it back.
    pub(super) fn at_their_names(&self, unused: &mut HashSet<Place>) -> Vec<Entry> {
        let placed = |(entry, own): &(Entry, Option<Place>)| {
            let (Some(own), Some(holder)) = (own, entry.place()) else { return entry.clone() };
            let (kept, other) = if entry.written_key() == entry.key { (holder, own) } else { (own, holder) };
            unused.insert(other.clone());
            Entry::at(kept, &entry.key, &entry.value)
        };
        self.entries.iter().map(placed).collect()
    }

    /// Records that these variables were dropped, unless it has them from the same lines.
    pub(super) fn note_dropped(&mut self, variables: &[Entry]) {
        let is_gone = |old: &&Entry| self.get(&old.key).is_none_or(|kept| kept.origin != old.origin);
        let lines: Vec<Place> = variables.iter().filter(is_gone).filter_map(Entry::place).cloned().collect();
        self.replaced.extend(lines);
    }

    /// The lines whose values were overridden or dropped.
    pub(super) fn replaced(&self) -> &[Place] {
        &self.replaced
    }

    pub(super) fn size(&self) -> usize {
        self.size
    }

    pub(super) fn is_full(&self) -> bool {
        self.size > MAX_SIZE
    }
}

/// What an entry counts towards the size limits.
pub(super) fn size(entry: &Entry) -> usize {
    64 + entry.key.len() + entry.value.len()
}

/// The variables of a mapping, or of a list of `NAME=VALUE`. A name without a value takes its value from outside.
pub(super) fn listed(node: &Node) -> Vec<Entry> {
    let passed = |place: &Place, name: &str| Entry::of(place, name, Scalar::outside(name));
    let of_field = |(name, node): &(String, Node)| match &node.value {
        Value::Null(_) => Some(passed(&node.place, name)),
        _ => Some(Entry::at(&node.place, name, node.text()?)),
    };
    let mut all: Vec<Entry> = node.fields().iter().filter_map(of_field).collect();
    for item in node.items() {
        all.extend(item.text().map(|text| match text.split_once('=') {
            Some((name, value)) => Entry::at(&item.place, name.trim(), value),
            None => passed(&item.place, text.trim()),
        }));
    }
    all
}

/// Resolves references to variables as Compose and the shell do.
pub(super) fn interpolate(entry: &Entry, lookup: Lookup<'_, '_, Entry>) -> Entry {
    with_source(entry, placeholders::interpolate(&entry.value, lookup))
}

/// Resolves the references of Kubernetes.
pub(super) fn expand(entry: &Entry, variables: &Variables) -> Entry {
    with_source(entry, placeholders::expand(&entry.value, KUBERNETES, &|name| variables.get(name)))
}

/// If a variable supplies the whole value, the entry stands at that variable's line.
fn with_source(entry: &Entry, (value, source): (Scalar, Option<&Entry>)) -> Entry {
    let source = source.filter(|source| source.value == value && matches!(source.origin, Origin::Line(..)));
    Entry { origin: source.unwrap_or(entry).origin.clone(), key: entry.key.clone(), value }
}

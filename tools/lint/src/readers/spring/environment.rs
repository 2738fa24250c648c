//! Looks up properties as Spring Boot's `Binder` does: in any spelling, through layers, and with placeholders.

use std::cell::{Cell, Ref, RefCell};
use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::rc::Rc;

use super::{KAFKA, STREAM};
use crate::place::Place;
use crate::settings::{Entry, same_name};
use crate::values::placeholders;

/// Profiles, imports and bindings multiply. So the work for an application is limited, by the number of its properties.
const FREE_STEPS: usize = 1 << 17;
const STEPS_PER_PROPERTY: usize = 1 << 13;
const MAX_STEPS: usize = 1 << 24;
/// What a lookup costs besides its layers and its results.
const STEPS_PER_LOOKUP: usize = 8;
/// Copying this much text counts as a step.
const BYTES_PER_STEP: usize = 8;
/// The longest chain of placeholders that is followed to the line with the value.
const MAX_REFERENCES: usize = 16;

/// The lines that lookups have used, and the work that is left.
#[derive(Default)]
pub(super) struct Ledger {
    used: RefCell<HashSet<Place>>,
    /// Lines that were looked up and have no effect, each with a sentence that says why.
    pub(super) ignored: RefCell<BTreeSet<(Place, String)>>,
    /// What the current application may still spend.
    steps: Cell<usize>,
}

impl Ledger {
    /// Starts the work on an application with this many properties.
    pub(super) fn start(&self, properties: usize) {
        self.steps.set(properties.saturating_mul(STEPS_PER_PROPERTY).saturating_add(FREE_STEPS).min(MAX_STEPS));
    }

    pub(super) fn spend(&self, steps: usize) {
        self.steps.set(self.steps.get().saturating_sub(steps));
    }

    pub(super) fn is_spent(&self) -> bool {
        self.steps.get() == 0
    }

    /// The lines whose settings were passed on or overridden.
    pub(super) fn used(&self) -> Ref<'_, HashSet<Place>> {
        self.used.borrow()
    }
}

/// A line of a file, or a variable.
pub(super) struct Property {
    /// The elements of the key. Those of a variable are in lower case.
    pub(super) path: Vec<String>,
    pub(super) is_variable: bool,
    pub(super) entry: Entry,
}

impl Property {
    pub(super) fn dotted(entry: Entry) -> Property {
        Property { path: elements(&entry.key), is_variable: false, entry }
    }

    /// See `SystemEnvironmentPropertyMapper`.
    pub(super) fn variable(entry: Entry) -> Property {
        let path = entry.key.split('_').filter(|word| !word.is_empty()).map(str::to_lowercase).collect();
        Property { path, is_variable: true, entry }
    }

    /// The elements after `prefix`. A variable may have an underscore where a name has a dash.
    pub(super) fn after(&self, prefix: &[String]) -> Option<&[String]> {
        prefix.iter().try_fold(&self.path[..], |rest, wanted| {
            let most = if self.is_variable { wanted.matches('-').count() + 1 } else { 1 };
            let length = (1..=most.min(rest.len())).find(|length| same_name(&rest[..*length].concat(), wanted))?;
            Some(&rest[length..])
        })
    }
}

/// Splits a key at its dots. Brackets enclose one element.
pub(super) fn elements(key: &str) -> Vec<String> {
    let (mut all, mut rest) = (Vec::new(), key);
    while !rest.is_empty() {
        let (element, after) = match rest.strip_prefix('[') {
            Some(inside) => inside.split_once(']').unwrap_or((inside, "")),
            None => rest.split_at(rest.find(['.', '[']).unwrap_or(rest.len())),
        };
        all.extend((!element.is_empty()).then(|| element.to_owned()));
        rest = after.trim_start_matches('.');
    }
    all
}

/// What all spellings of a name have in common.
pub(super) fn letters(name: &str) -> String {
    name.chars().filter(|c| c.is_alphanumeric()).map(|c| c.to_ascii_lowercase()).collect()
}

/// One property source, such as a part of a file.
pub(super) struct Layer {
    pub(super) properties: Vec<Property>,
    /// The positions of the properties, by the letters of their keys.
    index: BTreeMap<String, Vec<usize>>,
    /// Whether it has a property of Spring for Kafka, or of Spring Cloud Stream.
    pub(super) is_relevant: bool,
}

impl Layer {
    pub(super) fn new(properties: Vec<Property>) -> Layer {
        let mut index: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        for (nth, property) in properties.iter().enumerate() {
            index.entry(letters(&property.path.concat())).or_default().push(nth);
        }
        let prefixes = [KAFKA, STREAM].map(elements);
        let is_relevant = properties.iter().any(|one| prefixes.iter().any(|prefix| one.after(prefix).is_some()));
        Layer { properties, index, is_relevant }
    }

    fn starting_with<'a>(&'a self, start: &'a str) -> impl Iterator<Item = usize> {
        let keys = self.index.range(start.to_owned()..).take_while(move |(key, _)| key.starts_with(start));
        keys.flat_map(|(_, positions)| positions).copied()
    }
}

/// A property whose key starts with a prefix.
pub(super) struct Match<'a> {
    /// The position of its layer.
    pub(super) layer: usize,
    pub(super) property: &'a Property,
    /// The elements after the prefix.
    pub(super) rest: &'a [String],
}

/// Layers of properties. Later layers override earlier ones.
#[derive(Clone)]
pub(super) struct Environment<'a> {
    layers: Vec<Rc<Layer>>,
    /// The number of layers at the start that only placeholders can refer to.
    hidden: usize,
    pub(super) ledger: &'a Ledger,
}

impl<'a> Environment<'a> {
    pub(super) fn new(layers: Vec<Rc<Layer>>, ledger: &'a Ledger) -> Self {
        ledger.spend(layers.len());
        Environment { layers, hidden: 0, ledger }
    }

    /// An environment with one more layer, which holds the properties below `prefix` without that prefix.
    pub(super) fn nested(&self, prefix: &str, inherits: bool) -> Self {
        let inner = |Match { property, rest, .. }| Property {
            path: rest.iter().flat_map(|element| elements(element)).collect(),
            is_variable: property.is_variable,
            entry: property.entry.clone(),
        };
        let layer = Rc::new(Layer::new(self.below(prefix).into_iter().map(inner).collect()));
        let hidden = if inherits || layer.properties.is_empty() { 0 } else { self.layers.len() };
        Environment { hidden, ..Environment::new(self.layers.iter().cloned().chain([layer]).collect(), self.ledger) }
    }

    pub(super) fn is_spent(&self) -> bool {
        self.ledger.is_spent()
    }

    /// The properties with this name, or also those below it, in order of precedence. Nothing once the work is spent.
    fn find(&self, name: &str, first_layer: usize, is_prefix: bool) -> Vec<Match<'_>> {
        let (path, key, mut all) = (elements(name), letters(name), Vec::new());
        self.ledger.spend(STEPS_PER_LOOKUP + name.len() / BYTES_PER_STEP);
        for (nth, layer) in self.layers.iter().enumerate().skip(first_layer).take_while(|_| !self.is_spent()) {
            let mut positions: Vec<usize> = match is_prefix {
                true => layer.starting_with(&key).collect(),
                false => layer.index.get(&key).cloned().unwrap_or_default(),
            };
            // Among several spellings in one source, the canonical one wins.
            positions.sort_unstable_by_key(|nth| (!is_prefix && layer.properties[*nth].entry.key == name, *nth));
            self.ledger.spend(1 + positions.len());
            for property in positions.into_iter().map(|position| &layer.properties[position]) {
                let rest = property.after(&path).filter(|rest| is_prefix || rest.is_empty());
                all.extend(rest.map(|rest| Match { layer: nth, property, rest }));
            }
        }
        all
    }

    pub(super) fn below(&self, prefix: &str) -> Vec<Match<'_>> {
        self.find(prefix, self.hidden, true)
    }

    /// The first line below a prefix, in the lowest layer that has one.
    pub(super) fn place(&self, prefix: &str) -> Option<&Place> {
        self.below(prefix).first()?.property.entry.place()
    }

    pub(super) fn has(&self, prefix: &str) -> bool {
        self.ledger.spend(STEPS_PER_LOOKUP + self.layers.len());
        let (path, start) = (elements(prefix), letters(prefix));
        let mut candidates = self.layers[self.hidden..].iter().flat_map(|layer| {
            layer.starting_with(&start).map(|nth| &layer.properties[nth]).inspect(|_| self.ledger.spend(1))
        });
        candidates.any(|property| property.after(&path).is_some())
    }

    /// The value of a property that is not itself a setting of Kafka. `None` if it is empty.
    pub(super) fn text(&self, name: &str) -> Option<String> {
        let value = self.value(&self.find(name, self.hidden, false).last()?.property.entry, false);
        Some(value.trim().to_owned()).filter(|value| !value.is_empty())
    }

    /// Whether a property has this value. Spring's `StringToBooleanConverter` accepts four words for each.
    pub(super) fn is(&self, name: &str, value: bool) -> bool {
        let words = if value { ["true", "on", "yes", "1"] } else { ["false", "off", "no", "0"] };
        self.text(name).is_some_and(|text| words.contains(&&*text.to_lowercase()))
    }

    /// The items of a list, or of a value with commas. A list is never merged with that of a lower layer.
    pub(super) fn list(&self, name: &str) -> Vec<String> {
        self.lists(name, 1)
    }

    /// The items of that list in up to `most` layers, from the highest layer down.
    pub(super) fn lists(&self, name: &str, most: usize) -> Vec<String> {
        let mut items = self.below(name);
        items.retain(|item| item.rest.iter().all(|index| index.parse::<usize>().is_ok()));
        let values = items.chunk_by(|one, next| one.layer == next.layer).rev().take(most).flatten();
        let values: Vec<String> = values.map(|item| self.value(&item.property.entry, false)).collect();
        let items = values.iter().flat_map(|value| value.split(',')).map(str::trim);
        items.filter(|item| !item.is_empty()).map(str::to_owned).collect()
    }

    /// The property `name`, as Kafka's setting `key`.
    pub(super) fn setting(&self, name: &str, key: &str) -> Option<Entry> {
        let all = self.find(name, self.hidden, false);
        all.iter().for_each(|one| self.mark(&one.property.entry));
        Some(self.resolved(&all.last()?.property.entry).renamed(key))
    }

    /// The entries of a map whose keys are `wanted`. `MapBinder` keeps the keys as they are written.
    pub(super) fn map(&self, name: &str, wanted: impl Fn(&Entry) -> bool) -> Vec<Entry> {
        let (length, mut last) = (elements(name).len(), BTreeMap::new());
        for Match { layer, property, rest } in self.below(name) {
            let entry = Entry { origin: property.entry.origin.clone(), key: rest.join("."), value: "".into() };
            self.ledger.spend(entry.written_key().len() / BYTES_PER_STEP);
            // `MapBinder` does not find a variable that has an underscore for a dash of the map's name.
            if property.path.len() == length + rest.len() && wanted(&entry) {
                self.mark(&entry);
                // Among several spellings in one source, the first one wins.
                let winner = last.entry(entry.key).or_insert((layer, &property.entry));
                if winner.0 != layer || winner.1.key == property.entry.key {
                    *winner = (layer, &property.entry);
                }
            }
        }
        last.into_iter().map(|(key, (_, entry))| self.resolved(entry).renamed(&key)).collect()
    }

    /// Records that a line has no effect. `why` is a sentence without its subject, which is the key.
    pub(super) fn ignore(&self, entry: &Entry, why: &str) {
        self.ledger.ignored.borrow_mut().extend(entry.place().map(|place| (place.clone(), entry.note(why).text)));
    }

    fn mark(&self, entry: &Entry) {
        self.ledger.used.borrow_mut().extend(entry.place().cloned());
    }

    /// The lines that a placeholder refers to. Only a name in canonical form matches other spellings.
    fn referred(&self, name: &str) -> Vec<&Entry> {
        let is_canonical = !name.contains(|c: char| c.is_uppercase() || c == '_');
        let all = self.find(name, 0, false).into_iter().map(|one| &one.property.entry);
        match is_canonical {
            true => all.collect(),
            false => {
                let variables = self.find(&name.replace('_', "."), 0, false).into_iter();
                let variables = variables.filter(|one| one.property.is_variable).map(|one| &one.property.entry);
                all.filter(|entry| entry.key == name).chain(variables).collect()
            }
        }
    }

    fn value(&self, entry: &Entry, marks: bool) -> String {
        self.ledger.spend(entry.value.len() / BYTES_PER_STEP);
        placeholders::resolve(&entry.value, &|name| {
            let all = self.referred(name);
            all.iter().filter(|_| marks).for_each(|entry| self.mark(entry));
            self.ledger.spend(all.last()?.value.len() / BYTES_PER_STEP);
            Some(all.last()?.value.to_string())
        })
    }

    /// The entry with its placeholders resolved. If another line holds the whole value, the entry moves there.
    fn resolved(&self, entry: &Entry) -> Entry {
        let value = self.value(entry, true);
        let (mut holder, mut text) = (entry, entry.value.trim());
        for _ in (0..MAX_REFERENCES).take_while(|_| value != *entry.value) {
            let Some((name, default)) = placeholders::whole(text) else { break };
            (holder, text) = match self.referred(name).last() {
                Some(other) if self.value(other, false) == value => (*other, other.value.trim()),
                Some(_) => break,
                None => (holder, default.unwrap_or_default()),
            };
        }
        holder.with_value(&value)
    }
}

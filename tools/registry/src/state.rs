//! What the records of the topic add up to: subjects, configurations and modes.

mod references;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bellwether_wire::Uuid;
use serde_json::Value;

use crate::error::Error;
use crate::record::Record;
use crate::schema::{LATEST, Object, Version};
use crate::subject::{DEFAULT_CONTEXT, Subject};

/// Among the highest ids, the key of the number above which every context begins. No context has this name.
pub(crate) const ALL_CONTEXTS: &str = "*";

/// A subject and the number of a version.
type Place = (Subject, i32);

#[derive(Clone, Default)]
pub(crate) struct State {
    versions: BTreeMap<Place, Arc<Version>>,
    index: BTreeSet<(By, Place)>,
    pub(crate) configs: BTreeMap<Subject, Object>,
    pub(crate) modes: BTreeMap<Subject, String>,
    /// The highest id that each context has ever given out. The entry [`ALL_CONTEXTS`] applies to all of them.
    pub(crate) max_ids: BTreeMap<String, i32>,
}

/// The ways to find versions without their subject.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum By {
    /// In any context.
    Id(i32),
    /// The GUID or the fingerprint. They differ only if another kind of registry has stored the schema.
    Guid(Uuid),
    ReferenceTo(Subject, i32),
}

impl State {
    /// Forgets all but the highest ids. Clients cache ids, so none may ever mean a second schema.
    pub(crate) fn clear(&mut self) {
        *self = State { max_ids: std::mem::take(&mut self.max_ids), ..State::default() };
    }

    pub(crate) fn apply(&mut self, record: Record) {
        match record {
            Record::Schema(subject, number, version) => self.replace((subject, number), version),
            Record::DeleteSubject(subject, Some(last)) => {
                for (_, version) in self.versions.range_mut((subject.clone(), i32::MIN)..=(subject, last)) {
                    Arc::make_mut(version).is_deleted = true;
                }
            }
            Record::Config(subject, Some(config)) => drop(self.configs.insert(subject, config)),
            Record::Config(subject, None) => drop(self.configs.remove(&subject)),
            Record::Mode(subject, Some(mode)) => drop(self.modes.insert(subject, mode)),
            Record::Mode(subject, None) => drop(self.modes.remove(&subject)),
            Record::MaxIds(ids) => ids.into_iter().for_each(|(context, id)| self.raise_max_id(context, id)),
            Record::DeleteSubject(_, None) | Record::Other => {}
        }
    }

    fn replace(&mut self, place: Place, version: Option<Arc<Version>>) {
        for by in self.versions.remove(&place).iter().flat_map(|old| index_keys(old)) {
            self.index.remove(&(by, place.clone()));
        }
        if let Some(version) = version {
            self.index.extend(index_keys(&version).into_iter().map(|by| (by, place.clone())));
            self.raise_max_id(version.subject.context.clone(), version.id);
            self.versions.insert(place, version);
        }
    }

    fn raise_max_id(&mut self, context: String, id: i32) {
        let max = self.max_ids.entry(context).or_default();
        *max = id.max(*max);
    }

    pub(crate) fn max_id(&self, context: &str) -> i32 {
        [context, ALL_CONTEXTS].iter().filter_map(|key| self.max_ids.get(*key).copied()).max().unwrap_or(0)
    }

    /// The versions of all subjects in order, also the soft-deleted ones.
    pub(crate) fn all(&self) -> impl Iterator<Item = &Version> {
        self.versions.values().map(Arc::as_ref)
    }

    /// A subject's versions in order. With `deleted`, also the soft-deleted ones.
    pub(crate) fn versions(
        &self,
        subject: &Subject,
        deleted: bool,
    ) -> impl DoubleEndedIterator<Item = &Version> + use<'_> {
        let all = self.versions.range((subject.clone(), i32::MIN)..=(subject.clone(), i32::MAX));
        all.map(|(_, version)| version.as_ref()).filter(move |version| deleted || !version.is_deleted)
    }

    /// One version, or with [`LATEST`] the latest.
    pub(crate) fn version(&self, subject: &Subject, number: i32, deleted: bool) -> Result<&Version, Error> {
        let latest = self.versions(subject, deleted).next_back().ok_or_else(|| Error::no_subject(subject))?;
        if number == LATEST {
            return Ok(latest);
        }
        let found = self.versions.get(&(subject.clone(), number)).filter(|version| deleted || !version.is_deleted);
        found.map(Arc::as_ref).ok_or_else(|| Error::no_version(number))
    }

    /// Includes soft-deleted versions. Those of the default context come first.
    pub(crate) fn find(&self, by: By) -> impl Iterator<Item = &Version> {
        let entries = self.index.range((by.clone(), Place::default())..).take_while(move |(key, _)| *key == by);
        entries.filter_map(|(_, place)| self.versions.get(place).map(Arc::as_ref))
    }

    /// The schema that a record of this subject means by an id. A record does not name its context, so if the default
    /// context lacks the id, any other context will do in which a subject of that name has it.
    pub(crate) fn by_id(&self, id: i32, subject: &Subject) -> Option<&Version> {
        let find = |wanted: &dyn Fn(&Subject) -> bool| self.find(By::Id(id)).find(|version| wanted(&version.subject));
        find(&|own| own == subject)
            .or_else(|| find(&|own| own.context == subject.context))
            .or_else(|| find(&|own| subject.context == DEFAULT_CONTEXT && own.name == subject.name))
    }

    /// A member of the configuration that applies to a subject, or null.
    pub(crate) fn config(&self, subject: &Subject, name: &str) -> &Value {
        subject.scopes().iter().find_map(|scope| self.configs.get(scope)?.get(name)).unwrap_or(&Value::Null)
    }

    /// The mode that applies to a subject.
    pub(crate) fn mode(&self, subject: &Subject) -> &str {
        let modes = subject.scopes().map(|scope| self.modes.get(&scope).map(String::as_str));
        let mut modes = modes.into_iter().flatten();
        modes.clone().find(|mode| *mode == "READONLY_OVERRIDE").or(modes.next()).unwrap_or("READWRITE")
    }
}

fn index_keys(version: &Version) -> Vec<By> {
    let mut keys = vec![By::Id(version.id), By::Guid(version.guid), By::Guid(version.schema.fingerprint())];
    for reference in &version.schema.references {
        keys.push(By::ReferenceTo(Subject::parse(&reference.subject, &version.subject.context), reference.version));
    }
    keys
}

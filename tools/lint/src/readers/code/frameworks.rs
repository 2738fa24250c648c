//! Decides whether the code or the files of settings describe a producer that a framework builds.

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};

use super::clients::follow;
use super::constructors::{Role, Use};
use super::keys::Key;
use crate::clients::{ACKS, Client};
use crate::code::Code;
use crate::dependencies::{Dependencies, Library};
use crate::found::Found;
use crate::place::Place;
use crate::repository::Repository;
use crate::settings::Entry;

/// The projects in which other readers have found all the settings of a client.
#[derive(Default)]
pub(super) struct Configured {
    /// Those with a producer of Java's client.
    pub(super) producers: HashSet<PathBuf>,
    /// Each with the kind of its client. `None` for a producer that is unread.
    pub(super) clients: Vec<(PathBuf, Option<Client>)>,
    /// The projects whose files for Spring Boot or Micronaut were read, each with a line that adds unread settings.
    frameworks: HashMap<PathBuf, Option<Place>>,
    /// Those of them in which some profile leaves the framework's producer with a default that may be weak.
    with_defaults: HashSet<PathBuf>,
}

impl Configured {
    pub(super) fn of(repository: &Repository, dependencies: &Dependencies<'_>, found: &Found) -> Configured {
        let mut all = Configured::default();
        let root = |place: &Place| {
            let path = Path::new(&*place.file);
            (!repository.is_left_out(path)).then(|| dependencies.root_of(path))
        };
        for application in &found.applications {
            let Some(config) = application.producer.as_ref().or(application.consumer.as_ref()) else { continue };
            if let Some(root) = root(&config.place)
                && (!config.is_partial || config.entries.iter().any(|entry| entry.key == ACKS))
            {
                let has_producer = application.producer.is_some() && application.client == Client::Java;
                all.producers.extend(has_producer.then(|| root.clone()));
                all.clients.push((root, Some(application.client)));
            }
        }
        all.clients.extend(found.unread_producers.iter().filter_map(root).map(|root| (root, None)));
        all.clients.dedup();
        for start in &found.starts {
            let Some(root) = root(&start.place) else { continue };
            let is_safe = || {
                let defaults = dependencies.producer_defaults(Library::KafkaClients, Path::new(&*start.place.file));
                defaults.is_ok_and(|all| all.iter().all(|entry| entry.key != ACKS || entry.word() == "all"))
            };
            if start.has_only_defaults && (start.unread.is_some() || !is_safe()) {
                all.with_defaults.insert(root.clone());
            }
            let unread = all.frameworks.entry(root).or_default();
            *unread = unread.take().or(start.unread.clone());
        }
        all
    }

    /// Whether the files of a project have a client of this kind, or an unread one.
    pub(super) fn has(&self, client: Client, is_wanted: impl Fn(&Path) -> bool) -> bool {
        self.clients.iter().any(|(root, own)| own.is_none_or(|own| own == client) && is_wanted(root))
    }

    /// The end of a sentence, unless all settings that a framework gives to a producer of this project were read.
    pub(super) fn unread_source(&self, root: &Path, dependencies: &Dependencies<'_>) -> Option<String> {
        // A library has no files of its own, and runs with those of the applications.
        let linked = self.frameworks.iter().filter(|(other, _)| dependencies.are_linked(other, root));
        match self.frameworks.get(root).or_else(|| linked.map(|(_, unread)| unread).max()) {
            None => Some("comes from a framework whose settings for Kafka were not found".to_owned()),
            Some(unread) => unread.as_ref().map(|place| format!("may come from the settings that {place} adds")),
        }
    }

    /// Leaves each producer either to the code or to the files, so that it is judged once. In the `replaced` projects,
    /// something that is reported as unread builds or changes the framework's producer.
    pub(super) fn divide<'a>(
        &self,
        code: &'a Code<'a>,
        uses: &mut [Use<'a>],
        replaced: &HashSet<PathBuf>,
        dependencies: &Dependencies<'_>,
        found: &mut Found,
    ) {
        let root = |one: &Use<'_>| dependencies.root_of(one.token.file.path());
        let mut described = &self.producers - &self.with_defaults;
        let mut counts = HashMap::<usize, usize>::new();
        for one in uses.iter().filter(|one| one.role == Role::Producer) {
            *counts.entry(one.token.id().0).or_default() += 1;
        }
        let mut with_factory = replaced.clone();
        for one in uses.iter_mut().filter(|one| one.role == Role::Producer) {
            if described.contains(&root(one)) && adds_nothing(code, one, counts[&one.token.id().0] == 1) {
                one.role = Role::Sign;
            } else if one.token.is("DefaultKafkaProducerFactory") {
                with_factory.insert(root(one));
            }
        }
        // Spring Boot builds no producer beside the application's own factory, so its defaults are not to blame.
        for config in found.applications.iter_mut().flat_map(|both| &mut both.producer) {
            let root = dependencies.root_of(Path::new(&*config.place.file));
            let is_boots = config.spelling.spell(ACKS, "").0.starts_with("spring.kafka.producer");
            config.is_partial |= replaced.contains(&root) || is_boots && with_factory.contains(&root);
        }
        described.extend(with_factory.iter().cloned());
        // A project has one injected producer, however many classes use it.
        for one in uses.iter_mut().filter(|one| one.role == Role::Injected && one.settings.is_none()) {
            let root = root(one);
            let has_factory_of_library = || {
                !self.frameworks.contains_key(&root) && with_factory.iter().any(|it| dependencies.are_linked(it, &root))
            };
            if !described.insert(root.clone()) || has_factory_of_library() {
                one.role = Role::Sign;
            }
        }
    }
}

/// Whether a producer has Spring Boot's settings as they are.
fn adds_nothing<'a>(code: &'a Code<'a>, one: &Use<'a>, is_alone_in_file: bool) -> bool {
    let (file, function) = (one.token.file, one.token.function().filter(|_| !is_alone_in_file));
    let range = function.map_or(0..usize::MAX, |function| function.open.at..function.body.end);
    let has_boots = file.words("buildProducerProperties", range).next().is_some();
    let key = Key::new(Client::Java, ACKS);
    has_boots
        && !file.has_word("ACKS_CONFIG")
        && !file.has_word("ENABLE_IDEMPOTENCE_CONFIG")
        && follow(code, one, &key, &mut HashSet::new()).unfollowed().is_none()
}

/// Drops the producers among the first `count` applications that are only lines which a later one has taken over.
pub(super) fn drop_repeated(count: usize, found: &mut Found) {
    let (of_files, of_code) = found.applications.split_at_mut(count);
    let entries = of_code.iter().flat_map(|both| &both.producer).flat_map(|config| &config.entries);
    let taken: HashSet<_> = entries.filter_map(Entry::place).collect();
    let is_taken = |entry: &Entry| entry.place().is_some_and(|place| taken.contains(place));
    for both in of_files {
        both.producer
            .take_if(|config| config.is_partial && !config.entries.is_empty() && config.entries.iter().all(is_taken));
    }
    found.applications.retain(|both| both.producer.is_some() || both.consumer.is_some());
}

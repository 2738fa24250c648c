//! Overlays Quarkus's profiles or Micronaut's environments on a base, and finds the clients that differ between them.

use std::cell::RefCell;
use std::collections::{BTreeMap, HashMap, HashSet};
use std::rc::Rc;

use super::client_defaults::Defaults;
use super::prefixed::SERVERS;
use super::streams;
use crate::clients::{self, AUTO_COMMIT, ISOLATION, OF_PRODUCERS, PROTOCOL, RESET};
use crate::dependencies::Dependencies;
use crate::found::{Application, Config, Found, Spelling};
use crate::place::{Place, Unread};
use crate::settings::{Entry, same_name};
use crate::source::Format;
use crate::values::placeholders;

/// Each profile costs as much as the base, so their number is limited.
pub const MAX_PROFILES: usize = 64;
/// Each client copies the shared settings, so their length is limited too. No setting that matters is this long.
const MAX_LENGTH: usize = 5 << 10;

const OF_CONSUMERS: [&str; 4] = [AUTO_COMMIT, RESET, ISOLATION, PROTOCOL];
const OF_STREAMS: [&str; 6] = [
    "application.id",
    "processing.guarantee",
    "replication.factor",
    "topic.replication.factor",
    "topic.min.insync.replicas",
    "topic.unclean.leader.election.enable",
];

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Role {
    Producer,
    Consumer,
    Streams,
}

impl Role {
    /// The settings that matter. A fixed list keeps the cost of a client independent of the number of shared keys.
    pub fn settings(self) -> Vec<String> {
        let with = |prefix: &str, names: &[&str]| names.iter().map(|name| format!("{prefix}{name}")).collect();
        match self {
            Role::Producer => with("", &OF_PRODUCERS),
            Role::Consumer => with("", &OF_CONSUMERS),
            Role::Streams => [
                with("", &[SERVERS, "min.insync.replicas"]),
                with("", &OF_STREAMS),
                with("", &OF_PRODUCERS),
                with("", &OF_CONSUMERS),
                with("producer.", &OF_PRODUCERS),
                with("consumer.", &OF_CONSUMERS),
                with("main.consumer.", &OF_CONSUMERS),
            ]
            .concat(),
        }
    }
}

/// The setting that matters and that `name` equals, apart from letter case and punctuation.
pub fn setting_like(name: &str) -> Option<&'static str> {
    OF_PRODUCERS.into_iter().chain(OF_CONSUMERS).chain(OF_STREAMS).find(|setting| same_name(setting, name))
}

/// The name of the variable that sets a property.
pub fn variable(name: &str) -> String {
    name.to_ascii_uppercase().replace(|c: char| !c.is_ascii_alphanumeric(), "_")
}

pub struct Property {
    /// The key without its profile. That of a variable is in the form that [`variable`] gives.
    pub name: String,
    pub entry: Entry,
    pub place: Place,
    /// The ordinal of its source, and what decides between equal ordinals. The higher one wins.
    pub ordinal: (u32, u8),
    /// The profile with which SmallRye Config loads its file, in the form that [`variable`] gives.
    pub file_profile: Option<String>,
    /// Whether its key names a profile, as in `%prod.NAME`.
    pub names_profile: bool,
    pub is_variable: bool,
    /// Why the framework does not find the property. It still shows what the application has.
    pub why_ignored: Option<&'static str>,
}

impl Property {
    /// `None` if the key is too long.
    pub fn new(name: String, mut entry: Entry, ordinal: (u32, u8), format: Format) -> Option<Property> {
        if let Some((end, _)) = entry.value.char_indices().nth(MAX_LENGTH) {
            entry.value = format!("{}…", &entry.value[..end]).into();
        }
        let place = entry.place().filter(|_| entry.key.len() <= MAX_LENGTH)?.clone();
        Some(Property {
            name,
            entry,
            place,
            ordinal,
            is_variable: format == Format::Variables,
            file_profile: None,
            names_profile: false,
            why_ignored: None,
        })
    }

    pub fn is_ignored(&self) -> bool {
        self.why_ignored.is_some()
    }

    /// The rest of the name, if it starts with `prefix` or with the variable for it.
    pub fn after(&self, prefix: &str) -> Option<&str> {
        if self.is_variable { self.name.strip_prefix(&variable(prefix)) } else { self.name.strip_prefix(prefix) }
    }

    /// Writes a setting that starts with `prefix` as this property is written, with the same profile.
    pub fn spelling(&self, prefix: &str) -> Spelling {
        if self.is_variable {
            let key = variable(&self.entry.key);
            Spelling::prefixed(&format!("{}{prefix}", key.strip_suffix(&self.name).unwrap_or_default())).as_variables()
        } else {
            Spelling::prefixed(&format!("{}{prefix}", self.entry.key.strip_suffix(&self.name).unwrap_or_default()))
        }
    }
}

/// The properties of the base, or those of one profile.
#[derive(Default)]
pub struct Layer {
    /// What follows "with" in the name of a client, such as `profile prod`.
    pub title: String,
    properties: Vec<Rc<Property>>,
    /// The properties that may win, for each name and for `Property::is_variable`.
    winners: HashMap<(String, bool), Vec<Rc<Property>>>,
    places: HashSet<Place>,
    is_wanted: bool,
}

#[derive(Default)]
pub struct Layers {
    base: Layer,
    /// The keys are in the form that [`variable`] gives, because variables can name a profile too.
    profiles: BTreeMap<String, Layer>,
    /// The first line of a profile beyond [`MAX_PROFILES`].
    excess: Option<Place>,
    /// The names that were looked up. Their lines are either used or overridden.
    asked: RefCell<HashSet<String>>,
}

impl Layers {
    /// Adds a property to the base, or to a profile with this name and title. Between equals, the later one wins.
    pub fn add(&mut self, profile: Option<(&str, &str)>, property: Rc<Property>, is_wanted: bool) {
        let layer = match profile.map(|(name, title)| (variable(name), title)) {
            None => &mut self.base,
            Some((name, _)) if self.profiles.len() == MAX_PROFILES && !self.profiles.contains_key(&name) => {
                self.excess.get_or_insert_with(|| property.place.clone());
                return;
            }
            Some((name, title)) => {
                self.profiles.entry(name).or_insert_with(|| Layer { title: title.to_owned(), ..Layer::default() })
            }
        };
        layer.is_wanted |= is_wanted;
        layer.places.insert(property.place.clone());
        let winners = layer.winners.entry((property.name.clone(), property.is_variable)).or_default();
        let is_alike = |one: &Rc<Property>| {
            one.file_profile == property.file_profile && one.names_profile == property.names_profile
        };
        let rank = |one: &Property| (!one.is_ignored(), one.ordinal);
        match winners.iter().position(is_alike) {
            Some(nth) if rank(&property) >= rank(&winners[nth]) => winners[nth] = property.clone(),
            Some(_) => {}
            None if winners.len() > MAX_PROFILES + 1 => self.excess = Some(property.place.clone()),
            None => winners.push(property.clone()),
        }
        layer.properties.push(property);
    }

    pub fn profiles(&self) -> impl Iterator<Item = &String> {
        self.profiles.keys()
    }

    /// The key `%PROFILE.NAME` in the base files, which alone can choose profiles.
    pub fn of_profile(&self, profile: &str, name: &str) -> Option<&Property> {
        View { all: self, active: Vec::new(), layers: vec![self.profiles.get(profile)?] }.written(name)
    }

    /// The base with these profiles. A later profile overrides an earlier one.
    pub fn view(&self, profiles: &[String]) -> View<'_> {
        let active = profiles.iter().filter_map(|profile| self.profiles.get(&variable(profile)));
        View {
            all: self,
            active: profiles.iter().map(|name| variable(name)).collect(),
            layers: [&self.base].into_iter().chain(active).collect(),
        }
    }

    pub fn properties(&self) -> impl Iterator<Item = &Property> {
        [&self.base].into_iter().chain(self.profiles.values()).flat_map(|layer| &layer.properties).map(|one| &**one)
    }

    /// The properties of the files that the user asked about.
    pub fn wanted(&self) -> impl Iterator<Item = &Property> {
        let layers = [&self.base].into_iter().chain(self.profiles.values()).filter(|layer| layer.is_wanted);
        layers.flat_map(|layer| &layer.properties).map(|one| &**one)
    }

    /// Accounts for the lines that were looked up, and for the profiles that were left out.
    pub fn finish(&self, found: &mut Found) {
        let asked = self.asked.borrow();
        for property in self.properties().filter(|property| asked.contains(&property.name)) {
            found.explain(&property.place);
        }
        if let Some(place) = &self.excess {
            found.unread(place, format!("Only {MAX_PROFILES} profiles of an application are read."));
        }
    }
}

/// The properties that an application sees while some profiles are active.
pub struct View<'a> {
    all: &'a Layers,
    active: Vec<String>,
    layers: Vec<&'a Layer>,
}

impl<'a> View<'a> {
    pub fn properties(&self) -> impl Iterator<Item = &'a Property> {
        let all = self.layers.iter().flat_map(|layer| &layer.properties).map(|one| &**one);
        all.filter(|property| self.ordinal(property).is_some())
    }

    /// The file of the nth active profile ranks n above its base file. `None` if the file is not loaded.
    fn ordinal(&self, property: &Property) -> Option<(u32, u8)> {
        let Some(profile) = &property.file_profile else { return Some(property.ordinal) };
        let (nth, _) = (1..).zip(&self.active).find(|(_, active)| *active == profile)?;
        Some((property.ordinal.0 + nth, property.ordinal.1))
    }

    /// Among keys with a profile, the last profile wins whatever the ordinals. A key without a profile then needs a
    /// higher ordinal than that winner. See `ProfileConfigSourceInterceptor`.
    fn winner(&self, keys: &[(String, bool)]) -> Option<&'a Property> {
        self.all.asked.borrow_mut().extend(keys.iter().map(|(name, _)| name.clone()));
        let best = |names_profile: bool| {
            let all = self.layers.iter().enumerate().flat_map(|(nth, layer)| {
                keys.iter().filter_map(|key| layer.winners.get(key)).flatten().map(move |one| (nth, &**one))
            });
            let loaded = all.filter(|(_, one)| one.names_profile == names_profile && self.ordinal(one).is_some());
            Some(
                loaded
                    .max_by_key(|(nth, one)| (!one.is_ignored(), names_profile.then_some(*nth), self.ordinal(one)))?
                    .1,
            )
        };
        best(false).into_iter().chain(best(true)).max_by_key(|one| (!one.is_ignored(), self.ordinal(one)))
    }

    /// The line or variable that sets a property, even if the framework ignores it.
    pub fn written(&self, name: &str) -> Option<&'a Property> {
        self.winner(&[(name.to_owned(), false), (variable(name), true)])
    }

    /// The same without variables.
    pub fn in_files(&self, name: &str) -> Option<&'a Property> {
        self.winner(&[(name.to_owned(), false)])
    }

    /// The value of a property, without placeholders. `None` if it is empty.
    pub fn get(&self, name: &str) -> Option<Entry> {
        self.resolved(self.written(name).filter(|property| !property.is_ignored())?)
    }

    /// Resolves placeholders. If another line holds the whole value, the result is the entry of that line.
    pub fn resolved(&self, property: &Property) -> Option<Entry> {
        let visited = RefCell::new(Vec::new());
        let value = placeholders::resolve(&property.entry.value, &|name| {
            let found = self.written(name).filter(|one| !one.is_ignored() && !one.entry.value.is_empty())?;
            visited.borrow_mut().push(&found.entry);
            Some(found.entry.value.to_string())
        });
        let holds = |entry: &&Entry| entry.value == value.as_str();
        let holder = visited.into_inner().into_iter().rfind(holds).unwrap_or(&property.entry);
        (!value.trim().is_empty()).then(|| holder.with_value(value.trim()))
    }

    /// The settings under these prefixes, of which a later one overrides an earlier one.
    pub fn entries(&self, role: Role, prefixes: &[&str]) -> Vec<Entry> {
        let entry = |name: &String| {
            let all: Vec<Entry> = prefixes.iter().filter_map(|prefix| self.get(&format!("{prefix}{name}"))).collect();
            Some(all.last()?.renamed(name))
        };
        role.settings().iter().filter_map(entry).collect()
    }

    /// Whether a switch is plainly off. One with a placeholder is there to be turned on, so it does not count.
    pub fn is_off(&self, name: &str) -> bool {
        let switch = self.written(name).filter(|property| !property.is_ignored());
        switch.is_some_and(|property| ["false", "0", "no", "n", "off"].contains(&&*property.entry.word()))
    }

    /// The last of these layers that has one of the lines.
    fn holder(&self, places: &[&Place]) -> Option<&'a Layer> {
        self.layers[1..].iter().rfind(|layer| places.iter().any(|place| layer.places.contains(place))).copied()
    }
}

/// A client as one view shows it.
pub struct Client {
    pub name: String,
    pub role: Role,
    pub cluster: Option<String>,
    pub config: Config,
    /// The sources of its settings that cannot be read.
    pub unread: Vec<Unread>,
}

impl Client {
    fn lines(&self) -> Vec<&Place> {
        self.config.entries.iter().filter_map(Entry::place).collect()
    }

    pub fn report(self, dependencies: &Dependencies, found: &mut Found) {
        let Client { name, role, cluster, mut config, unread } = self;
        config.is_partial |= !unread.is_empty();
        found.unread.extend(unread);
        let defaults = Defaults::of_java(dependencies, &config.place);
        let (producer, consumer) = match role {
            Role::Producer => (defaults.producer(config, found), None),
            Role::Consumer => (None, Some(config)),
            Role::Streams => return streams::add(&name, &config, &defaults, found),
        };
        if producer.is_some() || consumer.is_some() {
            found.applications.push(Application { name, cluster, client: clients::Client::Java, producer, consumer });
        }
    }
}

/// The clients of the application as it runs by default, and those that differ from them in one of the `others` views.
pub fn distinct(default: &View, others: &[View], clients: &dyn Fn(&View) -> Vec<Client>) -> Vec<Client> {
    let usual = if default.layers.iter().any(|layer| layer.is_wanted) { clients(default) } else { Vec::new() };
    let by_name: HashMap<_, _> = usual.iter().map(|client| ((client.name.as_str(), client.role), client)).collect();
    let mut different = Vec::new();
    for view in others {
        let Some(layer) = view.layers[1..].last().filter(|layer| layer.is_wanted) else { continue };
        let differs = |client: &Client| {
            let Some(usual) = by_name.get(&(client.name.as_str(), client.role)) else { return true };
            // Settings for production alone are a repair. They must not cause findings about development and tests.
            if ["profile dev", "profile test"].contains(&layer.title.as_str()) {
                return client.lines().iter().any(|line| layer.places.contains(line) && !usual.lines().contains(line));
            }
            (&client.config.entries, &client.config.place, &client.unread)
                != (&usual.config.entries, &usual.config.place, &usual.unread)
        };
        different.extend(clients(view).into_iter().filter(differs).map(|client| with(client, Some(layer))));
    }
    let named = |client: Client| {
        let layer = default.holder(&[client.lines(), vec![&client.config.place]].concat());
        with(client, layer)
    };
    usual.into_iter().map(named).chain(different).collect()
}

fn with(client: Client, layer: Option<&Layer>) -> Client {
    match layer {
        Some(layer) => Client { name: format!("{} with {}", client.name, layer.title), ..client },
        None => client,
    }
}

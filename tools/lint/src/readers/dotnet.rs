//! Reads .NET's configuration for Confluent.Kafka: `appsettings.json`, the files of environments, and variables.
//!
//! Confluent.Kafka wraps librdkafka, and its `ProducerConfig` and `ConsumerConfig` set no defaults of their own
//! (`Config_gen.cs`). An application can bind any section to these classes, so sections are recognised by their keys.

mod properties;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, HashMap, HashSet};

use self::properties::{Property, Role};
use crate::clients::Client;
use crate::found::{Application, Config, Found, role};
use crate::place::{Place, printable};
use crate::repository::Repository;
use crate::settings::Entry;
use crate::source::{Document, Format, Node, without_sample_ending};

const BASE: &str = "appsettings.json";
/// `AspireKafkaProducerExtensions` binds `Producer:Config` below this section, and then `Producer:NAME:Config`. The
/// same goes for consumers.
const ASPIRE: &str = "aspire:confluent:kafka:";
/// How many sections above a section are searched.
const MAX_ANCESTORS: usize = 8;

/// The values directly below one key.
#[derive(Clone)]
struct Section {
    /// The path as it is written, with its last separator.
    prefix: String,
    place: Place,
    /// By their names in lower case, which are also their keys.
    values: BTreeMap<String, Entry>,
}

/// By their paths in lower case, each of which ends in a colon. .NET ignores the letter case of keys.
type Sections = BTreeMap<String, Section>;

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let bases = repository.documents().filter(|document| document.name.eq_ignore_ascii_case(BASE));
    let bases: HashMap<String, &Document> = bases.map(|document| (document.home(), document)).collect();
    for document in repository.documents().filter(|document| is_dotnet(document)) {
        let (own, environment) = (sections(document), environment(document));
        let (mut all, mut is_partial) = (Sections::new(), document.format == Format::Variables);
        let listed = bases.get(&document.home()).filter(|_| environment.is_some());
        if let Some(base) = listed {
            all = sections(base);
        } else if environment.is_some() {
            // The base of a file in a ConfigMap is in the image.
            let path = document.folder.join(BASE);
            match if document.owner.is_none() { repository.load(&path, Format::Json) } else { Ok(None) } {
                Ok(Some(base)) => all = sections(&base),
                Ok(None) => is_partial = true,
                Err(unread) => {
                    is_partial = true;
                    found.unread.extend(own.iter().any(|(path, _)| path.contains("kafka")).then_some(unread));
                }
            }
        }
        for (path, section) in &own {
            let merged = all.entry(path.clone()).or_insert_with(|| section.clone());
            merged.values.extend(section.values.clone());
            // A missing setting is best added to the base, where it takes effect in every environment.
            if listed.is_none() {
                merged.place = section.place.clone();
            }
        }
        let reader = Reader { document, sections: &all, roles: roles(&all), environment, is_partial };
        reader.report(&own, found);
    }
}

fn is_dotnet(document: &Document) -> bool {
    let keys = || document.parts.iter().flat_map(Node::fields).map(|(key, _)| key.as_str());
    match document.format {
        Format::Json => {
            document.name.to_ascii_lowercase().starts_with("appsettings")
                || document.text.contains("\"BootstrapServers\"")
        }
        // Other frameworks nest variables with `__` too, but write them in capitals with `_` between words.
        Format::Variables => keys().any(|key| {
            let name = key.rsplit_once("__").or(key.rsplit_once(':')).map(|(_, name)| name.to_ascii_lowercase());
            let is_ours = |name: String| {
                let has_role = Property::of(&name).is_some_and(|property| property.role.is_some());
                has_role && (name != "acks" || key.ends_with("Acks")) || name == "bootstrapservers"
            };
            name.is_some_and(is_ours) || key.starts_with("ASPNETCORE_") || key == "DOTNET_ENVIRONMENT"
        }),
        _ => false,
    }
}

/// `Production` for `appsettings.Production.json`.
fn environment(document: &Document) -> Option<&str> {
    let (stem, rest) = without_sample_ending(&document.name).split_once('.')?;
    Some(rest.rsplit_once('.').filter(|_| stem.eq_ignore_ascii_case("appsettings"))?.0)
}

fn sections(document: &Document) -> Sections {
    let mut all = Sections::new();
    for part in &document.parts {
        collect(part, "", &part.place, &mut all);
    }
    all
}

/// `place` is that of the mapping that holds `node`.
fn collect(node: &Node, path: &str, place: &Place, all: &mut Sections) {
    let below = |key: &str| if path.is_empty() { key.to_owned() } else { format!("{path}:{key}") };
    for (key, child) in node.fields() {
        collect(child, &below(key), &node.place, all);
    }
    for (nth, item) in node.items().iter().enumerate() {
        collect(item, &below(&nth.to_string()), &node.place, all);
    }
    if node.fields().is_empty() && node.items().is_empty() {
        // A key may hold a path itself, and in a variable `__` stands for the colon.
        let start = path.rfind(':').map(|at| at + 1).max(path.rfind("__").map(|at| at + 2)).unwrap_or(0);
        let (prefix, name) = (&path[..start], path[start..].to_ascii_lowercase());
        let section = all.entry(prefix.replace("__", ":").to_ascii_lowercase()).or_insert_with(|| Section {
            prefix: prefix.to_owned(),
            place: if prefix.ends_with("__") { node.place.clone() } else { place.clone() },
            values: BTreeMap::new(),
        });
        let entry = Entry::at(&node.place, path, node.text().unwrap_or_default());
        section.values.insert(name.clone(), entry.renamed(&name));
    }
}

/// The paths of the sections above this one, nearest first.
fn ancestors(path: &str) -> impl Iterator<Item = &str> {
    path.rmatch_indices(':').skip(1).take(MAX_ANCESTORS).map(|(at, _)| &path[..=at])
}

fn address<'a>(sections: &'a Sections, path: &str) -> Option<&'a Entry> {
    let of = |path: &str| {
        let values = &sections.get(path)?.values;
        values.get("bootstrapservers").or(values.get("bootstrap.servers"))
    };
    [path].into_iter().chain(ancestors(path)).find_map(of)
}

/// The clients that each of Kafka's sections configures. A section that only says how to connect has none.
fn roles(sections: &Sections) -> BTreeMap<&str, Vec<Role>> {
    let of_section = |path: &str, section: &Section| {
        let properties: Vec<Property> = section.values.keys().filter_map(|name| Property::of(name)).collect();
        let nearest = || path.rsplit(':').find(|name| name.contains("producer") || name.contains("consumer"));
        let name = path.strip_prefix(ASPIRE).map_or_else(nearest, |rest| rest.split(':').next());
        let named: Vec<Role> =
            Role::BOTH.into_iter().filter(|role| name.is_some_and(|name| name.contains(role.name()))).collect();
        let is_kafkas = path.contains("kafka")
            || address(sections, path).is_some()
            || properties.iter().any(|property| property.is_unique)
            || named == [Role::Producer] && section.values.contains_key("acks");
        if properties.is_empty() || !is_kafkas {
            return None;
        }
        let shown: Vec<Role> =
            Role::BOTH.into_iter().filter(|role| properties.iter().any(|one| one.role == Some(*role))).collect();
        // `ConsumerConfig` inherits `Acks` from `ClientConfig`, and librdkafka's consumer does not use it.
        let is_bound =
            path.starts_with(ASPIRE) || named == [Role::Consumer] && shown == Role::BOTH && is_config(section);
        Some(if shown.is_empty() || is_bound { named } else { shown })
    };
    sections.iter().filter_map(|(path, section)| Some((path.as_str(), of_section(path, section)?))).collect()
}

/// Whether all keys are Confluent.Kafka's. If not, the section is bound to a class of the application, whose code
/// builds the client's settings.
fn is_config(section: &Section) -> bool {
    section.values.keys().all(|name| Property::of(name).is_some())
}

struct Reader<'a> {
    document: &'a Document,
    /// The document's sections, on top of those that it inherits.
    sections: &'a Sections,
    roles: BTreeMap<&'a str, Vec<Role>>,
    environment: Option<&'a str>,
    is_partial: bool,
}

impl Reader<'_> {
    /// Reports the clients that the document's `own` sections configure.
    fn report(&self, own: &Sections, found: &mut Found) {
        // Code merges the sections of one client that stand inside each other, in a way that the files do not show.
        let mut nested: HashSet<(&str, Role)> = HashSet::new();
        for (path, roles) in &self.roles {
            for role in roles {
                let has_role = |other: &&str| self.roles.get(other).is_some_and(|roles| roles.contains(role));
                let outer = ancestors(path).find(has_role);
                nested.extend(outer.iter().flat_map(|outer| [(*outer, *role), (*path, *role)]));
                // Aspire's shared section may be used only through the sections of named connections.
                nested.extend(self.shared(path).map(|(shared, _)| (shared.as_str(), *role)));
            }
        }
        for (path, roles) in &self.roles {
            let (section, shared) = (&self.sections[*path], self.shared(path));
            let Some(written) = own.get(*path).or_else(|| own.get(shared?.0)) else { continue };
            let is_json = self.document.format == Format::Json;
            if is_json {
                found.claim(self.document);
            }
            // In JSON, the application's own settings can stand on the same line as an address.
            let is_known =
                |name: &str| Property::of(name).is_some() && (!is_json || properties::judged(name).is_some());
            let known = written.values.values().filter(|entry| is_known(&entry.key));
            known.filter_map(Entry::place).for_each(|place| found.explain(place));
            if path.starts_with(ASPIRE) && !path.ends_with(":config:") {
                for entry in written.values.values().filter(|entry| properties::translated(entry).is_some()) {
                    let why = "has no effect, because Aspire reads a client's settings from the section Config.";
                    let why = format!("{} {why}", printable(entry.written_key()));
                    found.ignored.extend(entry.place().map(|place| (place.clone(), why)));
                }
                continue;
            }
            let mut values = shared.map(|(_, shared)| shared.values.clone()).unwrap_or_default();
            values.extend(section.values.clone());
            let config = |role: Role| {
                let of_role = values.values().filter_map(properties::translated).filter(|(own, _)| *own == role);
                let spelling = properties::spelling(&section.prefix, &values);
                let config = Config::new(&section.place, of_role.map(|(_, entry)| entry).collect(), spelling);
                let is_own = !is_config(section) && !path.starts_with(ASPIRE) || nested.contains(&(*path, role));
                roles.contains(&role).then_some(Config { is_partial: self.is_partial || is_own, ..config })
            };
            let (producer, consumer) = (config(Role::Producer), config(Role::Consumer));
            if !roles.is_empty() {
                let name = format!("{} in {}", role(&producer, &consumer), self.title(section));
                let cluster = address(self.sections, path).map(|entry| entry.value.to_string());
                found.applications.push(Application { name, cluster, client: Client::Librdkafka, producer, consumer });
            }
        }
    }

    /// The section that Aspire binds before that of a named connection.
    fn shared(&self, path: &str) -> Option<(&String, &Section)> {
        let (role, _) = path.strip_prefix(ASPIRE)?.strip_suffix(":config:")?.split_once(':')?;
        self.sections.get_key_value(&format!("{ASPIRE}{role}:config:"))
    }

    fn title(&self, section: &Section) -> String {
        let path = section.prefix.trim_end_matches([':', '_']);
        let name = if path.is_empty() { &self.document.name } else { path };
        self.environment.map_or(name.to_owned(), |environment| format!("{name} with environment {environment}"))
    }
}

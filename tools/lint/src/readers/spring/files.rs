//! Collects the files of each application, as Spring Boot's `ConfigDataEnvironment` and a config server do.

mod imports;
mod locations;
mod nested;

use std::collections::{BTreeMap, HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::rc::Rc;

use self::nested::Nested;
use super::environment::{Environment, Layer, Ledger, Property};
use super::{KAFKA, STREAM};
use crate::common::gaps;
use crate::found::Found;
use crate::place::{Place, Unread, printable};
use crate::repository::{Repository, files_in};
use crate::settings::{Entry, same_name};
use crate::source::{Document, Format, without_sample_ending};

const APPLICATION: &str = "application";
const BOOTSTRAP: &str = "bootstrap";
/// In order of precedence (`StandardConfigDataLocationResolver`).
const EXTENSIONS: [&str; 3] = ["yaml", "yml", "properties"];
/// A file `NAME-WORD.yml` with one of these words is taken for a profile of `NAME.yml`, whatever it holds.
const USUAL_PROFILES: [&str; 14] = [
    "default",
    "dev",
    "development",
    "docker",
    "k8s",
    "kubernetes",
    "local",
    "prd",
    "prod",
    "production",
    "qa",
    "staging",
    "test",
    "uat",
];
/// How many of the dashes in a file's name are tried as the start of a profile.
const MAX_DASHES: usize = 16;

/// How much of an application's settings its files show.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Complete,
    /// A ConfigMap, or the file of a profile without its base.
    Detached,
    Variables,
}

/// A document, as Spring's property sources.
pub(super) struct File {
    pub(super) place: Place,
    pub(super) folder: PathBuf,
    pub(super) owner: Option<String>,
    pub(super) layers: Vec<Rc<Layer>>,
    /// False if it was loaded only because another file depends on it.
    pub(super) is_listed: bool,
    /// See [`Document::home`].
    pub(super) home: String,
    name: String,
    is_variables: bool,
    /// The line at which a template may change its settings.
    template: Option<Unread>,
}

impl File {
    fn of(document: &Document, is_listed: bool, as_variables: bool, found: &mut Found) -> File {
        let properties = |entries: Vec<Entry>| {
            let is_null = |entry: &Entry| document.format == Format::Yaml && ["~", "null"].contains(&&*entry.value);
            let plain = entries.into_iter().map(|entry| if is_null(&entry) { entry.with_value("") } else { entry });
            plain.map(Property::dotted).collect()
        };
        let layers: Vec<Vec<Property>> = match as_variables {
            true => variables(document, found).into(),
            false => document.parts.iter().map(|part| properties(part.entries())).collect(),
        };
        File {
            place: document.place.clone(),
            folder: document.folder.clone(),
            owner: document.owner.clone(),
            layers: layers.into_iter().map(|properties| Rc::new(Layer::new(properties))).collect(),
            is_listed,
            name: document.name.clone(),
            home: document.home(),
            is_variables: as_variables,
            template: gaps::in_file(document, &[KAFKA, STREAM]),
        }
    }

    pub(super) fn whole(&self) -> Place {
        Place::of_file(&self.place.file)
    }

    fn is_relevant(&self) -> bool {
        self.layers.iter().any(|layer| layer.is_relevant)
    }

    fn id(&self) -> (Place, String) {
        (self.place.clone(), self.name.clone())
    }
}

/// The variables, then `SPRING_APPLICATION_JSON`, then the options of the command line.
fn variables(document: &Document, found: &mut Found) -> [Vec<Property>; 3] {
    let [mut plain, mut json, mut options] = [Vec::new(), Vec::new(), Vec::new()];
    for (key, node) in document.parts.iter().flat_map(|part| part.fields()) {
        let key = key.strip_prefix("--").or(key.strip_prefix("-D")).unwrap_or(key);
        let mut entry = Entry::at(&node.place, key, node.text().unwrap_or_default());
        if document.owner.is_none() {
            // In a `.env` file, the default of `${ACKS:-1}` is 1. Spring would take it for -1.
            entry.value = entry.value.replace(":-", ":").into();
        }
        if same_name(key, "spring.application.json") {
            let inner = document.embedded(key, key, Format::Json, node);
            if inner.error.is_some() || inner.parts.iter().any(|part| part.text().is_some()) {
                found.unread(&node.place, format!("{} cannot be read as JSON.", printable(key)));
            }
            json.extend(inner.entries().into_iter().map(Property::dotted));
        } else if key.contains('.') {
            options.push(Property::dotted(entry));
        } else {
            plain.push(Property::variable(entry));
        }
    }
    [plain, json, options]
}

/// Settings that an import, a config server or a template adds, and that the files do not show.
pub(super) struct Missing {
    pub(super) unread: Unread,
    is_config_server: bool,
}

impl Missing {
    pub(super) fn applies(&self, environment: &Environment) -> bool {
        !(self.is_config_server && environment.is("spring.cloud.config.enabled", false))
    }
}

/// What makes Spring Boot load a file.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Importer {
    Bootstrap,
    #[default]
    ClassPath,
    WorkingDirectory,
    /// The config server that `bootstrap.*` names.
    BootstrapServer,
    /// The `spring.config.import` of the part with this index in [`Family::parts`].
    Part(usize),
}

/// Where a file stands in the order of precedence, and when it applies.
#[derive(Clone, Default)]
pub(super) struct Position {
    pub(super) importer: Importer,
    /// The index of its location in the importer's list.
    pub(super) location: usize,
    /// Whether it comes from a config server.
    pub(super) is_served: bool,
    /// Whether that server is first asked for it with the profile `default`.
    pub(super) is_requested_as_default: bool,
    /// Whether that request waits for the second pass, because the first does not know the application's name.
    pub(super) waits_for_name: bool,
    /// How many of the conditions are those of the part that calls the server.
    pub(super) client_conditions: usize,
    /// The profile in the file's name.
    pub(super) profile: Option<String>,
    /// In each list of profile expressions, one must hold.
    pub(super) conditions: Vec<Rc<[String]>>,
}

/// A layer of an application's file.
pub(super) struct Part {
    pub(super) file: Rc<File>,
    pub(super) layer: Rc<Layer>,
    pub(super) position: Position,
    /// If this is set, the layer is empty.
    pub(super) missing: Option<Missing>,
}

/// The files of one application.
pub(super) struct Family {
    /// The file by which it was found.
    pub(super) start: Rc<File>,
    pub(super) kind: Kind,
    /// Whether it is the `application.*` that a config server's other files inherit from.
    pub(super) is_shared: bool,
    /// Whether the limit on work was reached before all parts were found.
    pub(super) is_too_large: bool,
    pub(super) parts: Vec<Part>,
}

impl Family {
    /// Counts a file only once, even if it is imported several times.
    pub(super) fn properties(&self) -> usize {
        let mut seen = HashSet::new();
        let layers = self.parts.iter().map(|part| &part.layer).filter(|layer| seen.insert(Rc::as_ptr(layer)));
        layers.map(|layer| layer.properties.len()).sum()
    }

    /// All properties, whatever their profile.
    pub(super) fn all_parts<'a>(&self, ledger: &'a Ledger) -> Environment<'a> {
        Environment::new(self.parts.iter().map(|part| part.layer.clone()).collect(), ledger)
    }
}

/// The name of a file without its extension, the precedence of that extension, and an ending such as `.example`.
fn split_name(name: &str) -> Option<(&str, usize, &str)> {
    let plain = without_sample_ending(name);
    let (stem, extension) = plain.rsplit_once('.')?;
    Some((stem, EXTENSIONS.iter().position(|known| known.eq_ignore_ascii_case(extension))?, &name[plain.len()..]))
}

/// A file and the profile in its name, or why it cannot be loaded.
type Variant = (Option<String>, Result<Rc<File>, Unread>);

/// The files that may be Spring's.
pub(super) struct Files<'a> {
    repository: &'a Repository,
    ledger: &'a Ledger,
    listed: Vec<Rc<File>>,
    /// The positions in `listed`, by the name without its extension.
    by_stem: HashMap<String, Vec<usize>>,
    loaded: HashMap<Place, Rc<File>>,
    /// The names in each folder or ConfigMap. A file of a folder is loaded when it is needed.
    homes: HashMap<String, BTreeMap<String, Option<Rc<File>>>>,
    /// The folders below a folder from which a config server may serve files.
    config_folders: HashMap<PathBuf, Rc<[String]>>,
    /// The default locations, for each root of a class path.
    searched: HashMap<PathBuf, Vec<(Importer, String)>>,
    imported: HashSet<(Place, String)>,
}

impl<'a> Files<'a> {
    pub(super) fn of(repository: &'a Repository, ledger: &'a Ledger, found: &mut Found) -> Self {
        let (by_stem, loaded, homes, config_folders, searched, imported) = Default::default();
        let mut files = Files {
            repository,
            ledger,
            listed: Vec::new(),
            by_stem,
            loaded,
            homes,
            config_folders,
            searched,
            imported,
        };
        let mut nested = Nested::of(repository);
        for document in repository.documents() {
            // A container has these variables, and may override them.
            if document.format == Format::Variables && document.owner.is_none() && found.is_claimed(document) {
                continue;
            }
            let is_spring = |key: &str| {
                let key = key.trim_start_matches("-D").trim_start_matches('-');
                key.get(..6).is_some_and(|start| same_name(start, "spring"))
            };
            if document.parts.iter().flat_map(|part| part.fields()).any(|(key, _)| is_spring(key)) {
                let file = Rc::new(File::of(document, true, document.format == Format::Variables, found));
                files.list(file.clone());
                if file.is_relevant() {
                    found.claim(document);
                    continue;
                }
            }
            // In an application's own file, only its code would read such keys.
            if !document.name.starts_with(APPLICATION) || document.parts.iter().any(|part| part.get("kind").is_some()) {
                nested.files(document, found).into_iter().for_each(|file| files.list(file));
            }
        }
        files
    }

    fn list(&mut self, file: Rc<File>) {
        if let Some((stem, ..)) = split_name(&file.name) {
            self.by_stem.entry(stem.to_owned()).or_default().push(self.listed.len());
        }
        if file.owner.is_some() {
            self.homes.entry(file.home.clone()).or_default().insert(file.name.clone(), Some(file.clone()));
        } else if !file.is_variables {
            self.loaded.insert(file.place.clone(), file.clone());
        }
        self.listed.push(file);
    }

    pub(super) fn listed(&self) -> Vec<Rc<File>> {
        self.listed.clone()
    }

    /// The applications that have settings for Kafka. A file that another one imports is not an application itself.
    pub(super) fn families(&mut self, found: &mut Found) -> Vec<Family> {
        let mut starts: Vec<_> = self.listed().into_iter().map(|file| (self.base_name(&file), file)).collect();
        starts.retain(|(name, file)| name.as_deref() == Some(APPLICATION) || file.is_relevant());
        starts.sort_by_key(|(name, file)| {
            (name.as_deref() != Some(APPLICATION), split_name(&file.name).map(|(stem, ..)| stem) != name.as_deref())
        });
        let has_services = starts.iter().filter(|(name, _)| name.as_ref().is_some_and(|name| inherits(name)));
        let has_services: HashSet<String> = has_services.map(|(_, file)| file.home.clone()).collect();
        let (mut families, mut done) = (Vec::new(), HashSet::new());
        for (name, start) in starts {
            let ending = split_name(&start.name).map_or("", |(.., ending)| ending).to_owned();
            if self.imported.contains(&start.id())
                || name.is_some() && !done.insert((start.home.clone(), name.clone(), ending.clone()))
            {
                continue;
            }
            self.ledger.start(0);
            let members = match &name {
                Some(name) => self.members(&start, name, &ending, found),
                None => vec![(Importer::ClassPath, (None, Ok(start.clone())))],
            };
            let has_base =
                members.iter().any(|(importer, (profile, _))| *importer != Importer::Bootstrap && profile.is_none());
            let kind = match start.is_variables {
                true => Kind::Variables,
                false if start.owner.is_some() || !has_base => Kind::Detached,
                false => Kind::Complete,
            };
            let mut family =
                Family { start: start.clone(), kind, is_shared: false, is_too_large: false, parts: Vec::new() };
            for (importer, variant) in members {
                // The main files that a test inherits are still an application of their own.
                if let (_, Ok(file)) = &variant
                    && !start.folder.ancestors().take(2).any(|one| one.ends_with("test/resources"))
                {
                    done.insert((file.home.clone(), name.clone(), ending.clone()));
                }
                self.add(variant, Position { importer, ..Position::default() }, &mut family, &mut Vec::new(), found);
            }
            self.add_config_server(&mut family, found);
            let imports_neighbour = family.parts.iter().any(|part| self.imported.contains(&part.file.id()));
            family.is_shared = name.as_deref() == Some(APPLICATION)
                && has_services.contains(&start.home)
                && !imports_neighbour
                && !family.all_parts(self.ledger).has("spring.cloud.stream.bindings");
            family.is_too_large = self.ledger.is_spent();
            if family.parts.iter().any(|part| part.layer.is_relevant) || family.is_too_large && start.is_relevant() {
                let is_main = name.as_deref() == Some(APPLICATION) && start.folder.ends_with("main/resources");
                families.push((is_main || self.imported.contains(&start.id()), family));
            }
        }
        // An application that was found later may import the files of an earlier one. The earlier one stays if it is
        // the main application of a project, or imports its own file.
        families.retain(|(stays, family)| *stays || !self.imported.contains(&family.start.id()));
        families.into_iter().map(|(_, family)| family).collect()
    }

    /// `orders` for `orders-prod.yml`, if there is an `orders.yml`. `None` if Spring would not find it by its name.
    fn base_name(&mut self, file: &File) -> Option<String> {
        let (stem, _, ending) = split_name(&file.name).filter(|_| !file.is_variables)?;
        if [APPLICATION, BOOTSTRAP].contains(&stem.split('-').next()?) {
            return Some(APPLICATION.to_owned());
        }
        // `orders-archive.yml` may also be for an application of its own.
        let own = Environment::new(file.layers.clone(), self.ledger);
        let is_application = own.has("spring.application.name") || own.has("spring.cloud.stream.bindings");
        let names = self.names(&file.home);
        let exists = |base: &str| EXTENSIONS.iter().any(|kind| names.contains_key(&format!("{base}.{kind}{ending}")));
        let is_profile =
            |word: &str| !is_application || USUAL_PROFILES.contains(&word) || exists(&format!("{APPLICATION}-{word}"));
        let mut splits = stem.rmatch_indices('-').take(MAX_DASHES).map(|(at, _)| (&stem[..at], &stem[at + 1..]));
        Some(splits.find(|(base, word)| exists(base) && is_profile(word)).map_or(stem, |(base, _)| base).to_owned())
    }

    fn names(&mut self, home: &str) -> &BTreeMap<String, Option<Rc<File>>> {
        self.homes.entry(home.to_owned()).or_insert_with(|| {
            let name = |path: PathBuf| Some((path.file_name()?.to_string_lossy().into_owned(), None));
            files_in(Path::new(home)).into_iter().filter_map(name).collect()
        })
    }

    /// The files `BASE.*` and `BASE-PROFILE.*`, in order of precedence.
    fn variants(&mut self, home: &str, base: &str, ending: &str, found: &mut Found) -> Vec<Variant> {
        let (ledger, mut chosen) = (self.ledger, Vec::new());
        let names = self.names(home).range(base.to_owned()..);
        for (name, file) in names.take_while(|(name, _)| name.starts_with(base) && !ledger.is_spent()) {
            ledger.spend(1);
            let Some((stem, rank, _)) = split_name(name).filter(|(.., own)| *own == ending) else { continue };
            let profile = stem.strip_prefix(base).and_then(|rest| rest.strip_prefix('-')).map(str::to_owned);
            if stem == base || profile.is_some() {
                chosen.push((rank, profile, name.clone(), file.clone()));
            }
        }
        chosen.sort_by_key(|(rank, ..)| *rank);
        let load = |(_, profile, name, file): (_, _, String, Option<Rc<File>>)| {
            Some((profile, file.map(Ok).or_else(|| self.load(&Path::new(home).join(name), found))?))
        };
        chosen.into_iter().filter_map(load).collect()
    }

    fn load(&mut self, path: &Path, found: &mut Found) -> Option<Result<Rc<File>, Unread>> {
        let document = self.repository.load(path, Format::Properties).transpose()?;
        Some(document.map(|document| {
            let new = || Rc::new(File::of(&document, false, false, found));
            self.loaded.entry(document.place.clone()).or_insert_with(new).clone()
        }))
    }
}

/// Whether a file with this name gets the settings of `application.*` in its folder, as on a config server.
fn inherits(name: &str) -> bool {
    !name.contains(APPLICATION)
}

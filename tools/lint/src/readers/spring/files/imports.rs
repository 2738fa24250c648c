//! Follows `spring.config.import` to other files, and to the files that a config server would serve.

use std::path::{Path, PathBuf};
use std::rc::Rc;

use super::locations::resources;
use super::{APPLICATION, Family, File, Files, Importer, Kind, Missing, Part, Position, Variant, split_name};
use crate::found::Found;
use crate::place::{Place, Unread, printable};
use crate::readers::spring::environment::{Environment, Layer};
use crate::repository::{files_in, normalised};

/// Imports from these sources hold secrets. A setting that refers to one stays unresolved, and is reported then.
const SECRET_STORES: [&str; 4] = ["vault", "configtree", "aws-secretsmanager", "sm"];
/// The first of these that is set names the application to a config server.
const NAMES: [&str; 2] = ["spring.cloud.config.name", "spring.application.name"];
/// How deeply imports may nest.
const MAX_IMPORTS: usize = 16;
/// What it costs to look for a file.
const STEPS_PER_IMPORT: usize = 256;

impl Files<'_> {
    /// Adds the parts of a file. An imported file overrides the part that imports it. `importers` stops cycles.
    pub(super) fn add(
        &mut self,
        (profile, file): Variant,
        mut outer: Position,
        family: &mut Family,
        importers: &mut Vec<(Place, String)>,
        found: &mut Found,
    ) {
        outer.conditions.extend(profile.iter().map(|profile| Rc::from([profile.clone()])));
        outer.profile = profile;
        let file = match file {
            Ok(file) if importers.contains(&file.id()) => return,
            Ok(file) if importers.len() < MAX_IMPORTS => file,
            Ok(file) => {
                let why = format!("Imports are nested more than {MAX_IMPORTS} levels deep.");
                return add_missing(family, outer, Unread { place: file.place.clone(), why }, false);
            }
            Err(unread) => return add_missing(family, outer, unread, false),
        };
        if !importers.is_empty() {
            self.imported.insert(file.id());
        }
        importers.push(file.id());
        let ledger = self.ledger;
        for layer in file.layers.iter().take_while(|_| !ledger.is_spent()) {
            let (own, mut position) = (Environment::new(vec![layer.clone()], ledger), outer.clone());
            // Spring Boot before 2.4 has `spring.profiles`. A cloud platform is treated like a profile of its name.
            for key in
                ["spring.config.activate.on-profile", "spring.config.activate.on-cloud-platform", "spring.profiles"]
            {
                position.conditions.extend(Some(own.list(key)).filter(|list| !list.is_empty()).map(Rc::from));
            }
            family.parts.push(Part {
                file: file.clone(),
                layer: layer.clone(),
                position: position.clone(),
                missing: None,
            });
            let Some(place) = own.place("spring.config.import") else { continue };
            let (importer, groups) = (Importer::Part(family.parts.len() - 1), own.list("spring.config.import"));
            let locations =
                groups.iter().enumerate().flat_map(|(nth, group)| group.split(';').map(move |one| (nth, one)));
            for (nth, location) in locations {
                let position = Position { importer, location: nth, ..position.clone() };
                let variants = self.import(&file, &family.start, location.trim(), found).unwrap_or_else(|| {
                    let why =
                        format!("The settings of the import '{}' are not among the files.", without_url(location));
                    vec![(None, Err(Unread { place: place.clone(), why }))]
                });
                variants.into_iter().for_each(|variant| self.add(variant, position.clone(), family, importers, found));
            }
        }
        if let Some(unread) = &file.template {
            add_missing(family, outer, unread.clone(), false);
        }
        importers.pop();
    }

    /// The files of an import. `None` if it may have settings that cannot be read.
    fn import(&mut self, importer: &File, start: &File, location: &str, found: &mut Found) -> Option<Vec<Variant>> {
        self.ledger.spend(STEPS_PER_IMPORT);
        let required = location.trim_start_matches("optional:");
        let (scheme, path) = required.split_once(':').unwrap_or(("", required));
        if scheme == "configserver" || SECRET_STORES.contains(&scheme.split('@').next()?) || self.ledger.is_spent() {
            return Some(Vec::new());
        }
        // A hint such as `[.properties]` may follow the name.
        let (path, folder) = (path.split('[').next()?, &importer.folder);
        let (own, main) = (resources(folder), resources(&start.folder));
        let root = own.as_deref().or(main.as_deref());
        let project = main.as_deref().or(root).and_then(|root| root.ancestors().nth(3));
        let (path, mut folders) = match scheme {
            "classpath" | "classpath*" => (path.trim_start_matches('/'), vec![root.unwrap_or(folder)]),
            "" => (path, vec![folder.as_path()]),
            // The working directory is usually that of the project, or of its parent.
            "file" => (path, project.into_iter().chain(project.and_then(Path::parent)).chain([&**folder]).collect()),
            _ => return None,
        };
        let (parent, name) = path.rsplit_once('/').unwrap_or(("", path));
        // An absolute path is one of the machine on which the application runs.
        folders.retain(|_| !path.starts_with('/') && importer.owner.is_none());
        let mut homes: Vec<String> =
            folders.iter().map(|folder| normalised(&folder.join(parent)).to_string_lossy().into_owned()).collect();
        let split = if name.is_empty() { Some((APPLICATION, 0, "")) } else { split_name(name) };
        if importer.owner.is_some() {
            homes.push(importer.home.clone());
        } else if scheme.starts_with("classpath") {
            // The class path also has the resources of other modules.
            homes.extend(split.and_then(|(stem, ..)| self.only_home_of(stem, parent, &importer.home)));
        }
        for home in homes {
            let variants = match split {
                Some((stem, ..)) => self.variants(&home, stem, "", found),
                None => Vec::from_iter(self.load(&Path::new(&home).join(name), found).map(|file| (None, file))),
            };
            let has_extension = |(_, file): &Variant| {
                let rank = |name| split_name(name).map(|(_, rank, _)| rank);
                name.is_empty() || file.as_ref().map_or(true, |file| rank(&file.name) == rank(name))
            };
            let variants: Vec<Variant> = variants.into_iter().filter(has_extension).collect();
            if !variants.is_empty() {
                return Some(variants);
            }
        }
        (required != location).then(Vec::new)
    }

    /// The folder of the files with this name, if only one folder besides `own` has any and ends with `parent`.
    fn only_home_of(&self, stem: &str, parent: &str, own: &str) -> Option<String> {
        let parent = normalised(Path::new(parent));
        let files = self.by_stem.get(stem)?.iter().map(|nth| &self.listed[*nth]).inspect(|_| self.ledger.spend(1));
        let homes = files.filter(|file| file.owner.is_none() && file.home != own).map(|file| &file.home);
        let mut homes = homes.filter(|home| Path::new(home).ends_with(&parent));
        let first = homes.next()?;
        homes.all(|home| home == first).then(|| first.clone())
    }

    /// Adds the files that a config server has for the application.
    pub(super) fn add_config_server(&mut self, family: &mut Family, found: &mut Found) {
        let mut clients = Vec::new();
        for (nth, part) in family.parts.iter().enumerate() {
            let own = Environment::new(vec![part.layer.clone()], self.ledger);
            let location =
                own.list("spring.config.import").iter().position(|location| location.contains("configserver:"));
            let mut keys = ["spring.cloud.config.uri", "spring.cloud.config.discovery"].iter();
            let (place, importer) = match location {
                Some(_) => (own.place("spring.config.import"), Importer::Part(nth)),
                None if part.position.importer == Importer::Bootstrap => {
                    (keys.find_map(|key| own.place(key)), Importer::BootstrapServer)
                }
                None => continue,
            };
            let (location, conditions) = (location.unwrap_or(0), part.position.conditions.clone());
            let position = Position {
                importer,
                location,
                is_served: true,
                is_requested_as_default: importer != Importer::BootstrapServer,
                waits_for_name: false,
                client_conditions: conditions.len(),
                profile: None,
                conditions,
            };
            clients.extend(place.map(|place| (place.clone(), position)));
        }
        if clients.is_empty() {
            return;
        }
        let all = family.all_parts(self.ledger);
        let name = NAMES.iter().find_map(|key| all.text(key));
        let outside = family.parts.iter().filter(|part| is_outside(family, &part.position));
        let outside = Environment::new(outside.map(|part| part.layer.clone()).collect(), self.ledger);
        let is_named_outside = NAMES.iter().any(|key| outside.has(key));
        let served = name.and_then(|name| Some((self.served_from(&name, &family.start, found)?, name)));
        for (place, position) in clients {
            let Some((home, name)) = &served else {
                let why = "The settings that the config server has for this application are not among the files.";
                add_missing(family, position, Unread { place, why: why.to_owned() }, true);
                continue;
            };
            // A container's variables are judged apart from the files of its application.
            if family.kind == Kind::Variables {
                continue;
            }
            // The working directory is read first, so its imports do not see a name that is on the class path.
            let waits_for_name = !is_named_outside && is_outside(family, &position);
            let named = Position { waits_for_name, ..position.clone() };
            for (name, position) in [(APPLICATION, position), (name, named)] {
                for variant in self.variants(home, name, "", found) {
                    self.add(variant, position.clone(), family, &mut vec![family.start.id()], found);
                }
            }
        }
    }

    /// The folder in which a config server has the files of the application `name`.
    fn served_from(&mut self, name: &str, client: &File, found: &mut Found) -> Option<String> {
        // These files need not mention Kafka, so they are looked for next to the application's project.
        let root = resources(&client.folder);
        let project = root
            .as_ref()
            .unwrap_or(&client.folder)
            .ancestors()
            .find(|folder| folder.ends_with("src"))
            .and_then(Path::parent);
        // A container is described in or below the folder of the projects.
        let of_container = client.folder.ancestors().take(3).filter(|_| client.is_variables);
        for folder in project.into_iter().flat_map(|project| project.ancestors().skip(1).take(2)).chain(of_container) {
            let homes = self.config_folders.entry(folder.to_owned()).or_insert_with(|| config_folders(folder)).clone();
            self.ledger.spend(homes.len());
            let has_base = |home: &&String| self.variants(home, name, "", found).iter().any(|one| one.0.is_none());
            if let Some(home) = homes.iter().find(has_base) {
                return Some(home.clone());
            }
        }
        self.only_home_of(name, "", &client.home)
    }
}

/// The folders in this one that have `config` in their name, and the folders among their resources.
fn config_folders(parent: &Path) -> Rc<[String]> {
    let is_config = |path: &PathBuf| path.file_name().is_some_and(|name| name.to_string_lossy().contains("config"));
    let with_resources = |folder: PathBuf| files_in(&folder.join("src/main/resources")).into_iter().chain([folder]);
    let all = files_in(parent).into_iter().filter(is_config).flat_map(with_resources);
    all.filter(|path| path.is_dir()).map(|path| path.to_string_lossy().into_owned()).collect()
}

/// Whether a file is in the working directory, or is imported from there.
fn is_outside(family: &Family, position: &Position) -> bool {
    match position.importer {
        Importer::Part(nth) => is_outside(family, &family.parts[nth].position),
        root => root == Importer::WorkingDirectory,
    }
}

fn add_missing(family: &mut Family, position: Position, unread: Unread, is_config_server: bool) {
    let (layer, missing) = (Rc::new(Layer::new(Vec::new())), Some(Missing { unread, is_config_server }));
    family.parts.push(Part { file: family.start.clone(), layer, position, missing });
}

/// A URL may hold a password.
fn without_url(location: &str) -> String {
    printable(location.split("//").next().unwrap_or_default().trim())
}

//! Groups the documents that configure one Quarkus or Micronaut application.

use std::collections::{BTreeMap, HashSet};
use std::path::{Path, PathBuf};

use super::gaps;
use crate::place::{Place, Unread};
use crate::repository::{Repository, files_in, normalised};
use crate::source::{Document, Format, Node};

const RESOURCES: &str = "src/main/resources";
const TEST_RESOURCES: &str = "src/test/resources";
const BUILD_FILES: [&str; 3] = ["pom.xml", "build.gradle", "build.gradle.kts"];

/// Where a framework looks for files.
pub struct Layout {
    /// The names of its files, without a profile and an extension.
    pub stems: &'static [&'static str],
    /// What its keys for Kafka start with.
    pub prefixes: &'static [&'static str],
    /// Whether the files in the project's folder `config` override those among its resources.
    pub has_config_folder: bool,
}

pub struct File {
    pub parts: Vec<Node>,
    pub format: Format,
    /// One of [`Layout::stems`]. Empty for variables, and for a file with another name.
    pub stem: &'static str,
    /// `prod` for `application-prod.yaml`, and `test` for the base file of the tests.
    pub profile: Option<String>,
    pub is_yml: bool,
    pub is_in_config_folder: bool,
    pub is_of_tests: bool,
    /// False if the user did not ask about this file, and it is read only because others inherit from it.
    pub is_wanted: bool,
}

/// The configuration of one application.
#[derive(Default)]
pub struct Group<'a> {
    /// Those of its files that are among the repository's documents.
    pub documents: Vec<&'a Document>,
    pub files: Vec<File>,
    /// Its files that could not be loaded.
    pub unread: Vec<Unread>,
    /// The lines at which a template may change its settings.
    templates: Vec<Unread>,
    /// The folder of its base file, if it has files that the framework finds by their names.
    folder: Option<PathBuf>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Home {
    Folder(PathBuf),
    /// A ConfigMap or a container.
    Owner(String),
    Alone(usize),
}

/// The groups that have a key which may be about Kafka.
pub fn groups<'a>(repository: &'a Repository, layout: &Layout) -> Vec<Group<'a>> {
    let mut homes: BTreeMap<Home, Vec<&Document>> = BTreeMap::new();
    for (nth, document) in repository.documents().enumerate().filter(|(_, document)| !document.parts.is_empty()) {
        let is_known = layout.split(&document.name).is_some() || document.name == ".env";
        let home = match document.owner {
            Some(_) if is_known || document.format == Format::Variables => Home::Owner(document.home()),
            None if is_known => Home::Folder(layout.resources(document)),
            _ => Home::Alone(nth),
        };
        homes.entry(home).or_default().push(document);
    }
    let named: HashSet<&Place> = repository.named.iter().collect();
    let group = |(home, documents): (Home, Vec<&'a Document>)| {
        let files = documents.iter().map(|document| layout.file(document)).collect();
        let templates = documents.iter().filter_map(|document| gaps::in_file(document, layout.prefixes)).collect();
        let mut group = Group { documents, files, templates, ..Group::default() };
        if let Home::Folder(folder) = home {
            let is_walked = group.documents.iter().any(|document| !named.contains(&document.place));
            group.load_the_rest(repository, layout, &folder, is_walked);
            group.folder = group.files.iter().any(|file| !file.stem.is_empty()).then_some(folder);
        }
        group
    };
    homes.into_iter().filter(|(_, documents)| documents.iter().any(|one| may_matter(one))).map(group).collect()
}

/// A quick test of the top-level keys. It spares the work of flattening manifests and other large documents.
fn may_matter(document: &Document) -> bool {
    let mut keys = document.parts.iter().flat_map(Node::fields).map(|(key, _)| key.to_ascii_lowercase());
    keys.any(|key| ["mp", "kafka", "quarkus", "%", "_"].iter().any(|start| key.starts_with(start)))
}

/// `a` for the folder `a/b/c` and the ending `b/c`.
fn above(folder: &Path, ending: &str) -> Option<PathBuf> {
    let depth = ending.split('/').count();
    folder.ancestors().nth(depth).filter(|_| folder.ends_with(ending)).map(Path::to_owned)
}

fn without_meta_inf(folder: &Path) -> PathBuf {
    above(folder, "META-INF").unwrap_or_else(|| folder.to_owned())
}

impl Layout {
    /// The stem and the profile in the name of a file. `None` if the framework does not look for such a name.
    fn split<'n>(&self, name: &'n str) -> Option<(&'static str, Option<&'n str>)> {
        let base = [".properties", ".yaml", ".yml"].iter().find_map(|extension| name.strip_suffix(extension))?;
        self.stems.iter().find_map(|stem| match base.strip_prefix(stem)? {
            "" => Some((*stem, None)),
            rest => Some((*stem, Some(rest.strip_prefix('-')?))),
        })
    }

    /// The folder of the base file that a document belongs to.
    fn resources(&self, document: &Document) -> PathBuf {
        let folder = without_meta_inf(&normalised(&document.folder));
        let project = match document.format {
            Format::Variables => Some(folder.clone()),
            _ => above(&folder, TEST_RESOURCES).or(above(&folder, "config").filter(|_| self.has_config_folder)),
        };
        project.map(|project| project.join(RESOURCES)).filter(|resources| resources.is_dir()).unwrap_or(folder)
    }

    fn file(&self, document: &Document) -> File {
        let (stem, profile) = self.split(&document.name).unwrap_or_default();
        let folder = without_meta_inf(&document.folder);
        let is_of_tests = document.owner.is_none() && !stem.is_empty() && folder.ends_with(TEST_RESOURCES);
        File {
            parts: document.parts.clone(),
            format: document.format,
            stem,
            profile: profile.or(is_of_tests.then_some("test")).map(str::to_owned),
            is_yml: document.name.ends_with(".yml"),
            is_in_config_folder: folder.ends_with("config"),
            is_of_tests,
            is_wanted: true,
        }
    }
}

impl Group<'_> {
    /// Loads the files that the user did not name, that are ignored, or that lack Kafka's words.
    fn load_the_rest(&mut self, repository: &Repository, layout: &Layout, folder: &Path, is_walked: bool) {
        let project = above(folder, RESOURCES);
        let config = project.iter().filter(|_| layout.has_config_folder).map(|project| project.join("config"));
        let folders = [folder.to_owned(), folder.join("META-INF")].into_iter().chain(config);
        let name = |path: &Path| path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let paths = folders.flat_map(|folder| files_in(&folder)).filter(|path| layout.split(&name(path)).is_some());
        let path_of = |document: &&Document| normalised(&document.folder.join(&document.name));
        let listed: HashSet<PathBuf> = self.documents.iter().map(path_of).collect();
        let variables = project.as_deref().unwrap_or(folder).join(".env");
        for path in paths.chain([variables]).filter(|path| !listed.contains(path)) {
            match repository.load(&path, Format::Properties) {
                Ok(Some(document)) => {
                    // The search of a folder leaves out a file with these words only if it is ignored.
                    let text = document.text.to_ascii_lowercase();
                    let is_wanted = is_walked && !["kafka", "messaging", "acks"].iter().any(|word| text.contains(word));
                    self.files.push(File { is_wanted, ..layout.file(&document) });
                }
                Err(unread) if matches!(layout.split(&name(&path)), Some((_, None))) => self.unread.push(unread),
                _ => {}
            }
        }
    }

    /// Why its clients may have settings that were not read.
    pub fn gaps(&self) -> impl Iterator<Item = &Unread> {
        self.unread.iter().chain(&self.templates)
    }

    /// Whether these documents lack a base file, so that they probably override one that lies elsewhere.
    pub fn is_overlay(&self) -> bool {
        self.documents.iter().any(|document| document.owner.is_some())
            || !self.files.iter().any(|file| file.format != Format::Variables && file.profile.is_none())
    }

    /// The text of the nearest build file of Maven or Gradle. Empty if there is none.
    pub fn build_file(&self, repository: &Repository) -> String {
        let folders = self.folder.iter().flat_map(|folder| folder.ancestors().take(5));
        let mut paths = folders.flat_map(|folder| BUILD_FILES.map(|name| folder.join(name)));
        paths.find_map(|path| Some(repository.load(&path, Format::Text).ok()??.text.to_string())).unwrap_or_default()
    }
}

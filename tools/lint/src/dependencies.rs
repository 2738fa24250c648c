//! Finds the Kafka libraries in dependency files and lock files, and the defaults of the versions that they name.
//!
//! A version is a range. A range that spans a change of a default decides nothing, and neither does a missing version.
//! Files are read when a question needs them, so most lock files are never opened.

mod gradle;
mod jvm;
mod libraries;
mod manifest;
mod maven;
mod packages;
mod projects;
mod range;
mod toml;

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, HashMap};
use std::path::{Path, PathBuf};
use std::rc::Rc;

pub(crate) use self::libraries::Library;
use self::manifest::{Ecosystem, Manifest, Role};
use self::range::Range;
use crate::place::{Place, Unread};
use crate::repository::{Repository, normalised};
use crate::settings::Entry;

/// A Kafka library that an application depends on directly.
#[derive(Clone, Debug)]
pub(crate) struct Dependency {
    pub(crate) library: Library,
    /// The package's name in its registry.
    pub(crate) name: String,
    /// What a sentence calls the language, such as `Rust`. Maven's and Gradle's is `Java`, and npm's is `JavaScript`.
    pub(crate) language: &'static str,
    pub(crate) place: Place,
}

/// Something whose version decides a default.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Versioned {
    Client(Library),
    Streams,
    Binder,
}

/// An absolute folder, an ecosystem, and whether the lock files are meant.
type Files = (PathBuf, Ecosystem, bool);
/// Asks for a version in a folder, or in the whole repository.
type Question = (Versioned, Option<PathBuf>);

/// The dependencies of a repository. It remembers its answers, so keep one for many questions.
pub(crate) struct Dependencies<'a> {
    repository: &'a Repository,
    current_folder: PathBuf,
    /// The folders with a manifest by their absolute paths, each with its path in reports.
    projects: BTreeMap<PathBuf, (PathBuf, Vec<Ecosystem>)>,
    manifests: RefCell<HashMap<Files, Rc<Manifest>>>,
    /// The folders of Maven's projects by their artifact ids.
    poms: OnceCell<HashMap<String, PathBuf>>,
    versions: RefCell<HashMap<Question, Option<Range>>>,
}

impl<'a> Dependencies<'a> {
    pub(crate) fn of(repository: &'a Repository) -> Self {
        let current_folder = std::env::current_dir().unwrap_or_default();
        let mut projects = BTreeMap::new();
        for (folder, ecosystem) in repository.paths.iter().filter_map(|path| manifest::project_of(path)) {
            let project = projects.entry(normalised(&current_folder.join(folder)));
            let (_, ecosystems) = project.or_insert_with(|| (folder.to_owned(), Vec::new()));
            if !ecosystems.contains(&ecosystem) {
                ecosystems.push(ecosystem);
            }
        }
        let (manifests, poms, versions) = Default::default();
        Dependencies { repository, current_folder, projects, manifests, poms, versions }
    }

    /// The direct dependencies on Kafka libraries, without those of tests, examples and vendored code.
    pub(crate) fn all(&self) -> Vec<Dependency> {
        let mut all = Vec::new();
        for (folder, (_, ecosystems)) in &self.projects {
            for &ecosystem in ecosystems {
                let manifest = self.manifest(folder, ecosystem, false);
                for package in manifest.packages.iter().filter(|package| package.role == Role::Direct) {
                    let starter = || self.is_foreign_starter(ecosystem, &package.name).then_some(Library::Other);
                    let Some(library) = Library::named(ecosystem, &package.name).or_else(starter) else { continue };
                    let (name, place) = (package.name.clone(), package.place.clone());
                    if self.is_linted(&place) {
                        all.push(Dependency { library, name, language: ecosystem.language(), place });
                    }
                }
            }
        }
        all
    }

    /// The manifests that may name a Kafka library, but are malformed.
    pub(crate) fn unread(&self) -> Vec<Unread> {
        let manifests = self.roots().flat_map(|root| self.manifests_of(root));
        manifests.flat_map(|manifest| manifest.unread.clone()).filter(|unread| self.is_linted(&unread.place)).collect()
    }

    /// A project's folder may also have manifests that are ignored, or that the user did not name.
    fn is_linted(&self, place: &Place) -> bool {
        let file = std::ffi::OsStr::new(&*place.file);
        self.repository.paths.binary_search_by(|path| path.as_os_str().cmp(file)).is_ok()
            && !self.repository.is_left_out(Path::new(file))
    }

    /// The folders that have a manifest of any kind.
    pub(crate) fn roots(&self) -> impl Iterator<Item = &Path> {
        self.projects.values().map(|(shown, _)| shown.as_path())
    }

    /// The nearest folder above a file that has a manifest of any kind. Empty if the linted paths have none.
    pub(crate) fn root_of(&self, file: &Path) -> PathBuf {
        let folder = self.folder_of(file);
        let project = folder.ancestors().find_map(|above| self.projects.get(above));
        project.map(|(shown, _)| shown.clone()).unwrap_or_default()
    }

    /// Those of the libraries that the file's own build names. If it names none, those that any build names.
    pub(crate) fn named_among(&self, libraries: &[Library], file: &Path) -> Vec<Library> {
        let named = |folder: Option<&Path>| -> Vec<Library> {
            libraries.iter().copied().filter(|one| self.remembered(Versioned::Client(*one), folder).is_some()).collect()
        };
        Some(named(Some(&self.folder_of(file)))).filter(|own| !own.is_empty()).unwrap_or_else(|| named(None))
    }

    /// Where the version that `file` is built with differs from the defaults of [`Library::client`]. The entries go
    /// before all others, unfiltered. They give way to idempotence and transactions, as they do in the client.
    ///
    /// The error is a sentence for an unread line. It matters unless the application sets acks or turns idempotence on.
    pub(crate) fn producer_defaults(&self, library: Library, file: &Path) -> Result<Vec<Entry>, String> {
        library.producer_defaults(|| self.version(Versioned::Client(library), file))
    }

    /// The same for the replication factor of the topics that Kafka Streams creates.
    pub(crate) fn streams_defaults(&self, file: &Path) -> Result<Vec<Entry>, String> {
        libraries::streams_defaults(self.version(Versioned::Streams, file))
    }

    /// Whether Spring Cloud Stream's `KafkaBinderConfigurationProperties.requiredAcks` is `all` instead of 1. `None` if
    /// the version does not decide it.
    pub(crate) fn binder_requires_all_acks(&self, file: &Path) -> Option<bool> {
        self.version(Versioned::Binder, file).is_before(jvm::BINDER_WITH_ALL_ACKS).map(|is_old| !is_old)
    }

    /// Whether its `replicationFactor` is 1 instead of -1.
    pub(crate) fn binder_creates_one_replica(&self, file: &Path) -> Option<bool> {
        self.version(Versioned::Binder, file).is_before(jvm::BINDER_WITH_DEFAULT_REPLICAS)
    }

    /// The binders of Spring Cloud Stream that the nearest build with any depends on, each as `GROUP:ARTIFACT`.
    pub(crate) fn binders(&self, file: &Path) -> Vec<String> {
        jvm::binders(&self.chain(&self.folder_of(file), Ecosystem::Jvm, false))
    }

    fn folder_of(&self, file: &Path) -> PathBuf {
        normalised(&self.current_folder.join(file.parent().unwrap_or(file)))
    }

    /// What the file's own build says. If that does not name the library, the range of all builds that do.
    fn version(&self, of: Versioned, file: &Path) -> Range {
        self.remembered(of, Some(&self.folder_of(file))).or_else(|| self.remembered(of, None)).unwrap_or(Range::ANY)
    }

    fn remembered(&self, of: Versioned, folder: Option<&Path>) -> Option<Range> {
        let key = (of, folder.map(Path::to_owned));
        if let Some(known) = self.versions.borrow().get(&key) {
            return *known;
        }
        let version = match folder {
            Some(folder) => self.resolve(of, folder),
            None => {
                let own =
                    self.projects.iter().filter(|(_, (shown, _))| !self.repository.is_left_out(&shown.join("file")));
                own.filter_map(|(folder, _)| self.remembered(of, Some(folder))).reduce(Range::hull)
            }
        };
        self.versions.borrow_mut().insert(key, version);
        version
    }

    fn resolve(&self, of: Versioned, folder: &Path) -> Option<Range> {
        let ecosystem = if let Versioned::Client(library) = of { library.ecosystem()? } else { Ecosystem::Jvm };
        // Most folders have only source code, and share the answer of the folder above.
        if [false, true].iter().all(|locks| self.manifest(folder, ecosystem, *locks).is_empty()) {
            return self.remembered(of, Some(parent_in_git(folder)?));
        }
        let [manifests, locks] = [false, true].map(|locks| self.chain(folder, ecosystem, locks));
        if manifests.iter().chain(&locks).any(|manifest| manifest.hides_versions) {
            return Some(Range::ANY);
        }
        match of {
            Versioned::Client(Library::KafkaClients) => jvm::kafka(jvm::CLIENTS, &manifests, &locks),
            Versioned::Client(library) => packages::version(library, ecosystem, &manifests, &locks),
            Versioned::Streams => jvm::kafka(jvm::STREAMS, &manifests, &locks),
            Versioned::Binder => jvm::binder(&manifests, &locks),
        }
    }

    /// The manifests of a folder and of those that it inherits from, nearest first, up to the root of Git.
    fn chain(&self, folder: &Path, ecosystem: Ecosystem, locks: bool) -> Vec<Rc<Manifest>> {
        let above = |folder: &PathBuf| match &self.manifest(folder, ecosystem, false).parent {
            Some(parent) => self.parent_pom(folder, parent),
            None => parent_in_git(folder).map(Path::to_owned),
        };
        // Maven's parents can form a cycle.
        let folders = std::iter::successors(Some(folder.to_owned()), above).take(64);
        folders.map(|folder| self.manifest(&folder, ecosystem, locks)).collect()
    }

    fn parent_pom(&self, folder: &Path, parent: &maven::Parent) -> Option<PathBuf> {
        let id = |folder: &Path| self.manifest(folder, Ecosystem::Jvm, false).artifact.clone();
        let near = normalised(&folder.join(parent.path.trim_end_matches("pom.xml")));
        if near != folder && id(&near).as_ref() == Some(&parent.artifact) {
            return Some(near);
        }
        let all = || self.projects.keys().filter_map(|folder| Some((id(folder)?, folder.clone()))).collect();
        self.poms.get_or_init(all).get(&parent.artifact).cloned()
    }

    fn manifest(&self, folder: &Path, ecosystem: Ecosystem, locks: bool) -> Rc<Manifest> {
        let shown = self.projects.get(folder).map_or(folder, |(shown, _)| shown);
        let read = || Rc::new(Manifest::of(self.repository, shown, ecosystem, locks));
        self.manifests.borrow_mut().entry((folder.to_owned(), ecosystem, locks)).or_insert_with(read).clone()
    }
}

fn parent_in_git(folder: &Path) -> Option<&Path> {
    folder.parent().filter(|_| !folder.join(".git").exists())
}

#[cfg(test)]
mod tests;
